//! Names the changed queues of a broker, each with the words that its line has gained.

use crate::base::texts::{self, Language};
use crate::language::outline::Outline;

/// "queue orders (attempts 3)", for each queue or topic of this broker whose line is new or differs.
pub fn changed_queues(before: &Outline<'_>, now: &Outline<'_>, broker: &str, language: Language) -> Vec<String> {
    let old_lines = lines_of(before, broker);
    let mut changed = Vec::new();
    for line in lines_of(now, broker).iter().filter(|line| !old_lines.contains(line)) {
        let [kind, name, settings @ ..] = line.as_slice() else {
            continue;
        };
        let queue = texts::title_queue(language, &kind.to_lowercase(), name);
        let old_line = old_lines.iter().find(|old| old.starts_with(&line[..2]));
        changed.push(match old_line {
            Some(old) => format!("{queue} ({})", changed_settings(&old[2..], settings, language)),
            None => queue,
        });
    }
    changed
}

/// The words of each line below the declaration of a broker.
fn lines_of(outline: &Outline<'_>, broker: &str) -> Vec<Vec<String>> {
    let declared = outline.declared("broker").filter(|block| block.name() == broker);
    let lines = declared.flat_map(|block| &block.children);
    // Split at blanks, so that a name or number with a sign in it stays one word.
    let words = |code: String| code.split_whitespace().map(str::to_owned).collect();
    lines.map(|line| words(outline.code(&line.words))).collect()
}

/// "attempts 3", or "attempts 3 removed". If words were replaced, all settings: a value alone would say nothing.
fn changed_settings(old: &[String], new: &[String], language: Language) -> String {
    if let Some(added) = inserted(old, new) {
        return added.join(" ");
    }
    match inserted(new, old) {
        Some(removed) => texts::title_removed(language, &removed.join(" ")),
        None => new.join(" "),
    }
}

/// The words that make `longer` of `shorter`, if they stand at one place.
fn inserted<'w>(shorter: &[String], longer: &'w [String]) -> Option<&'w [String]> {
    let count = longer.len().checked_sub(shorter.len())?;
    let start = shorter
        .iter()
        .zip(longer)
        .take_while(|(one, other)| one == other)
        .count();
    (shorter[start..] == longer[start + count..]).then(|| &longer[start..start + count])
}
