//! The functions by name, with the types of their arguments and results.

use super::types::Type;
use crate::model::expression::{AdvisoryLock, Aggregate, Function};

/// Function or aggregate of a call.
#[derive(Clone, Copy)]
pub enum Callee {
    Function(Function),
    Aggregate(Aggregate),
}

pub const FUNCTIONS: [(&str, Callee); 10] = [
    ("now", Callee::Function(Function::Now)),
    ("split_part", Callee::Function(Function::SplitPart)),
    ("coalesce", Callee::Function(Function::Coalesce)),
    ("length", Callee::Function(Function::Length)),
    ("fresh", Callee::Function(Function::Fresh)),
    ("count", Callee::Aggregate(Aggregate::Count)),
    ("sum", Callee::Aggregate(Aggregate::Sum)),
    ("avg", Callee::Aggregate(Aggregate::Average)),
    ("min", Callee::Aggregate(Aggregate::Min)),
    ("max", Callee::Aggregate(Aggregate::Max)),
];

/// Type of an argument or result of a function that exists in SQL only.
#[derive(Clone, Copy, PartialEq)]
pub enum Kind {
    Any,
    Bool,
    Int,
    BigInt,
    /// Also takes whole numbers.
    Numeric,
    Text,
    Time,
    Interval,
    /// As a result: the common type of the arguments.
    Common,
}

impl Kind {
    pub fn wanted(self) -> Type {
        match self {
            Kind::Any | Kind::Common => Type::Any,
            Kind::Bool => Type::Bool,
            Kind::Int => Type::Int,
            Kind::BigInt => Type::BigInt,
            Kind::Numeric => Type::Numeric,
            Kind::Text => Type::Text,
            Kind::Time => Type::Time,
            Kind::Interval => Type::Interval,
        }
    }
}

/// A function of SQL: its name, the types of its arguments, and its result.
pub struct Signature {
    pub name: &'static str,
    pub function: Function,
    pub arguments: &'static [Kind],
    /// The last argument can be repeated.
    pub more: bool,
    pub result: Kind,
}

const fn signature(name: &'static str, function: Function, arguments: &'static [Kind], result: Kind) -> Signature {
    Signature {
        name,
        function,
        arguments,
        more: false,
        result,
    }
}

const fn many(name: &'static str, function: Function, arguments: &'static [Kind], result: Kind) -> Signature {
    Signature {
        more: true,
        ..signature(name, function, arguments, result)
    }
}

const fn lock(name: &'static str, tries: bool, session: bool) -> Signature {
    let function = Function::AdvisoryLock(AdvisoryLock { tries, session });
    many(
        name,
        function,
        &[Kind::Int],
        if tries { Kind::Bool } else { Kind::Text },
    )
}

