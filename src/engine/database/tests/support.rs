//! Short constructors for statements, and a database that executes them.

use crate::base::fact::Stamp;
use crate::base::value::{Name, Row, Value};
use crate::engine::database::{Database, Effects, Handled, SessionId};
use crate::engine::invariant::EndedTurn;
use crate::model::expression::{ErrorClass, Expr, Failure, Operator, SqlType};
use crate::model::sql::*;
use proptest::test_runner::TestCaseError;
use std::collections::BTreeMap;
use std::rc::Rc;

/// `create table t (id int primary key, v int not null, u text unique)`
pub const T: u16 = 0;
/// `create table s (id serial primary key, body text not null default 'none')`
pub const S: u16 = 1;

pub const ID: u16 = 0;
pub const V: u16 = 1;
pub const U: u16 = 2;

fn column(name: &str, kind: SqlType, not_null: bool, default: Default) -> Column {
    Column {
        name: name.into(),
        kind,
        not_null,
        line: 1,
        detail: crate::model::expression::TypeDetail::Plain,
        stored_form: None,
        sequence: crate::model::sql::Sequence::FROM_ONE,
        enum_type: None,
        default,
    }
}

fn table(name: &str, columns: Vec<Column>, uniques: Vec<(&str, Vec<u16>)>) -> TableSchema {
    TableSchema {
        name: name.into(),
        names: columns.iter().map(|column| Rc::clone(&column.name)).collect(),
        columns,
        uniques: uniques
            .into_iter()
            .enumerate()
            .map(|(position, (name, columns))| Unique {
                name: name.into(),
                columns,
                primary: position == 0,
                filter: None,
            })
            .collect(),
        checks: Vec::new(),
        foreign_keys: Vec::new(),
        is_unlogged: false,
    }
}

pub fn schema() -> DatabaseSchema {
    let t = table(
        "t",
        vec![
            column("id", SqlType::Int, true, Default::Null),
            column("v", SqlType::Int, true, Default::Null),
            column("u", SqlType::Text, false, Default::Null),
        ],
        vec![("t_pkey", vec![ID]), ("t_u_key", vec![U])],
    );
    let s = table(
        "s",
        vec![
            column("id", SqlType::Int, true, Default::Serial),
            column("body", SqlType::Text, true, Default::Expr(text("none"))),
        ],
        vec![("s_pkey", vec![ID])],
    );
    DatabaseSchema {
        name: "db".into(),
        tables: vec![t, s],
        initial: Vec::new(),
        has_transaction_ids: false,
        id_series: 0,
        mysql_rule: None,
    }
}

pub fn int(n: i64) -> Expr {
    Expr::Literal(Value::Int(n))
}

pub fn text(text: &str) -> Expr {
    Expr::Literal(Value::text(text))
}

pub fn null() -> Expr {
    Expr::Literal(Value::Null)
}

pub fn col(column: u16) -> Expr {
    Expr::Column { depth: 0, column }
}

pub fn op(left: Expr, operator: Operator, right: Expr) -> Expr {
    Expr::Binary(operator, Box::new(left), Box::new(right))
}

pub fn eq(column: u16, n: i64) -> Expr {
    op(col(column), Operator::Equal, int(n))
}

pub fn less(column: u16, n: i64) -> Expr {
    op(col(column), Operator::Less, int(n))
}

pub fn plus(column: u16, n: i64) -> Expr {
    op(col(column), Operator::Add, int(n))
}

pub fn items(columns: &[u16]) -> Items {
    Items {
        names: columns.iter().map(|column| Name::from(format!("c{column}"))).collect(),
        exprs: columns.iter().map(|column| col(*column)).collect(),
        aggregates: false,
    }
}

pub fn from(table: u16, columns: &[u16]) -> Select {
    Select {
        table,
        join: None,
        items: items(columns),
        filter: None,
        groups: None,
        windows: Vec::new(),
        order_by: Vec::new(),
        limit: None,
        offset: None,
        lock: None,
    }
}

impl Select {
    pub fn filter(mut self, filter: Expr) -> Select {
        self.filter = Some(filter);
        self
    }
    pub fn order_by(mut self, column: u16, descending: bool) -> Select {
        self.order_by.push(OrderBy {
            expr: col(column),
            descending,
        });
        self
    }
    pub fn limit(mut self, n: i64) -> Select {
        self.limit = Some(int(n));
        self
    }
    pub fn for_update(self, wait: LockWait) -> Select {
        self.lock(LockStrength::Update, wait)
    }
    pub fn lock(mut self, strength: LockStrength, wait: LockWait) -> Select {
        self.lock = Some(RowLock { strength, wait });
        self
    }
    pub fn statement(self) -> Statement {
        Statement::Select(Rc::new(self))
    }
}

