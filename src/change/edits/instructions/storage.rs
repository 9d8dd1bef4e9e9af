//! The outboxes and inboxes that an edit has written, and the requests in them, for the SQL that deploys them.

use super::relays::StandardRelay;
use super::steps::deployed_code;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::{ITEM_KEY, InsertedRow, TARGET};
use crate::change::edits::reading::requests::{called_handler, parameters, target};
use crate::change::edits::writing::inbox_lines::has_inbox_columns;
use crate::language::outline::{Block, Outline, Word, Words};
use crate::model::program::Relation;
use crate::model::program::design::StepFacts;

/// The names of the tables are as the text has them, perhaps with quotes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Storage {
    /// Table and database.
    pub outboxes: Vec<(String, String)>,
    pub inboxes: Vec<(String, String)>,
    pub requests: Vec<StoredRequest>,
}

/// A message or call that a service stores in an outbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StoredRequest {
    pub service: String,
    pub database: String,
    /// The variable in which its handler has the message that it works on.
    pub message: Option<String>,
    pub outbox: String,
    pub target: String,
    pub is_call: bool,
    /// Name, SQL type and value.
    pub fields: Vec<(String, String, String)>,
    /// The field by which its receiver knows a repeat: the `id` of a message, or the key of a call.
    pub id_field: Option<usize>,
    /// The value that names its item. `None` if all rows keep one order.
    pub item: Option<String>,
    pub marks_first: bool,
}

impl Storage {
    pub(super) fn of(editable: &Editable<'_>) -> Storage {
        let mut storage = Storage::default();
        for relay in StandardRelay::all(editable) {
            let table = relay.outbox.table;
            storage.outboxes.push((table.name(), table.database.name().to_owned()));
            for insert in relay.inserts() {
                for row in relay.outbox.rows(insert).unwrap_or_default() {
                    let sends = relay.outbox.sends_for(&row).unwrap_or_default().into_iter();
                    storage
                        .requests
                        .extend(sends.filter_map(|send| stored_request(editable, &relay, (insert, &row), send)));
                }
            }
        }
        storage.requests.dedup();
        let inboxes = editable.tables().filter(has_inbox_columns);
        storage.inboxes = inboxes
            .map(|table| (table.name(), table.database.name().to_owned()))
            .collect();
        storage
    }
}

fn stored_request<'d>(
    editable: &'d Editable<'d>,
    standard: &StandardRelay<'d>,
    (insert, row): (&Block<'_>, &InsertedRow<'_>),
    send: &'d Block<'d>,
) -> Option<StoredRequest> {
    let (relay, target) = (standard.outbox.relay(), target(editable, send));
    let request = relay.request(editable, send, row);
    let outline = Outline::new(&request);
    let items = outline.blocks.first()?.words.inside()?.items();
    // The value of a field follows its name and `=`. An argument has neither.
    let (names, skipped) = match called_handler(editable, send) {
        Some(handler) => (parameters(handler), 0),
        None => (Vec::from_iter(items.iter().map(|item| item[0].text)), 2),
    };
    let mut fields = Vec::new();
    for (name, item) in names.iter().zip(&items) {
        let kind = editable.deployed_type(target, name, &relay.table.schema.name);
        fields.push(((*name).to_owned(), kind, deployed_code(&outline, item.get(skipped..)?)));
    }

    // The steps behind the answer to a call can need further values.
    for (column, value) in row.iter().filter(|(column, _)| ![TARGET, ITEM_KEY].contains(column)) {
        if !send.words.has(&format!("{} . {column}", relay.row)) {
            let kind = editable.deployed_type(target, column, &relay.table.schema.name);
            fields.push(((*column).to_owned(), kind, without_colons(editable, value)));
        }
    }

    let step = editable.steps_at(send).last()?;
    let item = row.iter().find(|(column, _)| Some(*column) == relay.item_key);
    Some(StoredRequest {
        service: editable.path_to(insert.line).first()?.name().to_owned(),
        database: relay.table.database.name().to_owned(),
        message: editable
            .trigger_of(insert)
            .filter(|trigger| trigger.is("receive"))
            .and_then(|trigger| Some(trigger.words.behind("as")?.first()?.text.to_owned())),
        outbox: relay.table.name(),
        target: target.to_owned(),
        is_call: step.calls(),
        id_field: names.iter().position(|name| Some(*name) == id_field(editable, step)),
        fields,
        item: item.map(|(_, value)| without_colons(editable, value)),
        marks_first: standard.marks_first(editable, send),
    })
}

/// A value of an insert, with its variables as they stand outside of SQL.
fn without_colons(editable: &Editable<'_>, value: &[Word<'_>]) -> String {
    let code = editable.code(value).replace(" :", " ");
    code.trim_start_matches(':').to_owned()
}

fn id_field<'d>(editable: &'d Editable<'d>, request: &StepFacts<'_>) -> Option<&'d str> {
    let Some(party @ Relation::Outside(_)) = request.targets().first().copied() else {
        return Some("id");
    };
    let record = editable.scenario.program.table_schema(party)?;
    match record.uniques.first()?.columns[..] {
        [column] => Some(&record.names[usize::from(column)]),
        _ => None,
    }
}
