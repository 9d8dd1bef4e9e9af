//! Fault markers: added from the gutter and the strips; markers that the run does not reach.

use crate::gestures::Pointer;
use crate::page::with_page;
use crate::selectors::{LOST, MARKERS, NOT_REACHED, NOT_SAVED, TEXT, VERDICT, cell, preset};
use serde_json::json;

fn gutter(line: u64) -> String {
    format!(".gutter-line[data-line='{line}'] button")
}

#[test]
fn a_click_in_the_gutter_adds_a_crash_and_the_next_moves_it_one_occurrence_later() {
    with_page(async |page| {
        page.open(&preset("C15")).await;
        page.wait_until(&format!("{MARKERS}.length === 1")).await;
        page.open_panel("program").await;
        let line = page
            .line("      publish events (id = row.id, key = row.order_id, body = row.event)")
            .await;
        // The first relay is paused, so the second one executes the line first.
        let last = format!("{MARKERS}.filter((marker) => marker.includes('crashes'))");
        page.click(&gutter(line)).await;
        page.becomes(&last, json!(["Relay#2 crashes after the publish"])).await;
        page.click(&gutter(line)).await;
        page.becomes(&last, json!(["Relay#2 crashes after the publish (2nd time)"]))
            .await;
        page.becomes(&format!("{MARKERS}.length"), 2).await;
    });
}

#[test]
fn a_click_in_the_gutter_after_the_last_occurrence_removes_the_crash() {
    with_page(async |page| {
        page.open(&preset("O3")).await;
        page.becomes(MARKERS, json!([])).await;
        page.open_panel("program").await;
        let line = page
            .line("    insert into orders (id, total) values (:id, :total)")
            .await;
        page.click(&gutter(line)).await;
        page.becomes(MARKERS, json!(["Shop crashes after the insert into orders"]))
            .await;
        page.click(&gutter(line)).await;
        page.becomes(MARKERS, json!([])).await;
    });
}

#[test]
fn a_click_on_a_preview_strip_moves_the_marker() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.click(&cell("Shop", 1)).await;
        page.becomes(VERDICT, NOT_SAVED).await;
        page.becomes(MARKERS, json!(["Shop crashes after the start of the transaction"]))
            .await;
        page.click(&cell("Shop", 3)).await;
        page.becomes(VERDICT, LOST).await;
    });
}

#[test]
fn a_click_on_the_preview_strip_of_another_service_moves_the_marker_there() {
    with_page(async |page| {
        page.open(&preset("O3")).await;
        page.becomes(MARKERS, json!([])).await;
        page.click(&cell("Shop", 4)).await;
        page.click(&cell("Relay", 0)).await;
        page.becomes(MARKERS, json!(["Relay crashes after the select from outbox"]))
            .await;
    });
}

#[test]
fn a_marker_that_is_not_reached_is_shown_and_kept() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.caret_after("crash after Shop.commit.1 restart 5s").await;
        page.type_text("\ncrash after Shop.commit.2 restart 5s").await;
        page.becomes(
            NOT_REACHED,
            json!(["Did not happen: Shop crashes after the commit (2nd time)"]),
        )
        .await;
        page.becomes(MARKERS, json!(["Shop crashes after the commit"])).await;
        // Moving another marker does not change it.
        let (handle, stop) = (page.handle(0).await, page.cell("Shop", 2).await);
        page.drag(Pointer::Mouse, handle, handle.moved(stop.x - handle.x, 0.0))
            .await;
        let missing =
            "Not hit. This did not happen: Shop crashes after the commit (2nd time). The run never gets there.";
        page.becomes(VERDICT, missing).await;
        let kept = format!("{TEXT}.includes('crash after Shop.commit.2 restart 5s')");
        assert_eq!(page.value(&kept).await, true);
        assert_eq!(
            page.value(NOT_REACHED).await,
            json!(["Did not happen: Shop crashes after the commit (2nd time)"])
        );
    });
}

#[test]
fn a_click_outside_a_menu_closes_it() {
    with_page(async |page| {
        page.open("").await;
        page.open_options().await;
        page.click(".fault-menu").await;
        page.becomes("document.querySelector('.menu') !== null", true).await;
        let heading = page.centre("h1").await;
        page.press_at(Pointer::Mouse, heading).await;
        page.release(Pointer::Mouse).await;
        page.becomes("document.querySelector('.menu') === null", true).await;
    });
}
