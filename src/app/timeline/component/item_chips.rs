//! The row that chooses the followed item: chips or, where they do not fit, a menu.

use crate::app::core::command::Command;
use crate::app::timeline::view::{ItemChip, ItemChips};
use crate::app::ui::browser;
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use std::rc::Rc;
use yew::prelude::*;

const ALL: &str = "all";

#[derive(PartialEq, Properties)]
pub(super) struct ItemRowProps {
    pub language: Language,
    pub items: Rc<ItemChips>,
    pub is_menu: bool,
    pub ask: Callback<Command>,
}

#[component]
pub(super) fn ItemRow(props: &ItemRowProps) -> Html {
    let ItemRowProps {
        language, items, ask, ..
    } = props;
    let followed = items.list.iter().position(|chip| chip.is_followed);
    let (name, all) = (texts::follow(*language), texts::follow_all(*language));

    let select = use_node_ref();
    let element = select.clone();
    // The element keeps the reader's last choice whatever its options say, and a drop can lead to another item.
    use_effect(move || browser::choose(&element, &followed.map_or(ALL.to_owned(), |index| index.to_string())));
    let onchange = ask.reform(|event: Event| Command::FollowItem(browser::chosen_option(&event).parse().ok()));

    html! {
        <div class="follow" role="group" aria-label={name}>
            <span class="follow-name" aria-hidden="true">{ name }</span>
            if props.is_menu {
                <select ref={select} class="follow-menu" aria-label={name} {onchange}>
                    { for items.list.iter().enumerate().map(|(index, chip)| html! {
                        <option value={index.to_string()}>{ chip.title() }</option>
                    }) }
                    <option value={ALL}>{ all }</option>
                </select>
            } else {
                { for items.list.iter().enumerate().map(|(index, item)| chip(index, item, ask)) }
                <button type="button" class="follow-chip item-0" aria-pressed={followed.is_none().to_string()}
                    onclick={sends(ask, Command::FollowItem(None))}>{ all }</button>
            }
            <span class="follow-folded">{ &items.folded }</span>
        </div>
    }
}

fn chip(index: usize, item: &ItemChip, ask: &Callback<Command>) -> Html {
    let class = classes!("follow-chip", item.class, item.finding.map(|_| "follow-broken"));
    html! {
        <button type="button" {class} title={item.title()} aria-label={item.title()} aria-pressed={item.is_followed.to_string()}
            onclick={sends(ask, Command::FollowItem(Some(index)))}>
            { if item.is_followed { &item.name } else { &item.key } }
        </button>
    }
}
