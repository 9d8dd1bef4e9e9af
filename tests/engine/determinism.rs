//! Determinism: native and Wasm runs must match the same committed hashes of every preset's canonical trace. Run both:
//! `cargo test --test determinism` and `cargo test --target wasm32-unknown-unknown --test determinism`.
#![forbid(unsafe_code)]

#[cfg(not(target_arch = "wasm32"))]
#[path = "../support/golden.rs"]
mod golden;

use crashpoint::preset_traces;
use std::fmt::Write;

/// The root of the checkout, for the golden file.
#[cfg(not(target_arch = "wasm32"))]
const ROOT: &str = env!("CARGO_MANIFEST_DIR");

#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);

fn hashes() -> String {
    let mut text = String::new();
    for (id, _, hash) in preset_traces() {
        writeln!(text, "{id} {hash}").expect("a String takes everything");
    }
    text
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn every_preset_has_the_committed_hash() {
    #[cfg(not(target_arch = "wasm32"))]
    golden::golden("hashes.txt", &hashes());
    #[cfg(target_arch = "wasm32")]
    assert_eq!(include_str!("../golden/hashes.txt"), hashes());
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn two_runs_give_the_same_trace() {
    for ((id, first, _), (_, second, _)) in preset_traces().zip(preset_traces()) {
        assert_eq!(first, second, "{id}");
    }
}
