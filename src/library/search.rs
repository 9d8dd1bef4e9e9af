//! The search for the smallest combination of faults that breaks a promise.

use super::run::Run;
use super::{LANGUAGE, Simulation, write_lines};
use crate::base::limits::{SEARCH_FAULTS, SEARCH_STATES};
use crate::base::texts::instant;
use crate::judge::verdict::{self, Verdict};
use crate::search::{FaultKinds, Search, SearchAnswer, SearchQuery, TriedSet, UnknownFaultKind};
use crate::search::{events_in_sweep, kept_in_sweeps};
use std::fmt;
use std::rc::Rc;

/// The faults that a [search](Simulation::search) combines.
///
/// ```
/// let options = crashpoint::SearchOptions::up_to(2).with_kinds("crash,lose-reply")?.with_orders();
/// # Ok::<(), crashpoint::UnknownFaultKind>(())
/// ```
#[derive(Clone, Debug)]
#[non_exhaustive]
#[must_use]
pub struct SearchOptions {
    faults_max: usize,
    kinds: FaultKinds,
    orders: bool,
}

impl SearchOptions {
    /// Combines up to this number of crashes, like `--faults`: 1 to 3. With another number nothing is tried, and the verdict is
    /// [`Verdict::Unknown`].
    pub fn up_to(faults_max: usize) -> SearchOptions {
        SearchOptions {
            faults_max,
            kinds: FaultKinds::default(),
            orders: false,
        }
    }

    /// Tries these kinds in place of crashes, like `--kinds`: names with commas between them (`crash,pause,lose-reply`), or `all`.
    ///
    /// # Errors
    /// A name is unknown. The error lists the known ones.
    pub fn with_kinds(self, names: &str) -> Result<SearchOptions, UnknownFaultKind> {
        let kinds = FaultKinds::parse(names)?;
        Ok(SearchOptions { kinds, ..self })
    }

    /// Also tries every order of simultaneous events, like `--orders`.
    pub fn with_orders(self) -> SearchOptions {
        SearchOptions { orders: true, ..self }
    }
}

impl From<usize> for SearchOptions {
    /// Same as [`SearchOptions::up_to`].
    fn from(faults_max: usize) -> SearchOptions {
        SearchOptions::up_to(faults_max)
    }
}

/// The result of a search. It prints the faults that it found, and explains their run.
#[non_exhaustive]
#[must_use]
pub struct SearchOutcome {
    /// With the limit of events of this search.
    simulation: Simulation,
    options: SearchOptions,
    verdict: Verdict,
    smallest: Option<TriedSet>,
    /// The first of the combinations with the worst verdict, if that is not healthy.
    worst: Option<TriedSet>,
    combinations: u64,
    notes: Vec<String>,
}

impl SearchOutcome {
    pub(super) fn of(simulation: &Simulation, options: SearchOptions) -> SearchOutcome {
        let mut outcome = SearchOutcome {
            simulation: simulation.clone(),
            options,
            verdict: Verdict::Unknown,
            smallest: None,
            worst: None,
            combinations: 0,
            notes: simulation.notes(),
        };
        match outcome.events_max() {
            Ok(events_max) => outcome.search(events_max),
            Err(obstacle) => outcome.notes.push(obstacle),
        }
        outcome
    }

    /// Returns the limit of events in each run, or the reason why there can be no search.
    fn events_max(&self) -> Result<u32, String> {
        let (simulation, count) = (&self.simulation, self.options.faults_max);
        if !(1..=SEARCH_FAULTS).contains(&count) {
            return Err(format!("A search combines 1 to {SEARCH_FAULTS} faults, not {count}."));
        }
        match events_in_sweep(&simulation.scenario, &simulation.own_faults(), simulation.events_max) {
            // The search ends with its first run.
            Err(obstacle) if obstacle.verdict.kind().is_some() => Ok(simulation.events_max),
            Err(obstacle) => Err(obstacle.sentence(&simulation.scenario, |limit| format!("with_event_limit({limit})"))),
            Ok(events_max) => Ok(events_max),
        }
    }

