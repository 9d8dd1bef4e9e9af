//! The run without faults decides whether an edit is made, and which promises then need an `unless`.

use super::promises::{head, promises};
use super::refusal::Refusal;
use crate::base::limits::UNDISTURBED_EVENTS;
use crate::change::edits::read;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::statuses::quoted;
use crate::change::edits::reading::words::mentions;
use crate::engine::simulation::end_of;
use crate::engine::simulation::trace::Ended;
use crate::judge::verdict::judge;
use crate::language::outline::{Block, Outline, Splice, Words};
use crate::model::program::{Promise, PromiseKind, Relation, Scenario};

/// Stands among the broken promises for a run that does not end.
const ENDLESS: &str = "";

/// Returns the heads of the promises that the run without faults breaks.
pub(super) fn broken_without_faults(text: &str, scenario: &Scenario) -> Vec<String> {
    let (end, ended) = end_of(&scenario.program, &[], UNDISTURBED_EVENTS);
    let findings = judge(scenario, &end);
    let outline = Outline::new(text);
    let numbered = outline.declared("promise").enumerate();
    numbered
        .filter(|(index, _)| findings.iter().any(|finding| finding.promise == *index))
        .map(|(_, promise)| outline.code(&head(promise)))
        .chain((ended == Ended::Bound).then(|| ENDLESS.to_owned()))
        .collect()
}

/// Returns the text if, without faults, it breaks no further promise. One that only a refused item breaks gets an `unless`.
pub(super) fn kept(text: &str, broken_before: &[String]) -> Option<String> {
    let newly_broken = |text: &str, scenario: &Scenario| {
        let mut broken = broken_without_faults(text, scenario);
        broken.retain(|promise| !broken_before.contains(promise));
        broken
    };
    let scenario = read(text)?;
    let broken = newly_broken(text, &scenario);
    if broken.is_empty() {
        return Some(text.to_owned());
    }

    let editable = Editable::new(text, &scenario);
    let refusal = Refusal::of(&editable)?;
    let broken = promises(&editable).filter(|(block, _)| broken.contains(&editable.code(&head(block))));
    let excuses = broken.map(|(block, promise)| excuse(&editable, (block, promise), &refusal));
    let excused = editable.spliced(excuses.collect::<Option<_>>()?);
    newly_broken(&excused, &*read(&excused)?).is_empty().then_some(excused)
}

/// `None` for a promise about the refused items themselves, which would then say nothing.
fn excuse(editable: &Editable<'_>, (block, promise): (&Block<'_>, &Promise), refusal: &Refusal) -> Option<Splice> {
    let causes = match &promise.kind {
        PromiseKind::Each { cause: set, .. } | PromiseKind::No(set) => set.relation,
        PromiseKind::Agree { .. } => return for_present_rows(editable, (block, promise), refusal),
        _ => return None,
    };
    let is_of_refusal = matches!(causes, Relation::Queue(queue) if refusal.is_in(editable, queue));
    if is_of_refusal || mentions(&head(block), &quoted(&refusal.status)) {
        return None;
    }

    let key = refusal.item.keys_in(editable, causes).into_iter().next()?;
    let table = editable.scenario.program.relation_name(refusal.item.relation);
    let unless = format!(
        "  unless {table} where {} and {}",
        key.finding_item("cause"),
        refusal.condition()
    );
    let lines = editable.lines(block);
    Some(editable.new_lines(lines.end, lines.start, &unless))
}

/// An item that an earlier consumer has refused has no row whose status could agree.
fn for_present_rows(
    editable: &Editable<'_>,
    (block, promise): (&Block<'_>, &Promise),
    refusal: &Refusal,
) -> Option<Splice> {
    let program = &editable.scenario.program;
    promise.shared_status(program)?;
    let mut tables = promise.relations().into_iter();
    let table = tables.find(|table| *table != refusal.item.relation)?;
    let key = refusal.item.keys_in(editable, table).into_iter().next()?;

    let words = head(block);
    let at = words[words.locate("matching")?.start].at;
    let condition = key.having_row_in(&program.relation_name(table))?;
    Some((at..at, format!("where {condition} ")))
}
