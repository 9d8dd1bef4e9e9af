//! Edits that change a few words of a declaration or of a request.

use super::messages::field;
use crate::change::edits::reading::consumer::Consumer;
use crate::change::edits::reading::editable::{Editable, name_before_columns, tables};
use crate::change::edits::reading::facts::{BlockFacts, StepFacts};
use crate::change::edits::reading::message_ids::{identity, is_message_id};
use crate::change::edits::reading::words::{action, does, encloses, id_generator, resolved, table, variable};
use crate::change::edits::switches::renewal;
use crate::change::edits::writing::keys::{identifying_columns, with_key};
use crate::language::outline::{Block, Body, Splice, Word, Words};
use crate::model::program::product::{self, Clause};
use crate::model::program::{Exhausted, PromiseKind, QueueSchema, Relation};

/// Deliveries of a message after [`more_attempts`]. The message `edit-clause` and docs/change-a-design.md repeat the number.
const ATTEMPTS: u32 = 10;

/// True if the product of a queue has this clause. A broker named Kafka is treated as that product, even without `like kafka`.
pub(super) fn supports(editable: &Editable<'_>, queue: &QueueSchema, clause: Clause) -> bool {
    let broker = &editable.scenario.program.brokers[usize::from(queue.broker)];
    let product = broker.product.or_else(|| product::mentioned_in(&broker.name));
    product.is_none_or(|product| product.unsupported(clause).is_none())
}

/// The queue stores a message id only once.
pub fn deduplication(editable: &Editable<'_>) -> Vec<String> {
    let queues = editable
        .queues()
        .filter(|(_, queue)| queue.rules.dedupe.is_none() && supports(editable, queue, Clause::Dedupe));
    editable.each(queues.map(|(block, _)| editable.appended(&block.words, " dedupe 1h")))
}

/// The queue stores every message, also one with a known id.
pub fn no_deduplication(editable: &Editable<'_>) -> Vec<String> {
    let without =
        |block| without_rule(editable, block, "dedupe while queued", 0).or(without_rule(editable, block, "dedupe", 1));
    editable.each(editable.queues().filter_map(|(block, _)| without(block)))
}

/// The queue stores its messages, also while its receivers or the broker are down.
pub fn durable_queue(editable: &Editable<'_>) -> Vec<String> {
    let mut changes = Vec::new();
    for (block, _) in editable.queues() {
        changes.extend(without_rule(editable, block, "volatile", 0).map(|rule| vec![rule]));
        let stored = without_rule(editable, block, "at most once", 0);
        let receives = |body: &Body<'_>| body.message().is_some_and(|(queue, _)| queue == block.name());
        changes.extend(stored.and_then(|rule| Some([vec![rule], missing_acks(editable, receives)?].concat())));
    }
    editable.texts(changes)
}

/// A receiver that never acknowledges does so after its work. In a partition the client commits the offset.
pub fn add_ack(editable: &Editable<'_>) -> Vec<String> {
    let queues = editable
        .queues()
        .filter(|(block, queue)| queue.rules.partitions.is_none() && !block.words.has("at most once"));
    editable.texts(queues.filter_map(|(block, _)| {
        // Another block may acknowledge what this one keeps in memory.
        let answers = |body: &Body<'_>| editable.block_runs(body.service, StepFacts::answers);
        let receives = |body: &Body<'_>| body.message().is_some_and(|(queue, _)| queue == block.name());
        let never_answers = |body: &Body<'_>| receives(body) && !answers(body);
        missing_acks(editable, never_answers).filter(|splices| !splices.is_empty())
    }))
}

/// An `ack` at the end of each of these receivers that has none. `None` if such a receiver can end earlier.
pub(super) fn missing_acks(editable: &Editable<'_>, is_it: impl Fn(&Body<'_>) -> bool) -> Option<Vec<Splice>> {
    let mut splices = Vec::new();
    for body in editable.bodies().iter().filter(|body| body.is_outermost()) {
        let lines = editable.lines_run_by(body.trigger);
        let message = body.message().filter(|_| is_it(body));
        if let Some((_, message)) = message.filter(|_| !editable.block_runs(body.trigger, StepFacts::acknowledges)) {
            if lines.iter().any(|line| does(line, &["done"])) {
                return None;
            }
            splices.push(editable.new_lines(body.lines().end, body.lines().start, &format!("ack {message}")));
        }
    }
    Some(splices)
}

