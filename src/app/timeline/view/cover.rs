//! Cuts a timeline off where the run is covered. Even the room for later steps and rows would tell the ending.

use super::{BarKind, Lane, LaneKind, Timeline, Track};
use crate::app::run_view::blocks::BlockClass;
use crate::base::fact::EventId;
use crate::base::texts::{self, Language};
use crate::export::columns::HalfColumns;

/// Room for the curtain, in columns.
const CURTAIN_COLUMNS: usize = 4;

/// Keeps the first `shown` events, which end at the position `end`.
pub(super) fn cut_off(timeline: &mut Timeline, shown: EventId, end: HalfColumns) {
    for lane in &mut timeline.lanes {
        lane.blocks.retain(|block| match block.class {
            BlockClass::Prevented => block.to <= end,
            // A long call is drawn from its request on.
            _ => block.event < shown || block.from < end,
        });
    }
    let blocks = timeline.lanes.iter().flat_map(|lane| &lane.blocks);
    // A run has a bounded number of columns.
    let last = blocks
        .map(|block| 2 * block.column as HalfColumns + 2)
        .fold(end, Ord::max);
    let columns = usize::try_from((last + 1) / 2).unwrap_or(0);
    timeline.columns.truncate(columns);
    for pass in &mut timeline.passes {
        let blocks = &timeline.lanes[pass.lane].blocks;
        pass.columns
            .retain(|column| blocks.iter().any(|block| block.column == *column));
        pass.key_columns.retain(|column| pass.columns.contains(column));
        pass.absence = None;
    }
    timeline.passes.retain(|pass| !pass.columns.is_empty());
    timeline.rounds.retain(|fold| fold.to <= columns);
    timeline.arrows.retain(|arrow| arrow.event < shown);
    timeline.markers.retain(|marker| marker.position <= last);
    timeline.not_reached.clear();
    timeline.spare.clear();
    (timeline.hint, timeline.cut) = (None, None);
    (timeline.reserve, timeline.curtain) = (CURTAIN_COLUMNS, Some(end));
    for lane in &mut timeline.lanes {
        cut_lane(lane, shown, last);
        for track in &mut lane.tracks {
            show_commits(track, timeline.head.position, end, timeline.language);
        }
    }
}

/// The cover leaves a committed row little or no room, so "not committed yet" would be the last word about it. Those words go when
/// the play head passes the commit, and a row that is committed at the edge begins in the middle of its commit.
fn show_commits(track: &mut Track, head: HalfColumns, end: HalfColumns, language: Language) {
    let mut bars = track.bars.iter_mut().peekable();
    while let Some(bar) = bars.next() {
        let is_pending = bar.kind == BarKind::Uncommitted && bar.state != texts::row_rolled_back(language);
        if !is_pending || bar.to.is_none_or(|to| to > head) {
            continue;
        }
        bar.state.clear();
        if let Some(committed) = bars.peek_mut().filter(|next| next.from == end && bar.from < end - 1) {
            (bar.to, committed.from) = (Some(end - 1), end - 1);
        }
    }
}

fn cut_lane(lane: &mut Lane, shown: EventId, last: HalfColumns) {
    let is_shown = |event: Option<EventId>| event.is_none_or(|event| event < shown);
    for block in lane.blocks.iter_mut().filter(|block| block.event >= shown) {
        // Both tell how the call will end.
        block.title.clear();
        if std::mem::take(&mut block.has_outcome) {
            (block.class, block.detail) = (BlockClass::Ok, String::new());
        }
    }
    lane.transactions.retain(|band| band.from < last);
    for band in lane.transactions.iter_mut().filter(|band| band.to > last) {
        (band.to, band.is_undone) = (last, false);
    }
    lane.spans.retain(|span| is_shown(span.event));
    lane.notes.retain(|note| note.event < shown);
    lane.moments.retain(|moment| moment.event < shown);
    for track in &mut lane.tracks {
        track.bars.retain(|bar| is_shown(bar.event));
        for bar in &mut track.bars {
            bar.to = bar.to.filter(|to| *to <= last);
        }
    }
    lane.tracks.retain(|track| !track.bars.is_empty());
    (lane.more, lane.reserve) = (0, usize::from(lane.kind != LaneKind::Instance));
}
