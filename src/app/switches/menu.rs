//! The open menu: that of one box, or *Design*. Each addition, renaming and removal is one edit of the text.

use crate::app::core::command::{Command, Effect};
use crate::app::core::session::{NoticeKind, Overlay, Session};
use crate::change::edits::building::{self, Additions, Draft, NameProblem, Named, Obstacle};
use crate::model::program::Program;
use crate::model::program::inputs::ServiceInput;
use crate::model::program::part::Part;

pub const MENU: Overlay = Overlay::Dialog("box-menu");

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MenuMessage {
    /// Opens the menu of the part with this key.
    Open(String),
    /// Closes the menu, and no other dialog.
    Close,
    /// Shows the additions to another input of its service.
    ChooseInput(usize),
    /// Makes the addition with this number.
    Add(usize),
    Rename(String),
    /// Renames the database of a table, or the broker of a queue.
    RenameOwner(String),
    /// Renames the topic of a queue.
    RenameTopic(String),
    /// Renames the first table of a service.
    RenameTable(String),
    /// The present name of a status, and the new one.
    RenameStatus(String, String),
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
                | MenuMessage::RenameStatus(..)
        )
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Menu {
    /// Counts the menus that were opened. A renaming keeps it.
    pub number: u32,
    /// The key of its part; none for *Design*.
    pub part: Option<String>,
    /// The input of a service that was clicked. Without one, the additions are those of the first.
    pub input: Option<usize>,
    /// The statuses that it offers for typing over.
    pub statuses: Vec<String>,
    /// An addition has just made the part or input, so its name is offered for typing over.
    pub is_new: bool,
    /// The answer to the last click, if the picture does not show it.
    pub note: Option<MenuNote>,
    /// Those of an earlier text stay until a slice has found the new ones, so that no button vanishes under the pointer.
    pub additions: Option<Additions>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum MenuNote {
    NotRenamed(Named, String, NameProblem),
    StatusNotRenamed(String, NameProblem),
    /// The name that a part has kept and the reason, in the menu that an addition has opened since.
    KeptName(String, Box<MenuNote>),
    NotRemoved(Obstacle),
    NotAdded,
    /// The promise of a new consumer or reader has replaced that of the queue with this name.
    ReplacedPromise(String),
}

impl Menu {
    /// The menu that follows this one.
    pub fn next(&self, key: Option<&str>) -> Menu {
        let (part, input) = key.map(Part::split_key).unzip();
        Menu {
            number: self.number.wrapping_add(1),
            part: part.map(str::to_owned),
            input: input.flatten(),
            ..Menu::default()
        }
    }

    pub fn part_in(&self, program: &Program) -> Option<Part> {
        Part::find(program, self.part.as_ref()?)
    }

    /// The service and the number of the input that *Remove* takes: a `receive` that was clicked, beside other inputs.
    pub fn removable_input(&self, program: &Program) -> Option<(u16, usize)> {
        let (Part::Service(service), input) = self.part_in(program).zip(self.input)? else {
            return None;
        };
        let inputs = ServiceInput::all(program, service);
        (inputs.len() > 1 && inputs.get(input)?.queue(program).is_some()).then_some((service, input))
    }

    fn current_additions(&mut self, session: &Session) -> Option<&mut Additions> {
        let is_current = self.has_additions_for(session);
        self.additions.as_mut().filter(|_| is_current)
    }

    fn has_additions_for(&self, session: &Session) -> bool {
        let additions = self.additions.as_ref();
        additions.is_some_and(|additions| {
            additions.text == session.loaded.text && additions.input == self.input.unwrap_or(0)
        })
    }

    /// True until a run has checked each addition to the open text.
    pub fn is_pending(&self, session: &Session) -> bool {
        let is_done = self.has_additions_for(session) && !self.additions.as_ref().is_some_and(Additions::is_pending);
        self.part_in(session.loaded.program()).is_some() && !is_done
    }

    /// Computes one slice.
    pub fn advance(&mut self, session: &Session) {
        match self.current_additions(session) {
            Some(additions) => additions.advance(),
            None => self.find_additions(session),
        }
    }

    fn find_additions(&mut self, session: &Session) {
        let (loaded, input) = (&session.loaded, self.input.unwrap_or(0));
        if let Some(part) = self
            .part_in(loaded.program())
            .filter(|_| !self.has_additions_for(session))
        {
            let scenario = loaded.current_scenario();
            self.statuses = building::statuses_of(&loaded.text, &scenario, part, input);
            self.additions = Some(Additions::of(&loaded.text, &scenario, part, input));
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
            (MenuMessage::ChooseInput(input), Some(_)) => {
                (self.input, self.is_new, self.note) = (Some(input), false, None);
                Vec::new()
            }
            _ if session.is_outdated() => vec![Command::Notify(NoticeKind::ErrorsFirst)],
            (MenuMessage::Add(number), Some(part)) => self.add(part, number, session),
            (MenuMessage::Rename(name), Some(part)) => self.rename(Some(Named::Part(part)), &name, session),
            (MenuMessage::RenameOwner(name), Some(part)) => {
                self.rename(Some(Named::Part(part).owner(program)), &name, session)
            }
            (MenuMessage::RenameTopic(name), Some(part)) => self.rename(Named::topic_of(program, part), &name, session),
            (MenuMessage::RenameTable(name), Some(part)) => self.rename(Named::table_of(program, part), &name, session),
            (MenuMessage::RenameStatus(old, new), Some(_)) => self.rename_status(&old, new.trim(), session),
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
        let (key, input) = Part::split_key(key);
        let Some(part) = Part::find(program, key).filter(|_| session.has_menus()) else {
            return Vec::new();
        };
        let part = match part.members(program)[..] {
            [only] => only,
            _ => part,
        };
        *self = self.next(Some(&part.key(program)));
        self.input = input;
        vec![Command::Show(Some(MENU))]
    }

    /// The menu of the new part opens.
    fn add(&mut self, part: Part, number: usize, session: &Session) -> Vec<Command> {
        self.find_additions(session);
        let Some(addition) = self.additions.as_mut().and_then(|additions| additions.take(number)) else {
            self.note = Some(MenuNote::NotAdded);
            return Vec::new();
        };
        self.apply(part, addition, session)
    }

    /// `part` is the one to which it is added.
    pub fn apply(&mut self, part: Part, addition: Draft, session: &Session) -> Vec<Command> {
        let last_note = self.note.take();
        if let Some(key) = &addition.new_part {
            *self = self.next(Some(key));
            self.is_new = self.input.is_none() || addition.new_status.is_some();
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

    fn rename_status(&mut self, old: &str, new: &str, session: &Session) -> Vec<Command> {
        self.note = None;
        if new == old {
            return Vec::new();
        }
        match building::renamed_status(&session.text, &session.loaded.current_scenario(), old, new) {
            Ok(text) => vec![Command::Edit(text.into())],
            Err(problem) => {
                self.note = Some(MenuNote::StatusNotRenamed(new.to_owned(), problem));
                Vec::new()
            }
        }
    }

    fn remove(&mut self, part: Part, session: &Session) -> Vec<Command> {
        if matches!(part, Part::Database(_) | Part::Broker(_)) {
            return Vec::new();
        }
        let scenario = session.loaded.current_scenario();
        let rest = match self.removable_input(&scenario.program) {
            Some((service, input)) => building::without_input(&session.text, &scenario, service, input),
            None => building::without(&session.text, &scenario, part),
        };
        match rest {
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
