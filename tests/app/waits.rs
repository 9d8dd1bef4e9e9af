//! Bounds the work of large and endless texts by the meter, which is the same on every machine.

use super::generated_systems::opened;
use super::*;
use crashpoint::app::core::slices::{SLICE, WorkMeter};
use crashpoint::app::result::{AdviceAction, ResultMessage};
use crashpoint::change::edits::{Offer, OfferSearch};
use crashpoint::export::share::AnswerTask;

const SLOW_FIX: &str = include_str!("../fixtures/waits/slow-fix.crash");
const LEASE_TOKEN: &str = include_str!("../fixtures/waits/lease-token.crash");
const GROWTH: &str = include_str!("../fixtures/waits/growth-base.crash");
const HEARTBEAT: &str = include_str!("../fixtures/waits/heartbeat.crash");
const NO_ACK: &str = include_str!("../fixtures/waits/sqs-no-ack.crash");
const SLOW_CALL: &str = include_str!("../fixtures/waits/sqs-slow-call.crash");
const SPRING: &str = include_str!("../fixtures/size/spring-kafka-stripe.crash");

#[track_caller]
fn within<T>(work_max: u64, work: impl FnOnce() -> T) -> T {
    let meter = WorkMeter::start();
    let result = work();
    println!("{}: {} of {work_max}", std::panic::Location::caller(), meter.spent());
    assert!(
        (1..=work_max).contains(&meter.spent()),
        "{} of {work_max}",
        meter.spent()
    );
    result
}

fn offers(text: &str) -> Vec<Offer> {
    let mut search = OfferSearch::new(text, &crashpoint::language::parse(text).expect("a scenario"));
    while !search.advance(u64::MAX) {}
    search.offers().to_vec()
}

fn names(offers: &[Offer]) -> Vec<String> {
    offers.iter().map(|offer| offer.name(Language::En)).collect()
}

/// The crash points that hold, and all.
fn count(text: &str) -> (usize, usize) {
    use crashpoint::search::{CheckLimits, DesignCheck};
    let scenario = crashpoint::language::parse(text).expect("a scenario").into();
    let count = DesignCheck::new(&scenario, &[], CheckLimits::events(10_000))
        .finish()
        .count()
        .expect("a count");
    (count.holding, count.points)
}

#[test]
#[ignore = "slow: make test-all"]
fn an_offer_from_a_small_copy_has_the_text_and_the_counts_of_the_whole() {
    // The copy has no third call.
    let crash = "crash after Payment#2.call-bank.3 restart 5s\n";
    let text = format!("{SLOW_FIX}{crash}");
    let found = within(2_500_000, || offers(&text));
    assert_eq!(names(&found)[0], "idempotency key");
    for offer in &found {
        assert!(
            ["Relay x3", "Payment x3", "times 5", crash]
                .iter()
                .all(|words| offer.text.contains(words)),
            "{}",
            offer.text
        );
        assert_eq!((offer.before.holding, offer.before.points), count(&text));
        assert_eq!((offer.after.holding, offer.after.points), count(&offer.text));
    }
}

/// The lease of 10 s is enough for two calls, but not for the batch of the whole text.
#[test]
fn an_edit_that_holds_only_in_the_copy_is_no_repair() {
    let text = "scenario batch
broker bus
  queue jobs lease 10s
database db
  table results (id text)
service Shop
  at 0s times 12 every 1ms publish jobs (id = fresh('j'))
service Worker on db from 1s
  receive jobs batch 20 as jobs
    ack jobs
    for job in jobs
      sleep 1s
      insert into results (id) values (:job.id)
promise at least one db.results for each bus.jobs matching effect.id = cause.id
";
    assert_eq!(
        names(&offers(&text.replace("times 12", "times 2"))),
        ["acknowledge last"]
    );
    assert_eq!(names(&offers(text)), [""; 0]);
}

#[test]
#[ignore = "slow: make test-all"]
fn inputs_that_are_written_out_are_shrunk_too() {
    let inbox =
        "    insert into inbox (id) values (:m.id)\n    on duplicate\n      rollback\n      ack m\n      done\n";
    let orders = String::from_iter((4..=10).map(|id| format!("  at {}s place({id})\n", 2 * id)));
    let small = GROWTH.replace(inbox, "");
    let large = small.replace("  handle", &format!("{orders}  handle"));
    let found = within(800_000, || offers(&large));
    assert_eq!(names(&found), names(&offers(&small)));
    assert!(found[0].text.contains(&orders));
}