/// `insert into t (id, v) values (id, v), …`
pub fn insert(rows: &[(i64, i64)]) -> Statement {
    insert_into(
        T,
        &[ID, V],
        rows.iter().map(|(id, v)| vec![int(*id), int(*v)]).collect(),
    )
}

/// `insert into t (id, v, u) values (id, v, u)`
pub fn insert_u(id: i64, v: i64, u: &str) -> Statement {
    insert_into(T, &[ID, V, U], vec![vec![int(id), int(v), text(u)]])
}

pub fn insert_into(table: u16, columns: &[u16], rows: Vec<Vec<Expr>>) -> Statement {
    Statement::Insert(Insert {
        table,
        columns: columns.to_vec(),
        rows,
        select: None,
        on_conflict: None,
        returning: None,
    })
}

/// `… on conflict [(columns of unique)] do nothing`
pub fn do_nothing(statement: Statement, unique: Option<u16>) -> Statement {
    let Statement::Insert(mut insert) = statement else {
        panic!("not an insert")
    };
    insert.on_conflict = Some(OnConflict { unique, update: None });
    Statement::Insert(insert)
}

pub fn returning(statement: Statement, columns: &[u16]) -> Statement {
    let returning = Some(items(columns));
    match statement {
        Statement::Insert(insert) => Statement::Insert(Insert { returning, ..insert }),
        Statement::Update(update) => Statement::Update(Update { returning, ..update }),
        Statement::Delete(delete) => Statement::Delete(Delete { returning, ..delete }),
        other => panic!("{other:?} returns nothing"),
    }
}

pub fn update(set: &[(u16, Expr)], filter: Option<Expr>) -> Statement {
    Statement::Update(Update {
        table: T,
        join: None,
        set: set.to_vec(),
        filter,
        returning: None,
    })
}

/// `update t set v = v + n where id = id`
pub fn add(id: i64, n: i64) -> Statement {
    update(&[(V, plus(V, n))], Some(eq(ID, id)))
}

pub fn delete(filter: Option<Expr>) -> Statement {
    Statement::Delete(Delete {
        table: T,
        join: None,
        filter,
        returning: None,
    })
}

pub const BEGIN: Statement = Statement::Begin(Isolation::ReadCommitted);
pub const REPEATABLE_READ: Statement = Statement::Begin(Isolation::RepeatableRead);
pub const SERIALIZABLE: Statement = Statement::Begin(Isolation::Serializable);
pub const COMMIT: Statement = Statement::Commit;
pub const ROLLBACK: Statement = Statement::Rollback;

pub fn savepoint(name: &str) -> Statement {
    Statement::Savepoint(name.into())
}

pub fn rollback_to(name: &str) -> Statement {
    Statement::RollbackTo(name.into())
}

pub fn prepare(identifier: &str) -> Statement {
    Statement::PrepareTransaction(text(identifier))
}

pub fn commit_prepared(identifier: &str) -> Statement {
    Statement::CommitPrepared(text(identifier))
}

pub fn rollback_prepared(identifier: &str) -> Statement {
    Statement::RollbackPrepared(text(identifier))
}

/// `select id, v from t where id = id`
pub fn by_id(id: i64) -> Select {
    from(T, &[ID, V]).filter(eq(ID, id))
}

/// `select id, v from t order by id`
pub fn all() -> Select {
    from(T, &[ID, V]).order_by(ID, false)
}

/// Values by key: the rows of a model.
pub type ModelRows = BTreeMap<i64, i64>;
pub type PropertyResult = Result<(), TestCaseError>;

fn pair(row: &Row) -> (i64, i64) {
    match row.values() {
        [Value::Int(id), Value::Int(v), ..] => (*id, *v),
        other => panic!("not two numbers: {other:?}"),
    }
}

/// The rows (id, v) of a result.
pub fn pairs(value: &Value) -> Vec<(i64, i64)> {
    let Value::List(rows) = value else {
        panic!("not a list of rows: {value:?}")
    };
    let row = |row: &Value| match row {
        Value::Row(row) => pair(row),
        other => panic!("not a row: {other:?}"),
    };
    rows.iter().map(row).collect()
}

/// A database and the last statement of each session. Each statement is executed one second after the one before.
#[derive(Clone)]
pub struct TestDatabase {
    pub schema: DatabaseSchema,
    pub database: Database,
    last: BTreeMap<SessionId, Statement>,
    seconds: u32,
}

