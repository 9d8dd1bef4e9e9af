//! The documents agree with the product: their links lead somewhere, their examples run, and their tables are those of the code.
//!
//! Documents are read when the tests run, so a changed one needs no build. The commands of each run in an empty folder:
//!
//! | in a document | the test |
//! |---|---|
//! | `<!-- file: NAME -->` above a block | saves the block under this name |
//! | a `console` block | runs each `$` line and compares its output; `…` stands for any text |
//! | an `sh` block | runs each line that begins with `crashpoint`, which must not be refused |

mod commands;
mod links;
mod tables;

use crate::ROOT;
use std::fs;
use std::path::Path;

struct Document {
    /// Relative to the root of the repository.
    path: String,
    text: String,
}

/// The text between two code fences.
struct CodeBlock<'d> {
    language: &'d str,
    /// The name in a comment `<!-- file: NAME -->` above the block.
    file: Option<&'d str>,
    text: &'d str,
}

impl Document {
    fn read(path: &str) -> Document {
        Document {
            path: path.to_owned(),
            text: fs::read_to_string(Path::new(ROOT).join(path)).expect(path),
        }
    }

    /// Returns the Markdown files at the root and in `docs`.
    fn all() -> Vec<Document> {
        let pages = fs::read_dir(Path::new(ROOT).join("docs")).expect("the folder of the documents");
        let pages = pages.map(|page| format!("docs/{}", page.expect("an entry").file_name().to_string_lossy()));
        let paths = pages.chain(["README.md", "CHANGELOG.md", "CONTRIBUTING.md"].map(String::from));
        let paths = paths.filter(|path| path.ends_with(".md"));
        paths.map(|path| Document::read(&path)).collect()
    }

    /// Returns the text outside of code blocks.
    fn prose(&self) -> String {
        self.text.split("```").step_by(2).collect()
    }

    fn code_blocks(&self) -> Vec<CodeBlock<'_>> {
        let parts: Vec<&str> = self.text.split("```").collect();
        let blocks = parts.as_chunks::<2>().0.iter().map(|pair| {
            let (language, text) = pair[1].split_once('\n').expect("a line after the fence");
            let above = pair[0].lines().last().unwrap_or_default();
            let file = above.strip_prefix("<!-- file: ");
            let file = file.and_then(|rest| rest.strip_suffix(" -->"));
            CodeBlock { language, file, text }
        });
        blocks.collect()
    }

    /// Returns the rows of all tables whose first column has this heading.
    fn rows(&self, heading: &str) -> Vec<Vec<&str>> {
        let start = format!("| {heading} |");
        let tables = self.text.split("\n\n").filter(|part| part.starts_with(&start));
        let rows = tables.flat_map(|table| table.lines().skip(2));
        let rows = rows.map(|row| row.trim_matches('|').split('|').map(str::trim).collect());
        let rows: Vec<Vec<&str>> = rows.collect();
        assert!(!rows.is_empty(), "{} has no table `{heading}`", self.path);
        rows
    }
}

/// Returns the texts between backticks.
fn code_spans(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

fn assert_no_problems(problems: &[String]) {
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
}
