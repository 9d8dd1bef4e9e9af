//! The steps of each process, the result of a crash between them, and the faults.

use super::drawing::{Align, Area, Drawing, Font};
use super::selection::{Cell, CellState, Item, Strike};
use super::{GAP, Layout, MARGIN, RIGHT, STEPS};
use crate::program::{Fault, InstanceId, Point, Side, StepId};
use crate::share::{Answer, icons};
use crate::sorting::Sorting;
use crate::texts::{self, Language, rough_duration};
use crate::verdict::Verdict;

/// Height of the results below the steps, and the largest height of a step.
const RESULTS: i32 = 44;
const STEP_MAX: i32 = 116;
const BOLT: i32 = 19;

/// The place of one process.
struct LaneArea {
    instance: InstanceId,
    /// Top of its steps, and their height.
    y: i32,
    height: i32,
}

impl LaneArea {
    fn middle(&self) -> i32 {
        self.y + self.height / 2
    }

    fn results(&self) -> i32 {
        self.y + self.height + RESULTS / 2
    }
}

/// Height of some lanes if there is this much room.
pub fn height(lanes: usize, room: i32) -> i32 {
    let count = i32::try_from(lanes).unwrap_or(1).max(1);
    (room / count).min(STEP_MAX + RESULTS + 6) * count
}

pub fn draw(drawing: &mut Drawing, answer: &Answer, layout: &Layout, area: Area, language: Language) {
    let count = i32::try_from(layout.lanes.len()).unwrap_or(1).max(1);
    let each = area.height / count;
    let tops = (0..).map(|index| area.y + index * each);
    let lanes: Vec<LaneArea> = tops
        .zip(&layout.lanes)
        .map(|(y, instance)| LaneArea {
            instance: *instance,
            y,
            height: each - RESULTS - 6,
        })
        .collect();
    for lane in &lanes {
        process(drawing, answer, layout, lane, language);
        results(drawing, answer, layout, lane, language);
    }
    for strike in &layout.strikes {
        bolt(drawing, answer, layout, strike, &lanes, language);
    }
}

/// Name, life line and steps.
fn process(drawing: &mut Drawing, answer: &Answer, layout: &Layout, lane: &LaneArea, language: Language) {
    let colours = drawing.colours;
    let (name, font) = (answer.scenario.program.instance_name(lane.instance), Font::bold(24));
    let middle = lane.middle();
    drawing.text(
        (MARGIN, middle + 8),
        Align::Start,
        font,
        colours.text,
        &font.fit(&name, STEPS - MARGIN - 16),
    );
    for (from, to) in alive(answer, layout, lane.instance) {
        drawing.line((from, middle), (to, middle), colours.line, 4);
    }
    for (item, area) in &layout.items {
        let place = Area {
            y: lane.y,
            height: lane.height,
            ..*area
        };
        match item {
            Item::Cell(cell) if cell.instance == lane.instance => step(drawing, answer, cell, place, language),
            Item::Cell(_) => {}
            Item::Idle(time) => {
                drawing.area(
                    Area {
                        width: area.width,
                        ..place
                    },
                    4,
                    colours.surface,
                    "",
                );
                let time = rough_duration(*time, language);
                drawing.text(
                    (area.middle(), middle + 7),
                    Align::Middle,
                    Font::plain(20),
                    colours.muted,
                    &time,
                );
            }
            Item::Omitted => {
                drawing.area(place, 4, colours.surface, "");
                drawing.text(
                    (area.middle(), middle + 5),
                    Align::Middle,
                    Font::bold(24),
                    colours.muted,
                    "…",
                );
            }
        }
    }
}

/// The stretches in which a process lives: from its start or restart to its crash.
fn alive(answer: &Answer, layout: &Layout, instance: InstanceId) -> Vec<(i32, i32)> {
    let faults = answer.faults();
    let is_end = |strike: &&Strike| {
        let fault = faults.get(strike.fault);
        strike.instance == Some(instance) && fault.and_then(Fault::restart).is_some()
    };
    let ends = layout
        .strikes
        .iter()
        .filter(is_end)
        .map(|strike| layout.edge(strike.column));
    let restarts = layout.items.iter().filter_map(|(item, area)| match item {
        Item::Cell(cell) if cell.instance == instance && cell.state == CellState::Restart => Some(area.right()),
        _ => None,
    });
    let restarts: Vec<i32> = restarts.collect();
    let mut stretches = Vec::new();
    let mut from = Some(STEPS - GAP);
    let mut ends: Vec<i32> = ends.collect();
    ends.arrange();
    for end in ends {
        if let Some(start) = from.filter(|start| *start < end) {
            stretches.push((start, end));
        }
        from = restarts.iter().copied().find(|restart| *restart >= end);
    }
    stretches.extend(from.map(|from| (from, RIGHT)));
    stretches
}

