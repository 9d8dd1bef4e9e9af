//! The shapes on the lane of a process: its life line, transactions and steps.

use super::fit::Spot;
use super::grid::Grid;
use super::rows::RowPlace;
use super::shape::{Shape, Text, gaps};
use super::slots::{THIN, TimeSlot};
use super::{Figure, axis};
use crate::app::run_view::blocks::BlockClass;
use crate::app::timeline::view::{
    BlockForm, Lane, LanePass, LaneSpan, PassRole, SpanKind, StepBlock, Timeline, TransactionBand,
};
use crate::base::fact::EventId;
use crate::base::texts;
use crate::export::text_width;

/// Draws one row.
pub struct Painter<'a> {
    pub timeline: &'a Timeline,
    pub grid: &'a Grid,
    pub place: &'a RowPlace,
    pub lane: &'a Lane,
}

pub fn shapes(timeline: &Timeline, grid: &Grid, place: &RowPlace, lane: &Lane) -> Vec<Shape> {
    let painter = Painter {
        timeline,
        grid,
        place,
        lane,
    };
    let drawn = || lane.blocks.iter().filter(|block| !timeline.is_superseded(block));
    let mut blocks: Vec<Shape> = drawn().filter_map(|block| painter.block(block)).collect();
    for pass in timeline.passes.iter().filter(|pass| Some(pass.lane) == place.lane) {
        blocks.extend(painter.absence(pass, &blocks));
    }
    let mut shapes = painter.life();
    shapes.extend(lane.transactions.iter().filter_map(|band| painter.transaction(band)));
    shapes.extend(lane.spans.iter().filter_map(|span| painter.span(span, &blocks)));
    shapes.extend(drawn().filter_map(|block| painter.flight(block)));
    shapes.extend(painter.moments());
    shapes.extend(blocks);
    shapes.extend(painter.more(lane.more, (0, 16)));
    shapes
}

