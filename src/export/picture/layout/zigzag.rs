//! The layout for programs whose columns are too wide: the services in one row, their stores in a row below, and the wires in a zigzag
//! between them. It is wider than its room if the boxes cannot be narrower.

use super::{Frame, Layout, MARGIN, PlacedNode, Route, SMALLEST_PERCENT};
use crate::base::sorting::SharedSort;
use crate::export::picture::room::{LINE_PADDING, ROWS_MAX, RelationRoom, Room, ServiceRoom, VALUE_GAP};
use crate::export::picture::wires::WireTarget;
use crate::export::picture::wiring::{Node, Wiring};
use crate::export::text_width::{bold, plain};
use crate::model::program::{InstanceId, Party, Relation};
use std::collections::BTreeMap;

/// Heights of the head of a store, the name of a table, a row, a value below its key, and a note.
pub(in crate::export::picture) const HEAD: i32 = 21;
pub(in crate::export::picture) const TITLE: i32 = 17;
pub(in crate::export::picture) const ROW: i32 = 21;
pub(in crate::export::picture) const VALUE: i32 = 13;
pub(in crate::export::picture) const NOTE: i32 = 15;
/// Space around a table and around its rows, and beside the texts of a row.
pub(in crate::export::picture) const INSET: i32 = 3;
pub(in crate::export::picture) const TEXT_INSET: i32 = 4;
/// Width of the icon of a store with the space around it.
pub(in crate::export::picture) const ICON: i32 = 23;
const SERVICE: i32 = 40;
/// Between the two rows, and between two boxes at least.
const CHANNEL: i32 = 20;
const GAP: i32 = 5;
/// Spare width that a box takes at most.
const GROWTH_MAX: i32 = 56;
/// The height that a phone has for the picture.
const HEIGHT_MAX: i32 = 218;

type Rooms = BTreeMap<Relation, RelationRoom>;

pub(super) fn layout(wiring: &Wiring, room: &Room, width: i32, height: i32) -> Layout {
    let mut order: Vec<usize> = (0..wiring.nodes.len()).collect();
    order.sort_shared_by_key(|node| wiring.nodes[*node].column);
    let (services, mut stores): (Vec<usize>, Vec<usize>) = order
        .into_iter()
        .partition(|node| matches!(wiring.nodes[*node].party, Party::Service(_)));
    // A relation without room stays empty during the whole run.
    let is_used = |(relation, _): &(Relation, String)| room.relations[relation].rows > 0;
    stores.retain(|node| wiring.nodes[*node].relations.iter().any(is_used));
    let mut rooms = narrowed(wiring, room, &stores, width);
    let service_room = |node: &Node| match node.party {
        Party::Service(service) => room.services[&service],
        _ => ServiceRoom::default(),
    };
    let least = |node: &usize| {
        let node = &wiring.nodes[*node];
        let own = service_room(node);
        ((own.brief + 2 * (INSET + TEXT_INSET)).max(own.tag) + GAP) * boxes(node) - GAP
    };
    let above: Vec<i32> = services.iter().map(least).collect();
    let below: Vec<i32> = stores
        .iter()
        .map(|node| store_width(&wiring.nodes[*node], &rooms))
        .collect();
    let width = width.max(total(&above)).max(total(&below));

    let has_variable = room.services.values().any(|own| own.has_variable);
    let service_height = SERVICE + if has_variable { NOTE } else { 0 };
    let mut nodes = vec![PlacedNode::default(); wiring.nodes.len()];
    for (node, (x, width)) in services.iter().zip(spread(&above, width)) {
        let count = boxes(&wiring.nodes[*node]);
        let each = (width + GAP) / count;
        let part = |own| Frame::new(x + own * each, MARGIN, each - GAP, service_height);
        nodes[*node] = PlacedNode {
            frame: Frame::new(x, MARGIN, width, service_height),
            parts: (0..count).map(part).collect(),
        };
    }

    let top = MARGIN + service_height + CHANNEL;
    for (node, (x, width)) in stores.iter().zip(spread(&below, width)) {
        let lowest = height.min(HEIGHT_MAX) - top - INSET;
        let highest = height.saturating_mul(100) / SMALLEST_PERCENT - top - 2 * INSET;
        nodes[*node] = folded_store(&wiring.nodes[*node], &mut rooms, width, (lowest, highest)).moved(x, top);
    }
    let bottom = nodes.iter().map(|node| node.frame.bottom()).max().unwrap_or(0);
    Layout {
        width,
        // The count of an outside party stands on its lower edge.
        height: bottom.max(top - CHANNEL / 2) + 2 * INSET,
        is_upright: true,
        has_cards: false,
        routes: routes(wiring, &nodes),
        arrows: Vec::new(),
        nodes,
        rooms,
    }
}

