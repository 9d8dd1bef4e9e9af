//! Recognises a relay: a trigger that reads the rows of a table and sends their fields.

use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::facts::StepFacts;
use crate::change::edits::reading::requests::calls_service;
use crate::change::edits::reading::words::{action, does, table, variable, whole_action};
use crate::language::outline::{Block, Word, WordKind, Words};

pub struct Relay<'d> {
    pub service: &'d Block<'d>,
    pub trigger: &'d Block<'d>,
    pub table: &'d str,
    /// The statement or the `follow` that gives the rows.
    pub source: &'d Block<'d>,
    /// The variable of one row.
    pub row: &'d str,
    /// The lines that send a row. Never empty.
    pub sends: Vec<&'d Block<'d>>,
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
    let mut all = Vec::new();
    for service in editable.declared("service") {
        let triggers = service.children.iter().filter(|trigger| !editable.is_method(trigger));
        all.extend(triggers.filter_map(|trigger| Relay::of(editable, service, trigger)));
    }
    all
}

impl<'d> Relay<'d> {
    fn of(editable: &'d Editable<'d>, service: &'d Block<'d>, trigger: &'d Block<'d>) -> Option<Relay<'d>> {
        let blocks = editable.lines_run_by(trigger);
        blocks.iter().copied().find_map(|source| {
            let (table, row) = rows(editable, source, &blocks)?;
            let field = format!("{row} .");
            let of_row = |name: &Word<'_>| assigned_value(&blocks, name).is_some_and(|value| value.has(&field));
            let sending = blocks.iter().copied().filter(|block| {
                editable.steps_at(block).any(StepFacts::sends)
                    && (action(block).has(&field)
                        || action(block).iter().any(of_row)
                        || is_bare_call_for(editable, block, row))
            });
            Some(Relay {
                service,
                trigger,
                table,
                source: editable.unwrapped(source),
                row,
                sends: Some(sending.collect::<Vec<_>>()).filter(|sends| !sends.is_empty())?,
            })
        })
    }

    /// True if a timer, a change feed or the start runs it, not a message or a call.
    pub fn is_standing(&self) -> bool {
        let is_any = |words: &[&str]| words.iter().any(|word| self.trigger.is(word));
        is_any(&["every", "follow", "start"]) || self.trigger.words.has("every")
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

/// True for a call of a service without arguments, which a loop makes for each of its rows.
fn is_bare_call_for(editable: &Editable<'_>, call: &Block<'_>, row: &str) -> bool {
    let is_loop = |owner: &&Block<'_>| owner.is("for") && owner.name() == row;
    calls_service(editable, call)
        && action(call).inside().is_some_and(<[_]>::is_empty)
        && editable.path_to(call.line).iter().any(is_loop)
}

/// The expression that one of these lines assigns to a variable. `None` for the result of a request.
fn assigned_value<'b>(lines: &[&'b Block<'b>], name: &Word<'_>) -> Option<&'b [Word<'b>]> {
    let line = lines.iter().find(|line| variable(line) == Some(name.text))?;
    Some(action(line)).filter(|value| table(value).is_none() && !does(line, &["publish", "call"]))
}

/// The table whose rows a line gives, and the variable that has one of them.
fn rows<'d>(editable: &'d Editable<'d>, source: &'d Block<'d>, blocks: &[&'d Block<'d>]) -> Option<(&'d str, &'d str)> {
    if source.is("follow") {
        let last = source.words.iter().rposition(|word| word.is("as"))?;
        return Some((table(&source.words)?, source.words.get(last + 1)?.text));
    }
    if source.is("for") {
        return Some((table(source.words.inside()?)?, source.name()));
    }
    let request = editable.unwrapped(source);
    let list = variable(source).filter(|_| !does(request, &["insert"]))?;
    let is_loop = |block: &&&Block<'_>| block.is("for") && block.words.get(3).is_some_and(|word| word.text == list);
    let row = blocks.iter().find(is_loop).map_or(list, |block| block.name());
    Some((table(action(request))?, row))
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
