//! A session at PostgreSQL.
//!
//! `now()` of the search path reads virtual time from a setting, which is set before each transaction.

use super::super::protocol::encode;
use super::request::RequestError;
use crashpoint::base::value::{Name, Row, Value};
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::sql::Statement;
use serde_json::Value as Json;
use std::cell::Cell;
use std::error::Error as _;
use std::future::Future;
use std::rc::Rc;
use std::time::{Duration, SystemTime};
use tokio::task::AbortHandle;
use tokio_postgres::types::{FromSql, Type};
use tokio_postgres::{Client, Error, NoTls};

/// Start of virtual time, the year 2000, in seconds since 1970.
pub const EPOCH: u64 = 946_684_800;

/// `deadlock_timeout`; stands for one second of virtual time.
pub const DEADLOCK: &str = "300ms";

pub struct Postgres {
    client: Client,
    /// Owns the socket.
    connection: AbortHandle,
    pid: i32,
    /// The program has sent `begin`, and has not seen the transaction end.
    in_transaction: Cell<bool>,
    /// The program has asked for a lock that lasts as long as the session.
    has_lock: Cell<bool>,
}

impl Postgres {
    pub async fn connect(port: u16, schema: &str) -> Result<Postgres, RequestError> {
        let mut config = tokio_postgres::Config::new();
        config.host("127.0.0.1").port(port).user("postgres").dbname("postgres");
        config.options(format!(
            "-c search_path={schema},virtual,pg_catalog -c timezone=UTC -c deadlock_timeout={DEADLOCK}"
        ));
        let (client, connection) = config.connect(NoTls).await.map_err(RequestError::unreachable)?;
        let connection = tokio::spawn(connection).abort_handle();
        let row = client.query_one("select pg_backend_pid()", &[]).await;
        let pid = row.map_err(RequestError::unreachable)?.get(0);
        Ok(Postgres {
            client,
            connection,
            pid,
            in_transaction: Cell::new(false),
            has_lock: Cell::new(false),
        })
    }

    pub fn is_closed(&self) -> bool {
        self.client.is_closed()
    }

    /// True for a closed session in which the program holds nothing, or only a transaction that it now `begins` anew.
    pub fn is_replaceable(&self, begins: bool) -> bool {
        self.is_closed() && (begins || !self.in_transaction.get()) && !self.has_lock.get()
    }

    /// Closes the socket, as a driver does after a timeout.
    pub async fn close(&self) {
        self.connection.abort();
        while !self.is_closed() {
            tokio::task::yield_now().await;
        }
    }

    /// Sends a statement that fails in place of this one. A statement that ends a transaction ends it also when it fails.
    pub async fn refuse(&self, statement: &Statement) -> RequestError {
        use Statement::{Commit, PrepareTransaction, Rollback};
        if self.is_closed() {
            return self.closed(statement);
        }
        let raised = self.client.batch_execute("do $$ begin raise 'refused'; end $$").await;
        if matches!(statement, Commit | PrepareTransaction(_) | Rollback) && self.in_transaction.replace(false) {
            // The transaction is aborted already.
            let _ = self.client.batch_execute("rollback").await;
        }
        RequestError::refused(raised.err().map_or(String::new(), |error| error.to_string()))
    }

    /// With `rollback` the program gives the session up.
    fn closed(&self, statement: &Statement) -> RequestError {
        if matches!(statement, Statement::Rollback) {
            self.in_transaction.set(false);
            self.has_lock.set(false);
        }
        RequestError::unreachable("the connection is closed")
    }

    pub async fn run(
        &self,
        sql: &str,
        statement: &Statement,
        gate: impl Future<Output = ()>,
        running: impl FnOnce(i32),
    ) -> Result<Json, RequestError> {
        use Statement::{Begin, Commit, PrepareTransaction, Rollback};
        if self.is_closed() {
            return Err(self.closed(statement));
        }
        let yields = yields_rows(statement);
        let prepared = match yields {
            Some(_) => Some(self.client.prepare(sql).await.map_err(problem)?),
            None => None,
        };
        gate.await;
        running(self.pid);
        // The answer may never come.
        match statement {
            Begin(_) => self.in_transaction.set(true),
            Rollback => self.in_transaction.set(false),
            _ => {}
        }
        let answer = match prepared {
            Some(prepared) if yields == Some(true) => {
                self.client.query(&prepared, &[]).await.map(|rows| encode(&list(&rows)))
            }
            Some(prepared) => {
                let changed = self.client.execute(&prepared, &[]).await;
                changed.map(|count| encode(&Value::Int(count as i64)))
            }
            None => self.client.batch_execute(sql).await.map(|()| Json::Null),
        };
        let is_answered = answer.as_ref().err().is_none_or(|error| error.code().is_some());
        match statement {
            Commit | PrepareTransaction(_) if is_answered => self.in_transaction.set(false),
            _ if answer.is_ok() && sql.contains("advisory_lock(") => self.has_lock.set(true),
            _ => {}
        }
        answer.map_err(problem)
    }

