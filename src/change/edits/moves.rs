//! Moves a statement past its neighbour. Its deeper lines and its `on` and `else` blocks move with it, and it stays in its block.

use super::writing::{fault_places, stated_results};
use crate::base::texts::{self, Language};
use crate::language::outline::{Outline, Statement};
use crate::language::{self, Diagnostic, NameKind, Problem};
use crate::model::program::Scenario;
use std::ops::Range;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Earlier,
    Later,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MovedText {
    pub text: String,
    /// The first line of the moved statement, from 1.
    pub line: u32,
}

/// The reason why a statement stays where it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The line has no statement, or one that shares the line with its trigger.
    NoStatement,
    /// It is the first or last one of its block.
    NoNeighbour {
        direction: Direction,
    },
    UsedBeforeSet {
        variable: String,
    },
    /// A statement would come after this word, which leaves the block.
    NeverReached {
        exit: String,
    },
    Invalid {
        error: Box<Diagnostic>,
    },
}

/// Swaps the innermost statement that has this line (from 1) with its neighbour. Faults keep their steps, and the `expect` line is set
/// aside until the order returns.
///
/// # Errors
/// The reason why the text would not compile, or would have a statement that never runs.
pub fn move_step(text: &str, scenario: &Scenario, line: u32, direction: Direction) -> Result<MovedText, Refusal> {
    let outline = Outline::new(text);
    let bodies = outline.bodies();
    // Inner blocks come after the outer ones.
    let mut inner_first = bodies.iter().rev().map(|body| &*body.statements);
    let found =
        inner_first.find_map(|all| Some((all, all.iter().position(|statement| lines(statement).contains(&line))?)));
    let (statements, index) = found.ok_or(Refusal::NoStatement)?;
    let start = index.checked_sub(usize::from(direction == Direction::Earlier));
    let Some([first, second]) = start.and_then(|start| statements.get(start..start + 2)) else {
        return Err(Refusal::NoNeighbour { direction });
    };
    if let Some(exit) = exit(second) {
        return Err(Refusal::NeverReached { exit: exit.to_owned() });
    }
    let swapped = [(first, second), (second, first)];
    let swapped = outline.spliced(
        swapped
            .map(|(place, moved)| (place.lines.clone(), outline.whole(&moved.lines)))
            .into(),
    );
    let moved = language::parse(&swapped).map_err(Refusal::of)?;
    let (first, second) = (lines(first), lines(second));
    let moved_line = |line: u32| match line {
        _ if first.contains(&line) => line + second.end - first.end,
        _ if second.contains(&line) => line + first.start - second.start,
        _ => line,
    };
    let placed = fault_places::after_move(scenario, &swapped, &moved, &moved_line);
    Ok(MovedText {
        text: stated_results::after_edit(text, &placed),
        line: moved_line(statements[index].block.line),
    })
}

fn lines(statement: &Statement<'_>) -> Range<u32> {
    statement.block.line..statement.handlers.last().unwrap_or(statement.block).last_line + 1
}

/// The word with which a statement always leaves its block.
fn exit<'s>(statement: &Statement<'s>) -> Option<&'s str> {
    let word = statement.block.words.first()?;
    let is_whole = statement.request().len() == statement.block.words.len();
    let leaves = ["done", "fail", "break", "continue", "return", "exit"]
        .iter()
        .any(|exit| word.is(exit));
    (is_whole && leaves).then_some(word.text)
}

impl Refusal {
    fn of(errors: Vec<Diagnostic>) -> Refusal {
        let unset = errors.iter().find_map(|error| match &error.problem {
            Problem::Unknown {
                thing: NameKind::Variable,
                name,
                ..
            } => Some(name.to_string()),
            _ => None,
        });
        match (unset, errors.into_iter().next()) {
            (Some(variable), _) => Refusal::UsedBeforeSet { variable },
            (_, Some(error)) => Refusal::Invalid { error: Box::new(error) },
            (None, None) => Refusal::NoStatement,
        }
    }

    pub fn sentence(&self, language: Language) -> String {
        match self {
            Refusal::NoStatement => texts::move_no_statement(language).to_owned(),
            Refusal::NoNeighbour {
                direction: Direction::Earlier,
            } => texts::move_is_first(language).to_owned(),
            Refusal::NoNeighbour {
                direction: Direction::Later,
            } => texts::move_is_last(language).to_owned(),
            Refusal::UsedBeforeSet { variable } => texts::move_used_before_set(language, variable),
            Refusal::NeverReached { exit } => texts::move_never_reached(language, exit),
            Refusal::Invalid { error } => texts::move_invalid(language, &error.text(language)),
        }
    }
}
