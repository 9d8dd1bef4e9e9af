//! The boxes of the picture on the screen: which one is under the pointer, and the place of its menu.

use super::pointer::{carry, closest, closest_attribute};
use super::{after, bounds, elements};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::{document, document_element, window};
use wasm_bindgen::JsCast;
use web_sys::{DomRect, Element, HtmlElement, MouseEvent, PointerEvent};
use yew::{Callback, NodeRef};

/// Between the menu and what it must not cover.
const GAP: f64 = 8.0;
/// A narrower window has the menu as a sheet over its whole width (`small.css`).
const SHEET_BELOW: f64 = 700.0;
/// A menu with less room than this covers a part of the picture instead.
const HEIGHT_MIN: f64 = 200.0;
const PICTURE_DRAWN: &str = "crashpoint-picture-drawn";

fn find(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok()?
}

fn contains(place: &DomRect, event: &MouseEvent) -> bool {
    (place.left()..=place.right()).contains(&f64::from(event.client_x()))
        && (place.top()..=place.bottom()).contains(&f64::from(event.client_y()))
}

/// True if the pointer is over a picture whose boxes have menus.
pub fn is_over_picture(event: &MouseEvent) -> bool {
    find(".picture-with-menus").is_some_and(|picture| contains(&picture.get_bounding_client_rect(), event))
}

/// Returns the key of the smallest box under the pointer. The boxes take no events, so that the items in them do.
pub fn part_under(event: &MouseEvent) -> Option<String> {
    let boxes = document().query_selector_all(".picture-part").ok()?;
    let places = elements(&boxes).map(|element| (bounds::in_window(&element), element));
    let (_, smallest) = places
        .filter(|(place, _)| contains(place, event))
        .min_by_key(|(place, _)| (place.width() * place.height()) as i64)?;
    smallest.get_attribute("data-part").filter(|_| is_over_picture(event))
}

/// A name can have characters that a selector would have to escape.
fn box_of(key: &str) -> Option<Element> {
    let found = document().query_selector_all(".picture-part").ok()?;
    elements(&found).find(|element| element.get_attribute("data-part").as_deref() == Some(key))
}

/// Left, top, width and height of the box of a part, in the window.
pub fn place_of_part(key: &str) -> Option<[i32; 4]> {
    let place = bounds::in_window(&box_of(key)?.first_element_child()?);
    Some([place.left(), place.top(), place.width(), place.height()].map(|pixels| pixels as i32))
}

/// Calls with the key of the part or input whose "+" is pressed.
pub fn on_press_of_plus(pressed: impl Fn(&PointerEvent, String) + 'static) -> EventListener {
    EventListener::new(&document(), "pointerdown", move |event| {
        let down = event
            .dyn_ref::<PointerEvent>()
            .filter(|down| down.button() == 0 && down.is_primary());
        let key = closest(event, ".picture-plus").and_then(|_| closest_attribute(event, "data-part"));
        if let Some((down, key)) = down.zip(key) {
            pressed(down, key);
        }
    })
}

/// Puts a hint above a place of the window, clear of a finger, and within the window.
pub fn place_above(hint: &NodeRef, (x, y): (i32, i32)) {
    let Some(element) = hint.cast::<HtmlElement>() else {
        return;
    };
    let size = element.get_bounding_client_rect();
    let rightmost = f64::from(document_element().client_width()) - size.width() - GAP;
    let left = (f64::from(x) - size.width() / 2.0).min(rightmost).max(GAP);
    carry(hint, Some((left, f64::from(y) - size.height() - 3.0 * GAP)));
}

/// Sets `data-pointed` on one box, or on none.
pub fn point_at_part(key: Option<&str>) {
    let (before, now) = (find(".picture-part[data-pointed]"), key.and_then(box_of));
    if before != now {
        // An attribute with this name can always be set and removed.
        let _ = before.map(|element| element.remove_attribute("data-pointed"));
        let _ = now.map(|element| element.set_attribute("data-pointed", ""));
    }
}

/// Places the menu now, and again whenever the window or the picture changes.
pub fn keep_menu_placed(menu: &NodeRef, part: Option<String>) -> Vec<EventListener> {
    let place = {
        let menu = menu.clone();
        move || place_menu(&menu, part.as_deref())
    };
    place();
    let listen = |event: &'static str| {
        let place = place.clone();
        EventListener::new_with_options(
            &window(),
            event,
            EventListenerOptions::run_in_capture_phase(),
            move |_| place(),
        )
    };
    ["resize", "scroll", PICTURE_DRAWN].map(listen).into()
}

/// Lets an open menu give way to its box.
pub fn announce_boxes() {
    super::dispatch(PICTURE_DRAWN, &[]);
}

