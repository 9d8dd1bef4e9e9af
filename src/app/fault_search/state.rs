//! The next request and the last search.
//!
//! A worker makes the search. It belongs to the text it began with: the open one without its crashes and pauses, and without the
//! faults that were put on the timeline from here. Its other faults are in every run.

use super::pairs::PairMap;
use crate::app::core::command::{Command, Effect};
use crate::app::core::kept::DocumentId;
use crate::app::core::scenario::{EVENTS_AT_ONCE, JudgedRun};
use crate::app::core::search_protocol::{SearchRequest, SearchResult, SearchUpdate, WorkerCommand};
use crate::app::core::session::{Session, Tab};
use crate::base::texts;
use crate::export::columns::UndisturbedRun;
use crate::judge::verdict::Finding;
use crate::language::{self, edit};
use crate::model::program::{Fault, FaultKind, Scenario};
use crate::search::{FaultFilter, SearchProgress, SearchStage};
use std::rc::Rc;

pub const TAB: Tab = Tab("search");

#[derive(Clone, Debug)]
pub struct FaultSearchState {
    /// In the sequence of [`FaultFilter::all_named()`].
    pub kinds: Vec<FaultFilter>,
    pub faults_max: usize,
    pub orders: bool,
    pub last: Option<Rc<StartedSearch>>,
    rounds: u32,
    /// Faults that were put on the timeline from here.
    placed: Vec<Fault>,
    /// The text that was last compared with the searched one.
    compared: Rc<str>,
    /// The scenario that `last` belongs to.
    document: DocumentId,
}

#[derive(Clone, Debug)]
pub struct StartedSearch {
    pub round: u32,
    pub request: SearchRequest,
    pub scenario: Rc<Scenario>,
    pub stage: SearchStage,
    /// The text was changed since.
    pub is_outdated: bool,
    pub progress: SearchProgress,
    /// Every fault that was tried, in the sequence of their numbers.
    pub faults: Vec<Fault>,
    pub pairs: PairMap,
    pub answer: Option<SearchResult>,
    /// The worst finding of the found set or of the selected pair.
    pub finding: Option<Finding>,
    pub selected: (usize, usize),
}

impl Default for FaultSearchState {
    fn default() -> FaultSearchState {
        FaultSearchState {
            kinds: [FaultKind::Crash, FaultKind::Pause, FaultKind::LoseReply]
                .map(FaultFilter::of_kind)
                .into(),
            faults_max: 2,
            orders: false,
            last: None,
            rounds: 0,
            placed: Vec::new(),
            compared: "".into(),
            document: DocumentId::default(),
        }
    }
}

impl FaultSearchState {
    pub fn choose(&mut self, kind: FaultFilter, chosen: bool) {
        let kept = |each: &FaultFilter| {
            if *each == kind {
                chosen
            } else {
                self.kinds.contains(each)
            }
        };
        self.kinds = FaultFilter::all_named().into_iter().filter(kept).collect();
    }

    pub fn running(&self) -> Option<&StartedSearch> {
        self.last.as_deref().filter(|search| !search.stage.is_over())
    }

    fn last_mut(&mut self) -> Option<&mut StartedSearch> {
        self.last.as_mut().map(Rc::make_mut)
    }

    /// Begins a search of a text without errors; `map` tries all pairs. None: there is nothing to try.
    pub fn begin(&mut self, text: &Rc<str>, map: bool) -> Option<WorkerCommand> {
        let base: Rc<str> = self.base(text).into();
        let scenario = Rc::new(language::parse(&base).ok()?);
        if self.kinds.is_empty() {
            return None;
        }
        self.rounds += 1;
        let request = SearchRequest {
            text: base,
            kinds: self.kinds.clone(),
            faults_max: if map { 2 } else { self.faults_max },
            orders: self.orders,
            whole: map,
        };
        self.compared = text.clone();
        self.last = Some(Rc::new(StartedSearch {
            round: self.rounds,
            request: request.clone(),
            scenario,
            stage: SearchStage::Starting,
            is_outdated: false,
            progress: SearchProgress::default(),
            faults: Vec::new(),
            pairs: PairMap::default(),
            answer: None,
            finding: None,
            selected: (0, 0),
        }));
        Some(WorkerCommand::Begin {
            round: self.rounds,
            request,
        })
    }

