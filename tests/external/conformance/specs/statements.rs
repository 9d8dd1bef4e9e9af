//! Writes the SQL of the specs in words that the language reads. The engine and the server both play the result.
//!
//! - Settings, `vacuum` and `include` columns are dropped: they change no result here.
//! - Dates and times become texts, which have the same order. Long series of rows are cut.
//! - `lock table` becomes an advisory lock, which has the same queue and the same deadlocks.
//! - The check of a foreign key becomes what PostgreSQL does: the insert is followed by `for key share` on the parent.

/// Statements without effect on results.
const DROPPED: &[&str] = &[
    "set deadlock_timeout",
    "set enable_",
    "set force_parallel_mode",
    "set local",
    "select current_setting",
    "drop table if exists",
    "vacuum",
    "analyze",
];

const SYNONYMS: &[(&str, &str)] = &[
    ("timestamp with time zone '", "'"),
    ("timestamp with time zone", "text"),
    ("date '", "'"),
    ("date", "text"),
    ("begin transaction", "begin"),
    ("start transaction", "begin"),
    ("abort", "rollback"),
];

/// Most rows of `generate_series`.
const SERIES_MAX: i64 = 50;

/// The tables and foreign keys of a spec.
#[derive(Debug, Default)]
pub struct Keys {
    /// Each with its primary key.
    tables: Vec<(String, String)>,
    foreign: Vec<ForeignKey>,
    /// The first statement that the translation cannot express.
    pub problem: Option<String>,
}

#[derive(Debug)]
struct ForeignKey {
    child: String,
    /// Position of the column.
    column: usize,
    parent: String,
}

/// The statements of a text, each on one line.
pub fn statements(sql: &str, keys: &mut Keys) -> Vec<String> {
    let kept = split(sql).into_iter().filter(|statement| {
        let lower = statement.to_lowercase();
        !DROPPED.iter().any(|dropped| lower.starts_with(dropped))
    });
    kept.flat_map(|statement| translated(statement, keys)).collect()
}

/// Splits at semicolons outside quotes, and drops comments.
fn split(sql: &str) -> Vec<String> {
    let mut statements = vec![String::new()];
    let mut quoted = false;
    for line in sql.lines() {
        let mut previous = ' ';
        for char in line.chars() {
            quoted ^= char == '\'';
            let Some(last) = statements.last_mut() else { break };
            match char {
                '-' if previous == '-' && !quoted => {
                    last.pop();
                    break;
                }
                ';' if !quoted => statements.push(String::new()),
                _ => last.push(char),
            }
            previous = char;
        }
        if let Some(last) = statements.last_mut() {
            last.push(' ');
        }
    }
    let words = |statement: String| statement.split_whitespace().collect::<Vec<&str>>().join(" ");
    let statements = statements.into_iter().map(words);
    statements.filter(|statement| !statement.is_empty()).collect()
}

fn translated(statement: String, keys: &mut Keys) -> Vec<String> {
    let mut statement = SYNONYMS.iter().fold(statement, |statement, (word, known)| {
        replace_word(&statement, word, known)
    });
    if let Some((before, included)) = split_at_word(&statement, " include (") {
        let after = included.split_once(')').map_or("", |(_, after)| after);
        statement = format!("{before}{after}");
    }
    let lower = statement.to_lowercase();
    let words: Vec<&str> = lower
        .split([' ', '(', ')', ','])
        .filter(|word| !word.is_empty())
        .collect();
    match words.as_slice() {
        ["create", "table", table, rest @ ..] => {
            let key = lower.split([',', '(']).find(|column| column.contains("primary key"));
            let key = key
                .and_then(|column| column.split_whitespace().next())
                .unwrap_or_default();
            keys.tables.push(((*table).to_string(), key.to_string()));
            let foreign = ["references", "foreign"].iter().any(|word| rest.contains(word));
            match (rest, foreign) {
                ([], _) => vec![format!("create table {table} (id int)")],
                (_, true) => vec![keys.without_references(table, &statement)],
                _ => vec![statement],
            }
        }
        ["alter", "table", table, "add", "primary", "key", column] => {
            vec![format!("create unique index on {table} ({column})")]
        }
        ["lock", "table", table] => match keys.tables.iter().position(|(known, _)| known == table) {
            Some(number) => vec![format!("select pg_advisory_xact_lock({number})")],
            None => vec![statement],
        },
        ["insert", "into", table, ..] if lower.contains("generate_series(") => vec![series(table, &statement)],
        ["insert", "into", table, "values", values @ ..] => {
            let checks = keys.checks(table, values);
            [vec![statement], checks].concat()
        }
        ["update" | "delete", rest @ ..] => {
            keys.refuse_changes(rest, &lower);
            vec![statement]
        }
        _ => vec![statement],
    }
}

