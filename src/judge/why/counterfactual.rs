//! Finds the faults and the writes that a finding needs, by running the scenario without them.
//!
//! It compares one finding about one item, not the verdict: another item may break for another reason.

use crate::base::fact::EventId;
use crate::base::limits::COUNTERFACTUAL_EVENTS;
use crate::engine::simulation::trace::{Ended, InstanceId};
use crate::engine::simulation::{self, Trace};
use crate::judge::verdict::{Finding, FindingDetails, judge};
use crate::model::program::{Fault, FindingKind, Instruction, Pc, Program, RESTART_DEFAULT, Scenario};
use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Up to this number of faults, every subset is tried. With more, the faults are removed one at a time.
const EXHAUSTIVE_MAX: usize = 5;

/// Indices into the faults of a run, ascending.
pub(super) type FaultSet = Vec<usize>;

/// The findings of another run. `None`: that run reached its bound, or cannot be made.
type RunFindings = Option<Vec<Finding>>;

/// A service, the place of an instruction that it skips, and a column if it skips only that.
type LeftOut = (u16, Pc, Option<u16>);

/// The faults that give a finding.
pub(super) struct Blame {
    /// Minimal sets of faults that give the finding, the smallest first. An empty set means that the design alone is the cause.
    pub sets: Vec<FaultSet>,
    pub struck: FaultSet,
}

impl Blame {
    pub fn smallest(&self) -> &[usize] {
        &self.sets[0]
    }

    /// The smallest set that has these faults.
    pub fn set_with(&self, faults: &[usize]) -> Option<&[usize]> {
        self.sets.iter().map(Vec::as_slice).find(|set| includes(set, faults))
    }
}

pub(super) struct Counterfactuals<'a> {
    pub scenario: &'a Scenario,
    trace: &'a Trace,
    struck: FaultSet,
    findings: RefCell<BTreeMap<FaultSet, RunFindings>>,
    without: RefCell<BTreeMap<LeftOut, RunFindings>>,
    undisturbed: OnceCell<Trace>,
}

impl<'a> Counterfactuals<'a> {
    pub fn new(scenario: &'a Scenario, trace: &'a Trace) -> Counterfactuals<'a> {
        Counterfactuals {
            scenario,
            trace,
            struck: struck(trace),
            findings: RefCell::default(),
            without: RefCell::default(),
            undisturbed: OnceCell::new(),
        }
    }

    /// Returns `None` if the runs would be too long.
    pub fn blame(&self, finding: &Finding) -> Option<Blame> {
        let (count, runs) = (self.struck.len(), COUNTERFACTUAL_EVENTS / self.trace.cost().max(1));
        let sets = match count {
            _ if count <= EXHAUSTIVE_MAX && (1 << count) - 1 <= runs => self.all_smallest_sets(finding)?,
            _ if count < runs => vec![self.one_smallest_set(finding)?],
            _ => return None,
        };
        let struck = self.struck.clone();
        Some(Blame { sets, struck })
    }

    fn all_smallest_sets(&self, finding: &Finding) -> Option<Vec<FaultSet>> {
        let mut sets: Vec<FaultSet> = Vec::new();
        for size in 0..=self.struck.len() {
            for mask in (0..1usize << self.struck.len()).filter(|mask| mask.count_ones() as usize == size) {
                let chosen = self.struck.iter().enumerate().filter(|(bit, _)| mask >> bit & 1 == 1);
                let set: FaultSet = chosen.map(|(_, fault)| *fault).collect();
                if !sets.iter().any(|known| includes(&set, known)) && self.gives(&set, finding)? {
                    sets.push(set);
                }
            }
        }
        Some(sets)
    }

    fn one_smallest_set(&self, finding: &Finding) -> Option<FaultSet> {
        if self.gives(&[], finding)? {
            return Some(Vec::new());
        }
        let mut set = self.struck.clone();
        for fault in &self.struck {
            let fewer: FaultSet = set.iter().copied().filter(|other| other != fault).collect();
            if self.gives(&fewer, finding)? {
                set = fewer;
            }
        }
        Some(set)
    }

    fn gives(&self, set: &[usize], finding: &Finding) -> Option<bool> {
        Some(set == self.struck || self.findings_with(set)?.iter().any(|other| is_same(other, finding)))
    }

    /// The findings of the run with only these faults.
    pub fn findings_with(&self, set: &[usize]) -> RunFindings {
        let mut known = self.findings.borrow_mut();
        let run = || self.findings_of(&self.trace.program, &faults(self.trace, set));
        known.entry(set.to_vec()).or_insert_with(run).clone()
    }

    /// The findings of a run in which a service skips an instruction, or only its update of a column.
    pub fn findings_without(&self, instance: InstanceId, pc: Pc, column: Option<u16>) -> RunFindings {
        let (service, ..) = self.trace.program.process(instance)?;
        let mut known = self.without.borrow_mut();
        let has_room = self.trace.cost() * (known.len() + 1) <= COUNTERFACTUAL_EVENTS;
        let skip = |program: &mut Program| {
            let changed = program.services.get_mut(usize::from(service));
            let changed = changed.filter(|own| has_room && !own.is_batch_entry(pc))?;
            let instruction = &mut changed.code[pc as usize];
            *instruction = column.map_or(Some(Instruction::Jump(pc + 1)), |own| instruction.keeping_column(own))?;
            Some(())
        };
        let findings = known.entry((service, pc, column));
        findings.or_insert_with(|| self.findings_after(skip)).clone()
    }

    /// True if the run without faults has these events in the same order, and their passes do the same there.
    pub fn happen_without_faults(&self, events: &[EventId]) -> bool {
        let other = self.undisturbed.get_or_init(|| run_with(self.trace, &[]));
        let mut later = 0..other.events.len() as EventId;
        let mut own = (0..self.trace.events.len() as EventId).filter(|id| events.contains(id));
        !events.is_empty() && own.all(|id| later.any(|same| deeds(self.trace, id).eq(deeds(other, same))))
    }

    /// The findings of a run in which a process that a fault has ended for good restarts.
    pub fn findings_with_restart(&self, fault: usize) -> RunFindings {
        let mut faults = self.trace.faults().to_vec();
        if let Fault::Crash(_, restart) | Fault::Stop(.., restart) = &mut faults[fault] {
            *restart = Some(RESTART_DEFAULT);
        }
        self.findings_of(&self.trace.program, &faults)
    }

    /// The findings of a run of a changed program. `None` if the change does not apply.
    pub fn findings_after(&self, change: impl FnOnce(&mut Program) -> Option<()>) -> RunFindings {
        let mut program = Program::clone(&self.trace.program);
        change(&mut program)?;
        self.findings_of(&Rc::new(program), self.trace.faults())
    }

    fn findings_of(&self, program: &Rc<Program>, faults: &[Fault]) -> RunFindings {
        (self.trace.cost() <= COUNTERFACTUAL_EVENTS).then_some(())?;
        let (world, ended) = simulation::end_of(program, faults, limit(self.trace));
        // A run that hit its limit has unfinished work. It is comparable only if the original run hit the limit too.
        (ended != Ended::Bound || self.trace.ended == Ended::Bound).then(|| judge(self.scenario, &world))
    }

    /// The run with only these faults, and the finding in it. `None` if that is the run itself.
    pub fn run_with(&self, set: &[usize], finding: &Finding) -> Option<(Trace, Finding)> {
        (set != self.struck).then_some(())?;
        let other = run_with(self.trace, set);
        let mut findings = judge(self.scenario, &other.last).into_iter();
        let same = findings.find(|other| is_same(other, finding))?;
        Some((other, same))
    }
}

