//! The outcome of a run: its rows, its calls, and the messages that nobody has taken, each without its bookkeeping.
//!
//! Bookkeeping is: times, generated ids, `self`, the `deliveries` of a message, whatever is computed from them, and counters with a name like
//! `attempts`, `tries`, `retries`, `epoch` or `version`. A date to which hours or days are added is compared.
//!
//! A promise allows a copy under `at least one`, a loss under `at most one` or `unless`, and another number of entries under `at most 100`.

use crate::base::fingerprint::{Fingerprint, Reference};
use crate::base::sorting::SharedSort;
use crate::base::value::{Millis, Name, Row, Value};
use crate::engine::simulation::World;
use crate::judge::verdict::Evidence;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::settings::AllowedDifference;
use crate::model::program::value_flow::{Holder, ValueFlow};
use crate::model::program::{EffectCount, PromiseKind, Relation, Scenario};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Stands for any value of bookkeeping, except null. No row can hold it.
const HIDDEN: Value = Value::Handle(0);

/// Entries of a relation for which the changed columns are sought.
const PAIRS_MAX: usize = 16;

const HOUR: Millis = 3_600_000;

/// For each relation of the rules its entries, sorted.
pub(super) struct Outcome(Vec<Vec<OutcomeEntry>>);

/// Equal for equal outcomes. Unlike an outcome it is small enough to be kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct OutcomePrint((u64, u64));

impl Outcome {
    pub fn print(&self) -> OutcomePrint {
        let mut print = Fingerprint::new(Reference::default());
        for entries in &self.0 {
            print.count(entries.len());
            for entry in entries {
                print.value(&Value::Row(entry.compared.clone()));
            }
        }
        OutcomePrint(print.finish())
    }
}

struct OutcomeEntry {
    compared: Row,
    row: Row,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Difference {
    pub relation: Relation,
    pub change: Change,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    /// The number of rows, messages or calls.
    Count { usual: usize, found: usize },
    /// A column, by its position.
    Value { usual: Row, found: Row, column: usize },
}

pub(super) struct OutcomeRules {
    bookkeeping: BTreeSet<Holder>,
    /// Values that are added to. A time among them is a result, but may begin at a `now()` that a restart shifts.
    totals: BTreeSet<Holder>,
    /// Such times are compared in this unit, which is longer than the run.
    time_unit: Millis,
    allowed: Vec<AllowedDifference>,
    /// Calls first, then messages, then the tables from the last to the first: the order in which a difference tells most.
    relations: Vec<RelationRule>,
}

struct RelationRule {
    relation: Relation,
    /// A service takes entries from it.
    is_read: bool,
    allows_copies: bool,
    allows_any_count: bool,
}

impl OutcomeRules {
    pub fn of(scenario: &Scenario) -> OutcomeRules {
        let program = &scenario.program;
        let (mut free, mut copied, mut limited) = (Vec::new(), Vec::new(), Vec::new());
        for promise in &scenario.promises {
            free.extend(promise.unless.iter().map(|set| set.relation));
            match &promise.kind {
                PromiseKind::Each { count, effect, .. } if *count != EffectCount::One => match effect.relation {
                    changes @ Relation::Changes { .. } => free.push(changes),
                    relation => copied.extend((*count == EffectCount::AtLeastOne).then_some(relation)),
                },
                PromiseKind::AtMost(1.., set) if set.relation == set.relation.source() => limited.push(set.relation),
                PromiseKind::AtMost(1.., set) => free.push(set.relation),
                PromiseKind::No(set) if !promise.unless.is_empty() => free.push(set.relation),
                _ => {}
            }
        }
        let is_free = |relation: &Relation| {
            free.iter().any(|free| match (*free, *relation) {
                (Relation::Dead(source), Relation::Queue(dead)) if source != dead => {
                    program.sources_of_dead_letters(dead).any(|own| own == source)
                }
                (free, relation) => free.source() == relation,
            })
        };
        let read = Vec::from_iter(TriggerBlock::all(program).flat_map(|block| block.inputs(program)));
        let rule = |relation| RelationRule {
            relation,
            is_read: read.contains(&relation),
            allows_copies: copied.contains(&relation),
            allows_any_count: limited.contains(&relation),
        };
        let is_compared =
            |relation: &Relation| !is_free(relation) && !program.settings.allows_any_difference(*relation);
        let mut relations = Vec::from_iter(program.relations().filter(is_compared).map(rule));
        relations.reverse();
        let flow = ValueFlow::of(program);
        OutcomeRules {
            bookkeeping: flow.bookkeeping(scenario),
            totals: flow.totals(),
            time_unit: if program.until.is_none_or(|until| until < HOUR) {
                HOUR
            } else {
                24 * HOUR
            },
            allowed: program.settings.allowed_differences.clone(),
            relations,
        }
    }

