//! Choosing a scenario: search, arrows, filter, focus.

use crate::page::with_page;
use crate::selectors::{LOST, SCENARIO, VERDICT};
use serde_json::json;

const IDS: &str = "[...document.querySelectorAll('.preset')].map((preset) => preset.dataset.preset).slice(0, 3)";
const FOCUSED: &str = "document.activeElement.dataset.preset ?? document.activeElement.className";

#[test]
fn a_question_and_enter_open_the_best_match() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.focus(".header-scenario").await;
        page.keys(&["Enter"]).await;
        page.becomes(FOCUSED, "picker-search").await;
        page.screenshot("picker").await;
        page.type_text("sidekiq").await;
        page.becomes("document.querySelectorAll('.picker-found .preset').length > 1", true)
            .await;
        let best = page.value(IDS).await[0].clone();
        page.screenshot("picker-search").await;
        page.keys(&["Enter"]).await;
        page.becomes(SCENARIO, best).await;
        page.becomes("document.activeElement.matches('.header-scenario')", true)
            .await;
    });
}

#[test]
fn arrows_move_between_the_field_and_the_matches() {
    with_page(async |page| {
        page.open("").await;
        page.click(".header-scenario").await;
        page.becomes(FOCUSED, "picker-search").await;
        page.type_text("kafka offset").await;
        page.becomes("document.querySelectorAll('.picker-found .preset').length > 2", true)
            .await;
        let ids = page.value(IDS).await;
        page.keys(&["ArrowDown"]).await;
        page.becomes(FOCUSED, ids[0].clone()).await;
        page.keys(&["ArrowDown"]).await;
        page.becomes(FOCUSED, ids[1].clone()).await;
        page.keys(&["ArrowUp"]).await;
        page.keys(&["ArrowUp"]).await;
        page.becomes(FOCUSED, "picker-search").await;
    });
}

#[test]
fn the_search_field_keeps_its_place_below_the_title_while_the_list_scrolls() {
    with_page(async |page| {
        for (width, height) in [(1280, 800), (390, 844)] {
            page.resize(width, height).await;
            page.open("").await;
            page.click(".header-scenario").await;
            let top = "Math.round(document.querySelector('.picker-search').getBoundingClientRect().top)";
            let before = page.value(top).await;
            page.run("document.querySelector('dialog').scrollTop = 2000").await;
            page.becomes("document.querySelector('dialog').scrollTop > 1000", true)
                .await;
            assert_eq!(page.value(top).await, before, "{width}");
            let below = "document.querySelector('.dialog-head').getBoundingClientRect().bottom
                <= document.querySelector('.picker-search').getBoundingClientRect().top";
            assert_eq!(page.value(below).await, json!(true), "{width}");
            page.type_text("xyzzy").await;
            page.becomes("!document.querySelector('.picker-none').hidden", true)
                .await;
            assert_eq!(page.value(top).await, before, "{width}");
        }
    });
}

#[test]
fn the_picker_begins_with_the_failures_and_says_when_nothing_fits_well() {
    with_page(async |page| {
        page.open("").await;
        page.click(".header-scenario").await;
        let in_sight = "[...document.querySelectorAll('.picker-failures h4 button')].filter((failure) =>
            failure.getBoundingClientRect().bottom <= document.querySelector('dialog').getBoundingClientRect().bottom).length >= 9";
        page.becomes(in_sight, true).await;
        page.type_text("web hook processed twice").await;
        page.wait_for_text(".preset-failure", "Cure: ").await;
        page.click(".preset-failure [data-basic=webhook-ok]").await;
        page.becomes(SCENARIO, "webhook-ok").await;
        page.click(".header-scenario").await;
        page.becomes(FOCUSED, "picker-search").await;
        page.type_text("postgres vacuum is slow").await;
        page.wait_for_text(".picker-found h3", "No scenario fits well").await;
    });
}
