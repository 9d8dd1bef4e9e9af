//! The system picture: services, databases, brokers and outside parties as boxes, with what they hold at one moment of a run.
//!
//! [`Wiring`] comes from the program alone, [`Room`] from a whole run, and only [`Scene`] from the play head, so boxes stay put while
//! a run plays. [`Layout`] places the boxes in a width, and [`svg`] draws them for the page, the slide and the plain pages alike.
//! A larger system is placed as a flow of `cards`.
//! Must not depend on Yew or a browser.

mod cards;
mod columns;
mod contents;
mod drawing;
mod layout;
mod missed;

pub mod palette;
mod part_frames;
mod room;
mod scene;
mod services;
mod spoken;
mod wires;
mod wiring;

use crate::base::fact::EventId;
use crate::base::texts::Language;
use crate::engine::simulation::Trace;
use crate::judge::excerpt::{self, Excerpt, ItemRun};
use crate::judge::journey::{ItemId, Journeys};
use crate::judge::story::{self, Breach, Story};
use crate::judge::verdict::Assessment;
use crate::model::program::{Fault, Relation, Scenario};

pub use drawing::{Travel, svg};
pub use layout::{Frame, Layout};
pub(crate) use layout::{SMALLEST_CARDS_PERCENT, SMALLEST_PERCENT};
pub use palette::Palette;
pub use room::Room;
pub(crate) use room::original_text;
pub use scene::{Line, Look, Motion, Scene};
pub use spoken::spoken;
pub use wiring::Wiring;
pub(crate) use wiring::party_title;

/// The place of the play head.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Moment {
    Start,
    After(EventId),
    End,
}

/// A run with all that its picture is made of.
pub struct PicturedRun<'a> {
    scenario: &'a Scenario,
    trace: &'a Trace,
    journeys: &'a Journeys,
    story: Story<'a>,
    breaches: Vec<Breach>,
    /// The place of each lost effect that has no breach. Those are only counted.
    further_losses: Vec<Relation>,
    /// The items of the excerpt; none if the whole run is drawn.
    followed: Option<Vec<ItemId>>,
    /// For each event whether it is in the excerpt; empty without one.
    shown: Vec<bool>,
    language: Language,
}

impl<'a> PicturedRun<'a> {
    /// `faults` are those of the run.
    pub fn new(
        (scenario, faults): (&'a Scenario, &'a [Fault]),
        (trace, assessment): (&'a Trace, &Assessment),
        journeys: &'a Journeys,
        language: Language,
    ) -> PicturedRun<'a> {
        PicturedRun {
            scenario,
            trace,
            journeys,
            story: Story::new(trace, journeys, faults, language),
            breaches: story::breaches(scenario, trace, assessment, journeys, language),
            further_losses: story::further_losses(scenario, assessment),
            followed: None,
            shown: Vec::new(),
            language,
        }
    }

    /// Draws only the rows, messages and instances of an excerpt. The others are counted.
    pub(crate) fn within(mut self, excerpt: Option<&Excerpt>) -> PicturedRun<'a> {
        if let Some(excerpt) = excerpt {
            let items = excerpt.items_in(self.journeys);
            self.breaches
                .retain(|breach| excerpt::is_followed(Some(&items), &breach.items));
            self.shown = excerpt.shown_in(ItemRun {
                trace: self.trace,
                journeys: self.journeys,
            });
            self.further_losses.clear();
            self.followed = Some(items);
        }
        self
    }

    pub(crate) fn wiring(&self) -> Wiring {
        let wiring = Wiring::of(self.scenario, self.language);
        if self.followed.is_some() {
            wiring.for_excerpt()
        } else {
            wiring
        }
    }

    fn follows(&self, items: &[ItemId]) -> bool {
        excerpt::is_followed(self.followed.as_deref(), items)
    }

    pub(crate) fn shows(&self, event: EventId) -> bool {
        self.shown.get(event as usize).copied().unwrap_or(true)
    }
}
