//! The menu *Share*, the embedded page, and the page without a network.

use crate::links::{allow_clipboard, clipboard};
use crate::page::{with_broken_page, with_page};
use crate::selectors::{LOST, VERDICT};
use crate::server::{HOST, IS_GONE, PUBLISHED};
use serde_json::json;
use std::sync::atomic::Ordering;

#[test]
fn the_menu_copies_a_comment_and_a_snippet_and_draws_a_picture() {
    with_page(async |page| {
        page.open("").await;
        allow_clipboard(page).await;
        page.becomes(VERDICT, LOST).await;
        page.click(".header-share").await;
        page.click(".sharing-choice:nth-child(2)").await;
        page.wait_for_text(".sharing-comment", "1 loses order 1001").await;
        page.click(".sharing-copy").await;
        page.wait_for_text(".sharing-copy", "Copied").await;
        let comment = clipboard(page).await;
        assert!(
            comment.starts_with("**✗ Lost") && comment.contains("```mermaid"),
            "{comment}"
        );

        page.click(".sharing-choice:nth-child(3)").await;
        page.wait_until("document.querySelector('.sharing-picture').naturalWidth === 1280")
            .await;

        page.click(".sharing-choice:nth-child(4)").await;
        page.click(".sharing-copy").await;
        page.wait_for_text(".sharing-copy", "Copied").await;
        let snippet = clipboard(page).await;
        assert!(
            snippet.starts_with("<iframe src=") && snippet.contains("?embed=1#1/O1."),
            "{snippet}"
        );
    });
}

#[test]
fn an_embedded_run_tells_its_height_and_takes_changes_along() {
    with_page(async |page| {
        page.load(&format!("{HOST}?embed=1&theme=dark&lang=de"), "O5").await;
        let frame = "document.querySelector('iframe')";
        let inside = format!("{frame}.contentDocument");
        page.wait_until(&format!("{inside}.querySelector('.embedded .marker') !== null"))
            .await;
        page.wait_until(&format!(
            "Math.abs({frame}.height - {inside}.body.getBoundingClientRect().height) <= 1 && {frame}.height !== '320'"
        ))
        .await;
        page.becomes(
            &format!("[{inside}.documentElement.lang, {inside}.documentElement.dataset.theme]"),
            json!(["de", "dark"]),
        )
        .await;
        let link = format!("{inside}.querySelector('.embedded-source a').href");
        let before = page.wait_until(&link).await;
        // The keyboard moves the marker.
        page.run(&format!(
            "const marker = {inside}.querySelector('.marker');
             marker.focus();
             marker.dispatchEvent(new ({frame}.contentWindow.KeyboardEvent)('keydown', {{ key: 'ArrowLeft', bubbles: true }}));"
        ))
        .await;
        page.wait_until(&format!("{link} !== {before} && {link}.includes('/#1/O5~')"))
            .await;
    });
}

#[test]
fn an_embedded_run_hides_no_lane_at_the_height_of_its_snippet() {
    with_page(async |page| {
        page.language("de-DE").await;
        for id in ["O1", "O10", "P5"] {
            page.resize(1280, 900).await;
            page.open(id).await;
            allow_clipboard(page).await;
            page.click(".header-share").await;
            page.click(".sharing-choice:nth-child(4)").await;
            page.click(".sharing-copy").await;
            page.wait_for_text(".sharing-copy", "Kopiert").await;
            let snippet = clipboard(page).await;
            let height = snippet
                .split("height=\"")
                .nth(1)
                .and_then(|rest| rest.split('"').next());
            let height = height.and_then(|height| height.parse().ok()).expect("a height");
            page.load("/?embed=1", id).await;
            for width in [600, 720, 1100] {
                page.resize(width, height).await;
                page.settle().await;
                let is_whole = "document.querySelector('.picture-place svg') !== null
                    && document.querySelector('.timeline-sheet').getBoundingClientRect().bottom + scrollY
                        <= document.querySelector('.embedded-source').getBoundingClientRect().top";
                page.becomes(is_whole, true).await;
            }
        }
    });
}

#[test]
fn a_published_page_works_without_a_network_after_the_first_visit() {
    // The browser may report requests that got no answer.
    with_broken_page(async |page| {
        page.load(PUBLISHED, "").await;
        page.wait_until("'started' in document.documentElement.dataset").await;
        page.becomes(VERDICT, LOST).await;
        // The page itself is stored last.
        page.run("caches.open('crashpoint').then((cache) => { window.kept = cache; })")
            .await;
        page.wait_until("kept !== undefined").await;
        page.wait_until(
            "(kept.match(location.href.split('#')[0]).then((found) => { window.isKept = Boolean(found); }), window.isKept)",
        )
        .await;
        IS_GONE.store(true, Ordering::SeqCst);
        page.load(PUBLISHED, "O5").await;
        page.wait_until("document.title.includes('Outbox')").await;
        assert_eq!(page.value("navigator.serviceWorker.controller !== null").await, true);
    });
}
