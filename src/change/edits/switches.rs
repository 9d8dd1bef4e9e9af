//! Finds the everyday changes of a design in its program, and makes them as edits of the text.
//!
//! Each kind finds its sites by the structure of the program, and knows the edit for each choice. Every choice that is offered compiles,
//! and is recognised as that choice afterwards. Where the edit back would not give the same text, the difference stays in the text as
//! marked comments (`switches/record.rs`), so the way back needs nothing but the text.
//!
//! A switch also makes the changes that belong to it:
//! - A new inbox takes its id from `message_ids`. A consumer without a database gets one.
//! - `outbox on` adds `waiting in` to each promise that counts these messages. `outbox off` sends after the commit.
//! - A row lock gets a transaction.
//! - With more instances, `at` still fires only in the first.
//! - If a product needs a `key`, each `publish` without one gets `key = 'all'`.
//!
//! A table that a promise counts is never taken for an inbox or an outbox.

mod ack;

mod declarations;
mod guard;
mod inbox;
mod locks;
mod mark;
mod outbox;
mod record;
mod site;
mod sites;
mod version;

use super::reading::editable::Editable;
use super::writing::{fault_places, stated_results};
use crate::language::outline::Block;

use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::model::program::{Scenario, product};
use site::Site;

use version::Version;
pub(super) use {
    ack::{FIRST, LAST},
    declarations::renewal,
    inbox::{SAME, lacks_inbox, with_inbox_behind_begin},
    locks::{SKIP, WAIT},
    mark::{AFTER, BEFORE},
    record::{with_set_aside_changed, without_outdated_marks},
    site::ON,
};

/// Bytes of text that one call of [`switches`] may compile. Beyond that, the less relevant switches of a very long text are left out.
const COMPILED_BYTES_MAX: usize = 1_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SwitchKind {
    Outbox,
    Mark,
    Inbox,
    Ack,
    Key,
    Instances,
    Locks,
    Renew,
    Broker,
}

/// One property of a design that can be changed by a choice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Switch {
    kind: SwitchKind,
    key: String,
    line: u32,
    /// Tells switches of the same kind apart. `None` if a small system has only one.
    subject: Option<String>,
    choices: Vec<Choice>,
    current: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    kind: SwitchKind,
    name: String,
    /// The service, outside party or broker.
    party: String,
    /// Words of the text that have no effect on this broker product.
    ignored: Vec<&'static str>,
}

/// Returns the switches of a valid text, the most relevant first. Compiles each choice, and sweeps none.
pub fn switches(text: &str, scenario: &Scenario) -> Vec<Switch> {
    let editable = Editable::new(text, scenario);
    let bodies = editable.bodies();
    let kinds = SwitchKind::ALL.into_iter();
    let mut sites: Vec<Site<'_>> = kinds.flat_map(|kind| sites::sites(kind, &editable, &bodies)).collect();
    sites.sort_shared_by_key(|site| (site.is_minor, site.kind, site.only_calls_services, site.line));
    let version = Version::new(text, scenario);
    let (mut found, mut bytes) = (Vec::new(), 0);
    for site in &sites {
        if bytes > COMPILED_BYTES_MAX {
            break;
        }
        bytes += text.len() * site.choices.len();
        found.extend(Switch::at(site, &version));
    }
    if scenario.program.has_many_processes() {
        return found;
    }

    for kind in SwitchKind::ALL {
        let mut same = found.iter_mut().filter(|switch| switch.kind == kind);
        if let (Some(only), None) = (same.next(), same.next()) {
            only.subject = None;
        }
    }
    found
}

/// The current choice at a place where a switch applies.
pub(crate) struct Setting {
    pub key: String,
    pub party: String,
    pub choice: Choice,
}

/// Returns the current choices of a valid text, in the order of [`SwitchKind::ALL`]. Compiles nothing.
pub(crate) fn settings(text: &str, scenario: &Scenario) -> Vec<Setting> {
    let editable = Editable::new(text, scenario);
    let bodies = editable.bodies();
    let kinds = SwitchKind::ALL.into_iter();
    let setting = |site: Site<'_>| Setting {
        key: site.key(),
        party: site.party.to_owned(),
        choice: Choice {
            kind: site.kind,
            party: site.party.to_owned(),
            name: site.current,
            ignored: Vec::new(),
        },
    };
    kinds
        .flat_map(|kind| sites::sites(kind, &editable, &bodies))
        .map(setting)
        .collect()
}

