//! Compiler for services: all triggers and their blocks become one flat list of instructions.

use super::code::{Code, JumpPlaceholder};
use super::expression::{Compiler, Names, typed};
use super::symbols::{Inferred, Symbols, check_twice, number};
use super::types::Type;
use super::variables::Variables;
use crate::base::limits;
use crate::base::value::{Name, Value};
use crate::language::ast::{self, Expression, ExpressionKind, File, Ident};
use crate::language::diagnostics::{Diagnostic, NameKind, Problem};
use crate::model::expression::Expr;
use crate::model::program::{AssignTarget, FollowStart, Instruction, Intake, Service, Trigger, TriggerKind};
use std::collections::BTreeMap;

/// Compiles one service.
pub(super) struct ServiceCompiler<'a> {
    pub symbols: &'a Symbols,
    pub service: &'a ast::ServiceSyntax,
    pub databases: &'a [u16],
    pub diagnostics: &'a mut Vec<Diagnostic>,
    /// Types that this round has found.
    pub inferred: &'a mut Inferred,
    pub code: Code,
    pub variables: Variables,
    /// The open loops, the innermost last.
    pub loops: Vec<LoopJumps>,
    /// Handlers that are being inlined, innermost last.
    pub frames: Vec<BlockFrame>,
    /// Triggers of the `keep` blocks so far, numbered after those of the text.
    pub kept: Vec<Trigger>,
    /// The current block is a `handle`, and may return a value.
    pub is_in_handler: bool,
    /// Blocks around the current statement, those of inlined handlers included.
    pub levels: usize,
}

/// The jumps that wait for the end of their loop.
#[derive(Default)]
pub struct LoopJumps {
    pub breaks: Vec<JumpPlaceholder>,
    pub continues: Vec<JumpPlaceholder>,
}

/// A handler that is being inlined, or a `keep` block.
pub(super) struct BlockFrame {
    /// Empty for a `keep` block.
    pub handler: Name,
    pub result: Option<AssignTarget>,
    pub returns: Vec<JumpPlaceholder>,
}

/// Compiles all services of the file, and stores the types found in `symbols.inferred`.
pub fn services(file: &File, symbols: &mut Symbols, diagnostics: &mut Vec<Diagnostic>) -> Vec<Service> {
    let mut inferred = symbols.inferred.clone();
    let count = file.services.len();
    inferred.locals.resize(count, Vec::new());
    inferred.memory.resize(count, Vec::new());
    let known: &Symbols = symbols;
    let mut services = Vec::new();
    for (index, service) in file.services.iter().enumerate() {
        services.push(compile(index, service, known, &mut inferred, diagnostics));
    }
    for (outside, party) in (0..).zip(&known.outsides) {
        let Some(callback) = party.callback else { continue };
        for (name, kind) in &known.hook_shape(outside) {
            learn_field(known, &mut inferred, callback.queue, name, kind);
        }
    }
    let ways = known.ways.clone();
    for (from, to) in ways {
        let shape = known.message_shape(from);
        for (name, kind) in &shape {
            learn_field(known, &mut inferred, to, name, kind);
        }
    }
    symbols.inferred = inferred;
    services
}

/// Returns the receivers with `batch` or `parallel`, by the numbers of service and trigger.
pub fn intakes(file: &File) -> BTreeMap<(u16, u16), Intake> {
    let mut intakes = BTreeMap::new();
    for (service, syntax) in file.services.iter().enumerate() {
        for (index, trigger) in syntax.triggers.iter().enumerate() {
            if let ast::TriggerKindSyntax::Receive { intake, .. } = trigger.kind
                && intake != Intake::PLAIN
            {
                intakes.insert((number(service), number(index)), intake);
            }
        }
    }
    intakes
}

/// Adds the type of a field of messages in this queue.
pub(super) fn learn_field(symbols: &Symbols, inferred: &mut Inferred, queue: u16, field: &Name, kind: &Type) {
    let queue = usize::from(queue);
    let position = symbols
        .queues
        .get(queue)
        .and_then(|schema| schema.fields.iter().position(|name| name == field));
    let known = position.and_then(|position| inferred.fields.get_mut(queue)?.get_mut(position));
    if let Some(known) = known {
        *known = known.join(kind.in_message()).flattened();
    }
}

