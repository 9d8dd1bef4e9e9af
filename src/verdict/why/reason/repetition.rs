//! Why something happened twice: the second attempt, and why nothing recognised it.

use super::{Made, ReasonWords};
use crate::program::{Party, Relation};
use crate::simulation::trace::InstanceId;
use crate::texts;
use crate::value::Name;
use crate::verdict::why::interruption::Interruption;

/// Each variant is explained by its sentence in `locales/en/explanations.ftl`: `AckLost` by `why-ack-lost`. The first instance is the one that acted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::verdict) enum Repetition {
    // Why a message was delivered again
    Redelivered(Interruption),
    AckLost(InstanceId),
    StoppedBeforeAck(InstanceId),
    Returned(InstanceId),
    ReturnedAfterFailure(Interruption),
    BrokerDown(InstanceId, Party),
    LeaseExpiredInPause(InstanceId),
    PartitionLostInPause(InstanceId, Relation),
    LeaseExpiredAtWork(InstanceId),
    LeaseExpiredPrefetched(InstanceId),
    NotAcknowledged(InstanceId),
    Disconnected(InstanceId),
    Redriven(InstanceId),
    RenewalFailed(InstanceId),
    OtherGroup(InstanceId, InstanceId, Relation),
    // Why something was done again
    Repeated(Interruption, Made),
    /// The mark that was rolled back.
    MarkRolledBack(Interruption, Made, u16),
    GaveUpWaiting(Made),
    PositionNotStored(Interruption, Made, Relation),
    PositionTooOld(Made, Relation),
    ExecutedTwice(Made),
    /// Two instances of a service.
    DoneByEach(Made, InstanceId),
    DoneByBoth(Made, Made),
    /// True: the first one was paused.
    TakenOver(InstanceId, InstanceId, Relation, bool),
    FoundInPause(InstanceId, InstanceId, Relation),
    FoundBeforeOwnMark(Made, Relation),
    ReleasedAtWork(InstanceId, InstanceId, Relation),
    /// The step of the other instance that marked the row.
    FoundBeforeMark(InstanceId, Made, Relation),
    FoundAtWork(InstanceId, InstanceId, Relation),
    NeverMarked(Made, Relation),
    LockNotHeld(Made, InstanceId, Relation),
    // Why the second attempt was not recognised
    NewKey(Name),
    /// The queue remembers ids only for a time.
    IdForgotten(Relation),
    RecordDeleted(InstanceId, Relation),
    CheckedTooEarly(InstanceId, Relation),
    Race(InstanceId, InstanceId, Relation),
    RecordMissing(InstanceId, Relation),
    EffectNotRolledBack(InstanceId, Relation),
    NoRecord(InstanceId),
    MemoryLost(InstanceId),
    MemoryTooLate(InstanceId),
}

