//! Places the boxes in a width: in columns from left to right or, if these are too wide, each service above the next with its stores
//! at its right.

use super::measure::{bold, heading, plain};
use super::room::{ROWS_MAX, RelationRoom, Room};
use super::routes::{self, Route};
use super::services::INSTANCES_MAX;
use super::wiring::{Node, Target, Wiring};
use crate::program::{Party, Relation};
use crate::sorting::Sorting;
use std::collections::BTreeMap;

/// Height that a picture in columns keeps by folding rows, as far as they may fold.
const HEIGHT_MAX: i32 = 256;
/// Above the boxes, where their tags stand, and below them.
const MARGIN: i32 = 10;
/// Length of a wire between two columns.
const WIRE: std::ops::RangeInclusive<i32> = 32..=280;
/// Between the services and the stores of an upright picture.
pub(super) const CHANNEL: i32 = 22;
/// Between boxes above each other, and between the bands of an upright picture.
const GAP: i32 = 12;
pub(super) const BAND_GAP: i32 = 20;

pub(super) const HEAD: i32 = 26;
pub(super) const TITLE: i32 = 22;
pub(super) const ROW: i32 = 24;
pub(super) const NOTE: i32 = 18;
pub(super) const PADDING: i32 = 6;
pub(super) const SERVICE_PADDING: i32 = 10;
/// Height and least width of an instance.
const SERVICE: i32 = 76;
const SERVICE_MIN: i32 = 104;
/// Width of "+9" after the items of an instance.
pub(super) const MORE: i32 = 20;
/// Instances of a service that get a box each.
pub(super) const BOXES_MAX: usize = 2;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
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

/// See the module.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Layout {
    /// More than was asked for only if one service and one table do not fit side by side.
    pub width: i32,
    pub height: i32,
    pub is_upright: bool,
    /// As the nodes of the wiring.
    pub(super) nodes: Vec<PlacedNode>,
    /// The rows and notes that are drawn.
    pub(super) rooms: BTreeMap<Relation, RelationRoom>,
    pub(super) routes: Vec<Route>,
}

impl Layout {
    pub fn of(wiring: &Wiring, room: &Room, width: i32) -> Layout {
        let in_columns = |is_narrow| {
            let mut folded = (0..=ROWS_MAX)
                .rev()
                .map(|rows| Layout::in_columns(wiring, room, rows, is_narrow, width));
            let mut best = folded.next()??;
            // Folding is worth it only as long as it makes the picture lower.
            for lower in folded.flatten() {
                if best.height > HEIGHT_MAX && lower.height < best.height {
                    best = lower;
                }
            }
            Some(best)
        };
        let mut layout = in_columns(false)
            .or_else(|| in_columns(true))
            .unwrap_or_else(|| Layout::upright(wiring, room, width));
        routes::add(&mut layout, wiring);
        layout
    }

    /// Returns the frames of all boxes.
    pub fn boxes(&self) -> impl Iterator<Item = Frame> + '_ {
        self.nodes.iter().map(|node| node.frame)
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
                nodes[*node] = sized(&wiring.nodes[*node], room, &rooms, Some((width, false))).moved(x, y);
                y = nodes[*node].frame.bottom() + GAP;
            }
            x += width + wire;
        }
        Some(Layout {
            width,
            height: height + MARGIN + PADDING,
            is_upright: false,
            nodes,
            rooms,
            routes: Vec::new(),
        })
    }

    fn upright(wiring: &Wiring, room: &Room, width: i32) -> Layout {
        let mut rooms = folded(room, if width < 600 { 1 } else { 2 }, true);
        let widest = |is_service: bool, rooms: &BTreeMap<Relation, RelationRoom>| {
            let own = wiring
                .nodes
                .iter()
                .filter(|node| matches!(node.party, Party::Service(_)) == is_service);
            own.map(|node| sized(node, room, rooms, None).frame.width)
                .max()
                .unwrap_or_default()
        };
        let services = widest(true, &rooms);
        for (relation, room) in rooms.iter_mut().filter(|(_, room)| room.rows > 0) {
            let padding = if matches!(relation, Relation::Outside(_)) {
                2 * PADDING
            } else {
                4 * PADDING
            };
            if services + CHANNEL + room.wide + padding > width {
                (room.wide, room.is_tight) = (room.tight, true);
            }
        }
        let stores = widest(false, &rooms);
        // The longest remark of a service is rare, and is set narrower rather than pushing the stores out of the window.
        let services = services.min(width - CHANNEL - stores).max(services * 2 / 3);
        let channel = (width - services - 2 * stores).clamp(CHANNEL, 3 * CHANNEL);
        let stores = (width - services - channel).clamp(stores, 3 * stores);
        let left = (width - services - channel - stores).max(0) / 2;
        let mut nodes = vec![PlacedNode::default(); wiring.nodes.len()];
        let mut top = MARGIN;
        for (service, own) in bands(wiring) {
            let mut y = top;
            for store in own {
                nodes[store] =
                    sized(&wiring.nodes[store], room, &rooms, Some((stores, true))).moved(left + services + channel, y);
                y = nodes[store].frame.bottom() + GAP;
            }
            let mut bottom = y - GAP;
            if let Some(service) = service {
                let placed = sized(&wiring.nodes[service], room, &rooms, Some((services, false)));
                let above = (bottom - top - placed.frame.height).max(0) / 2;
                nodes[service] = placed.moved(left, top + above);
                bottom = bottom.max(nodes[service].frame.bottom());
            }
            top = bottom + BAND_GAP;
        }
        Layout {
            width: width.max(services + channel + stores),
            height: top - BAND_GAP + PADDING,
            is_upright: true,
            nodes,
            rooms,
            routes: Vec::new(),
        }
    }
}

