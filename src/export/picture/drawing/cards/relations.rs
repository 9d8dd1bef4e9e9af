//! Draws a table, queue or outside party in its card: as one line, or with its rows below its name.

use crate::base::texts::{self, Language};
use crate::base::xml::escaped;
use crate::export::picture::drawing::boxes::{line, remark};
use crate::export::picture::drawing::pen::{Anchor, Pen, TextStyle, item_token};
use crate::export::picture::layout::Frame;
use crate::export::picture::layout::cards::sizes::{HEAD, ICON, INDENT, INSET, NOTE, ROW, TEXT_INSET};
use crate::export::picture::room::{RelationRoom, VALUE_GAP};
use crate::export::picture::scene::{Line, Look, Scene};
use crate::export::picture::wires::WireTarget;
use crate::export::picture::wiring::Wiring;
use crate::export::text_width::{bold, plain};
use crate::model::program::Relation;

pub struct RelationDrawing<'a> {
    pub relation: Relation,
    pub name: &'a str,
    /// "↩ Shop"; mostly empty.
    pub label: &'a str,
    /// Its name is the head of the card, and is drawn with that.
    pub has_head: bool,
    pub room: RelationRoom,
    pub frame: Frame,
}

impl RelationDrawing<'_> {
    pub fn draw(&self, pen: &mut Pen, wiring: &Wiring, scene: &Scene, language: Language) {
        let (frame, contents) = (self.frame, &scene.stores[&self.relation]);
        let (rows, more) = contents.drawn(self.room.rows);
        let is_used = scene.motion.as_ref().map(|motion| motion.target) == Some(WireTarget::Relation(self.relation));
        let class = if is_used { "in-use" } else { "" };
        pen.open(class, &[], &format!(" data-relation=\"{}\"", escaped(self.name)));
        if !self.has_head {
            self.draw_light(pen, wiring, scene);
            draw_name(pen, self.name, frame, "text");
        }

        let count = if more > 0 { format!("+{more}") } else { String::new() };
        let count_width = self.room.count_width.max(plain(&count));
        let at = (frame.right() - INSET, frame.y + 14);
        pen.text(at, Anchor::End, TextStyle::Plain, "muted", &count, count_width);

        let mut y = frame.y + if self.has_head { HEAD } else { ROW };
        let (x, width) = (frame.x + INSET, frame.width - 2 * INSET);
        let right = at.0 - if more > 0 { count_width } else { 0 };
        if !self.room.is_one_line || rows.is_empty() {
            draw_label(
                pen,
                self.label,
                Frame {
                    width: right + INSET - frame.x,
                    ..frame
                },
            );
        }
        if self.room.is_one_line {
            let left = frame.x
                + INDENT
                + if self.has_head {
                    ICON + bold(self.name)
                } else {
                    INDENT + plain(self.name)
                };
            let place = Frame::new(left, frame.y + 1, right - left, ROW - 2);
            rows.iter().for_each(|row| draw_beside_name(pen, row, self.room, place));
        } else {
            if rows.is_empty() && more == 0 {
                let text = match self.relation {
                    Relation::Outside(_) => texts::picture_no_call(language),
                    _ => texts::picture_empty(language),
                };
                // Below a plain name it is indented, or it would look like a further name.
                let indent = if self.has_head { INSET } else { 2 * INDENT };
                pen.text(
                    (x + indent, y + 13),
                    Anchor::Start,
                    TextStyle::Plain,
                    "muted",
                    text,
                    width,
                );
            }
            for (row, number) in rows.iter().zip(0..) {
                let place = Frame::new(x, y + number * ROW, width, ROW - 2);
                line(pen, &fitting(row, width), place, TEXT_INSET);
            }
            y += rows.len().max(1) as i32 * ROW;
        }
        for (note, number) in contents.notes.iter().take(self.room.notes).zip(0..) {
            remark(pen, note, (x, y + number * NOTE + 11), width);
        }
        pen.close();
    }

    /// A card has no arrows inside. So a line lights up when a step uses it, and is red where the way of a lost item breaks off.
    fn draw_light(&self, pen: &mut Pen, wiring: &Wiring, scene: &Scene) {
        let target = WireTarget::Relation(self.relation);
        let is_table = matches!(self.relation, Relation::Table { .. });
        let mut rows = scene.stores[&self.relation].lines.iter();
        if let Some(motion) = scene.motion.as_ref().filter(|motion| motion.target == target) {
            let colour = match motion.is_refused {
                true => "odd".to_owned(),
                false => item_token(&motion.items, ""),
            };
            pen.rect(self.frame, 5, "surface", Some((&colour, 1.25, motion.is_refused)));
        } else if is_table && scene.misses(wiring, target) && rows.all(|row| row.look != Look::Missing) {
            pen.rect(self.frame, 5, "bad-soft", Some(("bad", 1.25, true)));
        }
    }
}

pub fn draw_name(pen: &mut Pen, name: &str, frame: Frame, colour: &str) {
    let at = (frame.x + INDENT, frame.y + 14);
    pen.text(at, Anchor::Start, TextStyle::Plain, colour, name, frame.width - INDENT);
}

/// At the right end of a line.
pub fn draw_label(pen: &mut Pen, label: &str, frame: Frame) {
    if !label.is_empty() {
        let at = (frame.right() - INDENT, frame.y + 14);
        pen.text(at, Anchor::End, TextStyle::Plain, "muted", label, frame.width);
    }
}

/// The row is as wide as its texts, and stands at the right end of `place`.
fn draw_beside_name(pen: &mut Pen, row: &Line, room: RelationRoom, place: Frame) {
    let mut row = fitting(row, place.width);
    if !row.is_marked() && (!room.has_state || width_of(&row) > place.width) {
        row.detail.clear();
    }
    let width = width_of(&row).min(place.width);
    let frame = Frame::new(place.right() - width, place.y, width, place.height);
    line(pen, &row, frame, TEXT_INSET);
}

/// A moved fault can bring a mark for which the row has no room yet. Then its key gives way or, if that is not enough, its words.
fn fitting(row: &Line, width: i32) -> Line {
    let mut shown = row.clone();
    if row.is_marked() && width_of(row) > width {
        shown.key.clear();
        if width_of(&shown) > width {
            shown.key.clone_from(&row.key);
            shown.detail.clear();
        }
    }
    shown
}

fn width_of(row: &Line) -> i32 {
    let detail = match row.detail.as_str() {
        "" => 0,
        words if row.is_marked() => VALUE_GAP / 2 + bold(words),
        value => VALUE_GAP / 2 + plain(value),
    };
    2 * TEXT_INSET + bold(&row.key) + detail
}
