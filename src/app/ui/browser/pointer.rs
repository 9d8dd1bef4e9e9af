//! Follows a pointer, and finds what is under it.

use super::after;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::window;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Sends all later events of this pointer to the event's target, wherever the pointer is.
pub fn capture(event: &PointerEvent) {
    if let Some(element) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) {
        let _ = element.set_pointer_capture(event.pointer_id());
    }
}

/// Follows a pressed pointer until the returned listeners are dropped. They listen on the window, because a browser may release the
/// capture silently, and the drag would then never end.
pub fn track_pointer(
    pointer: i32,
    on_move: Callback<PointerEvent>,
    on_up: Callback<PointerEvent>,
    on_cancel: Callback<PointerEvent>,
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
        listen("pointermove", on_move),
        listen("pointerup", on_up),
        listen("pointercancel", on_cancel),
    ]
}

/// Knows whether a pointer is pressed anywhere on the page.
pub struct Press {
    is_down: Rc<Cell<bool>>,
    _listeners: Vec<EventListener>,
}

impl Press {
    /// A tap sends the events of a mouse after its own, and moves the focus only then.
    const BEGINNINGS: [&str; 2] = ["pointerdown", "mousedown"];
    /// A context menu can swallow the release, so a key ends a press too.
    const ENDS: [&str; 4] = ["pointerup", "pointercancel", "mouseup", "keydown"];

    /// `ended` is called after each press, and after the click that follows it.
    pub fn watch(ended: Callback<()>) -> Press {
        let is_down = Rc::new(Cell::new(false));
        let listen = |event: &'static str| {
            let (is_down, ended) = (is_down.clone(), ended.clone());
            let begins = Self::BEGINNINGS.contains(&event);
            let options = EventListenerOptions::run_in_capture_phase();
            EventListener::new_with_options(&window(), event, options, move |_| {
                let was_down = is_down.replace(begins);
                if was_down && !begins {
                    let ended = ended.clone();
                    after(0, move || ended.emit(())).forget();
                }
            })
        };
        Press {
            _listeners: Self::BEGINNINGS.into_iter().chain(Self::ENDS).map(listen).collect(),
            is_down,
        }
    }

    pub fn is_down(&self) -> bool {
        self.is_down.get()
    }
}

/// Keeps a finger from scrolling until the returned listener is dropped. Safari on iOS ignores `touch-action` within an SVG drawing,
/// and cancels the pointer when it begins to scroll.
pub fn prevent_touch_scrolling() -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window(), "touchmove", options, |event| {
        if event.cancelable() {
            event.prevent_default();
        }
    })
}

/// The element that an event hit, or the nearest one around it, that the selector names.
pub(super) fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?
}

/// An attribute of the element that an event hit, or of the nearest one around it that has the attribute.
pub fn closest_attribute(event: &Event, name: &str) -> Option<String> {
    closest(event, &format!("[{name}]"))?.get_attribute(name)
}

pub fn closest_number(event: &Event, name: &str) -> Option<usize> {
    closest_attribute(event, name)?.parse().ok()
}

pub fn is_pointed_at(element: &NodeRef) -> bool {
    element
        .cast::<Element>()
        .is_some_and(|element| element.matches(":hover").unwrap_or(false))
}

/// Shows what a pointer carries at a place of the window; `None` hides it.
pub fn carry(carried: &NodeRef, place: Option<(f64, f64)>) {
    let Some(carried) = carried.cast::<HtmlElement>() else {
        return;
    };
    let _ = carried.toggle_attribute_with_force("hidden", place.is_none());
    if let Some((x, y)) = place {
        let _ = carried
            .style()
            .set_property("transform", &format!("translate({x}px, {y}px)"));
    }
}

/// True if the event hit the backdrop of a dialog. The dialog is a parameter, because Yew listens at the root.
pub fn is_beside(event: &MouseEvent, dialog: &NodeRef) -> bool {
    let Some(dialog) = dialog.cast::<Element>() else {
        return false;
    };
    // The scroll bar has the same target as the backdrop.
    let place = dialog.get_bounding_client_rect();
    let is_within = (place.left()..=place.right()).contains(&f64::from(event.client_x()))
        && (place.top()..=place.bottom()).contains(&f64::from(event.client_y()));
    !is_within && event.target() == Some(dialog.into())
}

/// Distance of a pointer from the top left of an element. The element is a parameter, because Yew listens at the root.
pub fn within(event: &MouseEvent, element: &NodeRef) -> Option<(i32, i32)> {
    let element = element.cast::<Element>()?;
    let place = element.get_bounding_client_rect();
    let distance = |pointer: i32, start: f64| (f64::from(pointer) - start).floor() as i32;
    Some((
        distance(event.client_x(), place.left()),
        distance(event.client_y(), place.top()),
    ))
}
