//! Plays a SQL history on PostgreSQL. The next step is sent when every running statement is answered or waits for a
//! lock.
//!
//! `pg_blocking_pids` reports the waits, over a separate connection. PostgreSQL grants a lock before it answers the
//! statement that released it, so a woken statement is never reported as waiting.

use super::deadlock_checks::DeadlockChecks;
use super::engine::{Compiled, sort_unless_ordered};
use super::history::{Action, History, Pace, Session};
use super::transcript::{Answer, CODES, Cells, OTHER, Record, Transcript};
use crate::servers::Postgres;
use crashpoint::model::sql::Statement;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::task::JoinHandle;
use tokio_postgres::{Client, Error, NoTls, SimpleQueryMessage};

/// Error of the connection or the harness, not of a statement.
pub type PlayError = Box<dyn std::error::Error>;

/// Longest time until all statements are answered or wait.
const WAIT_MAX: Duration = Duration::from_secs(20);

/// `deadlock_timeout` at pace `Slow`.
const SLOW_TIMEOUT: Duration = Duration::from_millis(2);
/// `deadlock_timeout` at pace `Fast`; doubled if a step takes too long.
const FAST_TIMEOUT: Duration = Duration::from_millis(150);
/// The same for histories that name a victim: the gap between two checks then outlasts the delays of a busy machine.
const PATIENT_TIMEOUT: Duration = Duration::from_millis(900);
const FAST_TIMEOUT_MAX: Duration = Duration::from_secs(4);

/// Part of the timeout between a wait and the next step, so that deadlock checks come in the order of the waits.
const GAP: u32 = 20;

/// Sessions of one server, reused for all histories.
pub struct PostgresPlayer<'s> {
    server: &'s Postgres,
    database: String,
    plans: Plans,
    monitor: Client,
    checks: DeadlockChecks,
    sessions: BTreeMap<Session, Connection>,
    /// `deadlock_timeout` at pace `Fast`, longer than the steps of a history.
    fast_timeout: Duration,
    replies: UnboundedReceiver<Reply>,
    reply: UnboundedSender<Reply>,
}

struct Connection {
    client: std::sync::Arc<Client>,
    /// Process id of the server process.
    pid: i32,
    task: JoinHandle<()>,
}

/// An answer with the id of its server process.
type Reply = (i32, Result<Vec<SimpleQueryMessage>, Error>);

/// A statement without an answer.
struct Running {
    session: Session,
    statement: Statement,
    /// Start of its lock wait by the server's clock, in microseconds.
    waits_since: Option<i64>,
    /// It has run its deadlock check in this wait.
    checked: bool,
}

#[derive(Default)]
struct PlayState {
    /// By process id.
    running: BTreeMap<i32, Running>,
    /// Server processes whose clients have disconnected.
    orphans: BTreeSet<i32>,
    /// Start of the oldest wait without a deadlock check, at the last look at the locks.
    oldest_wait: Option<Instant>,
}

