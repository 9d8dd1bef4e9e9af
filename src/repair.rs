//! Finds the smallest known change of a program that holds at every crash point.
//!
//! Each rule ([`RULES`]) proposes edits of the text. [`RepairSearch`] tries them, the smallest first, then combinations of up to
//! [`RULES_MAX`]. It accepts a text only if no promise is broken in the run without a crash, in the run with the text's own faults, and
//! with a crash at each crash point.
//!
//! Must not edit a promise, and must not accept a text in which less happens that promises speak of: then nothing would be owed.

mod declarations;
mod draft;
mod inbox;
mod outbox;
mod sequence;
mod transactions;

use crate::language::edit;
use crate::program::{Fault, FaultLocation, Scenario};
use crate::search::{FaultFilter, Search, SearchAnswer, SearchQuery, events_with_fault, kept_in_sweeps};
use crate::simulation::{self, Trace};
use crate::sorting::{Inserting, Sorting};
use crate::text_error;
use crate::texts::{self, Language};
use crate::verdict::{self, PromiseCount, Verdict};
use draft::Draft;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Proposes texts in which one thing is changed.
type Rule = fn(&Draft<'_>) -> Vec<String>;

/// The rules by their names in the language files, in the sequence in which a repair names them.
pub const RULES: [(&str, Rule); 16] = [
    ("outbox", outbox::outbox),
    ("inbox", inbox::inbox),
    ("inbox-key", inbox::key_by_consumer),
    ("one-transaction", transactions::one_transaction),
    ("acknowledge-last", sequence::acknowledge_last),
    ("mark-after-sending", sequence::mark_after_sending),
    ("send-after-commit", sequence::send_after_commit),
    ("await-confirmation", declarations::await_confirmation),
    ("durable-queue", declarations::durable_queue),
    ("lock-rows", transactions::lock_rows),
    ("renew-lease", declarations::renew_lease),
    ("unlimited-attempts", declarations::unlimited_attempts),
    ("delete-processed", declarations::delete_processed),
    ("stable-key", declarations::stable_key),
    ("idempotency-key", declarations::idempotency_key),
    ("deduplication", declarations::deduplication),
];

/// Rules that a repair may combine.
pub const RULES_MAX: usize = 3;

/// Limit of texts that are tried.
const TEXTS_MAX: usize = 400;

/// Limit of events of one run without a crash. A sweep of a longer one would take too long for an offer that nobody asked for.
const EVENTS_MAX: u32 = 2_000;

/// Limit of events of one run with a crash.
const CRASHED_EVENTS_MAX: u32 = 8_000;

/// Limit of work of the whole search, in the units of [`Search::advance`].
const WORK_MAX: u64 = 6_000_000;

/// Work of one event, as in [`Search::advance`].
const WORK_OF_EVENT: u64 = 10;

/// A text that holds at every crash point.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    /// Names of the rules that were applied.
    pub rules: Vec<&'static str>,
    pub text: String,
}

impl Repair {
    /// "outbox + inbox".
    pub fn name(&self, language: Language) -> String {
        let rules = self.rules.iter().map(|rule| texts::repair_rule(language, rule));
        rules.collect::<Vec<_>>().join(" + ")
    }
}

/// A search that can be continued step by step.
pub struct RepairSearch {
    original: String,
    /// Causes that the run without a crash must have, by promise.
    causes: Vec<usize>,
    open: Vec<Proposal>,
    /// Texts that were proposed.
    seen: BTreeSet<String>,
    trial: Option<Trial>,
    work_left: u64,
    found: Option<Repair>,
}

struct Proposal {
    repair: Repair,
    /// Lines that differ from the original, and rules.
    size: usize,
}

struct Trial {
    proposal: Proposal,
    search: Search,
}

