//! Turns what people already have into a scenario: a sequence diagram (Mermaid, PlantUML, or a document with some), a PostgreSQL log, a
//! `create table` script.
//!
//! # For the page and the command line
//!
//! ```
//! use crashpoint::import::{ImportAnswers, import_text};
//! use crashpoint::texts::Language;
//!
//! let text = "sequenceDiagram\n  Shop->>Postgres: save order\n  Shop->>Kafka: publish OrderPlaced\n  Kafka->>Mailer: OrderPlaced\n  Mailer->>SMTP: send mail";
//! let first = import_text(text, 0, &ImportAnswers::new(), false).expect("a diagram");
//! println!("{}", first.text); // an ordinary scenario with one crash
//! let question = &first.questions[0]; // the most decisive one
//! println!("{}", question.text(Language::En));
//! for (answer, outcome) in &question.answers {
//!     println!("{}: {:?}", answer.text(Language::En), outcome.as_ref().map(|outcome| outcome.text(Language::En)));
//! }
//! // Another answer: import again. Without it, the usual answer is back.
//! let (answer, _) = question.answers[1];
//! let second = import_text(text, 0, &vec![(question.id, answer)], false).expect("a diagram");
//! assert_ne!(first.text, second.text);
//! ```
//!
//! [`diagrams`] lists the diagrams of a document, to choose one. Questions, [`guesses`](Import::guesses) and
//! [unread lines](Import::unread) have the line of the pasted text that they are about. An import takes some milliseconds, and it is a
//! function of text and answers: to take an answer back, leave it out.
//!
//! # How it works
//!
//! 1. `document` finds the diagrams; `mermaid` and `plantuml` read them into one model (`diagram`), and `simplify` removes
//!    layers from it.
//! 2. `parties` decides what each participant is, and which arrows are answers. `words.txt` has the words of many languages.
//! 3. `passes` follows the arrows and notes down what each service does after which trigger (`outline`, `pass`).
//! 4. `questions` has a rule for each thing that diagrams leave open. A rule finds the question and changes the outline for an answer.
//! 5. `write` and `promises` write the scenario. A sweep gives the verdict of each answer.
//!
//! # Rules that a change must not break
//!
//! - Work is linear in the length of the text, and bounded: further lines are reported as unread.
//! - Nothing is refused as a whole: what cannot be read is reported with its line, and the rest is imported.
//! - No rule knows a certain diagram. What was decided without asking is a guess in the list.
//!
//! Must not depend on the page or the command line.

mod answers;
mod branch_states;
mod diagram;
mod document;
mod fragments;
mod mermaid;
mod names;
mod outcome;
mod outline;
mod parties;
mod pass;
mod passes;
mod phrases;
mod plantuml;
mod postgres_log;
mod preconditions;
mod promises;
mod questions;
mod reader;
mod report;
mod script;
mod simplify;
mod tables;
mod words;
mod write;
mod written;

pub use diagram::{Diagram, UnreadLine, UnreadReason};
pub use document::{FoundDiagram, diagrams};
pub use outcome::ImportOutcome;
pub use parties::PartyRole;
pub use postgres_log::{is_log, log};
pub use questions::{AnswerKind, QuestionKind};
pub use tables::tables;

use crate::language;
use crate::sorting::Sorting;
use crate::verdict::Verdict;
use outcome::{EVENTS_OF_ANSWERS_MAX, judged, outcome_within};
use outline::Outline;

