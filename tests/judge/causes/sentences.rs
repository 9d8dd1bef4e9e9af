//! A result says what its run shows, and no more. The expected words are model-labelled.

use crate::support;
use crate::texts::*;
use crashpoint::base::texts::Language;
use crashpoint::judge::verdict::{self};
use crashpoint::judge::why::Explainer;

#[test]
fn advice_says_when_the_product_would_ignore_it() {
    let text = "scenario s\nbroker bus like artemis\n  queue events redelivery delay 30s\n";
    assert!(command(&["run"], text).1.contains("leave `like artemis` out"));
    assert!(
        command(&["run"], &replaced(text, " like artemis", ""))
            .1
            .contains("The nearest is `nack m after 5s`.\n")
    );
}

#[test]
fn the_cause_is_true_and_names_the_other_item() {
    for (name, said) in [
        ("insert-of-empty-select", "Nothing failed in this run."),
        ("nack-until-dropped", "Consumer answered a message with `nack`"),
        (
            "refused-publish-after-delete",
            "Orders found no matching row in the table “orders”",
        ),
        ("refused-publish-after-delete", "Orders deleted the row"),
        ("claim-in-with", "Worker crashed after the update of jobs"),
        ("cursor-not-moved", "The row was still safe in the table “events”"),
        ("row-that-always-fails", "The item waits behind"),
        (
            "job-not-added-again",
            "the table “jobs” already had a row with the same key",
        ),
        ("two-messages-one-id", "Both messages have the id 'a'."),
    ] {
        let found = cause(&text(name));
        assert!(found.contains(said), "{name}: {found}");
    }
}

#[test]
fn each_spelling_of_a_claim_has_the_same_cause() {
    const NEXT: &str = "select id from jobs where state = 'new' limit 1 for update skip locked";
    let set = "set state = 'active'";
    let spellings = [
        format!("update jobs j {set} where id = ({NEXT})"),
        format!("update jobs j {set} where id in ({NEXT})"),
        format!("update jobs j {set} from ({NEXT}) next where j.id = next.id"),
        format!("with next as ({NEXT}) update jobs j {set} from next where j.id = next.id"),
        format!("with next as ({NEXT}) update jobs j {set} where id in (select id from next)"),
    ];
    for (name, said) in [
        ("claim-from-with", "Supervisor set state = 'new'"),
        (
            "claim-never-released",
            "Worker set state = 'active' in the table “jobs”, and no service looks for such rows.",
        ),
    ] {
        let original = text(name);
        let (before, rest) = original.split_once("job = ").expect("a claim");
        let (_, behind) = rest.split_once("\n    if job").expect("its test");
        let causes = spellings
            .each_ref()
            .map(|claim| cause(&format!("{before}job = {claim} returning j.*\n    if job{behind}")));
        assert!(cause(&original).contains(said), "{}", cause(&original));
        assert!(
            causes.iter().all(|own| *own == causes[0] && own.contains(said)),
            "{causes:#?}"
        );
    }
}

#[test]
fn a_promised_value_without_a_table_of_its_own_is_explained() {
    let design = "scenario s\ndatabase d\n  table t (id int)\nservice A on d\n  at 0s insert into t (id) values (1)\n";
    for select in ["1", "n from (select id as n from t) x", "(select count(*) from t)"] {
        let text = format!("{design}promise value (select {select}) = 2\n");
        assert_eq!(command(&["run"], &text).0, 1, "{select}");
    }
    assert_eq!(
        command(
            &["run"],
            "scenario s\ndatabase d\nservice A on d\n  start sleep 1s\npromise value (select 1) = 2\n"
        )
        .0,
        1
    );
}

