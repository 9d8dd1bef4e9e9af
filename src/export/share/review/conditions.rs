//! What the result rests on: features of other systems, settings, doubts, and the risks that were accepted.

use super::design::CheckedDesign;
use crate::base::texts::{self, Language};
use crate::export::share::document::Part;
use crate::export::share::{Answer, AnswerTask};
use crate::model::draft::Draft;
use crate::model::program::Scenario;
use std::collections::BTreeSet;

pub(super) fn parts(
    task: &AnswerTask,
    before: Option<&CheckedDesign<'_>>,
    now: &CheckedDesign<'_>,
    language: Language,
) -> Vec<Part> {
    let mut items = Draft::of(now.text).map_or_else(Vec::new, |draft| draft.sentences(language));
    items.extend(now.result.iter().filter_map(|result| result.scope_sentence(language)));
    items.extend(now.result.iter().flat_map(|result| match result.verdict.is_healthy() {
        true => result.conditions_beside_doubts(language),
        false => result.conditions_of_failure(language),
    }));
    let doubts = now.doubts().iter().filter(|doubt| doubt.failure.is_none());
    items.extend(doubts.map(|doubt| doubt.sentence(language).to_owned()));
    items.extend(task.answer.kept_faults(language));
    items.extend(task.allowed.iter().map(|risk| texts::review_risk(language, risk)));
    if let Some(before) = before {
        let kept = promised(now.scenario);
        let removed = promised(before.scenario)
            .into_iter()
            .filter(|name| !kept.contains(name));
        items.extend(removed.map(|name| texts::share_promise_removed(language, &name)));
    }
    match items.is_empty() {
        true => Vec::new(),
        false => vec![Part::heading(texts::review_rests_on(language)), Part::items(items)],
    }
}

/// The assumed settings of products, and the parts that the simulation leaves out.
pub(super) fn simulation_notes(answer: &Answer, language: Language) -> Option<Part> {
    let remarks = answer.remarks(language);
    let title = texts::share_assumptions(language).to_owned();
    (!remarks.is_empty()).then(|| Part::Folded(title, vec![Part::items(remarks)]))
}

/// The names of the places where promises expect their effects.
fn promised(scenario: &Scenario) -> BTreeSet<String> {
    let effects = scenario.promises.iter().filter_map(|promise| promise.relations().pop());
    effects.map(|effect| scenario.program.relation_name(effect)).collect()
}