impl<'s> PostgresPlayer<'s> {
    /// Creates the database.
    pub async fn new(server: &'s Postgres, database: &str, plans: Plans) -> Result<PostgresPlayer<'s>, PlayError> {
        let (reply, replies) = unbounded_channel();
        let (creator, connection) = tokio_postgres::connect(&server.address("postgres"), NoTls).await?;
        tokio::spawn(connection);
        creator.batch_execute(&format!("create database {database}")).await?;
        let (monitor, connection) = tokio_postgres::connect(&server.address(database), NoTls).await?;
        tokio::spawn(connection);
        Ok(PostgresPlayer {
            server,
            database: database.to_string(),
            plans,
            monitor,
            checks: DeadlockChecks::follow(&server.log())?,
            sessions: BTreeMap::new(),
            fast_timeout: FAST_TIMEOUT,
            replies,
            reply,
        })
    }

    /// Plays more slowly, so that deadlock checks keep their order on a busy machine.
    pub fn be_patient(&mut self) {
        self.fast_timeout = PATIENT_TIMEOUT;
    }

    /// Plays a history and drops everything that it created.
    pub async fn play(&mut self, history: &History, compiled: &Compiled) -> Result<Transcript, PlayError> {
        loop {
            self.set_up(history).await?;
            let played = self.steps(history, compiled).await;
            let rows = match &played {
                Ok(Some(_)) => Some(self.rows(compiled).await?),
                _ => None,
            };
            self.clear().await?;
            match (played?, rows) {
                (Some(records), Some(rows)) => return Ok(Transcript { records, rows }),
                // A step took longer than `deadlock_timeout`: repeat with a longer one.
                _ => self.fast_timeout *= 2,
            }
        }
    }

    async fn set_up(&mut self, history: &History) -> Result<(), PlayError> {
        let mut sql = String::new();
        for line in &history.setup {
            let create = if line.starts_with("table ") { "create " } else { "" };
            sql += &format!("{create}{line};\n");
        }
        self.monitor.batch_execute(&sql).await?;
        let timeout = match history.pace {
            Pace::Fast => self.fast_timeout,
            Pace::Slow => SLOW_TIMEOUT,
        };
        let settings = self.settings(timeout);
        for session in history.sessions() {
            self.connect(session).await?;
            if let Some(connection) = self.sessions.get(&session) {
                connection.client.batch_execute(&settings).await?;
            }
        }
        Ok(())
    }

    /// Settings of a session.
    fn settings(&self, deadlock_timeout: Duration) -> String {
        let scans: &[&str] = match self.plans {
            Plans::Default => &[],
            Plans::Indexes => &["seqscan", "bitmapscan", "indexonlyscan"],
        };
        let off: String = scans.iter().map(|scan| format!("; set enable_{scan} = off")).collect();
        format!(
            "set log_lock_waits = on; set deadlock_timeout = {}{off}",
            deadlock_timeout.as_millis()
        )
    }

    /// Opens a connection if the session has none.
    async fn connect(&mut self, session: Session) -> Result<(), PlayError> {
        if self.sessions.contains_key(&session) {
            return Ok(());
        }
        let (client, connection) = tokio_postgres::connect(&self.server.address(&self.database), NoTls).await?;
        let task = tokio::spawn(async move {
            // The client reports the end of the connection.
            let _ = connection.await;
        });
        let pid = client.query_one("select pg_backend_pid()", &[]).await?.get(0);
        let client = std::sync::Arc::new(client);
        self.sessions.insert(session, Connection { client, pid, task });
        Ok(())
    }

    /// None if a deadlock check may have run too early.
    async fn steps(&mut self, history: &History, compiled: &Compiled) -> Result<Option<Vec<Record>>, PlayError> {
        let final_commits = super::final_commits(history);
        let mut play = PlayState::default();
        let mut records = Vec::new();
        for (position, step) in history.steps.iter().chain(&final_commits).enumerate() {
            let mut record = Record::default();
            let running = play.running.values().any(|running| running.session == step.session);
            if running && step.action != Action::Disconnect {
                record.skipped = true;
            } else {
                match (&step.action, compiled.statement(position)) {
                    (Action::Sql(sql), Some(statement)) => self.send(step.session, sql, statement, &mut play)?,
                    (Action::Sql(_), None) => {}
                    (Action::Terminate, _) => self.terminate_session(history, step.session).await?,
                    (Action::Disconnect, _) => self.disconnect(history, step.session, &mut play).await?,
                }
                if !self.await_idle(history.pace, &mut play, &mut record).await? {
                    self.terminate_running(&mut play).await?;
                    return Ok(None);
                }
            }
            record.waiting = play.running.values().map(|running| running.session).collect();
            records.push(record);
        }
        self.terminate_running(&mut play).await?;
        Ok(Some(records))
    }

    fn send(
        &mut self,
        session: Session,
        sql: &str,
        statement: &Statement,
        play: &mut PlayState,
    ) -> Result<(), PlayError> {
        let connection = self.sessions.get(&session).ok_or("no such session")?;
        let (client, reply, pid) = (connection.client.clone(), self.reply.clone(), connection.pid);
        self.checks.forget(pid)?;
        let sql = sql.to_string();
        tokio::spawn(async move {
            // The reply is not needed after the end of the history.
            let _ = reply.send((pid, client.simple_query(&sql).await));
        });
        let running = Running {
            session,
            statement: statement.clone(),
            waits_since: None,
            checked: false,
        };
        play.running.insert(pid, running);
        Ok(())
    }

    /// Waits until every statement is answered or waits for a lock. False if a deadlock at pace `Fast` was found too
    /// late.
    async fn await_idle(&mut self, pace: Pace, play: &mut PlayState, record: &mut Record) -> Result<bool, PlayError> {
        let start = Instant::now();
        let mut timeout_passes = pace == Pace::Slow;
        let mut checked = false;
        while start.elapsed() < WAIT_MAX {
            self.take_replies(play, record);
            if record.has_deadlock() && !timeout_passes {
                // Its check ran between two looks at the locks. An earlier waiter may have run its own before the last wait began.
                let late = play
                    .oldest_wait
                    .is_some_and(|since| since.elapsed() > self.fast_timeout * 3 / 2);
                if late && self.fast_timeout < FAST_TIMEOUT_MAX {
                    return Ok(false);
                }
                timeout_passes = true;
            }
            if play.running.is_empty() && play.orphans.is_empty() {
                return Ok(true);
            }
            let waits = self.lock_waits(play).await?;
            if self.take_replies(play, record) {
                checked = false;
                continue;
            }
            let Some((waits, now)) = waits else { continue };
            if has_cycle(&waits) {
                let fresh = play.running.values().filter(|running| !running.checked);
                let oldest = fresh.filter_map(|running| running.waits_since).min();
                let since = Duration::from_micros(u64::try_from(now - oldest.unwrap_or(now)).unwrap_or(0));
                if pace == Pace::Fast
                    && !timeout_passes
                    && since > self.fast_timeout / 2
                    && self.fast_timeout < FAST_TIMEOUT_MAX
                {
                    return Ok(false);
                }
                timeout_passes = true;
                checked = false;
                tokio::time::sleep(Duration::from_millis(1)).await;
                continue;
            }
            if !timeout_passes {
                tokio::time::sleep(self.fast_timeout / GAP).await;
                return Ok(true);
            }
            // At pace `Slow`, or after a deadlock, all waiting statements run their deadlock check before the next
            // step. A check can grant a lock, so one more look at the locks follows the last one.
            let have_run = self.checks.have_run(waits.keys())?;
            if checked && have_run {
                play.running.values_mut().for_each(|running| running.checked = true);
                return Ok(true);
            }
            checked = have_run;
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
        Err(format!("a step did not come to rest within {WAIT_MAX:?}").into())
    }

    /// The blocking processes of each waiting process, and the server's time; none if a process still runs.
    async fn lock_waits(&self, play: &mut PlayState) -> Result<Option<(BTreeMap<i32, Vec<i32>>, i64)>, PlayError> {
        let pids: Vec<i32> = play.running.keys().chain(&play.orphans).copied().collect();
        let query = "select pid, pg_blocking_pids(pid), \
             exists (select from pg_stat_activity as activity where activity.pid = asked.pid), \
             (select (extract(epoch from max(waitstart)) * 1000000)::bigint from pg_locks where pg_locks.pid = asked.pid), \
             (extract(epoch from clock_timestamp()) * 1000000)::bigint \
             from unnest($1::int[]) as asked (pid)";
        let mut waits = BTreeMap::new();
        let (mut all, mut now) = (true, 0);
        for row in self.monitor.query(query, &[&pids]).await? {
            let (pid, blockers, alive): (i32, Vec<i32>, bool) = (row.get(0), row.get(1), row.get(2));
            let waits_since: Option<i64> = row.get(3);
            now = row.get(4);
            if let Some(running) = play.running.get_mut(&pid)
                && running.waits_since != waits_since
            {
                (running.waits_since, running.checked) = (waits_since, false);
            }
            match blockers.is_empty() {
                true if !alive => drop(play.orphans.remove(&pid)),
                true => all = false,
                // The process is in the queue of the lock, but has not started its deadlock timer yet.
                false if waits_since.is_none() => all = false,
                false => drop(waits.insert(pid, blockers)),
            }
        }
        let fresh = play.running.values().filter(|running| !running.checked);
        let oldest = fresh.filter_map(|running| running.waits_since).min();
        let age = oldest.and_then(|oldest| u64::try_from(now - oldest).ok());
        play.oldest_wait = age.and_then(|age| Instant::now().checked_sub(Duration::from_micros(age)));
        Ok(all.then_some((waits, now)))
    }

    /// Records new answers; true if there are any.
    fn take_replies(&mut self, play: &mut PlayState, record: &mut Record) -> bool {
        let mut any = false;
        while let Ok((pid, reply)) = self.replies.try_recv() {
            if let Some(running) = play.running.remove(&pid) {
                record
                    .answers
                    .insert(running.session, answer(&running.statement, reply));
                any = true;
            }
        }
        any
    }

    /// Terminates the session on the server and waits until it has ended.
    async fn terminate_session(&mut self, history: &History, session: Session) -> Result<(), PlayError> {
        if let Some(connection) = self.sessions.remove(&session) {
            self.terminate(connection.pid).await?;
        }
        self.reconnect(history, session).await
    }

    async fn terminate(&self, pid: i32) -> Result<(), PlayError> {
        let start = Instant::now();
        self.monitor.execute("select pg_terminate_backend($1)", &[&pid]).await?;
        let gone = "select not exists (select from pg_stat_activity where pid = $1)";
        while !self.monitor.query_one(gone, &[&pid]).await?.get::<_, bool>(0) {
            if start.elapsed() > WAIT_MAX {
                return Err(format!("process {pid} does not end").into());
            }
        }
        Ok(())
    }

    /// Closes the client's socket without a Terminate message.
    async fn disconnect(&mut self, history: &History, session: Session, play: &mut PlayState) -> Result<(), PlayError> {
        if let Some(connection) = self.sessions.remove(&session) {
            connection.task.abort();
            play.running.remove(&connection.pid);
            play.orphans.insert(connection.pid);
        }
        self.reconnect(history, session).await
    }

    async fn reconnect(&mut self, history: &History, session: Session) -> Result<(), PlayError> {
        self.connect(session).await?;
        let timeout = if history.pace == Pace::Fast {
            self.fast_timeout
        } else {
            SLOW_TIMEOUT
        };
        if let Some(connection) = self.sessions.get(&session) {
            connection.client.batch_execute(&self.settings(timeout)).await?;
        }
        Ok(())
    }

    /// Terminates statements that still run.
    async fn terminate_running(&mut self, play: &mut PlayState) -> Result<(), PlayError> {
        for pid in play.running.keys().chain(&play.orphans) {
            self.terminate(*pid).await?;
        }
        let gone = |connection: &Connection| play.running.contains_key(&connection.pid);
        self.sessions.retain(|_, connection| !gone(connection));
        while self.replies.try_recv().is_ok() {}
        Ok(())
    }

    async fn rows(&self, compiled: &Compiled) -> Result<BTreeMap<String, Vec<Cells>>, PlayError> {
        let mut all = BTreeMap::new();
        for table in compiled.tables() {
            // The engine does not distinguish capitals.
            let name = "select quote_ident(relname) from pg_class \
                where relnamespace = 'public'::regnamespace and relkind = 'r' and lower(relname) = lower($1)";
            let name: String = self.monitor.query_one(name, &[&table]).await?.get(0);
            let found = self.monitor.simple_query(&format!("select * from {name}")).await?;
            let mut rows = cells(&found);
            rows.sort();
            all.insert(table.to_string(), rows);
        }
        Ok(all)
    }

    /// Rolls all sessions back and drops everything that the history created.
    pub async fn clear(&mut self) -> Result<(), PlayError> {
        for connection in self.sessions.values() {
            let end = "rollback; select pg_advisory_unlock_all()";
            connection.client.batch_execute(end).await?;
        }
        let prepared = "select gid from pg_prepared_xacts where database = current_database()";
        for row in self.monitor.query(prepared, &[]).await? {
            let rollback = format!("rollback prepared '{}'", row.get::<_, String>(0));
            self.monitor.batch_execute(&rollback).await?;
        }
        let drop = "drop schema public cascade; create schema public";
        Ok(self.monitor.batch_execute(drop).await?)
    }
}

/// Choice between the scans of PostgreSQL.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Plans {
    Default,
    /// Index scans, in the order of the index, where a condition or `order by` allows them.
    Indexes,
}

fn has_cycle(waits: &BTreeMap<i32, Vec<i32>>) -> bool {
    let reaches_itself = |start: i32| {
        let mut seen = BTreeSet::new();
        let mut open: Vec<i32> = waits.get(&start).cloned().unwrap_or_default();
        while let Some(next) = open.pop() {
            if next == start {
                return true;
            }
            if seen.insert(next) {
                open.extend(waits.get(&next).into_iter().flatten());
            }
        }
        false
    };
    waits.keys().any(|start| reaches_itself(*start))
}

fn answer(statement: &Statement, reply: Result<Vec<SimpleQueryMessage>, Error>) -> Answer {
    let messages = match reply {
        Ok(messages) => messages,
        Err(error) => {
            return match error.as_db_error() {
                Some(error) => {
                    let code = error.code().code();
                    let known = if CODES.contains(&code) { code } else { OTHER };
                    Answer::Failed(known.to_string(), error.message().to_string())
                }
                None => Answer::Failed("broken".to_string(), error.to_string()),
            };
        }
    };
    let count = messages.iter().find_map(|message| match message {
        SimpleQueryMessage::CommandComplete(count) => Some(*count),
        _ => None,
    });
    let returns = match statement.main() {
        Statement::Select(_) => true,
        Statement::Insert(insert) => insert.returning.is_some(),
        Statement::Update(update) => update.returning.is_some(),
        Statement::Delete(delete) => delete.returning.is_some(),
        _ => return Answer::Ok,
    };
    match returns {
        true => Answer::Rows(sort_unless_ordered(statement, cells(&messages))),
        false => Answer::Count(count.unwrap_or(0)),
    }
}

fn cells(messages: &[SimpleQueryMessage]) -> Vec<Cells> {
    let rows = messages.iter().filter_map(|message| match message {
        SimpleQueryMessage::Row(row) => Some(row),
        _ => None,
    });
    let cells = |row: &tokio_postgres::SimpleQueryRow| {
        let cell = |position| row.get(position).unwrap_or("null").to_string();
        (0..row.len()).map(cell).collect()
    };
    rows.map(cells).collect()
}
