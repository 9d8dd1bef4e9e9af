//! The search for offers, in slices: checks the original, then the edited texts, then the best of them thoroughly.

use super::candidate::{Candidate, Swept};
use super::edits::{EditRole, takes_no_key};
use super::exploration::Exploration;
use super::finalists::{self, Finalist, Place};
use super::offer::{Caveat, Offer, OfferKind, Remark};
use super::{difference, judgement};
use crate::program::Scenario;
use crate::search::{CheckState, DesignCheck, DesignFailure};
use crate::sorting::Sorting;
use crate::texts::Language;
use crate::value::Name;
use std::rc::Rc;

/// Work after which no further text is proposed, in the units of [`DesignCheck::advance`].
const EXPLORATION_WORK_MAX: u64 = 6_000_000;

/// Work after which no further check begins.
const WORK_MAX: u64 = 12_000_000;

/// A search that can be continued step by step.
pub struct OfferSearch {
    running: Option<(Trial, DesignCheck)>,
    /// `None` until the original has been checked.
    findings: Option<Findings>,
    work: u64,
    /// A limit kept a text from being checked.
    is_cut: bool,
}

/// The subject of the running check.
enum Trial {
    Original(Candidate),
    Proposal(Candidate),
    Finalist(Finalist, Candidate),
}

struct Findings {
    original: Rc<Swept>,
    /// Failures of the original under other faults.
    failures: Vec<DesignFailure>,
    /// `None` once it is over.
    exploration: Option<Exploration>,
    tried: Vec<Rc<Swept>>,
    /// The next one is first.
    finalists: Vec<Finalist>,
    offers: Vec<Offer>,
    party_of_choice: Option<Name>,
}

impl OfferSearch {
    /// The text must be valid.
    pub fn new(text: &str, scenario: &Scenario) -> OfferSearch {
        let original = Candidate::original(text, Rc::new(scenario.clone()));
        let check = original.check().with_other_faults();
        OfferSearch {
            running: Some((Trial::Original(original), check)),
            findings: None,
            work: 0,
            is_cut: false,
        }
    }

    /// Continues for about this much work. Returns true at the end, whether there is an offer or not.
    pub fn advance(&mut self, work: u64) -> bool {
        let until = self.work.saturating_add(work);
        while !self.is_over() && self.work < until {
            match self.running.take() {
                Some((trial, mut check)) => {
                    let before = check.work_done();
                    let is_over = check.advance(until - self.work);
                    self.work += check.work_done() - before;
                    match is_over {
                        true => self.conclude(trial, &check),
                        false => self.running = Some((trial, check)),
                    }
                }
                None => self.start_next(),
            }
        }
        self.is_over()
    }

    /// The offers so far, the best first. A design that holds has none.
    pub fn offers(&self) -> &[Offer] {
        self.findings.as_ref().map_or(&[], |findings| &findings.offers)
    }

    pub fn into_offers(self) -> Vec<Offer> {
        self.findings.map_or_else(Vec::new, |findings| findings.offers)
    }

    /// The sentence above the offers or in their place, once the search is over: why there is no repair, or none without a condition.
    pub fn remark(&self, language: Language) -> Option<String> {
        let has_repair = self.offers().iter().any(|offer| offer.kind == OfferKind::Repair);
        let remark = match &self.findings {
            _ if !self.is_over() => return None,
            Some(findings) if findings.original.kinds().is_empty() => return None,
            Some(Findings {
                party_of_choice: Some(party),
                ..
            }) => Remark::NoExactlyOnce {
                may_take_key: !takes_no_key(party),
                party: party.clone(),
            },
            _ if has_repair => return None,
            _ if self.is_cut => Remark::Incomplete,
            _ if self.offers().is_empty() => Remark::NothingQualifies,
            _ => Remark::NoRepair,
        };
        Some(remark.sentence(language))
    }

    fn is_over(&self) -> bool {
        let is_open = |findings: &Findings| findings.exploration.is_some() || !findings.finalists.is_empty();
        self.running.is_none() && !self.findings.as_ref().is_some_and(is_open)
    }

    fn start_next(&mut self) {
        let Some(findings) = &mut self.findings else { return };
        // Reading a text costs about one unit for each byte.
        self.work += findings.original.proposal().text.len() as u64;
        if !findings.finalists.is_empty() {
            let finalist = findings.finalists.remove(0);
            self.is_cut |= self.work > WORK_MAX;
            let started = (self.work <= WORK_MAX).then(|| finalist.start(&findings.original));
            self.running = started
                .flatten()
                .map(|(candidate, check)| (Trial::Finalist(finalist, candidate), check));
        } else if let Some(proposal) = findings.exploration.as_mut().and_then(Exploration::smallest) {
            if self.work > EXPLORATION_WORK_MAX {
                self.is_cut = true;
                return findings.end_exploration();
            }
            let Some(candidate) = Candidate::of(proposal, &findings.original.candidate) else {
                return;
            };
            self.work += u64::from(candidate.own.events) * 20;
            let check = candidate.check();
            self.running = Some((Trial::Proposal(candidate), check));
        } else {
            findings.end_exploration();
        }
        self.work += self.running.as_ref().map_or(0, |(_, check)| check.work_done());
    }

    fn conclude(&mut self, trial: Trial, check: &DesignCheck) {
        match (trial, &mut self.findings) {
            (Trial::Original(original), _) => {
                let original = original.swept(check).filter(|_| check.state() == CheckState::Done);
                self.findings = original.map(|original| Findings::new(original, check.failures()));
                self.is_cut = self.findings.is_none();
            }
            (Trial::Proposal(candidate), Some(findings)) => findings.add(candidate.swept(check)),
            (Trial::Finalist(finalist, candidate), Some(findings)) => findings.judge(&finalist, &candidate, check),
            (_, None) => {}
        }
        self.is_cut |= check.state() == CheckState::TooLarge;
    }
}

