//! The keys that pair effects with their causes.
//!
//! Two fields belong together if one value flows into both, or if a promise of the text pairs them. The run only shows the form in which
//! they have that value. `quality` chooses among such keys.

mod quality;

use super::field::Field;
use super::form::KeyForm;
use super::observed::{Observed, ObservedField, ObservedRow};
use super::written::column;
use crate::base::sorting::SharedSort;
use crate::base::value::{Name, Value};
use crate::judge::verdict::join::all_of;
use crate::model::expression::{Expr, Slot};
use crate::model::program::CAUSE;
use crate::model::program::value_flow::Link;

pub(super) use quality::KeyQuality;
use quality::identifies;

/// The fields that an effect and its cause have in common: one or two.
#[derive(Clone, Debug)]
pub(super) struct PairingKey(Vec<KeyPart>);

/// A field of the effect that has the value of a field of the cause.
#[derive(Clone, Debug)]
pub(super) struct KeyPart {
    pub effect: Field,
    pub cause: Field,
    pub form: KeyForm,
    /// `None` if only a promise pairs the two.
    link: Option<Link>,
}

impl PairingKey {
    /// Returns the keys that pair the effects with the causes, the best first.
    pub fn between(effects: &Observed, causes: &Observed) -> Vec<(KeyQuality, PairingKey)> {
        let fields = effects.fields.iter();
        let parts = Vec::from_iter(fields.flat_map(|field| KeyPart::all_of(field, effects, causes)));
        let singles = parts.iter().map(|part| PairingKey(vec![part.clone()]));
        let keys = singles.chain(keys_of_two(&parts));
        let mut rated = Vec::from_iter(keys.map(|key| (KeyQuality::of(&key, effects, causes), key)));
        rated.sort_shared_by(|(one, _), (other, _)| other.cmp(one));
        rated
    }

    /// Returns the condition; `effect` is the row that has the effect's columns.
    pub fn condition(&self, effect: Slot) -> Expr {
        all_of(self.0.iter().map(|part| part.condition(effect))).unwrap_or(Expr::Literal(Value::Bool(true)))
    }

    pub fn matches(&self, effect: &ObservedRow, cause: &ObservedRow) -> bool {
        let has_form =
            |part: &KeyPart| form_in((effect, &part.effect), (cause, &part.cause)).as_ref() == Some(&part.form);
        self.0.iter().all(has_form)
    }

    /// The first column of the effect.
    pub fn effect(&self) -> &Name {
        &self.0[0].effect.column
    }

    /// The first column of the cause.
    pub fn cause(&self) -> &Name {
        &self.0[0].cause.column
    }

    /// `None` for a key of two fields.
    pub fn only_part(&self) -> Option<&KeyPart> {
        let [part] = &self.0[..] else { return None };
        Some(part)
    }

    /// True if each side has the same fields.
    pub fn is_own(&self) -> bool {
        let is_own = |part: &KeyPart| part.effect == part.cause && part.form == KeyForm::Equal;
        self.0.iter().all(is_own)
    }
}

/// Two fields, such as `account` and `seq`, can be one key.
fn keys_of_two(parts: &[KeyPart]) -> Vec<PairingKey> {
    let equal = Vec::from_iter(parts.iter().filter(|part| part.form == KeyForm::Equal));
    let mut keys = Vec::new();
    for (index, one) in equal.iter().enumerate() {
        for other in &equal[index + 1..] {
            if one.effect != other.effect && one.cause != other.cause {
                keys.push(PairingKey(vec![KeyPart::clone(one), KeyPart::clone(other)]));
            }
        }
    }
    keys
}

impl KeyPart {
    /// Returns the parts that pair one field of the effects with a field of the causes.
    fn all_of(effect: &ObservedField, effects: &Observed, causes: &Observed) -> Vec<KeyPart> {
        let link = |cause: &ObservedField| effect.origins.link(&cause.origins);
        // A quantity of 1 that comes from the order's `quantity` is not its `id`, even if the text has a 1 for that, too.
        let is_copied = causes.fields.iter().any(|cause| link(cause) == Some(Link::OneValue));
        let may_be_written_twice = !is_copied && !effects.is_numbered(&effect.field.column);

        let mut parts = Vec::new();
        for cause in &causes.fields {
            let mut promised_keys = effects.promised_keys_with(causes);
            let is_promised = promised_keys.any(|key| key.has(&effect.field, &cause.field));
            let is_meant = || may_be_written_twice && may_mean_the_same((effects, effect), (causes, cause));
            let link = link(cause).filter(|link| *link == Link::OneValue || is_meant());
            if link.is_none() && !is_promised {
                continue;
            }
            for form in forms_in_run((effects, &effect.field), (causes, &cause.field)) {
                if is_promised || link == Some(Link::OneValue) || form.is_whole_word() {
                    parts.push(KeyPart {
                        effect: effect.field.clone(),
                        cause: cause.field.clone(),
                        form,
                        link,
                    });
                }
            }
        }
        parts
    }

    fn condition(&self, effect_row: Slot) -> Expr {
        let value = |field: &Field, row| field.within(column(row, &field.column));
        let (effect, cause) = (value(&self.effect, effect_row), value(&self.cause, CAUSE));
        self.form.condition(effect, cause)
    }
}

/// Two spelled-out values can be equal by chance, as a `total` and an `insured` sum. They need one name, or one must identify the cause.
fn may_mean_the_same(
    (effects, effect): (&Observed, &ObservedField),
    (causes, cause): (&Observed, &ObservedField),
) -> bool {
    let (effect, cause) = (&effect.field, &cause.field);
    // The `body` of a message can be its only field.
    let is_whole_message = causes.is_queue() && identifies(effect, effects, causes);
    effect.name().eq_ignore_ascii_case(cause.name()) || identifies(cause, causes, effects) || is_whole_message
}

/// The forms in which any effect has the value of any cause, each once.
fn forms_in_run((effects, effect): (&Observed, &Field), (causes, cause): (&Observed, &Field)) -> Vec<KeyForm> {
    let mut forms = Vec::new();
    for effect_row in effects.compared_rows() {
        for cause_row in causes.compared_rows() {
            forms.extend(form_in((effect_row, effect), (cause_row, cause)).filter(|form| !forms.contains(form)));
        }
    }
    forms
}

fn form_in(
    (effect_row, effect): (&ObservedRow, &Field),
    (cause_row, cause): (&ObservedRow, &Field),
) -> Option<KeyForm> {
    KeyForm::of(effect_row.value(effect)?, cause_row.value(cause)?)
}
