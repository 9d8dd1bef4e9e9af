//! Restores the released text of a preset whose program has changed since, so that its links keep their results.

#[cfg(test)]
mod renewal;

use super::checksum::hash;
use super::reworded::is_reworded;
use crate::catalog::scenarios::Preset;
use crate::language::fault_lines::split;

/// For each such text a line `ID HASH…`, and below it the difference from the current text: `-N` leaves out line N of the current text,
/// and `+N TEXT` is line N of the earlier one. `UPDATE_GOLDEN=1 cargo test --lib earlier::renewal` writes it.
///
/// The first hash is that of the text. Further ones are those of its file, which also has `-- end` lines: a link that was computed from
/// the file opened the same text.
static DIFFERENCES: &str = include_str!("earlier-presets.txt");

/// Returns the text for which a link with this hash was made. `None` for an unknown hash, and if the program is still the same.
pub(super) fn text(preset: &Preset, linked: &str) -> Option<String> {
    let mut lines = DIFFERENCES.lines();
    let released = lines.find_map(|line| hash_of_text(line, preset.id, linked))?;
    if hash(preset.text) == released || is_reworded(preset, released) {
        return None;
    }

    let difference: Vec<&str> = lines.take_while(|line| line.starts_with(['-', '+'])).collect();
    // A user of the library can pass another preset with the same id.
    patched(preset.text, &difference).filter(|text| hash(text) == released)
}

/// The ends of lines in which a preset states what `like` once meant by itself.
const EARLIER_DEFAULTS: [&str; 5] = [
    " retries off\n",
    " confirms on persistence on\n",
    " confirms on\n",
    " nacks counted\n",
    " ack timeout 30min\n",
];

/// Adds to an earlier text the defaults of its time that the preset now states, so that it keeps its verdict.
pub(super) fn with_earlier_defaults(preset: &Preset, mut earlier: String) -> String {
    let has_product = earlier
        .lines()
        .any(|line| line.starts_with("broker ") && line.contains(" like "));
    let lines = Vec::from_iter(preset.text.split_inclusive('\n'));
    for [above, line] in lines.array_windows() {
        let Some(start) = EARLIER_DEFAULTS.iter().find_map(|end| line.strip_suffix(end)) else {
            continue;
        };
        if has_product && !earlier.contains(&format!("{above}{line}")) {
            let old = match start.starts_with("  client ") {
                true => above.to_string(),
                false => format!("{above}{start}\n"),
            };
            earlier = earlier.replacen(&old, &format!("{above}{line}"), 1);
        }
    }
    earlier
}

/// Returns the earlier text of a preset from which `shown` differs only in its faults.
pub(in crate::export) fn original_of(preset: &Preset, shown: &str) -> Option<String> {
    let hashes = DIFFERENCES
        .lines()
        .filter_map(|line| line.strip_prefix(preset.id)?.strip_prefix(' ')?.split(' ').next());
    let mut texts = hashes.filter_map(|linked| Some(with_earlier_defaults(preset, text(preset, linked)?)));
    texts.find(|earlier| split(earlier).others == split(shown).others)
}

/// Returns the first hash of a line that has this id and the hash of the link.
fn hash_of_text<'l>(line: &'l str, id: &str, linked: &str) -> Option<&'l str> {
    let hashes: Vec<&str> = line.strip_prefix(id)?.strip_prefix(' ')?.split(' ').collect();
    hashes.contains(&linked).then(|| hashes[0])
}

/// Returns `None` if the difference does not fit the text.
fn patched(current: &str, difference: &[&str]) -> Option<String> {
    let mut lines = Vec::new();
    for (number, line) in (1..).zip(current.lines()) {
        if !difference.contains(&format!("-{number}").as_str()) {
            lines.push(line);
        }
    }

    for added in difference.iter().filter_map(|change| change.strip_prefix('+')) {
        let (number, line) = added.split_once(' ').unwrap_or((added, ""));
        let index = number.parse::<usize>().ok()?.checked_sub(1)?;
        if index > lines.len() {
            return None;
        }
        lines.insert(index, line);
    }
    Some(lines.join("\n") + "\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::scenarios;

    #[test]
    fn a_difference_removes_and_adds_lines() {
        let earlier = patched("a\nb\nc\n", &["-1", "+2   x", "+3", "+5 y"]);
        assert_eq!(earlier.as_deref(), Some("b\n  x\n\nc\ny\n"));
        assert_eq!(patched("a\n", &["+3 x"]), None);
    }

    #[test]
    fn a_difference_is_not_applied_to_another_text() {
        let preset = scenarios::find("C10").expect("a preset");
        let other = Preset {
            text: preset.text.replace("Relay", "Poller").leak(),
            ..*preset
        };
        assert!(text(preset, "0d6p").is_some());
        assert_eq!(text(&other, "0d6p"), None);
    }
}
