//! The figures that a sheet is made of.

use super::{LaneRow, Pin};
use crate::app::run_view::items::ItemTag;
use crate::base::fact::EventId;
use crate::export::text_width;

/// Space between an item's name and the text after it.
pub const AFTER_NAME: i32 = 7;

/// A figure with its texts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Shape {
    pub figure: Figure,
    pub class: String,
    pub x: i32,
    pub y: i32,
    pub width: i32,
    pub height: i32,
    pub texts: Vec<Text>,
    /// A click moves the play head there.
    pub event: Option<EventId>,
    /// The column of a slim step. A click opens its pass instead.
    pub opens: Option<u32>,
    /// A drag moves the statement of this line.
    pub step: Option<u32>,
    pub item: ItemTag,
    pub title: String,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Figure {
    #[default]
    Box,
    /// From one corner to the opposite one.
    Line,
    /// Only the texts.
    Words,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    pub class: &'static str,
    pub x: i32,
    /// Base line.
    pub y: i32,
    /// An item's name in front of the text; may be empty.
    pub name: String,
    pub text: String,
}

/// An arrow or the play head: a line straight up or down.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TimelineWire {
    pub class: String,
    pub x: i32,
    pub from: i32,
    pub to: i32,
    pub has_tip: bool,
    /// Distance of its start from the left end, if it bends on its way from one service to another.
    pub source: Option<i32>,
    /// Top and bottom of each text that it passes behind, from top to bottom.
    pub gaps: Vec<(i32, i32)>,
    pub item: ItemTag,
}

impl Shape {
    pub fn new(class: impl Into<String>, (left, right): (i32, i32), (y, height): (i32, i32)) -> Shape {
        Shape {
            class: class.into(),
            x: left,
            y,
            width: (right - left).max(0),
            height,
            ..Shape::default()
        }
    }

    pub fn line(class: impl Into<String>, span: (i32, i32), down: (i32, i32)) -> Shape {
        Shape {
            figure: Figure::Line,
            ..Shape::new(class, span, down)
        }
    }

    pub fn words(class: impl Into<String>, text: Text) -> Shape {
        Shape {
            figure: Figure::Words,
            class: class.into(),
            texts: vec![text],
            ..Shape::default()
        }
    }

    /// With one line of text in its middle.
    pub fn saying(mut self, class: &'static str, text: &str) -> Shape {
        let (x, y) = (self.x + self.width / 2, self.y + self.height / 2);
        self.texts.push(Text::new(class, x, y, text));
        self
    }

    #[must_use]
    pub fn moved_down(mut self, distance: i32) -> Shape {
        self.y += distance;
        self.texts.iter_mut().for_each(|text| text.y += distance);
        self
    }

    pub fn right(&self) -> i32 {
        self.x + self.width
    }
}

impl Text {
    /// `middle` is the height of the middle of its letters.
    pub fn new(class: &'static str, x: i32, middle: i32, text: &str) -> Text {
        Text {
            class,
            x,
            y: middle + 4,
            name: String::new(),
            text: text.to_owned(),
        }
    }

    /// Whether a vertical line at `x` would strike it through.
    pub fn is_crossed_at(&self, x: i32) -> bool {
        let width = self.width();
        let left = if self.class.contains("middle") {
            self.x - width / 2
        } else {
            self.x
        };
        (left - 1..=left + width).contains(&x)
    }

    pub fn width(&self) -> i32 {
        let between = i32::from(!self.name.is_empty() && !self.text.is_empty()) * AFTER_NAME;
        let text = match self.class {
            class if class.contains("strong") => text_width::bold(&self.text),
            class if class.contains("tiny") => text_width::tiny(&self.text),
            _ => text_width::plain(&self.text),
        };
        text_width::bold(&self.name) + between + text
    }
}

/// The parts of a stretch that none of the shapes covers.
pub fn gaps((left, right): (i32, i32), taken: &[&Shape]) -> impl Iterator<Item = (i32, i32)> {
    let starts = std::iter::once(left).chain(taken.iter().map(|shape| shape.right()));
    starts
        .filter(move |start| (left..right).contains(start))
        .map(move |start| {
            let next = taken.iter().filter(|shape| shape.right() > start).map(|shape| shape.x);
            (start, next.min().unwrap_or(right).min(right))
        })
}

impl Pin {
    /// Shortens the stem, so that it ends below the texts that it would strike through.
    pub(super) fn below_texts(self, rows: &[LaneRow]) -> Pin {
        let own = rows.iter().filter(|row| row.place.strip_y() == self.y);
        let bottoms = own.flat_map(|row| {
            let texts = row.shapes.iter().flat_map(|shape| &shape.texts);
            let crossed = texts.filter(|text| text.is_crossed_at(self.x));
            crossed.map(|text| row.place.top + text.y + 4)
        });
        Pin {
            top: bottoms.fold(self.top, i32::max).min(self.y),
            ..self
        }
    }
}
