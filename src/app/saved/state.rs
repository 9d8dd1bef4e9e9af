//! Tracks the saved scenarios, and the changes that are not written yet.

use super::look::Looks;
use super::replacement::{is_emptied, is_other_scenario};
use crate::app::core::command::{Command, Effect, Opening, Preference};
use crate::app::core::design_text::same_design;
use crate::app::core::earlier_design::earlier_text;
use crate::app::core::kept::{
    DocumentId, InvalidEdit, KeptKey, KeptScenario, StorageAnswer, StorageRequest, TextBehindAddress,
};
use crate::app::core::presets::{self, PresetSummary};
use crate::app::core::session::{NoticeKind, Overlay, Session, StartOptions};
use crate::base::texts::Language;
use crate::export::title::Title;
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub struct SavedState {
    /// The latest first, as far as this page knows: other tabs may have changed them.
    pub scenarios: Vec<SavedScenario>,
    /// Each can be restored while the page is open.
    pub deleted: Vec<SavedScenario>,
    documents: BTreeMap<DocumentId, SavedDocument>,
    is_picker_open: bool,
    /// The reader has been told that the storage refuses texts.
    is_refused: bool,
    /// A text that the storage has refused before it was open: a paste, a file, or an edit before a reload.
    refused_text: Option<Rc<str>>,
    /// The refused edit that the tab remembers for its next reload.
    remembered: Option<Rc<str>>,
    behind_address: Option<TextBehindAddress>,
    /// As an earlier version of the page has stored it.
    invalid_edit: Option<InvalidEdit>,
    /// The last text that was pasted over the whole editor, until it is written.
    pasted: Option<Rc<str>>,
}

#[derive(Clone, Debug)]
pub struct SavedScenario {
    pub kept: KeptScenario,
    summary: OnceCell<PresetSummary>,
    changed_titles: OnceCell<Option<[String; Language::ALL.len()]>>,
}

impl SavedScenario {
    /// The title of a changed preset; none for any other text.
    pub fn changed_title(&self, language: Language) -> Option<String> {
        let titles = self.changed_titles.get_or_init(|| {
            let text = &self.kept.text;
            presets::text(presets::origin(text))?;
            let scenario = crate::language::parse_if_valid(text)?;
            let faults = scenario.bare_faults();
            Some(Language::ALL.map(|language| Title::of(text, &scenario, &faults, language).line(language)))
        });
        Some(titles.as_ref()?[language as usize].clone())
    }

    /// Read when it is first shown, not with each typed letter.
    pub fn summary(&self) -> &PresetSummary {
        self.summary.get_or_init(|| match PresetSummary::of(&self.kept.text) {
            summary if summary.title.is_empty() => PresetSummary::of_head(&self.kept.text),
            summary => summary,
        })
    }
}

impl From<KeptScenario> for SavedScenario {
    fn from(kept: KeptScenario) -> SavedScenario {
        SavedScenario {
            summary: OnceCell::new(),
            changed_titles: OnceCell::new(),
            kept,
        }
    }
}

#[derive(Clone, Debug)]
struct SavedDocument {
    /// The text as it was opened. It is kept only once it differs by more than faults.
    opened: Rc<str>,
    /// The last text that was not empty.
    last: Rc<str>,
    /// The text that was open then. It differs from `last` while the reader looks at a run.
    shown: Rc<str>,
    looks: Looks,
    kept: Option<KeptScenario>,
    /// It was first kept because of an edit, so undoing all edits removes it.
    is_new: bool,
    /// The answer to a write is due. A second write before it would take the first one for that of another tab.
    is_writing: bool,
    /// The storage has refused the last write.
    is_refused: bool,
    /// The texts that another scenario has replaced in the editor. Undo returns to them.
    replaced: Vec<Rc<str>>,
}

impl SavedDocument {
    /// Lets the open text count as typed into an empty editor, so that it is written, or else reported and remembered.
    fn count_as_typed(&mut self) {
        (self.opened, self.last, self.shown) = ("".into(), "".into(), "".into());
    }

    /// Makes a text the last one. A different scenario does not overwrite the stored one.
    fn advance(&mut self, text: &Rc<str>, is_other: bool, scenarios: &[SavedScenario]) {
        let before = std::mem::replace(&mut self.last, text.clone());
        if is_other || self.replaced.contains(text) {
            self.replaced.retain(|replaced| replaced != text);
            self.replaced.push(before);
            self.kept = kept_as(text, scenarios, None);
            self.is_new = false;
        }
    }
}

/// Returns the kept scenario that has this text, or that this text is a stored edit of.
fn kept_as(text: &str, scenarios: &[SavedScenario], edit: Option<&InvalidEdit>) -> Option<KeptScenario> {
    let find = |text: &str| scenarios.iter().find(|saved| *saved.kept.text == *text);
    let edit = edit.filter(|edit| *edit.text == *text);
    let saved = find(text).or_else(|| find(&edit?.before));
    saved.map(|saved| saved.kept.clone())
}

