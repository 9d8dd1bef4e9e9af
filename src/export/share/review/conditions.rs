//! Lists the assumptions of a review: features of other systems, settings, doubts, and the broker product.

use super::checks::ReviewChecks;
use super::design::CheckedDesign;
use crate::base::texts::{self, Language};
use crate::export::share::document::Part;
use crate::export::share::{Answer, AnswerTask};
use crate::model::draft::Draft;
use crate::model::program::product::Product;

pub(super) fn sentences(
    task: &AnswerTask,
    now: &CheckedDesign<'_>,
    checks: &ReviewChecks,
    language: Language,
) -> Vec<String> {
    let mut items = Draft::of(now.text).map_or_else(Vec::new, |draft| draft.sentences(language));
    items.extend(now.result.iter().flat_map(|result| match result.verdict.is_healthy() {
        true => result.conditions_beside_doubts(language),
        false => result.conditions_of_failure(language),
    }));
    let doubts = now.doubts().iter().filter(|doubt| doubt.failure.is_none());
    items.extend(doubts.map(|doubt| doubt.sentence(language).to_owned()));
    items.extend(task.answer.kept_faults(language));

    let products = checks.products();
    let titles = |products: &[&Product]| Vec::from_iter(products.iter().map(|product| product.title)).join("; ");
    if !products.failing.is_empty() {
        items.push(texts::review_fails_on(language, &titles(&products.failing)));
    }
    if !products.undecided.is_empty() {
        items.push(texts::review_undecided_on(language, &titles(&products.undecided)));
    }
    items
}

/// The assumed settings of products, and the parts that the simulation leaves out.
pub(super) fn simulation_notes(answer: &Answer, language: Language) -> Option<Part> {
    let remarks = answer.remarks(language);
    let title = texts::share_assumptions(language).to_owned();
    (!remarks.is_empty()).then(|| Part::Folded(title, vec![Part::items(remarks)]))
}
