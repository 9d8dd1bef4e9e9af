//! Under a lane: a cell for each snap point with the result of a fault there. Arrow keys go from cell to cell, Enter or a click puts
//! the marker there.

use crate::app::core::keys::meaning;
use crate::app::timeline::Message;
use crate::app::timeline::geometry::{CELL, HANDLE, LaneShape};
use crate::app::timeline::keys::{self, CellKey};
use crate::app::timeline::view::{self, FoldedRounds, PreviewCell};
use crate::columns::Scale;
use crate::columns::label::shortened;
use crate::texts;
use crate::texts::Language;
use crate::ui::browser;
use crate::ui::list_item::ListItem;
use crate::verdict::Verdict;
use std::rc::Rc;
use yew::prelude::*;

const BETWEEN: i32 = 2;
/// A cell that is at least this wide has its word beside the symbol.
const WORD_MIN: i32 = 70;
/// Width of a result at most.
const PILL: i32 = 104;
/// Room right of the middle of the marker for its result.
const BESIDE: i32 = 88;

#[derive(PartialEq, Properties)]
pub struct StripProps {
    pub language: Language,
    pub lane: usize,
    pub name: String,
    pub strip: view::StripView,
    pub folds: Rc<[FoldedRounds]>,
    pub shape: LaneShape,
    pub scale: Scale,
    pub send: Callback<Message>,
    pub point: Callback<Option<AttrValue>>,
}

#[component]
pub fn Strip(props: &StripProps) -> Html {
    let StripProps {
        language,
        lane,
        name,
        strip,
        folds,
        shape,
        scale,
        send,
        point,
    } = props;
    let seen = seen(strip, folds);
    let places: Vec<i32> = seen.iter().map(|cell| scale.x(cell.position)).collect();
    let is_tight = places.windows(2).any(|pair| pair[1] - pair[0] < PILL + HANDLE);
    let marker = strip
        .current
        .and_then(|current| seen.iter().position(|cell| cell.point == strip.cells[current].point));
    html! {
        <g class={classes!("strip", strip.marker.map(|_| "strip-own"))} role="group"
            aria-label={format!("{}: {}. {}", name, texts::results_by_point(*language), strip.summary)}
            transform={format!("translate(0 {})", shape.strip)}>
            <path key="rail" class="strip-rail" d={rail(&places)} />
            { for seen.into_iter().enumerate().map(|(index, cell)| {
                let is_current = marker == Some(index);
                // One cell can be reached with the Tab key: the marker's, or the first.
                let reachable = if strip.current.is_some() { is_current } else { index == 0 };
                let (left, right) = edges(&places, index);
                // The result beside the marker reaches into the next cell.
                let left = match marker.filter(|marker| marker + 1 == index) {
                    Some(marker) => left.max(places[marker] + beside(&places, marker) + BETWEEN),
                    None => left,
                };
                let (key, covered) = (cell.point, strip.covered.contains(&cell.position));
                html! {
                    <StripCell {key} lane={*lane} edges={(left, right)} middle={places[index]} beside={beside(&places, index)} {cell} current={is_current} {covered} {is_tight} {reachable} {send} {point} />
                }
            }) }
        </g>
    }
}

/// The cells that are drawn: of those in repeated rounds the first one that breaks something, and the marker's.
fn seen(strip: &view::StripView, folds: &[FoldedRounds]) -> Vec<ListItem<PreviewCell>> {
    let mut seen: Vec<(Option<usize>, ListItem<PreviewCell>)> = Vec::new();
    for (index, cell) in ListItem::all(&strip.cells).enumerate() {
        let hidden = folds.iter().position(|folded| folded.fold.hides(cell.position));
        let is_fine = cell.verdict.is_none_or(Verdict::is_healthy);
        match seen.last_mut().filter(|(fold, _)| hidden.is_some() && *fold == hidden) {
            _ if strip.current == Some(index) => seen.push((None, cell)),
            None => seen.push((hidden, cell)),
            Some((_, last)) if !is_fine && last.verdict.is_none_or(Verdict::is_healthy) => *last = cell,
            Some(_) => {}
        }
    }
    seen.into_iter().map(|(_, cell)| cell).collect()
}

/// The track that joins the cells.
fn rail(places: &[i32]) -> String {
    match places {
        [first, .., last] => format!("M{first} {}H{last}", CELL / 2),
        _ => String::new(),
    }
}

