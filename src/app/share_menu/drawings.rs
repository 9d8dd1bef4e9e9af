//! The picture and the diagram of the open run. They wait for no search, and the picture gains each result of the design as it comes.

use crate::app::core::scenario::EVENTS_AT_ONCE;
use crate::base::texts::Language;
use crate::export::mermaid::RunDiagram;
use crate::export::share::{self, AnswerTask, Theme};
use std::rc::Rc;

/// Events of the diagram's run at most. It has few arrows.
const DIAGRAM_EVENTS_MAX: u32 = 4 * EVENTS_AT_ONCE;

/// SVG files, each for light and dark surroundings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Drawings {
    pub pictures: [Rc<str>; 2],
    pub diagrams: [Rc<str>; 2],
    pub(super) diagram: RunDiagram,
    /// Number of the results that the pictures have.
    results: usize,
}

impl Drawings {
    pub(super) fn of(task: &AnswerTask, language: Language) -> Drawings {
        let diagram = RunDiagram::of(&task.answer.scenario, DIAGRAM_EVENTS_MAX, language);
        let themes = [Theme::Light, Theme::Dark];
        Drawings {
            pictures: themes.map(|theme| share::picture(&task.answer, theme, language).into()),
            diagrams: themes.map(|theme| share::sequence_picture(&diagram, theme).into()),
            diagram,
            results: results(task),
        }
    }

    pub(super) fn is_current(&self, task: &AnswerTask) -> bool {
        self.results == results(task)
    }
}

/// The count of crash points comes first, the doubts second.
fn results(task: &AnswerTask) -> usize {
    usize::from(task.answer.sweep.is_some()) + usize::from(task.result.is_some())
}
