//! Errors of a scenario text as a compiler shows them: the source line, a caret, and the edit that cures the error.

use super::terminal::with_own_styles;
use crate::base::printable;
use crate::base::texts::Language;
use crate::judge::load::TextError;
use crate::language::Fix;
use annotate_snippets::{Annotation, AnnotationKind, Group, Level, Patch, Renderer, Snippet};
use std::ops::Range;

/// Returns all errors of the text with this name, with colours.
pub(super) fn errors(name: &str, text: &str, errors: &[TextError]) -> String {
    let rendered = errors.iter().map(|error| {
        let title = Level::ERROR.primary_title(printable::escaped(&error.text(Language::En)));
        let place = title.element(marked_line(text, error, error.line()).path(printable::escaped(name)));
        let cure = error.fix().and_then(|fix| cure(text, fix));
        let groups: Vec<Group<'_>> = [place].into_iter().chain(cure).collect();
        with_own_styles(Renderer::styled().render(&groups).trim_end())
    });
    rendered.collect::<Vec<_>>().join("\n\n")
}

/// Returns only the line of an error, under this number, and the caret.
pub(super) fn line_with_caret(text: &str, error: &TextError, number: u32, has_colours: bool) -> String {
    let renderer = if has_colours {
        Renderer::styled()
    } else {
        Renderer::plain()
    };
    with_own_styles(&renderer.render(&[Group::with_level(Level::ERROR).element(marked_line(text, error, number))]))
}

fn marked_line<'t>(text: &'t str, error: &TextError, number: u32) -> Snippet<'t, Annotation<'t>> {
    // Columns do not count the mark.
    let mut lines = text.strip_prefix('\u{feff}').unwrap_or(text).lines();
    let line = lines.nth((error.line() as usize).saturating_sub(1)).unwrap_or_default();
    let marked = AnnotationKind::Primary.span(bytes(line, error.column(), error.length()));
    Snippet::source(line).line_start(number as usize).annotation(marked)
}

/// Returns the bytes of some characters from a column on, as far as the line has them.
fn bytes(line: &str, column: u32, length: u32) -> Range<usize> {
    let offset = |index: usize| line.char_indices().nth(index).map_or(line.len(), |(offset, _)| offset);
    let first = (column as usize).saturating_sub(1);
    offset(first)..offset(first + length as usize)
}

fn cure<'t>(text: &'t str, fix: &'t Fix) -> Option<Group<'t>> {
    text.get(fix.range.clone())?;
    let edit = Snippet::source(text).patch(Patch::new(fix.range.clone(), printable::escaped(&fix.text)));
    let label = printable::escaped(&fix.label(Language::En));
    Some(Level::HELP.secondary_title(label).element(edit))
}
