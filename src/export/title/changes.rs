//! The changes from one design to another, each in a few words.

use super::queues::changed_queues;
use super::renaming::renamed_service;
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::change::bound::{self, Number, NumberKind};
use crate::change::edits::switches::{self, Setting, SwitchKind};
use crate::change::edits::{DiffLine, LineChange, difference};
use crate::language::outline::{Block, Outline};
use crate::model::program::Scenario;

/// Changes that a title lists.
const LISTED_MAX: usize = 3;

/// A text with its scenario.
type Design<'a> = (&'a str, &'a Scenario);

#[derive(Default)]
pub struct DesignChanges {
    /// "outbox", "inbox", "Warehouse".
    added: Vec<String>,
    /// Changes that can contradict the former title: "mark after sending".
    replaced: Vec<String>,
}

impl DesignChanges {
    /// The designs must differ in their code.
    pub fn between(before: Design<'_>, now: Design<'_>, language: Language) -> DesignChanges {
        let mut changes = DesignChanges::default();
        let [old_outline, new_outline] = [before.0, now.0].map(Outline::new);
        // The switches of a renamed service would pass for new ones.
        if let Some((old, new)) = renamed_service(&old_outline, &new_outline) {
            changes.replaced.push(texts::title_renamed(language, &new, &old));
            return changes;
        }

        let [old, new] = [before, now].map(|(text, scenario)| switches::settings(text, scenario));
        for setting in &new {
            changes.add_setting(old.iter().find(|own| own.key == setting.key), setting, language);
        }
        let [old, new] = [before, now].map(|(text, scenario)| bound::numbers(text, scenario));
        for number in new.iter().filter(|number| number.is_written()) {
            changes.add_number(old.iter().find(|own| own.key() == number.key()), number, language);
        }
        changes.added.dedup();
        changes.replaced.dedup();
        // A switch says more than the party that comes with it: "outbox", not "Relay".
        if changes.is_empty() {
            changes.added = added_parties(&old_outline, &new_outline);
        }
        if changes.is_empty() {
            changes
                .replaced
                .push(edited_parts(&old_outline, &new_outline, language));
        }
        changes
    }

    /// "mark after sending, inbox added".
    pub fn listed(&self, language: Language) -> String {
        let names = self.added.split_last().map(|(last, others)| match others {
            [] => last.clone(),
            _ => texts::list_and(language, &others.join(", "), last),
        });
        let added = names.map(|names| texts::title_added(language, &names));
        shortened(self.replaced.iter().cloned().chain(added).collect())
    }

    fn is_empty(&self) -> bool {
        self.added.is_empty() && self.replaced.is_empty()
    }

    fn add_setting(&mut self, before: Option<&Setting>, now: &Setting, language: Language) {
        let (kind, choice) = (now.choice.kind(), now.choice.name());
        let name = texts::title_switch(language, kind.name());
        let is_optional = matches!(
            kind,
            SwitchKind::Outbox | SwitchKind::Inbox | SwitchKind::Key | SwitchKind::Renew
        );
        let with_choice = || match kind {
            SwitchKind::Instances => format!("{} × {choice}", now.party),
            _ => format!(
                "{name} {}",
                texts::title_choice(language, &now.choice.label(language), choice)
            ),
        };
        match before.map(|before| before.choice.name()) {
            Some(before) if before == choice => {}
            None | Some("off") if is_optional => match choice {
                "off" => {}
                "own-transaction" => self.added.push(with_choice()),
                _ => self.added.push(name.to_owned()),
            },
            // A part that came with an addition is named only if it is not the usual one.
            None if matches!(choice, "before" | "first") => self.added.push(with_choice()),
            None => {}
            Some(_) if choice == "off" => self.replaced.push(texts::title_removed(language, &name)),
            Some(_) => self.replaced.push(with_choice()),
        }
    }

    fn add_number(&mut self, before: Option<&Number>, now: &Number, language: Language) {
        match before {
            Some(before) if before.value != now.value => {
                let said = format!("{} {}", now.label(language), now.shown_value(language));
                self.replaced.push(said);
            }
            None if now.kind == NumberKind::Dedupe => {
                self.added
                    .push(texts::repair_rule(language, "deduplication").to_string());
            }
            _ => {}
        }
    }
}

/// The new services and outside parties. Empty if a former one is missing, because a new name may then be its replacement.
fn added_parties(before: &Outline<'_>, now: &Outline<'_>) -> Vec<String> {
    let [old, mut new] = [before, now].map(|outline| {
        let parties = outline.declared("service").chain(outline.declared("outside"));
        parties.map(|party| party.name().to_owned()).collect::<Vec<_>>()
    });
    if !old.iter().all(|name| new.contains(name)) {
        return Vec::new();
    }
    new.retain(|name| !old.contains(name));
    new
}

/// "Changed: the steps of Shop, the promise", or "Reordered: the steps of Shop".
fn edited_parts(before: &Outline<'_>, now: &Outline<'_>, language: Language) -> String {
    let [old_code, new_code] = [before, now].map(|outline| one_line_each(outline, &outline.blocks, 0));
    let lines = difference(&old_code, &new_code);
    let mut parts: Vec<String> = Vec::new();
    for head in lines.iter().filter(|line| !line.text.starts_with(' ')) {
        let mut words = head.text.split_whitespace();
        let (kind, name) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
        let kind = kind.to_lowercase();
        let mut named = match kind.as_str() {
            "broker" => changed_queues(before, now, name, language),
            _ => Vec::new(),
        };
        if named.is_empty() {
            named.push(texts::title_part(language, &kind, &name));
        }
        named.retain(|part| !parts.contains(part));
        parts.extend(named);
    }
    let with = |change| {
        let own = lines.iter().filter(|line| line.change == change);
        let mut own: Vec<&str> = own.map(|line: &DiffLine| line.text.trim()).collect();
        own.sort_shared();
        own
    };
    match with(LineChange::Added) == with(LineChange::Removed) {
        true => texts::title_reordered(language, &shortened(parts)),
        false => texts::title_edited(language, &shortened(parts)),
    }
}

/// The continuation of a statement can begin in column 1, and would pass for a declaration.
fn one_line_each(outline: &Outline<'_>, blocks: &[Block<'_>], depth: usize) -> String {
    let mut text = String::new();
    for block in blocks {
        text += &format!("{}{}\n", "  ".repeat(depth), outline.code(&block.words));
        text += &one_line_each(outline, &block.children, depth + 1);
    }
    text
}

fn shortened(mut parts: Vec<String>) -> String {
    if parts.len() > LISTED_MAX {
        parts.truncate(LISTED_MAX);
        parts.push("…".to_owned());
    }
    parts.join(", ")
}
