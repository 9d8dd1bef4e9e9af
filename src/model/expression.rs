//! Expressions of SQL, of programs and of promises, evaluated in a [`Scope`].
//!
//! SQL's rules hold everywhere: three-valued logic, no implicit conversion between numbers and text.
//! Must not depend on where a value is stored: columns, variables and sub-selects are read through the scope.
//!
//! # To add an SQL function
//!
//! 1. Add a variant of [`Function`].
//! 2. Give it a name and types in `src/language/compile/signatures.rs`, and a value in
//!    `src/model/expression/evaluate/sql_function.rs`. Add the name to the grammar.
//! 3. Add a case to `tests/external/conformance/database/cases/statements.txt`, which runs in the engine and on PostgreSQL.

use crate::base::limits;
use crate::base::value::{Millis, Name, Row, Value};
use enum_type::EnumType;
use statement::Select;
use std::rc::Rc;

pub(super) mod enum_type;
mod evaluate;
pub(super) mod statement;
mod visit;

pub use evaluate::{aggregate, evaluate, is_true};
pub(crate) use evaluate::{
    array_items, cast, is_json, looks_like_json, normal_uuid, parse_interval, regex, several_rows, type_name,
};

/// Prefixes with which [`Function::Fresh`] gives a uuid of version 4 or 7. The databases have other ones.
pub(crate) const UUID_PREFIXES: [&str; 2] = ["00000000-0000-4000-9000", "00000000-0000-7000-9000"];

/// Position of a variable of a task or of an instance, or of a parameter of a statement.
pub type Slot = u16;

/// An expression with every name resolved.
#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Expr {
    Literal(Value),
    /// A column of the current row; depth 0 is the innermost select, 1 the one around it.
    Column {
        depth: u8,
        column: u16,
    },
    /// A variable of the task; in promises [`crate::model::program::EFFECT`], `CAUSE` and `OWN`.
    Local(Slot),
    /// A variable of the instance, shared by its tasks and lost in a crash.
    Memory(Slot),
    /// A value bound when the statement was sent (`:row.id`).
    Parameter(Slot),
    /// `rows.id`: the field of a row, or of the first row of a list; null if it is missing.
    Field(Box<Expr>, Name),
    /// `self`: the instance's name, `Relay#1`.
    Me,
    Not(Box<Expr>),
    Negate(Box<Expr>),
    Binary(Operator, Box<Expr>, Box<Expr>),
    /// `is null` (`is not null` is its negation).
    IsNull(Box<Expr>),
    /// `x in (a, b)`.
    InList(Box<Expr>, Vec<Expr>),
    /// `x in list`: compares with the items of a variable, or with the first fields of its rows.
    InValue(Box<Expr>, Box<Expr>),
    /// `x in (select …)`.
    InSelect(Box<Expr>, Rc<Select>),
    Exists(Rc<Select>),
    /// `(select …)`: the first field of the single row; null without a row.
    Scalar(Rc<Select>),
    /// `x::int`.
    Cast(Box<Expr>, SqlType),
    Call(Function, Vec<Expr>),
    /// An aggregate over the rows of a select; `count(*)` has no argument.
    Aggregate(Aggregate, Option<Box<Expr>>),
    /// `[]`.
    EmptyList,
    /// `case when … then … else … end`: conditions with their values.
    Case(Vec<(Expr, Expr)>, Option<Box<Expr>>),
    /// `(a, b)` in front of `in (select …)`.
    Tuple(Vec<Expr>),
    /// Position of a value among the labels of its enum type, which is its order.
    EnumPosition(Box<Expr>, Rc<EnumType>),
    /// A whole row of a table or select: the names and values of its columns.
    Record(Rc<[Name]>, Vec<Expr>),
    /// `default` among the values of an insert.
    Default,
    /// A select in a promise: the list of its rows.
    Query(Rc<Query>),
    /// `(select …)` outside SQL: the first field of the single row of a list; null without a row.
    Only(Box<Expr>),
}

impl Expr {
    /// The operand of a comparison as it is written, without the call that makes JSON or a uuid comparable.
    pub(crate) fn written_operand(&self) -> &Expr {
        match self.as_call() {
            Some((
                Function::NormalJson | Function::JsonSortKey | Function::NormalUuid | Function::StoredJson,
                [operand],
            )) => operand,
            _ => self,
        }
    }

    /// The text of a literal, such as `'paid'`.
    pub(crate) fn written_text(&self) -> Option<&Name> {
        match self.written_operand() {
            Expr::Literal(Value::Text(text)) => Some(text),
            _ => None,
        }
    }

