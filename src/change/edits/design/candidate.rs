//! The original text or an edited one, with what its single runs show.

use super::doubted_places::DoubtedPlaces;
use super::own_faults::OwnRun;
use super::settings::{ChangedSetting, NUMBER};
use super::side_effects::{SideEffects, SlowLock, Writes, called_parties, writes_of};
use crate::base::limits::{REPAIR_CHECK_WORK, REPAIR_EVENTS, REPAIR_SWEEP_EVENTS};
use crate::base::sorting::Inserting;
use crate::base::value::Name;
use crate::change::edits::outbox::lines_for_items;
use crate::change::edits::read;
use crate::change::edits::table::{EDITS, Edit, EditRole, EditTrait};
use crate::engine::simulation::trace::Ended;
use crate::engine::simulation::{self, Trace, World};
use crate::judge::verdict::{self, Verdict};
use crate::language::outline::unshared_lines;
use crate::model::program::design::Design;
use crate::model::program::{FaultKind, FindingKind, Program, Scenario};
use crate::search::{CheckLimits, CheckOptions, DesignCheck, Sampling, SmallCopy};
use std::collections::BTreeSet;
use std::rc::Rc;

pub(crate) const LIMITS: CheckLimits = CheckLimits {
    events_max: REPAIR_EVENTS,
    sweep_events_max: REPAIR_SWEEP_EVENTS,
    work_max: REPAIR_CHECK_WORK,
};

/// For the user's text, if a small copy does the searching. It is swept only once for each offer.
const WHOLE_LIMITS: CheckLimits = CheckLimits {
    sweep_events_max: 5 * REPAIR_SWEEP_EVENTS,
    work_max: 5 * REPAIR_CHECK_WORK,
    ..LIMITS
};

/// An edit after which the run has more events than these limits allow has started a loop. Its sweep would take long, and fail.
const GROWTH_MAX: u32 = 5;
const EVENTS_ADDED_MAX: u32 = 200;

/// A blunt edit counts as this many more lines, so that other cures come first.
const BLUNT_SIZE: usize = 4;

/// An edited version of the original text.
#[derive(Clone)]
pub(crate) struct Proposal {
    pub text: String,
    /// Indices into [`EDITS`], in the order in which they were made.
    pub edits: Vec<usize>,
    /// The text before each of them.
    pub earlier_texts: Vec<Rc<str>>,
    /// Number of changed lines plus number of edits. Smaller proposals are tried first.
    pub size: usize,
    /// The changed number, for a proposal that changes a setting instead of applying named edits.
    pub setting: Option<ChangedSetting>,
    /// It is the textbook form, and is tried before all other texts.
    pub is_textbook_form: bool,
    /// The relays of the original, once an edit has stored a request. A relay that takes it changes with the service that makes it.
    pub relays: Vec<Name>,
}

/// A valid proposal whose faults strike.
pub(crate) struct Candidate {
    /// Always at the size of the user's text.
    pub proposal: Proposal,
    /// If set, all runs are those of this copy of the proposal.
    pub copy: Option<Rc<SmallCopy>>,
    /// Limit of its runs without a crash, and of those of its edits.
    events_max: u32,
    /// Empty unless the original keeps its promises, and the search is for the end of its doubts.
    pub doubts_of_original: DoubtedPlaces,
    pub run: OwnRun,
    /// The verdict without any fault.
    pub undisturbed: Verdict,
    pub side_effects: SideEffects,
    /// The end of the run without faults.
    pub end: World,
    pub ended: Ended,
    pub writes: Writes,
    /// The outside parties that carry out a call under the faults of the text.
    pub called: Vec<u16>,
    /// The parties that are now called within a transaction, and were not in the original.
    pub parties_in_transaction: BTreeSet<Name>,
    /// Slow work that is now done with locks.
    pub slow_lock: Option<SlowLock>,
}

