//! Opening and editing texts. Nothing here takes away a reader's text without asking or a way back.

use super::{AddressChange, NoticeId, NoticeKind, Overlay, Session};
use crate::app::core::cover::Cover;
use crate::app::core::design_text::scenario_id;
use crate::app::core::history::HistoryEntry;
use crate::app::core::kept::DocumentId;
use crate::app::core::line_difference::lines_missing_in;
use crate::app::core::long_run::LongRun;
use crate::app::core::play_head::PlayHead;
use crate::app::core::presets;
use crate::app::core::revision::Revision;
use crate::app::core::scenario::{EVENTS_AT_ONCE, JudgedRun, LoadedScenario};
use crate::app::core::values::Opening;
use crate::change::edits::Offer;
use crate::engine::simulation::Trace;
use crate::export::link::{self, Link, LinkError, SharedView};
use crate::judge::story::Decisive;
use std::rc::Rc;

/// Stands for the last valid text of a document that has had none.
const NOTHING_LOADED: &str = "scenario untitled\n";

impl Session {
    /// The open text has had errors since it was opened.
    pub fn has_never_run(&self) -> bool {
        self.is_outdated() && *self.loaded.text == *NOTHING_LOADED
    }

    // --- Opening ------------------------------------------------------------------------------------------------------

    /// Reads the fragment of an address. A link that cannot be opened changes nothing but the notices. Also returns the ids of the
    /// presets that have changed since the link was made.
    pub fn read_link(&mut self, received: &str) -> (Option<Opening>, Vec<&'static str>) {
        let read = link::read(received);
        let changed = read.as_ref().map_or(Vec::new(), |decoded| decoded.changed.clone());
        let opening = match read.map(|decoded| decoded.content) {
            Err(LinkError::Empty) => None,
            Err(error) => {
                self.notify(NoticeKind::BrokenLink(error));
                self.address = Some(AddressChange::Replace);
                None
            }
            // The page's own address, written a moment ago.
            Ok(_) if *self.link == *received.trim_start_matches('#') => None,
            Ok(Link::Scenario(shared)) => Some(Opening::Link(shared)),
            Ok(Link::Comparison(compared)) => Some(Opening::Comparison(compared)),
        };
        (opening, changed)
    }

    /// Whether something may be opened now. Says what is missing, and asks before typed edits are replaced.
    pub fn may_open(&mut self, opening: &Opening) -> bool {
        if let Opening::Preset(id) = opening
            && presets::text(id).is_none()
        {
            self.notify(NoticeKind::UnknownPreset(id.clone()));
            return false;
        }
        let (linked, is_link) = match opening {
            Opening::Link(shared) | Opening::Prediction(shared) => (Some(&shared.text), true),
            Opening::Lesson(_) => (None, true),
            Opening::Comparison(compared) => (compared.texts.get(compared.open), true),
            Opening::Preset(_) | Opening::Design(_) | Opening::Building(_) => (None, false),
        };
        if !self.unsaved || linked.is_some_and(|linked| **linked == *self.text) {
            return true;
        }
        self.notify(NoticeKind::Replace(opening.clone()));
        // A dialog would cover the question.
        self.overlay = None;
        if is_link {
            self.address = Some(AddressChange::Replace);
        }
        false
    }

    /// Opens a text as a step that can be undone and that the browser's Back returns from.
    pub fn open(&mut self, text: Rc<str>) {
        // The help stays: its examples are opened beside it.
        self.overlay = self.overlay.filter(|overlay| *overlay == Overlay::Help);
        if text == self.text {
            return;
        }
        self.history.push(self.entry());
        self.open_document(text);
    }

    /// Opens a text as a new document, also if it is the open one. See [`Command::OpenStep`](crate::app::core::command::Command::OpenStep).
    pub fn open_step(&mut self, text: Rc<str>, replaces: bool) {
        self.overlay = None;
        match replaces {
            true => self.history.forget(self.document),
            false => self.history.push(self.entry()),
        }
        self.open_document(text);
    }

    /// The number that the next opened text gets.
    pub fn next_document(&self) -> DocumentId {
        self.next_document
    }

    fn open_document(&mut self, text: Rc<str>) {
        self.forget_notices_of_openings();
        self.begin_document(&text);
        self.unsaved = false;
        self.put_head(None);
        self.playing = false;
        self.selected = None;
        self.load(text);
        self.address = Some(AddressChange::Push);
        self.unannounced = true;
    }

    /// Opens a text that came with a link, and puts the play head where it was; without one, at the opening of its run.
    pub fn open_shared(&mut self, text: &str, head: Option<PlayHead>) {
        self.forget_notices_of_openings();
        if *text != *self.text {
            self.history.push(self.entry());
            self.begin_document(text);
            self.selected = None;
            self.load(text.into());
            self.linked_document = Some(self.document);
        }
        self.unsaved = false;
        self.playing = false;
        self.put_head(head);
        if let Some(long_run) = &mut self.long_run {
            long_run.linked_head = head.filter(|_| self.head == PlayHead::End);
        }
        self.address = Some(AddressChange::Replace);
        self.unannounced = true;
    }

