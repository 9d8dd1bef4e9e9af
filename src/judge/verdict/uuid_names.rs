//! The names that stand for generated uuids in all that a person reads: "trip 4".

use crate::base::generated_uuids::{generated_uuids, generated_uuids_of};
use crate::base::value::Row;
use crate::model::program::Relation;
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ItemName {
    /// Gives the noun.
    pub relation: Relation,
    /// The number of its arrival, or the key that the program has given it.
    pub key: String,
}

/// The item of each generated uuid, and of each key that has one as a part.
#[derive(Clone, Debug, Default)]
pub(crate) struct UuidNames(pub(super) BTreeMap<String, ItemName>);

impl UuidNames {
    pub fn get(&self, key: &str) -> Option<&ItemName> {
        self.0.get(key)
    }

    /// Returns the only item that the uuids of a row belong to.
    pub(super) fn mentioned_by(&self, row: &Row) -> Option<&ItemName> {
        let mut names = generated_uuids_of(row).into_iter().filter_map(|uuid| self.get(uuid));
        let first = names.next()?;
        names.all(|name| name == first).then_some(first)
    }

    /// Replaces each uuid by `spell` of its item and of whether it stands in quotes. Two uuids of one item stay, because the text
    /// may be about their difference.
    pub(super) fn replaced(&self, text: &str, spell: &dyn Fn(&ItemName, bool) -> String) -> String {
        let mut replaced = text.to_owned();
        for uuid in generated_uuids(text) {
            let Some(name) = self.get(uuid) else { continue };
            if generated_uuids(text).any(|other| other != uuid && self.get(other) == Some(name)) {
                continue;
            }
            let id = word_around(text, uuid);
            replaced = replaced.replace(&format!("'{id}'"), &spell(name, true));
            replaced = replaced.replace(id, &spell(name, false));
        }
        replaced
    }
}

/// Returns the id that has a uuid as its part, such as `evt-UUID`.
fn word_around<'t>(text: &'t str, uuid: &'t str) -> &'t str {
    let mut words = text.split(|letter: char| !letter.is_alphanumeric() && !matches!(letter, '-' | '_'));
    words.find(|word| word.contains(uuid)).unwrap_or(uuid)
}
