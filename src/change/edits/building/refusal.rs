//! The refusal that a text has: the queue from which the first service learns that it must cancel an item.

use super::flow::Flow;
use super::item::Item;
use super::statuses::Statuses;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::statuses::{quoted, set_by};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Relation, TriggerKind};

pub(super) struct Refusal {
    pub item: Item,
    /// The column of the item's status, and the status of a refused one.
    pub column: String,
    pub status: String,
    /// The trigger that cancels the item, and its queue.
    pub block: TriggerBlock,
    pub queue: u16,
}

impl Refusal {
    pub fn of(editable: &Editable<'_>) -> Option<Refusal> {
        Item::all(editable).into_iter().find_map(|item| {
            let statuses = Statuses::of(editable, item.relation)?;
            let (status, (column, _)) = (
                statuses.refused?,
                editable.scenario.program.status_column(item.relation)?,
            );
            let (block, queue) = editable.passes().find_map(|facts| {
                let mut written = facts
                    .steps
                    .iter()
                    .flat_map(|step| set_by(step, (item.relation, column)));
                match facts.kind {
                    TriggerKind::Receive { queue, .. } if written.any(|other| **other == status) => {
                        Some((facts.block, *queue))
                    }
                    _ => None,
                }
            })?;
            Some(Refusal {
                item: Item::each_of(editable, item.relation)?,
                column: statuses.column,
                status,
                block,
                queue,
            })
        })
    }

    /// Its queue, and the others of its topic.
    pub fn queues(&self, editable: &Editable<'_>) -> Vec<u16> {
        let topic = editable.scenario.program.topics_of(self.queue).next();
        topic.map_or_else(|| vec![self.queue], |topic| topic.queues.clone())
    }

    /// True for a queue that only refused items reach.
    pub fn is_in(&self, editable: &Editable<'_>, queue: u16) -> bool {
        let flow = Flow::of(editable);
        self.queues(editable).contains(&queue) || flow.leads_to(self.readers(editable, &flow), Relation::Queue(queue))
    }

    /// The triggers that receive the refusals.
    pub fn readers(&self, editable: &Editable<'_>, flow: &Flow<'_>) -> Vec<TriggerBlock> {
        let queues = self.queues(editable).into_iter();
        queues.flat_map(|queue| flow.receivers(queue)).collect()
    }

    /// The item of a trigger that only refused items reach. Beside the first service such a trigger can be done before the item is
    /// cancelled, so a sub-select asks for its status at the end.
    pub fn item_at(&self, editable: &Editable<'_>, block: TriggerBlock) -> Option<Item> {
        let flow = Flow::of(editable);
        let mut readers = self.readers(editable, &flow).into_iter();
        let reader = readers.find(|reader| flow.reached_from(vec![*reader]).contains(&block))?;
        match reader == self.block {
            true => Some(self.item.restricted(&self.condition())),
            false => Some(self.item.among(editable, &self.condition())),
        }
    }

    /// The refusals as items.
    pub fn messages(&self, editable: &Editable<'_>) -> Option<Item> {
        self.item.as_entries_of(editable, Relation::Queue(self.queue))
    }

    /// `status = 'cancelled'`.
    pub fn condition(&self) -> String {
        format!("{} = {}", self.column, quoted(&self.status))
    }
}
