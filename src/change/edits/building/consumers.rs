//! The additions to a queue: a consumer, another service with its own copy, another instance of its consumer.

use super::draft::{AdditionKind, Draft, Proposal};
use super::item::{Item, ItemKey};
use super::places::places;
use super::promises::{head, promises, with_head};
use super::{names, topics};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::switches::{self, SwitchKind};
use crate::change::edits::writing::declaring::{MESSAGE, NewReceiver};
use crate::language::edit::insert_promise;
use crate::language::outline::{Block, Outline, Splice, Word, Words};
use crate::language::parse_if_valid;
use crate::model::program::{Program, PromiseKind, Relation, Service, TriggerKind};

pub(super) fn proposals(editable: &Editable<'_>, queue: u16) -> Vec<Proposal> {
    let receivers = receivers(&editable.scenario.program, queue);
    if receivers.is_empty() {
        return vec![Proposal::new(
            AdditionKind::Consumer,
            "",
            first_consumer(editable, queue),
        )];
    }
    let copy = Proposal::new(AdditionKind::OwnCopy, "", own_copy(editable, queue).unwrap_or_default());
    let instances = receivers.into_iter().map(|service| {
        let drafts = Vec::from_iter(another_instance(editable, service));
        Proposal::new(AdditionKind::Instance, &service.name, drafts)
    });
    std::iter::once(copy).chain(instances).collect()
}

pub(super) fn receivers(program: &Program, queue: u16) -> Vec<&Service> {
    let receives = |service: &&Service| {
        let mut triggers = service.triggers.iter();
        triggers.any(|trigger| matches!(trigger.kind, TriggerKind::Receive { queue: own, .. } if own == queue))
    };
    program.services.iter().filter(receives).collect()
}

/// The promise of one message in this queue for each item.
pub(super) fn promise_of_queue<'d>(editable: &'d Editable<'d>, queue: u16) -> Option<(&'d Block<'d>, Item)> {
    promises(editable).find_map(|(block, promise)| match &promise.kind {
        PromiseKind::Each { effect, .. } if effect.relation == Relation::Queue(queue) && effect.filter.is_none() => {
            Some((block, Item::of_promise(editable, block, promise)?))
        }
        _ => None,
    })
}

/// The keys by which a new consumer can name its items, each with the expression that reads it from a message. That of the queue's promise
/// comes first, then the best one of each item. The messages themselves are the last item.
fn values(editable: &Editable<'_>, queue: u16) -> Vec<(String, ItemKey)> {
    let (relation, promised) = (Relation::Queue(queue), promise_of_queue(editable, queue));
    let of_promise = promised
        .as_ref()
        .and_then(|(promise, item)| promised_value(editable, promise, item));
    let mut values = Vec::from_iter(of_promise);
    let items = promised.map(|(_, item)| item).into_iter().chain(Item::all(editable));
    for item in items.chain(Item::each_of(editable, relation)) {
        let best = item.keys_in(editable, relation).into_iter().next();
        let value = best.map(|key| (key.value_in(MESSAGE), key));
        values.extend(value.filter(|value| !values.contains(value)));
    }
    values
}

