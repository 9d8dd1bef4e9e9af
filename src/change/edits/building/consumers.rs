//! The additions to a queue: a consumer, another service with its own copy, another instance of its consumer.

use super::draft::{AdditionKind, Draft, Proposal};
use super::item::{Item, ItemKey};
use super::places::places;
use super::promises::{head, promises, with_head};
use super::refusal::Refusal;
use super::{names, topics};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::switches::{self, SwitchKind};
use crate::change::edits::writing::declaring::{MESSAGE, new_service};
use crate::language::edit::insert_promise;
use crate::language::outline::{Block, Outline, Word, Words};
use crate::model::program::part::Part;
use crate::model::program::{Program, PromiseKind, Relation, Service, TriggerKind};

pub(super) fn proposals(editable: &Editable<'_>, queue: u16) -> Vec<Proposal> {
    let receivers = receivers(&editable.scenario.program, queue);
    if receivers.is_empty() {
        return vec![Proposal::new(AdditionKind::Consumer, first_consumer(editable, queue))];
    }
    let copy = Proposal::new(AdditionKind::OwnCopy, own_copy(editable, queue).unwrap_or_default());
    let instances = receivers.into_iter().map(|(number, service)| {
        let drafts = Vec::from_iter(another_instance(editable, service));
        Proposal::new(AdditionKind::Instance, drafts).with(Part::Service(number))
    });
    std::iter::once(copy).chain(instances).collect()
}

fn receivers(program: &Program, queue: u16) -> Vec<(u16, &Service)> {
    let receives = |(_, service): &(u16, &Service)| {
        let mut triggers = service.triggers.iter();
        triggers.any(|trigger| matches!(trigger.kind, TriggerKind::Receive { queue: own, .. } if own == queue))
    };
    (0..).zip(&program.services).filter(receives).collect()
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
        values.extend(best_value(editable, &item, queue).filter(|value| !values.contains(value)));
    }
    values
}

fn best_value(editable: &Editable<'_>, item: &Item, queue: u16) -> Option<(String, ItemKey)> {
    let key = item.keys_in(editable, Relation::Queue(queue)).into_iter().next()?;
    Some((key.value_in(MESSAGE), key))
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
        with_consumer(editable, (&names::consumer(editable), name), (key, value), replaced)
    };
    let mut drafts = Vec::from_iter(values(editable, queue).iter().filter_map(draft));
    drafts.dedup();
    drafts
}

/// Returns the text in which a further service can get every message of a queue, and the name of the queue that it must read.
/// On a log it is another group. Else, if the queue has a receiver, it gets a queue of its own behind a topic.
pub(super) fn with_queue_for(editable: &Editable<'_>, queue: u16, service: &str) -> Option<(String, String)> {
    let program = &editable.scenario.program;
    let schema = &program.queues[usize::from(queue)];
    let receivers = receivers(program, queue);
    let Some((_, first)) = receivers.first().filter(|_| schema.rules.partitions.is_none()) else {
        return Some((editable.text.to_owned(), schema.name.to_string()));
    };
    let text = match topics::topic_of(program, queue) {
        Some(_) => editable.text.to_owned(),
        None => topics::with_topic(editable, queue, &first.name)?,
    };
    editable.then(&text, |now| {
        let (name, splices) = topics::with_further_queue(now, queue, service)?;
        Some((now.spliced(splices), name))
    })
}

fn own_copy(editable: &Editable<'_>, queue: u16) -> Option<Vec<Draft>> {
    let (text, name) = with_queue_for(editable, queue, &names::consumer(editable).0)?;
    editable.then(&text, |now| {
        let refusal = Refusal::of(now).filter(|refusal| refusal.queues(now).contains(&queue));
        let values = match refusal {
            Some(refusal) => Vec::from_iter(refusal.messages(now).and_then(|item| best_value(now, &item, queue))),
            None => [values_of_receivers(now, queue), values(now, queue)].concat(),
        };
        let names = names::consumer(editable);
        let mut drafts = Vec::from_iter(
            values
                .iter()
                .filter_map(|(value, key)| with_consumer(now, (&names, &name), (key, value), None)),
        );
        drafts.dedup();
        Some(drafts)
    })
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

/// `value` is the key of the item, as an expression of the program. The names are those of the service, its table and its queue.
fn with_consumer(
    editable: &Editable<'_>,
    ((service, table), queue): (&(String, String), &str),
    (key, value): (&ItemKey, &str),
    replaced: Option<&Block<'_>>,
) -> Option<Draft> {
    let database = names::database_of(editable, service);
    let trigger = format!(
        "receive {queue} as {MESSAGE}\n  {}\n  ack {MESSAGE}",
        key.insert(table, value)
    );
    let splices = new_service(editable, service, (&database, &[&key.table(table)]), &trigger)?;
    let promise = key.promise(&format!("{database}.{table}"));
    let text = match replaced {
        Some(replaced) => editable.spliced([splices, with_head(editable, replaced, promise)].concat()),
        None => insert_promise(&editable.spliced(splices), &promise),
    };
    Some(Draft {
        replaces_promise: replaced.is_some(),
        ..Draft::new(text, Some(format!("service:{service}")))
    })
}

fn another_instance(editable: &Editable<'_>, service: &Service) -> Option<Draft> {
    let key = format!("{}:{}", SwitchKind::Instances.name(), service.name);
    let count = (service.instances + 1).to_string();
    let text = switches::with_choice(editable.text, editable.scenario, (&key, &count))?;
    Some(Draft::new(text, None))
}
