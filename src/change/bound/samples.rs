//! The trials that a search has made, and the ranges that follow from them.
//!
//! A lookup that needs another trial returns that [`TrialKey`] as its error, so the planning code keeps no state.

use super::trial::Sample;
use super::{Outcome, Scale, ValueRange};
use std::collections::BTreeMap;

/// A change of the text in addition to the searched number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum OtherChange {
    None,
    /// The index of another number, and its new value.
    Other(usize, i64),
    /// The text of the offer with this index.
    Offer(usize),
}

/// Names a trial.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct TrialKey {
    pub change: OtherChange,
    /// `None`: as in the text.
    pub value: Option<i64>,
    pub with_crash: bool,
    /// Rejects a quick result that skipped timer phases.
    pub is_thorough: bool,
}

impl TrialKey {
    pub fn thorough(value: Option<i64>, with_crash: bool) -> TrialKey {
        TrialKey {
            change: OtherChange::None,
            value,
            with_crash,
            is_thorough: true,
        }
    }

    /// A thorough result replaces a quick one.
    fn key(self) -> TrialKey {
        TrialKey {
            is_thorough: false,
            ..self
        }
    }
}

#[derive(Default)]
pub(super) struct Samples(BTreeMap<TrialKey, Sample>);

impl Samples {
    /// Returns true if it corrects the outcome of an earlier trial.
    pub fn insert(&mut self, question: TrialKey, sample: Sample) -> bool {
        let outcome = sample.outcome();
        let earlier = self.0.insert(question.key(), sample);
        earlier.is_some_and(|earlier| earlier.outcome() != outcome)
    }

    /// Crashes are tried only where the design holds without one.
    pub fn get(&self, question: TrialKey) -> Result<&Sample, TrialKey> {
        let known = |question: TrialKey| {
            let sample = self.0.get(&question.key());
            sample
                .filter(|sample| !(question.is_thorough && sample.is_quick))
                .ok_or(question)
        };
        let without = known(TrialKey {
            with_crash: false,
            ..question
        })?;
        match without.verdict.is_healthy() {
            true => known(question),
            false => Ok(without),
        }
    }

    pub fn at(&self, value: i64, with_crash: bool) -> Result<&Sample, TrialKey> {
        self.get(TrialKey::thorough(Some(value), with_crash).key())
    }

    /// The values of the scale that were tried without a crash, ascending.
    pub fn values(&self, scale: Scale) -> impl Iterator<Item = i64> {
        let plain = self
            .0
            .keys()
            .filter(|key| key.change == OtherChange::None && !key.with_crash);
        plain
            .filter_map(|key| key.value)
            .filter(move |value| (scale.min..=scale.max).contains(value))
    }

    pub fn row(&self, scale: Scale, with_crash: bool) -> impl Iterator<Item = (i64, &Sample)> {
        self.values(scale)
            .filter_map(move |value| Some((value, self.at(value, with_crash).ok()?)))
    }

    /// Joins neighbours with the same outcome. The values between two ranges are not known yet.
    pub fn ranges(&self, scale: Scale, with_crash: bool) -> Vec<ValueRange> {
        let mut ranges: Vec<ValueRange> = Vec::new();
        let mut is_open = false;
        for value in self.values(scale) {
            let Ok(sample) = self.at(value, with_crash) else {
                // This value holds without a crash, so a range that fails without a crash must end before it.
                is_open &= !ranges
                    .last()
                    .is_some_and(|last| matches!(last.outcome, Outcome::Fails(_)));
                continue;
            };
            let count = Some(sample.count).filter(|count| count.holding < count.points);
            match ranges
                .last_mut()
                .filter(|last| is_open && last.outcome == sample.outcome())
            {
                Some(last) => (last.to, last.count) = (value, count.filter(|_| count == last.count)),
                None => ranges.push(ValueRange {
                    from: value,
                    to: value,
                    outcome: sample.outcome(),
                    count,
                }),
            }
            is_open = true;
        }
        ranges
    }

    /// The last value of each range with the first of the next.
    pub fn gaps(&self, scale: Scale, with_crash: bool) -> Vec<(i64, i64)> {
        let ranges = self.ranges(scale, with_crash);
        ranges.windows(2).map(|pair| (pair[0].to, pair[1].from)).collect()
    }

    /// The gaps whose two values are adjacent on the scale.
    pub fn borders(&self, scale: Scale, with_crash: bool) -> Vec<(i64, i64)> {
        let mut gaps = self.gaps(scale, with_crash);
        gaps.retain(|(below, above)| scale.above(*below) >= *above);
        gaps
    }
}
