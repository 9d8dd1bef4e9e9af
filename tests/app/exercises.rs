//! The exercises on the page. Their grading is tested with the lessons of the library.

use super::lessons::{act, line_of, step, tone};
use super::*;
use crashpoint::app::core::command::Preference;
use crashpoint::app::lesson::LessonMessage;
use crashpoint::app::lesson::view::{ExerciseView, ReplyTone, TaskView, Tool};
use crashpoint::catalog::challenges;
use crashpoint::change::edits::moves::Direction;
use crashpoint::export::link::learning::LessonSource;

/// Opens an exercise, with the best results of earlier visits.
fn opened(id: &str, bests: &[(&str, u32)]) -> Model {
    let start = StartOptions {
        bests: bests.iter().map(|(id, best)| ((*id).to_owned(), *best)).collect(),
        ..start_at("")
    };
    let mut model = open(&start).0;
    act(&mut model, Command::OpenLink(format!("learn/exercises/{id}").into()));
    model
}

fn exercise(model: &Model) -> ExerciseView {
    match step(model).task {
        TaskView::Repair {
            exercise: Some(exercise),
            ..
        } => exercise,
        other => panic!("no exercise: {other:?}"),
    }
}

fn replace(model: &mut Model, old: &str, new: &str) -> Vec<Effect> {
    assert!(model.session.text.contains(old), "{old}");
    let text = model.session.text.replace(old, new);
    act(model, Command::EditText(text.into()))
}

#[test]
fn every_exercise_opens_with_the_faults_that_break_it() {
    for challenge in challenges::all() {
        let mut model = opened(challenge.id, &[]);
        assert_eq!(tone(&model), Some(ReplyTone::Wrong), "{}", challenge.id);
        assert_eq!(exercise(&model).count, "0 changes", "{}", challenge.id);
        assert!(!verdict(&model).is_healthy(), "{}", challenge.id);
        for language in Language::ALL {
            act(&mut model, Command::SetLanguage(language));
            assert_eq!(step(&model).question, challenge.title.text(language.code()));
        }
    }
}

#[test]
fn a_named_change_solves_an_exercise_and_only_a_better_result_is_stored() {
    let mut model = opened("faulty-line", &[("faulty-line", 3)]);
    let effects = act(&mut model, LessonMessage::Toggle("order"));
    assert_eq!(tone(&model), Some(ReplyTone::Right));
    assert!(effects.contains(&Effect::Store(Preference::Best("faulty-line", Some(1)))));
    let effects = replace(&mut model, "every 10s", "every 9s");
    assert_eq!(exercise(&model).count, "2 changes · your best: 1 change");
    assert!(
        !effects
            .iter()
            .any(|effect| matches!(effect, Effect::Store(Preference::Best(..))))
    );
    let effects = act(
        &mut model,
        LessonMessage::Reset(LessonSource::BuiltIn("exercises".to_owned())),
    );
    assert!(effects.contains(&Effect::Store(Preference::Best("faulty-line", None))));
    let effects = act(
        &mut model,
        LessonMessage::UndoReset(LessonSource::BuiltIn("exercises".to_owned())),
    );
    assert!(
        effects
            .iter()
            .any(|effect| matches!(effect, Effect::Store(Preference::Best("faulty-line", Some(_)))))
    );
}

#[test]
fn moved_lines_solve_an_exercise_and_next_opens_the_one_after_it() {
    let mut model = opened("four-lines", &[]);
    for statement in ["if not rows done", "if not rows done", "publish events"] {
        let line = line_of(&model, statement);
        act(&mut model, LessonMessage::Move(line, Direction::Earlier));
    }
    assert_eq!(tone(&model), Some(ReplyTone::Right), "{:?}", step(&model).reply);
    act(&mut model, LessonMessage::Next);
    let mut ids = challenges::all().iter().map(|challenge| challenge.id);
    ids.find(|id| *id == "four-lines");
    assert_eq!(Some(&*step(&model).id), ids.next());
}

#[test]
fn a_changed_promise_is_refused_and_can_be_restored() {
    let mut model = opened("faulty-line", &[]);
    replace(&mut model, "promise at least one", "promise at most one");
    assert!(tone(&model) == Some(ReplyTone::Plain) && step(&model).tools.contains(&Tool::RestoreTask));
    act(&mut model, LessonMessage::RestoreTask);
    assert_eq!(tone(&model), Some(ReplyTone::Wrong));
}

#[test]
fn the_help_of_another_system_is_offered_after_asking_for_it_and_at_the_next_visit() {
    let has_key = |model: &Model| exercise(model).changes.iter().any(|change| change.id == "key");
    let mut model = opened("silent-bank", &[]);
    assert!(!has_key(&model));
    let effects = act(&mut model, LessonMessage::AskForHelp("bank".to_owned()));
    assert!(has_key(&model) && effects.contains(&Effect::Store(Preference::Best("silent-bank", Some(0)))));
    assert!(has_key(&opened("silent-bank", &[("silent-bank", 0)])));
}

#[test]
fn an_exercise_is_open_while_its_text_is_and_its_link_carries_the_changes() {
    let mut model = opened("faulty-line", &[]);
    assert_eq!(&*model.session.link, "learn/exercises/faulty-line");
    act(&mut model, LessonMessage::Toggle("order"));
    let mut other = open_at("");
    act(&mut other, Command::OpenLink(model.session.link.clone()));
    assert_eq!(
        (&*step(&other).id, tone(&other)),
        ("faulty-line", Some(ReplyTone::Right))
    );
    act(&mut model, LessonMessage::Leave);
    assert_eq!((view(&model).lesson, &*view(&model).header.id), (None, "O6"));
    act(&mut model, Command::Undo);
    assert_eq!(step(&model).id, "faulty-line");
    replace(&mut model, "scenario faulty-line", "scenario mine");
    assert_eq!(view(&model).lesson, None);
}
