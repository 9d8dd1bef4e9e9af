//! The answer as an SVG picture for slides and documents: verdict, sentence, timeline with the faults, data, crash points.

mod data;
mod drawing;
mod lanes;
mod selection;
mod theme;

use super::{Answer, icons};
use crate::program::InstanceId;
use crate::sorting::Sorting;
use crate::texts::Language;
use crate::verdict::Verdict;
pub use drawing::{Align, Area, Drawing, Font, HEIGHT, WIDTH};
use selection::{Item, Strike};
pub use theme::Theme;

const MARGIN: i32 = 48;
/// Left edge of the steps, after the names of the lanes.
const STEPS: i32 = 204;
const RIGHT: i32 = WIDTH - MARGIN;
const GAP: i32 = 12;
const CELL: (i32, i32) = (96, 176);
const IDLE: i32 = 78;
const OMITTED: i32 = 30;

/// The parts of the timeline with their places from left to right.
struct Layout {
    items: Vec<(Item, Area)>,
    strikes: Vec<Strike>,
    lanes: Vec<InstanceId>,
}

/// Returns an SVG file of 1280 × 720 units.
pub fn picture(answer: &Answer, theme: Theme, language: Language) -> String {
    let (verdict, title) = (answer.assessment.verdict, answer.title(language));
    let sentence = answer.sentence(language);
    let spoken = format!(
        "{}. {sentence} {}",
        verdict.word(language),
        answer.fault_sentence(language)
    );
    let mut drawing = Drawing::new(theme.colours(), &title, spoken.trim());
    let top = header(&mut drawing, answer, &sentence, language);
    let layout = Layout::of(answer);
    let rows = data::rows(answer, if layout.lanes.len() > 2 { 2 } else { 3 }, language);
    let bottom = HEIGHT - 92;
    let data_height = data::ROW * i32::try_from(rows.len()).unwrap_or(0) + GAP;
    let height = lanes::height(layout.lanes.len(), bottom - top - data_height);
    // Centres the content vertically.
    let area = Area {
        x: MARGIN,
        y: top + (bottom - top - height - data_height).max(0) / 2,
        width: RIGHT - MARGIN,
        height,
    };
    lanes::draw(&mut drawing, answer, &layout, area, language);
    data::draw(&mut drawing, &layout, &rows, area.y + height + GAP);
    footer(&mut drawing, answer, &title, language);
    drawing.finish()
}

/// Returns the bottom edge.
fn header(drawing: &mut Drawing, answer: &Answer, sentence: &str, language: Language) -> i32 {
    let (colours, verdict) = (drawing.colours, answer.assessment.verdict);
    let colour = colours.of(verdict);
    let icon = match verdict {
        Verdict::Healthy => icons::CHECK,
        Verdict::Broken(_) => icons::CROSS,
        Verdict::NotHit | Verdict::NothingPromised | Verdict::Unknown => icons::QUESTION,
    };
    drawing.circle((MARGIN + 26, 74), 26, colour);
    drawing.icon((MARGIN + 26, 74), 32, icon, colours.surface, false);
    let (word, font) = (verdict.word(language), Font::bold(44));
    let left = MARGIN + 68;
    drawing.text((left, 90), Align::Start, font, colour, word);
    let numbers = Font::bold(32);
    let room = RIGHT - left - font.width(word) - 40;
    drawing.text(
        (RIGHT, 88),
        Align::End,
        numbers,
        colours.text,
        &numbers.fit(&answer.numbers(language), room),
    );
    let mut y = 140;
    let font = Font::plain(28);
    for line in font.lines(sentence, RIGHT - MARGIN, 2) {
        drawing.text((MARGIN, y), Align::Start, font, colours.text, &line);
        y += 36;
    }
    let font = Font::plain(22);
    let fault = font.fit(&answer.fault_sentence(language), RIGHT - MARGIN);
    if !fault.is_empty() {
        drawing.text((MARGIN, y), Align::Start, font, colours.muted, &fault);
        y += 30;
    }
    drawing.line((MARGIN, y - 10), (RIGHT, y - 10), colours.line, 1);
    y + 10
}

fn footer(drawing: &mut Drawing, answer: &Answer, title: &str, language: Language) {
    let colours = drawing.colours;
    drawing.line((MARGIN, HEIGHT - 76), (RIGHT, HEIGHT - 76), colours.line, 1);
    let (font, small) = (Font::bold(24), Font::plain(20));
    let points = font.fit(&answer.crash_points(language), RIGHT - MARGIN - 260);
    drawing.text((MARGIN, HEIGHT - 36), Align::Start, font, colours.text, &points);
    let room = RIGHT - MARGIN - font.width(&points) - 40;
    let name = small.fit(&format!("{title} · Crashpoint"), room);
    drawing.text((RIGHT, HEIGHT - 36), Align::End, small, colours.muted, &name);
}

impl Layout {
    fn of(answer: &Answer) -> Layout {
        let strikes = selection::strikes(answer);
        let items = selection::select(answer, &strikes, |items| cell_width(items) >= CELL.0);
        let width = cell_width(&items).min(CELL.1);
        let mut lanes: Vec<InstanceId> = Vec::new();
        let mut x = STEPS;
        let placed = items.into_iter().map(|item| {
            if let Item::Cell(cell) = &item
                && !lanes.contains(&cell.instance)
            {
                lanes.push(cell.instance);
            }
            let width = fixed_width(&item).unwrap_or(width);
            let area = Area {
                x,
                y: 0,
                width,
                height: 0,
            };
            x += width + GAP;
            (item, area)
        });
        let items = placed.collect();
        lanes.arrange();
        Layout { items, strikes, lanes }
    }

    /// The edge right of everything before a column of the whole run.
    fn edge(&self, column: u32) -> i32 {
        let mut cells = self.items.iter().filter_map(|(item, area)| match item {
            Item::Cell(cell) => Some((cell.column, area)),
            _ => None,
        });
        let before = cells.rfind(|(own, _)| *own < column);
        before.map_or(STEPS - GAP / 2, |(_, area)| area.right() + GAP / 2)
    }
}

fn fixed_width(item: &Item) -> Option<i32> {
    match item {
        Item::Cell(_) => None,
        Item::Idle(_) => Some(IDLE),
        Item::Omitted => Some(OMITTED),
    }
}

/// Width of a step if these items fill the picture.
fn cell_width(items: &[Item]) -> i32 {
    let count = |items: usize| i32::try_from(items).unwrap_or(i32::MAX / 1_000);
    let cells = count(items.iter().filter(|item| fixed_width(item).is_none()).count()).max(1);
    let fixed: i32 = items.iter().filter_map(fixed_width).sum();
    (RIGHT - STEPS - fixed - GAP * (count(items.len()) - 1)) / cells
}
