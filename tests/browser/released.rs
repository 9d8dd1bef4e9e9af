//! The storage keys of an earlier release. The other released promises are tested in `tests/released`.

use crate::page::with_page;
use serde_json::json;

const STORAGE: &str = include_str!("../released/7147834/storage.json");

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
