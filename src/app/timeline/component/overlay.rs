//! Drawn across the lanes: idle spans, folds and the arrows between services under them; the other arrows, the play head and the markers over them.

use super::marker::Marker;
use super::{Surface, shape};
use crate::app::core::command::Command;
use crate::app::timeline::layout::{Shape, Sheet, TimelineWire};
use crate::app::timeline::{TimelineMessage, view};
use crate::app::ui::browser;
use crate::base::texts::Language;
use std::fmt::Write;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct UnderlayProps {
    pub breaks: Rc<[Shape]>,
    /// They pass behind the steps of other services.
    pub bent: Vec<TimelineWire>,
    pub width: i32,
    pub height: i32,
}

#[component]
pub(super) fn Underlay(
    UnderlayProps {
        breaks,
        bent,
        width,
        height,
    }: &UnderlayProps,
) -> Html {
    html! {
        <svg class="underlay" width={width.to_string()} height={height.to_string()} aria-hidden="true">
            <g>{ shape::shapes(breaks) }</g>
            <g>{ for bent.iter().enumerate().map(wire) }</g>
        </svg>
    }
}

/// Line and tip are one path: a marker element would not take the item's colour.
fn wire((key, wire): (usize, &TimelineWire)) -> Html {
    let TimelineWire { x, from, to, .. } = *wire;
    let back = if to > from { -1 } else { 1 };
    let end = if wire.has_tip { to + 4 * back } else { to };
    let mut path = match wire.source {
        // There and back, so that the fill of the tip leaves it a line.
        Some(source) => {
            let level = end + 3 * back;
            format!("M{source} {from}V{level}H{x}V{end}V{level}H{source}z")
        }
        None => {
            let gaps = wire.gaps.iter().map(|(top, bottom)| format!("V{top}M{x} {bottom}"));
            format!("M{x} {}{}V{}", from.min(end), gaps.collect::<String>(), from.max(end))
        }
    };
    // Writing to a string cannot fail.
    if wire.has_tip {
        let _ = write!(path, "M{x} {}l-2.5 {}h5z", to + back, 4 * back);
    }
    html! { <path {key} class={format!("{} {}", wire.class, wire.item.class)} data-item={wire.item.ids.clone()} d={path} /> }
}

#[derive(PartialEq, Properties)]
pub(super) struct OverlayProps {
    pub language: Language,
    pub markers: Vec<view::Marker>,
    pub sheet: Rc<Sheet>,
    pub surface: Surface,
    pub send: Callback<TimelineMessage>,
    pub ask: Callback<Command>,
}

#[component]
pub(super) fn Overlay(
    OverlayProps {
        language,
        markers,
        sheet,
        surface,
        send,
        ask,
    }: &OverlayProps,
) -> Html {
    html! {
        <svg class="overlay" id={browser::OVERLAY} width={sheet.width.to_string()} height={sheet.height.to_string()}>
            <g>{ for sheet.wires.iter().filter(|wire| wire.source.is_none()).enumerate().map(wire) }</g>
            <g aria-hidden="true">{ shape::shapes(&sheet.cover) }</g>
            <g class="markers">
                { for markers.iter().zip(&sheet.markers).zip(&sheet.tags).filter_map(|((marker, pin), tags)| Some(html! {
                    <Marker key={marker.id} language={*language} marker={marker.clone()} pin={(*pin)?} tags={tags.clone()}
                        surface={surface.clone()} {send} {ask} />
                })) }
            </g>
        </svg>
    }
}
