//! Lists what a compiled scenario says, one fact for each request, key, check, allowance and promise.
//!
//! It shares no code and no method with the product's own comparison. The conditions of a request are the branches without which it
//! cannot be reached.

use crashpoint::base::value::Value;
use crashpoint::language::{outline, parse};
use crashpoint::model::expression::{Expr, Function};
use crashpoint::model::program::{
    AssignTarget, Destination, Instruction, Program, Relation, Request, Service, TriggerKind,
};
use crashpoint::model::sql::Column;
use std::collections::BTreeSet;

/// The keys of the services, tables, queues and outside parties.
pub fn parts_of(program: &Program) -> Vec<String> {
    let services = program.services.iter().map(key_of_service);
    services
        .chain(program.relations().map(|relation| key(program, relation)))
        .collect()
}

/// The facts of a text that the text without a part lacks, although they do not concern that part.
pub fn lost_facts(before: &str, part: &str, after: &str) -> Vec<String> {
    let [old, new] = [before, after].map(|text| parse(text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}")));
    let mut gone = parts_of(&old.program);
    gone.retain(|key| !parts_of(&new.program).contains(key));
    assert!(gone.iter().any(|key| key == part), "{part} is still there");

    let mut present = facts(after, &new.program, &[]);
    let mut lost = used_parts_among(&gone, part, &old.program);
    for fact in facts(before, &old.program, &gone) {
        match present.iter().position(|other| *other == fact) {
            Some(position) => _ = present.remove(position),
            None => lost.push(fact),
        }
    }
    // The promise of a status goes with the last step that sets it.
    let is_withdrawn =
        |text: &str| before.contains(&format!("= '{text}' where")) && !after.contains(&format!("'{text}'"));
    lost.retain(|fact| !(fact.starts_with("promise") && fact.split('\'').skip(1).step_by(2).any(is_withdrawn)));
    // A promise can keep the table of an outbox whose last request has gone.
    let relays = old
        .program
        .services
        .iter()
        .filter(|service| gone.contains(&key_of_service(service)) && key_of_service(service) != part);
    for table in relays.flat_map(|relay| read_tables(&old.program, relay)) {
        let insert = format!(".insert-{} ", table.rsplit('.').next().expect("a name"));
        lost.retain(|fact| !fact.contains(&insert));
    }
    lost
}

fn key_of_service(service: &Service) -> String {
    format!("service:{}", service.name)
}

fn key(program: &Program, relation: Relation) -> String {
    let kind = match relation {
        Relation::Queue(_) => "queue",
        Relation::Outside(_) => "outside",
        _ => "table",
    };
    format!("{kind}:{}", program.relation_name(relation))
}

/// A further part may go only if no remaining service makes a request to it alone. An outbox goes with the relay that reads it.
fn used_parts_among(gone: &[String], named: &str, program: &Program) -> Vec<String> {
    let others = program
        .services
        .iter()
        .filter(|service| key_of_service(service) != named);
    let (relays, services): (Vec<&Service>, Vec<_>) =
        others.partition(|service| gone.contains(&key_of_service(service)));
    let outboxes = Vec::from_iter(relays.into_iter().flat_map(|relay| read_tables(program, relay)));
    let mut used = Vec::new();
    for (.., request) in services.into_iter().flat_map(Service::requests) {
        let written = written(program, request);
        if written
            .iter()
            .all(|key| gone.contains(key) && key != named && !outboxes.contains(key))
        {
            used.extend(written);
        }
    }
    used
}

fn read_tables(program: &Program, service: &Service) -> Vec<String> {
    let mut tables = Vec::new();
    for trigger in &service.triggers {
        if let TriggerKind::Follow { database, table, .. } = trigger.kind {
            tables.push(Relation::Table { database, table });
        }
    }
    for (.., request) in service.requests() {
        if let Request::Sql {
            database, statement, ..
        } = request
        {
            let (database, used) = (
                *database,
                [statement.tables_read(), statement.tables_written()].concat(),
            );
            tables.extend(used.into_iter().map(|table| Relation::Table { database, table }));
        }
    }
    tables.into_iter().map(|table| key(program, table)).collect()
}

fn written(program: &Program, request: &Request) -> Vec<String> {
    let relations = match request {
        Request::Sql {
            database, statement, ..
        } => Vec::from_iter(statement.tables_written().into_iter().map(|table| Relation::Table {
            database: *database,
            table,
        })),
        Request::Publish { destination, .. } => match *destination {
            Destination::Queue(queue) => vec![Relation::Queue(queue)],
            Destination::Topic(topic) => {
                let queues = program.topics[usize::from(topic)].queues.iter();
                queues.copied().map(Relation::Queue).collect()
            }
        },
        Request::CallOutside { outside, .. } => vec![Relation::Outside(*outside)],
        Request::CallService { service, .. } => return vec![key_of_service(&program.services[usize::from(*service)])],
        _ => Vec::new(),
    };
    relations.into_iter().map(|relation| key(program, relation)).collect()
}

fn facts(text: &str, program: &Program, gone: &[String]) -> Vec<String> {
    let mut facts = declarations(program, gone);
    for service in &program.services {
        if !gone.contains(&key_of_service(service)) {
            facts.extend(Code { program, service, gone }.requests());
        }
    }
    facts.extend(promises_and_allowances(text, gone));
    facts
}

fn declarations(program: &Program, gone: &[String]) -> Vec<String> {
    let stays = |relation: &Relation| !gone.contains(&key(program, *relation));
    let mut facts = Vec::new();
    for relation in program.relations().filter(stays) {
        let mut add = |fact: String| facts.push(format!("{} has {fact}", key(program, relation)));
        if let Relation::Queue(queue) = relation {
            add(format!("{:?}", program.queues[usize::from(queue)].rules));
            let topics = program.topics.iter().filter(|topic| topic.queues.contains(&queue));
            topics.for_each(|topic| add(format!("the topic {}", topic.name)));
        }
        let Some(schema) = program.table_schema(relation) else {
            continue;
        };
        for column in &schema.columns {
            add(format!(
                "{:?}",
                Column {
                    line: 0,
                    ..column.clone()
                }
            ));
        }
        schema.uniques.iter().for_each(|unique| add(format!("{unique:?}")));
        schema.checks.iter().for_each(|check| add(format!("{check:?}")));
        for key in &schema.foreign_keys {
            let table = key.parent.table;
            if matches!(relation, Relation::Table { database, .. } if stays(&Relation::Table { database, table })) {
                add(format!("the foreign key {}", key.name));
            }
        }
    }
    facts
}

/// Allowances are private in a program, so these come from the text. A limit on a queue may go with its consumer.
fn promises_and_allowances(text: &str, gone: &[String]) -> Vec<String> {
    let is_gone = |word: &str| {
        let mut names = gone.iter().filter_map(|key| key.rsplit([':', '.']).next());
        names.any(|name| word.eq_ignore_ascii_case(name.rsplit('-').next().unwrap_or(name)))
    };
    let mut facts = Vec::new();
    for block in outline::blocks(text) {
        if let Some(places) = block.text.strip_prefix("allow differences in") {
            facts.extend(places.split(',').map(|place| format!("allow {}", place.trim())));
        } else if block.text.starts_with("promise") && block.text.contains(" for each ") {
            facts.push(block.text);
        }
    }
    facts.retain(|fact| {
        !fact
            .split(|sign: char| !sign.is_alphanumeric() && sign != '_')
            .any(is_gone)
    });
    facts
}

struct Code<'p> {
    program: &'p Program,
    service: &'p Service,
    gone: &'p [String],
}

