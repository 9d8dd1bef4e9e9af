//! Outcomes: statements about one run or about all crash points, such as `lost and effects 0`.

use crate::model::program::FindingKind;

/// All its clauses must be true. Never empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LessonOutcome(pub Vec<OutcomeClause>);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OutcomeClause {
    Run(RunClause),
    Sweep(SweepClause),
}

/// A statement about the run with the scenario's own faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RunClause {
    Healthy,
    Broken,
    Finding(FindingKind),
    /// Effects of the first promise that pairs causes and effects.
    Effects(usize),
}

/// A statement about the runs without a crash and with one crash at each crash point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SweepClause {
    Holds,
    Fails,
    FailsAt(usize),
    Never(FindingKind),
    Sometimes(FindingKind),
}

impl LessonOutcome {
    /// # Errors
    /// The words of the first clause that is unknown.
    pub fn read(words: &[&str]) -> Result<LessonOutcome, String> {
        let clauses = words.split(|word| *word == "and");
        let clauses = clauses.map(|words| OutcomeClause::read(words).ok_or_else(|| words.join(" ")));
        clauses.collect::<Result<_, _>>().map(LessonOutcome)
    }

    /// Returns the forms of all clauses, for messages.
    pub fn forms() -> Vec<&'static str> {
        let kinds = FindingKind::ALL.map(FindingKind::name);
        let others = [
            "effects N",
            "holds",
            "fails",
            "fails at N",
            "never KIND",
            "sometimes KIND",
        ];
        [&["healthy", "broken"][..], &kinds, &others].concat()
    }

    pub fn needs_sweep(&self) -> bool {
        self.0.iter().any(|clause| matches!(clause, OutcomeClause::Sweep(_)))
    }

    pub fn needs_run(&self) -> bool {
        self.0.iter().any(|clause| matches!(clause, OutcomeClause::Run(_)))
    }

    pub fn counts_effects(&self) -> bool {
        let mut clauses = self.0.iter();
        clauses.any(|clause| matches!(clause, OutcomeClause::Run(RunClause::Effects(_))))
    }
}

impl OutcomeClause {
    fn read(words: &[&str]) -> Option<OutcomeClause> {
        Some(match words {
            ["healthy"] => OutcomeClause::Run(RunClause::Healthy),
            ["broken"] => OutcomeClause::Run(RunClause::Broken),
            ["effects", count] => OutcomeClause::Run(RunClause::Effects(count.parse().ok()?)),
            ["holds"] => OutcomeClause::Sweep(SweepClause::Holds),
            ["fails"] => OutcomeClause::Sweep(SweepClause::Fails),
            ["fails", "at", count] => OutcomeClause::Sweep(SweepClause::FailsAt(count.parse().ok()?)),
            ["never", kind @ ..] => OutcomeClause::Sweep(SweepClause::Never(finding_kind(kind)?)),
            ["sometimes", kind @ ..] => OutcomeClause::Sweep(SweepClause::Sometimes(finding_kind(kind)?)),
            kind => OutcomeClause::Run(RunClause::Finding(finding_kind(kind)?)),
        })
    }
}

/// Reads `lost`, `out of order` or `out-of-order`.
pub(super) fn finding_kind(words: &[&str]) -> Option<FindingKind> {
    let name = words.join("-");
    let mut kinds = FindingKind::ALL.into_iter();
    kinds.find(|kind| kind.name().replace(' ', "-") == name)
}
