//! Import of a diagram by pointer and keys: paste, answer, confirm, take back, reload.

use crate::accessibility::axe_violations;
use crate::links::{allow_clipboard, clipboard};
use crate::page::{Page, with_page};
use crate::selectors::{LOST, NOTICES, TEXT, VERDICT};
use serde_json::json;

const DIAGRAM: &str = "sequenceDiagram\n  participant Shop\n  participant DB as shop DB\n  participant Relay\n  participant Events as events queue\n  \
    Shop->>DB: BEGIN\n  Shop->>DB: insert order\n  Shop->>DB: insert outbox row\n  Shop->>DB: COMMIT\n  loop every 10 s\n    \
    Relay->>DB: read unsent outbox rows\n    Relay->>Events: publish OrderPlaced\n  end\n  Events->>Warehouse: OrderPlaced\n  \
    Warehouse->>Warehouse: create parcel\n";

/// Indices of the chosen answers.
const CHOSEN: &str = "[...document.querySelectorAll('.diagram-question')]
    .map((question) => [...question.querySelectorAll('input')].findIndex((answer) => answer.checked))";

/// Pastes a text on the page, outside of a text field.
async fn paste(page: &Page, text: &str) {
    page.run(&format!(
        "const clipboardData = new DataTransfer(); clipboardData.setData('text/plain', {});
        document.body.dispatchEvent(new ClipboardEvent('paste', {{ clipboardData, bubbles: true }}));",
        json!(text)
    ))
    .await;
}

#[test]
fn a_pasted_diagram_is_answered_by_pointer_and_keys() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        let first = page.value(TEXT).await;
        paste(page, DIAGRAM).await;
        page.wait_for_text(".diagram-source", "Mermaid").await;
        page.screenshot("diagram").await;
        let imported = page.value(TEXT).await;
        let chosen = page.value(CHOSEN).await;

        page.click(".diagram-question .diagram-answer input:not(:checked)")
            .await;
        page.wait_until(&format!("{TEXT} !== {imported}")).await;
        page.press("Undo").await;
        page.becomes(TEXT, imported.clone()).await;
        page.becomes(CHOSEN, chosen).await;

        page.focus(".diagram-question input:checked").await;
        page.keys(&["ArrowDown"]).await;
        page.wait_until(&format!("{TEXT} !== {imported}")).await;
        page.becomes("document.activeElement.checked", true).await;
        page.press("Undo").await;
        page.press("Undo").await;
        page.becomes(TEXT, first).await;
    });
}

#[test]
fn a_diagram_is_typed_into_the_dialog_for_a_new_scenario() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        page.press("New").await;
        page.click(".import-field").await;
        page.type_text("sequenceDiagram\nShop->>Postgres: save order\nShop->>Kafka: publish OrderPlaced")
            .await;
        page.press("Try crashes on it").await;
        page.wait_for_text(".diagram-source", "all 3 lines understood").await;
        page.becomes("document.querySelectorAll('dialog').length", 0).await;
    });
}

#[test]
fn a_text_without_a_diagram_changes_nothing_but_the_notices() {
    with_page(async |page| {
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        let text = page.value(TEXT).await;
        paste(page, "Hello").await;
        page.becomes(&format!("{NOTICES}.length"), 1).await;
        page.becomes(TEXT, text).await;
    });
}

#[test]
fn a_draft_is_confirmed_by_keys_and_its_answers_survive_a_reload() {
    const GUESSES: &str = "document.querySelectorAll('.reading-guess').length";
    const AT_GUESS: &str = "document.activeElement.matches('.reading-open .reading-confirm')";
    with_page(async |page| {
        page.media(&[("prefers-reduced-motion", "reduce")]).await;
        page.open("").await;
        page.becomes(VERDICT, LOST).await;
        paste(page, DIAGRAM).await;
        page.wait_for_text(".verdict .draft-flag", "Draft").await;
        assert_eq!(axe_violations(page).await, json!([]));
        let guesses = page.value(GUESSES).await.as_u64().expect("a number");
        let address = page.value("location.hash").await;

        page.press("Go to the next guess").await;
        page.becomes(AT_GUESS, true).await;
        page.keys(&["Enter"]).await;
        page.becomes(GUESSES, guesses - 1).await;
        page.wait_until(&format!("location.hash !== {address}")).await;

        page.open(&page.fragment().await).await;
        page.wait_until("document.title.startsWith('Draft')").await;
        page.press("Go to the next guess").await;
        page.becomes(GUESSES, guesses - 1).await;
        for left in (0..guesses - 1).rev() {
            page.becomes(AT_GUESS, true).await;
            page.keys(&["Enter"]).await;
            page.becomes(GUESSES, left).await;
        }
        page.becomes("document.querySelectorAll('.draft-flag, .page-draft').length", 0)
            .await;
        page.becomes("document.activeElement.textContent", "Show table").await;
    });
}

#[test]
fn a_diagram_becomes_a_sound_design_and_a_comment() {
    with_page(async |page| {
        page.media(&[("prefers-reduced-motion", "reduce")]).await;
        page.open("").await;
        allow_clipboard(page).await;
        page.becomes(VERDICT, LOST).await;
        paste(page, include_str!("../../fixtures/own-flow/signup.mmd")).await;
        page.click(".reading-all").await;
        page.click(".switches-toggle").await;
        for key in ["outbox:Signup", "key:Stripe"] {
            let switch = format!("[data-switch='{key}']");
            page.click(&switch).await;
            page.click("[data-choice=on]").await;
            page.wait_for_text(&format!("{switch} b"), "on").await;
        }
        page.wait_for_text(".verdict-design", "2 of 15").await;
        if page.value("!!document.querySelector('.verdict.tone-healthy')").await == json!(true) {
            page.click(".verdict-action .offer").await;
        }
        page.press("Fix it").await;
        page.wait_for_text(".change", "Accept that a mail can go out twice")
            .await;
        page.click(".change button").await;
        page.wait_for_text(".verdict", "2 calls to SendGrid (allowed)").await;
        page.screenshot("own-flow").await;

        page.click(".header-share").await;
        page.click(".sharing-choice:nth-child(2)").await;
        page.wait_until("document.querySelector('.sharing-comment')").await;
        page.click(".sharing-copy").await;
        page.wait_for_text(".sharing-copy", "Copied").await;
        let comment = clipboard(page).await;
        for part in [
            "**✓ Healthy",
            "After the change: All 15",
            "add a row for",
            "accepted as a risk",
            "Accepted risk",
        ] {
            assert!(comment.contains(part), "{part}\n{comment}");
        }
    });
}

#[test]
fn a_diagram_that_is_pasted_into_the_program_is_imported() {
    with_page(async |page| {
        page.open("").await;
        page.caret_after("  at 0s place(1001, 120)").await;
        let paste = |text: &str| {
            format!(
                "const clipboardData = new DataTransfer();
                 clipboardData.setData('text/plain', {});
                 return document.activeElement.dispatchEvent(new ClipboardEvent('paste', {{ clipboardData, bubbles: true, cancelable: true }}));",
                serde_json::json!(text)
            )
        };
        for part_of_program in [
            "select payload->>'id' from outbox",
            "https://example.test/issues/1#issuecomment-2",
        ] {
            assert_eq!(page.run(&paste(part_of_program)).await, true, "the field gets it");
        }
        assert_eq!(
            page.run(&paste(include_str!("../../fixtures/page/signup.puml"))).await,
            false
        );
        page.wait_for_text(".scenario-title", "Signup with outbox").await;
    });
}
