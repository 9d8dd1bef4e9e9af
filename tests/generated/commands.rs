//! No command ends with a panic, whatever a scenario has: its explanations, its offers and its exports.

use std::io::Write;
use std::process::Stdio;

/// `repair` and a comment search for offers; each takes seconds.
const SEARCHES: [&str; 2] = ["repair", "share --as markdown"];
const EXPORTS: [&str; 6] = [
    "run --json",
    "trace",
    "link",
    "share --as svg",
    "share --as mermaid",
    "share --as mermaid --run",
];

/// Runs two of the exports and, for each fourth seed, a search. The seed chooses them.
pub fn commands_end_well(text: &str, seed: u64) {
    let turn = seed as usize;
    let search = SEARCHES.get(turn % 8 / 4 + turn % 4 * 2).copied();
    let exports = [turn, turn / 6 + 3].map(|index| EXPORTS[index % EXPORTS.len()]);
    for arguments in exports.into_iter().chain(search) {
        let mut command = crate::program::command();
        command.args(arguments.split(' ')).arg("-");
        let piped = command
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
        let (status, errors) = (output.status, String::from_utf8_lossy(&output.stderr));
        assert!(
            matches!(status.code(), Some(0 | 1 | 3)),
            "commands end well: `{arguments}` {status} {errors}"
        );
    }
}
