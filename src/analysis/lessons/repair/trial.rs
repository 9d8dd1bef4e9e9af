//! Searches for faults that break a design: none, then each single fault, then all pairs.
//!
//! A design that was not tried to the end has not survived.

use super::Repair;
use crate::analysis::describe;
use crate::analysis::lessons::design::Loaded;
use crate::analysis::lessons::run::{LessonRun, no_verdict};
use crate::analysis::lessons::work::PIECE;
use crate::analysis::lessons::{Grade, Standing, Wording, reply};
use crate::analysis::search::{Search, SearchAnswer, SearchQuery, TriedSet};
use crate::analysis::verdict::{self, Verdict};
use crate::base::limits::LESSON_EVENTS;
use crate::base::texts;
use crate::engine::simulation::trace::Ended;
use crate::model::program::{Fault, FindingKind};

pub(in crate::analysis::lessons) struct RepairTrial {
    pub design: Loaded,
    repair: Repair,
    /// Faults of every run.
    standing: Vec<Fault>,
    /// `None` when it is over.
    search: Option<Search>,
    /// Places where one fault was tried, and those where it does no harm.
    places: usize,
    harmless: usize,
    runs: usize,
    /// The smallest set of faults that breaks the design, without the standing ones.
    pub breaking: Option<Vec<Fault>>,
    /// The search ended before all combinations were tried.
    is_cut: bool,
}

impl RepairTrial {
    pub fn new(design: Loaded, repair: &Repair, standing: Vec<Fault>) -> RepairTrial {
        let query = SearchQuery {
            faults_min: 0,
            faults_max: repair.faults_max,
            standing: standing.clone(),
            // The search goes on after the first breaking fault, to count all crash points.
            ..SearchQuery::singles(repair.filters(), LESSON_EVENTS)
        };
        RepairTrial {
            search: Some(Search::new(design.scenario.clone(), query)),
            design,
            repair: repair.clone(),
            standing,
            places: 0,
            harmless: 0,
            runs: 0,
            breaking: None,
            is_cut: false,
        }
    }

    /// Returns true when the trial is over.
    pub fn proceed(&mut self, spent: &mut u64) -> bool {
        let Some(mut search) = self.search.take() else {
            return true;
        };
        let before = search.work_done();
        let answer = search.advance(PIECE, &mut |tried| self.note(tried, spent));
        *spent += search.work_done().saturating_sub(before);
        let is_known = self.knows_all_of(search.progress().faults);
        self.is_cut = !is_known && matches!(answer, Some(SearchAnswer::Full { .. }));
        self.search = (answer.is_none() && !is_known).then_some(search);
        self.search.is_none()
    }

    /// Ends the trial at the limit of work.
    pub fn cut(&mut self) {
        (self.search, self.is_cut) = (None, true);
    }

    pub fn survived(&self) -> bool {
        self.search.is_none() && self.breaking.is_none() && !self.is_cut
    }

    /// Returns true if combinations of this size add nothing to the result.
    fn knows_all_of(&self, faults: usize) -> bool {
        let breaking = self.breaking.as_ref();
        breaking.is_some_and(|breaking| breaking.len() != 1 || faults > 1)
    }

    fn note(&mut self, tried: &TriedSet, spent: &mut u64) {
        if self.knows_all_of(tried.faults.len()) {
            return;
        }
        let is_harmless = match tried.verdict {
            // An allowed finding can hide another one, or a run without an end.
            Verdict::Broken(kind) if self.repair.allowed.contains(&kind) => {
                let run = self.run(&tried.faults, spent);
                run.trace.ended != Ended::Bound && self.harm(&run).is_none()
            }
            verdict => verdict.is_healthy(),
        };
        self.runs += 1;
        if tried.faults.len() == 1 {
            self.places += 1;
            self.harmless += usize::from(is_harmless);
        }
        if !is_harmless && self.breaking.is_none() {
            self.breaking = Some(tried.faults.clone());
        }
    }

    fn run(&self, faults: &[Fault], spent: &mut u64) -> LessonRun {
        LessonRun::new(&self.design, &[&self.standing, faults].concat(), spent)
    }

    /// Returns the worst kind of finding that is not allowed.
    fn harm(&self, run: &LessonRun) -> Option<FindingKind> {
        run.kinds().into_iter().find(|kind| !self.repair.allowed.contains(kind))
    }

    /// `solved` is the headline for a design that has survived.
    pub fn grade(&self, solved: Wording, spent: &mut u64) -> Grade {
        let (fault, holding, points) = (self.repair.fault_word(), &self.harmless, &self.places);
        match &self.breaking {
            _ if self.search.is_some() => {
                let status =
                    Wording::of(|language| texts::exercise_trying(language, fault, holding, points, &self.runs));
                Grade::new(Standing::Pending, status)
            }
            Some(faults) => self.counterexample(faults, spent),
            None if self.is_cut => Grade::refused(|language| texts::too_many_combinations(language, &self.runs)),
            None => Grade {
                detail: self.coverage(),
                ..Grade::new(Standing::Right, solved)
            },
        }
    }

    /// "All 8 crash points hold."
    pub fn coverage(&self) -> Wording {
        let fault = self.repair.fault_word();
        let survives = Wording::of(|language| match self.repair.faults_max {
            1 => texts::exercise_survives(language, fault, &self.places),
            most => texts::exercise_survives_combinations(language, &most, fault, &self.runs),
        });
        let allowed = self.repair.allowed.iter().map(|kind| {
            Wording::of(|language| texts::lesson_allowed(language, &describe::finding_kind(*kind, language)))
        });
        Wording::joined([survives].into_iter().chain(allowed))
    }

    fn counterexample(&self, faults: &[Fault], spent: &mut u64) -> Grade {
        let run = self.run(faults, spent);
        let harm = self.harm(&run);
        let mut findings = run.assessment.findings.clone();
        findings.retain(|finding| Some(finding.kind) == harm);
        let result = Wording::of(|language| match findings.first() {
            Some(worst) => verdict::sentence(worst, &self.design.scenario, language),
            None if run.trace.ended == Ended::Bound => texts::run_does_not_end(language).to_owned(),
            None => no_verdict(run.assessment.verdict, language),
        });
        let named = (!run.trace.faults().is_empty()).then(|| {
            Wording::of(|language| {
                let faults = run
                    .trace
                    .faults()
                    .iter()
                    .map(|fault| describe::fault(fault, &run.trace.program, language));
                texts::exercise_still_breaks(language, &Vec::from_iter(faults).join("; "))
            })
        });
        let status = Wording::of(|language| match faults.is_empty() && !self.standing.is_empty() {
            true => texts::lesson_breaks_by_own_faults(language).to_owned(),
            false => texts::exercise_breaks(
                language,
                &faults.len(),
                self.repair.fault_word(),
                &self.harmless,
                &self.places,
            ),
        });
        Grade {
            detail: Wording::joined(named.into_iter().chain([result])),
            scene: Some(run.scene(harm.and_then(|_| reply::decisive_event(&run, harm)))),
            ..Grade::new(Standing::Wrong, status)
        }
    }
}
