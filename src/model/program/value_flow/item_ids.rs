//! Finds the values of an input that identify its item: those that reach a unique key, or a column by which a promise matches.
//!
//! A value that selects a row which items share, such as an account or a stock, identifies an item only if no other one can.

use super::reader::{self, Followed};
use super::{Holder, ValueFlow};
use crate::base::sorting::Inserting;
use crate::base::value::Name;
use crate::model::program::{CAUSE, EFFECT, Program, PromiseKind, Relation, Scenario, Service};
use crate::model::sql::Statement;
use std::collections::BTreeSet;

/// Columns or fields that together tell one item from another.
type ItemKey = Vec<Holder>;

/// The roles of some values, which are named by their positions.
pub(crate) struct ItemIds {
    values: Vec<ValueUse>,
    ids: BTreeSet<usize>,
    tables_of_totals: BTreeSet<Relation>,
    /// The first column of each unique key, and the field that chooses a partition.
    leading_keys: BTreeSet<Holder>,
}

struct ValueUse {
    /// The holders that get the value, or are compared with it.
    places: BTreeSet<Holder>,
    decisions: usize,
    /// It reaches a table that has a total or initial rows.
    is_shared: bool,
    /// Rows are looked up by it, and it is never compared with a constant or by size, as a tag or a count would be.
    selects_rows: bool,
}

impl ItemIds {
    /// Each value is a [`Holder::Literal`], a [`Holder::Field`] of JSON, or the [`Holder::Column`] of an initial row.
    pub fn among(values: &[Holder], scenario: &Scenario) -> ItemIds {
        let program = &scenario.program;
        let tables_of_totals = tables_of_totals(scenario);
        let shared_tables = &tables_of_totals | &tables_with_initial_rows(program);

        // Fields of one name are joined, so the `id` of a selected account would pass for that of the message.
        let mut flow = reader::read(program, Followed::Literals);
        for assignment in &mut flow.assignments {
            assignment.from.retain(|holder| !is_in(holder, &tables_of_totals));
        }

        let mut keys = unique_keys(program, &tables_of_totals);
        keys.extend(matched_keys(scenario));
        let mut found = ItemIds {
            values: Vec::from_iter(values.iter().map(|value| ValueUse::of(value, &flow, &shared_tables))),
            ids: BTreeSet::new(),
            tables_of_totals,
            leading_keys: leading_keys(program),
        };
        for key in keys.iter().filter(|key| key.len() == 1) {
            found.add_single_key(&key[0]);
        }
        found.ids.extend(found.unshared_sources(&Holder::Field("id".into())));
        for key in keys.iter().filter(|key| key.len() > 1) {
            found.add_composite_key(key);
        }
        found
    }

    pub fn contains(&self, value: usize) -> bool {
        self.ids.contains(&value)
    }

    /// True for a value that names the item, or something that it refers to, such as its account.
    pub fn is_reference(&self, value: usize) -> bool {
        let own = &self.values[value];
        self.contains(value) || own.selects_rows || !own.places.is_disjoint(&self.leading_keys)
    }

    /// True for a value that chooses a partition or group, and no shared row.
    pub fn is_message_key(&self, value: usize) -> bool {
        let value = &self.values[value];
        !value.is_shared && value.places.contains(&Holder::Field("key".into()))
    }

    /// True if a value finds the item's own row by this column.
    pub fn finds_row_by(&self, value: usize, column: &Holder) -> bool {
        self.contains(value) && self.values[value].places.contains(column) && !is_in(column, &self.tables_of_totals)
    }

    fn sources(&self, place: &Holder) -> Vec<usize> {
        Vec::from_iter((0..self.values.len()).filter(|value| self.values[*value].places.contains(place)))
    }

    fn unshared_sources(&self, place: &Holder) -> Vec<usize> {
        let mut sources = self.sources(place);
        sources.retain(|value| !self.values[*value].is_shared);
        sources
    }

    fn add_single_key(&mut self, place: &Holder) {
        let mut sources = self.unshared_sources(place);
        if sources.is_empty() {
            sources = self.sources(place);
        }
        self.ids.extend(sources);
    }

    /// One part is enough. The program asks more often for the part at which items meet, as for the course in `(course, student)`.
    fn add_composite_key(&mut self, key: &[Holder]) {
        if key
            .iter()
            .flat_map(|part| self.sources(part))
            .any(|value| self.contains(value))
        {
            return;
        }
        let least_used = key
            .iter()
            .map(|part| self.unshared_sources(part))
            .filter(|sources| !sources.is_empty())
            .min_by_key(|sources| self.values[sources[0]].decisions);
        self.ids.extend(least_used.unwrap_or_default());
    }
}

