//! Drops with a real pointer. `tests/app/gesture.rs` tries all dots without a browser.

use crate::gestures::Pointer;
use crate::page::{Page, with_page};
use crate::selectors::link_of;

const SAGA: &str = include_str!("../../fixtures/size/saga.crash");
const WORD: &str = "document.querySelector('.verdict-word').innerText.trim()";
const BANDS: &str = "[...document.querySelectorAll('.stage, .player')].map((band) => band.getBoundingClientRect().top)";

/// Waits until an element is whole within a part of the page.
async fn expect_in_sight(page: &Page, element: &str, part: &str) {
    page.wait_until(&format!(
        "[...document.querySelectorAll('{part} {element}')].some((element) => {{
            const [inner, outer] = [element, element.closest('{part}')].map((one) => one.getBoundingClientRect());
            return inner.top >= outer.top && inner.bottom <= outer.bottom && inner.left >= outer.left && inner.right <= outer.right;
        }})"
    ))
    .await;
}

async fn drop_at(page: &Page, pointer: Pointer, words: &str) {
    let dot = page.centre(&format!(".cell[aria-label*='{words}']>path")).await;
    page.drag(pointer, page.handle(0).await, dot).await;
    page.wait_until(&format!(
        "document.querySelector('.marker:not(.marker-dragging)[aria-valuetext*=\"{words}\"]')"
    ))
    .await;
    page.settle().await;
    expect_in_sight(page, ".marker-handle", ".timeline-scroller").await;
}

#[test]
fn a_new_template_keeps_its_bolt_through_the_sweep_and_two_drops() {
    with_page(async |page| {
        page.resize(1366, 680).await;
        page.open("O1").await;
        page.click(".header-new").await;
        page.click(".own-templates li button").await;
        page.becomes(WORD, "Duplicate.").await;
        page.settle().await;
        let bands = page.value(BANDS).await;
        page.wait_for_text(".verdict", " or after ").await;

        drop_at(page, Pointer::Mouse, "after the insert into inbox").await;
        page.becomes(WORD, "Healthy.").await;
        expect_in_sight(page, "[data-relation=provider] .picture-row", ".picture-sheet").await;

        drop_at(page, Pointer::Mouse, "after the insert into payments").await;
        expect_in_sight(page, ".block.breach", ".timeline-scroller").await;
        expect_in_sight(page, ".breach", ".picture-sheet").await;
        assert_eq!(page.value(BANDS).await, bands);
    });
}

#[test]
fn a_drop_and_a_click_open_a_slim_pass_of_six_services() {
    with_page(async |page| {
        page.resize(1366, 680).await;
        page.open(&link_of(&format!(
            "{SAGA}crash after seat-service.commit.1 restart 5s\n"
        )))
        .await;
        page.becomes(WORD, "Lost.").await;
        page.settle().await;

        drop_at(page, Pointer::Mouse, "trip-api#1 crashes after the commit").await;
        expect_in_sight(page, "[data-lane^=trip-api] .block text", ".timeline-scroller").await;
        expect_in_sight(page, "[data-relation=reservations] .picture-row", ".picture-sheet").await;

        page.click("[data-lane^=seat-service] .slim rect").await;
        expect_in_sight(page, "[data-lane^=seat-service] .block text", ".timeline-scroller").await;
    });
}

#[test]
fn the_hint_is_part_of_the_handle() {
    with_page(async |page| {
        page.open("O1").await;
        page.settle().await;
        let (hint, handle) = (page.centre(".hint text").await, page.handle(0).await);
        let dot = page.centre(".cell[aria-label*='after the insert']>path").await;
        page.drag(Pointer::Mouse, hint, hint.moved(dot.x - handle.x, 0.0)).await;
        page.becomes(WORD, "Healthy.").await;
    });
}

#[test]
fn a_phone_names_the_crash_and_has_a_sign_for_the_lanes_below() {
    with_page(async |page| {
        page.resize(390, 664).await;
        page.touch_screen().await;
        page.open("O10").await;
        page.settle().await;
        drop_at(page, Pointer::Finger, "Relay crashes after the select").await;
        page.wait_until(
            "/Relay crashe[sd] after the select/.test(document.querySelector('.verdict-reason').innerText)",
        )
        .await;

        page.click(".lanes-below").await;
        page.wait_until("document.querySelector('.lanes-above')").await;
        expect_in_sight(page, "[data-lane=Warehouse] .block", ".timeline-scroller").await;
    });
}
