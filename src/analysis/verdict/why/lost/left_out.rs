//! A service had the item, nothing failed, and it went no further: a step wrote nothing, or a condition skipped it.

use super::super::reason::Reason;
use super::super::trace_query::TableAccess;
use super::super::trace_query::entry;
use super::LostItem;
use crate::base::fact::EventId;
use crate::engine::simulation::{Pass, PassOutcome};
use crate::model::expression::{ErrorClass, Expr};
use crate::model::program::routes::Block;
use crate::model::program::{AssignTarget, Instruction, Pc, Request, Service};

impl LostItem<'_, '_> {
    /// The statement that should have made the effect was executed, and changed no row.
    pub fn wrote_nothing(&self) -> Option<Reason> {
        let (trace, table) = (self.trace, self.effect.source());
        let mut steps = self.way.steps_backwards().map(|(_, step)| step);
        let step = steps.find(|step| trace.request(*step).is_some_and(|own| self.routes.reaches(own)))?;
        (trace.rows(step) == Some(0) || trace.error_class(step) == Some(ErrorClass::Duplicate)).then_some(())?;
        match (
            trace.touches(step)?.1,
            trace.found(step).find(|row| row.relation == table),
        ) {
            (TableAccess::Inserts, Some(_)) => {
                say!(trace, [step] => why_key_exists(place(table), step(step), who(step)))
            }
            _ => say!(trace, [step] => why_wrote_no_row(place(table), step(step), who(step))),
        }
    }

    /// The last pass with the item ended without a step that leads to the effect.
    pub fn left_out(&self) -> Option<Reason> {
        let done = self.way.passes.iter().rev();
        let done = done.filter(|pass| pass.end == PassOutcome::Done);
        let mut passes = done.filter_map(|pass| Some((*pass, self.block_of(pass)?)));
        passes.find_map(|(pass, block)| self.left_out_in(pass, block))
    }

    /// A handler that leaves out every step has only its delivery.
    fn block_of(&self, pass: &Pass) -> Option<Block> {
        let trace = self.trace;
        let followed = trace.followed(pass);
        let input = pass.message.map(entry).or(followed.map(|change| change.entry));
        trace.block(pass).or_else(|| {
            let service = trace.program.process(pass.instance)?.0;
            self.routes
                .takers(input?.relation)
                .find(|block| block.service == service)
        })
    }

    fn left_out_in(&self, pass: &Pass, block: Block) -> Option<Reason> {
        let (trace, service) = (self.trace, block.service(self.trace.program));
        let own = pass.steps.iter().copied().filter(|id| self.way.is_about(*id));
        let executed: Vec<(Pc, EventId)> = own.filter_map(|id| Some((trace.history.step(id)?.pc, id))).collect();
        let is_executed = |step| self.way.succeeded_later((pass.instance, step), 0);
        let open = || block.steps(trace.program).filter(|(_, step, _)| !is_executed(*step));
        let is_handed_on = executed.iter().any(|(_, id)| self.sends_on(*id));
        let (wanted, step, _) = open().find(|(.., request)| self.routes.reaches(request)).or_else(|| {
            open().find(|(.., request)| self.routes.leads_on(request) && !is_handed_on && self.is_new_place(request))
        })?;
        let starts = executed.iter().map(|(pc, _)| pc + 1);
        let starts = starts.chain([block.range(trace.program).start]);
        let (condition, line) = starts
            .filter_map(|start| deciding(service, start, wanted))
            .max_by_key(|(_, line)| *line)?;
        let (step, last) = (
            (pass.instance, step),
            executed.last().map(|(_, id)| *id).or(pass.began_by),
        );
        let look = executed
            .iter()
            .rfind(|(pc, _)| is_asked_by(condition, &service.code[*pc as usize]));
        let Some((look, table)) = look.and_then(|(_, id)| Some((*id, trace.touches(*id)?.0))) else {
            return say!(trace, last => why_left_out(plain(line), step(step), who(pass.instance)));
        };
        let Some(row) = trace.found(look).next().filter(|_| trace.rows(look) > Some(0)) else {
            return match trace.rows(look)? {
                0 => say!(trace, [look] => why_left_out_without_row(label(look), place(table), step(step), who(look))),
                _ => say!(trace, [look] => why_left_out(plain(line), step(step), who(look))),
            };
        };
        let reason = say!(trace, [look] =>
            why_left_out_for_row(label(look), place(row.relation), step(step), who(look)))?;
        let commit = trace.commit_before(row, look);
        let by = commit
            .and_then(|commit| trace.changer(commit, row))
            .filter(|by| !trace.is_same_pass(*by, look));
        Some(reason.and(by.and_then(|by| say!(trace, [by] => why_row_written_by(label(by), who(by))))))
    }

    /// False for a step that only changes a table in which the item is already.
    fn is_new_place(&self, request: &Request) -> bool {
        let written = self.trace.program.written_by(request);
        !self.way.entries.iter().any(|entry| written.contains(&entry.relation))
    }
}

/// The last condition after `start`, with no step in between, of which one branch leads to `wanted` and the other does not.
fn deciding(service: &Service, start: Pc, wanted: Pc) -> Option<(&Expr, u32)> {
    let (mut pc, mut found) = (start, None);
    while pc < wanted {
        pc = match &service.code[pc as usize] {
            Instruction::Unless {
                condition,
                otherwise,
                line,
            } => match (leads_to(service, pc + 1, wanted), leads_to(service, *otherwise, wanted)) {
                (true, true) => (*otherwise).max(pc + 1),
                (false, false) => break,
                (is_then, _) => {
                    found = Some((condition, *line));
                    if is_then { pc + 1 } else { *otherwise }
                }
            },
            Instruction::Jump(to) if *to > pc => *to,
            Instruction::Set { .. }
            | Instruction::Append { .. }
            | Instruction::ForStart { .. }
            | Instruction::ForNext { .. } => pc + 1,
            _ => break,
        };
    }
    found
}

/// True if `wanted` can follow `from` without an error and without another round of a loop.
fn leads_to(service: &Service, from: Pc, wanted: Pc) -> bool {
    let mut is_reached = vec![false; wanted as usize + 1];
    let mut next = vec![from];
    while let Some(pc) = next.pop() {
        if pc > wanted || std::mem::replace(&mut is_reached[pc as usize], true) {
            continue;
        }
        match &service.code[pc as usize] {
            Instruction::Unless { otherwise: other, .. } | Instruction::ForNext { end: other, .. } => {
                next.extend([pc + 1, *other].into_iter().filter(|to| *to > pc));
            }
            Instruction::Jump(to) => next.extend(Some(*to).filter(|to| *to > pc)),
            Instruction::Done | Instruction::Fail { .. } | Instruction::Return { .. } | Instruction::Exit { .. } => {}
            _ => next.push(pc + 1),
        }
    }
    is_reached[wanted as usize]
}

/// True if a condition uses the result of a step.
fn is_asked_by(condition: &Expr, step: &Instruction) -> bool {
    let Instruction::Step {
        into: Some(AssignTarget::Local(slot)),
        ..
    } = step
    else {
        return false;
    };
    let mut is_used = false;
    condition.visit(&mut |part| is_used |= *part == Expr::Local(*slot));
    is_used
}
