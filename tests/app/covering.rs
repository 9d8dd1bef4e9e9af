//! A covered result shows nowhere: in the bets and finds of lessons, and with *Predict first*.

use super::lessons::{act, looks, step, tone};
use super::*;
use crashpoint::app::core::session::{Overlay, Tab};
use crashpoint::app::lesson::LessonMessage;
use crashpoint::app::lesson::view::{AnswerLook, ReplyTone};
use crashpoint::app::timeline::layout::{Sheet, TimelineRoom};
use crashpoint::app::{result, share_menu};
use crashpoint::lessons::{self, Task};

/// Checks all that a find step hides, too.
fn assert_design_is_covered(model: &mut Model, place: &str) {
    finish(model);
    update(model, Command::SelectTab(result::TAB));
    let shown = view(model);
    assert!(!shown.has_panels && shown.tab == Tab::CLOSED, "{place}");
    assert_eq!(shown.verdict.design, result::view::DesignView::default(), "{place}");
    assert_eq!(
        (&*shown.header.title, &*shown.header.about),
        ("A scenario to predict", ""),
        "{place}"
    );
    assert!(
        shown.title().starts_with(&step(model).question.replace('`', "")),
        "{place}"
    );
    assert!(!model.session.design_controls.shows_outcomes, "{place}");
    assert_eq!(shown.timeline.fault_filter.count, "", "{place}");
    for strip in shown.timeline.lanes.iter().flat_map(|lane| &lane.strip) {
        assert!(
            strip.summary.is_empty() && strip.cells.iter().all(|cell| !cell.changes_nothing),
            "{place}"
        );
        assert!(
            strip
                .cells
                .iter()
                .all(|cell| cell.verdict.is_none() && cell.title.ends_with("hidden.")),
            "{place}"
        );
    }
}

fn assert_run_is_covered(model: &mut Model, place: &str) {
    let limit = model.session.cover.shown_events().expect(place);
    update(model, PlaybackMessage::ToEnd);
    update(model, PlaybackMessage::StepForward);
    assert_eq!(model.session.head_in_run(), PlayHead::After(limit), "{place}");
    let shown = view(model);
    let card = &shown.verdict;
    assert_eq!(
        (&*card.word, &*card.reason, &*card.numbers, card.chain.len()),
        ("Hidden", "", "", 0),
        "{place}"
    );
    assert!(
        shown.controls.at_end && shown.controls.value == shown.controls.max,
        "{place}"
    );
    for (width, is_narrow) in [(1280, false), (390, true)] {
        let sheet = Sheet::of(
            &shown.timeline,
            TimelineRoom {
                width,
                height: 300,
                height_max: 300,
                is_narrow,
                is_above_cards: false,
            },
            None,
        );
        for shape in sheet.rows.iter().flat_map(|row| &row.shapes) {
            // A call that is under way is drawn without its end.
            let is_known = shape
                .event
                .is_none_or(|event| event < limit || shape.title.is_empty() && shape.class.starts_with("block"));
            assert!(
                is_known && !shape.class.contains("breach") && !shape.class.contains("later"),
                "{place}: {shape:?}"
            );
        }
        assert!(sheet.rows.iter().all(|row| row.dots.is_none()), "{place}");
    }
}

#[test]
fn no_bet_and_no_find_of_a_built_in_lesson_gives_its_result_away() {
    for lesson in lessons::all() {
        for own in lesson
            .steps
            .iter()
            .filter(|own| matches!(own.task, Task::Bet(_) | Task::Find(_)))
        {
            let link = format!("learn/{}/{}", lesson.id, own.id);
            let mut model = open_at(&link);
            assert_design_is_covered(&mut model, &link);
            if matches!(own.task, Task::Bet(_)) {
                assert_run_is_covered(&mut model, &link);
            }
        }
    }
}

#[test]
fn presets_can_be_predicted() {
    let mut model = open_at("predict/O1");
    for preset in sample::slow_presets() {
        update(&mut model, Command::Open(Opening::Preset(preset.id.into())));
        assert_run_is_covered(&mut model, preset.id);
    }
}

