//! The shapes of the system picture. Colours are tokens of the palette.

use crate::export::picture::{Frame, Palette};
pub use crate::export::svg::Anchor;
use crate::export::svg::{self, Font, Svg};
use crate::export::text_width;
use crate::judge::journey::ItemId;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum TextStyle {
    Plain,
    Bold,
    Struck,
    Heading,
}

impl TextStyle {
    pub fn width(self, text: &str) -> i32 {
        match self {
            TextStyle::Plain => text_width::plain(text),
            TextStyle::Bold | TextStyle::Struck => text_width::bold(text),
            TextStyle::Heading => text_width::heading(text),
        }
    }
}

/// Colour and width of a line, and whether it is dashed.
pub type Stroke<'a> = (&'a str, f32, bool);

pub struct Pen {
    palette: Palette,
    svg: Svg,
}

/// Returns the token of the first item's colour; `shade` is "", "-soft" or "-held".
pub fn item_token(items: &[ItemId], shade: &str) -> String {
    match (items.first(), shade) {
        (Some(item), _) => format!("{}{shade}", item.class()),
        (None, "") => "muted".to_owned(),
        (None, _) => "sunken".to_owned(),
    }
}

impl Pen {
    pub fn new(palette: Palette) -> Pen {
        Pen {
            palette,
            svg: Svg::default(),
        }
    }

    pub fn finish(self) -> String {
        self.svg.finish()
    }

    /// Begins a group; `more` has further attributes.
    pub fn open(&mut self, class: &str, items: &[ItemId], more: &str) {
        self.svg.add(format_args!("<g"));
        if !class.is_empty() {
            self.svg.add(format_args!(" class=\"{class}\""));
        }
        if !items.is_empty() {
            self.svg
                .add(format_args!(" data-item=\"{}\"", ItemId::attribute(items)));
        }
        self.svg.add(format_args!("{more}>"));
    }

    pub fn close(&mut self) {
        self.svg.add(format_args!("</g>"));
    }

    fn outline(&self, (colour, width, is_dashed): Stroke<'_>) -> String {
        let dashes = if is_dashed { " stroke-dasharray=\"4 3\"" } else { "" };
        svg::outline(&self.palette.colour(colour), (width * 100.0) as i32) + dashes
    }

    pub fn rect(&mut self, frame: Frame, radius: i32, fill: &str, outline: Option<Stroke<'_>>) {
        let outline = outline.map(|own| self.outline(own)).unwrap_or_default();
        self.svg.rect(frame, radius, &self.palette.colour(fill), &outline);
    }

    pub fn stroke(&mut self, path: &str, colour: &str, width: f32, is_dashed: bool) {
        let outline = self.outline((colour, width, is_dashed));
        self.svg
            .path(path, "none", &format!(" stroke-linejoin=\"round\"{outline}"));
    }

    pub fn fill(&mut self, path: &str, colour: &str) {
        self.svg.path(path, &self.palette.colour(colour), "");
    }

    /// A ring of 12 pixels, filled clockwise to a share in per cent.
    pub fn ring(&mut self, (x, y): (i32, i32), share: u8, colour: &str) {
        let (rest, left) = (self.outline((colour, 1.0, true)), self.outline((colour, 3.0, false)));
        let length = i32::from(share) * 32 / 100;
        let left = format!("{left} stroke-dasharray=\"{length} 32\" transform=\"rotate(-90 {x} {y})\"");
        self.svg.circle((x, y), 5, "none", &rest);
        self.svg.circle((x, y), 5, "none", &left);
    }

    /// The number of a message, in a disc around this place.
    pub fn number(&mut self, (x, y): (i32, i32), number: usize) {
        self.open("picture-number", &[], "");
        self.svg.circle((x, y), 8, &self.palette.colour("muted"), "");
        self.text(
            (x, y + 4),
            Anchor::Middle,
            TextStyle::Bold,
            "surface",
            &number.to_string(),
            14,
        );
        self.close();
    }

    /// `y` is the base line. A text that is wider than `room` is set narrower, never cut.
    pub fn text(&mut self, at: (i32, i32), anchor: Anchor, kind: TextStyle, colour: &str, text: &str, room: i32) {
        let font = Font {
            size: if kind == TextStyle::Heading {
                text_width::LARGE
            } else {
                text_width::SMALL
            },
            bold: kind != TextStyle::Plain,
        };
        let mut more = String::from(if kind == TextStyle::Struck {
            " text-decoration=\"line-through\""
        } else {
            ""
        });
        if kind.width(text) > room {
            more += &format!(" textLength=\"{}\" lengthAdjust=\"spacingAndGlyphs\"", room.max(1));
        }
        self.svg
            .text(at, anchor, font, &self.palette.colour(colour), text, &more);
    }
}
