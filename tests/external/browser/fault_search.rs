//! Fault search in a Web Worker: start, progress, pause, cancel. The page stays responsive.

use crate::gestures::{Point, Pointer};
use crate::page::{Page, with_page};
use crate::selectors::{LOST, MARKERS, SCENARIO, VERDICT, link_of, preset};
use crate::server::FOLDER;
use serde_json::json;

const STAGE: &str = "document.querySelector('.search-stage').innerText";
const ANSWER: &str = "document.querySelector('.search-answer').innerText.trim()";
const COUNT: &str = "document.querySelector('.search-count').innerText";

/// Sixty orders: some hundred thousand pairs of faults, too many for a test.
const LARGE: &str = include_str!("large.crash");

/// A poison message: redelivered without end.
const POISON_MESSAGE: &str = "\
scenario endless-poison

broker rabbit
  queue events

service Shop
  at 0s
    publish events (id = 1)

service Consumer
  receive events as m
    nack m

promise no rabbit.events
";

/// The largest number of instances.
const MANY_INSTANCES: &str = "\
scenario endless-crowd

broker rabbit
  queue greetings

service Greeter x1000
  every 1s
    publish greetings (id = self)

promise no rabbit.greetings
";

/// A loop without requests.
const LOOP: &str = "\
scenario endless-loop

broker rabbit
  queue greetings

service Spinner
  start
    publish greetings (id = 1)
    n = 0
    repeat
      n = n + 1

promise no rabbit.greetings
";

async fn open_tab(page: &Page, fragment: &str) {
    page.open(fragment).await;
    page.click(".tab-search").await;
    page.wait_until("document.querySelector('.search')").await;
}

/// Checks that the page responds: opens and closes Help.
async fn assert_responsive(page: &Page) {
    page.click("button[aria-label=Help]").await;
    page.becomes("document.querySelector('dialog[open]') !== null", true)
        .await;
    page.keys(&["Escape"]).await;
    page.becomes("document.querySelector('dialog[open]') === null", true)
        .await;
}

#[test]
fn a_fault_search_finds_the_smallest_set_and_shows_it_on_the_timeline() {
    with_page(async |page| {
        open_tab(page, "").await;
        page.key_on_marker("Enter").await;
        page.press("Remove").await;
        page.becomes(MARKERS, json!([])).await;
        page.click(".search-begin").await;
        page.wait_for_text(".search-answer", "One fault is enough: Shop").await;
        page.wait_for_text(".search-count", "run").await;
        page.becomes(VERDICT, LOST).await;
        page.becomes("document.querySelector('.search-earlier').hidden", true)
            .await;
        page.screenshot("search").await;
        page.press("Undo").await;
        page.becomes(MARKERS, json!([])).await;
    });
}

#[test]
fn a_fault_search_works_if_the_page_is_in_a_folder() {
    with_page(async |page| {
        page.load(FOLDER, "").await;
        page.wait_until("'started' in document.documentElement.dataset").await;
        page.click(".tab-search").await;
        page.click(".search-begin").await;
        page.wait_for_text(".search-answer", "One fault is enough").await;
    });
}

#[test]
fn the_map_of_fault_pairs_works_by_mouse_and_keyboard() {
    with_page(async |page| {
        page.resize(1366, 680).await;
        open_tab(page, &preset("O3")).await;
        page.click(".search-all").await;
        page.wait_for_text(".search-answer", "All combinations").await;
        page.screenshot("pairs").await;
        page.wait_until(
            "(({ top, bottom, right }, panel) => top >= panel.top && bottom <= Math.min(panel.bottom, innerHeight) && right <= panel.right)
                (...['.pairs-drawing', '.panel:has(.search)'].map((part) => document.querySelector(part).getBoundingClientRect()))",
        )
        .await;
        page.becomes("document.activeElement.matches('.pairs-drawing')", true)
            .await;
        page.keys(&["PageDown", "Home", "ArrowUp", "ArrowRight"]).await;
        let look = "[document.querySelector('.pairs-drawing').dataset.row, document.querySelector('.pairs-drawing').dataset.column]";
        let size = page
            .value("Math.sqrt(2 * document.querySelectorAll('.pairs-legend li').values().map((item) => Number(item.innerText.split(': ')[1])).reduce((all, one) => all + one) + 0.25) - 0.5")
            .await;
        let size = size.as_f64().expect("a number") as u64;
        page.becomes(look, json!([(size - 2).to_string(), "1"])).await;
        page.becomes("document.querySelector('.pairs-sentence').innerText.length > 10", true)
            .await;
        page.keys(&["Enter"]).await;
        page.becomes(
            &format!("{MARKERS}.length + document.querySelectorAll('.not-reached button').length"),
            2,
        )
        .await;
        let corner = "(() => { const place = document.querySelector('.pairs-drawing').getBoundingClientRect(); return [place.left, place.top]; })()";
        page.run("document.querySelector('.pairs-drawing').scrollIntoView({ block: 'start' })")
            .await;
        let place = page.value(corner).await;
        let at = |index: usize| place[index].as_f64().expect("a coordinate");
        let first = Point {
            x: at(0) + 5.0,
            y: at(1) + 5.0,
        };
        page.move_to(Pointer::Mouse, first).await;
        page.becomes(look, json!(["0", "0"])).await;
        page.press_at(Pointer::Mouse, first).await;
        page.release(Pointer::Mouse).await;
        page.becomes(&format!("{MARKERS}.length"), 1).await;
        page.press("Undo").await;
        page.press("Undo").await;
        page.becomes(&format!("{MARKERS}.length"), 0).await;
    });
}

