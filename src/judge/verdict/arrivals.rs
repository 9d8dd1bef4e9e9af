//! Numbers the items of a run that have generated uuids, in the order of their arrival. A crash changes their uuids, but not that order.
//!
//! The rules, strongest first:
//! 1. The causes of the promises are numbered in the order of the promises. A row that is rolled back keeps its number.
//! 2. A row or message belongs to a cause if it has a uuid of that cause, has its key in a column such as `order_id`, or was inserted
//!    by the same commit.
//! 3. All others are numbered within their table or queue.
//!
//! A uuid that several items share, such as that of a customer, belongs to none of them.

use super::item_key::{has_serial_key, item_key};
use super::label::singular;
use super::subject::shown_key;
use super::uuid_names::{ItemName, UuidNames};
use super::{Finding, FindingDetails, Subject};
use crate::base::fact::{Change, EventId, INITIAL};
use crate::base::generated_uuids::{generated_uuids, generated_uuids_of, has_generated_uuid};
use crate::base::value::Row;
use crate::engine::simulation::World;
use crate::judge::describe::key_or_first_value;
use crate::model::program::{Program, Promise, PromiseKind, Relation, Scenario};
use std::collections::BTreeMap;

/// Returns the names of the generated uuids of a run that has ended in `world`.
pub(crate) fn uuid_names(program: &Program, promises: &[Promise], world: &World) -> UuidNames {
    let mut rows = program.relations().flat_map(|relation| rows_of(world, relation));
    if rows.all(|(row, _)| generated_uuids_of(row).is_empty()) {
        return UuidNames::default();
    }

    let mut arrivals = Vec::new();
    for relation in program.relations() {
        arrivals.extend(rows_of(world, relation).map(|(row, commit)| Arrival {
            relation,
            row,
            key: key_of(program, promises, relation, row),
            commit,
        }));
    }

    let mut numbering = ArrivalNumbering::default();
    for relation in promises.iter().filter_map(cause_of) {
        numbering.add_causes(program, relation, &arrivals);
        // A way through all relations is the longest that matters; a chain of rows in one table could take a round for each row.
        for _ in program.relations() {
            if !numbering.spread(&arrivals) {
                break;
            }
        }
    }
    for arrival in arrivals.iter().filter(|arrival| has_generated_uuid(&arrival.key)) {
        if numbering.names.get(&arrival.key).is_none() {
            let name = numbering.next_name(arrival.relation);
            numbering.names.0.insert(arrival.key.clone(), name);
        }
    }
    numbering.names
}

/// Stores in the subjects of findings the names of their uuids.
pub(super) fn name_findings(scenario: &Scenario, world: &World, findings: &mut [Finding]) {
    name_subjects(scenario, world, findings.iter_mut().flat_map(subjects_of).collect());
}

pub(super) fn name_subjects(scenario: &Scenario, world: &World, mut subjects: Vec<&mut Subject>) {
    subjects.retain(|subject| subject.row.iter().any(|row| !generated_uuids_of(row).is_empty()));
    if subjects.is_empty() {
        return;
    }

    let names = uuid_names(&scenario.program, &scenario.promises, world);
    for subject in subjects {
        let item = item_of(scenario, &names, subject);
        subject.store_names(item, &names);
    }
}

/// `None` for a subject with a key that its reader knows.
fn item_of<'n>(scenario: &Scenario, names: &'n UuidNames, subject: &Subject) -> Option<&'n ItemName> {
    let row = subject.row.as_ref().filter(|_| subject.name.is_none())?;
    let key = key_of(&scenario.program, &scenario.promises, subject.relation, row);
    if has_generated_uuid(&key) {
        return names.get(&key);
    }
    if !has_serial_key(&scenario.program, subject.relation) {
        return None;
    }
    let name = names.mentioned_by(row)?;
    let mut causes = scenario.promises.iter().filter_map(cause_of);
    causes.any(|cause| cause == name.relation).then_some(name)
}

fn subjects_of(finding: &mut Finding) -> Vec<&mut Subject> {
    let mut subjects = vec![&mut finding.subject];
    match &mut finding.details {
        FindingDetails::Pairing {
            cause, effects, held, ..
        } => {
            subjects.extend(cause);
            subjects.extend(effects);
            subjects.extend(held.as_mut().map(|held| &mut held.subject));
        }
        FindingDetails::Left(left) => subjects.push(&mut left.subject),
        FindingDetails::Sequence { late, overtaker, .. } => subjects.extend([late, overtaker]),
        FindingDetails::Disagreement { cause, effect, .. } => subjects.extend(cause.iter_mut().chain(effect)),
        FindingDetails::Values { .. } | FindingDetails::Size { .. } => {}
    }
    subjects
}

fn cause_of(promise: &Promise) -> Option<Relation> {
    match &promise.kind {
        PromiseKind::Each { cause, .. } => Some(cause.relation.source()),
        _ => None,
    }
}

