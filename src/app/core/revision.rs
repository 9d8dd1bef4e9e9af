//! Offers that the reader has taken for the open document, and the design before the first of them.

use super::design_text::same_design;
use crate::base::texts::Language;
use crate::change::edits::Offer;
use crate::language::outline::has_same_code;
use crate::language::parse_if_valid;
use crate::search::kept_in_sweeps;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Revision {
    pub before: Rc<str>,
    /// In the order in which they were taken.
    offers: Vec<Rc<Offer>>,
}

impl Revision {
    /// The revision after an offer for `text`. Steps add up, unless the reader has changed the program between them.
    pub fn after(earlier: Option<&Revision>, text: &Rc<str>, offer: Rc<Offer>) -> Revision {
        let mut revision = earlier
            .filter(|earlier| earlier.ends_with(text))
            .cloned()
            .unwrap_or(Revision {
                before: text.clone(),
                offers: Vec::new(),
            });
        revision.offers.push(offer);
        revision
    }

    pub(crate) fn ends_with(&self, text: &str) -> bool {
        self.offers.last().is_some_and(|last| same_design(&last.text, text))
    }

    /// Returns the sentences of the offers, if they alone lead from one design to the other.
    pub fn sentences(&self, opened: &str, text: &str, language: Language) -> Vec<String> {
        let is_whole = self.ends_with(text) && has_same_code(opened, &self.before);
        let Some(last) = self.offers.last().filter(|_| is_whole) else {
            return Vec::new();
        };
        let changes = self.offers.iter().map(|offer| offer.sentence(language));
        // What remained was counted under the faults of that time.
        let kept = |text| parse_if_valid(text).map(|scenario| kept_in_sweeps(&scenario.bare_faults()));
        let is_current = kept(text) == kept(&last.text);
        let remaining = last.remaining.iter().filter(|_| is_current);
        changes
            .chain(remaining.map(|caveat| caveat.sentence(language)))
            .collect()
    }
}
