//! The lines that a change adds and removes. Signs and elements tell them apart, colour only repeats it.

use crate::base::texts::{self, Language};
use crate::change::edits::{DiffLine, LineChange};
use crate::export::share::sign;
use yew::prelude::*;

pub fn difference(language: Language, lines: &[DiffLine]) -> Html {
    let line = |line: &DiffLine| {
        let tag = match line.change {
            LineChange::Added => "ins",
            LineChange::Removed => "del",
            LineChange::Kept => "span",
        };
        html! { <@{tag}>{ format!("{} {}", sign(line.change), line.text) }</@> }
    };
    html! {
        <div class="difference" role="group" aria-label={texts::changed_lines(language)} tabindex="0" hidden={lines.is_empty()}>
            <code>{ for lines.iter().map(line) }</code>
        </div>
    }
}
