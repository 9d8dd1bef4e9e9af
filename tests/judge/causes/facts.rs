//! The facts that a cause states, each with its test on the events and rows of the run. No test here uses the code that explains.
//!
//! A phrase has gaps: `WHO` and `OTHER` for processes, `PLACE` for a table, queue or outside party, `STEP`, `NUMBER`, and `…` for other words of
//! the same sentence. A test must hold in the whole run, and again in the part that is about the item of the finding (`item`).

mod item;
mod messages;
mod processes;
mod rows;
mod stated;

use super::claims::{EVENTS_MAX, single_faults};
use crate::support;
use crate::texts::all_in;
use crashpoint::base::texts::Language;
use crashpoint::base::value::Name;
use crashpoint::engine::simulation::trace::{EventKind, StepOutcome};
use crashpoint::engine::simulation::{Trace, run};
use crashpoint::judge::describe::StepWords;
use crashpoint::judge::journey::Journeys;
use crashpoint::judge::verdict::{Finding, judge};
use crashpoint::judge::why::Explainer;
use crashpoint::language;
use crashpoint::model::program::{Program, Relation};
use item::ItemScope;
use stated::Stated;
use std::sync::LazyLock;

type FactTest = fn(&Stated<'_>) -> bool;

const GAPS: [&str; 6] = ["WHO", "OTHER", "PLACE", "STEP", "NUMBER", "…"];

/// Messages that only join, date or count the sentences of others, that say what is unknown, or that compare runs, which `claims`, `deciding` and `slow_timers` check.
const WITHOUT_PHRASE: &str = "other-pass for-other written-earlier written-then written-later incident not-without other-value-without-faults also-without-faults \
    without-faults with-fewer-faults others-play-no-part also-enough too-long-to-compare harmful-write after-deadline unknown journey-cut closed-after-failure other-instance-waited fails-often";

/// Phrases that say themselves that they speak of another item, or of none in particular.
const OF_OTHER_ITEMS: &[&str] = &[
    "WHO had fetched the message in advance",
    "WHO had sent that one",
    "was committed after later rows of PLACE",
    "WHO acknowledged a later message",
    "WHO acknowledged an earlier message after this one",
    "WHO handles several messages side by side",
    "rows behind it wait",
    "message a second time",
    "WHO read PLACE before OTHER had committed",
    "WHO leaves out",
    "had run for the NUMBER messages of the batch",
    "whole batch of NUMBER",
    "ended the loop before its turn",
];

fn all() -> impl Iterator<Item = &'static (&'static str, FactTest)> {
    [processes::FACTS, messages::FACTS, rows::FACTS].into_iter().flatten()
}

/// The words of a phrase before its first gap, that gap, and the rest.
fn split(phrase: &str) -> (&str, &str, &str) {
    let first = GAPS.iter().filter_map(|gap| Some((phrase.find(gap)?, *gap))).min();
    first.map_or((phrase, "", ""), |(at, gap)| {
        (&phrase[..at], gap, &phrase[at + gap.len()..])
    })
}

/// A phrase as it is sought. This file is compiled without optimisation and sees some ten thousand causes, so that is prepared once.
struct SoughtPhrase {
    fact: &'static (&'static str, FactTest),
    lowered: String,
    /// Its words between the gaps.
    pieces: Vec<String>,
}

static PHRASES: LazyLock<Vec<SoughtPhrase>> = LazyLock::new(|| Vec::from_iter(all().map(SoughtPhrase::of)));

impl SoughtPhrase {
    fn of(fact: &'static (&'static str, FactTest)) -> SoughtPhrase {
        let lowered = lowered(fact.0);
        let mut pieces = Vec::new();
        let mut rest = &*lowered;
        while !rest.is_empty() {
            let (piece, _, behind) = split(rest);
            pieces.push(piece.to_owned());
            rest = behind;
        }
        SoughtPhrase { fact, lowered, pieces }
    }
}

/// The words for the processes and places of a program.
struct Names {
    processes: Vec<(u16, String)>,
    places: Vec<(Relation, String)>,
    steps: Vec<(Name, String)>,
}

impl Names {
    fn of(program: &Program) -> Names {
        let process = |who| {
            let name = program.instance_name(who);
            [format!("another pass of {name}"), name].map(|words| (who, words))
        };
        let place = |place| {
            let (name, whole) = (program.short_relation_name(place), program.relation_name(place));
            let words = match place {
                Relation::Table { .. } => vec![
                    format!("the table “{name}”"),
                    format!("the table “{whole}”"),
                    format!("the {name}"),
                ],
                Relation::Queue(_) => vec![format!("the queue “{name}”"), format!("the queue “{whole}”")],
                _ => vec![name.to_owned()],
            };
            words.into_iter().map(move |words| (place, words))
        };
        let steps = program.services.iter().flat_map(|service| {
            service.steps.iter().flat_map(|name| {
                let words = StepWords::of(name);
                let short = words.among(service.steps.iter().map(|own| &**own));
                [
                    words.noun(Language::En),
                    short.noun(Language::En),
                    format!("step “{name}”"),
                    format!("the {}", name.split('-').next().unwrap_or_default()),
                ]
                .map(|words| (name.clone(), words))
            })
        });
        Names {
            steps: steps.collect(),
            processes: (0..program.instance_count()).flat_map(process).collect(),
            places: program.relations().flat_map(place).collect(),
        }
    }

