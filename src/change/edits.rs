//! Changes the text of a design: by an offer against a broken promise or a doubt, or by a click.
//!
//! | module | job |
//! |---|---|
//! | `reading`, `writing` | the lines of a text, beside its `Design`; the lines that several edits write |
//! | `outbox` | puts requests into the one outbox of their database, and takes them out again |
//! | `table` | the named [`EDITS`], each with its traits. An edit only proposes texts |
//! | `design` | a proposed text with its runs and its sweep |
//! | `rules` | which designs are offered, and in which order |
//! | `offer` | an [`Offer`] and its sentences |
//! | `search` | [`OfferSearch`] tries edits and their combinations, the smallest first, then other values of the numbers |
//! | `early_search` | the same search for the page, which lists an offer before its check is over |
//! | [`switches`], [`moves`] | edits that the user makes directly, whether they help or not |
//! | `building` | additions, renamings and removals |
//! | `instructions` | the difference of two designs as steps for a team |
//!
//! An edit asks the `Design` what the program does, and finds the place of its change by the words of the outline. The syntax tree would
//! make only a condition of SQL easier to take apart: it has neither the lines nor the clauses as they were typed.
//!
//! A repair must not edit a promise, and no offer may remove the causes of a promise: the promise would then hold trivially.

pub(crate) mod building;
mod design;
pub(crate) mod early_search;
pub(crate) mod instructions;
pub mod moves;
mod offer;
mod outbox;
mod reading;
mod rules;
mod search;
pub mod switches;
mod table;
mod writing;

pub use crate::language::outline::{DiffLine, LineChange, difference};
pub use offer::{Caveat, Offer, OfferKind};
#[cfg(feature = "test-rooms")]
pub use rules::{ranking_rule_names, vetoes::veto_names, witnesses::without_rule};
pub use search::OfferSearch;
pub use table::{EDITS, Edit};

use crate::judge::load;
use crate::model::program::Scenario;
use std::rc::Rc;

/// For tests: each text that an edit proposes, with the name of that edit.
#[cfg(feature = "test-rooms")]
pub fn proposals(text: &str, scenario: &Scenario) -> Vec<(&'static str, String)> {
    let editable = reading::editable::Editable::new(text, scenario);
    let mut all = Vec::new();
    for edit in EDITS {
        all.extend((edit.propose)(&editable).into_iter().map(|text| (edit.name, text)));
    }
    all
}

fn read(text: &str) -> Option<Rc<Scenario>> {
    load::read(text).ok().map(Rc::new)
}
