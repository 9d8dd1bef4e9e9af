//! The timeline on the screen: the place under a pointer, and the part that is seen.
//!
//! To ask a browser for a place right after a change makes it lay the page out at once. So a place is measured when the pointer
//! comes down and kept until it is released: in between the timeline only scrolls.
//!
//! On a large window the timeline is drawn enlarged. All lengths here are those of the drawing, before that.

use super::{OVERLAY, PLAYER, RUN, SCROLLER, bounds, page_attribute, set_page_attribute};
use gloo::events::EventListener;
use gloo::utils::{document, document_element, window};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, PointerEvent};

/// The timeline as measured.
struct Viewport {
    scroller: Element,
    /// The drawing's left end on the screen if nothing were scrolled, and its top.
    left: f64,
    top: Cell<f64>,
    /// Top and bottom of what is seen, if the lanes scroll.
    edges: Option<(f64, f64)>,
    /// Pixels of the screen for one of the drawing.
    enlarged: f64,
    /// Scroll offset.
    scrolled: Rc<Cell<i32>>,
    /// Width of the visible part.
    seen: i32,
}

/// The room for the timeline: its width, the height that the window has for it and the picture, the height that the picture asks for,
/// and whether the page is narrow. An embedded page is as high as its content, so its window gives no height.
pub fn timeline_room() -> (i32, Option<(i32, i32)>, bool) {
    const NARROW: i32 = 700; // as in the stylesheets
    /// The picture makes room for a longer caption: the timeline must not change its height from one moment to the next.
    const PLAYER_HEIGHT: i32 = 50;
    let is_narrow = window().inner_width().ok().and_then(|width| width.as_f64()) < Some(f64::from(NARROW));
    let Some(viewport) = Viewport::measured() else {
        return (document_element().client_width(), None, is_narrow);
    };
    let heights = || {
        let run = document().get_element_by_id(RUN)?;
        let hidden = |element: Element| element.scroll_height() - element.client_height();
        let seen = run.client_height() - hidden(document_element()) - hidden(run.parent_element()?);
        let picture = run
            .query_selector("[data-height]")
            .ok()??
            .get_attribute("data-height")?;
        Some((
            (f64::from(seen) / viewport.enlarged) as i32 - PLAYER_HEIGHT,
            picture.parse().ok()?,
        ))
    };
    let heights = heights().filter(|_| page_attribute("data-embed").is_none());
    (viewport.seen, heights, is_narrow)
}

/// The distance by which the lanes are scrolled down.
pub fn lanes_scrolled() -> i32 {
    Viewport::measured().map_or(0, |viewport| viewport.scrolled_down())
}

impl Viewport {
    /// Measures the timeline; none on a page without one.
    fn measured() -> Option<Viewport> {
        let scroller = document().get_element_by_id(SCROLLER)?;
        let overlay = document().get_element_by_id(OVERLAY)?;
        let (outer, inner) = (scroller.get_bounding_client_rect(), bounds::in_window(&overlay));
        let width: Option<f64> = overlay.get_attribute("width").and_then(|width| width.parse().ok());
        let enlarged = width.map_or(1.0, |width| inner.width() / width).max(0.1);
        let scrolled = scroller.scroll_left();
        let left = inner.left() + f64::from(scrolled);
        // A scroll bar at the right comes and goes with the height of the lanes, and covers only their margin.
        let seen = (outer.width() + outer.left() - left) / enlarged;
        Some(Viewport {
            left,
            top: Cell::new(inner.top()),
            edges: (scroller.scroll_height() > scroller.client_height() + 1)
                .then(|| (outer.top(), outer.bottom() - 1.0)),
            enlarged,
            // A length that is enlarged and reduced again may lack a fraction.
            seen: (seen + 0.01) as i32,
            scrolled: Rc::new(Cell::new(scrolled)),
            scroller,
        })
    }

    /// Sets the style of the heights of scroller and player, given the present ones. With an empty style the content decides.
    fn set_height(&self, height: fn(f64) -> String) {
        let player = document().get_element_by_id(PLAYER);
        for element in player
            .iter()
            .chain([&self.scroller])
            .filter_map(|element| element.dyn_ref::<HtmlElement>())
        {
            // Setting a style cannot fail.
            let _ = element
                .style()
                .set_property("height", &height(element.get_bounding_client_rect().height()));
        }
    }

    /// Distance of a pointer from the left end and the top of the timeline's drawing. Lanes that scroll follow a pointer beyond their
    /// upper or lower edge, and the pointer counts as being on that edge.
    fn place(&self, event: &PointerEvent) -> (f64, f64) {
        const STEP_MAX: f64 = 12.0;
        let mut y = f64::from(event.client_y());
        if let Some((upper, lower)) = self.edges {
            let (before, beyond) = (self.scroller.scroll_top(), y - y.min(lower).max(upper));
            if beyond != 0.0 && event.type_() == "pointermove" {
                self.scroller
                    .set_scroll_top(before + beyond.clamp(-STEP_MAX, STEP_MAX) as i32);
                self.top
                    .set(self.top.get() - f64::from(self.scroller.scroll_top() - before));
            }
            y -= beyond;
        }
        let x = f64::from(event.client_x() + self.scrolled.get()) - self.left;
        (x / self.enlarged, (y - self.top.get()) / self.enlarged)
    }

