//! Brokers that are not simulated, each with the rules that come closest to its default behaviour. In doubt these are the less safe ones.

use crate::base::texts::{self, Language};

pub(crate) struct OtherBroker {
    /// Selects the sentence about what the rules leave out.
    name: &'static str,
    /// Separated by `; `. Capitals, spaces and hyphens do not count.
    pub phrases: &'static str,
    pub rules: &'static str,
    /// Selects the sentence about who gets a message if there are two consumers; `unknown` without a source.
    consumers: &'static str,
    /// Selects the sentence about an exception in the handler; `unknown` without a source.
    exception: &'static str,
    /// The line that keeps a failed message from coming again, as it does in a run. The rule `attempts 1` cannot stand for it: that
    /// also ends the redelivery after a crash, and so hides a duplicate.
    catch: Option<&'static str>,
}

/// Words that may stand before the name of a product.
pub(crate) const BROKER_MAKERS: [&str; 5] = ["amazon", "apache", "aws", "azure", "google"];

// Source: apache/kafka 4.4.0, `GroupConfig`, `SharePartition` and `KafkaShareConsumer`.
const SHARE_GROUP: OtherBroker = OtherBroker {
    name: "share-group",
    phrases: "like kafka share groups; like kafka share group; like kafka share; like kafka queues; like share groups; like share group",
    rules: "queue NAME lease 30s attempts 5 drop expires 7d order any",
    consumers: "share-group",
    exception: "share-group",
    catch: Some("on error ack m"),
};

/// The first one that fits is taken.
pub(crate) static OTHER_BROKERS: [OtherBroker; 21] = [
    SHARE_GROUP,
    // Source: googleapis/java-pubsub, `MessageDispatcher`; cloud.google.com/pubsub/docs/subscriber.
    OtherBroker {
        name: "pubsub",
        phrases: "like pubsub; like google pubsub; like gcp pubsub; like pub/sub; like google pub/sub",
        rules: "queue NAME lease 10s expires 7d order any",
        consumers: "subscription",
        exception: "nack",
        catch: None,
    },
    // Source: nsqio/nsq, `topic.go` and `channel.go`; nsqio/go-nsq, `consumer.go`.
    OtherBroker {
        name: "nsq",
        phrases: "like nsq",
        rules: "queue NAME lease 1min attempts 5 drop volatile order any",
        consumers: "channel",
        exception: "requeued",
        catch: None,
    },
    // Source: beanstalkd's `doc/protocol.txt`.
    OtherBroker {
        name: "beanstalkd",
        phrases: "like beanstalkd",
        rules: "queue NAME lease 1min volatile",
        consumers: "one",
        exception: "lease",
        catch: None,
    },
    // Source: `google/cloud/tasks/v2/target.proto`.
    OtherBroker {
        name: "cloud-tasks",
        phrases: "like cloud tasks",
        rules: "queue NAME lease 10min attempts 100 drop order any",
        consumers: "request",
        exception: "status",
        catch: None,
    },
    // Source: `receive_messages` of azure-storage-queue for Python.
    OtherBroker {
        name: "storage-queue",
        phrases: "like storage queue",
        rules: "queue NAME lease 30s expires 7d order any",
        consumers: "one",
        exception: "lease",
        catch: None,
    },
    // Source: Redis's page on XREADGROUP.
    OtherBroker {
        name: "redis-streams",
        phrases: "like redis streams; like redis stream; like valkey",
        rules: "queue NAME attempts 1 keep volatile",
        consumers: "group",
        exception: "pending",
        catch: None,
    },
    // Source: Redis's page on Pub/Sub.
    OtherBroker {
        name: "redis",
        phrases: "like redis",
        rules: "topic NAME to QUEUE, QUEUE",
        consumers: "each",
        exception: "gone",
        catch: None,
    },
    // Source: libzmq's `doc/zmq_socket`.
    OtherBroker {
        name: "zeromq",
        phrases: "like zeromq",
        rules: "topic NAME to QUEUE, QUEUE",
        consumers: "each",
        exception: "gone",
        catch: None,
    },
    // Source: Mosquitto's manual page mqtt(7).
    OtherBroker {
        name: "mqtt",
        phrases: "like mqtt",
        rules: "topic NAME to QUEUE, QUEUE",
        consumers: "each",
        exception: "gone",
        catch: None,
    },
    // Source: awslabs/amazon-kinesis-client, `ProcessTask` and its page on the lifecycle of a lease.
    OtherBroker {
        name: "log",
        phrases: "like kinesis",
        rules: "queue NAME partitions 3 expires 1d",
        consumers: "partition",
        exception: "kinesis",
        catch: Some("on error ack m"),
    },
    // Source: Azure's "Functions reliable event processing"; `EventHubConsumerClient` for Python.
    OtherBroker {
        name: "log",
        phrases: "like eventhubs; like eventhub",
        rules: "queue NAME partitions 3 expires 1h",
        consumers: "partition",
        exception: "eventhubs",
        catch: Some("on error ack m"),
    },
    OtherBroker {
        name: "redpanda",
        phrases: "like redpanda",
        rules: "broker NAME like kafka",
        consumers: "partition",
        exception: "unknown",
        catch: None,
    },
    // Source: apache/pulsar, `SubscriptionType`, `MessageListener` and `ConsumerBase`.
    OtherBroker {
        name: "pulsar",
        phrases: "like pulsar",
        rules: "queue NAME",
        consumers: "pulsar",
        exception: "pulsar",
        catch: Some("on error"),
    },
    // Source: the API references of SNS and EventBridge; Azure's "Event Grid message delivery and retry".
    OtherBroker {
        name: "fan-out",
        phrases: "like sns; like eventbridge; like eventgrid",
        rules: "topic NAME to QUEUE, QUEUE",
        consumers: "target",
        exception: "fan-out",
        catch: None,
    },
    // Source: apache/activemq, `ActiveMQMessageConsumer` and `Queue`.
    OtherBroker {
        name: "activemq",
        phrases: "like activemq",
        rules: "queue NAME attempts 7 dead QUEUE",
        consumers: "jms",
        exception: "jms",
        catch: None,
    },
    // Source: IBM's page on the attribute Shareability; the Jakarta Messaging specification.
    OtherBroker {
        name: "ibm-mq",
        phrases: "like ibm mq",
        rules: "queue NAME volatile",
        consumers: "ibm-mq",
        exception: "unknown",
        catch: None,
    },
    // Source: solclientjs, `QueueAccessType` and `acknowledgeMode`.
    OtherBroker {
        name: "solace",
        phrases: "like solace",
        rules: "queue NAME",
        consumers: "solace",
        exception: "solace",
        catch: Some("on error"),
    },
    // Source: apache/rocketmq, `DefaultMQPushConsumer` and `ConsumeMessageConcurrentlyService`.
    OtherBroker {
        name: "rocketmq",
        phrases: "like rocketmq",
        rules: "queue NAME attempts 17 dead QUEUE expires 2d order any",
        consumers: "rocketmq",
        exception: "later",
        catch: None,
    },
    // Source: the Jakarta Messaging specification.
    OtherBroker {
        name: "protocol",
        phrases: "like jms",
        rules: "queue NAME attempts 5 dead QUEUE",
        consumers: "jms",
        exception: "jms",
        catch: None,
    },
    OtherBroker {
        name: "protocol",
        phrases: "like amqp",
        rules: "queue NAME attempts 5 dead QUEUE",
        consumers: "unknown",
        exception: "unknown",
        catch: None,
    },
];

