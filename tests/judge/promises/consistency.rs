//! Verdict, numbers and sentence of a run never contradict each other: all presets, as written and with a crash at each crash point.

use super::{assessed, copied, support};
use crashpoint::base::texts::{self, Language};
use crashpoint::engine::simulation::{EVENTS_MAX, Trace, run};
use crashpoint::judge::verdict::{self, Assessment, PromiseCount, Verdict, assess};
use crashpoint::model::program::{EffectCount, Fault, FindingKind, PromiseKind, Scenario};

/// Returns the first contradiction in the result of a run.
fn contradiction(scenario: &Scenario, faults: &[Fault], assessment: &Assessment) -> Option<String> {
    let worst = assessment.findings.iter().map(|finding| finding.kind).min();
    if worst != assessment.verdict.kind() {
        return Some(format!("the worst finding is {worst:?}"));
    }
    let deciding = |verdict| assessment.notes.iter().any(|note| note.decides(verdict));
    if assessment.verdict.is_healthy() && Verdict::all().any(deciding) {
        return Some(format!("healthy with {:?}", assessment.notes));
    }
    let counts = (0..scenario.promises.len()).find_map(|promise| in_counts(scenario, assessment, promise));
    counts.or_else(|| {
        Language::ALL
            .into_iter()
            .find_map(|language| in_words(scenario, faults, assessment, language))
    })
}

fn in_counts(scenario: &Scenario, assessment: &Assessment, index: usize) -> Option<String> {
    let (promise, count) = (&scenario.promises[index], assessment.counts[index]);
    let has = |kinds: &[FindingKind]| {
        assessment
            .findings
            .iter()
            .any(|found| found.promise == index && kinds.contains(&found.kind))
    };
    let is_broken = has(&FindingKind::ALL);
    // Work in progress is counted, but is no finding.
    let holds = !is_broken && assessment.verdict != Verdict::Unknown;
    let fits = match (&promise.kind, count) {
        (PromiseKind::Each { count, .. }, PromiseCount::Each { causes, effects, .. }) => {
            let may_lack = *count == EffectCount::AtMostOne || !promise.unless.is_empty();
            (!holds || *count == EffectCount::AtLeastOne || effects <= causes)
                && (!holds || may_lack || (causes == 0) == (effects == 0))
                && (!has(&[FindingKind::Duplicate]) || causes >= 1 && effects >= 2)
                && (!has(&[FindingKind::Phantom]) || effects >= 1)
                && (!has(&[FindingKind::Lost, FindingKind::Stuck, FindingKind::Blocked]) || causes >= 1)
        }
        (PromiseKind::InOrder { .. }, PromiseCount::InOrder { items, .. }) => !is_broken || items >= 2,
        (PromiseKind::No(_), PromiseCount::Left { rows, .. }) => {
            if is_broken {
                rows > 0
            } else {
                !holds || rows == 0
            }
        }
        (PromiseKind::AtMost(most, _), PromiseCount::Left { rows, .. }) => {
            if is_broken {
                rows as i64 > *most
            } else {
                !holds || rows as i64 <= *most
            }
        }
        (PromiseKind::Value { .. }, PromiseCount::Value) | (PromiseKind::Agree { .. }, PromiseCount::Ends { .. }) => {
            true
        }
        _ => false,
    };
    (!fits).then(|| format!("line {}: {count:?}", promise.line))
}