    fn search(&mut self, events_max: u32) {
        self.simulation.events_max = events_max;
        let (options, faults) = (&self.options, self.simulation.own_faults());
        let query = SearchQuery {
            orders: options.orders,
            ..SearchQuery::smallest(options.kinds.filters(), options.faults_max, &faults, events_max)
        };
        let mut search = Search::new(Rc::clone(&self.simulation.scenario), query);
        let mut worst: Option<TriedSet> = None;
        let mut keep_worst = |tried: &TriedSet| {
            if tried.verdict < worst.as_ref().map_or(Verdict::Healthy, |known| known.verdict) {
                worst = Some(tried.clone());
            }
        };
        let answer = loop {
            if let Some(answer) = search.advance(u64::MAX, &mut keep_worst) {
                break answer;
            }
        };
        self.worst = worst;
        self.verdict = self.simulation.confirmed(search.verdict());
        self.combinations = search.progress().sets;
        match answer {
            SearchAnswer::Broken(tried) => self.smallest = Some(tried),
            SearchAnswer::Full { .. } => self.notes.push(format!(
                "The search stopped because its memory ({SEARCH_STATES} states) is full. Try fewer faults or kinds."
            )),
            _ if self.combinations == 1 => {
                let note = "This run has no step that these kinds can strike, so no fault was tried.";
                self.notes.push(note.to_owned());
            }
            _ => {}
        }
    }

    /// Returns the worst verdict of all combinations that were tried. It is healthy only if the search was complete.
    pub fn verdict(&self) -> Verdict {
        self.verdict
    }

    /// Returns a smallest combination that breaks a promise, as lines of a scenario. It is empty if the design breaks without a fault.
    pub fn smallest(&self) -> Option<Vec<String>> {
        let faults = &self.smallest.as_ref()?.faults;
        Some(faults.iter().map(ToString::to_string).collect())
    }

    /// Returns the run with the worst combination, unless all are healthy. Also `None` if no delay reproduces the order of simultaneous
    /// events that the combination needs.
    pub fn worst_run(&self) -> Option<Run> {
        let tried = self.worst.as_ref()?;
        let mut faults = kept_in_sweeps(&self.simulation.own_faults());
        faults.extend(tried.faults_in_order());
        Some(Run::with_faults(&self.simulation, faults)).filter(|run| run.verdict() == tried.verdict)
    }

    /// Returns the number of combinations that were tried, including the one without a fault.
    pub fn combinations(&self) -> u64 {
        self.combinations
    }

    /// Returns remarks beside the verdict, such as why the search is not complete.
    pub fn notes(&self) -> Vec<String> {
        self.notes.clone()
    }

    /// Describes a combination whose run cannot be shown.
    fn lines_of(&self, tried: &TriedSet) -> Vec<String> {
        let faults = tried.faults.iter().map(|fault| format!("fault: {fault}"));
        let times = tried.order.iter().map(|swap| instant(swap.at, LANGUAGE));
        let orders = times.map(|at| format!("with another order of the simultaneous events at {at}"));
        let findings = tried.worst.iter();
        let damage = findings.map(|finding| verdict::sentence(finding, &self.simulation.scenario, LANGUAGE));
        faults.chain(orders).chain(damage).collect()
    }
}

impl fmt::Display for SearchOutcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (id, verdict, count) = (self.simulation.id(), self.verdict, self.combinations);
        let (faults_max, kinds) = (self.options.faults_max, &self.options.kinds);
        write!(
            f,
            "{id}: {verdict}; combinations tried: {count}, of up to {faults_max} faults ({kinds})"
        )?;
        write_lines(f, "  note: ", &self.notes)?;
        match (self.worst_run(), &self.worst) {
            (Some(run), _) => write!(f, "\n{run}"),
            (None, Some(tried)) => write_lines(f, "  ", &self.lines_of(tried)),
            (None, None) => Ok(()),
        }
    }
}

debug_as_display!(SearchOutcome);
