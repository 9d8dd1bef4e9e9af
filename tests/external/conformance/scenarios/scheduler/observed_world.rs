//! Real state of a cell, as evidence for the verdict.

use super::super::admin_session::{AdminSession, Change};
use super::super::broker::StoredMessage;
use super::super::protocol::Message;
use super::HarnessError;
use crashpoint::base::fact::{Change as Kind, Fact, INITIAL, Log, Stamp};
use crashpoint::base::value::{Millis, Row};
use crashpoint::engine::database::Database;
use crashpoint::engine::simulation::Attempts;
use crashpoint::engine::simulation::trace::Ended;
use crashpoint::judge::verdict::{Evidence, QueuedMessage};
use crashpoint::model::expression::{Expr, Failure, Scope};
use crashpoint::model::program::{Instruction, Program, Relation, Request, Service, TriggerKind};
use crashpoint::model::sql::{DatabaseSchema, Insert, Select};
use std::collections::BTreeMap;
use std::rc::Rc;

pub struct ObservedWorld {
    program: Rc<Program>,
    facts: BTreeMap<Relation, Log<Fact>>,
    none: Log<Fact>,
    /// Current rows with identities, from the change log.
    current: BTreeMap<(u16, u16), Vec<(u64, Row)>>,
    next_identity: u64,
    commits: Vec<u32>,
    /// By queue and publish, the number of the accepted message.
    accepted: BTreeMap<(u16, u32), u64>,
    /// By queue and publish, the number of deliveries.
    pub(super) deliveries: BTreeMap<(u16, u32), u32>,
    /// By queue, the remaining messages with their deliveries.
    pub remaining: Vec<Vec<(StoredMessage, u32)>>,
    /// Queue and publish of the remaining messages that the server has moved to the queue's own dead letters.
    pub dead: Vec<(u16, u32)>,
    pub ended: Ended,
    pub at: Millis,
    pub waits: bool,
    pub(super) repeats: bool,
    /// Services with an instance that restarts after the end.
    pub(super) restarting: Vec<usize>,
}

impl ObservedWorld {
    pub fn new(program: &Rc<Program>, admin: &AdminSession) -> Result<ObservedWorld, HarnessError> {
        let mut facts = ObservedWorld {
            program: Rc::clone(program),
            facts: BTreeMap::new(),
            none: Log::new(),
            current: BTreeMap::new(),
            next_identity: 1,
            commits: vec![0; program.databases.len()],
            accepted: BTreeMap::new(),
            deliveries: BTreeMap::new(),
            remaining: Vec::new(),
            dead: Vec::new(),
            ended: Ended::Rest,
            at: 0,
            waits: false,
            repeats: false,
            restarting: Vec::new(),
        };
        for (database, schema) in program.databases.iter().enumerate() {
            for (table, of) in schema.tables.iter().enumerate() {
                let rows = admin.rows(database, of).map_err(HarnessError::new)?;
                for row in rows {
                    let change = (None, Some(row));
                    facts.change((database as u16, table as u16), change, INITIAL, 0);
                }
            }
        }
        Ok(facts)
    }

    fn change(&mut self, table_id: (u16, u16), change: (Option<Row>, Option<Row>), stamp: Stamp, commit: u32) {
        let rows = self.current.entry(table_id).or_default();
        let known = |row: &Row| rows.iter().position(|(_, known)| known == row);
        let (kind, identity, row) = match change {
            (None, Some(after)) => {
                let identity = self.next_identity;
                self.next_identity += 1;
                rows.push((identity, after.clone()));
                (Kind::Insert, identity, after)
            }
            (Some(before), Some(after)) => {
                let Some(at) = known(&before) else { return };
                rows[at].1 = after.clone();
                (Kind::Update, rows[at].0, after)
            }
            (Some(before), None) => {
                let Some(at) = known(&before) else { return };
                let (identity, row) = rows.remove(at);
                (Kind::Delete, identity, row)
            }
            (None, None) => return,
        };
        let (database, table) = table_id;
        let fact = Fact {
            identity,
            change: kind,
            row,
            stamp,
            commit,
        };
        self.push(Relation::Table { database, table }, fact);
    }

