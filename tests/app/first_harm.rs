//! The order of the results: first the harm, then the count, and no design is swept twice. Work is counted by the meter.

use super::generated_systems::{just_opened, opened};
use super::*;
use crashpoint::app::core::slices::WorkMeter;
use crashpoint::app::result::view::CardAction;
use crashpoint::app::result::{AdviceAction, ChangeView, ResultMessage};
use crashpoint::app::run_view::design_summary::OutcomeTone;
use crashpoint::change::edits::OfferSearch;
use crashpoint::search::{CheckLimits, DesignCheck};

const SAGA: &str = include_str!("../fixtures/size/saga.crash");
const UPLOAD: &str = include_str!("../fixtures/size/upload-without-promise.crash");

/// A crash after the acknowledgement loses the job.
const JOBS: &str = "scenario jobs
broker bus
  queue jobs
database db
  table results (id text)
service Shop
  at 0s times 30 every 1s publish jobs (id = fresh('j'))
service Worker on db
  receive jobs as job
    ack job
    insert into results (id) values (:job.id)
promise at least one db.results for each bus.jobs matching effect.id = cause.id
";

/// Only a later visit can break it.
const NINTH_ONCE: &str = "promise at most 1 db.results where id = 'j-9'\n";

/// Its sweep takes much more work than loading it.
fn many_jobs() -> String {
    JOBS.replace("times 30", "times 80")
}

fn until(model: &mut Model, is_there: impl Fn(&Model) -> bool) {
    while !is_there(model) {
        assert!(model.has_more_to_do(), "{:#?}", cards(model));
        update(model, PageMessage::NextSlice);
    }
}

fn work_of(task: impl FnOnce()) -> u64 {
    let meter = WorkMeter::start();
    task();
    meter.spent()
}

fn work_of_sweep(text: &str) -> u64 {
    let scenario = crashpoint::language::parse(text).expect("a scenario").into();
    DesignCheck::new(&scenario, &[], CheckLimits::events(10_000))
        .finish()
        .work_done()
}

fn knows_harm(model: &Model) -> bool {
    model.result.design.fails(&model.session)
}

fn has_count(model: &Model) -> bool {
    !model.result.design.is_pending(&model.session)
}

fn has_all_offers(model: &Model) -> bool {
    model.result.changes.current(&model.session).is_some()
}

fn cards(model: &Model) -> Vec<ChangeView> {
    model.result.changes_view(&model.session).list
}

fn offers_failure(model: &Model) -> bool {
    matches!(&view(model).verdict.action, CardAction::Accept(button) if button.offer == AdviceAction::ShowFailure)
}

fn with_first_offer(text: &str) -> Model {
    let mut model = just_opened(text);
    until(&mut model, knows_harm);
    update(&mut model, ResultMessage::Accept(AdviceAction::ShowFailure));
    update(&mut model, ResultMessage::Accept(AdviceAction::ShowChanges));
    until(&mut model, |model| !cards(model).is_empty());
    model
}

