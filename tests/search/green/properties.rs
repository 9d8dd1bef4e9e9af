//! The conditions of *healthy*, for presets and for generated scenarios, which have batches, parallel handlers and client settings.

use super::{assessed, command};
use crate::change::offers::offers;
use crate::generated;
use crate::support::{self, sample};
use crashpoint::change::edits::OfferKind;
use crashpoint::engine::simulation::end_of;
use crashpoint::engine::simulation::trace::Ended;
use crashpoint::judge::verdict::{Verdict, assess};
use crashpoint::model::program::{Fault, FindingKind, RESTART_DEFAULT, Scenario, TriggerKind};
use crashpoint::search::{CheckLimits, DesignCheck};
use std::rc::Rc;

const EVENTS_MAX: u32 = 3_000;

/// Every `distance`th preset, and generated texts whose runs end.
fn texts(distance: usize, seeds: u64) -> Vec<String> {
    let presets = sample::slow_presets()
        .into_iter()
        .step_by(distance)
        .map(|preset| preset.text.to_owned());
    let generated = (500..500 + seeds).filter_map(generated::valid_text);
    presets
        .chain(generated.filter(|text| assessed(text, 300).1.ended != Ended::Bound))
        .collect()
}

fn verdict(scenario: &Scenario, faults: &[Fault]) -> Option<Verdict> {
    let (world, ended) = end_of(&scenario.program, faults, EVENTS_MAX);
    (ended != Ended::Bound).then(|| assess(scenario, faults, &world, ended).verdict)
}

fn with_later_until(scenario: &Scenario) -> Option<Scenario> {
    let mut later = scenario.clone();
    Rc::make_mut(&mut later.program).until = Some(scenario.program.until? * 20 + 3_600_000);
    Some(later)
}

