//! Other designs of the same problem under the same faults. A click opens one.

use crate::app::core::command::{Command, Opening};
use crate::app::result::AlternativesView;
use crate::app::ui::send::sends;
use yew::prelude::*;

pub fn alternatives(alternatives: &AlternativesView, ask: &Callback<Command>) -> Html {
    html! {
        <section class="alternatives" aria-labelledby="alternatives-heading" hidden={alternatives.list.is_empty()}>
            <h3 id="alternatives-heading">{ alternatives.title }</h3>
            <ul>
                { for alternatives.list.iter().map(|design| html! {
                    <li key={design.id.to_string()}>
                        <button type="button" class={format!("alternative tone-{}", if design.fails_elsewhere { "unknown" } else { design.verdict.slug() })} data-variant={design.id.to_string()}
                            onclick={sends(ask, Command::Open(Opening::Variant(design.id.clone())))}>
                            <span class="alternative-title">{ &design.title }</span>
                            { " " }
                            <span class="alternative-word">{ &design.word }</span>
                            { " " }
                            <span class="alternative-numbers">{ &design.numbers }</span>
                            { " " }
                            <span class="alternative-points">{ &design.number }</span>
                        </button>
                    </li>
                }) }
            </ul>
        </section>
    }
}
