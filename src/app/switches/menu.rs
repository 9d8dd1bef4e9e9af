//! The open menu: that of one box, or *Design*. Each addition, renaming and removal is one edit of the text.

use crate::app::core::command::{Command, Effect};
use crate::app::core::session::{NoticeKind, Overlay, Session};
use crate::change::edits::building::{self, Additions, NameProblem, Named, Obstacle};
use crate::model::program::Program;
use crate::model::program::part::Part;

pub const MENU: Overlay = Overlay::Dialog("box-menu");

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MenuMessage {
    /// Opens the menu of the part with this key.
    Open(String),
    /// Closes the menu, and no other dialog.
    Close,
    /// Makes the addition with this number.
    Add(usize),
    Rename(String),
    /// Renames the database of a table, or the broker of a queue.
    RenameOwner(String),
    /// Renames the topic of a queue.
    RenameTopic(String),
    /// Renames the first table of a service.
    RenameTable(String),
    Remove,
    /// Puts the crash at the worst point of the service.
    Crash,
    ShowInProgram,
}

impl MenuMessage {
    pub fn is_renaming(&self) -> bool {
        matches!(
            self,
            MenuMessage::Rename(_)
                | MenuMessage::RenameOwner(_)
                | MenuMessage::RenameTopic(_)
                | MenuMessage::RenameTable(_)
        )
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Menu {
    /// Counts the menus that were opened. A renaming keeps it.
    pub number: u32,
    /// The key of its part; none for *Design*.
    pub part: Option<String>,
    /// An addition has just made the part, so its name is offered for typing over.
    pub is_new: bool,
    /// The answer to the last click, if the picture does not show it.
    pub note: Option<MenuNote>,
    /// Those of an earlier text stay until a slice has found the new ones, so that no button vanishes under the pointer.
    pub additions: Option<Additions>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum MenuNote {
    NotRenamed(Named, String, NameProblem),
    /// The name that a part has kept and the reason, in the menu that an addition has opened since.
    KeptName(String, Box<MenuNote>),
    /// With its new name, an outside party can take an idempotency key, or no longer can.
    TakesKey(bool),
    NotRemoved(Obstacle),
    NotAdded,
    /// The promise of a new consumer has replaced that of the queue with this name.
    ReplacedPromise(String),
}

impl Menu {
    /// The menu that follows this one.
    pub fn next(&self, part: Option<String>) -> Menu {
        Menu {
            number: self.number.wrapping_add(1),
            part,
            ..Menu::default()
        }
    }

    pub fn part_in(&self, program: &Program) -> Option<Part> {
        Part::find(program, self.part.as_ref()?)
    }

    /// True until a run has checked each addition to the open text.
    pub fn is_pending(&self, session: &Session) -> bool {
        let is_done = |additions: &Additions| additions.text == session.loaded.text && !additions.is_pending();
        self.part_in(session.loaded.program()).is_some() && !self.additions.as_ref().is_some_and(is_done)
    }

    /// Computes one slice.
    pub fn advance(&mut self, session: &Session) {
        match &mut self.additions {
            Some(additions) if additions.text == session.loaded.text => additions.advance(),
            _ => self.find_additions(session),
        }
    }

    fn find_additions(&mut self, session: &Session) {
        let loaded = &session.loaded;
        if self
            .additions
            .as_ref()
            .is_none_or(|additions| additions.text != loaded.text)
        {
            let part = self.part_in(loaded.program());
            self.additions = part.map(|part| Additions::of(&loaded.text, &loaded.current_scenario(), part));
        }
    }

    pub fn update(&mut self, message: MenuMessage, session: &Session) -> Vec<Command> {
        let is_open = session.overlay == Some(MENU);
        // A name can arrive after the click that has closed its menu.
        let applies = is_open || message.is_renaming() && session.has_menus();
        let program = session.loaded.program();
        let part = self.part_in(program).filter(|_| applies);
        match (message, part) {
            (MenuMessage::Open(key), _) => self.open(&key, session),
            (MenuMessage::Close, _) if is_open => vec![Command::Show(None)],
            (MenuMessage::Close, _) | (_, None) => Vec::new(),
            (MenuMessage::ShowInProgram, Some(part)) => show_in_program(part, session),
            _ if session.is_outdated() => vec![Command::Notify(NoticeKind::ErrorsFirst)],
            (MenuMessage::Add(number), Some(part)) => self.add(part, number, session),
            (MenuMessage::Rename(name), Some(part)) => self.rename(Some(Named::Part(part)), &name, session),
            (MenuMessage::RenameOwner(name), Some(part)) => {
                self.rename(Some(Named::Part(part).owner(program)), &name, session)
            }
            (MenuMessage::RenameTopic(name), Some(part)) => self.rename(Named::topic_of(program, part), &name, session),
            (MenuMessage::RenameTable(name), Some(part)) => self.rename(Named::table_of(program, part), &name, session),
            (MenuMessage::Remove, Some(part)) => self.remove(part, session),
            (MenuMessage::Crash, Some(Part::Service(service))) => {
                vec![Command::Show(None), Command::CrashService(service)]
            }
            (MenuMessage::Crash, Some(_)) => Vec::new(),
        }
    }

    /// A database or broker with one part stands for that part.
    fn open(&mut self, key: &str, session: &Session) -> Vec<Command> {
        let program = session.loaded.program();
        let Some(part) = Part::find(program, key).filter(|_| session.has_menus()) else {
            return Vec::new();
        };
        let part = match part.members(program)[..] {
            [only] => only,
            _ => part,
        };
        *self = self.next(Some(part.key(program)));
        vec![Command::Show(Some(MENU))]
    }

    /// The menu of the new part opens.
    fn add(&mut self, part: Part, number: usize, session: &Session) -> Vec<Command> {
        self.find_additions(session);
        let Some(addition) = self.additions.as_mut().and_then(|additions| additions.take(number)) else {
            self.note = Some(MenuNote::NotAdded);
            return Vec::new();
        };
        let last_note = self.note.take();
        if addition.new_part.is_some() {
            *self = self.next(addition.new_part);
            self.is_new = true;
        }
        if addition.replaces_promise {
            let queue = part.name(session.loaded.program());
            self.note = Some(MenuNote::ReplacedPromise(queue.to_owned()));
        }
        // The same click may have ended the typing of a name.
        if let Some(refusal @ MenuNote::NotRenamed(renamed, ..)) = last_note {
            let name = renamed.name(session.loaded.program());
            self.note = Some(MenuNote::KeptName(name.to_owned(), Box::new(refusal)));
        }
        vec![Command::Edit(addition.text.into())]
    }

    fn rename(&mut self, named: Option<Named>, typed: &str, session: &Session) -> Vec<Command> {
        let Some(named) = named else { return Vec::new() };
        let (old, name) = (
            named.name(session.loaded.program()),
            building::without_spaces(named, typed),
        );
        self.note = None;
        if name == old {
            return Vec::new();
        }
        match building::renamed(&session.text, &session.loaded.current_scenario(), named, &name) {
            Ok((text, program)) => {
                let takes_key = building::can_take_key(&name);
                if matches!(named, Named::Part(Part::Outside(_))) && takes_key != building::can_take_key(old) {
                    self.note = Some(MenuNote::TakesKey(takes_key));
                }
                let shown = self.part_in(session.loaded.program());
                self.part = shown.map(|shown| shown.key(&program));
                vec![Command::Edit(text.into())]
            }
            Err(problem) => {
                self.note = Some(MenuNote::NotRenamed(named, name, problem));
                Vec::new()
            }
        }
    }

    fn remove(&mut self, part: Part, session: &Session) -> Vec<Command> {
        if matches!(part, Part::Database(_) | Part::Broker(_)) {
            return Vec::new();
        }
        match building::without(&session.text, &session.loaded.current_scenario(), part) {
            Ok(text) => vec![Command::Show(None), Command::Edit(text.into())],
            Err(obstacle) => {
                self.note = Some(MenuNote::NotRemoved(obstacle));
                Vec::new()
            }
        }
    }
}

fn show_in_program(part: Part, session: &Session) -> Vec<Command> {
    let loaded = &session.loaded;
    let mut declared = building::declared_lines(&loaded.text, &loaded.scenario).into_iter();
    let line = declared.find(|(own, ..)| *own == part).map(|(_, line, _)| line);
    let shown = [Command::Show(None), Command::ShowProgram];
    shown
        .into_iter()
        .chain(line.map(Effect::FocusLine).map(Command::Do))
        .collect()
}
