//! The timers of a text, and the edit that puts one into another phase.

use super::{TIME_MAX, TIMERS_MAX, rounds, set, time_behind};
use crate::base::value::{Duration, Millis};
use crate::language::outline::{Block, Outline, Splice, Words};
use crate::model::program::{Fault, FaultTime, ProcessName};

/// Limit of rounds of an extended clean-up.
const ROUNDS_MAX: i64 = 1_000;

/// Instances of one service that are shifted. A race needs two, and a third may have to wait for them.
const INSTANCES_MAX: u16 = 3;

/// Time of a pass that asks the database once and finds nothing.
pub(super) const IDLE_PASS: Millis = 2;

/// Grace period of the stop that shifts an instance. Long enough for any first pass to end.
const GRACE: Millis = 86_400_000;

/// A trigger of one instance that repeats: `every 10s`, or `at 20s times 4 every 20s` with a block that looks for work.
#[derive(Clone, Copy)]
pub(crate) struct Timer<'o, 't> {
    pub(super) service: &'o Block<'t>,
    pub(super) trigger: &'o Block<'t>,
    /// From 1. The timer of the first instance shifts the whole service.
    pub(super) instance: u16,
    instances: u16,
    pub(super) first: Millis,
    pub(super) period: Millis,
    /// The service does nothing else, so it can start later.
    pub(super) is_alone: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shift {
    Earlier(Millis),
    Later(Millis),
    /// All instances of a service start together, so this one stops after its first pass and starts again.
    Restarted(Millis),
    /// The service has other work and must start on time, so everything else comes later.
    InputsLater(Millis),
}

/// Returns the timers that are shifted: those of all first instances, then those of the others.
pub(crate) fn timers<'o, 't>(outline: &'o Outline<'t>) -> Vec<Timer<'o, 't>> {
    let first = Timer::of_first_instances(outline);
    let others = (2..=INSTANCES_MAX).flat_map(|instance| {
        let shiftable = first
            .iter()
            .filter(move |timer| instance <= timer.instances && timer.can_restart());
        shiftable.map(move |timer| Timer { instance, ..*timer })
    });
    first.iter().copied().chain(others).take(TIMERS_MAX).collect()
}

impl<'o, 't> Timer<'o, 't> {
    fn of_first_instances(outline: &'o Outline<'t>) -> Vec<Timer<'o, 't>> {
        let repeats = |service: &&Block<'t>| service.children.iter().any(|trigger| trigger.words.has("every"));
        let of_service = |service: &'o Block<'t>| {
            let call = format!("call {} .", service.name());
            let mut lines = outline.declared("service").flat_map(Block::descendants);
            let is_alone =
                !has_trigger(service, &["at", "receive", "follow"]) && !lines.any(|block| block.words.has(&call));
            service
                .children
                .iter()
                .filter_map(move |trigger| Timer::new(service, trigger, is_alone))
        };
        let services = outline.declared("service").filter(repeats);
        services.flat_map(of_service).take(2 * TIMERS_MAX).collect()
    }

    /// Returns the services with an instance whose timer is not shifted against the others.
    pub fn unshifted(outline: &'o Outline<'t>) -> Vec<&'t str> {
        let shifted = timers(outline);
        let is_left_out = |timer: &Timer<'o, 't>| {
            let of_trigger = shifted.iter().filter(|other| other.trigger.line == timer.trigger.line);
            of_trigger.count() < usize::from(timer.instances.min(INSTANCES_MAX))
        };
        let left_out = Timer::of_first_instances(outline).into_iter().filter(is_left_out);
        let mut services: Vec<&str> = left_out.map(|timer| timer.service()).collect();
        services.dedup();
        services
    }

