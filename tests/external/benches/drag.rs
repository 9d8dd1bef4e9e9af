//! Measures a drag step in a browser and compares it with a click in a minimal Yew page: `make bench`.
//!
//! Figures are Chromium's sums (`Performance.getMetrics`, thread time) per step: 100 steps, medians of five drags. Each
//! step moves the marker to another snap point in its own frame. *Task* is all work of the main thread: script, layout
//! and style, painting, and the input events of browser and driver. *Hover* shows the share of the latter: the same
//! moves without a pressed button. *Sum* is task + script + layout + style and counts the last three twice, as
//! strictest reading.
//!
//! A system of six services is dragged over the dots of all its lanes. Its first visit of each dot is measured apart.
//!
//! Then drags a marker through each preset that has one, fewer steps each, and prints how its task time is distributed.
//!
//! Then measures frame times and long tasks (more than 50 ms) while a worker searches all pairs of a large scenario,
//! and without a search.
#![allow(
    clippy::disallowed_types,
    clippy::disallowed_methods,
    reason = "the harness waits for a browser"
)]

#[path = "../browser/chromium.rs"]
mod chromium;
#[path = "../browser/gestures.rs"]
#[allow(dead_code, reason = "the tests use the rest")]
mod gestures;
#[path = "../browser/page.rs"]
#[allow(dead_code, reason = "the tests use the rest")]
mod page;
#[path = "../browser/server.rs"]
#[allow(dead_code, reason = "the tests use the rest")]
mod server;

use crashpoint::app::picker::patterns::PATTERNS;
use crashpoint::catalog::scenarios;
use crashpoint::export::link::{SharedScenario, SharedView, encode};
use gestures::Point;
use page::{Page, with_page};
use serde_json::{Value, json};
use std::time::Duration;

const STEPS: usize = 100;
const DRAGS: usize = 5;
/// Steps in each of all presets.
const STEPS_EACH: usize = 30;
/// A frame at 60 Hz, in milliseconds.
const FRAME: f64 = 1_000.0 / 60.0;
/// Path of the minimal page.
const MINIMAL: &str = "/minimal/index.html";

/// Name, design, and the step after which a crash does harm.
const SYSTEMS: [(&str, &str, &str); 2] = [
    (
        "saga",
        include_str!("../../fixtures/size/saga.crash"),
        "seat-service.commit.1",
    ),
    (
        "fan-out",
        include_str!("../../fixtures/size/fan-out.crash"),
        "outbox-publisher.publish-parcel-delivered-v1.1",
    ),
];

/// Milliseconds of one step.
#[derive(Clone, Copy)]
struct Cost {
    task: f64,
    script: f64,
    layout: f64,
    style: f64,
}

fn main() {
    println!("ms a step, over {STEPS} steps, medians of {DRAGS}");
    println!(
        "{:<22} {:>7} {:>7} {:>7} {:>7} {:>7} {:>14} {:>8}",
        "", "task", "script", "layout", "style", "sum", "of 1/2 frame", "clicks"
    );
    let mut click = None;
    with_page(async |page| click = Some(clicks(page).await));
    let click = click.expect("the clicks were measured");
    print("click, minimal page", click, click);
    for id in ["O1", "O10"] {
        with_page(async |page| {
            let hover = hovers(page, id).await;
            print(&format!("hover in {id}"), hover, click);
            let drag = drags(page, id).await;
            print(&format!("drag in {id}"), drag, click);
        });
    }
    for (name, design, step) in SYSTEMS {
        let text = format!("{design}crash after {step} restart 5s\n");
        let (first, later) = with_page(async |page| system_drags(page, &text).await);
        print(&format!("first drag in {name}"), first, click);
        print(&format!("drag in {name}"), later, click);
    }
    all_presets(click);
    with_page(smoothness);
}