    /// Each way in which a text begins with a phrase.
    fn readings<'a>(&'a self, phrase: &str, text: &'a str, known: Stated<'a>) -> Vec<Stated<'a>> {
        let (fixed, gap, phrase) = split(phrase);
        let Some(text) = text.strip_prefix(fixed) else {
            return Vec::new();
        };
        let behind = |name: &str| {
            text.strip_prefix(name)
                .filter(|rest| !rest.starts_with(|next: char| next.is_alphanumeric() || "#_".contains(next)))
        };
        let processes = self
            .processes
            .iter()
            .filter_map(|(who, name)| Some((Some(*who), behind(name)?)));
        let places = self
            .places
            .iter()
            .filter_map(|(place, name)| Some((Some(*place), behind(name)?)));
        let filled: Vec<(Stated<'a>, &'a str)> = match gap {
            "" => return vec![Stated { rest: text, ..known }],
            "WHO" => processes.map(|(who, rest)| (Stated { who, ..known }, rest)).collect(),
            "OTHER" => processes
                .map(|(other, rest)| (Stated { other, ..known }, rest))
                .collect(),
            "PLACE" => places.map(|(place, rest)| (Stated { place, ..known }, rest)).collect(),
            "STEP" => {
                let steps = self
                    .steps
                    .iter()
                    .filter_map(|(name, words)| Some((Some(&**name), behind(words)?)));
                steps.map(|(step, rest)| (Stated { step, ..known }, rest)).collect()
            }
            "NUMBER" => {
                let (digits, rest) = text.split_at(text.find(|own: char| !own.is_ascii_digit()).unwrap_or(0));
                Vec::from_iter(digits.parse().ok().map(|number| {
                    (
                        Stated {
                            number: Some(number),
                            ..known
                        },
                        rest,
                    )
                }))
            }
            _ => {
                let sentence = text
                    .split(". ")
                    .next()
                    .and_then(|own| own.split("; ").next())
                    .unwrap_or(text);
                sentence.char_indices().map(|(at, _)| (known, &text[at..])).collect()
            }
        };
        filled
            .into_iter()
            .flat_map(|(known, rest)| self.readings(phrase, rest, known))
            .collect()
    }
}

/// Returns the first phrase of an English cause that the run contradicts, or that is true only of an item which the cause does not name.
pub fn false_fact(
    said: &str,
    shown: &[u32],
    trace: &Trace,
    about: Option<(&Finding, &Journeys)>,
) -> Option<&'static str> {
    // Such a cause tells another run.
    if said.starts_with("Another run, with") {
        return None;
    }
    let (names, said) = (Names::of(&trace.program), lowered(said));
    let scope = about.and_then(|(finding, journeys)| ItemScope::of(finding, &said, journeys, trace));
    let known = Stated {
        trace,
        shown,
        item: None,
        who: None,
        other: None,
        place: None,
        step: None,
        number: None,
        rest: "",
    };
    let starts = Vec::from_iter(said.char_indices().map(|(at, _)| at).filter(|at| {
        !said[..*at].ends_with(|own: char| own.is_alphanumeric() || own == '_')
            || !said[*at..].starts_with(char::is_alphanumeric)
    }));
    let is_false = |sought: &&SoughtPhrase| {
        let (phrase, holds) = sought.fact;
        let item = scope.as_ref().filter(|_| !OF_OTHER_ITEMS.contains(phrase));
        let holds = |stated: &Stated<'_>| holds(stated) && (item.is_none() || holds(&Stated { item, ..*stated }));
        // A phrase can have several readings, as when two databases have tables of one name.
        let fails = |text: &str| names.readings(&sought.lowered, text, known).iter().map(holds).max() == Some(false);
        let texts = starts.iter().map(|at| &said[*at..]);
        texts.filter(|text| text.starts_with(&sought.pieces[0])).any(fails)
    };
    let is_said = |sought: &&SoughtPhrase| sought.pieces.iter().all(|piece| said.contains(piece));
    PHRASES
        .iter()
        .filter(is_said)
        .find(is_false)
        .map(|sought| sought.fact.0)
}

