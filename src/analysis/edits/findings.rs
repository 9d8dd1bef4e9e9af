//! The results of a search so far: the designs that were tried, and the offers among them.

use super::candidate::{Candidate, Proposal, Swept};
use super::edited_services::EditedServices;
use super::exploration::{Exploration, is_promising};
use super::finalists::{self, Finalist, OfferSlot};
use super::inbox_lines::stored_field;
use super::judgement::Baseline;
use super::keys::takes_no_key;
use super::message_ids::is_message_id;
use super::offer::{Caveat, Offer, OfferKind};
use super::rank::{OfferRank, rank};
use super::table::{EditRole, REPEATING, Weaker};
use super::{LineChange, caveats, facts, judgement, progress, vetoes};
use crate::analysis::search::{Assumption, CheckState, CrashOutcomes, DesignCheck, PointCount};
use crate::base::sorting::SharedSort;
use crate::base::value::Name;
use crate::model::program::FindingKind::{Duplicate, OutOfOrder, WrongValue};
use crate::model::program::{EffectCount, Outside, Program, Promise, PromiseKind, Request, Service};
use std::rc::Rc;

pub(super) struct Findings {
    pub original: Rc<Swept>,
    /// `None` until the first finalist needs it.
    pub baseline: Option<Baseline>,
    /// `None` after the exploration has ended.
    pub exploration: Option<Exploration>,
    tried: Vec<Rc<Swept>>,
    /// The names of all edits that were tried, also in texts that were dropped at once.
    pub tried_edits: Vec<&'static str>,
    /// Designs that wait for the thorough check, in order.
    pub finalists: Vec<Finalist>,
    pub offers: Vec<Offer>,
    /// The first offers, which keep their places whatever the search still finds.
    pub settled: usize,
    pub party_of_choice: Option<Name>,
}

impl Findings {
    pub fn new(original: Rc<Swept>) -> Findings {
        let kinds = original.kinds_to_cure();
        let mut exploration = Exploration::default();
        exploration.extend(&original, &original, &kinds);
        Findings {
            original,
            baseline: None,
            exploration: (!kinds.is_empty()).then_some(exploration),
            tried: Vec::new(),
            tried_edits: Vec::new(),
            finalists: Vec::new(),
            offers: Vec::new(),
            settled: 0,
            party_of_choice: None,
        }
    }

    /// True if nothing is left to try.
    pub fn is_complete(&self) -> bool {
        self.exploration.is_none() && self.finalists.is_empty()
    }

    pub fn note_tried_edits(&mut self, proposal: &Proposal) {
        for name in proposal.names() {
            if !self.tried_edits.contains(&name) {
                self.tried_edits.push(name);
            }
        }
    }

    /// A check that was cut ends the search, since no finalist can be judged without it.
    pub fn set_baseline(&mut self, check: &DesignCheck) {
        if check.state() == CheckState::TooLarge {
            self.exploration = None;
            self.finalists.clear();
            return;
        }
        self.baseline = Some(Baseline::of(&self.original, check));
    }

    /// Makes a design the next finalist, if its exact count still qualifies it.
    pub fn add_recounted(&mut self, slot: OfferSlot, candidate: Candidate, check: &DesignCheck) {
        let Some(design) = candidate.swept(check) else { return };
        if slot.takes(&self.original, &design) {
            self.finalists.insert(0, Finalist::Edited(slot, Rc::new(design)));
        }
    }

    /// Records the result of a proposal. An `OwnRepair` ends the exploration, so a candidate for it becomes a finalist at once.
    pub fn add(&mut self, candidate: Candidate, check: &DesignCheck) {
        if check.state() == CheckState::Endless {
            return;
        }
        let (Some(design), Some(exploration)) = (candidate.swept(check).map(Rc::new), &mut self.exploration) else {
            return;
        };
        let is_plain = design.proposal().setting.is_none() && !design.candidate.holds_locks_longer();
        if design.holds()
            && design.proposal().is_own()
            && is_plain
            && !finalists::only_hides(&self.original, design.proposal(), &self.tried)
        {
            self.finalists
                .push(Finalist::Edited(OfferSlot::OwnRepair, Rc::clone(&design)));
        }
        let is_worse_without_faults = design.candidate.undisturbed < self.original.candidate.undisturbed;
        if is_promising(&design, &self.original, &self.tried) && !is_worse_without_faults {
            exploration.extend(&self.original, &design, &design.kinds_to_cure());
        }
        self.tried.push(design);
    }

