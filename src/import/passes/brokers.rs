//! Reads the arrows to and from brokers.

use super::{Act, DrawnMessage, GuessKind, Meanings, OutlineStep, PartyRole, PassStart, QueueKind, Walk, names};
use crate::import::phrases::{self, SaidStatement, SaidTable};
use crate::import::words::Meaning;

impl Walk<'_> {
    /// An arrow from a database to a broker leaves out who reads the changes and sends them.
    pub(super) fn changes_to_broker(&mut self, message: &DrawnMessage, said: Meanings) {
        let connector = self.connector();
        self.arrow_of_database(message.from, connector, &message.text, said);
        let event = names::event(self.dictionary, &message.text);
        let queue = self
            .outline
            .queue(self.brokers[message.to], &event, QueueKind::Stored, false);
        self.outline.queues[queue].sent_by = self.stacks[connector].last().copied().flatten();
        self.add(connector, Act::Publish(queue), &message.text);
    }

    pub(super) fn send_to_broker(&mut self, message: &DrawnMessage, answers: bool) {
        let said = names::said_beside_event(self.dictionary, &message.text);
        let DrawnMessage { from, ref text, .. } = *message;
        let to = self.brokers[message.to];
        if self.outline.parties[from].role != PartyRole::Service {
            return;
        }
        if self.half_message(message) {
            return;
        }
        let receives = |walk: &Walk<'_>| {
            let pass = walk.stacks[from].last().copied().flatten()?;
            matches!(walk.outline.passes[pass].start, PassStart::Receive(queue) if walk.outline.queues[queue].owner == to).then_some(pass)
        };
        if said.has(Meaning::Nack) || said.has(Meaning::Retry) && receives(self).is_some() {
            return self.add(from, Act::Nack, text);
        }
        // `sendOffsetsToTransaction` and `send ack` acknowledge.
        let is_short = self.dictionary.words(text).len() <= 2 && receives(self).is_some();
        let is_ack =
            said.has(Meaning::Ack) && (!said.has(Meaning::Publish) || said.has(Meaning::Transaction) || is_short);
        // `mark completed` ends the job, unless it is a command that the broker delivers next.
        let is_plain = !said.has(Meaning::Publish)
            && names::compound_name(self.dictionary, text).is_none()
            && self
                .next_arrow()
                .is_none_or(|next| next.from != message.to || next.to == from);
        let ends_job =
            is_plain && self.opens_with(text, &[Meaning::Update, Meaning::Delete]) && receives(self).is_some();
        if answers || is_ack || ends_job {
            if let Some(pass) = receives(self) {
                self.add_to(pass, Act::Ack, "");
            }
            return;
        }
        let first = phrases::statements(self.dictionary, text).into_iter().next();
        let act = match first {
            Some(SaidStatement::Begin) => Some(Act::Begin(to)),
            Some(SaidStatement::Commit) => Some(Act::Commit(to)),
            Some(SaidStatement::Rollback) => Some(Act::Rollback(to)),
            _ => None,
        };
        if let Some(act) = act.filter(|_| !said.has(Meaning::Publish)) {
            let begins = |step: &OutlineStep| step.act == Act::Begin(to);
            let is_begun = self
                .outline
                .passes
                .iter()
                .any(|pass| pass.party == from && pass.steps.iter().any(begins));
            if is_begun || act == Act::Begin(to) {
                self.add(from, act, "");
            }
            return;
        }
        let fetches = self.opens_with(text, &[Meaning::Read])
            && self.stacks[from].is_empty()
            && (is_plain || self.outline.queues.iter().any(|queue| queue.owner == to))
            && !said.has(Meaning::Outbox);
        // `consume Accepted(push)` sends nothing.
        let action = names::said_beside_event(self.dictionary, &phrases::without_brackets(text).0);
        if fetches
            || [said, action]
                .iter()
                .any(|said| said.has(Meaning::Receive) && !said.has(Meaning::Publish))
        {
            return self.deliver(to, from, text, QueueKind::Stored);
        }
        // Redis holds locks and counters beside its jobs.
        let is_cache = self
            .dictionary
            .all(&self.diagram.participants[to].label)
            .has(Meaning::Cache);
        if is_cache && !said.has(Meaning::Publish) && said.has(Meaning::Read) && receives(self).is_some() {
            return;
        }
        if said.has(Meaning::Outbox) {
            self.begin_relay(from);
        }
        let event = names::event(self.dictionary, text);
        let pass = self.current(from);
        let queue = self.outline.queue_of_sender(pass, to, &event);
        self.add(from, Act::Publish(queue), text);
    }

    /// A half message of RocketMQ is delivered exactly if the local transaction commits, like a row of an outbox. Returns
    /// false for other arrows.
    fn half_message(&mut self, message: &DrawnMessage) -> bool {
        let (from, said) = (message.from, self.dictionary.all(&message.text));
        let Some((_, text)) = self
            .half_message
            .take_if(|(sender, _)| *sender == from && said.has(Meaning::Commit))
        else {
            if said.has(Meaning::Half) && !said.has_any(&[Meaning::Commit, Meaning::Rollback]) {
                self.guess(GuessKind::HalfMessage, message.to);
                self.half_message = Some((from, message.text.clone()));
            }
            return said.has(Meaning::Half);
        };
        let database = self.database_of(from).unwrap_or(from);
        let outbox = SaidTable {
            name: "half_messages".to_owned(),
            is_outbox: true,
            ..SaidTable::default()
        };
        let insert = Act::Insert(self.outline.table(database, &outbox, true), None);
        if let Some(pass) = self.current(from) {
            let steps = &mut self.outline.passes[pass].steps;
            let commit = steps.iter().rposition(|step| step.act == Act::Commit(database));
            steps.insert(commit.unwrap_or(steps.len()), OutlineStep::unnamed(self.line, insert));
        }
        self.changes_to_broker(
            &DrawnMessage {
                from: database,
                text,
                ..*message
            },
            said,
        );
        true
    }

    /// `read the outbox and send` says in one arrow what a relay does.
    pub(super) fn begin_relay(&mut self, party: usize) {
        let outbox = self.outline.tables.iter().rposition(|table| table.is_outbox);
        if let Some(outbox) = outbox {
            let start = PassStart::Poll(outbox);
            let parent = self.writer_of(&start);
            self.begin(party, start, parent);
        }
    }

    pub(super) fn deliver(&mut self, from: usize, to: usize, text: &str, kind: QueueKind) {
        self.outline.parties[to].acks_on_receipt |= self.dictionary.all(text).affirms(Meaning::AutoAck);
        let event = names::event(self.dictionary, text);
        // No arrow has published a web hook in other words, so one with a name of its own is a new event.
        let is_new_hook = kind == QueueKind::Requests && event.contains('.');
        let queue = self.outline.queue(self.brokers[from], &event, kind, !is_new_hook);
        let parent = self.outline.queues[queue].sent_by;
        self.begin(to, PassStart::Receive(queue), parent);
    }
}
