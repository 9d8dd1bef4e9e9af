import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Configuration of Kafka's clients: the library's defaults on the clock of the run, and what the text states. */
final class KafkaSettings {
    /** With {@code retries off} a client gives up after this time, before it could repeat a lost request. */
    static final long SINGLE_ATTEMPT = Scale.real(4_500);

    private KafkaSettings() {}

    static Map<String, Object> producer(Client.Options options) {
        Map<String, Object> config = defaults(ProducerConfig.configDef(), options);
        Map<String, String> stated = options.stated();
        String buffer = stated.getOrDefault("send buffer", ProducerConfig.configDef().defaultValues().get("linger.ms").toString());
        long linger = buffer.equals("off") ? 0 : options.buffers() ? Long.parseLong(buffer) * Scale.BUFFER : Scale.real(buffer);
        config.put("linger.ms", Long.toString(linger));
        if (stated.containsKey("retries")) {
            // A transactional producer rejects retries=0.
            long time = stated.get("retries").equals("off") ? SINGLE_ATTEMPT : Scale.real(stated.get("retries"));
            config.put("delivery.timeout.ms", Long.toString(time + linger));
            config.put("request.timeout.ms", Long.toString(Math.min(time, Long.parseLong(config.get("request.timeout.ms").toString()))));
        }
        if (stated.containsKey("idempotence")) {
            config.put("enable.idempotence", stated.get("idempotence").equals("on"));
        }
        putTime(config, "transaction.timeout.ms", stated.get("transaction timeout"));
        return config;
    }

    static Map<String, Object> consumer(Client.Options options) {
        Map<String, Object> config = defaults(ConsumerConfig.configDef(), options);
        Map<String, String> stated = options.stated();
        config.put("group.id", options.receives().group());
        // The default deals out ranges. A fault names an instance, so that must get the partitions that the language gives it.
        config.put("partition.assignment.strategy", RoundRobinAssignor.class.getName());
        if (options.acknowledges() || stated.containsKey("auto commit")) {
            config.put("enable.auto.commit", false);
        }
        if (stated.containsKey("starts at")) {
            config.put("auto.offset.reset", stated.get("starts at").equals("end") ? "latest" : "earliest");
        }
        if (stated.containsKey("reads")) {
            config.put("isolation.level", "read_" + stated.get("reads"));
        }
        if (options.receives().batch() != null) {
            config.put("max.poll.records", options.receives().batch());
        }
        putTime(config, "session.timeout.ms", options.receives().stated().get("session timeout"));
        putTime(config, "max.poll.interval.ms", options.receives().stated().get("poll timeout"));
        return config;
    }

    private static Map<String, Object> defaults(ConfigDef definition, Client.Options options) {
        Map<String, Object> config = new HashMap<>();
        definition.defaultValues().forEach((name, value) -> {
            if (name.endsWith(".ms") && value instanceof Number time) {
                config.put(name, Long.toString(Scale.real(time.longValue())));
            }
        });
        config.put("bootstrap.servers", "127.0.0.1:" + options.port());
        // The assignor sorts the members by this name.
        config.put("client.id", "%05d-%s".formatted(options.sequence(), options.name()));
        config.put("enable.metrics.push", false);
        config.put("metric.reporters", "");
        return config;
    }

    private static void putTime(Map<String, Object> config, String name, String millis) {
        if ("off".equals(millis)) {
            throw new UnsupportedOperationException(name + " cannot be switched off");
        }
        if (millis != null) {
            config.put(name, Long.toString(Scale.real(millis)));
        }
    }
}
