//! Endless scenarios: the page stays responsive and reports how the run ended.

use crate::page::{Page, with_page};
use crate::selectors::{SCENARIO, TEXT, link_of};

/// True if the page reports that the run was cut, or that it is still running.
const REPORTS_END: &str = "/Stopped|Still running/.test(document.querySelector('.verdict').innerText)";

/// A loop without requests.
const LOOP: &str = "\
scenario endless-loop

service Spinner
  start
    n = 0
    repeat
      n = n + 1
";

/// A poison message: redelivered without end. The counter keeps the run from being recognised as endless.
const POISON_MESSAGE: &str = "\
scenario endless-poison

broker rabbit
  queue events

service Shop
  at 0s
    publish events (id = 1)

service Consumer
  memory attempts = 0
  receive events as m
    attempts = attempts + 1
    nack m
";

/// The largest number of instances.
const MANY_INSTANCES: &str = "\
scenario endless-crowd

broker rabbit
  queue greetings

service Greeter x1000
  every 1s
    publish greetings (id = self)
";

/// Checks that the page responds: opens and closes Help.
async fn assert_responsive(page: &Page) {
    page.click("button[aria-label=Help]").await;
    page.becomes("document.querySelector('dialog[open]') !== null", true)
        .await;
    page.keys(&["Escape"]).await;
}

fn assert_page_responds(text: &str, id: &str) {
    with_page(async |page| {
        page.open("").await;
        page.paste(text).await;
        assert_responsive(page).await;
        page.becomes(SCENARIO, id).await;
        page.becomes(REPORTS_END, true).await;
        page.type_text("-").await;
        assert_responsive(page).await;
        page.keys(&["Backspace"]).await;
        page.press("Undo").await;
        page.becomes(SCENARIO, "O1").await;
    });
    with_page(async |page| {
        let link = link_of(text);
        page.open(&link).await;
        assert_responsive(page).await;
        page.becomes(TEXT, text).await;
        page.becomes(REPORTS_END, true).await;
    });
}

#[test]
fn the_page_responds_during_a_loop_without_requests() {
    assert_page_responds(LOOP, "endless-loop");
}

#[test]
fn the_page_responds_during_endless_redelivery_of_a_poison_message() {
    assert_page_responds(POISON_MESSAGE, "endless-poison");
}

#[test]
fn the_page_responds_with_a_thousand_instances() {
    assert_page_responds(MANY_INSTANCES, "endless-crowd");
}
