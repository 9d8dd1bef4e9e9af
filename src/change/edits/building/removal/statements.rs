//! Cuts the statements that go only to removed parts, and the blocks that are empty then.

use super::extent::Obstacle;
use super::remainder::Remainder;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::{split_handler, whole_action};
use crate::change::edits::writing::removal::Removal;
use crate::language::outline::{Block, Splice, Statement, Words, statements};
use crate::model::program::Service;
use std::ops::Range;

/// The first line of a statement or one of its `else` lines, with the `on` lines below it.
type Branch<'d> = Vec<&'d Block<'d>>;

struct Cutter<'c, 'd> {
    editable: &'d Editable<'d>,
    remainder: Remainder<'c>,
    removal: &'c mut Removal<'d>,
    splices: Vec<Splice>,
}

/// Returns the changes within the lines that stay.
pub(super) fn cut<'c, 'd>(
    editable: &'d Editable<'d>,
    remainder: Remainder<'c>,
    removal: &'c mut Removal<'d>,
) -> Result<Vec<Splice>, Obstacle> {
    let mut cutter = Cutter {
        editable,
        remainder,
        removal,
        splices: Vec::new(),
    };
    for service in editable.declared("service") {
        if cutter.removal.is_cut(service) {
            continue;
        }
        if cutter.is_emptied(service) {
            return Err(Obstacle::NeededBy(service.name().to_owned()));
        }
        cutter.cut_in(service);
    }
    Ok(cutter.splices)
}

impl<'d> Cutter<'_, 'd> {
    /// True if nothing is left of the block of a line, or of the statement in it. An `on` line goes with its statement.
    fn is_emptied(&self, line: &Block<'_>) -> bool {
        if !line.children.is_empty() {
            let mut lines = line.children.iter().filter(|child| !child.is("on"));
            return lines.all(|child| self.is_emptied(child));
        }
        let program = &self.editable.scenario.program;
        let requests = program.services.iter().flat_map(Service::requests);
        let mut in_line = requests.filter(|(_, number, _)| (line.line..=line.last_line).contains(number));
        in_line.any(|(.., request)| self.remainder.lacks_targets_of(request))
    }

    fn cut_in(&mut self, owner: &'d Block<'d>) {
        for statement in statements(self.editable, &owner.children) {
            let mut branches = branches(&statement);
            while let Some(last) = branches.pop_if(|last| self.is_emptied(last[0])) {
                self.removal.cut(self.lines(&last));
            }
            for (index, branch) in branches.iter().enumerate() {
                if self.is_emptied(branch[0]) {
                    self.negate(branch, &branches[index + 1..]);
                    continue;
                }
                self.cut_in(branch[0]);
                for handler in &branch[1..] {
                    self.cut_in_handler(handler);
                }
            }
        }
    }

    /// The `on` line stays even if it is empty then, since it still ignores its errors.
    fn cut_in_handler(&mut self, handler: &'d Block<'d>) {
        if handler.children.is_empty() && self.is_emptied(handler) {
            let statement = split_handler(handler).map(|(_, statement)| self.editable.removed(statement));
            self.splices.extend(statement);
        }
        self.cut_in(handler);
    }

    /// Turns an `if` without statements into the condition of its `else`. That also runs if the condition is null, so `not` alone would
    /// change it.
    fn negate(&mut self, branch: &Branch<'d>, later: &[Branch<'d>]) {
        let (head, editable) = (branch[0], self.editable);
        let before_statement = &head.words[..head.words.len() - whole_action(head).len()];
        let Some(condition) = before_statement.behind("if").map(Words::span) else {
            return;
        };
        let end = head.words.span().end;
        self.splices.extend([
            (condition.start..condition.start, "not coalesce(".to_owned()),
            (condition.end..end, ", false)".to_owned()),
        ]);
        let last_line = head.words.last().map_or(head.line, |word| word.line);
        let below = editable.line_start(last_line + 1)..self.lines(branch).end;
        self.removal.cut(below);

        let Some(otherwise) = later.first().map(|branch| branch[0]) else {
            return;
        };
        match &otherwise.words[..] {
            [word, statement, ..] => {
                self.splices.push((word.at..statement.at, String::new()));
                self.removal.indent(self.lines(&later.concat()));
            }
            _ => {
                let line = otherwise.line;
                self.removal
                    .cut(editable.line_start(line)..editable.line_start(line + 1));
            }
        }
    }

    fn lines(&self, blocks: &[&Block<'_>]) -> Range<usize> {
        let ends = blocks.first().zip(blocks.last());
        ends.map_or(0..0, |(first, last)| {
            self.editable.lines(first).start..self.editable.lines(last).end
        })
    }
}

fn branches<'d>(statement: &Statement<'d>) -> Vec<Branch<'d>> {
    let lines = Vec::from_iter(std::iter::once(statement.block).chain(statement.handlers));
    lines.chunk_by(|_, next| next.is("on")).map(<[_]>::to_vec).collect()
}
