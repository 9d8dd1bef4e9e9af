//! Keeps a review short: it folds sections until little is left to read, and leaves parts out until it fits into a comment.

use crate::base::texts::{self, Language};
use crate::export::share::document::{Part, markdown};
use std::collections::BTreeSet;

/// Words outside of the folds.
const OPEN_WORDS_MAX: usize = 500;

/// GitHub's limit for a comment.
const CHARACTERS_MAX: usize = 65_536;

/// A long review folds its sections in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FoldOrder {
    Costs,
    Promises,
    Failures,
    Changes,
    HarmfulChanges,
    Conditions,
}

pub(super) struct Section {
    title: Option<&'static str>,
    parts: Vec<Part>,
    /// Its turn to be folded. `None`: it stays open.
    turn: Option<FoldOrder>,
}

impl Section {
    pub fn open(parts: Vec<Part>) -> Section {
        Section {
            title: None,
            parts,
            turn: None,
        }
    }

    /// Without a part it is left out, with its title.
    pub fn titled(title: &'static str, part: Option<Part>) -> Section {
        Section {
            title: part.is_some().then_some(title),
            ..Section::open(Vec::from_iter(part))
        }
    }

    pub fn list(title: &'static str, items: Vec<String>) -> Section {
        Section::titled(title, (!items.is_empty()).then(|| Part::items(items)))
    }

    pub fn folded_as(self, turn: FoldOrder) -> Section {
        Section {
            turn: Some(turn),
            ..self
        }
    }

    /// With the sections up to this turn folded.
    fn parts(&self, last_turn: Option<FoldOrder>) -> Vec<Part> {
        match self.title {
            Some(title) if self.turn.is_some_and(|turn| Some(turn) <= last_turn) => {
                vec![Part::Folded(title.to_owned(), self.parts.clone())]
            }
            title => title.map(Part::heading).into_iter().chain(self.parts.clone()).collect(),
        }
    }
}

pub(super) fn fitted(sections: Vec<Section>, language: Language) -> Vec<Part> {
    // The first turn, `None`, folds nothing.
    let turns = BTreeSet::from_iter(sections.iter().map(|section| section.turn).chain([None]));
    let mut parts = Vec::new();
    for turn in turns {
        parts = sections.iter().flat_map(|section| section.parts(turn)).collect();
        if open_words(&parts, language) <= OPEN_WORDS_MAX {
            break;
        }
    }

    // GitHub counts as JavaScript does.
    let length = |parts: &[Part]| markdown(parts, language).encode_utf16().count();
    while length(&parts) > CHARACTERS_MAX {
        let Some(longest) = parts.iter_mut().max_by_key(|part| length(std::slice::from_ref(part))) else {
            break;
        };
        *longest = Part::text(match &*longest {
            Part::Folded(title, _) => texts::review_part_too_long(language, title),
            Part::Link(..) => texts::review_link_too_long(language).to_owned(),
            _ => "…".to_owned(),
        });
    }
    parts
}

/// The title of a fold counts, and so does the label of a link.
fn open_words(parts: &[Part], language: Language) -> usize {
    let shown = |part: &Part| match part {
        Part::Folded(title, _) => Part::text(title),
        other => other.clone(),
    };
    let text = markdown(&Vec::from_iter(parts.iter().map(shown)), language);
    text.split_whitespace()
        .filter(|word| word.contains(char::is_alphanumeric))
        .count()
}
