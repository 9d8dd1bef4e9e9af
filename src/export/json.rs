//! JSON reports of the command line.
//!
//! Databases, tables, columns, queues and outside parties are listed in the order of the scenario text. Times and intervals are
//! whole milliseconds. The keys are a published format: fields must not be renamed.

mod settings;
mod state;
mod value;

use crate::base::texts::Language;
use crate::engine::simulation::Trace;
use crate::judge::verdict::{self, Assessment, Finding, Verdict};
use crate::judge::why::{Explainer, Explanation};
use crate::model::program::Scenario;
use crate::search::{FaultFilter, Search, SearchAnswer, SearchQuery, TriedSet};
use serde::Serialize;
pub use settings::AssumedSettingReport;
pub use state::QueueReport;
pub use value::{Entries, Fields};

/// Report of `run`.
#[derive(Serialize)]
pub struct RunReport {
    pub scenario: String,
    /// See [`Verdict::name`].
    pub verdict: &'static str,
    /// Number of causes and effects: `1 order → 1 event.` Empty if the promises count nothing.
    pub numbers: String,
    /// `Expected lost, came out healthy.`; null if the text's `expect` line is met, or if there is none.
    pub expectation: Option<String>,
    /// Explains why a healthy run survived its faults; null for every other verdict.
    pub survived: Option<String>,
    /// Worst first.
    pub findings: Vec<FindingReport>,
    /// Sentences about faults that did not strike, work in progress, and relations that no promise mentions.
    pub notes: Vec<String>,
    /// Missing promises, and corrected ones, as text.
    pub suggestions: Vec<String>,
    /// Fault lines whose step the run did not reach.
    pub not_reached: Vec<String>,
    /// Committed rows at the end, by database and table.
    pub databases: Entries<Entries<Vec<Fields>>>,
    pub queues: Entries<QueueReport>,
    /// Calls accepted by each outside party.
    pub outside: Entries<Vec<Fields>>,
    /// Number of events in the run.
    pub events: usize,
    /// `rest`, `until` or `bound`.
    pub ended: &'static str,
    pub trace_hash: String,
}

/// One broken promise.
#[derive(Serialize)]
pub struct FindingReport {
    pub kind: &'static str,
    /// `order 1001`.
    pub subject: String,
    pub message: String,
    pub signature: String,
    /// The cause; if the runs show none, how far the item got.
    #[serde(serialize_with = "text_or_null")]
    pub why: String,
    /// Numbers of the events that led to it: the decisive one, then the others, ascending.
    pub events: Vec<u32>,
}

/// Report of a search for the smallest combination of faults (`sweep --faults`).
#[derive(Serialize)]
pub struct SearchReport {
    pub scenario: String,
    pub kinds: Vec<String>,
    /// Largest combination to try.
    pub faults: usize,
    /// Every order of simultaneous events was tried.
    pub orders: bool,
    /// Verdict of the smallest combination that breaks a promise; if there is none, the worst verdict of all combinations.
    pub verdict: &'static str,
    /// The smallest combination that breaks a promise; null if there is none.
    pub smallest: Option<SetReport>,
    /// Number of combinations tried, including the empty one.
    pub sets: u64,
    /// Combinations whose run was stopped at the limit of events: their outcome is unknown.
    pub cut: u64,
    /// Limit of events in one run.
    pub events_max: u32,
    /// False if the memory for visited states was full before every combination had been tried.
    pub complete: bool,
    /// Combinations run to their end.
    pub runs: u64,
    /// Combinations whose run reached a visited state.
    pub recognised: u64,
}

/// A combination of faults that breaks a promise.
#[derive(Serialize)]
pub struct SetReport {
    /// Fault lines, in the order in which they strike.
    pub faults: Vec<String>,
    /// Times, in milliseconds, at which simultaneous events had another order than usual.
    pub reordered_at: Vec<i64>,
    /// Fault lines that reproduce this order, if it is an order of requests.
    pub delays: Vec<String>,
    pub subject: String,
    pub message: String,
}

/// Report of `sweep`: the verdict for each crash point or fault.
#[derive(Serialize)]
pub struct SweepReport {
    pub scenario: String,
    /// In the order of the run.
    pub points: Vec<PointReport>,
    /// Number of points with each verdict: healthy first, then the worst; verdicts without points are omitted.
    pub counts: Entries<usize>,
    /// The worst verdict of all points.
    #[serde(skip)]
    pub verdict: Verdict,
}

#[derive(Serialize)]
pub struct PointReport {
    /// Crash point as in a fault line, `after Relay.mark.1`; with `--kinds` the whole fault line.
    pub point: String,
    pub verdict: &'static str,
}

