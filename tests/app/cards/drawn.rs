//! Reads the cards, lines and arrows back from the SVG that the page draws.

use crashpoint::app::picture::view::PictureView;
use crashpoint::app::picture::{boxes, fit};
use crashpoint::base::texts::Language;
use crashpoint::export::picture::{Layout, Palette, svg};

pub type Point = (i32, i32);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Area {
    pub left: i32,
    pub top: i32,
    pub right: i32,
    pub bottom: i32,
}

impl Area {
    pub fn around(self, other: Area) -> Area {
        Area::spanning(
            (self.left.min(other.left), self.top.min(other.top)),
            (self.right.max(other.right), self.bottom.max(other.bottom)),
        )
    }

    pub fn spanning((x1, y1): Point, (x2, y2): Point) -> Area {
        Area {
            left: x1.min(x2),
            top: y1.min(y2),
            right: x1.max(x2),
            bottom: y1.max(y2),
        }
    }

    /// To touch at an edge is not to meet.
    pub fn meets(self, other: Area) -> bool {
        self.left < other.right && other.left < self.right && self.top < other.bottom && other.top < self.bottom
    }

    pub fn contains(self, other: Area) -> bool {
        self.left <= other.left && other.right <= self.right && self.top <= other.top && other.bottom <= self.bottom
    }

    pub fn is_level_with(self, (_, y): Point) -> bool {
        (self.top..=self.bottom).contains(&y)
    }
}

#[derive(Clone, Debug)]
pub struct DrawnArrow {
    /// Of a curve, its ends and its control points.
    pub points: Vec<Point>,
    pub is_curve: bool,
    pub is_dashed: bool,
}

pub struct Drawn {
    pub svg: String,
    pub layout: Layout,
    /// Width and height on the screen.
    pub shown: (i32, i32),
    /// Each with the name in its first line.
    pub cards: Vec<(String, Area)>,
    /// The places that take a click, each with the key of its part.
    pub parts: Vec<(String, Area)>,
    pub arrows: Vec<DrawnArrow>,
}

impl Drawn {
    pub fn of(picture: &PictureView, width: i32, height: Option<i32>, language: Language) -> Drawn {
        let layout = fit::layout(picture, width, height);
        let svg = svg(
            (&picture.wiring, &layout, &picture.scene),
            None,
            Palette::Page,
            language,
        );
        let marks = boxes::marks(&picture.boxes, &picture.wiring, &layout, None);
        Drawn {
            shown: fit::shown_size(&layout, width, height),
            cards: named_areas(&svg, "data-card=\""),
            parts: named_areas(&marks, "data-part=\""),
            arrows: arrows(&svg),
            svg,
            layout,
        }
    }

    pub fn part(&self, key: &str) -> Option<Area> {
        self.parts.iter().find(|(other, _)| other == key).map(|(_, area)| *area)
    }

    pub fn card_around(&self, line: Area) -> Area {
        let found = self.cards.iter().find(|(_, card)| card.contains(line));
        found.expect("a card around each line").1
    }

    /// The names of the cards of each column, from the top.
    pub fn columns(&self) -> Vec<Vec<&str>> {
        let mut cards = Vec::from_iter(&self.cards);
        cards.sort_by_key(|(_, area)| (area.left, area.top));
        let columns = cards.chunk_by(|one, other| one.1.left == other.1.left);
        columns
            .map(|column| column.iter().map(|(name, _)| name.as_str()).collect())
            .collect()
    }

    /// The arrow that leaves the first line on its right, and enters the second on its left.
    pub fn arrow(&self, from: Area, to: Area) -> Option<&DrawnArrow> {
        let (leaves, enters) = (self.card_around(from).right, self.card_around(to).left);
        self.arrows.iter().find(|arrow| {
            let (start, end) = (arrow.points[0], arrow.points[arrow.points.len() - 1]);
            start.0 == leaves && from.is_level_with(start) && end.0 == enters && to.is_level_with(end)
        })
    }

    pub fn texts(&self) -> Vec<&str> {
        let elements = self.svg.split("</text>");
        elements
            .filter_map(|element| Some(element.rsplit_once('>')?.1))
            .collect()
    }

    /// Those that begin within an area, without the tags that lie over the cards.
    pub fn texts_in(&self, area: Area) -> Vec<&str> {
        let (cards, _) = self.svg.split_once("picture-arrows").unwrap_or_default();
        let is_within = |element: &&str| {
            let place = (number(element, "x"), number(element, "y"));
            area.contains(Area::spanning(place, place))
        };
        let elements = cards.split("<text").skip(1).filter(is_within);
        elements
            .filter_map(|element| element.split(['>', '<']).nth(1))
            .filter(|text| !text.is_empty())
            .collect()
    }

    /// The size of the smallest type on the screen, in pixels.
    pub fn smallest_type(&self) -> f64 {
        let by_width = f64::from(self.shown.0) / f64::from(self.layout.width);
        let by_height = f64::from(self.shown.1) / f64::from(self.layout.height);
        let sizes = self.svg.split("<text").skip(1).map(|text| number(text, "font-size"));
        f64::from(sizes.min().expect("a text")) * by_width.min(by_height)
    }
}

fn number(element: &str, attribute: &str) -> i32 {
    let (_, rest) = element.split_once(&format!(" {attribute}=\"")).expect("the attribute");
    rest[..rest.find('"').expect("a quote")].parse().expect("a number")
}

/// The value of each such attribute, with the first rectangle after it.
fn named_areas(svg: &str, attribute: &str) -> Vec<(String, Area)> {
    let named = |rest: &str| {
        let (name, rest) = rest.split_once('"').expect("a quote");
        let [x, y, width, height] = ["x", "y", "width", "height"].map(|attribute| number(rest, attribute));
        (name.to_owned(), Area::spanning((x, y), (x + width, y + height)))
    };
    svg.split(attribute).skip(1).map(named).collect()
}

fn arrows(svg: &str) -> Vec<DrawnArrow> {
    let (_, arrows) = svg.split_once("picture-arrows").unwrap_or_default();
    let elements = arrows.split('<').filter(|element| element.contains("fill=\"none\""));
    let arrow = |element: &str| {
        let path = element.split('"').nth(1).expect("a path");
        let numbers = path.split(['M', 'L', 'C', ' ']).filter_map(|word| word.parse().ok());
        let numbers: Vec<i32> = numbers.collect();
        DrawnArrow {
            points: numbers.chunks(2).map(|pair| (pair[0], pair[1])).collect(),
            is_curve: path.contains('C'),
            is_dashed: element.contains("dasharray"),
        }
    };
    elements.map(arrow).collect()
}
