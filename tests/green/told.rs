//! Sentences and offers that were false or harmful for variations of retold reports. The results are model-labelled.

use super::offers::offers;
use super::{command, fixture, replaced};
use crate::support;
use crashpoint::analysis::edits::switches;
use crashpoint::base::texts::Language;

fn text(name: &str) -> String {
    fixture(&format!("../offers/{name}"))
}

#[test]
#[ignore = "slow: make test-all"]
fn a_run_is_told_as_it_happened() {
    let cases = [
        (
            "../public-reports/424",
            "Reaper set status = 'failed'",
            "before it was processed",
        ),
        ("../public-reports/438", "set day = 1", "“settings” for invoice"),
        (
            "../public-reports/441",
            "committed the row",
            "Repair: one transaction (",
        ),
        (
            "../public-reports/440",
            "can be repeated after a crash",
            "No known cause",
        ),
        ("../public-reports/451", "can hold up the later ones", "No known cause"),
        ("../public-reports/457", "a second time", "did not recognise"),
        ("job-with-successor", "The reply to Server was lost", "still safe"),
        (
            "../public-reports/381",
            "Relay#2 skipped the rows",
            "so the later item came first",
        ),
        (
            "../public-reports/407",
            "both looked in the table “refunds”",
            "read the row in the table “orders”",
        ),
        ("../public-reports/383", "Repair: pass the error on", "Tried: "),
        (
            "../public-reports/339",
            "Api read the table “users” before",
            "No known cause",
        ),
        (
            "late-failure-overwrites",
            "Worker#1 was paused for 70 s",
            "earlier item",
        ),
        (
            "rival-changes-other-column",
            "was delayed by 100 ms",
            "went on with step “save”",
        ),
        (
            "one-of-two-sinks-down",
            "the call to elastic (no connection), so it",
            "elastic for mailbox 2",
        ),
        (
            "attempts-never-counted",
            "(refused), again and again",
            "no service looks",
        ),
        (
            "two-selects-of-one-name",
            "waits behind event 1",
            "leaves out the select",
        ),
        (
            "next-row-after-error",
            "failed at the insert into messages",
            "went on with the update",
        ),
        ("finished-then-promoted", "Partial fix: lock rows", "stale claims"),
        (
            "retry-around-commit",
            ".1+` and no other fault: an item is lost",
            "Repair: ",
        ),
        (
            "crash-before-auto-commit",
            "why: Consumer crashed after the update",
            "only every",
        ),
        (
            "processing-row-stops-worker",
            "'processing' in the table “jobs” for job 1, and nothing undid that",
            "No known cause",
        ),
        (
            "cancel-misses-running-row",
            "run 1 has status = 'done'",
            "nothing will process it",
        ),
        (
            "status-event-not-awaited",
            "before the broker had confirmed",
            "Without that",
        ),
        ("../public-reports/368", "Admin set next_run = null", "No known cause"),
        (
            "../public-reports/341",
            "Worker found a row in the table “jobs”",
            "nothing tried again",
        ),
        ("../public-reports/372", "No known cause", "nothing undid that"),
        (
            "../public-reports/378",
            "Resume set status = 'completed'",
            "Foreach read",
        ),
        (
            "copy-without-id",
            "so Dispatcher repeated the publish",
            "remembers the id",
        ),
        (
            "stale-worker-buries",
            "Then Drainer#1 set status = 'dead'",
            "Only its memory",
        ),
        (
            "enqueued-again-at-start",
            "App ran step “reenqueue”, and another pass",
            "repeated step",
        ),
        (
            "requeue-breaks-index",
            "each poll of Healer fails at the update of jobs",
            "Without that",
        ),
        (
            "expiry-after-payment",
            "order 100 has status = 'cancelled'",
            "is in the table “orders” at the end",
        ),
        (
            "replay-changes-record",
            "acknowledged all the same",
            "had stored the same key",
        ),
        (
            "dead-letter-row-twice",
            "acknowledgement of Consumer was lost",
            "had not recorded",
        ),
        (
            "two-projectors",
            "why: The request of Projector#1 was lost",
            "Projector#2 failed at",
        ),
        (
            "booked-twice-anyway",
            "why: Another run, without any fault,",
            "why: Backend",
        ),
        ("pause-outlasts-until", "ends as “Duplicate”", "Healthy"),
        (
            "stop-during-sleep",
            "stopped during step “sleep”",
            "before step “sleep”",
        ),
        (
            "paused-worker-writes-last",
            "ran the insert into results, too",
            "Manager#2 repeated",
        ),
        ("two-marks", "set next_run_at", "set last_run_at"),
        (
            "third-mail-lost",
            "the call to mail for subscriber 3",
            "call to mail, so",
        ),
        (
            "mail-outside-promise-refused",
            "failed at the call to mail (refused)",
            "for recipient 1",
        ),
        (
            "marked-row-of-batch-lost",
            "Relay#1 crashed after marking the row",
            "still safe",
        ),
        ("retry-meets-own-row", "Worker#1 crashed", "nothing does the rest"),
        (
            "inbox-in-batch-crashes",
            "so the work was skipped",
            "went on with its work",
        ),
        (
            "../public-reports/93",
            "Api had written 'cancelled'",
            "no service looks",
        ),
        (
            "../public-reports/62",
            "Then Retention deleted the row",
            "No known cause",
        ),
        ("../public-reports/71", "set locked_at", "why: Worker#1 set locked_by"),
    ];
    assert_told("run", "offers", cases);
}