/// The queue redelivers a message until it is processed. A dead-letter queue stays in use: a promise may watch it.
pub fn unlimited_attempts(editable: &Editable<'_>) -> Vec<String> {
    let queues = editable
        .queues()
        .filter(|(_, queue)| !matches!(queue.exhausted, Exhausted::Dead(_)));
    let unlimited = queues.filter_map(|(block, queue)| {
        let text = editable.spliced(vec![without_rule(editable, block, "attempts", 1)?]);
        // The product may have a default limit.
        let program = crate::judge::load::read(&text).ok()?.program;
        let mut same = program.queues.iter().filter(|other| other.name == queue.name);
        same.all(|other| other.rules.attempts.is_none()).then_some(text)
    });
    unlimited.collect()
}

/// The queue makes more delivery attempts before it gives up.
pub fn more_attempts(editable: &Editable<'_>) -> Vec<String> {
    let few = editable
        .queues()
        .filter(|(_, queue)| queue.rules.attempts.is_some_and(|attempts| attempts < ATTEMPTS));
    editable.each(few.filter_map(|(block, _)| {
        let number = block.words.get(2..)?.behind("attempts")?.first()?;
        Some((number.span(), ATTEMPTS.to_string()))
    }))
}

/// Removes a rule of a queue, with the values behind its words.
pub(super) fn without_rule(editable: &Editable<'_>, queue: &Block<'_>, rule: &str, values: usize) -> Option<Splice> {
    let rules = queue.words.get(2..)?;
    let found = rules.locate(rule)?;
    Some(editable.removed(rules.get(found.start..found.end + values)?))
}

/// A processed row is deleted instead of marked. Only for a poller, and a table whose whole size is promised: elsewhere it would remove evidence.
pub fn delete_processed(editable: &Editable<'_>) -> Vec<String> {
    let is_limited = |table: Relation| {
        editable.scenario.promises.iter().any(|promise| {
            matches!(&promise.kind, PromiseKind::AtMost(_, set) if set.filter.is_none() && set.relation == table)
        })
    };
    let pollers = editable.facts.iter().filter(|block| block.polls());
    editable.each(pollers.filter_map(|poller| {
        // An update in an error handler, a count of attempts and a claim all belong to a row that is not processed yet.
        let mut writes = poller.steps.iter().filter(|step| step.is_usual && step.writes());
        let mark = writes
            .rfind(|step| step.targets().into_iter().any(is_limited))
            .filter(|step| step.marks())?;
        let words = action(editable.path_to(mark.line).pop()?);
        let (table, head) = (
            &words[1..words.locate("set")?.start],
            &words[..words.locate("where")?.start],
        );
        Some((head.span(), format!("delete from {}", editable.code(table))))
    }))
}

/// The outside party deduplicates calls by the fields that identify the effect in a promise.
pub fn idempotency_key(editable: &Editable<'_>) -> Vec<String> {
    let parties = (0..).zip(editable.declared("outside"));
    let keyed = parties.filter_map(|(index, party)| Some((index, party, with_key(editable, index, party)?)));
    editable.texts(keyed.map(|(index, party, key)| key_per_message(editable, index, party).unwrap_or(vec![key])))
}

/// A key with the message's id, where each message gets a call. Without the id it would drop a second request about one item.
fn key_per_message(editable: &Editable<'_>, index: u16, party: &Block<'_>) -> Option<Vec<Splice>> {
    let (bodies, start) = (editable.bodies(), format!("call {}", party.name()));
    let is_call = |line: &&Block<'_>| action(line).begins(&start);
    let mut calls = editable.service_blocks().filter(is_call);
    let call = calls.next().filter(|_| calls.next().is_none())?;
    let has_call = |body: &&Body<'_>| !body.takes_batch() && encloses(body.trigger, call);
    let id = message_id(editable, bodies.iter().find(has_call)?)?;
    let (outside, count) = (Relation::Outside(index), |relation| {
        editable.end().facts(relation).len()
    });
    let is_cause = |cause: Relation| matches!(cause, Relation::Queue(_)) && count(cause) == count(outside);
    let mut pairs = editable.scenario.promises.iter().map(|promise| promise.relations());
    pairs.find(|pair| pair.get(1) == Some(&outside) && is_cause(pair[0]))?;
    let columns = identifying_columns(editable, index, party);
    let names = Vec::from_iter(columns.iter().map(|column| column[0].text));
    let key = format!(", message_key text, unique ({}, message_key)", names.join(", "));
    let declared = editable.appended(party.words.inside()?, &key);
    let sent = editable.appended(action(call).inside()?, &format!(", message_key = {id}"));
    // An id that a promise matches is in the key already, and a fresh one changes when the sender tries again.
    let matched = format!("cause.{}", id.split_once('.')?.1);
    let generates_ids = editable
        .service_blocks()
        .any(|line| id_generator(&line.words).is_some());
    (!editable.text.contains(&matched) && !generates_ids).then(|| vec![declared, sent])
}