fn compile(
    index: usize,
    service: &ast::ServiceSyntax,
    symbols: &Symbols,
    inferred: &mut Inferred,
    diagnostics: &mut Vec<Diagnostic>,
) -> Service {
    let databases = symbols.services.get(index).map_or(&[][..], |head| &head.databases);
    let previous = inferred.locals.get(index).cloned().unwrap_or_default();
    let (memory, memory_names) = memory(service, symbols, inferred.memory.get(index), diagnostics);
    let mut compiler = ServiceCompiler {
        symbols,
        service,
        databases,
        diagnostics,
        inferred,
        code: Code::default(),
        variables: Variables::new(previous, memory_names),
        loops: Vec::new(),
        frames: Vec::new(),
        kept: Vec::new(),
        is_in_handler: false,
        levels: 0,
    };
    let declared = service.triggers.iter().map(|trigger| compiler.trigger(trigger));
    let mut triggers: Vec<Trigger> = declared.collect();
    compiler.check_size();
    let ServiceCompiler {
        code, variables, kept, ..
    } = compiler;
    triggers.extend(kept);
    if let Some(types) = inferred.locals.get_mut(index) {
        *types = variables.types;
    }
    if let Some(types) = inferred.memory.get_mut(index) {
        *types = variables.memory.into_iter().map(|(_, kind)| kind).collect();
    }
    Service {
        name: service.name.text.clone(),
        line: service.name.span.line,
        instances: service.instances,
        from: service.from,
        databases: databases.to_vec(),
        memory,
        triggers,
        code: code.instructions,
        handlers: code.handlers,
        steps: code.steps,
        locals: number(variables.names.len()),
        local_names: variables.names,
    }
}

type Memory = (Vec<(Name, Expr)>, Vec<(Name, Type)>);

/// The instance's variables with their initial values, and with their types.
fn memory(
    service: &ast::ServiceSyntax,
    symbols: &Symbols,
    previous: Option<&Vec<Type>>,
    diagnostics: &mut Vec<Diagnostic>,
) -> Memory {
    let names: Vec<&Ident> = service.memory.iter().map(|(name, _)| name).collect();
    check_twice(NameKind::Variable, &names, diagnostics);
    let mut memory = Vec::new();
    let mut types = Vec::new();
    for (index, (name, value)) in service.memory.iter().enumerate() {
        let mut compiler = Compiler::new(symbols, Names::Constant, diagnostics);
        compiler.refuses_selects = Some(Problem::SelectInProgram);
        let value = compiler.any(value);
        let known = previous.and_then(|types| types.get(index)).unwrap_or(&Type::Nothing);
        types.push((name.text.clone(), known.join(&value.kind).flattened()));
        memory.push((name.text.clone(), value.expr));
    }
    (memory, types)
}

