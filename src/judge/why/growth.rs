//! Reasons for growth: rows that are never deleted, messages that are never processed.

use super::case::Case;
use super::changes::entry_of;
use super::leftover::message_left;
use super::reason::Reason;
use super::wrong_value::repeated_inserts;
use crate::base::fact::{Change, Fact};
use crate::judge::verdict::FindingDetails;
use crate::model::program::{PromiseKind, Relation};
use crate::model::sql::Statement;

/// Explains growth by duplicates, if the number of entries is within the limit without them.
pub(super) fn repeated(case: &Case<'_, '_>) -> Option<Reason> {
    let FindingDetails::Size { found, allowed } = case.finding.details else {
        return None;
    };
    let forks = repeated_inserts(case);
    // A `where` picks rows that are alike, so only the trace can prove a repetition among them.
    let picks = matches!(case.promise, Some(PromiseKind::AtMost(_, set)) if set.filter.is_some());
    let fork = forks.iter().find(|fork| !picks || fork.is_repetition());
    fork.filter(|_| found.saturating_sub(forks.len()) as i64 <= allowed)?
        .reason()
}

pub(super) fn not_received(case: &Case<'_, '_>) -> Option<Reason> {
    let Relation::Queue(queue) = case.effect() else {
        return None;
    };
    let mut queued = case.trace.evidence.messages(queue).into_iter();
    queued.find_map(|message| message_left(case.trace, (queue, message.identity)))
}

/// A table from which no service deletes, or not these rows.
pub(super) fn not_deleted(case: &Case<'_, '_>) -> Option<Reason> {
    let (trace, relation) = (case.trace, case.effect());
    let Relation::Table { database, table } = relation else {
        return None;
    };
    let inserts = trace.written(relation).filter(|fact| fact.change == Change::Insert);
    let insert = inserts.last().and_then(|fact| trace.writer(relation, fact));
    let is_delete = |statement: &Statement| matches!(statement, Statement::Delete(delete) if delete.table == table);
    let requests = trace.program.services.iter().flat_map(|service| service.requests());
    let mut statements = requests.filter_map(|(.., request)| request.sql());
    if !statements.any(|(own, statement)| own == database && statement.steps().into_iter().any(is_delete)) {
        // With a `where`, the promise does not ask for a clean-up.
        let is_whole = matches!(case.promise, Some(PromiseKind::AtMost(_, set)) if set.filter.is_none());
        let has_cascade = trace.written(relation).any(|fact| fact.change == Change::Delete);
        return say!(trace, insert => why_never_deleted(place(relation))).filter(|_| is_whole && !has_cascade);
    }
    // The event of the finding inserted the first row above the limit.
    let is_excess = |fact: &&Fact| fact.change == Change::Insert && case.finding.facts.contains(&fact.stamp.event);
    let row = entry_of(relation, trace.facts(relation).min_by_key(|fact| !is_excess(fact))?);
    let deletes = Vec::from_iter(trace.asking(row).into_iter().filter(|own| is_delete(own.statement)));
    let (cell, delete) = (trace.excluding_cell(row, &deletes), deletes.first()?);
    let is_common = deletes.iter().all(|own| trace.excluding_cell(row, [own]) == cell);
    let (column, value) = &cell.filter(|_| is_common)?;
    say!(trace, insert => why_not_yet_deleted(plain(column), place(relation), value(value), who(delete.instance)))
}
