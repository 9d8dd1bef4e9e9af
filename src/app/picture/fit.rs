//! Fits the picture into the room that the lanes leave.

use super::view::PictureView;
use crate::export::picture::{Layout, SMALLEST_CARDS_PERCENT, SMALLEST_PERCENT};

/// The width of the menu of a box, with the space around it.
const MENU_ROOM: i32 = 440;

/// The type is 8 pixels high. That is worth it only if the picture is then whole.
const WHOLE_PERCENT: i32 = 66;

/// Height below cards that scroll. Their signs stand there.
pub const SIGNS: i32 = 20;

/// The size in per cent at which a picture is drawn, given the one at which it would fit.
fn scale(fitting: i32) -> i32 {
    if fitting >= WHOLE_PERCENT {
        fitting.min(100)
    } else {
        SMALLEST_PERCENT
    }
}

pub fn has_cards(picture: &PictureView) -> bool {
    picture.room.has_cards
}

/// The height that the timeline leaves free if it can: that of boxes with all their rows, or of cards with a line for each table.
pub fn wanted_height(picture: &PictureView, width: i32) -> i32 {
    let whole = Layout::of(&picture.wiring, &picture.room, width);
    let (shown_width, shown_height) = shown_size(&whole, width, None);
    shown_height
        + if whole.has_cards && shown_width > width {
            SIGNS
        } else {
            0
        }
}

/// A page that scrolls gives no `height`.
pub fn layout(picture: &PictureView, width: i32, height: Option<i32>) -> Layout {
    if has_cards(picture) {
        return cards(picture, width, height);
    }

    let whole = Layout::of(&picture.wiring, &picture.room, width);
    match height.filter(|height| *height < whole.height) {
        Some(height) => Layout::within(&picture.wiring, &picture.room, width, height),
        None => whole,
    }
}

/// A few cards leave the right side free. The menu of the last one would else cover the others.
fn cards(picture: &PictureView, width: i32, height: Option<i32>) -> Layout {
    let within = |width| Layout::within(&picture.wiring, &picture.room, width, height.unwrap_or(0));
    let (centred, beside_menu) = (within(width), width - MENU_ROOM);
    if !picture.is_own || height.is_none() || centred.width_of_boxes() > beside_menu {
        return centred;
    }
    let mut layout = within(beside_menu);
    layout.width = width;
    layout
}

/// Cards and a zigzag are drawn smaller if they are a little too large for their room, and else scroll.
pub fn shown_size(layout: &Layout, width: i32, height: Option<i32>) -> (i32, i32) {
    if layout.has_cards {
        let by_height = height.map_or(100, |height| 100 * height / layout.height.max(1));
        let fitting = by_height.min(100 * width / layout.width.max(1));
        let percent = fitting.clamp(SMALLEST_CARDS_PERCENT, 100);
        // Rounding down would make the type smaller than this size allows.
        let shown = |length: i32| (length * percent + 99) / 100;
        return (shown(layout.width), shown(layout.height));
    }

    let tall = height.filter(|_| layout.is_upright).unwrap_or(layout.height);
    let by_height = (100 * tall / layout.height.max(1)).max(SMALLEST_PERCENT);
    let percent = scale(100 * width / layout.width.max(1)).min(by_height);
    (layout.width * percent / 100, layout.height * percent / 100)
}
