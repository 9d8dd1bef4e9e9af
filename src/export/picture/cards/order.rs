//! The order of the flow, as the run without faults has it: the column of each card, and the numbers of the messages.

use super::arrows::{Arrow, ArrowKind};
use super::lines::Card;
use crate::base::fact::EventId;
use crate::base::limits::UNDISTURBED_EVENTS;
use crate::base::sorting::SharedSort;
use crate::engine::simulation::end_of;
use crate::export::picture::wires;
use crate::model::program::{Party, Program};
use std::cell::OnceCell;
use std::rc::Rc;

pub(super) struct FlowOrder<'a> {
    program: &'a Rc<Program>,
    cards: &'a [Card],
    arrows: &'a [Arrow],
    /// For each card, the event of its first message or call. A flow without a choice needs no run.
    firsts: OnceCell<Vec<Option<EventId>>>,
}

impl<'a> FlowOrder<'a> {
    pub fn new(program: &'a Rc<Program>, cards: &'a [Card], arrows: &'a [Arrow]) -> FlowOrder<'a> {
        FlowOrder {
            program,
            cards,
            arrows,
            firsts: OnceCell::new(),
        }
    }

    fn first_message(&self, card: usize) -> Option<EventId> {
        let firsts = self.firsts.get_or_init(|| {
            let (end, _) = end_of(self.program, &[], UNDISTURBED_EVENTS);
            let first = |card: &Card| {
                let relations = card.relations().filter(|_| has_messages(card));
                relations
                    .filter_map(|relation| Some(end.facts(relation).get(0)?.stamp.event))
                    .min()
            };
            self.cards.iter().map(first).collect()
        });
        firsts[card]
    }

    /// For each card its number, from 1. A queue that gets no message has none.
    pub fn numbers(&self) -> Vec<Option<usize>> {
        let mut used = Vec::from_iter((0..self.cards.len()).filter(|card| self.first_message(*card).is_some()));
        // A web hook is sent in the event of its call.
        used.sort_shared_by_key(|card| {
            (
                self.first_message(*card),
                !matches!(self.cards[*card].owner, Party::Outside(_)),
            )
        });
        (0..self.cards.len())
            .map(|card| Some(used.iter().position(|other| *other == card)? + 1))
            .collect()
    }

    /// The column of each card: one behind the card that first gives it work. A card without an arrow stands in the last one.
    pub fn columns(&self) -> Vec<usize> {
        let mut columns = vec![None; self.cards.len()];
        let is_start = |card: &usize| {
            self.cards[*card]
                .services()
                .any(|service| wires::is_start(&self.program.services[usize::from(service)]))
        };
        let cards = || 0..self.cards.len();
        let is_wired = |card: &usize| {
            self.feeders(*card).chain(self.fed(*card)).next().is_some() || self.cards[*card].services().next().is_some()
        };
        let unfed = cards().filter(|card| self.feeders(*card).next().is_none());

        cards().filter(is_start).for_each(|card| columns[card] = Some(0));
        self.spread(&mut columns);
        for root in unfed.chain(cards()).filter(is_wired) {
            if columns[root].is_none() {
                // It stands right before the cards that it feeds, not at the far left.
                let first_fed = self.fed(root).filter_map(|fed| columns[fed]).min();
                columns[root] = Some(first_fed.map_or(0, |column: usize| column.saturating_sub(1)));
                self.spread(&mut columns);
            }
        }
        cards().for_each(|card| self.move_behind_all_feeders(card, &mut columns));

        let last = columns.iter().flatten().copied().max().unwrap_or(0);
        columns.into_iter().map(|column| column.unwrap_or(last)).collect()
    }

    /// Places each card that a placed one feeds, the earliest first.
    fn spread(&self, columns: &mut [Option<usize>]) {
        let has_choice = (0..self.cards.len()).any(|card| {
            self.feeders(card)
                .any(|feeder| Some(feeder) != self.feeders(card).next())
        });
        loop {
            let open = self
                .arrows
                .iter()
                .filter(|arrow| columns[arrow.from.card].is_some() && columns[arrow.to.card].is_none());
            let Some(next) =
                open.min_by_key(|arrow| (has_choice.then(|| self.first_use(arrow)), columns[arrow.from.card]))
            else {
                return;
            };
            columns[next.to.card] = columns[next.from.card].map(|column| column + 1);
        }
    }

    /// A call of a service, or a request to a table, counts as made at once.
    fn first_use(&self, arrow: &Arrow) -> EventId {
        let card = if arrow.kind == ArrowKind::Delivery {
            arrow.from.card
        } else {
            arrow.to.card
        };
        match has_messages(&self.cards[card]) {
            true => self.first_message(card).unwrap_or(EventId::MAX),
            false => 0,
        }
    }

    /// A queue or outside party that gives no later card its work can follow its last sender. No arrow then goes back to it.
    fn move_behind_all_feeders(&self, card: usize, columns: &mut [Option<usize>]) {
        if has_messages(&self.cards[card]) && self.fed(card).all(|fed| columns[fed] < columns[card]) {
            let last_feeder = self.feeders(card).filter_map(|feeder| columns[feeder]).max();
            columns[card] = columns[card].max(last_feeder.map(|column| column + 1));
        }
    }

    fn feeders(&self, card: usize) -> impl Iterator<Item = usize> {
        self.arrows
            .iter()
            .filter(move |arrow| arrow.to.card == card)
            .map(|arrow| arrow.from.card)
    }

    fn fed(&self, card: usize) -> impl Iterator<Item = usize> {
        self.arrows
            .iter()
            .filter(move |arrow| arrow.from.card == card)
            .map(|arrow| arrow.to.card)
    }
}

fn has_messages(card: &Card) -> bool {
    matches!(card.owner, Party::Broker(_) | Party::Outside(_))
}
