//! The *shortlist*: the designs that wait for the thorough check, for each slot in the list of offers. The first that passes takes its slot.

use super::choices::{has_unlikely_key, other_flaws};
use super::choices::{
    is_bundle, is_choice, is_partial_choice, partial_choices, promise_without_cure, weaker_promises, whole_choices,
};
use super::preferences::{AMONG_PARTIAL_FIXES, AMONG_REPAIRS, best_first};
use super::progress::{answers_shown_failure, is_progress};
use super::vetoes;
use crate::catalog::scenarios::{self, Preset};
use crate::change::edits::design::candidate::{Candidate, Proposal};
use crate::change::edits::design::swept::Swept;
use crate::change::edits::offer::service_cure::spans_services;
use crate::change::edits::read;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::table::{EditRole, EditTrait, Weaker, weakened};
use crate::model::program::{Fingerprint, Scenario};
use crate::search::DesignCheck;
use std::rc::Rc;

/// Limit of designs per slot. Many candidates for a choice fail late: the weaker promise reveals a finding that a worse one hid.
const TRIES_MAX: usize = 24;

/// Limit of preset variants that are considered as other designs.
const OTHER_DESIGNS_MAX: usize = 12;

/// A position in the list of offers. It takes one offer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OfferSlot {
    /// A repair that changes only what the user controls.
    InternalRepair,
    /// A repair in the user's system that only changes a number, or holds locks during slow work.
    LesserRepair,
    /// A repair that declares a feature of another system.
    AssumingRepair,
    PartialFix,
    /// With the one promise that it weakens.
    PartialChoice(Weaker, usize),
    Choice(Weaker),
    OtherDesign,
}

impl OfferSlot {
    /// The weaker promise of a choice.
    pub fn weaker(self) -> Option<Weaker> {
        match self {
            OfferSlot::Choice(weaker) | OfferSlot::PartialChoice(weaker, _) => Some(weaker),
            _ => None,
        }
    }

    /// True if its offer may leave other failures.
    pub fn is_partial(self) -> bool {
        matches!(self, OfferSlot::PartialFix | OfferSlot::PartialChoice(..))
    }

    /// The promises that a choice weakens.
    pub fn weakened_promises(self, design: &Swept) -> Vec<usize> {
        match self {
            OfferSlot::PartialChoice(_, promise) => vec![promise],
            _ => design.broken.iter().copied().collect(),
        }
    }

    /// The proposal as it is offered: a choice has weaker promises.
    pub fn offered(self, design: &Swept) -> Proposal {
        let mut proposal = design.proposal().clone();
        if let Some(weaker) = self.weaker() {
            let promises = self.weakened_promises(design);
            proposal.text = weakened(&Editable::new(&proposal.text, &design.written()), &promises, weaker);
        }
        proposal
    }

    /// True if the crash points of a design qualify it for this slot.
    pub fn takes(self, original: &Swept, design: &Swept) -> bool {
        match self {
            OfferSlot::PartialFix => is_progress(original, design),
            OfferSlot::PartialChoice(weaker, promise) => is_partial_choice(original, design, (weaker, promise)),
            OfferSlot::Choice(weaker) => is_choice(design, weaker),
            _ => design.holds(),
        }
    }
}

pub(crate) enum Shortlisted {
    Edited(OfferSlot, Rc<Swept>),
    OtherDesign(&'static Preset),
}

impl Shortlisted {
    pub fn slot(&self) -> OfferSlot {
        match self {
            Shortlisted::Edited(slot, _) => *slot,
            Shortlisted::OtherDesign(_) => OfferSlot::OtherDesign,
        }
    }

    pub fn design(&self) -> Option<&Rc<Swept>> {
        match self {
            Shortlisted::Edited(_, design) => Some(design),
            Shortlisted::OtherDesign(_) => None,
        }
    }

    /// The names of its edits, or that of its choice.
    pub fn names(&self) -> Vec<&'static str> {
        match self {
            Shortlisted::Edited(slot, _) if let Some(weaker) = slot.weaker() => vec![weaker.name()],
            Shortlisted::Edited(_, design) => design.proposal().names(),
            Shortlisted::OtherDesign(_) => Vec::new(),
        }
    }

