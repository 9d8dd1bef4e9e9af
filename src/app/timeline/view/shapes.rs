//! Parts of the timeline.

use super::{FaultFilterView, StripView};
use crate::app::core::session::MarkerId;
use crate::app::run_view::blocks::BlockClass;
use crate::columns::{ColumnWidth, Fold, HalfColumns};
use crate::fact::EventId;
use crate::program::FaultKind;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timeline {
    /// Number of columns. A drag does not change it, nor their widths.
    pub columns: u32,
    pub widths: Rc<[ColumnWidth]>,
    pub folds: Rc<[FoldedRounds]>,
    pub ticks: Rc<[Tick]>,
    pub lanes: Rc<[Lane]>,
    pub arrows: Rc<[Arrow]>,
    pub markers: Vec<Marker>,
    /// Markers whose location does not exist in this run.
    pub not_reached: Vec<NotReached>,
    pub head: HalfColumns,
    /// The play head is at the end of the run, where it is not drawn.
    pub at_end: bool,
    /// "Drag the crash" refers to this marker, until the first drag.
    pub hint: Option<MarkerId>,
    pub dragging: bool,
    pub zoom: i32,
    pub fault_filter: FaultFilterView,
    /// Events beyond the last column that is drawn ("… and 3,200 more events").
    pub cut: Option<String>,
}

/// Rounds that are drawn as one column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FoldedRounds {
    pub fold: Fold,
    /// "249 × the same".
    pub label: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tick {
    pub column: u32,
    /// "10.003 s", or "⋯ 9.9 s" over a break.
    pub label: String,
    /// The column is an idle span, shrunk to one column.
    pub is_break: bool,
    /// "3 idle polls"; empty if none.
    pub title: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneKind {
    /// A process: steps, down times, markers, strip.
    Instance,
    Queue,
    /// An outside party's effects.
    Outside,
    /// Shown only where something happens to it (down, cut).
    Database,
    /// The content of a table that a promise speaks of.
    Table,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    /// "Shop", "Relay#2", "events".
    pub name: String,
    pub kind: LaneKind,
    /// For screen readers: "Shop, service", "events, queue of rabbit".
    pub title: String,
    pub blocks: Rc<[Block]>,
    pub transactions: Rc<[TransactionBand]>,
    pub spans: Rc<[LaneSpan]>,
    /// Messages of a queue in rows; the content of a table or an outside party in one row.
    pub bars: Rc<[Bar]>,
    /// Rows of bars that are needed; at least 1.
    pub rows: u32,
    /// Messages for which there is no row or, below the last one shown, instances without a lane ("… and 40 more"); empty if none.
    pub more: String,
    pub strip: Option<StripView>,
    /// A process without a fault, while another one has some.
    pub is_quiet: bool,
}

/// One step (or one thing that happened to the lane) in one column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Block {
    pub event: EventId,
    pub column: u32,
    /// Position of its request, `2 * column` at most: further left if it waited or took long.
    pub from: HalfColumns,
    /// Position of its reply, `2 * column + 2` at least; equal to it if it never was.
    pub to: HalfColumns,
    /// "commit", "publish", "↻".
    pub label: String,
    /// Second line: "events", "orders", "evt-1003"; may be empty.
    pub detail: String,
    pub class: BlockClass,
    /// The event in one sentence: "Shop: commit, first time, at 7 ms: ok".
    pub title: String,
    pub at_head: bool,
    pub transaction: TransactionStep,
    /// Its transaction was rolled back.
    pub is_undone: bool,
    /// For a queue's event: the row of its message.
    pub row: u32,
}

/// The part that an event has in the transaction of its process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TransactionStep {
    Begin,
    /// Others can see its changes from here on.
    Commit,
    Rollback,
    /// The process stopped or its pass failed, which rolls back what is open.
    Interrupted,
    Other,
}

/// The steps of one transaction, from its beginning to its commit or rollback.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TransactionBand {
    pub from: HalfColumns,
    pub to: HalfColumns,
    pub is_undone: bool,
}

/// A stretch of a lane: hatched while the process is down, dotted while it is paused or stopping.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LaneSpan {
    pub kind: SpanKind,
    pub from: HalfColumns,
    pub to: HalfColumns,
    /// "down for 5 s".
    pub title: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpanKind {
    Down,
    Paused,
    Stopping,
    Cut,
}

/// A message on its queue's lane, from acceptance to its end; or what a table or an outside party contains for a time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    /// Its row within the lane, from 0.
    pub row: u32,
    pub label: String,
    /// "2nd copy"; may be empty.
    pub note: String,
    /// It breaks a promise: one too many, without a cause, or left over.
    pub is_wrong: bool,
    pub from: HalfColumns,
    pub to: HalfColumns,
    /// Stretches in which a receiver holds it.
    pub held: Vec<(HalfColumns, HalfColumns)>,
    pub end: BarEnd,
    /// "evt-1003, accepted at 10.002 s, delivered twice, acknowledged at …".
    pub title: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarEnd {
    Done,
    /// Still there at the end of the run.
    Open,
    /// Moved to a dead-letter queue, dropped or lost with its broker.
    Dead,
    /// Promised effects that never came.
    Missing,
}

/// From a publish to the queue, from the queue to its receiver, from a call to the one called.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrow {
    pub from_lane: usize,
    pub to_lane: usize,
    pub at: HalfColumns,
    pub kind: ArrowKind,
    /// The message's row on its queue's lane.
    pub row: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowKind {
    Publish,
    Delivery,
    Call,
}

/// A fault on the timeline: a slider (`role="slider"`) over its snap points.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Marker {
    pub id: MarkerId,
    pub lane: usize,
    pub position: HalfColumns,
    pub kind: FaultKind,
    /// One character: see [`FaultKind::symbol`].
    pub symbol: char,
    /// Accessible name: "crash of Relay".
    pub label: String,
    /// `aria-valuetext`: "Relay crashes after publish-events, first time".
    pub value_text: String,
    /// `aria-valuemax`; `aria-valuemin` is 0.
    pub max: usize,
    /// `aria-valuenow`: index of its snap point.
    pub now: usize,
    pub selected: bool,
    pub dragging: bool,
    /// "before publish": what the phone's control says between its two buttons.
    pub short: String,
    /// Labels of the snap point to the left and to the right; none at the ends.
    pub earlier: Option<String>,
    pub later: Option<String>,
    pub line: u32,
}

/// A fault that this run does not reach; its line is kept.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotReached {
    pub id: MarkerId,
    /// "not reached: crash after Shop.publish-events.1".
    pub text: String,
    pub line: u32,
    pub selected: bool,
}
