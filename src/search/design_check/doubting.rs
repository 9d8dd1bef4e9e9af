//! The part of a check that looks for doubts, once the design has kept its promises at every crash point.

use super::DesignCheck;
use super::client_rules::DEAD_LETTERS;
use super::every_fault::EveryFault;
use super::trials::{Trial, TrialSource};
use super::variant::Variant;
use super::variant_text::VariantText;
use crate::base::sorting::SharedSort;
use crate::base::texts;
use crate::engine::simulation::{end_of, run};
use crate::judge::verdict::{self, OtherRuns, Verdict, conclude};
use crate::language::{outline::Outline, parse_if_valid};
use crate::model::program::value_flow::ValueFlow;
use crate::model::program::{Fault, FindingKind, RESTART_DEFAULT, Scenario};
use crate::search::DoubtKind;
use crate::search::crash_sweep::RunTally;
use crate::search::doubt::{Condition, Doubt, Harm, Inputs};
use crate::search::invalid_json::InvalidJson;
use crate::search::undone_effects::undone_effects;
use crate::search::{RunFaults, events_with_fault, kept_in_sweeps, misleading_spellings};
use std::rc::Rc;

/// The search for doubts, so far.
pub(super) struct Doubting {
    pub text: Rc<str>,
    /// Those of the variants.
    found: Vec<Doubt>,
    /// Those of faults whose work has no end. Harm that both show is named by a run with an end, as baselines have it.
    of_endless_runs: Vec<Doubt>,
    pub every_fault: Option<EveryFault>,
    /// Lines of the promises that have checked nothing in any run.
    unused: Vec<u32>,
    invalid_json: InvalidJson,
    /// The counters that were not compared, because of their names.
    pub ignored_counters: Vec<String>,
    /// False as long as the faults of the text have left every run without anything to promise.
    pub is_owing: bool,
    /// Work of the check when the first variant was begun.
    pub began: Option<u64>,
    /// A limit has left variants untried.
    pub is_cut: bool,
    /// The doubts of a small copy, once they were sought there.
    pub of_copy: Option<Vec<Doubt>>,
}

impl Doubting {
    pub fn new(text: &str) -> Doubting {
        Doubting {
            text: text.into(),
            found: Vec::new(),
            of_endless_runs: Vec::new(),
            every_fault: None,
            unused: Vec::new(),
            invalid_json: InvalidJson::default(),
            ignored_counters: Vec::new(),
            is_owing: true,
            began: None,
            is_cut: false,
            of_copy: None,
        }
    }

    /// True while a promise, or a line that stores JSON, has been used in no run.
    fn needs_more_runs(&self) -> bool {
        !self.is_owing || !self.unused.is_empty() || self.invalid_json.has_unseen_lines()
    }
}

impl DesignCheck {
    /// Plans the trials, and the runs that show whether each promise is used.
    pub(super) fn plan_doubts(&mut self) {
        self.note_ignored_counters();
        let holds = self.verdict().is_healthy();
        let Some(doubting) = self.doubting.as_mut().filter(|_| holds) else {
            return;
        };
        let (scenario, events_max) = (&self.subject.scenario, self.limits.events_max);
        let trace = run(&scenario.program, &self.subject.options.standing, events_max);
        let source = TrialSource {
            outline: Outline::new(&doubting.text),
            scenario,
            trace: &trace,
            events_max,
        };
        let trials = super::trial_plan::all(&source);
        doubting.invalid_json = InvalidJson::of(&doubting.text, scenario, &trace, events_max);
        doubting.found.extend(undone_effects(scenario, &trace.last));
        doubting.began = Some(self.work);
        doubting.unused = verdict::unused_promises(scenario, &trace.last);
        doubting.is_owing = trace.faults().is_empty() || verdict::is_owing(scenario, &trace.last);
        if !doubting.is_owing || !doubting.unused.is_empty() {
            let own = scenario.bare_faults();
            let ends = [Vec::new(), own].map(|faults| end_of(&scenario.program, &faults, events_max).0);
            // The faults are not to blame if the promises only forbid something.
            doubting.is_owing |= !verdict::is_owing(scenario, &ends[0]);
            for end in ends {
                let unused = verdict::unused_promises(scenario, &end);
                doubting.unused.retain(|line| unused.contains(line));
            }
            self.variants.extend((0..self.sweep.points.len()).map(Variant::Usage));
        } else if doubting.invalid_json.has_unseen_lines() {
            let points = self.sweep.points.iter().enumerate();
            let first_visits = points.filter(|(_, swept)| swept.point.step.visit == 1);
            self.variants
                .extend(first_visits.map(|(index, _)| Variant::Usage(index)));
        }
        self.variants
            .extend(trials.into_iter().map(Box::new).map(Variant::Trial));
        self.variants.push_back(Variant::EveryFault);
    }

    fn note_ignored_counters(&mut self) {
        let may_pass = matches!(self.verdict(), Verdict::Healthy | Verdict::NothingPromised);
        if let Some(doubting) = self.doubting.as_mut().filter(|_| may_pass) {
            let scenario = &self.subject.scenario;
            doubting.ignored_counters = Vec::from_iter(ValueFlow::of(&scenario.program).ignored_counters(scenario));
        }
    }