    pub fn end_exploration(&mut self) {
        self.exploration = None;
        self.finalists = finalists::all(
            &self.original,
            &self.tried,
            self.offers
                .iter()
                .find(|offer| offer.kind == OfferKind::Repair)
                .map(|repair| &*repair.edits),
        );
    }

    /// Returns the offer of a finalist that qualifies. It still lacks its doubts.
    pub fn judge(&mut self, finalist: &Finalist, offered: &Candidate, check: &DesignCheck) -> Option<Offer> {
        let offer = self.offer(finalist, offered, check);
        if let (None, Finalist::Edited(_, design), Some(exploration)) = (&offer, finalist, &mut self.exploration) {
            exploration.extend(&self.original, design, &judgement::kinds_in_variations(check));
        }
        offer
    }

    /// Adds an offer with its doubts. A repair is only a partial fix if a run shows a doubt, and the search goes on from it.
    pub fn accept(&mut self, finalist: &Finalist, mut offer: Offer) {
        let place = finalist.place();
        // The choice "perhaps never" pays with a loss for "never twice", so a mere race must not repeat the work.
        if place == OfferSlot::Choice(Weaker::AtMostOne)
            && offer.doubts.iter().any(|doubt| doubt.breaks_promise_by_race())
        {
            return;
        }

        let is_doubtful = offer.kind == OfferKind::Repair && offer.doubts.iter().any(|doubt| doubt.text.is_some());
        if let Finalist::Edited(_, design) = finalist {
            if matches!(place, OfferSlot::Choice(_)) {
                self.party_of_choice = finalists::party_of_choice(design);
            }
            if let Some(exploration) = self.exploration.as_mut().filter(|_| is_doubtful) {
                exploration.extend(&self.original, design, &[Duplicate, WrongValue, OutOfOrder]);
            }
        }
        if is_doubtful {
            offer.kind = OfferKind::Step;
        }
        if offer.kind == OfferKind::Repair {
            // It replaces a partial fix of the same name.
            let mut open = self.offers.split_off(self.settled);
            open.retain(|known| known.kind != OfferKind::Step || known.edits != offer.edits);
            self.offers.append(&mut open);
        }
        let is_extension = |known: &Offer| known.edits.iter().all(|edit| offer.edits.contains(edit));
        let is_needless =
            |known: &Offer| known.kind == OfferKind::Step && known.holds() && (is_doubtful || is_extension(known));
        // A smaller copy may have given it already.
        let is_known = self.offers.iter().any(|known| known.text == offer.text);
        if !is_known && (offer.kind != OfferKind::Step || !self.offers.iter().any(is_needless)) {
            self.offers.push(offer);
        }
        let is_choice_first = self.party_of_choice.as_deref().is_some_and(takes_no_key);
        let program = &self.original.scenario().program;
        self.offers[self.settled..].sort_shared_by_key(|offer| rank(offer, program, is_choice_first));
        self.finalists.retain(|other| other.place() != place);
        if place == OfferSlot::OwnRepair && !is_doubtful {
            self.end_exploration();
        }
    }

    /// Settles the offers that no waiting finalist can outrank. None may be under examination.
    pub fn settle(&mut self) {
        if self.exploration.is_some() {
            return;
        }
        let is_choice_first = self.party_of_choice.as_deref().map(takes_no_key);
        let waiting = self
            .finalists
            .iter()
            .map(|finalist| OfferRank::best_of(finalist.place(), is_choice_first));
        let best_to_come = waiting.min();
        for offer in &self.offers[self.settled..] {
            let rank = rank(offer, &self.original.scenario().program, is_choice_first == Some(true));
            if best_to_come.is_some_and(|best| best < rank) {
                break;
            }
            self.settled += 1;
        }
    }

    /// The waiting finalist that will be the first offer, unless its thorough check finds something.
    pub fn favourite(&self) -> Option<(OfferSlot, &Rc<Swept>)> {
        let (slot, design) = self.finalists.iter().find_map(|finalist| match finalist {
            Finalist::Edited(slot @ (OfferSlot::OwnRepair | OfferSlot::AssumingRepair), design) => {
                Some((*slot, design))
            }
            _ => None,
        })?;
        let may_rank_lower =
            design.candidate.holds_locks_longer() || design.proposal().names().contains(&"deduplication");
        let is_unlikely = design.is_no_known_cure(&self.original)
            || vetoes::forbids_offer(self.original.scenario(), design.scenario(), false);
        (!may_rank_lower && !is_unlikely).then_some((slot, design))
    }

