//! Names for new parts. The result has a German noun for each table and queue of these lists (`verdict/nouns.txt`).

use super::spelling::lowercase;
use crate::change::edits::reading::editable::{Editable, free};
use crate::change::edits::reading::words::mentions;
use crate::judge::verdict::singular;
use crate::language::outline::Block;

/// The id of a system that began with *Build it by clicking*.
pub(super) const BUILT_ID: &str = "My-system";

pub(super) const TABLES: [&str; 4] = ["bookings", "reservations", "vouchers", "reminders"];
pub(super) const QUEUES: [&str; 4] = ["events", "notifications", "messages", "commands"];
pub(super) const PROVIDERS: [&str; 3] = ["provider", "carrier", "supplier"];
/// With these names a party takes no idempotency key.
pub(super) const MAIL_SERVERS: [&str; 2] = ["mailer", "mail_server"];

/// Begins the id of a message in `events`.
pub(super) const EVENT_PREFIX: &str = "'evt-'";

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
        "events" => EVENT_PREFIX.to_owned(),
        _ => format!("'{}-'", singular(queue)),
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
