//! Other timings of a design, as edits of its text: timers in other phases, inputs closer or further apart, and a longer run.
//!
//! A timing must be possible in the real system. It is a complete text, so that the user can open it and watch the failure.
//!
//! A design can hold only because a clean-up happens to run at a harmless moment. So each *timer* (`every`, or a repeated `at` that polls or
//! deletes) is shifted through its period, and all together to the moment just before slow work is recorded.
//!
//! Up to 8 timers are shifted, in up to 3 instances of a service. A bound tries up to 24 phases of each, a repair or sweep 3. The timers of
//! one instance start together. The instances of a service with `at`, `start` or `handle` are not shifted against each other, and the
//! result says so.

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
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Fault, Program, Relation, Request, TriggerKind};
use inputs::InputSpacing;
use timer::Shift;

/// Timers of a text that are shifted. Each instance has its own.
const TIMERS_MAX: usize = 8;

const TIME_MAX: Millis = DAYS * 86_400_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Timing {
    /// By timer: the time by which its rounds come later, or earlier if it is negative.
    phases: [Millis; TIMERS_MAX],
    spacing: Option<InputSpacing>,
    /// The run lasts up to the [`Horizon`].
    pub is_longer: bool,
}

/// Extends a run, so that the effect of a large value shows.
#[derive(Clone, Debug, Default)]
pub(crate) struct Horizon {
    until: Millis,
    /// Additional time for clean-ups that have a fixed number of rounds.
    extra: Millis,
}

impl Horizon {
    /// Extends `until` and clean-ups by `extra`, and `until` to at least `least`.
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

    /// The inputs of each service come right after its first one.
    pub const TOGETHER: Timing = Timing {
        spacing: Some(InputSpacing::Together),
        ..Timing::LONGER
    };

    pub fn shifts_timers(self) -> bool {
        self.phases.iter().any(|by| *by != 0)
    }

    fn with_phase(mut self, timer: usize, by: Millis) -> Timing {
        self.phases[timer] = by;
        self
    }

    /// Returns the shifted timers. Of the timers that must start on time, only the first is shifted, by delaying everything else.
    pub fn described(self, outline: &Outline<'_>) -> Vec<TimerShift> {
        let timers = timers(outline);
        let anchor = self.anchor(&timers).map(|(timer, _)| timer.trigger.line);
        let shifted = timers.iter().zip(self.phases).filter(|(_, by)| *by != 0);
        let described = |(timer, by): (&Timer<'_, '_>, Millis)| {
            let (process, shift) = (timer.process().into(), timer.shift(by));
            let is_made = !matches!(shift, Shift::InputsLater(_)) || anchor == Some(timer.trigger.line);
            is_made.then_some(TimerShift { process, shift })
        };
        shifted.filter_map(described).collect()
    }

    /// The first shifted timer that must start on time, and the delay of everything else.
    fn anchor<'o, 't>(self, timers: &[Timer<'o, 't>]) -> Option<(Timer<'o, 't>, Millis)> {
        timers
            .iter()
            .zip(self.phases)
            .find_map(|(timer, by)| match timer.shift(by) {
                Shift::InputsLater(time) => Some((*timer, time)),
                _ => None,
            })
    }

    /// Returns each timer with its shift, which includes the delay for the anchor.
    fn shifts<'o, 't>(self, timers: &[Timer<'o, 't>]) -> Vec<(Timer<'o, 't>, Shift)> {
        let anchor = self.anchor(timers);
        let shift = |timer: &Timer<'_, '_>, by| match anchor {
            Some((anchor, _)) if anchor.has_same_start(timer) => Shift::Later(0),
            // Further instances move with the first one.
            Some((_, delay)) if timer.instance == 1 => timer.shift(by + delay),
            _ => timer.shift(by),
        };
        timers
            .iter()
            .zip(self.phases)
            .map(|(timer, by)| (*timer, shift(timer, by)))
            .collect()
    }

