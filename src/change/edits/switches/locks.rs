//! The switch between reading rows without a lock, waiting for their lock, and skipping locked rows.

use super::SwitchKind;
use super::site::Site;
use crate::change::edits::reading::editable::{Editable, on_database};
use crate::change::edits::reading::words::{
    action, does, is_about, is_inline, leaves_pass, lines_of, located, table, whole_action,
};
use crate::change::edits::writing::borders::{flattened, moved_beside};
use crate::language::outline::{Block, Body, Splice, StatementKind, Word, Words};
use crate::model::program::design::StepFacts;

pub(super) const NONE: &str = "none";
pub const WAIT: &str = "wait";
pub const SKIP: &str = "skip";

/// At most one for each trigger: its first select of rows that it changes later.
pub fn sites<'d>(editable: &'d Editable<'d>, bodies: &'d [Body<'d>]) -> Vec<Site<'d>> {
    let outermost = bodies.iter().filter(|body| body.is_outermost());
    let site = |body: &'d Body<'d>| {
        let path = editable.main_path(body.trigger);
        path.iter().find_map(|block| site(editable, bodies, block, &path))
    };
    outermost.filter_map(site).collect()
}

fn site<'d>(
    editable: &'d Editable<'d>,
    bodies: &'d [Body<'d>],
    block: &'d Block<'d>,
    path: &[&'d Block<'d>],
) -> Option<Site<'d>> {
    let line = editable.unwrapped(block);
    let select = select(line)?;
    let locked = editable.table_at(line)?;
    let changes = |other: &&Block<'_>| other.line >= block.line && editable.changes_rows_of(other, locked.relation);
    let last_change = path.iter().copied().rfind(changes)?;
    let (body, _) = located(bodies, block)?;
    let (query, lock) = select.split_at(lock_start(select));
    let current = match lock {
        [] => NONE,
        _ if lock.has("share") => "share",
        _ if lock.has("nowait") => "nowait",
        _ if lock.has("skip locked") => SKIP,
        _ => WAIT,
    };
    let change = move |choice: &str| {
        let clause = match choice {
            NONE => return Some(editable.spliced(vec![(query.span().end..lock.span().end, String::new())])),
            SKIP => " for update skip locked",
            _ => " for update",
        };
        let mut splices = Vec::new();
        if choice != current {
            splices.push((query.span().end..select.span().end, clause.to_owned()));
        }
        if does(line, &["select"]) {
            splices.extend(held_until(
                editable,
                &flattened(editable, body, false),
                block,
                last_change,
            )?);
        }
        Some(editable.spliced(splices))
    };
    let at = (body.service.name(), line.line);
    Some(Site::new(SwitchKind::Locks, at, (current, &[NONE, WAIT, SKIP]), change).about(&locked.schema.name))
}

/// The select of a statement: itself, or the one in parentheses by which an update or delete chooses its rows.
fn select<'b>(line: &'b Block<'b>) -> Option<&'b [Word<'b>]> {
    let request = action(line);
    if request.begins("select") {
        let end = request.iter().position(|word| word.is("within") || word.is(";"));
        return Some(&request[..end.unwrap_or(request.len())]);
    }

    let changed = table(request).filter(|_| !request.begins("insert"))?;
    let words = whole_action(line);
    let starts = (0..words.len()).filter(|start| words[*start..].begins("( select"));
    starts
        .filter_map(|start| words[start..].inside())
        .find(|inner| is_about(inner, changed))
}

/// Start of `for update …` outside parentheses; without that clause, the end.
fn lock_start(select: &[Word<'_>]) -> usize {
    let mut depth = 0;
    let start = select.iter().position(|word| {
        depth += i32::from(word.is("(")) - i32::from(word.is(")"));
        depth == 0 && word.is("for")
    });
    start.unwrap_or(select.len())
}

/// A lock ends with its transaction, so the select needs one that lasts until the rows are changed. `None` if commits are in the way.
fn held_until(editable: &Editable<'_>, body: &Body<'_>, select: &Block<'_>, change: &Block<'_>) -> Option<Vec<Splice>> {
    let database = editable.database_at(editable.unwrapped(select))?;
    let borders = editable.borders(body.trigger, database);
    if editable.transaction_at(select, Some(database)).is_some() {
        return Some(Vec::new());
    }
    let index = |block: &Block<'_>| {
        let mut statements = body.statements.iter();
        statements.position(|statement| lines_of(statement).any(|line| line.line == block.line))
    };
    let (first, last) = (&body.statements[index(select)?], &body.statements[index(change)?]);
    let is_between = |border: &&&Block<'_>| (first.lines.start..last.lines.end).contains(&border.words.span().start);
    let mut between: Vec<&&Block<'_>> = borders.iter().filter(is_between).collect();
    let needless = around_one_statement(body.trigger, &between);
    between.retain(|border| needless.iter().all(|other| other.line != border.line));

    let (start, on) = (first.lines.start, on_database(body, database));
    let mut splices = match between[..] {
        [] => Some(vec![
            editable.new_lines(start, start, &format!("begin{on}")),
            editable.new_lines(last.lines.end, last.lines.start, &format!("commit{on}")),
        ]),
        [begin] => {
            let begin =
                Some(&body.statements[index(begin)?]).filter(|statement| statement.kind == StatementKind::Begin)?;
            Some(moved_beside(editable, begin, start, first))
        }
        // The transaction of a branch or loop grows to include the select.
        [begin, commit]
            if does(commit, &["commit"]) && commit.line == last.block.last_line && last.handlers.is_empty() =>
        {
            let inner = body.statements[index(select)?..=index(change)?]
                .iter()
                .flat_map(lines_of);
            let ends =
                |line: &Block<'_>| leaves_pass(line) || editable.sends(line) || editable.runs(line, StepFacts::answers);
            let is_plain = [begin, commit].iter().all(|own| !is_inline(own)) && !inner.into_iter().any(ends);
            is_plain.then(|| {
                vec![
                    editable.new_lines(start, start, &editable.code(action(begin))),
                    (editable.lines(begin), String::new()),
                    (
                        editable.lines(commit),
                        editable
                            .new_lines(last.lines.end, last.lines.start, &format!("commit{on}"))
                            .1,
                    ),
                ]
            })
        }
        _ => None,
    }?;
    splices.extend(
        needless
            .into_iter()
            .map(|border| (editable.lines(border), String::new())),
    );
    Some(splices)
}

/// The `begin` and `commit` of each transaction with a single statement, which would commit by itself.
fn around_one_statement<'b>(trigger: &'b Block<'b>, borders: &[&&Block<'_>]) -> Vec<&'b Block<'b>> {
    let is_plain = |line: &Block<'_>, word: &str| {
        let has_no_options = line.words.len() == 1 || line.words.len() == 3 && line.words[1].is("on");
        line.is(word) && has_no_options && borders.iter().any(|border| border.line == line.line)
    };
    let lines = trigger.descendants();
    let single = lines
        .windows(3)
        .filter(|lines| is_plain(lines[0], "begin") && is_plain(lines[2], "commit"));
    single.flat_map(|lines| [lines[0], lines[2]]).collect()
}
