//! Everything the page asks of the browser: address, clipboard, storage, focus, scrolling, timers, pointers.
//!
//! No other module calls the browser's interfaces. Whatever a browser may refuse (storage, clipboard, history) is done as far as
//! possible and never stops the page.

use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Timeout;
use gloo::utils::{document, document_element, window};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Element, HtmlDialogElement, HtmlDocument, HtmlElement, HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement,
    SvgElement,
};
use yew::prelude::*;

mod field;
mod files;
mod viewport;
pub mod worker;
mod zoom;

pub use field::{
    field_text, inserts, key_name, on_any_scroll, on_find, put_list, replace_text, select_text, set_property,
};
pub use files::{on_dropped_files, on_pasted_text, read_chosen_files, save_file};
pub use viewport::{Viewport, Viewports, on_scroll, timeline_room};
pub use zoom::on_zoom;

// --- Start and end ------------------------------------------------------------------------------------------------

/// Whether this runs in a page; else it is in a worker.
pub fn has_page() -> bool {
    web_sys::window().is_some()
}

pub fn root() -> Element {
    // index.html is part of the program: without the element there is nothing to draw on, and boot.js says so.
    document()
        .get_element_by_id("app")
        .expect("index.html has an element #app")
}

/// Tells `page/boot.js` about a panic; it shows a page with a way on, as this program must not run any more.
pub fn report_panics() {
    yew::set_custom_panic_hook(Box::new(|panic| {
        let text = panic.to_string();
        web_sys::console::error_1(&text.as_str().into());
        tell_boot("crashpoint-panic", &[&text]);
    }));
}

