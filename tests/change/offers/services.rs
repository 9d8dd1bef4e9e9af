//! Where nothing repairs the whole design, the offers mend one service after the other. A large design keeps the offer of its copy.

use super::*;
use crashpoint::judge::verdict::Verdict;
use serde_json::Value;

#[test]
#[ignore = "slow: make test-all"]
fn several_flaws_are_mended_at_once_up_to_an_unread_queue() {
    let (mut design, mut steps) = (text("several-flaws"), Vec::new());
    while let Some(offer) = offers(&design).into_iter().next() {
        steps.push((named(&offer), offer.caveats(Language::En).remove(0)));
        design = offer.text;
        assert!(steps.len() <= 4, "{steps:?}");
    }
    let names = Vec::from_iter(steps.iter().map(|(name, _)| name));
    assert_eq!(names, ["step outbox + inbox + idempotency-key", "choice perhaps-twice"]);
    assert_eq!(
        steps[0].1,
        "WarehouseRelay can still send a message to events6 twice. Everything else is mended."
    );
    assert_eq!(swept(&design).verdict(), Verdict::Healthy);
    assert_eq!(design.matches("promise at ").count(), 1, "{design}");
}

fn report(name: &str) -> String {
    fixture(&format!("../public-reports/{name}"))
}

#[test]
fn an_offer_that_saves_no_crash_point_says_what_it_gains() {
    let offer = first(&report("suspended-on-last-attempt"));
    assert_eq!(offer.counts(Language::En), "0 of 2; worst outcome: Lost → Stuck");
    assert!(
        offer.caveats(Language::En)[0].starts_with("Mends Worker in part."),
        "{offer:?}"
    );
}

#[test]
fn a_cure_that_leaves_the_failure_on_show_must_gain_something_else() {
    for name in ["ambiguous-refund-gets-new-id", "cleanup-deletes-new-job"] {
        assert_eq!(offers(&report(name)).len(), 0, "{name}");
    }
}

#[test]
fn a_race_gets_its_lock_before_a_key_that_would_hide_it() {
    let design = report("double-click-refunds-twice") + SECOND_FLAW;
    assert_eq!(named(&first(&design)), "step lock-rows");
}

#[test]
#[ignore = "slow: make test-all"]
fn the_crash_of_the_text_may_be_at_another_service() {
    let crashed = text("several-flaws") + "crash after Billing.call-provider5.1\n";
    let offer = &offers(&crashed)[1];
    assert_eq!(offer.kind, OfferKind::Step);
    assert!(offer.caveats(Language::En)[0].starts_with("Mends "), "{offer:?}");
}

#[test]
fn a_swallowed_deadlock_is_passed_on() {
    let transfer = "  at 0s publish commands (id = 7, source = 1, target = 2)\n";
    let both = format!("{transfer}  at 0s publish commands (id = 8, source = 2, target = 1)\n");
    let with_rival = |text: &str| assessed(&replaced(text, transfer, &both), 5_000).0.verdict;
    let original = text("swallowed-deadlock");
    let (_, repaired, _) = streams(&["repair", "--text=1"], &original);
    assert!(with_rival(&original).kind().is_some());
    assert_eq!(with_rival(&repaired), Verdict::Healthy, "{repaired}");
}

#[test]
fn an_error_that_a_batch_swallows_is_passed_on() {
    let (_, printed) = command(&["repair"], &text("swallowed-in-batch"));
    assert!(printed.contains("1.  Repair: pass the error on"), "{printed}");
}

#[test]
fn a_relay_that_makes_ids_takes_the_key_of_its_row() {
    let original = text("relay-makes-ids");
    let by_variable = replaced(
        &original,
        "for row in (select id, order_id from outbox)",
        "rows = select id, order_id from outbox\n    for row in rows",
    );
    for design in [original, by_variable] {
        let offer = first(&design);
        assert_eq!(named(&offer), "repair stable-key");
        assert!(offer.text.contains("(id = 'outbox-' || row.id, "), "{}", offer.text);
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn an_inbox_in_another_database_moves_into_the_transaction_of_the_work() {
    let offer = first(&text("inbox-in-another-database"));
    assert_eq!(named(&offer), "repair one-transaction + safe-publish");
    assert!(
        offer
            .text
            .contains("  table seen_events (event_id uuid primary key)\nbroker"),
        "{}",
        offer.text
    );
    assert!(!offer.text.contains("redis"), "{}", offer.text);
}

#[test]
#[ignore = "slow: make test-all"]
fn inputs_that_read_a_table_are_cut_in_the_copy() {
    let offer = first(&fixture("../size/parcel-labels"));
    assert_eq!(named(&offer), "repair stable-key");
    assert_eq!((offer.before.points, offer.after.holding), (206, 206));
}

#[test]
fn one_outbox_takes_requests_between_which_a_service_writes() {
    let design = "scenario T
database db
  table orders (id int primary key)
  table notes (id int primary key)
outside bank (id int unique)
outside carrier (id int unique)
service Shop on db
  at 0s
    insert into orders (id) values (1)
    call bank (id = 1)
    insert into notes (id) values (1)
    call carrier (id = 1)
promise one db.notes for each db.orders matching effect.id = cause.id
promise one bank for each db.orders matching effect.id = cause.id
promise one carrier for each db.orders matching effect.id = cause.id
";
    let offer = first(design);
    assert_eq!(named(&offer), "repair outbox");
    assert_eq!(offer.text.matches("\nservice ").count(), 2, "{}", offer.text);
}

#[test]
#[ignore = "slow: make test-all"]
fn a_large_design_keeps_the_offer_of_its_copy_and_says_so() {
    let large = replaced(&fixture("../size/parcel-labels"), "times 10", "times 60");
    let (_, printed) = command(&["repair", "--json"], &large);
    let report: Value = serde_json::from_str(&printed).expect("JSON");
    let offer = &report["offers"][0];
    assert_eq!((&offer["name"], &offer["kind"]), (&"stable key".into(), &"step".into()));
    assert_eq!(offer["checked"], false);
    assert_eq!(offer["after"]["holding"], offer["after"]["points"]);
    assert!(offer["text"].as_str().is_some_and(|text| text.contains("times 60")));
    assert!(
        offer["caveats"][0]
            .as_str()
            .is_some_and(|mark| mark.starts_with("This design is too large"))
    );
    assert_eq!(report["remark"], Value::Null);
}

#[test]
fn a_lesson_that_names_a_relay_by_number_still_opens() {
    let lesson = format!(
        "lesson relays\n  title en \"Relays\"\nstep second\n  run built\n  switch outbox:Warehouse on\n  \
         crash after Relay2.publish-events6.1\n  title en \"Twice\"\n  watch\n\n{}",
        text("several-flaws")
    );
    let (status, printed, errors) = streams(&["lesson"], &lesson);
    assert_eq!(status, 0, "{printed}{errors}");
}
