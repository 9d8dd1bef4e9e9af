//! Decides whether the proof that a run repeats itself may also ignore new ids and growing JSON.
//!
//! That proof sees requests, answers and changed rows. It may ignore more only in a program that has no other way to count its rounds.
//!
//! A program can count its rounds if it:
//! - takes an id apart, compares ids or times by size, or uses `random()` for more than a field that no receiver reads;
//! - compares a counter in a variable, or the serial numbers of a growing table;
//! - has `count`, `sum`, `offset`, `row_number`, ids of transactions, positions in a log, or `keep … times`;
//! - has a queue with a `capacity`, or one whose messages expire into another queue.

use super::{Assignment, Decision, Holder, IdleCounters, Transfer, ValueFlow};
use crate::base::sorting::Inserting;
use crate::base::value::{Millis, Name, Value};
use crate::model::expression::{Aggregate, Expr, Function};
use crate::model::program::{Dedupe, Instruction, Program, QueueSchema, Relation, Service, TriggerKind};
use crate::model::sql::{self, Statement};
use std::collections::BTreeSet;

/// Fields with the position of a change or message in its log.
const POSITION_FIELDS: [&str; 3] = ["row", "commit", "offset"];

#[derive(Debug)]
pub(crate) struct MaskRules {
    /// The texts that the program writes out. One of them may be an id that is still to be drawn.
    pub literals: Vec<Name>,
    /// Tables whose serial numbers are compared, so that each further row may be the last.
    pub numbered_tables: Vec<Relation>,
    /// The longest time for which a queue drops a repeated message.
    pub dedupe_window: Millis,
}

impl ValueFlow {
    /// `None` if the program can count rounds in a way that the proof does not see.
    pub fn mask_rules(&self, program: &Program) -> Option<MaskRules> {
        if self.depends_on_content()
            || self.counts_in_variable()
            || program.queues.iter().any(counts_messages)
            || program.services.iter().any(counts_unseen)
        {
            return None;
        }
        let windows = program.queues.iter().filter_map(|queue| match queue.rules.dedupe {
            Some(Dedupe::Within(window)) => Some(window),
            _ => None,
        });
        Some(MaskRules {
            literals: self.literals.iter().cloned().chain(initial_texts(program)).collect(),
            numbered_tables: program
                .relations()
                .filter(|table| self.compares_serial(program, *table))
                .collect(),
            dedupe_window: windows.max().unwrap_or(0),
        })
    }

    /// The idle counters with the growing values among them. `None` unless one of `large` grows and decides nothing.
    pub fn idle_growth(&self, large: &[Holder]) -> Option<IdleCounters> {
        let growing = Vec::from_iter(large.iter().filter(|holder| self.is_rewritten(holder)).cloned());
        let copies = self.reached(growing.iter().cloned().inserted(), |_| true);
        if growing.is_empty() || self.is_inspected(&copies) || self.decisions_on(&copies).next().is_some() {
            return None;
        }
        let mut counters = self.idle_counters();
        counters.free.extend(copies);
        Some(counters)
    }

    /// Notes what the rules need of an expression, whose operands have these sources.
    pub(super) fn note_use(&mut self, expr: &Expr, operands: &[Holder]) {
        self.literals.extend(literal_text(expr));
        match expr.as_call() {
            Some((Function::Random, _)) => self.inspected.push(Holder::Generator),
            _ if looks_inside(expr) => self.inspected.extend_from_slice(operands),
            _ => {}
        }
    }

    /// True if its next value is computed from its present one.
    fn is_rewritten(&self, holder: &Holder) -> bool {
        let copies = self.reached(BTreeSet::from([holder.clone()]), |_| true);
        let results = self.assignments.iter().filter(|assignment| {
            assignment.transfer == Transfer::Computation && assignment.from.iter().any(|from| copies.contains(from))
        });
        self.reached(results.map(|result| result.to.clone()).inserted(), |_| true)
            .contains(holder)
    }

    fn is_inspected(&self, holders: &BTreeSet<Holder>) -> bool {
        self.inspected.iter().any(|holder| holders.contains(holder))
    }

    pub(super) fn decisions_on(&self, holders: &BTreeSet<Holder>) -> impl Iterator<Item = &Decision> {
        self.decisions
            .iter()
            .filter(|decision| decision.reads.iter().any(|read| holders.contains(read)))
    }

    /// True if it matters which id was drawn, or what time it is. Keys and `=` only tell one id from another.
    fn depends_on_content(&self) -> bool {
        let ids = self.reached(BTreeSet::from([Holder::Uuid, Holder::Generator]), |_| true);
        let times = self.reached(BTreeSet::from([Holder::Clock]), |_| true);
        let mut decisions = self.decisions_on(&ids).chain(self.decisions_on(&times));
        self.is_inspected(&ids)
            || self.compares_with_clock()
            || decisions.any(|decision| decision.is_ordering && decision.threshold.is_none())
    }

