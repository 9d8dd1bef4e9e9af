//! One dot for each crash point of a design. The count beside them says the same in words.

use crate::analysis::verdict::Verdict;
use yew::prelude::*;

pub fn dots(points: &[Verdict]) -> Html {
    let dot = |point: &Verdict| {
        let class = match point {
            Verdict::Healthy => "dot-holds",
            Verdict::Broken(_) => "dot-fails",
            _ => "dot-open",
        };
        html! { <i {class} /> }
    };
    html! { <span class="dots" aria-hidden="true">{ for points.iter().map(dot) }</span> }
}