#[test]
fn skipped_polls_give_the_trace_of_executed_ones() {
    let skipped = text("poll-each-second") + "crash after Worker.call-mail.1 restart 5s\n";
    // A poll that reads the clock is always executed.
    let executed = replaced(&skipped, "if not j done", "if now() is null or not j done");
    let [skipped, executed] = [skipped, executed].map(|text| assessed(&text, 100_000).1);
    assert_eq!(skipped.canonical(), executed.canonical());
    assert!(
        skipped.cost() * 5 < executed.cost(),
        "{} {}",
        skipped.cost(),
        executed.cost()
    );
}

#[test]
fn a_party_with_a_hyphen_keeps_its_name_in_a_cause() {
    let crashed = text("failure-noted-in-handler").replace("\npromise", "\ncrash before Worker.call-mail-api\npromise");
    assert!(cause(&crashed).contains("the call to mail-api"), "{}", cause(&crashed));
}

#[test]
fn a_cause_tells_what_happened_and_no_more() {
    for (name, said, not_said) in [
        (
            "refused-nack-after-pause",
            "was paused when the visibility timeout",
            "returned to the queue",
        ),
        (
            "three-attempts-in-outage",
            "(no connection) 3 times, and then nothing",
            "nothing ever tried",
        ),
        ("cache-overwritten-later", "Api#1 crashed", "still safe"),
        ("saga-loses-reply", "nothing does the rest", "went on"),
        (
            "task-sent-before-commit",
            "before the row in the table “exports” was committed",
            "crashed",
        ),
        ("killed-in-sleep", "during step “sleep”", "before step"),
        ("claim-counts-attempts", "attempts", "status = 'queued'"),
        ("two-pollers-without-claim", "before Cron#1 had marked it", "took over"),
        ("call-refused-for-good", "failed at the call to psp", "still waits"),
        (
            "coupon-redeemed-twice",
            "both looked in the table “coupons”",
            "Nothing deletes",
        ),
    ] {
        let found = cause(&text(name));
        assert!(found.contains(said) && !found.contains(not_said), "{name}: {found}");
    }
}

