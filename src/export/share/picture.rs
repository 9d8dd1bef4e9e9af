//! The answer as an SVG picture for slides and documents: the verdict and its reason, the system picture at the decisive moment, and
//! the crash points.

mod crash;
mod drawing;
mod theme;

use super::{Answer, icons};
use crate::base::texts::Language;
use crate::export::picture::Frame;
use crate::export::picture::{self, Layout, Moment, PicturedRun, Room, Scene};
use crate::export::svg::{Anchor, Font};
use crate::judge::excerpt::{Excerpt, ItemRun};
use crate::judge::journey::Journeys;
use crate::judge::story::{self, Decisive, Story};
use crate::judge::verdict::{Assessment, Note, Verdict};
use crate::judge::why::{Explainer, Explanation};
pub use drawing::{Drawing, HEIGHT, WIDTH};
pub use theme::Theme;

const MARGIN: i32 = 40;
const ROOM: i32 = WIDTH - 2 * MARGIN;

/// Enlargements of the system picture that are tried, in per cent.
const SCALES: [i32; 6] = [200, 175, 150, 125, 112, 100];

/// Returns an SVG file of 1280 × 720 units.
pub fn picture(answer: &Answer, theme: Theme, language: Language) -> String {
    let title = answer.title(language);
    let (scenario, trace, faults) = (&*answer.scenario, &answer.trace, answer.faults());
    let assessment = &answer.assessment.clone().in_shown_order(scenario);
    let spoken = format!(
        "{}. {} {}",
        answer.word(language),
        assessment.sentence(scenario, &faults, language),
        answer.fault_sentence(language)
    );
    let mut drawing = Drawing::new(theme.colours_of(answer.is_reserved()), &title, spoken.trim());
    let journeys = Journeys::of(scenario, trace);
    let story = Story::new(trace, &journeys, &faults, language);
    let why = Decisive::explanation(&Explainer::new(scenario, trace).with_journeys(&journeys), assessment);
    let run = PicturedRun::new((scenario, &faults), (trace, assessment), &journeys, language);
    let with_items = ItemRun {
        trace,
        journeys: &journeys,
    };
    let run = run.within(Excerpt::of_result(scenario, with_items, assessment, why.as_ref()).as_ref());
    let decisive = Decisive::explained(trace, assessment, why.as_ref());
    let (moment, caption) = match decisive.opening_among(trace, assessment, &|event| run.shows(event)) {
        Some(event) => (Moment::After(event), story.sentence(event)),
        None => {
            let breaches = story::breaches(scenario, trace, assessment, &journeys, language);
            (Moment::End, story.end(assessment, &breaches))
        }
    };
    let mut top = header(&mut drawing, answer, (assessment, why.as_ref()), &journeys, language);
    if let Some(lane) = crash::CrashLane::of(answer) {
        lane.draw(&mut drawing, top);
        top += crash::HEIGHT;
    }
    let bottom = footer(&mut drawing, answer, &title, language);
    let (font, lines) = fitted(&caption.to_string(), Font::bold(22), 2);
    let bottom = bottom - line_height(font) * lines.len() as i32 - 16;
    paragraph(&mut drawing, (font, &lines), bottom + 8, theme.colours().text);
    system(&mut drawing, &run, (moment, theme), (top, bottom), language);
    drawing.finish()
}

/// Draws the system picture as large as it fits between two heights.
fn system(
    drawing: &mut Drawing,
    run: &PicturedRun<'_>,
    (moment, theme): (Moment, Theme),
    (top, bottom): (i32, i32),
    language: Language,
) {
    let wiring = run.wiring();
    let (room, height) = (Room::of(run, &wiring), (bottom - top).max(1));
    // Columns, as on the page, win against the zigzag unless that is a third larger.
    let layouts = SCALES.into_iter().chain([90, 80, 70]).map(|scale| {
        let width = (WIDTH - MARGIN) * 100 / scale;
        match room.has_cards {
            true => Layout::within(&wiring, &room, width, (height - 8) * 100 / scale),
            false => Layout::of(&wiring, &room, width),
        }
    });
    let scale =
        |layout: &Layout| ((WIDTH - MARGIN) * 100 / layout.width).min((height - 8) * 100 / layout.height.max(1));
    let Some(layout) = layouts.max_by_key(|layout| scale(layout) * if layout.is_upright { 3 } else { 4 }) else {
        return;
    };
    let band = Frame {
        x: 0,
        y: top,
        width: WIDTH,
        height,
    };
    drawing.area(band, 0, &theme.palette().colour("ground"), None);
    let elements = picture::svg(
        (&wiring, &layout, &Scene::of(run, &wiring, moment)),
        None,
        theme.palette(),
        language,
    );
    let scale = scale(&layout).max(1);
    let corner = (
        (WIDTH - layout.width * scale / 100) / 2,
        top + (height - layout.height * scale / 100) / 2,
    );
    drawing.scaled(corner, scale, &elements);
}

