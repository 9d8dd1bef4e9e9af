package applications;

import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The Spring Modulith presets: an order, and a listener that ships it, with the event publication registry between them. */
@EnableAutoConfiguration
@Import({Shop.Orders.class, Shop.Shipping.class})
final class Shop {
    private static volatile Life life;

    public record OrderPlaced(int id) {}

    static class Orders {
        private final JdbcTemplate database;
        private final ApplicationEventPublisher events;

        Orders(JdbcTemplate database, ApplicationEventPublisher events) {
            this.database = database;
            this.events = events;
        }

        @Transactional
        public void place(int id, int total) {
            passAfterCommit("after-commit");
            database.update("insert into orders values (?, ?)", id, total);
            events.publishEvent(new OrderPlaced(id));
        }
    }

    static class Shipping {
        private final JdbcTemplate database;

        Shipping(JdbcTemplate database) {
            this.database = database;
        }

        @ApplicationModuleListener
        public void on(OrderPlaced order) {
            passAfterCommit("after-commit-listener");
            database.update("insert into parcels (order_id) values (?)", order.id());
        }
    }

    private static void passAfterCommit(String place) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                life.pass(place);
            }
        });
    }

    public static void main(String[] arguments) throws Exception {
        life = Life.of(arguments);
        SpringApplication application = new SpringApplication(Shop.class);
        application.setDefaultProperties(Map.of(
                "spring.datasource.url", life.database(),
                "spring.modulith.events.jdbc.schema-initialization.enabled", true));
        if (life.has("republish")) {
            System.setProperty("spring.modulith.events.republish-outstanding-events-on-restart", "true");
        }
        try (ConfigurableApplicationContext context = application.run()) {
            if (life.isFirst()) {
                context.getBean(Orders.class).place(1003, 120);
            }
            ThreadPoolTaskExecutor listeners = context.getBean(ThreadPoolTaskExecutor.class);
            Life.awaitRest(() -> listeners.getActiveCount() > 0);
        }
    }
}
