//! Why something never happened.

use super::{Made, Reason, ReasonWords};
use crate::program::Relation;
use crate::simulation::trace::InstanceId;
use crate::texts;
use crate::value::Value;
use crate::verdict::label::quoted;
use crate::verdict::why::interruption::Interruption;

/// Each variant is explained by its sentence in `locales/en/explanations.ftl`: `RetryForgotten` by `why-retry-forgotten`. The first instance is the one that acted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::verdict) enum Loss {
    TakenForFailed(Interruption),
    NotRetried(Interruption),
    RetryForgotten(Interruption),
    /// The step that did not wait, and the one whose result it did not wait for.
    NotAwaited(Option<Made>, Made, Interruption),
    RolledBack(Interruption, Made),
    /// The cause, which another transaction had committed before.
    RolledBackAfterCommit(Interruption, Made, Relation),
    /// The rollback, and the step that it undid.
    RolledBackBy(Made, u16),
    Deduplicated(Made, Relation, Value),
    Unroutable(Made),
    KeyUsed(Made, Relation),
    Forgotten(Interruption),
    Unfinished(Interruption),
    LeftInMemory(InstanceId),
    AckedIntoMemory(InstanceId),
    NeverCommitted(Made),
    ReadTooEarly(Made, Relation),
    StillWaits(Made, Option<Interruption>),
    MarkedBefore(Interruption, Made, Relation),
    DeletedBefore(Interruption, Relation),
    ClosedForOther(InstanceId, InstanceId, Relation, Option<Interruption>),
    ClosedWithoutEffect(InstanceId, Relation),
    ClosedUnread(Made, Relation),
    ClosedAfterFailure(Interruption, Made, Relation),
    /// The step that deleted the row, and the instance that was at work.
    DeletedAtWork(Made, InstanceId, Relation),
    DeletedUnsent(InstanceId, Relation),
    AckedBefore(Interruption),
    AckedAfterFailure(Interruption),
    StaleAck(InstanceId, InstanceId, Option<Interruption>),
    AckOfDuplicate(InstanceId, InstanceId, Option<Interruption>),
    NotedBeforeWork(Interruption),
    RecordedAlone(Interruption, Relation),
    FoundRecord(InstanceId, Relation),
    KeyTaken(InstanceId, InstanceId, Relation),
    OtherReceiver(InstanceId, Relation),
    OffsetPassed(InstanceId, Option<Interruption>),
    VolatileQueue(Relation),
    NobodyListened(Relation),
    /// The interruption that kept the only receiver from finishing.
    OnlyCopyLost(Interruption, Relation),
    CommittedLate(InstanceId, Relation),
    NoMaker(Relation),
    FinishedWithout(Made, Relation),
    AckedWithout(InstanceId, Relation),
    /// Why the attempts failed.
    GivenUp(Box<Reason>, Relation),
    Exhausted(Relation),
    Expired(Relation),
    ExpiredUnread(Relation),
    FailedAndRolledBack(Interruption),
}

