//! The amount of harm in a run. It tells whether one more fault makes a failing run worse.

use crate::base::texts::Language;
use crate::judge::verdict::{self, Assessment, Finding, FindingDetails, PromiseCount};
use crate::model::program::{FindingKind, Program};

#[derive(Clone, Debug, Default)]
pub struct HarmAmount {
    /// Kind of the worst finding.
    kind: Option<FindingKind>,
    /// Effects too many or missing, and other findings, of this kind.
    amount: usize,
    count: Option<PromiseCount>,
}

impl HarmAmount {
    pub fn of(assessment: &Assessment) -> HarmAmount {
        let Some(worst) = assessment.findings.first() else {
            return HarmAmount::default();
        };
        let alike = assessment.findings.iter().filter(|finding| finding.kind == worst.kind);
        HarmAmount {
            kind: Some(worst.kind),
            amount: alike.map(amount).sum(),
            count: assessment.counts.get(worst.promise).copied(),
        }
    }

    /// For a run of a sweep, which keeps only its worst finding.
    pub fn of_finding(worst: &Finding) -> HarmAmount {
        HarmAmount {
            kind: Some(worst.kind),
            amount: amount(worst),
            count: None,
        }
    }

    pub fn is_of_same_kind(&self, other: &HarmAmount) -> bool {
        self.kind.is_some() && self.kind == other.kind
    }

    pub fn exceeds(&self, other: &HarmAmount) -> bool {
        self.amount > other.amount
    }

    /// Returns "3 events", if the broken promise counts effects.
    pub fn effects(&self, program: &Program, language: Language) -> Option<String> {
        let PromiseCount::Each {
            cause, effects, effect, ..
        } = self.count?
        else {
            return None;
        };
        Some(verdict::number_of_effects(program, effects, [cause, effect], language))
    }
}

fn amount(finding: &Finding) -> usize {
    match (&finding.details, finding.kind) {
        (FindingDetails::Pairing { effects, .. }, FindingKind::Duplicate) => effects.len().saturating_sub(1),
        (FindingDetails::Pairing { effects, .. }, FindingKind::Phantom) => effects.len(),
        (FindingDetails::Size { found, .. }, _) => *found,
        _ => 1,
    }
}
