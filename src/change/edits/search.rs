//! The search for offers, in slices: checks the original, then the edited texts, then the best of them thoroughly.
//!
//! Where the user's text has too many crash points for a sweep, the search goes on with its first visits. Its offers then stay unchecked.

mod conclusions;
pub(super) mod confirmation;
pub(super) mod copies;
pub(super) mod examination;
pub(super) mod exploration;
pub(super) mod findings;
pub(super) mod remark;
pub(super) mod sweeper;
mod textbook_form;

use super::design::candidate::{Candidate, Proposal};
use super::design::swept::Swept;
use super::offer::Offer;
use super::rules::shortlist::{OfferSlot, Shortlisted};
use super::rules::vetoes;
use crate::base::limits::REPAIR_EXPLORATION_WORK;
use crate::base::meter::WorkMeter;
use crate::base::texts::Language;
use crate::engine::simulation::trace::Ended;
use crate::model::program::Scenario;
use crate::search::{CheckStage, DesignCheck, KeptChecks, StagedCheck};
use confirmation::{Confirmation, CopyOffer};
use copies::Copies;
use examination::OfferExamination;
use exploration::Exploration;
use findings::{Findings, SearchScope};
use remark::{OfferRemark, final_remark};
use std::rc::Rc;
use sweeper::Sweeper;

/// Work after which no further check begins.
const WORK_MAX: u64 = crate::base::limits::REPAIR_WORK;

/// Work after which no further number is tried. The rest is for the thorough checks.
const SETTINGS_WORK_MAX: u64 = REPAIR_EXPLORATION_WORK + (WORK_MAX - REPAIR_EXPLORATION_WORK) / 3;

/// Work that the edits of single services get at least, also if all combinations have used up theirs.
const SERVICE_WORK_MIN: u64 = REPAIR_EXPLORATION_WORK / 2;

/// A search that can be continued step by step.
pub struct OfferSearch {
    scope: SearchScope,
    stage: Option<SearchStep>,
    /// The end of the user's text without faults.
    ended: Ended,
    /// `None` until the original has been checked.
    copies: Option<Copies>,
    /// `None` until the design to search in has been chosen.
    findings: Option<Findings>,
    /// Work in that design, without confirmations.
    work: u64,
    /// The edits of the text under examination.
    examined: Vec<&'static str>,
    /// True if a limit prevented the check of some text.
    is_cut: bool,
    sweeper: Sweeper,
    /// The offers that no whole sweep has confirmed.
    unchecked: Vec<CopyOffer>,
    halt: Option<SearchHalt>,
}

/// The reason why a search cannot go on from first visits alone.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SearchHalt {
    NoCopy,
    OfferFailed,
}

/// A part of the search that takes several slices.
#[allow(clippy::large_enum_variant, reason = "a search has one")]
enum SearchStep {
    Original(Candidate, StagedCheck),
    Check(CheckSubject, DesignCheck),
    Examination(Shortlisted, OfferExamination),
    Confirmation(Confirmation),
}

impl SearchStep {
    /// The budget is for the search, whatever the size of the user's text.
    fn is_budgeted(&self) -> bool {
        match self {
            SearchStep::Original(..) | SearchStep::Confirmation(..) | SearchStep::Check(CheckSubject::Copy(_), _) => {
                false
            }
            SearchStep::Check(..) | SearchStep::Examination(..) => true,
        }
    }

    /// The edited text that it decides on.
    fn proposal(&self) -> Option<&Proposal> {
        match self {
            SearchStep::Check(CheckSubject::Recount(_, candidate), _) => Some(&candidate.proposal),
            SearchStep::Examination(shortlisted, _) => Some(shortlisted.design()?.proposal()),
            SearchStep::Confirmation(confirmation) => Some(confirmation.found.design.proposal()),
            SearchStep::Original(..) | SearchStep::Check(..) => None,
        }
    }

    fn examination_of(shortlisted: Shortlisted, original: &Swept) -> Option<SearchStep> {
        if let Shortlisted::Edited(slot, design) = &shortlisted
            && design.is_estimate
            && (!design.holds() || *slot == OfferSlot::PartialFix)
        {
            let candidate = vetoes::admitted(design.proposal().clone(), &original.candidate)?;
            let check = candidate.check();
            return Some(SearchStep::Check(CheckSubject::Recount(*slot, candidate), check));
        }
        let examination = OfferExamination::new(&shortlisted, original)?;
        Some(SearchStep::Examination(shortlisted, examination))
    }
}

/// The subject of the running check.
enum CheckSubject {
    Copy(Candidate),
    /// The original under each other kind of fault. Only the shortlist is compared with that.
    Baseline,
    Proposal(Candidate),
    /// A shortlisted design whose failing crash points were estimated. Its offer needs their number.
    Recount(OfferSlot, Candidate),
}

