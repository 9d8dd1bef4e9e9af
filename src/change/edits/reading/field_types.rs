//! The SQL type of a field or an argument, for a new column and for the SQL of a review.
//!
//! Variables have no declared types, and a sample tells too little: an amount of 100 can be 19.99 next time. So a value gets the type of
//! its cast, or of a column that holds it too. The flow of values and the run without faults must agree on that column.

use super::editable::Editable;
use crate::base::value::{Name, Value};
use crate::model::expression::{Expr, FloatWidth, Function, SqlType, StoredForm, TypeDetail, cast};
use crate::model::program::value_flow::{Link, Origins};
use crate::model::program::{Relation, Request, Service};
use crate::model::sql::Column;

/// A value of a field in the run without faults.
pub(crate) struct FieldSample {
    pub name: Name,
    pub value: Value,
    pub origins: Origins,
}

impl FieldSample {
    /// The type of a new column. Only if nothing declares one, it is that of the sample.
    pub fn column_type(&self, editable: &Editable<'_>) -> String {
        let declared = self.declared_type(editable, |_, _| true);
        // `jsonb` would send another spelling than the design does.
        let declared = declared.map(|name| {
            match name == "jsonb" && StoredForm::Jsonb.of(&self.value).as_ref() != Ok(&self.value) {
                true => "json".to_owned(),
                false => name,
            }
        });
        declared.unwrap_or_else(|| type_name(kind_of(&self.value)).to_owned())
    }

    /// The type of the column that is surest to hold the same value; of several, the widest.
    fn declared_type(&self, editable: &Editable<'_>, counts: impl Fn(Relation, &Column) -> bool) -> Option<String> {
        let program = &editable.scenario.program;
        let mut candidates = Vec::new();
        for relation in program.relations() {
            let columns = program
                .table_schema(relation)
                .into_iter()
                .flat_map(|table| &table.columns);
            for column in columns.filter(|column| counts(relation, column) && self.fits(column)) {
                let origins = editable.assignments().origins(program, relation, &column.name, &[]);
                let Some(link) = self.origins.link(&origins) else {
                    continue;
                };
                let is_equal = self.is_in(editable, relation, column);
                // A number that is computed from a column, as `total * 2` is, needs that column's kind, but not its digits.
                if is_equal || link == Link::OneValue && width(column.kind) > 0 {
                    let name = if is_equal {
                        declaration(column)
                    } else {
                        type_name(column.kind).to_owned()
                    };
                    let rank = (is_equal, link, column.name == self.name && link == Link::WrittenTwice);
                    candidates.push(((rank, width(column.kind), precision(column.detail)), name));
                }
            }
        }
        candidates
            .into_iter()
            .max_by_key(|(rank, _)| *rank)
            .map(|(_, name)| name)
    }

    /// True if the column takes the sample as it is.
    fn fits(&self, column: &Column) -> bool {
        let kind = kind_of(&self.value);
        kind == column.kind || (1..=width(column.kind)).contains(&width(kind))
    }

    fn is_in(&self, editable: &Editable<'_>, relation: Relation, column: &Column) -> bool {
        let Ok(stored) = cast(&self.value, column.kind).and_then(|value| column.stored(value)) else {
            return false;
        };
        let mut facts = editable.end().facts(relation).iter();
        facts.any(|fact| fact.row.get(&column.name) == Some(&stored))
    }
}

