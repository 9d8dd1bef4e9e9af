//! Tests of the harness: the input of `gestures.rs` and the settings of `page.rs` reach the page.

use serde_json::json;

use crate::gestures::{Point, Pointer};
use crate::page::{Page, with_page};

/// Adds a 200 x 100 box at the top left that records its events in `window.noted`.
async fn open_a_box(page: &Page) {
    page.open("").await;
    page.run(
        "document.body.innerHTML = '<div id=box tabindex=0>a box</div>';
         const box = document.getElementById('box');
         box.style.cssText = 'position: fixed; inset: 0 auto auto 0; width: 200px; height: 100px; touch-action: none';
         window.noted = [];
         for (const kind of ['pointerdown', 'pointermove', 'pointerup']) {
             box.addEventListener(kind, (event) => noted.push([event.type, event.pointerType, event.clientX, event.clientY]));
         }
         box.addEventListener('keydown', (event) => noted.push([event.key, event.ctrlKey, event.shiftKey]));",
    )
    .await;
}

/// Drags the box by (40, 8) pixels and checks its pointer events.
fn drags(pointer: Pointer, kind: &str) {
    with_page(async |page| {
        open_a_box(page).await;
        let centre = page.centre("#box").await;
        assert_eq!(centre, Point { x: 100.0, y: 50.0 });
        page.drag(pointer, centre, centre.moved(40.0, 8.0)).await;
        page.wait_until("noted.some(([type]) => type === 'pointerup')").await;
        let noted = page.value("noted").await;
        let noted = noted.as_array().expect("a list of events");
        let pressed = json!(["pointerdown", kind, 100, 50]);
        let pressed = noted.iter().position(|event| *event == pressed).expect("it is pressed");
        let drag = &noted[pressed..];
        let half_way = json!(["pointermove", kind, 120, 54]);
        assert!(drag.contains(&half_way), "half way is not among {drag:?}");
        assert_eq!(drag.last(), Some(&json!(["pointerup", kind, 140, 58])));
    });
}

#[test]
fn mouse_drags_send_pointer_events() {
    drags(Pointer::Mouse, "mouse");
}

#[test]
fn touch_drags_send_pointer_events() {
    drags(Pointer::Finger, "touch");
}

/// Moves the box far down a scroller, and covers the lowest pixels of the window.
async fn cover_the_box(page: &Page, pixels: u32) {
    open_a_box(page).await;
    page.run(&format!(
        "const [box, scroller, cover] = [document.getElementById('box'), document.createElement('div'), document.createElement('div')];
         box.style.cssText = 'height: 100px; margin: 2000px 0';
         scroller.style.cssText = 'position: fixed; inset: 0; overflow: auto';
         cover.style.cssText = 'position: fixed; inset: auto 0 0; height: {pixels}px';
         cover.id = 'cover';
         scroller.append(box);
         document.body.append(scroller, cover);"
    ))
    .await;
}

#[test]
fn a_finger_scrolls_its_target_from_under_a_bar() {
    with_page(async |page| {
        cover_the_box(page, 200).await;
        page.tap(Pointer::Finger, "#box").await;
        page.wait_until("noted.some(([type]) => type === 'pointerup')").await;
    });
}

#[test]
#[should_panic(expected = "cannot press #box: at its centre lies <div")]
fn a_finger_fails_at_once_if_its_target_is_covered() {
    with_page(async |page| {
        cover_the_box(page, 900).await;
        page.tap(Pointer::Finger, "#box").await;
    });
}

#[test]
fn keys_are_sent_with_their_modifiers() {
    with_page(async |page| {
        open_a_box(page).await;
        page.focus("#box").await;
        page.keys(&["ArrowLeft", "Control+z", "Shift+End"]).await;
        page.wait_until("noted.length === 5").await;
        let expected = json!([
            ["ArrowLeft", false, false],
            ["Control", true, false],
            ["z", true, false],
            ["Shift", false, true],
            ["End", false, true],
        ]);
        assert_eq!(page.value("noted").await, expected);
    });
}

#[test]
fn devices_and_settings_are_emulated() {
    with_page(async |page| {
        page.open("").await;
        page.resize(390, 844).await;
        page.touch_screen().await;
        page.media(&[("prefers-color-scheme", "dark"), ("prefers-reduced-motion", "reduce")])
            .await;
        page.language("de-DE").await;
        page.open("").await;
        page.run("document.body.innerHTML = '<p>  some text </p>'").await;
        assert_eq!(page.text("p").await, "some text");
        assert_eq!(page.value("[innerWidth, innerHeight]").await, json!([390, 844]));
        for feature in [
            "prefers-color-scheme: dark",
            "prefers-reduced-motion: reduce",
            "pointer: coarse",
        ] {
            assert_eq!(
                page.value(&format!("matchMedia('({feature})').matches")).await,
                true,
                "{feature}"
            );
        }
        assert_eq!(
            page.value("[navigator.language, new Intl.NumberFormat().format(1.5)]")
                .await,
            json!(["de-DE", "1,5"])
        );
    });
}

#[test]
fn a_test_finds_nothing_of_the_one_before() {
    let state = "[localStorage.left ?? null, sessionStorage.left ?? null, navigator.language, innerWidth,
        matchMedia('(pointer: coarse)').matches, matchMedia('(prefers-color-scheme: dark)').matches]";
    // The browser that was used last is taken first.
    for _ in 0..2 {
        with_page(async |page| {
            page.open("").await;
            assert_eq!(
                page.value(state).await,
                json!([null, null, "en-US", 1280, false, false])
            );
            page.run("localStorage.left = sessionStorage.left = 'behind'").await;
            page.language("de-DE").await;
            page.resize(390, 844).await;
            page.touch_screen().await;
            page.media(&[("prefers-color-scheme", "dark")]).await;
        });
    }
}
