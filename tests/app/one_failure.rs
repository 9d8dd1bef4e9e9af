//! One failure is told once, and each part of the page and the slide points at it. The expected results are model-labelled.

use super::generated_systems::just_opened;
use super::*;
use crashpoint::app::run_view::ViewContext;
use crashpoint::app::timeline::view::StepBlock;
use crashpoint::export::share::{self, Answer, Theme};
use crashpoint::judge::story::{Breach, BreachKind};
use crashpoint::model::program::Relation;

const TWO_PARTIES: &str = include_str!("../fixtures/offers/two-parties.crash");
const COUNTED_TWICE: &str = include_str!("../fixtures/one-failure/counted-twice.crash");
const FOLLOW_TWICE: &str = include_str!("../fixtures/one-failure/follow-twice.crash");
const SYSTEMS: [&str; 7] = [
    "four-built",
    "rides",
    "hotel",
    "saga",
    "fan-out",
    "usage-billing",
    "parcel-labels",
];

fn crashed(text: &str, step: &str) -> Model {
    just_opened(&format!("{text}\ncrash after {step}.1 restart 5s\n"))
}

fn blocks(shown: &View) -> impl Iterator<Item = &StepBlock> {
    shown.timeline.lanes.iter().flat_map(|lane| &lane.blocks)
}

/// The words of the slide of a run, without its markup.
fn slide(model: &Model) -> String {
    let scenario = crashpoint::language::parse(&model.session.text).expect("a scenario");
    let answer = Answer::of(&model.session.text, scenario, 20_000);
    let svg = share::picture(&answer, Theme::Light, Language::En);
    let words = svg.split('<').filter_map(|tag| Some(tag.split_once('>')?.1));
    Vec::from_iter(words.flat_map(str::split_whitespace)).join(" ")
}

/// The text with one crash, for each place at which that breaks a promise.
fn failing_runs(text: &str) -> Vec<String> {
    let is_crash = |line: &&str| line.starts_with("crash ");
    let design = Vec::from_iter(text.lines().filter(|line| !is_crash(line))).join("\n");
    let sweep = crashpoint::load(&design).expect("a scenario").sweep();
    let failing = sweep.crashes().iter().filter(|crash| crash.verdict().kind().is_some());
    let first_visits = failing.map(|crash| crash.point()).filter(|point| point.ends_with(".1"));
    first_visits
        .map(|point| format!("{design}\ncrash {point} restart 5s\n"))
        .collect()
}

/// A slide needs the check of the whole design, and so takes much longer than the page.
fn assert_slide_has_headline(text: &str) {
    let model = just_opened(text);
    let headline = view(&model).verdict.sentence.replace('`', "");
    let first_sentence = headline.split_inclusive(". ").next().expect("a sentence");
    assert!(slide(&model).contains(first_sentence.trim()), "{text}");
}

fn assert_points_at_one_failure(text: &str) {
    let model = just_opened(text);
    let (context, shown) = (ViewContext::of(&model.session), view(&model));
    let breaches = context.breaches();
    let breach: &Breach = breaches.first().unwrap_or_else(|| panic!("no breach is shown\n{text}"));
    let worst = &context.run.assessment.findings[0];
    assert_eq!(breach.finding, worst.kind, "{text}");

    let headline = crashpoint::judge::verdict::sentence(worst, &context.loaded.scenario, Language::En);
    assert!(shown.verdict.sentence.starts_with(&headline), "{text}");
    if let Some(first) = shown.verdict.effects.first() {
        assert!(first.is_broken, "{text}");
    }

    let harmed = &shown.picture.scene.stores[&breach.relation];
    assert!(
        breach.kind != BreachKind::Wrong || harmed.lines.iter().any(|line| line.items == breach.items),
        "{text}"
    );
    if let Some((at_head, _)) = context.event_at_head() {
        assert!(breaches.iter().any(|breach| breach.event == Some(at_head)), "{text}");
        assert_eq!(shown.controls.caption, context.story().sentence(at_head), "{text}");
        assert!(blocks(&shown).any(|block| block.event == at_head), "{text}");
    }
}

