//! A scene as text, for screen readers.

use super::scene::{Line, Look, Scene};
use super::wiring::Wiring;
use crate::base::texts::{self, Language};
use crate::model::program::Party;

/// Returns one line for each instance, table, queue and outside party: "database shop, outbox: evt-1003 (open)".
pub fn spoken(wiring: &Wiring, scene: &Scene, language: Language) -> Vec<String> {
    let mut said = Vec::new();
    for node in &wiring.nodes {
        for state in scene.instances.range(node.instances.clone()).map(|(_, state)| state) {
            let mut parts: Vec<String> = state.memory.iter().map(|own| line(own, language)).collect();
            if parts.is_empty() {
                parts.push(texts::memory_nothing(language).to_owned());
            }
            parts.extend(Some(state.variable.clone()).filter(|variable| !variable.is_empty()));
            let tag = state.tag.map(|tag| format!(", {tag}")).unwrap_or_default();
            said.push(format!(
                "{}{tag}, {}: {}",
                state.name,
                state.status.text,
                parts.join("; ")
            ));
        }
        let outage = scene
            .outages
            .get(&node.party)
            .map(|outage| format!(" ({outage})"))
            .unwrap_or_default();
        for (relation, name) in &node.relations {
            let contents = &scene.stores[relation];
            let (lines, more) = contents.folded(contents.lines.len());
            let mut parts: Vec<String> = lines.into_iter().map(|own| line(own, language)).collect();
            parts.extend((more > 0).then(|| texts::picture_more(language, &more)));
            if parts.is_empty() {
                parts.push(texts::picture_empty(language).to_owned());
            }
            parts.extend(contents.notes.iter().map(|note| note.text.clone()));
            let own = if matches!(node.party, Party::Outside(_)) {
                String::new()
            } else {
                format!(", {name}")
            };
            let head = format!("{} {}", node.kind, node.name);
            said.push(format!("{}{outage}{own}: {}", head.trim_end(), parts.join("; ")));
        }
    }
    said
}

fn line(line: &Line, language: Language) -> String {
    let look = match line.look {
        Look::Pending => texts::spoken_pending(language),
        Look::Struck => texts::spoken_struck(language),
        Look::Refused => texts::spoken_refused(language),
        Look::Stored | Look::Held | Look::Missing | Look::Wrong => "",
    };
    let words: Vec<&str> = [line.detail.as_str(), look]
        .into_iter()
        .filter(|words| !words.is_empty())
        .collect();
    match words.is_empty() {
        true => line.key.clone(),
        false => format!("{} ({})", line.key, words.join(", ")),
    }
}
