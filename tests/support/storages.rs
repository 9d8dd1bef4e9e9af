//! The storages of a browser with one tab, for the page without a browser.
#![allow(dead_code, reason = "each test program uses its own part")]

use crashpoint::app::core::command::{Effect, Preference};
use crashpoint::app::core::kept::{self, KeptKey, Storage, TextBehindAddress};
use crashpoint::app::core::session::{StartOptions, ThemeChoice};
use crashpoint::app::saved::SavedMessage;
use crashpoint::base::texts::Language;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub struct Storages {
    pub scenarios: BTreeMap<KeptKey, String>,
    pub unrepaired: BTreeMap<KeptKey, String>,
    /// The local storage refuses every text.
    pub is_full: bool,
    fragment: String,
    refused_edit: Option<Rc<str>>,
    text_behind_address: Option<TextBehindAddress>,
}

impl Storage for Storages {
    fn read(&self, key: KeptKey) -> Option<String> {
        self.scenarios.get(&key).cloned()
    }

    fn keys(&self) -> Vec<KeptKey> {
        self.scenarios.keys().copied().collect()
    }

    fn write(&mut self, key: KeptKey, text: Option<&str>) -> bool {
        match text {
            Some(_) if self.is_full => return false,
            Some(text) => self.scenarios.insert(key, text.to_owned()),
            None => self.scenarios.remove(&key),
        };
        true
    }

    fn read_unrepaired(&self, key: KeptKey) -> Option<String> {
        self.unrepaired.get(&key).cloned()
    }

    fn write_unrepaired(&mut self, key: KeptKey, text: Option<&str>) -> bool {
        match text {
            Some(_) if self.is_full => return false,
            Some(text) => self.unrepaired.insert(key, text.to_owned()),
            None => self.unrepaired.remove(&key),
        };
        true
    }
}

impl Storages {
    /// Carries out an effect on the storages or the address, and returns the answer to it.
    pub fn carry_out(&mut self, effect: &Effect) -> Option<SavedMessage> {
        match effect.clone() {
            Effect::Storage(request) => return Some(SavedMessage::Answer(kept::answer(self, request))),
            Effect::ReplaceFragment(fragment) | Effect::PushFragment(fragment) => self.fragment = fragment,
            Effect::Store(Preference::RefusedEdit(edit)) => self.refused_edit = edit,
            Effect::Store(Preference::TextBehindAddress(text)) => self.text_behind_address = text,
            _ => {}
        }
        None
    }

    /// What the page finds when it is loaded in this tab.
    pub fn start(&self, language: Language) -> StartOptions {
        StartOptions {
            language,
            theme: ThemeChoice::System,
            fragment: self.fragment.clone(),
            first_drag_done: true,
            bests: BTreeMap::new(),
            invalid_edit: None,
            refused_edit: self.refused_edit.clone(),
            text_behind_address: self.text_behind_address.clone(),
        }
    }
}
