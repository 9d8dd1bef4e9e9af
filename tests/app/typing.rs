//! Typing: each key redraws the program, and the run follows at the next pause (debounce).

use super::*;
use crashpoint::app::{Redraw, redraw};
use proptest::prelude::*;

/// Moves the crash of the first scenario before its commit, by typing.
fn type_healthy_text(model: &mut Model) -> Redraw {
    let text = model.session.text.replace("crash after", "crash before");
    crashpoint::app::update(model, Command::Type(text.into())).redraw
}

#[test]
fn a_typed_text_is_run_at_the_pause_and_not_by_a_slice() {
    let mut model = open_at("");
    assert_eq!(type_healthy_text(&mut model), Redraw::Typing);
    assert_eq!(update(&mut model, PageMessage::NextSlice), []);
    assert_eq!(verdict(&model), LOST);
    let effects = update(&mut model, PageMessage::Pause);
    assert_eq!(verdict(&model), Verdict::Healthy);
    assert!(effects.contains(&Effect::NextSliceSoon));
}

#[test]
fn a_link_that_is_copied_before_the_pause_has_the_typed_text() {
    let mut model = open_at("");
    type_healthy_text(&mut model);
    let effects = update(&mut model, Command::Share);
    let link = address(&effects);
    assert_eq!(verdict(&open_at(&link)), Verdict::Healthy);
    assert!(effects.contains(&Effect::CopyLink(link)));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn typed_lines_are_highlighted_as_after_the_pause(texts in prop::collection::vec("(ack|ä|\n|\n| ){0,8}", 1..6)) {
        let mut model = open_at("");
        let mut shown = view(&model);
        for text in texts {
            update(&mut model, Command::Type(text.into()));
            shown = redraw(&model, &shown, Redraw::Typing);
        }
        update(&mut model, PageMessage::Pause);
        let lines = |view: &View| view.editor.lines.iter().map(|line| (line.number, line.pieces.clone())).collect::<Vec<_>>();
        prop_assert_eq!(lines(&shown), lines(&view(&model)));
    }
}

#[test]
fn a_text_that_opens_with_errors_has_its_title_and_no_verdict() {
    let mut model = open_at("");
    let text = format!("{}prom\n", model.session.text);
    let link = address(&update(&mut model, Command::EditText(text.into())));
    let reloaded = view(&open_at(&link));
    assert_eq!(reloaded.title(), "Unknown: Save, then publish – Crashpoint");
    assert_eq!(reloaded.verdict.sentence, "The program has errors, so it cannot run.");
}

#[test]
fn no_dialog_covers_the_question_about_replacing_a_text_with_errors() {
    let mut model = open_at("");
    update(&mut model, Command::Type("broken".into()));
    update(&mut model, Command::Act("find"));
    update(&mut model, Command::Open(Opening::Preset("O5".into())));
    assert_eq!((view(&model).overlay, view(&model).notices.len()), (None, 1));
}

#[test]
fn a_failed_insert_is_named_where_a_promise_has_nothing_to_check() {
    let own = open_at("")
        .session
        .text
        .replace("place(1001, 120)", "place(1001, null)");
    let findings = view(&text(&own)).findings;
    assert!(findings.notes[0].text.contains("null"), "{:?}", findings.notes);
}
