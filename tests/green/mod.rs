//! *Healthy* is a claim with five conditions (`analysis/search/design_check.rs`): examples that once were falsely green, and properties.

mod allowed;
mod clients;
mod cures;
mod doubts;
mod endless;
mod harms;
mod mutations;
mod offers;
mod patches;
mod properties;
mod races;
mod regressions;
mod retold;
mod runs;
mod timings;
mod told;

use crate::support;
use crashpoint::analysis::verdict::{Assessment, assess};
use crashpoint::base::texts::Language;
use crashpoint::catalog::scenarios;
use crashpoint::engine::simulation::{Trace, run};
use std::io::Write;
use std::process::{Command, Stdio};

fn fixture(name: &str) -> String {
    let path = format!("{}/tests/fixtures/green/{name}.crash", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// A text of `fixtures/doubts`. The results that the tests expect of them are model-labelled.
fn doubtful(name: &str) -> String {
    fixture(&format!("../doubts/{name}"))
}

fn swept(text: &str) -> crashpoint::Sweep {
    crashpoint::load(text)
        .unwrap_or_else(|error| panic!("{error}\n{text}"))
        .sweep()
}

fn preset(id: &str) -> &'static str {
    scenarios::find(id).expect("a preset").text
}

/// Replaces a part that must be there.
fn replaced(text: &str, old: &str, new: &str) -> String {
    assert!(text.contains(old), "no `{old}` in\n{text}");
    text.replace(old, new)
}

/// The run of a text with its own faults.
fn assessed(text: &str, events_max: u32) -> (Assessment, Trace) {
    let scenario = support::read(text);
    let faults = support::faults(&scenario);
    let trace = run(&scenario.program, &faults, events_max);
    (assess(&scenario, &faults, &trace.last, trace.ended), trace)
}

fn headline(text: &str) -> String {
    let (assessment, trace) = assessed(text, 100_000);
    assessment.headline(&support::read(text), trace.faults(), Language::En)
}

/// The exit status and the output of a command that reads the text from its input.
fn command(arguments: &[&str], text: &str) -> (i32, String) {
    let (status, out, errors) = streams(arguments, text);
    (status, out + &errors)
}

/// The exit status, standard output and standard error.
fn streams(arguments: &[&str], text: &str) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_crashpoint"));
    let piped = command
        .args(arguments)
        .arg("-")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = piped.spawn().expect("the program starts");
    child
        .stdin
        .take()
        .expect("its input")
        .write_all(text.as_bytes())
        .expect("it reads");
    let output = child.wait_with_output().expect("it ends");
    let [out, errors] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("UTF-8"));
    (output.status.code().expect("a status"), out, errors)
}