/// Returns the task time of a step in each preset with a marker that can be dragged.
async fn step_costs(page: &Page, presets: &[scenarios::Preset]) -> Vec<(f64, &'static str)> {
    let mut costs = Vec::new();
    for preset in presets {
        open(page, preset.id).await;
        if page
            .value("document.querySelector('.cell[aria-pressed=true]') !== null")
            .await
            != true
        {
            continue;
        }
        let handle = page.centre(".marker-selected .marker-handle, .marker-handle").await;
        let stops = stops(page).await;
        if stops.len() < 2 {
            continue;
        }
        let stop = |step: usize| Point {
            x: stops[there_and_back(step, stops.len())], // within the stops
            y: handle.y,
        };
        mouse(page, "mouseMoved", handle, 0).await;
        mouse(page, "mousePressed", handle, 1).await;
        // The first time each run is made or taken from its preview.
        for step in 0..stops.len() {
            mouse(page, "mouseMoved", stop(step), 1).await;
        }
        let cost = measured(page, (1, STEPS_EACH), async |step| {
            mouse(page, "mouseMoved", stop(step), 1).await;
        });
        costs.push((cost.await.task, preset.id));
        mouse(page, "mouseReleased", stop(0), 0).await;
    }
    costs
}

/// Prints the distribution of a step's task time, in clicks of the minimal page.
fn all_presets(click: Cost) {
    // A browser session has a time limit.
    let sessions = scenarios::all().chunks(20);
    let mut costs: Vec<_> = sessions
        .flat_map(|presets| with_page(async |page| step_costs(page, presets).await))
        .map(|(task, id)| (task / click.task, id))
        .collect();
    costs.sort_by(|one, other| one.0.total_cmp(&other.0));
    let at = |share: usize| {
        costs
            .get((costs.len() * share / 100).min(costs.len() - 1))
            .map_or(0.0, |cost| cost.0)
    };
    let over = |clicks: f64| costs.iter().filter(|cost| cost.0 > clicks).count();
    println!("\ntask time of a step in {} presets, in clicks", costs.len());
    println!("median {:.2}, 95 % {:.2}, largest {:.2}", at(50), at(95), at(100));
    println!("over 3 clicks: {}, over 5 clicks: {}", over(3.0), over(5.0));
    let is_story = |id: &&str| PATTERNS.iter().any(|pattern| pattern.stories.contains(id));
    let stories = costs.iter().filter(|(_, id)| is_story(id));
    let stories: Vec<String> = stories.map(|(cost, id)| format!("{id} {cost:.1}")).collect();
    println!("basic stories: {}", stories.join(", "));
    for (cost, id) in costs.iter().rev().take(10) {
        println!("{id:<22} {cost:>7.2}");
    }
}

/// A scenario with many pairs of faults.
const LARGE: &str = include_str!("../browser/large.crash");

/// Duration of a measurement.
const WATCHED: Duration = Duration::from_secs(8);

/// Prints frame times without and with a search.
async fn smoothness(page: &Page) {
    println!("\nframes over {} s, in frames at 60 Hz", WATCHED.as_secs());
    println!(
        "{:<22} {:>7} {:>8} {:>8} {:>8} {:>11} {:>9}",
        "", "frames", "median", "95 %", "longest", "long tasks", "longest"
    );
    // The search must take longer than the measurement.
    let larger = LARGE.replace("times 60", "times 300");
    assert_ne!(larger, LARGE);
    page.open(&encode(&shared(&larger)).expect("a short text")).await;
    page.click(".tab-search").await;
    page.settle().await;
    watch(page, "no search").await;
    page.click(".search-all").await;
    page.wait_until("/Pairs of faults: \\d/.test(document.querySelector('.search-count').innerText)")
        .await;
    watch(page, "map of pairs").await;
    page.click(".search-cancel").await;
}

async fn watch(page: &Page, name: &str) {
    page.run(
        "window.gaps = []; window.tasks = []; window.watching = true;
         window.observer = new PerformanceObserver((list) => tasks.push(...list.getEntries().map((task) => task.duration)));
         observer.observe({ entryTypes: ['longtask'] });
         let last = performance.now();
         const frame = (now) => { gaps.push(now - last); last = now; if (watching) requestAnimationFrame(frame); };
         requestAnimationFrame(frame);",
    )
    .await;
    tokio::time::sleep(WATCHED).await;
    let found = page
        .run("watching = false; observer.disconnect(); return [gaps, tasks];")
        .await;
    let sorted = |index: usize| {
        let all = found[index].as_array().into_iter().flatten();
        let mut all: Vec<f64> = all.filter_map(Value::as_f64).map(|time| time / FRAME).collect();
        all.sort_by(f64::total_cmp);
        all
    };
    let (gaps, tasks) = (sorted(0), sorted(1));
    let at = |share: usize| gaps.get(gaps.len() * share / 100).copied().unwrap_or_default();
    println!(
        "{name:<22} {:>7} {:>8.2} {:>8.2} {:>8.2} {:>11} {:>9.2}",
        gaps.len(),
        at(50),
        at(95),
        gaps.last().copied().unwrap_or_default(),
        tasks.len(),
        tasks.last().copied().unwrap_or_default()
    );
}

