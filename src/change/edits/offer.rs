//! An offer and its texts for the user.

pub(super) mod accepted_failure;
mod caveat;
pub(super) mod design_costs;
pub(super) mod edited_services;
pub(super) mod regressions;
pub(super) mod service_cure;

pub use caveat::Caveat;

use super::DiffLine;
use super::design::candidate::Candidate;
use super::design::settings::ChangedSetting;
use super::design::side_effects::SlowLock;
use super::table::{EditTrait, SAFE_PUBLISH, edit_named, joined_names};
use crate::base::texts::{self, Language};
use crate::base::translated::capitalised;
use crate::base::value::Name;
use crate::catalog::scenarios::Preset;
use crate::judge::describe::reaches_people;
use crate::judge::verdict::Verdict;
use crate::language::safeguards::{self, SAFEGUARDS};
use crate::search::{Assumption, CrashOutcomes, Doubt, DoubtKind, PointCount};
use accepted_failure::AcceptedFailure;
use design_costs::DesignCosts;
use edited_services::EditedServices;
use regressions::Regression;
use service_cure::PartialResult;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OfferKind {
    /// Holds at every crash point, also with other timings and a second item.
    Repair,
    /// A *partial fix*: better than the original, but not a full repair.
    Step,
    /// Weakens a promise where exactly-once cannot be reached. Failures of other promises may be left, as its counts show.
    Choice,
    /// The page calls it *Other design*: a preset for the same problem that holds at every crash point.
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
pub struct Offer {
    pub kind: OfferKind,
    /// Names of the edits. A choice begins with `perhaps-twice` or `perhaps-never`.
    pub edits: Vec<&'static str>,
    /// The whole text; its faults strike, and its `expect` line is true.
    pub text: String,
    /// The preset of an [`OfferKind::Sibling`].
    pub sibling: Option<&'static Preset>,
    /// No points if the run of the original has no end.
    pub before: PointCount,
    pub after: PointCount,
    /// Features of other systems that the text relies on.
    pub assumptions: Vec<Assumption>,
    /// Failures that remain or are new, and checks that could not be made.
    pub remaining: Vec<Caveat>,
    /// Empty for another design.
    pub difference: Vec<DiffLine>,
    /// The features that the original declares. Empty for another design.
    pub(super) earlier_assumptions: Vec<Assumption>,
    /// For a choice, under the original promise.
    pub(crate) outcomes: CrashOutcomes,
    /// Set if only a small copy has confirmed it, to the kind that it has there. Its counts are then those of the copy.
    pub(super) kind_in_copy: Option<OfferKind>,
    /// Of a partial fix, and of a choice that leaves other failures.
    pub(super) partial_result: Option<PartialResult>,
    pub(super) services: EditedServices,
    pub(super) is_textbook_form: bool,
    pub(super) choice: Option<AcceptedFailure>,
    /// It ends the failure that the run of the text shows, if that has one.
    pub(super) answers_shown_failure: bool,
    pub(super) setting: Option<ChangedSetting>,
    pub(super) slow_lock: Option<SlowLock>,
    pub(super) design_costs: DesignCosts,
    pub(super) regressions: Vec<Regression>,
    /// Those of the offered text.
    pub(crate) doubts: Vec<Doubt>,
    /// Names of the rules of clients that the offered text rests on.
    pub(super) client_rules: Vec<&'static str>,
}

impl Offer {
    /// Takes the text of a candidate, its difference from the `original`, and its slow lock.
    pub(super) fn take_text(&mut self, offered: &Candidate, original: &str) {
        self.text = offered.run.text_with_expectation();
        self.state_safeguards(offered);
        self.difference = super::difference(original, &self.text);
        self.slow_lock = offered
            .slow_lock
            .clone()
            .filter(|_| offered.parties_in_transaction.is_empty());
    }

    /// Confirms and persistence change no run, so the search need not combine them with other edits. But no repair may lack them.
    pub(super) fn state_safeguards(&mut self, offered: &Candidate) {
        if (self.holds() || self.is_textbook_form)
            && !offered.proposal.edits.is_empty()
            && let Some(text) = safeguards::stated(&self.text, offered.program(), &SAFEGUARDS, "on")
        {
            self.text = text;
            self.edits.retain(|name| *name != SAFE_PUBLISH);
            self.edits.push(SAFE_PUBLISH);
        }
    }

    /// False if the user's text was too large to try a crash at each of its crash points, or if that is still to come.
    pub(crate) fn is_checked(&self) -> bool {
        self.kind_in_copy.is_none()
    }

    /// The kind that it has once it is checked.
    pub(super) fn kind_if_checked(&self) -> OfferKind {
        self.kind_in_copy.unwrap_or(self.kind)
    }

    /// Nothing is called a repair before it is checked.
    pub(super) fn set_checked(&mut self, is_checked: bool) {
        let kind = self.kind_if_checked();
        self.kind_in_copy = (!is_checked).then_some(kind);
        self.kind = match kind {
            OfferKind::Repair if !is_checked => OfferKind::Step,
            _ => kind,
        };
    }

    /// For a list that shows no counts before the check, and says so itself.
    pub(crate) fn uncounted(&self) -> Offer {
        let mut offer = self.clone();
        offer.set_checked(true);
        offer
            .remaining
            .retain(|caveat| !matches!(caveat, Caveat::CrashPoints { .. }));
        offer
    }

    pub(super) fn has_trait(&self, sought: EditTrait) -> bool {
        let mut rows = self.edits.iter().filter_map(|name| edit_named(name));
        rows.any(|edit| edit.has_trait(sought))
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
            OfferKind::Step if !self.is_checked() => texts::offer_unchecked(language),
            OfferKind::Repair => texts::offer_repair(language),
            OfferKind::Step => texts::offer_step(language),
            OfferKind::Choice => texts::offer_choice(language),
            OfferKind::Sibling => texts::offer_sibling(language),
        }
    }

    /// "outbox + inbox", "perhaps twice", or the title of the other design.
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

    /// "Add an outbox, accept that a mail can go out twice".
    pub(crate) fn heading(&self, language: Language) -> String {
        if self.sibling.is_some() || self.setting.is_some() {
            return self.name(language);
        }
        if self.is_for_whole_design() {
            return texts::offer_whole_design(language, &self.name(language));
        }
        if let Some(choice) = self.choice.as_ref().filter(|choice| choice.explains_edits()) {
            return capitalised(&choice.phrase(language));
        }
        let edits = self.edits_of_design().iter();
        let mut parts = Vec::from_iter(edits.map(|edit| self.services.heading(edit, language)));
        parts.extend(self.choice.iter().map(|choice| choice.phrase(language)));
        parts.extend(self.condition(language));
        capitalised(&parts.join(", "))
    }

    /// "if mailer takes a key".
    pub(crate) fn condition(&self, language: Language) -> Option<String> {
        Some(texts::offer_if_it_takes_key(language, self.party_of_unlikely_key()?))
    }

    /// A party that reaches people, and gets an idempotency key by this offer.
    pub(crate) fn party_of_unlikely_key(&self) -> Option<&Name> {
        self.assumptions.iter().find_map(|assumption| match assumption {
            Assumption::IdempotencyKey { party, .. } if reaches_people(party) => {
                (self.sibling.is_none() && !self.earlier_assumptions.contains(assumption)).then_some(party)
            }
            _ => None,
        })
    }

    /// True for a textbook form that changes several places. Its sentence only lists them.
    fn is_for_whole_design(&self) -> bool {
        self.is_textbook_form && self.services.are_several()
    }

    /// Its edits without the weaker promise of a choice.
    fn edits_of_design(&self) -> &[&'static str] {
        &self.edits[usize::from(self.kind == OfferKind::Choice)..]
    }

    /// True for a choice that also mends services which have no part in the failure that it accepts.
    pub(crate) fn is_bundle(&self) -> bool {
        self.choice.as_ref().is_some_and(|choice| choice.is_bundle)
    }

    /// For a choice at a party that reaches people, the reason why nothing better may exist.
    pub(crate) fn only_way(&self, language: Language) -> Option<String> {
        self.choice.as_ref()?.only_way(language)
    }

    /// The worst verdict with the faults of the text, other timing or a second item.
    pub(crate) fn worst_beside_crashes(&self) -> Verdict {
        let verdicts = self.remaining.iter().filter_map(|caveat| match caveat {
            Caveat::OwnFaults(verdict) | Caveat::OtherTiming(verdict) | Caveat::SecondItem(verdict) => Some(*verdict),
            _ => None,
        });
        verdicts.min().unwrap_or(Verdict::Healthy)
    }

    /// The caveats that are never folded away: a new condition, a weaker promise, a loss, and whatever is worse than before.
    pub(crate) fn warnings(&self, language: Language) -> Vec<String> {
        let new = self
            .assumptions
            .iter()
            .filter(|assumption| !self.earlier_assumptions.contains(assumption));
        let assumptions = new.map(|assumption| assumption.sentence(language));
        let remaining = self
            .remaining
            .iter()
            .filter(|caveat| caveat.is_warning())
            .map(|caveat| caveat.sentence(language));
        let regressions = self.regressions.iter().map(|regression| regression.sentence(language));
        assumptions.chain(remaining).chain(regressions).collect()
    }

    /// The caveats that are neither a warning nor the progress.
    pub(crate) fn costs(&self, language: Language) -> Vec<String> {
        let mut said = self.warnings(language);
        said.extend(self.progress(language));
        said.extend(
            self.regressions
                .iter()
                .map(|regression| regression.sentence_with_lines(language)),
        );

        let mut costs = self.caveats(language);
        costs.retain(|caveat| !said.contains(caveat));
        costs
    }

    /// Describes the change in one sentence.
    pub fn sentence(&self, language: Language) -> String {
        let accepted = self.choice.as_ref().map(|choice| choice.phrase(language));
        self.changes_and(accepted, language)
    }

    /// The sentence below the heading, which has named the failure that a choice accepts. Empty if that is all.
    pub(crate) fn changes(&self, language: Language) -> String {
        self.changes_and(None, language)
    }

    fn changes_and(&self, last_clause: Option<String>, language: Language) -> String {
        if self.sibling.is_some() {
            return texts::offer_sibling_holds(language).to_owned();
        }
        if let Some(setting) = &self.setting {
            return texts::offer_setting(language, &setting.label.get(language), &setting.value.get(language));
        }
        let edits = self.edits_of_design().iter();
        let mut clauses = Vec::from_iter(edits.map(|edit| match self.is_for_whole_design() {
            true => self.services.heading(edit, language),
            false => self.services.clause(edit, language),
        }));
        clauses.extend(last_clause);
        if clauses.is_empty() {
            return String::new();
        }
        let sentence = clauses.join("; ") + ".";
        match self.services.begins(&sentence) {
            true => sentence,
            false => capitalised(&sentence),
        }
    }

    /// "Mends Warehouse. Billing can still call provider twice.", for a partial fix.
    pub(crate) fn progress(&self, language: Language) -> Option<String> {
        self.partial_result.as_ref()?.sentences(language)
    }

    /// The crash points that hold: "4 of 7 → 12 of 12". Where that would show no gain: "0 of 11; promises that can break: 3 → 2".
    pub fn counts(&self, language: Language) -> String {
        let count = |count: PointCount| match count.points {
            0 => texts::offer_not_counted(language).to_owned(),
            _ => texts::offer_count(language, &count.holding, &count.points),
        };
        let shows_gain = self.before != self.after && self.after.holding > 0;
        let mut counts = match shows_gain {
            true => format!("{} → {}", count(self.before), count(self.after)),
            false => count(self.after),
        };
        if !self.is_checked() {
            counts = texts::offer_in_copy(language, &counts);
        }
        match self.partial_result.as_ref().and_then(|result| result.gain(language)) {
            Some(gain) if !shows_gain => format!("{counts}; {gain}"),
            _ => counts,
        }
    }

    /// The known costs of its edits in any design.
    fn general_costs(&self, language: Language) -> Vec<String> {
        let mut edits = self.edits.clone();
        // A relay keeps the request that a send after the commit could lose.
        if self.has_trait(EditTrait::AddsRelay) {
            edits.retain(|name| !edit_named(name).is_some_and(|edit| edit.has_trait(EditTrait::MayLoseRequest)));
        }
        let costs = edits.iter().map(|edit| texts::edit_cost(language, edit));
        costs
            .filter(|cost| !cost.is_empty())
            .map(|cost| texts::offer_general_cost(language, &cost))
            .collect()
    }

    /// The assumptions, everything that still fails, the known costs of its edits, and the doubts; one sentence each. They belong to the offer wherever it is shown.
    pub fn caveats(&self, language: Language) -> Vec<String> {
        let assumptions = self.assumptions.iter().map(|assumption| assumption.sentence(language));
        let costs = self.general_costs(language);
        let unchecked = (!self.is_checked()).then(|| texts::offer_only_in_copy(language).to_owned());
        unchecked
            .into_iter()
            .chain(self.progress(language))
            .chain(assumptions)
            .chain(
                self.client_rules
                    .iter()
                    .map(|rule| texts::assumes_client(language, rule).to_string()),
            )
            .chain(self.remaining.iter().map(|caveat| caveat.sentence(language)))
            .chain(
                self.regressions
                    .iter()
                    .map(|regression| regression.sentence_with_lines(language)),
            )
            .chain(costs)
            .chain(self.slow_lock.iter().map(|lock| lock.sentence(language)))
            .chain(self.design_costs.sentences(language))
            .chain(self.doubts.iter().map(|doubt| match doubt.kind {
                DoubtKind::Difference => texts::offer_difference(language, &doubt.sentence(language)),
                _ => doubt.sentence(language).to_owned(),
            }))
            .collect()
    }
}

fn title(preset: &Preset, language: Language) -> Option<String> {
    let scenario = super::read(preset.text)?;
    texts::translation(&scenario.title, language.code()).map(|title| title.to_string())
}