    /// The text that would be offered, and its check.
    pub fn start(&self, original: &Swept) -> Option<(Candidate, DesignCheck)> {
        let (slot, design) = match self {
            Shortlisted::Edited(slot, design) => (slot, design),
            Shortlisted::OtherDesign(preset) => {
                let scenario = read(preset.text)
                    .filter(|scenario| Fingerprint::of(scenario) != Fingerprint::of(original.scenario()))?;
                let other = Candidate::original(preset.text, scenario);
                let check = other.check().with_assumptions();
                return Some((other, check));
            }
        };
        let candidate = vetoes::admitted(slot.offered(design), &original.candidate)?;
        if is_known_to_hold(original, design) {
            let check = candidate.check().with_faults_tried_once();
            return Some((candidate, check.with_other_faults().with_assumptions()));
        }
        let check = candidate
            .check()
            .with_variations(&candidate.run.text, &original.candidate.run.text);
        let check = match design.is_no_known_cure(original) {
            true => check.with_moved_faults(),
            false => check,
        };
        Some((candidate, check.with_other_faults().with_assumptions()))
    }
}

/// Returns the shortlist of all slots except `InternalRepair`, the best of each slot first. If `repair` is given, it has only partial fixes towards it.
pub(crate) fn all(original: &Rc<Swept>, tried: &[Rc<Swept>], repair: Option<&[&str]>) -> Vec<Shortlisted> {
    let (keyed, others): (Vec<_>, Vec<_>) = tried
        .iter()
        .cloned()
        .partition(|design| has_unlikely_key(original, design));
    let mut shortlist = Vec::new();
    let mut add = |slot: OfferSlot, mut designs: Vec<&Rc<Swept>>| {
        designs.retain(|design| is_worth_its_price(slot, design, original, tried));
        let best = designs.into_iter().take(TRIES_MAX);
        shortlist.extend(best.map(|design| Shortlisted::Edited(slot, Rc::clone(design))));
    };
    if repair.is_some() {
        add(OfferSlot::PartialFix, partial_fixes(original, &others, repair));
        return shortlist;
    }

    add(OfferSlot::AssumingRepair, repairs(original, &others, is_assuming));
    add(OfferSlot::LesserRepair, repairs(original, &others, is_lesser));
    add(OfferSlot::PartialFix, partial_fixes(original, &others, None));
    // A design that keeps its promises needs no weaker one, and another design may have the same doubt.
    let keeps_promises = original.candidate.counts_doubts();
    if !keeps_promises {
        for (slot, designs) in choices(original, &others) {
            add(slot, designs);
        }
    }
    add(OfferSlot::AssumingRepair, repairs(original, &keyed, is_assuming));
    add(OfferSlot::PartialFix, partial_fixes(original, &keyed, None));
    if !keeps_promises {
        shortlist.extend(other_designs(original).into_iter().map(Shortlisted::OtherDesign));
    }
    shortlist
}

/// The designs for each slot of a choice, the partial choices first.
fn choices<'t>(original: &'t Rc<Swept>, tried: &'t [Rc<Swept>]) -> Vec<(OfferSlot, Vec<&'t Rc<Swept>>)> {
    let (mut partial, mut whole) = (Vec::new(), Vec::new());
    for weaker in weaker_promises(original) {
        let designs = whole_choices(original, tried, weaker);
        if let Some(promise) = promise_without_cure(original)
            && designs.first().is_none_or(|best| is_bundle(original, best))
        {
            let slot = OfferSlot::PartialChoice(weaker, promise);
            partial.push((slot, partial_choices(original, tried, (weaker, promise))));
        }
        whole.push((OfferSlot::Choice(weaker), designs));
    }
    [partial, whole].concat()
}