/// Number of the boxes of a service. Many instances share one.
fn boxes(node: &Node) -> i32 {
    if node.shares_box { 1 } else { node.places.max(1) as i32 }
}

fn total(widths: &[i32]) -> i32 {
    widths.iter().map(|width| width + GAP).sum::<i32>() - GAP
}

/// Returns the left edge and the width of each box of a row.
fn spread(least: &[i32], width: i32) -> Vec<(i32, i32)> {
    let share = (width - total(least)) / least.len().max(1) as i32;
    let growth = share.min(GROWTH_MAX);
    let mut x = 0;
    let place = |least: &i32| {
        let left = x + (share - growth) / 2;
        x += least + share + GAP;
        (left, least + growth)
    };
    least.iter().map(place).collect()
}

/// Returns the rooms in the widest form that fits: with all values, without those that never change, or with values below their keys.
fn narrowed(wiring: &Wiring, room: &Room, stores: &[usize], width: i32) -> Rooms {
    let saved = 2 * (LINE_PADDING - TEXT_INSET);
    let fits = |rooms: &Rooms| {
        let widths: Vec<i32> = stores
            .iter()
            .map(|node| store_width(&wiring.nodes[*node], rooms))
            .collect();
        total(&widths) <= width
    };
    let mut rooms = room.relations.clone();
    rooms
        .values_mut()
        .for_each(|room| room.width = room.widths.whole - saved);
    if !fits(&rooms) {
        rooms
            .values_mut()
            .for_each(|room| room.width = room.widths.short - saved);
    }
    while !fits(&rooms) {
        let open = rooms.values_mut().filter(|room| !room.is_stacked && room.rows > 0);
        let gaining = open.filter(|room| room.widths.short > room.widths.stacked);
        let Some(widest) = gaining.max_by_key(|room| room.width) else {
            break;
        };
        (widest.width, widest.is_stacked) = (widest.widths.stacked - saved, true);
    }
    rooms
}

/// The name of a store; its kind if it has none, or is a broker product.
pub(in crate::export::picture) fn store_name(node: &Node) -> &str {
    if node.name.is_empty() || node.has_product {
        node.kind
    } else {
        &node.name
    }
}

fn store_width(node: &Node, rooms: &Rooms) -> i32 {
    let own = node.relations.iter().map(|(relation, _)| rooms[relation]);
    let rows = own
        .filter(|room| room.rows > 0)
        .map(|room| room.width.max(room.widths.titles) + 4 * INSET);
    rows.fold(ICON + bold(store_name(node)) + TEXT_INSET, i32::max)
}

/// True if the key of a row and its value fit beside each other.
pub(in crate::export::picture) fn fits_one_line(key: &str, value: &str, is_bold: bool, width: i32) -> bool {
    let value = if is_bold { bold(value) } else { plain(value) };
    2 * TEXT_INSET + bold(key) + VALUE_GAP / 2 + value <= width
}

