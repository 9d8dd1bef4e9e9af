//! Polls that `random()` decides.

use super::{example, verdict};
use crate::support;
use crate::texts::replaced;

/// A cleaner with this poll. It breaks the promise if it ever deletes the order.
fn cleaner(poll: &str) -> String {
    let text = replaced(&example("chance"), "  every 1s", "  memory due = false\n  every 1s");
    replaced(
        &text,
        "if random() * 100 < 10\n      delete from orders",
        &poll.replace('\n', "\n    "),
    )
}

#[test]
fn a_run_goes_on_until_chance_has_its_effect() {
    assert_eq!(verdict(&example("chance")), "wrong value");
    for poll in [
        "if random() * 1000 < 1 delete from orders",
        "delete from orders where random() < 0.001",
        "roll = random()\ndelete from orders where :roll between 0.5 and 0.51",
        "is_lucky = random() * 10 < 1\nif is_lucky\n  if random() * 10 < 1 delete from orders",
        "found = select random() < 0.01 as go\nif found.go delete from orders",
        "select count(*) from orders\nif random() * 1000 < 1 delete from orders",
        "if due delete from orders\nif random() * 100 < 1\n  due = true",
    ] {
        assert_eq!(verdict(&cleaner(poll)), "wrong value", "{poll}");
    }
}

#[test]
fn chance_reaches_another_poll_through_memory() {
    let text =
        cleaner("if due delete from orders").replace("promise", "  every 1min\n    due = random() * 10 < 1\npromise");
    assert_eq!(verdict(&text), "wrong value");
}

#[test]
fn rounds_without_an_effect_do_not_prolong_a_run() {
    for poll in [
        "if random() >= 1 delete from orders",
        "select id from orders\nif random() * 10 < 1 delete from orders where id = 2",
        "delete from orders where random() < 0.5 and id > 1",
        "wait = random()\nupdate orders set id = :wait * 10 where id = 2",
        "sleep random() * 500ms",
    ] {
        assert!(support::run_text(&cleaner(poll)).ended_at < 1_000, "{poll}");
    }
}
