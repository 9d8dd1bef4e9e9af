//! The number of points that break a promise, in words.

use super::label::the_entry;
use super::{Finding, FindingDetails, subject_name};
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::model::program::{FindingKind, Program, Scenario};

/// Returns "1 loses order 1001" for each kind, worst first. `worst` has the worst finding of each point that breaks a promise.
pub fn broken_points(worst: &[&Finding], program: &Program, language: Language) -> Vec<String> {
    let broken = FindingKind::ALL.into_iter().filter_map(|kind| {
        let of_kind = worst.iter().filter(|finding| finding.kind == kind);
        let mut subjects: Vec<String> = of_kind.map(|finding| affected(finding, program, language)).collect();
        let number = subjects.len();
        subjects.sort_shared();
        subjects.dedup();
        let subject = if subjects.len() == 1 { subjects.pop() } else { None };
        (number > 0).then(|| breaks(kind, number, subject, language))
    });
    broken.collect()
}

/// Returns the subject of a finding. A duplicate is said of the effect: "the event for order 1001".
fn affected(finding: &Finding, program: &Program, language: Language) -> String {
    let subject = subject_name(&finding.subject, program, language);
    let FindingDetails::Pairing { effects, .. } = &finding.details else {
        return subject;
    };
    let the = |relation| the_entry(program, relation, language);
    match effects.first().map(|effect| the(effect.relation)) {
        Some(effect) if finding.kind == FindingKind::Duplicate && effect != the(finding.subject.relation) => {
            texts::effect_for(language, &subject, &effect)
        }
        _ => subject,
    }
}

/// As [`affected`]. A loss is said of the effect, too, for a sentence that stands alone.
pub(crate) fn harmed(finding: &Finding, scenario: &Scenario, language: Language) -> String {
    let program = &scenario.program;
    let subject = affected(finding, program, language);
    let promised = scenario
        .promises
        .get(finding.promise)
        .and_then(|promise| promise.relations().pop());
    match promised.map(|relation| the_entry(program, relation, language)) {
        Some(effect)
            if finding.kind == FindingKind::Lost
                && effect != the_entry(program, finding.subject.relation, language) =>
        {
            texts::effect_for(language, &subject, &effect)
        }
        _ => subject,
    }
}

/// "1 loses order 1001": the points that break a promise in one way, and their subject if they share it.
fn breaks(kind: FindingKind, number: usize, subject: Option<String>, language: Language) -> String {
    let number = &number;
    let what = &subject.unwrap_or_else(|| texts::something(language).to_owned());
    match kind {
        FindingKind::Phantom => texts::points_phantom(language, number, what),
        FindingKind::Lost => texts::points_lost(language, number, what),
        FindingKind::Duplicate => texts::points_duplicate(language, number, what),
        FindingKind::WrongValue => texts::points_wrong_value(language, number),
        FindingKind::OutOfOrder => texts::points_out_of_order(language, number),
        FindingKind::Stuck => texts::points_stuck(language, number, what),
        FindingKind::Blocked => texts::points_blocked(language, number, what),
        FindingKind::DeadLettered => texts::points_dead_lettered(language, number),
        FindingKind::Growth => texts::points_growth(language, number),
    }
}
