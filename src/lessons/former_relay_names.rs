//! Migrates the faults of a lesson file from before 0.7.0. There each switch *Outbox* added a relay, named `Relay`, `Relay2` and so on.

use crate::language::outline::{Block, Outline, Words};

/// Pairs of a former name and that of the relay which makes its requests now.
#[derive(Default)]
pub(super) struct FormerRelayNames(Vec<(String, String)>);

impl FormerRelayNames {
    /// Takes note of the relay that a switch has added or extended, if any.
    pub fn note(&mut self, before: &str, switched: &str) {
        let (old, new) = (Outline::new(before), Outline::new(switched));
        let requests_of = |outline: &Outline<'_>, name: &str| {
            let lines = outline
                .declared("service")
                .filter(|own| own.name() == name)
                .flat_map(Block::descendants);
            lines.filter(|line| line.is("publish") || line.is("call")).count()
        };
        let has_grown = |name: &&str| requests_of(&new, name) > requests_of(&old, name);
        let pollers = new
            .declared("service")
            .filter(|own| own.children.iter().any(|member| member.words.begins("every")));
        let Some(relay) = pollers.map(Block::name).find(has_grown) else {
            return;
        };

        let is_taken = |name: &String| {
            old.blocks.iter().any(|own| own.name().eq_ignore_ascii_case(name))
                || self.0.iter().any(|(former, _)| former == name)
        };
        let mut names = std::iter::once("Relay".to_owned()).chain((2..).map(|number| format!("Relay{number}")));
        let former = names.find(|name| !is_taken(name));
        self.0.extend(former.map(|former| (former, relay.to_owned())));
    }

    /// The fault line with today's names.
    pub fn in_fault(&self, line: &str) -> String {
        let renamed = |word: &str| {
            let (name, rest) = word.split_at(word.find(['.', '#', ' ', '\r', '\n']).unwrap_or(word.len()));
            let pair = self.0.iter().find(|(former, _)| former == name);
            pair.map_or_else(|| word.to_owned(), |(_, relay)| format!("{relay}{rest}"))
        };
        line.split_inclusive(' ').map(renamed).collect()
    }
}