/// Returns a text for each switch of a kind that can be set to this choice. Faults and `expect` are not adapted.
pub(super) fn set_to(editable: &Editable<'_>, kind: SwitchKind, choice: &str) -> Vec<String> {
    set_where(editable, kind, choice, |_| true)
}

/// Returns the text in which the consumer with this trigger has a new inbox, in the transaction of its work.
pub(super) fn with_inbox<'d>(editable: &'d Editable<'d>, trigger: &Block<'_>) -> Option<String> {
    let bodies = editable.bodies();
    let sites = sites::sites(SwitchKind::Inbox, editable, &bodies);
    let site = sites
        .iter()
        .find(|site| site.line == trigger.line && site.current == site::OFF)?;
    site.changed(SAME)
}

/// Returns a text for each inbox that commits apart from its work, in which the two commit together.
pub(super) fn with_joined_inbox(editable: &Editable<'_>) -> Vec<String> {
    set_where(editable, SwitchKind::Inbox, SAME, |current| current != site::OFF)
}

/// Returns a text for each switch of a kind whose current choice passes `accepts`, with that switch set to `choice`.
pub(super) fn set_where(
    editable: &Editable<'_>,
    kind: SwitchKind,
    choice: &str,
    accepts: impl Fn(&str) -> bool,
) -> Vec<String> {
    let bodies = editable.bodies();
    sites::sites(kind, editable, &bodies)
        .iter()
        .filter(|site| accepts(&site.current))
        .filter_map(|site| Version::changed(site, choice))
        .map(|version| version.text.to_string())
        .collect()
}

/// Returns a text for each lock that ends with its select, in which it lasts until its rows are changed.
pub(super) fn with_lasting_lock(editable: &Editable<'_>) -> Vec<String> {
    let bodies = editable.bodies();
    let sites = sites::sites(SwitchKind::Locks, editable, &bodies);
    let locked = sites.iter().filter(|site| [WAIT, SKIP].contains(&&*site.current));
    let ending = locked.filter(|site| {
        let mut lines = editable.service_blocks();
        lines.any(|line| line.line == site.line && editable.transaction_at(line, None).is_none())
    });
    let texts = ending.filter_map(|site| (site.change)(&site.current));
    texts.filter(|text| text != editable.text).collect()
}

/// Finds a switch by its key (`ack:Payment`), or the first one of a kind (`ack`).
pub fn find<'s>(switches: &'s [Switch], key: &str) -> Option<&'s Switch> {
    let mut switches = switches.iter();
    switches.find(|switch| switch.key == key || switch.kind.name() == key)
}

impl SwitchKind {
    pub const ALL: [SwitchKind; 9] = [
        SwitchKind::Outbox,
        SwitchKind::Mark,
        SwitchKind::Inbox,
        SwitchKind::Ack,
        SwitchKind::Key,
        SwitchKind::Instances,
        SwitchKind::Locks,
        SwitchKind::Renew,
        SwitchKind::Broker,
    ];

    /// The name in keys, lessons and the marks in a text.
    pub fn name(self) -> &'static str {
        match self {
            SwitchKind::Outbox => "outbox",
            SwitchKind::Mark => "mark",
            SwitchKind::Inbox => "inbox",
            SwitchKind::Ack => "ack",
            SwitchKind::Key => "key",
            SwitchKind::Instances => "instances",
            SwitchKind::Locks => "locks",
            SwitchKind::Renew => "renew",
            SwitchKind::Broker => "broker",
        }
    }
}

impl Switch {
    /// The line that it is about, from 1.
    pub fn line(&self) -> u32 {
        self.line
    }

    /// `None` if the site has no valid choice but the current one.
    fn at(site: &Site<'_>, version: &Version) -> Option<Switch> {
        let choice = |(name, result): (String, Version)| Choice {
            kind: site.kind,
            name,
            party: site.party.to_owned(),
            ignored: ignored_words(&result.scenario, site.party),
        };
        let choices: Vec<Choice> = version.choices(site).into_iter().map(choice).collect();
        Some(Switch {
            kind: site.kind,
            key: site.key(),
            line: site.line,
            subject: Some(site.subject.clone()),
            current: choices.iter().position(|choice| choice.name == site.current)?,
            choices: Some(choices).filter(|choices| choices.len() > 1)?,
        })
    }

