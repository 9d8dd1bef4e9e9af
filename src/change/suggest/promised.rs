//! The fields by which the promises of a text already pair the entries of two relations.

use super::field::Field;
use crate::judge::verdict::join::flatten;
use crate::model::expression::{Expr, Operator, Slot};
use crate::model::program::{CAUSE, EFFECT, PromiseKind, Relation, Scenario};

/// The `matching` of one promise, as seen from one of its two relations.
pub(super) struct PromisedKey {
    pub other_relation: Relation,
    /// Each field of this relation, with that of the other.
    pub pairs: Vec<(Field, Field)>,
}

impl PromisedKey {
    /// Returns the keys of all promises that have this relation as their effect or as their cause.
    pub fn all_of(scenario: &Scenario, relation: Relation) -> Vec<PromisedKey> {
        let mut keys = Vec::new();
        for promise in &scenario.promises {
            let (PromiseKind::Each {
                effect,
                cause,
                matching,
                ..
            }
            | PromiseKind::Agree {
                effect,
                cause,
                matching,
                ..
            }) = &promise.kind
            else {
                continue;
            };
            let (effect, cause) = (effect.relation.source(), cause.relation.source());
            if effect == relation {
                keys.push(PromisedKey::of(matching, (EFFECT, CAUSE), cause));
            } else if cause == relation {
                keys.push(PromisedKey::of(matching, (CAUSE, EFFECT), effect));
            }
        }
        keys
    }

    fn of(matching: &Expr, (row, other_row): (Slot, Slot), other_relation: Relation) -> PromisedKey {
        let pair = |condition: &Expr| {
            let (fields, others) = (Field::read_by(condition, row), Field::read_by(condition, other_row));
            match (condition, &fields[..], &others[..]) {
                (Expr::Binary(Operator::Equal, ..), [field], [other]) => Some((field.clone(), other.clone())),
                _ => None,
            }
        };
        PromisedKey {
            other_relation,
            pairs: flatten(matching, Operator::And).into_iter().filter_map(pair).collect(),
        }
    }

    pub fn has(&self, field: &Field, other: &Field) -> bool {
        self.pairs.iter().any(|pair| pair.0.is(field) && pair.1.is(other))
    }
}
