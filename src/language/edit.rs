//! Edits the fault lines of a text, and leaves everything else unchanged.
//!
//! Works on texts with errors too: markers stay movable while another line is being typed.

use super::cursor::Cursor;
use super::fault;
use super::lines::{self, SourceLine};
use super::outline::{Block, Outline, Words};
use crate::model::program::{Fault, FaultLine};

/// Valid fault lines, in source order.
pub fn fault_lines(text: &str) -> Vec<FaultLine> {
    lines::tree(text, &mut Vec::new()).iter().filter_map(fault_of).collect()
}

fn fault_of(line: &SourceLine<'_>) -> Option<FaultLine> {
    let (continuation, broken) = line.continuation();
    let is_fault = fault::FAULT_LINE_WORDS.iter().any(|word| line.starts_with(word));
    if !is_fault || line.broken || broken {
        return None;
    }
    let mut cursor = Cursor::new(line.tokens.clone());
    cursor.extend(continuation);
    let fault = fault::read(&mut cursor).ok()?;
    cursor.finish().ok()?;
    let line = line.number;
    Some(FaultLine { line, fault })
}

/// Splits a text into its lines, with their ends; a fault line and its continuation are one piece. True for fault lines.
pub fn split_at_faults(text: &str) -> Vec<(bool, &str)> {
    let outline = Outline::new(text);
    let mut faults = outline.faults().peekable();
    let mut pieces = Vec::new();
    let (mut start, mut number) = (0, 1);
    while start < text.len() {
        let fault = faults.next_if(|block| block.line == number);
        number = fault.map_or(number, |block| block.last_line) + 1;
        let end = outline.line_start(number);
        pieces.push((fault.is_some(), &text[start..end]));
        start = end;
    }
    pieces
}

/// Replaces the fault of the fault line that starts at `line` (from 1), and keeps the comment after it. Without a fault line
/// there, returns the text unchanged.
pub fn replace(text: &str, line: u32, fault: &Fault) -> String {
    let outline = Outline::new(text);
    let Some(found) = outline.faults().find(|block| block.line == line) else {
        return text.to_owned();
    };
    let old = found.words.span();
    format!("{}{fault}{}", &text[..old.start], &text[old.end..])
}

/// Removes the fault line that starts at `line` (from 1), and one of two blank lines that would become adjacent. Without a fault
/// line there, returns the text unchanged.
pub fn remove(text: &str, line: u32) -> String {
    let outline = Outline::new(text);
    let Some(found) = outline.faults().find(|block| block.line == line) else {
        return text.to_owned();
    };
    let lines = outline.lines(found);
    let (before, after) = (&text[..lines.start], &text[lines.end..]);
    let blank_before = before.lines().next_back().is_some_and(is_blank);
    let next = after.split_inclusive('\n').next();
    let blank = next.filter(|next| blank_before && is_blank(next)).map_or(0, str::len);
    format!("{before}{}", &after[blank..])
}

/// Inserts a fault line after the last one or, if there is none, directly before the first promise. No blank line is added before
/// the promise, so that a preset with a marker differs from the preset in fault lines only, and its link stays short.
/// Returns the new text and the number of the new line.
pub fn insert(text: &str, fault: &Fault) -> (String, u32) {
    let (outline, fault) = (Outline::new(text), fault.to_string());
    if let Some(last) = outline.faults().next_back() {
        return put(&outline, last.last_line + 1, &fault);
    }
    let is_promise = |block: &&Block<'_>| block.is("promise") || block.is("expect");
    let Some(first) = outline.blocks.iter().find(is_promise) else {
        return put_after_blank(&outline, line_count(text) + 1, &fault);
    };
    // A comment directly above the promise belongs to it.
    let above = text.lines().take(first.line as usize - 1);
    let comments = above.fold(0, |count, line| if is_comment(line) { count + 1 } else { 0 });
    put_after_blank(&outline, first.line - comments, &fault)
}

/// The text of one run of a sweep: this fault, or none, takes the place of its crashes and pauses.
pub(crate) fn with_only_crash(text: &str, crash: Option<&Fault>) -> String {
    let lines = fault_lines(text);
    let mut own = lines.iter().filter(|line| line.fault.kind().is_replaced_in_sweeps());
    let first = own.next();
    // From the last line up, so that the numbers of the others stay.
    let text = own.rev().fold(text.to_owned(), |text, line| remove(&text, line.line));
    match (first, crash) {
        // In the same line a link stays short.
        (Some(first), Some(crash)) => replace(&text, first.line, crash),
        (Some(first), None) => remove(&text, first.line),
        (None, Some(crash)) => insert(&text, crash).0,
        (None, None) => text,
    }
}

/// Inserts a promise, with its deeper lines, after the last one. Without any, before the first `expect` line or at the end.
pub fn insert_promise(text: &str, promise: &str) -> String {
    let (outline, promise) = (Outline::new(text), promise.trim_end());
    let after_last = outline.declared("promise").next_back().map(|last| last.last_line + 1);
    let expected = outline.declared("expect").next().map(|block| block.line);
    match after_last.or(expected) {
        Some(line) => put(&outline, line, promise).0,
        None => put_after_blank(&outline, line_count(text) + 1, promise).0,
    }
}

