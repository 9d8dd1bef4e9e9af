//! The numbers of a text that can be varied, with their names and their edit.

use super::kind::NumberKind;
use super::places::{NumberPlace, places};
use super::scale::Scale;
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::base::translated::capitalised;
use crate::judge::describe::LeaseWord;
use crate::language::outline::Outline;
use crate::model::program::product::Clause;
use crate::model::program::{Dedupe, Program, Scenario, TriggerKind};
use std::ops::RangeInclusive;

/// Limit of numbers per text, because each is compared with all others.
const NUMBERS_MAX: usize = 200;

/// A number of a text, or one that the text leaves to a default.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Number {
    /// From 1.
    pub line: u32,
    pub kind: NumberKind,
    /// Name of its queue, table, outside party, service or step.
    pub subject: String,
    /// Milliseconds or a count. `None`: there is no limit.
    pub value: Option<i64>,
    /// The lines of its statement.
    lines: RangeInclusive<u32>,
    /// Index among the numbers of the same kind and subject.
    ordinal: usize,
    is_written: bool,
    qualifier: Qualifier,
    scale: Scale,
    pub(super) lease_word: LeaseWord,
}

/// The suffix that distinguishes equal labels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Qualifier {
    None,
    Subject,
    Line,
}

/// Returns the numbers of a valid text, the most relevant first. It runs nothing.
pub fn numbers(text: &str, scenario: &Scenario) -> Vec<Number> {
    let mut numbers = all_numbers(text, scenario);
    numbers.retain(|number| number.kind != NumberKind::Circumstance);
    numbers
}

/// Returns the [`numbers`], and also the times of inputs and the durations of faults.
pub(crate) fn all_numbers(text: &str, scenario: &Scenario) -> Vec<Number> {
    let mut found = places(&Outline::new(text));
    found.retain_mut(|place| take_effect(place, &scenario.program));
    found.sort_shared_by_key(|place| {
        let is_minor = !place.is_written() && place.kind != NumberKind::Lease;
        (is_minor, place.kind, !place.is_written())
    });
    found.truncate(NUMBERS_MAX);
    let lease_word = LeaseWord::of(scenario);
    found
        .iter()
        .map(|place| Number::new(place, &found, lease_word))
        .collect()
}

/// Sets a queue rule to its effective value, which may be the product's default. Returns false if the rule has no effect.
fn take_effect(place: &mut NumberPlace, program: &Program) -> bool {
    let Some(broker) = &place.broker else { return true };
    let mut queues = (0..).zip(&program.queues);
    let found = queues.find(|(_, queue)| {
        *queue.name == *place.subject && *program.brokers[usize::from(queue.broker)].name == **broker
    });
    let Some((index, queue)) = found else { return false };
    let mut triggers = program.services.iter().flat_map(|service| &service.triggers);
    let is_received =
        triggers.any(|trigger| matches!(trigger.kind, TriggerKind::Receive { queue, .. } if queue == index));
    let (clause, value) = match (place.kind, queue.rules.dedupe) {
        (NumberKind::Lease, _) => (Clause::Lease, queue.rules.lease),
        (NumberKind::Attempts, _) => (Clause::Attempts, queue.rules.attempts.map(i64::from)),
        (NumberKind::Expires, _) => (Clause::Expires, queue.rules.expires),
        (_, Some(Dedupe::Within(time))) => (Clause::Dedupe, Some(time)),
        _ => return false,
    };
    place.value = value;
    let product = program.brokers[usize::from(queue.broker)].product;
    place.most = product.and_then(|product| Some(product.limit(clause)?.most));
    let is_supported = product.is_none_or(|product| product.unsupported(clause).is_none());
    let is_open = is_received && !queue.rules.at_most_once && (value.is_some() || clause == Clause::Lease);
    is_supported && (place.is_written() || is_open)
}

