//! Shapes and texts as SVG. Each step of a drag draws some of them again, so there is no needless element or attribute.

use crate::app::timeline::layout::{AFTER_NAME, Figure, Shape, Text};
use yew::prelude::*;

/// Shapes without keys: Yew then changes the attributes of an element instead of replacing it.
pub fn shapes<'a>(shapes: impl IntoIterator<Item = &'a Shape>) -> Html {
    shapes
        .into_iter()
        .map(|shape| html! { <Drawn shape={shape.clone()} /> })
        .collect()
}

#[derive(PartialEq, Properties)]
struct DrawnProps {
    shape: Shape,
}

#[component]
fn Drawn(DrawnProps { shape }: &DrawnProps) -> Html {
    let Shape {
        x, y, width, height, ..
    } = *shape;
    let figure = match shape.figure {
        Figure::Box => {
            html! { <rect x={x.to_string()} y={y.to_string()} width={width.to_string()} height={height.to_string()} rx="4" /> }
        }
        Figure::Line => html! { <path d={format!("M{x} {y}l{width} {height}")} /> },
        Figure::Words => Html::default(),
    };
    let title = (!shape.title.is_empty()).then(|| html! { <title>{ &shape.title }</title> });
    html! {
        <g class={format!("{} {}", shape.class, shape.item.class)} data-event={shape.event.map(|event| event.to_string())}
            data-item={shape.item.ids.clone()} data-fold={shape.class.ends_with(" fold").then_some("")}>
            { title.unwrap_or_default() }
            { figure }
            { shape.texts.iter().map(text).collect::<Html>() }
        </g>
    }
}

pub fn text(text: &Text) -> Html {
    let (x, y) = (text.x.to_string(), text.y.to_string());
    if text.name.is_empty() {
        return html! { <text class={text.class} {x} {y}>{ &text.text }</text> };
    }
    html! {
        <text class={text.class} {x} {y}>
            <tspan class="name">{ &text.name }</tspan>
            // The space is 4 pixels wide.
            <tspan dx={(AFTER_NAME - 4).to_string()}>{ format!(" {}", text.text) }</tspan>
        </text>
    }
}
