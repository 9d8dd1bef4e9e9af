//! A run as a story: one whole sentence for each event, with the name of its item, and the events that decide the run.
//!
//! A sentence says what the trace shows and gives no cause: causes belong to `verdict`. Must not depend on the page.

mod batches;
mod decisive;
mod messages;
mod steps;
mod wrong_total;

use crate::base::fact::EventId;
use crate::base::short_names::with_short_uuids;
use crate::base::texts::{self, Language};
use crate::engine::simulation::Trace;
use crate::engine::simulation::trace::{Ended, Event, EventKind};
use crate::judge::describe;
use crate::judge::journey::{Entry, ItemId, Journeys};
use crate::judge::verdict::{Assessment, Verdict};
use crate::model::program::{Fault, FindingKind, Relation};
use std::fmt;

pub(crate) use decisive::further_losses;
pub use decisive::{Breach, BreachKind, Decisive, breaches};
pub(crate) use wrong_total::steps_of_wrong_total;

/// Names that a sentence lists before it counts the rest.
const NAMES_MAX: usize = 3;

// A name inside a text of `locales`: START, its items, SEPARATOR, the name, END. Names have no control characters.
const START: char = '\u{1}';
const SEPARATOR: char = '\u{2}';
const END: char = '\u{3}';

/// A sentence in pieces, so that names can have the colour of their item.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    pub pieces: Vec<CaptionPiece>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CaptionPiece {
    pub text: String,
    /// The item that the piece names.
    pub item: Option<ItemId>,
}

impl fmt::Display for Caption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.pieces.iter().try_for_each(|piece| f.write_str(&piece.text))
    }
}

impl Caption {
    fn of(marked: &str) -> Caption {
        let piece = |part: &str| {
            let named = part.split_once(SEPARATOR);
            CaptionPiece {
                text: with_short_uuids(named.map_or(part, |(_, name)| name)),
                item: named.and_then(|(item, _)| item.parse().ok()).map(ItemId),
            }
        };
        let parts = marked.split([START, END]).filter(|part| !part.is_empty());
        Caption {
            pieces: parts.map(piece).collect(),
        }
    }
}

/// Tells the events of one run.
#[derive(Clone, Copy)]
pub struct Story<'a> {
    trace: &'a Trace,
    journeys: &'a Journeys,
    faults: &'a [Fault],
    language: Language,
}

