//! One branch of the exploration: a run in progress, with the faults and orders that can still branch off.

use super::super::agenda::AgendaKey;
use super::super::fingerprint::FactsFingerprint;
use super::super::kernel::{Budget, Kernel};
use super::super::recorder::Recorder;
use super::super::trace::Ended;
use super::super::world::{ArmedFault, ArmedSite, World};
use super::visited::{CacheMiss, StateQuery};
use super::{ExploredSet, Reordering};
use crate::base::value::Millis;
use crate::model::program::{Fault, Program};
use std::rc::Rc;

/// Work before the first comparison with the visited states. The interval grows by this much each time.
const COMPARE_INTERVAL: u64 = 20;

/// A world is compared when nothing is due for this time.
const QUIET_TIME: Millis = 100;

/// A run in progress: one branch of the exploration.
pub(super) struct BranchFrame<V> {
    pub world: World,
    /// Up to date with the last comparison.
    pub facts: Rc<FactsFingerprint>,
    /// The set so far.
    pub faults: Vec<Fault>,
    /// Number of faults still to add.
    pub faults_left: usize,
    /// Candidates of the first turn that other branches try.
    pub skipped_candidates: usize,
    /// The world before the last turn, and the faults that could strike in it.
    pub before: Option<World>,
    pub candidates: std::vec::IntoIter<(usize, Fault)>,
    /// Simultaneous entries that must also be tried first.
    pub alternatives: std::vec::IntoIter<AgendaKey>,
    /// No turn since the branch; the parent tries the alternatives of the first one.
    pub new: bool,
    pub order: Vec<Reordering>,
    /// Another order may have led to the same state.
    pub may_revisit: bool,
    /// Branched off with another order.
    pub reordered: bool,
    /// Sets found so far, and their list unless `orders` is on.
    pub sets: u64,
    pub found: Vec<Rc<ExploredSet<V>>>,
    pub misses: Vec<CacheMiss>,
    /// Work at which the next comparison is allowed, and the interval after it.
    pub compare_at: u64,
    pub compare_interval: u64,
    /// The earliest end of its last fault, until that time has come.
    pub fault_ends_at: Option<Millis>,
}

impl<V> BranchFrame<V> {
    pub fn new(
        world: World,
        facts: Rc<FactsFingerprint>,
        faults: Vec<Fault>,
        faults_left: usize,
        skipped_candidates: usize,
    ) -> BranchFrame<V> {
        BranchFrame {
            world,
            facts,
            faults,
            faults_left,
            skipped_candidates,
            before: None,
            candidates: Vec::new().into_iter(),
            alternatives: Vec::new().into_iter(),
            new: true,
            order: Vec::new(),
            may_revisit: false,
            reordered: false,
            sets: 0,
            found: Vec::new(),
            misses: Vec::new(),
            compare_at: 0,
            compare_interval: COMPARE_INTERVAL,
            fault_ends_at: None,
        }
    }

    /// Branches off with the candidate `index` of the last turn.
    pub fn branch(&self, program: &Program, index: usize, fault: Fault) -> BranchFrame<V> {
        // Candidates exist only after a turn that kept `before`.
        let mut world = self.before.as_ref().unwrap_or(&self.world).clone();
        world.arm(program, &fault);
        let fault_ends_at = world
            .agenda
            .next_at()
            .zip(fault.length())
            .map(|(at, length)| at + length);
        let mut faults = self.faults.clone();
        faults.push(fault);
        BranchFrame {
            fault_ends_at,
            order: self.order.clone(),
            ..BranchFrame::new(world, Rc::clone(&self.facts), faults, self.faults_left - 1, index + 1)
        }
    }

    /// Branches off with another entry first at the last instant.
    pub fn reordered_branch(&self, program: &Program, key: AgendaKey) -> BranchFrame<V> {
        let mut world = self.before.as_ref().unwrap_or(&self.world).clone();
        let mut order = self.order.clone();
        order.push(Reordering::putting_first(program, &world, key));
        world.agenda.bring_forward(key);
        BranchFrame {
            order,
            reordered: true,
            ..BranchFrame::new(world, Rc::clone(&self.facts), self.faults.clone(), self.faults_left, 0)
        }
    }

    pub fn turn(&mut self, program: &Program, budget: Budget, recorder: &mut dyn Recorder) -> Option<Ended> {
        Kernel {
            program,
            world: &mut self.world,
            recorder,
            budget,
        }
        .turn()
    }

    /// If a fault has not struck, this is a smaller set that was tried before.
    pub fn all_struck(&self, standing: usize) -> bool {
        self.world.struck[standing..].iter().all(Option::is_some)
    }

    /// Branches tend to reach the same state when nothing happens for a while. A branch that still has all its faults
    /// to add cannot reach a visited state.
    pub fn is_quiet(&self) -> bool {
        let next = self.world.agenda.next_at();
        let may_revisit = self.faults_left == 0 || !self.faults.is_empty();
        let quiet = may_revisit && next.is_some_and(|at| at - self.world.now >= QUIET_TIME);
        quiet && self.world.work_done() >= self.compare_at && self.world.last_fault_has_struck()
    }

    pub fn postpone_comparison(&mut self) {
        self.compare_at = self.world.work_done() + self.compare_interval;
        self.compare_interval += COMPARE_INTERVAL;
    }

    /// Approximate cost of a fingerprint, in work.
    pub fn comparison_cost(&self) -> u64 {
        (self.world.agenda.len() + self.world.tasks.len() + self.facts.missing(&self.world)) as u64
    }

    pub fn state_query(&self, any_order: bool, work: u64) -> StateQuery<'_> {
        StateQuery {
            work,
            world: &self.world,
            facts: &self.facts,
            any_order,
            faults_left: self.faults_left,
            faults: &self.faults,
            sets: self.sets,
            found: self.found.len(),
        }
    }
}

impl World {
    /// True if a fault has struck at the same crash point, and this one would have come before it in a run with both lines.
    pub(super) fn is_too_late_for(&self, program: &Program, fault: &Fault) -> bool {
        let mut struck = self
            .armed
            .iter()
            .zip(self.struck.iter())
            .filter(|(_, event)| event.is_some());
        struck.any(|(armed, _)| {
            let new = ArmedFault::resolve(program, fault);
            matches!(new.site, ArmedSite::Point { .. })
                && new.site == armed.site
                && new.precedence() < armed.precedence()
        })
    }

    /// Adds a fault. Its crash point must not have passed.
    fn arm(&mut self, program: &Program, fault: &Fault) {
        Rc::make_mut(&mut self.armed).push(ArmedFault::resolve(program, fault));
        Rc::make_mut(&mut self.struck).push(None);
    }
}
