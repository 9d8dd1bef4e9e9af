//! Requests, calls, answers, and what services do by themselves.

use super::{Act, DrawnMessage, GuessKind, Meanings, OutlineStep, PartyRole, Pass, PassStart, QueueKind, Walk, names};

use crate::import::parties::WRITES;
use crate::import::phrases::{self, SaidStatement, has_sql};
use crate::import::words::{Meaning, Word};

impl Walk<'_> {
    pub(super) fn request(&mut self, from: usize, to: usize, text: &str) {
        self.calls.push((from, to));
        let start = match self.outline.parties[from].is_timer {
            true => PassStart::Every,
            false => self.next_request(),
        };
        // The same words again: a second attempt, or the other case of the same request.
        let said =
            |pass: &&Pass| pass.party == to && matches!(pass.start, PassStart::Request(_)) && !pass.steps.is_empty();
        let is_said = self.outline.passes.iter().filter(said).any(|pass| {
            self.diagram
                .message_in_line(pass.line)
                .is_some_and(|first| first.text == text && first.from == from)
        });
        if is_said {
            self.guess(GuessKind::ToldAgain, to);
            self.stacks[to].push(None);
        } else if let Some(pass) = self.begin(to, start, None)
            && let Some(payment) = self.payment.take()
        {
            self.outline.passes[pass].steps.push(payment);
        }
    }

    /// A user pays at the provider, and then tells the service: the money is gone when that request begins.
    pub(super) fn pay_outside(&mut self, provider: usize) {
        if !self.outline.parties[provider].has_hooks {
            self.guess(GuessKind::PaidByUser, provider);
            self.payment = Some(OutlineStep::unnamed(self.line, Act::CallOutside(provider)));
        }
    }

    pub(super) fn call(&mut self, message: &DrawnMessage, said: Meanings) {
        let DrawnMessage { from, to, ref text, .. } = *message;
        self.calls.push((from, to));
        let caller = self.current(from);
        if let Some(caller) = caller.filter(|_| said.has(Meaning::Retry)) {
            self.outline.passes[caller].is_resumed = true;
        }
        // `SaveAsync()` of C# is awaited.
        let is_awaited = text
            .split_once("Async")
            .is_some_and(|(name, _)| name.ends_with(char::is_alphabetic));
        let party = &self.outline.parties[to];
        let is_async = std::mem::take(&mut self.is_async)
            || message.asynchronous
            || said.has(Meaning::Async) && !is_awaited
            || self.dictionary.all(&party.label).has(Meaning::Async);
        // A worker has no user who could open a checkout session.
        let is_worker = caller
            .is_some_and(|caller| matches!(self.outline.passes[caller].start, PassStart::Poll(_) | PassStart::Every));
        let awaits_hook = party.has_hooks
            && !is_worker
            && self.later_arrows().any(|later| {
                later.from == to && (!later.dotted || self.dictionary.all(&later.text).has(Meaning::Hook))
            });
        // `create a checkout session` has no effect until the web hook tells of it.
        if awaits_hook && party.role == PartyRole::Outside {
            self.doubt(caller, message);
            return self.guess(GuessKind::AwaitsHook, to);
        }
        if (party.role == PartyRole::Outside || party.is_leaf) && !awaits_hook && self.stacks[to].is_empty() {
            if self.is_reading(text) {
                if !self.opens_with(text, &[Meaning::Read]) {
                    self.doubt(caller, message);
                }
                return self.guess(GuessKind::OnlyReads, to);
            }
            let party = &mut self.outline.parties[to];
            party.role = PartyRole::Outside;
            if said.affirms(Meaning::Seen) || said.affirms(Meaning::Keyed) {
                party.knows_repeats = true;
                self.guess(GuessKind::KnowsRepeats, to);
            }
            return self.add(from, Act::CallOutside(to), text);
        }
        let name = names::handler(self.dictionary, text);
        let is_queue = self.outline.parties[to].is_queue;
        if is_async || is_queue {
            let kind = if is_queue { QueueKind::Stored } else { QueueKind::Memory };
            let queue = self.outline.queue(to, &name, kind, false);
            self.outline.queues[queue].sent_by = caller;
            self.add(from, Act::Publish(queue), text);
            self.begin(to, PassStart::Receive(queue), caller);
            return;
        }
        let start = self.handler(to, name, text);
        let known = self
            .outline
            .passes
            .iter()
            .position(|pass| pass.party == to && pass.start == start);
        let begun = self.begin(to, start, caller);
        if let Some(callee) = begun.or(known) {
            self.add(from, Act::Call(callee), text);
        }
    }

    /// Keeps a call that is left out, to ask about it.
    fn doubt(&mut self, caller: Option<usize>, call: &DrawnMessage) {
        if let Some(caller) = caller.filter(|_| !self.fragments.is_left_out()) {
            self.outline.passes[caller].doubtful_call.get_or_insert(OutlineStep {
                line: self.line,
                label: names::label(self.dictionary, &call.text),
                act: Act::CallOutside(call.to),
            });
        }
    }

    /// The same name with other arguments is a handler of its own: `save(source)` and `save(target)` do different things.
    fn handler(&self, party: usize, name: String, text: &str) -> PassStart {
        let start = PassStart::Handle(name.clone());
        let has_other_text = |pass: &Pass| {
            self.diagram
                .message_in_line(pass.line)
                .is_some_and(|first| first.text != text)
        };
        let mut passes = self.outline.passes.iter();
        match passes.any(|pass| pass.party == party && pass.start == start && has_other_text(pass)) {
            true => PassStart::Handle(format!("{name}_{}", self.line)),
            false => start,
        }
    }

    /// A mail or a notice that a worker sends to the user is an effect like any other.
    pub(super) fn tell_user(&mut self, message: &DrawnMessage, said: Meanings) {
        let pass = self.stacks[message.from].last().copied().flatten();
        let is_worker = |pass: &usize| !matches!(self.outline.passes[*pass].start, PassStart::Request(_));
        if let Some(pass) = pass
            .filter(is_worker)
            .filter(|_| said.has_any(&[Meaning::Effect, Meaning::Hook]))
        {
            self.add_to(pass, Act::CallOutside(message.to), &message.text);
        }
    }

    /// True for `GET /users` and `check the limit`: nothing changes. The first verb decides; that of `send a query` is the second one.
    /// Without a store in the diagram, unknown words say nothing that a crash could spoil.
    fn is_reading(&self, text: &str) -> bool {
        const READS: [Meaning; 3] = [Meaning::Read, Meaning::Compute, Meaning::Answer];
        // `sale(token, amount)` does not compute a token.
        let (action, _) = phrases::without_brackets(text);
        // Further lines list fields and headers.
        let action = action.lines().next().unwrap_or_default();
        let words = self.dictionary.words(action);
        let is_poll = |word: &Word<'_>| word.is(Meaning::Every) && word.is(Meaning::Receive);
        if words.first().is_some_and(is_poll) || action.trim_end().ends_with(['?', '？']) {
            return true;
        }

        let changes = |word: &Word<'_>| word.meanings.has_any(&WRITES);
        let verbs = || {
            words
                .iter()
                .filter(|word| word.meanings.has_any(&READS) || changes(word))
        };
        // `POST /token` and `POST /search` change nothing.
        match verbs().find(|verb| verb.text != "POST").or_else(|| verbs().next()) {
            Some(verb) => !changes(verb),
            None if words.iter().any(|word| word.is(Meaning::Publish)) => false,
            None => !self
                .outline
                .parties
                .iter()
                .any(|party| matches!(party.role, PartyRole::Database | PartyRole::Broker)),
        }
    }

    /// True for `202 Accepted` from a service that has only read so far, and does the work next.
    pub(super) fn accepts_before_work(&self, answer: &DrawnMessage, said: Meanings) -> bool {
        let Some(Some(pass)) = self.stacks[answer.from].last() else {
            return false;
        };
        let pass = &self.outline.passes[*pass];
        let next = self.later_arrows().find(|next| next.from != next.to);
        matches!(pass.start, PassStart::Request(_))
            && said.has(Meaning::Accepted)
            && pass.steps.iter().all(|step| matches!(step.act, Act::Read(_)))
            && next.is_some_and(|next| next.from == answer.from && next.to != answer.to)
    }

    /// An answer ends the pass, if the service was in an older one before.
    pub(super) fn answer(&mut self, from: usize, to: usize, said: Meanings) {
        if let Some(call) = self.calls.iter().rposition(|call| *call == (to, from)) {
            self.calls.remove(call);
        }
        let Some(Some(pass)) = self.stacks[from].last().copied() else {
            if self.stacks[from].len() > 1 {
                self.stacks[from].pop();
            }
            return;
        };
        let is_hook = |queue: usize| self.outline.queues[queue].owner == to;
        match self.outline.passes[pass].start {
            PassStart::Receive(queue) if is_hook(queue) && !said.has(Meaning::Fail) => self.add_to(pass, Act::Ack, ""),
            PassStart::Handle(_) if self.stacks[from].len() > 1 => _ = self.stacks[from].pop(),
            _ => {}
        }
    }

    /// Work that a service does by itself. Without a database in the diagram, what it stores is its own.
    pub(super) fn own_work(&mut self, party: usize, text: &str, said: Meanings) {
        match self.outline.parties[party].role {
            PartyRole::Database => {
                if let Some(speaker) = self.speakers[party] {
                    self.store_in_database(speaker, party, text, said);
                }
            }
            // `send the confirmation mail`, without a participant for the mail server.
            PartyRole::Service
                if (self.opens_with(text, &[Meaning::Publish])
                    || self.opens_with(text, &[Meaning::Receive, Meaning::Effect]) && said.has(Meaning::Publish))
                    && self.is_writing(text)
                    && (said.has(Meaning::Effect) || !said.has(Meaning::Insert))
                    && self.uses_broker(party)
                    && self.next_arrow().is_none_or(|next| {
                        next.from != party || next.dotted || self.dictionary.all(&next.text).has(Meaning::Ack)
                    }) =>
            {
                self.guess(GuessKind::UndrawnOutside, party);
                self.add(party, Act::CallOutside(self.external()), text);
            }
            PartyRole::Service if !self.outline.parties[party].has_database => {
                let is_transaction = said.has_any(&[Meaning::Begin, Meaning::Commit]);
                // Far from any broker, `add a header` and `create the token` are work in memory.
                let may_store = self.uses_broker(party)
                    || has_sql(text)
                    || said.has_any(&[Meaning::Persist, Meaning::Amount, Meaning::Database]);
                let statements = phrases::statements(self.dictionary, text);
                let sets_status = matches!(&statements[..], [SaidStatement::Update(table)] if table.status.is_some());
                let stores =
                    may_store && (self.is_writing(text) || sets_status || said.has(Meaning::Seen) || is_transaction);
                match stores || self.is_last_work(party, said) {
                    true => self.store_in_database(party, party, text, said),
                    false => self.guess(GuessKind::NotStored, party),
                }
            }
            PartyRole::Service => match self.database_of(party).filter(|_| self.bounds_transaction(text)) {
                Some(database) => self.store_in_database(party, database, text, said),
                None => self.guess(GuessKind::NotStored, party),
            },
            _ => {}
        }
    }

    /// True for unknown words that are all that a receiver does with a message. Nobody sends a message that has no effect.
    fn is_last_work(&self, party: usize, said: Meanings) -> bool {
        let Some(Some(pass)) = self.stacks[party].last() else {
            return false;
        };
        let pass = &self.outline.passes[*pass];
        let is_stored =
            matches!(pass.start, PassStart::Receive(queue) if self.outline.queues[queue].kind == QueueKind::Stored);
        let ends = |next: &DrawnMessage| {
            next.to != party && (next.dotted || self.dictionary.all(&next.text).has(Meaning::Ack))
        };
        is_stored
            && pass.steps.iter().all(|step| step.act == Act::Ack)
            && !said.has_any(&[Meaning::Read, Meaning::Compute, Meaning::Fail])
            && self.later_arrows().filter(|next| next.from == party).all(ends)
    }

    /// True for a service that sends to a broker, or that has a message or a web hook.
    fn uses_broker(&self, party: usize) -> bool {
        let sends = |message: &DrawnMessage| {
            message.from == party && self.outline.parties[message.to].role == PartyRole::Broker
        };
        self.diagram.messages().any(sends)
            || self
                .outline
                .passes
                .iter()
                .any(|pass| pass.party == party && pass.is_delivered())
    }

    /// True if the first verb of a text changes something. `send the mail` does, by its second one.
    pub(super) fn is_writing(&self, text: &str) -> bool {
        let is_verb = |word: &&Word<'_>| {
            word.meanings.has_any(&WRITES) || word.meanings.has_any(&[Meaning::Read, Meaning::Compute])
        };
        let words = self.dictionary.words(text);
        words
            .iter()
            .find(is_verb)
            .is_some_and(|verb| verb.meanings.has_any(&WRITES))
    }

    /// True for a text that only begins or commits a transaction.
    pub(super) fn bounds_transaction(&self, text: &str) -> bool {
        let statements = phrases::statements(self.dictionary, text);
        let said = self.dictionary.all(text);
        matches!(statements[..], [SaidStatement::Begin | SaidStatement::Commit])
            && !said.has(Meaning::Ack)
            && self.dictionary.words(text).len() <= 3
    }

    /// The database that a service spoke to last, or the first one that it will speak to.
    pub(super) fn database_of(&self, party: usize) -> Option<usize> {
        let spoken = self.speakers.iter().rposition(|speaker| *speaker == Some(party));
        let mut asked = self
            .diagram
            .messages()
            .filter(|message| message.from == party)
            .map(|message| message.to);
        spoken.or_else(|| asked.find(|to| self.outline.parties[*to].role == PartyRole::Database))
    }
}
