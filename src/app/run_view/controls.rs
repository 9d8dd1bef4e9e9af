//! The player.

use crate::app::core::play_head::{PlayHead, Speed};
use crate::app::run_view::{Button, Place, ViewContext, items};
use crate::base::texts;
use crate::judge::story::Caption;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Controls {
    pub buttons: Vec<Button>,
    pub zoom: Vec<Button>,
    pub playing: bool,
    pub is_dragging: bool,
    pub at_start: bool,
    pub at_end: bool,
    pub speed: Speed,
    /// The step before the play head in one sentence.
    pub caption: Caption,
    /// "moment 21 of 24".
    pub step: String,
    /// Steps before the play head, and all of them.
    pub value: usize,
    pub max: usize,
}

pub fn controls(context: &ViewContext<'_>) -> Controls {
    Controls::of(context, context.buttons(Place::Controls), context.buttons(Place::Zoom))
}

impl Controls {
    /// The player during a drag: its buttons stay as they were.
    pub fn dragged(&self, context: &ViewContext<'_>) -> Controls {
        Controls::of(context, self.buttons.clone(), self.zoom.clone())
    }

    fn of(context: &ViewContext<'_>, buttons: Vec<Button>, zoom: Vec<Button>) -> Controls {
        let session = context.session;
        let (step, value, max) = in_run(context);
        Controls {
            buttons,
            zoom,
            playing: session.playing,
            is_dragging: session.is_dragging(),
            at_start: session.is_at_start(),
            at_end: session.is_at_end(),
            speed: session.speed,
            caption: caption(context),
            step,
            value,
            max,
        }
    }
}

fn caption(context: &ViewContext<'_>) -> Caption {
    let story = context.story();
    let events = &context.run.trace.events;
    match (context.head, context.event_at_head()) {
        (_, Some((event, _))) => story.sentence(event),
        (PlayHead::After(_), None) => story.start(),
        (PlayHead::End | PlayHead::At(_), None) => {
            let end = story.end(&context.run.assessment, &context.breaches());
            // The play head has no place between the last event and the end.
            let last = context
                .run
                .played()
                .next_back()
                .filter(|last| *last as usize + 1 == events.len());
            items::joined(last.map(|last| story.sentence(last)).unwrap_or_default(), end)
        }
    }
}

fn in_run(context: &ViewContext<'_>) -> (String, usize, usize) {
    let events = &context.run.trace.events;
    let happened = match context.head {
        PlayHead::After(happened) => happened as usize,
        PlayHead::End | PlayHead::At(_) => events.len(),
    };
    let steps = |count: usize| {
        context
            .run
            .played()
            .take_while(|event| (*event as usize) < count)
            .count()
    };
    let shown = context.session.cover.shown_events();
    let (step, all) = (
        steps(happened),
        steps(shown.map_or(events.len(), |shown| shown as usize)),
    );
    (texts::step_of(context.language, &all, &step), step, all)
}