impl RepairSearch {
    /// The text must be valid.
    pub fn new(text: &str, scenario: &Scenario) -> RepairSearch {
        let standing = kept_in_sweeps(&faults(scenario));
        let trace = simulation::run(&scenario.program, &standing, EVENTS_MAX);
        let counts = verdict::assess(scenario, &standing, &trace.last, trace.ended).counts;
        let original = Proposal {
            repair: Repair {
                rules: Vec::new(),
                text: text.to_owned(),
            },
            size: 0,
        };
        let mut search = RepairSearch {
            original: text.to_owned(),
            causes: counts.iter().map(causes).collect(),
            open: Vec::new(),
            seen: std::iter::once(text.to_owned()).inserted(),
            trial: None,
            work_left: WORK_MAX,
            found: None,
        };
        if trace.last.event_count() < EVENTS_MAX {
            search.extend(&original);
        }
        search
    }

    /// The repair, once it is found.
    pub fn found(&self) -> Option<&Repair> {
        self.found.as_ref()
    }

    /// Continues for about this much work. Returns true at the end, whether there is a repair or not.
    pub fn advance(&mut self, work: u64) -> bool {
        let mut left = work.min(self.work_left);
        self.work_left -= left;
        while self.found.is_none() && left > 0 {
            let Some(mut trial) = self.trial.take() else {
                let Some(proposal) = self.smallest() else {
                    return true;
                };
                let (trial, done) = self.begin(proposal);
                self.trial = trial;
                left = left.saturating_sub(done);
                continue;
            };
            let before = trial.search.work_done();
            let answer = trial.search.advance(left, &mut |_| {});
            left = left.saturating_sub((trial.search.work_done() - before).max(1));
            match answer {
                None => self.trial = Some(trial),
                Some(SearchAnswer::None { .. }) if is_kept(trial.search.verdict()) => {
                    self.found = Some(trial.proposal.repair);
                }
                Some(_) => self.extend(&trial.proposal),
            }
        }
        self.found.is_some() || self.work_left == 0
    }

    fn smallest(&mut self) -> Option<Proposal> {
        let sizes = self.open.iter().map(|proposal| proposal.size).enumerate();
        let (index, _) = sizes.min_by_key(|(_, size)| *size)?;
        Some(self.open.remove(index))
    }

    /// Adds the texts that the rules make of this one.
    fn extend(&mut self, proposal: &Proposal) {
        let repair = &proposal.repair;
        if repair.rules.len() == RULES_MAX {
            return;
        }
        let draft = Draft::new(&repair.text);
        for (name, rule) in RULES {
            for text in rule(&draft) {
                if self.seen.len() == TEXTS_MAX || !self.seen.insert(text.clone()) {
                    continue;
                }
                let mut rules = repair.rules.clone();
                if !rules.contains(&name) {
                    rules.push(name);
                    rules.arrange_by_key(|name| RULES.iter().position(|(known, _)| known == name));
                }
                self.open.push(Proposal {
                    size: draft::changed_lines(&self.original, &text) + rules.len(),
                    repair: Repair { rules, text },
                });
            }
        }
    }

    /// Runs a proposed text without a crash and with its own faults. Returns the sweep over its crash points, if it passes, and the work.
    fn begin(&mut self, mut proposal: Proposal) -> (Option<Trial>, u64) {
        let Some(scenario) = read(&proposal.repair.text) else {
            return (None, 1);
        };
        let own = faults(&scenario);
        let standing = kept_in_sweeps(&own);
        let trace = simulation::run(&scenario.program, &standing, EVENTS_MAX);
        let assessment = verdict::assess(&scenario, &standing, &trace.last, trace.ended);
        let events = trace.last.event_count();
        let work = u64::from(events) * WORK_OF_EVENT * 2 + 1;
        let counts = assessment.counts.iter().map(causes);
        let has_causes = counts.zip(&self.causes).all(|(count, before)| count >= *before);
        // A text that saves nothing has nothing to lose, and is no repair.
        let is_idle =
            assessment.verdict == Verdict::NothingPromised && assessment.counts.iter().all(|count| causes(count) == 0);
        let events_max = events_with_fault(events).min(CRASHED_EVENTS_MAX);
        let text = match has_causes && !is_idle && is_kept(assessment.verdict) {
            true => with_own_faults(&proposal.repair.text, &scenario, &trace, events_max),
            false => None,
        };
        let Some(text) = text else {
            self.extend(&proposal);
            return (None, work);
        };
        proposal.repair.text = text;
        let query = SearchQuery {
            standing,
            whole: false,
            ..SearchQuery::singles(vec![FaultFilter::CRASH], events_max)
        };
        let search = Search::new(scenario, query);
        (Some(Trial { proposal, search }), work)
    }
}

