//! Finds whether one value flows into two fields.
//!
//! Equal values in a run prove nothing: two serial numbers are equal until the first rollback. So each field is followed back through
//! variables, rows, messages and JSON. Two fields have one value if these ways meet.

use super::item_ids::tables_with_initial_rows;
use super::reader::{self, Followed};
use super::{Holder, Transfer};
use crate::base::value::Name;
use crate::model::program::{Program, Relation};
use std::collections::{BTreeMap, BTreeSet};

/// Levels of fields that are followed: a row, its payload, and two objects in that.
const FIELD_LEVELS: usize = 4;

/// Holders that are followed for one field. A payload that is nested into itself under many keys would have far more.
const HOLDERS_MAX: usize = 2_000;

/// The assignments of a program, by their targets.
pub(crate) struct Assignments {
    sources: BTreeMap<Holder, Vec<Holder>>,
    /// The holders that something is added to.
    counters: BTreeSet<Holder>,
    tables_with_initial_rows: BTreeSet<Relation>,
}

/// The ways by which a field gets its values.
#[derive(Debug)]
pub(crate) struct Origins {
    /// The field itself, and the variables, columns and fields on these ways.
    holders: BTreeSet<Holder>,
    /// The text spells out its values.
    is_written_out: bool,
}

/// The reason why two fields have equal values, the weaker one first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Link {
    /// The text spells out both, as in `values (12)` and `publish placed (id = 12)`.
    WrittenTwice,
    OneValue,
}

impl Assignments {
    pub fn of(program: &Program) -> Assignments {
        let mut found = Assignments {
            sources: BTreeMap::new(),
            counters: BTreeSet::new(),
            tables_with_initial_rows: tables_with_initial_rows(program),
        };
        for assignment in reader::read(program, Followed::Origins).assignments {
            if matches!(assignment.transfer, Transfer::Increment | Transfer::Accumulation) {
                found.counters.insert(assignment.to.clone());
            }
            found.sources.entry(assignment.to).or_default().extend(assignment.from);
        }
        found
    }

    /// `path` has the keys of a field within the JSON of the column.
    pub fn origins(&self, program: &Program, relation: Relation, column: &Name, path: &[Name]) -> Origins {
        self.origins_of(path.iter().fold(holder_of(program, relation, column), field_of))
    }

    pub fn origins_of(&self, holder: Holder) -> Origins {
        let mut holders = self.ways_to(vec![holder]);
        let is_counted = holders.iter().any(|holder| self.counters.contains(holder));
        let is_written_out = !is_counted && holders.iter().any(|holder| self.is_written_out(holder));
        holders.retain(is_place);
        Origins {
            holders,
            is_written_out,
        }
    }

    /// These holders, and all from which a value flows into them.
    pub(super) fn ways_to(&self, mut open: Vec<Holder>) -> BTreeSet<Holder> {
        let mut holders = BTreeSet::new();
        holders.extend(open.iter().cloned());
        while let Some(holder) = open.pop().filter(|_| holders.len() < HOLDERS_MAX) {
            let sources = self.sources_of(&holder).into_iter();
            open.extend(sources.filter(|source| source.levels() <= FIELD_LEVELS && holders.insert(source.clone())));
        }
        holders
    }

    fn sources_of(&self, holder: &Holder) -> Vec<Holder> {
        let mut sources = self.sources.get(holder).cloned().unwrap_or_default();
        if let Holder::FieldOf(row, name) = holder {
            sources.extend(self.sources_of(row).into_iter().map(|source| match source {
                // In JSON that is written as a text, each part of the text can be in each field.
                Holder::Text(_) | Holder::Literal(_) => source,
                _ => field_of(source, name),
            }));
        }
        sources
    }

    fn is_written_out(&self, holder: &Holder) -> bool {
        match holder {
            Holder::Column(table, _) => self.tables_with_initial_rows.contains(table),
            _ => matches!(holder, Holder::Literal(_)),
        }
    }
}

impl Origins {
    /// `None` if equal values of the two fields are equal by chance.
    pub fn link(&self, other: &Origins) -> Option<Link> {
        if !self.holders.is_disjoint(&other.holders) {
            return Some(Link::OneValue);
        }
        (self.is_written_out && other.is_written_out).then_some(Link::WrittenTwice)
    }
}

pub(super) fn holder_of(program: &Program, relation: Relation, column: &Name) -> Holder {
    let relation = relation.source();
    if let Relation::Queue(queue) = relation {
        return field_of(Holder::Messages(queue), column);
    }
    let index = program.table_schema(relation).and_then(|schema| schema.column(column));
    Holder::Column(relation, index.unwrap_or(u16::MAX))
}

pub(super) fn field_of(row: Holder, name: &Name) -> Holder {
    Holder::FieldOf(Box::new(row), name.clone())
}

/// False for a source that gives each of its uses a value of its own.
pub(super) fn is_place(holder: &Holder) -> bool {
    match holder {
        Holder::FieldOf(row, _) => is_place(row),
        Holder::Literal(_) | Holder::Clock | Holder::Uuid | Holder::Generator | Holder::Numbering => false,
        _ => true,
    }
}
