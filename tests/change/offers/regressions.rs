//! An offer names the runs in which it does worse than its original.

use super::{SECOND_FLAW, offers};
use super::{assessed, fixture, replaced};
use crate::support;
use crashpoint::base::texts::Language;
use crashpoint::change::edits::Offer;
use crashpoint::judge::verdict::Verdict;
use crashpoint::language::edit;

/// The text with other faults, and with "one" in each promise.
fn strict(text: &str, faults: &str) -> String {
    let lines = support::read(text).faults;
    let text = lines
        .iter()
        .rev()
        .fold(text.to_owned(), |text, own| edit::remove(&text, own.line));
    format!("{text}\n{faults}\n")
        .replace("at least one", "one")
        .replace("at most one", "one")
}

fn regressions(offer: &Offer) -> Vec<String> {
    let mut all = offer.caveats(Language::En);
    all.retain(|own| own.starts_with("Worse than the original"));
    all
}

#[test]
fn an_offer_names_a_fault_under_which_only_it_fails() {
    for (report, fault, condition, words, kind) in [
        (
            "recovery-drops-recurrence",
            "lose reply Server.call-report.1",
            "if Server loses the reply to the call to report",
            "work is done twice, which the promise allows",
            "duplicate",
        ),
        (
            "double-click-refunds-twice",
            "lose reply Window.update-disputes.1",
            "if Window loses the reply to the update of disputes",
            "work is done twice",
            "duplicate",
        ),
        (
            "event-saved-before-handlers",
            "refuse App.insert-grants.1+",
            "if App always gets a refusal for the insert into grants",
            "an item is blocked",
            "blocked",
        ),
        (
            "two-payout-runs-pay",
            "lose reply Payout.claim.1",
            "if Payout#1 loses the reply to step “claim”",
            "an item is lost, which the promise allows",
            "lost",
        ),
    ] {
        let mut original = fixture(&format!("../public-reports/{report}"));
        if report == "double-click-refunds-twice" {
            original += SECOND_FLAW;
        }
        let offer = &offers(&original)[0];
        let sentence =
            format!("Worse than the original {condition}: {words}. To see it, use `{fault}` and no other fault.");
        assert!(
            regressions(offer).contains(&sentence),
            "{report}: {:?}",
            regressions(offer)
        );
        let fails = [&original, &offer.text].map(|own| {
            let (run, _) = assessed(&strict(own, fault), 10_000);
            run.findings.iter().any(|own| Verdict::Broken(own.kind).slug() == kind)
        });
        assert_eq!(fails, [false, true], "{report}");
    }
}

#[test]
fn an_offer_names_calls_that_no_promise_counts() {
    let said = regressions(&offers(&fixture("../public-reports/next-run-never-restored"))[0]).join(" ");
    assert!(
        said.contains("credits carries out more calls. To see it, use `refuse Cron.claim.1`"),
        "{said}"
    );
}

#[test]
fn an_offer_names_a_second_instance_that_only_it_suffers_from() {
    let original = "scenario T\ndatabase d\n  table jobs (id int primary key, sent boolean default false)\n  \
        insert into jobs (id) values (1)\noutside mail (id int) takes 2s\nservice Worker on d\n  every 10s\n    \
        if self = 'Worker#2' sleep 1s\n    rows = select id from jobs where not sent\n    for job in rows\n      \
        update jobs set sent = true where id = :job.id\n      call mail (id = job.id)\n\
        promise at least one mail for each d.jobs matching effect.id = cause.id\n";
    let offer = &offers(original)[0];
    let doubled = |text| support::kinds(&replaced(&strict(text, ""), "service Worker", "service Worker x2"));
    assert_eq!(doubled(original), [""; 0]);
    assert_eq!(doubled(&offer.text), ["duplicate"]);
    let said = regressions(offer).join(" ");
    assert!(
        said.contains("with two instances of Worker and no fault: work is done twice"),
        "{said}"
    );
}

#[test]
fn an_inbox_is_nowhere_worse() {
    let original = "scenario T\ndatabase d\n  table t (id int)\nbroker b\n  queue q\nservice A\n  at 0s publish q (id = 1)\n\
        service B on d\n  receive q as m\n    insert into t (id) values (:m.id)\n    ack m\n\
        promise one d.t for each b.q matching effect.id = cause.id\n";
    let offer = &offers(original)[0];
    assert_eq!((&offer.edits[..], regressions(offer)), (&["inbox"][..], Vec::new()));
}

#[test]
fn a_transaction_around_a_loop_names_the_row_that_blocks_all() {
    let said = offers(&fixture("../offers/lock-around-loop"))[0]
        .caveats(Language::En)
        .join(" ");
    assert!(
        said.contains("blocks all rows of its pass") && !said.contains("Unknown"),
        "{said}"
    );
}

#[test]
fn an_item_that_the_original_blocks_too_is_no_regression() {
    let offer = &offers(&fixture("../offers/answer-and-refusal"))[0];
    assert_eq!(regressions(offer), [""; 0]);
}
