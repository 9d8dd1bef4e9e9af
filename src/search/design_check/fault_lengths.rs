//! The lengths of a fault that a text can tell apart.
//!
//! A program notices a length only by its own times. So these are tried: a short fault that outlasts only its pass, one just beyond each
//! time, one beyond their sum, and one beyond all attempts that something counts. Retries that nothing counts need no length.

use super::variant_text::VariantText;
use crate::base::value::Millis;
use crate::language::timers_of;
use crate::model::expression::Expr;
use crate::model::program::settings::Timers;
use crate::model::program::value_flow::ValueFlow;
use crate::model::program::{Dedupe, Program, RESTART_DEFAULT, Request, Service, TriggerKind};
use std::collections::BTreeSet;

/// The shortest fault. All lengths are multiples of it.
pub(super) const MARGIN: Millis = 100;
const SECOND: Millis = 1_000;
const MINUTE: Millis = 60 * SECOND;
/// A longer fault gives an assumption, and no failure.
pub(super) const DAY: Millis = 24 * 60 * MINUTE;

/// An attempt can wait this long for a reply that never comes, and then a second for its next delivery.
const ATTEMPT: Millis = 6 * SECOND;

pub(super) struct FaultLengths {
    /// Up to a day.
    pub all: BTreeSet<Millis>,
    /// Those that let the next input pass.
    pub passing: BTreeSet<Millis>,
    /// The passing ones that end before any lease or timeout.
    pub races: BTreeSet<Millis>,
    /// The shortest lease, age or timeout; at most a minute.
    pub shortest_timeout: Millis,
    /// The times of the text that are longer than a day, each with the length that outlasts it.
    pub beyond_day: Vec<(Millis, Millis)>,
    /// Those that outlast the round of a daily job. At another time of day a short fault would meet that round, too.
    pub beyond_rounds: Vec<Millis>,
    /// The shortest time that a program notices only after a fault: an age, a timeout, or the time for which a party remembers an id.
    pub ages_from: Millis,
    /// The time in which a design catches up after a fault.
    pub recovery: Millis,
}

impl FaultLengths {
    pub fn of(variant: &VariantText) -> FaultLengths {
        let (program, timers) = (&variant.scenario.program, timers_of(&variant.text));
        let limits = limits_of(program);
        let waits = timers.waits.iter().chain(&timers.seconds).chain(&limits).copied();
        let (times, mut long_times): (BTreeSet<_>, BTreeSet<_>) = waits.partition(|time| *time < DAY);
        let is_age = |time: &Millis| timers.ages.contains(time) || limits.contains(time);
        let rounds = Vec::from_iter(long_times.extract_if(.., |time| {
            !is_age(time) && periods(program).any(|period| period == *time)
        }));
        let poll = periods(program).filter(|period| *period < DAY).max().unwrap_or(0);
        let slowest_poll = periods(program).max().unwrap_or(0);
        let work = variant
            .passes()
            .iter()
            .map(|pass| pass.ends_at - pass.begins_at)
            .max()
            .unwrap_or(0);
        let (mut gaps, span) = gaps(variant);
        // The text as it is written has had the other gaps.
        if let Some(gap) = variant.gap {
            gaps = BTreeSet::from([gap]);
        }

        // The next input may need a poll before it overtakes a slow step. An age, too, takes effect only at the next poll.
        let passing = gaps.iter().flat_map(|gap| [gap + work, gap + work + poll]);
        let passing = BTreeSet::from_iter(passing.map(beyond));
        let mut all = passing.clone();
        all.extend(times.iter().map(|time| beyond(*time)).chain([MARGIN]));
        all.extend(
            timers
                .ages
                .iter()
                .filter(|_| program.until.is_some())
                .map(|age| beyond(age + poll)),
        );
        let recovery = times.iter().sum::<Millis>();
        all.insert(beyond(recovery + span + work).max(RESTART_DEFAULT));
        all.extend(beyond_attempts(program, recovery));
        // Equal ages can add up, too.
        let ages: Millis = timers.ages.iter().filter(|age| **age < DAY).sum();
        all.extend((ages > recovery).then(|| beyond(ages + poll)));

        let shortest_timeout = limits.iter().chain(&timers.ages).copied().fold(MINUTE, Millis::min);
        FaultLengths {
            all: all.into_iter().map(|length| length.min(DAY)).collect(),
            races: passing.range(..=shortest_timeout / 2).copied().collect(),
            passing,
            shortest_timeout,
            beyond_day: long_times
                .into_iter()
                .map(|time| (time, beyond(time + slowest_poll)))
                .collect(),
            beyond_rounds: rounds.into_iter().map(|period| beyond(period + recovery)).collect(),
            ages_from: ages_from(program, &timers),
            recovery: beyond(recovery + ATTEMPT),
        }
    }
}

