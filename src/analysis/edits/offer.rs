//! An offer and its texts for the user.

use super::DiffLine;
use super::candidate::Candidate;
use super::edited_services::EditedServices;
use super::regressions::Regression;
use super::settings::ChangedSetting;
use super::side_effects::SlowLock;
use super::table::joined_names;
use crate::analysis::describe;
use crate::analysis::search::{Assumption, CrashOutcomes, Doubt, FaultFilter, PointCount};
use crate::analysis::translated::capitalised;
use crate::analysis::verdict::Verdict;
use crate::base::texts::{self, Language};
use crate::base::value::Name;
use crate::catalog::scenarios::Preset;
use crate::model::program::FindingKind;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OfferKind {
    /// Holds at every crash point, also with other timings and a second item.
    Repair,
    /// A *partial fix*: better than the original, but not a full repair.
    Step,
    /// Holds under a weaker promise. Offered where exactly-once cannot be reached.
    Choice,
    /// A preset for the same problem that holds at every crash point.
    Sibling,
}

impl OfferKind {
    /// Name in JSON and in class names.
    pub fn name(self) -> &'static str {
        match self {
            OfferKind::Repair => "repair",
            OfferKind::Step => "step",
            OfferKind::Choice => "choice",
            OfferKind::Sibling => "sibling",
        }
    }
}

/// A changed text, with everything that its checks showed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Offer {
    pub kind: OfferKind,
    /// Names of the edits. A choice begins with `perhaps-twice` or `perhaps-never`.
    pub edits: Vec<&'static str>,
    /// The whole text; its faults strike, and its `expect` line is true.
    pub text: String,
    pub sibling: Option<&'static Preset>,
    /// No points if the run of the original has no end.
    pub before: PointCount,
    pub after: PointCount,
    /// Features of other systems that the text relies on.
    pub assumptions: Vec<Assumption>,
    /// Failures that remain or are new, and checks that could not be made.
    pub remaining: Vec<Caveat>,
    /// Empty for a sibling.
    pub difference: Vec<DiffLine>,
    /// For a choice, under the original promise.
    pub(crate) outcomes: CrashOutcomes,
    pub(super) services: EditedServices,
    pub(super) setting: Option<ChangedSetting>,
    pub(super) slow_lock: Option<SlowLock>,
    /// The field that a new inbox takes for the id, if the message has none.
    pub(super) borrowed_id: Option<Name>,
    /// The outside party whose call a new relay makes.
    pub(super) relayed_call: Option<Name>,
    /// An edit trades losses for repetitions, and a promise hides them.
    pub(super) may_repeat: bool,
    pub(super) regressions: Vec<Regression>,
    /// A new transaction spans a loop that writes.
    pub(super) shares_transaction: bool,
    /// Those of the offered text.
    pub(crate) doubts: Vec<Doubt>,
    /// Names of the rules of clients that the offered text rests on.
    pub(super) client_rules: Vec<&'static str>,
}

/// Something that the reader of an offer must know.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Caveat {
    /// The crash points of a choice are counted under its weaker promise.
    WeakerPromise,
    /// The original broke a promise without a crash, and this design does not.
    HoldsWithoutCrash,
    /// Crash points that do not hold; for a choice, under the original promise. `gone` is the worst kind of the original, if that is cured.
    CrashPoints {
        gone: Option<FindingKind>,
        verdict: Verdict,
        points: usize,
        /// The effects are messages or calls, not rows.
        are_sent: bool,
    },
    /// The verdict with the faults of the text, or with none.
    OwnFaults(Verdict),
    OtherTiming(Verdict),
    SecondItem(Verdict),
    NoSecondItem,
    OtherFaults(FindingKind, Vec<FaultFilter>),
    /// Empty if no fault is needed.
    NewDeadLetters(Vec<FaultFilter>),
    /// The promise is about the receiver now; its queue still gets a message twice at this number of crash points.
    RepeatsInQueue(usize),
    /// A transaction now stays open during a call of this outside party or service.
    CallInTransaction(Name),
    /// The new value of a number holds, and a nearer one may hold, too.
    NoExactBorder,
    /// The new value outlasts the faults of the check, but may not outlast longer faults.
    LongerFaults,
    /// The design holds by the rules of another broker product. No offer has it: a product is changed by its switch.
    OtherProduct,
}

