//! Mouse, touch and keyboard input. All of it uses the browser's own input events, with hit testing, focus and
//! `touch-action`.

use std::time::Duration;

use fantoccini::Locator;
use fantoccini::actions::{
    Actions, InputSource, KeyAction, KeyActions, MOUSE_BUTTON_LEFT, MouseActions, PointerAction,
};
use fantoccini::key::Key;
use serde_json::{Value, json};

use crate::page::Page;

/// Moves between press and release.
const DRAG_MOVES: u32 = 8;

/// A function that returns the centre of an element, and what else a pointer would hit there. A part of a control is pressed through
/// that control, and an element that takes no events through the nearest one around it that does.
const AIM: &str = "(target) => {
    const box = target.getBoundingClientRect();
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
    let receiver = target.closest('button, [role=button], [role=slider]') ?? target;
    while (getComputedStyle(receiver).pointerEvents === 'none') receiver = receiver.parentElement;
    const hit = document.elementFromPoint(x, y);
    return { x, y, obstacle: receiver.contains(hit) ? null : hit?.outerHTML.slice(0, 200) ?? 'no part of the window' };
}";

/// A point of the viewport in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    pub fn moved(self, x: f64, y: f64) -> Self {
        Self {
            x: self.x + x,
            y: self.y + y,
        }
    }
}

/// Input device.
#[derive(Clone, Copy, Debug)]
pub enum Pointer {
    Mouse,
    Finger,
}

impl Page {
    /// Waits for the first element of a CSS selector and clicks it. In a small window it first opens the menu that has it.
    pub async fn click(&self, selector: &str) {
        let found = format!("document.querySelector({})", json!(selector));
        self.wait_until(&format!("{found} !== null")).await;
        self.wait_for_dialog().await;
        let menu = format!("{found}.getClientRects().length ? null : {found}.closest('.header-menu, .more-tabs')?.id");
        if let Some(menu) = self.value(&menu).await.as_str() {
            self.click_now(&format!("[popovertarget={menu}]")).await;
        }
        self.click_now(selector).await;
    }

    /// After a slow redraw, a dialog is in the document some time before it opens. Until then it takes no click and no key.
    async fn wait_for_dialog(&self) {
        self.wait_until("!document.querySelector('dialog:not([open])')").await;
    }

    async fn click_now(&self, selector: &str) {
        let element = self
            .client
            .find(Locator::Css(selector))
            .await
            .unwrap_or_else(|error| panic!("no {selector}: {error}"));
        element
            .click()
            .await
            .unwrap_or_else(|error| panic!("cannot click {selector}: {error}"));
    }

    /// Waits for the first element of a CSS selector, scrolls it into view and returns its centre. To press it, use [`Page::reach`].
    pub async fn centre(&self, selector: &str) -> Point {
        let found = format!("document.querySelector({})", json!(selector));
        self.wait_until(&format!("{found} !== null")).await;
        let script = format!(
            "const found = {found};
             found.scrollIntoView({{ block: 'nearest', inline: 'nearest', behavior: 'instant' }});
             const box = found.getBoundingClientRect();
             return [box.x + box.width / 2, box.y + box.height / 2];"
        );
        let centre = self.run(&script).await;
        let [x, y] = [0, 1].map(|at| centre[at].as_f64().expect("a coordinate"));
        Point { x, y }
    }

    /// Waits for the first element of a CSS selector, scrolls until a pointer can press its centre, and returns that point.
    /// Fails at once if something else lies there.
    pub async fn reach(&self, selector: &str) -> Point {
        let found = format!("document.querySelector({})", json!(selector));
        self.wait_until(&format!("{found} !== null")).await;
        let mut obstacle = String::new();
        // At the edge of its scroller an element can be under what sticks there, such as the names of the lanes.
        for place in ["nearest", "center"] {
            self.run(&format!(
                "{found}.scrollIntoView({{ block: '{place}', inline: '{place}', behavior: 'instant' }});"
            ))
            .await;
            self.settle().await;
            let aim = self.value(&format!("({AIM})({found})")).await;
            let Some(other) = aim["obstacle"].as_str() else {
                let [x, y] = ["x", "y"].map(|axis| aim[axis].as_f64().expect("a coordinate"));
                return Point { x, y };
            };
            other.clone_into(&mut obstacle);
        }
        panic!("cannot press {selector}: at its centre lies {obstacle}");
    }

    /// Presses and releases the first element of a CSS selector.
    pub async fn tap(&self, pointer: Pointer, selector: &str) {
        self.press_at(pointer, self.reach(selector).await).await;
        self.release(pointer).await;
    }

    /// Clicks twice at the centre of the first element of a CSS selector, as fast as a hand does.
    pub async fn double_click(&self, selector: &str) {
        let (button, duration) = (MOUSE_BUTTON_LEFT, Duration::from_millis(120));
        let mut actions = vec![to(self.reach(selector).await)];
        for _ in 0..2 {
            actions.extend([
                PointerAction::Down { button },
                PointerAction::Up { button },
                PointerAction::Pause { duration },
            ]);
        }
        self.mouse(actions).await;
        self.settle().await;
    }

