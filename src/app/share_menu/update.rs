//! Messages of the menu.

use super::state::{Pane, ShareMenuState};
use super::view::{embed_snippet, file_name};
use crate::app::core::command::{Command, Effect};
use crate::app::core::session::Session;
use crate::base::texts;
use crate::export::share::Theme;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShareMenuMessage {
    /// Shows a form; link and comment are copied, too.
    Choose(Pane),
    ChooseTheme(Theme),
    /// The chosen form goes to the clipboard.
    Copy,
    /// The browser copied it (or could not).
    Copied(bool),
    /// Saves the picture that is shown, an SVG file.
    SavePicture {
        svg: Rc<str>,
        as_png: bool,
    },
    /// Opens the browser's own menu for sharing.
    OpenSystemSheet,
}

pub fn update(state: &mut ShareMenuState, message: ShareMenuMessage, session: &Session) -> Vec<Command> {
    match message {
        ShareMenuMessage::Choose(pane) => {
            (state.pane, state.is_refused) = (pane, false);
            state.is_early = pane == Pane::Comment && state.result.is_none();
            match pane {
                Pane::Link | Pane::Comment => update(state, ShareMenuMessage::Copy, session),
                Pane::Picture | Pane::Embed => Vec::new(),
            }
        }
        ShareMenuMessage::ChooseTheme(theme) => {
            state.theme = Some(theme);
            Vec::new()
        }
        ShareMenuMessage::Copy => Vec::from_iter(match state.pane {
            Pane::Link => Some(Command::Share),
            // Safari copies only during a click, so a comment that is not ready needs another one.
            Pane::Comment => {
                (state.result.as_ref()).map(|result| Command::Do(Effect::CopyShared(result.markdown.clone())))
            }
            Pane::Embed => Some(embed_snippet(state, session))
                .filter(|snippet| !snippet.is_empty())
                .map(|snippet| Command::Do(Effect::CopyShared(snippet))),
            Pane::Picture => None,
        }),
        ShareMenuMessage::Copied(true) => {
            (state.copied, state.is_refused) = (Some(state.pane), false);
            state.is_early = false;
            let announced = texts::copied(session.language).to_owned();
            // The link in the copied text contains the program.
            let kept = session.no_link.is_none().then_some(Command::Kept);
            kept.into_iter()
                .chain([Command::Do(Effect::Announce(announced))])
                .collect()
        }
        ShareMenuMessage::Copied(false) => {
            (state.copied, state.is_refused) = (None, true);
            vec![Command::Do(Effect::Announce(
                texts::copy_by_hand(session.language).to_owned(),
            ))]
        }
        ShareMenuMessage::SavePicture { svg, as_png } => {
            let (name, text) = (file_name(session), svg.to_string());
            vec![Command::Do(match as_png {
                true => Effect::SavePng {
                    name: name + ".png",
                    svg: text,
                },
                false => Effect::SaveFile {
                    name: name + ".svg",
                    text,
                },
            })]
        }
        ShareMenuMessage::OpenSystemSheet => vec![Command::Do(Effect::OpenSystemSheet {
            title: super::view::title(session),
            address: super::view::address(session),
        })],
    }
}
