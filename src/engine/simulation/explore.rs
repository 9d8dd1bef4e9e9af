//! State-space exploration: runs a program under every set of `n` faults.
//!
//! - Depth first. A run branches wherever another fault can strike; a branch is a clone of the world from just before.
//! - The faults of a set are ordered by their strikes, so each set is tried once, and sets with the same beginning
//!   share that part of the run.
//! - A visited state (`visited`) is not explored again, even if a smaller set led to it.
//! - With `orders`, a run also branches where the order of simultaneous agenda entries can matter (`partial_order`:
//!   partial-order reduction).

mod branch;
mod footprint;
mod partial_order;
mod visited;

pub use partial_order::Reordering;
pub use visited::KEPT_MAX;

use super::fingerprint::FactsFingerprint;
use super::injection::{FaultFilter, SiteRecorder};
use super::kernel::Budget;
use super::recorder::NullRecorder;
use super::start::begin;
use super::trace::Ended;
use super::world::World;
use crate::base::meter::{self, WorkMeter};
use crate::base::value::Millis;
use crate::model::program::{Fault, FaultLocation, Program, Relation};
use branch::BranchFrame;
use partial_order::PartialOrder;
use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;
use visited::VisitedStates;

/// Comparisons without success may cost one part in 32 of all work.
const COMPARISON_SHARE: u64 = 32;

#[derive(Clone, Debug)]
pub struct ExplorationPlan {
    pub filters: Vec<FaultFilter>,
    /// Only faults at these locations; none: everywhere.
    pub among: Option<Rc<BTreeSet<FaultLocation>>>,
    /// Faults of each set.
    pub faults: usize,
    /// Faults of every run, in addition to the set.
    pub standing: Vec<Fault>,
    /// Limit on the events of one run.
    pub events_max: u32,
    /// Groups of relations whose facts a promise compares.
    pub compared: Vec<Vec<Relation>>,
    /// Explore every order of simultaneous entries, too. Reports only completed runs: the ends behind a visited state
    /// were reported with another set.
    pub orders: bool,
    /// Partial-order reduction; false only in tests.
    pub reduce: bool,
    /// Compare with the visited states; false only in tests.
    pub recognise: bool,
}

/// A set of faults, in the order of their strikes, and the judged end of its run.
#[derive(Clone, Debug, PartialEq)]
pub struct ExploredSet<V> {
    pub faults: Vec<Fault>,
    /// Reorderings of simultaneous entries; empty behind a visited state.
    pub order: Vec<Reordering>,
    pub result: V,
}

/// Progress of an exploration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ExplorationCounts {
    /// Completed runs.
    pub runs: u64,
    /// Sets whose end is known from a visited state; with `orders`, the number of visited states met.
    pub recognised: u64,
    /// Sets without their last fault, from which every last fault has been tried.
    pub expanded: u64,
    /// Number of visited states kept.
    pub worlds: usize,
    /// Work so far, in the unit of [`super::RunInProgress::advance`].
    pub work: u64,
}

/// Cost and benefit of comparisons with the visited states.
#[derive(Clone, Copy, Debug, Default)]
struct ComparisonBudget {
    spent: u64,
    saved: u64,
}

impl ComparisonBudget {
    /// Few states have at most one fault or faults left to add, and many branches reach them: they are always compared.
    /// Others are compared while that saves more than it costs, plus a fixed share for trying.
    fn is_worthwhile(self, faults: usize, faults_left: usize, work: u64) -> bool {
        faults_left > 0 || faults < 2 || self.spent <= self.saved + work / COMPARISON_SHARE
    }
}

pub struct Explorer<V> {
    program: Rc<Program>,
    plan: ExplorationPlan,
    budget: Budget,
    orders: Option<PartialOrder>,
    /// Facts at the start of a run.
    initial_facts: Rc<FactsFingerprint>,
    comparison: ComparisonBudget,
    /// Some fault kinds can also strike between crash points.
    outside_crash_points: bool,
    /// Numbers of events so far at which the first fault of a set may be chosen.
    first_fault: Range<u32>,
    /// Length of each fault, if it is not the usual one.
    length: Option<Millis>,
    /// See [`Explorer::take_idle_time`].
    idle_times: Vec<(Fault, Millis)>,
    stack: Vec<BranchFrame<V>>,
    visited: VisitedStates<V>,
    counts: ExplorationCounts,
}

