//! Sets a switch in a valid text, so that setting it back gives that text again.

use super::record::Record;
use super::site::{OFF, Site};
use super::sites::sites;
use super::{SwitchKind, record};
use crate::change::edits::reading::editable::Editable;
use crate::language;
use crate::model::program::Scenario;
use std::rc::Rc;

/// A valid text.
#[derive(Clone)]
pub struct Version {
    pub text: Rc<str>,
    pub scenario: Rc<Scenario>,
}

impl Version {
    pub fn new(text: &str, scenario: &Scenario) -> Version {
        Version {
            text: text.into(),
            scenario: Rc::new(scenario.clone()),
        }
    }

    /// `None` if it does not compile. No switch changes initial rows, so these need no check.
    pub fn read(text: &str) -> Option<Version> {
        Some(Version {
            scenario: Rc::new(language::parse_if_valid(text)?),
            text: text.into(),
        })
    }

    /// The valid choices of one of its sites, each with its program.
    pub fn choices(&self, site: &Site<'_>) -> Vec<(String, Version)> {
        let key = site.key();
        let results = |origin: &Version, from: &Site<'_>| -> Vec<(String, Version)> {
            let result = |choice: &String| match choice {
                _ if *choice == site.current => Some(self.clone()),
                _ if *choice == from.current => Some(origin.clone()),
                _ => Version::changed(from, choice),
            };
            let choices = from.choices.iter();
            choices.filter_map(|name| Some((name.clone(), result(name)?))).collect()
        };
        let origin = self.origin(&key);
        let recorded = origin.and_then(|origin| origin.at(&key, |from| Some(results(&origin, from))));
        recorded.unwrap_or_else(|| results(self, site))
    }

    /// The text with this choice. Faults and `expect` are not adapted.
    pub fn with_choice(&self, key: &str, choice: &str) -> Option<Version> {
        if self.current(key)? == choice {
            return Some(self.clone());
        }
        self.set_beneath_partner(key, choice).or_else(|| self.set(key, choice))
    }

    /// An inbox acknowledges a repeated message only if the ack comes last. So lines that one of these switches has set aside must
    /// take part in a change of the other.
    fn set_beneath_partner(&self, key: &str, choice: &str) -> Option<Version> {
        let partner = match key.split_once(':')? {
            ("ack", subject) => Some(format!("inbox:{subject}")).filter(|inbox| self.has(inbox, OFF))?,
            ("inbox", subject) => format!("ack:{subject}"),
            _ => return None,
        };
        let changed = self.origin(&partner)?.set(key, choice)?;
        changed.set(&partner, &self.current(&partner)?)
    }

    fn set(&self, key: &str, choice: &str) -> Option<Version> {
        let origin = self.origin(key).or_else(|| self.without_record(key))?;
        let from = origin.current(key)?;
        if from == choice {
            return Some(origin);
        }
        let changed = origin.at(key, |site| Version::changed(site, choice))?;
        if key.starts_with(SwitchKind::Outbox.name()) {
            let unmarked = record::without_outdated_marks(&origin.text, &changed.text);
            if unmarked != *changed.text {
                return Version::read(&unmarked);
            }
        }
        let back = changed.at(key, |site| site.changed(&from));
        match back.is_some_and(|back| record::has_same_lines(&back, &origin.text)) {
            true => Some(changed),
            false => Version::read(&Record::of(key).written(&origin.text, &changed.text)),
        }
    }

    /// The result of an edit, if it compiles and is recognised as this choice.
    pub fn changed(site: &Site<'_>, choice: &str) -> Option<Version> {
        Version::read(&site.changed(choice)?).filter(|changed| changed.has(&site.key(), choice))
    }

    /// The text before the recorded change of a switch. `None` without a record, or if later edits have outdated it.
    fn origin(&self, key: &str) -> Option<Version> {
        let record = Record::of(key);
        let origin = Version::read(&record.undone(&self.text)?)?;
        let current = self.current(key)?;
        let again = origin.at(key, |site| site.changed(&current))?;
        record.is_intact(&self.text, &again).then_some(origin)
    }

    fn without_record(&self, key: &str) -> Option<Version> {
        match Record::of(key).forgotten(&self.text) {
            Some(text) => Version::read(&text),
            None => Some(self.clone()),
        }
    }

    fn current(&self, key: &str) -> Option<String> {
        self.at(key, |site| Some(site.current.clone()))
    }

    fn has(&self, key: &str, choice: &str) -> bool {
        self.current(key).is_some_and(|current| current == choice)
    }

    /// Calls `ask` with the site of this switch.
    pub fn at<T>(&self, key: &str, ask: impl FnOnce(&Site<'_>) -> Option<T>) -> Option<T> {
        let (name, _) = key.split_once(':')?;
        let kind = SwitchKind::ALL.into_iter().find(|kind| kind.name() == name)?;
        let editable = Editable::new(&self.text, &self.scenario);
        let bodies = editable.bodies();
        let sites = sites(kind, &editable, &bodies);
        let site = sites.iter().find(|site| site.key() == key)?;
        ask(site)
    }
}
