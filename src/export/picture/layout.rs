//! Places the boxes in a width: in columns from left to right or, if these are too wide, as a zigzag.
//!
//! A system of the reader's own is cards in any width, and so is a large preset.

pub(super) mod cards;
mod routes;
mod sizes;
pub(super) mod zigzag;

use super::room::{ROW, ROWS_MAX, RelationRoom, Room};
use super::wiring::Wiring;
use crate::model::program::Relation;
use sizes::sized;
use std::collections::BTreeMap;

pub(super) use routes::{Route, RoutePoint, arrowhead, path};
pub(super) use sizes::instance_number_width;

/// Height that a picture in columns keeps by folding rows, as far as they may fold.
const HEIGHT_MAX: i32 = 256;
/// The size at which the type of a zigzag is still 9 pixels high.
pub(crate) const SMALLEST_PERCENT: i32 = 75;
/// The size at which the type of cards is still 11 pixels high.
pub(crate) const SMALLEST_CARDS_PERCENT: i32 = 92;
/// A phone has the zigzag for each program: it is lower.
const COLUMNS_WIDTH_MIN: i32 = 500;
/// Above the boxes, where their tags stand, and below them.
const MARGIN: i32 = 10;
/// Length of a wire between two columns.
const WIRE: std::ops::RangeInclusive<i32> = 32..=280;
/// Between boxes above each other.
const GAP: i32 = 12;

pub(super) const HEAD: i32 = 26;
pub(super) const TITLE: i32 = 22;
pub(super) const NOTE: i32 = 18;
pub(super) const PADDING: i32 = 6;
pub(super) const SERVICE_PADDING: i32 = 10;
/// Width of "+9" after the items of an instance.
pub(super) const MORE: i32 = 20;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Frame {
    pub x: i32,
    pub y: i32,
    pub width: i32,
    pub height: i32,
}

impl Frame {
    pub(super) fn new(x: i32, y: i32, width: i32, height: i32) -> Frame {
        Frame { x, y, width, height }
    }

    pub fn right(self) -> i32 {
        self.x + self.width
    }

    pub fn bottom(self) -> i32 {
        self.y + self.height
    }

    fn moved(self, x: i32, y: i32) -> Frame {
        Frame::new(self.x + x, self.y + y, self.width, self.height)
    }
}

/// A node with its place.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct PlacedNode {
    pub frame: Frame,
    /// The boxes of a service's instances, or their lines if they share a box; the tables or queues of a store.
    pub parts: Vec<Frame>,
}

/// The places of all boxes and wires in one width.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Layout {
    /// More than was asked for only if the narrowest boxes do not fit side by side.
    pub width: i32,
    pub height: i32,
    /// The services stand above their stores.
    pub is_upright: bool,
    pub(crate) has_cards: bool,
    /// As the nodes of the wiring, or as the cards of its flow.
    pub(super) nodes: Vec<PlacedNode>,
    /// The rows and notes that are drawn.
    pub(super) rooms: BTreeMap<Relation, RelationRoom>,
    pub(super) routes: Vec<Route>,
    /// The points of each arrow of the flow. Cards have these in place of routes.
    pub(super) arrows: Vec<Vec<RoutePoint>>,
}

impl Layout {
    pub fn of(wiring: &Wiring, room: &Room, width: i32) -> Layout {
        match room.has_cards {
            true => cards::layout(wiring, room, width, 0),
            false => Layout::of_boxes(wiring, room, width, HEIGHT_MAX),
        }
    }

    /// Has as many rows as fit `height`.
    pub(crate) fn within(wiring: &Wiring, room: &Room, width: i32, height: i32) -> Layout {
        match room.has_cards {
            true => cards::layout(wiring, room, width, height),
            false => Layout::of_boxes(wiring, room, width, height),
        }
    }

