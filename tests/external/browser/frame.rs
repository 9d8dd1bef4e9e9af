//! The frame around picture and timeline: patterns and stories, the result card, the panel and its splitter, the greeting.

use crate::gestures::Pointer;
use crate::page::{Page, with_page};
use crate::selectors::{LOST, SCENARIO, VERDICT, preset};
use serde_json::json;

const CURRENT_PATTERN: &str = "document.querySelector('.pattern[aria-current]').innerText";
const PANEL: &str = "document.querySelector('.panels').dataset.tab";

/// A side of the first element of a CSS selector, in whole pixels.
fn side(selector: &str, side: &str) -> String {
    format!("Math.round(document.querySelector('{selector}').getBoundingClientRect().{side})")
}

/// True if an element is inside the window and no other part of the page covers its middle.
fn is_in_sight(selector: &str, part: &str) -> String {
    format!(
        "(() => {{
            const box = document.querySelector('{selector}').getBoundingClientRect();
            const hit = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
            return box.top >= 0 && box.bottom <= innerHeight && box.right <= innerWidth && Boolean(hit?.closest('{part}'));
        }})()"
    )
}

async fn pixels(page: &Page, expression: &str) -> i64 {
    page.value(expression).await.as_i64().expect("whole pixels")
}

#[test]
fn the_three_patterns_stay_in_sight_and_lead_through_their_stories() {
    with_page(async |page| {
        for (width, height) in [(1280, 860), (768, 600)] {
            page.resize(width, height).await;
            page.open(&preset("I3")).await;
            page.becomes(CURRENT_PATTERN, "Inbox").await;
            page.run("scrollTo(0, 9999)").await;
            for entry in ["O1", "I1", "P1"] {
                let button = format!(".pattern[data-opens={entry}]");
                page.becomes(&is_in_sight(&button, ".pattern"), true).await;
            }
            page.click(".pattern[data-opens=P1]").await;
            page.becomes(SCENARIO, "P1").await;
            page.becomes(CURRENT_PATTERN, "Point-to-point").await;
            page.becomes(&is_in_sight(".scenario-title", ".scenario"), true).await;
            page.focus(".story-next").await;
            page.keys(&["Enter"]).await;
            page.becomes(SCENARIO, "P7").await;
            page.keys(&["Enter"]).await;
            page.becomes(SCENARIO, "P2").await;
            page.click(".story-previous").await;
            page.becomes(SCENARIO, "P7").await;
            page.wait_for_text(".story-place", "2 of 9").await;
            page.click(".story-place").await;
            page.click(".story[data-opens=P8]").await;
            page.becomes("document.querySelector(':popover-open')", json!(null))
                .await;
            page.becomes("document.querySelector('.story[aria-current]').dataset.opens", "P8")
                .await;
        }
    });
}

#[test]
fn a_low_laptop_shows_verdict_and_marker_of_the_front_page() {
    with_page(async |page| {
        page.resize(1366, 680).await;
        for language in ["en-GB", "de-DE"] {
            page.language(language).await;
            page.open("").await;
            page.becomes(&is_in_sight(".welcome-learn", ".welcome"), true).await;
            page.becomes(&is_in_sight(".verdict-word", ".verdict"), true).await;
            page.becomes(&is_in_sight(".marker-handle", ".stage"), true).await;
            assert_eq!(page.value("scrollY").await, 0);
        }
    });
}

#[test]
fn during_a_drag_the_verdict_is_in_sight_and_the_timeline_stays_put() {
    with_page(async |page| {
        for (width, height) in [(1280, 620), (390, 640), (844, 390)] {
            page.resize(width, height).await;
            page.open("").await;
            page.becomes(VERDICT, LOST).await;
            page.run("document.querySelector('.marker-handle').scrollIntoView({ block: 'center' })")
                .await;
            let (cell, handle) = (page.cell("Shop", 2).await, page.handle(0).await);
            let top = pixels(page, &side(".stage", "top")).await;
            page.press_at(Pointer::Mouse, handle).await;
            page.move_to(Pointer::Mouse, handle.moved(cell.x - handle.x, 0.0)).await;
            page.wait_for_text(".verdict-warning", "But a crash does harm at 1 of 5 points.")
                .await;
            page.becomes(&is_in_sight(".verdict-word", ".verdict"), true).await;
            let reason = "document.querySelector('.verdict-note').textContent.includes('Only its memory')";
            assert_eq!(page.value(reason).await, false, "the reason of the lost order is gone");
            assert_eq!(pixels(page, &side(".stage", "top")).await, top, "{width}");
            page.release(Pointer::Mouse).await;
        }
    });
}

#[test]
fn a_tab_opens_the_panel_beside_the_stage_and_closes_it() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(PANEL, "closed").await;
        page.focus(".tab-program").await;
        page.keys(&["Enter"]).await;
        page.becomes(&side(".panels", "width"), 440).await;
        page.becomes(&side(".stage", "left"), 440).await;
        page.becomes("document.activeElement.matches('.tab-program')", true)
            .await;
        page.keys(&["Enter"]).await;
        page.becomes(&side(".stage", "left"), 0).await;
        page.open_panel("why").await;
        page.press("Close the panel").await;
        page.becomes(PANEL, "closed").await;
        page.becomes("document.activeElement.matches('.tab')", true).await;
    });
}

#[test]
fn the_splitter_moves_by_mouse_keys_and_touch() {
    with_page(async |page| {
        page.open("").await;
        page.open_panel("state").await;
        let (width, height) = (side(".panels", "width"), side(".panels", "height"));
        let edge = page.reach(".splitter").await;
        page.drag(Pointer::Mouse, edge, edge.moved(640.0 - edge.x, 0.0)).await;
        page.wait_until(&format!("Math.abs({width} - 640) < 14")).await;
        let dragged = pixels(page, &width).await;
        page.focus(".splitter").await;
        page.keys(&["ArrowLeft"]).await;
        page.wait_until(&format!("{width} < {dragged} - 50")).await;
        page.keys(&["Home"]).await;
        page.becomes("document.activeElement.getAttribute('aria-valuenow')", "20")
            .await;

        page.resize(390, 844).await;
        page.touch_screen().await;
        page.becomes("document.querySelector('.splitter').ariaOrientation", "horizontal")
            .await;
        let edge = page.reach(".splitter").await;
        page.drag(Pointer::Finger, edge, edge.moved(0.0, 200.0 - edge.y)).await;
        page.wait_until(&format!("Math.abs({height} - 644) < 10")).await;
    });
}

#[test]
fn the_welcome_does_not_return_after_another_scenario() {
    with_page(async |page| {
        page.open("").await;
        page.wait_for_text(".scenario-greeting", "Crashpoint shows what a crash does")
            .await;
        page.click(".story-next").await;
        page.becomes("document.querySelector('.welcome')", json!(null)).await;
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        assert_eq!(page.value("document.querySelector('.welcome')").await, json!(null));
    });
}

#[test]
fn the_bare_address_offers_the_latest_own_scenario() {
    with_page(async |page| {
        page.open("").await;
        page.paste("scenario mine\n  title en \"Refunds\"\n").await;
        page.wait_until("Object.values(localStorage).join().includes('Refunds')")
            .await;
        page.open("").await;
        page.wait_for_text(".resume", "Refunds").await;
        page.click(".resume-open").await;
        page.becomes(SCENARIO, "mine").await;
        page.becomes(PANEL, "program").await;
        page.becomes("document.querySelector('.resume')", json!(null)).await;
    });
}