    /// Continues for about this much work.
    pub(super) fn try_every_fault(&mut self, work: u64) {
        let (Some(doubting), Some(comparison)) = (&mut self.doubting, &self.sweep.comparison) else {
            return;
        };
        let every_fault = doubting.every_fault.get_or_insert_with(|| {
            let design = VariantText {
                text: Rc::clone(&doubting.text),
                scenario: Rc::clone(&self.subject.scenario),
                comparison: Rc::clone(comparison),
                inputs: Inputs::AsWritten,
                gap: None,
                rule: None,
            };
            EveryFault::new(
                design,
                &self.subject.options.tolerance.findings,
                doubting.unused.clone(),
            )
        });
        if !every_fault.advance(work) {
            self.variants.push_front(Variant::EveryFault);
        }

        let results = &mut every_fault.results;
        doubting.unused.clone_from(&results.unused);
        if results.needs_dead_letters && !self.client_rules.contains(&DEAD_LETTERS) {
            self.client_rules.push(DEAD_LETTERS);
        }
        for mut doubt in std::mem::take(&mut results.doubts) {
            doubt.line = doubt.fault.as_ref().and_then(|fault| self.line_of(fault)).unwrap_or(1);
            if let Some(doubting) = &mut self.doubting {
                match doubt.is_about_endless_work() {
                    true => doubting.of_endless_runs.push(doubt),
                    false => doubting.found.push(doubt),
                }
            }
        }
    }

    /// Finds out which promises have something to check after the crash at a point, and which JSON is stored then.
    pub(super) fn note_usage(&mut self, point: usize) {
        let Some(doubting) = self.doubting.as_mut().filter(|doubting| doubting.needs_more_runs()) else {
            return;
        };
        let scenario = &self.subject.scenario;
        let mut faults = self.subject.options.standing.clone();
        faults.push(Fault::Crash(
            self.sweep.points[point].point.clone(),
            Some(RESTART_DEFAULT),
        ));
        let trace = run(&scenario.program, &faults, events_with_fault(self.sweep.cost as u32));
        doubting.invalid_json.examine(&doubting.text, &trace);
        let world = trace.last;
        let unused = verdict::unused_promises(scenario, &world);
        doubting.unused.retain(|line| unused.contains(line));
        doubting.is_owing |= verdict::is_owing(scenario, &world);
    }

