//! The result of the open run in the forms that readers take along. Computed in slices while the menu is open.

use super::change::CommentKind;
use super::drawings::Drawings;
use crate::app::core::carried;
use crate::app::core::scenario::{EVENTS_AT_ONCE, LoadedScenario};
use crate::app::core::session::Session;
use crate::app::core::slices::{SLICE, Sliced};
use crate::base::texts::Language;
use crate::export::link::SharedView;
use crate::export::mermaid::RunDiagram;
use crate::export::share::{Answer, AnswerTask, ChangeNote, Comment, CommentLink, Part, Review, ReviewChecks, Theme};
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

/// What *Copy for a comment* copies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedResult {
    pub content: CommentContent,
    pub markdown: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommentContent {
    /// The comment on one run, and its notes: the promises, the best change that is offered, and the assumptions.
    Run(Box<Comment>, Vec<ChangeNote>),
    Review(Vec<Part>),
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
    kind: Option<Rc<CommentKind>>,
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
        self.kind = Some(Rc::new(CommentKind::of(session)));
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

        let result = match self.kind.as_deref().filter(|_| is_done) {
            Some(CommentKind::Short) => SharedResult::of_run(&task, drawings.diagram.clone(), session),
            Some(CommentKind::Review(checks)) if checks.advance(&task, SLICE) => {
                SharedResult::of_design(&task, checks, session)
            }
            _ => return,
        };
        (self.result, self.task) = (Some(Rc::new(result)), None);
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
    fn of_run(task: &AnswerTask, diagram: RunDiagram, session: &Session) -> SharedResult {
        let (answer, language) = (&task.answer, session.language);
        let link = match carried::link(&answer.text, &SharedView::default()) {
            Ok(fragment) => link_to(&fragment, session),
            Err(error) => CommentLink::Missing(error.no_link_text(language)),
        };
        let (comment, notes) = Comment::new(answer, task.holding.as_ref(), task.notes(), diagram, link, language);
        SharedResult {
            markdown: comment.markdown(&notes, language),
            content: CommentContent::Run(Box::new(comment), notes),
        }
    }

    fn of_design(task: &AnswerTask, checks: &ReviewChecks, session: &Session) -> SharedResult {
        let review = Review::new(task, checks, &|fragment| link_to(fragment, session), session.language);
        SharedResult {
            content: CommentContent::Review(review.parts),
            markdown: review.markdown,
        }
    }
}

fn link_to(fragment: &str, session: &Session) -> CommentLink {
    CommentLink::Address(format!("{}#{fragment}", session.page))
}
