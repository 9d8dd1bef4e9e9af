//! A program as a flow of cards: its boxes by who owns what, and the arrows between their lines.
//!
//! A *card* is a box with a line for each of its parts. There are four kinds:
//!
//! | card | lines |
//! |---|---|
//! | a database, or a service without one | the services that take work, each with its inputs if it has several, the tables, then the workers |
//! | a topic | its name, then its queues |
//! | any other queue | the queue, then its consumer groups if it has several |
//! | an outside party | the party |
//!
//! No arrow runs inside a card. An outbox, inbox or relay is only a new line, so a repair keeps the order of the cards.
//!
//! A card stands one column behind the card that first gives it work. An *answer* is a message for a service that does not stand behind
//! its queue. It has no wire: the queue says "↩ Shop", and the service has a line for that input. In a flow with answers, each queue, topic
//! and outside party has a number, that of its first message in the run without faults. The line of an input repeats it.

mod arrows;
mod lines;
mod order;

use super::wires::{Wire, WireTarget};
use crate::base::sorting::SharedSort;
use crate::model::program::design::Design;
use crate::model::program::inputs::ServiceInput;
use crate::model::program::{Party, Program, Relation};
use order::FlowOrder;

pub(super) use arrows::{Arrow, ArrowKind};
pub(super) use lines::{Card, CardLine, InputLine, LineId, find, of_input};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CardFlow {
    /// Those of services first, each kind as declared.
    pub cards: Vec<Card>,
    pub arrows: Vec<Arrow>,
    /// The indices of the cards of each column, from the top.
    pub columns: Vec<Vec<usize>>,
    column_of_card: Vec<usize>,
    /// For each card. Empty in a flow without answers.
    numbers: Vec<Option<usize>>,
}

impl CardFlow {
    pub fn of(design: &Design<'_>, wires: &[Wire]) -> CardFlow {
        let program = &design.scenario.program;
        let mut cards = service_cards(design);
        add_lone_databases(program, &mut cards);
        for outside in 0..program.outsides.len() as u16 {
            cards.push(Card {
                owner: Party::Outside(outside),
                lines: vec![CardLine::Store(Relation::Outside(outside))],
            });
        }
        add_queues(program, &mut cards);

        let between_services = arrows::all(design, wires, &cards);
        let order = FlowOrder::new(program, &cards, &between_services);
        let places = order.columns();
        let is_answer = |arrow: &Arrow| {
            let is_message =
                arrow.kind == ArrowKind::Delivery && matches!(cards[arrow.from.card].owner, Party::Broker(_));
            is_message && places[arrow.to.card] <= places[arrow.from.card]
        };
        let answered = Vec::from_iter(
            between_services
                .iter()
                .filter(|arrow| is_answer(arrow))
                .map(|arrow| arrow.to),
        );
        let numbers = if answered.is_empty() {
            Vec::new()
        } else {
            order.numbers()
        };

        let with_inputs =
            Vec::from_iter((0..cards.len()).map(|card| with_input_lines(program, &cards, card, &answered)));
        let mut arrows = arrows::all(design, wires, &with_inputs);
        for arrow in arrows.iter_mut().filter(|arrow| is_answer(arrow)) {
            arrow.kind = ArrowKind::Answer;
        }
        let columns = columns(&places, &with_inputs, &arrows, &numbers);
        let mut column_of_card = vec![0; cards.len()];
        for (number, column) in columns.iter().enumerate() {
            column.iter().for_each(|card| column_of_card[*card] = number);
        }
        CardFlow {
            cards: with_inputs,
            arrows,
            columns,
            column_of_card,
            numbers,
        }
    }

    pub fn has_answers(&self) -> bool {
        !self.numbers.is_empty()
    }

    pub fn number_of(&self, card: usize) -> Option<usize> {
        *self.numbers.get(card)?
    }

    /// The number of the card that has this queue.
    pub fn number_of_queue(&self, queue: u16) -> Option<usize> {
        self.number_of(find(&self.cards, &|line| line.relation() == Some(Relation::Queue(queue)))?.card)
    }

    /// The services that get the messages of a line as answers.
    pub fn answered_by(&self, line: LineId) -> impl Iterator<Item = u16> {
        let answers = self
            .arrows
            .iter()
            .filter(move |arrow| arrow.kind == ArrowKind::Answer && arrow.from == line);
        answers.filter_map(|arrow| match self.line(arrow.to).target()? {
            WireTarget::Service(service) => Some(service),
            WireTarget::Relation(_) => None,
        })
    }

    pub fn line(&self, id: LineId) -> &CardLine {
        &self.cards[id.card].lines[id.line]
    }

    pub fn column_of(&self, card: usize) -> usize {
        self.column_of_card[card]
    }
}

