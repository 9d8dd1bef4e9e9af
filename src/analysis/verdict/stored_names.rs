//! Keeps the names of a subject's uuids in the subject, because a finding is put into words without its run.
//!
//! [`Subject`] is released and gains no field, so the names are a private remark on its row. Only this file knows that form.

use super::uuid_names::{ItemName, UuidNames};
use super::{Finding, FindingDetails, Subject};
use crate::base::generated_uuids::generated_uuids_of;
use crate::base::value::{Name, Row, Value};
use crate::model::program::Program;
use std::rc::Rc;

/// The field for the item of the subject itself. No column can have this name.
const ITSELF: &str = "";

impl Subject {
    pub(super) fn store_names(&mut self, program: &Program, item: Option<&ItemName>, names: &UuidNames) {
        let mut fields = vec![Name::from(ITSELF)];
        let mut values = vec![encoded(program, item)];
        for uuid in self.row.iter().flat_map(generated_uuids_of) {
            fields.push(Name::from(uuid));
            values.push(encoded(program, names.get(uuid)));
        }
        self.row = self
            .row
            .as_ref()
            .map(|row| row.with_remark(Row::new(fields.into(), values)));
    }

    /// The item that names a subject with a generated key.
    pub(super) fn item(&self, program: &Program) -> Option<ItemName> {
        decoded(program, self.stored_names()?.get(ITSELF)?)
    }

    pub(super) fn uuid_names(&self, program: &Program) -> UuidNames {
        let mut names = UuidNames::default();
        for (uuid, value) in self.stored_names().into_iter().flat_map(Row::fields) {
            names
                .0
                .extend(decoded(program, value).map(|name| (uuid.to_string(), name)));
        }
        names
    }

    fn stored_names(&self) -> Option<&Row> {
        self.row.as_ref()?.remark()
    }
}

impl Finding {
    /// The names of the uuids in all rows that its sentence can mention.
    pub(super) fn uuid_names(&self, program: &Program) -> UuidNames {
        let others = match &self.details {
            FindingDetails::Pairing {
                cause, effects, held, ..
            } => {
                vec![cause.as_ref(), effects.first(), held.as_ref().map(|held| &held.subject)]
            }
            FindingDetails::Disagreement { cause, effect, .. } => vec![cause.as_ref(), effect.as_ref()],
            _ => Vec::new(),
        };
        let mut names = self.subject.uuid_names(program);
        for subject in others.into_iter().flatten() {
            names.0.extend(subject.uuid_names(program).0);
        }
        names
    }
}

fn encoded(program: &Program, name: Option<&ItemName>) -> Value {
    let Some(name) = name else { return Value::Null };
    let index = program
        .relations()
        .take_while(|relation| *relation != name.relation)
        .count();
    Value::List(Rc::new(vec![Value::Int(index as i64), Value::text(&name.key)]))
}

fn decoded(program: &Program, value: &Value) -> Option<ItemName> {
    let Value::List(parts) = value else { return None };
    let [Value::Int(index), key] = parts.as_slice() else {
        return None;
    };
    Some(ItemName {
        relation: program.relations().nth(*index as usize)?,
        key: key.to_string(),
    })
}
