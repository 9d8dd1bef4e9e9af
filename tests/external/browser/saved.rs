//! The reader's own scenarios: new, kept, renamed, reopened.

use crate::page::{Page, with_page};
use crate::selectors::{LOST, NOTICES, TEXT, VERDICT};
use serde_json::json;

const TITLES: &str = "[...document.querySelectorAll('[data-own]')].map((own) => own.innerText.trim())";

async fn edit_first_scenario(page: &Page) {
    page.open("").await;
    page.becomes(VERDICT, LOST).await;
    page.caret_after("  at 0s place(1001, 120)").await;
    page.type_text("\nat 1s place(1002, 80)").await;
    page.becomes(&format!("{TEXT}.includes('place(1002, 80)')"), true).await;
}

#[test]
fn an_edited_scenario_is_found_again_after_a_reload() {
    with_page(async |page| {
        edit_first_scenario(page).await;
        let mine = page.value(TEXT).await;
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.click(".header-scenario").await;
        page.becomes(
            TITLES,
            json!(["Changed: the steps of Shop (changed from “Save, then publish”)"]),
        )
        .await;
        page.press("Rename").await;
        page.type_text("My shop").await;
        page.keys(&["Enter"]).await;
        page.becomes(TITLES, json!(["My shop"])).await;
        page.screenshot("own-scenarios").await;
        page.click("[data-own]").await;
        page.becomes("document.querySelector('.scenario-title').innerText", "My shop")
            .await;
        page.becomes("document.title.includes('My shop')", true).await;
        let program = "(text) => text.slice(text.indexOf('database'))";
        let wanted = page.value(&format!("({program})({mine})")).await;
        assert_eq!(page.value(&format!("({program})({TEXT})")).await, wanted);
    });
}

#[test]
fn a_key_that_is_typed_right_before_a_reload_is_kept() {
    with_page(async |page| {
        page.open("").await;
        page.caret_after("  at 0s place(1001, 120").await;
        // The pause after the key never comes.
        page.run(
            "const later = setTimeout;
             window.setTimeout = (work, time) => (time > 0 && time < 1000 ? 0 : later(work, time));
             document.execCommand('insertText', false, '7');",
        )
        .await;
        page.wait_until("document.querySelector('.program-typing') !== null")
            .await;
        page.client.refresh().await.expect("the page to load again");
        page.wait_until(&format!("{TEXT}.includes('place(1001, 1207)')")).await;
        page.becomes("Object.values(localStorage).join().includes('place(1001, 1207)')", true)
            .await;
    });
}

#[test]
fn a_new_scenario_begins_with_a_template() {
    with_page(async |page| {
        page.open("").await;
        page.click(".header-new").await;
        page.becomes("document.querySelectorAll('.own-templates .preset').length", 11)
            .await;
        page.screenshot("new").await;
        page.click(".own-templates li:nth-child(8) .preset").await;
        page.becomes("document.querySelector('.scenario-title').innerText", "Pay and publish")
            .await;
        page.becomes("document.title.startsWith('Lost: Pay and publish')", true)
            .await;
    });
}

/// Drops a file on the page.
async fn drop_file(page: &Page, bytes: &[u8]) {
    page.run(&format!(
        "const files = new DataTransfer();
         files.items.add(new File([new Uint8Array({bytes:?})], 'mine.crash'));
         window.dispatchEvent(new DragEvent('drop', {{ dataTransfer: files, cancelable: true }}));"
    ))
    .await;
}

const TITLE: &str = "document.querySelector('.scenario-title').innerText";