#[test]
fn the_live_region_the_lists_and_share_say_nothing_before_the_bet() {
    let mut model = preset("O3");
    let effects = act(&mut model, Command::OpenLink("predict/O5".into()));
    assert!(
        !format!("{effects:?}").to_lowercase().contains("duplicate"),
        "{effects:?}"
    );
    assert_design_is_covered(&mut model, "O5");
    update(&mut model, Command::Show(Some(Overlay::Picker)));
    for entry in view(&model).picker.iter().flat_map(|group| &group.presets) {
        assert_eq!(
            (&*entry.verdict, &*entry.number, &*entry.about, entry.expected),
            ("", "", "", None)
        );
    }
    (model.session.page, model.session.has_plain_pages) = ("https://example.org/".into(), true);
    update(&mut model, Command::Show(Some(share_menu::DIALOG)));
    finish(&mut model);
    let shared = view(&model).share_menu;
    assert!(
        shared.address.starts_with("https://example.org/#predict/1/O5."),
        "{}",
        shared.address
    );
    assert!(shared.result.is_none() && shared.picture.is_none() && !shared.snippet.contains("publishing"));
}

#[test]
fn the_program_of_a_covered_run_has_no_text_comment_or_expectation() {
    let mut model = preset("P5");
    let text = model
        .session
        .text
        .replace("    ack m\n", "    ack m -- comes too late\n");
    act(&mut model, Command::Edit(text.into()));
    act(&mut model, Command::Act("predict"));
    let listing = step(&model).listing.expect("the program");
    let shown: String = listing
        .blocks
        .iter()
        .flatten()
        .flatten()
        .map(|piece| &*piece.text)
        .collect();
    assert!(
        shown.contains("takes 40s") && shown.contains("ack m") && listing.is_open,
        "{shown}"
    );
    for word in ["too late", "expect", "P5", "\"", "--"] {
        assert!(
            model.session.text.contains(word) && !shown.contains(word),
            "{word}: {shown}"
        );
    }
}

#[test]
fn playing_stops_at_the_cover() {
    let mut model = open_at("predict/O5");
    let cover = model.session.head_in_run();
    assert!(view(&model).controls.caption.to_string().contains("crashes"));
    update(&mut model, PlaybackMessage::PlayPause);
    assert!(model.session.playing && model.session.is_at_start());
    for _ in 0..60 {
        update(&mut model, PlaybackMessage::Tick);
    }
    assert_eq!((model.session.playing, model.session.head_in_run()), (false, cover));
}

#[test]
fn a_covered_run_cannot_be_changed() {
    let mut model = open_at("predict/O5");
    let text = model.session.text.clone();
    let attempts: [PageMessage; 4] = [
        TimelineMessage::RemoveMarker(0).into(),
        TimelineMessage::DragStart(0).into(),
        Command::Act("add-crash").into(),
        Command::EditText("scenario other\n".into()).into(),
    ];
    for attempt in attempts {
        update(&mut model, attempt);
        assert!(model.session.text == text && !model.session.is_dragging());
    }
}

#[test]
fn a_prediction_travels_in_the_link_with_moved_faults_and_ends_on_request() {
    let mut model = preset("O5");
    update(&mut model, TimelineMessage::NudgeMarker { marker: 0, later: true });
    let plain = model.session.link.to_string();
    let link = address(&act(&mut model, Command::Act("predict")));
    assert_eq!(link, format!("predict/{plain}"));
    let mut class = open_at(&link);
    assert_eq!(class.session.text, model.session.text);
    assert_run_is_covered(&mut class, &link);
    act(&mut class, LessonMessage::Answer(0));
    assert_eq!(
        (tone(&class), verdict(&class)),
        (Some(ReplyTone::Right), Verdict::Healthy)
    );
    assert!(view(&class).has_panels && step(&class).shows_title());
    let stories = view(&class).header.stories.list.clone();
    assert!(stories.len() == 6 && stories.iter().all(|story| story.name.is_empty()));
    assert_eq!(address(&act(&mut class, LessonMessage::Leave)), plain);
    assert_eq!(view(&class).lesson, None);
}