impl Repetition {
    pub fn sentence(&self, words: &ReasonWords<'_>) -> String {
        let language = words.language;
        match self {
            Repetition::Redelivered(cause) => texts::why_redelivered(language, &words.clause(cause)),
            Repetition::AckLost(who) => texts::why_ack_lost(language, &words.name(who)),
            Repetition::StoppedBeforeAck(who) => texts::why_stopped_before_ack(language, &words.name(who)),
            Repetition::Returned(who) => texts::why_returned(language, &words.name(who)),
            Repetition::ReturnedAfterFailure(cause) => {
                texts::why_returned_after_failure(language, &words.clause(cause))
            }
            Repetition::BrokerDown(who, party) => {
                texts::why_broker_down(language, words.program.party_name(*party), &words.name(who))
            }
            Repetition::LeaseExpiredInPause(who) => texts::why_lease_expired_in_pause(language, &words.name(who)),
            Repetition::PartitionLostInPause(who, queue) => {
                texts::why_partition_lost_in_pause(language, &words.place(queue), &words.name(who))
            }
            Repetition::LeaseExpiredAtWork(who) => texts::why_lease_expired_at_work(language, &words.name(who)),
            Repetition::LeaseExpiredPrefetched(who) => texts::why_lease_expired_prefetched(language, &words.name(who)),
            Repetition::NotAcknowledged(who) => texts::why_not_acknowledged(language, &words.name(who)),
            Repetition::Disconnected(who) => texts::why_disconnected(language, &words.name(who)),
            Repetition::Redriven(who) => texts::why_redriven(language, &words.name(who)),
            Repetition::Repeated(cause, again) if cause.who() == again.0 && cause.is_about_process() => {
                texts::why_repeated_itself(language, &words.clause(cause), &words.step(again))
            }
            Repetition::Repeated(cause, again) => texts::why_repeated(
                language,
                &words.clause(cause),
                &words.step(again),
                &words.name(&again.0),
            ),
            Repetition::MarkRolledBack(cause, again, mark) => texts::why_mark_rolled_back(
                language,
                &words.clause(cause),
                &words.step(&(cause.who(), *mark)),
                &words.step(again),
                &words.name(&again.0),
            ),
            Repetition::GaveUpWaiting(made) => {
                texts::why_gave_up_waiting(language, &words.step_noun(made), &words.name(&made.0))
            }
            Repetition::PositionNotStored(cause, again, table) => texts::why_position_not_stored(
                language,
                &words.clause(cause),
                &words.place(table),
                &words.step(again),
                &words.name(&again.0),
            ),
            Repetition::PositionTooOld(again, table) => {
                texts::why_position_too_old(language, &words.place(table), &words.step(again), &words.name(&again.0))
            }
            Repetition::ExecutedTwice(made) => {
                texts::why_executed_twice(language, &words.step(made), &words.name(&made.0))
            }
            Repetition::DoneByEach(made, other) => {
                texts::why_done_by_each(language, &words.name(other), &words.step(made), &words.name(&made.0))
            }
            Repetition::DoneByBoth(made, again) => texts::why_done_by_both(
                language,
                &words.step(again),
                &words.name(&again.0),
                &words.step(made),
                &words.name(&made.0),
            ),
            Repetition::TakenOver(who, other, table, false) => {
                texts::why_taken_over(language, &words.name(other), &words.place(table), &words.name(who))
            }
            Repetition::TakenOver(who, other, table, true) => {
                texts::why_taken_over_in_pause(language, &words.name(other), &words.place(table), &words.name(who))
            }
            Repetition::FoundInPause(who, other, table) => {
                texts::why_found_in_pause(language, &words.name(other), &words.place(table), &words.name(who))
            }
            Repetition::FoundBeforeOwnMark(mark, table) => texts::why_found_before_own_mark(
                language,
                &words.place(table),
                &words.step_noun(mark),
                &words.name(&mark.0),
            ),
            Repetition::ReleasedAtWork(who, other, table) => {
                texts::why_released_at_work(language, &words.name(other), &words.place(table), &words.name(who))
            }
            Repetition::FoundBeforeMark(who, mark, table) => texts::why_found_before_mark(
                language,
                &words.name(&mark.0),
                &words.place(table),
                &words.step_name(mark),
                &words.name(who),
            ),
            Repetition::FoundAtWork(who, other, table) => {
                texts::why_found_at_work(language, &words.name(other), &words.place(table), &words.name(who))
            }
            Repetition::NeverMarked(again, table) => {
                texts::why_never_marked(language, &words.place(table), &words.step(again), &words.name(&again.0))
            }
            Repetition::IdForgotten(queue) => texts::why_id_forgotten(language, &words.place(queue)),
            Repetition::RenewalFailed(who) => texts::why_renewal_failed(language, &words.name(who)),
            Repetition::OtherGroup(who, other, queue) => {
                texts::why_other_group(language, &words.name(other), &words.place(queue), &words.name(who))
            }
            Repetition::LockNotHeld(lock, other, table) => texts::why_lock_not_held(
                language,
                &words.name(other),
                &words.place(table),
                &words.step_name(lock),
                &words.name(&lock.0),
            ),
            Repetition::NewKey(column) => texts::why_new_key(language, column),
            Repetition::RecordDeleted(who, table) => {
                texts::why_record_deleted(language, &words.place(table), &words.name(who))
            }
            Repetition::CheckedTooEarly(who, table) => {
                texts::why_checked_too_early(language, &words.place(table), &words.name(who))
            }
            Repetition::Race(who, other, table) => {
                texts::why_race(language, &words.name(other), &words.place(table), &words.name(who))
            }
            Repetition::RecordMissing(who, table) => {
                texts::why_record_missing(language, &words.place(table), &words.name(who))
            }
            Repetition::EffectNotRolledBack(who, table) => {
                texts::why_effect_not_rolled_back(language, &words.place(table), &words.name(who))
            }
            Repetition::NoRecord(who) => texts::why_no_record(language, &words.name(who)),
            Repetition::MemoryLost(who) => texts::why_memory_lost(language, &words.name(who)),
            Repetition::MemoryTooLate(who) => texts::why_memory_too_late(language, &words.name(who)),
        }
    }
}
