//! The statuses of a table, in their order. A status only moves forward: each update names those that it may leave.
//!
//! The run without faults gives the order. The *end promise* of a table names the statuses in which its rows may end:
//! `promise no shop.orders where status not in ('billed', 'cancelled')`.

mod lists;
mod withdrawal;

use super::promises::promises;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::statuses::{histories, quoted};
use crate::change::edits::reading::words::mentions;
use crate::language::edit::insert_promise;
use crate::language::outline::Splice;
use crate::model::program::Relation;
use lists::{StatusList, listed};

pub(super) use withdrawal::without_withdrawn;

/// The definition of the column that an addition gives a table.
const NEW_COLUMN: &str = "text not null default 'new'";

#[derive(Clone, Debug)]
pub(super) struct Statuses {
    pub table: Relation,
    pub column: String,
    /// Those of an item that is not refused, from the first to the last. Never empty.
    pub path: Vec<String>,
    /// That in which a refused item ends.
    pub refused: Option<String>,
}

impl Statuses {
    /// `None` for a table without a status, or without a row.
    pub fn of(editable: &Editable<'_>, table: Relation) -> Option<Statuses> {
        let (number, column) = editable.scenario.program.status_column(table)?;
        let rows = histories(editable, (table, number));
        let excuses = Vec::from_iter(editable.members("promise", "unless"));
        let is_excused = |status: &str| excuses.iter().any(|line| mentions(&line.words, &quoted(status)));
        let accepted = rows
            .iter()
            .min_by_key(|row| row.last().is_some_and(|last| is_excused(last)))?;

        let mut path: Vec<String> = Vec::new();
        for status in accepted.iter().map(ToString::to_string) {
            path.extend(Some(status).filter(|status| !path.contains(status)));
        }
        let mut ends = rows.iter().filter_map(|row| Some(row.last()?.to_string()));
        Some(Statuses {
            table,
            column: column.to_string(),
            refused: ends.find(|end| !path.contains(end)),
            path,
        })
    }

    /// The text in which a table has a status.
    pub fn with_column(editable: &Editable<'_>, table: Relation) -> Option<String> {
        let program = &editable.scenario.program;
        if program.status_column(table).is_some() {
            return Some(editable.text.to_owned());
        }
        let (_, column) = editable.with_column(editable.table(table)?, "status", NEW_COLUMN)?;
        Some(editable.spliced(vec![column]))
    }

    pub fn last(&self) -> &str {
        self.path.last().map_or("", String::as_str)
    }

    /// The condition of an update that follows this status: `status in ('new', 'packed')`.
    pub fn guard_after(&self, before: &str) -> String {
        let length = self.path.iter().take_while(|status| *status != before).count() + 1;
        format!("{} in ({})", self.column, listed(self.path.iter().take(length)))
    }

    /// The update of the rows that meet a condition.
    pub fn update(&self, editable: &Editable<'_>, status: &str, condition: &str) -> String {
        let table = editable.scenario.program.short_relation_name(self.table);
        format!(
            "update {table} set {} = {} where {condition}",
            self.column,
            quoted(status)
        )
    }

    /// Makes these changes, which set a new status behind another one. Each condition that accepts that one then accepts the new one, too.
    pub fn with_next(&self, editable: &Editable<'_>, (before, new): (&str, &str), mut splices: Vec<Splice>) -> String {
        for list in StatusList::in_services(editable, self) {
            let Some(position) = list.position(before).filter(|_| !list.is_negated) else {
                continue;
            };
            let mut statuses = list.statuses.clone();
            statuses.insert(position + 1, new.to_owned());
            splices.push(list.replaced_by(&statuses));
        }
        if before != self.last() {
            return editable.spliced(splices);
        }
        let ends = Vec::from_iter([new].into_iter().chain(self.refused.as_deref()));
        self.with_ends(editable, &ends, splices)
    }

    /// Makes these changes, which set the status of a refused item. The end promise then accepts it.
    pub fn with_refused(&self, editable: &Editable<'_>, refused: &str, splices: Vec<Splice>) -> String {
        match self.end_promise(editable) {
            Some(_) => self.with_ends(editable, &[self.last(), refused], splices),
            None => editable.spliced(splices),
        }
    }

    fn with_ends(&self, editable: &Editable<'_>, ends: &[&str], mut splices: Vec<Splice>) -> String {
        let Some(list) = self.end_promise(editable) else {
            let table = editable.scenario.program.relation_name(self.table);
            let promise = format!("promise no {table} where {} not in ({})", self.column, listed(ends));
            return insert_promise(&editable.spliced(splices), &promise);
        };
        // A typed promise can allow an end that only a fault leads to.
        let others = list.statuses.iter().map(String::as_str);
        let others = others.filter(|other| *other != self.last() && !ends.contains(other));
        splices.push(list.replaced_by(&Vec::from_iter(ends.iter().copied().chain(others))));
        editable.spliced(splices)
    }

    fn end_promise<'d>(&self, editable: &'d Editable<'d>) -> Option<StatusList<'d>> {
        let mut about_table = promises(editable).filter(|(_, promise)| {
            promise.final_statuses(&editable.scenario.program).is_some() && promise.relations() == [self.table]
        });
        about_table.find_map(|(line, _)| StatusList::in_line(line, &self.column).pop())
    }
}