/// An event and the steps of its pass, without their times.
fn deeds(run: &Trace, id: EventId) -> impl Iterator<Item = impl PartialEq> {
    let pass = run.history().pass_of(id).map(|pass| &run.history().passes[pass].steps);
    let ids = [id].into_iter().chain(pass.into_iter().flatten().copied());
    let events = ids.filter_map(|id| Some((id, run.events.get(id as usize)?)));
    events.map(|(id, own)| (own.instance, &own.kind, run.history().step(id)))
}

pub(super) fn struck(trace: &Trace) -> FaultSet {
    Vec::from_iter((0..trace.struck.len()).filter(|fault| trace.struck[*fault].is_some()))
}

/// The run without one of its faults. `None` if it would be too long.
pub(super) fn run_without(trace: &Trace, fault: usize) -> Option<Trace> {
    let mut others = struck(trace);
    others.retain(|other| *other != fault);
    (trace.cost() * (others.len() + 1) <= COUNTERFACTUAL_EVENTS).then(|| run_with(trace, &others))
}

fn run_with(trace: &Trace, set: &[usize]) -> Trace {
    simulation::run(&trace.program, &faults(trace, set), limit(trace))
}

fn faults(trace: &Trace, set: &[usize]) -> Vec<Fault> {
    set.iter().map(|fault| trace.faults()[*fault].clone()).collect()
}

/// Limit of events for a run with fewer faults. It can be longer than the original, but only by a small factor.
fn limit(trace: &Trace) -> u32 {
    let events = u32::try_from(trace.cost()).unwrap_or(u32::MAX);
    match trace.ended {
        Ended::Bound => events,
        _ => events.saturating_mul(4).saturating_add(10_000),
    }
}

fn includes(set: &[usize], part: &[usize]) -> bool {
    part.iter().all(|fault| set.contains(fault))
}

pub(super) fn is_same(one: &Finding, other: &Finding) -> bool {
    let is_same_subject = match (&one.details, &other.details) {
        (FindingDetails::Values { found, .. }, FindingDetails::Values { found: again, .. }) => found == again,
        // A late cause and a missing cause are different findings.
        (FindingDetails::Pairing { cause, .. }, FindingDetails::Pairing { cause: again, .. })
            if cause.is_some() != again.is_some() =>
        {
            false
        }
        _ => one.subject.keys == other.subject.keys,
    };
    // An item is left over in both, whether or not a process still tries it.
    let is_left = |own: &Finding| matches!(own.kind, FindingKind::Stuck | FindingKind::Blocked);
    one.promise == other.promise && (one.kind == other.kind || is_left(one) && is_left(other)) && is_same_subject
}