fn print(name: &str, cost: Cost, click: Cost) {
    let Cost {
        task,
        script,
        layout,
        style,
    } = cost;
    println!(
        "{name:<22} {task:>7.2} {script:>7.2} {layout:>7.2} {style:>7.2} {:>7.2} {:>13.0}% {:>8.1}",
        cost.sum(),
        cost.sum() / (FRAME / 2.0) * 100.0,
        task / click.task
    );
}

/// Clicks the button of the minimal page.
async fn clicks(page: &Page) -> Cost {
    page.load(MINIMAL, "").await;
    let button = page.centre("#count").await;
    measured(page, (DRAGS, STEPS), async |_| {
        mouse(page, "mousePressed", button, 1).await;
        mouse(page, "mouseReleased", button, 0).await;
    })
    .await
}

/// Moves the mouse over the left margin, without a pressed button.
async fn hovers(page: &Page, id: &str) -> Cost {
    open(page, id).await;
    measured(page, (DRAGS, STEPS), async |step| {
        let y = 300.0 + 20.0 * (step % 2) as f64;
        mouse(page, "mouseMoved", Point { x: 2.0, y }, 0).await;
    })
    .await
}

/// Drags the first marker through the visible snap points, back and forth.
async fn drags(page: &Page, id: &str) -> Cost {
    open(page, id).await;
    let handle = page.centre(".marker-handle").await;
    let stops = stops(page).await;
    assert!(stops.len() > 1, "there are gaps to drag through");
    let stop = |step: usize| Point {
        x: stops[there_and_back(step, stops.len())], // within the stops
        y: handle.y,
    };
    mouse(page, "mouseMoved", handle, 0).await;
    mouse(page, "mousePressed", handle, 1).await;
    // Checks first that each step moves the marker.
    let mut before = Value::Null;
    for step in 0..2 * stops.len() {
        mouse(page, "mouseMoved", stop(step), 1).await;
        let now = "document.querySelector('.marker').getAttribute('aria-valuenow')";
        before = page.wait_until(&format!("{now} !== {before} && {now}")).await;
    }
    let cost = measured(page, (DRAGS, STEPS), async |step| {
        mouse(page, "mouseMoved", stop(step), 1).await;
    })
    .await;
    mouse(page, "mouseReleased", stop(0), 0).await;
    cost
}

/// Returns the cost of a step in the first drag over all dots, and in later ones.
async fn system_drags(page: &Page, text: &str) -> (Cost, Cost) {
    /// The time in which a reader takes in the dots.
    const READING: Duration = Duration::from_secs(4);
    // All lanes are in sight, however they are drawn.
    page.resize(1366, 1400).await;
    page.open(&encode(&shared(text)).expect("a short text")).await;
    page.wait_until("document.querySelector('.cell') && !document.querySelector('.cell.tone-pending')")
        .await;
    tokio::time::sleep(READING).await;

    let middles = "[...document.querySelectorAll('.cell rect')].map((cell) => cell.getBoundingClientRect())
        .map((box) => [box.x + box.width / 2, box.y + box.height / 2])";
    let dots: Vec<(f64, f64)> = serde_json::from_value(page.value(middles).await).expect("a list of points");
    let step = async |number: usize| {
        let (x, y) = dots[number];
        mouse(page, "mouseMoved", Point { x, y }, 1).await;
    };

    let handle = page.centre(".marker-handle").await;
    mouse(page, "mousePressed", handle, 1).await;
    let first = measured(page, (1, dots.len()), &step).await;
    let later = measured(page, (DRAGS, dots.len()), &step).await;
    mouse(page, "mouseReleased", handle, 0).await;
    (first, later)
}

