//! Edits that a key makes in the program's text: indentation, moved and duplicated lines, comments.

use std::ops::Range;

/// Replaces a part of the text and then selects another. Offsets are in bytes; the selection's are those in the new text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextChange {
    pub range: Range<usize>,
    pub text: String,
    pub selection: Range<usize>,
}

/// One level of indentation.
pub(super) const LEVEL: &str = "  ";

pub(super) fn line_start(text: &str, at: usize) -> usize {
    text[..at].rfind('\n').map_or(0, |end| end + 1)
}

pub(super) fn line_end(text: &str, at: usize) -> usize {
    text[at..].find('\n').map_or(text.len(), |end| at + end)
}

pub(super) fn indentation(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

/// The lines that a selection touches, without the last line break.
fn lines(text: &str, selection: &Range<usize>) -> Range<usize> {
    let start = line_start(text, selection.start);
    // A selection of whole lines ends at the start of the next one.
    let ends_before = selection.end > selection.start && text[..selection.end].ends_with('\n');
    start..line_end(text, selection.end - usize::from(ends_before))
}

/// Changes each line of a selection. The ends of the selection keep their distance from the ends of their lines.
fn change_lines(text: &str, selection: &Range<usize>, change: impl Fn(&str) -> String) -> TextChange {
    let range = lines(text, selection);
    let changed: Vec<String> = text[range.clone()].split('\n').map(change).collect();
    let first = changed.first().map_or(0, String::len);
    let last = changed.last().map_or(0, String::len);
    let changed = changed.join("\n");
    let from_first_end = line_end(text, selection.start) - selection.start;
    let from_last_end = range.end.saturating_sub(selection.end);
    let start = range.start + first - from_first_end.min(first);
    let end = range.start + changed.len() - from_last_end.min(last);
    TextChange {
        range,
        text: changed,
        selection: start..end.max(start),
    }
}

/// Moves the selected lines, or the line of the caret, by one level.
pub fn indent(text: &str, selection: Range<usize>, is_deeper: bool) -> TextChange {
    change_lines(text, &selection, |line| match is_deeper {
        true => format!("{LEVEL}{line}"),
        false => line[indentation(line).min(LEVEL.len())..].to_owned(),
    })
}

/// Makes the selected lines comments or, if all are, statements again.
pub fn toggle_comment(text: &str, selection: Range<usize>) -> TextChange {
    let range = lines(text, &selection);
    let written = || text[range.clone()].lines().filter(|line| !line.trim().is_empty());
    let is_comment = written().all(|line| line.trim_start().starts_with("--"));
    let column = written().map(indentation).min().unwrap_or(0);
    change_lines(text, &selection, |line| {
        let (before, after) = line.split_at(match is_comment {
            true => indentation(line),
            false => column.min(line.len()),
        });
        let uncommented = after.strip_prefix("-- ").or_else(|| after.strip_prefix("--"));
        match uncommented.filter(|_| is_comment) {
            Some(after) => format!("{before}{after}"),
            None if line.trim().is_empty() => line.to_owned(),
            None => format!("{before}-- {after}"),
        }
    })
}

/// Exchanges the selected lines with the line above or below. Nothing at the first or last line.
pub fn move_lines(text: &str, selection: Range<usize>, up: bool) -> Option<TextChange> {
    let moved = lines(text, &selection);
    let (other, by) = if up {
        let end = moved.start.checked_sub(1)?;
        let start = line_start(text, end);
        (start..end, None)
    } else {
        let start = moved.end + 1;
        // Below the last line break there is no line.
        let end = line_end(text, Some(start).filter(|start| *start < text.len())?);
        (start..end, Some(end - start + 1))
    };
    let (own, other_text) = (&text[moved.clone()], &text[other.clone()]);
    let (range, changed) = match up {
        true => (other.start..moved.end, format!("{own}\n{other_text}")),
        false => (moved.start..other.end, format!("{other_text}\n{own}")),
    };
    let shift = |at: usize| match by {
        Some(by) => at + by,
        None => at - (moved.start - other.start),
    };
    Some(TextChange {
        range,
        text: changed,
        selection: shift(selection.start)..shift(selection.end),
    })
}

/// Repeats the selected lines below, and selects the copy.
pub fn duplicate_lines(text: &str, selection: Range<usize>) -> TextChange {
    let range = lines(text, &selection);
    let copy = format!("\n{}", &text[range.clone()]);
    let selection = selection.start + copy.len()..selection.end + copy.len();
    TextChange {
        range: range.end..range.end,
        text: copy,
        selection,
    }
}

/// Returns the text of the editor after a paste. Of a chat answer, its scenario remains. Another text is cleaned only if that makes it
/// valid: a changed text moves the caret.
pub fn pasted(text: String) -> String {
    if let Some(part) = crate::language::input::scenario_of_answer(&text) {
        return part.text;
    }
    let clean = crate::language::input::clean(&text, crate::language::input::TextKind::Scenario);
    match clean != text && crate::language::is_valid(&clean) {
        true => clean.trim_start_matches('\n').to_owned(),
        false => text,
    }
}
