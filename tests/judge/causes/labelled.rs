//! Explanations name the model-labelled cause of each failure (`causes.txt`).

use super::{deciding, judged};
use crashpoint::base::texts::Language;
use crashpoint::catalog::scenarios;
use crashpoint::judge::describe;
use crashpoint::judge::why::Explainer;
use std::path::Path;

/// Share of explanations that must name the cause.
const NAMED_MIN: f64 = 0.95;
/// Texts from this one on were written to reach one reason each. They must all pass, and do not count towards the share.
const FIRST_TARGETED: &str = "exception-after-payment";

/// A line of `causes.txt`.
struct Cause {
    id: &'static str,
    kind: &'static str,
    cause: &'static str,
    words: &'static str,
    first_event: &'static str,
}

fn causes() -> Vec<Cause> {
    let lines = include_str!("causes.txt").lines();
    let lines = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
    let read = |line: &'static str| {
        let mut fields = line.split(" | ");
        let mut field = || fields.next().unwrap_or_else(|| panic!("a field is missing: {line}"));
        Cause {
            id: field(),
            kind: field(),
            cause: field(),
            words: field(),
            first_event: field(),
        }
    };
    lines.map(read).collect()
}

/// The text of a preset, or of a file in `tests/fixtures/reports`.
fn text(id: &str) -> String {
    let preset = scenarios::all().iter().find(|preset| preset.id == id);
    preset.map_or_else(
        || {
            let folder = Path::new(crate::ROOT).join("tests/fixtures/reports");
            std::fs::read_to_string(folder.join(format!("{id}.crash"))).unwrap_or_else(|error| panic!("{id}: {error}"))
        },
        |preset| preset.text.to_owned(),
    )
}

/// True if the text contains one of the alternatives for each of the words.
fn contains(text: &str, words: &str) -> bool {
    let text = text.to_lowercase();
    let mut words = words.split(", ");
    words.all(|word| word.split('/').any(|one| text.contains(&one.to_lowercase())))
}

/// The explanation of a run, and the description of its decisive event.
struct Explained {
    conclusion: String,
    first_event: String,
}

/// Explains the finding of this kind; fails with the kinds that there are.
fn explain(cause: &Cause) -> Result<Explained, String> {
    let (scenario, trace, findings) = judged(&text(cause.id));
    let why = match findings.iter().find(|finding| finding.kind.name() == cause.kind) {
        Some(finding) => Explainer::new(&scenario, &trace).why(finding),
        None if cause.kind == "healthy" && findings.is_empty() => Explainer::new(&scenario, &trace).why_healthy(),
        None => {
            let kinds: Vec<_> = findings.iter().map(|finding| finding.kind.name()).collect();
            return Err(format!("not {}, but {kinds:?}", cause.kind));
        }
    };
    let faults: Vec<_> = scenario.faults.iter().map(|line| line.fault.clone()).collect();
    let first = why.events.first().and_then(|first| trace.events.get(*first as usize));
    Ok(Explained {
        conclusion: why.conclusion(&scenario.program, Language::En),
        first_event: first.map_or_else(String::new, |first| {
            describe::event(first, &scenario.program, &faults, Language::En)
        }),
    })
}

#[test]
#[ignore = "slow: make test-all"]
fn explanations_name_the_cause() {
    let causes = causes();
    let first_targeted = causes
        .iter()
        .position(|cause| cause.id == FIRST_TARGETED)
        .expect("a known id");
    let (independent, targeted) = causes.split_at(first_targeted);
    assert_named(independent, NAMED_MIN);
    assert_named(targeted, 1.0);
}

