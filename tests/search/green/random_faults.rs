//! Tests the rule itself: in a design that passes, a single fault at a random place and of a random length breaks no promise.

use super::streams;
use crate::generated;
use crate::support::{self, sample};
use crashpoint::catalog::scenarios;
use crashpoint::engine::simulation::{FaultFilter, end_of, run};
use crashpoint::judge::verdict::{Finding, Verdict, assess};
use crashpoint::model::program::{Fault, FaultKind, FindingKind, PromiseKind, Scenario, TriggerKind};
use proptest::prelude::RngExt;
use proptest::test_runner::{RngAlgorithm, TestRng};
use serde_json::Value;
use std::rc::Rc;

const EVENTS_MAX: u32 = 100_000;
const FAULTS: usize = 25;

/// A design that passes `check --strict`.
struct GreenDesign {
    scenario: Scenario,
    longest: i64,
    needs_dead_letters: bool,
}

impl GreenDesign {
    fn of(text: &str) -> Option<GreenDesign> {
        let (status, report, notes) = streams(&["check", "--strict", "--format", "json"], text);
        let report: Value = serde_json::from_str(&report).ok().filter(|_| status == 0)?;
        let scenario = support::read(text);
        let longest = report["scopes"][0]["scope"]["longest_fault_ms"].as_i64()?;
        // A repeated `at` can be a timer whose rounds the check adds to.
        let has_rounds = triggers(&scenario).any(|kind| matches!(kind, TriggerKind::At { times: 2.., .. }));
        let is_plain = scenario
            .bare_faults()
            .iter()
            .all(|fault| fault.kind().is_replaced_in_sweeps());
        let is_green = report["doubts"].as_array()?.is_empty() && report["unfinished"].is_null();
        (is_green && is_plain && !has_rounds && longest > 0).then(|| GreenDesign {
            scenario,
            longest,
            needs_dead_letters: notes.contains("brings dead letters back"),
        })
    }

    fn random_fault(&self, random: &mut TestRng) -> Option<Fault> {
        let program = &self.scenario.program;
        let (trace, filters) = (run(program, &[], EVENTS_MAX), FaultFilter::all_of(program));
        let filter = &filters[random.random_range(0..filters.len())];
        let visit = trace.visits.get(random.random_range(0..trace.visits.len().max(1)))?;
        let fault = filter.fault_at(&filter.location(program.step_name(visit.step)?))?;
        let length = 1 + (random.random_range(0..self.longest) >> random.random_range(0..8));
        let timed = fault.with_restart(Some(length)).or_else(|| fault.with_duration(length));
        Some(timed.unwrap_or(fault))
    }

    /// The verdict and the findings that none of the three rules covers.
    fn harm(&self, fault: &Fault) -> (Verdict, Vec<Finding>) {
        let mut longer = self.scenario.clone();
        let program = Rc::make_mut(&mut longer.program);
        program.until = program.until.map(|until| 3 * until + 2 * self.longest);
        let assessed = |faults: &[Fault]| {
            let (world, ended) = end_of(&longer.program, faults, EVENTS_MAX);
            assess(&longer, faults, &world, ended)
        };
        let (usual, mut faulted) = (assessed(&[]), assessed(std::slice::from_ref(fault)));
        faulted.findings.retain(|finding| {
            let is_of_longer_run = usual.findings.iter().any(|other| other.promise == finding.promise);
            let waits =
                self.needs_dead_letters && !matches!(finding.kind, FindingKind::Duplicate | FindingKind::Phantom);
            let kind = &longer.promises[finding.promise].kind;
            let is_of_late_input =
                matches!(kind, PromiseKind::InOrder { .. } | PromiseKind::Agree { .. }) && self.may_delay_input(fault);
            !is_of_longer_run && !waits && !is_of_late_input
        });
        let verdict = if usual.verdict.is_healthy() {
            faulted.verdict
        } else {
            Verdict::Healthy
        };
        (verdict, faulted.findings)
    }

    fn may_delay_input(&self, fault: &Fault) -> bool {
        let location = fault.location();
        let mut services = self.scenario.program.services.iter();
        let service = services.find(|service| location.step().is_some_and(|step| step.service == service.name));
        let mut kinds = service.into_iter().flat_map(|service| &service.triggers);
        fault.kind() == FaultKind::Down || kinds.any(|trigger| matches!(trigger.kind, TriggerKind::At { .. }))
    }
}

fn triggers(scenario: &Scenario) -> impl Iterator<Item = &TriggerKind> {
    let services = scenario.program.services.iter();
    services
        .flat_map(|service| &service.triggers)
        .map(|trigger| &trigger.kind)
}

#[test]
#[ignore = "slow: make test-all"]
fn no_single_fault_breaks_a_design_that_passes() {
    let seed = std::env::var("GENERATED_SEED").map_or(1, |seed| seed.parse::<u64>().expect("a number"));
    let mut random = TestRng::from_seed(RngAlgorithm::ChaCha, &seed.to_le_bytes().repeat(4));
    let healthy = scenarios::all()
        .iter()
        .filter(|preset| preset.text.contains("expect healthy"));
    let presets = sample::third(healthy);
    let generated = (100 * seed..100 * seed + 60).filter_map(generated::valid_text);
    let texts = presets.map(|preset| preset.text.to_owned()).chain(generated);

    let (mut struck, mut failures) = (0, Vec::new());
    for design in texts.filter_map(|text| GreenDesign::of(&text)) {
        for fault in (0..FAULTS).filter_map(|_| design.random_fault(&mut random)) {
            let (verdict, findings) = design.harm(&fault);
            struck += usize::from(verdict.is_healthy());
            if verdict == Verdict::Unknown || !findings.is_empty() {
                failures.push(format!("{}: {} after {fault}", design.scenario.id, verdict.name()));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(struck > 10 * FAULTS, "only {struck} faults have struck");
}
