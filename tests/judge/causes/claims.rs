//! Every explanation keeps to what the runs show, for every single fault at every step of every preset, and for variations of them.
//!
//! The checks read the sentences. They take the counterfactual from runs of their own.

use crate::support::sample;
use crashpoint::base::texts::Language;
use crashpoint::engine::simulation::trace::{EventKind, StepOutcome};
use crashpoint::engine::simulation::{FaultFilter, Trace, run};
use crashpoint::judge::journey::Journeys;
use crashpoint::judge::verdict::{self, Finding, FindingDetails};
use crashpoint::judge::why::Explainer;
use crashpoint::language;
use crashpoint::model::program::{
    Fault, FaultKind, FindingKind, Instruction, Program, Relation, Request, Scenario, Service, TriggerKind,
};
use std::collections::BTreeSet;

/// Runs that are longer have a loop without an end.
pub const EVENTS_MAX: u32 = 600;

/// A service that shares nothing with the others, but is at work all the time.
const BYSTANDER: &str = "
database ledger_of_bystander
  table beats (n int)
service Bystander on ledger_of_bystander
  at 0s times 3 every 2s
    begin
    insert into beats (n) values (1)
    commit
";

/// Words of which one is in a sentence that names such a fault.
fn words_of(kind: FaultKind) -> &'static [&'static str] {
    match kind {
        FaultKind::Crash => &["crash", "process ended", "stopped before"],
        FaultKind::Stop => &["stop", "killed", "process ended", "crash"],
        FaultKind::Pause => &["paused"],
        FaultKind::LoseRequest | FaultKind::LoseReply => &["was lost", "could not renew"],
        FaultKind::Refuse => &["refused", "could not renew"],
        FaultKind::Delay => &["delayed", " late, so"],
        FaultKind::DeliverAgain => &["a second time"],
        FaultKind::Reorder => &["held a message back", "promises no order"],
        FaultKind::Down => &["was down", "went down"],
        FaultKind::Cut => &["could not reach"],
    }
}

/// Each kind of fault at each step of the run without faults.
pub fn single_faults(scenario: &Scenario) -> Vec<Fault> {
    let (program, trace) = (&scenario.program, run(&scenario.program, &[], EVENTS_MAX));
    let crashes = trace
        .crash_points
        .iter()
        .map(|point| Fault::Crash(point.point.clone(), Some(5_000)));
    let mut faults: Vec<Fault> = crashes.collect();
    for visit in &trace.visits {
        let step = program.step_name(visit.step).expect("a step of the program");
        let filters = FaultFilter::all()
            .into_iter()
            .filter(|filter| *filter != FaultFilter::CRASH);
        for mut filter in filters.filter(|filter| filter.reaches(visit.injectable)) {
            let party = visit.party.filter(|_| filter.kind.names_party());
            filter.party = party.map(|party| program.party_name(party).clone());
            faults.extend(filter.fault_at(&filter.location(step.clone())));
        }
    }
    faults
}

fn occurs(finding: &Finding, findings: &[Finding]) -> bool {
    let is_same = |other: &Finding| {
        let is_same_shape = match (&finding.details, &other.details) {
            // The promised value can be a count, which a fault changes, too.
            (FindingDetails::Values { found, .. }, FindingDetails::Values { found: again, .. }) => found == again,
            (FindingDetails::Pairing { cause, .. }, FindingDetails::Pairing { cause: again, .. }) => {
                cause.is_some() == again.is_some()
            }
            _ => true,
        };
        let is_left = |own: &Finding| matches!(own.kind, FindingKind::Stuck | FindingKind::Blocked);
        is_same_shape
            && (other.kind == finding.kind || is_left(other) && is_left(finding))
            && (other.promise, &other.subject.keys) == (finding.promise, &finding.subject.keys)
    };
    findings.iter().any(is_same)
}

/// The findings of the run without faults, and all that is said of them.
struct Design {
    findings: Vec<Finding>,
    said: String,
    /// The run was stopped at the limit, so its findings may be unfinished work.
    is_cut: bool,
}

impl Design {
    fn of(scenario: &Scenario) -> Design {
        let trace = run(&scenario.program, &[], EVENTS_MAX);
        let (findings, explainer) = (verdict::judge(scenario, &trace.last), Explainer::new(scenario, &trace));
        let said = findings
            .iter()
            .take(3)
            .map(|finding| explainer.why(finding).conclusion(&scenario.program, Language::En));
        Design {
            said: said.collect(),
            is_cut: trace.events.len() >= EVENTS_MAX as usize,
            findings,
        }
    }
}

