//! Shapes and texts as SVG. Each step of a drag draws some of them again, so there is no needless element or attribute.

use crate::app::timeline::layout::{AFTER_NAME, Figure, Shape, Text};
use yew::prelude::*;

/// Each shape has its number among those of its kind as its key, so one bar more leaves the steps after it untouched.
pub fn shapes(shapes: &[Shape]) -> Html {
    let mut counts: Vec<(&str, usize)> = Vec::new();
    let mut drawn = Vec::with_capacity(shapes.len());
    for shape in shapes {
        let kind = shape.class.split(' ').next().unwrap_or_default();
        let index = counts.iter().position(|(own, _)| *own == kind).unwrap_or(counts.len());
        if index == counts.len() {
            counts.push((kind, 0));
        }
        counts[index].1 += 1;
        drawn.push(html! { <Drawn key={format!("{kind}{}", counts[index].1)} shape={shape.clone()} /> });
    }
    drawn.into_iter().collect()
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
            data-opens-pass={shape.opens.map(|column| column.to_string())} data-step={shape.step.map(|line| line.to_string())} data-item={shape.item.ids.clone()} data-fold={shape.class.ends_with(" fold").then_some("")}>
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
