//! The result of the open run in the forms that readers take along. Computed in slices while the menu is open.

use super::change::OpenedDesign;
use crate::analysis::load;
use crate::app::core::carried;
use crate::app::core::scenario::{EVENTS_AT_ONCE, LoadedScenario};
use crate::app::core::session::Session;
use crate::app::core::slices::{SLICE, Sliced};
use crate::base::texts::Language;
use crate::export::link::SharedView;
use crate::export::mermaid::RunDiagram;
use crate::export::share::{self, Answer, AnswerTask, ChangeNote, Comment, CommentLink, Theme};
use std::rc::Rc;

/// Events of the diagram's run at most. It has few arrows.
const DIAGRAM_EVENTS_MAX: u32 = 4 * EVENTS_AT_ONCE;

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

/// Comment and pictures of one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedResult {
    pub comment: Comment,
    /// The change that was made, the promises, and the best change that is offered.
    pub changes: Vec<ChangeNote>,
    pub markdown: String,
    /// The comment's diagram and the picture of the run, each for light and dark surroundings.
    pub diagrams: [Rc<str>; 2],
    pub pictures: [Rc<str>; 2],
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
    /// The design as it was opened, if it has changed. It is checked first.
    opened: Option<Sliced<OpenedDesign>>,
    /// Empty once it is done.
    task: Option<Sliced<Option<AnswerTask>>>,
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
        if session.cover.hides_design() {
            (self.of, self.task, self.result) = (None, None, None);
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
        self.result = None;
        self.opened = OpenedDesign::of(session).map(Sliced::new);
        self.task = Some(Sliced::new(Some(task(&session.loaded, session.language))));
    }

    pub fn is_pending(&self) -> bool {
        self.task.is_some()
    }

    pub fn advance(&mut self, session: &Session) {
        let opened = self.opened.clone();
        let mut opened = opened.as_ref().map(|opened| opened.borrow_mut());
        if opened.as_mut().is_some_and(|opened| !opened.check.advance(SLICE)) {
            return;
        }
        let done = self
            .task
            .as_ref()
            .and_then(|task| task.borrow_mut().take_if(|task| task.advance(SLICE)));
        if let Some(task) = done {
            self.result = Some(Rc::new(SharedResult::of(task, opened.as_deref(), session)));
            self.task = None;
        }
    }
}

fn task(loaded: &LoadedScenario, language: Language) -> AnswerTask {
    // After a drag the loaded scenario has the faults of before.
    let scenario = load::read(&loaded.text).map(Rc::new);
    let answer = Answer {
        text: loaded.text.to_string(),
        scenario: scenario.unwrap_or_else(|_| loaded.scenario.clone()),
        trace: loaded.run.trace.clone(),
        assessment: loaded.run.assessment.clone(),
        undisturbed: loaded.undisturbed.clone(),
        columns: loaded.run.columns.clone(),
        sweep: None,
    };
    AnswerTask::among(answer, AnswerTask::variants(&loaded.scenario), EVENTS_AT_ONCE, language)
}

impl SharedResult {
    fn of(task: AnswerTask, opened: Option<&OpenedDesign>, session: &Session) -> SharedResult {
        let language = session.language;
        let both = |draw: &dyn Fn(Theme) -> String| [Theme::Light, Theme::Dark].map(|theme| draw(theme).into());
        let pictures = both(&|theme| share::picture(&task.answer, theme, language));
        let mut notes = task.notes().clone();
        let made = opened.map(|opened| opened.note(&task.answer, &std::mem::take(&mut notes.assumptions), session));
        let changes: Vec<ChangeNote> = made
            .into_iter()
            .chain(task.answer.promise_note(language))
            .chain(notes.changes.clone())
            .collect();
        let answer = &task.answer;
        let diagram = RunDiagram::of(&answer.scenario, DIAGRAM_EVENTS_MAX, language);
        let link = match carried::link(&answer.text, &SharedView::default()) {
            Ok(fragment) => CommentLink::Address(format!("{}#{fragment}", session.page)),
            Err(error) => CommentLink::Missing(error.no_link_text(language)),
        };
        let comment =
            Comment::new(answer, task.holding.as_ref(), None, diagram, link, language).with_assumptions(&notes);
        SharedResult {
            markdown: comment.markdown_with(&changes, language),
            diagrams: both(&|theme| share::sequence_picture(&comment.diagram, theme)),
            pictures,
            comment,
            changes,
        }
    }
}