impl Editable<'_> {
    /// The type of a new column for a field that is sent to a queue, topic or outside party.
    pub fn field_type(&self, target: &str, field: &str) -> String {
        match (self.cast_of(target, field), self.sample_sent_to(target, field)) {
            (Some(cast), _) => cast,
            (None, Some(sample)) => sample.column_type(self),
            (None, None) => "text".to_owned(),
        }
    }

    /// The same for a field that passes through an outbox. An `int` there may come from a sample, so it needs a second declaration.
    pub(crate) fn deployed_type(&self, target: &str, field: &str, outbox: &str) -> String {
        let program = &self.scenario.program;
        let counts =
            |table, column: &Column| column.kind != SqlType::Int || program.short_relation_name(table) != outbox;
        match self.sample_sent_to(target, field) {
            Some(sample) if matches!(sample.value, Value::Int(_)) => sample
                .declared_type(self, counts)
                .unwrap_or_else(|| "numeric".to_owned()),
            _ => self.field_type(target, field),
        }
    }

    /// True if a field that is sent to a target gets its value from the same source as a column.
    pub(crate) fn comes_from(&self, (target, field): (&str, &str), (relation, column): (Relation, &Name)) -> bool {
        let origins = self
            .assignments()
            .origins(&self.scenario.program, relation, column, &[]);
        let sample = self.sample_sent_to(target, field);
        sample.is_some_and(|sample| sample.origins.link(&origins).is_some())
    }

    /// The same, if the run without faults also has its value in that column.
    pub(crate) fn has_value_of(&self, (target, field): (&str, &str), (relation, column): (Relation, &Name)) -> bool {
        let Some(sample) = self.sample_sent_to(target, field) else {
            return false;
        };
        let mut facts = self.end().facts(relation).iter();
        facts.any(|fact| fact.row.get(column) == Some(&sample.value))
            && self.comes_from((target, field), (relation, column))
    }

    /// The type of a new column for a field of a relation.
    pub(crate) fn type_in(&self, relation: Relation, field: &str) -> String {
        let sample = self.sample_in([relation], field);
        sample.map_or_else(|| "text".to_owned(), |sample| sample.column_type(self))
    }

    fn relations_named(&self, target: &str) -> Vec<Relation> {
        let program = &self.scenario.program;
        let topics = program.topics.iter().filter(|topic| *topic.name == *target);
        let subscribed = topics
            .flat_map(|topic| &topic.queues)
            .map(|queue| Relation::Queue(*queue));
        let is_target = |relation: &Relation| {
            matches!(relation, Relation::Queue(_) | Relation::Outside(_))
                && program.short_relation_name(*relation) == target
        };
        Vec::from_iter(program.relations().filter(is_target).chain(subscribed))
    }

    /// The run may never take the branch of the request, and still have such a field elsewhere.
    fn sample_sent_to(&self, target: &str, field: &str) -> Option<FieldSample> {
        let elsewhere = self.scenario.program.relations();
        self.sample_in(self.relations_named(target).into_iter().chain(elsewhere), field)
    }

    fn sample_in(&self, relations: impl IntoIterator<Item = Relation>, field: &str) -> Option<FieldSample> {
        relations.into_iter().find_map(|relation| {
            let mut values = self.end().facts(relation).iter().filter_map(|fact| fact.row.get(field));
            let (name, value) = (Name::from(field), values.find(|value| **value != Value::Null)?.clone());
            let origins = self.assignments().origins(&self.scenario.program, relation, &name, &[]);
            Some(FieldSample { name, value, origins })
        })
    }

    /// The type that a publish states for its field.
    fn cast_of(&self, target: &str, field: &str) -> Option<String> {
        let (program, targets) = (&self.scenario.program, self.relations_named(target));
        let mut requests = program.services.iter().flat_map(Service::requests);
        requests.find_map(|(.., request)| {
            let Request::Publish { fields, .. } = request else {
                return None;
            };
            if !program.written_by(request).iter().any(|queue| targets.contains(queue)) {
                return None;
            }
            stated_type(&fields.iter().find(|(name, _)| **name == *field)?.1)
        })
    }
}

fn stated_type(value: &Expr) -> Option<String> {
    match (value, value.as_call()) {
        (Expr::Cast(_, kind), _) if *kind != SqlType::Text => Some(type_name(*kind).to_owned()),
        (_, Some((Function::Fitted, [_, Expr::Literal(digits), Expr::Literal(places)]))) => {
            Some(format!("numeric({digits},{places})"))
        }
        (_, Some((Function::StoredJson, _))) => Some("jsonb".to_owned()),
        (_, Some((Function::JsonObject, _))) => Some("json".to_owned()),
        _ => None,
    }
}

/// An enum is a text here: its type need not exist in the database of the new column.
fn declaration(column: &Column) -> String {
    match column.detail {
        TypeDetail::Plain | TypeDetail::CaseFree | TypeDetail::SmallInt | TypeDetail::Collated(_) => {
            type_name(column.kind).to_owned()
        }
        TypeDetail::Float(FloatWidth::Real) => "real".to_owned(),
        TypeDetail::Float(FloatWidth::Double) => "double precision".to_owned(),
        TypeDetail::Json { is_binary: true } => "jsonb".to_owned(),
        TypeDetail::Json { is_binary: false } => "json".to_owned(),
        TypeDetail::Uuid => "uuid".to_owned(),
        TypeDetail::Array(items) => format!("{}[]", type_name(items)),
        TypeDetail::Decimal { digits, places } => format!("numeric({digits},{places})"),
    }
}

fn type_name(kind: SqlType) -> &'static str {
    match kind {
        SqlType::Int => "int",
        SqlType::Timestamptz => "timestamptz",
        other => other.name(),
    }
}

fn kind_of(value: &Value) -> SqlType {
    match value {
        Value::Int(number) if i32::try_from(*number).is_ok() => SqlType::Int,
        Value::Int(_) => SqlType::BigInt,
        Value::Bool(_) => SqlType::Boolean,
        Value::Time(_) => SqlType::Timestamptz,
        Value::Interval(_) => SqlType::Interval,
        Value::Numeric(_) => SqlType::Numeric,
        _ => SqlType::Text,
    }
}

/// A wider kind of number takes each value of a narrower one. 0 for all other kinds.
fn width(kind: SqlType) -> u8 {
    match kind {
        SqlType::Int => 1,
        SqlType::BigInt => 2,
        SqlType::Numeric => 3,
        _ => 0,
    }
}

/// Orders the types of one kind: more places keep more of a number, and JSON says more than a text.
fn precision(detail: TypeDetail) -> (i64, i64) {
    match detail {
        TypeDetail::Decimal { digits, places } => (places, digits),
        TypeDetail::Float(width) => (i64::MAX, width as i64 - 2),
        TypeDetail::Plain | TypeDetail::CaseFree | TypeDetail::SmallInt | TypeDetail::Collated(_) => (i64::MAX, 0),
        TypeDetail::Json { .. } | TypeDetail::Uuid | TypeDetail::Array(_) => (i64::MAX, 1),
    }
}
