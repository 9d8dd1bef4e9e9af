//! A "+" that is dragged onto another box. The drop makes an addition that a menu has, too.

use super::menu::{MENU, Menu};
use crate::app::core::command::Command;
use crate::app::core::session::{NoticeKind, Session};
use crate::change::edits::building::Additions;
use crate::model::program::part::Part;
use crate::model::program::{Party, Program};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConnectionMessage {
    /// The "+" of the part or input with this key has left its place.
    Start(String),
    /// It is let go over the part with this key.
    Drop(String),
    Cancel,
}

#[derive(Clone, Debug)]
pub(super) struct Connection {
    pub from: Part,
    pub additions: Additions,
}

/// The part that a drop on a box means. A table or database stands for its first service.
pub(super) fn target(part: Part, program: &Program) -> Part {
    let Party::Database(database) = part.party(program) else {
        return part;
    };
    let mut services = (0..).zip(&program.services);
    let first = services.find(|(_, service)| service.databases.first() == Some(&database));
    first.map_or(part, |(number, _)| Part::Service(number))
}

pub(super) fn update(
    connection: &mut Option<Connection>,
    menu: &mut Menu,
    message: ConnectionMessage,
    session: &Session,
) -> Vec<Command> {
    let (held, loaded) = (connection.take(), &session.loaded);
    let find = |key: &str| Part::find(loaded.program(), Part::split_key(key).0).filter(|_| session.has_menus());
    match message {
        ConnectionMessage::Start(_) if session.is_outdated() => vec![Command::Notify(NoticeKind::ErrorsFirst)],
        ConnectionMessage::Start(key) => {
            let input = Part::split_key(&key).1.unwrap_or(0);
            *connection = find(&key).map(|from| Connection {
                from,
                additions: Additions::of_drag(&loaded.text, &loaded.current_scenario(), from, input),
            });
            vec![Command::Show(None)]
        }
        ConnectionMessage::Drop(key) => {
            let held = held.filter(|held| held.additions.text == loaded.text);
            let added = held.zip(find(&key)).and_then(|(mut held, part)| {
                let (number, _) = held.additions.towards(target(part, loaded.program()))?;
                Some((held.from, held.additions.take(number)?))
            });
            added.map_or_else(Vec::new, |(from, addition)| {
                [menu.apply(from, addition, session), vec![Command::Show(Some(MENU))]].concat()
            })
        }
        ConnectionMessage::Cancel => Vec::new(),
    }
}
