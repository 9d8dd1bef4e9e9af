//! The events that decide a run, and the places where its promises break.

use crate::base::fact::{Change, EventId, INITIAL};
use crate::base::texts::{self, Language};
use crate::engine::simulation::Trace;
use crate::engine::simulation::trace::EventKind;
use crate::judge::journey::{Entry, ItemId, Journeys};
use crate::judge::verdict::{Assessment, Finding, FindingDetails, PromiseCount, Subject, status_of};
use crate::judge::why::{Explainer, Explanation};
use crate::model::program::{FindingKind, PromiseScope, Relation, Scenario};

/// Findings whose breaches are marked, the worst.
const FINDINGS_MAX: usize = 24;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Decisive {
    /// The decisive event of the explanation: the cause of the worst finding, or the step that saves a healthy run.
    pub cause: Option<EventId>,
    /// The event that breaks the promise, such as a second effect. None if nothing breaks, or only the end of the run shows it.
    pub breach: Option<EventId>,
    /// The event after which the run is shown when it opens; none for its end. All effects that the result counts have happened by then.
    pub opening: Option<EventId>,
    /// All events of the explanation.
    pub events: Vec<EventId>,
}

impl Decisive {
    pub fn of(scenario: &Scenario, trace: &Trace, assessment: &Assessment) -> Decisive {
        let why = Decisive::explanation(&Explainer::new(scenario, trace), assessment);
        Decisive::explained(trace, assessment, why.as_ref())
    }

    /// The explanation of the worst finding, or of a healthy run; `None` for other verdicts.
    pub fn explanation(explainer: &Explainer<'_>, assessment: &Assessment) -> Option<Explanation> {
        match assessment.findings.first() {
            Some(finding) => Some(explainer.why(finding)),
            None => assessment.verdict.is_healthy().then(|| explainer.why_healthy()),
        }
    }

    /// As [`Decisive::of`], for a caller that has the [explanation](Decisive::explanation) already.
    pub fn explained(trace: &Trace, assessment: &Assessment, why: Option<&Explanation>) -> Decisive {
        let worst = assessment.findings.first();
        let events = why.map(|why| why.events.clone()).unwrap_or_default();
        let breach = worst.and_then(|finding| breaking(finding).first()?.made);
        let cause = events.first().copied();
        let mut decisive = Decisive {
            cause,
            breach,
            opening: None,
            events,
        };
        decisive.opening = decisive.opening_among(trace, assessment, &|_| true);
        decisive
    }

    /// As [`Decisive::opening`], for an excerpt that `shows` only some events.
    pub(crate) fn opening_among(
        &self,
        trace: &Trace,
        assessment: &Assessment,
        shows: &dyn Fn(EventId) -> bool,
    ) -> Option<EventId> {
        // Only the end of the run shows that something is missing.
        if assessment
            .findings
            .iter()
            .any(|finding| finding.kind == FindingKind::Lost)
        {
            return None;
        }
        let mut opening = match assessment.findings.is_empty() {
            // A fault that did no harm says less than the end of the run.
            true => self
                .cause
                .filter(|event| !is_fault(&trace.events[*event as usize].kind))?,
            false => self.breach?,
        };

        for events in counted_events(trace, assessment).filter(|events| !events.is_empty()) {
            // If only other items have such effects, the end of the run has their number.
            opening = opening.max(events.into_iter().filter(|event| shows(*event)).max()?);
        }
        // A step after the harm says nothing about it. The sentence at the end of the run does.
        let is_breaking = |worst: &Finding| breaking(worst).iter().any(|effect| effect.made == Some(opening));
        assessment.findings.first().is_none_or(is_breaking).then_some(opening)
    }

    /// True if every entry that the result counts is there after this many events.
    pub(crate) fn has_counted_all(trace: &Trace, assessment: &Assessment, happened: u32) -> bool {
        counted_events(trace, assessment)
            .flatten()
            .all(|event| event < happened)
    }
}

/// For each relation that a result counts, the events that have made its entries.
fn counted_events<'a>(trace: &'a Trace, assessment: &'a Assessment) -> impl Iterator<Item = Vec<EventId>> + 'a {
    let relations = assessment.counts.iter().flat_map(counted_relations);
    relations.map(|(relation, counts_updates)| {
        let counts = |change| match change {
            Change::Insert => true,
            Change::Update => counts_updates,
            Change::Delete => matches!(relation, Relation::Changes { .. }),
        };
        let facts = trace.last.facts(relation).iter();
        let counted = facts.filter(|fact| fact.stamp != INITIAL && counts(fact.change));
        counted.map(|fact| fact.stamp.event).collect()
    })
}

