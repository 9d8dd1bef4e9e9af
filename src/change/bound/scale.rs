//! The values that a number can take on a slider and in a search.

use super::NumberKind;
use crate::base::value::Millis;

pub(super) const SECOND: Millis = 1_000;
const MINUTE: Millis = 60 * SECOND;
const HOUR: Millis = 60 * MINUTE;
pub(super) const DAY: Millis = 24 * HOUR;

/// The longest time that a text can state.
pub(super) const TIME_MAX: Millis = crate::base::limits::DAYS * DAY;

/// Duration that sizes the scale of a number without a value. Also the least base for comparable durations.
const USUAL: Millis = 30 * SECOND;

/// Durations of more than this many times the value do not stretch its slider.
const COMPARABLE: i64 = 10;

const ROUND_TIMES: [Millis; 16] = [
    10 * SECOND,
    30 * SECOND,
    MINUTE,
    2 * MINUTE,
    5 * MINUTE,
    10 * MINUTE,
    30 * MINUTE,
    HOUR,
    2 * HOUR,
    6 * HOUR,
    DAY,
    2 * DAY,
    7 * DAY,
    14 * DAY,
    30 * DAY,
    90 * DAY,
];

/// A range of values, in milliseconds or as counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Scale {
    pub min: i64,
    pub max: i64,
    /// The smallest step. Long times have larger ones: see [`Scale::step_at`].
    pub step: i64,
}

impl Scale {
    pub(super) const COUNT_MAX: i64 = 1_000_000;

    pub(super) fn of(kind: NumberKind, value: Option<i64>, durations: impl Iterator<Item = Millis>) -> Scale {
        let value = value.unwrap_or(USUAL);
        let step = match value {
            _ if kind.is_count() => 1,
            _ if value % SECOND == 0 => SECOND,
            _ if value % 100 == 0 => 100,
            _ => 10,
        };
        let comparable = durations.filter(|time| !kind.is_count() && *time <= COMPARABLE * value.max(USUAL));
        let scale = Scale {
            min: if kind == NumberKind::Takes {
                0
            } else {
                step.min(value.max(1))
            },
            max: 0,
            step,
        };
        scale.reaching(value.saturating_mul(2).max(3 * comparable.max().unwrap_or(0)))
    }

    /// Returns the scale that ends at the next round value.
    pub(super) fn reaching(self, value: i64) -> Scale {
        let max = match self.is_of_counts() {
            true => {
                let mut round = (1..6).flat_map(|power| [1, 2, 5].map(|factor| factor * 10_i64.pow(power)));
                round.find(|count| *count >= value).unwrap_or(Scale::COUNT_MAX)
            }
            false => {
                let round = ROUND_TIMES.into_iter().find(|time| *time >= value);
                round.unwrap_or_else(|| self.above(value.min(TIME_MAX) - 1))
            }
        };
        Scale { max, ..self }
    }

    pub(super) fn is_of_counts(self) -> bool {
        self.step == 1
    }

    /// The distance from a value to the next: seconds up to 10 minutes, minutes up to 10 hours, hours up to 10 days, then days.
    pub fn step_at(self, value: i64) -> i64 {
        let unit = match value {
            _ if self.is_of_counts() => 1,
            _ if value < SECOND => 10,
            _ if value < 10 * SECOND => 100,
            _ if value < 10 * MINUTE => SECOND,
            _ if value < 10 * HOUR => MINUTE,
            _ if value < 10 * DAY => HOUR,
            _ => DAY,
        };
        unit.max(self.step)
    }

    /// The next value, also beyond the end.
    pub(super) fn above(self, value: i64) -> i64 {
        let step = self.step_at(value);
        (value / step + 1) * step
    }

    /// Returns the nearest value on the scale.
    pub fn snapped(self, value: i64) -> i64 {
        let value = value.clamp(self.min, self.max);
        let step = self.step_at(value);
        ((value + step / 2) / step * step).clamp(self.min, self.max)
    }

    /// All values, ascending.
    pub fn values(self) -> impl Iterator<Item = i64> {
        let all = std::iter::successors(Some(self.min), move |value| Some(self.above(*value)));
        all.take_while(move |value| *value <= self.max)
    }
}
