//! Lessons on the page: every step can be played, and links, history and progress follow. The tests compute the solutions.

use super::*;
use crashpoint::app::core::command::Preference;
use crashpoint::app::core::design_controls::Offered;
use crashpoint::app::lesson::keys::LessonKey;
use crashpoint::app::lesson::view::{AnswerLook, LessonView, ReplyTone, TaskView, Tool};
use crashpoint::app::lesson::{self, LessonMessage, ProgressMark};
use crashpoint::app::saved::SavedMessage;
use crashpoint::change::edits::moves::Direction;
use crashpoint::export::link::learning::LessonSource;
use crashpoint::lessons::{self, Attempt, Lesson, Task};

/// The right answers are B, A; the line and the crash come after `publish`.
const OWN: &str = r#"lesson outbox
  title en "Mine"
  next inbox

step twice
  run O5
  title en "How many events?"
  bet
    answer effects 1 en "One"
    answer effects 2 en "Two"
  then en "It is sent again."

step lost
  run O1
  title en "And here?"
  bet
    answer lost en "None"
    answer healthy en "One"

step crash
  run O1
  faults none
  title en "Lose it."
  hint en "Late."
  find crash lost

step order
  run O6
  title en "Lose nothing."
  repair
    moves
    allow duplicate
"#;

/// Sends a message, and computes until the open step has its grade. Returns all effects.
pub fn act(model: &mut Model, message: impl Into<PageMessage>) -> Vec<Effect> {
    let mut effects = update(model, message);
    while model.lesson.is_grading(&model.session) {
        effects.extend(update(model, PageMessage::NextSlice));
    }
    effects
}

pub fn step(model: &Model) -> LessonView {
    lesson::view::view(&model.lesson, &model.session).expect("a step is open")
}

pub fn tone(model: &Model) -> Option<ReplyTone> {
    step(model).reply.map(|reply| reply.tone)
}

pub fn line_of(model: &Model, beginning: &str) -> u32 {
    let index = model
        .session
        .text
        .lines()
        .position(|line| line.trim().starts_with(beginning));
    u32::try_from(index.expect("the line is there") + 1).expect("a small text")
}

fn own() -> Model {
    let mut model = open_at("");
    act(&mut model, SavedMessage::OpenFiles(vec![OWN.to_owned()]));
    model
}

pub fn looks(model: &Model) -> Vec<AnswerLook> {
    match step(model).task {
        TaskView::Answers(answers) => answers.iter().map(|answer| answer.look).collect(),
        other => panic!("no bet: {other:?}"),
    }
}

fn notice(model: &Model) -> String {
    view(model).notices.last().expect("a notice").text.clone()
}

