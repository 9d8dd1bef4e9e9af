//! Errors in a text: where, what, what was expected there, and the edit that removes them.

mod fix;
mod mistake;
mod nearest;
mod other_brokers;
mod sentence;

pub use fix::{Fix, FixAction};
pub use mistake::Mistake;
pub use nearest::{nearest, surely_meant};
pub(crate) use other_brokers::other_broker_named;
pub(super) use other_brokers::{BROKER_MAKERS, OTHER_BROKERS};

use crate::base::texts::Language;
use crate::base::value::{Millis, Name};
use std::fmt;

/// A place in the text. Lines and columns count from 1, columns and lengths in characters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Span {
    pub line: u32,
    pub column: u32,
    pub length: u32,
}

impl Span {
    /// From the start of `self` to the end of `other`; only `self` if they are on different lines.
    pub fn to(self, other: Span) -> Span {
        let end = other.column + other.length;
        if self.line == other.line && end >= self.column {
            Span {
                length: end - self.column,
                ..self
            }
        } else {
            self
        }
    }
}

/// One error in a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// From 1.
    pub line: u32,
    /// From 1, in characters.
    pub column: u32,
    /// In characters; 0 at the end of a line.
    pub length: u32,
    pub problem: Problem,
    /// The edit that removes the error, if one is known.
    pub fix: Option<Box<Fix>>,
}

impl Diagnostic {
    pub fn new(span: Span, problem: Problem) -> Diagnostic {
        Diagnostic {
            line: span.line,
            column: span.column,
            length: span.length,
            problem,
            fix: None,
        }
    }

    pub fn span(&self) -> Span {
        Span {
            line: self.line,
            column: self.column,
            length: self.length,
        }
    }

    /// True if the other one, at the same place, adds nothing.
    pub fn covers(&self, other: &Diagnostic) -> bool {
        let says_same = || self.text(Language::En) == other.text(Language::En);
        self.span() == other.span() && (matches!(self.problem, Problem::Mistake(_)) || says_same())
    }

    /// The error and what was expected, without the place.
    pub fn text(&self, language: Language) -> String {
        self.problem.text(language)
    }
}

/// `line 4, column 7: …`, in English.
impl fmt::Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = self.text(Language::En);
        write!(f, "line {}, column {}: {text}", self.line, self.column)
    }
}

impl std::error::Error for Diagnostic {}

/// An alternative at a place of the text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Expected {
    /// This word of the language.
    Word(&'static str),
    /// This sign.
    Symbol(&'static str),
    A(TokenClass),
}

/// An alternative that is not one fixed word.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TokenClass {
    Name,
    Column,
    Expression,
    /// `30s`.
    Time,
    Int,
    /// `'…'`.
    Text,
    /// `"…"`.
    Quoted,
    Step,
    Statement,
    /// A literal: number or text.
    Literal,
    DeeperLine,
    EndOfLine,
    Id,
    LanguageCode,
    // Groups of words, for messages that would list too many.
    Operator,
    /// A line that begins in the first column.
    Declaration,
    Trigger,
    /// Rule of a queue.
    Rule,
    Type,
    ErrorClass,
    /// Kind of finding, after `expect` or before a sentence.
    Finding,
    /// Line below `scenario`.
    Header,
    Other,
}

/// The kind of thing that a name stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NameKind {
    Database,
    Broker,
    Table,
    Column,
    Queue,
    /// A queue or a topic.
    Destination,
    Outside,
    Service,
    Handler,
    Variable,
    Field,
    Function,
    /// Anything that a promise can be about.
    Relation,
    /// A line, clause or rule that is allowed once.
    Clause,
    /// Broker product after `like`.
    Product,
    /// A name shared by databases, brokers, outside parties and services.
    Party,
    /// An index or a constraint.
    Constraint,
}

