import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.jms.ActiveMQJMSConstants;
import org.apache.activemq.artemis.core.transaction.impl.XidImpl;
import org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory;

/**
 * The JMS client of Artemis. It does not reconnect; as with a pool, the program gets a new connection only while it has no transaction.
 * A delivery stays with the session that received it.
 */
final class ArtemisClient implements Client {
    static final String BODY = "body";
    static final String DESTINATION = "destination";

    /** The log of a transaction manager, which outlasts a crash: the branch of each prepared transaction. */
    private static final Map<String, Xid> PREPARED = new ConcurrentHashMap<>();

    private record Received(Message message, Session session) {}

    private final Options options;
    private final ActiveMQXAConnectionFactory factory;
    private final List<Received> delivered = new ArrayList<>();
    /** Deliveries that are neither acknowledged nor given back. */
    private final Set<Integer> unsettled = new HashSet<>();
    private volatile XAConnection connection;
    private volatile XAConnection broken;
    private volatile boolean closed;
    private Session plain;
    private Session transacted;
    private Session receiving;
    private MessageConsumer consumer;
    private Xid branch;
    private boolean inTransaction;

    ArtemisClient(Options options) {
        this.options = options;
        factory = new ActiveMQXAConnectionFactory("tcp://127.0.0.1:" + options.port());
        factory.setConnectionTTL(Scale.real(factory.getConnectionTTL()));
        factory.setClientFailureCheckPeriod(Scale.real(factory.getClientFailureCheckPeriod()));
        factory.setCallTimeout(Scale.real(factory.getCallTimeout()));
        factory.setRetryInterval(Scale.real(factory.getRetryInterval()));
        // `ack` is a step with an answer.
        factory.setBlockOnAcknowledge(true);
    }

    @Override
    public void connect() throws JMSException {
        if (inTransaction || closed || connection != null && connection != broken) {
            return;
        }
        if (connection != null) {
            discard(connection);
        }
        XAConnection opened = factory.createXAConnection();
        connection = opened;
        broken = opened;
        plain = opened.createSession(false, ActiveMQJMSConstants.INDIVIDUAL_ACKNOWLEDGE);
        if (options.transacts()) {
            transacted = options.prepares() ? opened.createXASession() : opened.createSession(true, Session.SESSION_TRANSACTED);
        }
        if (options.receives() != null) {
            receiving = options.transacts() ? transacted : plain;
            consumer = receiving.createConsumer(receiving.createQueue(options.receives().queue()));
        }
        unsettled.clear();
        broken = null;
        opened.setExceptionListener(failure -> broken = opened);
        opened.start();
    }

    /** As in a pool, no request waits for this: closing a connection that has just failed can take the whole call timeout. */
    private static void discard(XAConnection old) {
        new Thread(() -> {
            try {
                old.close();
            } catch (JMSException ignored) {
                // The server has ended it already.
            }
        }).start();
    }

    @Override
    public List<Delivery> receive() throws JMSException {
        connect();
        int size = options.receives().batch() == null ? 1 : options.receives().batch();
        List<Delivery> taken = new ArrayList<>();
        for (Message message = consumer.receive(500); message != null; message = taken.size() < size ? consumer.receiveNoWait() : null) {
            int tag = delivered.size();
            delivered.add(new Received(message, receiving));
            unsettled.add(tag);
            String body = message.getStringProperty(BODY);
            taken.add(new Delivery(tag, body, body, message.getIntProperty("JMSXDeliveryCount")));
        }
        return taken;
    }

    @Override
    public void publish(Outgoing outgoing) throws JMSException {
        if (outgoing.handle() != null || outgoing.oversized()) {
            throw new UnsupportedOperationException("asynchronous and refused publishes are not supported");
        }
        connect();
        Session session = inTransaction ? transacted : plain;
        Message message = session.createMessage();
        message.setStringProperty(BODY, outgoing.body());
        message.setStringProperty(DESTINATION, outgoing.to());
        if (outgoing.id() != null) {
            message.setStringProperty("_AMQ_DUPL_ID", outgoing.id());
        }
        if (outgoing.key() != null) {
            message.setStringProperty("JMSXGroupID", outgoing.key());
        }
        try (MessageProducer producer =
                session.createProducer(outgoing.isTopic() ? session.createTopic(outgoing.to()) : session.createQueue(outgoing.to()))) {
            producer.setDeliveryDelay(Scale.real(outgoing.delay()));
            producer.send(message);
        }
    }