#[test]
fn a_long_fault_search_is_paused_resumed_and_cancelled() {
    with_page(async |page| {
        open_tab(page, &link_of(LARGE)).await;
        page.click(".search-all").await;
        page.wait_until(&format!("/Pairs of faults: \\d/.test({COUNT})")).await;
        page.click(".search-hold").await;
        page.becomes(STAGE, "Paused.").await;
        page.settle().await;
        // Progress messages sent before the pause have arrived by now.
        assert_responsive(page).await;
        let before = page.value(COUNT).await;
        assert_responsive(page).await;
        assert_eq!(page.value(COUNT).await, before, "nothing is done meanwhile");
        page.click(".search-hold").await;
        page.becomes(STAGE, "Searching.").await;
        page.wait_until(&format!("{COUNT} !== {before}")).await;
        assert_responsive(page).await;
        page.screenshot("pairs-large").await;
        // Text in thousands of cells would take the browser longer than a frame.
        let letters = "document.querySelector('.pairs-drawing').textContent.replace(/\\s/g, '').length";
        let letters = page.value(letters).await.as_u64().expect("a number");
        assert!((1..20).contains(&letters), "{letters} letters in the drawing");
        page.click(".search-cancel").await;
        page.becomes(STAGE, "Cancelled.").await;
        page.becomes("document.querySelector('.search-begin').disabled", false)
            .await;
    });
}

#[test]
fn an_edit_stops_the_fault_search() {
    with_page(async |page| {
        open_tab(page, &link_of(LARGE)).await;
        page.click(".search-all").await;
        page.wait_until(&format!("/Pairs of faults: \\d/.test({COUNT})")).await;
        page.caret_after("scenario large").await;
        page.type_text("r").await;
        page.becomes(SCENARIO, "larger").await;
        page.open_panel("search").await;
        page.becomes(STAGE, "The search was stopped because the program has changed.")
            .await;
        page.becomes("document.querySelector('.search-earlier').hidden", false)
            .await;
        assert_responsive(page).await;
    });
}

fn assert_search_stops(text: &str) {
    with_page(async |page| {
        open_tab(page, &link_of(text)).await;
        page.click(".search-all").await;
        assert_responsive(page).await;
        page.wait_until(&format!("/^The search|^All combinations|^No/.test({ANSWER})"))
            .await;
        page.wait_for_text(".search-answer", "unknown").await;
        assert_responsive(page).await;
    });
}

#[test]
fn a_fault_search_stops_at_endless_redelivery() {
    assert_search_stops(POISON_MESSAGE);
}

#[test]
fn a_fault_search_stops_at_a_loop_without_requests() {
    assert_search_stops(LOOP);
}

#[test]
fn a_fault_search_stops_at_a_thousand_instances() {
    assert_search_stops(MANY_INSTANCES);
}

#[test]
fn a_fault_search_with_a_thousand_instances_can_be_cancelled() {
    // Each run ends, but the millions of pairs take too long for any machine.
    let many_instances = MANY_INSTANCES.replace("every 1s", "at 0s");
    with_page(async |page| {
        open_tab(page, &link_of(&many_instances)).await;
        page.click(".search-all").await;
        page.becomes("document.querySelector('.search-cancel').hidden", false)
            .await;
        page.click(".search-cancel").await;
        page.becomes(STAGE, "Cancelled.").await;
        page.click(".search-all").await;
        page.becomes("document.querySelector('.search-cancel').hidden", false)
            .await;
        page.caret_after("scenario endless-crowd").await;
        page.type_text("s").await;
        page.becomes(SCENARIO, "endless-crowds").await;
        page.open_panel("search").await;
        page.becomes(STAGE, "The search was stopped because the program has changed.")
            .await;
    });
}

#[test]
fn a_browser_without_web_workers_shows_an_error() {
    with_page(async |page| {
        open_tab(page, "").await;
        page.run("window.Worker = class { constructor() { throw new Error('no workers in this test'); } }")
            .await;
        page.click(".search-begin").await;
        page.wait_for_text(".search-stage", "no workers in this test").await;
    });
}

#[test]
fn preview_strips_show_the_selected_fault_kind() {
    with_page(async |page| {
        page.open(&preset("O3")).await;
        let cells = "document.querySelectorAll('.cell').length";
        let before = page.value(cells).await;
        page.run(
            "const kind = document.querySelector('.strikes-select');
             kind.value = 'lose-reply';
             kind.dispatchEvent(new Event('change', { bubbles: true }));",
        )
        .await;
        page.wait_until(&format!("{cells} !== {before}")).await;
        page.wait_until("/loses the reply/.test(document.querySelector('.cell').getAttribute('aria-label'))")
            .await;
        page.screenshot("strips-lose-reply").await;
        page.click(".cell").await;
        page.wait_until(&format!("{MARKERS}.some((marker) => /loses the reply/.test(marker))"))
            .await;
    });
}