impl Painter<'_> {
    fn index(&self) -> usize {
        self.place.lane.unwrap_or(0)
    }

    fn middle(&self) -> i32 {
        let (top, height) = match self.place.is_slim {
            true => self.grid.bar_extent(self.place),
            false => self.place.content,
        };
        top + height / 2
    }

    /// Height of words on the life line. A slim row has it too near its edge.
    fn words_middle(&self) -> i32 {
        self.middle().max(6)
    }

    /// A whole pass that never ran is slim at any size. It keeps its columns, so that a drag can bring it back.
    fn is_slim(&self, column: u32) -> bool {
        let is_absent = |pass: &LanePass| pass.absence.is_some() && pass.role == PassRole::Other;
        self.place.is_slim
            || self.grid.slot(column).is_some_and(TimeSlot::is_slim)
            || self.pass_of(column).is_some_and(is_absent)
    }

    fn pass_of(&self, column: u32) -> Option<&LanePass> {
        self.timeline.passes.iter().find(|pass| pass.columns.contains(&column))
    }

    /// "never ran", left or right of the bars of a pass.
    fn absence(&self, pass: &LanePass, taken: &[Shape]) -> Option<Shape> {
        const APART: i32 = 9;
        let words = pass.absence.filter(|_| !self.timeline.head.hides_future)?;
        let mut bars = taken
            .iter()
            .filter(|shape| shape.opens.is_some_and(|column| pass.columns.contains(&column)));
        let first = bars.next()?;
        let last = bars.next_back().unwrap_or(first);

        let width = text_width::plain(words);
        let is_free = |left: &i32| {
            let is_inside = *left >= self.grid.names && left + width <= self.grid.end().x;
            is_inside
                && taken
                    .iter()
                    .all(|shape| shape.right() + APART <= *left || left + width + APART <= shape.x)
        };
        let left = [first.x - APART - width, last.right() + APART]
            .into_iter()
            .find(is_free)?;
        Some(Shape {
            x: left,
            width,
            ..Shape::words("absence", Text::new("quiet", left, self.words_middle(), words))
        })
    }

    /// The part of a stretch that is in this row's line and, while playing, left of the play head.
    pub fn seen(&self, from: Spot, to: Spot) -> Option<(i32, i32)> {
        let head = self
            .timeline
            .head
            .hides_future
            .then(|| axis::head(self.timeline, self.grid));
        let to = head.filter(|head| (head.line, head.x) < (to.line, to.x)).unwrap_or(to);
        self.grid
            .in_line(self.place.line, from, to)
            .filter(|(left, right)| left < right)
    }

    /// The class of what an event brings: pale if it is still to come, and none while playing.
    pub fn tense(&self, event: EventId) -> Option<&'static str> {
        match (self.timeline.head.is_before(event), self.timeline.head.hides_future) {
            (false, _) => Some(""),
            (true, false) => Some(" later"),
            (true, true) => None,
        }
    }

    fn stretch(&self, span: &LaneSpan) -> (Spot, Spot) {
        let is_open = span.to as usize > 2 * self.timeline.columns.len();
        let to = if is_open {
            self.grid.end()
        } else {
            self.grid.spot_on(self.index(), span.to)
        };
        (self.grid.spot_on(self.index(), span.from), to)
    }

    /// A line while the process is up.
    fn life(&self) -> Vec<Shape> {
        let mut from = Spot {
            line: 0,
            x: self.grid.names,
        };
        let downs = self.lane.spans.iter().filter(|span| span.kind == SpanKind::Down);
        let ends = downs
            .map(|span| self.stretch(span))
            .chain([(self.grid.end(), self.grid.end())]);
        let up = ends.filter_map(|(down, up)| self.seen(std::mem::replace(&mut from, up), down));
        up.map(|span| Shape::line("life", span, (self.middle(), 0))).collect()
    }

    fn transaction(&self, band: &TransactionBand) -> Option<Shape> {
        if self.is_slim(band.from as u32 / 2) {
            return None;
        }
        let (first, last) = (
            self.grid.slot(band.from as u32 / 2)?,
            self.grid.slot(band.to as u32 / 2 - 1)?,
        );
        let first = first.start.map_or(first.own, |(_, start)| start);
        let from = Spot {
            line: first.line,
            x: first.left - 1,
        };
        let span = self.seen(
            from,
            Spot {
                line: last.own.line,
                x: last.own.right + 1,
            },
        )?;
        let head = &self.timeline.head;
        let is_undone = band.is_undone && (!head.hides_future || band.to <= head.position);
        let (top, height) = self.place.content;
        let class = if is_undone { "transaction undone" } else { "transaction" };
        (!head.hides_future || band.from < head.position).then(|| Shape::new(class, span, (top - 2, height + 4)))
    }

    /// A down time or a pause, with its words in the widest gap between the shapes in `taken`.
    pub fn span(&self, span: &LaneSpan, taken: &[Shape]) -> Option<Shape> {
        let tense = span.event.map_or(Some(""), |event| self.tense(event))?;
        let (from, to) = self.stretch(span);
        let least = if to.line == from.line { from.x + THIN } else { 0 };
        let (left, right) = self.seen(
            from,
            Spot {
                x: to.x.max(least),
                ..to
            },
        )?;
        let kind = match span.kind {
            SpanKind::Down => "down",
            SpanKind::Paused => "paused",
            SpanKind::Stopping => "stopping",
            SpanKind::Cut => "cut",
        };
        let class = format!("span span-{kind}{tense}");
        let mut shape = match span.kind == SpanKind::Down && self.place.tracks == 0 {
            true => Shape::line(class, (left, right), (self.middle(), 0)),
            false => Shape::new(class, (left, right), self.place.content),
        };
        let taken: Vec<&Shape> = taken.iter().collect();
        let widest = gaps((left, right), &taken).max_by_key(|(left, right)| right - left);
        if let Some((left, right)) = widest.filter(|(left, right)| right - left >= text_width::plain(&span.title) + 8) {
            shape.texts.push(Text::new(
                "middle",
                left.midpoint(right),
                self.words_middle(),
                &span.title,
            ));
        }
        Some(Shape {
            event: span.event,
            title: span.title.clone(),
            ..shape
        })
    }

    /// Whether another box of the lane lies between the request and the effect of a long step.
    fn is_interrupted(&self, block: &StepBlock) -> bool {
        let within = block.from / 2..block.column as i32;
        let is_within = |other: &StepBlock| {
            let begins_later = other.form == BlockForm::Long && (other.from, other.column) > (block.from, block.column);
            within.contains(&(other.column as i32)) || begins_later && within.contains(&(other.from / 2))
        };
        self.lane
            .blocks
            .iter()
            .any(|other| other.form != BlockForm::Absent && is_within(other))
    }

    /// A low bar behind other steps, for the time in which a request or its reply is under way.
    fn flight(&self, block: &StepBlock) -> Option<Shape> {
        let (slot, own) = (self.grid.slot(block.column)?, 2 * block.column as i32);
        let is_bar = slot.start.is_some() && !self.is_interrupted(block);
        let from = if is_bar { own + 1 } else { block.from.min(own + 1) };
        // A prevented step has it only to reach the dot at its end.
        let is_prevented = block.class == BlockClass::Prevented;
        if is_prevented && (is_bar || slot.start.is_none()) || slot.is_folded || from >= own && block.to <= own + 2 {
            return None;
        }
        let spot = |position| self.grid.spot_on(self.index(), position);
        let span = self.seen(spot(from), spot(block.to))?;
        let class = if is_prevented {
            "flight flight-prevented"
        } else {
            "flight"
        };
        let height = if self.is_slim(block.column) { THIN } else { 10 };
        Some(Shape::new(class, span, (self.middle() - height / 2, height)))
    }

    /// Left and right edge of a block, and its class.
    fn extent(&self, block: &StepBlock, slot: &TimeSlot) -> Option<((i32, i32), &'static str)> {
        let own = slot.own;
        let Some((from, start)) = slot.start else {
            let is_seen = own.line == self.place.line && !slot.is_folded;
            return is_seen.then_some((own.left, own.right)).zip(self.tense(block.event));
        };
        if own.line == self.place.line && start.line < own.line {
            return (!slot.is_folded)
                .then_some((own.left, own.right))
                .zip(self.tense(block.event));
        }
        let right = match self.is_interrupted(block) {
            true => start.right,
            false if own.line > start.line => self.grid.end().x,
            false => own.right.max(start.right),
        };
        let has_begun = from <= self.timeline.head.position + 1 && block.class != BlockClass::Prevented;
        let tense = if has_begun { "" } else { self.tense(block.event)? };
        let spot = |x| Spot { line: start.line, x };
        Some((self.seen(spot(start.left), spot(right))?, tense))
    }

    fn block(&self, block: &StepBlock) -> Option<Shape> {
        let slot = self
            .grid
            .slot(block.column)
            .filter(|_| block.form != BlockForm::Absent)?;
        let head = &self.timeline.head;
        if head.hides_future && block.class == BlockClass::Prevented && head.position < block.to {
            return None;
        }
        let (span, tense) = self.extent(block, slot)?;
        let is_opened = self
            .pass_of(block.column)
            .is_some_and(|pass| pass.role == PassRole::Opened);
        let is_slim = self.is_slim(block.column) || block.form == BlockForm::Moved && !is_opened;
        let form = match block.form {
            _ if is_slim => " slim",
            BlockForm::Plain => " plain",
            BlockForm::Postponed | BlockForm::Moved => " postponed",
            _ => "",
        };
        let is_real = block.class != BlockClass::Prevented;
        let now = if is_real && self.timeline.head.happened == Some(block.event + 1) {
            " now"
        } else {
            ""
        };
        let undone = if block.is_undone && !self.timeline.head.hides_future {
            " undone"
        } else {
            ""
        };
        let has_happened = !head.hides_future || !head.is_before(block.event);
        let breach = if block.is_breach && has_happened { " breach" } else { "" };
        let class = format!("block block-{}{form}{now}{undone}{breach}{tense}", block.class.slug());
        let mut shape = Shape {
            event: is_real.then_some(block.event),
            step: block.step,
            item: block.item.clone(),
            title: block.title.clone(),
            ..Shape::new(class, span, self.place.content)
        };
        if is_slim {
            (shape.y, shape.height) = self.grid.bar_extent(self.place);
            (shape.step, shape.opens) = (None, Some(block.column));
            let words = self.grid.plan.spacing.tiny_words(block);
            if let Some(words) = words.filter(|words| text_width::tiny(words) < shape.width) {
                shape = shape.saying("middle tiny", &words);
            }
            if shape.title.is_empty() {
                shape.title = format!("{} {}", block.label, block.detail);
            }
        } else {
            shape.texts = self.texts(block, &shape, slot);
        }

        let is_bar = is_slim && block.form != BlockForm::Minor;
        if !is_bar && shape.texts.is_empty() && shape.width <= 2 * THIN {
            (shape.figure, shape.x, shape.width) = (Figure::Line, shape.x + shape.width / 2, 0);
        }
        Some(shape)
    }

    /// The lines of a step that fit its box: a drag can bring longer ones than the column was made for.
    fn texts(&self, block: &StepBlock, shape: &Shape, slot: &TimeSlot) -> Vec<Text> {
        let (first, mut second) = self.grid.plan.spacing.lines(block, slot.wording);
        let is_long = slot.start.is_some_and(|(_, start)| start.line == self.place.line);
        if slot.start.is_some() && !is_long && !block.has_outcome && block.class != BlockClass::Prevented {
            second = texts::block_done(self.timeline.language);
        }
        let (x, strong, quiet) = match (is_long, block.form) {
            (true, _) => (shape.x + self.grid.plan.spacing.padding, "strong", "quiet"),
            (false, BlockForm::Plain) => (shape.x + shape.width / 2, "middle", "middle quiet"),
            (false, _) => (shape.x + shape.width / 2, "middle strong", "middle quiet"),
        };
        let fits = |text: &Text| !text.text.is_empty() && text.width() + 2 <= shape.width;
        let line =
            |class, offset: i32, text: &str| Some(Text::new(class, x, self.middle() + offset, text)).filter(fits);
        let word = block.label.split(' ').next().unwrap_or_default();
        let lower = line(quiet, 7, second);
        let offset = if lower.is_some() { -7 } else { 0 };
        let upper = [(strong, first.as_str()), (strong, word), (quiet, word)].into_iter();
        let upper = upper.filter_map(|(class, text)| line(class, offset, text)).next();
        upper.into_iter().chain(lower).collect()
    }

    pub fn moments(&self) -> impl Iterator<Item = Shape> {
        self.lane.moments.iter().filter_map(|moment| {
            let spot = self.grid.spot_on(self.index(), moment.position);
            let class = format!("moment{}", self.tense(moment.event)?);
            (spot.line == self.place.line).then(|| Shape {
                event: Some(moment.event),
                title: moment.title.clone(),
                ..Shape::line(class, (spot.x, spot.x), (self.middle() - 5, 10))
            })
        })
    }

    /// "and 12 more" at the right end of the lane.
    pub fn more(&self, count: usize, down: (i32, i32)) -> Option<Shape> {
        if count == 0 || self.timeline.head.hides_future || self.grid.is_narrow {
            return None;
        }
        let (text, right) = (texts::lane_more(self.timeline.language, &count), self.grid.end().x);
        Some(Shape::new("more", (right - text_width::plain(&text) - 10, right), down).saying("middle quiet", &text))
    }
}