/// Returns the bottom edge. The assessment is that of the answer, in the order in which it is shown.
fn header(
    drawing: &mut Drawing,
    answer: &Answer,
    (assessment, why): (&Assessment, Option<&Explanation>),
    journeys: &Journeys,
    language: Language,
) -> i32 {
    let (colours, verdict) = (drawing.colours, assessment.verdict);
    let colour = colours.of(verdict);
    let icon = match verdict {
        _ if answer.is_reserved() => icons::QUESTION,
        Verdict::Healthy => icons::CHECK,
        Verdict::Broken(_) => icons::CROSS,
        Verdict::NotHit | Verdict::NothingPromised | Verdict::Unknown => icons::QUESTION,
    };
    drawing.circle((MARGIN + 22, 54), 22, colour);
    drawing.icon((MARGIN + 22, 54), 28, icon, colours.surface, false);
    let (word, font) = (&answer.word(language), Font::bold(40));
    let left = MARGIN + 58;
    drawing.text((left, 68), Anchor::Start, font, colour, word);
    let chain = journeys.chain(&answer.trace, assessment, language);
    let chain: Vec<&str> = chain.iter().map(|link| link.text.as_str()).collect();
    let numbers = if chain.is_empty() {
        let numbers = assessment.shown_numbers(&answer.scenario, language);
        numbers.trim_end_matches('.').to_owned()
    } else {
        chain.join(" → ")
    };
    // The longer word of a draft would touch the numbers where a wider font replaces Arial.
    let room = if answer.is_reserved() {
        0
    } else {
        WIDTH - MARGIN - left - font.width(word) - 32
    };
    let (mut y, fonts) = (88, (17..=30).rev().map(Font::bold));
    match fonts.into_iter().find(|font| font.width(&numbers) <= room) {
        Some(font) => drawing.text((WIDTH - MARGIN, 66), Anchor::End, font, colours.text, &numbers),
        None => {
            let (font, lines) = fitted(&numbers, Font::bold(20), 2);
            y = paragraph(drawing, (font, &lines), y, colours.text);
        }
    }
    let sentence = assessment.sentence(&answer.scenario, &answer.faults(), language);
    let (font, lines) = fitted(&sentence, Font::plain(26), 2);
    y = paragraph(drawing, (font, &lines), y, colours.text);
    let (font, lines) = fitted(&reason(answer, why, language), Font::plain(20), 3);
    paragraph(drawing, (font, &lines), y + 4, colours.muted) + 14
}

/// Returns the explanation or else the faults, and what the promises leave out.
fn reason(answer: &Answer, why: Option<&Explanation>, language: Language) -> String {
    let why = why.map(|why| why.conclusion(&answer.scenario.program, language));
    let why = why.filter(|why| !why.is_empty());
    let notes = answer
        .assessment
        .notes
        .iter()
        .filter(|_| answer.assessment.verdict.is_healthy());
    let unmentioned =
        notes.filter(|note| matches!(note, Note::Unmentioned(crate::model::program::Relation::Outside(_))));
    let notes = unmentioned.map(|note| {
        note.sentence(&answer.scenario, &answer.faults(), language)
            .replace('`', "")
    });
    let all: Vec<String> = [why.unwrap_or_else(|| answer.fault_sentence(language))]
        .into_iter()
        .chain(notes)
        .collect();
    answer.with_reservations(all.join(" "), language)
}

/// Returns the top edge.
fn footer(drawing: &mut Drawing, answer: &Answer, title: &str, language: Language) -> i32 {
    let colours = drawing.colours;
    let mut points = answer.crash_points(language);
    if let Some(kept) = answer.kept_faults(language).filter(|_| !points.is_empty()) {
        points = format!("{points} {kept}");
    }
    let points = fitted(&points, Font::bold(20), 1);
    let conditions = fitted(&answer.conditions(language), Font::plain(20), 1);
    let name = fitted(&format!("{title} · Crashpoint"), Font::plain(17), 1);
    let height = |(font, lines): &(Font, Vec<String>)| line_height(*font) * lines.len() as i32;
    let top = HEIGHT - 28 - height(&points) - height(&conditions) - height(&name);
    drawing.line((MARGIN, top), (WIDTH - MARGIN, top), colours.line, 1);
    let y = paragraph(drawing, (points.0, &points.1), top + 6, colours.text);
    let y = paragraph(drawing, (conditions.0, &conditions.1), y, colours.odd);
    paragraph(drawing, (name.0, &name.1), y, colours.muted);
    top
}

/// Breaks a text into lines. It is set smaller rather than cut, and at the smallest size takes up to two lines more.
fn fitted(text: &str, largest: Font, lines_max: usize) -> (Font, Vec<String>) {
    const SMALLEST: i32 = 17;
    let fonts = (SMALLEST..=largest.size).rev().map(|size| Font { size, ..largest });
    let mut broken = fonts.map(|font| (font, font.lines(text, ROOM, lines_max + 2)));
    broken
        .find(|(font, lines)| lines.len() <= lines_max || font.size == SMALLEST)
        .unwrap_or((largest, Vec::new()))
}

fn line_height(font: Font) -> i32 {
    font.size * 13 / 10
}

/// Returns the bottom edge.
fn paragraph(drawing: &mut Drawing, (font, lines): (Font, &[String]), top: i32, colour: &str) -> i32 {
    lines.iter().fold(top, |y, line| {
        drawing.text((MARGIN, y + font.size), Anchor::Start, font, colour, line);
        y + line_height(font)
    })
}
