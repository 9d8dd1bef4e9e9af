//! Shapes that concern all lanes: times, idle spans, folds and the play head.

use super::fit::Spot;
use super::grid::Grid;
use super::rows::RowPlace;
use super::shape::{Shape, Text, TimelineWire};
use super::slots::TimeSlot;
use crate::app::run_view::blocks::BlockClass;
use crate::app::timeline::view::Timeline;
use crate::base::texts;
use crate::export::columns::Fold;
use crate::export::text_width;

const FLAG: i32 = 20;
/// Leaves room for half of the play head's label.
const CURTAIN_GAP: i32 = 36;

pub fn head(timeline: &Timeline, grid: &Grid) -> Spot {
    match timeline.head.happened {
        Some(_) => grid.spot(timeline.head.position),
        None => grid.end(),
    }
}

/// Left and right edge of the play head's label.
fn flag(timeline: &Timeline, grid: &Grid) -> (i32, i32) {
    let width = text_width::bold(&timeline.head.label) + 16;
    let left = (head(timeline, grid).x - width / 2)
        .min(grid.width - width - 4)
        .max(grid.names);
    (left, left + width)
}

/// While playing, columns right of the play head are not revealed.
fn is_revealed(timeline: &Timeline, column: usize) -> bool {
    !timeline.head.hides_future || 2 * column < timeline.head.position as usize
}

/// The times on the axis or, on a phone, the divider above a line.
pub fn shapes(timeline: &Timeline, grid: &Grid, place: &RowPlace) -> Vec<Shape> {
    if grid.is_narrow {
        return divider(timeline, grid, place).into_iter().collect();
    }
    let flags = flags(timeline, grid, place);
    let mut free = if place.line == 0 { tools_end(timeline) } else { 0 };
    let mut shapes = Vec::new();
    for (index, (column, slot)) in timeline.columns.iter().zip(&grid.plan.slots).enumerate() {
        if column.time.is_empty() {
            continue;
        }
        // A time holds up to the next idle span, so it can step aside that far.
        let next_span = grid.plan.slots[index..].iter().find(|slot| slot.is_break);
        let is_in_time = slot.own.left >= free || next_span.is_none_or(|span| free < span.own.left);
        let text = Text::new("quiet", slot.own.left.max(free), place.height / 2, &column.time);
        let right = text.x + text.width();
        let is_free = slot.own.line == place.line
            && is_in_time
            && right < grid.width
            && flags.iter().all(|flag| right + 4 < flag.x || flag.right() + 4 < text.x);
        if is_free && !slot.is_folded && is_revealed(timeline, index) {
            free = right + 10;
            shapes.push(Shape::words("tick", text));
        }
    }
    shapes
}

/// Right edge of *+ Fault*, the spare crash and its hint, which stand on the axis (`style/faults.css`).
fn tools_end(timeline: &Timeline) -> i32 {
    const AROUND_BUTTON: i32 = 48;
    const SPARE: i32 = 38;
    const AROUND_HINT: i32 = 28;
    if timeline.items.is_some() || timeline.spare.is_empty() {
        return 0;
    }
    let hint = match timeline.markers.is_empty() {
        true => text_width::bold(texts::drag_spare(timeline.language)) + AROUND_HINT,
        false => 0,
    };
    text_width::plain(texts::fault(timeline.language)) + AROUND_BUTTON + SPARE + hint
}

fn divider(timeline: &Timeline, grid: &Grid, place: &RowPlace) -> Option<Shape> {
    let first = grid.plan.slots.iter().position(|slot| slot.own.line == place.line);
    let first = first.filter(|first| is_revealed(timeline, *first))?;
    let fold = grid
        .plan
        .folds
        .iter()
        .find(|fold| grid.plan.slots[fold.from].own.line == place.line);
    let (class, words) = match fold {
        Some(fold) => ("divider fold", fold_label(timeline, fold)),
        None if place.line == 0 => return None,
        None => ("divider", timeline.columns[first].idle.clone().unwrap_or_default()),
    };
    let line = Shape::line(class, (10, grid.width - 10), (place.height / 2, 0)).saying("middle", &words);
    (!words.is_empty() && place.height > 0).then_some(line)
}

fn fold_label(timeline: &Timeline, fold: &Fold) -> String {
    let blocks = timeline.lanes.iter().flat_map(|lane| &lane.blocks);
    let hidden = blocks.filter(|block| fold.hides_column(block.column) && block.class != BlockClass::Prevented);
    match (fold.rounds, hidden.count()) {
        (0, 0) => texts::fold_prevented(timeline.language).to_owned(),
        (0, steps) => texts::fold_steps(timeline.language, &steps),
        (rounds, _) => texts::rounds_the_same(timeline.language, &rounds),
    }
}

