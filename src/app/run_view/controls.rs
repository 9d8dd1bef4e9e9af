//! The controls of the play head, of one run or of compared designs.

use crate::app::core::lockstep::Lockstep;
use crate::app::core::play_head::PlayHead;
use crate::app::run_view::{Button, Place, ViewContext};
use crate::columns::HalfColumns;
use crate::texts::{self, instant, rough_duration};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Controls {
    pub buttons: Vec<Button>,
    pub zoom: Vec<Button>,
    pub faults: Vec<Button>,
    pub playing: bool,
    pub at_start: bool,
    pub at_end: bool,
    /// "10.003 s · Relay: publish events, ok" or "End of run (15 s)".
    pub label: String,
    /// For a range input: 0 = before the first column (or common instant), `max` = the end.
    pub value: HalfColumns,
    pub max: HalfColumns,
}

pub fn controls(context: &ViewContext<'_>) -> Controls {
    let session = context.session;
    let (label, value, max) = match &session.lockstep {
        Some(lockstep) => among_instants(context, lockstep),
        None => (in_run(context), session.head_position(), context.run.columns.end()),
    };
    Controls {
        buttons: context.buttons(Place::Controls),
        zoom: context.buttons(Place::Zoom),
        faults: context.buttons(Place::Faults),
        playing: session.playing,
        at_start: session.is_at_start(),
        at_end: session.is_at_end(),
        label,
        value,
        max,
    }
}

fn in_run(context: &ViewContext<'_>) -> String {
    let trace = &context.run.trace;
    match (context.head, context.event_at_head()) {
        (PlayHead::After(_), Some((_, event))) => {
            format!("{} · {}", instant(event.at, context.language), context.explain(event))
        }
        (PlayHead::After(_), None) => texts::start_of_run(context.language).to_owned(),
        (PlayHead::End | PlayHead::At(_), _) => {
            texts::end_of_run(context.language, &rough_duration(trace.ended_at, context.language))
        }
    }
}

fn among_instants(context: &ViewContext<'_>, lockstep: &Lockstep) -> (String, HalfColumns, HalfColumns) {
    let head = context.session.head_in_time();
    let happened = lockstep.happened(head);
    let last = happened.checked_sub(1).and_then(|last| lockstep.instants.get(last));
    let position = |number: usize| HalfColumns::try_from(number).unwrap_or(HalfColumns::MAX);
    let language = context.language;
    let label = match last {
        _ if head == PlayHead::End => texts::end_of_all_runs(language).to_owned(),
        Some(at) => instant(*at, language),
        None => texts::start_of_run(language).to_owned(),
    };
    (label, position(happened), position(lockstep.instants.len()))
}
