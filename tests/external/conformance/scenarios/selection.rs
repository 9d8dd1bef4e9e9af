//! Selects the scenarios and faults for a system.
//!
//! A scenario runs on a system if the system's profile supports all its words (the engine's notes say so) and the
//! harness supports its steps (see `unsupported`).

use super::cell::{Cell, is_kept};
use super::systems::QUORUM;
use super::unsupported::unsupported;
use super::written::Written;
use crate::options::Options;
use crate::servers::Installation;
use crashpoint::base::texts::Language;
use crashpoint::base::value::Millis;
use crashpoint::catalog::scenarios::{self, Preset};
use crashpoint::engine::simulation::{
    EVENTS_MAX, ExplorationControl, ExplorationPlan, ExploredSet, Explorer, FaultFilter,
};
use crashpoint::judge::describe;
use crashpoint::language;
use crashpoint::model::program::product::Clause;
use crashpoint::model::program::{Fault, Program, Scenario};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// Id and text of a scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct ScenarioSource {
    pub id: String,
    pub text: String,
}

impl ScenarioSource {
    fn new(id: &str, text: &str) -> ScenarioSource {
        ScenarioSource {
            id: id.to_string(),
            text: text.to_string(),
        }
    }

    pub fn of_preset(preset: &Preset) -> ScenarioSource {
        ScenarioSource::new(preset.id, preset.text)
    }

    /// Reads a file; the path is the id. Errors: it cannot be read or is invalid.
    pub fn of_file(id: String) -> Result<ScenarioSource, String> {
        let text = std::fs::read_to_string(&id).map_err(|error| format!("{id}: {error}"))?;
        match language::parse(&text) {
            Ok(_) => Ok(ScenarioSource { id, text }),
            Err(found) => {
                let lines: Vec<String> = found.iter().map(|error| format!("{id}: {error}")).collect();
                Err(lines.join("\n"))
            }
        }
    }
}

/// Scenarios that are no presets, about rules that no preset of the default run shows.
const OWN: [(&str, &str); 6] = [
    ("full-dead-letters", include_str!("own/full-dead-letters.crash")),
    ("outage", include_str!("own/outage.crash")),
    ("frozen-consumer", include_str!("own/frozen-consumer.crash")),
    ("full-queue", include_str!("own/full-queue.crash")),
    ("full-topic", include_str!("own/full-topic.crash")),
    ("listeners", include_str!("own/listeners.crash")),
];

/// More of them. The default run takes these only as written.
const RULES: [(&str, &str); 9] = [
    (
        "whole-lease",
        include_str!("../../../fixtures/brokers/jetstream-whole-lease.crash"),
    ),
    ("silent-consumer", include_str!("own/silent-consumer.crash")),
    ("short-silence", include_str!("own/short-silence.crash")),
    ("drop-oldest", include_str!("own/drop-oldest.crash")),
    ("drop-to-dead", include_str!("own/drop-to-dead.crash")),
    ("partial-commit", include_str!("own/partial-commit.crash")),
    ("transacted-ack", include_str!("own/transacted-ack.crash")),
    ("delivery-limit", include_str!("own/delivery-limit.crash")),
    ("crash-limit", include_str!("own/crash-limit.crash")),
];

/// Texts about connections, which the default run takes only as written.
const CONNECTIONS: [&str; 4] = [
    "postgres-repeated-commit",
    "postgres-refused-statement",
    "postgres-session-lock-after-outage",
    "rabbitmq-caught-timeout-in-transaction",
];

/// The texts of the engine's tests that are named after PostgreSQL or RabbitMQ.
pub fn fixtures() -> Vec<ScenarioSource> {
    let all = ["tests/fixtures/databases", "tests/fixtures/brokers"]
        .into_iter()
        .flat_map(texts_in);
    all.filter(|source| is_named(&source.id, "postgres-*,rabbitmq-*,quorum-*"))
        .collect()
}

