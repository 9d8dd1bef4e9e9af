//! Draws a flow of cards: each card with its lines, then the arrows, then the tags, which may lie on both.

mod arrows;
mod relations;
mod services;

use super::boxes::{icon, tag};
use super::pen::{Anchor, Pen, TextStyle};
use super::wires::Travel;
use crate::base::texts::Language;
use crate::base::xml::escaped;
use crate::export::picture::cards::{CardLine, LineId};
use crate::export::picture::layout::cards::sizes::{ICON, INDENT, INSET, label_width};
use crate::export::picture::layout::{Frame, Layout};
use crate::export::picture::scene::Scene;
use crate::export::picture::wiring::Wiring;
use crate::export::text_width::{bold, plain};
use crate::model::program::Party;
use relations::RelationDrawing;

pub fn draw(pen: &mut Pen, picture: (&Wiring, &Layout, &Scene), travel: Option<Travel<'_>>, language: Language) {
    let (wiring, layout, scene) = picture;
    let cards = || wiring.flow.cards.iter().zip(&layout.nodes);
    for index in 0..wiring.flow.cards.len() {
        draw_card(pen, index, picture, language);
    }
    arrows::draw(pen, picture);
    for (card, placed) in cards() {
        services::draw_tags(pen, (card, placed), wiring, scene);
        if let (Some(outage), false) = (scene.outages.get(&card.owner), matches!(card.owner, Party::Service(_))) {
            // At the left, since the tag of the first service has the right.
            let left = Frame::new(placed.frame.x, placed.frame.y, bold(outage) + 20, 0);
            tag(pen, outage, left, 4);
        }
    }
    if let Some(travel) = travel {
        arrows::draw_traveller(pen, (wiring, layout), travel);
    }
}

fn draw_card(pen: &mut Pen, index: usize, (wiring, layout, scene): (&Wiring, &Layout, &Scene), language: Language) {
    let (card, placed) = (&wiring.flow.cards[index], &layout.nodes[index]);
    let label_of = |line: usize| wiring.answer_label(LineId { card: index, line });
    let (radius, fill) = match card.owner {
        Party::Database(_) | Party::Service(_) => (9, "together"),
        Party::Broker(_) => (12, "surface"),
        Party::Outside(_) => (1, "surface"),
    };
    let is_down = scene.outages.contains_key(&card.owner);
    let name = card.lines.first().map_or("", |line| name_of(line, wiring));
    pen.open("picture-box", &[], &format!(" data-card=\"{}\"", escaped(name)));
    pen.rect(placed.frame, radius, fill, Some(("line-strong", 1.0, is_down)));

    let lines = || card.lines.iter().zip(placed.parts.iter().copied());
    for (number, (line, frame)) in lines().enumerate() {
        let name = name_of(line, wiring);
        match line {
            CardLine::Service(service) => {
                let inputs = lines()
                    .skip(number + 1)
                    .take_while(|(line, _)| matches!(line, CardLine::Input(_)));
                let bottom = inputs.last().map_or(frame.bottom(), |(_, last)| last.bottom() + 2);
                services::draw(pen, *service, (frame, bottom), (wiring, scene), language);
            }
            CardLine::Input(input) => services::draw_input(pen, input, frame, wiring),
            CardLine::Database(_) | CardLine::Topic(..) => draw_head(pen, index, name, frame, wiring),
            CardLine::Store(relation) => {
                let room = layout.rooms[relation];
                let (rows, more) = scene.stores[relation].folded(room.rows);
                let count = if more > 0 { room.count_width } else { 0 };
                // A message takes the place of the product.
                let width = match room.is_one_line && !rows.is_empty() {
                    true => ICON + bold(name) + INSET,
                    false => frame.width - count - label_width(&label_of(number)),
                };
                draw_head(pen, index, name, Frame { width, ..frame }, wiring);
            }
            CardLine::Group(..) => {
                pen.stroke(&format!("M{} {}h{}", frame.x, frame.y, frame.width), "line", 1.0, false);
                relations::draw_name(pen, name, frame, "text");
                relations::draw_label(pen, &label_of(number), frame);
            }
            CardLine::Member(_) => {}
        }
    }

    let folded = Vec::from_iter(lines().filter(|(line, _)| layout.is_folded(line)));
    if let Some((_, frame)) = folded.first() {
        relations::draw_name(pen, &format!("+{}", folded.len()), *frame, "muted");
    }
    for (number, (line, frame)) in lines().enumerate().filter(|(_, (line, _))| !layout.is_folded(line)) {
        if let Some(relation) = line.relation() {
            let drawing = RelationDrawing {
                relation,
                name: wiring.name_of(relation),
                label: &label_of(number),
                has_head: matches!(line, CardLine::Store(_)),
                room: layout.rooms[&relation],
                frame,
            };
            drawing.draw(pen, wiring, scene, language);
        }
    }
    pen.close();
}

fn name_of<'a>(line: &'a CardLine, wiring: &'a Wiring) -> &'a str {
    match line {
        CardLine::Service(service) => &wiring.node(Party::Service(*service)).name,
        CardLine::Member(relation) | CardLine::Store(relation) => wiring.name_of(*relation),
        CardLine::Input(input) => &input.name,
        CardLine::Database(name) | CardLine::Topic(_, name) | CardLine::Group(_, name) => name,
    }
}

/// The number or icon of a card, its name and, if there is room, the product of its broker.
fn draw_head(pen: &mut Pen, card: usize, name: &str, frame: Frame, wiring: &Wiring) {
    let owner = wiring.flow.cards[card].owner;
    let (x, y) = (frame.x + ICON, frame.y + 14);
    let room = frame.right() - INSET - x;
    match wiring.flow.number_of(card) {
        Some(number) => pen.number((frame.x + 10, frame.y + 10), number),
        None => icon(pen, owner, (frame.x + 4, frame.y + 3)),
    }
    pen.text((x, y), Anchor::Start, TextStyle::Bold, "text", name, room);

    let rest = room - bold(name) - INDENT - INSET;
    if let Some(product) = wiring.product_of(owner).filter(|product| plain(product) <= rest) {
        let at = (x + room - INSET, y);
        pen.text(at, Anchor::End, TextStyle::Plain, "muted", product, rest);
    }
}
