//! Bets: the true answer, the reply to each wrong one, and "predict first".

use super::built_in::assert_holds;
use super::{examiner, graded, said, step};
use crate::support::{self, sample};
use crashpoint::base::texts::Language::{De, En};
use crashpoint::catalog::scenarios;
use crashpoint::engine::simulation::trace::EventKind;
use crashpoint::lessons::{self, Attempt, Grade, Standing, Step};

fn bet(design: &str, outcomes: &[&str]) -> Step {
    let answers = outcomes
        .iter()
        .enumerate()
        .map(|(index, outcome)| format!("answer {outcome} en \"A{index}\"\n"));
    step(&format!("{design}\nbet\n{}", answers.collect::<String>()))
}

/// The grades of all answers.
fn grades(design: &str, outcomes: &[&str]) -> Vec<Grade> {
    let step = bet(design, outcomes);
    assert_holds(&step);
    let mut examiner = examiner(&step);
    (0..outcomes.len())
        .map(|index| graded(&mut examiner, Attempt::Answer(index)))
        .collect()
}

/// The source line of the step at which a reply shows the run, or the kind of any other event.
fn shown(grade: &Grade) -> String {
    let scene = grade.scene.as_ref().expect("a scene");
    event_in(&scene.text, scene.event)
}

fn event_in(text: &str, event: Option<u32>) -> String {
    let trace = support::run_text(text);
    match event.map(|event| &trace.events[event as usize].kind) {
        None => "none".to_owned(),
        Some(EventKind::Step { line, visit, .. }) => {
            let code = text.lines().nth(*line as usize - 1).expect("a line").split_whitespace();
            format!("{} {visit}", Vec::from_iter(code.take(2)).join(" "))
        }
        Some(EventKind::Crash { .. }) => "crash".to_owned(),
        Some(other) => format!("{other:?}"),
    }
}

#[test]
fn each_wrong_count_is_refuted_at_its_own_event() {
    let grades = grades("run O5", &["effects 0", "effects 1", "effects 2", "effects 3"]);
    assert_eq!(grades[2].standing, Standing::Right);
    assert_eq!(
        [0, 1, 3].map(|index| shown(&grades[index])),
        ["publish events 1", "publish events 2", "publish events 2"]
    );
    let reply = grades[1].detail.text(En);
    assert!(reply.starts_with("The run ends with 2 events, not 1."), "{reply}");
    assert!(reply.contains("repeated the publish"), "{reply}");
    assert!(
        grades[1].detail.text(De).contains("Relay stürzte"),
        "{:?}",
        grades[1].detail
    );
}

#[test]
fn a_believed_duplicate_is_refuted_where_the_inbox_stops_it_and_a_believed_loss_where_the_effect_arrives() {
    let grades = grades(
        "run I2\ncrash after Claims.commit.1",
        &["healthy", "duplicate", "lost", "phantom"],
    );
    assert!(
        said(&grades[1]).contains("A second one is refused here: The inbox already has"),
        "{}",
        said(&grades[1])
    );
    assert_eq!([shown(&grades[1]), shown(&grades[2])], ["insert into 2", "commit 1"]);
    assert!(said(&grades[2]).contains("before the fault"), "{}", said(&grades[2]));
}

#[test]
fn a_believed_success_is_refuted_at_the_cause_of_the_loss() {
    let grades = grades("run O1", &["healthy", "lost", "duplicate"]);
    assert_eq!(shown(&grades[0]), "crash");
    assert!(said(&grades[2]).contains("not happen even once") && !said(&grades[0]).contains("even once"));
    assert!(
        grades[0].status.text(En).starts_with("Not quite. Order 1001 is saved"),
        "{}",
        said(&grades[0])
    );
}

#[test]
fn a_bet_about_all_crash_points_is_refuted_by_a_crash() {
    let grades = grades(
        "run O6\nfaults none",
        &["holds", "fails at 1", "fails at 2", "sometimes phantom"],
    );
    assert_eq!(grades[1].status.text(En), "Right. A crash does harm at 1 of 8 points.");
    let kinds = |index: usize| support::kinds(&grades[index].scene.as_ref().expect("a scene").text);
    assert_eq!([kinds(0), kinds(2), kinds(3)], [vec!["lost"], vec![], vec!["lost"]]);
    assert!(
        said(&grades[0]).contains("This crash shows it: Relay crashes after marking the row."),
        "{}",
        said(&grades[0])
    );
}

