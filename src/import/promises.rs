//! Derives the promises: each effect of a request happens once for the first row that it stored.

use super::outline::{Outline, QueueKind};
use super::pass::{Act, CHANGED, PassStart};
use super::write::Writer;
use crate::sorting::{Inserting, Sorting};
use std::collections::BTreeMap;

/// A row, a message or a call to somebody outside.
struct DrawnEffect {
    pass: usize,
    /// Place in the diagram. Rows of a transaction come with its commit, and messages that it sends are about them.
    place: (u32, bool),
    relation: String,
    /// Number of the transaction within its pass.
    transaction: Option<usize>,
    /// The transaction that was open when this message was sent.
    sent_in: Option<usize>,
    /// Another pass takes it and does the work that counts.
    is_carrier: bool,
    /// Doing it again changes nothing.
    is_harmless: bool,
}

/// Writes the promises, one line each, with indented lines for the places where a cause can wait.
pub(super) fn promises(writer: &Writer<'_>) -> Vec<String> {
    let outline = writer.outline;
    let happens = passes_that_happen(outline);
    let roots: Vec<usize> = (0..outline.passes.len()).map(|pass| outline.root(pass)).collect();
    let polled: Vec<usize> = (0..outline.tables.len())
        .filter(|table| outline.tables[*table].is_polled)
        .collect();
    let mut lines = Vec::new();
    for root in (0..outline.passes.len()).filter(|pass| roots[*pass] == *pass) {
        let own: Vec<usize> = (0..outline.passes.len())
            .filter(|pass| happens[*pass] && roots[*pass] == root && !outline.is_instance(*pass))
            .collect();
        let replaced = replaced_statuses(writer, &own);
        // A row without a first status shows nothing if no worker ever takes it, so its last update needs a promise.
        let tables = replaced
            .iter()
            .map(|(table, _)| *table)
            .filter(|table| !begins_without_status(outline, &own, *table));
        let tables: Vec<usize> = tables.chain(polled.clone()).collect();
        let mut effects: Vec<DrawnEffect> = own.iter().flat_map(|pass| effects(writer, *pass, &tables)).collect();
        effects.arrange_by_key(|effect| effect.place);
        // A row that somebody works on is not lost: it waits for ever.
        let in_work = replaced
            .iter()
            .filter(|(table, status)| outline.tables[*table].working.as_deref() == Some(*status));
        let in_work: Vec<String> = in_work
            .map(|(table, status)| {
                let table = writer.table(*table);
                format!("  waiting in {table} where id = cause.id and status = '{status}'")
            })
            .collect();
        lines.extend(chain(writer, root, &effects, &in_work));
        let statuses = replaced
            .iter()
            .map(|(table, status)| format!("promise no {} where status = '{status}'", writer.table(*table)));
        lines.extend(statuses);
    }
    lines
}

fn begins_without_status(outline: &Outline, passes: &[usize], table: usize) -> bool {
    let mut steps = passes.iter().flat_map(|pass| &outline.passes[*pass].steps);
    !steps.any(|step| matches!(step.act, Act::Insert(own, Some(_)) if own == table))
}

/// The table of the rows that a job begins with, if they are there from the start.
fn due_rows(outline: &Outline, pass: usize) -> Option<usize> {
    match outline.passes[pass].steps.first()?.act {
        Act::Read(table) if !outline.tables[table].is_inserted => Some(table),
        _ => None,
    }
}

