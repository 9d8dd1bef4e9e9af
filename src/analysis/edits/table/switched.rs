//! Edits that set a switch, so that the switch shows them and can take them back.

use super::editable::Editable;
use super::{loops, sequence, transactions};
use crate::analysis::edits::switches::{
    AFTER, BEFORE, FIRST, LAST, ON, SAME, SwitchKind, WAIT, set_to, with_joined_inbox, with_lasting_lock,
};

/// Stores the request in the transaction of the work; a relay sends it.
pub fn outbox(editable: &Editable<'_>) -> Vec<String> {
    set_to(editable, SwitchKind::Outbox, ON)
}

/// Stores the message id in the transaction of the work.
pub fn inbox(editable: &Editable<'_>) -> Vec<String> {
    [
        set_to(editable, SwitchKind::Inbox, SAME),
        loops::inbox_for_each(editable),
    ]
    .concat()
}

pub fn one_transaction(editable: &Editable<'_>) -> Vec<String> {
    [transactions::one_transaction(editable), with_joined_inbox(editable)].concat()
}

pub fn acknowledge_last(editable: &Editable<'_>) -> Vec<String> {
    set_to(editable, SwitchKind::Ack, LAST)
}

pub fn acknowledge_first(editable: &Editable<'_>) -> Vec<String> {
    set_to(editable, SwitchKind::Ack, FIRST)
}

/// The switch covers only relays. `sequence` covers other services that mark their requests.
pub fn mark_after_sending(editable: &Editable<'_>) -> Vec<String> {
    [
        set_to(editable, SwitchKind::Mark, AFTER),
        sequence::write_after_sending(editable),
    ]
    .concat()
}

pub fn mark_before_sending(editable: &Editable<'_>) -> Vec<String> {
    set_to(editable, SwitchKind::Mark, BEFORE)
}

/// The switch covers only rows that are changed later. `lock_any_read` covers other rows that a decision depends on.
pub fn lock_rows(editable: &Editable<'_>) -> Vec<String> {
    let mut waiting = set_to(editable, SwitchKind::Locks, WAIT);
    // A select that skips locked rows only lacks its transaction.
    let skips = |text: &str| text.matches("skip locked").count();
    waiting.retain(|text| skips(text) >= skips(editable.text));
    let texts = waiting
        .into_iter()
        .chain(transactions::lock_any_read(editable))
        .chain(with_lasting_lock(editable));
    texts.map(|text| transactions::with_locks_released(&text)).collect()
}