/// A scenario from a diagram.
#[derive(Clone, Debug)]
pub struct Import {
    /// The scenario text, with one crash.
    pub text: String,
    /// For the first lines of the text: the line of the diagram that it comes from, or 0.
    pub sources: Vec<u32>,
    pub outcome: ImportOutcome,
    /// Most decisive first.
    pub questions: Vec<ImportQuestion>,
    pub guesses: Vec<ImportGuess>,
    pub unread: Vec<UnreadLine>,
    /// Something is stored, sent or done outside: a crash can lose or repeat it.
    pub stores_something: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct QuestionId {
    pub kind: QuestionKind,
    /// Number of the pass that it is about.
    pub pass: usize,
}

/// A question that the diagram leaves open.
#[derive(Clone, Debug)]
pub struct ImportQuestion {
    pub id: QuestionId,
    /// Name of the participant.
    pub about: String,
    /// Line of the diagram.
    pub line: u32,
    /// With the outcome that each leads to. `None`: the diagram is so large that only an import with this answer finds out.
    pub answers: Vec<(AnswerKind, Option<ImportOutcome>)>,
    /// The scenario that each answer leads to, to compare them. Only [`Import::text`] has its crash.
    pub texts: Vec<String>,
    pub chosen: usize,
}

/// Something that was decided without asking.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportGuess {
    pub line: u32,
    pub kind: GuessKind,
    pub party: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GuessKind {
    HookRepeated,
    ToldAgain,
    OnlyReads,
    NotStored,
    TakenAsWrite,
    UndrawnOutside,
    /// The role of a participant that was not declared with one.
    Role(PartyRole),
    /// An arrow that is neither a step nor an answer.
    ArrowLeftOut,
    /// A note that speaks of a write or a message, and is no step.
    NoteLeftOut,
    /// A branch that does not run; `party` is its title.
    BranchLeftOut,
    KnowsRepeats,
    /// A repository between a service and its database.
    Layer,
    /// An outbox without a relay.
    OutboxUnread,
    /// The run without a crash breaks a promise or has no end.
    BrokenWithoutCrash,
    /// An outbox that is drawn beside its database.
    Table,
}

/// Answers that were chosen; all other questions have their usual one.
pub type ImportAnswers = Vec<(QuestionId, AnswerKind)>;

/// Questions of one diagram.
const QUESTIONS_MAX: usize = 5;

/// Bytes of a text. A diagram is far smaller; a document with diagrams can be large.
pub const TEXT_MAX: usize = 8 * 1024 * 1024;

/// Kinds of texts that can be imported.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ImportSource<'t> {
    PostgresLog,
    /// At least one.
    Diagrams(Vec<FoundDiagram<'t>>),
    /// A `create table` script.
    Tables,
}

impl ImportSource<'_> {
    /// `None`: nothing that can be imported.
    pub fn of(text: &str) -> Option<ImportSource<'_>> {
        if is_log(text) {
            return Some(ImportSource::PostgresLog);
        }
        match diagrams(text) {
            found if !found.is_empty() => Some(ImportSource::Diagrams(found)),
            _ if text.to_lowercase().contains("create table") => Some(ImportSource::Tables),
            _ => None,
        }
    }
}

/// Imports what was pasted: a PostgreSQL log, a text with sequence diagrams, or a `create table` script. `None`: none of these.
///
/// `diagram` is the index in [`diagrams`]. `keeps_values` keeps the values of a log; they are replaced by harmless ones otherwise.
pub fn import_text(text: &str, diagram: usize, answers: &ImportAnswers, keeps_values: bool) -> Option<Import> {
    match ImportSource::of(text)? {
        ImportSource::PostgresLog => Some(log(text, answers, keeps_values)),
        ImportSource::Diagrams(found) => Some(import(&found.get(diagram)?.read(), answers)),
        ImportSource::Tables => Some(Import::plain(tables(text))),
    }
}

impl Import {
    /// A scenario that leaves nothing open.
    fn plain(text: String) -> Import {
        let (text, outcome) = judged(text);
        Import {
            text,
            outcome,
            sources: Vec::new(),
            questions: Vec::new(),
            guesses: Vec::new(),
            unread: Vec::new(),
            stores_something: true,
        }
    }
}

