//! Plays a SQL history on the engine's database.
//!
//! When a commit wakes several statements, PostgreSQL runs them concurrently and their order is undefined. The engine
//! plays every order, so a history can have several outcomes. The same can hold for deadlock checks; see [`CheckOrder`].

use super::history::{Action, History, Pace, Session, Step};
use super::transcript::{Answer, Cells, OTHER, Record, Transcript};
use crashpoint::base::fact::Stamp;
use crashpoint::base::value::{Row, Value};
use crashpoint::engine::database::{Database, Effects, Handled, SessionId};
use crashpoint::language;
use crashpoint::model::expression::{ErrorClass, Failure};
use crashpoint::model::program::{Instruction, Request};
use crashpoint::model::sql::{DatabaseSchema, Statement};
use std::collections::BTreeMap;

/// Most outcomes of one history.
const OUTCOMES_MAX: usize = 64;

/// A history compiled for the engine.
pub struct Compiled {
    schema: DatabaseSchema,
    /// The statement of each step, with the final commits; none for other actions.
    statements: Vec<Option<Statement>>,
}

impl Compiled {
    /// Compiles the history as a scenario. Errors: those of the compiler.
    pub fn new(history: &History) -> Result<Compiled, String> {
        let final_commits = super::final_commits(history);
        let steps: Vec<&Action> = history
            .steps
            .iter()
            .chain(&final_commits)
            .map(|step| &step.action)
            .collect();
        let mut text = String::from("scenario history\ndatabase db\n");
        for line in &history.setup {
            text += &format!("  {line}\n");
        }
        text += "service Client on db\n  at 0s\n";
        let mut line_of = Vec::new();
        let mut line = text.lines().count();
        for action in &steps {
            line_of.push(match action {
                Action::Sql(sql) => {
                    text += &format!("    {sql}\n");
                    line += 1;
                    Some(line)
                }
                _ => None,
            });
        }
        // A block needs at least one statement.
        text += "    done\n";
        let scenario = language::parse(&text).map_err(|found| format!("{found:?}\n{text}"))?;
        let service = scenario.program.services.first().ok_or("no service")?;
        let mut by_line = BTreeMap::new();
        for instruction in &service.code {
            if let Instruction::Step {
                line,
                request: Request::Sql { statement, .. },
                ..
            } = instruction
            {
                by_line.insert(*line as usize, statement.clone());
            }
        }
        let statements = line_of
            .into_iter()
            .map(|line| line.and_then(|line| by_line.get(&line).cloned()))
            .collect();
        let schema = scenario.program.databases.first().cloned().ok_or("no database")?;
        Ok(Compiled { schema, statements })
    }

    /// Names of the tables.
    pub fn tables(&self) -> impl Iterator<Item = &str> {
        self.schema.tables.iter().map(|table| &*table.name)
    }

    pub fn statement(&self, step: usize) -> Option<&Statement> {
        self.statements.get(step).and_then(Option::as_ref)
    }

    /// Returns the transcripts of all orders of woken statements, first that of the engine's own order.
    pub fn play(&self, history: &History, check_order: CheckOrder) -> Vec<Transcript> {
        let mut outcomes = Vec::new();
        let mut prefix: Vec<usize> = Vec::new();
        loop {
            let mut player = Player::new(self, check_order, &prefix);
            player.run(history);
            let choices = player.choices.clone();
            outcomes.push(player.transcript);
            // Counts the choices up, like digits of a number.
            let Some(last) = choices.iter().rposition(|(chosen, of)| chosen + 1 < *of) else {
                return outcomes;
            };
            prefix = choices.iter().take(last).map(|(chosen, _)| *chosen).collect();
            prefix.extend(choices.get(last).map(|(chosen, _)| chosen + 1));
            if outcomes.len() >= OUTCOMES_MAX {
                return outcomes;
            }
        }
    }
}

/// The order in which waiting statements run their deadlock checks. The first one in a cycle is its victim.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum CheckOrder {
    /// The order in which their timers end.
    OfWaits,
    /// Each check runs in its own server process. If timers end within milliseconds, the operating system chooses.
    Any,
}

/// A statement that waits for a lock.
struct Waiter {
    session: Session,
    /// The engine's number of the connection.
    id: SessionId,
    statement: Statement,
    /// It has run its deadlock check.
    checked: bool,
    /// Its client has disconnected.
    orphan: bool,
}

