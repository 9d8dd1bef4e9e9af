//! The standard relays in words.

use super::relays::StandardRelay;
use super::steps::StepWriter;
use super::{HandlerName, Instruction, code_of};
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::requests::target;
use crate::language::outline::Block;
use crate::model::program::TriggerKind;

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
        let databases = Vec::from_iter(alike.iter().map(|relay| relay.outbox.table.database.name())).join("`, `");
        let mut sentences = vec![texts::review_relay_polls(
            language,
            &databases,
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
