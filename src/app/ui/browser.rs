//! All calls of the browser's interfaces: address, clipboard, storage, focus, scrolling, timers, pointers.
//!
//! No other module may call them. A call that the browser refuses (storage, clipboard, history) must not stop the page.

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::{document, document_element, window};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlDialogElement, HtmlElement};
use yew::prelude::*;

mod address;
mod band;
mod bounds;
mod box_buttons;
mod boxes;
mod cards;
mod clipboard;
mod field;
mod files;
mod focus;
mod followed_file;
mod forms;
mod frame;
mod keys;
mod picture;
mod pointer;
mod scrolling;
mod second_click;
mod sheet;
mod storage;
mod viewport;
pub mod worker;
mod zoom;

pub use address::{fragment, is_published, on_fragment, page_address, set_fragment, svg_address};
pub use band::{KeptHeight, fold_line};
pub use box_buttons::has_box_button;
pub use boxes::{
    announce_boxes, is_over_picture, keep_menu_placed, on_click_beside_menu, on_press_of_plus, part_under, place_above,
    place_of_part, point_at_part,
};
pub use cards::{HiddenCard, hidden_cards, on_scroll, reveal_card, reveal_cards};
pub use clipboard::copy_text;
pub use field::{
    field_text, inserts, is_keystroke, is_pasted, on_any_scroll, put_caret, put_list, replace_text, select_text,
    set_field, set_property, show_program_line,
};
pub use files::{on_dropped_files, on_pasted_text, read_chosen_files, save_file};
pub use focus::{
    FocusPath, cycle_focus, find_lost_focus, focus_first, focus_in_table, focus_main, focus_menu, focus_next_part,
    focus_on, focus_sibling, focused, is_keyboard_focus, move_in_grid, return_focus, select_field,
};
pub use followed_file::on_followed_file;
pub use forms::{choose, chosen_number, chosen_option, is_checked, set_line, typed_line, typed_text};
pub use frame::{
    PanelSize, SizeWatch, announce_resize, close_menu, follow_stuck_height, hold_height, panel_covers_stage,
    scroll_to_top,
};
pub use keys::{is_in, key_name, on_escape_from_menu, on_find, on_presenter_key, on_shortcut};
pub use picture::{asks_for_rows, has_cards, is_tap_on_item, light_pointed_items, likely_picture_width, picture_room};
pub use pointer::{
    Press, capture, carry, closest_attribute, closest_number, is_beside, is_pointed_at, prevent_touch_scrolling,
    track_pointer, within,
};
pub use scrolling::{
    reveal_first_within, reveal_line, reveal_rightwards, reveal_within, scroll_down_to_line, scroll_to,
};
pub use second_click::{drop_next_click, drop_second_clicks};
pub use sheet::SheetEntry;
pub use storage::{all_stored, store, store_in_tab, stored, stored_in_tab, stored_keys};
pub use viewport::{Viewports, lanes_scrolled, timeline_room};
pub use zoom::on_zoom;

/// True in a page, false in a worker.
pub fn has_page() -> bool {
    web_sys::window().is_some()
}

pub fn root() -> Element {
    // Without the element nothing can be drawn; `page/boot.js` shows the panic.
    document()
        .get_element_by_id("app")
        .expect("index.html has an element #app")
}

/// Reports panics to `page/boot.js`, which shows an error page: the Wasm module cannot be used after one.
pub fn report_panics() {
    yew::set_custom_panic_hook(Box::new(|panic| {
        let text = panic.to_string();
        web_sys::console::error_1(&text.as_str().into());
        dispatch("crashpoint-panic", &[&text]);
    }));
}

/// Dispatches a custom event with texts on the window, where `page/boot.js` listens.
pub fn dispatch(event: &str, texts: &[&str]) {
    let detail = web_sys::CustomEventInit::new();
    let texts: js_sys::Array = texts.iter().map(|text| JsValue::from(*text)).collect();
    detail.set_detail(&texts);
    if let Ok(event) = web_sys::CustomEvent::new_with_event_init_dict(event, &detail) {
        let _ = window().dispatch_event(&event);
    }
}

