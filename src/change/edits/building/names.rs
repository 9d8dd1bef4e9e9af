//! Names for new parts. The result has a German noun for each table and queue of these lists (`verdict/nouns.txt`).

use super::flow::Flow;
use super::spelling::lowercase;
use super::statuses::Statuses;
use crate::change::edits::reading::editable::{Editable, free};
use crate::change::edits::reading::statuses::quoted;
use crate::change::edits::reading::words::mentions;
use crate::judge::verdict::singular;
use crate::language::outline::Block;
use crate::model::program::Relation;

/// The id of a system that began with *Build it by clicking*.
pub(super) const BUILT_ID: &str = "My-system";

pub(super) const TABLES: [&str; 4] = ["bookings", "reservations", "vouchers", "reminders"];
pub(super) const QUEUES: [&str; 4] = ["events", "notifications", "messages", "commands"];
pub(super) const PROVIDERS: [&str; 3] = ["provider", "carrier", "supplier"];
/// With these names the calls of a party are told as mails.
pub(super) const MAIL_SERVERS: [&str; 2] = ["mailer", "mail_server"];

pub(super) const REFUSALS: [&str; 1] = ["refusals"];
pub(super) const REFUNDS: &str = "refunds";
pub(super) const HOOKS: &str = "hooks";
pub(super) const JOBS: [&str; 3] = ["Job", "Sweeper", "Scheduler"];

/// Statuses: of a refused item, after a web hook, after a job, and after any other message.
pub(super) const REFUSED: [&str; 2] = ["cancelled", "refused"];
pub(super) const CALLED_BACK: [&str; 3] = ["paid", "confirmed", "settled"];
pub(super) const POLLED: [&str; 3] = ["done", "closed", "archived"];
const ANSWERED: [&str; 5] = ["confirmed", "accepted", "approved", "completed", "finished"];
/// The table of a sender, and the status that its message then stands for.
const WORK_DONE: [(&str, &str); 6] = [
    ("parcels", "packed"),
    ("invoices", "billed"),
    ("shipments", "shipped"),
    ("credits", "credited"),
    ("bookings", "booked"),
    ("reservations", "reserved"),
];

/// The handler of a new service.
pub(super) const HANDLER: &str = "request";

/// A service, and the table of its work.
const CONSUMERS: [(&str, &str); 6] = [
    ("Warehouse", "parcels"),
    ("Billing", "invoices"),
    ("Shipping", "shipments"),
    ("Loyalty", "credits"),
    ("Support", "tickets"),
    ("Analytics", "reports"),
];

fn is_taken(editable: &Editable<'_>, name: &str) -> bool {
    let mut blocks = editable.blocks.iter().flat_map(Block::descendants);
    blocks.any(|block| mentions(&block.words, name))
}

/// The first of the names that the text does not have, or else the first with a number.
pub(super) fn unused(editable: &Editable<'_>, names: &[&str]) -> String {
    match names.iter().find(|name| !is_taken(editable, name)) {
        Some(name) => (*name).to_owned(),
        None => free(names[0], |name| is_taken(editable, name)),
    }
}

/// The names of a new consumer or called service, and of its table.
pub(super) fn consumer(editable: &Editable<'_>) -> (String, String) {
    let is_free = |(service, table): &(&str, &str)| !is_taken(editable, service) && !is_taken(editable, table);
    let (service, table) = CONSUMERS.into_iter().find(is_free).unwrap_or(CONSUMERS[0]);
    (unused(editable, &[service]), unused(editable, &[table]))
}

/// The literal that begins the id of a message in this queue: `'command-'`.
pub(super) fn id_prefix(queue: &str) -> String {
    match queue {
        "events" => "'evt-'".to_owned(),
        _ => format!("'{}-'", singular(queue).as_deref().unwrap_or(queue)),
    }
}

/// The name of a service's own database.
pub(super) fn database_of(editable: &Editable<'_>, service: &str) -> String {
    let (program, name) = (&editable.scenario.program, lowercase(service));
    let is_queue = program.queues.iter().any(|queue| *queue.name == name);
    match name == service || is_queue || program.party(&name).is_some() {
        true => unused(editable, &[&format!("{name}_db")]),
        false => name,
    }
}

/// The first of the statuses that the text does not have, or else the first with a number.
pub(super) fn unused_status(editable: &Editable<'_>, statuses: &[&str]) -> String {
    let is_used = |status: &str| is_taken(editable, &quoted(status));
    match statuses.iter().find(|status| !is_used(status)) {
        Some(status) => (*status).to_owned(),
        None => free(statuses[0], is_used),
    }
}

/// The status that a message sets: the name of its queue if that says what has happened, or else the work of its sender.
pub(super) fn status_for(editable: &Editable<'_>, queue: u16, present: &Statuses) -> String {
    let (program, flow) = (&editable.scenario.program, Flow::of(editable));
    let name = program
        .topics_of(queue)
        .next()
        .map_or(&program.queues[usize::from(queue)].name, |topic| &topic.name);
    let words = lowercase(name);
    let told = words
        .rsplit('_')
        .next()
        .filter(|word| word.ends_with("ed") || ["paid", "sent", "done"].contains(word));

    let work = flow
        .writers(Relation::Queue(queue))
        .into_iter()
        .flat_map(|sender| flow.targets(sender));
    let done = work.filter_map(|table| {
        WORK_DONE
            .iter()
            .find(|(name, _)| *name == program.short_relation_name(table))
    });
    let mut fitting = told.into_iter().chain(done.map(|(_, status)| *status));
    let status = fitting.find(|status| !present.path.iter().chain(&present.refused).any(|other| other == status));
    status.map_or_else(|| unused_status(editable, &ANSWERED), str::to_owned)
}
