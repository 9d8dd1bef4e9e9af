//! Faults and their places.

use super::{StepWords, beside, named_party, place_in, step, traced_place, with_capitals};
use crate::base::texts::{self, Language, duration, instant, time_of_run};
use crate::engine::simulation::{FaultFilter, InjectionSite};
use crate::model::program::{
    Fault, FaultKind, FaultLocation, FaultTime, MissingSite, Party, ProcessName, Program, StepName, StepVisits,
};

/// A fault without its restart, as a marker is read aloud: "Relay crashes after the publish".
pub fn fault(fault: &Fault, program: &Program, language: Language) -> String {
    with_capitals(&sentence(fault, program, language, false))
}

/// As [`fault`], with the steps as a fault line names them: "Relay crashes after publish-events".
pub(crate) fn fault_by_name(fault: &Fault, program: &Program) -> String {
    sentence(fault, program, Language::En, true)
}

fn sentence(fault: &Fault, program: &Program, language: Language, by_name: bool) -> String {
    let place_in = if by_name { traced_place } else { place_in };
    let request = |visits: &StepVisits, language| {
        let name = match by_name {
            true => visits.first.step.to_string(),
            false => StepWords::of_name(program, &visits.first).noun(language),
        };
        step(&name, visits.first.visit, language)
    };
    let party = |name: &str| {
        if by_name {
            name.to_owned()
        } else {
            named_party(program, name, language)
        }
    };
    let who = &who(fault, program);
    let lasts = |time: &i64| duration(*time, language);
    let moment = |moment: &FaultTime| match moment {
        FaultTime::At(at) => texts::place_at(language, &time_of_run(*at, language)),
        FaultTime::Point(point) => texts::place_of(
            language,
            &place_in(program, point, language),
            &process(&point.step.process(), program),
        ),
    };
    let text = match fault {
        Fault::Crash(point, _) => texts::crash_at(language, &place_in(program, point, language), who),
        Fault::Stop(process, at, grace, _) => {
            let is_own = matches!(at, FaultTime::Point(point) if point.step.process() == *process);
            let place = match at {
                FaultTime::Point(point) if is_own => place_in(program, point, language),
                _ => moment(at),
            };
            texts::stop_at(language, &lasts(grace), &place, who)
        }
        Fault::Pause(point, time) => {
            texts::event_pause(language, &lasts(time), &place_in(program, point, language), who)
        }
        Fault::LoseRequest(visits) => texts::request_lost(language, &request(visits, language), who),
        Fault::LoseReply(visits) => texts::reply_lost(language, &request(visits, language), who),
        Fault::Refuse(visits) => texts::request_refused(language, &request(visits, language), who),
        Fault::Delay(visits, time) => texts::request_delayed(language, &lasts(time), &request(visits, language), who),
        Fault::DeliverAgain(visits) => texts::message_delivered_again(language, &request(visits, language), who),
        Fault::Reorder(visits, time) => {
            texts::message_reordered(language, &lasts(time), &request(visits, language), who)
        }
        Fault::Down(name, at, time) => texts::party_down(language, &lasts(time), &party(name), &moment(at)),
        Fault::Cut(first, second, at, time) => {
            texts::parties_cut(language, &lasts(time), &party(first), &moment(at), &party(second))
        }
    };
    match fault.is_repeated() {
        Some(true) => texts::every_later_time(language, &text),
        _ => text,
    }
}

/// A fault as the condition of a sentence: "if Stripe refuses the call".
pub(crate) fn fault_as_condition(fault: &Fault, program: &Program, language: Language) -> String {
    let (Fault::Refuse(visits) | Fault::LoseReply(visits) | Fault::LoseRequest(visits)) = fault else {
        return texts::if_other_fault(language, &self::fault(fault, program, language));
    };
    let step = StepWords::of_name(program, &visits.first).object(language);
    let how_often = match fault.is_repeated() {
        Some(true) => "always",
        _ => "once",
    };
    let who = &who(fault, program);
    match (fault.kind(), program.party_of_step(&visits.first)) {
        (FaultKind::LoseReply, _) => texts::if_reply_lost(language, how_often, &step, who),
        (FaultKind::LoseRequest, _) => texts::if_request_lost(language, how_often, &step, who),
        (_, Some(party @ (Party::Outside(_) | Party::Service(_)))) => {
            texts::if_call_refused(language, how_often, program.party_name(party))
        }
        _ => texts::if_request_refused(language, how_often, &step, who),
    }
}

/// Name of a fault's marker: "crash of Relay".
pub fn marker(fault: &Fault, program: &Program, language: Language) -> String {
    let who = &who(fault, program);
    match fault.kind() {
        FaultKind::Crash => texts::marker_crash(language, who),
        FaultKind::Stop => texts::marker_stop(language, who),
        FaultKind::Pause => texts::marker_pause(language, who),
        FaultKind::LoseRequest => texts::marker_lose_request(language, who),
        FaultKind::LoseReply => texts::marker_lose_reply(language, who),
        FaultKind::Refuse => texts::marker_refuse(language, who),
        FaultKind::Delay => texts::marker_delay(language, who),
        FaultKind::DeliverAgain => texts::marker_deliver_again(language, who),
        FaultKind::Reorder => texts::marker_reorder(language, who),
        FaultKind::Down => texts::marker_down(language, who),
        FaultKind::Cut => texts::marker_cut(language, who),
    }
}

