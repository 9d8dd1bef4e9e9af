//! The result line: the verdict in one sentence with its reason and numbers. It has the same height for every verdict.

use crate::app::core::command::Command;
use crate::app::result::view::{self, NoteView, OfferView};
use crate::app::result::{Message, TAB};
use crate::texts::{self, Language};
use crate::ui::browser;
use crate::ui::manual::with_code;
use crate::ui::send::sends;
use std::rc::Rc;
use yew::prelude::*;

mod alternatives;
mod why;

pub use alternatives::alternatives;
pub use why::Why;

#[derive(PartialEq, Properties)]
pub struct VerdictProps {
    pub language: Language,
    pub verdict: Rc<view::VerdictView>,
    pub findings: Rc<view::Findings>,
    pub send: Callback<Message>,
    pub ask: Callback<Command>,
}

#[component]
pub fn Verdict(
    VerdictProps {
        language,
        verdict,
        findings,
        send,
        ask,
    }: &VerdictProps,
) -> Html {
    let class = classes!(
        "verdict",
        format!("tone-{}", verdict.verdict.slug()),
        verdict.outdated.then_some("verdict-outdated"),
    );
    // There is room for the numbers of one promise.
    let numbers = verdict
        .numbers
        .trim_end_matches('.')
        .split(';')
        .next()
        .unwrap_or_default();
    let words: Vec<&str> = numbers.split(' ').collect();
    html! {
        <section {class} aria-labelledby="verdict-heading">
            <h2 id="verdict-heading" class="off-screen">{ texts::verdict(*language) }</h2>
            <p class="verdict-sentence">
                <span class="verdict-symbol" aria-hidden="true">{ verdict.symbol }</span>
                <strong class="verdict-word">{ &verdict.word }<span class="verdict-stop">{ "." }</span></strong>
                <span class="verdict-text" title={verdict.sentence.clone()}>{ with_code(&verdict.sentence) }</span>
                <span class="verdict-numbers" title={verdict.numbers.clone()}>{ for words.chunk_by(|one, next| !is_number(one) && !is_number(next)).map(number) }</span>
            </p>
            <Reason language={*language} outdated={verdict.outdated} ended={verdict.ended.clone()} findings={findings.clone()} {ask} />
            <Action language={*language} findings={findings.clone()} {send} {ask} />
        </section>
    }
}

fn is_number(word: &str) -> bool {
    word.starts_with(|first: char| first.is_ascii_digit())
}

/// A number of "1 order → 0 events" in bold, or the words between two numbers.
fn number(words: &[&str]) -> Html {
    let word = words.join(" ");
    match is_number(&word) {
        true => html! { <b>{ format!("{word} ") }</b> },
        false => html! { <span>{ format!("{word} ") }</span> },
    }
}

#[derive(PartialEq, Properties)]
struct ReasonProps {
    language: Language,
    outdated: bool,
    ended: Option<String>,
    findings: Rc<view::Findings>,
    ask: Callback<Command>,
}

/// The most important thing beside the sentence, and the way to the rest. A drag does not redraw it until the marker rests.
#[component]
fn Reason(
    ReasonProps {
        language,
        outdated,
        ended,
        findings,
        ask,
    }: &ReasonProps,
) -> Html {
    let conclusion = Some(findings.conclusion().to_owned());
    let note = || findings.notes.first().map(|note| note.text.clone());
    let text = match (outdated, ended) {
        (true, _) => texts::program_has_errors(*language).to_owned(),
        (false, Some(ended)) => format!("{} {ended}", findings.conclusion()).trim_start().to_owned(),
        (false, None) => conclusion
            .filter(|text| !text.is_empty())
            .or_else(note)
            .unwrap_or_default(),
    };
    let onclick = ask.reform(|_: MouseEvent| {
        // On a phone the panel is below the window.
        browser::after(0, || browser::scroll_to(".why-conclusion")).forget();
        Command::SelectTab(TAB)
    });
    html! {
        <p class="verdict-reason">
            <span class="verdict-note" title={text.clone()}>{ with_code(&text) }</span>
            <button type="button" class="verdict-why" {onclick}>{ texts::why(*language) }</button>
        </p>
    }
}

#[derive(PartialEq, Properties)]
struct ActionProps {
    language: Language,
    findings: Rc<view::Findings>,
    send: Callback<Message>,
    ask: Callback<Command>,
}

/// The first change of the text that would help; for a healthy run the search for what breaks it.
#[component]
fn Action(
    ActionProps {
        language,
        findings,
        send,
        ask,
    }: &ActionProps,
) -> Html {
    let first = findings.notes.iter().flat_map(|note| &note.offers).next();
    let action = match (&findings.survived, first) {
        (Some(_), _) => html! {
            <button key="search" type="button" class="offer" onclick={sends(ask, Command::Act("search"))}>{ texts::find_what_breaks(*language) }</button>
        },
        (None, Some(first)) => offer(first, send),
        (None, None) => html! {},
    };
    html! { <div class="verdict-action">{ action }</div> }
}

/// Notes on the verdict, each with buttons for the changes that would help.
pub fn notes(notes: &[NoteView], send: &Callback<Message>) -> Html {
    html! {
        <ul class="verdict-notes" hidden={notes.is_empty()}>
            { for notes.iter().enumerate().map(|(index, note)| html! {
                <li key={index}><span>{ with_code(&note.text) }</span>{ for note.offers.iter().map(|one| offer(one, send)) }</li>
            }) }
        </ul>
    }
}

fn offer(offer: &OfferView, send: &Callback<Message>) -> Html {
    html! {
        <button type="button" class="offer" title={offer.text.clone()} onclick={sends(send, Message::Accept(offer.offer))}>{ offer.label.replace('`', "") }</button>
    }
}
