//! The notes about the parts of a pasted script that do not run: the Down part of a migration, and what cannot be read.

use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::model::program::Scenario;
use crate::model::program::settings::{LeftOutPart, Omission, SkippedDownPart};

/// Characters of a quoted statement.
const LENGTH_MAX: usize = 60;

/// Parts that one note quotes. Of the others it has only the lines.
const QUOTED_MAX: usize = 8;

/// The sentences, each with its first line. Both count the lines of the file before the scenario.
pub(crate) fn skipped_parts(scenario: &Scenario, lines_before: u32, language: Language) -> Vec<(u32, String)> {
    let settings = &scenario.program.settings;
    let writer = NoteWriter { lines_before, language };
    let mut notes = Vec::from_iter(settings.down_parts.iter().map(|part| writer.down_part(part)));
    notes.extend(Omission::ALL.into_iter().filter_map(|reason| {
        let parts = Vec::from_iter(settings.left_out.iter().filter(|part| part.reason == reason));
        Some((lines_before + parts.first()?.line, writer.left_out(reason, &parts)))
    }));
    notes.sort_shared_by_key(|(line, _)| *line);
    notes
}

struct NoteWriter {
    lines_before: u32,
    language: Language,
}

impl NoteWriter {
    fn down_part(&self, part: &SkippedDownPart) -> (u32, String) {
        let (first, last) = (self.lines_before + part.first_line, self.lines_before + part.last_line);
        let lines = match first == last {
            true => texts::line(self.language, &first),
            false => texts::down_part_lines(self.language, &first, &last),
        };
        (
            first,
            texts::down_part_skipped(self.language, &lines, &statements(part)),
        )
    }

    fn left_out(&self, reason: Omission, parts: &[&LeftOutPart]) -> String {
        let line = |part: &LeftOutPart| self.lines_before + part.line;
        let quoted_count = if reason == Omission::WithoutEffect {
            0
        } else {
            QUOTED_MAX
        };
        let (first, others) = parts.split_at(parts.len().min(quoted_count));
        let named =
            |part: &&LeftOutPart| format!("{} ({})", quoted(&part.code), texts::line(self.language, &line(part)));
        let mut list = Vec::from_iter(first.iter().map(named));

        let mut lines = Vec::from_iter(others.iter().map(|part| line(part).to_string()));
        lines.dedup();
        if reason == Omission::WithoutEffect && lines.len() > QUOTED_MAX {
            // A dump names the owner of each object.
            lines.splice(QUOTED_MAX - 2..lines.len() - 1, ["…".to_owned()]);
        }
        match &lines[..] {
            [] => {}
            [only] => list.push(texts::line(self.language, only)),
            _ => list.push(texts::left_out_lines(self.language, &lines.join(", "))),
        }
        let sentence = match reason {
            Omission::WithoutEffect => texts::left_out_without_effect,
            Omission::Unused => texts::left_out_unused,
            Omission::Check => texts::left_out_check,
            Omission::Column => texts::left_out_column,
            Omission::Type => texts::left_out_type,
            Omission::Trigger => texts::left_out_trigger,
        };
        sentence(self.language, &list.join(", "))
    }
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
