//! The open step, the trainer's lesson and the progress; and what they ask of the rest of the page.

use super::progress::Progress;
use super::visit::{Visit, VisitKind};
use crate::app::core::cover::Cover;
use crate::app::core::design_controls::DesignControls;
use crate::app::core::design_text::same_design;
use crate::app::core::session::{Overlay, Session};
use crate::app::core::slices::Sliced;
use crate::export::link::learning::{self, LessonSource};
use crate::export::link::{self, LinkError, SharedScenario, SharedView};
use crate::lessons::{Lesson, LessonCheck};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The list of lessons.
pub const DIALOG: Overlay = Overlay::Dialog("learn");

#[derive(Clone, Debug)]
pub struct LessonState {
    pub progress: Progress,
    pub is_large: bool,
    /// Stays while another document is open, since redo or undo can return to it.
    pub(super) visit: Option<Visit>,
    /// The trainer's lesson that was opened last.
    pub(super) own: Option<(LessonSource, Rc<Lesson>)>,
    /// Searches it for errors that only runs find.
    pub(super) check: Option<Sliced<LessonCheck>>,
}

impl LessonState {
    pub fn new(bests: BTreeMap<String, u32>) -> LessonState {
        LessonState {
            progress: Progress::new(bests),
            is_large: false,
            visit: None,
            own: None,
            check: None,
        }
    }

    pub(super) fn visit(&self, session: &Session) -> Option<&Visit> {
        self.visit.as_ref().filter(|visit| visit.document == session.document)
    }

    fn kind(&self, session: &Session) -> Option<VisitKind> {
        self.visit(session).map(Visit::kind)
    }

    /// A step of a lesson is open, which has the page to itself.
    pub fn is_guiding(&self, session: &Session) -> bool {
        self.kind(session) == Some(VisitKind::Lesson)
    }

    pub fn is_predicting(&self, session: &Session) -> bool {
        self.kind(session) == Some(VisitKind::Prediction)
    }

    pub fn has_panels(&self, session: &Session) -> bool {
        !self.is_guiding(session) && !self.cover(session).hides_design()
    }

    pub fn cover(&self, session: &Session) -> Cover {
        // The page has only the beginning of a long run at first.
        let known = u32::try_from(session.loaded.run.trace.events.len()).unwrap_or(u32::MAX);
        self.visit(session)
            .map_or(Cover::Nothing, Visit::cover)
            .min(Cover::Run(known))
    }

    pub fn controls(&self, session: &Session) -> DesignControls {
        self.visit(session).map_or(DesignControls::ALL, Visit::controls)
    }

    pub fn is_grading(&self, session: &Session) -> bool {
        self.visit(session).is_some_and(|visit| visit.exam.is_pending())
    }

    pub fn is_checking(&self) -> bool {
        self.check.is_some()
    }

    /// Ends the open step, and returns whether there was one. Its scenario stays.
    pub fn leave(&mut self, session: &Session) -> bool {
        self.visit.take_if(|visit| visit.document == session.document).is_some()
    }

    /// The fragment of the address, unless it is the plain link of the open scenario.
    pub fn link(&self, session: &Session) -> Option<Result<String, LinkError>> {
        if session.overlay == Some(DIALOG) {
            return Some(Ok(learning::OVERVIEW.to_owned()));
        }
        let visit = self.visit(session).filter(|_| !session.is_comparing)?;
        match visit.kind() {
            VisitKind::Prediction => {
                let shared = SharedScenario {
                    text: session.text.to_string(),
                    view: SharedView::default(),
                };
                Some(link::encode(&shared).and_then(|scenario| learning::prediction(&scenario)))
            }
            // The link of the scenario carries the reader's changes, and opens the exercise, too.
            VisitKind::Exercise if !same_design(&visit.exam.text, &session.text) => None,
            VisitKind::Exercise | VisitKind::Lesson => visit.address.clone(),
        }
    }
}
