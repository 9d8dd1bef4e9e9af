//! Verdicts, notes and numbers in words.

use super::FindingDetails;
use super::label::{item_name, number_in, number_of, number_of_effects, quoted, shown_condition, the_entry};
use super::{Assessment, Note, OutdatedRow, PromiseCount, Verdict, healthy, sentence};
use super::{repetition, statuses};
use crate::base::limits;
use crate::base::texts::{self, Language};
use crate::base::translated::capitalised;
use crate::base::value::{Duration, Name};
use crate::judge::describe;
use crate::language::nearest;
use crate::model::program::{
    Fault, FaultKind, FindingKind, MissingSite, Program, PromiseKind, Relation, Scenario, StepName, TriggerKind,
};

impl Verdict {
    /// "Lost", "Not hit".
    pub(crate) fn word(self, language: Language) -> &'static str {
        match self {
            Verdict::Broken(kind) => describe::finding_kind(kind, language),
            Verdict::Healthy => texts::verdict_healthy(language),
            Verdict::NotHit => texts::verdict_not_hit(language),
            Verdict::NothingPromised => texts::verdict_nothing_promised(language),
            Verdict::Unknown => texts::verdict_unknown(language),
        }
    }
}

/// "The order was not saved, so the event is not owed."
fn nothing_owed(scenario: &Scenario, language: Language) -> String {
    let of_row = scenario.promises.iter().find_map(|promise| match &promise.kind {
        PromiseKind::Each { cause, effect, .. }
            if cause.filter.is_none() && matches!(cause.relation, Relation::Table { .. }) =>
        {
            Some([cause, effect].map(|set| the_entry(&scenario.program, set.relation, language)))
        }
        _ => None,
    });
    match of_row {
        Some([cause, effect]) => capitalised(&texts::healthy_not_saved(language, &cause, &effect)),
        None => texts::healthy_nothing_owed(language).to_owned(),
    }
}

/// Between the numbers of two promises.
const SEPARATOR: &str = "; ";

impl Assessment {
    /// The verdict in one line: its word, its sentence, and the numbers of a healthy run. `faults` are those of the run.
    pub fn headline(&self, scenario: &Scenario, faults: &[Fault], language: Language) -> String {
        let (word, sentence) = (self.verdict.word(language), self.sentence(scenario, faults, language));
        let numbers = match self.verdict {
            Verdict::Healthy => self.numbers(scenario, language),
            _ => String::new(),
        };
        format!("{word}. {sentence} {numbers}").trim_end().to_owned()
    }

    /// The sentence of the worst finding, of what holds, or of the note that decides the verdict.
    pub fn sentence(&self, scenario: &Scenario, faults: &[Fault], language: Language) -> String {
        match (self.findings.first(), self.verdict) {
            (Some(worst), Verdict::Broken(_)) => sentence(worst, scenario, language),
            (_, Verdict::Healthy) if self.owes_nothing() => nothing_owed(scenario, language),
            (_, Verdict::Healthy) => healthy(scenario, language),
            _ => {
                let deciding = self.notes.iter().find(|note| note.decides(self.verdict));
                deciding.map_or_else(String::new, |note| note.sentence(scenario, faults, language))
            }
        }
    }

    /// The [`numbers`](Self::numbers) of one promise: the broken one, or else the first that counts something.
    pub fn main_numbers(&self, scenario: &Scenario, language: Language) -> String {
        match self.findings.first() {
            Some(worst) => self.count_text(worst.promise, scenario, language),
            None => {
                let all = self.numbers(scenario, language);
                let first = all.split(SEPARATOR).next().unwrap_or_default();
                first.trim_end_matches('.').to_owned()
            }
        }
    }

    /// The [`numbers`](Self::numbers) beside a headline. A wrong value counts nothing, and a promise that holds must not stand for it.
    pub(crate) fn shown_numbers(&self, scenario: &Scenario, language: Language) -> String {
        match self.findings.first() {
            Some(worst) if self.count_text(worst.promise, scenario, language).is_empty() => match &worst.details {
                FindingDetails::Values { found, promised } => texts::breach_value(language, found, promised),
                _ => String::new(),
            },
            _ => self.numbers(scenario, language),
        }
    }

