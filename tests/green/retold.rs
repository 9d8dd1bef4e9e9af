//! Failures that are retold from public reports: what the result must say, and which change would do harm. The results are model-labelled.

use super::offers::offers;
use super::{assessed, command, fixture};
use crate::support;
use crashpoint::analysis::verdict::{self, Explainer};
use crashpoint::base::texts::Language;

fn text(name: &str) -> String {
    fixture(&format!("../offers/{name}"))
}

/// The sentence, the cause and the operator's notes of each finding.
fn said(text: &str) -> String {
    let (scenario, (assessment, trace)) = (support::read(text), assessed(text, 10_000));
    let explainer = Explainer::new(&scenario, &trace);
    let parts = assessment.findings.iter().flat_map(|finding| {
        let why = explainer.why(finding);
        [
            verdict::sentence(finding, &scenario, Language::En),
            why.conclusion(&scenario.program, Language::En),
            why.signature(finding, &scenario, Language::En),
        ]
    });
    Vec::from_iter(parts).join(" ")
}

#[test]
fn a_result_says_what_its_run_shows() {
    let wrong = [
        ("unblocking-not-reached", "state = 'blocked'", "no service looks"),
        ("release-by-key", "state = 'ACQUIRED'", "no service looks"),
        (
            "three-children-in-loop",
            "3 calls for batch 1",
            "more than once in one pass",
        ),
        ("given-up-and-kept", "still waits in the queue", "dead-letter"),
        (
            "refund-after-lost-race",
            "Medusa#2 read the table “orders” before Medusa#1",
            "will process",
        ),
        ("payout-times-out", "meets the promise for it", "caused it"),
        ("save-from-old-read", "went on with step “save”", "processes it"),
        ("refunds-share-key", "never carries out a call", "never called"),
        ("deadlock-in-called-service", "(deadlock)", "(refused)"),
        (
            "inclusive-cursor-fills-page",
            "waits behind report 1.",
            "does not get through",
        ),
        ("late-commit-of-update", "EngineSync", "the work"),
        (
            "copy-of-filtered-rows",
            "meets the promise for it",
            "has nothing for it",
        ),
        ("cache-filled-before-commit", "acted on that old read", "left out"),
        (
            "stop-before-position",
            "before the latest position was stored",
            "crashed",
        ),
        (
            "older-event-written-last",
            "so the later item came first",
            "Without that",
        ),
        ("job-waits-past-next-poll", "Scheduler", "still working"),
        ("claim-finds-itself", "makes no progress", "for the last time"),
        ("crash-during-sleep", "during step “throttle”", "before step"),
        ("delete-by-customer", "has nothing for it", "came first"),
        (
            "retry-without-limit",
            "nothing takes it when the run ends",
            "will process",
        ),
        ("finish-without-fence", "At the end", "skipped the rows"),
        (
            "reservation-shorter-than-job",
            "took over the row",
            "outside a transaction",
        ),
        ("shared-row-of-two-groups", "never reaches", "duplicate"),
        ("writer-and-poller-both-work", "Gateway ran the insert", "still meets"),
        ("reload-on-each-spend", "has a new idem_key", "still meets"),
        (
            "failed-row-requeued",
            "PayoutWorker set state = 'failed'",
            "still meets",
        ),
        ("poll-always-rolled-back", " times for the same item.", "did it again"),
        (
            "webhook-before-order",
            "Hook ran the select from orders before",
            "No known cause",
        ),
        (
            "row-read-through-handler",
            "was lost at step “fetch”",
            "no service takes",
        ),
        (
            "save-over-webhook",
            "Webhook had written 'payment_received' to the table “orders”, and then Checkout changed it",
            "No known cause",
        ),
        ("claim-without-condition", "before Worker#1 had marked it", "took over"),
        ("event-id-before-work", "Chat set event_id = 'evt_1'", "set status"),
        ("check-before-lock", "Seller", "Nothing marks"),
        (
            "ack-after-refused-confirm",
            "acknowledged all the same",
            "before the broker had confirmed",
        ),
        ("attempts-past-limit", "the promise forbids that", "nothing "),
        ("crash-behind-heartbeat", "Worker crashed", "another pass"),
        (
            "rejected-without-dead-queue",
            "Listener rejected the message in the queue “granted” for good",
            "gave the message up",
        ),
        ("cursor-ties-at-limit", "a position that has moved past", "so Connect"),
    ];
    let wrong = wrong.iter().filter_map(|(name, true_part, false_part)| {
        let found = said(&text(name));
        (!found.contains(true_part) || found.contains(false_part)).then(|| format!("{name}: {found}"))
    });
    assert_eq!(Vec::from_iter(wrong).join("\n"), "");
}

