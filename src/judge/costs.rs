//! Counts the costs of a run: writes, messages, deliveries, rows, delay from cause to effect.

use crate::base::fact::{Change, INITIAL};
use crate::base::sorting::SharedSort;
use crate::base::value::Millis;
use crate::engine::simulation::Trace;
use crate::engine::simulation::trace::EventKind;
use crate::judge::verdict;
use crate::model::program::{Relation, Scenario};

/// Costs of one run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Costs {
    /// Causes of the `each` promises, including initial rows.
    pub causes: usize,
    /// Causes with an effect.
    pub answered: usize,
    /// Rows inserted, updated or deleted by committed transactions.
    pub writes: usize,
    /// Messages accepted by queues.
    pub messages: usize,
    /// Deliveries to a receiver, including redeliveries.
    pub deliveries: usize,
    pub redeliveries: usize,
    /// Rows in all tables.
    pub rows: RowCounts,
    /// Delay from each cause to its first effect, in milliseconds, ascending.
    pub delays: Vec<Millis>,
    /// Time of the first effect of each cause, in milliseconds since the start, ascending.
    pub effects_at: Vec<Millis>,
}

/// Number of rows at the start, at the maximum and at the end of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RowCounts {
    pub at_start: usize,
    pub most: usize,
    pub at_end: usize,
}

impl Costs {
    pub fn of(scenario: &Scenario, trace: &Trace) -> Costs {
        let mut costs = Costs::default();
        costs.count_rows(scenario, trace);
        costs.count_messages(scenario, trace);
        costs.time_effects(scenario, trace);
        costs
    }

    fn count_rows(&mut self, scenario: &Scenario, trace: &Trace) {
        let mut changes = Vec::new();
        for relation in tables(scenario) {
            for fact in trace.last.facts(relation).iter() {
                if fact.stamp == INITIAL {
                    self.rows.at_start += 1;
                } else {
                    self.writes += 1;
                    changes.push((fact.stamp.event, fact.change));
                }
            }
        }
        changes.sort_shared_by_key(|(event, _)| *event);
        let mut now = self.rows.at_start;
        self.rows.most = now;
        for (_, change) in changes {
            match change {
                Change::Insert => now += 1,
                Change::Delete => now = now.saturating_sub(1),
                Change::Update => {}
            }
            self.rows.most = self.rows.most.max(now);
        }
        self.rows.at_end = now;
    }

    fn count_messages(&mut self, scenario: &Scenario, trace: &Trace) {
        // Programs have far fewer queues than 65,536.
        let queues = (0..scenario.program.queues.len()).map(|queue| Relation::Queue(queue as u16));
        self.messages = queues.map(|queue| trace.last.facts(queue).len()).sum();
        for event in &trace.events {
            if let EventKind::Delivery { deliveries, .. } = event.kind {
                self.deliveries += 1;
                self.redeliveries += usize::from(deliveries > 1);
            }
        }
    }

    fn time_effects(&mut self, scenario: &Scenario, trace: &Trace) {
        let at = |event| trace.events.get(event as usize).map_or(0, |event| event.at);
        for pair in verdict::answers(scenario, &trace.last) {
            self.causes += 1;
            let Some(effect) = pair.effect else { continue };
            let (caused, answered) = (pair.cause.map_or(0, at), at(effect));
            self.answered += 1;
            // An effect may precede its cause.
            self.delays.push((answered - caused).max(0));
            self.effects_at.push(answered);
        }
        self.delays.sort_shared();
        self.effects_at.sort_shared();
    }
}

fn tables(scenario: &Scenario) -> impl Iterator<Item = Relation> + '_ {
    // A program has far fewer databases and tables than 65,536.
    scenario
        .program
        .databases
        .iter()
        .enumerate()
        .flat_map(|(database, schema)| {
            (0..schema.tables.len()).map(move |table| Relation::Table {
                database: database as u16,
                table: table as u16,
            })
        })
}
