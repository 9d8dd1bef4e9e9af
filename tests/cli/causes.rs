//! The causes that `run` prints.

use super::{File, out};

const TWO_LOST: &str = "\
scenario two
database shop
  table orders (id int primary key)
broker bus
  queue events
service Shop on shop
  at 0s
    insert into orders (id) values (1), (2)
    publish events (id = 1)
    publish events (id = 2)
crash after Shop.insert-orders.1
promise one bus.events for each shop.orders matching effect.id = cause.id
";

#[test]
fn items_with_the_same_cause_share_one_why_and_the_headline_comes_once() {
    let file = File::new("two-lost.crash", TWO_LOST.as_bytes());
    let printed = out(&["run", file.path()]);
    for once in [
        "Order 1 is saved",
        "Order 2 is saved",
        "why: ",
        "what an operator would find: ",
    ] {
        assert_eq!(printed.matches(once).count(), 1, "{once} in\n{printed}");
    }
}

#[test]
fn a_message_has_its_own_name() {
    let printed = out(&["run", "I2"]);
    assert!(printed.contains("receives message n-9921 of claims"), "{printed}");
}

#[test]
fn an_inbox_that_guards_a_promised_effect_needs_no_promise() {
    for preset in ["O10", "I2"] {
        let printed = out(&["run", preset]);
        assert!(
            !printed.contains("Nothing is promised") && !printed.contains("suggested"),
            "{printed}"
        );
    }
}

#[test]
fn a_run_without_a_crash_says_first_what_a_crash_would_do() {
    let crash = "crash after Shop.insert-orders.1";
    let harm = "But a crash of Shop after the insert into orders loses the event for order 1.";
    let file = File::new("no-crash.crash", TWO_LOST.replace(crash, "").as_bytes());
    let printed = out(&["run", file.path()]);
    let start = format!("two: Healthy. {harm}\n  the fault line that shows it: {crash} restart 5s\n");
    assert!(printed.starts_with(&start), "{printed}");

    let harmless = TWO_LOST.replace("insert-orders.1", "publish-events.2");
    let file = File::new("harmless-crash.crash", harmless.as_bytes());
    let printed = out(&["run", file.path()]);
    assert_eq!(printed.lines().nth(1).map(str::trim), Some(harm), "{printed}");
}