#[test]
#[ignore = "slow: make test-all"]
fn checks_of_idle_and_of_repeated_work_are_bounded() {
    let nacks = include_str!("../fixtures/brokers/quorum-nacks-uncounted.crash");
    let duplicate = Verdict::Broken(FindingKind::Duplicate);
    for (text, verdict, work_max) in [
        (LEASE_TOKEN, Verdict::Healthy, 800_000),
        (HEARTBEAT, Verdict::Unknown, 20_000),
        // A crash between the call and its acknowledgement repeats the call.
        (nacks, duplicate, 600_000),
        (NO_ACK, duplicate, 500_000),
        (SLOW_CALL, duplicate, 500_000),
    ] {
        let sweep = within(work_max, || crashpoint::load(text).expect("a scenario").sweep());
        assert_eq!(sweep.verdict(), verdict, "{text}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn the_work_of_a_check_grows_only_with_its_faults() {
    use crashpoint::search::{CheckLimits, DesignCheck};
    let scenario = crashpoint::language::parse(GROWTH).expect("a scenario").into();
    let meter = WorkMeter::start();
    let crashes = within(50_000, || {
        DesignCheck::new(&scenario, &[], CheckLimits::events(10_000)).finish()
    });
    let of_point = meter.spent() / crashes.count().expect("a count").points as u64;

    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/fixtures/waits/growth-base.crash");
    let output = crate::program::command().args(["sweep", "--json", path]).output();
    let report: serde_json::Value = serde_json::from_slice(&output.expect("it starts").stdout).expect("JSON");
    let faults = report["scope"]["other_faults"].as_u64().expect("a scope");
    // A fault that lasts has a longer run than a crash.
    let sweep = within(50_000 + faults * 2 * of_point, || {
        crashpoint::load(GROWTH).expect("a scenario").sweep()
    });
    assert_eq!(sweep.verdict(), Verdict::Healthy);
}

#[test]
#[ignore = "slow: make test-all"]
fn the_comment_on_a_forgotten_ack_tries_no_crash() {
    let scenario = crashpoint::language::parse(NO_ACK).expect("a scenario");
    let task = within(800_000, || {
        AnswerTask::finished(NO_ACK, scenario, Vec::new(), 1_000_000, Language::En)
    });
    assert!(task.answer.sweep.is_none());
}

/// The work of the longest task of the page, from a change of the text until all is computed.
fn longest_task(model: &mut Model, message: impl Into<PageMessage>) -> u64 {
    let (mut message, mut longest) = (Some(message.into()), 0);
    while let Some(next) = message
        .take()
        .or_else(|| model.has_more_to_do().then_some(PageMessage::NextSlice))
    {
        let meter = WorkMeter::start();
        if crashpoint::app::update(model, next).redraw != crashpoint::app::Redraw::Nothing {
            view(model);
        }
        longest = longest.max(meter.spent());
    }
    longest
}

#[test]
#[ignore = "slow: make test-all"]
fn no_task_of_the_page_is_longer_than_a_few_slices() {
    let without_promise = SLOW_FIX.replace("promise", "-- promise");
    for text in [LEASE_TOKEN, SPRING, GROWTH, HEARTBEAT, &without_promise] {
        let longest = longest_task(&mut open_at(""), Command::Edit(text.into()));
        println!("longest {longest}");
        assert!((1..=6 * SLICE).contains(&longest), "{longest}: {text}");
    }
}

#[test]
fn the_page_names_the_until_line_for_a_heartbeat() {
    assert!(view(&opened(HEARTBEAT)).verdict.sentence.contains("add `until 3min`"));
}

#[test]
#[ignore = "slow: make test-all"]
fn a_large_design_has_its_count_before_its_doubts_and_is_not_green_yet() {
    let mut model = opened(&SLOW_FIX.replace("promise one", "promise at least one"));
    let card = view(&model).verdict;
    assert!(
        card.design.count.ends_with("crash points hold") && card.is_grey,
        "{card:?}"
    );
    assert!(card.design.assumptions.starts_with("Looking for doubts"));

    longest_task(&mut model, PageMessage::NextSlice);
    let later = view(&model).verdict;
    assert!(later.design.count.starts_with(&card.design.count) && !later.design.assumptions.contains("Looking"));
}

#[test]
#[ignore = "slow: make test-all"]
fn fix_it_shows_each_offer_early_and_only_appends() {
    let mut model = opened(SLOW_FIX);
    update(&mut model, ResultMessage::Accept(AdviceAction::ShowChanges));
    let changes = |model: &Model| model.result.changes_view(&model.session);
    within(1_000_000, || {
        while changes(&model).list.is_empty() && model.has_more_to_do() {
            update(&mut model, PageMessage::NextSlice);
        }
    });
    let mut shown = changes(&model);
    assert_eq!(
        (shown.list.len(), &*shown.list[0].name),
        (1, "Give the call to bank an idempotency key")
    );
    assert!(shown.progress.as_ref().is_some_and(|progress| progress.ends_with('…')));

    let mut early = model.clone();
    update(&mut early, ResultMessage::TakeChange(0));
    assert!(early.session.text.contains("Payment x3") && *early.session.text != *SLOW_FIX);

    while shown.progress.is_some() {
        update(&mut model, PageMessage::NextSlice);
        let now = changes(&model);
        assert!(now.list.len() >= shown.list.len());
        for (before, after) in shown.list.iter().zip(&now.list) {
            assert_eq!((&before.name, &before.difference), (&after.name, &after.difference));
            assert!(
                before.counts.is_empty() || before == after,
                "a checked offer stays as it is"
            );
        }
        shown = now;
    }
    assert!(shown.list.len() > 1);
}

#[test]
#[ignore = "slow: make test-all"]
fn checks_of_runs_without_an_end_and_of_many_orders_are_bounded() {
    for (text, verdict, work_max) in [
        (
            include_str!("../fixtures/waits/no-commit.crash"),
            Verdict::Unknown,
            8_000_000,
        ),
        (
            include_str!("../fixtures/public-reports/fetch-outlasts-visibility.crash"),
            Verdict::Broken(FindingKind::Duplicate),
            12_000_000,
        ),
        (
            include_str!("../fixtures/waits/strict-45-orders.crash"),
            // Only after a restart of ten minutes.
            Verdict::Broken(FindingKind::Lost),
            20_000_000,
        ),
    ] {
        let sweep = within(work_max, || crashpoint::load(text).expect("a scenario").sweep());
        assert_eq!(sweep.verdict(), verdict, "{text}");
    }
}
