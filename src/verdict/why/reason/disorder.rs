//! Why something happened too early, without a cause, or out of order.

use super::{Made, ReasonWords};
use crate::program::Relation;
use crate::simulation::trace::InstanceId;
use crate::texts::{self, duration};
use crate::value::Millis;
use crate::verdict::why::interruption::Interruption;

/// Each variant is explained by its sentence in `locales/en/explanations.ftl`: `EffectBeforeRollback` by `why-effect-before-rollback`. The first instance is the one that acted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::verdict) enum Disorder {
    EffectBeforeCommit(Made, Relation),
    EffectBeforeRollback(Interruption, Made, Relation),
    EffectOfRolledBack(Made, Relation),
    EffectAfterRollback(Made, Relation),
    CauseMissing(Interruption, Relation),
    NoCause(Made, Relation),
    Overtaken(Made, InstanceId),
    OvertakenInPause(InstanceId, InstanceId),
    SkippedLocked(InstanceId, InstanceId, Relation),
    RetriedLater(Interruption),
    ArrivedLater(Made, Millis),
    SentLater(Made),
    /// The step that wrote it, and the one that had changed the row in the meantime.
    OldValue(Made, Made, Relation),
    ChangedTooEarly(Made, Relation),
}

impl Disorder {
    pub fn sentence(&self, words: &ReasonWords<'_>) -> String {
        let language = words.language;
        match self {
            Disorder::EffectBeforeCommit(made, table) => {
                texts::why_effect_before_commit(language, &words.place(table), &words.step(made), &words.name(&made.0))
            }
            Disorder::EffectBeforeRollback(cause, made, table) => texts::why_effect_before_rollback(
                language,
                &words.clause(cause),
                &words.place(table),
                &words.step(made),
                &words.name(&made.0),
            ),
            Disorder::EffectOfRolledBack(made, table) => {
                texts::why_effect_of_rolled_back(language, &words.place(table), &words.step(made), &words.name(&made.0))
            }
            Disorder::EffectAfterRollback(made, table) => {
                texts::why_effect_after_rollback(language, &words.place(table), &words.step(made), &words.name(&made.0))
            }
            Disorder::CauseMissing(cause, table) => {
                texts::why_cause_missing(language, &words.clause(cause), &words.place(table))
            }
            Disorder::NoCause(made, table) => {
                texts::why_no_cause(language, &words.place(table), &words.step(made), &words.name(&made.0))
            }
            Disorder::Overtaken(made, other) => texts::why_overtaken(
                language,
                &words.name(other),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Disorder::OvertakenInPause(who, other) => {
                texts::why_overtaken_in_pause(language, &words.name(other), &words.name(who))
            }
            Disorder::SkippedLocked(who, other, table) => {
                texts::why_skipped_locked(language, &words.name(other), &words.place(table), &words.name(who))
            }
            Disorder::RetriedLater(cause) => texts::why_retried_later(language, &words.clause(cause)),
            Disorder::ArrivedLater(made, late) => texts::why_arrived_later(
                language,
                &duration(*late, language),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Disorder::OldValue(made, change, table) => texts::why_old_value(
                language,
                &words.step_name(change),
                &words.name(&change.0),
                &words.place(table),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Disorder::ChangedTooEarly(made, table) => {
                texts::why_changed_too_early(language, &words.place(table), &words.step(made), &words.name(&made.0))
            }
            Disorder::SentLater(made) => texts::why_sent_later(language, &words.step_name(made), &words.name(&made.0)),
        }
    }
}
