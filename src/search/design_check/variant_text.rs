//! The text in which faults are tried: that of the design, or a variant with a further or a moved input.

use crate::base::value::Millis;
use crate::engine::simulation::{Pass, Trace};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Program, Relation, Scenario, TriggerKind};
use crate::search::comparison::Comparison;
use crate::search::doubt::{Condition, Inputs};
use crate::search::events_with_fault;
use std::rc::Rc;

#[derive(Clone)]
pub(super) struct VariantText {
    pub text: Rc<str>,
    pub scenario: Rc<Scenario>,
    pub comparison: Rc<Comparison>,
    pub inputs: Inputs,
    /// The time by which an added or moved input follows what it is to pass.
    pub gap: Option<Millis>,
    /// The rule of a product that its scenario has, unlike that of the design.
    pub rule: Option<Condition>,
}

/// A pass, and the time from its first step to its last.
pub(super) struct TimedPass<'a> {
    pub pass: &'a Pass,
    pub block: TriggerBlock,
    pub begins_at: Millis,
    pub ends_at: Millis,
}

impl VariantText {
    /// `trace` is its run without an added fault.
    pub fn new(text: &str, scenario: Rc<Scenario>, trace: Trace, inputs: Inputs) -> VariantText {
        let events_max = events_with_fault(trace.last.event_count());
        VariantText {
            text: text.into(),
            comparison: Rc::new(Comparison::new(&scenario, trace, events_max)),
            scenario,
            inputs,
            gap: None,
            rule: None,
        }
    }

    pub fn trace(&self) -> &Trace {
        self.comparison.trace()
    }

    pub fn events_max(&self) -> u32 {
        events_with_fault(self.trace().last.event_count())
    }

    pub fn passes(&self) -> Vec<TimedPass<'_>> {
        let trace = self.trace();
        let passes = trace.history().passes.iter().filter_map(|pass| {
            Some(TimedPass {
                pass,
                block: trace.block_of(pass)?,
                begins_at: trace.events.get(*pass.steps.first()? as usize)?.sent_at,
                ends_at: trace.events.get(*pass.steps.last()? as usize)?.at,
            })
        });
        passes.collect()
    }

    /// True if another pass can come between two steps of this one, and use its table.
    pub fn can_be_passed(&self, slow: &TimedPass<'_>) -> bool {
        let program = &self.scenario.program;
        slow.pass.steps.len() > 1 && TriggerBlock::all(program).any(|other| can_race(program, slow.block, other))
    }
}

/// True if passes of two blocks can run side by side, and one writes a table that the other uses.
pub(super) fn can_race(program: &Program, one: TriggerBlock, other: TriggerBlock) -> bool {
    let is_serial = matches!(
        one.kind(program),
        TriggerKind::Every(_) | TriggerKind::Receive { .. } | TriggerKind::Follow { .. }
    ) && one.service(program).instances == 1
        && program.settings.intake(one.service, one.trigger).handlers <= 1;
    !(one == other && is_serial) && (writes_table_of(program, one, other) || writes_table_of(program, other, one))
}

fn writes_table_of(program: &Program, writer: TriggerBlock, user: TriggerBlock) -> bool {
    let used = Vec::from_iter(user.outputs(program).chain(user.inputs(program)));
    writer
        .outputs(program)
        .any(|relation| matches!(relation, Relation::Table { .. }) && used.contains(&relation))
}