    /// Folds spare rows until the picture is no higher than `height`, as far as they may fold.
    fn of_boxes(wiring: &Wiring, room: &Room, width: i32, height: i32) -> Layout {
        let in_columns = |is_narrow| {
            // An excerpt has few rows, and each is a part of its story.
            let rows_min = if wiring.is_excerpt { 2 } else { 0 };
            let mut folded = (rows_min..=ROWS_MAX)
                .rev()
                .map(|rows| Layout::in_columns(wiring, room, rows, is_narrow, width));
            let mut best = folded.next()??;
            // Folding is worth it only as long as it makes the picture lower.
            for lower in folded.flatten() {
                if best.height > height.min(HEIGHT_MAX) && lower.height < best.height {
                    best = lower;
                }
            }
            Some(best)
        };
        let Some(mut layout) = [false, true]
            .into_iter()
            .filter(|_| width >= COLUMNS_WIDTH_MIN)
            .find_map(in_columns)
        else {
            return zigzag::layout(wiring, room, width, height);
        };
        routes::add(&mut layout, wiring);
        // The lanes of a large system leave the picture little height, and the zigzag needs less.
        if wiring.is_excerpt && layout.height > height {
            return zigzag::layout(wiring, room, width, height);
        }
        layout
    }

    /// Returns the frames of all boxes.
    pub fn boxes(&self) -> impl Iterator<Item = Frame> + '_ {
        self.nodes.iter().map(|node| node.frame).filter(|frame| frame.width > 0)
    }

    /// Returns the number of rows that are drawn of a relation.
    pub fn rows(&self, relation: Relation) -> usize {
        self.rooms.get(&relation).map_or(0, |room| room.rows)
    }

    fn in_columns(wiring: &Wiring, room: &Room, rows: usize, is_narrow: bool, width: i32) -> Option<Layout> {
        let rooms = folded(room, rows, is_narrow);
        let count = wiring
            .nodes
            .iter()
            .map(|node| node.column + 1)
            .max()
            .unwrap_or_default();
        let mut columns: Vec<Vec<usize>> = vec![Vec::new(); count];
        (0..wiring.nodes.len()).for_each(|node| columns[wiring.nodes[node].column].push(node));
        columns.retain(|column| !column.is_empty());
        let natural = |node: &usize| sized(&wiring.nodes[*node], room, &rooms, None).frame;
        let widths: Vec<i32> = columns
            .iter()
            .map(|column| column.iter().map(|node| natural(node).width).max().unwrap_or(0))
            .collect();
        let heights: Vec<i32> = columns
            .iter()
            .map(|column| column.iter().map(|node| natural(node).height + GAP).sum::<i32>() - GAP)
            .collect();
        let (spare, wires) = (
            width - widths.iter().sum::<i32>(),
            columns.len().saturating_sub(1) as i32,
        );
        if spare < wires * WIRE.start() {
            return None;
        }
        let wire = (spare / wires.max(1)).min(*WIRE.end());
        let height = heights.iter().copied().max().unwrap_or_default();
        let mut nodes = vec![PlacedNode::default(); wiring.nodes.len()];
        let mut x = (spare - wire * wires) / 2;
        for ((column, width), own) in columns.iter().zip(widths).zip(heights) {
            let mut y = MARGIN + (height - own) / 2;
            for node in column {
                nodes[*node] = sized(&wiring.nodes[*node], room, &rooms, Some(width)).moved(x, y);
                y = nodes[*node].frame.bottom() + GAP;
            }
            x += width + wire;
        }
        Some(Layout {
            width,
            height: height + MARGIN + PADDING,
            is_upright: false,
            has_cards: false,
            nodes,
            rooms,
            routes: Vec::new(),
            arrows: Vec::new(),
        })
    }
}

/// Returns the room of each relation with at most this number of rows, where it may have so few.
fn folded(room: &Room, rows: usize, is_narrow: bool) -> BTreeMap<Relation, RelationRoom> {
    let mut rooms = room.relations.clone();
    for room in rooms.values_mut() {
        room.rows = room.rows.min(rows).max(room.rows_min);
        room.notes *= usize::from(room.rows > 0);
        room.width = match room.rows {
            0 => room.widths.folded,
            _ if is_narrow => room.widths.short,
            _ => room.widths.whole,
        };
    }
    rooms
}

impl PlacedNode {
    fn moved(self, x: i32, y: i32) -> PlacedNode {
        PlacedNode {
            frame: self.frame.moved(x, y),
            parts: self.parts.into_iter().map(|part| part.moved(x, y)).collect(),
        }
    }
}
