//! Generates edited versions of a design, the smallest change first.
//!
//! It begins with the textbook form, and then tries all combinations of edits. If none of them holds, it goes on with those that edit one
//! service, since a design with several flaws has more combinations than can be tried. Other values of the numbers come last.

use crate::base::limits;
use crate::change::edits::design::candidate::Proposal;
use crate::change::edits::design::settings;
use crate::change::edits::design::swept::Swept;
use crate::change::edits::offer::service_cure::edited_service;
use crate::change::edits::read;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::rules::vetoes;
use crate::change::edits::table::{EDITS, Edit, EditRole, EditTrait, exactly_once_at};
use crate::model::program::FindingKind;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Limit of texts that are proposed.
const TEXTS_MAX: usize = 500;

/// Limit of edits in one text. Unlike in [`limits::REPAIR_EDITS`], the same edit at two places counts twice.
const EDITS_MAX: usize = 4;

/// The size of an outbox, an inbox and a key for one handler.
const ONE_HANDLER_SIZE: usize = 25;
/// Puts a number behind all named edits.
const SETTING_SIZE: usize = 1_000;

#[derive(Default)]
pub(crate) struct Exploration {
    open: Vec<Proposal>,
    /// It is tried next: the textbook form, or a choice that has got the key which it lacked.
    urgent: Option<Proposal>,
    /// Set once the edits of the original are proposed. After the textbook form, they may not be needed.
    has_begun: bool,
    /// A textbook form that is within reach. It joins the edits of the original, and competes with them by its size.
    late: Option<Proposal>,
    seen: BTreeSet<String>,
    /// The texts that do not count against [`TEXTS_MAX`].
    earlier_texts: usize,
    /// Set once only the edits of one service are combined.
    pub is_narrowed: bool,
    /// Remaining changes of numbers, in reverse order. `None` until the named edits are used up.
    settings: Option<Vec<Proposal>>,
}

impl Exploration {
    /// Combines only the edits of one service, and changes no number.
    pub fn by_service() -> Exploration {
        Exploration {
            is_narrowed: true,
            settings: Some(Vec::new()),
            ..Exploration::default()
        }
    }

    /// A smaller edit may do as well as a textbook form that is within reach, so that comes first only if `is_always_first`.
    pub fn begin_with(&mut self, textbook_form: Proposal, is_always_first: bool) {
        if is_always_first || !is_within_reach(&textbook_form) {
            self.urgent = Some(textbook_form);
        } else {
            self.late = Some(Proposal {
                is_textbook_form: false,
                ..textbook_form
            });
        }
    }

