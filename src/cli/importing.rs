//! The `import` command: from a sequence diagram to a scenario.

mod in_place;

use super::source::{name_of, read_text};
use super::terminal::{print_note, warn_no_effect};
use super::{CliError, progress};
use crate::base::texts::Language;
use crate::import::{self, AnswerKind, Import, ImportAnswers, ImportSource, QuestionId, TableError};
use crate::language::input::{self, TextKind};
use clap::Args;
use std::io::Write;
use std::num::NonZeroUsize;
use std::path::PathBuf;

/// Print the scenario of a sequence diagram, a PostgreSQL log or a `create table` script
#[derive(Debug, Args)]
#[command(after_help = "\
Questions, the table of meanings and lines that were not read are printed on standard error.

The scenario of a diagram is a draft until all guesses are confirmed. --annotate writes them into the diagram as comments that end in
(guess). Correct a comment if it is wrong, and delete (guess) to confirm it.

Examples:
  crashpoint import flow.mmd > flow.crash
  crashpoint import design.md --diagram=2 --answer 1=2
  crashpoint import flow.mmd --annotate > draft.mmd
  crashpoint import draft.mmd --annotate --confirm > flow.mmd
  crashpoint import design.md --annotate --in-place
  crashpoint import - < postgres.log")]
pub(super) struct ImportCommand {
    /// Mermaid, PlantUML or a document with diagrams, a log, a script, or - for standard input
    file: PathBuf,
    /// Number of the diagram in the file
    #[arg(long, value_name = "N")]
    diagram: Option<NonZeroUsize>,
    /// Answer a question, both by number; can be repeated
    #[arg(long = "answer", value_name = "QUESTION=ANSWER", value_parser = numbers_of_answer)]
    answers: Vec<(usize, usize)>,
    /// Keep the values of a log or a script, instead of replacing them by harmless ones
    #[arg(long)]
    keep_values: bool,
    /// Print the file instead, with the meaning of each party and arrow, the answers and the promises as comments
    #[arg(long)]
    annotate: bool,
    /// With --annotate: confirm all guesses that are left
    #[arg(long, requires = "annotate")]
    confirm: bool,
    /// With --annotate: write all diagrams of the file, or the one of --diagram, into the file itself
    #[arg(long, requires = "annotate")]
    in_place: bool,
}

fn numbers_of_answer(text: &str) -> Result<(usize, usize), &'static str> {
    let numbers = text.split_once('=');
    let numbers = numbers.and_then(|(question, answer)| Some((question.parse().ok()?, answer.parse().ok()?)));
    numbers.ok_or("expected two numbers, as in --answer 1=2")
}

