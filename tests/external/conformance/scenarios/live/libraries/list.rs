//! The applications of `tests/external/conformance/applications`, and the preset that each stands for.

pub struct Library {
    pub title: &'static str,
    /// Folder of its code and jars.
    pub folder: &'static str,
    pub main: &'static str,
    /// Beginning of the name of the jar that has its version.
    pub jar: &'static str,
    pub broker: &'static str,
    /// Tables of the presets that stand for the library's own, each with the query for its rows. Without one it is not compared.
    pub tables: &'static [(&'static str, Option<&'static str>)],
    /// Preset, and the settings of the application.
    pub runs: &'static [(&'static str, &'static str)],
    /// A run with one wrong setting, which must differ from its preset.
    pub control: (&'static str, &'static str),
}

const CAMEL_IDS: Option<&str> = Some("select processorName, messageId from camel_messageprocessed");

const PUBLICATIONS: &str = "select 'pub-' || (serialized_event::json ->> 'id'), serialized_event::json ->> 'id', \
    case when completion_date is not null then 'a time' end from event_publication";

pub const LIBRARIES: [Library; 3] = [
    Library {
        title: "Apache Camel",
        folder: "camel",
        main: "Intake",
        jar: "camel-jms-",
        broker: "artemis",
        tables: &[("camel_messageprocessed", CAMEL_IDS), ("processed_ids", CAMEL_IDS)],
        runs: &[
            ("camel", "halt-after-open"),
            ("camel-lazy", "lazy"),
            ("camel-keep", "keep refuse-open"),
            ("camel-database", "jdbc halt-after-work"),
            ("camel-transacted", "jdbc transacted halt-after-work"),
            ("camel-auto-ack", "jdbc transacted auto-ack one-copy halt-after-work"),
        ],
        control: ("camel-auto-ack", "jdbc transacted one-copy halt-after-work"),
    },
    Library {
        title: "Debezium",
        folder: "debezium",
        main: "Outbox",
        jar: "debezium-connector-postgres-",
        broker: "kafka",
        // The real offset is a position in PostgreSQL's log, stored in a file.
        tables: &[("offsets", None)],
        runs: &[
            ("debezium", "halt-after-publish-2"),
            ("debezium-inbox", "inbox halt-after-publish-2"),
        ],
        control: ("debezium", "flush-often halt-after-publish-2"),
    },
    Library {
        title: "Spring Modulith",
        folder: "modulith",
        main: "Shop",
        jar: "spring-modulith-events-core-",
        // It needs only the database.
        broker: "artemis",
        tables: &[("event_publication", Some(PUBLICATIONS))],
        runs: &[
            ("spring-modulith-2-1", "republish halt-after-commit-listener"),
            ("spring-modulith", "halt-after-commit"),
            ("spring-modulith-republish", "republish halt-after-commit"),
        ],
        control: ("spring-modulith-2-1", "halt-after-commit-listener"),
    },
];
