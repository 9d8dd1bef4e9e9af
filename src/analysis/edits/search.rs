//! The search for offers, in slices: checks the original, then the edited texts, then the best of them thoroughly.

use super::candidate::{Candidate, LIMITS};
use super::exploration::Exploration;
use super::finalists::{Finalist, OfferSlot};
use super::findings::Findings;
use super::judgement::Baseline;
use super::offer::{Offer, OfferKind, OfferRemark};
use super::regressions::SideBySide;
use super::table::{EditRole, takes_no_key};
use crate::analysis::search::{CheckOptions, CheckState, DesignCheck};
use crate::base::limits::REPAIR_EXPLORATION_WORK;
use crate::base::texts::Language;
use crate::model::program::Scenario;
use std::rc::Rc;

/// Work after which no further check begins.
const WORK_MAX: u64 = crate::base::limits::REPAIR_WORK;

/// Work after which no further number is tried. The rest is for the thorough checks.
const SETTINGS_WORK_MAX: u64 = REPAIR_EXPLORATION_WORK + (WORK_MAX - REPAIR_EXPLORATION_WORK) / 3;

/// A search that can be continued step by step.
pub struct OfferSearch {
    running: Option<(CheckSubject, DesignCheck)>,
    /// An offer that has passed its check, and now runs beside the original.
    comparing: Option<(Finalist, Offer, SideBySide)>,
    /// `None` until the original has been checked.
    findings: Option<Findings>,
    work: u64,
    /// True if a limit prevented the check of some text.
    is_cut: bool,
}

/// The subject of the running check.
enum CheckSubject {
    Original(Candidate),
    /// The original under each other kind of fault. Only finalists are compared with that.
    Baseline,
    Proposal(Candidate),
    /// A finalist whose failing crash points were estimated. Its offer needs their number.
    Recount(OfferSlot, Candidate),
    Finalist(Finalist, Candidate),
    /// An offer that still lacks its doubts, and the rules of clients that it rests on.
    Offer(Finalist, Box<Offer>),
}

impl OfferSearch {
    /// The text must be valid.
    pub fn new(text: &str, scenario: &Scenario) -> OfferSearch {
        let original = Candidate::original(text, Rc::new(scenario.clone()));
        let check = original.check();
        OfferSearch {
            running: Some((CheckSubject::Original(original), check)),
            comparing: None,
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
                None if self.comparing.is_some() => self.compare(),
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

    /// The sentence above or instead of the offers, after the search: why there is no repair, or why every repair has a condition.
    pub fn remark(&self, language: Language) -> Option<String> {
        let has_repair = self.offers().iter().any(|offer| offer.kind == OfferKind::Repair);
        let has_sibling = self.offers().iter().any(|offer| offer.kind == OfferKind::Sibling);
        let remark = match &self.findings {
            _ if !self.is_over() => return None,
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
            _ if has_sibling => return None,
            _ => OfferRemark::NoRepair,
        };
        Some(remark.sentence(language))
    }

    fn is_over(&self) -> bool {
        let is_open = |findings: &Findings| findings.exploration.is_some() || !findings.finalists.is_empty();
        self.running.is_none() && self.comparing.is_none() && !self.findings.as_ref().is_some_and(is_open)
    }

    fn start_next(&mut self) {
        let Some(findings) = &mut self.findings else { return };
        // Reading a text costs about one unit for each byte.
        self.work += findings.original.proposal().text.len() as u64;
        self.is_cut |= findings.exploration.as_ref().is_some_and(Exploration::is_full);
        if !findings.finalists.is_empty() && findings.baseline.is_none() {
            let check = findings.original.candidate.estimate().with_other_faults();
            self.running = Some((CheckSubject::Baseline, check));
        } else if !findings.finalists.is_empty() {
            let finalist = findings.finalists.remove(0);
            self.is_cut |= self.work > WORK_MAX;
            self.running = match finalist {
                _ if self.work > WORK_MAX => None,
                Finalist::Edited(slot, design)
                    if design.is_estimate && (!design.holds() || slot == OfferSlot::PartialFix) =>
                {
                    let candidate = Candidate::of(design.proposal().clone(), &findings.original.candidate);
                    candidate.map(|own| {
                        let check = own.check();
                        (CheckSubject::Recount(slot, own), check)
                    })
                }
                _ => finalist
                    .start(&findings.original)
                    .map(|(candidate, check)| (CheckSubject::Finalist(finalist, candidate), check)),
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
            let Some(candidate) = Candidate::of(proposal, &findings.original.candidate) else {
                return;
            };
            self.work += u64::from(candidate.run.events) * 20;
            let check = candidate.estimate();
            self.running = Some((CheckSubject::Proposal(candidate), check));
        }
        self.work += self.running.as_ref().map_or(0, |(_, check)| check.work_done());
    }

    /// Continues the comparison of an offer with the original. A loss that the offer does not declare as its price drops it.
    fn compare(&mut self) {
        if let Some(work) = self
            .comparing
            .as_mut()
            .and_then(|(.., comparison)| comparison.advance())
        {
            self.work += work;
        } else if let Some((finalist, offer, comparison)) = self.comparing.take() {
            let may_lose = self.findings.as_ref().is_some_and(|own| own.may_lose(&finalist));
            if may_lose || !comparison.has_severe_loss() {
                let regressions = comparison.regressions;
                self.complete(finalist, Offer { regressions, ..offer });
            }
        }
    }

    /// Accepts an offer, after a whole check of its text if that can add a doubt or a rule of a client.
    fn complete(&mut self, finalist: Finalist, offer: Offer) {
        let scenario = super::read(&offer.text);
        if let Some(scenario) = scenario.filter(|own| offer.may_have_doubts() || DesignCheck::may_assume_client(own)) {
            let options = CheckOptions::crashes(&super::faults(&scenario));
            let whole = DesignCheck::of(&offer.text, &scenario, options, LIMITS);
            self.running = Some((CheckSubject::Offer(finalist, Box::new(offer)), whole));
        } else if let Some(findings) = &mut self.findings {
            findings.accept(&finalist, offer);
        }
    }

    fn conclude(&mut self, trial: CheckSubject, check: &DesignCheck) {
        match (trial, &mut self.findings) {
            (CheckSubject::Original(original), _) => {
                self.findings = original.swept(check).map(Findings::new);
                self.is_cut = self.findings.is_none();
            }
            (CheckSubject::Baseline, _) if check.state() == CheckState::TooLarge => self.findings = None,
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
                match findings.judge(&finalist, &candidate, check) {
                    // A sibling has other steps and promises, and so has the text with a new receiver.
                    Some(offer)
                        if candidate.proposal.names().is_empty() || candidate.proposal.has(EditRole::Receiver) =>
                    {
                        self.complete(finalist, offer)
                    }
                    Some(offer) => {
                        let comparison = SideBySide::new([&findings.original.candidate, &candidate]);
                        self.comparing = Some((finalist, offer, comparison));
                    }
                    None => {}
                }
            }
            (CheckSubject::Offer(finalist, offer), Some(findings)) => {
                return findings.accept(
                    &finalist,
                    Offer {
                        doubts: if offer.may_have_doubts() {
                            check.doubts()
                        } else {
                            Vec::new()
                        },
                        client_rules: check.result().client_rules,
                        ..*offer
                    },
                );
            }
            (_, None) => {}
        }
        self.is_cut |= check.state() == CheckState::TooLarge;
    }
}
