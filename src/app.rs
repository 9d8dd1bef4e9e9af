//! The application. A message goes to its feature, which changes its own state and returns commands; the root carries them out.
//!
//! ```text
//! root          this file, update · commands · jobs · sync · actions · view, and component, which mounts the page
//! features      picture · timeline · playback · result · editor · data · comparison · fault_search · lesson · picker · saved
//!               share_menu · import · following · switches
//! run_view      the picture and the words of a run
//! core          the session, commands, effects
//! ui            widgets, and all calls of the browser
//! ```
//!
//! Imports point down only, and no feature imports another (`tests/project/layering`). A feature is one folder: its state, messages,
//! `update`, view, components and style. Everything but `ui` and the components works without a browser.
//!
//! The scripts that load this application are in `page/` at the top of the repository. `cli::site` writes the plain pages beside it.
//!
//! # To add a feature
//!
//! Register its folder here, in `commands.rs`, `view.rs`, `component` and `styles/index.css`. A button with a key is an entry of `actions.rs`,
//! and work in slices one of `jobs.rs`. Colours and sizes are in `styles/tokens.css`.
//!
//! - It reads the session and returns commands. Code that features share belongs to `core` or `run_view`.
//! - A view that shows a result must obey `session.cover`.
//! - Access to the browser is a variant of `Effect`, carried out in `component/effects.rs`.
//! - It must not loop on `Date.now()`, which stands still within a call until the module's second part has arrived.

pub mod actions;
mod commands;
pub mod comparison;
#[cfg(target_arch = "wasm32")]
pub mod component;
pub mod core;
pub mod data;
pub mod editor;
pub mod fault_search;
pub mod following;
pub mod import;
mod jobs;
pub mod lesson;
pub mod picker;
pub mod picture;
pub mod playback;
pub mod result;
pub mod run_view;
pub mod saved;
pub mod share_menu;
pub mod switches;
mod sync;
pub mod timeline;
#[cfg(target_arch = "wasm32")]
pub mod ui;
mod update;
mod view;

pub use update::{Redraw, update};
pub use view::{View, redraw, view};

use crate::app::core::command::{Command, Effect, Opening};
use crate::app::core::history::History;
use crate::app::core::presets;
use crate::app::core::scenario::{EVENTS_AT_ONCE, LoadedScenario};
use crate::app::core::session::{Session, StartOptions};
use crate::export::link::{self, LinkError, SharedScenario, SharedView};
use std::rc::Rc;

/// State of the whole page. Cloning it is cheap, since large parts are shared.
#[derive(Clone, Debug)]
pub struct Model {
    pub session: Session,
    pub timeline: timeline::TimelineState,
    pub result: result::ResultState,
    pub switches: switches::SwitchesState,
    pub comparison: comparison::ComparisonState,
    pub fault_search: fault_search::FaultSearchState,
    pub lesson: lesson::LessonState,
    pub saved: saved::SavedState,
    pub import: import::ImportState,
    pub share_menu: share_menu::ShareMenuState,
    pub following: following::FollowingState,
    /// Text of the editor that has not been run yet ([`Command::Type`]).
    typed: Option<Rc<str>>,
    /// Number of slices computed so far.
    slices: u32,
}

macro_rules! messages {
    ($($name:ident($message:ty)),* $(,)?) => {
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum PageMessage {
            $($name($message),)*
            /// The answer to [`Effect::NextSliceSoon`].
            NextSlice,
            /// The answer to [`Effect::AwaitPause`]: the parts of the page that skipped a drag or typing are drawn again.
            Pause,
        }

        $(impl From<$message> for PageMessage {
            fn from(message: $message) -> PageMessage {
                PageMessage::$name(message)
            }
        })*
    };
}

messages! {
    Command(Command),
    Timeline(timeline::TimelineMessage),
    Playback(playback::PlaybackMessage),
    Result(result::ResultMessage),
    Switches(switches::SwitchesMessage),
    Data(data::DataMessage),
    Comparison(comparison::ComparisonMessage),
    FaultSearch(fault_search::FaultSearchMessage),
    Lesson(lesson::LessonMessage),
    Saved(saved::SavedMessage),
    Import(import::ImportMessage),
    ShareMenu(share_menu::ShareMenuMessage),
    Following(following::FollowingMessage),
}

/// The page as it opens: the link in its address, or the first preset.
///
/// # Panics
/// Never in a build whose tests pass: the first preset is read by one.
pub fn open(start: &StartOptions) -> (Model, Vec<Effect>) {
    let first = presets::text(presets::FIRST).unwrap_or_default();
    let loaded =
        LoadedScenario::of(first.into(), EVENTS_AT_ONCE).unwrap_or_else(|_| panic!("the first preset has errors"));
    let mut model = Model {
        session: Session::new(loaded, start),
        timeline: timeline::TimelineState::new(start.first_drag_done),
        result: result::ResultState::default(),
        switches: switches::SwitchesState::default(),
        comparison: comparison::ComparisonState::default(),
        fault_search: fault_search::FaultSearchState::default(),
        lesson: lesson::LessonState::new(start.bests.clone()),
        saved: saved::SavedState::new(start),
        import: import::ImportState::default(),
        share_menu: share_menu::ShareMenuState::default(),
        following: following::FollowingState::default(),
        typed: None,
        slices: 0,
    };
    let mut effects = Vec::new();
    let fragment = start.fragment.trim_start_matches('#');
    let behind = start
        .text_behind_address
        .as_ref()
        .filter(|behind| *behind.fragment == *fragment);
    // A text that only this tab has comes first. Another address asks before it replaces a refused edit.
    let own = start.refused_edit.as_ref().or(behind.map(|behind| &behind.text));
    let mut reopening = Vec::from_iter(own.map(open_as_linked));
    reopening.extend(start.refused_edit.as_ref().map(|_| Command::NotKept));
    commands::execute_all(&mut model, reopening, &mut effects);
    let address = if behind.is_some() { "" } else { &start.fragment };
    effects.extend(update(&mut model, Command::OpenLink(address.into())).effects);
    // `update` asks for a slice when work begins. This work was there from the start.
    if model.has_more_to_do() && !effects.contains(&Effect::NextSliceSoon) {
        effects.push(Effect::NextSliceSoon);
    }
    // The page begins here: there is nothing to undo.
    model.session.history = History::default();
    (model, effects)
}

/// Opens a text with its run in sight.
fn open_as_linked(text: &Rc<str>) -> Command {
    Command::Open(Opening::Link(SharedScenario {
        text: text.to_string(),
        view: SharedView::default(),
    }))
}

impl Model {
    /// Returns the fragment of the address.
    fn link(&self) -> Result<String, LinkError> {
        if let Some(link) = self.lesson.link(&self.session) {
            return link;
        }
        match self.session.is_comparing {
            true => link::encode_comparison(&self.comparison.shared(&self.session)),
            false => core::carried::link(&self.session.text, &self.session.shared_view()),
        }
    }
}
