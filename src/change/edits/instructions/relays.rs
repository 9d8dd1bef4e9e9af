//! The *standard relay*: one that is still as an edit has written it. Its sentences and its SQL are proven by tests, so a review can
//! give them in place of its steps. Any other relay is told step by step, like a handler.

use crate::change::edits::outbox::{mark, poll};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::{Outbox, outboxes};
use crate::change::edits::reading::words::{action, encloses};
use crate::language::outline::{Block, Words};
use crate::model::program::Relation;

pub(super) struct StandardRelay<'d> {
    pub outbox: Outbox<'d>,
}

impl<'d> StandardRelay<'d> {
    pub fn all(editable: &'d Editable<'d>) -> Vec<StandardRelay<'d>> {
        let relays = outboxes(editable).into_iter().map(|outbox| StandardRelay { outbox });
        relays.filter(|relay| relay.is_standard(editable)).collect()
    }

    /// Compares all lines but those of the routes with a relay that has none.
    fn is_standard(&self, editable: &'d Editable<'d>) -> bool {
        let (outbox, relay) = (&self.outbox, self.outbox.relay());
        let source = &relay.source.words;
        let columns = source.locate("position").zip(source.locate("from"));
        let Some(columns) = columns.and_then(|(first, from)| source.get(first.end..from.start)) else {
            return false;
        };
        let expected = poll(
            &outbox.table.name(),
            &editable.code(columns),
            "",
            relay.item_key.is_some(),
        );

        let sending = Vec::from_iter(
            relay
                .sends
                .iter()
                .map(|send| self.branch_of(editable, send).unwrap_or(send)),
        );
        let mut lines = relay.trigger.descendants().split_off(1);
        lines.retain(|line| !line.is("rollback") && !sending.iter().any(|route| encloses(route, line)));
        let waits = relay.sends.iter().all(|send| !send.words.has("async"));
        let frame = expected.lines().map(str::trim).filter(|line| !line.is_empty());
        outbox.has_own_form()
            && outbox.relays.len() == 1
            && waits
            && frame.eq(lines.iter().map(|line| editable.code(&line.words)))
    }

    pub fn trigger(&self) -> &'d Block<'d> {
        self.outbox.relay().trigger
    }

    pub fn table(&self) -> Relation {
        self.outbox.table.relation
    }

    pub fn inserts(&self) -> &[&'d Block<'d>] {
        &self.outbox.inserts
    }

    pub fn sends(&self) -> &[&'d Block<'d>] {
        &self.outbox.relay().sends
    }

    pub fn is_mark(&self, editable: &Editable<'_>, line: &Block<'_>) -> bool {
        encloses(self.trigger(), line) && editable.code(action(line)) == mark(&self.outbox.table.name())
    }

    fn branch_of(&self, editable: &'d Editable<'d>, send: &Block<'_>) -> Option<&'d Block<'d>> {
        Some(self.outbox.relay().route(editable, send)?.branch)
    }

    /// True if the row is marked before this request, which can then be lost and is never repeated.
    pub fn marks_first(&self, editable: &'d Editable<'d>, send: &Block<'_>) -> bool {
        let owners = editable.path_to(send.line).into_iter().skip(1);
        let mut earlier = owners
            .flat_map(|owner| &owner.children)
            .filter(|line| line.line < send.line);
        earlier.any(|line| self.is_mark(editable, line))
    }

    /// The route of a request, if it does more than to send the row and mark it.
    pub fn special_route(&self, editable: &'d Editable<'d>, send: &Block<'_>) -> Option<&'d Block<'d>> {
        let is_usual =
            |line: &Block<'_>| line.line == send.line || line.line < send.line && self.is_mark(editable, line);
        self.branch_of(editable, send)
            .filter(|branch| !branch.children.iter().all(is_usual))
    }
}
