//! Completes the tables of a log, which shows neither defaults nor the rows that were there before.

use super::logged::{KeyedChange, LoggedProgram, LoggedStatement, inserts};
use super::relay::LoggedRelay;
use crate::import::script::{SqlWordKind, SqlWords};
use crate::language::identifier;

/// Returns the lines below the database of a text, with defaults and earlier rows for its tables.
pub(super) fn completed(text: &str, programs: &[LoggedProgram]) -> String {
    let mut completed = String::new();
    let lines = text.lines().skip_while(|line| !line.starts_with("database ")).skip(1);
    for line in lines.take_while(|line| line.starts_with([' ', '-'])) {
        let Some((table, columns)) = declaration(line) else {
            completed += &format!("{line}\n");
            continue;
        };
        let name = table.to_ascii_lowercase();
        let columns = columns.split(", ").map(|column| with_default(column, &name, programs));
        completed += &format!("  table {table} ({})\n", columns.collect::<Vec<_>>().join(", "));
        for row in earlier_rows(&name, programs) {
            completed += &format!("  insert into {table} {row}\n");
        }
    }
    completed
}

/// Name and columns of `table NAME (COLUMNS)`.
pub(super) fn declaration(line: &str) -> Option<(&str, &str)> {
    line.strip_prefix("  table ")?.strip_suffix(')')?.split_once(" (")
}

fn changes<'p>(program: &'p LoggedProgram, table: &'p str) -> impl Iterator<Item = KeyedChange<'p>> {
    let all = program.statements.iter().filter_map(LoggedStatement::keyed_change);
    all.filter(move |change| change.table == table)
}

/// A column that no insert names gets the default with which the other statements of the log find the row.
fn with_default(column: &str, table: &str, programs: &[LoggedProgram]) -> String {
    let (written, kind) = column.split_once(' ').unwrap_or((column, ""));
    let name = written.to_ascii_lowercase();
    let is_named = |insert: &LoggedStatement| {
        let named = insert.words.split(|word| word.is("( )")).nth(1).unwrap_or_default();
        named
            .iter()
            .any(|own| identifier(&own.text).eq_ignore_ascii_case(&name))
    };
    if inserts(programs, table).next().is_none() || inserts(programs, table).any(is_named) {
        return column.to_owned();
    }
    let mut all = programs.iter().flat_map(|program| changes(program, table));
    let is_key = name == "id" || all.any(|change| change.column == name);
    let default = match kind.split(' ').next() {
        Some("int") if is_key => return format!("{written} {}", kind.replacen("int", "serial", 1)),
        Some("text") if is_key => Some("gen_random_uuid()".to_owned()),
        Some("boolean") => Some("false".to_owned()),
        _ => (0..programs.len()).find_map(|program| polled_value(programs, program, table, &name, kind)),
    };
    default.map_or_else(|| column.to_owned(), |default| format!("{column} default {default}"))
}

/// The value of a column that the select of a relay asks for.
fn polled_value(programs: &[LoggedProgram], program: usize, table: &str, column: &str, kind: &str) -> Option<String> {
    let relay = LoggedRelay::of(programs, program).filter(|relay| relay.mark.table == table)?;
    let conditions = SqlWords(&relay.select.words).after("where")?;
    let compared = conditions.windows(3).find(|three| three[0].names(column))?;
    match (&*compared[1].text, compared[2].kind) {
        ("=", SqlWordKind::Variable(variable)) => programs[program].runs[0].get(variable).cloned(),
        ("<" | "<=" | "<>", _) => Some(if kind == "int" { "0" } else { "now()" }.to_owned()),
        _ => None,
    }
}

/// The rows that the log changes and never inserts.
fn earlier_rows(table: &str, programs: &[LoggedProgram]) -> Vec<String> {
    let (mut rows, is_inserted) = (Vec::new(), inserts(programs, table).next().is_some());
    for program in programs.iter().filter(|_| !is_inserted) {
        for change in changes(program, table) {
            for key in program.runs.iter().filter_map(|values| values.get(change.variable)) {
                let row = format!("({}) values ({key})", change.column);
                if !rows.contains(&row) {
                    rows.push(row);
                }
            }
        }
    }
    rows
}
