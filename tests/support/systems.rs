//! Systems of real size from a seed: a producer, up to four services that pass its items on, and one that does the promised work.

use super::random::Random;

const SHORT_NAMES: [&str; 6] = ["api", "relay", "router", "billing", "audit", "worker"];
const LONG_NAMES: [&str; 6] = [
    "customer-checkout-service",
    "transactional-outbox-relay",
    "fraud-detection-gateway",
    "subscription-billing-consumer",
    "compliance-archive-writer",
    "warehouse-fulfilment-worker",
];

/// The place from which the next service takes its work.
enum HandOver {
    Table(String),
    Queue(String),
}

struct SystemWriter {
    random: Random,
    /// The type of the key of an order.
    key: &'static str,
    has_long_names: bool,
    tables: Vec<String>,
    queues: Vec<String>,
    services: Vec<String>,
}

/// Returns a text without faults: 2 to 6 services with 1 to 3 instances, and 1 to 20 orders with serial or uuid keys.
pub fn system(seed: u64) -> String {
    let mut random = Random::new(seed);
    let mut writer = SystemWriter {
        key: random.pick(&["bigint", "uuid"]),
        has_long_names: random.percent(50),
        random,
        tables: Vec::new(),
        queues: Vec::new(),
        services: Vec::new(),
    };

    let mut source = writer.producer();
    for _ in 0..writer.random.below(5) {
        let (next, work) = writer.hand_over("work.order_id");
        writer.worker(&source, &work);
        source = next;
    }
    let (outside, effect) = writer.last_worker(&source);
    writer.text(seed, &outside, effect)
}

impl SystemWriter {
    fn name(&self) -> &'static str {
        let names = if self.has_long_names { LONG_NAMES } else { SHORT_NAMES };
        names[self.services.len()]
    }

    fn add_table(&mut self, name: &str, key: &str, columns: &str) {
        let id = match key {
            "uuid" => "uuid primary key default gen_random_uuid()",
            _ => "bigserial primary key",
        };
        self.tables.push(format!("  table {name} (id {id}, {columns})\n"));
    }

    /// Declares a table or a queue, and returns it with the statement that puts an order there.
    fn hand_over(&mut self, order: &str) -> (HandOver, String) {
        let stem = self.name().replace('-', "_");
        if self.random.percent(50) {
            let (table, key) = (format!("{stem}_outbox"), self.random.pick(&["bigint", "uuid"]));
            self.add_table(&table, key, &format!("order_id {}, sent_at timestamptz", self.key));
            let insert = format!("insert into {table} (order_id) values (:{order})");
            return (HandOver::Table(table), insert);
        }

        let queue = format!("{stem}_events");
        self.queues.push(queue.clone());
        let id = self.random.pick(&[order, "fresh('msg')"]);
        let publish = format!("publish {queue} (id = {id}, key = {order}, order_id = {order})");
        (HandOver::Queue(queue), publish)
    }

    fn producer(&mut self) -> HandOver {
        self.add_table(
            "orders",
            self.key,
            "customer_id int, created_at timestamptz default now()",
        );
        let (next, work) = self.hand_over("placed.id");
        let (orders, pause) = (1 + self.random.below(20), self.random.pick(&["150ms", "700ms", "2s"]));
        let insert = "placed = insert into orders (customer_id) values (42) returning id";
        let steps = match next {
            HandOver::Table(_) => ["begin", insert, &work, "commit"],
            HandOver::Queue(_) => ["begin", insert, "commit", &work],
        };
        let (name, steps) = (self.name(), steps.join("\n    "));
        self.services.push(format!(
            "service {name} on db\n  at 0s times {orders} every {pause}\n    {steps}\n"
        ));
        next
    }

    fn worker(&mut self, source: &HandOver, work: &str) {
        let lines = match source {
            HandOver::Table(table) => self.poller(table, work),
            HandOver::Queue(queue) => self.receiver(queue, work),
        };
        let (name, instances) = (self.name(), self.random.pick(&["", " x2", " x3"]));
        self.services
            .push(format!("service {name}{instances} on db\n  {}\n", lines.join("\n    ")));
    }

    fn poller(&mut self, table: &str, work: &str) -> Vec<String> {
        let marks_first = self.random.percent(30);
        if marks_first {
            let claim =
                format!("rows = update {table} set sent_at = now() where sent_at is null returning id, order_id");
            return vec!["every 1s".into(), claim, "for work in rows".into(), format!("  {work}")];
        }
        vec![
            "every 1s".into(),
            "begin".into(),
            format!("rows = select * from {table} where sent_at is null order by id limit 100 for update skip locked"),
            "for work in rows".into(),
            format!("  {work}"),
            format!("  update {table} set sent_at = now() where id = :work.id"),
            "commit".into(),
        ]
    }

    fn receiver(&mut self, queue: &str, work: &str) -> Vec<String> {
        let receive = format!("receive {queue} as work");
        match self.random.below(4) {
            0 => return vec![receive, "ack work".into(), work.into()],
            1 => return vec![receive, work.into(), "ack work".into()],
            _ => {}
        }

        let inbox = format!("{}_inbox", self.name().replace('-', "_"));
        self.tables
            .push(format!("  table {inbox} (order_id {} primary key)\n", self.key));
        vec![
            receive,
            "begin".into(),
            format!(
                "is_new = insert into {inbox} (order_id) values (:work.order_id) on conflict do nothing returning order_id"
            ),
            "if is_new".into(),
            format!("  {work}"),
            "commit".into(),
            "ack work".into(),
        ]
    }

    /// Returns the declaration of an outside party, if it calls one, and the place of the promised effect.
    fn last_worker(&mut self, source: &HandOver) -> (String, &'static str) {
        if self.random.percent(50) {
            self.worker(source, "call provider (order_id = work.order_id)");
            return (
                format!("outside provider (order_id {}) takes 300ms\n", self.key),
                "provider",
            );
        }
        self.add_table("shipments", "bigint", &format!("order_id {}", self.key));
        self.worker(source, "insert into shipments (order_id) values (:work.order_id)");
        (String::new(), "db.shipments")
    }

    fn text(mut self, seed: u64, outside: &str, effect: &str) -> String {
        let mut text = format!("scenario system-{seed}\ndatabase db\n{}", self.tables.concat());
        if !self.queues.is_empty() {
            let product = self.random.pick(&["kafka", "rabbitmq", "sqs"]);
            let partitions = if product == "kafka" { " partitions 3" } else { "" };
            text += &format!("broker bus like {product}\n");
            for queue in &self.queues {
                text += &format!("  queue {queue}{partitions}\n");
            }
        }
        text += outside;
        text += &self.services.concat();
        text + &format!("promise one {effect} for each db.orders matching effect.order_id = cause.id\n")
    }
}
