//! Bands that keep their height while their words change, so that nothing below them moves.

use super::browser::{self, KeptHeight};
use super::manual::with_code;
use crate::base::texts::{self, Language};
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum BandHold {
    Free,
    /// Its words change, and it must not grow.
    Held,
    /// Its words stay, so it is not measured: that would cost a layout of the page.
    Frozen,
}

/// Returns the reference for the band's element, and the button that shows the sentences without room. The band takes the height that it
/// needs anew when `subject` changes, and never grows while it is held.
#[hook]
pub fn use_band<S: PartialEq + 'static>(subject: S, hold: BandHold, language: Language) -> (NodeRef, Html) {
    let (band, redraw) = (use_node_ref(), use_force_update());
    let kept = use_memo((subject, language), |_| std::cell::RefCell::new(KeptHeight::default()));
    let (element, fitted) = (band.clone(), kept.clone());
    use_effect(move || {
        let fit = move || fitted.borrow_mut().fit(&element, hold == BandHold::Free);
        if hold != BandHold::Frozen {
            fit();
        }
        let resized = browser::on_resize(fit);
        move || drop(resized)
    });

    let is_open = kept.borrow().is_open;
    let label = if is_open {
        texts::show_less(language)
    } else {
        texts::show_more(language)
    };
    let onclick = Callback::from(move |_: MouseEvent| {
        kept.borrow_mut().toggle();
        redraw.force_update();
    });
    let more = html! { <>{ " " }<button type="button" class="link band-more" aria-expanded={is_open.to_string()} {onclick}>{ label }</button></> };
    (band, more)
}

/// A sentence that is left out if its band has no room for it.
pub fn optional(sentence: &str) -> Html {
    html! { <span data-optional="detail">{ " " }{ with_code(sentence) }</span> }
}

/// The same for a sentence that limits a statement. It gets room before the others.
pub fn caveat(sentence: &str) -> Html {
    html! { <span data-optional="caveat">{ " " }{ with_code(sentence) }</span> }
}
