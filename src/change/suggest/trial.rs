//! Runs a promise before it is suggested.

use crate::engine::simulation::World;
use crate::judge::verdict::outdated::outdated_rows;
use crate::judge::verdict::undisturbed::ambiguous;
use crate::judge::verdict::{CheckContext, Finding, FindingDetails, OutdatedRow, Subject, judge};
use crate::model::expression::{Expr, Operator};
use crate::model::program::{FindingKind, Instruction, Program, Promise, Request, Scenario};
use crate::model::sql::{Default, Statement};

/// Returns true if the promise can be suggested: the undisturbed run keeps it, or breaks it in a way that no design can mean.
pub(super) fn passes(scenario: &Scenario, world: &World, promise: &Promise) -> bool {
    let alone = alone(scenario, promise);
    let findings = judge(&alone, world);
    // Promises that hold say that the run is correct.
    let is_correct = || !scenario.promises.is_empty() && judge(scenario, world).is_empty();
    ambiguous(&alone, world).is_empty()
        && (findings.is_empty() || !is_correct() && findings.iter().all(|finding| is_evident(scenario, finding)))
}

/// Returns true if a promise about the end decides what `row` leaves open: it holds in the undisturbed run, unless that leaves the same open.
pub(super) fn decides(scenario: &Scenario, world: &World, promise: &Promise, row: &OutdatedRow) -> bool {
    let usual = || outdated_rows(&CheckContext::new(scenario, world));
    judge(&alone(scenario, promise), world).is_empty() || usual().iter().any(|usual| usual.is_like(row))
}

fn alone(scenario: &Scenario, promise: &Promise) -> Scenario {
    Scenario {
        promises: vec![promise.clone()],
        ..scenario.clone()
    }
}

/// Returns true for work that is left over, for the same effect twice, and for a loss where the code treats all causes alike. Any other
/// finding is as likely to come from a wrong guess.
fn is_evident(scenario: &Scenario, finding: &Finding) -> bool {
    match (finding.kind, &finding.details) {
        (FindingKind::Stuck | FindingKind::Blocked | FindingKind::DeadLettered, _) => true,
        (FindingKind::Lost, _) => !chooses_by_value(&scenario.program),
        (FindingKind::Duplicate, FindingDetails::Pairing { effects, .. }) => {
            effects.windows(2).all(|pair| are_alike(scenario, &pair[0], &pair[1]))
        }
        _ => false,
    }
}

/// Returns true if an `if` or a select has a condition such as `total > 100` or `row.is_gift`, which can leave out a cause on purpose.
fn chooses_by_value(program: &Program) -> bool {
    let code = program.services.iter().flat_map(|service| &service.code);
    let mut conditions = code.filter_map(|instruction| match instruction {
        Instruction::Unless { condition, .. } => Some(condition),
        Instruction::Step {
            request:
                Request::Sql {
                    statement: Statement::Select(select),
                    ..
                },
            ..
        } => select.filter.as_ref(),
        _ => None,
    });
    conditions.any(tests_value)
}

fn tests_value(condition: &Expr) -> bool {
    match condition {
        Expr::Binary(Operator::And | Operator::Or, left, right) => tests_value(left) || tests_value(right),
        Expr::Binary(_, left, right) => matches!(**left, Expr::Literal(_)) || matches!(**right, Expr::Literal(_)),
        // `not sent` asks for open work.
        Expr::Not(of) => !matches!(**of, Expr::Column { .. }) && tests_value(of),
        Expr::Field(..) | Expr::Column { .. } | Expr::InList(..) | Expr::Call(..) => true,
        _ => false,
    }
}

/// Returns true if two rows differ only in the values that the database fills in.
fn are_alike(scenario: &Scenario, one: &Subject, other: &Subject) -> bool {
    let schema = scenario.program.table_schema(one.relation);
    let is_filled_in = |column: usize| {
        let column = schema.and_then(|schema| schema.columns.get(column));
        column.is_some_and(|column| match &column.default {
            Default::Serial => true,
            Default::Expr(value) => value.calls(&|_| true),
            Default::Null => false,
        })
    };
    let rows = one.row.as_ref().zip(other.row.as_ref());
    rows.is_some_and(|(one, other)| {
        let mut values = one.values().iter().zip(other.values()).enumerate();
        values.all(|(column, (one, other))| one == other || is_filled_in(column))
    })
}
