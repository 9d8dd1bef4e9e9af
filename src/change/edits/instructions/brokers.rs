//! Tells a team how to publish, acknowledge and give back a message on its broker. Also rewrites a design for each broker product.

use super::Instruction;
use crate::base::texts::{self, Language};
use crate::change::edits::reading::editable::Editable;
use crate::language::outline::Block;
use crate::language::product_choice::switch_product;
use crate::model::program::design::StepFacts;
use crate::model::program::product::{self, Product};
use crate::model::program::{Party, Request, Scenario, TriggerKind};

/// An item for each broker that these handlers use. Its sentences are those of the product's file.
pub(super) fn instructions(editable: &Editable<'_>, handlers: &[&Block<'_>], language: Language) -> Vec<Instruction> {
    let program = &editable.scenario.program;
    let passes = Vec::from_iter(handlers.iter().filter_map(|handler| editable.facts_of(handler)));
    let mut instructions = Vec::new();
    for (index, broker) in (0..).zip(&program.brokers) {
        // Behind a publish that does not wait, or a receiver that does not acknowledge last, the advice would describe another design.
        let awaits_confirmation = |step: &StepFacts<'_>| {
            matches!(
                step.request,
                Request::Publish {
                    asynchronous: false,
                    ..
                }
            ) && program.party_of(step.request) == Some(Party::Broker(index))
        };
        let sends = passes.iter().any(|pass| pass.steps.iter().any(awaits_confirmation));
        let acknowledging = passes.iter().filter(|pass| {
            pass.steps.iter().any(StepFacts::acknowledges) && !pass.acknowledges_before(StepFacts::has_effect)
        });
        let queues = acknowledging.filter_map(|pass| match pass.kind {
            TriggerKind::Receive { queue, .. } => Some(*queue),
            _ => None,
        });
        let (hooks, queues): (Vec<u16>, Vec<u16>) = queues
            .filter(|queue| program.queues[usize::from(*queue)].broker == index)
            .partition(|queue| program.sender_of_hooks(*queue).is_some());

        let [sending, receiving] = match broker.product {
            Some(product) => product.details().advice.map(|advice| advice.sentence(language.code())),
            None => [
                texts::review_broker_sending(language),
                texts::review_broker_receiving(language),
            ],
        };
        let sentences = [
            sends.then_some(sending),
            (!queues.is_empty()).then_some(receiving),
            (!hooks.is_empty()).then(|| texts::review_web_hook(language)),
        ];
        let text = Vec::from_iter(sentences.into_iter().flatten()).join(" ");
        let name = broker.product.map_or(&*broker.name, |product| product.short_title());
        instructions.extend((!text.is_empty()).then(|| Instruction::general(name, text)));
    }
    instructions.dedup();
    instructions
}

/// The design with each product in place of its generic brokers. Empty if it has none. A broker of web hooks stands for their sender,
/// and stays.
pub(crate) fn on_each_product(text: &str, scenario: &Scenario) -> Vec<(&'static Product, String)> {
    let program = &scenario.program;
    let has_own_queue = |broker: u16| {
        let mut queues = (0..).zip(&program.queues);
        queues.any(|(queue, schema)| schema.broker == broker && program.sender_of_hooks(queue).is_none())
    };
    let brokers = (0..).zip(&program.brokers);
    let generic = brokers.filter(|(index, broker)| broker.product.is_none() && has_own_queue(*index));
    let names = Vec::from_iter(generic.map(|(_, broker)| &*broker.name));
    if names.is_empty() {
        return Vec::new();
    }
    let with_product = |product: &'static Product| {
        let changed = names.iter().try_fold(text.to_owned(), |text, name| {
            switch_product(&text, name, Some(product.name))
        });
        Some((product, changed?))
    };
    product::all().iter().filter_map(with_product).collect()
}
