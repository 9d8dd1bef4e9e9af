//! Tells a preset with new wording from a changed one: only the second raises a notice on its released links.

use super::checksum::hash;
use crate::base::texts::Language;
use crate::catalog::scenarios::Preset;

/// Lines of `ID TEXT PROGRAM`: the hash that links have, and the hash of that text [`without_wording`]. Before a release,
/// `UPDATE_GOLDEN=1 cargo test --lib reworded` adds the current texts.
pub(super) static RELEASED: &str = include_str!("released-presets.txt");

/// True if a link with this hash was made for a text that differs from the preset in its wording only.
pub(super) fn is_reworded(preset: &Preset, linked: &str) -> bool {
    let line = line(preset, linked);
    RELEASED.lines().any(|released| released == line)
}

fn line(preset: &Preset, linked: &str) -> String {
    format!("{} {linked} {}", preset.id, hash(&without_wording(preset.text)))
}

/// Empties titles, descriptions and sentences. Their lines stay, because links count lines.
fn without_wording(text: &str) -> String {
    let is_wording = |head: &&str| {
        let code = head.split_whitespace().next_back();
        let is_words = head
            .chars()
            .all(|sign| sign.is_ascii_lowercase() || " -".contains(sign));
        is_words && head.starts_with(' ') && code.and_then(Language::from_code).is_some()
    };
    let lines = text.lines().map(|line| {
        let head = line.split_once('"').map(|(head, _)| head);
        head.filter(is_wording).unwrap_or(line)
    });
    lines.collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::scenarios;

    #[test]
    fn only_new_wording_keeps_the_released_hash() {
        let is_same = |old: &str, new: &str| {
            let preset = scenarios::find("O5").expect("a preset");
            assert!(preset.text.contains(old), "{old}");
            let text = preset.text.replace(old, new).leak();
            is_reworded(&Preset { text, ..*preset }, "kzym")
        };
        assert!(is_same("title de \"", "title de \"Neu: "));
        assert!(is_same("duplicate en \"", "duplicate en \"Again: "));
        assert!(!is_same("every 10s", "every 20s"));
        assert!(!is_same("  title de", "  about de \"Mehr\"\n  title de"));
    }

    #[test]
    fn released_presets_remain() {
        for line in RELEASED.lines() {
            assert!(line.split(' ').next().and_then(scenarios::find).is_some(), "{line}");
        }
        if std::env::var_os("UPDATE_GOLDEN").is_some() {
            let current = scenarios::all()
                .iter()
                .map(|preset| line(preset, &hash(preset.text)) + "\n");
            let added: String = current.filter(|line| !RELEASED.contains(line)).collect();
            let path = concat!(env!("CARGO_MANIFEST_DIR"), "/src/export/link/released-presets.txt");
            std::fs::write(path, format!("{RELEASED}{added}")).expect("the list can be written");
        }
    }
}
