//! The compared systems. Their names are those of `like`.

/// RabbitMQ with quorum queues. It shares its server with the classic queues.
pub const QUORUM: &str = "rabbitmq-quorum";

/// In the order of the report.
pub const SYSTEMS: [&str; 4] = ["rabbitmq", QUORUM, "jetstream", "nats"];

/// Systems that are played in real time, with Java clients.
pub const JAVA_SYSTEMS: [&str; 4] = ["kafka", "artemis", "rabbitmq", QUORUM];

/// Systems that get generated programs.
pub const WITH_PROGRAMS: [&str; 4] = ["rabbitmq", "jetstream", "kafka", "artemis"];

/// The system that names the server and the client of this one.
pub fn server_of(system: &str) -> &str {
    if system == QUORUM { "rabbitmq" } else { system }
}

pub fn title(system: &str) -> &'static str {
    match system {
        "rabbitmq" => "RabbitMQ",
        QUORUM => "RabbitMQ, quorum queues",
        "kafka" => "Apache Kafka",
        "artemis" => "Apache ActiveMQ Artemis",
        "nats" => "Core NATS",
        _ => "NATS JetStream",
    }
}
