//! Reads the arrows to and from databases.

use super::{Act, DrawnMessage, GuessKind, Meanings, OutlineStep, PartyRole, Pass, PassStart, Walk};
use crate::import::outline::OutlineTable;
use crate::import::phrases::{self, SaidStatement, SaidTable};
use crate::import::words::Meaning;

impl Walk<'_> {
    pub(super) fn store_in_database(&mut self, from: usize, database: usize, text: &str, said: Meanings) {
        self.speakers[database] = Some(from);
        let committed = self.committed_rows(from, database, text);
        let is_commit = committed.is_some();
        let mut statements = committed.unwrap_or_else(|| phrases::statements(self.dictionary, text));
        if !phrases::has_sql(text) {
            self.use_drawn_inbox(database, &mut statements);
        }
        // `subscriptions where paid_until <= today`, answered with rows.
        if let [SaidStatement::Unknown(table), ..] = &statements[..]
            && !said.has_any(&[Meaning::Insert, Meaning::Update, Meaning::Prepare, Meaning::Commit])
            && self.is_answered_with_data(database)
        {
            let is_work = self.begins_by_itself(from, database);
            statements = Vec::from_iter(is_work.then(|| SaidStatement::Read(table.clone())));
        }
        // A lease ends by itself, so a row that has one is taken again after a crash.
        if let [SaidStatement::Read(table) | SaidStatement::Update(table), ..] = &statements[..]
            && said.affirms(Meaning::Lease)
        {
            statements = vec![SaidStatement::Read(table.clone())];
        }
        match statements.iter().find(|statement| **statement != SaidStatement::Begin) {
            Some(SaidStatement::Amount(_)) if said.affirms(Meaning::Seen) => self.knows_repeats(from),
            Some(SaidStatement::Read(table)) => self.begin_poll(from, database, table, text, said),
            // `update jobs set status = 'running' where status = 'pending'` takes a row, too.
            Some(SaidStatement::Update(table)) if said.has(Meaning::Unsent) && self.stacks[from].is_empty() => {
                self.begin_poll(from, database, table, text, said);
            }
            _ => {}
        }
        let writes = statements.iter().filter(|statement| is_write(statement)).count();
        let says_together = is_commit || said.has_any(&[Meaning::Together, Meaning::Transaction]);
        let unknown = statements
            .iter()
            .filter(|statement| matches!(statement, SaidStatement::Unknown(_)))
            .count();
        let is_together = says_together && writes + unknown > 1;
        // `insert the outbox row (same transaction)` is about the writes of other arrows, too.
        self.outline.parties[from].is_atomic |= said.affirms(Meaning::Together) && !is_together;
        if is_together {
            self.begin_transaction(from, database, usize::MAX);
        } else if let Some(depth) = self.fragments.transaction().filter(|_| writes > 0) {
            self.begin_transaction(from, database, depth);
        }
        let text = if statements.len() == 1 { text } else { "" };
        for statement in statements {
            if statement == SaidStatement::Prepare {
                self.prepare(from, database);
                continue;
            }
            let remembered = self
                .awaited_id(from)
                .filter(|_| is_write(&statement) && writes == 1 && said.has_any(&[Meaning::Seen, Meaning::Processed]));
            if let Some(act) = remembered
                .map(Act::Remember)
                .or_else(|| self.statement(from, database, statement))
                && !self.feeds_itself(from, &act)
            {
                if let Act::Update(table, Some(_)) = act
                    && (said.has(Meaning::Claims) || said.affirms(Meaning::Seen))
                {
                    self.claim(from, table);
                }
                self.add(from, act, text);
            }
        }
        if is_together {
            self.end_transactions(|depth| depth == usize::MAX);
        }
    }

    /// True for a worker that nobody has asked: it runs in a loop, or it passes on rows that another service has written.
    fn begins_by_itself(&self, party: usize, database: usize) -> bool {
        let has_rows = |table: &OutlineTable| table.owner == database && table.is_inserted;
        let passes_on = || {
            let mut own = self.later_arrows().filter(|later| later.from == party);
            own.any(|later| {
                let role = self.outline.parties[later.to].role;
                later.to != party && matches!(role, PartyRole::Broker | PartyRole::Outside | PartyRole::Service)
            })
        };
        self.stacks[party].is_empty()
            && (self.fragments.is_in_loop() || self.outline.tables.iter().any(has_rows) && passes_on())
    }

    /// A participant with the name of an inbox is one table, whatever plain words call its rows.
    fn use_drawn_inbox(&self, database: usize, statements: &mut [SaidStatement]) {
        let party = &self.outline.parties[database];
        if party.role != PartyRole::Database || !self.opens_with(&party.label, &[Meaning::Seen]) {
            return;
        }
        for statement in statements {
            if let SaidStatement::Read(table) | SaidStatement::Insert(table) = statement {
                table.is_inbox = true;
            }
        }
    }

    /// `update … where status = 'pending'` finds no row the second time, and the work ends there.
    fn claim(&mut self, party: usize, table: usize) {
        let Some(pass) = self.current(party) else { return };
        let own = &self.outline.passes[pass];
        let has_written = own
            .steps
            .iter()
            .any(|step| matches!(step.act, Act::Insert(own, _) | Act::Update(own, _) if own == table));
        if own.polled().is_none() && own.looked_up().is_none() && !has_written {
            self.outline.tables[table].is_claimed = true;
            for act in [Act::LookUp(table), Act::IfKnown(true), Act::Done, Act::End] {
                self.add_to(pass, act, "");
            }
        }
    }

    /// True for an insert into the table whose new rows start this pass: the run would never end.
    fn feeds_itself(&mut self, party: usize, act: &Act) -> bool {
        let start = self.current(party).map(|pass| &self.outline.passes[pass].start);
        matches!((start, act), (Some(PassStart::Poll(read) | PassStart::Follow(read)), Act::Insert(written, _)) if read == written)
    }

    /// `commit payment + outbox row` names the rows that it writes, unless earlier arrows have written them.
    fn committed_rows(&self, from: usize, database: usize, text: &str) -> Option<Vec<SaidStatement>> {
        let words = self.dictionary.words(text);
        let [commit, noun, ..] = &words[..] else { return None };
        let passes = self.outline.passes.iter().filter(|pass| pass.party == from);
        let mut acts = passes.flat_map(|pass| &pass.steps).map(|step| &step.act);
        let has_written = acts.any(|act| self.outline.database(act) == Some(database) && !matches!(act, Act::Read(_)));
        let names_rows =
            commit.is(Meaning::Commit) && !noun.meanings.has_any(&[Meaning::Transaction, Meaning::Prepare]);
        (names_rows && !has_written)
            .then(|| phrases::statements(self.dictionary, &format!("save {}", &text[commit.end()..])))
    }

    /// The inbox in which a service has looked for the id of its message, until it stores the id: `mark as processed`.
    fn awaited_id(&self, party: usize) -> Option<usize> {
        let pass = &self.outline.passes[self.stacks[party].last().copied()??];
        pass.looked_up()
            .filter(|table| pass.steps.iter().all(|step| step.act != Act::Remember(*table)))
    }

    /// Returns the act for a statement; `None` for one that says nothing about a table.
    fn statement(&mut self, from: usize, database: usize, statement: SaidStatement) -> Option<Act> {
        let pass = self.current(from).map(|pass| &self.outline.passes[pass]);
        // A worker that takes the rows of an inbox reads them as work, not as known ids.
        let is_received = pass.is_some_and(|pass| !matches!(pass.start, PassStart::Every | PassStart::Poll(_)));
        let polled = pass.and_then(Pass::polled);
        let is_taking = polled.is_some() && pass.is_some_and(|pass| pass.steps.is_empty());
        let is_marking = pass.zip(polled).is_some_and(|(pass, table)| {
            let has_sent = |step: &OutlineStep| matches!(step.act, Act::Publish(_) | Act::CallOutside(_));
            self.outline.tables[table].owner == database && !pass.marks(table) && pass.steps.iter().any(has_sent)
        }) && !self.is_answered_with_data(database);
        let has_status = (self.outline.tables.iter()).any(|table| table.owner == database && table.has_status);
        let names_row = |said: &SaidTable| !said.name.is_empty() && said.status.as_ref() != Some(&said.name);
        let is_known = |said: &SaidTable| self.outline.find_table(database, said).is_some();
        let is_polled = |said: &SaidTable| {
            polled.is_some_and(|polled| match self.outline.find_table(database, said) {
                Some(table) => table == polled,
                None => said.name.is_empty() && self.outline.tables[polled].owner == database,
            })
        };
        Some(match statement {
            // `record the time of sending in the outbox` marks the row that the relay has taken.
            SaidStatement::Insert(said) | SaidStatement::Unknown(said) if is_polled(&said) && !is_taking => {
                Act::Update(polled?, None)
            }
            // Unknown words of a relay that has sent its row, to the database of that row.
            SaidStatement::Unknown(said) if is_marking && !is_known(&said) => {
                self.guess(GuessKind::TakenAsWrite, from);
                Act::Update(polled?, None)
            }
            // `SEAT_HELD` after `STARTED` is the next status of the same row.
            SaidStatement::Unknown(said) if said.status.is_some() && has_status && !names_row(&said) => {
                let said = SaidTable {
                    name: String::new(),
                    ..said
                };
                Act::Update(self.outline.table(database, &said, false), said.status)
            }
            SaidStatement::Begin => Act::Begin(database),
            SaidStatement::Prepare => Act::Prepare(database),
            SaidStatement::Commit => Act::Commit(database),
            SaidStatement::Rollback => Act::Rollback(database),
            SaidStatement::Read(said) if !is_known(&said) && (said.name.is_empty() || is_taking) => return None,
            SaidStatement::Read(said) => {
                let table = self.outline.table(database, &said, false);
                match said.is_inbox && is_received {
                    true => Act::LookUp(table),
                    // The relay has just taken these rows.
                    false if polled == Some(table) => return None,
                    false => Act::Read(table),
                }
            }
            SaidStatement::Unknown(_) if self.is_answered_with_data(database) => return None,
            SaidStatement::Insert(said) | SaidStatement::Unknown(said) if said.is_inbox && is_received => {
                Act::Remember(self.outline.table(database, &said, true))
            }
            SaidStatement::Insert(said) => Act::Insert(self.outline.table(database, &said, true), said.status),
            SaidStatement::Amount(mut said) => {
                said.name = format!("{}_changes", said.name.trim_end_matches('s'));
                Act::Insert(self.outline.table(database, &said, true), None)
            }
            // `mark the event as sent`: the row that the relay has taken.
            SaidStatement::Update(said) | SaidStatement::Delete(said) if polled.is_some() && !is_known(&said) => {
                self.outline.tables[polled?].note_status(&said);
                Act::Update(polled?, said.status)
            }
            SaidStatement::Update(said) => {
                let table = self.outline.table(database, &said, false);
                self.outline.tables[table].has_status |= polled != Some(table);
                Act::Update(table, said.status)
            }
            SaidStatement::Delete(said) => Act::Delete(self.outline.table(database, &said, false)),
            SaidStatement::Unknown(said) => {
                self.guess(GuessKind::TakenAsWrite, from);
                Act::Insert(self.outline.table(database, &said, true), said.status)
            }
        })
    }

    /// True if the next arrow is an answer of the database that says more than "ok" or an id.
    fn is_answered_with_data(&self, database: usize) -> bool {
        let answer = self
            .next_arrow()
            .filter(|next| (next.from, next.to) == (database, self.caller));
        answer.is_some_and(|answer| {
            let is_done = self
                .dictionary
                .all(&answer.text)
                .has_any(&[Meaning::Answer, Meaning::Ack, Meaning::Ends]);
            !is_done
                && !answer.text.is_empty()
                && !self.is_writing(&answer.text)
                && !answer.text.to_lowercase().ends_with("id")
        })
    }

    /// A service that reads an outbox, or the new rows of a table that another pass wrote, does so again and again.
    fn begin_poll(&mut self, from: usize, database: usize, said: &SaidTable, text: &str, meanings: Meanings) {
        let current = self.stacks[from].last().copied().flatten();
        // A receiver that looks for a pending row works on its message.
        let has_message =
            current.is_some_and(|pass| self.outline.passes[pass].is_delivered()) && !self.fragments.is_timer();
        let is_unsent = meanings.has(Meaning::Unsent) && !has_message;
        let is_worker = self.begins_by_itself(from, database);
        let is_timer = current.is_none_or(|pass| self.outline.passes[pass].start == PassStart::Every)
            && self.fragments.is_timer()
            || is_worker;
        // A service that begins by itself with a read is the relay, whatever it calls the rows.
        let is_relay = self.stacks[from].is_empty()
            && self
                .outline
                .tables
                .iter()
                .any(|table| table.is_outbox && !table.is_polled);
        if !said.is_outbox && !is_unsent && !is_timer && !is_relay {
            return;
        }
        let outbox = || {
            self.outline
                .tables
                .iter()
                .rposition(|table| table.owner == database && table.is_outbox)
        };
        let known = self
            .outline
            .find_table(database, said)
            .or_else(|| outbox().filter(|_| is_unsent || is_relay))
            .or_else(|| {
                // `fetch pending deliveries` takes what was written last, whatever that was called.
                let mut tables = self.outline.tables.iter();
                tables
                    .rposition(|table| table.owner == database && table.is_inserted)
                    .filter(|_| is_worker || is_timer && (is_unsent || said.name.is_empty()))
            });
        if known.is_none() && !said.is_outbox && !is_unsent {
            return;
        }
        let table = known.unwrap_or_else(|| self.outline.table(database, said, false));
        let start = PassStart::Poll(table);
        // With `skip locked`, only one of several instances gets a row.
        let is_locked = text.to_lowercase().contains("skip locked");
        if is_locked
            && self
                .outline
                .passes
                .iter()
                .any(|pass| pass.start == start && pass.party != from)
        {
            self.guess(GuessKind::ToldAgain, from);
            self.stacks[from].push(None);
            return;
        }
        if current.is_none_or(|pass| self.outline.passes[pass].start != start) {
            let parent = self.writer_of(&start);
            self.begin(from, start, parent);
        }
    }

    /// The writes of a two-phase commit are often not drawn.
    fn prepare(&mut self, from: usize, database: usize) {
        let begun = |step: &OutlineStep| step.act == Act::Begin(database);
        let Some(pass) = self.current(from) else { return };
        let steps = &self.outline.passes[pass].steps;
        let first = steps
            .iter()
            .position(|step| self.outline.database(&step.act) == Some(database));
        if let Some(first) = first.filter(|_| !steps.iter().any(begun)) {
            let begin = OutlineStep::unnamed(steps[first].line, Act::Begin(database));
            self.outline.passes[pass].steps.insert(first, begin);
        } else if first.is_none() {
            let table = self.outline.table(database, &SaidTable::default(), true);
            self.add(from, Act::Begin(database), "");
            self.add(from, Act::Insert(table, None), "");
        }
        self.guess(GuessKind::StaysPrepared, database);
        self.add(from, Act::Prepare(database), "");
    }

    fn begin_transaction(&mut self, from: usize, database: usize, depth: usize) {
        if let Some(pass) = self.current(from)
            && !self.outline.passes[pass].is_in_transaction()
        {
            self.add_to(pass, Act::Begin(database), "");
            self.fragments.begun.push((pass, database, depth));
        }
    }

    /// Commits the transactions that ended with their block or arrow.
    pub(super) fn end_transactions(&mut self, has_ended: impl Fn(usize) -> bool) {
        let begun = std::mem::take(&mut self.fragments.begun);
        for (pass, database, depth) in begun {
            match has_ended(depth) {
                true => self.add_to(pass, Act::Commit(database), ""),
                false => self.fragments.begun.push((pass, database, depth)),
            }
        }
    }

    /// Some draw the commit as the database's answer.
    pub(super) fn answer_of_database(&mut self, from: usize, to: usize, said: Meanings) {
        let pass = self.stacks[to].last().copied().flatten();
        let is_open = pass.is_some_and(|pass| self.outline.passes[pass].is_in_transaction());
        self.outline.parties[to].is_atomic |= said.has(Meaning::Commit) && said.has(Meaning::Transaction);
        if said.has(Meaning::Commit) && is_open {
            self.add(to, Act::Commit(from), "");
        }
    }

    pub(super) fn arrow_of_database(&mut self, from: usize, to: usize, text: &str, said: Meanings) {
        let said_table = phrases::statements(self.dictionary, text)
            .into_iter()
            .find_map(|statement| match statement {
                SaidStatement::Read(table) | SaidStatement::Unknown(table) | SaidStatement::Insert(table) => {
                    Some(table)
                }
                _ => None,
            });
        let last = |is_it: fn(&OutlineTable) -> bool| {
            let mut tables = self.outline.tables.iter();
            tables.rposition(|table| table.owner == from && is_it(table))
        };
        let known = last(|table| table.is_outbox)
            .or_else(|| self.outline.find_table(from, said_table.as_ref()?))
            .or_else(|| last(|table| table.is_inserted && !table.is_inbox));
        let table = known.or_else(|| Some(self.outline.table(from, &said_table?, false)));
        if let Some(table) = table {
            // `NOTIFY` only wakes a worker, which then takes the row.
            let takes_row = |next: &DrawnMessage| {
                (next.from, next.to) == (to, from) && self.dictionary.all(&next.text).has(Meaning::Claims)
            };
            let is_fetched = self.outline.tables[table].is_outbox
                || said.has_any(&[Meaning::Read, Meaning::Unsent])
                || self.next_arrow().is_some_and(takes_row);
            let start = match self.outline.parties[to].follows || said.has(Meaning::Follows) || !is_fetched {
                true => PassStart::Follow(table),
                false => PassStart::Poll(table),
            };
            let parent = self.writer_of(&start);
            self.begin(to, start, parent);
        }
    }
}

fn is_write(statement: &SaidStatement) -> bool {
    use SaidStatement::{Amount, Delete, Insert, Update};
    matches!(statement, Insert(_) | Update(_) | Amount(_) | Delete(_))
}