impl ImportCommand {
    /// Questions, guesses and unread lines are printed on standard error.
    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        let saved = self.read()?;
        let text = input::clean(&saved, TextKind::Document);
        if text.trim().is_empty() {
            return Err(self.invalid("the file is empty"));
        }
        if self.in_place {
            return self.annotate_in_place(saved);
        }
        let number = self.diagram.map_or(1, NonZeroUsize::get);
        self.list_diagrams(&text, number)?;
        self.warn_of_unused_options(&text);
        // Only the numbers of `--answer` need the runs of the diagram as it was.
        if self.annotate && self.answers.is_empty() {
            return self.print_annotated(out, saved, number - 1, &ImportAnswers::new());
        }
        let (import, answers) = progress::during("Importing", |_| self.imported(&text, number))?;
        if self.annotate {
            return self.print_annotated(out, saved, number - 1, &answers);
        }
        self.refuse_errors(&import.table.errors)?;
        if let Some(reason) = import.nothing_read(Language::En) {
            let notes = import.report(Language::En);
            notes
                .iter()
                .filter(|line| !line.ends_with(reason))
                .for_each(|line| print_note(line));
            return Err(self.invalid(reason));
        }
        import.report(Language::En).iter().for_each(|line| print_note(line));
        write!(out, "{}", import.text)?;
        Ok(0)
    }

    fn annotated(&self, mut text: String, diagram: usize, answers: &ImportAnswers) -> String {
        let mut answers = answers.clone();
        // A question can come up only through the answer to an earlier one.
        answers.sort();
        for (question, answer) in answers {
            text = import::set_answer(&text, diagram, question, answer);
        }
        match self.confirm {
            true => import::confirm_all(&text, diagram),
            false => import::annotate(&text, diagram),
        }
    }

    /// Prints the whole file, so that the output can take its place. With an error it is printed all the same: nothing is lost.
    fn print_annotated(
        &self,
        out: &mut impl Write,
        text: String,
        diagram: usize,
        answers: &ImportAnswers,
    ) -> Result<u8, CliError> {
        let clean = |text: &str| input::clean(text, TextKind::Document);
        if !matches!(ImportSource::of(&clean(&text)), Some(ImportSource::Diagrams(_))) {
            return Err(self.invalid("no sequence diagram to annotate"));
        }
        let text = self.annotated(text, diagram, answers);
        write!(out, "{text}")?;
        out.flush()?;
        let import = progress::during("Importing", |_| {
            self.read_with(&clean(&text), diagram + 1, &ImportAnswers::new())
        })?;
        self.refuse_errors(&import.table.errors)?;
        import.report(Language::En).iter().for_each(|line| print_note(line));
        Ok(0)
    }

    fn refuse_errors(&self, errors: &[TableError]) -> Result<(), CliError> {
        let lines: Vec<String> = errors
            .iter()
            .map(|error| format!("{}:{}: {}", name_of(&self.file), error.line, error.text(Language::En)))
            .collect();
        match lines.is_empty() {
            true => Ok(()),
            false => Err(CliError::Input(lines.join("\n"))),
        }
    }

    fn invalid(&self, message: &str) -> CliError {
        CliError::Input(format!("{}: {message}", name_of(&self.file)))
    }

    fn read(&self) -> Result<String, CliError> {
        if self.file.is_dir() {
            return Err(self.invalid("a folder; import reads one file"));
        }
        read_text(&self.file, "a document", import::TEXT_MAX, TextKind::Document)
    }

    /// Prints the diagrams of a text that has several, and marks the chosen one.
    fn list_diagrams(&self, text: &str, number: usize) -> Result<(), CliError> {
        let found = import::diagrams(text);
        if number > found.len().max(1) {
            return Err(self.invalid(&format!("no diagram {number}: the file has {}", found.len())));
        }
        if found.len() > 1 {
            print_note(&format!("{} diagrams; --diagram N chooses one:", found.len()));
            for (index, other) in (1..).zip(&found) {
                let mark = if index == number { '>' } else { ' ' };
                print_note(&format!("{mark} {index} line {}: {}", other.line, other.heading));
            }
        }
        Ok(())
    }

    fn read_with(&self, text: &str, number: usize, answers: &ImportAnswers) -> Result<Import, CliError> {
        let import = import::import_text(text, number - 1, answers, self.keep_values);
        import.ok_or_else(|| self.invalid("no sequence diagram, PostgreSQL log or `create table` found"))
    }

    fn imported(&self, text: &str, number: usize) -> Result<(Import, ImportAnswers), CliError> {
        let imported = |answers: &ImportAnswers| self.read_with(text, number, answers);
        let first = imported(&ImportAnswers::new())?;
        let mut answers: Vec<(QuestionId, AnswerKind)> = Vec::new();
        for (question, answer) in &self.answers {
            let question = first.questions.get(question.wrapping_sub(1));
            let answer =
                question.and_then(|question| Some((question.id, question.answers.get(answer.wrapping_sub(1))?.0)));
            answers.push(answer.ok_or_else(|| self.invalid("there is no such question or answer"))?);
        }
        let numbered: Vec<QuestionId> = first.questions.iter().map(|question| question.id).collect();
        let mut import = if answers.is_empty() { first } else { imported(&answers)? };
        // The questions keep their sequence, since `--answer` names them by number.
        import
            .questions
            .sort_by_key(|question| numbered.iter().position(|id| *id == question.id).unwrap_or(usize::MAX));
        Ok((import, answers))
    }

    fn warn_of_unused_options(&self, text: &str) {
        if !self.keep_values && self.diagram.is_none() {
            return;
        }
        let source = ImportSource::of(text);
        if self.keep_values && matches!(source, Some(ImportSource::Diagrams(_))) {
            warn_no_effect("--keep-values", "the file is not a PostgreSQL log or a script");
        }
        if self.diagram.is_some() && !matches!(source, Some(ImportSource::Diagrams(_))) {
            warn_no_effect("--diagram", "the file has no sequence diagram");
        }
    }
}
