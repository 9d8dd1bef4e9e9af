//! Why a fault broke no promise.

use super::{Made, ReasonWords};
use crate::program::{Party, Relation};
use crate::simulation::trace::InstanceId;
use crate::texts;
use crate::verdict::why::interruption::Interruption;

/// Each variant is explained by its sentence in `locales/en/explanations.ftl`: `RowStillOpen` by `survived-row-still-open`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::verdict) enum Survival {
    NothingFailed,
    Happened(Interruption),
    Paused(InstanceId),
    Delayed(Made),
    // How the work went on
    DeliveredAgain,
    RowStillOpen(Made, Relation),
    ReadAgain(InstanceId),
    TriedAgain(Made),
    Waited(Relation),
    /// An outage in which nobody asked for the party.
    NotNeeded(Party),
    IdleWhenDown(Party),
    WaitedForLock(InstanceId, InstanceId, Relation),
    RolledBack,
    Finished(InstanceId),
    FinishedBeforeStop(InstanceId),
    // Why it was not done twice
    CopyRefused(Made, Relation),
    CopyFound(Made, Relation),
    CallRecognised(Relation),
    CopyDiscarded(Relation),
    ClaimOutdated(Made, Relation),
    LateAckRefused(InstanceId),
}

impl Survival {
    pub fn sentence(&self, words: &ReasonWords<'_>) -> String {
        let language = words.language;
        match self {
            Survival::NothingFailed => texts::survived_nothing_failed(language).to_owned(),
            Survival::Happened(cause) => format!("{}.", words.clause(cause)),
            Survival::Paused(who) => texts::survived_paused(language, &words.name(who)),
            Survival::Delayed(made) => texts::survived_delayed(language, &words.step_name(made), &words.name(&made.0)),
            Survival::DeliveredAgain => texts::survived_delivered_again(language).to_owned(),
            Survival::RowStillOpen(made, table) => texts::survived_row_still_open(
                language,
                &words.place(table),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Survival::ReadAgain(who) => texts::survived_read_again(language, &words.name(who)),
            Survival::TriedAgain(made) => {
                texts::survived_tried_again(language, &words.step(made), &words.name(&made.0))
            }
            Survival::Waited(queue) => texts::survived_waited(language, &words.place(queue)),
            Survival::NotNeeded(party) => texts::survived_not_needed(language, words.program.party_name(*party)),
            Survival::IdleWhenDown(party) => texts::survived_idle_when_down(language, words.program.party_name(*party)),
            Survival::WaitedForLock(who, other, table) => {
                texts::survived_waited_for_lock(language, &words.name(other), &words.place(table), &words.name(who))
            }
            Survival::RolledBack => texts::survived_rolled_back(language).to_owned(),
            Survival::Finished(who) => texts::survived_finished(language, &words.name(who)),
            Survival::FinishedBeforeStop(who) => texts::survived_finished_before_stop(language, &words.name(who)),
            Survival::CopyRefused(made, table) => {
                texts::survived_copy_refused(language, &words.place(table), &words.step_name(made))
            }
            Survival::CopyFound(made, table) => texts::survived_copy_found(
                language,
                &words.place(table),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Survival::CallRecognised(party) => texts::survived_call_recognised(language, &words.place(party)),
            Survival::CopyDiscarded(queue) => texts::survived_copy_discarded(language, &words.place(queue)),
            Survival::ClaimOutdated(made, table) => texts::survived_claim_outdated(
                language,
                &words.place(table),
                &words.step_name(made),
                &words.name(&made.0),
            ),
            Survival::LateAckRefused(who) => texts::survived_late_ack_refused(language, &words.name(who)),
        }
    }
}
