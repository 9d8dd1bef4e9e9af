//! The layout for programs whose columns are too wide: each service above the next, with its stores at its right.

use super::sizes::{Fit, sized};
use super::{BAND_GAP, CHANNEL, GAP, Layout, MARGIN, PADDING, PlacedNode, folded};
use crate::base::sorting::SharedSort;
use crate::export::picture::room::{RelationRoom, Room};
use crate::export::picture::wiring::{WireTarget, Wiring};
use crate::model::program::{Party, Relation};
use std::collections::BTreeMap;

/// From this width on, height is scarcer than width: services are flat, and stores stand side by side.
const WIDE: i32 = 640;

pub(super) fn layout(wiring: &Wiring, room: &Room, width: i32) -> Layout {
    let mut rooms = folded(room, 1, true);
    let service_fit = if width >= WIDE { Fit::Flat } else { Fit::Stacked };
    let widest = |is_service: bool, rooms: &BTreeMap<Relation, RelationRoom>| {
        let own = wiring
            .nodes
            .iter()
            .filter(|node| matches!(node.party, Party::Service(_)) == is_service);
        own.map(|node| {
            sized(
                node,
                room,
                rooms,
                None,
                if is_service { service_fit } else { Fit::Stacked },
            )
            .frame
            .width
        })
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
    let channel = (width - services - 2 * stores).clamp(CHANNEL, 2 * CHANNEL);
    let stores = (width - services - channel).clamp(stores, 4 * stores);
    let left = (width - services - channel - stores).max(0) / 2;
    let mut nodes = vec![PlacedNode::default(); wiring.nodes.len()];
    // The next free height among the services, and among the stores.
    let (mut service_top, mut store_top) = (MARGIN, MARGIN);
    for (service, own) in bands(wiring) {
        let (placed, height) = store_rows(wiring, room, &rooms, &own, stores);
        let service = service.map(|node| {
            (
                node,
                sized(&wiring.nodes[node], room, &rooms, Some(services), service_fit),
            )
        });
        let service_height = service.as_ref().map_or(0, |(_, placed)| placed.frame.height);
        // Stores may begin beside the services above that have none.
        let top = store_top.max(service_top - (height - service_height).max(0));
        for (node, placed) in placed {
            nodes[node] = placed.moved(left + services + channel, top);
        }
        if let Some((node, placed)) = service {
            let y = if own.is_empty() {
                service_top
            } else {
                service_top.max(top + (height - service_height) / 2)
            };
            nodes[node] = placed.moved(left, y);
            service_top = y + service_height + BAND_GAP;
        }
        if !own.is_empty() {
            service_top = service_top.max(top + height + BAND_GAP);
            store_top = service_top;
        }
    }
    Layout {
        width: width.max(services + channel + stores),
        height: service_top - BAND_GAP + PADDING,
        is_upright: true,
        flat_services: room
            .services
            .iter()
            .filter(|_| width >= WIDE)
            .map(|(service, own)| (*service, own.status))
            .collect(),
        nodes,
        rooms,
        routes: Vec::new(),
    }
}

/// Places the stores of a band from the origin on, side by side as far as each keeps all its tables in one row. Returns their height, too.
fn store_rows(
    wiring: &Wiring,
    room: &Room,
    rooms: &BTreeMap<Relation, RelationRoom>,
    stores: &[usize],
    width: i32,
) -> (Vec<(usize, PlacedNode)>, i32) {
    let flat = |node: &usize| sized(&wiring.nodes[*node], room, rooms, None, Fit::Flat).frame.width + GAP;
    let (mut all, mut y, mut rest) = (Vec::new(), 0, stores);
    while !rest.is_empty() {
        let used = |count: usize| rest[..count].iter().map(flat).sum::<i32>() - GAP;
        let count = (2..=rest.len()).take_while(|count| used(*count) <= width).count() + 1;
        let (spare, first, mut x) = ((width - used(count)) / count as i32, all.len(), 0);
        for node in &rest[..count] {
            let own = flat(node) - GAP + spare;
            all.push((
                *node,
                sized(&wiring.nodes[*node], room, rooms, Some(own), Fit::Flat).moved(x, y),
            ));
            x += own + GAP;
        }
        y = all[first..]
            .iter()
            .map(|(_, placed)| placed.frame.bottom())
            .max()
            .unwrap_or(y)
            + GAP;
        rest = &rest[count..];
    }
    (all, (y - GAP).max(0))
}

/// Returns each service with the stores that it is the first to send to, or else to read from.
fn bands(wiring: &Wiring) -> Vec<(Option<usize>, Vec<usize>)> {
    let is_service = |node: &usize| matches!(wiring.nodes[*node].party, Party::Service(_));
    let mut services: Vec<usize> = (0..wiring.nodes.len()).filter(is_service).collect();
    services.sort_shared_by_key(|node| wiring.nodes[*node].column);
    let mut bands: Vec<(Option<usize>, Vec<usize>)> =
        services.into_iter().map(|node| (Some(node), Vec::new())).collect();
    for store in (0..wiring.nodes.len()).filter(|node| !is_service(node)) {
        let wires = wiring
            .wires
            .iter()
            .filter(|wire| wiring.node_of(wire.target) == Some(store));
        let own = wires.filter_map(|wire| {
            let service = wiring.node_of(WireTarget::Service(wire.service));
            Some((!wire.is_outward, bands.iter().position(|(own, _)| *own == service)?))
        });
        match own.min() {
            Some((_, band)) => bands[band].1.push(store),
            None => bands.push((None, vec![store])),
        }
    }
    bands
}