/// The `.crash` files of a folder of the project; the id is the file's name.
pub fn texts_in(folder: &str) -> Vec<ScenarioSource> {
    let entries = std::fs::read_dir(Path::new(crate::ROOT).join(folder));
    let mut paths: Vec<_> = entries.expect(folder).flatten().map(|entry| entry.path()).collect();
    paths.sort();
    let read = |path: &PathBuf| {
        let id = path.file_name()?.to_str()?.strip_suffix(".crash")?.to_string();
        let text = std::fs::read_to_string(path).expect("a text of the tests is readable");
        Some(ScenarioSource { id, text })
    };
    paths.iter().filter_map(read).collect()
}

/// Returns the files of the command line, or all presets, [`OWN`], [`RULES`] and [`fixtures`].
pub fn sources(files: &[ScenarioSource]) -> Vec<ScenarioSource> {
    match files.is_empty() {
        true => {
            let presets = scenarios::all().iter().map(ScenarioSource::of_preset);
            let own = OWN.into_iter().chain(RULES);
            presets
                .chain(own.map(|(id, text)| ScenarioSource::new(id, text)))
                .chain(fixtures())
                .collect()
        }
        false => files.to_vec(),
    }
}

/// Cells of a system for the selected scenarios.
pub fn cells(sources: &[ScenarioSource], system: &'static str, options: &Options) -> Vec<Cell> {
    let chosen = |source: &&ScenarioSource| match &options.only {
        Some(only) => is_named(&source.id, only),
        None if options.all || !options.files.is_empty() => true,
        // Each scenario of the default run uses one system only.
        None => {
            let is_own = OWN.iter().chain(&RULES).any(|(id, _)| *id == source.id);
            let is_connection = system == "rabbitmq" && CONNECTIONS.contains(&source.id.as_str());
            is_own || is_connection || CORE.contains(&source.id.as_str()) && !runs_elsewhere(&source.id, system)
        }
    };
    let filters = |source: &ScenarioSource| {
        let is_rule = RULES.iter().any(|(id, _)| *id == source.id) || CONNECTIONS.contains(&source.id.as_str());
        match is_rule && options.only.is_none() && !options.all {
            true => Vec::new(),
            false => options.filters(),
        }
    };
    sources
        .iter()
        .filter(chosen)
        .filter_map(|source| Some((source, text_for_system(source, system, &options.servers).ok()?)))
        .flat_map(|(source, of)| single_faults(source, system, &filters(source), of))
        .collect()
}

/// Scenarios of a default run, a few minutes long: the basic patterns with their failures, then one scenario per
/// further feature (follower, asynchronous publish, database down, topic, nack with
/// delay, at-most-once delivery).
const CORE: [&str; 24] = [
    "O1",
    "O2",
    "O3",
    "O5",
    "O6",
    "O10",
    "O11",
    "I1",
    "I2",
    "I5",
    "I6",
    "I15",
    "P2",
    "P3",
    "P4",
    "P7",
    "O12",
    "C11-ok",
    "C53",
    "P12-topic",
    "C51",
    "P18",
    "P18-down",
    "P18-jetstream",
];

/// A scenario without leases runs on RabbitMQ; it is skipped on the other systems.
pub fn runs_elsewhere(id: &str, system: &str) -> bool {
    let preset = scenarios::find(id);
    let runs_on = |other: &str| {
        let source = preset.map(ScenarioSource::of_preset);
        source.is_some_and(|source| text_for_system(&source, other, &Installation::Debian).is_ok())
    };
    let earlier = ["rabbitmq", QUORUM].into_iter();
    earlier.take_while(|other| *other != system).any(runs_on)
}

/// Matches `O1,O3-crash`; `O1*` is a prefix.
pub fn is_named(id: &str, only: &str) -> bool {
    only.split(',').any(|name| match name.strip_suffix('*') {
        Some(beginning) => id.starts_with(beginning),
        None => id == name,
    })
}

