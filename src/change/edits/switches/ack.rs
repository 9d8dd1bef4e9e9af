//! The switch between acknowledging a message before and after the work.

use super::SwitchKind;
use super::site::Site;
use crate::change::edits::reading::consumer::{Consumer, MessageScope, consumers};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::{
    action, does, exits, is_inline, leaves_pass, lines_of, statements, whole_action,
};
use crate::change::edits::writing::borders::unindented;
use crate::language::outline::{Block, Body, Splice, Statement, StatementKind, Words};
use crate::model::program::design::StepFacts;

pub const FIRST: &str = "first";
pub const LAST: &str = "last";
const BETWEEN: &str = "between";

pub fn sites<'d>(editable: &'d Editable<'d>, bodies: &'d [Body<'d>]) -> Vec<Site<'d>> {
    let consumers = consumers(editable, bodies);
    consumers
        .iter()
        .filter_map(|consumer| site(editable, consumer))
        .collect()
}

fn site<'d>(editable: &'d Editable<'d>, consumer: &Consumer<'d>) -> Option<Site<'d>> {
    consumer.queue(editable).filter(|queue| !queue.rules.at_most_once)?;
    let (place, current) = consumer
        .places
        .iter()
        .find_map(|place| Some((place.clone(), position(place)?)))?;

    // If a handler can end the pass but lacks the message, it cannot acknowledge before that exit.
    let others = consumer.places.iter().filter(|other| other.message.is_none());
    let mut lines = others.flat_map(|other| other.body().trigger.descendants());
    let can_be_last = !lines.any(|block| does(block, &["done"]));

    let at = (consumer.service.name(), place.body().trigger.line);
    let change = move |choice: &str| match choice {
        FIRST => first(editable, &place),
        _ => last(editable, &within_try(&place)).filter(|_| can_be_last),
    };
    Some(Site::new(SwitchKind::Ack, at, (current, &[FIRST, LAST]), change).about(consumer.source))
}

/// Returns the position of the acknowledgement relative to the work. `None` if either is missing.
pub fn position(place: &MessageScope<'_>) -> Option<&'static str> {
    let path = place.main_path();
    let ack = match outermost_ack(place) {
        Some(ack) => ack.block,
        None => path.iter().rfind(|block| settles(place, block, &["ack"]))?,
    };

    let (before, after) = path.split_at(path.partition_point(|block| block.line < ack.line));
    let has_work_before = before.iter().any(|block| is_work(place, block));
    let has_work_after = after
        .iter()
        .any(|block| is_work(place, block) || commits_database(place, block));
    match (has_work_before, has_work_after) {
        (false, true) => Some(FIRST),
        (true, true) => Some(BETWEEN),
        (true, false) => Some(LAST),
        (false, false) => None,
    }
}

/// The block of a `try` that has the `ack` and the last work, or else the whole scope.
fn within_try<'d>(place: &MessageScope<'d>) -> MessageScope<'d> {
    let last = place
        .body()
        .statements
        .iter()
        .rfind(|statement| lines_of(statement).any(|line| is_work(place, line)));
    let Some(owner) = last.map(|statement| statement.block).filter(|block| block.is("try")) else {
        return place.clone();
    };
    if outermost_ack(place).is_some() || !owner.children.iter().any(|line| does(line, &["ack"])) {
        return place.clone();
    }
    let start = place.bodies.partition_point(|body| body.owner.line < owner.line);
    let end = place.bodies.partition_point(|body| body.owner.line <= owner.last_line);
    MessageScope {
        bodies: &place.bodies[start..end],
        ..place.clone()
    }
}

/// The first `ack` that is in no branch or loop.
fn outermost_ack<'d>(place: &MessageScope<'d>) -> Option<&'d Statement<'d>> {
    place.body().next(StatementKind::Acknowledge, 0)
}

fn is_work(place: &MessageScope<'_>, block: &Block<'_>) -> bool {
    place.editable.runs(block, StepFacts::is_work) || !is_inline(block) && place.editable.runs(block, StepFacts::reads)
}

