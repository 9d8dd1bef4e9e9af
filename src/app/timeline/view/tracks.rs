//! The tracks of a table, a queue or an outside party: which entries get one, and where a promise breaks.

use super::entry_state::EntryState;
use super::messages::Phases;
use super::rows::Histories;
use super::{Bar, BarKind, TimelineContext, Track, result_name};
use crate::app::core::scenario::JudgedRun;
use crate::app::run_view::items::ItemTag;
use crate::base::fact::{Change, EventId};
use crate::base::sorting::{Inserting, SharedSort};
use crate::export::columns::HalfColumns;
use crate::judge::journey::Entry;
use crate::judge::story::{Breach, BreachKind};
use crate::model::program::Relation;
use std::collections::BTreeSet;

/// Entries of one lane that get a track; the others are counted.
const TRACKS_MAX: usize = 60;

/// Returns the tracks of a relation, the most important first, and the number of entries without one.
pub(super) fn of(context: &TimelineContext<'_>, relation: Relation) -> (Vec<Track>, usize) {
    match relation {
        Relation::Queue(queue) => {
            let phases = Phases::of(context, queue);
            ranked(context, relation, phases.identities().collect(), &|entry| {
                phases.states(context, queue, entry.identity)
            })
        }
        _ => {
            let histories = Histories::of(context, relation);
            ranked(context, relation, histories.identities().collect(), &|entry| {
                histories.states(context, entry)
            })
        }
    }
}

fn ranked(
    context: &TimelineContext<'_>,
    relation: Relation,
    mut identities: Vec<u64>,
    states: &dyn Fn(Entry) -> Vec<EntryState>,
) -> (Vec<Track>, usize) {
    let journeys = context.journeys;
    let breaches: Vec<&Breach> = context
        .breaches
        .iter()
        .filter(|breach| breach.relation == relation)
        .collect();
    let hops = journeys.hops().iter().filter(|hop| hop.entry.relation == relation);
    let touched: BTreeSet<u64> = hops.map(|hop| hop.entry.identity).inserted();
    let rank = |identity: u64| {
        let entry = Entry { relation, identity };
        let is_decisive = journeys
            .of_entry(entry)
            .iter()
            .any(|item| context.decisive_items.contains(item));
        let breach = breaches.iter().position(|breach| breach.entry == Some(entry));
        (
            breach != Some(0),
            !is_decisive,
            breach.is_none(),
            !touched.contains(&identity),
        )
    };
    if context.followed.is_some() {
        let hops = journeys.hops().iter().filter(|hop| hop.entry.relation == relation);
        let followed = hops.filter(|hop| {
            context.run.columns.shows(hop.event) && context.follows(journeys.of_entry_at(hop.entry, Some(hop.event)))
        });
        let followed: BTreeSet<u64> = followed.map(|hop| hop.entry.identity).inserted();
        identities.retain(|identity| followed.contains(identity));
    }
    identities.sort_shared_by_key(|identity| rank(*identity));
    let more = identities.split_off(identities.len().min(TRACKS_MAX)).len();
    let track = |identity: u64| {
        let entry = Entry { relation, identity };
        let own: Vec<&Breach> = breaches
            .iter()
            .copied()
            .filter(|breach| breach.entry == Some(entry))
            .collect();
        let bars = bars(context, states(entry), &own);
        let (is_not_first_breach, is_not_decisive, ..) = rank(identity);
        let name = journeys.spelled_entry(entry, context.language);
        (!bars.is_empty()).then(|| Track {
            entry: Some(identity),
            name_in_result: result_name::of(context, entry, &name).unwrap_or_default(),
            name,
            item: ItemTag::of(journeys.of_entry(entry)),
            is_decisive: !is_not_first_breach || !is_not_decisive,
            bars,
        })
    };
    let mut tracks: Vec<Track> = identities.into_iter().filter_map(track).collect();
    for (index, breach) in breaches.iter().enumerate() {
        let is_own = |track: &&Track| breach.entry.is_some_and(|entry| track.entry == Some(entry.identity));
        let is_marked = tracks
            .iter()
            .find(is_own)
            .is_some_and(|track| track.bars.iter().any(|bar| bar.kind.is_breach()));
        // While playing, what only the end of the run shows has its room and is not drawn.
        if !is_marked && (!context.session.playing || breach.entry.is_none()) {
            let place = if index == 0 { 0 } else { tracks.len() };
            // Beside the entry's last state, so that it gets a row of its own.
            let from = tracks
                .iter()
                .find(is_own)
                .and_then(|track| Some(track.bars.last()?.from));
            tracks.insert(place, unplaced(context, breach, from, index == 0));
        }
    }
    (tracks, more)
}

