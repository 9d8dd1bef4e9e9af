//! The switch between acknowledging a message before and after the work.

use super::SwitchKind;
use super::consumer::{Consumer, MessageScope, consumers};
use super::site::Site;
use crate::analysis::edits::reading::{action, does, exits, is_inline, leaves_pass, lines_of, main_path, statements};
use crate::analysis::edits::table::Editable;
use crate::language::outline::{Block, Body, Splice, Statement, StatementKind, Words};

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
    let (place, current) = (consumer.places.iter()).find_map(|place| Some((place.clone(), position(place)?)))?;
    // If a handler can end the pass but lacks the message, it cannot acknowledge before that exit.
    let others = consumer.places.iter().filter(|other| other.message.is_none());
    let mut lines = others.flat_map(|other| other.body().trigger.descendants());
    let can_be_last = !lines.any(|block| does(block, &["done"]));
    let at = (consumer.service.name(), place.body().trigger.line);
    let change = move |choice: &str| match choice {
        FIRST => first(editable, &place),
        _ => last(editable, &place).filter(|_| can_be_last),
    };
    Some(Site::new(SwitchKind::Ack, at, (current, &[FIRST, LAST]), change).about(consumer.source))
}

/// Returns the position of the acknowledgement relative to the work. `None` if either is missing.
pub fn position(place: &MessageScope<'_>) -> Option<&'static str> {
    let path = main_path(place.body().trigger);
    let is_work = |block: &&Block<'_>| place.is_work(block) || does(block, &["select"]);
    let mut acks = path.iter().filter(|block| settles(place, block, &["ack"]));
    let outermost = place.body().of_kind(StatementKind::Acknowledge).next();
    let ack = outermost
        .map(|(_, ack)| ack.block)
        .or_else(|| acks.next_back().copied())?;
    let (before, after) = path.split_at(path.partition_point(|block| block.line < ack.line));
    // A broker's `commit` only makes the acknowledgement take effect, so it does not count as work.
    let databases = place.body().service.words.behind("on").unwrap_or_default();
    let is_of_database = |block: &Block<'_>| action(block).get(2).is_none_or(|name| databases.has(name.text));
    let is_followed = (after.iter()).any(|block| is_work(block) || does(block, &["commit"]) && is_of_database(block));
    match (before.iter().any(is_work), is_followed) {
        (false, true) => Some(FIRST),
        (true, true) => Some(BETWEEN),
        (true, false) => Some(LAST),
        (false, false) => None,
    }
}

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
    let ack = format!("ack {}", place.message?);
    let outermost = body.of_kind(StatementKind::Acknowledge).next();
    let path = main_path(body.trigger);
    let from = outermost.map_or(0, |(_, ack)| ack.block.line);
    let is_early = |block: &Block<'_>| {
        block.line >= from && settles(place, block, &["ack"]) && path.iter().any(|step| step.line == block.line)
    };
    let answers = |block: &Block<'_>| settles(place, block, &["ack", "nack"]) && !is_early(block);
    let mut splices = Vec::new();
    for inner in place.bodies {
        for (index, block) in inner.owner.children.iter().enumerate() {
            let is_answered = inner.owner.children[..index].iter().any(answers);
            if exits(block) && block.line > from && !is_answered {
                splices.push(before_exit(editable, block, &ack));
            }
            // A branch that has answered must not go on to the new `ack`: its receipt is used up.
            let rest = if is_inline(block) {
                &[]
            } else {
                &inner.owner.children[index..]
            };
            if answers(block) && block.line > from && from > 0 && !rest.iter().any(leaves_pass) {
                let last = body
                    .statements
                    .last()
                    .filter(|last| lines_of(last).any(|own| own.line == block.line));
                let end = editable.lines(rest.last().filter(|_| last.is_some())?).end;
                splices.push(editable.new_lines(end, editable.lines(block).start, "done"));
            }
        }
    }
    if !(body.statements.last()).is_some_and(|last| exits(last.block) && !is_inline(last.block)) {
        let end = broker_commit(editable, body).unwrap_or(body.lines().end);
        splices.push(editable.new_lines(end, body.lines().start, &ack_line(editable, place)?));
    }
    let removed = removed(editable, place, &is_early);
    // A branch that only acknowledged would now leave the pass before the new `ack`.
    if removed.iter().any(|(_, rest)| !rest.is_empty()) {
        return None;
    }
    splices.extend(removed);
    Some(editable.spliced(splices))
}