fn chain(writer: &Writer<'_>, root: usize, effects: &[DrawnEffect], in_work: &[String]) -> Vec<String> {
    let source = match writer.outline.passes[root].start {
        PassStart::Receive(queue) => Some(writer.queue(queue, Some(root))),
        PassStart::Poll(table) | PassStart::Follow(table) => Some(writer.table(table)),
        PassStart::Every => due_rows(writer.outline, root).map(|table| writer.table(table)),
        _ => None,
    };
    let Some(first) = effects.first() else {
        return Vec::new();
    };
    // A business row is a clearer cause than the outbox row of its transaction.
    let is_with_first = |effect: &&DrawnEffect| {
        effect.pass == first.pass && effect.transaction.is_some() && effect.transaction == first.transaction
    };
    let first = effects
        .iter()
        .find(|effect| is_with_first(effect) && !effect.is_carrier)
        .unwrap_or(first);
    let (cause, cause_pass) = match &source {
        Some(source) => (source, None),
        None => (&first.relation, Some(first.pass)),
    };
    let mut promised: Vec<&str> = vec![cause];
    let mut lines = Vec::new();
    for effect in effects
        .iter()
        .filter(|effect| !effect.is_carrier && (source.is_some() || !is_with_first(effect)))
    {
        if promised.contains(&&*effect.relation) {
            continue;
        }
        promised.push(&effect.relation);
        let is_single = effects.iter().filter(|other| other.relation == effect.relation).count() == 1;
        let count = if is_single && !effect.is_harmless {
            "one"
        } else {
            "at least one"
        };
        lines.push(format!(
            "promise {count} {} for each {cause} matching effect.id = cause.id",
            effect.relation
        ));
        lines.extend(waiting(writer, effect.pass, cause_pass));
        lines.extend(in_work.iter().cloned());
    }
    if lines.is_empty() && source.is_none() {
        lines.push(format!(
            "promise at most 1 {}",
            first.relation.split(".changes").next().unwrap_or_default()
        ));
    }
    lines
}

/// Tables whose rows begin with a status that a later step replaces. It must not remain.
fn replaced_statuses<'o>(writer: &Writer<'o>, passes: &[usize]) -> Vec<(usize, &'o str)> {
    let outline = writer.outline;
    let steps = || {
        passes
            .iter()
            .flat_map(|pass| outline.passes[*pass].steps_that_happen())
            .map(|(_, step)| &step.act)
    };
    let mut replaced: Vec<(usize, &str)> = Vec::new();
    for act in steps() {
        let (Act::Insert(table, Some(status)) | Act::Update(table, Some(status))) = act else {
            continue;
        };
        let own = &outline.tables[*table];
        let is_working = own.working.as_ref() == Some(status);
        let is_first = matches!(act, Act::Insert(..)) && !own.is_polled;
        let is_replaced = |act: &Act| matches!(act, Act::Update(own, Some(later)) if own == table && later != status);
        if steps().any(is_replaced) && (is_first || is_working) && !replaced.contains(&(*table, &**status)) {
            replaced.push((*table, status));
        }
    }
    replaced
}

/// The queues and tables between an effect and its cause.
fn waiting(writer: &Writer<'_>, effect: usize, cause: Option<usize>) -> Vec<String> {
    let outline = writer.outline;
    let mut lines = Vec::new();
    let mut next = Some(effect);
    while let Some(pass) = next.filter(|pass| Some(*pass) != cause && lines.len() < outline.passes.len()) {
        match outline.passes[pass].start {
            PassStart::Receive(queue) if outline.queues[queue].kind != QueueKind::Memory => {
                lines.push(format!(
                    "  waiting in {} where id = cause.id",
                    writer.queue(queue, Some(pass))
                ));
            }
            PassStart::Poll(table) => lines.push(format!(
                "  waiting in {} where id = cause.id and not sent",
                writer.table(table)
            )),
            _ => {}
        }
        next = outline.passes[pass].parent;
    }
    lines
}

