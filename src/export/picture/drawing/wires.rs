//! Draws what happens on a wire or arrow: its use at the play head, a loss, and the thing that travels.

use super::pen::{Anchor, Pen, TextStyle, item_token};
use crate::export::picture::layout::{Frame, RoutePoint, arrowhead, path};
use crate::export::picture::scene::Motion;
use crate::export::text_width::bold;

/// A thing on its way along a wire. The stylesheet of the page moves it.
#[derive(Clone, Copy, Debug)]
pub struct Travel<'a> {
    pub motion: &'a Motion,
    /// The play head has stepped back over its event.
    pub is_undone: bool,
}

pub(super) fn missed_way(pen: &mut Pen, points: &[RoutePoint]) {
    pen.stroke(&path(points, false), "bad", 2.25, true);
    pen.fill(&arrowhead(points, false), "bad");
}

/// `is_backwards` says that the thing moves from the last point to the first.
pub(super) fn used_way(pen: &mut Pen, points: &[RoutePoint], is_backwards: bool, motion: &Motion) {
    let colour = if motion.is_refused {
        "odd".to_owned()
    } else {
        item_token(&motion.items, "")
    };
    pen.open("", &motion.items, "");
    pen.stroke(&path(points, false), &colour, 2.25, motion.is_refused);
    pen.fill(&arrowhead(points, is_backwards), &colour);
    pen.close();
}

pub(super) fn traveller(pen: &mut Pen, points: &[RoutePoint], is_backwards: bool, travel: Travel<'_>) {
    let motion = travel.motion;
    let path = path(points, is_backwards != travel.is_undone);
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