impl Proposal {
    pub fn edited(&self, original: &Candidate, edit: usize, text: String) -> Proposal {
        let lines = |text| str::lines(text).collect::<Vec<_>>();
        let (removed, added) = unshared_lines(&lines(&original.proposal.text), &lines(&text));
        let edits = [&*self.edits, &[edit]].concat();
        let blunt = edits
            .iter()
            .filter(|index| EDITS[**index].has_trait(EditTrait::Blunt))
            .count();
        // A transaction for each row comes before one for the whole loop.
        let spans_loop = EDITS[edit].has_trait(EditTrait::WidensTransaction)
            && read(&text).is_some_and(|edited| {
                Design::of(&edited).shares_more_transactions_than(&Design::of(&original.run.scenario))
            });
        let new_lines = added
            .len()
            .saturating_sub(lines_for_items(&text).saturating_sub(lines_for_items(&original.proposal.text)));
        Proposal {
            size: removed.len().max(new_lines) + edits.len() + blunt * BLUNT_SIZE + usize::from(spans_loop),
            edits,
            earlier_texts: [&*self.earlier_texts, &[self.text.as_str().into()]].concat(),
            text,
            relays: match EDITS[edit].has_trait(EditTrait::AddsRelay) {
                true => Design::of(&original.run.scenario).relays().collect(),
                false => self.relays.clone(),
            },
            setting: None,
            is_textbook_form: false,
        }
    }

    /// The names of its edits, each once, in the order of the table.
    pub fn names(&self) -> Vec<&'static str> {
        let used = (0..EDITS.len()).filter(|index| self.edits.contains(index));
        let setting = self.setting.iter().map(|_| NUMBER);
        used.map(|index| EDITS[index].name).chain(setting).collect()
    }

    /// The rows of its edits.
    pub fn rows(&self) -> impl Iterator<Item = &'static Edit> {
        self.edits.iter().map(|index| &EDITS[*index])
    }

    pub fn has_trait(&self, sought: EditTrait) -> bool {
        self.rows().any(|edit| edit.has_trait(sought))
    }

    /// True if it makes one named edit, at one place or more, and that has this trait.
    pub fn is_only(&self, sought: EditTrait) -> bool {
        self.names().len() == 1 && self.has_trait(sought)
    }

    /// True if a lock is the whole change, apart from features of other systems.
    pub fn only_locks(&self) -> bool {
        let mut internal = self.rows().filter(|edit| edit.role == EditRole::Own);
        self.has_trait(EditTrait::LocksRows) && internal.all(|edit| edit.has_trait(EditTrait::LocksRows))
    }

    /// True if one of its edits is a known cure for this kind of failure.
    pub fn cures(&self, kind: FindingKind) -> bool {
        self.rows().any(|edit| edit.cures.contains(&kind))
    }

    /// True if it only lets the design outlast a failure.
    pub fn is_limit(&self) -> bool {
        self.setting.is_some() || self.has_trait(EditTrait::RaisesLimit)
    }

    pub fn has(&self, role: EditRole) -> bool {
        self.rows().any(|edit| edit.role == role)
    }

    /// True if it changes only the user's system: no assumption and no accepted loss.
    pub fn is_internal(&self) -> bool {
        self.rows().all(|edit| edit.role == EditRole::Own)
    }
}

impl Candidate {
    /// The text as it is written.
    pub fn original(text: &str, scenario: Rc<Scenario>) -> Candidate {
        Candidate::original_within(text, scenario, REPAIR_EVENTS)
    }

    pub fn original_within(text: &str, scenario: Rc<Scenario>, events_max: u32) -> Candidate {
        let proposal = Proposal {
            text: text.to_owned(),
            edits: Vec::new(),
            earlier_texts: Vec::new(),
            size: 0,
            relays: Vec::new(),
            setting: None,
            is_textbook_form: false,
        };
        let trace = simulation::run(&scenario.program, &[], events_max);
        Candidate::new(proposal, OwnRun::of(text.to_owned(), scenario), &trace, events_max)
    }

    /// The original in a small copy. `None` if that is no smaller, or has another result with its own faults or without any.
    pub fn in_copy(&self, copy: &SmallCopy) -> Option<Candidate> {
        let text = Some(copy.of(&self.proposal.text)).filter(|text| *text != self.proposal.text)?;
        let scenario = read(&text)?;
        let run = OwnRun::of(text, scenario);
        if run.assessment.verdict != self.run.assessment.verdict || run.missed() != self.run.missed() {
            return None;
        }
        let trace = simulation::run(&run.scenario.program, &[], REPAIR_EVENTS);
        let mut candidate = Candidate::new(self.proposal.clone(), run, &trace, REPAIR_EVENTS);
        candidate.copy = Some(Rc::new(copy.clone()));
        candidate.doubts_of_original.clone_from(&self.doubts_of_original);
        (candidate.undisturbed == self.undisturbed).then_some(candidate)
    }

