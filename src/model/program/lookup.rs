//! Questions about a compiled program: its parties, processes, steps and relations, by number and by name.

use super::inputs::ServiceInput;
use super::product::Product;
use super::{
    Destination, Exhausted, Instruction, ProcessName, Program, Relation, Request, Service, StepName, TransactionAction,
    TriggerKind,
};
use crate::base::value::Name;
use crate::model::expression::{Expr, TypeDetail};
use crate::model::sql::{Column, TableSchema};
use std::ops::Range;

/// Number of a process (an instance of a service) over all services, in text sequence, from 0.
pub type InstanceId = u16;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Party {
    Database(u16),
    Broker(u16),
    Outside(u16),
    Service(u16),
}

/// A [`StepName`] as numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct StepId {
    pub instance: InstanceId,
    /// Index into the service's step names.
    pub step: u16,
    /// From 1.
    pub visit: u32,
}

/// A column with its place in the program.
#[derive(Clone, Copy)]
pub(crate) struct TableColumn<'p> {
    pub table: Relation,
    pub position: usize,
    pub declared: &'p Column,
}

impl Program {
    /// The columns of a table whose names a service reads as a field, as in `order.status`.
    pub(crate) fn columns_read_as_fields(&self, table: Relation) -> impl Iterator<Item = u16> {
        let names = self
            .table_schema(table)
            .into_iter()
            .flat_map(|schema| schema.names.iter());
        let read = (0..)
            .zip(names)
            .filter(|(_, name)| self.services.iter().any(|service| service.reads_field(name)));
        read.map(|(column, _)| column)
    }

    // --- Processes

    /// Every service, by its number, with its processes.
    pub fn processes(&self) -> impl Iterator<Item = (u16, &Service, Range<InstanceId>)> {
        let mut first = 0;
        (0..).zip(&self.services).map(move |(number, service)| {
            let own = first..first + service.instances;
            first = own.end;
            (number, service, own)
        })
    }

    pub fn instance_count(&self) -> u16 {
        self.services.iter().map(|service| service.instances).sum()
    }

    /// The service of a process, and the process's number within it, from 1.
    pub fn process(&self, instance: InstanceId) -> Option<(u16, &Service, u16)> {
        let (number, service, own) = self.processes().find(|(_, _, own)| own.contains(&instance))?;
        Some((number, service, instance - own.start + 1))
    }

    pub fn service_of(&self, instance: InstanceId) -> Option<&Service> {
        self.process(instance).map(|(_, service, _)| service)
    }

    /// The process of a service's name and its number within it, from 1.
    pub fn instance(&self, service: &str, number: u16) -> Option<InstanceId> {
        let (_, _, own) = self.processes().find(|(_, own, _)| *own.name == *service)?;
        own.clone().nth(usize::from(number.checked_sub(1)?))
    }

    /// `Relay`, or `Relay#2` if the service has several processes.
    pub fn instance_name(&self, instance: InstanceId) -> String {
        match self.process(instance) {
            Some((_, service, instance)) => ProcessName {
                service: service.name.clone(),
                instance,
            }
            .label(service.instances),
            None => format!("#{instance}"),
        }
    }

    // --- Steps

    pub fn step_id(&self, name: &StepName) -> Option<StepId> {
        let instance = self.instance(&name.service, name.instance)?;
        let mut steps = (0..).zip(&self.service_of(instance)?.steps);
        let (step, _) = steps.find(|(_, own)| **own == name.step)?;
        Some(StepId {
            instance,
            step,
            visit: name.visit,
        })
    }

    /// True for a system with more processes than a laptop has lanes for.
    pub(crate) fn has_many_processes(&self) -> bool {
        const FEW: InstanceId = 4;
        self.instance_count() > FEW
    }

    pub fn step_name(&self, id: StepId) -> Option<StepName> {
        let (_, service, instance) = self.process(id.instance)?;
        Some(StepName {
            service: service.name.clone(),
            instance,
            step: service.steps.get(usize::from(id.step))?.clone(),
            visit: id.visit,
        })
    }

    /// The party that a step of that name sends its request to, as far as the text alone says it.
    pub fn party_of_step(&self, name: &StepName) -> Option<Party> {
        let service = self.services.iter().find(|service| service.name == name.service)?;
        let mut requests = service.requests();
        let request = requests.find(|(step, _, _)| service.steps.get(usize::from(*step)) == Some(&name.step));
        self.party_of(request?.2)
    }

