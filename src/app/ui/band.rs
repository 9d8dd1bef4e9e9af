//! Bands that keep their height while their words change, so that nothing below them moves.

use super::browser::{self, KeptHeight};
use super::manual::with_code;
use yew::prelude::*;

/// Returns the reference for the band's element. It takes the height that it needs anew when `subject` changes, and never grows while
/// it is held.
#[hook]
pub fn use_band<S: PartialEq + 'static>(subject: S, is_held: bool) -> NodeRef {
    let band = use_node_ref();
    let kept = use_memo(subject, |_| std::cell::RefCell::new(KeptHeight::default()));
    let element = band.clone();
    use_effect(move || {
        let fit = move || kept.borrow_mut().fit(&element, !is_held);
        fit();
        let resized = browser::on_resize(fit);
        move || drop(resized)
    });
    band
}

/// A sentence that is left out if its band has no room for it.
pub fn optional(sentence: &str) -> Html {
    html! { <span data-optional="detail">{ " " }{ with_code(sentence) }</span> }
}

/// The same for a sentence that limits a statement. It gets room before the others.
pub fn caveat(sentence: &str) -> Html {
    html! { <span data-optional="caveat">{ " " }{ with_code(sentence) }</span> }
}
