//! The outbox: the message is stored in the transaction of the work, and a relay sends it.

use super::draft::{Draft, free, tables};
use crate::language::outline::{Body, Splice, Statement, StatementKind, Word, WordKind, Words};

/// Types for a column whose values do not show theirs. Each gives a text, and the wrong one fails its check.
pub const GUESSED_TYPES: [&str; 2] = ["int", "text"];

/// Columns that every outbox has.
const OWN_COLUMNS: [&str; 2] = ["position", "sent"];

pub fn outbox(draft: &Draft<'_>) -> Vec<String> {
    let mut changes = Vec::new();
    // A relay reads its rows from such a table already.
    for body in draft.bodies().iter().filter(|body| !body.trigger.is("every")) {
        for (at, _) in body.of_kind(StatementKind::Send) {
            changes.extend(
                GUESSED_TYPES
                    .iter()
                    .filter_map(|guess| with_relay(draft, body, at, guess)),
            );
        }
    }
    draft.texts(changes)
}

/// A column of the outbox.
struct Column<'d> {
    name: String,
    value: &'d [Word<'d>],
}

fn with_relay(draft: &Draft<'_>, body: &Body<'_>, at: usize, guess: &str) -> Option<Vec<Splice>> {
    let database = draft.database_of(body)?;
    // Requests that follow go with it, or they would overtake it.
    let count = body.statements[at..]
        .iter()
        .take_while(|own| own.kind == StatementKind::Send)
        .count();
    let sends = &body.statements[at..at + count];
    let (columns, requests) = relayed(draft, sends)?;
    let table = free("outbox", |name| tables(database).any(|(own, _)| own == name));
    let listed = |each: &dyn Fn(&Column<'_>) -> String| columns.iter().map(each).collect::<Vec<_>>().join(", ");
    let names = listed(&|column| column.name.clone());
    let typed = listed(&|column| format!("{} {}", column.name, type_of(column.value, guess)));
    let values = listed(&|column| in_sql(column.value));
    let create = format!("table {table} (position serial primary key, {typed}, sent boolean not null default false)");
    let relay = [
        format!("\nservice {} on {}", draft.unused("Relay"), database.name()),
        "  every 10s".to_owned(),
        format!("    rows = select position, {names} from {table} where not sent order by position"),
        format!("    for row in rows\n      {}", requests.join("\n      ")),
        format!("      mark: update {table} set sent = true where position = :row.position"),
    ];
    let service = draft.lines(body.service);
    let mut splices = stored(
        draft,
        body,
        at,
        &format!("insert into {table} ({names}) values ({values})"),
    );
    splices.push((sends.first()?.lines.start..sends.last()?.lines.end, String::new()));
    splices.push(draft.with_table(database, &create)?);
    splices.push(draft.new_lines(service.end, service.start, &relay.join("\n")));
    Some(splices)
}

/// Puts the insert into the transaction before, around or behind the request at this index; without any, into a new one.
fn stored(draft: &Draft<'_>, body: &Body<'_>, at: usize, insert: &str) -> Vec<Splice> {
    let send = body.statements[at].lines.start;
    let lines = |place: usize, text: &str| draft.new_lines(place, send, text);
    let before = |kind| body.of_kind(kind).rfind(|(index, _)| *index < at);
    let later_commit = body.next(StatementKind::Commit, at);
    match (
        before(StatementKind::Begin),
        before(StatementKind::Commit),
        later_commit,
    ) {
        (Some((begin, _)), Some((end, commit)), _) if begin < end => vec![lines(commit.lines.start, insert)],
        (Some(_), ..) => vec![lines(send, insert)],
        (None, _, Some(commit)) => vec![lines(commit.lines.start, insert)],
        (None, ..) => {
            let writes = || body.of_kind(StatementKind::Write).map(|(_, write)| &write.lines);
            let start = writes().next().map_or(send, |first| first.start.min(send));
            let end = writes().next_back().map_or(send, |last| last.end.max(send));
            vec![lines(start, "begin"), lines(end, &format!("{insert}\ncommit"))]
        }
    }
}

/// Returns the columns for the fields of these requests, and the requests as the relay makes them. Equal fields share a column.
fn relayed<'d>(draft: &Draft<'_>, sends: &[Statement<'d>]) -> Option<(Vec<Column<'d>>, Vec<String>)> {
    let (mut columns, mut requests) = (Vec::<Column<'_>>::new(), Vec::new());
    for request in sends.iter().map(Statement::request) {
        let (open, fields) = (request.locate("(")?.start, request.inside()?);
        let mut sent = Vec::new();
        for field in fields.items() {
            let (name, value) = (field[0].text, field.get(2..)?);
            let has_other_value = |own: &Column<'_>| draft.code(own.value) != draft.code(value);
            let is_taken = |name: &str| {
                OWN_COLUMNS.contains(&name) || columns.iter().any(|own| own.name == name && has_other_value(own))
            };
            let column = free(name, is_taken);
            sent.push(format!("{name} = row.{column}"));
            if columns.iter().all(|own| own.name != column) {
                columns.push(Column { name: column, value });
            }
        }
        let delay = request
            .get(open + fields.len()..)?
            .behind("after")
            .and_then(<[Word<'_>]>::first);
        let delay = delay.map_or_else(String::new, |time| format!(" after {}", time.text));
        requests.push(format!("{} ({}){delay}", draft.code(&request[..open]), sent.join(", ")));
    }
    Some((columns, requests))
}

fn type_of<'t>(value: &[Word<'_>], guess: &'t str) -> &'t str {
    match value {
        [.., cast, name] if cast.is("::") && name.is("int") => "int",
        [word] if matches!(word.kind, WordKind::Int(_)) => "int",
        [word] if word.is("true") || word.is("false") => "boolean",
        _ if value.iter().any(|word| word.kind == WordKind::Text) => "text",
        _ => guess,
    }
}

/// An expression as SQL has it: variables get a colon.
fn in_sql(value: &[Word<'_>]) -> String {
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
