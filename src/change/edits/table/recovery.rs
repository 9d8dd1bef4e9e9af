//! The edit that releases old claims periodically, where a text does so only once after each start.
//!
//! A *release* is the lines that ask for the age of a claim, and those that work on their results. One that asks for no age stays at the
//! start, since later it would take the rows of living workers. `claims` has the cure for that case.

use crate::base::value::{Millis, Value};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::{lines_of, mentions, resolved, variable};
use crate::change::edits::writing::borders::unindented;
use crate::language::outline::{Block, Splice, Statement, StatementKind, Word, Words, statements};
use crate::model::expression::Expr;
use crate::model::program::design::{StepFacts, WriteKind};
use crate::model::program::{Relation, TriggerKind};

pub(super) const MINUTE: Millis = 60_000;

const TIMER: &str = "every 1min";

const CLOCKS: [&str; 3] = ["now", "clock_timestamp", "current_timestamp"];

pub fn release_periodically(editable: &Editable<'_>) -> Vec<String> {
    editable.texts(recoveries(editable).filter_map(|recovery| recovery.on_timer()))
}

/// True if [`release_periodically`] has a cure for the claims of this table.
pub(super) fn is_released_at_start(editable: &Editable<'_>, table: Relation) -> bool {
    let release = recoveries(editable).flat_map(|recovery| recovery.release);
    let mut lines = release.flat_map(|statement| lines_of(&statement));
    lines.any(|line| editable.changes_rows_of(line, table))
}

fn recoveries<'e>(editable: &'e Editable<'e>) -> impl Iterator<Item = Recovery<'e>> {
    let owners = editable.service_blocks().filter(|line| runs_once(editable, line));
    owners.filter_map(|owner| Recovery::of(editable, owner))
}

/// True for `start`, for a method that only a start runs, and for the branch that a poller takes in its first pass.
fn runs_once(editable: &Editable<'_>, line: &Block<'_>) -> bool {
    let is_at_start = editable.is_run_by(line, |pass| matches!(pass.kind, TriggerKind::Start));
    is_at_start && (line.is("start") || editable.only_call_of(line).is_some()) || flag_of(editable, line).is_some()
}

/// The `memory` that an `if` of a poller tests, and that its block sets to a constant.
fn flag_of<'e>(editable: &'e Editable<'e>, branch: &Block<'_>) -> Option<&'e Block<'e>> {
    if !branch.is("if") || !editable.is_run_by(branch, |pass| pass.polls()) {
        return None;
    }
    let service = *editable.path_to(branch.line).first()?;
    let mut memories = service.children.iter().filter(|member| member.is("memory"));
    memories.find(|memory| {
        let sets_flag = |line: &Block<'_>| variable(line) == Some(memory.name()) && line.words.request().len() == 1;
        mentions(&branch.words, memory.name()) && branch.children.iter().any(sets_flag)
    })
}

/// A block that runs once after each start, and has a release.
struct Recovery<'e> {
    editable: &'e Editable<'e>,
    owner: &'e Block<'e>,
    /// The statements of the release.
    release: Vec<Statement<'e>>,
    others: Vec<Statement<'e>>,
}

impl<'e> Recovery<'e> {
    fn of(editable: &'e Editable<'e>, owner: &'e Block<'e>) -> Option<Recovery<'e>> {
        let lines = release_lines(editable, owner);
        let mut steps = lines.iter().flat_map(|line| editable.steps_at(line));
        if !steps.any(|step| ends_claim(editable, step)) {
            return None;
        }

