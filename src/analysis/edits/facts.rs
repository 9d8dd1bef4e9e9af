//! Facts about the steps of a block: their writes, locks, requests and transactions. The facts come from the compiled program, so they
//! are the same for every spelling, and include the handlers that the block runs.

mod usage;

pub(super) use usage::is_promised;

use crate::base::value::{Millis, Name, Value};
use crate::model::expression::{ErrorClass, Expr, Function, Operator};
use crate::model::program::conditions::condition_columns;
use crate::model::program::control_flow::{OpenTransaction, TransactionBorder, Transactions, Ways};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{
    AssignTarget, Instruction, Party, Pc, Program, Relation, Request, Scenario, Service, TriggerKind,
};
use crate::model::sql::{Select, Statement};
use std::collections::BTreeSet;
use std::ops::Range;
use usage::{callers, has_loop, only_fills_unread_table};

/// Length of a chain of assignments that is followed.
const ASSIGNMENTS_MAX: usize = 8;

/// Length of a chain of calls that is followed.
const CALLERS_MAX: usize = 8;

pub(super) struct BlockFacts<'p> {
    pub scenario: &'p Scenario,
    pub block: TriggerBlock,
    pub service: &'p Service,
    pub kind: &'p TriggerKind,
    /// In the order of the code.
    pub steps: Vec<StepFacts<'p>>,
    /// The instructions that can run without an error.
    pub usual: BTreeSet<Pc>,
}

pub(super) struct StepFacts<'p> {
    program: &'p Program,
    pub pc: Pc,
    pub line: u32,
    pub request: &'p Request,
    /// A variable takes its result.
    pub has_result: bool,
    /// It can run without an error before it.
    pub is_usual: bool,
    /// It inserts a row after an error, into a table that no step and no promise reads.
    pub is_log: bool,
    pub border: Option<(Party, TransactionBorder)>,
    pub transactions: Vec<OpenTransaction>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum WriteKind {
    Insert,
    Update,
    Delete,
}

