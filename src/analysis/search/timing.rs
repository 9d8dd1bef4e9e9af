//! Other timings of a design, as edits of its text: timers in other phases, inputs closer or further apart, and a longer run.
//!
//! A timing must be one that the real system can have. Its text can be opened, so that a failure can be watched.

mod inputs;
mod plan;
mod timer;

pub(super) use inputs::delays;
pub(crate) use plan::TimingPlan;
pub(crate) use timer::{Timer, timers};

use crate::base::limits::DAYS;
use crate::base::texts::{self, Language};
use crate::base::value::{Duration, Millis, Name};
use crate::language::edit;
use crate::language::outline::{Block, Outline, Splice, Word, WordKind};
use inputs::Spacing;
use timer::Shift;

/// Timers of a text that are shifted. Each instance has its own.
const TIMERS_MAX: usize = 8;

const TIME_MAX: Millis = DAYS * 86_400_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Timing {
    /// By timer: the time by which its rounds come later.
    phases: [Millis; TIMERS_MAX],
    spacing: Option<Spacing>,
    /// The run lasts up to the [`Horizon`].
    pub is_longer: bool,
}

/// The ends that a run needs so that the effect of a large value shows.
#[derive(Clone, Debug, Default)]
pub(crate) struct Horizon {
    until: Millis,
    /// Time for which a clean-up with a number of rounds goes on.
    extra: Millis,
}

impl Horizon {
    /// Moves the ends of a text by `extra`, and its `until` to `least` at least.
    pub fn of(text: &str, extra: Millis, least: Millis) -> Horizon {
        let until = until(&Outline::new(text)).map_or(0, |(_, time)| (time + extra).max(least));
        Horizon { until, extra }
    }
}

/// The shift of one timer, as the reader sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimerShift {
    process: Name,
    shift: Shift,
}

impl TimerShift {
    /// "the timer of Worker#2 fires 3 s later".
    pub(crate) fn clause(&self, language: Language) -> String {
        let (shift, time) = match self.shift {
            Shift::Earlier(time) => ("earlier", time),
            Shift::Later(time) | Shift::Restarted(time) => ("later", time),
            Shift::InputsLater(time) => ("inputs", time),
        };
        texts::bound_shift(language, &self.process, shift, &texts::duration(time, language))
    }
}

impl Timing {
    pub const LONGER: Timing = Timing {
        phases: [0; TIMERS_MAX],
        spacing: None,
        is_longer: true,
    };

    pub fn shifts_timers(self) -> bool {
        self.phases.iter().any(|by| *by > 0)
    }

    fn with_phase(mut self, timer: usize, by: Millis) -> Timing {
        self.phases[timer] = by;
        self
    }

    pub fn described(self, outline: &Outline<'_>) -> Vec<TimerShift> {
        let shifted = timers(outline).into_iter().zip(self.phases).filter(|(_, by)| *by > 0);
        let described = |(timer, by): (Timer<'_, '_>, Millis)| TimerShift {
            process: timer.process().into(),
            shift: timer.shift(by),
        };
        shifted.map(described).collect()
    }

    pub fn applied(self, outline: &Outline<'_>, horizon: &Horizon) -> String {
        if !self.is_longer {
            return outline.text.to_owned();
        }
        let timers = timers(outline);
        let mut shifts = timers.iter().zip(self.phases).filter(|(_, by)| *by > 0);
        // A timer that must start on time is shifted by delaying everything else.
        let anchor = shifts.find_map(|(timer, by)| match timer.shift(by) {
            Shift::InputsLater(time) => Some((timer, time)),
            _ => None,
        });
        let (mut splices, mut delay) = match (anchor, self.spacing) {
            (Some((timer, by)), _) => (inputs::delayed(outline, &timers, timer, by), by),
            (None, Some(spacing)) => spacing.splices(outline),
            (None, None) => (Vec::new(), 0),
        };
        let rest = anchor.map_or(0, |(_, by)| by);
        let shifts = timers.iter().zip(self.phases).map(|(timer, by)| match anchor {
            Some((anchor, _)) if anchor.has_same_start(timer) => (timer, Shift::Later(0)),
            // It moves with the first instance of its service.
            _ if timer.instance > 1 => (timer, timer.shift(by)),
            _ => (timer, timer.shift(by + rest)),
        });
        let shifts: Vec<(&Timer<'_, '_>, Shift)> = shifts.collect();
        let mut restarts = Vec::new();
        for &(timer, shift) in shifts.iter().filter(|_| self.spacing.is_none()) {
            splices.extend(timer.splices(outline, shift, horizon.extra));
            if let Shift::Later(by) | Shift::Restarted(by) = shift {
                delay = delay.max(by);
            }
            if let Shift::Restarted(by) = shift {
                let start = shifts.iter().find_map(|(first, shift)| match shift {
                    Shift::Later(by @ 1..) if timer.has_same_start(first) => Some(*by),
                    _ => None,
                });
                restarts.push(timer.restart(by, timer.first + start.unwrap_or(0)));
            }
        }
        // Two timers of an instance have one start.
        restarts.dedup_by_key(|restart| restart.process());
        let end = until(outline).filter(|(_, time)| delay > 0 || horizon.until > *time);
        splices.extend(end.map(|(word, time)| set(word, time.max(horizon.until) + delay)));
        let mut distinct: Vec<Splice> = Vec::new();
        for splice in splices {
            if distinct.iter().all(|known| known.0 != splice.0) {
                distinct.push(splice);
            }
        }
        let text = outline.spliced(distinct);
        restarts
            .iter()
            .fold(text, |text, restart| edit::insert(&text, restart).0)
    }
}

/// The time behind a word.
fn time_behind<'o, 't>(words: &'o [Word<'t>], word: &str) -> Option<(&'o Word<'t>, Millis)> {
    words.windows(2).find_map(|pair| match pair[1].kind {
        WordKind::Time(time) if pair[0].is(word) => Some((&pair[1], time)),
        _ => None,
    })
}

fn until<'o, 't>(outline: &'o Outline<'t>) -> Option<(&'o Word<'t>, Millis)> {
    let head = outline.blocks.iter().find(|block| block.is("scenario"))?;
    head.children
        .iter()
        .find_map(|block| time_behind(&block.words, "until"))
}

/// The count of `at … times`.
fn rounds<'o, 't>(trigger: &'o Block<'t>) -> Option<(&'o Word<'t>, i64)> {
    match &*trigger.words {
        [at, _, times, count, ..] if at.is("at") && times.is("times") => match count.kind {
            WordKind::Int(rounds) => Some((count, rounds)),
            _ => None,
        },
        _ => None,
    }
}

fn set(word: &Word<'_>, time: Millis) -> Splice {
    (word.span(), Duration(time.min(TIME_MAX)).to_string())
}
