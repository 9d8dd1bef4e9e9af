//! Questions that people search for, each with a short answer and the presets that show it: `questions.txt`.

use crate::base::texts::Language;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The first one is the story of the page; the others show further claims of the answer.
    pub presets: Vec<AnsweringPreset>,
    /// The design that the advice leads to. `None` if the story itself holds.
    pub advised: Option<AnsweringPreset>,
    /// Further presets that teach the same. `None` unless *Examples* lists the question.
    evidence: Option<Vec<&'static str>>,
    wordings: Vec<QuestionWording>,
}

/// A failure that *Examples* lists.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Example {
    pub question: &'static str,
    pub broken: &'static str,
    pub cure: &'static str,
    pub evidence: Vec<&'static str>,
}

/// A preset, and the verdict that makes it an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnsweringPreset {
    pub id: &'static str,
    /// See [`crate::judge::verdict::Verdict::name`].
    pub verdict: &'static str,
}

/// The answer in the asker's terms. Names from the story's program stand in backticks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ShortAnswer {
    pub answer: &'static str,
    /// The roles of the parties in the first preset.
    pub story: &'static str,
    /// The recommended action.
    pub advice: &'static str,
}

/// Question and answer in one language.
#[derive(Clone, Debug, PartialEq, Eq)]
struct QuestionWording {
    language: Language,
    question: &'static str,
    answer: ShortAnswer,
}

impl AnsweringPreset {
    fn read(text: &'static str) -> AnsweringPreset {
        let (id, verdict) = text.split_once(' ').unwrap_or((text, ""));
        AnsweringPreset { id, verdict }
    }
}

impl Question {
    /// The question in this language; else in the first one.
    pub fn text(&self, language: Language) -> &'static str {
        self.wording(language).map_or("", |wording| wording.question)
    }

    /// The answer in this language; else in the first one.
    pub fn short_answer(&self, language: Language) -> ShortAnswer {
        self.wording(language).map(|wording| wording.answer).unwrap_or_default()
    }

    fn wording(&self, language: Language) -> Option<&QuestionWording> {
        let own = self.wordings.iter().find(|wording| wording.language == language);
        own.or(self.wordings.first())
    }

    fn read(block: &'static str) -> Option<Question> {
        let mut lines = block.lines().filter(|line| !line.starts_with('#'));
        let mut sides = lines.next()?.split(" -> ");
        let evidence = lines.clone().find_map(|line| line.strip_prefix("  example"));
        Some(Question {
            evidence: evidence.map(|ids| ids.split([' ', ',']).filter(|id| !["", "with"].contains(id)).collect()),
            presets: sides.next()?.split(", ").map(AnsweringPreset::read).collect(),
            advised: sides.next().map(AnsweringPreset::read),
            wordings: wordings(lines),
        })
    }
}

/// Reads the lines below the presets: a language code begins a wording, and the parts of its answer follow.
fn wordings(lines: impl Iterator<Item = &'static str>) -> Vec<QuestionWording> {
    let mut wordings: Vec<QuestionWording> = Vec::new();
    for (word, text) in lines.filter_map(|line| line.trim_start().split_once(' ')) {
        match (word, wordings.last_mut()) {
            ("answer", Some(last)) => last.answer.answer = text,
            ("story", Some(last)) => last.answer.story = text,
            ("advice", Some(last)) => last.answer.advice = text,
            _ => wordings.extend(Language::from_code(word).map(|language| QuestionWording {
                language,
                question: text,
                answer: ShortAnswer::default(),
            })),
        }
    }
    wordings
}

fn read_all(text: &'static str) -> Vec<Question> {
    text.split("\n\n").filter_map(Question::read).collect()
}

pub fn questions() -> Vec<Question> {
    read_all(include_str!("questions.txt"))
}

/// Returns the questions with their presets. Their answers are empty, to keep the page small.
pub(crate) fn without_answers() -> Vec<Question> {
    read_all(include_str!(concat!(env!("OUT_DIR"), "/questions.txt")))
}

pub(crate) fn examples(language: Language) -> Vec<Example> {
    let example = |question: Question| {
        Some(Example {
            question: question.text(language),
            broken: question.presets.first()?.id,
            cure: question.advised?.id,
            evidence: question.evidence?,
        })
    };
    without_answers().into_iter().filter_map(example).collect()
}
