//! Shares work between threads.
//!
//! The engine's values cannot cross threads, so each job reads the scenario text itself and returns plain data. The output must not
//! depend on the number of threads: work is cut into the same parts for any number, and the results are joined in order.

use super::CliError;
use crate::engine::simulation::trace::CrashPoint;
use crate::model::program::Scenario;
use clap::Args;
use indicatif::ProgressBar;
use rayon::iter::{ParallelBridge, ParallelIterator};
use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Stack size of a main thread; parser and evaluator are recursive.
const STACK_BYTES: usize = 8 << 20;

/// Work between two looks at the other parts, in the units of [`crate::search::Search::advance`]: some milliseconds.
pub(super) const SLICE: u64 = 50_000;

/// Each part of a sweep repeats the run without a crash, which only enough crash points pay for.
const POINTS_OF_PART_MIN: usize = 16;
const SWEEP_PARTS_MAX: usize = 16;

#[derive(Clone, Copy, Debug, Args)]
pub(super) struct Threads {
    /// Number of threads; the output is the same for any number [default: all cores]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024))]
    threads: Option<u16>,
}

impl Threads {
    /// Does some work under a progress bar that counts the jobs of the workers.
    pub fn during<T>(self, activity: &'static str, work: impl FnOnce(&Workers) -> T) -> Result<T, CliError> {
        let pool = rayon::ThreadPoolBuilder::new().num_threads(self.threads.map_or(0, usize::from));
        let failed = |error| CliError::Input(format!("cannot start threads: {error}. Try --threads=1."));
        let pool = pool.stack_size(STACK_BYTES).build().map_err(failed)?;
        Ok(super::progress::during(activity, |bar| {
            let bar = bar.clone();
            work(&Workers { pool, bar })
        }))
    }
}

pub(super) struct Workers {
    pool: rayon::ThreadPool,
    pub bar: ProgressBar,
}

impl Workers {
    /// Starts a job for each item, the first items first, and returns the results in the order of the items.
    pub fn map<T: Sync, R: Send>(&self, items: &[T], job: impl Fn(&T) -> R + Sync) -> Vec<R> {
        self.bar
            .update(|state| state.set_len(state.len().unwrap_or(0) + items.len() as u64));
        let numbered = |(index, item)| {
            let result = job(item);
            self.bar.inc(1);
            (index, result)
        };
        let mut results: Vec<(usize, R)> =
            (self.pool).install(|| items.iter().enumerate().par_bridge().map(numbered).collect());
        results.sort_by_key(|(index, _)| *index);
        results.into_iter().map(|(_, result)| result).collect()
    }

    /// Starts a job for each span of events. Returns the results up to the part with which the jobs have spent the budget.
    pub fn in_parts<R: Send>(
        &self,
        text: &str,
        spans: Vec<Range<u32>>,
        budget: u64,
        job: impl Fn(&Rc<Scenario>, &Part<'_>) -> R + Sync,
    ) -> Vec<R> {
        let spent: Vec<AtomicU64> = spans.iter().map(|_| AtomicU64::new(0)).collect();
        let part = |(index, events)| Part {
            events,
            earlier: &spent[..index],
            spent: &spent[index],
            budget,
        };
        let parts: Vec<Part<'_>> = spans.into_iter().enumerate().map(part).collect();
        let results = self.map(&parts, |part| {
            let scenario = part.is_needed().then(|| crate::language::parse(text).ok()).flatten()?;
            Some(job(&Rc::new(scenario), part))
        });
        let needed = parts.iter().take_while(|part| part.is_needed()).count();
        results.into_iter().take(needed).flatten().collect()
    }
}

/// The share of one job in a sweep or search: the sets of faults whose first strikes within a span of events.
pub(super) struct Part<'a> {
    pub events: Range<u32>,
    earlier: &'a [AtomicU64],
    spent: &'a AtomicU64,
    budget: u64,
}

impl Part<'_> {
    /// False once the earlier parts have spent the budget. The result of this part is dropped then, however far it has got.
    pub fn is_needed(&self) -> bool {
        let spent = self.earlier.iter().map(|spent| spent.load(Ordering::Relaxed));
        spent.fold(0, u64::saturating_add) < self.budget
    }

    /// Takes work off the budget. Returns true if this part may go on.
    pub fn spend(&self, work: u64) -> bool {
        self.spent.fetch_add(work, Ordering::Relaxed) + work < self.budget && self.is_needed()
    }

    /// Says that the later parts are not needed.
    pub fn end_here(&self) {
        self.spent.store(self.budget, Ordering::Relaxed);
    }
}

/// Cuts the events of a run into at most `parts` spans that have about the same number of crash points.
pub(super) fn spans(points: &[CrashPoint], parts: usize) -> Vec<Range<u32>> {
    let first_points = (1..parts).filter_map(|part| points.get(part * points.len() / parts));
    let inner = first_points.map(|point| point.after.unwrap_or(0));
    let bounds: BTreeSet<u32> = inner.chain([0, u32::MAX]).collect();
    let ends = bounds.iter().skip(1);
    bounds.iter().zip(ends).map(|(start, end)| *start..*end).collect()
}

/// Returns the spans for single faults.
pub(super) fn spans_of_sweep(points: &[CrashPoint]) -> Vec<Range<u32>> {
    spans(points, (points.len() / POINTS_OF_PART_MIN).min(SWEEP_PARTS_MAX))
}
