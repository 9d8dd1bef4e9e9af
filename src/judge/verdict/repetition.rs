//! The sentence about work that repeats without an end.

use super::label::entry_name;
use crate::base::texts::{self, Language};
use crate::base::value::{Duration, Millis, Row};
use crate::engine::simulation::{RepeatedWork, Repetition};
use crate::judge::describe::{LeaseWord, key_or_first_value, message_key};
use crate::model::program::{Program, RESTART_DEFAULT, Relation, Request, Scenario, Service, TriggerKind};

/// "Relay sends event 7 again every 10 s, for ever."
pub(super) fn sentence(repetition: &Repetition, scenario: &Scenario, language: Language) -> String {
    let program = &scenario.program;
    let service = program
        .service_of(repetition.instance)
        .map_or("", |service| &service.name);
    let key = |row: &Row| key_or_first_value(&message_key(row), row);
    let item = |relation, row: &Row| entry_name(program, relation, &key(row), language);
    let time = |time| texts::duration(rounded(time), language);
    let how = match (repetition.every, repetition.lasts_until) {
        (Some(every), None) => texts::repeats_for_ever(language, &time(every)),
        (None, None) => texts::repeats_often_for_ever(language).to_owned(),
        (Some(every), Some(until)) => texts::repeats_so_far(language, &time(every), &time(until)),
        (None, Some(until)) => texts::repeats_often(language, &time(until)),
    };
    let mut sentences = vec![match &repetition.work {
        RepeatedWork::Delivered(queue, row) => {
            texts::repeats_delivery(language, &how, &item(Relation::Queue(*queue), row), &service)
        }
        RepeatedWork::Sent(to @ Relation::Outside(_), row) => {
            texts::repeats_call(language, &how, &key(row), &program.relation_name(*to), &service)
        }
        RepeatedWork::Sent(to, row) => texts::repeats_send(language, &how, &item(*to, row), &service),
        RepeatedWork::Failed(..) => texts::repeats_failure(language, &how, &service),
        RepeatedWork::Step(line, _) => texts::repeats_step(language, &how, line, &service),
        RepeatedWork::Busiest(line) => return texts::busiest_line(language, &service, line),
    }];
    let failure = repetition.failure.as_ref();
    let is_ack = |line| {
        let mut requests = program.services.iter().flat_map(Service::requests);
        requests.any(|(_, at_line, request)| at_line == line && matches!(request, Request::Ack(_)))
    };
    sentences.extend(failure.map(|(line, failure)| texts::repeats_error(language, &failure.detail, line)));
    if let RepeatedWork::Delivered(queue, _) = repetition.work
        && failure.is_none_or(|(line, _)| is_ack(*line))
    {
        sentences.extend(
            failure
                .is_none()
                .then(|| texts::repeats_unacknowledged(language).to_owned()),
        );
        let lease = program.queues[usize::from(queue)].rules.lease;
        let service = program.service_of(repetition.instance);
        let has = |is_it: fn(&Request) -> bool| {
            service
                .into_iter()
                .flat_map(Service::requests)
                .any(|(.., own)| is_it(own))
        };
        let lease = lease
            .filter(|_| has(|own| matches!(own, Request::Ack(_))) && !has(|own| matches!(own, Request::Nack { .. })));
        sentences.extend(
            lease
                .filter(|lease| repetition.every.is_none_or(|every| every >= *lease))
                .map(|lease| {
                    let word = LeaseWord::of(scenario).text(language);
                    texts::note_redelivered_lease(language, &word, &texts::duration(lease, language))
                }),
        );
    }
    if !repetition.is_harmful() && program.until.is_none() {
        let until = Duration(sufficient_length(program, repetition.every.unwrap_or(0)));
        sentences.push(texts::repeats_add_until(language, &until));
    }
    sentences.join(" ")
}

/// Whole minutes for all inputs, and after them for a restart and two rounds of the slowest timer or lease.
fn sufficient_length(program: &Program, period: Millis) -> Millis {
    const MINUTE: Millis = 60_000;
    let (mut last_input, mut slowest) = (0, period);
    for (trigger, _) in program.blocks() {
        match *trigger {
            TriggerKind::At { at, times, every } => {
                last_input = last_input.max(at.saturating_add(every.saturating_mul(Millis::from(times) - 1)));
            }
            TriggerKind::Every(every) => slowest = slowest.max(every),
            _ => {}
        }
    }
    let leases = program
        .queues
        .iter()
        .filter_map(|queue| queue.rules.session.or(queue.rules.lease));
    let length = last_input.saturating_add(RESTART_DEFAULT + 2 * leases.fold(slowest, Millis::max));
    (length / MINUTE + 1).saturating_mul(MINUTE)
}

/// Drops the few milliseconds that the requests of a round take.
fn rounded(time: Millis) -> Millis {
    match unit(time) {
        1 => time.max(1),
        unit => (time + unit / 2) / unit * unit,
    }
}

/// Returns a round time after this one, for an `until`.
pub(super) fn round_time_after(time: Millis) -> Millis {
    let unit = unit(time).max(1_000);
    (time / unit + 2) * unit
}

fn unit(time: Millis) -> Millis {
    let units = [86_400_000, 3_600_000, 60_000, 1_000, 100];
    units.into_iter().find(|unit| time >= 5 * unit).unwrap_or(1)
}