    /// True if a condition reads a variable that is computed from itself. It can count without any request.
    fn counts_in_variable(&self) -> bool {
        let mut cyclic = Vec::from_iter(self.assignments.iter().filter(|assignment| sets_variable(assignment)));
        loop {
            let (count, targets): (_, BTreeSet<&Holder>) =
                (cyclic.len(), cyclic.iter().map(|assignment| &assignment.to).inserted());
            cyclic.retain(|assignment| assignment.from.iter().any(|from| targets.contains(from)));
            if cyclic.len() == count {
                let counters = self.reached(targets.into_iter().cloned().inserted(), |_| true);
                return self.is_inspected(&counters) || self.decisions_on(&counters).next().is_some();
            }
        }
    }

    fn compares_serial(&self, program: &Program, table: Relation) -> bool {
        let Some(schema) = program.table_schema(table) else {
            return false;
        };
        let serials = (0..)
            .zip(&schema.columns)
            .filter(|(_, column)| column.default == sql::Default::Serial);
        let serials: BTreeSet<Holder> = serials.map(|(index, _)| Holder::Column(table, index)).inserted();
        if serials.is_empty() {
            return false;
        }
        let numbers = self.reached(serials, |_| true);
        self.decisions_on(&numbers).any(|decision| !is_key(decision))
    }
}

fn sets_variable(assignment: &Assignment) -> bool {
    matches!(assignment.to, Holder::Local(..) | Holder::Memory(..))
}

/// Constraints have no line.
fn is_key(decision: &Decision) -> bool {
    decision.line == 0 && decision.threshold.is_none() && !decision.is_ordering
}

/// True if the queue acts differently once it has many messages, or old ones.
fn counts_messages(queue: &QueueSchema) -> bool {
    let rules = &queue.rules;
    let expiry_acts = queue.expired_to().is_some() || rules.dedupe == Some(Dedupe::WhileQueued);
    rules.capacity.is_some() || matches!(rules.dedupe, Some(Dedupe::Last(_))) || rules.expires.is_some() && expiry_acts
}

fn counts_unseen(service: &Service) -> bool {
    let mut statements = service.requests().filter_map(|(.., request)| request.sql());
    statements.any(|(_, statement)| counts_rows(statement))
        || POSITION_FIELDS.iter().any(|field| service.reads_field(field))
        || service
            .code
            .iter()
            .any(|instruction| matches!(instruction, Instruction::Keep { times: Some(_), .. }))
        || service
            .triggers
            .iter()
            .any(|trigger| matches!(trigger.kind, TriggerKind::Keep { times: Some(_), .. }))
}

fn counts_rows(statement: &Statement) -> bool {
    let is_total = |part: &Expr| {
        matches!(
            part,
            Expr::Aggregate(Aggregate::Count | Aggregate::Sum | Aggregate::Average, _)
        )
    };
    statement
        .nested_exprs()
        .into_iter()
        .any(|expr| expr.contains(&is_total))
        || statement.calls(&Function::reads_transaction_ids)
        || statement
            .nested_selects()
            .iter()
            .any(|select| select.offset.is_some() || !select.windows.is_empty())
}

fn initial_texts(program: &Program) -> Vec<Name> {
    let inserts = program.databases.iter().flat_map(|database| &database.initial);
    let mut texts = Vec::new();
    for value in inserts.flat_map(|insert| insert.rows.iter().flatten()) {
        value.visit(&mut |part| texts.extend(literal_text(part)));
    }
    texts
}

fn literal_text(expr: &Expr) -> Option<Name> {
    match expr {
        Expr::Literal(Value::Text(text)) => Some(text.clone()),
        _ => None,
    }
}

/// False for an expression that only passes its operands on, or a named part of them.
fn looks_inside(expr: &Expr) -> bool {
    use Function::{
        Array, ArrayAppend, ArrayAsJson, Coalesce, Concat, FieldOfEach, Fitted, Fresh, JoinedArrays, JsonMerge,
        JsonObject, JsonPart, JsonSortKey, JsonText, NestedJson, NormalJson, NormalUuid, NormalUuids, OrderedUuid,
        StoredJson, ToArray,
    };
    match expr.as_call() {
        Some((JsonPart | JsonText, [_, key])) => literal_text(key).is_none(),
        Some((Coalesce | Concat | FieldOfEach | Fresh | Fitted | StoredJson, _)) => false,
        Some((Array | ArrayAppend | JoinedArrays | ToArray, _)) => false,
        Some((ArrayAsJson | JsonMerge | JsonObject | JsonSortKey | NestedJson | NormalJson, _)) => false,
        Some((NormalUuid | NormalUuids | OrderedUuid, _)) => false,
        Some(_) => true,
        None => false,
    }
}
