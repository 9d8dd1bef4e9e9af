//! Draws a flow of cards: each card with its lines, then the arrows, then the tags, which may lie on both.

mod arrows;
mod relations;
mod services;

use super::boxes::{icon, tag};
use super::pen::{Anchor, Pen, TextStyle};
use super::wires::Travel;
use crate::base::texts::Language;
use crate::base::xml::escaped;
use crate::export::picture::cards::{Card, CardLine};
use crate::export::picture::layout::cards::sizes::{ICON, INDENT, INSET};
use crate::export::picture::layout::{Frame, Layout, PlacedNode};
use crate::export::picture::scene::Scene;
use crate::export::picture::wiring::Wiring;
use crate::export::text_width::{bold, plain};
use crate::model::program::Party;
use relations::RelationDrawing;

pub fn draw(pen: &mut Pen, picture: (&Wiring, &Layout, &Scene), travel: Option<Travel<'_>>, language: Language) {
    let (wiring, layout, scene) = picture;
    let cards = || wiring.flow.cards.iter().zip(&layout.nodes);
    for (card, placed) in cards() {
        draw_card(pen, (card, placed), picture, language);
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

fn draw_card(
    pen: &mut Pen,
    (card, placed): (&Card, &PlacedNode),
    (wiring, layout, scene): (&Wiring, &Layout, &Scene),
    language: Language,
) {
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
    for (line, frame) in lines() {
        let name = name_of(line, wiring);
        match line {
            CardLine::Service(service) => services::draw(pen, *service, frame, (wiring, scene), language),
            CardLine::Database(_) | CardLine::Topic(..) => draw_head(pen, card.owner, name, frame, wiring),
            CardLine::Store(relation) => {
                let room = layout.rooms[relation];
                let (_, more) = scene.stores[relation].folded(room.rows);
                let width = frame.width - if more > 0 { room.count_width } else { 0 };
                draw_head(pen, card.owner, name, Frame { width, ..frame }, wiring);
            }
            CardLine::Group(..) => {
                pen.stroke(&format!("M{} {}h{}", frame.x, frame.y, frame.width), "line", 1.0, false);
                relations::draw_name(pen, name, frame, "text");
            }
            CardLine::Member(_) => {}
        }
    }

    let folded = Vec::from_iter(lines().filter(|(line, _)| layout.is_folded(line)));
    if let Some((_, frame)) = folded.first() {
        relations::draw_name(pen, &format!("+{}", folded.len()), *frame, "muted");
    }
    for (line, frame) in lines().filter(|(line, _)| !layout.is_folded(line)) {
        if let Some(relation) = line.relation() {
            let drawing = RelationDrawing {
                relation,
                name: wiring.name_of(relation),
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
        CardLine::Database(name) | CardLine::Topic(_, name) | CardLine::Group(_, name) => name,
    }
}

/// The icon and the name of a card and, if there is room, the product of its broker.
fn draw_head(pen: &mut Pen, owner: Party, name: &str, frame: Frame, wiring: &Wiring) {
    let (x, y) = (frame.x + ICON, frame.y + 14);
    let room = frame.right() - INSET - x;
    icon(pen, owner, (frame.x + 4, frame.y + 3));
    pen.text((x, y), Anchor::Start, TextStyle::Bold, "text", name, room);

    let rest = room - bold(name) - INDENT - INSET;
    if let Some(product) = wiring.product_of(owner).filter(|product| plain(product) <= rest) {
        let at = (x + room - INSET, y);
        pen.text(at, Anchor::End, TextStyle::Plain, "muted", product, rest);
    }
}
