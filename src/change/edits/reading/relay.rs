//! The lines of a relay, and the requests that it makes for a row.

use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::tables::DeclaredTable;
use crate::change::edits::reading::words::{action, does, table, variable, whole_action};
use crate::language::outline::{Block, Word, WordKind, Words};
use crate::model::program::design::BlockFacts;

pub struct Relay<'d> {
    pub service: &'d Block<'d>,
    pub trigger: &'d Block<'d>,
    pub table: DeclaredTable<'d>,
    /// The statement or the `follow` that gives the rows.
    pub source: &'d Block<'d>,
    /// The variable of one row.
    pub row: &'d str,
    /// The lines that send a row. Never empty.
    pub sends: Vec<&'d Block<'d>>,
    /// The column with the key of a row's item, if a row that fails holds up only that item.
    pub item_key: Option<&'d str>,
}

/// The branch of a relay for the rows of one target: `if row.target = 'placed'`.
#[derive(Clone, Copy)]
pub struct Route<'d> {
    pub branch: &'d Block<'d>,
    pub column: &'d str,
    /// With its quotes.
    pub value: &'d str,
}

/// Finds all relays, including consumers and handlers that send rows they have read.
pub fn relays<'d>(editable: &'d Editable<'d>) -> Vec<Relay<'d>> {
    let blocks = editable.passes();
    blocks.filter_map(|block| Relay::of(editable, block)).collect()
}

impl<'d> Relay<'d> {
    pub fn of(editable: &'d Editable<'d>, block: &BlockFacts<'d>) -> Option<Relay<'d>> {
        let facts = block.relay()?;
        Some(Relay {
            service: editable.block_at(block.service.line)?,
            trigger: editable.block_at(block.line())?,
            table: editable.table(facts.table)?,
            source: editable.block_at(facts.source)?,
            row: facts.row,
            item_key: facts.item_key,
            sends: facts
                .sends
                .iter()
                .map(|line| editable.block_at(*line))
                .collect::<Option<_>>()?,
        })
    }

    /// The route on which one of its lines lies.
    pub fn route(&self, editable: &'d Editable<'d>, send: &Block<'_>) -> Option<Route<'d>> {
        editable.path_to(send.line).into_iter().find_map(|branch| {
            let head = &branch.words[..branch.words.len() - whole_action(branch).len()];
            match head.behind(&format!("if {} .", self.row))? {
                // A followed change has the field `change`, which is no column.
                [column, sign, value] if !column.is("change") && sign.is("=") && value.kind == WordKind::Text => {
                    Some(Route {
                        branch,
                        column: column.text,
                        value: value.text,
                    })
                }
                _ => None,
            }
        })
    }

    /// The request of one of its lines, with the values of an insert in place of the row's fields.
    pub fn request(&self, editable: &Editable<'_>, send: &Block<'_>, row: &[(&str, &[Word<'_>])]) -> String {
        let words = action(send);
        // Nothing would wait for the confirmation.
        let words = &words[..words.locate("async").map_or(words.len(), |found| found.start)];
        self.with_values(editable, words, row, &editable.lines_run_by(self.trigger))
    }

    /// Also replaces each variable that one of these lines takes from the row.
    fn with_values(
        &self,
        editable: &Editable<'_>,
        words: &[Word<'_>],
        row: &[(&str, &[Word<'_>])],
        lines: &[&Block<'_>],
    ) -> String {
        let (mut text, mut index) = (String::new(), 0);
        while let Some(word) = words.get(index) {
            text.push_str(gap(words, index));
            match &words[index..] {
                [variable, dot, field, rest @ ..] if variable.text == self.row && dot.is(".") => {
                    let is_alone = ["=", "(", ","].iter().any(|sign| text.trim_end().ends_with(sign))
                        && (rest.begins(",") || rest.begins(")"));
                    text.push_str(&value(editable, row, self.column(field.text), is_alone));
                    index += 3;
                }
                [name, next, ..]
                    if text.trim_end().ends_with('=')
                        && (next.is(",") || next.is(")"))
                        && let Some(value) = assigned_value(lines, name) =>
                {
                    text.push_str(&self.with_values(editable, value, row, &[]));
                    index += 1;
                }
                _ => {
                    text.push_str(word.text);
                    index += 1;
                }
            }
        }
        text
    }

    /// The column behind a field of the row: `event` for `event as body`.
    fn column<'f>(&self, field: &'f str) -> &'f str
    where
        'd: 'f,
    {
        let mut words = self.source.words.windows(3);
        let renamed = words.find(|words| words[1].is("as") && words[2].is(field));
        renamed.map_or(field, |words| words[0].text)
    }
}

/// The expression that one of these lines assigns to a variable. `None` for the result of a request.
fn assigned_value<'b>(lines: &[&'b Block<'b>], name: &Word<'_>) -> Option<&'b [Word<'b>]> {
    let line = lines.iter().find(|line| variable(line) == Some(name.text))?;
    Some(action(line)).filter(|value| table(value).is_none() && !does(line, &["publish", "call"]))
}

/// Converts an inserted SQL value to an expression: variables lose their colon. A column that the insert omits becomes a fresh id.
fn value(editable: &Editable<'_>, row: &[(&str, &[Word<'_>])], column: &str, is_alone: bool) -> String {
    let Some((_, words)) = row.iter().find(|(name, _)| name.eq_ignore_ascii_case(column)) else {
        return format!("fresh('{column}')");
    };
    let shown = |(index, word): (usize, &Word<'_>)| {
        let text = if word.is(":") { "" } else { &editable.text[word.span()] };
        format!("{}{text}", gap(words, index))
    };
    let text: String = words.iter().enumerate().map(shown).collect();
    match is_alone || !text.contains(' ') {
        true => text,
        false => format!("({text})"),
    }
}

/// The space before a word, if it has one.
fn gap(words: &[Word<'_>], index: usize) -> &'static str {
    let before = index.checked_sub(1).map(|before| words[before].span().end);
    if before.is_some_and(|end| end < words[index].at) {
        " "
    } else {
        ""
    }
}