/// The scenario as written, then one cell per fault of these kinds at every step.
pub fn single_faults(
    source: &ScenarioSource,
    system: &'static str,
    filters: &[FaultFilter],
    (text, scenario): (String, Scenario),
) -> Vec<Cell> {
    let own = scenario.faults.iter().map(|line| line.fault.clone());
    let plan = ExplorationPlan {
        filters: filters.to_vec(),
        among: None,
        faults: 1,
        standing: own.filter(is_kept).collect(),
        events_max: EVENTS_MAX,
        // No verdict is needed here.
        compared: Vec::new(),
        orders: false,
        reduce: true,
        recognise: false,
    };
    let mut cells = vec![Cell {
        id: source.id.clone(),
        system,
        text,
        fault: None,
    }];
    let mut explorer = Explorer::new(&scenario.program, plan);
    let mut each = |found: &ExploredSet<()>| {
        for fault in &found.faults {
            let fault = Some(shortened(fault).to_string());
            cells.push(Cell {
                fault,
                ..cells[0].clone()
            });
        }
        ExplorationControl::No
    };
    explorer.advance(u64::MAX, &mut |_, _| (), &mut each);
    cells
}

/// Shortens down times: a connection-bound message is redelivered in a loop while a party of its consumer is down.
fn shortened(fault: &Fault) -> Fault {
    const AWAY: Millis = 2_000;
    match fault {
        Fault::Down(party, moment, _) => Fault::Down(party.clone(), moment.clone(), AWAY),
        other => other.clone(),
    }
}

/// Returns the text with `like SYSTEM` at all brokers, or the reason why it cannot be compared.
fn text_for_system(
    source: &ScenarioSource,
    system: &str,
    servers: &Installation,
) -> Result<(String, Scenario), String> {
    let parsed = |text: &str| language::parse(text).map_err(|_| "the scenario text is invalid".to_string());
    let plain = parsed(&source.text)?;
    let mut text = source.text.clone();
    if plain.program.brokers.is_empty() && system != "rabbitmq" {
        return Err("the scenario has no broker; it runs with the other system".to_string());
    }
    for broker in &plain.program.brokers {
        match broker.product {
            Some(product) if product.name != system => {
                return Err(format!("the scenario is about {}", product.title));
            }
            _ => text = super::written::with_system(&text, &broker.name, system),
        }
    }
    let scenario = parsed(&text)?;
    // JetStream has `extend` without its time, and that rule is compared too.
    let mut notes = scenario.notes.iter();
    if let Some(note) = notes.find(|note| (note.clause, system) != (Clause::Extend, "jetstream")) {
        return Err(describe::note(note, Language::En));
    }
    let written = Written::of(&text).ok_or("the text is invalid without `like`")?.program;
    check_delivery_limit(&written, system, servers)?;
    match unsupported(&scenario, &written, system) {
        Some(reason) => Err(reason.to_string()),
        None => Ok((text, scenario)),
    }
}

/// Errors: the text, without `like`, needs a default that this RabbitMQ does not have.
pub fn check_delivery_limit(written: &Program, system: &str, servers: &Installation) -> Result<(), String> {
    let limits = written.queues.iter().any(|queue| queue.rules.attempts.is_some());
    let is_old = || {
        servers
            .rabbitmq_version()
            .is_some_and(|version| version.starts_with("3."))
    };
    match system == QUORUM && !limits && is_old() {
        true => Err("quorum queues have a default delivery limit only since RabbitMQ 4.0".to_string()),
        false => Ok(()),
    }
}

/// Reasons with the scenarios that are not compared because of them.
pub fn not_checked(sources: &[ScenarioSource], system: &str, servers: &Installation) -> Vec<String> {
    let mut reasons: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for source in sources {
        if let Err(reason) = text_for_system(source, system, servers) {
            reasons.entry(reason).or_default().push(&source.id);
        }
    }
    reasons
        .into_iter()
        .map(|(reason, ids)| format!("{}: {reason}", ids.join(", ")))
        .collect()
}
