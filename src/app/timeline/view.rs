//! The timeline as shown: columns, lanes, markers, play head.

use super::state::State;
use crate::app::core::lanes::{self, LaneOwner};
use crate::app::core::scenario::JudgedRun;
use crate::app::core::session::MarkerId;
use crate::app::run_view::ViewContext;
use crate::app::run_view::blocks::StepKinds;
use crate::columns::{ColumnWidth, ColumnWidths, HalfColumns, TimelineColumn};
use crate::describe;
use crate::program::{Fault, FaultKind, FaultLocation, Party, Point, Relation, Side};
use crate::texts::{self, instant, rough_duration};
use bars::{MessageRows, QueueBars};
use std::collections::BTreeSet;
use std::ops::Deref;
use std::rc::Rc;

mod bars;
mod blocks;
mod contents;
mod fault_filter;
mod menu;
mod shapes;
mod spans;
mod strip;
mod transactions;

pub use fault_filter::{FaultFilterOption, FaultFilterView};
pub use menu::{MarkerMenu, MenuEntry, MenuGroup, menu};
pub use shapes::{
    Arrow, ArrowKind, Bar, BarEnd, Block, FoldedRounds, Lane, LaneKind, LaneSpan, Marker, NotReached, SpanKind, Tick,
    Timeline, TransactionBand, TransactionStep,
};
pub use strip::{PreviewCell, StripView};

/// The run, and the timeline's own state.
struct TimelineContext<'a> {
    view: &'a ViewContext<'a>,
    state: &'a State,
    /// The timeline one step of a drag before.
    before: Option<&'a Timeline>,
}

impl<'a> Deref for TimelineContext<'a> {
    type Target = ViewContext<'a>;

    fn deref(&self) -> &ViewContext<'a> {
        self.view
    }
}

pub fn view(state: &State, view: &ViewContext<'_>, before: Option<&Timeline>) -> Timeline {
    let context = &TimelineContext { view, state, before };
    let columns = &context.run.columns;
    let steps = StepKinds::of(context.program);
    let (lanes, arrows) = lanes(context, &steps);
    let (markers, not_reached) = markers(context);
    let (widths, folds) = widths(context);
    Timeline {
        columns: widths.len() as u32, // bounded
        widths,
        folds,
        ticks: columns
            .iter()
            .zip(0..)
            .map(|(column, index)| tick(context, column, index))
            .collect(),
        lanes: lanes.into(),
        arrows: arrows.into(),
        hint: markers
            .first()
            .filter(|marker| !state.first_drag_done && marker.kind == FaultKind::Crash)
            .map(|marker| marker.id),
        markers,
        not_reached,
        head: context.session.head_position(),
        at_end: context.session.is_at_end(),
        dragging: state.drag.is_some(),
        zoom: state.zoom,
        fault_filter: fault_filter::view(context),
        cut: (columns.cut > 0).then(|| texts::more_events(context.language, &columns.cut)),
    }
}

/// Widths of the columns and the repeated rounds. They depend on the run as it was before a drag, and on the previewed runs: neither a
/// drag nor a drop moves a column under the pointer.
fn widths(context: &TimelineContext<'_>) -> (Rc<[ColumnWidth]>, Rc<[FoldedRounds]>) {
    let drag = context.state.drag.as_ref();
    if let Some(before) = context.before.filter(|before| drag.is_some() && before.dragging) {
        return (before.widths.clone(), before.folds.clone());
    }
    let own = drag.map_or(context.run, |drag| &drag.before.run);
    let undisturbed = &context.loaded.undisturbed;
    let mut widths = ColumnWidths::new(context.program, undisturbed);
    for run in possible_runs(context) {
        widths.add(context.program, &run.columns, &run.trace.events);
    }
    let folds = own.columns.folds(&own.trace, undisturbed);
    let widths = widths.finish(&folds);
    let labelled = folds.into_iter().map(|fold| FoldedRounds {
        label: texts::rounds_the_same(context.language, &fold.rounds),
        fold,
    });
    (widths.into(), labelled.collect())
}

