//! Changes that would pass the promises and still do harm are not offered.

use super::*;

#[test]
#[ignore = "slow: make test-all"]
fn a_window_that_outlasts_until_is_no_repair() {
    assert_eq!(repairs(&fixture("mark-misses")), [""; 0]);
    let never_done = replaced(
        &fixture("reaper"),
        "    finish: update jobs set state = 'done' where id = :job.id\n",
        "",
    );
    let never_done = replaced(&never_done, "10 seconds", "4 minutes");
    assert!(offers(&never_done).iter().all(|offer| offer.edits != ["number"]));
}

#[test]
fn a_transaction_that_holds_by_dropping_a_write_is_not_offered() {
    assert!(
        offers(&fixture("parked-row"))
            .iter()
            .all(|offer| !offer.edits.contains(&"one-transaction"))
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn a_change_that_only_dodges_the_fault_of_the_text_is_no_repair() {
    for id in ["O17", "Q4", "wolverine-paused", "I12"] {
        assert_eq!(repairs(preset(id)), [""; 0], "{id}");
    }
}

#[test]
fn no_offer_moves_a_request_across_a_branch_that_ends_the_pass() {
    let all = offers(&text("publish-behind-branch"));
    assert!(!all.is_empty());
    for offer in all {
        let is_sending = |line: &str| line.contains("publish ship") || line.contains("insert into outbox");
        let mut before = offer.text.lines().take_while(|line| !line.contains("if not found"));
        assert!(!before.any(is_sending), "{}", offer.text);
    }
}

#[test]
fn an_inbox_drops_no_second_event_of_an_item() {
    // The promise counts only the first event, and `order_id` is the first field of both.
    let text = "scenario s\ndatabase d\n  table log (order_id int, kind text)\nbroker b\n  queue q\nservice A\n  \
        at 0s publish q (order_id = 1, kind = 'placed')\n  at 1min publish q (order_id = 1, kind = 'paid')\nservice B on d\n  \
        receive q as m\n    insert into log (order_id, kind) values (:m.order_id, :m.kind)\n    ack m\n\
        promise one d.log where kind = 'placed' for each b.q where kind = 'placed' matching effect.order_id = cause.order_id\n";
    let offer = first(text);
    assert_eq!(
        offer.text.matches("(id = fresh('message'), ").count(),
        2,
        "{}",
        offer.text
    );
    assert!(offer.text.contains("('B', :m.id::text)"), "{}", offer.text);
}

#[test]
fn a_call_leaves_through_an_outbox_before_its_handler_gets_an_inbox() {
    let all = offers(&text("call-behind-insert"));
    assert_eq!(Vec::from_iter(all.iter().map(named)), ["step outbox + inbox"]);
}

#[test]
fn a_cure_with_a_doubt_is_no_repair_and_ranks_below_the_complete_one() {
    let text = "scenario s\ndatabase d\n  table seen (id int)\n  table totals (n int)\n  insert into totals (n) values (0)\nbroker b\n  queue q\n\
        service A\n  at 0s publish q (id = 1)\nservice B on d\n  receive q as m\n    ack m\n    update totals set n = n + 1\n    \
        insert into seen (id) values (:m.id)\npromise at least one d.seen for each b.q matching effect.id = cause.id\n";
    let all = offers(text);
    assert_eq!(
        Vec::from_iter(all.iter().map(named)),
        ["repair inbox + acknowledge-last", "step acknowledge-last"]
    );
    assert!(
        all[1]
            .caveats(Language::En)
            .iter()
            .any(|own| own.starts_with("Holds, but"))
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn public_reports_get_their_cause_and_no_harmful_offer() {
    // Reports without a line do not get their decisive cause. `-`: there is no offer. `?`: the offer is not tested.
    let mut wrong = Vec::new();
    for row in include_str!("../../fixtures/public-reports/results.txt").lines() {
        let [name, said, offer] = Vec::from_iter(row.split(" | "))[..] else {
            panic!("{row}")
        };
        let text = fixture(&format!("../public-reports/{name}"));
        assert!(cause(&text).contains(said), "{name}: {}", cause(&text));
        if offer != "?" {
            let first = offers(&text).first().map_or("-".to_owned(), named);
            wrong.extend((first != offer).then(|| format!("{name}: {first} instead of {offer}")));
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn no_offer_rolls_back_the_note_of_a_failure() {
    for offer in offers(&text("failure-noted-in-handler")) {
        assert!(!offer.edits.contains(&"one-transaction"), "{}", offer.text);
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn no_offer_undoes_what_the_author_does_about_a_failure() {
    for (name, harmful) in [
        ("saga-without-transaction", &["one-transaction"][..]),
        ("attempts-counted-first", &["one-transaction", "mark-after-sending"]),
        ("own-error-handler", &["park-row"]),
        ("../public-reports/slow-start-requeued", &["mark-after-sending"]),
        ("open-job-checked-first", &["unique-index"]),
        ("lock-row-around-call", &["outbox"]),
        ("insert-after-broker-transaction", &["one-transaction"]),
        ("claim-counts-attempts", &["one-transaction"]),
        ("failure-noted-then-raised", &["one-transaction"]),
    ] {
        for offer in offers(&text(name)) {
            assert!(!offer.edits.iter().any(|edit| harmful.contains(edit)), "{}", offer.text);
        }
    }
}

#[test]
fn no_partial_fix_breaks_the_own_run_more_often() {
    let original = text("receiver-stopped-past-expiry");
    let (found, before) = (offers(&original), support::kinds(&original).len());
    assert!(!found.is_empty());
    for offer in found {
        assert!(support::kinds(&offer.text).len() <= before, "{}", offer.text);
    }
}

/// Fixtures, each with an edit that it must not get.
pub const FORBIDDEN: &[(&str, &str)] = &[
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
    ("../public-reports/error-releases-refund-reservation", "stable-key"),
    // Nobody can make a provider send its receipt later.
    ("../public-reports/receipt-before-provider-id", "number"),
    // The watchdog would not see the reservation.
    ("../public-reports/watchdog-acts-on-old-read", "lock-rows"),
    // The limit of attempts would never be reached.
    ("../public-reports/circuit-breaker-uses-attempts", "raise-error"),
    // The failure returns when the fault lasts longer.
    ("webhooks-reordered", "outbox"),
    ("mark-with-subselect", "mark-after-sending"),
    ("publish-behind-mail", "mark-after-sending"),
    ("poller-calls-in-transaction", "send-after-commit"),
    ("sequence-from-maximum", "unique-index"),
    ("error-at-one-recipient", "raise-error"),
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
    // The record that failed would be acknowledged at its next delivery.
    ("batch-inbox-loses", "inbox"),
    // The request would leave its lock.
    ("no-key-update", "mark-after-sending"),
    ("outbox-renamed", "outbox"),
];

#[test]
#[ignore = "slow: make test-all"]
fn a_change_that_does_harm_is_not_offered() {
    for (name, edit) in FORBIDDEN {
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
fn no_offer_puts_a_request_behind_the_mark_of_its_success() {
    let offer = with_edit(&text("call-before-finished"), "perhaps-never").expect("a choice");
    let [call, mark] = ["call docker", "finish:"].map(|line| offer.text.find(line).expect(line));
    assert!(call < mark, "{}", offer.text);
}

#[test]
fn a_key_alone_is_no_offer_for_a_call_that_is_repeated_without_any_fault() {
    let is_key_alone = |text: &str| offers(text).iter().any(|offer| offer.edits == ["idempotency-key"]);
    assert!(!is_key_alone(&fixture("../public-reports/claim-in-with-takes-no-lock")));
    let after_crash = "scenario T\nbroker b\n  queue q\noutside bank (id int)\nservice A\n  at 0s publish q (id = 1)\n\
        service B\n  receive q as m\n    call bank (id = m.id)\n    ack m\npromise one bank for each b.q matching effect.id = cause.id";
    assert!(is_key_alone(after_crash));
}

#[test]
fn no_partial_fix_rebuilds_a_block_together_with_another_change() {
    for offer in offers(&fixture("../public-reports/callback-before-all-children")) {
        assert!(
            offer.edits.len() == 1 || !offer.edits.contains(&"outbox"),
            "{:?}",
            offer.edits
        );
    }
}

#[test]
fn no_offer_changes_the_interval_of_a_poll() {
    let original = text("poll-before-disabling");
    let said = command(&["repair"], &original).1;
    assert!(said.contains("Tried: ") && !said.contains("Interval of"), "{said}");
}

#[test]
fn no_offer_lets_messages_expire() {
    let said = command(&["repair"], &text("never-flushed-acks")).1;
    assert!(said.contains("Tried: ") && !said.contains("expires"), "{said}");
}

#[test]
fn a_time_limit_is_not_made_shorter() {
    let all = offers(&fixture("../public-reports/lock-expires-with-timeout"));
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
#[ignore = "slow: make test-all"]
fn an_edit_is_offered_only_for_the_shape_that_its_sentence_names() {
    for (name, edit) in [
        ("event-log-without-relay", "mark-after-sending"),
        ("slots-are-no-inbox", "inbox-key"),
        ("receiver-asks-for-mark", "mark-after-sending"),
        ("update-is-no-mark", "mark-after-sending"),
    ] {
        let all = Vec::from_iter(offers(&text(name)).into_iter().map(|offer| offer.edits));
        assert!(!all.concat().contains(&edit), "{name}: {all:?}");
    }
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
fn an_inbox_stores_no_amount() {
    let with_id = text("upserts-in-one-batch");
    let without = replaced(&with_id, "request_id = 'r1', ", "");
    let without = replaced(&without, "request_id = 'r2', ", "");
    for (design, id) in [(with_id, ".request_id::text"), (without, ".id::text")] {
        let text = with_edit(&design, "inbox").expect("an inbox").text;
        assert!(text.contains(id), "{text}");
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
fn no_offer_locks_rows_outside_a_transaction() {
    let all = offers(&text("task-before-commit"));
    assert_eq!(all[0].edits, ["outbox"]);
    assert!(all.iter().all(|offer| !offer.text.contains("for update")), "{all:?}");
}

#[test]
fn no_offer_moves_the_time_of_an_input() {
    let all = offers(&text("late-return-page"));
    assert!(all.iter().all(|offer| offer.text.contains("after 5s")), "{all:?}");
}

#[test]
fn no_choice_gives_up_work_that_it_does_not_name() {
    let all = offers(&first(&text("slot-before-start")).text.replace(" unique", ""));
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
#[ignore = "slow: make test-all"]
fn no_offer_has_a_change_that_does_harm_to_this_design() {
    let mut wrong = Vec::new();
    for (name, harmful) in [
        ("poll-breaks-constraint", &["one-transaction"][..]),
        ("ack-on-one-branch", &["acknowledge-last"]),
        ("slow-work-behind-insert", &["inbox"]),
        ("payout-times-out", &["send-after-commit", "reclaim"]),
        ("lock-row-and-mark", &["mark-after-sending", "mark-before-sending"]),
        ("failure-counted-in-handler", &["outbox"]),
        ("duplicate-swallowed", &["outbox", "one-transaction"]),
        ("failures-collected-in-batch", &["acknowledge-each"]),
        ("refund-in-handler", &["one-transaction"]),
        ("retry-by-nack", &["inbox"]),
        ("backoff-in-handler", &["one-transaction", "lock-rows"]),
        ("failed-rows-pile-up", &["delete-processed"]),
        ("poller-calls-handler", &["inbox"]),
        ("claim-before-slow-work", &["one-transaction"]),
        ("lock-of-two-services", &["inbox-key"]),
        ("reload-on-each-spend", &["number"]),
    ] {
        let mut found = offers(&text(name));
        found.retain(|offer| offer.edits.iter().any(|edit| harmful.contains(edit)));
        wrong.extend(
            found
                .iter()
                .map(|offer| format!("{name}: {:?} {}", offer.edits, offer.sentence(Language::En))),
        );
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
#[ignore = "slow: make test-all"]
fn an_outbox_that_mends_a_crash_does_not_hide_the_race_of_another_service() {
    let offer = with_edit(&text("pause-of-one-instance"), "outbox").expect("an offer");
    assert_eq!(support::kinds(&offer.text), ["wrong value"]);
}

#[test]
#[ignore = "slow: make test-all"]
fn a_message_that_follows_a_call_gets_no_relay_of_its_own() {
    let all = offers(&text("call-then-publish"));
    assert!(all.iter().any(|offer| offer.edits.contains(&"outbox")));
    for offer in all {
        assert!(!offer.text.contains("outbox2"), "{}", offer.text);
    }
}

#[test]
fn an_inbox_stores_no_other_id_than_that_of_the_message() {
    for offer in offers(&text("helper-gets-order-id")) {
        assert!(!offer.text.contains(":id::text"), "{}", offer.text);
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn no_offer_publishes_a_row_that_its_receiver_cannot_see_yet() {
    let (_, out) = command(&["repair"], &text("sweeper-publishes"));
    assert!(
        out.contains("1.  ") && !out.contains("every 30s\n    +     begin"),
        "{out}"
    );
    assert!(
        out.contains("Lost. 5 of 15 crash points hold. That is the worst result; the text's own run is “Duplicate”."),
        "{out}"
    );
}

#[test]
fn an_edit_that_only_avoids_a_pause_is_not_offered() {
    let all = offers(&text("race-behind-pause"));
    let avoiding = all.iter().find(|offer| !offer.text.contains(".created.1 for 200ms"));
    assert_eq!(avoiding.map(|offer| &offer.text), None);
}

#[test]
fn an_edit_is_not_tried_where_it_would_skip_work() {
    for (name, edit) in [
        ("batch-acked-as-a-whole", "stop the batch"),
        ("commit-with-early-exit", "commit after the work"),
        ("work-behind-insert-branch", "unique index"),
    ] {
        let (_, out) = command(&["repair"], &text(name));
        assert!(out.contains("Tried: ") && !out.contains(edit), "{out}");
    }
}

#[test]
fn a_transaction_that_only_shifts_a_race_is_no_repair() {
    assert!(!repairs(&text("race-only-shifted")).contains(&"one transaction".to_owned()));
}