/// Returns the text if no promise is broken under its own faults. One that has nothing to hit any more is moved to where its step is now.
fn with_own_faults(text: &str, scenario: &Rc<Scenario>, undisturbed: &Trace, events_max: u32) -> Option<String> {
    let (verdict, missed) = judged(scenario, events_max);
    if is_kept(verdict) {
        return Some(
            with_crash_after_commit(text, scenario, undisturbed, events_max).unwrap_or_else(|| text.to_owned()),
        );
    }
    if verdict != Verdict::NotHit {
        return None;
    }
    let line = scenario.faults.get(missed?)?;
    let location = line.fault.location();
    let step = location.step()?;
    let points = || undisturbed.crash_points.iter().map(|crash_point| &crash_point.point);
    let same_step = points().find(|point| point.step.step == step.step);
    let point = same_step.or_else(|| points().rfind(|point| point.step.service == step.service))?;
    let text = edit::replace(text, line.line, &line.fault.moved(&FaultLocation::Point(point.clone())));
    let (verdict, _) = judged(&read(&text)?, events_max);
    is_kept(verdict).then_some(text)
}

/// A crash that is now inside a new transaction rolls everything back. Behind the commit it shows the repair at work.
fn with_crash_after_commit(text: &str, scenario: &Scenario, undisturbed: &Trace, events_max: u32) -> Option<String> {
    let own = faults(scenario);
    let [Fault::Crash(crashed, _)] = &*own else { return None };
    let (world, ended) = simulation::end_of(&scenario.program, &own, events_max);
    let counts = verdict::assess(scenario, &own, &world, ended).counts;
    let mut later = undisturbed
        .crash_points
        .iter()
        .map(|crash_point| &crash_point.point)
        .skip_while(|point| *point != crashed);
    let commit = later.find(|point| point.step.service == crashed.step.service && &*point.step.step == "commit")?;
    let moved = own[0].moved(&FaultLocation::Point(commit.clone()));
    counts
        .iter()
        .all(|count| causes(count) == 0)
        .then(|| edit::replace(text, scenario.faults[0].line, &moved))
}

/// The verdict under the text's own faults, and the first fault that did not strike.
fn judged(scenario: &Rc<Scenario>, events_max: u32) -> (Verdict, Option<usize>) {
    let faults = faults(scenario);
    let (world, ended) = simulation::end_of(&scenario.program, &faults, events_max);
    let verdict = verdict::assess(scenario, &faults, &world, ended).verdict;
    let missed = world.strikes().position(|struck| !struck);
    (verdict, missed)
}

fn read(text: &str) -> Option<Rc<Scenario>> {
    text_error::read(text).ok().map(Rc::new)
}

fn faults(scenario: &Scenario) -> Vec<Fault> {
    scenario.faults.iter().map(|line| line.fault.clone()).collect()
}

/// No promise is broken, and that is known.
fn is_kept(verdict: Verdict) -> bool {
    matches!(verdict, Verdict::Healthy | Verdict::NothingPromised)
}

fn causes(count: &PromiseCount) -> usize {
    match count {
        PromiseCount::Each { causes, .. } | PromiseCount::Ends { causes, .. } => *causes,
        PromiseCount::InOrder { items, .. } => *items,
        PromiseCount::Left { .. } | PromiseCount::Value => 0,
    }
}
