//! The boxes that open a menu, and the marks that the page draws over them. An exported picture has none.

use crate::base::texts::{self, Language};
use crate::base::xml::escaped;
use crate::export::picture::{Frame, Layout, Wiring};
use crate::model::program::Program;
use crate::model::program::part::Part;

/// Radius of the "+" on the corner of a box.
const PLUS: i32 = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PictureBox {
    part: Part,
    /// The number of the input whose line it is.
    input: Option<usize>,
    /// `service:Shop`, or `service:Shop/2`.
    pub key: String,
    /// "Menu of Shop, service". A database or broker has none: its parts have.
    pub label: Option<String>,
    /// It has a "+".
    takes_additions: bool,
}

pub(super) fn boxes(wiring: &Wiring, has_cards: bool, program: &Program, language: Language) -> Vec<PictureBox> {
    let mut boxes = Vec::new();
    for part in wiring.parts() {
        let (key, name) = (part.key(program), part.name(program));
        let label = texts::menu_of(language, &name, &texts::part_kind(language, part.kind()));
        boxes.push(PictureBox {
            part,
            input: None,
            key: key.clone(),
            label: part.members(program).is_empty().then_some(label),
            takes_additions: matches!(part, Part::Service(_) | Part::Queue(_) | Part::Outside(_)),
        });
        boxes.extend(
            wiring
                .inputs_of(part)
                .filter(|_| has_cards)
                .map(|(input, line)| PictureBox {
                    part,
                    input: Some(input),
                    key: Part::key_of_input(&key, input),
                    label: Some(texts::menu_of_input(language, &name, &line)),
                    takes_additions: true,
                }),
        );
    }
    boxes
}

/// Returns SVG elements: for each box an outline, its wires, and a "+" if one can add to it. The stylesheet says when they show.
pub fn marks(boxes: &[PictureBox], wiring: &Wiring, layout: &Layout, selected: Option<&str>) -> String {
    // An input without a line is shown by its service.
    let has_box = |key: &&str| boxes.iter().any(|own| own.key == *key);
    let selected = selected.filter(has_box).or(selected.map(|key| Part::split_key(key).0));
    let mark = |own: &PictureBox| {
        let (frame, wires) = match own.input {
            Some(input) => layout.input_line(wiring, own.part, input)?,
            None => (layout.frame_of(wiring, own.part)?, layout.wires_of(wiring, own.part)),
        };
        let Frame {
            x, y, width, height, ..
        } = frame;
        let selected = if selected == Some(&own.key) {
            " picture-selected"
        } else {
            ""
        };
        let plus = match own.part {
            _ if !own.takes_additions => String::new(),
            _ if own.input.is_some() => plus(frame.right() - PLUS, frame.y + height / 2, PLUS - 2, layout),
            // The lines of a card are close together.
            _ if layout.has_cards => plus(frame.right() + 2, frame.y + 2, PLUS - 2, layout),
            // Clear of the count at the end of its title.
            Part::Queue(_) => plus(frame.right() + 3, frame.y + 1, PLUS - 2, layout),
            _ => plus(frame.right(), frame.y + 1, PLUS, layout),
        };
        Some(format!(
            "<g class=\"picture-part{selected}\" data-part=\"{}\"><rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"7\"/>{plus}</g>\
             <path class=\"picture-wires\" d=\"{wires}\"/>",
            escaped(&own.key),
        ))
    };
    boxes.iter().filter_map(mark).collect()
}

/// On the upper right corner, but within the picture.
fn plus(x: i32, y: i32, radius: i32, layout: &Layout) -> String {
    let (x, y, arm) = (x.min(layout.width - radius), y.max(radius), radius / 2);
    format!(
        "<g class=\"picture-plus\"><circle cx=\"{x}\" cy=\"{y}\" r=\"{radius}\"/><path d=\"M{x} {y}m-{arm} 0h{radius}m-{arm}-{arm}v{radius}\"/></g>"
    )
}
