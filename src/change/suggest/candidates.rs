//! Promises that may catch a difference. Runs decide which of them does.

use super::Suggestion;
use super::flow::Flow;
use super::key::PairingKey;
use super::sums::{is_beside, sums};
use super::written::expr_text;
use crate::base::fact::INITIAL;
use crate::base::texts::{self, Language};
use crate::base::value::{Name, Row, Value};
use crate::engine::simulation::World;
use crate::judge::verdict::label::quoted;
use crate::model::expression::Expr;
use crate::model::program::{EFFECT, Program, Relation};
use crate::model::sql;
use crate::search::{Change, Difference};

/// The most exact first. `end` is that of the usual run.
pub(super) fn candidates(
    program: &Program,
    end: &World,
    flow: &Flow,
    Difference { relation, change }: &Difference,
) -> Vec<Suggestion> {
    let (place, table) = (program.relation_name(*relation), program.short_relation_name(*relation));
    let is_table = matches!(relation, Relation::Table { .. });
    let mut kinds = Vec::new();
    let (effects, usual_count) = match change {
        Change::Value { usual, found, column } => {
            kinds.extend(of_value(program, *relation, (usual, found), *column).unwrap_or_default());
            (
                if is_table {
                    format!("{place}.changes where change = 'update'")
                } else {
                    place.clone()
                },
                None,
            )
        }
        Change::Count { usual, .. } => (place.clone(), Some(usual)),
    };
    for cause in flow.relations().filter(|cause| cause != relation) {
        let keys = flow.observed(*relation).zip(flow.observed(cause));
        let keys = keys.map(|(effects, causes)| PairingKey::between(effects, causes));
        let fitting = keys.into_iter().flatten().find(|(quality, _)| quality.is_convincing());
        let matching = fitting.and_then(|(_, key)| expr_text(&key.condition(EFFECT)));
        let causes = program.relation_name(cause);
        kinds.extend(matching.map(|matching| format!("one {effects} for each {causes} matching {matching}")));
    }
    if let Some(usual) = usual_count {
        kinds.extend(is_table.then(|| format!("value (select count(*) from {table}) = {usual}")));
        kinds.push(if *usual == 0 {
            format!("no {place}")
        } else {
            format!("at most {usual} {place}")
        });
    }
    if let Change::Value { usual, column, .. } = change
        && is_table
    {
        kinds.extend(agreements(program, end, flow, (*relation, usual), *column));
        kinds.extend(sums(flow, *relation, usual, *column));
        kinds.extend(balances(program, end, *relation, usual, *column).unwrap_or_default());
        kinds.push(limit_of_updates(program, end, *relation));
    }
    let suggestion = |kind| Suggestion {
        about: *relation,
        text: format!("promise {kind}"),
    };
    kinds.into_iter().map(suggestion).collect()
}

/// The value itself. That fails if an input never comes, so the next one only excludes what lies on the side of the wrong value.
fn of_value(program: &Program, relation: Relation, (usual, found): (&Row, &Row), column: usize) -> Option<Vec<String>> {
    let literal = |value: &Value| expr_text(&Expr::Literal(value.clone()));
    let (schema, name) = (program.table_schema(relation)?, &usual.names()[column]);
    let key = schema.uniques.first().into_iter().flat_map(|unique| &unique.columns);
    let key = key.map(|index| usize::from(*index)).filter(|index| {
        usual.values()[*index] == found.values()[*index] && schema.columns[*index].default == sql::Default::Null
    });
    let key = key.filter_map(|index| {
        Some(format!(
            "{} = {}",
            usual.names()[index],
            literal(&usual.values()[index])?
        ))
    });
    let key = Vec::from_iter(key);
    let (usual, found) = (&usual.values()[column], &found.values()[column]);
    let (sign, side, value) = match (usual, found) {
        (Value::Int(_), Value::Int(_)) | (Value::Numeric(_), Value::Numeric(_)) => match found > usual {
            true => (">", "above", usual),
            false => ("<", "below", usual),
        },
        (_, Value::Null) => ("is", "same", found),
        _ => ("=", "same", found),
    };
    let wrong = format!("{name} {sign} {}", literal(value)?);
    // Without it the finding would speak of the count. A sentence cannot hold every text.
    let is_plain = !value.to_string().contains(['"', '{', '}', '\n', '\\']);
    let sentences = Language::ALL.into_iter().filter(|_| is_plain).map(|language| {
        let sentence =
            texts::suggested_wrong_value(language, name, &program.relation_name(relation), side, &quoted(value));
        format!("\n  wrong value {} \"{sentence}\"", language.code())
    });
    let rows = |conditions: &[String]| match conditions {
        [] => schema.name.to_string(),
        _ => format!("{} where {}", schema.name, conditions.join(" and ")),
    };
    let exact = literal(usual).map(|usual| format!("value (select {name} from {}) = {usual}", rows(&key)));
    let bounded = format!(
        "value (select count(*) from {}) = 0",
        rows(&[&key[..], &[wrong]].concat())
    );
    Some(
        exact
            .into_iter()
            .chain([bounded + &String::from_iter(sentences)])
            .collect(),
    )
}

