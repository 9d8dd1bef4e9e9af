//! A sentence with the names of items in their colours.

use crate::judge::story::{Caption, CaptionPiece};
use yew::prelude::*;

pub fn caption(caption: &Caption) -> Html {
    let piece = |piece: &CaptionPiece| match piece.item {
        Some(item) => html! {
            <span class={classes!("item-name", item.class())} data-item={item.0.to_string()}>{ &piece.text }</span>
        },
        None => html! { <span>{ &piece.text }</span> },
    };
    caption.pieces.iter().map(piece).collect()
}
