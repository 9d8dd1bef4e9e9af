//! The outbox: the message is stored in the transaction of the work, and a relay sends it.

use crate::change::edits::reading::editable::{Editable, free, name_before_columns, on_database};
use crate::change::edits::reading::facts::StepFacts;
use crate::change::edits::reading::requests::{argument_type, called_handler, calls_service, parameters};
use crate::change::edits::reading::words::{does, ends_pass, lines_of, located, variable};
use crate::change::edits::writing::borders::flattened;
use crate::language::outline::{Block, Body, Outline, Splice, Statement, StatementKind, Word, WordKind, Words};

const RELAY: &str = "Relay";

/// Columns that every outbox has.
const FIXED_COLUMNS: [&str; 2] = ["position", "sent"];

/// A column of the outbox.
struct OutboxColumn<'d> {
    name: String,
    kind: &'static str,
    value: &'d [Word<'d>],
}

/// Stores a group of requests, which begins at this index, in a new table of the database, and adds a relay that sends them.
pub fn with_relay(
    editable: &Editable<'_>,
    body: &Body<'_>,
    database: &Block<'_>,
    (at, sends): (usize, &[Statement<'_>]),
) -> Option<Vec<Splice>> {
    let (columns, requests) = relayed(editable, sends)?;
    let table = editable.free_table(body, database, "outbox");
    let listed = |each: &dyn Fn(&OutboxColumn<'_>) -> String| String::from_iter(columns.iter().map(each));
    let names = listed(&|column| format!(", {}", column.name));
    let typed = listed(&|column| format!(", {} {}", column.name, column.kind));

    let create = format!("table {table} (position serial primary key{typed}, sent boolean not null default false)");
    let relay = [
        format!(
            "\nservice {} on {}",
            relay_name(editable, body.service.name()),
            database.name()
        ),
        "  every 10s".to_owned(),
        format!("    rows = select position{names} from {table} where not sent order by position"),
        format!("    for row in rows\n      {}", requests.join("\n      ")),
        format!("      mark: update {table} set sent = true where position = :row.position"),
    ];
    let service = editable.lines(body.service);
    let first = start_of_preparation(editable, body, at);
    let mut insert = Vec::from_iter(
        body.statements[first..at]
            .iter()
            .map(|line| editable.code(&line.block.words)),
    );
    let values = Vec::from_iter(
        columns
            .iter()
            .map(|column| stored_value(editable, body, column, &mut insert)),
    );
    insert.push(match names.strip_prefix(", ") {
        Some(names) => format!("insert into {table} ({names}) values ({})", values.join(", ")),
        None => format!("insert into {table} (sent) values (false)"),
    });
    let mut splices = replaced(
        editable,
        body,
        database,
        &body.statements[first..at + sends.len()],
        &insert.join("\n"),
    )?;
    // A transaction of the broker around a single request would be empty now, and still fail in an outage.
    if let Some([begin, _, commit]) = at
        .checked_sub(1)
        .and_then(|first| body.statements.get(first..first + 3))
        && does(begin.block, &["begin"])
        && does(commit.block, &["commit"])
        && [begin, commit]
            .iter()
            .all(|line| editable.runs(line.block, StepFacts::is_border_of_broker) && line.handlers.is_empty())
    {
        splices.extend([begin, commit].map(|line| (line.lines.clone(), String::new())));
    }
    splices.push(editable.with_table(database, &create)?);
    splices.push(editable.new_lines(service.end, service.start, &relay.join("\n")));
    Some(splices)
}

/// The first relay is `Relay`. A further one is named after its service, in the same style: `BillingRelay`, `seat-service-relay`.
fn relay_name(editable: &Editable<'_>, service: &str) -> String {
    if editable.unused(RELAY) == RELAY {
        return RELAY.to_owned();
    }
    editable.unused(&match service {
        _ if service.contains('_') => format!("{service}_relay"),
        _ if service.contains('-') || service.starts_with(char::is_lowercase) => format!("{service}-relay"),
        _ => format!("{service}{RELAY}"),
    })
}

/// The edited text in which a new relay has a number in place of the name of its service: `Relay2`. `None` if it has no such relay.
pub fn with_numbered_relay(before: &Editable<'_>, edited: &str) -> Option<String> {
    let outline = Outline::new(edited);
    // A relay that was only set aside in comments returns with its name.
    let relay = outline
        .declared("service")
        .find(|service| !before.text.contains(service.name()))?;
    Some(outline.spliced(vec![(relay.words.get(1)?.span(), before.unused(RELAY))]))
}

/// Assignments between a commit and the request at this index move into the transaction with it. Returns the index of the first.
fn start_of_preparation(editable: &Editable<'_>, body: &Body<'_>, at: usize) -> usize {
    let only_assigns = |line: &Block<'_>| variable(line).is_some() && editable.steps_run_by(line).is_empty();
    match body.statements[..at]
        .iter()
        .rposition(|statement| !only_assigns(statement.block))
    {
        Some(commit) if body.statements[commit].kind == StatementKind::Commit => commit + 1,
        _ => at,
    }
}

/// The value of a column in SQL. That lacks `fresh`, so such a value is assigned in one more of the `lines` before.
fn stored_value(
    editable: &Editable<'_>,
    body: &Body<'_>,
    column: &OutboxColumn<'_>,
    lines: &mut Vec<String>,
) -> String {
    if !column.value.has("fresh (") {
        return in_sql(column.value);
    }
    let name = free(&format!("new_{}", column.name), |name| {
        body.service.descendants().iter().any(|line| line.words.has(name))
    });
    lines.push(format!("{name} = {}", editable.code(column.value)));
    format!(":{name}")
}

/// Replaces the requests by the insert. An `if`, `for` or method that contains only these requests moves into the transaction too.
fn replaced(
    editable: &Editable<'_>,
    body: &Body<'_>,
    database: &Block<'_>,
    sends: &[Statement<'_>],
    insert: &str,
) -> Option<Vec<Splice>> {
    // The relay retries, so handlers for outages can be dropped. A handler for refusals cannot, so the edit does not apply.
    if sends
        .iter()
        .flat_map(|send| send.handlers)
        .any(|handler| handler.words.has("refused"))
    {
        return None;
    }
    let lines = sends.first()?.lines.start..sends.last()?.lines.end;
    let flat = flattened(editable, body, false);
    let at = flat
        .statements
        .iter()
        .position(|statement| statement.lines.start == lines.start)?;
    if let Some(mut splices) = stored(editable, &flat, database, at, insert) {
        splices.push((lines, String::new()));
        return Some(splices);
    }
    if sends.len() < body.statements.len() {
        return None;
    }

    let bodies = editable.bodies();
    let call = editable.only_call_of(body.owner);
    let (outer, owner) = located(&bodies, call.unwrap_or(body.owner))?;
    let (head, moved) = (editable.code(&owner.block.words), std::slice::from_ref(owner));
    if call.is_some() {
        let mut splices = replaced(editable, outer, database, moved, &head)?;
        splices.push((lines.clone(), editable.new_lines(lines.start, lines.start, insert).1));
        return Some(splices);
    }
    if body.owner.is("try") {
        return replaced(editable, outer, database, moved, insert);
    }
    if !(body.owner.is("if") || body.owner.is("for")) || !owner.handlers.is_empty() {
        return None;
    }
    let block = format!("{head}\n  {}", insert.replace('\n', "\n  "));
    replaced(editable, outer, database, moved, &block)
}

/// Puts the insert into the transaction before, around or behind the request at this index; without any, into a new one with the writes
/// of its block. `None` if there is no work to commit it with, or a line between the two can end the pass or sets a value of the request.
fn stored(
    editable: &Editable<'_>,
    body: &Body<'_>,
    database: &Block<'_>,
    at: usize,
    insert: &str,
) -> Option<Vec<Splice>> {
    let send = &body.statements[at];
    let lines = |place: usize, text: &str| editable.new_lines(place, send.lines.start, text);
    let mut steps = body.statements[at..]
        .iter()
        .flat_map(lines_of)
        .filter(|line| editable.sends(line))
        .take(1)
        .flat_map(|line| editable.steps_run_by(line));
    let is_open = steps.any(|step| step.open_databases().any(|open| editable.is_database(open, database)));
    let commits = || {
        body.of_kind(StatementKind::Commit)
            .filter(|(_, commit)| editable.is_on(commit.block, database))
    };
    if is_open {
        return Some(vec![lines(send.lines.start, insert)]);
    }

    if let Some((index, commit)) = commits().rfind(|(index, _)| *index < at).or(commits().next()) {
        let mut between = body.statements[index.min(at)..index.max(at)].iter().flat_map(lines_of);
        let is_in_the_way = between
            .any(|line| ends_pass(line) || variable(line).is_some_and(|name| insert.contains(&format!(":{name}"))));
        return (!is_in_the_way).then(|| vec![editable.new_lines(commit.lines.start, commit.lines.start, insert)]);
    }

    let start = body.next(StatementKind::Write, 0)?.lines.start.min(send.lines.start);
    let (_, last) = body.of_kind(StatementKind::Write).next_back()?;
    let on = on_database(body, database);
    let commit = lines(last.lines.end.max(send.lines.start), &format!("{insert}\ncommit{on}"));
    Some(vec![lines(start, &format!("begin{on}")), commit])
}

/// Returns the columns for the fields of these requests, and the requests as the relay makes them. Equal fields share a column.
fn relayed<'d>(editable: &Editable<'_>, sends: &[Statement<'d>]) -> Option<(Vec<OutboxColumn<'d>>, Vec<String>)> {
    let (mut columns, mut requests) = (Vec::<OutboxColumn<'_>>::new(), Vec::new());
    for send in sends {
        let request = send.request();
        let (open, fields) = (request.locate("(")?.start, request.inside()?);
        let mut sent = Vec::new();
        for field in sent_values(editable, send)? {
            let has_other_value = |column: &OutboxColumn<'_>| editable.code(column.value) != editable.code(field.value);
            let is_taken = |name: &str| {
                FIXED_COLUMNS.contains(&name)
                    || columns
                        .iter()
                        .any(|column| column.name == name && has_other_value(column))
            };
            let name = free(&field.name, is_taken);
            sent.push(match calls_service(editable, send.block) {
                true => format!("row.{name}"),
                false => format!("{} = row.{name}", field.name),
            });
            if columns.iter().all(|other| other.name != name) {
                columns.push(OutboxColumn { name, ..field });
            }
        }
        let rest = request.get(open + fields.len()..)?;
        let kept = |word: &str| Some(format!(" {word} {}", rest.behind(word)?.first()?.text));
        let times = String::from_iter(["after", "within"].into_iter().filter_map(kept));
        let gap = if calls_service(editable, send.block) { "" } else { " " };
        let head = editable.code(&request[..open]);
        requests.push(format!("{head}{gap}({}){times}", sent.join(", ")));
    }
    Some((columns, requests))
}

/// A column for each field of a request. The arguments of a service have the names that its handler gives them.
fn sent_values<'d>(editable: &Editable<'_>, send: &Statement<'d>) -> Option<Vec<OutboxColumn<'d>>> {
    let items = send.request().inside()?.items();
    if let Some(handler) = called_handler(editable, send.block) {
        let column = |(name, value): (&str, &'d [Word<'d>])| OutboxColumn {
            name: name.to_owned(),
            kind: argument_type(editable, handler, name),
            value,
        };
        return Some(parameters(handler).into_iter().zip(items).map(column).collect());
    }
    let target = name_before_columns(send.request())?;
    let column = |field: &'d [Word<'d>]| {
        Some(OutboxColumn {
            name: field[0].text.to_owned(),
            kind: editable.field_type(target, field[0].text),
            value: field.get(2..)?,
        })
    };
    items.into_iter().map(column).collect()
}

/// An expression as SQL has it: variables get a colon.
pub fn in_sql(value: &[Word<'_>]) -> String {
    let mut sql = String::new();
    for (index, word) in value.iter().enumerate() {
        let before = index.checked_sub(1).map(|before| &value[before]);
        if before.is_some_and(|before| before.span().end < word.at) {
            sql.push(' ');
        }
        let keywords = ["true", "false", "null", "and", "or", "not", "is", "in", "interval"];
        let is_name = word.kind == WordKind::Name && !keywords.iter().any(|keyword| word.is(keyword));
        let is_part = before.is_some_and(|before| [".", ":", "::"].iter().any(|sign| before.is(sign)));
        if is_name && !is_part && !value[index + 1..].begins("(") {
            sql.push(':');
        }
        sql.push_str(word.text);
    }
    sql
}

#[cfg(test)]
mod tests {
    use super::in_sql;
    use crate::language::outline::Outline;

    #[test]
    fn variables_get_a_colon() {
        let cases = [
            ("'evt-' || id", "'evt-' || :id"),
            ("m.id", ":m.id"),
            ("split_part(m.body, ' ', 2)::int", "split_part(:m.body, ' ', 2)::int"),
            ("'it''s me'", "'it''s me'"),
            ("12", "12"),
            ("true", "true"),
        ];
        for (value, sql) in cases {
            assert_eq!(in_sql(&Outline::new(value).blocks[0].words), sql);
        }
    }
}
