//! Messages of the timeline's components. Lanes and snap points are named by their index.

use super::keys::MarkerKey;
use super::step_move::StepDrop;
use crate::app::core::session::MarkerId;
use crate::base::value::Millis;
use crate::engine::simulation::FaultFilter;
use crate::export::columns::HalfColumns;
use crate::model::program::{FaultKind, Side};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TimelineMessage {
    /// Puts the lane's marker on a snap point, adds one if the lane has none.
    PutMarker {
        lane: usize,
        point: usize,
    },
    /// Adds one more fault, whatever the lane has already.
    AddMarker {
        lane: usize,
        point: usize,
    },
    /// Adds a fault of this kind where it matters.
    AddFault(FaultFilter),
    /// Adds a crash at the crash point of a lane that is nearest to a position.
    DropCrash {
        lane: usize,
        position: HalfColumns,
    },
    /// Moves the crash to the worst point of the service with this number, or adds one there.
    CrashService(u16),
    /// A marker or, without one, the spare crash was dropped on the box of the part with this key.
    DropOnBox {
        marker: Option<MarkerId>,
        part: String,
    },
    /// The non-drag control: `true` = later, `false` = earlier.
    NudgeMarker {
        marker: MarkerId,
        later: bool,
    },
    Key {
        marker: MarkerId,
        key: MarkerKey,
    },
    /// The kind of fault that the previews are about.
    SetFaultFilter(FaultFilter),
    SetKind {
        marker: MarkerId,
        kind: FaultKind,
    },
    SetSide {
        marker: MarkerId,
        side: Side,
    },
    /// `None`: never.
    SetRestart {
        marker: MarkerId,
        restart: Option<Millis>,
    },
    /// Duration of a pause, a delay, a down time or a cut.
    SetDuration {
        marker: MarkerId,
        duration: Millis,
    },
    /// `+`: this visit and all later ones.
    SetAllLater {
        marker: MarkerId,
        all: bool,
    },
    RemoveMarker(MarkerId),

    DropStep(StepDrop),
    /// Moves the step at the play head by one statement.
    MoveStep {
        later: bool,
    },

    DragStart(MarkerId),
    /// Pointer moved, maybe beyond the ends of the timeline.
    DragTo(HalfColumns),
    /// Pointer moved over the lane of another process: the marker would strike that one.
    DragOver {
        lane: usize,
        position: HalfColumns,
    },
    /// Pointer moved over the picture: the marker is back where it was.
    DragAway,
    /// Pointer up: one undo entry if the marker moved.
    DragEnd,
    /// Escape, or the pointer was taken away: everything as before the drag.
    DragCancel,

    /// Wider columns if positive, narrower ones if negative; 0 fits the run into the window again.
    Zoom(i32),
    /// Shows what was folded to fit the window.
    Unfold,
    /// Gives words to the slim pass that has this column.
    OpenPass(u32),

    /// The pointer moves the play head.
    Scrub(HalfColumns),
}

impl TimelineMessage {
    /// True if the message belongs to the present drag; any other message ends it.
    pub fn continues_drag(&self) -> bool {
        matches!(
            self,
            TimelineMessage::DragTo(_)
                | TimelineMessage::DragOver { .. }
                | TimelineMessage::DragAway
                | TimelineMessage::DragEnd
                | TimelineMessage::DragCancel
        )
    }

    /// True if the message changes the view of the run, and not the scenario.
    pub fn is_looking(&self) -> bool {
        matches!(
            self,
            TimelineMessage::Zoom(_)
                | TimelineMessage::Unfold
                | TimelineMessage::OpenPass(_)
                | TimelineMessage::Scrub(_)
        )
    }

    /// True if the message moves the dragged marker.
    pub fn is_drag_step(&self) -> bool {
        matches!(
            self,
            TimelineMessage::DragTo(_) | TimelineMessage::DragOver { .. } | TimelineMessage::DragAway
        )
    }
}
