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
    /// `service:Shop`.
    pub key: String,
    /// "Menu of Shop, service". A database or broker has none: its parts have.
    pub label: Option<String>,
}

pub(super) fn boxes(wiring: &Wiring, program: &Program, language: Language) -> Vec<PictureBox> {
    let of_part = |part: Part| {
        let label = texts::menu_of(language, &part.name(program), &texts::part_kind(language, part.kind()));
        PictureBox {
            part,
            key: part.key(program),
            label: part.members(program).is_empty().then_some(label),
        }
    };
    wiring.parts().into_iter().map(of_part).collect()
}

/// Returns SVG elements: for each box an outline, its wires, and a "+" if one can add to it. The stylesheet says when they show.
pub fn marks(boxes: &[PictureBox], wiring: &Wiring, layout: &Layout, selected: Option<&str>) -> String {
    let mark = |own: &PictureBox| {
        let frame = layout.frame_of(wiring, own.part)?;
        let Frame {
            x, y, width, height, ..
        } = frame;
        let selected = if selected == Some(&own.key) {
            " picture-selected"
        } else {
            ""
        };
        let plus = match own.part {
            // The lines of a card are close together.
            Part::Service(_) | Part::Queue(_) if layout.has_cards => {
                plus(frame.right() + 2, frame.y + 2, PLUS - 2, layout)
            }
            Part::Service(_) => plus(frame.right(), frame.y + 1, PLUS, layout),
            // Clear of the count at the end of its title.
            Part::Queue(_) => plus(frame.right() + 3, frame.y + 1, PLUS - 2, layout),
            _ => String::new(),
        };
        Some(format!(
            "<g class=\"picture-part{selected}\" data-part=\"{}\"><rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"7\"/>{plus}</g>\
             <path class=\"picture-wires\" d=\"{}\"/>",
            escaped(&own.key),
            layout.wires_of(wiring, own.part)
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
