//! The contents of a table, a queue or an outside party at the play head.

use super::PicturedRun;
use super::scene::{Contents, Line, Look, Now, Remark};
use crate::base::fact::EventId;
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, rough_duration};
use crate::base::value::{Millis, Row};
use crate::engine::broker::{InFlight, Message};
use crate::engine::simulation::Lineage;
use crate::engine::simulation::trace::EventKind;
use crate::export::queue_state::{MessagePlace, PlacedMessage, QueuePlace, is_abandoned, placed_messages};
use crate::judge::journey::{Entry, HopKind};
use crate::judge::story::BreachKind;
use crate::model::program::{Relation, Request};

/// Lines of one relation that a scene keeps: a screen reader gets more than the picture has room for.
const LINES_MAX: usize = 8;

/// Partitions of all groups of a queue whose offsets are shown.
pub(super) const OFFSETS_MAX: usize = 4;

/// An entry before it has its words.
struct FoundEntry {
    /// None: a message or call that has no number yet.
    identity: Option<u64>,
    row: Row,
    look: Look,
    /// In place of the row's own state.
    detail: Option<String>,
    /// The step that sends it, if it has no number.
    step: Option<EventId>,
}

impl FoundEntry {
    fn new(identity: u64, row: &Row, look: Look) -> FoundEntry {
        FoundEntry {
            identity: Some(identity),
            row: row.clone(),
            look,
            detail: None,
            step: None,
        }
    }
}

