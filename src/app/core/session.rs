//! The open text and how it is looked at. Features read it; the root changes it by their commands.

use crate::app::core::cover::Cover;
use crate::app::core::design_controls::{DesignControls, Offered};
use crate::app::core::history::History;
use crate::app::core::kept::{DocumentId, InvalidEdit, TextBehindAddress};
use crate::app::core::long_run::LongRun;
use crate::app::core::play_head::{PlayHead, Speed, step_line};
use crate::app::core::presets::{self, PresetListing};
use crate::app::core::revision::Revision;
use crate::app::core::scenario::{DESIGN_LIMITS, LoadedScenario};
use crate::base::fact::EventId;
use crate::base::texts::Language;
use crate::export::columns::HalfColumns;
use crate::judge::load::TextError;
use crate::judge::verdict::Verdict;
use crate::search::KeptChecks;
use std::collections::BTreeMap;
use std::rc::Rc;

pub use crate::app::core::values::{
    FileNotice, Greeting, MarkerId, Notice, NoticeId, NoticeKind, Overlay, Tab, ThemeChoice,
};
pub use reloading::Reload;

mod editing;
mod followed_item;
mod reloading;

/// Cloning it is cheap: what is large is shared.
#[derive(Clone, Debug)]
pub struct Session {
    /// The text as typed. The run and all views are derived from it.
    pub text: Rc<str>,
    /// Changes with each opened text; edits keep it.
    pub document: DocumentId,
    next_document: DocumentId,
    /// Errors of the text. Then `loaded` belongs to the last text without errors.
    pub errors: Rc<[TextError]>,
    pub loaded: Rc<LoadedScenario>,
    /// The rest of a run that was too long to be made at once.
    pub long_run: Option<LongRun>,
    /// The play head as the reader has set it. See [`Session::head_in_run`] for the one that is shown.
    pub head: PlayHead,
    /// The reader has not moved the play head, so it shows the decisive step of whatever run is open.
    follows_story: bool,
    pub playing: bool,
    pub speed: Speed,
    /// Set by the root after each update, as the open lesson asks.
    pub cover: Cover,
    /// Several designs are on show, so the address is that of their comparison.
    pub is_comparing: bool,
    pub selected: Option<MarkerId>,
    /// Scenario and play head before the drag.
    before_drag: Option<(Rc<LoadedScenario>, PlayHead, bool)>,
    moved_faults: reloading::MovedFaults,
    followed: followed_item::FollowedItem,
    pub history: History,
    /// The first valid text of this document.
    pub opened: Option<Rc<str>>,
    /// Offers that were taken for this document.
    pub revision: Option<Rc<Revision>>,
    /// The last document that came as a link.
    pub linked_document: Option<DocumentId>,
    /// Card, offers, switches, *Compare* and *Share* take their results from here.
    pub(crate) checks: KeptChecks,
    pub design_controls: DesignControls,
    /// Typed edits that were neither kept by the browser, nor shared, nor discarded.
    pub unsaved: bool,
    pub notices: Vec<Notice>,
    next_notice: NoticeId,
    pub language: Language,
    pub theme: ThemeChoice,
    pub tab: Tab,
    /// The program is not a preset's, and has not been in sight since it came.
    pub is_program_unread: bool,
    /// The last question in the search of *Examples*.
    pub search: Rc<str>,
    pub greeting: Greeting,
    pub overlay: Option<Overlay>,
    /// The fragment of what is open, as of the last change that was not part of a drag; empty if no link can hold it.
    pub link: Rc<str>,
    /// The reason for an empty `link`.
    pub no_link: Option<crate::export::link::LinkError>,
    /// The link has stand-ins for secrets of the text.
    pub link_hides_secrets: bool,
    pub copied: bool,
    /// Public address of the page, without a fragment; empty outside of a browser.
    pub page: Rc<str>,
    /// Each preset has a plain page beside this one, as after `make dist`.
    pub has_plain_pages: bool,
    /// Part of another page: only the result, the system picture and the timeline are shown.
    pub is_embedded: bool,
    pub presets: Rc<[PresetListing]>,
    /// The address no longer holds what is open; the root writes it at the end of an update.
    pub address: Option<AddressChange>,
    /// The verdict of the shown run has not been announced.
    pub unannounced: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AddressChange {
    Replace,
    /// The browser's Back returns to what was open before.
    Push,
}

impl Session {
    pub fn new(loaded: LoadedScenario, start: &StartOptions) -> Session {
        Session {
            text: loaded.text.clone(),
            opened: Some(loaded.text.clone()),
            document: 0,
            next_document: 1,
            errors: Rc::new([]),
            loaded: Rc::new(loaded),
            long_run: None,
            head: PlayHead::End,
            follows_story: true,
            playing: false,
            speed: Speed::default(),
            cover: Cover::Nothing,
            is_comparing: false,
            selected: None,
            before_drag: None,
            moved_faults: reloading::MovedFaults::default(),
            followed: followed_item::FollowedItem::default(),
            history: History::default(),
            revision: None,
            linked_document: None,
            checks: KeptChecks::new(DESIGN_LIMITS),
            design_controls: DesignControls::ALL,
            unsaved: false,
            notices: Vec::new(),
            next_notice: 0,
            language: start.language,
            theme: start.theme,
            tab: Tab::CLOSED,
            is_program_unread: false,
            greeting: match start.fragment.trim_start_matches('#') {
                "" if start.first_drag_done => Greeting::Return,
                "" => Greeting::FirstVisit,
                _ => Greeting::None,
            },
            search: "".into(),
            overlay: None,
            link: "".into(),
            no_link: None,
            link_hides_secrets: false,
            copied: false,
            page: "".into(),
            has_plain_pages: false,
            is_embedded: false,
            presets: presets::all(),
            address: Some(AddressChange::Replace),
            unannounced: false,
        }
    }

