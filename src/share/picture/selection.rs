//! Chooses the steps of a run that fit on a slide: those beside a fault, then those that explain the finding, then the others.

use crate::columns::TimelineColumn;
use crate::fact::EventId;
use crate::program::{Fault, InstanceId, Instruction, Program, Request, StepId};
use crate::share::Answer;
use crate::simulation::trace::{EventKind, StepOutcome};
use crate::sorting::{Inserting, Sorting};
use crate::sql::Statement;
use crate::value::Millis;
use crate::verdict;
use std::collections::BTreeSet;

/// Services that have a lane.
const LANES_MAX: usize = 3;

const CELLS_MAX: usize = 12;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellState {
    Done,
    /// Refused, or without an answer.
    Failed,
    /// A fault prevented it.
    Prevented,
    Restart,
}

/// One step of a process, or its restart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// Its column in the whole run.
    pub column: u32,
    pub instance: InstanceId,
    /// `None` for a restart.
    pub step: Option<StepId>,
    pub state: CellState,
}

/// Content of one place of the picture, from left to right.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Item {
    Cell(Cell),
    /// Time without steps.
    Idle(Millis),
    /// Steps that are left out.
    Omitted,
}

/// Edge of the whole run's columns at which a fault struck: it stands right of the column before this one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Strike {
    pub fault: usize,
    pub column: u32,
    pub instance: Option<InstanceId>,
    /// The fault strikes the step in this column, not the time before it.
    pub on_step: bool,
}

pub fn strikes(answer: &Answer) -> Vec<Strike> {
    let (columns, program) = (&answer.columns, &answer.scenario.program);
    let strikes = answer.faults().into_iter().enumerate().filter_map(|(index, fault)| {
        let event = answer.trace.struck.get(index).copied().flatten()?;
        let process = fault.process();
        let own = columns.column(event);
        Some(Strike {
            fault: index,
            // Columns are bounded and not negative.
            column: own.unwrap_or(u32::try_from(columns.before(event) / 2).unwrap_or(0)),
            instance: process.and_then(|process| program.instance(&process.service, process.instance)),
            on_step: own.is_some() && !matches!(fault, Fault::Crash(..) | Fault::Pause(..) | Fault::Stop(..)),
        })
    });
    strikes.collect()
}

/// Returns the items of the picture; `fits` tells whether these items have room.
pub fn select(answer: &Answer, strikes: &[Strike], fits: impl Fn(&[Item]) -> bool) -> Vec<Item> {
    let cells = cells(answer);
    let ranks = ranks(answer, strikes, &cells);
    let lanes = lanes(&cells, &ranks);
    let mut order: Vec<usize> = (0..cells.len())
        .filter(|index| lanes.contains(&cells[*index].instance))
        .collect();
    order.arrange_by_key(|index| (ranks[*index], *index));
    // More have no room, and each is compared with all.
    order.truncate(CELLS_MAX);
    while !order.is_empty() {
        let chosen: BTreeSet<usize> = order.iter().copied().inserted();
        let items = items(answer, &cells, &chosen);
        if fits(&items) {
            return items;
        }
        order.pop();
    }
    Vec::new()
}

/// Every step and restart of the run, and the steps that a fault prevented.
fn cells(answer: &Answer) -> Vec<Cell> {
    let columns = &answer.columns;
    let cell = |(column, place): (u32, &TimelineColumn)| {
        let (event, is_prevented) = match (place.event, place.prevented) {
            (Some(event), _) => (answer.trace.events.get(event as usize)?, false),
            (None, prevented) => (answer.undisturbed.events.get(prevented? as usize)?, true),
        };
        let instance = event.instance?;
        let (step, state) = match &event.kind {
            EventKind::Step {
                step, visit, outcome, ..
            } => {
                let step = StepId {
                    instance,
                    step: *step,
                    visit: *visit,
                };
                let state = match outcome {
                    _ if is_prevented => CellState::Prevented,
                    StepOutcome::Ok | StepOutcome::Rows(_) | StepOutcome::Held => CellState::Done,
                    StepOutcome::Failed(_) | StepOutcome::RequestLost { .. } | StepOutcome::ReplyLost { .. } => {
                        CellState::Failed
                    }
                };
                (Some(step), state)
            }
            EventKind::Restart if !is_prevented => (None, CellState::Restart),
            _ => return None,
        };
        Some(Cell {
            column,
            instance,
            step,
            state,
        })
    };
    (0..).zip(columns.iter()).filter_map(cell).collect()
}

