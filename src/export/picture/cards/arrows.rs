//! The arrows between the lines of cards. Each points the way that the work takes.

use super::lines::{Card, CardLine, LineId, find};
use crate::export::picture::wires::{Wire, WireTarget};
use crate::model::program::{Destination, Program, Relation, Request, Service, TriggerKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowKind {
    /// From a service to the place of its request.
    Request,
    /// From a queue or table to the service that gets its work there.
    Delivery,
    /// From a topic to a queue that stands in another topic.
    Copy,
    DeadLetter,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrow {
    pub kind: ArrowKind,
    pub from: LineId,
    pub to: LineId,
    /// The indices of the wires that it stands for. The arrow into a topic has one for each queue.
    pub wires: Vec<usize>,
}

pub fn all(program: &Program, wires: &[Wire], cards: &[Card]) -> Vec<Arrow> {
    let mut finder = ArrowFinder {
        program,
        wires,
        cards,
        arrows: Vec::new(),
    };
    for (number, service) in (0..).zip(&program.services) {
        finder.add_publishes_to_topics(number, service);
    }
    for (index, wire) in wires.iter().enumerate() {
        if wire.is_inward {
            finder.add_deliveries(index, wire);
        }
        if wire.is_outward {
            finder.add_request(index, wire);
        }
    }
    finder.add_ways_within_brokers();
    finder.arrows
}

struct ArrowFinder<'a> {
    program: &'a Program,
    wires: &'a [Wire],
    cards: &'a [Card],
    arrows: Vec<Arrow>,
}

impl ArrowFinder<'_> {
    fn add(&mut self, kind: ArrowKind, ends: (Option<LineId>, Option<LineId>), wires: Vec<usize>) {
        let (Some(from), Some(to)) = ends else { return };
        let is_known = self.arrows.iter().any(|arrow| (arrow.from, arrow.to) == (from, to));
        if from.card != to.card && !is_known {
            self.arrows.push(Arrow { kind, from, to, wires });
        }
    }

    fn line_of(&self, target: WireTarget) -> Option<LineId> {
        find(self.cards, &|line| line.target() == Some(target))
    }

    fn line_of_queue(&self, queue: u16) -> Option<LineId> {
        self.line_of(WireTarget::Relation(Relation::Queue(queue)))
    }

    fn line_of_topic(&self, topic: u16) -> Option<LineId> {
        find(
            self.cards,
            &|line| matches!(line, CardLine::Topic(number, _) if *number == topic),
        )
    }

    fn add_publishes_to_topics(&mut self, number: u16, service: &Service) {
        for (_, _, request) in service.requests() {
            let Some(Destination::Topic(topic)) = destination(request) else {
                continue;
            };
            let queues = &self.program.topics[usize::from(topic)].queues;
            let is_of_topic = |index: &usize| match self.wires[*index].target {
                WireTarget::Relation(Relation::Queue(queue)) => {
                    self.wires[*index].service == number && queues.contains(&queue)
                }
                _ => false,
            };
            let wires = (0..self.wires.len()).filter(is_of_topic).collect();
            let ends = (self.line_of(WireTarget::Service(number)), self.line_of_topic(topic));
            self.add(ArrowKind::Request, ends, wires);
        }
    }

    /// A wire to a queue needs no arrow of its own if the service reaches the queue only through a topic.
    fn add_request(&mut self, index: usize, wire: &Wire) {
        if let WireTarget::Relation(Relation::Queue(queue)) = wire.target {
            let mut requests = self.program.services[usize::from(wire.service)].requests();
            if !requests.any(|(_, _, request)| destination(request) == Some(Destination::Queue(queue))) {
                return;
            }
        }
        let service = self.line_of(WireTarget::Service(wire.service));
        self.add(ArrowKind::Request, (service, self.line_of(wire.target)), vec![index]);
    }

    fn add_deliveries(&mut self, index: usize, wire: &Wire) {
        let service = self.line_of(WireTarget::Service(wire.service));
        let mut sources = self.lines_of_groups(wire);
        if sources.is_empty() {
            sources.extend(self.line_of(wire.target));
        }
        for source in sources {
            self.add(ArrowKind::Delivery, (Some(source), service), vec![index]);
        }
    }

    /// The lines of the consumer groups in which a service reads a log.
    fn lines_of_groups(&self, wire: &Wire) -> Vec<LineId> {
        let mut lines = Vec::new();
        for trigger in &self.program.services[usize::from(wire.service)].triggers {
            if let TriggerKind::Receive { queue, group, .. } = trigger.kind
                && let Some(group) = group
                && wire.target == WireTarget::Relation(Relation::Queue(queue))
            {
                let name = &self.program.queues[usize::from(queue)].groups[usize::from(group)];
                let wanted = CardLine::Group(queue, name.to_string());
                lines.extend(find(self.cards, &|line| *line == wanted));
            }
        }
        lines
    }

    fn add_ways_within_brokers(&mut self) {
        let program = self.program;
        for (number, topic) in (0..).zip(&program.topics) {
            for queue in &topic.queues {
                let ends = (self.line_of_topic(number), self.line_of_queue(*queue));
                self.add(ArrowKind::Copy, ends, Vec::new());
            }
        }
        for queue in 0..program.queues.len() as u16 {
            for source in program.sources_of_dead_letters(queue) {
                let ends = (self.line_of_queue(source), self.line_of_queue(queue));
                self.add(ArrowKind::DeadLetter, ends, Vec::new());
            }
        }
    }
}

fn destination(request: &Request) -> Option<Destination> {
    match *request {
        Request::Publish { destination, .. } => Some(destination),
        Request::Redrive { to, .. } => Some(Destination::Queue(to)),
        _ => None,
    }
}
