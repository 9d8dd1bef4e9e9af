//! Makes a search in slices and reports after each.

use crate::app::core::search_protocol::{SearchRequest, SearchResult, SearchUpdate};
use crate::app::core::slices::WorkBudget;
use crate::engine::simulation;
use crate::engine::simulation::trace::Ended;
use crate::language;
use crate::model::program::Fault;
use crate::search::{Search, SearchAnswer, SearchQuery, TriedSet};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Work of a whole search: minutes in Wasm.
const WORK_MAX: u64 = crate::base::limits::PAGE_SEARCH_WORK;

/// The same if the run without a further fault does not end: hardly any with one will.
const WORK_CUT: u64 = 500_000;

/// Events of one run if it does not end.
const ENDLESS: u32 = 2_000;

/// Events within which the run without a further fault has to end.
const USUAL_MAX: u32 = crate::base::limits::PAGE_SEARCH_EVENTS;

pub struct SearchWorker {
    search: Search,
    whole: bool,
    /// Numbers of the faults that were reported.
    known: BTreeMap<String, usize>,
    budget: WorkBudget,
}

impl SearchWorker {
    /// # Errors
    /// The text has errors: this program has not read it before.
    pub fn begin(request: &SearchRequest) -> Result<SearchWorker, String> {
        let scenario = language::parse(&request.text).map_err(|_| "the scenario has errors".to_owned())?;
        let without = simulation::run(&scenario.program, &scenario.bare_faults(), USUAL_MAX);
        let ends = without.ended != Ended::Bound;
        let events = u32::try_from(without.events.len()).unwrap_or(USUAL_MAX);
        let question = SearchQuery {
            faults_min: 0,
            faults_max: request.faults_max.clamp(1, crate::search::FAULTS_MAX),
            standing: scenario.bare_faults(),
            orders: request.orders,
            whole: request.whole,
            // A fault may make a run longer, but not many times as long. The command line's sweep says the same.
            ..SearchQuery::singles(request.kinds.clone(), if ends { 4 * events + 10_000 } else { ENDLESS })
        };
        Ok(SearchWorker {
            search: Search::new(Rc::new(scenario), question),
            whole: request.whole,
            known: BTreeMap::new(),
            budget: WorkBudget(if ends { WORK_MAX } else { WORK_CUT }),
        })
    }

    /// Searches on for about this much work (one event is about ten). An answer is the end.
    pub fn advance(&mut self, work: u64) -> SearchUpdate {
        let mut update = SearchUpdate::default();
        let work = self.budget.take(work);
        let (known, whole) = (&mut self.known, self.whole);
        let mut each = |outcome: &TriedSet| {
            if whole {
                let set = numbered(known, &outcome.faults, &mut update.faults);
                update.sets.push((set, outcome.verdict));
            }
        };
        let answer = self.search.advance(work, &mut each);
        update.answer = match answer {
            Some(SearchAnswer::Broken(outcome)) => {
                let faults = outcome.faults_in_order();
                Some(SearchResult::Broken(numbered(known, &faults, &mut update.faults)))
            }
            Some(SearchAnswer::None { up_to }) => Some(SearchResult::None {
                up_to,
                verdict: self.search.verdict(),
            }),
            Some(SearchAnswer::Tried { up_to }) => Some(SearchResult::Tried { up_to }),
            Some(SearchAnswer::Full { .. }) => Some(SearchResult::OutOfMemory),
            None => self.budget.is_used_up().then_some(SearchResult::OutOfWork),
        };
        update.progress = self.search.progress();
        update
    }
}

/// The numbers of faults; those without one get the next.
fn numbered(known: &mut BTreeMap<String, usize>, faults: &[Fault], new: &mut Vec<Fault>) -> Vec<usize> {
    let number = |fault: &Fault| {
        let next = known.len();
        *known.entry(fault.to_string()).or_insert_with(|| {
            new.push(fault.clone());
            next
        })
    };
    faults.iter().map(number).collect()
}
