//! The `import` command: from a sequence diagram to a scenario.

use super::{CliError, print_note};
use crate::import::{self, AnswerKind, Import, ImportAnswers, QuestionId};
use crate::texts::Language;
use std::io::Write;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ImportCommand {
    file: String,
    /// Number of the diagram in the file, from 1.
    diagram: usize,
    /// Numbers of questions and their answers, from 1.
    answers: Vec<(usize, usize)>,
    /// Keeps the values of a log.
    keeps_values: bool,
}

impl ImportCommand {
    /// Parses the arguments after the name of the command. `None`: help is wanted.
    pub fn parse(mut arguments: impl Iterator<Item = String>) -> Result<Option<ImportCommand>, CliError> {
        let usage = |message: String| CliError::Usage(message);
        let (mut file, mut diagram, mut answers, mut keeps_values) = (None, 1, Vec::new(), false);
        while let Some(argument) = arguments.next() {
            match &*argument {
                "--diagram" => {
                    let number = arguments.next().and_then(|text| text.parse().ok());
                    let number = number.filter(|number| *number > 0);
                    diagram = number.ok_or_else(|| usage("--diagram expects a number from 1".into()))?;
                }
                "--answer" => {
                    let text = arguments.next().unwrap_or_default();
                    let numbers = text.split_once('=');
                    let numbers = numbers.and_then(|(one, two)| Some((one.parse().ok()?, two.parse().ok()?)));
                    let expected = || usage("--answer expects QUESTION=ANSWER, as in --answer 1=2".into());
                    answers.push(numbers.ok_or_else(expected)?);
                }
                "--keep-values" => keeps_values = true,
                "--help" | "-h" => return Ok(None),
                option if option.starts_with("--") => return Err(usage(format!("unknown option {option} of import"))),
                _ if file.is_some() => return Err(usage(format!("unexpected argument {argument}: expected one file"))),
                _ => file = Some(argument),
            }
        }
        Ok(Some(ImportCommand {
            file: file.ok_or_else(|| usage("import needs a file".into()))?,
            diagram,
            answers,
            keeps_values,
        }))
    }

    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        let import = imported(&self.file, self.diagram, &self.answers, self.keeps_values)?;
        write!(out, "{}", import.text)?;
        Ok(0)
    }
}

/// Imports a file. Questions, guesses and unread lines are printed on standard error.
fn imported(file: &str, number: usize, chosen: &[(usize, usize)], keeps_values: bool) -> Result<Import, CliError> {
    let input = |message: String| CliError::Input(format!("{file}: {message}"));
    let metadata = std::fs::metadata(file).map_err(|error| input(error.to_string()))?;
    let size = metadata.len();
    if metadata.is_dir() {
        return Err(input("a folder; import reads one file".into()));
    }
    if size > import::TEXT_MAX as u64 {
        return Err(input(format!(
            "{size} bytes; a document has at most {}",
            import::TEXT_MAX
        )));
    }
    let bytes = std::fs::read(file).map_err(|error| input(error.to_string()))?;
    let text = decoded(&bytes);
    if text.trim().is_empty() {
        return Err(input("the file is empty".into()));
    }
    if text.contains('\0') {
        return Err(input(
            "not a text file; import reads diagrams, logs and scripts as text".into(),
        ));
    }
    let found = import::diagrams(&text);
    if number > found.len().max(1) {
        return Err(input(format!("no diagram {number}: the file has {}", found.len())));
    }
    if found.len() > 1 {
        print_note(&format!("{} diagrams; --diagram N chooses one:", found.len()));
        for (index, other) in (1..).zip(&found) {
            let mark = if index == number { '>' } else { ' ' };
            print_note(&format!("{mark} {index} line {}: {}", other.line, other.heading));
        }
    }
    let imported = |answers: &ImportAnswers| {
        let import = import::import_text(&text, number - 1, answers, keeps_values);
        import.ok_or_else(|| input("no sequence diagram, PostgreSQL log or `create table` found".into()))
    };
    let first = imported(&ImportAnswers::new())?;
    let mut answers: Vec<(QuestionId, AnswerKind)> = Vec::new();
    for (question, answer) in chosen {
        let question = first.questions.get(question.wrapping_sub(1));
        let answer = question.and_then(|question| Some((question.id, question.answers.get(answer.wrapping_sub(1))?.0)));
        answers.push(answer.ok_or_else(|| input("there is no such question or answer".into()))?);
    }
    let numbered: Vec<QuestionId> = first.questions.iter().map(|question| question.id).collect();
    let mut import = if answers.is_empty() { first } else { imported(&answers)? };
    // The questions keep their sequence, since `--answer` names them by number.
    import
        .questions
        .sort_by_key(|question| numbered.iter().position(|id| *id == question.id).unwrap_or(usize::MAX));
    import.report(Language::En).iter().for_each(|line| print_note(line));
    Ok(import)
}

/// Reads UTF-8 or, with a byte-order mark, UTF-16, as editors on Windows write it.
fn decoded(bytes: &[u8]) -> String {
    let pairs = |order: fn([u8; 2]) -> u16| {
        let units: Vec<u16> = bytes[2..]
            .chunks_exact(2)
            .map(|pair| order([pair[0], pair[1]]))
            .collect();
        String::from_utf16_lossy(&units)
    };
    match bytes {
        [0xff, 0xfe, ..] => pairs(u16::from_le_bytes),
        [0xfe, 0xff, ..] => pairs(u16::from_be_bytes),
        _ => String::from_utf8_lossy(bytes).into_owned(),
    }
}