struct Player<'a> {
    compiled: &'a Compiled,
    database: Database,
    /// The engine's number of each session's current connection.
    ids: BTreeMap<Session, SessionId>,
    last_id: SessionId,
    /// In the order in which they began to wait.
    waiters: Vec<Waiter>,
    check_order: CheckOrder,
    ticks: u32,
    prefix: &'a [usize],
    /// Index of the statement that was resumed first, and number of candidates.
    choices: Vec<(usize, usize)>,
    transcript: Transcript,
}

impl<'a> Player<'a> {
    fn new(compiled: &'a Compiled, check_order: CheckOrder, prefix: &'a [usize]) -> Player<'a> {
        let database =
            Database::new(&compiled.schema).unwrap_or_else(|failure| panic!("initial rows: {}", failure.detail));
        Player {
            compiled,
            database,
            ids: BTreeMap::new(),
            last_id: 0,
            waiters: Vec::new(),
            check_order,
            ticks: 0,
            prefix,
            choices: Vec::new(),
            transcript: Transcript::default(),
        }
    }

    fn run(&mut self, history: &History) {
        let final_commits = super::final_commits(history);
        for (position, step) in history.steps.iter().chain(&final_commits).enumerate() {
            let mut record = Record::default();
            self.step(position, step.session, &step.action, &mut record);
            if !record.skipped {
                self.check_deadlocks(history.pace, &mut record);
            }
            record.waiting = self
                .waiters
                .iter()
                .filter(|waiter| !waiter.orphan)
                .map(|waiter| waiter.session)
                .collect();
            self.transcript.records.push(record);
        }
        for (position, table) in self.compiled.schema.tables.iter().enumerate() {
            let rows = self.database.rows(u16::try_from(position).unwrap_or(0));
            let mut rows: Vec<Cells> = rows.map(|(_, row)| cells(row)).collect();
            rows.sort();
            self.transcript.rows.insert(table.name.to_string(), rows);
        }
    }

    fn step(&mut self, position: usize, session: Session, action: &Action, record: &mut Record) {
        let waits = self
            .waiters
            .iter()
            .any(|waiter| waiter.session == session && !waiter.orphan);
        if waits && *action != Action::Disconnect {
            record.skipped = true;
            return;
        }
        let id = self.id(session);
        match (action, self.compiled.statement(position)) {
            (Action::Sql(_), Some(statement)) => {
                let stamp = self.stamp();
                let effects = self.database.execute(&self.compiled.schema, id, statement, &[], stamp);
                let waiter = Waiter {
                    session,
                    id,
                    statement: statement.clone(),
                    checked: false,
                    orphan: false,
                };
                let woken = self.record_effects(waiter, effects, record);
                self.resume(woken, record);
            }
            (Action::Sql(_), None) => {}
            (Action::Terminate | Action::Disconnect, _) => {
                self.ids.remove(&session);
                match self.waiters.iter_mut().find(|waiter| waiter.id == id) {
                    // The session is closed when its statement ends.
                    Some(waiter) => waiter.orphan = true,
                    None => {
                        let woken = self.database.close(id);
                        self.resume(woken, record);
                    }
                }
            }
        }
    }

    fn id(&mut self, session: Session) -> SessionId {
        if let Some(id) = self.ids.get(&session) {
            return *id;
        }
        self.last_id += 1;
        self.ids.insert(session, self.last_id);
        self.last_id
    }

    fn stamp(&mut self) -> Stamp {
        self.ticks += 1;
        Stamp {
            event: self.ticks,
            at: i64::from(self.ticks),
        }
    }

    /// Records the effects of a statement and returns the sessions that it woke.
    fn record_effects(&mut self, waiter: Waiter, effects: Effects, record: &mut Record) -> Vec<SessionId> {
        let mut woken = effects.woken;
        match effects.handled {
            Handled::Waits => self.waiters.push(waiter),
            Handled::Done(_) if waiter.orphan => woken.extend(self.database.close(waiter.id)),
            Handled::Done(result) => drop(record.answers.insert(waiter.session, answer(&waiter.statement, result))),
        }
        woken
    }

    /// Resumes the woken statements one by one, in any order.
    fn resume(&mut self, woken: Vec<SessionId>, record: &mut Record) {
        let mut ready = woken;
        while !ready.is_empty() {
            let chosen = self.choose(ready.len());
            let id = ready.remove(chosen);
            let Some(position) = self.waiters.iter().position(|waiter| waiter.id == id) else {
                continue;
            };
            let mut waiter = self.waiters.remove(position);
            waiter.checked = false;
            let stamp = self.stamp();
            let effects = self
                .database
                .resume(&self.compiled.schema, id, &waiter.statement, &[], stamp);
            ready.extend(self.record_effects(waiter, effects, record));
        }
    }

    fn choose(&mut self, of: usize) -> usize {
        if of < 2 {
            return 0;
        }
        let chosen = self.prefix.get(self.choices.len()).copied().unwrap_or(0);
        self.choices.push((chosen, of));
        chosen
    }

    /// At pace `Fast`, `deadlock_timeout` passes only if there is a deadlock, and then for all waiters.
    fn check_deadlocks(&mut self, pace: Pace, record: &mut Record) {
        let mut timeout_passes = pace == Pace::Slow;
        while self.has_unchecked_deadlock() {
            timeout_passes = true;
            let unchecked = Vec::from_iter((0..self.waiters.len()).filter(|position| !self.waiters[*position].checked));
            let position = match self.check_order {
                CheckOrder::OfWaits => unchecked[0],
                CheckOrder::Any => unchecked[self.choose(unchecked.len())],
            };
            let Some(effects) = self.database.deadlock(self.waiters[position].id) else {
                self.waiters[position].checked = true;
                continue;
            };
            let waiter = self.waiters.remove(position);
            let woken = self.record_effects(waiter, effects, record);
            self.resume(woken, record);
        }
        if timeout_passes {
            self.waiters.iter_mut().for_each(|waiter| waiter.checked = true);
        }
    }

    /// True if a waiter without a deadlock check is part of a cycle.
    fn has_unchecked_deadlock(&self) -> bool {
        let mut unchecked = self.waiters.iter().filter(|waiter| !waiter.checked);
        unchecked.any(|waiter| self.database.clone().deadlock(waiter.id).is_some())
    }
}