/// The start of the last `commit on` a broker, if an acknowledgement is part of that transaction.
fn broker_commit(editable: &Editable<'_>, body: &Body<'_>) -> Option<usize> {
    let (_, commit) = body.of_kind(StatementKind::Commit).next_back()?;
    let broker = editable
        .declared("broker")
        .find(|broker| commit.request().has(&format!("on {}", broker.name())))?;
    let (begin, lines) = (format!("begin on {}", broker.name()), body.trigger.descendants());
    let mut inside = lines
        .iter()
        .rev()
        .filter(|line| line.line < commit.block.line)
        .take_while(|line| !line.words.has(&begin));
    inside.any(|line| does(line, &["ack"])).then_some(commit.lines.start)
}

/// The outermost `ack` with its label, comment and handlers, without indentation; or a new one.
fn ack_line(editable: &Editable<'_>, place: &MessageScope<'_>) -> Option<String> {
    let Some((_, ack)) = place.body().of_kind(StatementKind::Acknowledge).next() else {
        return Some(format!("ack {}", place.message?));
    };
    let indentation = &editable.text[ack.lines.start..ack.block.words.span().start];
    let lines = editable.text[ack.lines.clone()].lines();
    let lines: Vec<&str> = lines
        .map(|line| line.strip_prefix(indentation).unwrap_or(line))
        .collect();
    Some(lines.join("\n"))
}

/// Puts a line before `done`. `if known done` becomes a block.
fn before_exit(editable: &Editable<'_>, exit: &Block<'_>, line: &str) -> Splice {
    let lines = editable.lines(exit);
    if !is_inline(exit) {
        return editable.new_lines(lines.start, lines.start, line);
    }
    let (head, exit_words) = exit.words.split_at(exit.words.len() - action(exit).len());
    let block = format!("{}\n  {line}\n  {}", editable.code(head), editable.code(exit_words));
    (lines.clone(), editable.new_lines(lines.start, lines.start, &block).1)
}

/// Removes the matching statements. A branch that becomes empty is removed too, or gets `done` if it must stay.
fn removed(editable: &Editable<'_>, place: &MessageScope<'_>, is_gone: &dyn Fn(&Block<'_>) -> bool) -> Vec<Splice> {
    let is_emptied = |block: &Block<'_>| match is_inline(block) && !block.children.is_empty() {
        true => block.children.iter().all(is_gone),
        false => is_gone(block),
    };
    let mut splices = Vec::new();
    for statement in statements(place.bodies) {
        let Statement { block, handlers, .. } = statement;
        if is_emptied(block) && (!block.is("if") || handlers.iter().all(is_emptied)) {
            splices.push((statement.lines.clone(), String::new()));
            continue;
        }
        for branch in std::iter::once(*block)
            .chain(*handlers)
            .filter(|branch| is_emptied(branch))
        {
            splices.push(match branch.children.first() {
                _ if branch.is("else") && !branch.words.begins("else if") => (editable.lines(branch), String::new()),
                Some(first) => (
                    editable.lines(first).start..editable.lines(branch).end,
                    done_like(editable, first),
                ),
                None => (action(branch).span(), "done".to_owned()),
            });
        }
    }
    // The wider splice of a branch must win over those of its statements.
    let is_within = |inner: &Splice, outer: &Splice| {
        let is_wider = outer.0 != inner.0 || !outer.1.is_empty() && inner.1.is_empty();
        is_wider && outer.0.start <= inner.0.start && inner.0.end <= outer.0.end
    };
    let kept = splices
        .iter()
        .filter(|splice| !splices.iter().any(|outer| is_within(splice, outer)));
    kept.cloned().collect()
}

fn done_like(editable: &Editable<'_>, model: &Block<'_>) -> String {
    let start = editable.lines(model).start;
    editable.new_lines(start, start, "done").1
}
