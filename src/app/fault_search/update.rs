//! Requests to the search worker, its updates, and faults that go onto the timeline.

use super::state::FaultSearchState;
use super::view::announcement;
use crate::app::core::command::{Command, Effect};
use crate::app::core::search_protocol::{SearchResult, SearchUpdate, WorkerCommand};
use crate::app::core::session::{NoticeKind, Session};
use crate::app::run_view::ViewContext;
use crate::model::program::Fault;
use crate::search::{FAULTS_MAX, FaultFilter, SearchStage};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FaultSearchMessage {
    /// Whether faults of this kind are tried.
    Kind(FaultFilter, bool),
    UpTo(usize),
    /// Every order of simultaneous events, too.
    Orders(bool),
    Begin,
    /// Opens the tab, and begins.
    OpenAndBegin,
    Map,
    Pause,
    Resume,
    Cancel,
    /// From the worker.
    Update {
        round: u32,
        update: SearchUpdate,
    },
    /// The worker could not start or continue; the reason in words of the browser or the program.
    Failed {
        round: u32,
        reason: String,
    },
    /// Puts the found set on the timeline.
    PlaceResult,
    /// Shows the finding of a pair of the map (or of one fault alone).
    SelectPair(usize, usize),
    PlacePair(usize, usize),
}

impl FaultSearchMessage {
    /// True if the message changes the panel of the search, and nothing else on the page.
    pub fn is_local(&self) -> bool {
        matches!(
            self,
            FaultSearchMessage::Update { .. } | FaultSearchMessage::Failed { .. } | FaultSearchMessage::SelectPair(..)
        )
    }
}

pub fn update(state: &mut FaultSearchState, message: FaultSearchMessage, session: &Session) -> Vec<Command> {
    let post = |is_new: bool, command| {
        is_new
            .then_some(Command::Do(Effect::Search(command)))
            .into_iter()
            .collect()
    };
    match message {
        FaultSearchMessage::Kind(kind, chosen) => state.choose(kind, chosen),
        FaultSearchMessage::UpTo(faults) => state.faults_max = faults.clamp(1, FAULTS_MAX),
        FaultSearchMessage::Orders(all) => state.orders = all,
        FaultSearchMessage::Begin => return begin(state, session, false),
        FaultSearchMessage::OpenAndBegin => {
            return [vec![Command::SelectTab(super::TAB)], begin(state, session, false)].concat();
        }
        FaultSearchMessage::Map => return begin(state, session, true),
        FaultSearchMessage::Pause => return post(state.set_stage(SearchStage::Paused), WorkerCommand::Pause),
        FaultSearchMessage::Resume => return post(state.set_stage(SearchStage::Running), WorkerCommand::Resume),
        FaultSearchMessage::Cancel => return post(state.set_stage(SearchStage::Cancelled), WorkerCommand::End),
        FaultSearchMessage::Update { round, update } if state.is_running(round) => {
            let is_end = update.answer.is_some();
            state.apply_update(update);
            if !is_end {
                return post(true, WorkerCommand::Shown);
            }
            let announced = announcement(state, &ViewContext::of(session));
            // The timeline must not stay green beside a failure. One that is broken already keeps its faults.
            let is_shown = session.tab == super::TAB
                && !session.is_dragging()
                && !session.is_outdated()
                && state.last.as_ref().is_some_and(|search| !search.request.whole)
                && ViewContext::of(session).run.findings().is_empty();
            let mut commands = if is_shown {
                place(state, session, found(state))
            } else {
                Vec::new()
            };
            commands.extend([Effect::Search(WorkerCommand::End), Effect::Announce(announced)].map(Command::Do));
            return commands;
        }
        FaultSearchMessage::Failed { round, reason } if state.is_running(round) => {
            state.set_stage(SearchStage::Failed(reason));
        }
        // The update belongs to an earlier search.
        FaultSearchMessage::Update { .. } | FaultSearchMessage::Failed { .. } => {}
        FaultSearchMessage::PlaceResult => return place(state, session, found(state)),
        FaultSearchMessage::SelectPair(one, other) => state.select_pair(one, other),
        FaultSearchMessage::PlacePair(one, other) => {
            state.select_pair(one, other);
            let pair = state.last.as_ref().map(|search| search.pair(one, other));
            return place(state, session, pair);
        }
    }
    Vec::new()
}

fn begin(state: &mut FaultSearchState, session: &Session, map: bool) -> Vec<Command> {
    if session.is_outdated() {
        return vec![Command::Notify(NoticeKind::ErrorsFirst)];
    }
    let command = state.begin(&session.text, map);
    command
        .map(|command| Command::Do(Effect::Search(command)))
        .into_iter()
        .collect()
}

/// The smallest set of faults that breaks a promise.
fn found(state: &FaultSearchState) -> Option<Vec<Fault>> {
    let search = state.last.as_ref()?;
    match &search.answer {
        Some(SearchResult::Broken(set)) => Some(search.faults_of(set)),
        _ => None,
    }
}

/// Puts faults on the timeline: one step that can be undone.
fn place(state: &mut FaultSearchState, session: &Session, faults: Option<Vec<Fault>>) -> Vec<Command> {
    let faults = faults.unwrap_or_default();
    let Some(first) = faults.first().cloned() else {
        return Vec::new();
    };
    if session.is_outdated() {
        return vec![Command::Notify(NoticeKind::ErrorsFirst)];
    }
    vec![
        Command::Edit(state.place(&session.text, faults).into()),
        Command::SelectFault {
            fault: first,
            focus: false,
        },
    ]
}
