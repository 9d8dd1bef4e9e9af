//! The relays of a table: how each marks its rows, and which of them are instances of one service.

use super::{Act, FlowOutline, OutlinePass, PassStart};
use crate::import::table::vocabulary::RowValue;
use std::mem::discriminant;

/// The flag of a relay whose mark names no value.
const SENT: &str = "sent";

impl OutlinePass {
    /// The values of its updates of a table.
    fn updates(&self, table: usize) -> impl DoubleEndedIterator<Item = Option<&RowValue>> + Clone {
        self.acts()
            .filter(move |act| matches!(act, Act::Update(own, _) if *own == table))
            .map(Act::value)
    }

    fn statuses(&self, table: usize) -> impl DoubleEndedIterator<Item = &str> + Clone {
        self.updates(table).filter_map(status)
    }

    fn effects(&self) -> impl Iterator<Item = &Act> {
        self.acts().filter(|act| {
            matches!(
                act,
                Act::Insert(..) | Act::Publish(_) | Act::Call(_) | Act::CallOutside(_)
            )
        })
    }

    /// True if it takes the same rows as an earlier relay, and does nothing that the other does not.
    fn repeats(&self, first: &OutlinePass, table: usize) -> bool {
        let mut values = self.updates(table).flatten().peekable();
        let shares_mark =
            values.peek().is_none() || values.any(|own| first.updates(table).any(|other| other == Some(own)));
        let is_alike = |own: &Act, other: &Act| match own {
            Act::CallOutside(_) => own == other,
            _ => discriminant(own) == discriminant(other),
        };
        shares_mark
            && self
                .effects()
                .all(|own| first.effects().any(|other| is_alike(own, other)))
    }
}

fn status(value: Option<&RowValue>) -> Option<&str> {
    match value? {
        RowValue::Status(status) => Some(status),
        RowValue::Flag(_) => None,
    }
}

impl FlowOutline {
    /// True for another instance of an earlier relay. Its effects are promised there.
    pub fn is_instance(&self, pass: usize) -> bool {
        self.first_instance(pass).is_some()
    }

    fn first_instance(&self, pass: usize) -> Option<usize> {
        let (own, table) = (&self.passes[pass], self.passes[pass].polled()?);
        let is_first = |other: &OutlinePass| other.start == own.start && own.repeats(other, table);
        self.passes[..pass].iter().position(is_first)
    }

    /// Returns the value that an update of a relay gives to the row that it has taken.
    pub fn mark(&self, pass: usize, value: Option<&RowValue>) -> RowValue {
        let of_first = || {
            let first = &self.passes[self.first_instance(pass)?];
            first.updates(first.polled()?).next_back()?
        };
        value
            .or_else(of_first)
            .cloned()
            .unwrap_or_else(|| RowValue::Flag(SENT.to_owned()))
    }

    /// Returns the values of the rows that a relay no longer takes.
    pub fn marks(&self, pass: usize) -> Vec<RowValue> {
        let own = &self.passes[pass];
        match (own.polled(), self.first_instance(pass)) {
            (None, _) => Vec::new(),
            (Some(table), Some(first)) if !own.marks(table) => self.marks(first),
            (Some(table), _) => own.updates(table).map(|value| self.mark(pass, value)).collect(),
        }
    }

    /// Returns the status in which the relay above leaves a row, if this relay continues its work.
    pub fn awaited_status(&self, pass: usize) -> Option<&str> {
        let pass = self.first_instance(pass).unwrap_or(pass);
        let own = &self.passes[pass];
        let mut earlier = self.passes[..pass]
            .iter()
            .rev()
            .filter(|other| other.start == own.start);
        earlier.find_map(|other| other.statuses(own.polled()?).next_back())
    }

