//! Edits of the keys by which a party drops a repeated request.

use super::messages::field;
use crate::base::value::Name;
use crate::change::edits::read;
use crate::change::edits::reading::editable::{Editable, free, name_before_columns};
use crate::change::edits::reading::words::{action, does, id_generator, resolved, variable, with_last_item};
use crate::change::edits::reading::work_id::work_id_at;
use crate::change::edits::writing::keys::{identifying_columns, with_key};
use crate::change::edits::writing::work_ids::with_id_passed;
use crate::language::outline::{Block, Splice, Word, Words};
use crate::model::program::Relation;
use crate::model::program::design::BlockFacts;
use crate::model::program::value_flow::WorkIds;

/// The outside party drops a call whose key it knows.
pub fn idempotency_key(editable: &Editable<'_>) -> Vec<String> {
    let parties = 0..editable.scenario.program.outsides.len() as u16;
    parties.filter_map(|index| with_party_keyed(editable, index)).collect()
}

/// The key is the fields by which a promise finds the call. If these do not identify the work, its id joins them.
pub(super) fn with_party_keyed(editable: &Editable<'_>, index: u16) -> Option<String> {
    let party = editable.declared("outside").nth(usize::from(index))?;
    let plain = editable.spliced(vec![with_key(editable, index, party)?]);
    let columns = identifying_columns(editable, index, party);
    let names = Vec::from_iter(columns.iter().map(|column| Name::from(column[0].text)));
    if WorkIds::of(editable.scenario).are_in_fields(Relation::Outside(index), &names) {
        let for_each_message = has_call_for_each_message(editable, index).then(|| with_work_id(editable, index));
        return for_each_message.flatten().or(Some(plain));
    }

    with_work_id(editable, index).or_else(|| {
        let caller = editable.trigger_of(calls_of(editable, index).first()?)?;
        editable.then(&with_id_passed(editable, caller)?, |passed| with_work_id(passed, index))
    })
}

fn calls_of<'e>(editable: &'e Editable<'_>, index: u16) -> Vec<&'e Block<'e>> {
    let calls = |line: &&Block<'_>| {
        editable
            .steps_at(line)
            .any(|step| step.targets() == [Relation::Outside(index)])
    };
    editable.service_blocks().filter(calls).collect()
}

/// True if each message is to get a call. Without its id, a key would drop a second request about one item.
fn has_call_for_each_message(editable: &Editable<'_>, index: u16) -> bool {
    let (outside, count) = (Relation::Outside(index), |relation| {
        editable.end().facts(relation).len()
    });
    let is_cause = |cause: Relation| matches!(cause, Relation::Queue(_)) && count(cause) == count(outside);
    let mut pairs = editable.scenario.promises.iter().map(|promise| promise.relations());
    let [call] = calls_of(editable, index)[..] else {
        return false;
    };

    // An id that a promise matches is in the key already, and a fresh one changes when the sender tries again.
    let is_unmatched = |id: String| {
        id.split_once('.')
            .is_some_and(|(_, id)| !editable.text.contains(&format!("cause.{id}")))
    };
    pairs.any(|pair| pair.get(1) == Some(&outside) && is_cause(pair[0]))
        && editable.is_run_by(call, BlockFacts::receives)
        && work_id_at(editable, call).is_some_and(is_unmatched)
        && editable
            .service_blocks()
            .all(|line| id_generator(&line.words).is_none())
}

fn with_work_id(editable: &Editable<'_>, index: u16) -> Option<String> {
    let party = editable.declared("outside").nth(usize::from(index))?;
    let columns = identifying_columns(editable, index, party);
    let names = Vec::from_iter(columns.iter().map(|column| column[0].text));
    let key = format!("message_key text, unique ({}, message_key)", names.join(", "));
    let mut splices = vec![with_last_item(&party.words, &key)?];
    for call in calls_of(editable, index) {
        splices.push(with_last_item(
            action(call),
            &format!("message_key = {}", work_id_at(editable, call)?),
        )?);
    }
    Some(editable.spliced(splices))
}

/// Gives a retry the idempotency key of the first attempt. The key is the id of the message or row, is built from the fields in the
/// `matching` of a promise, or is made before the retry loop.
pub fn stable_key(editable: &Editable<'_>) -> Vec<String> {
    let mut texts = stable_keys(editable);
    let generates_id = |trigger: &&Block<'_>| {
        let mut lines = editable.lines_run_by(trigger).into_iter();
        lines.any(|line| id_generator(&line.words).is_some())
    };
    for passed in editable
        .triggers()
        .filter(generates_id)
        .filter_map(|trigger| with_id_passed(editable, trigger))
    {
        let Some(scenario) = read(&passed) else { continue };
        texts.extend(stable_keys(&Editable::new(&passed, &scenario)));
    }
    texts
}