impl SavedState {
    pub fn new(start: &StartOptions) -> SavedState {
        SavedState {
            invalid_edit: start.invalid_edit.clone(),
            refused_text: start.refused_edit.clone(),
            remembered: start.refused_edit.clone(),
            behind_address: start.text_behind_address.clone(),
            ..SavedState::default()
        }
    }

    /// Keeps the open text after each edit, with or without errors.
    pub fn sync(&mut self, session: &Session) -> Vec<Command> {
        if session.is_dragging() {
            return Vec::new();
        }
        let is_picker_open = matches!(session.overlay, Some(Overlay::Picker | Overlay::Adding));
        let was_picker_open = std::mem::replace(&mut self.is_picker_open, is_picker_open);
        // Other tabs may have written something since.
        let is_listed = is_picker_open && !was_picker_open || self.documents.is_empty();
        let list = is_listed.then_some(StorageRequest::List);
        let write = self.sync_document(session);
        let requests = list.into_iter().chain(write);
        let mut commands: Vec<Command> = requests.map(Effect::Storage).map(Command::Do).collect();
        if session.unsaved && self.is_as_opened(session) {
            commands.push(Command::Kept);
        }
        commands.extend(self.remember_refused_edit(session));
        commands.extend(self.unrepaired_of_opened(session).map(Command::RestoreUnrepaired));
        commands
    }

    /// The stored design before the repair of a scenario that has just been opened.
    fn unrepaired_of_opened(&self, session: &Session) -> Option<Rc<str>> {
        let kept = self.documents.get(&session.document)?.kept.as_ref()?;
        let is_as_opened = session.opened.as_ref() == Some(&kept.text) && session.text == kept.text;
        kept.unrepaired
            .clone()
            .filter(|unrepaired| is_as_opened && *unrepaired != kept.text)
    }

    /// The tab remembers the open text for as long as the storage refuses it.
    fn remember_refused_edit(&mut self, session: &Session) -> Option<Command> {
        let document = self.documents.get(&session.document)?;
        let edit = document.is_refused.then(|| document.last.clone());
        if document.is_writing || edit == self.remembered {
            return None;
        }
        self.remembered = edit.clone();
        Some(Command::Do(Effect::Store(Preference::RefusedEdit(edit))))
    }

    /// Lets the tab remember the reader's text for as long as the address does not hold it. The link must be up to date.
    pub fn remember_text_behind_address(&mut self, session: &Session) -> Option<Effect> {
        let document = self
            .documents
            .get(&session.document)
            .filter(|_| !session.is_dragging())?;
        let text = match document.shown == session.text {
            true => &document.last,
            false => &session.text,
        };
        let is_in_address = session.no_link.is_none() && *text == session.text && !session.link_hides_secrets;
        let behind = (!is_in_address).then(|| TextBehindAddress {
            fragment: session.link.clone(),
            text: text.clone(),
        });
        if behind == self.behind_address {
            return None;
        }
        self.behind_address.clone_from(&behind);
        Some(Effect::Store(Preference::TextBehindAddress(behind)))
    }

    /// True if all edits of the open document are undone, so that nothing is left to keep.
    fn is_as_opened(&self, session: &Session) -> bool {
        let document = self.documents.get(&session.document);
        document.is_some_and(|document| same_design(&document.opened, &document.looks.readers_text(&session.text)))
    }

    /// The next text of this document comes from a file, and counts as opened. What was kept of it stays as it is.
    pub fn restart(&mut self, document: DocumentId) {
        self.documents.remove(&document);
    }

    /// This text is pasted over the whole editor.
    pub(crate) fn note_paste(&mut self, text: Rc<str>) {
        self.pasted = Some(text);
    }

    /// While this run is open, `source` is stored in its place.
    pub(crate) fn note_look(&mut self, document: DocumentId, run: Rc<str>, source: &Rc<str>) {
        if let Some(document) = self.documents.get_mut(&document) {
            document.looks.add(run, source);
        }
    }

