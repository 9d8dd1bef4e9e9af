//! Types and functions of MySQL, SQL Server and SQLite, in PostgreSQL's words.

use crate::import::script::{SqlWord, SqlWordKind, SqlWords, printed};

/// Types that are written without their length, and their other names.
const TYPES: [&str; 8] = [
    "int: int mediumint tinyint bit year serial serial4 smallserial serial2",
    "bigint: bigint bigserial serial8",
    "smallint: smallint",
    "timestamptz: datetime datetime2 datetimeoffset smalldatetime date",
    "numeric: double money smallmoney number",
    "uuid: uniqueidentifier",
    "bytea: blob tinyblob mediumblob longblob binary varbinary image rowversion",
    "text: tinytext mediumtext longtext ntext clob string",
];

/// Functions without arguments, and their other names.
const FUNCTIONS: [&str; 2] = [
    "now(): now current_timestamp localtimestamp getdate getutcdate sysdatetime sysutcdatetime sysdatetimeoffset utc_timestamp",
    "gen_random_uuid(): gen_random_uuid uuid_generate_v4 uuid newid newsequentialid",
];

/// Products, and spellings that only they have.
const PRODUCTS: [(&str, &[&str]); 3] = [
    ("SQLite", &[" autoincrement", "without rowid"]),
    (
        "MySQL",
        &[
            "auto_increment",
            "engine=",
            "engine = ",
            "table `",
            "exists `",
            " longtext",
            " mediumtext",
            "tinyint(1)",
            "int unsigned",
        ],
    ),
    (
        "SQL Server",
        &["[dbo]", "nvarchar", "uniqueidentifier", "datetime2", "identity(1"],
    ),
];

/// Returns the product that a script was written for, unless that may be PostgreSQL.
pub(super) fn product(script: &str) -> Option<&'static str> {
    let code = String::from_iter(script.lines().filter_map(|line| line.split("--").next())).to_lowercase();
    let found = PRODUCTS
        .iter()
        .find(|(_, spellings)| spellings.iter().any(|spelling| code.contains(spelling)));
    found.map(|(product, _)| *product)
}

fn translation(known: &[&'static str], name: &str) -> Option<&'static str> {
    let has = |names: &str| names.split(' ').any(|other| other.eq_ignore_ascii_case(name));
    let mut rows = known.iter().filter_map(|row| row.split_once(": "));
    rows.find(|(_, names)| has(names)).map(|(own, _)| own)
}

/// The type of a column, and true if it counts by itself.
pub(super) fn column_type(written: &[SqlWord]) -> (String, bool) {
    if let Some(end @ 1..) = written.iter().position(|word| word.is("[ array")) {
        return (format!("{}[]", column_type(&written[..end]).0), false);
    }
    let mut words = SqlWords(written);
    let Ok((_, name)) = words.qualified() else {
        return ("text".to_owned(), false);
    };
    let name = name.to_ascii_lowercase();
    let kind = match (translation(&TYPES, &name), &*name) {
        (Some(kind), _) => kind.to_owned(),
        _ if words.at("( max )") => "text".to_owned(),
        (None, "nvarchar" | "nchar" | "varchar2") => format!("varchar{}", printed(words.0)),
        (None, _) => {
            let rest = words
                .0
                .split(|word| word.is("unsigned zerofill"))
                .next()
                .unwrap_or_default();
            let space = " ".repeat(usize::from(SqlWords(rest).name().is_ok()));
            format!("{name}{space}{}", printed(rest).to_lowercase())
        }
    };
    let is_serial = name.contains("serial") && translation(&TYPES, &name).is_some();
    (kind, is_serial)
}

/// True for a type whose stand-in keeps other values, or compares them differently.
pub(super) fn is_approximated(written: &[SqlWord]) -> bool {
    written
        .first()
        .is_some_and(|name| name.is("date double money smallmoney year rowversion"))
}

/// A value without the parentheses around all of it, which SQL Server and MySQL write.
pub(super) fn without_parentheses(mut value: &[SqlWord]) -> &[SqlWord] {
    // Real scripts have two pairs.
    for _ in 0..4 {
        let mut words = SqlWords(value);
        match words.group() {
            Some(inside) if words.0.is_empty() => value = inside,
            _ => break,
        }
    }
    value
}

/// A value as the language writes it.
pub(super) fn value(written: &[SqlWord]) -> String {
    let written = without_parentheses(written);
    let mut words = SqlWords(written);
    let function = words
        .qualified()
        .ok()
        .and_then(|(_, name)| translation(&FUNCTIONS, &name));
    // The argument of a function for the time is its precision.
    words.group();
    match (function, written) {
        (Some(function), _) if words.0.is_empty() => function.to_owned(),
        (_, [prefix, bit]) if prefix.is("b") && bit.kind == SqlWordKind::Text && matches!(&*bit.text, "0" | "1") => {
            bit.text.clone()
        }
        _ => printed(written),
    }
}

/// True unless the options of a sequence give it another start or step than 1.
pub(super) fn counts_from_one(options: &[SqlWord]) -> bool {
    let mut is_set = false;
    options.iter().all(|word| {
        let is_other = is_set && (word.is("-") || word.kind == SqlWordKind::Number && word.text != "1");
        is_set = word.is("start restart increment minvalue") || is_set && word.is("with by");
        !is_other
    })
}
