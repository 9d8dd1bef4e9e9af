//! The selected finding in full: its sentence, its reason, the events behind it and its symptoms. With several findings, a choice.

use super::notes;
use crate::app::core::command::Command;
use crate::app::result::ResultMessage;
use crate::app::result::view;
use crate::app::run_view::component::EventList;
use crate::app::ui::manual::with_code;
use crate::app::ui::send::sends;
use crate::base::texts;
use crate::base::texts::Language;
use crate::judge::verdict::Verdict;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct WhyProps {
    pub language: Language,
    pub findings: Rc<view::FindingsView>,
    pub verdict: Rc<view::VerdictView>,
    pub send: Callback<ResultMessage>,
    pub ask: Callback<Command>,
}

#[component]
pub fn Why(
    WhyProps {
        language,
        findings,
        verdict,
        send,
        ask,
    }: &WhyProps,
) -> Html {
    html! {
        <div class="why">
            <h2 class="why-title">{ if findings.survived.is_some() { texts::heading_survives(*language) } else { texts::why(*language) } }</h2>
            { list(*language, findings, send) }
            { match findings.open() {
                Some(finding) => explained(*language, finding, ask),
                None => survived(*language, findings, ask),
            } }
            <div class="why-promises" hidden={verdict.promises.is_empty()}>
                <p>{ texts::promises_in_run(*language) }</p>
                <ul>
                    { for verdict.promises.iter().map(|own| html! {
                        <li>{ if own.is_broken { "✗ " } else { "" } }{ &own.text }{ " " }<span class="why-line">{ texts::line(*language, &own.line) }</span></li>
                    }) }
                </ul>
            </div>
            <p class="why-scope" hidden={verdict.design.scope.is_empty()}>{ &verdict.design.scope }</p>
            <p class="why-assumptions" hidden={verdict.design.assumptions.is_empty()}>{ with_code(&verdict.design.assumptions) }</p>
            <p class="why-ended" hidden={verdict.ended.is_none()}>{ verdict.ended.clone().unwrap_or_default() }</p>
            { notes(&findings.notes, send) }
        </div>
    }
}

/// Explains why a healthy run survived its faults, and lists the events that show it.
fn survived(language: Language, findings: &view::FindingsView, ask: &Callback<Command>) -> Html {
    let Some(survived) = &findings.survived else {
        return html! { <p class="panel-empty">{ texts::no_finding(language) }</p> };
    };
    html! {
        <div class="why-finding">
            <p class="why-conclusion">{ &survived.conclusion }</p>
            <EventList events={survived.why.clone()} {ask} />
        </div>
    }
}

fn explained(language: Language, finding: &view::FindingView, ask: &Callback<Command>) -> Html {
    html! {
        <div class="why-finding">
            <p class="why-sentence">
                <strong class={format!("tone-{}", Verdict::Broken(finding.kind).slug())}>{ format!("{} {}: ", finding.symbol, finding.word) }</strong>
                { &finding.sentence }
                { " " }
                <span class="why-line">{ texts::line(language, &finding.line) }</span>
            </p>
            <p class="why-conclusion" hidden={finding.conclusion.is_empty()}>{ &finding.conclusion }</p>
            <EventList events={finding.why.clone()} {ask} />
            <div class="why-signature" hidden={finding.signature.is_empty()}>
                <h3>{ texts::in_production(language) }</h3>
                <p>{ &finding.signature }</p>
            </div>
        </div>
    }
}

/// All findings as a choice. A single one is shown already.
fn list(language: Language, findings: &view::FindingsView, send: &Callback<ResultMessage>) -> Html {
    let shown = if findings.list.len() > 1 {
        findings.list.as_slice()
    } else {
        &[]
    };
    html! {
        <ul class="finding-list" aria-label={texts::findings(language)} hidden={shown.is_empty()}>
            { for shown.iter().enumerate().map(|(index, finding)| html! {
                <li key={index}>
                    <button type="button" class={classes!("finding", format!("tone-{}", Verdict::Broken(finding.kind).slug()))}
                        aria-pressed={(index == findings.selected).to_string()} title={finding.sentence.clone()}
                        onclick={sends(send, ResultMessage::SelectFinding(index))}>
                        <span class="finding-symbol" aria-hidden="true">{ finding.symbol }</span>
                        { format!("{}: {}", finding.word, finding.subject) }
                    </button>
                </li>
            }) }
            <li key="more" hidden={findings.more == 0}>{ texts::more(language, &findings.more) }</li>
        </ul>
    }
}