/// A broker's `commit` only makes the acknowledgement take effect, so it does not count as work.
fn commits_database(place: &MessageScope<'_>, block: &Block<'_>) -> bool {
    place
        .editable
        .runs(block, |step| step.commits() && !step.is_border_of_broker())
}

/// True for a statement with one of these verbs that is about the message, or about each message of the batch.
fn settles(place: &MessageScope<'_>, block: &Block<'_>, verbs: &[&str]) -> bool {
    let batch = action(block).behind("for each").and_then(<[_]>::last);
    does(block, verbs) && batch.or(action(block).get(1)).map(|word| word.text) == place.message
}

/// Acknowledges first. Removes every later `ack`, `nack` and `extend`, because their receipt would be stale.
fn first(editable: &Editable<'_>, place: &MessageScope<'_>) -> Option<String> {
    let start = place.body().lines().start;
    let mut splices = vec![editable.new_lines(start, start, &ack_line(editable, place)?)];
    splices.extend(removed(editable, place, &|block| {
        settles(place, block, &["ack", "nack", "extend"])
    }));
    Some(editable.spliced(splices))
}

/// Acknowledges at the end of the pass or of its transaction, and before each early exit.
fn last(editable: &Editable<'_>, place: &MessageScope<'_>) -> Option<String> {
    let body = place.body();
    let moved = MovedAck {
        editable,
        place,
        old_line: outermost_ack(place).map(|ack| ack.block.line),
        path: editable.main_path(body.trigger),
    };

    // A branch that only acknowledged would now leave the pass before the new `ack`.
    let removals = removed(editable, place, &|block| moved.is_early_ack(block));
    if removals.iter().any(|(_, replacement)| !replacement.is_empty()) {
        return None;
    }

    let mut splices = Vec::new();
    for inner in place.bodies {
        splices.extend(moved.changes_in(&inner.owner.children)?);
    }

    let ends_with_exit = body
        .statements
        .last()
        .is_some_and(|last| exits(last.block) && !is_inline(last.block));
    if !ends_with_exit {
        let end = broker_commit(editable, body).unwrap_or(body.lines().end);
        splices.push(editable.new_lines(end, body.lines().start, &ack_line(editable, place)?));
    }
    splices.extend(removals);
    Some(editable.spliced(splices))
}

/// An acknowledgement on its way to the end of the pass.
struct MovedAck<'a> {
    editable: &'a Editable<'a>,
    place: &'a MessageScope<'a>,
    /// `None` if only branches acknowledge.
    old_line: Option<u32>,
    path: Vec<&'a Block<'a>>,
}

impl MovedAck<'_> {
    fn is_early_ack(&self, block: &Block<'_>) -> bool {
        Some(block.line) >= self.old_line
            && settles(self.place, block, &["ack"])
            && self.path.iter().any(|step| step.line == block.line)
    }

    /// True for an `ack` or `nack` that stays where it is.
    fn answers(&self, block: &Block<'_>) -> bool {
        settles(self.place, block, &["ack", "nack"]) && !self.is_early_ack(block)
    }

    /// Makes each way through these lines answer the message once. `None` if that is not possible.
    fn changes_in(&self, lines: &[Block<'_>]) -> Option<Vec<Splice>> {
        let ack = format!("ack {}", self.place.message?);
        let mut splices = Vec::new();

        for (index, block) in lines
            .iter()
            .enumerate()
            .filter(|(_, block)| Some(block.line) > self.old_line)
        {
            let (earlier, rest) = lines.split_at(index);
            if exits(block) && !earlier.iter().any(|line| self.answers(line)) {
                splices.push(before_exit(self.editable, block, &ack));
            }

            // A branch that has answered must not go on to the new `ack`: its receipt is used up.
            let goes_on = is_inline(block) || !rest.iter().any(leaves_pass);
            if self.old_line.is_some() && self.answers(block) && goes_on {
                splices.push(self.exit_behind(block, rest.last()?)?);
            }
        }
        Some(splices)
    }

    /// Ends the branch of an answer with `done`. `None` if that has no line of its own, or would skip further work.
    fn exit_behind(&self, answer: &Block<'_>, end_of_branch: &Block<'_>) -> Option<Splice> {
        let editable = self.editable;
        let last_statement = self.place.body().statements.last()?;
        if is_inline(answer) || !lines_of(last_statement).any(|line| line.line == answer.line) {
            return None;
        }
        Some(editable.new_lines(editable.lines(end_of_branch).end, editable.lines(answer).start, "done"))
    }
}

