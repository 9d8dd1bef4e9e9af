//! The product that each broker is like, to be chosen, with its rules, and the words of the text that have no effect.

use crate::app::data::DataMessage;
use crate::app::data::view::{self, BrokerChoice, BrokerNote, BrokerView, DocumentPage};
use crate::app::ui::browser;
use crate::base::texts;
use crate::base::texts::Language;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct BrokersProps {
    pub language: Language,
    pub brokers: Rc<view::BrokersView>,
    pub send: Callback<DataMessage>,
}

#[component]
pub fn Brokers(
    BrokersProps {
        language,
        brokers,
        send,
    }: &BrokersProps,
) -> Html {
    html! {
        <section class="brokers" aria-label={texts::brokers(*language)} hidden={brokers.list.is_empty()}>
            <details class="brokers-choice">
            <summary>{ texts::broker_rules_are(*language, &products(&brokers.list)) }</summary>
            { for brokers.list.iter().map(|broker| html! {
                <div key={broker.name.to_string()} class="broker">
                    <Product broker={broker.clone()} locked={brokers.locked} {send} />
                    { rules(broker) }
                </div>
            }) }
            </details>
            <ul key="notes" class="broker-notes" aria-label={texts::without_effect(*language)} hidden={brokers.notes.is_empty()}>
                { for brokers.notes.iter().enumerate().map(|(index, each)| note(index, each)) }
            </ul>
        </section>
    }
}

/// "RabbitMQ, generic": the chosen products, each once.
fn products(brokers: &[BrokerView]) -> String {
    let mut names: Vec<&str> = Vec::new();
    for choice in brokers
        .iter()
        .flat_map(|broker| &broker.choices)
        .filter(|choice| choice.chosen)
    {
        if !names.contains(&choice.label) {
            names.push(choice.label);
        }
    }
    names.join(", ")
}

#[derive(PartialEq, Properties)]
struct ProductProps {
    broker: BrokerView,
    locked: bool,
    send: Callback<DataMessage>,
}

#[component]
fn Product(ProductProps { broker, locked, send }: &ProductProps) -> Html {
    let select = use_node_ref();
    let chosen = broker.choices.iter().find(|choice| choice.chosen);
    let chosen = chosen.map_or("", value);
    // The element keeps the reader's own choice whatever its options say; undo must show there too.
    let shown = select.clone();
    use_effect(move || browser::choose(&shown, chosen));
    let name = broker.name.clone();
    let onchange = send.reform(move |event: Event| DataMessage::SetProduct {
        broker: name.clone(),
        product: Some(browser::chosen_option(&event))
            .filter(|product| !product.is_empty())
            .map(Into::into),
    });
    html! {
        <label class="broker-product">
            <span class="broker-label">{ &broker.label }</span>
            <select ref={select} class="broker-select" data-broker={broker.name.to_string()} disabled={*locked} {onchange}>
                { for broker.choices.iter().map(|choice| html! {
                    <option key={value(choice)} value={value(choice)} selected={choice.chosen}>{ choice.label }</option>
                }) }
            </select>
        </label>
    }
}

/// As the element knows it.
fn value(choice: &BrokerChoice) -> &'static str {
    choice.product.unwrap_or_default()
}

fn rules(broker: &BrokerView) -> Html {
    html! {
        <details class="broker-rules" hidden={broker.rules.is_empty()}>
            <summary>{ &broker.summary }</summary>
            <ul>
                { for broker.rules.iter().enumerate().map(|(index, rule)| html! {
                    <li key={index}>{ rule.text }{ " " }{ link(rule.page) }</li>
                }) }
            </ul>
        </details>
    }
}

fn note(key: usize, note: &BrokerNote) -> Html {
    // Words of the language are between backticks: every second piece.
    let piece = |(index, piece): (usize, &str)| match index % 2 {
        0 => html! { <span key={index}>{ piece.to_owned() }</span> },
        _ => html! { <code key={index}>{ piece.to_owned() }</code> },
    };
    html! {
        <li {key} class="broker-note">
            <span class="broker-line">{ &note.line }</span>
            { " " }
            { for note.text.split('`').enumerate().map(piece) }
            { " " }
            { link(note.page) }
        </li>
    }
}

/// Shown by its host; read out in full, because many pages have one host.
fn link(page: DocumentPage) -> Html {
    let name = page.address.trim_start_matches("https://");
    html! { <a class="broker-page" href={page.address} title={page.address} aria-label={name} target="_blank" rel="noreferrer">{ page.host }</a> }
}
