//! The play head: to the ends, step, play, and a range to scrub.

use super::buttons::buttons;
use crate::app::core::command::Command;
use crate::app::run_view::controls;
use crate::texts;
use crate::texts::Language;
use crate::ui::browser;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ControlsProps {
    pub language: Language,
    pub controls: Rc<controls::Controls>,
    pub ask: Callback<Command>,
}

/// The buttons that change the size of the timeline.
pub fn zoom(language: Language, controls: &controls::Controls, ask: &Callback<Command>) -> Html {
    html! {
        <span class="zoom" role="group" aria-label={texts::zoom(language)}>
            { buttons(&controls.zoom, ask) }
        </span>
    }
}

#[component]
pub fn Controls(
    ControlsProps {
        language,
        controls,
        ask,
    }: &ControlsProps,
) -> Html {
    let scrub = ask.reform(|event: InputEvent| Command::Scrub(browser::chosen_number(&event)));
    html! {
        <div class="controls" role="group" aria-label={texts::play_head(*language)}>
            <div class="controls-buttons">
                { buttons(&controls.buttons, ask) }
            </div>
            <input class="controls-range" type="range" min="0" max={controls.max.to_string()} value={controls.value.to_string()}
                aria-label={texts::play_head(*language)} aria-valuetext={controls.label.clone()} oninput={scrub} />
            <output class="controls-label">{ &controls.label }</output>
        </div>
    }
}
