//! Play head: step, scrub, play, and the state panel at its position.

use crate::gestures::{Point, Pointer};
use crate::page::with_page;
use crate::selectors::{LOST, STATE, VERDICT, preset, rows, strip};
use serde_json::json;

const AT_START: &str = "Start of run";
/// More than the steps of O1.
const STEPS_MAX: usize = 40;

#[test]
fn the_play_head_steps_through_the_changes_of_each_event() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.open_panel("state").await;
        page.press("To the start").await;
        page.becomes(STATE, AT_START).await;
        page.becomes(&rows("orders"), json!([])).await;
        let mut seen = Vec::new();
        for _ in 0..STEPS_MAX {
            if page
                .value("document.querySelector('button[aria-label=\"Next moment\"]').disabled")
                .await
                == true
            {
                break;
            }
            let before = page.value(STATE).await;
            page.press("Next moment").await;
            page.wait_until(&format!("{STATE} !== {before}")).await;
            seen.push(page.value(&rows("orders")).await);
        }
        seen.dedup();
        // First uncommitted, then committed, then unchanged.
        let uncommitted = seen
            .iter()
            .position(|rows| rows[0][3].as_str().is_some_and(|note| note.contains("uncommitted")));
        let committed = seen.iter().position(|rows| *rows == json!([["+", "1001", "120"]]));
        let unchanged = seen.iter().rposition(|rows| *rows == json!([["", "1001", "120"]]));
        assert!(uncommitted.is_some(), "{seen:?}");
        assert!(committed > uncommitted && unchanged > committed, "{seen:?}");
    });
}

#[test]
fn the_play_head_steps_back() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.open_panel("state").await;
        let end = page.value(STATE).await;
        page.press("Previous moment").await;
        page.wait_until(&format!("{STATE} !== {end}")).await;
        page.press("Next moment").await;
        page.becomes(STATE, end).await;
        assert_eq!(page.value(VERDICT).await, LOST, "the verdict is the whole run's");
    });
}

#[test]
fn play_moves_the_play_head_to_the_end() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.open_panel("state").await;
        let end = page.value(STATE).await;
        for _ in 0..2 {
            page.press("Previous moment").await;
        }
        page.wait_until(&format!("{STATE} !== {end}")).await;
        page.press("Play").await;
        page.becomes("document.querySelector('button[aria-label=Pause]') !== null", true)
            .await;
        page.becomes(STATE, end).await;
        page.becomes("document.querySelector('button[aria-label=Replay]') !== null", true)
            .await;
    });
}

#[test]
fn play_at_the_end_restarts_and_can_be_paused() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.open_panel("state").await;
        page.press("Replay").await;
        page.wait_until(&format!(
            "{STATE} !== {} && {STATE}.startsWith('at 0.')",
            json!(AT_START)
        ))
        .await;
        page.press("Pause").await;
        page.becomes("document.querySelector('button[aria-label=Play]') !== null", true)
            .await;
    });
}

#[test]
fn the_play_head_is_scrubbed_with_slider_and_time_axis() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.open_panel("state").await;
        let end = page.value(STATE).await;
        page.focus(".controls-range").await;
        page.keys(&["Home"]).await;
        page.becomes(STATE, AT_START).await;
        page.keys(&["ArrowRight", "ArrowRight"]).await;
        page.wait_until(&format!("{STATE} !== {}", json!(AT_START))).await;

        let axis = page.centre(".axis-times").await;
        let [left, right] = ["left", "right"]
            .map(|side| format!("document.querySelector('.axis-times').getBoundingClientRect().{side}"));
        let left = page.value(&left).await.as_f64().expect("a number");
        let right = page.value(&right).await.as_f64().expect("a number");
        let at = |x: f64| Point { x, y: axis.y };
        page.press_at(Pointer::Mouse, at(right - 2.0)).await;
        page.becomes(STATE, end).await;
        page.move_to(Pointer::Mouse, at(left + 140.0)).await;
        page.becomes(STATE, AT_START).await;
        page.release(Pointer::Mouse).await;
        assert_eq!(page.value(&strip("Shop")).await, "✓✓✓✗✓", "markers stay where they are");
    });
}

#[test]
fn a_link_restores_the_play_head() {
    let (link, seen) = with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.press("To the start").await;
        for _ in 0..3 {
            page.press("Next moment").await;
        }
        page.wait_until("/event,\\d+/.test(location.hash)").await;
        (page.fragment().await, page.current_state().await)
    });
    with_page(async |page| {
        page.open(&link).await;
        page.becomes(VERDICT, LOST).await;
        assert_eq!(page.current_state().await, seen);
        assert_eq!(page.fragment().await, link);
    });
}

const STEP: &str = "document.querySelector('.player-step').innerText";

#[test]
fn a_presenters_remote_steps_through_the_story() {
    with_page(async |page| {
        page.open(&preset("I2")).await;
        let caption = "document.querySelector('.caption').innerText";
        page.becomes(caption, "The inbox already has n-9921, so Claims rolls back.")
            .await;
        for (key, step) in [("PageDown", 13), ("PageUp", 12), ("ArrowLeft", 11), ("ArrowRight", 12)] {
            page.keys(&[key]).await;
            page.becomes(STEP, format!("moment {step} of 14")).await;
        }
        page.keys(&["s"]).await;
        page.becomes(
            "document.querySelector('.player-speed [aria-pressed=true]').innerText",
            "2×",
        )
        .await;
        page.keys(&["Space"]).await;
        page.becomes(STEP, "moment 14 of 14").await;
    });
}

#[test]
fn playing_hides_the_steps_that_are_still_to_come() {
    with_page(async |page| {
        page.open(&preset("O10")).await;
        let refusal = "document.querySelector('[data-lane=inbox]').textContent.includes('already there')";
        page.becomes(refusal, true).await;
        page.press("Play").await;
        page.becomes(refusal, false).await;
        page.press("Pause").await;
        page.becomes(refusal, true).await;
        page.click("[data-lane=Relay] .block").await;
        page.becomes(STEP, "moment 5 of 22").await;
    });
}
