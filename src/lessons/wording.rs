//! A text in several languages.

use crate::base::texts::{self, Language};
use crate::search::DesignCheck;

/// Texts by language code. Empty if there is nothing to say.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Wording(Vec<(String, String)>);

impl Wording {
    /// Writes a text in all languages of the program.
    pub(super) fn of<T: Into<String>>(text: impl Fn(Language) -> T) -> Wording {
        let written = Language::ALL.map(|language| (language.code().to_owned(), text(language).into()));
        Wording(written.into())
    }

    pub(super) fn of_doubts(check: &DesignCheck) -> Vec<Wording> {
        let doubts = check.doubts();
        Vec::from_iter(
            doubts
                .iter()
                .map(|doubt| Wording::of(|language| doubt.sentence(language).to_owned())),
        )
    }

    /// Joins sentences, and leaves out empty and repeated ones.
    pub(super) fn joined(parts: impl IntoIterator<Item = Wording>) -> Wording {
        let mut distinct: Vec<Wording> = Vec::new();
        for part in parts {
            if !part.is_empty() && !distinct.contains(&part) {
                distinct.push(part);
            }
        }
        Wording::of(|language| Vec::from_iter(distinct.iter().map(|part| part.text(language))).join(" "))
    }

    /// Returns false if it has this language already.
    pub(super) fn add(&mut self, code: &str, text: &str) -> bool {
        let is_new = self.0.iter().all(|(known, _)| known != code);
        if is_new {
            self.0.push((code.to_owned(), text.to_owned()));
        }
        is_new
    }

    /// Returns the text in a language, or else in English.
    pub fn text(&self, language: Language) -> &str {
        texts::translation(&self.0, language.code()).map_or("", String::as_str)
    }

    /// Returns true if it needs no fallback for this language.
    pub fn has(&self, language: Language) -> bool {
        let mut texts = self.0.iter();
        texts.any(|(code, text)| code == language.code() && !text.is_empty())
    }

    pub fn is_empty(&self) -> bool {
        self.0.iter().all(|(_, text)| text.is_empty())
    }
}
