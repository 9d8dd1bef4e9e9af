//! The journey of each item: the rows, messages, variables and calls that carry order 1003 from its cause to each effect.
//!
//! An item is a cause of a promise with all that is made from it; without a promise, a message id. The rules, strongest first:
//! 1. A cause is its item. Causes with the same key in the promise are one item.
//! 2. A row or message gives its items to what is computed from it ([`Lineage`]). A step belongs to the items of its arguments; without
//!    any, to those of its loop round, else to the message or change of its pass.
//! 3. If that leaves none or several, `matching` and `waiting in` of the promises decide, then the keys that the values contain, then
//!    the only item of the pass.
//! 4. The message or row that a cause was made from is on its journey, too.
//!
//! A refused or dropped copy stays on the journey. It is computed for the run on show only, and must not depend on the page.

mod causes;
mod chain;
mod flow;
mod hops;
mod item_names;
mod naming;
mod writes;

use crate::base::fact::{Change, EventId, INITIAL};
use crate::base::generated_uuids::has_generated_uuid;
use crate::base::texts::Language;
use crate::base::value::{Row, Value};
use crate::engine::simulation::{Lineage, Source, Trace};
use crate::judge::describe::LeaseWord;
use crate::judge::describe::Mailers;
use crate::judge::verdict::item_key::item_key;
use crate::judge::verdict::{self, Subject, UuidNames};
use crate::model::program::design::only_written_tables;
use crate::model::program::{InstanceId, Program, Promise, Relation, Request, Scenario};
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use writes::Writes;

pub use crate::engine::simulation::Entry;
pub use chain::ChainLink;
pub use hops::{Hop, HopKind};

/// Number of an item, in the order in which the items of a run appear.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ItemId(pub usize);

impl ItemId {
    /// Its colour, from 1 to 4.
    pub fn colour(self) -> usize {
        self.0 % 4 + 1
    }

    /// The CSS class of its colour.
    pub fn class(self) -> &'static str {
        ["item-1", "item-2", "item-3", "item-4"][self.colour() - 1]
    }

    /// The CSS class of something that carries these items: that of the first, or a neutral one.
    pub fn class_of(items: &[ItemId]) -> &'static str {
        items.first().map_or("item-0", |item| item.class())
    }

    /// The value of the attribute `data-item`: "0 2".
    pub fn attribute(items: &[ItemId]) -> String {
        let numbers: Vec<String> = items.iter().map(|item| item.0.to_string()).collect();
        numbers.join(" ")
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    /// The relation of its cause.
    pub relation: Relation,
    /// "1003", "n-9921".
    pub key: String,
    /// The relation that gives its noun: a message with the uuid of an order is named after that order.
    named_after: Relation,
    /// The key, and the values by which the promise finds its effects.
    words: Vec<String>,
    /// The first version of its cause.
    row: Row,
    /// Its key is a serial number or a uuid, and so says nothing without its noun.
    is_numbered: bool,
    /// The ids of the messages that carry only this item.
    message_ids: Vec<String>,
}

impl Item {
    /// The words that it has in every run. A crash changes the generated uuids of later items, and the rows that get a serial number.
    fn lasting_words(&self) -> &[String] {
        if self.is_numbered || self.words.iter().any(|word| has_generated_uuid(word)) {
            return std::slice::from_ref(&self.key);
        }
        &self.words
    }
}

/// An item in any run of its program. Its [`ItemId`] can differ from run to run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ItemIdentity {
    relation: Relation,
    words: Vec<String>,
}

/// The journeys of all items of one run.
#[derive(Clone, Debug)]
pub struct Journeys {
    program: Rc<Program>,
    promises: Vec<Promise>,
    items: Vec<Item>,
    writes: Writes,
    lineage: Lineage,
    pub(crate) mailers: Mailers,
    /// By event.
    events: Vec<Vec<ItemId>>,
    hops: Vec<Hop>,
    labels: BTreeMap<Entry, String>,
    uuid_names: UuidNames,
    is_cut: bool,
    lease_word: LeaseWord,
    write_only: Vec<Relation>,
    /// For each event the relations in which it has committed facts.
    changed: OnceCell<BTreeMap<EventId, Vec<Relation>>>,
}