    fn new(service: &'o Block<'t>, trigger: &'o Block<'t>, is_alone: bool) -> Option<Timer<'o, 't>> {
        let (_, period) = time_behind(&trigger.words, "every")?;
        let first = match trigger.is("every") {
            true => time_behind(&service.words, "from").map_or(0, |(_, time)| time),
            false => time_behind(&trigger.words, "at").filter(|_| trigger.is("at"))?.1,
        };
        // `x2` or `x 2`.
        let count = service
            .words
            .iter()
            .skip(2)
            .take_while(|word| !word.is("on") && !word.is("from"));
        let digits: String = count
            .flat_map(|word| word.text.chars())
            .filter(char::is_ascii_digit)
            .collect();
        let timer = Timer {
            service,
            trigger,
            instance: 1,
            instances: digits.parse().unwrap_or(1),
            first,
            period,
            is_alone,
        };
        let polls = || timer.says("select") || timer.says("delete from") || timer.says("where") && timer.says("now (");
        (period > 0 && (trigger.is("every") || rounds(trigger).is_some() && polls())).then_some(timer)
    }

    pub fn service(&self) -> &'t str {
        self.service.name()
    }

    pub fn line(&self) -> u32 {
        self.trigger.line
    }

    fn name(&self) -> ProcessName {
        ProcessName {
            service: self.service().into(),
            instance: self.instance,
        }
    }

    /// "Reaper", "Worker#2".
    pub(super) fn process(&self) -> String {
        self.name().label(self.instance)
    }

    fn says(&self, phrase: &str) -> bool {
        self.trigger.descendants().iter().any(|block| block.words.has(phrase))
    }

    /// A restart would refuse the inputs and calls of the service, or repeat its `start`.
    fn can_restart(&self) -> bool {
        !has_trigger(self.service, &["at", "start", "handle"])
    }

    /// True if both begin with the first instance of the same service.
    pub(super) fn has_same_start(&self, other: &Timer<'_, '_>) -> bool {
        self.service.line == other.service.line && other.instance == 1 && other.trigger.is("every")
    }

    /// True if it only deletes, so that a further round adds no work.
    fn is_clean_up(&self) -> bool {
        self.says("delete from")
            && !["insert", "update", "publish", "call"]
                .iter()
                .any(|word| self.says(word))
    }

    /// Returns how a delay of its rounds is expressed in the text.
    pub(super) fn shift(&self, by: Millis) -> Shift {
        match rounds(self.trigger) {
            _ if by == 0 => Shift::Later(0),
            _ if self.instance > 1 => Shift::Restarted(by),
            None if by < 0 && !self.is_alone => Shift::InputsLater(-by),
            _ if by < 0 => Shift::Earlier(-by),
            Some(_) if self.is_clean_up() && self.first + by % self.period >= self.period => {
                Shift::Earlier(self.period - by % self.period)
            }
            None if !self.is_alone => Shift::InputsLater(self.period - by % self.period),
            _ => Shift::Later(by),
        }
    }

    /// The fault that delays the rounds of its instance. It must come after the start of a service that starts late.
    pub(super) fn restart(&self, by: Millis, start: Millis) -> Fault {
        let at = FaultTime::At(start + Millis::from(start > 0));
        Fault::Stop(self.name(), at, GRACE, Some((by - IDLE_PASS).max(1)))
    }

    /// Moves its first round, and adds rounds to a clean-up to cover `extra`.
    pub(super) fn splices(&self, outline: &Outline<'_>, shift: Shift, extra: Millis) -> Vec<Splice> {
        let first = match shift {
            Shift::Earlier(by) => self.first - by,
            Shift::Later(by) => self.first + by,
            Shift::Restarted(_) | Shift::InputsLater(_) => self.first,
        };
        let is_moved = first != self.first;
        let Some((count, rounds)) = rounds(self.trigger) else {
            let start = match time_behind(&self.service.words, "from") {
                Some((word, _)) => set(word, first),
                None => outline.appended(&self.service.words, &format!(" from {}", Duration(first))),
            };
            return Vec::from_iter(is_moved.then_some(start));
        };
        let last = self
            .first
            .saturating_add(self.period.saturating_mul(rounds - 1))
            .min(TIME_MAX)
            + extra;
        let needed = ((last - first + self.period - 1) / self.period + 1).min(ROUNDS_MAX);
        let more = (self.is_clean_up() && needed > rounds).then(|| (count.span(), needed.to_string()));
        is_moved
            .then(|| set(&self.trigger.words[1], first))
            .into_iter()
            .chain(more)
            .collect()
    }
}

fn has_trigger(service: &Block<'_>, words: &[&str]) -> bool {
    service
        .children
        .iter()
        .any(|trigger| words.iter().any(|word| trigger.is(word)))
}
