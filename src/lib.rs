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
//!
//! # For contributors
//!
//! The rest of this page is about the code behind this interface. It is hidden here; `make docs` opens its documentation.
//!
//! ## Map
//!
//! The code has ten rooms. Each imports only from lower levels, and no files import each other; `tests/project/layering` checks both. The
//! file of a room lists its modules. Paths on this page are relative to `src`.
//!
//! | level | room | job |
//! |---|---|---|
//! | 6 | `app.rs` | the page: one folder for each feature; Yew only in its components |
//! | 6 | `cli.rs` | the command line and the plain pages (native only) |
//! | 5 | `import.rs` | sequence diagram, SQL script or PostgreSQL log → scenario text and open questions |
//! | 5 | `export.rs` | scenario or run → link, diagram, picture, comment, JSON |
//! | 4 | `analysis.rs` | conclusions from runs: verdict, explanation, search, repair, bound, grade; the interface above |
//! | 3 | `language.rs` | text → program; errors and their cures; the outline that edits work on |
//! | 3 | `engine.rs` | program → trace: kernel, database, broker |
//! | 2 | `model.rs` | the compiled scenario: program, SQL, expressions |
//! | 2 | `catalog.rs` | presets, lessons, exercises and broker products, as data files |
//! | 1 | `base.rs` | values, texts, limits and small tools |
//!
//! The page's view types (`app`, `export::columns`) and the generated functions of `base::texts` are public only for the tests,
//! and change with the page. A native build has `app` only with the feature `test-app`, which the tests set.
//! All other public items of a release stay.
//!
//! Scenarios, lessons, challenges, broker products and texts are data files, collected by `build.rs`.
//!
//! A release splits the Wasm module by the functions that a first visit calls (`tools/split.mjs`), so that the page starts before the
//! download is complete. The source has no part in this: a split by features would leave the language and the engine in the first part.
//!
//! ## Rules that must always hold
//!
//! 1. The same text gives the same trace, byte for byte, natively and in Wasm: no clock, thread, hash order, float or
//!    unseeded randomness below `app`.
//! 2. A run never fails: errors are outcomes in the trace. The engine asserts its own invariants in tests.
//! 3. The verdict comes from runs, never from a preset's name or its `expect` line: from this run, and from others with fewer faults or
//!    more time. *Healthy* has five conditions, and one `DesignCheck` decides them for every caller (`analysis/search/design_check.rs`).
//! 4. The program shown is the program run; the picture is a function of trace and play head.
//! 5. Every run and search ends within a stated bound on work and memory, and reports if it reached the bound.
//!    Budgets and slices use one count of work (`base/meter.rs`). Only lessons add up their own (`analysis/lessons/work.rs`).
//! 6. The meaning of a text never changes; words are only added. Released links open for ever.
//! 7. If the real PostgreSQL or the real broker behaves differently, the engine is wrong.
//! 8. Nothing that users write leaves their browser, and opening a link loses nothing of theirs.
//! 9. A guess is never shown as a fact. It is checked by a run or a source, marked as an assumption, or left out.
//!
//! ## Tour: from typing to the verdict
//!
//! 1. Each key in the editor (`app/editor/component.rs`) redraws the edited line. At the next pause the whole text goes
//!    to the session (`app/core/session/editing.rs`), which remembers the old one for undo.
//! 2. `app/core/scenario.rs` loads the text through `analysis/load.rs`. `language/lexer.rs` makes tokens, `language/lines.rs` the
//!    tree of lines, `language/parser.rs` the syntax tree, and `language/compile.rs` the `Scenario` of `model/program.rs`. If there
//!    are errors, the page shows them beside the last valid run.
//! 3. `engine/simulation/run.rs` executes the program. The kernel (`engine/simulation/kernel.rs`) takes the next entry of the agenda
//!    (`engine/simulation/agenda.rs`); a process executes instructions (`engine/simulation/process/instructions.rs`) up to its next
//!    request; the request travels to a database, broker or outside party and back (`engine/simulation/step.rs`). Faults strike on
//!    the way (`engine/simulation/fault.rs`).
//! 4. The `Trace` has the events, the crash points and the final state. A long run is continued in slices (`app/core/long_run.rs`).
//! 5. `analysis/verdict.rs` compares the facts of all parties with the promises, and `analysis/verdict/assessment.rs` gives the
//!    verdict. `analysis/why.rs` explains a finding by the journey of its item, by the reads that decided it
//!    (`engine/simulation/decisions.rs`) and by runs with fewer faults.
//! 6. `analysis/journey.rs` replays the run on show and follows each item through it. `analysis/story.rs` tells each event with the
//!    item's name, and `analysis/story/decisive.rs` says where the run opens.
//! 7. Each feature makes its view from the run, as plain data (`app/result/view.rs`, `app/picture/view.rs`,
//!    `app/timeline/view.rs`), and its components draw it.
//!
//! ## Tour: a sweep
//!
//! 1. `analysis/library/sweep.rs`, `cli/sweep.rs` and the page all start a `DesignCheck` (`analysis/search/design_check.rs`).
//! 2. `analysis/search/crash_sweep.rs` runs the design without a crash, and asks `analysis/search.rs` for every single crash.
//! 3. `engine/simulation/explore.rs` copies the world at each crash point, and continues the copy until it ends or reaches a known state.
//! 4. Each end gets its verdict as in a plain run. The worst one is that of the design.
//! 5. If no promise is broken, each end is compared with that of the run without a crash (`analysis/search/comparison.rs`).
//! 6. The check sweeps its variants in the same way: shifted timers (`analysis/search/timing.rs`), and the table of
//!    `analysis/search/design_check/trials.rs`. A difference, and a variant that fails, is a doubt.
//!    If the budget runs out, a small copy is checked too (`analysis/search/small_copy.rs`).
//! 7. Every surface words the one `DesignResult` (`analysis/search/design_check/summary.rs`).
//!
//! The page and `run` first try one visit of each place (`analysis/search/staged_check.rs`), and say its harm at once. The page's session
//! keeps the last checks for all its features. That store is in `analysis/search/kept_checks.rs`, since offers and comments use it too.
//!
//! ## Tour: a drag
//!
//! 1. Before the drag, `app/timeline/previews.rs` computes the snap points of each marker (`app/timeline/snap_points.rs`) and
//!    the result of a fault at each of them: the what-if dots.
//! 2. `app/timeline/component/marker.rs` turns pointer events into messages; `app/timeline/update.rs` starts the drag.
//! 3. For each pointer position `app/timeline/drag.rs` finds the nearest snap point. If it is a new one, the fault line moves
//!    there, with the run of its preview or a new run.
//! 4. The session shows this scenario. Verdict, picture and timeline are redrawn with each step, the panels when the marker rests.
//! 5. At the end of the drag the session keeps the scenario shown, as one step to undo. Escape restores the one before.
#![forbid(unsafe_code)]
#![cfg_attr(not(rooms), warn(missing_docs))]
// Some private items serve only the page or the command line. The build of the tests has both, and reports unused code.
#![cfg_attr(
    not(any(target_arch = "wasm32", feature = "test-app")),
    allow(dead_code, unused_imports)
)]

