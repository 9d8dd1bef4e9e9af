//! Fixtures and presets as texts, and what the library and the program say about them.

use crate::support;
use crashpoint::base::texts::Language;
use crashpoint::catalog::scenarios;
use crashpoint::engine::simulation::{Trace, run};
use crashpoint::judge::verdict::{Assessment, assess};
use crashpoint::judge::why::Explainer;
use std::io::Write;
use std::process::Stdio;

pub fn fixture(name: &str) -> String {
    let path = format!("{}/tests/fixtures/green/{name}.crash", crate::ROOT);
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// A text of `fixtures/doubts`. The results that the tests expect of them are model-labelled.
pub fn doubtful(name: &str) -> String {
    fixture(&format!("../doubts/{name}"))
}

pub fn swept(text: &str) -> crashpoint::Sweep {
    crashpoint::load(text)
        .unwrap_or_else(|error| panic!("{error}\n{text}"))
        .sweep()
}

pub fn preset(id: &str) -> &'static str {
    scenarios::find(id).expect("a preset").text
}

/// Replaces a part that must be there.
pub fn replaced(text: &str, old: &str, new: &str) -> String {
    assert!(text.contains(old), "no `{old}` in\n{text}");
    text.replace(old, new)
}

/// The run of a text with its own faults.
pub fn assessed(text: &str, events_max: u32) -> (Assessment, Trace) {
    let scenario = support::read(text);
    let faults = support::faults(&scenario);
    let trace = run(&scenario.program, &faults, events_max);
    (assess(&scenario, &faults, &trace.last, trace.ended), trace)
}

pub fn headline(text: &str) -> String {
    let (assessment, trace) = assessed(text, 100_000);
    assessment.headline(&support::read(text), trace.faults(), Language::En)
}

/// The exit status and the output of a command that reads the text from its input.
pub fn command(arguments: &[&str], text: &str) -> (i32, String) {
    let (status, out, errors) = streams(arguments, text);
    (status, out + &errors)
}

/// The exit status, standard output and standard error.
pub fn streams(arguments: &[&str], text: &str) -> (i32, String, String) {
    let mut command = crate::program::command();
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

/// Names and texts of the scenarios in a folder of `fixtures`, sorted.
pub fn all_in(folder: &str) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for file in std::fs::read_dir(format!("{}/tests/fixtures/{folder}", crate::ROOT)).expect("the folder exists") {
        let path = file.expect("a file").path();
        if path.extension().is_some_and(|extension| extension == "crash") {
            let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
            found.push((name, std::fs::read_to_string(path).expect("a text")));
        }
    }
    found.sort();
    found
}

/// A text of `fixtures/offers`.
pub fn text(name: &str) -> String {
    fixture(&format!("../offers/{name}"))
}

pub fn cause(text: &str) -> String {
    let (scenario, (assessment, trace)) = (support::read(text), assessed(text, 10_000));
    let explainer = Explainer::new(&scenario, &trace);
    let why = assessment
        .findings
        .first()
        .map_or_else(|| explainer.why_healthy(), |worst| explainer.why(worst));
    why.conclusion(&scenario.program, Language::En)
}

pub fn phrases(table: &str) -> impl Iterator<Item = (&str, &str, &str)> {
    let cells = |line| <[&str; 3]>::try_from(Vec::from_iter(str::split(line, '\t'))).expect(line);
    table.lines().skip(1).map(cells).map(Into::into)
}

/// Each case is a fixture, a phrase that the command prints for it, and one that it must not print.
pub fn assert_told<'a>(verb: &str, folder: &str, cases: impl IntoIterator<Item = (&'a str, &'a str, &'a str)>) {
    let wrong = cases.into_iter().filter_map(|(name, right, wrong)| {
        let (_, out) = command(&[verb], &fixture(&format!("../{folder}/{name}")));
        (!out.contains(right) || out.contains(wrong)).then(|| format!("{name}: {out}"))
    });
    assert_eq!(Vec::from_iter(wrong).join("\n"), "");
}
