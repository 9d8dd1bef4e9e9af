//! The room of a table, a queue or an outside party: its rows, its title and its notes.

use super::widths::{LINE_PADDING, RING, VALUE_GAP, Widths, line_width};
use super::{MEASURED_MAX, ROWS_MAX, widest_key};
use crate::base::texts::{self, rough_duration};
use crate::base::value::Millis;
use crate::export::picture::contents::OFFSETS_MAX;
use crate::export::picture::wires::{Wire, WireTarget};
use crate::export::picture::{PicturedRun, Wiring};
use crate::export::text_width::{bold, plain};
use crate::judge::journey::{Entry, HopKind};
use crate::judge::story::{Breach, BreachKind};
use crate::model::program::{PromiseScope, Relation, Request};
use std::collections::BTreeSet;

/// Width of a key where the run has none to measure.
const USUAL_KEY: i32 = 60;
/// A call that takes this long has a note with its progress, and a bar beside it.
const SLOW_CALL: Millis = 1_000;
const PROGRESS_BAR: i32 = 12;
/// The end of a lease is counted in milliseconds, which can be wider than its whole time.
const END_OF_LEASE: Millis = 99;
/// An offset of two digits.
const WIDE_OFFSET: u32 = 10;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RelationRoom {
    pub rows: usize,
    /// The part of them that this run fills. The others are for what a moved fault can bring.
    pub filled_rows: usize,
    /// Rows that are kept if the picture is too high; 0 for a relation that may fold to its name.
    pub rows_min: usize,
    pub notes: usize,
    /// Rows that break a promise. Their words are never left out.
    pub breaches: usize,
    /// Its entries have a state, which is never left out.
    pub has_state: bool,
    /// A step of the run reads or writes one of its entries.
    pub is_used: bool,
    /// It is a queue that a service reads, and has no message at the end of the run.
    pub ends_empty: bool,
    /// A promise counts its entries.
    pub has_effects: bool,
    pub has_wrong_total: bool,
    /// An entry is one too many, or out of its order. It is understood beside the one that was there first.
    pub has_wrong_entry: bool,
    pub widths: Widths,
    /// Width of "+11" on a card, for the entries that have no row.
    pub count_width: i32,
    /// Set by the layout: the width of the form that it has chosen, and whether that is the stacked one.
    pub width: i32,
    pub is_stacked: bool,
    /// Set by the layout of cards: its one row stands beside its name.
    pub is_one_line: bool,
}

impl RelationRoom {
    pub(super) fn of(run: &PicturedRun<'_>, wiring: &Wiring, relation: Relation, name: &str) -> RelationRoom {
        let mut measure = RelationMeasure {
            run,
            wiring,
            relation,
            name,
            entries: BTreeSet::new(),
            key_width: 0,
            room: RelationRoom::default(),
        };
        measure.entries();
        measure.rows();
        measure.count();
        match relation {
            Relation::Outside(outside) => measure.outside_party(outside),
            Relation::Queue(queue) if measure.room.rows > 0 => {
                measure.title();
                measure.queue(queue);
            }
            _ => measure.title(),
        }
        measure.effects();
        measure.breaches();
        measure.kept_rows();
        measure.room
    }

    /// A refused or wrong row is understood only beside the one that was there first.
    pub(super) fn keep_pair_of_rows(&mut self) {
        self.rows = self.rows.max(2);
        self.rows_min = 2;
    }

    /// The rows that tell its harm.
    pub fn harmed_rows(&self) -> usize {
        self.rows.min(self.breaches + usize::from(self.has_wrong_entry))
    }

    pub(super) fn include(&mut self, other: &RelationRoom) {
        self.rows = self.rows.max(other.rows);
        self.filled_rows = self.filled_rows.max(other.filled_rows);
        self.rows_min = self.rows_min.max(other.rows_min);
        self.notes = self.notes.max(other.notes);
        self.breaches = self.breaches.max(other.breaches);
        self.is_used |= other.is_used;
        self.ends_empty &= other.ends_empty;
        self.has_wrong_total |= other.has_wrong_total;
        self.has_wrong_entry |= other.has_wrong_entry;
        self.count_width = self.count_width.max(other.count_width);
        self.widths.include(other.widths);
    }
}

/// Each method makes room for one kind of content.
struct RelationMeasure<'a, 'r> {
    run: &'a PicturedRun<'r>,
    wiring: &'a Wiring,
    relation: Relation,
    name: &'a str,
    /// The identities of its entries, and the width of their widest key.
    entries: BTreeSet<u64>,
    key_width: i32,
    room: RelationRoom,
}