    fn push(&mut self, relation: Relation, fact: Fact) {
        self.facts.entry(relation).or_default().push(fact);
    }

    pub fn committed(&mut self, database: u16, changes: Vec<Change>, stamp: Stamp) {
        let mut transaction = None;
        for change in changes {
            if transaction.as_ref() != Some(&change.transaction) {
                transaction = Some(change.transaction);
                self.commits[usize::from(database)] += 1;
            }
            let commit = self.commits[usize::from(database)];
            self.change((database, change.table), (change.before, change.after), stamp, commit);
        }
    }

    pub fn accept(&mut self, queue: u16, seen: StoredMessage, stamp: Stamp) {
        let identity = self.facts(Relation::Queue(queue)).len() as u64 + 1;
        self.accepted.insert((queue, seen.publication), identity);
        let fact = Fact {
            identity,
            change: Kind::Insert,
            row: seen.row,
            stamp,
            commit: 0,
        };
        self.push(Relation::Queue(queue), fact);
    }

    /// A message that the broker moved to this queue, seen there at the end.
    pub fn accept_moved(&mut self, queue: u16, seen: &StoredMessage, stamp: Stamp) {
        if self.is_moved(queue, seen.publication) {
            let fact = Fact {
                identity: u64::from(seen.publication),
                change: Kind::Insert,
                row: seen.row.clone(),
                stamp,
                commit: 0,
            };
            self.push(Relation::Queue(queue), fact);
        }
    }

    pub fn outside(&mut self, outside: u16, row: Row, event: u32, at: Millis) {
        let identity = self.facts(Relation::Outside(outside)).len() as u64 + 1;
        let fact = Fact {
            identity,
            change: Kind::Insert,
            row,
            stamp: Stamp { event, at },
            commit: 0,
        };
        self.push(Relation::Outside(outside), fact);
    }

    /// Counts a delivery; uses the broker's own count if there is one.
    pub(super) fn count_delivery(&mut self, queue: u16, message: &Message) -> u32 {
        let count = self.deliveries.entry((queue, message.publication)).or_default();
        *count = message.deliveries.unwrap_or(*count + 1);
        *count
    }

    fn queued(&self, queue: u16, seen: &StoredMessage, count: u32) -> QueuedMessage {
        let own = self.accepted.get(&(queue, seen.publication)).copied();
        let queues = 0..self.program.queues.len() as u16;
        let mut elsewhere = queues.filter_map(|other| Some((other, *self.accepted.get(&(other, seen.publication))?)));
        QueuedMessage {
            identity: own.unwrap_or(u64::from(seen.publication)),
            origin: match own {
                Some(number) => (queue, number),
                None => elsewhere.next().unwrap_or((queue, u64::from(seen.publication))),
            },
            row: seen.row.clone(),
            deliveries: count,
            held_back: false,
        }
    }

