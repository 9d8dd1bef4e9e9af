//! The *inputs* of a service: the ways in which it gets work. Each has a line in its card, and additions of its own.

use super::routes::TriggerBlock;
use super::{Program, TriggerKind};
use crate::base::value::Duration;

/// One trigger, or all `at` triggers of a service: each of those brings some of the items.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ServiceInput {
    /// Never empty.
    pub blocks: Vec<TriggerBlock>,
}

impl ServiceInput {
    /// The `at` triggers come first. A handler counts only if a `call` names it.
    pub fn all(program: &Program, service: u16) -> Vec<ServiceInput> {
        let (mut timed, mut others) = (Vec::new(), Vec::new());
        for block in TriggerBlock::all(program).filter(|block| block.service == service) {
            match block.kind(program) {
                TriggerKind::At { .. } => timed.push(block),
                TriggerKind::Keep { .. } => {}
                _ if block.is_method(program) => {}
                _ => others.push(vec![block]),
            }
        }
        let groups = std::iter::once(timed).chain(others).filter(|blocks| !blocks.is_empty());
        groups.map(|blocks| ServiceInput { blocks }).collect()
    }

    /// The number of the input that has this trigger.
    pub fn number_of(program: &Program, block: TriggerBlock) -> Option<usize> {
        let inputs = ServiceInput::all(program, block.service);
        inputs.iter().position(|input| input.blocks.contains(&block))
    }

    pub fn queue(&self, program: &Program) -> Option<u16> {
        match self.blocks[0].kind(program) {
            TriggerKind::Receive { queue, .. } => Some(*queue),
            _ => None,
        }
    }

    /// Its queue, handler or timer: "packed", "save", "every 10s".
    pub fn name(&self, program: &Program) -> String {
        let block = self.blocks[0];
        match block.kind(program) {
            TriggerKind::Receive { queue, .. } => program.queues[usize::from(*queue)].name.to_string(),
            TriggerKind::Handle { name, .. } => name.to_string(),
            TriggerKind::At { at, .. } => {
                only_method(program, block.service).unwrap_or_else(|| format!("at {}", Duration(*at)))
            }
            TriggerKind::Every(period) => format!("every {}", Duration(*period)),
            TriggerKind::Follow { .. } => {
                let table = block
                    .followed_table(program)
                    .map(|table| program.short_relation_name(table));
                format!("follow {}", table.unwrap_or_default())
            }
            TriggerKind::Start => "start".to_owned(),
            _ => "stop".to_owned(),
        }
    }
}

/// The name of the only handler that the service runs itself.
fn only_method(program: &Program, service: u16) -> Option<String> {
    let blocks = TriggerBlock::all(program).filter(|block| block.service == service && block.is_method(program));
    let mut names = blocks.filter_map(|block| match block.kind(program) {
        TriggerKind::Handle { name, .. } => Some(name.to_string()),
        _ => None,
    });
    names.next().filter(|_| names.next().is_none())
}
