//! The note about the Down part of a pasted migration.

use crate::base::texts::{self, Language};
use crate::model::program::Scenario;
use crate::model::program::settings::SkippedDownPart;

/// Characters of a quoted statement.
const LENGTH_MAX: usize = 60;

/// For each skipped Down part: its first line, and the sentence that names it. Both count the lines of the file before the scenario.
pub(crate) fn down_parts(scenario: &Scenario, lines_before: u32, language: Language) -> Vec<(u32, String)> {
    let note = |part: &SkippedDownPart| {
        let (first, last) = (lines_before + part.first_line, lines_before + part.last_line);
        let lines = match first == last {
            true => texts::line(language, &first),
            false => texts::down_part_lines(language, &first, &last),
        };
        (first, texts::down_part_skipped(language, &lines, &statements(part)))
    };
    scenario.program.settings.down_parts.iter().map(note).collect()
}

/// A long part is named by its ends: a statement that was added by mistake is its last one.
fn statements(part: &SkippedDownPart) -> String {
    let quoted = Vec::from_iter(part.statements.iter().map(|statement| quoted(statement)));
    match &quoted[..] {
        [first, _, _, .., last] => format!("{first}, …, {last}"),
        all => all.join(", "),
    }
}

fn quoted(statement: &str) -> String {
    let statement = statement.trim_end_matches(';').replace('`', "");
    match statement.char_indices().nth(LENGTH_MAX) {
        Some((end, _)) => format!("`{}…`", &statement[..end]),
        None => format!("`{statement}`"),
    }
}