    /// The text has errors, so the run that is shown belongs to an earlier one. Then fault lines cannot be edited: which line is
    /// which marker is not known.
    pub fn is_outdated(&self) -> bool {
        !self.errors.is_empty()
    }

    /// Returns the address to share. That of a preset is its plain page, whose title and picture chat programs show.
    pub fn public_link(&self, fragment: &str) -> String {
        let id = &*self.loaded.scenario.id;
        let is_alone = !self.is_comparing && !crate::export::link::learning::is_learning(fragment);
        let has_page = self.has_plain_pages && is_alone && !presets::is_edited(&self.text, id);
        let listing = self.presets.iter().find(|listing| has_page && listing.preset.id == id);
        let title = listing.and_then(|listing| presets::in_language(&listing.summary().title, self.language));
        let path = title.map(|title| crate::export::link::page_address(&title, self.language));
        format!("{}{}#{fragment}", self.page, path.unwrap_or_default())
    }

    /// The controls that may change the design. An embedded page has none.
    pub fn controls(&self) -> &DesignControls {
        static EMBEDDED: DesignControls = DesignControls::NONE;
        if self.is_embedded {
            &EMBEDDED
        } else {
            &self.design_controls
        }
    }

    /// True if the boxes of the picture have menus. A lesson and an embedded page keep to their own controls.
    pub fn has_menus(&self) -> bool {
        self.controls().offered == Offered::All
    }

    /// True for one service with one step and one table, which the reader can build on. A promise would need a second place.
    pub(crate) fn is_beginning_of_system(&self) -> bool {
        let (loaded, program) = (&self.loaded, self.loaded.program());
        let has_one_table = program.databases.len() == 1 && program.relations().count() == 1;
        let has_one_step = matches!(&program.services[..], [only] if only.steps.len() == 1);
        let is_bare = has_one_step && has_one_table && loaded.scenario.promises.is_empty();
        let has_result = loaded.run.verdict() != Verdict::NothingPromised;
        is_bare && !has_result && self.has_menus() && !self.is_outdated() && loaded.draft().is_none()
    }

    /// True while a pointer holds a marker or the slider of a number.
    pub fn is_dragging(&self) -> bool {
        self.before_drag.is_some()
    }

    /// Adds a notice; the same one is not shown twice.
    pub fn notify(&mut self, kind: NoticeKind) {
        self.notices.retain(|notice| notice.kind != kind);
        self.notices.push(Notice {
            id: self.next_notice,
            kind,
        });
        self.next_notice += 1;
    }

    pub fn select(&mut self, marker: Option<MarkerId>) {
        let before = self.selected;
        self.selected = marker.filter(|marker| *marker < self.loaded.faults.len());
        if self.selected != before && self.loaded.faults.len() > 1 {
            self.address.get_or_insert(AddressChange::Replace);
        }
    }