    /// True if nothing has happened that a promise pairs with an effect, as after a rollback.
    fn owes_nothing(&self) -> bool {
        let pairs = || {
            self.counts
                .iter()
                .filter(|count| matches!(count, PromiseCount::Each { .. }))
        };
        let is_empty = |count: &PromiseCount| {
            matches!(
                count,
                PromiseCount::Each {
                    causes: 0,
                    effects: 0,
                    ..
                }
            )
        };
        self.findings.is_empty() && pairs().next().is_some() && pairs().all(is_empty)
    }

    /// "1 order → 1 event." Empty if the promises count nothing.
    pub fn numbers(&self, scenario: &Scenario, language: Language) -> String {
        if self.owes_nothing() {
            let pairs = scenario
                .promises
                .iter()
                .filter(|promise| matches!(promise.kind, PromiseKind::Each { .. }));
            return match pairs.filter_map(shown_condition).next() {
                Some(condition) => texts::count_nothing_due(language, &condition),
                None => texts::count_nothing_owed(language).to_owned(),
            };
        }
        let mut parts: Vec<String> = Vec::new();
        // Those of the broken promise come first.
        let broken = self.findings.first().map(|worst| worst.promise);
        for promise in broken.into_iter().chain(0..self.counts.len()) {
            let text = self.count_text(promise, scenario, language);
            if !text.is_empty() && !parts.contains(&text) && !self.is_counted_by_another(promise, scenario) {
                parts.push(text);
            }
        }
        match parts.is_empty() {
            true => String::new(),
            false => format!("{}.", parts.join(SEPARATOR)),
        }
    }

    fn count_text(&self, promise: usize, scenario: &Scenario, language: Language) -> String {
        let text = self.plain_count_text(promise, scenario, language);
        match self.uses_allowance(promise, &scenario.promises) {
            true => format!("{text} {}", texts::count_allowed(language)),
            false => text,
        }
    }

    /// The counts of a promise. Does not say "in order" if the order is broken, and adds the findings that the counts do not show.
    pub(super) fn plain_count_text(&self, promise: usize, scenario: &Scenario, language: Language) -> String {
        let Some(count) = self.counts.get(promise) else {
            return String::new();
        };
        let program = &scenario.program;
        let Some(written) = scenario.promises.get(promise) else {
            return count.text(program, language);
        };
        let text = match (*count, shown_condition(written)) {
            _ if let Some(text) = statuses::count_text(written, *count, program, language) => text,
            (
                PromiseCount::Left {
                    rows,
                    relation: relation @ Relation::Changes { .. },
                },
                condition,
            ) => {
                let changes = number_in(program, rows, relation, language);
                condition.map_or_else(
                    || changes.clone(),
                    |condition| texts::count_where(language, &changes, &condition),
                )
            }
            (PromiseCount::Left { .. }, Some(condition)) => {
                texts::count_where(language, &count.text(program, language), &condition)
            }
            _ => count.text(program, language),
        };
        let findings = || self.findings.iter().filter(|finding| finding.promise == promise);
        let Some(worst) = findings().next() else {
            return format!("{text}{}", self.excused(promise, scenario, language));
        };
        match *count {
            PromiseCount::InOrder { items, relation } => {
                texts::count_not_in_order(language, &number_of(program, items, relation, language))
            }
            PromiseCount::Each { causes, effects, .. } if worst.kind.shows_in(causes, effects) => text,
            PromiseCount::Each { .. } | PromiseCount::Ends { .. } => {
                let found = FindingKind::ALL.into_iter().filter_map(|kind| {
                    let count = findings().filter(|finding| finding.kind == kind).count();
                    (count > 0).then(|| texts::count_findings(language, &count, Verdict::Broken(kind).slug()))
                });
                format!("{text} ({})", found.collect::<Vec<String>>().join(", "))
            }
            PromiseCount::Left { .. } | PromiseCount::Value => text,
        }
    }
}

