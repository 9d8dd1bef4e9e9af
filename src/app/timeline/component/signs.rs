//! Buttons at the edges of lanes that scroll. Each names a lane that is out of sight, and leads to it.

use super::Surface;
use crate::app::timeline::layout::ScrollSign;
use crate::base::texts::{self, Language};
use yew::prelude::*;

pub(super) fn signs(signs: Vec<ScrollSign>, surface: &Surface, language: Language) -> Html {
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
            <button key={side} type="button" class={classes!("lanes-sign", side, sign.has_breach.then_some("lanes-sign-breach"))}
                title={label.clone()} aria-label={label} data-arrow={arrow} {onclick}>{ sign.name }</button>
        }
    };
    signs.into_iter().map(button).collect()
}
