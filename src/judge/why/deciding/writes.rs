//! The last write of a row or of a variable in memory, and how the writing pass ended.

use super::super::changes::rank_of_value;
use super::super::incident::Incident;
use super::super::reason::{Reason, ReasonWords};
use super::super::trace_query::TraceQuery;
use crate::base::fact::{Change, EventId, Fact, INITIAL};
use crate::base::texts;
use crate::base::value::{Name, Value};
use crate::engine::simulation::trace::EventKind;
use crate::engine::simulation::{BranchRead, MemoryContent};
use crate::judge::journey::Entry;
use crate::model::expression::Slot;
use crate::model::program::conditions::condition_columns;
use crate::model::program::{InstanceId, Instruction, Pc};

#[derive(Clone, Debug)]
pub(in super::super) struct DecidingWrite {
    pub instance: InstanceId,
    pub pc: Pc,
    /// Its step; for a variable, the nearest event of its pass.
    pub event: Option<EventId>,
    /// The number of events before it.
    pub after: EventId,
    pub written: Written,
}

#[derive(Clone, Debug)]
pub(in super::super) enum Written {
    Row {
        row: Entry,
        change: Change,
        /// The column that matters to the reader, with its new value.
        cell: Option<(Name, Value)>,
    },
    Memory {
        slot: Slot,
        content: MemoryContent,
    },
}

impl DecidingWrite {
    /// The write behind a read of the memory. `None` for an initial value.
    pub fn of_memory(read: &BranchRead) -> Option<DecidingWrite> {
        let BranchRead::Memory { slot, content, write } = read else {
            return None;
        };
        let (write, slot, content) = (write.as_ref()?, *slot, content.clone());
        Some(DecidingWrite {
            instance: write.instance,
            pc: write.pc,
            event: write.event(),
            after: write.events,
            written: Written::Memory { slot, content },
        })
    }

    /// The step that set a column, and the new value.
    pub fn value(&self) -> Option<(EventId, &Value)> {
        match &self.written {
            Written::Row { cell, .. } => self.event.zip(cell.as_ref().map(|(_, value)| value)),
            Written::Memory { .. } => None,
        }
    }

    pub fn is(&self, kind: Change) -> bool {
        matches!(self.written, Written::Row { change, .. } if change == kind)
    }
}

impl ReasonWords<'_, '_> {
    /// A write as a main clause: "Rescuer set state = 'ready' in the table “jobs”".
    pub fn write(&self, write: &DecidingWrite) -> String {
        let is_own = |id: &EventId| matches!(write.written, Written::Row { .. }) || self.trace.is_in_handler(*id);
        let other = write.event.filter(is_own).and_then(|id| self.trace.other_item(id));
        let is_new_value = |item| matches!(write.value(), Some((_, own)) if self.trace.journeys.is_key_of(item, own));
        let other = other.filter(|item| !(write.is(Change::Update) && is_new_value(*item)));
        self.for_other(other, self.write_alone(write))
    }

    pub fn write_alone(&self, write: &DecidingWrite) -> String {
        let (language, who) = (self.language, self.trace.program.instance_name(write.instance));
        let instruction = self.trace.instruction(write.instance, write.pc);
        match &write.written {
            Written::Row { row, change, cell } => {
                let place = self.place(row.relation);
                match (change, cell) {
                    (Change::Delete, _) => texts::why_deleted_row(language, &place, &who),
                    (Change::Insert, Some((column, Value::Null))) => {
                        texts::why_left_null(language, column, &place, &who)
                    }
                    (_, Some((column, Value::Time(_)))) => texts::why_set_time(language, column, &place, &who),
                    (_, Some((column, Value::Bool(true)))) => texts::why_marked_row(language, column, &place, &who),
                    (_, Some((column, value))) => {
                        texts::why_set_cell(language, column, &place, &self.value(value), &who)
                    }
                    (_, None) => texts::why_wrote_row(language, &place, &who),
                }
            }
            Written::Memory { slot, content } => {
                let name = self.variable(write.instance, *slot);
                let line = instruction.and_then(Instruction::line).unwrap_or(0);
                match (content, instruction) {
                    (MemoryContent::Value(value), _) => {
                        texts::why_set_variable(language, &line, &name, &self.value(value), &who)
                    }
                    (MemoryContent::Member(value), Some(Instruction::Append { .. })) => {
                        texts::why_appended(language, &line, &name, &self.value(value), &who)
                    }
                    _ => texts::why_changed_variable(language, &line, &name, &who),
                }
            }
        }
    }

