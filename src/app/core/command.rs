//! Commands: what a feature or one of its components asks of the root. Effects: what the root asks of the browser.

use crate::app::core::kept::{StorageRequest, TextBehindAddress};
use crate::app::core::play_head::{PlayHead, Speed};
use crate::app::core::scenario::LoadedScenario;
use crate::app::core::search_protocol::WorkerCommand;
use crate::app::core::session::Reload;
use crate::app::core::values::{MarkerId, NoticeId, NoticeKind, Overlay, Tab, ThemeChoice};
use crate::base::texts::Language;
use crate::change::edits::Offer;
use crate::model::program::Fault;
use std::rc::Rc;

pub use crate::app::core::values::Opening;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Opens something else. Asks first if typed edits would be replaced.
    Open(Opening),
    /// Opens the fragment of an address, with or without `#` (start of the page, `hashchange`, a pasted link).
    OpenLink(Rc<str>),
    /// Opens the scenario of a lesson's step. If it `replaces` another step, undo does not return to that one.
    OpenStep {
        text: Rc<str>,
        replaces: bool,
    },
    /// Shows a run of the open document with the play head at a place or, with `None`, at its decisive step.
    ShowRun {
        text: Rc<str>,
        head: Option<PlayHead>,
    },
    /// Imports a text that is no scenario: what was pasted on the page, or a file.
    Import(Rc<str>),
    /// Imports files that were opened together with others, and only stores their scenarios.
    ImportAll(Vec<Rc<str>>),
    /// Opens a link, a lesson, scenarios or a text to import.
    OpenPasted(Rc<str>),
    /// Imports the followed file, with the answers that its last version had.
    ImportAgain(Rc<str>),
    /// Shows a newer version of the followed file.
    Reload(Reload),
    /// Changes the text. One undo entry.
    Edit(Rc<str>),
    /// The same, and the play head goes to the decisive step of the new run, as after a drag.
    MoveFault(Rc<str>),
    /// Shows a run that was made from the reader's text, such as that of a doubt. One undo entry. The browser stores only `source`.
    Look {
        run: Rc<str>,
        source: Rc<str>,
    },
    /// Changes a value by a key. Changes in one line are one undo entry, until [`Command::EditDone`].
    Adjust(Rc<str>),
    /// Takes an offered change of the design. One undo entry.
    Revise(Rc<Offer>),
    /// The whole text after a keystroke. Only the program is redrawn. The text is run at the next pause, or before any other message.
    Type(Rc<str>),
    /// The whole text of the editor. Edits in one line are one undo entry.
    EditText(Rc<str>),
    /// The whole text of the editor, after a paste that may have replaced all of it. One undo entry.
    Paste(Rc<str>),
    /// The editor lost focus: the next edit is an undo entry of its own.
    EditDone,
    Undo,
    Redo,

    /// Begins a drag: from now on [`Command::Preview`] shows other runs, until `EndPreview` keeps the last one or none.
    StartPreview,
    Preview(Rc<LoadedScenario>),
    EndPreview {
        keep: bool,
    },

    Select(Option<MarkerId>),
    /// Selects the last marker of exactly this fault; `focus` gives it the keyboard focus, too.
    SelectFault {
        fault: Fault,
        focus: bool,
    },
    /// A click on the gutter of a line (from 1): a crash after the first visit that happened there; a further click on the
    /// same line moves it to the next visit, after the last one it is removed.
    Gutter {
        line: u32,
    },

    /// Puts the crash at the worst point of the service with this number.
    CrashService(u16),

    /// Moves the play head and stops playing.
    MovePlayHead(PlayHead),
    /// Moves the play head to the first step of this line (from 1), if the run has one.
    ShowStep {
        line: u32,
    },
    /// Moves the play head and keeps playing.
    Play(PlayHead),
    /// The play head's range input: steps, or common instants while designs are compared.
    Scrub(i32),
    SetSpeed(Speed),
    /// Follows the item with this index in the list of a large run or, with `None`, shows all.
    FollowItem(Option<usize>),
    /// Begins or ends a comparison, with the play head of its link if it has come from one.
    Compare {
        is_comparing: bool,
        head: Option<PlayHead>,
    },

    /// Opens a panel or, with [`Tab::CLOSED`], closes it.
    SelectTab(Tab),
    /// Opens the program, unless it is in sight.
    ShowProgram,
    CloseGreeting,
    /// The search of *Examples* has this text when it is opened again.
    KeepSearch(Rc<str>),
    /// Opens an overlay or, with `None`, closes it.
    Show(Option<Overlay>),
    SetLanguage(Language),
    SetTheme(ThemeChoice),
    Share,
    /// The browser keeps the open text, so it may be replaced without a question.
    Kept,
    /// The storage has refused the open text.
    NotKept,
    /// The open scenario was stored with this design before its repair.
    RestoreUnrepaired(Rc<str>),
    /// The browser copied the link (or could not).
    Copied(bool),
    /// The scenario or its faults have changed: write the link to the address bar.
    UpdateAddress,
    /// The same, and the browser's Back returns to the address before.
    PushAddress,
    Notify(NoticeKind),
    DismissNotice(NoticeId),
    /// Answers a question notice: replace what is open by what was asked for.
    ConfirmReplace(NoticeId),
    /// Does the action of this id.
    Act(&'static str),
    Do(Effect),
}

