//! Compares the compiled scenarios before and after a removal. All that does not concern a removed part must still be there.
//!
//! A cut takes lines, and a line can hold more than one part. So no cut is trusted. The numbers of the parts change with a removal, and
//! each side is therefore described by names.

use super::extent::{Extent, Obstacle};
use super::remainder::Remainder;
use super::service_code::ServiceCode;
use crate::base::value::Name;
use crate::model::program::part::Part;
use crate::model::program::{Exhausted, Promise, PromiseKind, QueueRules, Relation, RowSet, Scenario};
use crate::model::sql::{ForeignKey, TableSchema};

/// All that the text says about a table, queue or outside party.
#[derive(PartialEq)]
struct Declaration<'p> {
    name: String,
    /// With columns, keys and checks.
    schema: Option<TableSchema>,
    initial_inserts: usize,
    rules: Option<QueueRules>,
    dead_letter_queue: Option<String>,
    topics: Vec<&'p Name>,
    /// The columns that may differ; `None` stands for all.
    allowances: Vec<Option<&'p str>>,
}

/// Returns the part that would lose something.
pub(super) fn check(before: &Scenario, extent: &Extent<'_>, after: &Scenario) -> Result<(), Obstacle> {
    let old = extent.remainder();
    let new = Remainder {
        program: &after.program,
        removed: &[],
    };
    check_declarations(old, new)?;
    check_services(old, new)?;

    let mut present = after.promises.iter().map(|promise| new.sets_of(promise));
    for promise in before.promises.iter().filter(|promise| !extent.ends(promise)) {
        let sets = old.sets_of(promise);
        if !present.any(|other| other == sets) {
            return Err(extent.needed_for(promise).in_line(promise.line));
        }
    }
    Ok(())
}

fn check_declarations(old: Remainder<'_>, new: Remainder<'_>) -> Result<(), Obstacle> {
    let mut present = new.relations().map(|relation| new.declaration(relation));
    for relation in old.relations() {
        if present.next() != Some(old.declaration(relation)) {
            return Err(Obstacle::NeededBy(old.program.short_relation_name(relation).to_owned()));
        }
    }
    Ok(())
}

fn check_services(old: Remainder<'_>, new: Remainder<'_>) -> Result<(), Obstacle> {
    let mut present = new.program.services.iter();
    for (number, service) in (0..).zip(&old.program.services) {
        if old.removed.contains(&Part::Service(number)) {
            continue;
        }
        let needs_it = || Obstacle::NeededBy(service.name.to_string());
        let before = ServiceCode::of(old, service);
        let after = ServiceCode::of(new, present.next().ok_or_else(needs_it)?);
        if let Some(line) = before
            .request_missing_in(&after)
            .or_else(|| before.use_of_removed_result())
        {
            return Err(needs_it().in_line(line));
        }
        if before.graphs() != after.graphs() {
            return Err(needs_it());
        }
    }
    Ok(())
}

impl<'p> Remainder<'p> {
    fn declaration(self, relation: Relation) -> Declaration<'p> {
        let program = self.program;
        let allowances = program.settings.allowed_differences.iter();
        let allowances = allowances.filter(|allowed| allowed.relation.source() == relation);
        let mut declaration = Declaration {
            name: program.relation_name(relation),
            schema: program.table_schema(relation).cloned(),
            initial_inserts: 0,
            rules: None,
            dead_letter_queue: None,
            topics: Vec::new(),
            allowances: allowances.map(|allowed| allowed.column.as_deref()).collect(),
        };
        declaration.schema.iter_mut().for_each(TableSchema::forget_lines);
        if let (Relation::Table { database, table }, Some(schema)) = (relation, &mut declaration.schema) {
            self.renumber_foreign_keys(database, schema);
            let inserts = program.databases[usize::from(database)].initial.iter();
            declaration.initial_inserts = inserts.filter(|insert| insert.table == table).count();
        }
        if let Relation::Queue(queue) = relation {
            let schema = &program.queues[usize::from(queue)];
            let topics = program.topics_of(queue);
            declaration.topics = topics.map(|topic| &topic.name).collect();
            declaration.rules = Some(schema.rules);
            if let Exhausted::Dead(dead) = schema.exhausted {
                declaration.dead_letter_queue = Some(program.relation_name(Relation::Queue(dead)));
            }
        }
        declaration
    }

    /// A foreign key to a removed table goes. The others get the number that their parent has after the removal.
    fn renumber_foreign_keys(self, database: u16, schema: &mut TableSchema) {
        let stays = |table: &u16| {
            let table = *table;
            self.has(Relation::Table { database, table })
        };
        schema.foreign_keys.retain_mut(|ForeignKey { parent, .. }| {
            let has_parent = stays(&parent.table);
            parent.table = (0..parent.table).filter(stays).count() as u16;
            has_parent
        });
    }

    /// The names of the sets of a promise, of its places to wait in, and of its excuses.
    fn sets_of(self, promise: &Promise) -> [Vec<String>; 3] {
        let waiting: &[RowSet] = match &promise.kind {
            PromiseKind::Each { waiting, .. } => waiting,
            _ => &[],
        };
        let names = |sets: &[RowSet]| self.names(sets.iter().map(|set| set.relation));
        [self.names(promise.relations()), names(waiting), names(&promise.unless)]
    }
}