#[test]
fn a_suggested_promise_holds_without_the_faults_of_the_text() {
    let (_, out) = command(&["run"], &text("cursor-marked-first"));
    assert!(
        out.contains("Healthy") && !out.contains("promise at most 1 hook"),
        "{out}"
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn no_finding_invents_a_row_a_wait_or_a_missing_acknowledgement() {
    for (name, said, not_said) in [
        (
            "job-moved-between-tables",
            "“finished_jobs” has nothing",
            "“live_jobs” has 1",
        ),
        ("stale-count-written-back", "Sync 1 is still in", "does not acknowledge"),
        (
            "../public-reports/slow-start-requeued",
            "Web checked the table “jobs” before the first attempt had committed",
            "another pass of Runner",
        ),
        (
            "../public-reports/expired-job-deletes-other-lock",
            "counts 2 entries in exporter",
            "the call for job 2 twice",
        ),
        (
            "event-for-each-status",
            "never gets what the promise asks",
            "has nothing with order_id",
        ),
        (
            "stock-below-zero-once",
            "had a change in the table “stock”",
            "is still in",
        ),
        ("counter-changed-six-times", "counts 6 changes", "has 6 entries"),
        (
            "unsent-rows-limited",
            "the outbox has 2 entries where not sent",
            "has 2 entries;",
        ),
        ("seat-booked-by-two", "Growth", "each attempt"),
        ("delete-not-passed-on", "Wrong value", "before it was processed"),
        (
            "queue-agrees-after-expiry",
            "The queue “jobs” got 3",
            "the queue “jobs” has 3",
        ),
        (
            "pages-by-offset",
            "the offset of that statement skips it",
            "waits behind",
        ),
    ] {
        let (_, out) = command(&["run"], &text(name));
        assert!(out.contains(said) && !out.contains(not_said), "{name}: {out}");
    }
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
fn a_count_of_changes_says_that_it_is_filtered() {
    let text = "scenario T\ndatabase d\n  table t (id int)\nservice A on d\n  at 0s insert into t (id) values (1)\n\
        promise no d.t.changes where change = 'delete'";
    let (_, said) = command(&["run"], text);
    assert!(said.contains("0 changes of t where change = 'delete'"), "{said}");
}

#[test]
#[ignore = "slow: make test-all"]
fn a_run_is_told_as_it_happened() {
    let cases = [
        (
            "../public-reports/reaper-fails-queued-job",
            "Reaper set status = 'failed'",
            "before it was processed",
        ),
        (
            "../public-reports/daily-marker-written-last",
            "set day = 1",
            "“settings” for invoice",
        ),
        (
            "../public-reports/recorded-before-handler",
            "committed the row",
            "Without that, this does not happen",
        ),
        (
            "../public-reports/recovery-drops-recurrence",
            "can be repeated after a crash",
            "No known cause",
        ),
        (
            "../public-reports/final-flush-hides-failure",
            "can hold up the later ones",
            "No known cause",
        ),
        (
            "../public-reports/duplicate-dispatches-again",
            "a second time",
            "did not recognise",
        ),
        ("job-with-successor", "The reply to Server was lost", "still safe"),
        (
            "../public-reports/skip-locked-reorders-entity",
            "Relay#2 skipped the rows",
            "so the later item came first",
        ),
        (
            "../public-reports/simultaneous-refund-requests",
            "both looked in the table “refunds”",
            "read the row in the table “orders”",
        ),
        (
            "../public-reports/listener-error-swallowed",
            "Repair: pass the error on",
            "Tried: ",
        ),
        (
            "../public-reports/two-customers-created",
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
            "an item is lost. To see it, use `refuse Agent.update-fts.1+`",
            "Repair: one transaction",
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
        (
            "../public-reports/profile-clears-next-run",
            "Admin set next_run = null",
            "No known cause",
        ),
        (
            "../public-reports/digest-merges-into-itself",
            "Worker found a row in the table “jobs”",
            "nothing tried again",
        ),
        (
            "../public-reports/trigger-dropped-during-pass",
            "No known cause",
            "nothing undid that",
        ),
        (
            "../public-reports/finalizer-ignores-running",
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
            "The duplicate was skipped",
            "went on with its work",
        ),
        (
            "../public-reports/final-update-overwrites-cancel",
            "Api had written 'cancelled'",
            "no service looks",
        ),
        (
            "../public-reports/retention-deletes-unsent-mail",
            "Then Retention deleted the row",
            "No known cause",
        ),
        (
            "../public-reports/killed-worker-leaves-lock",
            "set locked_at",
            "why: Worker#1 set locked_by",
        ),
    ];
    assert_told("run", "offers", cases);
}

#[test]
#[ignore = "slow: make test-all"]
fn a_sentence_claims_no_more_than_the_run_shows() {
    assert_told(
        "run",
        "sentences",
        phrases(include_str!("../../fixtures/sentences/phrases.tsv")),
    );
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
    let (_, out) = command(&["trace"], &text("../public-reports/transient-error-rejected"));
    assert!(out.contains("is given up") && !out.contains("attempt left"), "{out}");
}

#[test]
fn an_upsert_of_the_same_batch_is_not_blamed_for_the_redelivery() {
    let (_, said) = command(&["run"], &text("upserts-in-one-batch"));
    assert!(said.contains("why: Meter crashed after the commit"), "{said}");
    assert!(!said.contains("set units"), "{said}");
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
#[ignore = "slow: make test-all"]
fn a_check_before_an_insert_is_no_read_that_came_too_early() {
    let two_requests = fixture("../public-reports/job-outlasts-grace");
    for text in [replaced(&two_requests, "  at 200s ask(2)\n", ""), two_requests] {
        let (_, said) = command(&["run"], &text);
        assert!(said.contains("Worker was asked to stop"), "{said}");
        assert!(!said.contains("Web ran the select"), "{said}");
    }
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
