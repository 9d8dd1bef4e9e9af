//! The name of a part in a menu. To type over it renames the part.

use crate::app::ui::browser;
use crate::app::ui::icon::{self, Icon};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct NameFieldProps {
    pub label: AttrValue,
    pub name: String,
    /// The name is selected at once.
    pub is_new: bool,
    pub rename: Callback<String>,
}

#[component]
pub(super) fn NameField(props: &NameFieldProps) -> Html {
    let field = use_node_ref();
    let (named, selected, is_new) = (field.clone(), field.clone(), props.is_new);
    // The value is no attribute, or each redraw would undo the typing.
    use_effect_with(props.name.clone(), move |name| browser::set_line(&named, name));
    use_effect_with((), move |()| {
        if is_new {
            browser::select_field(&selected);
        }
    });

    // A phone's keyboard would cover the new box, so it waits for a tap.
    let is_tapped = use_state_eq(|| !props.is_new);
    let tap = is_tapped.setter();
    let rename = props.rename.reform(|event: Event| browser::typed_line(&event));
    let (name, restored) = (props.name.clone(), field.clone());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            browser::set_line(&restored, &name);
        }
    });
    let label = &props.label;
    html! {
        <label class="box-menu-name" title={label} onpointerdown={move |_: PointerEvent| tap.set(true)}>
            <input ref={field} type="text" aria-label={label} inputmode={(!*is_tapped).then_some("none")} enterkeyhint="done"
                autocomplete="off" autocapitalize="off" spellcheck="false" onchange={rename} {onkeydown} />
            <Icon drawing={icon::PENCIL} />
        </label>
    }
}
