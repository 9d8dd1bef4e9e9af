//! Links: sharing, opening, invalid and outdated links.

use crate::page::{Page, with_page};
use crate::selectors::{LOST, MARKERS, NOTICES, SCENARIO, TEXT, VERDICT, preset, shared_state};
use serde_json::{Value, json};

/// Allows the page to write to the clipboard and the test to read it.
pub async fn allow_clipboard(page: &Page) {
    let permissions = json!({ "permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"] });
    page.devtools("Browser.grantPermissions", permissions).await;
}

pub async fn clipboard(page: &Page) -> String {
    let script = "navigator.clipboard.readText().then(arguments[0], (error) => arguments[0]('refused: ' + error))";
    let text = page
        .client
        .execute_async(script, vec![])
        .await
        .expect("a script that ends");
    text.as_str().unwrap_or_default().to_owned()
}

/// Changes the page, shares it, and checks that the link shows the same in another browser.
fn assert_link_restores(change: impl AsyncFnOnce(&Page)) -> String {
    let (link, seen) = with_page(async |page| {
        page.open("").await;
        allow_clipboard(page).await;
        page.becomes(VERDICT, LOST).await;
        change(page).await;
        page.click(".header-share").await;
        page.click(".sharing-choice").await;
        page.wait_for_text(".sharing-copy", "Copied").await;
        page.becomes(ANNOUNCED, "Link copied").await;
        let copied = clipboard(page).await;
        assert_eq!(
            page.value("location.href").await,
            copied.as_str(),
            "the address bar holds the same link"
        );
        (copied, page.current_state().await)
    });
    let fragment = link.split_once('#').expect("a fragment").1.to_owned();
    with_page(async |page| {
        page.open(&fragment).await;
        page.open_panel("state").await;
        page.wait_until(&format!(
            "JSON.stringify({}) === {}",
            shared_state(),
            json!(seen.to_string())
        ))
        .await;
        assert_eq!(page.value(NOTICES).await, json!([]));
        assert_eq!(page.fragment().await, format!("#{fragment}"));
    });
    fragment
}

/// Announcement to screen readers.
const ANNOUNCED: &str = "document.querySelector('[role=status][aria-live=polite].off-screen').textContent.trim()";

#[test]
fn a_link_restores_a_preset_with_a_moved_marker() {
    let fragment = assert_link_restores(async |page| {
        page.key_on_marker("ArrowLeft").await;
        page.becomes(MARKERS, json!(["Shop crashes after the insert into orders"]))
            .await;
    });
    assert!(fragment.len() < 80, "a moved marker needs no long link: {fragment}");
}

#[test]
fn a_link_restores_an_edited_text_and_the_play_head() {
    assert_link_restores(async |page| {
        page.caret_after("  at 0s place(1001, 120)").await;
        page.type_text("\nat 1s place(1002, 80)").await;
        page.becomes(&format!("{TEXT}.includes('1002')"), true).await;
        page.press("Previous moment").await;
    });
}

#[test]
fn the_copy_button_resets_after_a_change() {
    with_page(async |page| {
        page.open("").await;
        allow_clipboard(page).await;
        page.click(".header-share").await;
        page.click(".sharing-choice").await;
        page.wait_for_text(".sharing-copy", "Copied").await;
        page.press("Close").await;
        page.key_on_marker("ArrowLeft").await;
        page.click(".header-share").await;
        page.becomes("document.querySelector('.sharing-copy').innerText.trim()", "Copy")
            .await;
    });
}

/// Changes the fragment of the open page, like a click on a link.
async fn follow(page: &Page, fragment: &str) {
    page.run(&format!("location.hash = {}", json!(fragment))).await;
}

#[test]
fn an_invalid_link_shows_the_reason_and_keeps_the_open_scenario() {
    with_page(async |page| {
        page.open(&preset("O5")).await;
        page.becomes(SCENARIO, "O5").await;
        page.key_on_marker("ArrowLeft").await;
        let (before, address) = (page.current_state().await, page.fragment().await);
        let whole = address.trim_start_matches('#');
        let cut = whole[..whole.len() - 3].to_owned();
        let altered = whole.replacen("Relay", "Reley", 1);
        assert_ne!(altered, whole);
        let long = format!("1/s/{}", "A".repeat(9_000));
        let cases = [
            (cut.as_str(), "its end is missing"),
            (altered.as_str(), "its checksum does not match"),
            ("section-2", "There is no scenario section-2"),
            ("lesson/3", "This is not a Crashpoint link"),
            ("1/O99.0000", "no"),
            ("3/O5.0000", "made by a newer version"),
            (long.as_str(), "too long: 9004 characters"),
        ];
        for (fragment, reason) in cases {
            follow(page, fragment).await;
            page.wait_until(&format!(
                "{NOTICES}.some((notice) => notice.includes('could not be opened') && notice.includes({}))",
                json!(reason)
            ))
            .await;
            assert_eq!(page.current_state().await, before, "{fragment:.40}");
            assert_eq!(page.fragment().await, address, "{fragment:.40}");
            page.press("Dismiss").await;
            page.becomes(NOTICES, json!([])).await;
        }
    });
}

#[test]
fn a_page_opened_with_an_invalid_link_is_usable() {
    with_page(async |page| {
        page.open("3/something-new").await;
        page.becomes(VERDICT, LOST).await;
        page.wait_for_text(".notice", "made by a newer version").await;
        page.key_on_marker("ArrowLeft").await;
        page.becomes(MARKERS, json!(["Shop crashes after the insert into orders"]))
            .await;
    });
}

#[test]
fn a_link_to_a_changed_preset_opens_its_current_version_with_a_notice() {
    with_page(async |page| {
        page.open("1/O5.0000").await;
        page.becomes(SCENARIO, "O5").await;
        page.wait_for_text(".notice", "an earlier version of O5").await;
        page.press("Dismiss").await;
        page.becomes(NOTICES, json!([])).await;
    });
}

#[test]
fn a_link_replaces_a_text_with_errors_that_the_browser_has_kept() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.caret_after("  at 0s place(1001, 120)").await;
        page.type_text("\nat 1s plce(1002, 80)").await;
        page.becomes("Object.values(localStorage).join().includes('plce(1002, 80)')", true)
            .await;
        let mine = page.value(TEXT).await;

        follow(page, &preset("O5")).await;
        page.becomes(SCENARIO, "O5").await;
        page.press("Undo").await;
        page.becomes(TEXT, mine).await;
    });
}

#[test]
fn the_same_link_can_be_opened_again() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        for (link, scenario) in [("O5", "O5"), ("O1", "O1"), ("O5", "O5")] {
            follow(page, &preset(link)).await;
            page.becomes(SCENARIO, scenario).await;
        }
        assert_eq!(page.value(NOTICES).await, Value::Array(vec![]));
    });
}

#[test]
fn a_notice_about_a_link_ends_when_something_else_is_opened() {
    with_page(async |page| {
        page.open("3/something-new").await;
        page.wait_until(&format!(
            "{NOTICES}.some((notice) => notice.includes('could not be opened'))"
        ))
        .await;
        page.click(".header-scenario").await;
        page.click("[data-basic=C01]").await;
        page.becomes(SCENARIO, "C01").await;
        page.becomes(NOTICES, json!([])).await;
    });
}
