//! The edit that lets the database refuse the second row where a service looks for a row and then inserts it (check-then-act).

use crate::change::edits::reading::editable::{Editable, on_database};
use crate::change::edits::reading::tables::DeclaredTable;
use crate::change::edits::reading::words::lookup_condition;
use crate::change::edits::writing::inbox_lines::on_duplicate;
use crate::language::outline::{Block, Body, Splice, Statement, StatementKind, Word, Words};
use crate::model::program::design::{StepFacts, WriteKind};

pub fn unique_index(editable: &Editable<'_>) -> Vec<String> {
    let mut changes = Vec::new();
    for body in editable.bodies() {
        for (_, statement) in body.of_kind(StatementKind::Write) {
            changes.extend(CheckedInsert::of(editable, &body, statement).and_then(|insert| insert.changes()));
        }
    }
    editable.texts(changes)
}

/// An insert whose author expects one row for each key.
struct CheckedInsert<'e> {
    editable: &'e Editable<'e>,
    body: &'e Body<'e>,
    line: &'e Block<'e>,
    table: DeclaredTable<'e>,
    /// The `where` clause of the select that checks for the row. Empty without such a select.
    condition: &'e [Word<'e>],
    key: Vec<Word<'e>>,
    /// It has `on conflict` or `on duplicate`.
    is_handled: bool,
}

impl<'e> CheckedInsert<'e> {
    fn of(editable: &'e Editable<'e>, body: &'e Body<'e>, statement: &Statement<'e>) -> Option<CheckedInsert<'e>> {
        let (line, words) = (statement.block, statement.main_part());
        let step = editable.steps_at(line).next()?;
        let table = editable.table(*step.tables_with(WriteKind::Insert).first()?)?;
        let is_handled = step.statement()?.ignores_conflict()
            || statement.handlers.iter().any(|handler| handler.words.has("duplicate"))
            || editable.facts_of(line)?.on_duplicate(step.pc).is_some();

        let lookup = editable
            .pass_of(line)
            .into_iter()
            .find_map(|other| lookup_condition(&other.words, &table.schema.name));
        let columns = Vec::from_iter(words.inside()?.items().iter().map(|column| column[0]));
        let key = match lookup {
            Some(condition) => key_of_lookup(condition, columns)?,
            None if is_handled => columns,
            None => return None,
        };
        Some(CheckedInsert {
            editable,
            body,
            line,
            table,
            condition: lookup.unwrap_or_default(),
            key,
            is_handled,
        })
    }

    fn changes(&self) -> Option<Vec<Splice>> {
        let mut splices = Vec::new();
        if !self.has_index() {
            splices.push(self.index()?);
        }
        if self.is_handled {
            return Some(splices);
        }

        // A handler would skip the update of a row that exists. Without one the message comes again, and finds the row.
        let pass = self.editable.facts_of(self.line)?;
        if pass
            .steps
            .iter()
            .any(|step| step.tables_with(WriteKind::Update).contains(&self.table.relation))
        {
            return pass.receives().then_some(splices);
        }
        splices.push(self.handler());
        Some(splices)
    }

    fn is_in_key(&self, column: u16) -> bool {
        let name = &self.table.schema.names[usize::from(column)];
        self.key.iter().any(|word| word.is(name))
    }

    fn has_index(&self) -> bool {
        let mut indexes = self.table.schema.uniques.iter();
        indexes.any(|index| index.columns.iter().all(|column| self.is_in_key(*column)))
    }

    fn index(&self) -> Option<Splice> {
        let key = Vec::from_iter(self.key.iter().map(|column| column.text)).join(", ");
        if let Some(state) = self.wanted_state() {
            let (table, state) = (self.table.name(), self.editable.code(state));
            let partial = format!("create unique index on {table} ({key}) where {state}");
            return Some(self.editable.with_table(self.table.database, &partial));
        }
        Some(
            self.editable
                .appended(self.table.items().last()?, &format!(", unique ({key})")),
        )
    }

    /// A test such as `state = 'open'` in the look-up. The key is unique only in that state, which several of its rows may have left.
    fn wanted_state(&self) -> Option<&[Word<'e>]> {
        let mut tests = self
            .condition
            .windows(3)
            .filter(|test| test[1].is("=") && !test[2].is(":"));
        tests.find(|test| self.is_updated_key(test[0].name()))
    }

    fn is_updated_key(&self, name: &str) -> bool {
        let mut assignments = self.editable.design.steps().flat_map(StepFacts::assignments);
        assignments.any(|(table, column, _)| {
            table == self.table.relation && self.table.schema.column(name) == Some(column) && self.is_in_key(column)
        })
    }

    fn handler(&self) -> Splice {
        let database = self.editable.database_at(self.line);
        let open = database.filter(|_| self.editable.transaction_at(self.line, database).is_some());
        let rollback = open.map(|database| format!("rollback{}", on_database(self.body, database)));
        let lines = self.editable.lines(self.line);
        self.editable.new_lines(
            lines.end,
            lines.start,
            &on_duplicate(self.editable, self.body, &self.table.schema.name, rollback),
        )
    }
}

/// The inserted columns that a look-up compares. `None` if it asks for more, such as a job that has not ended: these are then no key.
fn key_of_lookup<'w>(condition: &[Word<'_>], mut columns: Vec<Word<'w>>) -> Option<Vec<Word<'w>>> {
    columns.retain(|column| condition.has(&format!("{} =", column.text)));
    let tests = condition.split(|word| word.is("and")).count();
    (tests <= columns.len() && !condition.has("or")).then_some(columns)
}
