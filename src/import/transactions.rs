//! Transactions that a diagram draws only in part, or across the classes of one program.

use super::outline::Outline;
use super::pass::{Act, OutlineStep};
use super::{GuessKind, ImportGuess};

impl Outline {
    /// Moves the steps of a callee into its caller if the caller commits them: two processes cannot share a transaction.
    pub fn inline_callees(&mut self) -> Vec<ImportGuess> {
        let mut guesses = Vec::new();
        for pass in 0..self.passes.len() {
            while let Some((call, callee)) = self.committed_call(pass) {
                guesses.push(self.guess(GuessKind::SameTransaction, callee));
                let steps = std::mem::take(&mut self.passes[callee].steps);
                self.passes[pass].steps.splice(call..=call, steps);
                for caused in self.passes.iter_mut().filter(|caused| caused.parent == Some(callee)) {
                    caused.parent = Some(pass);
                }
            }
        }
        guesses
    }

    /// Finds a call whose callee uses a database without a transaction of its own, before the caller commits there.
    fn committed_call(&self, pass: usize) -> Option<(usize, usize)> {
        let steps = &self.passes[pass].steps;
        steps.iter().enumerate().find_map(|(call, step)| {
            let Act::Call(callee) = step.act else { return None };
            let Act::Commit(database) = steps[call..].iter().find(|step| is_boundary(step))?.act else {
                return None;
            };
            let own = &self.passes[callee];
            (!own.steps.iter().any(is_boundary) && self.databases(own).contains(&database)).then_some((call, callee))
        })
    }

    /// A `COMMIT` without a `BEGIN` ends a transaction that began with the first statement.
    pub fn begin_before_commit(&mut self, pass: usize) {
        let steps = &self.passes[pass].steps;
        let Some(end) = steps.iter().position(is_boundary) else {
            return;
        };
        let Act::Commit(database) = steps[end].act else { return };
        if let Some(first) = steps[..end]
            .iter()
            .position(|step| self.database(&step.act) == Some(database))
        {
            let begin = OutlineStep::unnamed(steps[first].line, Act::Begin(database));
            self.passes[pass].steps.insert(first, begin);
        }
    }
}

fn is_boundary(step: &OutlineStep) -> bool {
    matches!(step.act, Act::Begin(_) | Act::Commit(_) | Act::Prepare(_))
}
