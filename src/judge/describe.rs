//! Names and sentences for what a run consists of: places of a fault, verdicts, events.
//!
//! Must not depend on `verdict`: findings have sentences of their own.

mod event;
pub(crate) mod event_table;
mod fault;
mod mailers;
mod places;
mod products;
mod skipped_parts;
mod steps;

pub use event::{error, event, event_in, key_or_first_value, message_key, message_name};
pub(crate) use fault::fault_as_condition;
pub(crate) use fault::fault_by_name;
pub use fault::{fault, fault_filter, fault_kind, marker, missing_fault, missing_site, short_place};
pub(crate) use mailers::{Mailers, is_mailer, reaches_people};
pub(crate) use places::{named_party, party, relation, with_capitals};
pub(crate) use products::LeaseWord;
pub(crate) use products::chosen_length;
pub use products::default_names;
pub(crate) use products::setting_notes;
pub use products::{assumed_settings, broker_label, evidence, ignored_checks, note, product_remarks};
pub(crate) use skipped_parts::skipped_parts;
pub use steps::{StepWords, beside_noun};

use crate::base::texts::{self, Language};
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::{FindingKind, Point, Program, Side};

/// The name of a broken promise: "Lost".
pub fn finding_kind(kind: FindingKind, language: Language) -> &'static str {
    match kind {
        FindingKind::Phantom => texts::verdict_phantom(language),
        FindingKind::Lost => texts::verdict_lost(language),
        FindingKind::Duplicate => texts::verdict_duplicate(language),
        FindingKind::WrongValue => texts::verdict_wrong_value(language),
        FindingKind::OutOfOrder => texts::verdict_out_of_order(language),
        FindingKind::Stuck => texts::verdict_stuck(language),
        FindingKind::Blocked => texts::verdict_blocked(language),
        FindingKind::DeadLettered => texts::verdict_dead_lettered(language),
        FindingKind::Growth => texts::verdict_growth(language),
    }
}

/// "after the publish to events", "nach dem Senden an events".
pub fn place(point: &Point, language: Language) -> String {
    place_with(point, StepWords::of(&point.step.step), language)
}

/// As [`place`], but never takes a label for the name of a table.
pub(crate) fn place_in(program: &Program, point: &Point, language: Language) -> String {
    place_with(point, StepWords::of_name(program, &point.step), language)
}

/// The place in a trace, which in English has the name of the step: "after publish-events".
fn traced_place(program: &Program, point: &Point, language: Language) -> String {
    match texts::fault_step_style(language) {
        "words" => place_in(program, point, language),
        _ => beside(
            point.side,
            &step(&point.step.step, point.step.visit, language),
            language,
        ),
    }
}

fn place_with(point: &Point, words: StepWords<'_>, language: Language) -> String {
    beside_noun(
        point.side,
        &step(&words.noun(language), point.step.visit, language),
        language,
    )
}

/// The error of a request in a few words: "no connection".
pub(crate) fn failure(failure: &Failure, language: Language) -> String {
    match failure.class {
        // The generic class says nothing.
        ErrorClass::Error if !failure.detail.is_empty() => failure.detail.to_string(),
        ErrorClass::Unreachable => texts::failure_unreachable(language).to_owned(),
        ErrorClass::Timeout => texts::refusal_no_answer(language).to_owned(),
        class => error(class, language).to_owned(),
    }
}

pub fn beside(side: Side, step: &str, language: Language) -> String {
    match side {
        Side::Before => texts::place_before(language, &step),
        Side::During => texts::place_during(language, &step),
        Side::After => texts::place_after(language, &step),
    }
}

/// `commit`, from its second execution on `commit (2nd time)`. That need not be a retry: it can be for another item.
pub fn step(name: &str, visit: u32, language: Language) -> String {
    match visit {
        1 => name.to_owned(),
        n => texts::step_again(language, &n, &name),
    }
}
