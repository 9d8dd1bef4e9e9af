//! A dialog over the page. The browser keeps the focus inside and gives it back; Escape and a click beside it close it.

use crate::app::ui::browser;
use crate::app::ui::icon::{self, Icon};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct DialogProps {
    pub title: &'static str,
    /// Label of the button that closes it.
    pub close: &'static str,
    pub closed: Callback<()>,
    pub children: Html,
}

#[component]
pub fn Dialog(
    DialogProps {
        title,
        close,
        closed,
        children,
    }: &DialogProps,
) -> Html {
    let dialog = use_node_ref();
    // Asked before the content is there, which may take the focus.
    let focused = use_memo((), |()| browser::focused());
    let opened = dialog.clone();
    use_effect_with((), move |()| {
        browser::open_dialog(&opened);
        // Once the dialog is gone: until then its content can have the focus.
        move || {
            browser::after(0, move || browser::return_focus((*focused).clone())).forget();
        }
    });

    // A selection that is dragged out of the dialog ends with a click beside it, too.
    let began_beside = use_mut_ref(|| false);
    let (pressed, began) = (dialog.clone(), began_beside.clone());
    let onpointerdown =
        Callback::from(move |event: PointerEvent| *began.borrow_mut() = browser::is_beside(&event, &pressed));
    let (clicked, beside) = (dialog.clone(), closed.clone());
    let onclick = Callback::from(move |event: MouseEvent| {
        if began_beside.take() && browser::is_beside(&event, &clicked) {
            beside.emit(());
        }
    });
    html! {
        <dialog ref={dialog} class="dialog" aria-label={*title} onclose={closed.reform(|_: Event| ())} {onpointerdown} {onclick}>
            <div class="dialog-content">
                <div class="dialog-head">
                    <h2>{ *title }</h2>
                    <button type="button" class="tool" title={*close} aria-label={*close}
                        onclick={closed.reform(|_: MouseEvent| ())}>
                        <Icon drawing={icon::CLOSE} />
                    </button>
                </div>
                { children.clone() }
            </div>
        </dialog>
    }
}
