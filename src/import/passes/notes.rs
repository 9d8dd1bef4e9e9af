//! Notes: they often say what decides the verdict and what no arrow shows.

use super::{Act, GuessKind, Meanings, PartyRole, PassStart, Walk};
use crate::import::phrases::has_sql;
use crate::import::words::Meaning;

impl Walk<'_> {
    pub(super) fn note(&mut self, over: &[usize], text: &str) {
        let said = self.dictionary.all(text);
        let before = self.outline.parties.clone();
        self.is_async |= said.has(Meaning::Async);
        over.iter().for_each(|party| self.describe(*party, said));
        if before != self.outline.parties || said.has(Meaning::Async) || said.affirms(Meaning::Resumes) {
            self.hint_lines.push(self.line);
        }
        // `scheduled job` above a send: the service is its own relay.
        if let Some(send) = self
            .next_arrow()
            .filter(|next| self.outline.parties[next.to].role == PartyRole::Broker)
            && said.has_any(&[Meaning::Every, Meaning::Timer, Meaning::Follows])
            && self.speakers.contains(&Some(send.from))
            && self
                .outline
                .passes
                .iter()
                .all(|pass| !matches!(pass.start, PassStart::Poll(_) | PassStart::Follow(_)))
        {
            self.begin_relay(send.from);
        }
        let [party] = *over else { return };
        let Some(pass) = self.stacks[party].last().copied().flatten() else {
            return;
        };
        let is_stored = has_sql(text)
            || said.affirms(Meaning::Database)
            || said.affirms(Meaning::Amount) && self.is_only_work(pass);
        if said.has(Meaning::External) && !said.has_any(&[Meaning::Fail, Meaning::Seen]) {
            self.guess(GuessKind::UndrawnOutside, party);
            self.add_to(pass, Act::CallOutside(self.external()), text);
        } else if self.is_writing(text) && is_stored && !self.outline.parties[party].has_database {
            self.guess(GuessKind::TakenAsWrite, party);
            self.store_in_database(party, party, text, said);
        } else if self.is_writing(text) || said.has(Meaning::Publish) {
            self.guess(GuessKind::NoteLeftOut, party);
        }
    }

    /// True for a receiver that has done nothing yet, and that goes on with a broker or not at all.
    fn is_only_work(&self, pass: usize) -> bool {
        let own = &self.outline.passes[pass];
        let next = self.next_arrow().filter(|next| next.from == own.party);
        own.is_delivered()
            && own.steps.is_empty()
            && next.is_none_or(|next| self.outline.parties[next.to].role == PartyRole::Broker)
    }

    /// Takes over what a note says about the way a participant works. For a service that is the usual answer of a question.
    fn describe(&mut self, party: usize, said: Meanings) {
        if said.affirms(Meaning::Retry) && self.outline.parties[party].role == PartyRole::Origin {
            let requests = self.outline.passes.iter_mut().filter(|pass| pass.caller == party);
            requests.for_each(|pass| pass.is_resumed = true);
        }
        let worker = self.speakers[party].unwrap_or(party);
        self.outline.parties[worker].is_atomic |=
            [Meaning::Together, Meaning::Begin].iter().any(|one| said.affirms(*one));
        self.outline.parties[party].acks_on_receipt |= said.affirms(Meaning::AutoAck) && !said.has(Meaning::Cache);
        if said.affirms(Meaning::Seen) {
            self.knows_repeats(party);
        }
        if let Some(pass) = self.stacks[party].last().copied().flatten() {
            // `a scheduler sends again what is left`.
            let is_swept = said.affirms(Meaning::Timer) && said.has(Meaning::Retry);
            self.outline.passes[pass].is_resumed |= said.affirms(Meaning::Resumes) || is_swept;
        }
    }

    /// A note says that somebody is idempotent: in its current pass, or in the next one.
    pub(super) fn knows_repeats(&mut self, party: usize) {
        self.outline.parties[party].knows_repeats = true;
        if self.outline.parties[party].role == PartyRole::Outside {
            self.guess(GuessKind::KnowsRepeats, party);
        }
        // `a unique id makes a duplicate harmless`, over the database.
        let mut tables = self
            .outline
            .tables
            .iter_mut()
            .filter(|table| table.owner == party && table.is_inserted);
        if let Some(table) = tables
            .next_back()
            .filter(|_| self.outline.parties[party].role == PartyRole::Database)
        {
            table.is_keyed = true;
        }
        let pass = self.stacks[party].last().copied().flatten();
        match pass.filter(|pass| self.outline.passes[*pass].is_delivered()) {
            Some(pass) => self.outline.passes[pass].is_idempotent = true,
            None => self.is_idempotent[party] = true,
        }
    }
}
