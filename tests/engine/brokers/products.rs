//! Broker products against their documentation, one row for each documented rule.
//!
//! The same small scenarios run with every product, and the tests compare traces, never the product files themselves.

use crate::support::{read, run_text};
use crashpoint::base::texts::Language;
use crashpoint::engine::simulation::Trace;
use crashpoint::judge::describe;
use crashpoint::language::{self, product_choice};
use crashpoint::model::program::Relation;
use crashpoint::model::program::product::{self, Clause};

/// Times of the events whose canonical text contains the words: `delivery q:2 number 1`.
fn times(trace: &Trace, words: &str) -> Vec<i64> {
    let text = trace.canonical();
    let lines = text.lines().filter(|line| line.contains(words));
    let time = |line: &str| line.split(' ').nth(1).and_then(|at| at.parse().ok());
    lines.filter_map(time).collect()
}

/// The same for every product: `QUEUE` and `TOPIC` are one queue `q` with these rules and a topic `t` without queues.
fn story(product: &str, rules: &str, rest: &str) -> Trace {
    run_text(&format!(
        "scenario rule
  until 2h
database app
  table done (id text)
broker b like {product}
  queue q {rules}
  queue d
  topic t
{rest}"
    ))
}

const ONE_MESSAGE: &str = "service Sender
  at 0s publish q (id = 'm', key = 'k')
";

/// Time of the redelivery after a receiver crashes for good while it handles a message.
fn redelivery_after_a_crash(product: &str) -> i64 {
    let trace = story(
        product,
        "",
        &format!(
            "{ONE_MESSAGE}service K x2
  receive q as m
    work: sleep 1s
    ack m
crash after K#1.work.1 never
"
        ),
    );
    times(&trace, "delivery q:1 number 2")[0]
}

#[test]
fn a_message_of_a_crashed_receiver_is_redelivered_when_its_connection_or_its_lease_ends() {
    // The message is fetched at 1 ms and delivered at 2 ms; the receiver crashes at 1,002 ms.
    for (product, at) in [
        ("rabbitmq", 1_003),   // https://www.rabbitmq.com/docs/confirms#automatic-requeueing
        ("artemis", 1_003),    // https://activemq.apache.org/artemis/docs/latest/undelivered-messages.html
        ("sqs", 30_002),       // …/SQSDeveloperGuide/sqs-visibility-timeout.html
        ("sqs-fifo", 30_002),  // …/SQSDeveloperGuide/sqs-visibility-timeout.html
        ("servicebus", 1_003), // …/message-transfers-locks-settlement: the lock ends with the connection
        ("jetstream", 30_002), // https://docs.nats.io/nats-concepts/jetstream/consumers#general
    ] {
        assert_eq!(redelivery_after_a_crash(product), at, "{product}");
    }
}

#[test]
fn an_acknowledgement_after_the_lease_is_refused_accepted_or_ignored() {
    let late = |product: &str| {
        story(
            product,
            "",
            &format!(
                "{ONE_MESSAGE}service K
  receive q as m
    if m.deliveries = 1 sleep 90s
    ack m
"
            ),
        )
    };
    for (product, answer, again) in [
        // …/APIReference/API_DeleteMessage.html: it is still the most recent receipt handle
        ("sqs", "ack.1 line 14 ok", false),
        // https://repost.aws/knowledge-center/sqs-receipt-handle-error: the receipt handle has expired
        ("sqs-fifo", "ack.1 line 14 Refused", true),
        // …/message-transfers-locks-settlement#settling-receive-operations: the lock is lost
        ("servicebus", "ack.1 line 14 Refused", true),
        // https://docs.nats.io/nats-concepts/jetstream/consumers#ackpolicy: the late ack is considered
        ("jetstream", "ack.1 line 14 ok", false),
    ] {
        let trace = late(product);
        assert!(trace.canonical().contains(answer), "{product}\n{}", trace.canonical());
        let second = times(&trace, "delivery q:1 number 2");
        assert_eq!(!second.is_empty(), again, "{product}");
    }
}