    /// The product of a queue's broker.
    pub(crate) fn product_of(&self, queue: u16) -> Option<&'static Product> {
        self.brokers[usize::from(self.queues[usize::from(queue)].broker)].product
    }

    /// The database, broker or outside party of a request, as far as the text alone says it.
    pub fn party_of(&self, request: &Request) -> Option<Party> {
        let of_queue = |queue: u16| Some(Party::Broker(self.queues.get(usize::from(queue))?.broker));
        match request {
            Request::Sql { database, .. } => Some(Party::Database(*database)),
            Request::Publish { destination, .. } => match destination {
                Destination::Queue(queue) => of_queue(*queue),
                Destination::Topic(topic) => Some(Party::Broker(self.topics.get(usize::from(*topic))?.broker)),
            },
            Request::Redrive { from, .. } => of_queue(*from),
            Request::CallOutside { outside, .. } => Some(Party::Outside(*outside)),
            // The queue of a receipt handle is known only in a run; with one broker there is no choice.
            Request::Ack(_) | Request::Nack { .. } | Request::Extend { .. } => {
                (self.brokers.len() == 1).then_some(Party::Broker(0))
            }
            Request::Transaction { broker, .. } => Some(Party::Broker(*broker)),
            Request::CallService { .. } | Request::Confirm(_) | Request::Sleep(_) => None,
        }
    }

    /// True if a service has code that writes to a relation.
    pub(crate) fn is_made_by(&self, relation: Relation, service: &Service) -> bool {
        let mut requests = service.requests();
        requests.any(|(.., request)| self.written_by(request).contains(&relation.source()))
    }

    /// False also if only a handler makes it that nothing calls.
    pub(crate) fn can_make(&self, relation: Relation) -> bool {
        let inputs = (0..)
            .take(self.services.len())
            .flat_map(|service| ServiceInput::all(self, service));
        let mut steps = inputs
            .flat_map(|input| input.blocks)
            .flat_map(|block| block.steps(self));
        steps.any(|(.., request)| self.written_by(request).contains(&relation.source()))
    }

    // --- Parties

    /// Databases, brokers, outside parties and services: their names are unique over all four.
    pub fn parties(&self) -> impl Iterator<Item = (Party, &Name)> {
        let databases = (0..).zip(&self.databases);
        let brokers = (0..).zip(&self.brokers);
        let outsides = (0..).zip(&self.outsides);
        let services = (0..).zip(&self.services);
        let databases = databases.map(|(number, database)| (Party::Database(number), &database.name));
        let brokers = brokers.map(|(number, broker)| (Party::Broker(number), &broker.name));
        let outsides = outsides.map(|(number, outside)| (Party::Outside(number), &outside.record.name));
        let services = services.map(|(number, service)| (Party::Service(number), &service.name));
        databases.chain(brokers).chain(outsides).chain(services)
    }

    pub fn party(&self, name: &str) -> Option<Party> {
        self.parties().find(|(_, own)| ***own == *name).map(|(party, _)| party)
    }

    pub fn party_name(&self, party: Party) -> &Name {
        match party {
            Party::Database(number) => &self.databases[usize::from(number)].name,
            Party::Broker(number) => &self.brokers[usize::from(number)].name,
            Party::Outside(number) => &self.outsides[usize::from(number)].record.name,
            Party::Service(number) => &self.services[usize::from(number)].name,
        }
    }

    // --- Relations

    /// Every trigger with the code of its block, service by service.
    pub(crate) fn blocks(&self) -> impl Iterator<Item = (&TriggerKind, &[Instruction])> {
        self.services.iter().flat_map(Service::blocks)
    }

    /// Every table, queue and outside party.
    pub fn relations(&self) -> impl Iterator<Item = Relation> {
        let databases = (0..).zip(&self.databases);
        let tables = databases.flat_map(|(database, schema)| {
            (0..schema.tables.len() as u16).map(move |table| Relation::Table { database, table })
        });
        let queues = (0..self.queues.len() as u16).map(Relation::Queue);
        let outsides = (0..self.outsides.len() as u16).map(Relation::Outside);
        tables.chain(queues).chain(outsides)
    }

    /// The tables that a request changes, the queues that it publishes to, or the outside party that it calls and the queue of its web hooks.
    pub(crate) fn written_by(&self, request: &Request) -> Vec<Relation> {
        match *request {
            Request::Sql {
                database,
                ref statement,
                ..
            } => {
                let tables = statement.tables_written().into_iter();
                tables.map(|table| Relation::Table { database, table }).collect()
            }
            Request::Publish {
                destination: Destination::Queue(queue),
                ..
            } => vec![Relation::Queue(queue)],
            Request::Publish {
                destination: Destination::Topic(topic),
                ..
            } => {
                let queues = self
                    .topics
                    .get(usize::from(topic))
                    .into_iter()
                    .flat_map(|topic| &topic.queues);
                queues.copied().map(Relation::Queue).collect()
            }
            Request::CallOutside { outside, .. } => {
                let callback = self.outsides.get(usize::from(outside)).and_then(|party| party.callback);
                let hooks = callback.map(|callback| Relation::Queue(callback.queue));
                std::iter::once(Relation::Outside(outside)).chain(hooks).collect()
            }
            _ => Vec::new(),
        }
    }

    /// The outside party whose web hooks arrive in a queue.
    pub(crate) fn sender_of_hooks(&self, queue: u16) -> Option<u16> {
        let mut parties = (0..).zip(&self.outsides);
        let found = parties.find(|(_, party)| party.callback.is_some_and(|callback| callback.queue == queue));
        found.map(|(number, _)| number)
    }

    /// The topics that copy their messages into a queue.
    pub(crate) fn topics_of(&self, queue: u16) -> impl Iterator<Item = &super::Topic> {
        self.topics.iter().filter(move |topic| topic.queues.contains(&queue))
    }

    /// The queues whose exhausted or expired messages move to this one.
    pub fn sources_of_dead_letters(&self, queue: u16) -> impl Iterator<Item = u16> + '_ {
        let queues = (0..).zip(&self.queues);
        queues.filter_map(move |(source, schema)| {
            let expires_to = self.settings.queue(source).expired_to == Some(queue);
            (expires_to || schema.exhausted == Exhausted::Dead(queue)).then_some(source)
        })
    }

    /// The columns of a relation; none for queues, whose fields are in their schema.
    pub fn table_schema(&self, relation: Relation) -> Option<&TableSchema> {
        match relation {
            Relation::Table { database, table } | Relation::Changes { database, table } => self
                .databases
                .get(usize::from(database))?
                .tables
                .get(usize::from(table)),
            Relation::Outside(outside) => Some(&self.outsides.get(usize::from(outside))?.record),
            Relation::Queue(_) | Relation::Dead(_) => None,
        }
    }

    /// The columns of this type in all tables.
    pub(crate) fn table_columns(&self, detail: TypeDetail) -> impl Iterator<Item = TableColumn<'_>> {
        let tables = self
            .relations()
            .filter(|relation| matches!(relation, Relation::Table { .. }));
        let columns = tables.flat_map(|table| {
            let declared = self.table_schema(table).into_iter().flat_map(|schema| &schema.columns);
            declared.enumerate().map(move |(position, declared)| TableColumn {
                table,
                position,
                declared,
            })
        });
        columns.filter(move |column| column.declared.detail == detail)
    }

    /// Without its party: `orders`, `events`, `bank`.
    pub fn short_relation_name(&self, relation: Relation) -> &str {
        match relation {
            Relation::Queue(queue) | Relation::Dead(queue) => {
                self.queues.get(usize::from(queue)).map_or("", |queue| &queue.name)
            }
            _ => self.table_schema(relation).map_or("", |schema| &schema.name),
        }
    }

    /// As a promise writes it: `shop.orders`, `shop.orders.changes`, `rabbit.events`, `rabbit.events.dead`, `bank`.
    pub fn relation_name(&self, relation: Relation) -> String {
        let own = self.short_relation_name(relation);
        let broker = |queue: u16| self.party_name(Party::Broker(self.queues[usize::from(queue)].broker));
        match relation {
            Relation::Table { database, .. } => format!("{}.{own}", self.party_name(Party::Database(database))),
            Relation::Changes { database, .. } => {
                format!("{}.{own}.changes", self.party_name(Party::Database(database)))
            }
            Relation::Queue(queue) => format!("{}.{own}", broker(queue)),
            Relation::Dead(queue) => format!("{}.{own}.dead", broker(queue)),
            Relation::Outside(_) => own.to_owned(),
        }
    }
}

