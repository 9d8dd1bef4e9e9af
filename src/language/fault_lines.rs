//! Splits a scenario text into its fault lines and its other lines, and joins them again byte for byte.
//!
//! Fault lines are recognised by their first word, so that a text with errors can be split too.

use crate::language::{FAULT_LINE_WORDS, edit};

/// True for the first line of a fault.
pub fn is_fault_line(line: &str) -> bool {
    first_word(line).is_some_and(|word| FAULT_LINE_WORDS.contains(&word))
}

/// First word of a line without indentation.
fn first_word(line: &str) -> Option<&str> {
    line.split(|c: char| c.is_ascii_whitespace())
        .next()
        .filter(|word| !word.is_empty())
}

/// The lines of a text, including their ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Split<'a> {
    pub others: Vec<&'a str>,
    /// The fault lines with their continuation, and the number of `others` before each.
    pub faults: Vec<(usize, &'a str)>,
}

/// Splits a text; [`join`] is the inverse.
pub fn split(text: &str) -> Split<'_> {
    let mut split = Split {
        others: Vec::new(),
        faults: Vec::new(),
    };
    for (is_fault, line) in edit::split_at_faults(text) {
        if is_fault {
            split.faults.push((split.others.len(), line));
        } else {
            split.others.push(line);
        }
    }
    split
}

impl Split<'_> {
    /// Position for new fault lines, as a number of `others` before it: that of the first fault line; without one, before the
    /// first `promise` or `expect`; without these, the end.
    pub fn home(&self) -> usize {
        let is_promise = |line: &&str| matches!(first_word(line), Some("promise" | "expect"));
        let first = self.faults.first().map(|(before, _)| *before);
        first
            .or_else(|| self.others.iter().position(is_promise))
            .unwrap_or(self.others.len())
    }
}

/// The lines that stay the same when faults are added, moved or removed. The first fault can bring a blank line above the promises.
pub(crate) fn design_lines(text: &str) -> Vec<&str> {
    let without_faults = Split {
        faults: Vec::new(),
        ..split(text)
    };
    let home = without_faults.home();
    let mut lines = without_faults.others;
    let above = lines[..home].iter().rposition(|line| !edit::is_comment(line));
    if let Some(blank) = above.filter(|index| lines[*index].trim().is_empty()) {
        lines.remove(blank);
    }
    lines
}

/// Joins lines to a text, with each fault line after the given number of `others`, or at the end.
pub fn join<'a>(others: &[&str], faults: impl IntoIterator<Item = (usize, &'a str)>) -> String {
    let mut text = String::new();
    let mut rest = others;
    let mut taken = 0;
    for (before, fault) in faults {
        let (now, later) = rest.split_at(before.saturating_sub(taken).min(rest.len()));
        now.iter().for_each(|line| text.push_str(line));
        taken += now.len();
        rest = later;
        text.push_str(fault);
    }
    rest.iter().for_each(|line| text.push_str(line));
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "scenario X\nservice A\n  crash of course\n\ncrash after A.commit.1\n\n\
                        lose reply A.ack.1\r\npromise no b.q\nexpect lost\n";

    #[test]
    fn a_fault_line_starts_with_a_fault_word_and_has_no_indentation() {
        let split = split(TEXT);
        assert_eq!(
            split.faults,
            [(4, "crash after A.commit.1\n"), (5, "lose reply A.ack.1\r\n")]
        );
        assert_eq!(split.others.len(), 7);
        for line in ["crashes\n", " crash\n", "-- crash\n", "promise no crash\n", "\n", ""] {
            assert!(!is_fault_line(line), "{line:?}");
        }
        for line in ["crash", "down\n", "cut\r\n", "delay\tA.b"] {
            assert!(is_fault_line(line), "{line:?}");
        }
    }

    #[test]
    fn a_fault_line_includes_its_continuation() {
        let text = "scenario X\n\ncrash after A.commit.1 -- why\n  -- how long\n  restart 7s\n  -- done\nexpect lost";
        let Split { others, faults } = split(text);
        assert_eq!(
            faults,
            [(2, "crash after A.commit.1 -- why\n  -- how long\n  restart 7s\n")]
        );
        assert_eq!(others, ["scenario X\n", "\n", "  -- done\n", "expect lost"]);
        assert_eq!(join(&others, faults), text);
    }

    #[test]
    fn join_is_the_inverse_of_split() {
        for text in [
            TEXT,
            "",
            "\n",
            "crash",
            "crash\ncrash\n",
            "crash\n  x\n\n  y\n    z\ncut\n a",
            "promise\ncrash",
            "a\r\ncrash x\r\nb",
        ] {
            let Split { others, faults } = split(text);
            assert_eq!(join(&others, faults), text);
        }
    }

    #[test]
    fn the_first_fault_line_goes_before_the_promises() {
        assert_eq!(split(TEXT).home(), 4);
        assert_eq!(split("scenario X\n\npromise no b.q\nexpect healthy\n").home(), 2);
        assert_eq!(split("scenario X\nexpect healthy\n").home(), 1);
        assert_eq!(split("scenario X\n").home(), 1);
    }
}