/// The menu stands beside its box, in the picture, and reaches upwards only as far as its height requires. Without room beside the box,
/// it begins below the result and ends above all boxes.
fn place_menu(menu: &NodeRef, part: Option<&str>) {
    let Some(menu) = menu.cast::<HtmlElement>() else { return };
    let page = document_element();
    let (width, height) = (f64::from(page.client_width()), f64::from(page.client_height()));
    let place_of = |selector| find(selector).map(|element| element.get_bounding_client_rect());
    let result = place_of(".verdict").map_or(0.0, |result| result.bottom().max(0.0));
    let part_box = part.and_then(box_of).map(|element| bounds::in_window(&element));

    let is_sheet = width < SHEET_BELOW;
    let menu_width = menu.get_bounding_client_rect().width();
    let left = match &part_box {
        _ if is_sheet => None,
        Some(part_box) => left_beside(&menu, part_box, part, width),
        None => Some(width - menu_width - 2.0 * GAP),
    };

    let mut top = result + if is_sheet { 0.0 } else { GAP / 2.0 };
    let mut bottom = height - GAP;
    let mut wanted_top = None;
    match (left, &part_box) {
        (Some(_), Some(part_box)) => {
            let picture = place_of(".picture-place").map_or(bottom, |picture| picture.bottom() - GAP / 2.0);
            bottom = bottom.min(picture.max(top + HEIGHT_MIN));
            wanted_top = Some(part_box.top().max(top));
        }
        (Some(_), None) => {}
        (None, _) => {
            let limits = [top_of_boxes(), part_box.as_ref().map(|part_box| part_box.top())];
            match limits.into_iter().flatten().find(|limit| limit - top >= HEIGHT_MIN) {
                Some(limit) => bottom = bottom.min(limit),
                None => top = part_box.map_or(top, |part_box| top.max(part_box.bottom()).min(bottom - HEIGHT_MIN)),
            }
        }
    }
    let wanted_top = wanted_top.unwrap_or(top);
    let centred = ((width - menu_width) / 2.0).max(0.0);
    let _ = menu.set_attribute("data-beside", part.unwrap_or_default());
    // The page's policy forbids style attributes, but not the object model.
    for (property, pixels) in [
        ("left", left.unwrap_or(centred)),
        ("top", wanted_top),
        ("--room-below", bottom - wanted_top),
        ("max-height", bottom - top),
    ] {
        let _ = menu.style().set_property(property, &format!("{}px", pixels as i32));
    }
}

/// The left edge of a menu beside its box, on the side where it covers less of the other boxes. `None` if neither side has room.
fn left_beside(menu: &HtmlElement, part_box: &DomRect, part: Option<&str>, window_width: f64) -> Option<f64> {
    let now = menu.get_bounding_client_rect();
    let rightmost = window_width - GAP - now.width();
    let is_free = |left: &f64| {
        let is_beside = left + now.width() <= part_box.left() || *left >= part_box.right();
        is_beside && (GAP..=rightmost).contains(left)
    };
    // It stays where it is if it can: the pointer may be in it.
    if menu.get_attribute("data-beside").as_deref() == part && is_free(&now.left()) {
        return Some(now.left());
    }

    let boxes = places_of_boxes();
    let covered_width = |left: &f64| {
        let covered = |other: &DomRect| (other.right().min(left + now.width()) - other.left().max(*left)).max(0.0);
        boxes.iter().map(covered).sum::<f64>() as i64
    };
    let sides = [
        (part_box.right() + GAP).min(rightmost),
        (part_box.left() - GAP - now.width()).max(GAP),
    ];
    sides.into_iter().filter(is_free).min_by_key(covered_width)
}

fn places_of_boxes() -> Vec<DomRect> {
    let Ok(boxes) = document().query_selector_all(".picture-part") else {
        return Vec::new();
    };
    elements(&boxes).map(|element| bounds::in_window(&element)).collect()
}

/// The upper edge of the highest box, as far as it is in sight.
fn top_of_boxes() -> Option<f64> {
    let picture = find(".picture-place")?.get_bounding_client_rect();
    let highest = places_of_boxes().iter().map(|place| place.top()).reduce(f64::min)?;
    Some(highest.max(picture.top()))
}

/// Calls after a click that is neither in the menu nor opens another one. What was clicked acts first.
pub fn on_click_beside_menu(close: Callback<()>) -> EventListener {
    let listen = move |event: &web_sys::Event| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let is_within =
            target.is_some_and(|target| matches!(target.closest(".box-menu, [data-opens-menu]"), Ok(Some(_))));
        let is_on_box = event.dyn_ref::<MouseEvent>().and_then(part_under).is_some();
        if !is_within && !is_on_box {
            let close = close.clone();
            after(0, move || close.emit(())).forget();
        }
    };
    let options = EventListenerOptions::run_in_capture_phase();
    EventListener::new_with_options(&document(), "click", options, listen)
}
