//! The followed file, and the commands that show its latest save.

use crate::app::core::command::{Command, Opening};
use crate::app::core::design_text::{faults_of, same_design};
use crate::app::core::kept::DocumentId;
use crate::app::core::session::{FileNotice, Greeting, NoticeKind, Reload, Session, Tab};
use crate::export::link::{SharedScenario, SharedView};
use crate::judge::load;
use crate::language::fault_lines::is_fault_line;
use std::rc::Rc;

/// The file as it is now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FollowingMessage {
    /// Empty for standard input, which is shown once and not followed.
    pub name: Rc<str>,
    pub content: FileContent,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileContent {
    /// With or without errors.
    Scenario(Rc<str>),
    /// A diagram, a log or a script to import.
    Import(Rc<str>),
    Missing,
    Unreadable,
    /// The server does not answer, or serves another file.
    Stopped,
    /// This browser does not have the key.
    Locked,
}

impl FollowingMessage {
    /// Reads the texts that `page/open.js` sends: kind of content, name of the file, text.
    pub fn of(texts: &[String]) -> Option<FollowingMessage> {
        let [kind, name, text] = texts else { return None };
        let content = match kind.as_str() {
            "scenario" => FileContent::Scenario(text.as_str().into()),
            "import" => FileContent::Import(text.as_str().into()),
            "missing" => FileContent::Missing,
            "stopped" => FileContent::Stopped,
            "locked" => FileContent::Locked,
            _ => FileContent::Unreadable,
        };
        let name = name.as_str().into();
        Some(FollowingMessage { name, content })
    }
}

#[derive(Clone, Debug, Default)]
pub struct FollowingState {
    /// Waits for the end of a drag.
    pending: Option<FollowingMessage>,
    /// The latest text of the file.
    saved: Option<Rc<str>>,
    /// The document that shows the file.
    document: Option<DocumentId>,
    /// The last save that had faults and no errors. A half-written file often lacks its faults.
    with_faults: Rc<str>,
}

impl FollowingState {
    pub fn receive(&mut self, message: FollowingMessage) -> Vec<Command> {
        self.pending = Some(message);
        Vec::new()
    }

    pub fn has_shown_file(&self) -> bool {
        self.saved.is_some()
    }

    /// Returns the commands that show what has happened to the file.
    pub fn sync(&mut self, session: &Session) -> Vec<Command> {
        if self.document.is_none() && self.saved.as_ref() == Some(&session.text) {
            self.document = Some(session.document);
        }
        let Some(FollowingMessage { name, content }) = self.pending.take_if(|_| !session.is_dragging()) else {
            return Vec::new();
        };
        let notify = |notice| Command::Notify(NoticeKind::File(name.clone(), notice));
        let past = session.notices.iter().filter(|notice| is_about_last_save(&notice.kind));
        let mut commands: Vec<Command> = past.map(|notice| Command::DismissNotice(notice.id)).collect();
        let was_shown = self.has_shown_file();
        commands.extend(match content {
            FileContent::Missing => vec![notify(FileNotice::Missing)],
            FileContent::Unreadable => vec![notify(FileNotice::Unreadable)],
            FileContent::Stopped => vec![notify(FileNotice::Stopped)],
            FileContent::Locked => vec![notify(FileNotice::Locked)],
            // The file was missing for a while, and is back unchanged.
            FileContent::Scenario(text) | FileContent::Import(text) if self.saved.as_ref() == Some(&text) => vec![],
            FileContent::Scenario(text) => {
                let is_valid = load::read(&text).is_ok();
                // The reader has the text in an editor, and often a narrow window beside it: the program opens only for errors.
                let panel = match is_valid {
                    true => Command::SelectTab(Tab::CLOSED),
                    false => Command::ShowProgram,
                };
                let panel = (session.tab == Tab::CLOSED).then_some(panel);
                self.show(text, is_valid, session).into_iter().chain(panel).collect()
            }
            FileContent::Import(text) => {
                self.saved = Some(text.clone());
                vec![Command::ImportAgain(text)]
            }
        });
        let begins = self.has_shown_file() && !was_shown && !name.is_empty();
        commands.extend(begins.then(|| notify(FileNotice::Followed)));
        commands
    }

    fn show(&mut self, text: Rc<str>, is_valid: bool, session: &Session) -> Option<Command> {
        let has_new_faults = is_valid && self.note_faults(&text);
        match self.saved.replace(text.clone()) {
            Some(before) if self.document == Some(session.document) => Some(Command::Reload(Reload {
                before,
                after: text,
                has_new_faults,
            })),
            // The page was reloaded, and its address has the file with the reader's faults and play head.
            None if session.greeting == Greeting::None && same_design(&text, &session.text) => {
                self.document = Some(session.document);
                None
            }
            _ => {
                self.document = None;
                Some(Command::Open(Opening::Link(SharedScenario {
                    text: text.to_string(),
                    view: SharedView::default(),
                })))
            }
        }
    }

    /// Returns true if a valid text has other faults than before.
    fn note_faults(&mut self, text: &Rc<str>) -> bool {
        let faults = faults_of(text);
        // The beginning of a fault line can be a valid one.
        let unfinished = text.rsplit('\n').next().filter(|line| is_fault_line(line));
        let is_cut = unfinished.is_some_and(|start| {
            let mut lines = self.with_faults.lines();
            lines.any(|line| line != start && line.starts_with(start))
        });
        if faults.is_empty() || is_cut {
            return false;
        }
        faults != faults_of(&std::mem::replace(&mut self.with_faults, text.clone()))
    }
}

fn is_about_last_save(notice: &NoticeKind) -> bool {
    match notice {
        NoticeKind::File(_, notice) => *notice != FileNotice::Followed,
        other => *other == NoticeKind::NoScenarioInFile,
    }
}
