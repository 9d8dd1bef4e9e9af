//! The correction for `is null` on the result of a statement, which is a list and never null.

use crate::language::outline::{Block, Outline, Words};
use crate::search::Doubt;

#[derive(Clone, Debug)]
pub(crate) struct NullTest {
    pub doubt: Doubt,
    /// `not first`.
    pub condition: String,
    /// The words that it replaces.
    written: String,
}

impl NullTest {
    /// `None` for a doubt about another spelling.
    pub fn of(doubt: &Doubt, text: &str) -> Option<NullTest> {
        let name = &doubt.subject;
        let forms = [
            (format!("{name} is null"), format!("not {name}")),
            (format!("{name} is not null"), name.clone()),
        ];
        let mut tests = forms.into_iter().map(|(written, condition)| NullTest {
            doubt: doubt.clone(),
            condition,
            written,
        });
        tests.find(|test| test.corrected(text).is_some())
    }

    pub fn corrected(&self, text: &str) -> Option<String> {
        let outline = Outline::new(text);
        let mut lines = outline.declared("service").flat_map(Block::descendants);
        let line = lines.find(|line| line.line == self.doubt.line && (line.is("if") || line.is("else")))?;
        let words = &line.words[line.words.locate(&self.written)?];
        Some(outline.spliced(vec![(words.span(), self.condition.clone())]))
    }
}