    fn all_remaining(&self, queue: u16) -> impl Iterator<Item = QueuedMessage> + '_ {
        let left = self
            .remaining
            .get(usize::from(queue))
            .map(Vec::as_slice)
            .unwrap_or_default();
        left.iter().map(move |(seen, count)| self.queued(queue, seen, *count))
    }

    /// True for a dead letter of another queue.
    pub fn is_moved(&self, queue: u16, publication: u32) -> bool {
        !self.accepted.contains_key(&(queue, publication))
    }

    /// True if the message has reached the delivery limit and stays in its queue.
    fn is_given_up(&self, queue: u16, message: &QueuedMessage) -> bool {
        let schema = &self.program.queues[usize::from(queue)];
        let keeps = schema.exhausted == crashpoint::model::program::Exhausted::Keep;
        let is_dead = |dead: &(u16, u32)| dead.0 == queue && self.accepted.get(dead) == Some(&message.identity);
        self.dead.iter().any(is_dead)
            || keeps
                && schema
                    .rules
                    .attempts
                    .is_some_and(|attempts| message.deliveries >= attempts)
    }

    /// Time of the last observed fact.
    pub(super) fn last_change(&self) -> Millis {
        let facts = self.facts.values().flat_map(|log| log.iter());
        facts.map(|fact| fact.stamp.at).fold(0, Millis::max)
    }

    /// Adds the real rows that the first statement of each poll will ask for.
    fn add_next_polls(&self, service: &Service, attempts: &mut Attempts) {
        for poll in service
            .triggers
            .iter()
            .filter(|trigger| matches!(trigger.kind, TriggerKind::Every(_)))
        {
            let first = service.code[poll.entry as usize..]
                .iter()
                .find(|instruction| matches!(instruction, Instruction::Step { .. }));
            if let Some(Instruction::Step {
                request: Request::Sql {
                    database, statement, ..
                },
                ..
            }) = first
                && let Ok(copy) = self.copy_of(*database)
            {
                for (table, number) in copy.asked_rows(statement, &[], self.at) {
                    attempts.add_row(*database, table, self.rows(*database, table)[number as usize - 1].0);
                }
            }
        }
    }

    /// A database of the engine with the real rows, numbered from 1.
    fn copy_of(&self, database: u16) -> Result<Database, Failure> {
        let schema = &self.program.databases[usize::from(database)];
        let mut initial = Vec::new();
        for (table, of) in (0..).zip(&schema.tables) {
            let rows = Evidence::rows(self, database, table).into_iter();
            let literals = |(_, row): (u64, Row)| row.values().iter().cloned().map(Expr::Literal).collect();
            let rows: Vec<Vec<Expr>> = rows.map(literals).collect();
            if !rows.is_empty() {
                initial.push(Insert {
                    table,
                    columns: (0..of.columns.len() as u16).collect(),
                    rows,
                    select: None,
                    on_conflict: None,
                    returning: None,
                });
            }
        }
        let schema = DatabaseSchema {
            initial,
            ..schema.clone()
        };
        Database::new(&schema)
    }
}

impl Evidence for ObservedWorld {
    fn now(&self) -> Millis {
        self.at
    }
    fn facts(&self, relation: Relation) -> &Log<Fact> {
        self.facts.get(&relation).unwrap_or(&self.none)
    }
    fn rows(&self, database: u16, table: u16) -> Vec<(u64, Row)> {
        let mut rows = self.current.get(&(database, table)).cloned().unwrap_or_default();
        rows.sort_by_key(|(identity, _)| *identity);
        rows
    }
    fn changing(&self, _: u16, _: u16) -> Vec<u64> {
        // All sessions have ended.
        Vec::new()
    }
    fn messages(&self, queue: u16) -> Vec<QueuedMessage> {
        let mut messages: Vec<QueuedMessage> = self
            .all_remaining(queue)
            .filter(|m| !self.is_given_up(queue, m))
            .collect();
        messages.sort_by_key(|message| message.identity);
        messages
    }
    fn given_up(&self, program: &Program, queue: u16) -> Vec<QueuedMessage> {
        let own = self
            .all_remaining(queue)
            .filter(|message| self.is_given_up(queue, message));
        let others = (0..program.queues.len() as u16).filter(|other| *other != queue);
        let moved = others
            .flat_map(|other| self.all_remaining(other))
            .filter(|message| message.origin.0 == queue);
        own.chain(moved).collect()
    }
    fn select(&self, database: u16, select: &Select) -> Result<Vec<Row>, Failure> {
        self.copy_of(database)?.select(select, &At(self.at))
    }
    /// The processes have ended. What they failed at until then counts as tried.
    fn attempts(&self, program: &Program) -> Attempts {
        let cut = self.ended != Ended::Rest;
        let mut attempts = Attempts::default();
        attempts.everything = self.waits || cut && self.repeats;
        for service in &self.restarting {
            self.add_next_polls(&program.services[*service], &mut attempts);
        }
        for queue in (0..program.queues.len() as u16).filter(|_| cut) {
            let redelivered = Evidence::messages(self, queue)
                .into_iter()
                .filter(|message| message.deliveries > 1);
            redelivered.for_each(|message| attempts.add_message(queue, message.identity));
        }
        attempts
    }
}

/// Scope of a promise's select: only the current time.
struct At(Millis);

impl Scope for At {
    fn now(&self) -> Millis {
        self.0
    }
}
