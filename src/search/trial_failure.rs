//! A trial that breaks a promise, or whose work has no end. The design then fails, as it does by a crash.

use crate::judge::verdict::Finding;
use crate::model::program::{FindingKind, Relation, Scenario};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TrialFailure {
    pub kind: FindingKind,
    /// `None` for work without an end. Its promise and line are those of the trial's text.
    pub finding: Option<Rc<Finding>>,
    /// The first line of the broken promise.
    pub promise: String,
    /// Where that promise expects its effects.
    pub effect: Option<Relation>,
}

impl TrialFailure {
    pub(super) fn of(finding: &Finding, text: &str, scenario: &Scenario) -> TrialFailure {
        let promise = text.lines().nth((finding.line as usize).saturating_sub(1));
        TrialFailure {
            kind: finding.kind,
            finding: Some(Rc::new(finding.clone())),
            promise: promise.unwrap_or_default().trim().to_owned(),
            effect: scenario.promises[finding.promise].relations().pop(),
        }
    }

    /// Work that a service tries again for ever is blocked.
    pub(super) fn endless() -> TrialFailure {
        TrialFailure {
            kind: FindingKind::Blocked,
            finding: None,
            promise: String::new(),
            effect: None,
        }
    }
}
