//! Blocks of the timeline and lines of the event list: class and words of each event.

use crate::app::run_view::ViewContext;
use crate::base::sorting::SharedSort;
pub use crate::judge::describe::event_table::BlockClass;
use crate::judge::describe::event_table::event_row;

use crate::engine::simulation::trace::{Event, EventKind, StepOutcome};
use crate::model::expression::ErrorClass;
use crate::model::program::{Instruction, Program, Request, TransactionAction};
use crate::model::sql::Statement;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepKind {
    Publish,
    Ack,
    /// Ends a delivery without deleting the message.
    Nack,
    /// Changes something for good: a call.
    Effect,
    Begin,
    /// Also the first phase of a two-phase commit.
    Commit,
    Rollback,
    Other,
}

/// The kinds of all steps by their line: a line is one statement.
pub struct StepKinds(Vec<(u32, StepKind)>);

impl StepKinds {
    pub fn of(program: &Program) -> StepKinds {
        let code = program.services.iter().flat_map(|service| &service.code);
        let kind = |instruction: &Instruction| match instruction {
            Instruction::Step { line, request, .. } => Some((*line, kind_of(request))),
            _ => None,
        };
        let mut kinds: Vec<(u32, StepKind)> = code.filter_map(kind).collect();
        kinds.sort_shared_by_key(|(line, _)| *line);
        kinds.dedup_by_key(|(line, _)| *line);
        StepKinds(kinds)
    }

    pub fn on_line(&self, line: u32) -> StepKind {
        let found = self.0.binary_search_by_key(&line, |(line, _)| *line);
        found
            .ok()
            .and_then(|index| self.0.get(index))
            .map_or(StepKind::Other, |(_, kind)| *kind)
    }
}

fn kind_of(request: &Request) -> StepKind {
    match request {
        Request::Publish { .. } => StepKind::Publish,
        Request::Ack(_) => StepKind::Ack,
        Request::Nack { .. } => StepKind::Nack,
        Request::CallOutside { .. } | Request::CallService { .. } => StepKind::Effect,
        Request::Sql { statement, .. } => match statement {
            Statement::Begin(_) => StepKind::Begin,
            Statement::Commit | Statement::PrepareTransaction(_) => StepKind::Commit,
            Statement::Rollback => StepKind::Rollback,
            _ => StepKind::Other,
        },
        Request::Transaction { action, .. } => match action {
            TransactionAction::Begin => StepKind::Begin,
            TransactionAction::Commit | TransactionAction::CommitPrepared(_) | TransactionAction::Prepare(_) => {
                StepKind::Commit
            }
            TransactionAction::Rollback => StepKind::Rollback,
            TransactionAction::RollbackPrepared(_) => StepKind::Other,
        },
        Request::Confirm(_) | Request::Extend { .. } | Request::Redrive { .. } | Request::Sleep(_) => StepKind::Other,
    }
}

/// The verb of an event's step, and the rest of the step's name.
pub fn step_words<'a>(context: &'a ViewContext<'_>, event: &Event) -> Option<(&'a str, &'a str)> {
    let (EventKind::Step { step, .. } | EventKind::Buffered { step, .. } | EventKind::GaveUp { step, .. }) = event.kind
    else {
        return None;
    };
    let name = step_name(context, event, step);
    Some(name.split_once('-').unwrap_or((name, "")))
}

pub fn step_name<'a>(context: &'a ViewContext<'_>, event: &Event, step: u16) -> &'a str {
    let service = event.instance.and_then(|instance| context.program.service_of(instance));
    service
        .and_then(|service| service.steps.get(usize::from(step)))
        .map_or("", |name| name)
}

/// Style of a step and of its event line.
fn class(outcome: &StepOutcome, kind: StepKind) -> BlockClass {
    match outcome {
        StepOutcome::Failed(failure) => match failure.class {
            ErrorClass::Timeout | ErrorClass::Unreachable => BlockClass::Lost,
            _ => BlockClass::Error,
        },
        StepOutcome::RequestLost { .. } | StepOutcome::ReplyLost { .. } => BlockClass::Lost,
        StepOutcome::Held => BlockClass::Ok,
        StepOutcome::Ok | StepOutcome::Rows(_) => match kind {
            StepKind::Publish | StepKind::Ack | StepKind::Effect | StepKind::Commit => BlockClass::Effect,
            StepKind::Nack | StepKind::Begin | StepKind::Rollback | StepKind::Other => BlockClass::Ok,
        },
    }
}

/// The class of an event on the timeline.
pub fn block_class(kinds: &StepKinds, event: &Event) -> BlockClass {
    match &event.kind {
        EventKind::Step {
            outcome,
            line,
            orphan: false,
            ..
        } => class(outcome, kinds.on_line(*line)),
        _ => event_class(event),
    }
}

/// The class of any event, as its line in a list is drawn.
pub fn event_class(event: &Event) -> BlockClass {
    match &event.kind {
        EventKind::Step { orphan: true, .. } => BlockClass::Orphan,
        EventKind::Step { outcome, .. } => class(outcome, StepKind::Other),
        kind => event_row(kind).class,
    }
}
