//! The open text after an answer. An answer that leaves the program as it is keeps the reader's edits and faults.

use super::source::ImportVersion;
use crate::app::core::design_text::{same_design, with_crash, with_faults_of};
use crate::app::core::{carried, header};
use crate::model::draft::Draft;

pub fn is_comment(line: &str) -> bool {
    line.trim_start().starts_with("--")
}

/// The texts differ in titles, faults, comments and empty lines at most.
pub fn same_program(one: &str, other: &str) -> bool {
    let code = |text: &str| -> String {
        let text = header::without_titles(text);
        let lines = text.lines().filter(|line| !is_comment(line) && !line.trim().is_empty());
        lines.flat_map(|line| [line, "\n"]).collect()
    };
    same_design(&code(one), &code(other))
}

/// A name that the reader has given stays.
pub fn rewritten(open: &str, before: &ImportVersion, after: &ImportVersion) -> String {
    let text = with_answer(open, before, after);
    match header::titles(open) == header::titles(&before.text) {
        true => text,
        false => header::with_titles_of(open, &text),
    }
}

/// Another program gets the crash that shows its verdict; the reader's other faults stay.
fn with_answer(open: &str, before: &ImportVersion, after: &ImportVersion) -> String {
    if !same_program(&before.text, &after.text) {
        return match &after.import.outcome.crash {
            Some(crash) => with_crash(open, &after.text, crash),
            None => after.text.to_string(),
        };
    }
    if same_design(&header::with_titles_of(&before.text, open), &before.text) {
        return with_faults_of(open, &after.text);
    }
    let text = with_mark(&carried::without_diagram(open), Draft::of(&after.text));
    after.diagram().map_or(text.clone(), |diagram| diagram.put_into(&text))
}

/// Puts a draft mark in the place of the text's own or, without one, at its end.
fn with_mark(text: &str, draft: Option<Draft>) -> String {
    let mut mark = draft.map(|draft| draft.mark().join("\n"));
    let mut lines: Vec<String> = Vec::new();
    for line in text.lines() {
        match Draft::of(line) {
            Some(_) => lines.extend(mark.take()),
            None => lines.push(line.to_owned()),
        }
    }
    lines.extend(mark);
    lines.join("\n") + "\n"
}
