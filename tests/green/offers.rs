//! An offer holds for the reason that it gives, and no known cure is left untried.

use super::{command, fixture, preset, replaced};
use crate::support;
use crashpoint::analysis::edits::switches;
use crashpoint::analysis::edits::{Caveat, Offer, OfferKind, OfferSearch};
use crashpoint::base::texts::Language;

pub fn offers(text: &str) -> Vec<Offer> {
    let mut search = OfferSearch::new(text, &support::read(text));
    while !search.advance(u64::MAX) {}
    search.into_offers()
}

fn repairs(text: &str) -> Vec<String> {
    let repairs = offers(text).into_iter().filter(|offer| offer.kind == OfferKind::Repair);
    repairs.map(|offer| offer.name(Language::En)).collect()
}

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
fn a_transaction_around_a_call_says_so_and_ranks_below_a_key() {
    let text = "scenario s\ndatabase d\n  table jobs (id int primary key, done boolean default false)\n  insert into jobs (id) values (1)\n\
        outside bank (job int) takes 10min\nservice Worker x2 on d\n  every 1min\n    job = select id from jobs where not done\n    \
        if not job done\n    call bank (job = job.id)\n    update jobs set done = true where id = :job.id\n\
        promise one bank for each d.jobs matching effect.job = cause.id\n";
    let (one_worker, mut seen) = (replaced(&fixture("long-call"), "mail", "bank"), 0);
    for text in [text, &one_worker, &fixture("long-call")] {
        let all = offers(text);
        let key = all.iter().position(|offer| offer.edits == ["idempotency-key"]);
        for (index, offer) in all.iter().enumerate() {
            let is_spanning = |(before, after): (&str, &str)| {
                before.contains("begin") && !before.contains("commit") && after.contains("commit")
            };
            let spans = offer.text.split_once("    call ").is_some_and(is_spanning);
            let says = offer
                .remaining
                .iter()
                .any(|caveat| matches!(caveat, Caveat::CallInTransaction(_)));
            assert_eq!(says, spans, "{}", offer.text);
            assert!(!spans || key.is_none_or(|key| key < index), "{:?}", offer.edits);
            seen += usize::from(spans);
        }
    }
    assert!(seen > 0);
}

#[test]
fn every_edit_is_tried_for_every_kind_of_finding() {
    assert_eq!(repairs(&fixture("gate")), ["lock rows"]);
    assert_eq!(repairs(&fixture("never-restarts")), [""; 0]);
    assert_eq!(repairs(&fixture("fails-for-ever")), ["inbox"]);
}

#[test]
fn a_number_is_tried_as_a_cure() {
    let text = "scenario s\nbroker b\n  queue q expires 10s drop\ndatabase d\n  table done (id int primary key)\nservice A\n  at 0s publish q (id = 1)\n\
        service B on d from 20s\n  receive q as m\n    insert into done (id) values (:m.id) on conflict do nothing\n    ack m\n\
        promise one d.done for each b.q matching effect.id = cause.id\n";
    let all = offers(text);
    assert_eq!((all[0].kind, &*all[0].edits), (OfferKind::Step, &["number"][..]));
    assert!(
        [Caveat::LongerFaults, Caveat::NoExactBorder]
            .iter()
            .all(|caveat| all[0].remaining.contains(caveat))
    );
    assert_eq!(command(&["sweep"], &all[0].text).0, 0);
}

#[test]
#[ignore = "slow: make test-all"]
fn a_change_that_only_dodges_the_fault_of_the_text_is_no_repair() {
    for id in ["O17", "Q4", "wolverine-paused", "I12"] {
        assert_eq!(repairs(preset(id)), [""; 0], "{id}");
    }
}

#[test]
fn a_consumer_that_repeats_work_gets_the_inbox_of_the_switch() {
    // The word in the name of the table does not make it an inbox.
    let text = "scenario s\nbroker b\n  queue q\ndatabase d\n  table inbox_mails (id int)\nservice A\n  at 0s publish q (id = 1)\n\
        service B on d\n  receive q as m\n    insert into inbox_mails (id) values (:m.id)\n    ack m\n\
        promise one d.inbox_mails for each b.q matching effect.id = cause.id\n";
    let first = &offers(text)[0];
    assert_eq!(first.edits, ["inbox"]);
    let all = switches::switches(&first.text, &support::read(&first.text));
    assert_eq!(
        switches::find(&all, "inbox").expect("the switch").current().name(),
        "same-transaction"
    );
}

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