impl OfferSearch {
    /// The text must be valid.
    pub fn new(text: &str, scenario: &Scenario) -> OfferSearch {
        OfferSearch::with_sweeper(text, &Rc::new(scenario.clone()), Sweeper::private(text, scenario))
    }

    /// The same search, which repeats no sweep that is kept.
    pub(crate) fn sharing(text: &str, scenario: &Rc<Scenario>, kept: &KeptChecks) -> OfferSearch {
        OfferSearch::with_sweeper(
            text,
            scenario,
            Sweeper::sharing(kept, CheckStage::Sweep, text, scenario),
        )
    }

    /// The search for a design that keeps its promises, and has a doubt with a run.
    pub(crate) fn for_doubts(text: &str, scenario: &Rc<Scenario>, kept: &KeptChecks) -> OfferSearch {
        OfferSearch::with_sweeper(text, scenario, Sweeper::with_doubts(kept, text, scenario))
    }

    pub(super) fn with_sweeper(text: &str, scenario: &Rc<Scenario>, sweeper: Sweeper) -> OfferSearch {
        let (original, check) = sweeper.original(text, scenario);
        OfferSearch {
            scope: SearchScope::Design,
            ended: original.ended,
            stage: Some(SearchStep::Original(original, check)),
            sweeper,
            unchecked: Vec::new(),
            halt: None,
            copies: None,
            findings: None,
            examined: Vec::new(),
            work: 0,
            is_cut: false,
        }
    }

    /// For a search that has not begun.
    pub(super) fn within(self, scope: SearchScope) -> OfferSearch {
        OfferSearch { scope, ..self }
    }

    /// Continues for about this much work. Returns true at the end, whether there is an offer or not.
    pub fn advance(&mut self, work: u64) -> bool {
        let slice = WorkMeter::start();
        while !self.is_over()
            && let Some(work) = slice.left_of(work)
        {
            let meter = WorkMeter::start();
            let is_budgeted = self.stage.as_ref().is_none_or(SearchStep::is_budgeted);
            self.step(work);
            if is_budgeted {
                self.work += meter.spent();
            }
            if self.stage.is_none()
                && self.halt.is_none()
                && let Some(findings) = &mut self.findings
            {
                findings.settle();
            }
        }
        self.is_over()
    }

    fn step(&mut self, work: u64) {
        let Some(stage) = &mut self.stage else {
            return self.start_next();
        };
        let is_over = match stage {
            SearchStep::Original(_, check) => {
                check.advance(self.sweeper.stage, work)
                    && (!check.is_too_large() || check.advance(CheckStage::FirstVisits, work))
            }
            SearchStep::Check(_, check) => check.advance(work),
            SearchStep::Examination(_, examination) => examination.advance(work),
            SearchStep::Confirmation(confirmation) => confirmation.advance(work),
        };
        if is_over && let Some(stage) = self.stage.take() {
            self.conclude(stage);
        }
    }

    /// The user's text, as far as it was swept.
    pub(super) fn whole(&self) -> Option<&Rc<Swept>> {
        Some(&self.copies.as_ref()?.whole)
    }

    /// The results so far, if the search is made in a small copy.
    fn in_copy(&self) -> Option<&Findings> {
        let findings = self.findings.as_ref()?;
        (!Rc::ptr_eq(self.whole()?, &findings.original)).then_some(findings)
    }

    /// The design that will be the first offer, unless its thorough check finds something. `None` for a small change of a small text,
    /// whose check is quick.
    pub(super) fn likely_first_offer(&self) -> Option<CopyOffer> {
        let is_large = self.copies.as_ref()?.is_large;
        let findings = self.findings.as_ref()?;
        let (slot, design) = findings.likely_first_offer()?;
        if !is_large && !design.proposal().is_textbook_form {
            return None;
        }
        Some(CopyOffer {
            offer: findings.likely_offer(slot, design),
            slot,
            design: Rc::clone(design),
        })
    }

    /// True while a design waits for its thorough check, or gets it.
    pub(super) fn is_deciding_on(&self, design: &Swept) -> bool {
        let waiting = self.findings.iter().flat_map(|findings| &findings.shortlist);
        let mut proposals = waiting
            .filter_map(|shortlisted| Some(shortlisted.design()?.proposal()))
            .chain(self.stage.as_ref().and_then(SearchStep::proposal));
        proposals.any(|other| other.text == design.proposal().text)
    }

    /// `None` if the offer needs no further confirmation.
    pub(super) fn still_to_confirm(&self, offer: &Offer) -> Option<CopyOffer> {
        let found = self.unchecked.iter().find(|found| found.offer.text == offer.text)?;
        Some(CopyOffer {
            offer: offer.clone(),
            ..found.clone()
        })
    }

