//! Native benchmark: `cargo bench --bench engine`. Prints figures only.
//!
//! 1. Relays with 1,000, 10,000 and 100,000 orders: time, ratio to the run with a tenth of the orders, bytes per event
//!    of the full trace, and time of the verdict. Targets for the relay that deletes sent rows: ratio at most 12, at most
//!    400 bytes per event.
//! 2. All presets: time of a run with verdict, and of a single-crash sweep.
//! 3. Import of a diagram of 1 MB, compared with one of a tenth. Target: 1 s, and linear.

#![allow(clippy::disallowed_types, reason = "a benchmark measures real time")]

#[path = "../tests/support/sweeps.rs"]
mod sweeps;

use crashpoint::catalog::scenarios;
use crashpoint::engine::simulation::FaultFilter;
use crashpoint::engine::simulation::run;
use crashpoint::judge::verdict;
use crashpoint::model::program::Fault;
use crashpoint::{import, language};
use std::alloc::{GlobalAlloc, Layout, System};
use std::hint::black_box;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};
use sweeps::sweep;

/// Counts the allocated bytes.
struct Counting;

static ALLOCATED: AtomicUsize = AtomicUsize::new(0);

// SAFETY: all calls are forwarded to the system allocator; the counter is only read for the report.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        ALLOCATED.fetch_add(layout.size(), Ordering::Relaxed);
        unsafe { System.alloc(layout) }
    }
    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        ALLOCATED.fetch_sub(layout.size(), Ordering::Relaxed);
        unsafe { System.dealloc(pointer, layout) }
    }
    unsafe fn realloc(&self, pointer: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        ALLOCATED.fetch_add(size, Ordering::Relaxed);
        ALLOCATED.fetch_sub(layout.size(), Ordering::Relaxed);
        unsafe { System.realloc(pointer, layout, size) }
    }
}

#[global_allocator]
static ALLOCATOR: Counting = Counting;

fn main() {
    let sizes = [1_000, 10_000, 100_000];
    growth("a relay that deletes what it sent", Relay::deletes, &sizes);
    growth("the same without acknowledgements", Relay::unacknowledged, &sizes);
    // Quadratic: each poll reads all sent rows, because there is no index on `sent`.
    growth("a relay that marks what it sent", Relay::marks, &sizes[..2]);
    presets();
    import_large();
}

/// One order every 100 ms, and a relay that sends up to 100 rows per second.
struct Relay {
    orders: u32,
    /// Line of the scenario's header.
    until: String,
    lease: String,
    /// Condition of the rows to send.
    which: &'static str,
    /// Statement after a row was sent.
    sent: &'static str,
    /// Statement after a message was received.
    received: &'static str,
}

impl Relay {
    fn deletes(orders: u32) -> Relay {
        Relay {
            orders,
            until: String::new(),
            lease: "30s".into(),
            which: "",
            sent: "delete from outbox where id = :row.id",
            received: "ack m",
        }
    }

    /// The lease is longer than the run: all messages stay in flight.
    fn unacknowledged(orders: u32) -> Relay {
        let run = orders / 10 + 100;
        Relay {
            until: format!("until {run}s"),
            lease: format!("{}s", 2 * run),
            received: "ignored = m.id",
            ..Relay::deletes(orders)
        }
    }

    fn marks(orders: u32) -> Relay {
        Relay {
            which: "where not sent",
            sent: "update outbox set sent = true where id = :row.id",
            ..Relay::deletes(orders)
        }
    }

