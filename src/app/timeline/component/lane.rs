//! The row of one party: its name, and to the right its events.

use super::bars::Bars;
use super::blocks::{Blocks, transaction};
use super::spans::Spans;
use super::strip::Strip;
use crate::app::core::command::Command;
use crate::app::run_view::icons;
use crate::app::timeline::Message;
use crate::app::timeline::geometry::LaneShape;
use crate::app::timeline::view::{self, Block, FoldedRounds, LaneKind};
use crate::columns::Scale;
use crate::texts::{self, Language};
use crate::ui::icon::{Drawing, Icon};
use crate::ui::list_item::ListItem;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct LaneProps {
    pub language: Language,
    pub index: usize,
    pub lane: ListItem<view::Lane>,
    pub folds: Rc<[FoldedRounds]>,
    pub shape: LaneShape,
    pub scale: Scale,
    pub width: i32,
    pub send: Callback<Message>,
    pub ask: Callback<Command>,
    /// Gets the title of the cell under the pointer or focus.
    pub point: Callback<Option<AttrValue>>,
    /// Opens or closes a lane that is one line.
    pub toggle: Callback<usize>,
}

#[component]
pub fn Lane(props: &LaneProps) -> Html {
    let LaneProps {
        lane,
        shape,
        scale,
        width,
        ask,
        ..
    } = props;
    let kind = match lane.kind {
        LaneKind::Instance => "instance",
        LaneKind::Queue => "queue",
        LaneKind::Outside => "outside",
        LaneKind::Database => "database",
        LaneKind::Table => "table",
    };
    let nothing = || Rc::<[Block]>::from([]);
    let (blocks, signs) = match lane.kind {
        _ if shape.is_closed => (nothing(), nothing()),
        LaneKind::Instance => (lane.blocks.clone(), nothing()),
        _ => (nothing(), lane.blocks.clone()),
    };
    let icon = match lane.kind {
        LaneKind::Queue => Some(icons::QUEUE),
        LaneKind::Table => Some(icons::TABLE),
        LaneKind::Instance | LaneKind::Outside | LaneKind::Database => None,
    };
    let more = match shape.is_closed {
        true => texts::lane_steps(props.language, &lane.blocks.len()),
        false => lane.more.clone(),
    };
    let transactions = lane.transactions.iter().filter(|_| !shape.is_closed);
    let (toggle, index) = (props.toggle.clone(), props.index);
    html! {
        <div class={classes!("lane", format!("lane-{kind}"), shape.is_closed.then_some("lane-closed"))} data-lane={lane.name.clone()}>
            <div class="lane-name" title={lane.title.clone()} onclick={Callback::from(move |_: MouseEvent| toggle.emit(index))}>
                <span class="lane-title">
                    { for icon.into_iter().map(|icon| html! { <Icon drawing={Drawing(icon)} /> }) }
                    <span>{ breakable(&lane.name) }</span>
                </span>
                <small class="lane-more">{ more }</small>
            </div>
            <svg class="lane-drawing" width={width.to_string()} height={shape.height.to_string()}>
                <g>{ for transactions.enumerate().map(|(index, band)| transaction(index, band, shape, scale)) }</g>
                <Spans kind={lane.kind} spans={lane.spans.clone()} shape={*shape} scale={scale.clone()} width={*width} />
                <Bars bars={lane.bars.clone()} {signs} shape={*shape} scale={scale.clone()} {ask} />
                <Blocks {blocks} folds={&props.folds} shape={*shape} scale={scale.clone()} {ask} />
                <g>{ strip(props) }</g>
            </svg>
        </div>
    }
}

/// `RefundRequested` and `refund_requests` break between their words.
fn breakable(name: &str) -> Html {
    let mut words = vec![String::new()];
    for (before, letter) in " ".chars().chain(name.chars()).zip(name.chars()) {
        match words.last_mut() {
            Some(word) if before != '_' && !(before.is_lowercase() && letter.is_uppercase()) => word.push(letter),
            _ => words.push(letter.into()),
        }
    }
    words.into_iter().map(|word| html! { <>{ word }<wbr /></> }).collect()
}

fn strip(props: &LaneProps) -> Html {
    let LaneProps {
        language,
        index,
        lane,
        folds,
        shape,
        scale,
        send,
        point,
        ..
    } = props;
    match lane.strip.as_ref().filter(|_| !shape.is_closed) {
        Some(strip) => html! {
            <Strip key="strip" language={*language} lane={*index} name={lane.name.clone()} strip={strip.clone()} {folds} shape={*shape}
                scale={scale.clone()} {send} {point} />
        },
        None => html! { <g key="none" /> },
    }
}
