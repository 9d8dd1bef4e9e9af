//! Draws a scene as SVG elements. They have plain attributes, so that slide programs show them as a browser does.
//!
//! The page relies on these marks: `data-item` (the items of a row or wire), `data-relation` (a table, queue or outside party), and the
//! classes `picture-box`, `picture-row`, `breach`, `refused` and `traveller`. Cards also have `data-card` (the name in their first line)
//! and the classes `acting`, `tagged` and `in-use`.

mod boxes;
mod cards;
mod pen;
mod small_boxes;
mod wires;

use super::Palette;
use super::layout::{Frame, Layout, Route, arrowhead, path, zigzag};
use super::scene::{Motion, Scene};
use super::wires::WireTarget;
use super::wiring::Wiring;
use crate::base::texts::Language;
use crate::export::text_width::plain;
use pen::{Anchor, Pen, TextStyle};
use wires::{missed_way, traveller, used_way};

pub use wires::Travel;

/// Returns the elements of the picture, without the `svg` element around them.
pub fn svg(
    (wiring, layout, scene): (&Wiring, &Layout, &Scene),
    travel: Option<Travel<'_>>,
    palette: Palette,
    language: Language,
) -> String {
    let mut pen = Pen::new(palette);
    if layout.has_cards {
        cards::draw(&mut pen, (wiring, layout, scene), travel, language);
        return pen.finish();
    }

    for (node, placed) in wiring.nodes.iter().zip(&layout.nodes) {
        let draw = if layout.is_upright {
            small_boxes::draw
        } else {
            boxes::draw
        };
        draw(&mut pen, (node, placed), layout, scene, language);
    }
    let route_of = |motion: &Motion| route_of(wiring, layout, motion);
    let active = scene
        .motion
        .as_ref()
        .and_then(|motion| Some((route_of(motion)?, motion)));
    let mut labels = Vec::new();
    let missed = Vec::from_iter(layout.routes.iter().filter(|route| scene.missed.contains(&route.wire)));
    // Another wire on the way of a missed one would fill the gaps between its dashes.
    let is_drawn = |route: &&Route| !route.is_spare && missed.iter().all(|missed| missed.points != route.points);
    let routes = layout.routes.iter().filter(is_drawn);
    let used_route = active
        .as_ref()
        .and_then(|(used, _)| layout.routes.iter().find(|route| route.wire == used.wire));
    for route in routes.filter(|route| used_route.is_none_or(|used| used.points != route.points)) {
        let wire = &wiring.wires[route.wire];
        pen.stroke(&path(&route.points, false), "line-strong", 1.25, false);
        for (is_shown, is_inward) in [(wire.is_inward, true), (wire.is_outward, false)] {
            if is_shown {
                pen.fill(&arrowhead(&route.points, is_inward), "line-strong");
            }
        }
    }
    for route in missed {
        missed_way(&mut pen, &route.points);
    }
    if let Some((route, motion)) = active {
        used_way(&mut pen, &route.points, motion.is_inward, motion);
    }
    for route in layout.routes.iter().filter(|_| !layout.is_upright) {
        label(&mut pen, route, wiring.wires[route.wire].label, layout, &mut labels);
    }
    if let Some((travel, route)) = travel.and_then(|travel| Some((travel, route_of(travel.motion)?))) {
        traveller(&mut pen, &route.points, travel.motion.is_inward, travel);
    }
    pen.finish()
}

/// The way that a thing takes between its instance and its target.
fn route_of(wiring: &Wiring, layout: &Layout, motion: &Motion) -> Option<Route> {
    let mut routes = layout.routes.iter();
    let route = routes
        .find(|route| route.instances.contains(&motion.instance) && wiring.wires[route.wire].target == motion.target)?;
    if !layout.is_upright {
        return Some(route.clone());
    }
    let service = wiring.node_of(WireTarget::Service(wiring.wires[route.wire].service))?;
    Some(zigzag::from_instance(route, &layout.nodes[service], motion.instance))
}

/// Writes the label above a wire that is level enough and long enough, unless another label or wire is there.
fn label(pen: &mut Pen, route: &Route, text: &str, layout: &Layout, taken: &mut Vec<Frame>) {
    let [(x1, y1), (x2, y2)] = route.points[..] else { return };
    let width = plain(text);
    let rise = (y2 - y1).abs() * width / (x2 - x1).abs().max(1);
    let own = Frame::new((x1 + x2 - width) / 2, (y1 + y2) / 2 - rise - 17, width, 14);
    let meets = |other: Frame| {
        other.x < own.right() && own.x < other.right() && other.y < own.bottom() && own.y < other.bottom()
    };
    let wires = layout
        .routes
        .iter()
        .filter(|other| *other != route)
        .filter_map(|other| match other.points[..] {
            [(x1, y1), (x2, y2)] => Some(Frame::new(x1.min(x2), y1.min(y2), (x2 - x1).abs(), (y2 - y1).abs() + 1)),
            _ => None,
        });
    let is_free = !wires.chain(layout.boxes()).chain(taken.iter().copied()).any(meets);
    if is_free && own.y >= 0 && rise < 20 && width + 22 <= (x2 - x1).abs() {
        pen.text(
            ((x1 + x2) / 2, own.bottom() - 2),
            Anchor::Middle,
            TextStyle::Plain,
            "muted",
            text,
            width,
        );
        taken.push(own);
    }
}