fn step(drawing: &mut Drawing, answer: &Answer, cell: &Cell, area: Area, language: Language) {
    let colours = drawing.colours;
    let middle = area.y + area.height / 2;
    let Some(step) = cell.step else {
        drawing.area(area, 6, colours.surface, "");
        drawing.icon((area.middle(), middle - 12), 26, icons::RESTART, colours.text, false);
        let font = Font::plain(18);
        let label = font.fit(texts::block_restarts(language), area.width);
        return drawing.text((area.middle(), middle + 22), Align::Middle, font, colours.muted, &label);
    };
    let (border, text, more) = match cell.state {
        CellState::Done | CellState::Restart => (colours.line_strong, colours.text, ""),
        CellState::Failed => (colours.odd, colours.odd, ""),
        CellState::Prevented => (colours.line_strong, colours.muted, " stroke-dasharray=\"6 5\""),
    };
    let outline = format!("stroke=\"{border}\" stroke-width=\"2\"{more}");
    drawing.area(area, 6, colours.raised, &outline);
    let name = answer.scenario.program.step_name(step);
    let name = name.map_or_else(String::new, |name| name.step.to_string());
    let (label, detail) = name.split_once('-').unwrap_or((&name, ""));
    let room = area.width - 12;
    let (font, small) = match area.width >= 140 {
        true => (Font::bold(25), Font::plain(21)),
        false => (Font::bold(20), Font::plain(18)),
    };
    let has_two_lines = !detail.is_empty() && area.height >= 52;
    let y = if has_two_lines { middle - 3 } else { middle + 7 };
    let label = font.fit(label, room);
    drawing.text((area.middle(), y), Align::Middle, font, text, &label);
    if has_two_lines {
        drawing.text(
            (area.middle(), y + 26),
            Align::Middle,
            small,
            colours.muted,
            &small.fit(detail, room),
        );
    }
    if cell.state == CellState::Prevented {
        let half = font.width(&label) / 2 + 4;
        drawing.line((area.middle() - half, y - 7), (area.middle() + half, y - 7), text, 2);
    }
}

/// The result of one crash, at each place between the steps.
fn results(drawing: &mut Drawing, answer: &Answer, layout: &Layout, lane: &LaneArea, language: Language) {
    let Some(sweep) = &answer.sweep else { return };
    let (colours, y) = (drawing.colours, lane.results());
    let cells = layout.items.iter().filter_map(|(item, area)| match item {
        Item::Cell(cell) if cell.instance == lane.instance => Some((cell.step?, area)),
        _ => None,
    });
    let mut first = true;
    let mut last = None;
    for (step, area) in cells {
        let before = first.then_some((Side::Before, area.x - GAP / 2));
        first = false;
        for (side, x) in before.into_iter().chain([(Side::After, area.right() + GAP / 2)]) {
            let verdict = point(answer, side, step).and_then(|point| sweep.at(&point)?.verdict);
            let Some(verdict) = verdict.filter(|_| last != Some(x)) else {
                continue;
            };
            last = Some(x);
            if has_bolt(layout, lane.instance, x) {
                continue;
            }
            result(drawing, (x, y), verdict, area.width, language);
        }
    }
    if !first {
        let font = Font::plain(18);
        let label = font.fit(texts::picture_crash_here(language), STEPS - MARGIN - 24);
        drawing.text((MARGIN, y + 6), Align::Start, font, colours.muted, &label);
    }
}

fn point(answer: &Answer, side: Side, step: StepId) -> Option<Point> {
    let step = answer.scenario.program.step_name(step)?;
    Some(Point { side, step })
}

fn has_bolt(layout: &Layout, instance: InstanceId, x: i32) -> bool {
    let mut strikes = layout.strikes.iter();
    strikes.any(|strike| strike.instance == Some(instance) && !strike.on_step && layout.edge(strike.column) == x)
}

/// Good is quiet, bad is filled: this survives printing and missing colour vision.
fn result(drawing: &mut Drawing, (x, y): (i32, i32), verdict: Verdict, room: i32, language: Language) {
    let colours = drawing.colours;
    if verdict.is_healthy() {
        return drawing.icon((x, y), 20, icons::CHECK, colours.good, false);
    }
    let font = Font::bold(17);
    let word = verdict.word(language).to_lowercase();
    let word = if font.width(&word) + 20 <= room {
        word
    } else {
        verdict.symbol().to_string()
    };
    let width = font.width(&word) + 20;
    let pill = Area {
        x: x - width / 2,
        y: y - 14,
        width,
        height: 28,
    };
    drawing.area(pill, 14, colours.of(verdict), "");
    drawing.text((x, y + 6), Align::Middle, font, colours.surface, &word);
}

/// A fault on the lane of its process; one of a party crosses all lanes.
fn bolt(
    drawing: &mut Drawing,
    answer: &Answer,
    layout: &Layout,
    strike: &Strike,
    lanes: &[LaneArea],
    language: Language,
) {
    let (colours, faults) = (drawing.colours, answer.faults());
    let Some(fault) = faults.get(strike.fault) else { return };
    let on_step = layout.items.iter().find_map(|(item, area)| match item {
        Item::Cell(cell) if strike.on_step && cell.column == strike.column => Some(area.middle()),
        _ => None,
    });
    let x = on_step.unwrap_or_else(|| layout.edge(strike.column));
    let own = lanes.iter().find(|lane| Some(lane.instance) == strike.instance);
    let (Some(lane), Some(first)) = (own.or(lanes.last()), lanes.first()) else {
        return;
    };
    let (top, y) = (if own.is_some() { lane.y } else { first.y }, lane.results());
    if on_step.is_none() {
        drawing.torn_line(x, top - 6, y - BOLT);
    }
    drawing.circle((x, y), BOLT, colours.bolt_ground);
    let is_filled = fault.restart().is_some();
    drawing.icon((x, y), 24, icons::fault(fault.kind()), colours.bolt, is_filled);
    // The result of the run, if this fault alone makes it.
    if let (Fault::Crash(..), [_]) = (fault, &*faults) {
        let verdict = answer.assessment.verdict;
        if verdict.is_healthy() {
            return drawing.icon((x + BOLT + 16, y), 20, icons::CHECK, colours.good, false);
        }
        let half = (Font::bold(17).width(&verdict.word(language).to_lowercase()) + 20) / 2;
        result(drawing, (x + BOLT + 6 + half, y), verdict, i32::MAX, language);
    }
}