    /// The name of a variable in memory.
    pub fn variable(&self, instance: InstanceId, slot: Slot) -> String {
        let service = self.trace.service(instance);
        self.needed(service.and_then(|service| Some(service.memory.get(usize::from(slot))?.0.to_string())))
    }
}

impl<'a> TraceQuery<'a> {
    /// The versions of a row that were committed before an event.
    pub fn versions_before(&self, row: Entry, before: EventId) -> Vec<&'a Fact> {
        let versions = self.versions(row);
        let earlier = versions.take_while(|fact| fact.stamp == INITIAL || fact.stamp.event < before);
        earlier.collect()
    }

    /// The committed writes of a row before an event, the latest first. With `columns`, only updates of those columns count.
    pub fn writes_of(
        &self,
        row: Entry,
        columns: &[u16],
        before: EventId,
    ) -> impl Iterator<Item = DecidingWrite> + use<'a> {
        let (trace, versions, columns) = (*self, self.versions_before(row, before), columns.to_vec());
        (0..versions.len()).rev().filter_map(move |index| {
            let (fact, earlier) = (versions[index], index.checked_sub(1).map(|index| versions[index]));
            let cells = (0..)
                .zip(fact.row.fields())
                .filter(|(column, (name, value))| match earlier {
                    Some(earlier) if earlier.row.get(name) == Some(value) => false,
                    _ => columns.contains(column) || columns.is_empty() && earlier.is_some(),
                });
            let cell = cells.map(|own| own.1).min_by_key(|(_, value)| rank_of_value(value));
            (cell.is_some() || fact.change != Change::Update).then_some(())?;
            let step = trace.writer(row.relation, fact)?;
            let (change, cell) = (fact.change, cell.map(|(name, value)| (name.clone(), value.clone())));
            Some(DecidingWrite {
                instance: trace.who(step)?,
                pc: trace.history.step(step)?.pc,
                event: Some(step),
                after: step,
                written: Written::Row { row, change, cell },
            })
        })
    }

    /// See [`TraceQuery::writes_of`]. `None` for initial values.
    pub fn last_write(&self, row: Entry, columns: &[u16], before: EventId) -> Option<DecidingWrite> {
        self.writes_of(row, columns, before).next()
    }

    pub fn write_by(&self, step: EventId, row: Entry) -> Option<DecidingWrite> {
        self.writes_of(row, &[], EventId::MAX).find(|own| own.after == step)
    }

    /// The last update of a column for which a step asks, or else the insert. If it asks for none, those of all statements count.
    pub fn write_of_state(&self, row: Entry, before: EventId) -> Option<DecidingWrite> {
        let mut asked = self.columns_of_condition(before, row);
        if asked.is_empty() {
            let uses = self.statements_on(row).into_iter();
            asked.extend(uses.flat_map(|used| condition_columns(used.statement, row.relation)));
        }
        let is_update = |own: &DecidingWrite| own.is(Change::Update) && !asked.is_empty();
        let update = self.last_write(row, &asked, before).filter(is_update);
        update.or_else(|| self.writes_of(row, &[], before).find(|own| own.is(Change::Insert)))
    }

    /// A sentence about a write, to follow the sentence about its read.
    pub fn state_write(&self, write: Option<DecidingWrite>) -> Option<Reason> {
        let write = write?;
        say!(self, write.event => why_written_earlier(write(&write)))
    }

    /// The crash, failure or `exit` that ended the pass of a write after it. A write whose reply was lost counts, too.
    pub fn end_after(&self, write: &DecidingWrite) -> Option<Incident> {
        let (event, pass) = (write.event?, self.pass_at(write.event?)?);
        let exit = || {
            let exit = self.first_between(event, EventId::MAX, |later| {
                matches!(later.kind, EventKind::Exit { line: Some(_), .. }) && later.cause == pass.last_event()
            });
            let pass = pass.last_event();
            exit.map(|event| Incident { event, pass })
        };
        let end = self.interruption(event).filter(|end| end.event >= write.after);
        end.or_else(|| self.failure(event).filter(|failure| failure.event == write.after))
            .or_else(exit)
    }
}