impl FindingKind {
    /// True if the difference between causes and effects already shows this kind of finding.
    pub(super) fn shows_in(self, causes: usize, effects: usize) -> bool {
        match self {
            FindingKind::Phantom | FindingKind::Duplicate => effects > causes,
            _ => effects < causes,
        }
    }
}

impl PromiseCount {
    /// "1 order → 1 event"; empty if there is nothing to count.
    pub fn text(&self, program: &Program, language: Language) -> String {
        let number = |count, relation| number_of(program, count, relation, language);
        match *self {
            PromiseCount::Each { causes, cause, .. } => {
                let effects = self.effects_in_words(program, language).join(" → ");
                format!("{} → {effects}", number(causes, cause))
            }
            PromiseCount::Ends {
                causes,
                cause,
                effects,
                effect,
            } => {
                let effects = number_of_effects(program, effects, [cause, effect], language);
                format!("{} → {effects}", number(causes, cause))
            }
            PromiseCount::InOrder { items, relation } => texts::count_in_order(language, &number(items, relation)),
            PromiseCount::Left { rows, relation } => {
                texts::count_left(language, &rows, &describe::relation(program, relation, language))
            }
            PromiseCount::Value => String::new(),
        }
    }
}

impl Note {
    /// True if a run gets this verdict because of this note.
    pub fn decides(&self, verdict: Verdict) -> bool {
        match self {
            Note::NoPromise
            | Note::Unmentioned(Relation::Outside(_))
            | Note::Repeated { .. }
            | Note::AmbiguousMatching { .. }
            | Note::Outdated(_)
            | Note::FailedSelect { .. }
            | Note::NothingToCheck(_) => verdict == Verdict::NothingPromised,
            Note::Stopped
            | Note::StatementStopped { .. }
            | Note::InProgress(_)
            | Note::Repeats(_)
            | Note::BrokenLater { .. } => verdict == Verdict::Unknown,
            Note::NotHit { .. } => verdict == Verdict::NotHit,
            Note::NothingLeftToHit { .. } | Note::Unmentioned(_) | Note::UnusedPromise { .. } => false,
        }
    }

    /// True if a promise about the relation is missing.
    pub fn leaves_open(&self, relation: Relation) -> bool {
        match self {
            Note::Unmentioned(about) | Note::Repeated { party: about, .. } => *about == relation,
            Note::Outdated(row) => row.subject.relation == relation,
            _ => false,
        }
    }

    /// "Nothing is promised about `payment`." `faults` are those of the run.
    pub fn sentence(&self, scenario: &Scenario, faults: &[Fault], language: Language) -> String {
        let program = &scenario.program;
        let fault = |index: &usize| {
            faults
                .get(*index)
                .map_or_else(String::new, |fault| describe::fault(fault, program, language))
        };
        match self {
            Note::NoPromise => texts::note_no_promise(language).to_owned(),
            Note::Stopped => texts::note_stopped(language).to_owned(),
            Note::StatementStopped { line } => {
                texts::note_statement_stopped(language, &texts::grouped(limits::STATEMENT_STEPS, language), line)
            }
            Note::Repeats(repetition) => repetition::sentence(repetition, scenario, language),
            Note::BrokenLater { finding, by } => {
                let until = Duration(repetition::round_time_after(*by));
                let item = item_name(&finding.subject, scenario, language);
                texts::note_broken_later(language, &item, &until, &Verdict::Broken(finding.kind).word(language))
            }
            Note::InProgress(finding) => {
                let item = item_name(&finding.subject, scenario, language);
                match super::later::until_after_timers(scenario) {
                    Some(until) => texts::note_before_timer(language, &item, &Duration(until)),
                    None => texts::note_in_progress(language, &item),
                }
            }
            Note::NotHit { fault: index, missing } => {
                let kind = faults.get(*index).map(Fault::kind);
                let reason = match kind.filter(|_| *missing == MissingSite::NotReached) {
                    Some(FaultKind::DeliverAgain) => texts::deliver_again_needs(language).to_owned(),
                    Some(FaultKind::Reorder) => texts::reorder_needs(language).to_owned(),
                    _ => missing_sentence(missing, program, language),
                };
                texts::note_not_hit(language, &fault(index), &reason)
            }
            Note::NothingLeftToHit { fault: index } => texts::note_nothing_left_to_hit(language, &fault(index)),
            Note::Unmentioned(relation) => texts::note_unmentioned(language, &program.relation_name(*relation)),
            Note::Repeated { party, calls, usual } => {
                texts::note_repeated(language, calls, &program.relation_name(*party), usual)
            }
            Note::AmbiguousMatching { line, table } => {
                texts::note_ambiguous_matching(language, line, &program.relation_name(*table))
            }
            Note::NothingToCheck(relation) => texts::note_nothing_to_check(language, &program.relation_name(*relation)),
            Note::UnusedPromise { line } => texts::note_unused_promise(language, line),
            Note::Outdated(row) => row.sentence(scenario, language),
            Note::FailedSelect { line, failure } => texts::note_failed_select(language, &failure.detail, line),
        }
    }
}

