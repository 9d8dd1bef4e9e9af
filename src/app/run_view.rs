//! The picture and the words of a run that several features share.
//!
//! Must not depend on a feature, nor on pixels, elements and styles. All texts are in the reader's language, ready to be shown.
//! Every struct of a view is `Eq`, so that a component whose part did not change is not drawn again.

pub mod blocks;
#[cfg(target_arch = "wasm32")]
pub mod component;
pub mod controls;
pub mod design_count;
pub mod design_summary;
pub mod event_lines;
pub mod icons;
pub mod items;

use crate::app::core::keys::KeyHelp;
use crate::app::core::lanes::{self, LaneOwner};
use crate::app::core::play_head::PlayHead;
use crate::app::core::scenario::{JudgedRun, LoadedScenario};
use crate::app::core::session::Session;
use crate::base::fact::EventId;
use crate::base::texts::Language;
use crate::engine::simulation::FaultFilter;
use crate::engine::simulation::trace::Event;
use crate::export::picture::party_title;
use crate::judge::describe;
use crate::judge::excerpt;
use crate::judge::journey::{ItemId, Journeys};
use crate::judge::story::{self, Breach, BreachKind, Story};
use crate::model::program::{Fault, Program};

/// One run with everything that its views need.
pub struct ViewContext<'a> {
    pub session: &'a Session,
    pub language: Language,
    pub loaded: &'a LoadedScenario,
    pub program: &'a Program,
    pub run: &'a JudgedRun,
    pub head: PlayHead,
    pub faults: Vec<Fault>,
    pub lanes: Vec<LaneOwner>,
    pub buttons: Vec<Button>,
    /// The items of the excerpt; none if the whole run is shown.
    pub followed: Option<Vec<ItemId>>,
}

impl<'a> ViewContext<'a> {
    pub fn of(session: &'a Session) -> ViewContext<'a> {
        ViewContext {
            head: session.head_in_run(),
            lanes: lanes::of(&session.loaded),
            followed: session.loaded.followed_items(),
            ..ViewContext::of_design(session, &session.loaded)
        }
    }

    /// A design that is compared with the open one. It has no lanes.
    pub fn of_design(session: &'a Session, loaded: &'a LoadedScenario) -> ViewContext<'a> {
        ViewContext {
            session,
            language: session.language,
            loaded,
            program: loaded.program(),
            run: &loaded.run,
            head: PlayHead::End,
            faults: loaded.bare_faults(),
            lanes: Vec::new(),
            buttons: Vec::new(),
            followed: None,
        }
    }

    pub fn lane(&self, owner: LaneOwner) -> Option<usize> {
        self.lanes.iter().position(|lane| *lane == owner)
    }

    /// The events that have a place on the timeline; a long run has many more.
    pub fn drawn(&self) -> &'a [Event] {
        let events = &self.run.trace.events;
        events.get(..self.run.columns.drawn()).unwrap_or(events)
    }

    /// The event right before the play head; none at the beginning and at the end.
    pub fn event_at_head(&self) -> Option<(EventId, &'a Event)> {
        match self.head {
            PlayHead::After(happened) => {
                let id = happened.checked_sub(1)?;
                Some((id, self.run.trace.events.get(id as usize)?))
            }
            PlayHead::End | PlayHead::At(_) => None,
        }
    }

    /// The steps that break a promise, first those of the headline.
    pub fn breaking_steps(&self, breaches: &[Breach]) -> Vec<EventId> {
        let is_total = breaches.first().is_some_and(|worst| worst.kind == BreachKind::Total);
        let mut steps = match self.run.why(&self.loaded.scenario) {
            Some(why) if is_total => story::steps_of_wrong_total(why, &self.run.trace, self.journeys()),
            _ => Vec::new(),
        };
        steps.extend(breaches.iter().filter_map(|breach| breach.event));
        steps
    }

    pub fn is_at_head(&self, event: EventId) -> bool {
        self.event_at_head().is_some_and(|(id, _)| id == event)
    }

    pub fn journeys(&self) -> &'a Journeys {
        self.run.journeys(&self.loaded.scenario)
    }

    pub fn story(&self) -> Story<'_> {
        Story::new(&self.run.trace, self.journeys(), &self.faults, self.language)
    }

    /// False for a row or message that carries only items outside the excerpt.
    pub fn follows(&self, items: &[ItemId]) -> bool {
        excerpt::is_followed(self.followed.as_deref(), items)
    }

    /// The breaches of the followed items.
    pub fn breaches(&self) -> Vec<Breach> {
        let mut breaches = story::breaches(
            &self.loaded.scenario,
            &self.run.trace,
            &self.run.assessment,
            self.journeys(),
            self.language,
        );
        breaches.retain(|breach| self.follows(&breach.items));
        breaches
    }

    pub fn explain(&self, event: &Event) -> String {
        let said = describe::event_in(&self.run.trace, event, &self.faults, self.language);
        self.journeys()
            .uuid_names()
            .in_event(&said, &self.run.trace.program, self.language)
    }

    pub fn describe_fault(&self, fault: &Fault) -> String {
        describe::fault(fault, self.program, self.language)
    }

    /// "database shop down": the party is named as in the picture.
    pub fn describe_filter(&self, filter: &FaultFilter) -> String {
        let mut titled = filter.clone();
        if let Some(party) = filter.party.as_ref().and_then(|name| self.program.party(name)) {
            titled.party = Some(party_title(self.program, party, self.language).into());
        }
        describe::fault_filter(&titled, self.language)
    }

    pub fn buttons(&self, place: Place) -> Vec<Button> {
        let buttons = self.buttons.iter().filter(|button| button.place == place);
        buttons.cloned().collect()
    }
}

/// Keys of one part of the page: its name, and the keys with their meaning.
pub type KeyGroup = (&'static str, Vec<KeyHelp>);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Button {
    pub id: &'static str,
    pub place: Place,
    pub label: &'static str,
    pub tooltip: String,
    /// Path data of its icon.
    pub icon: &'static str,
    pub enabled: bool,
}

/// Position of a button on the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The name of the open scenario.
    Scenario,
    /// In the header, before the examples.
    Learn,
    /// In the menu *Share*.
    Share,
    /// In the header, beside the open scenario, with its label in words.
    HeaderStart,
    /// In the header, before the language and the theme.
    Header,
    /// The same, with its label in words.
    HeaderInWords,
    /// In the header, after the theme.
    HeaderEnd,
    /// In the player.
    Controls,
    /// In no row of buttons: the action has keys only, or a feature draws it where it applies.
    Elsewhere,
    /// In the menu of the timeline.
    Zoom,
}
