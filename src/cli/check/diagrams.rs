//! Turns the sequence diagrams of a file into scenarios, as their comments say or else as drafts.

use super::diagram_lines::{self, FileRegion};
use super::documents::{CheckedDocument, DiagramOrigin, Found, LeftOut, LineRemark, SourceFile};
use super::identity::DiagramIdentity;
use crate::base::texts::Language;
use crate::import::{
    self, ExactForm, FoundDiagram, Import, ImportAnswers, Row, RowId, RowState, TableError, UnreadLine, UnreadReason,
};
use crate::language::input::FencedBlock;

const EMPTY: &str = "this file has no diagram. Write one, or leave the file out with the comment `crashpoint: skip`.";

/// Which diagrams of a file are checked.
#[derive(Clone, Copy)]
pub struct DiagramChoice {
    pub only_annotated: bool,
    /// The user has named the file, and it holds nothing but diagrams.
    pub is_named: bool,
}

/// Returns the diagrams of a `.mmd` or `.puml` file.
pub fn of_file(file: &SourceFile, text: &str, choice: DiagramChoice) -> Vec<Found> {
    let whole = FileRegion { first: 1, text };
    if whole.is_empty() {
        return vec![file.unread(1, EMPTY.to_owned())];
    }
    let found = read(file, text, &[whole], choice);
    match arrows_alone(text) {
        Some(diagram) if matches!(found.as_slice(), [Found::Unread(..)]) => of_diagram(file, &diagram, 1, choice),
        _ => found,
    }
}

/// Returns a file without `sequenceDiagram` or `@startuml` as `import` reads it, if each of its lines is understood.
fn arrows_alone(text: &str) -> Option<FoundDiagram<'_>> {
    let found = import::diagrams(text).pop()?;
    (import::declared_diagrams(text).is_empty() && found.read().unread.is_empty()).then_some(found)
}

/// Returns the diagrams of a document with these blocks.
pub fn of_prose(file: &SourceFile, text: &str, blocks: &[FencedBlock], choice: DiagramChoice) -> Vec<Found> {
    let drawn = blocks.iter().filter(|block| block.is_diagram());
    let drawn: Vec<FileRegion<'_>> = drawn.map(FileRegion::of).collect();
    read(file, text, &drawn, choice)
}