    fn text(&self) -> String {
        let Relay {
            orders,
            until,
            lease,
            which,
            sent,
            received,
        } = self;
        format!(
            "scenario relay
  {until}
database shop
  table orders (id int primary key, total int not null)
  table outbox (id int primary key, event text not null, sent boolean not null default false)
broker rabbit
  queue events lease {lease}
service Shop on shop
  memory n = 0
  at 0s times {orders} every 100ms
    n = n + 1
    begin
    insert into orders (id, total) values (:n, 120)
    insert into outbox (id, event) values (:n, 'OrderPlaced ' || :n)
    commit
service Relay on shop
  every 1s
    rows = select id, event from outbox {which} order by id limit 100
    for row in rows
      publish events (id = row.id, body = row.event)
      {sent}
service Warehouse
  receive events as m
    {received}
promise one rabbit.events for each shop.orders matching effect.id = cause.id
"
        )
    }
}

/// Time and memory of a scenario by size.
fn growth(name: &str, relay: impl Fn(u32) -> Relay, sizes: &[u32]) {
    println!(
        "{name}\n{:>8} {:>9} {:>9} {:>7} {:>13} {:>11} {:>9}",
        "orders", "events", "ms", "ratio", "bytes/event", "verdict ms", "findings"
    );
    let mut before: Option<Duration> = None;
    for orders in sizes {
        let scenario = language::parse(&relay(*orders).text()).unwrap_or_else(|found| panic!("{found:?}"));
        let allocated = ALLOCATED.load(Ordering::Relaxed);
        let start = Instant::now();
        let trace = run(&scenario.program, &[], u32::MAX);
        let took = start.elapsed();
        let bytes = ALLOCATED.load(Ordering::Relaxed) - allocated;
        let events = trace.events.len();
        let ratio = before.map_or_else(String::new, |before| {
            format!("{:.1}", took.as_secs_f64() / before.as_secs_f64())
        });
        let start = Instant::now();
        let findings = verdict::judge(&scenario, &trace.last);
        println!(
            "{orders:>8} {events:>9} {:>9.1} {ratio:>7} {:>13.0} {:>11.1} {:>9}",
            took.as_secs_f64() * 1e3,
            bytes as f64 / events as f64,
            start.elapsed().as_secs_f64() * 1e3,
            findings.len()
        );
        before = Some(took);
    }
    println!();
}

/// Time to read and understand a large diagram.
fn import_large() {
    println!("\nimport of a diagram\n{:>8} {:>9}", "kB", "ms");
    for orders in [1_300, 13_000] {
        let arrows = (0..orders)
            .map(|n| format!("  Shop->>Postgres: insert order {n}\n  Shop->>Kafka: publish OrderPlaced{n}\n"));
        let text = format!("sequenceDiagram\n{}", arrows.collect::<String>());
        let start = Instant::now();
        black_box(import::import_text(&text, 0, &import::ImportAnswers::new(), false));
        println!("{:>8} {:>9.1}", text.len() / 1_000, start.elapsed().as_secs_f64() * 1e3);
    }
}

fn median(mut times: Vec<Duration>) -> f64 {
    times.sort_unstable();
    times[times.len() / 2].as_secs_f64() * 1e6
}

fn timed(work: impl Fn()) -> f64 {
    let once = |_| {
        let start = Instant::now();
        work();
        start.elapsed()
    };
    median((0..31).map(once).collect())
}

fn presets() {
    println!(
        "presets, medians of 31\n{:<10} {:>9} {:>10} {:>7}",
        "preset", "run µs", "sweep µs", "ratio"
    );
    for preset in scenarios::all() {
        let scenario = language::parse(preset.text).unwrap_or_else(|found| panic!("{}: {found:?}", preset.id));
        let faults: Vec<Fault> = scenario.faults.iter().map(|line| line.fault.clone()).collect();
        let one = timed(|| {
            let trace = run(&scenario.program, &faults, 1_000_000);
            black_box(verdict::judge(&scenario, &trace.last));
        });
        let whole = timed(|| {
            sweep(
                &scenario.program,
                &[],
                &FaultFilter::CRASH,
                1_000_000,
                &mut |_, world, _| {
                    black_box(verdict::judge(&scenario, world));
                },
            );
        });
        println!("{:<10} {one:>9.1} {whole:>10.1} {:>7.1}", preset.id, whole / one);
    }
}