/// A service stands in the card of its first database. A worker stands below the tables.
fn service_cards(design: &Design<'_>) -> Vec<Card> {
    let program = &design.scenario.program;
    let owner_of = |service: u16| match program.services[usize::from(service)].databases.first() {
        Some(database) => Party::Database(*database),
        None => Party::Service(service),
    };
    let services = 0..program.services.len() as u16;
    let mut cards: Vec<Card> = Vec::new();
    for owner in services.clone().map(owner_of) {
        if cards.iter().any(|card| card.owner == owner) {
            continue;
        }
        let (mut lines, mut workers) = (Vec::new(), Vec::new());
        for service in services.clone().filter(|service| owner_of(*service) == owner) {
            match design.is_worker(service) {
                true => workers.push(CardLine::Service(service)),
                false => lines.push(CardLine::Service(service)),
            }
        }
        if let Party::Database(database) = owner {
            lines.extend(tables(program, database));
        }
        lines.append(&mut workers);
        cards.push(Card { owner, lines });
    }
    cards
}

/// `answered` has the lines of the services that get an answer. They have a line even for their only input.
fn with_input_lines(program: &Program, cards: &[Card], card: usize, answered: &[LineId]) -> Card {
    let mut lines = Vec::new();
    for (number, line) in cards[card].lines.iter().enumerate() {
        lines.push(line.clone());
        let CardLine::Service(service) = *line else { continue };
        let inputs = ServiceInput::all(program, service);
        if inputs.len() > 1 || answered.contains(&LineId { card, line: number }) {
            lines.extend(inputs.iter().enumerate().map(|(input, found)| {
                CardLine::Input(InputLine {
                    service,
                    input,
                    name: found.name(program),
                    queue: found.queue(program),
                })
            }));
        }
    }
    Card {
        owner: cards[card].owner,
        lines,
    }
}

fn tables(program: &Program, database: u16) -> impl Iterator<Item = CardLine> {
    let count = program.databases[usize::from(database)].tables.len() as u16;
    (0..count).map(move |table| CardLine::Member(Relation::Table { database, table }))
}

/// A database without a service has its name where the service would stand.
fn add_lone_databases(program: &Program, cards: &mut Vec<Card>) {
    for database in 0..program.databases.len() as u16 {
        let owner = Party::Database(database);
        if cards.iter().all(|card| card.owner != owner) {
            let mut lines = vec![CardLine::Database(program.party_name(owner).to_string())];
            lines.extend(tables(program, database));
            cards.push(Card { owner, lines });
        }
    }
}

/// A queue of several topics stands in the first.
fn add_queues(program: &Program, cards: &mut Vec<Card>) {
    let first_topic = |queue: &u16| program.topics.iter().position(|topic| topic.queues.contains(queue));
    let topic_card = |number: usize| {
        let topic = &program.topics[number];
        let queues = topic.queues.iter().filter(|queue| first_topic(queue) == Some(number));
        let mut lines = vec![CardLine::Topic(number as u16, topic.name.to_string())];
        lines.extend(queues.map(|queue| CardLine::Member(Relation::Queue(*queue))));
        Card {
            owner: Party::Broker(topic.broker),
            lines,
        }
    };

    // A topic takes the place of its first queue, so a queue that becomes a topic stays where it was.
    let mut placed_topics = Vec::new();
    for (queue, schema) in (0..).zip(&program.queues) {
        match first_topic(&queue) {
            Some(topic) if placed_topics.contains(&topic) => {}
            Some(topic) => {
                placed_topics.push(topic);
                cards.push(topic_card(topic));
            }
            None => {
                let mut lines = vec![CardLine::Store(Relation::Queue(queue))];
                if schema.groups.len() > 1 {
                    lines.extend(
                        schema
                            .groups
                            .iter()
                            .map(|name| CardLine::Group(queue, name.to_string())),
                    );
                }
                let owner = Party::Broker(schema.broker);
                cards.push(Card { owner, lines });
            }
        }
    }
    let others = (0..program.topics.len()).filter(|topic| !placed_topics.contains(topic));
    cards.extend(others.map(topic_card));
}

/// `of_card` has the column of each card. Cards with the same feeder stand in the order of their numbers.
fn columns(of_card: &[usize], cards: &[Card], arrows: &[Arrow], numbers: &[Option<usize>]) -> Vec<Vec<usize>> {
    let mut columns: Vec<Vec<usize>> = Vec::new();
    for number in 0..=of_card.iter().copied().max().unwrap_or(0) {
        let mut column = Vec::from_iter((0..cards.len()).filter(|card| of_card[*card] == number));
        let before = columns.last().map_or(&[][..], Vec::as_slice);
        column.sort_shared_by_key(|card| {
            (
                feeder_place(*card, before, cards, arrows),
                numbers.get(*card).map(|number| number.unwrap_or(usize::MAX)),
            )
        });
        if !column.is_empty() {
            columns.push(column);
        }
    }
    columns
}

/// Cards stand in the order of their feeders in the column before. The line counts only in a topic or log: in a card of services, a
/// repair moves a request to another line.
fn feeder_place(card: usize, column_before: &[usize], cards: &[Card], arrows: &[Arrow]) -> (usize, usize) {
    let place = |arrow: &Arrow| {
        let feeder = column_before.iter().position(|feeder| *feeder == arrow.from.card)?;
        let is_of_broker = matches!(cards[arrow.from.card].owner, Party::Broker(_));
        Some((feeder, if is_of_broker { arrow.from.line } else { 0 }))
    };
    let incoming = arrows.iter().filter(|arrow| arrow.to.card == card);
    incoming.filter_map(place).min().unwrap_or((usize::MAX, 0))
}