/// Returns what a pass brings about. Updates of the tables `replaced` are promised by their status.
fn effects(writer: &Writer<'_>, pass: usize, replaced: &[usize]) -> Vec<DrawnEffect> {
    let outline = writer.outline;
    let mut effects: Vec<DrawnEffect> = Vec::new();
    let (mut transaction, mut is_open) = (0, false);
    for (number, step) in outline.passes[pass].steps_that_happen() {
        let (relation, is_carrier) = match &step.act {
            Act::Begin(_) => {
                (transaction, is_open) = (transaction + 1, true);
                continue;
            }
            Act::Commit(_) => {
                let own = effects
                    .iter_mut()
                    .filter(|effect| effect.transaction == Some(transaction));
                own.for_each(|effect| effect.place.0 = effect.place.0.max(step.line));
                let sent = effects.iter_mut().filter(|effect| effect.sent_in == Some(transaction));
                sent.for_each(|effect| effect.place = (effect.place.0.max(step.line), true));
                is_open = false;
                continue;
            }
            Act::Insert(table, _) => {
                let table_is = &outline.tables[*table];
                (
                    writer.table(*table),
                    table_is.is_inbox || table_is.is_outbox || table_is.is_polled,
                )
            }
            Act::Publish(queue) if outline.queues[*queue].kind != QueueKind::Memory => {
                (writer.queue(*queue, None), outline.has_effects_behind(*queue))
            }
            Act::CallOutside(party) => (writer.names[*party].clone(), false),
            // The status tells this update from those of other passes.
            Act::Update(table, status) if !replaced.contains(table) => {
                let (table, status) = (writer.table(*table), status.as_deref().unwrap_or(CHANGED));
                (
                    format!("{table}.changes where change = 'update' and status = '{status}'"),
                    false,
                )
            }
            Act::Delete(table) if !replaced.contains(table) => (
                format!("{}.changes where change = 'delete'", writer.table(*table)),
                false,
            ),
            _ => continue,
        };
        let part = writer
            .parts
            .get(&(pass, number))
            .map(|part| format!(" where part = {part}"));
        effects.push(DrawnEffect {
            pass,
            place: (step.line, false),
            sent_in: Some(transaction).filter(|_| is_open && matches!(step.act, Act::Publish(_))),
            relation: relation + part.as_deref().unwrap_or_default(),
            transaction: Some(transaction).filter(|_| is_open && outline.database(&step.act).is_some()),
            is_carrier,
            is_harmless: matches!(step.act, Act::Update(..) | Act::Delete(_)),
        });
    }
    effects
}

/// Numbers the rows of a table, and the calls of a party, that one message brings about several of. By pass and step.
pub(super) fn parts(outline: &Outline) -> BTreeMap<(usize, usize), usize> {
    let mut places: BTreeMap<(bool, usize), Vec<(usize, usize)>> = BTreeMap::new();
    let passes = outline.passes.iter().enumerate();
    for (pass, own) in passes.filter(|(pass, _)| !outline.is_instance(*pass)) {
        for (number, step) in own.steps_that_happen() {
            let key = match step.act {
                Act::Insert(table, _) if !outline.tables[table].is_outbox => (true, table),
                Act::CallOutside(party) => (false, party),
                _ => continue,
            };
            places.entry(key).or_default().push((pass, number));
        }
    }
    let several = places.into_values().filter(|places| places.len() > 1);
    several.flat_map(|places| places.into_iter().zip(1..)).inserted()
}

/// By pass: whether the run without a fault gets there.
fn passes_that_happen(outline: &Outline) -> Vec<bool> {
    let mut happens: Vec<bool> = Vec::new();
    for (index, pass) in outline.passes.iter().enumerate() {
        let starts = |act: &Act| match (act, &pass.start) {
            (Act::Call(callee), _) => *callee == index,
            (Act::Publish(queue), PassStart::Receive(own)) => queue == own,
            (Act::Insert(table, _), PassStart::Poll(own) | PassStart::Follow(own)) => table == own,
            _ => false,
        };
        let is_started = |parent: usize| {
            let steps = outline.passes[parent].steps_that_happen();
            happens.get(parent).copied().unwrap_or(true) && steps.iter().any(|(_, step)| starts(&step.act))
        };
        happens.push(pass.parent.is_none_or(is_started));
    }
    happens
}
