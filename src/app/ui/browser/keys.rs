//! Names of keys, and listeners for the keys of the whole page.

use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::{document, window};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::{Callback, KeyboardEvent};

/// Returns the key with its modifiers, as "Shift+Alt+ArrowDown" or "Ctrl+Z". The Mac's command key counts as Ctrl. Shift is left out
/// for signs such as `?`, because keyboards differ in which of them need it.
pub fn key_name(event: &KeyboardEvent) -> String {
    let key = match event.key() {
        space if space == " " => "Space".to_owned(),
        letter if letter.len() == 1 => letter.to_ascii_uppercase(),
        key => key,
    };
    let control = if event.ctrl_key() || event.meta_key() {
        "Ctrl+"
    } else {
        ""
    };
    let shift = if event.shift_key() && key.starts_with(char::is_alphabetic) {
        "Shift+"
    } else {
        ""
    };
    let alt = if event.alt_key() { "Alt+" } else { "" };
    format!("{control}{shift}{alt}{key}")
}

/// Listens for keys. Fields and dialogs keep all but the function keys. `pressed` gets the [`key_name`], and returns whether
/// the page has handled it.
pub fn on_shortcut(pressed: impl Fn(&str) -> bool + 'static) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window(), "keydown", options, move |event| {
        let Some(key) = event.dyn_ref::<KeyboardEvent>() else {
            return;
        };
        let has_ctrl = key.ctrl_key() || key.meta_key();
        let fields = match key.key().as_str() {
            _ if has_ctrl => "textarea",
            // The space bar presses a button, and a panel scrolls with these keys.
            " " => "textarea, input, select, dialog, [role=dialog], .panel, button, summary, a",
            "PageUp" | "PageDown" | "ArrowLeft" | "ArrowRight" => {
                "textarea, input, select, dialog, [role=dialog], .panel, .timeline-scroller[tabindex]:focus"
            }
            _ => "textarea, input, select, dialog, [role=dialog]",
        };
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let in_field = target.is_some_and(|target| target.closest(fields).is_ok_and(|field| field.is_some()));
        let is_function_key = key
            .key()
            .strip_prefix('F')
            .is_some_and(|number| number.parse::<u8>().is_ok());
        if (is_function_key || !in_field) && !key.default_prevented() && pressed(&key_name(key)) {
            key.prevent_default();
        }
    })
}

/// Listens for the keys of a lesson before any element gets them: a presenter's remote must work wherever the focus is. Text areas,
/// dialogs and panels keep all keys; controls keep the arrows. `pressed` is as in [`on_shortcut`]; a held key counts once.
pub fn on_presenter_key(pressed: impl Fn(&str) -> bool + 'static) -> EventListener {
    let options = EventListenerOptions {
        phase: gloo::events::EventListenerPhase::Capture,
        passive: false,
    };
    EventListener::new_with_options(&window(), "keydown", options, move |event| {
        let Some(key) = event.dyn_ref::<KeyboardEvent>().filter(|key| !key.repeat()) else {
            return;
        };
        let keepers = match key.key().starts_with("Arrow") {
            true => "textarea, dialog, [role=dialog], .panel, .stage, .switches, input, select, [role=separator]",
            false => "textarea, dialog, [role=dialog], .panel",
        };
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let is_kept = target.is_some_and(|target| target.closest(keepers).is_ok_and(|found| found.is_some()));
        if !is_kept && pressed(&key_name(key)) {
            key.prevent_default();
            key.stop_propagation();
        }
    })
}

/// Calls for Escape while the menu of a box or a marker is open, wherever the focus is. A control that has used the key keeps it.
pub fn on_escape_from_menu(close: Callback<()>) -> EventListener {
    EventListener::new(&window(), "keydown", move |event| {
        let is_escape = |key: &KeyboardEvent| key.key() == "Escape" && !key.default_prevented() && !key.is_composing();
        let is_open = || matches!(document().query_selector(".box-menu, .menu-layer"), Ok(Some(_)));
        if event.dyn_ref::<KeyboardEvent>().is_some_and(is_escape) && is_open() {
            close.emit(());
        }
    })
}

/// Whether the event happened in an element that the selector names.
pub fn is_in(event: &web_sys::Event, selector: &str) -> bool {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    element.is_some_and(|element| element.matches(selector).unwrap_or(false))
}

/// Calls when the browser's own search opens.
pub fn on_find(opened: impl Fn() + 'static) -> EventListener {
    EventListener::new(&window(), "keydown", move |event| {
        let is_find = |key: &KeyboardEvent| key_name(key) == "Ctrl+F";
        if event.dyn_ref::<KeyboardEvent>().is_some_and(is_find) {
            opened();
        }
    })
}
