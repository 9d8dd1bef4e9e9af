package applications;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A consumer with an inbox, which takes the id of an event from Debezium's header. */
final class Warehouse {
    private static final String UNIQUE_VIOLATION = "23505";

    private Warehouse() {}

    static void receiveAll(Life life, String topic) throws SQLException {
        Map<String, Object> config = Map.of(
                "bootstrap.servers", "127.0.0.1:" + life.brokerPort(),
                "group.id", topic,
                "auto.offset.reset", "earliest",
                "enable.auto.commit", false);
        TopicPartition partition = new TopicPartition(topic, 0);
        try (Connection database = DriverManager.getConnection(life.database());
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            database.setAutoCommit(false);
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                for (ConsumerRecord<String, String> event : consumer.poll(Duration.ofMillis(200))) {
                    ship(database, event);
                }
                consumer.commitSync();
            }
        }
    }

    private static void ship(Connection database, ConsumerRecord<String, String> event) throws SQLException {
        try (PreparedStatement inbox = database.prepareStatement("insert into inbox values (?)");
                PreparedStatement parcel = database.prepareStatement("insert into parcels (order_id) values (split_part(?, ' ', 2)::int)")) {
            inbox.setString(1, new String(event.headers().lastHeader("id").value(), StandardCharsets.UTF_8));
            inbox.execute();
            parcel.setString(1, event.value());
            parcel.execute();
            database.commit();
        } catch (SQLException thrown) {
            database.rollback();
            if (!UNIQUE_VIOLATION.equals(thrown.getSQLState())) {
                throw thrown;
            }
        }
    }
}