impl Journeys {
    /// `trace` is a run of the scenario's program, under any faults.
    pub fn of(scenario: &Scenario, trace: &Trace) -> Journeys {
        Journeys {
            lease_word: LeaseWord::of(scenario),
            mailers: Mailers::of(scenario),
            // Without a promise, every table can be the one that matters.
            write_only: match scenario.promises.is_empty() {
                true => Vec::new(),
                false => only_written_tables(scenario),
            },
            ..Journeys::with_promises(&scenario.promises, trace)
        }
    }

    pub(crate) fn with_promises(promises: &[Promise], trace: &Trace) -> Journeys {
        let lineage = Lineage::of(trace);
        let mut journeys = Journeys {
            program: trace.program.clone(),
            promises: promises.to_vec(),
            items: Vec::new(),
            writes: Writes::of(trace, &lineage),
            is_cut: (lineage.events as usize) < trace.events.len(),
            lineage,
            events: Vec::new(),
            hops: Vec::new(),
            labels: BTreeMap::new(),
            uuid_names: verdict::uuid_names(&trace.program, promises, &trace.last),
            lease_word: LeaseWord::KEYWORD,
            mailers: Mailers::default(),
            write_only: Vec::new(),
            changed: OnceCell::new(),
        };
        journeys.find_items(promises, trace);
        item_names::assign(&mut journeys);
        journeys.hops = hops::of(&journeys, trace);
        journeys.events = journeys.items_of_events(trace);
        journeys.labels = naming::labels(&journeys);
        journeys
    }