    /// An edited text with the inputs and instances that this one runs with.
    pub fn at_same_size(&self, text: &str) -> String {
        self.copy.as_ref().map_or_else(|| text.to_owned(), |copy| copy.of(text))
    }

    /// Runs the text of a proposal. `None` if it is endless, or if its faults no longer strike.
    pub fn edited(proposal: Proposal, text: String, scenario: Rc<Scenario>, original: &Candidate) -> Option<Candidate> {
        let trace = simulation::run(&scenario.program, &[], original.events_max);
        if trace.ended == Ended::Bound {
            return None;
        }

        let run = OwnRun::of(text, scenario).with_faults_placed(&trace)?;
        // No edit follows a number, so one that leaves the failure as it is needs no sweep.
        let failure = original.run.assessment.verdict.kind();
        let is_in_vain = proposal.setting.is_some() && failure.is_some() && run.assessment.verdict.kind() == failure;
        if is_in_vain || run.events > EVENTS_ADDED_MAX + original.run.events * GROWTH_MAX {
            return None;
        }

        let mut candidate = Candidate::new(proposal, run.with_telling_crash(&trace), &trace, original.events_max);
        candidate.copy.clone_from(&original.copy);
        candidate.doubts_of_original.clone_from(&original.doubts_of_original);
        let (before, now) = (&original.side_effects, &candidate.side_effects);
        let spanned = now.spanned.iter().filter(|party| !before.spanned.contains(party));
        candidate.parties_in_transaction = spanned.cloned().inserted();
        let held_before = before.slow_lock.as_ref().map_or(0, |lock| lock.time);
        candidate.slow_lock = now.slow_lock.clone().filter(|lock| lock.time > held_before);
        Some(candidate)
    }

    pub fn program(&self) -> &Program {
        &self.run.scenario.program
    }

    fn new(proposal: Proposal, run: OwnRun, undisturbed: &Trace, events_max: u32) -> Candidate {
        let assessment = verdict::assess(&run.scenario, &[], &undisturbed.last, undisturbed.ended);
        let disturbed = Some(run.scenario.bare_faults()).filter(|faults| !faults.is_empty());
        let disturbed = disturbed.map(|faults| simulation::run(&run.scenario.program, &faults, events_max));
        Candidate {
            side_effects: SideEffects::of(&Vec::from_iter([undisturbed].into_iter().chain(&disturbed))),
            end: undisturbed.last.clone(),
            ended: undisturbed.ended,
            writes: writes_of(undisturbed),
            called: disturbed.as_ref().map_or_else(Vec::new, called_parties),
            parties_in_transaction: BTreeSet::new(),
            slow_lock: None,
            copy: None,
            doubts_of_original: DoubtedPlaces::default(),
            events_max,
            undisturbed: assessment.verdict,
            proposal,
            run,
        }
    }

    pub fn counts_doubts(&self) -> bool {
        !self.doubts_of_original.is_empty()
    }

    pub fn has_fault(&self, kind: FaultKind) -> bool {
        self.run.scenario.faults.iter().any(|line| line.fault.kind() == kind)
    }

    /// True if it holds locks during a call or other slow work, where the original did not.
    pub fn holds_locks_longer(&self) -> bool {
        !self.parties_in_transaction.is_empty() || self.slow_lock.is_some()
    }

    /// A check of every crash point, not yet begun.
    pub fn check(&self) -> DesignCheck {
        DesignCheck::with_options(&self.run.scenario, self.options(), LIMITS).with_sampled_variants()
    }

    /// The same for a text that is too large to search in.
    pub fn whole_check(&self) -> DesignCheck {
        let limits = CheckLimits {
            events_max: self.events_max,
            ..WHOLE_LIMITS
        };
        DesignCheck::with_options(&self.run.scenario, self.options(), limits)
    }

    /// The same for a sample of them, if the run is long.
    pub fn estimate(&self) -> DesignCheck {
        let options = CheckOptions {
            sampling: Some(Sampling::Rounds),
            ..self.options()
        };
        DesignCheck::with_options(&self.run.scenario, options, LIMITS)
    }

    /// The check that also finds its doubts, if they count.
    pub fn check_with_doubts(&self) -> Option<DesignCheck> {
        self.counts_doubts()
            .then(|| DesignCheck::of(&self.run.text, &self.run.scenario, self.options(), LIMITS))
    }

    fn options(&self) -> CheckOptions {
        CheckOptions::with_own_run(&self.run.scenario.bare_faults())
    }
}
