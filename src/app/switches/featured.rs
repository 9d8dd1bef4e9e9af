//! The switch or number that stands beside the title of a basic story.

use crate::app::core::presets::origin;

/// The basic stories, and the kind of their entry: its key up to the colon.
const STORIES: [(&[&str], &str); 8] = [
    (&["O1", "O2", "O3-crash"], "outbox"),
    (&["O5", "O6"], "mark"),
    (&["I1", "I2", "I3", "I5", "O10"], "inbox"),
    (&["P1", "P2", "P3", "P4-key"], "key"),
    (&["P7"], "ack"),
    (&["P5"], "lease"),
    (&["P6"], "renew"),
    (&["P8", "P9"], "instances"),
];

/// Returns the first of the keys that the story of this text is about. `None` for a text that comes from no basic story.
pub fn featured_key(text: &str, mut keys: impl Iterator<Item = String>) -> Option<String> {
    let story = origin(text);
    let (_, kind) = STORIES.iter().find(|(ids, _)| ids.contains(&story))?;
    keys.find(|key| key.split(':').next() == Some(kind))
}
