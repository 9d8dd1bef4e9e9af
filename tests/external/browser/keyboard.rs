//! Keyboard: markers, menus and dialogs without a pointer.

use crate::links::{allow_clipboard, clipboard};
use crate::page::{Page, with_page};
use crate::selectors::{CAN_UNDO, HEALTHY, LOST, MARKERS, NOT_SAVED, SCENARIO, TEXT, VERDICT, cell, preset};
use serde_json::json;

/// More than the number of focusable elements.
const TABS_MAX: usize = 80;
/// True if a marker on the timeline has the focus.
const ON_MARKER: &str = "document.activeElement.matches('.markers [role=slider]')";
const NOW: &str = "Number(document.activeElement.getAttribute('aria-valuenow'))";
const MENU: &str = "document.querySelector('[role=dialog].menu') !== null";

async fn tab_until(page: &Page, reached: &str) {
    for _ in 0..TABS_MAX {
        page.keys(&["Tab"]).await;
        if page.value(reached).await == true {
            return;
        }
    }
    panic!("the Tab key does not reach {reached}");
}

#[test]
fn a_marker_is_focused_by_tab_and_has_an_accessible_value() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        tab_until(page, ON_MARKER).await;
        let said = "['aria-label', 'aria-valuetext', 'aria-valuemin', 'aria-valuenow', 'aria-valuemax']
            .map((name) => document.activeElement.getAttribute(name))";
        let words = json!(["crash of Shop", "Shop crashes after the commit", "0", "3", "4"]);
        assert_eq!(page.value(said).await, words);
    });
}

#[test]
fn arrow_keys_move_the_marker_between_snap_points() {
    with_page(async |page| {
        page.open("").await;
        tab_until(page, ON_MARKER).await;
        page.keys(&["ArrowLeft"]).await;
        page.becomes(VERDICT, NOT_SAVED).await;
        page.keys(&["ArrowRight"]).await;
        page.becomes(MARKERS, json!(["Shop crashes after the commit"])).await;
        page.becomes(VERDICT, LOST).await;
        page.keys(&["ArrowUp"]).await;
        page.becomes(MARKERS, json!(["Shop crashes after the publish"])).await;
        page.keys(&["ArrowDown"]).await;
        page.becomes(VERDICT, LOST).await;
        assert_eq!(page.value(ON_MARKER).await, true, "the focus stays on the marker");
    });
}

#[test]
fn home_end_and_page_keys_move_the_marker_further() {
    with_page(async |page| {
        page.open(&preset("C15")).await;
        // One item has too few crash points for a page.
        page.focus(".follow-menu").await;
        page.keys(&["End"]).await;
        tab_until(page, ON_MARKER).await;
        let last = page
            .value("Number(document.activeElement.getAttribute('aria-valuemax'))")
            .await;
        assert!(last.as_u64() > Some(5), "room for a page: {last}");
        page.keys(&["Home"]).await;
        page.becomes(NOW, 0).await;
        page.keys(&["PageUp"]).await;
        page.becomes(NOW, 5).await;
        page.keys(&["PageDown"]).await;
        page.becomes(NOW, 0).await;
        page.keys(&["ArrowLeft"]).await;
        page.becomes(NOW, 0).await;
        page.keys(&["End"]).await;
        page.becomes(NOW, last).await;
    });
}

#[test]
fn delete_removes_the_marker_and_undo_restores_it() {
    with_page(async |page| {
        page.open("").await;
        tab_until(page, ON_MARKER).await;
        page.keys(&["Delete"]).await;
        page.becomes(MARKERS, json!([])).await;
        let harm = "At risk. A crash of Shop after the commit loses the event for order 1001.";
        page.becomes(VERDICT, harm).await;
        let on_its_cell = "document.activeElement.matches('[data-lane=Shop] .cell[data-stop=\"3\"]')";
        page.becomes(on_its_cell, true).await;
        let crash = format!("/^crash/m.test({TEXT})");
        assert_eq!(
            page.value(&crash).await,
            false,
            "the program says what the timeline shows"
        );
        page.keys(&["Control+z"]).await;
        page.becomes(VERDICT, LOST).await;
    });
}

