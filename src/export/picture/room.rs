//! The room that each box needs at any moment of a run.

use super::contents::OFFSETS_MAX;
use super::scene::is_slow;
use super::wiring::{Node, WireTarget};
use super::{PicturedRun, Wiring};
use crate::analysis::journey::{Entry, HopKind, ItemId};
use crate::analysis::story::{Breach, BreachKind};
use crate::base::fact::EventId;
use crate::base::texts::{self, rough_duration};
use crate::export::text_width::{bold, heading, plain};
use crate::model::program::{Party, PromiseScope, Relation, Request, Trigger, TriggerKind};
use std::collections::{BTreeMap, BTreeSet};

/// Rows of a relation that are drawn at most.
pub(super) const ROWS_MAX: usize = 3;

/// Height of a row.
pub(super) const ROW: i32 = 24;

/// Space between a key and its value, and before and after both.
pub(super) const VALUE_GAP: i32 = 10;
pub(super) const LINE_PADDING: i32 = 7;
/// Width of the ring of a lease with the space after it.
pub(super) const RING: i32 = 18;

/// Hops and events of a run whose texts are measured.
const MEASURED_MAX: usize = 600;

/// The largest contents of each box during one run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Room {
    pub(super) relations: BTreeMap<Relation, RelationRoom>,
    pub(super) services: BTreeMap<u16, ServiceRoom>,
}

/// Widths of the texts of a service.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct ServiceRoom {
    /// Its name, its tags and its variable.
    pub name: i32,
    pub status: i32,
    /// One item.
    pub memory: i32,
    /// The widest text of its small box.
    pub brief: i32,
    /// The widest tag, which may also use the padding of a small box.
    pub tag: i32,
    /// It has a variable that outlives a pass.
    pub has_variable: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct RelationRoom {
    pub rows: usize,
    /// Rows that are kept if the picture is too high; 0 for a relation that may fold to its name.
    pub rows_min: usize,
    pub notes: usize,
    /// Rows that break a promise. Their words are never left out.
    pub breaches: usize,
    /// Width of a line with its value.
    pub wide: i32,
    /// Width without the values that never change.
    pub narrow: i32,
    /// Width if each value stands below its key.
    pub tight: i32,
    /// Width of its name and its notes.
    pub text: i32,
    /// Its entries have a state, which is never left out.
    pub has_state: bool,
    /// Set by the layout: each value stands below its key.
    pub is_tight: bool,
    /// Width of its name with the number of its entries.
    pub folded: i32,
}

impl RelationRoom {
    /// Makes room for a name or a note.
    fn fit(&mut self, width: i32) {
        self.text = self.text.max(width);
        self.fit_line(width, 0);
    }

    /// A note gives up its ring before its box gets too wide.
    fn fit_leased(&mut self, words: i32) {
        self.fit(words);
        (self.wide, self.narrow) = (self.wide.max(RING + words), self.narrow.max(RING + words));
    }

    /// Makes room for a key with its padding, and for words that are never left out.
    fn fit_line(&mut self, key: i32, words: i32) {
        let both = key + if words > 1 { VALUE_GAP + words } else { 0 };
        (self.wide, self.narrow) = (self.wide.max(both), self.narrow.max(both));
        self.tight = self.tight.max(key).max(words + 2 * LINE_PADDING);
    }
}

/// Returns the width of a row; `detail` is that of its value.
pub(super) fn line_width(key: &str, detail: i32) -> i32 {
    2 * LINE_PADDING + bold(key) + if detail > 1 { VALUE_GAP + detail } else { 0 }
}

