//! Events as lines of text.

use crate::app::run_view::ViewContext;
use crate::app::run_view::blocks::{BlockClass, event_class};
use crate::base::fact::EventId;
use crate::base::sorting::SharedSort;
use crate::base::texts::instant;
use crate::judge::story::Caption;
use std::rc::Rc;

/// One event as a sentence. A click moves the play head there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventLine {
    pub event: EventId,
    /// "10.003 s".
    pub time: String,
    /// "Relay#2"; empty if a party did it by itself. The text names it too.
    pub actor: String,
    /// "Relay publishes evt-1003 to the queue events."
    pub text: Caption,
    pub class: BlockClass,
    /// The event right before the play head.
    pub at_head: bool,
    /// The event that decides an explanation.
    pub is_decisive: bool,
}

pub fn event_line(context: &ViewContext<'_>, id: EventId) -> Option<EventLine> {
    let event = context.run.trace.events.get(id as usize)?;
    Some(EventLine {
        event: id,
        time: instant(event.at, context.language),
        actor: event
            .instance
            .map_or_else(String::new, |instance| context.program.instance_name(instance)),
        text: context.story().sentence(id),
        class: event_class(event),
        at_head: context.is_at_head(id),
        is_decisive: false,
    })
}

/// The events of an explanation in the order of time. The first of `events` is the decisive one.
pub fn in_order(context: &ViewContext<'_>, events: impl IntoIterator<Item = EventId>) -> Rc<[EventLine]> {
    let mut lines: Vec<EventLine> = events
        .into_iter()
        .filter_map(|event| event_line(context, event))
        .collect();
    if let Some(first) = lines.first_mut() {
        first.is_decisive = true;
    }
    lines.sort_shared_by_key(|line| line.event);
    lines.into()
}
