import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * RabbitMQ's Java client, without automatic recovery: as with a pool, the program gets a new connection only while it has no transaction.
 * A delivery stays with the channel that received it.
 */
final class RabbitClient implements Client {
    /** Clients with the same link are handlers of one receiver, and share their connection. */
    private static final Map<Integer, AtomicReference<Connection>> CONNECTIONS = new ConcurrentHashMap<>();

    private record Received(Channel channel, long tag, String body, Integer count) {}

    /** The library has no connection, so nothing was sent. */
    private static final class NotConnected extends IOException {
        private static final long serialVersionUID = 1;

        NotConnected(Exception cause) {
            super(cause);
        }
    }

    private final Options options;
    private final ConnectionFactory factory = new ConnectionFactory();
    private final AtomicReference<Connection> connection;
    private final BlockingQueue<Received> pushed = new LinkedBlockingQueue<>();
    private final List<Received> delivered = new ArrayList<>();
    private final Set<Integer> settled = new HashSet<>();
    private final Set<Integer> settledInTransaction = new HashSet<>();
    /** A channel with publisher confirms cannot have transactions. */
    private Channel plain;
    private Channel transacted;
    private Channel receiving;
    private boolean inTransaction;

    RabbitClient(Options options) {
        this.options = options;
        connection = CONNECTIONS.computeIfAbsent(options.port(), port -> new AtomicReference<>());
        factory.setHost("127.0.0.1");
        factory.setPort(options.port());
        factory.setAutomaticRecoveryEnabled(false);
        factory.setRequestedHeartbeat((int) Scale.real(factory.getRequestedHeartbeat()));
    }

    @Override
    public void connect() throws IOException {
        if (inTransaction || plain != null && plain.isOpen() && transacted.isOpen()) {
            return;
        }
        try {
            Connection open;
            synchronized (connection) {
                if (connection.get() == null || !connection.get().isOpen()) {
                    connection.set(factory.newConnection());
                }
                open = connection.get();
            }
            transacted = open.createChannel();
            transacted.txSelect();
            plain = open.createChannel();
            plain.confirmSelect();
        } catch (IOException | TimeoutException thrown) {
            throw new NotConnected(thrown);
        }
    }

    /** Subscribes only between passes, so that a pass does not get its own message again. */
    @Override
    public List<Delivery> receive() throws IOException, InterruptedException {
        connect();
        Channel channel = options.transacts() ? transacted : plain;
        if (receiving != channel) {
            channel.basicQos(options.receives().prefetch());
            channel.basicConsume(options.receives().queue(), false, (consumer, message) -> {
                Map<String, Object> headers = message.getProperties().getHeaders();
                Integer count = headers != null && headers.get("x-delivery-count") instanceof Number before ? before.intValue() + 1 : null;
                String body = new String(message.getBody(), StandardCharsets.UTF_8);
                pushed.add(new Received(channel, message.getEnvelope().getDeliveryTag(), body, count));
            }, consumer -> {});
            receiving = channel;
        }
        Received next = pushed.poll(200, TimeUnit.MILLISECONDS);
        if (next == null || !next.channel().isOpen()) {
            return List.of();
        }
        delivered.add(next);
        return List.of(new Delivery(delivered.size() - 1, next.body(), next.body(), next.count()));
    }

    /** The library has no retries, so {@code retries} is a loop around it. */
    @Override
    public void publish(Outgoing message) throws IOException, InterruptedException {
        if (message.handle() != null || message.oversized()) {
            throw new UnsupportedOperationException("asynchronous and refused publishes are not supported");
        }
        String retries = options.stated().getOrDefault("retries", "off");
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(retries.equals("off") ? 0 : Scale.real(retries));
        while (true) {
            try {
                publishOnce(message);
                return;
            } catch (IOException | ShutdownSignalException thrown) {
                if (System.nanoTime() > deadline) {
                    throw thrown;
                }
                Thread.sleep(Scale.real(1_000));
            }
        }
    }

    private void publishOnce(Outgoing message) throws IOException, InterruptedException {
        connect();
        Channel channel = inTransaction ? transacted : plain;
        channel.basicPublish(message.to(), "", MessageProperties.PERSISTENT_BASIC, message.body().getBytes(StandardCharsets.UTF_8));
        if (inTransaction) {
            awaitServer(channel);
        } else if (!channel.waitForConfirms()) {
            throw new IllegalStateException("the broker refuses the message");
        }
    }

    /** An acknowledgement, and a publish in a transaction, have no reply; that of this request stands for it. */
    private static void awaitServer(Channel channel) throws IOException {
        channel.exchangeDeclarePassive("amq.fanout");
    }

    @Override
    public void ack(int tag) throws IOException {
        delivered.get(tag).channel().basicAck(delivered.get(tag).tag(), false);
        settle(tag);
    }

    @Override
    public void nack(int tag) throws IOException {
        delivered.get(tag).channel().basicNack(delivered.get(tag).tag(), false, true);
        settle(tag);
    }

    @Override
    public void reject(int tag) throws IOException {
        delivered.get(tag).channel().basicReject(delivered.get(tag).tag(), false);
        settle(tag);
    }

    private void settle(int tag) throws IOException {
        (inTransaction ? settledInTransaction : settled).add(tag);
        Channel channel = delivered.get(tag).channel();
        if (options.transacts() && !inTransaction) {
            channel.txCommit();
        } else {
            awaitServer(channel);
        }
    }

    /** AMQP has no begin; the channel is in this mode already, and a fault needs a request to strike. */
    @Override
    public void begin() throws IOException {
        inTransaction = false;
        settledInTransaction.clear();
        connect();
        inTransaction = true;
        transacted.txSelect();
    }

    @Override
    public void commit() throws IOException {
        transacted.txCommit();
        settled.addAll(settledInTransaction);
        inTransaction = false;
    }

    @Override
    public void rollback() throws IOException {
        connect();
        inTransaction = false;
        transacted.txRollback();
    }

    @Override
    public void endPass(int[] failed) throws IOException {
        if (inTransaction) {
            rollback();
        }
        for (int tag : failed) {
            if (!settled.contains(tag)) {
                nack(tag);
            }
        }
    }

    @Override
    public void close(boolean clean) {
        CONNECTIONS.remove(options.port());
        if (connection.get() != null) {
            connection.get().abort(1_000);
        }
    }

    @Override
    public String errorClass(Throwable thrown) {
        if (thrown instanceof NotConnected || thrown instanceof AlreadyClosedException) {
            return "unreachable";
        }
        Throwable signal = thrown instanceof IOException ? thrown.getCause() : thrown;
        boolean isAnswer = signal instanceof ShutdownSignalException shutdown && !shutdown.isHardError();
        return isAnswer || thrown instanceof IllegalStateException ? "refused" : "timeout";
    }
}
