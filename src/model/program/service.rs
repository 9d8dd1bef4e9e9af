//! Services as flat instruction lists: triggers, instructions, and the requests of steps.

use crate::base::value::{Millis, Name};
use crate::model::expression::{ErrorClass, Expr, Slot};
use crate::model::sql::{Select, Statement};
use std::rc::Rc;

/// A service: one program, run by one or more instances.
#[derive(Clone, Debug, PartialEq)]
pub struct Service {
    pub name: Name,
    pub line: u32,
    pub instances: u16,
    /// Time of the first start.
    pub from: Millis,
    /// Databases it is connected to (indices).
    pub databases: Vec<u16>,
    /// Variables of the instance, with their values at each start.
    pub memory: Vec<(Name, Expr)>,
    pub triggers: Vec<Trigger>,
    /// One flat list for all triggers and handlers.
    pub code: Vec<Instruction>,
    /// Innermost first: the first one that covers the failing instruction and its error class is used.
    pub handlers: Vec<Handler>,
    /// Step names, referenced by index. Steps with the same name share an entry.
    pub steps: Vec<Name>,
    /// Number of local variables a task needs.
    pub locals: u16,
    /// Names of the locals, for display; empty for temporaries.
    pub local_names: Vec<Name>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Trigger {
    pub kind: TriggerKind,
    /// First instruction of its block.
    pub entry: Pc,
    pub line: u32,
}

#[derive(Clone, Debug, PartialEq)]
pub enum TriggerKind {
    /// `at 5s [times n every t]`: fires `times` times, first at `at`, then at intervals of `every`.
    At { at: Millis, times: u32, every: Millis },
    /// Fires at start and then this long after the end of each pass.
    Every(Millis),
    /// Fires at each start of the process.
    Start,
    /// Fires when the process is asked to stop.
    Stop,
    /// A `keep` block, started by [`Instruction::Spawn`]: fires this long after the end of each pass, at most `times` times, until
    /// the pass that started it ends. Its code ends before `end`.
    Keep { every: Millis, times: Option<u32>, end: Pc },
    /// Called by other services; the arguments go to these locals.
    Handle { name: Name, parameters: Vec<Slot> },
    Receive {
        queue: u16,
        /// Maximum number of fetched messages, the current one included; their leases start at the fetch.
        prefetch: u32,
        /// Number of the consumer group, for a partitioned queue.
        group: Option<u16>,
        message: Slot,
    },
    Follow {
        database: u16,
        table: u16,
        /// Position (number of a change in the table's commit log, from 1) to start after, evaluated at each start of the
        /// process. None: the start of the log.
        after: Option<FollowStart>,
        change: Slot,
    },
}

/// Source of the position that a follower resumes after; null counts as 0.
#[derive(Clone, Debug, PartialEq)]
pub enum FollowStart {
    Expr(Expr),
    /// The first field of the first row, read from the followed database.
    Select(Rc<Select>),
    /// `at end`: the last change that is committed when the process starts.
    End,
}

/// Index into a service's code.
pub type Pc = u32;

#[derive(Clone, Debug, PartialEq)]
pub enum Instruction {
    /// A request to a party, and its reply.
    Step {
        /// Index into the service's step names.
        step: u16,
        line: u32,
        request: Request,
        into: Option<AssignTarget>,
        /// `within`. None: the caller waits as long as the party works on the request, and 5 s for a reply that is lost.
        within: Option<ReplyTimeout>,
    },
    /// Renews a delivery's lease in the background, at most `times` times; each request is a visit of `step`.
    Keep {
        step: u16,
        line: u32,
        message: Expr,
        every: Millis,
        times: Option<u32>,
    },
    /// Starts the service's trigger with this number (a [`TriggerKind::Keep`]) beside the pass.
    Spawn(u16),
    Set {
        place: AssignTarget,
        value: Expr,
        line: u32,
    },
    Append {
        value: Expr,
        place: AssignTarget,
        line: u32,
    },
    /// Jumps to `otherwise` if the condition is not true.
    Unless {
        condition: Expr,
        otherwise: Pc,
        line: u32,
    },
    Jump(Pc),
    /// Starts a loop over a list (or one row): stores the items and index 0 in two temporaries.
    ForStart {
        list: Expr,
        items: Slot,
        index: Slot,
        line: u32,
    },
    /// Assigns the next item to `item`, or jumps to `end`.
    ForNext {
        items: Slot,
        index: Slot,
        item: Slot,
        end: Pc,
    },
    /// `repeat … every t`: waits until t after the time in `since` (a temporary), then stores the new time there.
    Pause {
        every: Millis,
        since: Slot,
    },
    /// Ends the pass successfully.
    Done,
    /// Ends the pass as failed: rollback, no ack.
    Fail {
        line: u32,
    },
    /// `return expr` in a called handler: the reply to the caller.
    Return {
        value: Expr,
        line: u32,
    },
    /// Stops the process cleanly and restarts it after `restart`, if given.
    Exit {
        restart: Option<Millis>,
        line: u32,
    },
    /// `… for each`: sends the entries that the loop before it has gathered as one request. The loop is `ForNext`, `Step`, `Jump`.
    SendBatch {
        /// Place of the `Step`.
        step: Pc,
        /// Gets the items whose entries failed.
        into: Option<AssignTarget>,
        /// One result for all: the request fails if one of its entries does.
        fails: bool,
    },
}

/// Client timeout of a step, whatever delays the reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplyTimeout {
    After(Millis),
    Never,
}