    /// Waits for the answers to all earlier messages.
    pub async fn sync(&self) {
        // The next statement reports a closed session.
        let _ = self.client.batch_execute("").await;
    }

    /// Runs a select that is not part of the program.
    pub async fn rows(&self, select: &str) -> Result<Vec<Row>, RequestError> {
        let rows = self.client.query(select, &[]).await.map_err(problem)?;
        Ok(rows.iter().map(row_of).collect())
    }

    /// Sets the virtual time of `now()`, except inside a transaction.
    pub async fn set_now(&self, instant: &str) {
        if !self.in_transaction.get() && !self.client.is_closed() {
            let set = format!("select set_config('crash.now', ({instant})::timestamptz::text, false)");
            // The next statement reports a closed session.
            let _ = self.client.batch_execute(&set).await;
        }
    }

    /// Rolls back an open transaction, and releases the locks of the session.
    pub async fn end_pass(&self) {
        if self.in_transaction.replace(false) && !self.client.is_closed() {
            let _ = self.client.batch_execute("rollback").await;
        }
        if self.has_lock.replace(false) {
            // The locks of a closed session have ended with it.
            let _ = self.client.batch_execute("select pg_advisory_unlock_all()").await;
        }
    }
}

/// True if the statement returns rows, false for a row count, none for neither.
fn yields_rows(statement: &Statement) -> Option<bool> {
    match statement {
        Statement::Select(_) => Some(true),
        Statement::Insert(insert) => Some(insert.returning.is_some()),
        Statement::Update(update) => Some(update.returning.is_some()),
        Statement::Delete(delete) => Some(delete.returning.is_some()),
        _ => None,
    }
}

fn problem(error: Error) -> RequestError {
    let Some(state) = error.code() else {
        return RequestError::unknown(error);
    };
    let class = match state.code() {
        "23505" => ErrorClass::Duplicate,
        "40001" => ErrorClass::Serialization,
        "40P01" => ErrorClass::Deadlock,
        "25P02" => ErrorClass::Aborted,
        "55P03" => ErrorClass::Refused,
        "57P01" | "57P02" => ErrorClass::Timeout,
        _ => ErrorClass::Error,
    };
    let detail = error.source().map_or_else(|| error.to_string(), ToString::to_string);
    RequestError::new(class, detail)
}

fn list(rows: &[tokio_postgres::Row]) -> Value {
    Value::List(Rc::new(rows.iter().map(|row| Value::Row(row_of(row))).collect()))
}

/// Converts a row to values of the scenario language.
pub fn row_of(row: &tokio_postgres::Row) -> Row {
    let names: Rc<[Name]> = row.columns().iter().map(|column| Name::from(column.name())).collect();
    let cells = (0..row.len()).map(|at| row.get::<_, Option<SqlValue>>(at).map_or(Value::Null, |cell| cell.0));
    Row::new(names, cells.collect())
}

/// A value of one of the language's types.
struct SqlValue(Value);

impl<'a> FromSql<'a> for SqlValue {
    fn from_sql(kind: &Type, raw: &'a [u8]) -> Result<SqlValue, Box<dyn std::error::Error + Sync + Send>> {
        let value = match *kind {
            Type::BOOL => Value::Bool(bool::from_sql(kind, raw)?),
            Type::INT4 => Value::Int(i32::from_sql(kind, raw)?.into()),
            Type::INT8 => Value::Int(i64::from_sql(kind, raw)?),
            Type::TIMESTAMPTZ => Value::Time(instant(SystemTime::from_sql(kind, raw)?)),
            Type::INTERVAL => Value::Interval(interval(raw)),
            _ => Value::text(<&str>::from_sql(kind, raw)?),
        };
        Ok(SqlValue(value))
    }

    fn accepts(kind: &Type) -> bool {
        let known = [Type::BOOL, Type::INT4, Type::INT8, Type::TIMESTAMPTZ, Type::INTERVAL];
        known.contains(kind) || <&str>::accepts(kind)
    }
}

fn instant(at: SystemTime) -> i64 {
    let epoch = SystemTime::UNIX_EPOCH + Duration::from_secs(EPOCH);
    match at.duration_since(epoch) {
        Ok(since) => since.as_millis() as i64,
        Err(before) => -(before.duration().as_millis() as i64),
    }
}

/// Reads microseconds, days and months, all big-endian. The language has no months.
fn interval(raw: &[u8]) -> i64 {
    let part = |from: usize, to: usize| raw[from..to].iter().fold(0u64, |sum, byte| sum << 8 | u64::from(*byte));
    let (micros, days) = (part(0, 8) as i64, part(8, 12) as u32 as i32);
    micros / 1_000 + i64::from(days) * 86_400_000
}