fn assert_ends_as_the_command_line(model: &mut Model) {
    until(model, has_all_offers);
    let text = &model.session.text;
    let mut search = OfferSearch::new(text, &crashpoint::language::parse(text).expect("a scenario"));
    while !search.advance(u64::MAX) {}
    let found = model.result.changes.current(&model.session).expect("offers");
    assert_eq!(
        Vec::from_iter(found.offers.iter().map(|offer| (**offer).clone())),
        search.offers()
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn the_first_harm_of_the_saga_is_said_after_a_fifth_of_its_sweep_and_the_dots_come_before_the_count() {
    let meter = WorkMeter::start();
    let mut model = just_opened(SAGA);
    until(&mut model, knows_harm);
    let (first, sweep) = (meter.spent(), work_of_sweep(SAGA));
    assert!(5 * first <= sweep, "{first} of {sweep}");

    let card = view(&model).verdict;
    assert_eq!((card.verdict, card.is_grey), (Verdict::Healthy, true));
    assert_eq!(
        card.sentence,
        "A crash of seat-service after the commit loses the call to adyen for trip 1."
    );
    assert_eq!(
        card.design.count,
        "a crash does harm in seat-service after the commit …"
    );
    assert!(offers_failure(&model));

    until(&mut model, |model| model.timeline.preview_queue.is_none());
    assert!(!has_count(&model));
}

#[test]
fn a_missing_promise_hides_no_harm() {
    let mut model = opened(UPLOAD);
    let card = view(&model).verdict;
    assert_eq!(card.verdict, Verdict::NothingPromised);
    assert!(
        card.sentence.starts_with("A crash of app after ")
            && card.sentence.ends_with(" loses the call to mail for doc 1."),
        "{card:?}"
    );
    assert_eq!(card.reason, "Nothing is promised about `s3`.");
    assert!(offers_failure(&model));

    update(&mut model, ResultMessage::Accept(AdviceAction::ShowFailure));
    assert_eq!(view(&model).verdict.verdict, Verdict::Broken(FindingKind::Lost));
}

#[test]
fn first_visits_that_hold_make_nothing_green() {
    let late_ack = JOBS
        .replace("    ack job\n", "")
        .replace("promise", "    ack job\npromise");
    let mut model = just_opened(&format!("{late_ack}{NINTH_ONCE}"));
    until(&mut model, |model| !model.result.design.is_urgent(&model.session));
    assert!(!knows_harm(&model) && view(&model).verdict.is_grey);

    until(&mut model, knows_harm);
    assert!(!has_count(&model));
    assert!(view(&model).verdict.sentence.starts_with("A crash of Worker after"));
}

#[test]
#[ignore = "slow: make test-all"]
fn an_offer_comes_before_any_count_and_apply_and_undo_need_no_new_sweep() {
    let mut model = with_first_offer(&many_jobs());
    let early = cards(&model).remove(0);
    assert!(!has_count(&model));
    assert_eq!(
        (&*early.summary.count, early.summary.tone),
        ("still being checked …", OutcomeTone::Open)
    );
    assert!(early.counts.is_empty() && early.summary.dots.is_empty());

    assert_ends_as_the_command_line(&mut model);
    let checked = cards(&model).remove(0);
    assert_eq!((checked.name, checked.summary.tone), (early.name, OutcomeTone::Holds));

    let before = view(&model).verdict.design.count.clone();
    let sweep = work_of_sweep(&many_jobs());
    let steps: [(PageMessage, _); 2] = [
        (ResultMessage::TakeChange(0).into(), checked.summary.outcome),
        (Command::Undo.into(), before),
    ];
    for (message, count) in steps {
        let work = work_of(|| drop(update(&mut model, message)));
        assert!(5 * work < sweep, "{work} of {sweep}");
        assert_eq!(view(&model).verdict.design.count, count);
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn an_offer_that_fails_at_a_later_visit_leaves_the_list() {
    let mut model = with_first_offer(&format!("{JOBS}{NINTH_ONCE}"));
    let early = cards(&model).remove(0);
    assert_eq!(early.name, "Acknowledge last");

    assert_ends_as_the_command_line(&mut model);
    assert!(cards(&model).iter().all(|card| card.name != early.name));
    let remark = view(&model).changes.remark.clone();
    assert!(!cards(&model).is_empty() || remark.contains("Tried: "), "{remark}");
}

#[test]
#[ignore = "slow: make test-all"]
fn a_design_that_is_too_large_for_a_count_still_gets_its_harm_and_an_offer() {
    let mut model = with_first_offer(&JOBS.replace("times 30", "times 600"));
    until(&mut model, has_all_offers);
    assert_eq!(cards(&model)[0].summary.count, "too large to check completely");
    assert!(
        view(&model)
            .verdict
            .design
            .assumptions
            .contains("did not try all crash points")
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn a_design_that_is_too_large_for_a_count_has_the_doubts_of_its_small_copy() {
    let text = include_str!("../fixtures/verdicts/many-orders.crash");
    let with_doubt = |orders| {
        let mut model = just_opened(&text.replace("times 300", orders));
        until(&mut model, |model| !model.has_more_to_do());
        let card = view(&model).verdict;
        assert!(
            card.reason
                .contains("`on_hand` in the table “stock” ends as 999 instead of 998"),
            "{card:?}"
        );
        assert!(card.design.assumptions.contains("in a copy"), "{card:?}");
        model
    };
    // Even its run without a crash is too long for the check.
    with_doubt("times 3000");

    let mut model = with_doubt("times 300");
    update(&mut model, ResultMessage::Accept(AdviceAction::ShowChanges));
    until(&mut model, has_all_offers);
    let offer = cards(&model).remove(0);
    assert!(offer.sentence.contains("stay locked"), "{offer:?}");
    assert_eq!(offer.summary.count, "too large to check completely");
}

#[test]
#[ignore = "slow: make test-all"]
fn the_page_offers_a_stable_key_for_ten_parcels() {
    let mut model = with_first_offer(include_str!("../fixtures/size/parcel-labels.crash"));
    assert_ends_as_the_command_line(&mut model);
    assert!(
        cards(&model)[0].sentence.contains("the same key"),
        "{:?}",
        cards(&model)
    );
}

#[test]
fn an_offer_names_its_service() {
    let offer = cards(&with_first_offer(SAGA)).remove(0);
    assert_eq!(
        offer.name,
        "Add an outbox to seat-service, add an inbox to trip-api, add a dead-letter queue, turn on confirms and persistence"
    );
    assert!(
        offer.sentence.starts_with("seat-service saves its request"),
        "{offer:?}"
    );
}

#[test]
fn a_picture_waits_for_no_search_and_gains_the_count() {
    let mut model = just_opened(&many_jobs());
    update(&mut model, Command::Show(Some(crashpoint::app::share_menu::DIALOG)));
    let sweep = work_of_sweep(&many_jobs());
    let work = work_of(|| until(&mut model, |model| model.share_menu.drawings.is_some()));
    assert!(5 * work < sweep, "{work} of {sweep}");
    let picture = |model: &Model| view(model).share_menu.picture.clone().expect("a picture");
    assert!(picture(&model).contains("in this run only") && !picture(&model).contains("crash points hold"));

    until(&mut model, |model| picture(model).contains("crash points hold"));
    assert!(model.share_menu.result.is_none());

    update(&mut model, Command::Show(None));
    let work = work_of(|| until(&mut model, has_count));
    assert!(5 * work < sweep, "{work} of {sweep}");
}

#[test]
fn the_first_crash_of_a_text_keeps_its_count() {
    let mut model = opened(JOBS);
    let count = view(&model).verdict.design.count.clone();
    update(&mut model, ResultMessage::Accept(AdviceAction::ShowFailure));
    assert!(model.session.text.contains("\n\ncrash"));
    assert_eq!(view(&model).verdict.design.count, count);
}
