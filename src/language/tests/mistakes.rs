//! Model-written mistakes with the habits of SQL, Python, JavaScript, YAML or diagram languages: `tests/fixtures/language/mistakes.txt`.
//!
//! Each paragraph of the file is one mistake, the messages (`!`, with the position in the paragraph) and the lines that the offered edit
//! writes (`>`). A heading in brackets says where the lines stand.

use super::{BLOCK, WORLD, in_service};
use crate::base::texts::Language;
use crate::language::Fix;
use crate::language::{Diagnostic, parse};

const CASES: &str = include_str!("../../../tests/fixtures/language/mistakes.txt");

/// A service with steps, for faults.
const SHOP: &str = "\
service Shop on shop
  at 0s
    begin
    insert into orders (id, total) values (1, 120)
    commit
    publish events (id = 1)
";

/// A mistake in its text.
struct MistakeCase {
    written: String,
    text: String,
    /// Line before the first one of the mistake, and columns in front of it.
    start: (u32, u32),
}

impl MistakeCase {
    fn new(place: &str, written: &str) -> MistakeCase {
        let lines = |text: &str| u32::try_from(text.lines().count()).expect("a short text");
        let (text, start) = match place {
            "[statement]" => (in_service(written), (BLOCK - 1, 4)),
            "[service]" => {
                let member: String = written.lines().map(|line| format!("  {line}\n")).collect();
                (format!("{WORLD}    done\n{member}"), (lines(WORLD) + 1, 2))
            }
            "[end]" => {
                let world = WORLD.replace("service Shop\n  handle greet(name) done\n", SHOP);
                (format!("{world}    done\n{written}\n"), (lines(&world) + 1, 0))
            }
            "[text]" => (format!("{written}\n"), (0, 0)),
            _ => panic!("unknown place {place}"),
        };
        let written = written.to_owned();
        MistakeCase { written, text, start }
    }

    fn errors(&self) -> Vec<Diagnostic> {
        parse(&self.text).err().unwrap_or_default()
    }

    /// Messages and edits, in the form of the file.
    fn shown(&self) -> String {
        let mut lines = vec![self.written.clone()];
        for error in self.errors() {
            let position = (
                i64::from(error.line) - i64::from(self.start.0),
                i64::from(error.column) - i64::from(self.start.1),
            );
            lines.push(format!("! {}:{} {}", position.0, position.1, error.text(Language::En)));
            for (_, line) in error.fix.iter().flat_map(|fix| new_lines(fix, &self.text)) {
                let indented = line
                    .get(self.start.1 as usize..)
                    .filter(|_| line.starts_with(&" ".repeat(self.start.1 as usize)));
                lines.push(format!("> {}", indented.unwrap_or(&line)));
            }
        }
        lines.join("\n")
    }
}

fn cases() -> Vec<MistakeCase> {
    let mut place = "";
    let mut cases = Vec::new();
    for paragraph in CASES
        .split("\n\n")
        .map(str::trim_end)
        .filter(|paragraph| !paragraph.is_empty())
    {
        if paragraph.starts_with('[') && paragraph.ends_with(']') {
            place = paragraph;
            continue;
        }
        let written: Vec<&str> = paragraph.lines().take_while(|line| !line.starts_with("! ")).collect();
        cases.push(MistakeCase::new(place, &written.join("\n")));
    }
    cases
}

#[test]
fn each_mistake_has_a_message_and_an_edit() {
    let paragraphs = CASES
        .split("\n\n")
        .map(str::trim_end)
        .filter(|paragraph| !paragraph.is_empty());
    let wanted: Vec<&str> = paragraphs.filter(|paragraph| !paragraph.starts_with('[')).collect();
    let found: Vec<String> = cases().iter().map(MistakeCase::shown).collect();
    if let Ok(path) = std::env::var("MISTAKES") {
        std::fs::write(path, found.join("\n\n")).expect("written");
    }
    for (wanted, found) in wanted.iter().zip(&found) {
        assert_eq!(found, wanted);
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn an_offered_edit_removes_its_error_and_adds_none_at_the_same_place() {
    for case in cases() {
        for error in case.errors() {
            let Some(fix) = &error.fix else { continue };
            let fixed = fix.apply(&case.text);
            let rest = parse(&fixed).err().unwrap_or_default();
            let lines = fixed.lines().count() as i64 - case.text.lines().count() as i64;
            for found in &rest {
                let place = (i64::from(found.line), found.column);
                let is_same = place == (i64::from(error.line), error.column)
                    || place == (i64::from(error.line) + lines, error.column);
                assert!(
                    !is_same || found.problem != error.problem,
                    "{}\n{found}\n{fixed}",
                    case.written
                );
            }
        }
    }
}

#[test]
fn messages_are_short_and_list_few_words() {
    for case in cases() {
        for error in case.errors() {
            for language in [Language::En, Language::De] {
                let text = error.text(language);
                let words = text.split('`').count() / 2;
                assert!(
                    text.ends_with('.') || text.ends_with('?') || text.ends_with('…'),
                    "{text}"
                );
                assert!(words <= 7, "{words} words: {text}");
                assert!(text.chars().count() <= 200, "{text}");
            }
        }
    }
}

/// The lines that the text has only after the edit, with their numbers then (from 1).
fn new_lines(fix: &Fix, text: &str) -> Vec<(u32, String)> {
    let (first, last) = fix.replaced_lines(text).into_inner();
    let replaced = text.lines().skip(first as usize - 1).take((last - first) as usize + 1);
    let replaced: Vec<&str> = replaced.collect();
    let fixed = fix.apply(text);
    let written = fixed.lines().zip(1..).skip(first as usize - 1);
    let written = written.take(fix.text.matches('\n').count() + 1);
    let is_new = |(line, _): &(&str, u32)| !line.trim().is_empty() && !replaced.contains(line);
    written
        .filter(is_new)
        .map(|(line, number)| (number, line.to_owned()))
        .collect()
}