    fn sync_document(&mut self, session: &Session) -> Option<StorageRequest> {
        let document = self.documents.entry(session.document).or_insert_with(|| SavedDocument {
            last: session.text.clone(),
            shown: session.text.clone(),
            opened: session.text.clone(),
            looks: Looks::default(),
            kept: kept_as(&session.text, &self.scenarios, self.invalid_edit.as_ref()),
            is_new: false,
            is_writing: false,
            is_refused: false,
            replaced: Vec::new(),
        });
        if self.refused_text.take_if(|text| *text == session.text).is_some() {
            document.count_as_typed();
        }
        // An emptied editor must not wipe what is kept.
        if is_emptied(&session.text) || document.is_writing || document.shown == session.text {
            return None;
        }
        let shown_before = std::mem::replace(&mut document.shown, session.text.clone());
        let text = &document.looks.readers_text(&session.text);
        if document.last == *text {
            return None;
        }
        let is_pasted = self.pasted.take().is_some_and(|pasted| pasted == *text);
        let is_other =
            is_other_scenario(&document.last, text, is_pasted) || document.looks.is_edit_of_run(&shown_before, session);
        document.advance(text, is_other, &self.scenarios);
        document.is_refused = false;
        if *text == session.text {
            document.looks.forget_runs_of_own_design();
        }

        let is_edited = !same_design(&document.opened, text);
        if document.is_new && !is_edited {
            document.is_new = false;
            return document.kept.take().map(StorageRequest::Remove);
        }
        document.is_writing = is_edited || document.kept.is_some();
        document.is_writing.then(|| StorageRequest::Write {
            document: Some(session.document),
            before: document.kept.clone(),
            text: text.clone(),
            unrepaired: session
                .revision
                .as_ref()
                .and_then(|_| earlier_text(session))
                .map(Rc::from),
        })
    }

    pub fn receive(&mut self, answer: StorageAnswer, session: &Session) -> Vec<Command> {
        match answer {
            StorageAnswer::Listed(kept) => {
                self.scenarios = kept.into_iter().map(SavedScenario::from).collect();
                for document in self.documents.values_mut().filter(|document| document.kept.is_none()) {
                    document.kept = kept_as(&document.last, &self.scenarios, self.invalid_edit.as_ref());
                }
                Vec::new()
            }
            StorageAnswer::Written {
                document,
                kept,
                is_copy,
            } => {
                self.is_refused = false;
                let mut is_open = document == Some(session.document);
                if let Some(document) = document.and_then(|id| self.documents.get_mut(&id)) {
                    is_open &= kept.text == document.looks.readers_text(&session.text);
                    document.is_writing = false;
                    document.is_new |= document.kept.is_none();
                    document.kept = Some(kept.clone());
                }
                self.replace(kept);
                let copied = is_copy.then_some(Command::Notify(NoticeKind::KeptAsCopy));
                let mut commands = Vec::from_iter(copied);
                if is_open {
                    commands.push(Command::Kept);
                }
                commands
            }
            StorageAnswer::Refused => self.refused(session),
            StorageAnswer::NotAdded(text) => self.not_added(text, session),
        }
    }

    /// The text opens, also as one of several: the tab can remember only the open one, and the picker would cover the notice.
    fn not_added(&mut self, text: Rc<str>, session: &Session) -> Vec<Command> {
        let shown = match text == session.text {
            true => Command::Show(None),
            false => Command::Open(Opening::Design(text.clone())),
        };
        (self.refused_text, self.is_refused) = (Some(text), true);
        vec![Command::Notify(NoticeKind::NotKept), shown]
    }

    fn refused(&mut self, session: &Session) -> Vec<Command> {
        let mut commands = Vec::new();
        if self
            .documents
            .get(&session.document)
            .is_some_and(|document| document.is_writing)
        {
            commands.push(Command::NotKept);
        }
        for document in self.documents.values_mut() {
            document.is_refused |= std::mem::take(&mut document.is_writing);
        }
        if !std::mem::replace(&mut self.is_refused, true) {
            commands.push(Command::Notify(NoticeKind::NotKept));
        }
        commands
    }

    fn replace(&mut self, kept: KeptScenario) {
        match self.scenarios.iter_mut().find(|saved| saved.kept.key == kept.key) {
            Some(saved) => *saved = kept.into(),
            None => self.scenarios.insert(0, kept.into()),
        }
    }

    pub fn find(&self, key: KeptKey) -> Option<&SavedScenario> {
        self.scenarios.iter().find(|saved| saved.kept.key == key)
    }

    /// Whether the open document is kept under this key.
    pub fn is_open(&self, key: KeptKey, session: &Session) -> bool {
        let document = self.documents.get(&session.document);
        document
            .and_then(|document| document.kept.as_ref())
            .is_some_and(|kept| kept.key == key)
    }

    /// A deleted text is kept again only after another edit.
    pub fn delete(&mut self, key: KeptKey) -> Option<KeptScenario> {
        let at = self.scenarios.iter().position(|saved| saved.kept.key == key)?;
        let saved = self.scenarios.remove(at);
        for document in self.documents.values_mut() {
            if document.kept.take_if(|kept| kept.key == key).is_some() {
                document.opened = document.last.clone();
                document.is_new = false;
            }
        }
        let kept = saved.kept.clone();
        self.deleted.push(saved);
        Some(kept)
    }

    /// The scenario is listed again at once, so that no row of the list moves.
    pub fn take_deleted(&mut self, index: usize) -> Option<KeptScenario> {
        let saved = (index < self.deleted.len()).then(|| self.deleted.remove(index))?;
        let kept = saved.kept.clone();
        if self.find(kept.key).is_none() {
            let at = self.scenarios.partition_point(|other| other.kept.key > kept.key);
            self.scenarios.insert(at, saved);
        }
        Some(kept)
    }
}
