//! Texts that a result keeps in every language, because the runs behind them are gone.

use crate::base::texts::Language;

/// A text in every language.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Translated([String; Language::ALL.len()]);

impl Translated {
    pub fn new(mut text: impl FnMut(Language) -> String) -> Translated {
        // All callers share one copy of `map`.
        let text: &mut dyn FnMut(Language) -> String = &mut text;
        Translated(Language::ALL.map(text))
    }

    pub fn get(&self, language: Language) -> &str {
        &self.0[language as usize]
    }
}

pub(crate) fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    letters
        .next()
        .into_iter()
        .flat_map(char::to_uppercase)
        .chain(letters)
        .collect()
}