/// True for the textbook form of a design that fails only by a crash. Other timings and items are then left to the whole check of the
/// offer, as `crashpoint check` makes it. A flaw that needs no crash could be hidden by the delay of a new relay.
pub(super) fn is_known_to_hold(original: &Swept, design: &Swept) -> bool {
    design.proposal().is_textbook_form && !original.fails_without_crash() && !original.candidate.counts_doubts()
}

/// The textbook form is offered if it holds, or leaves only choices and one other flaw.
pub(crate) fn slot_of_textbook_form(original: &Swept, design: &Swept) -> Option<OfferSlot> {
    // The delay of a relay, or a key, can hide a flaw that needs no fault. The search weighs that edit by edit.
    if design.candidate.undisturbed.kind() != original.candidate.undisturbed.kind() {
        return None;
    }
    match design.holds() {
        true if design.proposal().is_internal() => Some(OfferSlot::InternalRepair),
        true => Some(OfferSlot::AssumingRepair),
        false => (other_flaws(design) <= 1 && is_progress(original, design)).then_some(OfferSlot::PartialFix),
    }
}

/// The part of a shortlist that may be listed before all edits were tried: its plain answers to the failure on show.
///
/// It ends at the first that has a price. Only the whole search can weigh that, and a plainer one behind it may only hide the failure.
pub(crate) fn for_shown_failure(original: &Swept, mut shortlist: Vec<Shortlisted>) -> Vec<Shortlisted> {
    shortlist.retain(|shortlisted| match shortlisted {
        Shortlisted::Edited(slot, _) if slot.weaker().is_some() => promise_without_cure(original).is_some(),
        Shortlisted::Edited(_, design) => {
            !design.proposal().has_trait(EditTrait::NeedsRareBroker) && !has_unlikely_key(original, design)
        }
        Shortlisted::OtherDesign(_) => false,
    });
    let is_plain = |shortlisted: &Shortlisted| shortlisted.design().is_some_and(|design| !is_costly(design));
    shortlist.into_iter().take_while(is_plain).collect()
}

/// True for a fix that has no price, and adds no failure that a further edit would have to mend.
pub(crate) fn is_plain_cure(original: &Swept, design: &Swept) -> bool {
    !is_costly(design) && is_progress(original, design) && design.failures().is_subset(&original.failures())
}

fn is_costly(design: &Swept) -> bool {
    design.candidate.holds_locks_longer()
        || design.proposal().has_trait(EditTrait::NeedsRareBroker)
        || design.proposal().has_trait(EditTrait::Blunt)
}

/// A transaction over a call or other slow work is worth its price only as a complete cure, or if the lock is the cure.
fn is_worth_its_price(slot: OfferSlot, design: &Swept, original: &Swept, tried: &[Rc<Swept>]) -> bool {
    let breaks_plain_run =
        design.candidate.undisturbed.kind().is_some() && original.candidate.undisturbed.kind().is_none();
    match slot {
        _ if breaks_plain_run || only_hides(original, design.proposal(), tried) => false,
        _ if !design.candidate.holds_locks_longer() => true,
        OfferSlot::LesserRepair => true,
        // A crash during the call would roll back the mark on which "at most one" relies.
        _ if slot.weaker() == Some(Weaker::AtMostOne) => false,
        _ => design.proposal().only_locks(),
    }
}

fn repairs<'t>(original: &Swept, tried: &'t [Rc<Swept>], is_of_slot: fn(&Swept) -> bool) -> Vec<&'t Rc<Swept>> {
    let repairs = tried.iter().filter(|design| design.holds() && is_of_slot(design));
    best_first(AMONG_REPAIRS, original, repairs.collect())
}

fn is_assuming(design: &Swept) -> bool {
    design.proposal().has(EditRole::Assumption) && !design.proposal().has(EditRole::AtMostOnce)
}

fn is_lesser(design: &Swept) -> bool {
    design.proposal().is_internal() && (design.proposal().setting.is_some() || design.candidate.holds_locks_longer())
}

