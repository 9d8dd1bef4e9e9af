//! The one result of a design. Card, switches, comparison, offers, lessons, comment, picture, import, commands and library only word it.

use super::{Assumption, CheckState, ClientRule, DesignCheck};
use crate::analysis::search::doubt::Doubt;
use crate::analysis::verdict::Verdict;
use crate::base::texts::{self, Language};
use crate::model::program::{Point, Scenario};

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct DesignResult {
    pub verdict: Verdict,
    /// The verdict of each crash point that was tried, in the order of the run.
    pub points: Vec<Verdict>,
    /// The verdict without a crash.
    pub without: Verdict,
    /// The first of the worst crash points, if any breaks a promise.
    pub worst: Option<Point>,
    /// The crash points that break a promise, in the order of the run.
    pub harmful: Vec<Point>,
    pub assumptions: Vec<Assumption>,
    /// Names of the rules of clients that it rests on.
    pub client_rules: Vec<&'static str>,
    pub doubts: Vec<Doubt>,
    /// The faults of the text leave no run anything to promise.
    pub owes_nothing: bool,
    /// It holds so far, and a limit has left variants untried.
    pub is_incomplete: bool,
}

impl DesignCheck {
    /// True if the result of this design can rest on the rule of a product's client.
    pub(crate) fn may_assume_client(design: &Scenario) -> bool {
        let has_product = design.program.brokers.iter().any(|own| own.product.is_some());
        ClientRule::of(design).any(|rule| has_product || rule.name == "lock-in-cut")
    }

    pub(crate) fn result(&self) -> DesignResult {
        let verdict = self.verdict();
        let is_cut = self.state != CheckState::Done || self.doubting.as_ref().is_some_and(|own| own.is_cut);
        let harmful = self
            .sweep
            .points
            .iter()
            .filter(|swept| matches!(swept.verdict, Some(Verdict::Broken(_))));
        DesignResult {
            verdict,
            harmful: harmful.map(|swept| swept.point.clone()).collect(),
            points: self.sweep.points.iter().filter_map(|swept| swept.verdict).collect(),
            without: self.sweep.without,
            worst: self.worst_point().map(|swept| swept.point.clone()),
            assumptions: self.assumptions(),
            client_rules: self.client_rules.clone(),
            doubts: self.doubts(),
            owes_nothing: self.owes_nothing(),
            is_incomplete: verdict.is_healthy() && is_cut,
        }
    }
}

impl DesignResult {
    /// The assumptions, and what was not tried; a sentence each.
    pub fn conditions(&self, language: Language) -> Vec<String> {
        self.sentences(self.assumptions.iter(), language)
    }

    /// The first doubt, then the conditions that the doubts do not repeat.
    pub fn reservations(&self, language: Language) -> Vec<String> {
        let doubts = self
            .doubts
            .iter()
            .take(1)
            .map(|doubt| doubt.sentence(language).to_owned());
        doubts.chain(self.conditions_beside_doubts(language)).collect()
    }

    /// Luck of timing is an assumption in the released reports, and a doubt for readers.
    pub fn conditions_beside_doubts(&self, language: Language) -> Vec<String> {
        let others = self
            .assumptions
            .iter()
            .filter(|own| !matches!(own, Assumption::Phases { .. }));
        self.sentences(others, language)
    }

    fn sentences<'a>(&self, assumptions: impl Iterator<Item = &'a Assumption>, language: Language) -> Vec<String> {
        let remarks = [
            self.owes_nothing.then(|| texts::design_owes_nothing(language)),
            self.is_incomplete.then(|| texts::design_variants_untried(language)),
        ];
        let assumptions = assumptions.map(|own| own.sentence(language));
        assumptions
            .chain(
                self.client_rules
                    .iter()
                    .map(|rule| texts::assumes_client(language, rule).to_string()),
            )
            .chain(remarks.into_iter().flatten().map(str::to_owned))
            .collect()
    }
}
