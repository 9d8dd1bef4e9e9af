//! The outboxes and inboxes of a design as one would deploy them on PostgreSQL.
//!
//! The simulated outbox has a column for each field, so that a run is easy to read. The deployed one has them in a payload.

use crate::base::texts::{self, Language};
use crate::change::edits::instructions::{DatabaseStorage, OutboxTable};
use crate::export::share::document::Part;

/// The words that PostgreSQL takes as the name of a table only in quotes.
const RESERVED: &str = "all analyse analyze and any array as asc asymmetric authorization binary both case cast check collate collation \
    column concurrently constraint create cross current_catalog current_date current_role current_schema current_time current_timestamp \
    current_user default deferrable desc distinct do else end except false fetch for foreign freeze from full grant group having ilike \
    in initially inner intersect into is isnull join lateral leading left like limit localtime localtimestamp natural not notnull null \
    offset on only or order outer overlaps placing primary references returning right select session_user similar some symmetric \
    system_user table tablesample then to trailing true union unique user using variadic verbose when where window with";

pub(super) fn part(tables: &[DatabaseStorage], language: Language) -> Option<Part> {
    let mut parts = Vec::new();
    for storage in tables {
        let outboxes = storage.outboxes.iter().map(|table| outbox(table, language));
        let inboxes = storage.inboxes.iter().map(|name| inbox(name, language));
        parts.push(Part::text(texts::review_sql_database(language, &storage.database)));
        parts.push(Part::Code {
            notation: "sql",
            code: Vec::from_iter(outboxes.chain(inboxes)).join("\n"),
        });
    }
    (!parts.is_empty()).then(|| Part::Folded(texts::review_sql(language).to_owned(), parts))
}

fn outbox(table: &OutboxTable, language: Language) -> String {
    let name = identifier(&table.name);
    let inserts = String::from_iter(table.targets.iter().map(|(target, fields)| {
        let field =
            |(number, (field, kind)): (u32, &(String, String))| format!("{}, ${number}::{kind}", literal(field));
        let fields = Vec::from_iter((1..).zip(fields).map(field)).join(", ");
        let target = literal(target);
        format!("insert into {name} (target, payload)\nvalues ({target}, jsonb_build_object({fields}));\n")
    }));
    let mark = match table.marks_first {
        true => texts::review_sql_mark_first(language),
        false => texts::review_sql_mark(language),
    };
    let (insert, fetch) = (texts::review_sql_insert(language), texts::review_sql_fetch(language));
    let clean_up = texts::review_sql_clean_outbox(language);
    format!(
        "\
create table {name} (
  position bigint generated always as identity primary key,
  target text not null,
  payload jsonb not null,
  created_at timestamptz not null default now(),
  sent_at timestamptz
);
create index on {name} (position) where sent_at is null;

-- {insert}
{inserts}
-- {fetch}
select position, target, payload from {name}
where sent_at is null order by position limit 1 for update;
-- {mark}
update {name} set sent_at = now() where position = $1;

-- {clean_up}
delete from {name} where sent_at < now() - interval '7 days';
"
    )
}

fn inbox(name: &str, language: Language) -> String {
    let name = identifier(name);
    let (insert, clean_up) = (
        texts::review_sql_inbox(language),
        texts::review_sql_clean_inbox(language),
    );
    format!(
        "\
create table {name} (
  consumer text not null,
  message_id text not null,
  received_at timestamptz not null default now(),
  primary key (consumer, message_id)
);

-- {insert}
insert into {name} (consumer, message_id) values ($1, $2) on conflict do nothing;

-- {clean_up}
delete from {name} where received_at < now() - interval '30 days';
"
    )
}

/// A name of the text as PostgreSQL reads it. One that has quotes or a schema stays as it is.
fn identifier(written: &str) -> String {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    let lower = written.to_ascii_lowercase();
    let is_reserved = RESERVED.split_whitespace().any(|word| word == lower);
    match written.contains(['"', '.']) || written.chars().all(is_plain) && !is_reserved {
        true => written.to_owned(),
        false => format!("\"{}\"", lower.replace('"', "\"\"")),
    }
}

fn literal(text: &str) -> String {
    format!("'{}'", text.replace('\'', "''"))
}
