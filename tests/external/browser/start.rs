//! Start of the page, missing Wasm module and panics: `index.html` and `page/boot.js`.

use crate::page::{with_broken_page, with_page};
use crate::server::{TRAP, WITHOUT_WASM};

#[test]
fn the_page_starts_without_console_errors() {
    with_page(async |page| {
        page.open("").await;
        page.becomes("document.title", "Lost: Save, then publish – Crashpoint")
            .await;
    });
}

#[test]
fn a_missing_wasm_module_shows_an_error_page() {
    with_broken_page(async |page| {
        page.load(WITHOUT_WASM, "kept").await;
        page.wait_for_text("[role=alert] h1", "could not start").await;
        page.click("[role=alert] button").await;
        page.wait_for_text("[role=alert] h1", "could not start").await;
        assert_eq!(page.fragment().await, "#kept");
    });
}

#[test]
fn a_panic_shows_an_error_page_with_reload() {
    with_broken_page(async |page| {
        page.open("kept").await;
        page.run("dispatchEvent(new CustomEvent('crashpoint-panic', { detail: ['index out of bounds'] }))")
            .await;
        page.wait_for_text("[role=alert] h1", "has stopped").await;
        page.screenshot("stopped").await;
        assert_eq!(
            page.value("document.querySelector('[role=alert] pre').textContent")
                .await,
            "index out of bounds"
        );
        page.click("[role=alert] button:nth-of-type(2)").await;
        page.wait_until("!document.querySelector('.boot-failure') && 'started' in document.documentElement.dataset")
            .await;
        assert_eq!(page.value("location.hash.includes('kept')").await, false);
    });
}

#[test]
fn a_wasm_trap_shows_the_error_page() {
    with_broken_page(async |page| {
        page.open("").await;
        page.run(&format!(
            "const script = document.createElement('script'); script.src = '{TRAP}'; document.head.append(script);"
        ))
        .await;
        page.wait_for_text("[role=alert] h1", "has stopped").await;
    });
}

#[test]
fn the_language_follows_the_browser_or_the_stored_choice() {
    with_page(async |page| {
        page.open("").await;
        assert_eq!(page.value("document.documentElement.lang").await, "en");
        page.language("de-DE").await;
        page.open("").await;
        assert_eq!(page.value("document.documentElement.lang").await, "de");
        page.run("localStorage.setItem('crashpoint.language', 'en')").await;
        page.open("").await;
        assert_eq!(page.value("document.documentElement.lang").await, "en");
    });
}

#[test]
fn the_stored_theme_is_set_before_the_app_loads() {
    with_broken_page(async |page| {
        page.open("").await;
        page.run("localStorage.setItem('crashpoint.theme', 'dark')").await;
        page.load(WITHOUT_WASM, "").await;
        assert_eq!(page.value("document.documentElement.dataset.theme").await, "dark");
    });
}
