//! Places the cards of a flow. All cards of a column have its width, so that no arrow between two columns meets a box.
//!
//! Each table and each empty queue is one line at first, which gives the least height. If all rows fit, all are drawn. Else the spare height of a column goes
//! first to rows that make a picture narrower which is too wide, and then to those of harmed tables. No text is ever left without room.

mod arrows;
pub(in crate::export::picture) mod sizes;

use super::{Layout, MARGIN, PlacedNode, SMALLEST_CARDS_PERCENT};
use crate::export::picture::cards::{CardFlow, CardLine};
use crate::export::picture::room::Room;
use crate::export::picture::wiring::Wiring;
use crate::model::program::Relation;
use sizes::{CardSizes, INSET};

/// Between cards above each other. A tag stands there.
const GAP: i32 = 9;
/// The space between two columns: at least, before cards grow, and at most.
const GUTTER_MIN: i32 = 24;
const GUTTER_USUAL: i32 = 36;
const GUTTER_MAX: i32 = 96;
/// The width that is worth further rows.
const GAIN_MIN: i32 = 16;
/// Left and right of the outer columns, for the "+" on a corner.
const EDGE: i32 = 4;

/// Returns a layout that is wider or higher than asked for only if its smallest form is. A `height` of 0 asks for the lowest.
pub(super) fn layout(wiring: &Wiring, room: &Room, width: i32, height: i32) -> Layout {
    let flow = &wiring.flow;
    let least_gutters = gutters(flow, GUTTER_MIN);
    let for_cards = (
        width - least_gutters.iter().sum::<i32>(),
        height - 2 * MARGIN - arrows::height_below(flow),
    );
    let sizes = fitted(CardSizes::smallest(wiring, room), flow, for_cards);

    let widths = column_widths(&sizes, flow, width - gutters(flow, GUTTER_USUAL).iter().sum::<i32>());
    let gutters = widest_gutters(flow, width - widths.iter().sum::<i32>());
    let needed: i32 = widths.iter().chain(&gutters).sum();
    let cards_height = highest(&sizes, flow);
    let seen = height.saturating_mul(100) / SMALLEST_CARDS_PERCENT - 2 * MARGIN;
    let hidden = if height > 0 { (cards_height - seen).max(0) } else { 0 };

    let mut nodes = vec![PlacedNode::default(); flow.cards.len()];
    let mut x = (width - needed).max(0) / 2;
    for (number, column) in flow.columns.iter().enumerate() {
        x += gutters[number];
        for card in column {
            nodes[*card] = sizes.card(*card, widths[number]).moved(x, 0);
        }
        // A lower column of a picture that scrolls stays in the part that is always in sight.
        let inset = hidden.min((cards_height - column_height(&sizes, column)) / 2);
        place_down(
            flow,
            number,
            &mut nodes,
            (MARGIN + inset, MARGIN + cards_height - inset),
        );
        x += widths[number];
    }

    let arrows = arrows::routed(flow, &nodes);
    let lowest_arrow = arrows.iter().flatten().map(|(_, y)| y + INSET).max();
    Layout {
        width: width.max(needed),
        height: lowest_arrow.unwrap_or(0).max(cards_height + 2 * MARGIN),
        is_upright: false,
        has_cards: true,
        nodes,
        rooms: sizes.rooms,
        routes: Vec::new(),
        arrows,
    }
}

/// Gives rows to the tables as far as this size has room for them.
fn fitted<'a>(mut sizes: CardSizes<'a>, flow: &CardFlow, (width, height): (i32, i32)) -> CardSizes<'a> {
    let height = height.max(highest(&sizes, flow));
    let whole = sizes.with_all_rows();
    if highest(&whole, flow) <= height && least_width(&whole, flow) <= width {
        return whole;
    }

    for column in &flow.columns {
        let relations = Vec::from_iter(column.iter().flat_map(|card| flow.cards[*card].relations()));
        let fits = |sizes: &CardSizes<'_>| column_height(sizes, column) <= height;
        if least_width(&sizes, flow) > width {
            sizes = narrowed(sizes, column, &relations, &fits);
        }
        for relation in relations {
            let wanted = sizes.room.relations[&relation].harmed_rows();
            while sizes.rooms[&relation].rows < wanted && sizes.add_row(relation, &fits) {}
        }
    }
    sizes
}

