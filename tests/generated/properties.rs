//! Properties of every scenario. The engine asserts its own invariants in each of these runs.
//!
//! The message of a failure begins with the name of its property and a colon: a long run counts failures by this name.

use super::EVENTS_MAX;
use super::transactions::no_write_leaves_its_transaction;
use crate::judge::causes::claims;
use crate::support::{self, random::Random};
use crashpoint::base::texts::Language;
use crashpoint::engine::simulation::trace::Ended;
use crashpoint::engine::simulation::{Trace, end_of, run};
use crashpoint::judge::journey::{ItemId, Journeys};
use crashpoint::judge::story::{Story, breaches};
use crashpoint::judge::verdict::{Assessment, Finding, FindingDetails, Subject, Verdict, assess};
use crashpoint::judge::why::Explainer;
use crashpoint::model::program::{FindingKind, Scenario};
use crashpoint::search::{FaultFilter, Search, SearchAnswer, SearchQuery, TriedSet};
use std::collections::BTreeSet;
use std::rc::Rc;

/// Work of one search: about a thousand events.
const SEARCH_WORK: u64 = 10_000;

/// A text with its plain run.
pub struct Run {
    pub scenario: Scenario,
    pub trace: Trace,
    pub assessment: Assessment,
}

/// Counts of the comparisons that only some scenarios allow.
pub struct Compared {
    pub counterexamples: usize,
    pub duplicates: usize,
}

fn traced(text: &str) -> (Scenario, Trace) {
    let scenario = support::read(text);
    let trace = run(&scenario.program, &support::faults(&scenario), EVENTS_MAX);
    (scenario, trace)
}

impl Run {
    fn assessed((scenario, trace): (Scenario, Trace)) -> Run {
        Run {
            assessment: assess(&scenario, trace.faults(), &trace.last, trace.ended),
            scenario,
            trace,
        }
    }
}

/// Panics if a property fails for a text that loads. The seed chooses the searches.
pub fn check(text: &str, seed: u64) -> (Run, Compared) {
    let run = Run::assessed(traced(text));
    let journeys = Journeys::of(&run.scenario, &run.trace);
    same_trace_twice(text, &run.trace);
    no_write_leaves_its_transaction(&run.trace);
    let mut compared = Compared {
        duplicates: duplicates_are_on_the_journey(&run, &journeys),
        counterexamples: 0,
    };
    items_have_different_names(&journeys);
    story_is_whole(&run, &journeys);
    // Searches and explanations compare with much longer runs, which are costly for a loop without an end.
    if run.trace.ended != Ended::Bound {
        compared.counterexamples = search_is_reproduced(text, &run.scenario, &mut Random::new(seed));
        explanations_keep_to_the_runs(&run, &journeys);
        // Commands take most of the time, so the usual run has few of them.
        if seed.is_multiple_of(9) || seed >= super::SEEDS {
            super::commands::commands_end_well(text, seed);
        }
    }
    (run, compared)
}

fn same_trace_twice(text: &str, first: &Trace) {
    let ((_, again), program) = (traced(text), &first.program);
    let is_same = again.canonical() == first.canonical();
    assert!(is_same, "same trace twice: the second run differs");
    let (world, ended) = end_of(program, first.faults(), EVENTS_MAX);
    assert!(
        ended == first.ended && world.canonical(program) == first.last.canonical(program),
        "same trace twice: the run without a recorder ends differently"
    );
}

/// The verdict pairs causes and effects by the promise alone, without any lineage. Returns the number of effects.
fn duplicates_are_on_the_journey(run: &Run, journeys: &Journeys) -> usize {
    let items = |subject: &Subject| {
        let entry = journeys.entry_of(subject, &run.trace);
        let entry = entry.unwrap_or_else(|| panic!("subject is stored: {subject:?}"));
        journeys.of_entry_at(entry, subject.made)
    };
    let mut count = 0;
    for finding in &run.assessment.findings {
        if let (FindingKind::Duplicate, FindingDetails::Pairing { effects, .. }) = (finding.kind, &finding.details) {
            let cause = items(&finding.subject);
            for effect in effects {
                let is_on_journey = items(effect).iter().any(|item| cause.contains(item));
                assert!(is_on_journey, "duplicate is on the journey: {effect:?}");
            }
            count += effects.len();
        }
    }
    count
}

