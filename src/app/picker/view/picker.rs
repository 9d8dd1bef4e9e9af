//! The presets as the picker shows them: by folder, the stories of one design together.

use super::title;
use crate::app::core::presets::{
    Facets, PickerGroup, PresetEntry, PresetListing, SearchTexts, facet_names, in_language,
};
use crate::app::core::session::{Overlay, Session};
use crate::app::core::values::Opening;
use crate::app::run_view::design_summary::AT_RISK;
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::base::value::Name;
use crate::catalog::scenarios::{self, DesignNumber};
use crate::judge::verdict::Verdict;
use crate::model::program::FindingKind;
use std::rc::Rc;

/// The patterns come first, then everyday cases, reported bugs and software; other folders follow by name.
const SEQUENCE: [&str; 6] = ["outbox", "inbox", "channel", "stories", "reported", "software"];

/// The presets by folder, then the `others`; empty while the picker is closed. `compared` has the ids of the compared designs.
pub fn picker(session: &Session, compared: &[&str], others: impl FnOnce() -> Vec<PickerGroup>) -> Rc<[PickerGroup]> {
    if !matches!(session.overlay, Some(Overlay::Picker | Overlay::Adding)) {
        return Rc::new([]);
    }
    let own = [crate::app::core::presets::origin(&session.loaded.text)];
    let open = match session.overlay {
        Some(Overlay::Adding) => compared,
        _ => &own,
    };
    let numbers = scenarios::design_numbers();
    let mut folders: Vec<(&str, Vec<(&str, PresetEntry)>)> = Vec::new();
    for listing in session.presets.iter() {
        let number = numbers.get(listing.preset.id);
        let design = number.map_or(listing.preset.id, |number| number.first);
        let entry = preset_entry(session, listing, number, open);
        match folders.iter_mut().find(|(name, _)| *name == listing.preset.folder) {
            Some((_, entries)) => add_to_design(entries, design, entry),
            None => folders.push((listing.preset.folder, vec![(design, entry)])),
        }
    }
    let place = |folder: &str| SEQUENCE.iter().position(|known| *known == folder);
    folders.sort_shared_by_key(|(folder, _)| place(folder).unwrap_or(SEQUENCE.len()));
    let presets = folders.into_iter().map(|(folder, entries)| PickerGroup {
        title: texts::folder(session.language, folder),
        is_search_only: false,
        presets: entries.into_iter().map(|(_, entry)| entry).collect(),
    });
    let mut groups: Vec<PickerGroup> = presets.chain(others()).collect();
    if session.cover.hides_lists() {
        groups.iter_mut().flat_map(|group| &mut group.presets).for_each(cover);
    }
    groups.into()
}

/// Removes the result of an entry and its description, which tells it. The open one is not marked, since a title may tell it, too.
fn cover(entry: &mut PresetEntry) {
    (entry.about, entry.verdict, entry.number) = Default::default();
    (entry.expected, entry.open) = (None, false);
}

/// Puts an entry behind the other stories of its design.
fn add_to_design<'a>(entries: &mut Vec<(&'a str, PresetEntry)>, design: &'a str, mut entry: PresetEntry) {
    let last = entries.iter().rposition(|(known, _)| *known == design);
    entry.is_story = last.is_some();
    entries.insert(last.map_or(entries.len(), |last| last + 1), (design, entry));
}

fn preset_entry(
    session: &Session,
    listing: &PresetListing,
    number: Option<&DesignNumber>,
    open: &[&str],
) -> PresetEntry {
    let (summary, language) = (listing.summary(), session.language);
    let about = in_language(&summary.about, language);
    let (expected, verdict, number) = result(summary.findings.iter().min().copied(), number, language);
    let (id, folder) = (listing.preset.id, listing.preset.folder);
    let has_doubt = expected == Some(Verdict::Healthy) && scenarios::has_doubt(id);
    let (verdict, number) = match has_doubt {
        true if scenarios::fails_trial(id) => (format!("{AT_RISK} {}", texts::at_risk(language)), String::new()),
        true => (
            format!("{verdict}, {}", texts::design_doubts(language, &1_usize)),
            number,
        ),
        false => (verdict, number),
    };
    let expected = expected.filter(|_| !has_doubt);
    let mut search = SearchTexts::of(id, summary, keywords(id));
    search.names += &pattern_names(folder);
    PresetEntry {
        id: Name::from(listing.preset.id),
        opening: Opening::Preset(listing.preset.id.into()),
        title: title(session, listing),
        about: about.map_or_else(String::new, |about| about.to_string()),
        kind: facet_names(&summary.kind, language),
        facets: Facets {
            pattern: summary
                .facets
                .pattern
                .clone()
                .or_else(|| folder_pattern(listing.preset.folder)),
            ..summary.facets.clone()
        },
        verdict,
        expected,
        number,
        is_story: false,
        search,
        open: open.contains(&listing.preset.id),
    }
}

/// Returns [`PresetEntry::expected`], [`PresetEntry::verdict`] and [`PresetEntry::number`]. A preset is called healthy only if it
/// holds as written and at every crash point.
fn result(
    worst: Option<FindingKind>,
    number: Option<&DesignNumber>,
    language: Language,
) -> (Option<Verdict>, String, String) {
    let (holding, points) = number.map_or((0, 0), |number| (number.holding, number.points));
    let verdict = worst.map_or(Verdict::Healthy, Verdict::Broken);
    let number = match (worst, points - holding) {
        (None, failing @ 1..) => {
            return (
                None,
                texts::healthy_run_only(language, &failing, &points),
                String::new(),
            );
        }
        // Something other than a single crash breaks it, so the number would contradict the verdict.
        (Some(_), 0) => String::new(),
        _ if points == 0 => String::new(),
        _ => texts::crash_points_hold(language, &holding, &points),
    };
    (
        Some(verdict),
        format!("{} {}", verdict.symbol(), verdict.word(language)),
        number,
    )
}

/// The names by which people look for the stories of a pattern, in all languages.
fn pattern_names(folder: &str) -> String {
    let names = match folder_pattern(folder) {
        Some(_) => Language::ALL.map(|language| texts::folder(language, folder)).join(" "),
        None => return String::new(),
    };
    // A channel is a queue to most people.
    format!(" {names} {}", if folder == "channel" { "queue" } else { "" })
}

/// The stories of the three patterns do not name theirs.
fn folder_pattern(folder: &str) -> Option<Rc<str>> {
    let patterns = [("outbox", "outbox relay"), ("inbox", "inbox"), ("channel", "queue")];
    patterns
        .iter()
        .find(|(own, _)| *own == folder)
        .map(|(_, pattern)| (*pattern).into())
}

/// Lines of `ID KEYWORDS`.
static KEYWORDS: &str = include_str!("../keywords.txt");

fn keywords(id: &str) -> &'static str {
    let mut lines = KEYWORDS.lines().filter_map(|line| line.split_once(' '));
    lines
        .find(|(known, _)| *known == id)
        .map_or("", |(_, keywords)| keywords)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keywords_belong_to_presets() {
        for line in KEYWORDS.lines().filter(|line| !line.starts_with('#')) {
            let id = line.split(' ').next().unwrap_or_default();
            assert!(scenarios::find(id).is_some() && !keywords(id).is_empty(), "{line}");
        }
    }
}
