//! The patterns in the header, and the basic stories of the open one.

use crate::app::core::session::Session;
use crate::app::picker::patterns::{PATTERNS, next_story, pattern_of, previous_story};
use crate::base::texts;

/// A button that opens a preset.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PresetButton {
    pub id: &'static str,
    pub name: String,
    pub is_current: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stories {
    pub patterns: Vec<PresetButton>,
    /// Empty unless one of them is open.
    pub list: Vec<PresetButton>,
    pub previous: Option<PresetButton>,
    pub next: Option<PresetButton>,
}

pub fn stories(session: &Session, is_learning: bool) -> Stories {
    let (id, language) = (&*session.loaded.scenario.id, session.language);
    let open = pattern_of(id);
    let patterns = PATTERNS.iter().map(|pattern| PresetButton {
        id: pattern.entry,
        name: texts::pattern_name(language, pattern.folder).to_owned(),
        is_current: open == Some(pattern) && !is_learning,
    });
    let own = open.map(|pattern| pattern.stories).filter(|own| own.contains(&id));
    let list = own.unwrap_or_default().iter().map(|story| PresetButton {
        id: story,
        // Names such as "Paid twice" would answer the next prediction.
        name: match session.cover.hides_lists() {
            true => String::new(),
            false => texts::story_name(language, story).to_owned(),
        },
        is_current: *story == id,
    });
    let next = next_story(id).map(|next| PresetButton {
        id: next,
        name: match pattern_of(next).filter(|pattern| open != Some(*pattern)) {
            Some(other) => texts::next_pattern(language, &texts::pattern_name(language, other.folder)),
            None => texts::next_story(language).to_owned(),
        },
        is_current: false,
    });
    Stories {
        patterns: patterns.collect(),
        list: list.collect(),
        previous: previous_story(id).map(|id| PresetButton {
            id,
            name: texts::previous_story(language).to_owned(),
            is_current: false,
        }),
        next,
    }
}
