//! A line or a statement can hold more than one part. The expected texts are model-labelled.

use super::facts::lost_facts;
use super::*;

const ELSE: &str = include_str!("../../../fixtures/building/remove-else.crash");
const UNIQUE: &str = include_str!("../../../fixtures/building/remove-unique.crash");
const TOPIC: &str = include_str!("../../../fixtures/building/topic-stays.crash");

/// The text without a part. The removal must be made, and lose nothing else.
fn without(before: &str, part: &str) -> String {
    let mut model = text(before);
    assert_eq!(remove(&mut model, part), "", "{before}");
    assert_eq!(lost_facts(before, part, &model.session.text), [""; 0], "{before}");
    model.session.text.to_string()
}

fn refusal(before: &str, part: &str) -> String {
    let mut model = text(before);
    let note = remove(&mut model, part);
    assert_eq!(&*model.session.text, before);
    note
}

/// A shop whose method has these statements from line 10 on.
fn shop(statements: &str) -> String {
    let indented = String::from_iter(statements.lines().map(|line| format!("    {line}\n")));
    format!(
        "scenario s
database shop
  table orders (id int primary key, total int)
outside fraud (id int)
outside bank (id int)
service Shop on shop
  at 0s place(1, 500)
  handle place(id, total)
    insert into orders (id, total) values (:id, :total)
{indented}"
    )
}

fn calls_of_bank(text: &str) -> Vec<String> {
    let program = parse(text).expect("a valid text").program;
    let bank = program
        .relations()
        .find(|relation| program.relation_name(*relation) == "bank");
    let (end, _) = end_of(&program, &[], EVENTS_MAX);
    let calls = end.facts(bank.expect("the bank")).iter();
    calls.map(|fact| fact.row.values()[0].to_string()).collect()
}

#[test]
fn an_else_still_runs_for_the_same_orders_also_where_its_condition_is_null() {
    let before = ELSE.replace("  handle", "  at 2s place(3, null)\n  handle");
    let after = without(&before, "outside:fraud");
    assert!(after.contains("    if not coalesce(total > 100, false)\n      call bank (id = id)\npromise"));
    assert_eq!(calls_of_bank(&after), ["2", "3"]);
    assert_eq!(calls_of_bank(&before), ["2", "3"]);
    assert!(without(ELSE, "outside:bank").ends_with("    if total > 100\n      call fraud (id = id)\n"));
}

#[test]
fn the_other_branches_and_handlers_of_a_statement_stay() {
    for (before, after) in [
        (
            "if total > 100 call FRAUD\nelse call BANK",
            "if not coalesce(total > 100, false)\n  call BANK",
        ),
        (
            "if total > 100 call FRAUD\non timeout done\nelse call BANK\non error",
            "if not coalesce(total > 100, false)\n  call BANK\n  on error",
        ),
        (
            "if total > 100\n  call FRAUD\nelse if total > 10\n  call BANK\nelse\n  done",
            "if not coalesce(total > 100, false)\n  if total > 10\n    call BANK\n  else\n    done",
        ),
        (
            "if total > 100\n  done\nelse if total > 10\n  call FRAUD\nelse\n  call BANK",
            "if total > 100\n  done\nelse if not coalesce(total > 10, false)\n  call BANK",
        ),
        (
            "if total > 100 call FRAUD\nelse if total > 10 call FRAUD\nelse call BANK",
            "if not coalesce(total > 100, false)\n  if not coalesce(total > 10, false)\n    call BANK",
        ),
        (
            "known = select id from orders\nif known\n  call FRAUD\nelse\n  call BANK",
            "known = select id from orders\nif not coalesce(known, false)\n  call BANK",
        ),
        ("call BANK\non error call FRAUD", "call BANK\non error"),
        (
            "call BANK\non timeout\n  call FRAUD\ndone",
            "call BANK\non timeout\ndone",
        ),
        (
            "try\n  call FRAUD\n  call BANK\non error done",
            "try\n  call BANK\non error done",
        ),
        ("call FRAUD\non error\n  rollback\n  done\ncall BANK", "call BANK"),
        ("repeat 3 times every 1s\n  call FRAUD\ncall BANK", "call BANK"),
        ("keep every 1s times 2\n  call FRAUD\ncall BANK", "call BANK"),
        ("if exists (select id from orders) call FRAUD\ncall BANK", "call BANK"),
    ] {
        let calls = |lines: &str| {
            lines
                .replace("FRAUD", "fraud (id = id)")
                .replace("BANK", "bank (id = id)")
        };
        let expected = shop(&calls(after)).replace("outside fraud (id int)\n", "");
        assert_eq!(without(&shop(&calls(before)), "outside:fraud"), expected);
    }
}