    /// Keeps the doubt of a variant: its worst breach, work without end, or else the differences that the design itself does not show.
    pub(super) fn note_doubt(&mut self, variant: &Variant, tally: &RunTally) {
        let (condition, text, line) = match variant {
            Variant::Trial(trial) => {
                let Trial {
                    condition, text, line, ..
                } = &**trial;
                (condition, text, *line)
            }
            Variant::Timing(_, text) => (&Condition::Timing, text, None),
            _ => return,
        };
        let breaches = tally.failing.iter().filter(|(verdict, _)| verdict.kind().is_some());
        let open = || tally.failing.iter().find(|(verdict, _)| *verdict == Verdict::Unknown);
        let breach = breaches.min_by_key(|(verdict, _)| *verdict).or_else(open);
        if self.doubting.is_none() || breach.is_none() && tally.differences.is_empty() {
            return;
        }
        let Some(mut scenario) = parse_if_valid(text) else {
            return;
        };
        if let Variant::Trial(trial) = variant {
            scenario = trial.with_rule(scenario);
        }
        let doubt = |fault: Option<&Fault>, harm: Harm<'_>| {
            let line = line.or_else(|| self.line_of(fault?)).or(match harm {
                Harm::Breach(finding) => self.subject.scenario.promises.get(finding.promise).map(|own| own.line),
                Harm::Differences(_) | Harm::Endless => None,
            });
            Doubt::of_run((condition, text, &scenario), fault, &harm, (line.unwrap_or(1), true))
                .with_cure(condition.cure(&harm, &scenario))
        };
        let broken = match breach {
            Some((verdict, RunFaults::Added(added))) => match self.worst_finding(&scenario, added, *verdict) {
                (Some(finding), _) => Some(doubt(added.first(), Harm::Breach(&finding))),
                (None, is_endless) => is_endless.then(|| doubt(added.first(), Harm::Endless)),
            },
            _ => None,
        };
        let doubts = match broken {
            Some(broken) => vec![broken],
            None => Vec::from_iter(tally.differences.iter().filter_map(|(crash, differences)| {
                let new = Vec::from_iter(differences.iter().filter(|own| !self.tally().has_shown(own)).cloned());
                (!new.is_empty()).then(|| doubt(Some(crash), Harm::Differences(&new)))
            })),
        };
        if let Some(doubting) = &mut self.doubting {
            doubting.found.extend(doubts);
        }
    }

    /// Also returns whether the run is known to repeat itself for ever.
    fn worst_finding(
        &self,
        scenario: &Scenario,
        added: &[Fault],
        verdict: Verdict,
    ) -> (Option<verdict::Finding>, bool) {
        let own = scenario.bare_faults();
        let faults = [&kept_in_sweeps(&own), added].concat();
        let (world, ended) = end_of(&scenario.program, &faults, events_with_fault(self.limits.events_max));
        let mut tolerance = self.subject.options.tolerance.clone();
        if verdict.kind() != Some(FindingKind::Growth) {
            tolerance.findings.push(FindingKind::Growth);
        }
        let conclusion = conclude(scenario, &faults, &world, ended, &OtherRuns::default(), &tolerance);
        (conclusion.findings.into_iter().next(), world.is_endless())
    }

    /// The line of the design that has the step of a fault.
    fn line_of(&self, fault: &Fault) -> Option<u32> {
        let (program, location) = (&self.subject.scenario.program, fault.location());
        let id = program.step_id(location.step()?)?;
        let swept = self
            .sweep
            .points
            .iter()
            .position(|own| Some(&own.point.step) == location.step());
        let mut requests = program.service_of(id.instance)?.requests();
        swept
            .map(|index| self.sweep.lines[index])
            .or_else(|| Some(requests.find(|(step, ..)| *step == id.step)?.1))
    }

    /// The doubts so far: failures, worst first; spellings, which may explain the others; then the rest.
    /// A design that a crash breaks, or that has no result, has none.
    pub(crate) fn doubts(&self) -> Vec<Doubt> {
        let has_asked_copy = self
            .doubting
            .as_ref()
            .is_some_and(|doubting| doubting.of_copy.is_some());
        let may_pass = has_asked_copy || matches!(self.verdict(), Verdict::Healthy | Verdict::NothingPromised);
        let Some(doubting) = self.doubting.as_ref().filter(|_| may_pass) else {
            return Vec::new();
        };
        let scenario = &*self.subject.scenario;
        let mut doubts = misleading_spellings(&scenario.program);
        doubts.extend(doubting.invalid_json.doubts.iter().cloned());
        let spellings = doubts.len();
        add_new(&mut doubts, &doubting.found);
        let fails = (doubting.found.iter().chain(&doubting.of_endless_runs)).any(|doubt| doubt.failure.is_some());
        let holds = !fails && self.tally().failing.is_empty() && !self.owes_nothing();
        doubts.extend(self.tally().differences.iter().map(|(crash, differences)| {
            let (written, harm) = (
                (&Condition::AsWritten, &*doubting.text, scenario),
                Harm::Differences(differences),
            );
            let line = self.line_of(crash).unwrap_or(1);
            Doubt::of_run(written, Some(crash), &harm, (line, holds))
        }));
        add_new(&mut doubts, doubting.of_copy.as_deref().unwrap_or_default());
        doubts.extend(doubting.unused.iter().filter(|_| self.has_tried_usage()).map(|line| {
            let promise = doubting.text.lines().nth(*line as usize - 1).unwrap_or_default();
            Doubt::at_line(DoubtKind::UnusedPromise, *line, promise.trim(), |language| {
                texts::doubt_unused_promise(language, line)
            })
        }));

        for (line, fault) in doubting
            .every_fault
            .iter()
            .flat_map(|tried| &tried.results.counted_inputs)
        {
            doubts.push(Doubt::of_counted_input(&doubting.text, *line, fault));
        }

        let found = doubting.found.iter().chain(doubting.of_copy.iter().flatten());
        for doubt in found.clone().filter(|doubt| doubt.is_without_crash()) {
            add_without_crash(&mut doubts, doubt);
        }
        // No doubt may hide a failure, and no failure one of another kind: a text can expect the first.
        for doubt in found.chain(&doubting.of_endless_runs) {
            if doubt.is_new_failure(&doubts) {
                doubts.push(doubt.clone());
            }
        }
        doubts[spellings..].sort_shared_by_key(|doubt| doubt.breach.is_none());
        doubts.sort_shared_by_key(|doubt| doubt.verdict().unwrap_or(Verdict::Healthy));
        doubts
    }

    pub(super) fn has_tried_usage(&self) -> bool {
        !self.variants.iter().any(|variant| matches!(variant, Variant::Usage(_)))
    }
}

fn add_new(doubts: &mut Vec<Doubt>, others: &[Doubt]) {
    for doubt in others.iter().filter(|doubt| !doubt.is_without_crash()) {
        if !doubts.iter().any(|known| doubt.repeats(known)) {
            doubts.push(doubt.clone());
        }
    }
}

/// Baselines hold the other doubts, so a fault without a crash adds only new harm. A difference and a broken promise never stand for each other.
fn add_without_crash(doubts: &mut Vec<Doubt>, doubt: &Doubt) {
    if doubts.iter().any(|known| doubt.repeats(known)) {
        return;
    }
    if !doubt.is_covered_by(doubts.iter()) {
        return doubts.push(doubt.clone());
    }

    let mut with_crash = doubts.iter_mut().filter(|known| !known.is_without_crash());
    if let Some(known) = with_crash.find(|known| known.subject == doubt.subject && known.breach == doubt.breach) {
        known.add_race(doubt);
    }
}
