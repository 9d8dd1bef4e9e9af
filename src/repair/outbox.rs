//! The outbox: the message is stored in the transaction of the work, and a relay sends it.

use super::draft::{Body, Draft, Statement, StatementKind, fields, request};

pub fn outbox(draft: &Draft<'_>) -> Vec<String> {
    let mut texts = Vec::new();
    for body in draft.bodies() {
        // A relay reads its rows from such a table already.
        if body.trigger.text.starts_with("every") {
            continue;
        }
        for (at, send) in body.of_kind(StatementKind::Send) {
            for number in ["int", "text"] {
                texts.extend(with_relay(draft, &body, at, send, number));
            }
        }
    }
    texts
}

/// `unknown` is the type of the columns whose values do not show theirs.
fn with_relay(draft: &Draft<'_>, body: &Body<'_>, at: usize, send: &Statement<'_>, unknown: &str) -> Option<String> {
    let database = body.database()?;
    // Requests that follow go with it, or they would overtake it.
    let is_send = |statement: &&Statement<'_>| statement.kind == StatementKind::Send;
    let sends: Vec<&Statement<'_>> = body.statements[at..].iter().take_while(is_send).collect();
    let moved = send.lines.start..sends.last()?.lines.end;
    let (fields, requests) = relayed(&sends)?;
    let home = draft
        .declared("database")
        .find(|block| block.text == format!("database {database}"))?;
    let last_table = home.children.iter().rfind(|block| block.text.starts_with("table "))?;
    let is_table = |name: &str| {
        home.children
            .iter()
            .any(|block| block.text.starts_with(&format!("table {name} ")))
    };
    let table = free("outbox", is_table)?;
    let is_service = |name: &str| {
        let mut services = draft.declared("service");
        services.any(|service| service.text.split_whitespace().nth(1) == Some(name))
    };
    let relay = free("Relay", is_service)?;

    let join = |parts: Vec<String>| parts.join(", ");
    let names = || fields.iter().map(|(name, _)| name.clone()).collect();
    let columns = fields
        .iter()
        .map(|(name, value)| format!("{name} {}", type_of(value, unknown)));
    let values = fields.iter().map(|(_, value)| in_sql(value)).collect();
    let create = format!(
        "table {table} (position serial primary key, {}, sent boolean not null default false)",
        join(columns.collect())
    );
    let insert = format!("insert into {table} ({}) values ({})", join(names()), join(values));
    let mut service = vec![
        String::new(),
        format!("service {relay} on {database}"),
        "  every 10s".to_owned(),
        format!(
            "    rows = select position, {} from {table} where not sent order by position",
            join(names())
        ),
        "    for row in rows".to_owned(),
    ];
    service.extend(requests.iter().map(|request| format!("      {request}")));
    service.push(format!(
        "      mark: update {table} set sent = true where position = :row.position"
    ));

    let like = send.lines.start;
    let mut edits = vec![(moved.clone(), String::new())];
    let before = |kind| body.of_kind(kind).rfind(|(index, _)| *index < at);
    let insert = draft.indented(like, &[insert]);
    match (before(StatementKind::Begin), before(StatementKind::Commit)) {
        // The transaction has ended before the message is sent.
        (Some((begin, _)), Some((end, commit))) if begin < end => {
            edits.push((commit.lines.start..commit.lines.start, insert))
        }
        (Some(_), _) => edits = vec![(moved.clone(), insert)],
        (None, _) => match body
            .next(StatementKind::Begin, at)
            .and_then(|begin| body.statements.get(begin))
        {
            Some(begin) => edits.push((begin.lines.end..begin.lines.end, insert)),
            None => {
                let first = body
                    .of_kind(StatementKind::Write)
                    .next()
                    .map_or(like, |(_, write)| write.lines.start.min(like));
                let line = |text: &str| draft.indented(like, &[text.to_owned()]);
                edits = vec![(moved.clone(), format!("{insert}{}", line("commit")))];
                edits.push((first..first, line("begin")));
            }
        },
    }
    let (table_end, service_end) = (last_table.last_line as usize, body.service.last_line as usize);
    edits.push((
        table_end..table_end,
        draft.indented(last_table.line as usize - 1, &[create]),
    ));
    edits.push((
        service_end..service_end,
        draft.indented(body.service.line as usize - 1, &service),
    ));
    Some(draft.edited(edits))
}

/// Columns of the outbox, each with its value.
type Columns<'t> = Vec<(String, &'t str)>;

/// Returns the columns for the fields of these requests, and the requests as the relay makes them. Equal fields share a column.
fn relayed<'t>(sends: &[&Statement<'t>]) -> Option<(Columns<'t>, Vec<String>)> {
    let (mut columns, mut requests) = (Columns::new(), Vec::new());
    for send in sends {
        let request = request(&send.block.text);
        let (head, _) = request.split_once('(')?;
        let mut sent = Vec::new();
        for (name, value) in fields(request) {
            let column = free(name, |name| {
                columns.iter().any(|(own, other)| own == name && *other != value)
            })?;
            sent.push(format!("{name} = row.{column}"));
            if columns.iter().all(|(own, _)| *own != column) {
                columns.push((column, value));
            }
        }
        requests.push(format!("{head}({})", sent.join(", ")));
    }
    Some((columns, requests))
}

/// The name, or the name with a number.
fn free(name: &str, is_taken: impl Fn(&str) -> bool) -> Option<String> {
    let names = (1..10).map(|number| match number {
        1 => name.to_owned(),
        _ => format!("{name}{number}"),
    });
    let mut free = names.filter(|name| !is_taken(name));
    free.next()
}

fn type_of<'t>(value: &str, unknown: &'t str) -> &'t str {
    match value {
        _ if value.contains('\'') => "text",
        "true" | "false" => "boolean",
        _ if value.parse::<i64>().is_ok() => "int",
        _ => unknown,
    }
}

/// Variables have a colon in SQL.
fn in_sql(value: &str) -> String {
    let mut sql = String::new();
    let (mut quoted, mut before) = (false, ' ');
    let mut rest = value;
    while let Some(letter) = rest.chars().next() {
        let is_part = |letter: char| letter.is_alphanumeric() || letter == '_';
        let end = match letter.is_alphabetic() && !quoted {
            true => rest.find(|letter| !is_part(letter)).unwrap_or(rest.len()),
            false => letter.len_utf8(),
        };
        let (word, after) = rest.split_at(end);
        let is_word = ["true", "false", "null", "and", "or", "not", "is", "in", "interval"].contains(&word);
        let is_variable = end > 0 && letter.is_alphabetic() && !quoted && !is_word && !after.starts_with('(');
        if is_variable && !is_part(before) && !".:".contains(before) {
            sql.push(':');
        }
        quoted ^= letter == '\'';
        sql.push_str(word);
        before = word.chars().next_back().unwrap_or(' ');
        rest = after;
    }
    sql
}

#[cfg(test)]
mod tests {
    use super::in_sql;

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
            assert_eq!(in_sql(value), sql);
        }
    }
}
