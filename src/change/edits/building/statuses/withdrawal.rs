//! Takes a status out of all conditions and promises once no statement sets it.

use super::lists::StatusList;
use super::{NEW_COLUMN, Statuses};
use crate::change::edits::building::names::BUILT_ID;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::statuses::written_statuses;
use crate::language::outline::{Splice, Words};
use crate::language::parse_if_valid;
use crate::model::program::part::Part;
use crate::model::program::{Relation, Scenario};

/// `rest` is what a removal has left of the original text.
pub(in crate::change::edits::building) fn without_withdrawn(original: &Editable<'_>, mut rest: String) -> String {
    let tables = original.scenario.program.relations();
    for statuses in tables.filter_map(|table| Statuses::of(original, table)) {
        let tidied = original.then(&rest, |now| without_those_of(original, &statuses, now));
        rest = tidied.unwrap_or(rest);
    }
    rest
}

fn without_those_of(original: &Editable<'_>, before: &Statuses, now: &Editable<'_>) -> Option<String> {
    let key = Part::of_relation(before.table).key(&original.scenario.program);
    let table = Part::find(&now.scenario.program, &key)?.relation()?;
    let remaining = written_in(now, table);
    let mut withdrawn = written_in(original, before.table);
    withdrawn.retain(|status| !remaining.contains(status) && *status != before.path[0]);
    if withdrawn.is_empty() {
        return None;
    }

    let statuses = Statuses {
        table,
        ..before.clone()
    };
    let lists = StatusList::in_services(now, &statuses).into_iter();
    let lists = lists.chain(StatusList::in_promises(now, &statuses));
    let lists = lists.filter(|list| list.statuses.iter().any(|status| withdrawn.contains(status)));
    let text = now.spliced(lists.map(|list| shortened(now, &list, &statuses, &withdrawn)).collect());
    let without_column = remaining
        .is_empty()
        .then(|| now.then(&text, |next| without_column(next, table)));
    Some(without_column.flatten().unwrap_or(text))
}

fn written_in(editable: &Editable<'_>, table: Relation) -> Vec<String> {
    let column = editable.scenario.program.status_column(table);
    let written = column.map_or_else(Vec::new, |(column, _)| written_statuses(editable, (table, column)));
    written.into_iter().map(ToString::to_string).collect()
}

/// The status before a withdrawn one takes its place. A promise or `unless` goes if it then says nothing.
fn shortened(editable: &Editable<'_>, list: &StatusList<'_>, statuses: &Statuses, withdrawn: &[String]) -> Splice {
    let mut kept: Vec<&String> = Vec::new();
    for status in &list.statuses {
        let mut backwards = statuses.path.iter().rev().skip_while(|other| *other != status);
        let substitute = match withdrawn.contains(status) {
            true => backwards.find(|earlier| !withdrawn.contains(earlier)),
            false => Some(status),
        };
        kept.extend(substitute.filter(|substitute| !kept.contains(substitute)));
    }
    let is_promise = editable.path_to(list.line.line)[0].is("promise");
    match kept[..] {
        [] => (editable.lines(list.line), String::new()),
        [only] if is_promise && *only == statuses.path[0] => (editable.lines(list.line), String::new()),
        _ => list.replaced_by(&kept),
    }
}

/// The columns of a typed text stand for a real schema, so they stay.
fn without_column(editable: &Editable<'_>, table: Relation) -> Option<String> {
    let Scenario { id, program, .. } = editable.scenario;
    let (_, name) = program.status_column(table).filter(|_| **id == *BUILT_ID)?;
    let words = &editable.declaration(Part::of_relation(table))?.words;
    let column = &words[words.locate(&format!(", {name} {NEW_COLUMN}"))?];
    let text = editable.spliced(vec![(column.span(), String::new())]);
    parse_if_valid(&text).map(|_| text)
}
