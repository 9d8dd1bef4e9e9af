//! The names of the generated uuids that a finding mentions.

use super::uuid_names::{ItemName, UuidNames};
use super::{Finding, FindingDetails, Subject};
use crate::base::generated_uuids::generated_uuids_of;

impl Subject {
    /// Takes from the names of a run those that its row needs.
    pub(super) fn store_names(&mut self, item: Option<&ItemName>, names: &UuidNames) {
        let uuids = self.row.iter().flat_map(generated_uuids_of);
        let named = uuids.filter_map(|uuid| Some((uuid.to_owned(), names.get(uuid)?.clone())));
        self.uuid_names = UuidNames::default();
        self.uuid_names.0.extend(named);
        self.item = item.cloned();
    }
}

impl Finding {
    /// The names of the uuids in all rows that its sentence can mention.
    pub(super) fn uuid_names(&self) -> UuidNames {
        let others = match &self.details {
            FindingDetails::Pairing {
                cause, effects, held, ..
            } => {
                vec![cause.as_ref(), effects.first(), held.as_ref().map(|held| &held.subject)]
            }
            FindingDetails::Disagreement { cause, effect, .. } => vec![cause.as_ref(), effect.as_ref()],
            _ => Vec::new(),
        };
        let mut names = self.subject.uuid_names.clone();
        for subject in others.into_iter().flatten() {
            names.0.extend(subject.uuid_names.0.clone());
        }
        names
    }
}