    pub fn kind(&self) -> SwitchKind {
        self.kind
    }

    /// `ack:Payment`; `ack:Payment.2` for the second one in a service. It is the same for all its choices.
    pub fn key(&self) -> String {
        self.key.clone()
    }

    /// "Ack", or "Ack (Payment)" if there are two or the system is large.
    pub fn label(&self, language: Language) -> String {
        let kind = texts::switch_kind(language, self.kind.name());
        match &self.subject {
            Some(subject) => format!("{kind} ({subject})"),
            None => kind.to_owned(),
        }
    }

    /// At least two, the current one included.
    pub fn choices(&self) -> &[Choice] {
        &self.choices
    }

    pub fn current(&self) -> &Choice {
        &self.choices[self.current]
    }

    /// Returns the text with this choice. Its faults follow their steps, and its `expect` line is set aside until the design returns.
    /// `None` if the text lacks the switch or the choice.
    pub fn apply(&self, text: &str, scenario: &Scenario, choice: &str) -> Option<String> {
        let choice = match (self.kind, choice) {
            (SwitchKind::Ack, "before") => ack::FIRST,
            (SwitchKind::Ack, "after") => ack::LAST,
            _ => choice,
        };
        with_choice(text, scenario, (&self.key, choice))
    }

    /// The name of the service, outside party or broker.
    pub(crate) fn party(&self) -> &str {
        &self.current().party
    }
}

/// As [`Switch::apply`], for the switch with this key.
pub(super) fn with_choice(text: &str, scenario: &Scenario, (key, choice): (&str, &str)) -> Option<String> {
    let changed = Version::new(text, scenario).with_choice(key, choice)?;
    if *changed.text == *text {
        return Some(text.to_owned());
    }
    let placed = fault_places::after_switch(scenario, &changed.text, &changed.scenario);
    let result = stated_results::after_edit(text, &placed);
    (result.len() <= crate::language::TEXT_MAX).then_some(result)
}

/// Gives the marks of the switches of a service or outside party its new name.
pub(super) fn with_marks_renamed(text: &str, old: &str, new: &str) -> String {
    let mut text = text.to_owned();
    for kind in SwitchKind::ALL.map(SwitchKind::name) {
        for end in [' ', '.'] {
            text = text.replace(&format!("-- [{kind}:{old}{end}"), &format!("-- [{kind}:{new}{end}"));
        }
    }
    text
}

impl Choice {
    pub(crate) fn kind(&self) -> SwitchKind {
        self.kind
    }

    /// The same in all languages: `off`, `first`, `same-transaction`, `2`, `kafka`.
    pub fn name(&self) -> &str {
        &self.name
    }

    pub fn label(&self, language: Language) -> String {
        match (self.kind, self.product()) {
            (_, Some(product)) => product.title.to_owned(),
            (SwitchKind::Instances, _) => self.name.clone(),
            _ => texts::switch_choice(language, &self.name).to_owned(),
        }
    }

    /// Names the feature of another system that the choice rests on, or the words of the text that a broker product ignores.
    pub fn note(&self, language: Language) -> Option<String> {
        if self.kind == SwitchKind::Key && self.name == ON {
            return Some(texts::switch_needs_key(language, &self.party));
        }
        let product = self.product()?.title;
        Some(match &*self.ignored {
            [] => texts::switch_product_rules(language, &product),
            words => texts::switch_product_ignores(language, &product, &words.join(", ")),
        })
    }

    /// The [`Choice::note`], unless it only says that a product follows its rules.
    pub(crate) fn special_note(&self, language: Language) -> Option<String> {
        let is_usual = self.product().is_some() && self.ignored.is_empty();
        self.note(language).filter(|_| !is_usual)
    }

    fn product(&self) -> Option<&'static product::Product> {
        product::find(&self.name).filter(|_| self.kind == SwitchKind::Broker)
    }
}

fn ignored_words(scenario: &Scenario, broker: &str) -> Vec<&'static str> {
    let mut words = Vec::new();
    for note in scenario.notes.iter().filter(|note| *note.broker == *broker) {
        words.extend(Some(note.clause.text()).filter(|word| !words.contains(word)));
    }
    words
}
