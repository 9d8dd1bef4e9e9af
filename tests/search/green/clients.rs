//! Polls, partitions, and what a client library decides: a text has the result of the real system, or names the rule that it rests on.

use super::{command, fixture, replaced, swept};
use crate::support;

fn text(name: &str) -> String {
    fixture(&format!("../clients/{name}"))
}

#[test]
fn a_poll_and_a_backlog_are_as_in_kafka() {
    for (name, kinds) in [
        ("auto-commit-deploy", &["lost", "lost"][..]),
        ("key-is-event-id", &["out of order"]),
        ("parallel-commit-after-rebalance", &["duplicate"]),
        ("parallel-failed-handler", &[]),
    ] {
        assert_eq!(support::kinds(&text(name)), kinds, "{name}");
    }
    let (_, out) = command(&["run"], &text("auto-commit-deploy"));
    assert!(out.contains("behind its whole last poll"), "{out}");
}

#[test]
fn the_rest_of_a_poll_is_handled_without_the_broker() {
    for fault in ["cut Mailer b", "down b"] {
        let text = replaced(&fixture("../brokers/kafka-poll-in-cut"), "cut Mailer b", fault);
        let (_, out) = command(&["trace"], &text);
        assert!(out.contains("16.011 s  Mailer: render (3rd time)"), "{out}");
    }
}

#[test]
fn a_wrong_key_is_a_doubt_however_its_values_fall() {
    let design = |key: &str, partitions: u32| {
        let text = replaced(&text("key-is-event-id"), "times 5", "times 3");
        replaced(&text, "key = seq", key).replace("partitions 2", &format!("partitions {partitions}"))
    };
    for partitions in 2..6 {
        for key in ["key = seq", "key = 2 * seq", "key = 'event-' || seq", "body = 'no key'"] {
            let sweep = swept(&design(key, partitions));
            assert!(
                !sweep.verdict().is_healthy() || !sweep.doubts().is_empty(),
                "{key}, {partitions}"
            );
        }
        let right = swept(&design("key = 7", partitions));
        assert!(right.verdict().is_healthy() && right.doubts().is_empty());
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn a_result_names_the_rule_of_a_client_only_if_it_rests_on_it() {
    for (name, said, (harmful, harmless)) in [
        ("mysql-duplicate-key", "behaves as PostgreSQL", ("mysql", "store")),
        (
            "kafka-failed-pass",
            "seeks back to a failed message",
            ("down d at 3s", "down d at 50s"),
        ),
        (
            "artemis-open-message",
            "CLIENT_ACKNOWLEDGE",
            ("refuse Worker.call-api.1", "refuse Worker.call-api.2"),
        ),
        (
            "jetstream-dedupe-restart",
            "forgets them",
            ("down b at 10s", "down b at 5min"),
        ),
        (
            "artemis-redelivery-delay",
            "has no `redelivery-delay`",
            ("refuse Books.insert-history.1", ""),
        ),
        (
            "servicebus-long-work",
            "does so by itself",
            ("    call printer", "    keep m every 30s\n    call printer"),
        ),
    ] {
        let (_, out) = command(&["run"], &text(name));
        assert!(out.contains(said), "{name}: {out}");
        let (_, out) = command(&["run"], &replaced(&text(name), harmful, harmless));
        assert!(!out.contains(said), "{name}, harmless: {out}");
    }
}

#[test]
fn ordinary_deployments_have_the_verdict_of_the_real_servers() {
    for (name, kinds) in [
        ("kafka-rolling-deployment-commit-after-work", &[][..]),
        ("kafka-transactional-enricher-crash-and-outage", &[]),
        ("kafka-cut-outlasts-session-double-charge", &["duplicate"]),
        ("kafka-backlog-exceeds-poll-interval", &["duplicate"]),
        ("artemis-outbox-duplicate-id-crash-and-outage", &[]),
        ("artemis-message-groups-rolling-deployment", &[]),
        ("artemis-transacted-session-outage-after-db-commit", &["duplicate"]),
        ("rabbitmq-quorum-inbox-backlog-crash-and-outage", &[]),
        ("rabbitmq-publish-retry-shorter-than-outage", &["lost"]),
        ("rabbitmq-rolling-deployment-grace-too-short", &["duplicate"]),
    ] {
        assert_eq!(
            support::kinds(&fixture(&format!("../deployments/{name}"))),
            kinds,
            "{name}"
        );
    }
}

#[test]
fn a_text_about_mysql_is_told_the_rule_that_it_touches_also_if_it_fails() {
    let design = |name: &str, work: &str| {
        format!(
            "scenario s\ndatabase {name}\n  table t (id text primary key)\nservice S on {name}\n  at 0s\n    begin\n    {work}\n    insert into t values ('a')\n    commit\npromise no {name}.t\n"
        )
    };
    for (work, said) in [
        ("select id from t where id = 'a' for update", "its gap is locked"),
        (
            "n = insert into t values ('b') on conflict do nothing",
            "counts 2 for a changed row",
        ),
        ("insert into t values ('A')", "default collation"),
    ] {
        for name in ["run", "check"] {
            let (status, printed) = command(&[name], &design("orders_mariadb", work));
            assert!(
                status == 1 && printed.contains(said) && printed.matches("Assumes").count() == 2,
                "{printed}"
            );
        }
        let (_, printed) = command(&["run"], &design("oracle", work));
        assert!(
            printed.contains("behaves as PostgreSQL") && !printed.contains("MySQL"),
            "{printed}"
        );
    }
    let imported = crashpoint::import::tables(
        "CREATE TABLE `t` (id INT AUTO_INCREMENT PRIMARY KEY) ENGINE=InnoDB;",
        false,
    )
    .text;
    assert!(
        command(&["run"], &imported).1.contains("of MySQL, only the rules"),
        "{imported}"
    );
}