fn system(name: &str) -> String {
    std::fs::read_to_string(format!("{ROOT}/tests/fixtures/size/{name}.crash")).expect("a system")
}

#[test]
fn each_part_points_at_the_same_failure_of_a_shop() {
    let runs = failing_runs(TWO_PARTIES);
    assert_eq!(runs.len(), 5);
    runs.iter().for_each(|run| assert_points_at_one_failure(run));
    runs.iter().for_each(|run| assert_slide_has_headline(run));
}

#[test]
#[ignore = "slow: make test-all"]
fn each_part_points_at_the_same_failure_in_systems_of_real_size_and_in_built_ones() {
    let built = (0..6).map(|seed| crate::building::repairs::built(seed).0.session.text.to_string());
    for text in sample::third(SYSTEMS.map(system).into_iter().chain(built)) {
        let runs = failing_runs(&text);
        assert_slide_has_headline(runs.last().expect("a failing run"));
        runs.iter().for_each(|run| assert_points_at_one_failure(run));
    }
}

#[test]
fn a_doubled_call_is_told_before_a_doubled_row_but_not_by_the_library() {
    let model = crashed(TWO_PARTIES, "Billing.call-Stripe");
    let call = "Stripe carried out the call for order 1001 twice.";
    assert_eq!(view(&model).verdict.sentence, call);
    assert!(slide(&model).contains(call));
    assert!(matches!(
        ViewContext::of(&model.session).breaches()[0].relation,
        Relation::Outside(_)
    ));

    let run = crashpoint::load(&model.session.text).expect("a scenario").run();
    assert!(
        run.to_string()
            .lines()
            .next()
            .is_some_and(|line| line.contains("invoices")),
        "{run}"
    );
}

#[test]
fn a_run_with_effects_after_its_harm_opens_at_its_end_and_tells_the_harm_there() {
    let shown = view(&just_opened(&system("rides")));
    assert_eq!(shown.timeline.head.happened, None);
    let caption = shown.controls.caption.to_string();
    assert!(
        caption.ends_with("has reached the outside party Adyen more than once."),
        "{caption}"
    );
}

#[test]
fn a_mail_is_told_as_a_mail() {
    let with_key = TWO_PARTIES.replace("Stripe (order_id int)", "Stripe (order_id int unique)");
    let mut model = crashed(&with_key, "Billing.call-mailer");
    assert_eq!(view(&model).verdict.sentence, "The mail for order 1001 was sent twice.");
    assert_eq!(
        view(&model).controls.caption.to_string(),
        "Billing sends the mail for order 1001 again."
    );
    model.session.language = Language::De;
    assert_eq!(
        view(&model).verdict.sentence,
        "Die Mail zu Bestellung 1001 wurde zweimal gesendet."
    );

    let lost = crashed(&TWO_PARTIES.replace("Stripe", "mail_server"), "Shop.insert-orders");
    let sentence = &view(&lost).verdict.sentence;
    assert!(
        sentence.ends_with("but its mail is never sent through mail_server."),
        "{sentence}"
    );
}

#[test]
fn a_wrong_total_marks_the_repeated_update_and_shows_nothing_of_the_promise_that_holds() {
    let mut model = just_opened(COUNTED_TWICE);
    finish(&mut model);
    let shown = view(&model);
    let updates = lane(&shown, "Store")
        .1
        .blocks
        .iter()
        .filter(|block| block.label == "update");
    assert_eq!(Vec::from_iter(updates.map(|block| block.is_breach)), [false, true]);

    assert_eq!(
        (&*shown.verdict.numbers, shown.verdict.chain.len()),
        ("11 instead of 10", 0)
    );
    assert!(
        !shown.verdict.design.assumptions.contains("bank"),
        "{:?}",
        shown.verdict.design
    );
    assert!(!slide(&model).contains("calls to bank"));
}

#[test]
fn each_item_is_listed_once_although_a_crash_gives_its_number_to_another_row() {
    let shown = view(&just_opened(FOLLOW_TWICE));
    let items = shown.timeline.items.as_ref().expect("a list");
    assert_eq!((items.list.len(), &*items.folded), (10, "9 others are folded away"));
}