#[test]
fn the_trace_shows_no_rows_for_a_returned_number() {
    let returns = "scenario s\nservice A\n  at 0s call B.hook()\nservice B\n  handle hook() return 200\n";
    let (_, out) = command(&["trace"], returns);
    assert!(out.contains("A: call-B-hook") && !out.contains("rows"), "{out}");
}

#[test]
#[ignore = "slow: make test-all"]
fn no_offer_has_a_change_that_does_harm_to_this_design() {
    let mut wrong = Vec::new();
    for (name, harmful) in [
        ("poll-breaks-constraint", &["one-transaction"][..]),
        ("ack-on-one-branch", &["acknowledge-last"]),
        ("slow-work-behind-insert", &["inbox"]),
        ("call-behind-insert", &["inbox"]),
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
fn an_offer_names_what_its_change_costs() {
    for (name, edit, cost) in [
        ("bulk-call-fails-in-part", "resend-failed", "holds up all later work"),
        ("stop-before-position", "deduplication", "same id is dropped, too"),
        ("two-pollers-one-batch", "lock-rows", "rolls back the rows before it"),
        ("handler-without-id", "inbox", "The inbox takes address"),
    ] {
        let all = offers(&text(name));
        let offer = all.iter().find(|offer| offer.edits.contains(&edit));
        let caveats = offer.map(|offer| offer.caveats(Language::En).join(" "));
        assert!(
            caveats.as_ref().is_some_and(|own| own.contains(cost)),
            "{name}: {caveats:?}"
        );
    }
}

#[test]
fn a_shared_inbox_gets_its_consumer_in_the_check_too() {
    let all = offers(&text("shared-inbox-checked-first"));
    assert_eq!(all.first().map(|offer| &*offer.edits), Some(&["inbox-key"][..]));
}

#[test]
fn an_inbox_stores_no_other_id_than_that_of_the_message() {
    for offer in offers(&text("helper-gets-order-id")) {
        assert!(!offer.text.contains(":id::text"), "{}", offer.text);
    }
}

#[test]
fn a_queue_that_begins_to_store_its_messages_gets_acknowledgements() {
    let all = offers(&text("receiver-without-ack"));
    let stored = Vec::from_iter(all.iter().filter(|offer| offer.edits.contains(&"durable-queue")));
    assert!(
        !stored.is_empty() && stored.iter().all(|offer| offer.text.contains("ack m")),
        "{all:?}"
    );
}

#[test]
fn a_claim_is_checked_before_its_work() {
    for (name, condition) in [
        ("claim-without-condition", "where id = :job.id and locked_by is null\n"),
        ("claim-without-check", "where id = :job.id and status = 'queued'\n"),
    ] {
        let offer = offers(&text(name)).remove(0);
        let checked = format!("{condition}    if claimed > 0\n      call ");
        assert!(offer.text.contains(&checked), "{}", offer.text);
    }
}

#[test]
fn a_handler_gives_a_repeated_request_its_usual_answer() {
    let offer = offers(&text("handler-answers-200")).remove(0);
    assert!(offer.text.contains("rollback\n      return 200\n"), "{}", offer.text);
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
fn a_message_that_was_given_back_is_not_acknowledged_too() {
    let offer = offers(&text("nack-after-early-ack")).remove(0);
    assert!(
        offer.text.contains("      nack m\n      done\n    ack m\n"),
        "{}",
        offer.text
    );
}

#[test]
fn an_edit_that_only_avoids_a_pause_is_not_offered() {
    let all = offers(&text("race-behind-pause"));
    let avoiding = all.iter().find(|offer| !offer.text.contains(".created.1 for 200ms"));
    assert_eq!(avoiding.map(|offer| &offer.text), None);
}

#[test]
fn no_event_is_called_decisive_without_a_known_cause() {
    let adds = "scenario s\ndatabase d\n  table t (n int)\n  insert into t (n) values (0)\nservice A on d\n  at 1s update t set n = n + 2\npromise value (select n from t) = 1\n";
    let (_, out) = command(&["run"], adds);
    assert!(
        out.contains("No known cause") && out.contains("A: update-t") && !out.contains("decisive"),
        "{out}"
    );
}

#[test]
fn the_acknowledgement_of_the_next_message_is_no_retry() {
    let (_, out) = command(&["run"], &text("ack-of-batch-refused"));
    assert!(
        out.contains("Engine failed at the acknowledgement") && !out.contains("acknowledgement again"),
        "{out}"
    );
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
