//! Places the events of a run on the columns of the undisturbed run, and the rest behind them.

use super::{BREAK_MIN, COLUMNS_MAX, TimelineColumn, TimelineColumns, UndisturbedRun, has_column};
use crate::base::fact::EventId;
use crate::base::value::Millis;
use crate::engine::simulation::trace::{Event, EventKind};
use crate::judge::excerpt::{Excerpt, ItemRun, common_start};
use std::mem::discriminant;

/// The columns of a longer undisturbed run do not stay: there would be no room for others.
const STABLE_MAX: u32 = 300;

impl UndisturbedRun {
    /// The columns of a whole run of the same program.
    pub fn columns_of(&self, events: &[Event]) -> TimelineColumns {
        self.placed(events, Vec::new())
    }

    /// The columns of the excerpt of such a run.
    pub(crate) fn columns_of_excerpt(&self, excerpt: &Excerpt, run: ItemRun<'_>) -> TimelineColumns {
        let mut shown = excerpt.shown_in(run);
        // A pass that a crash ends early may never get to its item. The run without faults knows that item.
        for (event, undisturbed) in common_start(&run.trace.events, &self.events) {
            shown[event] = self.columns.shows(undisturbed as EventId);
        }
        self.placed(&run.trace.events, shown)
    }

    fn placed(&self, events: &[Event], shown: Vec<bool>) -> TimelineColumns {
        match self.columns.len() <= STABLE_MAX && self.columns.cut == 0 {
            true => Placement::new(self, events, shown).columns(),
            false => TimelineColumns::of(events, shown),
        }
    }
}

struct Placement<'a> {
    undisturbed: &'a UndisturbedRun,
    events: &'a [Event],
    columns: TimelineColumns,
    /// The edge right of the last event with a column, and its time.
    edge: usize,
    last: Millis,
    /// Events without a column since then.
    waiting: Vec<usize>,
    polls: u32,
    /// The run has diverged; later events get new columns at the end.
    has_diverged: bool,
}

