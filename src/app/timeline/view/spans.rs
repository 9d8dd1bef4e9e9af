//! Stretches in which a process is down or paused, or a party does not answer.

use super::{LaneSpan, SpanKind};
use crate::app::core::lanes::{self, LaneOwner};
use crate::app::run_view::ViewContext;
use crate::base::fact::EventId;
use crate::base::texts::{self, duration, time_of_run};
use crate::engine::simulation::trace::{Event, EventKind, InstanceId, Party};
use crate::model::program::Fault;

/// For each lane its spans, in the sequence they begin.
pub(super) fn spans(context: &ViewContext<'_>) -> Vec<Vec<LaneSpan>> {
    let mut lanes: Vec<Vec<LaneSpan>> = context.lanes.iter().map(|lane| before_start(context, *lane)).collect();
    for (id, event) in context.drawn().iter().enumerate() {
        // A trace numbers its events with 32 bits.
        let id = id as EventId;
        let Some((kind, ends, title)) = begins(context, event) else {
            continue;
        };
        for lane in touched(context, event) {
            let end = ends.find(context, id);
            let from = context.run.columns.before(id);
            let to = end.map_or(context.run.columns.end() + 2, |end| context.run.columns.before(end));
            let to = to.max(from + 1);
            if let Some(spans) = lanes.get_mut(lane) {
                spans.push(LaneSpan {
                    kind,
                    event: Some(id),
                    from,
                    to,
                    title: title.clone(),
                });
            }
        }
    }
    lanes
}

/// The time before the first start of a service.
fn before_start(context: &ViewContext<'_>, lane: LaneOwner) -> Vec<LaneSpan> {
    let LaneOwner::Instance(instance) = lane else {
        return Vec::new();
    };
    let from = context.program.service_of(instance).map_or(0, |service| service.from);
    let start = |event: &Event| event.instance == Some(instance) && event.kind == EventKind::Start;
    // A trace numbers its events with 32 bits.
    let start = context.drawn().iter().position(start).map(|id| id as EventId);
    let span = LaneSpan {
        kind: SpanKind::Down,
        event: None,
        from: 0,
        to: start.map_or(context.run.columns.end() + 2, |start| context.run.columns.before(start)),
        title: texts::starts_at(context.language, &duration(from, context.language)),
    };
    (from > 0).then_some(span).into_iter().collect()
}

enum SpanEnd {
    Restart(InstanceId),
    /// Exit or crash.
    Stopped(InstanceId),
    Resume(InstanceId),
    Up(Party),
    Healed(i64),
}

impl SpanEnd {
    fn find(&self, context: &ViewContext<'_>, after: EventId) -> Option<EventId> {
        let later = context.drawn().iter().enumerate().skip(after as usize + 1);
        let ends = |event: &Event| match self {
            SpanEnd::Restart(instance) => event.instance == Some(*instance) && event.kind == EventKind::Restart,
            SpanEnd::Stopped(instance) => {
                event.instance == Some(*instance)
                    && matches!(event.kind, EventKind::Exit { .. } | EventKind::Crash { .. })
            }
            SpanEnd::Resume(instance) => {
                event.instance == Some(*instance) && matches!(event.kind, EventKind::Resume | EventKind::Crash { .. })
            }
            SpanEnd::Up(party) => event.kind == EventKind::Up { party: *party },
            SpanEnd::Healed(at) => event.kind == EventKind::Healed && event.at >= *at,
        };
        // A trace numbers its events with 32 bits.
        later
            .into_iter()
            .find(|(_, event)| ends(event))
            .map(|(id, _)| id as EventId)
    }
}

fn begins(context: &ViewContext<'_>, event: &Event) -> Option<(SpanKind, SpanEnd, String)> {
    let language = context.language;
    let lasts = |until: &i64| duration(until - event.at, language);
    Some(match &event.kind {
        EventKind::Crash { restart_at, .. } | EventKind::Exit { restart_at, .. } => {
            let title = match restart_at {
                Some(at) => texts::down_for(language, &lasts(at)),
                None => texts::down_forever(language).to_owned(),
            };
            (SpanKind::Down, SpanEnd::Restart(event.instance?), title)
        }
        EventKind::StopRequested { until, .. } => (
            SpanKind::Stopping,
            SpanEnd::Stopped(event.instance?),
            texts::process_stopping(language, &time_of_run(*until, language)),
        ),
        EventKind::Pause { until, .. } => (
            SpanKind::Paused,
            SpanEnd::Resume(event.instance?),
            texts::paused_for(language, &lasts(until)),
        ),
        // Each process of a service has the span of its own crash.
        EventKind::Down {
            party: Party::Service(_),
            ..
        } => return None,
        EventKind::Down { party, until, .. } => (
            SpanKind::Down,
            SpanEnd::Up(*party),
            texts::down_for(language, &lasts(until)),
        ),
        EventKind::Cut { until, .. } => (
            SpanKind::Cut,
            SpanEnd::Healed(*until),
            texts::cut_off_for(language, &lasts(until)),
        ),
        _ => return None,
    })
}

/// The lanes an event concerns.
pub(super) fn touched(context: &ViewContext<'_>, event: &Event) -> Vec<usize> {
    match &event.kind {
        EventKind::Down { party, .. } | EventKind::Up { party } => {
            lanes::of_party(context.program, &context.lanes, *party)
        }
        EventKind::Cut { fault, .. } => match context.faults.get(usize::from(*fault)) {
            Some(Fault::Cut(one, other, ..)) => {
                let parties = [one, other].into_iter().filter_map(|name| context.program.party(name));
                parties
                    .flat_map(|party| lanes::of_party(context.program, &context.lanes, party))
                    .collect()
            }
            _ => Vec::new(),
        },
        _ => event
            .instance
            .and_then(|instance| context.lane(LaneOwner::Instance(instance)))
            .into_iter()
            .collect(),
    }
}
