//! Parts of the timeline, without pixels: positions are half columns.

use super::{FaultFilterView, ItemChips, StripView};
use crate::app::core::kept::DocumentId;
use crate::app::core::session::MarkerId;
use crate::app::run_view::blocks::BlockClass;
use crate::app::run_view::items::ItemTag;
use crate::base::fact::EventId;
use crate::base::texts::Language;
use crate::export::columns::{Fold, HalfColumns};
use crate::judge::verdict::Verdict;
use crate::model::program::FaultKind;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timeline {
    pub document: DocumentId,
    /// The text of the run.
    pub text: Rc<str>,
    pub language: Language,
    /// None if the run fits.
    pub items: Option<Rc<ItemChips>>,
    /// Only the passes of the followed items are shown.
    pub is_excerpt: bool,
    pub columns: Vec<ColumnShape>,
    /// Columns that a drag can add to those of this run.
    pub reserve: usize,
    /// Repeated rounds.
    pub rounds: Vec<Fold>,
    pub lanes: Vec<Lane>,
    pub passes: Vec<LanePass>,
    /// Column of the step that breaks a promise.
    pub breaking: Option<u32>,
    pub arrows: Vec<LaneArrow>,
    pub markers: Vec<Marker>,
    /// Markers whose location does not exist in this run.
    pub not_reached: Vec<NotReached>,
    /// Lane and position of each place for the spare crash. Empty if the run has a crash.
    pub spare: Vec<(usize, HalfColumns)>,
    pub head: Head,
    /// "Drag the crash" refers to this marker, until the first drag.
    pub hint: Option<MarkerId>,
    pub dragging: bool,
    pub zoom: i32,
    /// Nothing is folded to fit the window.
    pub is_unfolded: bool,
    pub fault_filter: FaultFilterView,
    /// Events beyond the last column that is drawn.
    pub cut: Option<String>,
    /// Position from which the run is covered.
    pub curtain: Option<HalfColumns>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Head {
    pub position: HalfColumns,
    /// Number of events before it; none at the end of the run.
    pub happened: Option<u32>,
    /// "15 s", "end".
    pub label: String,
    /// The run is being played or is covered, so later events are not drawn.
    pub hides_future: bool,
    /// The reader follows the run, and not its fault.
    pub is_moved: bool,
}

impl Head {
    pub fn is_before(&self, event: EventId) -> bool {
        self.happened.is_some_and(|happened| happened <= event)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ColumnShape {
    /// "10 s", for the first column and those after a break; else empty.
    pub time: String,
    /// An idle span, shrunk to one column: "10 s later". Empty if this run does not get there.
    pub idle: Option<String>,
    /// The run without faults has it, too.
    pub is_stable: bool,
    pub weight: Weight,
}

/// Columns of less weight fold first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    Usual,
    /// It has an event of the explanation.
    Explaining,
    /// It has the cause, the breach or a fault, and never folds.
    Decisive,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneKind {
    /// A process: steps, down times, markers, strip.
    Instance,
    Queue,
    Outside,
    /// Shown only where something happens to it (down, cut).
    Database,
    Table,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    /// "Shop", "Relay#2", "events".
    pub name: String,
    /// The name as it is shown: "shop.outbox" if two lanes have the same.
    pub label: String,
    pub kind: LaneKind,
    /// Its place among the tables and queues that explain the result, from 0.
    pub rank_in_cause: Option<usize>,
    /// The key of the part whose menu its name opens.
    pub part: String,
    /// "Shop, service", "events, queue of rabbit".
    pub title: String,
    pub blocks: Vec<StepBlock>,
    pub transactions: Vec<TransactionBand>,
    pub spans: Vec<LaneSpan>,
    /// Rows, messages or calls, the most important first.
    pub tracks: Vec<Track>,
    pub notes: Vec<LaneNote>,
    /// Decisive events that have no other shape.
    pub moments: Vec<TimelineMoment>,
    /// Tracks side by side in the runs that a drag can bring.
    pub reserve: usize,
    /// Entries without a track or, below the last one shown, instances without a lane.
    pub more: usize,
    pub strip: Option<StripView>,
}

/// One execution of a block of the program. An event outside of any, such as a restart, is a pass by itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LanePass {
    pub lane: usize,
    /// Ascending; at least one.
    pub columns: Vec<u32>,
    pub role: PassRole,
    /// The columns that keep their words if the whole pass has no room.
    pub key_columns: Vec<u32>,
    /// "never ran" or "later", if none of its steps happened here.
    pub absence: Option<&'static str>,
    /// It is not drawn: its steps stand where they did happen, and no dot needs them here. It keeps its columns for a drag.
    pub is_superseded: bool,
}

/// The reason why a pass has words, the strongest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PassRole {
    /// The reader has clicked it.
    Opened,
    /// It has the fault that the dots are about.
    Selected,
    Breaking,
    /// It has another fault.
    Struck,
    /// It is the first to repeat a write for the decisive item.
    Repeating,
    /// The cause names one of its steps.
    Named,
    Other,
}

/// One step, or one event of a queue, in one column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepBlock {
    /// For a prevented step: the last event before its place.
    pub event: EventId,
    pub column: u32,
    /// The line of its statement, if it can be moved.
    pub step: Option<u32>,
    /// Position of its request, `2 * column` at most: further left if it took long.
    pub from: HalfColumns,
    /// Position of its reply, `2 * column + 2` at least.
    pub to: HalfColumns,
    /// "commit", "publish", "timed out (30 s)".
    pub label: String,
    /// Second line: "orders", "evt-1003", "too late"; may be empty.
    pub detail: String,
    /// The second line says how the step ended, and stays when others are dropped.
    pub has_outcome: bool,
    pub class: BlockClass,
    pub form: BlockForm,
    /// The event in one sentence.
    pub title: String,
    pub transaction: TransactionStep,
    /// Its transaction was rolled back.
    pub is_undone: bool,
    /// It breaks a promise. Set in an excerpt only, where the lane of its effect is rarely drawn.
    pub is_breach: bool,
    /// For a queue's event: the number of its message.
    pub entry: Option<u64>,
    /// For a call to a service: lane and column of the first step of its handler.
    pub handler: Option<(usize, u32)>,
    pub item: ItemTag,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlockForm {
    Boxed,
    /// A bar from its request to its effect.
    Long,
    /// A word on the band of its transaction.
    Plain,
    /// It follows from the event before, and shrinks to a line if room is short.
    Minor,
    /// A step of the undisturbed run that comes later in this run.
    Postponed,
    /// A step that is on time, but has its column behind an event that the fault has added. A slim bar keeps its place.
    Moved,
    /// An event of the undisturbed run that is not drawn here. It only keeps its room.
    Absent,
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

/// A stretch in which the party of a lane is down, paused, stopping or cut off.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LaneSpan {
    pub kind: SpanKind,
    /// The event that begins it; none before the first start.
    pub event: Option<EventId>,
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

/// One row, message or call in the course of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Track {
    /// Its number in the relation; none for a breach that has no row.
    pub entry: Option<u64>,
    /// "evt-1003".
    pub name: String,
    /// "claim 4711", for a message that the result calls by another name; else empty.
    pub name_in_result: String,
    pub item: ItemTag,
    /// It has the cause or the breach.
    pub is_decisive: bool,
    /// Its states from left to right; at least one.
    pub bars: Vec<Bar>,
}

/// One state of a track.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    pub kind: BarKind,
    /// "open", "held by Warehouse", "a second time"; may be empty.
    pub state: String,
    /// The event that begins it; none for an initial row and for the verdict at the end.
    pub event: Option<EventId>,
    pub from: HalfColumns,
    /// None: to the end of the run.
    pub to: Option<HalfColumns>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarKind {
    Uncommitted,
    Present,
    /// A consumer holds the message, or the row waits for a later change.
    Held,
    /// It breaks a promise: one too many, without a cause, out of order, or left over.
    Wrong,
    /// A promised effect that never came.
    Missing,
}

impl BarKind {
    pub fn is_breach(self) -> bool {
        matches!(self, BarKind::Wrong | BarKind::Missing)
    }
}

/// A refusal, at the row that refuses: "already there".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LaneNote {
    pub event: EventId,
    pub column: u32,
    pub entry: u64,
    pub text: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimelineMoment {
    pub event: EventId,
    pub position: HalfColumns,
    pub title: String,
}

/// Between a step and a row, message or call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LaneArrow {
    pub kind: ArrowKind,
    pub event: EventId,
    /// Column and lane of the step.
    pub column: u32,
    pub process: usize,
    /// Lane of the table, queue or outside party.
    pub store: usize,
    pub entry: u64,
    pub item: ItemTag,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowKind {
    /// To the step: a row that it found, or a delivery.
    Read,
    Write,
    Refused,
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
    /// The verdict of the run, if this fault causes it and the one that the dots are about does not. The tag then stands here.
    pub blamed_for: Option<Verdict>,
    /// It is named after a step, so its snap points are dots.
    pub has_dots: bool,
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

impl Timeline {
    pub(crate) fn is_superseded(&self, block: &StepBlock) -> bool {
        let mut superseded = self.passes.iter().filter(|pass| pass.is_superseded);
        superseded.any(|pass| pass.columns.contains(&block.column))
    }

    /// The reader has zoomed in or unfolded the run, and accepts that it scrolls.
    pub fn wants_all_words(&self) -> bool {
        self.zoom > 0 || self.is_unfolded
    }

    /// True if a dot has this title.
    pub fn has_dot(&self, title: &str) -> bool {
        let strips = self.lanes.iter().filter_map(|lane| lane.strip.as_ref());
        strips
            .flat_map(|strip| strip.cells.iter())
            .any(|cell| cell.title == title)
    }
}