fn ages_from(program: &Program, timers: &Timers) -> Millis {
    let rules = || program.queues.iter().map(|queue| &queue.rules);
    let mut ages = [&timers.ages[..], &timers.seconds].concat();
    // The end of a lease is due during the fault. An age can be just as long, so each lease removes one time.
    for time in rules().filter_map(|rules| rules.lease) {
        if let Some(index) = ages.iter().position(|age| *age == time) {
            ages.swap_remove(index);
        }
    }
    ages.extend(rules().filter_map(|rules| match rules.dedupe {
        Some(Dedupe::Within(window)) => Some(window),
        _ => None,
    }));
    ages.into_iter().min().unwrap_or(Millis::MAX)
}

/// The next round length after a time: a tenth of a second, a second or a minute more.
pub(super) fn beyond(time: Millis) -> Millis {
    let unit = match time {
        ..10_000 => MARGIN,
        10_000..MINUTE => SECOND,
        _ => MINUTE,
    };
    (time + MARGIN / 2) / unit * unit + unit
}

/// The times after which a broker or its client gives something up, with the defaults of its product.
fn limits_of(program: &Program) -> Vec<Millis> {
    let mut limits = Vec::new();
    for rules in program.queues.iter().map(|queue| &queue.rules) {
        limits.extend([rules.lease, rules.session, rules.ack_timeout, rules.expires]);
        if let Some(Dedupe::Within(window)) = rules.dedupe {
            limits.push(Some(window));
        }
    }
    // A broker closes a silent connection within three heartbeats.
    limits.extend(program.brokers.iter().map(|broker| Some(3 * broker.heartbeat?)));
    for client in program.settings.clients.iter().flatten() {
        limits.extend([client.retries, client.transaction_timeout]);
    }
    limits.into_iter().flatten().collect()
}

fn periods(program: &Program) -> impl Iterator<Item = Millis> {
    program.blocks().filter_map(|(kind, _)| match kind {
        TriggerKind::Every(period) => Some(*period),
        _ => None,
    })
}

/// The times from the first work to the first input and from each input to the next one, and their sum.
fn gaps(variant: &VariantText) -> (BTreeSet<Millis>, Millis) {
    let program = &variant.scenario.program;
    let (mut starts, mut gaps) = (BTreeSet::new(), BTreeSet::new());
    for (kind, _) in program.blocks() {
        if let TriggerKind::At { at, times, every } = *kind {
            gaps.extend((times > 1).then_some(every));
            if !starts.insert(at) {
                gaps.insert(0);
            }
            starts.insert(at + every * Millis::from(times.saturating_sub(1)));
        }
    }
    // A poller can work on rows that are there from the start.
    let first_work = variant.passes().iter().map(|pass| pass.begins_at).min();
    starts.extend(first_work.filter(|time| starts.first().is_some_and(|input| time < input)));
    gaps.extend(starts.iter().zip(starts.iter().skip(1)).map(|(one, next)| next - one));
    let span = starts
        .last()
        .zip(starts.first())
        .map_or(0, |(last, first)| last - first);
    (gaps, span)
}

/// `round` is the longest time from one attempt to the next. A program can also let that time grow or compute a `sleep`, so it gets the day as well.
fn beyond_attempts(program: &Program, round: Millis) -> Vec<Millis> {
    let mut lengths = Vec::new();
    for rules in program.queues.iter().map(|queue| &queue.rules) {
        let Some(attempts) = rules.attempts.map(Millis::from) else {
            continue;
        };
        lengths.extend([attempts * rules.lease.unwrap_or(SECOND), attempts * (round + ATTEMPT)]);
    }
    if let Some(count) = ValueFlow::of(program).largest_count() {
        let attempts = count.clamp(1, DAY / SECOND) + 1;
        lengths.extend([attempts * round.max(SECOND), attempts * (round + ATTEMPT), DAY]);
    }
    let mut requests = program.services.iter().flat_map(Service::requests);
    if requests.any(|(.., request)| matches!(request, Request::Sleep(time) if !matches!(time, Expr::Literal(_)))) {
        lengths.push(DAY);
    }
    lengths.into_iter().map(beyond).collect()
}
