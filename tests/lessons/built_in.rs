//! Every step of every built-in lesson, and of the example in the manual.

use super::{errors_of, examiner, example, graded, said};
use crashpoint::base::texts::Language;
use crashpoint::catalog::challenges;
use crashpoint::language;
use crashpoint::lessons::{self, Attempt, Grade, Lesson, Standing, Step, Task, Wording};
use std::collections::BTreeSet;

const STEPS_MAX: usize = 12;

#[test]
fn every_file_is_a_built_in_lesson_of_at_most_twelve_steps() {
    let folder = std::fs::read_dir(format!("{}/src/catalog/lessons", crate::ROOT)).expect("the folder");
    let paths = folder.map(|entry| entry.expect("an entry").path());
    let files: Vec<_> = paths
        .filter(|path| path.extension().is_some_and(|ending| ending == "lesson"))
        .collect();
    for path in &files {
        let text = std::fs::read_to_string(path).expect("a text");
        let lesson = Lesson::parse(&text).unwrap_or_else(|errors| panic!("{}: {}", path.display(), errors[0]));
        assert_eq!(path.file_stem().expect("a name"), &*lesson.id);
        assert_eq!(lessons::find(&lesson.id), Some(&lesson));
        assert!(lesson.steps.len() <= STEPS_MAX, "{}", lesson.id);
    }
    let ids: Vec<&str> = lessons::all().iter().map(|lesson| &*lesson.id).collect();
    assert_eq!((ids.len(), ids.last()), (files.len(), Some(&"exercises")));
    for (index, lesson) in lessons::all().iter().enumerate() {
        assert!(
            lesson
                .next
                .as_ref()
                .is_none_or(|next| ids[index + 1..].contains(&&**next)),
            "{ids:?}"
        );
    }
}

#[test]
fn every_text_of_a_built_in_lesson_is_in_all_languages() {
    for lesson in lessons::all() {
        let mut texts = vec![&lesson.title, &lesson.about];
        for step in &lesson.steps {
            texts.extend([&step.title, &step.text, &step.hint, &step.then]);
            if let Task::Bet(answers) = &step.task {
                texts.extend(answers.iter().flat_map(|answer| [&answer.label, &answer.detail]));
            }
        }
        texts
            .into_iter()
            .filter(|text| !text.is_empty())
            .for_each(assert_translated);
    }
}

fn assert_translated(text: &Wording) {
    assert!(Language::ALL.into_iter().all(|language| text.has(language)), "{text:?}");
}

/// "Healthy." as a sentence of its own reads as the grade.
fn assert_no_verdict_word(grade: &Grade) {
    let reply = said(grade);
    let words = ["Healthy.", "Lost.", "Duplicate.", "Phantom."];
    assert!(!words.iter().any(|word| reply.contains(word)), "{reply}");
}

/// Checks that the computed solution is graded as right, and that each wrong bet has its own reply.
pub(super) fn assert_holds(step: &Step) {
    let solution = step.solve().unwrap_or_else(|error| panic!("{}: {error}", step.id));
    assert_translated(&solution.words);
    assert!(language::parse(&solution.text).is_ok(), "{}", step.id);
    let mut examiner = examiner(step);
    let Some(attempt) = solution.attempt else {
        return assert_eq!(step.task, Task::Watch);
    };
    let Task::Bet(answers) = &step.task else {
        let untouched = Attempt::Text(examiner.text().to_owned());
        assert_ne!(
            graded(&mut examiner, untouched).standing,
            Standing::Right,
            "{}",
            step.id
        );
        let grade = graded(&mut examiner, attempt);
        assert_no_verdict_word(&grade);
        return assert_eq!(grade.standing, Standing::Right, "{}: {}", step.id, said(&grade));
    };
    let mut replies = BTreeSet::new();
    for index in 0..answers.len() {
        let grade = graded(&mut examiner, Attempt::Answer(index));
        println!(
            "{} {index} at {:?}: {}",
            step.id,
            grade.scene.as_ref().and_then(|scene| scene.event),
            said(&grade)
        );
        assert_eq!(grade.answer, solution.answer);
        assert_translated(&grade.status);
        assert_no_verdict_word(&grade);
        if grade.answer == Some(index) {
            assert_eq!(grade.standing, Standing::Right);
            continue;
        }
        assert_eq!(grade.standing, Standing::Wrong, "{}", step.id);
        assert_translated(&grade.detail);
        for language in Language::ALL {
            assert!(
                replies.insert(grade.detail.text(language).to_owned()),
                "{}: {}",
                step.id,
                said(&grade)
            );
        }
        assert!(language::parse(&grade.scene.expect("a run to show").text).is_ok());
    }
}

