import java.util.List;
import java.util.Map;

/** A real server on loopback, and what the harness asks of it. */
interface Broker {
    /** Only Kafka has a controller. */
    record Place(String folder, int port, int controllerPort) {}

    /** The queues of one cell, and its topics without queues. */
    record Layout(List<Queue> queues, List<String> topics) {}

    /** {@code stated} has the settings of the queue's line; times are milliseconds of the scenario. */
    record Queue(String name, Map<String, String> stated, List<Group> groups, boolean showsAborted) {}

    /** {@code members} counts the receivers that run from the start. */
    record Group(String name, boolean hasOffset, boolean fromBeginning, int members) {}

    /** {@code id} tells apart two copies of one publish. Only RabbitMQ has the flag {@code redelivered}. */
    record Stored(String id, String body, boolean redelivered) {}

    record Contents(List<Stored> accepted, List<Stored> remaining, List<Stored> dead) {}

    /** {@code inDoubt}: a prepared transaction is not decided. */
    record State(List<Contents> queues, boolean inDoubt) {}

    /** {@code defaults} are those of the server and its client library, by their own names. */
    record Description(String version, Map<String, String> defaults) {}

    /** Starts the server, after {@link #stop} with the same data. Outages may overlap, so it may be running already. */
    void start() throws Exception;

    void stop() throws Exception;

    void create(Layout layout) throws Exception;

    /** Waits until the receivers of the start are known to the server. */
    void awaitMembers(Layout layout) throws Exception;

    State read(Layout layout) throws Exception;

    void delete(Layout layout) throws Exception;

    Description describe() throws Exception;
}
