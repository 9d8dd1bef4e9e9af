//! Changes that would pass the promises of a retold report and still do harm, and the cures that such reports need. The results are
//! model-labelled.

use super::offers::offers;
use super::{command, fixture, replaced};
use crate::support;
use crashpoint::analysis::edits::Offer;
use crashpoint::base::texts::Language;

fn text(name: &str) -> String {
    fixture(&format!("../offers/{name}"))
}

fn with_edit(text: &str, edit: &str) -> Option<Offer> {
    offers(text).into_iter().find(|offer| offer.edits.contains(&edit))
}

#[test]
#[ignore = "slow: make test-all"]
fn a_change_that_does_harm_is_not_offered() {
    for (name, edit) in [
        // A write would still run and never change a row, or a state would never be committed.
        ("ledger-with-first-row", "unique-index"),
        ("running-state-around-work", "inbox"),
        // Two transactions could deadlock.
        ("lock-in-opposite-order", "lock-rows"),
        // The race would stay, and only the broker would hide it.
        ("two-relays-without-lock", "deduplication"),
        // The call would be lost without a crash.
        ("late-failure-overwrites", "number"),
        ("key-stored-after-charge", "send-after-commit"),
        ("batch-of-pushes", "perhaps-never"),
        ("last-member-calls-hook", "perhaps-never"),
        // A refused refund could not be tried again, which "at most one" accepts.
        ("../public-reports/406", "stable-key"),
        // The second article of an order would be dropped.
        ("../public-reports/488", "inbox"),
        // Nobody can make a provider send its receipt later.
        ("../public-reports/472", "number"),
        // The watchdog would not see the reservation.
        ("../public-reports/393", "lock-rows"),
        // The limit of attempts would never be reached.
        ("../public-reports/423", "raise-error"),
        // The failure returns when the fault lasts longer.
        ("webhooks-reordered", "outbox"),
        ("mark-with-subselect", "mark-after-sending"),
        ("publish-behind-mail", "mark-after-sending"),
        ("poller-calls-in-transaction", "send-after-commit"),
        ("sequence-from-maximum", "unique-index"),
        ("handler-returns-id", "inbox"),
        ("error-at-one-recipient", "raise-error"),
        ("batch-swallows-errors", "raise-error"),
        ("audit-row-after-call", "perhaps-never"),
        ("cursor-passes-late-commit", "perhaps-never"),
        ("two-paused-workers", "more-attempts"),
        ("buffer-flushed-by-timer", "raise-error"),
        // The loser would keep its lock, or the claim would leave the lock.
        ("claim-inside-advisory-lock", "check-claim"),
        ("claim-inside-advisory-lock", "mark-after-sending"),
        // The row would report a call that the relay has not made.
        ("call-then-completed", "outbox"),
        // A failure below `keep` does not end the pass.
        ("error-in-heartbeat", "raise-error"),
        // The promise would hold because its rows are gone.
        ("limit-on-business-rows", "delete-processed"),
        // No other process changes the row, so only the new transaction would act.
        ("lock-without-rival", "lock-rows"),
        // The index would allow one row, whatever the limit is.
        ("count-against-limit", "unique-index"),
        // The success would be committed before its call.
        ("succeeded-before-mail", "send-after-commit"),
        // Each later request for that order would be dropped.
        ("order-id-as-argument", "inbox"),
        // A refused entry raises no error.
        ("error-in-entries", "raise-error"),
        // The new transaction would be aborted by a duplicate that the code handles.
        ("duplicate-handled-in-handler", "lock-rows"),
        // A crash during the call would roll back the mark.
        ("mark-in-locked-batch", "mark-before-sending"),
        // The insert would pass the update of its own row.
        ("record-before-call", "mark-after-sending"),
        // One key for two actions would drop the second one.
        ("refund-or-release", "idempotency-key"),
        // PostgreSQL refuses `for update` on the nullable side of a join.
        ("lock-on-outer-join", "lock-rows"),
        // Only inserts compete with the poller, and a row lock does not stop them.
        ("lock-beside-inserts", "lock-rows"),
        // The inbox would be committed before the handler that does the work.
        ("work-in-own-handler", "inbox"),
        // The key would drop every later renewal, and leave the cause.
        ("renewal-not-due", "idempotency-key"),
        // The outbox only moves the work to the instance that is not paused.
        ("pause-of-one-instance", "outbox"),
        // The batch is acknowledged first already.
        ("batch-acknowledged-first", "acknowledge-first"),
        // The inbox would answer “new” for a known id.
        ("handler-says-whether-new", "inbox"),
        // The row would never reach the age at which it is given up.
        ("sweeper-that-gives-up", "reclaim"),
        // The sweeper would send every finished row again.
        ("final-state-is-no-claim", "reclaim"),
        // The first outbox would mark rows that are not sent yet.
        ("outbox-beside-outbox", "outbox"),
        // A later failure would roll back the record of a mail that was sent.
        ("commit-after-each-mail", "one-transaction"),
        // The sweeper would reopen drafts that are sent.
        ("recovery-with-two-outcomes", "reclaim"),
        // A retry after a conflict would have no key.
        ("key-reset-on-conflict", "stable-key"),
    ] {
        assert_eq!(with_edit(&text(name), edit).map(|offer| offer.text), None, "{name}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn a_change_that_does_harm_in_a_long_run_is_not_offered() {
    for (name, edit) in [
        ("heartbeat-beside-work", "one-transaction"),
        ("crash-at-numbered-commit", "one-transaction"),
        ("interval-in-input", "number"),
        ("poll-between-two-hooks", "number"),
        ("single-cleanup-statement", "one-transaction"),
    ] {
        assert_eq!(with_edit(&text(name), edit).map(|offer| offer.text), None, "{name}");
    }
}

#[test]
fn no_offer_shortens_a_lease_in_a_row() {
    let all = offers(&text("lease-longer-than-window"));
    assert!(!all.is_empty());
    for offer in all {
        assert!(offer.text.contains("now() + interval '300 seconds'"), "{}", offer.text);
    }
}

#[test]
fn no_offer_loses_under_a_fault_that_the_original_survives() {
    let refused = |text: &str| support::kinds(&replaced(text, "lose reply Consumer", "refuse Consumer"));
    let original = text("own-retry-of-mail");
    assert_eq!(refused(&original), [""; 0]);
    let all = offers(&original);
    assert!(!all.is_empty());
    for offer in all {
        assert_eq!(refused(&offer.text), [""; 0], "{}", offer.text);
    }
}

#[test]
fn the_cure_of_the_report_comes_first() {
    for (name, edits) in [
        ("error-then-ack", &["raise-error"][..]),
        ("retry-with-same-id", &["own-id"]),
        ("async-with-result", &["await-confirmation"]),
        ("counter-in-parallel", &["lock-rows"]),
        ("lease-shorter-than-call", &["renew-lease", "idempotency-key"]),
        ("../public-reports/192", &["fetch-one"]),
        ("retry-without-key", &["idempotency-key"]),
        ("write-in-own-handler", &["one-transaction"]),
        ("publish-before-state", &["send-after-commit"]),
        ("publish-before-commit", &["send-after-commit"]),
        ("transaction-in-branch", &["lock-rows"]),
        ("error-swallowed-in-handler", &["raise-error"]),
        ("expiry-of-claimed-job", &["recheck"]),
        ("claim-in-receiver", &["idempotency-key", "reclaim"]),
    ] {
        assert_eq!(offers(&text(name))[0].edits, edits, "{name}");
    }
}

#[test]
fn a_party_without_a_promise_does_not_hide_the_cure() {
    assert!(with_edit(&text("party-without-promise"), "lock-rows").is_some());
}

#[test]
fn no_offer_puts_a_request_behind_the_mark_of_its_success() {
    let offer = with_edit(&text("call-before-finished"), "perhaps-never").expect("a choice");
    let [call, mark] = ["call docker", "finish:"].map(|line| offer.text.find(line).expect(line));
    assert!(call < mark, "{}", offer.text);
}

#[test]
fn a_key_alone_is_no_offer_for_a_call_that_is_repeated_without_any_fault() {
    let is_key_alone = |text: &str| offers(text).iter().any(|offer| offer.edits == ["idempotency-key"]);
    assert!(!is_key_alone(&fixture("../public-reports/252")));
    let after_crash = "scenario T\nbroker b\n  queue q\noutside bank (id int)\nservice A\n  at 0s publish q (id = 1)\n\
        service B\n  receive q as m\n    call bank (id = m.id)\n    ack m\npromise one bank for each b.q matching effect.id = cause.id";
    assert!(is_key_alone(after_crash));
}

#[test]
fn no_partial_fix_rebuilds_a_block_together_with_another_change() {
    for offer in offers(&fixture("../public-reports/218")) {
        assert!(
            offer.edits.len() == 1 || !offer.edits.contains(&"outbox"),
            "{:?}",
            offer.edits
        );
    }
}

#[test]
fn an_error_that_is_passed_on_is_no_duplicate_key() {
    let offer = with_edit(&text("error-only-logged"), "raise-error").expect("an offer");
    let crashed = offer.text.clone() + "promise no bus.events.dead\ncrash before Consumer.ack.1 restart 5s\n";
    assert_eq!(support::kinds(&crashed), [""; 0]);
}

#[test]
fn one_handler_fetches_one_message() {
    let offer = with_edit(&text("parallel-with-prefetch"), "one-handler").expect("an offer");
    assert!(offer.text.contains("receive tasks prefetch 1 as m"), "{}", offer.text);
    assert!(offer.caveats(Language::En).join(" ").contains("Throughput falls"));
}

#[test]
fn a_relay_keeps_the_time_limit_of_its_call() {
    let offer = with_edit(&text("call-with-time-limit"), "outbox").expect("an offer");
    let (_, relay) = offer.text.split_once("service Relay").expect("a relay");
    assert!(relay.contains(") within 10s\n"), "{}", offer.text);
}

#[test]
fn the_notes_of_a_run_say_no_more_than_it_shows() {
    for (name, said, not_said) in [
        (
            "two-rows-always-fail",
            "Transport fails again and again, for ever",
            "every 6 ms",
        ),
        ("attempt-equals-key", "attempt = 2, output = 1", "no service looks"),
        ("returned-with-delay", "gets trigger m1 again", "longer than the lease"),
    ] {
        let (_, out) = command(&["run"], &text(name));
        assert!(out.contains(said) && !out.contains(not_said), "{name}: {out}");
    }
    let (_, out) = command(&["trace"], &text("job-sent-in-transaction"));
    assert!(out.contains(": `fail`") && !out.contains("refused"), "{out}");
}

#[test]
fn more_attempts_do_not_come_alone_if_they_repeat_work_without_a_fault() {
    assert_eq!(
        offers(&text("lease-ends-in-prefetch"))[0].edits,
        ["more-attempts", "fetch-one"]
    );
}

#[test]
fn a_select_that_skips_locked_rows_only_gets_its_transaction() {
    let first = &offers(&text("skip-locked-without-transaction"))[0];
    assert_eq!(first.edits, ["lock-rows"]);
    assert!(
        first.text.contains("begin") && first.text.contains("for update skip locked"),
        "{}",
        first.text
    );
}

#[test]
fn an_outbox_is_in_the_database_of_the_work() {
    let original = text("work-in-second-database");
    let publish = "    publish process";
    let with_cleanup = replaced(
        &original,
        publish,
        &format!("    delete from objects where path = 'old'\n{publish}"),
    );
    for text in [original, with_cleanup] {
        let offer = with_edit(&text, "outbox").expect("an outbox");
        assert!(
            offer.text.contains("begin on db") && offer.text.contains("service Relay on db"),
            "{}",
            offer.text
        );
    }
}

#[test]
fn an_inbox_is_in_the_database_of_the_promised_work() {
    let offer = with_edit(&text("audit-in-first-database"), "inbox").expect("an inbox");
    assert!(
        offer.after.holding == offer.after.points && offer.text.contains("begin on shop"),
        "{}",
        offer.text
    );
}

#[test]
fn a_new_unique_index_skips_no_update() {
    let offer = with_edit(&text("update-or-insert"), "unique-index").expect("an index");
    assert!(!offer.text.contains("on duplicate"), "{}", offer.text);
}

#[test]
fn no_offer_changes_the_interval_of_a_poll() {
    let original = text("poll-before-disabling");
    let said = command(&["repair"], &original).1;
    assert!(said.contains("Tried: ") && !said.contains("Interval of"), "{said}");
}

#[test]
fn an_outbox_in_a_handler_joins_the_transaction_of_its_caller() {
    let offer = with_edit(&text("publish-in-callers-transaction"), "outbox").expect("an outbox");
    assert_eq!(offer.text.matches("begin").count(), 1, "{}", offer.text);
}

#[test]
fn a_second_item_has_the_states_of_the_first() {
    let said = command(&["repair"], &text("states-in-start-block")).1;
    assert!(
        said.contains("Repair: idempotency key") && !said.contains("second item and"),
        "{said}"
    );
}

#[test]
fn no_offer_lets_messages_expire() {
    let said = command(&["repair"], &text("never-flushed-acks")).1;
    assert!(said.contains("Tried: ") && !said.contains("expires"), "{said}");
}

#[test]
fn a_time_limit_is_not_made_shorter() {
    let all = offers(&fixture("../public-reports/267"));
    assert!(!all.is_empty());
    for offer in all {
        assert!(
            offer.text.contains("within 60s") || offer.text.contains("within 1min"),
            "{}",
            offer.text
        );
    }
}

#[test]
fn a_count_of_changes_says_that_it_is_filtered() {
    let text = "scenario T\ndatabase d\n  table t (id int)\nservice A on d\n  at 0s insert into t (id) values (1)\n\
        promise no d.t.changes where change = 'delete'";
    let (_, said) = command(&["run"], text);
    assert!(said.contains("0 changes of t meeting the condition"), "{said}");
}

#[test]
fn more_attempts_come_only_with_the_cure_of_a_failure_that_needs_no_fault() {
    let offer = with_edit(&text("job-before-commit"), "more-attempts").expect("an offer");
    assert!(offer.edits.contains(&"outbox"), "{:?}", offer.edits);
}

#[test]
fn a_sweeper_leaves_finished_rows_alone() {
    let offer = with_edit(&text("finished-row-keeps-owner"), "reclaim").expect("a sweeper");
    let (before, _) = offer.text.split_once("\ndelay ").expect("a fault");
    let later = replaced(before, "\ndatabase", "\n  until 10min\ndatabase");
    let promises = "\npromise no pg.batches where processor is null\npromise at most 1 inference\n";
    let (status, said) = command(&["run"], &(later + promises));
    assert_eq!(status, 0, "{said}");
}

#[test]
#[ignore = "slow: make test-all"]
fn an_offer_names_its_costs_and_no_fault_that_plays_no_part() {
    let said = |name| offers(&text(name))[0].caveats(Language::En).join(" ");
    for (name, cost) in [
        ("lock-over-two-calls", "stays open while mail works"),
        ("lock-over-two-calls", "stays open while mollie_api works"),
        (
            "lock-over-two-calls",
            "“Duplicate” under other faults: lose request, lose reply",
        ),
        ("refused-commit-hides-key", "Holds only if clickhouse drops repeats"),
        (
            "previous-message-acknowledged",
            "ends with 2 open messages instead of 1",
        ),
        ("mark-behind-async-loop", "can be repeated"),
        (
            "refused-commit-leaves-dead-letter",
            "leave a dead letter: lose request, refuse request",
        ),
    ] {
        assert!(said(name).contains(cost), "{name}: {}", said(name));
    }
}

#[test]
fn a_new_transaction_of_a_handler_never_reaches_into_its_caller() {
    for name in ["return-to-writing-caller", "handler-in-wider-transaction"] {
        let mut all = offers(&text(name));
        all.retain(|offer| offer.text.contains("handle buy(id)\n    begin"));
        assert!(!all.is_empty(), "{name}");
        for offer in all {
            assert!(offer.text.contains("      rollback\n      return"), "{}", offer.text);
        }
    }
    assert!(with_edit(&text("../public-reports/529"), "lock-rows").is_some());
}