/// The kinds of errors. `sentence` writes them down.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    // The whole text.
    TooLarge {
        bytes_max: usize,
    },
    Tab,
    /// A line's indentation fits no line above it.
    Indentation,
    TooDeep {
        levels_max: usize,
    },
    UnknownCharacter(char),
    OpenText(char),
    OpenComment,
    NumberTooLarge,
    UnknownUnit(String),
    // The grammar.
    Expected {
        found: Option<String>,
        expected: Vec<Expected>,
        near: Option<Name>,
    },
    /// An `on` line without a statement above it.
    StrayOn,
    StrayElse,
    ExpressionTooDeep {
        levels_max: u32,
    },
    /// `interval '…'` whose text is no span of time.
    BadInterval(String),
    // Names.
    Unknown {
        thing: NameKind,
        name: Name,
        near: Option<Name>,
        known: Vec<Name>,
    },
    Twice {
        thing: NameKind,
        name: Name,
    },
    Ambiguous {
        thing: NameKind,
        name: Name,
        choices: Vec<Name>,
    },
    /// Transaction clauses that only databases support, on a broker.
    DatabasesOnly {
        words: &'static str,
        broker: Name,
    },
    /// A consumer group on a queue that has no partitions.
    NoPartitions(Name),
    /// A client's setting for offsets, and a queue that it reads, which has none.
    NoOffsets {
        setting: &'static str,
        queue: Name,
    },
    /// Rules and statements that partitioned queues do not support.
    Partitioned {
        queue: Name,
        words: &'static str,
    },
    /// Rules and statements that need stored messages, on a queue with at-most-once delivery.
    NotStored {
        queue: Name,
        words: &'static str,
    },
    /// A service uses a table of a database it is not `on`.
    NotOn {
        service: Name,
        table: Name,
        database: Name,
    },
    /// A statement needs a database, and the service is on none.
    OnNone {
        service: Name,
    },
    /// A reserved word as a name.
    Reserved(Name),
    // Types and counts.
    Operator {
        operator: &'static str,
        left: &'static str,
        right: Option<&'static str>,
    },
    ColumnType {
        column: Name,
        column_type: &'static str,
        found: &'static str,
    },
    BadLiteral {
        text: String,
        wanted: &'static str,
    },
    WrongType {
        wanted: &'static str,
        found: &'static str,
    },
    NoFields {
        name: Name,
        found: &'static str,
    },
    ValueCount {
        columns: usize,
        values: usize,
    },
    ArgumentCount {
        name: Name,
        wanted: usize,
        found: usize,
    },
    OutOfRange {
        min: i64,
        max: i64,
    },
    /// A time that must be longer than zero.
    ZeroTime,
    // SQL.
    NoUnique,
    AggregateHere,
    Ungrouped(Name),
    LockedAggregate,
    OneColumn(usize),
    NoReturningHere,
    FreshInSql,
    /// `$1` or `?`, which have no value here.
    Placeholder(String),
    /// An unsupported feature of PostgreSQL, as it is written.
    NotInSql(String),
    // The program.
    SelectInProgram,
    SelectHere,
    SelectInSentence,
    /// `:x` outside SQL.
    Colon(Name),
    /// A variable without its colon in SQL.
    NoColon(Name),
    NoVariableHere(Name),
    /// A bare name in `matching`, where only `effect.` and `cause.` have a row.
    NoRow(Name),
    NotAStep,
    /// `within` behind a step that waits for no reply.
    NoReply,
    NoValue,
    BreakOutsideLoop,
    ReturnOutsideHandler,
    Recursion(Name),
    HandlerInExpression(Name),
    /// `unless` below `at most one`.
    ExcusedAtMostOne,
    /// `unless` below `promise value`.
    ExcusedValue,
    /// An `at` before the first start of its service.
    BeforeStart {
        service: Name,
        from: Millis,
    },
    CodeTooLarge {
        instructions_max: usize,
    },
    TooManyInstances {
        instances_max: u32,
    },
    TooManyNames {
        names_max: usize,
    },
    /// A foreign key refers to columns that are no key of this table.
    NoParentKey(Name),
    StatementTooDeep,
    TooManyParts,
    TooManyColumns,
    /// Replaces one of the others where the text shows what was meant.
    Mistake(Mistake),
    /// `for each` behind a step that has no entries.
    NoBatchRequest,
    /// A stated `prefetch` below the number of messages that `batch` and `parallel` work on at a time.
    PrefetchTooSmall {
        needed: u32,
        prefetch: u32,
    },
    /// A select in an expression of a request with `for each`.
    SelectInBatchRequest,
    /// A field of the variable of `receive … batch`.
    FieldOfBatch {
        batch: Name,
        field: Name,
    },
}

impl Problem {
    /// True for the call of a function that does not exist here.
    pub(super) fn is_missing_function(&self) -> bool {
        match self {
            Problem::NotInSql(construct) => construct.ends_with("()"),
            Problem::Unknown { thing, .. } => *thing == NameKind::Function,
            _ => false,
        }
    }

    /// True for texts that are too large to be checked again and again.
    pub(super) fn is_limit(&self) -> bool {
        matches!(
            self,
            Problem::TooLarge { .. }
                | Problem::CodeTooLarge { .. }
                | Problem::TooManyNames { .. }
                | Problem::TooDeep { .. }
                | Problem::StatementTooDeep
                | Problem::TooManyParts
                | Problem::TooManyColumns
        )
    }
}

/// The construct of a [`Problem::NotInSql`] for a column with a formula.
pub(crate) const COMPUTED_COLUMN: &str = "generated always as (…) stored";
