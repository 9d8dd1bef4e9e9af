//! Selects the texts and cells of a system with Java clients.

use super::super::cell::Cell;
use super::super::selection::{ScenarioSource, check_delivery_limit, fixtures, is_named, single_faults, texts_in};
use super::super::systems::server_of;
use super::super::written::Written;
use super::support;
use crate::options::Options;
use crashpoint::base::value::Millis;
use crashpoint::catalog::scenarios;
use crashpoint::engine::simulation::{self, EVENTS_MAX};
use crashpoint::language::{self};
use crashpoint::model::program::{Fault, Scenario, product};

/// Presets whose broker has the product's name, but no `like`.
const NAMED: [(&str, &str); 3] = [("P9-partitions", "kafka"), ("O14", "artemis"), ("O14-back", "artemis")];

const FOLDER: &str = "tests/fixtures/brokers";

/// Texts of a run without `--all`, as written: one for each mechanism of the harness and each group of rules.
const SAMPLE: &str = "I1-broker,K1,K2,B2,offset,P9-partitions,rule-session-45s,kafka-aborted,kafka-lost-reply,\
    kafka-restart-during-work,kafka-transaction-timeout,kafka-offset-back,\
    Q4,Q4-ok,O14,rule-silence-90s,rule-ten-deliveries-dead,artemis-dedupe-after-outage,artemis-group-after-crash,\
    rabbitmq-outage-hides-loss,rabbitmq-short-cut-in-transaction,rabbitmq-reject-in-transaction,postgres-short-cut";

/// A text whose run is longer is not played.
const LENGTH_MAX: Millis = 25 * 60_000;

/// A text whose run is longer is played only as written.
const SWEPT_MAX: Millis = 3 * 60_000;

/// Returns the cells, and the texts that are left out, with reasons.
pub fn cells(system: &'static str, options: &Options) -> (Vec<Cell>, Vec<String>) {
    let is_sample = options.only.is_none() && options.files.is_empty() && !options.all;
    let (mut cells, mut left_out) = (Vec::new(), Vec::new());
    for source in sources(system, options) {
        let only = options.only.as_deref().or(is_sample.then_some(SAMPLE));
        if only.is_some_and(|only| !is_named(&source.id, only)) {
            continue;
        }
        match playable(&source, system, options) {
            Ok((text, scenario, length)) => {
                let is_swept = options.all && server_of(system) != "rabbitmq" && length <= SWEPT_MAX;
                let filters = if is_swept { options.filters() } else { Vec::new() };
                cells.extend(single_faults(&source, system, &filters, (text, scenario)));
            }
            Err(reason) => left_out.push(format!("{}: {reason}", source.id)),
        }
    }
    // A run with a time limit has at least each text as written.
    cells.sort_by_key(|cell| cell.fault.is_some());
    (cells, left_out)
}

/// The files of the command line that name no other product. Without any: the presets and test texts that name this one, and the
/// texts of its rules. The scheduler plays the presets of RabbitMQ, so it gets only the test texts.
fn sources(system: &str, options: &Options) -> Vec<ScenarioSource> {
    let products = |source: &ScenarioSource| -> Vec<&str> {
        let brokers = language::parse(&source.text).map(|scenario| scenario.program.brokers.clone());
        let brokers = brokers.into_iter().flatten();
        brokers.filter_map(|broker| Some(broker.product?.name)).collect()
    };
    if !options.files.is_empty() {
        let fits = |source: &&ScenarioSource| products(source).iter().all(|name| *name == system);
        return options.files.iter().filter(fits).cloned().collect();
    }
    if server_of(system) == "rabbitmq" {
        let own = |source: &ScenarioSource| *products(source).first().unwrap_or(&"rabbitmq") == system;
        return fixtures().into_iter().filter(own).collect();
    }
    let of_rules = product::find(system).map_or(&[][..], |product| product.details().scenarios);
    let fits = |source: &ScenarioSource| {
        let id = source.id.as_str();
        products(source).contains(&system)
            || NAMED.contains(&(id, system))
            || of_rules.iter().any(|of| of.contains(&id))
    };
    let presets = scenarios::all().iter().map(ScenarioSource::of_preset);
    presets.chain(texts_in(FOLDER)).filter(fits).collect()
}

/// Returns the text with `like SYSTEM`, its scenario and the length of its run, or the reason why it cannot be played.
fn playable(source: &ScenarioSource, system: &str, options: &Options) -> Result<(String, Scenario, Millis), String> {
    let parsed = |text: &str| language::parse(text).map_err(|_| "the scenario text is invalid".to_string());
    let mut text = source.text.clone();
    for broker in &parsed(&source.text)?.program.brokers {
        text = crate::scenarios::written::with_system(&text, &broker.name, system);
    }
    let scenario = parsed(&text)?;
    let faults: Vec<Fault> = scenario.faults.iter().map(|line| line.fault.clone()).collect();
    let trace = simulation::run(&scenario.program, &faults, EVENTS_MAX);
    let length = trace.events.last().map_or(0, |event| event.at);
    if length > LENGTH_MAX {
        return Err("its run is longer than 25 minutes".to_string());
    }
    support::check(&text, &scenario, system)?;
    if let Some(written) = Written::of(&text) {
        check_delivery_limit(&written.program, system, &options.servers)?;
    }
    Ok((text, scenario, length))
}