impl Findings {
    fn new(original: Swept, failures: &[DesignFailure]) -> Findings {
        let kinds = original.kinds();
        let mut exploration = Exploration::default();
        exploration.extend(&original, &original, &kinds);
        Findings {
            original: Rc::new(original),
            failures: failures.to_vec(),
            exploration: (!kinds.is_empty()).then_some(exploration),
            tried: Vec::new(),
            finalists: Vec::new(),
            offers: Vec::new(),
            party_of_choice: None,
        }
    }

    /// Takes the result of a proposal. An own repair ends the search, so it is checked at once.
    fn add(&mut self, design: Option<Swept>) {
        let (Some(design), Some(exploration)) = (design.map(Rc::new), &mut self.exploration) else {
            return;
        };
        if design.holds() && design.proposal().is_own() {
            self.finalists
                .push(Finalist::Edited(Place::OwnRepair, Rc::clone(&design)));
        }
        // A first edit may only prepare the next one; after two something must have changed.
        let is_idle = design.proposal().edits.len() > 1 && design.failing == self.original.failing;
        let breaks_the_usual = design.candidate.undisturbed < self.original.candidate.undisturbed;
        if !is_idle && !breaks_the_usual {
            exploration.extend(&self.original, &design, &design.kinds());
        }
        self.tried.push(design);
    }

    fn end_exploration(&mut self) {
        self.exploration = None;
        self.finalists = finalists::all(
            &self.original,
            &self.tried,
            self.offers.first().map(|repair| &*repair.edits),
        );
    }

    fn judge(&mut self, finalist: &Finalist, offered: &Candidate, check: &DesignCheck) {
        let place = finalist.place();
        let Some(offer) = self.offer(finalist, offered, check) else {
            if let (Finalist::Edited(_, design), Some(exploration)) = (finalist, &mut self.exploration) {
                exploration.extend(&self.original, design, &judgement::kinds_in_variations(check));
            }
            return;
        };
        if let Finalist::Edited(Place::Choice(_), design) = finalist {
            self.party_of_choice = finalists::party_of_choice(design);
        }
        self.offers.push(offer);
        let is_choice_first = self.party_of_choice.as_deref().is_some_and(takes_no_key);
        self.offers.arrange_by_key(|offer| rank(offer, is_choice_first));
        self.finalists.retain(|other| other.place() != place);
        if place == Place::OwnRepair {
            self.end_exploration();
        }
    }

    /// The offer of a finalist, if it qualifies.
    fn offer(&self, finalist: &Finalist, offered: &Candidate, check: &DesignCheck) -> Option<Offer> {
        let holds = check.holds() && offered.own.assessment.verdict.is_healthy();
        let mut offer = Offer {
            kind: OfferKind::Sibling,
            edits: offered.proposal.names(),
            text: offered.own.text.clone(),
            sibling: None,
            before: self.original.count,
            after: check.count()?,
            assumptions: check.assumptions(),
            remaining: Vec::new(),
            difference: Vec::new(),
        };
        let (place, design) = match finalist {
            Finalist::Edited(place, design) => (*place, design),
            Finalist::Sibling(preset) => {
                // It must offer more than an edit of the user's own text does.
                let is_matched = |other: &Offer| {
                    let holds = other.kind != OfferKind::Choice && other.after.holding == other.after.points;
                    holds && (other.assumptions.is_empty() || !offer.assumptions.is_empty())
                };
                let is_needed = holds && !self.offers.iter().any(is_matched);
                offer.sibling = Some(preset);
                return is_needed.then_some(offer);
            }
        };
        let moves_promise = design.proposal().has(EditRole::Receiver);
        let is_partial = place == Place::Step && !moves_promise;
        let qualifies = match is_partial {
            true => judgement::is_progress_in_variations(&self.original, design, check),
            false => holds,
        };
        if !qualifies || judgement::adds_harm(&self.failures, check, is_partial && !design.holds()) {
            return None;
        }
        offer.kind = match place {
            Place::Step => OfferKind::Step,
            Place::Choice(weaker) => {
                offer.edits.insert(0, weaker.name());
                OfferKind::Choice
            }
            _ => OfferKind::Repair,
        };
        offer.remaining = judgement::caveats(&self.original, &self.failures, design, check);
        if moves_promise {
            offer
                .remaining
                .insert(0, Caveat::RepeatsInQueue(self.original.failing.len()));
        }
        offer.text = offered.own.text_with_expectation();
        offer.difference = difference(&self.original.proposal().text, &offer.text);
        Some(offer)
    }
}

/// The order of offers: what the user controls comes before what another system must do.
fn rank(offer: &Offer, is_choice_first: bool) -> usize {
    let is_own = |name: &&str| {
        super::EDITS
            .iter()
            .any(|edit| edit.name == *name && edit.role == EditRole::Own)
    };
    match offer.kind {
        OfferKind::Repair if offer.edits.iter().all(is_own) => 0,
        OfferKind::Step => 1,
        // The party takes no key, so a design that assumes one is no way out.
        OfferKind::Choice if is_choice_first => 2,
        OfferKind::Sibling if offer.assumptions.is_empty() => 3,
        OfferKind::Repair => 4,
        OfferKind::Choice => 5,
        OfferKind::Sibling => 6,
    }
}
