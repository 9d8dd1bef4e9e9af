//! Events of the window that become messages: keys, dropped files, pasted text, the address.

use super::features::Senders;
use crate::app::core::command::Command;
use crate::app::core::session::NoticeKind;
use crate::app::ui::browser;
use crate::app::{Model, PageMessage, actions, following, import, saved};
use crate::export::link;
use gloo::events::EventListener;

pub fn listeners(model: &Model, send: &Senders) -> Vec<EventListener> {
    let ask = &send.ask;
    let actions = actions::all::<PageMessage>(&model.session).into_iter();
    let keys: Vec<_> = actions.map(|action| (action.keys, action.button.id)).collect();
    let ask_for = ask.clone();
    let root = send.root.clone();
    let [dragged, dropped] = browser::on_dropped_files(send.saved.reform(saved::SavedMessage::of_files));
    let [reloaded, hidden] = browser::on_leave(&ask.reform(|()| Command::EditDone));
    let [pressed_again, clicked_again] = browser::drop_second_clicks();
    vec![
        pressed_again,
        clicked_again,
        dragged,
        dropped,
        reloaded,
        hidden,
        browser::on_pasted_text(
            is_diagram_or_link,
            ask.reform(|text: String| Command::OpenPasted(text.into())),
        ),
        browser::on_new_version(ask.reform(|()| Command::Notify(NoticeKind::NewVersion))),
        browser::on_followed_file(move |texts| {
            if let Some(message) = following::FollowingMessage::of(texts) {
                root.emit(message.into());
            }
        }),
        browser::on_fragment(ask.reform(|fragment: String| Command::OpenLink(fragment.into()))),
        browser::on_escape_from_menu(send.close.clone()),
        browser::on_shortcut(move |pressed| {
            let action = keys.iter().find(|(keys, _)| keys.contains(&pressed));
            action.into_iter().for_each(|(_, id)| ask_for.emit(Command::Act(id)));
            action.is_some()
        }),
    ]
}

/// Another address, such as that of a bug report, may well be part of a program.
fn is_diagram_or_link(text: &str) -> bool {
    import::is_diagram(text) || link::is_address(text) && link::read(text).is_ok()
}