fn play(id: &str) {
    let lesson = lessons::find(id).expect("a built-in lesson");
    let solutions: Vec<_> = lesson
        .steps
        .iter()
        .map(|step| step.solve().expect("a solution"))
        .collect();
    for language in Language::ALL {
        let mut model = open_at(&format!("#learn/{id}"));
        act(&mut model, Command::SetLanguage(language));
        for (own, solution) in lesson.steps.iter().zip(&solutions) {
            let place = format!("{id}/{} in {language:?}", own.id);
            assert_eq!(*model.session.link, format!("learn/{id}/{}", own.id));
            assert_eq!(step(&model).question, own.title.text(language));
            assert_eq!(step(&model).is_done, solution.attempt.is_none(), "{place}");
            match solution.attempt {
                None => Vec::new(),
                Some(Attempt::Answer(answer)) => act(&mut model, LessonMessage::Answer(answer)),
                Some(Attempt::Line(line)) => act(&mut model, LessonMessage::PointAt(line)),
                Some(Attempt::Help(ref party)) => act(&mut model, LessonMessage::AskForHelp(party.clone())),
                Some(_) => act(&mut model, Command::Edit(solution.text.as_str().into())),
            };
            let shown = view(&model).lesson.expect("the step");
            let expected = solution.attempt.as_ref().map(|_| ReplyTone::Right);
            assert_eq!(tone(&model), expected, "{place}: {:?}", shown.reply);
            assert_eq!(shown.idea, own.then.text(language), "{place}");
            assert!(!model.session.playing, "{place}");
            act(&mut model, LessonMessage::Next);
        }
        let end = step(&model);
        assert!(
            end.marks.iter().all(|mark| *mark == Some(ProgressMark::Done)),
            "{:?}",
            end.marks
        );
        let TaskView::End { next, skipped: None } = end.task else {
            panic!("{id} does not end: {:?}", end.task);
        };
        assert_eq!(
            next.map(|(_, link)| link.source),
            lesson.next.clone().map(LessonSource::BuiltIn)
        );
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn the_outbox_lesson_can_be_played_in_both_languages() {
    play("outbox");
}

#[test]
fn the_inbox_lesson_can_be_played_in_both_languages() {
    play("inbox");
}

#[test]
fn the_point_to_point_lesson_can_be_played_in_both_languages() {
    play("point-to-point");
}

#[test]
fn each_repair_and_number_of_a_lesson_has_its_controls() {
    for lesson in lessons::all() {
        for own in lesson.steps.iter().filter(|own| own.exercise().is_none()) {
            let is_number =
                matches!(&own.task, Task::Find(find) if matches!(find.target, lessons::Target::Number { .. }));
            if is_number || matches!(own.task, Task::Repair(_)) {
                let controls = open_at(&format!("learn/{}/{}", lesson.id, own.id))
                    .session
                    .design_controls;
                let has_row = controls.offered != Offered::Switches(Vec::new());
                assert!(
                    (has_row || controls.moves_steps) && !controls.shows_outcomes,
                    "{}",
                    own.id
                );
            }
        }
    }
}

#[test]
fn a_wrong_bet_shows_the_event_that_refutes_it_and_cannot_be_changed() {
    let mut model = own();
    let effects = act(&mut model, LessonMessage::Key(LessonKey::Answer(0)));
    assert_eq!(looks(&model), [AnswerLook::Missed, AnswerLook::True]);
    let shown = view(&model);
    assert_eq!(shown.verdict.word, "Duplicate");
    let caption = shown.controls.caption.to_string();
    assert!(caption.ends_with("again."), "{caption}");
    let said = effects
        .iter()
        .rev()
        .find(|effect| matches!(effect, Effect::Announce(_)));
    assert!(
        matches!(said, Some(Effect::Announce(said)) if said.ends_with("It is sent again.")),
        "{said:?}"
    );
    act(&mut model, LessonMessage::Answer(1));
    assert_eq!(tone(&model), Some(ReplyTone::Wrong));
}

#[test]
fn a_bet_that_is_missed_twice_stays_missed_and_the_end_has_a_recap() {
    for (again, mark) in [(0, "missed"), (1, "done")] {
        let mut model = own();
        act(&mut model, LessonMessage::Answer(0));
        for _ in 0..4 {
            act(&mut model, LessonMessage::Next);
        }
        assert_eq!(step(&model).place, "Missed bet: question 1 once more");
        act(&mut model, LessonMessage::Answer(again));
        act(&mut model, LessonMessage::Next);
        assert_eq!(step(&model).marks[0].map(|mark| mark.slug()), Some(mark));
    }
    for (lesson, cure) in [
        ("outbox", "needs an inbox"),
        ("inbox", "idempotency key"),
        ("point-to-point", "acknowledge last"),
    ] {
        let mut model = open_at(&format!("learn/{lesson}"));
        for _ in 0..step(&model).marks.len() {
            act(&mut model, LessonMessage::Next);
        }
        assert!(step(&model).idea.contains(cure), "{}", step(&model).idea);
    }
}

#[test]
fn a_missed_bet_comes_back_once_before_the_end() {
    let mut model = own();
    act(&mut model, LessonMessage::Answer(0));
    act(&mut model, LessonMessage::Next);
    act(&mut model, LessonMessage::Answer(0));
    for _ in 0..3 {
        act(&mut model, LessonMessage::Next);
    }
    assert_eq!(
        (&*step(&model).id, &*step(&model).place),
        ("twice", "Missed bet: question 1 once more")
    );
    assert_eq!(looks(&model), [AnswerLook::Open; 2]);
    act(&mut model, LessonMessage::Answer(0));
    act(&mut model, LessonMessage::Next);
    let end = step(&model);
    assert_eq!(end.text, "You have done 2 of 4 questions.");
    let TaskView::End {
        next: Some((_, next)),
        skipped: Some(skipped),
    } = end.task
    else {
        panic!("{:?}", end.task);
    };
    assert_eq!(skipped.step.as_deref(), Some("crash"));
    assert_eq!(next.source, LessonSource::BuiltIn("inbox".to_owned()));
    assert_eq!(step(&open_at(&model.session.link)).question, "Finished: Mine");
    act(&mut model, LessonMessage::Key(LessonKey::Forward));
    assert_eq!(step(&model).name, "Lesson: Inbox");
}

#[test]
fn a_remote_shows_the_answer_first_and_then_the_next_step() {
    let mut model = own();
    act(&mut model, LessonMessage::Key(LessonKey::Forward));
    assert_eq!(looks(&model), [AnswerLook::Other, AnswerLook::True]);
    assert_eq!(step(&model).reply.expect("a reply").status, "The answer is “Two”.");
    act(&mut model, LessonMessage::Key(LessonKey::Forward));
    assert_eq!(step(&model).id, "lost");
    act(&mut model, LessonMessage::Key(LessonKey::Back));
    assert_eq!(
        (looks(&model), step(&model).can_go_back),
        (vec![AnswerLook::Open; 2], false)
    );
}

#[test]
fn a_placed_crash_ticks_its_step_off() {
    let mut model = own();
    act(&mut model, LessonMessage::Next);
    act(&mut model, LessonMessage::Next);
    assert_eq!(
        (step(&model).tools, step(&model).hint),
        (vec![Tool::Hint], String::new())
    );
    act(&mut model, LessonMessage::ShowHint);
    assert_eq!(
        (step(&model).tools, &*step(&model).hint),
        (vec![Tool::Solution], "Late.")
    );
    let lane = lane(&view(&model), "Shop").0;
    for point in 0..5 {
        assert!(!step(&model).is_done, "{point}");
        act(&mut model, TimelineMessage::PutMarker { lane, point });
        if verdict(&model) == LOST {
            break;
        }
    }
    assert_eq!((verdict(&model), tone(&model)), (LOST, Some(ReplyTone::Right)));
    // The praise is not for the next crash point.
    act(&mut model, TimelineMessage::NudgeMarker { marker: 0, later: true });
    assert_eq!((verdict(&model), tone(&model)), (Verdict::Healthy, None));
    assert!(step(&model).is_done);
}

#[test]
fn the_reply_to_a_harmless_crash_does_not_begin_with_the_verdict() {
    let mut model = open_at("learn/point-to-point/register");
    act(&mut model, Command::SetLanguage(Language::De));
    let harmless = format!("{}crash after Payment#1.insert-paid.1\n", model.session.text);
    act(&mut model, Command::Edit(harmless.into()));
    let reply = step(&model).reply.expect("a reply");
    assert_eq!(reply.status, "Noch nicht: Dieser Absturz schadet nicht.");
    assert!(reply.detail.contains("fand die Zeile"), "{}", reply.detail);
    assert_eq!(view(&model).verdict.word, "Intakt");
}

#[test]
fn a_repair_is_made_by_ordering_lines_and_is_not_kept_as_an_own_scenario() {
    let mut model = own();
    for _ in 0..3 {
        act(&mut model, LessonMessage::Next);
    }
    assert_eq!(tone(&model), Some(ReplyTone::Wrong));
    let publish = line_of(&model, "publish events");
    let effects = act(&mut model, LessonMessage::Move(publish, Direction::Earlier));
    assert_eq!(tone(&model), Some(ReplyTone::Right));
    assert!(
        !effects.iter().any(|effect| matches!(effect, Effect::Storage(_))),
        "{effects:?}"
    );
    act(&mut model, Command::Undo);
    assert_eq!(tone(&model), Some(ReplyTone::Wrong));
    let mut given = open_at(&model.session.link);
    act(&mut given, LessonMessage::ShowSolution);
    assert_eq!(tone(&given), Some(ReplyTone::Right));
}

#[test]
fn each_step_is_an_entry_of_the_browsers_history_and_share_copies_its_link() {
    let mut model = own();
    let first = model.session.link.to_string();
    assert!(first.starts_with("learn/s.") && first.ends_with("/twice"), "{first}");
    let second = first.replace("/twice", "/lost");
    assert!(act(&mut model, LessonMessage::Next).contains(&Effect::PushFragment(second.clone())));
    assert!(act(&mut model, Command::Share).contains(&Effect::CopyLink(second.clone())));
    assert_eq!(step(&open_at(&second)).question, "And here?");
    assert!(act(&mut model, Command::OpenLink(first.as_str().into())).contains(&Effect::ReplaceFragment(first)));
    assert_eq!(step(&model).id, "twice");
    // The step has the text of this preset.
    act(&mut model, Command::OpenLink("O5".into()));
    assert_eq!((view(&model).lesson, &*view(&model).verdict.word), (None, "Duplicate"));
}

#[test]
fn learn_has_an_address_while_it_is_open() {
    let mut model = preset("O5");
    let before = model.session.link.to_string();
    assert!(act(&mut model, Command::Act("learn")).contains(&Effect::PushFragment("learn".to_owned())));
    let listed = view(&open_at("#learn")).lessons;
    let ids: Vec<&str> = listed.lessons.iter().map(|lesson| &*lesson.id).collect();
    assert_eq!(ids, ["outbox", "inbox", "point-to-point"]);
    assert_eq!(
        listed.exercises.as_ref().map(|exercises| exercises.steps.len()),
        Some(9)
    );
    assert_eq!(address(&act(&mut model, Command::Show(None))), before);
}

#[test]
fn progress_is_stored_for_each_step_and_can_be_reset() {
    let mut model = own();
    let stored = Effect::Store(Preference::Step("own/outbox/twice".to_owned(), Some("missed")));
    assert!(act(&mut model, LessonMessage::Answer(0)).contains(&stored));
    let mut later = own();
    later
        .lesson
        .progress
        .restore(vec![("own/outbox/twice".to_owned(), "missed".to_owned())]);
    act(&mut later, LessonMessage::ShowLessons);
    let listed = view(&later).lessons.lessons.clone();
    let (mine, others) = listed.split_last().expect("lessons");
    assert_eq!(
        (&*mine.count, mine.link.step.as_deref()),
        ("1 of 4 questions done", Some("lost"))
    );
    assert!(others.iter().all(|lesson| lesson.button == "Start"));
    let forgotten = Effect::Store(Preference::Step("own/outbox/twice".to_owned(), None));
    assert!(act(&mut later, LessonMessage::Reset(mine.link.source.clone())).contains(&forgotten));
    assert_eq!(step(&later).marks, [None; 4]);
    assert!(
        view(&later)
            .lessons
            .lessons
            .last()
            .is_some_and(|lesson| lesson.can_undo_reset)
    );
    let restored = Effect::Store(Preference::Step("own/outbox/twice".to_owned(), Some("missed")));
    assert!(act(&mut later, LessonMessage::UndoReset(mine.link.source.clone())).contains(&restored));
    assert_eq!(view(&later).lessons.lessons.last(), Some(mine));
}

#[test]
fn a_lesson_asks_before_it_replaces_typed_text_and_one_undo_returns_to_it() {
    let mut model = open_at("");
    act(&mut model, Command::EditText("scenario mine\nservice half".into()));
    act(&mut model, SavedMessage::OpenFiles(vec![OWN.to_owned()]));
    assert_eq!(view(&model).lesson, None);
    let question = view(&model).notices.last().expect("a question").id;
    act(&mut model, Command::ConfirmReplace(question));
    act(&mut model, LessonMessage::Next);
    act(&mut model, Command::Undo);
    assert_eq!(
        (&*model.session.text, view(&model).lesson),
        ("scenario mine\nservice half", None)
    );
    act(&mut model, Command::Redo);
    assert_eq!((&*step(&model).id, &*view(&model).verdict.word), ("lost", "Hidden"));
}

#[test]
fn a_lesson_with_errors_names_line_and_cause_and_opens_nothing() {
    let mut model = preset("O3");
    let link = model.session.link.clone();
    act(
        &mut model,
        SavedMessage::OpenFiles(vec![OWN.replace("run O1\n  title", "run O999\n  title")]),
    );
    assert!(
        notice(&model).contains("Line 14: ") && notice(&model).contains("O999"),
        "{}",
        notice(&model)
    );
    assert_eq!((view(&model).lesson, &model.session.link), (None, &link));

    let untrue = OWN.replace("answer effects 2", "answer effects 3");
    assert!(Lesson::parse(&untrue).is_ok());
    act(&mut model, SavedMessage::OpenFiles(vec![untrue]));
    finish(&mut model);
    assert!(notice(&model).contains("Line 8: "), "{}", notice(&model));
}

#[test]
fn a_broken_link_to_a_lesson_says_what_is_wrong() {
    let link = own().session.link.to_string();
    assert!(notice(&open_at("#learn/outbx")).contains("outbx"));
    assert!(notice(&open_at(&link[..60])).contains("link"));
    assert!(notice(&open_at(&link.replacen("/s.", "/s.A", 1))).contains("link"));
    let model = open_at(&link.replace("/twice", "/thrice"));
    assert!(notice(&model).contains("thrice") && step(&model).id == "twice");
}

#[test]
fn the_picture_of_a_bet_rests_where_its_count_is_true() {
    let mut model = open_at("learn/outbox/broker-down");
    act(&mut model, LessonMessage::Answer(0));
    let shown = view(&model);
    let entries = Vec::from_iter(shown.picture.scene.stores.values().map(|store| store.count));
    assert!(entries.contains(&5) && entries.contains(&2), "{entries:?}");
}