#[test]
#[ignore = "slow: make test-all"]
fn a_sentence_claims_no_more_than_the_run_shows() {
    assert_told(
        "run",
        "sentences",
        phrases(include_str!("../fixtures/sentences/phrases.tsv")),
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn a_patch_is_sound_or_withheld_or_names_its_cost() {
    assert_told(
        "repair",
        "offers",
        phrases(include_str!("../fixtures/offers/phrases.tsv")),
    );
}

fn phrases(table: &str) -> impl Iterator<Item = (&str, &str, &str)> {
    let cells = |line| <[&str; 3]>::try_from(Vec::from_iter(str::split(line, '\t'))).expect(line);
    table.lines().skip(1).map(cells).map(Into::into)
}

/// Each case is a fixture, a phrase that the command prints for it, and one that it must not print.
fn assert_told<'a>(verb: &str, folder: &str, cases: impl IntoIterator<Item = (&'a str, &'a str, &'a str)>) {
    let wrong = cases.into_iter().filter_map(|(name, right, wrong)| {
        let (_, out) = command(&[verb], &fixture(&format!("../{folder}/{name}")));
        (!out.contains(right) || out.contains(wrong)).then(|| format!("{name}: {out}"))
    });
    assert_eq!(Vec::from_iter(wrong).join("\n"), "");
}

#[test]
fn a_trace_says_which_work_has_failed() {
    let (_, out) = command(&["trace"], &text("heartbeat-refused"));
    assert!(out.contains("Worker aborts this round of `keep` at line 11"), "{out}");
    let (_, out) = command(&["trace"], &text("requeue-breaks-index"));
    assert!(
        out.contains("until 18 min; at the end it fails in line 20: refused as a duplicate"),
        "{out}"
    );
    let (_, out) = command(&["trace"], &text("../public-reports/70"));
    assert!(out.contains("is given up") && !out.contains("attempt left"), "{out}");
}

#[test]
#[ignore = "slow: make test-all"]
fn an_edit_is_offered_only_for_the_shape_that_its_sentence_names() {
    for (name, edit) in [
        ("event-log-without-relay", "mark-after-sending"),
        ("slots-are-no-inbox", "inbox-key"),
        ("receiver-asks-for-mark", "mark-after-sending"),
        ("update-is-no-mark", "mark-after-sending"),
        ("../public-reports/117", "one-transaction"),
    ] {
        let all = Vec::from_iter(offers(&text(name)).into_iter().map(|offer| offer.edits));
        assert!(!all.concat().contains(&edit), "{name}: {all:?}");
    }
}

#[test]
fn a_fault_follows_its_statement_to_the_relay() {
    let mut all = offers(&text("second-publish-lost"));
    all.retain(|offer| offer.text.contains("publish hooks (id = 'evt_1'"));
    assert!(
        !all.is_empty()
            && all
                .iter()
                .all(|offer| offer.text.contains("lose request Relay.publish-hooks.1")),
        "{all:?}"
    );
}

#[test]
fn an_offer_names_a_fault_that_the_original_survived() {
    let caveats = offers(&text("replay-without-record"))[0]
        .caveats(Language::En)
        .join(" ");
    assert!(
        caveats.contains("“Duplicate” under other faults: ") && caveats.contains("lose reply"),
        "{caveats}"
    );
    assert!(!caveats.contains("transaction stays open"), "{caveats}");
}

#[test]
fn a_claim_that_asks_for_another_state_gets_no_check() {
    let other = text("claim-without-check").replace(
        "where id = :job.id and status = 'queued'",
        "where id = :job.id and status <> 'done'",
    );
    assert_ne!(other, text("claim-without-check"));
    assert!(offers(&other).iter().all(|offer| !offer.edits.contains(&"check-claim")));
}

#[test]
fn every_claim_of_a_table_stores_its_time() {
    let offer = offers(&text("two-services-claim")).remove(0);
    assert_eq!(
        offer.text.matches("status = 'RUNNING', claimed_at = now()").count(),
        2,
        "{}",
        offer.text
    );
}