/// `regions` are the parts of the text that are meant as diagrams. Each must be accounted for, whatever the import finds in it.
fn read(file: &SourceFile, text: &str, regions: &[FileRegion<'_>], choice: DiagramChoice) -> Vec<Found> {
    let lines: Vec<&str> = text.lines().collect();
    let mut declared = import::declared_diagrams(text);
    let (mut found, mut number) = (Vec::new(), 0);
    declared.retain(|diagram| {
        // Released baselines name a diagram by this number.
        number += usize::from(diagram.has_arrows());
        let is_diagram = diagram_lines::is_diagram(diagram);
        if is_diagram {
            found.extend(match diagram_lines::is_skipped(diagram, &lines) {
                true => vec![file.left_out(LeftOut::Skipped)],
                false if choice.only_annotated && is_plain_sketch(diagram) => {
                    vec![file.left_out(LeftOut::NotAnnotated)]
                }
                false => of_diagram(file, diagram, number, choice),
            });
        }
        is_diagram
    });
    for region in regions {
        found.extend(match region.remainder(file, &declared) {
            // A diagram in this region has been counted.
            Some(Found::Unread(..)) if choice.only_annotated && !region.is_annotated() => {
                (!declared.iter().any(|diagram| region.has(diagram))).then_some(file.left_out(LeftOut::NotAnnotated))
            }
            remainder => remainder,
        });
    }
    found
}

/// True for a sequence diagram without any `crashpoint:` comment. The exact form needs none.
fn is_plain_sketch(found: &FoundDiagram<'_>) -> bool {
    let diagram = found.read();
    let is_annotated = FileRegion::of_diagram(found).is_annotated();
    !is_annotated && ExactForm::of(&diagram).is_none() && !diagram_lines::is_of_other_kind(found, &diagram)
}

fn of_diagram(file: &SourceFile, found: &FoundDiagram<'_>, number: usize, choice: DiagramChoice) -> Vec<Found> {
    let diagram = found.read();
    let must_be_confirmed = choice.is_named || FileRegion::of_diagram(found).is_annotated();
    if diagram_lines::is_of_other_kind(found, &diagram) {
        return vec![file.left_out(LeftOut::OtherKind)];
    }
    let mut unread: Vec<LineRemark> = diagram.unread.iter().map(unread_remark).collect();
    unread.extend(diagram_lines::includes_among_arrows(found, &diagram));
    if !unread.is_empty() {
        return vec![Found::Unread(file.clone(), unread)];
    }
    let scenario = |text: &str, sources, (assumptions, guesses), identity| {
        Found::Scenario(CheckedDocument {
            file: file.clone(),
            lines_before: found.line - 1,
            text: text.replacen("scenario diagram", &format!("scenario diagram-{number}"), 1),
            origin: Some(DiagramOrigin {
                sources,
                assumptions,
                identity,
                guesses,
                must_be_confirmed,
            }),
        })
    };
    let exact = ExactForm::of(&diagram);
    let identity = DiagramIdentity::of(&diagram, exact.is_some());
    // The examination reports the errors of the language.
    if let Some(exact) = exact.filter(|exact| !exact.errors.is_empty()) {
        return vec![scenario(&exact.text, exact.sources, Default::default(), identity)];
    }
    let import = import::import(&diagram, &ImportAnswers::new());
    if !import.table.errors.is_empty() {
        let remark = |error: &TableError| LineRemark {
            line: error.line,
            text: error.text(Language::En),
        };
        return vec![Found::Unread(
            file.clone(),
            import.table.errors.iter().map(remark).collect(),
        )];
    }
    if !import.stores_something {
        return without_store(file, found.line, &import, must_be_confirmed);
    }
    let note = left_out_lines(file, &import);
    let mut all = note.map_or_else(Vec::new, |note| vec![note, file.left_out(LeftOut::Lines)]);
    all.push(scenario(
        &import.text,
        import.sources.clone(),
        (assumptions(&import), open_guesses(&import)),
        identity,
    ));
    all
}

fn unread_remark(unread: &UnreadLine) -> LineRemark {
    let cure = match unread.reason {
        UnreadReason::Misspelled => "Correct the name, or declare the participant.",
        UnreadReason::TooLarge => "Split the diagram, or leave it out with the comment `crashpoint: skip`.",
        _ => "Correct the line, or leave the diagram out with the comment `crashpoint: skip`.",
    };
    LineRemark {
        line: unread.line,
        text: format!("{}. {cure}", unread.reason.text(Language::En)),
    }
}

/// A diagram that stores nothing is not checked. Each guess about a party, an arrow or a block could change that.
fn without_store(file: &SourceFile, line: u32, import: &Import, must_be_confirmed: bool) -> Vec<Found> {
    let mut found = vec![file.left_out(LeftOut::StoresNothing)];
    let is_user = |party: usize| {
        let row = import.table.row(RowId::Party(party));
        row.is_some_and(|row| row.state != RowState::Guess && row.meaning == "user")
    };
    // No correction makes an arrow between two users store something.
    let is_talk = |row: &&Row| row.ends.is_some_and(|(from, to)| is_user(from) && is_user(to));
    let has_guess = |is_of_kind: fn(RowId) -> bool| {
        let mut rows = import.table.rows.iter().filter(|row| !is_talk(row));
        rows.any(|row| row.state == RowState::Guess && is_of_kind(row.id))
    };
    let guesses_steps = has_guess(|id| matches!(id, RowId::Arrow(_) | RowId::Block(_)));
    if guesses_steps {
        let note = "draft: this diagram is guessed to store nothing, so it is not checked. `crashpoint import` shows the guesses.";
        found.push(file.note(line, note.to_owned()));
    }
    if guesses_steps || has_guess(|id| matches!(id, RowId::Party(_))) {
        found.push(Found::GuessedEmpty {
            file: file.clone(),
            line,
            guesses: open_guesses(import),
            must_be_confirmed,
        });
    }
    found
}

/// Returns one note about all arrows, notes and branches that are guessed to be no part of the scenario.
fn left_out_lines(file: &SourceFile, import: &Import) -> Option<Found> {
    let rows = import.table.rows.iter();
    let left_out = rows.filter(|row| row.state == RowState::Guess && row.is_left_out());
    let lines: Vec<u32> = left_out.map(|row| row.line).collect();
    let (first, others) = lines.split_first()?;
    let others: Vec<String> = others.iter().map(u32::to_string).collect();
    let text = match &others[..] {
        [] => "draft: this line is guessed to be no step, and is left out".to_owned(),
        _ => format!(
            "draft: lines {first}, {} are guessed to be no steps, and are left out",
            others.join(", ")
        ),
    };
    Some(file.note(*first, text))
}

/// "line 4, Shop → DB: `write orders`".
fn open_guesses(import: &Import) -> Vec<String> {
    let rows = import.table.rows.iter().filter(|row| row.state == RowState::Guess);
    let named = |row: &Row| {
        let line = (row.line > 0).then(|| format!("line {}", row.line));
        let place = line
            .into_iter()
            .chain(Some(row.subject.clone()).filter(|subject| !subject.is_empty()));
        format!("{}: `{}`", Vec::from_iter(place).join(", "), row.meaning)
    };
    rows.map(named).collect()
}

fn assumptions(import: &Import) -> String {
    let is_confirmed = |id| {
        import
            .table
            .row(RowId::Question(id))
            .is_some_and(|row| row.state != RowState::Guess)
    };
    let answers = import
        .questions
        .iter()
        .filter(|question| !is_confirmed(question.id))
        .map(|question| {
            let (answer, _) = question.answers[question.chosen];
            format!(
                " {} Assumed: {}.",
                question.text(Language::En),
                answer.text(Language::En)
            )
        });
    answers.collect()
}
