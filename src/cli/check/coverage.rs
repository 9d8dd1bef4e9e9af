//! The closing line of a check: counts of what was checked, not read, and left out.

use super::baseline::BaselineUse;
use super::documents::{Found, LeftOut};
use super::inventory::Inventory;
use super::problem::ExaminedScenario;
use crate::cli::doubts::CRASH_POINTS;

/// The names of each reason to leave something out, for one and for several.
const REASONS: [(LeftOut, [&str; 2]); 5] = [
    (LeftOut::Skipped, ["skipped diagram", "skipped diagrams"]),
    (LeftOut::SkippedBlock, ["skipped block", "skipped blocks"]),
    (
        LeftOut::NotAnnotated,
        ["diagram that is not annotated", "diagrams that are not annotated"],
    ),
    (
        LeftOut::StoresNothing,
        ["diagram that stores nothing", "diagrams that store nothing"],
    ),
    (LeftOut::Lines, ["diagram in part", "diagrams in part"]),
];

/// What a check has covered. A baseline changes nothing of it.
pub struct Coverage {
    checked: String,
    left_out: String,
}

impl Coverage {
    pub fn of(inventory: &Inventory, examined: &[ExaminedScenario]) -> Coverage {
        let checked = examined
            .iter()
            .filter(|own| own.was_read() && !own.id.is_empty() && !own.is_silent_draft());
        let (diagrams, scenarios): (Vec<_>, Vec<_>) = checked.partition(|scenario| scenario.diagram.is_some());
        Coverage {
            checked: format!(
                "Checked {} and {}.",
                counted(scenarios.len(), ["scenario", "scenarios"]),
                counted(diagrams.len(), ["diagram", "diagrams"])
            ),
            left_out: left_out(inventory, examined),
        }
    }

    /// "Checked 2 scenarios and 1 diagram. Drafts: 1. Not read: 1. Left out: 1 skipped diagram (a.md). In the baseline: 2 findings."
    pub fn sentence(&self, examined: &[ExaminedScenario], baseline: &BaselineUse) -> String {
        let read = examined.iter().filter(|scenario| scenario.was_read());
        let drafts = read.clone().filter(|scenario| scenario.draft.is_some()).count();
        let unread = examined.len() - read.count();
        let mut sentence = self.checked.clone();
        if drafts > 0 {
            sentence += &format!(" Drafts: {drafts}.");
        }
        let doubts: usize = examined.iter().map(|scenario| scenario.doubts.len()).sum();
        if doubts > 0 {
            sentence += &format!(" Doubts: {doubts}.");
        }
        if unread > 0 {
            sentence += &format!(" Not read: {unread}.");
        }
        sentence += &format!(" Left out: {}.", self.left_out);
        if baseline.known > 0 {
            sentence += &format!(
                " In the baseline: {}.",
                counted(baseline.known, ["finding", "findings"])
            );
        }
        if baseline.known_doubts > 0 {
            sentence += &format!(
                " Accepted by the baseline: {}.",
                counted(baseline.known_doubts, ["doubt", "doubts"])
            );
        }
        if baseline.gone > 0 {
            sentence += &format!(
                " No longer found: {} of the baseline.",
                counted(baseline.gone, ["finding", "findings"])
            );
        }
        sentence
    }
}

fn left_out(inventory: &Inventory, examined: &[ExaminedScenario]) -> String {
    let passed_over = |reason: LeftOut| {
        Vec::from_iter(inventory.found.iter().filter_map(|found| match found {
            Found::LeftOut(file, own) if *own == reason => Some(&file.name),
            _ => None,
        }))
    };
    let files_of = |applies: fn(&ExaminedScenario) -> bool| {
        Vec::from_iter(examined.iter().filter(|own| applies(own)).map(|own| &own.file.name))
    };
    let other_kinds = passed_over(LeftOut::OtherKind).len();

    let drafts = files_of(|own| own.is_silent_draft() && !own.id.is_empty());
    let mut parts = vec![named(
        &drafts,
        ["draft that is not checked", "drafts that are not checked"],
    )];
    parts.extend(REASONS.map(|(reason, names)| named(&passed_over(reason), names)));
    parts.extend([
        named(
            &files_of(|own| own.has_lines_left_out),
            ["scenario in part", "scenarios in part"],
        ),
        (other_kinds > 0).then(|| counted(other_kinds, ["diagram of another kind", "diagrams of other kinds"])),
        named(
            &Vec::from_iter(&inventory.ignored),
            ["ignored file or folder", "ignored files or folders"],
        ),
        named(
            &files_of(|own| own.unfinished.contains(&CRASH_POINTS)),
            ["scenario whose run does not end", "scenarios whose runs do not end"],
        )
        .map(|scenarios| format!("crash points of {scenarios}")),
    ]);
    let parts = Vec::from_iter(parts.into_iter().flatten());
    match parts.is_empty() {
        true => "nothing".to_owned(),
        false => parts.join(", "),
    }
}

/// "3 skipped diagrams (a.md, b.mmd)", given the file of each.
fn named(files: &[&String], names: [&str; 2]) -> Option<String> {
    files.first()?;
    let mut distinct = Vec::from_iter(files.iter().map(|file| file.replace('\n', "\\n")));
    distinct.dedup();
    Some(format!("{} ({})", counted(files.len(), names), distinct.join(", ")))
}

fn counted(count: usize, [one, several]: [&str; 2]) -> String {
    format!("{count} {}", if count == 1 { one } else { several })
}