    /// The document has changed, so notices about the one that is "still open" are wrong.
    fn forget_notices_of_openings(&mut self) {
        let is_over = |kind: &NoticeKind| {
            matches!(
                kind,
                NoticeKind::BrokenLink(_)
                    | NoticeKind::UnknownPreset(_)
                    | NoticeKind::Lesson(_)
                    | NoticeKind::EarlierPresets(_)
            )
        };
        self.notices.retain(|notice| !is_over(&notice.kind));
    }

    fn begin_document(&mut self, text: &str) {
        self.document = self.next_document;
        self.next_document += 1;
        (self.opened, self.cover) = (None, Cover::Nothing);
        // *Compare* opens the designs before and after a repair in turn.
        let is_compared = self.is_comparing && self.revision.as_ref().is_some_and(|revision| revision.has(text));
        if !is_compared {
            self.revision = None;
        }
        // If the new text has errors, the run of another program must not pass for its last valid one.
        if let Ok(empty) = LoadedScenario::of(NOTHING_LOADED.into(), EVENTS_AT_ONCE) {
            (self.loaded, self.long_run) = (Rc::new(empty), None);
        }
    }

    /// The answer to a question is yes: returns what was asked for.
    pub fn confirm(&mut self, id: NoticeId) -> Option<Opening> {
        let index = self.notices.iter().position(|notice| notice.id == id)?;
        self.unsaved = false;
        match self.notices.remove(index).kind {
            NoticeKind::Replace(opening) => Some(opening),
            NoticeKind::BrokenLink(_)
            | NoticeKind::PresetChanged(_)
            | NoticeKind::EarlierPresets(_)
            | NoticeKind::NoLink(_)
            | NoticeKind::UnknownPreset(_)
            | NoticeKind::ErrorsFirst
            | NoticeKind::AboutEdit(_)
            | NoticeKind::NotKept
            | NoticeKind::KeptAsCopy
            | NoticeKind::NoScenarioInFile
            | NoticeKind::FileLeftOut
            | NoticeKind::NotText(_)
            | NoticeKind::Lesson(_)
            | NoticeKind::CopyFailed
            | NoticeKind::File(..)
            | NoticeKind::NewVersion => None,
        }
    }

    /// The play head, the selected fault and the followed item as a link to one scenario carries them. A link without a play head opens at the decisive step.
    pub fn shared_view(&self) -> SharedView {
        SharedView {
            play_head: match self.head_in_run() {
                head if head == self.opening() => None,
                PlayHead::After(events) => Some(events),
                PlayHead::End | PlayHead::At(_) => u32::try_from(self.loaded.run.trace.events.len()).ok(),
            },
            fault: self
                .selected
                .filter(|_| self.loaded.faults.len() > 1)
                .and_then(|marker| marker.try_into().ok()),
            item: self.unusual_item().and_then(|item| item.try_into().ok()),
        }
    }

    // --- Editing ------------------------------------------------------------------------------------------------------

    fn entry(&self) -> HistoryEntry {
        HistoryEntry {
            text: self.text.clone(),
            document: self.document,
            head: self.head,
            opened: self.opened.clone(),
            revision: self.revision.clone(),
        }
    }

    /// Changes the text by a program's edit of a line: one step that can be undone.
    pub fn edit(&mut self, text: Rc<str>) {
        if text == self.text {
            return;
        }
        self.history.push(self.entry());
        self.load(text);
        self.address = Some(AddressChange::Replace);
        self.unannounced = true;
    }

    /// See [`Command::ShowRun`](crate::app::core::command::Command::ShowRun). The lesson that shows the run announces it.
    pub fn show_run(&mut self, text: Rc<str>, head: Option<PlayHead>) {
        self.edit(text);
        // The picture rests where the count of the result is true.
        let run = &self.loaded.run;
        let is_too_early = |head: &PlayHead| matches!(*head, PlayHead::After(happened) if !Decisive::has_counted_all(&run.trace, &run.assessment, happened));
        self.put_head(head.filter(|head| !is_too_early(head)));
        (self.playing, self.unannounced) = (false, false);
        self.address.get_or_insert(AddressChange::Replace);
    }

    /// Changes the text as an offer says, and remembers the design before.
    pub fn revise(&mut self, offer: &Offer) {
        let text: Rc<str> = offer.text.as_str().into();
        let revision = Revision::after(self.revision.as_deref(), &self.text, text.clone());
        self.edit(text);
        (self.revision, self.is_program_unread) = (Some(Rc::new(revision)), true);
    }

