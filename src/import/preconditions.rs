//! A diagram tells its story from top to bottom: nobody pays for an order that a crash has prevented.
//!
//! Without this rule a later request or web hook would come anyway, and its missing row would count as a loss.

use super::outline::Outline;
use super::pass::{Act, OutlineStep, PassStart};

impl Outline {
    /// Makes each later request fail if the row that it works on was never stored.
    pub fn require_earlier_rows(&mut self) {
        for pass in 0..self.passes.len() {
            let is_requested = matches!(self.passes[self.root(pass)].start, PassStart::Request(_));
            let is_called = matches!(self.passes[pass].start, PassStart::Request(_) | PassStart::Handle(_));
            if let Some(table) = self.earlier_table(pass).filter(|_| is_requested && is_called) {
                let own = &mut self.passes[pass];
                own.steps.insert(0, OutlineStep::unnamed(own.line, Act::Require(table)));
            }
        }
    }

    /// Returns the table that must have its row before the undrawn sender of a queue sends.
    pub fn required_by_sender(&self, queue: usize) -> Option<usize> {
        let is_caused = |pass: &usize| self.passes[self.root(*pass)].start == PassStart::Receive(queue);
        (0..self.passes.len())
            .filter(is_caused)
            .find_map(|pass| self.earlier_table(pass))
    }

    /// Returns a table that the pass changes, and whose row an earlier request inserts.
    fn earlier_table(&self, pass: usize) -> Option<usize> {
        let root = self.root(pass);
        let is_inserted = |table: usize| {
            let mut earlier = (0..root).flat_map(|other| self.passes[other].steps_that_happen());
            earlier.any(|(_, step)| matches!(step.act, Act::Insert(own, _) if own == table))
        };
        self.passes[pass]
            .steps_that_happen()
            .iter()
            .find_map(|(_, step)| match step.act {
                Act::Update(table, _) | Act::Delete(table) if is_inserted(table) => Some(table),
                _ => None,
            })
    }
}
