//! The line under the lanes: the faults that this run does not reach, and the events that are not drawn.

use crate::app::core::command::Command;
use crate::app::core::session::Overlay;
use crate::app::timeline::view::NotReached;
use crate::app::ui::send::sends;
use yew::prelude::*;

pub(super) fn remarks(faults: &[NotReached], cut: Option<&str>, ask: &Callback<Command>) -> Html {
    html! {
        <div class="timeline-foot">
            <ul class="not-reached" hidden={faults.is_empty()}>{ for faults.iter().map(|fault| not_reached(fault, ask)) }</ul>
            <p class="timeline-cut" hidden={cut.is_none()}>{ cut.unwrap_or_default() }</p>
        </div>
    }
}

fn not_reached(fault: &NotReached, ask: &Callback<Command>) -> Html {
    html! {
        <li key={fault.id}>
            <button type="button" class={classes!("not-reached-fault", fault.selected.then_some("not-reached-selected"))}
                onclick={sends(ask, Command::Show(Some(Overlay::Menu(fault.id))))}>
                { &fault.text }
            </button>
        </li>
    }
}
