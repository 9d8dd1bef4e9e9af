//! Chooses among the keys whose fields belong together. An amount flows into both rows as well as an id does, but two refunds can have
//! one amount.

use super::{KeyPart, PairingKey};
use crate::change::suggest::field::Field;
use crate::change::suggest::form::KeyForm;
use crate::change::suggest::observed::{Observed, ObservedRow};
use crate::change::suggest::promised::PromisedKey;
use crate::model::program::value_flow::Link;

/// Compared field by field, so each of them only breaks the ties of those above it. The greater one is better.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::change::suggest) struct KeyQuality {
    /// Effects that have a cause, in percent.
    pub effects: usize,
    /// Share of these effects with only one cause, in percent.
    pub unique: usize,
    /// Causes that have an effect, in percent.
    causes: usize,
    /// The text already pairs the two relations by it.
    is_promised: bool,
    identity: Identity,
    /// A second field is of use only if it completes a key.
    is_single: bool,
    link: Option<Link>,
    /// `order_id = 1001` is easier to read than `id = 'evt-1001'`.
    is_equal: bool,
    /// `order_id` belongs to `orders`.
    is_named_after_relation: bool,
    /// The `id` of a message outlasts a change of its `body`.
    is_key_of_effect: bool,
    has_same_names: bool,
    /// Both fields have the same name, or both identify something: `order_id` is no `total`.
    pub has_fitting_names: bool,
}

/// The reason to expect that a key tells two items apart in other runs, too. The weakest comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Identity {
    Unknown,
    /// One side is named like an id, or is part of a unique key.
    Likely,
    KeyOfEffect,
    KeyOfCause,
}

impl KeyQuality {
    pub(super) fn of(key: &PairingKey, effects: &Observed, causes: &Observed) -> KeyQuality {
        let (effect_rows, cause_rows) = (effects.compared_rows(), causes.compared_rows());
        let partners = |effect: &ObservedRow| cause_rows.iter().filter(|cause| key.matches(effect, cause)).count();
        let has_effect = |cause: &&ObservedRow| effect_rows.iter().any(|effect| key.matches(effect, cause));
        let counts = Vec::from_iter(effect_rows.iter().map(partners).filter(|count| *count > 0));

        let parts = &key.0;
        let is_whole = |promised: &PromisedKey| {
            promised.pairs.len() == parts.len() && parts.iter().all(|part| promised.has(&part.effect, &part.cause))
        };
        let is_named =
            |part: &KeyPart| causes.is_named_by(part.effect.name()) || effects.is_named_by(part.cause.name());
        KeyQuality {
            effects: percent(counts.len(), effect_rows.len()),
            unique: percent(counts.iter().filter(|count| **count == 1).count(), counts.len()),
            causes: percent(cause_rows.iter().filter(has_effect).count(), cause_rows.len()),
            is_promised: effects.promised_keys_with(causes).any(is_whole),
            identity: Identity::of(parts, effects, causes),
            is_single: parts.len() == 1,
            link: parts.iter().map(|part| part.link).min().flatten(),
            is_equal: parts.iter().all(|part| part.form == KeyForm::Equal),
            is_named_after_relation: parts.iter().any(is_named),
            is_key_of_effect: effects.has_key_among(parts.iter().map(|part| &part.effect)),
            has_same_names: parts.iter().all(has_same_names),
            has_fitting_names: parts.iter().all(|part| has_fitting_names(part, effects, causes)),
        }
    }

    /// True if a reader would accept it as the key, whichever rows it pairs in this run.
    pub fn is_convincing(self) -> bool {
        let is_copied_key = self.link == Some(Link::OneValue) && self.identity >= Identity::KeyOfEffect;
        self.is_promised || is_copied_key || self.has_fitting_names
    }
}

impl Identity {
    fn of(parts: &[KeyPart], effects: &Observed, causes: &Observed) -> Identity {
        let has_id =
            |part: &KeyPart| identifies(&part.effect, effects, causes) || identifies(&part.cause, causes, effects);
        if causes.has_key_among(parts.iter().map(|part| &part.cause)) {
            Identity::KeyOfCause
        } else if effects.has_key_among(parts.iter().map(|part| &part.effect)) {
            Identity::KeyOfEffect
        } else if parts.iter().all(has_id) {
            Identity::Likely
        } else {
            Identity::Unknown
        }
    }
}

fn has_same_names(part: &KeyPart) -> bool {
    part.effect.name().eq_ignore_ascii_case(part.cause.name())
}

fn has_fitting_names(part: &KeyPart, effects: &Observed, causes: &Observed) -> bool {
    has_same_names(part) || identifies(&part.effect, effects, causes) && identifies(&part.cause, causes, effects)
}

/// True if a field of one relation is named like an id or after the other relation, or is part of a unique key.
pub(super) fn identifies(field: &Field, relation: &Observed, other: &Observed) -> bool {
    let is_in_key = field.path.is_empty() && relation.is_key(&field.column);
    is_in_key || field.name().to_lowercase().ends_with("id") || other.is_named_by(field.name())
}

fn percent(part: usize, all: usize) -> usize {
    (100 * part).checked_div(all).unwrap_or(0)
}
