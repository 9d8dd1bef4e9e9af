//! The comment on a design of one's own.

use super::offers::comment;
use super::*;
use crashpoint::app::{comparison, result};

const ORCHESTRATION: &str = include_str!("../fixtures/offers/textbook/orchestration.crash");
const REFUND: &str = include_str!("../fixtures/answers/refund.crash");
const RIDES: &str = include_str!("../fixtures/size/rides.crash");

fn repaired(design: &str) -> Model {
    let mut model = text(design);
    building::repairs::first_offer(&mut model).expect("an offer");
    update(&mut model, result::ResultMessage::TakeChange(0));
    finish(&mut model);
    model
}

fn fragment(comment: &str) -> &str {
    let (_, fragment) = comment.rsplit_once('#').expect("a link");
    fragment.trim_end().trim_end_matches(')')
}

#[track_caller]
fn assert_has(comment: &str, pieces: &[&str]) {
    for piece in pieces {
        assert!(comment.contains(piece), "{piece}\n{comment}");
    }
}

#[test]
fn without_a_repair_the_table_stands_alone_with_the_best_offer() {
    let comment = comment(&mut text(ORCHESTRATION));
    assert_has(
        &comment,
        &[
            "**✗ Lost** · Order saga, orchestrated, with compensation: 30 of 43 crash points hold.",
            "| Orders | Crash after the insert into orders | Order 1001 is saved, but",
            "| outbox |",
            "Repair: outbox + inbox. Crash points that hold: 30 of 43 → 103 of 103.",
        ],
    );
    assert_eq!(comment.lines().filter(|line| line.starts_with("| ")).count(), 1 + 5);
    assert!(
        !comment.contains("What to change") && !comment.contains("```sql"),
        "{comment}"
    );
}

#[test]
fn a_repaired_saga_has_its_steps_its_sql_and_a_test_for_each_failure() {
    let comment = comment(&mut repaired(REFUND));
    assert_has(
        &comment,
        &[
            "Before: Lost, 11 of 18 crash points hold. After the change: All 46 crash points hold, and",
            "- **Warehouse**, on a message from `events`: Begin a transaction; record `id` in `inbox`; if `m.order_id = 1002` (add a row for `refusals`",
            "**provider, refunds**: Each call has `order_id` as its idempotency key",
            "'refunds', jsonb_build_object('order_id', $1::int));",
            "`id = 1002, status = 'cancelled'`",
            "**Test 1.** Kill Shop in `save`, right after the commit, the first time",
            "**Test 3.** Kill ShopRelay in its periodic job, right after the call to refunds",
        ],
    );
    assert_eq!(comment.matches("Holds only if refunds drops repeats").count(), 1);
    assert!(
        !comment.contains("lose order 1002") && !comment.contains("Test 4"),
        "{comment}"
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn a_key_is_the_cure_also_if_a_relay_makes_the_call_and_weak_promises_are_named() {
    let comment = comment(&mut repaired(RIDES));
    assert_has(
        &comment,
        &[
            "Adyen carried out the call for ride 1001 twice. | idempotency key |",
            "exactly 1 receipt, at least 1 call to Postmark",
        ],
    );
}

#[test]
fn a_colleague_compares_both_designs_and_copies_the_same_comment() {
    for language in [Language::En, Language::De] {
        // A product spares the review its check of all others.
        let mut author = repaired(&REFUND.replace("broker bus", "broker bus like sqs"));
        update(&mut author, Command::SetLanguage(language));
        let written = comment(&mut author);

        let mut colleague = open_at(fragment(&written));
        update(&mut colleague, Command::SetLanguage(language));
        finish(&mut colleague);
        assert_eq!(colleague.session.tab, comparison::TAB);
        assert_eq!(view(&colleague).comparison.matrix.rows.len(), 2);
        assert_eq!(comment(&mut colleague), written);
    }
}

#[test]
fn a_story_and_a_linked_run_keep_the_short_comment() {
    let own = format!("{REFUND}\ncrash after Shop.insert-orders.1 restart 5s\n");
    let mut author = text(&own);
    let review = comment(&mut author);
    assert!(!review.contains("```mermaid"), "{review}");
    for mut model in [preset("O1"), open_at(fragment(&review))] {
        assert!(comment(&mut model).contains("```mermaid"));
    }
}

#[test]
fn a_run_that_breaks_by_a_crash_without_restart_is_not_reviewed_as_healthy() {
    let design = "\
scenario no-restart
database db
  table orders (id int primary key)
broker bus
  queue jobs lease 30s
service Shop
  at 0s publish jobs (id = 1)
service Worker on db
  receive jobs as m
    insert into orders (id) values (:m.id) on conflict do nothing
    ack m
crash before Worker.insert-orders.1 never
promise one db.orders for each bus.jobs matching effect.id = cause.id
";
    let mut model = text(design);
    assert!(verdict(&model).kind().is_some());
    let comment = comment(&mut model);
    assert!(
        !comment.starts_with("**✓") && comment.contains("| Service |"),
        "{comment}"
    );
}

#[test]
fn names_stay_text_in_the_table_and_in_the_sql() {
    let quoted = comment(&mut text(include_str!("../fixtures/reviews/quoted-names.crash")));
    assert_has(
        &quoted,
        &[
            r"Names \| \*that\* \<b\>need\</b\> care",
            "create table \"user\" (",
            "create table \"Seen Ids\" (",
        ],
    );
    let with_bar = format!(
        "{}\n  lost en \"a | b `c || d`\"\n",
        ORCHESTRATION.split("\npromise value").next().unwrap_or_default()
    );
    assert_has(&comment(&mut text(&with_bar)), &[r"| a \| b `c \|\| d` "]);
}

#[test]
fn a_typed_change_is_told_with_its_branches() {
    let design = |steps: &str| {
        format!(
            "scenario mine\ndatabase db\n  table items (id int primary key)\nbroker bus\n  queue jobs\n\
             service Shop\n  at 0s publish jobs (id = 1)\nservice Worker on db\n  receive jobs as m\n{steps}\
             promise one db.items for each bus.jobs matching effect.id = cause.id\n"
        )
    };
    let work = "    if m.id > 0\n      insert into items (id) values (:m.id) on conflict do nothing\n";
    let mut model = open_at("");
    update(
        &mut model,
        Command::Open(Opening::Design(design(&format!("    ack m\n{work}")).into())),
    );
    update(&mut model, Command::Edit(design(&format!("{work}    ack m\n")).into()));
    assert_has(
        &comment(&mut model),
        &[
            "If `m.id > 0` (insert into `items`); acknowledge.",
            "| acknowledge last |",
        ],
    );
}