/// The process or party that a fault happens to.
fn who(fault: &Fault, program: &Program) -> String {
    match (fault, fault.process()) {
        (Fault::Down(party, ..) | Fault::Cut(party, ..), _) => party.to_string(),
        (_, Some(name)) => process(&name, program),
        (_, None) => String::new(),
    }
}

fn process(name: &ProcessName, program: &Program) -> String {
    let instance = program.instance(&name.service, name.instance);
    instance.map_or_else(|| name.service.to_string(), |instance| program.instance_name(instance))
}

pub fn fault_kind(kind: FaultKind, language: Language) -> &'static str {
    match kind {
        FaultKind::Crash => texts::fault_crash(language),
        FaultKind::Stop => texts::fault_stop(language),
        FaultKind::Pause => texts::fault_pause(language),
        FaultKind::LoseRequest => texts::fault_lose_request(language),
        FaultKind::LoseReply => texts::fault_lose_reply(language),
        FaultKind::Refuse => texts::fault_refuse(language),
        FaultKind::Delay => texts::fault_delay(language),
        FaultKind::DeliverAgain => texts::fault_deliver_again(language),
        FaultKind::Reorder => texts::fault_reorder(language),
        FaultKind::Down => texts::fault_down(language),
        FaultKind::Cut => texts::fault_cut(language),
    }
}

/// "crash during a request", "rabbit down".
pub fn fault_filter(filter: &FaultFilter, language: Language) -> String {
    match (filter.kind, &filter.party) {
        (FaultKind::Down, Some(party)) => texts::fault_party_down(language, party),
        (FaultKind::Cut, Some(party)) => texts::fault_party_cut(language, party),
        (FaultKind::Crash, _) if filter.for_good => texts::fault_crash_for_good(language).to_owned(),
        (kind, _) if filter.site == InjectionSite::InFlight => {
            texts::fault_in_flight(language, &fault_kind(kind, language))
        }
        (kind, _) => fault_kind(kind, language).to_owned(),
    }
}

/// "after publish (2)": short enough for a phone and the head of a column.
pub fn short_place(location: &FaultLocation, language: Language) -> String {
    let step = |step: &StepName| match (StepWords::of(&step.step).label(), step.visit) {
        (label, 1) => label,
        (label, visit) => format!("{label} ({visit})"),
    };
    match location {
        FaultLocation::Point(point) => beside(point.side, &step(&point.step), language),
        FaultLocation::Step(name) => step(name),
        FaultLocation::At(at) => texts::place_at(language, &instant(*at, language)),
    }
}

/// A fault that did not happen, after the reason if the program has no such step or party.
pub fn missing_fault(missed: &Fault, missing: &MissingSite, program: &Program, language: Language) -> String {
    let text = texts::did_not_happen(language, &fault(missed, program, language));
    match missing {
        MissingSite::NotReached => text,
        _ => format!("{} {text}", missing_site(missing, language)),
    }
}

/// The reason why a program has no result for a fault.
pub fn missing_site(missing: &MissingSite, language: Language) -> String {
    let name = match missing {
        MissingSite::NotReached => return texts::point_not_reached(language).to_owned(),
        MissingSite::NoService(name) | MissingSite::NoParty(name) => name.to_string(),
        MissingSite::NoStep(step) => format!("{}.{}", step.service, step.step),
        MissingSite::NoInstance(process) => process.to_string(),
    };
    texts::design_lacks(language, &name)
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "scenario x\n\ndatabase d\n  table t (id int primary key)\n\n\
        service Shop on d\n  at 0s\n    select id from t\n\nservice Relay x2 on d\n  every 1s\n    mark: delete from t\n\n\
        promise no d.t\n\n";

    fn described(line: &str, language: Language) -> String {
        let scenario = crate::language::parse(&format!("{TEXT}{line}\n")).expect("a valid fault line");
        fault(&scenario.faults[0].fault, &scenario.program, language)
    }

    #[test]
    fn only_instances_of_a_service_with_several_have_a_number() {
        assert_eq!(
            described("crash after Shop.select-t.1 restart 5s", Language::En),
            "Shop crashes after the select from t"
        );
        assert_eq!(
            described("crash before Relay.mark.3 restart 5s", Language::De),
            "Relay#1 stürzt vor dem Markieren (3. Mal) ab"
        );
    }

    #[test]
    fn a_fault_has_its_duration_and_start() {
        assert_eq!(
            described("pause after Shop.select-t.1 for 2s", Language::En),
            "Shop pauses after the select from t for 2 s"
        );
        assert_eq!(
            described("stop Relay#2 at 3s grace 1min", Language::En),
            "Relay#2 is asked to stop at second 3, with 60 s to finish"
        );
        assert_eq!(
            described("stop after Shop.select-t.1 never", Language::De),
            "Shop soll sich nach dem Lesen aus t beenden, Frist 30 s"
        );
        assert_eq!(
            described("down d at 3s for 1min", Language::En),
            "The database “d” is down for 60 s, starting at second 3"
        );
    }
}