/// Sends an event with texts to `page/boot.js`.
pub fn tell_boot(event: &str, texts: &[&str]) {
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

// --- Storage ------------------------------------------------------------------------------------------------------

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

pub fn stored(key: &str) -> Option<String> {
    window().local_storage().ok()??.get_item(key).ok()?
}

/// The keys with this beginning, without the beginning.
pub fn stored_keys(prefix: &str) -> Vec<String> {
    let Ok(Some(storage)) = window().local_storage() else {
        return Vec::new();
    };
    let keys = (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok().flatten());
    keys.filter_map(|key| Some(key.strip_prefix(prefix)?.to_owned()))
        .collect()
}

/// Everything that is stored under keys with this beginning, without the beginning.
pub fn all_stored(prefix: &str) -> Vec<(String, String)> {
    let keys = stored_keys(prefix).into_iter();
    keys.filter_map(|key| {
        let value = stored(&format!("{prefix}{key}"))?;
        Some((key, value))
    })
    .collect()
}

/// Stores a value for the next visit, or removes it. Returns false if the storage is full or forbidden.
pub fn store(key: &str, value: Option<&str>) -> bool {
    let Ok(Some(storage)) = window().local_storage() else {
        return false;
    };
    let stored = match value {
        Some(value) => storage.set_item(key, value),
        None => storage.remove_item(key),
    };
    stored.is_ok()
}

/// The text of the browser's tab.
pub fn set_title(title: &str) {
    document().set_title(title);
}

// --- Address ------------------------------------------------------------------------------------------------------

/// The fragment of the address, with `#`.
pub fn fragment() -> String {
    window().location().hash().unwrap_or_default()
}

/// Calls with the new fragment when the reader changes the address or goes back.
pub fn on_fragment(changed: Callback<String>) -> EventListener {
    EventListener::new(&window(), "hashchange", move |_| changed.emit(fragment()))
}

/// Changes the address; `push` makes an entry of its own, so that Back returns to the one before.
pub fn set_fragment(fragment: &str, push: bool) {
    let Ok(history) = window().history() else {
        return;
    };
    let address = format!("#{fragment}");
    // Browsers limit how often this may be called; the next change tries again.
    let _ = if push {
        history.push_state_with_url(&JsValue::NULL, "", Some(&address))
    } else {
        history.replace_state_with_url(&JsValue::NULL, "", Some(&address))
    };
}

/// The page's address without query and fragment: the public one if the page was built with it (`make dist URL=…`).
pub fn page_address() -> String {
    let published = page_attribute("data-published").filter(|address| !address.is_empty());
    published.unwrap_or_else(|| {
        let address = window().location().href().unwrap_or_default();
        address
            .split(['?', '#'])
            .next()
            .unwrap_or_default()
            .trim_end_matches("index.html")
            .to_owned()
    })
}

/// True for a page that `make dist` has built.
pub fn is_published() -> bool {
    page_attribute("data-published").is_some()
}

/// An SVG file as the address of an image. The page's policy allows these, and forbids addresses of blobs.
pub fn svg_address(svg: &str) -> String {
    format!("data:image/svg+xml,{}", String::from(js_sys::encode_uri_component(svg)))
}

/// Puts a text on the clipboard and says whether that went well.
pub fn copy_text(text: String, done: Callback<bool>) {
    let navigator = window().navigator();
    // Absent on pages that are neither https nor local, whatever the type says.
    let offered = js_sys::Reflect::get(&navigator, &"clipboard".into()).is_ok_and(|value| !value.is_undefined());
    if !offered {
        done.emit(copy_selected(&text));
        return;
    }
    let copied = navigator.clipboard().write_text(&text);
    wasm_bindgen_futures::spawn_local(async move {
        let copied = wasm_bindgen_futures::JsFuture::from(copied).await.is_ok();
        done.emit(copied || copy_selected(&text));
    });
}

/// The old way: a text field for a moment, selected, copied.
fn copy_selected(text: &str) -> bool {
    let copy = || -> Result<bool, JsValue> {
        let field: HtmlTextAreaElement = document().create_element("textarea")?.unchecked_into();
        field.set_value(text);
        field.set_attribute("class", "off-screen")?;
        gloo::utils::body().append_child(&field)?;
        field.select();
        let copied = document().unchecked_into::<HtmlDocument>().exec_command("copy");
        field.remove();
        copied
    };
    copy().unwrap_or(false)
}

// --- Time ---------------------------------------------------------------------------------------------------------

/// Calls back after this many milliseconds, unless the returned value is dropped before.
pub fn after(milliseconds: u32, call: impl FnOnce() + 'static) -> Timeout {
    Timeout::new(milliseconds, call)
}

// --- Keys ---------------------------------------------------------------------------------------------------------

/// Listens for keys anywhere but in fields and dialogs, which have their own. `pressed` gets "+", "Ctrl+Z" or "Ctrl+Shift+Z", where
/// Ctrl stands for the Mac's command key, too; it returns whether the page has handled it.
pub fn on_shortcut(pressed: impl Fn(&str) -> bool + 'static) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window(), "keydown", options, move |event| {
        let Some(key) = event.dyn_ref::<KeyboardEvent>() else {
            return;
        };
        let has_ctrl = key.ctrl_key() || key.meta_key();
        let fields = if has_ctrl {
            "textarea"
        } else {
            "textarea, input, select, dialog"
        };
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let in_field = target.is_some_and(|target| target.closest(fields).is_ok_and(|field| field.is_some()));
        if in_field || key.alt_key() {
            return;
        }
        let (name, upper) = (key.key(), key.key().to_uppercase());
        let shift = if name == upper { "Shift+" } else { "" };
        if pressed(&if has_ctrl { format!("Ctrl+{shift}{upper}") } else { name }) {
            key.prevent_default();
        }
    })
}

/// Moves the focus to the next (or previous) element within the parent of the one that heard the key.
pub fn focus_sibling(event: &KeyboardEvent, next: bool) {
    let Some(element) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else {
        return;
    };
    let sibling = if next {
        element.next_element_sibling()
    } else {
        element.previous_element_sibling()
    };
    if let Some(sibling) = sibling {
        focus(&sibling);
    }
}

