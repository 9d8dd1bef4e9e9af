//! Changes of a text at the places of its outline. Everything else stays as it was typed, comments and line ends included.

use super::{Outline, Word, Words};
use crate::base::sorting::SharedSort;
use std::ops::Range;

/// Bytes of a text, and their replacement.
pub type Splice = (Range<usize>, String);

impl Outline<'_> {
    /// Returns the text with all splices. Insertions at one place keep their order; a splice that overlaps an earlier one is skipped.
    pub fn spliced(&self, mut splices: Vec<Splice>) -> String {
        splices.sort_shared_by_key(|(range, _)| (range.start, range.end));
        let mut text = String::new();
        let mut next = 0;
        for (range, new) in splices {
            let Some(kept) = self.text.get(next..range.start) else {
                continue;
            };
            text.push_str(kept);
            // The last line of a text may lack its end.
            if range.start == self.text.len() && new.ends_with('\n') {
                self.end_line(&mut text);
            }
            text.push_str(&new);
            next = range.end;
        }
        text + &self.text[next..]
    }

    /// Inserts lines at the start of a line, indented like the line that starts at `like`.
    pub fn new_lines(&self, at: usize, like: usize, lines: &str) -> Splice {
        let model = &self.text[like..];
        let indentation = &model[..model.len() - model.trim_start_matches(' ').len()];
        let indented = |line: &str| match line {
            "" => self.line_end().to_owned(),
            _ => format!("{indentation}{line}{}", self.line_end()),
        };
        (at..at, lines.split('\n').map(indented).collect())
    }

    /// Moves whole lines to the start of another line.
    pub fn moved(&self, lines: &Range<usize>, to: usize) -> Vec<Splice> {
        vec![(lines.clone(), String::new()), (to..to, self.whole(lines))]
    }

    /// The text of whole lines, with the end of the last one.
    pub fn whole(&self, lines: &Range<usize>) -> String {
        let mut text = self.text[lines.clone()].to_owned();
        self.end_line(&mut text);
        text
    }

    /// Adds text behind the last word, before a final `;`.
    pub fn appended(&self, words: &[Word<'_>], text: &str) -> Splice {
        let end = match words {
            [rest @ .., last] if last.is(";") => rest.span().end,
            _ => words.span().end,
        };
        (end..end, text.to_owned())
    }

    /// Adds `prefetch` to a `receive` line that has none.
    pub(crate) fn stating_prefetch(&self, receive: &super::Block<'_>, prefetch: u32) -> Option<Splice> {
        let length = if receive.words.get(2)?.is("group") { 4 } else { 2 };
        Some(self.appended(receive.words.get(..length)?, &format!(" prefetch {prefetch}")))
    }

    /// Removes words with the spaces before them.
    pub fn removed(&self, words: &[Word<'_>]) -> Splice {
        let span = words.span();
        (
            self.text[..span.start].trim_end_matches(' ').len()..span.end,
            String::new(),
        )
    }

    fn line_end(&self) -> &'static str {
        if self.text.contains("\r\n") { "\r\n" } else { "\n" }
    }

    fn end_line(&self, text: &mut String) {
        if !text.is_empty() && !text.ends_with('\n') {
            text.push_str(self.line_end());
        }
    }
}
