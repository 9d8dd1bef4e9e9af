//! Adds a refusal or a refund: a consumer answers that it cannot do its step, the first service cancels the item, and others undo theirs.
//!
//! All consumers send their refusals to one queue or topic, so that a service which undoes its step learns of each.

mod branch;
mod second_item;

use super::answers::{Reader, in_input};
use super::draft::Draft;
use super::flow::{Flow, line_of};
use super::item::Item;
use super::refusal::Refusal;
use super::{names, steps};
use crate::base::sorting::Inserting;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::facts::WriteKind;
use crate::change::edits::writing::keys::takes_no_key;
use crate::language::outline::Words;
use crate::model::program::Relation;
use crate::model::program::inputs::ServiceInput;
use crate::model::program::part::Part;
use crate::model::program::routes::TriggerBlock;
use std::collections::BTreeSet;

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
    let mut blocks = editable.facts.iter();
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

    let is_refunded_unpaid = [&undoing, &skipped]
        .iter()
        .all(|blocks| !providers(editable, &flow, blocks).is_empty());
    skipped.contains(&block) && !flow.targets(block).contains(&Relation::Queue(refusal.queue)) && !is_refunded_unpaid
}

/// The outside parties that these triggers call, without mail servers.
fn providers(editable: &Editable<'_>, flow: &Flow<'_>, blocks: &[TriggerBlock]) -> BTreeSet<Relation> {
    let is_provider = |target: &Relation| {
        matches!(target, Relation::Outside(_)) && !takes_no_key(editable.scenario.program.short_relation_name(*target))
    };
    blocks
        .iter()
        .flat_map(|block| flow.targets(*block))
        .filter(is_provider)
        .inserted()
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

/// The caller of a provider reads the refusal too, and calls a new party for the refund.
pub(super) fn refunding(editable: &Editable<'_>, provider: u16) -> Option<Vec<Draft>> {
    let (refusal, flow, party) = (Refusal::of(editable)?, Flow::of(editable), Relation::Outside(provider));
    let caller = *flow.writers(party).first()?;
    let blocks = editable.facts.iter().map(|facts| facts.block);
    let of_service = blocks.filter(|block| block.service == caller.service);
    let (undoing, working): (Vec<_>, Vec<_>) =
        of_service.partition(|block| refusal.item_at(editable, *block).is_some());
    let is_refunded = providers(editable, &flow, &undoing).len() >= providers(editable, &flow, &working).len();
    let mut promises = editable.scenario.promises.iter();
    let is_skipped = promises.any(|promise| promise.relations().last() == Some(&party) && !promise.unless.is_empty());
    if is_refunded || is_skipped || undoing.contains(&caller) {
        return None;
    }

    let own_name = format!("{}_refunds", editable.scenario.program.short_relation_name(party));
    in_input(editable, (refusal.queue, caller.service), |now, block| {
        Some(steps::calling(now, line_of(now, block)?, &[names::REFUNDS, &own_name]))
    })
}