impl Room {
    pub fn of(run: &PicturedRun<'_>, wiring: &Wiring) -> Room {
        let mut room = Room::default();
        for (relation, name) in wiring.relations() {
            room.relations.insert(*relation, run.room(wiring, *relation, name));
        }
        for node in &wiring.nodes {
            if let Party::Service(service) = node.party {
                room.services.insert(service, run.service_room(node, service));
            }
        }
        let shown = (0..run.trace.events.len() as EventId).filter(|event| run.shows(*event));
        for event in shown
            .take(MEASURED_MAX)
            .filter(|event| run.story.refusal(*event).is_some())
        {
            if let Some((relation, line)) = run.refusal(event) {
                let own = room.relations.entry(relation).or_default();
                own.fit_line(line_width(&line.key, 0), bold(&line.detail));
                (own.rows, own.rows_min) = (own.rows.max(2), 2);
            }
            let process = run.trace.events[event as usize]
                .instance
                .and_then(|instance| run.trace.program.process(instance));
            if let (Some((service, ..)), Some(words)) = (process, run.own_refusal(event)) {
                let own = room.services.entry(service).or_default();
                (own.status, own.brief) = (own.status.max(bold(&words)), own.brief.max(bold(&words)));
            }
        }
        room
    }

    /// Returns the room for both of two runs of one program, so that boxes do not jump when a fault moves.
    #[must_use]
    pub fn with(mut self, other: &Room) -> Room {
        for (relation, other) in &other.relations {
            let own = self.relations.entry(*relation).or_default();
            *own = RelationRoom {
                rows: own.rows.max(other.rows),
                rows_min: own.rows_min.max(other.rows_min),
                notes: own.notes.max(other.notes),
                breaches: own.breaches.max(other.breaches),
                wide: own.wide.max(other.wide),
                narrow: own.narrow.max(other.narrow),
                tight: own.tight.max(other.tight),
                text: own.text.max(other.text),
                has_state: own.has_state,
                is_tight: false,
                folded: own.folded.max(other.folded),
            };
        }
        for (service, other) in &other.services {
            let own = self.services.entry(*service).or_insert(*other);
            (own.status, own.memory) = (own.status.max(other.status), own.memory.max(other.memory));
            own.brief = own.brief.max(other.brief);
        }
        self
    }
}