/// True if a failure that needs no fault would stay, and only be absorbed by a key or by further attempts.
pub(crate) fn only_hides(original: &Swept, proposal: &Proposal, tried: &[Rc<Swept>]) -> bool {
    let absorbs = |edited: &Proposal| edited.has_trait(EditTrait::Absorbs);
    let is_cure = |part: &Rc<Swept>| {
        let is_part = part
            .proposal()
            .names()
            .iter()
            .all(|name| proposal.names().contains(name));
        is_part
            && part.proposal().is_internal()
            && !absorbs(part.proposal())
            && part.candidate.undisturbed.kind() != original.candidate.undisturbed.kind()
    };
    original.candidate.undisturbed.kind().is_some() && absorbs(proposal) && !tried.iter().any(is_cure)
}

fn partial_fixes<'t>(original: &Swept, tried: &'t [Rc<Swept>], repair: Option<&[&str]>) -> Vec<&'t Rc<Swept>> {
    let is_part = |design: &Swept| match repair {
        Some(repair) => is_step_towards(repair, original, design),
        None => may_be_partial_fix(design),
    };
    let fixes = tried
        .iter()
        .filter(|design| is_part(design) && is_progress(original, design));
    best_first(AMONG_PARTIAL_FIXES, original, fixes.collect())
}

fn is_step_towards(repair: &[&str], original: &Swept, design: &Swept) -> bool {
    let names = design.proposal().names();
    let is_part = names.len() < repair.len() && names.iter().all(|name| repair.contains(name));
    is_part
        && !design.holds()
        && design.worst() > original.worst()
        && answers_shown_failure(&original.candidate, &design.candidate)
}

fn may_be_partial_fix(design: &Swept) -> bool {
    let proposal = design.proposal();
    // Few brokers drop copies, and the choice "perhaps never" has its own slot.
    if proposal.has_trait(EditTrait::NeedsRareBroker) || proposal.has(EditRole::AtMostOnce) {
        return false;
    }
    // A relay sends later, and so can put a race in another service out of reach without ending it.
    if proposal.names().len() > 1 && proposal.has_trait(EditTrait::AddsRelay) && spans_services(proposal) {
        return false;
    }
    // A higher limit must save at least one crash point.
    if proposal.is_limit() && design.count.holding == 0 {
        return false;
    }
    let is_repair_of_other_slot = design.holds() && (is_assuming(design) || is_lesser(design));
    !is_repair_of_other_slot
}

/// Beside a repair that relies on another system, a partial fix is for those who cannot rely on it.
pub(crate) fn is_useful_beside_repair(original: &Swept, design: &Swept) -> bool {
    !design.proposal().has(EditRole::Assumption) && answers_shown_failure(&original.candidate, &design.candidate)
}

/// The variants of a text that are known to hold at every crash point, those with the same task first.
fn other_designs(original: &Swept) -> Vec<&'static Preset> {
    let numbers = scenarios::design_numbers();
    let holds = |preset: &&Preset| {
        numbers
            .get(preset.id)
            .is_some_and(|count| count.points > 0 && count.holding == count.points)
    };
    let variants_of =
        |scenario: &Scenario| Vec::from_iter(scenario.variants.iter().filter_map(|id| scenarios::find(id)));
    let mut variants = variants_of(original.scenario());
    // The same design with another crash names only the story that it varies.
    if let [story] = variants[..]
        && !holds(&story)
    {
        variants = read(story.text).map_or_else(Vec::new, |story| variants_of(&story));
    }
    let is_comparable =
        |preset: &&Preset| read(preset.text).is_some_and(|scenario| has_same_task(original.scenario(), &scenario));
    let (mut comparable, others): (Vec<_>, Vec<_>) = variants
        .into_iter()
        .filter(holds)
        .take(OTHER_DESIGNS_MAX)
        .partition(is_comparable);
    comparable.extend(others);
    comparable
}

/// False for another design that holds because it lacks a party: without a bank nothing is paid twice.
pub(crate) fn has_same_task(original: &Scenario, other: &Scenario) -> bool {
    let (original, other) = (&original.program, &other.program);
    other.outsides.len() >= original.outsides.len() && (original.databases.is_empty() || !other.databases.is_empty())
}
