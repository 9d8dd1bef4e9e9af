//! Selectors and actions for the open scenario, by role, name and `data-…` attribute.

use crashpoint::catalog::scenarios;
use crashpoint::export::link::{self, SharedScenario, SharedView};
use fantoccini::elements::{Element, ElementRef};
use serde_json::{Value, json};

use crate::gestures::Point;
use crate::page::Page;

/// Verdicts of O1 with and without its crash after the commit.
pub const LOST: &str = "Lost. Order 1001 is saved, but its event was never sent.";
pub const HEALTHY: &str = "Healthy. Every saved order has exactly one event.";
/// O1 with a crash before the commit.
pub const NOT_SAVED: &str = "Healthy. The order was not saved, so the event is not owed.";

/// Verdict sentence without its symbol.
pub const VERDICT: &str =
    "['.verdict-word', '.verdict-text'].map((part) => document.querySelector(part).innerText.trim()).join(' ')";
/// Id of the open scenario.
pub const SCENARIO: &str = "document.querySelector('.header-scenario').dataset.scenario";
/// Scenario text in the editor.
pub const TEXT: &str = "document.querySelector('.program-field').value";
/// Accessible values of the markers on the timeline.
pub const MARKERS: &str = "[...document.querySelectorAll('.markers [role=slider]')]
    .map((marker) => marker.getAttribute('aria-valuetext'))";
/// Markers that the run does not reach.
pub const NOT_REACHED: &str =
    "[...document.querySelectorAll('.not-reached button')].map((fault) => fault.innerText.trim())";
/// Title of the panel *Data*, which must be open.
pub const STATE: &str = "document.querySelector('.state-title').innerText";
/// Syntax errors.
pub const SYNTAX_ERRORS: &str =
    "[...document.querySelectorAll('.diagnostics li')].map((mistake) => mistake.innerText.trim())";
/// Messages at the top of the page.
pub const NOTICES: &str = "[...document.querySelectorAll('.notice-text')].map((notice) => notice.innerText.trim())";
/// True if undo is possible.
pub const CAN_UNDO: &str = "!document.querySelector('button[aria-label=Undo]').disabled";

/// Link fragment of a preset as written.
pub fn preset(id: &str) -> String {
    let preset = scenarios::find(id).unwrap_or_else(|| panic!("no preset {id}"));
    link_of(preset.text)
}

/// Link fragment of a scenario text.
pub fn link_of(text: &str) -> String {
    let (text, view) = (text.to_owned(), SharedView::default());
    link::encode(&SharedScenario { text, view }).expect("a text that fits in a link")
}

/// Symbols of a lane's preview strip, one per crash point.
pub fn strip(lane: &str) -> String {
    format!(
        "[...document.querySelectorAll('[data-lane={}] .cell')].map((cell) => cell.dataset.symbol).join('')",
        json!(lane)
    )
}

/// Rows of a table or queue at the play head, each with its change symbol.
pub fn rows(relation: &str) -> String {
    format!(
        "[...document.querySelectorAll('.relation')]
            .find((relation) => relation.querySelector('.relation-name').innerText === {})
            .querySelectorAll('tbody tr:not(.relation-empty)')
            .values().map((row) => [...row.cells].filter((cell) => !cell.hidden)
                .map((cell) => (cell.querySelector('[aria-hidden]') ?? cell).innerText.trim())).toArray()",
        json!(relation)
    )
}

/// All state that a link restores: program, verdict, markers, play head.
pub fn shared_state() -> String {
    format!("[{SCENARIO}, {TEXT}, {VERDICT}, {MARKERS}, {NOT_REACHED}, {STATE}]")
}

impl Page {
    /// Opens the panel of a tab ("program", "state" …) unless it is open, also behind a dialog.
    pub async fn open_panel(&self, tab: &str) {
        let tab = format!("document.querySelector('.tab-{tab}')");
        self.wait_until(&tab).await;
        self.run(&format!("if ({tab}.ariaPressed !== 'true') {tab}.click();"))
            .await;
        self.becomes(&format!("{tab}.ariaPressed"), "true").await;
    }

