//! The texts of the program in every language: one function for each message of `locales/*/*.ftl`, written by the build script.
//!
//! Must not depend on other modules. Arguments are in the order of the comment `# Arguments:` above the English message.
//!
//! A new text is a message in every language. A new language is a folder in `locales`, and its nouns in `src/judge/verdict/nouns.txt`.
//! The build says what is missing.

#[cfg(test)]
mod generate;
mod number;
mod time;

pub use number::{Grouped, Number, grouped};
use std::fmt::Display;
pub(crate) use time::time_of_run;
pub use time::{duration, instant, rough_duration, round_duration};

include!(concat!(env!("OUT_DIR"), "/texts.rs"));

impl Language {
    /// The language of a code; a region (`de-AT`) is ignored.
    pub fn from_code(code: &str) -> Option<Language> {
        let code = code.split(['-', '_']).next()?;
        Language::ALL.into_iter().find(|language| language.code() == code)
    }

    /// The language's name in itself.
    pub fn name(self) -> &'static str {
        self::language_name(self)
    }
}

/// Returns the text with this language code from a data file. If it is missing: the English text, then the first one.
pub fn translation<'t, C: AsRef<str>, T>(texts: &'t [(C, T)], code: &str) -> Option<&'t T> {
    let of = |code: &str| texts.iter().find(|(own, _)| own.as_ref() == code);
    let found = of(code).or_else(|| of(Language::En.code())).or(texts.first());
    found.map(|(_, text)| text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    #[test]
    fn a_code_may_have_a_region() {
        assert_eq!(Language::from_code("de-AT"), Some(Language::De));
        assert_eq!(Language::from_code("en"), Some(Language::En));
        assert_eq!(Language::from_code("xx"), None);
        assert_eq!(Language::from_code(""), None);
    }

    #[test]
    fn a_missing_translation_falls_back_to_english_and_then_to_the_first() {
        let texts = [("fr", "oui"), ("de", "ja"), ("en", "yes")];
        assert_eq!(translation(&texts, "de"), Some(&"ja"));
        assert_eq!(translation(&texts, "pl"), Some(&"yes"));
        assert_eq!(translation(&texts[..2], "pl"), Some(&"oui"));
    }

    #[test]
    fn english_ordinals_follow_their_last_digits() {
        let tries = [2, 3, 11, 21, 112].map(|n: u32| step_again(Language::En, &n, &"ack"));
        assert_eq!(
            tries,
            [
                "ack (2nd time)",
                "ack (3rd time)",
                "ack (11th time)",
                "ack (21st time)",
                "ack (112th time)"
            ]
        );
        assert_eq!(step_again(Language::De, &2u32, &"ack"), "ack (2. Mal)");
    }

    fn read_sources(folder: &Path, ending: &str, sources: &mut String) {
        for entry in std::fs::read_dir(folder).expect("a folder of src") {
            let path = entry.expect("an entry").path();
            if path.is_dir() {
                read_sources(&path, ending, sources);
            } else if path.extension().is_some_and(|own| own == ending) {
                sources.push_str(&std::fs::read_to_string(&path).expect("a source file is text"));
            }
        }
    }

    #[test]
    fn every_message_is_used() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR"));
        let mut sources = String::new();
        read_sources(&root.join("src"), "rs", &mut sources);
        // `say!` of the explanations has the message after its arrow.
        let sources = sources.split_whitespace().collect::<Vec<_>>().join(" ");
        let sources = sources
            .replace("=> why_", "::why_")
            .replace("=> survived_", "::survived_");
        let mut english = String::new();
        read_sources(&root.join("locales/en"), "ftl", &mut english);
        let ids = english
            .lines()
            .filter_map(|line| line.split_once(" = "))
            .map(|(id, _)| id);
        let ids = ids.filter(|id| id.starts_with(|first: char| first.is_ascii_lowercase()) && !id.contains(' '));
        let is_in_name = |character: char| character.is_alphanumeric() || character == '_';
        let paths = sources.split("::").skip(1);
        let names =
            std::collections::BTreeSet::from_iter(paths.filter_map(|rest| rest.split(|next| !is_in_name(next)).next()));
        let is_used = |id: &str| names.contains(id.replace('-', "_").as_str());
        // `tools/boot` uses all `boot-*` messages.
        let unused: Vec<&str> = ids.filter(|id| !id.starts_with("boot-") && !is_used(id)).collect();
        assert!(
            unused.is_empty(),
            "no code uses these messages of locales/en: {unused:?}"
        );
    }
}
