//! Mermaid's own parser reads the diagrams of all presets: `make diagrams`.
#![forbid(unsafe_code)]

use crashpoint::base::texts::Language;
use crashpoint::catalog::scenarios;
use crashpoint::export::mermaid;
use crashpoint::language;
use std::io::Write;
use std::process::{Command, Stdio};

#[test]
fn mermaid_reads_the_designs_and_runs_of_all_presets() {
    let folder = std::env::var("CRASHPOINT_MERMAID").expect("`make diagrams` installs Mermaid and names its folder");
    let mut diagrams: Vec<(String, String)> = Vec::new();
    for preset in scenarios::all() {
        let scenario = language::parse(preset.text).expect("a preset");
        diagrams.push((preset.id.to_owned(), mermaid::design(preset.text, &scenario)));
        for language in Language::ALL {
            diagrams.push((
                format!("{} {}", preset.id, language.code()),
                mermaid::run(&scenario, language),
            ));
        }
    }
    let words = "properties details par_over sequenceDiagram autonumber off accTitle accDescr end title mail-worker x-x loop-back a-end";
    for name in words.split(' ') {
        let text = format!(
            "scenario n\ndatabase {name}\n  table t (id int)\nbroker b\n  queue t.new\nservice A on {name}\n  at 0s\n    insert into t (id) values (1)\n    publish t.new (id = 1)\n"
        );
        let scenario = language::parse(&text).expect(name);
        diagrams.extend(
            [mermaid::design(&text, &scenario), mermaid::run(&scenario, Language::En)]
                .map(|own| (name.to_owned(), own)),
        );
    }
    let mut node = Command::new("node");
    node.args(["tools/mermaid.mjs", &folder])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped());
    let mut reading = node.spawn().expect("node starts");
    let input = serde_json::to_vec(&diagrams).expect("JSON");
    reading
        .stdin
        .take()
        .expect("an input")
        .write_all(&input)
        .expect("node reads");
    let output = reading.wait_with_output().expect("node ends");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}
