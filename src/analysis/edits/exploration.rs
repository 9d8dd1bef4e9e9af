//! Generates edited versions of a design, the smallest change first.

use super::RULES_MAX;
use super::candidate::{Proposal, Swept};
use super::editable::Editable;
use super::table::{ALL_EDITS, Edit, EditRole, exactly_once_at};
use super::{settings, vetoes};
use crate::model::program::FindingKind;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Limit of texts that are proposed.
const TEXTS_MAX: usize = 500;

/// Limit of edits in one text. Unlike in [`RULES_MAX`], the same edit at two places counts twice.
const EDITS_MAX: usize = 4;

/// Puts a number behind all named edits.
const SETTING_SIZE: usize = 1_000;

/// Edits that move the same statement or commit. One would undo the other, and the sentence of the offer would be false.
const OPPOSITES: [&[&str]; 4] = [
    &["lock-rows", "send-after-commit"],
    &["one-transaction", "send-after-commit"],
    &["mark-after-sending", "mark-before-sending", "send-after-commit"],
    &["acknowledge-last", "acknowledge-first"],
];

#[derive(Default)]
pub(super) struct Exploration {
    open: Vec<Proposal>,
    seen: BTreeSet<String>,
    /// Remaining changes of numbers, in reverse order. `None` until the named edits are used up.
    settings: Option<Vec<Proposal>>,
}

impl Exploration {
    /// Returns the next text: the smallest of the edits if `with_edits`, and after those the numbers.
    pub fn next(&mut self, original: &Swept, with_edits: bool) -> Option<Proposal> {
        if let Some(proposal) = with_edits.then(|| self.smallest()).flatten() {
            return Some(proposal);
        }
        // Another number can put a race out of the reach of its trial, and leave it in the design.
        if original.candidate.counts_doubts {
            return None;
        }
        let seen = &self.seen;
        let settings = self.settings.get_or_insert_with(|| {
            let all = settings::all(&original.proposal().text, &original.written()).into_iter();
            let new = all.filter(|(_, text)| !seen.contains(text)).enumerate();
            let mut proposals = Vec::from_iter(new.map(|(rank, (setting, text))| Proposal {
                text,
                edits: Vec::new(),
                earlier_texts: Vec::new(),
                size: SETTING_SIZE + rank,
                setting: Some(setting),
            }));
            proposals.reverse();
            proposals
        });
        settings.pop()
    }

    pub fn has_edits_left(&self) -> bool {
        !self.open.is_empty()
    }

    fn smallest(&mut self) -> Option<Proposal> {
        let sizes = self.open.iter().map(|proposal| proposal.size).enumerate();
        let (index, _) = sizes.min_by_key(|(_, size)| *size)?;
        Some(self.open.remove(index))
    }

    /// True if texts may have been left out.
    pub fn is_full(&self) -> bool {
        self.seen.len() >= TEXTS_MAX
    }

    /// Adds the proposals of the edits that cure these kinds of failure. On the original, edits for all kinds are tried.
    pub fn extend(&mut self, original: &Swept, design: &Swept, kinds: &[FindingKind]) {
        if self.is_full() || design.is_no_known_cure(original) {
            return;
        }
        let (proposal, original) = (design.proposal(), &original.candidate);
        self.seen.insert(proposal.text.clone());
        let scenario = design.written();
        let editable = Editable::new(&proposal.text, &scenario);
        for (index, edit) in ALL_EDITS.iter().enumerate() {
            let has_room = proposal.names().len() < RULES_MAX || proposal.edits.contains(&index);
            let cures = proposal.edits.is_empty() || edit.cures.iter().any(|kind| kinds.contains(kind));
            if !has_room || proposal.edits.len() == EDITS_MAX || !cures || !fits(edit, design) {
                continue;
            }
            for text in vetoes::allowed_texts(edit, &editable) {
                // One edit can undo another. The offer names the fewest edits that give its text.
                let is_detour =
                    |known: &&mut Proposal| known.edits.len() > proposal.edits.len() + 1 && known.text == text;
                if let Some(known) = self.open.iter_mut().find(is_detour) {
                    *known = proposal.edited(original, index, text);
                } else if self.seen.len() < TEXTS_MAX && self.seen.insert(text.clone()) {
                    self.open.push(proposal.edited(original, index, text));
                }
            }
        }
    }
}

/// True if further edits of this design are worth trying. A first edit may only prepare the next one, which a renewal never does. Of
/// two or more, each must be of use, and they must have begun with the worst failure: the other orders give the same texts.
pub(super) fn is_promising(design: &Swept, original: &Swept, tried: &[Rc<Swept>]) -> bool {
    let worst = original.worst();
    let count = |own: &Swept| own.failing.iter().filter(|verdict| **verdict == worst).count();
    let keeps_worst =
        worst.kind() != Some(FindingKind::Duplicate) && count(design) == count(original) && design.worst() == worst;
    match design.proposal().edits[..] {
        [] => true,
        [edit] => ALL_EDITS[edit].name != "renew-lease" || !design.adds_nothing_to(original),
        _ => {
            !keeps_worst && !design.adds_nothing_to(original) && !tried.iter().any(|part| design.adds_nothing_to(part))
        }
    }
}

/// Edits without an assumption or a weaker promise come first: each combination is made once, and the others only when needed.
fn fits(edit: &Edit, design: &Swept) -> bool {
    let proposal = design.proposal();
    let is_at_outside_party = |promise: &usize| exactly_once_at(design.scenario(), *promise).is_some();
    let is_opposite = |name: &&str| {
        let has_both = |group: &&[&str]| group.contains(name) && group.contains(&edit.name);
        *name != edit.name && OPPOSITES.iter().any(has_both)
    };
    match edit.role {
        _ if proposal.has(EditRole::Receiver) || proposal.names().iter().any(is_opposite) => false,
        EditRole::Own => proposal.is_own(),
        EditRole::Assumption => !proposal.has(EditRole::AtMostOnce),
        EditRole::AtMostOnce => design.broken.iter().any(is_at_outside_party),
        // An inbox would hide a fault of the sender that needs no crash.
        EditRole::Receiver => {
            proposal.edits.is_empty() && !design.fails_without_crash() && design.kinds() == [FindingKind::Duplicate]
        }
    }
}
