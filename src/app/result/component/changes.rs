//! The open design, then the offered changes, first that for the failure on show. Their lines and costs are folded.

use crate::app::result::{ChangeView, ChangesView, ResultMessage};
use crate::app::run_view::component::{design_line, difference};
use crate::app::ui::manual::with_code;
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use yew::prelude::*;

pub fn changes(language: Language, changes: &ChangesView, send: &Callback<ResultMessage>) -> Html {
    let list = |is_folded: bool| {
        let offers = changes.list.iter().enumerate();
        let offers = offers.filter(|(_, one)| one.is_folded == is_folded);
        html! { <ul>{ for offers.map(|(index, one)| change(language, index, one, send)) }</ul> }
    };
    html! {
        <div class="changes">
            <p class="changes-now">{ design_line(texts::changes_now(language), "", &changes.now) }</p>
            { list(false) }
            if changes.list.iter().any(|one| one.is_folded) {
                <details class="changes-more">
                    <summary>{ texts::more_changes(language) }</summary>
                    { list(true) }
                </details>
            }
            // These stand below the offers, which must not move when the search ends.
            <p class="changes-remark" role="status" hidden={changes.remark.is_empty()}>{ with_code(&changes.remark) }</p>
            if let Some(progress) = &changes.progress {
                <label class="changes-progress"><progress />{ progress }</label>
            }
        </div>
    }
}

fn change(language: Language, index: usize, change: &ChangeView, send: &Callback<ResultMessage>) -> Html {
    let id = format!("change-{index}");
    html! {
        <li key={index} class="change">
            <p id={id.clone()}>{ design_line(&change.name, &change.sentence, &change.summary) }</p>
            <p class="change-only-way" hidden={change.only_way.is_empty()}>{ &change.only_way }</p>
            <p class="change-progress" hidden={change.progress.is_empty()}>{ &change.progress }</p>
            <ul class="change-warnings" hidden={change.warnings.is_empty()}>{ items(&change.warnings) }</ul>
            <button type="button" class="offer change-take" autofocus={index == 0} aria-describedby={id}
                onclick={sends(send, ResultMessage::TakeChange(index))}>{ change.button }</button>
            <div class="change-folds">
                <details hidden={change.difference.is_empty()}>
                    <summary>{ texts::changed_lines(language) }</summary>
                    { difference(language, &change.difference) }
                    <p class="change-counts">{ &change.counts }</p>
                </details>
                <details hidden={change.costs.is_empty()}>
                    <summary>{ texts::change_costs(language) }</summary>
                    <ul class="change-costs">{ items(&change.costs) }</ul>
                </details>
            </div>
        </li>
    }
}

fn items(sentences: &[String]) -> Html {
    sentences
        .iter()
        .map(|sentence| html! { <li>{ with_code(sentence) }</li> })
        .collect()
}
