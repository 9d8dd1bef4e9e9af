//! The outcomes of a design's crashes, summarised for a list of designs.

use super::DesignCheck;
use crate::judge::verdict::Verdict;
use crate::model::program::{EffectCount, Promise, PromiseKind, Relation};
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CrashOutcomes {
    /// The verdict without a crash.
    pub without: Verdict,
    /// The verdict of each crash point that was tried, in the order of the run.
    pub points: Vec<Verdict>,
    /// The worst verdict at each place in the program, over all instances and visits.
    pub places: Vec<Verdict>,
    /// Where the promise of the worst finding expects its effects.
    pub effect: Option<Relation>,
    /// That promise is `one`, so a loss would break it, too.
    pub is_exactly_once: bool,
}

impl DesignCheck {
    pub(crate) fn outcomes(&self) -> CrashOutcomes {
        let mut indices = BTreeMap::new();
        let (mut points, mut places) = (Vec::new(), Vec::new());
        for swept in &self.sweep.points {
            let Some(verdict) = swept.verdict else { continue };
            let place = (&swept.point.step.service, &swept.point.step.step, swept.point.side);
            let index = *indices.entry(place).or_insert(places.len());
            match places.get_mut(index) {
                Some(worst) => *worst = verdict.min(*worst),
                None => places.push(verdict),
            }
            points.push(verdict);
        }

        let promise = self.worst_promise();
        CrashOutcomes {
            without: self.sweep.without,
            points,
            places,
            effect: promise.and_then(|promise| promise.relations().pop()),
            is_exactly_once: promise.is_some_and(|promise| {
                matches!(
                    promise.kind,
                    PromiseKind::Each {
                        count: EffectCount::One,
                        ..
                    }
                )
            }),
        }
    }

    fn worst_promise(&self) -> Option<&Promise> {
        let finding = self.worst_point()?.worst.as_deref()?;
        self.subject.scenario.promises.get(finding.promise)
    }
}
