//! Edits of the `key` and the `id` of messages.

use crate::base::value::Value;
use crate::change::edits::reading::editable::{Editable, name_before_columns};
use crate::change::edits::reading::requests::publishes;
use crate::change::edits::reading::words::{action, does, name, resolved};
use crate::change::edits::writing::work_ids::{id_of_request, is_alone};
use crate::language::outline::{Block, Body, Splice, Word, Words};
use crate::model::program::product::Clause;
use crate::model::program::value_flow::WorkIds;
use crate::model::program::{CAUSE, OWN, Promise, PromiseKind, Relation};

/// Makes an id from a `publish`, its fields and its old id.
type NewId<'f> = dyn Fn(&Block<'_>, &[Word<'_>], String) -> Option<String> + 'f;

/// The value of a field of a message or a call.
pub(super) fn field<'w>(fields: &'w [Word<'w>], name: &str) -> Option<&'w [Word<'w>]> {
    fields.items().into_iter().find(|item| item[0].is(name))?.get(2..)
}

/// Messages get the key by which a promise orders them, and a queue without partitions has one message of each key in flight.
pub fn group_by_key(editable: &Editable<'_>) -> Vec<String> {
    let ordered_by = editable.scenario.promises.iter().find_map(ordering_key);
    let grouped = editable.queues().flat_map(|(block, queue)| {
        let sent = Vec::from_iter(publishes(editable, block.name()).into_iter().map(|(_, fields)| fields));
        let keyed = |fields: &&[Word<'_>]| {
            let value = editable
                .code(field(fields, ordered_by?).or_else(|| field(fields, field_stored_in(editable, ordered_by?)?))?);
            Some(match field(fields, "key") {
                Some(key) => (key.span(), value),
                None => editable.appended(fields, &format!(", key = {value}")),
            })
        };
        let is_ungrouped = !queue.rules.grouped && queue.rules.partitions.is_none();
        let group = is_ungrouped.then(|| editable.appended(&block.words, " grouped"));
        let rekeyed = Vec::from_iter(sent.iter().filter_map(keyed));
        // The keys that the messages have may be the right ones, although the promise names a column like another field.
        let has_key = sent.iter().any(|fields| field(fields, "key").is_some());
        let variants = [has_key.then(Vec::new), Some(rekeyed).filter(|own| !own.is_empty())];
        let with_group = move |own: Vec<Splice>| Vec::from_iter(own.into_iter().chain(group.clone()));
        variants.into_iter().flatten().map(with_group)
    });
    editable.texts(grouped.filter(|splices| !splices.is_empty()))
}

/// Each message that its product refuses without a `key` gets one: the field by which a promise orders it, or else an id.
pub fn message_group(editable: &Editable<'_>) -> Vec<String> {
    let scenario = editable.scenario;
    let ordered_by = scenario.promises.iter().find_map(ordering_key);
    let is_refused = |line: &&Block<'_>| {
        let mut notes = scenario.notes.iter();
        notes.any(|note| note.clause == Clause::PublishWithoutKey && note.line == line.line)
    };
    let keyed = |line: &Block<'_>| {
        let fields = action(line).inside()?;
        let items = fields.items();
        let all = items.iter().map(|item| item[0].text);
        let ids = all.clone().filter(|name| name.ends_with("_id"));
        let mut names = ordered_by.into_iter().chain(ids).chain(["id"]).chain(all);
        let value = editable.code(names.find_map(|name| field(fields, name))?);
        Some(editable.appended(fields, &format!(", key = {value}")))
    };
    let splices = Vec::from_iter(editable.service_blocks().filter(is_refused).filter_map(keyed));
    editable.texts((!splices.is_empty()).then_some(splices))
}

/// The field of a message that an insert writes into a column of this name.
fn field_stored_in<'e>(editable: &'e Editable<'e>, column: &str) -> Option<&'e str> {
    let lines = Vec::from_iter(editable.service_blocks());
    lines.iter().filter(|line| does(line, &["insert"])).find_map(|line| {
        let insert = action(line);
        let position = insert.inside()?.items().iter().position(|item| item.begins(column))?;
        let value = *insert.behind("values")?.inside()?.items().get(position)?;
        Some(resolved(value, &lines).behind(".")?.first()?.text)
    })
}

