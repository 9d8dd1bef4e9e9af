//! Requests on a connection: which of them it carries, and what the program knows after their answer.

use super::super::kernel::Kernel;
use super::super::trace::Party;
use super::super::world::{Connection, ConnectionRole, Payload, RunningTask, TaskId};
use crate::engine::invariant::IS_CHECKED;
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::Request;

impl Kernel<'_> {
    pub(in crate::engine::simulation) fn connection(&self, id: TaskId, party: Party) -> Connection {
        let task = self.world.tasks.get(&id);
        task.map_or(Connection::Open, |task| task.connections.to(party))
    }

    pub(super) fn set_connection(&mut self, id: TaskId, party: Party, connection: Connection) {
        if let Some(task) = self.world.tasks.get_mut(&id) {
            task.connections.set(party, connection);
        }
    }

    pub(in crate::engine::simulation) fn role_of(&self, task: &RunningTask) -> ConnectionRole {
        let holds_nacks =
            |party| matches!(party, Party::Broker(own) if self.program.settings.broker(own).nacks_in_transaction);
        match self.request_of(task) {
            Some(Request::Nack { .. }) if self.party_of(task).is_some_and(holds_nacks) => ConnectionRole::Work,
            Some(request) => ConnectionRole::of(self.program, request),
            None => ConnectionRole::Independent,
        }
    }

    /// See [`Program::has_durable_transactions`](crate::model::program::Program::has_durable_transactions).
    pub(in crate::engine::simulation) fn has_durable_transactions(&self, id: TaskId, party: Party) -> bool {
        let (Party::Broker(broker), Some(instance)) = (party, self.world.instance_of(id)) else {
            return false;
        };
        let service = self.world.instance(instance).service;
        self.program.has_durable_transactions(service, broker)
    }

    fn has_transaction(&self, id: TaskId, party: Party) -> bool {
        match party {
            Party::Database(database) => self.world.database(database).in_transaction(id),
            Party::Broker(broker) => self.world.broker.transaction(broker, id).is_some(),
            Party::Outside(_) | Party::Service(_) => false,
        }
    }

    /// Lets a request through to its party, unless the pass has lost its transaction or lock there.
    ///
    /// # Panics
    /// In tests, if the request would take effect outside a transaction that its pass believes open.
    pub(in crate::engine::simulation) fn admit(
        &mut self,
        id: TaskId,
        party: Party,
        role: ConnectionRole,
    ) -> Result<(), Failure> {
        let connection = self.connection(id, party);
        connection.failure(role).map_or(Ok(()), Err)?;
        match (connection, role) {
            (Connection::InTransaction, _) | (Connection::Committing, ConnectionRole::Commit) => assert!(
                !IS_CHECKED || role == ConnectionRole::Rollback || self.has_transaction(id, party),
                "invariant broken at {} ms: a transaction that its pass believes open exists at {party:?}",
                self.world.now
            ),
            (_, ConnectionRole::Begin) => {
                self.discard_at_broker(id, party);
                self.set_connection(id, party, Connection::InTransaction);
            }
            _ => {}
        }
        Ok(())
    }

    /// A fault refuses a request. For a database that is an error like any other: it aborts the transaction.
    pub(in crate::engine::simulation) fn abort_after_refusal(
        &mut self,
        id: TaskId,
        party: Party,
        role: ConnectionRole,
    ) {
        if let Party::Database(database) = party
            && self.has_transaction(id, party)
        {
            let ends = matches!(
                role,
                ConnectionRole::Prepare | ConnectionRole::Commit | ConnectionRole::Rollback
            );
            let woken = self.world.databases[usize::from(database)].refuse(id, ends);
            self.wake(woken);
        }
    }

    /// A broker gives up the transaction with this number. Returns the broker, and the task that believes it open.
    pub(in crate::engine::simulation) fn abort_transaction(&mut self, number: u32) -> Option<(u16, TaskId)> {
        let (broker, id) = self.world.broker.owner_of_transaction(number)?;
        self.world.broker.rollback(broker, id);
        match self.connection(id, Party::Broker(broker)) {
            Connection::InTransaction => self.set_connection(id, Party::Broker(broker), Connection::Aborted),
            Connection::Committing => self.set_connection(id, Party::Broker(broker), Connection::Fenced),
            _ => {}
        }
        Some((broker, id))
    }

    /// Kafka gives a producer a new epoch when its transaction times out.
    pub(in crate::engine::simulation) fn mark_timed_out(&mut self, id: TaskId, broker: u16) {
        let party = Party::Broker(broker);
        if self.program.settings.broker(broker).transactions_in_log && self.connection(id, party) == Connection::Aborted
        {
            self.set_connection(id, party, Connection::TimedOut);
        }
    }

    /// The program gets the answer to its request, or this error.
    pub(in crate::engine::simulation) fn learn_from_answer(&mut self, id: TaskId, error: Option<ErrorClass>) {
        let is_concerned = |task: &&RunningTask| error.is_some() || !task.connections.are_all_open();
        let Some(task) = self.world.tasks.get(&id).filter(is_concerned) else {
            return;
        };
        let party = match task.request.as_ref().map(|sent| &sent.payload) {
            Some(Payload::Queued(_)) => self.request_of(task).and_then(|request| self.program.party_of(request)),
            _ => self.party_of(task),
        };
        let Some(party) = party else { return };
        let of_entry = task.batch_request().and_then(|batch| batch.failed.first());
        let error = error.or(of_entry.map(|(_, failure)| failure.class));
        let before = task.connections.to(party);
        let after = self.connection_after(id, party, self.role_of(task), error);
        if after != before {
            if matches!(after, Connection::Open | Connection::Aborted) {
                self.discard_at_broker(id, party);
            }
            self.set_connection(id, party, after);
        }
    }

    fn connection_after(
        &self,
        id: TaskId,
        party: Party,
        role: ConnectionRole,
        error: Option<ErrorClass>,
    ) -> Connection {
        const BROKEN: Connection = Connection::Broken { had_lock: false };
        let (before, is_open) = (self.connection(id, party), self.has_transaction(id, party));
        let is_unanswered = error.is_some_and(ErrorClass::is_transient);
        let is_log = matches!(party, Party::Broker(broker) if self.program.settings.broker(broker).transactions_in_log);
        match (before, role) {
            // Also one that fails: the program has given up what it held.
            (_, ConnectionRole::Rollback) => Connection::Open,
            (Connection::Broken { had_lock: true }, _) => before,
            (Connection::TimedOut, ConnectionRole::Work | ConnectionRole::Commit)
                if error == Some(ErrorClass::Refused) =>
            {
                // Kafka's client can recover from a refused send; an error of the transaction coordinator is fatal.
                let request = self.world.tasks.get(&id).and_then(|task| self.request_of(task));
                match request {
                    Some(Request::Ack(_) | Request::Transaction { .. }) => Connection::Fenced,
                    _ => Connection::Aborted,
                }
            }
            (Connection::TimedOut, ConnectionRole::Commit) if is_unanswered => Connection::Fenced,
            (Connection::InTransaction, ConnectionRole::Commit) if is_unanswered && is_open && is_log => {
                Connection::Committing
            }
            (Connection::Committing, ConnectionRole::Commit) => match error {
                None => Connection::Open,
                Some(_) if is_unanswered && is_open => before,
                Some(_) if is_unanswered => BROKEN,
                Some(_) => Connection::Aborted,
            },
            (Connection::DeliveryLost, _) if error.is_none() => Connection::Open,
            (Connection::DeliveryLost, _) => before,
            (_, ConnectionRole::Begin) if error == Some(ErrorClass::Timeout) => BROKEN,
            (Connection::InTransaction, _) if error.is_some() && self.has_durable_transactions(id, party) => match role
            {
                // The program may repeat a commit without an answer.
                ConnectionRole::Commit if is_unanswered && is_open => before,
                ConnectionRole::Commit if is_unanswered => BROKEN,
                ConnectionRole::Begin | ConnectionRole::Prepare | ConnectionRole::Independent if is_open => before,
                // The transaction must not commit without the request that has failed.
                _ => Connection::Aborted,
            },
            // `within` has run out while the reply was on its way.
            (Connection::InTransaction, ConnectionRole::Prepare | ConnectionRole::Commit) if is_unanswered => BROKEN,
            (Connection::InTransaction, ConnectionRole::Prepare) if is_open => before,
            (Connection::InTransaction | BROKEN, ConnectionRole::Prepare | ConnectionRole::Commit)
                if !is_unanswered =>
            {
                Connection::Open
            }
            _ => before,
        }
    }

    fn discard_at_broker(&mut self, id: TaskId, party: Party) {
        if let Party::Broker(broker) = party {
            self.world.broker.rollback(broker, id);
        }
    }
}
