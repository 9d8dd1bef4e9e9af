//! Buttons at the edges of lanes that scroll. Each names a lane that is out of sight, and leads to it.

use super::{Surface, shape};
use crate::app::timeline::layout::{HARM_SIGN, ScrollSign, Sight};
use crate::base::texts::{self, Language};
use yew::prelude::*;

pub(super) fn signs(sight: Sight<'_>, surface: &Surface, language: Language) -> Html {
    let button = |sign: ScrollSign| {
        let (side, arrow) = if sign.is_below {
            ("lanes-below", "↓")
        } else {
            ("lanes-above", "↑")
        };
        let label = match sign.has_breach {
            true => texts::scroll_to_breach(language, &sign.name),
            false => texts::scroll_to_lane(language, &sign.name),
        };
        let viewport = surface.viewport.clone();
        let onclick = Callback::from(move |_: MouseEvent| viewport.scroll_lanes(|_, _| sign.target));
        html! {
            <button key={side} type="button" class={classes!("scroll-sign", "lanes-sign", side, sign.is_at_right.then_some("lanes-sign-right"), sign.has_breach.then_some("scroll-sign-breach"))}
                title={label.clone()} aria-label={label} data-arrow={arrow} {onclick}>{ sign.name }</button>
        }
    };
    let (edges, drawn, signs) = (sight.edges(), sight.drawn(), sight.signs());
    let harm = signs.iter().find_map(|sign| sign.harm.clone());
    html! {
        <>
            { blank("blank-above", drawn.0 - edges.0) }
            { blank("blank-below", edges.1 - drawn.1) }
            <div class="timeline-sheet lanes-harm" hidden={harm.is_none()}>
                <svg width={sight.band.sheet.width.to_string()} height={HARM_SIGN.to_string()} aria-hidden="true">{ shape::shapes(harm.as_slice()) }</svg>
            </div>
            <>{ for signs.into_iter().map(button) }</>
        </>
    }
}

/// Covers a row that the edge cuts. The page's policy forbids style attributes, so it is a drawing.
fn blank(side: &'static str, height: i32) -> Html {
    html! { <svg class={classes!("lanes-blank", side)} width="1" height={height.to_string()} aria-hidden="true" /> }
}
