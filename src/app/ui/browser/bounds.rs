//! Measures an element that the CSS property `zoom` may enlarge.
//!
//! WebKit divides the place and the size of such an element by its zoom. Other browsers give pixels of the window, as pointers do.

use gloo::utils::window;
use web_sys::{DomRect, Element};

/// Returns the bounds of an element in pixels of the window.
pub(super) fn in_window(element: &Element) -> DomRect {
    let bounds = element.get_bounding_client_rect();
    // Without a branch: the first part of the module has only the functions that Chromium calls.
    let zoom = missing_zoom(element).unwrap_or(1.0);
    bounds.set_x(bounds.x() * zoom);
    bounds.set_y(bounds.y() * zoom);
    bounds.set_width(bounds.width() * zoom);
    bounds.set_height(bounds.height() * zoom);
    bounds
}

/// Returns the zoom around an element if the browser leaves it out of the bounds. The page has no zoom within another.
fn missing_zoom(element: &Element) -> Option<f64> {
    let mut ancestors = std::iter::successors(Some(element.clone()), |inner| inner.parent_element());
    let (zoom, enlarged) = ancestors.find_map(|ancestor| Some((zoom_of(&ancestor)?, ancestor)))?;

    // In every browser the client width is without the zoom.
    let measured = enlarged.get_bounding_client_rect().width() / f64::from(enlarged.client_width());
    let is_missing = (measured - 1.0).abs() < (measured - zoom).abs();
    is_missing.then_some(zoom)
}

/// Returns the zoom that is set on this element, if it enlarges.
fn zoom_of(element: &Element) -> Option<f64> {
    let style = window().get_computed_style(element).ok()??;
    let zoom = js_sys::parse_float(&style.get_property_value("zoom").ok()?);
    (zoom > 1.0).then_some(zoom)
}
