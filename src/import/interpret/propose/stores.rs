//! Proposals for the arrows to databases and caches.

use super::statements::{DrawnStatement, has_sql, statements};
use super::words::Meaning::{self, *};
use super::words::{meanings, words};
use super::{Proposer, StepProposal, blocks, is_writing, names};
use crate::import::PartyRole;
use crate::import::outline::{Act, OutlinePass, PassStart, stem};
use crate::import::read::diagram::{DiagramItem, FragmentKind};
use crate::import::table::vocabulary::{ArrowStep, RowValue, Verb, listed, word};

impl Proposer<'_> {
    pub(super) fn store(&self, database: usize) -> StepProposal {
        let mut steps = Vec::new();
        for mut drawn in statements(&self.with_committed_rows()) {
            drawn.is_outbox |= !drawn.is_exact && self.is_drawn_to_outbox();
            // `update jobs set status = 'running' where status = 'pending'` takes a row, too.
            let takes = drawn.verb == Some(Update) && drawn.status.is_some() && self.said.has_any(&[Unsent, Claims]);
            let is_first = steps.is_empty() && self.is_idle();
            match (takes && is_first).then(|| self.poll(database, &drawn)).flatten() {
                Some(poll) => steps.extend([poll.clone(), self.update(&poll.name, &drawn)]),
                None => steps.extend(self.statement(database, &drawn)),
            }
        }
        self.add_borders(database, &mut steps);
        if matches!(&steps[..], [step] if step.verb == Verb::Begin) {
            steps.extend(self.poll_of_next_arrow(database));
        }
        // `BEGIN; SELECT … FOR UPDATE` of a relay.
        if let Some(poll) = steps.iter().position(|step| step.every.is_some()) {
            steps[..=poll].rotate_right(1);
        }
        let is_certain = self.is_plain_sql(database, &steps);
        StepProposal::of(steps).certain_if(is_certain)
    }

    /// Among several outboxes, the read behind a `BEGIN` says whose relay begins.
    fn poll_of_next_arrow(&self, database: usize) -> Option<ArrowStep> {
        let tables = &self.outline.tables;
        let outboxes = Vec::from_iter(
            self.tables_of(database)
                .filter(|table| tables[*table].is_named_outbox()),
        );
        let next = self
            .later()
            .find(|next| next.from == self.message.from)
            .filter(|next| next.to == self.message.to)?;
        let read = statements(&next.text)
            .into_iter()
            .next()
            .filter(|drawn| drawn.verb == Some(Read))?;
        let table = self.known(database, &read)?;

        let begins_relay = outboxes.len() > 1 && outboxes.contains(&table) && !self.outline.is_polled(table);
        begins_relay.then(|| Verb::Read.of(&tables[table].name).every(&self.interval()))
    }

    /// `commit payment + outbox row` names the rows that it writes, unless earlier arrows have written them.
    fn with_committed_rows(&self) -> String {
        let has_written = self.has_done(|act| act.written().is_some() || matches!(act, Act::Begin(_)));
        match &words(self.text)[..] {
            [commit, noun, ..] if commit.is(Commit) && !noun.is(Transaction) && !has_written => {
                format!("begin; save {}; commit", &self.text[commit.end()..])
            }
            _ => self.text.to_owned(),
        }
    }

    /// A label that lists several tables names none.
    fn is_drawn_to_outbox(&self) -> bool {
        let (name, party) = (
            self.name_of(self.drawn_to),
            self.diagram.participants.get(self.drawn_to),
        );
        name.has(Outbox) && !name.has(And) && party.is_some_and(|party| !party.label.contains(['+', '/', ',', '&']))
    }

    /// True for `BEGIN`, `COMMIT` and `INSERT INTO orders (…)`.
    fn is_plain_sql(&self, database: usize, steps: &[ArrowStep]) -> bool {
        let text = self.text.to_lowercase();
        match steps {
            [step] if step.verb == Verb::Begin || step.verb == Verb::Commit && self.is_open(database) => {
                text.trim_end_matches(';').trim_end_matches(" transaction") == listed(steps)
            }
            [step] if step.verb == Verb::Write && !step.has_key && !self.said.has(Keyed) => {
                text.split('(').next().map(str::trim) == Some(&*format!("insert into {}", step.name))
            }
            _ => false,
        }
    }

    /// Begins and ends the transaction that the words of the arrow, or the title of a group around it, speak of.
    fn add_borders(&self, database: usize, steps: &mut Vec<ArrowStep>) {
        if steps.iter().any(|step| matches!(step.verb, Verb::Begin | Verb::Commit)) {
            return;
        }
        let is_atomic = |text: &str| [Together, Transaction].iter().any(|word| meanings(text).affirms(*word));
        let (writes, is_open) = (
            steps.iter().filter(|step| step.verb.writes()).count(),
            self.is_open(database),
        );
        let group = self.around(FragmentKind::Group).find(|(_, title)| is_atomic(title));
        let ends_here = match group {
            Some((first, _)) if writes > 0 || is_open => {
                let end = blocks::borders(self.diagram, first).pop().unwrap_or(self.index + 1);
                let rest = self.diagram.items[self.index + 1..end].iter();
                rest.filter_map(DiagramItem::message).all(|later| later.to != database)
            }
            _ if writes > 1 && !is_open && is_atomic(self.text) => true,
            _ => return,
        };
        steps.splice(..0, (!is_open).then(|| Verb::Begin.step()));
        steps.extend(ends_here.then(|| Verb::Commit.step()));
    }

    fn statement(&self, database: usize, drawn: &DrawnStatement) -> Option<ArrowStep> {
        let has_sent = self.has_done(|act| matches!(act, Act::Publish(_) | Act::CallOutside(_) | Act::Call(_)));
        // A relay that names no known table speaks of the rows that it has taken, in whatever words.
        let means_taken_rows = match drawn.verb {
            Some(Read) => !has_sent && !drawn.is_inbox,
            Some(verb) => verb == Update || verb == Delete,
            None => has_sent,
        };
        let polled = self.pass().and_then(OutlinePass::polled).filter(|table| {
            self.outline.tables[*table].owner == database
                && self
                    .known(database, drawn)
                    .map_or(means_taken_rows, |known| known == *table)
        });
        let is_phase = words(self.text).len() == 1 || self.said.has_any(&[Transaction, TwoPhase, Commit]);
        match (drawn.verb, polled) {
            (Some(Begin), _) => Some(Verb::Begin.step()),
            (Some(Commit), _) => Some(Verb::Commit.step()),
            (Some(Rollback), _) => Some(Verb::Rollback.step()),
            (Some(Prepare), _) => is_phase.then(|| Verb::Prepare.step()),
            (Some(Read), Some(_)) => None,
            (Some(Read), None) => self.poll(database, drawn).or_else(|| self.read(database, drawn)),
            (None, _) if self.is_answered_with_data() => self.poll(database, drawn),
            // A lease ends by itself, so a row that has one is taken again after a crash.
            (Some(Update), _) if self.said.affirms(Lease) => self.poll(database, drawn),
            // An amount changes each time, like a row that is added each time.
            (Some(Amount), _) => {
                Some(Verb::Write.of(&format!("{}_changes", plural(&drawn.table).trim_end_matches('s'))))
            }
            (_, Some(table)) => Some(self.update(&self.outline.tables[table].name, drawn)),
            (None, _) if drawn.is_outbox && self.is_idle() && self.relay().is_some() => self.poll(database, drawn),
            (Some(Delete), _) => Some(Verb::Delete.of(&self.changed(database, drawn))),
            (verb, _) => self.awaited_id().or_else(|| match verb {
                Some(Update) => Some(self.update(&self.changed(database, drawn), drawn)),
                _ => Some(self.write(database, drawn)),
            }),
        }
    }

    /// Sets a status, or the column of `SET email_sent = true`. A receiver that claims its row ends if the row is taken.
    fn update(&self, table: &str, drawn: &DrawnStatement) -> ArrowStep {
        let assignment = self.text.split_once('=').filter(|_| has_sql(self.text));
        let flag = assignment.and_then(|(before, value)| {
            let column = word(before.split_whitespace().next_back()?);
            let is_set = ["true", "now", "1"]
                .iter()
                .any(|set| value.trim().to_lowercase().starts_with(set));
            (is_set && !column.is_empty()).then_some(RowValue::Flag(column))
        });
        let claims =
            self.said.affirms(Claims) && drawn.status.is_some() && self.pass().is_some_and(OutlinePass::is_delivered);
        Verb::Update.of(table).valued(status(drawn).or(flag)).keyed(claims)
    }

    fn write(&self, database: usize, drawn: &DrawnStatement) -> ArrowStep {
        let known = self.known(database, drawn);
        let mut name = self.table_name(known, drawn);
        // The rows of a later flow would start the relay of the first one again.
        if known.is_some() && self.outline.passes.iter().any(|pass| pass.relayed() == known) {
            name = format!("{}_{}", names::unnumbered(&name), self.outline.tables.len() + 1);
        }
        let is_meant = !self.said.has(Wish);
        let is_received = self
            .pass()
            .is_some_and(|pass| pass.polled().is_none() && pass.start != PassStart::Every);
        match is_meant && is_received && (drawn.is_inbox && !self.said.has(Not) || self.decides_branch()) {
            true => Verb::Write.of(&name).stopping(),
            false => Verb::Write
                .of(&name)
                .valued(status(drawn))
                .keyed(drawn.is_keyed && is_meant),
        }
    }

    fn read(&self, database: usize, drawn: &DrawnStatement) -> Option<ArrowStep> {
        let known = self.known(database, drawn);
        let is_look_up = (drawn.is_inbox && self.pass().is_some() || self.decides_branch()) && !self.said.has(Wish);
        let has_table = known.is_some() || is_look_up || !drawn.table.is_empty();
        has_table.then(|| Verb::Read.of(&self.table_name(known, drawn)).keyed(is_look_up))
    }

    /// A service that reads an outbox, or by itself reads the rows that another flow wrote, does so again and again.
    fn poll(&self, database: usize, drawn: &DrawnStatement) -> Option<ArrowStep> {
        let (outline, from, known) = (self.outline, self.arrow.from, self.known(database, drawn));
        let is_written = |table: &usize| outline.inserter(*table).is_some();
        let written = self.tables_of(database).filter(is_written);
        let waiting = written
            .clone()
            .find(|table| outline.tables[*table].is_named_outbox() && !outline.is_polled(*table));
        let in_title = written
            .clone()
            .filter(|table| outline.tables[*table].is_named_outbox() && !outline.is_polled(*table))
            .find(|table| {
                self.around(FragmentKind::Loop)
                    .any(|(_, title)| title.contains(&outline.tables[*table].name))
            });
        let table = known
            .filter(is_written)
            .or(in_title)
            .or(waiting)
            .or(written.clone().next());
        let begins_second_relay = waiting.is_some()
            && self.pass().is_some_and(|pass| pass.polled().is_some())
            && (in_title.is_some() || self.said.has(Unsent));
        let is_free = |pass: &OutlinePass| {
            let is_job = pass.start == PassStart::Every || pass.caller == from;
            is_job && pass.has_only_begun() || self.is_timed() && pass.every.is_none()
        };
        let mut own = self.later().filter(|later| later.from == from && later.to != from);
        let passes_on = own.clone().any(|later| {
            matches!(
                self.role(later.to),
                PartyRole::Broker | PartyRole::Outside | PartyRole::Service
            )
        });
        let marks = own.any(|later| later.to == database && meanings(&later.text).has_any(&[Update, Delete]));
        let is_repeated = self.around(FragmentKind::Loop).next().is_some()
            || self.name_of(from).has(Timer)
            || self.pass().is_some_and(|pass| pass.every.is_some());
        let takes_rows = self.said.has_any(&[Unsent, Claims])
            || table.is_some() && (passes_on || is_repeated)
            || is_repeated && marks;
        let polls = drawn.is_outbox
            || begins_second_relay
            || takes_rows && (self.is_idle() || self.pass().is_some_and(is_free));
        polls.then(|| {
            Verb::Read
                .of(&self.table_name(table.or(known), drawn))
                .every(&self.interval())
        })
    }

    /// Only the ids of processed messages matter in a cache.
    pub(super) fn cache(&self) -> ArrowStep {
        let is_about_id = self.said.has_any(&[Seen, Processed]) || self.decides_branch();
        match self.said.has(Keyed) || is_writing(self.text) {
            _ if !is_about_id || self.said.has_any(&[Delete, Wish]) => Verb::Ignore.step(),
            true if self.has_done(|act| matches!(act, Act::Remember(_))) => Verb::Ignore.step(),
            true => Verb::Write.of("inbox").stopping(),
            false => Verb::Read.of("inbox").keyed(true),
        }
    }

    /// True if `alt already processed` follows, answers aside.
    fn decides_branch(&self) -> bool {
        let is_answer = |item: &DiagramItem| {
            item.message()
                .is_some_and(|next| next.from == self.arrow.to && next.to != next.from)
        };
        let next = (self.index + 1..self.diagram.items.len()).find(|next| !is_answer(&self.diagram.items[*next]));
        let block = next.filter(|next| self.diagram.items[*next].opens_choice());
        let borders = block
            .map(|first| blocks::borders(self.diagram, first))
            .unwrap_or_default();
        let mut branches = borders.iter().filter_map(|item| self.diagram.items.get(*item));
        branches.any(|branch| meanings(branch.text()).has_any(&[Seen, Unseen]))
    }

    /// `mark as processed` stores the id in the table in which the service has looked for it.
    fn awaited_id(&self) -> Option<ArrowStep> {
        let pass = self.pass()?;
        let table = pass
            .looked_up()
            .filter(|table| self.outline.inserter(*table).is_none() && !pass.marks(*table))?;
        let table = &self.outline.tables[table];
        (self.said.has_any(&[Seen, Processed]) && table.owner == self.arrow.to)
            .then(|| Verb::Write.of(&table.name).stopping())
    }

    /// True if the next arrow is an answer that says more than "ok" or an id.
    fn is_answered_with_data(&self) -> bool {
        const DONE: [Meaning; 3] = [Answer, Ack, Ends];
        let answer = self
            .later()
            .next()
            .filter(|next| self.is_back(next) && next.from != next.to);
        let text = answer.map_or("", |answer| &*answer.text);
        !text.is_empty() && !meanings(text).has_any(&DONE) && !is_writing(text) && !text.to_lowercase().ends_with("id")
    }

    /// Returns the tables of a database, the latest first.
    fn tables_of(&self, database: usize) -> impl Iterator<Item = usize> + Clone {
        let tables = &self.outline.tables;
        (0..tables.len())
            .rev()
            .filter(move |table| tables[*table].owner == database)
    }

    /// Finds a table by its name, an outbox or an inbox also by another one.
    fn known(&self, database: usize, drawn: &DrawnStatement) -> Option<usize> {
        let tables = &self.outline.tables;
        let outboxes = self
            .tables_of(database)
            .filter(|table| drawn.is_outbox && tables[*table].is_named_outbox());
        let polled = self.pass().and_then(OutlinePass::polled);
        let outbox = outboxes
            .filter(|table| !are_different_outboxes(&tables[*table].name, &drawn.table))
            .min_by_key(|table| Some(*table) != polled);
        let inbox = self
            .pass()
            .and_then(OutlinePass::looked_up)
            .filter(|table| drawn.is_inbox && tables[*table].owner == database);
        outbox.or(self.outline.find_table(database, &drawn.table)).or(inbox)
    }

    /// `mark invoice paid` changes the rows of `read invoices due`, and `status = done` those of the last table with a status.
    fn changed(&self, database: usize, drawn: &DrawnStatement) -> String {
        let tables = &self.outline.tables;
        let noun = |name: &str| stem(name.split('_').next().unwrap_or_default());
        let own = self
            .tables_of(database)
            .filter(|table| !tables[*table].is_named_outbox());
        let has_status = |table: &usize| {
            self.outline
                .acts()
                .any(|act| act.table() == Some(*table) && act.value().is_some())
        };
        let similar = own
            .clone()
            .find(|table| noun(&tables[*table].name) == noun(&drawn.table));
        let is_nameless = drawn.table.is_empty() || drawn.status.as_ref() == Some(&drawn.table);
        let last = own
            .clone()
            .find(has_status)
            .or(own.clone().next())
            .filter(|_| is_nameless);
        self.table_name(self.known(database, drawn).or(similar).or(last), drawn)
    }

    /// Returns the name of a known table, or else a name for a new one.
    fn table_name(&self, known: Option<usize>, drawn: &DrawnStatement) -> String {
        match (known, plural(&drawn.table)) {
            (Some(table), _) => self.outline.tables[table].name.clone(),
            (None, name) if drawn.is_outbox && !name.contains("outbox") => "outbox".to_owned(),
            (None, name) => name,
        }
    }
}

