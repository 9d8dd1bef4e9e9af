//! A step that is dragged along its lane. The run changes only when it is let go.

use super::{Surface, shape};
use crate::app::timeline::TimelineMessage;
use crate::app::timeline::layout::CarriedStep;
use crate::app::ui::browser;
use gloo::events::EventListener;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// A pointer that has moved further than this sideways carries the step. Until then it may be a click, or scroll the page.
const CLICK_MAX: i32 = 8;

/// A pointer that is down on a step.
struct Grip {
    down: PointerEvent,
    is_carrying: bool,
    surface: Surface,
    _followed: [EventListener; 3],
    _escape: EventListener,
}

impl Drop for Grip {
    fn drop(&mut self) {
        if self.is_carrying {
            self.surface.viewport.release();
        }
    }
}

impl Grip {
    fn carry_to(&mut self, event: &PointerEvent) -> Option<CarriedStep> {
        if !self.is_carrying && (event.client_x() - self.down.client_x()).abs() > CLICK_MAX {
            self.is_carrying = true;
            self.surface.viewport.hold();
        }
        let (sheet, from_x, from_y) = self.surface.under(&self.down).filter(|_| self.is_carrying)?;
        sheet.carried((from_x, from_y), self.surface.under(event)?.1)
    }
}

#[derive(Clone)]
struct Hand {
    grip: Rc<RefCell<Option<Grip>>>,
    shown: UseStateSetter<Option<CarriedStep>>,
}

impl Hand {
    fn carried(&self, event: &PointerEvent) -> Option<CarriedStep> {
        self.grip.borrow_mut().as_mut()?.carry_to(event)
    }

    fn release(&self) {
        self.grip.take();
        self.shown.set(None);
    }

    fn take(&self, down: PointerEvent, surface: &Surface, send: &Callback<TimelineMessage>) {
        // A second finger zooms, and ends the drag of the first.
        self.release();
        if down.button() != 0 || !down.is_primary() || browser::closest_attribute(&down, "data-step").is_none() {
            return;
        }
        let [on_move, on_up, on_cancel, on_key] = [(); 4].map(|()| self.clone());
        let send = send.clone();
        let moved = Callback::from(move |event: PointerEvent| on_move.shown.set(on_move.carried(&event)));
        let dropped = Callback::from(move |event: PointerEvent| {
            let landing = on_up.carried(&event).and_then(|carried| carried.landing);
            on_up.release();
            if let Some((drop, _)) = landing {
                send.emit(TimelineMessage::DropStep(drop));
            }
        });
        let lost = Callback::from(move |_: PointerEvent| on_cancel.release());
        self.grip.replace(Some(Grip {
            is_carrying: false,
            surface: surface.clone(),
            _followed: browser::track_pointer(down.pointer_id(), moved, dropped, lost),
            _escape: browser::on_shortcut(move |key| (key == "Escape").then(|| on_key.release()).is_some()),
            down,
        }));
    }
}

/// Returns the listener for a press on the sheet, and the step that is carried.
#[hook]
pub(super) fn use_carried_step(
    surface: &Surface,
    send: &Callback<TimelineMessage>,
) -> (Callback<PointerEvent>, Option<CarriedStep>) {
    let shown = use_state_eq(|| None::<CarriedStep>);
    let hand = Hand {
        grip: use_mut_ref(|| None),
        shown: shown.setter(),
    };
    let take = use_callback(
        (surface.clone(), send.clone()),
        move |down: PointerEvent, (surface, send)| hand.take(down, surface, send),
    );
    (take, (*shown).clone())
}

pub(super) fn carried(carried: &CarriedStep, width: i32, height: i32) -> Html {
    let (top, own) = (carried.top, &carried.shape);
    let mark = |x: i32| format!("M{x} {}v{}", top + own.y - 5, own.height + 10);
    html! {
        <svg class="overlay step-carried" width={width.to_string()} height={height.to_string()} aria-hidden="true">
            <g transform={format!("translate({} {})", carried.shift, top - 8)}>{ shape::shapes(std::slice::from_ref(own)) }</g>
            { for carried.landing.iter().map(|(_, x)| html! { <path class="step-landing" d={mark(*x)} /> }) }
        </svg>
    }
}