/// Variable that a value is assigned to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AssignTarget {
    Local(Slot),
    Memory(Slot),
}

/// `on CLASS` lines: errors of these classes in the instructions `from..to` continue at `pc`.
#[derive(Clone, Debug, PartialEq)]
pub struct Handler {
    pub from: Pc,
    pub to: Pc,
    pub classes: Vec<ErrorClass>,
    pub pc: Pc,
}

/// Request of a step. Its expressions are evaluated when it is sent.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    Sql {
        database: u16,
        statement: Statement,
        /// The values of the statement's `Expr::Parameter`s.
        parameters: Vec<Expr>,
    },
    Publish {
        destination: Destination,
        fields: Vec<(Name, Expr)>,
        /// Delivery delay.
        after: Option<Millis>,
        /// The program gets a handle and does not wait for the broker's confirmation.
        asynchronous: bool,
    },
    /// Waits for the result of an asynchronous publish, given its handle.
    Confirm(Expr),
    Ack(Expr),
    Nack {
        message: Expr,
        after: Option<Millis>,
        dead: bool,
    },
    Extend {
        message: Expr,
        by: Option<Millis>,
    },
    Redrive {
        from: u16,
        to: u16,
    },
    CallOutside {
        outside: u16,
        /// One expression per column of the record; null for a column that the call does not name.
        fields: Vec<Expr>,
    },
    CallService {
        service: u16,
        /// Index into that service's triggers (a `Handle`).
        trigger: u16,
        arguments: Vec<Expr>,
    },
    Sleep(Expr),
    /// A transaction on a broker: this task's publishes and acks there take effect together.
    Transaction {
        broker: u16,
        action: TransactionAction,
    },
}

impl Instruction {
    /// True if a part of one of its expressions is wanted.
    pub(crate) fn reads(&self, is_wanted: &dyn Fn(&Expr) -> bool) -> bool {
        self.exprs().into_iter().any(|expr| expr.contains(is_wanted))
    }

    /// The same update, except that it leaves a column as it is. `None` for any other instruction.
    pub(crate) fn keeping_column(&self, column: u16) -> Option<Instruction> {
        let mut changed = self.clone();
        let Instruction::Step {
            request:
                Request::Sql {
                    statement: Statement::Update(update),
                    ..
                },
            ..
        } = &mut changed
        else {
            return None;
        };
        update.set.retain(|(own, _)| *own != column);
        Some(changed)
    }
}

impl Request {
    /// The database and the statement of an SQL request.
    pub(crate) fn sql(&self) -> Option<(u16, &Statement)> {
        match self {
            Request::Sql {
                database, statement, ..
            } => Some((*database, statement)),
            _ => None,
        }
    }
}

/// Command of a transaction on a broker. The last three have the identifier of the prepared transaction, a text.
#[derive(Clone, Debug, PartialEq)]
pub enum TransactionAction {
    Begin,
    Commit,
    Rollback,
    Prepare(Expr),
    CommitPrepared(Expr),
    RollbackPrepared(Expr),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    Queue(u16),
    Topic(u16),
}
