//! Find steps: a crash, a line, a number.

use super::{examiner, graded, line_of, said, step};
use crashpoint::lessons::{self, Attempt, Standing};

#[test]
fn a_placed_crash_is_graded_by_its_run() {
    let mut examiner = examiner(&step("run O3\nfind crash duplicate"));
    let start = examiner.text().to_owned();
    let mut grade = |faults: &str, old: &str, new: &str| {
        graded(
            &mut examiner,
            Attempt::Text(format!("{}{faults}\n", start.replace(old, new))),
        )
    };
    let right = "crash after Relay.publish-events.1";
    assert_eq!(grade(right, "", "").standing, Standing::Right);
    assert_eq!(
        grade("crash before Relay.mark.1", "    commit\n", "    commit -- now\n").standing,
        Standing::Right
    );
    let harmless = grade("crash after Relay.mark.1", "", "");
    assert_eq!(harmless.standing, Standing::Wrong);
    assert!(
        said(&harmless).starts_with("Not yet: this crash does no harm. | Relay crashed after marking the row. Relay had already finished its work"),
        "{}",
        said(&harmless)
    );
    assert!(said(&grade("", "", "")).starts_with("Place a crash"));
    let refused = [
        grade("lose reply Relay.publish-events.1", "", ""),
        grade(right, "every 10s", "every 9s"),
        grade(&format!("{right}\ncrash after Shop.commit.1"), "", ""),
    ];
    for grade in refused {
        assert_eq!(
            (grade.standing, grade.can_restore),
            (Standing::Refused, true),
            "{}",
            said(&grade)
        );
    }
}

#[test]
fn a_second_crash_may_be_asked_for() {
    let solution = step("run O5\nfind crash effects 3").solve().expect("a solution");
    assert_eq!(crate::support::read(&solution.text).faults.len(), 2);
}

#[test]
fn a_line_is_right_if_a_crash_after_it_gives_the_outcome() {
    let mut examiner = examiner(&step("run O6\nfaults none\nfind line lost"));
    let text = examiner.text().to_owned();
    let lines = lessons::statements(&text)
        .into_iter()
        .map(|(line, _)| line)
        .chain([0, 1, 999]);
    let right: Vec<u32> = lines
        .filter(|line| graded(&mut examiner, Attempt::Line(*line)).standing == Standing::Right)
        .collect();
    assert_eq!(right, [line_of(&text, "mark:")]);
    let wrong = graded(&mut examiner, Attempt::Line(line_of(&text, "commit")));
    assert!(said(&wrong).contains("Shop crashed after"), "{}", said(&wrong));
    assert!(wrong.scene.expect("a scene").text.contains("crash after Shop.commit.1"));
    let no_step = graded(&mut examiner, Attempt::Line(line_of(&text, "for row")));
    assert!(said(&no_step).contains("not a step"), "{}", said(&no_step));
}

#[test]
fn a_continuation_line_stands_for_its_statement() {
    let design = "scenario s\ndatabase d\n  table t (id int primary key)\nbroker b\n  queue q\nservice A on d\n  at 0s\n    insert into t (id)\n\
        \x20     values (1)\n    publish q (id = 1)\npromise one b.q for each d.t matching effect.id = cause.id";
    let mut examiner = examiner(&step(&format!("run s\nfind line lost\n{design}")));
    assert_eq!(
        graded(&mut examiner, Attempt::Line(line_of(design, "values"))).standing,
        Standing::Right
    );
}

#[test]
fn only_the_smallest_number_is_right_if_the_step_asks_for_it() {
    let mut any = examiner(&step("run P5\nfind number lease healthy"));
    let mut smallest = examiner(&step("run P5\nfind number smallest lease:payments healthy"));
    for (seconds, is_any, is_smallest) in [(40, false, false), (41, true, true), (90, true, false)] {
        let text = any.text().replace("lease 30s", &format!("lease {seconds}s"));
        let grade = graded(&mut any, Attempt::Text(text));
        assert_eq!(grade.standing == Standing::Right, is_any, "{seconds}: {}", said(&grade));
        let grade = graded(&mut smallest, Attempt::Number(seconds * 1000));
        assert_eq!(
            grade.standing == Standing::Right,
            is_smallest,
            "{seconds}: {}",
            said(&grade)
        );
        assert_eq!(said(&grade).contains("a smaller value"), seconds == 90);
    }
    let faster_bank = any.text().replace("takes 40s", "takes 4s");
    assert_eq!(graded(&mut any, Attempt::Text(faster_bank)).standing, Standing::Refused);
}

#[test]
fn a_number_that_holds_covers_the_phases_of_timers() {
    let step = step("run I8\nfind number smallest retention holds");
    let Some(Attempt::Number(smallest)) = step.solve().expect("a solution").attempt else {
        panic!("a number")
    };
    assert!((60_000..=65_000).contains(&smallest), "{smallest}");
    assert_eq!(
        graded(&mut examiner(&step), Attempt::Number(smallest - 1000)).standing,
        Standing::Wrong
    );
}
