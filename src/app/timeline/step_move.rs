//! Moves a step within its block, by a drag or by keys. Each move is one edit of the text.

use crate::app::core::command::Command;
use crate::app::core::play_head::{PlayHead, step_line};
use crate::app::core::session::{NoticeKind, Session};
use crate::base::texts;
use crate::change::edits::moves::{Direction, MovedText, move_step};
use crate::judge::load;
use std::rc::Rc;

/// Statements that one drag passes at most.
const PASSED_MAX: usize = 40;

/// A step that was dragged. Steps are named by their line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepDrop {
    pub line: u32,
    pub is_later: bool,
    /// The furthest step that it has passed; without one it moves by one statement.
    pub passed: Option<u32>,
}

/// The step that a key has moved. The next key moves it again, also if a crash now prevents it and the play head cannot be on it.
#[derive(Clone, Debug)]
pub(super) struct KeyedStep {
    text: Rc<str>,
    line: u32,
    /// The play head after the move.
    head: Option<PlayHead>,
}

impl KeyedStep {
    /// Returns false once the reader has changed the text or moved the play head.
    pub fn follows(&mut self, session: &Session) -> bool {
        let head = session.head_in_run();
        *self.head.get_or_insert(head) == head && self.text == session.text
    }
}

pub(super) fn drop_step(drop: StepDrop, session: &Session) -> Vec<Command> {
    match moved(drop, session) {
        Ok(moved) => vec![Command::Edit(moved.text.into())],
        Err(refusal) => refusal.into_iter().map(Command::Notify).collect(),
    }
}

pub(super) fn press(keyed: &mut Option<KeyedStep>, is_later: bool, session: &Session) -> Vec<Command> {
    let Some(line) = keyed.as_ref().map(|keyed| keyed.line).or_else(|| line_at_head(session)) else {
        let sentence = texts::step_none_at_head(session.language);
        return vec![Command::Notify(NoticeKind::AboutEdit(sentence.into()))];
    };
    let passed = None;
    match moved(StepDrop { line, is_later, passed }, session) {
        Ok(MovedText { text, line }) => {
            let text: Rc<str> = text.into();
            *keyed = Some(KeyedStep {
                text: text.clone(),
                line,
                head: None,
            });
            vec![Command::Edit(text), Command::ShowStep { line }]
        }
        Err(refusal) => refusal.into_iter().map(Command::Notify).collect(),
    }
}

fn line_at_head(session: &Session) -> Option<u32> {
    let events = &session.loaded.run.trace.events;
    let event = match session.head_in_run() {
        PlayHead::After(happened) => events.get(happened.checked_sub(1)? as usize),
        PlayHead::End | PlayHead::At(_) => events.last(),
    };
    step_line(event?)
}

/// Moves statement by statement: some of them are no steps, and so are not on the timeline. The first refusal refuses the whole move.
fn moved(drop: StepDrop, session: &Session) -> Result<MovedText, Option<NoticeKind>> {
    if !session.controls().moves_steps {
        return Err(None);
    }
    let direction = if drop.is_later {
        Direction::Later
    } else {
        Direction::Earlier
    };
    let mut moved = MovedText {
        text: session.text.to_string(),
        line: drop.line,
    };
    for _ in 0..PASSED_MAX {
        let scenario = load::read(&moved.text).map_err(|_| NoticeKind::ErrorsFirst)?;
        moved = move_step(&moved.text, &scenario, moved.line, direction)
            .map_err(|refusal| NoticeKind::AboutEdit(refusal.sentence(session.language).into()))?;
        if has_passed(drop, &session.text, &moved) {
            break;
        }
    }
    Ok(moved)
}

/// A statement keeps its line until the moved one passes it.
fn has_passed(drop: StepDrop, before: &str, moved: &MovedText) -> bool {
    let Some(passed) = drop.passed else { return true };
    let index = (passed as usize).saturating_sub(1);
    match drop.is_later {
        true => moved.line >= passed || before.lines().nth(index) != moved.text.lines().nth(index),
        false => moved.line <= passed,
    }
}
