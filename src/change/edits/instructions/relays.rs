//! The *standard relay*: one that is still as an edit has written it. Its sentences and its SQL are proven by tests, so a review can
//! give them in place of its steps. Any other relay is told step by step, like a handler.

use super::steps::{StepWriter, deployed_code};
use super::{HandlerName, Instruction, code_of};
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::change::edits::outbox::{mark, poll};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::{ITEM_KEY, InsertedRow, Outbox, TARGET, outboxes};
use crate::change::edits::reading::requests::{called_handler, parameters, target};
use crate::change::edits::reading::words::{action, encloses};
use crate::change::edits::writing::inbox_lines::has_inbox_columns;
use crate::language::outline::{Block, Outline, Word, Words};
use crate::model::program::design::StepFacts;
use crate::model::program::{Relation, TriggerKind};

pub(super) struct StandardRelay<'d> {
    outbox: Outbox<'d>,
}

impl<'d> StandardRelay<'d> {
    pub fn all(editable: &'d Editable<'d>) -> Vec<StandardRelay<'d>> {
        let relays = outboxes(editable).into_iter().map(|outbox| StandardRelay { outbox });
        relays.filter(|relay| relay.is_standard(editable)).collect()
    }

    /// Compares all lines but those of the routes with a relay that has none.
    fn is_standard(&self, editable: &'d Editable<'d>) -> bool {
        let (outbox, relay) = (&self.outbox, self.outbox.relay());
        let source = &relay.source.words;
        let columns = source.locate("position").zip(source.locate("from"));
        let Some(columns) = columns.and_then(|(first, from)| source.get(first.end..from.start)) else {
            return false;
        };
        let expected = poll(
            &outbox.table.name(),
            &editable.code(columns),
            "",
            relay.item_key.is_some(),
        );

        let sending = Vec::from_iter(
            relay
                .sends
                .iter()
                .map(|send| self.branch_of(editable, send).unwrap_or(send)),
        );
        let mut lines = relay.trigger.descendants().split_off(1);
        lines.retain(|line| !line.is("rollback") && !sending.iter().any(|route| encloses(route, line)));
        let waits = relay.sends.iter().all(|send| !send.words.has("async"));
        let frame = expected.lines().map(str::trim).filter(|line| !line.is_empty());
        outbox.has_own_form()
            && outbox.relays.len() == 1
            && waits
            && frame.eq(lines.iter().map(|line| editable.code(&line.words)))
    }

    pub fn trigger(&self) -> &'d Block<'d> {
        self.outbox.relay().trigger
    }

    pub fn table(&self) -> Relation {
        self.outbox.table.relation
    }

    pub fn inserts(&self) -> &[&'d Block<'d>] {
        &self.outbox.inserts
    }

    pub fn sends(&self) -> &[&'d Block<'d>] {
        &self.outbox.relay().sends
    }

    pub fn is_mark(&self, editable: &Editable<'_>, line: &Block<'_>) -> bool {
        encloses(self.trigger(), line) && editable.code(action(line)) == mark(&self.outbox.table.name())
    }

    fn branch_of(&self, editable: &'d Editable<'d>, send: &Block<'_>) -> Option<&'d Block<'d>> {
        Some(self.outbox.relay().route(editable, send)?.branch)
    }

    /// True if the row is marked before this request, which can then be lost and is never repeated.
    pub fn marks_first(&self, editable: &'d Editable<'d>, send: &Block<'_>) -> bool {
        let owners = editable.path_to(send.line).into_iter().skip(1);
        let mut earlier = owners
            .flat_map(|owner| &owner.children)
            .filter(|line| line.line < send.line);
        earlier.any(|line| self.is_mark(editable, line))
    }

    /// The route of a request, if it does more than to send the row and mark it.
    fn special_route(&self, editable: &'d Editable<'d>, send: &Block<'_>) -> Option<&'d Block<'d>> {
        let is_usual =
            |line: &Block<'_>| line.line == send.line || line.line < send.line && self.is_mark(editable, line);
        self.branch_of(editable, send)
            .filter(|branch| !branch.children.iter().all(is_usual))
    }
}

/// One item for all relays that work alike, with the targets that they treat otherwise.
pub(super) fn instructions<'d>(
    editable: &'d Editable<'d>,
    before: &Editable<'_>,
    relays: &[StandardRelay<'d>],
    language: Language,
) -> Vec<Instruction> {
    let manner = |relay: &StandardRelay<'d>| {
        let interval = match editable.facts_of(relay.trigger()).map(|pass| pass.kind) {
            Some(TriggerKind::Every(interval)) => *interval,
            _ => 0,
        };
        let marks_last = relay.sends().iter().any(|send| !relay.marks_first(editable, send));
        (interval, marks_last, relay.outbox.relay().item_key.is_some())
    };
    let mut manners = Vec::from_iter(relays.iter().map(manner));
    manners.sort_shared();
    manners.dedup();

    let mut instructions = Vec::new();
    for common @ (interval, marks_last, has_items) in manners {
        let alike = Vec::from_iter(relays.iter().filter(|relay| manner(relay) == common));
        let names = Vec::from_iter(alike.iter().map(|relay| relay.outbox.relay().service.name()));
        let mut sentences = vec![texts::review_relay_polls(
            language,
            &texts::duration(interval, language),
        )];
        if marks_last {
            let held_up = if has_items { "item" } else { "all" };
            sentences.push(texts::review_relay_marks(language, held_up).to_string());
        }
        for relay in alike {
            sentences.extend(exceptions(editable, before, relay, relays, language));
        }
        instructions.push(Instruction::about(names.join(", "), sentences.join(" ")));
    }
    instructions
}

fn exceptions<'d>(
    editable: &'d Editable<'d>,
    before: &Editable<'_>,
    relay: &StandardRelay<'d>,
    all: &[StandardRelay<'d>],
    language: Language,
) -> Vec<String> {
    let earlier = HandlerName::at(editable, relay.trigger().line).and_then(|name| name.find(before));
    let known = earlier.map_or_else(Vec::new, |old| code_of(before, old));
    let exception = |send: &&'d Block<'d>| {
        let target = target(editable, send);
        match relay.special_route(editable, send) {
            Some(route) => {
                let steps = StepWriter::new(editable, all, known.clone(), language).handler(route);
                Some(texts::review_relay_route(language, &steps, &target))
            }
            None => relay
                .marks_first(editable, send)
                .then(|| texts::review_relay_marks_first(language, &target)),
        }
    };
    relay.sends().iter().filter_map(exception).collect()
}

/// The tables that an edit has written, for the SQL that deploys them. Their names are as the text has them, perhaps with quotes.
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
