//! The storage keys of earlier releases. The other released promises are tested in `tests/released`.

use crate::page::with_page;
use crate::selectors::TEXT;
use serde_json::json;

const STORAGE: &str = include_str!("../../released/7147834/storage.json");
const STORAGE_WITH_PROGRESS: &str = include_str!("../../released/fc2d028/page/storage.json");
const STORAGE_WITH_REFUSED_EDIT: &str = include_str!("../../released/cf6f4ef/page/storage.json");
const STORAGE_AT_A_DOUBT: &str = include_str!("../../released/597a18e/page/storage.json");

#[test]
fn the_released_storage_keys_are_read() {
    with_page(async |page| {
        page.open("").await;
        // The page writes its address when it is left, so this listener must come after its own.
        page.run(&format!(
            "const released = {STORAGE};
             Object.assign(localStorage, released.localStorage);
             const fragment = new URL(released.sessionStorage['crashpoint.address']).hash;
             addEventListener('pagehide', () => sessionStorage.setItem('crashpoint.address', location.origin + '/' + fragment));"
        ))
        .await;
        page.client.refresh().await.expect("the page to load again");
        page.wait_until("'started' in document.documentElement.dataset").await;
        page.becomes(
            "[document.documentElement.lang, document.documentElement.dataset.theme]",
            json!(["de", "dark"]),
        )
        .await;

        page.wait_until("document.querySelector('.program-field').value.includes('comit')")
            .await;
        page.run(
            "const field = document.querySelector('.program-field');
             const at = field.value.indexOf('comit');
             field.focus();
             field.setSelectionRange(at, at + 'comit'.length);
             document.execCommand('insertText', false, 'commit -- mended');",
        )
        .await;
        page.wait_until("localStorage['crashpoint.own.4'].includes('commit -- mended')")
            .await;

        page.click(".header-scenario").await;
        page.becomes("document.querySelectorAll('[data-own]').length", 4).await;
        page.wait_for_text("[data-preset=faulty-line]", "1 Änderung").await;
    });
}

#[test]
fn the_released_keys_of_welcome_and_lesson_progress_are_read() {
    with_page(async |page| {
        page.open("").await;
        page.wait_until("document.querySelector('.welcome')").await;
        page.run(&format!(
            "Object.assign(localStorage, ({STORAGE_WITH_PROGRESS}).localStorage)"
        ))
        .await;
        page.open("").await;
        page.wait_until("document.querySelector('.resume')").await;
        assert_eq!(page.value("document.querySelector('.welcome')").await, json!(null));
        page.press("Learn").await;
        page.wait_for_text("[data-lesson=outbox]", "1 of 12").await;
        page.keys(&["Escape"]).await;
        page.click(".header-scenario").await;
        page.becomes("document.querySelectorAll('[data-own]').length", 4).await;
    });
}

#[test]
fn the_released_key_of_a_refused_edit_is_read() {
    with_page(async |page| {
        page.open("").await;
        page.run(&format!(
            "const released = {STORAGE_WITH_REFUSED_EDIT};
             Object.assign(localStorage, released.localStorage);
             sessionStorage['crashpoint.refused-edit'] = released.sessionStorage['crashpoint.refused-edit'];
             const fragment = new URL(released.sessionStorage['crashpoint.address']).hash;
             addEventListener('pagehide', () => sessionStorage.setItem('crashpoint.address', location.origin + '/' + fragment));"
        ))
        .await;
        page.client.refresh().await.expect("the page to load again");
        page.wait_until("localStorage['crashpoint.own.4']?.startsWith('scenario O2')")
            .await;
    });
}

#[test]
fn the_released_keys_of_the_text_behind_the_address_are_read() {
    with_page(async |page| {
        page.open("").await;
        let text = page
            .run(&format!(
                "const released = {STORAGE_AT_A_DOUBT};
                 Object.assign(localStorage, released.localStorage);
                 Object.assign(sessionStorage, released.sessionStorage);
                 const address = location.origin + '/#' + sessionStorage['crashpoint.behind-address.fragment'];
                 addEventListener('pagehide', () => sessionStorage.setItem('crashpoint.address', address));
                 history.replaceState(null, '', address);
                 return sessionStorage['crashpoint.behind-address.text'];"
            ))
            .await;
        page.client.refresh().await.expect("the page to load again");
        page.wait_until("'started' in document.documentElement.dataset").await;
        page.becomes(TEXT, text).await;
        page.click(".header-scenario").await;
        page.becomes("document.querySelectorAll('[data-own]').length", 3).await;
    });
}
