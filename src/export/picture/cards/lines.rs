//! A card and its lines.

use crate::export::picture::wires::WireTarget;
use crate::model::program::{Party, Relation};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    /// Its database, broker or outside party; else its only service.
    pub owner: Party,
    pub lines: Vec<CardLine>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CardLine {
    Service(u16),
    /// One of the inputs of the service above it.
    Input(InputLine),
    /// A table in its database, or a queue in its topic.
    Member(Relation),
    /// A queue or outside party that is a card of its own.
    Store(Relation),
    /// The name of a database without a service.
    Database(String),
    /// The number and the name of a topic.
    Topic(u16, String),
    /// A consumer group: the number of its log, and its name.
    Group(u16, String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InputLine {
    pub service: u16,
    /// Its number among the inputs of its service.
    pub input: usize,
    pub name: String,
    pub queue: Option<u16>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LineId {
    pub card: usize,
    pub line: usize,
}

impl Card {
    pub fn services(&self) -> impl Iterator<Item = u16> + '_ {
        self.lines.iter().filter_map(|line| match line {
            CardLine::Service(service) => Some(*service),
            _ => None,
        })
    }

    pub fn relations(&self) -> impl Iterator<Item = Relation> + '_ {
        self.lines.iter().filter_map(CardLine::relation)
    }
}

impl CardLine {
    pub fn relation(&self) -> Option<Relation> {
        match self {
            CardLine::Member(relation) | CardLine::Store(relation) => Some(*relation),
            _ => None,
        }
    }

    /// The service or relation that it shows.
    pub fn target(&self) -> Option<WireTarget> {
        match self {
            CardLine::Service(service) | CardLine::Input(InputLine { service, .. }) => {
                Some(WireTarget::Service(*service))
            }
            _ => self.relation().map(WireTarget::Relation),
        }
    }
}

/// The line of an input or, if it has none, that of its service.
pub fn of_input(cards: &[Card], service: u16, input: usize) -> Option<LineId> {
    let is_input =
        |line: &CardLine| matches!(line, CardLine::Input(own) if (own.service, own.input) == (service, input));
    find(cards, &is_input).or_else(|| find(cards, &|line| *line == CardLine::Service(service)))
}

pub fn find(cards: &[Card], is_wanted: &dyn Fn(&CardLine) -> bool) -> Option<LineId> {
    cards.iter().enumerate().find_map(|(card, found)| {
        let line = found.lines.iter().position(is_wanted)?;
        Some(LineId { card, line })
    })
}