#[test]
fn a_missed_heartbeat_closes_the_connection_and_the_old_delivery_tag_closes_the_channel() {
    let frozen = |product: &str| {
        story(
            product,
            "",
            &format!(
                "{ONE_MESSAGE}service K x2
  receive q as m
    work: sleep 1s
    ack m
pause after K#1.work.1 for 5min
"
            ),
        )
    };
    for (product, at) in [
        ("rabbitmq", 121_002), // rabbit_heartbeat.erl: two checks without data, 60 s apart
        ("artemis", 61_002),   // https://activemq.apache.org/artemis/docs/latest/connection-ttl.html: 60 s
    ] {
        let trace = frozen(product);
        assert_eq!(times(&trace, "disconnected by b for silence"), [at], "{product}");
        assert_eq!(times(&trace, "returned q:1"), [at], "{product}");
        assert_eq!(times(&trace, "delivery q:1 number 2"), [at + 1], "{product}");
        assert!(
            trace.canonical().contains("K#1 ack.1 line 14 Refused"),
            "{}",
            trace.canonical()
        );
        // https://www.rabbitmq.com/docs/confirms#consumer-acks-delivery-tags: the channel is closed
        let closed = times(&trace, "for stale handle").len();
        assert_eq!(closed, usize::from(product == "rabbitmq"), "{product}");
    }
    // A pause that is shorter than the heartbeat is harmless.
    let text = format!(
        "{ONE_MESSAGE}service K\n  receive q as m\n    work: sleep 1s\n    ack m\npause after K.work.1 for 50s\n"
    );
    let trace = story("rabbitmq", "", &text);
    assert_eq!(times(&trace, "disconnected"), [0; 0]);
    assert!(trace.canonical().contains("ack.1 line 14 ok"));
}

#[test]
fn a_network_cut_longer_than_the_heartbeat_closes_the_connection() {
    let trace = story(
        "rabbitmq", // https://www.rabbitmq.com/docs/heartbeats#heartbeats-timeout
        "",
        &format!(
            "{ONE_MESSAGE}service K
  receive q as m
    work: sleep 10min
    ack m
cut K b at 1s for 5min
"
        ),
    );
    assert_eq!(times(&trace, "returned q:1"), [121_000]);
    assert!(times(&trace, "delivery q:1 number 2")[0] > 300_000);
}

#[test]
fn the_acknowledgement_timeout_closes_the_channel() {
    // https://www.rabbitmq.com/docs/consumers#acknowledgement-timeout
    let slow = format!(
        "{ONE_MESSAGE}service K x2
  receive q as m
    if m.deliveries = 1 sleep 1h
    ack m
"
    );
    let trace = story("rabbitmq-quorum", "", &slow);
    assert_eq!(times(&trace, "disconnected by b for no ack"), [1_800_001]);
    assert_eq!(times(&trace, "delivery q:1 number 2"), [1_800_002]);
    assert!(times(&story("rabbitmq", "", &slow), "disconnected by b for no ack").is_empty());
    // A message that is acknowledged in time does not prolong the run.
    let quick = format!("{ONE_MESSAGE}service K\n  receive q as m ack m\n");
    assert!(story("rabbitmq-quorum", "", &quick).ended_at < 60_000);
}

#[test]
fn a_duplicate_is_dropped_within_the_deduplication_window() {
    let sends = |product: &str, rules: &str, second: &str| {
        let trace = story(
            product,
            rules,
            &format!(
                "service Sender
  at 0s publish q (id = 'x', key = 'k')
  at {second} publish q (id = 'x', key = 'k')
service K
  receive q as m ack m
"
            ),
        );
        times(&trace, "delivery q:").len()
    };
    for (product, rules, after_3_s, after_4_min, after_6_min) in [
        ("rabbitmq", "", 2, 2, 2),   // https://www.rabbitmq.com/docs/reliability#consumer-side
        ("sqs", "", 2, 2, 2),        // …/SQSDeveloperGuide/FIFO-key-terms.html: FIFO queues only
        ("sqs-fifo", "", 1, 1, 2),   // …/SQSDeveloperGuide/FIFO-key-terms.html: 5 min, also when deleted
        ("jetstream", "", 1, 2, 2),  // …/develop_jetstream/model_deep_dive#message-deduplication: 2 min
        ("servicebus", "", 2, 2, 2), // …/duplicate-detection: must be enabled
        ("servicebus", "dedupe 10min", 1, 1, 1), // …/duplicate-detection: within the window
        ("artemis", "", 2, 2, 2),    // …/duplicate-detection.html: only for messages with a duplicate id
        ("artemis", "dedupe 1min", 1, 1, 1), // …/duplicate-detection.html: a number of ids, no time
        ("kafka", "dedupe 10min", 2, 2, 2), // …/#producerconfigs_enable.idempotence: repeats of the producer only
    ] {
        let found = ["3s", "4min", "6min"].map(|second| sends(product, rules, second));
        assert_eq!(found, [after_3_s, after_4_min, after_6_min], "{product} {rules}");
    }
}

