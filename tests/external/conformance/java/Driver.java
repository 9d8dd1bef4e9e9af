import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Holds brokers and clients for the harness: one JSON line for each request and reply, and a thread for each request. */
final class Driver {
    /** {@code target} names a broker or a client. */
    record Request(long id, String target, String action, JsonNode with) {}

    /** {@code error} is an error class of the scenario language, or "harness". */
    record Reply(long id, Object value, String error, String detail) {}

    private static final ObjectMapper JSON = new ObjectMapper();
    private final Map<String, Broker> brokers = new ConcurrentHashMap<>();
    private final Map<String, Client> clients = new ConcurrentHashMap<>();

    public static void main(String[] arguments) throws IOException {
        PrintStream replies = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        System.setOut(System.err);
        Driver driver = new Driver();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                Request request = JSON.readValue(line, Request.class);
                threads.execute(() -> replies.println(JSON.valueToTree(driver.answer(request)).toString()));
            }
        } finally {
            // No broker outlives the harness.
            Runtime.getRuntime().halt(0);
        }
    }

    private Reply answer(Request request) {
        Client client = clients.get(request.target());
        try {
            return new Reply(request.id(), client == null ? manage(request) : act(client, request), null, null);
        } catch (Exception | LinkageError thrown) {
            boolean ofHarness = client == null || thrown instanceof UnsupportedOperationException || thrown instanceof LinkageError;
            Throwable cause = thrown;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            String detail = cause == thrown ? thrown.toString() : thrown + " / " + cause;
            if (ofHarness) {
                return new Reply(request.id(), null, "harness", detail);
            }
            String errorClass = client.errorClass(thrown);
            client.failed(errorClass);
            return new Reply(request.id(), null, errorClass, detail);
        }
    }

    private Object manage(Request request) throws Exception {
        String name = request.target();
        JsonNode with = request.with();
        switch (request.action()) {
            case "kafka-broker" -> brokers.put(name, new KafkaBroker(JSON.treeToValue(with, Broker.Place.class)));
            case "artemis-broker" -> brokers.put(name, new ArtemisBroker(JSON.treeToValue(with, Broker.Place.class)));
            case "rabbitmq-broker" -> brokers.put(name, new RabbitBroker(JSON.treeToValue(with, Broker.Place.class), "classic"));
            case "rabbitmq-quorum-broker" -> brokers.put(name, new RabbitBroker(JSON.treeToValue(with, Broker.Place.class), "quorum"));
            case "rabbitmq-client" -> clients.put(name, new RabbitClient(JSON.treeToValue(with, Client.Options.class)));
            case "kafka-client" -> clients.put(name, new KafkaClient(JSON.treeToValue(with, Client.Options.class)));
            case "artemis-client" -> clients.put(name, new ArtemisClient(JSON.treeToValue(with, Client.Options.class)));
            case "start" -> brokers.get(name).start();
            case "stop" -> brokers.get(name).stop();
            case "discard" -> brokers.remove(name).stop();
            case "create" -> brokers.get(name).create(JSON.treeToValue(with, Broker.Layout.class));
            case "await-members" -> brokers.get(name).awaitMembers(JSON.treeToValue(with, Broker.Layout.class));
            case "delete" -> brokers.get(name).delete(JSON.treeToValue(with, Broker.Layout.class));
            case "read" -> {
                return brokers.get(name).read(JSON.treeToValue(with, Broker.Layout.class));
            }
            case "describe" -> {
                return brokers.get(name).describe();
            }
            default -> throw new UnsupportedOperationException(request.action() + " of " + name);
        }
        return null;
    }

    private Object act(Client client, Request request) throws Exception {
        JsonNode with = request.with();
        switch (request.action()) {
            case "connect" -> client.connect();
            case "publish" -> client.publish(JSON.treeToValue(with, Client.Outgoing.class));
            case "confirm" -> client.confirm(with.asInt());
            case "ack" -> client.ack(with.asInt());
            case "nack" -> client.nack(with.asInt());
            case "reject" -> client.reject(with.asInt());
            case "begin" -> client.begin();
            case "commit" -> client.commit();
            case "rollback" -> client.rollback();
            case "prepare" -> client.prepare(with.asText());
            case "commit-prepared" -> client.decide(with.asText(), true);
            case "rollback-prepared" -> client.decide(with.asText(), false);
            case "end-pass" -> client.endPass(JSON.treeToValue(with, int[].class));
            case "close" -> clients.remove(request.target()).close(with.asBoolean());
            case "receive" -> {
                return client.receive();
            }
            default -> throw new UnsupportedOperationException(request.action());
        }
        return null;
    }
}
