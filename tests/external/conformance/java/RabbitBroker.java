import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** Queues on a RabbitMQ server that the harness has started. An exchange copies what a queue accepts to an audit queue. */
final class RabbitBroker implements Broker {
    private final ConnectionFactory factory = new ConnectionFactory();
    private final String queueType;

    RabbitBroker(Place place, String queueType) {
        this.queueType = queueType;
        factory.setHost("127.0.0.1");
        factory.setPort(place.port());
        factory.setAutomaticRecoveryEnabled(false);
    }

    /** Cells share the server, so an outage only closes their links. */
    @Override
    public void start() {}

    @Override
    public void stop() {}

    @Override
    public void create(Layout layout) throws IOException, TimeoutException {
        try (Connection connection = factory.newConnection()) {
            Channel channel = connection.createChannel();
            for (String topic : layout.topics()) {
                channel.exchangeDeclare(topic, "fanout", true);
            }
            for (Queue queue : layout.queues()) {
                Map<String, Object> arguments = new HashMap<>(Map.of("x-queue-type", queueType));
                if (queue.stated().containsKey("attempts")) {
                    arguments.put("x-delivery-limit", Integer.parseInt(queue.stated().get("attempts")) - 1);
                }
                if (queue.stated().containsKey("expires")) {
                    arguments.put("x-message-ttl", Scale.real(queue.stated().get("expires")));
                }
                if (queue.stated().containsKey("dead")) {
                    arguments.put("x-dead-letter-exchange", "");
                    arguments.put("x-dead-letter-routing-key", queue.stated().get("dead"));
                }
                channel.exchangeDeclare(queue.name(), "fanout", true);
                channel.queueDeclare(queue.name(), true, false, false, arguments);
                channel.queueDeclare(queue.name() + "-audit", true, false, false, null);
                channel.queueBind(queue.name(), queue.name(), "");
                channel.queueBind(queue.name() + "-audit", queue.name(), "");
            }
        }
    }

    /** A consumer is known when the call that creates it returns. */
    @Override
    public void awaitMembers(Layout layout) {}

    @Override
    public State read(Layout layout) throws IOException, TimeoutException, InterruptedException {
        try (Connection connection = factory.newConnection()) {
            Channel channel = connection.createChannel();
            // Deliveries return to their queues when the server has noticed that their connections are closed.
            for (Queue queue : layout.queues()) {
                while (channel.consumerCount(queue.name()) > 0) {
                    Thread.sleep(50);
                }
            }
            Thread.sleep(500);
            List<Contents> queues = new ArrayList<>();
            for (Queue queue : layout.queues()) {
                queues.add(new Contents(drain(channel, queue.name() + "-audit"), drain(channel, queue.name()), List.of()));
            }
            return new State(queues, false);
        }
    }

    private static List<Stored> drain(Channel channel, String queue) throws IOException {
        List<Stored> found = new ArrayList<>();
        for (GetResponse next = channel.basicGet(queue, true); next != null; next = channel.basicGet(queue, true)) {
            String body = new String(next.getBody(), StandardCharsets.UTF_8);
            found.add(new Stored(body, body, next.getEnvelope().isRedeliver()));
        }
        return found;
    }

    @Override
    public void delete(Layout layout) throws IOException, TimeoutException {
        try (Connection connection = factory.newConnection()) {
            Channel channel = connection.createChannel();
            for (Queue queue : layout.queues()) {
                channel.queueDelete(queue.name());
                channel.queueDelete(queue.name() + "-audit");
            }
        }
    }

    @Override
    public Description describe() throws IOException, TimeoutException {
        try (Connection connection = factory.newConnection()) {
            return new Description(connection.getServerProperties().get("version").toString(), Map.of());
        }
    }
}
