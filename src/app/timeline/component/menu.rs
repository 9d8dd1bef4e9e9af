//! The menu of one marker: kind of fault, place, restart, remove. Escape and a press beside it close it.

use super::{focus_marker, marker};
use crate::app::core::command::Command;
use crate::app::timeline::TimelineMessage;
use crate::app::timeline::view::{MarkerMenu, MenuEntry};
use crate::app::ui::browser;
use crate::app::ui::icon::{self, Icon};
use crate::app::ui::send::sends;
use crate::base::texts;
use crate::base::texts::Language;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct MenuProps {
    pub language: Language,
    pub menu: Rc<MarkerMenu>,
    pub send: Callback<TimelineMessage>,
    pub ask: Callback<Command>,
}

#[component]
pub fn Menu(
    MenuProps {
        language,
        menu,
        send,
        ask,
    }: &MenuProps,
) -> Html {
    let panel = use_node_ref();
    let placed = panel.clone();
    use_effect_with(menu.marker, move |&marker| {
        browser::place_beside(&placed, &marker::element_id(marker));
        browser::focus_menu(&placed);
        move || focus_marker(marker)
    });
    let close: Callback<MouseEvent> = sends(ask, Command::Show(None));
    let cycled = panel.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Tab" {
            browser::cycle_focus(&cycled, &event);
        }
    });
    html! {
        <div class="menu-layer" {onkeydown}>
            <div class="menu-beside" onclick={close.clone()}></div>
            <div ref={panel} class="menu" role="dialog" aria-label={menu.title.clone()}>
                <div class="menu-head">
                    <h2>{ &menu.title }</h2>
                    <button type="button" class="tool" title={texts::close(*language)} aria-label={texts::close(*language)} onclick={close}>
                        <Icon drawing={icon::CLOSE} />
                    </button>
                </div>
                <div class="menu-groups">
                    { for menu.groups.iter().enumerate().map(|(index, group)| html! {
                        <div key={index} class="menu-group" role="group" aria-label={group.label.clone()}>
                            <span class="menu-label" aria-hidden="true">{ &group.label }</span>
                            <div class="menu-entries">{ for group.entries.iter().enumerate().map(|(index, one)| entry(index, one, send)) }</div>
                        </div>
                    }) }
                </div>
                <button type="button" class="button menu-remove" onclick={sends(send, menu.remove.message.clone())}>
                    { &menu.remove.label }
                </button>
            </div>
        </div>
    }
}

fn entry(key: usize, entry: &MenuEntry, send: &Callback<TimelineMessage>) -> Html {
    html! {
        <button {key} type="button" class="menu-entry" aria-pressed={entry.checked.to_string()}
            onclick={sends(send, entry.message.clone())}>
            { drawing(&entry.message) }
            <span>{ &entry.label }</span>
        </button>
    }
}

fn drawing(message: &TimelineMessage) -> Html {
    let kind = match message {
        TimelineMessage::SetKind { kind, .. } => Some(*kind),
        _ => None,
    };
    html! { <span hidden={kind.is_none()}>{ for kind.map(|kind| html! { <Icon drawing={icon::fault(kind)} /> }) }</span> }
}