/// The run before a drag, and those that a drag or a click could show next.
fn possible_runs<'a>(context: &TimelineContext<'a>) -> Vec<&'a JudgedRun> {
    let previews = &context.state.previews;
    let own = context.state.drag.as_ref().map_or(context.run, |drag| &drag.before.run);
    let without = previews.snap_points.iter().map(|own| &*own.run);
    let previewed = previews.strips.iter().flat_map(|strip| &strip.previews).flatten();
    let previewed = previewed.filter_map(|preview| preview.run.as_deref());
    without.chain(previewed).chain([own]).collect()
}

fn tick(context: &TimelineContext<'_>, column: &TimelineColumn, index: u32) -> Tick {
    let is_break = column.idle > 0;
    Tick {
        column: index,
        label: match is_break {
            // Times of the run without faults would make the axis run backwards.
            _ if index > 0 && !context.run.columns.has(index as usize) => String::new(),
            true => format!("⋯ {}", rough_duration(column.idle, context.language)),
            false => instant(column.at, context.language),
        },
        is_break,
        title: match column.polls {
            0 => String::new(),
            polls => texts::idle_polls(context.language, &polls),
        },
    }
}

fn lanes(context: &TimelineContext<'_>, steps: &StepKinds) -> (Vec<Lane>, Vec<Arrow>) {
    let mut arrows = Vec::new();
    let mut rows = MessageRows::new();
    let runs = possible_runs(context);
    let queues = context.lanes.iter().enumerate().map(|(index, lane)| {
        let LaneOwner::Queue(queue) = lane else { return None };
        let before = context.before.filter(|before| before.dragging);
        let before = before.and_then(|before| before.lanes.get(index));
        let needed = || bars::rows(&context.loaded.scenario, &runs, steps, *queue);
        let height = before.map_or_else(needed, |before| before.rows);
        Some(bars::bars(context, steps, *queue, height, &mut rows))
    });
    let mut queues: Vec<Option<QueueBars>> = queues.collect();
    let mut blocks = blocks::blocks(context, steps, &rows, &mut arrows);
    let mut spans = spans::spans(context);
    let instances = lanes::instances(context.loaded);
    // As before a drag: its lanes keep their heights.
    let struck = context.state.drag.as_ref().map_or(context.loaded, |drag| &drag.before);
    let struck: BTreeSet<usize> = struck
        .faults
        .iter()
        .filter_map(|line| lane_of(context, &line.fault))
        .collect();
    let lane = |(index, of): (usize, &LaneOwner)| {
        let in_row = |bars| QueueBars {
            bars,
            rows: 1,
            more: String::new(),
        };
        let QueueBars { bars, rows, more } = match of {
            // One for each lane.
            LaneOwner::Queue(_) => queues[index].take().unwrap_or_else(|| in_row(Vec::new())),
            LaneOwner::Instance(instance) => match lanes::hidden_after(context.program, &instances, *instance) {
                0 => in_row(Vec::new()),
                hidden => QueueBars {
                    more: texts::more(context.language, &hidden),
                    ..in_row(Vec::new())
                },
            },
            LaneOwner::Outside(outside) => in_row(contents::contents(context, Relation::Outside(*outside))),
            LaneOwner::Table { database, table } => {
                let (database, table) = (*database, *table);
                in_row(contents::contents(context, Relation::Table { database, table }))
            }
            LaneOwner::Database(_) => in_row(Vec::new()),
        };
        let mut blocks = std::mem::take(&mut blocks[index]); // one list for each lane
        let transactions = transactions::bands(&mut blocks);
        let name = lanes::name(context.program, *of);
        Lane {
            title: title(context, &name, *of),
            kind: match of {
                LaneOwner::Instance(_) => LaneKind::Instance,
                LaneOwner::Queue(_) => LaneKind::Queue,
                LaneOwner::Outside(_) => LaneKind::Outside,
                LaneOwner::Database(_) => LaneKind::Database,
                LaneOwner::Table { .. } => LaneKind::Table,
            },
            blocks: blocks.into(),
            transactions: transactions.into(),
            spans: std::mem::take(&mut spans[index]).into(), // likewise
            bars: bars.into(),
            rows,
            more,
            strip: match of {
                LaneOwner::Instance(instance) => strip::view(context, *instance, &name),
                _ => None,
            },
            is_quiet: matches!(of, LaneOwner::Instance(_)) && !struck.is_empty() && !struck.contains(&index),
            name,
        }
    };
    let lanes = context.lanes.iter().enumerate().map(lane).collect();
    (lanes, arrows)
}

