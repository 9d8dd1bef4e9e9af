//! The preview of a review.

use crate::base::code_spans::split_at_code;
use crate::export::share::{CommentLink, Part, Sentence};
use yew::prelude::*;

pub(super) fn parts(parts: &[Part]) -> Html {
    parts.iter().map(part).collect()
}

pub(super) fn link(link: &CommentLink, label: &str) -> Html {
    match link {
        CommentLink::Address(address) | CommentLink::Command(address) => html! {
            <p><a href={address.clone()} target="_blank" rel="noopener">{ label }</a></p>
        },
        CommentLink::Missing(reason) => html! { <p>{ reason }</p> },
    }
}

fn part(part: &Part) -> Html {
    match part {
        Part::Paragraph(text) => html! { <p>{ sentence(text) }</p> },
        Part::List(items) => html! { <ul>{ for items.iter().map(|item| html! { <li>{ sentence(item) }</li> }) }</ul> },
        Part::Table(rows) => {
            html! { <table>{ for rows.iter().enumerate().map(|(index, cells)| row(cells, index == 0)) }</table> }
        }
        Part::Code { code, .. } => html! { <pre>{ code }</pre> },
        Part::Folded(title, inner) => html! { <details><summary>{ title }</summary>{ parts(inner) }</details> },
        Part::Link(target, label) => link(target, label),
    }
}

fn row(cells: &[String], is_head: bool) -> Html {
    let cell = |text: &String| match is_head {
        true => html! { <th scope="col">{ text }</th> },
        false => html! { <td>{ with_code(text) }</td> },
    };
    html! { <tr>{ for cells.iter().map(cell) }</tr> }
}

fn sentence(sentence: &Sentence) -> Html {
    html! { <><strong>{ &sentence.lead }</strong>{ with_code(&sentence.text) }</> }
}

/// Unlike a text of the manual it has no other markup, since it quotes the user.
fn with_code(text: &str) -> Html {
    match split_at_code(text) {
        Some((prose, code, rest)) => html! { <>{ prose }<code>{ code }</code>{ with_code(rest) }</> },
        None => html! { { text } },
    }
}