#[test]
fn repair_tells_unchecked_crash_points_from_broken_ones() {
    let (_, out) = command(&["repair"], &text("../public-reports/113"));
    assert!(
        out.contains("0 of 8 crash points hold. At 7 of the others no promise breaks"),
        "{out}"
    );
    let (_, out) = command(&["repair"], &text("../public-reports/120"));
    assert!(out.contains("the text's own run is “Duplicate”"), "{out}");
}

#[test]
fn an_upsert_of_the_same_batch_is_not_blamed_for_the_redelivery() {
    let (_, said) = command(&["run"], &text("upserts-in-one-batch"));
    assert!(said.contains("why: Meter crashed after the commit"), "{said}");
    assert!(!said.contains("set units"), "{said}");
}

#[test]
fn an_inbox_stores_no_amount() {
    let with_id = text("upserts-in-one-batch");
    let without = replaced(&with_id, "request_id = 'r1', ", "");
    let without = replaced(&without, "request_id = 'r2', ", "");
    let has_inbox = |text: &str| offers(text).iter().any(|offer| offer.edits.contains(&"inbox"));
    assert_eq!([has_inbox(&with_id), has_inbox(&without)], [true, false]);
}

#[test]
fn a_longer_wait_is_offered_for_a_slow_reply_and_not_for_a_lost_one() {
    let lost = text("timeout-taken-for-decline");
    let slow = replaced(&lost, "lose reply Saga.call-bank.1\n", "");
    let slow = replaced(&slow, "takes 2s", "takes 8s");
    let has_number = |text: &str| offers(text).iter().any(|offer| offer.edits == ["number"]);
    assert_eq!([has_number(&slow), has_number(&lost)], [true, false]);
}

#[test]
fn a_new_key_for_each_try_becomes_that_of_the_promised_item() {
    let in_variable = text("new-key-for-each-try");
    let inline = replaced(&in_variable, "    k = fresh('idem')\n", "");
    let inline = replaced(&inline, "idem_key = k", "idem_key = fresh('idem')");
    for text in [in_variable, inline] {
        let first = offers(&text).into_iter().next().expect("an offer");
        assert_eq!(first.edits, ["stable-key"]);
        assert!(
            first.after.holding == first.after.points && first.text.contains("= 'idem' || '-' || m.refund_id"),
            "{}",
            first.text
        );
    }
}

#[test]
fn no_transaction_is_offered_whose_rollback_repeats_a_count_in_another_database() {
    let all = offers(&text("delta-zeroed-first"));
    assert!(
        all.iter().all(|offer| !offer.text.contains("begin on redis")),
        "{all:?}"
    );
}

#[test]
fn a_cause_or_a_suggestion_names_only_what_has_to_do_with_the_item() {
    for (name, said, wrong) in [
        ("batch-complete-too-early", "Parent was paused", "still working with it"),
        (
            "retry-overwrites-with-zero",
            "The request of Flusher was lost",
            "nothing does the rest",
        ),
        (
            "retry-dropped-by-own-lock",
            "Scheduler deleted the row",
            "acknowledged all the same",
        ),
        (
            "callback-of-wrong-kind",
            "that met the condition of the promise",
            "had nothing with id",
        ),
        (
            "callback-of-wrong-kind",
            "Worker failed at the call",
            "without a matching entry",
        ),
        (
            "failed-refund-made-again",
            "Merchant failed at the call",
            "Cron processed it",
        ),
        (
            "credit-without-reference",
            "effect.wallet = cause.wallet",
            "effect.wallet = cause.id",
        ),
        (
            "stock-given-back-untaken",
            "promise one bus.placed for each",
            "waiting in",
        ),
    ] {
        let (_, found) = command(&["run"], &text(name));
        assert!(found.contains(said) && !found.contains(wrong), "{name}: {found}");
    }
}

#[test]
fn an_inbox_commits_also_if_the_branch_with_the_work_is_skipped() {
    let original = text("commit-inside-branch");
    let scenario = support::read(&original);
    let all = switches::switches(&original, &scenario);
    let switch = switches::find(&all, "inbox").expect("the switch");
    let inbox = switch
        .apply(&original, &scenario, "same-transaction")
        .expect("an inbox");
    let second = "  at 9s publish hooks (id = 'evt-2', topup = 't1')\nservice Api";
    let logged = "promise one app.hooklog for each stripe.hooks matching effect.event = cause.id\n";
    let (status, said) = command(&["run"], &(replaced(&inbox, "service Api", second) + logged));
    assert_eq!(status, 0, "{said}");
}

#[test]
fn a_stable_key_keeps_two_requests_about_one_order_apart() {
    let first = offers(&text("refund-with-request-id"))
        .into_iter()
        .next()
        .expect("an offer");
    assert!(
        first.text.contains("key = 'rf' || '-' || m.order_id || '-' || m.id"),
        "{}",
        first.text
    );
}

