package applications;

import jakarta.jms.ConnectionFactory;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.camel.CamelContext;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.model.IdempotentConsumerDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.processor.idempotent.jdbc.JdbcMessageIdRepository;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The Camel presets: an idempotent consumer between a JMS queue and a table. An option that a preset does not name has its default. */
final class Intake extends RouteBuilder {
    private final Life life;
    private final DataSource database;
    private final AtomicBoolean hasRefused = new AtomicBoolean();

    private Intake(Life life, DataSource database) {
        this.life = life;
        this.database = database;
    }

    public static void main(String[] arguments) throws Exception {
        Life life = Life.of(arguments);
        DataSource database = new DriverManagerDataSource(life.database());
        ConnectionFactory broker = new ActiveMQConnectionFactory("tcp://127.0.0.1:" + life.brokerPort());
        CamelContext camel = new DefaultCamelContext();
        camel.addComponent("jms", JmsComponent.jmsComponent(broker));
        camel.getRegistry().bind("database", database);
        camel.getRegistry().bind("required", new SpringTransactionPolicy(new DataSourceTransactionManager(database)));
        camel.addRoutes(new Intake(life, database));
        camel.start();
        if (life.isFirst()) {
            report(camel.createProducerTemplate(), life.has("one-copy") ? 1 : 2);
        }
        Life.awaitRest(() -> camel.getInflightRepository().size() > 0);
        camel.stop();
        System.exit(0);
    }

    /** The portal. The harness's broker finds a message by the properties {@code body} and {@code destination}. */
    private static void report(ProducerTemplate portal, int copies) throws InterruptedException {
        for (int copy = 0; copy < copies; copy++) {
            Thread.sleep(2_000);
            portal.sendBodyAndHeaders("jms:queue:claims", "4711", Map.of("id", "n-9921", "body", "4711", "destination", "claims"));
        }
    }

    @Override
    public void configure() {
        String acknowledgement = life.has("auto-ack") ? "" : "&acknowledgementModeName=CLIENT_ACKNOWLEDGE";
        ProcessorDefinition<?> route = from("jms:queue:claims?concurrentConsumers=2" + acknowledgement);
        if (life.has("transacted")) {
            route = route.transacted("required");
        }
        IdempotentConsumerDefinition once = route.idempotentConsumer(
                header("id"), life.has("jdbc") ? new JdbcMessageIdRepository(database, "claims") : new MemoryIdempotentRepository());
        if (life.has("lazy")) {
            once.eager(false);
        }
        if (life.has("keep")) {
            once.removeOnFailure(false);
        }
        once.process(exchange -> Thread.sleep(5_000))
                .process(exchange -> life.pass("after-work"))
                .process(exchange -> refuseOnce())
                .to("sql:insert into cases (claim) values (cast(:#${body} as int))?dataSource=#database")
                .process(exchange -> life.pass("after-open"));
    }

    private void refuseOnce() throws SQLException {
        if (life.has("refuse-open") && !hasRefused.getAndSet(true)) {
            throw new SQLException("refused");
        }
    }
}
