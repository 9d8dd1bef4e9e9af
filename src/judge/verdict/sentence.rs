//! A finding in one or two sentences: the custom sentence of the scenario for this kind of finding, or else general ones.

use super::label::{item_name, quoted, shown_condition};
use super::promise_rows::PromiseRows;
use super::signature::{columns_of, counts_unlike_entries, first_late, is_final_result, is_narrow, sequence};
use super::statuses;
use super::{Finding, FindingDetails, Leftover, Subject, Verdict};
use crate::base::short_names::with_short_uuids;
use crate::base::texts::{self, Language};
use crate::base::value::{Name, Row, Value};
use crate::judge::describe;
use crate::judge::describe::Mailers;
use crate::model::expression::{Expr, evaluate};
use crate::model::program::conditions::{asks_for, compares_time};
use crate::model::program::{FindingKind, Program, Promise, PromiseKind, Relation, Scenario, SentencePart, Service};

/// A finding without its kind: "Order 1001 is saved and paid; nothing will ever be shipped."
pub fn sentence(finding: &Finding, scenario: &Scenario, language: Language) -> String {
    let promise = scenario.promises.get(finding.promise);
    let written = promise.and_then(|promise| own_sentence(promise, Some(finding.kind), language, rows(finding)));
    let written = written.or_else(|| statuses::sentence(finding, scenario, language));
    let sentence = written.unwrap_or_else(|| {
        let writer = SentenceWriter {
            scenario,
            program: &scenario.program,
            promise: promise.map(|promise| &promise.kind),
            language,
        };
        describe::with_capitals(&writer.finding(finding))
    });
    let names = finding.uuid_names();
    with_short_uuids(&names.in_sentence(&sentence, &scenario.program, language))
}

/// The sentence of a run as it stands beside a failure of its design, where it must not say that all promises hold.
pub fn beside_failure(sentence: &str, language: Language) -> String {
    sentence.replace(texts::healthy(language), texts::run_does_no_harm(language))
}

/// The verdict in one line: the kind and the sentence of the worst finding, or that all promises hold.
pub fn headline(findings: &[Finding], scenario: &Scenario, language: Language) -> String {
    let verdict = findings
        .first()
        .map_or(Verdict::Healthy, |worst| Verdict::Broken(worst.kind))
        .word(language);
    let sentence = match findings.first() {
        Some(worst) => sentence(worst, scenario, language),
        None => healthy(scenario, language),
    };
    format!("{verdict}. {sentence}")
}

/// The sentence for a run without findings: the first that a promise has for it.
pub fn healthy(scenario: &Scenario, language: Language) -> String {
    let mut promises = scenario.promises.iter();
    let written = promises.find_map(|promise| own_sentence(promise, None, language, PromiseRows::default()));
    written.unwrap_or_else(|| texts::healthy(language).to_owned())
}

/// In English if the scenario has no sentence in this language.
fn own_sentence(
    promise: &Promise,
    kind: Option<FindingKind>,
    language: Language,
    rows: PromiseRows<'_>,
) -> Option<String> {
    let written_in = |language: Language| {
        let mut sentences = promise.sentences.iter();
        sentences.find(|sentence| sentence.kind == kind && &*sentence.language == language.code())
    };
    let sentence = written_in(language).or_else(|| written_in(Language::En))?;
    let parts = sentence.parts.iter().map(|part| match part {
        SentencePart::Text(text) => text.to_string(),
        SentencePart::Value(expr) => evaluate(expr, &rows).unwrap_or(Value::Null).to_string(),
    });
    Some(parts.collect())
}

/// The rows that a sentence can name: the cause, the first effect, and the subject or leftover as the row of the set.
fn rows(finding: &Finding) -> PromiseRows<'_> {
    let mut rows = PromiseRows {
        own: finding.subject.row.as_ref(),
        ..PromiseRows::default()
    };
    if let FindingDetails::Pairing {
        cause, effects, held, ..
    } = &finding.details
    {
        rows.cause = row(cause.as_ref());
        rows.effect = row(effects.first());
        if let Some(held) = held {
            rows.own = row(Some(&held.subject));
        }
    }
    if let FindingDetails::Disagreement { cause, effect, .. } = &finding.details {
        (rows.cause, rows.effect) = (row(cause.as_ref()), row(effect.as_ref()));
    }
    rows
}

fn row(subject: Option<&Subject>) -> Option<&Row> {
    subject?.row.as_ref()
}