#[test]
fn a_promise_that_excuses_interrupted_work_is_not_called_impossible() {
    let excused = text("interrupted-job-excused");
    let strict = excused.split("  unless").next().expect("a promise");
    let says_so = |text: &str| command(&["repair"], text).1.contains("Nothing can give exactly once");
    assert_eq!([says_so(strict), says_so(&excused)], [true, false]);
}

#[test]
fn a_check_before_an_insert_is_no_read_that_came_too_early() {
    let two_requests = fixture("../public-reports/141");
    for text in [replaced(&two_requests, "  at 200s ask(2)\n", ""), two_requests] {
        let (_, said) = command(&["run"], &text);
        assert!(said.contains("Worker was asked to stop"), "{said}");
        assert!(!said.contains("Web ran the select"), "{said}");
    }
}

#[test]
fn an_offer_names_no_edit_that_a_later_one_has_undone() {
    let all = offers(&text("task-before-its-row"));
    assert_eq!(all[0].edits, ["outbox", "acknowledge-last", "idempotency-key"]);
    assert_eq!(all[2].edits, ["perhaps-twice", "outbox", "acknowledge-last"]);
}

#[test]
fn no_offer_locks_rows_outside_a_transaction() {
    let all = offers(&text("task-before-commit"));
    assert_eq!(all[0].edits, ["outbox"]);
    assert!(all.iter().all(|offer| !offer.text.contains("for update")), "{all:?}");
}

#[test]
fn an_offer_names_a_call_in_a_transaction_that_no_run_has_reached() {
    // The handler keeps the call out of an outbox.
    let handler = "m.order_id)\n      on error update orders set status = 'unmailed' where id = 1\n    ack m";
    let all = offers(&replaced(&text("two-services-mail"), "m.order_id)\n    ack m", handler));
    let locking = Vec::from_iter(all.iter().filter(|offer| offer.edits.contains(&"lock-rows")));
    assert!(!locking.is_empty());
    for offer in locking {
        let caveats = offer.caveats(Language::En).join(" ");
        assert!(
            caveats.contains("stays open while mail works") && !caveats.contains("committed before mail"),
            "{caveats}"
        );
    }
}

#[test]
fn no_offer_moves_the_time_of_an_input() {
    let all = offers(&text("late-return-page"));
    assert!(all.iter().all(|offer| offer.text.contains("after 5s")), "{all:?}");
}

#[test]
fn messages_are_grouped_by_the_keys_that_they_have() {
    let first = offers(&text("keys-without-groups")).remove(0);
    assert_eq!(first.edits, ["group-by-key"]);
    assert_eq!(first.text.matches("key = 'a'").count(), 3, "{}", first.text);
}

#[test]
fn no_choice_gives_up_work_that_it_does_not_name() {
    let all = offers(&text("slot-before-start"));
    let twice = all.iter().find(|offer| offer.edits.contains(&"perhaps-twice"));
    assert!(
        twice.is_some_and(|offer| !offer.edits.contains(&"mark-before-sending")),
        "{all:?}"
    );
    // The handler returns its message if no slot is free.
    assert!(
        all.iter().all(|offer| !offer.edits.contains(&"acknowledge-first")),
        "{all:?}"
    );
}

#[test]
fn an_item_is_named_by_what_identifies_it() {
    for (name, said) in [
        ("time-in-primary-key", "the call for que_job 1 twice"),
        (
            "refunds-of-one-payment",
            "gateway got 2 entries (50, 50) for 1 of the table “refunds”",
        ),
        (
            "digest-ends-at-refusal",
            "why: Worker failed at the call to smtp for user 2",
        ),
    ] {
        let (_, out) = command(&["run"], &text(name));
        assert!(out.contains(said), "{out}");
    }
}

#[test]
fn a_deleted_row_is_not_called_saved() {
    let (_, said) = command(&["run"], &text("deletion-as-cause"));
    assert!(said.contains("File 1 is deleted, but"), "{said}");
}

#[test]
fn a_message_keeps_its_name_when_it_is_moved_back() {
    let (_, said) = command(&["trace"], &text("redriven-message"));
    assert_eq!(said.matches("receives message 7 of orders").count(), 2, "{said}");
}

#[test]
fn a_receiver_without_an_acknowledgement_is_not_called_slow() {
    let (_, said) = command(&["run"], &text("never-acknowledged"));
    assert!(
        said.contains("stays unacknowledged") && !said.contains("comes too late"),
        "{said}"
    );
}

#[test]
fn a_second_input_is_no_copy() {
    let undisturbed = replaced(&text("lock-in-opposite-order"), "delay Api.commit.2 by 2s", "");
    let (_, out) = command(&["run"], &undisturbed);
    assert!(out.contains("Nothing failed in this run"), "{out}");
}
