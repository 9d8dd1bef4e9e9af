import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.Time;

/** A Kafka server with one node. Cells share it unless they stop it. */
final class KafkaBroker implements Broker {
    private final Properties settings = new Properties();
    private final String address;
    private KafkaRaftServer server;
    private Admin admin;

    KafkaBroker(Place place) throws IOException {
        address = "127.0.0.1:" + place.port();
        String controller = "127.0.0.1:" + place.controllerPort();
        settings.putAll(Map.of(
                "process.roles", "broker,controller",
                "node.id", "1",
                "controller.quorum.voters", "1@" + controller,
                "controller.listener.names", "CONTROLLER",
                "listeners", "PLAINTEXT://" + address + ",CONTROLLER://" + controller,
                "advertised.listeners", "PLAINTEXT://" + address,
                "log.dirs", place.folder() + "/data",
                "log.cleaner.dedupe.buffer.size", "2097152"));
        for (String one : List.of("offsets.topic.replication.factor", "offsets.topic.num.partitions",
                "transaction.state.log.replication.factor", "transaction.state.log.min.isr", "transaction.state.log.num.partitions")) {
            settings.put(one, "1");
        }
        settings.putAll(Map.of(
                "group.min.session.timeout.ms", "500",
                "group.initial.rebalance.delay.ms", "0",
                "transaction.abort.timed.out.transaction.cleanup.interval.ms", "200",
                "log.retention.check.interval.ms", "1000",
                "log.initial.task.delay.ms", "0",
                // A busy machine must not make the node lose its own controller.
                "broker.session.timeout.ms", "60000"));
        Path file = Path.of(place.folder(), "server.properties");
        try (Writer writer = Files.newBufferedWriter(file)) {
            settings.store(writer, null);
        }
        String[] format = {"format", "--cluster-id=" + Uuid.randomUuid(), "--config", file.toString()};
        if (StorageTool.execute(format, new PrintStream(OutputStream.nullOutputStream())) != 0) {
            throw new IOException("the data folder cannot be formatted");
        }
    }

    @Override
    public synchronized void start() {
        if (server != null) {
            return;
        }
        server = new KafkaRaftServer(KafkaConfig.fromProps(settings, false), Time.SYSTEM);
        server.startup();
        admin = Admin.create(Map.of("bootstrap.servers", address, "retry.backoff.ms", "20"));
    }

    @Override
    public synchronized void stop() {
        if (server != null) {
            admin.close(Duration.ZERO);
            server.shutdown();
            server.awaitShutdown();
            server = null;
        }
    }

    @Override
    public void create(Layout layout) throws Exception {
        List<NewTopic> topics = new ArrayList<>();
        for (Queue queue : layout.queues()) {
            String expires = queue.stated().get("expires");
            topics.add(new NewTopic(queue.name(), partitions(queue).size(), (short) 1)
                    .configs(expires == null ? Map.of() : Map.of("retention.ms", Long.toString(Scale.real(expires)))));
        }
        admin.createTopics(topics).all().get();
        for (Queue queue : layout.queues()) {
            Map<TopicPartition, OffsetAndMetadata> first = new HashMap<>();
            partitions(queue).forEach(partition -> first.put(partition, new OffsetAndMetadata(0)));
            try (KafkaConsumer<String, String> reader = reader(queue)) {
                // Answered when the partitions have their leader.
                reader.endOffsets(first.keySet());
            }
            for (Group group : queue.groups()) {
                if (group.hasOffset()) {
                    admin.alterConsumerGroupOffsets(group.name(), first).all().get();
                }
            }
        }
    }

    @Override
    public void awaitMembers(Layout layout) throws Exception {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        for (Group group : layout.queues().stream().flatMap(queue -> queue.groups().stream()).toList()) {
            while (group.members() > 0 && !isComplete(group)) {
                if (System.nanoTime() > deadline) {
                    throw new TimeoutException("the members of a group have not joined");
                }
                Thread.sleep(100);
            }
        }
    }

