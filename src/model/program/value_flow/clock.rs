//! Finds out whether a program can act later although nothing but the time has changed.

use super::{Holder, ValueFlow, reader};
use crate::model::program::{Instruction, Pc, Program, Request, Service, TriggerKind};
use std::collections::BTreeSet;

/// True if a poll compares something with the current time. A run of such a program may seem at rest, and go on later.
pub(crate) fn poll_waits_for_time(program: &Program) -> bool {
    reader::read_code(program, &code_of_polls(program)).compares_with_clock()
}

/// The instructions of each `every` block and of the methods that it calls, each with the number of its service.
fn code_of_polls(program: &Program) -> Vec<(u16, &Instruction)> {
    let mut open = Vec::new();
    for (number, service) in (0..).zip(&program.services) {
        let triggers = (0..).zip(&service.triggers);
        let polls = triggers.filter(|(_, trigger)| matches!(trigger.kind, TriggerKind::Every(_)));
        open.extend(polls.map(|(trigger, _)| (number, trigger)));
    }

    let (mut code, mut seen) = (Vec::new(), BTreeSet::new());
    while let Some((number, trigger)) = open.pop() {
        if !seen.insert((number, trigger)) {
            continue;
        }
        for instruction in code_of_pass(&program.services[usize::from(number)], trigger) {
            if let Instruction::Step {
                request: Request::CallService { service, trigger, .. },
                ..
            } = instruction
            {
                open.push((*service, *trigger));
            }
            code.push((number, instruction));
        }
    }
    code
}

/// The code of a trigger without its `keep` blocks. They only run beside a pass that is at work, and so never in a run at rest.
fn code_of_pass(service: &Service, trigger: u16) -> impl Iterator<Item = &Instruction> {
    let entry = service.triggers[usize::from(trigger)].entry;
    let is_keep = |kind: &TriggerKind| matches!(kind, TriggerKind::Keep { .. });
    let later = service
        .triggers
        .iter()
        .filter(|other| other.entry > entry && !is_keep(&other.kind));
    let next_entry = later.map(|other| other.entry).min().unwrap_or(Pc::MAX);

    let is_kept = move |pc| {
        let mut triggers = service.triggers.iter();
        triggers.any(|other| matches!(other.kind, TriggerKind::Keep { end, .. } if (other.entry..end).contains(&pc)))
    };
    let code = (entry..next_entry).zip(service.code.iter().skip(entry as usize));
    code.filter(move |(pc, _)| !is_kept(*pc))
        .map(|(_, instruction)| instruction)
}

impl ValueFlow {
    /// True if a condition reads the current time, so that the same rows and messages give another result later. The time may come
    /// through variables, arguments and the results of statements.
    pub fn compares_with_clock(&self) -> bool {
        let current_times = self.reached_through(BTreeSet::from([Holder::Clock]), &|assignment| !assignment.is_stored);
        self.decisions_on(&current_times).next().is_some()
    }
}
