//! An SQL request with `for each` as PostgreSQL runs a JDBC batch: outside `begin`, its entries are one implicit transaction.

use super::super::kernel::Kernel;
use super::super::trace::Party;
use super::super::world::{Connection, TaskId};
use crate::model::program::settings::OtherRule;
use crate::model::sql::{Isolation, Statement};

impl Kernel<'_> {
    /// Begins the transaction of such a batch, unless an earlier entry has.
    pub(super) fn begin_atomic_batch(&mut self, id: TaskId) {
        if let Some(database) = self.database_of_atomic_batch(id)
            && !self.world.database(database).in_transaction(id)
        {
            self.execute_border(id, database, &Statement::Begin(Isolation::ReadCommitted));
        }
    }

    /// After the last entry: commits all, or fails all with the first error.
    pub(super) fn end_atomic_batch(&mut self, id: TaskId) {
        let Some(database) = self.database_of_atomic_batch(id) else {
            return;
        };
        let sent = self.world.tasks.get_mut(&id).and_then(|task| task.request.as_mut());
        let Some(batch) = sent.and_then(|sent| sent.batch.as_mut()) else {
            return;
        };
        let Some((_, failure)) = batch.failed.first().cloned() else {
            return self.execute_border(id, database, &Statement::Commit);
        };
        batch.failed = (0..batch.entries.len()).map(|entry| (entry, failure.clone())).collect();
        self.execute_border(id, database, &Statement::Rollback);
    }

    fn database_of_atomic_batch(&self, id: TaskId) -> Option<u16> {
        if self.program.settings.other_rule != Some(OtherRule::AtomicBatches) {
            return None;
        }
        let task = self.world.tasks.get(&id)?;
        task.batch_request()?;
        match self.party_of(task)? {
            party @ Party::Database(database) if self.connection(id, party) == Connection::Open => Some(database),
            _ => None,
        }
    }

    fn execute_border(&mut self, id: TaskId, database: u16, border: &Statement) {
        let (index, stamp) = (usize::from(database), self.stamp_of_last());
        let schema = &self.program.databases[index];
        let effects = self.world.databases[index].execute(schema, id, border, &[], stamp);
        self.wake(effects.woken);
    }
}
