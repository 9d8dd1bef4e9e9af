//! All actions of the page. Buttons, keys, tooltips and the help page are made from this list; a new action is a new entry.

use crate::app::core::command::{Command, Effect};
use crate::app::core::keys;
use crate::app::core::session::{Overlay, Session};
use crate::app::playback::PlaybackMessage;
use crate::app::run_view::{Button, KeyGroup, Place, icons};
use crate::app::timeline::TimelineMessage;
use crate::app::{comparison, editor, fault_search, lesson, share_menu, timeline};
use crate::base::texts::{self, Language};
use crate::engine::simulation::FaultFilter;

/// `M` is the root's message.
pub struct Action<M> {
    pub button: Button,
    /// Pressed anywhere but in a field: "Ctrl+Shift+Z", "+", spelled as by `ui::browser::key_name`.
    pub keys: &'static [&'static str],
    pub message: M,
}

impl<M> Action<M> {
    fn new(id: &'static str, label: &'static str, message: M) -> Action<M> {
        let button = Button {
            id,
            place: Place::Elsewhere,
            label,
            tooltip: label.to_owned(),
            icon: "",
            enabled: true,
        };
        Action {
            button,
            keys: &[],
            message,
        }
    }

    fn button(mut self, place: Place, icon: &'static str) -> Action<M> {
        (self.button.place, self.button.icon) = (place, icon);
        self
    }

    fn tooltip(mut self, text: &str) -> Action<M> {
        self.button.tooltip.replace_range(..self.button.label.len(), text);
        self
    }

    /// The tooltip names the first key.
    fn keys(mut self, keys: &'static [&'static str]) -> Action<M> {
        self.button.tooltip.extend(keys.first().map(|key| format!(" ({key})")));
        Action { keys, ..self }
    }

    fn enabled(mut self, enabled: bool) -> Action<M> {
        self.button.enabled = enabled;
        self
    }
}

/// Returns the actions in the order of their buttons, enabled or disabled for this session.
pub fn all<M>(session: &Session) -> Vec<Action<M>>
where
    M: From<Command>
        + From<PlaybackMessage>
        + From<TimelineMessage>
        + From<fault_search::FaultSearchMessage>
        + From<lesson::LessonMessage>,
{
    let groups = [
        of_page(session),
        of_edits(session),
        of_player(session),
        of_zoom(session),
    ];
    groups.into_iter().flatten().collect()
}

fn of_page<M: From<Command> + From<fault_search::FaultSearchMessage> + From<lesson::LessonMessage>>(
    session: &Session,
) -> Vec<Action<M>> {
    let language = session.language;
    let action = |id, label: fn(Language) -> &'static str, message| Action::new(id, label(language), message);
    let show = |overlay| Command::Show(Some(overlay)).into();
    let focus = |backwards| Command::Do(Effect::FocusNextPart { backwards }).into();
    vec![
        action("next-part", texts::next_part, focus(false)).keys(&["F6"]),
        action("previous-part", texts::previous_part, focus(true)).keys(&["Shift+F6"]),
        action("find", texts::choose_scenario, show(Overlay::Picker))
            .button(Place::Scenario, "")
            .keys(&["Ctrl+K"]),
        action("learn", texts::learn, lesson::LessonMessage::ShowLessons.into()).button(Place::Learn, ""),
        action("predict", texts::learn_predict, lesson::LessonMessage::Predict.into())
            .button(Place::Share, "")
            .keys(&["Shift+P"])
            .enabled(!session.is_outdated() && !session.cover.hides_lists()),
        action("new", texts::new_scenario, show(Overlay::New)).button(Place::HeaderStart, "M8 3v10M3 8h10"),
        action(
            "search",
            texts::find_what_breaks,
            fault_search::FaultSearchMessage::OpenAndBegin.into(),
        ),
        action("undo", texts::undo, Command::Undo.into())
            .button(Place::Header, "M6 3 2.5 6.5 6 10M2.5 6.5H10a3.5 3.5 0 0 1 0 7H7")
            .keys(&["Ctrl+Z"])
            .enabled(session.history.can_undo()),
        action("redo", texts::redo, Command::Redo.into())
            .button(Place::Header, "M10 3l3.5 3.5L10 10M13.5 6.5H6a3.5 3.5 0 0 0 0 7h3")
            .keys(&["Ctrl+Y", "Ctrl+Shift+Z"])
            .enabled(session.history.can_redo()),
        action("share", texts::share, show(share_menu::DIALOG))
            .button(Place::HeaderInWords, icons::SHARE)
            .tooltip(texts::share_title(language))
            .keys(&["Shift+S"]),
        action("help", texts::help, show(Overlay::Help))
            .button(
                Place::HeaderEnd,
                "M5.5 6a2.5 2.5 0 1 1 3.6 2.2C8.3 8.7 8 9.2 8 10M8 12.8v.2",
            )
            .keys(&["?"]),
    ]
}

