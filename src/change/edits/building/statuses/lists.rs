//! The conditions that compare a status with written values: `status = 'new'`, `status not in ('billed', 'cancelled')`.

use super::Statuses;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::statuses::quoted;
use crate::change::edits::reading::words::{assignments, mentions};
use crate::language::outline::{Block, Splice, Word, WordKind, Words};

pub(super) struct StatusList<'d> {
    pub line: &'d Block<'d>,
    /// From the operator to the last value.
    words: &'d [Word<'d>],
    pub is_negated: bool,
    pub statuses: Vec<String>,
}

impl<'d> StatusList<'d> {
    /// Those of the statements that use the table.
    pub fn in_services(editable: &'d Editable<'d>, statuses: &Statuses) -> Vec<StatusList<'d>> {
        let uses_table = |line: &&Block<'_>| editable.steps_at(line).any(|step| step.uses(statuses.table));
        let lines = editable.service_blocks().filter(uses_table);
        lines
            .flat_map(|line| StatusList::in_line(line, &statuses.column))
            .collect()
    }

    /// Those of the promises, and of their further lines, that name the table.
    pub fn in_promises(editable: &'d Editable<'d>, statuses: &Statuses) -> Vec<StatusList<'d>> {
        let table = editable.scenario.program.short_relation_name(statuses.table);
        let lines = editable.declared("promise").flat_map(Block::descendants);
        let lines = lines.filter(|line| mentions(&line.words, table));
        lines
            .flat_map(|line| StatusList::in_line(line, &statuses.column))
            .collect()
    }

    pub fn in_line(line: &'d Block<'d>, column: &str) -> Vec<StatusList<'d>> {
        let assigned = line.words.behind("set").map_or(0..0, |rest| assignments(rest).span());
        let is_compared = |index: &usize| line.words[*index].is(column) && !assigned.contains(&line.words[*index].at);
        let columns = (0..line.words.len()).filter(is_compared);
        columns
            .filter_map(|index| StatusList::at(line, &line.words[index + 1..]))
            .collect()
    }

    fn at(line: &'d Block<'d>, rest: &'d [Word<'d>]) -> Option<StatusList<'d>> {
        let is_negated = rest.begins("not in (") || rest.begins("<>") || rest.begins("!=");
        let (values, length) = match rest {
            _ if rest.begins("in (") || rest.begins("not in (") => {
                let values = rest.inside()?;
                (values, rest.locate("(")?.end + values.len() + 1)
            }
            [_, value, ..] if is_negated || rest.begins("=") => (std::slice::from_ref(value), 2),
            _ => return None,
        };
        let status = |item: &[Word<'_>]| match item {
            [word] if word.kind == WordKind::Text => Some(word.text[1..word.text.len() - 1].replace("''", "'")),
            _ => None,
        };
        Some(StatusList {
            line,
            words: rest.get(..length)?,
            is_negated,
            statuses: values.items().into_iter().map(status).collect::<Option<_>>()?,
        })
    }

    pub fn position(&self, status: &str) -> Option<usize> {
        self.statuses.iter().position(|other| other == status)
    }

    pub fn replaced_by(&self, statuses: &[impl AsRef<str>]) -> Splice {
        let operator = if self.is_negated { "not in" } else { "in" };
        (self.words.span(), format!("{operator} ({})", listed(statuses)))
    }
}

/// `'new', 'packed'`.
pub(super) fn listed(statuses: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    Vec::from_iter(statuses.into_iter().map(|status| quoted(status.as_ref()))).join(", ")
}
