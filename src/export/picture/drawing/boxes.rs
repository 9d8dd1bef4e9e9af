//! Draws the box of a service or a store with its contents.

use super::pen::{Anchor, Pen, TextStyle, item_token};
use crate::base::texts::{self, Language};
use crate::base::xml::escaped;
use crate::export::picture::layout::{
    Frame, Layout, MORE, NOTE, PADDING, PlacedNode, SERVICE_PADDING, TITLE, instance_number_width,
};
use crate::export::picture::room::{LINE_PADDING, RING, ROW, VALUE_GAP, line_width};
use crate::export::picture::scene::{InstanceState, Line, Look, Remark, Scene};
use crate::export::picture::wiring::Node;
use crate::export::text_width::{bold, heading, plain};
use crate::model::program::Party;

const DATABASE: &str = "m1 3c0-3 12-3 12 0s-12 3-12 0v8c0 3 12 3 12 0v-8m-12 4c0 3 12 3 12 0";
const BROKER: &str = "m1 2h12m-12 10h12m-10-7v4m4-4v4m4-4v4";
const OUTSIDE: &str = "m1 7a6 6 0 1 0 12 0a6 6 0 1 0-12 0h12m-6-6c-4 3-4 9 0 12c4-3 4-9 0-12";

pub fn draw(pen: &mut Pen, (node, placed): (&Node, &PlacedNode), layout: &Layout, scene: &Scene, language: Language) {
    let instances = scene.instances.range(node.instances.clone());
    if node.places > 1 && !node.shares_box {
        // The two share their wires.
        let Frame { x, y, width, height } = placed.frame;
        pen.rect(Frame::new(x - 2, y - 4, width + 4, height + 8), 10, "line", None);
    }
    match node.party {
        Party::Service(_) if node.shares_box => workers(pen, node, placed, scene),
        Party::Service(_) => {
            (instances.zip(&placed.parts)).for_each(|((_, state), frame)| instance(pen, state, *frame, language))
        }
        _ => store(pen, (node, placed), layout, scene, language),
    }
}

pub fn service_frame(pen: &mut Pen, frame: Frame, is_acting: bool) {
    pen.open("picture-box", &[], "");
    pen.rect(
        frame,
        8,
        "surface",
        Some(if is_acting {
            ("accent", 2.0, false)
        } else {
            ("edge", 1.0, false)
        }),
    );
}

fn instance(pen: &mut Pen, state: &InstanceState, frame: Frame, language: Language) {
    let (x, room) = (frame.x + SERVICE_PADDING, frame.width - 2 * SERVICE_PADDING);
    service_frame(pen, frame, state.is_acting);
    pen.text(
        (x, frame.y + 22),
        Anchor::Start,
        TextStyle::Heading,
        "text",
        &state.name,
        room,
    );
    let chips = Frame::new(x, frame.y + 46, room, ROW - 3);
    if !state.memory.is_empty() || state.status.text != texts::in_memory(language) {
        remark(pen, &state.status, (x, frame.y + 39), room);
    }
    let more = memory(pen, &state.memory, chips);
    // The count stands on the lower edge, where it takes no room from a name.
    if !more.is_empty() {
        edge_note(pen, &more, frame);
    }
    pen.text(
        (x, chips.bottom() + 17),
        Anchor::Start,
        TextStyle::Plain,
        "text",
        &state.variable,
        room,
    );
    pen.close();
    state.tag.into_iter().for_each(|text| tag(pen, text, frame, 0));
}

/// Instances that share a box: one line each.
fn workers(pen: &mut Pen, node: &Node, placed: &PlacedNode, scene: &Scene) {
    let (frame, instances) = (placed.frame, scene.instances.range(node.instances.clone()));
    let (x, room, number) = (
        frame.x + SERVICE_PADDING,
        frame.width - 2 * SERVICE_PADDING,
        instance_number_width(node),
    );
    service_frame(pen, frame, instances.clone().any(|(_, state)| state.is_acting));
    pen.text(
        (x, frame.y + 20),
        Anchor::Start,
        TextStyle::Heading,
        "text",
        &node.name,
        heading(&node.name),
    );
    pen.text(
        (x + room, frame.y + 20),
        Anchor::End,
        TextStyle::Plain,
        "muted",
        &format!("× {}", node.instances.len()),
        room,
    );
    for ((id, state), part) in instances.zip(&placed.parts) {
        let colour = if state.is_acting { "accent" } else { "muted" };
        pen.text(
            (x, part.y + 17),
            Anchor::Start,
            TextStyle::Bold,
            colour,
            &format!("#{}", id - node.instances.start + 1),
            number,
        );
        // A line has room for the tag or for the present state.
        let is_at_work = state.is_recovered && !state.memory.is_empty();
        match (state.tag.filter(|_| !is_at_work), state.status.tone) {
            (Some(tag), _) => pen.text(
                (x + number, part.y + 17),
                Anchor::Start,
                TextStyle::Bold,
                "odd",
                tag,
                room - number,
            ),
            (None, Some(_)) => remark(pen, &state.status, (x + number, part.y + 17), room - number),
            (None, None) => {
                let chips = Frame::new(x + number, part.y + 2, room - number - MORE, ROW - 3);
                let more = memory(pen, &state.memory, chips);
                pen.text(
                    (x + room, part.y + 17),
                    Anchor::End,
                    TextStyle::Plain,
                    "muted",
                    &more,
                    MORE,
                );
            }
        }
    }
    pen.close();
}

