//! A poll that waits for a time keeps its run going, however that time is written.

use super::{all_in, assessed, fixture, replaced, swept};
use crate::generated;
use crate::support::{self, sample};
use crashpoint::engine::simulation::trace::Ended;
use crashpoint::engine::simulation::{end_of, run};
use crashpoint::judge::verdict::{Verdict, assess};
use crashpoint::language;
use crashpoint::model::program::{Fault, FindingKind, RESTART_DEFAULT, Scenario};
use std::ops::Range;
use std::rc::Rc;

const EVENTS_MAX: u32 = 3_000;

const SWEEPER: &str = "  every 60s
    cutoff = now() - 5min
    update jobs set state = 'new' where state = 'running' and claimed_at < :cutoff
";

/// Other ways to write it.
const SWEEPERS: [&str; 6] = [
    "  every 60s release(now() - 5min)
  handle release(cutoff)
    update jobs set state = 'new' where state = 'running' and claimed_at < :cutoff
",
    "  every 60s call Store.release(now() - 5min)
service Store on db
  handle release(cutoff)
    update jobs set state = 'new' where state = 'running' and claimed_at < :cutoff
",
    "  memory cutoff = null
  every 60s
    cutoff = now() - 5min
    update jobs set state = 'new' where state = 'running' and claimed_at < :cutoff
",
    "  every 60s
    for job in (select id, claimed_at from jobs where state = 'running')
      if job.claimed_at < now() - 5min
        update jobs set state = 'new' where id = :job.id
",
    "  every 60s
    jobs = select id, now() - claimed_at as age from jobs where state = 'running'
    if not jobs done
    if jobs.age > 5min update jobs set state = 'new' where id = :jobs.id
",
    "  every 60s
    update jobs set state = 'new' where state = 'running' and now() between claimed_at + interval '5 minutes' and claimed_at + interval '1 hour'
",
];

fn with_sweeper(sweeper: &str) -> String {
    replaced(&fixture("../verdicts/cutoff-as-parameter"), SWEEPER, sweeper)
}

#[test]
fn a_sweeper_hands_the_claim_back_wherever_its_time_comes_from() {
    for sweeper in [SWEEPER].into_iter().chain(SWEEPERS) {
        let crashed = with_sweeper(sweeper) + "crash after Worker.update-jobs.1\n";
        let (assessment, trace) = assessed(&crashed, EVENTS_MAX);
        assert_eq!(
            (assessment.verdict, trace.ended),
            (Verdict::Healthy, Ended::Until),
            "{sweeper}"
        );
    }
    assert_eq!(swept(&with_sweeper(SWEEPER)).verdict(), Verdict::Healthy);
}

#[test]
fn a_time_that_is_only_stored_lets_the_run_come_to_rest() {
    let stores = "  every 60s
    seen = now()
    update jobs set claimed_at = :seen where claimed_at is null
    select id from jobs where claimed_at > to_timestamp(1000)
";
    assert_eq!(assessed(&with_sweeper(stores), EVENTS_MAX).1.ended, Ended::Rest);
}

#[test]
fn a_reaper_with_its_time_in_a_variable_does_its_harm() {
    let report = fixture("../public-reports/reaper-completes-cancelling-job");
    let [moved] = &with_values_in_variables(&report)[..] else {
        panic!("one time in a service");
    };
    assert!(moved.contains("updated_at < :moved_value"), "{moved}");
    assert_eq!(
        assessed(moved, EVENTS_MAX).0.verdict,
        Verdict::Broken(FindingKind::Stuck)
    );
}

/// Presets, public reports and generated texts.
fn texts() -> Vec<String> {
    let presets = sample::slow_presets().into_iter().map(|preset| preset.text.to_owned());
    let reports = all_in("public-reports").into_iter().map(|(_, text)| text);
    let generated = (500..700).filter_map(generated::valid_text);
    let sweepers = SWEEPERS.map(with_sweeper);
    presets.chain(reports).chain(generated).chain(sweepers).collect()
}

/// The faults of the text, and in their place a crash at a few points.
fn some_faults(scenario: &Scenario) -> Vec<Vec<Fault>> {
    let points = run(&scenario.program, &[], EVENTS_MAX).crash_points;
    let some = points.iter().step_by(points.len() / 3 + 1);
    let crashes = some.map(|place| vec![Fault::Crash(place.point.clone(), Some(RESTART_DEFAULT))]);
    crashes.chain([support::faults(scenario)]).collect()
}