#[test]
fn artemis_remembers_the_last_20_000_duplicate_ids() {
    // …/duplicate-detection.html#configuring-the-duplicate-id-cache: 20,000 ids, the oldest is overwritten
    let sends = |others: u32| {
        let text = format!(
            "service Sender
  at 0s
    publish q (id = 'x')
    n = 0
    repeat {others} times
      publish q (id = n)
      n = n + 1
    again: publish q (id = 'x')
"
        );
        let trace = story("artemis", "dedupe 1min", &text);
        times(&trace, "discarded copy of q:1").len()
    };
    assert_eq!(sends(19_999), 1);
    assert_eq!(sends(20_000), 0);
}

#[test]
fn only_fifo_queues_deliver_one_message_of_a_group_at_a_time() {
    let both = |product: &str| {
        let trace = story(
            product,
            "",
            "service Sender
  at 0s
    publish q (id = 1, key = 'k')
    publish q (id = 2, key = 'k')
service K x2
  receive q as m
    sleep 10s
    ack m
",
        );
        times(&trace, "delivery q:2 number 1")[0]
    };
    // …/SQSDeveloperGuide/FIFO-queues-understanding-logic.html
    assert_eq!(
        both("sqs-fifo"),
        10_004,
        "delivered 1 ms after the ack of the first has arrived"
    );
    for product in ["rabbitmq", "sqs", "servicebus", "jetstream", "artemis"] {
        assert_eq!(both(product), 4, "{product}");
    }
}

#[test]
fn jetstream_redelivers_the_oldest_message_first_when_leases_end_at_the_same_time() {
    // The lease of m1 is extended at 3 ms, when m2 is fetched: both leases end 30 s later.
    let ends = |product: &str| {
        let trace = story(
            product,
            "lease 30s",
            "service Sender
  at 0s publish q (id = 'm1')
  at 2ms publish q (id = 'm2')
service K x2
  receive q as m
    if m.id = 'm1' extend m
    sleep 1h
",
        );
        let text = trace.canonical();
        let ended = text
            .lines()
            .filter(|line| line.contains(" 30003 ") && line.contains("lease ended"));
        let message = |line: &str| Some(line.split("q:").nth(1)?.split(' ').next()?.to_string());
        ended.filter_map(message).collect::<Vec<_>>()
    };
    // nats-server, server/consumer.go, checkPending: what has expired is sorted by sequence
    assert_eq!(ends("jetstream"), ["1", "2"]);
}

#[test]
fn after_the_last_attempt_a_message_is_dead_lettered_dropped_or_kept() {
    let failing = |product: &str, rules: &str| {
        story(
            product,
            rules,
            &format!("{ONE_MESSAGE}service K\n  receive q as m\n    sleep 1s\n    fail\n"),
        )
    };
    for (product, rules, deliveries, end) in [
        // …/service-bus-dead-letter-queues#maximum-delivery-count: 10, its own dead-letter queue
        ("servicebus", "", 10, "exhausted q:1 to nowhere"),
        // …/undelivered-messages.html#dead-letter-addresses: 10, the dead letter address of a new broker
        ("artemis", "", 10, "exhausted q:1 to nowhere"),
        ("artemis", "dead d", 10, "exhausted q:1 to d"),
        // …/sqs-dead-letter-queues.html: maxReceiveCount of the redrive policy
        ("sqs", "attempts 3 dead d", 3, "exhausted q:1 to d"),
        // …/develop_jetstream/consumers#dead-letter-queues-type-functionality: it stays in the stream
        ("jetstream", "attempts 3 dead d", 3, "exhausted q:1 to nowhere"),
    ] {
        let trace = failing(product, rules);
        assert_eq!(times(&trace, "delivery q:1").len(), deliveries, "{product}");
        assert_eq!(times(&trace, end).len(), 1, "{product} {rules}");
    }
    let kept = |product: &str, rules: &str| failing(product, rules).last.queue(0).dead().count();
    assert_eq!(kept("servicebus", ""), 1);
    assert_eq!((kept("artemis", ""), kept("artemis", "drop")), (1, 0));
    assert_eq!(kept("jetstream", "attempts 3 drop"), 1);
}