fn bars(context: &TimelineContext<'_>, mut states: Vec<EntryState>, breaches: &[&Breach]) -> Vec<Bar> {
    let committed = states
        .iter()
        .filter(|state| state.bar.as_ref().is_some_and(|bar| bar.0 != BarKind::Uncommitted))
        .count();
    for breach in breaches {
        let is_changed = committed > 1 && matches!(breach.relation, Relation::Table { .. });
        let wrong = match breach.event {
            Some(_) => states
                .iter_mut()
                .rfind(|state| state.event == breach.event || state.made_by == breach.event),
            None => states.last_mut().filter(|_| !context.session.playing),
        };
        if let Some((kind, words)) = wrong
            .and_then(|state| state.bar.as_mut())
            .filter(|bar| !bar.0.is_breach())
        {
            *kind = BarKind::Wrong;
            // The value of a row that changes is part of the breach.
            *words = match is_changed && !words.is_empty() {
                true => format!("{words}: {}", breach.words),
                false => breach.words.clone(),
            };
        }
    }
    states.dedup_by(|later, earlier| later.bar == earlier.bar);
    let ends: Vec<Option<HalfColumns>> = states
        .iter()
        .skip(1)
        .map(|next| Some(next.position))
        .chain([None])
        .collect();
    let bar = |(state, to): (EntryState, Option<HalfColumns>)| {
        let (kind, words) = state.bar?;
        Some(Bar {
            kind,
            state: words,
            event: state.event,
            from: state.position,
            // A message that leaves its queue at once is drawn as wide as its step.
            to: to.map(|to| to.max(state.position + 1)),
        })
    };
    states.into_iter().zip(ends).filter_map(bar).collect()
}

/// A track for a breach that no drawn entry shows. A missing effect begins where the journey of its item ends.
fn unplaced(context: &TimelineContext<'_>, breach: &Breach, from: Option<HalfColumns>, is_decisive: bool) -> Track {
    let columns = &context.run.columns;
    let has_item = |event: &EventId| {
        context
            .journeys
            .of_event(*event)
            .iter()
            .any(|item| breach.items.contains(item))
    };
    let last = (0..context.drawn().len() as EventId).rfind(has_item); // a trace numbers its events with 32 bits
    let is_missing = breach.kind == BreachKind::Missing;
    Track {
        entry: None,
        name: context.journeys.spelled(&breach.label, &breach.items, context.language),
        name_in_result: String::new(),
        item: ItemTag::of(&breach.items),
        is_decisive,
        bars: vec![Bar {
            kind: if is_missing { BarKind::Missing } else { BarKind::Wrong },
            state: breach.words.clone(),
            event: breach.event,
            from: if is_missing {
                columns.after(last)
            } else {
                from.unwrap_or(columns.end())
            },
            to: None,
        }],
    }
}

/// Entries that a relation has at the end of a run.
pub(super) fn left(run: &JudgedRun, relation: Relation) -> usize {
    let count = |change| {
        run.trace
            .last
            .facts(relation)
            .iter()
            .filter(|fact| fact.change == change)
            .count()
    };
    match relation {
        Relation::Queue(queue) => run.trace.last.queue(queue).present().count(),
        _ => count(Change::Insert).saturating_sub(count(Change::Delete)),
    }
}