    /// The function that it calls, with the arguments as a slice for patterns.
    pub(crate) fn as_call(&self) -> Option<(Function, &[Expr])> {
        match self {
            Expr::Call(function, arguments) => Some((*function, arguments)),
            _ => None,
        }
    }
}

/// A select in a promise. It reads the committed rows at the end of the run.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Query {
    pub database: u16,
    pub select: Select,
    /// Columns of the promise's rows that the select reads.
    pub parameters: Vec<Expr>,
    /// It stands for one value: several rows are an error.
    pub is_scalar: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Operator {
    And,
    Or,
    Equal,
    NotEqual,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
    Concatenate,
    Add,
    Subtract,
    Multiply,
    Divide,
    Modulo,
}

impl Operator {
    pub fn symbol(self) -> &'static str {
        match self {
            Operator::And => "and",
            Operator::Or => "or",
            Operator::Equal => "=",
            Operator::NotEqual => "<>",
            Operator::Less => "<",
            Operator::LessOrEqual => "<=",
            Operator::Greater => ">",
            Operator::GreaterOrEqual => ">=",
            Operator::Concatenate => "||",
            Operator::Add => "+",
            Operator::Subtract => "-",
            Operator::Multiply => "*",
            Operator::Divide => "/",
            Operator::Modulo => "%",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Function {
    /// In SQL the start of the transaction, elsewhere the current instant.
    Now,
    /// `split_part(text, delimiter, n)`; n starts at 1, a negative n counts from the end.
    SplitPart,
    Coalesce,
    /// Characters of a text, or items of a list.
    Length,
    /// `fresh('pay')` = pay-1, pay-2, …: unique in the whole run. Not in SQL.
    Fresh,
    /// `json -> key`.
    JsonPart,
    /// `json ->> key`.
    JsonText,
    /// `jsonb_build_object(key, value, …)`.
    JsonObject,
    /// `json || json`.
    JsonMerge,
    /// `uuidv7()`, from a new uuid of the database.
    OrderedUuid,
    /// `random()`, from a new id.
    Random,
    /// `:rows.id` in `any(…)`, from the rows and the name of the field.
    FieldOfEach,
    /// Its argument, which is known to be JSON: `jsonb_build_object` nests it.
    NestedJson,
    /// JSON in one spelling for all equal values.
    NormalJson,
    /// A text that sorts as its JSON does.
    JsonSortKey,
    /// The JSON array with the items of an array. The second argument is a cast to their type.
    ArrayAsJson,
    /// `array || array`.
    JoinedArrays,
    /// A uuid in its usual spelling. Any other value stays as it is.
    NormalUuid,
    /// The same for the items of an array or a list.
    NormalUuids,
    /// A number as `numeric(digits, places)` has it, from the number and these two.
    Fitted,
    /// JSON as `jsonb` gives it back.
    StoredJson,
    /// A whole number that must have 16 bits.
    SmallInt,
    Float(FloatStep),
    /// A text that sorts as its argument does in a language. It ends with that argument, as its third part.
    CollationKey,
    // In SQL only.
    /// `clock_timestamp()`: the current instant, also within a transaction.
    Clock,
    /// `gen_random_uuid()`: the next of a fixed sequence.
    Uuid,
    /// `extract(epoch from x)`: seconds since the start of the run, or of an interval.
    Epoch,
    /// `make_interval(…)`: weeks, days, hours, minutes, seconds.
    MakeInterval,
    /// `round(x)` and `round(x, places)`.
    Round,
    /// `trunc(x)` and `trunc(x, places)`.
    Truncate,
    Floor,
    Ceiling,
    Absolute,
    Power,
    Least,
    Greatest,
    NullIf,
    Lower,
    Upper,
    Concat,
    /// `x like pattern`.
    Like,
    /// `x ilike pattern`: ignores case.
    ILike,
    /// `x ~ pattern`, with a regular expression.
    Matches,
    /// `x ~* pattern`: ignores case.
    IMatches,
    /// `array[a, b]`. Arrays are texts, `{a,b}`.
    Array,
    /// `x::text[]`, also of a list of the program.
    ToArray,
    ArrayAppend,
    ArrayRemove,
    Cardinality,
    /// `hashtext(text)`: a number for an advisory lock.
    Hash,
    Md5,
    /// `jsonb_typeof`.
    JsonType,
    /// `substr(text, from, count)`; the first character has the number 1.
    Substring,
    /// `'x12ab'::bit(64)`: the number that these digits give as bits, and the count of bits.
    Bits,
    /// `exp(x)`.
    Exponential,
    AdvisoryLock(AdvisoryLock),
    /// `pg_advisory_unlock(key)`.
    AdvisoryUnlock,
    /// `pg_current_xact_id()`: the id of the transaction.
    TransactionId,
    /// `pg_current_snapshot()`: the open transactions, as `xmin:xmax:ids`.
    Snapshot,
    /// `pg_snapshot_xmin(snapshot)`: the oldest open transaction.
    SnapshotXmin,
    /// `pg_snapshot_xmax(snapshot)`: all transactions from this id on had not ended.
    SnapshotXmax,
    /// `pg_visible_in_snapshot(id, snapshot)`: the transaction had ended.
    VisibleInSnapshot,
    /// The column `xmin`, given the table and the `ctid` of the row: the transaction that wrote this version.
    RowXmin,
    /// `to_timestamp(seconds)`: the inverse of [`Function::Epoch`].
    ToTimestamp,
    /// `pg_notify(channel, payload)`. No session listens, so it has no effect.
    Notify,
    /// `starts_with(text, prefix)`. Unlike in `like`, `%` and `_` stand for themselves.
    StartsWith,
}

impl Function {
    pub fn call(self, arguments: Vec<Expr>) -> Expr {
        Expr::Call(self, arguments)
    }

    /// True if a call changes something, so that it must run exactly where PostgreSQL runs it.
    pub fn has_effects(self) -> bool {
        matches!(
            self,
            Function::Fresh | Function::Uuid | Function::AdvisoryLock(_) | Function::AdvisoryUnlock
        )
    }

    /// True if the result depends on the ids of transactions.
    pub fn reads_transaction_ids(self) -> bool {
        matches!(self, Function::TransactionId | Function::Snapshot | Function::RowXmin)
    }
}

/// Separates the parts of a [`Function::CollationKey`].
pub(crate) const KEY_SEPARATOR: &str = "\u{1}";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FloatWidth {
    Real,
    Double,
}

/// A conversion of a floating-point number. Its value is the shortest decimal number that stands for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FloatStep {
    /// The nearest number of this width. As a right operand, it makes its operator compute with that width.
    To(FloatWidth),
    RealAsDouble,
    /// Rounds half to even.
    Whole,
    /// Keeps the digits that this width is sure of.
    AsNumeric(FloatWidth),
    /// A number that is very small, or has more digits than those, gets an exponent.
    AsText(FloatWidth),
}

/// The order of texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Collation {
    /// `"C"`: capitals come first.
    Bytes,
    /// As in a dictionary: `a`, `A`, `b`.
    Language,
}

