//! Every preset shows its point when it opens, and nothing outside the timeline moves while its marker is dragged.
//!
//! Opening takes most of the time, so each preset is opened once: at 1280 × 860 in a very wide font, in German and then in English.
//! The drags follow in the page's own font, there and on a phone.

use crate::page::{Page, SETTLED, with_page};
use crate::sample;
use crate::selectors::SCENARIO;
use crashpoint::catalog::scenarios::Preset;
use crashpoint::engine::simulation::{EVENTS_MAX, run};
use crashpoint::judge::journey::{Entry, Journeys};
use crashpoint::judge::story::Decisive;
use crashpoint::judge::verdict::assess;
use crashpoint::model::program::{Fault, Relation};
use serde_json::{Value, json};

const FAULTS_OF_THE_PAGE: &str = include_str!("every_preset.js");
const FAULTS_OF_A_DRAG: &str = include_str!("stillness.js");

/// Presets that one browser opens: a page has a time limit.
const PRESETS_PER_PAGE: usize = 10;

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

/// Runs the body of an async function, which gets `argument` and returns faults.
async fn faults_of(page: &Page, body: &str, argument: Value) -> Vec<String> {
    let script = format!(
        "const [argument, done] = arguments;
         (async () => {{ {body} }})().then(done, (error) => done([String(error)]));"
    );
    serde_json::from_value(page.run_async(&script, vec![argument]).await).expect("a list of faults")
}

/// Visits a part of the presets. Returns the number of outboxes and inboxes that it has looked for, and the faults.
fn visit(presets: &[&Preset]) -> (usize, Vec<String>) {
    // Few scripts for each preset: each request of the driver waits for a slice of the page's search for offers.
    let open = format!(
        "const {{ id, expected }} = argument;
         const root = document.documentElement;
         const look = (\n{FAULTS_OF_THE_PAGE});
         const faults = [];
         root.style.setProperty('--sans', 'DejaVu Sans');
         location.hash = id;
         while ({SCENARIO} !== id) await new Promise(requestAnimationFrame);
         for (const language of ['de', 'en']) {{
             if (root.lang !== language) document.querySelector('.tool-language').click();
             while (root.lang !== language) await new Promise(requestAnimationFrame);
             await {SETTLED};
             faults.push(...look(expected).map((fault) => `${{language}}: ${{fault}}`));
         }}
         root.style.removeProperty('--sans');
         return faults;"
    );
    let drag = format!("await {SETTLED}; return (\n{FAULTS_OF_A_DRAG})();");
    let (mut tables, mut faults) = (0, Vec::new());
    with_page(async |page| {
        page.open("O3").await;
        page.draw_at_once().await;
        for (index, preset) in presets.iter().enumerate() {
            let (id, expected) = (preset.id, expected(preset));
            tables += expected["tables"].as_array().map_or(0, Vec::len);
            page.resize(1280, 860).await;
            let found = faults_of(page, &open, json!({ "id": id, "expected": expected })).await;
            faults.extend(found.iter().map(|fault| format!("{id}, {fault}")));
            let windows = [(1280, 900), (390, 844)];
            for (width, height) in windows.into_iter().take(2 - index % 2) {
                page.resize(width, height).await;
                let found = faults_of(page, &drag, Value::Null).await;
                faults.extend(found.iter().map(|fault| format!("{id}, drag at {width}: {fault}")));
            }
        }
    });
    (tables, faults)
}

#[test]
fn a_preset_opens_with_its_point_in_sight_and_stays_still_during_a_drag() {
    let (tables, faults): (Vec<usize>, Vec<Vec<String>>) =
        sample::slow_presets().chunks(PRESETS_PER_PAGE).map(visit).unzip();
    let (tables, faults) = (tables.iter().sum::<usize>(), faults.concat());
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    assert!(
        tables > 100 / sample::slow_distance(),
        "only {tables} outboxes and inboxes were looked for"
    );
}