/// The start of the last `commit on` a broker, if an acknowledgement is part of that transaction.
fn broker_commit(editable: &Editable<'_>, body: &Body<'_>) -> Option<usize> {
    let (_, commit) = body.of_kind(StatementKind::Commit).next_back()?;
    let has_ack = editable.block_runs(body.trigger, |step| step.acknowledges() && step.transaction().is_some());
    (has_ack && editable.runs(commit.block, StepFacts::is_border_of_broker)).then_some(commit.lines.start)
}

/// The outermost `ack` with its label, comment and handlers, without indentation; or a new one.
fn ack_line(editable: &Editable<'_>, place: &MessageScope<'_>) -> Option<String> {
    let Some(ack) = outermost_ack(place) else {
        return Some(format!("ack {}", place.message?));
    };

    Some(unindented(editable, ack))
}

/// Puts a line before `done`. `if known done` becomes a block.
fn before_exit(editable: &Editable<'_>, exit: &Block<'_>, line: &str) -> Splice {
    let lines = editable.lines(exit);
    if !is_inline(exit) {
        return editable.new_lines(lines.start, lines.start, line);
    }
    let (head, exit_words) = exit.words.split_at(exit.words.len() - whole_action(exit).len());
    let block = format!("{}\n  {line}\n  {}", editable.code(head), editable.code(exit_words));
    (lines.clone(), editable.new_lines(lines.start, lines.start, &block).1)
}

/// Removes the matching statements. A branch that becomes empty is removed too, or gets `done` if it must stay.
fn removed(editable: &Editable<'_>, place: &MessageScope<'_>, is_gone: &dyn Fn(&Block<'_>) -> bool) -> Vec<Splice> {
    let mut splices = Vec::new();
    for Statement {
        block, handlers, lines, ..
    } in statements(place.bodies)
    {
        let keeps_else = block.is("if") && !handlers.iter().all(|branch| becomes_empty(branch, is_gone));
        if becomes_empty(block, is_gone) && !keeps_else {
            splices.push((lines.clone(), String::new()));
            continue;
        }

        let branches = std::iter::once(*block).chain(*handlers);
        splices.extend(
            branches
                .filter(|branch| becomes_empty(branch, is_gone))
                .map(|branch| emptied(editable, branch)),
        );
    }

    let kept = splices
        .iter()
        .filter(|splice| !splices.iter().any(|other| supersedes(other, splice)));
    kept.cloned().collect()
}

fn becomes_empty(block: &Block<'_>, is_gone: &dyn Fn(&Block<'_>) -> bool) -> bool {
    let is_head_of_block = is_inline(block) && !block.children.is_empty();
    if is_head_of_block {
        block.children.iter().all(is_gone)
    } else {
        is_gone(block)
    }
}

/// Removes a plain `else`. Any other branch gets `done` in place of its statements.
fn emptied(editable: &Editable<'_>, branch: &Block<'_>) -> Splice {
    if branch.is("else") && !branch.words.begins("else if") {
        return (editable.lines(branch), String::new());
    }
    let Some(first) = branch.children.first() else {
        return (action(branch).span(), "done".to_owned());
    };

    let start = editable.lines(first).start;
    let (_, done) = editable.new_lines(start, start, "done");
    (start..editable.lines(branch).end, done)
}

/// The splice of a branch wins over those of its statements.
fn supersedes((outer, outer_text): &Splice, (inner, inner_text): &Splice) -> bool {
    if outer == inner {
        return !outer_text.is_empty() && inner_text.is_empty();
    }
    outer.start <= inner.start && inner.end <= outer.end
}