impl Offer {
    /// Takes the text of a candidate, its difference from the `original`, and its slow lock.
    pub(super) fn take_text(&mut self, offered: &Candidate, original: &str) {
        self.text = offered.run.text_with_expectation();
        self.difference = super::difference(original, &self.text);
        self.slow_lock = offered
            .slow_lock
            .clone()
            .filter(|_| offered.parties_in_transaction.is_empty());
    }

    /// Leaves out the caveats that count crash points.
    pub(crate) fn uncounted(&self) -> Offer {
        let mut offer = self.clone();
        offer
            .remaining
            .retain(|caveat| !matches!(caveat, Caveat::CrashPoints { .. } | Caveat::RepeatsInQueue(_)));
        offer
    }

    pub(super) fn holds(&self) -> bool {
        self.after.holding == self.after.points
    }

    /// True if it holds, or its promises leave a gap. Only its doubts then say what a crash changes.
    pub(super) fn may_have_doubts(&self) -> bool {
        let has_gap = |caveat: &Caveat| {
            matches!(
                caveat,
                Caveat::CrashPoints {
                    verdict: Verdict::NothingPromised,
                    ..
                }
            )
        };
        // A doubt takes the run without a crash for the right one.
        let fails_anyway = |caveat: &Caveat| matches!(caveat, Caveat::OwnFaults(Verdict::Broken(_)));
        (self.holds() || self.remaining.iter().any(has_gap)) && !self.remaining.iter().any(fails_anyway)
    }