/// The broker that the words `like …` name.
fn find(found: &str) -> Option<&'static OtherBroker> {
    let letters = |phrase: &str| {
        let letters = phrase
            .to_ascii_lowercase()
            .replace(|sign: char| !sign.is_alphanumeric(), "");
        BROKER_MAKERS
            .iter()
            .fold(letters, |rest, maker| rest.replace(maker, ""))
    };
    let found = letters(found);
    let mut brokers = OTHER_BROKERS.iter();
    brokers.find(|broker| broker.phrases.split("; ").any(|phrase| letters(phrase) == found))
}

/// The rules of a queue in a broker that has the name of one of these products, as in `broker redis` or `broker orders_nsq`.
/// A limit with a dead-letter queue is left out, because it needs a further line.
pub(crate) fn other_broker_named(name: &str, acknowledges: bool) -> Option<&'static str> {
    let mut names = [name].into_iter().chain(name.split(['_', '-']));
    let broker = match names.find_map(|name| find(&format!("like {name}")))? {
        // Of Redis, only a stream has acknowledgements.
        broker if broker.name == "redis" && acknowledges => find("like redis streams")?,
        broker => broker,
    };
    match broker.consumers {
        "each" => Some("at most once"),
        "target" => Some("order any"),
        _ => broker.rules.strip_prefix("queue NAME ")?.rsplit("dead QUEUE").next(),
    }
}

/// The advice for the words `like …`.
pub(super) fn advice(found: &str, rules: &str, language: Language) -> String {
    let plain_advice = || texts::mistake_other_broker(language, &found, &rules);
    match find(found) {
        Some(broker) => broker.advice(plain_advice(), language),
        None => plain_advice(),
    }
}

/// The advice for a setting that Kafka has only in a share group.
pub(super) fn share_group_advice(word: &str, language: Language) -> String {
    SHARE_GROUP.advice(
        texts::mistake_share_group(language, &SHARE_GROUP.rules, &word),
        language,
    )
}

impl OtherBroker {
    fn advice(&self, first: String, language: Language) -> String {
        let mut sentences = vec![first];
        sentences.extend(self.catch.map(|catch| texts::other_broker_catch(language, &catch)));
        sentences.push(texts::other_broker_differs(language, self.name).into());
        sentences.push(texts::other_broker_consumers(language, self.consumers).into());
        sentences.push(texts::other_broker_exception(language, self.exception).into());
        sentences.join(" ")
    }
}