impl<V: Clone> Explorer<V> {
    pub fn new(program: &Rc<Program>, plan: ExplorationPlan) -> Explorer<V> {
        let faults = plan.faults;
        let budget = Budget::events(plan.events_max);
        let compared = partial_order::merged(&plan.compared);
        let mut explorer = Explorer {
            program: Rc::clone(program),
            orders: plan
                .orders
                .then(|| PartialOrder::new(program, &compared, &plan.filters, budget)),
            initial_facts: Rc::new(FactsFingerprint::new(program, &compared)),
            comparison: ComparisonBudget::default(),
            outside_crash_points: plan.filters.iter().any(|filter| !filter.is_of_crash_points()),
            first_fault: 0..u32::MAX,
            length: None,
            idle_times: Vec::new(),
            plan,
            budget,
            stack: Vec::new(),
            visited: VisitedStates::default(),
            counts: ExplorationCounts::default(),
        };
        explorer.begin_anew(faults);
        explorer
    }

    /// Tries only the sets whose first fault is chosen when the run has one of these numbers of events. Explorers for adjoining ranges
    /// together try each set once.
    pub fn limit_first_fault(&mut self, events: Range<u32>) {
        self.first_fault = events;
    }

    /// Starts again with each single fault of one kind and length. Visited states are kept: most faults lead to a known one.
    pub(crate) fn begin_with(
        &mut self,
        filter: FaultFilter,
        length: Option<Millis>,
        among: Option<BTreeSet<FaultLocation>>,
    ) {
        self.plan.among = among.map(Rc::new);
        self.idle_times.clear();
        self.outside_crash_points = !filter.is_of_crash_points();
        (self.plan.filters, self.length) = (vec![filter], length);
        self.begin_anew(1);
    }

    /// The time by which a fault that was tried could last longer while nothing happens. 0 if it has led to a visited state before its end.
    pub(crate) fn take_idle_time(&mut self, fault: &Fault) -> Millis {
        let index = self.idle_times.iter().position(|(other, _)| other == fault);
        index.map_or(0, |index| self.idle_times.swap_remove(index).1)
    }

    pub fn counts(&self) -> ExplorationCounts {
        ExplorationCounts {
            worlds: self.visited.worlds(),
            ..self.counts
        }
    }

    /// Starts again with sets of another size. Visited states are kept.
    pub fn begin_anew(&mut self, faults: usize) {
        self.plan.faults = faults;
        self.counts = ExplorationCounts::default();
        let world = begin(&self.program, &self.plan.standing);
        self.stack = vec![BranchFrame {
            new: false,
            ..BranchFrame::new(world, Rc::clone(&self.initial_facts), Vec::new(), faults, 0)
        }];
    }

    /// The limit on visited states is reached; without new ones the exploration might not end.
    pub fn is_full(&self) -> bool {
        self.visited.is_full()
    }

    /// Continues for about this much work, or until `each` stops it. `judge` is called once for all equal ends, `each`
    /// for every set. True when everything has been explored.
    pub fn advance(
        &mut self,
        work: u64,
        judge: &mut dyn FnMut(&World, Ended) -> V,
        each: &mut dyn FnMut(&ExploredSet<V>) -> ExplorationControl,
    ) -> bool {
        let slice = WorkMeter::start();
        while let Some(frame) = self.stack.last_mut() {
            if slice.spent() >= work || self.visited.is_full() {
                return false;
            }
            if let Some((index, fault)) = frame.candidates.next() {
                let branch = frame.branch(&self.program, index, fault);
                self.stack.push(branch);
                continue;
            }
            if let Some(key) = frame.alternatives.next() {
                let branch = frame.reordered_branch(&self.program, key);
                self.stack.push(branch);
                continue;
            }
            let mut listener = ExplorationListener { each, enough: false };
            let over = self.run_branch(judge, &mut listener);
            let enough = listener.enough;
            if over {
                self.finish();
            }
            if enough {
                return false;
            }
        }
        true
    }

