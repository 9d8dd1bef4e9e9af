//! The list of suggestions at the caret. The field keeps the focus and names the chosen entry to screen readers.

use crate::app::editor::field::{FieldState, SuggestionList};
use crate::app::ui::browser;
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use yew::prelude::*;

/// The `id` of the list.
pub const LIST: &str = "suggestions";
const MARK: &str = "suggestions-mark";
/// Gives the mark the height of a line.
const NO_WIDTH: &str = "\u{200b}";

/// The `id` of an entry.
pub fn id(index: usize) -> String {
    format!("suggestion-{index}")
}

/// An invisible copy of the text up to the typed part, whose end is the place of the list.
pub fn mark(state: &FieldState, text: &str) -> Html {
    let halves = state
        .list
        .as_ref()
        .and_then(|list| text.split_at_checked(list.typed.start));
    html! {
        <div class="code-mark" aria-hidden="true" hidden={halves.is_none()}>
            if let Some((before, after)) = halves {
                { before }<span id={MARK}>{ after.split([' ', '\n']).next().filter(|word| !word.is_empty()).unwrap_or(NO_WIDTH) }</span>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub struct SuggestionsProps {
    pub language: Language,
    pub list: Option<SuggestionList>,
    /// Gets the index of the chosen entry.
    pub choose: Callback<usize>,
}

#[component]
pub fn Suggestions(SuggestionsProps { language, list, choose }: &SuggestionsProps) -> Html {
    let place = use_node_ref();
    let placed = place.clone();
    use_effect_with(list.clone(), move |list| {
        let put = {
            let placed = placed.clone();
            move || browser::put_list(&placed, MARK)
        };
        let listener = list.as_ref().map(|list| {
            put();
            browser::reveal_within(&placed, &format!("#{}", id(list.chosen)));
            browser::on_any_scroll(put)
        });
        move || drop(listener)
    });
    let entries = list.iter().flat_map(|list| list.suggestions.iter().enumerate());
    let chosen = list.as_ref().map(|list| list.chosen);
    // The field keeps the focus.
    let onmousedown = Callback::from(|event: MouseEvent| event.prevent_default());
    html! {
        <>
            <ul ref={place} id={LIST} class="suggestions" role="listbox" aria-label={texts::suggestions(*language)}
                hidden={list.is_none()} {onmousedown}>
                { for entries.map(|(index, entry)| html! {
                    <li key={index} id={id(index)} role="option" aria-selected={(Some(index) == chosen).to_string()}
                        class={if entry.is_word { "piece-keyword" } else { "" }} onclick={sends(choose, index)}>
                        { entry.text.to_string() }
                    </li>
                }) }
            </ul>
            <p class="off-screen" role="status">
                { for list.iter().map(|list| texts::suggestion_count(*language, &list.suggestions.len())) }
            </p>
        </>
    }
}