#[test]
fn enter_on_a_preview_strip_adds_a_marker() {
    with_page(async |page| {
        page.open(&preset("O3")).await;
        page.becomes(SCENARIO, "O3").await;
        page.becomes(MARKERS, json!([])).await;
        tab_until(page, "document.activeElement.matches('[data-lane=Shop] .cell')").await;
        page.keys(&["ArrowRight", "Enter"]).await;
        page.becomes(MARKERS, json!(["Shop crashes after the start of the transaction"]))
            .await;
        page.becomes(ON_MARKER, true).await;
        page.keys(&["ArrowRight"]).await;
        page.becomes(MARKERS, json!(["Shop crashes after the insert into orders"]))
            .await;
    });
}

#[test]
fn a_menu_opens_by_keyboard_and_returns_the_focus() {
    with_page(async |page| {
        page.open("").await;
        tab_until(page, ON_MARKER).await;
        page.keys(&["Enter"]).await;
        page.becomes(MENU, true).await;
        page.becomes("document.activeElement.closest('.menu') !== null", true)
            .await;
        page.keys(&["Escape"]).await;
        page.becomes(MENU, false).await;
        page.becomes(ON_MARKER, true).await;
        assert_eq!(page.value(CAN_UNDO).await, false, "looking changes nothing");
    });
}

#[test]
fn the_fault_menu_changes_and_removes_the_fault_by_keyboard() {
    with_page(async |page| {
        page.open("").await;
        tab_until(page, ON_MARKER).await;
        page.keys(&["Enter"]).await;
        page.becomes(MENU, true).await;

        choose(page, "never").await;
        page.becomes(&has_line("crash after Shop.commit.1 never"), true).await;
        choose(page, "before").await;
        page.becomes(&has_line("crash before Shop.commit.1 never"), true).await;
        choose(page, "pause").await;
        page.becomes(
            MARKERS.replace("aria-valuetext", "aria-label").as_str(),
            json!(["pause of Shop"]),
        )
        .await;
        page.becomes(VERDICT, HEALTHY).await;
        choose(page, "Remove").await;
        page.becomes(MARKERS, json!([])).await;
        page.becomes(MENU, false).await;
    });
}

/// Selects an entry of the open menu by keyboard.
async fn choose(page: &Page, entry: &str) {
    let on_entry = format!(
        "document.activeElement.closest('.menu') !== null && document.activeElement.innerText.trim() === {}",
        json!(entry)
    );
    if page.value(&on_entry).await != true {
        tab_until(page, &on_entry).await;
    }
    page.keys(&["Enter"]).await;
}

fn has_line(line: &str) -> String {
    format!("{TEXT}.split('\\n').includes({})", json!(line))
}

#[test]
fn dialogs_close_with_escape_and_return_the_focus() {
    with_page(async |page| {
        page.open("").await;
        for opener in [".header-scenario", "button[aria-label=Help]"] {
            page.focus(opener).await;
            page.keys(&["Enter"]).await;
            page.becomes("document.querySelector('dialog[open]') !== null", true)
                .await;
            page.becomes("document.activeElement.closest('dialog') !== null", true)
                .await;
            page.keys(&["Escape"]).await;
            page.becomes("document.querySelector('dialog') === null", true).await;
            page.becomes(&format!("document.activeElement.matches('{opener}')"), true)
                .await;
        }
    });
}

#[test]
fn a_scenario_is_selected_by_keyboard() {
    with_page(async |page| {
        page.open("").await;
        page.focus(".header-scenario").await;
        page.keys(&["Enter"]).await;
        tab_until(
            page,
            "document.activeElement.matches('details:has([data-preset=O3]) > summary')",
        )
        .await;
        page.keys(&["Enter"]).await;
        tab_until(page, "document.activeElement.matches('[data-preset=O3]')").await;
        page.keys(&["Enter"]).await;
        page.becomes(SCENARIO, "O3").await;
        page.becomes("document.querySelector('dialog') === null", true).await;
    });
}

#[test]
fn a_preview_strip_is_a_single_tab_stop() {
    with_page(async |page| {
        page.open("").await;
        page.focus(&cell("Shop", 3)).await;
        page.keys(&["Tab"]).await;
        let left = "document.activeElement.matches('.cell')";
        assert_eq!(
            page.value(left).await,
            false,
            "arrows go on within the strip, Tab leaves it"
        );
    });
}

/// True if nothing has the keyboard focus.
const FOCUS_LOST: &str = "document.activeElement === document.body || !document.activeElement.checkVisibility()";

/// Counts the keys that the page receives. A modifier counts with its key.
const COUNT_KEYS: &str = "window.keysPressed = 0; addEventListener('keydown', (event) => {
    if (!['Shift', 'Control'].includes(event.key)) window.keysPressed += 1;
}, true);";