        let is_in_release = |line: &&Block<'_>| lines.iter().any(|other| other.line == line.line);
        let blocks = match owner.children.is_empty() {
            true => std::slice::from_ref(owner),
            false => &owner.children,
        };
        let (release, others): (Vec<_>, Vec<_>) = statements(editable, blocks)
            .into_iter()
            .partition(|statement| lines_run_by(editable, statement).iter().any(is_in_release));
        // Other work within a `try`, a branch or a method must not be repeated.
        let mut moved = release.iter().flat_map(|statement| lines_run_by(editable, statement));
        let does_other_work = moved.any(|line| {
            !is_in_release(&line) && editable.steps_at(line).any(|step| step.is_usual && step.has_effect())
        });
        (!does_other_work).then_some(Recovery {
            editable,
            owner,
            release,
            others,
        })
    }

    fn on_timer(&self) -> Option<Vec<Splice>> {
        let Recovery { editable, owner, .. } = *self;
        let mut rest = self
            .others
            .iter()
            .filter(|statement| !self.only_serves_release(statement));
        let mut splices = match flag_of(editable, owner) {
            None if owner.is("start") && rest.clone().next().is_none() => {
                vec![(owner.words[0].span(), TIMER.to_owned())]
            }
            Some(flag) if rest.all(|statement| variable(statement.block) == Some(flag.name())) => {
                [self.without_branch(flag), vec![self.new_timer()?]].concat()
            }
            _ => [self.without_release(), vec![self.new_timer()?]].concat(),
        };

        // The run must last until a claim is old enough.
        let minutes = self.age() / MINUTE + 2;
        let ends_early = |until: Millis| until < minutes.saturating_mul(2 * MINUTE);
        if editable.scenario.program.until.is_some_and(ends_early) {
            splices.extend(later_end(editable, minutes));
        }
        Some(splices)
    }

    /// A trigger at the end of the service, with the release, the assignments that it reads, and its transaction.
    fn new_timer(&self) -> Option<Splice> {
        let editable = self.editable;
        let [service, trigger, ..] = editable.path_to(self.owner.line)[..] else {
            return None;
        };
        let (begin, commit) = self.transaction().unzip();
        let assignments = self.others.iter().filter(|other| self.is_read_by_release(other));
        let moved = assignments.chain(begin).chain(&self.release).chain(commit);
        let lines = Vec::from_iter(moved.map(|statement| unindented(editable, statement)));
        let block = format!("{TIMER}\n  {}", lines.join("\n").replace('\n', "\n  "));
        Some(editable.new_lines(editable.lines(service).end, editable.lines(trigger).start, &block))
    }

    /// The `begin` and the `commit` around the release.
    fn transaction(&self) -> Option<(&Statement<'e>, &Statement<'e>)> {
        let (first, last) = (self.release.first()?, self.release.last()?);
        let begin = self.editable.transaction_at(first.block, None)?;
        let mut others = self.others.iter();
        let begin = others.find(|other| other.block.line == begin.line)?;
        let commit = others.find(|other| other.kind == StatementKind::Commit && other.lines.start >= last.lines.end)?;
        Some((begin, commit))
    }

    fn without_release(&self) -> Vec<Splice> {
        let helpers = self.others.iter().filter(|other| self.only_serves_release(other));
        let gone = self.release.iter().chain(helpers);
        gone.map(|statement| (statement.lines.clone(), String::new())).collect()
    }

    /// Removes the branch of the first pass, and its flag if no other line has it.
    fn without_branch(&self, flag: &Block<'_>) -> Vec<Splice> {
        let editable = self.editable;
        let gone = [editable.lines(self.owner), editable.lines(flag)];
        let mut users = editable
            .service_blocks()
            .filter(|line| mentions(&line.words, flag.name()));
        let is_unused = users.all(|line| gone.iter().any(|lines| lines.contains(&line.words.span().start)));
        let count = if is_unused { 2 } else { 1 };
        gone.into_iter()
            .take(count)
            .map(|lines| (lines, String::new()))
            .collect()
    }

    /// True for an assignment that only the release reads, and for the borders of a transaction that has no other work.
    fn only_serves_release(&self, statement: &Statement<'_>) -> bool {
        let is_assignment = |other: &Statement<'_>| self.is_read_by_release(other) && !is_read_by(other, &self.others);
        match self.transaction() {
            Some((begin, commit)) if [&begin.lines, &commit.lines].contains(&&statement.lines) => {
                let inside = begin.lines.end..commit.lines.start;
                let mut work = self.others.iter().filter(|other| inside.contains(&other.lines.start));
                work.all(is_assignment)
            }
            _ => is_assignment(statement),
        }
    }

    fn is_read_by_release(&self, statement: &Statement<'_>) -> bool {
        self.editable.steps_run_by(statement.block).is_empty() && is_read_by(statement, &self.release)
    }

    /// The longest interval in the SQL of the release.
    fn age(&self) -> Millis {
        let lines = self.release.iter().flat_map(lines_of);
        let steps = lines.flat_map(|line| self.editable.steps_run_by(line));
        let mut age = 0;
        for expr in steps
            .filter_map(StepFacts::statement)
            .flat_map(|sql| sql.nested_exprs())
        {
            expr.visit(&mut |part| {
                if let Expr::Literal(Value::Interval(time)) = part {
                    age = age.max(*time);
                }
            });
        }
        age
    }
}