/// Writes the general sentences.
struct SentenceWriter<'a> {
    scenario: &'a Scenario,
    program: &'a Program,
    promise: Option<&'a PromiseKind>,
    language: Language,
}

impl SentenceWriter<'_> {
    fn finding(&self, finding: &Finding) -> String {
        let language = self.language;
        let (about, place) = (
            &self.subject(&finding.subject),
            &self.relation(finding.subject.relation),
        );
        match &finding.details {
            FindingDetails::Pairing {
                cause, effects, held, ..
            } => match (finding.kind, held) {
                (FindingKind::Phantom, _) => self.phantom(&finding.subject, about, place, cause.as_ref()),
                (FindingKind::Duplicate, _) => {
                    self.duplicate(&item_name(&finding.subject, self.scenario, language), effects)
                }
                (kind, Some(held)) => {
                    let (cause, place) = (self.cause(finding), self.relation(held.subject.relation));
                    match kind {
                        FindingKind::DeadLettered => texts::held_dead(language, &cause, &place),
                        FindingKind::Blocked => texts::held_blocked(language, &cause, &place),
                        _ if self.may_become_due(held) => texts::held_idle(language, &cause, &place),
                        _ => texts::held_stuck(language, &cause, &place),
                    }
                }
                (_, None) => self.no_effect(&self.cause(finding)),
            },
            FindingDetails::Left(held) if is_final_result(finding, self.promise, self.program) => {
                match held.subject.relation {
                    Relation::Outside(_) => texts::left_call(language, &quoted(&held.subject.shown_key()), place),
                    _ if let Some(cells) = self.forbidden_cells(&held.subject) => texts::left_state(
                        language,
                        &item_name(&held.subject, self.scenario, language),
                        &cells,
                        place,
                    ),
                    _ => texts::left_result(language, about, place),
                }
            }
            FindingDetails::Left(held) => self.left(finding.kind, held),
            FindingDetails::Sequence { per, items, late, .. } => {
                let item = match per {
                    Some(_) => format!("{about}: {}", quoted(&late.shown_key())),
                    None => about.clone(),
                };
                let item = item + &self.position(late, items);
                texts::out_of_order(language, &item, &self.relation(late.relation), &sequence(items))
            }
            FindingDetails::Values { found, promised } => {
                texts::wrong_value(language, &quoted(found), place, &quoted(promised))
            }
            FindingDetails::Size { found, allowed } => match self.promise {
                _ if matches!(finding.subject.relation, Relation::Changes { .. }) => {
                    texts::growth_changes(language, allowed, found, place)
                }
                _ if let Some(condition) = self.scenario.promises.get(finding.promise).and_then(shown_condition) => {
                    texts::growth_matching(language, allowed, &condition, found, place)
                }
                _ => texts::growth(language, allowed, found, place),
            },
            FindingDetails::Disagreement {
                cause,
                effect,
                compared,
            } => self.disagreement(cause.as_ref(), effect.as_ref(), compared),
        }
    }

    /// " (seq 2)": the place of a late item in the promised order, unless its key says it.
    fn position(&self, late: &Subject, items: &[Value]) -> String {
        let position = first_late(items).map(|late| &items[late]);
        match (position.filter(|position| **position != late.shown_key()), self.promise) {
            (
                Some(position),
                Some(PromiseKind::InOrder {
                    of: Expr::Field(_, column),
                    ..
                }),
            ) => format!(" ({column} {position})"),
            // The labels of an enum do not tell which one is late.
            (
                _,
                Some(PromiseKind::InOrder {
                    of: Expr::EnumPosition(..),
                    ..
                }),
            ) => String::new(),
            (Some(position), _) => format!(" ({position})"),
            (None, _) => String::new(),
        }
    }

    fn disagreement(&self, cause: Option<&Subject>, effect: Option<&Subject>, compared: &[Vec<Name>; 2]) -> String {
        let Some(PromiseKind::Agree {
            effect: copy,
            cause: source,
            ..
        }) = self.promise
        else {
            return String::new(); // only such promises compare
        };
        let has_condition = if effect.is_some() { source } else { copy }.filter.is_some();
        let (language, copy, source) = (
            self.language,
            &self.relation(copy.relation),
            &self.relation(source.relation),
        );
        let key = |row: &Subject| quoted(&row.shown_key());
        let shown = |row: &Subject, columns: &[Name]| match columns {
            [] => key(row),
            _ => texts::disagree_row(language, &columns_of(row, columns), &key(row)),
        };
        let missing = |row: &Subject, other: &String, place: &String| match row.relation {
            _ if has_condition => texts::disagree_missing_match(language, &key(row), other, place),
            Relation::Queue(_) => texts::disagree_missing_sent(language, &key(row), other, place),
            _ => texts::disagree_missing(language, &key(row), other, place),
        };
        match (effect, cause) {
            (Some(effect), Some(cause)) => texts::disagree_values(
                language,
                copy,
                &shown(effect, &compared[0]),
                &shown(cause, &compared[1]),
                source,
            ),
            (Some(effect), None) => missing(effect, source, copy),
            (None, Some(cause)) => missing(cause, copy, source),
            (None, None) => String::new(), // a finding has one of them
        }
    }

    fn phantom(&self, effect: &Subject, about: &str, place: &str, late_cause: Option<&Subject>) -> String {
        let is_call = matches!(self.promise, Some(PromiseKind::Each { effect, .. }) if matches!(effect.relation, Relation::Outside(_)));
        match (late_cause, self.promise) {
            (Some(cause), _) => {
                let (cause, origin) = (
                    item_name(cause, self.scenario, self.language),
                    self.relation(cause.relation),
                );
                let has_condition = matches!(self.promise, Some(PromiseKind::Each { cause, .. })
                    if cause.filter.is_some() && matches!(cause.relation, Relation::Table { .. }));
                match is_call {
                    true if has_condition => {
                        texts::phantom_call_before_condition(self.language, &cause, &origin, &place)
                    }
                    false if has_condition => {
                        texts::phantom_before_condition(self.language, &about, &cause, &origin, &place)
                    }
                    true => texts::phantom_call_early(self.language, &cause, &origin, &place),
                    false => texts::phantom_early(self.language, &about, &cause, &origin, &place),
                }
            }
            (None, Some(PromiseKind::Each { cause, matching, .. })) if is_narrow(cause, matching) => {
                let (key, origin) = (quoted(&effect.shown_key()), self.relation(cause.relation));
                match is_call {
                    true => texts::phantom_call_unmet(self.language, &key, &origin, &place),
                    false => texts::phantom_unmet(self.language, &about, &origin, &place),
                }
            }
            (None, Some(PromiseKind::Each { cause, .. })) if is_call => texts::phantom_call(
                self.language,
                &quoted(&effect.shown_key()),
                &self.relation(cause.relation),
                &place,
            ),
            (None, Some(PromiseKind::Each { cause, .. })) => {
                texts::phantom_without_cause(self.language, &about, &self.relation(cause.relation), &place)
            }
            (None, _) => String::new(), // only such promises speak of causes
        }
    }

    /// "status = 'cancelled'": the values that the condition of a `promise no` reads, except the key.
    fn forbidden_cells(&self, subject: &Subject) -> Option<String> {
        let PromiseKind::No(set) = self.promise? else {
            return None;
        };
        let row = subject.row.as_ref()?;
        let key = row.fields().find(|(_, value)| **value == subject.key);
        let cells = row.fields().filter(|cell| set.reads(cell.0) && Some(*cell) != key);
        let cells = Vec::from_iter(cells.map(|(name, value)| format!("{name} = {}", quoted(value))));
        (!cells.is_empty()).then(|| cells.join(", "))
    }

    fn duplicate(&self, about: &str, effects: &[Subject]) -> String {
        let Some(first) = effects.first() else {
            return String::new();
        };
        let (language, count, place) = (self.language, &effects.len(), &self.relation(first.relation));
        let are_unlike = self
            .promise
            .is_some_and(|promise| counts_unlike_entries(promise, effects));
        match first.relation {
            _ if are_unlike => texts::duplicate_matches(language, &about, count, place),
            Relation::Queue(_) | Relation::Dead(_) => texts::duplicate_messages(language, &about, count, place),
            _ if let Some(form) = Mailers::of(self.scenario).form(first.relation) => {
                texts::duplicate_mails(language, &about, count, form, place)
            }
            Relation::Outside(_) => texts::duplicate_calls(language, &about, count, place),
            Relation::Changes { .. } => texts::duplicate_changes(language, &about, count, place),
            Relation::Table { .. } => texts::duplicate_rows(language, &about, count, place),
        }
    }

    /// A leftover that a promise forbids.
    fn left(&self, kind: FindingKind, held: &Leftover) -> String {
        let (about, place) = (&self.subject(&held.subject), &self.relation(held.subject.relation));
        match kind {
            _ if matches!(held.subject.relation, Relation::Changes { .. }) => {
                texts::left_change(self.language, about, place)
            }
            FindingKind::DeadLettered => texts::left_dead(self.language, about, place),
            FindingKind::Blocked => texts::left_blocked(self.language, about, place),
            // Such a row can be finished work, whatever a poller asks for.
            _ if matches!(held.subject.relation, Relation::Table { .. })
                && !self.is_asked_for(&held.subject)
                && let Some(cells) = self.forbidden_cells(&held.subject) =>
            {
                texts::left_state(
                    self.language,
                    &item_name(&held.subject, self.scenario, self.language),
                    &cells,
                    place,
                )
            }
            _ if self.may_become_due(held) => texts::left_idle(self.language, about, place),
            _ => texts::left_stuck(self.language, about, place),
        }
    }

    /// False for a row with a state such as 'done', which the promise reads and no statement asks for.
    fn is_asked_for(&self, subject: &Subject) -> bool {
        let Some((PromiseKind::No(set), row)) = self.promise.zip(subject.row.as_ref()) else {
            return true;
        };
        let mut states = row
            .fields()
            .filter(|(name, value)| set.reads(name) && matches!(value, Value::Text(_)));
        states.all(|(_, state)| {
            let requests = self.program.services.iter().flat_map(Service::requests);
            requests
                .filter_map(|(.., request)| request.sql())
                .any(|(_, own)| asks_for(own, subject.relation, state))
        })
    }

    /// True if a statement compares the rows of this table with the clock, so that it may take the row after the end of the run.
    fn may_become_due(&self, held: &Leftover) -> bool {
        let mut requests = self.program.services.iter().flat_map(Service::requests);
        requests.any(|(.., request)| {
            request
                .sql()
                .is_some_and(|(_, own)| compares_time(own, held.subject.relation))
        })
    }

    /// "Order 1001 is saved", without a full stop.
    fn cause(&self, finding: &Finding) -> String {
        let cause = &finding.subject;
        let is_gone = matches!(finding.details, FindingDetails::Pairing { cause_left: false, .. });
        let (about, place) = (&self.subject(cause), &self.relation(cause.relation));
        let change = cause.row.as_ref().and_then(|row| row.get("change"));
        let is_deletion = matches!(change, Some(Value::Text(own)) if &**own == "delete");
        match cause.relation {
            Relation::Queue(_) | Relation::Dead(_) => texts::cause_accepted(self.language, about),
            Relation::Outside(_) => texts::cause_happened(self.language, &cause.shown_key(), place),
            Relation::Table { .. } if is_gone => texts::cause_gone(self.language, about),
            Relation::Changes { .. } if is_deletion => texts::cause_deleted(self.language, about),
            Relation::Table { .. } | Relation::Changes { .. } => texts::cause_committed(self.language, about),
        }
    }

    /// "Order 1001 is saved, but its message never reaches the queue “events”."
    fn no_effect(&self, cause: &str) -> String {
        let Some(PromiseKind::Each { effect, matching, .. }) = self.promise else {
            return String::new(); // only such promises speak of effects
        };
        let place = &self.relation(effect.relation);
        match effect.relation {
            Relation::Changes { .. } => texts::lost_change(self.language, &cause, place),
            _ if is_narrow(effect, matching) => texts::lost_match(self.language, &cause, place),
            Relation::Queue(_) | Relation::Dead(_) => texts::lost_message(self.language, &cause, place),
            _ if let Some(form) = Mailers::of(self.scenario).form(effect.relation) => {
                texts::lost_mail(self.language, &cause, form, place)
            }
            Relation::Outside(_) => texts::lost_call(self.language, &cause, place),
            Relation::Table { .. } => texts::lost_row(self.language, &cause, place),
        }
    }

    /// A subject at the beginning of a sentence.
    fn subject(&self, subject: &Subject) -> String {
        let name = item_name(subject, self.scenario, self.language);
        let mut letters = name.chars();
        let first = letters.next().into_iter().flat_map(char::to_uppercase);
        first.chain(letters.clone()).collect()
    }

    fn relation(&self, relation: Relation) -> String {
        describe::relation(self.program, relation, self.language)
    }
}
