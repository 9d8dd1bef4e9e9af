//! The search for offers, in slices: checks the original, then the edited texts, then the best of them thoroughly.

use super::candidate::{Candidate, LIMITS, Swept};
use super::confirmation::Confirmation;
use super::copies::Copies;
use super::exploration::Exploration;
use super::finalists::{Finalist, OfferSlot};
use super::findings::Findings;
use super::judgement::Baseline;
use super::keys::takes_no_key;
use super::offer::{Offer, OfferKind, OfferRemark};
use super::regressions::SideBySide;
use super::sweeper::Sweeper;
use super::table::EditRole;
use super::vetoes;
use crate::analysis::search::{CheckOptions, CheckStage, CheckState, DesignCheck, KeptChecks, StagedCheck};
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
    /// That text has held in all timings, so the search for its doubts need not repeat them.
    has_held_in_timings: bool,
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
    /// An offer that has passed its check, and now runs beside the original.
    Comparison(Finalist, Offer, SideBySide),
    /// An offer that still lacks its doubts, and the rules of clients that it rests on.
    Doubts(Finalist, Offer, DesignCheck),
    Confirmation(Finalist, Offer, Confirmation),
}

/// The subject of the running check.
enum CheckSubject {
    Copy(Candidate),
    /// The original under each other kind of fault. Only finalists are compared with that.
    Baseline,
    Proposal(Candidate),
    /// A finalist whose failing crash points were estimated. Its offer needs their number.
    Recount(OfferSlot, Candidate),
    Finalist(Finalist, Candidate),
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
            has_held_in_timings: false,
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
            // The budget is for the search, whatever the size of the user's text.
            let is_budgeted = !matches!(
                self.stage,
                Some(
                    SearchStep::Confirmation(..)
                        | SearchStep::Original(..)
                        | SearchStep::Check(CheckSubject::Copy(_), _)
                )
            );
            self.step(work);
            if is_budgeted {
                self.work += meter.spent();
            }
            if let (None, None, Some(findings)) = (&self.stage, self.halt, &mut self.findings) {
                findings.settle();
            }
        }
        self.is_over()
    }

    fn step(&mut self, work: u64) {
        let is_over = match &mut self.stage {
            None => return self.start_next(),
            Some(SearchStep::Original(_, check)) => check.advance(self.sweeper.stage, work),
            Some(SearchStep::Check(_, check) | SearchStep::Doubts(.., check)) => check.advance(work),
            Some(SearchStep::Comparison(.., comparison)) => comparison.advance(),
            Some(SearchStep::Confirmation(.., confirmation)) => confirmation.advance(work),
        };
        match self.stage.take_if(|_| is_over) {
            None => {}
            Some(SearchStep::Original(original, check)) => self.conclude_original(original, &check),
            Some(SearchStep::Doubts(finalist, offer, check)) => self.conclude_doubts(finalist, offer, check),
            Some(SearchStep::Check(subject, check)) => self.conclude(subject, &check),
            Some(SearchStep::Comparison(finalist, offer, comparison)) => {
                self.conclude_comparison(finalist, offer, comparison)
            }
            Some(SearchStep::Confirmation(finalist, offer, confirmation)) => {
                self.conclude_confirmation(&finalist, confirmation.confirmed(offer))
            }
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
        let examined = match &self.stage {
            Some(
                SearchStep::Check(CheckSubject::Finalist(finalist, _), _)
                | SearchStep::Comparison(finalist, ..)
                | SearchStep::Doubts(finalist, ..)
                | SearchStep::Confirmation(finalist, ..),
            ) => Some(finalist),
            _ => None,
        };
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
        self.examined
            .first()
            .map(|_| super::table::joined_names(&self.examined, language))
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
        let has_repair = self.offers().iter().any(|offer| offer.kind == OfferKind::Repair);
        let has_holding = self
            .offers()
            .iter()
            .any(|offer| offer.kind != OfferKind::Choice && offer.holds());
        let remark = match &self.findings {
            _ if !self.is_over() => return None,
            _ if self.halt.is_some() => OfferRemark::Incomplete,
            Some(findings) if findings.original.kinds_to_cure().is_empty() => return None,
            // For a failure without any fault it would point away from the cure, unless the party never takes a key.
            Some(Findings {
                party_of_choice: Some(party),
                original,
                ..
            }) if original.candidate.undisturbed.kind().is_none() || !has_repair && takes_no_key(party) => {
                OfferRemark::NoExactlyOnce {
                    may_take_key: !takes_no_key(party),
                    party: party.clone(),
                }
            }
            _ if has_repair => return None,
            _ if self.is_cut => OfferRemark::Incomplete,
            _ if self.offers().is_empty() => OfferRemark::NothingQualifies(self.findings.as_ref()?.tried_edits.clone()),
            // "No repair" would contradict its count.
            _ if has_holding => return None,
            _ => OfferRemark::NoRepair,
        };
        Some(remark.sentence(language))
    }

    fn is_over(&self) -> bool {
        let is_open = |findings: &Findings| findings.exploration.is_some() || !findings.finalists.is_empty();
        self.halt.is_some() || self.stage.is_none() && !self.findings.as_ref().is_some_and(is_open)
    }

    fn start_next(&mut self) {
        let Some(findings) = &mut self.findings else { return };

        self.is_cut |= findings.exploration.as_ref().is_some_and(Exploration::is_full);
        if !findings.finalists.is_empty() && findings.baseline.is_none() {
            let check = findings.original.candidate.estimate().with_other_faults();
            self.stage = Some(SearchStep::Check(CheckSubject::Baseline, check));
        } else if !findings.finalists.is_empty() {
            let finalist = findings.finalists.remove(0);
            self.is_cut |= self.work > WORK_MAX;
            self.examined = match &finalist {
                Finalist::Edited(OfferSlot::Choice(weaker), _) => vec![weaker.name()],
                Finalist::Edited(_, design) => design.proposal().names(),
                Finalist::Sibling(_) => Vec::new(),
            };
            self.stage = match finalist {
                _ if self.work > WORK_MAX => None,
                Finalist::Edited(slot, design)
                    if design.is_estimate && (!design.holds() || slot == OfferSlot::PartialFix) =>
                {
                    let candidate = vetoes::admitted(design.proposal().clone(), &findings.original.candidate);
                    candidate.map(|own| {
                        let check = own.check();
                        SearchStep::Check(CheckSubject::Recount(slot, own), check)
                    })
                }
                _ => finalist
                    .start(&findings.original)
                    .map(|(candidate, check)| SearchStep::Check(CheckSubject::Finalist(finalist, candidate), check)),
            };
        } else if let Some(exploration) = &mut findings.exploration {
            let with_edits = self.work <= REPAIR_EXPLORATION_WORK;
            self.is_cut |= !with_edits && exploration.has_edits_left() || self.work > SETTINGS_WORK_MAX;
            let next = (self.work <= SETTINGS_WORK_MAX).then(|| exploration.next(&findings.original, with_edits));
            let Some(proposal) = next.flatten() else {
                return findings.end_exploration();
            };
            for name in proposal.names() {
                if !findings.tried_edits.contains(&name) {
                    findings.tried_edits.push(name);
                }
            }
            let Some(candidate) = vetoes::admitted(proposal, &findings.original.candidate) else {
                return;
            };
            self.examined = candidate.proposal.names();
            let check = candidate.estimate();
            self.stage = Some(SearchStep::Check(CheckSubject::Proposal(candidate), check));
        }
    }

    /// Checks the next copy. After the last one the search goes on in the user's text.
    fn try_larger_copy(&mut self) {
        let Some(copies) = &mut self.copies else { return };
        if let Some(copy) = copies.next_copy() {
            let check = copy.check();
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
        (self.findings, self.work) = (Some(findings), 0);
    }

    /// A loss that the offer does not declare as its price drops it.
    fn conclude_comparison(&mut self, finalist: Finalist, offer: Offer, comparison: SideBySide) {
        let may_lose = self
            .findings
            .as_ref()
            .is_some_and(|findings| findings.may_lose(&finalist));
        if may_lose || !comparison.has_severe_loss() {
            let regressions = comparison.regressions;
            self.complete(finalist, Offer { regressions, ..offer });
        }
    }

    /// Accepts an offer, after its confirmation if it is from a copy.
    fn confirm(&mut self, finalist: Finalist, mut offer: Offer) {
        let (Some(Copies { whole, .. }), Some(findings)) = (&self.copies, &mut self.findings) else {
            return;
        };
        offer.before = whole.count;
        match &finalist {
            Finalist::Edited(slot, design) if !Rc::ptr_eq(whole, &findings.original) => {
                match Confirmation::new(*slot, design, whole, &self.sweeper) {
                    Some(confirmation) => self.stage = Some(SearchStep::Confirmation(finalist, offer, confirmation)),
                    None => self.try_larger_copy(),
                }
            }
            _ => findings.accept(&finalist, offer),
        }
    }

    /// Goes on with an offer, after a whole check of its text if that can add a doubt or a rule of a client.
    fn complete(&mut self, finalist: Finalist, offer: Offer) {
        let scenario = super::read(&offer.text);
        if let Some(scenario) = scenario.filter(|own| offer.may_have_doubts() || DesignCheck::may_assume_client(own)) {
            let options = CheckOptions::crashes(&super::faults(&scenario));
            let mut check = DesignCheck::of(&offer.text, &scenario, options, LIMITS);
            if self.has_held_in_timings {
                check = check.without_timings();
            }
            self.stage = Some(SearchStep::Doubts(finalist, offer, check));
        } else {
            self.confirm(finalist, offer);
        }
    }

    fn conclude_original(&mut self, original: Candidate, check: &StagedCheck) {
        let check = check.at(self.sweeper.stage);
        self.copies = original.swept(&check).map(|whole| Copies::new(whole, &check));
        self.is_cut = self.copies.is_none();
        self.try_larger_copy();
    }

    fn conclude_doubts(&mut self, finalist: Finalist, mut offer: Offer, check: DesignCheck) {
        let result = check.result();
        if offer.may_have_doubts() {
            offer.doubts = result.doubts;
        }
        offer.client_rules = result.client_rules;
        if let Some(kept) = self.sweeper.kept.as_ref().filter(|_| self.in_copy().is_none()) {
            kept.adopt(&offer.text, check);
        }
        self.confirm(finalist, offer);
    }

    fn conclude_confirmation(&mut self, finalist: &Finalist, confirmed: Option<Offer>) {
        let is_early = self.sweeper.stage == CheckStage::FirstVisits;
        let (Some(offer), Some(findings)) = (confirmed, &mut self.findings) else {
            return match is_early {
                true => self.halt = Some(SearchHalt::OfferFailed),
                false => self.try_larger_copy(),
            };
        };
        if is_early && let Finalist::Edited(slot, design) = finalist {
            self.early.push(EarlyOffer {
                text: offer.text.clone(),
                slot: *slot,
                design: Rc::clone(design),
            });
        }
        findings.accept(finalist, offer);
    }

    fn conclude(&mut self, trial: CheckSubject, check: &DesignCheck) {
        match (trial, &mut self.findings) {
            (CheckSubject::Copy(copy), _) => match (copy.swept(check), &self.copies) {
                (Some(copy), Some(copies)) if copies.stands_in(&copy) => self.search_in(Rc::new(copy)),
                _ => self.try_larger_copy(),
            },
            (CheckSubject::Baseline, Some(findings)) if check.state() == CheckState::TooLarge => {
                findings.exploration = None;
                findings.finalists.clear();
            }
            (CheckSubject::Baseline, Some(findings)) => {
                findings.baseline = Some(Baseline::of(&findings.original, check))
            }
            (CheckSubject::Proposal(_), _) if check.state() == CheckState::Endless => {}
            (CheckSubject::Proposal(candidate), Some(findings)) => findings.add(candidate.swept(check)),
            (CheckSubject::Recount(slot, candidate), Some(findings)) => {
                if let Some(design) = candidate.swept(check).filter(|own| slot.takes(&findings.original, own)) {
                    findings.finalists.insert(0, Finalist::Edited(slot, Rc::new(design)));
                }
            }
            (CheckSubject::Finalist(finalist, candidate), Some(findings)) => {
                self.has_held_in_timings = check.has_held_in_all_timings();
                match findings.judge(&finalist, &candidate, check) {
                    // A sibling has other steps and promises, and so has the text with a new receiver.
                    Some(offer)
                        if candidate.proposal.names().is_empty() || candidate.proposal.has(EditRole::Receiver) =>
                    {
                        self.complete(finalist, offer)
                    }
                    Some(offer) => {
                        let comparison = SideBySide::new([&findings.original.candidate, &candidate]);
                        self.stage = Some(SearchStep::Comparison(finalist, offer, comparison));
                    }
                    None => {}
                }
            }
            (_, None) => {}
        }
        self.is_cut |= check.state() == CheckState::TooLarge;
    }
}