#[test]
fn every_step_of_every_built_in_lesson_holds() {
    lessons::all()
        .iter()
        .flat_map(|lesson| &lesson.steps)
        .for_each(assert_holds);
}

#[test]
fn every_step_of_the_documented_example_holds() {
    let lesson = Lesson::parse(example()).unwrap_or_else(|errors| panic!("{}", errors[0]));
    lesson.steps.iter().for_each(assert_holds);
    let answer = |id| {
        lesson.steps[lesson.step(id).expect("a step")]
            .solve()
            .expect("a solution")
            .attempt
    };
    assert_eq!(answer("crash"), Some(Attempt::Answer(2)));
    assert_eq!(answer("ship"), Some(Attempt::Answer(2)));
    assert_eq!(answer("lease"), Some(Attempt::Number(41_000)));
}

#[test]
fn a_step_that_no_longer_holds_is_reported() {
    // With an idempotency key the bank pays once: no crash doubles it, and there is nothing to repair.
    let changed = example().replace("(refund_id text,", "(refund_id text unique,");
    let errors = errors_of(&changed);
    assert_eq!(errors.len(), 2, "{errors:?}");
    assert!(
        errors[0].contains("no crash gives this outcome") && errors[1].contains("holds already"),
        "{errors:?}"
    );
    let lesson = Lesson::parse(&changed).expect("its syntax is right");
    assert_eq!(lesson.steps[0].solve().expect("a solution").answer, Some(1));
}

#[test]
#[should_panic(expected = "No answer is true")]
fn a_step_that_no_longer_holds_fails_the_tests() {
    assert_holds(&super::step(
        "run O3\nbet\nanswer lost en \"A\"\nanswer duplicate en \"B\"",
    ));
}

#[test]
fn every_exercise_is_a_step_with_its_id() {
    for challenge in challenges::all() {
        let (lesson, step) = lessons::exercise(challenge.id).expect("a step");
        assert_eq!((&*lesson.id, &*step.id), ("exercises", challenge.id));
        assert_eq!(step.scenario_text().as_deref(), Ok(challenge.text));
        assert_eq!(step.text.text(Language::De), challenge.task.text("de"));
        assert!(!step.hint.is_empty() && !step.then.is_empty());
    }
}

/// The `then` text of the step names more brokers than its answers do.
#[test]
fn the_slow_bank_pays_twice_on_the_brokers_that_the_lesson_names() {
    let source = &lessons::find("point-to-point").expect("a lesson").source;
    let (_, scenario) = source.split_once("\nscenario slow-bank").expect("its scenario");
    let outcomes = [
        ("duplicate and effects 2", ["sqs", "servicebus", "jetstream"]),
        ("healthy and effects 1", ["rabbitmq", "artemis", "kafka"]),
    ];
    for (outcome, products) in outcomes {
        for product in products {
            let bet = format!("bet\nanswer {outcome} en \"A\"\nanswer lost en \"B\"");
            let step = super::step(&format!("run s\nswitch broker {product}\n{bet}\nscenario s{scenario}"));
            assert_eq!(step.solve().map(|solution| solution.answer), Ok(Some(0)), "{product}");
        }
    }
}

