//! The size of a card, and the places of its lines.

use crate::export::picture::cards::{Card, CardLine, InputLine, LineId, find};
use crate::export::picture::layout::{Frame, PlacedNode};
use crate::export::picture::room::{LINE_PADDING, RelationRoom, Room};
use crate::export::picture::wiring::Wiring;
use crate::export::text_width::{bold, plain};
use crate::model::program::{Party, Relation};
use std::collections::BTreeMap;

/// Heights of the line of a service, of the head of a card, of a table or row, and of a note.
pub const SERVICE: i32 = 24;
pub const HEAD: i32 = 21;
pub const ROW: i32 = 19;
pub const NOTE: i32 = 15;
/// Between the edge of a card and its lines.
pub const INSET: i32 = 3;
/// Before the name in a line, and behind it.
pub const INDENT: i32 = 6;
/// Width of the icon in a head, with the space around it.
pub const ICON: i32 = 22;
/// Behind the name of an input, for its "+".
const BEHIND_INPUT: i32 = 14;
/// Between the last input of a service and a table.
const BELOW_INPUTS: i32 = 2;
/// Beside the texts of a row.
pub const TEXT_INSET: i32 = 4;
/// Between two services, so that the tag of one leaves the name of the other free.
const SERVICES_APART: i32 = 5;
/// The part of a tag's width that is not its word: its padding, and the room of the "+" beside it.
const AROUND_TAG: i32 = 20;
/// The width that a card gains at most for the state of its rows: enough for "sent", and not for a document.
const GROWTH_MAX: i32 = 72;
/// A card with more tables folds the unused ones.
const TABLES_MAX: usize = 6;

#[derive(Clone, Copy, Default)]
pub struct CardSize {
    pub least_width: i32,
    /// With the state of its rows, and the product of its broker.
    pub ample_width: i32,
    pub height: i32,
}

#[derive(Clone)]
pub struct CardSizes<'a> {
    wiring: &'a Wiring,
    pub room: &'a Room,
    /// The rows and notes that are drawn. A folded table has no row.
    pub rooms: BTreeMap<Relation, RelationRoom>,
}