#[cfg_attr(not(rooms), doc(hidden))]
pub mod analysis;
#[cfg(any(target_arch = "wasm32", feature = "test-app"))]
#[cfg_attr(not(rooms), doc(hidden))]
pub mod app;
#[cfg_attr(not(rooms), doc(hidden))]
pub mod base;
#[cfg_attr(not(rooms), doc(hidden))]
pub mod catalog;
#[cfg(all(not(target_arch = "wasm32"), feature = "cli"))]
#[cfg_attr(not(rooms), doc(hidden))]
pub mod cli;
#[cfg_attr(not(rooms), doc(hidden))]
pub mod engine;
#[cfg_attr(not(rooms), doc(hidden))]
pub mod export;
#[cfg_attr(not(rooms), doc(hidden))]
pub mod import;
#[cfg_attr(not(rooms), doc(hidden))]
pub mod language;
#[cfg_attr(not(rooms), doc(hidden))]
pub mod model;

#[doc(inline)]
pub use analysis::library::{
    CrashResult, Doubt, ExplainedFinding, LineError, LoadError, Run, SearchOptions, SearchOutcome, Simulation, Sweep,
    load,
};
#[doc(inline)]
pub use analysis::{search::UnknownFaultKind, verdict::Verdict};
#[doc(inline)]
pub use model::program::FindingKind;

#[doc = include_str!("language/grammar.md")]
pub mod grammar {}

#[doc = include_str!("language/guide.md")]
pub mod guide {}
