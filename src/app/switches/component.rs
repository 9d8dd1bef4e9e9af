//! The switch beside the title, the switches of a lesson's task, and the tray of the open switch.

use super::view::{ChoiceView, EntryView, SwitchesView, TrayContent, TrayView};
use super::{MenuMessage, SwitchesMessage};
use crate::app::core::command::Command;
use crate::app::run_view::component::design_line;
use crate::app::ui::browser::{self, TRAY};
use crate::app::ui::icon::{self, Icon};
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use slider::Slider;
use std::rc::Rc;
use yew::prelude::*;

mod connector;
mod menu;
mod name_field;
mod slider;

pub use connector::Connector;
pub use menu::BoxMenu;

#[derive(PartialEq, Properties)]
pub struct SwitchesProps {
    pub language: Language,
    pub switches: Rc<SwitchesView>,
    pub send: Callback<SwitchesMessage>,
    pub ask: Callback<Command>,
}

/// The task of a lesson. Timeline and picture make room for it.
#[component]
pub fn Switches(props: &SwitchesProps) -> Html {
    let (language, send) = (props.language, &props.send);
    let SwitchesView { row, menu, tray, .. } = &*props.switches;
    let entries = Vec::from_iter(row.iter().filter(|row| row.is_task).flat_map(|row| &row.entries));
    let tray = tray.as_ref().filter(|_| menu.is_none());
    let opened = tray.filter(|tray| !tray.is_fixed);
    use_effect_with(opened.map(|tray| tray.key.clone()), |key| {
        if key.is_some() {
            focus_tray();
        }
    });
    let (close, can_close) = (send.clone(), opened.is_some());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" && can_close && !event.default_prevented() {
            browser::focus_first(&[".switches [data-switch][aria-expanded=true]".to_owned()]);
            close.emit(SwitchesMessage::Close);
        }
    });
    html! {
        <section class="switches" aria-label={texts::tray_design(language)} hidden={entries.is_empty() && tray.is_none()} {onkeydown}>
            <div class="switch-row" hidden={entries.is_empty()}>{ for entries.iter().map(|own| entry(own, send)) }</div>
            <div>{ for tray.map(|own| open_tray(own, language, send, &props.ask)) }</div>
        </section>
    }
}

fn focus_tray() {
    browser::focus_first(&[format!("#{TRAY} input"), format!("#{TRAY} [aria-pressed=true]")]);
}

fn entry(entry: &EntryView, send: &Callback<SwitchesMessage>) -> Html {
    chip(entry, sends(send, SwitchesMessage::Toggle(entry.key.clone())))
}

fn chip(entry: &EntryView, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button key={entry.key.clone()} type="button" class="switch" data-switch={entry.key.clone()} aria-expanded={entry.is_open.to_string()}
            aria-controls={entry.is_open.then_some(TRAY)} {onclick}>
            <span><span class="switch-label">{ format!("{}: ", entry.label) }</span><b>{ &entry.value }</b></span>
            <Icon drawing={icon::DOWN} />
        </button>
    }
}

/// Opens *Design* with the tray of this key, or closes it.
pub fn toggle_design(is_open: bool, key: Option<&String>) -> SwitchesMessage {
    match is_open {
        true => SwitchesMessage::Menu(MenuMessage::Close),
        false => SwitchesMessage::OpenDesign(key.cloned()),
    }
}

/// The featured switch, and *Design*.
pub fn beside_title(language: Language, switches: &SwitchesView, send: &Callback<SwitchesMessage>) -> Html {
    let row = switches.row.as_ref().filter(|row| !row.is_task);
    let featured = row.iter().flat_map(|row| &row.entries).filter(|own| own.is_featured);
    let is_open = switches.shows_design();
    html! {
        <div class="scenario-switches" data-opens-menu="">
            <div>{ for featured.map(|own| chip(own, sends(send, toggle_design(own.is_open, Some(&own.key))))) }</div>
            <button type="button" class="switch switches-toggle" hidden={row.is_none()} aria-haspopup="dialog" aria-expanded={is_open.to_string()}
                onclick={sends(send, toggle_design(is_open, None))}>
                { texts::tray_design(language) }
                <Icon drawing={icon::DOWN} />
            </button>
        </div>
    }
}

fn open_tray(tray: &TrayView, language: Language, send: &Callback<SwitchesMessage>, ask: &Callback<Command>) -> Html {
    let content = match &tray.content {
        TrayContent::Choices(choices) => html! {
            <div class="tray-choices" onkeydown={to_neighbour}>{ for choices.iter().map(|one| choice(one, send)) }</div>
        },
        TrayContent::Slider(slider) => html! { <Slider {language} label={tray.label.clone()} {slider} {send} {ask} /> },
    };
    html! {
        <div key={tray.key.clone()} id={TRAY} class="tray" role="group" aria-label={tray.label.clone()}>
            { content }
            if !tray.note.is_empty() {
                <p class="tray-note">{ tray.note }</p>
            }
        </div>
    }
}

/// Arrow keys go from choice to choice without taking one: its outcome is to be read first.
fn to_neighbour(event: KeyboardEvent) {
    let is_next = match browser::key_name(&event).as_str() {
        "ArrowRight" | "ArrowDown" => true,
        "ArrowLeft" | "ArrowUp" => false,
        _ => return,
    };
    event.prevent_default();
    browser::focus_sibling(&event, is_next);
}

fn choice(choice: &ChoiceView, send: &Callback<SwitchesMessage>) -> Html {
    html! {
        <button key={choice.name.clone()} type="button" class="tray-choice" data-choice={choice.name.clone()}
            aria-pressed={choice.is_current.to_string()} aria-disabled={(!choice.is_possible).then_some("true")}
            onclick={sends(send, SwitchesMessage::Take(choice.name.clone()))}>
            { design_line(&choice.label, &choice.note, &choice.summary) }
        </button>
    }
}
