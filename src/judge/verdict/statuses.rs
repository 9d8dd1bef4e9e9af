//! Findings and counts about a status, in the words of people: "Order 1001 stays packed, and is never billed."

use super::label::{entry_noun, item_name, number_of, the_entry};
use super::{Finding, FindingDetails, PromiseCount, Subject};
use crate::base::limits::UNDISTURBED_EVENTS;
use crate::base::sorting::Inserting;
use crate::base::texts::{self, Language};
use crate::base::translated::capitalised;
use crate::base::value::{Name, Value};
use crate::engine::simulation::end_of;
use crate::model::program::{FindingKind, Program, Promise, Scenario};
use std::collections::BTreeSet;

/// An item that has no final status may yet be refused, so an effect that a refusal excuses is not lost. The item is stuck.
pub(super) fn drop_undecided_losses(findings: &mut Vec<Finding>, scenario: &Scenario) {
    let (program, promises) = (&scenario.program, &scenario.promises);
    let is_undecided = |finding: &&Finding| promises[finding.promise].final_statuses(program).is_some();
    let undecided: BTreeSet<_> = findings
        .iter()
        .filter(is_undecided)
        .map(|finding| (finding.subject.relation, finding.subject.keys.clone()))
        .inserted();
    if undecided.is_empty() {
        return;
    }
    findings.retain(|finding| {
        let excuse = promises[finding.promise]
            .excusing_status(program)
            .filter(|_| finding.kind == FindingKind::Lost);
        !excuse.is_some_and(|(table, _)| {
            table == finding.subject.relation && undecided.contains(&(table, finding.subject.keys.clone()))
        })
    });
}

/// `None` for a finding that is not about a status.
pub(super) fn sentence(finding: &Finding, scenario: &Scenario, language: Language) -> Option<String> {
    let (program, promise) = (&scenario.program, scenario.promises.get(finding.promise)?);
    let name = |subject: &Subject| item_name(subject, scenario, language);
    let stays = |never: &[&Name]| {
        let status = status_of(&finding.subject, program).filter(|status| !never.contains(status))?;
        Some(texts::status_stays(
            language,
            &name(&finding.subject),
            status,
            &alternatives(never, language),
        ))
    };
    let sentence = match &finding.details {
        FindingDetails::Left(_) if finding.kind == FindingKind::Stuck => {
            let ends = promise.final_statuses(program)?;
            let usual = (ends.len() > 1)
                .then(|| usual_end(&finding.subject, scenario))
                .flatten();
            stays(
                &usual
                    .as_ref()
                    .filter(|usual| ends.contains(usual))
                    .map_or(ends, |usual| vec![usual]),
            )?
        }
        FindingDetails::Pairing { held: None, .. } if finding.kind == FindingKind::Lost => {
            let (_, refused) = promise
                .excusing_status(program)
                .filter(|(table, _)| *table == finding.subject.relation)?;
            usual_end(&finding.subject, scenario).filter(|usual| usual == refused)?;
            texts::status_never(language, &name(&finding.subject), &alternatives(&[refused], language))
        }
        FindingDetails::Disagreement {
            cause: Some(cause),
            effect: Some(effect),
            ..
        } => {
            let status = promise.shared_status(program)?;
            let side = if status_of(cause, program) == Some(status) {
                "cause"
            } else {
                "effect"
            };
            texts::status_differs(
                language,
                side,
                &name(cause),
                &the_entry(program, effect.relation, language),
                status,
            )
        }
        _ => return None,
    };
    Some(capitalised(&sentence))
}

/// "every order ends as billed or cancelled". `None` for any other promise.
pub(super) fn count_text(
    promise: &Promise,
    count: PromiseCount,
    program: &Program,
    language: Language,
) -> Option<String> {
    let (PromiseCount::Left { rows, relation }, ends) = (count, promise.final_statuses(program)?) else {
        return None;
    };
    let ends = alternatives(&ends, language);
    let text = match rows {
        0 => texts::status_all_end(language, &entry_noun(program, relation, language), &ends),
        _ => texts::status_some_do_not_end(language, &rows, &number_of(program, rows, relation, language), &ends),
    };
    Some(match promise.excusing_status(program).filter(|_| rows == 0) {
        Some((_, refused)) => texts::status_unless(language, &text, refused),
        None => text,
    })
}

pub(crate) fn status_of<'s>(subject: &'s Subject, program: &Program) -> Option<&'s Name> {
    match subject.row.as_ref()?.get(program.status_column(subject.relation)?.1)? {
        Value::Text(status) => Some(status),
        _ => None,
    }
}

/// The status in which this row ends without faults.
fn usual_end(subject: &Subject, scenario: &Scenario) -> Option<Name> {
    let program = &scenario.program;
    let (key, (_, column)) = (
        program.table_schema(subject.relation)?.single_key()?,
        program.status_column(subject.relation)?,
    );
    let (world, _) = end_of(program, &[], UNDISTURBED_EVENTS);
    let versions = world.facts(subject.relation).iter();
    let last = versions
        .filter(|fact| fact.row.get(key) == subject.row.as_ref().and_then(|row| row.get(key)))
        .last()?;
    match last.row.get(column)? {
        Value::Text(status) => Some(status.clone()),
        _ => None,
    }
}

/// "billed or cancelled".
fn alternatives(statuses: &[&Name], language: Language) -> String {
    let mut words = Vec::from_iter(statuses.iter().map(|status| texts::status_word(language, status)));
    let last = words.pop().unwrap_or_default();
    match words.is_empty() {
        true => last,
        false => texts::status_or(language, &words.join(", "), &last),
    }
}
