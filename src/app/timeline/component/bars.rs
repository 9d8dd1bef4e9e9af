//! Messages on their queue's lane, each from its acceptance to its end; darker while a receiver holds it. Contents of tables and
//! outside parties.

use crate::app::core::command::Command;
use crate::app::core::play_head::PlayHead;
use crate::app::timeline::geometry::{BAR, LaneShape};
use crate::app::timeline::view::{Bar, BarEnd, Block};
use crate::columns::Scale;
use crate::columns::label::shortened;
use crate::ui::send::sends;
use std::rc::Rc;
use yew::prelude::*;

const BETWEEN: i32 = 5;
/// A narrower bar has no text.
const TEXT_MIN: i32 = 24;

#[derive(PartialEq, Properties)]
pub struct BarsProps {
    pub bars: Rc<[Bar]>,
    /// Events of the queue itself: a sign on the row of the message.
    pub signs: Rc<[Block]>,
    pub shape: LaneShape,
    pub scale: Scale,
    pub ask: Callback<Command>,
}

#[component]
pub fn Bars(
    BarsProps {
        bars,
        signs,
        shape,
        scale,
        ask,
    }: &BarsProps,
) -> Html {
    html! {
        <g class="bars">
            <g>{ for bars.iter().enumerate().filter_map(|(index, bar)| one(index, bar, shape, scale)) }</g>
            <g>{ for signs.iter().enumerate().filter_map(|(index, block)| sign(index, block, shape, scale, ask)) }</g>
        </g>
    }
}

fn top(shape: &LaneShape, row: u32) -> i32 {
    shape.bars + i32::try_from(row).unwrap_or(0) * BAR + BETWEEN / 2
}

/// Distance of a text's base line from the top of its row.
const BASE: i32 = BAR - BETWEEN - 5;

fn sign(key: usize, block: &Block, shape: &LaneShape, scale: &Scale, ask: &Callback<Command>) -> Option<Html> {
    let (left, right) = scale.column(block.column as usize);
    (left < right).then(|| {
        html! {
            <text {key} class="bar-sign" x={left.midpoint(right).to_string()} y={(top(shape, block.row) + BASE).to_string()}
                onclick={sends(ask, Command::MovePlayHead(PlayHead::after_event(block.event)))}>
                <title>{ &block.title }</title>
                { &block.label }
            </text>
        }
    })
}

/// None if all of it is folded away.
fn one(key: usize, bar: &Bar, shape: &LaneShape, scale: &Scale) -> Option<Html> {
    let top = top(shape, bar.row);
    let (from, to) = (scale.x(bar.from), scale.x(bar.to));
    if from == to {
        return None;
    }
    let (end, sign) = match bar.end {
        BarEnd::Done => ("bar-done", "✓"),
        BarEnd::Open => ("bar-open", ""),
        BarEnd::Dead => ("bar-dead", "†"),
        BarEnd::Missing => ("bar-missing", ""),
    };
    let text = match bar.note.is_empty() {
        true => bar.label.clone(),
        false => format!("{}, {}", bar.label, bar.note),
    };
    let text = match to - from >= TEXT_MIN {
        true => shortened(&text, to - from - 10),
        false => String::new(),
    };
    let height = (BAR - BETWEEN).to_string();
    Some(html! {
        <g {key} class={classes!("bar", end, bar.is_wrong.then_some("bar-wrong"))} transform={format!("translate({from} {top})")}>
            <title>{ &bar.title }</title>
            <rect class="bar-whole" width={(to - from).to_string()} height={height.clone()} rx="3" />
            <g>
                { for bar.held.iter().enumerate().map(|(index, held)| html! {
                    <rect key={index} class="bar-held" x={(scale.x(held.0) - from).to_string()}
                        width={(scale.x(held.1) - scale.x(held.0)).max(2).to_string()} height={height.clone()} rx="3" />
                }) }
            </g>
            <text class="bar-label" x="6" y={BASE.to_string()}>{ text }</text>
            <text class="bar-end" x={(to - from + 4).to_string()} y={BASE.to_string()}>{ sign }</text>
        </g>
    })
}
