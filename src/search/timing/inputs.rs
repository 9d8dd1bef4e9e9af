//! Moves the inputs (`at`) of a text. The inputs of a service keep their order.

use super::timer::Timer;
use super::{rounds, set, time_behind};
use crate::base::sorting::SharedSort;
use crate::base::value::{Millis, Value};
use crate::language::outline::{Block, Outline, Splice};
use crate::model::expression::Expr;
use crate::model::program::{Program, Request, Service, TriggerKind};

/// Limit of program durations from which gaps between inputs are derived. The shortest are taken.
const DURATIONS_MAX: usize = 3;

/// Time between inputs that come together: less than a transaction takes.
const CLOSE: Millis = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum InputSpacing {
    /// Widens each gap between inputs by this time.
    Apart(Millis),
    /// The inputs of each service come right after its first one.
    Together,
}

impl InputSpacing {
    /// Returns an empty list for a text with at most one input.
    pub fn all(outline: &Outline<'_>, program: &Program) -> Vec<InputSpacing> {
        let count = |input: &Block<'_>| rounds(input).map_or(1, |(_, times)| times);
        let has_several = outline.members("service", "at").map(count).sum::<i64>() > 1;
        let apart = delays(program).into_iter().map(InputSpacing::Apart);
        apart.chain([InputSpacing::Together]).filter(|_| has_several).collect()
    }

    /// Returns the edits, and the longest delay of an input.
    pub fn splices(self, outline: &Outline<'_>) -> (Vec<Splice>, Millis) {
        let start = |input: &Block<'_>| Some(time_behind(&input.words, "at")?.1);
        let mut times: Vec<Millis> = outline.members("service", "at").filter_map(start).collect();
        times.sort_shared();
        times.dedup();
        let rank = |time: Millis| times.partition_point(|other| *other < time) as Millis;
        let (mut splices, mut longest) = (Vec::new(), 0);
        for service in outline.declared("service") {
            let inputs = || service.children.iter().filter(|trigger| trigger.is("at"));
            let first = inputs().filter_map(start).min().unwrap_or_default();
            for input in inputs() {
                let Some((word, at)) = time_behind(&input.words, "at") else {
                    continue;
                };
                let repeats = rounds(input).zip(time_behind(&input.words, "every"));
                let (gaps, every) = repeats.map_or((0, 0), |((_, times), (_, every))| (times - 1, every));
                let (new_at, new_every) = match self {
                    InputSpacing::Apart(by) => (at.saturating_add(by.saturating_mul(rank(at))), every + by),
                    InputSpacing::Together => (at.min(first + CLOSE * (rank(at) - rank(first))), every.min(CLOSE)),
                };
                splices.push(set(word, new_at));
                splices.extend(repeats.map(|(_, (word, _))| set(word, new_every)));
                longest = longest.max((new_at - at).saturating_add((new_every - every).saturating_mul(gaps)));
            }
        }
        (splices, longest.min(super::TIME_MAX))
    }
}

/// Delays everything with a fixed time except timers: inputs, faults, and the starts of other services.
pub(super) fn delayed(
    outline: &Outline<'_>,
    timers: &[Timer<'_, '_>],
    anchor: &Timer<'_, '_>,
    by: Millis,
) -> Vec<Splice> {
    let is_input = |block: &&Block<'_>| timers.iter().all(|timer| timer.trigger.line != block.line);
    let timed = outline
        .members("service", "at")
        .filter(is_input)
        .chain(outline.faults());
    let others = outline.declared("service").filter(|other| {
        let moves_itself = |timer: &Timer<'_, '_>| timer.service.line == other.line && timer.trigger.is("every");
        other.line != anchor.service.line && !timers.iter().any(moves_itself)
    });
    let times = timed.filter_map(|block| time_behind(&block.words, "at"));
    let starts = others.filter_map(|block| time_behind(&block.words, "from"));
    times.chain(starts).map(|(word, time)| set(word, time + by)).collect()
}

/// Gaps between two items, chosen around the program's durations, because race windows open and close there.
pub(in crate::search) fn delays(program: &Program) -> Vec<Millis> {
    let requests = program.services.iter().flat_map(Service::requests);
    let sleeps = requests.filter_map(|(.., request)| match request {
        Request::Sleep(Expr::Literal(Value::Interval(time))) => Some(*time),
        _ => None,
    });
    let period = |service: &Service| {
        service.triggers.iter().find_map(|trigger| match trigger.kind {
            TriggerKind::Every(period) if period > 0 => Some(period),
            _ => None,
        })
    };
    let mut durations: Vec<Millis> = (program.services.iter().filter_map(period))
        .chain(sleeps)
        .chain(program.outsides.iter().map(|outside| outside.takes))
        .chain(program.queues.iter().filter_map(|queue| queue.rules.lease))
        .filter(|duration| *duration > 1)
        .collect();
    durations.sort_shared();
    durations.dedup();
    durations.truncate(DURATIONS_MAX);
    let around = durations.iter().flat_map(|time| [time / 2, time + time / 10]);
    let mut delays: Vec<Millis> = around.chain([1_000]).collect();
    delays.sort_shared();
    delays.dedup();
    delays
}
