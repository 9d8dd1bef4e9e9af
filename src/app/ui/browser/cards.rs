//! Cards that scroll: which are out of sight, and how to bring them in.

use super::{bounds, elements};
use gloo::events::EventListener;
use web_sys::{DomRect, Element};
use yew::NodeRef;

/// Room beside a card that is scrolled to, for its tag and the beginning of its arrows.
const AROUND: f64 = 12.0;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HiddenCard {
    /// Points to the edge that hides it.
    pub arrow: &'static str,
    pub index: usize,
    /// That of its crashed service, or else of its first line.
    pub name: String,
    pub has_breach: bool,
}

fn cards(sheet: &Element) -> Vec<Element> {
    let found = sheet.query_selector_all("[data-card]");
    found.iter().flat_map(elements).collect()
}

fn has(card: &Element, selector: &str) -> bool {
    matches!(card.query_selector(selector), Ok(Some(_)))
}

/// Returns a card for each edge that hides any: a harmed one, else a crashed one, else the nearest.
pub fn hidden_cards(sheet: &NodeRef) -> Vec<HiddenCard> {
    let Some(sheet) = sheet.cast::<Element>() else {
        return Vec::new();
    };
    let (cards, seen) = (cards(&sheet), sheet.get_bounding_client_rect());
    let places = Vec::from_iter(cards.iter().map(bounds::in_window));
    let beyond = |arrow: &str, card: &DomRect| match arrow {
        "←" => seen.left() - card.left(),
        "→" => card.right() - seen.right(),
        "↑" => seen.top() - card.top(),
        _ => card.bottom() - seen.bottom(),
    };

    let sign = |arrow: &'static str| {
        let distance = |index: &usize| beyond(arrow, &places[*index]) as i32;
        let hidden = (0..cards.len()).filter(|index| distance(index) > 1);
        let index = hidden.min_by_key(|index| {
            let card = &cards[*index];
            (!has(card, ".breach"), !has(card, ".tagged"), distance(index))
        })?;
        let crashed = cards[index].query_selector(".tagged text").ok()?;
        let crashed = crashed.and_then(|name| name.text_content());
        Some(HiddenCard {
            arrow,
            index,
            name: crashed.or_else(|| cards[index].get_attribute("data-card"))?,
            has_breach: has(&cards[index], ".breach"),
        })
    };
    ["←", "↑", "↓", "→"].into_iter().filter_map(sign).collect()
}

pub fn on_scroll(sheet: &NodeRef, scrolled: impl Fn() + 'static) -> Option<EventListener> {
    let sheet = sheet.cast::<Element>()?;
    Some(EventListener::new(&sheet, "scroll", move |_| scrolled()))
}

pub fn reveal_card(sheet: &NodeRef, index: usize) {
    let Some(sheet) = sheet.cast::<Element>() else { return };
    if let Some(card) = cards(&sheet).get(index) {
        scroll_until_seen(&sheet, card, AROUND);
    }
}

/// Scrolls to the first element of each selector in turn, each time no further than needed. So earlier ones stay in sight if they fit.
pub fn reveal_cards(sheet: &NodeRef, selectors: &[&str]) {
    let Some(sheet) = sheet.cast::<Element>() else { return };
    for selector in selectors {
        let Ok(Some(element)) = sheet.query_selector(selector) else {
            continue;
        };
        if let Ok(Some(card)) = element.closest("[data-card]") {
            scroll_until_seen(&sheet, &card, AROUND);
        }
        // The card can be larger than the sheet.
        scroll_until_seen(&sheet, &element, 0.0);
    }
}

fn scroll_until_seen(sheet: &Element, element: &Element, around: f64) {
    let (outer, inner) = (sheet.get_bounding_client_rect(), bounds::in_window(element));
    let distance = |start: f64, length: f64, seen: i32| {
        let past_end = start + length + around - f64::from(seen);
        past_end.max(0.0).min(start - around) as i32
    };
    let sideways = distance(inner.left() - outer.left(), inner.width(), sheet.client_width());
    let down = distance(inner.top() - outer.top(), inner.height(), sheet.client_height());
    sheet.set_scroll_left(sheet.scroll_left() + sideways);
    sheet.set_scroll_top(sheet.scroll_top() + down);
}