    /// The offer of the favourite, without the caveats that only its thorough check can find.
    pub fn favourite_offer(&self, design: &Swept) -> Offer {
        let mut offer = Offer {
            kind: OfferKind::Repair,
            services: EditedServices::of(design.proposal()),
            ..self.bare_offer(&design.candidate, design.count, design.outcomes.clone())
        };
        self.add_declared_features(&mut offer, &design.candidate);
        offer
    }

    fn bare_offer(&self, offered: &Candidate, after: PointCount, outcomes: CrashOutcomes) -> Offer {
        Offer {
            kind: OfferKind::Sibling,
            edits: offered.proposal.names(),
            text: offered.run.text.clone(),
            sibling: None,
            before: self.original.count,
            after,
            outcomes,
            assumptions: Vec::new(),
            remaining: Vec::new(),
            difference: Vec::new(),
            setting: offered.proposal.setting.clone(),
            services: EditedServices::default(),
            slow_lock: None,
            borrowed_id: None,
            relayed_call: None,
            shares_transaction: false,
            may_repeat: false,
            regressions: Vec::new(),
            doubts: Vec::new(),
            client_rules: Vec::new(),
        }
    }

    /// The faults of the text can hide that a feature is needed, so one that an edit declares is always named.
    fn add_declared_features(&self, offer: &mut Offer, offered: &Candidate) {
        let before = Assumption::all(self.original.candidate.program());
        for feature in Assumption::all(offered.program()) {
            if !before.contains(&feature) && !offer.assumptions.contains(&feature) {
                offer.assumptions.push(feature);
            }
        }
    }

    /// The offer of a finalist, if it qualifies.
    fn offer(&self, finalist: &Finalist, offered: &Candidate, check: &DesignCheck) -> Option<Offer> {
        let offer = Offer {
            assumptions: check.assumptions(),
            ..self.bare_offer(offered, check.count()?, check.outcomes())
        };
        match finalist {
            Finalist::Sibling(preset) => {
                (holds(offered, check) && self.needs_sibling(offered, &offer)).then_some(Offer {
                    sibling: Some(preset),
                    ..offer
                })
            }
            Finalist::Edited(place, design) => {
                let qualifies = self.qualifies(*place, design, offered, check);
                qualifies.then(|| self.of_edits(offer, *place, design, offered, check))
            }
        }
    }

    /// True if no offered edit holds, or each needs an assumption while the sibling solves the same task without one.
    fn needs_sibling(&self, sibling: &Candidate, offer: &Offer) -> bool {
        let is_better =
            offer.assumptions.is_empty() && finalists::has_same_task(self.original.scenario(), &sibling.run.scenario);
        let holds = |other: &&Offer| other.kind != OfferKind::Choice && other.setting.is_none() && other.holds();
        self.offers
            .iter()
            .filter(holds)
            .all(|other| is_better && !other.assumptions.is_empty())
    }

    fn qualifies(&self, place: OfferSlot, design: &Swept, offered: &Candidate, check: &DesignCheck) -> bool {
        let is_partial = place == OfferSlot::PartialFix && !design.proposal().has(EditRole::Receiver);
        let is_good = match is_partial {
            true => progress::is_progress_in_variations(&self.original, design, check),
            false => holds(offered, check),
        };
        let is_lucky = design.is_no_known_cure(&self.original) && judgement::keeps_failure(&self.original, check);
        // Some outage outlasts any limit, so a changed number may keep the failure. It is offered as a partial fix.
        let is_number = design.proposal().setting.is_some();
        // A queue may get a message twice only if nothing can prevent it.
        let is_at_queue = matches!(place, OfferSlot::Choice(_)) && finalists::party_of_choice(design).is_none();
        // Only the choice "perhaps never" accepts work that the record of a message can outlive.
        let may_skip = place == OfferSlot::Choice(Weaker::AtMostOne);
        let Some(baseline) = &self.baseline else { return false };
        is_good
            && !vetoes::forbids_offer(self.original.scenario(), design.scenario(), may_skip)
            && !(is_at_queue && self.offers.iter().any(|offer| offer.kind == OfferKind::Repair))
            && (is_partial || is_number || !is_lucky)
            && !judgement::adds_harm(&baseline.failures, check, is_partial && !design.worst().is_healthy())
            && (self.is_known_trade(place, design)
                || !judgement::fails_where_original_held(&self.original, &baseline.survived, check))
            && !judgement::only_outlasts_fault(&self.original, offered)
    }