fn items_have_different_names(journeys: &Journeys) {
    let names = (0..journeys.items().len()).map(|item| journeys.name(ItemId(item), Language::En));
    let names: Vec<String> = names.collect();
    let is_unique = BTreeSet::from_iter(&names).len() == names.len();
    assert!(is_unique, "items have different names: {names:?}");
}

fn story_is_whole(run: &Run, journeys: &Journeys) {
    let (scenario, trace, assessment) = (&run.scenario, &run.trace, &run.assessment);
    for language in Language::ALL {
        let story = Story::new(trace, journeys, trace.faults(), language);
        let end = story.end(assessment, &breaches(scenario, trace, assessment, journeys, language));
        let events = (0..trace.events.len() as u32).map(|event| story.sentence(event).to_string());
        for sentence in events.chain([end.to_string(), assessment.headline(scenario, trace.faults(), language)]) {
            assert!(is_whole(&sentence), "story is whole: {sentence}");
        }
        let chain = journeys.chain(trace, assessment, language);
        assert!(chain.iter().all(|link| !link.text.is_empty()), "chain is whole: a gap");
    }
}

fn is_whole(sentence: &str) -> bool {
    sentence.ends_with('.') && !["  ", " .", "\u{1}", "{"].iter().any(|raw| sentence.contains(raw))
}

fn explanations_keep_to_the_runs(run: &Run, journeys: &Journeys) {
    let explainer = Explainer::new(&run.scenario, &run.trace).with_journeys(journeys);
    let findings = run.assessment.findings.iter().take(3);
    for why in findings.map(|finding| explainer.why(finding)) {
        let said = why.conclusion(&run.scenario.program, Language::En);
        let exists = |event: &u32| (*event as usize) < run.trace.events.len();
        assert!(why.events.iter().all(exists), "explanation shows events: {said}");
        assert!(is_whole(&said), "explanation is whole: {said}");
    }
    if let Some((claim, said)) = claims::false_claim_in(&run.scenario, run.trace.faults()) {
        panic!("explanation {claim}: {said}");
    }
}

/// Compares results of searches that add faults to those of the text. Returns the number of counterexamples among them.
fn search_is_reproduced(text: &str, scenario: &Scenario, random: &mut Random) -> usize {
    let kinds = FaultFilter::all_named();
    let chosen: BTreeSet<&FaultFilter> = (0..2).filter_map(|_| random.choose(&kinds)).collect();
    let whole = SearchQuery {
        standing: support::faults(scenario),
        faults_max: 2,
        ..SearchQuery::singles(chosen.into_iter().cloned().collect(), EVENTS_MAX)
    };
    let smallest = SearchQuery {
        faults_min: 0,
        whole: false,
        orders: random.percent(25),
        ..whole.clone()
    };
    let search = |query| Search::new(Rc::new(scenario.clone()), query);
    let mut tried = Vec::new();
    search(whole).advance(SEARCH_WORK, &mut |set| tried.push(set.clone()));
    let mut sample: Vec<TriedSet> = (0..4).filter_map(|_| random.choose(&tried).cloned()).collect();
    if let Some(SearchAnswer::Broken(set)) = search(smallest).advance(SEARCH_WORK, &mut |_| {}) {
        sample.push(set);
    }
    // Fault lines cannot state every order of simultaneous events.
    sample.retain(|set| set.order.is_empty());
    sample.iter().for_each(|set| reproduce(text, set));
    let is_counterexample = |set: &&TriedSet| set.kind().is_some() && !set.faults.is_empty();
    sample.iter().filter(is_counterexample).count()
}

fn reproduce(text: &str, set: &TriedSet) {
    let lines: String = set.faults.iter().map(|fault| format!("{fault}\n")).collect();
    let (scenario, trace) = traced(&format!("{text}{lines}"));
    // At the limit of events the result depends on the length of the way, which a visited state does not record.
    if trace.ended == Ended::Bound || set.verdict == Verdict::Unknown {
        return;
    }
    let plain = Run::assessed((scenario, trace));
    let own = plain.trace.faults().len() - set.faults.len();
    let has_struck = plain.trace.not_reached().all(|fault| fault < own);
    assert!(has_struck, "faults of the search strike: {lines}");
    let about = |finding: &Finding| (finding.promise, finding.subject.keys.clone());
    let searched = (set.kind(), set.worst.as_deref().map(about));
    let found = (
        plain.assessment.verdict.kind(),
        plain.assessment.findings.first().map(about),
    );
    assert!(
        searched == found,
        "search is reproduced: it has {searched:?}, a plain run {found:?}, with\n{lines}"
    );
}