/// Gives a retry the idempotency key of the first attempt. The key is the id of the message or row, is built from the fields in the
/// `matching` of a promise, or is made before the retry loop.
pub fn stable_key(editable: &Editable<'_>) -> Vec<String> {
    let mut changes = Vec::new();
    for block in editable.service_blocks() {
        let made = block
            .children
            .iter()
            .find(|child| child.words.behind("=").and_then(id_generator).is_some());
        // Another assignment in the loop would still give a retry another key, or none.
        let is_only = |made: &&Block<'_>| {
            let sets = |line: &&Block<'_>| variable(line) == variable(made);
            !made.is("if") && block.descendants().into_iter().filter(sets).count() == 1
        };
        if let Some(made) = made.filter(|_| block.is("repeat")).filter(is_only) {
            let at = editable.lines(block).start;
            let first = editable.new_lines(at, at, &editable.code(&made.words));
            changes.push(vec![first, (editable.lines(made), String::new())]);
        }
    }
    let bodies = editable.bodies();
    for (index, party) in (0..).zip(editable.declared("outside")) {
        let columns = identifying_columns(editable, index, party);
        for body in bodies.iter().filter(|body| body.is_outermost()) {
            let Some((made, key)) = promised_fields_for_fresh(editable, body.trigger, party, &columns) else {
                continue;
            };
            // Two messages about one item can be two requests, so the id of the message is tried first.
            let with_id = message_id(editable, body).filter(|id| !key.contains(id));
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

/// Replaces the id that a relay generates in its loop by the primary key of the row. The prefix keeps it apart from the keys of other tables.
fn row_key_for_fresh(editable: &Editable<'_>, line: &Block<'_>) -> Option<Splice> {
    let made = id_generator(&line.words).filter(|_| editable.is_run_by(line, BlockFacts::fetches_rows))?;
    let each_row = editable.path_to(line.line).into_iter().rfind(|owner| owner.is("for"))?;
    let rows = resolved(each_row.words.behind("in")?, &editable.pass_of(line));
    let name = table(&rows[rows.iter().position(|word| !word.is("("))?..])?;
    let mut declared = editable.declared("database").flat_map(tables);
    let (_, declaration) = declared.find(|(other, _)| other.eq_ignore_ascii_case(name))?;
    let columns = declaration.words.inside()?.items();
    let key = &columns.iter().find(|column| column[1..].has("primary key"))?[0];
    let value = format!("{}.{}", each_row.name(), key.text);
    let is_unique_everywhere = columns
        .iter()
        .any(|column| column[0].text == key.text && column.has("uuid"));
    Some((
        made.span(),
        if is_unique_everywhere {
            value
        } else {
            format!("'{name}-' || {value}")
        },
    ))
}

/// Replaces a generated id by an `x.id` of the same statement.
fn known_id_for_fresh(editable: &Editable<'_>, words: &[Word<'_>]) -> Option<Splice> {
    let call = id_generator(words)?;
    let field = words.locate(". id")?;
    let start = field.start.checked_sub(1)?;
    let colon = start.checked_sub(1).filter(|before| words[*before].is(":"));
    Some((call.span(), editable.code(&words[colon.unwrap_or(start)..field.end])))
}

/// The id of the received message as this block knows it, if the message has one.
fn message_id(editable: &Editable<'_>, body: &Body<'_>) -> Option<String> {
    let bodies = editable.bodies();
    let receiver = editable.trigger_of(body.trigger)?;
    let consumer = Consumer::of(editable, &bodies, body.service, receiver)?;
    let place = consumer
        .places
        .iter()
        .find(|place| place.body().trigger.line == body.trigger.line)?;
    let is_known = receiver.is("receive") && place.has_id && is_message_id(identity(editable, consumer.source));
    is_known.then(|| place.key.clone())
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

/// The service waits until the broker has the message.
pub fn await_confirmation(editable: &Editable<'_>) -> Vec<String> {
    let sends = editable.service_blocks().filter(|block| block.words.has("publish"));
    editable.texts(sends.filter_map(|block| {
        let removed = editable.removed(&block.words[block.words.locate("async")?]);
        // Only an asynchronous publish has a result.
        let result = variable(block).and_then(|name| block.words.locate(&format!("{name} =")));
        let result = result.map(|words| {
            (
                block.words[words.start].span().start..block.words[words.end].span().start,
                String::new(),
            )
        });
        Some(Vec::from_iter(result.into_iter().chain([removed])))
    }))
}

/// The consumer renews its lease while it works, three times in each lease.
pub fn renew_lease(editable: &Editable<'_>) -> Vec<String> {
    editable.each(editable.bodies().iter().filter_map(|body| renewal(editable, body)))
}