fn in_words(scenario: &Scenario, faults: &[Fault], assessment: &Assessment, language: Language) -> Option<String> {
    let (sentence, numbers) = (
        assessment.sentence(scenario, faults, language),
        assessment.numbers(scenario, language),
    );
    let main = assessment.main_numbers(scenario, language);
    let is_nothing_due = |promise: &crashpoint::model::program::Promise| {
        numbers == texts::count_nothing_due(language, &promise.condition)
    };
    let owes_nothing = numbers == texts::count_nothing_owed(language) || scenario.promises.iter().any(is_nothing_due);
    // A promise's own sentence would praise effects that do not exist.
    let says_healthy = match owes_nothing && assessment.verdict.is_healthy() {
        true => {
            let unsaved = texts::healthy_not_saved(language, &"|", &"|");
            let says_unsaved = unsaved.split('|').all(|words| sentence.contains(words));
            says_unsaved || sentence == texts::healthy_nothing_owed(language)
        }
        false => sentence == verdict::healthy(scenario, language),
    };
    let mut fits =
        !sentence.is_empty() && says_healthy == assessment.verdict.is_healthy() && numbers.starts_with(&main);
    for finding in &assessment.findings {
        let count = assessment.counts[finding.promise];
        // The words that the same numbers have in a healthy run.
        let is_plain = numbers
            .trim_end_matches('.')
            .split("; ")
            .any(|said| said == count.text(&scenario.program, language));
        let is_only = assessment.counts.iter().filter(|other| **other == count).count() == 1;
        let looks_healthy = match count {
            PromiseCount::Each { causes, effects, .. } => causes == effects,
            PromiseCount::InOrder { .. } | PromiseCount::Ends { .. } => true,
            PromiseCount::Left { .. } | PromiseCount::Value => false,
        };
        fits &= !(owes_nothing || is_plain && is_only && looks_healthy);
    }
    (!fits).then(|| format!("{sentence} {numbers}"))
}

#[test]
fn verdict_numbers_and_sentence_agree_at_every_crash_point_of_every_preset() {
    let (mut found, mut verdicts) = (Vec::new(), std::collections::BTreeSet::new());
    // No preset ends with a wrong value.
    let total = support::read(include_str!("../../fixtures/every-fault/script-crashes.crash"));
    for (id, scenario) in support::presets().into_iter().chain([("total", total)]) {
        let mut check = |faults: &[Fault], events_max| -> Trace {
            let trace = run(&scenario.program, faults, events_max);
            let assessment = assess(&scenario, faults, &trace.last, trace.ended);
            verdicts.insert(assessment.verdict);
            let said = contradiction(&scenario, faults, &assessment);
            found.extend(said.map(|said| {
                format!(
                    "{id} {:?} {}: {said}",
                    faults.last().map(Fault::to_string),
                    assessment.verdict.name()
                )
            }));
            trace
        };
        check(&support::faults(&scenario), EVENTS_MAX);
        let standing = support::faults_of_a_sweep(&scenario);
        for point in check(&standing, EVENTS_MAX).crash_points {
            let crash = Fault::Crash(point.point, Some(5_000));
            check(&[&standing[..], &[crash]].concat(), EVENTS_MAX);
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
    let expected: &[FindingKind] = match support::sample::is_whole() {
        true => &FindingKind::ALL,
        false => &[FindingKind::Lost, FindingKind::Duplicate, FindingKind::Phantom],
    };
    let is_seen = |kind: &FindingKind| verdicts.contains(&Verdict::Broken(*kind));
    assert!(expected.iter().all(is_seen), "{verdicts:?}");
}

#[test]
fn numbers_name_the_findings_that_cancel_out_and_leave_out_excused_rows() {
    let each = "promise one bus.events for each db.source matching effect.id = cause.id";
    for (later, promises, numbers) in [
        (
            "insert into source (id) values (2)\nrepeat 2 times publish events (id = 1)",
            each,
            "2 rows in source → 2 events (1 lost, 1 duplicated).",
        ),
        (
            "done",
            "promise no db.copy\n  unless db.source where id = cause.id",
            "0 left in the table “copy”.",
        ),
        (
            "done",
            "promise no db.copy\npromise one bus.events for each db.source where id > 1 matching effect.id = cause.id",
            "1 left in the table “copy”; 0 rows in source → 0 events.",
        ),
    ] {
        let (scenario, assessment) = assessed(&copied(later, promises));
        assert_eq!(contradiction(&scenario, &[], &assessment), None);
        assert_eq!(assessment.numbers(&scenario, Language::En), numbers);
    }
}