/// Moves the focus from a button in a table's cell to the one in the next cell that has one: to the right or left, else down
/// or up in the same column.
pub fn focus_in_table(event: &KeyboardEvent, right: i32, down: i32) {
    let button = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let Some(mut cell) = button.and_then(|button| button.closest("td").ok().flatten()) else {
        return;
    };
    loop {
        let next = match (right, down) {
            (1.., _) => cell.next_element_sibling(),
            (..=-1, _) => cell.previous_element_sibling(),
            (_, down) => beside(&cell, down > 0),
        };
        let Some(next) = next else { return };
        if let Ok(Some(button)) = next.query_selector("button") {
            return focus(&button);
        }
        cell = next;
    }
}

/// The cell below or above.
fn beside(cell: &Element, below: bool) -> Option<Element> {
    let row = cell.parent_element()?;
    let row = if below {
        row.next_element_sibling()
    } else {
        row.previous_element_sibling()
    };
    let mut place = cell.previous_element_sibling();
    let mut beside = row?.first_element_child()?;
    while let Some(before) = place {
        beside = beside.next_element_sibling()?;
        place = before.previous_element_sibling();
    }
    Some(beside)
}

/// Whether the key was pressed in an element that the selector names.
pub fn is_in(event: &KeyboardEvent, selector: &str) -> bool {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    element.is_some_and(|element| element.matches(selector).unwrap_or(false))
}

/// Moves the focus with the arrow keys among the elements of a grid that the selector finds: to the next one in this direction, and
/// to the nearest if there are several. In a field, left and right move the caret.
pub fn move_in_grid(event: &KeyboardEvent, grid: &str, selector: &str) {
    let (right, down) = match event.key().as_str() {
        "ArrowDown" => (0, 1),
        "ArrowUp" => (0, -1),
        "ArrowRight" if !is_in(event, "input") => (1, 0),
        "ArrowLeft" if !is_in(event, "input") => (-1, 0),
        _ => return,
    };
    let from = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let Some((from, grid)) = from.and_then(|from| Some((from.clone(), from.closest(grid).ok()??))) else {
        return;
    };
    event.prevent_default();
    let Ok(found) = grid.query_selector_all(selector) else {
        return;
    };
    let start = from.get_bounding_client_rect();
    let found = (0..found.length()).filter_map(|index| found.get(index)?.dyn_into::<Element>().ok());
    let distances = found.filter_map(|element| {
        let place = element.get_bounding_client_rect();
        let (x, y) = (place.left() - start.left(), place.top() - start.top());
        let (ahead, beside) = match right {
            0 => (y * f64::from(down), x.abs()),
            _ => (x * f64::from(right), y.abs()),
        };
        // Cards of one row begin at the same height; a hidden one has no size.
        let is_there = ahead > 1.0 && place.width() > 0.0 && (right == 0 || beside < 1.0);
        is_there.then_some((element, (ahead, beside)))
    });
    let nearest = distances.min_by(|(_, one), (_, other)| one.0.total_cmp(&other.0).then(one.1.total_cmp(&other.1)));
    if let Some((element, _)) = nearest {
        focus(&element);
    }
}

fn focus(element: &Element) {
    let _ = match element.dyn_ref::<SvgElement>() {
        Some(drawing) => drawing.focus(),
        None => element.unchecked_ref::<HtmlElement>().focus(),
    };
}

/// Moves the focus into a menu: to the first entry that is chosen, or the first control if none is.
pub fn focus_menu(menu: &NodeRef) {
    let Some(menu) = menu.cast::<Element>() else {
        return;
    };
    let find = |selector| menu.query_selector(selector).ok().flatten();
    if let Some(entry) = find("[aria-pressed='true']").or_else(|| find("button")) {
        focus(&entry);
    }
}