#[test]
fn a_design_that_fails_without_a_crash_is_not_blamed_on_one() {
    let grades = grades("run P5", &["holds", "fails"]);
    assert!(
        said(&grades[0]).contains("That needs no crash at all."),
        "{}",
        said(&grades[0])
    );
}

#[test]
fn a_worse_finding_does_not_hide_another_kind() {
    let text = "run two\ncrash after Shop.publish-events.1\nbet\nanswer never lost en \"A\"\nanswer phantom and lost en \"B\"\n\
        scenario two\ndatabase shop\n  table orders (id int primary key)\nbroker b\n  queue events\nservice Shop on shop\n  at 0s\n\
        \x20   publish events (id = 2)\n    insert into orders (id) values (1)\n\
        service Other on shop\n  at 0s insert into orders (id) values (3)\n\
        promise one b.events for each shop.orders matching effect.id = cause.id";
    assert_eq!(step(text).solve().expect("a solution").answer, Some(1));
}

#[test]
fn an_answer_may_bring_its_own_design_and_gets_the_faults_of_the_step() {
    let answers = ["healthy run I1", "healthy switch inbox same-transaction"];
    let grades = grades("run I1\ncrash after Claims.commit.1", &answers);
    assert_eq!(grades[0].answer, Some(1));
    let repaired = &grades[1].scene.as_ref().expect("a scene").text;
    assert!(
        repaired.contains("inbox") && repaired.contains("crash after Claims.commit.1"),
        "{repaired}"
    );
}

#[test]
fn the_run_is_shown_up_to_its_fault_and_never_up_to_its_breach() {
    let until = |design: &str, outcomes: &[&str]| {
        let examiner = examiner(&bet(design, outcomes));
        event_in(examiner.text(), examiner.shown_until())
    };
    let run = ["healthy", "broken"];
    assert_eq!(until("run O5", &run), "crash");
    assert_eq!(until("run P5", &run), "none");
    assert_eq!(until("run P5\ncrash after Payment#2.ack.1", &run), "none");
    assert_eq!(until("run O5", &["holds", "fails"]), "none");
    assert_ne!(until("run O3", &["holds", "fails"]), "none");
}

#[test]
fn a_prediction_has_the_verdict_as_its_only_true_answer_and_a_reply_to_each_other() {
    for preset in sample::presets() {
        let mut step = lessons::predict(preset.text).unwrap_or_else(|reason| panic!("{}: {reason:?}", preset.id));
        step.id = preset.id.to_owned();
        assert_holds(&step);
        let lessons::Task::Bet(answers) = &step.task else {
            panic!("a bet")
        };
        assert!((2..=4).contains(&answers.len()), "{}", preset.id);
        let label = answers[step.solve().expect("a solution").answer.expect("an answer")]
            .label
            .text(En);
        let worst = support::kinds(preset.text).first().copied();
        assert_eq!(worst.unwrap_or("healthy"), label.to_lowercase(), "{}", preset.id);
    }
}

#[test]
fn the_answers_of_a_prediction_do_not_depend_on_the_result() {
    let labels = |id| {
        let step = lessons::predict(scenarios::find(id).expect("a preset").text).expect("a bet");
        let lessons::Task::Bet(answers) = step.task else {
            panic!("a bet")
        };
        Vec::from_iter(answers.iter().map(|answer| answer.label.text(En).to_owned()))
    };
    for id in ["O1", "O2", "O3", "O5"] {
        assert_eq!(labels(id), ["Healthy", "Lost", "Duplicate", "Phantom"], "{id}");
    }
}

#[test]
fn a_scenario_without_a_verdict_cannot_be_predicted() {
    let reason = |text: &str| lessons::predict(text).expect_err("no bet").text(En).to_owned();
    assert!(reason("scenario x\nservice A\n  at 0s sleep 1s\n").contains("a promise is missing"));
    assert!(reason("servic A").contains("has errors"));
}
