//! Routes the wires between the boxes, never through one.

use super::{Frame, GAP, Layout, ROW, TITLE};
use crate::base::sorting::SharedSort;
use crate::export::picture::wires::WireTarget;
use crate::export::picture::wiring::Wiring;
use crate::model::program::{InstanceId, Relation};
use std::ops::Range;

/// Distance between wires that run side by side.
const LANE: i32 = 5;
/// Wires below the boxes that get a lane of their own.
const LANES_MAX: i32 = 4;

pub type RoutePoint = (i32, i32);

/// A wire of a service. Its instances share it: the wires of two instances to two stores would cross.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Route {
    /// Index into the wires.
    pub wire: usize,
    pub instances: Range<InstanceId>,
    /// From the service to the target.
    pub points: Vec<RoutePoint>,
    /// Drawn only while it is in use: in a zigzag, the wires to the tables of one database have the same way.
    pub is_spare: bool,
}

/// Returns the SVG path of a wire or arrow. Two points are joined by a curve, more by straight lines.
pub fn path(points: &[RoutePoint], is_backwards: bool) -> String {
    let mut points = points.to_vec();
    if is_backwards {
        points.reverse();
    }
    if let [(x1, y1), (x2, y2)] = points[..] {
        let middle = (x1 + x2) / 2;
        return format!("M{x1} {y1}C{middle} {y1} {middle} {y2} {x2} {y2}");
    }
    let corners: Vec<String> = points.iter().map(|(x, y)| format!("{x} {y}")).collect();
    format!("M{}", corners.join("L"))
}

/// Returns the path of the arrowhead at the last point, or at the first.
pub fn arrowhead(points: &[RoutePoint], is_backwards: bool) -> String {
    let last = points.len() - 1;
    let ((x, y), before) = match is_backwards {
        true => (points[0], points[1]),
        false => (points[last], points[last - 1]),
    };
    // A curve ends level.
    let is_level = points.len() == 2 && x != before.0;
    let (along, down) = (x - before.0, if is_level { 0 } else { y - before.1 });
    let length = (along * along + down * down).isqrt().max(1);
    let corner = |side: i32| {
        (
            x + (4 * side * down - 7 * along) / length,
            y - (4 * side * along + 7 * down) / length,
        )
    };
    let ((x1, y1), (x2, y2)) = (corner(1), corner(-1));
    format!("M{x} {y}L{x1} {y1}L{x2} {y2}z")
}

/// The ends of a route before it has a way.
struct Ends {
    wire: usize,
    instances: Range<InstanceId>,
    service: Frame,
    /// The box of the target, and the table or queue in it.
    store: Frame,
    part: Frame,
    /// Height at which it meets the target.
    y: i32,
}

pub(super) fn add(layout: &mut Layout, wiring: &Wiring) {
    let mut all = ends(layout, wiring);
    all.sort_shared_by_key(|ends| (ends.service.x, ends.service.y, ends.y));
    let mut lanes = 0;
    for own in all.chunk_by(|one, other| one.service == other.service) {
        for (index, ends) in own.iter().enumerate() {
            let is_left = |ends: &Ends| ends.store.x < ends.service.x;
            let side = |others: &[Ends]| others.iter().filter(|other| is_left(other) == is_left(ends)).count() as i32;
            // Shared wires begin between the instances: beside one of them, they would seem to be its own.
            let spread = if ends.instances.len() > 1 {
                GAP
            } else {
                ends.service.height
            };
            let top = ends.service.y + (ends.service.height - spread) / 2;
            let y = top + spread * (side(&own[..index]) + 1) / (side(own) + 1);
            let route = Route {
                wire: ends.wire,
                instances: ends.instances.clone(),
                is_spare: false,
                points: across(layout, ends, y, &mut lanes),
            };
            layout.routes.push(route);
        }
    }
    let lowest = layout
        .routes
        .iter()
        .flat_map(|route| &route.points)
        .map(|(_, y)| y + 4)
        .max();
    layout.height = layout.height.max(lowest.unwrap_or(0));
}

fn ends(layout: &Layout, wiring: &Wiring) -> Vec<Ends> {
    let mut all = Vec::new();
    for (index, wire) in wiring.wires.iter().enumerate() {
        let (Some(service), Some(target)) = (
            wiring.node_of(WireTarget::Service(wire.service)),
            wiring.node_of(wire.target),
        ) else {
            continue;
        };
        let (placed, instances) = (&layout.nodes[target], wiring.nodes[service].instances.clone());
        let own = wiring.nodes[target]
            .relations
            .iter()
            .position(|(own, _)| WireTarget::Relation(*own) == wire.target);
        let part = own.map_or(placed.parts.first().copied().unwrap_or(placed.frame), |own| {
            placed.parts[own]
        });
        let y = match wire.target {
            WireTarget::Relation(Relation::Outside(_)) => part.y + ROW / 2,
            WireTarget::Relation(relation) if layout.rows(relation) > 0 => part.y + TITLE + ROW / 2 - 1,
            _ => part.y + part.height / 2,
        };
        all.push(Ends {
            wire: index,
            instances,
            service: layout.nodes[service].frame,
            store: placed.frame,
            part,
            y,
        });
    }
    all
}

/// A wire between columns: direct if no box is in its way, else below the boxes between its ends.
fn across(layout: &Layout, ends: &Ends, y: i32, lanes: &mut i32) -> Vec<RoutePoint> {
    let (service, store) = (ends.service, ends.store);
    let (from, to, way) = match store.x.cmp(&service.x) {
        std::cmp::Ordering::Greater => (service.right(), ends.part.x, 1),
        std::cmp::Ordering::Less => (service.x, ends.part.right(), -1),
        std::cmp::Ordering::Equal => {
            let beside = service.right() + 14;
            return vec![
                (service.right(), y),
                (beside, y),
                (beside, ends.y),
                (ends.part.right(), ends.y),
            ];
        }
    };
    let edge = if way > 0 { store.x } else { store.right() };
    let between = || {
        layout
            .boxes()
            .filter(|other| other.x > from.min(edge) && other.right() < from.max(edge))
    };
    let is_in_the_way = |other: Frame| other.y - 4 < y.max(ends.y) && other.bottom() + 4 > y.min(ends.y);
    if !between().any(is_in_the_way) {
        return vec![(from, y), (to, ends.y)];
    }
    let floor = between().map(Frame::bottom).max().unwrap_or(y) + 8;
    let lane = *lanes % LANES_MAX;
    *lanes += 1;
    let (out, back, below) = (
        from + way * (8 + lane * 3),
        edge - way * (10 + lane * 3),
        floor + lane * LANE,
    );
    vec![
        (from, y),
        (out, y),
        (out, below),
        (back, below),
        (back, ends.y),
        (to, ends.y),
    ]
}
