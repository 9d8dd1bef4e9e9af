//! Declares the tables of a log, which shows neither defaults nor the rows that were there before.

use super::columns::tables_of;
use super::logged::{KeyedChange, LoggedProgram, LoggedStatement, inserts};
use super::relay::LoggedRelay;
use crate::import::script::{SqlWordKind, SqlWords};
use crate::import::sql_notes::{SqlNote, SqlNotes};
use crate::language::identifier;

/// Returns the lines below `database`. Each table gets a note, since it is a guess.
pub(super) fn declarations(programs: &[LoggedProgram], notes: &mut SqlNotes) -> String {
    let mut lines = String::new();
    for table in tables_of(programs) {
        let (name, lower_case) = (&table.name, table.name.trim_matches('"').to_ascii_lowercase());
        let mut columns = Vec::new();
        for (column, kind) in table.columns() {
            let key = if column == "id" { " primary key" } else { "" };
            columns.push(with_default(&format!("{column} {kind}{key}"), &lower_case, programs));
        }
        let keys = table.keys.iter().filter(|key| **key != ["id"]);
        columns.extend(keys.map(|key| format!("unique ({})", key.join(", "))));

        let declaration = format!("{name} ({})", columns.join(", "));
        lines += &format!("  table {declaration}\n");
        for row in earlier_rows(&lower_case, programs) {
            lines += &format!("  insert into {name} {row}\n");
        }
        notes.add(table.line, SqlNote::GuessedTable, &declaration);
    }
    lines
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
