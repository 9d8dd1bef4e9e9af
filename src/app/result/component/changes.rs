//! The offered changes of a design, the best first: each with its sentence, its caveats and its lines.

use crate::analysis::edits::OfferKind;
use crate::app::result::{ChangeView, ChangesView, ResultMessage};
use crate::app::run_view::component::difference;
use crate::app::ui::browser;
use crate::app::ui::manual::with_code;
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use yew::prelude::*;

pub fn changes(language: Language, changes: &ChangesView, send: &Callback<ResultMessage>) -> Html {
    html! {
        <div class="changes">
            <ul>{ for changes.list.iter().enumerate().map(|(index, one)| change(language, index, one, send)) }</ul>
            // These stand below the offers, which must not move when the search ends.
            <p class="changes-remark" role="status" hidden={changes.remark.is_empty()}>{ with_code(&changes.remark) }</p>
            if let Some(progress) = &changes.progress {
                <label class="changes-progress"><progress />{ progress }</label>
            }
        </div>
    }
}

fn change(language: Language, index: usize, change: &ChangeView, send: &Callback<ResultMessage>) -> Html {
    // Green is for a change that holds everywhere, on the reader's own means.
    let is_whole = change.kind == OfferKind::Repair && change.caveats.is_empty();
    let heading = format!("change-{index}");
    html! {
        <li key={index} class={classes!("change", is_whole.then_some("change-whole"))}>
            <h3 id={heading.clone()}><span class="change-label">{ &change.label }</span>{ " " }{ &change.name }</h3>
            <p class="change-sentence">{ with_code(&change.sentence) }</p>
            <p class="change-counts">{ &change.counts }</p>
            <ul class="change-caveats" hidden={change.caveats.is_empty()}>
                { for change.caveats.iter().map(|caveat| html! { <li>{ with_code(caveat) }</li> }) }
            </ul>
            <button type="button" class="offer change-take" autofocus={index == 0} aria-describedby={heading}
                onclick={sends(send, ResultMessage::TakeChange(index))}>{ change.button }</button>
            <details open={index == 0 && !browser::panel_covers_stage()} hidden={change.difference.is_empty()}>
                <summary>{ texts::changed_lines(language) }</summary>
                { difference(language, &change.difference) }
            </details>
        </li>
    }
}
