//! Line numbers. On a step's line the number is a button that puts a crash there; on a fault's line it selects the marker.

use crate::app::core::command::Command;
use crate::app::editor::view::{self, EditorLine};
use crate::app::ui::icon::{self, Icon};
use crate::app::ui::send::sends;
use crate::model::program::FaultKind;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct GutterProps {
    pub lines: Rc<[EditorLine]>,
    pub ask: Callback<Command>,
}

#[component]
pub fn Gutter(GutterProps { lines, ask }: &GutterProps) -> Html {
    html! {
        <div class="gutter" data-repeats="">
            { for lines.iter().map(|line| html! { <Number key={line.number} number={line.number} gutter={line.gutter.clone()} {ask} /> }) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct NumberProps {
    number: u32,
    gutter: view::Gutter,
    ask: Callback<Command>,
}

#[component]
fn Number(NumberProps { number, gutter, ask }: &NumberProps) -> Html {
    let number = *number;
    let content = match gutter {
        view::Gutter::Nothing => html! { <span key="number" class="gutter-number">{ number }</span> },
        view::Gutter::Step { visits, markers, title } => {
            let class = classes!(
                "gutter-step",
                (*visits == 0).then_some("gutter-unvisited"),
                (!markers.is_empty()).then_some("gutter-marked")
            );
            html! {
                <button key="step" type="button" {class} title={title.clone()} aria-label={format!("{number}. {title}")}
                    onclick={sends(ask, Command::Gutter { line: number })}>
                    <span class="gutter-sign"><Icon drawing={icon::fault(FaultKind::Crash)} /></span>
                    <span class="gutter-number">{ number }</span>
                </button>
            }
        }
        view::Gutter::Fault(marker) => html! {
            <button key="fault" type="button" class="gutter-fault" aria-label={number.to_string()}
                onclick={sends(ask, Command::Select(Some(*marker)))}>
                <span class="gutter-number">{ number }</span>
            </button>
        },
    };
    html! { <div class="gutter-line" data-line={number.to_string()}>{ content }</div> }
}
