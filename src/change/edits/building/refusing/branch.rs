//! The branch in which a consumer refuses one item, in place of its work.

use crate::change::edits::building::flow::{Flow, line_of};
use crate::change::edits::building::refusal::Refusal;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::lines_of;
use crate::change::edits::writing::blocks::{indented, replaced};
use crate::change::edits::writing::removal::Removal;
use crate::language::outline::{Block, Splice, Statement, Words, statements};
use crate::model::program::Relation;

/// Returns the ways to write it. Transaction, inbox entry and acknowledgement stay for both items, or else the refusal leaves the pass.
pub(super) fn with_branch(
    editable: &Editable<'_>,
    trigger: &Block<'_>,
    condition: &str,
    publish: &str,
) -> Vec<Vec<Splice>> {
    let all = statements(editable, &trigger.children);
    let is_work = |statement: &Statement<'_>| !is_frame(editable, statement.block);
    let runs = all.chunk_by(|one, next| is_work(one) == is_work(next));
    let mut works = runs.filter(|run| {
        run.iter()
            .any(|statement| is_work(statement) && has_effect(editable, statement))
    });

    let below =
        |head: String, run: &[Statement<'_>]| replaced(editable, run, &format!("{head}\n{}", indented(editable, run)?));
    let first = works
        .next()
        .and_then(|run| below(format!("if {condition}\n  {publish}\nelse"), run));
    let later = works.map(|run| below(format!("if not ({condition})"), run));
    let around_work = std::iter::once(first).chain(later).collect::<Option<Vec<Splice>>>();

    let leaving = all.first().zip(trigger.words.behind("as")).map(|(first, message)| {
        let lines = format!("if {condition}\n  {publish}\n  ack {}\n  done", editable.code(message));
        vec![editable.new_lines(first.lines.start, first.lines.start, &lines)]
    });
    around_work.into_iter().chain(leaving).collect()
}

fn is_frame(editable: &Editable<'_>, line: &Block<'_>) -> bool {
    line.is("keep")
        || editable
            .steps_at(line)
            .any(|step| step.is_border() || step.answers() || step.is_inbox_entry())
}

fn has_effect(editable: &Editable<'_>, statement: &Statement<'_>) -> bool {
    lines_of(statement).any(|line| editable.has_effect(line))
}

/// Once a removal has taken the refusal out of the original, its items go too, and the work is no longer in a branch.
pub(in crate::change::edits::building) fn without_branches(original: &Editable<'_>, rest: String) -> String {
    let tidied = Refusal::of(original).and_then(|refusal| {
        let branches = branches(original, &refusal);
        original.then(&rest, |now| {
            let mut removal = Removal::new(now);
            for condition in branches.iter().filter(|condition| !is_asked(now, condition)) {
                take_out(now, condition, &mut removal);
            }
            Some(removal.text(Vec::new()))
        })
    });
    tidied.unwrap_or(rest)
}

/// The conditions of the branches that refuse one written-out item.
fn branches(editable: &Editable<'_>, refusal: &Refusal) -> Vec<String> {
    let refusers = Flow::of(editable).writers(Relation::Queue(refusal.queue)).into_iter();
    let lines = refusers
        .filter_map(|block| line_of(editable, block))
        .flat_map(|trigger| &trigger.children);
    let conditions = lines.filter(|line| line.is("if") && line.words.has("=") && !line.children.is_empty());
    let mut conditions = Vec::from_iter(conditions.map(|line| editable.code(&line.words[1..])));
    conditions.retain(|condition| input_of(editable, condition).is_some());
    conditions
}

fn is_asked(editable: &Editable<'_>, condition: &str) -> bool {
    let mut branches = editable.service_blocks().filter(|line| line.is("if"));
    branches.any(|line| editable.code(&line.words[1..]) == condition)
}

/// The last input that has the key at the end of a condition, unless it is the first of its service.
fn input_of<'d>(editable: &'d Editable<'d>, condition: &str) -> Option<&'d Block<'d>> {
    let key = condition.rsplit(' ').next()?;
    let later_inputs = editable
        .declared("service")
        .flat_map(|service| service.children.iter().filter(|line| line.is("at")).skip(1));
    later_inputs
        .filter(|input| input.descendants().iter().any(|line| line.words.has(key)))
        .last()
}

fn take_out<'d>(editable: &'d Editable<'d>, condition: &str, removal: &mut Removal<'d>) {
    let negations = [
        format!("if not coalesce({condition}, false)"),
        format!("if not ({condition})"),
    ];
    for line in editable
        .service_blocks()
        .filter(|line| negations.contains(&editable.code(&line.words)))
    {
        removal.unwrap(line);
    }
    if let Some(input) = input_of(editable, condition) {
        removal.cut(editable.lines(input));
    }
}
