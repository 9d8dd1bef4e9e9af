//! The doubt about a line that stores broken JSON. PostgreSQL refuses it; a run accepts it, because stored texts have placeholders there.

use super::doubt::Doubt;
use super::doubt_kind::DoubtKind;
use crate::base::fact::INITIAL;
use crate::base::short_names::abridged;
use crate::base::texts;
use crate::base::value::{Row, Value};
use crate::engine::simulation::trace::EventKind;
use crate::engine::simulation::{Trace, run};
use crate::model::expression::{TypeDetail, is_json, looks_like_json};
use crate::model::program::{Program, Scenario, Service, TableColumn};
use std::collections::BTreeSet;

/// Letters of the value in the sentence.
const SHOWN_MAX: usize = 40;

#[derive(Default)]
pub(super) struct InvalidJson {
    pub doubts: Vec<Doubt>,
    /// The lines that write a table with JSON, and have been in no run so far.
    unseen: BTreeSet<u32>,
}

impl InvalidJson {
    /// Examines the run without a crash, and the one with all faults of the text.
    pub fn of(text: &str, scenario: &Scenario, usual: &Trace, events_max: u32) -> InvalidJson {
        let (program, mut found) = (&scenario.program, InvalidJson::default());
        if columns(program).next().is_none() {
            return found;
        }
        for (_, line, request) in program.services.iter().flat_map(Service::requests) {
            let written = program.written_by(request);
            if columns(program).any(|column| written.contains(&column.table)) {
                found.unseen.insert(line);
            }
        }

        found.examine(text, usual);
        let faults = scenario.bare_faults();
        if faults != usual.faults() {
            found.examine(text, &run(program, &faults, events_max));
        }
        found
    }

    /// True if a crash may lead to a further line that stores JSON.
    pub fn has_unseen_lines(&self) -> bool {
        !self.unseen.is_empty()
    }

    pub fn examine(&mut self, text: &str, trace: &Trace) {
        for event in &trace.events {
            if let EventKind::Step { line, .. } = event.kind {
                self.unseen.remove(&line);
            }
        }
        for column in columns(&trace.program) {
            for (line, value) in stored(text, trace, column) {
                if self.doubts.iter().all(|known| known.line != line) {
                    self.doubts.push(doubt(&trace.program, column, line, value));
                }
            }
        }
    }
}

/// An outside party accepts every value.
fn columns(program: &Program) -> impl Iterator<Item = TableColumn<'_>> {
    let of_type = |is_binary| program.table_columns(TypeDetail::Json { is_binary });
    of_type(true).chain(of_type(false))
}

fn invalid<'r>(row: &'r Row, column: TableColumn<'_>) -> Option<&'r str> {
    match row.values().get(column.position)? {
        Value::Text(text) if looks_like_json(text) && !is_json(text) => Some(text),
        _ => None,
    }
}

/// Returns the invalid values of a column, each with the line that has brought it into its row.
fn stored<'t>(text: &str, trace: &'t Trace, column: TableColumn<'_>) -> Vec<(u32, &'t str)> {
    let (mut found, mut without_line, mut known) = (Vec::new(), BTreeSet::new(), BTreeSet::new());
    for fact in trace.last.facts(column.table).iter() {
        let Some(value) = invalid(&fact.row, column).filter(|value| known.insert((fact.identity, *value))) else {
            continue;
        };
        if fact.stamp == INITIAL {
            found.push((line_of_literal(text, value).unwrap_or(column.declared.line), value));
        } else {
            without_line.insert((fact.identity, value));
        }
    }
    if without_line.is_empty() {
        return found;
    }

    // A fact has only the event of its commit.
    for (event, step) in trace.history().steps() {
        let EventKind::Step { line, .. } = trace.events[event as usize].kind else {
            continue;
        };
        for change in step.changed.iter().filter(|change| change.relation == column.table) {
            if let Some(value) = change.row.as_ref().and_then(|row| invalid(row, column))
                && without_line.remove(&(change.identity, value))
            {
                found.push((line, value));
            }
        }
    }
    found
}

fn line_of_literal(text: &str, value: &str) -> Option<u32> {
    let literal = format!("'{}'", value.replace('\'', "''"));
    (1..)
        .zip(text.lines())
        .find_map(|(number, line)| line.contains(&literal).then_some(number))
}

fn doubt(program: &Program, column: TableColumn<'_>, line: u32, value: &str) -> Doubt {
    let subject = format!("{}.{}", program.relation_name(column.table), column.declared.name);
    let shown = abridged(value.trim(), SHOWN_MAX);
    Doubt::at_line(DoubtKind::InvalidJson, line, &subject, |language| {
        texts::doubt_invalid_json(language, &line, &shown, &subject)
    })
}