    /// Without what the promises allow, and with the messages that were taken.
    fn strict(scenario: &Scenario) -> OutcomeRules {
        let rule = |relation| RelationRule {
            relation,
            is_read: false,
            allows_copies: false,
            allows_any_count: false,
        };
        OutcomeRules {
            relations: scenario.program.relations().map(rule).collect(),
            ..OutcomeRules::of(scenario)
        }
    }

    pub fn outcome(&self, world: &World) -> Outcome {
        let entries = |rule: &RelationRule| {
            let rows: Vec<Row> = match rule.relation {
                Relation::Table { database, table } => {
                    world.rows(database, table).into_iter().map(|(_, row)| row).collect()
                }
                Relation::Queue(queue) if rule.is_read => {
                    world.messages(queue).into_iter().map(|message| message.row).collect()
                }
                relation => world.facts(relation).iter().map(|fact| fact.row.clone()).collect(),
            };
            let mut entries = Vec::from_iter(rows.into_iter().map(|row| self.entry(rule.relation, row)));
            entries.sort_shared_by(|one, other| one.compared.cmp(&other.compared));
            entries
        };
        Outcome(self.relations.iter().map(entries).collect())
    }

    fn entry(&self, relation: Relation, row: Row) -> OutcomeEntry {
        let values = row.fields().enumerate().map(|(index, (name, value))| match value {
            _ if self
                .allowed
                .iter()
                .any(|place| place.relation == relation && place.column.as_deref() == Some(&**name)) =>
            {
                Value::Null
            }
            Value::Null | Value::Bool(_) => value.clone(),
            _ if !self.bookkeeping.contains(&Holder::in_row(relation, index, name)) => value.clone(),
            Value::Time(time)
                if *time >= self.time_unit && self.totals.contains(&Holder::in_row(relation, index, name)) =>
            {
                Value::Int(time / self.time_unit)
            }
            _ => HIDDEN,
        });
        OutcomeEntry {
            compared: Row::new(row.names().clone(), values.collect()),
            row,
        }
    }

