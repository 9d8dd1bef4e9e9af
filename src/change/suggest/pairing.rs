//! The fields by which the entries of one relation name their causes, for the additions of a menu.

use super::field::Field;
use super::form::KeyForm;
use super::key::PairingKey;
use super::observed::observe;
use super::written::{column, expr_text};
use crate::base::value::Name;
use crate::engine::simulation::World;
use crate::model::expression::{Expr, SqlType};
use crate::model::program::value_flow::Assignments;
use crate::model::program::{CAUSE, EFFECT, OWN, Relation, Scenario};

/// A field that has the value of a column of the cause. One of the two may have a text before that value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Pairing {
    field: Field,
    form: KeyForm,
}

impl Pairing {
    /// The column that is the field, or has it in its JSON.
    pub fn column(&self) -> &Name {
        &self.field.column
    }

    pub fn is_equal(&self) -> bool {
        self.form == KeyForm::Equal
    }

    /// The type of a field within JSON. `None` for a column.
    pub fn type_in_json(&self) -> Option<&'static str> {
        match self.field.cast {
            _ if self.field.path.is_empty() => None,
            Some(SqlType::Int) => Some("int"),
            Some(_) => Some("bigint"),
            None => Some("text"),
        }
    }

    /// The code that reads the field, given the code of its column: `(m.body->>'order')::int` for `m.body`.
    pub fn code(&self, of_column: &str) -> String {
        written(&self.field.within(column(OWN, &of_column.into())))
    }

    /// The condition of a promise whose effects have this field.
    pub fn matching(&self, cause_column: &Name) -> String {
        let effect = self.field.within(column(EFFECT, self.column()));
        written(&self.form.condition(effect, column(CAUSE, cause_column)))
    }

    /// The condition that an entry belongs to a cause, given the code of its column and that of the cause's value.
    pub fn condition(&self, of_column: &str, of_cause: &str) -> String {
        let effect = self.field.within(column(OWN, &of_column.into()));
        written(&self.form.condition(effect, column(OWN, &of_cause.into())))
    }

    /// True if both fields have the same value for one cause.
    pub fn has_form_of(&self, other: &Pairing) -> bool {
        self.form == other.form
    }

    /// The pairing of entries that have the value of this field in a column.
    pub fn copied_to(&self, column: &str) -> Pairing {
        Pairing {
            field: Field::of_column(&column.into()),
            form: self.form.clone(),
        }
    }
}

/// Fields and forms have only parts that can be written.
fn written(expr: &Expr) -> String {
    expr_text(expr).unwrap_or_default()
}

/// Returns the fields of `effect` in which each entry has this column of a cause, the best first.
pub(crate) fn pairings(
    scenario: &Scenario,
    world: &World,
    effect: Relation,
    cause: Relation,
    column: &Name,
) -> Vec<Pairing> {
    let column = Field::of_column(column);
    if effect == cause {
        return vec![Pairing {
            field: column,
            form: KeyForm::Equal,
        }];
    }
    let assignments = Assignments::of(&scenario.program);
    let [effects, causes] = [effect, cause].map(|relation| observe(scenario, &assignments, world, relation));
    let mut found = Vec::new();
    for (quality, key) in PairingKey::between(&effects, &causes) {
        let Some(part) = key.only_part() else { continue };
        if part.cause == column && quality.effects == 100 && quality.is_convincing() {
            found.push(Pairing {
                field: part.effect.clone(),
                form: part.form.clone(),
            });
        }
    }
    found
}
