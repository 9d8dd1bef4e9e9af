//! A known fault gets its usual cure.

use super::*;

#[test]
fn every_edit_is_tried_for_every_kind_of_finding() {
    assert_eq!(repairs(&fixture("gate")), ["lock rows"]);
    assert_eq!(repairs(&fixture("never-restarts")), [""; 0]);
    assert_eq!(repairs(&fixture("fails-for-ever")), ["inbox"]);
}

#[test]
fn the_usual_cure_is_the_first_offer() {
    for (text, expected) in [
        (text("stale-claim"), "repair reclaim"),
        (text("batch-without-inbox"), "repair inbox"),
        (text("row-that-always-fails"), "repair park-row"),
        (text("two-messages-one-id"), "repair own-id"),
        (text("publish-behind-branch"), "repair outbox"),
        (text("relay-on-rabbitmq"), "choice perhaps-twice"),
        (preset("P8").to_owned(), "repair group-by-key"),
    ] {
        assert_eq!(named(&first(&text)), expected, "{text}");
    }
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
#[ignore = "slow: make test-all"]
fn the_cure_of_the_report_comes_first() {
    for (name, edits) in [
        ("error-then-ack", &["raise-error", "safe-publish"][..]),
        ("early-inbox", &["one-transaction"]),
        ("generated-id", &["outbox"]),
        ("group-by-key", &["group-by-key"]),
        ("retry-with-same-id", &["own-id"]),
        ("async-with-result", &["await-confirmation"]),
        ("counter-in-parallel", &["lock-rows"]),
        ("lease-shorter-than-call", &["renew-lease", "idempotency-key"]),
        ("../public-reports/internal-queue-outlasts-visibility", &["fetch-one"]),
        ("retry-without-key", &["idempotency-key"]),
        ("write-in-own-handler", &["one-transaction"]),
        ("publish-before-state", &["send-after-commit"]),
        ("publish-before-commit", &["outbox", "inbox", "more-attempts"]),
        ("transaction-in-branch", &["lock-rows"]),
        ("error-swallowed-in-handler", &["raise-error"]),
        ("batch-swallows-errors", &["raise-error"]),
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
fn more_attempts_do_not_come_alone_if_they_repeat_work_without_a_fault() {
    assert_eq!(
        offers(&text("lease-ends-in-prefetch"))[0].edits,
        ["more-attempts", "fetch-one"]
    );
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
fn more_attempts_come_only_with_the_cure_of_a_failure_that_needs_no_fault() {
    let offer = with_edit(&text("job-before-commit"), "more-attempts").expect("an offer");
    assert!(offer.edits.contains(&"outbox"), "{:?}", offer.edits);
}

#[test]
#[ignore = "slow: make test-all"]
fn thirty_orders_get_the_offers_of_one_with_exact_counts() {
    let [repair, partial] = &offers(&(text("thirty-orders") + "crash after Shop.insert-orders.1\n"))[..] else {
        panic!("two offers")
    };
    assert_eq!(
        (repair.kind, &*repair.edits),
        (OfferKind::Repair, &["outbox", "inbox"][..])
    );
    // Each order is repeated by a crash after the relay's publish, and by one after the warehouse's insert.
    assert_eq!(partial.after.points - partial.after.holding, 60);
    assert!(
        partial
            .remaining
            .iter()
            .any(|own| matches!(own, Caveat::CrashPoints { points: 60, .. }))
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn four_services_do_not_use_up_the_search() {
    let (_, out) = command(&["repair"], &fixture("../offers/four-services"));
    assert!(
        out.contains("1.  Repair: outbox + inbox") && !out.contains("reached its limit"),
        "{out}"
    );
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
fn a_promise_that_excuses_interrupted_work_is_not_called_impossible() {
    let excused = text("interrupted-job-excused");
    let strict = excused.split("  unless").next().expect("a promise");
    let says_so = |text: &str| command(&["repair"], text).1.contains("Nothing can give exactly once");
    assert_eq!([says_so(strict), says_so(&excused)], [true, false]);
}

#[test]
fn a_shared_inbox_gets_its_consumer_in_the_check_too() {
    let all = offers(&text("shared-inbox-checked-first"));
    assert_eq!(
        all.first().map(|offer| &*offer.edits),
        Some(&["inbox-key", "safe-publish"][..])
    );
}

#[test]
fn an_inbox_that_commits_early_gets_one_transaction_around_all_its_work() {
    // With the report's own lease, an outage of less than a day uses up the attempts. That is a second flaw.
    let report = text("../public-reports/unfinished-marker-answers-500");
    for design in [text("early-inbox"), replaced(&report, "lease 30s", "lease 5h")] {
        let all = offers(&design);
        assert_eq!(
            Vec::from_iter(all.iter().map(named)),
            ["repair one-transaction"],
            "{design}"
        );
        assert!(all[0].text.contains("\n    commit\n    ack "), "{}", all[0].text);
    }
}
