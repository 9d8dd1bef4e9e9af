//! Header, picker, link.

use crate::app::core::kept::DocumentId;
use crate::app::core::presets::{self, PresetListing, in_language, is_edited};
use crate::app::core::session::Session;
use crate::app::run_view::{Button, Place, ViewContext};
use crate::base::sentences::split_first;
use crate::base::texts;
use crate::base::value::Name;
use crate::export::link::{self, LengthClass};
use std::rc::Rc;

mod heading;
mod notices;
mod picker;
mod stories;

pub use heading::PresetChange;
pub use notices::{NoticeSeverity, NoticeView, notices};
pub use picker::picker;
pub use stories::{PresetButton, Stories};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Header {
    pub id: Name,
    pub document: DocumentId,
    pub title: String,
    /// The scenario is the reader's own, or a preset whose program was changed.
    pub can_rename: bool,
    /// The design that was changed; empty if none was.
    pub origin: String,
    /// One or two sentences; may be empty.
    pub about: String,
    /// The preset that cures the failure of this one.
    pub cure: Option<&'static str>,
    /// "Debezium · outbox relay", as far as the scenario says so.
    pub kind: String,
    /// "Same result on real PostgreSQL … (7 of 7 runs)."; empty if it was not, or if the text is not as released.
    pub checked: String,
    pub reports: Vec<Rc<str>>,
    /// See [`is_edited`].
    pub edited: bool,
    pub change: PresetChange,
    pub stories: Stories,
    /// A lesson or an exercise is open.
    pub is_learning: bool,
    pub can_undo: bool,
    pub can_redo: bool,
    pub buttons: Vec<Button>,
}

impl Header {
    /// The sentences below the title. The first story of a tour has the introduction. A change of its program keeps only the first
    /// sentence, because the others describe the design.
    pub fn scene(&self) -> &str {
        let introduction = self.stories.introduction;
        match self.change {
            _ if introduction.is_empty() => &self.about,
            PresetChange::Program if self.about.is_empty() => split_first(introduction).0,
            PresetChange::Program => &self.about,
            PresetChange::None | PresetChange::Faults => introduction,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Share {
    /// The fragment without `#`; empty while the text cannot be put in a link.
    pub fragment: Rc<str>,
    pub class: LinkClass,
    /// "1,024 characters: fits everywhere".
    pub text: String,
    pub copied: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkClass {
    /// A preset with moved markers.
    Short,
    /// Fits in every messenger and mail (2,000 characters at most).
    Medium,
    /// Some programs cut it.
    Long,
    /// Too long for a link.
    None,
}

pub fn header(context: &ViewContext<'_>, is_learning: bool) -> Header {
    let session = context.session;
    let scenario = &session.loaded.scenario;
    let heading = heading::heading(session);
    let is_own = presets::text(&scenario.id).is_none() || heading.change == PresetChange::Program;
    Header {
        id: scenario.id.clone(),
        document: session.document,
        title: heading.title,
        can_rename: is_own && !is_learning && session.has_menus(),
        origin: heading.origin,
        about: heading.about,
        cure: heading.cure,
        kind: presets::kind(scenario, session.language),
        reports: scenario
            .reports
            .iter()
            .filter(|address| is_web(address))
            .cloned()
            .collect(),
        checked: heading.checked,
        change: heading.change,
        stories: stories::stories(session, is_learning),
        edited: is_edited(&session.text, &session.loaded.scenario.id),
        is_learning,
        can_undo: session.history.can_undo(),
        can_redo: session.history.can_redo(),
        buttons: [
            Place::Scenario,
            Place::Learn,
            Place::Share,
            Place::HeaderStart,
            Place::Header,
            Place::HeaderInWords,
            Place::HeaderEnd,
        ]
        .into_iter()
        .flat_map(|place| context.buttons(place))
        .collect(),
    }
}

/// A shared text may be hostile: an address is a link only if it leads to the web (no `javascript:`).
fn is_web(address: &str) -> bool {
    ["https://", "http://"].iter().any(|scheme| address.starts_with(scheme))
}

fn title(session: &Session, entry: &PresetListing) -> String {
    in_language(&entry.summary().title, session.language)
        .map_or_else(|| entry.preset.id.to_owned(), |title| title.to_string())
}

pub fn share(session: &Session) -> Share {
    let fragment = session.link.clone();
    let class = if fragment.is_empty() {
        LinkClass::None
    } else if !fragment.starts_with("1/s/") && !fragment.contains("/s.") && !fragment.contains("/1/s/") {
        LinkClass::Short
    } else {
        match link::length_class(&fragment) {
            LengthClass::Comfortable => LinkClass::Medium,
            LengthClass::Long => LinkClass::Long,
            LengthClass::TooLong => LinkClass::None,
        }
    };
    Share {
        text: match session.no_link {
            Some(_) => texts::no_link_short(session.language).to_owned(),
            None => texts::link_length(session.language, &fragment.len()),
        },
        fragment,
        class,
        copied: session.copied,
    }
}