    pub fn differences(&self, usual: &Outcome, found: &Outcome) -> Vec<Difference> {
        let relations = self.relations.iter().zip(usual.0.iter().zip(&found.0));
        let differences = relations.flat_map(|(rule, (usual, found))| {
            let relation = rule.relation;
            changes(usual, found, rule)
                .into_iter()
                .map(move |change| Difference { relation, change })
        });
        differences.collect()
    }
}

/// The end of one relation in an edited text, beside that in its original.
pub(crate) struct EditedEnd {
    pub original: Relation,
    pub edited: Relation,
    pub lacks_entries: bool,
    pub has_further_entries: bool,
    pub has_more_copies: bool,
}

/// Compares the ends of two programs in the relations and columns that both have. Their promises excuse nothing.
pub(crate) fn compare_edited(original: (&Scenario, &World), edited: (&Scenario, &World)) -> Vec<EditedEnd> {
    let [before, after] = [original, edited].map(|(scenario, world)| {
        let rules = OutcomeRules::strict(scenario);
        let relations = rules.relations.iter().map(|rule| rule.relation);
        Vec::from_iter(relations.zip(rules.outcome(world).0))
    });

    let mut ends = Vec::new();
    for (relation, usual) in &before {
        let name = original.0.program.relation_name(*relation);
        let Some((same, found)) = after
            .iter()
            .find(|(other, _)| edited.0.program.relation_name(*other) == name)
        else {
            continue;
        };

        let columns = compared_columns(*relation, usual, found);
        let [usual, found] = [usual, found].map(|entries| projected(entries, &columns));
        ends.push(EditedEnd {
            original: *relation,
            edited: *same,
            lacks_entries: !surplus(&usual, &found, false).is_empty(),
            has_further_entries: !surplus(&found, &usual, false).is_empty(),
            has_more_copies: !columns.is_empty() && copies(&found) > copies(&usual),
        });
    }
    ends
}

/// The columns of the original that are bookkeeping in neither program. The key of a message only decides its order.
fn compared_columns(relation: Relation, usual: &[OutcomeEntry], found: &[OutcomeEntry]) -> Rc<[Name]> {
    let mut columns = usual.first().map_or_else(Vec::new, |entry| entry.row.names().to_vec());
    columns.retain(|name| {
        usual
            .iter()
            .chain(found)
            .all(|entry| entry.compared.get(name) != Some(&HIDDEN))
    });
    if matches!(relation, Relation::Queue(_)) {
        columns.retain(|name| &**name != "key");
    }
    columns.into()
}

fn projected(entries: &[OutcomeEntry], columns: &Rc<[Name]>) -> Vec<OutcomeEntry> {
    let mut projected = Vec::new();
    for entry in entries {
        let values = columns.iter().map(|name| {
            let value = entry.compared.get(name).cloned().unwrap_or(Value::Null);
            // 100 is the same amount after a column has made it 100.00.
            value.as_decimal().map_or(value, Value::Numeric)
        });
        projected.push(OutcomeEntry {
            compared: Row::new(Rc::clone(columns), values.collect()),
            row: entry.row.clone(),
        });
    }
    projected.sort_shared_by(|one, other| one.compared.cmp(&other.compared));
    projected
}

fn copies(sorted: &[OutcomeEntry]) -> usize {
    sorted
        .windows(2)
        .filter(|two| two[0].compared == two[1].compared)
        .count()
}

impl Difference {
    /// The relation, and the column if only values differ.
    pub fn place(&self) -> (Relation, Option<usize>) {
        match self.change {
            Change::Count { .. } => (self.relation, None),
            Change::Value { column, .. } => (self.relation, Some(column)),
        }
    }
}

/// Returns the other number of entries, or one change for each column that differs.
fn changes(usual: &[OutcomeEntry], found: &[OutcomeEntry], rule: &RelationRule) -> Vec<Change> {
    let mut missing = surplus(usual, found, rule.allows_copies);
    let mut extra = surplus(found, usual, rule.allows_copies);
    // The recovery may note a time or an owner where the usual run notes none.
    missing.retain(|missing| {
        let same = extra.iter().position(|extra| {
            missing.row.names() == extra.row.names() && columns_apart(missing, extra).next().is_none()
        });
        same.map(|index| extra.remove(index)).is_none()
    });
    let count = Change::Count {
        usual: usual.len(),
        found: found.len(),
    };
    if missing.len() != extra.len() && usual.len() != found.len() && !rule.allows_any_count {
        return vec![count];
    }
    let mut changes = BTreeMap::new();
    for usual in missing.iter().take(PAIRS_MAX) {
        // Where the number is free, only an entry with the same key is the same entry.
        let is_alike = |found: &&&OutcomeEntry| {
            let has_same_key = usual.compared.values().first() == found.compared.values().first();
            usual.row.names() == found.row.names() && (has_same_key || !rule.allows_any_count)
        };
        let nearest = extra
            .iter()
            .filter(is_alike)
            .min_by_key(|found| columns_apart(usual, found).count());
        for (found, column) in nearest
            .into_iter()
            .flat_map(|found| columns_apart(usual, found).map(move |own| (found, own)))
        {
            let (usual, found) = (usual.row.clone(), found.row.clone());
            changes.entry(column).or_insert(Change::Value { usual, found, column });
        }
    }
    let is_other = changes.is_empty() && !rule.allows_any_count && missing.len() + extra.len() > 0;
    changes.into_values().chain(is_other.then_some(count)).collect()
}

fn columns_apart<'e>(usual: &'e OutcomeEntry, found: &'e OutcomeEntry) -> impl Iterator<Item = usize> + 'e {
    let values = usual.compared.values().iter().zip(found.compared.values());
    let is_apart = |(usual, found): (&Value, &Value)| usual != found && (usual, found) != (&Value::Null, &HIDDEN);
    values
        .enumerate()
        .filter(move |(_, pair)| is_apart(*pair))
        .map(|(column, _)| column)
}

/// Returns the entries that have no partner among the others. With `allows_copies` one partner serves many.
fn surplus<'e>(entries: &'e [OutcomeEntry], others: &[OutcomeEntry], allows_copies: bool) -> Vec<&'e OutcomeEntry> {
    let mut others = others.iter().peekable();
    let lacks_partner = |entry: &&OutcomeEntry| {
        while others.next_if(|other| other.compared < entry.compared).is_some() {}
        let has_partner = others.peek().is_some_and(|other| other.compared == entry.compared);
        others.next_if(|_| has_partner && !allows_copies);
        !has_partner
    };
    entries.iter().filter(lacks_partner).collect()
}
