//! Columns of the timeline: each effect has a column of its own, idle spans shrink to one column.
//!
//! The columns of the run without faults come first, and no fault moves them: what a fault prevents leaves its column empty. What only
//! happens because of the fault follows at the right.

use crate::base::fact::EventId;
use crate::base::value::Millis;
use crate::engine::simulation::trace::{Event, EventKind};
use crate::judge::describe::event_table::{EventPlace, event_row};

/// A position on the timeline in half columns from its left end: column `c` begins at `2 * c`, its middle is
/// `2 * c + 1`.
pub type HalfColumns = i32;

/// Shortest span without events that becomes a break.
pub const BREAK_MIN: Millis = 100;

/// A request or reply that is in flight for longer gets a tail. Usually it takes 1 ms.
const USUAL_WAY: Millis = 2;

/// Columns that are drawn at most; later events are only counted.
pub const COLUMNS_MAX: u32 = 600;

#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct TimelineColumns {
    list: Vec<TimelineColumn>,
    /// Columns of the undisturbed run, and how many of them this run has passed.
    stable: usize,
    passed: usize,
    /// For each event the number of columns before it: the index of its own column, if it has one.
    before: Vec<u32>,
    /// The first event beyond the last column.
    first_cut: Option<usize>,
    /// Number of events beyond the last column.
    pub cut: usize,
    /// For each event whether it is in the excerpt; empty if the whole run is shown.
    shown: Vec<bool>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimelineColumn {
    pub at: Millis,
    pub event: Option<EventId>,
    /// The event of the undisturbed run that a fault prevented here.
    pub prevented: Option<EventId>,
    /// Length of an idle span. It can have one event, such as a restart.
    pub idle: Millis,
    /// Idle polls during a break.
    pub polls: u32,
}

impl TimelineColumn {
    fn idle(at: Millis, idle: Millis, polls: u32) -> TimelineColumn {
        TimelineColumn {
            at,
            event: None,
            prevented: None,
            idle,
            polls,
        }
    }

    fn event(id: usize, at: Millis) -> TimelineColumn {
        TimelineColumn {
            at,
            // A trace numbers its events with 32 bits.
            event: Some(id as EventId),
            prevented: None,
            idle: 0,
            polls: 0,
        }
    }

    /// An idle span.
    pub fn is_break(&self) -> bool {
        self.event.is_none() && self.prevented.is_none()
    }
}

impl TimelineColumns {
    /// The columns of a run by itself. Linear in the number of its events.
    fn of(events: &[Event], shown: Vec<bool>) -> TimelineColumns {
        let mut columns = TimelineColumns {
            shown,
            ..TimelineColumns::default()
        };
        let mut last = 0;
        let mut polls = 0;
        for (id, event) in events.iter().enumerate() {
            if let EventKind::Idle { polls: more, .. } = event.kind {
                polls += more;
                columns.before.push(columns.len());
                continue;
            }
            if !columns.shows(id as EventId) {
                columns.before.push(columns.len());
                continue;
            }
            if columns.len() >= COLUMNS_MAX {
                columns.before.push(columns.len());
                if has_column(&event.kind) {
                    columns.cut += 1;
                    columns.first_cut.get_or_insert(id);
                }
                continue;
            }
            let idle = event.at - last;
            if idle >= BREAK_MIN {
                columns.list.push(TimelineColumn::idle(last, idle, polls));
                polls = 0;
            }
            last = event.at;
            columns.before.push(columns.len());
            if has_column(&event.kind) {
                columns.list.push(TimelineColumn::event(id, last));
            }
        }
        columns
    }

    /// False for an event outside the excerpt. It has no column.
    pub fn shows(&self, event: EventId) -> bool {
        self.shown.get(event as usize).copied().unwrap_or(true)
    }

    /// True for a column that this run has: not one of the undisturbed run that it never got to.
    pub fn has(&self, index: usize) -> bool {
        let is_passed = index < self.passed || index >= self.stable;
        is_passed && self.list[index].prevented.is_none()
    }

    /// Number of the columns that follow those of the undisturbed run.
    pub fn added(&self) -> usize {
        self.list.len() - self.stable
    }

    pub fn drawn(&self) -> usize {
        self.first_cut.unwrap_or(self.before.len())
    }

    pub(crate) fn len(&self) -> u32 {
        // At most two more than COLUMNS_MAX.
        self.list.len() as u32
    }

    pub fn iter(&self) -> impl Iterator<Item = &TimelineColumn> {
        self.list.iter()
    }

    pub fn column(&self, event: EventId) -> Option<u32> {
        let column = *self.before.get(event as usize)?;
        (self.list.get(column as usize)?.event == Some(event)).then_some(column)
    }

