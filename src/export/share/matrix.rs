//! Designs and crash points as an SVG picture for slides: a row for each design, in each cell the result of a crash there.

use super::icons;
use super::picture::{Drawing, HEIGHT, Theme, WIDTH};
use crate::base::texts::{self, Language};
use crate::export::picture::Frame;
use crate::export::svg::{Anchor, Font};
use crate::judge::verdict::Verdict;

const MARGIN: i32 = 48;
const TITLES: i32 = 300;
const TOTALS: i32 = 100;
const GAP: i32 = 4;
const TOP: i32 = 96;
const HEADS: i32 = 150;
const COLUMN_MIN: i32 = 32;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MatrixPicture {
    /// The service and the place of each column: "Relay", "after publish-events".
    pub columns: Vec<(String, String)>,
    pub rows: Vec<PictureRow>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PictureRow {
    pub title: String,
    /// One for each column.
    pub cells: Vec<CellResult>,
    /// Crash points that hold, and those that were tried. Two columns can be the same point of a design.
    pub holding: (usize, usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellResult {
    /// The design has no such step, or the run does not reach it.
    Absent,
    /// Not computed.
    Open,
    Tried(Verdict),
}

/// Returns an SVG file of 1280 × 720 units, in grey if one of the designs is a draft. If there are too many columns, those where every
/// design holds are left out first.
pub fn matrix_picture(matrix: &MatrixPicture, is_draft: bool, theme: Theme, language: Language) -> String {
    let title = texts::share_matrix(language);
    let mut drawing = Drawing::new(theme.colours_of(is_draft), title, "");
    let colours = drawing.colours;
    drawing.text((MARGIN, 62), Anchor::Start, Font::bold(34), colours.text, title);
    let room = WIDTH - 2 * MARGIN - TITLES - TOTALS;
    let shown = matrix.shown(usize::try_from(room / COLUMN_MIN).unwrap_or(1));
    let count = |items: usize| i32::try_from(items).unwrap_or(1).max(1);
    let width = (room / count(shown.len())).min(110);
    let height = ((HEIGHT - TOP - HEADS - 70) / count(matrix.rows.len())).min(96);
    let x = |column: usize| MARGIN + TITLES + width * i32::try_from(column).unwrap_or(0);
    let (name, label) = (Font::bold(18), Font::plain(17));
    let mut service = "";
    for (place, column) in shown.iter().enumerate() {
        let Some((own, step)) = matrix.columns.get(*column) else {
            continue;
        };
        if own != service {
            service = own;
            let same = shown
                .iter()
                .skip(place)
                .take_while(|column| matrix.columns.get(**column).is_some_and(|(other, _)| other == own));
            let room = width * i32::try_from(same.count()).unwrap_or(1) - 6;
            drawing.text(
                (x(place) + 2, TOP + 16),
                Anchor::Start,
                name,
                colours.text,
                &name.fit(own, room),
            );
        }
        drawing.upright_text(
            (x(place) + width / 2 + 6, TOP + HEADS - 8),
            label,
            colours.muted,
            &label.fit(step, HEADS - 36),
        );
    }
    for (index, row) in matrix.rows.iter().enumerate() {
        let top = TOP + HEADS + height * i32::try_from(index).unwrap_or(0);
        let font = Font::bold(20);
        let lines = font.lines(&row.title, TITLES - 16, if height > 56 { 2 } else { 1 });
        let first = top + height / 2 + 7 - 12 * (i32::try_from(lines.len()).unwrap_or(1) - 1);
        for (line, text) in (0..).zip(&lines) {
            drawing.text((MARGIN, first + 24 * line), Anchor::Start, font, colours.text, text);
        }
        for (place, column) in shown.iter().enumerate() {
            let area = Frame {
                x: x(place),
                y: top,
                width: width - GAP,
                height: height - GAP,
            };
            let result = row.cells.get(*column).copied().unwrap_or(CellResult::Absent);
            cell(&mut drawing, area, result, language);
        }
        let (holding, tried) = row.holding;
        let total = texts::share_matrix_row(language, &holding, &tried);
        drawing.text(
            (WIDTH - MARGIN, top + height / 2 + 7),
            Anchor::End,
            font,
            colours.text,
            &total,
        );
    }
    let mut note = texts::share_matrix_note(language).to_owned();
    if shown.len() < matrix.columns.len() {
        note = format!(
            "{note} {}",
            texts::more_crash_points(language, &(matrix.columns.len() - shown.len()))
        );
    }
    let font = Font::plain(18);
    drawing.text(
        (MARGIN, HEIGHT - 30),
        Anchor::Start,
        font,
        colours.muted,
        &font.fit(&note, WIDTH - 2 * MARGIN - 140),
    );
    drawing.text(
        (WIDTH - MARGIN, HEIGHT - 30),
        Anchor::End,
        font,
        colours.muted,
        "Crashpoint",
    );
    drawing.finish()
}

fn cell(drawing: &mut Drawing, area: Frame, result: CellResult, language: Language) {
    let colours = drawing.colours;
    let centre = (area.x + area.width / 2, area.y + area.height / 2);
    let (verdict, icon) = match result {
        CellResult::Absent => return,
        CellResult::Open => {
            return drawing.text(
                (centre.0, centre.1 + 6),
                Anchor::Middle,
                Font::plain(20),
                colours.muted,
                "·",
            );
        }
        CellResult::Tried(Verdict::Healthy) => {
            drawing.area(area, 5, "none", Some(colours.line));
            return drawing.icon(centre, 20, icons::CHECK, colours.good, false);
        }
        CellResult::Tried(verdict @ Verdict::Broken(_)) => (verdict, icons::CROSS),
        CellResult::Tried(verdict) => (verdict, icons::QUESTION),
    };
    drawing.area(area, 5, colours.of(verdict), None);
    let (font, word) = (Font::bold(17), verdict.word(language));
    match font.width(word) + 8 <= area.width && area.height >= 50 {
        true => {
            drawing.icon((centre.0, centre.1 - 12), 20, icon, colours.surface, false);
            drawing.text((centre.0, centre.1 + 18), Anchor::Middle, font, colours.surface, word);
        }
        false => drawing.icon(centre, 20, icon, colours.surface, false),
    }
}

impl MatrixPicture {
    /// Indices of the columns that fit, in their order.
    fn shown(&self, columns_max: usize) -> Vec<usize> {
        let holds = |column: &usize| {
            let mut cells = self.rows.iter().filter_map(|row| row.cells.get(*column));
            cells.all(|cell| matches!(cell, CellResult::Absent | CellResult::Tried(Verdict::Healthy)))
        };
        let broken = (0..self.columns.len()).filter(|column| !holds(column)).count();
        let mut holding = columns_max.saturating_sub(broken);
        let fits = |column: &usize| {
            let is_shown = !holds(column) || holding > 0;
            holding -= usize::from(holds(column) && holding > 0);
            is_shown
        };
        (0..self.columns.len()).filter(fits).take(columns_max).collect()
    }
}