/// `pg_advisory_lock` and its three relatives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct AdvisoryLock {
    /// `pg_try_…`: false instead of a wait.
    pub tries: bool,
    /// Held until it is unlocked or the connection ends; `…_xact_…` until the transaction ends.
    pub session: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Aggregate {
    Count,
    Sum,
    Average,
    Min,
    Max,
}

/// Column types of PostgreSQL.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SqlType {
    /// `int`, `integer`, `serial`: 32 bits.
    Int,
    /// `bigint`, `bigserial`: 64 bits.
    BigInt,
    Text,
    Boolean,
    Timestamptz,
    Interval,
    /// `numeric`, and the values of `double precision`.
    Numeric,
}

/// The part of a declared type that its [`SqlType`] leaves out.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum TypeDetail {
    Plain,
    /// `json`, which keeps its text, or `jsonb`.
    Json {
        is_binary: bool,
    },
    /// `citext`: texts that differ only in case are equal.
    CaseFree,
    Uuid,
    SmallInt,
    Float(FloatWidth),
    /// A text with `collate`.
    Collated(Collation),
    /// With the type of its items.
    Array(SqlType),
    /// `numeric(10, 2)`.
    Decimal {
        digits: i64,
        places: i64,
    },
}

/// The change that a declared type makes to a value that is stored or cast.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum StoredForm {
    /// Rounded to these places. A number with more digits is an error.
    Decimal {
        digits: i64,
        places: i64,
    },
    Float(FloatWidth),
    Jsonb,
    /// The usual spelling.
    Uuid,
}

