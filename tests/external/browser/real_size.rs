//! A system of real size follows one item, and a drag shows what a crash does to it.

use crate::gestures::Pointer;
use crate::page::{Page, with_page};
use crate::selectors::link_of;

const SPRING: &str = include_str!("../../fixtures/size/spring-kafka-stripe.crash");
const WORD: &str = "document.querySelector('.verdict-word').innerText.trim()";
const FOLLOWED: &str = "document.querySelector('.follow-chip[aria-pressed=true]').textContent";

/// The text of an element if all of it lies within a part of the page, and that within the window.
fn text_in_sight(element: &str, part: &str) -> String {
    format!(
        "(() => {{
            const element = document.querySelector('{part} {element}');
            const [inner, outer] = [element, document.querySelector('{part}')].map((one) => one?.getBoundingClientRect());
            const isWithin = inner && inner.top >= outer.top && inner.bottom <= outer.bottom && inner.left >= outer.left && inner.right <= outer.right;
            return isWithin && outer.bottom <= innerHeight ? element.querySelector('text').textContent : null;
        }})()"
    )
}

async fn expect_second_call(page: &Page) {
    page.becomes(WORD, "Duplicate.").await;
    page.becomes(FOLLOWED, "order 2").await;
    page.becomes(&text_in_sight(".block.breach", ".timeline-scroller"), "call stripe")
        .await;
    page.becomes(&text_in_sight(".breach", ".picture-sheet"), "order 2")
        .await;
}

#[test]
fn a_drag_from_the_commit_to_the_call_shows_the_second_call() {
    with_page(async |page| {
        page.resize(1366, 680).await;
        page.open(&link_of(&format!(
            "{SPRING}crash after order-service.commit.2 restart 5s\n"
        )))
        .await;
        page.becomes(WORD, "Healthy.").await;
        page.wait_for_text(".verdict", " or after ").await;
        page.settle().await;

        let call = page.centre(".cell[aria-label*='after the call to stripe']>path").await;
        page.press_at(Pointer::Mouse, page.handle(0).await).await;
        page.move_to(Pointer::Mouse, call).await;
        expect_second_call(page).await;
        page.release(Pointer::Mouse).await;
        page.settle().await;
        expect_second_call(page).await;
    });
}

#[test]
fn a_chip_and_the_menu_of_a_phone_choose_the_item() {
    let pictured = "document.querySelector('[data-relation=orders] .picture-row text').textContent";
    with_page(async |page| {
        page.open(&link_of(SPRING)).await;
        page.wait_for_text(".verdict", " or after ").await;
        page.click(".follow-chip[title='order 4']").await;
        page.becomes(pictured, "order 4").await;

        page.resize(390, 664).await;
        page.becomes(
            "document.querySelector('.follow-menu')?.selectedOptions[0].text",
            "order 4",
        )
        .await;
        page.focus(".follow-menu").await;
        page.keys(&["ArrowDown"]).await;
        page.becomes(pictured, "order 5").await;
    });
}
