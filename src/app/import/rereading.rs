//! Imports a newer version of a followed file with the answers that the reader has given on the page.

use super::receiving::receive;
use super::source::{ImportInput, ImportVersion, ImportedText};
use super::state::ImportState;
use crate::app::core::carried::CarriedDiagram;
use crate::app::core::command::Command;
use crate::app::core::design_text::same_design;
use crate::app::core::session::{Greeting, NoticeKind, Reload, Session};
use crate::base::texts::Language;
use crate::import::{self, ImportAnswers, ImportQuestion, Row, RowState};
use crate::language::input::{self, TextKind};
use std::mem::discriminant;
use std::rc::Rc;

pub fn reread(state: &mut ImportState, text: Rc<str>, session: &Session) -> Vec<Command> {
    let followed = state.open().and_then(|open| {
        let (origin, diagram) = open.origin.as_ref()?;
        (state.followed.as_ref() == Some(origin)).then_some((open, *diagram))
    });
    let Some((before, diagram)) = followed else {
        return read_first(state, text, session);
    };
    let Some(mut after) = ImportedText::read(&text, diagram, before.version().keeps_values()) else {
        return vec![Command::Notify(NoticeKind::NoScenarioInFile)];
    };
    answer_again(before.version(), before.first_version(), &mut after);
    let before = before.version().clone();
    state.followed = Some(text);
    vec![replace(state, &before, after, session)]
}

/// The address of a reloaded page has the scenario with the reader's answers, faults and play head.
fn read_first(state: &mut ImportState, text: Rc<str>, session: &Session) -> Vec<Command> {
    if state.followed.replace(text.clone()).is_some() || session.greeting != Greeting::None {
        return receive(state, text, session);
    }
    let linked = state.open().map(|open| open.version().clone());
    let index = linked.as_ref().and_then(|linked| index_in(&text, linked.diagram()?));
    match (ImportedText::read(&text, index.unwrap_or(0), false), linked) {
        (Some(mut after), Some(linked)) if index.is_some() => {
            let saved = after.version().clone();
            answer_again(&linked, &saved, &mut after);
            if after.version().import.text == linked.import.text {
                after.choose(linked.input.clone());
                after.document = Some(session.document);
                state.add(after);
                return Vec::new();
            }
            vec![replace(state, &linked, after, session)]
        }
        (Some(imported), _) if same_design(&imported.version().text, &session.text) => {
            state.add(imported);
            Vec::new()
        }
        _ => receive(state, text, session),
    }
}

fn replace(state: &mut ImportState, before: &ImportVersion, mut after: ImportedText, session: &Session) -> Command {
    // An import without a document counts as new, and would open its panel.
    after.document = Some(session.document);
    let reload = Reload {
        before: before.text.clone(),
        after: after.version().text.clone(),
        has_new_faults: false,
    };
    state.add(after);
    Command::Reload(reload)
}

/// Returns the index of the file's diagram that differs from this one in its answers at most.
fn index_in(file: &str, diagram: &CarriedDiagram) -> Option<usize> {
    let drawn = |diagram: &CarriedDiagram| -> String { diagram.text.lines().filter(|line| !is_answer(line)).collect() };
    let file = input::clean(file, TextKind::Document);
    let found = import::diagrams(&file);
    found
        .iter()
        .position(|found| drawn(&CarriedDiagram::cut(&file, found)) == drawn(diagram))
}

/// The line is a comment that holds a row of the table.
pub fn is_answer(line: &str) -> bool {
    let comment = line.trim_start().strip_prefix(['%', '\'']);
    comment.is_some_and(|comment| comment.trim_start_matches(['%', ' ']).starts_with("crashpoint:"))
}

fn answer_again(before: &ImportVersion, saved: &ImportVersion, after: &mut ImportedText) {
    match (&before.input, after.version().input.clone()) {
        (ImportInput::Diagram(_), ImportInput::Diagram(diagram)) => {
            let document = confirm_again(&before.import.table.rows, &saved.import.table.rows, diagram.document());
            after.choose(ImportInput::Diagram(diagram.changed(&document)));
        }
        (ImportInput::Sql { answers, .. }, ImportInput::Sql { text, keeps_values, .. }) => {
            let mut kept = ImportAnswers::new();
            for (id, answer) in answers {
                let asked = before.import.questions.iter().find(|question| question.id == *id);
                let words = |question: &ImportQuestion| question.text(Language::En);
                let is_same = |question: &&ImportQuestion| asked.map(words) == Some(words(question));
                let same = after.version().import.questions.iter().filter(is_same);
                kept.extend(
                    same.min_by_key(|question| question.id.pass.abs_diff(id.pass))
                        .map(|own| (own.id, *answer)),
                );
                after.choose(ImportInput::Sql {
                    text: text.clone(),
                    answers: kept.clone(),
                    keeps_values,
                });
            }
        }
        _ => {}
    }
}

/// Writes the rows that were confirmed on the page into a newer document. A comment that has changed in the file wins.
///
/// New arrows change the ids, so a row is recognised by its words and its number among rows with the same words.
fn confirm_again(shown: &[Row], saved: &[Row], mut document: String) -> String {
    let confirmed = |row: &Row| (row.state == RowState::Confirmed).then(|| row.meaning.clone());
    for (index, row) in shown.iter().enumerate() {
        let number = shown[..index].iter().filter(|other| same_words(row, other)).count();
        let twin = |rows: &[Row]| rows.iter().filter(|other| same_words(row, other)).nth(number).cloned();
        let in_file = twin(saved).as_ref().and_then(confirmed);
        if confirmed(row).is_none() || confirmed(row) == in_file {
            continue;
        }
        let new = twin(&import::table(&document, 0).rows).filter(|new| confirmed(new) == in_file);
        if let Some(Ok(changed)) = new.map(|new| import::set(&document, 0, new.id, &row.meaning)) {
            document = changed;
        }
    }
    document
}

fn same_words(one: &Row, other: &Row) -> bool {
    let same_kind = match (one.id, other.id) {
        (import::RowId::Question(one), import::RowId::Question(other)) => one.kind == other.kind,
        (one, other) => discriminant(&one) == discriminant(&other),
    };
    same_kind && one.subject == other.subject && one.label == other.label
}
