//! Questions, guesses and unread lines in words.

use super::{GuessKind, Import, ImportGuess, ImportOutcome, ImportQuestion, Row, RowState, SqlNote};
use crate::base::texts::{self, Language};
use crate::judge::verdict::Verdict;
use crate::model::draft::Draft;
use crate::search::failed_trial;

impl ImportQuestion {
    pub fn text(&self, language: Language) -> String {
        self.id.kind.text(&self.about, language)
    }
}

impl ImportOutcome {
    /// "Lost / Duplicate": all the ways in which a crash breaks the design, worst first.
    pub fn words(&self, language: Language) -> String {
        let others = self
            .verdicts
            .iter()
            .filter(|other| matches!(other, Verdict::Broken(_)) && **other != self.verdict);
        let words: Vec<&str> = [&self.verdict]
            .into_iter()
            .chain(others)
            .map(|verdict| verdict.word(language))
            .collect();
        match self.doubts.len() {
            _ if let Some(trial) = failed_trial(&self.doubts) => {
                format!("{} ({})", texts::at_risk(language), trial.way_to_fail(language))
            }
            0 => words.join(" / "),
            count => format!("{} ({})", words.join(" / "), texts::design_doubts(language, &count)),
        }
    }

    /// `Lost, 3 of 5 crash points hold`.
    pub fn text(&self, language: Language) -> String {
        let verdict = self.words(language);
        if self.verdict == Verdict::Unknown && self.crash_points == 0 {
            return verdict;
        }
        match self.untried {
            0 => texts::import_outcome(language, &self.holding, &self.crash_points, &verdict),
            untried => texts::import_outcome_of_part(
                language,
                &(self.crash_points + untried),
                &self.holding,
                &self.crash_points,
                &verdict,
            ),
        }
    }
}

impl ImportGuess {
    pub fn text(&self, language: Language) -> String {
        match self.kind {
            GuessKind::Sql(note) => note.text(&self.party, language),
            GuessKind::BrokenWithoutCrash => texts::guess_broken_without_crash(language, &self.party),
            GuessKind::Row => texts::guess_row(language, &self.party),
        }
    }
}

impl Import {
    /// The reason why a script or a log gives no scenario.
    pub fn nothing_read(&self, language: Language) -> Option<&'static str> {
        let is_past_limit = self
            .guesses
            .iter()
            .any(|guess| guess.kind == GuessKind::Sql(SqlNote::FlowLeftOut));
        self.guesses.iter().find_map(|guess| match guess.kind {
            GuessKind::Sql(SqlNote::NoTable) => Some(texts::sql_no_table(language)),
            GuessKind::Sql(SqlNote::NoChange) if is_past_limit => Some(texts::sql_only_large_flows(language)),
            GuessKind::Sql(SqlNote::NoChange) => Some(texts::sql_no_change(language)),
            _ => None,
        })
    }

    /// The sentence for a diagram without database and queue.
    pub fn nothing_stored(&self, language: Language) -> &'static str {
        if let Some(reason) = self.nothing_read(language) {
            return reason;
        }
        let answers = self.questions.iter().flat_map(|question| &question.answers);
        let mut outcomes = answers.flat_map(|(_, outcome)| outcome).chain([&self.outcome]);
        match outcomes.any(|outcome| matches!(outcome.verdict, Verdict::Broken(_))) {
            true => texts::import_only_calls(language),
            false => texts::import_stores_nothing(language),
        }
    }

    /// Returns the reading of each line of the diagram.
    pub fn read_lines(&self, language: Language) -> Vec<(u32, String)> {
        let lines = self
            .readings
            .chunk_by(|one, other| one.line == other.line)
            .map(|readings| {
                let texts: Vec<String> = readings.iter().map(|reading| reading.text(language)).collect();
                (readings[0].line, texts.join(" · "))
            });
        lines.collect()
    }

    /// Everything that a reader must know beside the text, line by line.
    pub fn report(&self, language: Language) -> Vec<String> {
        let mut lines = vec![match self.stores_something {
            true => self.outcome.text(language),
            false => self.nothing_stored(language).to_owned(),
        }];
        if !self.stores_something && matches!(self.outcome.verdict, Verdict::Broken(_)) {
            lines.push(self.outcome.text(language));
        }
        if let Some(draft) = Draft::of(&self.text) {
            lines[0] = format!("{}. {}", Draft::word(language), lines[0]);
            lines.extend(draft.sentences(language));
        }
        lines.extend(
            self.outcome
                .doubts
                .iter()
                .map(|doubt| doubt.sentence(language).to_owned()),
        );
        for (number, question) in (1..).zip(&self.questions) {
            lines.push(format!("{number}. {}", question.text(language)));
            for (answer, (kind, outcome)) in question.answers.iter().enumerate() {
                let mark = if answer == question.chosen { '>' } else { ' ' };
                let outcome = outcome.as_ref().map(|outcome| format!(" ({})", outcome.text(language)));
                lines.push(format!(
                    " {mark} {}: {}{}",
                    answer + 1,
                    kind.text(language),
                    outcome.unwrap_or_default()
                ));
            }
        }
        let guesses = self
            .guesses
            .iter()
            .filter(|guess| matches!(guess.kind, GuessKind::Sql(_) | GuessKind::BrokenWithoutCrash));
        let guesses = guesses.map(|guess| (guess.line, guess.text(language)));
        let unread = self
            .unread
            .iter()
            .map(|unread| (unread.line, unread.reason.text(language).to_owned()));
        let numbered = |(line, text): (u32, String)| texts::import_line(language, &line, &text);
        lines.extend(guesses.chain(unread).map(numbered));
        if !self.table.rows.is_empty() {
            lines.push(texts::import_readings(language).to_owned());
            lines.extend(self.table.rows.iter().map(|row| row.report(language)));
        }
        lines
    }
}

impl Row {
    /// `  guess     line 7: API → DB: write orders (adds a row to orders; a repeat adds another one)`.
    fn report(&self, language: Language) -> String {
        let state = match self.state {
            RowState::Certain => texts::row_certain(language),
            RowState::Guess => texts::row_guess(language),
            RowState::Confirmed => texts::row_confirmed(language),
        };
        let text = format!("{}: {} ({})", self.subject, self.meaning, self.explanation(language));
        match self.readings.is_empty() {
            true => format!("  {state:<9} {}", self.meaning),
            false => format!("  {state:<9} {}", texts::import_line(language, &self.line, &text)),
        }
    }
}
