//! Questions as people ask them, with the presets that answer them: `questions.txt`.

use crate::texts::Language;

const QUESTIONS: &str = include_str!("questions.txt");

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The first one is the answer, the others are alternatives.
    pub presets: Vec<AnsweringPreset>,
    texts: Vec<(Language, &'static str)>,
}

/// A preset, and the verdict that makes it an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnsweringPreset {
    pub id: &'static str,
    /// See [`crate::verdict::Verdict::name`].
    pub verdict: &'static str,
}

impl Question {
    /// The question in this language; else in the first one.
    pub fn text(&self, language: Language) -> &'static str {
        let own = self.texts.iter().find(|(own, _)| *own == language);
        own.or(self.texts.first()).map_or("", |(_, text)| text)
    }

    fn read(block: &'static str) -> Option<Question> {
        let mut lines = block.lines().filter(|line| !line.starts_with('#'));
        let presets = lines.next()?.split(", ").map(|preset| {
            let (id, verdict) = preset.split_once(' ').unwrap_or((preset, ""));
            AnsweringPreset { id, verdict }
        });
        let presets = presets.collect();
        let texts = lines.filter_map(|line| {
            let (code, text) = line.trim_start().split_once(' ')?;
            Some((Language::from_code(code)?, text))
        });
        Some(Question {
            presets,
            texts: texts.collect(),
        })
    }
}

pub fn questions() -> Vec<Question> {
    QUESTIONS.split("\n\n").filter_map(Question::read).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenarios;

    #[test]
    fn every_question_is_in_english_and_german_and_names_presets() {
        let questions = questions();
        assert!(questions.len() > 40, "{}", questions.len());
        for question in &questions {
            for language in [Language::En, Language::De] {
                assert!(question.texts.iter().any(|(own, _)| *own == language), "{question:?}");
            }
            for preset in &question.presets {
                assert!(scenarios::find(preset.id).is_some(), "{question:?}");
            }
        }
    }
}