/// A way from one instruction to another, with its condition if it has one.
struct Edge {
    from: u32,
    to: u32,
    condition: Option<String>,
}

impl Code<'_> {
    fn requests(&self) -> Vec<String> {
        let edges = self.edges();
        let reached = self.reached(&edges, None);
        let conditional = edges.iter().filter(|edge| edge.condition.is_some());
        let mut detours = Vec::from_iter(conditional.map(|edge| (&edge.condition, edge.to)));
        detours.sort();
        detours.dedup();
        let detours = Vec::from_iter(detours.into_iter().map(|way| (way.0, self.reached(&edges, Some(way)))));

        let mut facts = Vec::new();
        for (pc, instruction) in (0..).zip(&self.service.code) {
            let Instruction::Step {
                step, request, into, ..
            } = instruction
            else {
                continue;
            };
            // The select of a condition goes with it, and so does the `rollback` or `nack` after an error of a removed step.
            let is_of_condition = matches!(into, Some(AssignTarget::Local(slot)) if self.local(*slot).is_empty());
            let is_idle = !reached.contains(&pc) && written(self.program, request).is_empty();
            if self.is_gone(instruction) || is_of_condition || is_idle {
                continue;
            }
            let needed = detours
                .iter()
                .filter(|(_, without)| reached.contains(&pc) && !without.contains(&pc));
            let conditions = Vec::from_iter(needed.filter_map(|(condition, _)| condition.as_deref()));
            let handlers = self.service.handlers.iter().filter(|on| (on.from..on.to).contains(&pc));
            facts.push(format!(
                "{}.{} with {} under {conditions:?}, handles {:?}",
                self.service.name,
                self.service.steps[usize::from(*step)],
                self.named(&instruction.exprs()),
                Vec::from_iter(handlers.map(|on| &on.classes)),
            ));
        }
        facts
    }

    fn is_gone(&self, instruction: &Instruction) -> bool {
        let Instruction::Step { request, .. } = instruction else {
            return false;
        };
        let written = written(self.program, request);
        !written.is_empty() && written.iter().all(|key| self.gone.contains(key))
    }

    fn edges(&self) -> Vec<Edge> {
        let mut edges = Vec::new();
        for (from, instruction) in (0..).zip(&self.service.code) {
            let mut add = |to, condition| edges.push(Edge { from, to, condition });
            match instruction {
                Instruction::Unless {
                    condition, otherwise, ..
                } => {
                    let (condition, holds) = self.plain(condition);
                    let is_loop = self.service.code[*otherwise as usize - 1] == Instruction::Jump(from);
                    add(from + 1, Some(format!("{condition} is {holds}")));
                    add(*otherwise, (!is_loop).then(|| format!("{condition} is {}", !holds)));
                }
                Instruction::ForNext { item, end, .. } => {
                    add(from + 1, Some(format!("for {}", self.local(*item))));
                    add(*end, None);
                }
                Instruction::Jump(to) => add(*to, None),
                Instruction::Done
                | Instruction::Fail { .. }
                | Instruction::Return { .. }
                | Instruction::Exit { .. } => {}
                _ => add(from + 1, None),
            }
            if matches!(instruction, Instruction::Step { .. }) && !self.is_gone(instruction) {
                let handlers = self
                    .service
                    .handlers
                    .iter()
                    .filter(|on| (on.from..on.to).contains(&from));
                handlers.for_each(|on| add(on.pc, Some(format!("on {:?}", on.classes))));
            }
        }
        edges
    }

    /// The instructions that can run if one condition never leads to this place.
    fn reached(&self, edges: &[Edge], without: Option<(&Option<String>, u32)>) -> BTreeSet<u32> {
        let mut open = Vec::from_iter(self.service.triggers.iter().map(|trigger| trigger.entry));
        let mut reached = BTreeSet::new();
        while let Some(pc) = open.pop() {
            if reached.insert(pc) {
                let ways = edges.iter().filter(|edge| edge.from == pc);
                let usable = ways.filter(|edge| Some((&edge.condition, edge.to)) != without);
                open.extend(usable.map(|edge| edge.to));
            }
        }
        reached
    }

    /// `not coalesce(x, false)` says that `x` is not true.
    fn plain(&self, condition: &Expr) -> (String, bool) {
        if let Expr::Not(inner) = condition
            && let Expr::Call(Function::Coalesce, values) = &**inner
            && values[1..] == [Expr::Literal(Value::Bool(false))]
        {
            return (self.named(&[&values[0]]), false);
        }
        (self.named(&[condition]), true)
    }

    /// The numbers of variables change with a removal, and their names do not.
    fn named(&self, exprs: &[&Expr]) -> String {
        let rename = |text: String, slot| text.replace(&format!("Local({slot})"), self.local(slot));
        (0..self.service.locals).fold(format!("{exprs:?}"), rename)
    }

    fn local(&self, slot: u16) -> &str {
        &self.service.local_names[usize::from(slot)]
    }
}
