//! The selected finding, and changes that the page offers.

use super::advice::{AdviceAction, AdviceState};
use super::changes::{ChangesState, ChangesView, DIALOG};
use super::design::{DesignState, is_broken};
use super::doubt_run::DoubtRun;
use crate::app::core::command::{Command, Opening};
use crate::app::core::line_difference::lines_missing_in;
use crate::app::core::presets::is_own_system;
use crate::app::core::session::{Session, Tab};
use crate::app::core::values::LineMark;
use crate::base::texts;
use crate::change::edits::early_search::EarlySearch;
use crate::change::suggest::DoubtAnswers;
use crate::language::edit;
use crate::search::{Doubt, DoubtKind};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct ResultState {
    pub finding: usize,
    /// The text that the finding belongs to.
    text: Rc<str>,
    pub advice: AdviceState,
    pub changes: ChangesState,
    pub design: DesignState,
    /// The text after the last accepted offer, and its new lines.
    changed: (Rc<str>, Vec<u32>),
    /// The last one that was opened.
    doubt_run: Option<DoubtRun>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ResultMessage {
    SelectFinding(usize),
    /// Makes an offered change.
    Accept(AdviceAction),
    /// Takes one of the offered changes of the design, by its index.
    TakeChange(usize),
}

impl Default for ResultState {
    fn default() -> ResultState {
        ResultState {
            finding: 0,
            text: "".into(),
            advice: AdviceState::default(),
            changes: ChangesState::default(),
            design: DesignState::default(),
            changed: Default::default(),
            doubt_run: None,
        }
    }
}

impl ResultState {
    /// True while work is left that comes before the previews.
    pub fn is_pending(&self, session: &Session) -> bool {
        self.advice.is_pending(session) || self.design.is_urgent(session)
    }

    /// Computes one slice. Advice that takes several waits for the count of crash points.
    pub fn compute(&mut self, session: &Session) {
        let needs_count = self.design.is_urgent(session);
        if self.advice.is_pending(session) && !(needs_count && self.advice.has_begun(session)) {
            self.advice.compute(session);
        } else if needs_count {
            self.design.advance();
        }
    }

    /// The number of results that the reader waits for and has got: the first harm, the count of crash points, and each offer.
    pub fn answers(&self, session: &Session) -> usize {
        usize::from(self.design.fails(session))
            + usize::from(!self.design.is_pending(session))
            + self.changes.offers(session).len()
    }

    /// True while changes are to be searched: the reader has asked for them or for *Why*, and the run is broken, or is healthy and its
    /// design fails elsewhere or has a doubt.
    pub fn needs_changes(&self, session: &Session) -> bool {
        let is_asked = session.overlay == Some(DIALOG) || session.tab == super::TAB;
        if !is_asked || !self.changes.is_pending(session) {
            return false;
        }
        let run = session.loaded.run.verdict();
        is_broken(run) || run.is_healthy() && self.design.fails(session) || self.has_doubt_to_fix(session)
    }

    /// True if the run on show is healthy, and that of a doubt shows harm.
    pub(super) fn has_doubt_to_fix(&self, session: &Session) -> bool {
        session.loaded.run.verdict().is_healthy()
            && self.design.doubts(session).iter().any(|doubt| doubt.text.is_some())
    }

    /// Computes one slice of the search for changes.
    pub fn advance_changes(&mut self, session: &Session) {
        match self.changes.is_of(session) {
            true => self.changes.advance(),
            false => self.changes.begin(self.new_search(session), session),
        }
    }

    fn new_search(&self, session: &Session) -> EarlySearch {
        if let Some(run) = self.open_doubt_run(session)
            && let Some(scenario) = run.source_scenario()
        {
            return EarlySearch::for_doubts(&run.source, &scenario, &session.checks);
        }
        let (text, scenario) = (&session.loaded.text, session.loaded.current_scenario());
        match self.has_doubt_to_fix(session) {
            true => EarlySearch::for_doubts(text, &scenario, &session.checks),
            false => EarlySearch::new(text, &scenario, &session.checks, is_own_system(text)),
        }
    }

    fn open_doubt_run(&self, session: &Session) -> Option<&DoubtRun> {
        self.doubt_run.as_ref().filter(|run| run.text == session.text)
    }

    pub fn changes_view(&self, session: &Session) -> ChangesView {
        self.changes.view(&self.design, session)
    }

    fn mark_changed(&mut self, session: &Session, text: &Rc<str>) {
        self.changed = (text.clone(), lines_missing_in(&session.text, text));
    }

    /// Marks the lines of an accepted offer until the text changes again, and those that a doubt is about.
    pub fn line_marks(&self, session: &Session) -> Vec<LineMark> {
        let (text, lines) = &self.changed;
        let mark = |line: &u32| LineMark {
            line: *line,
            text: texts::changed_line(session.language).to_owned(),
            is_new: true,
        };
        let doubts = self
            .design
            .doubts(session)
            .into_iter()
            .filter(|doubt| doubt.text.is_none());
        let doubts = doubts.map(|doubt| LineMark {
            line: doubt.line,
            text: texts::doubt_mark(session.language).to_owned(),
            is_new: false,
        });
        lines
            .iter()
            .filter(|_| *text == session.text)
            .map(mark)
            .chain(doubts)
            .collect()
    }

    /// A changed text begins with its worst finding.
    pub fn sync(&mut self, session: &Session) {
        self.design.sync(session);
        if !Rc::ptr_eq(&self.text, &session.loaded.text) {
            self.text = session.loaded.text.clone();
            self.finding = 0;
        }
    }
}

pub fn update(state: &mut ResultState, message: ResultMessage, session: &Session) -> Vec<Command> {
    match message {
        ResultMessage::SelectFinding(finding) => {
            state.finding = finding;
            Vec::new()
        }
        ResultMessage::TakeChange(index) => take_change(state, index, session),
        ResultMessage::Accept(AdviceAction::ShowChanges) => vec![Command::Show(Some(DIALOG))],
        ResultMessage::Accept(
            action @ (AdviceAction::ShowDoubt(index)
            | AdviceAction::AllowDifference(index)
            | AdviceAction::ForbidDifference(index)),
        ) => Vec::from_iter(answer_doubt(state, action, index, session)),
        ResultMessage::Accept(offer) => {
            let text = match offer {
                AdviceAction::ShowFailure => state.design.failing_text(session),
                _ => state.advice.apply(offer, session),
            };
            let Some(text) = text.map(Rc::<str>::from) else {
                return Vec::new();
            };
            state.mark_changed(session, &text);
            let moves_fault = matches!(offer, AdviceAction::HitWeakPlace | AdviceAction::ShowFailure);
            let shown = (!moves_fault).then_some(Command::ShowProgram);
            [Command::Edit(text)].into_iter().chain(shown).collect()
        }
    }
}

fn answer_doubt(state: &mut ResultState, action: AdviceAction, index: usize, session: &Session) -> Option<Command> {
    let doubt = state.design.doubts(session).into_iter().nth(index)?;
    let answers = state.design.answers(index, session);
    let (text, source) = match action {
        AdviceAction::AllowDifference(_) => {
            let text = edit::insert_promise(&session.text, &answers?.allowance).into();
            state.mark_changed(session, &text);
            return Some(Command::Edit(text));
        }
        AdviceAction::ForbidDifference(_) => {
            let answers = answers?;
            let run = answers.forbidden_run(&doubt)?.into();
            let promise = answers.promise?;
            remember_source(state, &doubt, &run, Some(&promise), session);
            (run, edit::insert_promise(&session.text, &promise).into())
        }
        _ if doubt.text.is_none() => return Some(Command::ShowProgram),
        _ => {
            let run = DoubtAnswers::shown_run(answers.as_ref(), &doubt)?.into();
            remember_source(state, &doubt, &run, None, session);
            (run, session.text.clone())
        }
    };
    state.mark_changed(session, &text);
    let remembered = state.doubt_run.as_ref().filter(|run| run.text == text);
    Some(Command::Look {
        source: remembered.map_or(source, |run| run.source.clone()),
        run: text,
    })
}

fn remember_source(state: &mut ResultState, doubt: &Doubt, run: &Rc<str>, promise: Option<&str>, session: &Session) {
    let source = match state.open_doubt_run(session) {
        Some(earlier) => &earlier.source,
        // Such a crash stays, as after *Show a failure*. A longer limit is offered only for a restart that the text states.
        None if matches!(doubt.kind, DoubtKind::Difference | DoubtKind::LongRestart) => return,
        None => &session.text,
    };
    state.doubt_run = Some(DoubtRun::new(run, source, promise));
}

fn take_change(state: &mut ResultState, index: usize, session: &Session) -> Vec<Command> {
    let Some(offer) = state.changes.offer_to_take(index, session) else {
        return Vec::new();
    };
    if let Some(preset) = offer.sibling {
        return vec![Command::Show(None), Command::Open(Opening::Preset(preset.id.into()))];
    }
    state.mark_changed(session, &offer.text.as_str().into());
    // *Why* was the way here, and would hide the new run.
    let closed = (session.tab == super::TAB).then_some(Command::SelectTab(Tab::CLOSED));
    [Command::Show(None), Command::Revise(offer)]
        .into_iter()
        .chain(closed)
        .collect()
}