#[test]
fn nothing_is_sent_while_scenarios_are_made_opened_and_saved() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        // Every way in which a page can send something.
        page.run(
            "window.sent = [];
             const record = (owner, name) => {
                 const own = owner[name];
                 owner[name] = function (...given) { window.sent.push(name + ' ' + given[0]); return own.apply(this, given); };
             };
             record(window, 'fetch');
             record(XMLHttpRequest.prototype, 'open');
             record(Navigator.prototype, 'sendBeacon');
             window.WebSocket = window.EventSource = function (address) { window.sent.push(address); };
             new PerformanceObserver((list) => list.getEntries().forEach((entry) => window.sent.push(entry.name)))
                 .observe({ type: 'resource' });",
        )
        .await;
        page.click(".header-new").await;
        page.wait_for_text(".own-templates", "Nothing leaves your browser.")
            .await;
        page.click(".own-templates li:nth-child(5) .preset").await;
        page.becomes(TITLE, "Outbox").await;
        page.paste("scenario mine\n  title en \"Secret flow\"\n").await;
        page.becomes(TITLE, "Secret flow").await;
        drop_file(page, b"scenario other\n  title en \"From a file\"\n").await;
        page.becomes(TITLE, "From a file").await;
        page.click(".header-scenario").await;
        page.wait_for_text(".own", "Secret flow").await;
        page.wait_for_text(".own", "Nothing leaves your browser.").await;
        page.press("Save file").await;
        assert_eq!(page.value("window.sent").await, json!([]));
    });
}

#[test]
fn a_text_that_is_too_long_for_a_link_is_open_again_after_a_reload() {
    let text = include_str!("../../fixtures/stored/too-long-for-a-link.crash");
    with_page(async |page| {
        page.open("").await;
        page.paste(text).await;
        page.becomes("localStorage['crashpoint.own.1']", text).await;
        page.client.refresh().await.expect("the page to load again");
        page.wait_until("'started' in document.documentElement.dataset").await;
        page.becomes(crate::selectors::TEXT, text).await;
    });
}

#[test]
fn a_paste_that_the_storage_refuses_keeps_its_warning_over_reloads() {
    const PASTED: &str = "scenario pasted\ndatabase db\n  table t (id int)\n";
    let has_warning = format!("{NOTICES}.some((notice) => notice.includes('does not store'))");
    with_page(async |page| {
        page.open("").await;
        page.run(&format!(
            "for (let size = 1 << 23; size >= 1; size >>= 1) {{
                 try {{ localStorage.filling = (localStorage.filling ?? '') + 'x'.repeat(size); }} catch {{}}
             }}
             const clipboardData = new DataTransfer();
             clipboardData.setData('text/plain', {});
             document.body.dispatchEvent(new ClipboardEvent('paste', {{ clipboardData, bubbles: true }}));",
            json!(PASTED)
        ))
        .await;
        for _ in 0..3 {
            page.wait_until(&has_warning).await;
            page.becomes(TEXT, PASTED).await;
            page.client.refresh().await.expect("the page to load again");
        }

        page.wait_until(&has_warning).await;
        page.run("localStorage.removeItem('filling')").await;
        page.client.refresh().await.expect("the page to load again");
        page.becomes("localStorage['crashpoint.own.1']", PASTED).await;
    });
}

#[test]
fn a_file_is_read_as_utf_8_or_by_its_mark_and_refused_otherwise() {
    let text = |title: &str| format!("scenario other\n  title en \"{title}\"\n");
    let marked = |title: &str| format!("\u{feff}{}", text(title));
    with_page(async |page| {
        page.open("").await;
        for (title, bytes) in [
            ("Größe 1", marked("Größe 1").into_bytes()),
            (
                "Größe 2",
                Vec::from_iter(marked("Größe 2").encode_utf16().flat_map(u16::to_le_bytes)),
            ),
            (
                "Größe 3",
                Vec::from_iter(marked("Größe 3").encode_utf16().flat_map(u16::to_be_bytes)),
            ),
            ("Gr\u{fffd}e 4", text("Gr\u{fffd}e 4").into_bytes()),
        ] {
            drop_file(page, &bytes).await;
            page.becomes(TITLE, title).await;
        }

        let latin_1 = Vec::from_iter(text("Größe 5").chars().map(|letter| letter as u8));
        drop_file(page, &latin_1).await;
        page.wait_until("document.body.innerText.includes('Line 2 is not UTF-8 text')")
            .await;
    });
}