    /// Runs the top branch for a turn. True if it has ended or reached a visited state.
    fn run_branch(&mut self, judge: &mut dyn FnMut(&World, Ended) -> V, listener: &mut ExplorationListener<V>) -> bool {
        let Some(frame) = self.stack.last_mut() else {
            return true;
        };
        let next_at = frame.world.agenda.next_at();
        if self.length.is_some()
            && let Some(end) = frame.fault_ends_at.take_if(|end| next_at >= Some(*end))
        {
            let idle_time = frame.world.idles_in_fault_until(&self.program) - end;
            self.idle_times.push((frame.faults[0].clone(), idle_time));
        }
        if self.plan.recognise
            && (frame.may_revisit
                || frame.is_quiet()
                    && self
                        .comparison
                        .is_worthwhile(frame.faults.len(), frame.faults_left, self.counts.work))
        {
            frame.may_revisit = false;
            let comparison_cost = frame.comparison_cost();
            self.comparison.spent += comparison_cost;
            self.counts.work += comparison_cost;
            meter::spend(comparison_cost);
            Rc::make_mut(&mut frame.facts).advance(&frame.world);
            let query = frame.state_query(self.plan.orders, self.counts.work);
            match self.visited.lookup(&self.program, query) {
                visited::VisitedLookup::Hit {
                    sets,
                    found: known,
                    work,
                } => {
                    self.comparison.saved += work;
                    // The number of sets times their orders would overflow.
                    let sets = if self.orders.is_some() { 1 } else { sets };
                    self.counts.recognised += sets;
                    frame.sets += sets;
                    known.iter().for_each(|found| listener.report(found));
                    frame.found.extend(known);
                    return true;
                }
                visited::VisitedLookup::Miss(miss) => frame.misses.extend(miss),
            }
            frame.postpone_comparison();
        }
        let branches = frame.faults_left > 0
            && (!frame.faults.is_empty() || self.first_fault.contains(&frame.world.event_count()))
            && (self.outside_crash_points || frame.world.agenda.next_may_reach_crash_point());
        let tied = self.orders.is_some() && frame.world.agenda.is_tied();
        let before = (branches || tied).then(|| frame.world.clone());
        let done = frame.world.work_done();
        let ended = if branches {
            let mut recorder = SiteRecorder::default();
            let ended = frame.turn(&self.program, self.budget, &mut recorder);
            let mut candidates = recorder.candidates(&self.program, &self.plan.filters);
            if let Some(among) = &self.plan.among {
                candidates.retain(|fault| among.contains(&fault.location()));
            }
            if let Some(length) = self.length {
                candidates.iter_mut().for_each(|fault| fault.set_length(length));
            }
            candidates.retain(|fault| {
                before
                    .as_ref()
                    .is_none_or(|world| !world.is_too_late_for(&self.program, fault))
            });
            let skipped = std::mem::take(&mut frame.skipped_candidates);
            let candidates: Vec<(usize, Fault)> = candidates.into_iter().enumerate().skip(skipped).collect();
            frame.candidates = candidates.into_iter();
            ended
        } else {
            frame.turn(&self.program, self.budget, &mut NullRecorder)
        };
        self.counts.work += frame.world.work_done() - done;
        if std::mem::take(&mut frame.new) {
            frame.may_revisit = frame.reordered;
        } else if let (Some(orders), Some(before)) = (&self.orders, &before) {
            let alternatives = match self.plan.reduce {
                true => orders.alternatives(&self.program, before, &frame.world, frame.faults_left > 0),
                false => before.coming().into_iter().skip(1).map(|(key, _)| key).collect(),
            };
            frame.may_revisit = tied && !(alternatives.is_empty() && frame.order.is_empty());
            frame.alternatives = alternatives.into_iter();
        }
        frame.before = before;
        let Some(ended) = ended else { return false };
        if frame.faults_left == 0 && frame.all_struck(self.plan.standing.len()) {
            self.counts.runs += 1;
            let result = match self.plan.recognise {
                true => {
                    Rc::make_mut(&mut frame.facts).advance(&frame.world);
                    let end = frame.world.end_fingerprint(&self.program, ended, &frame.facts);
                    self.visited.result_of(end, || judge(&frame.world, ended))
                }
                false => judge(&frame.world, ended),
            };
            frame.sets += 1;
            let found = Rc::new(ExploredSet {
                faults: frame.faults.clone(),
                order: frame.order.clone(),
                result,
            });
            listener.report(&found);
            if self.orders.is_none() {
                frame.found.push(found);
            }
        }
        true
    }

    fn finish(&mut self) {
        let Some(frame) = self.stack.pop() else { return };
        self.counts.expanded += u64::from(frame.faults_left == 1);
        let sets = frame.sets;
        let found = self.visited.keep(frame.misses, sets, frame.found, self.counts.work);
        // The root has no visited state, so its list is never read.
        if let Some(parent) = self.stack.last_mut() {
            parent.sets += sets;
        }
        if let Some(parent) = self.stack.last_mut().filter(|parent| !parent.faults.is_empty()) {
            parent.found.extend(found.iter().cloned());
        }
    }
}

struct ExplorationListener<'a, V> {
    each: &'a mut dyn FnMut(&ExploredSet<V>) -> ExplorationControl,
    enough: bool,
}

impl<V> ExplorationListener<'_, V> {
    fn report(&mut self, found: &ExploredSet<V>) {
        self.enough |= (self.each)(found) == ExplorationControl::Yes;
    }
}

/// Answer of `each`: stop after this set?
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExplorationControl {
    No,
    Yes,
}