    /** A transacted session acknowledges at its commit. */
    @Override
    public void ack(int tag) throws JMSException {
        Received received = delivered.get(tag);
        if (!received.session().getTransacted()) {
            received.message().acknowledge();
        } else if (!inTransaction) {
            received.session().commit();
        }
        unsettled.remove(tag);
    }

    @Override
    public void nack(int tag) throws JMSException {
        if (inTransaction) {
            throw new UnsupportedOperationException("JMS cannot give back a message inside a transaction");
        }
        Session session = delivered.get(tag).session();
        unsettled.clear();
        if (session.getTransacted()) {
            session.rollback();
        } else {
            session.recover();
        }
    }

    @Override
    public void begin() throws JMSException, XAException {
        inTransaction &= connection != broken;
        // The transaction of a receiver belongs to the session of its message.
        if (unsettled.isEmpty()) {
            connect();
        }
        // Throws if the session is closed.
        transacted.getTransacted();
        if (transacted instanceof XASession session && options.prepares()) {
            branch = new XidImpl(new byte[] {1}, 1, UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
            session.getXAResource().start(branch, XAResource.TMNOFLAGS);
        }
        inTransaction = true;
    }

    private XAResource resource() {
        return ((XASession) transacted).getXAResource();
    }

    @Override
    public void commit() throws JMSException, XAException {
        if (!unsettled.isEmpty() && connection != broken) {
            throw new UnsupportedOperationException("JMS cannot leave a received message out of a commit");
        }
        try {
            if (options.prepares()) {
                resource().end(branch, XAResource.TMSUCCESS);
                resource().commit(branch, true);
            } else {
                transacted.commit();
            }
            inTransaction = false;
        } catch (JMSException thrown) {
            // A server that has answered has rolled the transaction back.
            inTransaction &= !errorClass(thrown).equals("duplicate");
            throw thrown;
        }
    }

    @Override
    public void rollback() throws JMSException, XAException {
        boolean wasOpen = inTransaction;
        inTransaction = false;
        unsettled.clear();
        if (!options.prepares()) {
            transacted.rollback();
        } else if (wasOpen) {
            resource().end(branch, XAResource.TMFAIL);
            resource().rollback(branch);
        }
    }

    @Override
    public void prepare(String name) throws XAException {
        PREPARED.put(name, branch);
        resource().end(branch, XAResource.TMSUCCESS);
        resource().prepare(branch);
        inTransaction = false;
    }

    @Override
    public void decide(String name, boolean commits) throws JMSException, XAException {
        connect();
        Xid prepared = PREPARED.getOrDefault(name, new XidImpl(new byte[] {1}, 1, name.getBytes(StandardCharsets.UTF_8)));
        if (commits) {
            resource().commit(prepared, false);
        } else {
            resource().rollback(prepared);
        }
    }

    @Override
    public void endPass(int[] failed) throws JMSException, XAException {
        if (inTransaction) {
            rollback();
        }
        for (int tag : failed) {
            if (unsettled.contains(tag)) {
                nack(tag);
            }
        }
    }

    @Override
    public void close(boolean clean) throws JMSException {
        closed = true;
        try (factory) {
            if (connection != null) {
                connection.close();
            }
        }
    }

    /** The exception listener may be told later than the caller. */
    @Override
    public void failed(String errorClass) {
        if (errorClass.equals("timeout") || errorClass.equals("unreachable")) {
            broken = connection;
        }
    }

    @Override
    public String errorClass(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof ActiveMQException own) {
                return switch (own.getType()) {
                    case DUPLICATE_ID_REJECTED -> "duplicate";
                    case NOT_CONNECTED, OBJECT_CLOSED, INTERNAL_ERROR -> "unreachable";
                    case UNBLOCKED, CONNECTION_TIMEDOUT, DISCONNECTED, TRANSACTION_OUTCOME_UNKNOWN -> "timeout";
                    default -> "refused";
                };
            }
        }
        return connection == broken ? "unreachable" : "refused";
    }
}
