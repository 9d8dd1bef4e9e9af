//! The timeline: the lanes with their axis, the drawing under and over them, the faults, and the player.

use crate::app::core::command::Command;
use crate::app::core::play_head::PlayHead;
use crate::app::core::session::MarkerId;
use crate::app::run_view::component::Player;
use crate::app::run_view::controls;
use crate::app::timeline::TimelineMessage;
use crate::app::timeline::layout::{Band, Sheet, Sight, TimelineRoom, has_spare_crash};
use crate::app::timeline::view;
use crate::app::ui::browser::{self, Viewports};
use crate::base::texts::{self, Language};
use item_chips::ItemRow;
use lane::Lane;
use options::{Options, OptionsView};
use overlay::{Overlay, Underlay};
use std::cell::RefCell;
use std::rc::Rc;
use tools::Tools;
use yew::prelude::*;

mod carried;
mod item_chips;
mod lane;
mod marker;
mod menu;
mod options;
mod overlay;
mod remarks;
mod shape;
mod signs;
mod strip;
mod tools;

pub use menu::Menu;

/// Kept in view beside a revealed place.
const AROUND: i32 = 130;

pub fn focus_marker(marker: MarkerId) {
    browser::focus_first(&[format!("#{}", marker::element_id(marker))]);
}

/// Moves the focus to the cell of a snap point in a lane's strip, or to the tools if the lane has no strip.
pub fn focus_cell(lane: usize, point: usize) {
    browser::focus_first(&[
        format!(".strip[data-index='{lane}'] .cell[data-stop='{point}']"),
        ".fault-add".to_owned(),
        ".tab-fault".to_owned(),
    ]);
}

/// Marks the box of the service under a carried bolt. Returns true if the bolt is over the picture, and so on no lane.
fn aim_at_service(event: &PointerEvent) -> bool {
    let is_over_picture = browser::is_over_picture(event);
    let part = is_over_picture.then(|| browser::part_under(event)).flatten();
    browser::point_at_part(part.as_deref().filter(|key| key.starts_with("service:")));
    is_over_picture
}

/// The sheet that is drawn, and its place on the screen, for the listeners of a pointer. Clones share both.
#[derive(Clone, Default)]
struct Surface {
    sheet: Rc<RefCell<Option<Rc<Sheet>>>>,
    viewport: Viewports,
}

impl PartialEq for Surface {
    fn eq(&self, other: &Surface) -> bool {
        Rc::ptr_eq(&self.sheet, &other.sheet)
    }
}

impl Surface {
    /// The sheet, and the point of it under a held pointer.
    fn under(&self, event: &PointerEvent) -> Option<(Rc<Sheet>, i32, i32)> {
        let (x, y) = self.viewport.place(event);
        Some((self.sheet.borrow().clone()?, x as i32, y as i32))
    }
}

#[derive(PartialEq, Properties)]
pub struct TimelineProps {
    pub language: Language,
    pub timeline: Rc<view::Timeline>,
    pub controls: Rc<controls::Controls>,
    /// Opens the menu of the part with this key; none where boxes have no menus.
    pub open_menu: Option<Callback<String>>,
    pub send: Callback<TimelineMessage>,
    pub ask: Callback<Command>,
}

