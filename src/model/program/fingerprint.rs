//! Tells whether two texts have the same design. The same design with other faults, titles or sentences counts as a story of it.

use super::{Instruction, Program, PromiseKind, RowSet, Scenario};
use crate::model::sql::TableSchema;

/// Identity of a design: its program without line numbers, and its promises.
#[derive(Clone, Debug, PartialEq)]
pub struct Fingerprint {
    program: Program,
    promises: Vec<(PromiseKind, Vec<RowSet>)>,
}

impl Fingerprint {
    pub fn of(scenario: &Scenario) -> Fingerprint {
        let mut program = Program::clone(&scenario.program);
        for service in &mut program.services {
            service.line = 0;
            service.triggers.iter_mut().for_each(|trigger| trigger.line = 0);
            service.code.iter_mut().filter_map(line_of).for_each(|line| *line = 0);
        }
        let tables = program.databases.iter_mut().flat_map(|database| &mut database.tables);
        let records = program.outsides.iter_mut().map(|outside| &mut outside.record);
        tables.chain(records).for_each(TableSchema::forget_lines);
        Fingerprint {
            program,
            promises: (scenario.promises.iter())
                .map(|promise| (promise.kind.clone(), promise.unless.clone()))
                .collect(),
        }
    }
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
