//! Spellings that the language accepts, and that do not mean what they seem to mean. Each gets a doubt with its cure.

use super::doubt::Doubt;
use super::doubt_kind::DoubtKind;
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::base::value::Value;
use crate::judge::verdict::Verdict;
use crate::model::expression::{Expr, Function, Operator, Slot, SqlType};
use crate::model::program::value_flow::{Holder, ordered_uuids};
use crate::model::program::{AssignTarget, Instruction, Program, Request, Service, TriggerKind};
use crate::model::sql::{Select, Statement};

/// Returns them in the order of their lines.
pub(crate) fn misleading_spellings(program: &Program) -> Vec<Doubt> {
    let mut doubts = Vec::new();
    for (number, service) in (0..).zip(&program.services) {
        for (pc, instruction) in service.code.iter().enumerate() {
            let Some(line) = line_of(instruction) else { continue };
            let place = CodePlace {
                program,
                service,
                pc,
                line,
            };
            place.examine(instruction, &mut doubts);
        }
        doubts.extend(reads_before_start(program, number, service));
    }
    for (line, holder) in ordered_uuids(program) {
        let name = holder.name(program).unwrap_or_default();
        doubts.push(Doubt::at_line(DoubtKind::Spelling, line, name, |language| {
            texts::spelling_uuid(language, &line, &name)
        }));
    }
    doubts.sort_shared_by_key(|doubt| doubt.line);
    // A handler is compiled once for each call, and a name is often misused in several lines.
    let mut distinct: Vec<Doubt> = Vec::new();
    for doubt in doubts {
        if distinct.iter().all(|known| known.subject != doubt.subject) {
            distinct.push(doubt);
        }
    }
    distinct
}

/// Returns their sentences for a result that has no doubts: one of the spellings may be the reason why it fails.
pub(crate) fn spelling_notes(program: &Program, verdict: Verdict, language: Language) -> Vec<String> {
    match verdict {
        Verdict::Healthy | Verdict::NothingPromised => Vec::new(),
        _ => Vec::from_iter(
            misleading_spellings(program)
                .iter()
                .map(|own| own.sentence(language).to_owned()),
        ),
    }
}

fn line_of(instruction: &Instruction) -> Option<u32> {
    match *instruction {
        Instruction::Step { line, .. }
        | Instruction::Set { line, .. }
        | Instruction::Append { line, .. }
        | Instruction::Unless { line, .. }
        | Instruction::Return { line, .. } => Some(line),
        _ => None,
    }
}

struct CodePlace<'p> {
    program: &'p Program,
    service: &'p Service,
    pc: usize,
    line: u32,
}

impl<'p> CodePlace<'p> {
    fn examine(&self, instruction: &'p Instruction, doubts: &mut Vec<Doubt>) {
        let (mut exprs, mut parameters) = (instruction.exprs(), &[][..]);
        match instruction {
            Instruction::Unless { condition, .. } => doubts.extend(self.list_as_value(condition)),
            Instruction::Step {
                request:
                    Request::Sql {
                        statement,
                        parameters: own,
                        ..
                    },
                ..
            } => {
                parameters = own;
                let values = std::mem::replace(&mut exprs, statement.exprs());
                let mut selects = statement.selects();
                while let Some(select) = selects.pop() {
                    exprs.extend(select.exprs());
                    selects.extend(select.selects());
                }
                // The statement tells better what a value was meant for.
                exprs.extend(values);
            }
            _ => {}
        }
        for expr in exprs {
            expr.visit(&mut |part| doubts.extend(self.misleading(part, parameters)));
        }
    }

