//! New `waiting in` lines of promises.

use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::continuation;
use crate::language::outline::{Block, Splice, Word, Words};

/// Adds a `waiting in` line to a promise, behind the lines that continue its head.
pub fn with_waiting(editable: &Editable<'_>, promise: &Block<'_>, waiting: &str) -> Option<Splice> {
    let mut at = editable.line_start(promise.words.last()?.line + 1);
    if let Some(last) = continuation(promise).last() {
        at = editable.lines(last).end;
    }
    Some(match promise.children.first() {
        Some(child) => editable.new_lines(at, editable.lines(child).start, waiting),
        None => editable.new_lines(at, editable.lines(promise).start, &format!("  {waiting}")),
    })
}

/// Converts a `matching` clause to a `where` condition by removing the `effect.` prefixes.
pub fn of_own_row(editable: &Editable<'_>, matching: &[Word<'_>]) -> String {
    let mut parts = Vec::new();
    let mut rest = matching;
    while let Some(found) = rest.locate("effect .") {
        parts.push(&rest[..found.start]);
        rest = &rest[found.end..];
    }
    parts.push(rest);
    let parts: Vec<String> = parts.iter().map(|part| editable.code(part)).collect();
    parts.join(" ").trim().to_owned()
}