/// The field whose messages must stay in order for a promise to hold.
fn ordering_key(promise: &Promise) -> Option<&str> {
    let fields = match &promise.kind {
        PromiseKind::InOrder { per, .. } => per.as_ref()?.fields_of(OWN),
        PromiseKind::Agree { matching, .. } => matching.fields_of(CAUSE),
        _ => return None,
    };
    Some(fields.last()?)
}

/// Different messages that share an id get ids of their own: new ones, or with the name of their sender or the key of their cause.
pub fn own_id(editable: &Editable<'_>) -> Vec<String> {
    let mut changes = Vec::from_iter(editable.bodies().iter().filter_map(|body| id_of_retry(editable, body)));
    for (number, queue) in (0..).zip(&editable.scenario.program.queues) {
        let rows = Vec::from_iter(
            editable
                .end()
                .facts(Relation::Queue(number))
                .iter()
                .map(|fact| &fact.row),
        );
        let shared = rows.iter().enumerate().find_map(|(index, row)| {
            let id = row.get("id").filter(|id| **id != Value::Null)?;
            Some((
                *row,
                *rows[..index]
                    .iter()
                    .find(|other| other.get("id") == Some(id) && *other != row)?,
            ))
        });
        let Some((one, other)) = shared else { continue };
        let differing = one.fields().filter(|(name, value)| other.get(name) != Some(value));
        let ids = WorkIds::of(editable.scenario);
        let keys = differing.filter(|(name, _)| ids.are_in_fields(Relation::Queue(number), &[(*name).clone()]));
        changes.extend(other_ids(
            editable,
            &queue.name,
            &Vec::from_iter(keys.map(|(name, _)| &**name)),
        ));
    }
    editable.texts(changes)
}

/// The ways to give each `publish` to a queue another id. `keys` are the fields that identify the work.
fn other_ids(editable: &Editable<'_>, queue: &str, keys: &[&str]) -> Vec<Vec<Splice>> {
    let sent = publishes(editable, queue);
    let lines = Vec::from_iter(sent.iter().map(|(line, _)| *line));
    let with_id = |id: &NewId<'_>| -> Option<Vec<Splice>> {
        let new = sent.iter().map(|(line, fields)| {
            let old = field(fields, "id")?;
            Some((old.span(), id(line, fields, editable.code(old))?))
        });
        new.collect()
    };
    let sender = |line: &Block<'_>| Some(editable.path_to(line.line).first()?.name());

    let mut changes = Vec::new();
    if lines.iter().any(|line| sender(line) != sender(lines[0])) {
        changes.push(with_id(&|line, _, old| Some(format!("'{}-' || {old}", sender(line)?))));
    }
    for key in keys {
        changes.push(with_id(&|_, fields, old| {
            Some(format!("{old} || '-' || {}", editable.code(field(fields, key)?)))
        }));
    }
    changes.push(with_id(&|line, _, old| {
        let id = id_of_request(editable, line, is_alone(editable, line, &lines))?;
        Some(format!("{old} || '-' || {id}"))
    }));
    changes.push(with_id(&|_, _, _| Some("fresh('message')".to_owned())));
    changes.into_iter().flatten().collect()
}

/// A receiver sends its message to its own queue again, which would drop that retry by its id.
fn id_of_retry(editable: &Editable<'_>, body: &Body<'_>) -> Option<Vec<Splice>> {
    let queue = name(editable.trigger_of(body.trigger)?.words.behind("receive")?)?;
    editable
        .queues()
        .find(|(block, own)| block.name() == queue && own.rules.dedupe.is_some())?;
    let mut requests = body.statements.iter().map(|own| own.request());
    let retry = requests.find(|own| own.begins("publish") && name_before_columns(own) == Some(queue))?;
    let id = field(retry.inside()?, "id").filter(|id| id.len() == 3 && id.has(". id"))?;
    Some(vec![(id.span(), "fresh('retry')".to_owned())])
}
