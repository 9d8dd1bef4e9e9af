//! The part of a run that a cause may speak of: its item, the items that it names, and what belongs to no item.

use crashpoint::base::texts::Language;
use crashpoint::base::value::{Row, Value};
use crashpoint::engine::simulation::trace::{EventKind, StepOutcome};
use crashpoint::engine::simulation::{Pass, PassOutcome, Trace};
use crashpoint::judge::journey::{Entry, ItemId, Journeys};
use crashpoint::judge::verdict::{Finding, FindingDetails};
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::Relation;

/// Words by which a cause turns to the item in front of its own.
const IN_FRONT: [&str; 2] = ["item waits behind", "is missing before it"];

pub struct ItemScope<'a> {
    journeys: &'a Journeys,
    trace: &'a Trace,
    finding: &'a Finding,
    items: Vec<ItemId>,
}

impl<'a> ItemScope<'a> {
    /// `None` if the finding is about no single item, like a wrong sum, or if the cause tells the fate of the item in front of it.
    pub fn of(finding: &'a Finding, said: &str, journeys: &'a Journeys, trace: &'a Trace) -> Option<ItemScope<'a>> {
        let mut subjects = vec![&finding.subject];
        match &finding.details {
            FindingDetails::Sequence { late, overtaker, .. } => subjects.extend([late, overtaker]),
            FindingDetails::Pairing { .. } | FindingDetails::Left(_) => {}
            _ => return None,
        }
        let entries = subjects
            .iter()
            .filter_map(|own| Some((journeys.entry_of(own, trace)?, own.made)));
        let mut items = Vec::from_iter(
            entries
                .flat_map(|(entry, made)| journeys.of_entry_at(entry, made))
                .copied(),
        );
        (!items.is_empty() && !IN_FRONT.iter().any(|words| said.contains(words))).then_some(())?;
        let is_named = |item: &ItemId| {
            let name = journeys.name(*item, Language::En).to_lowercase();
            let said = said.to_lowercase();
            said.split(&name)
                .skip(1)
                .any(|rest| !rest.starts_with(char::is_alphanumeric))
        };
        items.extend((0..journeys.items().len()).map(ItemId).filter(is_named));
        Some(ItemScope {
            journeys,
            trace,
            finding,
            items,
        })
    }

    /// Only items of the same kind are rivals: a message may stand for all the rows that it is about.
    fn admits(&self, items: &[ItemId]) -> bool {
        let kind = |item: &ItemId| self.journeys.items()[item.0].relation;
        let is_rival = |item: &ItemId| self.items.iter().any(|own| kind(own) == kind(item));
        !items.iter().any(is_rival) || items.iter().any(|item| self.items.contains(item))
    }

    /// A step also belongs to the item if it sends the key of that. One that sends no key, finds no row, or is refused by a row belongs to any.
    pub fn has_event(&self, id: u32) -> bool {
        let sent = self.trace.history().step(id).and_then(|step| step.sent.as_ref());
        let is_open = match &self.trace.events[id as usize].kind {
            EventKind::Step {
                outcome: StepOutcome::Failed(failure),
                ..
            } => failure.class == ErrorClass::Duplicate,
            EventKind::Step { outcome, .. } => *outcome == StepOutcome::Rows(0),
            _ => false,
        };
        let is_key = |value: &Value| self.journeys.items().iter().any(|item| item.key == value.to_string());
        // A message that goes on with the one in hand, such as the next page, belongs to all items of its pass. So does the last step of a
        // receiver, which answers that message.
        let pass = self
            .trace
            .history()
            .pass_of(id)
            .map(|own| &self.trace.history().passes[own]);
        let continues = pass.is_some_and(|pass| {
            let in_hand = pass.message.and_then(|(queue, identity)| {
                self.journeys.row(
                    Entry {
                        relation: Relation::Queue(queue),
                        identity,
                    },
                    Some(id),
                )
            });
            let is_same = |(old, new): (&Row, &Row)| new.get("id").is_some() && old.get("id") == new.get("id");
            let is_answer =
                in_hand.is_some() && pass.steps.last() == Some(&id) && sent.is_none() && pass.end == PassOutcome::Done;
            (is_answer || in_hand.zip(sent).is_some_and(is_same)) && self.has_pass(pass)
        });
        is_open
            || continues
            || sent.is_some_and(|row| !row.values().iter().any(is_key))
            || self.admits(self.journeys.of_event(id))
            || sent.is_some_and(|row| row.values().iter().any(|value| self.finding.is_about(value)))
    }

    /// Several changes of one row are several items, and the row belongs to each.
    pub fn has_entry(&self, entry: Entry) -> bool {
        self.admits(self.journeys.of_entry(entry))
            || self.journeys.entry_of(&self.finding.subject, self.trace) == Some(entry)
    }

    pub fn has_pass(&self, pass: &Pass) -> bool {
        let events = pass.steps.iter().copied().chain(pass.message.and(pass.began_by));
        self.admits(&Vec::from_iter(
            events.flat_map(|id| self.journeys.of_event(id)).copied(),
        ))
    }
}
