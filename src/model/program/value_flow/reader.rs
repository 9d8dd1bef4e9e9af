//! Collects the assignments and decisions of a program.

mod literals;
mod origins;
mod promises;
mod uuids;

pub(super) use promises::read_by_promises;

use super::{Assignment, Decision, Holder, Transfer, ValueFlow};
use crate::base::value::{Name, Value};
use crate::model::expression::{Aggregate, Expr, Function, Operator};
use crate::model::program::{
    AssignTarget, Callback, FollowStart, Instruction, Program, Relation, Request, TriggerKind,
};
use crate::model::sql::{self, Insert, Items, Join, RowSource, Select, Statement};
use std::collections::BTreeSet;
use std::rc::Rc;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Followed {
    /// Misses no flow, and finds some that do not exist.
    AllValues,
    /// Only the flows that keep the order of a uuid. Fields of different rows stay apart.
    UuidOrder,
    /// Also the values that are written out. A field of JSON is followed by its name, like that of a message.
    Literals,
    /// The flows that bring a value into another one, also from a literal. Fields of different rows stay apart.
    Origins,
}

struct Reader<'p> {
    followed: Followed,
    /// The rows of the current statement.
    rows: Holder,
    /// Number of the last [`Holder::Made`].
    made: u32,
    program: &'p Program,
    flow: ValueFlow,
    service: u16,
    database: u16,
    line: u32,
    parameters: &'p [Expr],
    /// The columns of each select around an expression, the innermost last.
    scopes: Vec<Vec<Holder>>,
}

pub(super) fn read(program: &Program, followed: Followed) -> ValueFlow {
    let mut reader = Reader::new(program, followed);
    program.relations().for_each(|relation| reader.schema(relation));
    for (number, service) in (0..).zip(&program.services) {
        reader.service = number;
        for (slot, (_, value)) in (0..).zip(&service.memory) {
            reader.assign(Holder::Memory(number, slot), value);
        }
        service.triggers.iter().for_each(|own| reader.trigger(&own.kind));
        service.code.iter().for_each(|own| reader.instruction(own));
    }
    match followed {
        Followed::UuidOrder | Followed::Origins => reader.follow_messages(),
        Followed::AllValues | Followed::Literals => reader.number_deliveries(),
    }
    reader.flow
}

