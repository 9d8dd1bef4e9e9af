//! Turns what people already have into a scenario: a sequence diagram (Mermaid, PlantUML, or a document with some), a PostgreSQL log, a
//! `create table` script.
//!
//! # For the page and the command line
//!
//! ```
//! use crashpoint::import::{ImportAnswers, import_text};
//! use crashpoint::base::texts::Language;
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
//! [`diagrams`] lists the diagrams of a document, to choose one. An import takes some milliseconds, and it is a function of text and
//! answers. Its [`Table`] says how each line was read; [`set`] and [`annotate()`] save rows into the diagram, as comments. Until all
//! guesses are confirmed, the scenario is a [draft](crate::model::draft).
//!
//! # How it works
//!
//! 1. `read` finds the diagrams, and reads Mermaid and PlantUML into one model.
//! 2. `interpret` fills the `table`: it gives each party and arrow a meaning in the words of `table/vocabulary.rs`. That is the meaning
//!    of its comment, or else that of `interpret/propose.rs`, which knows the words of many languages.
//! 3. `outline` carries out the meanings, notes down what each service does after which trigger, and finds the effects to promise.
//! 4. `questions` has a rule for each thing that diagrams leave open, and changes the outline for an answer.
//! 5. `write` writes the scenario, `outcome` tries its crashes, and `report` says the result in words.
//!
//! # Rules that a change must not break
//!
//! - Prose reaches the scenario only through a row of the table, and as the names of steps.
//! - A confirmed step runs as it is written, or is an error at its line.
//! - Work is bounded: further lines are reported as unread.
//! - Nothing is refused as a whole: what cannot be read is reported with its line, and the rest is imported as a draft.
//!
//! Must not depend on the page or the command line.

mod annotate;
mod interpret;
mod outcome;
mod outline;
mod postgres_log;
mod questions;
mod read;
mod report;
mod script;
mod sql_notes;
mod table;
mod tables;
mod write;

pub use annotate::{annotate, confirm_all, set, set_answer, table};
pub use interpret::judging::import;
pub(crate) use interpret::program;
pub use outcome::ImportOutcome;
pub use postgres_log::{is_log, log};
pub use questions::kinds::{AnswerKind, QuestionKind};
pub(crate) use read::declared_diagrams;
pub use read::diagram::{Diagram, UnreadLine, UnreadReason};
pub(crate) use read::exact_form::ExactForm;
pub use read::{FoundDiagram, diagrams};
pub use sql_notes::SqlNote;
pub use table::slips::TableError;
pub use table::{LineReading, Row, RowId, RowState, Table};
pub use tables::tables;
pub(crate) use tables::translated_tables;

use crate::language::without_passwords;
use outcome::{empty, judged, readable};
use table::slips::Slip;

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
    pub readings: Vec<LineReading>,
    pub unread: Vec<UnreadLine>,
    /// True if the flow stores, sends or calls: a crash can lose or repeat that.
    pub stores_something: bool,
    pub table: Table,
}

/// Role of a participant in the scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartyRole {
    /// Somebody whose requests start the run: a user, a browser, a timer.
    Origin,
    Service,
    Database,
    Broker,
    /// An external system whose effects cannot be taken back.
    Outside,
    /// A database whose arrows are ignored, unless they are about the ids of messages.
    Cache,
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

/// A decision that was made without asking.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportGuess {
    pub line: u32,
    pub kind: GuessKind,
    pub party: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GuessKind {
    /// The run without a crash breaks a promise or has no end.
    BrokenWithoutCrash,
    /// A note on a script or a log; `party` is what it is about.
    Sql(SqlNote),
    /// A row of the table that is not confirmed; `party` is its subject and meaning.
    Row,
}

/// Answers that were chosen; all other questions have their usual one.
pub type ImportAnswers = Vec<(QuestionId, AnswerKind)>;

/// Bytes of a text. A diagram is far smaller; a document with diagrams can be large.
pub const TEXT_MAX: usize = crate::base::limits::IMPORT_BYTES;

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
        let found = diagrams(text);
        // SQL has arrows, too: in comments, and as operators.
        if found.iter().any(FoundDiagram::is_declared) {
            Some(ImportSource::Diagrams(found))
        } else if is_log(text) {
            Some(ImportSource::PostgresLog)
        } else if tables::is_script(text) || found.is_empty() && text.to_lowercase().contains("create table") {
            Some(ImportSource::Tables)
        } else {
            (!found.is_empty()).then_some(ImportSource::Diagrams(found))
        }
    }
}

/// Imports what was pasted: a PostgreSQL log, a text with sequence diagrams, or a `create table` script. `None`: none of these.
///
/// `diagram` is the index in [`diagrams`]. `keeps_values` keeps the values of a log and the texts in the rows of a script; they are
/// replaced by harmless ones otherwise.
pub fn import_text(text: &str, diagram: usize, answers: &ImportAnswers, keeps_values: bool) -> Option<Import> {
    match ImportSource::of(text)? {
        ImportSource::PostgresLog => Some(log(&without_passwords(text), answers, keeps_values)),
        ImportSource::Diagrams(found) => Some(import(&found.get(diagram)?.read(), answers)),
        ImportSource::Tables => Some(tables(text, keeps_values)),
    }
}

impl Import {
    /// A scenario that leaves nothing open. If it cannot be read, the table has that error.
    fn plain(text: String) -> Import {
        let mut table = Table::default();
        let (text, scenario) = readable(text).unwrap_or_else(|unreadable| {
            table.errors.push(Slip::NoScenario(unreadable.error).at(1));
            empty()
        });
        let (text, outcome) = judged(text, scenario);
        Import {
            text,
            outcome,
            sources: Vec::new(),
            questions: Vec::new(),
            guesses: Vec::new(),
            readings: Vec::new(),
            unread: Vec::new(),
            stores_something: true,
            table,
        }
    }
}