    pub fn applied(self, outline: &Outline<'_>, horizon: &Horizon) -> String {
        if !self.is_longer {
            return outline.text.to_owned();
        }
        let timers = timers(outline);
        let (mut splices, mut delay) = match (self.anchor(&timers), self.spacing) {
            (Some((timer, by)), _) => (inputs::delayed(outline, &timers, &timer, by), by),
            (None, Some(spacing)) => spacing.splices(outline),
            (None, None) => (Vec::new(), 0),
        };
        let shifts = self.shifts(&timers);
        for (timer, shift) in shifts.iter().filter(|_| self.spacing.is_none()) {
            for splice in timer.splices(outline, *shift, horizon.extra) {
                // Two timers of a service share its start time, so edit it only once.
                if splices.iter().all(|known| known.0 != splice.0) {
                    splices.push(splice);
                }
            }
            if let Shift::Later(by) | Shift::Restarted(by) = *shift {
                delay = delay.max(by);
            }
        }
        let end = until(outline).filter(|(_, time)| delay > 0 || horizon.until > *time);
        splices.extend(end.map(|(word, time)| set(word, time.max(horizon.until) + delay)));
        let restarts = restarts(&shifts).into_iter();
        restarts.fold(outline.spliced(splices), |text, restart| {
            edit::insert(&text, &restart).0
        })
    }
}

/// True if two timers reach the same table, queue or outside party, by themselves or through the blocks that they set off.
pub(super) fn can_matter(outline: &Outline<'_>, program: &Program) -> bool {
    let reached = |timer: &Timer<'_, '_>| {
        let is_own = |block: &TriggerBlock| block.service(program).name == timer.service().into();
        reached_from(program, TriggerBlock::all(program).filter(is_own).collect(), false)
    };
    let reached = Vec::from_iter(timers(outline).iter().map(reached));
    let meets_later = |index: usize| {
        reached[index + 1..]
            .iter()
            .flatten()
            .any(|own| reached[index].contains(own))
    };
    (0..reached.len()).any(meets_later) || !Timer::unshifted(outline).is_empty()
}

/// The relations that these blocks use, and those of the blocks that take their messages, changes and calls. `with_polls` also follows
/// their rows to the pollers that read them.
pub(super) fn reached_from(program: &Program, mut blocks: Vec<TriggerBlock>, with_polls: bool) -> Vec<Relation> {
    let (mut relations, mut next) = (Vec::new(), 0);
    while let Some(&block) = blocks.get(next) {
        next += 1;
        relations.extend(block.inputs(program));
        for (.., request) in block.steps(program) {
            let written = program.written_by(request);
            let is_set_off = |other: &TriggerBlock| match (request, other.kind(program)) {
                (Request::CallService { service, .. }, _) => other.service == *service,
                (_, TriggerKind::Receive { .. } | TriggerKind::Follow { .. }) => {
                    written.contains(&other.inputs(program)[0])
                }
                (_, TriggerKind::Every(_)) if with_polls => {
                    other.inputs(program).iter().any(|read| written.contains(read))
                }
                _ => false,
            };
            let new = TriggerBlock::all(program).filter(|other| !blocks.contains(other) && is_set_off(other));
            blocks.extend(Vec::from_iter(new));
            relations.extend(written);
        }
    }
    relations
}

/// Returns one fault for each instance that is shifted by a restart.
fn restarts(shifts: &[(Timer<'_, '_>, Shift)]) -> Vec<Fault> {
    let restart = |(timer, shift): &(Timer<'_, '_>, Shift)| {
        let Shift::Restarted(by) = *shift else { return None };
        let moved = shifts.iter().find_map(|(first, shift)| match *shift {
            Shift::Later(by @ 1..) if timer.has_same_start(first) => Some(by),
            Shift::Earlier(by) if timer.has_same_start(first) => Some(-by),
            _ => None,
        });
        Some(timer.restart(by, timer.first + moved.unwrap_or(0)))
    };
    let mut restarts: Vec<Fault> = shifts.iter().filter_map(restart).collect();
    restarts.dedup_by_key(|restart| restart.process());
    restarts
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
pub(super) fn rounds<'o, 't>(trigger: &'o Block<'t>) -> Option<(&'o Word<'t>, i64)> {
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
