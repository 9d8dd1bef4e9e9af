//! The outboxes and inboxes of a design, for the SQL that deploys them.

use super::Version;
use super::lines::Request;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::Outbox;
use crate::change::edits::reading::words::action;
use crate::change::edits::writing::inbox_lines::has_inbox_columns;
use crate::language::outline::Block;
use crate::model::program::Scenario;

/// A database with at least one outbox or inbox. Names of tables are as the text has them, perhaps with quotes and a schema.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DatabaseStorage {
    pub database: String,
    pub outboxes: Vec<OutboxTable>,
    pub inboxes: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OutboxTable {
    pub name: String,
    /// The service that sends its rows.
    pub relay: String,
    /// Each queue, topic or called party, with the name and the SQL type of each field.
    pub targets: Vec<(String, Vec<(String, String)>)>,
    /// Its relay marks a row before it sends it, and so loses what it would otherwise repeat.
    pub marks_first: bool,
}

pub(crate) fn storage(text: &str, scenario: &Scenario) -> Vec<DatabaseStorage> {
    let editable = Editable::new(text, scenario);
    let design = Version::new(&editable);
    let of_database = |database: &Block<'_>| {
        let outboxes = design
            .outboxes
            .iter()
            .filter(|outbox| outbox.table.database.line == database.line);
        let inboxes = editable.tables_in(database).filter(has_inbox_columns);
        DatabaseStorage {
            database: database.name().to_owned(),
            outboxes: outboxes.map(|outbox| outbox_table(&editable, outbox)).collect(),
            inboxes: inboxes.map(|table| table.name()).collect(),
        }
    };
    let all = editable.declared("database").map(of_database);
    all.filter(|storage| !storage.outboxes.is_empty() || !storage.inboxes.is_empty())
        .collect()
}

fn outbox_table(editable: &Editable<'_>, outbox: &Outbox<'_>) -> OutboxTable {
    let relay = outbox.relay();
    let target = |request: Request| {
        let typed = |(name, _): &(String, String)| {
            (
                name.clone(),
                editable.deployed_type(&request.target, name, &outbox.table.schema.name),
            )
        };
        (request.target.clone(), request.fields.iter().map(typed).collect())
    };
    let requests = relay
        .sends
        .iter()
        .filter_map(|send| Request::of(editable, action(send)));
    let mut lines = relay.trigger.descendants().into_iter();
    let mark = lines.find(|line| editable.changes_rows_of(line, outbox.table.relation));
    OutboxTable {
        name: outbox.table.name(),
        relay: relay.service.name().to_owned(),
        targets: requests.map(target).collect(),
        marks_first: mark.is_some_and(|mark| mark.line < relay.sends[0].line),
    }
}