/// Draws the items in memory side by side. Returns "+2" for those that do not fit.
fn memory(pen: &mut Pen, items: &[Line], frame: Frame) -> String {
    let mut x = frame.x;
    for (index, item) in items.iter().enumerate() {
        let (width, room) = (line_width(&item.key, 0), frame.right() - x);
        if index > 0 && width > room {
            return format!("+{}", items.len() - index);
        }
        line(
            pen,
            item,
            Frame::new(
                x,
                frame.y,
                if items.len() == 1 { room } else { width.min(room) },
                frame.height,
            ),
            LINE_PADDING,
        );
        x += width + 3;
    }
    String::new()
}

/// A word on the upper edge of a box: "crashed".
pub fn tag(pen: &mut Pen, text: &str, frame: Frame, raised: i32) {
    let width = (bold(text) + 12).min(frame.width);
    let left = (frame.right() - width - 4).max(frame.x);
    let own = Frame::new(left, frame.y - 10, width, 18 - raised);
    pen.rect(own, 4, "bolt-ground", None);
    pen.text(
        (own.x + width / 2, own.y + 13 - raised / 2),
        Anchor::Middle,
        TextStyle::Bold,
        "bolt",
        text,
        width,
    );
}

/// Begins the box of a store. `inset` is the distance of its icon from the corner.
pub fn store_frame(pen: &mut Pen, party: Party, frame: Frame, is_down: bool, inset: (i32, i32)) {
    let (radius, fill) = match party {
        Party::Database(_) | Party::Broker(_) => (10, "together"),
        _ => (1, "surface"),
    };
    pen.open("picture-box", &[], "");
    pen.rect(frame, radius, fill, Some(("line-strong", 1.25, is_down)));
    icon(pen, party, (frame.x + inset.0, frame.y + inset.1));
}

pub fn icon(pen: &mut Pen, party: Party, (x, y): (i32, i32)) {
    let drawing = match party {
        Party::Database(_) => DATABASE,
        Party::Broker(_) => BROKER,
        _ => OUTSIDE,
    };
    pen.stroke(&format!("M{x} {y}{drawing}"), "muted", 1.25, false);
}

fn store(pen: &mut Pen, (node, placed): (&Node, &PlacedNode), layout: &Layout, scene: &Scene, language: Language) {
    let frame = placed.frame;
    let outage = scene.outages.get(&node.party);
    store_frame(pen, node.party, frame, outage.is_some(), (9, 7));
    let name = frame.x + 28 + plain(node.kind) + 5;
    pen.text(
        (name - 5, frame.y + 18),
        Anchor::End,
        TextStyle::Plain,
        "muted",
        node.kind,
        frame.width,
    );
    pen.text(
        (name, frame.y + 18),
        Anchor::Start,
        TextStyle::Bold,
        "text",
        &node.name,
        frame.right() - name,
    );
    for ((relation, name), part) in node.relations.iter().zip(&placed.parts) {
        let (contents, room) = (&scene.stores[relation], layout.rooms[relation]);
        let (lines, more) = contents.drawn(room.rows);
        let (x, width, mut y) = (part.x + PADDING, part.width - 2 * PADDING, part.y);
        let count = match (contents.count, lines.is_empty()) {
            (0, true) if room.rows > 0 => String::new(),
            (0, true) => texts::picture_empty(language).to_owned(),
            (count, true) => texts::picture_count(language, &count),
            _ if more > 0 => texts::picture_more(language, &more),
            _ => String::new(),
        };
        let mut notes = contents.notes.clone();
        pen.open("", &[], &format!(" data-relation=\"{}\"", escaped(name)));
        if matches!(node.party, Party::Outside(_)) {
            // An outside party has no title line for its count.
            match (contents.count, lines.is_empty()) {
                (0, true) => pen.text(
                    (x + 3, y + 15),
                    Anchor::Start,
                    TextStyle::Plain,
                    "muted",
                    texts::picture_no_call(language),
                    width,
                ),
                _ if room.notes > notes.len() => notes.push(Remark {
                    text: count,
                    ..Remark::default()
                }),
                _ if more > 0 => edge_note(pen, &count, frame),
                _ => {}
            }
        } else {
            pen.rect(*part, 6, "surface", None);
            pen.text((x, y + 15), Anchor::Start, TextStyle::Bold, "text", name, width);
            pen.text(
                (x + width, y + 15),
                Anchor::End,
                TextStyle::Plain,
                "muted",
                &count,
                width - bold(name) - 4,
            );
            y += TITLE;
            if lines.is_empty() && more == 0 && room.rows > 0 {
                pen.text(
                    (x, y + 14),
                    Anchor::Start,
                    TextStyle::Plain,
                    "muted",
                    texts::picture_empty(language),
                    width,
                );
            }
        }
        for (own, row) in lines.iter().zip(0..) {
            line(pen, own, Frame::new(x, y + row * ROW, width, ROW - 3), LINE_PADDING);
        }
        y += lines.len().max(1) as i32 * ROW;
        for (own, row) in notes.iter().take(room.notes).zip(0..) {
            remark(pen, own, (x, y + row * NOTE + 12), width);
        }
        pen.close();
    }
    pen.close();
    outage.into_iter().for_each(|text| tag(pen, text, frame, 0));
}