impl Keys {
    /// `create table` without the foreign key of one column, which is kept for the checks.
    fn without_references(&mut self, table: &str, statement: &str) -> String {
        let Some((before, reference)) = split_at_word(statement, " references ") else {
            return statement.to_string();
        };
        let end = reference.find([',', ')']).unwrap_or(reference.len());
        let (parent, after) = reference.split_at(end);
        let parent = parent.trim();
        if parent.contains(['(', ' ']) || before.to_lowercase().contains("foreign key") {
            self.problem = Some("a foreign key of several words".to_string());
        }
        self.foreign.push(ForeignKey {
            child: table.to_string(),
            column: before.matches(',').count(),
            parent: parent.to_string(),
        });
        format!("{before}{after}")
    }

    /// The checks of the foreign keys after an insert of one row.
    fn checks(&self, table: &str, values: &[&str]) -> Vec<String> {
        let of_table = self.foreign.iter().filter(|key| key.child == table);
        let checks = of_table.filter_map(|key| {
            let (parent, column) = self.tables.iter().find(|(table, _)| *table == key.parent)?;
            let value = values.get(key.column)?;
            Some(format!(
                "select {column} from {parent} where {column} = {value} for key share"
            ))
        });
        checks.collect()
    }

    /// An update or delete can need further checks, which are not translated.
    fn refuse_changes(&mut self, words: &[&str], statement: &str) {
        let table = words.iter().find(|word| **word != "from").copied().unwrap_or_default();
        let is_child = self.foreign.iter().any(|key| key.child == table);
        let is_deleted = statement.starts_with("delete") && self.foreign.iter().any(|key| key.parent == table);
        if is_child || is_deleted {
            self.problem = Some(format!("a foreign key of {table}"));
        }
    }
}

/// `insert … select generate_series(1, 10000), 'a'` with a list of values.
fn series(table: &str, statement: &str) -> String {
    let inside = split_at_word(statement, "generate_series(").map_or("", |(_, inside)| inside);
    let (bounds, others) = inside.split_once(')').unwrap_or_default();
    let bounds: Vec<i64> = bounds
        .split(',')
        .filter_map(|bound| bound.trim().parse().ok())
        .collect();
    let (from, to) = (
        bounds.first().copied().unwrap_or(1),
        bounds.last().copied().unwrap_or(1),
    );
    let others = others.trim_end_matches(')');
    let rows: Vec<String> = (from..=to.min(from + SERIES_MAX))
        .map(|number| format!("({number}{others})"))
        .collect();
    format!("insert into {table} values {}", rows.join(", "))
}

/// Splits a statement around a text, in small or capital letters.
fn split_at_word<'s>(statement: &'s str, word: &str) -> Option<(&'s str, &'s str)> {
    let start = statement.to_ascii_lowercase().find(word)?;
    Some((statement.get(..start)?, statement.get(start + word.len()..)?))
}

/// Replaces whole words outside quotes.
fn replace_word(statement: &str, word: &str, known: &str) -> String {
    let lower = statement.to_ascii_lowercase();
    let is_part = |char: Option<char>| char.is_some_and(|char| char.is_alphanumeric() || char == '_');
    let mut result = String::new();
    let mut copied = 0;
    for (start, _) in lower.match_indices(word) {
        let end = start + word.len();
        let (before, after) = (
            lower.get(..start).unwrap_or_default(),
            lower.get(end..).unwrap_or_default(),
        );
        let quoted = before.matches('\'').count() % 2 == 1;
        let is_whole = !is_part(before.chars().last()) && (word.ends_with('\'') || !is_part(after.chars().next()));
        if start >= copied && !quoted && is_whole {
            result += statement.get(copied..start).unwrap_or_default();
            result += known;
            copied = end;
        }
    }
    result + statement.get(copied..).unwrap_or_default()
}
