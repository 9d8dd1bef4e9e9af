import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's Java client: a consumer, a producer, and a second producer for transactions. */
final class KafkaClient implements Client {
    private static final Duration POLL = Duration.ofMillis(200);

    private final Options options;
    /** Handlers that run side by side share the consumer, which is not thread-safe. */
    private final ReentrantLock consumerLock = new ReentrantLock(true);
    private final KafkaConsumer<String, String> consumer;
    private final Deque<ConsumerRecord<String, String>> polled = new ArrayDeque<>();
    private final Map<Integer, ConsumerRecord<String, String>> delivered = new ConcurrentHashMap<>();
    private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<Integer> acknowledgedInTransaction = new HashSet<>();
    private final Map<Integer, Future<RecordMetadata>> handles = new ConcurrentHashMap<>();
    private volatile KafkaProducer<String, String> plain;
    private volatile KafkaProducer<String, String> transactional;
    private volatile boolean inTransaction;
    private volatile boolean closed;

    KafkaClient(Options options) {
        this.options = options;
        consumer = options.receives() == null
                ? null
                : new KafkaConsumer<>(KafkaSettings.consumer(options), new StringDeserializer(), new StringDeserializer());
        if (consumer != null) {
            consumer.subscribe(List.of(options.receives().queue()));
        }
    }

    static String id(ConsumerRecord<String, String> record) {
        return record.partition() + "@" + record.offset();
    }

    private static TopicPartition partition(ConsumerRecord<String, String> record) {
        return new TopicPartition(record.topic(), record.partition());
    }

    private <T> T withConsumer(Callable<T> action) throws Exception {
        consumerLock.lock();
        try {
            return action.call();
        } finally {
            consumerLock.unlock();
        }
    }

    private synchronized KafkaProducer<String, String> plain() {
        if (plain == null && !closed) {
            plain = new KafkaProducer<>(KafkaSettings.producer(options), new StringSerializer(), new StringSerializer());
        }
        return plain;
    }

    /** The transactional id is the same after a restart, so that the new producer ends the transaction of the old one. */
    @Override
    public void connect() {
        if (!options.transacts() || transactional != null || closed) {
            return;
        }
        Map<String, Object> config = KafkaSettings.producer(options);
        config.put("transactional.id", options.name());
        transactional = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        try {
            transactional.initTransactions();
        } catch (RuntimeException thrown) {
            discardTransactional();
            throw thrown;
        }
    }

    private void discardTransactional() {
        transactional.close(Duration.ZERO);
        transactional = null;
    }

    @Override
    public List<Delivery> receive() throws Exception {
        return withConsumer(() -> {
            if (polled.isEmpty()) {
                consumer.poll(POLL).forEach(polled::add);
            }
            List<Delivery> taken = new ArrayList<>();
            while (!polled.isEmpty() && (taken.isEmpty() || options.receives().batch() != null)) {
                ConsumerRecord<String, String> record = polled.remove();
                int tag = delivered.size();
                delivered.put(tag, record);
                taken.add(new Delivery(tag, id(record), record.value(), null));
            }
            return taken;
        });
    }

    @Override
    public void publish(Outgoing message) throws Exception {
        String body = message.oversized() ? " ".repeat(2 << 20) : message.body();
        ProducerRecord<String, String> record = new ProducerRecord<>(message.to(), message.partition(), message.key(), body);
        Future<RecordMetadata> sent = (inTransaction ? transactional : plain()).send(record);
        if (message.handle() == null) {
            sent.get();
        } else {
            handles.put(message.handle(), sent);
        }
    }

    @Override
    public void confirm(int handle) throws Exception {
        handles.get(handle).get();
    }

    @Override
    public void ack(int tag) throws Exception {
        ConsumerRecord<String, String> record = delivered.get(tag);
        Map<TopicPartition, OffsetAndMetadata> next = Map.of(partition(record), new OffsetAndMetadata(record.offset() + 1));
        if (inTransaction) {
            transactional.sendOffsetsToTransaction(next, withConsumer(consumer::groupMetadata));
            acknowledgedInTransaction.add(tag);
            return;
        }
        withConsumer(() -> {
            if ("off".equals(options.stated().get("retries"))) {
                consumer.commitSync(next, Duration.ofMillis(KafkaSettings.SINGLE_ATTEMPT));
            } else {
                consumer.commitSync(next);
            }
            return acknowledged.add(tag);
        });
    }

    @Override
    public void nack(int tag) throws Exception {
        ConsumerRecord<String, String> record = delivered.get(tag);
        withConsumer(() -> {
            polled.removeIf(later -> later.partition() == record.partition());
            if (consumer.assignment().contains(partition(record))) {
                consumer.seek(partition(record), record.offset());
            }
            return null;
        });
    }

    @Override
    public void begin() {
        connect();
        transactional.beginTransaction();
        acknowledgedInTransaction.clear();
        inTransaction = true;
    }

    @Override
    public void commit() {
        connect();
        transactional.commitTransaction();
        acknowledged.addAll(acknowledgedInTransaction);
        inTransaction = false;
    }

    /** A producer that cannot abort is of no further use; the next transaction gets a new one. */
    @Override
    public void rollback() {
        if (!inTransaction) {
            return;
        }
        inTransaction = false;
        try {
            transactional.abortTransaction();
        } catch (RuntimeException thrown) {
            discardTransactional();
            throw thrown;
        }
    }

    @Override
    public void endPass(int[] failed) throws Exception {
        try {
            rollback();
        } finally {
            // The earliest record of a partition is sought last.
            for (int index = failed.length - 1; index >= 0; index--) {
                if (!acknowledged.contains(failed[index])) {
                    nack(failed[index]);
                }
            }
        }
    }

    @Override
    public void close(boolean clean) throws Exception {
        closed = true;
        Duration patience = Duration.ofSeconds(clean ? 10 : 0);
        for (KafkaProducer<String, String> producer : Arrays.asList(plain(), transactional)) {
            if (producer != null) {
                producer.close(patience);
            }
        }
        if (consumer != null) {
            if (!clean) {
                consumer.wakeup();
            }
            withConsumer(() -> {
                consumer.close(CloseOptions.timeout(patience));
                return null;
            });
        }
    }

    /** A call that only reports an earlier failure of its transaction has not timed out itself. */
    @Override
    public String errorClass(Throwable thrown) {
        Throwable own = thrown instanceof ExecutionException ? thrown.getCause() : thrown;
        return own instanceof RetriableException ? "timeout" : "refused";
    }
}