fn is_fault(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::Crash { .. } | EventKind::Pause { .. } | EventKind::Restart | EventKind::Down { .. }
    )
}

/// Returns the relations whose entries a result counts, each with whether an update can be such an entry.
fn counted_relations(count: &PromiseCount) -> Vec<(Relation, bool)> {
    match *count {
        PromiseCount::Each { cause, effect, .. } => vec![(cause, false), (effect, true)],
        PromiseCount::Ends { cause, effect, .. } => vec![(cause, true), (effect, true)],
        PromiseCount::InOrder { relation, .. } => vec![(relation, true)],
        PromiseCount::Left { .. } | PromiseCount::Value => Vec::new(),
    }
}

/// A place where a broken promise shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Breach {
    pub kind: BreachKind,
    pub finding: FindingKind,
    /// A table, a queue or an outside party.
    pub relation: Relation,
    /// None if it is missing, or if the whole relation is wrong.
    pub entry: Option<Entry>,
    /// The event that breaks the promise; none for the end of the run.
    pub event: Option<EventId>,
    pub items: Vec<ItemId>,
    /// Name of the entry; of a missing one, the key of its cause. Empty for a whole relation.
    pub label: String,
    /// "never came", "a second time".
    pub words: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BreachKind {
    /// An effect that is not there at the end.
    Missing,
    /// An effect too many, too early or too late.
    Wrong,
    /// A row or message that is still there at the end, or a row that lacks a promised change.
    Left,
    /// The value or size of a whole relation at the end.
    Total,
}

/// Returns the breaches of the worst findings, the worst first. Every finding has at least one.
pub fn breaches(
    scenario: &Scenario,
    trace: &Trace,
    assessment: &Assessment,
    journeys: &Journeys,
    language: Language,
) -> Vec<Breach> {
    let mut all = Vec::new();
    for finding in assessment.findings.iter().take(FINDINGS_MAX) {
        let at = |kind, subject: &Subject| {
            let entry = journeys.entry_of(subject, trace);
            let entry = if kind == BreachKind::Left {
                entry.map(|entry| left(entry, finding, journeys))
            } else {
                entry
            };
            let items = entry
                .map_or(&[][..], |entry| journeys.of_entry_at(entry, subject.made))
                .to_vec();
            let relation = entry.map_or(subject.relation.source(), |entry| entry.relation);
            let known = entry
                .map(|entry| journeys.label(entry).to_owned())
                .filter(|label| !label.is_empty());
            let label = known.or_else(|| Some(journeys.label_of_row(relation, subject.row.as_ref()?, &items)));
            Breach {
                kind,
                finding: finding.kind,
                relation,
                entry,
                event: subject.made.filter(|_| kind == BreachKind::Wrong),
                items,
                label: label.unwrap_or_default(),
                words: status_words(finding, subject, scenario, language)
                    .unwrap_or_else(|| words(finding, kind, language)),
            }
        };
        let wrong = breaking(finding);
        match (&finding.details, scenario.promises[finding.promise].scope()) {
            _ if !wrong.is_empty() => all.extend(
                wrong
                    .into_iter()
                    .take(FINDINGS_MAX)
                    .map(|effect| at(BreachKind::Wrong, effect)),
            ),
            (FindingDetails::Pairing { held, .. }, PromiseScope::Pairs { effect, .. }) => {
                all.extend(held.iter().map(|held| at(BreachKind::Left, &held.subject)));
                all.push(missing(
                    at(BreachKind::Missing, &finding.subject),
                    effect.relation,
                    trace,
                    journeys,
                    language,
                ));
            }
            (FindingDetails::Disagreement { effect: None, .. }, PromiseScope::Ends { effect, .. }) => {
                let of_cause = at(BreachKind::Missing, &finding.subject);
                all.push(missing(of_cause, effect.relation, trace, journeys, language));
            }
            (FindingDetails::Disagreement { .. }, _) => all.push(at(BreachKind::Left, &finding.subject)),
            (FindingDetails::Left(left), _) => all.push(at(BreachKind::Left, &left.subject)),
            _ => all.push(at(BreachKind::Total, &finding.subject)),
        }
    }
    // Two promises about one row get one mark.
    let mut marks: Vec<Breach> = Vec::new();
    for breach in all {
        let is_same = |mark: &Breach| {
            (mark.kind, mark.relation, mark.entry, &mark.label)
                == (breach.kind, breach.relation, breach.entry, &breach.label)
        };
        if breach.kind == BreachKind::Total || !marks.iter().any(is_same) {
            marks.push(breach);
        }
    }
    marks
}

