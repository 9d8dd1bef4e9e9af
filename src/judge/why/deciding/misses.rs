//! Explains why a statement missed a row: the column that fails its condition, and the last write of it or of the compared value.

use super::super::changes::{entry_of, rank_of_value};
use super::super::reason::Reason;
use super::super::trace_query::{TableAccess, TraceQuery};
use super::writes::DecidingWrite;
use crate::base::fact::{Change, EventId};
use crate::base::value::{Name, Value};
use crate::engine::simulation::{BranchRead, Lookup, Pass, UnmetCondition, World};
use crate::judge::journey::Entry;
use crate::model::expression::Expr;
use crate::model::program::conditions::visit_conditions;
use crate::model::program::{Instruction, Relation, Request};

/// Limit of rows that are compared with a statement. The latest ones are taken.
const ROWS_MAX: usize = 64;

/// A row that a statement was meant for and did not find.
pub(in super::super) struct Miss {
    pub row: Entry,
    /// The value that fails the condition. `None`: the row was deleted.
    cell: Option<(Name, Value)>,
    /// The update or deletion after which the statement no longer matches the row.
    pub write: Option<DecidingWrite>,
}

impl<'a> TraceQuery<'a> {
    pub fn lookup(&self, step: EventId) -> Option<Lookup> {
        let (instance, pc, event) = (self.who(step)?, self.history.step(step)?.pc, Some(step));
        Some(Lookup { instance, pc, event })
    }

    /// The name and the request of a step.
    pub fn step_at(&self, lookup: Lookup) -> Option<(u16, &'a Request)> {
        match self.instruction(lookup.instance, lookup.pc)? {
            Instruction::Step { step, request, .. } => Some((*step, request)),
            _ => None,
        }
    }

    /// As [`TraceQuery::found`], also for a poll without work.
    pub fn found_by(&self, lookup: Lookup) -> Vec<Entry> {
        if let Some(step) = lookup.event {
            return self.found(step).collect();
        }
        let sql = self.step_at(lookup).and_then(|(_, request)| request.sql());
        let Some(((database, statement), parameters)) = sql.zip(self.history.parameters(lookup)) else {
            return Vec::new();
        };
        let last = &self.trace.last;
        let schema = &self.program.databases[usize::from(database)].tables;
        let rows = last.database(database);
        let rows = rows.found_rows(schema, !0, statement, parameters, last.now());
        let entry = |(table, identity)| Entry {
            relation: Relation::Table { database, table },
            identity,
        };
        rows.into_iter().map(entry).collect()
    }

    /// Why a statement did not find a row: this one, or else the one that it was meant for.
    pub fn miss(&self, lookup: Lookup, row: Option<Entry>) -> Option<Miss> {
        let earlier = lookup.event.map(|event| self.trace.world_at(event));
        let world = earlier.as_ref().unwrap_or(&self.trace.last);
        if let Some(row) = row {
            return Some(self.miss_in(world, lookup, row)?.0);
        }
        let (table, _) = TableAccess::of(self.step_at(lookup)?.1)?;
        let mut rows: Vec<Entry> = Vec::new();
        for fact in self.facts(table).collect::<Vec<_>>().into_iter().rev() {
            if rows.len() < ROWS_MAX && !rows.contains(&entry_of(table, fact)) {
                rows.push(entry_of(table, fact));
            }
        }
        let misses = rows.into_iter().filter_map(|row| self.miss_in(world, lookup, row));
        let mut misses: Vec<Miss> = misses.filter(|(_, is_other)| !is_other).map(|(miss, _)| miss).collect();
        let is_own = |miss: &Miss| {
            lookup.event.is_some_and(|step| {
                let own = self.pass_at(step);
                let had_row = |pass: &Pass| self.had_row(pass, miss.row);
                let mut attempts = self.message_at(step).into_iter().flat_map(|own| self.attempts(own));
                let items = self.journeys.of_event(step);
                self.is_of(miss.row, items) || own.is_some_and(had_row) && items.is_empty() || attempts.any(had_row)
            })
        };
        if let Some(index) = misses.iter().position(is_own) {
            return Some(misses.swap_remove(index));
        }
        misses.retain(|miss| !matches!((&miss.cell, &miss.write), (None, _) | (Some((_, Value::Int(_))), None)));
        misses.pop().filter(|_| misses.is_empty())
    }