impl<'a> Story<'a> {
    /// `faults` are those of the run.
    pub fn new(trace: &'a Trace, journeys: &'a Journeys, faults: &'a [Fault], language: Language) -> Story<'a> {
        Story {
            trace,
            journeys,
            faults,
            language,
        }
    }

    /// "The inbox already has n-9921, so Claims rolls back."
    pub fn sentence(&self, id: EventId) -> Caption {
        let Some(event) = self.trace.events.get(id as usize) else {
            return Caption::default();
        };
        let traced = || format!("{}.", describe::event_in(self.trace, event, self.faults, self.language));
        let general = || self.fault(event).unwrap_or_else(traced);
        let sentence = match &event.kind {
            EventKind::Crash { .. } if !self.journeys.of_event(id).is_empty() => {
                texts::story_crash_forgets(self.language, &general(), &self.items(id))
            }
            _ => self.step(id).or_else(|| self.message(id)).unwrap_or_else(general),
        };
        let sentence = self
            .journeys
            .uuid_names()
            .in_event(&sentence, &self.trace.program, self.language);
        Caption::of(&match self.batch_sentence(id) {
            Some(batch) => format!("{sentence} {batch}"),
            None => sentence,
        })
    }

    /// A crash, pause or outage in the words of its fault; a trace has the names of steps and parties.
    fn fault(&self, event: &Event) -> Option<String> {
        let index = match event.kind {
            EventKind::Up { party, .. } => {
                let party = describe::party(&self.trace.program, party, self.language);
                return Some(describe::with_capitals(&format!(
                    "{}.",
                    texts::event_up(self.language, &party)
                )));
            }
            EventKind::Crash { fault, .. } => fault?,
            EventKind::Pause { fault, .. } | EventKind::Down { fault, .. } | EventKind::Cut { fault, .. } => fault,
            _ => return None,
        };
        let (fault, language) = (self.faults.get(usize::from(index))?, self.language);
        let said = describe::fault(fault, &self.trace.program, language);
        match (fault, &event.kind) {
            (Fault::Crash(_, Some(time)), _) => {
                Some(texts::story_crash(language, &said, &texts::duration(*time, language)))
            }
            (Fault::Crash(_, None), _) => Some(texts::story_crash_for_good(language, &said)),
            (_, EventKind::Crash { .. }) => None,
            _ => Some(format!("{said}.")),
        }
    }

    /// The sentence before the first event.
    pub fn start(&self) -> Caption {
        Caption::of(texts::story_start(self.language))
    }

    /// The sentence after the last event: "The run has ended, and order 1001 never reached the queue events."
    pub fn end(&self, assessment: &Assessment, breaches: &[Breach]) -> Caption {
        let language = self.language;
        let worst = breaches.first().filter(|_| !assessment.findings.is_empty());
        Caption::of(&match worst.map(|breach| (breach, breach.kind)) {
            Some((breach, BreachKind::Missing)) if breach.finding == FindingKind::Lost => {
                let item = breach.items.first().map(|item| self.item(*item));
                texts::story_end_missing(
                    language,
                    &self.place(breach.relation),
                    &item.unwrap_or(breach.label.clone()),
                )
            }
            Some((breach, BreachKind::Left)) if breach.finding == FindingKind::Lost => texts::story_end_unchanged(
                language,
                &self.place(breach.relation),
                &self.label(&breach.label, &breach.items),
            ),
            Some((breach, BreachKind::Left)) => texts::story_end_left(
                language,
                &self.place(breach.relation),
                &self.label(&breach.label, &breach.items),
            ),
            Some((breach, BreachKind::Wrong))
                if breach.finding == FindingKind::Duplicate && is_over(self.trace, assessment) =>
            {
                let item = breach.items.first().map(|item| self.item(*item));
                texts::story_end_repeated(
                    language,
                    &self.place(breach.relation),
                    &item.unwrap_or(breach.label.clone()),
                )
            }
            _ if is_over(self.trace, assessment) => texts::story_end(language).to_owned(),
            _ => texts::story_stopped(language, &texts::duration(self.trace.ended_at, language)),
        })
    }

    /// A few words for an event that was refused, dropped or lost: "already there", "too late", "timed out (30 s)".
    pub fn refusal(&self, id: EventId) -> Option<String> {
        self.step_refusal(id).or_else(|| self.message_refusal(id))
    }

    fn who(&self, id: EventId) -> String {
        let instance = self.trace.events[id as usize].instance;
        instance
            .map(|instance| self.trace.program.instance_name(instance))
            .unwrap_or_default()
    }

    /// "outbox", "table orders", "queue events", "service bank": the sentences have the article.
    fn place(&self, relation: Relation) -> String {
        let name = self.trace.program.short_relation_name(relation);
        match relation.source() {
            Relation::Queue(_) => texts::story_queue(self.language, &name),
            Relation::Outside(_) => texts::story_outside(self.language, &name),
            _ => texts::story_table(self.language, name),
        }
    }

    /// "order 1003", with the key marked.
    fn item(&self, item: ItemId) -> String {
        let (name, key) = (
            self.journeys.name(item, self.language),
            &self.journeys.items()[item.0].key,
        );
        match name.strip_suffix(key.as_str()) {
            Some(noun) if self.journeys.needs_noun(item) => format!("{noun}{}", marked(key, &[item])),
            _ => marked(key, &[item]),
        }
    }

    /// "evt-1003", or "order 2" in place of a bare number.
    fn label(&self, label: &str, items: &[ItemId]) -> String {
        let is_bare_key = |item: &ItemId| self.journeys.items()[item.0].key == label && label.parse::<i64>().is_ok();
        match items {
            [item] if is_bare_key(item) || self.journeys.numbered(label, items).is_some() => self.item(*item),
            _ => marked(label, items),
        }
    }

    /// The items of an event; empty without any.
    fn items(&self, id: EventId) -> String {
        self.list(self.journeys.of_event(id).iter().map(|item| self.item(*item)))
    }

    fn entries(&self, entries: &[Entry], id: EventId) -> String {
        let name = |entry: &Entry| self.label(self.journeys.label(*entry), self.journeys.of_entry_at(*entry, Some(id)));
        self.list(entries.iter().map(name))
    }

    fn list(&self, names: impl ExactSizeIterator<Item = String>) -> String {
        let count = names.len();
        let mut names: Vec<String> = names
            .take(if count > NAMES_MAX { NAMES_MAX - 1 } else { count })
            .collect();
        let last = match count - names.len() {
            0 => names.pop().unwrap_or_default(),
            more => texts::story_more(self.language, &more),
        };
        match names.is_empty() {
            true => last,
            false => texts::list_and(self.language, &names.join(", "), &last),
        }
    }
}

/// True if a run came to rest, or has its verdict at an end that was chosen for its timers. The reader has set no `until` then.
pub(crate) fn is_over(trace: &Trace, assessment: &Assessment) -> bool {
    match (trace.ended, &trace.program.settings.end_by_timers) {
        (Ended::Rest, _) => true,
        (Ended::Until, Some(timers)) => timers.too_slow().is_none() && assessment.verdict != Verdict::Unknown,
        _ => false,
    }
}

fn marked(name: &str, items: &[ItemId]) -> String {
    match items.first() {
        Some(item) => format!("{START}{}{SEPARATOR}{name}{END}", item.0),
        None => name.to_owned(),
    }
}
