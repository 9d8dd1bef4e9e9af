//! Compares the final state predicted by the engine with the real one.

use super::scheduler::ObservedWorld;
use crashpoint::base::fact::{Change, Fact, INITIAL};
use crashpoint::base::value::{Row, Value};
use crashpoint::engine::simulation::World;
use crashpoint::judge::verdict::{Evidence, judge};
use crashpoint::model::program::{Relation, Scenario};

/// The compared parts of a final state, each with its name.
pub type State = Vec<(String, Vec<String>)>;

/// Describes the differences; none if there are no differences.
pub fn difference(scenario: &Scenario, predicted: &World, real: &ObservedWorld, system: &str) -> Option<String> {
    let real = state(scenario, real, system, &|queue| remaining_real(real, queue, system));
    let both = predicted_state(scenario, predicted, system).into_iter().zip(real);
    let found: Vec<String> = both
        .filter(|(predicted, real)| predicted != real)
        .map(|((what, predicted), (_, real))| format!("{what}: predicted {}, real {}", shown(&predicted), shown(&real)))
        .collect();
    (!found.is_empty()).then(|| found.join("; "))
}

pub fn predicted_state(scenario: &Scenario, world: &World, system: &str) -> State {
    state(scenario, world, system, &|queue| {
        remaining_predicted(world, queue, system)
    })
}

fn state(scenario: &Scenario, evidence: &dyn Evidence, system: &str, remaining: &dyn Fn(u16) -> Vec<String>) -> State {
    let program = &scenario.program;
    let mut parts = Vec::new();
    for (database, schema) in (0..).zip(&program.databases) {
        for (table, of) in (0..).zip(&schema.tables) {
            let rows = evidence.rows(database, table).into_iter();
            let rows = sorted(rows.map(|(_, row)| text(&row)).collect());
            parts.push((format!("{}.{}", schema.name, of.name), rows));
        }
    }
    for (queue, of) in (0..).zip(&program.queues) {
        let mut accepted = inserted(evidence, Relation::Queue(queue));
        if system == "kafka" {
            // The real log is read by offset. The engine records a transaction's facts at the commit, with the offset as identity.
            accepted.sort_by_key(|fact| fact.identity);
        }
        parts.push((format!("accepted by {}", of.name), rows_of(&accepted)));
        parts.push((format!("remaining in {}", of.name), remaining(queue)));
    }
    for (outside, of) in (0..).zip(&program.outsides) {
        let effects = rows_of(&inserted(evidence, Relation::Outside(outside)));
        parts.push((format!("effects of {}", of.record.name), effects));
    }
    parts.push(("verdict".to_string(), vec![verdict(scenario, evidence)]));
    parts
}

/// Findings of the verdict: `duplicate 1003, lost 1004`.
pub fn verdict(scenario: &Scenario, evidence: &dyn Evidence) -> String {
    let findings = judge(scenario, evidence).into_iter();
    let shown = findings.map(|finding| format!("{} {}", finding.kind.name(), finding.subject.key));
    let shown = sorted(shown.collect());
    match shown.as_slice() {
        [] => "healthy".to_string(),
        found => found.join(", "),
    }
}

/// Inserts into a relation, in order.
fn inserted(evidence: &dyn Evidence, relation: Relation) -> Vec<&Fact> {
    let happened = evidence.facts(relation).iter().filter(|fact| fact.stamp != INITIAL);
    happened.filter(|fact| fact.change == Change::Insert).collect()
}

fn rows_of(facts: &[&Fact]) -> Vec<String> {
    facts.iter().map(|fact| text(&fact.row)).collect()
}

/// Delivery count as far as the system has one. RabbitMQ has only a redelivered flag, and none on dead letters.
/// Kafka counts nothing.
fn count(system: &str, deliveries: u32, moved: bool) -> String {
    match (system, moved) {
        (_, true) | ("kafka", _) => String::new(),
        ("rabbitmq", _) => if deliveries > 0 { " (redelivered)" } else { "" }.to_string(),
        _ => format!(" ({deliveries})"),
    }
}

fn remaining_predicted(world: &World, queue: u16, system: &str) -> Vec<String> {
    let state = world.queue(queue);
    let all = state.present().chain(state.dead());
    let shown = all.map(|message| text(&message.row) + &count(system, message.deliveries, message.origin.0 != queue));
    sorted(shown.collect())
}

fn remaining_real(real: &ObservedWorld, queue: u16, system: &str) -> Vec<String> {
    let left = real.remaining[usize::from(queue)].iter();
    let shown = left.map(|(seen, deliveries)| {
        let deliveries = if system == "rabbitmq" {
            u32::from(seen.redelivered)
        } else {
            *deliveries
        };
        text(&seen.row) + &count(system, deliveries, real.is_moved(queue, seen.publication))
    });
    sorted(shown.collect())
}

fn text(row: &Row) -> String {
    let cells: Vec<String> = row.values().iter().map(cell).collect();
    format!("({})", cells.join(", "))
}

fn cell(value: &Value) -> String {
    match value {
        Value::Text(text) => format!("'{text}'"),
        other => other.to_string(),
    }
}

fn sorted(mut items: Vec<String>) -> Vec<String> {
    items.sort();
    items
}

fn shown(items: &[String]) -> String {
    match items {
        [] => "nothing".to_string(),
        items => items.join(" "),
    }
}