/// Puts the row of the widest table below its name, then that of the next, as long as the column gains from it.
fn narrowed<'a>(
    sizes: CardSizes<'a>,
    column: &[usize],
    relations: &[Relation],
    fits: &dyn Fn(&CardSizes<'_>) -> bool,
) -> CardSizes<'a> {
    let (mut narrowest, mut tried) = (sizes.clone(), sizes);
    loop {
        let lines = relations.iter().filter(|relation| tried.rooms[*relation].is_one_line);
        let widest = lines.max_by_key(|relation| tried.of_relation(**relation).least_width);
        if !widest.is_some_and(|widest| tried.add_row(*widest, fits)) {
            return narrowest;
        }
        if least_column_width(&tried, column) + GAIN_MIN <= least_column_width(&narrowest, column) {
            narrowest = tried.clone();
        }
    }
}

fn column_height(sizes: &CardSizes<'_>, column: &[usize]) -> i32 {
    column.iter().map(|card| sizes.of_card(*card).height + GAP).sum::<i32>() - GAP
}

fn highest(sizes: &CardSizes<'_>, flow: &CardFlow) -> i32 {
    let heights = flow.columns.iter().map(|column| column_height(sizes, column));
    heights.max().unwrap_or(0)
}

fn least_column_width(sizes: &CardSizes<'_>, column: &[usize]) -> i32 {
    let widths = column.iter().map(|card| sizes.of_card(*card).least_width);
    widths.max().unwrap_or(0)
}

fn least_width(sizes: &CardSizes<'_>, flow: &CardFlow) -> i32 {
    let widths = flow.columns.iter().map(|column| least_column_width(sizes, column));
    widths.sum()
}

/// Each column gets its ample width as long as all together stay within `width`.
fn column_widths(sizes: &CardSizes<'_>, flow: &CardFlow, width: i32) -> Vec<i32> {
    let mut spare = width - least_width(sizes, flow);
    let mut widths = Vec::new();
    for column in &flow.columns {
        let least = least_column_width(sizes, column);
        let ample = column.iter().map(|card| sizes.of_card(*card).ample_width);
        let growth = ample.fold(least, i32::max) - least;
        if growth <= spare {
            spare -= growth;
            widths.push(least + growth);
        } else {
            widths.push(least);
        }
    }
    widths
}

/// The space before each column and behind the last. Arrows that pass down or up in it can make it wider than `between`.
fn gutters(flow: &CardFlow, between: i32) -> Vec<i32> {
    let last = flow.columns.len();
    let gutter = |number: usize| {
        let least = if number == 0 || number == last { EDGE } else { between };
        least.max(arrows::width_in_gutter(flow, number))
    };
    (0..=last).map(gutter).collect()
}

fn widest_gutters(flow: &CardFlow, width: i32) -> Vec<i32> {
    let steps = (GUTTER_MIN..=GUTTER_MAX).rev().step_by(4);
    let mut all = steps.map(|between| gutters(flow, between));
    let fitting = all.find(|gutters| gutters.iter().sum::<i32>() <= width);
    fitting.unwrap_or_else(|| gutters(flow, GUTTER_MIN))
}

/// Moves the cards of a column down to where their first arrow comes in level, as far as the others and the limits allow.
fn place_down(flow: &CardFlow, number: usize, nodes: &mut [PlacedNode], (top, bottom): (i32, i32)) {
    let column = &flow.columns[number];
    let mut tops = Vec::new();
    let mut free = top;
    for card in column {
        let mut incoming = flow.arrows.iter().filter(|arrow| arrow.to.card == *card);
        let first = incoming.find(|arrow| flow.column_of(arrow.from.card) + 1 == number);
        let level = first.map(|arrow| arrows::y_of(nodes, arrow.from) - arrows::y_of(nodes, arrow.to));
        let top = level.unwrap_or(free).max(free);
        tops.push(top);
        free = top + nodes[*card].frame.height + GAP;
    }

    let mut limit = bottom;
    for (card, top) in column.iter().zip(tops).rev() {
        let top = top.min(limit - nodes[*card].frame.height);
        nodes[*card] = std::mem::take(&mut nodes[*card]).moved(0, top);
        limit = top - GAP;
    }
}

impl Layout {
    /// From the left edge of the first box to the right edge of the last.
    pub(crate) fn width_of_boxes(&self) -> i32 {
        let frames = || self.nodes.iter().map(|node| node.frame);
        let left = frames().map(|frame| frame.x).min().unwrap_or(0);
        frames().map(|frame| frame.right()).max().unwrap_or(0) - left
    }

    /// True for a table that is only counted, with the other unused ones of its card.
    pub(in crate::export::picture) fn is_folded(&self, line: &CardLine) -> bool {
        line.relation().is_some_and(|relation| self.rows(relation) == 0)
    }
}