/// The tables and queues that a service reads.
fn inputs(service: &Service) -> Vec<Relation> {
    let triggers = service.triggers.iter().filter_map(|trigger| match trigger.kind {
        TriggerKind::Receive { queue, .. } => Some(Relation::Queue(queue)),
        TriggerKind::Follow { database, table, .. } => Some(Relation::Table { database, table }),
        _ => None,
    });
    let statements = service.code.iter().flat_map(|instruction| match instruction {
        Instruction::Step {
            request: Request::Sql {
                database, statement, ..
            },
            ..
        } => {
            let tables = statement.tables_read().into_iter();
            tables
                .map(|table| Relation::Table {
                    database: *database,
                    table,
                })
                .collect()
        }
        _ => Vec::new(),
    });
    triggers.chain(statements).collect()
}

/// The services that touch a table or queue in which the item has been, that take it from there, or whose call made it.
fn services_near(finding: &Finding, journeys: &Journeys, trace: &Trace) -> BTreeSet<String> {
    let program = &trace.program;
    let entry = journeys.entry_of(&finding.subject, trace);
    let items = entry.map_or(&[][..], |entry| journeys.of_entry_at(entry, finding.subject.made));
    let is_own = |event| items.is_empty() || journeys.of_event(event).iter().any(|item| items.contains(item));
    let own = journeys.hops().iter().filter(|hop| is_own(hop.event));
    let mut places: Vec<Relation> = own
        .map(|hop| hop.entry.relation)
        .chain([finding.subject.relation.source()])
        .collect();
    let takers = program
        .services
        .iter()
        .filter(|service| inputs(service).iter().any(|input| places.contains(input)));
    let takers: Vec<&Service> = takers.collect();
    places.extend(takers.iter().flat_map(|service| inputs(service)));
    let near = journeys
        .hops()
        .iter()
        .filter(|hop| places.contains(&hop.entry.relation))
        .map(|hop| hop.event);
    let events = near.chain((0..trace.events.len() as u32).filter(|event| is_own(*event)));
    let history = trace.history();
    let call = |event| history.passes[history.pass_of(event)?].call;
    let events = events
        .flat_map(|event| [Some(event), call(event).filter(|_| is_own(event))])
        .flatten();
    let services = events.filter_map(|event| program.service_of(trace.events[event as usize].instance?));
    services.chain(takers).map(|service| service.name.to_string()).collect()
}

fn services_named(sentence: &str, program: &Program) -> Vec<String> {
    // "the call to Worker.work" names a step.
    let words: Vec<&str> = sentence
        .split([' ', ',', '#', '('])
        .map(|word| word.trim_end_matches('.'))
        .collect();
    let names = program.services.iter().map(|service| service.name.to_string());
    names.filter(|name| words.contains(&name.as_str())).collect()
}

/// As [`false_claim`], for a single run of a scenario.
pub fn false_claim_in(scenario: &Scenario, faults: &[Fault]) -> Option<(&'static str, String)> {
    false_claim(scenario, &Design::of(scenario), faults)
}

/// Returns what is wrong with the explanation of a run whose last fault is the one in question, and the explanation.
fn false_claim(scenario: &Scenario, design: &Design, faults: &[Fault]) -> Option<(&'static str, String)> {
    let trace = run(&scenario.program, faults, EVENTS_MAX);
    if trace.events.len() >= EVENTS_MAX as usize || trace.not_reached().next().is_some() {
        return None;
    }
    let (journeys, findings) = (Journeys::of(scenario, &trace), verdict::judge(scenario, &trace.last));
    let explainer = Explainer::new(scenario, &trace).with_journeys(&journeys);
    let why = findings
        .first()
        .map_or_else(|| explainer.why_healthy(), |worst| explainer.why(worst));
    let [said, german] = [Language::En, Language::De].map(|language| why.conclusion(&scenario.program, language));
    let false_fact = super::facts::false_fact(&said, &why.events, &trace, findings.first().zip(Some(&journeys)));
    let Some((fault, others)) = faults.split_last() else {
        return false_fact.map(|phrase| (phrase, said));
    };
    let words: Vec<&&str> = words_of(fault.kind())
        .iter()
        .filter(|word| said.contains(**word))
        .collect();
    let blames_fault = words.iter().any(|word| !design.said.contains(**word));
    let claim = match findings.first() {
        _ if said.is_empty() || german.is_empty() || said.contains("  ") => "is empty or has a gap",
        _ if let Some(phrase) = false_fact => phrase,
        None if said.contains("Nothing failed") => "denies the fault",
        None if said.contains("rolled back") && !has_open_transaction(&trace) => "invents a rollback",
        None => return None,
        Some(_) if design.is_cut && said.contains("too long to find out") => return None,
        Some(worst) => {
            let named = services_named(&said, &scenario.program);
            let is_design = occurs(worst, &design.findings);
            let without = || verdict::judge(scenario, &run(&scenario.program, others, EVENTS_MAX).last);
            let is_needed = !is_design && (others.is_empty() || !occurs(worst, &without()));
            let mut near = services_near(worst, &journeys, &trace);
            // Such a cause tells the journey of the item in the other run.
            if said.starts_with("Another run, without any fault") {
                let other = run(&scenario.program, &[], EVENTS_MAX);
                let same = design
                    .findings
                    .iter()
                    .filter(|own| occurs(worst, std::slice::from_ref(own)));
                near.extend(same.flat_map(|own| services_near(own, &Journeys::of(scenario, &other), &other)));
            }
            let is_struck = |name: &String| faults.iter().any(|fault| fault.to_string().contains(name.as_str()));
            match () {
                () if is_design != said.contains("without any fault") => "is wrong about the run without faults",
                () if is_needed && others.is_empty() && words.is_empty() => "does not name the fault",
                () if is_design && blames_fault => "blames the fault",
                () if !is_needed && named.iter().any(|name| name == "Bystander") => "names the bystander",
                () if named.iter().any(|name| !near.contains(name) && !is_struck(name)) => "names a stranger",
                () => return None,
            }
        }
    };
    Some((claim, said))
}