fn of_edits<M: From<TimelineMessage>>(session: &Session) -> Vec<Action<M>> {
    let language = session.language;
    let action = |id, label: fn(Language) -> &'static str, message| Action::new(id, label(language), message);
    let move_step = |id, label: fn(Language) -> &'static str, later| {
        action(id, label, TimelineMessage::MoveStep { later }.into()).enabled(session.controls().moves_steps)
    };
    vec![
        action(
            "add-crash",
            texts::add_crash,
            TimelineMessage::AddFault(FaultFilter::CRASH).into(),
        )
        .keys(&["Shift+C"])
        .enabled(!session.loaded.run.trace.crash_points.is_empty() && !session.cover.hides_run()),
        move_step("step-earlier", texts::step_earlier, false).keys(&["Shift+ArrowLeft"]),
        move_step("step-later", texts::step_later, true).keys(&["Shift+ArrowRight"]),
    ]
}

fn of_player<M: From<Command> + From<PlaybackMessage>>(session: &Session) -> Vec<Action<M>> {
    let language = session.language;
    let action = |id, label: fn(Language) -> &'static str, message| Action::new(id, label(language), message);
    let (play, play_icon) = match session.playing {
        true => (texts::pause(language), "M5.5 3.5v9M10.5 3.5v9"),
        false if session.is_at_end() => (texts::replay(language), "M5 3.5v9l7.5-4.5z"),
        false => (texts::play(language), "M5 3.5v9l7.5-4.5z"),
    };
    vec![
        action("to-start", texts::to_start, PlaybackMessage::ToStart.into())
            .button(Place::Controls, "M12 3.5 7.5 8l4.5 4.5M4.5 3.5v9")
            .enabled(!session.is_at_start()),
        action("step-back", texts::previous_event, PlaybackMessage::StepBack.into())
            .button(Place::Controls, icons::BACK)
            .keys(&[",", "ArrowLeft", "PageUp"])
            .enabled(!session.is_at_start()),
        Action::new("play", play, PlaybackMessage::PlayPause.into())
            .button(Place::Controls, play_icon)
            .keys(&["P", "Space"]),
        action(
            "speed",
            texts::next_speed,
            Command::SetSpeed(session.speed.next()).into(),
        )
        .keys(&["S"]),
        action("step-forward", texts::next_event, PlaybackMessage::StepForward.into())
            .button(Place::Controls, icons::FORWARD)
            .keys(&[".", "ArrowRight", "PageDown"])
            .enabled(!session.is_at_end()),
        action("to-end", texts::to_end, PlaybackMessage::ToEnd.into())
            .button(Place::Controls, "M4 3.5 8.5 8 4 12.5M11.5 3.5v9")
            .enabled(!session.is_at_end()),
    ]
}

fn of_zoom<M: From<TimelineMessage>>(session: &Session) -> Vec<Action<M>> {
    let language = session.language;
    let action = |id, label: fn(Language) -> &'static str, message| Action::new(id, label(language), message);
    vec![
        action("zoom-out", texts::zoom_out, TimelineMessage::Zoom(-1).into())
            .button(Place::Zoom, "M4 8h8")
            .keys(&["-"]),
        action("zoom-fit", texts::zoom_fit, TimelineMessage::Zoom(0).into())
            .button(Place::Zoom, "M2.5 4v8M13.5 4v8M5 8h6M6.5 6 4.5 8l2 2M9.5 6l2 2-2 2")
            .keys(&["0"]),
        action("zoom-in", texts::zoom_in, TimelineMessage::Zoom(1).into())
            .button(Place::Zoom, "M4 8h8M8 4v8")
            .keys(&["+", "="]),
    ]
}

/// The keys of the elements that have their own, and those of the actions.
pub fn help<M>(language: Language, actions: &[Action<M>]) -> Vec<KeyGroup> {
    let with_keys = actions.iter().filter(|action| !action.keys.is_empty());
    let lines = with_keys.map(|action| (keys::with_arrows(action.keys.join(" ")), action.button.label));
    let wheel = ("Ctrl".to_owned(), texts::keys_zoom(language));
    vec![
        (
            texts::keys_in_program(language),
            keys::help(editor::keys::EDITOR, language),
        ),
        (
            texts::keys_on_marker(language),
            keys::help(timeline::keys::MARKER, language),
        ),
        (
            texts::keys_on_cell(language),
            keys::help(timeline::keys::CELL, language),
        ),
        (
            texts::keys_in_matrix(language),
            keys::help(comparison::keys::MATRIX, language),
        ),
        (
            texts::keys_in_pairs(language),
            keys::help(fault_search::keys::PAIRS, language),
        ),
        (texts::learn_keys(language), keys::help(lesson::keys::LESSON, language)),
        (texts::keys_everywhere(language), lines.chain([wheel]).collect()),
    ]
}