#[component]
pub fn Timeline(
    TimelineProps {
        language,
        timeline,
        controls,
        open_menu,
        send,
        ask,
    }: &TimelineProps,
) -> Html {
    let surface = (*use_memo((), |()| Surface::default())).clone();
    let room = use_room(timeline, &surface.viewport);
    let shown = use_mut_ref(|| None::<Rc<Band>>);
    let band = use_memo((timeline.clone(), room), |(timeline, room)| {
        Band::of(timeline, *room, shown.borrow().as_deref())
    });
    *shown.borrow_mut() = Some(band.clone());
    let sheet = band.sheet.clone();
    let options = use_mut_ref(|| OptionsView::of(timeline, controls));
    if !timeline.dragging {
        *options.borrow_mut() = OptionsView::of(timeline, controls);
    }
    let options = options.borrow().clone();
    let is_too_high = band.scrolls || room.is_narrow;
    *surface.sheet.borrow_mut() = Some(sheet.clone());
    let measured_height = use_following(timeline, &band, &surface, send);
    let scrolled = use_state_eq(|| 0);
    let onscroll = use_callback(scrolled.setter(), |_: Event, scrolled| {
        scrolled.set(browser::lanes_scrolled())
    });
    let sight = Sight {
        height: measured_height.unwrap_or(band.seen),
        ..Sight::new(timeline, &band, *scrolled)
    };
    let has_signs = band.scrolls && !timeline.dragging;
    let zoomed = send.reform(TimelineMessage::Zoom);
    use_effect_with((), move |()| {
        let listeners = browser::on_zoom(zoomed);
        move || drop(listeners)
    });
    let pointed = use_state_eq(|| None::<AttrValue>);
    let point = use_callback(pointed.setter(), |cell: Option<AttrValue>, pointed| pointed.set(cell));
    // A dot that goes away under the pointer does not report it.
    let forget = pointed.setter();
    use_effect_with(timeline.document, move |_| forget.set(None));
    let pointed = (*pointed).clone().filter(|label| timeline.has_dot(label));
    let onclick = use_callback((send.clone(), ask.clone()), |event: MouseEvent, (send, ask)| {
        let number = |name| browser::closest_number(&event, name).and_then(|number| u32::try_from(number).ok());
        if let Some(column) = number("data-opens-pass") {
            send.emit(TimelineMessage::OpenPass(column));
        } else if let Some(id) = number("data-event") {
            ask.emit(Command::MovePlayHead(PlayHead::after_event(id)));
        } else if browser::closest_attribute(&event, "data-fold").is_some() {
            send.emit(TimelineMessage::Unfold);
        }
    });
    let (onpointerdown, carried) = carried::use_carried_step(&surface, send);
    let bent: Vec<_> = sheet
        .wires
        .iter()
        .filter(|wire| wire.source.is_some())
        .cloned()
        .collect();
    let spare = match has_spare_crash(timeline, room) {
        true => timeline.spare.clone(),
        false => Vec::new(),
    };
    let class = classes!(
        "timeline",
        timeline.dragging.then_some("timeline-dragging"),
        timeline.items.is_some().then_some("timeline-large"),
        (band.scrolls && !room.is_narrow).then_some("timeline-high"),
        timeline.curtain.map(|_| "timeline-covered")
    );
    html! {
        <div {class}>
            <div class="timeline-body">
                // Gives the band its height: the page's policy forbids style attributes.
                <svg class="timeline-height" width="0" height={band.height.to_string()} aria-hidden="true" />
                <Tools language={*language} choices={timeline.fault_filter.choices.clone()} {spare}
                    has_hint={timeline.markers.is_empty()} placed={options.placed.clone()} surface={surface.clone()} {send}>
                    if let Some(items) = &options.items {
                        <ItemRow language={*language} {items} is_menu={room.is_narrow || !items.fit(room.width)} {ask} />
                    }
                </Tools>
                <div class={classes!("timeline-scroller", (sheet.width > room.width).then_some("timeline-wide"))} id={browser::SCROLLER} role="group" aria-label={texts::lanes(*language)}
                    tabindex={(sheet.width > room.width || is_too_high).then_some("0")} {onscroll}>
                    <div class="timeline-sheet" {onclick} {onpointerdown}>
                        <Underlay breaks={sheet.breaks.clone()} {bent} width={sheet.width} height={sheet.height} />
                        <div class="timeline-lanes">
                            { for sheet.rows.iter().enumerate().map(|(index, row)| {
                                let lane = row.place.lane.and_then(|lane| timeline.lanes.get(lane));
                                let owner = lane.map(|lane| (lane.name.clone(), lane.title.clone(), lane.kind));
                                let menu = lane.zip(open_menu.clone()).map(|(lane, open)| (lane.part.clone(), open));
                                let has_moves = row.shapes.iter().any(|shape| shape.step.is_some());
                                let tooltip = has_moves.then(|| texts::step_tooltip(*language));
                                html! {
                                    <Lane key={index} {row} {owner} {menu} {tooltip} names={sheet.names} width={sheet.width} surface={surface.clone()}
                                        {send} point={point.clone()} />
                                }
                            }) }
                        </div>
                        <Overlay language={*language} markers={timeline.markers.clone()} sheet={sheet.clone()} surface={surface.clone()} {send} {ask} />
                        { carried.map(|own| carried::carried(&own, sheet.width, sheet.height)).unwrap_or_default() }
                    </div>
                </div>
                if has_signs {
                    { signs::signs(sight, &surface, *language) }
                }
                { remarks::remarks(&options.not_reached, options.cut.as_deref(), ask) }
                <p class="pointed" hidden={pointed.is_none() || timeline.dragging || timeline.head.hides_future}>{ pointed.clone().unwrap_or_default() }</p>
            </div>
            <Player language={*language} {controls} {ask}>
                <Options language={*language} view={options.clone()} {send} {ask} />
            </Player>
        </div>
    }
}