impl Now<'_> {
    pub(super) fn contents(&self, relation: Relation) -> Contents {
        let (found, mut notes) = match relation {
            Relation::Table { database, table } | Relation::Changes { database, table } => {
                (self.rows(database, table), Vec::new())
            }
            Relation::Queue(queue) | Relation::Dead(queue) => (self.messages(queue), self.queue_notes(queue)),
            Relation::Outside(outside) => self.calls(outside),
        };
        // Beyond the bound of the journeys an entry has no item, so only the latest can matter.
        let can_matter = |index: &usize| *index < Lineage::EVENTS_MAX as usize || index + LINES_MAX >= found.len();
        let mut ranked: Vec<(u8, usize)> = (0..found.len())
            .filter(can_matter)
            .filter(|index| self.is_in_excerpt(relation, &found[*index]))
            .map(|index| (self.rank(relation, &found[index]), index))
            .collect();
        // A queue shows its next messages, a table its latest rows.
        let is_queue = matches!(relation, Relation::Queue(_));
        ranked.sort_shared_by_key(|(rank, index)| (*rank, if is_queue { *index } else { found.len() - index }));
        ranked.truncate(LINES_MAX);
        let mut places: Vec<(usize, u8)> = (1..).zip(&ranked).map(|(place, (_, index))| (*index, place)).collect();
        places.sort_shared();
        let mut lines: Vec<Line> = places
            .into_iter()
            .map(|(index, place)| self.line(relation, &found[index], place))
            .collect();
        lines.extend(
            self.event
                .and_then(|event| self.run.refusal(event))
                .filter(|(at, _)| *at == relation)
                .map(|(_, line)| line),
        );
        for breach in self
            .run
            .breaches
            .iter()
            .filter(|breach| breach.relation == relation && self.is_over)
        {
            match breach.kind {
                BreachKind::Missing => lines.push(Line {
                    key: self
                        .run
                        .journeys
                        .spelled(&breach.label, &breach.items, self.run.language),
                    detail: breach.words.clone(),
                    items: breach.items.clone(),
                    look: Look::Missing,
                    is_active: false,
                    rank: if lines.iter().any(|line| line.look == Look::Missing) {
                        2
                    } else {
                        0
                    },
                }),
                BreachKind::Total => notes.insert(
                    0,
                    Remark {
                        text: breach.words.clone(),
                        ring: None,
                        tone: Some("bad"),
                    },
                ),
                BreachKind::Wrong | BreachKind::Left => {}
            }
        }
        Contents {
            lines,
            count: found.len(),
            missing: if self.is_over { self.run.missing_in(relation) } else { 0 },
            notes,
        }
    }

    /// True for an entry of a followed item, and for one that the event at the play head uses alone.
    fn is_in_excerpt(&self, relation: Relation, found: &FoundEntry) -> bool {
        let (Some(identity), Some(_)) = (found.identity, &self.run.followed) else {
            return true;
        };
        let (entry, journeys) = (Entry { relation, identity }, self.run.journeys);
        let is_single = self.event.is_some_and(|event| journeys.of_event(event).len() <= 1);
        let (first, latest) = (journeys.of_entry(entry), journeys.of_entry_at(entry, self.last));
        // A row that several items change, such as a balance, belongs to each.
        self.run.follows(first) || first != latest || is_single && self.is_active(entry)
    }

    fn is_active(&self, entry: Entry) -> bool {
        let Some(event) = self.event else { return false };
        let message = self.run.trace.events[event as usize].kind.message();
        message.is_some_and(|(queue, number)| Entry::message(queue, number) == entry)
            || self
                .run
                .journeys
                .hops_of(event)
                .iter()
                .take(LINES_MAX)
                .any(|hop| hop.entry == entry)
    }

    /// Returns the words of a breach that has happened to an entry.
    fn breach(&self, entry: Entry) -> Option<&str> {
        let mut own = self.run.breaches.iter().filter(|breach| breach.entry == Some(entry));
        let shown = own.find(|breach| self.is_over || breach.event.is_some() && breach.event <= self.last);
        shown.map(|breach| breach.words.as_str())
    }

    /// The entry in use comes first, then those that the result names, then others of their items, then those in motion.
    fn rank(&self, relation: Relation, found: &FoundEntry) -> u8 {
        let Some(identity) = found.identity else { return 1 };
        let entry = Entry { relation, identity };
        let items = self.run.journeys.of_entry(entry);
        let named = self
            .event
            .map(|event| self.run.journeys.of_event(event))
            .filter(|items| !items.is_empty());
        let named = named
            .or(self.run.breaches.first().map(|breach| breach.items.as_slice()))
            .unwrap_or_default();
        let ranks = [
            self.is_active(entry),
            self.breach(entry).is_some(),
            items.first().is_some_and(|item| named.contains(item)),
            found.look != Look::Stored,
            !items.is_empty(),
        ];
        ranks.iter().take_while(|applies| !**applies).count() as u8
    }

    fn line(&self, relation: Relation, found: &FoundEntry, rank: u8) -> Line {
        let journeys = self.run.journeys;
        let entry = Entry {
            relation,
            identity: found.identity.unwrap_or(u64::MAX),
        };
        let items = found
            .step
            .map_or(journeys.of_entry_at(entry, self.last), |step| journeys.of_event(step));
        let key = match journeys.label(entry) {
            "" => journeys.label_of_row(relation, &found.row, items),
            label => label.to_owned(),
        };
        let breach = self.breach(entry);
        let detail = breach.map(str::to_owned).or_else(|| found.detail.clone());
        Line {
            detail: detail.unwrap_or_else(|| journeys.detail_of_row(relation, &found.row, &key, self.run.language)),
            key: journeys.spelled(&key, items, self.run.language),
            items: items.to_vec(),
            look: if breach.is_some() { Look::Wrong } else { found.look },
            is_active: self.is_active(entry),
            rank,
        }
    }

    fn rows(&self, database: u16, table: u16) -> Vec<FoundEntry> {
        let committed = self.world.database(database).rows(table);
        let mut rows: Vec<FoundEntry> = committed
            .map(|(identity, row)| FoundEntry::new(identity, row, Look::Stored))
            .collect();
        for pending in self.world.pending(database, table) {
            let changed = match (&pending.after, &pending.before) {
                (Some(row), _) => FoundEntry::new(pending.identity, row, Look::Pending),
                (None, Some(row)) => FoundEntry::new(pending.identity, row, Look::Struck),
                (None, None) => continue,
            };
            match rows.binary_search_by_key(&changed.identity, |row| row.identity) {
                Ok(own) => rows[own] = changed,
                Err(place) => rows.insert(place, changed),
            }
        }
        rows
    }

    fn messages(&self, number: u16) -> Vec<FoundEntry> {
        let language = self.run.language;
        let copy = |message: &Message| {
            let is_early = message.number as usize <= 20 * LINES_MAX;
            let copy = is_early.then(|| self.run.journeys.copy_number(Entry::message(number, message.number)));
            copy.filter(|copy| *copy > 1)
                .map(|copy| texts::queue_copy(language, &copy))
        };
        let found = |(_, placed): (QueuePlace, PlacedMessage<'_>)| {
            let copy_or = |state: &str| placed.message.and_then(copy).unwrap_or_else(|| state.to_owned());
            let is_moved = placed.message.is_some_and(|message| message.origin.0 != number);
            let (look, detail) = match placed.place {
                MessagePlace::Ready if is_moved => (Look::Stored, copy_or(texts::message_dead(language))),
                MessagePlace::Ready => (Look::Stored, copy_or(texts::message_waiting(language))),
                MessagePlace::InFlight if placed.deliveries() > 1 => {
                    (Look::Held, texts::message_delivery(language, &placed.deliveries()))
                }
                MessagePlace::InFlight => (Look::Held, copy_or(texts::queue_delivered(language))),
                MessagePlace::Delayed => {
                    let left = placed.until.map_or(0, |due| due - self.world.now());
                    (
                        Look::Stored,
                        texts::message_due(language, &rough_duration(left, language)),
                    )
                }
                MessagePlace::Dead => (Look::Stored, texts::message_dead(language).to_owned()),
                MessagePlace::Held | MessagePlace::InDoubt if placed.message.is_some() => (Look::Struck, String::new()),
                MessagePlace::Held | MessagePlace::InDoubt => (Look::Pending, String::new()),
            };
            FoundEntry {
                identity: placed.message.map(|message| u64::from(message.number)),
                detail: Some(detail),
                ..FoundEntry::new(0, placed.row, look)
            }
        };
        placed_messages(&self.run.trace.program, &self.world, number)
            .into_iter()
            .map(found)
            .collect()
    }

    /// An excerpt has none: offsets count all items, and the box of the receiver shows who has the followed one.
    fn queue_notes(&self, number: u16) -> Vec<Remark> {
        if self.run.followed.is_some() {
            return Vec::new();
        }

        let schema = &self.run.trace.program.queues[usize::from(number)];
        let in_flight = self.world.queue(number).in_flight();
        let held: Vec<&InFlight> = in_flight
            .filter(|held| !is_abandoned(&self.run.trace.program, &self.world, number, held))
            .collect();
        let active = held
            .iter()
            .rfind(|held| self.is_active(Entry::message(number, held.message.number)));
        let mut notes = Vec::from_iter(
            active
                .or(held.first())
                .map(|held| self.holder(held, schema.rules.lease)),
        );
        for (group, name) in self.world.groups(number).iter().zip(schema.groups.iter()) {
            let name = if schema.groups.len() > 1 { name } else { "" };
            let used = (0..).zip(&group.positions).filter(|(_, (_, length))| *length > 0);
            notes.extend(used.take(OFFSETS_MAX).map(|(partition, (offset, length))| Remark {
                text: self.run.offset(name, partition, *offset, *length),
                ..Remark::default()
            }));
        }
        notes
    }

    fn holder(&self, held: &InFlight, lease: Option<Millis>) -> Remark {
        let (program, language) = (&self.run.trace.program, self.run.language);
        let who = self
            .world
            .instance_of(held.receiver)
            .filter(|instance| self.world.instance(*instance).up);
        let who = who.map(|instance| program.instance_name(instance));
        let left = held.lease_ends.map(|end| (end - self.world.now()).max(0));
        let time = left.map(|left| {
            rough_duration(
                if left > 2_000 {
                    (left + 500) / 1_000 * 1_000
                } else {
                    left
                },
                language,
            )
        });
        Remark {
            text: match (who, time) {
                (Some(who), None) => texts::held_by(language, &who),
                (Some(who), Some(time)) => texts::held_by_for(language, &time, &who),
                (None, Some(time)) => texts::lease_left(language, &time),
                (None, None) => texts::queue_delivered(language).to_owned(),
            },
            ring: left.map(|left| (left.saturating_mul(100) / lease.unwrap_or(left).max(1)).min(100) as u8),
            tone: None,
        }
    }

    fn calls(&self, outside: u16) -> (Vec<FoundEntry>, Vec<Remark>) {
        let (language, facts) = (self.run.language, self.world.facts(Relation::Outside(outside)));
        let mut calls: Vec<FoundEntry> = facts
            .iter()
            .map(|fact| FoundEntry::new(fact.identity, &fact.row, Look::Stored))
            .collect();
        let mut notes = Vec::new();
        for (step, event, request) in self.under_way() {
            let sent = self.run.trace.history().step(step).and_then(|step| step.sent.as_ref());
            let (Request::CallOutside { outside: called, .. }, Some(row)) = (request, sent) else {
                continue;
            };
            let takes = self.run.trace.program.outsides[usize::from(outside)].takes;
            if *called == outside && takes > 0 {
                calls.push(FoundEntry {
                    identity: None,
                    step: Some(step),
                    ..FoundEntry::new(0, row, Look::Pending)
                });
                let spent = (self.world.now() - event.sent_at).min(takes);
                notes.push(Remark {
                    text: texts::call_progress(
                        language,
                        &rough_duration(spent, language),
                        &rough_duration(takes, language),
                    ),
                    ..Remark::default()
                });
            }
        }
        (calls, notes)
    }
}

