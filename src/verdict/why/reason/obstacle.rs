//! Why a row or message is left at the end.

use super::{Made, Reason, ReasonWords};
use crate::program::{Party, Relation};
use crate::simulation::trace::InstanceId;
use crate::texts;
use crate::value::{Name, Value};
use crate::verdict::label::{entry_name, quoted};
use crate::verdict::why::interruption::Interruption;

/// Each variant is explained by its sentence in `locales/en/explanations.ftl`: `FailsAfterError` by `why-fails-after-error`. The first instance is the one that acted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::verdict) enum Obstacle {
    Fails(Interruption, u32),
    FailsAfterError(Interruption, Made),
    FindsNothing(Made, u32),
    SkippedWithoutAck(InstanceId, u32),
    BehindOther(Box<Reason>, Relation, Value),
    BlocksOthers(Box<Reason>),
    /// The step that the row keeps from its work, and the one that wrote the row.
    RowInTheWay(Made, Relation, Option<Made>),
    /// The step that the row keeps from its work.
    LeftInTheWay(Interruption, Made, Relation),
    FoundOwnAttempt(Interruption, Made, Relation),
    OwnRowInTheWay(Made, Relation),
    RenewedRowInTheWay(Made, Relation),
    NobodyAsks(Relation, Name, Value, Option<Made>),
    OwnerStopped(Interruption, Relation, Name, Value),
    /// The step by which each retry finds the row.
    RetriedInVain(Interruption, Made, Relation, Name, Value),
    NoRecovery(Interruption, Relation),
    NotRestarted(Interruption),
    NoService(Relation),
    NeedsRow(Made, Relation, Option<Made>),
    OldSnapshot(Made, Relation),
    WaitsForGap(InstanceId, Relation, i64, InstanceId),
    LeavesIt(Made, Relation),
    Waits(Made),
    WaitsAndRenews(Made),
    HeldByDead(Interruption),
    NoReceiver(Relation),
    LockHeld(InstanceId, Relation),
    InDoubt(Interruption),
    MovedToDead(InstanceId),
    RetriedInOutage(Party, u32),
    NeverDeleted(Relation),
    NotYetDeleted(Made, Relation, Name, Value),
    /// The table by which the first instance judged, and the last step of the other one there.
    ChangedAtWork(InstanceId, InstanceId, Relation, Option<(Relation, u16)>),
    NeverChanged(Relation),
    LastChange(Made, Relation),
    ChangedByBoth(Made, Made, Relation),
}