fn measured() -> TimelineRoom {
    let (width, heights, is_narrow) = browser::timeline_room();
    let room = TimelineRoom::within(width, heights, is_narrow);
    match heights {
        Some(heights) if browser::has_cards() => room.above_cards(heights),
        _ => room,
    }
}

/// Measures when the page announces a resize and when another scenario opens, but not under a held pointer.
#[hook]
fn use_room(timeline: &view::Timeline, viewport: &Viewports) -> TimelineRoom {
    let room = use_state_eq(measured);
    let (setter, viewport) = (room.setter(), viewport.clone());
    use_effect_with((timeline.document, timeline.language), move |_| {
        let measure = move || {
            if !viewport.is_held() {
                setter.set(measured());
            }
        };
        measure();
        let resized = browser::on_resize(measure);
        move || drop(resized)
    });
    *room
}

/// Keeps the play head and the selected marker in view, whichever has moved. Returns the height of the lanes, once it is measured.
#[hook]
fn use_following(
    timeline: &Rc<view::Timeline>,
    band: &Rc<Band>,
    surface: &Surface,
    send: &Callback<TimelineMessage>,
) -> Option<i32> {
    let sheet = &band.sheet;
    let reveal = {
        let (viewport, names) = (surface.viewport.clone(), sheet.names);
        move |x: i32| viewport.reveal(x, names, AROUND)
    };
    let (is_dragging, head, hides_head, send) = (timeline.dragging, sheet.head, sheet.hides_head, send.clone());
    let show = reveal.clone();
    use_effect_with((timeline.document, timeline.head.happened), move |_| {
        if hides_head && !is_dragging {
            send.emit(TimelineMessage::Unfold);
        }
    });
    use_effect_with((timeline.document, head, sheet.width), move |_| {
        if !is_dragging {
            show(head);
        }
    });
    let selected = timeline
        .markers
        .iter()
        .zip(&sheet.markers)
        .find(|(marker, _)| marker.selected);
    let x = selected.and_then(|(_, pin)| Some(pin.as_ref()?.x));
    use_effect_with(x, move |x| x.iter().copied().for_each(reveal));

    let from_top = Sight::new(timeline, band, 0);
    let result = (
        timeline.document,
        from_top.bolt(),
        from_top.at_result().scrolled,
        band.height,
    );
    let followed = timeline.head.is_moved.then_some(sheet.head_row);
    let shown = use_mut_ref(|| None);
    let (timeline, band, viewport) = (timeline.clone(), band.clone(), surface.viewport.clone());
    let measured_height = use_state_eq(|| None);
    let measured = measured_height.setter();
    use_effect_with((result, followed, is_dragging, band.seen), move |_| {
        let before = shown.replace(Some(result));
        let is_same_document = before.is_some_and(|(document, ..)| document == timeline.document);
        viewport.scroll_lanes(|scrolled, height| {
            measured.set(Some(height));
            let sight = Sight {
                timeline: &timeline,
                band: &band,
                scrolled: if is_same_document { scrolled } else { 0 },
                height,
            };
            // A link with a play head opens at its bolt, too.
            match followed.filter(|_| before == Some(result) || sight.bolt().is_none()) {
                Some(row) => sight.revealing(row).scrolled,
                None => sight.at_result().scrolled,
            }
        });
    });
    *measured_height
}
