//! The search for offers, in slices: checks the original, then the edited texts, then the best of them thoroughly.

use super::candidate::{Candidate, Swept};
use super::confirmation::Confirmation;
use super::copies::Copies;
use super::doubted_places::DoubtedPlaces;
use super::examination::{OfferExamination, StageResult};
use super::exploration::Exploration;
use super::finalists::{Finalist, OfferSlot};
use super::findings::Findings;
use super::keys::takes_no_key;
use super::offer::{Offer, OfferKind, OfferRemark};
use super::sweeper::Sweeper;
use super::vetoes;
use crate::analysis::search::{CheckStage, CheckState, DesignCheck, KeptChecks, StagedCheck};
use crate::base::limits::REPAIR_EXPLORATION_WORK;
use crate::base::meter::WorkMeter;
use crate::base::texts::Language;
use crate::model::program::Scenario;
use std::rc::Rc;

/// Work after which no further check begins.
const WORK_MAX: u64 = crate::base::limits::REPAIR_WORK;

/// Work after which no further number is tried. The rest is for the thorough checks.
const SETTINGS_WORK_MAX: u64 = REPAIR_EXPLORATION_WORK + (WORK_MAX - REPAIR_EXPLORATION_WORK) / 3;

/// A search that can be continued step by step.
pub struct OfferSearch {
    stage: Option<SearchStep>,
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
    /// The offers that were confirmed only at first visits.
    pub(super) early: Vec<EarlyOffer>,
    pub(super) halt: Option<SearchHalt>,
}

/// All that is needed to confirm an offer once more.
#[derive(Clone)]
pub(super) struct EarlyOffer {
    pub text: String,
    pub slot: OfferSlot,
    /// The edited design in the copy.
    pub design: Rc<Swept>,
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
    Examination(Finalist, OfferExamination),
    Confirmation(Finalist, Offer, Confirmation),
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

    fn finalist(&self) -> Option<&Finalist> {
        match self {
            SearchStep::Examination(finalist, _) | SearchStep::Confirmation(finalist, ..) => Some(finalist),
            SearchStep::Original(..) | SearchStep::Check(..) => None,
        }
    }

    fn of_finalist(finalist: Finalist, original: &Swept) -> Option<SearchStep> {
        if let Finalist::Edited(slot, design) = &finalist
            && design.is_estimate
            && (!design.holds() || *slot == OfferSlot::PartialFix)
        {
            let candidate = vetoes::admitted(design.proposal().clone(), &original.candidate)?;
            let check = candidate.check();
            return Some(SearchStep::Check(CheckSubject::Recount(*slot, candidate), check));
        }
        let examination = OfferExamination::new(&finalist, original)?;
        Some(SearchStep::Examination(finalist, examination))
    }
}

/// The subject of the running check.
enum CheckSubject {
    Copy(Candidate),
    /// The original under each other kind of fault. Only finalists are compared with that.
    Baseline,
    Proposal(Candidate),
    /// A finalist whose failing crash points were estimated. Its offer needs their number.
    Recount(OfferSlot, Candidate),
}