impl<'p> BlockFacts<'p> {
    /// A method, which is a handler that no `call` names, is only a part of the blocks that run it.
    pub fn all(scenario: &'p Scenario) -> Vec<BlockFacts<'p>> {
        let program = &*scenario.program;
        TriggerBlock::all(program)
            .filter(|block| {
                !matches!(block.kind(program), TriggerKind::Handle { .. }) || !callers(program, *block).is_empty()
            })
            .map(|block| BlockFacts::of(scenario, block))
            .collect()
    }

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
                    is_usual: usual.contains(&pc),
                    is_log: !usual.contains(&pc) && only_fills_unread_table(scenario, request),
                    border: service.border_at(pc),
                    transactions: transactions.at(pc).collect(),
                });
            }
        }
        BlockFacts {
            scenario,
            block,
            service,
            kind: block.kind(program),
            steps,
            usual,
        }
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

    /// True for a handler that can be called more than once: from two places, in a loop, or in a pass that can itself come again.
    pub fn is_called_again(&self) -> bool {
        let program = &*self.scenario.program;
        let mut callee = self.block;
        // Handlers can call each other in a circle.
        for _ in 0..CALLERS_MAX {
            let [caller] = callers(program, callee)[..] else {
                return self.is_handler();
            };
            match caller.kind(program) {
                _ if has_loop(program, caller) => return true,
                TriggerKind::Handle { .. } => callee = caller,
                kind => return !matches!(kind, TriggerKind::At { times: 1, .. }),
            }
        }
        true
    }

    pub fn has_loop(&self) -> bool {
        has_loop(&self.scenario.program, self.block)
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
            let released = Vec::from_iter(self.behind(work).iter().flat_map(|step| step.tables_with(releases)));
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

impl<'p> StepFacts<'p> {
    pub fn statement(&self) -> Option<&'p Statement> {
        self.request.sql().map(|(_, statement)| statement)
    }

    pub fn writes(&self) -> bool {
        self.statement().is_some_and(Statement::writes)
    }

    pub fn publishes(&self) -> bool {
        matches!(self.request, Request::Publish { .. })
    }

    pub fn calls(&self) -> bool {
        matches!(self.request, Request::CallOutside { .. } | Request::CallService { .. })
    }

    pub fn sends(&self) -> bool {
        self.publishes() || self.calls()
    }

    pub fn acknowledges(&self) -> bool {
        matches!(self.request, Request::Ack(_))
    }

    pub fn commits(&self) -> bool {
        matches!(self.border, Some((_, TransactionBorder::Commit)))
    }

    pub fn begins(&self) -> bool {
        matches!(self.border, Some((_, TransactionBorder::Begin)))
    }

    pub fn is_border(&self) -> bool {
        self.border.is_some()
    }

    pub fn is_border_of_broker(&self) -> bool {
        matches!(self.border, Some((Party::Broker(_), _)))
    }

    pub fn reads(&self) -> bool {
        matches!(self.statement(), Some(Statement::Select(_)))
    }

    pub fn reads_or_writes(&self) -> bool {
        self.reads() || self.writes()
    }

    pub fn calls_service(&self) -> bool {
        matches!(self.request, Request::CallService { .. })
    }

    pub fn nacks(&self) -> bool {
        matches!(self.request, Request::Nack { .. })
    }

    /// True for `ack` and `nack`.
    pub fn answers(&self) -> bool {
        self.acknowledges() || self.nacks()
    }

    /// The tables that it updates or deletes from.
    pub fn changed_tables(&self) -> Vec<Relation> {
        [self.tables_with(WriteKind::Update), self.tables_with(WriteKind::Delete)].concat()
    }

    pub fn changes_rows(&self) -> bool {
        !self.changed_tables().is_empty()
    }

    pub fn changes_rows_of(&self, name: &str) -> bool {
        self.changed_tables()
            .into_iter()
            .any(|table| self.program.short_relation_name(table).eq_ignore_ascii_case(name))
    }

    /// True if a condition on this table reads a column that is in no unique key.
    pub fn asks_for_state_of(&self, name: &str) -> bool {
        self.selected_tables().into_iter().any(|table| {
            let Some((statement, schema)) = self.statement().zip(self.program.table_schema(table)) else {
                return false;
            };
            let keys = Vec::from_iter(schema.uniques.iter().flat_map(|key| &key.columns));
            schema.name.eq_ignore_ascii_case(name)
                && condition_columns(statement, table)
                    .iter()
                    .any(|column| !keys.contains(&column))
        })
    }

    /// True for a change of an existing row. An insert is the work itself, not its mark, and so is a count.
    pub fn marks(&self) -> bool {
        let only_counts = self.counts() && self.counted_columns().len() == self.assignments().len();
        self.changes_rows() && !only_counts
    }

    pub fn has_effect(&self) -> bool {
        self.writes() && !self.is_log || self.sends()
    }

    pub fn is_slow(&self) -> bool {
        self.calls() || matches!(self.request, Request::Sleep(_))
    }

    /// The time that a `sleep` of a fixed length or a call of an outside party takes.
    pub fn duration(&self) -> Millis {
        match self.request {
            Request::Sleep(Expr::Literal(Value::Interval(time))) => *time,
            Request::CallOutside { outside, .. } => self.program.outsides[usize::from(*outside)].takes,
            _ => 0,
        }
    }

    pub fn is_work(&self) -> bool {
        self.has_effect() || self.is_slow()
    }

    pub fn has_lock_clause(&self) -> bool {
        self.statement().is_some_and(Statement::has_lock_clause)
    }

    /// True for a read that locks its rows.
    pub fn only_locks(&self) -> bool {
        self.has_lock_clause() && !self.writes()
    }

    pub fn uses_advisory_lock(&self) -> bool {
        let is_advisory = |function| matches!(function, Function::AdvisoryLock(_) | Function::AdvisoryUnlock);
        self.statement().is_some_and(|statement| statement.calls(&is_advisory))
    }

    /// The transaction that this request is a part of. A call is part of none.
    pub fn transaction(&self) -> Option<OpenTransaction> {
        self.transactions.iter().copied().find(|open| match self.request.sql() {
            Some((database, _)) => open.party == Party::Database(database),
            None => matches!(open.party, Party::Broker(_)) && (self.publishes() || self.acknowledges()),
        })
    }

    /// The databases with an open transaction.
    pub fn open_databases(&self) -> impl Iterator<Item = u16> {
        self.transactions.iter().filter_map(|open| match open.party {
            Party::Database(database) => Some(database),
            _ => None,
        })
    }

    /// The tables, queues and outside parties that it writes to.
    pub fn targets(&self) -> Vec<Relation> {
        self.program.written_by(self.request)
    }

    pub fn selects(&self) -> Vec<&'p Select> {
        self.statement().map_or_else(Vec::new, Statement::nested_selects)
    }

    /// The tables that its selects read, also those within a write.
    pub fn selected_tables(&self) -> Vec<Relation> {
        let Some((database, _)) = self.request.sql() else {
            return Vec::new();
        };
        let tables = self.selects().into_iter().flat_map(Select::tables);
        tables.map(|table| Relation::Table { database, table }).collect()
    }

    pub fn uses(&self, table: Relation) -> bool {
        self.targets().contains(&table) || self.selected_tables().contains(&table)
    }

    pub fn tables_with(&self, kind: WriteKind) -> Vec<Relation> {
        let Some((database, statement)) = self.request.sql() else {
            return Vec::new();
        };
        let tables = statement.steps().into_iter().filter_map(|part| match (kind, part) {
            (WriteKind::Insert, Statement::Insert(insert)) => Some(insert.table),
            (WriteKind::Update, Statement::Update(update)) => Some(update.table),
            (WriteKind::Delete, Statement::Delete(delete)) => Some(delete.table),
            _ => None,
        });
        tables.map(|table| Relation::Table { database, table }).collect()
    }

    /// Table, column and new value of each assignment of an update or an upsert.
    pub fn assignments(&self) -> Vec<(Relation, u16, &'p Expr)> {
        let Some((database, statement)) = self.request.sql() else {
            return Vec::new();
        };
        let mut found = Vec::new();
        for part in statement.steps() {
            let (table, set) = match part {
                Statement::Update(update) => (update.table, &update.set),
                Statement::Insert(insert) => {
                    let Some(update) = insert
                        .on_conflict
                        .as_ref()
                        .and_then(|conflict| conflict.update.as_ref())
                    else {
                        continue;
                    };
                    (insert.table, &update.set)
                }
                _ => continue,
            };
            found.extend(
                set.iter()
                    .map(|(column, value)| (Relation::Table { database, table }, *column, value)),
            );
        }
        found
    }

    /// The columns that it counts up or down, as for stock or attempts.
    pub fn counted_columns(&self) -> Vec<(Relation, u16)> {
        let mut counted = Vec::new();
        for (table, column, value) in self.assignments() {
            if terms(vec![value]).contains(&&Expr::Column { depth: 0, column }) {
                counted.push((table, column));
            }
        }
        counted
    }

    pub fn counts(&self) -> bool {
        !self.counted_columns().is_empty()
    }

    /// The value that an upsert reads as `excluded.column`.
    pub fn inserted_value(&self, excluded: &Expr) -> Option<&'p Expr> {
        let (Expr::Column { column, .. }, Statement::Insert(insert)) = (excluded, self.statement()?.main()) else {
            return None;
        };
        let width = self.program.table_schema(*self.targets().first()?)?.names.len() as u16;
        let position = insert.columns.iter().position(|inserted| inserted + width == *column)?;
        insert.rows.first()?.get(position)
    }

    /// The value of the program behind a `:variable` of its statement.
    pub fn parameter(&self, part: &Expr) -> Option<&'p Expr> {
        match (part, self.request) {
            (Expr::Parameter(slot), Request::Sql { parameters, .. }) => parameters.get(usize::from(*slot)),
            (Expr::Cast(inner, _), _) => self.parameter(inner),
            _ => None,
        }
    }
}

/// The parts of these expressions that are added or subtracted.
pub(super) fn terms(exprs: Vec<&Expr>) -> Vec<&Expr> {
    operands(exprs, &[Operator::Add, Operator::Subtract])
}

pub(super) fn operands<'e>(exprs: Vec<&'e Expr>, operators: &[Operator]) -> Vec<&'e Expr> {
    let mut found = Vec::new();
    for expr in exprs {
        expr.visit(&mut |part| {
            if let Expr::Binary(operator, left, right) = part
                && operators.contains(operator)
            {
                found.extend([&**left, &**right]);
            }
        });
    }
    found
}

/// True if a new transaction spans a loop that writes.
pub(super) fn shares_transaction(original: &Scenario, edited: &Scenario) -> bool {
    let [before, after] = [original, edited].map(|scenario| {
        BlockFacts::all(scenario)
            .iter()
            .map(BlockFacts::loops_in_transaction)
            .sum::<usize>()
    });
    after > before
}