    /// Presses, moves in several steps, and releases.
    pub async fn drag(&self, pointer: Pointer, from: Point, to: Point) {
        self.press_at(pointer, from).await;
        for step in 1..=DRAG_MOVES {
            let part = f64::from(step) / f64::from(DRAG_MOVES);
            self.move_to(pointer, from.moved((to.x - from.x) * part, (to.y - from.y) * part))
                .await;
        }
        self.release(pointer).await;
    }

    /// Presses without releasing: the start of a drag.
    pub async fn press_at(&self, pointer: Pointer, point: Point) {
        let button = MOUSE_BUTTON_LEFT;
        match pointer {
            Pointer::Mouse => self.mouse(vec![to(point), PointerAction::Down { button }]).await,
            Pointer::Finger => self.finger("touchStart", Some(point)).await,
        }
    }

    /// Moves the pressed pointer, or hovers with the mouse.
    pub async fn move_to(&self, pointer: Pointer, point: Point) {
        match pointer {
            Pointer::Mouse => self.mouse(vec![to(point)]).await,
            Pointer::Finger => self.finger("touchMove", Some(point)).await,
        }
    }

    /// Presses and moves without releasing. The browser's own controls stop following a mouse between two requests of the driver.
    pub async fn press_and_move(&self, pointer: Pointer, from: Point, way: &[Point]) {
        if matches!(pointer, Pointer::Mouse) {
            let button = MOUSE_BUTTON_LEFT;
            let mut actions = vec![to(from), PointerAction::Down { button }];
            actions.extend(way.iter().copied().map(to));
            return self.mouse(actions).await;
        }
        self.press_at(pointer, from).await;
        for point in way {
            self.move_to(pointer, *point).await;
        }
    }

    /// Releases the pointer.
    pub async fn release(&self, pointer: Pointer) {
        let button = MOUSE_BUTTON_LEFT;
        match pointer {
            Pointer::Mouse => self.mouse(vec![PointerAction::Up { button }]).await,
            Pointer::Finger => self.finger("touchEnd", None).await,
        }
    }

    /// Presses keys on the focused element. Names are those of `KeyboardEvent.key`, with modifiers before a `+`:
    /// `["ArrowLeft", "Shift+Tab", "Control+z", "a"]`.
    pub async fn keys(&self, chords: &[&str]) {
        self.wait_for_dialog().await;
        for chord in chords {
            let keys: Vec<char> = match *chord {
                "+" => vec!['+'],
                chord => chord.split('+').map(key).collect(),
            };
            let down = keys.iter().map(|&value| KeyAction::Down { value });
            let up = keys.iter().rev().map(|&value| KeyAction::Up { value });
            let actions = down
                .chain(up)
                .fold(KeyActions::new("keyboard".into()), InputSource::then);
            self.perform(actions.into(), chord).await;
        }
        self.wait_until("!document.querySelector('.program-typing')").await;
    }

    /// Focuses the first element of a CSS selector.
    pub async fn focus(&self, selector: &str) {
        let found = format!("document.querySelector({})", json!(selector));
        self.wait_until(&format!("({found}.focus(), document.activeElement === {found})"))
            .await;
    }

    async fn mouse(&self, actions: Vec<PointerAction>) {
        let shown = format!("{actions:?}");
        let mouse = MouseActions::new("mouse".into());
        let actions = actions.into_iter().fold(mouse, InputSource::then);
        self.perform(actions.into(), &shown).await;
    }

    /// The driver forgets the pressed finger between two requests, so touch events use the DevTools protocol.
    async fn finger(&self, kind: &str, at: Option<Point>) {
        let points: Vec<Value> = at.iter().map(|at| json!({ "x": at.x, "y": at.y })).collect();
        let event = json!({ "type": kind, "touchPoints": points });
        self.devtools("Input.dispatchTouchEvent", event).await;
    }

    async fn perform(&self, actions: Actions, shown: &str) {
        self.client
            .perform_actions(actions)
            .await
            .unwrap_or_else(|error| panic!("cannot do {shown}: {error}"));
    }
}

fn to(point: Point) -> PointerAction {
    PointerAction::MoveTo {
        duration: Some(Duration::ZERO),
        x: point.x,
        y: point.y,
    }
}

/// WebDriver code of a key, by its name in `KeyboardEvent.key`.
fn key(name: &str) -> char {
    let key = match name {
        "Alt" => Key::Alt,
        "ArrowDown" => Key::Down,
        "ArrowLeft" => Key::Left,
        "ArrowRight" => Key::Right,
        "ArrowUp" => Key::Up,
        "Backspace" => Key::Backspace,
        "Control" => Key::Control,
        "Delete" => Key::Delete,
        "End" => Key::End,
        "Enter" => Key::Enter,
        "Escape" => Key::Escape,
        "F6" => Key::F6,
        "Home" => Key::Home,
        "PageDown" => Key::PageDown,
        "PageUp" => Key::PageUp,
        "Shift" => Key::Shift,
        "Space" => Key::Space,
        "Tab" => Key::Tab,
        other => {
            let mut letters = other.chars();
            return match (letters.next(), letters.next()) {
                (Some(letter), None) => letter,
                _ => panic!("no key is named {other:?}"),
            };
        }
    };
    key.into()
}