/// The `x` of a promise with `matching x = cause.id`. It may be any expression, such as `split_part(effect.body, ':', 2)`.
fn promised_value(editable: &Editable<'_>, promise: &Block<'_>, item: &Item) -> Option<(String, ItemKey)> {
    let words = head(promise);
    let sides = Vec::from_iter(words.behind("matching")?.split(|word| word.is("=")));
    let is_column_of_cause = |side: &[Word<'_>]| side.len() == 3 && side.begins("cause .");
    let value = match sides[..] {
        [value, key] | [key, value] if is_column_of_cause(key) && !value.has("cause .") => value,
        _ => return None,
    };
    let key = item.keys_in(editable, item.relation).into_iter().next()?;
    Some((with_message_renamed(&editable.code(value), "effect")?, key))
}

/// The promise of its rows takes the place of that of the queue.
fn first_consumer(editable: &Editable<'_>, queue: u16) -> Vec<Draft> {
    let promised = promise_of_queue(editable, queue);
    let name = &editable.scenario.program.queues[usize::from(queue)].name;
    let draft = |(value, key): &(String, ItemKey)| {
        let replaced = promised.as_ref().filter(|(_, item)| *item == key.item);
        let replaced = replaced.map(|(promise, _)| *promise);
        with_consumer(editable, name, (key, value), Vec::new(), replaced)
    };
    let mut drafts = Vec::from_iter(values(editable, queue).iter().filter_map(draft));
    drafts.dedup();
    drafts
}

/// On a log the new service is another group. Else it gets a queue of its own, behind a topic.
fn own_copy(editable: &Editable<'_>, queue: u16) -> Option<Vec<Draft>> {
    let program = &editable.scenario.program;
    let schema = &program.queues[usize::from(queue)];
    let (name, splices) = if schema.rules.partitions.is_some() {
        (schema.name.to_string(), Vec::new())
    } else if topics::topic_of(program, queue).is_some() {
        topics::with_further_queue(editable, queue, &names::consumer(editable).0)?
    } else {
        let text = topics::with_topic(editable, queue, &receivers(program, queue).first()?.name)?;
        let scenario = parse_if_valid(&text)?;
        topics::topic_of(&scenario.program, queue)?;
        return own_copy(&Editable::new(&text, &scenario), queue);
    };
    let values = [values_of_receivers(editable, queue), values(editable, queue)].concat();
    let draft = |(value, key): &(String, ItemKey)| with_consumer(editable, &name, (key, value), splices.clone(), None);
    let mut drafts = Vec::from_iter(values.iter().filter_map(draft));
    drafts.dedup();
    Some(drafts)
}

/// The expressions by which the present receivers take an item out of a message, such as a field of its JSON.
fn values_of_receivers(editable: &Editable<'_>, queue: u16) -> Vec<(String, ItemKey)> {
    let receives = |trigger: &&Block<'_>| {
        let kind = editable.facts_of(trigger).map(|facts| facts.kind);
        matches!(kind, Some(TriggerKind::Receive { queue: own, .. }) if *own == queue)
    };
    let mut values = Vec::new();
    for trigger in editable.members("service", "receive").filter(receives) {
        let Some([message, ..]) = trigger.words.behind("as") else {
            continue;
        };
        for place in places(editable, &[trigger]) {
            let value = place
                .anchors
                .first()
                .map(|anchor| with_message_renamed(&anchor.value, message.text));
            values.extend(value.flatten().map(|value| (value, place.key)));
        }
    }
    values
}

/// `None` if the expression does not read the message.
fn with_message_renamed(value: &str, message: &str) -> Option<String> {
    let outline = Outline::new(value);
    let pairs = outline.blocks.first()?.words.windows(2);
    let uses = pairs.filter(|pair| pair[0].text == message && pair[1].is("."));
    let splices = Vec::from_iter(uses.map(|pair| (pair[0].span(), MESSAGE.to_owned())));
    (!splices.is_empty()).then(|| outline.spliced(splices))
}

/// `value` is the key of the item, as an expression of the program.
fn with_consumer(
    editable: &Editable<'_>,
    queue: &str,
    (key, value): (&ItemKey, &str),
    mut splices: Vec<Splice>,
    replaced: Option<&Block<'_>>,
) -> Option<Draft> {
    let (service, table) = names::consumer(editable);
    let database = names::database_of(editable, &service);
    let receiver = NewReceiver {
        service: &service,
        database: &database,
        tables: &[&key.table(&table)],
        queue,
        pass: &[&key.insert(&table, value), &format!("ack {MESSAGE}")],
    };
    splices.extend(receiver.splices(editable)?);
    let promise = key.promise(&format!("{database}.{table}"));
    let text = match replaced {
        Some(replaced) => editable.spliced([splices, with_head(editable, replaced, promise)].concat()),
        None => insert_promise(&editable.spliced(splices), &promise),
    };
    Some(Draft {
        text,
        new_part: Some(format!("service:{service}")),
        replaces_promise: replaced.is_some(),
    })
}

fn another_instance(editable: &Editable<'_>, service: &Service) -> Option<Draft> {
    let key = format!("{}:{}", SwitchKind::Instances.name(), service.name);
    let count = (service.instances + 1).to_string();
    Some(Draft {
        text: switches::with_choice(editable.text, editable.scenario, (&key, &count))?,
        new_part: None,
        replaces_promise: false,
    })
}
