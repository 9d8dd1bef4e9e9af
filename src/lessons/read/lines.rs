//! The lines of a lesson file: words, then texts with their languages.

use crate::base::texts::{self, Language};
use crate::language::nearest;
use crate::lessons::design::quoted;
use crate::lessons::{LessonError, Wording};

/// Limit of characters of a word that an error message quotes.
const SHOWN_MAX: usize = 60;
const ID_MAX: usize = 64;

pub(super) struct LessonLine<'t> {
    /// From 1.
    pub number: u32,
    /// Empty if the line only continues the texts of the line above.
    pub words: Vec<&'t str>,
    /// Language code and text.
    pub texts: Vec<(&'t str, String)>,
}

impl<'t> LessonLine<'t> {
    pub fn read(number: u32, text: &'t str) -> Result<LessonLine<'t>, LessonError> {
        let mut line = LessonLine {
            number,
            words: Vec::new(),
            texts: Vec::new(),
        };
        let mut rest = text.trim_start();
        while !rest.is_empty() && !rest.starts_with("--") {
            let end = rest.find(|c: char| c.is_whitespace() || c == '"');
            let (word, after) = rest.split_at(end.unwrap_or(rest.len()));
            rest = after.trim_start();
            if let Some(string) = rest.strip_prefix('"') {
                if word.len() != 2 || !word.bytes().all(|byte| byte.is_ascii_lowercase()) {
                    return Err(line.error(texts::lesson_text_without_language));
                }
                let (text, after) = unquoted(string).ok_or_else(|| line.error(texts::lesson_open_quote))?;
                line.texts.push((word, text));
                rest = after.trim_start();
            } else if line.texts.is_empty() {
                line.words.push(word);
            } else {
                return Err(line.error(|language| texts::lesson_word_after_text(language, &shown(word))));
            }
        }
        Ok(line)
    }

    pub fn keyword(&self) -> &'t str {
        self.words.first().copied().unwrap_or_default()
    }

    /// The words after the keyword.
    pub fn arguments(&self) -> &[&'t str] {
        self.words.get(1..).unwrap_or_default()
    }

    pub fn error<T: Into<String>>(&self, cause: impl Fn(Language) -> T) -> LessonError {
        LessonError::new(self.number, cause)
    }

    /// The error of a line that lacks this form.
    pub fn expected(&self, form: &str) -> LessonError {
        self.error(|language| texts::lesson_expected_form(language, &form))
    }

    pub fn unknown(&self, word: &str, known: &[&str]) -> LessonError {
        let word = shown(word);
        let meant = nearest(&word, known.iter().copied());
        self.error(|language| match meant {
            Some(meant) => texts::lesson_misspelt_word(language, &meant, &word),
            None => texts::lesson_unknown_word(language, &quoted(known), &word),
        })
    }

    pub fn repeated(&self, what: &str) -> LessonError {
        self.error(|language| texts::lesson_repeated(language, &what))
    }

    /// Returns the arguments of a line that takes no text.
    pub fn plain(&self, form: &str) -> Result<&[&'t str], LessonError> {
        self.texts
            .is_empty()
            .then(|| self.arguments())
            .ok_or_else(|| self.expected(form))
    }

    /// Returns the only argument.
    pub fn argument(&self) -> Result<&'t str, LessonError> {
        let form = format!("{} ID", self.keyword());
        match self.plain(&form)? {
            [word] => Ok(word),
            _ => Err(self.expected(&form)),
        }
    }

    /// Returns the only argument, if it can be part of a link.
    pub fn id(&self) -> Result<String, LessonError> {
        let id = self.argument()?;
        let is_valid = id.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
        match is_valid && id.len() <= ID_MAX && !id.ends_with('-') {
            true => Ok(id.to_owned()),
            false => Err(self.error(|language| texts::lesson_bad_id(language, &shown(id), &ID_MAX))),
        }
    }

    /// Reads a line that has only a keyword and texts.
    pub fn read_text(&self, wording: &mut Wording) -> Result<(), LessonError> {
        if !self.arguments().is_empty() || self.texts.is_empty() {
            return Err(self.expected(&format!("{} en \"…\"", self.keyword())));
        }
        self.add_texts(wording)
    }

    pub fn add_texts(&self, wording: &mut Wording) -> Result<(), LessonError> {
        let mut texts = self.texts.iter();
        let repeated = texts.find(|(code, text)| !wording.add(code, text.trim()));
        repeated.map_or(Ok(()), |(code, _)| {
            Err(self.repeated(&format!("{} {code}", self.keyword())))
        })
    }
}

/// Checks that a text has English, unless it is optional and absent.
pub(super) fn require_english(wording: &Wording, keyword: &str, line: u32) -> Result<(), LessonError> {
    let is_optional = !matches!(keyword, "title" | "answer");
    match wording.has(Language::En) || is_optional && wording.is_empty() {
        true => Ok(()),
        false => Err(missing(line, &format!("{keyword} en \"…\""))),
    }
}

pub(super) fn missing(line: u32, form: &str) -> LessonError {
    LessonError::new(line, |language| texts::lesson_missing_line(language, &form))
}

/// Returns a word as a message may repeat it: short, and without control characters.
pub(super) fn shown(word: &str) -> String {
    let characters = word.chars().take(SHOWN_MAX);
    characters
        .map(|c| if c.is_control() { char::REPLACEMENT_CHARACTER } else { c })
        .collect()
}

/// Returns the string up to its closing quote, and the rest. Control characters become spaces: a terminal would obey them.
fn unquoted(text: &str) -> Option<(String, &str)> {
    let mut string = String::new();
    let mut characters = text.chars();
    loop {
        match characters.next()? {
            '"' if characters.as_str().starts_with('"') => string.extend(characters.next()),
            '"' => return Some((string, characters.as_str())),
            other => string.push(if other.is_control() { ' ' } else { other }),
        }
    }
}