    /// "Repair", "Partial fix".
    pub fn label(&self, language: Language) -> &'static str {
        match self.kind {
            OfferKind::Repair => texts::offer_repair(language),
            OfferKind::Step => texts::offer_step(language),
            OfferKind::Choice => texts::offer_choice(language),
            OfferKind::Sibling => texts::offer_sibling(language),
        }
    }

    /// "outbox + inbox", "perhaps twice", or the title of the sibling.
    pub fn name(&self, language: Language) -> String {
        if let Some(setting) = &self.setting {
            return format!("{} → {}", setting.label.get(language), setting.value.get(language));
        }
        match (self.sibling, self.kind) {
            (Some(preset), _) => title(preset, language).unwrap_or_else(|| preset.id.to_owned()),
            (None, OfferKind::Choice) => joined_names(&self.edits[..1], language),
            (None, _) => joined_names(&self.edits, language),
        }
    }

    /// "Add an outbox, perhaps twice": unlike the name of a choice, it has all edits.
    pub(crate) fn heading(&self, language: Language) -> String {
        if self.sibling.is_some() || self.setting.is_some() {
            return self.name(language);
        }
        let mut parts: Vec<String> = self
            .edits
            .iter()
            .map(|edit| self.services.heading(edit, language))
            .collect();
        parts.rotate_left(usize::from(self.kind == OfferKind::Choice));
        capitalised(&parts.join(", "))
    }

    /// The worst verdict with the faults of the text, other timing or a second item.
    pub(crate) fn worst_beside_crashes(&self) -> Verdict {
        let verdicts = self.remaining.iter().filter_map(|caveat| match caveat {
            Caveat::OwnFaults(verdict) | Caveat::OtherTiming(verdict) | Caveat::SecondItem(verdict) => Some(*verdict),
            _ => None,
        });
        verdicts.min().unwrap_or(Verdict::Healthy)
    }

    /// The caveats that are never folded away: a condition, a weaker promise, a loss, and whatever is worse than before.
    pub(crate) fn warnings(&self, language: Language) -> Vec<String> {
        let assumptions = self.assumptions.iter().map(|assumption| assumption.sentence(language));
        let remaining = self
            .remaining
            .iter()
            .filter(|caveat| caveat.is_warning())
            .map(|caveat| caveat.sentence(language));
        let regressions = self.regressions.iter().map(|regression| regression.sentence(language));
        assumptions.chain(remaining).chain(regressions).collect()
    }

    /// Describes the change in one sentence.
    pub fn sentence(&self, language: Language) -> String {
        if self.sibling.is_some() {
            return texts::offer_sibling_holds(language).to_owned();
        }
        if let Some(setting) = &self.setting {
            return texts::offer_setting(language, &setting.label.get(language), &setting.value.get(language));
        }
        let mut clauses: Vec<String> = self
            .edits
            .iter()
            .map(|edit| self.services.clause(edit, language))
            .collect();
        // The weaker promise follows from the changes.
        clauses.rotate_left(usize::from(self.kind == OfferKind::Choice));
        let sentence = clauses.join("; ") + ".";
        match self.services.begins(&sentence) {
            true => sentence,
            false => capitalised(&sentence),
        }
    }

    /// "4 of 7 → 12 of 12".
    pub fn counts(&self, language: Language) -> String {
        let count = |count: PointCount| match count.points {
            0 => texts::offer_not_counted(language).to_owned(),
            _ => texts::offer_count(language, &count.holding, &count.points),
        };
        format!("{} → {}", count(self.before), count(self.after))
    }

    /// The assumptions, everything that still fails, the known costs of its edits, and the doubts; one sentence each. They belong to the offer wherever it is shown.
    pub fn caveats(&self, language: Language) -> Vec<String> {
        let assumptions = self.assumptions.iter().map(|assumption| assumption.sentence(language));
        // An outbox keeps the request that a send after the commit could lose.
        let costs = self
            .edits
            .iter()
            .filter(|edit| **edit != "send-after-commit" || !self.edits.contains(&"outbox"))
            .map(|edit| texts::edit_cost(language, edit).to_string());
        assumptions
            .chain(
                self.client_rules
                    .iter()
                    .map(|rule| texts::assumes_client(language, rule).to_string()),
            )
            .chain(self.remaining.iter().map(|caveat| caveat.sentence(language)))
            .chain(self.regressions.iter().map(|own| own.sentence(language)))
            .chain(
                costs
                    .filter(|cost| !cost.is_empty())
                    .map(|cost| texts::offer_general_cost(language, &cost)),
            )
            .chain(
                self.shares_transaction
                    .then(|| texts::offer_shared_transaction(language).to_owned()),
            )
            .chain(
                self.may_repeat
                    .then(|| texts::offer_allowed_repeats(language).to_owned()),
            )
            .chain(self.slow_lock.iter().map(|lock| lock.sentence(language)))
            .chain(
                self.borrowed_id
                    .iter()
                    .map(|field| texts::offer_borrowed_id(language, field)),
            )
            .chain(
                self.relayed_call
                    .iter()
                    .map(|party| texts::offer_relayed_call(language, party)),
            )
            .chain(self.doubts.iter().map(|doubt| match doubt.kind {
                "difference" => texts::offer_difference(language, &doubt.sentence(language)),
                _ => doubt.sentence(language).to_owned(),
            }))
            .collect()
    }
}

impl Caveat {
    fn is_warning(&self) -> bool {
        match self {
            Caveat::OtherFaults(kind, _) => matches!(kind, FindingKind::Lost | FindingKind::Phantom),
            Caveat::WeakerPromise
            | Caveat::RepeatsInQueue(_)
            | Caveat::NewDeadLetters(_)
            | Caveat::LongerFaults
            | Caveat::OwnFaults(_)
            | Caveat::OtherTiming(_)
            | Caveat::SecondItem(_) => true,
            Caveat::HoldsWithoutCrash
            | Caveat::CrashPoints { .. }
            | Caveat::NoSecondItem
            | Caveat::CallInTransaction(_)
            | Caveat::NoExactBorder
            | Caveat::OtherProduct => false,
        }
    }

