//! Groups the steps of each lane into passes, and says which passes matter. The layout gives those their words first.

use super::{BlockForm, Lane, LaneKind, LanePass, Marker, PassRole, StepBlock, TimelineContext, blocks};
use crate::app::run_view::blocks::BlockClass;
use crate::base::fact::EventId;
use crate::base::sorting::SharedSort;
use crate::base::texts;
use crate::engine::simulation::trace::EventKind;
use crate::export::columns::{HalfColumns, TimelineColumn};
use crate::judge::excerpt::step_of;
use crate::judge::journey::HopKind;

#[derive(Clone, Copy, PartialEq)]
enum PassKey {
    Run(usize),
    Undisturbed(usize),
}

/// Returns the passes in the order in which they begin.
pub(super) fn passes(context: &TimelineContext<'_>, lanes: &[Lane], markers: &[Marker]) -> Vec<LanePass> {
    let mut passes = Vec::new();
    for (index, lane) in lanes.iter().enumerate() {
        for blocks in grouped(context, lane) {
            passes.push(LanePass {
                lane: index,
                columns: blocks.iter().map(|block| block.column).collect(),
                role: PassRole::Other,
                key_columns: Vec::new(),
                absence: absence(context, &blocks),
                is_superseded: blocks.iter().all(|block| is_superseded(lane, block)),
            });
        }
    }
    passes.sort_shared_by_key(|pass| pass.columns[0]);

    for (column, role) in roles(context, lanes, markers) {
        if let Some(pass) = passes.iter_mut().find(|pass| pass.columns.contains(&column)) {
            pass.role = pass.role.min(role);
            pass.key_columns.push(column);
            pass.is_superseded = false;
        }
    }
    passes
}

/// A prevented step belongs to the pass that has made the earlier steps of its undisturbed pass.
fn grouped<'l>(context: &TimelineContext<'_>, lane: &'l Lane) -> Vec<Vec<&'l StepBlock>> {
    let mut groups: Vec<Vec<&StepBlock>> = Vec::new();
    let mut known: Vec<(PassKey, usize)> = Vec::new();
    for block in lane.blocks.iter().filter(|block| block.form != BlockForm::Absent) {
        let undisturbed = undisturbed_pass(context, block);
        let key = match block.class {
            _ if lane.kind != LaneKind::Instance => None,
            BlockClass::Prevented => undisturbed,
            _ => pass_in_run(context, block.event),
        };

        let found = known.iter().find(|(other, _)| Some(*other) == key);
        let group = found.map_or(groups.len(), |(_, group)| *group);
        if group == groups.len() {
            groups.push(Vec::new());
            known.extend(key.into_iter().chain(undisturbed).map(|key| (key, group)));
        }
        groups[group].push(block);
    }
    groups
}

fn undisturbed_pass(context: &TimelineContext<'_>, block: &StepBlock) -> Option<PassKey> {
    let pass = context.loaded.undisturbed.passes.get(block.column as usize)?;
    pass.map(PassKey::Undisturbed)
}

fn pass_in_run(context: &TimelineContext<'_>, id: EventId) -> Option<PassKey> {
    let trace = &context.run.trace;
    let event = &trace.events[id as usize];
    let step = match event.kind {
        EventKind::PassFailed { .. } => event.cause?,
        _ => id,
    };
    trace.history().pass_of(step).map(PassKey::Run)
}