/// Reads only these instructions, each with the number of its service.
pub(super) fn read_code<'p>(program: &'p Program, code: &[(u16, &'p Instruction)]) -> ValueFlow {
    let mut reader = Reader::new(program, Followed::AllValues);
    for (service, instruction) in code {
        reader.service = *service;
        reader.instruction(instruction);
    }
    reader.flow
}

impl<'p> Reader<'p> {
    fn new(program: &'p Program, followed: Followed) -> Reader<'p> {
        Reader {
            followed,
            rows: Holder::Made(0),
            made: 0,
            program,
            flow: ValueFlow::default(),
            service: 0,
            database: 0,
            line: 0,
            parameters: &[],
            scopes: Vec::new(),
        }
    }

    fn columns(&self, relation: Relation) -> Vec<Holder> {
        let count = self.program.table_schema(relation).map_or(0, |own| own.names.len());
        Vec::from_iter((0..count as u16).map(|column| Holder::Column(relation, column)))
    }

    fn field_of(&self, rows: &Holder, name: &Name) -> Holder {
        match self.followed {
            Followed::AllValues | Followed::Literals => Holder::Field(name.clone()),
            Followed::UuidOrder | Followed::Origins => Holder::FieldOf(Box::new(rows.clone()), name.clone()),
        }
    }

    /// A field of the rows of the current statement.
    fn field(&self, name: &Name) -> Holder {
        self.field_of(&self.rows, name)
    }

    fn new_holder(&mut self) -> Holder {
        self.made += 1;
        Holder::Made(self.made)
    }

    fn table(&self, table: u16) -> Relation {
        let database = self.database;
        Relation::Table { database, table }
    }

    fn schema(&mut self, relation: Relation) {
        let Some(schema) = self.program.table_schema(relation) else {
            return;
        };
        self.scopes = vec![self.columns(relation)];
        for (holder, column) in self.columns(relation).into_iter().zip(&schema.columns) {
            match &column.default {
                sql::Default::Null => {}
                sql::Default::Expr(value) => self.assign(holder, value),
                sql::Default::Serial => self.copy(vec![Holder::Numbering], holder),
            }
        }
        for unique in &schema.uniques {
            let columns = unique.columns.iter().map(|column| Holder::Column(relation, *column));
            self.decide(columns.collect(), None, false);
            self.conditions(&unique.filter);
        }
        self.conditions(schema.checks.iter().map(|check| &check.condition));
        if let Relation::Outside(party) = relation {
            self.conditions(&self.program.outsides[usize::from(party)].refusal);
        }
        for key in &schema.foreign_keys {
            let columns = key.columns.iter().map(|column| Holder::Column(relation, *column));
            self.decide(columns.collect(), None, false);
        }
        self.scopes.clear();
    }

    fn trigger(&mut self, trigger: &TriggerKind) {
        let TriggerKind::Follow {
            database,
            table,
            after,
            change,
        } = trigger
        else {
            return;
        };
        self.database = *database;
        for column in self.columns(self.table(*table)) {
            let name = column.name(self.program).unwrap_or_default().into();
            self.copy(
                vec![column],
                self.field_of(&Holder::Local(self.service, *change), &name),
            );
        }
        for position in ["row", "commit"] {
            self.copy(vec![Holder::Numbering], Holder::Field(position.into()));
        }
        let start = match after {
            Some(FollowStart::Expr(expr)) => self.reads(expr),
            Some(FollowStart::Select(select)) => self.select(select),
            Some(FollowStart::End) | None => return,
        };
        self.decide(start, None, false);
    }

    /// Only a received message has the broker's count. In a row, `deliveries` is a field like any other.
    fn number_deliveries(&mut self) {
        let mut messages = BTreeSet::new();
        for (number, service) in (0..).zip(&self.program.services) {
            for trigger in &service.triggers {
                if let TriggerKind::Receive { message, .. } = trigger.kind {
                    messages.insert(Holder::Local(number, message));
                }
            }
        }
        for holder in self.flow.reached(messages, |_| true) {
            self.copy(vec![Holder::Numbering], Holder::DeliveriesOf(Box::new(holder)));
        }
    }

    fn variable(&self, target: AssignTarget) -> Holder {
        match target {
            AssignTarget::Local(slot) => Holder::Local(self.service, slot),
            AssignTarget::Memory(slot) => Holder::Memory(self.service, slot),
        }
    }

    fn instruction(&mut self, instruction: &'p Instruction) {
        let service = self.service;
        match instruction {
            Instruction::Step {
                line, request, into, ..
            } => {
                self.line = *line;
                self.rows = self.new_holder();
                let mut result = self.request(request);
                if self.followed == Followed::Origins && request.sql().is_some() {
                    self.set_first_field(std::mem::take(&mut result));
                }
                if matches!(self.followed, Followed::UuidOrder | Followed::Origins) {
                    self.follow_rows(request, &mut result);
                }
                if let Some(into) = into {
                    self.copy(result, self.variable(*into));
                }
            }
            Instruction::Set { place, value, line } | Instruction::Append { place, value, line } => {
                self.line = *line;
                self.assign(self.variable(*place), value);
            }
            Instruction::Unless { condition, line, .. } => {
                self.line = *line;
                self.reads(condition);
            }
            Instruction::ForStart { list, items, .. } => self.assign(Holder::Local(service, *items), list),
            Instruction::ForNext { items, item, .. } => {
                self.copy(vec![Holder::Local(service, *items)], Holder::Local(service, *item));
            }
            Instruction::Return { value, .. } => self.assign(Holder::Returned(service), value),
            _ => {}
        }
    }

    /// Returns the sources of its result; of rows, those of their first field.
    fn request(&mut self, request: &'p Request) -> Vec<Holder> {
        match request {
            Request::Sql {
                database,
                statement,
                parameters,
            } => {
                (self.database, self.parameters) = (*database, parameters);
                return self.statement(statement);
            }
            Request::Publish { fields, .. } => {
                let drops_repeats = self.program.queues.iter().any(|queue| queue.rules.dedupe.is_some());
                for (name, value) in fields {
                    let inspected = self.flow.inspected.len();
                    let assignment = self.assignment(self.field(name), value);
                    self.flow.assignments.push(Assignment {
                        is_stored: true,
                        ..assignment
                    });
                    if self.flow.inspected.len() > inspected && !self.program.may_read_message_field(name) {
                        self.flow.inspected.truncate(inspected);
                    }
                    if drops_repeats || &**name == "key" {
                        self.decide(vec![self.field(name)], None, false);
                    }
                }
            }
            Request::CallOutside { outside, fields } => {
                for (column, value) in self.columns(Relation::Outside(*outside)).into_iter().zip(fields) {
                    self.assign(column, value);
                }
                self.web_hook(*outside);
            }
            Request::CallService {
                service,
                trigger,
                arguments,
            } => {
                let handler = &self.program.services[usize::from(*service)].triggers[usize::from(*trigger)];
                if let TriggerKind::Handle { parameters, .. } = &handler.kind {
                    for (slot, value) in parameters.iter().zip(arguments) {
                        self.assign(Holder::Local(*service, *slot), value);
                    }
                }
                return vec![Holder::Returned(*service)];
            }
            // A pause of any length repeats in the same way.
            Request::Sleep(time) => _ = self.reads(time),
            _ => {}
        }
        Vec::new()
    }

    fn web_hook(&mut self, outside: u16) {
        let party = &self.program.outsides[usize::from(outside)];
        if party.callback.is_none() {
            return;
        }
        let fields = party.record.names.iter().map(Callback::field_of);
        let columns = self.columns(Relation::Outside(outside)).into_iter().zip(fields);
        for (source, field) in columns.chain([(Holder::Generator, "id".into())]) {
            let assignment = Assignment::new(vec![source], self.field(&field), Transfer::Copy);
            self.flow.assignments.push(Assignment {
                is_stored: true,
                ..assignment
            });
        }
    }

    fn statement(&mut self, statement: &Statement) -> Vec<Holder> {
        let returning = match statement {
            Statement::Select(select) => return self.select(select),
            Statement::With(with) => {
                let results = with.steps.iter().map(|step| self.statement(step));
                return Vec::from_iter(results).into_iter().nth(with.main).unwrap_or_default();
            }
            Statement::Insert(insert) => {
                self.insert(insert);
                &insert.returning
            }
            Statement::Update(update) => {
                self.enter(update.table, &update.join);
                self.conditions(&update.filter);
                self.set(update.table, &update.set);
                &update.returning
            }
            Statement::Delete(delete) => {
                self.enter(delete.table, &delete.join);
                self.conditions(&delete.filter);
                &delete.returning
            }
            other => {
                self.decide_by(other.exprs(), false);
                return Vec::new();
            }
        };
        let first = returning.as_ref().map(|items| self.items(items));
        self.scopes.pop();
        first.unwrap_or_default()
    }

    /// Leaves the scope of the table open.
    fn insert(&mut self, insert: &Insert) {
        let table = self.table(insert.table);
        let columns = || insert.columns.iter().map(|column| Holder::Column(table, *column));
        for (column, value) in insert.rows.iter().flat_map(|row| columns().zip(row)) {
            self.assign(column, value);
        }
        if let Some(select) = &insert.select {
            self.select(select);
            for (column, name) in columns().zip(select.items.names.iter()) {
                self.copy(vec![self.field(name)], column);
            }
        }
        // The columns of `excluded` follow those of the table.
        self.scopes.push([self.columns(table), self.columns(table)].concat());
        for update in insert.on_conflict.iter().flat_map(|conflict| &conflict.update) {
            self.conditions(&update.filter);
            self.set(insert.table, &update.set);
        }
    }

    fn set(&mut self, table: u16, changes: &[(u16, Expr)]) {
        for (column, value) in changes {
            self.assign(Holder::Column(self.table(table), *column), value);
        }
    }

    /// Opens the scope of the rows that a statement reads.
    fn enter(&mut self, table: u16, join: &Option<Rc<Join>>) {
        let Some(join) = join else {
            return self.scopes.push(self.columns(self.table(table)));
        };
        let mut columns = Vec::new();
        for part in &join.parts {
            let names = &join.names[usize::from(part.start)..usize::from(part.start + part.width)];
            let fields = Vec::from_iter(names.iter().map(|name| self.field(name)));
            let selects = match &part.rows {
                RowSource::Select(select) => std::slice::from_ref(select),
                RowSource::Union(union) => &union.selects[..],
                _ => &[],
            };
            for select in selects {
                self.select(select);
                for (name, field) in select.items.names.iter().zip(&fields) {
                    self.copy(vec![self.field(name)], field.clone());
                }
            }
            columns.extend(match part.rows {
                RowSource::Table(table) => self.columns(self.table(table)),
                _ => fields,
            });
        }
        self.scopes.push(columns);
        for part in &join.parts {
            self.conditions(&part.on);
            if let RowSource::Unnest(arrays) = &part.rows {
                for ((array, _), name) in arrays.iter().zip(&join.names[usize::from(part.start)..]) {
                    self.assign(self.field(name), array);
                }
            }
        }
    }

    /// Returns the sources of its first item.
    fn select(&mut self, select: &Select) -> Vec<Holder> {
        self.enter(select.table, &select.join);
        self.conditions(&select.filter);
        // Later keys only break ties, for which any order will do.
        for (index, key) in select.order_by.iter().enumerate() {
            let reads = self.reads(&key.expr);
            let threshold = self.is_plain(&key.expr).then(|| self.largest_initial_value(&reads));
            self.decide(reads, threshold, index == 0);
        }
        self.decide_by(
            select.limit.iter().chain(&select.offset).chain(select.group_exprs()),
            false,
        );
        for window in &select.windows {
            let mut keys = window.order_by.iter().map(|key| &key.expr);
            self.decide_by(keys.next(), true);
            self.decide_by(keys.chain(&window.partition_by), false);
        }
        let first = self.items(&select.items);
        self.scopes.pop();
        first
    }

    /// Counters that only grow have reached their lasting order once they have passed this value.
    fn largest_initial_value(&self, columns: &[Holder]) -> i64 {
        let inserts = self
            .program
            .databases
            .iter()
            .skip(usize::from(self.database))
            .take(1)
            .flat_map(|own| &own.initial);
        let values = inserts.flat_map(|insert| {
            let values = insert.rows.iter().flat_map(|row| insert.columns.iter().zip(row));
            values.filter(|(column, _)| columns.contains(&Holder::Column(self.table(insert.table), **column)))
        });
        let numbers = values.filter_map(|(_, value)| match self.unwrapped(value) {
            Expr::Literal(Value::Int(number)) => Some(*number),
            _ => None,
        });
        numbers.max().unwrap_or(0)
    }

    fn items(&mut self, items: &Items) -> Vec<Holder> {
        for (name, value) in items.names.iter().zip(&items.exprs) {
            self.assign(self.field(name), value);
        }
        Vec::from_iter(items.names.first().map(|name| self.field(name)))
    }

    fn conditions<'e>(&mut self, conditions: impl IntoIterator<Item = &'e Expr>) {
        conditions.into_iter().for_each(|condition| _ = self.reads(condition));
    }

    fn decide_by<'e>(&mut self, values: impl IntoIterator<Item = &'e Expr>, is_ordering: bool) {
        let reads = values.into_iter().flat_map(|value| self.reads(value)).collect();
        self.decide(reads, None, is_ordering);
    }

    fn decide(&mut self, reads: Vec<Holder>, threshold: Option<i64>, is_ordering: bool) {
        self.flow.decisions.push(Decision {
            reads,
            threshold,
            is_ordering,
            line: self.line,
        });
    }

    fn copy(&mut self, from: Vec<Holder>, to: Holder) {
        self.flow.assignments.push(Assignment::new(from, to, Transfer::Copy));
    }

    fn assign(&mut self, to: Holder, value: &Expr) {
        let assignment = self.assignment(to, value);
        self.flow.assignments.push(assignment);
    }

    fn assignment(&mut self, to: Holder, value: &Expr) -> Assignment {
        let from = self.reads(value);
        // In `set tries = :row.tries + 1` the old value has come by way of a field.
        let name = to.name(self.program).filter(|name| !name.is_empty());
        let is_own = |holder: &Holder| *holder == to || name.is_some() && holder.name(self.program) == name;
        let transfer = match (self.unwrapped(value), from.iter().any(is_own)) {
            (Expr::Binary(Operator::Add, old, step), is_own)
                if matches!(**step, Expr::Literal(Value::Int(1..))) && self.is_plain(old) =>
            {
                if is_own {
                    Transfer::Increment
                } else {
                    Transfer::Copy
                }
            }
            (Expr::Binary(Operator::Add | Operator::Subtract, ..), true) => Transfer::Accumulation,
            _ if self.is_plain(value) => Transfer::Copy,
            _ => Transfer::Computation,
        };
        Assignment::new(from, to, transfer)
    }

    /// Removes what leaves a number as it is: a parameter, a cast, a replacement for null.
    fn unwrapped<'e>(&self, expr: &'e Expr) -> &'e Expr
    where
        'p: 'e,
    {
        match expr {
            Expr::Parameter(slot) => self.parameters.get(usize::from(*slot)).unwrap_or(expr),
            Expr::Cast(inner, _) => self.unwrapped(inner),
            Expr::Call(Function::SmallInt | Function::Float(_), number) if let [inner] = &number[..] => {
                self.unwrapped(inner)
            }
            Expr::Call(Function::Coalesce, values) if matches!(values[..], [_, Expr::Literal(_)]) => {
                self.unwrapped(&values[0])
            }
            _ => expr,
        }
    }

    fn is_plain(&self, expr: &Expr) -> bool {
        matches!(
            self.unwrapped(expr),
            Expr::Column { .. } | Expr::Local(_) | Expr::Memory(_) | Expr::Field(..)
        )
    }

    /// Returns the sources of a value, and notes the decisions in it. A truth value has none.
    fn reads(&mut self, expr: &Expr) -> Vec<Holder> {
        use Operator::{Equal, Greater, GreaterOrEqual, Less, LessOrEqual, NotEqual};
        let by_further_rule = match self.followed {
            Followed::AllValues => None,
            Followed::UuidOrder => self.sources_of_order(expr),
            Followed::Literals => self.literal_sources(expr),
            Followed::Origins => self.origins_of(expr),
        };
        if let Some(sources) = by_further_rule {
            return sources;
        }

        let mut operands = Vec::new();
        expr.for_each_operand(&mut |operand| operands.push(operand));
        let mut inner = Vec::from_iter(operands.iter().flat_map(|operand| self.reads(operand)));
        if let Some(select) = expr.sub_select() {
            inner.extend(self.select(select));
        }
        self.flow.note_use(expr, &inner);
        let source = match expr {
            Expr::Column { depth, column } => {
                let scope = self.scopes.iter().rev().nth(usize::from(*depth));
                return Vec::from_iter(scope.and_then(|scope| scope.get(usize::from(*column)).cloned()));
            }
            Expr::Parameter(slot) => {
                let value = self.parameters.get(usize::from(*slot));
                return value.map_or_else(Vec::new, |value| self.reads(value));
            }
            Expr::Local(slot) => Holder::Local(self.service, *slot),
            Expr::Memory(slot) => Holder::Memory(self.service, *slot),
            Expr::Field(_, name) if &**name == "deliveries" => {
                let counts = inner.into_iter().map(Box::new).map(Holder::DeliveriesOf);
                return counts.chain([Holder::Field(name.clone())]).collect();
            }
            Expr::Field(_, name) => Holder::Field(name.clone()),
            Expr::Call(Function::Now | Function::Clock, _) => Holder::Clock,
            Expr::Call(Function::Uuid, _) => Holder::Uuid,
            Expr::Call(Function::FieldOfEach, arguments)
                if let [_, Expr::Literal(Value::Text(name))] = &arguments[..] =>
            {
                Holder::Field(name.clone())
            }
            Expr::Me | Expr::Call(Function::Fresh | Function::OrderedUuid | Function::Random, _) => Holder::Generator,
            Expr::Call(function, _) if function.reads_transaction_ids() => Holder::Generator,
            Expr::Binary(sign @ (Equal | NotEqual | Less | LessOrEqual | Greater | GreaterOrEqual), left, right) => {
                let threshold = match (&**left, &**right) {
                    (Expr::Literal(Value::Int(number)), other) | (other, Expr::Literal(Value::Int(number))) => {
                        self.is_plain(other).then_some(*number)
                    }
                    _ => None,
                };
                self.decide(inner, threshold, !matches!(sign, Equal | NotEqual));
                return Vec::new();
            }
            Expr::Call(function, _) if !is_test(*function) => return inner,
            Expr::InList(..) | Expr::InValue(..) | Expr::InSelect(..) | Expr::Call(..) => {
                self.decide(inner, None, false);
                return Vec::new();
            }
            Expr::Not(_)
            | Expr::IsNull(_)
            | Expr::Exists(_)
            | Expr::Aggregate(Aggregate::Count, _)
            | Expr::Binary(Operator::And | Operator::Or, ..) => return Vec::new(),
            _ => return inner,
        };
        vec![source]
    }
}

fn is_test(function: Function) -> bool {
    use Function::{AdvisoryLock, ILike, IMatches, Like, Matches, NullIf, StartsWith, VisibleInSnapshot};
    matches!(
        function,
        Like | ILike | Matches | IMatches | NullIf | StartsWith | VisibleInSnapshot | AdvisoryLock(_)
    )
}