/// Handles Tab in a menu: after the last button comes the first one.
pub fn cycle_focus(menu: &NodeRef, tab: &KeyboardEvent) {
    let Some(buttons) = menu
        .cast::<Element>()
        .and_then(|menu| menu.query_selector_all("button").ok())
    else {
        return;
    };
    let (first, last) = (elements(&buttons).next(), elements(&buttons).last());
    let (end, next) = if tab.shift_key() { (first, last) } else { (last, first) };
    if let Some(next) = next.filter(|_| focused() == end) {
        tab.prevent_default();
        focus(&next);
    }
}

/// Moves the focus to an element.
pub fn focus_on(element: &NodeRef) {
    if let Some(element) = element.cast::<Element>() {
        focus(&element);
    }
}

/// Moves the focus into a field and selects its text.
pub fn select_field(field: &NodeRef) {
    if let Some(field) = field.cast::<HtmlInputElement>() {
        focus(&field);
        field.select();
    }
}

/// Moves the focus to the first element that one of the selectors finds.
pub fn focus_first(selectors: &[String]) {
    let mut found = selectors
        .iter()
        .filter_map(|selector| document().query_selector(selector).ok()?);
    if let Some(element) = found.next() {
        focus(&element);
    }
}

/// Calls when the size of the page changes.
pub fn on_resize(resized: impl Fn() + 'static) -> EventListener {
    EventListener::new(&window(), "resize", move |_| resized())
}

// --- Places -------------------------------------------------------------------------------------------------------

/// The `id` of the element that scrolls the timeline sideways, and of the drawing over its lanes.
pub const SCROLLER: &str = "timeline-scroller";
pub const OVERLAY: &str = "timeline-overlay";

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

