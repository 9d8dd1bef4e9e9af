//! A *job* polls promised rows and sets their status. Mostly it can repeat a round that has failed, as a relay does.

use super::block::BlockFacts;
use super::step::{StepFacts, WriteKind};
use crate::model::program::routes::Routes;
use crate::model::program::{Relation, TriggerKind};

impl BlockFacts<'_> {
    pub fn is_job_with_work(&self) -> bool {
        self.marked_status().is_some() && self.work().next().is_some()
    }

    /// True for a job that cannot repeat a round, so that its requests belong into the transaction of its mark.
    pub fn is_divided_job(&self, all: &[BlockFacts<'_>]) -> bool {
        self.marked_status()
            .is_some_and(|status| self.sends_after_work() || self.is_overtaken_by_answer(status, all))
    }

    fn marked_status(&self) -> Option<(Relation, u16)> {
        let program = &self.scenario.program;
        let mut columns = self.polls().then(|| self.set_columns())?;
        columns.find(|(table, column)| {
            program
                .status_column(*table)
                .is_some_and(|(status, _)| status == *column)
                && self.is_counted(*table)
        })
    }

    fn set_columns(&self) -> impl Iterator<Item = (Relation, u16)> {
        let assignments = self.steps.iter().flat_map(StepFacts::assignments);
        assignments.map(|(table, column, _)| (table, column))
    }

    /// The inserts of rows that a promise counts.
    fn work(&self) -> impl Iterator<Item = &StepFacts<'_>> {
        self.steps.iter().filter(|step| {
            let mut tables = step.tables_with(WriteKind::Insert).into_iter();
            step.is_usual && tables.any(|table| self.is_counted(table))
        })
    }

    /// If that request fails, a second round does the work again.
    fn sends_after_work(&self) -> bool {
        let mut later = self.work().flat_map(|work| self.behind(work));
        later.any(|step| step.is_usual && step.sends())
    }

    /// The answer to one of its steps moves the status on. No second round would then make up for the others.
    fn is_overtaken_by_answer(&self, status: (Relation, u16), all: &[BlockFacts<'_>]) -> bool {
        let hands_on = |step: &&StepFacts<'_>| step.sends() || !step.tables_with(WriteKind::Insert).is_empty();
        let steps = Vec::from_iter(self.steps.iter().filter(|step| step.is_usual).filter(hands_on));
        let answers = |reader: &BlockFacts<'_>| match *reader.kind {
            TriggerKind::Receive { queue, .. } if reader.set_columns().any(|column| column == status) => {
                let routes = Routes::to(&self.scenario.program, Relation::Queue(queue));
                steps.iter().any(|step| routes.leads_on(step.request))
            }
            _ => false,
        };
        steps.len() > 1 && all.iter().any(answers)
    }
}