fn absence(context: &TimelineContext<'_>, blocks: &[&StepBlock]) -> Option<&'static str> {
    if blocks.iter().any(|block| block.class != BlockClass::Prevented) {
        return None;
    }
    Some(match blocks.first()?.form {
        BlockForm::Postponed | BlockForm::Moved => texts::block_later(context.language),
        _ => texts::pass_never_ran(context.language),
    })
}

fn is_superseded(lane: &Lane, block: &StepBlock) -> bool {
    let mut dots = lane.strip.iter().flat_map(|strip| strip.cells.iter());
    matches!(block.form, BlockForm::Postponed | BlockForm::Moved)
        && !dots.any(|dot| (block.from..=block.to).contains(&dot.place))
}

fn roles(context: &TimelineContext<'_>, lanes: &[Lane], markers: &[Marker]) -> Vec<(u32, PassRole)> {
    let mut roles = Vec::from_iter(context.state.opened_column.map(|column| (column, PassRole::Opened)));
    for marker in markers {
        let role = match context.state.previews.marker == Some(marker.id) {
            true => PassRole::Selected,
            false => PassRole::Struck,
        };
        roles.extend(struck_column(context, &lanes[marker.lane], marker).map(|column| (column, role)));
    }

    roles.extend(breaking_column(context).map(|column| (column, PassRole::Breaking)));
    let repeated = first_repeat(context).and_then(|event| column_of(context, event));
    roles.extend(repeated.map(|column| (column, PassRole::Repeating)));
    let named = named_events(context)
        .into_iter()
        .filter_map(|event| column_of(context, event));
    roles.extend(named.map(|column| (column, PassRole::Named)));

    // A lease that ends explains the next pass. An excerpt has no height for the lanes of its queues.
    let queues = lanes
        .iter()
        .filter(|lane| lane.kind == LaneKind::Queue && context.followed.is_none());
    roles.extend(
        queues
            .flat_map(|lane| &lane.blocks)
            .map(|block| (block.column, PassRole::Named)),
    );

    // The step at which the run opens gives its pass no role, but is the last of it to lose its words.
    let opening = context
        .session
        .opening_event()
        .and_then(|event| column_of(context, event));
    roles.extend(
        opening
            .filter(|_| !context.session.cover.hides_run())
            .map(|column| (column, PassRole::Other)),
    );
    roles
}

/// The column of the step that a fault is named after. If the fault prevents it, a later step has the same name.
fn struck_column(context: &TimelineContext<'_>, lane: &Lane, marker: &Marker) -> Option<u32> {
    let step = context.program.step_id(context.faults[marker.id].location().step()?)?;
    let has_step = |column: &TimelineColumn| {
        let happened = column.event.map(|id| &context.run.trace.events[id as usize]);
        let prevented = column
            .prevented
            .map(|id| &context.loaded.undisturbed.events[id as usize]);
        happened.or(prevented).and_then(step_of) == Some(step)
    };

    let columns = context
        .run
        .columns
        .iter()
        .zip(0..)
        .filter(|(column, _)| has_step(column));
    let drawn = columns.map(|(_, index)| index).filter(|index| {
        let mut blocks = lane.blocks.iter();
        blocks.any(|block| block.column == *index && block.form != BlockForm::Absent)
    });
    drawn.min_by_key(|index| (2 * *index as HalfColumns + 1).abs_diff(marker.position))
}

pub(super) fn breaking_column(context: &TimelineContext<'_>) -> Option<u32> {
    column_of(context, context.breach?)
}

/// The first step that writes again what it has written for a decisive item. A duplicate begins there, also one that does no harm.
fn first_repeat(context: &TimelineContext<'_>) -> Option<EventId> {
    // A sound design may well write twice for one item, as a saga does.
    if context.faults.is_empty() && context.breaches.is_empty() {
        return None;
    }

    let mut written = Vec::new();
    for hop in context.journeys.hops() {
        let items = context.journeys.of_entry_at(hop.entry, Some(hop.event));
        if hop.kind != HopKind::Write || !items.iter().any(|item| context.decisive_items.contains(item)) {
            continue;
        }
        let Some(step) = step_of(context.drawn().get(hop.event as usize)?) else {
            continue;
        };

        // Steps are numbered within their service.
        let service = context.program.service_of(step.instance).map(|service| &service.name);
        let write = (service, step.step, hop.entry.relation, items);
        match written.iter().find(|(earlier, _)| *earlier == write) {
            Some((_, event)) if *event != hop.event => return Some(hop.event),
            Some(_) => {}
            None => written.push((write, hop.event)),
        }
    }
    None
}

fn named_events(context: &TimelineContext<'_>) -> Vec<EventId> {
    // A reader who predicts the ending needs all that has happened.
    if let Some(shown) = context.session.cover.shown_events() {
        return (0..shown).collect();
    }
    match context.run.why(&context.loaded.scenario) {
        Some(why) if !why.named.is_empty() => [&context.decisive[..context.main], &why.named].concat(),
        _ => context.decisive.clone(),
    }
}

/// A delivery has no column, so the first step of its receiver stands for it.
fn column_of(context: &TimelineContext<'_>, event: EventId) -> Option<u32> {
    let step = match context.drawn().get(event as usize)?.kind {
        EventKind::Delivery { .. } => blocks::first_step(context, event)?,
        _ => event,
    };
    context.run.columns.column(step)
}