/// Inserts lines before line `line`, with the line ends of the text. Returns the new text and `line`.
fn put(outline: &Outline<'_>, line: u32, lines: &str) -> (String, u32) {
    let newline = if outline.text.contains("\r\n") { "\r\n" } else { "\n" };
    let (before, after) = outline.text.split_at(outline.line_start(line));
    let is_open = line > 1 && !before.is_empty() && !before.ends_with('\n');
    let lines = format!("{}{lines}\n", if is_open { "\n" } else { "" }).replace('\n', newline);
    (format!("{before}{lines}{after}"), line)
}

/// Like [`put`], and adds a blank line above them if it is missing.
fn put_after_blank(outline: &Outline<'_>, line: u32, lines: &str) -> (String, u32) {
    match outline.text.lines().take(line as usize - 1).last().is_none_or(is_blank) {
        true => put(outline, line, lines),
        false => (put(outline, line, &format!("\n{lines}")).0, line + 1),
    }
}

fn line_count(text: &str) -> u32 {
    u32::try_from(text.lines().count()).unwrap_or(u32::MAX - 2)
}

fn is_blank(line: &str) -> bool {
    line.trim().is_empty()
}

pub(super) fn is_comment(line: &str) -> bool {
    line.trim_start().starts_with("--")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fault(text: &str) -> Fault {
        text.parse().expect("a fault")
    }

    const TEXT: &str =
        "scenario s\n\ncrash after A.x.1 never -- why\n  -- mid\npause before\n  A.x.1 for 5s\n\npromise no b\n";

    #[test]
    fn fault_lines_are_read_with_their_continuation() {
        let found = fault_lines(TEXT);
        let lines: Vec<(u32, String)> = found
            .iter()
            .map(|found| (found.line, found.fault.to_string()))
            .collect();
        assert_eq!(
            lines,
            [
                (3, "crash after A.x.1 never".to_owned()),
                (5, "pause before A.x.1 for 5s".to_owned())
            ]
        );
        assert_eq!(fault_lines("crash after\ncut\n  crash after A.x.1\n"), []);
    }

    #[test]
    fn replace_keeps_the_comment_and_all_other_lines() {
        let text = replace(TEXT, 3, &fault("refuse A.y.2+"));
        assert_eq!(text, TEXT.replace("crash after A.x.1 never", "refuse A.y.2+"));
        let text = replace(TEXT, 5, &fault("refuse A.y.2+"));
        assert_eq!(text, TEXT.replace("pause before\n  A.x.1 for 5s", "refuse A.y.2+"));
        assert_eq!(replace(TEXT, 1, &fault("refuse A.y.2+")), TEXT);
        assert_eq!(replace("crash after A.x", 1, &fault("refuse A.y.2")), "refuse A.y.2");
        assert_eq!(
            replace("crash after A.x\r\nx", 1, &fault("refuse A.y.2")),
            "refuse A.y.2\r\nx"
        );
    }

    #[test]
    fn remove_includes_comment_and_continuation() {
        assert_eq!(remove(TEXT, 3), TEXT.replace("crash after A.x.1 never -- why\n", ""));
        assert_eq!(remove(TEXT, 5), TEXT.replace("pause before\n  A.x.1 for 5s\n", ""));
        assert_eq!(remove(TEXT, 8), TEXT);
        assert_eq!(remove("a\n\ncrash after A.x\n\nb\n", 3), "a\n\nb\n");
        assert_eq!(remove("crash after A.x", 1), "");
    }

    #[test]
    fn insert_goes_after_the_last_fault_line_or_before_the_first_promise() {
        let new = fault("refuse A.y.2");
        let (text, line) = insert(TEXT, &new);
        assert_eq!((text, line), (TEXT.replace("for 5s\n", "for 5s\nrefuse A.y.2\n"), 7));
        let cases = [
            ("a\n\npromise no b\n", "a\n\nrefuse A.y.2\npromise no b\n", 3),
            ("a\npromise no b\n", "a\n\nrefuse A.y.2\npromise no b\n", 3),
            ("a\n\n-- c\npromise no b", "a\n\nrefuse A.y.2\n-- c\npromise no b", 3),
            (
                "a\r\n\r\nexpect healthy\r\n",
                "a\r\n\r\nrefuse A.y.2\r\nexpect healthy\r\n",
                3,
            ),
            ("promise no b\n", "refuse A.y.2\npromise no b\n", 1),
            ("a", "a\n\nrefuse A.y.2\n", 3),
            ("a\n", "a\n\nrefuse A.y.2\n", 3),
            ("", "refuse A.y.2\n", 1),
            ("crash after A.x", "crash after A.x\nrefuse A.y.2\n", 2),
        ];
        for (before, after, number) in cases {
            let (text, line) = insert(before, &new);
            assert_eq!((text.as_str(), line), (after, number), "{before:?}");
            assert!(
                fault_lines(&text)
                    .iter()
                    .any(|found| found.line == line && found.fault == new)
            );
        }
    }

    #[test]
    fn remove_undoes_insert_next_to_a_blank_line() {
        for text in [
            "a\n\npromise no b\n",
            "a\n\ncrash after A.x.1\n\npromise no b\n",
            "promise no b\n",
        ] {
            let (inserted, line) = insert(text, &fault("refuse A.y.2"));
            let removed = remove(&inserted, line);
            assert_eq!(removed.trim_start(), text, "{inserted:?}");
        }
    }
}