fn elements(list: &web_sys::NodeList) -> impl Iterator<Item = Element> + use<> {
    let list = list.clone();
    (0..list.length()).filter_map(move |index| list.get(index)?.dyn_into::<Element>().ok())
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

/// Keeps an element as high as it is, whatever its content does, until it is released.
pub fn hold_height(id: &str, hold: bool) {
    let Some(element) = document()
        .get_element_by_id(id)
        .and_then(|element| element.dyn_into::<HtmlElement>().ok())
    else {
        return;
    };
    let height = match hold {
        true => format!("{}px", element.offset_height()),
        false => String::new(),
    };
    // Without a style the browser's own height applies; setting one cannot fail.
    let _ = element.style().set_property("height", &height);
}

/// Puts a small panel beside an element, within the page. The style goes through the object model: style attributes are
/// forbidden by the page's policy.
pub fn place_beside(panel: &NodeRef, id: &str) {
    let (Some(panel), Some(element)) = (panel.cast::<HtmlElement>(), document().get_element_by_id(id)) else {
        return;
    };
    let element = element.get_bounding_client_rect();
    let page = document_element();
    let room = f64::from(page.client_width() - panel.offset_width() - 12);
    let left = (element.left() + element.width() / 2.0 + 20.0).min(room).max(12.0);
    let top = element.top() + window().scroll_y().unwrap_or_default() + 40.0;
    let _ = panel.style().set_property("left", &format!("{left}px"));
    let _ = panel.style().set_property("top", &format!("{top}px"));
}

/// Scrolls until the lower edge of an element is seen, if it is below the window.
pub fn scroll_to(selector: &str) {
    let is_below =
        |element: &Element| element.get_bounding_client_rect().bottom() > f64::from(document_element().client_height());
    if let Some(element) = document().query_selector(selector).ok().flatten().filter(is_below) {
        element.scroll_into_view_with_bool(false);
    }
}

/// Scrolls a line of the program into view within its panel.
pub fn reveal_line(panel: &NodeRef, line: u32) {
    reveal_within(panel, &format!("[data-line='{line}']"));
}

/// Scrolls the element that a selector names into view within its panel.
pub fn reveal_within(panel: &NodeRef, selector: &str) {
    let Some(panel) = panel.cast::<Element>() else {
        return;
    };
    let Ok(Some(row)) = panel.query_selector(selector) else {
        return;
    };
    let (outer, inner) = (panel.get_bounding_client_rect(), row.get_bounding_client_rect());
    let above = inner.top() - outer.top();
    let below = inner.bottom() - outer.bottom();
    if above < 0.0 || below > 0.0 {
        let middle = above - outer.height() / 2.0;
        panel.set_scroll_top(panel.scroll_top() + middle as i32);
    }
}

// --- Elements -----------------------------------------------------------------------------------------------------

/// Opens a dialog above everything else; the browser keeps the focus inside and closes it on Escape. Returns the element that had
/// the focus.
pub fn open_dialog(dialog: &NodeRef) {
    if let Some(dialog) = dialog.cast::<HtmlDialogElement>().filter(|dialog| !dialog.open()) {
        let _ = dialog.show_modal();
    }
}

/// The element that has the focus.
pub fn focused() -> Option<Element> {
    document().active_element()
}

/// Returns the focus to the element that had it before a dialog. The browser does this only if the dialog was closed before it was
/// removed. A focus that is somewhere else already stays there.
pub fn return_focus(element: Option<Element>) {
    if !is_focus_lost() {
        return;
    }
    match element.filter(|element| element.is_connected() && element.tag_name() != "BODY") {
        Some(element) => focus(&element),
        None => focus_main(),
    }
}

/// A marker on the timeline: the first thing to use on this page.
const MARKER: &str = ".markers [role=slider]";

/// Puts the focus on the first marker or, without one, on the first crash point.
pub fn focus_main() {
    focus_first(&[MARKER, ".cell[tabindex='0']", ".stage button:enabled"].map(str::to_owned));
}

/// Focusable elements except text fields: on a phone they open the keyboard.
const FOCUSABLE: &str = "button:enabled, a[href], summary, select:enabled, [role=slider]";

/// The element that has the focus and those around it, from the inside out.
pub struct FocusPath(Vec<Element>);

impl FocusPath {
    pub fn now() -> FocusPath {
        FocusPath(std::iter::successors(focused(), |element| element.parent_element()).collect())
    }

    /// If the element is gone or cannot be used any more, gives the focus to the nearest one that can.
    pub fn keep(&self) {
        let has_tag = |element: &Element, tag| element.tag_name() == tag;
        let is_disabled = |element: &Element| element.matches(":disabled").unwrap_or(false);
        if let Some(dialog) = self.0.iter().find(|element| has_tag(element, "DIALOG")) {
            // A dialog returns the focus by itself, but a slow redraw can remove that element afterwards.
            if !dialog.is_connected() {
                after(0, || return_focus(None)).forget();
            }
            return;
        }
        if self.0.first().is_none_or(|lost| has_tag(lost, "BODY")) {
            return;
        }
        if is_focus_lost() || focused().is_some_and(|element| is_disabled(&element)) {
            let around = self.0.iter().skip(1).filter(|element| element.is_connected());
            if let Some(next) = around.filter_map(|around| first_focusable(around, FOCUSABLE)).next() {
                focus(&next);
            }
        }
    }
}

/// The first visible element that the selector finds inside.
fn first_focusable(inside: &Element, selector: &str) -> Option<Element> {
    let found = inside.query_selector_all(selector).ok()?;
    let elements = (0..found.length()).filter_map(|index| found.get(index)?.dyn_into::<Element>().ok());
    elements
        .into_iter()
        .find(|element| element.get_bounding_client_rect().width() > 1.0)
}

/// The parts of the page that F6 goes through, and in each what takes the focus first.
const PARTS: [(&str, &str); 5] = [
    (".header", FOCUSABLE),
    (".verdict", FOCUSABLE),
    (
        ".stage",
        ".markers [role=slider], .stage:not(:has(.marker)) .cell[tabindex='0']",
    ),
    (".panel-program", "textarea"),
    (".tabs", "[aria-pressed=true]"),
];

/// F6 goes to the next part of the page, with Shift to the one before, as in most programs with several panes.
pub fn on_next_part() -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window(), "keydown", options, move |event| {
        let Some(key) = event.dyn_ref::<KeyboardEvent>().filter(|key| key.key() == "F6") else {
            return;
        };
        key.prevent_default();
        let is_there =
            |(part, _): &(&str, &str)| focused().is_some_and(|element| matches!(element.closest(part), Ok(Some(_))));
        let own = PARTS.iter().position(is_there);
        let count = PARTS.len();
        let step = if key.shift_key() { count - 1 } else { 1 };
        let mut next = own.unwrap_or(if key.shift_key() { 0 } else { count - 1 });
        for _ in 0..count {
            next = (next + step) % count;
            let (part, first) = PARTS[next]; // the remainder is an index
            let part = document().query_selector(part).ok().flatten();
            let target =
                part.and_then(|part| first_focusable(&part, first).or_else(|| first_focusable(&part, FOCUSABLE)));
            if let Some(target) = target {
                return focus(&target);
            }
        }
    })
}

