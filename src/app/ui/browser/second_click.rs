//! Drops the second click of a double click: the first one may have put another button under the pointer.

use super::pointer::closest;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::utils::window;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, MouseEvent};

/// The controls that people click several times in a row. `data-repeats` marks a button, or an element around such buttons.
const REPEATING: &str = "input, textarea, select, button[data-repeats], [data-repeats] button";

/// Only a repeating control that has got the first click gets the further ones, too.
pub fn drop_second_clicks() -> [EventListener; 2] {
    let first = Rc::new(RefCell::new(None::<Element>));
    let options = EventListenerOptions {
        phase: EventListenerPhase::Capture,
        passive: false,
    };
    ["mousedown", "click"].map(|kind| {
        let first = first.clone();
        EventListener::new_with_options(&window(), kind, options, move |event| {
            let Some(event) = event.dyn_ref::<MouseEvent>() else {
                return;
            };
            let control = closest(event, REPEATING);
            if event.detail() < 2 {
                first.replace(control);
                return;
            }
            // A second press on a text selects a word. On a button it would move the focus.
            let acts = kind == "click" || closest(event, "button, a, summary").is_some();
            if acts && (control.is_none() || control != *first.borrow()) {
                event.prevent_default();
                event.stop_immediate_propagation();
            }
        })
    })
}

/// Drops the click that follows the end of a drag, if there is one.
pub fn drop_next_click() {
    let options = EventListenerOptions::run_in_capture_phase();
    let listener =
        EventListener::new_with_options(&window(), "click", options, web_sys::Event::stop_immediate_propagation);
    super::after(0, move || drop(listener)).forget();
}
