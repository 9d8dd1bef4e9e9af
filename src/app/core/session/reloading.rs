//! Replaces the open text by a newer version of its file, and keeps the reader's faults and play head.

use super::Session;
use crate::app::core::design_text::{faults_of, with_faults_of};
use crate::judge::load;
use std::rc::Rc;

/// Two versions of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reload {
    pub before: Rc<str>,
    pub after: Rc<str>,
    /// The fault lines were edited in the file, so they replace the reader's.
    pub has_new_faults: bool,
}

/// The reader's faults outlast versions with errors, such as a half-written file.
#[derive(Clone, Debug, Default)]
pub(super) struct MovedFaults {
    /// A text with the reader's fault lines, if these differ from the file's.
    text: Option<Rc<str>>,
    /// Text of the run after the last reload. Any other text has been changed by the reader.
    reloaded: Option<Rc<str>>,
}

impl Session {
    /// One step that can be undone. A version with errors is shown as it is, so that its line numbers are those of the file.
    pub fn reload(&mut self, reload: Reload) {
        let shown = self.loaded.text.clone();
        if self.moved_faults.reloaded.as_ref() != Some(&shown) && !self.has_never_run() {
            self.moved_faults.text = (faults_of(&shown) != faults_of(&reload.before)).then(|| shown.clone());
        }
        let moved = self.moved_faults.text.take().filter(|_| !reload.has_new_faults);
        let text = match &moved {
            Some(moved) if load::read(&reload.after).is_ok() => {
                // A fault line may follow the last line.
                let end = if reload.after.ends_with('\n') { "" } else { "\n" };
                with_faults_of(moved, &format!("{}{end}", reload.after)).into()
            }
            _ => reload.after,
        };
        // A shorter run shows its end; the next version may be long enough again.
        let head = self.head;
        self.edit(text);
        self.head = head;
        self.unsaved = false;
        self.moved_faults = MovedFaults {
            text: moved,
            reloaded: Some(self.loaded.text.clone()),
        };
    }
}
