//! The table of vetoes. An edit can keep every promise and still do harm: with other data or timing than those of the text, or at a
//! place that nothing is promised about.
//!
//! Each veto has a text in `tests/fixtures/offers/vetoes.tsv` whose offers change without it.
//!
//! Add a veto only if no run can show the harm: a function in `src/change/edits/rules/vetoes`, a row here, and such a text. Let it ask the
//! `Design`, not the words of the text.

mod claims;
mod errors;
mod inboxes;
mod indexes;
mod locks;
mod moves;
mod requests;
mod runs;
mod transactions;

use super::witnesses::is_active;
use crate::change::edits::design::candidate::{Candidate, Proposal};
use crate::change::edits::read;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::table::Edit;
use crate::language::parse_if_valid;
use crate::model::program::Scenario;
use crate::model::program::design::{BlockFacts, Design, StepFacts};
use moves::EditedBlock;

/// Asks about one step of a block. The last argument has all blocks of the program.
type StepTest = for<'p> fn(&StepFacts<'p>, &BlockFacts<'p>, &[BlockFacts<'p>]) -> bool;

#[derive(Clone, Copy)]
enum Veto {
    /// An edit may add no such step.
    Hazard(StepTest),
    /// An edit may remove no such step.
    Safeguard(StepTest),
    /// The same as a hazard, for steps that are counted in the whole program at once.
    Hazards(fn(&[BlockFacts<'_>]) -> usize),
    /// Compares a block with its edited version.
    Move(fn(&EditedBlock<'_>) -> bool),
    /// Compares the runs of the original with those of the edited text.
    Run(fn(&Candidate, &Candidate) -> bool),
    /// A hazard that a further edit may remove, so that only a finished offer is asked. The choice "perhaps never" is not.
    InOffer(StepTest),
    /// The same for that choice alone. Its weaker promise does not see work that is left undone.
    InLossyChoice(StepTest),
    /// A hazard of the edits whose rows name this veto, beside the text that the edit was made in.
    HazardOfEdit(StepTest),
    /// The same for the comparison of a block.
    ChangeByEdit(fn(&EditedBlock<'_>) -> bool),
}

const VETOES: &[(&str, Veto)] = &[
    ("inbox-drops-retry", Veto::Hazard(inboxes::drops_retry)),
    ("inbox-stores-no-id", Veto::Hazard(inboxes::stores_no_id)),
    ("key-of-other-work", Veto::Hazards(inboxes::keys_of_other_work)),
    ("inbox-before-work", Veto::InOffer(inboxes::is_committed_before_work)),
    (
        "inbox-before-answer",
        Veto::InLossyChoice(inboxes::is_committed_before_answer),
    ),
    ("lock-ends-at-once", Veto::Hazard(locks::ends_at_once)),
    ("lock-of-derived-rows", Veto::Hazard(locks::is_of_derived_rows)),
    ("lock-without-rival", Veto::Hazard(locks::has_no_rival)),
    ("hidden-marker", Veto::Hazard(locks::is_hidden_marker)),
    ("uncommitted-write", Veto::Hazard(transactions::can_stay_uncommitted)),
    ("aborted-transaction", Veto::Hazard(transactions::goes_on_after_abort)),
    ("attempt-rolled-back", Veto::Hazard(transactions::rolls_back_attempt)),
    (
        "total-misses-rival",
        Veto::Hazard(transactions::adds_up_uncommitted_rows),
    ),
    (
        "read-misses-rival",
        Veto::InLossyChoice(transactions::reads_uncommitted_rows),
    ),
    ("publish-before-commit", Veto::Hazard(requests::is_sent_before_commit)),
    ("publish-before-state", Veto::Hazard(requests::sets_state_after_publish)),
    ("second-outbox", Veto::Safeguard(requests::is_backed_by_outbox)),
    ("call-leaves-handler", Veto::Safeguard(requests::is_handled_call)),
    (
        "call-leaves-lock-row",
        Veto::Safeguard(requests::is_call_under_lock_row),
    ),
    ("call-leaves-record", Veto::Move(moves::relays_recorded_call)),
    ("call-leaves-decision", Veto::Move(moves::relays_deciding_call)),
    ("crossed-branch", Veto::Move(moves::crosses_branch)),
    ("swapped-steps", Veto::Move(moves::swaps_dependent_steps)),
    ("step-leaves-transaction", Veto::Move(moves::leaves_transaction)),
    ("key-merges-actions", Veto::Run(runs::merges_actions)),
    ("other-outcome", Veto::Run(runs::changes_outcome)),
    ("dropped-calls", Veto::Run(runs::drops_calls)),
    ("disabled-write", Veto::Run(runs::disables_write)),
    ("misused-transaction", Veto::Run(runs::misuses_transaction)),
    ("hidden-progress", Veto::Run(runs::hides_progress)),
    ("deadlock", Veto::Run(runs::adds_deadlock)),
    ("hidden-claim", Veto::ChangeByEdit(transactions::hides_claim)),
    (
        "record-rolled-back",
        Veto::ChangeByEdit(transactions::undoes_record_of_call),
    ),
    ("timing-only", Veto::HazardOfEdit(transactions::only_shifts_timing)),
    ("request-without-claim", Veto::ChangeByEdit(moves::sends_without_claim)),
    (
        "request-after-record",
        Veto::ChangeByEdit(moves::sends_after_its_record),
    ),
    ("failure-skips-entries", Veto::ChangeByEdit(errors::fails_amid_entries)),
    (
        "failure-loses-memory",
        Veto::ChangeByEdit(errors::fails_with_work_in_memory),
    ),
    ("failure-skips-count", Veto::ChangeByEdit(errors::fails_before_count)),
    (
        "ack-covers-rest",
        Veto::ChangeByEdit(errors::acknowledges_rest_of_batch),
    ),
    (
        "ack-before-result",
        Veto::ChangeByEdit(errors::acknowledges_before_result),
    ),
    ("lock-row-per-consumer", Veto::ChangeByEdit(indexes::splits_lock_row)),
    ("index-refuses-rows", Veto::ChangeByEdit(indexes::refuses_expected_rows)),
    (
        "duplicate-skips-work",
        Veto::ChangeByEdit(indexes::skips_work_at_duplicate),
    ),
    ("second-sweeper", Veto::HazardOfEdit(claims::is_second_sweeper)),
    ("final-state-swept", Veto::HazardOfEdit(claims::sweeps_final_state)),
    ("other-state-restored", Veto::HazardOfEdit(claims::restores_other_state)),
    ("count-repeated", Veto::HazardOfEdit(claims::repeats_count)),
    ("loser-keeps-lock", Veto::ChangeByEdit(claims::loser_skips_release)),
    ("result-not-stored", Veto::ChangeByEdit(claims::ignores_unstored_result)),
];

/// The texts of an edit that meet none of the vetoes of its row.
pub(crate) fn allowed_texts(edit: &Edit, original: &Editable<'_>) -> Vec<String> {
    let mut texts = (edit.propose)(original);
    if !edit.vetoes.is_empty() {
        texts.retain(|text| !forbids_edit(edit, original, text));
    }
    texts
}

fn forbids_edit(edit: &Edit, original: &Editable<'_>, text: &str) -> bool {
    let Some(edited) = parse_if_valid(text) else {
        return true;
    };
    let after = Design::of(&edited).blocks;
    let blocks = EditedBlock::all((original.text, &original.design.blocks), (text, &after));
    let mut vetoes = active_vetoes().filter(|(name, _)| edit.vetoes.contains(name));
    vetoes.any(|(_, veto)| match *veto {
        Veto::HazardOfEdit(test) => has_more(&after, &original.design.blocks, test),
        Veto::ChangeByEdit(applies) => blocks.iter().any(applies),
        _ => false,
    })
}

/// Runs a proposal. `None` if it is invalid, has a word that its product ignores, or meets a veto.
pub(crate) fn admitted(proposal: Proposal, original: &Candidate) -> Option<Candidate> {
    let text = original.at_same_size(&proposal.text);
    let scenario = read(&text).filter(|edited| edited.notes.len() <= original.run.scenario.notes.len())?;
    if forbids_code((&original.run.text, &original.run.scenario), &text, &scenario) {
        return None;
    }

    let edited = Candidate::edited(proposal, text, scenario, original)?;
    let is_forbidden = any_veto(&|veto| matches!(veto, Veto::Run(applies) if applies(original, &edited)));
    (!is_forbidden).then_some(edited)
}

/// True if an edited text is invalid, or meets a veto that needs no run.
pub(crate) fn forbids_text(original: &Editable<'_>, text: &str) -> bool {
    parse_if_valid(text).is_none_or(|edited| {
        forbids_code((original.text, original.scenario), text, &edited)
            || forbids_offer(original.scenario, &edited, false)
    })
}

fn forbids_code((original_text, original): (&str, &Scenario), text: &str, edited: &Scenario) -> bool {
    let (before, after) = (Design::of(original).blocks, Design::of(edited).blocks);
    let blocks = EditedBlock::all((original_text, &before), (text, &after));
    any_veto(&|veto| match veto {
        Veto::Hazard(test) => has_more(&after, &before, test),
        Veto::Hazards(count) => matches!(count(&after), found @ 1.. if found > count(&before)),
        Veto::Safeguard(test) => has_more(&before, &after, test),
        Veto::Move(applies) => blocks.iter().any(applies),
        _ => false,
    })
}

pub(crate) fn forbids_offer(original: &Scenario, offered: &Scenario, is_lossy_choice: bool) -> bool {
    let (before, after) = (Design::of(original).blocks, Design::of(offered).blocks);
    any_veto(&|veto| match (veto, is_lossy_choice) {
        (Veto::InOffer(test), false) | (Veto::InLossyChoice(test), true) => has_more(&after, &before, test),
        _ => false,
    })
}

fn has_more(blocks: &[BlockFacts<'_>], than: &[BlockFacts<'_>], test: StepTest) -> bool {
    let found = count(blocks, test);
    found > 0 && found > count(than, test)
}

fn count(blocks: &[BlockFacts<'_>], test: StepTest) -> usize {
    blocks
        .iter()
        .map(|block| block.steps.iter().filter(|step| test(step, block, blocks)).count())
        .sum()
}

fn any_veto(applies: &dyn Fn(Veto) -> bool) -> bool {
    active_vetoes().any(|(_, veto)| applies(*veto))
}

fn active_vetoes() -> impl Iterator<Item = &'static (&'static str, Veto)> {
    VETOES.iter().filter(|(name, _)| is_active(name))
}

/// For tests: the names of all vetoes.
#[cfg(feature = "test-rooms")]
pub fn veto_names() -> Vec<&'static str> {
    VETOES.iter().map(|(name, _)| *name).collect()
}
