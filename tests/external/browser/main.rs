//! Tests of the page in a browser: `make test-browser`. `ONLY=dragging::` runs one file.
//!
//! | to test | file |
//! |---|---|
//! | drag, snap point, touch, undo of a drag | `dragging` |
//! | spare crash, list of faults, zoom | `timeline_tools` |
//! | fault markers: gutter, strips, not reached | `markers` |
//! | keyboard; accessibility | `keyboard`; `accessibility` |
//! | play head; verdict at first visit | `play_head`; `first_visit` |
//! | patterns and stories, result card, panel, splitter, welcome | `frame` |
//! | switches, slider of a number, dragged steps | `switches` |
//! | menus of the boxes, building by clicks, the bolt on a service | `building` |
//! | a click after a typed name, Escape, the focus after a menu | `menus` |
//! | double clicks; nothing moves under the pointer | `pointer` |
//! | the 16 stories fit the window, and stay still | `one_screen` |
//! | received links on phone and laptop; Back closes a sheet | `received` |
//! | system picture; presets as they open, and nothing jumps during their drag | `picture`; `every_preset` |
//! | text editor, undo of typing | `editing` |
//! | broker products, visibility timeout | `brokers` |
//! | comparison of designs; fault search; lessons, exercises | `comparison`; `fault_search`; `lessons` |
//! | search of scenarios; own scenarios, files | `picker`; `saved` |
//! | import of diagrams; storage keys of a release | `import`; `released` |
//! | the page of `crashpoint open`, and its file | `open` |
//! | links; share menu, embed, offline; language, theme | `links`; `share_menu`; `preferences` |
//! | layout, screenshots; start, panic, endless runs | `layout`, `screenshots`; `start`, `endless_runs` |
//!
//! Each running test has a Chromium to itself, and hands it to the next one with a new tab and empty storage. A test is an async
//! closure over a [`page::Page`]:
//!
//! ```ignore
//! #[test]
//! fn has_a_title() {
//!     with_page(async |page| {
//!         page.open("").await;
//!         assert_eq!(page.text("h1").await, "Crashpoint");
//!     });
//! }
//! ```
//!
//! Tests must not sleep for a fixed time: `page.wait_until("a JavaScript expression")` polls a condition.
//!
//! | variable | meaning |
//! |---|---|
//! | `CRASHPOINT_SHOTS` | folder for screenshots: of failed tests, and of `page.screenshot("name")` |
//! | `CRASHPOINT_SCENARIOS`, `CRASHPOINT_LANGUAGE` | scenarios and language of the module `screenshots` |
//! | `CRASHPOINT_EXHAUSTIVE` | all presets in place of the sample |
//! | `CRASHPOINT_DIST` | folder of the built page, `dist` by default |
//! | `CRASHPOINT_AXE` | folder in which the Node package axe-core is installed |
//! | `CHROME`, `CHROMEDRIVER` | browser and driver, searched on the PATH by default |

// The harness waits for a browser; the rule against clocks and threads is for the engine.
#![allow(clippy::disallowed_types, clippy::disallowed_methods)]

mod chromium;
mod gestures;
mod page;
#[path = "../../support/random.rs"]
mod random;
#[path = "../../support/sample.rs"]
mod sample;
mod selectors;
mod server;
#[path = "../../support/storages.rs"]
mod storages;
#[path = "../../support/random_user.rs"]
mod user;

mod accessibility;
mod brokers;
mod building;
mod cards;
mod comparison;
mod dragging;
mod dropping;
mod editing;
mod endless_runs;
mod every_preset;
mod fault_search;
mod first_clicks;
mod first_visit;
mod frame;
mod harness;
mod import;
mod keyboard;
mod layout;
mod lessons;
mod links;
mod markers;
mod menus;
mod one_screen;
mod open;
mod picker;
mod picture;
mod play_head;
mod pointer;
mod preferences;
mod real_size;
mod received;
mod released;
mod saved;
mod screenshots;
mod share_menu;
mod start;
mod switches;
mod timeline_tools;
