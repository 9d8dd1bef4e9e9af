package applications;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.cli.ConnectStandalone;

/** The Debezium presets: Kafka Connect in standalone mode, with the PostgreSQL connector and the outbox event router. */
final class Outbox {
    private static final AtomicInteger PUBLISHED = new AtomicInteger();
    private static volatile Life life;

    /** Counts the events that Kafka has confirmed. */
    public static final class Confirmations implements ProducerInterceptor<byte[], byte[]> {
        @Override
        public void onAcknowledgement(RecordMetadata stored, Exception failure) {
            if (failure == null) {
                life.pass("after-publish-" + PUBLISHED.incrementAndGet());
            }
        }

        @Override
        public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
            return record;
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    public static void main(String[] arguments) throws Exception {
        life = Life.of(arguments);
        try (Connection shop = DriverManager.getConnection(life.database()); Statement sql = shop.createStatement()) {
            String name = shop.getCatalog();
            String[] files = {save("worker", worker()), save("connector", connector(name))};
            new Thread(() -> ConnectStandalone.main(files)).start();
            awaitStreaming(sql);
            if (life.isFirst()) {
                place(sql, 1003, 120);
                Thread.sleep(4_000);
                place(sql, 1004, 80);
            }
            // The connector may need some seconds for its first event.
            Thread.sleep(5_000);
            AtomicInteger seen = new AtomicInteger();
            Life.awaitRest(() -> seen.getAndSet(PUBLISHED.get()) != seen.get());
            if (life.has("inbox")) {
                Warehouse.receiveAll(life, name);
            }
        }
        System.exit(0);
    }

    private static void awaitStreaming(Statement sql) throws SQLException, InterruptedException {
        String query = "select from pg_stat_replication join pg_stat_activity using (pid) "
                + "where datname = current_database() and pg_stat_replication.state = 'streaming'";
        for (; ; Thread.sleep(100)) {
            try (ResultSet found = sql.executeQuery(query)) {
                if (found.next()) {
                    return;
                }
            }
        }
    }

    private static void place(Statement sql, int id, int total) throws SQLException {
        sql.execute("begin; insert into orders values (%1$d, %2$d); insert into outbox values ('evt-%1$d', 'order %1$d'); commit".formatted(id, total));
    }

    private static Properties worker() {
        Properties worker = new Properties();
        worker.putAll(Map.of(
                "bootstrap.servers", "127.0.0.1:" + life.brokerPort(),
                "listeners", "http://127.0.0.1:0",
                "plugin.discovery", "service_load",
                "key.converter", "org.apache.kafka.connect.storage.StringConverter",
                "value.converter", "org.apache.kafka.connect.storage.StringConverter",
                "offset.storage.file.filename", Path.of(life.folder(), "offsets").toString(),
                "producer.interceptor.classes", Confirmations.class.getName()));
        if (life.has("flush-often")) {
            worker.put("offset.flush.interval.ms", "200");
        }
        return worker;
    }

    /** Database, replication slot and topic have the same name. Without a snapshot, an event can only come from the log. */
    private static Properties connector(String name) {
        Properties connector = new Properties();
        connector.putAll(Map.of(
                "name", name,
                "connector.class", "io.debezium.connector.postgresql.PostgresConnector",
                "database.hostname", "127.0.0.1",
                "database.port", org.postgresql.Driver.parseURL(life.database(), null).getProperty("PGPORT"),
                "database.user", "postgres",
                "database.dbname", name,
                "slot.name", name,
                "topic.prefix", name,
                "plugin.name", "pgoutput",
                "snapshot.mode", "no_data"));
        connector.putAll(Map.of(
                "table.include.list", "public.outbox",
                "transforms", "outbox",
                "transforms.outbox.type", "io.debezium.transforms.outbox.EventRouter",
                "transforms.outbox.table.field.event.key", "id",
                "transforms.outbox.route.by.field", "id",
                "transforms.outbox.route.topic.replacement", name));
        return connector;
    }

    private static String save(String name, Properties settings) throws IOException {
        Path file = Path.of(life.folder(), name + ".properties");
        try (Writer writer = Files.newBufferedWriter(file)) {
            settings.store(writer, null);
        }
        return file.toString();
    }
}
