//! The basic stories fit the window: result, bolt and picture are in sight together, and a drag moves nothing around them.

use crate::page::with_page;
use crashpoint::app::picker::patterns::PATTERNS;
use serde_json::json;

const FAULTS_OF_A_STORY: &str = include_str!("one_screen.js");

/// German has the longer words, so it alone is tried in the larger windows.
fn assert_one_screen(width: u32, height: u32, languages: &[&str]) {
    let script = format!(
        "const [id, done] = arguments;
         (\n{FAULTS_OF_A_STORY})(id).then(done, (error) => done([String(error)]));"
    );
    let mut faults = Vec::new();
    for language in languages {
        with_page(async |page| {
            page.resize(width, height).await;
            page.language(language).await;
            page.open("O3").await;
            page.draw_at_once().await;
            page.run("document.documentElement.style.setProperty('--sans', 'DejaVu Sans')")
                .await;
            for id in PATTERNS.iter().flat_map(|pattern| pattern.stories) {
                let found = page.run_async(&script, vec![json!(id)]).await;
                let found = found.as_array().expect("a list of faults");
                faults.extend(found.iter().map(|fault| format!("{id} {language}: {fault}")));
            }
        });
    }
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

#[test]
fn the_answers_of_a_bet_get_room_before_its_program() {
    let in_sight = "[...document.querySelectorAll('.lesson-answer, .marker-handle')].map((one) => {
        const { x, width, bottom } = one.getBoundingClientRect();
        return Boolean(document.elementFromPoint(x + width / 2, bottom - 3)?.closest('.lesson-answer, .timeline-sheet'));
    })";
    with_page(async |page| {
        page.resize(1366, 680).await;
        page.open("predict/O5").await;
        page.wait_until("document.querySelector('.lesson-program[open]')").await;
        page.becomes(in_sight, json!([true, true, true, true, true])).await;
    });
}

#[test]
fn the_picture_of_a_prediction_gets_room_before_its_program_on_a_phone() {
    let is_whole = "(({ scrollHeight, clientHeight }) => scrollHeight <= clientHeight + 1)(document.querySelector('.picture-sheet'))";
    with_page(async |page| {
        page.resize(390, 664).await;
        page.open("predict/1/O5.7ay7").await;
        page.wait_until("document.querySelector('.lesson-program[open]')").await;
        page.becomes(is_whole, true).await;
    });
}

#[test]
fn the_stories_fit_a_laptop() {
    assert_one_screen(1366, 680, &["en-US", "de-DE"]);
}

#[test]
fn the_stories_fit_a_usual_window() {
    assert_one_screen(1280, 860, &["de-DE"]);
}

#[test]
fn the_stories_fit_a_large_screen() {
    assert_one_screen(1920, 950, &["de-DE"]);
}