fn has_open_transaction(trace: &Trace) -> bool {
    trace.events.iter().any(|event| {
        let EventKind::Step {
            step,
            outcome: StepOutcome::Ok,
            ..
        } = event.kind
        else {
            return false;
        };
        let service = event.instance.and_then(|instance| trace.program.service_of(instance));
        service.is_some_and(|service| service.steps[usize::from(step)].contains("begin"))
    })
}

/// Checks the runs of each preset, on all cores.
fn check(runs_of: impl Fn(usize, &str) -> (Scenario, Vec<Vec<Fault>>) + Sync, runs_min: usize) {
    let (presets, threads) = (
        sample::slow_presets(),
        std::thread::available_parallelism().map_or(1, usize::from),
    );
    let check_part = |part: usize| {
        let (mut count, mut claims) = (0, Vec::new());
        for (index, preset) in presets.iter().enumerate().skip(part).step_by(threads) {
            let (scenario, runs) = runs_of(index, preset.text);
            count += runs.len();
            let design = Design::of(&scenario);
            let described = |faults: &Vec<Fault>| {
                let (claim, said) = false_claim(&scenario, &design, faults)?;
                let faults: Vec<String> = faults.iter().map(Fault::to_string).collect();
                Some(format!("{} with `{}` {claim}: {said}", scenario.id, faults.join("; ")))
            };
            claims.extend(runs.iter().filter_map(described).take(3));
        }
        (count, claims)
    };
    let parts: Vec<(usize, Vec<String>)> = std::thread::scope(|scope| {
        let parts: Vec<_> = (0..threads).map(|part| scope.spawn(move || check_part(part))).collect();
        parts.into_iter().map(|part| part.join().expect("no panic")).collect()
    });
    let count: usize = parts.iter().map(|(count, _)| count).sum();
    let claims: Vec<String> = parts.into_iter().flat_map(|(_, claims)| claims).collect();
    assert!(claims.is_empty(), "{}", claims.join("\n"));
    assert!(count >= runs_min / sample::slow_distance(), "only {count} runs");
    println!("{count} runs");
}

fn parsed(text: &str) -> Scenario {
    language::parse(text).unwrap_or_else(|errors| panic!("{errors:?} in\n{text}"))
}

#[test]
#[ignore = "slow: make test-all"]
fn no_explanation_of_a_single_fault_says_more_than_the_runs() {
    let runs_of = |_, text: &str| {
        let scenario = parsed(text);
        let runs = single_faults(&scenario).into_iter().map(|fault| vec![fault]).collect();
        (scenario, runs)
    };
    check(runs_of, 10_000);
}

/// The preset's own faults with one of a bystander, and pairs of faults, with all timers later than written.
#[test]
#[ignore = "slow: make test-all"]
fn no_explanation_of_a_variation_says_more_than_the_runs() {
    let runs_of = |index: usize, text: &str| {
        let later = text.replace("  at 0s", &format!("  at {}ms", 250 * (index % 5)));
        let scenario = parsed(&(later + BYSTANDER));
        let (innocent, faults): (Vec<Fault>, Vec<Fault>) = single_faults(&scenario)
            .into_iter()
            .partition(|fault| fault.to_string().contains("Bystander"));
        let own = || scenario.faults.iter().map(|line| line.fault.clone());
        let pick = |faults: &[Fault], n: usize| faults.get((index * 31 + n * 17) % faults.len().max(1)).cloned();
        let with_bystander = (0..3).map(|n| own().chain(pick(&innocent, n)).collect());
        let pairs = (0..6).map(|n| pick(&faults, n).into_iter().chain(pick(&faults, n * n + 7)).collect());
        let runs = with_bystander.chain(pairs).collect();
        (scenario, runs)
    };
    check(runs_of, 1_500);
}
