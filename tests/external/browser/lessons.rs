//! The first lesson by mouse, keys and touch; exercises; *Predict first*; a trainer's file. The tests compute the solutions.

use crate::accessibility::axe_violations;
use crate::gestures::Pointer;
use crate::page::{Page, with_page};
use crashpoint::change::edits::switches::switches;
use crashpoint::language;
use crashpoint::lessons::{self, Attempt, Step, Target, Task};
use serde_json::json;

const STEP: &str = "document.querySelector('.lesson')?.dataset.step";
const PLACE: &str = "document.querySelector('.lesson-place')?.textContent";
const WORD: &str = "document.querySelector('.verdict-word').textContent";
const IS_GRADED: &str = "!document.querySelector('.lesson-pending')";
const IS_RIGHT: &str = "document.querySelector('.lesson-right') !== null";

/// A pointer, or the keyboard.
type Hand = Option<Pointer>;

async fn press(page: &Page, hand: Hand, selector: &str) {
    match hand {
        Some(pointer) => page.tap(pointer, selector).await,
        None => {
            page.focus(selector).await;
            page.keys(&["Enter"]).await;
        }
    }
}

async fn bet(page: &Page, hand: Hand, answer: usize) {
    page.becomes(WORD, "Hidden.").await;
    match hand {
        Some(_) => press(page, hand, &format!("[data-answer='{answer}']")).await,
        None => page.keys(&[["a", "b", "c", "d"][answer]]).await,
    }
    page.wait_until("document.querySelector('[data-look=true]')").await;
}

async fn go_on(page: &Page, hand: Hand) {
    let before = page.value(PLACE).await;
    match hand {
        Some(_) => press(page, hand, ".lesson-onward").await,
        None => page.keys(&["PageDown"]).await,
    }
    page.wait_until(&format!("{PLACE} !== {before}")).await;
}

/// Tries the elements of a selector in turn, until the step is done.
async fn try_each(page: &Page, hand: Hand, selector: &str) {
    for index in 0..40 {
        let next = format!("document.querySelectorAll({})[{index}]", json!(selector));
        page.wait_until(&next).await;
        page.run(&format!(
            "document.querySelector('#tried')?.removeAttribute('id'); {next}.id = 'tried'"
        ))
        .await;
        press(page, hand, "#tried").await;
        page.settle().await;
        page.wait_until(IS_GRADED).await;
        if page.value(IS_RIGHT).await == true {
            return;
        }
    }
    panic!("no {selector} solves the step");
}

/// Sets the switches on offer as they are in a solution.
async fn switch_to(page: &Page, hand: Hand, solution: &str) {
    let scenario = language::parse(solution).expect("a valid solution");
    // A long reply moves the switches down.
    page.wait_until(&format!("document.querySelector('[data-switch]') && {IS_GRADED}"))
        .await;
    page.settle().await;
    for switch in switches(solution, &scenario) {
        let button = format!("[data-switch='{}']", switch.key());
        if page
            .value(&format!("document.querySelector({}) !== null", json!(button)))
            .await
            == true
        {
            press(page, hand, &button).await;
            page.wait_until(&format!(
                "document.querySelector({}).ariaExpanded === 'true'",
                json!(button)
            ))
            .await;
            page.settle().await;
            press(page, hand, &format!("[data-choice='{}']", switch.current().name())).await;
            page.settle().await;
            page.wait_until(IS_GRADED).await;
        }
    }
}

async fn solve(page: &Page, hand: Hand, step: &Step, attempt: Option<Attempt>) {
    match (&step.task, attempt) {
        (_, None) => return,
        (_, Some(Attempt::Answer(answer))) => bet(page, hand, answer).await,
        (_, Some(Attempt::Line(line))) => {
            press(page, hand, &format!(".lesson-lines [data-line='{line}'] button")).await
        }
        (Task::Find(find), _) if find.target == Target::Crash => {
            // A pointer aims at the dot: the tags of a marker lie over the lower half of its cell.
            let dot = if hand.is_some() { " > path" } else { "" };
            try_each(page, hand, &format!(".cell[aria-pressed=false]{dot}")).await
        }
        (Task::Repair(_), Some(Attempt::Text(text))) => switch_to(page, hand, &text).await,
        _ => panic!("this test cannot do the step {}", step.id),
    }
    page.wait_until(IS_RIGHT).await;
}

/// Loses the first bet, solves all other steps, and wins that bet when it comes back.
async fn play_the_first_lesson(page: &Page, hand: Hand) {
    page.open("").await;
    press(page, hand, ".welcome-learn").await;
    let mut missed = None;
    for step in &lessons::all()[0].steps {
        page.becomes(STEP, step.id.as_str()).await;
        match step.solve().expect("a solution").attempt {
            Some(Attempt::Answer(answer)) if missed.is_none() => {
                bet(page, hand, usize::from(answer == 0)).await;
                page.wait_until("document.querySelector('.lesson-wrong .lesson-detail').textContent")
                    .await;
                missed = Some((step, answer));
            }
            attempt => solve(page, hand, step, attempt).await,
        }
        page.becomes("document.documentElement.scrollWidth <= innerWidth", true)
            .await;
        go_on(page, hand).await;
    }
    let (step, answer) = missed.expect("a bet");
    page.becomes(STEP, step.id.as_str()).await;
    bet(page, hand, answer).await;
    go_on(page, hand).await;
    press(page, hand, ".lesson-following").await;
    page.wait_until("location.hash.startsWith('#learn/inbox/')").await;
}

