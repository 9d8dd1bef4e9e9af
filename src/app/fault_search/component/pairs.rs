//! The map of pairs: a triangle of cells, one outline for all that are alike. Arrow keys go from pair to pair; Enter or a click puts both
//! faults on the timeline.

use crate::app::core::keys::meaning;
use crate::app::fault_search::FaultSearchMessage;
use crate::app::fault_search::keys::{self, PairKey};
use crate::app::fault_search::view::{PairGroup, PairMapView, PairStretch};
use crate::app::ui::browser;
use crate::base::texts::{self, Language};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct PairsProps {
    pub language: Language,
    pub map: Rc<PairMapView>,
    /// The search has ended.
    pub is_final: bool,
    pub send: Callback<FaultSearchMessage>,
}

#[component]
pub fn Pairs(
    PairsProps {
        language,
        map,
        is_final,
        send,
    }: &PairsProps,
) -> Html {
    let (size, selected) = (map.size, map.selected);
    let cell = width(size);
    let drawing = use_node_ref();
    // Not before the end: the buttons that pause and cancel the search must stay in sight.
    let shown = drawing.clone();
    use_effect_with(*is_final, move |is_final| {
        if !is_final || browser::is_pointed_at(&shown) {
            return;
        }
        browser::scroll_to(".pairs");
        // Otherwise the focus of the hidden buttons goes to the settings, and the panel scrolls back.
        if browser::focused().is_none_or(|focused| focused.matches("body, .search *").unwrap_or(false)) {
            browser::focus_on(&shown);
        }
    });
    let onclick = {
        let (send, drawing) = (send.clone(), drawing.clone());
        Callback::from(move |event: MouseEvent| {
            if let Some((row, column)) = hit(&event, &drawing, cell, size) {
                send.emit(FaultSearchMessage::PlacePair(row, column));
            }
        })
    };
    let onpointermove = {
        let (send, drawing) = (send.clone(), drawing.clone());
        Callback::from(move |event: PointerEvent| {
            if let Some((row, column)) = hit(&event, &drawing, cell, size).filter(|hit| *hit != selected) {
                send.emit(FaultSearchMessage::SelectPair(row, column));
            }
        })
    };
    let onkeydown = {
        let send = send.clone();
        Callback::from(move |event: KeyboardEvent| {
            let Some(message) = pressed(&browser::key_name(&event), selected, size) else {
                return;
            };
            event.prevent_default();
            send.emit(message);
        })
    };
    let side = (cell * size + 1).to_string();
    html! {
        <figure class="pairs">
            <figcaption class="pairs-said">
                <output class="pairs-sentence">{ &map.sentence }</output>
            </figcaption>
            <div class="pairs-scroller">
                <svg ref={drawing} class="pairs-drawing" width={side.clone()} height={side} role="application" tabindex="0"
                    aria-label={format!("{}. {} {}", texts::pairs(*language), texts::pairs_keys(*language), map.sentence)}
                    data-row={selected.0.to_string()} data-column={selected.1.to_string()} {onclick} {onpointermove} {onkeydown}>
                    { for map.groups.iter().map(|group| alike(group, cell)) }
                    <path key="cross" class="pairs-cross" d={cross(selected, cell)} />
                </svg>
            </div>
            <ul class="pairs-legend">
                { for map.groups.iter().map(|group| html! {
                    <li key={group.slug} class={format!("pairs-{} tone-{}", group.slug, group.slug)}>
                        <span class="pairs-symbol" aria-hidden="true">{ group.symbol }</span>
                        { format!("{}: {}", group.word, group.count) }
                    </li>
                }) }
            </ul>
            <p class="pairs-keys">{ texts::pairs_keys(*language) }{ " " }{ &map.cut }</p>
        </figure>
    }
}

/// Width of a cell. A map of up to 29 positions fits a panel and a phone.
fn width(size: usize) -> usize {
    const ROOM: usize = 350;
    match size {
        0..=45 => (ROOM / size.max(1)).clamp(12, 22),
        46..=80 => 10,
        _ => 7,
    }
}

fn hit(event: &MouseEvent, drawing: &NodeRef, cell: usize, size: usize) -> Option<(usize, usize)> {
    let (x, y) = browser::within(event, drawing)?;
    let index = |distance: i32| usize::try_from(distance).ok().map(|distance| distance / cell);
    let (column, row) = (index(x)?, index(y)?);
    (column <= row && row < size).then_some((row, column))
}

fn pressed(key: &str, (row, column): (usize, usize), size: usize) -> Option<FaultSearchMessage> {
    let last = size.checked_sub(1)?;
    let selected = |row: usize, column: usize| Some(FaultSearchMessage::SelectPair(row, column.min(row)));
    match meaning(keys::PAIRS, key)? {
        PairKey::Left => selected(row, column.saturating_sub(1)),
        PairKey::Right => selected(row, column + 1),
        PairKey::Up => selected(row.saturating_sub(1).max(column), column),
        PairKey::Down => selected((row + 1).min(last), column),
        PairKey::RowStart => selected(row, 0),
        PairKey::RowEnd => selected(row, row),
        PairKey::ColumnStart => selected(column, column),
        PairKey::ColumnEnd => selected(last, column),
        PairKey::Put => Some(FaultSearchMessage::PlacePair(row, column)),
    }
}

/// All cells that are alike: one outline, filled with a pattern of one cell. To place thousands of letters one by one would take
/// a browser longer than a frame.
fn alike(group: &PairGroup, cell: usize) -> Html {
    let mut outline = String::new();
    for PairStretch { row, columns } in &group.stretches {
        let (x, y, width) = (columns.start * cell, row * cell, columns.len() * cell);
        outline.push_str(&format!("M{x} {y}h{width}v{cell}h-{width}z"));
    }
    let pattern = format!("pairs-of-{}", group.slug);
    let (side, inner) = (cell.to_string(), cell - 1);
    html! {
        <g key={group.slug} class={format!("pairs-{} tone-{}", group.slug, group.slug)} data-count={group.count.to_string()}>
            <pattern id={pattern.clone()} width={side.clone()} height={side} patternUnits="userSpaceOnUse">
                <rect class="pairs-tint" width={inner.to_string()} height={inner.to_string()} />
                <text class="pairs-shape" x={(inner / 2).to_string()} y={(inner / 2 + cell * 3 / 10).to_string()}
                    font-size={(cell * 8 / 10).to_string()} text-anchor="middle">{ group.symbol }</text>
            </pattern>
            <path fill={format!("url(#{pattern})")} d={outline} />
        </g>
    }
}

/// Around the selected cell, and from there to both positions.
fn cross((row, column): (usize, usize), cell: usize) -> String {
    let (x, y, inner) = (column * cell, row * cell, cell - 1);
    let middle = |start: usize| start + inner / 2;
    format!(
        "M{x} {y}h{inner}v{inner}h-{inner}zM{} {y}V{}M{} {}H{}",
        middle(x),
        column * cell + inner,
        x + inner,
        middle(y),
        row * cell
    )
}
