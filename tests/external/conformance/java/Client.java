import java.util.List;
import java.util.Map;

/** The steps of a program as calls of a client library. What the library throws reaches the program. */
interface Client {
    /** The flags say which statements the service has; {@code stated} has the settings of its {@code client} lines. */
    record Options(
            int port,
            String name,
            int sequence,
            boolean transacts,
            boolean prepares,
            boolean acknowledges,
            boolean buffers,
            Map<String, String> stated,
            Subscription receives) {}

    /** {@code batch} is null for single messages; {@code stated} has the settings of the queue. */
    record Subscription(String queue, String group, Integer batch, int prefetch, Map<String, String> stated) {}

    /** With a {@code handle} the publish does not wait. An {@code oversized} message is refused. */
    record Outgoing(
            String to, boolean isTopic, String body, String id, String key, int partition, long delay, Integer handle, boolean oversized) {}

    /** {@code count} is null if the broker does not count deliveries. */
    record Delivery(int tag, String id, String body, Integer count) {}

    /** What an application does at its start. */
    void connect() throws Exception;

    /** Waits a short time for the messages of one pass. */
    List<Delivery> receive() throws Exception;

    void publish(Outgoing message) throws Exception;

    default void confirm(int handle) throws Exception {
        throw new UnsupportedOperationException("this client has no asynchronous publish");
    }

    void ack(int tag) throws Exception;

    void nack(int tag) throws Exception;

    default void reject(int tag) throws Exception {
        throw new UnsupportedOperationException("this client cannot reject a message");
    }

    void begin() throws Exception;

    void commit() throws Exception;

    void rollback() throws Exception;

    default void prepare(String name) throws Exception {
        throw new UnsupportedOperationException("this client has no two-phase commit");
    }

    default void decide(String name, boolean commits) throws Exception {
        throw new UnsupportedOperationException("this client has no two-phase commit");
    }

    /** Rolls back an open transaction, and gives back the deliveries of a failed pass. */
    void endPass(int[] failed) throws Exception;

    /** Without {@code clean} the harness has cut the client's connections, and only its threads must end. */
    void close(boolean clean) throws Exception;

    /** The class of the scenario language that stands for an exception of the library. */
    String errorClass(Throwable thrown);

    /** Called after a request has failed with this class, before the program learns it. */
    default void failed(String errorClass) {}
}