impl Command {
    /// True if the command changes the open document, or begins a preview of a change.
    pub fn is_edit(&self) -> bool {
        use Command::{Adjust, Edit, EditText, Gutter, Look, MoveFault, Paste, Revise, Show, Type};
        matches!(
            self,
            Edit(_)
                | MoveFault(_)
                | Look { .. }
                | Adjust(_)
                | Revise(_)
                | Type(_)
                | EditText(_)
                | Paste(_)
                | Gutter { .. }
                | Show(Some(Overlay::Menu(_)))
        )
    }
}

/// An action of the browser after an update. The root component runs them in sequence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// `history.replaceState`: the address always holds the link of what is open (fragment without `#`).
    ReplaceFragment(String),
    /// `history.pushState`: another scenario was opened; Back returns to the one before.
    PushFragment(String),
    /// The full link's fragment goes to the clipboard (the page puts its own address in front); answered by
    /// [`Command::Copied`].
    CopyLink(String),
    /// A table goes to the clipboard; answered by the comparison's `MatrixCopied`.
    CopyText(String),
    /// A comment or a snippet goes to the clipboard; answered by `Copied` of the menu *Share*.
    CopyShared(String),
    /// A diagram goes to the clipboard; answered by `Copied` of the import.
    CopyDiagram(String),
    /// Draws an SVG file and saves it as PNG.
    SavePng {
        name: String,
        svg: String,
    },
    /// Opens the browser's own menu for sharing.
    OpenSystemSheet {
        title: String,
        address: String,
    },
    /// Loads the page again; the address holds what is open.
    Reload,
    /// Reads or changes the scenarios that the browser keeps; answered by the message `Answer` of the reader's scenarios.
    Storage(StorageRequest),
    SaveFile {
        name: String,
        text: String,
    },
    /// Remember for the next visit.
    Store(Preference),
    /// Continue playing after this many milliseconds of real time.
    StartTimer(u32),
    /// Compute the next slice as soon as the page has answered what waits.
    NextSliceSoon,
    /// Report a pause in dragging or typing, unless this is asked for again within this many milliseconds of real time.
    AwaitPause(u32),
    FocusNextPart {
        backwards: bool,
    },
    FocusMarker(MarkerId),
    /// Show this line of the program (from 1), with the caret in it.
    FocusLine(u32),
    /// Put the keyboard focus on the open guess in the table of a diagram.
    FocusGuess,
    /// Put the keyboard focus on a strip's cell: index of the lane, index of the snap point.
    FocusCell {
        lane: usize,
        point: usize,
    },
    /// Put the keyboard focus on the button that shifts a compared design to that side.
    FocusShift {
        design: usize,
        later: bool,
    },
    /// Say this in the polite live region.
    Announce(String),
    Search(WorkerCommand),
}

/// Remembered between visits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Preference {
    Language(Language),
    Theme(ThemeChoice),
    FirstDragDone,
    /// The welcome of a first visit has been shown and is over.
    Welcomed,
    /// Fewest changes with which an exercise was solved: its id, and the number. `None` forgets it.
    Best(&'static str, Option<u32>),
    /// The key of a lesson's step, and how it was done. `None` forgets it.
    Step(String, Option<&'static str>),
    LargeType(bool),
    /// The edit that the storage has refused. It is remembered only while the tab is open. `None` forgets it.
    RefusedEdit(Option<Rc<str>>),
    /// It is remembered in the same way.
    TextBehindAddress(Option<TextBehindAddress>),
}