impl Loss {
    pub fn sentence(&self, words: &ReasonWords<'_>) -> String {
        let language = words.language;
        match self {
            Loss::TakenForFailed(cause) => {
                texts::why_taken_for_failed(language, &words.clause(cause), &words.name(&cause.who()))
            }
            Loss::NotRetried(cause) => texts::why_not_retried(language, &words.clause(cause)),
            Loss::RetryForgotten(cause) => {
                texts::why_retry_forgotten(language, &words.clause(cause), &words.name(&cause.who()))
            }
            Loss::NotAwaited(Some(done), made, cause) => texts::why_not_awaited(
                language,
                &words.clause(cause),
                &words.step(done),
                &words.step(made),
                &words.name(&made.0),
            ),
            Loss::NotAwaited(None, made, cause) => {
                texts::why_not_awaited_ack(language, &words.clause(cause), &words.step(made), &words.name(&made.0))
            }
            Loss::RolledBack(cause, made) => texts::why_rolled_back(language, &words.clause(cause), &words.step(made)),
            Loss::RolledBackAfterCommit(cause, made, table) => texts::why_rolled_back_after_commit(
                language,
                &words.clause(cause),
                &words.place(table),
                &words.step(made),
            ),
            Loss::RolledBackBy(rollback, made) => texts::why_rolled_back_by(
                language,
                &words.step_name(rollback),
                &words.step(&(rollback.0, *made)),
                &words.name(&rollback.0),
            ),
            Loss::Deduplicated(made, queue, key) => texts::why_deduplicated(
                language,
                &quoted(key),
                &words.place(queue),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Loss::Unroutable(made) => texts::why_unroutable(language, &words.step_name(made), &words.name(&made.0)),
            Loss::KeyUsed(made, party) => texts::why_key_used(
                language,
                &words.place(party),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Loss::Forgotten(cause) => texts::why_forgotten(language, &words.clause(cause)),
            Loss::Unfinished(cause) => texts::why_unfinished(language, &words.clause(cause)),
            Loss::AckedIntoMemory(who) => texts::why_acked_into_memory(language, &words.name(who)),
            Loss::NeverCommitted(made) => texts::why_never_committed(language, &words.step(made), &words.name(&made.0)),
            Loss::ReadTooEarly(made, table) => {
                texts::why_read_too_early(language, &words.place(table), &words.step(made), &words.name(&made.0))
            }
            Loss::LeftInMemory(who) => texts::why_left_in_memory(language, &words.name(who)),
            Loss::StillWaits(made, Some(cause)) => texts::why_still_waits_after(
                language,
                &words.clause(cause),
                &words.step_noun(made),
                &words.name(&made.0),
            ),
            Loss::StillWaits(made, None) => {
                texts::why_still_waits(language, &words.step_noun(made), &words.name(&made.0))
            }
            Loss::MarkedBefore(cause, mark, table) => texts::why_marked_before(
                language,
                &words.clause(cause),
                &words.place(table),
                &words.step_name(mark),
            ),
            Loss::DeletedBefore(cause, table) => {
                texts::why_deleted_before(language, &words.clause(cause), &words.place(table))
            }
            Loss::ClosedForOther(who, other, table, then) => words.then(
                texts::why_closed_for_other(language, &words.name(other), &words.place(table), &words.name(who)),
                then.as_ref(),
            ),
            Loss::ClosedUnread(mark, table) => texts::why_closed_unread(
                language,
                &words.place(table),
                &words.step_name(mark),
                &words.name(&mark.0),
            ),
            Loss::ClosedAfterFailure(cause, mark, table) => texts::why_closed_after_failure(
                language,
                &words.clause(cause),
                &words.place(table),
                &words.step_noun(mark),
            ),
            Loss::ClosedWithoutEffect(who, table) => {
                texts::why_closed_without_effect(language, &words.place(table), &words.name(who))
            }
            Loss::DeletedAtWork(made, other, table) => texts::why_deleted_at_work(
                language,
                &words.name(other),
                &words.place(table),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Loss::DeletedUnsent(who, table) => {
                texts::why_deleted_unsent(language, &words.place(table), &words.name(who))
            }
            Loss::AckedBefore(cause) => texts::why_acked_before(language, &words.clause(cause)),
            Loss::AckedAfterFailure(cause) => texts::why_acked_after_failure(language, &words.clause(cause)),
            Loss::StaleAck(who, other, then) => words.then(
                texts::why_stale_ack(language, &words.name(other), &words.name(who)),
                then.as_ref(),
            ),
            Loss::AckOfDuplicate(who, other, then) => words.then(
                texts::why_ack_of_duplicate(language, &words.name(other), &words.name(who)),
                then.as_ref(),
            ),
            Loss::NotedBeforeWork(cause) => texts::why_noted_before_work(language, &words.clause(cause)),
            Loss::RecordedAlone(cause, table) => {
                texts::why_recorded_alone(language, &words.clause(cause), &words.place(table))
            }
            Loss::FoundRecord(who, table) => texts::why_found_record(language, &words.place(table), &words.name(who)),
            Loss::KeyTaken(other, who, table) => {
                texts::why_key_taken(language, &words.name(other), &words.place(table), &words.name(who))
            }
            Loss::OtherReceiver(who, queue) => {
                texts::why_other_receiver(language, &words.place(queue), &words.name(who))
            }
            Loss::OffsetPassed(who, cause) => {
                let passed = texts::why_offset_passed(language, &words.name(who));
                match cause {
                    Some(cause) => format!("{}. {passed}", words.clause(cause)),
                    None => passed,
                }
            }
            Loss::VolatileQueue(queue) => texts::why_volatile_queue(language, &words.place(queue)),
            Loss::NobodyListened(queue) => texts::why_nobody_listened(language, &words.place(queue)),
            Loss::OnlyCopyLost(cause, queue) => {
                texts::why_only_copy_lost(language, &words.clause(cause), &words.place(queue))
            }
            Loss::CommittedLate(who, table) => {
                texts::why_committed_late(language, &words.place(table), &words.name(who))
            }
            Loss::NoMaker(relation) => texts::why_no_maker(language, &words.place(relation)),
            Loss::AckedWithout(who, relation) => {
                texts::why_acked_without(language, &words.place(relation), &words.name(who))
            }
            Loss::FinishedWithout(made, relation) => texts::why_finished_without(
                language,
                &words.place(relation),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Loss::GivenUp(reason, queue) => texts::why_given_up(language, &words.place(queue), &words.sentence(reason)),
            Loss::Exhausted(queue) => texts::why_exhausted(language, &words.place(queue)),
            Loss::ExpiredUnread(queue) => texts::why_expired_unread(language, &words.place(queue)),
            Loss::FailedAndRolledBack(cause) => texts::why_failed_and_rolled_back(language, &words.clause(cause)),
            Loss::Expired(queue) => texts::why_expired(language, &words.place(queue)),
        }
    }
}
