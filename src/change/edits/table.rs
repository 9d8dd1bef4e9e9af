//! The table of named edits. An edit proposes texts; only a check decides whether one of them is better.
//!
//! # To add an edit
//!
//! 1. Write a function in `src/change/edits/table` that returns changed texts. It need not be right in every case, and it is also
//!    applied to its own result.
//! 2. Add a row at the end of `EDITS`, with its traits and its vetoes: no other file knows an edit by its name.
//!    Add entries to `repair-rule` and `edit-clause` in each `repair.ftl`.
//! 3. Add its name to `docs/change-a-design.md`.

mod batches;
mod claims;
mod clients;
mod dead_letters;
mod declarations;
mod errors;
mod guards;
mod idempotency_keys;
mod inbox;
mod loops;
mod messages;
mod promises;
mod recovery;
mod row;
mod sequence;
mod statuses;
mod switched;
mod textbook;
mod transactions;
mod unique_index;

pub(super) use promises::{Weaker, exactly_once_at, is_once_in_unread_queue, weakened, without_sentences};
pub use row::{Edit, EditRole};
pub(super) use row::{EditTrait, Propose, ProposeInHandler};

use crate::base::texts::{self, Language};
use crate::model::program::FindingKind::{self, *};
use row::EditTrait::*;
use row::MovedPart::*;

pub(super) const SAFE_PUBLISH: &str = "safe-publish";

const REPEATED: &[FindingKind] = &[Duplicate, WrongValue];
const MISSING: &[FindingKind] = &[Lost, Stuck, WrongValue];
const GIVEN_UP: &[FindingKind] = &[Lost, Stuck, DeadLettered];