    /// Returns the next text: the smallest of the edits if `with_edits`, and after those the numbers.
    pub fn next(&mut self, original: &Swept, with_edits: bool) -> Option<Proposal> {
        if let Some(proposal) = self.urgent.take() {
            return Some(proposal);
        }
        if !std::mem::replace(&mut self.has_begun, true) {
            self.extend(original, original, &original.kinds_to_cure());
            let may_hide_flaw = original.candidate.undisturbed.kind().is_some();
            if let Some(late) = self
                .late
                .take()
                .filter(|late| !may_hide_flaw && !self.seen.contains(&late.text))
            {
                self.add(late);
            }
        }
        if let Some(proposal) = with_edits.then(|| self.smallest()).flatten() {
            return Some(proposal);
        }
        // Another number can put a race out of the reach of its trial, and leave it in the design.
        if original.candidate.counts_doubts() {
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
                relays: Vec::new(),
                is_textbook_form: false,
            }));
            proposals.reverse();
            proposals
        });
        settings.pop()
    }

    pub fn has_edits_left(&self) -> bool {
        !self.has_begun || !self.open.is_empty()
    }

    fn smallest(&mut self) -> Option<Proposal> {
        let sizes = self.open.iter().map(|proposal| proposal.size).enumerate();
        let (index, _) = sizes.min_by_key(|(_, size)| *size)?;
        Some(self.open.remove(index))
    }

    /// True if texts may have been left out.
    pub fn is_full(&self) -> bool {
        self.seen.len() - self.earlier_texts >= TEXTS_MAX
    }

    /// Goes on with the edits of one service, also with those that were put off for a worse failure elsewhere.
    pub fn narrow(&mut self, original: &Swept, tried: &[Rc<Swept>]) {
        self.is_narrowed = true;
        self.earlier_texts = self.seen.len();
        self.open.retain(is_for_one_service);
        for design in tried.iter().filter(|design| is_for_one_service(design.proposal())) {
            self.continue_from(original, design, tried);
        }
    }

    /// Adds further edits of a design that was tried, if they are worth it.
    pub fn continue_from(&mut self, original: &Swept, design: &Swept, tried: &[Rc<Swept>]) {
        let is_worse_without_faults = design.candidate.undisturbed < original.candidate.undisturbed;
        if !is_worse_without_faults && self.is_promising(design, original, tried) {
            self.extend(original, design, &design.kinds_to_cure());
        }
    }

    /// A first edit may only prepare the next one, which a renewal never does. Of two or more, each must be of use. Among all
    /// combinations they must also have begun with the worst failure: the other orders give the same texts.
    fn is_promising(&self, design: &Swept, original: &Swept, tried: &[Rc<Swept>]) -> bool {
        match design.proposal().edits[..] {
            [] => true,
            [edit] => !EDITS[edit].has_trait(EditTrait::PreparesNothing) || !design.adds_nothing_to(original),
            _ => {
                (self.is_narrowed || !keeps_worst_failure(design, original))
                    && !design.adds_nothing_to(original)
                    && !tried.iter().any(|part| design.adds_nothing_to(part))
            }
        }
    }

    /// Adds the proposals of the edits that cure these kinds of failure. On the original, it adds all edits without a new relay, too.
    pub fn extend(&mut self, original: &Swept, design: &Swept, kinds: &[FindingKind]) {
        if self.is_full() || design.is_no_known_cure(original) {
            return;
        }
        let (proposal, original) = (design.proposal(), &original.candidate);
        self.seen.insert(proposal.text.clone());
        let scenario = design.written();
        let editable = Editable::new(&proposal.text, &scenario);
        for (index, edit) in EDITS.iter().enumerate() {
            let has_room = proposal.names().len() < limits::REPAIR_EDITS || proposal.edits.contains(&index);
            // A new relay that is no known cure could only hide the failure by its delay.
            let may_surprise = proposal.edits.is_empty() && !edit.has_trait(EditTrait::AddsRelay);
            let cures = may_surprise || edit.cures.iter().any(|kind| kinds.contains(kind));
            if !has_room || proposal.edits.len() >= EDITS_MAX || !cures || !fits(edit, design) {
                continue;
            }
            for text in vetoes::allowed_texts(edit, &editable) {
                // One edit can undo another. The offer names the fewest edits that give its text.
                let is_detour =
                    |known: &&mut Proposal| known.edits.len() > proposal.edits.len() + 1 && known.text == text;
                if let Some(known) = self.open.iter_mut().find(is_detour) {
                    *known = proposal.edited(original, index, text);
                } else if !self.is_full() && !self.seen.contains(&text) {
                    self.add(proposal.edited(original, index, text));
                }
            }
        }
    }

    /// Gives an outside party an idempotency key, in a design that lacks only this to be a choice. The limits on texts and edits do not
    /// apply: this one text is known to help.
    pub fn complete_choice(&mut self, original: &Swept, design: &Swept, party: &str) {
        let Some(index) = EDITS.iter().position(|edit| edit.has_trait(EditTrait::GivesKey)) else {
            return;
        };
        let (proposal, scenario) = (design.proposal(), design.written());
        let texts = vetoes::allowed_texts(&EDITS[index], &Editable::new(&proposal.text, &scenario));
        let Some(text) = texts.into_iter().find(|text| has_key(text, party)) else {
            return;
        };
        let keyed = proposal.edited(&original.candidate, index, text);
        if keyed.names().len() > limits::REPAIR_EDITS {
            return;
        }
        self.urgent = match self.open.iter().position(|known| known.text == keyed.text) {
            Some(position) => Some(self.open.remove(position)),
            None => self.seen.insert(keyed.text.clone()).then_some(keyed),
        };
    }

    fn add(&mut self, proposal: Proposal) {
        if !self.is_narrowed || is_for_one_service(&proposal) {
            self.seen.insert(proposal.text.clone());
            self.open.push(proposal);
        }
    }
}

/// True for a change that the combinations of edits find by themselves, together with its steps and choices.
pub(super) fn is_within_reach(proposal: &Proposal) -> bool {
    proposal.size <= ONE_HANDLER_SIZE && edited_service(proposal).is_some()
}

fn has_key(text: &str, party: &str) -> bool {
    read(text).is_some_and(|scenario| {
        let mut records = scenario.program.outsides.iter().map(|outside| &outside.record);
        records.any(|record| &*record.name == party && !record.uniques.is_empty())
    })
}

/// A single edit counts, too: a new receiver belongs to no service.
fn is_for_one_service(proposal: &Proposal) -> bool {
    proposal.edits.len() == 1 || edited_service(proposal).is_some()
}

fn keeps_worst_failure(design: &Swept, original: &Swept) -> bool {
    let worst = original.worst();
    worst.kind() != Some(FindingKind::Duplicate)
        && design.worst() == worst
        && design.points_with(worst) == original.points_with(worst)
}

/// Edits without an assumption or a weaker promise come first: each combination is made once, and the others only when needed.
fn fits(edit: &Edit, design: &Swept) -> bool {
    let proposal = design.proposal();
    let is_at_outside_party = |promise: &usize| exactly_once_at(design.scenario(), *promise).is_some();
    match edit.role {
        _ if proposal.rows().any(|made| edit.undoes(made)) => false,
        EditRole::Own => proposal.is_internal(),
        EditRole::Assumption => !proposal.has(EditRole::AtMostOnce),
        EditRole::AtMostOnce => design.broken.iter().any(is_at_outside_party),
    }
}
