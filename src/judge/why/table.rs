//! The reasons for each kind of finding, ranked: the first one that fits and passes the checks is given.
//!
//! The methods of `LostItem` are in `lost`, those of `Fork` in `duplicate`. The words are in
//! `locales/en/explanations.ftl`.
//!
//! A new reason is a function that returns `say!(…)`, and a row here. Add a text that reaches it to `tests/fixtures/reports`, and its cause to
//! `tests/judge/causes/causes.txt`. Measure explanations on new texts whose cause you have noted first.

use super::case::Case;
use super::duplicate::Fork;
use super::lost::LostItem;
use super::phantom::Phantom;
use super::reason::Reason;
use super::{batches, client, growth, leftover, lost, order, wrong_value};
use crate::judge::verdict::{FindingDetails, is_final_result};
use crate::model::program::{FindingKind, Relation};

/// The shape of a journey that breaks a promise.
#[derive(Clone, Copy, PartialEq, Eq)]
enum JourneyShape {
    /// The journey ends before its effect happens.
    Ends,
    /// Two attempts each give an effect.
    Forks,
    /// The journey of a later item overtakes it.
    Crosses,
    /// The item stays in a table or queue.
    Rests,
    /// A call was made that a promise forbids.
    Forbidden,
    /// The effect has no committed cause.
    Unfounded,
    /// Many journeys give a wrong value.
    WrongSum,
    /// Many journeys leave too many entries.
    TooMany,
}

type ReasonRule = fn(&Case<'_, '_>) -> Option<Reason>;

/// A rule ranks above rules that fit the same run but are less specific or describe only a consequence.
const TABLE: &[(JourneyShape, ReasonRule)] = &[
    // No fault matters if nothing can make the effect.
    (JourneyShape::Ends, |case| LostItem::of(case).no_service_makes_effect()),
    // A run with a restart proves this one.
    (JourneyShape::Ends, |case| case.not_restarted()),
    // The caller took a success for a failure. All its later actions follow from that.
    (JourneyShape::Ends, lost::taken_for_failed),
    // A reader that has passed the row never touches it, so no later rule sees that reader.
    (JourneyShape::Ends, |case| LostItem::of(case).committed_late()),
    // A lost send buffer explains the failures and the missing steps that follow it.
    (JourneyShape::Ends, |case| LostItem::of(case).buffer_lost()),
    (JourneyShape::Ends, |case| LostItem::of(case).transaction_timed_out()),
    (JourneyShape::Ends, |case| LostItem::of(case).client_gave_up()),
    (JourneyShape::Ends, |case| LostItem::of(case).offset_moved()),
    // A request that succeeds in part looks like a success, which explains all that followed.
    (JourneyShape::Ends, batches::entry_refused),
    // A reader that no longer reaches the row is the reason why earlier failures were never retried.
    (JourneyShape::Ends, |case| LostItem::of(case).skipped_by_reader()),
    (JourneyShape::Ends, |case| LostItem::of(case).behind_reader_position()),
    // The failures that made a dead letter were made up for.
    (JourneyShape::Ends, |case| LostItem::of(case).dropped_at_redrive(case)),
    // A failed attempt explains more than the acknowledgement or mark that followed it.
    (JourneyShape::Ends, |case| LostItem::of(case).attempt_failed()),
    (JourneyShape::Ends, |case| LostItem::of(case).dropped_as_copy(case)),
    // In the order of the journey: a marked or deleted row, then a message that is gone, then an unfinished pass.
    (JourneyShape::Ends, |case| {
        LostItem::of(case).row_marked_or_deleted(case)
    }),
    (JourneyShape::Ends, |case| LostItem::of(case).message_gone()),
    // A copy that got an old value last looks complete to every later pass.
    (JourneyShape::Ends, wrong_value::outdated_copy),
    // A receiver that gives up because its row is missing has only come too early.
    (JourneyShape::Ends, |case| LostItem::of(case).read_too_early()),
    // An interruption loses the item only if no message or row is left for a retry.
    (JourneyShape::Ends, |case| LostItem::of(case).never_sent()),
    (JourneyShape::Ends, |case| LostItem::of(case).error_not_retried()),
    // From here on nothing failed: the timing or the program is the cause.
    (JourneyShape::Ends, |case| LostItem::of(case).acked_into_memory()),
    // A service that had the item and skipped it got further than a service that never took it.
    (JourneyShape::Ends, |case| LostItem::of(case).wrote_nothing()),
    (JourneyShape::Ends, |case| LostItem::of(case).left_out()),
    (JourneyShape::Ends, |case| LostItem::of(case).not_taken()),
    (JourneyShape::Ends, |case| LostItem::of(case).no_route()),
    (JourneyShape::Ends, |case| case.harmful_write()),
    (JourneyShape::Ends, |case| LostItem::of(case).left_out_unread()),
    // Different statements that each made the effect are no attempts at one work.
    (JourneyShape::Forks, |case| {
        Fork::of(case).filter(Fork::is_of_two_steps)?;
        wrong_value::outdated_read(case)
    }),
    // Without the write or the ignored result, the second attempt would have done no harm.
    (JourneyShape::Forks, |case| Fork::of(case)?.let_through()),
    // A duplicate needs a second attempt and a receiver that does not recognise it. Explain both if possible, else the attempt.
    (JourneyShape::Forks, |case| Fork::of(case)?.repeated_and_unrecognised()),
    (JourneyShape::Forks, |case| Fork::of(case)?.repetition()),
    (JourneyShape::Crosses, order::crossing),
    // A prepared transaction holds everything else up.
    (JourneyShape::Rests, leftover::in_doubt),
    (JourneyShape::Rests, leftover::dead_letter),
    (JourneyShape::Rests, leftover::message),
    (JourneyShape::Rests, |case| case.not_restarted()),
    (JourneyShape::Rests, |case| LostItem::of(case).dropped_as_copy(case)),
    (JourneyShape::Rests, |case| {
        is_final_result(case.finding, case.promise, case.trace.program).then(|| wrong_value::outdated_read(case))?
    }),
    (JourneyShape::Rests, wrong_value::overwritten_meanwhile),
    (JourneyShape::Rests, leftover::row),
    (JourneyShape::Rests, |case| LostItem::of(case).read_too_early()),
    (JourneyShape::Rests, wrong_value::overwritten),
    // The row waits for a change that was lost on its way.
    (JourneyShape::Rests, |case| LostItem::of(case).attempt_failed()),
    (JourneyShape::Forbidden, wrong_value::outdated_read),
    // Ordered by how far the cause got: committed late, rolled back, attempted, never written.
    (JourneyShape::Unfounded, |case| Phantom::of(case)?.committed_late()),
    (JourneyShape::Unfounded, |case| Phantom::of(case)?.rolled_back()),
    (JourneyShape::Unfounded, |case| Phantom::of(case)?.never_written()),
    (JourneyShape::Unfounded, lost::taken_for_failed),
    (JourneyShape::Unfounded, |case| Phantom::of(case)?.not_a_cause()),
    (JourneyShape::Unfounded, |case| Phantom::of(case)?.no_cause()),
    (JourneyShape::WrongSum, |case| case.not_restarted()),
    (JourneyShape::WrongSum, |case| LostItem::of(case).dropped_as_copy(case)),
    // The trace proves a repetition by the same message or call. A race is inferred only from timing, so it ranks lower.
    (JourneyShape::WrongSum, wrong_value::repeated_insert),
    (JourneyShape::WrongSum, wrong_value::lost_update),
    (JourneyShape::WrongSum, wrong_value::repeated_change),
    (JourneyShape::WrongSum, wrong_value::write_skew),
    (JourneyShape::WrongSum, wrong_value::old_value),
    (JourneyShape::WrongSum, wrong_value::changed_nothing),
    (JourneyShape::WrongSum, wrong_value::overtaken),
    // Missing changes come before changes that should not have happened.
    (JourneyShape::WrongSum, |case| wrong_value::item_lost(case, false)),
    (JourneyShape::WrongSum, wrong_value::update_missed),
    (JourneyShape::WrongSum, wrong_value::overwritten),
    (JourneyShape::WrongSum, |case| wrong_value::item_lost(case, true)),
    (JourneyShape::WrongSum, |case| {
        LostItem::of(case).no_service_makes_effect()
    }),
    // Entries that should not exist come before those that should have been removed.
    (JourneyShape::TooMany, wrong_value::write_skew),
    (JourneyShape::TooMany, growth::repeated),
    (JourneyShape::TooMany, growth::not_received),
    (JourneyShape::TooMany, wrong_value::outdated_read),
    (JourneyShape::TooMany, growth::not_deleted),
];