static SQL_FUNCTIONS: &[Signature] = &[
    signature("clock_timestamp", Function::Clock, &[], Kind::Time),
    signature("transaction_timestamp", Function::Now, &[], Kind::Time),
    signature("current_timestamp", Function::Now, &[], Kind::Time),
    signature("localtimestamp", Function::Now, &[], Kind::Time),
    signature("gen_random_uuid", Function::Uuid, &[], Kind::Text),
    signature("uuid_generate_v4", Function::Uuid, &[], Kind::Text),
    signature("round", Function::Round, &[Kind::Numeric], Kind::Numeric),
    signature("trunc", Function::Truncate, &[Kind::Numeric], Kind::Numeric),
    signature("floor", Function::Floor, &[Kind::Numeric], Kind::Numeric),
    signature("ceil", Function::Ceiling, &[Kind::Numeric], Kind::Numeric),
    signature("ceiling", Function::Ceiling, &[Kind::Numeric], Kind::Numeric),
    signature("abs", Function::Absolute, &[Kind::Any], Kind::Common),
    signature("power", Function::Power, &[Kind::Numeric, Kind::Numeric], Kind::Numeric),
    signature("pow", Function::Power, &[Kind::Numeric, Kind::Numeric], Kind::Numeric),
    many("least", Function::Least, &[Kind::Any], Kind::Common),
    many("greatest", Function::Greatest, &[Kind::Any], Kind::Common),
    signature("nullif", Function::NullIf, &[Kind::Any, Kind::Any], Kind::Common),
    signature("lower", Function::Lower, &[Kind::Text], Kind::Text),
    signature("upper", Function::Upper, &[Kind::Text], Kind::Text),
    many("concat", Function::Concat, &[Kind::Any], Kind::Text),
    signature("char_length", Function::Length, &[Kind::Text], Kind::Int),
    signature("character_length", Function::Length, &[Kind::Text], Kind::Int),
    signature(
        "array_append",
        Function::ArrayAppend,
        &[Kind::Text, Kind::Any],
        Kind::Text,
    ),
    signature(
        "array_remove",
        Function::ArrayRemove,
        &[Kind::Text, Kind::Any],
        Kind::Text,
    ),
    signature("cardinality", Function::Cardinality, &[Kind::Text], Kind::Int),
    signature(
        "array_length",
        Function::Cardinality,
        &[Kind::Text, Kind::Int],
        Kind::Int,
    ),
    signature("jsonb_typeof", Function::JsonType, &[Kind::Text], Kind::Text),
    signature("json_typeof", Function::JsonType, &[Kind::Text], Kind::Text),
    signature("md5", Function::Md5, &[Kind::Text], Kind::Text),
    many("substr", Function::Substring, &[Kind::Text, Kind::Int], Kind::Text),
    many("substring", Function::Substring, &[Kind::Text, Kind::Int], Kind::Text),
    signature(
        "starts_with",
        Function::StartsWith,
        &[Kind::Text, Kind::Text],
        Kind::Bool,
    ),
    signature("exp", Function::Exponential, &[Kind::Numeric], Kind::Numeric),
    signature("to_timestamp", Function::ToTimestamp, &[Kind::Numeric], Kind::Time),
    signature("pg_notify", Function::Notify, &[Kind::Text, Kind::Text], Kind::Text),
    many("hashtext", Function::Hash, &[Kind::Text], Kind::Int),
    many(
        "hashtextextended",
        Function::Hash,
        &[Kind::Text, Kind::Int],
        Kind::BigInt,
    ),
    lock("pg_advisory_lock", false, true),
    lock("pg_advisory_xact_lock", false, false),
    lock("pg_try_advisory_lock", true, true),
    lock("pg_try_advisory_xact_lock", true, false),
    many("pg_advisory_unlock", Function::AdvisoryUnlock, &[Kind::Int], Kind::Bool),
    signature("pg_current_xact_id", Function::TransactionId, &[], Kind::BigInt),
    signature("txid_current", Function::TransactionId, &[], Kind::BigInt),
    signature("pg_current_snapshot", Function::Snapshot, &[], Kind::Text),
    signature("txid_current_snapshot", Function::Snapshot, &[], Kind::Text),
    signature("pg_snapshot_xmin", Function::SnapshotXmin, &[Kind::Text], Kind::BigInt),
    signature(
        "txid_snapshot_xmin",
        Function::SnapshotXmin,
        &[Kind::Text],
        Kind::BigInt,
    ),
    signature("pg_snapshot_xmax", Function::SnapshotXmax, &[Kind::Text], Kind::BigInt),
    signature(
        "txid_snapshot_xmax",
        Function::SnapshotXmax,
        &[Kind::Text],
        Kind::BigInt,
    ),
    signature(
        "pg_visible_in_snapshot",
        Function::VisibleInSnapshot,
        &[Kind::Int, Kind::Text],
        Kind::Bool,
    ),
    signature(
        "txid_visible_in_snapshot",
        Function::VisibleInSnapshot,
        &[Kind::Int, Kind::Text],
        Kind::Bool,
    ),
    // With a syntax of their own, or also without parentheses.
    signature("extract", Function::Epoch, &[Kind::Any], Kind::Numeric),
    many(
        "make_interval",
        Function::MakeInterval,
        &[Kind::Numeric],
        Kind::Interval,
    ),
    signature("like", Function::Like, &[Kind::Text, Kind::Text], Kind::Bool),
    signature("ilike", Function::ILike, &[Kind::Text, Kind::Text], Kind::Bool),
    signature("~", Function::Matches, &[Kind::Text, Kind::Text], Kind::Bool),
    signature("~*", Function::IMatches, &[Kind::Text, Kind::Text], Kind::Bool),
    signature("::text[]", Function::ToArray, &[Kind::Any], Kind::Text),
    signature("::bit", Function::Bits, &[Kind::Text, Kind::Int], Kind::BigInt),
    many("array", Function::Array, &[Kind::Any], Kind::Text),
];

/// Looks up a function of SQL by its name, ignoring case.
pub fn sql_function(name: &str) -> Option<&'static Signature> {
    SQL_FUNCTIONS.iter().find(|known| known.name.eq_ignore_ascii_case(name))
}

/// The signature of a function with a syntax of its own.
pub fn signature_of(function: Function) -> Option<&'static Signature> {
    SQL_FUNCTIONS.iter().rev().find(|known| known.function == function)
}

pub fn sql_function_names() -> impl Iterator<Item = &'static str> {
    SQL_FUNCTIONS.iter().map(|known| known.name)
}

/// Looks up a function, ignoring case.
pub fn function(name: &str) -> Option<Callee> {
    let found = FUNCTIONS.iter().find(|(known, _)| known.eq_ignore_ascii_case(name));
    found.map(|(_, callee)| *callee)
}