#[test]
fn a_rejected_message_is_dead_lettered_or_discarded() {
    let rejected = |product: &str, rules: &str| {
        let text = format!("{ONE_MESSAGE}service K\n  receive q as m nack m dead\n");
        story(product, rules, &text)
    };
    // https://www.rabbitmq.com/docs/dlx
    assert_eq!(times(&rejected("rabbitmq", "dead d"), "exhausted q:1 to d").len(), 1);
    let dropped = rejected("rabbitmq", "");
    assert_eq!(times(&dropped, "exhausted q:1 to nowhere").len(), 1);
    assert_eq!(dropped.last.queue(0).dead().count(), 0);
}

#[test]
fn the_capacity_of_a_rabbitmq_queue_counts_ready_messages() {
    // M1 is in flight when M2 comes, M2 is ready when M3 comes.
    let accepted = |product: &str, to: &str| {
        let text = format!(
            "scenario rule
broker b like {product}
  queue q capacity 1 overflow refused
  queue log
  topic t to q, log
service Sender
  at 1s publish {to} (id = 'm1')
  at 2s publish {to} (id = 'm2')
  at 3s publish {to} (id = 'm3')
service K
  receive q as m
    sleep 10s
    ack m
"
        );
        let trace = run_text(&text);
        [0, 1].map(|queue| trace.last.facts(Relation::Queue(queue)).len())
    };
    // https://www.rabbitmq.com/docs/maxlength: ready messages only; a queue that is not full accepts the message
    assert_eq!(accepted("rabbitmq", "q"), [2, 0]);
    assert_eq!(accepted("rabbitmq", "t"), [2, 3]);
    // …/jetstream/streams#configuration, MaxMsgs: a message stays in the stream until it is acknowledged
    assert_eq!(accepted("jetstream", "q"), [1, 0]);
}

#[test]
fn the_delay_of_a_nack_counts_only_where_the_product_supports_it() {
    let again = |product: &str| {
        let text = format!(
            "{ONE_MESSAGE}service K
  receive q as m
    if m.deliveries = 1
      nack m after 10s
      done
    ack m
"
        );
        times(&story(product, "", &text), "delivery q:1 number 2")[0]
    };
    for (product, at) in [
        ("sqs", 10_004),       // …/APIReference/API_ChangeMessageVisibility.html
        ("sqs-fifo", 10_004),  // …/APIReference/API_ChangeMessageVisibility.html
        ("jetstream", 10_004), // …/develop_jetstream/consumers: NakWithDelay
        ("rabbitmq", 6),       // https://www.rabbitmq.com/docs/nack: requeued at once
        ("servicebus", 6),     // …/servicebusreceiver.abandonmessageasync: available at once
        ("artemis", 6),        // …/undelivered-messages.html#delayed-redelivery: a setting of the address
    ] {
        assert_eq!(again(product), at, "{product}");
    }
}

#[test]
fn an_unroutable_message_is_confirmed_or_refused() {
    let published = |product: &str| {
        let trace = story(product, "", "service Sender\n  at 0s publish t (id = 1)\n");
        times(&trace, "discarded t").len() == 1
    };
    assert!(published("rabbitmq")); // https://www.rabbitmq.com/docs/confirms#when-publishes-are-confirmed
    assert!(published("artemis")); // …/address-settings.html: send-to-dla-on-no-route is off
    assert!(!published("jetstream"));
}

#[test]
fn an_expired_message_is_dead_lettered_only_by_rabbitmq() {
    let expired = |product: &str| {
        let trace = story(product, "expires 1h dead d", ONE_MESSAGE);
        times(&trace, "expired q:1 to d").len() == 1
    };
    assert!(expired("rabbitmq")); // https://www.rabbitmq.com/docs/dlx: expired messages are dead-lettered
    assert!(!expired("artemis")); // …/message-expiry.html: to the expiry address
    assert!(!expired("sqs")); // …/APIReference/API_SetQueueAttributes.html: deleted after the retention period
    assert!(!expired("servicebus")); // …/service-bus-dead-letter-queues#time-to-live: only if enabled
    assert!(!expired("jetstream")); // https://docs.nats.io/nats-concepts/jetstream/streams#configuration
    assert!(!expired("kafka")); // https://kafka.apache.org/documentation/#topicconfigs_retention.ms
}

