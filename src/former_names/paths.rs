//! The paths that modules have in the first release. The crate's root exports them.

#[allow(deprecated)]
pub use super::{reality, shared, words};
pub use crate::analysis::{costs, describe, edits as repair, load as text_error, search, verdict};
#[cfg(target_arch = "wasm32")]
pub use crate::app::ui;
pub use crate::base::{copy_on_write, fact, fingerprint, sorting, texts, value};
pub use crate::catalog::{challenges, conformance, scenarios};
#[cfg(all(not(target_arch = "wasm32"), feature = "cli"))]
pub use crate::cli::site as pages;
pub use crate::engine::{broker, database, simulation};
pub use crate::export::{columns, json as report, link, mermaid, share};
pub use crate::model::{expression, program, sql};