    /// False: no search runs, or it has this stage already.
    pub fn set_stage(&mut self, stage: SearchStage) -> bool {
        let changes = self.running().is_some_and(|search| search.stage != stage);
        if changes && let Some(search) = self.last_mut() {
            search.stage = stage;
        }
        changes
    }

    pub fn is_running(&self, round: u32) -> bool {
        self.running().is_some_and(|search| search.round == round)
    }

    pub fn apply_update(&mut self, update: SearchUpdate) {
        if let Some(search) = self.last_mut() {
            search.apply(update);
        }
    }

    pub fn select_pair(&mut self, one: usize, other: usize) {
        if let Some(search) = self.last_mut()
            && one.max(other) < search.faults.len()
            && search.selected != (one, other)
        {
            search.selected = (one, other);
            search.finding = search.finding_of(&search.pair(one, other));
        }
    }

    /// The text with these faults in place of its crashes and pauses and of those that were placed before.
    pub fn place(&mut self, text: &str, faults: Vec<Fault>) -> String {
        let base = self.base(text);
        self.placed = faults;
        let put = |text: String, fault: &Fault| edit::insert(&text, fault).0;
        self.placed.iter().fold(base, put)
    }

    /// A search belongs to the text it began with: another text ends it. Not during a drag, which may be cancelled.
    /// Another scenario begins without a result.
    pub fn sync(&mut self, session: &Session) -> Vec<Command> {
        if std::mem::replace(&mut self.document, session.document) != session.document {
            let end = self.running().map(|_| Command::Do(Effect::Search(WorkerCommand::End)));
            (self.last, self.placed) = (None, Vec::new());
            return Vec::from_iter(end);
        }
        if session.is_dragging() || self.last.is_none() || Rc::ptr_eq(&session.text, &self.compared) {
            return Vec::new();
        }
        self.compared = session.text.clone();
        let base = self.base(&session.text);
        let Some(search) = self.last_mut() else {
            return Vec::new();
        };
        search.is_outdated = !lines(&base).eq(lines(&search.request.text));
        if !search.is_outdated || !self.set_stage(SearchStage::Edited) {
            return Vec::new();
        }
        let announced = texts::search_edited(session.language).to_owned();
        [Effect::Search(WorkerCommand::End), Effect::Announce(announced)]
            .map(Command::Do)
            .into()
    }

    fn base(&self, text: &str) -> String {
        let moves = |fault: &Fault| fault.kind().is_replaced_in_sweeps() || self.placed.contains(fault);
        let lines = edit::fault_lines(text);
        let out = lines.iter().rev().filter(|line| moves(&line.fault));
        out.fold(text.to_owned(), |text, line| edit::remove(&text, line.line))
    }
}

/// The lines that are compared. Blank lines come and go with fault lines.
fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().map(str::trim_end).filter(|line| !line.is_empty())
}

impl StartedSearch {
    fn apply(&mut self, update: SearchUpdate) {
        if self.stage == SearchStage::Starting {
            self.stage = SearchStage::Running;
        }
        self.progress = update.progress;
        self.faults.extend(update.faults);
        self.pairs.grow(self.faults.len());
        for (set, verdict) in update.sets {
            self.pairs.set(&set, verdict);
        }
        if let Some(result) = update.answer {
            self.stage = SearchStage::Answered;
            if let SearchResult::Broken(set) = &result {
                self.finding = self.finding_of(&self.faults_of(set));
            }
            if self.request.whole {
                self.finding = self.finding_of(&self.pair(self.selected.0, self.selected.1));
            }
            self.answer = Some(result);
        }
    }

    pub fn faults_of(&self, set: &[usize]) -> Vec<Fault> {
        set.iter()
            .filter_map(|index| self.faults.get(*index).cloned())
            .collect()
    }

    /// The faults of a pair, or one fault for a pair with itself.
    pub fn pair(&self, one: usize, other: usize) -> Vec<Fault> {
        let (first, second) = (one.min(other), one.max(other));
        let both = [first, second];
        self.faults_of(if first == second { &both[..1] } else { &both })
    }

    /// The worst finding of a run with these faults. None: healthy, or too long to be made at once.
    fn finding_of(&self, faults: &[Fault]) -> Option<Finding> {
        let mut all = self.scenario.bare_faults();
        all.extend_from_slice(faults);
        let run = JudgedRun::of(&self.scenario, &all, EVENTS_AT_ONCE, &UndisturbedRun::default());
        let is_cut = run.is_cut();
        run.assessment.findings.into_iter().next().filter(|_| !is_cut)
    }
}
