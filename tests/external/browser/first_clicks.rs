//! The visible parts of the page after a first click, on a laptop and on a phone.

use crate::gestures::Pointer;
use crate::page::{Page, with_page};
use serde_json::json;

/// German has the longer words.
fn on_both_screens(test: impl AsyncFn(&Page)) {
    for (width, height) in [(1366, 680), (390, 664)] {
        with_page(async |page| {
            page.resize(width, height).await;
            page.language("de-DE").await;
            test(page).await;
        });
    }
}

/// True if there is such an element, and nothing covers any of them.
fn in_sight(selector: &str) -> String {
    format!(
        "((all) => all.length > 0 && all.every((one) => {{
            const {{ x, y, width, height }} = one.getClientRects()[0] ?? {{ x: -1, y: -1, width: 0, height: 0 }};
            return one.contains(document.elementFromPoint(x + width / 2, y + height - 3));
        }}))([...document.querySelectorAll('{selector}')])"
    )
}

#[test]
fn the_story_is_told_and_more_shows_the_rest() {
    on_both_screens(async |page| {
        page.open("").await;
        page.wait_for_text(".scenario-about", "Crashpoint zeigt").await;
        page.wait_for_text(".scenario-about", "Ein Shop speichert").await;
        page.key_on_marker("ArrowLeft").await;
        page.wait_for_text(".verdict-word", "Intakt").await;
        page.wait_for_text(".scenario-about", "Ein Shop speichert").await;

        page.open("O5").await;
        page.key_on_marker("ArrowLeft").await;
        page.becomes(&in_sight(".scenario-original"), false).await;

        page.open("wolverine-late").await;
        let has_end = "document.querySelector('.scenario-about').innerText.includes('Wolverine 6.29')";
        for is_open in [true, false] {
            page.click(".scenario .band-more").await;
            page.becomes(has_end, is_open).await;
        }
        let has_headline = format!("{} || {}", in_sight(".verdict-text"), in_sight(".verdict-headline"));
        page.becomes(&has_headline, true).await;
    });
}

#[test]
fn fix_it_shows_both_offers_and_closes_by_a_click_beside_it() {
    on_both_screens(async |page| {
        page.open("O1").await;
        let mut beside = page.handle(0).await;
        beside.x = 3.0;
        page.click(".verdict .offer").await;
        page.becomes("document.querySelectorAll('.change-take').length", 2)
            .await;
        page.becomes(&in_sight(".change-take"), true).await;
        page.click(".changes-now").await;
        page.becomes(&in_sight(".change .design-outcome"), true).await;
        page.drag(Pointer::Mouse, beside, beside).await;
        page.becomes("document.querySelector('dialog')", json!(null)).await;
    });
}

#[test]
fn the_program_opens_at_the_step_of_the_crash() {
    on_both_screens(async |page| {
        for id in ["O5", "I1", "P2"] {
            page.open(id).await;
            page.click(".tab-program").await;
            page.becomes(&in_sight(".gutter-marked"), true).await;
        }
    });
}

#[test]
fn the_search_for_more_faults_begins_with_its_answer() {
    on_both_screens(async |page| {
        page.open("I2").await;
        page.click(".verdict .offer").await;
        page.becomes(&in_sight(".search-answer"), true).await;
        page.becomes("document.querySelector('.panel-beside').scrollTop", 0)
            .await;
    });
}

#[test]
fn each_bet_has_its_question_and_answers_in_sight_on_a_phone() {
    use crashpoint::export::link::learning::{LessonLink, LessonSource};
    use crashpoint::lessons::Task;
    with_page(async |page| {
        page.resize(390, 664).await;
        page.language("de-DE").await;
        page.open("").await;
        for lesson in crashpoint::lessons::all() {
            for step in lesson.steps.iter().filter(|step| matches!(step.task, Task::Bet(_))) {
                let mut link = LessonLink::start(LessonSource::BuiltIn(lesson.id.clone()));
                link.step = Some(step.id.clone());
                page.run(&format!("location.hash = '{}'", link.encode().expect("a link")))
                    .await;
                page.becomes("document.querySelector('.lesson')?.dataset.step", json!(step.id))
                    .await;
                page.becomes(&in_sight("#lesson-question, .lesson-answer"), true).await;
            }
        }
    });
}

#[test]
fn the_bolt_stays_under_the_finger_when_it_is_dropped_on_a_phone() {
    with_page(async |page| {
        page.resize(390, 844).await;
        page.open("O10").await;
        let (handle, cell) = (page.handle(0).await, page.cell("Warehouse", 0).await);
        page.drag(Pointer::Mouse, handle, cell).await;
        page.settle().await;
        let dropped = page.handle(0).await;
        assert!(
            (dropped.x - cell.x).hypot(dropped.y - cell.y) < 20.0,
            "{dropped:?}, {cell:?}"
        );
    });
}