/// Returns the place of each lost effect that is beyond the findings of [`breaches`].
pub(crate) fn further_losses(scenario: &Scenario, assessment: &Assessment) -> Vec<Relation> {
    let place = |finding: &Finding| match (finding.kind, scenario.promises[finding.promise].scope()) {
        (FindingKind::Lost, PromiseScope::Pairs { effect, .. }) => Some(effect.relation.source()),
        _ => None,
    };
    assessment
        .findings
        .iter()
        .skip(FINDINGS_MAX)
        .filter_map(place)
        .collect()
}

/// Moves the breach of a cause to the place of its effect. If the item has a row there, only a change of that row is missing.
fn missing(of_cause: Breach, effect: Relation, trace: &Trace, journeys: &Journeys, language: Language) -> Breach {
    let relation = effect.source();
    let left_row = match relation {
        Relation::Table { database, table } if !of_cause.items.is_empty() => {
            let rows = trace.last.database(database).rows(table);
            rows.map(|(identity, _)| Entry { relation, identity })
                .find(|row| journeys.of_entry(*row) == of_cause.items)
        }
        _ => None,
    };
    let is_change = left_row.is_some() || matches!(effect, Relation::Changes { .. });
    Breach {
        kind: if left_row.is_some() {
            BreachKind::Left
        } else {
            BreachKind::Missing
        },
        relation,
        entry: left_row,
        label: left_row.map_or(of_cause.label, |row| journeys.label(row).to_owned()),
        words: if is_change {
            texts::breach_change_missing(language).to_owned()
        } else {
            of_cause.words
        },
        ..of_cause
    }
}

/// Returns the entry that is left at the end: of equal messages the one that the finding names, in the queue that has it now.
fn left(entry: Entry, finding: &Finding, journeys: &Journeys) -> Entry {
    let mut named = finding
        .messages
        .iter()
        .rev()
        .map(|(queue, number)| Entry::message(*queue, *number as u32));
    journeys.last_place(
        named
            .find(|message| message.relation == entry.relation)
            .unwrap_or(entry),
    )
}

/// Returns the effects that break a promise by happening.
fn breaking(finding: &Finding) -> Vec<&Subject> {
    match (&finding.details, finding.kind) {
        (FindingDetails::Pairing { effects, .. }, FindingKind::Duplicate) => effects.iter().skip(1).collect(),
        (FindingDetails::Pairing { effects, .. }, FindingKind::Phantom) => effects.iter().collect(),
        (FindingDetails::Sequence { late, .. }, _) => vec![late],
        _ => Vec::new(),
    }
}

/// "stays packed", for a row whose status breaks a promise.
fn status_words(finding: &Finding, row: &Subject, scenario: &Scenario, language: Language) -> Option<String> {
    let (program, promise) = (&scenario.program, &scenario.promises[finding.promise]);
    let is_about_status = match finding.details {
        FindingDetails::Disagreement {
            cause: Some(_),
            effect: Some(_),
            ..
        } => promise.shared_status(program).is_some(),
        _ => finding.kind == FindingKind::Stuck && promise.final_statuses(program).is_some(),
    };
    Some(texts::breach_stays(
        language,
        status_of(row, program).filter(|_| is_about_status)?,
    ))
}

fn words(finding: &Finding, kind: BreachKind, language: Language) -> String {
    let words = match (&finding.details, finding.kind) {
        _ if kind == BreachKind::Missing => texts::breach_missing(language),
        (FindingDetails::Values { found, promised }, _) => return texts::breach_value(language, found, promised),
        (FindingDetails::Disagreement { cause: None, .. }, _) => texts::breach_phantom(language),
        (FindingDetails::Disagreement { .. }, _) => texts::breach_differs(language),
        (FindingDetails::Size { found, allowed }, _) => return texts::breach_size(language, allowed, found),
        (FindingDetails::Pairing { effects, .. }, FindingKind::Duplicate) if effects.len() > 2 => {
            texts::breach_again(language)
        }
        (_, FindingKind::Duplicate) => texts::breach_second(language),
        (FindingDetails::Pairing { cause: Some(_), .. }, FindingKind::Phantom) => texts::breach_early(language),
        (_, FindingKind::Phantom) => texts::breach_phantom(language),
        (_, FindingKind::OutOfOrder) => texts::breach_overtaken(language),
        (_, FindingKind::DeadLettered) => texts::breach_dead(language),
        (_, FindingKind::Blocked) => texts::breach_blocked(language),
        _ => texts::breach_stuck(language),
    };
    words.to_owned()
}
