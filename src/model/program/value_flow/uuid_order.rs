//! Finds the lines that order random uuids by size. Simulated uuids rise, so no run shows the harm of that.
//! The same holds for the numbers of a sequence with a `cache`.

use super::reader::{self, Followed};
use super::{Assignment, Holder};
use crate::model::program::Program;
use std::collections::BTreeSet;

/// Levels of fields that are followed: a row, its payload, and an object in that.
const FIELD_LEVELS: usize = 3;

/// Holders that are followed. A payload that is nested into itself under many keys would have far more.
const HOLDERS_MAX: usize = 2_000;

/// Returns each line with the column, field or variable that it orders by.
pub(crate) fn ordered_uuids(program: &Program) -> Vec<(u32, Holder)> {
    let flow = reader::read(program, Followed::UuidOrder);
    let holders = holders_of_copies(Holder::Uuid, &flow.assignments);

    let mut found = Vec::new();
    for decision in flow.decisions.iter().filter(|decision| decision.is_ordering) {
        let random = decision.reads.iter().filter(|holder| holders.contains(holder));
        let named = random.filter(|holder| holder.name(program).is_some_and(|name| !name.is_empty()));
        let best = named
            .rev()
            .max_by_key(|holder| (matches!(holder, Holder::Column(..)), draws(holder, &flow.assignments)));
        found.extend(best.map(|holder| (decision.line, holder.clone())));
    }
    found
}

/// Returns the first line that orders by the values of a column, also by way of variables and messages.
pub(crate) fn line_ordering_by(program: &Program, column: Holder) -> Option<u32> {
    let flow = reader::read(program, Followed::UuidOrder);
    let mut holders = holders_of_copies(column.clone(), &flow.assignments);
    holders.insert(column);
    let mut orderings = flow.decisions.iter().filter(|decision| decision.is_ordering);
    let found = orderings.find(|decision| decision.reads.iter().any(|holder| holders.contains(holder)));
    found.map(|decision| decision.line)
}

fn draws(holder: &Holder, assignments: &[Assignment]) -> bool {
    assignments
        .iter()
        .any(|assignment| assignment.to == *holder && assignment.from == [Holder::Uuid])
}

fn holders_of_copies(source: Holder, assignments: &[Assignment]) -> BTreeSet<Holder> {
    let (mut known, mut open) = (BTreeSet::new(), vec![source]);
    while let Some(holder) = open.pop().filter(|_| known.len() < HOLDERS_MAX) {
        for Assignment { from, to, .. } in assignments {
            let copies = from.iter().filter_map(|from| copied(&holder, from, to));
            open.extend(copies.filter(|copy| copy.levels() <= FIELD_LEVELS && known.insert(copy.clone())));
        }
    }
    known
}

/// The place to which an assignment brings the value of a holder. A row takes its fields with it.
fn copied(holder: &Holder, from: &Holder, to: &Holder) -> Option<Holder> {
    match holder {
        _ if holder == from => Some(to.clone()),
        Holder::FieldOf(row, name) => Some(Holder::FieldOf(Box::new(copied(row, from, to)?), name.clone())),
        _ => None,
    }
}