    private boolean isComplete(Group group) throws Exception {
        // A new group is unknown until its first member joins.
        ConsumerGroupDescription found = admin.describeConsumerGroups(List.of(group.name())).describedGroups().get(group.name())
                .toCompletionStage().exceptionally(unknown -> null).toCompletableFuture().get();
        return found != null && found.groupState() == GroupState.STABLE && found.members().size() == group.members();
    }

    @Override
    public State read(Layout layout) throws Exception {
        List<Contents> queues = new ArrayList<>();
        for (Queue queue : layout.queues()) {
            Map<Group, Map<TopicPartition, OffsetAndMetadata>> offsets = new HashMap<>();
            for (Group group : queue.groups()) {
                offsets.put(group, admin.listConsumerGroupOffsets(group.name()).partitionsToOffsetAndMetadata().get());
            }
            Contents contents = new Contents(new ArrayList<>(), new ArrayList<>(), List.of());
            for (ConsumerRecord<String, String> record : records(queue)) {
                Stored stored = new Stored(KafkaClient.id(record), record.value(), false);
                contents.accepted().add(stored);
                if (offsets.isEmpty() || queue.groups().stream().anyMatch(group -> isAhead(record, group, offsets.get(group)))) {
                    contents.remaining().add(stored);
                }
            }
            queues.add(contents);
        }
        return new State(queues, false);
    }

    /** True if a new member of the group would read the record. */
    private static boolean isAhead(ConsumerRecord<String, String> record, Group group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        OffsetAndMetadata committed = offsets.get(new TopicPartition(record.topic(), record.partition()));
        return committed == null ? group.fromBeginning() : record.offset() >= committed.offset();
    }

    private List<ConsumerRecord<String, String>> records(Queue queue) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (KafkaConsumer<String, String> reader = reader(queue)) {
            reader.assign(partitions(queue));
            Map<TopicPartition, Long> ends = reader.endOffsets(partitions(queue));
            while (ends.entrySet().stream().anyMatch(end -> reader.position(end.getKey()) < end.getValue())) {
                reader.poll(Duration.ofMillis(50)).forEach(records::add);
            }
        }
        return records;
    }

    private KafkaConsumer<String, String> reader(Queue queue) {
        Map<String, Object> config = Map.of(
                "bootstrap.servers", address,
                "auto.offset.reset", "earliest",
                "fetch.max.wait.ms", "20",
                "enable.metrics.push", "false",
                "allow.auto.create.topics", "false",
                "isolation.level", queue.showsAborted() ? "read_uncommitted" : "read_committed");
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    private static List<TopicPartition> partitions(Queue queue) {
        int count = Integer.parseInt(queue.stated().getOrDefault("partitions", "1"));
        return IntStream.range(0, count).mapToObj(number -> new TopicPartition(queue.name(), number)).toList();
    }

    @Override
    public void delete(Layout layout) throws Exception {
        admin.deleteTopics(layout.queues().stream().map(Queue::name).toList()).all().get();
    }

    @Override
    public Description describe() throws Exception {
        Map<String, String> defaults = new HashMap<>();
        admin.createTopics(List.of(new NewTopic("defaults", 1, (short) 1))).config("defaults").get().entries()
                .forEach(entry -> defaults.put(entry.name(), entry.value()));
        ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, "1");
        admin.describeConfigs(List.of(node)).all().get().get(node).entries().forEach(entry -> defaults.put(entry.name(), entry.value()));
        ProducerConfig.configDef().defaultValues().forEach((name, value) -> defaults.put(name, String.valueOf(value)));
        ConsumerConfig.configDef().defaultValues().forEach((name, value) -> defaults.put(name, String.valueOf(value)));
        Properties build = new Properties();
        build.load(Admin.class.getResourceAsStream("/kafka/kafka-version.properties"));
        return new Description(build.getProperty("version"), defaults);
    }
}
