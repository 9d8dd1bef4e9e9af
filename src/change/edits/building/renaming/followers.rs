//! Finds the *followers* of a renaming: the parts and topics that belong to the renamed one, and have its name in theirs.

use crate::change::edits::building::named::Named;
use crate::change::edits::building::spelling::{place_of, with_replaced};
use crate::model::program::part::Part;
use crate::model::program::{Exhausted, Program};

pub(super) struct Follower {
    pub named: Named,
    /// Its new name, and a second choice in case that is taken or a keyword.
    pub names: [String; 2],
}

pub(super) fn of(program: &Program, renamed: Named, new: &str) -> Vec<Follower> {
    let old = renamed.name(program);
    let follower = |named: Named| {
        let present = named.name(program);
        let name = with_replaced(present, old, new).filter(|name| name != present)?;
        let second_choice = match named {
            Named::Part(Part::Database(_)) => format!("{name}_db"),
            _ => format!("{name}_2"),
        };
        Some(Follower {
            named,
            names: [name, second_choice],
        })
    };
    let others = Named::all(program).filter(|other| *other != renamed && belongs_to(program, *other, renamed));
    others.filter_map(follower).collect()
}

fn belongs_to(program: &Program, other: Named, renamed: Named) -> bool {
    match renamed {
        Named::Part(Part::Service(service)) => {
            can_follow_service(program, other, service) && !has_closer_namesake(program, other, service)
        }
        Named::Part(queue @ Part::Queue(_)) => {
            let source = Named::topic_of(program, queue).unwrap_or(renamed);
            other == source || filled_by(program, source).contains(&other)
        }
        Named::Topic(_) => filled_by(program, renamed).contains(&other),
        Named::Part(_) => false,
    }
}

/// True for a database of the service, a relay, a queue and a topic.
fn can_follow_service(program: &Program, other: Named, service: u16) -> bool {
    match other {
        Named::Part(Part::Database(database)) => program.services[usize::from(service)].databases.contains(&database),
        Named::Part(Part::Service(_)) => {
            is_relay(other.name(program)) && !is_relay(Part::Service(service).name(program))
        }
        _ => other.is_in_broker(),
    }
}

fn is_relay(service: &str) -> bool {
    place_of("relay", service).is_some()
}

/// `events_mail_worker` is named after `MailWorker`, and not after `Mail`.
fn has_closer_namesake(program: &Program, other: Named, service: u16) -> bool {
    let shared_length = |service: u16| {
        let place = place_of(Part::Service(service).name(program), other.name(program));
        place.map_or(0, |place| place.len())
    };
    let mut rivals = (0..program.services.len() as u16).filter(|rival| can_follow_service(program, other, *rival));
    rivals.any(|rival| shared_length(rival) > shared_length(service))
}

/// A queue or the queues of a topic, with their dead-letter queues.
fn filled_by(program: &Program, source: Named) -> Vec<Named> {
    let queues = match source {
        Named::Topic(topic) => program.topics[topic].queues.clone(),
        Named::Part(Part::Queue(queue)) => vec![queue],
        Named::Part(_) => Vec::new(),
    };
    let with_dead_letters = |queue: u16| match program.queues[usize::from(queue)].exhausted {
        Exhausted::Dead(dead) => vec![queue, dead],
        Exhausted::Drop | Exhausted::Keep => vec![queue],
    };
    let filled = queues.into_iter().flat_map(with_dead_letters);
    filled.map(|queue| Named::Part(Part::Queue(queue))).collect()
}