#[test]
fn a_part_stays_if_other_work_depends_on_its_error_or_its_result() {
    for (statements, line) in [
        (
            "failed = false\ncall fraud (id = id)\non error failed = true\nif failed call bank (id = id)",
            13,
        ),
        ("call fraud (id = id)\non error\n  call bank (id = id)", 12),
        (
            "try\n  call fraud (id = id)\non timeout update orders set total = 0",
            12,
        ),
        (
            "answer = null\nanswer = call fraud (id = id)\nif answer is null call bank (id = id)",
            12,
        ),
    ] {
        assert_eq!(
            refusal(&shop(statements), "outside:fraud"),
            format!("fraud stays, because Shop needs it in line {line}. Change that line first.")
        );
    }
}

#[test]
fn a_table_keeps_the_key_that_shares_a_statement_with_a_foreign_key() {
    let after = without(UNIQUE, "table:shop.users");
    assert!(after.contains("  alter table payments\n    add constraint payments_once unique (order_id);\nbroker"));
    assert_eq!(verdict(&text(&after)), Verdict::Healthy);

    let last = UNIQUE.replace(
        "payments\n",
        "payments add check (order_id > 0), add unique (id, order_id),\n",
    );
    let last = last.replace(",\n    add constraint payments_once unique (order_id)", "");
    assert!(without(&last, "table:shop.users").contains("add check (order_id > 0), add unique (id, order_id);\n"));
}

#[test]
fn a_table_stays_if_another_would_lose_a_column_or_its_rows() {
    for line in [
        "alter table payments add column payer int references users",
        "insert into payments (order_id) select id from users",
    ] {
        let before = UNIQUE.replace("broker", &format!("  {line}\nbroker"));
        let note = refusal(&before, "table:shop.users");
        assert!(note.starts_with("users stays, because payments needs it"), "{note}");
    }
}

#[test]
fn the_other_places_of_an_allowance_stay() {
    let before = format!("{ELSE}allow differences in fraud, shop.orders.total, fraud.id\n");
    assert!(without(&before, "outside:fraud").ends_with("\nallow differences in shop.orders.total\n"));
}

#[test]
fn a_promise_about_another_part_is_not_dropped_for_its_condition() {
    let before = ELSE
        .replace("outside fraud", "  table blocked (id int)\noutside fraud")
        .replace(" matching", " where id not in (select id from blocked) matching");
    let note = refusal(&before, "table:shop.blocked");
    assert!(
        note.starts_with("blocked stays, because bank needs it in line 17."),
        "{note}"
    );
}

#[test]
fn a_topic_stays_a_topic_when_it_loses_a_queue() {
    let after = without(TOPIC, "service:Billing");
    assert!(
        after.contains("  queue for_store\n  topic sold to for_store\n"),
        "{after}"
    );
    assert!(after.contains("  at 0s publish sold (id = 7)\n"), "{after}");
}

#[test]
fn a_sender_keeps_its_publish_when_a_consumer_goes() {
    let direct = TOPIC.replace("(id = 7)\n", "(id = 7)\n  at 1s publish for_billing (id = 8)\n");
    assert!(without(&direct, "service:Billing").contains("publish for_billing (id = 8)"));

    let reads_both = TOPIC.replace("service Billing\n", "");
    assert!(without(&reads_both, "service:Store").contains("publish sold (id = 7)"));
}

#[test]
fn gaps_elsewhere_stay_as_they_were_typed() {
    let before = TOPIC.replace("\nservice Store", "\n\nservice Store");
    let after = without(&before, "service:Billing");
    assert!(
        after.contains("(id = 7)\n\n\nservice Store") && after.contains("ack m\n\npromise"),
        "{after}"
    );
}
