//! Measures the engine in Wasm, in a headless Chromium: `make bench`, or with the tools installed
//! `cargo test --release --target wasm32-unknown-unknown --features test-rooms --bench wasm -- --nocapture`.
//! Built like the page, but without `wasm-opt`. Prints figures only.
//!
//! For each preset:
//!
//! - *shown*: run + verdict + view model; target 1/20 of a frame;
//! - *sweep*: all single crashes with verdicts; target 1/2 of a frame;
//! - *strips*: preview strips of single crashes, at crash points and during requests; target one frame;
//! - *pairs*: map of all pairs of crashes, as in the page's worker; target one second.
//!
//! Prints median and minimum; the minimum is more reliable on a busy machine. Pairs are measured once.
#![cfg(target_arch = "wasm32")]

#[path = "../tests/support/sweeps.rs"]
mod sweeps;

use crashpoint::app::core::command::{Command, Effect, Opening};
use crashpoint::app::core::search_protocol::WorkerCommand;
use crashpoint::app::core::session::{StartOptions, ThemeChoice};
use crashpoint::app::fault_search::worker::SearchWorker;
use crashpoint::app::timeline::TimelineMessage;
use crashpoint::app::{Model, PageMessage};
use crashpoint::base::texts::Language;
use crashpoint::catalog::scenarios;
use crashpoint::catalog::scenarios::Preset;
use crashpoint::engine::simulation::{EVENTS_MAX, FaultFilter, InjectionSite, run};
use crashpoint::judge::verdict;
use crashpoint::model::program::Fault;
use crashpoint::model::program::FaultKind;
use crashpoint::{app, language};
use js_sys::{Function, Promise};
use std::hint::black_box;
use sweeps::sweep;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::JsFuture;
use wasm_bindgen_test::{console_log, wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

/// A frame at 60 Hz, in milliseconds.
const FRAME: f64 = 1_000.0 / 60.0;
/// Batches per figure.
const BATCHES: usize = 31;
/// Milliseconds per batch; the browser's clock has a resolution of 0.1 ms.
const BATCH: f64 = 3.0;

#[wasm_bindgen]
extern "C" {
    /// Milliseconds, with a resolution of 0.1.
    #[wasm_bindgen(js_namespace = performance)]
    fn now() -> f64;
    #[wasm_bindgen(js_name = setTimeout)]
    fn set_timeout(done: &Function, milliseconds: i32);
}

/// Returns to the event loop: the test runner stops a browser that does not respond for 30 s.
async fn breathe() {
    let soon = Promise::new(&mut |done, _| set_timeout(&done, 0));
    JsFuture::from(soon).await.expect("a time-out is never refused");
}

#[wasm_bindgen_test]
async fn presets() {
    console_log!("in frames at 60 Hz (16.67 ms), medians of {BATCHES} (least)");
    console_log!("preset      events           shown  of 1/20            sweep   of 1/2");
    let mut most = (0.0_f64, 0.0_f64);
    for preset in scenarios::all() {
        breathe().await;
        let (events, shown, swept) = measure(preset);
        let used = (shown.median * 20.0, swept.median * 2.0);
        most = (most.0.max(used.0), most.1.max(used.1));
        console_log!(
            "{:<10} {events:>7} {:>7.4} ({:.4}) {:>7.0}% {:>7.4} ({:.4}) {:>7.0}%",
            preset.id,
            shown.median,
            shown.least,
            100.0 * used.0,
            swept.median,
            swept.least,
            100.0 * used.1
        );
    }
    console_log!(
        "most: shown {:.0}% of 1/20 frame, sweep {:.0}% of 1/2 frame",
        100.0 * most.0,
        100.0 * most.1
    );
}

#[wasm_bindgen_test]
async fn strips() {
    console_log!(
        "preview strips of both kinds of crash, in frames at 60 Hz, medians of {BATCHES} (least); the ten longest"
    );
    let mut found: Vec<(&str, usize, Took)> = Vec::new();
    for preset in scenarios::all() {
        breathe().await;
        found.push(strips_of(preset));
    }
    found.sort_by(|one, other| other.2.median.total_cmp(&one.2.median));
    for (id, cells, took) in found.iter().take(10) {
        console_log!(
            "{id:<10} {cells:>5} cells {:>7.3} ({:.3}) frames",
            took.median,
            took.least
        );
    }
    let over = found.iter().filter(|(_, _, took)| took.median > 1.0).count();
    console_log!("{over} of {} presets take more than a frame", found.len());
}

/// Number of a preset's preview cells for both kinds of crash, and the time to fill them.
fn strips_of(preset: &Preset) -> (&'static str, usize, Took) {
    let mut model = opened(preset);
    while let Some(marker) = crash_in(&model) {
        app::update(&mut model, TimelineMessage::RemoveMarker(marker));
    }
    finish(&mut model);
    let during = FaultFilter {
        site: InjectionSite::InFlight,
        ..FaultFilter::CRASH
    };
    let fill = |model: &Model| {
        let mut model = model.clone();
        let mut cells = 0;
        for strikes in [&during, &FaultFilter::CRASH] {
            app::update(&mut model, TimelineMessage::SetFaultFilter(strikes.clone()));
            finish(&mut model);
            let previews = model.timeline.previews.strips.iter().flat_map(|strip| &strip.previews);
            cells += previews.flatten().count();
        }
        cells
    };
    let cells = fill(&model);
    (
        preset.id,
        cells,
        frames(|| {
            black_box(fill(&model));
        }),
    )
}

fn crash_in(model: &Model) -> Option<usize> {
    let mut faults = model.session.loaded.faults.iter();
    faults.position(|line| matches!(line.fault, Fault::Crash(..)))
}

/// Runs the page's slices of work until all previews are computed.
fn finish(model: &mut Model) {
    while model.has_more_to_do()
        && app::update(model, PageMessage::NextSlice)
            .effects
            .contains(&Effect::NextSliceSoon)
    {}
}

#[wasm_bindgen_test]
async fn pairs() {
    console_log!("all pairs of crashes, in seconds; those above one");
    let mut took: Vec<f64> = Vec::new();
    for preset in scenarios::all() {
        breathe().await;
        let (seconds, said) = pairs_of(preset);
        if seconds > 1.0 {
            console_log!("{:<10} {seconds:>7.2} s  {said}", preset.id);
        }
        took.push(seconds);
    }
    took.sort_by(f64::total_cmp);
    let over = took.iter().filter(|seconds| **seconds > 1.0).count();
    console_log!(
        "{over} of {} presets take more than a second; median {:.3} s, most {:.2} s",
        took.len(),
        took[took.len() / 2], // there are presets
        took.last().copied().unwrap_or_default()
    );
}

/// Time limit for a preset's map of pairs, in seconds.
const TIME_MAX: f64 = 20.0;

/// Time and result of a preset's map of pairs.
fn pairs_of(preset: &Preset) -> (f64, String) {
    let mut state = app::fault_search::FaultSearchState::default();
    state.choose(FaultFilter::of_kind(FaultKind::LoseReply), false);
    let order = state.begin(&preset.text.into(), true);
    let Some(WorkerCommand::Begin { request, .. }) = order else {
        panic!("{}: nothing to search", preset.id)
    };
    let start = now();
    let mut worker = SearchWorker::begin(&request).unwrap_or_else(|why| panic!("{}: {why}", preset.id));
    loop {
        let updates = worker.advance(100_000);
        let seconds = (now() - start) / 1e3;
        if updates.answer.is_some() || seconds > TIME_MAX {
            return (seconds, format!("{:?}, {} runs", updates.answer, updates.progress.runs));
        }
    }
}

/// Duration in frames.
struct Took {
    median: f64,
    least: f64,
}

/// Events of a preset's run, time to show it, and time of its sweep.
fn measure(preset: &Preset) -> (usize, Took, Took) {
    let scenario = language::parse(preset.text).unwrap_or_else(|found| panic!("{}: {found:?}", preset.id));
    let faults: Vec<Fault> = scenario.faults.iter().map(|line| line.fault.clone()).collect();
    let model = opened(preset);
    let shown = frames(|| {
        let trace = run(&scenario.program, &faults, EVENTS_MAX);
        black_box(verdict::judge(&scenario, &trace.last));
        black_box(app::view(&model));
    });
    let swept = frames(|| {
        sweep(
            &scenario.program,
            &[],
            &FaultFilter::CRASH,
            EVENTS_MAX,
            &mut |_, world, _| {
                black_box(verdict::judge(&scenario, world));
            },
        );
    });
    (model.session.loaded.run.trace.events.len(), shown, swept)
}

/// The page's model with an open preset.
fn opened(preset: &Preset) -> Model {
    let start = StartOptions {
        language: Language::En,
        theme: ThemeChoice::System,
        fragment: String::new(),
        bests: std::collections::BTreeMap::new(),
        invalid_edit: None,
        refused_edit: None,
        text_behind_address: None,
        first_drag_done: true,
    };
    let (mut model, _) = app::open(&start);
    app::update(&mut model, Command::Open(Opening::Preset(preset.id.into())));
    model
}

fn frames(work: impl Fn()) -> Took {
    let batch = || {
        let start = now();
        let mut times = 0.0;
        loop {
            work();
            times += 1.0;
            let took = now() - start;
            if took >= BATCH {
                return took / times / FRAME;
            }
        }
    };
    let mut found: Vec<f64> = (0..BATCHES).map(|_| batch()).collect();
    found.sort_by(f64::total_cmp);
    Took {
        median: found[BATCHES / 2], // there are that many
        least: found[0],
    }
}