/// Returns each service with the stores that it is the first to send to, or else to read from.
fn bands(wiring: &Wiring) -> Vec<(Option<usize>, Vec<usize>)> {
    let is_service = |node: &usize| matches!(wiring.nodes[*node].party, Party::Service(_));
    let mut services: Vec<usize> = (0..wiring.nodes.len()).filter(is_service).collect();
    services.arrange_by_key(|node| wiring.nodes[*node].column);
    let mut bands: Vec<(Option<usize>, Vec<usize>)> =
        services.into_iter().map(|node| (Some(node), Vec::new())).collect();
    for store in (0..wiring.nodes.len()).filter(|node| !is_service(node)) {
        let wires = wiring
            .wires
            .iter()
            .filter(|wire| wiring.node_of(wire.target) == Some(store));
        let own = wires.filter_map(|wire| {
            let service = wiring.node_of(Target::Service(wire.service));
            Some((!wire.is_outward, bands.iter().position(|(own, _)| *own == service)?))
        });
        match own.min() {
            Some((_, band)) => bands[band].1.push(store),
            None => bands.push((None, vec![store])),
        }
    }
    bands
}

/// Returns the room of each relation with at most this number of rows, where it may have so few.
fn folded(room: &Room, rows: usize, is_narrow: bool) -> BTreeMap<Relation, RelationRoom> {
    let mut rooms = room.relations.clone();
    for room in rooms.values_mut() {
        room.rows = room.rows.min(rows).max(room.rows_min);
        room.notes *= usize::from(room.rows > 0);
        room.wide = match room.rows {
            0 => room.folded,
            _ if is_narrow => room.narrow,
            _ => room.wide,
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

/// Returns a node at the origin. `given` is its width, and whether its parts may stand side by side.
fn sized(node: &Node, room: &Room, rooms: &BTreeMap<Relation, RelationRoom>, given: Option<(i32, bool)>) -> PlacedNode {
    match node.party {
        Party::Service(service) => service_boxes(node, room.services[&service], given.map(|(width, _)| width)),
        _ => store_box(node, rooms, given),
    }
}

fn service_boxes(node: &Node, (texts, has_variable): (i32, bool), width: Option<i32>) -> PlacedNode {
    let count = node.instances.len().min(INSTANCES_MAX) as i32;
    if node.instances.len() > BOXES_MAX {
        let name = heading(&node.name) + plain(&format!(" × {}", node.instances.len()));
        let width =
            width.unwrap_or(name.max(texts.max(SERVICE_MIN) + instance_number_width(node)) + 2 * SERVICE_PADDING);
        return PlacedNode {
            frame: Frame::new(0, 0, width, HEAD + PADDING + count * (ROW + 2) + 2),
            parts: (0..count)
                .map(|line| Frame::new(0, HEAD + 2 + line * (ROW + 2), width, ROW + 2))
                .collect(),
        };
    }
    let width = width.unwrap_or((texts + 2 * SERVICE_PADDING).max(SERVICE_MIN));
    let height = SERVICE + if has_variable { NOTE } else { 0 };
    PlacedNode {
        frame: Frame::new(0, 0, width, count * (height + GAP) - GAP),
        parts: (0..count)
            .map(|own| Frame::new(0, own * (height + GAP), width, height))
            .collect(),
    }
}

/// Width of "#4" in a shared box.
pub(super) fn instance_number_width(node: &Node) -> i32 {
    bold(&format!("#{}", node.instances.len())) + PADDING
}

fn store_box(node: &Node, rooms: &BTreeMap<Relation, RelationRoom>, given: Option<(i32, bool)>) -> PlacedNode {
    // An outside party is its only relation.
    let (inset, title) = if matches!(node.party, Party::Outside(_)) {
        (0, 0)
    } else {
        (PADDING, TITLE)
    };
    let size = |(relation, _): &(Relation, String)| {
        let room = rooms[relation];
        let lines = room.rows as i32 * room.row_height() + room.notes as i32 * NOTE;
        (room.wide + 2 * PADDING, title + lines + if lines > 0 { 3 } else { 0 })
    };
    let sizes: Vec<(i32, i32)> = node.relations.iter().map(size).collect();
    let head = 28 + plain(node.kind) + 5 + bold(&node.name) + SERVICE_PADDING;
    let natural = sizes
        .iter()
        .map(|(width, _)| width + 2 * inset)
        .max()
        .unwrap_or(0)
        .max(head);
    let (width, is_packed) = given.unwrap_or((natural, false));
    let (mut parts, mut y, mut rest) = (Vec::new(), HEAD, sizes.as_slice());
    while !rest.is_empty() {
        let used = |count: usize| rest[..count].iter().map(|(width, _)| width + PADDING).sum::<i32>() - PADDING;
        let count = (2..=rest.len())
            .take_while(|count| is_packed && used(*count) <= width - 2 * inset)
            .count()
            + 1;
        let spare = (width - 2 * inset - used(count)) / count as i32;
        let height = rest[..count].iter().map(|(_, height)| *height).max().unwrap_or(0);
        let mut x = inset;
        for (own, _) in &rest[..count] {
            parts.push(Frame::new(x, y, own + spare, height));
            x += own + spare + PADDING;
        }
        y += height + PADDING - 1;
        rest = &rest[count..];
    }
    PlacedNode {
        frame: Frame::new(0, 0, width, y + 1),
        parts,
    }
}