/// Moves the focus to the first element that the selector finds, if what had the focus was removed or hidden.
pub fn find_lost_focus(selector: &str) {
    if is_focus_lost() {
        focus_first(&[selector.to_owned()]);
    }
}

fn is_focus_lost() -> bool {
    let is_gone = |focused: Element| focused.tag_name() == "BODY" || focused.get_bounding_client_rect().width() == 0.0;
    document().active_element().is_none_or(is_gone)
}

/// The event hit the element itself and nothing inside it: of a dialog, the space around its content.
pub fn hit_itself(event: &MouseEvent) -> bool {
    event.target().is_some() && event.target() == event.current_target()
}

/// The text of a text area after an input.
pub fn typed_text(event: &InputEvent) -> String {
    event.target_unchecked_into::<HtmlTextAreaElement>().value()
}

/// Whether an input put a copied text into the field.
pub fn is_pasted(event: &InputEvent) -> bool {
    event.input_type() == "insertFromPaste"
}

/// The text of a one-line field after an input.
pub fn typed_line(event: &Event) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}

/// The value of a range input.
pub fn chosen_number(event: &InputEvent) -> i32 {
    // Ranges hold whole numbers of the size of a timeline.
    event.target_unchecked_into::<HtmlInputElement>().value_as_number() as i32
}

/// The line (from 1) of the caret in the field that heard the event.
pub fn caret_line(event: &web_sys::Event) -> Option<u32> {
    let field = event.target()?.dyn_into::<HtmlTextAreaElement>().ok()?;
    let caret = field.selection_start().ok()??;
    // The browser counts a text in UTF-16.
    let before = field
        .value()
        .encode_utf16()
        .take(caret as usize)
        .filter(|unit| *unit == u16::from(b'\n'))
        .count();
    u32::try_from(before + 1).ok()
}

/// Puts the caret of the program's field at the beginning of a line (from 1), if the field has the focus.
pub fn put_caret(line: u32) {
    let focused = document().active_element();
    let Some(field) = focused.and_then(|element| element.dyn_into::<HtmlTextAreaElement>().ok()) else {
        return;
    };
    let text = field.value();
    let before = text.split_inclusive('\n').take((line as usize).saturating_sub(1));
    let units: usize = before.map(|line| line.encode_utf16().count()).sum();
    let place = u32::try_from(units).unwrap_or(u32::MAX);
    let _ = field.set_selection_range(place, place);
}

/// The value of the option that was chosen.
pub fn chosen_option(event: &Event) -> String {
    event.target_unchecked_into::<HtmlSelectElement>().value()
}

/// Whether a check box is checked after a change.
pub fn is_checked(event: &Event) -> bool {
    event.target_unchecked_into::<HtmlInputElement>().checked()
}

/// How far right in an element a pointer is: 0 at its left end, 1 at its right.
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

/// Makes the option of that value the chosen one.
pub fn choose(select: &NodeRef, value: &str) {
    if let Some(select) = select.cast::<HtmlSelectElement>() {
        select.set_value(value);
    }
}