    fn misleading(&self, expr: &Expr, parameters: &[Expr]) -> Option<Doubt> {
        let line = &self.line;
        let doubt = |subject: &str, sentence: &dyn Fn(Language) -> String| {
            Doubt::at_line(DoubtKind::Spelling, *line, subject, sentence)
        };
        match expr {
            Expr::InList(_, items) => {
                let [item] = &items[..] else { return None };
                let (list, field) = field_of_local(bound(item, parameters))?;
                let name = self.name(list).filter(|_| self.may_have_several(list))?;
                let sentence = |language| match item == bound(item, parameters) {
                    true => texts::spelling_first_row(language, &field, line, &name),
                    false => texts::spelling_first_row_in_sql(language, &field, line, &name),
                };
                Some(doubt(&format!("{name}.{field}"), &sentence))
            }
            Expr::Field(..) => {
                let (list, field) = field_of_local(expr)?;
                let (name, item) = (self.name(list)?, self.name(self.item_of_loop(list)?)?);
                let sentence = |language| texts::spelling_list_in_loop(language, &field, &item, line, &name);
                self.may_have_several(list)
                    .then(|| doubt(&format!("{name}.{field}"), &sentence))
            }
            Expr::Binary(sign @ (Operator::Equal | Operator::NotEqual), left, right) => {
                let test = if *sign == Operator::Equal {
                    "is null"
                } else {
                    "is not null"
                };
                let sentence = |language| texts::spelling_null(language, line, &sign.symbol(), &test);
                let has_null = [left, right].iter().any(|side| ***side == Expr::Literal(Value::Null));
                has_null.then(|| doubt(test, &sentence))
            }
            Expr::IsNull(value) => {
                let name = self
                    .local(value)
                    .and_then(|(name, slot)| self.rows_of(slot).map(|_| name))?;
                let is_always_set =
                    self.assignments(self.local(value)?.1).count() == 1 && self.service.handlers.is_empty();
                is_always_set.then(|| doubt(name, &|language| texts::spelling_list_is_null(language, line, &name)))
            }
            Expr::Call(Function::Length, values) => self.single_row(values.first()?, false),
            _ => None,
        }
    }

    /// A list in a condition is true if it has a row, whatever that row says.
    fn list_as_value(&self, condition: &Expr) -> Option<Doubt> {
        match condition {
            Expr::Not(inner) => self.list_as_value(inner),
            Expr::Binary(Operator::And | Operator::Or, left, right) => {
                self.list_as_value(left).or_else(|| self.list_as_value(right))
            }
            _ => self.single_row(condition, true),
        }
    }

    fn single_row(&self, value: &Expr, is_condition: bool) -> Option<Doubt> {
        let (name, slot) = self.local(value)?;
        let (database, Statement::Select(select)) = self.rows_of(slot)? else {
            return None;
        };
        let has_no_table = select.join.as_ref().is_some_and(|join| join.parts.is_empty());
        let is_single = select.items.aggregates || has_no_table && select.filter.is_none();
        let is_flag = is_condition && self.selects_flag(database, select);
        let (line, field) = (&self.line, select.items.names.first()?);
        let sentence = |language| match is_single {
            true => texts::spelling_one_row(language, field, line, &name),
            false => texts::spelling_flag(language, field, line, &name),
        };
        (is_single || is_flag).then(|| Doubt::at_line(DoubtKind::Spelling, *line, name, sentence))
    }

    /// True if its only item is a boolean column, which the service never reads.
    fn selects_flag(&self, database: u16, select: &Select) -> bool {
        let ([Expr::Column { depth: 0, column }], None) = (&select.items.exprs[..], &select.join) else {
            return false;
        };
        let tables = &self.program.databases[usize::from(database)].tables;
        let table = select.first_table().and_then(|table| tables.get(usize::from(table)));
        let column = table.and_then(|table| table.columns.get(usize::from(*column)));
        column.is_some_and(|column| column.kind == SqlType::Boolean)
            && !self.service.reads_field(&select.items.names[0])
    }

