//! Changes of a promise. They are never part of a repair, and their offer says what it no longer promises.

use crate::base::value::Name;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::message_ids::identity;
use crate::change::edits::writing::declaring::NewReceiver;
use crate::change::edits::writing::inbox_lines::{INBOX_COLUMNS, inbox_insert};
use crate::change::edits::writing::waiting::{of_own_row, with_waiting};
use crate::language::outline::{Block, Splice, Words};
use crate::model::program::{EffectCount, FindingKind, Promise, PromiseKind, Relation, Scenario, TriggerKind};

/// The two weaker promises for cases where exactly-once cannot be reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weaker {
    AtLeastOne,
    AtMostOne,
}

impl Weaker {
    /// The finding that it accepts.
    pub fn accepts(self) -> FindingKind {
        match self {
            Weaker::AtLeastOne => FindingKind::Duplicate,
            Weaker::AtMostOne => FindingKind::Lost,
        }
    }

    /// Its name among the edits of an offer.
    pub fn name(self) -> &'static str {
        match self {
            Weaker::AtLeastOne => "perhaps-twice",
            Weaker::AtMostOne => "perhaps-never",
        }
    }
}

/// The effect of a promise of exactly one.
fn exactly_one(promise: &Promise) -> Option<Relation> {
    match &promise.kind {
        PromiseKind::Each {
            count: EffectCount::One,
            effect,
            ..
        } => Some(effect.relation),
        _ => None,
    }
}

/// Returns the outside party if this promise wants exactly one effect there, excuses only refused items, and the party has no idempotency key.
pub fn exactly_once_at(scenario: &Scenario, promise: usize) -> Option<&Name> {
    let is_strict = |own: &&Promise| own.unless.is_empty() || own.excusing_status(&scenario.program).is_some();
    let promise = scenario.promises.get(promise).filter(is_strict)?;
    let Relation::Outside(index) = exactly_one(promise)? else {
        return None;
    };
    let record = &scenario.program.outsides.get(usize::from(index))?.record;
    record.uniques.is_empty().then_some(&record.name)
}

/// True if this promise wants exactly one message in a queue that no service receives from.
pub fn is_once_in_unread_queue(scenario: &Scenario, promise: usize) -> bool {
    let Some(Relation::Queue(index)) = scenario.promises.get(promise).and_then(exactly_one) else {
        return false;
    };
    let mut triggers = scenario.program.services.iter().flat_map(|service| &service.triggers);
    !triggers.any(|trigger| matches!(trigger.kind, TriggerKind::Receive { queue, .. } if queue == index))
}

/// The text in which these promises of exactly one effect are weaker.
pub fn weakened(editable: &Editable<'_>, promises: &[usize], weaker: Weaker) -> String {
    let words = match weaker {
        Weaker::AtLeastOne => "at least one",
        Weaker::AtMostOne => "at most one",
    };
    let mut splices = Vec::new();
    for block in promises
        .iter()
        .filter_map(|index| editable.declared("promise").nth(*index))
    {
        splices.extend(block.words.get(1).map(|count| (count.span(), words.to_owned())));
        splices.extend(without_sentences(editable, block));
        // A missing effect needs no excuse any more.
        let excuses = block
            .children
            .iter()
            .filter(|child| weaker == Weaker::AtMostOne && child.is("unless"));
        splices.extend(excuses.map(|excuse| (editable.lines(excuse), String::new())));
    }
    editable.spliced(splices)
}

/// Removes the sentences of a promise, because they would be false after the change.
pub(in crate::change::edits) fn without_sentences(editable: &Editable<'_>, promise: &Block<'_>) -> Vec<Splice> {
    let sentences = promise.sentences();
    sentences
        .map(|sentence| (editable.lines(sentence), String::new()))
        .collect()
}

/// Adds a receiver with an inbox to a queue that has none, and promises its work in place of the messages.
pub fn receiver_with_inbox(editable: &Editable<'_>) -> Vec<String> {
    let promises = editable.declared("promise").enumerate();
    let unread = promises.filter(|(index, _)| is_once_in_unread_queue(editable.scenario, *index));
    editable.texts(unread.filter_map(|(_, block)| with_receiver(editable, block)))
}

fn with_receiver(editable: &Editable<'_>, promise: &Block<'_>) -> Option<Vec<Splice>> {
    let set = &promise.words[2..promise.words.locate("for each")?.start];
    let [_, _, queue] = set else { return None };
    let matching = promise.words.behind("matching")?;
    let mut fields: Vec<&str> = Vec::new();
    for field in matching.windows(3).filter(|words| words.begins("effect .")) {
        fields.extend(Some(field[2].text).filter(|field| !fields.contains(field)));
    }
    let listed = |each: &dyn Fn(&str) -> String| fields.iter().map(|field| each(field)).collect::<Vec<_>>().join(", ");
    let (database, service) = (editable.unused("receiver"), editable.unused("Receiver"));
    let columns = listed(&|field| format!("{field} {}", editable.field_type(queue.text, field)));
    let key = format!("m.{}", identity(editable, queue.text));
    let pass = [
        "begin",
        &inbox_insert("inbox", &service, &key),
        "on duplicate\n      rollback\n      ack m\n      done",
        &format!(
            "insert into effects ({}) values ({})",
            fields.join(", "),
            listed(&|field| format!(":m.{field}"))
        ),
        "commit",
        "ack m",
    ];
    let receiver = NewReceiver {
        service: &service,
        database: &database,
        tables: &[
            &format!("table inbox {INBOX_COLUMNS}"),
            &format!("table effects ({columns})"),
        ],
        queue: queue.text,
        pass: &pass,
    };
    let waiting = format!(
        "waiting in {} where {}",
        editable.code(set),
        of_own_row(editable, matching)
    );
    let mut splices = receiver.splices(editable)?;
    splices.push((set.span(), format!("{database}.effects")));
    splices.push(with_waiting(editable, promise, &waiting)?);
    splices.extend(without_sentences(editable, promise));
    Some(splices)
}