    /// True if its textbook form leaves nothing that another edit could mend.
    pub(super) fn has_mended_all(&self) -> bool {
        self.findings.as_ref().is_some_and(|findings| findings.is_mended)
    }

    /// Set if it has ended because it knows only the first visits of the user's text.
    pub(super) fn halt(&self) -> Option<SearchHalt> {
        self.halt
    }

    /// The first of [`OfferSearch::offers`], which no later one will pass.
    pub(crate) fn settled_offers(&self) -> &[Offer] {
        self.findings
            .as_ref()
            .map_or(&[], |findings| &findings.offers[..findings.settled])
    }

    /// "outbox + inbox", if an edited text is under examination.
    pub(crate) fn examined(&self, language: Language) -> Option<String> {
        if self.examined.is_empty() {
            return None;
        }
        Some(super::table::joined_names(&self.examined, language))
    }

    /// True if a limit has left texts unchecked.
    pub(crate) fn is_cut(&self) -> bool {
        self.is_cut || self.halt.is_some() || !self.unchecked.is_empty()
    }

    /// The offers so far, the best first. A design that holds has none.
    pub fn offers(&self) -> &[Offer] {
        self.findings.as_ref().map_or(&[], |findings| &findings.offers)
    }

    /// The sentence above or instead of the offers, after the search: why there is no repair, or why every repair has a condition.
    pub fn remark(&self, language: Language) -> Option<String> {
        if !self.is_over() {
            return None;
        }
        let remark = match &self.findings {
            Some(findings) if self.halt.is_none() => final_remark(findings, self.ended, self.is_cut)?,
            _ => OfferRemark::incomplete(self.ended),
        };
        let tried = self.findings.as_ref().map_or(&[][..], |findings| &findings.tried_edits);
        Some(match remark {
            OfferRemark::Incomplete { .. } if self.offers().is_empty() && !tried.is_empty() => {
                format!("{} {}", remark.sentence(language), remark::tried(tried, language))
            }
            _ => remark.sentence(language),
        })
    }

    /// The remark for a list in which no offer has passed its check.
    pub(super) fn remark_without_offers(&self, language: Language) -> Option<String> {
        let findings = self
            .findings
            .as_ref()
            .filter(|_| self.is_over() && !self.offers().is_empty())?;
        Some(OfferRemark::NothingQualifies(findings.tried_edits.clone()).sentence(language))
    }

    fn is_over(&self) -> bool {
        if self.halt.is_some() {
            return true;
        }
        self.stage.is_none() && self.findings.as_ref().is_none_or(Findings::is_complete)
    }

    fn start_next(&mut self) {
        let Some(findings) = &self.findings else { return };
        self.is_cut |= findings.exploration.as_ref().is_some_and(Exploration::is_full);

        self.stage = if findings.shortlist.is_empty() {
            self.start_proposal()
        } else if findings.baseline.is_none() {
            let check = findings.original.candidate.estimate().with_other_faults();
            Some(SearchStep::Check(CheckSubject::Baseline, check))
        } else {
            self.start_examination()
        };
    }

    fn start_proposal(&mut self) -> Option<SearchStep> {
        let findings = self.findings.as_mut()?;
        let with_edits = self.work <= REPAIR_EXPLORATION_WORK;
        let has_edits_left = findings.exploration.as_ref()?.has_edits_left();
        self.is_cut |= !with_edits && has_edits_left;
        if !(with_edits && has_edits_left) && findings.narrow_exploration() {
            self.work = self.work.min(REPAIR_EXPLORATION_WORK - SERVICE_WORK_MIN);
            return None;
        }
        if self.work > SETTINGS_WORK_MAX {
            self.is_cut = true;
            findings.end_exploration();
            return None;
        }

        let exploration = findings.exploration.as_mut()?;
        let Some(proposal) = exploration.next(&findings.original, with_edits) else {
            findings.end_exploration();
            return None;
        };
        findings.note_tried_edits(&proposal);

        let candidate = vetoes::admitted(proposal, &findings.original.candidate)?;
        if !findings.is_in_scope(&candidate) {
            return None;
        }
        self.examined = candidate.proposal.names();
        let check = candidate.check_with_doubts().unwrap_or_else(|| candidate.estimate());
        Some(SearchStep::Check(CheckSubject::Proposal(candidate), check))
    }

    fn start_examination(&mut self) -> Option<SearchStep> {
        let findings = self.findings.as_mut()?;
        let shortlisted = findings.shortlist.remove(0);
        self.examined = shortlisted.names();
        if self.work > WORK_MAX {
            self.is_cut = true;
            return None;
        }
        SearchStep::examination_of(shortlisted, &findings.original)
    }
}