#[test]
fn a_run_without_a_verdict_cannot_be_predicted_and_says_so() {
    let mut model = text("scenario idle\nbroker b\n  queue q\nservice S\n  at 0s publish q (id = 1)\n");
    act(&mut model, Command::Act("predict"));
    let shown = view(&model);
    assert_eq!((shown.lesson, shown.notices.len()), (None, 1));
}

/// *Predict first* on O1, after the right bet "Lost".
fn won_bet() -> Model {
    let mut model = open_at("predict/O1");
    act(&mut model, LessonMessage::Answer(1));
    assert_eq!((tone(&model), verdict(&model)), (Some(ReplyTone::Right), LOST));
    model
}

#[test]
fn a_changed_design_is_covered_for_a_new_bet() {
    let mut model = won_bet();
    assert!(!model.session.design_controls.shows_outcomes);
    let (text, scenario) = (model.session.text.clone(), model.session.loaded.scenario.clone());
    let all = crashpoint::change::edits::switches::switches(&text, &scenario);
    let outbox = all.iter().find(|switch| switch.key().starts_with("outbox"));
    let changed = outbox.and_then(|switch| switch.apply(&text, &scenario, "on"));
    act(&mut model, Command::Edit(changed.expect("an outbox").into()));
    assert_eq!((tone(&model), looks(&model)), (None, vec![AnswerLook::Open; 4]));
    assert_run_is_covered(&mut model, "with an outbox");
    act(&mut model, LessonMessage::Answer(1));
    assert_eq!(
        (tone(&model), verdict(&model)),
        (Some(ReplyTone::Wrong), Verdict::Healthy)
    );
}

#[test]
fn a_moved_crash_or_a_typed_change_withdraws_the_reply_and_covers_nothing() {
    let typed = won_bet().session.text.replace("120", "121");
    let changes: [PageMessage; 2] = [
        TimelineMessage::NudgeMarker { marker: 0, later: true }.into(),
        Command::EditText(typed.into()).into(),
    ];
    for change in changes {
        let mut model = won_bet();
        act(&mut model, change);
        assert_eq!((tone(&model), looks(&model)), (None, vec![AnswerLook::Other; 4]));
        assert!(!model.session.cover.hides_design());
        act(&mut model, Command::Undo);
        assert_eq!(tone(&model), Some(ReplyTone::Right));
    }
}

#[test]
fn a_covered_timeline_ends_with_the_committed_row() {
    let mut model = open_at("learn/outbox/save-then-send");
    let bars = |model: &Model| {
        let room = TimelineRoom {
            width: 1280,
            height: 300,
            height_max: 300,
            is_narrow: false,
            is_above_cards: false,
        };
        let sheet = Sheet::of(&view(model).timeline, room, None);
        let shapes = sheet.rows.iter().flat_map(|row| &row.shapes);
        let bars = shapes.filter(|shape| shape.class.starts_with("bar "));
        Vec::from_iter(bars.map(|shape| format!("{shape:?}")))
    };
    let at_cover = bars(&model);
    assert!(at_cover.iter().any(|bar| bar.contains("bar-present")), "{at_cover:?}");
    assert!(!at_cover.concat().contains("not committed"), "{at_cover:?}");
    // The crash, then the commit.
    update(&mut model, PlaybackMessage::StepBack);
    update(&mut model, PlaybackMessage::StepBack);
    let before = bars(&model).concat();
    assert!(
        before.contains("not committed") && !before.contains("bar-present"),
        "{before}"
    );
}

#[test]
fn a_covered_result_says_what_is_promised() {
    assert_eq!(
        view(&open_at("predict/O1")).verdict.sentence,
        "Promised: Every saved order has exactly one event."
    );
    let mut model = text(
        "scenario own\ndatabase d\n  table t (id int primary key)\nbroker b\n  queue q\nservice S on d\n  at 0s insert into t (id) values (1)\n\
         promise one b.q for each d.t matching effect.id = cause.id -- lost\n",
    );
    act(&mut model, Command::Act("predict"));
    assert_eq!(view(&model).verdict.sentence, "Promised: one b.q for each d.t.");
}