impl RelationMeasure<'_, '_> {
    fn entries(&mut self) {
        let (run, relation) = (self.run, self.relation);
        let (journeys, language) = (run.journeys, run.language);
        let facts = run.trace.last.facts(relation).iter().take(ROWS_MAX);
        let initial = facts.map(|fact| (fact.identity, &fact.row));
        let hops = journeys.hops().iter();
        let writes = hops.filter(|hop| hop.entry.relation == relation && hop.kind == HopKind::Write);
        let written = writes
            .take(MEASURED_MAX)
            .filter_map(|hop| Some((hop.entry.identity, journeys.row(hop.entry, Some(hop.event))?)));

        let has_state = journeys.has_state(relation);
        let (widths, mut widest_value) = (&mut self.room.widths, 0);
        for (identity, row) in initial.chain(written) {
            let entry = Entry { relation, identity };
            let key = &journeys.spelled_entry(entry, language);
            let value = plain(&journeys.detail(entry, row, language));
            widest_value = widest_value.max(value);
            widths.whole = widths.whole.max(line_width(key, value));
            widths.fit_row(line_width(key, 0), if has_state { value } else { 0 });
            self.key_width = self.key_width.max(line_width(key, 0));
            self.entries.insert(identity);
        }

        if self.entries.is_empty() {
            self.key_width = widest_key(run).unwrap_or(USUAL_KEY);
        }
        widths.fit_row(self.key_width, 0);
        widths.least_row = self.key_width;
        if has_state && run.trace.program.status_column(relation).is_some() {
            widths.fit_mark(self.key_width - 2 * LINE_PADDING, widest_value);
        }
        self.room.is_used = journeys.hops().iter().any(|hop| hop.entry.relation == relation);
        self.room.has_state = has_state || matches!(relation, Relation::Queue(_));
    }

    fn rows(&mut self) {
        let (run, relation) = (self.run, self.relation);
        let is_followed = |identity: &&u64| {
            let identity = **identity;
            run.follows(run.journeys.of_entry(Entry { relation, identity }))
        };
        let at_once = match relation {
            Relation::Queue(_) => self.most_messages(),
            _ => self.entries.iter().filter(is_followed).count(),
        };
        let gets_hooks =
            matches!(relation, Relation::Queue(queue) if run.trace.program.sender_of_hooks(queue).is_some());
        let can_get_rows = gets_hooks || self.wires().any(|wire| wire.is_outward);
        self.room.rows = at_once.max(usize::from(can_get_rows)).min(ROWS_MAX);
        self.room.filled_rows = self.room.rows;
    }

    fn count(&mut self) {
        let entries = self.run.trace.last.facts(self.relation).len();
        if entries > 1 {
            self.room.count_width = plain(&format!(" +{entries}"));
        }
    }

    /// The most messages that a queue has at one time. Each counts until its first `ack`.
    fn most_messages(&self) -> usize {
        let (run, journeys) = (self.run, self.run.journeys);
        let (mut present, mut most) = (BTreeSet::new(), 0);
        for hop in journeys.hops().iter().filter(|hop| hop.entry.relation == self.relation) {
            match (hop.kind, run.trace.request(hop.event)) {
                (HopKind::Write, _) if run.follows(journeys.of_entry(hop.entry)) => _ = present.insert(hop.entry),
                (HopKind::Answer, Some(Request::Ack(_))) => _ = present.remove(&hop.entry),
                _ => {}
            }
            most = most.max(present.len());
        }
        most
    }

    fn wires(&self) -> impl Iterator<Item = &Wire> {
        let wires = self.wiring.wires.iter();
        wires.filter(|wire| wire.target == WireTarget::Relation(self.relation))
    }

    /// The name, with the count of the entries that have no row.
    fn title(&mut self) {
        let (language, count) = (self.run.language, self.entries.len());
        let with_name = |words: &str| bold(self.name) + VALUE_GAP + plain(words);
        let has_row_for_each = self.room.rows > 0 && count + self.run.missing_in(self.relation) <= 1;
        let title = match count {
            _ if has_row_for_each => with_name(""),
            0 => with_name(texts::picture_empty(language)),
            _ => with_name(&texts::picture_more(language, &count)),
        };
        // The zigzag writes "+4" for "4 more".
        let least = match self.wiring.is_excerpt {
            true => title.min(with_name(&format!("+{count}"))),
            false => title,
        };

        self.room.widths.folded = with_name(&texts::picture_count(language, &count));
        self.room.widths.fit_title(least);
        self.room.widths.fit_in_one_line(title);
    }

    fn outside_party(&mut self, outside: u16) {
        let (language, widths) = (self.run.language, &mut self.room.widths);
        widths.fit_title(plain(texts::picture_no_call(language)) + 2 * LINE_PADDING);

        let takes = self.run.trace.program.outsides[usize::from(outside)].takes;
        if takes >= SLOW_CALL {
            let time = rough_duration(takes, language);
            widths.fit_title(plain(&texts::call_progress(language, &time, &time)) + PROGRESS_BAR);
            self.room.notes = 1;
        }
        self.room.rows = self.room.rows.max(1);
    }

