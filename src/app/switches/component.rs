//! The switch beside the title, the row behind *Design*, and the tray of the open switch. Timeline and picture make room for them.

use super::SwitchesMessage;
use super::view::{ChoiceView, EntryView, SwitchesView, TrayContent, TrayView};
use crate::app::core::command::Command;
use crate::app::run_view::component::design_line;
use crate::app::ui::browser::{self, TRAY};
use crate::app::ui::icon::{self, Icon};
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use slider::Slider;
use std::rc::Rc;
use yew::prelude::*;

mod slider;

#[derive(PartialEq, Properties)]
pub struct SwitchesProps {
    pub language: Language,
    pub switches: Rc<SwitchesView>,
    pub send: Callback<SwitchesMessage>,
    pub ask: Callback<Command>,
}

#[component]
pub fn Switches(props: &SwitchesProps) -> Html {
    let (language, send) = (props.language, &props.send);
    let SwitchesView { row, tray } = &*props.switches;
    let is_task = row.as_ref().is_some_and(|row| row.is_task);
    let shown = row.iter().filter(|row| row.is_task || row.shows_all);
    let entries: Vec<&EntryView> = shown.flat_map(|row| &row.entries).collect();
    let is_unfolded = use_state_eq(|| false);
    let (folded, entries): (Vec<&EntryView>, Vec<&EntryView>) = entries.into_iter().partition(|entry| entry.is_folded);
    let unfolded = folded.iter().filter(|entry| *is_unfolded || entry.is_open);
    let fold = sends(
        &Callback::from({
            let is_unfolded = is_unfolded.clone();
            move |unfolds: bool| is_unfolded.set(unfolds)
        }),
        !*is_unfolded,
    );
    let opened = tray.as_ref().filter(|tray| !tray.is_fixed);
    use_effect_with(opened.map(|tray| tray.key.clone()), |key| {
        if key.is_some() {
            browser::focus_first(&[format!("#{TRAY} input"), format!("#{TRAY} [aria-pressed=true]")]);
        }
    });
    let (close, can_close) = (send.clone(), opened.is_some());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" && can_close && !event.default_prevented() {
            browser::focus_first(
                &[".scenario", ".switches"].map(|part| format!("{part} [data-switch][aria-expanded=true]")),
            );
            close.emit(SwitchesMessage::Close);
        }
    });
    html! {
        <section class={classes!("switches", is_task.then_some("switches-task"))} aria-label={texts::tray_design(language)}
            hidden={entries.is_empty() && tray.is_none()} {onkeydown}>
            <div class="switch-row" hidden={entries.is_empty()}>
                <>{ for entries.iter().map(|own| entry(own, send)) }</>
                if !folded.is_empty() {
                    <button type="button" class="switch" aria-expanded={is_unfolded.to_string()} onclick={fold}>
                        { texts::tray_further(language, &folded.len()) }
                        <Icon drawing={icon::DOWN} />
                    </button>
                }
                <>{ for unfolded.map(|own| entry(own, send)) }</>
            </div>
            <div>{ for tray.iter().map(|own| open_tray(own, props)) }</div>
        </section>
    }
}

fn entry(entry: &EntryView, send: &Callback<SwitchesMessage>) -> Html {
    html! {
        <button key={entry.key.clone()} type="button" class={classes!("switch", entry.is_featured.then_some("switch-featured"))} data-switch={entry.key.clone()} aria-expanded={entry.is_open.to_string()}
            aria-controls={entry.is_open.then_some(TRAY)} onclick={sends(send, SwitchesMessage::Toggle(entry.key.clone()))}>
            <span><span class="switch-label">{ format!("{}: ", entry.label) }</span><b>{ &entry.value }</b></span>
            <Icon drawing={icon::DOWN} />
        </button>
    }
}

/// The featured switch, and *Design* if there are others.
pub fn beside_title(language: Language, switches: &SwitchesView, send: &Callback<SwitchesMessage>) -> Html {
    let row = switches.row.as_ref().filter(|row| !row.is_task);
    let entries = || row.iter().flat_map(|row| &row.entries);
    let is_open = row.is_some_and(|row| row.shows_all);
    html! {
        <div class="scenario-switches">
            <div>{ for entries().filter(|own| own.is_featured).map(|own| entry(own, send)) }</div>
            <button type="button" class="switch switches-toggle" hidden={entries().all(|own| own.is_featured)} aria-expanded={is_open.to_string()}
                onclick={sends(send, SwitchesMessage::ShowAll(!is_open))}>
                { texts::tray_design(language) }
                <Icon drawing={icon::DOWN} />
            </button>
        </div>
    }
}

fn open_tray(tray: &TrayView, props: &SwitchesProps) -> Html {
    let (language, send, ask) = (props.language, &props.send, &props.ask);
    let content = match &tray.content {
        TrayContent::Choices(choices) => html! {
            <div class="tray-choices" onkeydown={to_neighbour}>{ for choices.iter().map(|own| choice(own, send)) }</div>
        },
        TrayContent::Slider(slider) => html! { <Slider {language} label={tray.label.clone()} {slider} {send} {ask} /> },
    };
    html! { <div key={tray.key.clone()} id={TRAY} class="tray" role="group" aria-label={tray.label.clone()}>{ content }</div> }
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
