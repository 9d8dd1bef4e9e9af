//! The search for the smallest set of faults that breaks a promise: its settings, progress and result.

use crate::app::fault_search::FaultSearchMessage;
use crate::app::fault_search::view;
use crate::app::ui::browser;
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use crate::judge::verdict::Verdict;
use pairs::Pairs;
use std::rc::Rc;
use yew::prelude::*;

mod connection;
mod pairs;
mod worker;

pub use connection::SearchConnection;
pub use worker::run as run_worker;

#[derive(PartialEq, Properties)]
pub struct FaultSearchProps {
    pub language: Language,
    pub search: Rc<view::FaultSearchView>,
    pub send: Callback<FaultSearchMessage>,
}

#[component]
pub fn FaultSearch(FaultSearchProps { language, search, send }: &FaultSearchProps) -> Html {
    html! {
        <div class="search">
            // The buttons come first, so that progress and answer do not move them.
            { buttons(*language, search, send) }
            <p class="search-earlier" hidden={!search.is_outdated}>{ texts::search_outdated(*language) }</p>
            <div class="search-result" hidden={search.answer.is_empty()}>
                <p class={classes!("search-answer", search.verdict.filter(|_| !search.is_outdated).map(|verdict| format!("tone-{}", verdict.slug())))}>
                    <span class="search-symbol" aria-hidden="true">{ search.verdict.map(Verdict::symbol) }</span>
                    <span>{ &search.answer }</span>
                </p>
                <button type="button" class="button search-show" hidden={!search.can_place} onclick={sends(send, FaultSearchMessage::PlaceResult)}>{ texts::show_on_timeline(*language) }</button>
            </div>
            <div class="search-progress" hidden={search.stage.is_empty()}>
                <p class="search-stage" data-going={search.running.to_string()}>{ &search.stage }</p>
                <progress max={search.share.1.max(1).to_string()} value={search.share.0.to_string()} aria-label={texts::search_progress(*language)} />
                <p class="search-count">{ &search.progress }</p>
            </div>
            <p class="search-about">{ texts::search_about(*language) }</p>
            { settings(*language, search, send) }
            <div class="search-map">{ map(*language, search, send) }</div>
        </div>
    }
}

fn settings(language: Language, search: &view::FaultSearchView, send: &Callback<FaultSearchMessage>) -> Html {
    let sizes = search.sizes.iter().map(|size| {
        html! { <option key={*size} value={size.to_string()} selected={*size == search.up_to}>{ *size }</option> }
    });
    let up_to =
        send.reform(|event: Event| FaultSearchMessage::UpTo(browser::chosen_option(&event).parse().unwrap_or(1)));
    let orders = send.reform(|event: Event| FaultSearchMessage::Orders(browser::is_checked(&event)));
    html! {
        <div class="search-asked">
            <fieldset class="search-kinds">
                <legend>{ texts::search_kinds(language) }</legend>
                { for search.kinds.iter().map(|choice| kind(choice, send)) }
            </fieldset>
            <label class="search-choice">
                <span>{ texts::search_up_to(language) }</span>
                <select class="search-size" onchange={up_to}>{ for sizes }</select>
            </label>
            <label class="search-choice">
                <input type="checkbox" class="search-orders" checked={search.orders} onchange={orders} />
                <span>{ texts::search_interleavings(language) }</span>
            </label>
        </div>
    }
}

fn kind(choice: &view::KindChoice, send: &Callback<FaultSearchMessage>) -> Html {
    let (kind, name) = (choice.kind.clone(), choice.kind.name());
    let onchange = send.reform(move |event: Event| FaultSearchMessage::Kind(kind.clone(), browser::is_checked(&event)));
    html! {
        <label key={name.clone()} class="search-choice">
            <input type="checkbox" data-kind={name} checked={choice.chosen} {onchange} />
            <span>{ &choice.label }</span>
        </label>
    }
}

fn buttons(language: Language, search: &view::FaultSearchView, send: &Callback<FaultSearchMessage>) -> Html {
    let (hold, held) = if search.paused {
        (FaultSearchMessage::Resume, texts::search_resume(language))
    } else {
        (FaultSearchMessage::Pause, texts::pause(language))
    };
    html! {
        <div class="search-buttons">
            <button type="button" class="button search-begin" disabled={search.locked || search.running} onclick={sends(send, FaultSearchMessage::Begin)}>{ texts::search_begin(language) }</button>
            <button type="button" class="button search-all" disabled={search.locked || search.running} onclick={sends(send, FaultSearchMessage::Map)}>{ texts::search_map(language) }</button>
            <button type="button" class="button search-hold" hidden={!search.running} onclick={sends(send, hold)}>{ held }</button>
            <button type="button" class="button search-cancel" hidden={!search.running} onclick={sends(send, FaultSearchMessage::Cancel)}>{ texts::search_cancel(language) }</button>
        </div>
    }
}

fn map(language: Language, search: &view::FaultSearchView, send: &Callback<FaultSearchMessage>) -> Html {
    match &search.map {
        Some(map) => html! { <Pairs key="map" {language} map={map.clone()} is_final={!search.running} {send} /> },
        None => html! { <span key="none" hidden=true /> },
    }
}
