//! The menu of the timeline: the kind of fault that the dots show and their count, the selected marker between "earlier" and "later",
//! the speed and the zoom.

use crate::app::core::command::Command;
use crate::app::core::play_head::Speed;
use crate::app::core::session::{MarkerId, Overlay};
use crate::app::run_view::controls::Controls;
use crate::app::run_view::{Button, component::buttons, icons};
use crate::app::timeline::TimelineMessage;
use crate::app::timeline::view::{FaultFilterView, ItemChips, Marker, NotReached, Timeline};
use crate::app::ui::browser;
use crate::app::ui::icon::{self, Icon, IconPath};
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use std::rc::Rc;
use yew::prelude::*;

const MENU: &str = "timeline-options";

/// The parts around the lanes that stay as they are during a drag.
#[derive(PartialEq)]
pub(super) struct OptionsView {
    pub not_reached: Vec<NotReached>,
    pub cut: Option<String>,
    pub items: Option<Rc<ItemChips>>,
    /// The faults of the text, each with its description.
    pub placed: Vec<(MarkerId, String)>,
    filter: FaultFilterView,
    marker: Option<Marker>,
    zoom: Vec<Button>,
    speed: Speed,
    moment: String,
    is_playing: bool,
}

impl OptionsView {
    pub fn of(timeline: &Timeline, controls: &Controls) -> Rc<OptionsView> {
        let selected = timeline.markers.iter().find(|marker| marker.selected);
        let struck = timeline
            .markers
            .iter()
            .map(|marker| (marker.id, marker.value_text.clone()));
        let not_reached = timeline.not_reached.iter().map(|fault| (fault.id, fault.text.clone()));
        Rc::new(OptionsView {
            not_reached: timeline.not_reached.clone(),
            cut: timeline.cut.clone(),
            placed: struck.chain(not_reached).collect(),
            filter: timeline.fault_filter.clone(),
            marker: selected.or(timeline.markers.first()).cloned(),
            zoom: controls.zoom.clone(),
            speed: controls.speed,
            moment: controls.step.clone(),
            items: timeline.items.clone(),
            is_playing: timeline.head.hides_future,
        })
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct OptionsProps {
    pub language: Language,
    pub view: Rc<OptionsView>,
    pub send: Callback<TimelineMessage>,
    pub ask: Callback<Command>,
}

#[component]
pub(super) fn Options(props: &OptionsProps) -> Html {
    let (language, view, send, ask) = (props.language, &props.view, &props.send, &props.ask);
    let select = use_node_ref();
    let chosen = view.filter.choices.iter().find(|choice| choice.chosen);
    let (shown, chosen) = (select.clone(), chosen.map(|choice| choice.value.clone()));
    // The element keeps the reader's own choice whatever its options say; a selected marker must show there too.
    use_effect_with(chosen.unwrap_or_default(), move |chosen| {
        browser::choose(&shown, chosen)
    });
    let speed = |speed: Speed| {
        html! {
            <button type="button" aria-pressed={(speed == view.speed).to_string()} onclick={sends(ask, Command::SetSpeed(speed))}>
                { speed.label() }
            </button>
        }
    };
    let name = texts::timeline_options(language);
    html! {
        <div class="options-place">
            <button type="button" class="tool options-open" popovertarget={MENU} title={name} aria-label={name}><Icon drawing={icon::SLIDERS} /></button>
            <div id={MENU} class="dropdown options" popover="auto" role="group" aria-label={name}>
                { what_if(language, &view.filter, &select, send) }
                <p class="summaries" hidden={view.is_playing}>{ &view.filter.count }</p>
                <div class="faults" role="group" aria-label={texts::faults(language)} hidden={view.marker.is_none()}>
                    <span>{ texts::fault(language) }</span>
                    <div>{ for view.marker.iter().map(|marker| steps(language, marker, send, ask)) }</div>
                </div>
                <div role="group" aria-label={texts::speed(language)}>
                    <span>{ texts::speed(language) }</span>
                    <span class="player-step">{ &view.moment }</span>
                    <div class="player-speed">{ for Speed::ALL.map(speed) }</div>
                </div>
                <div class="zoom" role="group" aria-label={texts::zoom(language)}>
                    <span>{ texts::zoom(language) }</span>
                    <div>{ buttons(&view.zoom, ask) }</div>
                </div>
            </div>
        </div>
    }
}

fn what_if(language: Language, filter: &FaultFilterView, select: &NodeRef, send: &Callback<TimelineMessage>) -> Html {
    let (choices, send) = (filter.choices.clone(), send.clone());
    let onchange = Callback::from(move |event: Event| {
        let value = browser::chosen_option(&event);
        if let Some(choice) = choices.iter().find(|choice| choice.value == value) {
            send.emit(TimelineMessage::SetFaultFilter(choice.filter.clone()));
        }
    });
    html! {
        <div class="what-if" hidden={!filter.has_dots}>
            <label>
                <span>{ texts::what_if(language) }</span>
                <select ref={select} class="strikes-select" {onchange}>
                    { for filter.choices.iter().map(|choice| html! {
                        <option key={choice.value.clone()} value={choice.value.clone()} selected={choice.chosen}>{ &choice.label }</option>
                    }) }
                </select>
            </label>
            <span class="legend legend-holds">{ texts::point_holds(language) }</span>
            <span class="legend legend-breaks">{ texts::point_breaks(language) }</span>
            <span class="legend legend-hollow" hidden={!filter.breaks_anyway}>{ texts::point_breaks_anyway(language) }</span>
        </div>
    }
}

fn steps(language: Language, marker: &Marker, send: &Callback<TimelineMessage>, ask: &Callback<Command>) -> Html {
    let nudge = |later| {
        sends(
            send,
            TimelineMessage::NudgeMarker {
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
            <button type="button" class="tool fault-earlier" data-repeats="" title={earlier.clone()} aria-label={earlier}
                disabled={marker.earlier.is_none()} onclick={nudge(false)}>
                <Icon drawing={IconPath(icons::BACK)} />
            </button>
            <span class="fault-place">
                <Icon drawing={icon::fault(marker.kind)} />
                <span class="fault-short">{ &marker.short }</span>
            </span>
            <button type="button" class="tool fault-later" data-repeats="" title={later.clone()} aria-label={later}
                disabled={marker.later.is_none()} onclick={nudge(true)}>
                <Icon drawing={IconPath(icons::FORWARD)} />
            </button>
            <button type="button" class="tool fault-menu" title={texts::change_fault(language)} aria-label={texts::change_fault(language)} aria-haspopup="dialog"
                popovertarget={MENU} popovertargetaction="hide"
                onclick={sends(ask, Command::Show(Some(Overlay::Menu(marker.id))))}>
                <Icon drawing={icon::MORE} />
            </button>
        </div>
    }
}
