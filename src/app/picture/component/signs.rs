//! Buttons below cards that scroll. Each names a card that is out of sight, and leads to it.

use crate::app::picture::view::PictureView;
use crate::app::ui::browser::{self, HiddenCard};
use crate::base::texts::{self, Language};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct ScrollSignsProps {
    pub language: Language,
    pub sheet: NodeRef,
    /// The signs are measured anew when the picture or its room changes.
    pub picture: Rc<PictureView>,
    pub room: (i32, Option<i32>),
}

#[component]
pub(super) fn ScrollSigns(props: &ScrollSignsProps) -> Html {
    let hidden = use_state_eq(Vec::<HiddenCard>::new);
    let (setter, sheet) = (hidden.setter(), props.sheet.clone());
    // Cards do not move during a drag.
    let at_rest = (!props.picture.is_dragged).then(|| props.picture.clone());
    use_effect_with((at_rest, props.room), move |_| {
        let measured = sheet.clone();
        let measure = move || setter.set(browser::hidden_cards(&measured));
        // The result takes its height after this drawing, and so does the picture.
        let drawn = browser::after(0, measure.clone());
        let scrolls = browser::on_scroll(&sheet, measure);
        move || drop((drawn, scrolls))
    });

    let button = |card: &HiddenCard| {
        let label = texts::scroll_to_lane(props.language, &card.name);
        let (sheet, index) = (props.sheet.clone(), card.index);
        let onclick = Callback::from(move |_: MouseEvent| browser::reveal_card(&sheet, index));
        html! {
            <button key={card.arrow} type="button" class={classes!("scroll-sign", "picture-sign", card.has_breach.then_some("scroll-sign-breach"))}
                title={label.clone()} aria-label={label} data-arrow={card.arrow} {onclick}><span>{ &card.name }</span></button>
        }
    };
    html! { <div class="picture-signs">{ for hidden.iter().map(button) }</div> }
}
