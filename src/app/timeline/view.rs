//! The timeline as shown: columns, lanes, markers, play head.

use super::state::TimelineState;
use crate::app::core::lanes::{self, LaneOwner};
use crate::app::core::play_head::PlayHead;
use crate::app::core::scenario::JudgedRun;
use crate::app::run_view::ViewContext;
use crate::app::run_view::blocks::StepKinds;
use crate::base::fact::EventId;
use crate::base::texts::{self, rough_duration};
use crate::export::columns::TimelineColumn;
use crate::judge::journey::{ItemId, Journeys};
use crate::judge::story::Breach;
use crate::model::program::{FaultKind, Party};
use std::mem::discriminant;
use std::ops::Deref;
use std::rc::Rc;

mod arrows;
mod blocks;
mod cause;
mod cover;
mod entry_state;
mod fault_filter;
mod item_chips;
mod markers;
mod menu;
mod messages;
mod passes;
mod result_name;
mod rows;
mod shapes;
mod spans;
mod store_order;
mod strip;
mod tracks;
mod transactions;

pub use fault_filter::{FaultFilterOption, FaultFilterView};
pub use item_chips::{ItemChip, ItemChips};
pub use menu::{MarkerMenu, MenuEntry, menu};
pub use shapes::{
    ArrowKind, Bar, BarKind, BlockForm, ColumnShape, Head, Lane, LaneArrow, LaneKind, LaneNote, LanePass, LaneSpan,
    Marker, NotReached, PassRole, SpanKind, StepBlock, Timeline, TimelineMoment, Track, TransactionBand,
    TransactionStep, Weight,
};
pub use strip::{PreviewCell, StripView};

/// Events of an explanation that fold last, beside its cause and its breach.
const DECISIVE_MAX: usize = 10;

/// The run, and the timeline's own state.
struct TimelineContext<'a> {
    view: &'a ViewContext<'a>,
    state: &'a TimelineState,
    /// The timeline one step of a drag before.
    before: Option<&'a Timeline>,
    head: Head,
    steps: StepKinds,
    journeys: &'a Journeys,
    breaches: Vec<Breach>,
    /// The event that breaks a promise.
    breach: Option<EventId>,
    /// These are drawn in red.
    breaking_steps: Vec<EventId>,
    /// Cause, breach, and the other events of the explanation.
    decisive: Vec<EventId>,
    /// Number of those that are cause or breach.
    main: usize,
    decisive_items: Vec<ItemId>,
}

impl<'a> Deref for TimelineContext<'a> {
    type Target = ViewContext<'a>;

    fn deref(&self) -> &ViewContext<'a> {
        self.view
    }
}

impl<'a> TimelineContext<'a> {
    fn new(state: &'a TimelineState, view: &'a ViewContext<'a>, before: Option<&'a Timeline>) -> TimelineContext<'a> {
        if let Some(shown) = view.session.cover.shown_events() {
            return TimelineContext::covered(state, view, shown);
        }
        let (journeys, breaches) = (view.journeys(), view.breaches());
        let story = view.run.decisive(&view.loaded.scenario);
        let is_shown = |event: &EventId| view.run.columns.shows(*event);
        // The breach of a chosen item need not be the worst one.
        let breach = story
            .breach
            .filter(is_shown)
            .or_else(|| view.followed.as_ref().and(breaches.first()?.event));
        let main = || story.cause.into_iter().chain(breach).filter(is_shown);
        let mut decisive_items: Vec<ItemId> = breaches.first().map(|breach| breach.items.clone()).unwrap_or_default();
        decisive_items.extend(main().flat_map(|event| journeys.of_event(event).iter().take(1)));
        if decisive_items.is_empty() {
            decisive_items.extend(messages::longest_wait(view));
        }
        TimelineContext {
            view,
            state,
            before,
            head: head(view),
            steps: StepKinds::of(view.program),
            journeys,
            breaking_steps: view.breaking_steps(&breaches),
            breaches,
            breach,
            decisive: main()
                .chain(story.events.iter().copied().filter(is_shown).take(DECISIVE_MAX))
                .collect(),
            main: main().count(),
            decisive_items,
        }
    }

    /// A covered run has no breach, and its last shown event stands for the decisive one.
    fn covered(state: &'a TimelineState, view: &'a ViewContext<'a>, shown: EventId) -> TimelineContext<'a> {
        TimelineContext {
            view,
            state,
            before: None,
            head: head(view),
            steps: StepKinds::of(view.program),
            journeys: view.journeys(),
            breaches: Vec::new(),
            breach: None,
            breaking_steps: Vec::new(),
            decisive: shown.checked_sub(1).into_iter().collect(),
            main: usize::from(shown > 0),
            decisive_items: Vec::new(),
        }
    }
}