    /// The scenario's word for a lease: "visibility timeout".
    pub(crate) fn lease_word(&self, language: Language) -> &'static str {
        self.lease_word.text(language)
    }

    /// The relations that [matter](Journeys::matters) and in which an event of this trace has committed facts.
    pub(crate) fn changed_by(&self, event: EventId, trace: &Trace) -> &[Relation] {
        let changed = self.changed.get_or_init(|| {
            let mut changed: BTreeMap<EventId, Vec<Relation>> = BTreeMap::new();
            for relation in self.program.relations().filter(|relation| self.matters(*relation)) {
                for fact in trace.last.facts(relation).iter().filter(|fact| fact.stamp != INITIAL) {
                    let relations = changed.entry(fact.stamp.event).or_default();
                    if relations.last() != Some(&relation) {
                        relations.push(relation);
                    }
                }
            }
            changed
        });
        changed.get(&event).map_or(&[], Vec::as_slice)
    }

    /// False for a table that no promise names and that the services only write, such as an audit log.
    pub(crate) fn matters(&self, relation: Relation) -> bool {
        !self.write_only.contains(&relation)
    }

    /// True for a request that sends something, or writes to a table that [matters](Journeys::matters).
    pub(crate) fn changes_what_matters(&self, request: &Request) -> bool {
        self.program
            .written_by(request)
            .into_iter()
            .any(|own| self.matters(own))
    }

    /// True for the key of an item's cause, or the first of its values. A generated key counts only if the row has nothing else.
    pub(crate) fn is_key_of(&self, item: ItemId, value: &Value) -> bool {
        let key = self.items[item.0].words.last();
        key.and_then(|key| key.split(", ").next()) == Some(&value.to_string())
    }

    pub(crate) fn identity(&self, item: ItemId) -> ItemIdentity {
        let item = &self.items[item.0];
        ItemIdentity {
            relation: item.relation,
            words: item.lasting_words().to_vec(),
        }
    }

    pub(crate) fn uuid_names(&self) -> &UuidNames {
        &self.uuid_names
    }

    pub(crate) fn find(&self, identity: &ItemIdentity) -> Option<ItemId> {
        let is_same = |item: &Item| item.relation == identity.relation && item.lasting_words() == identity.words;
        self.items.iter().position(is_same).map(ItemId)
    }

    /// Returns the only item of a promise whose cause is the row with this key.
    pub(crate) fn caused_by(&self, relation: Relation, key: &Value) -> Option<ItemId> {
        let mut found = self.items.iter().enumerate().filter(|(_, item)| {
            let may_have_key = matches!(key, Value::Row(_)) || item.row.values().contains(key);
            item.relation == relation && may_have_key && verdict::shown_key(&self.program, relation, &item.row) == *key
        });
        let (index, item) = found.next()?;
        let is_promised = item_key(&self.program, &self.promises, relation, &item.row).is_some();
        (is_promised && found.next().is_none()).then_some(ItemId(index))
    }

    /// Returns the item whose name is to stand for a label: "order 2" for "2".
    pub(crate) fn numbered(&self, label: &str, items: &[ItemId]) -> Option<ItemId> {
        let [item] = *items else { return None };
        (self.items[item.0].is_numbered && self.items[item.0].key == label).then_some(item)
    }

    /// A label of something that carries these items, as it is drawn.
    pub(crate) fn spelled(&self, label: &str, items: &[ItemId], language: Language) -> String {
        match self.numbered(label, items) {
            Some(item) => self.name(item, language),
            None => label.to_owned(),
        }
    }

    /// The label of an entry as it is drawn: "evt-1003", "order 2".
    pub(crate) fn spelled_entry(&self, entry: Entry, language: Language) -> String {
        self.spelled(self.label(entry), self.of_entry(entry), language)
    }

    /// The key of an item as it is drawn: "1003", "order 2".
    pub(crate) fn spelled_key(&self, item: ItemId, language: Language) -> String {
        self.spelled(&self.items[item.0].key, &[item], language)
    }

    /// By [`ItemId`].
    pub fn items(&self) -> &[Item] {
        &self.items
    }

    /// True if the run has more events than [`Lineage::EVENTS_MAX`]. Later events and entries belong to no item.
    pub fn is_cut(&self) -> bool {
        self.is_cut
    }

    /// "order 1003".
    pub fn name(&self, item: ItemId, language: Language) -> String {
        let item = &self.items[item.0];
        verdict::entry_name(&self.program, item.named_after, &item.key, language)
    }

    /// True if sentences put a noun before the key of an item. The id of a message stands alone.
    pub(crate) fn needs_noun(&self, item: ItemId) -> bool {
        let item = &self.items[item.0];
        item.is_numbered || matches!(item.relation, Relation::Table { .. }) || item.key.parse::<i64>().is_ok()
    }

    pub fn of_event(&self, event: EventId) -> &[ItemId] {
        self.events.get(event as usize).map_or(&[], Vec::as_slice)
    }

    /// Returns the entries that the arguments of a step, or the row of its loop round, were computed from.
    pub(crate) fn sources_of(&self, event: EventId) -> Vec<Entry> {
        let sources = self
            .lineage
            .step(event)
            .into_iter()
            .flat_map(|step| step.arguments.iter().chain(&step.round));
        sources.map(|source| source.entry).collect()
    }

    /// Returns the items of an entry's first version; none for a row that items only change, such as a counter.
    pub fn of_entry(&self, entry: Entry) -> &[ItemId] {
        self.writes.first(entry).map_or(&[], |write| &write.items)
    }

    /// Returns the items of an entry after an event: a counter has those of its last change.
    pub fn of_entry_at(&self, entry: Entry, event: Option<EventId>) -> &[ItemId] {
        let write = self.writes.at(Source { at: event, entry });
        write.map_or(&[], |write| &self.writes.all[write].items)
    }

    /// Returns the items in the variables of an instance between an event and the next one.
    pub fn held(&self, trace: &Trace, instance: InstanceId, event: EventId) -> Vec<ItemId> {
        self.items_in_memory(&self.events, trace, instance, event)
    }

    /// The name of an entry: "evt-1003". It is a serial key only if the row has nothing better.
    pub fn label(&self, entry: Entry) -> &str {
        self.labels.get(&entry).map_or("", String::as_str)
    }

    /// As [`Journeys::label`], for any row: one that is not stored yet, or is beyond the bound.
    pub fn label_of_row(&self, relation: Relation, row: &Row, items: &[ItemId]) -> String {
        naming::label(self, relation, row, items)
    }

    /// The state of a row or call in a few words: "open", "sent", "total 120". May be empty.
    pub fn detail(&self, entry: Entry, row: &Row, language: Language) -> String {
        naming::detail(&self.program, entry.relation, row, self.label(entry), language)
    }

    /// As [`Journeys::detail`], for any row and its name.
    pub fn detail_of_row(&self, relation: Relation, row: &Row, label: &str, language: Language) -> String {
        naming::detail(&self.program, relation, row, label, language)
    }

    /// True for a table whose rows the program updates, so that their detail is a state.
    pub fn has_state(&self, relation: Relation) -> bool {
        naming::updated_column(&self.program, relation).is_some()
    }

    /// Returns the last values of an entry up to an event, committed or not.
    pub fn row(&self, entry: Entry, event: Option<EventId>) -> Option<&Row> {
        let write = self.writes.at(Source { at: event, entry })?;
        Some(&self.writes.all[write].row)
    }

    /// Returns the kind of an entry's last change up to an event.
    pub fn change(&self, entry: Entry, event: EventId) -> Change {
        let write = self.writes.at(Source { at: Some(event), entry });
        write.map_or(Change::Insert, |write| self.writes.all[write].change)
    }

    /// All hops, in the order of their events.
    pub fn hops(&self) -> &[Hop] {
        &self.hops
    }

    pub fn hops_of(&self, event: EventId) -> &[Hop] {
        let first = self.hops.partition_point(|hop| hop.event < event);
        &self.hops[first..self.hops.partition_point(|hop| hop.event <= event)]
    }

    /// Returns the number of an entry among those of its relation with the same name and items, from 1: a second copy has 2.
    /// Messages must also have the same contents.
    pub fn copy_number(&self, entry: Entry) -> usize {
        let is_copy = |(other, label): &(&Entry, &String)| {
            *label == self.label(entry)
                && self.of_entry(**other) == self.of_entry(entry)
                && (!matches!(entry.relation, Relation::Queue(_)) || self.contents(**other).eq(self.contents(entry)))
        };
        let first = Entry { identity: 0, ..entry };
        self.labels.range(first..entry).filter(is_copy).count() + 1
    }

    /// The first values of an entry, without timestamps: a sender sets those anew for each copy.
    fn contents(&self, entry: Entry) -> impl Iterator<Item = &Value> {
        let first = self.writes.versions.get(&entry).and_then(|versions| versions.first());
        let values = first.into_iter().flat_map(|index| self.writes.all[*index].row.values());
        values.filter(|value| !matches!(value, Value::Time(_)))
    }

    /// Returns the entry that a finding speaks of; none if it speaks of a whole relation.
    pub fn entry_of(&self, subject: &Subject, trace: &Trace) -> Option<Entry> {
        let (relation, row) = (subject.relation.source(), subject.row.as_ref()?);
        // A row of `changes` has one more value.
        let alike = trace
            .last
            .facts(relation)
            .iter()
            .filter(|fact| row.values().starts_with(fact.row.values()));
        let mut made = alike.filter(|fact| subject.made.is_none_or(|event| fact.stamp.event == event));
        let identity = made.next()?.identity;
        Some(Entry { relation, identity })
    }

    /// Returns the place of a message after its last move to or from a dead-letter queue; any other entry stays as it is.
    pub fn last_place(&self, entry: Entry) -> Entry {
        let origin = self.lineage.moved.get(&entry).map_or(entry, |origin| origin.entry);
        let moves = self.lineage.moved.iter().filter(|(_, from)| from.entry == origin);
        moves.max_by_key(|(_, from)| from.at).map_or(entry, |(place, _)| *place)
    }
}
