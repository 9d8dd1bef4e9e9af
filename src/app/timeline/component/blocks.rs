//! The steps of a lane: a block at the effect, a thin line from the request and to the reply.
//!
//! For the eye and the pointer; the list of events says the same to screen readers and keys.

use crate::app::core::command::Command;
use crate::app::core::play_head::PlayHead;
use crate::app::timeline::geometry::LaneShape;
use crate::app::timeline::view::{Block, FoldedRounds, TransactionBand};
use crate::columns::Scale;
use crate::columns::label::shortened;
use crate::ui::list_item::ListItem;
use crate::ui::send::sends;
use std::rc::Rc;
use yew::prelude::*;

/// Free width beside the texts of a block.
const PADDING: i32 = 14;
/// Space between a transaction's band and its steps.
const AROUND: i32 = 4;

#[derive(PartialEq, Properties)]
pub struct BlocksProps {
    pub blocks: Rc<[Block]>,
    pub folds: Rc<[FoldedRounds]>,
    pub shape: LaneShape,
    pub scale: Scale,
    pub ask: Callback<Command>,
}

#[component]
pub fn Blocks(
    BlocksProps {
        blocks,
        folds,
        shape,
        scale,
        ask,
    }: &BlocksProps,
) -> Html {
    let seen = ListItem::all(blocks).enumerate().filter_map(|(index, block)| {
        let (left, right) = scale.column(block.column as usize);
        let is_folded = folds.iter().any(|folded| folded.fold.hides_column(block.column));
        // A drag keeps the number of columns, and a run may need more.
        (!is_folded && left < right).then(|| html! { <Step key={index} {block} {left} width={right - left} top={shape.blocks} height={shape.block} {ask} /> })
    });
    let has_steps = |folded: &&FoldedRounds| blocks.iter().any(|block| folded.fold.hides_column(block.column));
    let folded = folds.iter().filter(has_steps);
    html! {
        <g class="blocks" aria-hidden="true">
            <g>{ for blocks.iter().enumerate().filter_map(|(index, block)| flight(index, block, shape, scale)) }</g>
            <g>{ for seen }</g>
            <g>{ for folded.enumerate().map(|(index, folded)| rounds(index, folded, shape, scale)) }</g>
        </g>
    }
}

/// Repeated rounds of this lane: a box with a double edge.
fn rounds(key: usize, folded: &FoldedRounds, shape: &LaneShape, scale: &Scale) -> Html {
    let (left, right) = scale.column(folded.fold.from);
    let middle = (right - left) / 2;
    html! {
        <g {key} class="block block-fold" transform={format!("translate({left} {})", shape.blocks)}>
            <title>{ &folded.label }</title>
            <rect class="block-box" x="4" width={(right - left - 8).to_string()} height={shape.block.to_string()} rx="6" />
            <rect class="block-inner" x="8" y="4" width={(right - left - 16).to_string()} height={(shape.block - 8).to_string()} rx="3" />
            <text class="block-label" x={middle.to_string()} y={(shape.block / 2 + 4).to_string()}>{ format!("{} ×", folded.fold.rounds) }</text>
        </g>
    }
}

/// A band behind the steps of one transaction.
pub fn transaction(key: usize, band: &TransactionBand, shape: &LaneShape, scale: &Scale) -> Html {
    let (from, to) = (scale.x(band.from), scale.x(band.to));
    html! {
        <rect {key} class={classes!("transaction", band.is_undone.then_some("transaction-undone"))} x={from.to_string()}
            y={(shape.blocks - AROUND).to_string()} width={(to - from).to_string()} height={(shape.block + 2 * AROUND).to_string()} rx="8" />
    }
}

/// A line under all blocks for a request that was in flight for longer than its column.
fn flight(key: usize, block: &Block, shape: &LaneShape, scale: &Scale) -> Option<Html> {
    let column = i32::try_from(block.column).unwrap_or(0) * 2;
    let (from, to) = (block.from.min(column + 1), block.to.max(column + 1));
    let long = from < column || to > column + 2;
    let line = || format!("M{} {}H{}", scale.x(from), shape.blocks + shape.block / 2, scale.x(to));
    let class = || classes!("block-flight", format!("block-{}", block.class.slug()));
    long.then(|| html! { <path {key} class={class()} d={line()} /> })
}

#[derive(PartialEq, Properties)]
struct StepProps {
    block: ListItem<Block>,
    left: i32,
    width: i32,
    top: i32,
    height: i32,
    ask: Callback<Command>,
}

/// Each step of a drag creates some of these, so there is no needless element or attribute.
#[component]
fn Step(
    StepProps {
        block,
        left,
        width,
        top,
        height,
        ask,
    }: &StepProps,
) -> Html {
    let (head, undone) = (
        block.at_head.then_some("block-head"),
        block.is_undone.then_some("block-undone"),
    );
    let middle = height / 2;
    let lines = if block.detail.is_empty() {
        [middle + 4, middle + 4]
    } else {
        [middle - 3, middle + 12]
    };
    let text = |class: &'static str, text: &str, y: i32| {
        html! { <text {class} x={(width / 2).to_string()} y={y.to_string()}>{ shortened(text, width - PADDING) }</text> }
    };
    html! {
        <g class={classes!("block", format!("block-{}", block.class.slug()), head, undone)} transform={format!("translate({left} {top})")}
            onclick={sends(ask, Command::MovePlayHead(PlayHead::after_event(block.event)))}>
            <title>{ &block.title }</title>
            <rect class="block-box" x="4" width={(width - 8).to_string()} height={height.to_string()} rx="5" />
            { text("block-label", &block.label, lines[0]) }
            // One child in either case: with another number of siblings Yew would create all of them again.
            if !block.detail.is_empty() { { text("block-detail", &block.detail, lines[1]) } }
        </g>
    }
}