    /// The state of its messages and, outside of an excerpt, the notes on receivers and offsets.
    fn queue(&mut self, queue: u16) {
        let (program, language) = (&self.run.trace.program, self.run.language);
        let receivers = self.receivers();
        self.room.ends_empty = !receivers.is_empty() && self.run.trace.last.queue(queue).present().next().is_none();
        let state = match program.sources_of_dead_letters(queue).next() {
            Some(_) => texts::message_dead(language).to_owned(),
            None if receivers.is_empty() => texts::queue_copy(language, &2),
            None => texts::message_delivery(language, &2),
        };
        let widest_state = plain(&state).max(plain(texts::message_waiting(language)));
        self.room.widths.fit_row(self.key_width, widest_state);
        if self.wiring.is_excerpt {
            return;
        }

        let schema = &program.queues[usize::from(queue)];
        for receiver in &receivers {
            self.note_on_holder(receiver, schema.rules.lease);
        }
        for group in schema.groups.iter() {
            let name = if schema.groups.len() > 1 { group } else { "" };
            self.room
                .widths
                .fit_title(plain(&self.run.offset(name, 0, WIDE_OFFSET, WIDE_OFFSET)));
        }
        let offsets = schema.groups.len() * schema.rules.partitions.unwrap_or(0) as usize;
        self.room.notes = usize::from(!receivers.is_empty()) + offsets.min(OFFSETS_MAX);
    }

    /// Of each service that receives from it, the name of the last instance.
    fn receivers(&self) -> Vec<String> {
        let wiring = self.wiring;
        let inward = self.wires().filter(|wire| wire.is_inward);
        let nodes = inward.filter_map(|wire| wiring.node_of(WireTarget::Service(wire.service)));
        let last = nodes.map(|node| wiring.nodes[node].instances.end - 1);
        last.map(|instance| self.run.trace.program.instance_name(instance))
            .collect()
    }

    /// "held by Worker", with the time that its lease has left.
    fn note_on_holder(&mut self, holder: &str, lease: Option<Millis>) {
        let (language, widths) = (self.run.language, &mut self.room.widths);
        let Some(lease) = lease else {
            return widths.fit_title(plain(&texts::held_by(language, &holder)));
        };

        let [whole, end] = [lease, END_OF_LEASE].map(|left| rough_duration(left, language));
        let time = if plain(&whole) > plain(&end) { whole } else { end };
        let words =
            plain(&texts::held_by_for(language, &time, &holder)).max(plain(&texts::lease_left(language, &time)));
        // The note gives up its ring before its box gets too wide.
        widths.fit_title(words);
        widths.fit_in_one_line(RING + words);
    }

    /// The effects of a promise have room for one too many, and for one that is missing.
    fn effects(&mut self) {
        let mut scopes = self.run.scenario.promises.iter().map(|promise| promise.scope());
        let has_effects = scopes.any(
            |scope| matches!(scope, PromiseScope::Pairs { effect, .. } if effect.relation.source() == self.relation),
        );
        if !has_effects {
            return;
        }

        let language = self.run.language;
        let words = bold(texts::breach_missing(language)).max(bold(texts::breach_second(language)));
        self.room.widths.fit_row(self.key_width, words);
        self.room.widths.fit_mark(0, words);
        self.room.has_effects = true;
        self.room.count_width = self.room.count_width.max(plain(" +1"));
        self.room.rows = self.room.rows.max(2);
        if self.run.followed.is_some() {
            self.room.keep_pair_of_rows();
        }
    }

    fn breaches(&mut self) {
        let (run, room) = (self.run, &mut self.room);
        let further_losses = match run.missing_in(self.relation) {
            0 | 1 => 0,
            missing => bold(&format!(" +{missing}")),
        };
        for breach in run.breaches.iter().filter(|breach| breach.relation == self.relation) {
            let key = run.journeys.spelled(&breach.label, &breach.items, run.language);
            room.widths
                .fit_row(line_width(&key, 0) + further_losses, bold(&breach.words));
            room.widths.fit_mark(bold(&key) + further_losses, bold(&breach.words));
            room.breaches += 1;
            room.has_wrong_total |= breach.kind == BreachKind::Total;
            room.has_wrong_entry |= breach.kind == BreachKind::Wrong;
            room.rows = room.rows.max(1);
            match breach.kind {
                BreachKind::Wrong => room.rows_min = 2,
                BreachKind::Total => room.notes = room.notes.max(1),
                BreachKind::Missing | BreachKind::Left => {}
            }
        }
    }

    /// An outbox, an inbox, an outside party and whatever a promise is about never fold to their name.
    fn kept_rows(&mut self) {
        let is_kept = self.wiring.inboxes_and_outboxes.contains(&self.relation)
            || matches!(self.relation, Relation::Outside(_))
            || self.room.breaches > 0
            || self.is_promised();
        self.room.rows_min = self.room.rows_min.max(usize::from(is_kept)).min(self.room.rows);
    }

    fn is_promised(&self) -> bool {
        self.run.scenario.promises.iter().any(|promise| {
            let mut relations = promise.relations();
            if let PromiseScope::Pairs { waiting, .. } = promise.scope() {
                relations.extend(waiting.iter().map(|set| set.relation));
            }
            relations.iter().any(|relation| relation.source() == self.relation)
        })
    }
}

impl PicturedRun<'_> {
    pub(in crate::export::picture) fn missing_in(&self, relation: Relation) -> usize {
        let is_missing = |breach: &&Breach| breach.relation == relation && breach.kind == BreachKind::Missing;
        let further = self.further_losses.iter().filter(|place| **place == relation);
        self.breaches.iter().filter(is_missing).count() + further.count()
    }
}
