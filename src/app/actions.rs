//! All actions of the page. Buttons, keys, tooltips and the help page are made from this list; a new action is a new entry.

use crate::app::core::command::Command;
use crate::app::core::session::{Overlay, Session};
use crate::app::fault_search;
use crate::app::playback::{self, Message as Playback};
use crate::app::program;
use crate::app::run_view::{Button, KeyGroup, Place, icons};
use crate::app::sharing;
use crate::app::timeline::{self, keys};
use crate::texts;

/// `M` is the root's message.
pub struct Action<M> {
    pub button: Button,
    /// Pressed anywhere but in a field: "Ctrl+Z", "+". Ctrl stands for the Mac's command key, too.
    pub keys: &'static [&'static str],
    /// Meaning of the keys on the help page. Actions with the same text share a line.
    pub help: &'static str,
    pub message: M,
}

/// The actions as they are now.
pub fn all<M: From<Command> + From<playback::Message> + From<timeline::Message> + From<fault_search::Message>>(
    session: &Session,
) -> Vec<Action<M>> {
    let language = session.language;
    let (start, end) = (session.is_at_start(), session.is_at_end());
    let button = |id, place, label: &'static str, icon, enabled| Button {
        id,
        place,
        label,
        tooltip: label.to_owned(),
        icon,
        enabled,
    };
    let plain = |button, message| Action {
        button,
        keys: &[],
        help: "",
        message,
    };
    let playback = |id, label, icon, enabled, message: Playback| {
        plain(button(id, Place::Controls, label, icon, enabled), message.into())
    };
    let zoom = |id, label, icon, keys, by| Action {
        button: button(id, Place::Zoom, label, icon, true),
        keys,
        help: texts::keys_zoom(language),
        message: timeline::Message::Zoom(by).into(),
    };
    let undo = "M6 3 2.5 6.5 6 10M2.5 6.5H10a3.5 3.5 0 0 1 0 7H7";
    let redo = "M10 3l3.5 3.5L10 10M13.5 6.5H6a3.5 3.5 0 0 0 0 7h3";
    let help = "M5.5 6a2.5 2.5 0 1 1 3.6 2.2C8.3 8.7 8 9.2 8 10M8 12.8v.2";
    let (play, play_icon) = match session.playing {
        true => (texts::pause(language), "M5.5 3.5v9M10.5 3.5v9"),
        false => (texts::play(language), "M5 3.5v9l7.5-4.5z"),
    };
    let to_start = "M12 3.5 7.5 8l4.5 4.5M4.5 3.5v9";
    let to_end = "M4 3.5 8.5 8 4 12.5M11.5 3.5v9";
    let new = button(
        "new",
        Place::HeaderStart,
        texts::new_scenario(language),
        "M8 3v10M3 8h10",
        true,
    );
    vec![
        plain(new, Command::Show(Some(Overlay::New)).into()),
        plain(
            button("search", Place::Keys, texts::search(language), "", true),
            fault_search::Message::OpenAndBegin.into(),
        ),
        Action {
            button: button("find", Place::Keys, texts::choose_scenario(language), "", true),
            keys: &["Ctrl+K"],
            help: texts::choose_scenario(language),
            message: Command::Show(Some(Overlay::Picker)).into(),
        },
        Action {
            button: button(
                "undo",
                Place::Header,
                texts::undo(language),
                undo,
                session.history.can_undo(),
            ),
            keys: &["Ctrl+Z"],
            help: texts::keys_undo(language),
            message: Command::Undo.into(),
        },
        Action {
            button: button(
                "redo",
                Place::Header,
                texts::redo(language),
                redo,
                session.history.can_redo(),
            ),
            keys: &["Ctrl+Y", "Ctrl+Shift+Z"],
            help: texts::keys_undo(language),
            message: Command::Redo.into(),
        },
        plain(
            Button {
                tooltip: texts::share_title(language).to_owned(),
                ..button(
                    "share",
                    Place::HeaderInWords,
                    texts::share(language),
                    icons::SHARE,
                    true,
                )
            },
            Command::Show(Some(sharing::DIALOG)).into(),
        ),
        plain(
            button("help", Place::HeaderEnd, texts::help(language), help, true),
            Command::Show(Some(Overlay::Help)).into(),
        ),
        playback(
            "to-start",
            texts::to_start(language),
            to_start,
            !start,
            Playback::ToStart,
        ),
        playback(
            "step-back",
            texts::previous_event(language),
            icons::BACK,
            !start,
            Playback::StepBack,
        ),
        playback("play", play, play_icon, true, Playback::PlayPause),
        playback(
            "step-forward",
            texts::next_event(language),
            icons::FORWARD,
            !end,
            Playback::StepForward,
        ),
        playback("to-end", texts::to_end(language), to_end, !end, Playback::ToEnd),
        zoom("zoom-out", texts::zoom_out(language), "M4 8h8", &["-"], -1),
        zoom(
            "zoom-fit",
            texts::zoom_fit(language),
            "M2.5 4v8M13.5 4v8M5 8h6M6.5 6 4.5 8l2 2M9.5 6l2 2-2 2",
            &["0"],
            0,
        ),
        zoom("zoom-in", texts::zoom_in(language), "M4 8h8M8 4v8", &["+", "="], 1),
    ]
}

/// The keys of the program, of a focused marker, and of the actions.
pub fn help<M>(session: &Session, actions: &[Action<M>]) -> Vec<KeyGroup> {
    let language = session.language;
    let owned = |keys: &[(&str, &'static str)]| keys.iter().map(|(keys, help)| ((*keys).to_owned(), *help)).collect();
    let mut lines: Vec<(String, &'static str)> = Vec::new();
    lines.push(("F6".to_owned(), texts::keys_next_part(language)));
    for action in actions {
        let Some(key) = action.keys.first() else { continue };
        match lines.iter_mut().find(|(_, help)| *help == action.help) {
            Some((keys, _)) => *keys = format!("{keys} {key}"),
            None => lines.push(((*key).to_owned(), action.help)),
        }
    }
    vec![
        (texts::keys_in_program(language), owned(&program::keys::help(language))),
        (texts::keys_on_marker(language), owned(&keys::help(language))),
        (texts::keys_everywhere(language), lines),
    ]
}