#[test]
fn the_generated_texts_have_batches_parallel_handlers_and_client_settings() {
    let all = texts(usize::MAX, 60);
    for word in [" batch ", " within ", " parallel ", "client "] {
        assert!(all.iter().any(|text| text.contains(word)), "{word}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn a_sweep_equals_one_plain_run_for_each_crash_point() {
    let (mut compared, mut excused) = (0, 0);
    for text in texts(5, 60) {
        let scenario = Rc::new(support::read(&text));
        let standing = support::faults_of_a_sweep(&scenario);
        let limits = CheckLimits {
            sweep_events_max: 10_000,
            ..CheckLimits::events(EVENTS_MAX)
        };
        let sweep = DesignCheck::new(&scenario, &standing, limits).finish().into_sweep();
        for swept in sweep.iter().flat_map(|sweep| &sweep.points) {
            let faults = [
                &standing[..],
                &[Fault::Crash(swept.point.clone(), Some(RESTART_DEFAULT))],
            ]
            .concat();
            let Some(plain) = verdict(&scenario, &faults) else {
                continue;
            };
            let mut services = scenario.program.services.iter();
            let crashed = services
                .find(|service| service.name == swept.point.step.service)
                .expect("a service");
            let takes_inputs = (crashed.triggers.iter())
                .any(|trigger| matches!(trigger.kind, TriggerKind::At { .. } | TriggerKind::Handle { .. }));
            // A sweep excuses what the loss of an input explains.
            if takes_inputs && plain.kind().is_some() && swept.verdict == Some(Verdict::Healthy) {
                excused += 1;
                continue;
            }
            assert_eq!(swept.verdict, Some(plain), "crash {}\n{text}", swept.point);
            compared += 1;
        }
    }
    assert!(compared > 300 && excused < compared / 10, "{compared}, {excused}");
}

#[test]
fn the_order_of_fault_lines_changes_nothing() {
    let mut compared = 0;
    for text in texts(3, 60) {
        let scenario = support::read(&text);
        let mut faults = support::faults(&scenario);
        // Faults at one place are the hard case.
        if let Some(point) = faults.iter().find_map(|fault| fault.location().point()) {
            let party = scenario.program.parties().next().expect("a party").1;
            let more = format!("{text}\ncrash {point} restart 7s\npause {point} for 3s\ndown {party} {point} for 9s\n");
            faults = support::faults(&support::read(&more));
        }
        let end = |faults: &[Fault]| {
            let (world, ended) = end_of(&scenario.program, faults, EVENTS_MAX);
            let facts = scenario
                .program
                .relations()
                .map(|relation| world.facts(relation).clone());
            (
                ended,
                world.event_count(),
                facts.collect::<Vec<_>>(),
                assess(&scenario, faults, &world, ended).verdict,
            )
        };
        let written = end(&faults);
        for turn in 1..faults.len() {
            faults.rotate_left(1);
            faults.swap(0, turn);
            assert!(end(&faults) == written, "{faults:?}\n{text}");
            compared += 1;
        }
    }
    assert!(compared > 30, "{compared}");
}

#[test]
#[ignore = "slow: make test-all"]
fn a_healthy_result_holds_with_a_much_later_until() {
    let mut compared = 0;
    for text in texts(1, 120) {
        let scenario = support::read(&text);
        let faults = support::faults(&scenario);
        let Some(later) = with_later_until(&scenario) else {
            continue;
        };
        if verdict(&scenario, &faults) == Some(Verdict::Healthy) {
            let (world, ended) = end_of(&later.program, &faults, 20_000);
            let findings = assess(&later, &faults, &world, ended).findings;
            assert!(
                findings.iter().all(|finding| finding.kind == FindingKind::Growth),
                "{findings:?}\n{text}"
            );
            compared += 1;
        }
    }
    assert!(compared > 10 / sample::slow_distance(), "{compared}");
}

#[test]
#[ignore = "slow: make test-all"]
fn an_offered_repair_holds_with_a_much_later_until() {
    let mut compared = 0;
    let broken = |text: &String| assessed(text, EVENTS_MAX).0.verdict.kind().is_some();
    for text in texts(2, 12).into_iter().filter(broken) {
        // An early end is what could make a repair look good.
        let text = match text.contains("\n  until ") {
            true => text,
            false => {
                let end = assessed(&text, EVENTS_MAX).1.ended_at + 30_000;
                let head = text.lines().find(|line| line.starts_with("scenario ")).expect("a head");
                text.replacen(head, &format!("{head}\n  until {end}ms"), 1)
            }
        };
        for offer in offers(&text).iter().filter(|offer| offer.kind == OfferKind::Repair) {
            let later = Rc::new(with_later_until(&support::read(&offer.text)).expect("an end"));
            let check = DesignCheck::new(&later, &support::faults(&later), CheckLimits::events(20_000)).finish();
            assert!(
                check.verdict().kind().is_none_or(|kind| kind == FindingKind::Growth),
                "{}",
                offer.text
            );
            compared += 1;
        }
    }
    assert!(compared > if sample::is_whole() { 4 } else { 0 }, "{compared}");
}

#[test]
#[ignore = "slow: make test-all"]
fn all_commands_agree_on_one_text() {
    for text in sample::third(texts(25, 10)) {
        // `check` accepts the findings that a text expects.
        let text: String = text
            .split_inclusive('\n')
            .filter(|line| !line.starts_with("expect"))
            .collect();
        let reported = |name| {
            let printed = command(&[name, "--json"], &text).1;
            let report = serde_json::Deserializer::from_str(&printed)
                .into_iter::<serde_json::Value>()
                .next();
            report
                .and_then(Result::ok)
                .unwrap_or_else(|| panic!("{name}: {printed}"))
        };
        let named = |name: &serde_json::Value| {
            Verdict::all()
                .find(|verdict| *name == verdict.name())
                .expect("a verdict")
        };
        let simulation = crashpoint::load(&text).expect("a valid text");
        let (run, sweep) = (simulation.run().verdict(), simulation.sweep());
        assert_eq!(named(&reported("run")["verdict"]), run, "{text}");
        let swept = reported("sweep");
        let points = swept["points"]
            .as_array()
            .expect("points")
            .iter()
            .map(|point| named(&point["verdict"]));
        assert!(points.eq(sweep.crashes().iter().map(|crash| crash.verdict())), "{text}");
        let worst = run.min(sweep.verdict());
        assert_eq!(named(&reported("repair")["verdict"]), worst, "{text}");
        assert_eq!(command(&["check"], &text).0 == 0, worst.is_healthy(), "{text}");
    }
}
