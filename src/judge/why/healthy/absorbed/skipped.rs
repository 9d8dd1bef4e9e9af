//! Finds a branch that skipped the work because of another pass's write: a write for the same item, or one that came first due to
//! the fault.

use super::is_same_work;
use crate::base::fact::EventId;
use crate::engine::simulation::trace::EventKind;
use crate::engine::simulation::{Branch, Trace};
use crate::judge::why::reason::Reason;
use crate::judge::why::trace_query::TraceQuery;
use crate::model::program::Pc;

/// Limit of branches whose reads are examined.
const SKIPS_MAX: usize = 64;

/// A branch that left out work for an item. Its pass committed nothing afterwards.
struct SkippedWork<'a, 's> {
    trace: &'a TraceQuery<'s>,
    branch: &'s Branch,
    /// The event of its pass that is nearest to the branch.
    event: EventId,
    work: Pc,
}

/// Explains the first such branch after `from`. `other` is the run without the fault.
pub(super) fn reason(trace: &TraceQuery<'_>, from: EventId, other: Option<&Trace>) -> Option<Reason> {
    let branches = trace.trace.decisions().branches.iter();
    let later = branches.filter(|branch| branch.execution.events > from);
    let skips = later.filter_map(|branch| SkippedWork::at(trace, branch));
    skips.take(SKIPS_MAX).find_map(|skipped| skipped.reason(from, other))
}

impl<'a, 's> SkippedWork<'a, 's> {
    fn at(trace: &'a TraceQuery<'s>, branch: &'s Branch) -> Option<SkippedWork<'a, 's>> {
        if branch.reads.is_empty() {
            return None;
        }
        let event = branch.execution.event()?;
        let work = trace.work_left_out(branch)?;

        let pass = trace.pass_at(event)?;
        let commits_later = pass.has_step(|step| step >= branch.execution.events && !trace.facts_of(step).is_empty());
        if commits_later || trace.journeys.of_event(event).is_empty() {
            return None;
        }
        Some(SkippedWork {
            trace,
            branch,
            event,
            work,
        })
    }

    fn reason(&self, from: EventId, other: Option<&Trace>) -> Option<Reason> {
        let SkippedWork { trace, event, .. } = *self;
        let skip = trace.skip_alone(self.branch, self.work, &[])?;
        let write = skip.write?.event?;
        if trace.is_same_pass(write, event) {
            return None;
        }
        let is_related = is_same_work(trace, write, event) || is_same_work(trace, from, event) || self.is_redelivery();
        if !is_related {
            return None;
        }

        let is_protection = match other {
            Some(other) => self.times_taken_in(trace.trace) > self.times_taken_in(other),
            None => self.repeats_work_of(write),
        };
        is_protection.then_some(skip.reason)
    }

    fn is_redelivery(&self) -> bool {
        let Some((delivery, _)) = self.trace.received(self.event) else {
            return false;
        };
        !matches!(
            self.trace.kind(delivery),
            Some(EventKind::Delivery { deliveries: 1, .. })
        )
    }

    /// True for a handler with the same items as a write.
    fn repeats_work_of(&self, write: EventId) -> bool {
        let SkippedWork { trace, event, .. } = *self;
        trace.is_in_handler(event) && trace.journeys.of_event(write) == trace.journeys.of_event(event)
    }

    /// Counts how often a run takes the same side of this branch.
    fn times_taken_in(&self, run: &Trace) -> usize {
        let branches = run.decisions().branches.iter();
        branches.filter(|other| self.is_same_side(other)).count()
    }

    fn is_same_side(&self, other: &Branch) -> bool {
        let SkippedWork { trace, branch, .. } = *self;
        other.execution.pc == branch.execution.pc
            && other.taken == branch.taken
            && trace.block_of_branch(other) == trace.block_of_branch(branch)
    }
}