    /// Also returns true if the statement was probably meant for another row: a key differs, or one of several unmet conditions never held.
    fn miss_in(&self, world: &World, lookup: Lookup, row: Entry) -> Option<(Miss, bool)> {
        let before = lookup.event.unwrap_or(EventId::MAX);
        let last = *self.versions_before(row, before).last()?;
        if last.change == Change::Delete {
            let (cell, write) = (None, self.last_write(row, &[], before));
            return Some((Miss { row, cell, write }, false));
        }
        let unmet = self.unmet_in(world, lookup, row)?;
        let columns = Vec::from_iter(unmet.iter().flat_map(UnmetCondition::columns));
        let cells = columns.iter().filter_map(|at| last.row.fields().nth(usize::from(*at)));
        let (name, value) = cells.min_by_key(|(_, value)| rank_of_value(value))?;
        let cell = Some((name.clone(), value.clone()));
        let write = self.last_write(row, &columns, before);
        let keys = &self.program.table_schema(row.relation)?.uniques;
        let mut keys = keys.iter().flat_map(|key| &key.columns);
        let write_of = |own: &UnmetCondition| self.last_write(row, &Vec::from_iter(own.columns()), before);
        let never_held = |own| write_of(own).is_none_or(|write| write.is(Change::Insert));
        let is_other = keys.any(|own| columns.contains(own)) || unmet.len() > 1 && unmet.iter().any(never_held);
        let write = write.filter(|write| !write.is(Change::Insert) && !is_other);
        Some((Miss { row, cell, write }, is_other))
    }

    /// The conditions of a statement, with the parameters of that execution, that a row fails in this state.
    fn unmet_in(&self, world: &World, lookup: Lookup, row: Entry) -> Option<Vec<UnmetCondition>> {
        let ((_, statement), Relation::Table { database, table }) = (self.step_at(lookup)?.1.sql()?, row.relation)
        else {
            return None;
        };
        let (database, parameters) = (world.database(database), self.history.parameters(lookup)?);
        database.unmet_conditions(statement, parameters, world.now(), (table, row.identity))
    }

    /// True if a row, as it is at the end, meets the condition of a step. `None` if that condition cannot be tested.
    pub fn would_find(&self, step: EventId, row: Entry) -> Option<bool> {
        Some(self.unmet_in(&self.trace.last, self.lookup(step)?, row)?.is_empty())
    }

    pub fn state_miss(&self, miss: Option<Miss>) -> Option<Reason> {
        match miss? {
            Miss { write: Some(write), .. } => say!(self, write.event => why_missed_since(write(&write))),
            Miss { cell, .. } => {
                let (column, value) = &cell?;
                say!(self, [] => why_missed(plain(column), value(value)))
            }
        }
    }

    /// Explains a write that should have changed a row and changed none.
    pub fn changed_no_row(&self, step: EventId, miss: Option<Miss>) -> Option<Reason> {
        let (table, _) = self.touches(step)?;
        Some(say!(self, [step] => why_wrote_no_row(place(table), step(step), who(step)))?.and(self.state_miss(miss)))
    }

    /// An update or delete that left the row as it was, although its pass had found that row.
    pub fn mark_missed(&self, mark: EventId, row: Entry) -> Option<Reason> {
        let is_idle = self.changes_no_row(mark, row.relation);
        let (items, row_items) = (self.journeys.of_event(mark), self.journeys.of_entry(row));
        (is_idle && (items.is_empty() || row_items.is_empty() || self.is_of(row, items))).then_some(())?;
        let reason = say!(self, [mark] => why_mark_missed(place(row.relation), noun(mark), who(mark)))?;
        Some(reason.and(self.state_miss(self.miss(self.lookup(mark)?, Some(row)))))
    }

    /// The last write of a value that a statement compares these columns with, such as the position of a reader.
    pub fn write_of_bound(&self, lookup: Lookup, table: Relation, columns: &[u16]) -> Option<DecidingWrite> {
        let (database, statement) = self.step_at(lookup)?.1.sql()?;
        let (reads, mut writes) = (self.trace.decisions().parameters(lookup), Vec::new());
        let mut add = |part: &Expr| match part {
            Expr::Parameter(slot) => {
                let reads = reads.get(usize::from(*slot)).into_iter().flatten();
                writes.extend(reads.filter_map(|read| self.write_behind(read)));
            }
            Expr::Scalar(select) if let Some(table) = select.source_table() => {
                let table = Relation::Table { database, table };
                let last = self.written(table).last();
                writes.extend(last.and_then(|fact| self.last_write(entry_of(table, fact), &[], EventId::MAX)));
            }
            _ => {}
        };
        visit_conditions(statement, table, &mut |part| {
            if let Expr::Binary(_, one, other) | Expr::InValue(one, other) = part {
                for (operand, bound) in [(one, other), (other, one)] {
                    if matches!(**operand, Expr::Column { depth: 0, column } if columns.contains(&column)) {
                        bound.visit(&mut add);
                    }
                }
            }
        });
        writes.into_iter().max_by_key(|write| write.after)
    }

    /// The last write of the variable or of the rows that a value was read from.
    pub fn write_behind(&self, read: &BranchRead) -> Option<DecidingWrite> {
        let BranchRead::Result(lookup) = read else {
            return DecidingWrite::of_memory(read);
        };
        let rows = self.found_by(*lookup).into_iter().take(ROWS_MAX);
        let writes = rows.filter_map(|row| self.last_write(row, &[], lookup.event.unwrap_or(EventId::MAX)));
        writes.max_by_key(|write| write.after)
    }
}
