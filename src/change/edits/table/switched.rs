//! Edits that set a switch, so that the switch shows them and can take them back.

use super::{Propose, loops, sequence, transactions};
use crate::change::edits::read;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::{action, does, table};
use crate::change::edits::switches::{
    AFTER, BEFORE, FIRST, LAST, ON, SAME, SwitchKind, WAIT, set_to, with_joined_inbox, with_lasting_lock,
};
use crate::change::edits::writing::borders::{with_rollbacks, with_transactions_in_caller};
use crate::language::outline::{Body, Outline};

/// Stores the request in the transaction of the work; a relay sends it.
pub fn outbox(editable: &Editable<'_>) -> Vec<String> {
    let mut texts = set_to(editable, SwitchKind::Outbox, ON);
    // The switch takes only requests that follow each other, and its transaction must not span another one.
    for (service, text) in sequence::with_requests_gathered(editable) {
        let Some(scenario) = read(&text) else { continue };
        let gathered = Editable::new(&text, &scenario);
        let Some(block) = gathered.declared("service").find(|block| block.name() == service) else {
            continue;
        };
        let unchanged = &text[gathered.lines(block)];
        let stored = set_to(&gathered, SwitchKind::Outbox, ON).into_iter();
        texts.extend(stored.filter(|edited| !edited.contains(unchanged)));
    }
    let split = blocks_with_two_outboxes(editable.text);
    texts.retain(|edited| blocks_with_two_outboxes(edited) <= split);
    texts
}

/// With an outbox and a relay for each request, the later request no longer waits for the earlier one.
fn blocks_with_two_outboxes(text: &str) -> usize {
    let outline = Outline::new(text);
    let has_two = |body: &&Body<'_>| {
        let inserts = body
            .statements
            .iter()
            .filter(|statement| does(statement.block, &["insert"]));
        let mut outboxes = inserts
            .filter_map(|insert| table(action(insert.block)))
            .filter(|name| name.starts_with("outbox"));
        outboxes
            .next()
            .is_some_and(|first| outboxes.any(|other| other != first))
    };
    outline.bodies().iter().filter(has_two).count()
}

/// Stores the message id in the transaction of the work.
pub fn inbox(editable: &Editable<'_>) -> Vec<String> {
    [
        set_to(editable, SwitchKind::Inbox, SAME),
        through_methods(editable, loops::inbox_for_each),
    ]
    .concat()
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
