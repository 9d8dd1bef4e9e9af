//! The *textbook form*: each handler does its inbox entry, its work and its outbox rows in one transaction, and then
//! acknowledges. Each party that is likely to take a key has one. A status that a message could overtake only moves forward.
//!
//! Engineers do not search for this repair, so it is written at once: each of its edits, in each handler that needs it. A handler stays
//! as it is where an edit would meet a veto.

use crate::change::edits::design::candidate::{Candidate, Proposal};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::handler::Handler;
use crate::change::edits::rules::vetoes::forbids_text;
use crate::change::edits::table::{EDITS, ProposeInHandler};
use crate::language::parse_if_valid;

/// Times that one edit is made in one handler: once for each party that it calls, or status that it sets.
const ROUNDS_MAX: usize = 16;

/// `None` if the original has that form.
pub(super) fn of(original: &Candidate) -> Option<Proposal> {
    let mut proposal = original.proposal.clone();
    for (index, edit) in EDITS.iter().enumerate() {
        let Some(propose) = edit.where_needed else { continue };
        let text = made_everywhere(&proposal.text, propose)?;
        if text != proposal.text {
            proposal = proposal.edited(original, index, text);
        }
    }
    proposal.is_textbook_form = true;
    (!proposal.edits.is_empty()).then_some(proposal)
}

fn made_everywhere(text: &str, propose: ProposeInHandler) -> Option<String> {
    let scenario = parse_if_valid(text)?;
    let editable = Editable::new(text, &scenario);
    let mut text = text.to_owned();
    for handler in editable
        .triggers()
        .filter_map(|trigger| Handler::at(&editable, trigger))
    {
        let first_allowed = |now: &Editable<'_>| {
            let mut texts = propose(now, handler.find(now)?).into_iter();
            texts.find(|edited| !forbids_text(now, edited))
        };
        for _ in 0..ROUNDS_MAX {
            let Some(edited) = editable.then(&text, first_allowed) else {
                break;
            };
            text = edited;
        }
    }
    Some(text)
}
