//! Lets an existing service read a queue: it gets a further `receive`, which sets the status of its row for the item.

use super::consumers::{promise_of_queue, with_queue_for};
use super::draft::Draft;
use super::flow::{Flow, line_of};
use super::insertion::with_statement;
use super::item::{Item, ItemKey};
use super::names;
use super::places::Anchor;
use super::refusal::Refusal;
use super::statuses::Statuses;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::statuses::quoted;
use crate::change::edits::writing::declaring::MESSAGE;
use crate::language::edit::insert_promise;
use crate::language::outline::{Splice, Words};
use crate::model::program::Relation;
use crate::model::program::inputs::ServiceInput;
use crate::model::program::part::Part;
use crate::model::program::routes::TriggerBlock;

/// The table in which a service keeps an item, and how its rows name that.
pub(super) struct ItemRow {
    pub table: Relation,
    pub key: ItemKey,
}

impl ItemRow {
    /// `None` for a table that is no work for an item, such as an outbox.
    pub fn in_table(editable: &Editable<'_>, table: Relation) -> Option<ItemRow> {
        let is_work = editable.design.is_counted(table);
        let mut items = Item::all(editable)
            .into_iter()
            .filter(|item| is_work || item.relation == table);
        let key = items.find_map(|item| item.keys_in(editable, table).into_iter().next())?;
        key.pairing.type_in_json().is_none().then_some(ItemRow { table, key })
    }

    /// In the first table that the service writes to.
    pub fn of_service(editable: &Editable<'_>, service: u16) -> Option<ItemRow> {
        let program = &editable.scenario.program;
        let is_written = |table: &Relation| {
            matches!(table, Relation::Table { .. })
                && program.is_made_by(*table, &program.services[usize::from(service)])
        };
        program
            .relations()
            .filter(is_written)
            .find_map(|table| ItemRow::in_table(editable, table))
    }

    /// The SQL condition for the row that a message is about.
    pub fn condition(&self, editable: &Editable<'_>, queue: u16, message: &str) -> Option<String> {
        let in_message = self
            .key
            .item
            .keys_in(editable, Relation::Queue(queue))
            .into_iter()
            .next()?;
        let (column, field) = (
            self.key.pairing.column(),
            format!(":{message}.{}", in_message.pairing.column()),
        );
        if in_message.pairing.has_form_of(&self.key.pairing) {
            return Some(format!("{column} = {}", in_message.pairing.code(&field)));
        }
        self.key
            .pairing
            .is_equal()
            .then(|| in_message.pairing.condition(&field, column))
    }
}

/// A `receive` that is to set a status.
pub(super) struct Reader<'d> {
    editable: &'d Editable<'d>,
    block: TriggerBlock,
    queue: u16,
    row: ItemRow,
    statuses: Statuses,
    condition: String,
}

/// Returns the ways in which a service can read a queue. `status` names the new status, if the queue is no refusal.
pub(super) fn read_by(editable: &Editable<'_>, queue: u16, service: u16, status: Option<&str>) -> Vec<Draft> {
    let refusal = Refusal::of(editable).filter(|refusal| refusal.is_in(editable, queue));
    let drafts = Reader::with(editable, (queue, service), |reader| match &refusal {
        Some(refusal) => Some(Vec::from_iter(reader.undoing(refusal))),
        None => {
            let usual = || names::status_for(editable, queue, &reader.statuses);
            Some(reader.moving_on(&status.map_or_else(usual, str::to_owned)))
        }
    });
    let replaces_promise =
        promise_of_queue(editable, queue).is_some() && Flow::of(editable).receivers(queue).is_empty();
    let drafts = drafts.unwrap_or_default().into_iter();
    drafts
        .map(|draft| Draft {
            replaces_promise,
            ..draft
        })
        .collect()
}

/// The trigger in which a service gets the messages of a queue, also as copies.
pub(super) fn input_for(editable: &Editable<'_>, queue: u16, service: u16) -> Option<(TriggerBlock, u16)> {
    let program = &editable.scenario.program;
    let is_same = |other: &u16| *other == queue || program.topics_of(queue).any(|topic| topic.queues.contains(other));
    let mut inputs = ServiceInput::all(program, service).into_iter();
    inputs.find_map(|input| Some((input.blocks[0], input.queue(program).filter(is_same)?)))
}