    /// A request before the commit fails without a crash. Behind it, it can be lost, as the offer says.
    fn is_known_trade(&self, place: OfferSlot, design: &Swept) -> bool {
        place == OfferSlot::PartialFix
            && self.original.fails_without_crash()
            && design.proposal().names() == ["send-after-commit"]
    }

    /// True if a loss is the declared price of this finalist.
    pub fn may_lose(&self, finalist: &Finalist) -> bool {
        matches!(finalist, Finalist::Edited(place, design) if self.is_known_trade(*place, design))
            || finalist.place() == OfferSlot::Choice(Weaker::AtMostOne)
    }

    /// Completes the offer of an edited text.
    fn of_edits(
        &self,
        mut offer: Offer,
        place: OfferSlot,
        design: &Swept,
        offered: &Candidate,
        check: &DesignCheck,
    ) -> Offer {
        offer.kind = match place {
            OfferSlot::PartialFix => OfferKind::Step,
            OfferSlot::Choice(weaker) => {
                offer.edits.insert(0, weaker.name());
                OfferKind::Choice
            }
            _ => OfferKind::Repair,
        };
        let failures = self.baseline.as_ref().map_or(&[][..], |own| &own.failures);
        offer.remaining = caveats::all(&self.original, failures, design, check);
        offer.remaining.extend(
            offered
                .parties_in_transaction
                .iter()
                .cloned()
                .map(Caveat::CallInTransaction),
        );
        if design.proposal().setting.is_some() {
            // A limit that outlasts the faults of the check still fails under longer faults.
            offer.kind = OfferKind::Step;
            offer.remaining.insert(0, Caveat::LongerFaults);
            offer.remaining.push(Caveat::NoExactBorder);
        }
        if offer.kind == OfferKind::Choice {
            offer.remaining.insert(0, Caveat::WeakerPromise);
            offer.outcomes = design.outcomes.clone();
        }
        if design.proposal().has(EditRole::Receiver) {
            offer
                .remaining
                .insert(0, Caveat::RepeatsInQueue(self.original.failing.len()));
        }
        self.add_declared_features(&mut offer, offered);
        offer.services = EditedServices::of(design.proposal());
        offer.take_text(offered, &self.original.proposal().text);
        let added = offer.difference.iter().filter(|line| line.change == LineChange::Added);
        let borrowed = added
            .filter_map(|line| stored_field(&line.text))
            .find(|field| !is_message_id(field));
        offer.borrowed_id = borrowed.map(Name::from);
        let allows_repeats = |own: &Promise| {
            matches!(
                own.kind,
                PromiseKind::Each {
                    count: EffectCount::AtLeastOne,
                    ..
                }
            )
        };
        offer.may_repeat = self.original.scenario().promises.iter().any(allows_repeats)
            && offer.edits.iter().any(|edit| REPEATING.contains(edit));
        offer.shares_transaction = facts::shares_transaction(self.original.scenario(), design.scenario());
        offer.relayed_call = called_by_new_service(&self.original.scenario().program, &offered.run.scenario.program);
        offer
    }
}

/// An outside party that only new services call.
fn called_by_new_service(original: &Program, edited: &Program) -> Option<Name> {
    let is_new = |service: &&Service| original.instance(&service.name, 1).is_none();
    let is_relayed = |party: &(u16, &Outside)| {
        let is_call =
            |request: &Request| matches!(request, Request::CallOutside { outside, .. } if *outside == party.0);
        let calls = |service: &&Service| service.requests().any(|(.., request)| is_call(request));
        let mut callers = edited.services.iter().filter(calls).peekable();
        callers.peek().is_some() && callers.all(|service| is_new(&service))
    };
    Some((0..).zip(&edited.outsides).find(is_relayed)?.1.record.name.clone())
}

fn holds(offered: &Candidate, check: &DesignCheck) -> bool {
    check.holds() && offered.run.assessment.verdict.is_healthy()
}
