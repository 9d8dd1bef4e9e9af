//! The verdict on a run: one of five.

use crate::model::program::FindingKind;
use std::fmt;

/// The verdict on a run, worst first. Only [`Verdict::Healthy`] is good news.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[warn(missing_docs)]
pub enum Verdict {
    /// A promise is broken; the kind of the worst finding.
    Broken(FindingKind),
    /// A fault never struck, so the run does not show what it does.
    NotHit,
    /// There is no promise, or the promises leave a gap, such as a call of an outside party that no promise mentions.
    NothingPromised,
    /// Work repeats for ever, the run was stopped at a limit, or a later `until` would give another result. A draft gets it in place of
    /// *healthy* from [`load`](crate::load).
    Unknown,
    /// Something was promised, every promise holds, and every fault struck.
    Healthy,
}

#[warn(missing_docs)]
impl Verdict {
    /// All verdicts, worst first.
    pub fn all() -> impl Iterator<Item = Verdict> {
        let others = [
            Verdict::NotHit,
            Verdict::NothingPromised,
            Verdict::Unknown,
            Verdict::Healthy,
        ];
        FindingKind::ALL.into_iter().map(Verdict::Broken).chain(others)
    }

    /// Name in JSON: the finding's kind, `healthy`, `not-hit`, `nothing-promised`, `unknown`.
    pub fn name(self) -> &'static str {
        match self {
            Verdict::Broken(kind) => kind.name(),
            Verdict::NotHit => "not-hit",
            Verdict::NothingPromised => "nothing-promised",
            Verdict::Unknown => "unknown",
            Verdict::Healthy => "healthy",
        }
    }

    /// The name without spaces, for class names.
    #[doc(hidden)]
    pub fn slug(self) -> &'static str {
        match self {
            Verdict::Broken(FindingKind::WrongValue) => "wrong-value",
            Verdict::Broken(FindingKind::OutOfOrder) => "out-of-order",
            _ => self.name(),
        }
    }

    /// A shape for each verdict, readable without colour.
    pub fn symbol(self) -> char {
        match self {
            Verdict::Broken(FindingKind::Phantom) => '?',
            Verdict::Broken(FindingKind::Lost) => '✗',
            Verdict::Broken(FindingKind::Duplicate) => '≡',
            Verdict::Broken(FindingKind::WrongValue) => '≠',
            Verdict::Broken(FindingKind::OutOfOrder) => '⇅',
            Verdict::Broken(FindingKind::Stuck) => '■',
            Verdict::Broken(FindingKind::Blocked) => '‖',
            Verdict::Broken(FindingKind::DeadLettered) => '†',
            Verdict::Broken(FindingKind::Growth) => '↗',
            Verdict::NotHit => '○',
            Verdict::NothingPromised => '∅',
            Verdict::Unknown => '…',
            Verdict::Healthy => '✓',
        }
    }

    /// True only for [`Verdict::Healthy`].
    pub fn is_healthy(self) -> bool {
        self == Verdict::Healthy
    }

    /// The kind of the worst finding, if a promise is broken.
    pub fn kind(self) -> Option<FindingKind> {
        match self {
            Verdict::Broken(kind) => Some(kind),
            _ => None,
        }
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn verdicts_are_ordered_worst_first_and_have_names_and_symbols_of_their_own() {
        let all: Vec<Verdict> = Verdict::all().collect();
        assert!(all.is_sorted());
        let different = |texts: Vec<String>| texts.iter().collect::<std::collections::BTreeSet<_>>().len();
        assert_eq!(different(all.iter().map(|v| v.name().to_owned()).collect()), all.len());
        assert_eq!(
            different(all.iter().map(|v| v.symbol().to_string()).collect()),
            all.len()
        );
        assert!(all.iter().all(|verdict| !verdict.slug().contains(' ')));
    }
}