    /// Lets the open text count as made from this one.
    pub fn restore_unrepaired(&mut self, before: Rc<str>) {
        self.opened = Some(before.clone());
        let after = self.text.clone();
        self.revision = Some(Rc::new(Revision { before, after }));
    }

    /// Changes a value by a key. Changes in one line are one step that can be undone.
    pub fn adjust(&mut self, text: Rc<str>) {
        let unsaved = self.unsaved;
        self.unannounced |= text != self.text;
        self.edit_typed(text);
        self.unsaved = unsaved;
    }

    /// The text as it is being typed.
    pub fn edit_typed(&mut self, text: Rc<str>) {
        if text == self.text {
            return;
        }
        self.history.push_typed(self.entry(), &text);
        // Another scenario was pasted over this one.
        if scenario_id(&text) != scenario_id(&self.text) && lines_missing_in(&self.text, &text).len() > 1 {
            self.opened = None;
        }
        self.unsaved = true;
        self.load(text);
        self.address = Some(AddressChange::Replace);
    }

    pub fn undo(&mut self) {
        let entry = self.history.undo(self.entry());
        self.restore(entry);
    }

    pub fn redo(&mut self) {
        let entry = self.history.redo(self.entry());
        self.restore(entry);
    }

    fn restore(&mut self, entry: Option<HistoryEntry>) {
        let Some(entry) = entry else { return };
        self.document = entry.document;
        (self.opened, self.revision) = (entry.opened, entry.revision);
        self.load(entry.text);
        self.put_head(Some(entry.head).filter(|head| *head != PlayHead::End));
        self.address = Some(AddressChange::Replace);
        self.unannounced = true;
    }

    /// Makes a text the open one: reads, runs and judges it. If it has errors, the last run stays.
    fn load(&mut self, text: Rc<str>) {
        self.text = text.clone();
        self.copied = false;
        self.notices
            .retain(|notice| !matches!(notice.kind, NoticeKind::AboutEdit(_)));
        match LoadedScenario::of(text, EVENTS_AT_ONCE) {
            Err(errors) => self.errors = errors.into(),
            Ok(loaded) => self.adopt(Rc::new(loaded)),
        }
    }

    fn adopt(&mut self, loaded: Rc<LoadedScenario>) {
        self.opened.get_or_insert_with(|| loaded.text.clone());
        let markers = loaded.faults.len();
        self.errors = Rc::new([]);
        self.selected = self.selected.filter(|marker| *marker < markers);
        if matches!(self.overlay, Some(Overlay::Menu(marker)) if marker >= markers) {
            self.overlay = None;
        }
        let goes_on = loaded.run.is_cut() && !loaded.run.trace.last.is_endless();
        self.long_run = goes_on.then(|| LongRun::of(&loaded));
        self.show(loaded);
    }

    fn show(&mut self, loaded: Rc<LoadedScenario>) {
        self.head = self.head.within(&loaded.run.trace.events);
        self.loaded = loaded;
    }

    /// The whole of a long run takes the place of its beginning.
    pub fn finish_run(&mut self, trace: Trace) {
        let linked_head = self.long_run.take().and_then(|long_run| long_run.linked_head);
        self.head = linked_head.filter(|_| self.head == PlayHead::End).unwrap_or(self.head);
        let run = Rc::new(JudgedRun::judged(
            &self.loaded.scenario,
            &self.loaded.bare_faults(),
            trace,
            &self.loaded.undisturbed,
        ));
        self.show(Rc::new(LoadedScenario {
            run,
            ..(*self.loaded).clone()
        }));
        self.unannounced = true;
    }

    // --- Dragging -----------------------------------------------------------------------------------------------------

    pub fn start_preview(&mut self) {
        self.playing = false;
        self.before_drag = Some((self.loaded.clone(), self.head, self.follows_story));
    }

    /// Shows another run, at its decisive step.
    pub fn preview(&mut self, loaded: Rc<LoadedScenario>) {
        self.put_head(None);
        self.text = loaded.text.clone();
        self.show(loaded);
    }

    /// Back to what was open before the drag or, with `keep`, one undo entry to what was shown last. Its run is used as it is,
    /// unless it was cut or other lines have moved.
    pub fn end_preview(&mut self, keep: bool) {
        let Some((before, head, follows_story)) = self.before_drag.take() else {
            return;
        };
        let last = std::mem::replace(&mut self.loaded, before);
        self.text = self.loaded.text.clone();
        (self.head, self.follows_story) = (head, follows_story);
        if !keep {
            return;
        }
        if last.run.is_cut() || last.lines.len() != self.loaded.lines.len() {
            self.edit(last.text.clone());
            return self.put_head(None);
        }
        self.history.push(self.entry());
        self.text = last.text.clone();
        self.copied = false;
        self.put_head(None);
        self.adopt(last);
        self.address = Some(AddressChange::Replace);
        self.unannounced = true;
    }
}
