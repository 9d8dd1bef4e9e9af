//! Nothing moves under the pointer, and the second click of a double click acts on nothing new.

use crate::gestures::Pointer;
use crate::page::{Page, with_page};
use crate::selectors::{TEXT, link_of};
use serde_json::json;

const TITLES: &str = "[...document.querySelectorAll('[data-own]')].map((own) => own.innerText.trim())";

fn place(selector: &str) -> String {
    format!(
        "(({{ x, y }}) => [x, y])(document.querySelector({}).getBoundingClientRect())",
        json!(selector)
    )
}

async fn list_three_scenarios(page: &Page) {
    page.open("").await;
    page.run("for (const [key, id] of ['a', 'b', 'c'].entries()) localStorage[`crashpoint.own.${key + 1}`] = `scenario ${id}\\n`;")
        .await;
    page.open("").await;
    page.click(".header-scenario").await;
    page.becomes(TITLES, json!(["c", "b", "a"])).await;
}

#[test]
fn a_double_click_deletes_one_scenario_and_moves_no_other() {
    with_page(async |page| {
        list_three_scenarios(page).await;
        let last = page.value(&place("[data-own='1']")).await;
        page.double_click(".own-entry button.tool:last-child").await;
        page.becomes(TITLES, json!(["b", "a"])).await;
        assert_eq!(page.value(&place("[data-own='1']")).await, last);

        page.click(".own-entry button.tool:last-child").await;
        page.click(".own-deleted button").await;
        page.becomes(TITLES, json!(["c", "a"])).await;
        page.click(".own-deleted button").await;
        page.becomes(TITLES, json!(["c", "b", "a"])).await;
    });
}

#[test]
fn a_click_elsewhere_takes_a_typed_name_and_escape_does_not() {
    with_page(async |page| {
        list_three_scenarios(page).await;
        page.press("Rename").await;
        page.type_text("Dropped").await;
        page.keys(&["Escape"]).await;
        page.press("Rename").await;
        page.type_text("Taken").await;
        assert!(
            !page
                .value("Object.values(localStorage).join()")
                .await
                .to_string()
                .contains("Dropped")
        );
        page.tap(Pointer::Mouse, ".own-head h3").await;
        page.becomes(TITLES, json!(["Taken", "b", "a"])).await;
    });
}

#[test]
fn a_double_click_adds_one_service_but_steps_twice() {
    with_page(async |page| {
        page.resize(1366, 680).await;
        page.open("").await;
        page.click(".header-new").await;
        page.click(".own-build .preset").await;
        page.double_click("[data-add='service']").await;
        page.becomes(&format!("{TEXT}.match(/^service /gm).length"), 2).await;

        page.open("O1").await;
        let step = "Number(document.querySelector('.controls-range').value)";
        let end = page.value(step).await.as_i64().expect("a number");
        page.double_click(".controls-buttons button:nth-child(2)").await;
        page.becomes(step, end - 2).await;
    });
}

#[test]
fn the_map_of_pairs_stays_under_the_pointer() {
    with_page(async |page| {
        page.resize(1366, 680).await;
        page.open(&link_of(include_str!("../../fixtures/page/pair.crash")))
            .await;
        page.open_panel("search").await;
        let button = page.value(&place(".search-all")).await;
        page.click(".search-all").await;
        page.wait_for_text(".search-answer", "All combinations").await;
        let middle = page.reach(".pairs-drawing").await;
        let map = page.value(&place(".pairs-drawing")).await;
        let pair = "Object.values(document.querySelector('.pairs-drawing').dataset).join()";
        for step in 0..8 {
            let point = middle.moved(-120.0, f64::from(step) * 17.0 - 20.0);
            page.move_to(Pointer::Mouse, point).await;
            page.settle().await;
            let pointed = page.value(pair).await;
            page.press_at(Pointer::Mouse, point).await;
            page.release(Pointer::Mouse).await;
            page.settle().await;
            assert_eq!(
                (page.value(pair).await, page.value(&place(".pairs-drawing")).await),
                (pointed, map.clone())
            );
        }
        page.run("document.querySelector('.panel:has(.search)').scrollTop = 0")
            .await;
        assert_eq!(page.value(&place(".search-all")).await, button);
    });
}