impl ServiceCompiler<'_> {
    pub(super) fn report(&mut self, span: crate::language::diagnostics::Span, problem: Problem) {
        self.diagnostics.push(Diagnostic::new(span, problem));
    }

    fn check_size(&mut self) {
        if self.code.full {
            let instructions_max = limits::INSTRUCTIONS;
            self.report(self.service.name.span, Problem::CodeTooLarge { instructions_max });
        }
    }

    fn trigger(&mut self, trigger: &ast::TriggerSyntax) -> Trigger {
        self.variables.enter();
        self.is_in_handler = matches!(trigger.kind, ast::TriggerKindSyntax::Handle { .. });
        self.check_start(trigger);
        let kind = self.trigger_kind(&trigger.kind);
        let entry = self.code.here();
        self.block(&trigger.block);
        self.code.emit(Instruction::Done);
        let line = trigger.span.line;
        Trigger { kind, entry, line }
    }

    /// Reports an `at` whose last firing comes before the service starts.
    fn check_start(&mut self, trigger: &ast::TriggerSyntax) {
        let ast::TriggerKindSyntax::At { at, times, every } = trigger.kind else {
            return;
        };
        let last = at.saturating_add(every.saturating_mul(i64::from(times) - 1));
        if last < self.service.from {
            let (service, from) = (self.service.name.text.clone(), self.service.from);
            self.report(trigger.span, Problem::BeforeStart { service, from });
        }
    }

    fn trigger_kind(&mut self, kind: &ast::TriggerKindSyntax) -> TriggerKind {
        match kind {
            ast::TriggerKindSyntax::At { at, times, every } => TriggerKind::At {
                at: *at,
                times: *times,
                every: *every,
            },
            ast::TriggerKindSyntax::Every(time) => TriggerKind::Every(*time),
            ast::TriggerKindSyntax::Start => TriggerKind::Start,
            ast::TriggerKindSyntax::Stop => TriggerKind::Stop,
            ast::TriggerKindSyntax::Handle { name, parameters } => TriggerKind::Handle {
                name: name.text.clone(),
                parameters: parameters.iter().map(|name| self.local(name, Type::Any)).collect(),
            },
            ast::TriggerKindSyntax::Receive {
                queue,
                group,
                prefetch,
                intake,
                message,
            } => {
                let queue = self.resolved(self.symbols.queue(queue));
                let group = queue.and_then(|queue| self.group(queue, group.as_ref()));
                let prefetches = queue.filter(|_| *prefetch > 1);
                if let Some(problem) = prefetches.and_then(|queue| self.symbols.conflict(queue, "prefetch")) {
                    self.report(message.span, problem);
                }
                let kind = queue.map_or(Type::Any, |queue| Type::Row(self.symbols.received(queue)));
                let message = match intake.batch {
                    Some(_) => {
                        let slot = self.local(message, Type::list(kind));
                        self.variables.batches.push(slot);
                        slot
                    }
                    None => self.local(message, kind),
                };
                TriggerKind::Receive {
                    queue: queue.unwrap_or_default(),
                    prefetch: *prefetch,
                    group,
                    message,
                }
            }
            ast::TriggerKindSyntax::Follow {
                table,
                after,
                at_end,
                change,
            } => self.follow(table, after.as_ref(), *at_end, change),
        }
    }

    /// Consumer group of a receiver; the default is the service's name. None if the queue has no partitions.
    fn group(&mut self, queue: u16, name: Option<&Ident>) -> Option<u16> {
        let schema = self.symbols.queues.get(usize::from(queue))?;
        if let (None, Some(name)) = (schema.rules.partitions, name) {
            let queue = schema.name.clone();
            self.report(name.span, Problem::NoPartitions(queue));
            return None;
        }
        let name = name.map_or(&self.service.name.text, |name| &name.text);
        schema.groups.iter().position(|known| known == name).map(number)
    }

    /// Declares a local variable, which must not shadow memory.
    pub(super) fn local(&mut self, name: &Ident, kind: Type) -> crate::model::expression::Slot {
        if self.variables.is_memory(&name.text) {
            let problem = Problem::Twice {
                thing: NameKind::Variable,
                name: name.text.clone(),
            };
            self.report(name.span, problem);
        }
        self.variables.declare(name, kind)
    }

    /// Reports a name that was not resolved.
    pub(super) fn resolved<T>(&mut self, found: Result<T, Diagnostic>) -> Option<T> {
        found.map_err(|problem| self.diagnostics.push(problem)).ok()
    }

    fn follow(
        &mut self,
        table: &ast::Qualified,
        after: Option<&Expression>,
        at_end: bool,
        change: &Ident,
    ) -> TriggerKind {
        let name = &self.service.name.text;
        let found = self.symbols.table_in_sql(self.databases, table, Some(name));
        let (database, index) = self.resolved(found).unwrap_or_default();
        let mut fields = super::expression::shape_of(self.symbols, database, index);
        fields.push((Name::from("change"), Type::Text));
        fields.push((Name::from("commit"), Type::Int));
        fields.push((Name::from("row"), Type::Int));
        let after = after.and_then(|after| self.after(database, after));
        TriggerKind::Follow {
            database,
            table: index,
            after: after.or(at_end.then_some(FollowStart::End)),
            change: self.local(change, Type::Row(fields.into())),
        }
    }

    /// Position that a follower starts after: a value, or a select on the followed database.
    fn after(&mut self, database: u16, after: &Expression) -> Option<FollowStart> {
        let ExpressionKind::Scalar(select) = &*after.node else {
            let names = Names::Program(&self.variables);
            let mut compiler = Compiler::new(self.symbols, names, self.diagnostics);
            compiler.refuses_selects = Some(Problem::SelectInProgram);
            return Some(FollowStart::Expr(compiler.wanted(after, &Type::Int)));
        };
        let mut compiler = Compiler::new(self.symbols, Names::Constant, self.diagnostics);
        let (select, shape) = compiler.select(database, select)?;
        if let Some((_, kind)) = shape.first().filter(|(_, kind)| !kind.fits(&Type::Int)) {
            let problem = Problem::WrongType {
                wanted: "int",
                found: kind.name(),
            };
            self.report(after.span, problem);
        }
        Some(FollowStart::Select(select.into()))
    }

    /// Compiles an expression of the program.
    pub(super) fn expression(&mut self, expression: &Expression) -> (Expr, Type) {
        let value = self.after_selects(&|compiler| compiler.any(expression));
        (value.expr, value.kind)
    }

    pub(super) fn condition(&mut self, expression: &Expression) -> Expr {
        self.after_selects(&|compiler| typed(compiler.condition(expression), Type::Bool))
            .expr
    }

    pub(super) fn wanted(&mut self, expression: &Expression, wanted: &Type) -> Expr {
        self.after_selects(&|compiler| typed(compiler.wanted(expression, wanted), Type::Any))
            .expr
    }

    /// An expression that must be a received message.
    pub(super) fn message(&mut self, expression: &Expression) -> Expr {
        let (expr, kind) = self.expression(expression);
        if !kind.is_message() {
            let problem = Problem::WrongType {
                wanted: "message",
                found: kind.name(),
            };
            self.report(expression.span, problem);
        }
        expr
    }

    pub(super) fn null() -> Expr {
        typed(Expr::Literal(Value::Null), Type::Nothing).expr
    }
}
