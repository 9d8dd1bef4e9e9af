//! The outboxes and inboxes of a design as one would deploy them on PostgreSQL.
//!
//! The simulated outbox has a column for each field, so that a run is easy to read. The deployed one has them in a payload, lets two
//! relays work side by side, and waits after a failure. `tests/export/review_sql.rs` runs these statements as a design that must pass the
//! check, and the conformance tests run them on the real server.

use crate::base::texts::{self, Language};
use crate::change::edits::instructions::{Storage, StoredRequest};
use crate::export::share::document::Part;
use std::collections::BTreeMap;

/// The words that PostgreSQL takes as the name of a table only in quotes.
const RESERVED: &str = "all analyse analyze and any array as asc asymmetric authorization binary both case cast check collate collation \
    column concurrently constraint create cross current_catalog current_date current_role current_schema current_time current_timestamp \
    current_user default deferrable desc distinct do else end except false fetch for foreign freeze from full grant group having ilike \
    in initially inner intersect into is isnull join lateral leading left like limit localtime localtimestamp natural not notnull null \
    offset on only or order outer overlaps placing primary references returning right select session_user similar some symmetric \
    system_user table tablesample then to trailing true union unique user using variadic verbose when where window with";

pub(super) fn part(storage: &Storage, language: Language) -> Option<Part> {
    let mut parts = Vec::new();
    let mut add = |databases: Vec<&str>, code: String| {
        parts.push(Part::text(texts::review_sql_databases(
            language,
            &databases.len(),
            &databases.join("`, `"),
        )));
        parts.push(Part::Code { notation: "sql", code });
    };
    for (name, databases) in by_name(&storage.outboxes) {
        let requests = Vec::from_iter(storage.requests.iter().filter(|request| request.outbox == name));
        add(databases, outbox(&identifier(name), &requests, language));
    }
    for (name, databases) in by_name(&storage.inboxes) {
        add(databases, inbox(name, language));
    }
    (!parts.is_empty()).then(|| Part::Folded(texts::review_sql(language).to_owned(), parts))
}

/// The tables of one name share their SQL.
fn by_name(tables: &[(String, String)]) -> BTreeMap<&str, Vec<&str>> {
    let mut databases = BTreeMap::<&str, Vec<&str>>::new();
    for (table, database) in tables {
        databases.entry(table).or_default().push(database);
    }
    databases
}

fn outbox(name: &str, requests: &[&StoredRequest], language: Language) -> String {
    let inserts = String::from_iter(requests.iter().map(|request| insert(name, request, language)));
    let mut unrepeated = Vec::from_iter(
        requests
            .iter()
            .filter(|request| request.marks_first)
            .map(|request| literal(&request.target)),
    );
    unrepeated.dedup();
    let mark_first = match unrepeated.is_empty() {
        true => String::new(),
        false => format!(
            "-- {}\n",
            texts::review_sql_mark_first(language, &unrepeated.join(", "))
        ),
    };
    let (store, fetch) = (texts::review_sql_insert(language), texts::review_sql_fetch(language));
    let (mark, wait) = (texts::review_sql_mark(language), texts::review_sql_wait(language));
    let (watch, clean_up) = (
        texts::review_sql_watch(language),
        texts::review_sql_clean_outbox(language),
    );
    format!(
        "\
create table {name} (
  position bigint generated always as identity primary key,
  event_id text not null,
  item_key text not null,
  target text not null,
  payload jsonb not null,
  created_at timestamptz not null default now(),
  sent_at timestamptz,
  attempts int not null default 0,
  last_error text,
  next_attempt_at timestamptz not null default now()
);
create index on {name} (position) where sent_at is null;
create index on {name} (item_key, position) where sent_at is null;

-- {store}
{inserts}
-- {fetch}
select position, event_id, item_key, target, payload from {name} o
  where sent_at is null and next_attempt_at <= now()
  and not exists (select 1 from {name} e where e.item_key = o.item_key and e.sent_at is null and e.position < o.position)
  order by position limit 1 for update skip locked;
-- {mark}
{mark_first}update {name} set sent_at = now() where position = $1;
-- {wait}
update {name} set attempts = attempts + 1, last_error = $2,
  next_attempt_at = clock_timestamp() + power(2, least(attempts, 6)) * interval '1 second' where position = $1;

-- {watch}
select now() - min(created_at) as age from {name} where sent_at is null;
-- {clean_up}
delete from {name} where sent_at < now() - interval '7 days';
"
    )
}

/// The fields are the first parameters, and the key of the item is the last. A comment gives the value of each.
fn insert(table: &str, request: &StoredRequest, language: Language) -> String {
    let parameters = Vec::from_iter(
        (1..)
            .zip(&request.fields)
            .map(|(number, (_, kind, _))| format!("${number}::{kind}")),
    );
    let payload = Vec::from_iter(
        request
            .fields
            .iter()
            .zip(&parameters)
            .map(|((name, ..), parameter)| format!("{}, {parameter}", literal(name))),
    );
    let event_id = request.id_field.map_or("gen_random_uuid()", |index| &parameters[index]);
    let item_key = match request.item {
        Some(_) => format!("${}::text", parameters.len() + 1),
        None => literal("all"),
    };
    let values = request.fields.iter().map(|(.., value)| value).chain(&request.item);
    let values = Vec::from_iter((1..).zip(values).map(|(number, value)| format!("${number} = {value}"))).join(", ");

    let kind = if request.is_call { "call" } else { "message" };
    let mut comment = texts::review_sql_request(
        language,
        &request.database,
        kind,
        &request.service,
        &request.target,
        &values,
    )
    .to_string();
    comment.extend(
        request
            .message
            .iter()
            .map(|message| format!(" ({})", texts::review_sql_message(language, message))),
    );
    format!(
        "-- {}\ninsert into {table} (event_id, item_key, target, payload)\n  values ({event_id}::text, {item_key}, {}, jsonb_build_object({}));\n",
        comment.replace(['\n', '\r'], " "),
        literal(&request.target),
        payload.join(", ")
    )
    .replace("::text::text", "::text")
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
