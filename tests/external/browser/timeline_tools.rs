//! The tools of the timeline: play head, spare crash, list of faults and zoom.

use crate::page::with_page;
use serde_json::json;

#[test]
fn a_drag_of_the_play_head_selects_no_text() {
    use crate::gestures::Pointer;
    with_page(async |page| {
        page.open("").await;
        let axis = page.centre(".axis-times").await;
        page.drag(Pointer::Mouse, axis, axis.moved(-300.0, 40.0)).await;
        page.becomes("document.querySelector('.head-flag').textContent", "0 s")
            .await;
        assert_eq!(page.value("getSelection().toString()").await, "");
    });
}

#[test]
fn the_spare_crash_is_dropped_on_a_step() {
    use crate::gestures::Pointer;
    use crate::selectors::{MARKERS, preset};
    with_page(async |page| {
        for pointer in [Pointer::Mouse, Pointer::Finger] {
            page.open(&preset("O3")).await;
            page.becomes(MARKERS, json!([])).await;
            let spare = page.reach(".fault-spare").await;
            // The right half of the step.
            let step = page.centre("[data-lane=Relay] .block rect").await.moved(20.0, 0.0);
            page.press_at(pointer, spare).await;
            page.move_to(pointer, spare.moved(0.0, 40.0)).await;
            page.move_to(pointer, step).await;
            page.release(pointer).await;
            page.becomes(MARKERS, json!(["Relay crashes after the select from outbox"]))
                .await;
        }
    });
}

#[test]
fn a_fault_from_the_list_lands_at_the_play_head() {
    use crate::selectors::{MARKERS, preset};
    with_page(async |page| {
        page.open(&preset("O3")).await;
        page.click("[data-lane=Relay] .block").await;
        page.click(".fault-add").await;
        page.click("[data-fault=pause]").await;
        page.becomes(MARKERS, json!(["Relay pauses after the select from outbox for 30 s"]))
            .await;
        page.becomes("document.activeElement.matches('.marker')", true).await;
    });
}

#[test]
fn plus_minus_and_zero_zoom_the_timeline() {
    let width = "Number(document.querySelector('[data-lane=Shop] .block rect').getAttribute('width'))";
    let scrolls =
        "(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth)(document.querySelector('.timeline-scroller'))";
    with_page(async |page| {
        page.open(&crate::selectors::preset("O10")).await;
        page.wait_until("document.querySelector('[data-lane=Relay]')").await;
        page.settle().await;
        let fitting = page.value(width).await;
        page.focus("#marker-0").await;
        page.keys(&["+"]).await;
        page.wait_until(&format!("{width} > {fitting}")).await;
        page.becomes(scrolls, true).await;
        page.keys(&["0"]).await;
        page.becomes(width, fitting.clone()).await;
        page.becomes(scrolls, false).await;
        let second_lines = "document.querySelector('[data-lane=Shop]').textContent.includes('orders')";
        page.keys(&["-", "-"]).await;
        page.becomes(second_lines, false).await;
    });
}
