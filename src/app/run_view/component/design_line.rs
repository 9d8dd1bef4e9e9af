//! One design of a list: name, one sentence, dots, and the worst outcome. It has only spans, so that a button can hold it.

use crate::app::run_view::design_summary::{DesignSummary, OutcomeTone};
use crate::app::ui::manual::with_code;
use crate::judge::verdict::Verdict;
use yew::prelude::*;

pub fn design_line(name: &str, sentence: &str, summary: &DesignSummary) -> Html {
    let tone = match summary.tone {
        OutcomeTone::Holds => "outcome-holds",
        OutcomeTone::Repeats => "outcome-repeats",
        OutcomeTone::Fails => "outcome-fails",
        OutcomeTone::Open => "outcome-open",
    };
    html! {
        <span class="design-line">
            <span class="design-words">
                <b class="design-name">{ name }</b>
                { " " }
                <span hidden={sentence.is_empty()}>{ with_code(sentence) }</span>
            </span>
            { " " }
            <span class="design-result" title={summary.count.clone()}>
                <span class="dots" aria-hidden="true">{ for summary.dots.iter().map(dot) }</span>
                <span class={classes!("design-outcome", tone)}>{ &summary.outcome }</span>
                { " " }
                <span class={classes!((!summary.dots.is_empty()).then_some("off-screen"))} hidden={summary.count == summary.outcome}>{ &summary.count }</span>
            </span>
        </span>
    }
}

fn dot(verdict: &Verdict) -> Html {
    let class = match verdict {
        Verdict::Healthy => "dot-holds",
        Verdict::Broken(_) => "dot-fails",
        _ => "dot-open",
    };
    html! { <i {class} /> }
}
