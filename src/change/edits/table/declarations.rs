//! Edits that change a few words of a declaration or of a request.

use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::{action, does, variable};
use crate::change::edits::switches::renewal;
use crate::language::outline::{Block, Body, Splice, Words};
use crate::model::program::design::StepFacts;
use crate::model::program::part::Part;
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

/// A full queue refuses a new message, where its product would drop the oldest one.
pub fn refuse_when_full(editable: &Editable<'_>) -> Vec<String> {
    let program = &editable.scenario.program;
    let queues = (0..).zip(&program.queues);
    let dropping =
        queues.filter(|(queue, schema)| schema.rules.capacity.is_some() && program.settings.queue(*queue).drops_oldest);
    let lines = dropping.filter_map(|(queue, _)| editable.declaration(Part::Queue(queue)));
    let unstated = lines.filter(|line| !line.words[2..].has("overflow"));
    editable.each(unstated.map(|line| editable.appended(&line.words, " overflow refused")))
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

/// Removes a clause of a queue or a `receive`, with the values behind its words.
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
    let pollers = editable.passes().filter(|block| block.polls());
    editable.each(pollers.filter_map(|poller| {
        // An update in an error handler, a count of attempts and a claim all belong to a row that is not processed yet.
        let mut writes = poller.steps.iter().filter(|step| step.is_usual && step.writes());
        let mark = writes
            .rfind(|step| step.targets().into_iter().any(is_limited))
            .filter(|step| step.marks())?;
        let words = action(editable.block_at(mark.line)?);
        let (table, head) = (
            &words[1..words.locate("set")?.start],
            &words[..words.locate("where")?.start],
        );
        Some((head.span(), format!("delete from {}", editable.code(table))))
    }))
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