impl<'a> CardSizes<'a> {
    /// Each table, each queue of a topic and each queue that ends empty is one line.
    pub fn smallest(wiring: &'a Wiring, room: &'a Room) -> CardSizes<'a> {
        let mut rooms = room.relations.clone();
        for card in &wiring.flow.cards {
            let folded = folded_tables(card, room);
            for line in &card.lines {
                let Some(relation) = line.relation() else { continue };
                let drawn = rooms.entry(relation).or_default();
                drawn.rows = usize::from(!folded.contains(&relation));
                drawn.is_one_line = matches!(line, CardLine::Member(_)) || drawn.ends_empty && drawn.breaches == 0;
                // A wrong total is told in a note.
                drawn.notes = usize::from(drawn.has_wrong_total);
            }
        }
        CardSizes { wiring, room, rooms }
    }

    pub fn with_all_rows(&self) -> CardSizes<'a> {
        let mut whole = self.clone();
        for (relation, drawn) in &mut whole.rooms {
            let wanted = self.room.relations[relation];
            let rows = wanted.filled_rows.max(wanted.harmed_rows());
            if drawn.rows > 0 && rows > 0 {
                *drawn = RelationRoom { rows, ..wanted };
            }
        }
        whole
    }

    /// Adds a row below the name of a relation, if it has one more and the result is accepted. Returns true if so.
    pub fn add_row(&mut self, relation: Relation, is_accepted: &dyn Fn(&CardSizes<'_>) -> bool) -> bool {
        let before = self.rooms[&relation];
        let grown = RelationRoom {
            rows: before.rows + usize::from(!before.is_one_line),
            is_one_line: false,
            ..before
        };
        self.rooms.insert(relation, grown);
        let is_added = before.rows > 0 && grown.rows <= self.room.relations[&relation].rows && is_accepted(self);
        if !is_added {
            self.rooms.insert(relation, before);
        }
        is_added
    }

    pub fn of_card(&self, index: usize) -> CardSize {
        let card = &self.wiring.flow.cards[index];
        let mut size = CardSize::default();
        for number in 0..card.lines.len() {
            let line = self.of_line(LineId {
                card: index,
                line: number,
            });
            size.least_width = size.least_width.max(line.least_width);
            size.ample_width = size.ample_width.max(line.ample_width);
            size.height += space_above(card, number) + line.height;
        }
        CardSize {
            least_width: size.least_width + 2 * INSET,
            ample_width: size.ample_width.min(size.least_width + GROWTH_MAX) + 2 * INSET,
            height: size.height + 2 * INSET + if self.has_fold(card) { ROW } else { 0 },
        }
    }

    /// Returns a card at the origin. Its folded tables share one line, behind the other tables.
    pub fn card(&self, index: usize, width: i32) -> PlacedNode {
        let card = &self.wiring.flow.cards[index];
        let last_table = card.lines.iter().rposition(|line| line.relation().is_some());
        let (mut parts, mut fold, mut y) = (Vec::new(), Frame::default(), INSET);
        for number in 0..card.lines.len() {
            let height = self
                .of_line(LineId {
                    card: index,
                    line: number,
                })
                .height;
            y += space_above(card, number);
            parts.push(Frame::new(INSET, y, width - 2 * INSET, height));
            y += height;
            if Some(number) == last_table && self.has_fold(card) {
                fold = Frame::new(INSET, y, width - 2 * INSET, ROW);
                y += ROW;
            }
        }
        for part in parts.iter_mut().filter(|part| part.height == 0) {
            *part = fold;
        }
        PlacedNode {
            frame: Frame::new(0, 0, width, y + INSET),
            parts,
        }
    }

    fn has_fold(&self, card: &Card) -> bool {
        card.relations().any(|relation| self.rooms[&relation].rows == 0)
    }

    pub fn of_relation(&self, relation: Relation) -> CardSize {
        let line = find(&self.wiring.flow.cards, &|line| line.relation() == Some(relation));
        line.map_or_else(CardSize::default, |line| self.of_line(line))
    }

    fn of_line(&self, id: LineId) -> CardSize {
        let card = &self.wiring.flow.cards[id.card];
        let label = label_width(&self.wiring.answer_label(id));
        match &card.lines[id.line] {
            CardLine::Service(service) => self.of_service(*service),
            CardLine::Input(InputLine { name, .. }) => CardSize::plain(ICON + plain(name) + INDENT + BEHIND_INPUT, ROW),
            CardLine::Member(relation) if self.rooms[relation].rows == 0 => CardSize::default(),
            CardLine::Member(relation) => {
                let title = CardSize::plain(2 * INDENT + plain(self.wiring.name_of(*relation)) + INSET, ROW);
                self.with_contents(title, *relation, label)
            }
            CardLine::Store(relation) => {
                let gap = if self.rooms[relation].is_one_line { INDENT } else { 0 };
                self.with_contents(
                    self.of_head(card, bold(self.wiring.name_of(*relation)) + gap),
                    *relation,
                    label,
                )
            }
            CardLine::Database(name) | CardLine::Topic(_, name) => self.of_head(card, bold(name)),
            CardLine::Group(_, name) => CardSize::plain(plain(name) + 2 * INDENT + label, ROW),
        }
    }

    fn of_head(&self, card: &Card, texts: i32) -> CardSize {
        let mut size = CardSize::plain(ICON + texts + INSET, HEAD);
        if let Some(product) = self.wiring.product_of(card.owner) {
            size.ample_width += INDENT + plain(product) + INSET;
        }
        size
    }

    fn of_service(&self, service: u16) -> CardSize {
        let (node, room) = (self.wiring.node(Party::Service(service)), self.room.services[&service]);
        let name = bold(&node.name_with_count());
        let with_item = 2 * INDENT + name + row_width(room.item) + INSET;
        let tag = room.tag + bold(&node.number_of(node.instances.end.saturating_sub(1))) + AROUND_TAG;
        let width = with_item.max(tag).max(room.note + 2 * INDENT);
        CardSize::plain(width, SERVICE + if room.note > 0 { NOTE } else { 0 })
    }

    /// `label` is the width of "↩ Shop". In one line, a message takes its place.
    fn with_contents(&self, title: CardSize, relation: Relation, label: i32) -> CardSize {
        let room = self.rooms[&relation];
        let widened = |width: i32| CardSize {
            least_width: title.least_width + width,
            ample_width: title.ample_width + width,
            ..title
        };
        if !room.is_one_line {
            return self.with_rows(widened(room.count_width + label), relation);
        }

        let ample = if room.has_state { room.widths.short } else { 0 };
        CardSize {
            least_width: title.least_width + label.max(room.count_width + row_width(room.widths.least_row)),
            ample_width: (title.least_width + room.count_width + row_width(ample)).max(title.ample_width + label),
            height: title.height + room.notes as i32 * NOTE,
        }
    }

    fn with_rows(&self, title: CardSize, relation: Relation) -> CardSize {
        let room = self.rooms[&relation];
        let notes = if room.notes > 0 { room.widths.titles } else { 0 };
        let least = row_width(room.widths.least_row).max(notes);
        CardSize {
            least_width: title.least_width.max(least + 2 * INSET),
            ample_width: title.ample_width.max(row_width(room.widths.short) + 2 * INSET),
            height: title.height + room.rows as i32 * ROW + room.notes as i32 * NOTE,
        }
    }
}

impl CardSize {
    fn plain(width: i32, height: i32) -> CardSize {
        CardSize {
            least_width: width,
            ample_width: width,
            height,
        }
    }
}

/// The room of "↩ Shop" in its line.
pub fn label_width(label: &str) -> i32 {
    if label.is_empty() { 0 } else { 2 * INDENT + plain(label) }
}

fn space_above(card: &Card, line: usize) -> i32 {
    match card.lines[..=line] {
        [.., CardLine::Service(_) | CardLine::Input(_), CardLine::Service(_)] => SERVICES_APART,
        [.., CardLine::Input(_), CardLine::Member(_)] => BELOW_INPUTS,
        _ => 0,
    }
}

/// The room measures a row with the padding of a large box.
fn row_width(measured: i32) -> i32 {
    (measured - 2 * (LINE_PADDING - TEXT_INSET)).max(0)
}

/// A table that a promise counts never folds: a moved fault can harm it.
fn folded_tables(card: &Card, room: &Room) -> Vec<Relation> {
    if !matches!(card.owner, Party::Database(_)) || card.relations().count() <= TABLES_MAX {
        return Vec::new();
    }
    let is_idle = |relation: &Relation| {
        let room = room.relations[relation];
        !room.is_used && !room.has_effects && room.breaches == 0
    };
    let idle = Vec::from_iter(card.relations().filter(is_idle));
    // The line "+1" would be no lower than the table.
    if idle.len() > 1 { idle } else { Vec::new() }
}
