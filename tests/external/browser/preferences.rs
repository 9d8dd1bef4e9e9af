//! Preferences: language and theme, from the browser or chosen by the user.

use crate::page::{Page, with_page};
use crate::selectors::{LOST, MARKERS, VERDICT, preset};
use serde_json::json;

const LANG: &str = "document.documentElement.lang";
const VERLOREN: &str = "Verloren. Bestellung 1001 ist gespeichert, aber ihr Event wurde nie gesendet.";
/// Brightness of the painted background, from 0 to 255.
const BRIGHTNESS: &str = "(() => {
    const canvas = document.createElement('canvas').getContext('2d');
    canvas.fillStyle = getComputedStyle(document.body).backgroundColor;
    canvas.fillRect(0, 0, 1, 1);
    return canvas.getImageData(0, 0, 1, 1).data[1];
})()";

async fn german(page: &Page, fragment: &str) {
    page.open("").await;
    page.language("de-DE").await;
    page.open(fragment).await;
}

#[test]
fn a_german_browser_shows_german_texts() {
    with_page(async |page| {
        german(page, "").await;
        page.becomes(VERDICT, VERLOREN).await;
        page.becomes(LANG, "de").await;
        page.becomes(MARKERS, json!(["Shop stürzt nach dem Commit ab"])).await;
        let summary = "document.querySelector('.summaries').innerText";
        page.becomes(
            summary,
            "Shop: 4 von 5 Absturzstellen halten, 1 verliert Bestellung 1001.",
        )
        .await;
    });
}

#[test]
fn a_german_page_has_no_english_texts() {
    with_page(async |page| {
        german(page, "").await;
        page.becomes(VERDICT, VERLOREN).await;
        // All names and texts except those of the scenario.
        let words = "[...document.querySelectorAll('button, [role], section, output, h2, h3, th, label, [title]')]
            .filter((element) => !element.closest('.code, .program-field, .dialog'))
            .flatMap((element) => [element.getAttribute('aria-label'), element.getAttribute('title'),
                element.getAttribute('aria-valuetext'), element.children.length === 0 ? element.textContent : null])
            .filter(Boolean).join(' | ')";
        let words = page.value(words).await;
        let words = words.as_str().expect("a text");
        let english = [
            "Undo",
            "Redo",
            "Share",
            "Help",
            "Close",
            "crash",
            "after",
            "before",
            "try)",
            " hold",
            "Data",
            "Why",
            "Events",
            "Same",
            "Next",
            "Previous",
            "drag",
            "down",
            "empty",
            "at the end",
            "the ",
            " of ",
        ];
        let left: Vec<_> = english.iter().filter(|word| words.contains(**word)).collect();
        assert!(left.is_empty(), "{left:?} in {words}");
    });
}

#[test]
fn the_chosen_language_is_kept_after_a_reload() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        let address = page.fragment().await;
        page.click(".tool-language").await;
        page.becomes(VERDICT, VERLOREN).await;
        page.becomes(LANG, "de").await;
        assert_eq!(page.fragment().await, address, "a link has no language");
        page.client.refresh().await.expect("a reload");
        page.wait_until("'started' in document.documentElement.dataset").await;
        page.becomes(VERDICT, VERLOREN).await;
        page.becomes(LANG, "de").await;
        page.click(".tool-language").await;
        page.becomes(VERDICT, LOST).await;
        page.becomes(LANG, "en").await;
    });
}

#[test]
fn the_theme_follows_the_system() {
    with_page(async |page| {
        for (theme, dark) in [("light", false), ("dark", true)] {
            page.media(&[("prefers-color-scheme", theme)]).await;
            page.open("").await;
            page.becomes(&format!("{BRIGHTNESS} < 80"), dark).await;
            page.becomes(&format!("{BRIGHTNESS} > 200"), !dark).await;
        }
    });
}

#[test]
fn the_chosen_theme_is_kept_after_a_reload() {
    with_page(async |page| {
        page.media(&[("prefers-color-scheme", "light")]).await;
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        // The switch cycles through system, light and dark.
        for (theme, dark) in [("light", false), ("dark", true)] {
            page.click(".tool-theme").await;
            page.becomes("document.documentElement.dataset.theme", theme).await;
            page.becomes(&format!("{BRIGHTNESS} < 80"), dark).await;
        }
        page.client.refresh().await.expect("a reload");
        page.wait_until("'started' in document.documentElement.dataset").await;
        page.becomes(VERDICT, LOST).await;
        page.becomes(&format!("{BRIGHTNESS} < 80"), true).await;
        page.click(".tool-theme").await;
        page.becomes("document.documentElement.dataset.theme ?? null", json!(null))
            .await;
        page.becomes(&format!("{BRIGHTNESS} > 200"), true).await;
    });
}

#[test]
fn the_verdict_is_translated_to_german() {
    with_page(async |page| {
        german(page, &preset("O5")).await;
        page.wait_until(&format!(
            "{VERDICT}.startsWith('Doppelt. Das Event zu Bestellung 1003')"
        ))
        .await;
    });
}
