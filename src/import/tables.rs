//! Turns a script of `create table` statements into the database part of a scenario.

use super::script::statements;
use crate::language;

/// Columns and keys that are checked one by one.
const ITEMS_MAX: usize = 500;

/// Statements that are checked one by one, each with all tables before it.
const STATEMENTS_MAX: usize = 300;

/// Statements that are listed as left out.
const LEFT_OUT_MAX: usize = 20;

/// Letters of a listed statement.
const SHOWN_MAX: usize = 70;

/// Beginnings of statements that say nothing about the data. They are left out without a note.
const SETTINGS: [&str; 13] = [
    "set ", "select ", "comment ", "drop ", "grant ", "revoke ", "use ", "lock ", "unlock ", "begin", "commit",
    "copy ", "analyze",
];

/// Returns the database with its tables. A type that the language does not know becomes `text`; a statement is left out with a note.
pub fn tables(script: &str) -> String {
    let statements = statements(script);
    let added: Vec<(String, &str)> = statements.iter().filter_map(|statement| added_key(statement)).collect();
    let mut text = "scenario tables\n\ndatabase db\n".to_owned();
    let (mut items, mut left_out) = (0, Vec::new());
    for statement in statements.iter().take(STATEMENTS_MAX) {
        let lower = statement.to_lowercase();
        let words: Vec<&str> = lower.split_whitespace().collect();
        let is_created = words.first() == Some(&"create");
        let line = if is_created && words.iter().take(4).any(|word| *word == "table") {
            table(statement, &added, &mut items, &mut left_out)
        } else if added_key(statement).is_some() {
            continue;
        } else {
            let is_kept = is_created
                && ["type", "index", "unique"]
                    .iter()
                    .any(|word| words.get(1) == Some(word));
            Some(statement.clone()).filter(|_| is_kept || lower.starts_with("insert into"))
        };
        // A later statement can name a table that was left out.
        let with = line.map(|line| format!("{text}  {line}\n"));
        match with.filter(|with| language::parse(with).is_ok()) {
            Some(with) => text = with,
            None if SETTINGS.iter().any(|start| lower.starts_with(start)) || lower.contains(" owner to ") => {}
            None => left_out.push(shortened(statement)),
        }
    }
    left_out.extend(
        statements
            .iter()
            .skip(STATEMENTS_MAX)
            .map(|statement| shortened(statement)),
    );
    for statement in left_out.iter().take(LEFT_OUT_MAX) {
        text.push_str(&format!("  -- left out: {statement}\n"));
    }
    if let Some(more) = left_out.len().checked_sub(LEFT_OUT_MAX + 1) {
        text.push_str(&format!("  -- left out: {} more\n", more + 1));
    }
    text
}

fn shortened(statement: &str) -> String {
    let words = statement.split_whitespace().collect::<Vec<_>>().join(" ");
    match words.char_indices().nth(SHOWN_MAX) {
        Some((end, _)) => format!("{}…", &words[..end]),
        None => words,
    }
}

/// The table and the key of `alter table only orders add constraint orders_pkey primary key (id)`. `None` for a foreign key.
fn added_key(statement: &str) -> Option<(String, &str)> {
    let lower = statement.to_ascii_lowercase();
    let rest = lower.strip_prefix("alter table ")?;
    let rest = rest
        .trim_start()
        .trim_start_matches("only ")
        .trim_start_matches("if exists ");
    let name = rest.split_whitespace().next()?;
    let added = lower.find(" add ")?;
    let key = statement[added + 5..].trim();
    is_key(key).then(|| (table_name(name), key))
}

/// A key or a condition of a table, with or without a name.
fn is_key(item: &str) -> bool {
    let lower = item.to_ascii_lowercase();
    let words: Vec<&str> = lower.split([' ', '(']).filter(|word| !word.is_empty()).collect();
    let kind = match words.first() {
        Some(&"constraint") => words.get(2),
        first => first,
    };
    matches!(kind, Some(&("primary" | "unique" | "check")))
}

/// `public."Order Items"` is `Order_Items`.
fn table_name(name: &str) -> String {
    let name = name.rsplit('.').next().unwrap_or_default().trim_matches('"');
    let name = name.replace(|c: char| !c.is_alphanumeric(), "_");
    if language::is_reserved(&name) {
        format!("{name}s")
    } else {
        name
    }
}