impl PicturedRun<'_> {
    /// Returns the line for a copy or message that an event refuses or drops, and its place.
    pub(super) fn refusal(&self, event: EventId) -> Option<(Relation, Line)> {
        let (journeys, kind) = (self.journeys, &self.trace.events[event as usize].kind);
        let known = journeys.hops_of(event).iter().find(|hop| hop.kind == HopKind::Refused);
        let is_gone = matches!(
            kind,
            EventKind::Record { .. }
                | EventKind::Dropped { .. }
                | EventKind::Expired { .. }
                | EventKind::Exhausted { .. }
                | EventKind::Overflowed { .. }
        );
        let (entry, detail) = match (known, kind.message()) {
            (Some(hop), _) => (hop.entry, texts::is_already_there(self.language).to_owned()),
            (None, Some((queue, number))) if is_gone => (Entry::message(queue, number), self.story.refusal(event)?),
            _ => return None,
        };
        let line = Line {
            key: journeys.spelled_entry(entry, self.language),
            detail,
            items: journeys.of_entry(entry).to_vec(),
            look: Look::Refused,
            is_active: true,
            rank: 0,
        };
        Some((entry.relation, line))
    }

    /// "partition 0: offset 1 of 2".
    pub(super) fn offset(&self, group: &str, partition: u32, offset: u32, length: u32) -> String {
        let text = texts::partition_offset(self.language, &length, &offset, &partition);
        if group.is_empty() {
            text
        } else {
            format!("{group}, {text}")
        }
    }
}
