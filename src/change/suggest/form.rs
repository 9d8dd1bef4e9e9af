//! The forms in which an effect has the value of its cause: as it is, or with a text before one of the two.

use super::written::{binary, text_value};
use crate::base::value::Value;
use crate::model::expression::{Expr, Operator};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum KeyForm {
    Equal,
    /// The effect has this text before the cause's value: `'evt-' || cause.id`.
    BeforeCause(String),
    /// The cause has this text before the effect's value.
    BeforeEffect(String),
}

impl KeyForm {
    /// `None` if the two values are not related.
    pub fn of(effect: &Value, cause: &Value) -> Option<KeyForm> {
        match (effect, cause) {
            (Value::Int(one), Value::Int(other)) => (one == other).then_some(KeyForm::Equal),
            (Value::Text(one), Value::Text(other)) if one == other => (!one.is_empty()).then_some(KeyForm::Equal),
            (Value::Text(effect), Value::Int(cause)) => before(effect, &cause.to_string()).map(KeyForm::BeforeCause),
            (Value::Int(effect), Value::Text(cause)) => before(cause, &effect.to_string()).map(KeyForm::BeforeEffect),
            (Value::Text(effect), Value::Text(cause)) => {
                let reverse = || before(cause, effect).map(KeyForm::BeforeEffect);
                before(effect, cause).map(KeyForm::BeforeCause).or_else(reverse)
            }
            _ => None,
        }
    }

    pub fn condition(&self, effect: Expr, cause: Expr) -> Expr {
        let behind = |text: &str, value| binary(Operator::Concatenate, text_value(text), value);
        match self {
            KeyForm::Equal => binary(Operator::Equal, effect, cause),
            KeyForm::BeforeCause(text) => binary(Operator::Equal, effect, behind(text, cause)),
            KeyForm::BeforeEffect(text) => binary(Operator::Equal, behind(text, effect), cause),
        }
    }

    /// True if the value is a whole word, as 1001 in `evt-1001`. False for the 1 in `M1`.
    pub fn is_whole_word(&self) -> bool {
        match self {
            KeyForm::Equal => true,
            KeyForm::BeforeCause(text) | KeyForm::BeforeEffect(text) => !text.ends_with(char::is_alphanumeric),
        }
    }
}

/// Returns the text before a value at the end of another. The value must not begin within a word or number.
fn before(whole: &str, end: &str) -> Option<String> {
    let before = whole.strip_suffix(end).filter(|_| !end.is_empty())?;
    let is_within = |one: char, other: char| {
        one.is_ascii_digit() && other.is_ascii_digit() || one.is_alphabetic() && other.is_alphabetic()
    };
    let border = before.chars().next_back().zip(end.chars().next());
    (!border.is_some_and(|(one, other)| is_within(one, other))).then(|| before.to_owned())
}