/// A sentence loses its capital when it is joined to another one.
fn lowered(text: &str) -> String {
    let words = [
        "The ", "No ", "Nothing ", "Nobody ", "Only ", "Each ", "Both ", "Another ",
    ];
    words
        .iter()
        .fold(text.to_owned(), |text, word| text.replace(word, &word.to_lowercase()))
}

#[test]
fn every_reason_has_a_checked_fact() {
    let files = [
        include_str!("../../../locales/en/explanations.ftl"),
        include_str!("../../../locales/en/batches.ftl"),
        include_str!("../../../locales/en/clients.ftl"),
        include_str!("../../../locales/en/queues.ftl"),
    ];
    let has_phrase = |message: &str| {
        all().any(|(phrase, _)| {
            let (phrase, message) = (lowered(phrase), lowered(message));
            let (mut rest, mut text) = (&*phrase, Some(&*message));
            while !rest.is_empty() {
                let (fixed, _, behind) = split(rest);
                (rest, text) = (behind, text.and_then(|text| Some(text.split_once(fixed)?.1)));
            }
            text.is_some()
        })
    };
    let joined = files.concat().replace("\n ", " ");
    let messages = joined.lines().filter_map(|line| line.split_once(" = "));
    let reasons = messages.filter(|(id, _)| id.starts_with("why-") || id.starts_with("survived-"));
    let unchecked = Vec::from_iter(reasons.filter(|(_, message)| !has_phrase(message)).map(|(id, _)| id));
    assert_eq!(
        unchecked,
        Vec::from_iter(WITHOUT_PHRASE.split(' ').map(|id| format!("why-{id}")))
    );
}

/// Each test is false for one of a few small runs.
#[test]
fn every_test_can_fail() {
    let idle = "scenario T\ndatabase d\n  table t (id int)\nservice A on d\n  handle never() delete from t";
    let busy = include_str!("../../fixtures/offers/refused-publish-after-delete.crash");
    let stopped = format!("{idle}\n  at 0s\n    delete from t\n    sleep 9s\n    delete from t\nstop A at 1s grace 1s");
    let redone = "scenario T\ndatabase d\n  table t (id int)\nbroker b\n  queue q\nservice A on d\n  at 0s publish q (id = 1)\n  \
        receive q as m\n    insert into t (id) values (1)\n    ack m\nrefuse A.insert-t.1";
    let traces = [idle, busy, &stopped, redone].map(|text| super::judged(text).1);
    let fails = |holds: &FactTest, trace: &Trace| {
        let places = trace.program.relations().map(Some);
        let shown = Vec::from_iter(
            (0..)
                .zip(&trace.events)
                .filter(|(_, own)| {
                    matches!(
                        &own.kind,
                        EventKind::Step {
                            outcome: StepOutcome::Failed(_),
                            ..
                        }
                    )
                })
                .map(|(id, _)| id),
        );
        places.zip([Some(0), None].into_iter().cycle()).any(|(place, who)| {
            !holds(&Stated {
                trace,
                shown: &shown,
                item: None,
                who,
                other: who,
                place,
                step: None,
                number: Some(2),
                rest: "id = 0",
            })
        })
    };
    let always = all().filter(|(_, holds)| !traces.iter().any(|trace| fails(holds, trace)));
    assert_eq!(Vec::from_iter(always.map(|(phrase, _)| *phrase)), [""; 0]);
}

/// Texts as users write them, with their own faults.
#[test]
#[ignore = "slow: make test-all"]
fn no_cause_of_a_fixture_states_a_false_fact() {
    let folders = ["causes", "offers", "public-reports", "reports", "sentences"];
    let (mut count, mut claims) = (0, Vec::new());
    for (name, text) in folders.into_iter().flat_map(all_in) {
        let scenario = support::read(&text);
        let trace = run(&scenario.program, &support::faults(&scenario), EVENTS_MAX);
        if trace.events.len() < EVENTS_MAX as usize {
            let (journeys, findings) = (Journeys::of(&scenario, &trace), judge(&scenario, &trace.last));
            let explainer = Explainer::new(&scenario, &trace).with_journeys(&journeys);
            let healthy = findings.is_empty().then_some(None);
            for (index, finding) in findings.iter().take(3).map(Some).chain(healthy).enumerate() {
                // The later items of a batch are lost by a step of another item, so their causes are compared with the whole run.
                let item = finding.filter(|_| index == 0).zip(Some(&journeys));
                let why = finding.map_or_else(|| explainer.why_healthy(), |own| explainer.why(own));
                let said = why.conclusion(&scenario.program, Language::En);
                claims.extend(
                    false_fact(&said, &why.events, &trace, item).map(|phrase| format!("{} `{phrase}`: {said}", name)),
                );
            }
            count += 1;
        }
    }
    assert!(claims.is_empty() && count > 200, "{count} texts\n{}", claims.join("\n"));
}

