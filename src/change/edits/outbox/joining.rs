//! Extends an outbox that is there, and its relay, for further requests. All else in them stays as it was typed.

use super::rows::Rows;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::Outbox;
use crate::change::edits::reading::words::{action, encloses, is_inline, mentions, variable};
use crate::change::edits::writing::blocks::{indented, replaced};
use crate::language::outline::{Block, Body, Splice, Statement, StatementKind, Word, Words};

/// `None` if it has several relays, or one that sends its rows in a way that cannot take a further route.
pub(super) fn extended<'d>(
    editable: &'d Editable<'d>,
    bodies: &[Body<'d>],
    outbox: &Outbox<'d>,
    rows: &Rows<'d>,
) -> Option<Vec<Splice>> {
    if rows.routes.iter().all(|route| !route.is_new) {
        return Some(Vec::new());
    }
    if outbox.relays.len() > 1 {
        return None;
    }

    let gets_target = outbox.routes().is_none();
    let mut splices = with_columns(editable, outbox, rows, gets_target)?;
    splices.extend(with_selected(editable, outbox.relay().source, rows, gets_target)?);
    splices.extend(with_routes(editable, bodies, outbox, rows)?);
    if gets_target {
        splices.extend(naming_first_target(outbox, rows)?);
    }
    Some(splices)
}

fn with_columns(
    editable: &Editable<'_>,
    outbox: &Outbox<'_>,
    rows: &Rows<'_>,
    gets_target: bool,
) -> Option<Vec<Splice>> {
    let columns = outbox.table.items();
    let mut splices = Vec::new();
    for column in columns.iter().filter(|column| rows.is_left_empty(column[0].text)) {
        if column.has("primary key") {
            return None;
        }
        splices.extend(column.locate("not null").map(|words| editable.removed(&column[words])));
    }
    if gets_target {
        splices.push(editable.appended(columns.first()?, &format!(", {} text not null", rows.target_column)));
    }

    let is_inserted = |column: &&&[Word<'_>]| {
        outbox
            .inserts
            .iter()
            .any(|insert| mentions(&insert.words, column[0].text))
    };
    let last = columns.iter().rfind(is_inserted).or(columns.first())?;
    let new = rows.columns.iter().filter(|column| column.is_new);
    let typed = String::from_iter(new.map(|column| format!(", {} {}", column.name, column.kind)));
    splices.push(editable.appended(last, &typed));
    Some(splices)
}

/// Lets the statement that gives the rows return all that the new routes need.
fn with_selected(
    editable: &Editable<'_>,
    source: &Block<'_>,
    rows: &Rows<'_>,
    gets_target: bool,
) -> Option<Vec<Splice>> {
    if source.is("follow") {
        return Some(Vec::new());
    }
    let selected = || {
        let rest = source.words.behind("select")?;
        Some(&rest[..rest.locate("from")?.start])
    };
    let list = source.words.behind("returning").or_else(selected)?;
    if list.has("*") {
        return Some(Vec::new());
    }

    let items = list.items();
    let is_missing = |name: &str| {
        let is_sent = rows
            .rows
            .iter()
            .flat_map(|row| &row.values)
            .any(|(column, _)| column == name);
        is_sent && !items.iter().any(|item| item.last().is_some_and(|last| last.is(name)))
    };
    let missing = rows.columns.iter().filter(|column| is_missing(&column.name));
    let target = gets_target.then(|| editable.appended(items[0], &format!(", {}", rows.target_column)));
    let others = editable.appended(
        list,
        &String::from_iter(missing.map(|column| format!(", {}", column.name))),
    );
    Some(target.into_iter().chain([others]).collect())
}

fn with_routes<'d>(
    editable: &'d Editable<'d>,
    bodies: &[Body<'d>],
    outbox: &Outbox<'d>,
    rows: &Rows<'d>,
) -> Option<Vec<Splice>> {
    let (routes, sends) = (outbox.routes(), &outbox.relay().sends);
    let lines = routes.as_ref().map_or_else(
        || sends.clone(),
        |routes| routes.iter().map(|route| route.branch).collect(),
    );
    let has_line = |statement: &Statement<'_>, line: &Block<'_>| statement.lines.contains(&line.words.span().start);
    let body = bodies.iter().rfind(|body| {
        let is_around = |line: &&Block<'_>| encloses(body.owner, line) && body.owner.line != line.line;
        lines.iter().all(is_around)
    })?;
    let first = body
        .statements
        .iter()
        .position(|statement| has_line(statement, lines[0]))?;
    let last = body
        .statements
        .iter()
        .rposition(|statement| has_line(statement, lines[lines.len() - 1]))?;
    let sending = &body.statements[first..=last];

    let mut splices = Vec::new();
    if routes.is_none() {
        // What follows a request may need its result.
        if sends
            .iter()
            .any(|send| is_inline(send) || variable(send).is_some() || action(send).has("for each"))
        {
            return None;
        }
        let route = format!("{}\n{}", rows.condition(&rows.routes[0]), indented(editable, sending)?);
        splices.push(replaced(editable, sending, &route)?);
    }
    // A relay that marks its row first would lose the new requests, too.
    let early_mark = body.statements[..first]
        .iter()
        .find(|statement| statement.kind == StatementKind::Write);
    let at = early_mark.map_or(body.statements[last].lines.end, |mark| mark.lines.start);
    splices.push(editable.new_lines(at, sending[0].lines.start, &rows.new_routes()));
    Some(splices)
}

/// Lets the inserts and the `waiting in` lines that are there name the target which was the only one.
fn naming_first_target(outbox: &Outbox<'_>, rows: &Rows<'_>) -> Option<Vec<Splice>> {
    let (column, value) = (&rows.target_column, &rows.routes[0].value);
    let before = |words: &[Word<'_>], text: String| (words.span().start..words.span().start, text);
    let mut splices = Vec::new();
    for insert in &outbox.inserts {
        let words = action(insert);
        let (head, rest) = words.split_at(words.locate("values")?.end);
        splices.push(before(head.inside()?, format!("{column}, ")));
        for row in rest.items().into_iter().take_while(|row| row.begins("(")) {
            splices.push(before(row.inside()?, format!("{value}, ")));
        }
    }
    let lines = outbox.waiting_lines().into_iter();
    let conditions = lines.filter_map(|line| line.words.behind("where").filter(|condition| !condition.has("or")));
    splices.extend(conditions.map(|condition| before(condition, format!("{column} = {value} and "))));
    Some(splices)
}