impl Service {
    /// Every trigger with the code of its block.
    pub(crate) fn blocks(&self) -> impl Iterator<Item = (&TriggerKind, &[Instruction])> {
        self.triggers.iter().map(|trigger| {
            let entries = self.triggers.iter().map(|other| other.entry as usize);
            let end = entries.filter(|entry| *entry > trigger.entry as usize).min();
            let code = self.code.get(trigger.entry as usize..end.unwrap_or(self.code.len()));
            (&trigger.kind, code.unwrap_or_default())
        })
    }

    /// Every step of the code: its name's index, its line, its request.
    pub fn requests(&self) -> impl Iterator<Item = (u16, u32, &Request)> {
        self.code.iter().filter_map(|instruction| match instruction {
            Instruction::Step {
                step, line, request, ..
            } => Some((*step, *line, request)),
            _ => None,
        })
    }

    /// The request of a step. Lines that share a step name differ in their line. None for lease renewals.
    pub fn request(&self, step: u16, line: u32) -> Option<&Request> {
        let mut requests = self.requests();
        let found = requests.find(|(own, at, _)| (*own, *at) == (step, line));
        found.map(|(.., request)| request)
    }
}

impl Service {
    /// True for a step of a `keep` block, which runs beside the pass.
    pub fn is_in_keep_block(&self, step: u16, line: u32) -> bool {
        let is_there = |instruction: &Instruction| matches!(instruction, Instruction::Step { step: s, line: l, .. } if (*s, *l) == (step, line));
        self.triggers.iter().any(|trigger| match trigger.kind {
            TriggerKind::Keep { end, .. } => self.code[trigger.entry as usize..end as usize].iter().any(is_there),
            _ => false,
        })
    }
}