impl ValueUse {
    fn of(value: &Holder, flow: &ValueFlow, shared_tables: &BTreeSet<Relation>) -> ValueUse {
        let copies = flow.reached(BTreeSet::from([value.clone()]), |_| true);
        let (mut places, mut decisions) = (copies.clone(), 0);
        let (mut is_looked_up, mut is_tested) = (false, false);
        // Constraints have no line.
        for decision in flow.decisions_on(&copies).filter(|decision| decision.line > 0) {
            decisions += 1;
            let reads = |kind: fn(&Holder) -> bool| decision.reads.iter().any(kind);
            is_looked_up |= decision.reads.len() > 1 && reads(|holder| matches!(holder, Holder::Column(..)));
            is_tested |= decision.is_ordering || reads(|holder| matches!(holder, Holder::Literal(_)));
            if !decision.is_ordering {
                places.extend(decision.reads.iter().cloned());
            }
        }
        ValueUse {
            is_shared: places.iter().any(|place| is_in(place, shared_tables)),
            selects_rows: is_looked_up && !is_tested,
            places,
            decisions,
        }
    }
}

fn is_in(holder: &Holder, tables: &BTreeSet<Relation>) -> bool {
    matches!(holder, Holder::Column(table, _) if tables.contains(table))
}

/// Each insert, update and delete of the services, with its table.
fn writes(program: &Program) -> Vec<(Relation, &Statement)> {
    let requests = program.services.iter().flat_map(Service::requests);
    let mut writes = Vec::new();
    for (database, statement) in requests.filter_map(|(.., request)| request.sql()) {
        for step in statement.steps() {
            writes.extend(
                step.tables_written()
                    .pop()
                    .map(|table| (Relation::Table { database, table }, step)),
            );
        }
    }
    writes
}

/// The tables in which an update computes a result from its earlier value.
pub(super) fn tables_of_totals(scenario: &Scenario) -> BTreeSet<Relation> {
    let program = &*scenario.program;
    let flow = ValueFlow::of(program);
    let bookkeeping = flow.bookkeeping(scenario);
    let mut tables = BTreeSet::new();
    for (table, statement) in writes(program) {
        let mut columns = updated_columns(statement).map(|column| Holder::Column(table, column));
        if columns.any(|column| !bookkeeping.contains(&column) && feeds_itself(&column, &flow)) {
            tables.insert(table);
        }
    }
    tables
}

fn updated_columns(statement: &Statement) -> impl Iterator<Item = u16> {
    let changes = match statement {
        Statement::Update(update) => Some(&update.set),
        Statement::Insert(insert) => insert
            .on_conflict
            .as_ref()
            .and_then(|conflict| Some(&conflict.update.as_ref()?.set)),
        _ => None,
    };
    changes.into_iter().flatten().map(|(column, _)| *column)
}

fn feeds_itself(column: &Holder, flow: &ValueFlow) -> bool {
    let readers = flow
        .assignments
        .iter()
        .filter(|assignment| assignment.from.contains(column));
    let copies = readers.map(|assignment| assignment.to.clone()).inserted();
    flow.reached(copies, |_| true).contains(column)
}

pub(super) fn tables_with_initial_rows(program: &Program) -> BTreeSet<Relation> {
    let mut tables = BTreeSet::new();
    for (database, schema) in (0..).zip(&program.databases) {
        for table in schema.initial.iter().map(|insert| insert.table) {
            tables.insert(Relation::Table { database, table });
        }
    }
    tables
}

/// The keys by which a table, an outside party or a queue refuses a copy.
fn unique_keys(program: &Program, tables_of_totals: &BTreeSet<Relation>) -> Vec<ItemKey> {
    let tables = writes(program)
        .into_iter()
        .filter(|(table, statement)| matches!(statement, Statement::Insert(_)) && !tables_of_totals.contains(table))
        .map(|(table, _)| table);
    let parties = (0..).take(program.outsides.len()).map(Relation::Outside);

    let mut keys = Vec::new();
    for relation in tables.chain(parties) {
        for unique in program
            .table_schema(relation)
            .into_iter()
            .flat_map(|schema| &schema.uniques)
        {
            keys.push(Vec::from_iter(
                unique.columns.iter().map(|column| Holder::Column(relation, *column)),
            ));
        }
    }
    if program.queues.iter().any(|queue| queue.rules.dedupe.is_some()) {
        keys.push(vec![Holder::Field("id".into())]);
    }
    keys
}

fn leading_keys(program: &Program) -> BTreeSet<Holder> {
    let mut keys = BTreeSet::from([Holder::Field("key".into())]);
    for (database, schema) in (0..).zip(&program.databases) {
        for (table, own) in (0..).zip(&schema.tables) {
            let columns = own.uniques.iter().filter_map(|unique| unique.columns.first());
            keys.extend(columns.map(|column| Holder::Column(Relation::Table { database, table }, *column)));
        }
    }
    keys
}

/// Both sides of each `matching`.
fn matched_keys(scenario: &Scenario) -> Vec<ItemKey> {
    let mut keys = Vec::new();
    for promise in &scenario.promises {
        let PromiseKind::Each {
            cause,
            effect,
            matching,
            ..
        } = &promise.kind
        else {
            continue;
        };
        for (set, side) in [(cause, CAUSE), (effect, EFFECT)] {
            let names = matching.fields_of(side).into_iter();
            keys.push(Vec::from_iter(
                names.map(|name| named(&scenario.program, set.relation.source(), name)),
            ));
        }
    }
    keys
}

fn named(program: &Program, relation: Relation, name: &Name) -> Holder {
    match program.table_schema(relation).and_then(|schema| schema.column(name)) {
        Some(column) => Holder::Column(relation, column),
        None => Holder::Field(name.clone()),
    }
}
