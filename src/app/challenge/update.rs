//! Changes of the list, statements that move, claims, and the slices of the judgement.

use super::claim::ClaimAnswer;
use super::edits::toggled;
use super::question::restored;
use super::state::{CLAIMED, Grade, State};
use super::units::{moved, unit_at};
use super::view::announcement;
use crate::app::core::command::{Command, Effect, Preference};
use crate::app::core::session::Session;
use crate::app::run_view::ViewContext;
use crate::language::edit;
use crate::link::fault_lines;
use crate::value::Name;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// Makes a change of the list, or takes it back: index among the challenge's changes.
    Toggle(usize),
    /// Chooses the statement that this line (from 1) belongs to.
    Choose(u32),
    /// Moves the chosen statement within its block.
    Move { up: bool },
    /// Puts the smallest set of faults that breaks the design on the timeline, in place of the markers there.
    ShowBroken,
    /// Brings back the task, and leaves the rest.
    RestoreQuestion,
    /// Brings back the text that the challenge began with.
    Restart,
    /// "This cannot be closed on our side alone": whose help is needed.
    Claim(Name),
}

pub fn update(state: &mut State, message: Message, session: &Session) -> Vec<Command> {
    let Some(attempt) = &mut state.attempt else {
        return Vec::new();
    };
    let start = attempt.challenge.text;
    let text = match message {
        Message::Toggle(index) => {
            let change = attempt.challenge.changes.get(index);
            change.and_then(|change| toggled(&session.text, change))
        }
        Message::Choose(line) => {
            attempt.line = unit_at(&session.text, line).map(|unit| unit.line);
            None
        }
        Message::Move { up } => {
            let moved = attempt.line.and_then(|line| moved(&session.text, line, up));
            let Some((text, line)) = moved else {
                return Vec::new();
            };
            attempt.line = Some(line);
            return vec![Command::Edit(text.into()), Command::Do(Effect::PutCaret(line))];
        }
        Message::ShowBroken => with_breaking_faults(&attempt.grade, &session.text),
        Message::RestoreQuestion => Some(restored(start, &session.text, attempt.helper)),
        Message::Restart => Some(start.to_owned()),
        Message::Claim(party) => {
            attempt.claim_impossible(&party);
            None
        }
    };
    text.map(|text| Command::Edit(text.into())).into_iter().collect()
}

/// The text with the faults that break it instead of its markers.
fn with_breaking_faults(grade: &Grade, text: &str) -> Option<String> {
    let Grade::Tried(trial) = grade else { return None };
    let broken = trial.broken.as_ref()?;
    let text = fault_lines::split(text).others.concat();
    let insert = |text: String, fault| edit::insert(&text, fault).0;
    Some(broken.faults.iter().fold(text, insert))
}

/// Computes one slice of the judgement.
pub fn advance(state: &mut State, session: &Session) -> Vec<Command> {
    let Some(attempt) = state.attempt.as_mut() else {
        return Vec::new();
    };
    if !attempt.advance() {
        return Vec::new();
    }
    let changes = match attempt.claim.as_ref().and_then(|claim| claim.answer) {
        Some(ClaimAnswer::Right) => Some(CLAIMED),
        // A text has far fewer than 2^32 lines.
        _ => attempt.is_solved().then_some(attempt.changes as u32),
    };
    // An exercise opens with the faults that break it, not with a healthy run above its red result.
    let is_untouched = *session.text == *attempt.challenge.text;
    let broken = with_breaking_faults(&attempt.grade, &session.text).filter(|_| is_untouched);
    let id = attempt.challenge.id;
    let best = state.bests.get(id).copied();
    let better = changes.filter(|changes| best.is_none_or(|best| *changes < best));
    let stored = better.map(|changes| {
        state.bests.insert(id.to_owned(), changes);
        Effect::Store(Preference::Best(id, changes))
    });
    let said = announcement(state, &ViewContext::of(session));
    let effects = stored.into_iter().chain([Effect::Announce(said)]);
    let edit = broken.map(|text| Command::Edit(text.into()));
    edit.into_iter().chain(effects.map(Command::Do)).collect()
}