/// "3 more" on the lower edge of a box.
pub fn edge_note(pen: &mut Pen, text: &str, frame: Frame) {
    let width = plain(text) + 8;
    let own = Frame::new(frame.right() - width - 8, frame.bottom() - 9, width, 15);
    pen.rect(own, 4, "surface", None);
    pen.text(
        (own.x + width / 2, own.y + 11),
        Anchor::Middle,
        TextStyle::Plain,
        "muted",
        text,
        width,
    );
}

pub fn line(pen: &mut Pen, line: &Line, frame: Frame, padding: i32) {
    let (item, soft) = (item_token(&line.items, ""), item_token(&line.items, "-soft"));
    let held = item_token(&line.items, "-held");
    let active = line.is_active.then_some((item.as_str(), 1.5, false));
    let (class, fill, outline, tone) = match line.look {
        Look::Stored => ("picture-row", soft.as_str(), active, None),
        Look::Held => ("picture-row", held.as_str(), active, None),
        Look::Pending | Look::Struck => ("picture-row", "surface", Some((item.as_str(), 1.25, true)), None),
        Look::Refused => ("picture-row refused", "odd-soft", Some(("odd", 1.5, true)), Some("odd")),
        Look::Missing => ("picture-row breach", "surface", Some(("bad", 1.25, true)), Some("bad")),
        Look::Wrong => ("picture-row breach", "bad-soft", Some(("bad", 1.5, false)), Some("bad")),
    };
    pen.open(class, &line.items, "");
    pen.rect(frame, 4, fill, outline);
    // A high row has its value below its key.
    let is_high = frame.height > ROW;
    let y = frame.y + if is_high { 14 } else { frame.height / 2 + 5 };
    let (x, room) = (frame.x + padding, frame.width - 2 * padding);
    let key = if line.look == Look::Struck {
        TextStyle::Struck
    } else {
        TextStyle::Bold
    };
    let colour = if line.items.is_empty() { "text" } else { &item };
    pen.text((x, y), Anchor::Start, key, colour, &line.key, room);
    let (y, rest) = if is_high {
        (y + 13, room)
    } else {
        (y, room - bold(&line.key) - VALUE_GAP)
    };
    match tone {
        Some(tone) => pen.text(
            (x + room, y),
            Anchor::End,
            TextStyle::Bold,
            tone,
            &line.detail,
            (rest + VALUE_GAP / 2).max(20),
        ),
        // The value gives way before the key does.
        None if plain(&line.detail) <= rest + VALUE_GAP / 2 => {
            pen.text((x + room, y), Anchor::End, TextStyle::Plain, "text", &line.detail, room)
        }
        None => {}
    }
    pen.close();
}

/// `y` is the base line.
pub fn remark(pen: &mut Pen, remark: &Remark, (x, y): (i32, i32), room: i32) {
    let (colour, kind) = remark
        .tone
        .map_or(("muted", TextStyle::Plain), |tone| (tone, TextStyle::Bold));
    // The words say what the ring shows, so it gives way first.
    let ring = remark.ring.filter(|_| kind.width(&remark.text) + RING <= room);
    let indent = if ring.is_some() { RING } else { 0 };
    pen.open(if colour == "bad" { "breach" } else { "" }, &[], "");
    ring.into_iter()
        .for_each(|share| pen.ring((x + 7, y - 4), share, remark.tone.unwrap_or("accent")));
    pen.text(
        (x + indent, y),
        Anchor::Start,
        kind,
        colour,
        &remark.text,
        room - indent,
    );
    pen.close();
}
