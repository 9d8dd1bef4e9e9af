//! The lines of an outbox: its table, its relays and its inserts.

use super::editable::Editable;
use super::relay::{Relay, Route};
use super::tables::DeclaredTable;
use super::words::{action, is_inline};
use crate::language::outline::{Block, Word, Words};

/// The column in which a row names its target, once an outbox has several.
pub const TARGET: &str = "target";
/// The column in which a row names its item, in an outbox that an edit has written.
pub const ITEM_KEY: &str = "item_key";
/// The first column of an outbox that an edit has written.
pub const POSITION: &str = "position serial primary key";

pub struct Outbox<'d> {
    editable: &'d Editable<'d>,
    pub table: DeclaredTable<'d>,
    /// Never empty.
    pub relays: Vec<Relay<'d>>,
    /// Never empty. Each has a line of its own.
    pub inserts: Vec<&'d Block<'d>>,
}

/// Columns and values of one row of an `insert … values`.
pub type InsertedRow<'d> = Vec<(&'d str, &'d [Word<'d>])>;

/// Leaves out an outbox whose insert shares its line with an `if` or a trigger: no edit can change that.
pub fn outboxes<'d>(editable: &'d Editable<'d>) -> Vec<Outbox<'d>> {
    let (design, mut found) = (&editable.design, Vec::<Outbox<'d>>::new());
    let blocks = design.blocks.iter().filter(|block| design.outbox_of(block).is_some());
    for relay in blocks.filter_map(|block| Relay::of(editable, block)) {
        match found
            .iter_mut()
            .find(|known| known.table.relation == relay.table.relation)
        {
            Some(known) => known.relays.push(relay),
            None => found.push(Outbox::of(editable, relay)),
        }
    }
    found.retain(|outbox| !outbox.inserts.iter().any(|insert| is_inline(insert)));
    found
}

impl<'d> Outbox<'d> {
    fn of(editable: &'d Editable<'d>, relay: Relay<'d>) -> Outbox<'d> {
        let table = relay.table;
        let fills = |line: &&Block<'_>| editable.steps_at(line).any(|step| step.inserts_into(table.relation));
        Outbox {
            editable,
            table,
            relays: vec![relay],
            inserts: editable.service_blocks().filter(fills).collect(),
        }
    }

    pub fn relay(&self) -> &Relay<'d> {
        &self.relays[0]
    }

    /// True if it has the form that an edit writes, also in an earlier release.
    pub fn has_own_form(&self) -> bool {
        self.table.declaration.words.has(POSITION)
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
        let columns = head.inside().map_or_else(|| self.table.items(), Words::items);
        let rows = rest.items().into_iter().take_while(|row| row.begins("("));
        let row = |row: &'d [Word<'d>]| {
            let names = columns.iter().map(|column| column[0].name());
            Some(names.zip(row.inside()?.items()).collect())
        };
        rows.map(row).collect()
    }

    /// The `waiting in` lines of the promises that name it.
    pub fn waiting_lines(&self) -> Vec<&'d Block<'d>> {
        let set = format!("waiting in {} . {}", self.table.database.name(), self.table.schema.name);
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
