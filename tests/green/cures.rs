//! Offers for code as it is written in real systems: the usual cure, no harm, and the true cause. The results are model-labelled.

use super::offers::offers;
use super::{assessed, command, fixture, preset, replaced};
use crate::support;
use crashpoint::analysis::edits::{Offer, OfferKind};
use crashpoint::analysis::verdict::Explainer;
use crashpoint::base::texts::Language;

fn text(name: &str) -> String {
    fixture(&format!("../offers/{name}"))
}

fn cause(text: &str) -> String {
    let (scenario, (assessment, trace)) = (support::read(text), assessed(text, 10_000));
    let explainer = Explainer::new(&scenario, &trace);
    let why = assessment
        .findings
        .first()
        .map_or_else(|| explainer.why_healthy(), |worst| explainer.why(worst));
    why.conclusion(&scenario.program, Language::En)
}

fn named(offer: &Offer) -> String {
    format!("{} {}", offer.kind.name(), offer.edits.join(" + "))
}

fn first(text: &str) -> Offer {
    offers(text)
        .into_iter()
        .next()
        .unwrap_or_else(|| panic!("no offer for\n{text}"))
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
fn the_usual_cure_is_the_first_offer() {
    for (text, expected) in [
        (text("stale-claim"), "repair reclaim"),
        (text("batch-without-inbox"), "repair inbox"),
        (text("row-that-always-fails"), "repair park-row"),
        (text("two-messages-one-id"), "repair own-id"),
        (text("publish-behind-branch"), "repair outbox"),
        (text("relay-on-rabbitmq"), "step receiver-inbox"),
        (preset("P8").to_owned(), "repair group-by-key"),
    ] {
        assert_eq!(named(&first(&text)), expected, "{text}");
    }
}

#[test]
fn a_message_that_fails_is_given_back_without_its_batch() {
    let text = replaced(
        &text("batch-without-inbox"),
        "      insert",
        "      if r.id = 0 fail\n      insert",
    );
    let text = replaced(&text, "  at 0s", "  at 0s publish work (id = 0)\n  at 0s");
    let text = replaced(
        &replaced(&text, "queue work", "queue work attempts 2 drop"),
        "batch 10",
        "batch 10 within 1s",
    );
    let text = replaced(
        &text,
        "promise one app.results for each bus.work",
        "promise at least one app.results for each bus.work where id > 0",
    );
    let all = offers(&text);
    assert!(
        all.iter()
            .any(|offer| offer.edits.contains(&"acknowledge-each") && offer.text.contains("nack r")),
        "{all:?}"
    );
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
fn an_acknowledgement_stays_in_its_transaction() {
    let offer = first(&text("ack-in-one-branch"));
    assert_eq!(named(&offer), "repair acknowledge-last");
    assert!(
        offer.text.contains("\n    ack m\n    commit on bus\n"),
        "{}",
        offer.text
    );
}

#[test]
fn an_inbox_stores_the_id_of_the_message_and_says_when_it_has_none() {
    let original = text("partition-key-beside-event-id");
    let all = offers(&original);
    assert_eq!(
        Vec::from_iter(all.iter().map(named)),
        ["step receiver-inbox", "choice perhaps-twice"]
    );
    assert!(all[0].text.contains(":m.event_id::text"), "{}", all[0].text);
    let is_warned = |offer: &Offer| {
        offer
            .caveats(Language::En)
            .iter()
            .any(|own| own.starts_with("The inbox takes number for the id"))
    };
    let other = first(&replaced(
        &original,
        ", event_id = r",
        ", entity = r.entity, number = r",
    ));
    assert!(other.text.contains(":m.number::text"), "{}", other.text);
    assert_eq!((is_warned(&all[0]), is_warned(&other)), (false, true));
}

#[test]
fn a_lock_during_slow_work_says_how_long_it_is_held() {
    let caveats = first(&text("job-not-added-again")).caveats(Language::En);
    assert!(
        caveats
            .iter()
            .any(|own| own.contains("holds its row locks for up to 10 min,")),
        "{caveats:?}"
    );
}

#[test]
fn no_switch_is_offered_and_the_remark_says_what_was_tried() {
    assert_eq!(offers(&text("paused-in-memory")), []);
    let said = command(&["repair"], &text("paused-in-memory")).1;
    assert!(said.contains("Tried: ") && said.contains("inbox"), "{said}");
    for name in ["relay-on-rabbitmq", "partition-key-beside-event-id"] {
        let broker = |text: &str| text.lines().find(|line| line.starts_with("broker")).map(str::to_owned);
        assert!(
            offers(&text(name))
                .iter()
                .all(|offer| broker(&offer.text) == broker(&text(name)))
        );
    }
}

#[test]
fn an_inbox_that_would_drop_a_second_event_is_not_offered() {
    // The promise counts only the first event, and `order_id` is the first field of both.
    let text = "scenario s\ndatabase d\n  table log (order_id int, kind text)\nbroker b\n  queue q\nservice A\n  \
        at 0s publish q (order_id = 1, kind = 'placed')\n  at 1min publish q (order_id = 1, kind = 'paid')\nservice B on d\n  \
        receive q as m\n    insert into log (order_id, kind) values (:m.order_id, :m.kind)\n    ack m\n\
        promise one d.log where kind = 'placed' for each b.q where kind = 'placed' matching effect.order_id = cause.order_id\n";
    let has_inbox = |text: &str| offers(text).iter().any(|offer| offer.edits == ["inbox"]);
    assert!(!has_inbox(text));
    assert!(has_inbox(&replaced(
        text,
        "order_id = 1, kind = 'paid'",
        "order_id = 2, kind = 'paid'"
    )));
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
fn idle_polls_do_not_use_up_the_search() {
    let often = text("poll-each-second");
    let names = |text: &str| {
        Vec::from_iter(
            offers(text)
                .iter()
                .filter(|own| own.kind == OfferKind::Choice)
                .map(named),
        )
    };
    assert_eq!(names(&often).len(), 2);
    assert_eq!(names(&often), names(&replaced(&often, "every 1s", "every 1min")));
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
fn public_reports_get_their_cause_and_no_harmful_offer() {
    // Reports without a line do not get their decisive cause. `-`: there is no offer. `?`: the offer is not tested.
    let mut wrong = Vec::new();
    for row in include_str!("../fixtures/public-reports/results.txt").lines() {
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
#[ignore = "slow: make test-all"]
fn no_offer_undoes_what_the_author_does_about_a_failure() {
    for (name, harmful) in [
        ("saga-without-transaction", &["one-transaction"][..]),
        ("attempts-counted-first", &["one-transaction", "mark-after-sending"]),
        ("own-error-handler", &["park-row"]),
        ("../public-reports/24", &["mark-after-sending"]),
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

#[test]
fn an_offer_has_the_doubts_that_compare_with_a_sound_run() {
    let caveats = |name| first(&text(name)).caveats(Language::En).join(" ");
    let gap = caveats("claim-with-unpromised-call");
    assert!(gap.contains("renderer gets 2 calls instead of 1"), "{gap}");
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
fn an_outbox_for_a_call_keeps_the_order_of_calls_and_names_its_price() {
    let offer = first(&text("call-before-save"));
    let caveats = offer.caveats(Language::En).join(" ");
    assert!(caveats.contains("committed before psp is called"), "{caveats}");
    for offer in offers(&text("two-calls-in-order")) {
        let (_, out) = command(&["trace"], &replaced(&offer.text, "down crm at 0s for 2min", ""));
        assert!(
            out.find("call-mail").expect("a mail") < out.find("call-crm").expect("a call"),
            "{}",
            offer.text
        );
    }
}

#[test]
fn a_line_at_the_end_of_a_block_is_not_shown_as_its_first() {
    let old = "service S\n  receive q batch 2 as ms\n    for m in ms\n      sleep 1s\n";
    let lines = crashpoint::analysis::edits::difference(old, &format!("{old}    ack ms\n"));
    let lines = Vec::from_iter(lines.iter().map(|line| line.text.trim()));
    assert_eq!(lines, ["service S", "receive q batch 2 as ms", "…", "ack ms"]);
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
            "../public-reports/24",
            "Web checked the table “jobs” before the first attempt had committed",
            "another pass of Runner",
        ),
        (
            "../public-reports/30",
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
            "2 entries in the outbox meet the condition",
            "has 2 entries",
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