/// The reasons that fit, the best first.
pub(super) fn reasons<'a>(case: &'a Case<'_, '_>) -> impl Iterator<Item = Reason> + 'a {
    let shape = shape(case);
    let rules = TABLE.iter().filter(move |(rule_shape, _)| *rule_shape == shape);
    let is_surplus = matches!(shape, JourneyShape::Forks | JourneyShape::Unfounded);
    let aborted = is_surplus.then(|| client::read_aborted(case)).flatten();
    let found = rules.filter_map(|(_, rule)| rule(case));
    let ended = case.end_with_stand_in();
    found.map(move |reason| reason.after(ended.clone()).and(aborted.clone()))
}

fn shape(case: &Case<'_, '_>) -> JourneyShape {
    match (&case.finding.details, case.finding.kind) {
        (_, FindingKind::Phantom) => JourneyShape::Unfounded,
        (_, FindingKind::Duplicate) => JourneyShape::Forks,
        (_, FindingKind::OutOfOrder) => JourneyShape::Crosses,
        (_, FindingKind::WrongValue) if case.change_not_copied().is_some() => JourneyShape::Ends,
        (_, FindingKind::WrongValue) => JourneyShape::WrongSum,
        (_, FindingKind::Growth) => JourneyShape::TooMany,
        (FindingDetails::Pairing { held: None, .. }, _) => JourneyShape::Ends,
        (FindingDetails::Left(_), _) if matches!(case.effect(), Relation::Outside(_)) => JourneyShape::Forbidden,
        _ => JourneyShape::Rests,
    }
}