    // --- The play head ------------------------------------------------------------------------------------------------

    /// The play head in the open run: after a number of events, or at the end.
    pub fn head_in_run(&self) -> PlayHead {
        self.cover.limit(match self.is_at_opening() {
            true if self.cover.hides_run() => PlayHead::End,
            true => self.opening(),
            false => self.head.within(&self.loaded.run.trace.events),
        })
    }

    /// The event after which the run opens: its decisive step or the last effect of the items shown. None for its end.
    pub fn opening_event(&self) -> Option<EventId> {
        let run = &self.loaded.run;
        let decisive = run.decisive(&self.loaded.scenario);
        match self.loaded.excerpt() {
            Some(_) => decisive.opening_among(&run.trace, &run.assessment, &|event| run.columns.shows(event)),
            None => decisive.opening,
        }
    }

    fn opening(&self) -> PlayHead {
        let head = self.opening_event().map_or(PlayHead::End, PlayHead::after_event);
        head.within(&self.loaded.run.trace.events)
    }

    pub fn is_at_opening(&self) -> bool {
        self.follows_story
    }

    /// Puts the play head into the open run; `None` selects the step at which the run opens.
    fn put_head(&mut self, head: Option<PlayHead>) {
        self.follows_story = head.is_none();
        self.head = head.unwrap_or(PlayHead::End).within(&self.loaded.run.trace.events);
    }

    /// The play head as the link of a comparison has it.
    pub fn head_in_time(&self) -> PlayHead {
        self.head.in_time(&self.loaded.run.trace.events)
    }

    /// Events after the play head are not drawn.
    pub fn hides_future(&self) -> bool {
        self.playing || self.cover.hides_run()
    }

    pub fn is_at_start(&self) -> bool {
        self.head_in_run() == PlayHead::After(0)
    }

    pub fn is_at_end(&self) -> bool {
        self.head_in_run() == self.cover.limit(PlayHead::End)
    }

    /// The play head on the timeline.
    pub fn head_position(&self) -> HalfColumns {
        let columns = &self.loaded.run.columns;
        match self.head_in_run() {
            PlayHead::After(happened) => columns.after(happened.checked_sub(1)),
            PlayHead::End | PlayHead::At(_) => columns.end(),
        }
    }

    /// The play head at a position on the timeline.
    pub fn head_at(&self, position: HalfColumns) -> PlayHead {
        let run = &self.loaded.run;
        match run.columns.event_before(position) {
            _ if position >= run.columns.end() => PlayHead::End,
            Some(event) => PlayHead::after_event(event).within(&run.trace.events),
            None => PlayHead::After(0),
        }
    }

    pub fn move_head(&mut self, head: PlayHead, playing: bool) {
        self.playing = playing;
        self.put_head(Some(head));
        self.address = Some(AddressChange::Replace);
    }

    /// Puts the play head on the first step of this line, if the run has one. The excerpt comes first.
    pub fn show_step(&mut self, line: u32) {
        let run = &self.loaded.run;
        let steps = run
            .trace
            .events
            .iter()
            .zip(0..)
            .filter(|(event, _)| step_line(event) == Some(line));
        if let Some((_, event)) = steps.min_by_key(|(_, id)| !run.columns.shows(*id)) {
            self.move_head(PlayHead::after_event(event), false);
        }
    }

    /// Begins or ends a comparison. `head` is that of its link; one at the end leaves the run at its opening.
    pub fn compare(&mut self, is_comparing: bool, head: Option<PlayHead>) {
        self.is_comparing = is_comparing;
        if let Some(head) = head.filter(|head| *head != PlayHead::End) {
            self.put_head(Some(head));
        }
    }
}

/// Data that the browser gives when the page opens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StartOptions {
    /// Remembered, or the browser's; see `Language::from_code`.
    pub language: Language,
    pub theme: ThemeChoice,
    /// The address's fragment, with or without `#`; may be empty.
    pub fragment: String,
    /// The hint on the first marker is no longer needed.
    pub first_drag_done: bool,
    /// Fewest changes with which each exercise was solved.
    pub bests: BTreeMap<String, u32>,
    pub invalid_edit: Option<InvalidEdit>,
    /// The edit that the storage refused before this tab was loaded again.
    pub refused_edit: Option<Rc<str>>,
    pub text_behind_address: Option<TextBehindAddress>,
}