impl<'a> Placement<'a> {
    fn new(undisturbed: &'a UndisturbedRun, events: &'a [Event], shown: Vec<bool>) -> Placement<'a> {
        let prevented = |column: &TimelineColumn| TimelineColumn {
            event: None,
            prevented: column.event,
            ..*column
        };
        let list: Vec<TimelineColumn> = undisturbed.columns.list.iter().map(prevented).collect();
        Placement {
            undisturbed,
            events,
            columns: TimelineColumns {
                stable: list.len(),
                before: vec![0; events.len()],
                list,
                shown,
                ..TimelineColumns::default()
            },
            edge: 0,
            last: 0,
            waiting: Vec::new(),
            polls: 0,
            has_diverged: false,
        }
    }

    fn columns(mut self) -> TimelineColumns {
        for (id, event) in self.events.iter().enumerate() {
            if let EventKind::Idle { polls, .. } = event.kind {
                self.polls += polls;
            }
            if !self.gets_column(id) {
                self.waiting.push(id);
            } else if self.columns.list.len() >= COLUMNS_MAX as usize {
                self.columns.before[id] = self.columns.len();
                self.columns.cut += 1;
                self.columns.first_cut.get_or_insert(id);
            } else {
                self.place(id, event);
            }
        }
        let is_late = |id: &usize| {
            !matches!(self.events[*id].kind, EventKind::Idle { .. })
                && self.is_late(*id)
                && self.columns.shows(*id as EventId)
        };
        if let Some(late) = self.waiting.iter().copied().find(is_late) {
            self.open_break(self.events[late].at);
        }
        let end = self.columns.list.len();
        self.settle(if self.has_diverged { end } else { self.edge });
        if !self.has_diverged {
            self.columns.passed = self.edge;
        }
        self.columns
    }

    fn gets_column(&self, id: usize) -> bool {
        has_column(&self.events[id].kind) && self.columns.shows(id as EventId)
    }

    fn place(&mut self, id: usize, event: &Event) {
        let column = match self.own_column(event).or_else(|| self.idle_column(id, event)) {
            Some(column) => column,
            None => {
                if event.at - self.last >= BREAK_MIN {
                    self.open_break(event.at);
                }
                self.diverge();
                self.columns.list.push(TimelineColumn::event(id, event.at));
                self.columns.list.len() - 1
            }
        };
        self.settle(column);
        let own = &mut self.columns.list[column];
        *own = TimelineColumn {
            idle: own.idle,
            ..TimelineColumn::event(id, event.at)
        };
        self.columns.before[id] = column as u32; // bounded by COLUMNS_MAX
        (self.edge, self.last, self.polls) = (column + 1, event.at, 0);
    }

    /// The column of the same event in the undisturbed run, unless other events or times lie between.
    fn own_column(&self, event: &Event) -> Option<usize> {
        let free = self.columns.list.get(self.edge..self.columns.stable)?;
        let is_own = |column: &TimelineColumn| {
            let there = column.prevented.and_then(|id| self.undisturbed.events.get(id as usize));
            there.is_some_and(|there| is_same(there, event))
        };
        let found = free.iter().position(is_own).filter(|_| !self.has_diverged)?;
        let is_idle = event.at - self.last >= BREAK_MIN;
        let between = &self.columns.list[self.edge.saturating_sub(1)..self.edge + found];
        let has_break = between.iter().any(|column| column.idle > 0);
        (has_break || !is_idle).then_some(self.edge + found)
    }

    /// The idle span in which a restart or a failure happens, if the run goes on as without faults right after it. The later
    /// steps then keep their columns and do not look prevented.
    fn idle_column(&self, id: usize, event: &Event) -> Option<usize> {
        if !matches!(event.kind, EventKind::Restart | EventKind::PassFailed { .. }) {
            return None;
        }
        let is_stop = |id: usize| matches!(self.events[id].kind, EventKind::Crash { .. } | EventKind::Pause { .. });
        let next = (id + 1..self.events.len()).find(|next| self.gets_column(*next) || is_stop(*next))?;
        let ends_span = |span: &TimelineColumn| {
            let until_next = self.events[next].at - (span.at + span.idle);
            span.is_break() && span.at <= event.at && until_next.abs() < BREAK_MIN
        };
        // A crash or pause stands at the step that it prevents, so what comes before it must stay left of that step.
        let column = match is_stop(next) {
            true if !self.has_diverged => {
                (self.edge..self.columns.stable).find(|column| ends_span(&self.columns.list[*column]))?
            }
            true => return None,
            false => self.own_column(&self.events[next])?.checked_sub(1)?,
        };
        let span = &self.columns.list[column];
        let is_within = ends_span(span) && (is_stop(next) || span.at + span.idle == self.events[next].at);
        is_within.then_some(column)
    }

    fn diverge(&mut self) {
        if !self.has_diverged {
            self.has_diverged = true;
            self.columns.passed = self.edge;
        }
    }

    fn open_break(&mut self, until: Millis) {
        self.diverge();
        let idle = TimelineColumn::idle(self.last, until - self.last, self.polls);
        self.columns.list.push(idle);
    }

    /// An event long after the last one with a column.
    fn is_late(&self, id: usize) -> bool {
        self.events[id].at - self.last >= BREAK_MIN
    }

    /// Gives the events without a column their edge: right of the last column, or left of the next one if they are late.
    fn settle(&mut self, next: usize) {
        for id in std::mem::take(&mut self.waiting) {
            let edge = if self.is_late(id) { next } else { self.edge };
            self.columns.before[id] = edge as u32; // bounded by COLUMNS_MAX
        }
    }
}

/// True for the same step or the same message, whatever came of it.
fn is_same(one: &Event, other: &Event) -> bool {
    let (mine, theirs) = (identity(&one.kind), identity(&other.kind));
    // After a prevented step, the same step for the next item has a lower number.
    let is_on_time = matches!(one.kind, EventKind::Step { .. }) && (mine.0, one.at) == (theirs.0, other.at);
    one.instance == other.instance
        && discriminant(&one.kind) == discriminant(&other.kind)
        && (mine == theirs || is_on_time)
}

fn identity(kind: &EventKind) -> (u16, u32) {
    match kind {
        EventKind::Step { step, visit, .. }
        | EventKind::Buffered { step, visit, .. }
        | EventKind::GaveUp { step, visit, .. } => (*step, *visit),
        EventKind::Followed { table, position, .. } => (*table, *position),
        EventKind::Rebalanced { queue, generation, .. } => (*queue, *generation),
        EventKind::RequestRefused { line } | EventKind::PassFailed { line, .. } => (0, *line),
        _ => kind.message().unwrap_or_default(),
    }
}