    /// Returns the statuses that a row gets only after a relay has marked it.
    pub fn later_statuses(&self, pass: usize, table: usize) -> Vec<&str> {
        let (before, after) = self.passes.split_at(pass);
        let earlier = before
            .iter()
            .flat_map(OutlinePass::acts)
            .filter(|act| act.table() == Some(table));
        let is_new = |own: &&str| earlier.clone().all(|act| status(act.value()) != Some(own));
        after
            .iter()
            .flat_map(|later| later.statuses(table))
            .filter(is_new)
            .collect()
    }

    /// Removes the work of a job that takes back the claims of another pass, since it would need the age of a claim. Returns its line.
    pub fn remove_sweeper(&mut self) -> Option<u32> {
        let is_job = |pass: &OutlinePass| pass.polled().is_some() || pass.start == PassStart::Every;
        let sweeps = |job: &OutlinePass| {
            let others = || self.passes.iter().filter(|other| !std::ptr::eq(*other, job));
            (0..self.tables.len()).any(|table| others().any(|other| self.takes_back(job, other, table)))
        };
        let sweeper = self.passes.iter().position(|pass| is_job(pass) && sweeps(pass))?;
        let sweeper = &mut self.passes[sweeper];
        (sweeper.start, sweeper.steps) = (PassStart::Every, Vec::new());
        Some(sweeper.line)
    }

    fn takes_back(&self, job: &OutlinePass, claimant: &OutlinePass, table: usize) -> bool {
        let (mut claims, Some(given)) = (claimant.statuses(table), job.updates(table).next_back()) else {
            return false;
        };
        let (Some(first), last) = (claims.next(), claims.next_back()) else {
            return false;
        };
        let is_initial = |own: &str| {
            self.acts()
                .any(|act| act.inserted() == Some(table) && status(act.value()) == Some(own))
        };
        let resets = job.statuses(table).any(|own| own != first && is_initial(own));
        let only_updates = job.effects().next().is_none() && !matches!(given, Some(RowValue::Flag(_)));
        let has_claim =
            claimant.polled() == Some(table) && last.is_some_and(|last| last != first && status(given) != Some(last));
        resets || has_claim && only_updates && status(given) != Some(first)
    }

    /// Returns the earlier pass whose work a relay makes up for: it sets the same status, or is an instance of that pass.
    pub fn retried_by(&self, pass: usize) -> Option<usize> {
        let (own, table) = (&self.passes[pass], self.passes[pass].polled()?);
        let mark = own.updates(table).next_back().flatten();
        let has_mark = |other: &OutlinePass| mark.is_some() && other.updates(table).any(|value| value == mark);
        self.first_instance(pass)
            .or_else(|| self.passes[..pass].iter().position(has_mark))
    }

    /// Returns the line of work that a called service does after its caller has acknowledged or marked it. Until then only memory has it.
    pub fn deferred_work(&self) -> Option<u32> {
        self.passes.iter().enumerate().find_map(|(pass, callee)| {
            let is_called = |pass: &usize| matches!(self.passes[*pass].start, PassStart::Handle(_));
            let caller = &self.passes[self
                .causes(pass)
                .find(|cause| !is_called(cause))
                .filter(|cause| *cause != pass)?];
            let finishes = |act: &Act| *act == Act::Ack || act.written().is_some() && act.written() == caller.polled();
            let end = caller
                .steps
                .iter()
                .rfind(|step| finishes(&step.act) && step.line > callee.line)?;
            let is_work = |act: &Act| act.written().is_some() || matches!(act, Act::Publish(_) | Act::CallOutside(_));
            Some(
                callee
                    .steps
                    .iter()
                    .find(|step| step.line > end.line && is_work(&step.act))?
                    .line,
            )
        })
    }

    /// Returns the first party in memory that has a queue or a table.
    pub fn party_in_memory(&self) -> Option<usize> {
        let owners = self.queues.iter().map(|queue| queue.owner);
        let mut owners = owners.chain(self.acts().filter_map(|act| Some(self.tables[act.written()?].owner)));
        owners.find(|owner| self.parties[*owner].is_in_memory)
    }
}
