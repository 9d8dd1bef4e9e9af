//! The faults behind the incidents of a run, and the sentences that say which of them a finding needs.

use super::counterfactual::{Blame, FaultSet};
use super::incident::Incident;
use super::reason::{Reason, Sign};
use super::trace_query::TraceQuery;
use crate::base::fact::EventId;
use crate::engine::simulation::trace::{Event, EventKind, StepOutcome};
use crate::model::expression::ErrorClass;
use crate::model::program::{Fault, FaultKind, Party};

impl TraceQuery<'_> {
    /// The faults without which the incidents of a reason would not have happened.
    pub fn faults_behind(&self, reason: &Reason) -> FaultSet {
        let incidents = reason.incidents.iter();
        incidents.filter_map(|event| self.fault_behind(*event)).collect()
    }

    pub fn fault_behind(&self, id: EventId) -> Option<usize> {
        self.fault_at(id).or_else(|| self.fault_at(self.outage_behind(id)?))
    }

    /// The fault that struck at this event.
    fn fault_at(&self, id: EventId) -> Option<usize> {
        let event = self.event(id)?;
        match &event.kind {
            EventKind::Crash { fault, .. } => fault.map(usize::from),
            EventKind::Pause { fault, .. }
            | EventKind::StopRequested { fault, .. }
            | EventKind::Down { fault, .. }
            | EventKind::Copied { fault, .. }
            | EventKind::HeldBack { fault, .. }
            | EventKind::Cut { fault, .. } => Some(usize::from(*fault)),
            EventKind::Exit { .. } => {
                let is_border = |own: &Event| matches!(own.kind, EventKind::StopRequested { .. } | EventKind::Restart);
                self.fault_at(self.last_before(id, |own| own.instance == event.instance && is_border(own))?)
            }
            EventKind::Step { outcome, .. } => match outcome {
                StepOutcome::RequestLost { .. } => self.fault_of_visit(id, FaultKind::LoseRequest),
                StepOutcome::ReplyLost { .. } => self.fault_of_visit(id, FaultKind::LoseReply),
                StepOutcome::Failed(_) => self.fault_of_visit(id, FaultKind::Refuse),
                _ => self.delay_of(id),
            },
            _ => None,
        }
    }

    /// The outage or cut that made a step fail or a process crash.
    pub fn outage_behind(&self, id: EventId) -> Option<EventId> {
        let (event, error) = (self.event(id)?, self.error_class(id));
        if let Some(StepOutcome::RequestLost { fault } | StepOutcome::ReplyLost { fault }) = self.outcome(id) {
            let is_cut = |cut: &Event| matches!(cut.kind, EventKind::Cut { fault: other, .. } if other == *fault);
            return self.last_before(id, is_cut);
        }
        let party = match &event.kind {
            EventKind::Crash { fault: None, .. } => Party::Service(self.program.process(event.instance?)?.0),
            _ if matches!(error, Some(ErrorClass::Unreachable | ErrorClass::Timeout)) => {
                let of_message = |(queue, _)| Party::Broker(self.program.queues[usize::from(queue)].broker);
                let of_ack = self.message_at(id).filter(|_| self.is_ack(id)).map(of_message);
                self.program.party_of(self.request(id)?).or(of_ack)?
            }
            _ => return None,
        };
        // An outage during the pass has ended its connection.
        let first = self.pass_at(id).and_then(|pass| self.event(pass.began_at()));
        let began = first.unwrap_or(event).at;
        self.last_before(id, |down| {
            matches!(down.kind, EventKind::Down { party: other, until, .. } if other == party && (event.sent_at <= until || until >= began))
        })
    }

    pub fn delay_of(&self, id: EventId) -> Option<usize> {
        self.fault_of_visit(id, FaultKind::Delay)
    }

    fn fault_of_visit(&self, id: EventId, kind: FaultKind) -> Option<usize> {
        let event = self.event(id)?;
        let EventKind::Step { step, visit, .. } = event.kind else {
            return None;
        };
        let mut faults = self.trace.faults().iter().zip(&self.trace.struck);
        faults.position(|(fault, struck)| {
            let first = fault.location().step().and_then(|name| self.program.step_id(name));
            let first = first.filter(|own| (Some(own.instance), own.step) == (event.instance, step));
            let hit = first.filter(|own| own.visit == visit || own.visit < visit && fault.is_repeated() == Some(true));
            struck.is_some() && fault.kind() == kind && hit.is_some()
        })
    }

    /// The first strike of a fault.
    pub fn strike(&self, fault: usize) -> Option<Incident> {
        let (strike, _) = self.since(0).find(|(id, _)| self.fault_at(*id) == Some(fault))?;
        Some(self.incident(strike))
    }

    /// Adds a sentence for each of these faults, unless the reason names it or a failure like it.
    pub fn led_by_faults(&self, reason: Reason, faults: &[usize]) -> Reason {
        let named: FaultSet = reason.incidents.iter().filter_map(|id| self.fault_at(*id)).collect();
        let unnamed = faults.iter().copied().filter(|fault| !named.contains(fault));
        let unnamed = unnamed.filter(|fault| self.state_fault(*fault).is_some_and(|sentence| !reason.says(&sentence)));
        let last = reason.events.iter().copied().max().unwrap_or(EventId::MAX);
        let (before, later): (FaultSet, FaultSet) = unnamed.partition(|fault| self.trace.struck[*fault] <= Some(last));
        reason.after(self.state_faults(&before)).and(self.state_faults(&later))
    }

    /// Lists the faults that a finding needs. Used if no reason explains how they led to it.
    pub fn only_faults(&self, how_far: Reason, blame: &Blame, is_wrong_anyway: bool) -> Reason {
        let (needed, unknown) = (blame.smallest(), say!(self, [] => why_unknown()).unwrap_or_default());
        let lead = match self.state_faults(needed) {
            Some(faults) if is_wrong_anyway => faults.and(say!(self, [] => why_other_value_without_faults())),
            Some(faults) => faults.and(say!(self, [] => why_not_without()).filter(|_| blame.sets.len() == 1)),
            None => unknown.showing(Sign::Unknown),
        };
        lead.and(Some(how_far)).and(self.other_faults(needed, blame))
    }

    fn state_faults(&self, faults: &[usize]) -> Option<Reason> {
        let sentences = faults.iter().filter_map(|fault| self.state_fault(*fault));
        sentences.reduce(|first, next| first.and(Some(next)))
    }

    pub fn state_fault(&self, fault: usize) -> Option<Reason> {
        // A delayed request may fail for another reason, or outlast the run.
        if let Fault::Delay(visits, time) = &self.trace.faults()[fault] {
            let step = self.program.step_id(&visits.first).map(|id| (id.instance, id.step))?;
            return say!(self, self.trace.struck[fault] => why_delayed(duration(*time), who(step)));
        }
        let strike = self.strike(fault)?;
        match self.kind(strike.event)? {
            EventKind::Crash { restart_at: None, .. } => say!(self, [strike.event] => why_for_good(clause(strike))),
            _ => self.state(Some(strike)),
        }
    }

    /// Describes the role of the faults that are not in `needed`.
    pub fn other_faults(&self, needed: &[usize], blame: &Blame) -> Option<Reason> {
        let others = blame.struck.len() - needed.len();
        match blame.sets.iter().find(|set| *set != needed) {
            Some(set) => self
                .state_faults(set)
                .and_then(|faults| say!(self, [] => why_also_enough(reason(&faults)))),
            None if others == 0 => None,
            None if needed.is_empty() => say!(self, [] => why_also_without_faults()),
            // Equal faults share a sentence, so the reader could not count the others.
            None if needed.len() > 1 => None,
            None => say!(self, [] => why_others_play_no_part(plain(others))),
        }
    }
}