/// Calls when the browser has stored a newer version of the page.
pub fn on_new_version(stored: Callback<()>) -> EventListener {
    EventListener::new(&window(), "crashpoint-new-version", move |_| stored.emit(()))
}

pub fn reload() {
    let _ = window().location().reload();
}

/// An attribute of `<html>`, where scripts, styles and screen readers find it.
pub fn page_attribute(name: &str) -> Option<String> {
    document_element().get_attribute(name)
}

pub fn set_page_attribute(name: &str, value: Option<&str>) {
    let html = document_element();
    let _ = match value {
        Some(value) => html.set_attribute(name, value),
        None => html.remove_attribute(name),
    };
}

/// Sets the text of the browser's tab.
pub fn set_title(title: &str) {
    document().set_title(title);
}

/// Calls back after this many milliseconds, unless the returned value is dropped before.
pub fn after(milliseconds: u32, call: impl FnOnce() + 'static) -> Timeout {
    Timeout::new(milliseconds, call)
}

/// Calls before the page is loaded again, and when it is hidden: a phone may end it without another event.
pub fn on_leave(leaves: &Callback<()>) -> [EventListener; 2] {
    ["beforeunload", "visibilitychange"].map(|event| {
        let leaves = leaves.clone();
        EventListener::new(&window(), event, move |_| leaves.emit(()))
    })
}

/// Calls when the size of the page changes.
pub fn on_resize(resized: impl Fn() + 'static) -> EventListener {
    EventListener::new(&window(), "resize", move |_| resized())
}

/// The `id` of the part with timeline, player and picture, of the element that scrolls the timeline, of the drawing over its lanes, of
/// the player, and of the open tray.
pub const RUN: &str = "run";
pub const SCROLLER: &str = "timeline-scroller";
pub const OVERLAY: &str = "timeline-overlay";
pub const PLAYER: &str = "timeline-player";
pub const TRAY: &str = "tray";
/// The `id` of the menu *+ Fault*.
pub const FAULT_KINDS: &str = "fault-kinds";

fn elements(list: &web_sys::NodeList) -> impl Iterator<Item = Element> + use<> {
    let list = list.clone();
    (0..list.length()).filter_map(move |index| list.get(index)?.dyn_into::<Element>().ok())
}

/// Puts a small panel beside an element, within the page. The style goes through the object model: style attributes are
/// forbidden by the page's policy.
pub fn place_beside(panel: &NodeRef, id: &str) {
    let (Some(panel), Some(element)) = (panel.cast::<HtmlElement>(), document().get_element_by_id(id)) else {
        return;
    };
    let element = bounds::in_window(&element);
    let page = document_element();
    let room = f64::from(page.client_width() - panel.offset_width() - 12);
    let left = (element.left() + element.width() / 2.0 + 20.0).min(room).max(12.0);
    let lowest = f64::from(page.client_height() - panel.offset_height() - 12);
    let top = (element.top() + 40.0).min(lowest).max(0.0) + window().scroll_y().unwrap_or_default();
    let _ = panel.style().set_property("left", &format!("{left}px"));
    let _ = panel.style().set_property("top", &format!("{top}px"));
}

/// Opens a dialog above everything else; the browser keeps the focus inside and closes it on Escape.
pub fn open_dialog(dialog: &NodeRef) {
    if let Some(dialog) = dialog.cast::<HtmlDialogElement>().filter(|dialog| !dialog.open()) {
        let _ = dialog.show_modal();
    }
}

/// Closes the dialog in which an event has happened.
pub fn close_dialog_around(event: &Event) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let dialog = target.and_then(|target| target.closest("dialog").ok()?);
    if let Some(dialog) = dialog.and_then(|dialog| dialog.dyn_into::<HtmlDialogElement>().ok()) {
        dialog.close();
    }
}