impl OutdatedRow {
    fn sentence(&self, scenario: &Scenario, language: Language) -> String {
        let line = &scenario.promises.get(self.promise).map_or(0, |promise| promise.line);
        let names = &self.subject.uuid_names;
        let key = &names.in_sentence(&quoted(&self.subject.shown_key()), &scenario.program, language);
        let place = &scenario.program.relation_name(self.subject.relation);
        let happened = match self.changed.is_empty() {
            true => texts::note_outdated_deleted(language, key, line, place),
            false => texts::note_outdated_changed(language, &self.changed.join("`, `"), key, line, place),
        };
        format!("{happened} {}", texts::note_outdated_cure(language, place))
    }
}

/// Returns the declared name that was probably meant in a fault line.
pub fn nearest_site(missing: &MissingSite, program: &Program) -> Option<Name> {
    let steps = |name: &StepName| program.services.iter().find(|service| service.name == name.service);
    let (name, known): (&str, Vec<&Name>) = match missing {
        MissingSite::NoService(name) => (name, program.services.iter().map(|service| &service.name).collect()),
        MissingSite::NoStep(step) => (&step.step, steps(step)?.steps.iter().collect()),
        MissingSite::NoParty(name) => (name, program.parties().map(|(_, name)| name).collect()),
        MissingSite::NoInstance(_) | MissingSite::NotReached => return None,
    };
    nearest(name, known.into_iter().map(|name| &**name)).map(Name::from)
}

/// "There is no service `Shopp`, did you mean `Shop`?"
fn missing_sentence(missing: &MissingSite, program: &Program, language: Language) -> String {
    let mut triggers = program.services.iter().flat_map(|service| &service.triggers);
    match (missing, nearest_site(missing, program)) {
        (MissingSite::NoService(name), Some(near)) => texts::missing_service_near(language, name, &near),
        (MissingSite::NoService(name), None) => texts::missing_service(language, name),
        (MissingSite::NoInstance(step), _) => {
            let service = program.services.iter().find(|service| service.name == step.service);
            let count = service.map_or(0, |service| u32::from(service.instances));
            texts::missing_process(language, &count, step, &step.service)
        }
        (MissingSite::NoStep(step), Some(near)) => texts::missing_step_near(language, &step.step, &near, &step.service),
        (MissingSite::NoStep(step), None) => {
            let service = program.services.iter().find(|service| service.name == step.service);
            let steps = service.into_iter().flat_map(|service| &service.steps);
            let steps: Vec<String> = steps.map(|step| format!("`{step}`")).collect();
            texts::missing_step(language, &step.step, &step.service, &steps.join(", "))
        }
        (MissingSite::NoParty(name), Some(near)) => texts::missing_party_near(language, name, &near),
        (MissingSite::NoParty(name), None) => texts::missing_party(language, name),
        (MissingSite::NotReached, _) if triggers.any(|own| matches!(own.kind, TriggerKind::Every(_))) => {
            texts::note_never_there_with_polls(language).to_owned()
        }
        (MissingSite::NotReached, _) => texts::note_never_there(language).to_owned(),
    }
}