/// Understands a diagram with these answers.
pub fn import(diagram: &Diagram, answers: &ImportAnswers) -> Import {
    if let Some(text) = written::scenario(diagram).filter(|text| language::parse(text).is_ok()) {
        return Import::plain(text);
    }
    let dictionary = words::Dictionary::new();
    let (diagram, layers) = &simplify::simplified(&dictionary, diagram);
    let fragments = fragments::Fragments::new(&dictionary, diagram);
    let (parties, replies) = parties::parties(&dictionary, diagram, &fragments);
    let mut walk = passes::Walk::new(&dictionary, diagram, parties, fragments);
    walk.read_arrows(&replies);
    let (mut outline, mut guesses) = (walk.outline, walk.guesses);
    guesses.extend_from_slice(layers);
    guesses.arrange_by_key(|guess| guess.line);
    guesses.dedup();
    outline.complete();
    let (text, sources, asked) = answered(&outline, &diagram.title, answers);
    let mut events = EVENTS_OF_ANSWERS_MAX;
    let (text, outcome) = judged(text);
    // With an answer of the user, a broken run can be what the answer means.
    if let Some(first) = outline
        .passes
        .first()
        .filter(|_| outcome.fails_without_crash && answers.is_empty())
    {
        let (line, party) = (first.line, outline.parties[first.party].label.clone());
        guesses.insert(
            0,
            ImportGuess {
                line,
                kind: GuessKind::BrokenWithoutCrash,
                party,
            },
        );
    }
    let mut questions: Vec<ImportQuestion> = Vec::new();
    for (id, possible, chosen) in asked {
        let mut texts = Vec::new();
        let outcomes = possible.iter().enumerate().map(|(index, answer)| {
            if index == chosen {
                texts.push(text.clone());
                return (*answer, Some(outcome.clone()));
            }
            let mut changed = answers.clone();
            changed.retain(|(other, _)| *other != id);
            changed.push((id, *answer));
            let (text, outcome) = outcome_within(answered(&outline, &diagram.title, &changed).0, &mut events);
            texts.push(text);
            (*answer, outcome)
        });
        let outcomes = outcomes.collect();
        let pass = &outline.passes[id.pass];
        let outside = outline
            .unprotected(id.pass)
            .filter(|_| id.kind == QuestionKind::Recognised);
        questions.push(ImportQuestion {
            id,
            about: outline.parties[outside.unwrap_or(pass.party)].label.clone(),
            line: pass.line,
            answers: outcomes,
            texts,
            chosen,
        });
    }
    // An answer that was given can be taken back, whatever it changes by now.
    let is_answered = |question: &ImportQuestion| answers.iter().any(|(id, _)| *id == question.id);
    questions.retain(|question| question.difference() > 0 || is_answered(question));
    questions.arrange_by_key(|question| std::cmp::Reverse((is_answered(question), question.difference())));
    // Keeps the more decisive of two identical questions.
    let mut asked: Vec<(QuestionKind, String)> = Vec::new();
    questions.retain(|question| {
        let own = (question.id.kind, question.about.clone());
        let is_new = !asked.contains(&own);
        asked.extend(is_new.then_some(own));
        is_new
    });
    questions.truncate(QUESTIONS_MAX);
    Import {
        stores_something: outline.stores_something(),
        text,
        outcome,
        questions,
        guesses,
        sources,
        unread: diagram.unread.clone(),
    }
}

impl ImportQuestion {
    /// How much the answers differ: another verdict counts more than other numbers. Whether somebody outside repeats a request says less
    /// about a design than what it does itself.
    fn difference(&self) -> usize {
        let weight = match self.id.kind {
            QuestionKind::Repeated | QuestionKind::Restarted => 1,
            QuestionKind::Recognised => 2,
            _ => 20,
        };
        let broken = |outcome: &ImportOutcome| match outcome.verdict {
            Verdict::Broken(_) => outcome.crash_points - outcome.holding,
            _ => 0,
        };
        let chosen = self.answers[self.chosen].1.as_ref();
        let differences = self
            .answers
            .iter()
            .filter(|(_, outcome)| outcome.as_ref() != chosen)
            .map(|(_, outcome)| {
                let Some((one, other)) = outcome.as_ref().zip(chosen) else {
                    return 1;
                };
                100 * usize::from(one.verdict != other.verdict)
                    + usize::from(one.verdicts != other.verdicts)
                    + broken(one).abs_diff(broken(other))
            });
        weight * differences.max().unwrap_or(0)
    }
}

type OpenQuestion = (QuestionId, &'static [AnswerKind], usize);

/// Writes the scenario with these answers, and returns the questions that came up.
fn answered(outline: &Outline, title: &str, answers: &ImportAnswers) -> (String, Vec<u32>, Vec<OpenQuestion>) {
    let mut outline = outline.clone();
    let mut asked = Vec::new();
    for kind in questions::RULES {
        for pass in 0..outline.passes.len() {
            let possible = kind.answers(&outline, pass);
            if possible.is_empty() {
                continue;
            }
            let id = QuestionId { kind, pass };
            let given = answers.iter().find(|(own, _)| *own == id).map(|(_, answer)| *answer);
            let chosen = possible.iter().position(|answer| Some(*answer) == given).unwrap_or(0);
            possible[chosen].apply(&mut outline, pass);
            asked.push((id, possible, chosen));
        }
    }
    let (text, sources) = write::Writer::new(&outline).scenario(title);
    (text, sources, asked)
}
