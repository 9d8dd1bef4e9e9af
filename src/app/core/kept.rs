//! Scenarios that the browser keeps for the reader, each under a number of its own.
//!
//! Several tabs share the storage. A text is written only over the one that this page has read or written before; otherwise it
//! becomes a copy.

use crate::base::sorting::SharedSort;
use crate::language::product_choice::without_kafka_leases;
use std::rc::Rc;

pub type KeptKey = u32;

/// Number of an opened text. Edits belong to the same document; undo returns to the document before.
pub type DocumentId = u32;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeptScenario {
    pub key: KeptKey,
    pub text: Rc<str>,
    /// The design before its repair, for the review.
    pub unrepaired: Option<Rc<str>>,
}

/// An edit with errors, as release 7147834 stored it beside its kept scenario. It is only read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidEdit {
    /// The kept text.
    pub before: Rc<str>,
    pub text: Rc<str>,
}

/// The reader's text while the address does not hold it: no link can, it has a secret, or a run that was made from it is on show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextBehindAddress {
    /// Without `#`. A reload of this address opens the text.
    pub fragment: Rc<str>,
    pub text: Rc<str>,
}

/// A request to the browser's storage; [`answer`] carries it out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StorageRequest {
    List,
    /// Writes a text over the one before, or as a new one.
    Write {
        /// The document with this text, if it is one.
        document: Option<DocumentId>,
        before: Option<KeptScenario>,
        text: Rc<str>,
        unrepaired: Option<Rc<str>>,
    },
    /// Adds texts that are not kept yet.
    Add(Vec<Rc<str>>),
    Remove(KeptScenario),
    /// Brings back a removed text: under its old number, if that is still free.
    Restore(KeptScenario),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StorageAnswer {
    /// Everything that is kept, the latest first.
    Listed(Vec<KeptScenario>),
    Written {
        document: Option<DocumentId>,
        kept: KeptScenario,
        /// Another tab had changed the text.
        is_copy: bool,
    },
    /// The storage is full or forbidden.
    Refused,
    /// The same for [`StorageRequest::Add`], with the first text that is not kept.
    NotAdded(Rc<str>),
}

/// A browser's storage, or a test's.
pub trait Storage {
    fn read(&self, key: KeptKey) -> Option<String>;

    fn keys(&self) -> Vec<KeptKey>;

    /// Writes or, with `None`, removes a text. Returns false if the storage refuses it.
    fn write(&mut self, key: KeptKey, text: Option<&str>) -> bool;

    fn read_unrepaired(&self, key: KeptKey) -> Option<String>;

    fn write_unrepaired(&mut self, key: KeptKey, text: Option<&str>) -> bool;
}

pub fn answer(storage: &mut impl Storage, request: StorageRequest) -> StorageAnswer {
    match request {
        StorageRequest::List => StorageAnswer::Listed(list(storage)),
        StorageRequest::Write {
            document,
            before,
            text,
            unrepaired,
        } => {
            let stored = before.as_ref().and_then(|before| read(storage, before.key));
            let own = before.filter(|before| stored.as_deref() == Some(&*before.text));
            let is_copy = own.is_none() && stored.is_some();
            let key = own.map_or_else(|| free_key(storage), |own| own.key);
            if !write(storage, key, Some(&text), unrepaired.as_deref()) {
                return StorageAnswer::Refused;
            }
            StorageAnswer::Written {
                document,
                kept: KeptScenario { key, text, unrepaired },
                is_copy,
            }
        }
        StorageRequest::Add(texts) => {
            let mut known: Vec<Rc<str>> = list(storage).into_iter().map(|kept| kept.text).collect();
            for text in texts {
                if known.contains(&text) {
                    continue;
                }
                let key = free_key(storage);
                if !write(storage, key, Some(&text), None) {
                    return StorageAnswer::NotAdded(text);
                }
                known.push(text);
            }
            StorageAnswer::Listed(list(storage))
        }
        StorageRequest::Restore(kept)
            if storage.read(kept.key).is_none()
                && write(storage, kept.key, Some(&kept.text), kept.unrepaired.as_deref()) =>
        {
            StorageAnswer::Listed(list(storage))
        }
        StorageRequest::Restore(kept) => answer(storage, StorageRequest::Add(vec![kept.text])),
        StorageRequest::Remove(kept) => {
            let is_known = read(storage, kept.key).as_deref() == Some(&*kept.text);
            if is_known && !write(storage, kept.key, None, None) {
                return StorageAnswer::Refused;
            }
            StorageAnswer::Listed(list(storage))
        }
    }
}

/// The reader's text comes first: if there is no room for the earlier design as well, the scenario is kept without one.
fn write(storage: &mut impl Storage, key: KeptKey, text: Option<&str>, unrepaired: Option<&str>) -> bool {
    if !storage.write(key, text) {
        return false;
    }
    if !storage.write_unrepaired(key, unrepaired) {
        storage.write_unrepaired(key, None);
    }
    true
}

fn read(storage: &impl Storage, key: KeptKey) -> Option<String> {
    storage.read(key).map(without_kafka_leases)
}

fn list(storage: &impl Storage) -> Vec<KeptScenario> {
    let mut keys = storage.keys();
    keys.sort_shared_by(|one, other| other.cmp(one));
    let kept = |key| {
        Some(KeptScenario {
            key,
            text: read(storage, key)?.into(),
            unrepaired: storage.read_unrepaired(key).map(Rc::from),
        })
    };
    keys.into_iter().filter_map(kept).collect()
}

fn free_key(storage: &impl Storage) -> KeptKey {
    storage
        .keys()
        .into_iter()
        .max()
        .map_or(1, |last| last.saturating_add(1))
}
