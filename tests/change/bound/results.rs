//! Bounds, their reasons and their runs.

use super::{JOB, RETRY, bound, changed, holding, number, preset, search, verdict};
use crashpoint::base::texts::Language::{De, En};
use crashpoint::change::bound::{Bound, BoundState, Outcome};
use crashpoint::model::program::FindingKind::Duplicate;

/// Each run at a border has its value and its verdict when it is opened.
fn assert_runs_open(bound: &Bound) {
    for row in &bound.rows {
        assert_eq!(row.borders.len() + 1, row.ranges.len());
        for run in row.borders.iter().flat_map(|border| [&border.below, &border.above]) {
            assert_eq!(number(&run.text, &bound.number.key()).value, Some(run.value));
            assert_eq!(
                Some(verdict(&run.text)),
                row.at(run.value).map(|range| range.outcome.verdict()),
                "{}",
                run.text
            );
        }
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn a_retention_does_not_depend_on_the_luck_of_the_clean_up() {
    let (text, retention) = (preset("I8"), number(preset("I8"), "retention:inbox"));
    let as_written = retention
        .scale()
        .values()
        .find(|value| verdict(&retention.with_value(text, *value)).is_healthy());
    assert_eq!(as_written, Some(20_000));
    let found = bound(text, "retention:inbox");
    assert_eq!(holding(&found), [[(30_000, 120_000)], [(60_000, 120_000)]]);
    assert_eq!(
        found.headline(En),
        "At least 60 s: the visibility timeout is 30 s and counts twice."
    );
    assert!(
        found
            .sentence(En)
            .contains("Without a crash, at least 30 s: the visibility timeout is 30 s.")
    );
    assert_eq!(
        (found.faults.join(""), found.timers.join("")),
        ("lose request Claims.ack.1".into(), "Cleaner".into())
    );
    assert_runs_open(&found);
}

#[test]
fn a_clean_up_every_second_gives_the_same_bound() {
    let text = changed(preset("I8"), "at 20s times 4 every 20s", "at 1s times 65 every 1s");
    let [without, with] = holding(&bound(&text, "retention:inbox"));
    assert_eq!((without[0].0, with[0].0), (30_000, 60_000));
}

#[test]
#[ignore = "slow: make test-all"]
fn a_timer_of_a_service_with_other_work_is_shifted_against_the_inputs() {
    let text = changed(
        preset("I8"),
        "\nservice Cleaner on insurer\n  at 20s times 4 every 20s",
        "  every 45s",
    );
    let found = bound(
        &changed(&text, "  variants", "  until 100s\n  variants"),
        "retention:inbox",
    );
    assert!(
        (30_000..=31_000).contains(&holding(&found)[0][0].0),
        "{:?}",
        found.rows[0].ranges
    );
    assert!(
        found.rows[0].borders[0]
            .below
            .conditions(En)
            .contains("the inputs come")
    );
    assert_runs_open(&found);
}

#[test]
fn where_no_value_is_enough_it_says_what_is_cured_what_remains_and_what_helps() {
    let found = bound(preset("P5"), "lease:payments");
    assert_eq!(holding(&found), [vec![(41_000, 120_000)], vec![]]);
    assert_eq!(
        found.rows[1].at(60_000).map(|range| range.outcome),
        Some(Outcome::FailsAfterCrash(Duplicate))
    );
    assert_eq!(
        (found.headline(En), found.state),
        ("No value is enough.".to_owned(), BoundState::Done)
    );
    let sentence = found.sentence(En);
    for part in [
        "at least 41 s: the bank takes 40 s",
        "crashes after the call to bank",
        "41 s, this would help: idempotency key",
        "only if bank",
    ] {
        assert!(sentence.contains(part), "{part}: {sentence}");
    }
    assert!(found.sentence(De).contains("mindestens 41 s: bank braucht 40 s"));
    assert_runs_open(&found);
}

#[test]
fn the_failure_that_remains_is_not_the_one_that_the_number_cures() {
    // The shop sends its mail twice, whatever the lease is. A lease below 45 s also repeats the call.
    let text = "\
scenario two-flaws
broker bus
  queue payments lease 30s
  queue mails
outside bank (id int) takes 45s
service Shop
  at 0s
    publish payments (id = 1)
    publish mails (id = 1)
    publish mails (id = 1)
service Payer x2
  receive payments as m
    call bank (id = m.id)
    ack m
promise one bank for each bus.payments matching effect.id = cause.id
promise one bus.mails for each bus.payments matching effect.id = cause.id
";
    let found = bound(text, "lease:payments");
    assert_eq!(found.headline(En), "No value is enough.");
    let remainder = found.remainder.as_ref().expect("a failure");
    assert!(remainder.value > 45_000, "{}", found.sentence(En));
    assert!(!remainder.why(En).contains("lease"), "{}", remainder.why(En));
}

#[test]
fn a_duration_that_only_equals_the_border_is_no_reason() {
    let text = changed(
        RETRY,
        "outside carrier",
        "outside archive (id int) takes 9s\noutside carrier",
    );
    assert_eq!(
        bound(&text, "within:Shop").headline(En),
        "At least 9 s: the carrier takes 8 s."
    );
}

#[test]
fn a_border_far_beyond_the_value_is_found() {
    let text = changed(JOB, "work: sleep 7s", "repeat 12 times\n      work: sleep 7s");
    let found = bound(&text, "lease:jobs");
    assert_eq!(found.headline(En), "At least 85 s: work takes 7 s and counts 12 times.");
    assert!(found.scale.max > found.number.scale().max);
}

#[test]
fn a_design_that_holds_only_in_the_middle_gets_its_range() {
    // The lease must outlast the work, and a redelivery must come before the message expires.
    let text = changed(JOB, "attempts 2", "expires 20s");
    let found = bound(&changed(&text, "lease 5s", "lease 15s"), "lease:jobs");
    let [(from, to)] = holding(&found)[1][..] else {
        panic!("{:?}", found.rows[1].ranges)
    };
    assert!(from == 8_000 && (19_000..=20_000).contains(&to), "{from} {to}");
    assert!(
        found.headline(En).starts_with("Safe with 8 s to "),
        "{}",
        found.headline(En)
    );
    assert_runs_open(&found);
}

#[test]
fn a_run_that_ends_before_the_redelivery_does_not_hold() {
    let text = changed(preset("P2"), "  variants", "  until 40s\n  variants");
    let found = bound(&text, "lease:payments");
    let last = found.rows[1].ranges.last().expect("a range");
    assert_eq!(
        (last.to, last.outcome),
        (found.scale.max, Outcome::FailsAfterCrash(Duplicate))
    );
    assert!(last.from < 30_000 && holding(&found)[1].is_empty());
}

#[test]
fn a_pause_of_the_text_is_covered() {
    let text = changed(JOB, "promise no", "pause after Worker.work.1 for 20s\npromise no");
    let found = bound(&changed(&text, "attempts 2", "attempts 1"), "lease:jobs");
    assert_eq!(holding(&found)[0][0].0, 28_000);
    assert!(
        found.sentence(En).contains("work takes 7 s, and the pause lasts 20 s"),
        "{}",
        found.sentence(En)
    );
}

#[test]
fn a_text_without_promises_gets_no_bound() {
    let found = bound(&JOB[..JOB.find("promise").expect("a promise")], "lease:jobs");
    assert_eq!(found.headline(En), "No value is known to hold.");
    assert!(found.sentence(En).contains("promises leave open"));
}

#[test]
#[ignore = "slow: make test-all"]
fn slices_give_an_early_part_and_the_same_end() {
    let mut sliced = search(preset("I8"), "retention:inbox");
    let mut first_border = None;
    while !sliced.advance(20_000) {
        let partial = sliced.bound();
        assert_eq!(partial.state, BoundState::Running);
        first_border = first_border.or(partial.rows[0].borders.first().map(|_| sliced.work_done()));
    }
    assert!(
        first_border.is_some_and(|work| work < sliced.work_done() / 5),
        "{first_border:?} of {}",
        sliced.work_done()
    );
    assert!(sliced.bound().tried < sliced.bound().scale.values().count() / 2);
    assert_eq!(sliced.bound(), bound(preset("I8"), "retention:inbox"));
}