fn status(drawn: &DrawnStatement) -> Option<RowValue> {
    drawn
        .status
        .as_deref()
        .map(word)
        .filter(|status| !status.is_empty())
        .map(RowValue::Status)
}

/// `order` becomes `orders`. Names with an underscore are those of real tables, and stay.
pub(super) fn plural(name: &str) -> String {
    let name = word(name).to_lowercase();
    let name = name.trim_matches('_');
    match name.strip_suffix('y') {
        _ if name.is_empty() => "records".to_owned(),
        _ if !name.is_ascii() || name.ends_with('s') || name.contains('_') || name.ends_with("box") => name.to_owned(),
        Some(start) if !start.ends_with(['a', 'e', 'o', 'u']) => format!("{start}ies"),
        _ => format!("{name}s"),
    }
}

/// True if each name says whose outbox it is, and the owners differ: `order_outbox`, `refund_outbox`.
fn are_different_outboxes(one: &str, other: &str) -> bool {
    const GENERAL: [&str; 8] = ["outbox", "event", "message", "row", "record", "entr", "table", "item"];
    let [one, other] = [one, other].map(|name| {
        let name = Some(name.to_lowercase()).filter(|name| name.contains("outbox"))?;
        let mut parts = name
            .split('_')
            .filter(|part| part.starts_with(char::is_alphabetic) && !meanings(part).has_any(&[Unsent, Processed]));
        parts
            .find(|part| !GENERAL.iter().any(|word| part.starts_with(word)))
            .map(stem)
    });
    one.is_some() && other.is_some() && one != other
}