impl RunReport {
    /// `language` is that of messages and signatures.
    pub fn new(scenario: &Scenario, trace: &Trace, assessment: &Assessment, language: Language) -> RunReport {
        let not_reached = trace.not_reached().filter_map(|index| scenario.faults.get(index));
        let faults = scenario.bare_faults();
        let explainer = Explainer::new(scenario, trace);
        RunReport {
            scenario: scenario.id.to_string(),
            verdict: assessment.verdict.name(),
            numbers: assessment.numbers(scenario, language),
            expectation: verdict::unmet_expectation(scenario, assessment, language),
            survived: assessment
                .verdict
                .is_healthy()
                .then(|| explainer.why_healthy().conclusion(&scenario.program, language)),
            findings: assessment
                .findings
                .iter()
                .map(|finding| FindingReport::new(finding, explainer.why(finding), scenario, language))
                .collect(),
            notes: assessment
                .notes
                .iter()
                .map(|note| note.sentence(scenario, &faults, language))
                .collect(),
            suggestions: Vec::new(),
            not_reached: not_reached.map(|line| line.fault.to_string()).collect(),
            databases: state::databases(&scenario.program, &trace.last),
            queues: state::queues(&scenario.program, &trace.last),
            outside: state::outside(&scenario.program, &trace.last),
            events: trace.events.len(),
            ended: trace.ended.name(),
            trace_hash: trace.hash(),
        }
    }
}

impl FindingReport {
    fn new(finding: &Finding, why: Explanation, scenario: &Scenario, language: Language) -> FindingReport {
        FindingReport {
            kind: finding.kind.name(),
            subject: verdict::subject_label(&finding.subject, &scenario.program),
            message: verdict::sentence(finding, scenario, language),
            signature: why.signature(finding, scenario, language),
            why: why.conclusion(&scenario.program, language),
            events: why.events,
        }
    }
}

impl SweepReport {
    pub fn new(scenario: &Scenario) -> SweepReport {
        SweepReport {
            scenario: scenario.id.to_string(),
            points: Vec::new(),
            counts: Entries(Vec::new()),
            verdict: Verdict::Healthy,
        }
    }

    /// Adds a crash point or fault with its verdict.
    pub fn add(&mut self, point: &impl ToString, verdict: Verdict) {
        let name = verdict.name();
        self.verdict = self.verdict.min(verdict);
        self.points.push(PointReport {
            point: point.to_string(),
            verdict: name,
        });
        let counts = &mut self.counts.0;
        match counts.iter_mut().find(|(counted, _)| counted == name) {
            Some((_, count)) => *count += 1,
            None => {
                counts.push((name.to_string(), 1));
                counts.sort_by_key(|(counted, _)| severity(counted));
            }
        }
    }
}

/// Sort key: healthy first, then the worst verdict.
fn severity(name: &str) -> Option<Verdict> {
    let mut others = Verdict::all().filter(|verdict| !verdict.is_healthy());
    others.find(|verdict| verdict.name() == name)
}

impl SearchReport {
    pub fn new(
        scenario: &Scenario,
        query: &SearchQuery,
        answer: &SearchAnswer,
        search: &Search,
        language: Language,
    ) -> SearchReport {
        let smallest = match answer {
            SearchAnswer::Broken(tried) => Some(tried),
            SearchAnswer::None { .. } | SearchAnswer::Tried { .. } | SearchAnswer::Full { .. } => None,
        };
        let progress = search.progress();
        SearchReport {
            scenario: scenario.id.to_string(),
            kinds: query.filters.iter().map(FaultFilter::name).collect(),
            faults: query.faults_max,
            orders: query.orders,
            verdict: search.verdict().name(),
            smallest: smallest.and_then(|tried| SetReport::new(tried, scenario, language)),
            sets: progress.sets,
            cut: progress.cut,
            events_max: query.events_max,
            complete: !matches!(answer, SearchAnswer::Full { .. }),
            runs: progress.runs,
            recognised: progress.recognised,
        }
    }
}

impl SetReport {
    fn new(tried: &TriedSet, scenario: &Scenario, language: Language) -> Option<SetReport> {
        let finding = tried.worst.as_deref()?;
        let delays = tried.order.iter().flat_map(|swap| &swap.delays);
        Some(SetReport {
            faults: tried.faults.iter().map(ToString::to_string).collect(),
            reordered_at: tried.order.iter().map(|swap| swap.at).collect(),
            delays: delays.map(ToString::to_string).collect(),
            subject: verdict::subject_label(&finding.subject, &scenario.program),
            message: verdict::sentence(finding, scenario, language),
        })
    }
}

fn text_or_null<S: serde::Serializer>(text: &str, serializer: S) -> Result<S::Ok, S::Error> {
    (!text.is_empty()).then_some(text).serialize(serializer)
}
