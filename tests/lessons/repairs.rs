//! Repair steps and exercises.

use super::{examiner, graded, line_of, said, step};
use crashpoint::base::texts::Language::En;
use crashpoint::catalog::{challenges, scenarios};
use crashpoint::lessons::{self, Attempt, Examiner, Grade, SOLVED_WITH_HELP, Standing};

fn exercise(id: &str) -> Examiner {
    examiner(lessons::exercise(id).expect("an exercise").1)
}

fn edited(examiner: &mut Examiner, edits: &[(&str, &str)]) -> Grade {
    let text = edits.iter().fold(examiner.text().to_owned(), |text, (old, new)| {
        assert!(text.contains(old), "{old}");
        text.replace(old, new)
    });
    graded(examiner, Attempt::Text(text))
}

fn with_change(examiner: &mut Examiner, id: &str) -> Grade {
    let text = examiner.toggled(examiner.text(), id).expect("the change applies");
    graded(examiner, Attempt::Text(text))
}

#[test]
fn a_wrong_repair_gets_its_counterexample() {
    let grade = with_change(&mut exercise("faulty-line"), "often");
    assert_eq!(
        said(&grade),
        "Not yet: a crash does harm at 1 of 8 points. | It fails here: Relay crashes after marking the row. Order 1003 is \
         saved, but its event was never sent."
    );
    assert_eq!(grade.changes, Some(1));
    assert_eq!(crate::support::kinds(&grade.scene.expect("a scene").text), ["lost"]);
    let two = edited(&mut exercise("closing-copy"), &[]).scene.expect("a scene").text;
    assert_eq!(crate::support::read(&two).faults.len(), 2);
}

#[test]
fn the_first_change_of_an_exercise_does_not_solve_it() {
    for challenge in challenges::all() {
        let mut examiner = exercise(challenge.id);
        let first = examiner.changes(challenge.text, En)[0].id;
        let grade = with_change(&mut examiner, first);
        assert_eq!(grade.standing, Standing::Wrong, "{}", challenge.id);
        assert!(!grade.detail.is_empty());
    }
}

#[test]
fn a_typed_repair_is_right_and_counts_its_lines() {
    let edits = [
        ("order_id int not null)", "order_id int not null unique)"),
        ("::int)\n", "::int) on conflict do nothing\n"),
    ];
    let grade = edited(&mut exercise("two-parcels"), &edits);
    assert_eq!((grade.standing, grade.changes), (Standing::Right, Some(2)));
}

#[test]
fn a_changed_task_is_refused_and_can_be_restored() {
    let mut examiner = exercise("faulty-line");
    let edits = [
        ("promise at least one", "promise at most one"),
        ("every 10s", "every 9s"),
    ];
    let grade = edited(&mut examiner, &edits);
    assert_eq!((grade.standing, grade.can_restore), (Standing::Refused, true));
    assert!(said(&grade).contains(&format!("Change line {} back", line_of(examiner.text(), "promise"))));
    let own = examiner.text().replace(edits[1].0, edits[1].1);
    assert_eq!(examiner.restored(&own.replace(edits[0].0, edits[0].1)), own);
    let idle = edited(
        &mut examiner,
        &[("    insert into orders (id, total) values (:id, :total)\n", "")],
    );
    assert!(said(&idle).starts_with("The program must do all of its work"));
    assert!(said(&edited(&mut examiner, &[("    commit\n", "    comit\n")])).starts_with("The program has errors"));
}

#[test]
fn asking_for_help_is_right_only_if_the_exercise_needs_it() {
    let ask = |examiner: &mut Examiner, party: &str| graded(examiner, Attempt::Help(party.to_owned()));
    assert!(said(&ask(&mut exercise("slow-bank"), "bank")).contains("possible with your own changes"));
    let mut examiner = exercise("silent-bank");
    assert_eq!(examiner.parties(), ["sqs", "bank"]);
    let key = [("(order_id text, account", "(order_id text unique, account")];
    assert_eq!(edited(&mut examiner, &key).standing, Standing::Refused);
    assert!(said(&ask(&mut examiner, "sqs")).contains("sqs cannot help either"));
    assert_eq!(examiner.toggled(examiner.text(), "key"), None);
    let right = ask(&mut examiner, "bank");
    assert_eq!(
        (right.standing, right.changes),
        (Standing::Right, Some(SOLVED_WITH_HELP))
    );
    assert_eq!(with_change(&mut examiner, "key").standing, Standing::Right);
    let mut next_visit = exercise("silent-bank");
    next_visit.allow_help();
    assert_eq!(edited(&mut next_visit, &key).standing, Standing::Right);
}

#[test]
fn an_outside_party_may_change_only_by_a_switch_on_offer() {
    let with_key = step("run P2\nrepair\nswitches key").solve().expect("a solution").text;
    let standing = |offer: &str| {
        let step = step(&format!("run P2\nrepair\nswitches {offer}"));
        graded(&mut examiner(&step), Attempt::Text(with_key.clone())).standing
    };
    assert_eq!([standing("key"), standing("ack")], [Standing::Right, Standing::Refused]);
}

#[test]
fn moves_and_switches_repair_a_design_with_an_allowed_finding() {
    for lines in [
        "run O6\nrepair\nmoves\nallow duplicate",
        "run O1\nrepair\nswitches outbox\nallow duplicate",
    ] {
        super::built_in::assert_holds(&step(lines));
    }
}

#[test]
fn the_faults_of_the_step_stay_when_the_learner_removes_them() {
    let mut examiner = examiner(&step("run I1\nlose request Claims.ack.1\nrepair\nswitches inbox"));
    let grade = edited(&mut examiner, &[("lose request Claims.ack.1\n", "")]);
    assert!(
        said(&grade).starts_with("Not yet: the design fails with the faults of this question alone."),
        "{}",
        said(&grade)
    );
}

#[test]
fn a_long_trial_is_graded_in_slices_and_markers_do_not_restart_it() {
    let mut examiner = exercise("closing-copy");
    let text = examiner.toggled(examiner.text(), "copies").expect("a change");
    examiner.submit(Attempt::Text(text.clone()));
    let slices = std::iter::repeat_with(|| examiner.advance(5_000))
        .take_while(|is_done| !is_done)
        .count();
    assert!(slices > 5, "{slices}");
    examiner.submit(Attempt::Text(format!("{text}crash after Intake.ack.1\n")));
    assert_eq!(examiner.grade().map(|grade| grade.standing), Some(Standing::Right));
}

#[test]
fn an_attempt_of_another_kind_is_refused() {
    let preset = scenarios::find("O1").expect("a preset").text.to_owned();
    let mut bet = examiner(&step("run O1\nbet\nanswer lost en \"A\"\nanswer healthy en \"B\""));
    for attempt in [
        Attempt::Answer(2),
        Attempt::Line(1),
        Attempt::Number(1),
        Attempt::Text(preset),
        Attempt::Help(String::new()),
    ] {
        assert_eq!(graded(&mut bet, attempt).standing, Standing::Refused);
    }
}