fn all_steps() -> impl Iterator<Item = &'static Step> {
    lessons::all().iter().flat_map(|lesson| &lesson.steps)
}

/// The right answer of a bet.
fn true_answer(step: &Step) -> Option<&lessons::Answer> {
    let Task::Bet(answers) = &step.task else { return None };
    answers.get(step.solve().ok()?.answer?)
}

#[test]
fn do_i_need_it_is_answered_with_yes_as_often_as_with_no() {
    let asked = all_steps().filter(|step| step.title.text(Language::En).starts_with("Do I need"));
    let is_yes = |answer: &lessons::Answer| answer.label.text(Language::En).starts_with("Yes");
    let answers: Vec<bool> = asked.filter_map(true_answer).map(is_yes).collect();
    assert_eq!(answers, [false, false, true, true]);
}

#[test]
fn a_choice_among_designs_does_not_picture_the_right_one_and_names_no_preset() {
    let has_designs = |step: &&Step| matches!(&step.task, Task::Bet(answers) if answers.iter().any(|answer| answer.scenario_text().is_some()));
    let choices: Vec<&Step> = all_steps().filter(has_designs).collect();
    assert_eq!(choices.len(), 2);
    for step in choices {
        let right = true_answer(step).expect("a right answer");
        assert_ne!(right.scenario_text(), step.scenario_text().ok(), "{}", step.id);
        let detail = right.detail.text(Language::En);
        let is_preset = |word: &str| crashpoint::catalog::scenarios::find(word).is_some();
        assert!(
            !detail.is_empty() && !detail.split(' ').any(is_preset),
            "{}: {detail}",
            step.id
        );
    }
}

#[test]
fn a_slider_accepts_more_than_one_value() {
    let mut sliders = 0;
    for step in all_steps().filter(|step| matches!(step.task, Task::Find(_))) {
        if let Some(Attempt::Number(least)) = step.solve().expect("a solution").attempt {
            let grade = graded(&mut examiner(step), Attempt::Number(least + 15_000));
            assert_eq!(grade.standing, Standing::Right, "{}: {}", step.id, said(&grade));
            sliders += 1;
        }
    }
    assert_eq!(sliders, 2);
}

#[test]
fn a_question_states_the_times_on_which_its_answer_depends() {
    let stated = |id: &str| {
        let step = all_steps().find(|step| step.id == id).expect("a step");
        let details = match &step.task {
            Task::Bet(answers) => Vec::from_iter(answers.iter().map(|answer| &answer.detail)),
            _ => Vec::new(),
        };
        Language::ALL.map(|language| {
            let texts = details.iter().copied().chain([&step.text]);
            String::from_iter(texts.map(|text| text.text(language)))
        })
    };
    let needed: [(&str, &[&str]); 3] = [
        ("broker-down", &["0, 20, 40, 60", "10", "70"]),
        ("long-enough", &["40 s"]),
        ("six-brokers", &["90 s", "30 s", "60 s", "30 min"]),
    ];
    for (id, facts) in needed {
        for text in stated(id) {
            assert!(facts.iter().all(|fact| text.contains(fact)), "{id}: {text}");
        }
    }
}

#[test]
fn a_reply_gives_the_cause_without_a_line_number() {
    let reply = |id: &str, answer| {
        let step = all_steps().find(|step| step.id == id).expect("a step");
        let grade = graded(&mut examiner(step), Attempt::Answer(answer));
        grade.detail.text(Language::De).to_owned()
    };
    let (skipped, delivered) = (reply("marker-first", 1), reply("worker-dies", 0));
    assert!(
        skipped.contains("Tabelle markers") && !skipped.contains("in Zeile"),
        "{skipped}"
    );
    assert!(delivered.contains("kam deshalb noch einmal."), "{delivered}");
}