/// The column has the value of the last message or row about its key, whichever inputs come.
fn agreements(
    program: &Program,
    end: &World,
    flow: &Flow,
    (table, row): (Relation, &Row),
    column: usize,
) -> Vec<String> {
    let (place, names) = (program.relation_name(table), row.names());
    let origins = |relation, column: &Name| flow.assignments.origins(program, relation, column, &[]);
    let agreement = |source: Relation| {
        end.facts(source).iter().find_map(|fact| {
            let field = |column: usize| {
                let equal = fact.row.fields().filter(|(_, value)| **value == row.values()[column]);
                let link = |name: &Name| origins(table, &names[column]).link(&origins(source, name));
                let linked = equal.filter_map(|(name, _)| Some((link(name)?, name)));
                linked.max_by_key(|(link, _)| *link).map(|(_, name)| name)
            };
            let (key, value, source) = (field(0)?, field(column)?, program.relation_name(source));
            Some(format!(
                "{place} agrees with {source} matching effect.{} = cause.{key} comparing effect.{} = cause.{value}",
                names[0], names[column]
            ))
        })
    };
    program
        .relations()
        .filter(|source| *source != table)
        .filter_map(agreement)
        .collect()
}

/// The column changes by the same amount for each row of another table, as a stock does with its inbox.
fn balances(program: &Program, end: &World, relation: Relation, row: &Row, column: usize) -> Option<Vec<String>> {
    let key = &row.values()[0];
    let initial = end
        .facts(relation)
        .iter()
        .find(|fact| fact.stamp == INITIAL && fact.row.values()[0] == *key)?;
    let (Value::Int(first), Value::Int(last)) = (&initial.row.values()[column], &row.values()[column]) else {
        return None;
    };
    let rows = format!(
        "{} where {} = {}",
        program.short_relation_name(relation),
        row.names()[0],
        expr_text(&Expr::Literal(key.clone()))?
    );

    let balance = |other: Relation| {
        let step = last.checked_sub(*first)?.checked_div(end.facts(other).len() as i64)?;
        let (sign, count) = (
            if step < 0 { '+' } else { '-' },
            format!("(select count(*) from {})", program.short_relation_name(other)),
        );
        let total = match step.unsigned_abs() {
            1 => count,
            factor => format!("{factor} * {count}"),
        };
        Some(format!(
            "value (select {} {sign} {total} from {rows}) = {first}",
            row.names()[column]
        ))
    };
    let others = program.relations().filter(|other| is_beside(*other, relation));
    Some(others.filter_map(balance).collect())
}

/// For a value that no promise can spell, such as a time.
fn limit_of_updates(program: &Program, end: &World, relation: Relation) -> String {
    let updates = end
        .facts(relation)
        .iter()
        .filter(|fact| fact.change == crate::base::fact::Change::Update)
        .count();
    format!(
        "at most {updates} {}.changes where change = 'update'",
        program.relation_name(relation)
    )
}
