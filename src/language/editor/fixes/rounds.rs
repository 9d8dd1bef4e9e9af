//! Finds all errors in one round, and one for each cause: it applies each offered edit to a copy, and goes on there.
//!
//! An error that an edit removes is not reported. One that an edit brings to light is reported at its place in the original.

use super::trial::FixTrial;
use super::{EXPLAINED_MAX, ErrorContext, LinedText, own_errors};
use crate::language::diagnostics::{Diagnostic, Fix, Mistake, Problem};
use crate::language::outline::unshared_lines;
use crate::language::{CheckedText, check};
use std::ops::Range;

/// Bytes that are compiled to go on behind edits.
const COPIES_MAX: usize = 256 * 1024;

pub fn all_errors(original: &LinedText<'_>, checked: CheckedText) -> Vec<Diagnostic> {
    let first_round = own_errors(original, &checked);
    let (trial, program) = (FixTrial::default(), checked.scenario.clone());
    let first_counts = (checked.syntax_errors, checked.diagnostics.len());
    let (mut copy, mut checked) = (original.text.to_owned(), checked);
    let (mut reported, mut seen, mut copied) = (Vec::<Diagnostic>::new(), Vec::new(), 0);
    loop {
        let source = LinedText::new(&copy);
        let origins = Origins::new(original, &source);
        let mut edited = None;
        let errors = match copy == original.text {
            true => first_round.clone(),
            false => own_errors(&source, &checked),
        };
        for mut error in errors {
            let Some(mut shown) = origins.diagnostic(&error).filter(|own| !seen.contains(&own.span())) else {
                continue;
            };
            seen.push(shown.span());
            let known = first_round
                .iter()
                .find(|own| own.span() == shown.span() && own.problem == shown.problem);
            if seen.len() <= EXPLAINED_MAX {
                trial.begin((checked.syntax_errors, checked.diagnostics.len()));
                ErrorContext::explain_in(&source, &trial, checked.scenario.as_ref(), &mut error);
                let mapped = origins.diagnostic(&error);
                shown = match (mapped, known) {
                    (Some(mapped), _) if mapped.fix.is_some() == error.fix.is_some() => mapped,
                    (_, Some(known)) => {
                        let mut known = known.clone();
                        trial.begin(first_counts);
                        ErrorContext::explain_in(original, &trial, program.as_ref(), &mut known);
                        known
                    }
                    (mapped, None) => mapped.unwrap_or(shown),
                };
            }
            // A second error in a corrected line often follows from the first. It is reported only if it is certain.
            let is_sure = known.is_some() || error.fix.is_some() || matches!(error.problem, Problem::Mistake(_));
            let is_emptied = known.is_none() && matches!(error.problem, Problem::Mistake(Mistake::NoBlock(_)));
            if !is_emptied && (is_sure || reported.iter().all(|own| own.line != shown.line)) {
                reported.push(shown);
            }
            if let Some(fix) = error.fix.filter(|_| copied + copy.len() <= COPIES_MAX) {
                edited = Some(fix.apply(&copy));
                break;
            }
        }
        let Some(edited) = edited else {
            return if reported.is_empty() { first_round } else { reported };
        };
        copied += edited.len();
        checked = check(&edited);
        copy = edited;
    }
}

/// Finds the places of an edited copy in the original.
struct Origins<'s, 't> {
    original: &'s LinedText<'t>,
    copy: &'s LinedText<'t>,
    /// For each line of the copy; `None` for an inserted one.
    lines: Vec<Option<usize>>,
}

impl<'s, 't> Origins<'s, 't> {
    fn new(original: &'s LinedText<'t>, copy: &'s LinedText<'t>) -> Origins<'s, 't> {
        let texts = |source: &LinedText<'t>| Vec::from_iter(source.lines.iter().map(|line| line.text.trim_start()));
        let (removed, added) = unshared_lines(&texts(original), &texts(copy));
        let mut next = 0;
        let line = |index: usize| {
            let is_removed = |line: &usize| removed.binary_search(line).is_ok();
            if added.binary_search(&index).is_err() {
                next = (next..).find(|line| !is_removed(line))?;
            } else if !is_removed(&next) {
                return None;
            }
            next += 1;
            Some(next - 1)
        };
        let lines = (0..copy.lines.len()).map(line).collect();
        Origins { original, copy, lines }
    }

    /// `None` within an edited part of a line.
    fn offset(&self, at: usize) -> Option<usize> {
        let index = self.copy.line_at(at);
        let (new, old) = (&self.copy.lines[index], self.original.lines.get(self.lines[index]?)?);
        let (before, after) = new.text.split_at_checked(at.checked_sub(new.start)?)?;
        match old.text.ends_with(after) {
            true => Some(old.start + old.text.len() - after.len()),
            false => old.text.starts_with(before).then_some(old.start + before.len()),
        }
    }

    fn range(&self, range: &Range<usize>) -> Option<Range<usize>> {
        let start = self.offset(range.start)?;
        let own = start..start + range.len();
        (self.original.text.get(own.clone())? == self.copy.slice(range.clone())).then_some(own)
    }

    fn diagnostic(&self, error: &Diagnostic) -> Option<Diagnostic> {
        if self.original.text == self.copy.text {
            return Some(error.clone());
        }
        let place =
            self.copy.offset(error.line, error.column)..self.copy.offset(error.line, error.column + error.length);
        let start = self.range(&place)?.start;
        let index = self.original.line_at(start);
        let before = self.original.slice(self.original.lines[index].start..start);
        let fix = |fix: &Fix| {
            Some(Box::new(Fix {
                range: self.range(&fix.range)?,
                ..fix.clone()
            }))
        };
        Some(Diagnostic {
            line: u32::try_from(index + 1).ok()?,
            column: u32::try_from(before.chars().count() + 1).ok()?,
            fix: error.fix.as_deref().and_then(fix),
            ..error.clone()
        })
    }
}
