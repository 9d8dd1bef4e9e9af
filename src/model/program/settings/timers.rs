//! The end of a run whose text has no `until`, although a poller compares with the clock and would never come to rest.

use crate::base::value::Millis;

const MINUTE: Millis = 60_000;

/// The shortest run.
const LENGTH_MIN: Millis = 10 * MINUTE;

/// The run lasts this many times its slowest timer, so that a retry and its retry fit in.
const MARGIN: Millis = 3;

/// Rounds of the fastest poller for which a timer is awaited; at least an hour. Each costs time at each crash point.
const ROUNDS_MAX: Millis = 4_000;

/// The times for which a program waits.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Timers {
    times: Vec<Millis>,
    /// Those that are an age or a timeout, and not the time of a trigger or of work.
    pub ages: Vec<Millis>,
    /// All but the times of inputs and starts.
    pub waits: Vec<Millis>,
    /// Ages that are written as a number of seconds. Only the lengths of faults use them.
    pub seconds: Vec<Millis>,
    fastest_poll: Option<Millis>,
    slowest_poll: Millis,
}

impl Timers {
    pub fn add(&mut self, time: Millis, is_poll: bool) {
        self.times.push(time);
        if is_poll {
            self.fastest_poll = Some(self.fastest_poll.map_or(time, |known| known.min(time)));
            self.slowest_poll = self.slowest_poll.max(time);
        }
    }

    pub fn is_awaited(&self, time: Millis) -> bool {
        time <= (ROUNDS_MAX * self.fastest_poll.unwrap_or(0))
            .clamp(60 * MINUTE, crate::base::limits::DAYS * 60 * MINUTE)
    }

    pub fn until(&self) -> Millis {
        let slowest = self
            .times
            .iter()
            .copied()
            .filter(|time| self.is_awaited(*time))
            .max()
            .unwrap_or(0);
        ((MARGIN * slowest + MINUTE - 1) / MINUTE * MINUTE).max(LENGTH_MIN)
    }

    /// The slowest timer, if the run does not wait for it.
    pub fn too_slow(&self) -> Option<Millis> {
        self.longest().filter(|time| !self.is_awaited(*time))
    }

    /// The time until a poller finds a row old enough: the longest age, and one round of the slowest poller.
    pub fn wait_for_cut_off(&self) -> Option<Millis> {
        let age = self.ages.iter().max()?;
        Some(age.saturating_add(self.slowest_poll))
    }

    /// The time for which work can lie until a timer takes it up again.
    pub fn longest_wait(&self) -> Millis {
        self.wait_for_cut_off().max(self.longest()).unwrap_or(0)
    }

    pub fn longest(&self) -> Option<Millis> {
        self.times.iter().copied().max()
    }
}