pub fn view(state: &TimelineState, view: &ViewContext<'_>, before: Option<&Timeline>) -> Timeline {
    let context = &TimelineContext::new(state, view, before);
    let (run, language) = (context.run, context.language);
    let (markers, not_reached) = markers::markers(context);
    let arrows = arrows::arrows(context);
    // A drag keeps the room that it found.
    let possible = if state.drag.is_some() {
        Vec::new()
    } else {
        possible_runs(context)
    };
    let added = possible.iter().map(|run| run.columns.added()).max().unwrap_or(0);
    let main = &context.decisive[..context.main];
    let items = before.map_or_else(|| ItemChips::of(view).map(Rc::new), |before| before.items.clone());
    let followed = items.as_ref().map_or_else(String::new, |items| items.followed());
    let lanes = lanes(context, &arrows, &possible);
    let mut timeline = Timeline {
        text: context.loaded.text.clone(),
        items,
        is_excerpt: view.followed.is_some(),
        document: context.session.document,
        language,
        columns: columns(context, &markers),
        reserve: added.saturating_sub(run.columns.added()),
        rounds: run.columns.folds(&run.trace, &context.loaded.undisturbed, main),
        passes: passes::passes(context, &lanes, &markers),
        breaking: passes::breaking_column(context),
        lanes,
        arrows,
        hint: markers
            .first()
            .filter(|marker| !state.first_drag_done && marker.kind == FaultKind::Crash && markers.len() == 1)
            .map(|marker| marker.id),
        markers,
        not_reached,
        spare: markers::spare(context),
        head: context.head.clone(),
        dragging: state.drag.is_some(),
        zoom: state.zoom,
        is_unfolded: state.is_unfolded,
        fault_filter: fault_filter::view(context, &followed),
        cut: (run.columns.cut > 0).then(|| texts::more_events(language, &run.columns.cut)),
        curtain: None,
    };
    if let Some(shown) = context.session.cover.shown_events() {
        cover::cut_off(&mut timeline, shown, run.columns.after(shown.checked_sub(1)));
    }
    timeline
}

fn head(context: &ViewContext<'_>) -> Head {
    let happened = match context.head {
        PlayHead::After(happened) => Some(happened),
        PlayHead::End | PlayHead::At(_) => None,
    };
    let at = context.event_at_head().map_or(0, |(_, event)| event.at);
    Head {
        position: context.session.head_position(),
        happened,
        label: happened.map_or(texts::head_end(context.language).to_owned(), |_| time(context, at)),
        hides_future: context.session.hides_future(),
        is_moved: context.session.playing || happened.is_some() && !context.session.is_at_opening(),
    }
}

/// A time without the milliseconds that requests take.
fn time(context: &ViewContext<'_>, at: i64) -> String {
    match at {
        ..100 => "0 s".to_owned(),
        _ => rough_duration(at / 100 * 100, context.language),
    }
}

/// The runs that a drag or a click could show next.
fn possible_runs<'a>(context: &TimelineContext<'a>) -> Vec<&'a JudgedRun> {
    let previews = &context.state.previews;
    let without = previews.snap_points.iter().map(|own| &*own.run);
    let previewed = previews.strips.iter().flat_map(|strip| &strip.previews).flatten();
    without
        .chain(previewed.filter_map(|preview| preview.run.as_deref()))
        .collect()
}

fn columns(context: &TimelineContext<'_>, markers: &[Marker]) -> Vec<ColumnShape> {
    let own = &context.run.columns;
    let all: Vec<&TimelineColumn> = own.iter().collect();
    let column = |(index, column): (usize, &&TimelineColumn)| {
        let is_after_break = index.checked_sub(1).is_none_or(|before| all[before].idle > 0);
        // Times of the run without faults would make the axis run backwards.
        let has = |text: String| if own.has(index) { text } else { String::new() };
        let later = || texts::time_later(context.language, &rough_duration(column.idle, context.language));
        ColumnShape {
            time: if is_after_break && column.idle == 0 {
                has(time(context, column.at))
            } else {
                String::new()
            },
            idle: (column.idle > 0).then(|| has(later())),
            is_stable: index + own.added() < all.len(),
            weight: Weight::Usual,
        }
    };
    let mut columns: Vec<ColumnShape> = all.iter().enumerate().map(column).collect();
    let weight = |index| {
        if index < context.main {
            Weight::Decisive
        } else {
            Weight::Explaining
        }
    };
    let events = context
        .decisive
        .iter()
        .enumerate()
        .map(|(index, event)| (own.after(Some(*event)), weight(index)));
    // The step before a fault, and the one that it prevents.
    let faults = markers.iter().flat_map(|marker| [marker.position, marker.position + 2]);
    // A fold would open by itself for the play head.
    let opening = context
        .session
        .opening_event()
        .filter(|_| !context.session.cover.hides_run());
    let kept = faults.chain(opening.map(|event| own.after(Some(event))));
    for (position, weight) in events.chain(kept.map(|position| (position, Weight::Decisive))) {
        if let Some(column) = columns.get_mut(usize::try_from((position - 1) / 2).unwrap_or(0)) {
            column.weight = column.weight.max(weight);
        }
    }
    columns
}