fn assert_named(causes: &[Cause], share: f64) {
    let mut unnamed = Vec::new();
    for cause in causes {
        let found = explain(cause).map(|found| {
            let named = contains(&found.conclusion, cause.words) && contains(&found.first_event, cause.first_event);
            let found = format!("{}\n    [{}]", found.conclusion, found.first_event);
            (named, found)
        });
        let (named, found) = found.unwrap_or_else(|kinds| (false, kinds));
        if !named {
            unnamed.push(format!(
                "{} ({}): {}\n    {found}\n    words: {} | {}",
                cause.id, cause.kind, cause.cause, cause.words, cause.first_event
            ));
        }
    }
    let named = causes.len() - unnamed.len();
    println!("{named} of {} causes are named", causes.len());
    assert!(
        named as f64 >= share * causes.len() as f64,
        "{named} of {} causes are named. Not named:\n{}",
        causes.len(),
        unnamed.join("\n")
    );
}

/// The fixed parts of a message, in their order.
fn fixed_parts(message: &str) -> Vec<&str> {
    let parts = message
        .split('{')
        .map(|part| part.rsplit('}').next().unwrap_or(part).trim());
    // A choice by number has one of several texts.
    let parts = parts.take_while(|part| !part.contains("->"));
    parts.filter(|part| !part.is_empty()).collect()
}

#[test]
#[ignore = "slow: make test-all"]
fn every_reason_is_reached() {
    let mut known = include_str!("../../golden/explanations.txt").to_owned();
    for cause in &causes() {
        known.extend(explain(cause).map(|found| found.conclusion + "\n"));
    }
    for (_, text) in deciding::texts() {
        known += &(deciding::explanation(&text, Language::En) + "\n");
    }
    for text in [
        include_str!("../../fixtures/doubts/state-after-call.crash"),
        include_str!("../../fixtures/offers/save-from-old-read.crash"),
        include_str!("../../fixtures/offers/inclusive-cursor-fills-page.crash"),
        include_str!("../../fixtures/offers/cursor-ties-at-limit.crash"),
        include_str!("../../fixtures/offers/nack-until-dropped.crash"),
        include_str!("../../fixtures/brokers/rabbitmq-without-persistence.crash"),
        include_str!("../../fixtures/offers/rejected-without-dead-queue.crash"),
        include_str!("../../fixtures/offers/paused-worker-writes-last.crash"),
        include_str!("../../fixtures/offers/requeue-breaks-index.crash"),
        include_str!("../../fixtures/public-reports/parents-hold-all-slots.crash"),
        include_str!("../../fixtures/public-reports/failed-run-has-no-successor.crash"),
        concat!(
            include_str!("../../fixtures/every-fault/called-unused.crash"),
            "crash after Clerk.select-bids.1 restart 3min\n"
        ),
        include_str!("../../fixtures/verdicts/flag-reset.crash"),
        include_str!("../../fixtures/verdicts/release-at-start.crash"),
        include_str!("../../fixtures/verdicts/lease-at-start.crash"),
        include_str!("../../fixtures/verdicts/release-at-stop.crash"),
    ] {
        known += &(deciding::explanation(text, Language::En) + "\n");
    }
    known += &deciding::explanation(
        include_str!("../../fixtures/clients/auto-commit-deploy.crash"),
        Language::En,
    );
    let messages = [
        include_str!("../../../locales/en/run.ftl"),
        include_str!("../../../locales/en/explanations.ftl"),
    ];
    let messages = messages.into_iter().flat_map(str::lines);
    let messages = messages.filter_map(|line| line.split_once(" = "));
    let reasons = messages.filter(|(id, _)| ["why-", "survived-", "place-"].iter().any(|kind| id.starts_with(kind)));
    // Two sentences may be joined by a semicolon.
    let separated = |text: &str| text.to_lowercase().replace("; ", ". ");
    let known = separated(&known);
    let is_reached = |message: &str| {
        let message = separated(message);
        let parts = fixed_parts(&message);
        known.lines().any(|line| {
            let mut rest = Some(line);
            parts
                .iter()
                .for_each(|part| rest = rest.and_then(|rest| Some(rest.split_once(part)?.1)));
            rest.is_some()
        })
    };
    let unreached: Vec<&str> = reasons
        .filter(|(_, message)| !is_reached(message))
        .map(|(id, _)| id)
        .collect();
    assert_eq!(unreached, [""; 0], "a reason needs a preset or a report that has it");
}
