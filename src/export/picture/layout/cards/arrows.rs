//! The ways of the arrows between cards. An arrow leaves its line on the right, and enters the other on the left.
//!
//! An arrow to the next column is a curve. Any other is a *detour*: down between two columns, along below the cards, and up again. No two
//! detours share a stretch, except at a line that both leave or enter. An answer is drawn only while a message takes it, straight back.

use super::sizes::{HEAD, ROW, SERVICE};
use crate::export::picture::cards::{Arrow, ArrowKind, CardFlow, LineId};
use crate::export::picture::layout::PlacedNode;
use crate::export::picture::layout::routes::RoutePoint;

/// Between two detours that run side by side.
const APART: i32 = 5;
/// Between a card and the nearest detour that leaves it, that enters it, and that passes below it.
const LEAVING: i32 = 9;
const ENTERING: i32 = 13;
const BELOW: i32 = 12;

fn is_detour(flow: &CardFlow, arrow: &Arrow) -> bool {
    arrow.kind != ArrowKind::Answer && flow.column_of(arrow.from.card) + 1 != flow.column_of(arrow.to.card)
}

fn detours(flow: &CardFlow) -> impl Iterator<Item = &Arrow> {
    flow.arrows.iter().filter(|arrow| is_detour(flow, arrow))
}

/// The most that the detours add to the height of the picture.
pub fn height_below(flow: &CardFlow) -> i32 {
    detours(flow).count() as i32 * APART
}

/// The width that the detours need before a column.
pub fn width_in_gutter(flow: &CardFlow, column: usize) -> i32 {
    let leaving = detours(flow).filter(|arrow| flow.column_of(arrow.from.card) + 1 == column);
    let entering = detours(flow).filter(|arrow| flow.column_of(arrow.to.card) == column);
    let width = |count: usize, first: i32| if count > 0 { first + count as i32 * APART } else { 0 };
    width(leaving.count(), LEAVING) + width(entering.count(), ENTERING)
}

/// The height at which an arrow meets a line: beside its name.
pub fn y_of(nodes: &[PlacedNode], id: LineId) -> i32 {
    let line = nodes[id.card].parts[id.line];
    let name_height = if line.height == SERVICE {
        SERVICE
    } else {
        line.height.clamp(ROW, HEAD)
    };
    line.y + name_height / 2
}

/// Returns the points of each arrow.
pub fn routed(flow: &CardFlow, nodes: &[PlacedNode]) -> Vec<Vec<RoutePoint>> {
    let mut ways: Vec<Vec<RoutePoint>> = Vec::new();
    for arrow in &flow.arrows {
        let start = (nodes[arrow.from.card].frame.right(), y_of(nodes, arrow.from));
        let end = (nodes[arrow.to.card].frame.x, y_of(nodes, arrow.to));
        ways.push(match arrow.kind {
            ArrowKind::Answer => vec![
                (nodes[arrow.from.card].frame.x, start.1),
                (nodes[arrow.to.card].frame.right(), end.1),
            ],
            _ if is_detour(flow, arrow) => detour((start, end), nodes, &ways),
            _ => vec![start, end],
        });
    }
    ways
}

fn detour(
    (start, end): (RoutePoint, RoutePoint),
    nodes: &[PlacedNode],
    earlier: &[Vec<RoutePoint>],
) -> Vec<RoutePoint> {
    let earlier = Vec::from_iter(earlier.iter().filter(|way| way.len() > 2));
    let leaving = earlier.iter().filter(|way| way[0].0 == start.0).count() as i32;
    let entering = earlier.iter().filter(|way| way[5].0 == end.0).count() as i32;
    let (down, up) = (start.0 + LEAVING + leaving * APART, end.0 - ENTERING - entering * APART);

    let (left, right) = (down.min(up), down.max(up));
    let passed = nodes
        .iter()
        .filter(|node| left < node.frame.right() && node.frame.x < right);
    let floor = passed.map(|node| node.frame.bottom()).max().unwrap_or(start.1);
    // If both ends lie lower than the cards between them, it need not go down at all.
    let mut below = (floor + BELOW).max(start.1.min(end.1));
    let is_taken = |y: i32| {
        earlier.iter().any(|way| {
            let ((x1, level), (x2, _)) = (way[2], way[3]);
            (level - y).abs() < APART && x1.min(x2) < right + APART && left < x1.max(x2) + APART
        })
    };
    while is_taken(below) {
        below += 1;
    }
    vec![start, (down, start.1), (down, below), (up, below), (up, end.1), end]
}