/// A message that nobody listens for, one for a receiver that crashes while it works, and one behind it.
const LISTENERS: &str = "service Sender
  at 0s publish q (id = 'early')
  at 10ms
    publish q (id = 'm1')
    publish q (id = 'm2')
service K
  receive q as m
    work: sleep 1s
    insert into done (id) values (:m.id)
";

#[test]
fn core_nats_delivers_at_most_once_to_who_listens() {
    let lost = |product: &str, fault: &str| {
        let text = LISTENERS.replace("service K\n", "service K on app\n") + fault;
        times(&story(product, "", &text), "dropped q:").len()
    };
    // https://docs.nats.io/learn/core-nats: a subscriber that is not subscribed yet never sees the message
    assert_eq!(lost("nats", ""), 1);
    // …/receiving/drain: messages in a client's pending queue are lost with it
    assert_eq!(lost("nats", "crash after K.work.1 restart 5s\n"), 3);
    // A short pause costs nothing: the messages wait in the socket.
    assert_eq!(lost("nats", "pause after K.work.1 for 1min\n"), 1);
    // An outage of the server does not touch what its clients have.
    assert_eq!(lost("nats", "down b at 500ms for 10s\n"), 1);
    assert_eq!(lost("jetstream", "crash after K.work.1 restart 5s\n"), 0);
}

#[test]
fn a_listener_that_was_frozen_during_an_outage_of_its_server_listens_again() {
    let text = "service Sender
  at 1s publish q (id = 'm1')
  at 1500ms publish q (id = 'm2')
  at 20s publish q (id = 'm3')
service K
  receive q as m
    work: sleep 10ms
pause before K.work.1 for 10s
down b at 2s for 5s
";
    // The second message waits in the socket.
    assert_eq!(times(&story("nats", "", text), "delivery q:"), [1_002, 11_002, 20_002]);
}

#[test]
fn core_nats_closes_the_connection_of_a_client_that_does_not_answer_two_pings() {
    let text = "service Sender
  at 1min publish q (id = 'm1')
  at 10min publish q (id = 'm2')
service K
  receive q as m done
cut K b at 30s for ";
    let received = |cut: &str| {
        let trace = story("nats", "", &format!("{text}{cut}\n"));
        (times(&trace, "delivery q:"), times(&trace, "dropped q:"))
    };
    // The network delivers the message after the cut.
    assert_eq!(received("5min"), (vec![330_001, 600_002], vec![]));
    // https://docs.nats.io/reference/config/ping_max: two minutes for each ping, and then the connection is closed
    assert_eq!(received("20min"), (vec![], vec![390_000, 600_001]));
}

#[test]
fn a_text_can_ask_for_at_most_once_delivery_where_the_product_has_it() {
    for (product, dropped) in [
        ("rabbitmq", 1),
        ("artemis", 1),
        ("nats", 1),
        ("sqs", 0),
        ("kafka", 0),
        ("jetstream", 0),
    ] {
        let trace = story(product, "at most once", ONE_MESSAGE);
        assert_eq!(times(&trace, "dropped q:1 by nobody").len(), dropped, "{product}");
    }
}

/// Every clause that a product may not support, each on a line of its own.
const ALL_CLAUSES: &str = "scenario words
broker b
  queue lease lease 7s
  queue attempts attempts 2
  queue dead dead lease
  queue drop drop
  queue keep keep
  queue stale stale steals
  queue volatile volatile
  queue grouped grouped
  queue dedupe dedupe 7s
  queue queued dedupe while queued
  queue capacity capacity 7
  queue log partitions 3
  queue live at most once
  queue old expires 1h
service S
  at 0s publish lease (id = 1, key = 'k') after 5s
  at 1s redrive dead to lease
  receive lease as m
    nack m after 5s
    nack m dead
    extend m
    keep m every 5s
    nack m
    ack m
  receive log group g as x done
  receive queued prefetch 3 as y done
";

