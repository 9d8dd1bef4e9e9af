//! The slider of a number: the browser's range input, unseen, over a drawn scale with its strips.

use crate::app::core::command::Command;
use crate::app::switches::SwitchesMessage;
use crate::app::switches::view::{BoundStripView, RunButton, Segment, SliderMark, SliderView, Summary};
use crate::app::ui::browser;
use crate::app::ui::manual::with_code;
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use gloo::events::EventListener;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct SliderProps {
    pub language: Language,
    pub label: String,
    pub slider: Rc<SliderView>,
    pub send: Callback<SwitchesMessage>,
    pub ask: Callback<Command>,
}

/// A pointer that is down on the slider.
struct Hold {
    /// After Escape the browser goes on moving its input until the pointer is let go.
    is_cancelled: bool,
    _followed: [EventListener; 3],
}

type Held = Rc<RefCell<Option<Hold>>>;

#[component]
pub(super) fn Slider(props: &SliderProps) -> Html {
    let (language, slider, send) = (props.language, &props.slider, &props.send);
    let held: Held = use_mut_ref(|| None);
    let onpointerdown = take(&held, send, use_force_update());
    let (on_input, moved, stops) = (held.clone(), send.clone(), slider.stops.clone());
    let oninput = Callback::from(move |event: InputEvent| {
        let value = stops.value(usize::try_from(browser::chosen_number(&event)).unwrap_or(0));
        let is_cancelled = on_input.borrow().as_ref().map(|hold| hold.is_cancelled);
        match is_cancelled {
            None => moved.emit(SwitchesMessage::SetValue(value)),
            Some(false) => moved.emit(SwitchesMessage::Slide(value)),
            Some(true) => {}
        }
    });
    let cancel = send.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if let Some(hold) = held.borrow_mut().as_mut().filter(|_| event.key() == "Escape") {
            event.prevent_default();
            hold.is_cancelled = true;
            cancel.emit(SwitchesMessage::SlideCancel);
        }
    });
    html! {
        <div class="tray-number">
            <div class="tray-scale">
                <b class="tray-name" aria-hidden="true">{ &props.label }</b>
                <div class="tray-slider">
                    <div class="tray-marks" aria-hidden="true">{ for slider.marks.iter().map(mark) }</div>
                    <input type="range" min="0" max={slider.stops.last_position().to_string()} value={slider.position.to_string()}
                        aria-label={props.label.clone()} aria-valuetext={slider.spoken.clone()}
                        {onpointerdown} {oninput} {onkeydown} onblur={sends(&props.ask, Command::EditDone)} />
                    <span class="tray-thumb" aria-hidden="true" style={at(slider.place)}>{ &slider.value }</span>
                </div>
                { for slider.strips.iter().map(strip) }
                { runs(language, &slider.strips, send) }
            </div>
            { for slider.summary.iter().map(summary) }
        </div>
    }
}

/// The input reports no change if it ends where it began, so the pointer itself is followed.
fn take(held: &Held, send: &Callback<SwitchesMessage>, redraw: UseForceUpdateHandle) -> Callback<PointerEvent> {
    let (held, send) = (held.clone(), send.clone());
    Callback::from(move |event: PointerEvent| {
        if event.button() != 0 {
            return;
        }
        let end = |message: SwitchesMessage| {
            let (held, send, redraw) = (held.clone(), send.clone(), redraw.clone());
            Callback::from(move |_: PointerEvent| {
                held.take();
                send.emit(message.clone());
                // Puts the input back where the value is.
                redraw.force_update();
            })
        };
        let (up, lost) = (end(SwitchesMessage::SlideEnd), end(SwitchesMessage::SlideCancel));
        held.replace(Some(Hold {
            is_cancelled: false,
            _followed: browser::track_pointer(event.pointer_id(), Callback::noop(), up, lost),
        }));
    })
}

fn at(place: usize) -> String {
    format!("--at: {place}")
}

fn mark(mark: &SliderMark) -> Html {
    html! { <span class={classes!(mark.is_border.then_some("tray-border"))} style={at(mark.place)}>{ &mark.text }</span> }
}

fn strip(strip: &BoundStripView) -> Html {
    let segment = |segment: &Segment| {
        html! {
            <li class={format!("tray-{}", segment.slug)} style={format!("--at: {}; --to: {}", segment.from, segment.to)}
                title={format!("{}: {}", segment.range, segment.phrase)}>
                <span aria-hidden="true">{ segment.symbol }</span>
                <span class="off-screen">{ format!("{}: ", segment.range) }</span>
                <span>{ &segment.phrase }</span>
            </li>
        }
    };
    html! {
        <>
            <span class="tray-name" aria-hidden="true">
                { &strip.label }
                <span class="tray-at-value" hidden={strip.at_value.is_empty()}>{ format!(": {}", strip.at_value) }</span>
            </span>
            <ul class="tray-strip" aria-label={strip.label.clone()}>{ for strip.segments.iter().map(segment) }</ul>
        </>
    }
}

fn runs(language: Language, strips: &[BoundStripView], send: &Callback<SwitchesMessage>) -> Html {
    let run = |run: &RunButton| {
        html! {
            <button type="button" class={classes!("tray-run", format!("tone-{}", run.verdict.slug()))}
                aria-current={run.is_shown.then_some("true")} onclick={sends(send, SwitchesMessage::ShowRun(run.side))}>{ &run.label }</button>
        }
    };
    let of_strip = |strip: &BoundStripView| {
        html! {
            <span role="group" aria-label={strip.label.clone()}>
                <span aria-hidden="true">{ &strip.label }</span>
                { for strip.runs.iter().flatten().map(run) }
            </span>
        }
    };
    let with_runs: Vec<Html> = strips
        .iter()
        .filter(|strip| !strip.runs.is_empty())
        .map(of_strip)
        .collect();
    html! {
        if !with_runs.is_empty() {
            <span class="tray-name">{ texts::tray_show_run(language) }</span>
            <div class="tray-runs">{ with_runs }</div>
        }
    }
}

fn summary(summary: &Summary) -> Html {
    html! {
        <div class="tray-summary" aria-busy={summary.is_pending.then_some("true")}>
            <p aria-live="polite"><b>{ with_code(&summary.headline) }</b>{ " " }{ with_code(&summary.sentence) }</p>
            <p class="tray-note">{ with_code(&summary.coverage) }</p>
        </div>
    }
}
