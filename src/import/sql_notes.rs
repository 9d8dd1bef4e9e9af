//! Notes on a script or a log: what was left out, changed or guessed, and why.

use super::{GuessKind, ImportGuess};
use crate::base::limits;
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::language::without_texts;

/// Letters of the subject of a note.
pub(super) const SHOWN_MAX: usize = 120;

/// Notes that are repeated as comments of the scenario.
const COMMENTS_MAX: usize = 60;

/// A statement or a part of it that is left out has the reason as its error.
pub(super) type Applied<T = ()> = Result<T, SqlNote>;

/// Leaves out a statement or a part of it unless `holds`.
pub(super) fn require(holds: bool, reason: SqlNote) -> Applied {
    holds.then_some(()).ok_or(reason)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SqlNote {
    /// A statement or a clause that is not simulated.
    NotSimulated,
    /// The Down part of a migration. The subject is its last line.
    DownPart,
    /// A function or a trigger.
    Routine,
    /// A statement about a table, column, index or constraint that the script has not made.
    UnknownName,
    /// A table or a column that the script has made before.
    Twice,
    Default,
    Constraint,
    /// A type that the language does not have.
    AsText,
    Renamed,
    /// A counter whose next value is computed, or is an option of its table.
    NextNumber,
    Rows,
    /// An insert without the names of its columns, whose database has them in another order.
    RowsWithoutNames,
    ValuesReplaced,
    /// A quote or a comment without an end.
    Unclosed,
    /// The rest of a script is past a limit.
    ScriptTooLarge,
    /// Further notes.
    More,
    NoTable,
    /// A statement that failed in the log.
    Failed,
    /// A line of a `jsonlog` that is cut off, or no JSON. The subject is its number, because its text can have values.
    DamagedRecord,
    /// Further runs of one flow.
    MoreRuns,
    /// Requests that change nothing.
    OnlyReads,
    /// A flow of a log that is past a limit.
    FlowLeftOut,
    /// A table that is guessed from the statements of a log.
    GuessedTable,
    /// The scenario does something else than the log.
    NotJudged,
    NoChange,
    /// A type that is replaced by a similar one.
    OtherType,
    /// A key whose database drops a duplicate without an error.
    IgnoredDuplicates,
    /// A table or key that a `do` block makes or changes.
    InBlock,
}

impl SqlNote {
    pub(super) fn text(self, subject: &str, language: Language) -> String {
        let text = match self {
            SqlNote::DownPart => texts::sql_down_part,
            SqlNote::NotSimulated => texts::sql_not_simulated,
            SqlNote::Routine => texts::sql_routine,
            SqlNote::UnknownName => texts::sql_unknown_name,
            SqlNote::Twice => texts::sql_twice,
            SqlNote::Default => texts::sql_default,
            SqlNote::Constraint => texts::sql_constraint,
            SqlNote::AsText => texts::sql_as_text,
            SqlNote::OtherType => texts::sql_other_type,
            SqlNote::IgnoredDuplicates => texts::sql_ignored_duplicates,
            SqlNote::InBlock => texts::sql_in_block,
            SqlNote::Renamed => texts::sql_renamed,
            SqlNote::NextNumber => texts::sql_next_number,
            SqlNote::Rows => return texts::sql_rows(language, &limits::SCRIPT_ROWS, &subject),
            SqlNote::RowsWithoutNames => texts::sql_rows_without_names,
            SqlNote::ValuesReplaced => texts::sql_values_replaced,
            SqlNote::Unclosed => texts::sql_unclosed,
            SqlNote::ScriptTooLarge => {
                let (entries, size) = (limits::SCRIPT_ENTRIES, limits::SCRIPT_TABLES_BYTES / 1024);
                return texts::sql_script_too_large(language, &entries, &size, &subject);
            }
            SqlNote::More => texts::sql_more,
            SqlNote::NoTable => return texts::sql_no_table(language).to_owned(),
            SqlNote::Failed => texts::sql_failed,
            SqlNote::DamagedRecord => return texts::sql_damaged_record(language).to_owned(),
            SqlNote::MoreRuns => return texts::sql_more_runs(language, &limits::LOG_RUNS, &subject),
            SqlNote::OnlyReads => texts::sql_only_reads,
            SqlNote::FlowLeftOut => {
                let size = limits::LOG_STATEMENT_BYTES / 1024;
                return texts::sql_flow_left_out(
                    language,
                    &limits::LOG_FLOWS,
                    &size,
                    &limits::LOG_STATEMENTS,
                    &subject,
                );
            }
            SqlNote::GuessedTable => texts::sql_guessed_table,
            SqlNote::NotJudged => texts::sql_not_judged,
            SqlNote::NoChange => return texts::sql_no_change(language).to_owned(),
        };
        text(language, &subject)
    }
}

#[derive(Clone, Default)]
pub(super) struct SqlNotes {
    kept: Vec<ImportGuess>,
    /// Line and number of the notes past the limit.
    more: Option<(u32, usize)>,
}

impl SqlNotes {
    /// Adds a note, unless it is known from another line.
    pub fn add(&mut self, line: u32, note: SqlNote, subject: &str) {
        use SqlNote::{NoChange, NoTable, NotJudged, ScriptTooLarge};
        let decides = matches!(note, NotJudged | NoTable | NoChange | ScriptTooLarge);
        if self.kept.len() >= limits::IMPORT_NOTES && (!decides || self.has(note)) {
            self.more.get_or_insert((line, 0)).1 += 1;
            return;
        }
        let party = match subject.char_indices().nth(SHOWN_MAX) {
            Some((end, _)) => format!("{}…", &subject[..end]),
            None => subject.to_owned(),
        };
        let (kind, party) = (GuessKind::Sql(note), party.replace(char::is_control, " "));
        if !self.kept.iter().any(|known| known.kind == kind && known.party == party) {
            self.kept.push(ImportGuess { line, kind, party });
        }
    }

    pub fn add_down_part(&mut self, first_line: u32, last_line: u32) {
        self.add(first_line, SqlNote::DownPart, &last_line.to_string());
    }

    pub fn has(&self, note: SqlNote) -> bool {
        self.kept.iter().any(|known| known.kind == GuessKind::Sql(note))
    }

    /// The notes by line; the reasons why nothing is judged come first.
    pub fn guesses(&self) -> Vec<ImportGuess> {
        let mut guesses = self.kept.clone();
        guesses.sort_shared_by_key(|guess| (guess.kind != GuessKind::Sql(SqlNote::NotJudged), guess.line));
        guesses.extend(self.more.map(|(line, count)| ImportGuess {
            line,
            kind: GuessKind::Sql(SqlNote::More),
            party: count.to_string(),
        }));
        guesses
    }

    /// The notes as lines of a scenario, so that they stay with a saved text.
    pub fn comments(&self) -> String {
        let (guesses, language) = (self.guesses(), Language::En);
        let line = |guess: &ImportGuess| {
            // A comment is shared with its scenario.
            let party = without_texts(&guess.party);
            let shared = ImportGuess { party, ..*guess };
            texts::import_line(language, &guess.line, &shared.text(language))
        };
        let more = Some(guesses.len().saturating_sub(COMMENTS_MAX)).filter(|count| *count > 0);
        let more = more.map(|count| SqlNote::More.text(&count.to_string(), language));
        let lines = guesses.iter().take(COMMENTS_MAX).map(line).chain(more);
        lines.map(|line| "-- ".to_owned() + &line + "\n").collect()
    }
}
