//! The doubt about a promise that holds only because a row had a value once, which a later message has overwritten.

use super::{Doubt, DoubtKind};
use crate::base::texts;
use crate::engine::simulation::World;
use crate::judge::verdict::outdated::outdated_rows;
use crate::judge::verdict::{CheckContext, OutdatedRow};
use crate::model::expression::Expr;
use crate::model::program::{Program, Relation, Scenario, Service};
use crate::model::sql::Statement;

/// `end` is that of the run without a fault.
pub(super) fn undone_effects(scenario: &Scenario, end: &World) -> Vec<Doubt> {
    let program = &scenario.program;
    let mut doubts = Vec::new();
    for row in outdated_rows(&CheckContext::new(scenario, end)) {
        let promise = &scenario.promises[row.promise];
        if promise.relations().last() != Some(&row.subject.relation) || !is_overwritten(&row, program) {
            continue;
        }
        let (table, columns) = (program.relation_name(row.subject.relation), row.changed.join(", "));
        doubts.push(Doubt::at_line(
            DoubtKind::UndoneEffect,
            promise.line,
            &table,
            |language| texts::doubt_undone_effect(language, &columns, &promise.line, &table),
        ));
    }
    doubts
}

/// False for a flow, whose statements name each of its later statuses. A value that is handed in has no such order.
fn is_overwritten(row: &OutdatedRow, program: &Program) -> bool {
    let (Relation::Table { database, table }, Some(schema)) =
        (row.subject.relation, program.table_schema(row.subject.relation))
    else {
        return false;
    };
    let mut values = Vec::new();
    for (.., request) in program.services.iter().flat_map(Service::requests) {
        if let Some((used, Statement::Update(update))) = request.sql()
            && (used, update.table) == (database, table)
        {
            let changed = update
                .set
                .iter()
                .filter(|(column, _)| row.changed.contains(&schema.names[usize::from(*column)]));
            values.extend(changed.map(|(_, value)| value));
        }
    }
    !values.is_empty() && values.iter().all(|value| matches!(value, Expr::Parameter(_)))
}
