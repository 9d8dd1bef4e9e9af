//! Enum types, which are part of a schema. `sql` exports them.

use super::{ErrorClass, Failure};
use crate::base::value::Name;

/// `create type NAME as enum`. Its values are texts.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct EnumType {
    pub name: Name,
    /// In ascending order.
    pub labels: Vec<Name>,
}

impl EnumType {
    /// Position of a label; an error for any other text.
    pub fn position(&self, label: &str) -> Result<usize, Failure> {
        let found = self.labels.iter().position(|known| **known == *label);
        found.ok_or_else(|| {
            let detail = format!("invalid input value for enum {}: \"{label}\"", self.name);
            Failure::new(ErrorClass::Error, detail)
        })
    }
}
