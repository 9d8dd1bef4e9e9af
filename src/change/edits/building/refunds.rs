//! Adds a refund: the caller of a provider reads the refusals too, and calls a new party.

use super::answers::{ItemRow, in_input};
use super::draft::Draft;
use super::flow::{Flow, line_of};
use super::promises::{head, promises};
use super::refusal::Refusal;
use super::{names, steps};
use crate::base::sorting::Inserting;
use crate::change::edits::reading::editable::Editable;
use crate::judge::describe::reaches_people;
use crate::language::outline::Words;
use crate::model::program::Relation;
use crate::model::program::inputs::ServiceInput;
use crate::model::program::part::Part;
use crate::model::program::routes::TriggerBlock;
use std::collections::BTreeSet;

pub(super) fn refunding(editable: &Editable<'_>, provider: u16) -> Option<Vec<Draft>> {
    let (refusal, flow, party) = (Refusal::of(editable)?, Flow::of(editable), Relation::Outside(provider));
    let caller = *flow.writers(party).first()?;
    let blocks = editable.passes().map(|facts| facts.block);
    let of_service = blocks.filter(|block| block.service == caller.service);
    let (undoing, working): (Vec<_>, Vec<_>) =
        of_service.partition(|block| refusal.item_at(editable, *block).is_some());
    let is_refunded = providers(editable, &flow, &undoing).len() >= parties(&flow, &working).len();

    // A caller on the way to a refusal knows by its own row whether it has charged the item.
    let row = ItemRow::of_service(editable, caller.service).filter(|row| {
        row.table != refusal.item.relation
            && flow.writers(row.table).contains(&caller)
            && flow.leads_to(vec![caller], Relation::Queue(refusal.queue))
    });
    let mut promises = editable.scenario.promises.iter();
    let is_skipped = promises.any(|promise| promise.relations().last() == Some(&party) && !promise.unless.is_empty());
    if is_refunded || is_skipped && row.is_none() || undoing.contains(&caller) {
        return None;
    }

    let own_name = format!("{}_refunds", editable.scenario.program.short_relation_name(party));
    in_input(editable, (refusal.queue, caller.service), |now, block| {
        let drafts = steps::calling(now, line_of(now, block)?, &[names::REFUNDS, &own_name]);
        let Some(row) = &row else { return Some(drafts) };
        let guarded = |draft: Draft| {
            let text = now.then(&draft.text, |new| {
                only_with_row(new, block, draft.new_part.as_ref()?, row)
            })?;
            Some(Draft { text, ..draft })
        };
        Some(drafts.into_iter().filter_map(guarded).collect())
    })
}

/// Makes and promises the call to a party only for the items that have a row. `None` if no refused item has one.
fn only_with_row(editable: &Editable<'_>, block: TriggerBlock, party: &str, row: &ItemRow) -> Option<String> {
    let program = &editable.scenario.program;
    let (party, trigger) = (Part::find(program, party)?.relation()?, line_of(editable, block)?);
    let calls_party = |line: &&_| editable.steps_at(line).any(|step| step.targets().contains(&party));
    let call = trigger.children.iter().find(calls_party)?;
    let queue = ServiceInput { blocks: vec![block] }.queue(program)?;
    let condition = row.condition(editable, queue, trigger.words.behind("as")?.first()?.text)?;
    let (table, lines) = (program.short_relation_name(row.table), editable.lines(call));
    let guarded = format!(
        "if exists (select 1 from {table} where {condition})\n  {}",
        editable.code(&call.words)
    );

    let (promise, _) = promises(editable).find(|(_, promise)| promise.relations().last() == Some(&party))?;
    let words = head(promise);
    let at = words[words.locate("matching")?.start].at;
    let has_row = row.key.having_row_in(&program.relation_name(row.table))?;
    let text = editable.spliced(vec![
        editable.new_lines(lines.start, lines.start, &guarded),
        (lines, String::new()),
        (at..at, format!("and {has_row} ")),
    ]);
    let is_called = editable.then(&text, |now| Some(!now.end().facts(party).is_empty()))?;
    is_called.then_some(text)
}

/// True for a trigger that refunds only the items for which its service has a row.
pub(super) fn asks_for_row(editable: &Editable<'_>, block: TriggerBlock) -> bool {
    let mut lines = line_of(editable, block)
        .into_iter()
        .flat_map(|trigger| trigger.descendants());
    lines.any(|line| line.words.begins("if exists"))
}

/// The outside parties that these triggers call, without those that reach people: the news of a refusal is no refund.
pub(super) fn providers(editable: &Editable<'_>, flow: &Flow<'_>, blocks: &[TriggerBlock]) -> BTreeSet<Relation> {
    let mut parties = parties(flow, blocks);
    parties.retain(|party| !reaches_people(editable.scenario.program.short_relation_name(*party)));
    parties
}

fn parties(flow: &Flow<'_>, blocks: &[TriggerBlock]) -> BTreeSet<Relation> {
    let targets = blocks.iter().flat_map(|block| flow.targets(*block));
    targets
        .filter(|target| matches!(target, Relation::Outside(_)))
        .inserted()
}
