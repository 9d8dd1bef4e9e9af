//! The passes of a run, with the values that each step sent and the rows that its statement found and changed.
//!
//! A trace stores outcomes only. The rest is found by running the program again, so it costs nothing until it is needed.

mod batches;
mod builder;
mod handlers;
mod used_statements;

use super::branch::Lookup;
use super::trace::InstanceId;
use super::world::World;
use crate::base::fact::EventId;
use crate::base::value::{Millis, Row};
use crate::engine::database::UnmetCondition;
use crate::model::program::{Instruction, Pc, Program, Relation, Request};
use crate::model::sql::{Parameters, Statement};
use std::cell::OnceCell;
use std::collections::BTreeMap;

/// The passes and steps of one run.
#[derive(Clone, Debug, Default)]
pub struct RunHistory {
    /// In the sequence of their first events.
    pub passes: Vec<Pass>,
    pass_of: BTreeMap<EventId, usize>,
    steps: BTreeMap<EventId, StepDetail>,
    /// The last use of each statement, also by polls that found no work.
    statements: BTreeMap<(InstanceId, Pc), (Parameters, Millis)>,
    /// The values of the statement of each step.
    parameters: BTreeMap<EventId, Parameters>,
    /// The deliveries of each batch of several messages, by the first one.
    batches: BTreeMap<EventId, Vec<EventId>>,
    /// Steps that are entries of a request with `for each`: their number, from 1, and that of all its entries.
    entries: BTreeMap<EventId, (usize, usize)>,
    /// With `parallel`: the number of the handler of each pass, by the index of the pass.
    handlers: OnceCell<BTreeMap<usize, usize>>,
}

/// One execution of a trigger's block or of a called handler.
#[derive(Clone, Debug, PartialEq)]
pub struct Pass {
    pub instance: InstanceId,
    /// The delivery, change or restart that began it, or the last event of the pass that called it.
    pub began_by: Option<EventId>,
    /// The message that it handles, or the first of its batch: queue and number.
    pub message: Option<(u16, u64)>,
    /// The pass that called this handler and waits for it.
    pub caller: Option<usize>,
    /// The step of this call, if it has ended.
    pub call: Option<EventId>,
    /// One round of a `keep` block, which runs beside a pass.
    pub is_kept: bool,
    /// Its steps in their sequence.
    pub steps: Vec<EventId>,
    pub end: PassOutcome,
}

impl Pass {
    /// Its first event.
    pub fn began_at(&self) -> EventId {
        self.steps.first().copied().or(self.began_by).unwrap_or_default()
    }

    /// Its delivery if it has a message, else its first event: a paused receiver makes its first step late.
    pub(crate) fn received_at(&self) -> EventId {
        self.message.and(self.began_by).unwrap_or(self.began_at())
    }

    /// Its last step, or the event that began it.
    pub(crate) fn last_event(&self) -> Option<EventId> {
        self.steps.last().copied().or(self.began_by)
    }

    pub(crate) fn first_step(&self, is_it: impl Fn(&EventId) -> bool) -> Option<EventId> {
        self.steps.iter().copied().find(is_it)
    }

    pub(crate) fn has_step(&self, is_it: impl Fn(EventId) -> bool) -> bool {
        self.steps.iter().copied().any(is_it)
    }

    /// True if it goes on after an event.
    pub(crate) fn outlasts(&self, event: EventId) -> bool {
        match self.end {
            PassOutcome::Done => self.steps.last().is_some_and(|last| event < *last),
            PassOutcome::Failed(end) | PassOutcome::ProcessEnded(end) => event < end,
            PassOutcome::Running(_) => true,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PassOutcome {
    Done,
    /// An error that nothing handled, or `fail`.
    Failed(EventId),
    /// Its process crashed or stopped.
    ProcessEnded(EventId),
    /// Still at work at the end of the run: in this step, or between two steps.
    Running(Option<u16>),
}

/// Request and result of a step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StepDetail {
    pub pc: Pc,
    /// The message or the call to an outside party.
    pub sent: Option<Row>,
    /// Rows that the statement found, or that have a unique key of a row to insert.
    pub found: Vec<(Relation, u64)>,
    /// Rows that the statement changed, also if that was rolled back later.
    pub changed: Vec<ChangedRow>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ChangedRow {
    pub relation: Relation,
    pub identity: u64,
    /// `None`: deleted.
    pub row: Option<Row>,
}

/// A statement that can find rows of a table, with its values when it was last used.
#[derive(Clone, Debug)]
pub struct UsedStatement<'a> {
    pub instance: InstanceId,
    pub step: u16,
    pub statement: &'a Statement,
    /// Time of its last use.
    pub at: Millis,
    /// Conditions that keep the row from it at the end of the run. Empty: it finds the row.
    pub unmet: Vec<UnmetCondition>,
}

impl UsedStatement<'_> {
    /// The columns of the row that fail its conditions.
    pub(crate) fn unmet_columns(&self) -> impl Iterator<Item = u16> {
        self.unmet.iter().flat_map(UnmetCondition::columns)
    }
}

impl RunHistory {
    /// Events that are run again at most. Of a longer run, the history has the beginning.
    pub const EVENTS_MAX: u32 = crate::base::limits::HISTORY_EVENTS;

    pub fn pass_of(&self, event: EventId) -> Option<usize> {
        self.pass_of.get(&event).copied()
    }

    pub fn step(&self, event: EventId) -> Option<&StepDetail> {
        self.steps.get(&event)
    }

    pub fn steps(&self) -> impl Iterator<Item = (EventId, &StepDetail)> {
        self.steps.iter().map(|(event, detail)| (*event, detail))
    }

    /// The values that a statement was sent with.
    pub(crate) fn parameters(&self, lookup: Lookup) -> Option<&Parameters> {
        match lookup.event {
            Some(event) => self.parameters.get(&event),
            None => Some(&self.statements.get(&(lookup.instance, lookup.pc))?.0),
        }
    }

    /// Selects, updates and deletes on the table of a row that exists at the end of the run.
    pub fn statements_on<'a>(
        &'a self,
        program: &'a Program,
        last: &'a World,
        relation: Relation,
        identity: u64,
    ) -> Vec<UsedStatement<'a>> {
        let Relation::Table { database, table } = relation else {
            return Vec::new();
        };
        let used = self.statements.iter().filter_map(|((instance, pc), (parameters, at))| {
            let Instruction::Step {
                step,
                line,
                request:
                    Request::Sql {
                        database: of,
                        statement,
                        ..
                    },
                ..
            } = program.service_of(*instance)?.code.get(*pc as usize)?
            else {
                return None;
            };
            let row = (table, identity);
            let unmet = (*of == database).then(|| {
                last.database(database)
                    .unmet_conditions(statement, parameters, last.now, row)
            })??;
            let used = UsedStatement {
                instance: *instance,
                step: *step,
                statement,
                at: *at,
                unmet,
            };
            Some(((*instance, *line, *step), used))
        });
        // Each call of a service's own handler has a copy of its code. The last use of any copy is that of the statement.
        let copies = Vec::from_iter(used);
        let is_last = |(place, own): &&(_, UsedStatement<'_>)| {
            copies.iter().all(|(other, used)| other != place || used.at <= own.at)
        };
        copies.iter().filter(is_last).map(|(_, used)| used.clone()).collect()
    }
}
