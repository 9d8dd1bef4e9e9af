//! The results that the page keeps from a reader who is to predict or find them.

use crate::app::core::play_head::PlayHead;
use crate::app::core::scenario::LoadedScenario;
use crate::base::texts::{self, Language};
use crate::judge::verdict;

/// The sentence of a covered result: the scenario's own words for its promise, or else the beginning of each promise as written.
pub fn promised(loaded: &LoadedScenario, language: Language) -> String {
    let own = verdict::healthy(&loaded.scenario, language);
    if own != texts::healthy(language) {
        return texts::result_covered(language, &own);
    }
    let written = loaded.scenario.promises.iter().filter_map(|promise| {
        let line = loaded.text.lines().nth((promise.line as usize).checked_sub(1)?)?;
        let (_keyword, code) = line.split("--").next()?.split_once(' ')?;
        Some(code.split(" matching ").next()?.trim())
    });
    texts::result_covered(language, &format!("{}.", Vec::from_iter(written).join("; ")))
}

/// Each cover includes those before it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cover {
    #[default]
    Nothing,
    /// Results and descriptions in the lists of scenarios.
    Lists,
    /// The results of other runs than the one on show, the scenario's own texts, and the panels.
    Design,
    /// The verdict, and the run after this number of events. The text cannot be changed.
    Run(u32),
}

impl Cover {
    pub fn hides_lists(self) -> bool {
        self >= Cover::Lists
    }

    pub fn hides_design(self) -> bool {
        self >= Cover::Design
    }

    pub fn hides_run(self) -> bool {
        self.shown_events().is_some()
    }

    /// Number of events that are shown, unless all are.
    pub fn shown_events(self) -> Option<u32> {
        match self {
            Cover::Run(shown) => Some(shown),
            Cover::Nothing | Cover::Lists | Cover::Design => None,
        }
    }

    /// The play head, or the last place before the cover if it lies under it.
    pub fn limit(self, head: PlayHead) -> PlayHead {
        match (self.shown_events(), head) {
            (None, _) => head,
            (Some(shown), PlayHead::After(happened)) => PlayHead::After(happened.min(shown)),
            (Some(shown), PlayHead::End | PlayHead::At(_)) => PlayHead::After(shown),
        }
    }
}