fn is_read_by(assignment: &Statement<'_>, readers: &[Statement<'_>]) -> bool {
    let mut lines = readers.iter().flat_map(lines_of);
    variable(assignment.block).is_some_and(|name| lines.any(|line| mentions(line.words.request(), name)))
}

fn lines_run_by<'e>(editable: &'e Editable<'e>, statement: &Statement<'e>) -> Vec<&'e Block<'e>> {
    let heads = std::iter::once(statement.block).chain(statement.handlers);
    heads.flat_map(|head| editable.lines_run_by(head)).collect()
}

/// The lines of a block that ask for an age, those that read their results, and all that these run.
fn release_lines<'e>(editable: &'e Editable<'e>, owner: &'e Block<'e>) -> Vec<&'e Block<'e>> {
    let all = editable.lines_run_by(owner);
    let mut found: Vec<&Block<'_>> = Vec::new();
    for line in &all {
        let mut results = found.iter().filter_map(|earlier| variable(earlier));
        if results.any(|name| mentions(&line.words, name)) || asks_for_age(editable, line, &all) {
            found.extend(editable.lines_run_by(line));
        }
    }
    found
}

/// True for a condition on a time some while ago, or on the end of a lease. All claims are older than the present moment.
fn asks_for_age<'e>(editable: &Editable<'_>, line: &'e Block<'e>, lines: &[&'e Block<'e>]) -> bool {
    let Some(condition) = line.words.behind("where").or(line.words.behind("if")) else {
        return false;
    };
    let values = condition.chunks(1).flat_map(|word| resolved(word, lines));
    let words: Vec<Word<'_>> = values.copied().collect();
    let sets_lease = |other: &Block<'_>| CLOCKS.iter().any(|clock| other.words.has(&format!("{clock} ( ) +")));
    CLOCKS.iter().any(|clock| words.has(clock))
        && (words.has("-") || words.has("+") || editable.service_blocks().any(sets_lease))
}

/// True if a step updates rows that a worker updates too, or deletes the lock rows of one. A mere cleanup does neither.
fn ends_claim(editable: &Editable<'_>, step: &StepFacts<'_>) -> bool {
    editable.passes().any(|worker| {
        let does = |kind: WriteKind, table: &Relation| {
            let mut others = worker.steps.iter().filter(|other| other.line != step.line);
            others.any(|other| other.tables_with(kind).contains(table))
        };
        let is_claimed = |table: &Relation| does(WriteKind::Update, table);
        let is_lock = |table: &Relation| does(WriteKind::Insert, table) && does(WriteKind::Delete, table);
        step.tables_with(WriteKind::Update).iter().any(is_claimed)
            || step.tables_with(WriteKind::Delete).iter().any(is_lock)
    })
}

/// Moves the `until` of the text, so that a sweeper acts before it.
pub(super) fn later_end(editable: &Editable<'_>, minutes: Millis) -> Option<Splice> {
    let line = editable.members("scenario", "until").next()?;
    let until = editable.scenario.program.until?;
    Some((line.words[1..].span(), format!("{}min", until / MINUTE + minutes)))
}
