//! SQL that the engine lacks: what to write instead, or the clause to leave out. Habits of MySQL.

use super::{Correction, ErrorContext, FixAction, among, insert, is_one_of, replace, words};
use crate::language::diagnostics::{COMPUTED_COLUMN, Fix, Mistake, Problem};
use std::ops::Range;

/// Clauses of a column or table.
const CLAUSES: &str = "partition inherits";

/// Entries of the list of columns.
const ENTRIES: &str = "exclude";

/// Errors of the compiler and of unsupported constructs.
pub fn rule(context: &ErrorContext<'_, '_>) -> Vec<Correction> {
    let advice = match &context.diagnostic.problem {
        Problem::NotInSql(construct) => unsupported(context, construct),
        Problem::NoUnique => conflict_columns(context),
        _ => None,
    };
    advice.into_iter().collect()
}

/// `on duplicate key update total = 1`.
pub fn duplicate_key(context: &ErrorContext<'_, '_>) -> Vec<Correction> {
    let words = [context.found(), context.ahead(1), context.ahead(2)];
    let [Some(duplicate), Some(key), Some(update)] = words else {
        return Vec::new();
    };
    if !(duplicate.is_word("duplicate") && key.is_word("key") && update.is_word("update")) {
        return Vec::new();
    }
    let wanted = format!("conflict ({}) do update set", unique_columns(context));
    vec![context.instead(context.range_to(duplicate, update), &wanted)]
}

fn unsupported(context: &ErrorContext<'_, '_>, construct: &str) -> Option<Correction> {
    let key = construct.trim_end_matches("()").replace(' ', "_");
    let left_out = |range: Range<usize>| {
        let removed = context.source.slice(range.clone()).trim().to_owned();
        let fix: Fix = replace(range, "", FixAction::Remove(removed));
        let mistake = match construct {
            COMPUTED_COLUMN => Mistake::ComputedColumn,
            _ => Mistake::NoSqlClause(construct.to_owned()),
        };
        Some(Correction::known(mistake, [fix]))
    };
    if construct == COMPUTED_COLUMN || among(&key, CLAUSES) || among(&key, ENTRIES) {
        return left_out(clause(context, among(&key, ENTRIES))?);
    }
    // Leaving this statement out would lose the change.
    if key == "alter"
        && context
            .tokens()
            .iter()
            .any(|token| is_one_of(token, "column rename drop"))
    {
        return Some(Correction::known(Mistake::OtherAlter, []));
    }
    let is_statement = among(
        &key,
        "alter comment drop grant release revoke set truncate vacuum analyze",
    );
    if is_statement {
        return left_out(statement(context)?);
    }
    let mistake = match words::instead("sql", construct).or_else(|| words::instead("sql", &key))? {
        "!json" => Mistake::NoJson(construct.to_owned()),
        wanted => Mistake::NoSqlFor {
            construct: construct.to_owned(),
            wanted: wanted.to_owned(),
        },
    };
    Some(Correction::known(mistake, []))
}

/// The clause at the error, up to the next comma. An entry of a list takes the comma in front of it along.
fn clause(context: &ErrorContext<'_, '_>, is_entry: bool) -> Option<Range<usize>> {
    let tokens = context.tokens();
    let mut depth = 0;
    let ends = tokens.iter().skip(context.at).position(|token| {
        depth += i32::from(token.is_symbol("(")) - i32::from(token.is_symbol(")"));
        depth < 0 || depth == 0 && among(token.text, ", ;")
    });
    let end = ends.map_or(tokens.len(), |length| context.at + length);
    let last = tokens.get(end.checked_sub(1)?)?;
    let named = context.at.checked_sub(2).filter(|at| tokens[*at].is_word("constraint"));
    let first = tokens.get(named.unwrap_or(context.at))?;
    let before = context.source.slice(0..context.range(first).start).trim_end();
    let start = match is_entry {
        true => before.strip_suffix(',').unwrap_or(before).len(),
        false => before.len(),
    };
    Some(start..context.range(last).end)
}

/// The lines of the statement, with the line break in front of them.
fn statement(context: &ErrorContext<'_, '_>) -> Option<Range<usize>> {
    let source = context.source;
    let lines = source.lines.get(source.statement_lines(context.line))?;
    let (first, last) = (lines.first()?, lines.last()?);
    Some(first.start.saturating_sub(1)..last.start + last.text.len())
}

/// `on conflict do update` without the columns that conflict.
fn conflict_columns(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let tokens = context.tokens();
    let conflict = tokens.windows(2).find_map(|two| match two {
        [conflict, next] if conflict.is_word("conflict") && next.is_word("do") => Some(conflict),
        _ => None,
    })?;
    let missing = format!("({})", unique_columns(context));
    let fix = insert(context.range(conflict).end, &format!(" {missing}"));
    let mistake = Mistake::MissingBefore {
        missing,
        before: "do update".to_owned(),
    };
    Some(Correction::known(mistake, [fix]))
}

/// Columns of the first unique key of the table into which the statement inserts.
fn unique_columns(context: &ErrorContext<'_, '_>) -> String {
    let lines = context.source.statement_lines(context.line);
    let lines = context.source.lines.get(lines).unwrap_or_default();
    let mut tokens = lines.iter().flat_map(|line| &line.tokens);
    let table = tokens.find(|token| token.is_word("into")).and_then(|_| tokens.next());
    let databases = context.program.into_iter().flat_map(|program| &program.databases);
    let mut schemas = databases.flat_map(|database| &database.tables);
    let schema = schemas.find(|schema| table.is_some_and(|table| *schema.name == *table.text));
    let columns = schema.and_then(|schema| {
        let columns = schema.uniques.first()?.columns.iter();
        let names = columns.filter_map(|column| schema.names.get(usize::from(*column)));
        Some(names.map(|name| &**name).collect::<Vec<&str>>().join(", "))
    });
    columns.unwrap_or_else(|| "id".to_owned())
}
