//! The system picture on the screen: its room, and the item that is pointed at.

use super::pointer::{closest, closest_attribute};
use crate::judge::journey::ItemId;
use gloo::events::EventListener;
use gloo::utils::{document, document_element, window};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, MouseEvent};
use yew::NodeRef;

/// Padding of the sheet, for the outlines of the outer boxes.
const OUTLINE: i32 = 2;

/// Returns the width for the first drawing, before the picture can be measured: that of the window without the gutters.
pub fn likely_picture_width() -> i32 {
    let window = document_element().client_width();
    window - if window < 700 { 8 } else { 32 }
}

/// Returns the width that the picture has and, on a page that is fitted to its window, its height. Both are in pixels of its drawing: on
/// a large window that is enlarged.
pub fn picture_room(picture: &NodeRef) -> Option<(i32, Option<i32>)> {
    let picture = picture.cast::<Element>()?;
    let sheet = picture.first_element_child()?;
    let style = window().get_computed_style(&sheet.first_element_child()?).ok()??;
    let zoom = style
        .get_property_value("zoom")
        .ok()
        .map(|zoom| js_sys::parse_float(&zoom));
    let drawn = |length: f64| (length / zoom.filter(|zoom| *zoom > 0.0).unwrap_or(1.0)) as i32;
    let position = window()
        .get_computed_style(&picture)
        .ok()??
        .get_property_value("position");
    // With the scroll bar, which would otherwise change the layout that has caused it.
    let place = sheet.get_bounding_client_rect();
    let height = (position.ok()? == "absolute").then(|| drawn(place.height()));
    Some((drawn(place.width() - f64::from(2 * OUTLINE)), height)).filter(|(width, _)| *width > 0)
}

pub fn has_cards() -> bool {
    matches!(document().query_selector(".picture[data-cards]"), Ok(Some(_)))
}

/// True for a click on a table or queue.
pub fn asks_for_rows(event: &MouseEvent) -> bool {
    closest(event, "[data-relation]").is_some() && !is_tap_on_item(event)
}

/// A finger on a row only lights its item up. A mouse has done that before its click.
pub fn is_tap_on_item(event: &MouseEvent) -> bool {
    let is_touch = event
        .dyn_ref::<web_sys::PointerEvent>()
        .is_some_and(|pointer| pointer.pointer_type() == "touch");
    is_touch && closest(event, ".picture-row[data-item]").is_some()
}

/// Sets `data-lit` on all elements of the item that has the pointer or the focus, to the number of its colour.
pub fn light_pointed_items() -> Vec<EventListener> {
    let light = |event: &Event| {
        // During a drag a mouse passes over items without pointing at them.
        let pointer = event.dyn_ref::<web_sys::PointerEvent>();
        let is_dragging = pointer.is_some_and(|pointer| pointer.buttons() != 0 && pointer.pointer_type() != "touch")
            || matches!(document().query_selector(".timeline-dragging"), Ok(Some(_)));
        let items = closest_attribute(event, "data-item");
        let item = items
            .filter(|_| !is_dragging)
            .and_then(|items| items.split(' ').next()?.parse().ok());
        // Attributes with these names can always be set and removed.
        for_each("[data-lit]", &|element| drop(element.remove_attribute("data-lit")));
        if let Some(item) = item {
            let colour = ItemId(item).colour().to_string();
            for_each(&format!("[data-item~='{item}']"), &|element| {
                drop(element.set_attribute("data-lit", &colour))
            });
        }
    };
    ["pointerover", "focusin"]
        .map(|name| EventListener::new(&document(), name, light))
        .into()
}

fn for_each(selector: &str, change: &dyn Fn(Element)) {
    let Ok(found) = document().query_selector_all(selector) else {
        return;
    };
    (0..found.length())
        .filter_map(|index| found.item(index)?.dyn_into().ok())
        .for_each(change);
}
