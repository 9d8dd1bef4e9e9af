//! Small values that the session holds and commands carry.

use crate::base::value::Name;
use crate::export::link::learning::{LessonLink, LessonSource};
use crate::export::link::{LinkError, SharedComparison, SharedScenario};
use crate::language::input::NotText;
use std::rc::Rc;

/// A scenario or comparison to open in place of the current text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Opening {
    /// A preset or an exercise as it is written.
    Preset(Name),
    Link(SharedScenario),
    /// A compared design, with its fault lines.
    Design(Rc<str>),
    /// A system on which the reader builds by clicking.
    Building(Rc<str>),
    Comparison(SharedComparison),
    /// A step of a lesson.
    Lesson(LessonLink),
    /// The scenario of a link, with its result covered.
    Prediction(SharedScenario),
}

impl Opening {
    /// The first step of the lesson in this text, if it is one.
    pub fn of_lesson(text: &str) -> Option<Opening> {
        crate::lessons::is_lesson(text).then(|| Opening::Lesson(LessonLink::start(LessonSource::Text(text.into()))))
    }
}

/// A message that stays until it is dismissed or answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    pub id: NoticeId,
    pub kind: NoticeKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoticeKind {
    BrokenLink(LinkError),
    /// Ids of the presets that have changed since the opened link was made.
    PresetChanged(Vec<&'static str>),
    /// Ids of the presets that the opened link shows in the text of an earlier release.
    EarlierPresets(Vec<&'static str>),
    /// The open scenario does not fit in a link.
    NoLink(LinkError),
    UnknownPreset(Name),
    /// Shall this replace the reader's own text?
    Replace(Opening),
    /// Only the editor changes a text that has errors.
    ErrorsFirst,
    /// Why a step stays where it is, or a fault has replaced another. It goes with the next edit.
    AboutEdit(Rc<str>),
    /// The browser's storage is full or forbidden.
    NotKept,
    /// Another tab has changed the same text.
    KeptAsCopy,
    NoScenarioInFile,
    /// The same for one of several files.
    FileLeftOut,
    NotText(NotText),
    /// The reason why a lesson, a step or a prediction cannot be opened; one line for each error.
    Lesson(Rc<str>),
    CopyFailed,
    /// The browser has stored a newer version of the page.
    NewVersion,
    /// About the followed file of this name.
    File(Rc<str>, FileNotice),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileNotice {
    Followed,
    Missing,
    Unreadable,
    /// `crashpoint open` has ended.
    Stopped,
    Locked,
}

/// Number of a fault line among the text's fault lines, from 0: a marker is its line.
pub type MarkerId = usize;

/// A mark beside a line of the program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineMark {
    /// From 1.
    pub line: u32,
    /// "question 1".
    pub text: String,
    /// The last change made it.
    pub is_new: bool,
}

/// Number of a notice, never given twice.
pub type NoticeId = u32;

/// A panel beside the stage. Each feature that has one names it; the name is also the element's `data-tab`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tab(pub &'static str);

impl Tab {
    /// No panel is open.
    pub const CLOSED: Tab = Tab("closed");
}

/// The band above the first scenario of a page that was opened by its bare address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Greeting {
    None,
    FirstVisit,
    /// Only the reader's latest scenario is offered, if there is one.
    Return,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum ThemeChoice {
    /// Follows the operating system.
    #[default]
    System,
    Light,
    Dark,
}

impl ThemeChoice {
    pub const ALL: [ThemeChoice; 3] = [ThemeChoice::System, ThemeChoice::Light, ThemeChoice::Dark];

    /// Name in the local storage and in `data-theme`.
    pub fn slug(self) -> &'static str {
        match self {
            ThemeChoice::System => "system",
            ThemeChoice::Light => "light",
            ThemeChoice::Dark => "dark",
        }
    }

    pub fn from_slug(slug: &str) -> Option<ThemeChoice> {
        ThemeChoice::ALL.into_iter().find(|theme| theme.slug() == slug)
    }
}

/// A dialog or menu over the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Overlay {
    Picker,
    /// Templates of new scenarios.
    New,
    Help,
    /// The dialog of one feature, which defines its name.
    Dialog(&'static str),
    Menu(MarkerId),
    /// The presets, to be compared with what is open.
    Adding,
}
