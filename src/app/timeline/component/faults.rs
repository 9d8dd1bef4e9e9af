//! Markers without dragging: the selected one between "earlier" and "later", its menu, and the markers that this run does not reach.

use crate::app::core::command::Command;
use crate::app::core::session::Overlay;
use crate::app::run_view::{Button, component::buttons, icons};
use crate::app::timeline::Message;
use crate::app::timeline::view::{Marker, NotReached, Timeline};
use crate::texts;
use crate::texts::Language;
use crate::ui::icon::{self, Drawing, Icon};
use crate::ui::send::sends;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct FaultsProps {
    pub language: Language,
    pub timeline: Rc<Timeline>,
    pub is_broken: bool,
    pub actions: Vec<Button>,
    pub send: Callback<Message>,
    pub ask: Callback<Command>,
}

#[component]
pub fn Faults(
    FaultsProps {
        language,
        timeline,
        is_broken,
        actions,
        send,
        ask,
    }: &FaultsProps,
) -> Html {
    let markers = &timeline.markers;
    let shown = markers.iter().find(|marker| marker.selected).or(markers.first());
    html! {
        <div class="faults" role="group" aria-label={texts::faults(*language)}>
            <div class="fault-shown">
                { shown.map_or_else(|| none(*language, timeline, *is_broken), |marker| steps(*language, marker, send, ask)) }
                <span key="actions" class="fault-actions">{ buttons(actions, ask) }</span>
            </div>
            <ul class="not-reached" hidden={timeline.not_reached.is_empty()}>
                { for timeline.not_reached.iter().map(|fault| not_reached(fault, ask)) }
            </ul>
        </div>
    }
}

fn none(language: Language, timeline: &Timeline, is_broken: bool) -> Html {
    let text = if is_broken {
        texts::breaks_without_fault
    } else {
        texts::no_fault
    };
    html! { <p key="none" class="fault-none" hidden={!timeline.not_reached.is_empty()}>{ text(language) }</p> }
}

fn steps(language: Language, marker: &Marker, send: &Callback<Message>, ask: &Callback<Command>) -> Html {
    let nudge = |later| {
        sends(
            send,
            Message::NudgeMarker {
                marker: marker.id,
                later,
            },
        )
    };
    let title = |name: &str, place: &Option<String>| {
        place
            .as_ref()
            .map_or(name.to_owned(), |place| format!("{name}: {place}"))
    };
    let (earlier, later) = (
        title(texts::earlier(language), &marker.earlier),
        title(texts::later(language), &marker.later),
    );
    html! {
        <div key="steps" class="fault-steps">
            <button type="button" class="tool fault-earlier" title={earlier.clone()} aria-label={earlier}
                disabled={marker.earlier.is_none()} onclick={nudge(false)}>
                <Icon drawing={Drawing(icons::BACK)} />
            </button>
            <span class="fault-place">
                <Icon drawing={icon::fault(marker.kind)} />
                <span class="fault-label">{ &marker.label }</span>
                <span class="fault-short">{ &marker.short }</span>
            </span>
            <button type="button" class="tool fault-later" title={later.clone()} aria-label={later}
                disabled={marker.later.is_none()} onclick={nudge(true)}>
                <Icon drawing={Drawing(icons::FORWARD)} />
            </button>
            <button type="button" class="tool fault-menu" title={texts::change_fault(language)} aria-label={texts::change_fault(language)} aria-haspopup="dialog"
                onclick={sends(ask, Command::Show(Some(Overlay::Menu(marker.id))))}>
                <Icon drawing={icon::MORE} />
            </button>
        </div>
    }
}

fn not_reached(fault: &NotReached, ask: &Callback<Command>) -> Html {
    html! {
        <li key={fault.id}>
            <button type="button" class={classes!("not-reached-fault", fault.selected.then_some("not-reached-selected"))}
                onclick={sends(ask, Command::Show(Some(Overlay::Menu(fault.id))))}>
                { &fault.text }
            </button>
        </li>
    }
}
