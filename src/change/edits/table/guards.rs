//! Edits that let a write change its row only if that is still in the state which the pass has read or set.

use crate::change::edits::reading::editable::{Editable, free};
use crate::change::edits::reading::words::{
    action, assignments, does, encloses, exits, is_about, is_inline, lines_of, mentions, table, variable, whole_action,
};
use crate::change::edits::writing::blocks::{indented, replaced};
use crate::language::identifier;
use crate::language::outline::{Block, Body, Splice, StatementKind, Word, WordKind, Words};
use crate::model::program::design::StepFacts;

/// Repeats the condition of a select in the update that claims its row, and does the work only if that update changed the row.
pub fn check_claim(editable: &Editable<'_>) -> Vec<String> {
    let bodies = editable.bodies();
    editable.texts(bodies.iter().filter_map(|body| checked_claim(editable, body)))
}

fn checked_claim(editable: &Editable<'_>, body: &Body<'_>) -> Option<Vec<Splice>> {
    let (at, claim) = body.of_kind(StatementKind::Write).next()?;
    let (words, later) = (claim.main_part(), &body.statements[at + 1..]);
    let is_plain = words.begins("update") && !words.has("returning") && variable(claim.block).is_none();
    let has_border = later
        .iter()
        .flat_map(lines_of)
        .any(|line| editable.steps_at(line).any(|step| step.is_usual && step.is_border()));
    if !is_plain || has_border || !claim.handlers.is_empty() {
        return None;
    }
    let (changes, filter) = (assignments(words.behind("set")?).items(), words.behind("where")?);
    let lines = editable.pass_of(body.trigger);
    let read = last_select(&lines, table(words)?, claim.block.line)?;
    let condition = action(read)
        .behind("where")
        .filter(|own| !own.has("or") && !filter.has("or"))?;
    let parts = condition.split(|word| ["and", "order", "limit", "for", ";"].iter().any(|end| word.is(end)));
    let (open, column) = changes.iter().filter_map(|item| item.first()).find_map(|column| {
        let selected = parts
            .clone()
            .find(|part| mentions(part, column.text))
            .map(|part| editable.code(part));
        // An `if` within another branch does not decide for every pass that reaches the claim.
        let owners = lines.iter().filter(|owner| encloses(owner, claim.block));
        let branches = owners.flat_map(|own| &own.children).filter(|own| own.line > read.line);
        let tests = branches.filter_map(|own| tested_state(editable, own, (variable(read)?, column.text), claim.block));
        let tested = tests.reduce(|all, next| format!("{all} and {next}"));
        Some((selected.or(tested)?, column.text))
    })?;
    // The update would then not ask for the open state, whatever is added.
    let is_checked = editable.code(filter).contains(&open);
    if !is_checked && mentions(filter, column) {
        return None;
    }
    let work = later
        .iter()
        .rposition(|statement| lines_of(statement).any(|line| editable.has_effect(line)))?;
    let count = free("claimed", |name| {
        body.service.descendants().iter().any(|line| line.words.has(name))
    });
    let (work, first) = (&later[..=work], claim.request().first()?.at);
    let mut splices = vec![
        (first..first, format!("{count} = ")),
        replaced(
            editable,
            work,
            &format!("if {count} > 0\n{}", indented(editable, work)?),
        )?,
    ];
    if !is_checked {
        splices.push(editable.appended(words, &format!(" and {open}")));
    }
    Some(splices)
}

/// The last select from a table before a line.
fn last_select<'b>(lines: &[&'b Block<'b>], table: &str, before: u32) -> Option<&'b Block<'b>> {
    let earlier = lines.iter().copied().take_while(|line| line.line != before);
    earlier
        .filter(|line| does(line, &["select"]) && is_about(action(line), table))
        .last()
}

/// The condition on a column of a row, as SQL, under which an `if` leads to a claim: it encloses that claim, or ends the pass before it.
fn tested_state(
    editable: &Editable<'_>,
    branch: &Block<'_>,
    (row, column): (&str, &str),
    claim: &Block<'_>,
) -> Option<String> {
    if !branch.is("if") || branch.line >= claim.line {
        return None;
    }
    let is_around = claim.line <= branch.last_line;
    let leaves = branch
        .children
        .last()
        .map_or(exits(branch), |last| exits(last) && !is_inline(last));
    let test = &branch.words[1..branch.words.len() - whole_action(branch).len()];
    let field = test
        .locate(&format!("{row} . {column}"))
        .filter(|_| is_around || leaves)?;
    let is_text = |word: &Word<'_>| word.kind == WordKind::Text;
    match (&test[..field.start], &test[field.end..], is_around) {
        ([], rest @ [_, state], true) if is_text(state) => Some(format!("{column} {}", editable.code(rest))),
        ([], [sign, state], false) if sign.is("<>") && is_text(state) => Some(format!("{column} = {}", state.text)),
        ([], [sign, state], false) if sign.is("=") && is_text(state) => {
            Some(format!("{column} is distinct from {}", state.text))
        }
        ([], rest @ [_, _], true) if rest.begins("is null") => Some(format!("{column} is null")),
        ([not], [], true) if not.is("not") => Some(format!("{column} is not true")),
        ([], [], false) => Some(format!("{column} is not true")),
        _ => None,
    }
}

