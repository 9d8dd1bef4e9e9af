//! Where a crash breaks outbox and inbox software, by its default settings and by others.

use super::crashes::{Breaks, check_breaks, check_unbroken, check_under_faults};
use crashpoint::model::program::FindingKind;

/// Those whose text says that every single crash is survived, and the last: within five minutes it knows the copy.
#[test]
fn outbox_and_inbox_software_that_survives_every_crash() {
    check_unbroken(&[
        "debezium-inbox",
        "spring-modulith-republish",
        "masstransit",
        "nservicebus",
        "wolverine",
        "camel-transacted",
        "eventuate-tram",
        "wolverine-late",
    ]);
}

#[test]
fn software_without_an_inbox_duplicates_between_send_and_ack() {
    check_breaks(&[
        // The position is stored once a minute, and both events are sent within the first.
        Breaks {
            id: "debezium",
            kind: FindingKind::Duplicate,
            points: &[
                "after Debezium.publish-orders.1",
                "before Debezium.publish-orders.2",
                "after Debezium.publish-orders.2",
            ],
        },
        Breaks {
            id: "masstransit-bus",
            kind: FindingKind::Duplicate,
            points: &[
                "after Delivery.publish-orders.1",
                "after Delivery.delete-outbox_message.1",
                "after Warehouse.insert-parcels.1",
            ],
        },
        Breaks {
            id: "nservicebus-plain",
            kind: FindingKind::Duplicate,
            points: &["after Sales.publish-events.1", "after Shipping.insert-parcels.1"],
        },
        Breaks {
            id: "eventuate-tram-noop",
            kind: FindingKind::Duplicate,
            points: &["after Cdc.publish-orders.1", "after Warehouse.insert-parcels.1"],
        },
        Breaks {
            id: "nservicebus-session",
            kind: FindingKind::Lost,
            points: &["after Web.commit.1"],
        },
    ]);
}

#[test]
fn software_that_marks_the_message_in_another_transaction_than_the_work() {
    check_breaks(&[
        Breaks {
            id: "spring-modulith",
            kind: FindingKind::Stuck,
            points: &[
                "after App.commit.1",
                "after App.begin-listener.1",
                "after App.insert-parcels.1",
                "after App.complete.1",
            ],
        },
        Breaks {
            id: "spring-modulith-2-1",
            kind: FindingKind::Duplicate,
            points: &["after App.commit-listener.1"],
        },
        Breaks {
            id: "camel",
            kind: FindingKind::Duplicate,
            points: &["after Intake.open.1"],
        },
        // The id is noted and the case is not yet open; meanwhile the second consumer of the same process drops the copy.
        Breaks {
            id: "camel-database",
            kind: FindingKind::Lost,
            points: &[
                "after Intake.add-key.1",
                "before Intake.add-key.2",
                "after Intake.add-key.2",
                "after Intake.ack-copy.1",
                "after Intake.work.1",
            ],
        },
    ]);
}

#[test]
fn each_setting_under_the_crash_of_another_one() {
    check_under_faults(&[
        ("debezium-inbox", "debezium", &[]),
        ("spring-modulith-republish", "spring-modulith", &[]),
        ("spring-modulith-republish", "spring-modulith-2-1", &[]),
        ("masstransit", "masstransit-bus", &[]),
        ("nservicebus", "nservicebus-plain", &[]),
        ("eventuate-tram", "eventuate-tram-noop", &[]),
        ("camel-database", "camel", &[]),
        ("camel", "camel-database", &[]),
    ]);
}