#[test]
fn every_unsupported_clause_is_noted_with_its_line() {
    let lines = [
        (3, Clause::Lease),
        (4, Clause::Attempts),
        (5, Clause::Dead),
        (6, Clause::Drop),
        (7, Clause::Keep),
        (8, Clause::Stale),
        (9, Clause::Volatile),
        (10, Clause::Grouped),
        (11, Clause::Dedupe),
        (12, Clause::DedupeWhileQueued),
        (13, Clause::Capacity),
        (14, Clause::Partitions),
        (15, Clause::AtMostOnce),
        (16, Clause::Expires),
        (18, Clause::PublishAfter),
        (19, Clause::Redrive),
        (21, Clause::NackAfter),
        (22, Clause::NackDead),
        (23, Clause::Extend),
        (24, Clause::Extend),
        (25, Clause::Nack),
        (26, Clause::Ack),
        (27, Clause::Partitions),
        (28, Clause::Prefetch),
    ];
    assert_eq!(
        read(ALL_CLAUSES).notes,
        [],
        "a broker without a product supports every clause"
    );
    for product in product::all() {
        let text = product_choice::set_product(ALL_CLAUSES, "b", Some(product.name)).expect("the broker is there");
        let scenario = read(&text);
        let noted: Vec<u32> = scenario.notes.iter().map(|note| note.line).collect();
        let wanted: Vec<u32> = lines
            .iter()
            .filter(|(_, clause)| match (product.name, clause) {
                // These products have the clause, but not as this text uses it.
                ("sqs" | "sqs-fifo", Clause::Attempts) | ("sqs-fifo", Clause::PublishAfter) => true,
                // The choice of the product has put them into a comment.
                ("kafka", Clause::Lease | Clause::Attempts) => false,
                _ => product.unsupported(*clause).is_some(),
            })
            .map(|(line, _)| *line)
            .collect();
        assert_eq!(noted, wanted, "{}", product.name);
        for note in &scenario.notes {
            assert!(note.reason.url.starts_with("https://"));
            let sentence = describe::note(note, Language::En);
            assert!(
                ["no effect", "own rule", "is refused"]
                    .iter()
                    .any(|words| sentence.contains(words)),
                "{sentence}"
            );
        }
        let named = scenario.program.brokers[0].product.map(|product| product.name);
        assert_eq!(named, Some(product.name));
    }
}

#[test]
fn an_unsupported_lease_has_no_effect() {
    let text = format!("{ONE_MESSAGE}service K\n  receive q as m\n    extend m\n    on refused done\n    ack m\n");
    let trace = story("rabbitmq", "lease 10s", &text);
    assert_eq!(times(&trace, "lease ended"), [0; 0]);
    assert!(
        trace
            .canonical()
            .contains("extend.1 line 13 Refused: the queue has no lease to extend")
    );
}

#[test]
fn the_text_of_a_queue_overrides_the_product() {
    let lease = |product: &str| {
        let dead = if product == "sqs" { "dead d\n  queue d" } else { "" };
        read(&format!(
            "scenario s\nbroker b like {product}\n  queue q lease 5s attempts 2 {dead}\n"
        ))
    };
    for product in ["sqs", "servicebus", "jetstream"] {
        let scenario = lease(product);
        let queue = &scenario.program.queues[0];
        assert_eq!(
            (queue.rules.lease, queue.rules.attempts),
            (Some(5_000), Some(2)),
            "{product}"
        );
        assert_eq!(scenario.notes, [], "{product}");
    }
}

#[test]
fn artemis_takes_part_in_two_phase_commits() {
    for (product, two_phase) in [("artemis", true), ("rabbitmq", false), ("kafka", false)] {
        let scenario = read(&format!("scenario s\nbroker b like {product}\n"));
        assert_eq!(scenario.program.brokers[0].two_phase, two_phase, "{product}");
    }
}

#[test]
fn an_unknown_product_is_reported_with_a_suggestion() {
    let found = language::parse("scenario s\nbroker b like rabitmq\n").expect_err("unknown");
    let text = found[0].to_string();
    assert!(
        text.starts_with("line 2, column 15: There is no product `rabitmq`. Did you mean `rabbitmq`?"),
        "{text}"
    );
}

#[test]
fn every_product_is_found_by_its_name_and_states_its_rules_in_sentences() {
    for product in product::all() {
        assert_eq!(product::find(product.name), Some(product));
        for rule in product.rules {
            assert!(rule.sentences.iter().all(|(_, text)| text.ends_with('.')), "{rule:?}");
        }
    }
}

#[test]
fn a_missing_language_falls_back_to_english() {
    let rule = &product::find("rabbitmq").expect("a product").rules[0];
    assert!(rule.sentence("de").starts_with("Eine Zustellung"));
    assert_eq!(rule.sentence("xx"), rule.sentence("en"));
}
