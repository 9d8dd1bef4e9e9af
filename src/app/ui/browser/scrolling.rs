//! Scrolls an element into view within its panel, without moving the page.

use super::bounds;
use gloo::utils::document;
use web_sys::Element;
use yew::NodeRef;

/// Scrolls the panel around an element down until its lower edge is seen, but keeps its upper edge in view. The page stays.
pub fn scroll_to(selector: &str) {
    const MARGIN: f64 = 8.0;
    let element = document().query_selector(selector).ok().flatten();
    let Some((panel, element)) = element.and_then(|element| Some((element.closest(".panel").ok()??, element))) else {
        return;
    };
    let (outer, inner) = (panel.get_bounding_client_rect(), element.get_bounding_client_rect());
    let distance = (inner.bottom() - outer.bottom() + MARGIN).min(inner.top() - outer.top() - MARGIN);
    panel.set_scroll_top(panel.scroll_top() + distance.max(0.0) as i32);
}

/// Scrolls a line of the program into view within its panel.
pub fn reveal_line(panel: &NodeRef, line: u32) {
    reveal_within(panel, &format!("[data-line='{line}']"));
}

/// Shows a line of the program in the lower part of its panel, below the lines that lead to it.
pub fn scroll_down_to_line(panel: &NodeRef, line: u32) {
    const SHARE_ABOVE: f64 = 0.7;
    let Some(panel) = panel.cast::<Element>() else { return };
    let Ok(Some(row)) = panel.query_selector(&format!("[data-line='{line}']")) else {
        return;
    };
    let outer = panel.get_bounding_client_rect();
    let distance = row.get_bounding_client_rect().top() - outer.top() - outer.height() * SHARE_ABOVE;
    panel.set_scroll_top(panel.scroll_top() + distance as i32);
}

/// Scrolls the element that a selector names into view within its panel.
pub fn reveal_within(panel: &NodeRef, selector: &str) {
    reveal_first_within(panel, &[selector]);
}

/// The same for the first selector that finds an element.
pub fn reveal_first_within(panel: &NodeRef, selectors: &[&str]) {
    let Some(panel) = panel.cast::<Element>() else {
        return;
    };
    let Some(row) = selectors
        .iter()
        .find_map(|selector| panel.query_selector(selector).ok()?)
    else {
        return;
    };
    let (outer, inner) = (panel.get_bounding_client_rect(), bounds::in_window(&row));
    let above = inner.top() - outer.top();
    let below = inner.bottom() - outer.bottom();
    if above < 0.0 || below > 0.0 {
        let middle = above - outer.height() / 2.0;
        panel.set_scroll_top(panel.scroll_top() + middle as i32);
    }
    if inner.width() < outer.width() && (inner.left() < outer.left() || inner.right() > outer.right()) {
        let middle = inner.left() - outer.left() - (outer.width() - inner.width()) / 2.0;
        panel.set_scroll_left(panel.scroll_left() + middle as i32);
    }
}

/// Scrolls a pane to the right until the first element that one of the selectors finds is in view, and a little of what follows.
pub fn reveal_rightwards(pane: &NodeRef, selectors: &[&str]) {
    const BEYOND: f64 = 32.0;
    let Some(pane) = pane.cast::<Element>() else {
        return;
    };
    if let Some(element) = selectors
        .iter()
        .find_map(|selector| pane.query_selector(selector).ok()?)
    {
        let hidden = element.get_bounding_client_rect().right() - pane.get_bounding_client_rect().right();
        if hidden > 0.0 {
            pane.set_scroll_left(pane.scroll_left() + (hidden + BEYOND) as i32);
        }
    }
}