/// The retold reports, each with a sample of single faults in place of its own.
#[test]
#[ignore = "slow: make test-all"]
fn no_cause_of_a_report_with_another_fault_states_a_false_fact() {
    let (mut count, mut claims) = (0, Vec::new());
    for (name, text) in all_in("public-reports") {
        let scenario = support::read(&text);
        let faults = single_faults(&scenario);
        for fault in faults.iter().step_by(faults.len() / 10 + 1) {
            let trace = run(&scenario.program, std::slice::from_ref(fault), EVENTS_MAX);
            if trace.events.len() >= EVENTS_MAX as usize {
                continue;
            }
            let (findings, explainer) = (judge(&scenario, &trace.last), Explainer::new(&scenario, &trace));
            let why = findings
                .first()
                .map_or_else(|| explainer.why_healthy(), |own| explainer.why(own));
            let said = why.conclusion(&scenario.program, Language::En);
            let phrase = false_fact(&said, &why.events, &trace, None);
            claims.extend(phrase.map(|phrase| format!("{} with `{fault}`, `{phrase}`: {said}", name)));
            count += 1;
        }
    }
    assert!(
        claims.is_empty() && count > 2_000,
        "{count} runs\n{}",
        claims.join("\n")
    );
}

/// As after *+ Fault*: the story keeps its own faults.
#[test]
#[ignore = "slow: make test-all"]
fn no_cause_of_a_story_with_an_added_fault_states_a_false_fact() {
    let (mut count, mut claims) = (0, Vec::new());
    for id in crashpoint::app::picker::patterns::PATTERNS
        .iter()
        .flat_map(|pattern| pattern.stories)
    {
        let scenario =
            language::parse(crashpoint::catalog::scenarios::find(id).expect("a story").text).expect("a scenario");
        for fault in single_faults(&scenario) {
            let trace = run(
                &scenario.program,
                &[support::faults(&scenario), vec![fault.clone()]].concat(),
                EVENTS_MAX,
            );
            let (findings, explainer) = (judge(&scenario, &trace.last), Explainer::new(&scenario, &trace));
            let why = findings
                .first()
                .map_or_else(|| explainer.why_healthy(), |finding| explainer.why(finding));
            let said = why.conclusion(&scenario.program, Language::En);
            claims.extend(
                false_fact(&said, &why.events, &trace, None)
                    .map(|phrase| format!("{id} with `{fault}`, `{phrase}`: {said}")),
            );
            count += 1;
        }
    }
    assert!(
        claims.is_empty() && count > 1_000,
        "{count} runs\n{}",
        claims.join("\n")
    );
}

#[test]
fn a_commit_without_its_reply_is_no_rollback() {
    let story = crashpoint::catalog::scenarios::find("O1").expect("a story").text;
    let (_, trace, _) = super::judged(&format!("{story}lose reply Shop.commit.1\n"));
    assert_eq!(
        false_fact("The transaction was rolled back.", &[], &trace, None),
        Some("was rolled back")
    );
}

#[test]
fn a_false_fact_is_found() {
    let (_, trace, _) = super::judged(include_str!("../../fixtures/offers/refused-publish-after-delete.crash"));
    let failed = trace.events.iter().position(|event| {
        matches!(
            &event.kind,
            EventKind::Step {
                outcome: StepOutcome::Failed(_),
                ..
            }
        )
    });
    let shown = [failed.expect("the refusal") as u32];
    for (said, phrase) in [
        (
            "Orders failed at the publish (refused), and nothing tried again after that.",
            Some("nothing tried again"),
        ),
        (
            "Billing deleted the row in the table “orders”.",
            Some("WHO deleted the row in PLACE"),
        ),
        (
            "The table “orders” already had the row.",
            Some("PLACE already had the row"),
        ),
        (
            "Orders deleted the row in the table “orders”, and the message was delivered again.",
            None,
        ),
    ] {
        assert_eq!(false_fact(said, &shown, &trace, None), phrase, "{said}");
    }
}

#[test]
fn a_fact_about_another_item_or_step_is_found() {
    let text = include_str!("../../fixtures/offers/third-mail-lost.crash");
    let scenario = language::parse(text).expect("a scenario");
    let trace = run(&scenario.program, &support::faults(&scenario), EVENTS_MAX);
    let (journeys, findings) = (Journeys::of(&scenario, &trace), judge(&scenario, &trace.last));
    for (said, is_false) in [
        (
            "The request of Worker was lost at the call to mail for subscriber 3.",
            false,
        ),
        ("The request of Worker was lost at the call to mail.", true),
        (
            "The request of Worker was lost at the call to mail for subscriber 2.",
            true,
        ),
        (
            "The request of Worker was lost at the select from subscribers for subscriber 3.",
            true,
        ),
    ] {
        let phrase = false_fact(said, &[], &trace, Some((&findings[0], &journeys)));
        assert_eq!(phrase.is_some(), is_false, "{said}");
    }
}