/// Edits that an offer can name, in its order.
pub static EDITS: [Edit; 49] = [
    Edit::new("outbox", switched::outbox)
        .against(&[Phantom, Lost, Stuck, WrongValue])
        .with_traits(&[AddsRelay, MayRepeat])
        .in_textbook_form(textbook::outbox),
    Edit::new("inbox", switched::inbox)
        .against(REPEATED)
        .in_textbook_form(textbook::inbox),
    Edit::new("inbox-key", inbox::key_by_consumer)
        .against(MISSING)
        .with_vetoes(&["lock-row-per-consumer"]),
    Edit::new("one-transaction", switched::one_transaction)
        .against(&[Phantom, Lost, Duplicate, WrongValue, Stuck])
        .with_traits(&[MayRepeat, WidensTransaction])
        .moving(&[Commit])
        .with_vetoes(&["hidden-claim", "record-rolled-back", "timing-only"])
        .in_textbook_form(textbook::transaction),
    Edit::new("acknowledge-last", switched::acknowledge_last)
        .against(MISSING)
        .moving(&[Acknowledgement])
        .in_textbook_form(textbook::acknowledgement),
    Edit::new("mark-after-sending", switched::mark_after_sending)
        .against(MISSING)
        .with_traits(&[MayRepeat])
        .moving(&[Mark])
        .with_vetoes(&["request-without-claim"]),
    Edit::new("send-after-commit", sequence::send_after_commit)
        .against(&[Phantom, Duplicate, Lost, Stuck, WrongValue])
        .with_traits(&[MayLoseRequest])
        .moving(&[Commit, LockEnd, Mark])
        .with_vetoes(&["request-after-record"]),
    Edit::new("await-confirmation", declarations::await_confirmation)
        .against(MISSING)
        .with_traits(&[MayRepeat]),
    Edit::new("durable-queue", declarations::durable_queue).against(MISSING),
    Edit::new("lock-rows", switched::lock_rows)
        .against(&[Duplicate, WrongValue, OutOfOrder, Stuck, Growth])
        .with_traits(&[LocksRows, MayRepeat])
        .moving(&[LockEnd]),
    Edit::new("renew-lease", declarations::renew_lease)
        .against(&[Lost, Duplicate, WrongValue, OutOfOrder, Stuck, Blocked, DeadLettered])
        .with_traits(&[PreparesNothing]),
    Edit::new("unlimited-attempts", declarations::unlimited_attempts)
        .against(GIVEN_UP)
        .with_traits(&[Absorbs, MayRepeat]),
    Edit::new("delete-processed", declarations::delete_processed).against(&[Growth]),
    Edit::new("stable-key", idempotency_keys::stable_key).against(REPEATED),
    Edit::new("idempotency-key", idempotency_keys::idempotency_key)
        .against(&[Duplicate])
        .in_role(EditRole::Assumption)
        .with_traits(&[Absorbs, GivesKey])
        .in_textbook_form(textbook::key),
    Edit::new("deduplication", declarations::deduplication)
        .against(&[Duplicate])
        .in_role(EditRole::Assumption)
        .with_traits(&[Absorbs, NeedsRareBroker]),
    Edit::new("unique-index", unique_index::unique_index)
        .against(REPEATED)
        .with_vetoes(&["index-refuses-rows", "duplicate-skips-work"]),
    Edit::new("more-attempts", declarations::more_attempts)
        .against(GIVEN_UP)
        .with_traits(&[Absorbs, Blunt, MayRepeat, RaisesLimit])
        .moving(&[DeliveryLimit]),
    Edit::new("no-deduplication", declarations::no_deduplication)
        .against(MISSING)
        .with_traits(&[Blunt]),
    Edit::new("acknowledge-first", switched::acknowledge_first)
        .against(&[Duplicate])
        .in_role(EditRole::AtMostOnce)
        .moving(&[Acknowledgement]),
    Edit::new("mark-before-sending", switched::mark_before_sending)
        .against(&[Duplicate])
        .in_role(EditRole::AtMostOnce)
        .moving(&[Mark]),
    Edit::new("start-at-beginning", clients::start_at_beginning).against(MISSING),
    Edit::new("read-committed", clients::read_committed).against(&[Phantom, Duplicate, WrongValue]),
    Edit::new("idempotent-producer", clients::idempotent_producer).against(&[Duplicate, WrongValue, OutOfOrder]),
    Edit::new("commit-after-work", clients::commit_after_work)
        .against(MISSING)
        .with_traits(&[MayRepeat]),
    Edit::new("stop-batch", batches::stop_batch)
        .against(&[OutOfOrder, WrongValue, Duplicate])
        .with_vetoes(&["ack-covers-rest"]),
    Edit::new("one-handler", batches::one_handler)
        .against(&[Lost, Duplicate, WrongValue, OutOfOrder])
        .with_traits(&[Blunt]),
    Edit::new("resend-failed", batches::resend_failed)
        .against(MISSING)
        .with_traits(&[MayRepeat]),
    Edit::new("add-ack", declarations::add_ack).against(&[Duplicate, WrongValue, Stuck, Blocked, DeadLettered]),
    Edit::new("recheck", guards::recheck)
        .against(&[Lost, Stuck, Duplicate, WrongValue])
        .with_traits(&[GuardsWrite]),
    Edit::new("keep-state", guards::keep_state)
        .against(&[Stuck, Duplicate, WrongValue])
        .with_traits(&[GuardsWrite])
        .with_vetoes(&["result-not-stored"]),
    Edit::new("check-claim", guards::check_claim)
        .against(REPEATED)
        .with_vetoes(&["loser-keeps-lock"]),
    Edit::new("reclaim", claims::reclaim)
        .against(&[Lost, Stuck])
        .with_traits(&[MayRepeat])
        .with_vetoes(&[
            "second-sweeper",
            "final-state-swept",
            "other-state-restored",
            "count-repeated",
        ]),
    Edit::new("acknowledge-each", loops::acknowledge_each)
        .against(&[Lost, Duplicate, WrongValue, Blocked, DeadLettered])
        .with_traits(&[MayRepeat])
        .with_vetoes(&["ack-before-result"]),
    Edit::new("park-row", loops::park_row).against(&[Blocked]),
    Edit::new("group-by-key", messages::group_by_key).against(&[OutOfOrder, WrongValue]),
    Edit::new("own-id", messages::own_id).against(MISSING),
    Edit::new("raise-error", errors::raise_error)
        .against(MISSING)
        .with_traits(&[Blunt, MayRepeat])
        .with_vetoes(&["failure-skips-entries", "failure-loses-memory", "failure-skips-count"]),
    Edit::new("fetch-one", batches::fetch_one).against(&[Duplicate, Blocked, DeadLettered]),
    Edit::new("dead-letter", dead_letters::dead_letter)
        .against(&[Blocked])
        .with_traits(&[Blunt])
        .moving(&[DeliveryLimit]),
    Edit::new("release-periodically", recovery::release_periodically)
        .against(&[Lost, Stuck, Blocked])
        .with_traits(&[MayRepeat]),
    Edit::new("forward-status", statuses::forward_status)
        .against(&[Lost, Stuck, WrongValue, OutOfOrder, Phantom])
        .with_traits(&[GuardsWrite])
        .in_textbook_form(statuses::in_handler),
    Edit::new("reject-poison", dead_letters::reject_poison)
        .against(&[Blocked])
        .with_traits(&[Blunt]),
    Edit::new("keep-dead-letters", dead_letters::keep_dead_letters)
        .against(&[Lost, Stuck])
        .moving(&[DeliveryLimit])
        .in_textbook_form(dead_letters::in_handler),
    Edit::new("state-prefetch", batches::state_prefetch).against(&[Lost, Duplicate, OutOfOrder, DeadLettered]),
    Edit::new("refuse-when-full", declarations::refuse_when_full).against(MISSING),
    Edit::new("no-retries", clients::no_retries)
        .against(&[Duplicate])
        .with_traits(&[Blunt]),
    Edit::new("message-group", messages::message_group).against(&[Lost, Stuck, Blocked]),
    // Each other offer that holds includes it; see `Offer::state_safeguards`.
    Edit::new(SAFE_PUBLISH, clients::safe_publish).against(MISSING),
];

/// `None` for the name of a choice or of a changed number.
pub(super) fn edit_named(name: &str) -> Option<&'static Edit> {
    EDITS.iter().find(|edit| edit.name == name)
}

/// "outbox + inbox".
pub(super) fn joined_names(names: &[&str], language: Language) -> String {
    // An edit can be made in several places.
    let first_uses = names
        .iter()
        .enumerate()
        .filter(|(at, name)| !names[..*at].contains(name));
    Vec::from_iter(first_uses.map(|(_, name)| texts::repair_rule(language, name))).join(" + ")
}
