//! Followers read the replication slot over their task's session.

use super::super::protocol::{Event, encode};
use super::super::{logical_decoding, sql_text};
use super::connection::Connection;
use super::connections::Connections;
use super::interpreter::Interpreter;
use super::postgres::Postgres;
use super::request::RequestError;
use super::send_event;
use crashpoint::base::value::{Row, Value};
use crashpoint::engine::simulation::trace::Party;
use crashpoint::model::program::{FollowStart, TriggerKind};
use crashpoint::model::sql::TableSchema;
use std::rc::Rc;

/// Start offset of a follower: a value, or a select from its database.
pub enum StartOffset {
    Known(u32),
    Asks(u16, String),
}

impl Interpreter {
    pub fn first_position(&self, trigger: u16) -> StartOffset {
        let trigger = &self.service().triggers[usize::from(trigger)];
        match &trigger.kind {
            TriggerKind::Follow {
                after: Some(FollowStart::Expr(expr)),
                ..
            } => StartOffset::Known(number(&self.value(&[], expr).unwrap_or(Value::Null))),
            TriggerKind::Follow {
                database,
                after: Some(FollowStart::Select(_)),
                ..
            } => {
                let select = sql_text::position(self.text(), trigger.line);
                select.map_or(StartOffset::Known(0), |select| StartOffset::Asks(*database, select))
            }
            _ => StartOffset::Known(0),
        }
    }
}

fn number(value: &Value) -> u32 {
    match value {
        Value::Int(number) => u32::try_from(*number).unwrap_or(0),
        _ => 0,
    }
}

impl Connections {
    pub fn position(self: &Rc<Self>, task: u32, first: StartOffset) {
        let connections = Rc::clone(self);
        tokio::task::spawn_local(async move {
            let position = match first {
                StartOffset::Known(position) => position,
                StartOffset::Asks(database, select) => {
                    let rows = connections.rows(task, database, &select).await.unwrap_or_default();
                    let value = rows.first().and_then(|row| row.values().first());
                    value.map_or(0, number)
                }
            };
            send_event(&Event::Positioned { task, position });
        });
    }

    pub fn change(self: &Rc<Self>, task: u32, trigger: u16, position: u32) {
        let connections = Rc::clone(self);
        tokio::task::spawn_local(async move {
            let change = connections.read_change(task, trigger, position).await;
            let change = change.map(|row| encode(&Value::Row(row)));
            send_event(&Event::Changed { task, change });
        });
    }

    async fn read_change(&self, task: u32, trigger: u16, position: u32) -> Option<Row> {
        let service = &self.program.services[self.init.service];
        let TriggerKind::Follow { database, table, .. } = service.triggers[usize::from(trigger)].kind else {
            return None;
        };
        let peek = logical_decoding::peek(&logical_decoding::slot(self.init.prefix.trim_end_matches('_')));
        let rows = self.rows(task, database, &peek).await.ok()?;
        let data = |row: &Row| row.values().first().map(ToString::to_string);
        let lines: Vec<String> = rows.iter().filter_map(data).collect();
        let table: &TableSchema = &self.program.databases[usize::from(database)].tables[usize::from(table)];
        let (_, schema) = &self.init.databases[usize::from(database)];
        logical_decoding::change(&lines, schema, table, position)
    }

    async fn rows(&self, task: u32, database: u16, select: &str) -> Result<Vec<Row>, RequestError> {
        match self.connection(task, Party::Database(database)).await? {
            Connection::Postgres(postgres) => Postgres::rows(&postgres, select).await,
            _ => Ok(Vec::new()),
        }
    }
}