/// The key under which [`UuidNames`] has a row.
pub(crate) fn key_of(program: &Program, promises: &[Promise], relation: Relation, row: &Row) -> String {
    item_key(program, promises, relation, row)
        .unwrap_or_else(|| key_or_first_value(&shown_key(program, relation, row), row))
        .to_string()
}

/// Returns the rows as they were inserted, and then their committed versions. A committed insert has its event.
fn rows_of(world: &World, relation: Relation) -> impl Iterator<Item = (&Row, Option<EventId>)> {
    let inserted = match relation {
        Relation::Table { database, table } => Some(world.database(database).arrivals(table).iter()),
        _ => None,
    };
    let committed = world.facts(relation).iter().map(|fact| {
        let is_new = fact.change == Change::Insert && fact.stamp != INITIAL;
        (&fact.row, is_new.then_some(fact.stamp.event))
    });
    inserted.into_iter().flatten().map(|row| (row, None)).chain(committed)
}

/// A version of a row, a message or a call.
struct Arrival<'a> {
    relation: Relation,
    row: &'a Row,
    key: String,
    commit: Option<EventId>,
}

/// Something by which a row can be linked to a cause.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Clue {
    Uuid(String),
    Reference { column: String, key: String },
    Commit(EventId),
}

impl Arrival<'_> {
    /// The strongest first.
    fn clues(&self) -> impl Iterator<Item = Clue> {
        let references = self.row.fields().map(|(column, key)| Clue::Reference {
            column: column.to_string(),
            key: key.to_string(),
        });
        references.chain(self.commit.map(Clue::Commit))
    }
}

#[derive(Default)]
struct ArrivalNumbering {
    names: UuidNames,
    /// The item of each clue; `None` if several share it.
    owners: BTreeMap<Clue, Option<ItemName>>,
    counts: BTreeMap<Relation, usize>,
}

impl ArrivalNumbering {
    fn add_causes(&mut self, program: &Program, relation: Relation, arrivals: &[Arrival<'_>]) {
        let table = program.short_relation_name(relation);
        let column = format!("{}_id", singular(table).as_deref().unwrap_or(table));
        for cause in arrivals.iter().filter(|arrival| arrival.relation == relation) {
            let name = self.name_cause(cause);
            for uuid in generated_uuids_of(cause.row) {
                self.claim(Clue::Uuid(uuid.to_owned()), &name);
            }
            let (column, key) = (column.clone(), shown_key(program, relation, cause.row).to_string());
            self.claim(Clue::Reference { column, key }, &name);
            if let Some(commit) = cause.commit {
                self.claim(Clue::Commit(commit), &name);
            }
        }
        self.name_claimed_uuids();
    }

    fn name_cause(&mut self, cause: &Arrival<'_>) -> ItemName {
        if let Some(name) = self.names.get(&cause.key) {
            return name.clone();
        }
        if !has_generated_uuid(&cause.key) {
            let earlier = self.names.mentioned_by(cause.row).cloned();
            return earlier.unwrap_or_else(|| ItemName {
                relation: cause.relation,
                key: cause.key.clone(),
            });
        }
        let name = self.next_name(cause.relation);
        self.names.0.insert(cause.key.clone(), name.clone());
        name
    }

    fn next_name(&mut self, relation: Relation) -> ItemName {
        let count = self.counts.entry(relation).or_default();
        *count += 1;
        ItemName {
            relation,
            key: count.to_string(),
        }
    }

    /// Gives the key of each row that belongs to an item the name of that item. Returns true if a key got a name.
    fn spread(&mut self, arrivals: &[Arrival<'_>]) -> bool {
        let known = self.names.0.len();
        for arrival in arrivals {
            if !has_generated_uuid(&arrival.key) || self.names.get(&arrival.key).is_some() {
                continue;
            }
            let Some(name) = self.owner_of(arrival).cloned() else {
                continue;
            };
            for key in generated_uuids(&arrival.key).chain([arrival.key.as_str()]) {
                self.claim(Clue::Uuid(key.to_owned()), &name);
            }
        }
        self.name_claimed_uuids();
        self.names.0.len() > known
    }

    fn owner_of(&self, arrival: &Arrival<'_>) -> Option<&ItemName> {
        self.names
            .mentioned_by(arrival.row)
            .or_else(|| arrival.clues().find_map(|clue| self.owners.get(&clue)?.as_ref()))
    }

    fn claim(&mut self, clue: Clue, name: &ItemName) {
        let owner = self.owners.entry(clue).or_insert_with(|| Some(name.clone()));
        owner.take_if(|owner| owner != name);
    }

    fn name_claimed_uuids(&mut self) {
        for (clue, owner) in &self.owners {
            if let (Clue::Uuid(uuid), Some(name)) = (clue, owner) {
                self.names.0.entry(uuid.clone()).or_insert_with(|| name.clone());
            }
        }
    }
}
