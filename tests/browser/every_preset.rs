//! Every preset shows its point when it opens: at 1280 × 860, in both languages, in a very wide font.

use crate::page::{SETTLED, with_page};
use crate::sample;
use crate::selectors::SCENARIO;
use crashpoint::analysis::journey::{Entry, Journeys};
use crashpoint::analysis::story::Decisive;
use crashpoint::analysis::verdict::assess;
use crashpoint::catalog::scenarios::Preset;
use crashpoint::engine::simulation::{EVENTS_MAX, run};
use crashpoint::model::program::{Fault, Relation};
use serde_json::{Value, json};

const FAULTS_OF_THE_PAGE: &str = include_str!("every_preset.js");

/// Presets that one browser opens: a page has a time limit.
const PRESETS_PER_PAGE: usize = 35;

/// Returns the tables, events and marks that the page must show of a preset, computed without the page.
fn expected(preset: &Preset) -> Value {
    let scenario = crashpoint::language::parse(preset.text).expect("a preset");
    let faults: Vec<Fault> = scenario.faults.iter().map(|line| line.fault.clone()).collect();
    let trace = run(&scenario.program, &faults, EVENTS_MAX);
    let assessment = assess(&scenario, &faults, &trace.last, trace.ended);
    let (decisive, journeys) = (
        Decisive::of(&scenario, &trace, &assessment),
        Journeys::of(&scenario, &trace),
    );
    let opening = decisive
        .opening
        .map_or(trace.last.clone(), |event| trace.world_at(event));
    let tables = scenario.program.relations().filter_map(|relation| {
        let Relation::Table { database, table } = relation else {
            return None;
        };
        let name = scenario.program.short_relation_name(relation);
        let entries = trace.last.facts(relation).iter().map(|fact| Entry {
            relation,
            identity: fact.identity,
        });
        let labels: Vec<&str> = entries
            .map(|entry| journeys.label(entry))
            .filter(|label| !label.is_empty())
            .collect();
        let has_rows = !opening.rows(database, table).is_empty();
        let is_box = name.contains("outbox") || name.contains("inbox");
        (is_box && !labels.is_empty()).then(|| json!({ "name": name, "labels": labels, "hasRows": has_rows }))
    });
    json!({
        "tables": tables.collect::<Vec<_>>(),
        "events": decisive.cause.into_iter().chain(decisive.breach).collect::<Vec<_>>(),
        "isBroken": !assessment.findings.is_empty(),
    })
}

#[test]
fn every_preset_opens_with_its_point_in_sight_and_no_sentence_cut() {
    let mut faults = Vec::new();
    let mut tables = 0;
    // One script for each preset: each further request of the driver would wait for a slice of the page's search for offers.
    let script = format!(
        "const [id, expected, done] = arguments;
         location.hash = id;
         (async () => {{
             while ({SCENARIO} !== id) await new Promise(requestAnimationFrame);
             await {SETTLED};
             return (\n{FAULTS_OF_THE_PAGE})(expected);
         }})().then(done, (error) => done([String(error)]));"
    );
    for language in ["en-US", "de-DE"] {
        for presets in sample::presets().chunks(PRESETS_PER_PAGE) {
            with_page(async |page| {
                page.resize(1280, 860).await;
                page.language(language).await;
                page.open("O3").await;
                page.draw_at_once().await;
                page.run("document.documentElement.style.setProperty('--sans', 'DejaVu Sans')")
                    .await;
                for preset in presets {
                    let expected = expected(preset);
                    tables += expected["tables"].as_array().map_or(0, Vec::len);
                    let found = page.run_async(&script, vec![json!(preset.id), expected]).await;
                    let found = found.as_array().expect("a list of faults");
                    faults.extend(found.iter().map(|fault| format!("{} {language}: {fault}", preset.id)));
                }
            });
        }
    }
    assert!(
        tables > 200 / sample::distance(),
        "only {tables} outboxes and inboxes were looked for"
    );
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}