impl Obstacle {
    pub fn sentence(&self, words: &ReasonWords<'_>) -> String {
        let language = words.language;
        match self {
            Obstacle::Fails(cause, 0 | 1) => texts::why_fails(language, &words.clause(cause)),
            Obstacle::Fails(cause, count) => texts::why_fails_often(language, &words.clause(cause), count),
            Obstacle::FailsAfterError(cause, made) => {
                texts::why_fails_after_error(language, &words.clause(cause), &words.step_noun(made))
            }
            Obstacle::FindsNothing(made, count) => {
                texts::why_finds_nothing(language, count, &words.step_noun(made), &words.name(&made.0))
            }
            Obstacle::SkippedWithoutAck(who, count) => {
                texts::why_skipped_without_ack(language, count, &words.name(who))
            }
            Obstacle::BehindOther(head, relation, key) => {
                let name = entry_name(words.program, *relation, key, language);
                texts::why_behind_other(language, &name, &words.sentence(head))
            }
            Obstacle::BlocksOthers(head) => texts::why_blocks_others(language, &words.sentence(head)),
            Obstacle::RowInTheWay(made, table, None) => texts::why_row_in_the_way(
                language,
                &words.place(table),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Obstacle::RowInTheWay(made, table, Some(written)) => texts::why_row_in_the_way_of(
                language,
                &words.name(&written.0),
                &words.place(table),
                &words.step_name(made),
                &words.name(&made.0),
                &words.step_name(written),
            ),
            Obstacle::LeftInTheWay(cause, look, table) => texts::why_left_in_the_way(
                language,
                &words.clause(cause),
                &words.place(table),
                &words.step_name(look),
                &words.name(&look.0),
            ),
            Obstacle::FoundOwnAttempt(cause, look, table) => texts::why_found_own_attempt(
                language,
                &words.clause(cause),
                &words.place(table),
                &words.step_name(look),
                &words.name(&look.0),
            ),
            Obstacle::OwnRowInTheWay(made, table) => texts::why_own_row_in_the_way(
                language,
                &words.place(table),
                &words.step_noun(made),
                &words.name(&made.0),
            ),
            Obstacle::RenewedRowInTheWay(made, table) => texts::why_renewed_row_in_the_way(
                language,
                &words.place(table),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Obstacle::NobodyAsks(table, column, value, None) => {
                texts::why_nobody_asks(language, column, &words.place(table), &quoted(value))
            }
            Obstacle::NobodyAsks(table, column, value, Some(made)) => texts::why_nobody_asks_since(
                language,
                column,
                &words.place(table),
                &words.step_name(made),
                &quoted(value),
                &words.name(&made.0),
            ),
            Obstacle::OwnerStopped(cause, table, column, value) => texts::why_owner_stopped(
                language,
                &words.clause(cause),
                column,
                &words.place(table),
                &quoted(value),
            ),
            Obstacle::RetriedInVain(cause, look, table, column, value) => texts::why_retried_in_vain(
                language,
                &words.clause(cause),
                column,
                &words.place(table),
                &words.step_name(look),
                &quoted(value),
                &words.name(&look.0),
            ),
            Obstacle::NoRecovery(cause, table) => {
                texts::why_no_recovery(language, &words.clause(cause), &words.place(table))
            }
            Obstacle::NotRestarted(cause) => texts::why_not_restarted(language, &words.clause(cause)),
            Obstacle::NoService(table) => texts::why_no_service(language, &words.place(table)),
            Obstacle::NeedsRow(made, table, None) => texts::why_needs_row(
                language,
                &words.place(table),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Obstacle::NeedsRow(made, table, Some(written)) => texts::why_needs_row_since(
                language,
                &words.name(&written.0),
                &words.place(table),
                &words.step_name(made),
                &words.name(&made.0),
                &words.step_name(written),
            ),
            Obstacle::OldSnapshot(made, table) => texts::why_old_snapshot(
                language,
                &words.place(table),
                &words.step_noun(made),
                &words.name(&made.0),
            ),
            Obstacle::WaitsForGap(who, table, number, other) => texts::why_waits_for_gap(
                language,
                number,
                &words.name(other),
                &words.place(table),
                &words.name(who),
            ),
            Obstacle::LeavesIt(made, table) => texts::why_leaves_it(
                language,
                &words.place(table),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Obstacle::Waits(made) => texts::why_waits(language, &words.step_noun(made), &words.name(&made.0)),
            Obstacle::WaitsAndRenews(made) => {
                texts::why_waits_and_renews(language, &words.step_noun(made), &words.name(&made.0))
            }
            Obstacle::HeldByDead(cause) => texts::why_held_by_dead(language, &words.clause(cause)),
            Obstacle::NoReceiver(queue) => texts::why_no_receiver(language, &words.place(queue)),
            Obstacle::LockHeld(who, table) => texts::why_lock_held(language, &words.place(table), &words.name(who)),
            Obstacle::InDoubt(cause) => texts::why_in_doubt(language, &words.clause(cause)),
            Obstacle::MovedToDead(who) => texts::why_moved_to_dead(language, &words.name(who)),
            Obstacle::RetriedInOutage(party, count) => {
                texts::why_retried_in_outage(language, count, words.program.party_name(*party))
            }
            Obstacle::NeverDeleted(table) => texts::why_never_deleted(language, &words.place(table)),
            Obstacle::NotYetDeleted(made, table, column, value) => texts::why_not_yet_deleted(
                language,
                column,
                &words.place(table),
                &words.step_name(made),
                &quoted(value),
                &words.name(&made.0),
            ),
            Obstacle::ChangedAtWork(who, other, table, None) => {
                texts::why_changed_at_work(language, &words.name(other), &words.place(table), &words.name(who))
            }
            Obstacle::ChangedAtWork(who, other, table, Some((judged, last))) => texts::why_changed_at_work_by(
                language,
                &words.name(other),
                &words.place(table),
                &words.step_noun(&(*other, *last)),
                &words.place(judged),
                &words.name(who),
            ),
            Obstacle::NeverChanged(table) => texts::why_never_changed(language, &words.place(table)),
            Obstacle::ChangedByBoth(made, again, table) => texts::why_changed_by_both(
                language,
                &words.step_name(again),
                &words.name(&again.0),
                &words.place(table),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Obstacle::LastChange(made, table) => texts::why_last_change(
                language,
                &words.place(table),
                &words.step_name(made),
                &words.name(&made.0),
            ),
        }
    }
}