fn title(context: &TimelineContext<'_>, name: &str, lane: LaneOwner) -> String {
    let language = context.language;
    match lane {
        LaneOwner::Instance(_) => texts::lane_service(language, &name),
        LaneOwner::Queue(queue) => {
            let queue = context.program.queues.get(usize::from(queue));
            let broker = queue.and_then(|queue| context.program.brokers.get(usize::from(queue.broker)));
            texts::lane_queue(language, &broker.map_or("", |broker| &broker.name), &name)
        }
        LaneOwner::Outside(_) => texts::lane_outside(language, &name),
        LaneOwner::Database(_) => texts::lane_database(language, &name),
        LaneOwner::Table { database, .. } => {
            texts::lane_table(language, &context.program.party_name(Party::Database(database)), &name)
        }
    }
}

// --- Markers ------------------------------------------------------------------------------------------------------

fn markers(context: &TimelineContext<'_>) -> (Vec<Marker>, Vec<NotReached>) {
    let mut markers = Vec::new();
    let mut not_reached = Vec::new();
    for (id, line) in context.loaded.faults.iter().enumerate() {
        match marker(context, id, &line.fault, line.line) {
            Some(marker) => markers.push(marker),
            None => not_reached.push(NotReached {
                id,
                text: describe::missing_fault(
                    &line.fault,
                    &context.program.missing_site(&line.fault),
                    context.program,
                    context.language,
                ),
                line: line.line,
                selected: context.session.selected == Some(id),
            }),
        }
    }
    (markers, not_reached)
}

/// A marker on the timeline; none if the run does not get to it.
fn marker(context: &TimelineContext<'_>, id: MarkerId, fault: &Fault, line: u32) -> Option<Marker> {
    let lane = lane_of(context, fault)?;
    let (points, now) = context.state.snap_points(id)?;
    let dragging = context.state.drag.as_ref().is_some_and(|drag| drag.marker == id);
    let position = match now.and_then(|now| points.get(now)) {
        Some(point) if dragging || struck(context, id).is_some() => point.position,
        _ => fallback(context, fault, struck(context, id)?),
    };
    let kind = fault.kind();
    let neighbour = |by: isize| {
        let point = points.get(now?.checked_add_signed(by)?)?;
        Some(describe::short_place(&point.location, context.language))
    };
    Some(Marker {
        id,
        lane,
        position,
        kind,
        symbol: kind.symbol(),
        label: describe::marker(fault, context.program, context.language),
        value_text: context.describe_fault(fault),
        max: points.len().saturating_sub(1),
        now: now.unwrap_or(0),
        selected: context.session.selected == Some(id),
        dragging,
        short: describe::short_place(&fault.location(), context.language),
        earlier: neighbour(-1),
        later: neighbour(1),
        line,
    })
}

fn struck(context: &TimelineContext<'_>, id: MarkerId) -> Option<u32> {
    context.run.trace.struck.get(id).copied().flatten()
}

/// Position of a fault that is on no snap point.
fn fallback(context: &TimelineContext<'_>, fault: &Fault, struck: u32) -> HalfColumns {
    match fault.location() {
        FaultLocation::Step(_) | FaultLocation::Point(Point { side: Side::During, .. }) => {
            context.run.columns.middle(struck)
        }
        _ => context.run.columns.before(struck),
    }
}

/// The lane of a fault: its instance's, or that of the party it names.
fn lane_of(context: &TimelineContext<'_>, fault: &Fault) -> Option<usize> {
    if let Some(process) = fault.process() {
        let instance = context.program.instance(&process.service, process.instance)?;
        return context.lane(LaneOwner::Instance(instance));
    }
    let known = fault
        .parties()
        .into_iter()
        .filter_map(|name| context.program.party(name));
    known
        .flat_map(|party| lanes::of_party(context.program, &context.lanes, party))
        .next()
}

/// An arrow straight down or up at one position.
fn arrow((from_lane, to_lane): (usize, usize), at: HalfColumns, kind: ArrowKind, row: u32) -> Arrow {
    Arrow {
        from_lane,
        to_lane,
        at,
        kind,
        row,
    }
}
