//! Deduplication windows of the brokers, in virtual time.
//!
//! A server forgets ids by their age in real time. Before a publish whose id must be forgotten by now, the server is
//! told to forget ids of at least that age.

use super::super::broker::{ExpiredId, id_of};
use super::super::protocol::decode;
use super::{HarnessError, Scheduler};
use crashpoint::base::value::{Millis, Row, Value};
use crashpoint::model::program::{Dedupe, Destination};
use serde_json::Value as Json;
use std::time::{Duration, Instant};

/// Smallest difference in age between an id to forget and one to keep.
const APART: Duration = Duration::from_millis(60);

/// Time at which a message id was accepted, virtual and real.
#[derive(Clone, Copy, Debug)]
pub(super) struct Accepted {
    at: Millis,
    since: Instant,
}

fn too_close_in_age() -> HarnessError {
    HarnessError {
        what: "an expired and a valid message id are too close in age".to_string(),
        too_close: true,
    }
}

impl Scheduler<'_> {
    fn window(&self, queue: u16) -> Option<Millis> {
        match self.program.queues[usize::from(queue)].rules.dedupe {
            Some(Dedupe::Within(window)) => Some(window),
            _ => None,
        }
    }

    /// Remembers the id of an accepted message.
    pub(super) fn remember_id(&mut self, queue: u16, row: &Row) {
        if let Some(id) = id_of(row).filter(|_| self.window(queue).is_some()) {
            let (at, since) = (self.now, Instant::now());
            self.ids.insert((queue, id), Accepted { at, since });
        }
    }

    /// Expires the message's id before a publish, if its window is over.
    pub(super) fn expire_ids_for(&mut self, to: Destination, row: &Json) -> Result<(), HarnessError> {
        self.space_out_messages();
        let Value::Row(row) = decode(row) else { return Ok(()) };
        let Some(id) = id_of(&row) else { return Ok(()) };
        let queues = match to {
            Destination::Queue(queue) => vec![queue],
            Destination::Topic(topic) => self.program.topics[usize::from(topic)].queues.clone(),
        };
        let mut youngest: Option<Instant> = None;
        for queue in queues {
            if let Some(since) = self.expired_since(queue, &id)? {
                self.forget(Destination::Queue(queue), &ExpiredId { id: &id, since })?;
                self.ids
                    .retain(|(of, _), accepted| *of != queue || accepted.since > since);
                youngest = youngest.max(Some(since));
            }
        }
        match (to, youngest) {
            (Destination::Topic(_), Some(since)) => self.forget(to, &ExpiredId { id: &id, since }),
            _ => Ok(()),
        }
    }

    /// Errors: the server has also forgotten an id whose window is not over.
    fn forget(&self, to: Destination, expired: &ExpiredId<'_>) -> Result<(), HarnessError> {
        let arrives = self.now + self.lead;
        let mut kept = Vec::new();
        for ((queue, id), accepted) in &self.ids {
            if id != expired.id && self.window(*queue).is_some_and(|window| arrives < accepted.at + window) {
                kept.push(id.as_str());
            }
        }
        match self.queues.expire_ids(to, expired, &kept).map_err(HarnessError::new)? {
            true => Ok(()),
            false => Err(too_close_in_age()),
        }
    }

    /// Real time at which this id was accepted, if its window is over. Errors: an id to keep is almost as old.
    fn expired_since(&self, queue: u16, id: &str) -> Result<Option<Instant>, HarnessError> {
        let (arrives, window) = (self.now + self.lead, self.window(queue));
        let known = self.ids.get(&(queue, id.to_string()));
        let Some((window, known)) = window.zip(known).filter(|(window, known)| arrives >= known.at + window) else {
            return Ok(None);
        };
        let stays = |accepted: &Accepted| arrives < accepted.at + window && accepted.since < known.since + APART;
        let too_close = self
            .ids
            .iter()
            .any(|((of, _), accepted)| *of == queue && stays(accepted));
        match too_close {
            true => Err(too_close_in_age()),
            false => Ok(Some(known.since)),
        }
    }

    /// After that error the cell is repeated with pauses between messages.
    fn space_out_messages(&self) {
        let last = self.ids.values().map(|accepted| accepted.since).max();
        if let Some(last) = last.filter(|_| self.context.spaced_out) {
            std::thread::sleep((APART * 2).saturating_sub(last.elapsed()));
        }
    }
}
