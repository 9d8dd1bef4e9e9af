//! Draws a scene as SVG elements. They have plain attributes, so that slide programs show them as a browser does.
//!
//! The page relies on these marks: `data-item` (the items of a row or wire), `data-relation` (a table, queue or outside party), and the
//! classes `picture-box`, `picture-row`, `breach`, `refused` and `traveller`.

mod boxes;
mod pen;
mod small_boxes;

use super::Palette;
use super::layout::Route;
use super::layout::{Frame, Layout, zigzag};
use super::scene::{Motion, Scene};
use super::wiring::{WireTarget, Wiring};
use crate::base::texts::Language;
use crate::export::text_width::{bold, plain};
use pen::{Anchor, Pen, TextStyle, item_token};

/// A thing on its way along a wire. The stylesheet of the page moves it.
#[derive(Clone, Copy, Debug)]
pub struct Travel<'a> {
    pub motion: &'a Motion,
    /// The play head has stepped back over its event.
    pub is_undone: bool,
}

/// Returns the elements of the picture, without the `svg` element around them.
pub fn svg(
    (wiring, layout, scene): (&Wiring, &Layout, &Scene),
    travel: Option<Travel<'_>>,
    palette: Palette,
    language: Language,
) -> String {
    let mut pen = Pen::new(palette);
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
    let used_way = active
        .as_ref()
        .and_then(|(used, _)| layout.routes.iter().find(|route| route.wire == used.wire));
    for route in routes.filter(|route| used_way.is_none_or(|used| used.points != route.points)) {
        let wire = &wiring.wires[route.wire];
        pen.stroke(&route.path(false), "line-strong", 1.25, false);
        for (is_shown, is_inward) in [(wire.is_inward, true), (wire.is_outward, false)] {
            if is_shown {
                pen.fill(&route.head(is_inward), "line-strong");
            }
        }
    }
    for route in missed {
        pen.stroke(&route.path(false), "bad", 2.25, true);
        pen.fill(&route.head(false), "bad");
    }
    if let Some((route, motion)) = active {
        let colour = if motion.is_refused {
            "odd".to_owned()
        } else {
            item_token(&motion.items, "")
        };
        pen.open("", &motion.items, "");
        pen.stroke(&route.path(false), &colour, 2.25, motion.is_refused);
        pen.fill(&route.head(motion.is_inward), &colour);
        pen.close();
    }
    for route in layout.routes.iter().filter(|_| !layout.is_upright) {
        label(&mut pen, route, wiring.wires[route.wire].label, layout, &mut labels);
    }
    if let Some((travel, route)) = travel.and_then(|travel| Some((travel, route_of(travel.motion)?))) {
        traveller(&mut pen, &route, travel);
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

fn traveller(pen: &mut Pen, route: &Route, travel: Travel<'_>) {
    let motion = travel.motion;
    let path = route.path(motion.is_inward != travel.is_undone);
    let width = bold(&motion.label) + 16;
    pen.open("traveller", &[], &format!(" style=\"offset-path:path('{path}')\""));
    pen.rect(
        Frame::new(-width / 2, -10, width, 20),
        10,
        &item_token(&motion.items, ""),
        None,
    );
    pen.text((0, 4), Anchor::Middle, TextStyle::Bold, "surface", &motion.label, width);
    pen.close();
}
