//! Recognises an outbox: a table that no promise counts, and whose rows a standing relay sends.

use super::editable::{Editable, tables};
use super::facts::is_promised;
use super::relay::{Relay, Route, relays};
use super::words::{action, does, is_about, is_inline, mentions, table};
use crate::language::outline::{Block, Word, Words};

/// The column in which a row names its target, once an outbox has several.
pub const TARGET: &str = "target";
/// The first column of an outbox that an edit has written.
pub const POSITION: &str = "position serial primary key";

pub struct Outbox<'d> {
    editable: &'d Editable<'d>,
    pub database: &'d Block<'d>,
    pub name: &'d str,
    pub declaration: &'d Block<'d>,
    /// Never empty.
    pub relays: Vec<Relay<'d>>,
    /// Never empty. Each has a line of its own.
    pub inserts: Vec<&'d Block<'d>>,
}

/// Columns and values of one row of an `insert … values`.
pub type InsertedRow<'d> = Vec<(&'d str, &'d [Word<'d>])>;

pub fn outboxes<'d>(editable: &'d Editable<'d>) -> Vec<Outbox<'d>> {
    let mut found: Vec<Outbox<'d>> = Vec::new();
    for relay in relays(editable).into_iter().filter(Relay::is_standing) {
        let Some(outbox) = Outbox::of(editable, relay) else {
            continue;
        };
        let line = outbox.declaration.line;
        match found.iter_mut().find(|known| known.declaration.line == line) {
            Some(known) => known.relays.extend(outbox.relays),
            None => found.push(outbox),
        }
    }
    found
}

impl<'d> Outbox<'d> {
    /// `None` if a promise names its table or a table that the relay writes: that is business data.
    fn of(editable: &'d Editable<'d>, relay: Relay<'d>) -> Option<Outbox<'d>> {
        let lines = editable.lines_run_by(relay.trigger).into_iter();
        let written = lines.filter(|line| editable.writes(line));
        let mut used = written.filter_map(|line| table(action(line))).chain([relay.table]);
        if used.any(|table| is_promised(editable.scenario, table)) {
            return None;
        }

        let (database, declaration) = declared(editable, &relay)?;
        let inserts = Vec::from_iter(editable.service_blocks().filter(|line| {
            does(line, &["insert"]) && is_about(action(line), relay.table) && editable.is_on(line, database)
        }));
        if inserts.is_empty() || inserts.iter().any(|insert| is_inline(insert)) {
            return None;
        }
        Some(Outbox {
            editable,
            database,
            name: relay.table,
            declaration,
            relays: vec![relay],
            inserts,
        })
    }

    pub fn relay(&self) -> &Relay<'d> {
        &self.relays[0]
    }

    /// True if it has the form that an edit writes, also in an earlier release.
    pub fn has_own_form(&self) -> bool {
        self.declaration.words.has(POSITION)
    }

    /// The columns and constraints of its table.
    pub fn columns(&self) -> Vec<&'d [Word<'d>]> {
        self.declaration.words.inside().unwrap_or_default().items()
    }

    /// The route of each request of its relay. `None` unless each has one, by the same column.
    pub fn routes(&self) -> Option<Vec<Route<'d>>> {
        let relay = self.relay();
        let routes = relay.sends.iter().map(|send| relay.route(self.editable, send));
        let routes: Vec<Route<'d>> = routes.collect::<Option<_>>()?;
        routes
            .iter()
            .all(|route| route.column == routes[0].column)
            .then_some(routes)
    }

    /// True if its requests stand in one block, so that the relay makes them all for each row.
    pub fn sends_each_row_alike(&self) -> bool {
        let owner = |send: &Block<'_>| self.editable.path_to(send.line).into_iter().nth_back(1);
        let sends = &self.relay().sends;
        let is_beside = |pair: &[&Block<'_>]| owner(pair[0]).map(|own| own.line) == owner(pair[1]).map(|own| own.line);
        sends.len() == 1 || !sends.iter().any(|send| is_inline(send)) && sends.windows(2).all(is_beside)
    }

    /// The requests that the relay makes for a row. `None` if only a run can tell.
    pub fn sends_for(&self, row: &InsertedRow<'_>) -> Option<Vec<&'d Block<'d>>> {
        let sends = self.relay().sends.iter().copied();
        let Some(routes) = self.routes() else {
            return self.sends_each_row_alike().then(|| sends.collect());
        };
        let (_, [value]) = row.iter().find(|(column, _)| *column == routes[0].column)? else {
            return None;
        };
        let own = sends.zip(routes).filter(|(_, route)| route.value == value.text);
        Some(Vec::from_iter(own.map(|(send, _)| send))).filter(|own| !own.is_empty())
    }

    /// The same for all rows of an insert.
    pub fn sends_of(&self, insert: &'d Block<'d>) -> Option<Vec<&'d Block<'d>>> {
        let rows = self.rows(insert)?;
        let sends: Option<Vec<_>> = rows.iter().map(|row| self.sends_for(row)).collect();
        Some(sends?.concat())
    }

    /// `None` for an insert without `values`.
    pub fn rows(&self, insert: &'d Block<'d>) -> Option<Vec<InsertedRow<'d>>> {
        let words = action(insert);
        let (head, rest) = words.split_at(words.locate("values")?.end);
        let columns = head.inside().map_or_else(|| self.columns(), Words::items);
        let rows = rest.items().into_iter().take_while(|row| row.begins("("));
        let row = |row: &'d [Word<'d>]| {
            let names = columns.iter().map(|column| column[0].text.trim_matches('"'));
            Some(names.zip(row.inside()?.items()).collect())
        };
        rows.map(row).collect()
    }

    /// The `waiting in` lines of the promises that name it.
    pub fn waiting_lines(&self) -> Vec<&'d Block<'d>> {
        let set = format!("waiting in {} . {}", self.database.name(), self.name);
        let lines = self.editable.members("promise", "waiting");
        lines.filter(|line| line.words.begins(&set)).collect()
    }
}

/// True if one pass can run both lines: they are not in different branches of one `if`.
pub fn is_on_way_of(editable: &Editable<'_>, one: &Block<'_>, other: &Block<'_>) -> bool {
    let (ones, others) = (editable.path_to(one.line), editable.path_to(other.line));
    let fork = ones.into_iter().zip(others).find(|(one, other)| one.line != other.line);
    let is_branch = |line: &Block<'_>| line.is("if") || line.is("else");
    !fork.is_some_and(|(one, other)| is_branch(one) && is_branch(other))
}

/// The database of a relay's table, and the declaration of that table.
fn declared<'d>(editable: &'d Editable<'d>, relay: &Relay<'_>) -> Option<(&'d Block<'d>, &'d Block<'d>)> {
    let databases = editable.database_at(relay.source).into_iter();
    let mut databases = databases
        .chain(editable.declared("database"))
        .filter(|database| mentions(&relay.service.words[2..], database.name()));
    databases.find_map(|database| {
        let (_, declaration) = tables(database).find(|(name, _)| name.eq_ignore_ascii_case(relay.table))?;
        Some((database, declaration))
    })
}
