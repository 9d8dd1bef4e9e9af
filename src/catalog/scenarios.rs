//! Presets: the build script collects the `.crash` files under `src/catalog/scenarios/`.
//!
//! A preset about a broker product has `like`, or says that its broker is generic. A fixed design that still fails at a crash point ends its
//! description with the quoted title of one that holds; the page makes a link of that.

#[cfg(test)]
mod collect;

use crate::base::sorting::Inserting;
use std::collections::BTreeMap;

/// A scenario that is part of the program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Preset {
    /// File name without extension, and id in the `scenario` line: `O3-crash`.
    pub id: &'static str,
    /// Path relative to `src/catalog/scenarios`, with `/`: `outbox`.
    pub folder: &'static str,
    /// Content of the file, with `\n` as line end.
    pub text: &'static str,
}

/// Returns all presets, folder by folder, in natural order (O2 before O10, O3 before O3-crash).
pub fn all() -> &'static [Preset] {
    static ALL: &[Preset] = include!(concat!(env!("OUT_DIR"), "/scenarios.rs"));
    ALL
}

/// Finds a preset by its id, ignoring case.
pub fn find(id: &str) -> Option<&'static Preset> {
    all().iter().find(|preset| preset.id.eq_ignore_ascii_case(id))
}

/// Number of a design, and the preset that tells its first story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DesignNumber {
    /// Id of the first preset with the same program and promises.
    pub first: &'static str,
    /// Crash points that hold.
    pub holding: u32,
    pub points: u32,
}

/// Lines of `ID FIRST HOLDING POINTS`. The golden test `sweeps` writes and checks them.
static DESIGNS: &str = include_str!("scenarios/designs.txt");

/// Returns the design numbers of all presets, by id. They are stored, so that the page runs no sweep for its list.
pub fn design_numbers() -> BTreeMap<&'static str, DesignNumber> {
    let read = |line: &'static str| {
        let mut words = line.split(' ');
        let id = words.next()?;
        let number = DesignNumber {
            first: words.next()?,
            holding: words.next()?.parse().ok()?,
            points: words.next()?.parse().ok()?,
        };
        Some((id, number))
    };
    DESIGNS.lines().filter_map(read).inserted()
}

/// True for a preset whose crash points hold, and whose trials find something.
pub(crate) fn has_doubt(id: &str) -> bool {
    trials(id).next().is_some()
}

/// True if one of these trials makes the design fail.
pub(crate) fn fails_trial(id: &str) -> bool {
    trials(id).any(|line| line.ends_with(" fails"))
}

/// The list has lines of `ID KIND`, and of `ID KIND fails`. The test `presets_that_hold_rarely_have_a_doubt` writes it.
fn trials(id: &str) -> impl Iterator<Item = &'static str> {
    let lines = include_str!("scenarios/doubts.txt").lines();
    lines.filter(move |line| line.split(' ').next() == Some(id))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn presets_are_found_by_id_ignoring_case() {
        for preset in all() {
            assert_eq!(find(preset.id), Some(preset));
            assert_eq!(find(&preset.id.to_lowercase()), Some(preset));
        }
        assert_eq!(find("no such id"), None);
    }

    #[test]
    fn presets_have_the_text_of_their_files() {
        let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("src/catalog/scenarios");
        for preset in all() {
            let path = root.join(preset.folder).join(format!("{}.crash", preset.id));
            let text = std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
            let lines = text.lines().filter(|line| !line.starts_with("-- end "));
            assert!(lines.eq(preset.text.lines()), "{}", path.display());
        }
    }
}
