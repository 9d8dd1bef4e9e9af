//! Recording server for all outside parties: receives calls, answers when the scheduler says so, and records the
//! effects.

use super::protocol::decode;
use crashpoint::base::value::{Row, Value};
use crashpoint::model::program::Program;
use serde_json::Value as Json;
use std::collections::{BTreeSet, VecDeque};
use std::io::{self, BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::rc::Rc;
use std::time::Duration;

/// A call without an answer.
pub struct Call {
    pub outside: u16,
    row: Row,
    answer: TcpStream,
}

/// Outside parties of one cell.
pub struct Outside {
    listener: TcpListener,
    arrived: VecDeque<Call>,
    effects: Effects,
}

/// Decides whether a call has an effect.
pub struct Effects {
    program: Rc<Program>,
    /// Used idempotency keys: party, constraint, values.
    keys: BTreeSet<(u16, usize, Vec<Value>)>,
}

impl Effects {
    pub fn new(program: Rc<Program>) -> Effects {
        let keys = BTreeSet::new();
        Effects { program, keys }
    }

    /// False if the call's idempotency key was used before. Errors: the party refuses the call.
    pub fn apply(&mut self, outside: u16, row: &Row) -> Result<bool, String> {
        let party = &self.program.outsides[usize::from(outside)];
        if let Some(reason) = party.reason_to_refuse(row) {
            return Err(reason);
        }
        let record = &party.record;
        let keys = record.uniques.iter().enumerate().map(|(index, unique)| {
            let cell = |column: &u16| row.values()[usize::from(*column)].clone();
            (outside, index, unique.columns.iter().map(cell).collect::<Vec<_>>())
        });
        let keys: Vec<_> = keys.filter(|(_, _, values)| !values.contains(&Value::Null)).collect();
        let is_new = keys.iter().all(|key| !self.keys.contains(key));
        if is_new {
            self.keys.extend(keys);
        }
        Ok(is_new)
    }
}

impl Outside {
    /// Listens on a free port. Errors: there is none.
    pub fn new(program: Rc<Program>) -> io::Result<Outside> {
        let listener = TcpListener::bind(("127.0.0.1", 0))?;
        Ok(Outside {
            listener,
            arrived: VecDeque::new(),
            effects: Effects::new(program),
        })
    }

    pub fn port(&self) -> u16 {
        self.listener.local_addr().map_or(0, |address| address.port())
    }

    /// Waits for the next call. Errors: no call, or an invalid one.
    pub fn take(&mut self) -> io::Result<Call> {
        if let Some(call) = self.arrived.pop_front() {
            return Ok(call);
        }
        let (stream, _) = self.listener.accept()?;
        stream.set_read_timeout(Some(Duration::from_secs(10)))?;
        let mut line = String::new();
        BufReader::new(stream.try_clone()?).read_line(&mut line)?;
        let unreadable = || io::Error::new(io::ErrorKind::InvalidData, "not a call of an outside party");
        let (outside, row): (u16, Json) = serde_json::from_str(&line).map_err(|_| unreadable())?;
        match decode(&row) {
            Value::Row(row) => Ok(Call {
                outside,
                row,
                answer: stream,
            }),
            _ => Err(unreadable()),
        }
    }

    /// Completes a call: records its effect, unless its idempotency key was used before, and answers. Returns the
    /// effect.
    pub fn finish(&mut self, mut call: Call) -> Option<Row> {
        let applied = self.effects.apply(call.outside, &call.row);
        let answer = applied.as_ref().err().map_or("done", String::as_str);
        // The caller may have crashed.
        let _ = call.answer.write_all(format!("{answer}\n").as_bytes());
        (applied == Ok(true)).then_some(call.row)
    }
}