fn table(statement: &str, added: &[(String, &str)], checked: &mut usize, left_out: &mut Vec<String>) -> Option<String> {
    let (head, body) = statement.split_once('(')?;
    let head = head.trim_end();
    let name = match head.strip_suffix('"') {
        Some(quoted) => quoted.rsplit('"').next()?,
        None => head.split_whitespace().last()?,
    };
    let name = table_name(name);

    let is_own = |added: &&(String, &str)| added.0.eq_ignore_ascii_case(&name);
    let keys = added.iter().filter(is_own).map(|(_, key)| (*key).to_owned());
    let mut columns: Vec<String> = Vec::new();
    for item in self::items(body).into_iter().chain(keys) {
        *checked += 1;
        if *checked > ITEMS_MAX {
            break;
        }
        let is_valid = |item: &str| {
            let before: String = columns.iter().map(|column| format!("{column}, ")).collect();
            language::parse(&format!("scenario t\ndatabase d\n  table t ({before}{item})\n")).is_ok()
        };
        let lower = item.to_ascii_lowercase();
        let other_keys = [
            "constraint ",
            "foreign ",
            "key ",
            "index ",
            "exclude ",
            "fulltext ",
            "spatial ",
            "like ",
        ];
        let found = if is_key(&item) {
            [item.clone(), bare_key(&item)].into_iter().find(|key| is_valid(key))
        } else if other_keys.iter().any(|word| lower.starts_with(word)) && !is_valid(&item) {
            None
        } else {
            Some(item.clone()).filter(|item| is_valid(item)).or_else(|| {
                simplified(&item, &is_valid).inspect(|_| left_out.push(shortened(&format!("a part of {name}: {item}"))))
            })
        };
        match found {
            Some(found) => columns.push(found),
            None => left_out.push(shortened(&format!("{name}: {item}"))),
        }
    }
    (!columns.is_empty()).then(|| format!("table {name} ({})", columns.join(", ")))
}

/// MySQL names a key in its middle: ``unique key `name` (column)``.
fn bare_key(item: &str) -> String {
    let lower = item.to_ascii_lowercase();
    let kind = ["primary key", "unique"]
        .into_iter()
        .find(|kind| lower.contains(kind))
        .unwrap_or("check");
    let columns = item.find('(').map_or("", |at| &item[at..]);
    let end = columns.find(')').map_or(columns.len(), |end| end + 1);
    format!("{kind} {}", &columns[..end])
}

/// A column without what the language does not know: its type, or `text`, and its keys.
fn simplified(item: &str, is_valid: &impl Fn(&str) -> bool) -> Option<String> {
    let (name, rest) = match item.strip_prefix('"') {
        Some(quoted) => quoted.split_once('"')?,
        None => item.split_once(' ').unwrap_or((item, "")),
    };
    let name = name.replace(|c: char| !c.is_alphanumeric(), "_");
    let name = if language::is_reserved(&name) {
        format!("{name}_")
    } else {
        name
    };
    let lower = rest.to_lowercase();
    let kind = lower.split([' ', '(']).find(|word| !word.is_empty()).unwrap_or("text");
    let kind = match kind {
        "smallint" | "mediumint" | "tinyint" | "int" | "integer" => "int",
        "datetime" | "timestamp" => "timestamptz",
        other => other,
    };
    let keys = [" primary key", " not null", " unique"]
        .into_iter()
        .filter(|key| lower.contains(key));
    let keys: String = keys.collect();
    let typed = [kind, "text"].map(|kind| format!("{name} {kind}{keys}"));
    typed.into_iter().find(|column| is_valid(column))
}

/// Splits the columns of a table at commas outside of brackets and quotes.
fn items(body: &str) -> Vec<String> {
    let mut items = vec![String::new()];
    let (mut depth, mut is_quoted) = (0_i32, false);
    for letter in body.chars() {
        is_quoted ^= letter == '\'';
        depth += i32::from(!is_quoted) * (i32::from(letter == '(') - i32::from(letter == ')'));
        match letter {
            // `partition by list (name)` can follow the columns.
            _ if depth < 0 => break,
            ',' if depth == 0 && !is_quoted => items.push(String::new()),
            _ => items.last_mut().into_iter().for_each(|last| last.push(letter)),
        }
    }
    let items = items.iter().map(|item| item.trim().to_owned());
    items.filter(|item| !item.is_empty()).collect()
}
