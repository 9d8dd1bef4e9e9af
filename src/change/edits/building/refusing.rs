//! Adds a refusal: a consumer answers that it cannot do its step, the first service cancels the item, and others undo theirs.
//!
//! All consumers send their refusals to one queue or topic, so that a service which undoes its step learns of each.

mod branch;
mod second_item;

use super::answers::Reader;
use super::draft::Draft;
use super::flow::{Flow, line_of};
use super::item::Item;
use super::refunds::{asks_for_row, providers};
use super::refusal::Refusal;
use super::{names, steps};
use crate::change::edits::reading::editable::Editable;
use crate::language::outline::Words;
use crate::model::program::Relation;
use crate::model::program::design::WriteKind;
use crate::model::program::inputs::ServiceInput;
use crate::model::program::part::Part;
use crate::model::program::routes::TriggerBlock;

pub(super) use branch::without_branches;

/// Returns the ways in which a consumer can refuse a further item.
pub(super) fn refusing(editable: &Editable<'_>, block: TriggerBlock) -> Vec<Draft> {
    let Some((item, first_service)) = refusable(editable, block) else {
        return Vec::new();
    };
    let drafts = second_item::texts(editable, item.relation)
        .into_iter()
        .filter_map(|text| {
            editable.then(&text, |now| {
                let refused = second_item::last_key(now, &item)?;
                // A new `at` line stands in another service, so the trigger keeps its number.
                refusing_item(now, block, (&item, &refused), first_service)
            })
        });
    drafts.flatten().collect()
}

/// The item, and the service that saves it.
fn refusable(editable: &Editable<'_>, block: TriggerBlock) -> Option<(Item, u16)> {
    let item = Item::each_of(editable, Item::all(editable).first()?.relation)?;
    let mut blocks = editable.passes();
    let saving = blocks.find(|facts| {
        facts
            .steps
            .iter()
            .any(|step| step.tables_with(WriteKind::Insert).contains(&item.relation))
    })?;
    let is_free = Refusal::of(editable).is_none_or(|refusal| can_join(editable, &refusal, block));
    (saving.block.service != block.service && is_free).then_some((item, saving.block.service))
}

/// False for a trigger that refuses already or follows a refusal, and for one whose refusal would be refunded without a payment.
fn can_join(editable: &Editable<'_>, refusal: &Refusal, block: TriggerBlock) -> bool {
    let flow = Flow::of(editable);
    let undoing = flow.reached_from(refusal.readers(editable, &flow));
    let mut skipped = flow.reached_from(vec![block]);
    skipped.retain(|other| !undoing.contains(other));

    let mut refunding = undoing;
    refunding.retain(|block| !asks_for_row(editable, *block));
    let is_refunded_unpaid = [&refunding, &skipped]
        .iter()
        .all(|blocks| !providers(editable, &flow, blocks).is_empty());
    skipped.contains(&block) && !flow.targets(block).contains(&Relation::Queue(refusal.queue)) && !is_refunded_unpaid
}

fn refusing_item(
    editable: &Editable<'_>,
    block: TriggerBlock,
    (item, refused): (&Item, &str),
    first_service: u16,
) -> Option<Vec<Draft>> {
    let program = &editable.scenario.program;
    let (trigger, source) = (
        line_of(editable, block)?,
        ServiceInput { blocks: vec![block] }.queue(program)?,
    );
    let message = trigger.words.behind("as")?.first()?.text;
    let key = item.keys_in(editable, Relation::Queue(source)).into_iter().next()?;
    let condition = key
        .pairing
        .condition(&format!("{message}.{}", key.pairing.column()), refused);
    let value = key.value_in(message);

    if let Some(refusal) = Refusal::of(editable) {
        let publish = steps::publish_to(editable, refusal.queue, &key, &value);
        let input = ServiceInput::number_of(program, block)?;
        let opened = Part::key_of_input(&Part::Service(block.service).key(program), input);
        let texts = branch::with_branch(editable, trigger, &condition, &publish).into_iter();
        return Some(
            texts
                .map(|splices| Draft::new(editable.spliced(splices), Some(opened.clone())))
                .collect(),
        );
    }

    let target = steps::queue(editable, &key, &names::REFUSALS)?;
    let status = names::unused_status(editable, &names::REFUSED);
    let draft = |splices| {
        let text = editable.spliced([splices, target.declaration.clone()].concat());
        let text = editable.then(&text, |now| {
            let Part::Queue(queue) = Part::find(&now.scenario.program, &target.part)? else {
                return None;
            };
            Reader::with(now, (queue, first_service), |reader| reader.cancelling(&status))
        })?;
        Some(Draft {
            new_status: Some(status.clone()),
            ..Draft::new(text, Some(target.part.clone()))
        })
    };
    let branches = branch::with_branch(editable, trigger, &condition, &(target.statement)(&value));
    Some(branches.into_iter().filter_map(draft).collect())
}
