//! Tables whose rows are work to be passed on, such as an outbox or a list of jobs. Deleting a row there ends its work and undoes nothing.

use crate::base::value::Value;
use crate::judge::verdict::join::flatten;
use crate::model::expression::{Expr, Operator};
use crate::model::program::Relation;
use crate::model::program::design::{BlockFacts, Design, StepFacts, WriteKind};
use crate::model::sql::Statement;

/// The way in which the rows of a table are passed on.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum WorkList {
    /// Other code reads and forwards the rows. Only that code or a cleanup deletes them.
    Relayed,
    /// The code that inserts a row sends something and deletes the row. That can be a compensation, too.
    SentAtOnce,
}

pub(super) fn work_list(design: &Design<'_>, table: Relation) -> Option<WorkList> {
    let is_withdrawn = design.blocks.iter().any(|block| deletes_on_request(block, table));
    for block in design.blocks.iter().filter(|block| block.takes_over(table)) {
        let passes_on = block.steps.iter().any(StepFacts::sends) || block.targets().any(|target| target != table);
        let marks = block.steps.iter().any(|step| step.changes_rows_of(table));
        if passes_on && (marks || !is_withdrawn) {
            return Some(WorkList::Relayed);
        }
    }
    let mut writers = design.blocks.iter().filter(|block| block.inserts_into(table));
    let is_sent_at_once =
        writers.any(|block| block.steps.iter().any(StepFacts::sends) && deletions(block, table).next().is_some());
    is_sent_at_once.then_some(WorkList::SentAtOnce)
}

fn deletions<'p>(block: &BlockFacts<'p>, table: Relation) -> impl Iterator<Item = &'p Statement> {
    let steps = block.steps.iter();
    let deleting = steps.filter(move |step| step.tables_with(WriteKind::Delete).contains(&table));
    deleting.filter_map(StepFacts::statement).flat_map(Statement::steps)
}

/// True if a request or message names the row to delete.
fn deletes_on_request(block: &BlockFacts<'_>, table: Relation) -> bool {
    block.is_asked()
        && deletions(block, table).any(
            |statement| matches!(statement, Statement::Delete(delete) if delete.filter.as_ref().is_some_and(names_row)),
        )
}

/// Returns true for `id = :id` and `id = 7`, false for `sent`, `sent = true` and `created < …`.
fn names_row(filter: &Expr) -> bool {
    let is_key = |value: &Expr| matches!(value, Expr::Parameter(_) | Expr::Literal(Value::Int(_)));
    let mut conditions = flatten(filter, Operator::And).into_iter();
    conditions.any(|condition| matches!(condition, Expr::Binary(Operator::Equal, a, b) if is_key(a) || is_key(b)))
}
