//! Simulates crashes between a database, a message broker and services, and checks what they deliver.
//!
//! A scenario is a short text ([`guide`], [`grammar`]). [`load`] reads it; a run, a sweep or a search gives a [`Verdict`].
//!
//! ```
//! use crashpoint::{FindingKind, Verdict};
//!
//! let text = "
//!     scenario dual-write
//!     database shop
//!       table orders (id int primary key)
//!     broker bus
//!       queue events
//!     service Shop on shop
//!       at 0s
//!         insert into orders (id) values (1001)
//!         publish events (id = 1001)
//!     promise one bus.events for each shop.orders matching effect.id = cause.id
//! ";
//! assert_eq!(crashpoint::load(text)?.run().verdict(), Verdict::Healthy);
//!
//! // One crash at each crash point.
//! let sweep = crashpoint::load(text)?.sweep();
//! assert_eq!(sweep.verdict(), Verdict::Broken(FindingKind::Lost));
//!
//! // The smallest combination of up to two crashes that breaks a promise, and why.
//! let search = crashpoint::load(text)?.search(2);
//! assert_eq!(search.smallest().unwrap(), ["crash after Shop.insert-orders.1 restart 5s"]);
//! assert!(search.worst_run().unwrap().why().starts_with("Shop crashed"));
//! # Ok::<(), crashpoint::LoadError>(())
//! ```
//!
//! # A design in your `cargo test`
//!
//! Each result prints its faults, the damage and the cause, so it is the message of its assertion. Only [`Verdict::Healthy`] passes: a
//! fault that never struck, a missing promise, a limit that was reached and a draft do not. A design that holds can still have [`Doubt`]s.
//! `docs/library.md` has the whole example.
//!
//! ```
//! # /*
//! #[test]
//! # */
//! fn no_crash_loses_an_event() -> Result<(), crashpoint::LoadError> {
//! #   let text = crashpoint::catalog::scenarios::find("O10").unwrap().text;
//! #   /*
//!     let text = include_str!("outbox.crash");
//! #   */
//!     let sweep = crashpoint::load(text)?.sweep();
//!     assert!(sweep.verdict().is_healthy() && sweep.doubts().is_empty(), "{sweep}");
//!     Ok(())
//! }
//! # no_crash_loses_an_event().unwrap();
//! ```
//!
//! With `default-features = false` the crate leaves out the command line and its libraries.
#![forbid(unsafe_code)]
// A room's type in a public signature would make all its methods count as used.
#![cfg_attr(not(feature = "test-rooms"), warn(missing_docs, unnameable_types))]
// Some items serve only the page, and some only the command line. `tools/dead-code.mjs` reports those that serve neither.
#![cfg_attr(
    any(target_arch = "wasm32", not(feature = "test-rooms")),
    allow(dead_code, unused_imports)
)]

// For contributors: `src/README.md` has the rules that must always hold, and tours through the rooms.
#[cfg(all(not(feature = "test-rooms"), target_arch = "wasm32"))]
mod app;
#[cfg(not(feature = "test-rooms"))]
mod base;
#[cfg(not(feature = "test-rooms"))]
mod catalog;
#[cfg(not(feature = "test-rooms"))]
mod change;
#[cfg(all(not(feature = "test-rooms"), not(target_arch = "wasm32"), feature = "cli"))]
mod cli;
#[cfg(not(feature = "test-rooms"))]
mod engine;
#[cfg(not(feature = "test-rooms"))]
mod export;
#[cfg(not(feature = "test-rooms"))]
mod import;
#[cfg(not(feature = "test-rooms"))]
mod judge;
#[cfg(not(feature = "test-rooms"))]
mod language;
#[cfg(not(feature = "test-rooms"))]
mod lessons;
mod library;
#[cfg(not(feature = "test-rooms"))]
mod model;
#[cfg(not(feature = "test-rooms"))]
mod search;

// The same rooms, open to the tests. They are not declared by a macro, because rustfmt would not find their files.
#[cfg(feature = "test-rooms")]
#[warn(unused_imports)]
pub mod app;
#[cfg(feature = "test-rooms")]
pub mod base;
#[cfg(feature = "test-rooms")]
pub mod catalog;
#[cfg(feature = "test-rooms")]
pub mod change;
#[cfg(all(feature = "test-rooms", not(target_arch = "wasm32"), feature = "cli"))]
pub mod cli;
#[cfg(feature = "test-rooms")]
pub mod engine;
#[cfg(feature = "test-rooms")]
pub mod export;
#[cfg(feature = "test-rooms")]
pub mod import;
#[cfg(feature = "test-rooms")]
pub mod judge;
#[cfg(feature = "test-rooms")]
pub mod language;
#[cfg(feature = "test-rooms")]
pub mod lessons;
#[cfg(feature = "test-rooms")]
pub mod model;
#[cfg(feature = "test-rooms")]
pub mod search;

#[doc(inline)]
pub use judge::verdict::Verdict;
#[doc(inline)]
pub use library::{
    CrashResult, Doubt, ExplainedFinding, LineError, LoadError, Run, SearchOptions, SearchOutcome, Simulation, Sweep,
    load,
};
#[doc(inline)]
pub use model::program::FindingKind;
#[doc(inline)]
pub use search::UnknownFaultKind;

#[doc = include_str!("language/grammar.md")]
pub mod grammar {}

#[doc = include_str!("language/guide.md")]
pub mod guide {}

// The hidden items serve this repository alone.

#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
pub use app::component::run as run_page;
#[cfg(all(not(target_arch = "wasm32"), feature = "cli"))]
#[doc(hidden)]
pub use cli::main as run_command;

/// Runs each preset, and returns its id with the text and the hash of its trace. The Wasm test of determinism shares the page's build,
/// and so cannot reach the rooms.
#[doc(hidden)]
pub fn preset_traces() -> impl Iterator<Item = (&'static str, String, String)> {
    use engine::simulation::{EVENTS_MAX, run};
    catalog::scenarios::all().iter().map(|preset| {
        let scenario = language::parse(preset.text).expect(preset.id);
        let faults = scenario.bare_faults();
        let trace = run(&scenario.program, &faults, EVENTS_MAX);
        (preset.id, trace.canonical(), trace.hash())
    })
}
