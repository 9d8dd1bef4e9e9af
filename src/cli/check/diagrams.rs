//! Turns the sequence diagrams of a file into scenarios, with the usual answer to each question that they leave open.

use super::documents::Document;
use crate::import::{self, FoundDiagram, Import, ImportAnswers};
use crate::texts::Language;

/// The diagram behind a scenario text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiagramOrigin {
    /// See [`Import::sources`].
    pub sources: Vec<u32>,
    /// The questions with their assumed answers, and the lines that were not understood.
    pub assumptions: String,
}

/// Leaves out diagrams that store nothing, and other kinds of diagrams.
pub fn documents(file: &str, text: &str) -> Vec<Document> {
    let document = |(number, found): (usize, FoundDiagram<'_>)| {
        let diagram = found.read();
        let is_sequence = found.is_declared() && diagram.unread.len() < diagram.messages().count();
        let import = is_sequence.then(|| import::import(&diagram, &ImportAnswers::new()))?;
        import.stores_something.then(|| Document {
            file: file.to_owned(),
            lines_before: found.line - 1,
            indentation: 0,
            // The baseline tells the diagrams of a file apart by their ids.
            text: import
                .text
                .replacen("scenario diagram", &format!("scenario diagram-{number}"), 1),
            origin: Some(DiagramOrigin {
                assumptions: assumptions(&import),
                sources: import.sources,
            }),
        })
    };
    (1..).zip(import::diagrams(text)).filter_map(document).collect()
}

fn assumptions(import: &Import) -> String {
    let answers = import.questions.iter().map(|question| {
        let (answer, _) = question.answers[question.chosen];
        format!(
            " {} Assumed: {}.",
            question.text(Language::En),
            answer.text(Language::En)
        )
    });
    let unread = import
        .unread
        .iter()
        .map(|unread| format!(" Line {}: {}.", unread.line, unread.reason.text(Language::En)));
    answers.chain(unread).collect()
}
