//! The closing line of a check: counts of what was checked, not read, and left out.

use super::baseline::BaselineUse;
use super::documents::{Found, LeftOut};
use super::inventory::Inventory;
use super::problem::ExaminedScenario;
use crate::cli::doubts::CRASH_POINTS;

/// "Checked 2 scenarios and 1 diagram. Drafts: 1. Not read: 1. Left out: 1 skipped diagram. In the baseline: 2 findings."
pub fn sentence(inventory: &Inventory, examined: &[ExaminedScenario], baseline: &BaselineUse) -> String {
    let read = examined.iter().filter(|scenario| scenario.was_read());
    let checked = read.clone().filter(|scenario| !scenario.id.is_empty());
    let diagrams = checked.clone().filter(|scenario| scenario.diagram.is_some()).count();
    let drafts = read.clone().filter(|scenario| scenario.draft.is_some()).count();
    let unread = examined.len() - read.count();
    let checked = checked.count();
    let mut sentence = format!(
        "Checked {} and {}.",
        counted(checked - diagrams, ["scenario", "scenarios"]),
        counted(diagrams, ["diagram", "diagrams"])
    );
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
    sentence += &format!(" Left out: {}.", left_out(inventory, examined));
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

fn left_out(inventory: &Inventory, examined: &[ExaminedScenario]) -> String {
    let unswept = examined
        .iter()
        .filter(|scenario| scenario.unfinished.contains(&CRASH_POINTS));
    let count = |reason: LeftOut| {
        let has_reason = |found: &&Found| matches!(found, Found::LeftOut(own) if *own == reason);
        inventory.found.iter().filter(has_reason).count()
    };
    let counts = [
        (count(LeftOut::Skipped), ["skipped diagram", "skipped diagrams"]),
        (
            count(LeftOut::NotAnnotated),
            ["diagram that is not annotated", "diagrams that are not annotated"],
        ),
        (
            count(LeftOut::StoresNothing),
            ["diagram that stores nothing", "diagrams that store nothing"],
        ),
        (
            count(LeftOut::OtherKind),
            ["diagram of another kind", "diagrams of other kinds"],
        ),
        (
            count(LeftOut::UnmarkedBlock),
            [
                "block without the mark `crashpoint`",
                "blocks without the mark `crashpoint`",
            ],
        ),
        (
            inventory.ignored,
            ["ignored file or folder", "ignored files or folders"],
        ),
    ];
    let counts = counts.into_iter().filter(|(count, _)| *count > 0);
    let mut parts: Vec<String> = counts.map(|(count, names)| counted(count, names)).collect();
    if let count @ 1.. = unswept.count() {
        let scenarios = counted(
            count,
            ["scenario whose run does not end", "scenarios whose runs do not end"],
        );
        parts.push(format!("crash points of {scenarios}"));
    }
    match parts.is_empty() {
        true => "nothing".to_owned(),
        false => parts.join(", "),
    }
}

fn counted(count: usize, [one, several]: [&str; 2]) -> String {
    format!("{count} {}", if count == 1 { one } else { several })
}