/// Class of a failed request or expression; `on CLASS` handlers catch it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ErrorClass {
    /// Unique violation (SQLSTATE 23505).
    Duplicate,
    /// Serialization failure (40001).
    Serialization,
    /// Deadlock detected (40P01).
    Deadlock,
    /// Statement in an aborted transaction (25P02).
    Aborted,
    /// Refused by the database or broker: nack, stale handle, unroutable message, lock not available (55P03).
    Refused,
    /// The request was certainly not executed.
    Unreachable,
    /// The outcome is unknown.
    Timeout,
    /// Any other error of a statement or an expression. `on error` catches every class.
    Error,
}

impl ErrorClass {
    /// True for a request without an answer, which a client may repeat. A refusal is final.
    pub(crate) fn is_transient(self) -> bool {
        matches!(self, ErrorClass::Timeout | ErrorClass::Unreachable)
    }
}

/// A failed request or expression: its class, and its message in the log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Failure {
    pub class: ErrorClass,
    pub detail: Rc<str>,
}

impl Failure {
    /// The detail of the failure that the statement `fail` raises.
    pub(crate) const OF_FAIL: &str = "the program says fail";

    pub fn new(class: ErrorClass, detail: impl AsRef<str>) -> Failure {
        Failure {
            class,
            detail: Rc::from(detail.as_ref()),
        }
    }

    #[cold]
    pub(crate) fn too_many_steps() -> Failure {
        let detail = format!("the statement needs more than {} steps", limits::STATEMENT_STEPS);
        Failure::new(ErrorClass::Error, detail)
    }

    /// The error of a value without a [weight](Value::weight).
    pub(crate) fn value_too_large() -> Failure {
        let (items, levels) = (limits::VALUE_ITEMS, limits::VALUE_LEVELS);
        let detail = format!("the value is too large, or nests too deep (at most {items} items and {levels} levels)");
        Failure::new(ErrorClass::Error, detail)
    }
}

/// Gives an expression its values. Methods that do not apply to a scope keep their default: null, or no rows.
pub trait Scope {
    /// Counts steps of an evaluation, and fails past the limit. A scope without a count refuses only a single excessive call.
    fn spend(&self, steps: u64) -> Result<(), Failure> {
        match steps > limits::STATEMENT_STEPS {
            true => Err(Failure::too_many_steps()),
            false => Ok(()),
        }
    }
    fn column(&self, _depth: u8, _column: u16) -> Value {
        Value::Null
    }
    fn local(&self, _slot: Slot) -> Value {
        Value::Null
    }
    fn memory(&self, _slot: Slot) -> Value {
        Value::Null
    }
    fn parameter(&self, _slot: Slot) -> Value {
        Value::Null
    }
    fn me(&self) -> Value {
        Value::Null
    }
    fn now(&self) -> Millis {
        0
    }
    /// The current instant, also within a transaction.
    fn clock(&self) -> Millis {
        self.now()
    }
    /// One reading of the clock has only decided a comparison, which keeps its result for this time. `None`: for ever.
    fn explain_clock(&self, _holds_for: Option<Millis>) {}
    /// The next value of `gen_random_uuid()`.
    fn uuid(&self) -> Value {
        Value::Null
    }
    /// Takes an advisory lock, or frees it (`None`). The result is that of the function.
    fn advisory(&self, _key: i64, _lock: Option<AdvisoryLock>) -> Result<Value, Failure> {
        Ok(Value::Null)
    }
    /// The id of the transaction. It gets one if it has none.
    fn transaction_id(&self) -> Value {
        Value::Null
    }
    /// `pg_current_snapshot()`.
    fn snapshot(&self) -> Value {
        Value::Null
    }
    /// `xmin` of the row with this `ctid`.
    fn row_xmin(&self, _table: u16, _ctid: &Value) -> Value {
        Value::Null
    }
    /// The next number of `fresh(prefix)`, from 1.
    fn fresh(&self, _prefix: &str) -> i64 {
        1
    }
    /// The rows of a sub-select whose outer row is the row of this scope.
    fn select(&self, _select: &Select) -> Result<Vec<Row>, Failure> {
        Ok(Vec::new())
    }
    /// The rows of a promise's select.
    fn query(&self, _query: &Rc<Query>, _parameters: Vec<Value>) -> Result<Rc<Vec<Value>>, Failure> {
        Ok(Rc::default())
    }
    /// True if a sub-select has a row.
    fn exists(&self, select: &Select) -> Result<bool, Failure> {
        Ok(!self.select(select)?.is_empty())
    }
}

/// A row is the scope of a condition on its columns alone, as a partial index or an outside party has it.
impl Scope for Row {
    fn column(&self, _: u8, column: u16) -> Value {
        self.values().get(usize::from(column)).cloned().unwrap_or(Value::Null)
    }
}
