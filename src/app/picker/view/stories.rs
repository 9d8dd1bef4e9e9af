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
    /// The scene and the pattern; empty unless the first story of a tour is open.
    pub introduction: &'static str,
}

pub fn stories(session: &Session, is_learning: bool) -> Stories {
    let (id, language) = (
        crate::app::core::presets::origin(&session.loaded.text),
        session.language,
    );
    let open = pattern_of(id);
    let patterns = PATTERNS.iter().map(|pattern| PresetButton {
        id: pattern.stories[0],
        name: texts::pattern_name(language, pattern.folder).to_owned(),
        is_current: open == Some(pattern) && !is_learning,
    });
    let own = open.map(|pattern| pattern.stories).filter(|own| own.contains(&id));
    let list = own.unwrap_or_default().iter().map(|story| PresetButton {
        id: story,
        // A title may answer the next prediction.
        name: match session.cover.hides_lists() {
            true => String::new(),
            false => name(session, story),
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
        introduction: open
            .filter(|pattern| pattern.stories[0] == id && !session.cover.hides_lists())
            .map_or("", |pattern| texts::tour_introduction(language, pattern.folder)),
    }
}

fn name(session: &Session, id: &str) -> String {
    let listing = session.presets.iter().find(|listing| listing.preset.id == id);
    listing.map_or_else(String::new, |listing| super::title(session, listing))
}
