//! Handles one message: postpones typed text, ends a drag that the message disturbs, and decides what is drawn again.

use super::commands::send;
use super::{Model, PageMessage, actions, comparison, fault_search, jobs, playback, saved, switches, sync, timeline};
use crate::app::core::command::{Command, Effect};
use crate::app::core::session::MarkerId;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UpdateResult {
    /// To be carried out in sequence.
    pub effects: Vec<Effect>,
    pub redraw: Redraw,
}

/// The parts of the view that have changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Redraw {
    Nothing,
    Everything,
    /// The verdict and the timeline. The other parts follow when the dragged marker rests.
    Drag,
    /// The editor. The other parts follow when the typing pauses.
    Typing,
    /// The panel of the fault search. Of a large scenario the whole view takes longer than the time between two updates.
    Search,
}

/// Every eighth slice of a long run is drawn: drawing takes longer than computing.
const SLICES_PER_REDRAW: u32 = 8;

/// Real time without a key after which the typed text is run. It is longer than the usual time between two keys.
const TYPING_PAUSE_MS: u32 = 300;

pub fn update(model: &mut Model, message: impl Into<PageMessage>) -> UpdateResult {
    let (effects, redraw) = match (message.into(), model.typed.take()) {
        (PageMessage::Command(Command::Type(text)), _) => {
            model.typed = Some(text);
            (vec![Effect::AwaitPause(TYPING_PAUSE_MS)], Redraw::Typing)
        }
        (message, None) => return handle(model, message),
        // Slices would delay the next key, and their result is about to be replaced.
        (PageMessage::NextSlice, typed) => {
            model.typed = typed;
            (Vec::new(), Redraw::Nothing)
        }
        (message, Some(text)) => {
            let edited = handle(model, Command::EditText(text).into()).effects;
            let handled = handle(model, message).effects;
            (
                [edited, handled, vec![Effect::NextSliceSoon]].concat(),
                Redraw::Everything,
            )
        }
    };
    UpdateResult { effects, redraw }
}

fn handle(model: &mut Model, message: PageMessage) -> UpdateResult {
    let mut effects = Vec::new();
    let message = action(model, message);
    let had_more = model.has_more_to_do();
    let before = (model.session.tab, model.session.is_comparing);
    let drag = model.timeline.drag.as_ref();
    if drag.is_some_and(|drag| ends_drag(&message, Some(drag.marker))) {
        send(model, timeline::TimelineMessage::DragCancel.into(), &mut effects);
    }
    if model.switches.is_sliding() && ends_slide(&message) {
        send(model, switches::SwitchesMessage::SlideCancel.into(), &mut effects);
    }
    let is_slice = message == PageMessage::NextSlice;
    let switches = &model.switches;
    let fills_menu = (switches.needs_row(&model.session) || switches.needs_additions(&model.session))
        && !model.session.is_dragging();
    let redraw = match &message {
        PageMessage::Timeline(message) if message.is_drag_step() => Redraw::Drag,
        // The answer of a search can go onto the timeline.
        PageMessage::FaultSearch(fault_search::FaultSearchMessage::Update { update, .. })
            if update.answer.is_some() =>
        {
            Redraw::Everything
        }
        PageMessage::FaultSearch(message) if message.is_local() => Redraw::Search,
        PageMessage::Command(Command::KeepSearch(_)) => Redraw::Nothing,
        PageMessage::Saved(message) if message.is_silent() => Redraw::Nothing,
        _ => Redraw::Everything,
    };
    let text = model.session.text.clone();
    let answers = model.result.answers(&model.session);
    send(model, message, &mut effects);
    if model.lesson.is_guiding(&model.session) && model.session.text != text {
        // The changes that a lesson asks for are no scenarios of the reader's own.
        model.saved.restart(model.session.document);
    }
    sync::sync(model, before, &mut effects);
    let has_result = !effects.is_empty() || fills_menu || model.result.answers(&model.session) != answers;
    let has_more = model.has_more_to_do();
    if has_more && (!had_more || is_slice) || jobs::is_comparing(model) {
        effects.push(Effect::NextSliceSoon);
    }
    model.slices = model.slices.wrapping_add(u32::from(is_slice));
    let is_skipped = is_slice && has_more && !has_result && !model.slices.is_multiple_of(SLICES_PER_REDRAW);
    let is_still = redraw == Redraw::Drag && effects.is_empty();
    UpdateResult {
        effects,
        redraw: if is_skipped || is_still {
            Redraw::Nothing
        } else {
            redraw
        },
    }
}

/// The message of an action that was asked for by its id.
fn action(model: &Model, message: PageMessage) -> PageMessage {
    let PageMessage::Command(Command::Act(id)) = message else {
        return message;
    };
    let mut actions = actions::all(&model.session).into_iter();
    actions
        .find(|action| action.button.id == id && action.button.enabled)
        .map_or(message, |action| action.message)
}

/// A drag continues until something else changes what is open. Taking hold of a marker also moves the focus from the editor to the
/// marker, which selects it a moment later.
fn ends_drag(message: &PageMessage, dragged: Option<MarkerId>) -> bool {
    match message {
        PageMessage::NextSlice | PageMessage::Pause => false,
        PageMessage::Timeline(message) => !message.continues_drag(),
        PageMessage::Switches(_) => true,
        PageMessage::Playback(message) => *message != playback::PlaybackMessage::Tick,
        PageMessage::Result(_) | PageMessage::Data(_) | PageMessage::Import(_) | PageMessage::Lesson(_) => true,
        PageMessage::Comparison(message) => !matches!(
            message,
            comparison::ComparisonMessage::CopyMatrix | comparison::ComparisonMessage::MatrixCopied(_)
        ),
        PageMessage::FaultSearch(message) => !message.is_local(),
        PageMessage::Saved(message) => !matches!(message, saved::SavedMessage::Answer(_)),
        PageMessage::ShareMenu(_) | PageMessage::Following(_) => false,
        PageMessage::Command(Command::Select(selected)) => *selected != dragged,
        PageMessage::Command(command) => !matches!(
            command,
            Command::EditDone
                | Command::SetLanguage(_)
                | Command::SetTheme(_)
                | Command::SelectTab(_)
                | Command::Copied(_)
                | Command::Kept
                | Command::DismissNotice(_)
        ),
    }
}

/// The timeline unfolds by itself if a previewed run opens at a folded step.
fn ends_slide(message: &PageMessage) -> bool {
    match message {
        PageMessage::Switches(message) => !message.continues_slide(),
        PageMessage::Timeline(message) => *message != timeline::TimelineMessage::Unfold,
        other => ends_drag(other, None),
    }
}