fn stable_keys(editable: &Editable<'_>) -> Vec<String> {
    let retries = editable.service_blocks().filter(|block| block.is("repeat"));
    let mut changes = Vec::from_iter(retries.filter_map(|retry| made_before(editable, retry)));
    let bodies = editable.bodies();
    for (index, party) in (0..).zip(editable.declared("outside")) {
        let columns = identifying_columns(editable, index, party);
        for body in bodies.iter().filter(|body| body.is_outermost()) {
            let Some((made, key)) = promised_fields_for_fresh(editable, body.trigger, party, &columns) else {
                continue;
            };
            // Two messages about one item can be two requests, so the id of the message is tried first.
            let with_id = work_id_at(editable, body.trigger).filter(|id| !key.contains(id));
            changes.extend(with_id.map(|id| vec![(made.clone(), format!("{key} || '-' || {id}"))]));
            changes.push(vec![(made, key)]);
        }
    }
    // A bare id comes last: it can be that of an account or an order with several requests.
    let bare = |block: &Block<'_>| Some(vec![known_id_for_fresh(editable, &block.words)?]);
    changes.extend(editable.service_blocks().filter_map(bare));
    changes.extend(
        editable
            .service_blocks()
            .filter_map(|line| row_key_for_fresh(editable, line))
            .map(|key| vec![key]),
    );
    editable.texts(changes)
}

/// Makes the id once, before a retry loop: the one that a line of the loop assigns, or else the one within its request.
fn made_before(editable: &Editable<'_>, retry: &Block<'_>) -> Option<Vec<Splice>> {
    let made = retry
        .children
        .iter()
        .find(|line| line.words.behind("=").and_then(id_generator).is_some())?;
    let start = editable.lines(retry).start;
    if does(made, &["publish", "call"]) {
        let (generator, lines) = (id_generator(&made.words)?, editable.pass_of(retry));
        let name = free("new_id", |name| lines.iter().any(|line| line.words.has(name)));
        let assignment = editable.new_lines(start, start, &format!("{name} = {}", editable.code(generator)));
        return Some(vec![assignment, (generator.span(), name)]);
    }

    // Another assignment in the loop would still give a retry another key, or none.
    let assignments = retry
        .descendants()
        .into_iter()
        .filter(|line| variable(line) == variable(made));
    let first = editable.new_lines(start, start, &editable.code(&made.words));
    (!made.is("if") && assignments.count() == 1).then(|| vec![first, (editable.lines(made), String::new())])
}

/// Replaces the id that a relay generates in its loop by the primary key of the row.
fn row_key_for_fresh(editable: &Editable<'_>, line: &Block<'_>) -> Option<Splice> {
    let made = id_generator(&line.words).filter(|_| editable.is_run_by(line, BlockFacts::fetches_rows))?;
    Some((made.span(), work_id_at(editable, line)?))
}

/// Replaces a generated id by an `x.id` of the same statement.
fn known_id_for_fresh(editable: &Editable<'_>, words: &[Word<'_>]) -> Option<Splice> {
    let call = id_generator(words)?;
    let field = words.locate(". id")?;
    let start = field.start.checked_sub(1)?;
    let colon = start.checked_sub(1).filter(|before| words[*before].is(":"));
    Some((call.span(), editable.code(&words[colon.unwrap_or(start)..field.end])))
}

/// Replaces the generated id that a call sends as its unique key, directly or in a variable, by the call's values for these columns.
fn promised_fields_for_fresh(
    editable: &Editable<'_>,
    trigger: &Block<'_>,
    party: &Block<'_>,
    columns: &[&[Word<'_>]],
) -> Option<Splice> {
    let lines = trigger.descendants();
    let mut calls = lines
        .iter()
        .filter(|line| does(line, &["call"]))
        .map(|line| action(line));
    let fields = calls
        .find(|call| name_before_columns(call) == Some(party.name()))?
        .inside()?;
    let declared = party.words.inside()?.items();
    let key = field(fields, declared.iter().find(|column| column.has("unique"))?[0].text)?;
    let made = id_generator(resolved(key, &lines))?;
    let values = columns
        .iter()
        .map(|column| Some(editable.code(field(fields, column[0].text)?)));
    let values: Vec<String> = values.collect::<Option<_>>()?;
    // The prefix keeps the key apart from those of other calls for the same item.
    let prefix = match made.inside()? {
        [] => format!("'{}'", party.name()),
        written => editable.code(written),
    };
    let is_new_key = !values.is_empty() && !values.contains(&editable.code(key));
    is_new_key.then(|| (made.span(), [vec![prefix], values].concat().join(" || '-' || ")))
}