/// Repeats the condition of a select in the only statement that follows from its rows, an update or a deletion.
pub fn recheck(editable: &Editable<'_>) -> Vec<String> {
    editable.each(
        editable
            .triggers()
            .filter_map(|trigger| rechecked(editable, &editable.lines_run_by(trigger))),
    )
}

fn rechecked(editable: &Editable<'_>, lines: &[&Block<'_>]) -> Option<Splice> {
    let mut work = lines
        .iter()
        .filter(|line| editable.steps_at(line).any(StepFacts::has_effect));
    let change = work
        .next()
        .filter(|own| does(own, &["update", "delete"]) && work.next().is_none())?;
    let words = action(change);
    let read = last_select(lines, table(words)?, change.line)?;
    let (condition, filter) = (action(read).behind("where")?, words.behind("where")?);
    let condition = condition
        .split(|word| ["order", "limit", "for", ";"].iter().any(|end| word.is(end)))
        .next()?;
    let is_plain = |own: &[Word<'_>]| {
        ["or", "select", "between", "returning", "for"]
            .iter()
            .all(|word| !own.has(word))
    };
    // A write that takes nothing from the select may be about other rows.
    let is_related = filter.has(":") || editable.code(condition).contains(&editable.code(filter));
    if !is_related || !is_plain(condition) || !is_plain(filter) || action(read).has("join") || condition.has(".") {
        return None;
    }
    let parts = condition.split(|word| word.is("and")).map(|part| editable.code(part));
    let missing = String::from_iter(
        parts
            .filter(|part| !editable.code(filter).contains(part))
            .map(|part| format!(" and {part}")),
    );
    (!missing.is_empty()).then(|| editable.appended(words, &missing))
}

/// Lets the updates that end the work on a claimed row ask for the state of that claim.
pub fn keep_state(editable: &Editable<'_>) -> Vec<String> {
    let bodies = editable.bodies();
    let outermost = bodies.iter().filter(|body| body.is_outermost());
    editable.texts(outermost.filter_map(|body| with_state_kept(editable, body)))
}

fn with_state_kept(editable: &Editable<'_>, body: &Body<'_>) -> Option<Vec<Splice>> {
    let trigger = body.trigger;
    let (lines, path) = (trigger.descendants(), editable.main_path(trigger));
    let claim = path.iter().find(|line| state_set(line).is_some())?;
    let (place, claimed) = state_set(claim)?;
    let sets_state = |line: &Block<'_>| state_set(line).is_some_and(|(own, _)| own == place);
    let is_end = |line: &Block<'_>| line.line > claim.line && sets_state(line);
    // A second end on the main path would ask for a state that the first has replaced.
    let [end] = Vec::from_iter(path.iter().filter(|line| is_end(line)))[..] else {
        return None;
    };
    let mut branches = lines
        .iter()
        .filter(|own| (own.is("if") || own.is("else")) && own.line <= claim.line);
    let is_optional = branches.any(|own| (claim.line..end.line).contains(&own.last_line));
    // The pass may itself set a state in between: from a variable, in a handler or in another service.
    let may_advance = lines
        .iter()
        .filter(|own| (claim.line + 1..end.line).contains(&own.line))
        .any(|own| {
            let sets_column = editable
                .lines_run_by(own)
                .into_iter()
                .filter_map(|line| action(line).behind("set"))
                .any(|set| mentions(assignments(set), place.1));
            sets_column && !is_end(own) && own.children.is_empty() || editable.runs(own, StepFacts::calls_service)
        });
    let has_rival = editable
        .service_blocks()
        .any(|line| !encloses(trigger, line) && sets_state(line));
    if is_optional || may_advance || !has_rival {
        return None;
    }
    let guard = |line: &&Block<'_>| {
        let filter = action(line).behind("where")?;
        let is_plain = ["or", "returning", "within", place.1]
            .iter()
            .all(|word| !filter.has(word));
        is_plain.then(|| editable.appended(action(line), &format!(" and {} = {claimed}", identifier(place.1))))
    };
    lines.iter().filter(|line| is_end(line)).map(guard).collect()
}

/// The table of an update and the first column that it sets to a text, and that text.
fn state_set<'b>(line: &'b Block<'b>) -> Option<((&'b str, &'b str), &'b str)> {
    let words = Some(action(line)).filter(|own| own.begins("update"))?;
    assignments(words.behind("set")?)
        .items()
        .into_iter()
        .find_map(|item| match item {
            [column, _, state] if state.kind == WordKind::Text => Some(((table(words)?, column.name()), state.text)),
            _ => None,
        })
}
