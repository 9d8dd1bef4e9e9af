//! The common timeline: a row for each instant, with the events of each design.

use crate::analysis::describe;
use crate::analysis::describe::event_table::{EventPlace, event_row};
use crate::app::comparison::state::ComparedRuns;
use crate::app::core::scenario::LoadedScenario;
use crate::app::core::scenario::is_shown;
use crate::app::core::session::Session;
use crate::app::run_view::ViewContext;
use crate::app::run_view::blocks::{BlockClass, StepKinds, block_class, short_form};
use crate::base::texts::{self, instant, rough_duration};
use crate::base::value::Millis;
use crate::engine::simulation::trace::{Event, EventKind};
use crate::export::columns::BREAK_MIN;
use crate::model::program::FaultKind;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InstantRow {
    /// "10.003 s".
    pub time: String,
    /// "⋯ 9.9 s": nothing happened in any design since the row before; mostly empty.
    pub idle: String,
    /// The events of each design, mostly none.
    pub cells: Rc<[Rc<[InstantEntry]>]>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InstantEntry {
    /// "Relay", "events".
    pub actor: String,
    /// "publish evt-1003".
    pub text: String,
    pub class: BlockClass,
    /// "Relay: publish-events".
    pub title: String,
}

/// Events of one instant in one design that are shown.
const ENTRIES_MAX: usize = 12;

pub(super) fn rows(session: &Session, runs: &ComparedRuns) -> Rc<[InstantRow]> {
    let mut readers: Vec<Option<EventReader<'_>>> = runs
        .list
        .iter()
        .map(|design| {
            design
                .loaded
                .as_ref()
                .ok()
                .map(|loaded| EventReader::of(session, loaded))
        })
        .collect();
    let mut last = 0;
    let row = |at: &Millis| {
        let idle = at - last;
        last = *at;
        InstantRow {
            time: instant(*at, session.language),
            idle: match idle >= BREAK_MIN {
                true => format!("⋯ {}", rough_duration(idle, session.language)),
                false => String::new(),
            },
            cells: readers
                .iter_mut()
                .map(|reader| reader.as_mut().map_or_else(|| Rc::from([]), |reader| reader.up_to(*at)))
                .collect(),
        }
    };
    runs.lockstep.instants.iter().map(row).collect()
}

struct EventReader<'a> {
    context: ViewContext<'a>,
    kinds: StepKinds,
    next: usize,
}

impl<'a> EventReader<'a> {
    fn of(session: &'a Session, loaded: &'a LoadedScenario) -> EventReader<'a> {
        EventReader {
            context: ViewContext::of_design(session, loaded),
            kinds: StepKinds::of(loaded.program()),
            next: 0,
        }
    }

    fn up_to(&mut self, at: Millis) -> Rc<[InstantEntry]> {
        let events = self.context.run.trace.events.get(self.next..).unwrap_or_default();
        let now = events.partition_point(|event| event.at <= at);
        self.next += now;
        let news = events.iter().take(now).filter(|event| is_shown(event));
        let mut entries: Vec<InstantEntry> = news.clone().take(ENTRIES_MAX).map(|event| self.entry(event)).collect();
        let more = news.count() - entries.len();
        if more > 0 {
            entries.push(InstantEntry {
                actor: String::new(),
                text: texts::more(self.context.language, &more),
                class: BlockClass::Quiet,
                title: String::new(),
            });
        }
        entries.into()
    }

    fn entry(&self, event: &Event) -> InstantEntry {
        let context = &self.context;
        let title = context.explain(event);
        let (label, detail) = short_form(context, event);
        let (actor, text) = match fault_text(context, event) {
            Some(text) => (who(context, event), text),
            // An event without a short form is shown as its sentence, which names the parties.
            None if label.is_empty() => (String::new(), title.clone()),
            None => (who(context, event), format!("{label} {detail}").trim_end().to_owned()),
        };
        let class = block_class(&self.kinds, event);
        InstantEntry {
            actor,
            text,
            class,
            title,
        }
    }
}

/// "⚡ crash": on the timeline these are a marker or a sign.
fn fault_text(context: &ViewContext<'_>, event: &Event) -> Option<String> {
    let kind = match event.kind {
        EventKind::Restart => return Some(format!("↻ {}", texts::restart(context.language))),
        EventKind::Crash { .. } => FaultKind::Crash,
        EventKind::StopRequested { .. } => FaultKind::Stop,
        EventKind::Pause { .. } => FaultKind::Pause,
        _ => return None,
    };
    Some(format!(
        "{} {}",
        kind.symbol(),
        describe::fault_kind(kind, context.language)
    ))
}

/// The process it happened to, or the queue.
fn who(context: &ViewContext<'_>, event: &Event) -> String {
    let queue = match event_row(&event.kind).place {
        EventPlace::Queue(queue) => context.program.queues.get(usize::from(queue)),
        _ => None,
    };
    match (queue, event.instance) {
        (Some(queue), _) => queue.name.to_string(),
        (None, Some(instance)) => context.program.instance_name(instance),
        (None, None) => String::new(),
    }
}
