//! Finds the work that rests where a design puts it on giving up: in a dead-letter queue, or in a queue or table that an error path has
//! written and `waiting in` names. After an error or an outage that is no failure, but somebody must bring it back.

use crate::engine::simulation::World;
use crate::judge::verdict::Finding;
use crate::model::program::control_flow::Ways;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Fault, FindingKind, Program, PromiseKind, Relation, Scenario};
use crate::search::copy_source::receivers;
use crate::search::timing::reached_from;

/// The ways in which a promise breaks while its work waits.
const MISSING_EFFECT: [FindingKind; 5] = [
    FindingKind::Lost,
    FindingKind::Stuck,
    FindingKind::Blocked,
    FindingKind::DeadLettered,
    FindingKind::WrongValue,
];

/// The blocks whose given-up work would cure a finding. `usual` is the end without the fault.
pub(super) fn awaited_by(finding: &Finding, scenario: &Scenario, world: &World, usual: &World) -> Vec<TriggerBlock> {
    if !MISSING_EFFECT.contains(&finding.kind) {
        return Vec::new();
    }
    let program = &scenario.program;
    let relations = scenario.promises[finding.promise].relations();
    let mut blocks = resting_blocks(scenario, world, usual);
    blocks.retain(|block| {
        if finding.kind == FindingKind::DeadLettered {
            return true;
        }
        let reached = reached_from(program, vec![*block], true);
        relations
            .last()
            .is_some_and(|effect| reached.contains(&effect.source()))
    });
    blocks
}

/// False for a crash of the block's own service, which is no error of another party.
pub(super) fn is_error_for(block: TriggerBlock, fault: &Fault, program: &Program) -> bool {
    let ends_process = matches!(fault, Fault::Crash(..) | Fault::Stop(..));
    !ends_process
        || fault
            .process()
            .is_none_or(|process| process.service != block.service(program).name)
}

fn resting_blocks(scenario: &Scenario, world: &World, usual: &World) -> Vec<TriggerBlock> {
    let program = &scenario.program;
    let has_grown = |relation: Relation| world.facts(relation).len() > usual.facts(relation).len();
    let mut blocks = Vec::new();
    for queue in (0..).take(program.queues.len()) {
        if world.dead_letters(program, queue).len() > usual.dead_letters(program, queue).len() {
            blocks.extend(receivers(program, queue));
        }
    }

    let mut waiting = Vec::new();
    for promise in &scenario.promises {
        if let PromiseKind::Each { waiting: sets, .. } = &promise.kind {
            waiting.extend(sets.iter().map(|set| set.relation));
        }
    }
    for block in TriggerBlock::all(program) {
        let usual_way =
            (block.service(program)).reached_from(block.range(program).start, Ways::WithoutErrors, &|_| false);
        let after_errors = block.steps(program).filter(|(pc, ..)| !usual_way.contains(pc));
        let mut written = after_errors.flat_map(|(.., request)| program.written_by(request));
        if written.any(|relation| waiting.contains(&relation) && has_grown(relation)) {
            blocks.push(block);
        }
    }
    blocks
}