impl PicturedRun<'_> {
    fn key_widths(&self) -> impl Iterator<Item = i32> + Clone {
        let items = (0..self.journeys.items().len().min(MEASURED_MAX)).map(ItemId);
        items.map(|item| line_width(&self.journeys.spelled_key(item, self.language), 0))
    }

    fn room(&self, wiring: &Wiring, relation: Relation, name: &str) -> RelationRoom {
        let (language, journeys) = (self.language, self.journeys);
        let (mut room, has_state) = (RelationRoom::default(), journeys.has_state(relation));
        let initial = self
            .trace
            .last
            .facts(relation)
            .iter()
            .take(ROWS_MAX)
            .map(|fact| (fact.identity, &fact.row));
        let hops = journeys
            .hops()
            .iter()
            .filter(|hop| hop.entry.relation == relation && hop.kind == HopKind::Write);
        let written = hops
            .take(MEASURED_MAX)
            .filter_map(|hop| Some((hop.entry.identity, journeys.row(hop.entry, Some(hop.event))?)));
        room.has_state = has_state || matches!(relation, Relation::Queue(_));
        let (mut entries, mut key_width) = (BTreeSet::new(), 0);
        for (identity, row) in initial.chain(written) {
            let entry = Entry { relation, identity };
            let (key, detail) = (
                &journeys.spelled_entry(entry, language),
                plain(&journeys.detail(entry, row, language)),
            );
            entries.insert(identity);
            key_width = key_width.max(line_width(key, 0));
            room.wide = room.wide.max(line_width(key, detail));
            room.fit_line(line_width(key, 0), if has_state { detail } else { 0 });
        }
        let keys = self.key_widths();
        let key_width = if entries.is_empty() {
            keys.max().unwrap_or(60)
        } else {
            key_width
        };
        room.fit_line(key_width, 0);
        let is_wired = wiring
            .wires
            .iter()
            .any(|wire| wire.target == WireTarget::Relation(relation) && wire.is_outward);
        let followed = entries
            .iter()
            .filter(|&&identity| self.follows(journeys.of_entry(Entry { relation, identity })));
        room.rows = self
            .most_at_once(relation)
            .unwrap_or(followed.count())
            .max(usize::from(is_wired))
            .min(ROWS_MAX);
        if !matches!(relation, Relation::Outside(_)) {
            let missing = self.missing_in(relation);
            let count = match entries.len() {
                count if room.rows > 0 && count + missing <= 1 => String::new(),
                0 => texts::picture_empty(language).to_owned(),
                count => texts::picture_more(language, &count),
            };
            let title = bold(name) + VALUE_GAP + plain(&count);
            // The zigzag writes "+4" for "4 more".
            let short_title = bold(name) + VALUE_GAP + plain(&format!("+{}", entries.len()));
            room.fit(if wiring.is_excerpt {
                title.min(short_title)
            } else {
                title
            });
            (room.wide, room.narrow) = (room.wide.max(title), room.narrow.max(title));
            room.folded = bold(name) + VALUE_GAP + plain(&texts::picture_count(language, &entries.len()));
        }
        self.add_notes(wiring, relation, key_width, &mut room);
        self.add_promises(relation, name, key_width, &mut room);
        room
    }

    pub(super) fn missing_in(&self, relation: Relation) -> usize {
        let is_missing = |breach: &&Breach| breach.relation == relation && breach.kind == BreachKind::Missing;
        let further = self.further_losses.iter().filter(|place| **place == relation);
        self.breaches.iter().filter(is_missing).count() + further.count()
    }

    /// Returns the most messages that a queue has at one time, counting each until its first ack.
    fn most_at_once(&self, relation: Relation) -> Option<usize> {
        let (mut present, mut most) = (BTreeSet::new(), 0);
        for hop in self.journeys.hops().iter().filter(|hop| hop.entry.relation == relation) {
            match (hop.kind, self.trace.request(hop.event)) {
                (HopKind::Write, _) if self.follows(self.journeys.of_entry(hop.entry)) => _ = present.insert(hop.entry),
                (HopKind::Answer, Some(Request::Ack(_))) => _ = present.remove(&hop.entry),
                _ => {}
            }
            most = most.max(present.len());
        }
        matches!(relation, Relation::Queue(_)).then_some(most)
    }

    fn add_notes(&self, wiring: &Wiring, relation: Relation, key_width: i32, room: &mut RelationRoom) {
        let (program, language) = (&self.trace.program, self.language);
        match relation {
            Relation::Queue(queue) if room.rows > 0 => {
                let schema = &program.queues[usize::from(queue)];
                let receivers = wiring
                    .wires
                    .iter()
                    .filter(|wire| wire.target == WireTarget::Relation(relation) && wire.is_inward);
                let last = receivers.filter_map(|wire| wiring.node_of(WireTarget::Service(wire.service)));
                let names: Vec<String> = last
                    .map(|node| program.instance_name(wiring.nodes[node].instances.end - 1))
                    .collect();
                // The last second of a lease has the widest text.
                let time = schema
                    .rules
                    .lease
                    .map(|lease| [lease, 99].map(|left| rough_duration(left, language)));
                let time = time.and_then(|both| both.into_iter().max_by_key(|time| plain(time)));
                let has_notes = !wiring.is_excerpt;
                for who in names.iter().filter(|_| has_notes) {
                    match &time {
                        None => room.fit(plain(&texts::held_by(language, who))),
                        Some(time) => room.fit_leased(
                            plain(&texts::held_by_for(language, time, who))
                                .max(plain(&texts::lease_left(language, time))),
                        ),
                    }
                }
                let state = if names.is_empty() {
                    texts::queue_copy(language, &2)
                } else {
                    texts::message_delivery(language, &2)
                };
                let has_dead = program.sources_of_dead_letters(queue).next().is_some();
                let state = if has_dead {
                    texts::message_dead(language)
                } else {
                    &state
                };
                room.fit_line(key_width, plain(state).max(plain(texts::message_waiting(language))));
                if !has_notes {
                    return;
                }

                let offsets = (schema.groups.len() * schema.rules.partitions.unwrap_or(0) as usize).min(OFFSETS_MAX);
                for group in schema.groups.iter() {
                    room.fit(plain(&self.offset(
                        if schema.groups.len() > 1 { group } else { "" },
                        0,
                        10,
                        10,
                    )));
                }
                room.notes = usize::from(!names.is_empty()) + offsets;
            }
            Relation::Outside(outside) => {
                room.fit(plain(texts::picture_no_call(language)) + 2 * LINE_PADDING);
                let takes = program.outsides[usize::from(outside)].takes;
                if takes >= 1_000 {
                    let time = rough_duration(takes, language);
                    room.fit(plain(&texts::call_progress(language, &time, &time)) + 12);
                    room.notes = 1;
                }
            }
            _ => {}
        }
    }

    /// The relations of the promises, the outbox and the inbox never fold; effects have room for one too many.
    fn add_promises(&self, relation: Relation, name: &str, key_width: i32, room: &mut RelationRoom) {
        let language = self.language;
        let mut is_kept = ["outbox", "inbox"]
            .iter()
            .any(|pattern| name.to_lowercase().contains(pattern));
        for promise in &self.scenario.promises {
            is_kept |= promise.relations().iter().any(|own| own.source() == relation);
            let PromiseScope::Pairs { effect, waiting, .. } = promise.scope() else {
                continue;
            };
            is_kept |= waiting.iter().any(|set| set.relation.source() == relation);
            if effect.relation.source() == relation {
                let words = bold(texts::breach_missing(language)).max(bold(texts::breach_second(language)));
                room.fit_line(key_width, words);
                room.rows = room.rows.max(2);
                if self.followed.is_some() {
                    room.rows_min = 2;
                }
            }
        }
        let missing = self.missing_in(relation);
        let others_width = if missing > 1 { bold(&format!(" +{missing}")) } else { 0 };
        for breach in self.breaches.iter().filter(|breach| breach.relation == relation) {
            is_kept = true;
            room.breaches += 1;
            room.rows = room.rows.max(1);
            room.rows_min = room.rows_min.max(2 * usize::from(breach.kind == BreachKind::Wrong));
            room.notes = room.notes.max(usize::from(breach.kind == BreachKind::Total));
            room.fit_line(
                line_width(&self.journeys.spelled(&breach.label, &breach.items, language), 0) + others_width,
                bold(&breach.words),
            );
        }
        is_kept |= matches!(relation, Relation::Outside(_));
        room.rows = room.rows.max(usize::from(matches!(relation, Relation::Outside(_))));
        room.rows_min = room.rows_min.max(usize::from(is_kept)).min(room.rows);
    }

    fn service_room(&self, node: &Node, number: u16) -> ServiceRoom {
        let (program, language) = (&self.trace.program, self.language);
        let service = &program.services[usize::from(number)];
        let keys = self.key_widths();
        // The lines of a shared box have only the number of their instance.
        let name = if node.shares_box {
            0
        } else {
            heading(&program.instance_name(node.instances.end.saturating_sub(1)))
        };
        let variable = service
            .memory
            .first()
            .map(|(name, _)| plain(&texts::list_length(language, &10usize, name)));
        let mut status = 0;
        for (id, event) in (0..).zip(&self.trace.events).take(MEASURED_MAX) {
            let is_own = event
                .instance
                .is_some_and(|instance| node.instances.contains(&instance));
            let slow = self.trace.request(id).filter(|_| is_own && is_slow(event));
            status = status.max(slow.map_or(0, |request| plain(&self.waiting(request))));
        }
        let is_leased = |trigger: &Trigger| match trigger.kind {
            TriggerKind::Receive { queue, .. } => program.queues[usize::from(queue)].rules.lease.is_some(),
            _ => false,
        };
        let lease = service
            .triggers
            .iter()
            .any(is_leased)
            .then(|| bold(texts::own_lease_ended(language)));
        let label = bold(&program.instance_name(node.instances.end.saturating_sub(1)));
        let key = keys.clone().max().unwrap_or(0) - 2 * LINE_PADDING;
        let tag = bold(texts::tag_restarted(language)).max(bold(texts::tag_recovered(language)));
        ServiceRoom {
            brief: label
                .max(key)
                .max(status)
                .max(lease.unwrap_or(0))
                .max(variable.unwrap_or(0)),
            tag,
            name: name.max(tag).max(variable.unwrap_or(0)),
            status: status
                .max(lease.map_or(0, |words| RING + words))
                .max(plain(texts::memory_wiped(language))),
            memory: keys.fold(line_width(texts::memory_nothing(language), 0), i32::max),
            has_variable: variable.is_some(),
        }
    }
}
