//! The answer as a comment for GitHub and GitLab: Markdown without headings. A reader who has never heard of Crashpoint must
//! understand it.

use super::markdown::{escaped, fenced};
use super::{Answer, ChangeNote, DesignNotes, HoldingDesign};
use crate::base::texts::{self, Language};
use crate::export::mermaid::RunDiagram;

/// The way to open the run from a comment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommentLink {
    Address(String),
    /// A command, where the page has no public address.
    Command(String),
    /// The reason why there is no link.
    Missing(String),
}

/// The parts of a comment as plain text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comment {
    /// "✗ Lost: 1 order → 0 events"
    pub verdict: String,
    pub title: String,
    /// The failure and its cause.
    pub body: String,
    pub diagram: RunDiagram,
    /// The crash points, and the design that holds.
    pub tried: String,
    pub link: CommentLink,
}

impl Comment {
    /// The comment and the notes below its run. What the simulation assumes is a folded note; only a verdict that holds keeps its
    /// conditions beside it.
    pub(crate) fn new(
        answer: &Answer,
        holding: Option<&HoldingDesign>,
        mut notes: DesignNotes,
        diagram: RunDiagram,
        link: CommentLink,
        language: Language,
    ) -> (Comment, Vec<ChangeNote>) {
        let mut assumptions = Vec::new();
        if !answer.assessment.verdict.is_healthy() {
            assumptions.append(&mut notes.assumptions);
        }
        assumptions.extend(product_remarks(answer, language));

        let comment = Comment::without_remarks(answer, holding, diagram, link, language).with_assumptions(&notes);
        let mut below = Vec::from_iter(answer.promise_note(language));
        below.extend(notes.changes);
        below.extend(ChangeNote::folded(texts::share_assumptions(language), assumptions));
        (comment, below)
    }

    fn without_remarks(
        answer: &Answer,
        holding: Option<&HoldingDesign>,
        mut diagram: RunDiagram,
        link: CommentLink,
        language: Language,
    ) -> Comment {
        let verdict = answer.assessment.verdict;
        let word = answer.word(language);
        let symbol = if answer.is_reserved() { '?' } else { verdict.symbol() };
        let numbers = answer.assessment.main_numbers(&answer.scenario, language);
        let separator = if numbers.is_empty() { "" } else { ": " };
        let points = answer.crash_points(language);
        let mut tried = Vec::new();
        if !points.is_empty() {
            tried.push(texts::share_crash_tried(
                language,
                &points,
                &answer.crashed_services(language),
            ));
            tried.extend(answer.kept_faults(language));
        }
        if let Some(design) = holding {
            tried.push(texts::share_design_holds(language, &design.title, &design.points));
        }
        // The comment says it.
        diagram.title.clear();
        Comment {
            verdict: format!("{symbol} {word}{separator}{numbers}"),
            title: answer.title(language),
            body: answer.with_reservations(body(answer, language), language),
            diagram,
            tried: tried.join(" "),
            link,
        }
    }

    /// Adds each assumption behind the statement that depends on it.
    pub fn with_assumptions(mut self, notes: &DesignNotes) -> Comment {
        append(&mut self.body, &notes.assumptions);
        append(&mut self.tried, &notes.other_assumptions);
        self
    }

    /// The comment with its notes in front of the link.
    pub fn markdown(&self, changes: &[ChangeNote], language: Language) -> String {
        let head = format!("**{}** · {}", escaped(&self.verdict), escaped(&self.title));
        let diagram = fenced("mermaid", self.diagram.text().trim_end());
        let mut paragraphs = vec![head, escaped(&self.body), diagram, escaped(&self.tried)];
        paragraphs.extend(changes.iter().flat_map(ChangeNote::markdown));
        paragraphs.push(self.link.markdown(texts::share_open(language), language));
        paragraphs.retain(|paragraph| !paragraph.is_empty());
        paragraphs.join("\n\n") + "\n"
    }
}

/// The reason names the fault; without a reason the fault is named first.
fn body(answer: &Answer, language: Language) -> String {
    let (sentence, why) = (answer.sentence(language), answer.why(language));
    let text = match why.is_empty() {
        true => format!("{} {sentence}", answer.fault_sentence(language)),
        false => format!("{sentence} {why}"),
    };
    text.trim().to_owned()
}

/// The assumed settings and the parts that the simulation leaves out, as plain text.
fn product_remarks(answer: &Answer, language: Language) -> Vec<String> {
    let remarks = answer.remarks(language);
    remarks.iter().map(|remark| remark.replace('`', "")).collect()
}

fn append(text: &mut String, sentences: &[String]) {
    text.extend(sentences.iter().flat_map(|sentence| [" ", sentence]));
}
