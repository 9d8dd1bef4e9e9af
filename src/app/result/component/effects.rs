//! The line of effects: "✗ 2 calls to Adyen ✓ 1 fare". Promises that hold fold into a count where the line ends. Broken ones do only if they follow from a loss.

use crate::app::result::view::PromiseLine;
use crate::app::ui::browser;
use crate::base::texts::{self, Language};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct EffectsProps {
    pub language: Language,
    pub effects: Vec<PromiseLine>,
}

#[component]
pub(super) fn Effects(props: &EffectsProps) -> Html {
    let line = use_node_ref();
    let folded = line.clone();
    use_effect(move || {
        let fold = move || browser::fold_line(&folded);
        fold();
        let resized = browser::on_resize(fold);
        move || drop(resized)
    });

    let effect = |(index, effect): (usize, &PromiseLine)| {
        let (class, mark) = match effect.is_broken {
            true => ("verdict-effect verdict-wrong", "✗"),
            false => ("verdict-effect", "✓"),
        };
        let rest = &props.effects[index..];
        let broken = rest.iter().filter(|other| other.is_broken).count();
        let count = match effect.is_broken {
            true => effect
                .follows_from_loss
                .then(|| texts::promises_more_broken(props.language, &broken)),
            false => Some(texts::promises_more_hold(props.language, &rest.len())),
        };
        html! {
            <span {class} data-rest={count}><b>{ mark }</b>{ "\u{a0}" }<span>{ &effect.text }{ " " }</span></span>
        }
    };
    html! { <p ref={line} class="verdict-effects">{ for props.effects.iter().enumerate().map(effect) }</p> }
}
