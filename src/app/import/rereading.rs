//! Imports a newer version of a followed file with the answers that the reader has given.

use super::source::ImportedText;
use super::state::State;
use super::update::receive;
use crate::app::core::command::Command;
use crate::app::core::design_text::same_design;
use crate::app::core::session::{Greeting, NoticeKind, Reload, Session};
use crate::import::{ImportAnswers, ImportQuestion};
use crate::texts::Language;
use std::rc::Rc;

pub fn reread(state: &mut State, text: Rc<str>, session: &Session) -> Vec<Command> {
    let Some(before) = state.open().filter(|open| state.followed.as_ref() == Some(&open.text)) else {
        return read_first(state, text, session);
    };
    let Some(mut after) = ImportedText::read(&text, before.diagram, before.version().keeps_values) else {
        return vec![Command::Notify(NoticeKind::NoScenarioInFile)];
    };
    answer_again(before, &mut after);
    // It is no new import, which would open its panel.
    after.document = Some(session.document);
    let reload = Reload {
        before: before.version().import.text.as_str().into(),
        after: after.version().import.text.as_str().into(),
        has_new_faults: false,
    };
    state.add(after);
    state.followed = Some(text);
    vec![Command::Reload(reload)]
}

fn read_first(state: &mut State, text: Rc<str>, session: &Session) -> Vec<Command> {
    let is_reloaded = state.followed.replace(text.clone()).is_none() && session.greeting == Greeting::None;
    let imported = is_reloaded.then(|| ImportedText::read(&text, 0, false)).flatten();
    // The address of a reloaded page has the scenario with the reader's faults and play head.
    match imported.filter(|imported| same_design(&imported.version().import.text, &session.text)) {
        Some(imported) => {
            state.add(imported);
            Vec::new()
        }
        None => receive(state, text, session),
    }
}

/// Questions are recognised by their words, since new arrows change their ids. An answer can bring up the next question.
fn answer_again(before: &ImportedText, after: &mut ImportedText) {
    let version = before.version();
    let mut answers = ImportAnswers::new();
    for (id, answer) in &version.answers {
        let Some(asked) = version.import.questions.iter().find(|question| question.id == *id) else {
            continue;
        };
        let is_same = |question: &&ImportQuestion| {
            question.text(Language::En) == asked.text(Language::En)
                && question.answers.iter().any(|(offered, _)| offered == answer)
        };
        let same = after.version().import.questions.iter().filter(is_same);
        if let Some(question) = same.min_by_key(|question| question.id.pass.abs_diff(id.pass)) {
            answers.push((question.id, *answer));
            after.choose(answers.clone(), version.keeps_values);
        }
    }
}
