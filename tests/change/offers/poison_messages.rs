//! A message that always fails goes to a dead-letter queue, if it blocks others and the promises let it go.

use super::*;

const INSERT: &str = "    insert into results";

fn poisoned(old: &str, new: &str) -> String {
    replaced(&text("poison-message"), old, new)
}

#[test]
fn the_queue_gets_a_delivery_limit_and_a_dead_letter_queue() {
    let offer = first(&text("poison-message"));
    assert_eq!(named(&offer), "repair dead-letter");
    let queues = "  queue jobs attempts 5 dead jobs_dead\n  queue jobs_dead\n";
    assert!(offer.text.contains(queues), "{}", offer.text);
    assert!(swept(&offer.text).verdict().is_healthy());
}

#[test]
fn a_queue_keeps_the_dead_letter_queue_that_it_has() {
    let offer = first(&poisoned("queue jobs", "queue jobs dead rejected\n  queue rejected"));
    let queues = "  queue jobs dead rejected attempts 5\n  queue rejected\nservice";
    assert!(offer.text.contains(queues), "{}", offer.text);
}

#[test]
#[ignore = "slow: make test-all"]
fn the_way_in_which_the_message_fails_does_not_matter() {
    for text in [
        poisoned(INSERT, &format!("    if m.n = 0 fail\n{INSERT}")),
        poisoned(INSERT, &format!("    if m.n = 0\n      nack m\n      done\n{INSERT}")),
        poisoned(INSERT, &format!("    if m.n = 0\n      exit for 5s\n{INSERT}")),
        poisoned("queue jobs", "queue jobs partitions 1"),
        poisoned("queue jobs", "queue jobs keep"),
        poisoned("queue jobs", "queue jobs grouped lease 30s").replace(", n =", ", key = 'a', n ="),
        poisoned(" where n > 0", "") + "  unless bus.jobs.dead where id = cause.id\n",
    ] {
        assert_eq!(named(&first(&text)), "repair dead-letter", "{text}");
    }
}

#[test]
fn a_promised_message_must_not_go() {
    for text in [
        poisoned(" where n > 0", ""),
        text("poison-message") + "promise no bus.jobs.dead\n",
    ] {
        assert_eq!(with_edit(&text, "dead-letter"), None, "{text}");
    }
}

#[test]
fn a_product_that_counts_no_deliveries_gets_no_limit() {
    for text in [
        poisoned("broker bus", "broker bus like rabbitmq"),
        poisoned("bus", "kafka"),
    ] {
        assert_eq!(with_edit(&text, "dead-letter"), None, "{text}");
    }
}

#[test]
fn with_a_classic_queue_the_receiver_rejects_it() {
    let usual = textbook_input("poison-on-rabbitmq");
    for text in [
        replaced(&usual, INSERT, &format!("    if m.n = 0 fail\n{INSERT}")),
        replaced(
            &usual,
            INSERT,
            &format!("    if m.n = 0\n      nack m\n      done\n{INSERT}"),
        ),
        usual,
    ] {
        let offer = first(&text);
        assert_eq!(named(&offer), "repair reject-poison + safe-publish", "{text}");
        assert!(offer.text.contains("queue jobs dead jobs_dead") && offer.text.contains("nack m dead"));
    }
}

#[test]
fn a_copy_that_fails_as_a_duplicate_gets_an_inbox_instead() {
    let copies = "at 0s times 2 every 100ms publish jobs (id = 1, n = 4)";
    let text = poisoned("at 0s publish jobs (id = 1, n = 0)", copies)
        .replace(" on conflict do nothing", "")
        .replace("promise one", "promise at least one");
    assert_eq!(Vec::from_iter(offers(&text).iter().map(named)), ["repair inbox"]);
}

#[test]
fn a_message_that_comes_back_after_each_lease_for_ever_gets_its_limit() {
    let offer = first(&poisoned("queue jobs", "queue jobs lease 30s"));
    assert_eq!(named(&offer), "repair dead-letter");
    assert!(swept(&offer.text).verdict().is_healthy());
}