/// Returns a store at the origin, with as many rows as fit its `height`. Beyond `highest`, the picture would scroll even in its smallest type.
fn folded_store(node: &Node, rooms: &mut Rooms, width: i32, (height, highest): (i32, i32)) -> PlacedNode {
    let used: Vec<bool> = node.relations.iter().map(|(own, _)| rooms[own].rows > 0).collect();
    let mut placed = PlacedNode::default();
    for rows in (0..=ROWS_MAX).rev() {
        // Scrolling a little is better than a table without any row.
        if rows == 0 && placed.frame.height <= height + 2 * ROW {
            break;
        }
        for (relation, _) in &node.relations {
            rooms.entry(*relation).and_modify(|own| {
                own.rows = own.rows.min(rows).max(own.rows_min);
                own.notes *= usize::from(own.rows > 0);
            });
        }
        placed = store(node, rooms, &used, width);
        if placed.frame.height <= height {
            break;
        }
    }

    // A count is better than a row that is out of sight. Earlier tables give way first: the effect is mostly the last.
    for (relation, _) in &node.relations {
        if placed.frame.height > highest {
            rooms.entry(*relation).and_modify(|room| room.rows = room.rows.min(1));
            placed = store(node, rooms, &used, width);
        }
    }
    placed
}

fn store(node: &Node, rooms: &Rooms, used: &[bool], width: i32) -> PlacedNode {
    // An outside party is its only relation.
    let title = if matches!(node.party, Party::Outside(_)) {
        0
    } else {
        TITLE
    };
    let mut y = HEAD;
    let part = |((relation, _), is_used): (&(Relation, String), &bool)| {
        if !is_used {
            return Frame::default();
        }
        let room = rooms[relation];
        let high_rows = match room.is_stacked {
            true if room.has_state => room.rows,
            true => room.rows.min(room.breaches.max(1)),
            false => 0,
        };
        let height = title + room.rows as i32 * ROW + high_rows as i32 * VALUE + room.notes as i32 * NOTE + 1;
        y += height + INSET;
        Frame::new(INSET, y - height - INSET, width - 2 * INSET, height)
    };
    let parts = node.relations.iter().zip(used).map(part).collect();
    PlacedNode {
        frame: Frame::new(0, 0, width, y),
        parts,
    }
}

/// Wires between the same two boxes in the same direction share one way.
fn routes(wiring: &Wiring, nodes: &[PlacedNode]) -> Vec<Route> {
    let mut routes: Vec<Route> = Vec::new();
    for (index, wire) in wiring.wires.iter().enumerate() {
        let (Some(service), Some(target)) = (
            wiring.node_of(WireTarget::Service(wire.service)),
            wiring.node_of(wire.target),
        ) else {
            continue;
        };
        let (from, to) = (nodes[service].frame, nodes[target].frame);
        if to.width == 0 {
            continue;
        }
        let aside = if wire.is_inward { -8 } else { 8 };
        let middle = |frame: Frame| frame.x + frame.width / 2;
        let within = |frame: Frame, x: i32| (x + aside).clamp(frame.x + 12, frame.right() - 12);
        // Each end is as near to the other box as its own box allows.
        let (end, y) = (within(to, middle(from)), from.bottom());
        // Shared wires begin between the instances: below one of them, they would seem to be its own.
        let start = if nodes[service].parts.len() > 1 {
            middle(from)
        } else {
            within(from, end - aside)
        };
        let points = match wire.target {
            WireTarget::Service(_) => vec![(start, y), (start, y + 12), (end, y + 12), (end, y)],
            WireTarget::Relation(_) => vec![(start, y), (start.midpoint(end), y.midpoint(to.y)), (end, to.y)],
        };
        routes.push(Route {
            wire: index,
            instances: wiring.nodes[service].instances.clone(),
            is_spare: routes.iter().any(|other| other.points == points),
            points,
        });
    }
    routes
}

/// Returns a route as one instance uses it: from its own box, if it has one.
pub(in crate::export::picture) fn from_instance(route: &Route, service: &PlacedNode, instance: InstanceId) -> Route {
    let mut route = route.clone();
    let index = usize::from(instance - route.instances.start);
    let Some(part) = service.parts.get(index).filter(|_| service.parts.len() > 1) else {
        return route;
    };

    let end = route.points[route.points.len() - 1].0;
    let start = end.clamp(part.x + 16, part.right() - 16);
    let is_straight = route.points.len() == 3;
    route.points[0].0 = start;
    route.points[1].0 = if is_straight { start.midpoint(end) } else { start };
    route
}
