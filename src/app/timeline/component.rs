//! The timeline: an overview of long runs, the axis, a lane for each party, the drawing over all lanes, and the player.

use crate::app::core::command::Command;
use crate::app::core::session::MarkerId;
use crate::app::run_view::component::{Controls, zoom};
use crate::app::run_view::controls;
use crate::app::timeline::Message;
use crate::app::timeline::geometry::{self, LaneLayout};
use crate::app::timeline::view;
use crate::columns::{HalfColumns, Scale};
use crate::texts::Language;
use crate::ui::browser;
use crate::ui::list_item::ListItem;
use axis::Axis;
use lane::Lane;
use overlay::{Bands, Overlay};
use overview::Overview;
use std::rc::Rc;
use yew::prelude::*;

mod axis;
mod bars;
mod blocks;
mod fault_filter;
mod faults;
mod lane;
mod marker;
mod menu;
mod overlay;
mod overview;
mod spans;
mod strip;

pub use fault_filter::FaultTools;
pub use faults::Faults;
pub use menu::Menu;

/// Kept in view beside a revealed place.
const AROUND: i32 = 130;

/// Scrolls the timeline sideways, no further than needed, until a position is seen.
pub fn reveal(position: HalfColumns) {
    if let Some(viewport) = browser::Viewport::measured() {
        viewport.reveal(Scale::from_text(&viewport.edges()).x(position), AROUND);
    }
}

pub fn focus_marker(marker: MarkerId) {
    browser::focus_first(&[format!("#{}", marker::element_id(marker))]);
}

/// Moves the focus to the cell of a snap point in a lane's strip.
pub fn focus_cell(lane: usize, point: usize) {
    browser::focus_first(&[format!(".lane:nth-child({}) .cell[data-stop='{point}']", lane + 1)]);
}

#[derive(PartialEq, Properties)]
pub struct TimelineProps {
    pub language: Language,
    pub timeline: Rc<view::Timeline>,
    pub controls: Rc<controls::Controls>,
    pub send: Callback<Message>,
    pub ask: Callback<Command>,
}

#[component]
pub fn Timeline(
    TimelineProps {
        language,
        timeline,
        controls,
        send,
        ask,
    }: &TimelineProps,
) -> Html {
    let room = use_state_eq(browser::timeline_room);
    let (seen, is_narrow) = *room;
    let opened = use_state_eq(|| None::<usize>);
    let drawn = use_memo(
        (timeline.widths.clone(), seen, timeline.zoom),
        |(widths, seen, zoom)| {
            let scale = Scale::fitting(widths, *seen, *zoom);
            (AttrValue::from(scale.to_text()), scale)
        },
    );
    let (edges, scale) = &*drawn;
    let layout = LaneLayout {
        is_narrow,
        opened: *opened,
    };
    let shapes: Rc<[geometry::LaneShape]> = layout.shapes(timeline).into();
    let (width, height) = (scale.width(), geometry::height(&shapes));
    let viewport = (*use_memo((), |()| browser::Viewports::default())).clone();
    let pointed = use_state_eq(|| None::<AttrValue>);
    let point = {
        let pointed = pointed.setter();
        use_callback((), move |cell: Option<AttrValue>, ()| pointed.set(cell))
    };
    let toggle = use_callback(opened.clone(), |lane: usize, opened| {
        opened.set(Some(lane).filter(|lane| **opened != Some(*lane)));
    });
    // The selected marker stays in view, also when another scenario opens.
    let marker = timeline
        .markers
        .iter()
        .find(|marker| marker.selected)
        .or(timeline.markers.first());
    let place = marker.map(|marker| (marker.id, marker.position));
    let moved = {
        let (viewport, scale) = (viewport.clone(), scale.clone());
        move |(place, _): &(Option<(MarkerId, HalfColumns)>, i32)| {
            if let Some((_, position)) = place {
                viewport.reveal(scale.x(*position), AROUND);
            }
        }
    };
    use_effect_with((place, timeline.zoom), moved);
    // A phone that is turned, a window made smaller.
    let measured = room.setter();
    use_effect_with((), move |()| {
        measured.set(browser::timeline_room());
        let listener = browser::on_resize(move || measured.set(browser::timeline_room()));
        move || drop(listener)
    });
    let zoomed = send.reform(Message::Zoom);
    use_effect_with((), move |()| {
        let listeners = browser::on_zoom(zoomed);
        move || drop(listeners)
    });
    let folds = &timeline.folds;
    html! {
        <div class={classes!("timeline", timeline.dragging.then_some("timeline-dragging"))}>
            <div class="overview-place" hidden={width <= seen}>
                { for (width > seen).then(|| html! { <Overview timeline={timeline.clone()} scale={scale.clone()} {seen} /> }) }
            </div>
            <div class="timeline-scroller" id={browser::SCROLLER}>
                <div class="timeline-sheet">
                    <Bands ticks={timeline.ticks.clone()} {folds} scale={scale.clone()} {width} {height} head={(!timeline.at_end).then_some(timeline.head)} />
                    <Axis ticks={timeline.ticks.clone()} {folds} scale={scale.clone()} {width} viewport={viewport.clone()} {send} />
                    <div class="timeline-lanes">
                        { for ListItem::all(&timeline.lanes).zip(shapes.iter()).enumerate().map(|(index, (lane, shape))| html! {
                            <Lane key={index} language={*language} {index} {lane} {folds} shape={*shape} scale={scale.clone()} {width} {send} {ask} point={point.clone()} toggle={toggle.clone()} />
                        }) }
                    </div>
                    <Overlay language={*language} timeline={timeline.clone()} {shapes} scale={scale.clone()} edges={edges.clone()} {width} {height} {viewport} {send} {ask} />
                </div>
            </div>
            <div class="player">
                <Controls language={*language} controls={controls.clone()} {ask} />
                <p class="summaries" hidden={pointed.is_some()} title={timeline.fault_filter.count.clone()}>{ &timeline.fault_filter.count }</p>
                <p class="pointed" hidden={pointed.is_none()}>{ (*pointed).clone().unwrap_or_default() }</p>
                { zoom(*language, controls, ask) }
            </div>
            <p class="timeline-cut" hidden={timeline.cut.is_none()}>{ timeline.cut.clone().unwrap_or_default() }</p>
        </div>
    }
}