/// Rank of each cell; the lowest stay longest.
fn ranks(answer: &Answer, strikes: &[Strike], cells: &[Cell]) -> Vec<u8> {
    let program = &answer.scenario.program;
    let worst = answer.assessment.findings.first();
    let chain: BTreeSet<EventId> = worst
        .map(|finding| {
            verdict::why(finding, &answer.scenario, &answer.trace)
                .events
                .into_iter()
                .inserted()
        })
        .unwrap_or_default();
    let columns = &answer.columns;
    let chain: BTreeSet<u32> = chain.into_iter().filter_map(|event| columns.column(event)).inserted();
    let beside = |strike: &Strike| {
        let own = |cell: &&Cell| strike.instance.is_none_or(|instance| cell.instance == instance);
        let before = cells.iter().filter(own).rfind(|cell| cell.column < strike.column);
        let after = cells.iter().filter(own).find(|cell| cell.column >= strike.column);
        [before, after]
            .into_iter()
            .flatten()
            .map(|cell| cell.column)
            .collect::<Vec<u32>>()
    };
    let beside: BTreeSet<u32> = strikes.iter().flat_map(beside).inserted();
    let rank = |cell: &Cell| match cell.step {
        _ if beside.contains(&cell.column) => 0,
        Some(step) if chain.contains(&cell.column) && !is_opening(program, step) => 1,
        None => 2,
        Some(step) if has_effect(program, step) => 3,
        Some(_) if cell.state == CellState::Prevented => 4,
        Some(_) => 5,
    };
    cells.iter().map(rank).collect()
}

/// The services with the most important cells.
fn lanes(cells: &[Cell], ranks: &[u8]) -> BTreeSet<InstanceId> {
    let mut best: Vec<(u8, InstanceId)> = ranks
        .iter()
        .copied()
        .zip(cells.iter().map(|cell| cell.instance))
        .collect();
    best.arrange();
    let mut lanes = BTreeSet::new();
    for (_, instance) in best {
        if lanes.len() < LANES_MAX {
            lanes.insert(instance);
        }
    }
    lanes
}

/// The chosen cells with the time and the steps between them.
fn items(answer: &Answer, cells: &[Cell], chosen: &BTreeSet<usize>) -> Vec<Item> {
    let columns = &answer.columns;
    let all: Vec<&TimelineColumn> = columns.iter().collect();
    let mut items = Vec::new();
    let mut next = 0;
    for index in chosen {
        let cell = &cells[*index];
        let between = all.get(next..cell.column as usize).unwrap_or_default();
        let idle: Millis = between
            .iter()
            .filter(|column| column.is_break())
            .map(|column| column.idle)
            .sum();
        let omitted = cells.iter().enumerate().any(|(other, left_out)| {
            (next..cell.column as usize).contains(&(left_out.column as usize)) && !chosen.contains(&other)
        });
        if omitted {
            items.push(Item::Omitted);
        }
        // Time before the first step says nothing.
        if idle > 0 && next > 0 {
            items.push(Item::Idle(idle));
        }
        items.push(Item::Cell(cell.clone()));
        next = cell.column as usize + 1;
    }
    if chosen.last().is_some_and(|last| last + 1 < cells.len()) {
        items.push(Item::Omitted);
    }
    items
}

fn request(program: &Program, step: StepId) -> Option<&Request> {
    let service = program.service_of(step.instance)?;
    service.code.iter().find_map(|instruction| match instruction {
        Instruction::Step { step: own, request, .. } if *own == step.step => Some(request),
        _ => None,
    })
}

/// A step that others can see: a commit, a message, a call.
fn has_effect(program: &Program, step: StepId) -> bool {
    match request(program, step) {
        Some(Request::Sql { statement, .. }) => !matches!(statement, Statement::Begin(_) | Statement::Select(_)),
        Some(Request::Publish { .. } | Request::CallOutside { .. } | Request::Ack(_)) => true,
        _ => false,
    }
}

fn is_opening(program: &Program, step: StepId) -> bool {
    matches!(
        request(program, step),
        Some(Request::Sql {
            statement: Statement::Begin(_),
            ..
        })
    )
}
