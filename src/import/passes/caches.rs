//! Entries of a cache that matter after a crash: locks, and ids of processed messages.

use super::{Act, Meanings, Walk};
use crate::import::phrases::SaidTable;
use crate::import::words::Meaning;

impl Walk<'_> {
    pub(super) fn use_cache(&mut self, from: usize, cache: usize, text: &str, said: Meanings) {
        let pass = self.current(from).map(|pass| &self.outline.passes[pass]);
        let names_lock = self
            .dictionary
            .words(text)
            .iter()
            .any(|word| word.is(Meaning::Lock) && !word.is(Meaning::Keyed));
        let is_about_id =
            said.has_any(&[Meaning::Seen, Meaning::Processed, Meaning::Keyed]) && !said.has(Meaning::Delete);
        if let Some(pass) = pass.filter(|_| is_about_id && !names_lock) {
            let is_stored = pass.steps.iter().any(|step| matches!(step.act, Act::Remember(_)));
            let inbox = self.outline.table(cache, &SaidTable::inbox(), true);
            match said.has(Meaning::Keyed) || self.is_writing(text) {
                _ if is_stored => {}
                true => self.add(from, Act::Remember(inbox), text),
                false => self.add(from, Act::LookUp(inbox), text),
            }
        } else if said.has(Meaning::Lock) {
            self.lock_in_cache(from, cache, text);
        }
    }

    /// A lock in a cache stays after a crash, unless it expires.
    fn lock_in_cache(&mut self, from: usize, cache: usize, text: &str) {
        const EXPIRES: [&str; 7] = ["ex", "px", "ttl", "expire", "expiry", "expires", "timeout"];
        let words = self.dictionary.words(text);
        let expires = |word: &str| {
            EXPIRES.contains(&&*word.to_lowercase())
                || word.starts_with(|c: char| c.is_ascii_digit()) && word.ends_with('s')
        };
        if words.iter().any(|word| expires(word.text)) {
            self.expiring.push(cache);
        }
        if self.expiring.contains(&cache) {
            return;
        }
        let said = |status: &str| SaidTable {
            name: "lock".to_owned(),
            status: Some(status.to_owned()),
            is_working: status == "locked",
            ..SaidTable::default()
        };
        let is_held = self.outline.find_table(cache, &said("locked")).is_some();
        let status = if is_held { "released" } else { "locked" };
        let table = self.outline.table(cache, &said(status), !is_held);
        let act = match is_held {
            true => Act::Update(table, Some(status.to_owned())),
            false => Act::Insert(table, Some(status.to_owned())),
        };
        self.add(from, act, text);
    }
}
