//! Rows, messages and calls of the undisturbed run, and which of them brought about which.

use super::blocks::Blocks;
use super::key::{KeyQuality, PairingKey};
use super::observed::{Observed, ObservedRow, observe};
use super::written::{binary, column, text_value};
use crate::base::fact::EventId;
use crate::base::sorting::{Inserting, SharedSort};
use crate::base::value::{Name, Value};
use crate::engine::simulation::World;
use crate::model::expression::{Expr, Operator};
use crate::model::program::design::Design;
use crate::model::program::value_flow::Assignments;
use crate::model::program::{OWN, Relation, Scenario};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// Everything that was written in the run, by relation.
pub(super) struct Flow {
    relations: BTreeMap<Relation, Observed>,
    /// Queues that get the dead letters of others: what is moved there had no effect.
    dead_letter_queues: BTreeSet<Relation>,
    /// Each outcome asks for the causes of the others.
    causes: RefCell<BTreeMap<Relation, Option<(Relation, PairingKey)>>>,
    pub blocks: Blocks,
    pub assignments: Assignments,
}

impl Flow {
    pub fn of(scenario: &Scenario, world: &World) -> Flow {
        let program = &scenario.program;
        let assignments = Assignments::of(program);
        let relations = program
            .relations()
            .map(|relation| (relation, observe(scenario, &assignments, world, relation)));
        let queues = (0..).zip(&program.queues).map(|(queue, _)| queue);
        let dead_letter_queues = queues.filter(|queue| program.sources_of_dead_letters(*queue).next().is_some());
        Flow {
            dead_letter_queues: dead_letter_queues.map(Relation::Queue).inserted(),
            relations: relations.filter(|(_, observed)| !observed.rows.is_empty()).inserted(),
            causes: RefCell::default(),
            blocks: Blocks::of(&Design::of(scenario)),
            assignments,
        }
    }