impl Number {
    fn new(place: &NumberPlace, all: &[NumberPlace], lease_word: LeaseWord) -> Number {
        let others = || all.iter().filter(|other| !std::ptr::eq(*other, place));
        let alike = || others().filter(|other| other.kind == place.kind);
        let names_subject = matches!(place.kind, NumberKind::Takes | NumberKind::Every | NumberKind::Sleep);
        let qualifier = match alike().any(|other| other.subject == place.subject) {
            true => Qualifier::Line,
            false if alike().next().is_some() && !names_subject => Qualifier::Subject,
            false => Qualifier::None,
        };
        let times = others().filter(|other| !other.kind.is_count());
        let scale = Scale::of(place.kind, place.value, times.filter_map(|other| other.value));
        let max = place.most.map_or(scale.max, |most| most.min(scale.max));
        Number {
            line: place.line,
            kind: place.kind,
            subject: place.subject.clone(),
            value: place.value,
            lines: place.lines.clone(),
            ordinal: place.ordinal,
            is_written: place.is_written(),
            qualifier,
            scale: Scale { max, ..scale },
            lease_word,
        }
    }

    /// `lease:payments`; for a second number of this kind and subject `age:inbox:2`. It does not change with the value.
    pub fn key(&self) -> String {
        let key = format!("{}:{}", self.kind.name(), self.subject);
        match self.ordinal {
            0 => key,
            ordinal => format!("{key}:{}", ordinal + 1),
        }
    }

    /// "Visibility timeout"; with its subject or line if the text has several.
    pub fn label(&self, language: Language) -> String {
        let lease = self.lease_word.text(language);
        let label = capitalised(&texts::bound_label(language, self.kind.name(), &lease, &self.subject));
        match self.qualifier {
            Qualifier::None => label,
            Qualifier::Subject => format!("{label} ({})", self.subject),
            Qualifier::Line => format!("{label} ({})", texts::bound_line(language, &self.line)),
        }
    }

    /// "41 s", "5".
    pub fn shown(&self, value: i64, language: Language) -> String {
        match self.kind.is_count() {
            true => value.to_string(),
            false if value == 0 => "0 s".to_owned(),
            false if value > 60_000 && value < 600_000 && value % 60_000 == 0 => format!("{} min", value / 60_000),
            false => texts::duration(value, language),
        }
    }

    /// The value of the text, or "none".
    pub fn shown_value(&self, language: Language) -> String {
        let none = || texts::bound_no_value(language).to_owned();
        self.value.map_or_else(none, |value| self.shown(value, language))
    }

    /// Returns the text with this value. `text` must be the text that the number was found in; only this number may differ.
    pub fn with_value(&self, text: &str, value: i64) -> String {
        let outline = Outline::new(text);
        let is_own = |place: &NumberPlace| {
            (place.kind, &place.subject, place.ordinal) == (self.kind, &self.subject, self.ordinal)
        };
        let place = places(&outline).into_iter().find(is_own);
        outline.spliced(place.map(|place| place.splice(value)).into_iter().collect())
    }

    /// The values of a slider. A search can find a border beyond them: see [`super::Bound::scale`].
    pub fn scale(&self) -> Scale {
        self.scale
    }

    /// False if the value is a default.
    pub fn is_written(&self) -> bool {
        self.is_written
    }

    /// True for each line of its statement.
    pub fn is_in_line(&self, line: u32) -> bool {
        self.lines.contains(&line)
    }

    /// Values that may repair a design, the nearest first: a little more than each longer duration among `all`, much more, and less.
    pub(crate) fn other_values(&self, all: &[Number]) -> Vec<i64> {
        let (scale, written) = (self.scale, self.value.unwrap_or(0));
        let times = all
            .iter()
            .filter_map(Number::duration)
            .filter(|time| *time >= written && !self.kind.is_count());
        let mut values: Vec<i64> = times.map(|time| scale.above(time + time / 10)).collect();
        values.sort_shared();
        values.dedup();
        values.truncate(3);
        values.extend([scale.max, scale.snapped(written / 4)]);
        let mut distinct = Vec::new();
        for value in values.into_iter().filter(|value| *value != written) {
            distinct.extend(Some(value).filter(|value| !distinct.contains(value)));
        }
        distinct
    }

    /// The value if it is a time above zero.
    pub(super) fn duration(&self) -> Option<i64> {
        self.value.filter(|value| *value > 0 && !self.kind.is_count())
    }
}
