//! The commands and scenarios of the documents.

use super::{CodeBlock, Document, assert_no_problems, code_spans};
use crate::cli::open::opened::Folder;
use std::collections::{BTreeMap, BTreeSet};
use std::env;
use std::process::Command;

/// A shell in a folder of its own, with the program on its `PATH`.
struct Shell {
    folder: Folder,
    /// Of the last command.
    status: i32,
}

impl Shell {
    fn new() -> Shell {
        Shell {
            folder: Folder::new(),
            status: 0,
        }
    }

    /// Returns standard output and standard error, as a terminal shows them.
    fn run(&mut self, line: &str) -> String {
        let program = crate::program::path().with_file_name("");
        let path = format!("{}:{}", program.display(), env::var("PATH").expect("a PATH"));
        let mut shell = Command::new("sh");
        shell
            .arg("-c")
            .arg(format!("exec 2>&1; (exit {}); {line}", self.status));
        shell.current_dir(&self.folder.0).env_clear().env("PATH", path);
        let output = shell.output().expect("a shell");
        self.status = output.status.code().expect("an exit status");
        String::from_utf8(output.stdout).expect("UTF-8")
    }

    /// Runs the commands of a block, and returns what went wrong.
    fn follow(&mut self, block: &CodeBlock<'_>) -> Vec<String> {
        let text = format!("\n{}", block.text);
        let commands: Vec<(&str, &str)> = match block.language {
            "console" => {
                let parts = text.split("\n$ ").skip(1);
                parts.map(|part| part.split_once('\n').unwrap_or((part, ""))).collect()
            }
            // `open` runs until it is stopped.
            "sh" => {
                let lines = text.lines().filter(|line| line.starts_with("crashpoint "));
                let lines = lines.filter(|line| !line.starts_with("crashpoint open"));
                lines.map(|line| (line, "…")).collect()
            }
            _ => Vec::new(),
        };
        let problems = commands.into_iter().filter_map(|(line, shown)| {
            let printed = self.run(line);
            let is_right = matches!(self.status, 0 | 1 | 3) && fits(shown.trim_end(), printed.trim_end());
            (!is_right).then(|| format!("`{line}` ends with {} and prints\n{printed}", self.status))
        });
        problems.collect()
    }
}

/// Compares an output with its quotation, in which `…` stands for any text.
fn fits(shown: &str, printed: &str) -> bool {
    let Some((start, shown)) = shown.split_once('…') else {
        return shown == printed;
    };
    printed.strip_prefix(start).is_some_and(|rest| {
        let mut places = (0..=rest.len()).filter_map(|index| rest.get(index..));
        places.any(|end| fits(shown, end))
    })
}

pub(super) fn options_in(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|c: char| !c.is_ascii_lowercase() && c != '-');
    words.filter(|word| word.len() > 2 && word.starts_with("--") && *word != "--help")
}

/// Returns the commands of the program with their options, as its help lists them.
pub(super) fn options_by_command() -> BTreeMap<String, BTreeSet<String>> {
    let mut shell = Shell::new();
    let commands = crate::cli::conventions::commands().into_iter().map(|name| {
        let help = shell.run(&format!("crashpoint help {name}"));
        let lines = help.lines().filter(|line| line.starts_with("      --"));
        let options = lines.filter_map(|line| options_in(line).next()).map(String::from);
        (name, options.collect())
    });
    commands.collect()
}

#[test]
fn a_quotation_leaves_out_only_what_it_marks() {
    assert!(fits("a\n…\nd", "a\nb\nc\nd") && fits("…b…", "abc") && fits("", ""));
    assert!(!fits("a\nd", "a\nb\nd") && !fits("b…", "abc") && !fits("…b", "abc") && !fits("", "a"));
}

#[test]
fn commands_run_and_print_what_the_documents_show() {
    let mut problems = Vec::new();
    for document in Document::all() {
        let mut shell = Shell::new();
        shell.folder.write(&document.path, &document.text);
        for block in document.code_blocks() {
            if let Some(file) = block.file {
                shell.folder.write(file, block.text);
            }
            let found = shell.follow(&block).into_iter();
            problems.extend(found.map(|problem| format!("{}: {problem}", document.path)));
        }
    }
    assert_no_problems(&problems);
}

#[test]
fn scenarios_load_and_end_as_they_expect() {
    let mut count = 0;
    for document in Document::all() {
        let blocks = document.code_blocks();
        for block in blocks.iter().filter(|block| block.text.starts_with("scenario ")) {
            let simulation = crashpoint::load(block.text).unwrap_or_else(|error| panic!("{}: {error}", document.path));
            assert!(simulation.run().unmet_expectation().is_none(), "{}", document.path);
            count += 1;
        }
    }
    assert!(count >= 5, "{count}");
}

/// Covers what cannot be run: commands within a sentence, `open`, and `make`.
#[test]
fn named_commands_options_and_make_targets_exist() {
    let commands = options_by_command();
    let makefile = Document::read("Makefile").text + &Document::read("tools/internal.mk").text;
    let exists = |line: &str| match line.split_whitespace().collect::<Vec<_>>()[..] {
        ["make", target, ..] => makefile.contains(&format!("\n{target}:")),
        ["crashpoint", "help", name] => commands.contains_key(name),
        ["crashpoint", name, ..] => commands
            .get(name)
            .is_some_and(|options| options_in(line).all(|option| options.contains(option))),
        _ => true,
    };
    let mut problems = Vec::new();
    for document in Document::all() {
        let (prose, blocks) = (document.prose(), document.code_blocks());
        let scripts = blocks.iter().filter(|block| block.language == "sh");
        let lines = scripts.flat_map(|block| block.text.lines()).chain(code_spans(&prose));
        let wrong = lines.filter(|line| !exists(line));
        problems.extend(wrong.map(|line| format!("{}: {line}", document.path)));
    }
    assert_no_problems(&problems);
}
