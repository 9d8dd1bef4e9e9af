//! Designs: a program with its promises. The same design with other faults, titles or sentences counts as a story of it.

use super::{Instruction, Program, PromiseKind, RowSet, Scenario};

/// Identity of a design: its program without line numbers, and its promises.
#[derive(Clone, Debug, PartialEq)]
pub struct Design {
    program: Program,
    promises: Vec<(PromiseKind, Vec<RowSet>)>,
}

impl Design {
    pub fn of(scenario: &Scenario) -> Design {
        let mut program = Program::clone(&scenario.program);
        for service in &mut program.services {
            service.line = 0;
            service.triggers.iter_mut().for_each(|trigger| trigger.line = 0);
            service.code.iter_mut().filter_map(line_of).for_each(|line| *line = 0);
        }
        Design {
            program,
            promises: (scenario.promises.iter())
                .map(|promise| (promise.kind.clone(), promise.unless.clone()))
                .collect(),
        }
    }
}

/// Returns the index of the first scenario of each design, so that a design appears once in a list.
pub fn one_of_each_design<'s>(scenarios: impl IntoIterator<Item = &'s Scenario>) -> Vec<usize> {
    let mut known: Vec<Design> = Vec::new();
    let mut first = Vec::new();
    for (index, scenario) in scenarios.into_iter().enumerate() {
        let design = Design::of(scenario);
        if !known.contains(&design) {
            known.push(design);
            first.push(index);
        }
    }
    first
}

impl Instruction {
    /// Its line in the text. `None` for one that only the compiler adds.
    pub(crate) fn line(&self) -> Option<u32> {
        line_of(&mut self.clone()).copied()
    }
}

fn line_of(instruction: &mut Instruction) -> Option<&mut u32> {
    match instruction {
        Instruction::Step { line, .. }
        | Instruction::Keep { line, .. }
        | Instruction::Set { line, .. }
        | Instruction::Append { line, .. }
        | Instruction::Unless { line, .. }
        | Instruction::ForStart { line, .. }
        | Instruction::Fail { line }
        | Instruction::Return { line, .. }
        | Instruction::Exit { line, .. } => Some(line),
        Instruction::Jump(_)
        | Instruction::ForNext { .. }
        | Instruction::Pause { .. }
        | Instruction::Spawn(_)
        | Instruction::SendBatch { .. }
        | Instruction::Done => None,
    }
}
