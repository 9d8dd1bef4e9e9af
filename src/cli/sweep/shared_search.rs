//! Tries faults of several kinds on all threads: each single one, or combinations until one breaks a promise.

use crate::base::texts::Language;
use crate::cli::workers::{Part, SLICE, Workers, spans, spans_of_sweep};
use crate::engine::simulation::trace::CrashPoint;
use crate::export::json::{SearchReport, SweepReport};
use crate::judge::verdict::Verdict;
use crate::model::program::Scenario;
use crate::search::{FaultKinds, Search, SearchAnswer, SearchQuery, TriedSet};
use indicatif::HumanCount;
use std::rc::Rc;
use std::sync::atomic::{AtomicU64, Ordering};

/// A search that ends within this work is not cut into parts.
const SMALL_WORK: u64 = 2 * SLICE;

/// Parts do not share their visited states, so each further part repeats some work.
const PARTS: usize = 8;

/// A query in a form that can cross threads.
pub(super) struct SharedSearch<'a> {
    pub text: &'a str,
    /// `None`: crashes.
    pub kinds: Option<&'a FaultKinds>,
    pub faults_max: usize,
    pub orders: bool,
    pub events_max: u32,
}

/// Result of a search or of a part of it.
pub(super) struct SharedSearchResult {
    pub report: SearchReport,
    pub verdict: Verdict,
}

impl SharedSearch<'_> {
    fn query(&self, scenario: &Scenario) -> SearchQuery {
        let filters = self.kinds.cloned().unwrap_or_default().filters();
        SearchQuery {
            orders: self.orders,
            ..SearchQuery::smallest(filters, self.faults_max, &scenario.bare_faults(), self.events_max)
        }
    }

    /// Returns the verdict for each single fault. `points` are those of the run without it.
    pub fn singles(&self, scenario: &Scenario, points: &[CrashPoint], workers: &Workers) -> SweepReport {
        let parts = workers.in_parts(self.text, spans_of_sweep(points), u64::MAX, |scenario, part| {
            let query = SearchQuery {
                whole: true,
                ..self.query(scenario)
            };
            let mut search = Search::new(Rc::clone(scenario), query).first_fault_within(part.events.clone());
            let mut singles = Vec::new();
            let mut add =
                |tried: &TriedSet| singles.extend(tried.faults.first().map(|fault| (fault.to_string(), tried.verdict)));
            while search.advance(u64::MAX, &mut add).is_none() {}
            (singles, search.verdict())
        });
        let mut report = SweepReport::new(scenario);
        for (singles, worst) in parts {
            singles.iter().for_each(|(fault, verdict)| report.add(fault, *verdict));
            report.verdict = report.verdict.min(worst);
        }
        report
    }

    /// Searches for the smallest combination that breaks a promise. `points` are those of the run without it.
    pub fn smallest(&self, scenario: &Rc<Scenario>, points: &[CrashPoint], workers: &Workers) -> SharedSearchResult {
        let mut search = Search::new(Rc::clone(scenario), self.query(scenario));
        if let Some(answer) = search.advance(SMALL_WORK, &mut |_| {}) {
            return self.result(scenario, &search, &answer);
        }
        let tried = AtomicU64::new(0);
        let mut search = self.of_size(scenario, 0);
        let answer = loop {
            if let Some(answer) = search.advance(u64::MAX, &mut |_| {}) {
                break answer;
            }
        };
        let mut whole = self.result(scenario, &search, &answer);
        for size in 1..=self.faults_max {
            if whole.ends_search() {
                break;
            }
            workers.bar.update(|state| {
                state.set_len(0);
                state.set_pos(0);
            });
            let show = |more| {
                let count = HumanCount(tried.fetch_add(more, Ordering::Relaxed) + more);
                workers.bar.set_message(format!("{count} tried, now {size} at a time"));
            };
            show(0);
            let job = |scenario: &Rc<Scenario>, part: &Part<'_>| self.of_part(scenario, size, part, show);
            let parts = workers.in_parts(self.text, spans(points, PARTS), u64::MAX, job);
            parts.into_iter().flatten().for_each(|part| whole.append(part));
        }
        whole
    }

    fn of_size(&self, scenario: &Rc<Scenario>, size: usize) -> Search {
        let query = SearchQuery {
            faults_min: size,
            faults_max: size,
            ..self.query(scenario)
        };
        Search::new(Rc::clone(scenario), query)
    }

    /// Returns `None` if an earlier part has ended the search. `count` gets the number of further combinations that were tried.
    fn of_part(
        &self,
        scenario: &Rc<Scenario>,
        size: usize,
        part: &Part<'_>,
        count: impl Fn(u64),
    ) -> Option<SharedSearchResult> {
        let mut search = self.of_size(scenario, size).first_fault_within(part.events.clone());
        while part.is_needed() {
            let before = search.progress().sets;
            let answer = search.advance(SLICE, &mut |_| {});
            count(search.progress().sets - before);
            if let Some(answer) = answer {
                let result = self.result(scenario, &search, &answer);
                if result.ends_search() {
                    part.end_here();
                }
                return Some(result);
            }
        }
        None
    }

    fn result(&self, scenario: &Scenario, search: &Search, answer: &SearchAnswer) -> SharedSearchResult {
        SharedSearchResult {
            report: SearchReport::new(scenario, &self.query(scenario), answer, search, Language::En),
            verdict: search.verdict(),
        }
    }
}

impl SharedSearchResult {
    fn ends_search(&self) -> bool {
        self.report.smallest.is_some() || !self.report.complete
    }

    fn append(&mut self, later: SharedSearchResult) {
        self.verdict = self.verdict.min(later.verdict);
        let (report, later) = (&mut self.report, later.report);
        report.verdict = self.verdict.name();
        (report.smallest, report.complete) = (later.smallest, later.complete);
        report.sets += later.sets;
        report.cut += later.cut;
        report.runs += later.runs;
        report.recognised += later.recognised;
    }
}