/// Makes an edit in the trigger with which a service reads a queue. A new one only acknowledges so far.
pub(super) fn in_input<T>(
    editable: &Editable<'_>,
    (queue, service): (u16, u16),
    edit: impl FnOnce(&Editable<'_>, TriggerBlock) -> Option<T>,
) -> Option<T> {
    if let Some((block, _)) = input_for(editable, queue, service) {
        return edit(editable, block);
    }
    let (text, name) = with_queue_for(editable, queue, Part::Service(service).name(&editable.scenario.program))?;
    let text = editable.then(&text, |now| {
        let declaration = now.declaration(Part::Service(service))?;
        let (end, like) = (
            now.lines(declaration).end,
            now.lines(declaration.children.last()?).start,
        );
        let receive = format!("receive {name} as {MESSAGE}\n  ack {MESSAGE}");
        let mut splices = vec![now.new_lines(end, like, &receive)];
        if Flow::of(editable).receivers(queue).is_empty() {
            splices.extend(promise_of_queue(now, queue).map(|(promise, _)| (now.lines(promise), String::new())));
        }
        Some(now.spliced(splices))
    })?;
    editable.then(&text, |now| {
        edit(now, ServiceInput::all(&now.scenario.program, service).pop()?.blocks[0])
    })
}

impl Reader<'_> {
    /// Gives the service its input and its row a status, and then makes the edit.
    pub fn with<T>(
        editable: &Editable<'_>,
        (queue, service): (u16, u16),
        edit: impl FnOnce(&Reader<'_>) -> Option<T>,
    ) -> Option<T> {
        // The promise of the queue can be the only one that names the item.
        let row = ItemRow::of_service(editable, service)?;
        editable.then(&Statuses::with_column(editable, row.table)?, |with_status| {
            in_input(with_status, (queue, service), |now, block| {
                let queue = ServiceInput { blocks: vec![block] }.queue(&now.scenario.program)?;
                let message = line_of(now, block)?.words.behind("as")?.first()?.text;
                edit(&Reader {
                    editable: now,
                    block,
                    queue,
                    statuses: Statuses::of(now, row.table)?,
                    condition: row.condition(now, queue, message)?,
                    row,
                })
            })
        })
    }

    /// The new status takes the place that a run gives it, or else the last one.
    fn moving_on(&self, status: &str) -> Vec<Draft> {
        let mut places = Vec::from_iter(self.status_on_arrival(status));
        places.push(self.statuses.last().to_owned());
        places.dedup();
        let draft = |before: &String| {
            let update = self.setting(status, &format!(" and {}", self.statuses.guard_after(before)))?;
            let text = self.statuses.with_next(self.editable, (before, status), update);
            Some(self.draft(text, Some(status)))
        };
        places.iter().filter_map(draft).collect()
    }

    /// The status that the row has when the message arrives.
    fn status_on_arrival(&self, status: &str) -> Option<String> {
        let unguarded = self.editable.spliced(self.setting(status, "")?);
        let path = self
            .editable
            .then(&unguarded, |now| Statuses::of(now, self.row.table))?
            .path;
        let position = path.iter().position(|other| other == status)?;
        path.into_iter().nth(position.checked_sub(1)?)
    }

    /// The row is cancelled, whatever status it has reached.
    pub fn cancelling(&self, status: &str) -> Option<String> {
        let update = self.setting(
            status,
            &format!(" and {}", self.statuses.guard_after(self.statuses.last())),
        )?;
        Some(self.statuses.with_refused(self.editable, status, update))
    }

    /// The row is cancelled exactly where its item is.
    fn undoing(&self, refusal: &Refusal) -> Option<Draft> {
        if self.statuses.refused.is_some() || self.row.key.item.relation != refusal.item.relation {
            return None;
        }
        let (program, status) = (&self.editable.scenario.program, quoted(&refusal.status));
        let promise = format!(
            "promise {} agrees with {} matching {} comparing (effect.{} = {status}) = (cause.{} = {status})",
            program.relation_name(self.row.table),
            program.relation_name(refusal.item.relation),
            self.row.key.matching(),
            self.statuses.column,
            refusal.column,
        );
        Some(self.draft(insert_promise(&self.cancelling(&refusal.status)?, &promise), None))
    }

    fn setting(&self, status: &str, guard: &str) -> Option<Vec<Splice>> {
        let (editable, condition) = (self.editable, &self.condition);
        let mut lines = self.statuses.update(editable, status, &format!("{condition}{guard}"));
        if self.can_be_early() {
            let table = editable.scenario.program.short_relation_name(self.row.table);
            lines = format!("if not exists (select 1 from {table} where {condition}) fail\n{lines}");
        }
        let anchor = Anchor::new(line_of(editable, self.block)?, String::new());
        with_statement(editable, &anchor, &lines, true)
    }

    /// True if the message takes another way than the row, and so can overtake it. It must then come again.
    fn can_be_early(&self) -> bool {
        let flow = Flow::of(self.editable);
        self.row.table != self.row.key.item.relation
            && !flow.leads_to(flow.writers(self.row.table), Relation::Queue(self.queue))
    }

    fn draft(&self, text: String, new_status: Option<&str>) -> Draft {
        let program = &self.editable.scenario.program;
        let service = Part::Service(self.block.service).key(program);
        Draft {
            new_status: new_status.map(str::to_owned),
            ..Draft::new(
                text,
                ServiceInput::number_of(program, self.block).map(|input| Part::key_of_input(&service, input)),
            )
        }
    }
}
