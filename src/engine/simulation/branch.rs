//! Branches and reads, as data.

use crate::base::fact::EventId;
use crate::base::value::{Millis, Name, Row, Value};
use crate::model::expression::Slot;
use crate::model::program::{InstanceId, Pc};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// One execution of an instruction that has no event of its own.
#[derive(Clone, Debug)]
pub(crate) struct BranchExecution {
    pub instance: InstanceId,
    pub pc: Pc,
    /// The number of events before it.
    pub events: EventId,
    pub at: Millis,
    /// The event before it in its pass.
    pub(super) after: Option<EventId>,
    /// The first step of its pass, which may come later.
    pub(super) first_step: Rc<Cell<Option<EventId>>>,
}

impl BranchExecution {
    /// The nearest event of its pass. `None` for a pass without events, such as a poll without work.
    pub fn event(&self) -> Option<EventId> {
        self.after.or(self.first_step.get())
    }
}

/// One execution of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Lookup {
    pub instance: InstanceId,
    pub pc: Pc,
    /// `None` in a poll without work. It then stands for the last execution of the step.
    pub event: Option<EventId>,
}

/// The origin of a value.
#[derive(Clone, Debug)]
pub(crate) enum BranchRead {
    Result(Lookup),
    Memory {
        slot: Slot,
        content: MemoryContent,
        /// `None`: the variable has its initial value.
        write: Option<BranchExecution>,
    },
}

impl BranchRead {
    fn is_result_of(&self, step: EventId) -> bool {
        matches!(self, BranchRead::Result(lookup) if lookup.event == Some(step))
    }
}

#[derive(Clone, Debug)]
pub(crate) enum MemoryContent {
    Value(Value),
    /// A list that has this value, which was looked for.
    Member(Value),
    /// Any other list or row.
    Other,
}

/// A row as a statement returned it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ResultRow {
    pub lookup: Lookup,
    pub row: Row,
}

/// An `if`, or an error that an `on` line handled.
#[derive(Clone, Debug)]
pub(crate) struct Branch {
    pub execution: BranchExecution,
    pub taken: Pc,
    pub not_taken: Pc,
    /// Of `a and b` only those of the part that was false, of `a or b` those of the part that was true.
    pub reads: Vec<BranchRead>,
    /// The fields of results in the same part, each once.
    pub fields: Vec<(ResultRow, Name)>,
    /// The current row of each enclosing `for` that runs over a result.
    pub rounds: Vec<ResultRow>,
    /// The condition has no field, no text and no value of a result, so it asks at most how many rows a result has.
    pub only_counts: bool,
}

impl Branch {
    pub fn reads_memory(&self) -> bool {
        self.reads.iter().any(|read| matches!(read, BranchRead::Memory { .. }))
    }
}

/// The decisions of one run.
#[derive(Clone, Debug, Default)]
pub(crate) struct Decisions {
    /// In the order of the run. Of equal branches without an event between them, the last one.
    pub branches: Vec<Branch>,
    /// Each `break` or `done` that ended a `for` before its last item.
    pub loop_exits: Vec<BranchExecution>,
    /// The indices of the branches of each pass, by its index in the history.
    pub(super) by_pass: BTreeMap<usize, Vec<usize>>,
    /// The reads behind each parameter of a statement.
    pub(super) parameters: BTreeMap<Lookup, Vec<Vec<BranchRead>>>,
}

impl Decisions {
    /// The branches of the pass with this index in the history, in their order.
    pub fn of_pass(&self, pass: Option<usize>) -> impl DoubleEndedIterator<Item = &Branch> {
        let indices = pass.and_then(|pass| self.by_pass.get(&pass));
        indices.into_iter().flatten().map(|index| &self.branches[*index])
    }

    /// The branches of a pass that asked for the result of a step, or handled its error.
    pub fn on_result(&self, pass: Option<usize>, step: EventId) -> impl Iterator<Item = &Branch> {
        self.of_pass(pass)
            .filter(move |branch| branch.reads.iter().any(|read| read.is_result_of(step)))
    }

    /// True if a parameter of a statement comes from the result of a step.
    pub fn takes_result(&self, lookup: Lookup, step: EventId) -> bool {
        self.parameters(lookup)
            .iter()
            .flatten()
            .any(|read| read.is_result_of(step))
    }

    /// Returns the reads behind each parameter of a statement.
    pub fn parameters(&self, lookup: Lookup) -> &[Vec<BranchRead>] {
        self.parameters.get(&lookup).map_or(&[], Vec::as_slice)
    }
}