#[test]
fn the_first_lesson_is_played_by_mouse_and_its_progress_is_stored() {
    with_page(async |page| {
        play_the_first_lesson(page, Some(Pointer::Mouse)).await;
        page.open("learn").await;
        let steps = lessons::all()[0].steps.len();
        page.wait_for_text(
            "[data-lesson=outbox] summary",
            &format!("{steps} of {steps} questions done"),
        )
        .await;
        page.click("[data-lesson=outbox] .learn-reset").await;
        page.becomes(
            "Object.keys(localStorage).some((key) => key.startsWith('crashpoint.step.'))",
            false,
        )
        .await;
    });
}

#[test]
fn the_first_lesson_is_played_by_keys() {
    with_page(async |page| play_the_first_lesson(page, None).await);
}

#[test]
fn the_first_lesson_is_played_by_touch_on_a_phone() {
    with_page(async |page| {
        page.resize(390, 844).await;
        page.touch_screen().await;
        play_the_first_lesson(page, Some(Pointer::Finger)).await;
    });
}

#[test]
fn a_lesson_follows_back_and_has_large_type() {
    with_page(async |page| {
        let steps = &lessons::all()[0].steps;
        page.open("learn/outbox").await;
        page.click(".lesson-next").await;
        page.becomes(STEP, steps[1].id.as_str()).await;
        page.run("history.back()").await;
        page.becomes(STEP, steps[0].id.as_str()).await;
        let size = "parseFloat(getComputedStyle(document.querySelector('#lesson-question')).fontSize)";
        let usual = page.value(size).await;
        page.click(".lesson-large").await;
        page.wait_until(&format!("{size} > 1.15 * {usual}")).await;
    });
}

#[test]
fn a_predicted_scenario_has_no_word_of_its_result_in_the_document() {
    with_page(async |page| {
        page.open("predict/O5").await;
        page.settle().await;
        let rest = "(() => { const page = document.querySelector('.page').cloneNode(true);
            page.querySelector('.lesson-answers').remove();
            return `${document.title} ${page.outerHTML}`.match(/.{0,40}(duplicate|twice|second time|crash after publishing).{0,40}/i)?.[0] ?? ''; })()";
        page.becomes(rest, "").await;
        page.keys(&["PageDown"]).await;
        page.becomes(WORD, "Duplicate.").await;
        page.wait_until(rest).await;
    });
}

#[test]
fn an_exercise_is_solved_and_its_best_result_is_stored() {
    with_page(async |page| {
        page.open("").await;
        page.click(".header-learn").await;
        page.click(".learn-exercises [data-step=faulty-line]").await;
        page.becomes(WORD, "Lost.").await;
        page.click("[data-change=order]").await;
        page.becomes(IS_RIGHT, true).await;
        page.becomes("localStorage.getItem('crashpoint.best.faulty-line')", "1")
            .await;
        page.run("location.reload()").await;
        page.wait_for_text(".lesson-count summary", "your best: 1 change").await;
    });
}

#[test]
fn a_number_is_found_with_the_arrow_keys() {
    const VALUE: &str = "document.querySelector('.tray-thumb').textContent";
    with_page(async |page| {
        page.open("learn/point-to-point/long-enough").await;
        page.wait_until(&format!("{VALUE} && {IS_GRADED}")).await;
        page.focus(".tray input").await;
        for _ in 0..20 {
            let before = page.value(VALUE).await;
            page.keys(&["ArrowRight"]).await;
            page.wait_until(&format!("{VALUE} !== {before} && {IS_GRADED}")).await;
            if page.value(IS_RIGHT).await == true {
                break;
            }
        }
        page.becomes(&format!("parseInt({VALUE})"), 41).await;
    });
}

/// A script that drops a lesson's file on the page.
fn drop(text: &str) -> String {
    format!(
        "const dataTransfer = new DataTransfer();
         dataTransfer.items.add(new File([{}], 'mine.lesson'));
         document.body.dispatchEvent(new DragEvent('drop', {{ dataTransfer, bubbles: true, cancelable: true }}));",
        json!(text)
    )
}

#[test]
fn a_line_is_found_by_pointing_at_it() {
    const LESSON: &str =
        "lesson mine\n  title en \"Mine\"\nstep line\n  run O3\n  title en \"Where?\"\n  find line duplicate\n";
    with_page(async |page| {
        page.open("").await;
        page.run(&drop(LESSON)).await;
        page.becomes(STEP, "line").await;
        try_each(page, Some(Pointer::Mouse), "button.lesson-line").await;
        page.wait_for_text(".lesson-line[aria-pressed=true]", "publish").await;
    });
}

#[test]
fn a_dropped_lesson_opens_or_names_its_error() {
    const LESSON: &str = "lesson mine\n  title en \"Mine\"\nstep look\n  run O3\n  title en \"Look\"\n  watch\n";
    with_page(async |page| {
        page.open("").await;
        page.run(&drop(&LESSON.replace("O3", "O333"))).await;
        page.wait_for_text(".notice-text", "Line 4").await;
        page.run(&drop(LESSON)).await;
        page.becomes(STEP, "look").await;
        page.becomes("document.querySelectorAll('.notice').length", 0).await;
    });
}

#[test]
fn axe_core_is_silent_in_lessons() {
    with_page(async |page| {
        for (theme, width) in [("light", 1280), ("dark", 390)] {
            page.resize(width, 860).await;
            page.media(&[("prefers-color-scheme", theme)]).await;
            for link in ["learn", "learn/exercises/four-lines", "predict/O5"] {
                page.open(link).await;
                page.wait_until(IS_GRADED).await;
                assert_eq!(axe_violations(page).await, json!([]), "{link}, {theme}");
            }
            bet(page, Some(Pointer::Mouse), 0).await;
            assert_eq!(axe_violations(page).await, json!([]), "after the bet, {theme}");
        }
    });
}
