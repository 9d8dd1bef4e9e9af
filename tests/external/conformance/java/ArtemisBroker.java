import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.api.config.ActiveMQDefaultConfiguration;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.CoreAddressConfiguration;
import org.apache.activemq.artemis.core.config.DivertConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.MessageReference;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.utils.VersionLoader;
import org.apache.activemq.artemis.utils.collections.LinkedListIterator;

/** An Artemis server for one cell, with its journal on disk. A divert copies what a queue accepts to an audit queue. */
final class ArtemisBroker implements Broker {
    private final Place place;
    private Layout layout = new Layout(List.of(), List.of());
    private ActiveMQServer server;

    ArtemisBroker(Place place) {
        this.place = place;
    }

    @Override
    public void create(Layout created) throws Exception {
        layout = created;
        start();
    }

    @Override
    public synchronized void start() throws Exception {
        if (server != null) {
            return;
        }
        Configuration config = new ConfigurationImpl()
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .setJournalType(JournalType.NIO)
                .setJournalFileSize(1 << 20)
                .setJournalDatasync(false)
                .setMaxDiskUsage(-1)
                .setConnectionTtlCheckInterval(Scale.real(ActiveMQDefaultConfiguration.getDefaultConnectionTtlCheckInterval()))
                .setMessageExpiryScanPeriod(200)
                .addAcceptorConfiguration("tcp", "tcp://127.0.0.1:" + place.port() + "?remotingThreads=1;quietPeriod=0");
        config.setBrokerInstance(new File(place.folder()));
        for (Queue queue : layout.queues()) {
            configure(config, queue);
        }
        for (String topic : layout.topics()) {
            config.addAddressConfiguration(new CoreAddressConfiguration().setName(topic).addRoutingType(RoutingType.MULTICAST));
        }
        server = ActiveMQServers.newActiveMQServer(config);
        server.start();
        if (!server.isActive()) {
            throw new IllegalStateException("the server has not started");
        }
    }

    /** An embedded server has no dead letter address; the broker.xml of a new broker has one. */
    private static void configure(Configuration config, Queue queue) {
        String name = queue.name();
        Map<String, String> stated = queue.stated();
        for (String each : List.of(name, name + "-audit", name + "-dead")) {
            config.addQueueConfiguration(QueueConfiguration.of(each).setRoutingType(RoutingType.ANYCAST));
        }
        AddressSettings settings = new AddressSettings();
        if (!stated.containsKey("drop")) {
            settings.setDeadLetterAddress(SimpleString.of(stated.getOrDefault("dead", name + "-dead")));
        }
        if (stated.containsKey("attempts")) {
            settings.setMaxDeliveryAttempts(Integer.parseInt(stated.get("attempts")));
        }
        if (stated.containsKey("expires")) {
            settings.setExpiryDelay(Scale.real(stated.get("expires")));
        }
        config.addAddressSetting(name, settings);
        config.addAddressSetting(name + "-audit", new AddressSettings().setNoExpiry(true).setIDCacheSize(0));
        config.addDivertConfiguration(new DivertConfiguration()
                .setName(name + "-copy")
                .setAddress(name)
                .setForwardingAddress(name + "-audit")
                // Dead letters of other queues are not publishes.
                .setFilterString(ArtemisClient.DESTINATION + " = '" + name + "'"));
    }

    @Override
    public synchronized void stop() throws Exception {
        if (server != null) {
            server.stop();
            server = null;
        }
    }

    /** A consumer is known when the call that creates it returns. */
    @Override
    public void awaitMembers(Layout ignored) {}

    @Override
    public State read(Layout ignored) throws Exception {
        // Deliveries return to their queues when the server has noticed that their connections are closed.
        for (int waited = 0; !server.getSessions().isEmpty(); waited++) {
            if (waited > 1_000) {
                throw new IllegalStateException("a session outlives its connection");
            }
            Thread.sleep(20);
        }
        List<Contents> queues = new ArrayList<>();
        for (Queue queue : layout.queues()) {
            queues.add(new Contents(stored(queue.name() + "-audit"), stored(queue.name()), stored(queue.name() + "-dead")));
        }
        return new State(queues, !server.getResourceManager().getPreparedTransactions().isEmpty());
    }

    private List<Stored> stored(String name) {
        var queue = server.locateQueue(name);
        queue.flushExecutor();
        List<MessageReference> references = new ArrayList<>();
        try (LinkedListIterator<MessageReference> all = queue.browserIterator()) {
            all.forEachRemaining(references::add);
        }
        references.addAll(queue.getScheduledMessages());
        List<Stored> found = new ArrayList<>();
        for (MessageReference reference : references) {
            Message message = reference.getMessage();
            String body = message.getStringProperty(ArtemisClient.BODY);
            found.add(new Stored(body, body, false));
        }
        return found;
    }

    /** The queues end with the server. */
    @Override
    public void delete(Layout ignored) {}

    @Override
    public Description describe() {
        AddressSettings settings = new AddressSettings();
        return new Description(VersionLoader.getVersion().getFullVersion(), Map.of(
                "max-delivery-attempts", Integer.toString(settings.getMaxDeliveryAttempts()),
                "expiry-address", "\"" + (settings.getExpiryAddress() == null ? "" : settings.getExpiryAddress()) + "\"",
                "connectionTTL", Long.toString(ActiveMQClient.DEFAULT_CONNECTION_TTL),
                "id-cache-size", Integer.toString(new ConfigurationImpl().getIDCacheSize()),
                "consumerWindowSize", Integer.toString(settings.getDefaultConsumerWindowSize())));
    }
}
