//! Edits that set a switch, so that the switch shows them and can take them back.

use super::{Propose, loops, sequence, textbook, transactions};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::handler::Handler;
use crate::change::edits::reading::outbox::outboxes;
use crate::change::edits::reading::words::{action, does};
use crate::change::edits::switches::{
    AFTER, BEFORE, FIRST, LAST, ON, SKIP, SwitchKind, WAIT, set_to, set_where, with_inbox, with_joined_inbox,
    with_lasting_lock,
};
use crate::change::edits::writing::borders::{with_rollbacks, with_transactions_in_caller};
use crate::change::edits::writing::work_ids::with_id_known;
use crate::language::outline::Block;

/// Stores a request, or all requests of a handler, in the transaction of the work; a relay sends them.
pub fn outbox(editable: &Editable<'_>) -> Vec<String> {
    let of_handlers = editable
        .triggers()
        .flat_map(|trigger| textbook::outbox(editable, trigger));
    of_handlers.chain(set_to(editable, SwitchKind::Outbox, ON)).collect()
}

/// Stores the message id in the transaction of the work.
pub fn inbox(editable: &Editable<'_>) -> Vec<String> {
    let mut texts = Vec::new();
    for trigger in editable
        .triggers()
        .filter(|trigger| trigger.is("receive") || trigger.is("handle"))
    {
        let (Some(handler), Some(known)) = (Handler::at(editable, trigger), with_id_known(editable, trigger)) else {
            continue;
        };
        texts.extend(editable.then(&known, |known| {
            let trigger = handler.find(known)?;
            match known.takes_batch(trigger) {
                true => textbook::with_changed(known, trigger, through_methods(known, loops::inbox_for_each)).next(),
                false => with_inbox(known, trigger),
            }
        }));
    }
    texts
}

pub fn one_transaction(editable: &Editable<'_>) -> Vec<String> {
    [
        through_methods(editable, transactions::one_transaction),
        with_joined_inbox(editable),
    ]
    .concat()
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

/// A relay with several routes marks early on one of them, so that it loses no other request.
pub fn mark_before_sending(editable: &Editable<'_>) -> Vec<String> {
    let mut texts = set_to(editable, SwitchKind::Mark, BEFORE);
    for outbox in outboxes(editable) {
        let is_mark = |line: &&Block<'_>| editable.changes_rows_of(line, outbox.table.relation);
        let Some(mark) = outbox.relay().trigger.descendants().into_iter().rfind(is_mark) else {
            continue;
        };
        let routes = outbox.routes().unwrap_or_default().into_iter();
        let calls = routes
            .filter_map(|route| route.branch.children.first())
            .filter(|line| does(line, &["call"]));
        texts.extend(editable.each(calls.map(|call| {
            let start = editable.lines(call).start;
            editable.new_lines(start, start, &editable.code(action(mark)))
        })));
    }
    texts
}

/// The switch covers only rows that are changed later. `lock_any_read` covers other rows that a decision depends on.
pub fn lock_rows(editable: &Editable<'_>) -> Vec<String> {
    // A select that skips locked rows only lacks its transaction.
    let texts = set_where(editable, SwitchKind::Locks, WAIT, |current| current != SKIP)
        .into_iter()
        .chain(through_methods(editable, transactions::lock_any_read))
        .chain(with_lasting_lock(editable));
    texts.map(|text| transactions::with_locks_released(&text)).collect()
}

/// The texts of an edit that sets borders, also those for which the transaction of a method must first move to its caller.
fn through_methods(editable: &Editable<'_>, propose: Propose) -> Vec<String> {
    let mut texts = propose(editable);
    for (index, caller) in editable.service_members().enumerate() {
        if let Some((text, scenario)) = with_transactions_in_caller(editable, caller) {
            let hoisted = Editable::new(&text, &scenario);
            let Some(block) = hoisted.service_members().nth(index) else {
                continue;
            };
            let lines = &text[hoisted.lines(block)];
            texts.extend(propose(&hoisted).into_iter().filter(|edited| !edited.contains(lines)));
        }
    }
    texts.into_iter().map(|text| with_rollbacks(editable, text)).collect()
}
