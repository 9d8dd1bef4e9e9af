//! The timeline on the screen: the place under a pointer, and the part that is seen.
//!
//! To ask a browser for a place right after a change makes it lay the page out at once. So a place is measured when the pointer
//! comes down and kept until it is released: in between the timeline only scrolls.
//!
//! On a large window the timeline is drawn enlarged. All lengths here are those of the drawing, before that.

use super::{OVERLAY, SCROLLER};
use gloo::events::EventListener;
use gloo::utils::{document, window};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, PointerEvent};

/// The timeline as measured.
pub struct Viewport {
    scroller: Element,
    overlay: Element,
    /// The drawing's left end on the screen if nothing were scrolled, and its top.
    left: f64,
    top: f64,
    /// Pixels of the screen for one of the drawing.
    enlarged: f64,
    /// Scroll offset.
    scrolled: Rc<Cell<i32>>,
    /// Width of the visible part, without the names.
    pub seen: i32,
}

/// The room for the timeline: width without the names, and whether the window is narrow.
pub fn timeline_room() -> (i32, bool) {
    const NAMES: i32 = 136;
    const NARROW: f64 = 700.0; // as in the stylesheets
    let window = window()
        .inner_width()
        .ok()
        .and_then(|width| width.as_f64())
        .unwrap_or(1280.0);
    let is_narrow = window < NARROW;
    let estimated = window as i32 - if is_narrow { 0 } else { NAMES };
    (
        Viewport::measured().map_or(estimated, |viewport| viewport.seen),
        is_narrow,
    )
}

impl Viewport {
    /// Measures the timeline; none on a page without one.
    pub fn measured() -> Option<Viewport> {
        let scroller = document().get_element_by_id(SCROLLER)?;
        let overlay = document().get_element_by_id(OVERLAY)?;
        let (outer, inner) = (scroller.get_bounding_client_rect(), overlay.get_bounding_client_rect());
        let width: Option<f64> = overlay.get_attribute("width").and_then(|width| width.parse().ok());
        let enlarged = width.map_or(1.0, |width| inner.width() / width).max(0.1);
        let scrolled = scroller.scroll_left();
        let left = inner.left() + f64::from(scrolled);
        let seen = (f64::from(scroller.client_width()) + outer.left() - left) / enlarged;
        Some(Viewport {
            left,
            top: inner.top(),
            enlarged,
            seen: seen as i32,
            scrolled: Rc::new(Cell::new(scrolled)),
            scroller,
            overlay,
        })
    }

    /// Sets the style of the scroller's height, given the present one. With an empty style the content decides.
    fn set_height(&self, height: fn(i32) -> String) {
        if let Some(scroller) = self.scroller.dyn_ref::<HtmlElement>() {
            // Setting a style cannot fail.
            let _ = scroller
                .style()
                .set_property("height", &height(scroller.offset_height()));
        }
    }

    /// Scale of the drawing, from its attributes.
    pub fn edges(&self) -> String {
        self.overlay.get_attribute("data-edges").unwrap_or_default()
    }

    /// Distance of a pointer from the left end and the top of the timeline's drawing.
    pub fn place(&self, event: &PointerEvent) -> (f64, f64) {
        let x = f64::from(event.client_x() + self.scrolled.get()) - self.left;
        let y = f64::from(event.client_y()) - self.top;
        (x / self.enlarged, y / self.enlarged)
    }

    /// Scrolls no further than needed until a place and its surroundings are seen.
    pub fn reveal(&self, x: i32, around: i32) {
        let (around, scrolled) = (around.min(self.seen / 3), self.scrolled());
        if x < scrolled + around {
            self.scroll_to((x - around).max(0));
        } else if x > scrolled + self.seen - around {
            self.scroll_to(x + around - self.seen);
        }
    }

    /// The left end of what is seen.
    pub fn scrolled(&self) -> i32 {
        (f64::from(self.scrolled.get()) / self.enlarged) as i32
    }

    pub fn scroll_to(&self, left: i32) {
        let left = (f64::from(left) * self.enlarged).round() as i32;
        if left != self.scrolled.get() {
            self.scroller.set_scroll_left(left);
            self.scrolled.set(self.scroller.scroll_left());
        }
    }
}

/// Calls when the timeline is scrolled.
pub fn on_scroll(scrolled: impl Fn() + 'static) -> Option<EventListener> {
    let scroller = document().get_element_by_id(SCROLLER)?;
    Some(EventListener::new(&scroller, "scroll", move |_| scrolled()))
}

/// The timeline's place while a pointer is down on it. Clones share it.
#[derive(Clone, Default)]
pub struct Viewports(Rc<RefCell<Option<MeasuredViewport>>>);

struct MeasuredViewport {
    viewport: Viewport,
    _scrolls: EventListener,
}

impl Drop for MeasuredViewport {
    fn drop(&mut self) {
        self.viewport.set_height(|_| String::new());
    }
}

impl Viewports {
    /// A pointer comes down: measures, and keeps the height whatever the content does. An effect after the next drawing would be too
    /// late: on a slow machine the browser paints between the components.
    pub fn hold(&self) {
        self.release();
        *self.0.borrow_mut() = Viewport::measured().map(|viewport| {
            viewport.set_height(|now| format!("{now}px"));
            let (scroller, scrolled) = (viewport.scroller.clone(), viewport.scrolled.clone());
            let follow = move |_: &_| scrolled.set(scroller.scroll_left());
            MeasuredViewport {
                _scrolls: EventListener::new(&viewport.scroller, "scroll", follow),
                viewport,
            }
        });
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

    /// As [`Viewport::reveal`], measured again if no pointer is down.
    pub fn reveal(&self, x: i32, around: i32) {
        match self.0.borrow().as_ref() {
            Some(held) => held.viewport.reveal(x, around),
            None => Viewport::measured()
                .into_iter()
                .for_each(|viewport| viewport.reveal(x, around)),
        }
    }
}

impl PartialEq for Viewports {
    fn eq(&self, other: &Viewports) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}
