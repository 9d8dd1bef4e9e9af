//! The line from a dragged "+" to the pointer, the boxes on which it can be dropped, and a sentence about the box under it.
//!
//! It lies over the page and leaves the picture as it is, so that a finger keeps the element that it holds.

use crate::app::switches::view::DropView;
use crate::app::switches::{ConnectionMessage, SwitchesMessage};
use crate::app::ui::browser;
use crate::model::program::part::Part;
use gloo::events::EventListener;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// A pointer that has moved further than this drags the "+". Until then it may be a click.
const CLICK_MAX: i32 = 6;

#[derive(PartialEq, Properties)]
pub struct ConnectorProps {
    pub drops: Rc<[DropView]>,
    pub send: Callback<SwitchesMessage>,
}

/// Places are those in the window.
#[derive(Clone, PartialEq)]
struct Line {
    from: (i32, i32),
    to: (i32, i32),
    /// The key of the part under the pointer.
    over: Option<String>,
}

#[derive(Clone, Copy, PartialEq)]
enum Stage {
    Pressed,
    Dragged,
    /// By Escape. The pointer is still down.
    Cancelled,
}

/// A pointer that is down on a "+".
struct Grip {
    stage: Stage,
    _listeners: Vec<EventListener>,
}

#[derive(Clone)]
struct Hand {
    grip: Rc<RefCell<Option<Grip>>>,
    line: UseStateSetter<Option<Line>>,
    send: Callback<ConnectionMessage>,
}

impl Hand {
    fn take(&self, down: &PointerEvent, key: String) {
        self.release(None);
        let from = (down.client_x(), down.client_y());
        let [on_move, on_up, on_cancel, on_key] = [(); 4].map(|()| self.clone());
        let mut listeners = Vec::from(browser::track_pointer(
            down.pointer_id(),
            Callback::from(move |event: PointerEvent| on_move.follow(&key, from, &event)),
            Callback::from(move |event: PointerEvent| on_up.release(browser::part_under(&event))),
            Callback::from(move |_: PointerEvent| on_cancel.release(None)),
        ));
        listeners.push(browser::on_shortcut(move |key| {
            (key == "Escape").then(|| on_key.cancel()).is_some()
        }));
        listeners.push(browser::prevent_touch_scrolling());
        self.grip.replace(Some(Grip {
            stage: Stage::Pressed,
            _listeners: listeners,
        }));
    }

    fn stage(&self) -> Option<Stage> {
        self.grip.borrow().as_ref().map(|grip| grip.stage)
    }

    fn enter(&self, stage: Stage) {
        self.grip.borrow_mut().iter_mut().for_each(|grip| grip.stage = stage);
    }

    fn follow(&self, key: &str, from: (i32, i32), event: &PointerEvent) {
        let to = (event.client_x(), event.client_y());
        if self.stage() == Some(Stage::Pressed) && (to.0 - from.0).abs().max((to.1 - from.1).abs()) > CLICK_MAX {
            self.enter(Stage::Dragged);
            self.send.emit(ConnectionMessage::Start(key.to_owned()));
        }
        if self.stage() == Some(Stage::Dragged) {
            let over = browser::part_under(event);
            self.line.set(Some(Line { from, to, over }));
        }
    }

    fn cancel(&self) {
        self.enter(Stage::Cancelled);
        self.line.set(None);
        self.send.emit(ConnectionMessage::Cancel);
    }

    fn release(&self, over: Option<String>) {
        let stage = self.grip.take().map(|grip| grip.stage);
        if matches!(stage, Some(Stage::Dragged | Stage::Cancelled)) {
            browser::drop_next_click();
            self.line.set(None);
            self.send
                .emit(over.map_or(ConnectionMessage::Cancel, ConnectionMessage::Drop));
        }
    }
}

#[component]
pub fn Connector(props: &ConnectorProps) -> Html {
    let (line, hint) = (use_state_eq(|| None::<Line>), use_node_ref());
    let hand = Hand {
        grip: use_mut_ref(|| None),
        line: line.setter(),
        send: props.send.reform(SwitchesMessage::Connection),
    };
    use_effect_with((), move |()| {
        let presses = browser::on_press_of_plus(move |down, key| hand.take(down, key));
        move || drop(presses)
    });
    let (placed, pointer) = (hint.clone(), line.as_ref().map(|line| line.to));
    use_effect(move || {
        pointer
            .into_iter()
            .for_each(|pointer| browser::place_above(&placed, pointer))
    });

    let Some(Line { from, to, over }) = line.as_ref() else {
        return Html::default();
    };
    let over = over.as_deref().map(|key| Part::split_key(key).0);
    let under_pointer = props.drops.iter().find(|drop| Some(&*drop.key) == over);
    let lit = props
        .drops
        .iter()
        .filter(|drop| drop.is_lit)
        .filter_map(|drop| browser::place_of_part(&drop.key));
    html! {
        <div class="connector">
            <svg aria-hidden="true">
                <>{ for lit.map(|[x, y, width, height]| html! {
                    <rect class="connector-target" x={x.to_string()} y={y.to_string()} width={width.to_string()} height={height.to_string()} rx="7" />
                }) }</>
                <path d={format!("M{} {}L{} {}", from.0, from.1, to.0, to.1)} />
            </svg>
            if let Some(drop) = under_pointer {
                <p ref={hint} class={classes!("connector-hint", (!drop.is_possible).then_some("connector-refusal"))} role="status">{ &drop.sentence }</p>
            }
        </div>
    }
}
