//! Challenges: broken designs to repair. The build script collects the `.challenge` files under `src/catalog/challenges/`.
//!
//! A file has a head, a list of changes, and the text of the broken design from its `scenario` line on:
//!
//! ```text
//! sequence 1                        position in the list of challenges
//! from O6                           the preset that it is based on
//! faults 1 crash                    largest combination of faults to survive, and their kinds
//! title en One line stands wrong    and `task`, in English first
//!
//! change order                      a change to choose; only the bank can make `change key help bank`
//!   title en Send, then mark
//!   -    mark: update outbox …      line to remove
//!   =    publish events …           line to keep, which shows the position
//!   +    mark: update outbox …      line to add
//!   =*                              any line, to keep
//!   @                               the next lines are another edit of the same change
//! ```
//!
//! Changes find lines by their text, not by number, so they also apply to an edited design. No solution is stored: every design that
//! survives is right.

mod parse;

use crate::base::sorting::SharedSort;
use crate::base::texts;
use std::sync::LazyLock;

/// A broken design and the faults that it must survive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Challenge {
    /// File name without extension, and id in the `scenario` line.
    pub id: &'static str,
    pub sequence: u32,
    /// Id of the preset that it is based on.
    pub from: &'static str,
    pub title: LocalizedText,
    /// The goal, in two or three sentences.
    pub task: LocalizedText,
    /// Largest combination of faults that it must survive.
    pub faults_max: usize,
    /// Kinds of these faults: `crash`, `lose-request`.
    pub kinds: Vec<&'static str>,
    pub changes: Vec<DesignChange>,
    /// The broken design.
    pub text: &'static str,
}

/// Part of the task that must stay as it is while the design changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TaskPart {
    /// Duration of a run.
    Until,
    /// The rows at the start.
    Rows,
    /// A party outside.
    Outside,
    /// The triggers that bring the work.
    Work,
    Promises,
}

impl TaskPart {
    pub const ALL: [TaskPart; 5] = [
        TaskPart::Until,
        TaskPart::Rows,
        TaskPart::Outside,
        TaskPart::Work,
        TaskPart::Promises,
    ];
}

/// A text by language code, English first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LocalizedText(Vec<(&'static str, &'static str)>);

impl LocalizedText {
    /// The text in a language; in English if there is none.
    pub fn text(&self, language: &str) -> &'static str {
        texts::translation(&self.0, language).copied().unwrap_or_default()
    }
}

/// A change of the design to choose from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DesignChange {
    pub id: &'static str,
    pub title: LocalizedText,
    /// Outside party that has to make the change; `None`: it is part of the design.
    pub help: Option<&'static str>,
    /// One for each position in the text.
    pub edits: Vec<Edit>,
}

/// Consecutive lines, and the lines that replace them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Edit {
    pub before: Vec<&'static str>,
    pub after: Vec<&'static str>,
}

/// File names without extension, and their texts.
static FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/challenges.rs"));

/// Returns all challenges in their order.
pub fn all() -> &'static [Challenge] {
    static ALL: LazyLock<Vec<Challenge>> = LazyLock::new(|| {
        // A test reports files with errors.
        let mut all: Vec<Challenge> = FILES
            .iter()
            .filter_map(|(id, file)| parse::read(id, file).ok())
            .collect();
        all.sort_shared_by_key(|challenge| challenge.sequence);
        all
    });
    &ALL
}

pub fn find(id: &str) -> Option<&'static Challenge> {
    all().iter().find(|challenge| challenge.id == id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_file_can_be_read_and_has_its_own_sequence_number() {
        for (id, file) in FILES {
            if let Err(problem) = parse::read(id, file) {
                panic!("src/catalog/challenges/{id}.challenge: {problem}");
            }
        }
        assert!(all().len() >= 9, "{}", all().len());
        assert!(all().windows(2).all(|two| two[0].sequence < two[1].sequence));
    }
}
