//! Facts about the steps of a block: their writes, locks, requests and transactions. They include the methods that the block runs.

use super::step::{StepFacts, WriteKind, operands};
use super::usage::{is_counted, only_fills_unread_table};
use crate::base::value::{Name, Value};
use crate::model::expression::{ErrorClass, Expr, Operator};
use crate::model::program::control_flow::{Transactions, Ways};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{AssignTarget, Instruction, Party, Pc, Relation, Scenario, Service, TriggerKind};
use crate::model::sql::Statement;
use std::collections::BTreeSet;
use std::ops::Range;

/// Length of a chain of assignments that is followed.
const ASSIGNMENTS_MAX: usize = 8;

/// Length of a chain of calls that is followed.
const CALLERS_MAX: usize = 8;

pub(crate) struct BlockFacts<'p> {
    pub scenario: &'p Scenario,
    pub block: TriggerBlock,
    pub service: &'p Service,
    pub kind: &'p TriggerKind,
    /// In the order of the code.
    pub steps: Vec<StepFacts<'p>>,
    /// The instructions that can run without an error.
    pub usual: BTreeSet<Pc>,
}

impl<'p> BlockFacts<'p> {
    pub fn of(scenario: &'p Scenario, block: TriggerBlock) -> BlockFacts<'p> {
        let program = &*scenario.program;
        let (service, range) = (block.service(program), block.range(program));
        let transactions = Transactions::of(service, range.start);
        let usual = service.reached_from(range.start, Ways::WithoutErrors, &|_| false);

        let mut steps = Vec::new();
        for pc in range {
            if let Instruction::Step {
                line, request, into, ..
            } = &service.code[pc as usize]
            {
                steps.push(StepFacts {
                    program,
                    pc,
                    line: *line,
                    request,
                    has_result: into.is_some(),
                    inbox: None,
                    is_usual: usual.contains(&pc),
                    is_log: !usual.contains(&pc) && only_fills_unread_table(scenario, request),
                    border: service.border_at(pc),
                    transactions: transactions.at(pc).collect(),
                });
            }
        }
        let mut facts = BlockFacts {
            scenario,
            block,
            service,
            kind: block.kind(program),
            steps,
            usual,
        };
        // An insert is an entry in an inbox by what the other steps do.
        for index in 0..facts.steps.len() {
            facts.steps[index].inbox = facts.inbox_entered_by(&facts.steps[index]);
        }
        facts
    }

    pub fn line(&self) -> u32 {
        self.service.triggers[usize::from(self.block.trigger)].line
    }

    pub fn polls(&self) -> bool {
        matches!(self.kind, TriggerKind::Every(_))
    }

    pub fn receives(&self) -> bool {
        matches!(self.kind, TriggerKind::Receive { .. })
    }

    /// True for a `receive` whose variable is a list of messages.
    pub fn takes_batch(&self) -> bool {
        let settings = &self.scenario.program.settings;
        settings.intake(self.block.service, self.block.trigger).batch.is_some()
    }

    /// True if it acknowledges its message before such a step.
    pub fn acknowledges_before(&self, is_work: fn(&StepFacts<'p>) -> bool) -> bool {
        let mut acks = self.steps.iter().filter(|step| step.acknowledges());
        acks.any(|ack| self.after(ack).any(|later| later.is_usual && is_work(later)))
    }

    pub fn is_handler(&self) -> bool {
        matches!(self.kind, TriggerKind::Handle { .. })
    }

    pub fn is_input(&self) -> bool {
        matches!(self.kind, TriggerKind::At { .. })
    }

    /// True if it polls or follows a table.
    pub fn fetches_rows(&self) -> bool {
        self.polls() || matches!(self.kind, TriggerKind::Follow { .. })
    }

    /// True if a timer, a change feed or the start runs it, not an input, a message or a call.
    pub fn is_standing(&self) -> bool {
        self.fetches_rows() || matches!(self.kind, TriggerKind::Start)
    }

    /// True if an input, a message or a call runs it.
    pub fn is_asked(&self) -> bool {
        self.is_input() || self.receives() || self.is_handler()
    }

    /// The queue or table from which a pass gets its work. For a poller it is the first table that it asks.
    pub fn source(&self) -> Option<Relation> {
        match *self.kind {
            TriggerKind::Receive { queue, .. } => Some(Relation::Queue(queue)),
            TriggerKind::Every(_) => {
                let questions = self.steps.iter().filter(|step| step.has_result);
                questions.flat_map(StepFacts::sources).next()
            }
            _ => self.block.followed_table(&self.scenario.program),
        }
    }

    /// All queues and tables whose entries a pass takes.
    pub fn sources(&self) -> impl Iterator<Item = Relation> {
        let of_steps = self.steps.iter().flat_map(StepFacts::sources);
        self.source().into_iter().chain(of_steps)
    }

    /// The tables, queues and outside parties that a pass writes to.
    pub fn targets(&self) -> impl Iterator<Item = Relation> {
        self.steps.iter().flat_map(StepFacts::targets)
    }

    pub fn inserts_into(&self, table: Relation) -> bool {
        self.steps.iter().any(|step| step.inserts_into(table))
    }

    /// True if it works on rows that others have stored. A block that fills a table reads it only to recognise duplicates.
    pub fn takes_over(&self, table: Relation) -> bool {
        self.sources().any(|source| source == table) && !self.inserts_into(table)
    }

    /// True for a handler that can be called more than once: from two places, in a loop, or in a pass that can itself come again.
    pub fn is_called_again(&self) -> bool {
        let program = &*self.scenario.program;
        let mut callee = self.block;
        // Handlers can call each other in a circle.
        for _ in 0..CALLERS_MAX {
            let [caller] = callee.callers(program)[..] else {
                return self.is_handler();
            };
            match caller.kind(program) {
                _ if caller.has_loop(program) => return true,
                TriggerKind::Handle { .. } => callee = caller,
                kind => return !matches!(kind, TriggerKind::At { times: 1, .. }),
            }
        }
        true
    }

    /// The instructions of the innermost `for` around a step.
    pub fn loop_around(&self, step: &StepFacts<'_>) -> Option<Range<Pc>> {
        let loops = self.code().filter_map(|(start, instruction)| match instruction {
            Instruction::ForNext { end, .. } => Some(start..*end),
            _ => None,
        });
        loops.filter(|body| body.contains(&step.pc)).last()
    }

    /// The later instructions that run on only one side of an `if` or an `on duplicate`. `None` if this instruction is no such branch.
    pub fn decided_by(&self, branch: Pc) -> Option<Vec<Pc>> {
        let other_side = match self.instruction(branch) {
            Instruction::Unless { otherwise, .. } => *otherwise,
            Instruction::Step { .. } => self.on_duplicate(branch)?,
            _ => return None,
        };
        let [one, other] = [branch + 1, other_side].map(|start| {
            self.service
                .reached_from(start, Ways::WithoutErrors, &|pc| pc == branch)
        });
        Some(
            one.symmetric_difference(&other)
                .copied()
                .filter(|pc| *pc > branch)
                .collect(),
        )
    }

    /// True if a promise counts the rows of this table.
    pub fn is_counted(&self, table: Relation) -> bool {
        is_counted(self.scenario, table)
    }

    /// The start of the `on duplicate` block of a step.
    pub fn on_duplicate(&self, step: Pc) -> Option<Pc> {
        let mut handlers = self.service.handlers_of(step);
        Some(handlers.find(|handler| handler.classes == [ErrorClass::Duplicate])?.pc)
    }

    pub fn code(&self) -> impl Iterator<Item = (Pc, &'p Instruction)> {
        self.block
            .range(&self.scenario.program)
            .map(|pc| (pc, self.instruction(pc)))
    }

    pub fn instruction(&self, pc: Pc) -> &'p Instruction {
        &self.service.code[pc as usize]
    }

    pub fn before(&self, step: &StepFacts<'_>) -> &[StepFacts<'p>] {
        &self.steps[..self.steps.partition_point(|other| other.pc < step.pc)]
    }

    pub fn behind(&self, step: &StepFacts<'_>) -> &[StepFacts<'p>] {
        &self.steps[self.steps.partition_point(|other| other.pc <= step.pc)..]
    }

    /// The steps behind one, without those that only another branch runs.
    pub fn after(&self, step: &StepFacts<'_>) -> impl Iterator<Item = &StepFacts<'p>> {
        let reached = self.service.reached_from(step.pc, Ways::WithErrors, &|_| false);
        self.behind(step)
            .iter()
            .filter(move |later| reached.contains(&later.pc))
    }

    /// The instructions that can run from here on without an error.
    pub fn reached_from(&self, start: Pc) -> BTreeSet<Pc> {
        self.service.reached_from(start, Ways::WithoutErrors, &|_| false)
    }

    /// The same, up to the next `begin`, `commit` or `rollback` of a party.
    pub fn up_to_border(&self, start: Pc, party: Party) -> BTreeSet<Pc> {
        let is_border = |pc| self.service.border_at(pc).is_some_and(|(other, _)| other == party);
        self.service.reached_from(start, Ways::WithoutErrors, &is_border)
    }

    /// The branch that a caller takes if its method returns `true` or `false` here, and it tests that at once. Else this instruction.
    pub fn past_known_result(&self, start: Pc) -> Pc {
        let [
            Instruction::Set {
                place: AssignTarget::Local(slot),
                value: Expr::Literal(Value::Bool(result)),
                ..
            },
            Instruction::Jump(end),
            ..,
        ] = &self.service.code[start as usize..]
        else {
            return start;
        };
        let Instruction::Unless {
            condition, otherwise, ..
        } = self.instruction(*end)
        else {
            return start;
        };
        let holds = match condition {
            Expr::Local(tested) if tested == slot => *result,
            Expr::Not(tested) if **tested == Expr::Local(*slot) => !result,
            _ => return start,
        };
        if holds { end + 1 } else { *otherwise }
    }

    /// The instructions of the `on` block that begins here.
    pub fn error_handling(&self, start: Pc) -> BTreeSet<Pc> {
        &self.reached_from(start) - &self.usual
    }

    pub fn steps_in(&self, instructions: &BTreeSet<Pc>) -> impl Iterator<Item = &StepFacts<'p>> {
        self.steps.iter().filter(|step| instructions.contains(&step.pc))
    }

    /// The tables that the open transactions have changed before a step.
    pub fn uncommitted_at(&self, step: &StepFacts<'_>) -> Vec<Relation> {
        let earlier = self.before(step).iter().filter(|write| write.writes());
        let open = earlier.filter(|write| {
            write
                .transaction()
                .is_some_and(|open| step.transactions.contains(&open))
        });
        open.flat_map(StepFacts::targets).collect()
    }

    /// True if it writes to a table before a call or `sleep` and again afterwards. Such a claim or lock row keeps rivals out.
    pub fn holds_row_during_work(&self, takes: WriteKind, releases: WriteKind) -> bool {
        self.steps.iter().filter(|step| step.is_slow()).any(|work| {
            let released = Vec::from_iter(self.after(work).flat_map(|step| step.tables_with(releases)));
            self.before(work)
                .iter()
                .flat_map(|step| step.tables_with(takes))
                .any(|table| released.contains(&table))
        })
    }

    /// True for a step that counts a column which the block compares with a limit.
    pub fn counts_attempts(&self, step: &StepFacts<'_>) -> bool {
        step.counted_columns()
            .into_iter()
            .any(|(table, column)| self.compares_by_size(table, column))
    }

    fn compares_by_size(&self, table: Relation, column: u16) -> bool {
        let name = self
            .scenario
            .program
            .table_schema(table)
            .map(|schema| &schema.names[usize::from(column)]);
        let mut conditions = Vec::new();
        for step in self.steps.iter().filter(|step| step.uses(table)) {
            conditions.extend(step.statement().into_iter().flat_map(Statement::nested_exprs));
        }
        for (_, instruction) in self.code() {
            if let Instruction::Unless { condition, .. } = instruction {
                conditions.push(condition);
            }
        }

        const BY_SIZE: [Operator; 4] = [
            Operator::Less,
            Operator::LessOrEqual,
            Operator::Greater,
            Operator::GreaterOrEqual,
        ];
        operands(conditions, &BY_SIZE)
            .into_iter()
            .any(|operand| match self.origin(operand) {
                Expr::Column { column: compared, .. } => *compared == column,
                other => self.name_of(other) == name,
            })
    }

    /// The value of a variable that is assigned only once; any other expression as it is.
    pub fn origin(&self, mut value: &'p Expr) -> &'p Expr {
        for _ in 0..ASSIGNMENTS_MAX {
            let Expr::Local(slot) = value else { break };
            let mut assigned = self.code().filter_map(|(_, instruction)| match instruction {
                Instruction::Set { place, value, .. } if *place == AssignTarget::Local(*slot) => Some(value),
                _ => None,
            });
            let (Some(only @ (Expr::Local(_) | Expr::Field(..))), None) = (assigned.next(), assigned.next()) else {
                break;
            };
            value = only;
        }
        value
    }

    /// The constants that a value can be: itself, or those that its variable is given.
    pub fn constants(&self, value: &'p Expr) -> Vec<&'p Value> {
        let origin = self.origin(value);
        let assigned = self.code().filter_map(|(_, instruction)| match (instruction, origin) {
            (Instruction::Set { place, value, .. }, Expr::Local(slot)) if *place == AssignTarget::Local(*slot) => {
                Some(value)
            }
            _ => None,
        });
        let constant = |expr: &'p Expr| match expr {
            Expr::Literal(value) => Some(value),
            _ => None,
        };
        assigned.chain([origin]).filter_map(constant).collect()
    }

    /// The name of the field or variable that a value comes from.
    pub fn name_of(&self, value: &'p Expr) -> Option<&'p Name> {
        match self.origin(value) {
            Expr::Field(_, name) => Some(name),
            Expr::Local(slot) => self.service.local_names.get(usize::from(*slot)),
            _ => None,
        }
    }

    /// Counts the loops that write within a transaction which began before them. A poll for one row has none.
    pub fn loops_in_transaction(&self) -> usize {
        let one = Some(Expr::Literal(Value::Int(1)));
        if self
            .steps
            .iter()
            .filter(|step| !step.writes())
            .flat_map(StepFacts::selects)
            .any(|select| select.limit == one)
        {
            return 0;
        }

        let loops = self.code().filter(|(start, instruction)| {
            let Instruction::ForNext { end, .. } = instruction else {
                return false;
            };
            let mut writes = self
                .steps
                .iter()
                .filter(|step| step.writes() && (*start..*end).contains(&step.pc));
            writes.any(|write| write.transaction().is_some_and(|open| open.begin < *start))
        });
        loops.count()
    }
}