    /// Opens the menu of the timeline.
    pub async fn open_options(&self) {
        self.click(".options-open").await;
        self.wait_until("document.querySelector('.options:popover-open')").await;
    }

    /// Presses a key on the first marker: an arrow moves it, Enter opens its menu.
    pub async fn key_on_marker(&self, key: &str) {
        self.focus(".markers [role=slider]").await;
        self.keys(&[key]).await;
    }

    /// Clicks the visible button with this name.
    pub async fn press(&self, name: &str) {
        let script = format!(
            "[...document.querySelectorAll('button, [role=button]')].find((button) => button.getClientRects().length > 0
                && (button.getAttribute('aria-label') ?? button.innerText).trim() === {})",
            json!(name)
        );
        let found = self.wait_until(&script).await;
        // Key of element references in WebDriver, <https://www.w3.org/TR/webdriver2/#elements>.
        let id = found["element-6066-11e4-a52e-4f735466cecf"].as_str();
        let id = ElementRef::from(id.expect("a button is an element").to_owned());
        Element::from_element_id(self.client.clone(), id)
            .click()
            .await
            .unwrap_or_else(|error| panic!("cannot click the button {name:?}: {error}"));
    }

    /// Centre of a marker's handle.
    pub async fn handle(&self, marker: usize) -> Point {
        self.wait_until(&format!("document.querySelectorAll('.marker-handle')[{marker}]"))
            .await;
        let place = self
            .value(&format!("document.querySelectorAll('.marker')[{marker}].id"))
            .await;
        self.reach(&format!(
            "#{} .marker-handle",
            place.as_str().expect("markers have an id")
        ))
        .await
    }

    /// Centre of a cell in a preview strip.
    pub async fn cell(&self, lane: &str, stop: usize) -> Point {
        self.centre(&format!("{} rect", cell(lane, stop))).await
    }

    /// Places the caret after the first line with this text.
    pub async fn caret_after(&self, line: &str) {
        self.open_panel("program").await;
        self.run(&format!(
            "const field = document.querySelector('.program-field');
             const start = ('\\n' + field.value).indexOf('\\n' + {line});
             if (start < 0) throw new Error('no such line');
             field.focus();
             field.setSelectionRange(start + {length}, start + {length});",
            line = json!(line),
            length = line.chars().count(),
        ))
        .await;
    }

    /// Replaces the whole text, like pasting.
    pub async fn paste(&self, text: &str) {
        self.open_panel("program").await;
        self.focus(".program-field").await;
        self.run(&format!(
            "document.activeElement.select(); document.execCommand('insertText', false, {});",
            json!(text)
        ))
        .await;
    }

    /// Types at the caret.
    pub async fn type_text(&self, text: &str) {
        for letter in text.chars() {
            match letter {
                '\n' => self.keys(&["Enter"]).await,
                ' ' => self.keys(&["Space"]).await,
                letter => self.keys(&[&letter.to_string()]).await,
            }
        }
    }

    /// Number of the first line with this text, from 1.
    pub async fn line(&self, line: &str) -> u64 {
        self.value(&format!("{TEXT}.split('\\n').indexOf({}) + 1", json!(line)))
            .await
            .as_u64()
            .filter(|number| *number > 0)
            .unwrap_or_else(|| panic!("no line {line:?}"))
    }

    /// Current value of [`shared_state`].
    pub async fn current_state(&self) -> Value {
        self.open_panel("state").await;
        self.settle().await;
        self.value(&shared_state()).await
    }
}

/// CSS selector of a cell in a preview strip.
pub fn cell(lane: &str, stop: usize) -> String {
    format!("[data-lane=\"{lane}\"] .cell[data-stop=\"{stop}\"]")
}
