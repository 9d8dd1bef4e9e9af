//! Harm that the runs of an edited text show beside those of its original, and that no promise sees.

use crate::base::fact::Change;
use crate::base::value::{Name, Value};
use crate::change::edits::design::candidate::Candidate;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::outboxes;
use crate::change::edits::table::EditTrait;
use crate::engine::simulation::trace::Ended;
use crate::model::program::FindingKind::{Duplicate, Lost, OutOfOrder, WrongValue};
use crate::model::program::design::Design;
use crate::model::program::{FaultKind, Program, Relation, Request, Service};
use crate::search::{EditedEnd, compare_edited};
use std::collections::BTreeMap;

/// Without any fault, a run that was right now ends otherwise, or a run ends with more copies of a call, message or row.
pub(super) fn changes_outcome(original: &Candidate, edited: &Candidate) -> bool {
    // Where something was missing, a further entry can be the cure, even if it looks like an earlier one.
    if matches!(original.undisturbed.kind(), Some(Lost | WrongValue)) {
        return false;
    }

    let ends = compare_edited(
        (&original.run.scenario, &original.end),
        (&edited.run.scenario, &edited.end),
    );
    ends.iter().filter(|end| !never_rests(edited, end.edited)).any(|end| {
        let is_other = end.lacks_entries || end.has_further_entries && !has_new_writer(original, edited, end);
        let has_more_copies = end.has_more_copies && !is_outbox(edited, end.edited);
        has_more_copies || is_other && original.undisturbed.is_healthy()
    })
}

/// The rows for two targets can differ only in the column that names them. A second copy of a request shows at its target.
fn is_outbox(design: &Candidate, relation: Relation) -> bool {
    let editable = Editable::new(&design.run.text, &design.run.scenario);
    let mut inserts = outboxes(&editable).into_iter().flat_map(|outbox| outbox.inserts);
    inserts.any(|insert| editable.steps_at(insert).any(|step| step.targets().contains(&relation)))
}

fn has_new_writer(original: &Candidate, edited: &Candidate, end: &EditedEnd) -> bool {
    writers(edited.program(), end.edited) > writers(original.program(), end.original)
}

fn writers(program: &Program, relation: Relation) -> usize {
    let requests = program.services.iter().flat_map(Service::requests);
    requests
        .filter(|(.., request)| program.written_by(request).contains(&relation))
        .count()
}

/// True for a heartbeat or a source without an end: its state depends on the moment at which `until` ends the run.
fn never_rests(design: &Candidate, relation: Relation) -> bool {
    let (Ended::Until, Some(until)) = (design.ended, design.program().until) else {
        return false;
    };
    design
        .end
        .facts(relation)
        .iter()
        .last()
        .is_some_and(|fact| fact.stamp.at > until / 4 * 3)
}

/// Under the faults of the text a party gets no call any more, although its calls were wanted. A crash can have moved, and is exempt.
pub(super) fn drops_calls(original: &Candidate, edited: &Candidate) -> bool {
    let were_wanted = matches!(
        original.run.assessment.verdict.kind(),
        Some(Duplicate | WrongValue | OutOfOrder)
    );
    were_wanted
        && !original.has_fault(FaultKind::Crash)
        && original.called.iter().any(|party| !edited.called.contains(party))
}

/// A party gets a key although two of its calls have different words in one field, such as 'refund' and 'release'. The key would drop
/// the second action.
pub(super) fn merges_actions(original: &Candidate, edited: &Candidate) -> bool {
    let mut parties = (0..).zip(original.program().outsides.iter().zip(&edited.program().outsides));
    parties.any(|(party, (before, after))| {
        after.record.uniques.len() > before.record.uniques.len() && has_several_actions(original, party)
    })
}

fn has_several_actions(design: &Candidate, party: u16) -> bool {
    let mut words = Vec::new();
    for block in Design::of(&design.run.scenario).blocks {
        for step in &block.steps {
            if let Request::CallOutside { outside, fields } = step.request
                && *outside == party
            {
                for (column, field) in fields.iter().enumerate() {
                    words.extend(block.constants(field).into_iter().map(|word| (column, word)));
                }
            }
        }
    }

    words.retain(|(_, word)| matches!(word, Value::Text(_)));
    words
        .iter()
        .any(|(column, word)| words.iter().any(|other| other.0 == *column && other.1 != *word))
}

/// A write that changed rows still runs, and never changes one. The edit has then switched a part of the design off.
pub(super) fn disables_write(original: &Candidate, edited: &Candidate) -> bool {
    // The one write that a guard prevents can be the failure itself.
    let is_guard = edited.proposal.is_only(EditTrait::GuardsWrite);
    if is_guard && original.undisturbed.kind().is_some() {
        return false;
    }
    edited
        .writes
        .iter()
        .any(|(step, changes_rows)| !changes_rows && original.writes.get(step) == Some(&true))
}

pub(super) fn misuses_transaction(original: &Candidate, edited: &Candidate) -> bool {
    edited.side_effects.misuses_transaction && !original.side_effects.misuses_transaction
}

/// A transaction over slow work hides a change of a table that another block reads, or a state such as 'running'.
pub(super) fn hides_progress(original: &Candidate, edited: &Candidate) -> bool {
    if edited
        .side_effects
        .hidden
        .iter()
        .any(|table| !original.side_effects.hidden.contains(table))
    {
        return true;
    }
    if !edited.holds_locks_longer() || edited.proposal.only_locks() {
        return false;
    }
    let visible = committed_states(edited);
    committed_states(original).iter().any(|state| !visible.contains(state))
}

/// The texts that updates have committed, each with its column.
fn committed_states(design: &Candidate) -> Vec<(&Name, &Value)> {
    // Of several changes of a row in one commit, only the last is seen.
    let mut seen = BTreeMap::new();
    for table in design
        .program()
        .relations()
        .filter(|relation| matches!(relation, Relation::Table { .. }))
    {
        for fact in design.end.facts(table).iter() {
            seen.insert((table, fact.identity, fact.stamp.event), fact);
        }
    }

    let updates = seen.into_values().filter(|fact| fact.change == Change::Update);
    updates
        .flat_map(|fact| fact.row.fields())
        .filter(|(_, value)| matches!(value, Value::Text(_)))
        .collect()
}

pub(super) fn adds_deadlock(original: &Candidate, edited: &Candidate) -> bool {
    edited.side_effects.can_deadlock() && !original.side_effects.can_deadlock()
}