#[test]
#[ignore = "slow: make test-all"]
fn a_run_that_came_to_rest_ends_the_same_with_a_much_later_until() {
    let (mut compared, mut unlike) = (0, Vec::new());
    for text in texts() {
        let scenario = support::read(&text);
        for faults in some_faults(&scenario) {
            let (at_rest, ended) = end_of(&scenario.program, &faults, EVENTS_MAX);
            if ended != Ended::Rest || scenario.program.until.is_some() {
                continue;
            }

            let mut longer = scenario.clone();
            Rc::make_mut(&mut longer.program).until = Some(at_rest.now() * 2 + 3_600_000);
            let (later, later_ended) = end_of(&longer.program, &faults, 10 * EVENTS_MAX);
            let mut relations = scenario.program.relations();
            let is_same = relations.all(|relation| at_rest.facts(relation) == later.facts(relation))
                && assess(&scenario, &faults, &at_rest, ended).verdict
                    == assess(&longer, &faults, &later, later_ended).verdict;
            unlike.extend((!is_same).then(|| format!("{faults:?}\n{text}")));
            compared += 1;
        }
    }
    assert!(unlike.is_empty(), "{} runs:\n{}", unlike.len(), unlike.join("\n"));
    assert!(compared > 500, "{compared}");
}

/// The places of `now()`, with a constant that is added or subtracted, and of `fresh('…')`.
fn movable_values(line: &str) -> Vec<Range<usize>> {
    let mut values = Vec::new();
    for (start, now) in line.match_indices("now()") {
        let rest = &line[start + now.len()..];
        let interval = [" - interval '", " + interval '"]
            .iter()
            .find_map(|sign| Some(sign.len() + rest.strip_prefix(sign)?.find('\'')? + 1));
        values.push(start..start + now.len() + interval.unwrap_or(0));
    }
    for (start, _) in line.match_indices("fresh('") {
        values.extend(line[start..].find(')').map(|length| start..start + length + 1));
    }
    values
}

/// One text for each such value in a statement, in which a line before that statement assigns it.
fn with_values_in_variables(text: &str) -> Vec<String> {
    let lines = Vec::from_iter(text.lines());
    let moved = |number: usize, value: Range<usize>| {
        // The statement may have begun some lines earlier, and SQL needs a colon.
        let mut ways = (number.saturating_sub(5)..=number)
            .rev()
            .flat_map(|first| [(first, ":moved_value"), (first, "moved_value")]);
        ways.find_map(|(first, variable)| {
            let mut edited = Vec::from_iter(lines.iter().map(ToString::to_string));
            edited[number].replace_range(value.clone(), variable);
            let indent = &lines[first][..lines[first].len() - lines[first].trim_start().len()];
            edited.insert(
                first,
                format!("{indent}moved_value = {}", &lines[number][value.clone()]),
            );
            Some(edited.join("\n") + "\n").filter(|edited| language::parse(edited).is_ok())
        })
    };

    let mut texts = Vec::new();
    for (number, line) in lines.iter().enumerate() {
        // A statement in the line of a trigger or a loop runs more often than a line before it.
        let is_inline = ["at ", "every ", "keep ", "repeat ", "for ", "--"]
            .iter()
            .any(|word| line.trim_start().starts_with(word));
        if line.starts_with("    ") && !is_inline && !line.contains(" for each ") {
            texts.extend(
                movable_values(line)
                    .into_iter()
                    .filter_map(|value| moved(number, value)),
            );
        }
    }
    texts
}

#[test]
#[ignore = "slow: make test-all"]
fn moving_a_value_into_a_variable_changes_no_verdict() {
    let (mut compared, mut unlike) = (0, Vec::new());
    // This report is about `now()` in SQL, which is the start of the transaction. The grammar names that difference.
    let about_start_of_transaction = |text: &String| text.contains("scenario user-projection\n");
    for text in texts().into_iter().filter(|text| !about_start_of_transaction(text)) {
        let moved = with_values_in_variables(&text);
        let Some(written) = (!moved.is_empty()).then(|| assessed(&text, EVENTS_MAX).0.verdict) else {
            continue;
        };
        for moved in moved {
            let verdict = assessed(&moved, EVENTS_MAX).0.verdict;
            unlike.extend((verdict != written).then(|| format!("{written:?} became {verdict:?}:\n{moved}")));
            compared += 1;
        }
    }
    assert!(unlike.is_empty(), "{} texts:\n{}", unlike.len(), unlike.join("\n"));
    assert!(compared > 200, "{compared}");
}
