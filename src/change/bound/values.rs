//! Chooses the values to try: the ends of the scale, the durations of the text and their sums, and bisection between two outcomes.

use super::samples::{Samples, TrialKey};
use super::{Outcome, Scale};
use crate::base::value::Millis;

/// Limit of values that are tried even if their neighbours have the same outcome.
const CANDIDATES_MAX: usize = 40;

/// Every count up to this one is tried.
const SMALL_COUNTS: i64 = 12;

/// If the end of the scale fails, a value this many times as large is tried.
const FAR: i64 = 10;

pub(super) struct Values {
    pub scale: Scale,
    written: Option<i64>,
    /// The other durations of the text, without repeats.
    durations: Vec<Millis>,
    reach: Reach,
}

#[derive(Clone, Copy)]
enum Reach {
    Initial,
    /// The scale was extended to a far value with a different outcome. Holds the initial scale.
    Far(Scale),
    Final,
}

impl Values {
    pub fn new(scale: Scale, written: Option<i64>, durations: Vec<Millis>) -> Values {
        Values {
            scale,
            written,
            durations,
            reach: Reach::Initial,
        }
    }

    /// Returns the next missing trial as `Err`, or `Ok` if all are made. The borders come first, so that a search that ends early has
    /// them. The ends of each range get a thorough trial, the values within it a quick one.
    pub fn complete(&mut self, samples: &Samples) -> Result<(), TrialKey> {
        let (scale, candidates) = (self.scale, self.candidates());
        for with_crash in [false, true] {
            let sides = samples
                .borders(scale, false)
                .into_iter()
                .flat_map(|(below, above)| [below, above]);
            for value in self.written.into_iter().chain([scale.max, scale.min]).chain(sides) {
                samples.at(value, with_crash)?;
            }
            for (below, above) in samples.gaps(scale, with_crash) {
                if let Some(value) = between(scale, &candidates, below, above) {
                    samples.at(value, with_crash)?;
                }
            }
        }
        for with_crash in [false, true] {
            let sides = samples
                .borders(scale, with_crash)
                .into_iter()
                .flat_map(|(below, above)| [below, above]);
            for value in sides.map(Some).chain([self.written, Some(scale.max), Some(scale.min)]) {
                samples.get(TrialKey::thorough(value, with_crash))?;
            }
        }
        for with_crash in [false, true] {
            for value in &candidates {
                samples.at(*value, with_crash)?;
            }
        }
        (self.scale, self.reach) = match self.reach {
            Reach::Initial => match self.far_scale(samples)? {
                Some(far) => (far, Reach::Far(scale)),
                None => (scale, Reach::Final),
            },
            Reach::Far(initial) => {
                let borders = [false, true]
                    .into_iter()
                    .flat_map(|with_crash| samples.borders(scale, with_crash));
                let highest = borders.map(|(_, above)| above).max().unwrap_or(0);
                (
                    scale.reaching((highest + highest / 4).clamp(initial.max, scale.max)),
                    Reach::Final,
                )
            }
            Reach::Final => return Ok(()),
        };
        self.complete(samples)
    }

    /// Returns a longer scale if its end has another outcome: a batch or a long outage can put a border far beyond the value.
    fn far_scale(&self, samples: &Samples) -> Result<Option<Scale>, TrialKey> {
        let scale = self.scale;
        let longest = self.durations.iter().copied().filter(|_| !scale.is_of_counts()).max();
        let factor = if samples.at(scale.max, true)?.verdict.kind().is_some() {
            FAR
        } else {
            1
        };
        let far = scale.reaching((scale.max * factor).max(3 * longest.unwrap_or(0)));
        for with_crash in [false, true] {
            let outcome = samples.at(far.max, with_crash)?.outcome();
            if outcome != Outcome::Unknown && outcome != samples.at(scale.max, with_crash)?.outcome() {
                return Ok(Some(far));
            }
        }
        Ok(None)
    }

    /// Values at which the outcome is likely to change, each with its successor on the scale; the most likely first.
    fn candidates(&self) -> Vec<i64> {
        let (scale, times) = (self.scale, &self.durations);
        let mut all: Vec<i64> = Vec::new();
        let sides = |value: i64| [scale.snapped(value), scale.above(scale.snapped(value))];
        let eighths = (1..8).map(|eighth| scale.snapped(scale.max / 8 * eighth));
        if scale.is_of_counts() {
            all.extend((1..=SMALL_COUNTS).chain(eighths));
        } else {
            all.extend(times.iter().flat_map(|time| sides(*time)).chain(eighths));
            all.extend(times.iter().flat_map(|time| sides(2 * time)));
            let pairs = (0..times.len()).flat_map(|one| (0..one).map(move |other| (times[one], times[other])));
            all.extend(
                pairs
                    .flat_map(|(one, other)| [one + other, (one - other).abs()])
                    .flat_map(sides),
            );
        }
        let mut candidates = Vec::new();
        for value in all.into_iter().filter(|value| *value <= scale.max) {
            if candidates.len() < CANDIDATES_MAX && !candidates.contains(&value) {
                candidates.push(value);
            }
        }
        candidates
    }
}

/// Returns the candidate that is nearest to the middle between two values, or else the middle.
fn between(scale: Scale, candidates: &[i64], below: i64, above: i64) -> Option<i64> {
    let middle = below.midpoint(above);
    let is_inside = |value: &i64| below < *value && *value < above;
    let nearest = candidates
        .iter()
        .copied()
        .filter(is_inside)
        .min_by_key(|value| (value - middle).abs());
    nearest.or([scale.snapped(middle), scale.above(below)].into_iter().find(is_inside))
}