    pub fn sentence(&self, language: Language) -> String {
        let listed = |faults: &[FaultFilter]| {
            let faults = faults.iter().map(|filter| describe::fault_filter(filter, language));
            faults.collect::<Vec<_>>().join(", ")
        };
        match self {
            Caveat::WeakerPromise => texts::offer_weaker_promise(language).to_owned(),
            Caveat::HoldsWithoutCrash => texts::offer_holds_without_crash(language).to_owned(),
            Caveat::CrashPoints {
                gone,
                verdict,
                points,
                are_sent,
            } => {
                let is_sent_twice = *are_sent && verdict.kind() == Some(FindingKind::Duplicate);
                let failure = texts::offer_points_fail(
                    language,
                    points,
                    if is_sent_twice { "sent-twice" } else { verdict.slug() },
                );
                match gone {
                    Some(kind) => texts::offer_cured_but(language, &failure, Verdict::Broken(*kind).slug()),
                    None => format!("{failure}."),
                }
            }
            Caveat::OwnFaults(verdict) => texts::offer_own_run_fails(language, &verdict.word(language)),
            Caveat::OtherTiming(verdict) => texts::offer_other_timing(language, &verdict.word(language)),
            Caveat::SecondItem(verdict) => texts::offer_second_item(language, &verdict.word(language)),
            Caveat::NoSecondItem => texts::offer_no_second_item(language).to_owned(),
            Caveat::OtherFaults(kind, faults) => {
                texts::offer_other_faults(language, &listed(faults), &describe::finding_kind(*kind, language))
            }
            Caveat::NewDeadLetters(faults) if faults.is_empty() => {
                texts::offer_dead_letter_without_fault(language).to_owned()
            }
            Caveat::NewDeadLetters(faults) => texts::offer_new_dead_letters(language, &listed(faults)),
            Caveat::RepeatsInQueue(points) => texts::offer_repeats_in_queue(language, points),
            Caveat::CallInTransaction(party) => texts::offer_call_in_transaction(language, party),
            Caveat::NoExactBorder => texts::offer_no_exact_border(language).to_owned(),
            Caveat::LongerFaults => texts::offer_longer_faults(language).to_owned(),
            Caveat::OtherProduct => texts::offer_other_product(language).to_owned(),
        }
    }
}

/// The sentence above a list of offers, or in its place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum OfferRemark {
    /// With the edits that were tried.
    NothingQualifies(Vec<&'static str>),
    /// There are offers, and none of them is a repair.
    NoRepair,
    /// The search reached a limit.
    Incomplete,
    NoExactlyOnce {
        party: Name,
        may_take_key: bool,
    },
}

impl OfferRemark {
    pub fn sentence(&self, language: Language) -> String {
        match self {
            OfferRemark::NothingQualifies(tried) if tried.is_empty() => texts::offer_nothing_fits(language).to_owned(),
            OfferRemark::NothingQualifies(tried) => {
                let names = Vec::from_iter(tried.iter().map(|name| texts::repair_rule(language, name)));
                texts::offer_nothing(language, &names.join(", "))
            }
            OfferRemark::NoRepair => texts::offer_no_repair(language).to_owned(),
            OfferRemark::Incomplete => texts::offer_incomplete(language).to_owned(),
            OfferRemark::NoExactlyOnce { party, may_take_key } => match may_take_key {
                true => texts::offer_once_needs_key(language, party),
                false => texts::offer_never_once(language, party),
            },
        }
    }
}

fn title(preset: &Preset, language: Language) -> Option<String> {
    let scenario = super::read(preset.text)?;
    texts::translation(&scenario.title, language.code()).map(|title| title.to_string())
}
