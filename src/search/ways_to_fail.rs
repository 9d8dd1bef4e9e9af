//! The ways in which a design fails: which promise breaks how, and after whose crash.

use crate::base::value::Name;
use crate::judge::verdict::BrokenHow;
use crate::model::program::FindingKind;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct WayToFail {
    pub promise: usize,
    pub kind: FindingKind,
    /// `None` for the run without a crash.
    pub crashed: Option<Name>,
}

impl WayToFail {
    pub fn how(&self) -> BrokenHow {
        (self.promise, self.kind)
    }
}

/// Each way of a sweep, with the number of runs that end so.
#[derive(Clone, Debug, Default)]
pub(crate) struct WaysToFail(BTreeMap<WayToFail, usize>);

impl WaysToFail {
    pub(super) fn add_run(&mut self, crashed: Option<&Name>, broken: impl Iterator<Item = BrokenHow>) {
        let mut seen = BTreeSet::new();
        for (promise, kind) in broken.filter(|how| seen.insert(*how)) {
            let crashed = crashed.cloned();
            *self.0.entry(WayToFail { promise, kind, crashed }).or_default() += 1;
        }
    }

    pub fn iter(&self) -> impl Iterator<Item = &WayToFail> {
        self.0.keys()
    }

    pub fn contains(&self, way: &WayToFail) -> bool {
        self.0.contains_key(way)
    }
}
