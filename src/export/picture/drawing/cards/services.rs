//! Draws the line of a service in its card. Its instances share the line.

use crate::base::texts::Language;
use crate::export::picture::cards::{Card, CardLine, InputLine};
use crate::export::picture::drawing::boxes::{line, remark, tag};
use crate::export::picture::drawing::pen::{Anchor, Pen, TextStyle};
use crate::export::picture::layout::cards::sizes::{ICON, INDENT, INSET, ROW, SERVICE, TEXT_INSET};
use crate::export::picture::layout::{Frame, PlacedNode};
use crate::export::picture::scene::{InstanceState, Line, Remark, Scene};
use crate::export::picture::wires::WireTarget;
use crate::export::picture::wiring::Wiring;
use crate::export::text_width::bold;
use crate::model::program::Party;

/// The page scrolls to the lines of the classes `acting` and `tagged`. The box reaches down to `bottom`, around the lines of the inputs.
pub fn draw(
    pen: &mut Pen,
    service: u16,
    (frame, bottom): (Frame, i32),
    (wiring, scene): (&Wiring, &Scene),
    language: Language,
) {
    let node = wiring.node(Party::Service(service));
    let Some(state) = scene.foremost(node) else { return };
    let is_tagged = scene.instances_of(node).any(|(_, state)| state.tag.is_some());
    let is_called = scene.motion.as_ref().map(|motion| motion.target) == Some(WireTarget::Service(service));
    let (class, outline) = match (state.is_acting, is_tagged) {
        (true, true) => ("acting tagged", ("accent", 2.0, false)),
        (true, false) => ("acting", ("accent", 2.0, false)),
        (false, true) => ("tagged", ("bolt-ground", 1.5, false)),
        (false, false) if is_called => ("", ("accent", 1.25, true)),
        (false, false) if scene.misses(wiring, WireTarget::Service(service)) => ("", ("bad", 1.25, true)),
        (false, false) => ("", ("edge", 1.0, false)),
    };
    pen.open(class, &[], "");
    let shape = Frame::new(frame.x, frame.y + 1, frame.width, bottom - frame.y - 2);
    pen.rect(shape, 6, "surface", Some(outline));

    let (x, y, name) = (frame.x + INDENT, frame.y + 16, node.name_with_count());
    let room = frame.width - 2 * INDENT;
    pen.text((x, y), Anchor::Start, TextStyle::Bold, "text", &name, room);
    let name_end = x + bold(&name);
    draw_memory(pen, &state.memory, frame, frame.right() - INSET - name_end - INDENT);
    if frame.height > SERVICE {
        remark(pen, &note(state, language), (x, frame.y + SERVICE + 8), room);
    }
    pen.close();
}

pub fn draw_input(pen: &mut Pen, input: &InputLine, frame: Frame, wiring: &Wiring) {
    pen.open("picture-input", &[], "");
    let number = input.queue.and_then(|queue| wiring.flow.number_of_queue(queue));
    if let Some(number) = number {
        pen.number((frame.x + INDENT + 8, frame.y + 9), number);
    }
    let x = frame.x + INDENT + if number.is_some() { ICON - 2 } else { INDENT };
    pen.text(
        (x, frame.y + 13),
        Anchor::Start,
        TextStyle::Plain,
        "text",
        &input.name,
        frame.right() - x,
    );
    pen.close();
}

/// The first item, with the number of the others: "1001 +2".
fn draw_memory(pen: &mut Pen, items: &[Line], frame: Frame, room: i32) {
    let Some(first) = items.first() else { return };
    let mut shown = first.clone();
    if items.len() > 1 {
        shown.key = format!("{} +{}", first.key, items.len() - 1);
    }
    let width = (bold(&shown.key) + 2 * TEXT_INSET).min(room);
    let chip = Frame::new(frame.right() - INSET - width, frame.y + 4, width, ROW - 3);
    line(pen, &shown, chip, TEXT_INSET);
}

fn note(state: &InstanceState, language: Language) -> Remark {
    if !state.has_usual_status(language) {
        return state.status.clone();
    }
    Remark {
        text: state.variable.clone(),
        ..Remark::default()
    }
}

/// A tag stands on the edge of its line that is away from the tables, and names the instance: "#2 crashed".
pub fn draw_tags(pen: &mut Pen, (card, placed): (&Card, &PlacedNode), wiring: &Wiring, scene: &Scene) {
    let mut is_below_tables = false;
    for (number, (line, frame)) in card.lines.iter().zip(&placed.parts).enumerate() {
        let CardLine::Service(service) = line else {
            is_below_tables |= line.relation().is_some();
            continue;
        };
        let node = wiring.node(Party::Service(*service));
        let tagged = scene.instances_of(node).filter(|(_, state)| state.tag.is_some());
        let Some((instance, state)) = tagged.min_by_key(|(_, state)| state.is_recovered) else {
            continue;
        };
        let text = format!("{}{}", node.number_of(instance), state.tag.unwrap_or_default());
        let inputs = card.lines[number + 1..]
            .iter()
            .take_while(|line| matches!(line, CardLine::Input(_)));
        let y = if is_below_tables {
            placed.parts[number + inputs.count()].bottom() + 7
        } else {
            frame.y
        };
        tag(pen, &text, Frame::new(frame.x, y, frame.width - INSET, 0), 4);
    }
}