fn lanes(context: &TimelineContext<'_>, arrows: &[LaneArrow], possible: &[&JudgedRun]) -> Vec<Lane> {
    let instances = lanes::instances(context.loaded);
    let (mut blocks, mut spans) = (blocks::blocks(context), spans::spans(context));
    let named = store_order::stores(context);
    let lane = |(index, of): (usize, &LaneOwner)| {
        // There is one list of each for each lane.
        let (mut blocks, spans) = (std::mem::take(&mut blocks[index]), std::mem::take(&mut spans[index]));
        let name = lanes::name(context.program, *of);
        let (tracks, more) = match (of, of.relation()) {
            (LaneOwner::Instance(instance), _) => {
                (Vec::new(), lanes::hidden_after(context.program, &instances, *instance))
            }
            (_, relation) => relation.map_or((Vec::new(), 0), |relation| tracks::of(context, relation)),
        };
        let left = |run: &&JudgedRun| of.relation().map(|relation| tracks::left(run, relation));
        Lane {
            label: label(context, &name, *of),
            title: title(context, &name, *of),
            part: of.part(context.program).key(context.program),
            kind: match of {
                LaneOwner::Instance(_) => LaneKind::Instance,
                LaneOwner::Queue(_) => LaneKind::Queue,
                LaneOwner::Outside(_) => LaneKind::Outside,
                LaneOwner::Database(_) => LaneKind::Database,
                LaneOwner::Table { .. } => LaneKind::Table,
            },
            rank_in_cause: named.iter().position(|store| Some(*store) == of.relation()),
            transactions: transactions::bands(&mut blocks),
            moments: moments(context, index, &spans),
            blocks,
            spans,
            tracks,
            notes: arrows::notes(context, arrows, index),
            reserve: possible.iter().filter_map(left).max().unwrap_or(0),
            more,
            strip: match of {
                LaneOwner::Instance(instance) => strip::view(context, *instance, &name),
                _ => None,
            },
            name,
        }
    };
    context.lanes.iter().enumerate().map(lane).collect()
}

/// Cause and breach, if they belong to this lane and have neither a column nor a span.
fn moments(context: &TimelineContext<'_>, lane: usize, spans: &[LaneSpan]) -> Vec<TimelineMoment> {
    let columns = &context.run.columns;
    let mut moments: Vec<TimelineMoment> = Vec::new();
    for &id in context.decisive.iter().take(context.main) {
        let is_drawn = columns.column(id).is_some()
            || spans.iter().any(|span| span.event == Some(id))
            || moments.iter().any(|moment| moment.event == id);
        let event = context.drawn().get(id as usize).filter(|_| !is_drawn);
        if event.is_some_and(|event| spans::touched(context, event).first().copied().unwrap_or(0) == lane) {
            moments.push(TimelineMoment {
                event: id,
                position: columns.before(id),
                title: context.story().sentence(id).to_string(),
            });
        }
    }
    moments
}

fn label(context: &TimelineContext<'_>, name: &str, lane: LaneOwner) -> String {
    let is_twin = |other: &LaneOwner| {
        *other != lane && discriminant(other) == discriminant(&lane) && lanes::name(context.program, *other) == name
    };
    let shared = lane.relation().filter(|_| context.lanes.iter().any(is_twin));
    shared.map_or(name.to_owned(), |relation| context.program.relation_name(relation))
}

fn title(context: &TimelineContext<'_>, name: &str, lane: LaneOwner) -> String {
    let language = context.language;
    match lane {
        LaneOwner::Instance(_) => texts::lane_service(language, &name),
        LaneOwner::Queue(queue) => {
            let queue = context.program.queues.get(usize::from(queue));
            let broker = queue.and_then(|queue| context.program.brokers.get(usize::from(queue.broker)));
            texts::lane_queue(
                language,
                &broker.map_or_else(String::new, crate::judge::describe::broker_label),
                &name,
            )
        }
        LaneOwner::Outside(_) => texts::lane_outside(language, &name),
        LaneOwner::Database(_) => texts::lane_database(language, &name),
        LaneOwner::Table { database, .. } => {
            texts::lane_table(language, &context.program.party_name(Party::Database(database)), &name)
        }
    }
}
