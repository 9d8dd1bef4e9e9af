//! A row of the table of edits: all that the search and its rules know about one edit.

use crate::change::edits::reading::editable::Editable;
use crate::language::outline::Block;
use crate::model::program::FindingKind;

/// Proposes texts in which one thing is changed.
pub(crate) type Propose = fn(&Editable<'_>) -> Vec<String>;

/// The same for one trigger, the best text first. There is none if the trigger does not need the edit.
pub(crate) type ProposeInHandler = fn(&Editable<'_>, &Block<'_>) -> Vec<String>;

/// A named change of a text.
#[derive(Clone, Copy, Debug)]
pub struct Edit {
    /// Its name in the language files.
    pub name: &'static str,
    pub role: EditRole,
    /// It is combined with other edits only for a design that fails in one of these ways. Alone, it is always tried.
    pub cures: &'static [FindingKind],
    pub(crate) propose: Propose,
    /// Set if it is a part of the textbook form.
    pub(crate) where_needed: Option<ProposeInHandler>,
    traits: &'static [EditTrait],
    moves: &'static [MovedPart],
    /// The names of the vetoes that apply to this edit alone.
    pub(crate) vetoes: &'static [&'static str],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditRole {
    /// Changes only the user's system, and keeps the promises.
    Own,
    /// Declares a feature of another system.
    Assumption,
    /// Trades duplicates for losses, for the choice "perhaps never".
    AtMostOnce,
}

/// A property of an edit that a rule asks about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EditTrait {
    /// Absorbs or outlasts a failure, and leaves its cause.
    Absorbs,
    /// Adds a relay, which keeps a request and sends it later.
    AddsRelay,
    /// Takes a feature out of the design, or only outlasts a failure. Other cures are tried first.
    Blunt,
    /// Gives an outside party an idempotency key.
    GivesKey,
    /// Adds a condition to a write, which may then never change a row.
    GuardsWrite,
    /// Locks the rows that are read.
    LocksRows,
    /// Leaves a request behind the commit, where a crash loses it.
    MayLoseRequest,
    /// Lets a crash or a failure repeat a message or a call.
    MayRepeat,
    /// Asks for a feature that few brokers have.
    NeedsRareBroker,
    /// Helps at once or not at all: it never only prepares another edit.
    PreparesNothing,
    /// Raises a limit, which a longer fault reaches again.
    RaisesLimit,
    /// Widens a transaction, perhaps over a whole loop.
    WidensTransaction,
}

/// Two edits that move the same part are not combined: one would undo the other, and the sentence of the offer would be false.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MovedPart {
    Acknowledgement,
    /// The commit, against the work of its pass.
    Commit,
    /// The number of deliveries after which a message is given up.
    DeliveryLimit,
    /// The end of a lock.
    LockEnd,
    /// The write that marks a request as sent.
    Mark,
}

impl Edit {
    /// An edit that changes only the user's system.
    pub(super) const fn new(name: &'static str, propose: Propose) -> Edit {
        Edit {
            name,
            role: EditRole::Own,
            cures: &[],
            propose,
            where_needed: None,
            traits: &[],
            moves: &[],
            vetoes: &[],
        }
    }

    pub(super) const fn against(self, cures: &'static [FindingKind]) -> Edit {
        Edit { cures, ..self }
    }

    pub(super) const fn in_role(self, role: EditRole) -> Edit {
        Edit { role, ..self }
    }

    pub(super) const fn in_textbook_form(self, propose: ProposeInHandler) -> Edit {
        Edit {
            where_needed: Some(propose),
            ..self
        }
    }

    pub(super) const fn with_traits(self, traits: &'static [EditTrait]) -> Edit {
        Edit { traits, ..self }
    }

    pub(super) const fn moving(self, moves: &'static [MovedPart]) -> Edit {
        Edit { moves, ..self }
    }

    pub(super) const fn with_vetoes(self, vetoes: &'static [&'static str]) -> Edit {
        Edit { vetoes, ..self }
    }

    pub(crate) fn has_trait(&self, sought: EditTrait) -> bool {
        self.traits.contains(&sought)
    }

    pub(crate) fn moves_statement(&self) -> bool {
        self.moves.iter().any(|part| *part != MovedPart::DeliveryLimit)
    }

    /// True if both move the same part.
    pub(crate) fn undoes(&self, other: &Edit) -> bool {
        self.name != other.name && self.moves.iter().any(|part| other.moves.contains(part))
    }
}
