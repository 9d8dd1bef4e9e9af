//! Adding faults: the list of their kinds, and a crash to pick up in a run that has none.

use super::{Surface, aim_at_service};
use crate::app::core::session::MarkerId;
use crate::app::timeline::TimelineMessage;
use crate::app::timeline::view::FaultFilterOption;
use crate::app::ui::browser::{self, FAULT_KINDS};
use crate::app::ui::icon::{self, Icon};
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use crate::engine::simulation::FaultFilter;
use crate::export::columns::HalfColumns;
use crate::model::program::FaultKind;
use gloo::events::EventListener;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::prelude::*;

/// A pointer that has moved further than this carries the crash, and its release is no click.
const CLICK_MAX: i32 = 6;

#[derive(PartialEq, Properties)]
pub(super) struct ToolsProps {
    pub language: Language,
    pub choices: Vec<FaultFilterOption>,
    /// Lane and position of each place for the spare crash.
    pub spare: Vec<(usize, HalfColumns)>,
    /// The run has no fault at all.
    pub has_hint: bool,
    /// The faults of the text, each with its description.
    pub placed: Vec<(MarkerId, String)>,
    pub surface: Surface,
    pub send: Callback<TimelineMessage>,
    pub children: Html,
}

#[component]
pub(super) fn Tools(props: &ToolsProps) -> Html {
    let ToolsProps {
        language,
        choices,
        send,
        ..
    } = props;
    let held = use_mut_ref(|| None::<[EventListener; 3]>);
    let is_carried = use_memo((), |()| Cell::new(false));
    let carried = use_node_ref();
    let crash = Rc::new(SpareCrash {
        element: carried.clone(),
        places: props.spare.clone(),
        surface: props.surface.clone(),
        is_carried: is_carried.clone(),
        listeners: held,
        send: send.clone(),
    });
    let onpointerdown = Callback::from(move |down: PointerEvent| crash.on_down(&down));
    let add = send.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        // A click by a key has no count.
        if !is_carried.replace(false) || event.detail() == 0 {
            add.emit(TimelineMessage::AddFault(FaultFilter::CRASH));
        }
    });
    let kind = |choice: &FaultFilterOption| {
        html! {
            <button key={choice.value.clone()} type="button" class="fault-kind" data-fault={choice.value.clone()} popovertarget={FAULT_KINDS}
                popovertargetaction="hide" onclick={sends(send, TimelineMessage::AddFault(choice.filter.clone()))}>
                <Icon drawing={icon::fault(choice.filter.kind)} />
                <span>{ &choice.label }</span>
            </button>
        }
    };
    let removable = |(marker, text): &(MarkerId, String)| {
        html! {
            <li key={*marker}>
                <span>{ text }</span>
                <button type="button" class="button" popovertarget={FAULT_KINDS} popovertargetaction="hide"
                    onclick={sends(send, TimelineMessage::RemoveMarker(*marker))}>{ texts::remove(*language) }</button>
            </li>
        }
    };
    let (spare, bolt) = (texts::spare_crash(*language), icon::fault(FaultKind::Crash));
    html! {
        <div class="fault-tools">
            <button type="button" class="button fault-add" popovertarget={FAULT_KINDS} title={texts::add_fault(*language)}>
                <Icon drawing={icon::PLUS} />
                <span>{ texts::fault(*language) }</span>
            </button>
            <div id={FAULT_KINDS} class="dropdown fault-kinds" popover="auto" role="group" aria-label={texts::add_fault(*language)}>
                <ul class="fault-placed" hidden={props.placed.is_empty()}>{ for props.placed.iter().map(removable) }</ul>
                <p>{ texts::fault_lands(*language) }</p>
                <div>{ for choices.iter().filter(|choice| choice.is_common).map(kind) }</div>
                <details class="fault-more">
                    <summary>{ texts::show_more(*language) }</summary>
                    <div>{ for choices.iter().filter(|choice| !choice.is_common).map(kind) }</div>
                </details>
            </div>
            <button type="button" class="fault-spare" hidden={props.spare.is_empty()} title={spare} aria-label={spare} {onpointerdown} {onclick}>
                <Icon drawing={bolt} />
            </button>
            <p class="fault-none" hidden={!props.has_hint || props.spare.is_empty()}>{ texts::drag_spare(*language) }</p>
            { props.children.clone() }
            <div ref={carried} class="fault-carried" aria-hidden="true" hidden=true><Icon drawing={bolt} /></div>
        </div>
    }
}

/// The crash that a pointer can carry onto a lane.
struct SpareCrash {
    /// The bolt that follows the pointer.
    element: NodeRef,
    places: Vec<(usize, HalfColumns)>,
    surface: Surface,
    is_carried: Rc<Cell<bool>>,
    /// Set while the pointer is down.
    listeners: Rc<RefCell<Option<[EventListener; 3]>>>,
    send: Callback<TimelineMessage>,
}

impl SpareCrash {
    fn on_down(self: &Rc<Self>, down: &PointerEvent) {
        browser::capture(down);
        self.is_carried.set(false);
        self.surface.viewport.hold();
        let start = (down.client_x(), down.client_y());
        let (moved, dropped, cancelled) = (self.clone(), self.clone(), self.clone());
        *self.listeners.borrow_mut() = Some(browser::track_pointer(
            down.pointer_id(),
            Callback::from(move |event: PointerEvent| moved.on_move(&event, start)),
            Callback::from(move |event: PointerEvent| dropped.on_up(&event)),
            Callback::from(move |_: PointerEvent| cancelled.end()),
        ));
    }

    fn on_move(&self, event: &PointerEvent, start: (i32, i32)) {
        let distance = (event.client_x() - start.0).abs() + (event.client_y() - start.1).abs();
        self.is_carried.set(self.is_carried.get() || distance > CLICK_MAX);
        let pin = self
            .surface
            .under(event)
            .filter(|_| !aim_at_service(event))
            .and_then(|(sheet, x, y)| sheet.spare[sheet.spare_at(x, y)?]);
        let pointer = (f64::from(event.client_x()), f64::from(event.client_y()));
        let place = pin
            .and_then(|pin| self.surface.viewport.on_screen(pin.x, pin.y))
            .unwrap_or(pointer);
        browser::carry(&self.element, self.is_carried.get().then_some(place));
    }

    fn on_up(&self, event: &PointerEvent) {
        let place = self
            .surface
            .under(event)
            .filter(|_| !browser::is_over_picture(event))
            .and_then(|(sheet, x, y)| self.places.get(sheet.spare_at(x, y)?).copied());
        if let Some((lane, position)) = place.filter(|_| self.is_carried.get()) {
            self.send.emit(TimelineMessage::DropCrash { lane, position });
        }
        if let Some(part) = browser::part_under(event) {
            self.send.emit(TimelineMessage::DropOnBox { marker: None, part });
        }
        self.end();
    }

    fn end(&self) {
        browser::carry(&self.element, None);
        browser::point_at_part(None);
        self.surface.viewport.release();
        *self.listeners.borrow_mut() = None;
    }
}
