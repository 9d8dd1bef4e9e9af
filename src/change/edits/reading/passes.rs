//! Maps the lines of a text to the facts of its compiled steps. A method call includes the steps of the method.
//!
//! A *method* is a handler that only its own service runs, as in `save(7)`. `call Shop.save(7)` is a network request, even within Shop.
//! A new inbox may add the message id to the arguments of a method, and `begin` and `commit` may move around its calls. A method with
//! several callers gets no new argument, and its request moves to an outbox only together with a write of that method.

use super::editable::Editable;
use super::words::{does, is_inline};
use crate::language::outline::{Block, Body, Outline, StatementKind};
use crate::model::program::control_flow::Transactions;
use crate::model::program::design::{BlockFacts, StepFacts};
use crate::model::program::{Party, Pc, Relation, Service};

impl<'t> Editable<'t> {
    /// The facts about each trigger.
    pub(crate) fn passes(&self) -> std::slice::Iter<'_, BlockFacts<'t>> {
        self.design.blocks.iter()
    }

    /// The blocks of all services that begin a pass.
    pub(crate) fn triggers(&self) -> impl Iterator<Item = &Block<'t>> {
        self.service_members()
            .filter(|member| self.passes().any(|facts| facts.line() == member.line))
    }

    /// A block and the lines within it, each followed by those of the method that it runs.
    pub(crate) fn lines_run_by<'e>(&'e self, block: &'e Block<'e>) -> Vec<&'e Block<'e>> {
        let mut lines = Vec::new();
        for line in block.descendants() {
            lines.push(line);
            if let Some(method) = self.method_of(line) {
                lines.extend(self.lines_run_by(method));
            }
        }
        lines
    }

    /// All lines of the pass that runs this one.
    pub(crate) fn pass_of(&self, line: &Block<'_>) -> Vec<&Block<'_>> {
        self.trigger_of(line)
            .map_or_else(Vec::new, |trigger| self.lines_run_by(trigger))
    }

    /// Asks about the trigger whose pass runs a line.
    pub(crate) fn is_run_by(&self, line: &Block<'_>, test: fn(&BlockFacts<'t>) -> bool) -> bool {
        self.facts_of(line).is_some_and(test)
    }

    /// False for a method, whose argument can be one message of a batch.
    pub(crate) fn takes_batch(&self, trigger: &Block<'_>) -> bool {
        trigger.is("receive") && self.is_run_by(trigger, BlockFacts::takes_batch)
    }

    /// The steps of a line, and of the method that it runs.
    pub(crate) fn steps_run_by(&self, line: &Block<'_>) -> Vec<&StepFacts<'t>> {
        let mut steps = Vec::from_iter(self.steps_at(line));
        for inner in self.method_of(line).map_or_else(Vec::new, Block::descendants) {
            steps.extend(self.steps_run_by(inner));
        }
        steps
    }

    pub(crate) fn runs(&self, line: &Block<'_>, test: fn(&StepFacts<'t>) -> bool) -> bool {
        self.steps_run_by(line).into_iter().any(test)
    }

    /// The same for a block and all lines within it.
    pub(crate) fn block_runs(&self, block: &Block<'_>, test: fn(&StepFacts<'t>) -> bool) -> bool {
        block.descendants().into_iter().any(|line| self.runs(line, test))
    }

    pub(crate) fn writes(&self, line: &Block<'_>) -> bool {
        self.runs(line, StepFacts::writes)
    }

    pub(crate) fn sends(&self, line: &Block<'_>) -> bool {
        self.runs(line, StepFacts::sends)
    }

    pub(crate) fn has_effect(&self, line: &Block<'_>) -> bool {
        self.runs(line, StepFacts::has_effect)
    }

    pub(crate) fn has_lock_clause(&self, line: &Block<'_>) -> bool {
        self.runs(line, StepFacts::has_lock_clause)
    }

    /// True if a line updates or deletes rows of this table.
    pub(crate) fn changes_rows_of(&self, line: &Block<'_>, table: Relation) -> bool {
        self.steps_run_by(line).iter().any(|step| step.changes_rows_of(table))
    }

    pub(crate) fn is_called_again(&self, trigger: &Block<'_>) -> bool {
        !self.is_method(trigger) && self.is_run_by(trigger, BlockFacts::is_called_again)
    }

    /// The only line that runs a method. An edit for that pass may then change the method.
    pub(crate) fn only_call_of(&self, method: &Block<'_>) -> Option<&Block<'t>> {
        match self.calls_of(method)[..] {
            [call] if self.is_method(method) => Some(call),
            _ => None,
        }
    }

    /// The block whose statements stand for this line: a `try` itself, or the method that the line runs.
    pub(crate) fn wrapped_by<'e>(&'e self, line: &'e Block<'e>) -> Option<&'e Block<'e>> {
        if line.is("try") {
            return Some(line);
        }
        self.method_of(line).filter(|_| !is_inline(line))
    }

    /// The only request within a `try` or a method. Any other line is returned as it is.
    pub(crate) fn unwrapped<'e>(&'e self, line: &'e Block<'e>) -> &'e Block<'e> {
        let Some(wrapped) = self.wrapped_by(line) else {
            return line;
        };
        let requests = wrapped
            .children
            .iter()
            .filter(|child| !child.is("on") && self.block_runs(child, |_| true));
        match Vec::from_iter(requests)[..] {
            [only] if only.is("try") || !is_inline(only) => self.unwrapped(only),
            _ => line,
        }
    }

    /// All blocks of statements. A `try` or a method that only reads, writes or sends has that kind.
    pub fn bodies(&self) -> Vec<Body<'_>> {
        let mut bodies = Outline::bodies(self);
        for statement in bodies.iter_mut().flat_map(|body| &mut body.statements) {
            if let Some(wrapped) = self.wrapped_by(statement.block) {
                statement.kind = self.kind_of_steps(wrapped);
            }
        }
        bodies
    }

    fn kind_of_steps(&self, owner: &Block<'_>) -> StatementKind {
        let lines = std::iter::once(owner).chain(self.main_path(owner));
        let steps = Vec::from_iter(
            lines
                .flat_map(|line| self.steps_run_by(line))
                .filter(|step| step.is_usual),
        );
        if steps.is_empty() {
            StatementKind::Other
        } else if steps.iter().all(|step| step.reads()) {
            StatementKind::Read
        } else if steps.iter().all(|step| step.reads_or_writes()) {
            StatementKind::Write
        } else if steps.iter().all(|step| step.sends() && !step.calls_service()) {
            StatementKind::Send
        } else {
            StatementKind::Other
        }
    }

    /// The lines below a block, without error handlers and without the branches that only leave.
    pub(crate) fn main_path<'b>(&self, owner: &'b Block<'b>) -> Vec<&'b Block<'b>> {
        let mut path = Vec::new();
        for block in owner
            .children
            .iter()
            .filter(|block| !block.is("on") && !self.only_leaves(block))
        {
            path.push(block);
            path.extend(self.main_path(block));
        }
        path
    }

    fn only_leaves(&self, block: &Block<'_>) -> bool {
        let is_branch = block.is("if") || block.is("else");
        is_branch
            && block
                .descendants()
                .last()
                .is_some_and(|last| does(last, &["done", "return", "fail"]))
            && !self.block_runs(block, StepFacts::has_effect)
    }

    /// True if the request in a line goes to this database.
    pub(crate) fn is_on(&self, line: &Block<'_>, database: &Block<'_>) -> bool {
        self.database_at(line).is_some_and(|other| other.line == database.line)
    }

    /// The `begin` and `commit` lines of a database on the main path of a trigger.
    pub(crate) fn borders<'b>(&self, trigger: &'b Block<'b>, database: &Block<'_>) -> Vec<&'b Block<'b>> {
        let mut lines = self.main_path(trigger);
        lines.retain(|line| {
            self.steps_at(line).any(|step| step.begins() || step.commits()) && self.is_on(line, database)
        });
        lines
    }

    /// The `begin` of the transaction that is open at a line, in this database or in any.
    pub(crate) fn transaction_at(&self, line: &Block<'_>, database: Option<&Block<'_>>) -> Option<&Block<'t>> {
        let facts = self.facts_of(line)?;
        let pc = self.first_instruction(facts, line)?;
        let transactions = Transactions::around(facts.service, pc);
        let open = transactions.at(pc).find(|open| match open.party {
            Party::Database(index) => database.is_none_or(|wanted| self.is_database(index, wanted)),
            _ => false,
        })?;
        self.block_at(facts.instruction(open.begin).line()?)
    }

    /// A line such as `try` has no instruction, so the first one within it counts, or else the next one.
    pub(crate) fn first_instruction(&self, facts: &BlockFacts<'_>, line: &Block<'_>) -> Option<Pc> {
        let places = Vec::from_iter(
            facts
                .code()
                .filter_map(|(pc, instruction)| Some((instruction.line()?, pc))),
        );
        let within = self
            .lines_run_by(line)
            .into_iter()
            .find_map(|inner| places.iter().find(|(number, _)| *number == inner.line));
        let (_, pc) = within.or_else(|| places.iter().filter(|(number, _)| *number > line.line).min())?;
        Some(*pc)
    }

    pub(crate) fn service(&self, block: &Block<'_>) -> Option<&'t Service> {
        self.scenario
            .program
            .services
            .iter()
            .find(|service| service.line == block.line)
    }

    /// The declaration of the database that the first write of a line goes to, or else its first SQL.
    pub(crate) fn database_at(&self, line: &Block<'_>) -> Option<&Block<'t>> {
        let steps = self.steps_run_by(line);
        let requests = steps.iter().filter_map(|step| step.request.sql());
        let (index, _) = requests.min_by_key(|(_, statement)| !statement.writes())?;
        self.declared("database").nth(usize::from(index))
    }

    /// The database of the work of a block: of its first write that a promise counts, or else of its first write, or of the first one of its
    /// pass, or the first database of its service.
    pub(crate) fn database_of_work(&self, body: &Body<'_>) -> Option<&Block<'t>> {
        let lines = body
            .of_kind(StatementKind::Write)
            .flat_map(|(_, write)| self.lines_run_by(write.block));
        let writes = Vec::from_iter(lines.filter(|line| self.writes(line)));
        let counted = writes.iter().find(|write| {
            self.table_at(write)
                .is_some_and(|table| self.design.is_counted(table.relation))
        });
        if let Some(write) = counted
            .or(writes.first())
            .copied()
            .or_else(|| self.first_write(body.trigger))
        {
            return self.database_at(write);
        }
        let first = self.service(body.service)?.databases.first()?;
        self.declared("database").nth(usize::from(*first))
    }

    /// The first write on the main path of a trigger or method, or else on that of the pass that runs it.
    pub(crate) fn first_write<'e>(&'e self, trigger: &'e Block<'e>) -> Option<&'e Block<'e>> {
        let owners = [trigger, self.trigger_of(trigger)?];
        owners
            .into_iter()
            .flat_map(|owner| self.main_path(owner))
            .find(|line| self.writes(line))
    }
}