    /// Scrolls no further than needed until a place and its surroundings are seen right of the names.
    fn reveal(&self, x: i32, names: i32, around: i32) {
        let (around, scrolled) = (around.min((self.seen - names) / 3), self.scrolled());
        if x < scrolled + names + around {
            self.scroll_to((x - names - around).max(0));
        } else if x > scrolled + self.seen - around {
            self.scroll_to(x + around - self.seen);
        }
    }

    fn scrolled_down(&self) -> i32 {
        (f64::from(self.scroller.scroll_top()) / self.enlarged).round() as i32
    }

    /// The left end of what is seen.
    fn scrolled(&self) -> i32 {
        (f64::from(self.scrolled.get()) / self.enlarged) as i32
    }

    fn scroll_to(&self, left: i32) {
        let left = (f64::from(left) * self.enlarged).round() as i32;
        if left != self.scrolled.get() {
            self.scroller.set_scroll_left(left);
            self.scrolled.set(self.scroller.scroll_left());
        }
    }
}

/// The timeline's place while a pointer is down on it. Clones share it.
#[derive(Clone, Default)]
pub struct Viewports(Rc<RefCell<Option<MeasuredViewport>>>);

struct MeasuredViewport {
    viewport: Viewport,
    _scrolls: EventListener,
}

/// Attribute that keeps the scroll bar of the window as it is: if it came or went, everything would move under the pointer.
const SCROLL_BAR: &str = "data-scroll-bar";

impl Drop for MeasuredViewport {
    fn drop(&mut self) {
        self.viewport.set_height(|_| String::new());
        set_page_attribute(SCROLL_BAR, None);
    }
}

impl Viewports {
    /// A pointer comes down: measures, and keeps the height whatever the content does. An effect after the next drawing would be too
    /// late: on a slow machine the browser paints between the components.
    pub fn hold(&self) {
        self.release();
        *self.0.borrow_mut() = Viewport::measured().map(|viewport| {
            viewport.set_height(|now| format!("{now}px"));
            let root = document_element();
            let scrolls = root.scroll_height() > root.client_height();
            set_page_attribute(SCROLL_BAR, Some(if scrolls { "shown" } else { "hidden" }));
            let (scroller, scrolled) = (viewport.scroller.clone(), viewport.scrolled.clone());
            let follow = move |_: &_| scrolled.set(scroller.scroll_left());
            MeasuredViewport {
                _scrolls: EventListener::new(&viewport.scroller, "scroll", follow),
                viewport,
            }
        });
    }

    pub fn is_held(&self) -> bool {
        self.0.borrow().is_some()
    }

    /// The pointer is let go.
    pub fn release(&self) {
        *self.0.borrow_mut() = None;
    }

    /// Distance of a held pointer from the left end and the top of the timeline's drawing.
    pub fn place(&self, event: &PointerEvent) -> (f64, f64) {
        let held = self.0.borrow();
        held.as_ref().map_or((0.0, 0.0), |held| held.viewport.place(event))
    }

    /// The place in the window of a point of the drawing, while a pointer is held.
    pub fn on_screen(&self, x: i32, y: i32) -> Option<(f64, f64)> {
        let held = self.0.borrow();
        let viewport = &held.as_ref()?.viewport;
        let left = viewport.left - f64::from(viewport.scrolled.get());
        Some((
            left + f64::from(x) * viewport.enlarged,
            viewport.top.get() + f64::from(y) * viewport.enlarged,
        ))
    }

    /// Scrolls the lanes to the offset that `target` returns for the present one and their height. Nothing scrolls under a held pointer.
    pub fn scroll_lanes(&self, target: impl FnOnce(i32, i32) -> i32) {
        if let Some(viewport) = self.0.borrow().is_none().then(Viewport::measured).flatten() {
            let height = (f64::from(viewport.scroller.client_height()) / viewport.enlarged) as i32;
            let top = f64::from(target(viewport.scrolled_down(), height)) * viewport.enlarged;
            viewport.scroller.set_scroll_top(top.round() as i32);
        }
    }

    /// Scrolls until `x` is seen, with `around` pixels beside it. Nothing scrolls under a held pointer.
    pub fn reveal(&self, x: i32, names: i32, around: i32) {
        if let Some(viewport) = self.0.borrow().is_none().then(Viewport::measured).flatten() {
            viewport.reveal(x, names, around);
        }
    }
}