    pub fn before(&self, event: EventId) -> HalfColumns {
        let columns = self.before.get(event as usize).copied().unwrap_or(self.len());
        halves(columns)
    }

    /// The edge right of an event; the left end for none.
    pub fn after(&self, event: Option<EventId>) -> HalfColumns {
        match event {
            None => 0,
            Some(event) => match self.column(event) {
                Some(column) => halves(column) + 2,
                None => self.before(event),
            },
        }
    }

    /// The edge of a crash point: right of the last event before it and, long after that event, right of the break between. A fault
    /// there has the same edge in its own run.
    pub fn crash_point(&self, after: Option<EventId>, at: Millis) -> HalfColumns {
        let edge = self.after(after);
        // Edges lie between columns and are not negative.
        let next = ((edge / 2) as usize..self.list.len()).find(|index| self.has(*index));
        match next.map(|index| (index, &self.list[index])) {
            Some((index, next)) if next.is_break() && at - next.at >= BREAK_MIN => halves(index as u32) + 2,
            _ => edge,
        }
    }

    /// The middle of an event's column, or its edge if it has none.
    pub fn middle(&self, event: EventId) -> HalfColumns {
        match self.column(event) {
            Some(column) => halves(column) + 1,
            None => self.before(event),
        }
    }

    pub fn end(&self) -> HalfColumns {
        halves(self.len())
    }

    /// The edge before everything that happens later than `at`; the middle of a break that `at` falls into.
    pub fn at_time(&self, at: Millis) -> HalfColumns {
        let is_before = |index: &usize| self.has(*index) && self.list[*index].at <= at;
        let Some(last) = (0..self.list.len()).rev().find(is_before) else {
            return 0;
        };
        // As many as there are columns at most.
        let edge = halves(last as u32) + 2;
        let column = &self.list[last];
        match column.is_break() && at < column.at + column.idle {
            true => edge - 1,
            false => edge,
        }
    }

    /// Position of the request of an event: the left edge of its column, or further left if it took long.
    pub fn sent(&self, id: EventId, event: &Event) -> HalfColumns {
        let own = self.before(id);
        if event.at - event.sent_at <= USUAL_WAY {
            return own;
        }
        let position = self.at_time(event.sent_at);
        let index = position as usize / 2; // positions are not negative
        let Some(span) = self.list.get(index).filter(|_| position % 2 == 1) else {
            return position.min(own);
        };
        if span.at + span.idle - event.sent_at < BREAK_MIN {
            // The request ends the idle span.
            return (position + 1).min(own);
        }
        // A request that is awaited while the run diverges begins where it does without faults.
        let is_awaited = matches!(event.kind, EventKind::Step { orphan: false, .. });
        let left_off = self
            .list
            .get(self.passed)
            .filter(|_| is_awaited && index == self.stable);
        match left_off.is_some_and(TimelineColumn::is_break) && event.sent_at - span.at < BREAK_MIN {
            true => halves(self.passed as u32) + 1,
            false => position.min(own),
        }
    }

    /// A request in flight: the middle of its column, or where it was sent if it took long.
    pub fn on_its_way(&self, id: EventId, event: &Event) -> HalfColumns {
        let sent = self.sent(id, event);
        if sent < self.before(id) { sent } else { self.middle(id) }
    }

    /// Position of its reply: the right edge of its column, or further right if it took long.
    pub fn replied(&self, id: EventId, event: &Event) -> HalfColumns {
        let own = self.after(Some(id));
        match event.replied_at {
            Some(replied) if replied - event.at > USUAL_WAY => self.at_time(replied).max(own),
            _ => own,
        }
    }

    /// The last event left of a position; none at the left end.
    pub fn event_before(&self, position: HalfColumns) -> Option<EventId> {
        // Rounds to the nearest edge; a position left of the beginning is the beginning.
        let columns = usize::try_from(position.saturating_add(1).max(0) / 2)
            .unwrap_or(0)
            .min(self.list.len());
        self.list.get(..columns)?.iter().rev().find_map(|column| column.event)
    }
}

/// Other events are edges of spans.
pub fn has_column(kind: &EventKind) -> bool {
    event_row(kind).place != EventPlace::Nowhere
}

fn halves(columns: u32) -> HalfColumns {
    // Columns are bounded by COLUMNS_MAX and its two neighbours.
    2 * columns as HalfColumns
}

mod folds;

mod placement;
#[cfg(test)]
mod tests;
mod undisturbed;

pub use folds::Fold;
pub use undisturbed::UndisturbedRun;
