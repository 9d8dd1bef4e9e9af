//! A recovery that runs only when its process starts, and so comes before the row is old enough.

use super::super::reason::Reason;
use super::row::LeftRow;
use crate::base::fact::EventId;
use crate::base::value::{Duration, Millis, Value};
use crate::engine::simulation::UsedStatement;
use crate::model::expression::{Expr, Operator};
use crate::model::program::TriggerKind;
use crate::model::program::conditions::{condition_columns, visit_conditions};

impl LeftRow<'_, '_> {
    /// Only a time kept the row from a statement of a `start` block.
    pub fn too_young_at_start(&self, used: &UsedStatement<'_>) -> Option<Reason> {
        let (trace, table) = (self.trace, self.row.relation);
        if *trace.block_of_use(used)?.kind(trace.program) != TriggerKind::Start {
            return None;
        }
        let is_recovery =
            |id: &EventId| trace.is_by(*id, used.instance) && trace.statement(*id) == Some(used.statement);
        let recovery = trace.ids_from(self.last_change()? + 1).rfind(is_recovery)?;
        let has_other_obstacle = used
            .unmet
            .iter()
            .any(|condition| !condition.columns().any(|column| self.time_in(column).is_some()));
        if has_other_obstacle || trace.finds(recovery, self.row) || trace.failure(recovery).is_some() {
            return None;
        }

        let columns = condition_columns(used.statement, table);
        let time = columns.into_iter().find_map(|column| self.time_in(column))?;
        let age = trace.event(recovery)?.at - time;
        let reason = match self.required_age(used, recovery) {
            Some(required) if age <= required => {
                say!(trace, [recovery] => why_too_young_at_start(plain(Duration(required)), place(table), who(recovery)))
            }
            None if age <= 0 => say!(trace, [recovery] => why_not_due_at_start(place(table), who(recovery))),
            _ => None,
        };
        Some(reason?.after(trace.state(self.end_of_last_writer())))
    }

    fn time_in(&self, column: u16) -> Option<Millis> {
        match self.trace.left(self.row)?.row.values().get(usize::from(column))? {
            Value::Time(time) => Some(*time),
            _ => None,
        }
    }

    /// The interval in the condition of a statement, or the distance to the cut-off that the program has passed to it.
    fn required_age(&self, used: &UsedStatement<'_>, step: EventId) -> Option<Millis> {
        let trace = self.trace;
        let (parameters, sent_at) = (
            trace.history.parameters(trace.lookup(step)?)?,
            trace.event(step)?.sent_at,
        );
        let (mut ages, mut is_computed) = (Vec::new(), false);
        visit_conditions(used.statement, self.row.relation, &mut |part| {
            let value = match part {
                Expr::Literal(value) => Some(value),
                Expr::Parameter(slot) => parameters.get(usize::from(*slot)),
                _ => None,
            };
            match value {
                Some(Value::Interval(age)) => ages.push(*age),
                Some(Value::Time(cut_off)) if *cut_off < sent_at => ages.push(sent_at - cut_off),
                _ => is_computed |= matches!(part, Expr::Binary(Operator::Multiply | Operator::Divide, ..)),
            }
        });
        match ages[..] {
            [age] if !is_computed => Some(age),
            _ => None,
        }
    }
}
