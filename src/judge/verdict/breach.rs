//! The findings of a run in short: which promises it breaks in which way, and whether the text expects that.

use super::Finding;
use crate::model::program::{ExpectedFinding, FindingKind, Scenario};
use std::collections::BTreeSet;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Breach {
    pub promise: usize,
    pub kind: FindingKind,
    /// Index of an entry of the `expect` line that names it.
    pub expected: Option<usize>,
}

impl Breach {
    /// Returns each once, in the order of the findings.
    pub fn all(scenario: &Scenario, findings: &[Finding]) -> Rc<[Breach]> {
        let breaches = findings.iter().flat_map(|finding| {
            let entries = (0..scenario.expected.len()).filter(|entry| finding.meets(&scenario.expected[*entry]));
            let mut entries = Vec::from_iter(entries.map(Some));
            entries.extend(entries.is_empty().then_some(None));
            let (promise, kind) = (finding.promise, finding.kind);
            entries.into_iter().map(move |expected| Breach {
                promise,
                kind,
                expected,
            })
        });
        let mut known = BTreeSet::new();
        breaches.filter(|breach| known.insert(*breach)).collect()
    }
}

impl Finding {
    pub(crate) fn meets(&self, expected: &ExpectedFinding) -> bool {
        expected.kind == self.kind && expected.subject.iter().all(|subject| self.is_about(subject))
    }
}
