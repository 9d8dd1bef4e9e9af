//! Decides whether the values of a key identify the work, so that only a repeat of that work has the same key.
//!
//! They do if they come from the id of a message, or from a unique key of a cause: a row that a promise counts, or that a poller works
//! off. A body, a recipient or an account is shared by different work, whatever its variable is called.

use super::Holder;
use super::item_ids::tables_of_totals;
use super::origins::{Assignments, field_of, holder_of, is_place};
use crate::base::value::{Name, Value};
use crate::model::expression::{Expr, Function};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{CAUSE, EFFECT, Program, PromiseKind, Relation, Scenario, TriggerKind};
use std::collections::BTreeSet;

pub(crate) struct WorkIds<'p> {
    program: &'p Program,
    assignments: Assignments,
    /// Each key that identifies a cause. For each of its columns, the places from which that gets its value.
    keys: Vec<Vec<BTreeSet<Holder>>>,
}

/// True for the name of a field that identifies a message, and not the entity that the message is about.
pub(crate) fn is_message_id(field: &str) -> bool {
    const OWNERS: [&str; 10] = [
        "",
        "message",
        "msg",
        "event",
        "command",
        "request",
        "outbox",
        "idempotency",
        "dedup",
        "deduplication",
    ];
    let name = field.to_lowercase().replace('_', "");
    let mut owners = ["id", "uuid", "guid", "key"]
        .into_iter()
        .filter_map(|end| name.strip_suffix(end));
    !["key", "messagekey", "msgkey", "eventkey"].contains(&&*name) && owners.any(|owner| OWNERS.contains(&owner))
}

impl<'p> WorkIds<'p> {
    pub fn of(scenario: &'p Scenario) -> WorkIds<'p> {
        let program = &*scenario.program;
        let assignments = Assignments::of(program);
        let places = |holder: Holder| {
            let mut ways = assignments.ways_to(vec![holder]);
            ways.retain(is_place);
            ways
        };
        let keys = keys_of_causes(scenario).into_iter();
        let keys = keys.map(|key| key.into_iter().map(places).collect()).collect();
        WorkIds {
            program,
            assignments,
            keys,
        }
    }

    /// Asks about these fields of the messages of a queue, or of the calls of an outside party.
    pub fn are_in_fields(&self, relation: Relation, fields: &[Name]) -> bool {
        self.are_in(
            fields
                .iter()
                .map(|field| holder_of(self.program, relation, field))
                .collect(),
        )
    }

    /// Asks about expressions in the code of a service.
    pub fn are_in_values(&self, service: u16, values: &[&Expr]) -> bool {
        self.are_in(values.iter().flat_map(|value| holders_in(service, value)).collect())
    }

    fn are_in(&self, holders: Vec<Holder>) -> bool {
        let ways = self.assignments.ways_to(holders);
        let mut keys = self.keys.iter();
        if keys.any(|key| key.iter().all(|column| !column.is_disjoint(&ways))) {
            return true;
        }
        let fields = Vec::from_iter(ways.iter().filter_map(field_of_message));
        match fields.is_empty() {
            true => self.is_made_as_id(&ways),
            false => fields.into_iter().any(|field| is_message_id(field)),
        }
    }

    /// True for a value that a caller generates, or hands over as the id of its request. The plain `id` of a row is that of its entity.
    fn is_made_as_id(&self, ways: &BTreeSet<Holder>) -> bool {
        let is_from_row = ways
            .iter()
            .any(|holder| matches!(holder, Holder::Column(Relation::Table { .. }, _)));
        ways.iter().any(|holder| {
            let name = match *holder {
                Holder::Generator | Holder::Uuid => return !is_from_row,
                Holder::Local(service, slot) => self.program.services[usize::from(service)]
                    .local_names
                    .get(usize::from(slot)),
                Holder::Column(table, column) => self
                    .program
                    .table_schema(table)
                    .and_then(|own| own.names.get(usize::from(column))),
                _ => None,
            };
            name.is_some_and(|name| is_message_id(name) && (&**name != "id" || !is_from_row))
        })
    }
}

/// The unique keys of the causes, and the columns of an effect that a promise matches with one.
fn keys_of_causes(scenario: &Scenario) -> Vec<Vec<Holder>> {
    let program = &*scenario.program;
    let holders =
        |relation, names: &[&Name]| Vec::from_iter(names.iter().map(|name| holder_of(program, relation, name)));
    let (mut keys, mut causes) = (Vec::new(), polled_tables(program));
    let totals = tables_of_totals(scenario);
    for promise in &scenario.promises {
        let PromiseKind::Each {
            effect,
            cause,
            matching,
            ..
        } = &promise.kind
        else {
            continue;
        };
        // A row with a total is an account, also if a promise counts it.
        if totals.contains(&cause.relation) {
            continue;
        }
        causes.push(cause.relation);
        let matched = matching.fields_of(CAUSE);
        let is_matched = |key: &Vec<&Name>| key.iter().all(|column| matched.contains(column));
        if matched.iter().any(|field| is_message_id(field))
            || unique_keys(program, cause.relation).iter().any(is_matched)
        {
            keys.push(holders(effect.relation, &matching.fields_of(EFFECT)));
        }
    }
    for cause in causes {
        keys.extend(unique_keys(program, cause).iter().map(|key| holders(cause, key)));
    }
    keys.retain(|key| !key.is_empty());
    keys
}

fn unique_keys(program: &Program, relation: Relation) -> Vec<Vec<&Name>> {
    let Some(schema) = program.table_schema(relation) else {
        return Vec::new();
    };
    let names = |columns: &[u16]| Vec::from_iter(columns.iter().map(|column| &schema.names[usize::from(*column)]));
    schema.uniques.iter().map(|key| names(&key.columns)).collect()
}

/// The first table that each poller reads.
fn polled_tables(program: &Program) -> Vec<Relation> {
    let pollers = TriggerBlock::all(program).filter(|block| matches!(block.kind(program), TriggerKind::Every(_)));
    pollers
        .filter_map(|poller| poller.inputs(program).first().copied())
        .collect()
}

fn field_of_message(holder: &Holder) -> Option<&Name> {
    let Holder::FieldOf(row, name) = holder else {
        return None;
    };
    (matches!(**row, Holder::Messages(_)) || field_of_message(row).is_some()).then_some(name)
}

/// The variables, fields and generators whose values are in that of an expression.
fn holders_in(service: u16, value: &Expr) -> Vec<Holder> {
    let fields = |row: &Expr, name: &Name| {
        holders_in(service, row)
            .into_iter()
            .map(|row| field_of(row, name))
            .collect()
    };
    match (value, value.as_call()) {
        (Expr::Local(slot), _) => vec![Holder::Local(service, *slot)],
        (Expr::Memory(slot), _) => vec![Holder::Memory(service, *slot)],
        (Expr::Field(row, name), _) => fields(row, name),
        (_, Some((Function::JsonPart | Function::JsonText, [row, Expr::Literal(Value::Text(name))]))) => {
            fields(row, name)
        }
        (_, Some((Function::Fresh | Function::Uuid | Function::OrderedUuid, _))) => vec![Holder::Generator],
        _ => {
            let mut holders = Vec::new();
            value.for_each_operand(&mut |operand| holders.extend(holders_in(service, operand)));
            holders
        }
    }
}