fn answer(statement: &Statement, result: Result<Value, Failure>) -> Answer {
    match result {
        Ok(Value::Int(count)) => Answer::Count(u64::try_from(count).unwrap_or(0)),
        Ok(Value::List(rows)) => {
            let rows = rows.iter().map(|row| match row {
                Value::Row(row) => cells(row),
                other => vec![cell(other)],
            });
            Answer::Rows(sort_unless_ordered(statement, rows.collect()))
        }
        Ok(_) => Answer::Ok,
        Err(failure) => Answer::Failed(code(failure.class).to_string(), failure.detail.to_string()),
    }
}

/// Sorts the rows unless the statement has `order by`; PostgreSQL's documentation does not define their order.
pub fn sort_unless_ordered(statement: &Statement, mut rows: Vec<Cells>) -> Vec<Cells> {
    match statement.main() {
        Statement::Select(select) if !select.order_by.is_empty() => {}
        _ => rows.sort(),
    }
    rows
}

fn code(class: ErrorClass) -> &'static str {
    match class {
        ErrorClass::Duplicate => "23505",
        ErrorClass::Serialization => "40001",
        ErrorClass::Deadlock => "40P01",
        ErrorClass::Aborted => "25P02",
        ErrorClass::Refused => "55P03",
        ErrorClass::Unreachable | ErrorClass::Timeout | ErrorClass::Error => OTHER,
    }
}

fn cells(row: &Row) -> Cells {
    row.values().iter().map(cell).collect()
}

/// Formats a value as PostgreSQL does.
fn cell(value: &Value) -> String {
    match value {
        Value::Bool(true) => "t".to_string(),
        Value::Bool(false) => "f".to_string(),
        other => other.to_string(),
    }
}

/// True if the transactions, executed serially, give the same answers and in the end the rows of `last`.
pub fn replays<'t>(
    history: &History,
    transactions: impl Iterator<Item = &'t Vec<(String, Answer)>>,
    last: Option<&Transcript>,
) -> Result<bool, String> {
    let (mut serial, mut expected) = (
        History {
            steps: Vec::new(),
            ..history.clone()
        },
        Vec::new(),
    );
    for transaction in transactions {
        for (sql, answer) in transaction {
            serial.steps.push(Step::sql(1, sql.clone()));
            expected.push(Some(answer));
        }
        serial.steps.push(Step::sql(1, "commit"));
        expected.push(None);
    }
    let compiled = Compiled::new(&serial)?;
    let Some(transcript) = compiled.play(&serial, CheckOrder::OfWaits).into_iter().next() else {
        return Ok(false);
    };
    // A failed statement was rolled back, so it may succeed here.
    let agrees = |(expected, record): (&Option<&Answer>, &Record)| match expected {
        None | Some(Answer::Failed(..)) => true,
        Some(answer) => record.answers.get(&1) == Some(answer),
    };
    let rows = last.is_none_or(|last| last.rows == transcript.rows);
    Ok(rows && expected.iter().zip(&transcript.records).all(agrees))
}
