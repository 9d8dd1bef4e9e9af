//! Names the changed queues of a broker, each with the words that its line has gained.

use crate::base::texts::{self, Language};
use crate::language::outline::TextBlock;

/// "queue orders (attempts 3)", for each queue or topic of this broker whose line is new or differs.
pub fn changed_queues(before: &[TextBlock], now: &[TextBlock], broker: &str, language: Language) -> Vec<String> {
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
fn lines_of<'t>(blocks: &'t [TextBlock], broker: &str) -> Vec<Vec<&'t str>> {
    let declared = blocks.iter().find(|block| declares(block, broker));
    let lines = declared.into_iter().flat_map(|block| &block.children);
    lines.map(|line| line.text.split_whitespace().collect()).collect()
}

fn declares(block: &TextBlock, broker: &str) -> bool {
    let mut words = block.text.split_whitespace();
    words.next().is_some_and(|word| word.eq_ignore_ascii_case("broker")) && words.next() == Some(broker)
}

/// "attempts 3", or "attempts 3 removed". If words were replaced, all settings: a value alone would say nothing.
fn changed_settings(old: &[&str], new: &[&str], language: Language) -> String {
    if let Some(added) = inserted(old, new) {
        return added.join(" ");
    }
    match inserted(new, old) {
        Some(removed) => texts::title_removed(language, &removed.join(" ")),
        None => new.join(" "),
    }
}

/// The words that make `longer` of `shorter`, if they stand at one place.
fn inserted<'w>(shorter: &[&str], longer: &'w [&'w str]) -> Option<&'w [&'w str]> {
    let count = longer.len().checked_sub(shorter.len())?;
    let start = shorter
        .iter()
        .zip(longer)
        .take_while(|(one, other)| one == other)
        .count();
    (shorter[start..] == longer[start + count..]).then(|| &longer[start..start + count])
}
