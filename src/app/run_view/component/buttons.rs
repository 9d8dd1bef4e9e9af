//! The buttons of actions.

use crate::app::core::command::Command;
use crate::app::run_view::{Button, Place};
use crate::app::ui::icon::{Icon, IconPath};
use crate::app::ui::send::sends;
use yew::prelude::*;

pub fn buttons<'a>(buttons: impl IntoIterator<Item = &'a Button>, ask: &Callback<Command>) -> Html {
    buttons.into_iter().map(|each| button(each, ask)).collect()
}

fn button(button: &Button, ask: &Callback<Command>) -> Html {
    let has_words = matches!(button.place, Place::HeaderStart | Place::HeaderInWords);
    let class = match has_words {
        true => format!("button header-{}", button.id),
        false => "tool".to_owned(),
    };
    html! {
        <button type="button" {class} data-repeats={(!has_words).then_some("")} title={button.tooltip.clone()} aria-label={(!has_words).then_some(button.label)}
            disabled={!button.enabled} onclick={sends(ask, Command::Act(button.id))}>
            <Icon drawing={IconPath(button.icon)} />
            { for has_words.then(|| html! { <span>{ button.label }</span> }) }
        </button>
    }
}