/// Bands under the lanes: idle spans and folds.
pub fn breaks(timeline: &Timeline, grid: &Grid) -> Vec<Shape> {
    let band = |(column, slot): (usize, &TimeSlot)| {
        let class = match (slot.is_folded, slot.is_break) {
            (true, _) => "folded",
            (false, true) if !slot.is_bypassed => "idle",
            (false, _) => return None,
        };
        let is_seen = slot.own.left < slot.own.right && is_revealed(timeline, column);
        let (top, bottom) = grid.lanes_of(slot.own.line);
        is_seen.then(|| Shape::new(class, (slot.own.left, slot.own.right), (top - 4, bottom - top + 4)))
    };
    grid.plan.slots.iter().enumerate().filter_map(band).collect()
}

/// The labels on an axis: that of the play head, and those of the folds that have room beside it.
pub fn flags(timeline: &Timeline, grid: &Grid, place: &RowPlace) -> Vec<Shape> {
    if grid.is_narrow || place.lane.is_some() {
        return Vec::new();
    }
    labels(timeline, grid, place).0
}

/// Returns the labels of an axis, and the folds that got none.
fn labels(timeline: &Timeline, grid: &Grid, place: &RowPlace) -> (Vec<Shape>, Vec<Fold>) {
    let down = ((place.height - FLAG) / 2, FLAG);
    let (mut flags, mut unlabelled) = (Vec::new(), Vec::new());
    if head(timeline, grid).line == place.line {
        flags.push(Shape::new("head-flag", flag(timeline, grid), down).saying("middle strong", &timeline.head.label));
    }

    for fold in &grid.plan.folds {
        let band = grid.plan.slots[fold.from].own;
        if band.line != place.line || !is_revealed(timeline, fold.from) {
            continue;
        }
        let words = fold_label(timeline, fold);
        let width = text_width::plain(&words) + 10;
        let is_free = |left: &i32| {
            let is_within = *left >= grid.names && left + width <= grid.width;
            is_within
                && flags
                    .iter()
                    .all(|other: &Shape| other.right() < *left || left + width < other.x)
        };
        match [band.middle() - width / 2, band.left, band.right - width]
            .into_iter()
            .find(is_free)
        {
            Some(left) => flags.push(Shape::new("rounds fold", (left, left + width), down).saying("middle", &words)),
            None => unlabelled.push(*fold),
        }
    }
    (flags, unlabelled)
}

/// A plus in the band of each fold that has no label.
fn fold_signs(timeline: &Timeline, grid: &Grid) -> Vec<Shape> {
    let mut signs = Vec::new();
    for axis in grid.rows.iter().filter(|row| row.lane.is_none() && !grid.is_narrow) {
        for fold in labels(timeline, grid, axis).1 {
            let band = grid.plan.slots[fold.from].own;
            let sign = Shape::new("rounds fold", (band.left, band.right), (axis.top + axis.height, FLAG));
            signs.push(Shape {
                title: fold_label(timeline, &fold),
                ..sign.saying("middle", "+")
            });
        }
    }
    signs
}

pub fn cover(timeline: &Timeline, grid: &Grid) -> Vec<Shape> {
    let mut shapes = fold_signs(timeline, grid);
    shapes.extend(curtain(timeline, grid));
    shapes
}

/// "What happens next?", in the place of the covered part of the run.
fn curtain(timeline: &Timeline, grid: &Grid) -> Option<Shape> {
    let position = timeline.curtain.filter(|_| !grid.is_narrow)?;
    let (left, right) = (grid.spot(position).x + CURTAIN_GAP, grid.end().x);
    let words = texts::what_happens_next(timeline.language);
    let axis = grid.axis(grid.spot(position).line);
    let top = axis.top + axis.height / 4;
    let shape = Shape::new("curtain", (left, right), (top, grid.height() - top));
    (text_width::bold(words) + 16 <= shape.width).then(|| shape.saying("middle strong", words))
}

/// The line of the play head.
pub fn head_line(timeline: &Timeline, grid: &Grid) -> Option<TimelineWire> {
    let head = head(timeline, grid);
    let mut rows = grid
        .rows
        .iter()
        .filter(|row| row.line == head.line && row.lane.is_some());
    let first = rows.next()?;
    let last = rows.next_back().unwrap_or(first);
    Some(TimelineWire {
        class: "head".to_owned(),
        x: head.x,
        from: if grid.is_narrow {
            first.top
        } else {
            first.top - (grid.axis(head.line).height - FLAG) / 2
        },
        to: last.top + last.height,
        ..TimelineWire::default()
    })
}