impl TestDatabase {
    /// A database with the rows (id, v) in t.
    pub fn new(rows: &[(i64, i64)]) -> TestDatabase {
        let mut schema = schema();
        if !rows.is_empty() {
            let Statement::Insert(initial) = insert(rows) else {
                panic!("not an insert")
            };
            schema.initial.push(initial);
        }
        TestDatabase {
            database: Database::new(&schema).expect("initial rows are valid"),
            schema,
            last: BTreeMap::new(),
            seconds: 0,
        }
    }

    fn stamp(&mut self) -> Stamp {
        self.seconds += 1;
        Stamp {
            event: self.seconds,
            at: i64::from(self.seconds) * 1000,
        }
    }

    fn check(&self, stamp: Stamp) {
        let (number, now) = (u64::from(stamp.event), stamp.at);
        assert_eq!(self.database.check(EndedTurn { number, now }), Ok(()));
    }

    pub fn execute(&mut self, session: SessionId, statement: impl Into<Statement>) -> Effects {
        let (stamp, statement) = (self.stamp(), statement.into());
        let effects = self.database.execute(&self.schema, session, &statement, &[], stamp);
        self.last.insert(session, statement);
        self.check(stamp);
        effects
    }

    /// Resumes the waiting statement of a session.
    pub fn continue_wait(&mut self, session: SessionId) -> Effects {
        let (stamp, statement) = (self.stamp(), self.last[&session].clone());
        let effects = self.database.resume(&self.schema, session, &statement, &[], stamp);
        self.check(stamp);
        effects
    }

    /// Executes a statement and returns its result: `ok`, a row count, `[rows]`, `waits` or `class: detail`, then ` wakes …`.
    pub fn run(&mut self, session: SessionId, statement: impl Into<Statement>) -> String {
        result_text(self.execute(session, statement))
    }

    /// Resumes the waiting statement of a session and returns its result.
    pub fn resume(&mut self, session: SessionId) -> String {
        result_text(self.continue_wait(session))
    }

    /// Deadlock check of a waiting session.
    pub fn deadlock(&mut self, session: SessionId) -> String {
        self.database.deadlock(session).map_or("none".to_string(), result_text)
    }

    /// The committed rows (id, v).
    pub fn rows(&self) -> Vec<(i64, i64)> {
        self.database.rows(T).map(|(_, row)| pair(row)).collect()
    }

    /// The commit log of a table: change, commit number and row.
    pub fn facts(&self, table: u16) -> Vec<String> {
        let facts = self.database.facts(table);
        let fact = |fact: &crate::base::fact::Fact| {
            format!(
                "{} {}: {}",
                fact.change.name(),
                fact.commit,
                Value::Row(fact.row.clone())
            )
        };
        facts.iter().map(fact).collect()
    }
}

impl From<Select> for Statement {
    fn from(select: Select) -> Statement {
        select.statement()
    }
}

fn result_text(effects: Effects) -> String {
    let mut result = match effects.handled {
        Handled::Waits => "waits".to_string(),
        Handled::Done(Ok(Value::Null)) => "ok".to_string(),
        Handled::Done(Ok(Value::List(rows))) => {
            let rows: Vec<String> = rows.iter().map(|row| row.to_string().replace(", ", " ")).collect();
            format!("[{}]", rows.join(", "))
        }
        Handled::Done(Ok(value)) => value.to_string(),
        Handled::Done(Err(failure)) => failure_text(&failure),
    };
    for (position, session) in effects.woken.iter().enumerate() {
        result += if position == 0 { " wakes " } else { " " };
        result += &session.to_string();
    }
    result
}

fn failure_text(failure: &Failure) -> String {
    let class = match failure.class {
        ErrorClass::Error => "error",
        ErrorClass::Duplicate => "duplicate",
        ErrorClass::Deadlock => "deadlock",
        ErrorClass::Aborted => "aborted",
        ErrorClass::Refused => "refused",
        ErrorClass::Serialization => "serialization",
        other => panic!("{other:?} is not an error class of a database"),
    };
    format!("{class}: {}", failure.detail)
}

pub const ABORTED: &str = "aborted: current transaction is aborted, commands ignored until end of transaction block";
pub const SERIALIZATION_FAILURE: &str =
    "serialization: could not serialize access due to read/write dependencies among transactions";
pub const UNIQUE_VIOLATION: &str = "duplicate: duplicate key value violates unique constraint \"t_pkey\"";

impl Database {
    /// The row locks of a table with their holders, by identity. Updated and deleted rows are locked; inserted rows are not.
    pub fn locked(&self, table: u16) -> Vec<(u64, SessionId)> {
        let locks = self.table(table).into_iter().flat_map(|table| table.locks.iter());
        let holders = locks.flat_map(|(identity, holders)| holders.iter().map(|(session, _)| (*identity, *session)));
        holders.collect()
    }
}