    pub fn relations(&self) -> impl Iterator<Item = Relation> + '_ {
        self.relations.keys().copied()
    }

    pub fn observed(&self, relation: Relation) -> Option<&Observed> {
        self.relations.get(&relation)
    }

    pub fn is_received(&self, relation: Relation) -> bool {
        self.blocks.read.contains(&relation)
    }

    /// Returns the relations where the run's effects end: no service reads them. Without any, all that were written.
    pub fn outcomes(&self) -> impl Iterator<Item = Relation> + '_ {
        let written = || {
            let possible = self
                .relations
                .iter()
                .filter(|(relation, _)| !self.dead_letter_queues.contains(relation));
            possible.filter(|(_, observed)| observed.first().is_some())
        };
        let is_last = |relation: &Relation| !self.blocks.read.contains(relation);
        let has_last = written().any(|(relation, _)| is_last(relation) && self.cause_of(*relation).is_some());
        written()
            .map(|(relation, _)| *relation)
            .filter(move |relation| !has_last || is_last(relation))
    }

    /// Returns the earliest relation that has the effects' key, and the key.
    pub fn cause_of(&self, effect: Relation) -> Option<(Relation, PairingKey)> {
        let mut causes = self.causes.borrow_mut();
        causes.entry(effect).or_insert_with(|| self.find_cause(effect)).clone()
    }

    fn find_cause(&self, effect: Relation) -> Option<(Relation, PairingKey)> {
        let effects = self.relations.get(&effect)?;
        let is_queue = matches!(effect, Relation::Queue(_));
        let mut found: Vec<(CauseRank, KeyQuality, Relation, PairingKey)> = Vec::new();
        for (cause, causes) in self.relations.iter().filter(|(cause, _)| **cause != effect) {
            let leads = self.blocks.leads(*cause, effect);
            if !leads && causes.rows.iter().all(|row| row.made.is_some()) {
                continue;
            }
            let Some((quality, key)) = PairingKey::between(effects, causes).into_iter().next() else {
                continue;
            };
            let is_of_initial_row = effects.later().next().is_some_and(|effect| {
                causes
                    .rows
                    .iter()
                    .any(|cause| cause.made.is_none() && key.matches(effect, cause))
            });
            let is_earlier = match (causes.first(), effects.first()) {
                _ if is_of_initial_row => true,
                // In one commit the row that is work for a service belongs to the other one.
                (Some(first), Some(last)) if first == last => causes.is_key(key.cause()) && !self.is_received(*cause),
                (Some(cause), Some(effect)) => cause < effect,
                (None, _) => true,
                (Some(_), None) => false,
            };
            let is_table = matches!(cause, Relation::Table { .. });
            // A queued message may precede its cause, and one without a receiver has no effect.
            let is_possible = is_earlier || is_queue && is_table;
            let is_dead_end = !matches!(effect, Relation::Outside(_))
                && matches!(cause, Relation::Queue(_))
                && !self.is_received(*cause);
            // `order_id` belongs to `orders`, even if no code reads them.
            let is_linked = leads || is_of_initial_row && causes.is_named_by(key.effect());
            if !is_possible || is_dead_end || !is_linked {
                continue;
            }
            let rank = CauseRank {
                is_doubtful: quality.effects < MOST,
                is_initial: causes.first().is_none(),
                first: causes.first(),
                is_read: self.blocks.read.contains(cause),
            };
            found.push((rank, quality, *cause, key));
        }
        found.sort_shared_by(|(rank, quality, ..), (other_rank, other_quality, ..)| {
            rank.cmp(other_rank).then(other_quality.cmp(quality))
        });
        found.into_iter().next().map(|(_, _, cause, key)| (cause, key))
    }

    /// Returns true for a table that only recognises duplicates: its key is unique, and the same code writes another outcome, whose key is
    /// not.
    pub fn is_register(&self, table: Relation, key: &PairingKey, outcomes: &[Relation]) -> bool {
        let is_unique = |relation: &Relation, column: &Name| {
            let observed = self.relations.get(relation);
            matches!(relation, Relation::Table { .. }) && observed.is_some_and(|observed| observed.is_key(column))
        };
        let is_other = |other: &&Relation| **other != table && self.blocks.are_together(table, **other);
        let mut others = outcomes.iter().filter(is_other);
        is_unique(&table, key.effect())
            && others.any(|other| {
                self.cause_of(*other)
                    .is_some_and(|(_, key)| !is_unique(other, key.effect()))
            })
    }

    /// Returns the key that connects the rows of a holder with the causes.
    pub fn holds(&self, holder: Relation, cause: Relation, key: &PairingKey) -> Option<PairingKey> {
        let (holders, causes) = (self.relations.get(&holder)?, self.relations.get(&cause)?);
        let mut keys = PairingKey::between(holders, causes).into_iter();
        if holder == cause {
            // The row holds itself: it is found by its own key.
            return keys.find(|(_, found)| found.is_own()).map(|(_, found)| found);
        }
        keys.find(|(quality, found)| quality.effects >= MOST && (found.cause() == key.cause() || quality.unique == 100))
            .map(|(_, found)| found)
    }

    /// Returns the condition of the causes that have an effect, if others have none: `topic = 'orders'`. Those others must have brought
    /// about something else, because otherwise they are lost.
    pub fn cause_filter(&self, effect: Relation, cause: Relation, key: &PairingKey) -> Option<Expr> {
        let (effects, causes) = (self.relations.get(&effect)?, self.relations.get(&cause)?);
        let has_effect = |cause: &&ObservedRow| effects.rows.iter().any(|effect| key.matches(effect, cause));
        let (with, without): (Vec<&ObservedRow>, Vec<&ObservedRow>) = causes.rows.iter().partition(has_effect);
        let has_other = |cause_row: &&ObservedRow| {
            let others = self
                .relations
                .iter()
                .filter(|(other, _)| **other != effect && **other != cause);
            let mut later = others.filter(|(other, _)| self.blocks.leads(cause, **other));
            later.any(|(_, others)| {
                let keys = PairingKey::between(others, causes);
                let best = keys.first().filter(|(quality, _)| quality.effects >= MOST);
                best.is_some_and(|(_, key)| others.rows.iter().any(|other| key.matches(other, cause_row)))
            })
        };
        if with.is_empty() || without.is_empty() || !without.iter().all(has_other) {
            return None;
        }
        let first = with.first()?;
        let columns = first.row.names().iter().filter(|column| !causes.is_key(column));
        columns
            .filter_map(|column| match first.row.get(column) {
                Some(Value::Text(text)) => Some((column, text)),
                _ => None,
            })
            .find(|(column, text)| {
                let has = |row: &&ObservedRow| matches!(row.row.get(column), Some(Value::Text(cell)) if cell == *text);
                with.iter().all(has) && !without.iter().any(has)
            })
            .map(|(name, text)| binary(Operator::Equal, column(OWN, name), text_value(text)))
    }

    /// Returns true if the run's new rows have effects, and the initial ones have none.
    pub fn has_only_new_causes(&self, effect: Relation, cause: Relation, key: &PairingKey) -> bool {
        let (Some(effects), Some(causes)) = (self.relations.get(&effect), self.relations.get(&cause)) else {
            return false;
        };
        let has_effect = |cause: &ObservedRow| effects.rows.iter().any(|effect| key.matches(effect, cause));
        let (mut new, mut initial) = (causes.later(), causes.rows.iter().filter(|row| row.made.is_none()));
        initial.clone().next().is_some() && !initial.any(has_effect) && new.any(has_effect)
    }

    /// Returns true if a row of the causes was updated before the first effect: from then on the effect is owed.
    pub fn follows_update(&self, effect: Relation, cause: Relation) -> bool {
        let updated = self.observed(cause).and_then(|causes| causes.first_update);
        let made = self.observed(effect).and_then(Observed::first);
        updated.zip(made).is_some_and(|(updated, made)| updated < made)
    }

    /// Returns true if the causes were there from the beginning, and only a request that is not repeated brings about the effect.
    pub fn is_optional(&self, effect: Relation, cause: Relation) -> bool {
        let is_initial = self
            .relations
            .get(&cause)
            .is_some_and(|causes| causes.first().is_none());
        is_initial && self.blocks.requested.contains(&effect)
    }
}

/// Share of the rows, in percent, that must have a key for it to be one.
const MOST: usize = 60;

/// Sort key of possible causes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct CauseRank {
    /// Most effects have no cause there.
    is_doubtful: bool,
    is_initial: bool,
    first: Option<EventId>,
    is_read: bool,
}