    /// `None` for a temporary.
    fn name(&self, slot: Slot) -> Option<&'p str> {
        let name = self.service.local_names.get(usize::from(slot))?;
        Some(&**name).filter(|name| !name.is_empty())
    }

    fn local(&self, expr: &Expr) -> Option<(&'p str, Slot)> {
        let Expr::Local(slot) = *expr else { return None };
        Some((self.name(slot)?, slot))
    }

    /// The earlier instructions of this block that set a variable, the nearest first.
    fn assignments(&self, slot: Slot) -> impl Iterator<Item = &'p Instruction> {
        let entries = self.service.triggers.iter().map(|trigger| trigger.entry as usize);
        let entry = entries.filter(|entry| *entry <= self.pc).max().unwrap_or(0);
        self.service.code[entry..self.pc]
            .iter()
            .rev()
            .filter(move |own| match own {
                Instruction::Step { into, .. } => *into == Some(AssignTarget::Local(slot)),
                Instruction::Set { place, .. } => *place == AssignTarget::Local(slot),
                Instruction::ForNext { item, .. } => *item == slot,
                _ => false,
            })
    }

    /// The database and the statement whose rows a variable has.
    fn rows_of(&self, slot: Slot) -> Option<(u16, &'p Statement)> {
        let Instruction::Step {
            request: Request::Sql {
                database, statement, ..
            },
            ..
        } = self.assignments(slot).next()?
        else {
            return None;
        };
        let gives_rows = match statement.main() {
            Statement::Select(_) => true,
            Statement::Insert(insert) => insert.returning.is_some(),
            Statement::Update(update) => update.returning.is_some(),
            Statement::Delete(delete) => delete.returning.is_some(),
            _ => false,
        };
        gives_rows.then_some((*database, statement.main()))
    }

    fn may_have_several(&self, slot: Slot) -> bool {
        match self.rows_of(slot) {
            Some((_, Statement::Select(select))) => {
                let limit = select.limit.iter().flat_map(|limit| match limit {
                    Expr::Cast(inner, _) => [&**inner],
                    limit => [limit],
                });
                !select.items.aggregates && limit.ne([&Expr::Literal(Value::Int(1))])
            }
            other => other.is_some(),
        }
    }

    /// The variable of the loop around this place that goes over a list.
    fn item_of_loop(&self, list: Slot) -> Option<Slot> {
        self.service.code[..self.pc].windows(2).find_map(|pair| match pair {
            [
                Instruction::ForStart { list: own, .. },
                Instruction::ForNext { item, end, .. },
            ] => (*own == Expr::Local(list) && self.pc < *end as usize).then_some(*item),
            _ => None,
        })
    }
}

/// Replaces a parameter of a statement by its value.
fn bound<'e>(expr: &'e Expr, parameters: &'e [Expr]) -> &'e Expr {
    match expr {
        Expr::Cast(inner, _) => bound(inner, parameters),
        Expr::Parameter(slot) => parameters.get(usize::from(*slot)).unwrap_or(expr),
        _ => expr,
    }
}

fn field_of_local(expr: &Expr) -> Option<(Slot, &str)> {
    match expr {
        Expr::Field(row, field) if let Expr::Local(slot) = **row => Some((slot, field)),
        _ => None,
    }
}

/// The other triggers of a process do not wait for its `start`.
fn reads_before_start(program: &Program, number: u16, service: &Service) -> Option<Doubt> {
    let is_step = |instruction: &&Instruction| matches!(instruction, Instruction::Step { .. });
    let starts = service.blocks().filter(|(kind, _)| **kind == TriggerKind::Start);
    let late = starts.flat_map(|(_, code)| code.iter().skip_while(|own| !is_step(own)));
    let late = Vec::from_iter(late.filter_map(|instruction| match *instruction {
        Instruction::Set {
            place: AssignTarget::Memory(slot),
            ..
        }
        | Instruction::Step {
            into: Some(AssignTarget::Memory(slot)),
            ..
        } => Some(slot),
        _ => None,
    }));
    let late_in = |instruction: &Instruction| {
        let (mut slot, mut reads_local) = (None, false);
        for expr in instruction.exprs() {
            expr.visit(&mut |part| match *part {
                Expr::Memory(own) if late.contains(&own) => slot = Some(own),
                Expr::Local(_) => reads_local = true,
                _ => {}
            });
        }
        Some((slot?, reads_local))
    };
    let runs_at_once = |(kind, _): &(&TriggerKind, _)| {
        matches!(
            kind,
            TriggerKind::Every(_) | TriggerKind::Receive { .. } | TriggerKind::Follow { .. }
        )
    };
    service.blocks().filter(runs_at_once).find_map(|(_, code)| {
        let (first, (slot, reads_local)) = code.iter().find_map(|own| Some((own, late_in(own)?)))?;
        let is_guard = matches!(first, Instruction::Unless { .. }) && !reads_local;
        let (line, holder) = (line_of(first).filter(|_| !is_guard)?, Holder::Memory(number, slot));
        let name = holder.name(program)?;
        Some(Doubt::at_line(DoubtKind::Spelling, line, name, |language| {
            texts::spelling_before_start(language, &line, &name)
        }))
    })
}
