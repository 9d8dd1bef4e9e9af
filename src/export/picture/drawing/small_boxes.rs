//! Draws the boxes of the zigzag. They say only what is there: no kind of store, no empty memory.

use super::boxes::{edge_note, line, remark, service_frame, store_frame, tag};
use super::pen::{Anchor, Pen, TextStyle};
use crate::base::texts::{self, Language};
use crate::base::xml::escaped;
use crate::export::picture::layout::zigzag::{
    ICON, INSET, NOTE, ROW, TEXT_INSET, TITLE, VALUE, fits_one_line, store_name,
};
use crate::export::picture::layout::{Frame, Layout, PlacedNode};
use crate::export::picture::room::RelationRoom;
use crate::export::picture::scene::{Contents, InstanceState, Line, Scene};
use crate::export::picture::wiring::Node;
use crate::export::text_width::{bold, plain};
use crate::model::program::Party;

pub fn draw(pen: &mut Pen, (node, placed): (&Node, &PlacedNode), layout: &Layout, scene: &Scene, language: Language) {
    match (node.party, placed.parts.as_slice()) {
        (_, []) => {}
        // The shared box of many instances shows the one that matters now.
        (Party::Service(_), [frame]) => {
            if let Some(state) = scene.foremost(node) {
                instance(pen, state, *frame, language);
            }
            if node.instances.len() > 1 {
                edge_note(pen, &format!("× {}", node.instances.len()), below_rows(*frame));
            }
        }
        (Party::Service(_), frames) => {
            let Frame { x, y, width, height } = placed.frame;
            pen.rect(Frame::new(x - 2, y - 2, width + 4, height + 4), 10, "line", None);
            for ((_, state), frame) in scene.instances_of(node).zip(frames) {
                instance(pen, state, *frame, language);
            }
        }
        _ => store(pen, (node, placed), layout, scene, language),
    }
}

fn instance(pen: &mut Pen, state: &InstanceState, frame: Frame, language: Language) {
    let (x, room) = (frame.x + INSET + TEXT_INSET, frame.width - 2 * (INSET + TEXT_INSET));
    service_frame(pen, frame, state.is_acting);
    let status = &state.status;
    let is_usual = state.has_usual_status(language);
    let is_bare = is_usual && state.memory.is_empty() && state.variable.is_empty();
    let name = (frame.x + frame.width / 2, frame.y + if is_bare { 25 } else { 17 });
    pen.text(name, Anchor::Middle, TextStyle::Bold, "text", &state.name, room);
    match state.memory.first() {
        _ if !is_usual => remark(pen, status, (x, frame.y + 33), room),
        Some(item) => {
            let chip = Frame::new(frame.x + INSET, frame.y + 20, frame.width - 2 * INSET, ROW - 4);
            line(pen, item, chip, TEXT_INSET);
        }
        None => {}
    }
    pen.text(
        (x, frame.bottom() - 5),
        Anchor::Start,
        TextStyle::Plain,
        "text",
        &state.variable,
        room,
    );
    pen.close();
    if state.memory.len() > 1 && is_usual {
        edge_note(pen, &format!("+{}", state.memory.len() - 1), frame);
    }
    state.tag.into_iter().for_each(|text| tag(pen, text, frame, 4));
}

fn store(pen: &mut Pen, (node, placed): (&Node, &PlacedNode), layout: &Layout, scene: &Scene, language: Language) {
    let (frame, outage) = (placed.frame, scene.outages.get(&node.party));
    store_frame(pen, node.party, frame, outage.is_some(), (5, 4));
    let at = (frame.x + ICON, frame.y + 15);
    pen.text(
        at,
        Anchor::Start,
        TextStyle::Plain,
        "muted",
        store_name(node),
        frame.width - ICON,
    );
    let shown = node
        .relations
        .iter()
        .zip(&placed.parts)
        .filter(|(_, part)| part.width > 0);
    for ((relation, name), part) in shown {
        let (contents, room) = (&scene.stores[relation], layout.rooms[relation]);
        let (lines, more) = contents.drawn(room.rows);
        let (x, width) = (part.x + INSET, part.width - 2 * INSET);
        let count = if more > 0 { format!("+{more}") } else { String::new() };
        let mut rest = *part;
        pen.open("", &[], &format!(" data-relation=\"{}\"", escaped(name)));
        if matches!(node.party, Party::Outside(_)) {
            if more > 0 {
                edge_note(pen, &count, below_rows(frame));
            }
        } else {
            pen.rect(*part, 6, "surface", None);
            let y = part.y + 13;
            pen.text((x, y), Anchor::Start, TextStyle::Bold, "text", name, width);
            let free = (width - bold(name)).max(plain(&count));
            pen.text((x + width, y), Anchor::End, TextStyle::Plain, "muted", &count, free);
            rest = Frame::new(part.x, part.y + TITLE, part.width, part.height - TITLE);
        }
        if lines.is_empty() && more == 0 && room.rows > 0 {
            let text = match node.party {
                Party::Outside(_) => texts::picture_no_call(language),
                _ => texts::picture_empty(language),
            };
            pen.text((x, rest.y + 13), Anchor::Start, TextStyle::Plain, "muted", text, width);
        }
        rows(pen, (&lines, contents), room, rest);
        pen.close();
    }
    pen.close();
    outage.into_iter().for_each(|text| tag(pen, text, frame, 0));
}

/// Draws rows and notes. A value that does not fit beside its key stands below it, as far as there is room; warnings get it first.
fn rows(pen: &mut Pen, (lines, contents): (&[Line], &Contents), room: RelationRoom, frame: Frame) {
    let (x, width) = (frame.x + INSET, frame.width - 2 * INSET);
    let is_long = |own: &Line| !own.detail.is_empty() && !fits_one_line(&own.key, &own.detail, own.is_marked(), width);
    let notes = &contents.notes[..contents.notes.len().min(room.notes)];
    let mut spare = (frame.height - lines.len() as i32 * ROW - notes.len() as i32 * NOTE) / VALUE;
    let mut is_high = vec![false; lines.len()];
    for wants_warning in [true, false] {
        for (index, own) in lines.iter().enumerate() {
            if own.is_marked() == wants_warning && (wants_warning || room.has_state) && is_long(own) && spare > 0 {
                (is_high[index], spare) = (true, spare - 1);
            }
        }
    }
    let mut y = frame.y;
    for (own, is_high) in lines.iter().zip(is_high) {
        let height = ROW + if is_high { VALUE } else { 0 };
        line(pen, own, Frame::new(x, y, width, height - 2), TEXT_INSET);
        y += height;
    }
    for (own, row) in notes.iter().zip(0..) {
        remark(pen, own, (x, y.max(frame.y + ROW) + row * NOTE + 11), width);
    }
}

/// The rows of a small box reach its lower edge, so a note on that edge stands a little lower.
fn below_rows(frame: Frame) -> Frame {
    Frame::new(frame.x, frame.y, frame.width, frame.height + INSET)
}