impl Instruction {
    /// Every expression of the instruction and its request, SQL statements excepted.
    pub fn exprs(&self) -> Vec<&Expr> {
        match self {
            Instruction::Step { request, .. } => request.exprs(),
            Instruction::Keep { message: expr, .. }
            | Instruction::Set { value: expr, .. }
            | Instruction::Append { value: expr, .. }
            | Instruction::Unless { condition: expr, .. }
            | Instruction::ForStart { list: expr, .. }
            | Instruction::Return { value: expr, .. } => vec![expr],
            Instruction::Jump(_)
            | Instruction::Spawn(_)
            | Instruction::SendBatch { .. }
            | Instruction::ForNext { .. }
            | Instruction::Pause { .. }
            | Instruction::Done
            | Instruction::Fail { .. }
            | Instruction::Exit { .. } => Vec::new(),
        }
    }
}

impl Request {
    fn exprs(&self) -> Vec<&Expr> {
        match self {
            Request::Sql { parameters: exprs, .. }
            | Request::CallOutside { fields: exprs, .. }
            | Request::CallService { arguments: exprs, .. } => exprs.iter().collect(),
            Request::Publish { fields, .. } => fields.iter().map(|(_, expr)| expr).collect(),
            Request::Confirm(expr)
            | Request::Ack(expr)
            | Request::Sleep(expr)
            | Request::Nack { message: expr, .. }
            | Request::Extend { message: expr, .. } => vec![expr],
            Request::Transaction { action, .. } => match action {
                TransactionAction::Prepare(expr)
                | TransactionAction::CommitPrepared(expr)
                | TransactionAction::RollbackPrepared(expr) => vec![expr],
                TransactionAction::Begin | TransactionAction::Commit | TransactionAction::Rollback => Vec::new(),
            },
            Request::Redrive { .. } => Vec::new(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::language::parse;

    const TEXT: &str = "\
scenario s
database shop
  table orders (id int)
broker rabbit
  queue events
outside bank (id int)
service Shop on shop
  at 0s insert into orders (id) values (1)
service Relay x2 on shop
  at 0s
    publish events (id = 'a')
    call bank (id = 1)
";

    fn program() -> std::rc::Rc<Program> {
        parse(TEXT).expect("a scenario").program
    }

    #[test]
    fn a_process_has_one_name_and_is_found_by_it() {
        let program = program();
        let names: Vec<String> = (0..program.instance_count())
            .map(|id| program.instance_name(id))
            .collect();
        assert_eq!(names, ["Shop", "Relay#1", "Relay#2"]);
        assert_eq!(program.instance("Relay", 2), Some(2));
        assert_eq!(program.instance("Relay", 3), None);
        assert_eq!(program.instance("Relay", 0), None);
        assert_eq!(program.instance("Bank", 1), None);
        assert_eq!(
            program.process(2).map(|(service, _, number)| (service, number)),
            Some((1, 2))
        );
        assert!(program.process(3).is_none());
    }

    #[test]
    fn a_step_is_found_by_its_name_and_knows_its_party() {
        let program = program();
        let name: StepName = "Relay#2.publish-events.3".parse().expect("a step");
        let id = program.step_id(&name).expect("the step is there");
        assert_eq!((id.instance, id.visit), (2, 3));
        assert_eq!(program.step_name(id), Some(name.clone()));
        assert_eq!(program.party_of_step(&name), Some(Party::Broker(0)));
        assert_eq!(program.step_id(&"Relay.commit.1".parse().expect("a step")), None);
    }

    #[test]
    fn parties_and_relations_are_found_by_their_names() {
        let program = program();
        for (party, name) in program.parties() {
            assert_eq!(program.party(name), Some(party));
            assert_eq!(program.party_name(party), name);
        }
        let names: Vec<String> = program
            .relations()
            .map(|relation| program.relation_name(relation))
            .collect();
        assert_eq!(names, ["shop.orders", "rabbit.events", "bank"]);
    }
}
