//! Follows a pointer, and finds what is under it.

use super::{SCROLLER, elements};
use gloo::events::EventListener;
use gloo::utils::{document, window};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Everything this pointer does from now on goes to the element that heard the event, wherever the pointer is.
pub fn capture(event: &PointerEvent) {
    if let Some(element) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) {
        let _ = element.set_pointer_capture(event.pointer_id());
    }
}

/// Follows a pointer that is down until it is up or taken away, or until the returned value is dropped. All of the page
/// listens: a browser may take the capture back without a word, and the pointer must not stay down for ever then.
pub fn track_pointer(
    pointer: i32,
    moved: Callback<PointerEvent>,
    up: Callback<PointerEvent>,
    lost: Callback<PointerEvent>,
) -> [EventListener; 3] {
    let listen = |kind, call: Callback<PointerEvent>| {
        EventListener::new(&window(), kind, move |event| {
            if let Some(event) = event.dyn_ref::<PointerEvent>()
                && event.pointer_id() == pointer
            {
                call.emit(event.clone());
            }
        })
    };
    [
        listen("pointermove", moved),
        listen("pointerup", up),
        listen("pointercancel", lost),
    ]
}

/// The lane under a pointer and, of the results below its steps, the one that is nearest.
fn nearest_cell(event: &PointerEvent) -> Option<(usize, Element)> {
    let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
    let seen = document().get_element_by_id(SCROLLER)?.get_bounding_client_rect();
    if x < seen.left() || x > seen.right() {
        return None;
    }
    let lanes = elements(&document().query_selector_all(".lane").ok()?);
    let is_under = |lane: &Element| {
        let lane = lane.get_bounding_client_rect();
        lane.top() <= y && y < lane.bottom()
    };
    let (index, lane) = lanes.enumerate().find(|(_, lane)| is_under(lane))?;
    let cells = elements(&lane.query_selector_all(".cell").ok()?);
    let distance = |cell: &Element| {
        let cell = cell.get_bounding_client_rect();
        (cell.left() + cell.width() / 2.0 - x).abs()
    };
    let cells = cells.map(|cell| (distance(&cell), cell));
    let nearest = cells.min_by(|(one, _), (other, _)| one.total_cmp(other))?;
    Some((index, nearest.1))
}

/// The lane and the snap point where a fault would land that is dropped under this pointer.
pub fn landing_place(event: &PointerEvent) -> Option<(usize, usize)> {
    let (lane, cell) = nearest_cell(event)?;
    Some((lane, cell.get_attribute("data-stop")?.parse().ok()?))
}

/// Shows what a pointer carries beside it, and marks the place where it would land; `None` ends this.
pub fn carry(carried: &NodeRef, event: Option<&PointerEvent>) {
    const LANDING: &str = "data-landing";
    if let Ok(Some(before)) = document().query_selector("[data-landing]") {
        let _ = before.remove_attribute(LANDING);
    }
    let Some(carried) = carried.cast::<HtmlElement>() else {
        return;
    };
    let _ = carried.toggle_attribute_with_force("hidden", event.is_none());
    let Some(event) = event else { return };
    let _ = carried.style().set_property("transform", "none");
    let start = carried.get_bounding_client_rect();
    let x = f64::from(event.client_x()) - start.left() - start.width() / 2.0;
    let y = f64::from(event.client_y()) - start.top() - start.height() / 2.0;
    let _ = carried
        .style()
        .set_property("transform", &format!("translate({x}px, {y}px)"));
    if let Some((_, cell)) = nearest_cell(event) {
        let _ = cell.set_attribute(LANDING, "");
    }
}

/// The event hit the element itself and nothing inside it: of a dialog, the space around its content.
pub fn hit_itself(event: &MouseEvent) -> bool {
    event.target().is_some() && event.target() == event.current_target()
}

/// Horizontal position of a pointer in an element: 0 at its left end, 1 at its right.
pub fn share_of_width(event: &PointerEvent, element: &NodeRef) -> f64 {
    let place = element
        .cast::<Element>()
        .map(|element| element.get_bounding_client_rect());
    place.map_or(0.0, |place| {
        (f64::from(event.client_x()) - place.left()) / place.width().max(1.0)
    })
}

/// Distance of a pointer from the top left of an element. (An event's own element is the page's root: Yew listens there for all.)
pub fn within(event: &MouseEvent, element: &NodeRef) -> Option<(i32, i32)> {
    let element = element.cast::<Element>()?;
    let place = element.get_bounding_client_rect();
    let distance = |pointer: i32, start: f64| (f64::from(pointer) - start).floor() as i32;
    Some((
        distance(event.client_x(), place.left()),
        distance(event.client_y(), place.top()),
    ))
}