impl OfferSearch {
    /// The text must be valid.
    pub fn new(text: &str, scenario: &Scenario) -> OfferSearch {
        OfferSearch::with_sweeper(text, &Rc::new(scenario.clone()), Sweeper::PRIVATE)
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
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn for_doubts(text: &str, scenario: &Rc<Scenario>, kept: &KeptChecks) -> OfferSearch {
        OfferSearch::with_sweeper(text, scenario, Sweeper::with_doubts(kept, text, scenario))
    }

    pub(super) fn with_sweeper(text: &str, scenario: &Rc<Scenario>, sweeper: Sweeper) -> OfferSearch {
        let (original, check) = sweeper.original(text, scenario);
        OfferSearch {
            stage: Some(SearchStep::Original(original, check)),
            sweeper,
            early: Vec::new(),
            halt: None,
            copies: None,
            findings: None,
            examined: Vec::new(),
            work: 0,
            is_cut: false,
        }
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
            SearchStep::Original(_, check) => check.advance(self.sweeper.stage, work),
            SearchStep::Check(_, check) => check.advance(work),
            SearchStep::Examination(_, examination) => examination.advance(work),
            SearchStep::Confirmation(.., confirmation) => confirmation.advance(work),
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
    pub(super) fn in_copy(&self) -> Option<&Findings> {
        let findings = self.findings.as_ref()?;
        (!Rc::ptr_eq(self.whole()?, &findings.original)).then_some(findings)
    }

    /// True while a design waits for its thorough check, or gets it.
    pub(super) fn is_finalist(&self, design: &Rc<Swept>) -> bool {
        let examined = self.stage.as_ref().and_then(SearchStep::finalist);
        let waiting = self.findings.iter().flat_map(|findings| &findings.finalists);
        waiting
            .chain(examined)
            .any(|finalist| matches!(finalist, Finalist::Edited(_, other) if Rc::ptr_eq(other, design)))
    }

    /// The first of [`OfferSearch::offers`], which no later one will pass.
    pub(crate) fn settled_offers(&self) -> &[Offer] {
        self.findings
            .as_ref()
            .map_or(&[], |findings| &findings.offers[..findings.settled])
    }

    /// "outbox + inbox", if an edited text is under examination.
    #[cfg(any(target_arch = "wasm32", feature = "test-app"))]
    pub(crate) fn examined(&self, language: Language) -> Option<String> {
        if self.examined.is_empty() {
            return None;
        }
        Some(super::table::joined_names(&self.examined, language))
    }

    /// True if a limit has left texts unchecked.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn is_cut(&self) -> bool {
        self.is_cut
    }

    /// The offers so far, the best first. A design that holds has none.
    pub fn offers(&self) -> &[Offer] {
        self.findings.as_ref().map_or(&[], |findings| &findings.offers)
    }

    pub fn into_offers(self) -> Vec<Offer> {
        self.findings.map_or_else(Vec::new, |findings| findings.offers)
    }

    /// The sentence above or instead of the offers, after the search: why there is no repair, or why every repair has a condition.
    pub fn remark(&self, language: Language) -> Option<String> {
        if !self.is_over() {
            return None;
        }
        let remark = match &self.findings {
            Some(findings) if self.halt.is_none() => final_remark(findings, self.is_cut)?,
            _ => OfferRemark::Incomplete,
        };
        Some(remark.sentence(language))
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

        self.stage = if findings.finalists.is_empty() {
            self.start_proposal()
        } else if findings.baseline.is_none() {
            let check = findings.original.candidate.estimate().with_other_faults();
            Some(SearchStep::Check(CheckSubject::Baseline, check))
        } else {
            self.start_finalist()
        };
    }

    fn start_proposal(&mut self) -> Option<SearchStep> {
        let findings = self.findings.as_mut()?;
        if self.work > SETTINGS_WORK_MAX {
            self.is_cut = true;
            findings.end_exploration();
            return None;
        }

        let exploration = findings.exploration.as_mut()?;
        let with_edits = self.work <= REPAIR_EXPLORATION_WORK;
        self.is_cut |= !with_edits && exploration.has_edits_left();
        let Some(proposal) = exploration.next(&findings.original, with_edits) else {
            findings.end_exploration();
            return None;
        };
        findings.note_tried_edits(&proposal);

        let candidate = vetoes::admitted(proposal, &findings.original.candidate)?;
        self.examined = candidate.proposal.names();
        let check = candidate.check_with_doubts().unwrap_or_else(|| candidate.estimate());
        Some(SearchStep::Check(CheckSubject::Proposal(candidate), check))
    }

    fn start_finalist(&mut self) -> Option<SearchStep> {
        let findings = self.findings.as_mut()?;
        let finalist = findings.finalists.remove(0);
        self.examined = finalist.names();
        if self.work > WORK_MAX {
            self.is_cut = true;
            return None;
        }
        SearchStep::of_finalist(finalist, &findings.original)
    }

    /// Checks the next copy. After the last one the search goes on in the user's text.
    fn try_larger_copy(&mut self) {
        let Some(copies) = &mut self.copies else { return };
        if let Some(copy) = copies.next_copy() {
            let check = copy.check_with_doubts().unwrap_or_else(|| copy.check());
            self.stage = Some(SearchStep::Check(CheckSubject::Copy(copy), check));
        } else if copies.whole.is_estimate {
            self.halt = Some(SearchHalt::NoCopy);
        } else if let Some(whole) = copies.last_resort() {
            self.search_in(whole);
        } else {
            self.is_cut = true;
        }
    }

    /// Begins the search anew. The offers of a smaller copy stay, since they are confirmed.
    fn search_in(&mut self, original: Rc<Swept>) {
        let mut findings = Findings::new(original);
        if let Some(earlier) = self.findings.take() {
            findings.offers = earlier.offers;
            findings.settled = earlier.settled;
            findings.party_of_choice = earlier.party_of_choice;
        }
        self.findings = Some(findings);
        self.work = 0;
    }

    fn conclude(&mut self, stage: SearchStep) {
        match stage {
            SearchStep::Original(original, check) => self.conclude_original(original, &check),
            SearchStep::Check(subject, check) => self.conclude_check(subject, &check),
            SearchStep::Examination(finalist, examination) => self.conclude_examination(finalist, examination),
            SearchStep::Confirmation(finalist, offer, confirmation) => match confirmation.confirmed(offer) {
                Some(offer) => self.accept_confirmed(&finalist, offer),
                None if self.is_early() => self.halt = Some(SearchHalt::OfferFailed),
                None => self.try_larger_copy(),
            },
        }
    }

    fn conclude_original(&mut self, mut original: Candidate, check: &StagedCheck) {
        let check = check.at(self.sweeper.stage);
        if self.sweeper.stage == CheckStage::Whole && original.run.failure().is_none() {
            original.counts_doubts = !DoubtedPlaces::of(&check.doubts()).is_empty();
        }
        self.copies = original.swept(&check).map(|whole| Copies::new(whole, &check));
        self.is_cut = self.copies.is_none();
        self.try_larger_copy();
    }

    fn conclude_check(&mut self, subject: CheckSubject, check: &DesignCheck) {
        self.is_cut |= check.state() == CheckState::TooLarge;
        match (subject, &mut self.findings) {
            (CheckSubject::Copy(copy), _) => self.conclude_copy(copy, check),
            (CheckSubject::Baseline, Some(findings)) => findings.set_baseline(check),
            (CheckSubject::Proposal(candidate), Some(findings)) => findings.add(candidate, check),
            (CheckSubject::Recount(slot, candidate), Some(findings)) => findings.add_recounted(slot, candidate, check),
            (_, None) => {}
        }
    }

    fn conclude_copy(&mut self, copy: Candidate, check: &DesignCheck) {
        let Some(copies) = &self.copies else { return };
        match copy.swept(check) {
            Some(copy) if copies.stands_in(&copy) => self.search_in(Rc::new(copy)),
            _ => self.try_larger_copy(),
        }
    }

    fn conclude_examination(&mut self, finalist: Finalist, examination: OfferExamination) {
        self.is_cut |= examination.is_cut();

        // Nobody else needs the check of a copy.
        let kept = match self.in_copy() {
            Some(_) => None,
            None => self.sweeper.kept.as_ref(),
        };
        let Some(findings) = &mut self.findings else { return };
        match examination.conclude(&finalist, findings, kept) {
            StageResult::Next(next) => self.stage = Some(SearchStep::Examination(finalist, next)),
            StageResult::Passed(offer) => self.confirm(finalist, offer),
            StageResult::Failed => {}
        }
    }

    /// Accepts an offer, after its confirmation if it is from a copy.
    fn confirm(&mut self, finalist: Finalist, mut offer: Offer) {
        let is_from_copy = self.in_copy().is_some();
        let Some(copies) = &self.copies else { return };
        let Some(findings) = &mut self.findings else { return };
        offer.before = copies.whole.count;

        let (slot, design) = match &finalist {
            Finalist::Edited(slot, design) if is_from_copy => (*slot, design),
            _ => return findings.accept(&finalist, offer),
        };
        match Confirmation::new(slot, design, &copies.whole, &self.sweeper) {
            Some(confirmation) => self.stage = Some(SearchStep::Confirmation(finalist, offer, confirmation)),
            None => self.try_larger_copy(),
        }
    }

    fn accept_confirmed(&mut self, finalist: &Finalist, offer: Offer) {
        if self.is_early()
            && let Finalist::Edited(slot, design) = finalist
        {
            self.early.push(EarlyOffer {
                text: offer.text.clone(),
                slot: *slot,
                design: Rc::clone(design),
            });
        }
        if let Some(findings) = &mut self.findings {
            findings.accept(finalist, offer);
        }
    }

    /// True if offers are confirmed only at first visits.
    fn is_early(&self) -> bool {
        self.sweeper.stage == CheckStage::FirstVisits
    }
}

fn final_remark(findings: &Findings, is_cut: bool) -> Option<OfferRemark> {
    if findings.original.kinds_to_cure().is_empty() {
        return None;
    }
    let offers = &findings.offers;
    let has_repair = offers.iter().any(|offer| offer.kind == OfferKind::Repair);
    if let Some(remark) = remark_on_exactly_once(findings, has_repair) {
        return Some(remark);
    }
    if has_repair {
        return None;
    }
    if is_cut {
        return Some(OfferRemark::Incomplete);
    }
    if offers.is_empty() {
        return Some(OfferRemark::NothingQualifies(findings.tried_edits.clone()));
    }

    // "No repair" would contradict the count of an offer that holds.
    let has_holding = offers
        .iter()
        .any(|offer| offer.kind != OfferKind::Choice && offer.holds());
    (!has_holding).then_some(OfferRemark::NoRepair)
}

fn remark_on_exactly_once(findings: &Findings, has_repair: bool) -> Option<OfferRemark> {
    let party = findings.party_of_choice.clone()?;
    let may_take_key = !takes_no_key(&party);

    // For a failure without any fault it would point away from the cure, unless the party never takes a key.
    let fails_without_fault = findings.original.candidate.undisturbed.kind().is_some();
    if fails_without_fault && (has_repair || may_take_key) {
        return None;
    }
    Some(OfferRemark::NoExactlyOnce { party, may_take_key })
}