async fn open(page: &Page, id: &str) {
    let preset = scenarios::find(id).expect("a preset of that name");
    page.open(&encode(&shared(preset.text)).expect("a preset fits into a link"))
        .await;
    page.settle().await;
}

fn shared(text: &str) -> SharedScenario {
    SharedScenario {
        text: text.to_owned(),
        view: SharedView::default(),
    }
}

/// Horizontal positions of the visible snap points of the first marker, in pixels.
async fn stops(page: &Page) -> Vec<f64> {
    let middles = page
        .value(
            "(() => {
                const middle = (box) => box.x + box.width / 2;
                const view = document.querySelector('.timeline-scroller').getBoundingClientRect();
                const names = document.querySelector('.lane-name').getBoundingClientRect();
                const strip = document.querySelector('.cell[aria-pressed=true]').closest('.strip');
                return [...strip.querySelectorAll('.cell rect')]
                    .map((cell) => middle(cell.getBoundingClientRect()))
                    .filter((x) => x > names.right && x < view.right);
            })()",
        )
        .await;
    let middles: Vec<f64> = middles
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(Value::as_f64)
        .collect();
    middles
}

/// 0, 1, … last, last - 1, … 1, 0, 1, …
fn there_and_back(step: usize, count: usize) -> usize {
    let last = count - 1;
    let at = step % (2 * last);
    at.min(2 * last - at)
}

/// Median cost of a step, for each component, over `drags` drags of `steps` steps.
async fn measured(page: &Page, (drags, steps): (usize, usize), step: impl AsyncFn(usize)) -> Cost {
    // Thread time excludes other processes of the machine.
    page.devtools("Performance.enable", json!({ "timeDomain": "threadTicks" }))
        .await;
    let mut found = Vec::new();
    for _ in 0..drags {
        page.settle().await;
        let before = metrics(page).await;
        for number in 0..steps {
            step(number).await;
        }
        page.settle().await;
        let after = metrics(page).await;
        found.push(Cost::between(before, after, steps));
    }
    let median = |of: fn(&Cost) -> f64| {
        let mut all: Vec<f64> = found.iter().map(of).collect();
        all.sort_by(f64::total_cmp);
        all[drags / 2] // there are that many
    };
    Cost {
        task: median(|cost| cost.task),
        script: median(|cost| cost.script),
        layout: median(|cost| cost.layout),
        style: median(|cost| cost.style),
    }
}

/// Seconds since the page was loaded: task, script, layout, style.
async fn metrics(page: &Page) -> [f64; 4] {
    let answer = page.devtools("Performance.getMetrics", json!({})).await;
    let metrics = answer["metrics"].as_array().expect("a list of metrics");
    [
        "TaskDuration",
        "ScriptDuration",
        "LayoutDuration",
        "RecalcStyleDuration",
    ]
    .map(|name| {
        let metric = metrics.iter().find(|metric| metric["name"] == name);
        metric
            .and_then(|metric| metric["value"].as_f64())
            .unwrap_or_else(|| panic!("no metric {name}"))
    })
}

/// Sends an event over the DevTools protocol; the driver would run a script for each one.
async fn mouse(page: &Page, kind: &str, at: Point, buttons: u32) {
    // A move must name the pressed button, or the browser treats it as released.
    let button = if kind == "mouseMoved" && buttons == 0 {
        "none"
    } else {
        "left"
    };
    let event = json!({ "type": kind, "x": at.x, "y": at.y, "button": button, "buttons": buttons, "clickCount": 1 });
    page.devtools("Input.dispatchMouseEvent", event).await;
}

impl Cost {
    fn between(before: [f64; 4], after: [f64; 4], steps: usize) -> Cost {
        let step = |index: usize| (after[index] - before[index]) * 1e3 / steps as f64; // one of the four
        Cost {
            task: step(0),
            script: step(1),
            layout: step(2),
            style: step(3),
        }
    }

    fn sum(self) -> f64 {
        self.task + self.script + self.layout + self.style
    }
}
