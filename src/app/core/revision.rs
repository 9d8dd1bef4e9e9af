//! The design before the offers that the reader has taken for the open document, or that a link has brought along.

use super::design_text::same_design;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Revision {
    pub before: Rc<str>,
    pub after: Rc<str>,
}

impl Revision {
    /// The revision after an offer for `text`. Steps add up, unless the reader has changed the program between them.
    pub fn after(earlier: Option<&Revision>, text: &Rc<str>, offered: Rc<str>) -> Revision {
        let continued = earlier.filter(|earlier| earlier.ends_with(text));
        Revision {
            before: continued.map_or(text, |earlier| &earlier.before).clone(),
            after: offered,
        }
    }

    pub(crate) fn has(&self, text: &str) -> bool {
        same_design(&self.before, text) || self.ends_with(text)
    }

    pub(crate) fn ends_with(&self, text: &str) -> bool {
        same_design(&self.after, text)
    }
}