/// The task: open a design, break it, read why, repair it, and copy its link. Each further tab stop on the way costs a key.
#[test]
fn the_whole_task_takes_at_most_25_keys() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        allow_clipboard(page).await;
        page.run(COUNT_KEYS).await;
        // Open by search.
        page.keys(&["Control+k"]).await;
        page.becomes("document.activeElement.className", "picker-search").await;
        page.keys(&["o", "3", "Enter"]).await;
        page.becomes(SCENARIO, "O3").await;
        page.wait_until("document.querySelector('[data-lane=Relay] .cell') && !document.querySelector('.marker')")
            .await;
        page.becomes("document.activeElement.matches('[data-lane=Shop] .cell')", true)
            .await;
        // Crash the relay, and move the crash until the event is sent twice.
        tab_until(page, "document.activeElement.matches('[data-lane=Relay] .cell')").await;
        page.keys(&["Enter"]).await;
        page.becomes(ON_MARKER, true).await;
        page.keys(&["ArrowRight"]).await;
        page.wait_until(&format!("{VERDICT}.startsWith('Duplicate')")).await;
        // Read why, then take the change that holds.
        // F6 moves the focus only after the page is drawn, so the next key waits for it.
        page.keys(&["F6"]).await;
        page.becomes("document.activeElement.matches('.tab-program')", true)
            .await;
        tab_until(page, "document.activeElement.matches('.tab-why')").await;
        page.keys(&["Enter"]).await;
        page.wait_until("document.querySelector('.why-conclusion')").await;
        page.wait_until("document.querySelector('.verdict-action [aria-haspopup]')")
            .await;
        page.keys(&["Shift+F6"]).await;
        page.becomes(ON_MARKER, true).await;
        page.keys(&["Shift+F6"]).await;
        page.becomes("document.activeElement.matches('.verdict-action *')", true)
            .await;
        page.keys(&["Enter"]).await;
        page.becomes("document.activeElement.matches('.change-take')", true)
            .await;
        page.keys(&["Enter"]).await;
        page.wait_until(&format!("{VERDICT}.startsWith('Healthy')")).await;
        // The button is gone, the focus is not.
        page.becomes("document.activeElement.matches('.verdict *')", true).await;
        // Share.
        page.keys(&["Shift+S"]).await;
        page.becomes("document.activeElement.matches('.sharing-choice')", true)
            .await;
        page.keys(&["Enter"]).await;
        page.wait_for_text(".sharing-copy", "Copied").await;
        assert_eq!(page.value("location.href").await, clipboard(page).await.as_str());
        let keys = page.value("window.keysPressed").await.as_u64().expect("a number");
        assert!((1..=25).contains(&keys), "{keys} keys");
    });
}

#[test]
fn the_focus_stays_near_a_button_that_disappears() {
    with_page(async |page| {
        page.open("").await;
        page.focus(".story-next").await;
        page.keys(&["Enter"]).await;
        page.becomes(SCENARIO, "O2").await;
        page.focus(".story-previous").await;
        page.keys(&["Enter"]).await;
        page.becomes(SCENARIO, "O1").await;
        page.becomes(FOCUS_LOST, false).await;
        page.press("Undo").await;
        page.becomes(SCENARIO, "O2").await;
        page.focus("button[aria-label=Undo]").await;
        page.keys(&["Enter"]).await;
        page.becomes(SCENARIO, "O1").await;
        page.becomes("document.activeElement.matches('button:enabled')", true)
            .await;
    });
}

#[test]
fn the_first_tab_stop_skips_to_the_timeline() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.keys(&["Tab", "Enter"]).await;
        page.becomes(ON_MARKER, true).await;
    });
}

#[test]
fn tab_and_letters_in_the_program_leave_the_broker_as_it_is() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.open_panel("program").await;
        page.focus(".program-field").await;
        page.keys(&["Tab", "a", "c", "k"]).await;
        page.settle().await;
        assert_eq!(page.value(&format!("{TEXT}.includes(' like ')")).await, false);
    });
}

#[test]
fn typing_does_not_replace_the_search_field_of_the_picker() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.keys(&["Control+k"]).await;
        page.becomes("document.activeElement.className", "picker-search").await;
        page.run("window.field = document.activeElement;").await;
        page.keys(&["p", "o", "l", "l"]).await;
        page.wait_until("document.querySelector('.picker-found') !== null")
            .await;
        page.becomes("field.isConnected && field.value", "poll").await;
    });
}
