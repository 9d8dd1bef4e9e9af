//! The result of the open run in the forms that readers take along. Computed in slices while the menu is open.

use super::change::OpenedDesign;
use super::drawings::Drawings;
use crate::app::core::carried;
use crate::app::core::scenario::{EVENTS_AT_ONCE, LoadedScenario};
use crate::app::core::session::Session;
use crate::app::core::slices::{SLICE, Sliced};
use crate::base::texts::Language;
use crate::export::link::SharedView;
use crate::export::mermaid::RunDiagram;
use crate::export::share::{Answer, AnswerTask, ChangeNote, Comment, CommentLink, Theme};
use crate::search::CheckStage;
use std::rc::Rc;

/// A form in which the result is taken along.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pane {
    #[default]
    Link,
    Comment,
    Picture,
    Embed,
}

impl Pane {
    pub const ALL: [Pane; 4] = [Pane::Link, Pane::Comment, Pane::Picture, Pane::Embed];

    /// Comment and picture would tell a covered result.
    pub fn offered(is_covered: bool) -> &'static [Pane] {
        if is_covered {
            &[Pane::Link, Pane::Embed]
        } else {
            &Pane::ALL
        }
    }
}

/// The comment on one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedResult {
    pub comment: Comment,
    /// The change that was made, the promises, the best change that is offered, and the assumptions.
    pub changes: Vec<ChangeNote>,
    pub markdown: String,
}

#[derive(Clone, Debug, Default)]
pub struct ShareMenuState {
    pub pane: Pane,
    /// Colours of the picture; `None`: those of the page.
    pub theme: Option<Theme>,
    /// The form that was copied last.
    pub copied: Option<Pane>,
    /// The browser has refused to copy.
    pub(super) is_refused: bool,
    /// The comment was asked for before it was ready.
    pub(super) is_early: bool,
    /// Height of the embedded page until it has told its own, in pixels. The root sets it while the menu is open.
    pub embed_height: Option<i32>,
    /// The running or finished job, with its run and language.
    of: Option<(Rc<LoadedScenario>, Language)>,
    /// The design as it was opened, if it has changed.
    opened: Option<Rc<OpenedDesign>>,
    /// Empty once it is done.
    task: Option<Sliced<AnswerTask>>,
    pub drawings: Option<Rc<Drawings>>,
    pub result: Option<Rc<SharedResult>>,
}

impl ShareMenuState {
    /// Begins when the menu is opened, and stops when it is closed.
    pub fn sync(&mut self, session: &Session) {
        if session.overlay != Some(super::DIALOG) {
            (self.copied, self.is_refused, self.embed_height) = (None, false, None);
            (self.pane, self.is_early) = (Pane::Link, false);
            if self.task.take().is_some() {
                self.of = None;
            }
            return;
        }
        // Link and embed carry a text with its errors. The run on show is that of another text.
        if session.cover.hides_design() || session.is_outdated() {
            (self.of, self.task, self.drawings, self.result) = Default::default();
            if !Pane::offered(true).contains(&self.pane) {
                self.pane = Pane::Link;
            }
            return;
        }
        let of = Some((session.loaded.clone(), session.language));
        if self.of == of || session.long_run.is_some() {
            return;
        }
        self.of = of;
        (self.drawings, self.result) = (None, None);
        self.opened = OpenedDesign::of(session).map(Rc::new);
        self.task = Some(Sliced::new(task(session)));
    }

    pub fn is_pending(&self) -> bool {
        self.task.is_some()
    }

    pub fn advance(&mut self, session: &Session) {
        let Some(task) = self.task.clone() else { return };
        let mut task = task.borrow_mut();
        let is_done = task.advance(SLICE);
        task.take_early_sweep();
        self.drawings.take_if(|drawings| !drawings.is_current(&task));
        let drawings = self
            .drawings
            .get_or_insert_with(|| Rc::new(Drawings::of(&task, session.language)));

        let opened = self.opened.as_deref();
        if is_done && opened.is_none_or(|opened| opened.check.advance(CheckStage::Whole, SLICE)) {
            self.result = Some(Rc::new(SharedResult::of(
                &task,
                drawings.diagram.clone(),
                opened,
                session,
            )));
            self.task = None;
        }
    }
}

fn task(session: &Session) -> AnswerTask {
    let loaded = &session.loaded;
    let answer = Answer {
        text: loaded.text.to_string(),
        scenario: loaded.current_scenario(),
        trace: loaded.run.trace.clone(),
        assessment: loaded.run.assessment.clone(),
        sweep: None,
    };
    AnswerTask::new(
        answer,
        AnswerTask::variants(&loaded.scenario),
        Some(&session.checks),
        EVENTS_AT_ONCE,
        session.language,
    )
}

impl SharedResult {
    fn of(task: &AnswerTask, diagram: RunDiagram, opened: Option<&OpenedDesign>, session: &Session) -> SharedResult {
        let language = session.language;
        let mut notes = task.notes().clone();
        let made = opened.map(|opened| opened.note(&task.answer, &std::mem::take(&mut notes.assumptions), session));
        let answer = &task.answer;
        let link = match carried::link(&answer.text, &SharedView::default()) {
            Ok(fragment) => CommentLink::Address(format!("{}#{fragment}", session.page)),
            Err(error) => CommentLink::Missing(error.no_link_text(language)),
        };
        let (comment, below) = Comment::new(answer, task.holding.as_ref(), notes, diagram, link, language);
        let changes: Vec<ChangeNote> = made.into_iter().chain(below).collect();
        SharedResult {
            markdown: comment.markdown(&changes, language),
            comment,
            changes,
        }
    }
}