/// Left and right edge of a cell: half of the way to its neighbours.
fn edges(places: &[i32], index: usize) -> (i32, i32) {
    let at = |index: usize| places.get(index).copied();
    let Some(here) = at(index) else {
        return (0, 0);
    };
    let reach = |neighbour: Option<i32>| {
        neighbour
            .map_or(PILL, |there| (there - here).abs())
            .clamp(BETWEEN, PILL)
            / 2
            - BETWEEN / 2
    };
    let left = reach(index.checked_sub(1).and_then(at));
    let right = reach(at(index + 1));
    (here - left, here + right)
}

/// Width right of the middle of a cell up to the sign of the next one.
fn beside(places: &[i32], index: usize) -> i32 {
    let next = places.get(index + 1).map(|next| next - places[index] - CELL / 2);
    next.unwrap_or(BESIDE).clamp(0, BESIDE)
}

#[derive(PartialEq, Properties)]
struct CellProps {
    lane: usize,
    edges: (i32, i32),
    middle: i32,
    beside: i32,
    cell: ListItem<PreviewCell>,
    current: bool,
    /// Another marker stands here.
    covered: bool,
    /// Not every cell of the strip has room for a word. Then only broken ones get theirs.
    is_tight: bool,
    reachable: bool,
    send: Callback<Message>,
    point: Callback<Option<AttrValue>>,
}

#[component]
fn StripCell(
    CellProps {
        lane,
        edges: (left, right),
        middle,
        beside,
        cell,
        current,
        covered,
        is_tight,
        reachable,
        send,
        point,
    }: &CellProps,
) -> Html {
    let put = Message::PutMarker {
        lane: *lane,
        point: cell.point,
    };
    let add = Message::AddMarker {
        lane: *lane,
        point: cell.point,
    };
    let (press, pressed, added) = (send.clone(), put.clone(), add.clone());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let Some(key) = meaning(keys::CELL, &browser::key_name(&event)) else {
            return;
        };
        event.prevent_default();
        match key {
            CellKey::Previous | CellKey::Next => browser::focus_sibling(&event, key == CellKey::Next),
            CellKey::Put => press.emit(pressed.clone()),
            CellKey::Add => press.emit(added.clone()),
        }
    });
    let click = send.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        click.emit(if event.shift_key() { add.clone() } else { put.clone() });
    });
    let title = AttrValue::from(cell.title.clone());
    let middle = *middle;
    // The marker covers the middle of its cell, so the result stands right of it.
    let (left, right, center) = match current {
        true => (middle, middle + beside, middle + (HANDLE / 2 + beside) / 2),
        false => {
            // The same room on both sides, and inside the drawing.
            let half = (middle - left).min(right - middle).min(middle).max(1);
            (middle - half, middle + half, middle)
        }
    };
    let room = if *current { beside - HANDLE / 2 } else { right - left };
    let is_quiet = *is_tight && cell.verdict.is_none_or(Verdict::is_healthy);
    let fits = room >= WORD_MIN && shortened(&cell.word, room - 24) == cell.word;
    let word = (fits && !covered && !is_quiet).then(|| format!(" {}", cell.word));
    // Voice control needs the visible word in the name.
    let name = format!("{title}{}", word.as_deref().unwrap_or_default());
    let (said, focused) = (Some(title.clone()), Some(title.clone()));
    html! {
        <g class={classes!("cell", format!("tone-{}", cell.slug), current.then_some("cell-current"))} role="button"
            tabindex={if *reachable { "0" } else { "-1" }} aria-label={name} aria-pressed={current.to_string()}
            data-stop={cell.point.to_string()} {onclick} {onkeydown}
            onpointerenter={point.reform(move |_: PointerEvent| said.clone())} onpointerleave={point.reform(|_: PointerEvent| None)}
            onfocus={point.reform(move |_: FocusEvent| focused.clone())} onblur={point.reform(|_: FocusEvent| None)}>
            <rect x={left.to_string()} y="0" width={(right - left).to_string()} height={CELL.to_string()} rx="14" />
            <text x={center.to_string()} y={(CELL - 9).to_string()} text-anchor="middle">
                { cell.symbol }{ word.unwrap_or_default() }
            </text>
        </g>
    }
}
