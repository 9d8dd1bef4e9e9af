//! The program that the harness runs: the text without `like`, completed with the defaults that the server reports.
//!
//! No rule of a product file may reach a server. Otherwise a wrong rule would be set up there, and agree.

use super::systems::QUORUM;
use crashpoint::base::value::Millis;
use crashpoint::language::outline::{Outline, Words};
use crashpoint::language::{self, product_choice::set_product};
use crashpoint::model::program::{Dedupe, Program, StaleHandle};
use std::rc::Rc;

/// Defaults of a running server.
#[derive(Clone, Copy, Debug, Default)]
pub struct ServerDefaults {
    /// JetStream's ack wait.
    pub lease: Option<Millis>,
    /// JetStream's duplicate window.
    pub dedupe: Option<Millis>,
    /// Heartbeat timeout that RabbitMQ proposes to its clients.
    pub heartbeat: Option<Millis>,
}

/// A scenario without products.
pub struct Written {
    pub text: String,
    pub program: Rc<Program>,
}

/// Without a product a full queue refuses, which the harness would set on the server. For `drops oldest` it sets nothing.
fn with_default_overflow(line: &str) -> String {
    match line.trim_start().starts_with("queue ") && !line.contains(" overflow ") {
        true => line.replacen(" capacity ", " overflow drops oldest capacity ", 1),
        false => line.to_owned(),
    }
}

/// The text as this system plays it. The servers that can be installed are older than RabbitMQ 4.3, so a quorum queue counts each `nack`.
pub fn with_system(text: &str, broker: &str, system: &str) -> String {
    let text = set_product(text, broker, Some(system)).unwrap_or_else(|| text.to_owned());
    if system != QUORUM {
        return text;
    }
    let outline = Outline::new(&text);
    let queues = outline.declared("broker").flat_map(|broker| &broker.children);
    let open = queues.filter(|line| line.is("queue") && !line.words.has("nacks"));
    outline.spliced(
        open.map(|line| outline.appended(&line.words, " nacks counted"))
            .collect(),
    )
}

impl Written {
    /// None if the text is invalid, with or without its products.
    pub fn of(text: &str) -> Option<Written> {
        let brokers = language::parse(text).ok()?.program.brokers.clone();
        let mut text = String::from_iter(text.split_inclusive('\n').map(with_default_overflow));
        for broker in &brokers {
            text = set_product(&text, &broker.name, None)?;
        }
        let program = language::parse(&text).ok()?.program;
        Some(Written { text, program })
    }

    /// Adds what the scheduler must know to keep the time of this server and to read from it.
    pub fn on_server(mut self, server: &str, defaults: ServerDefaults) -> Written {
        for queue in &mut Rc::make_mut(&mut self.program).queues {
            let rules = &mut queue.rules;
            rules.lease = rules.lease.or(defaults.lease);
            rules.dedupe = rules.dedupe.or(defaults.dedupe.map(Dedupe::Within));
            rules.at_most_once = server == "nats";
            // JetStream does not report when a lease ends, so the scheduler assumes that a late renewal counts.
            rules.stale = (server == "jetstream").then_some(StaleHandle::Accepted);
        }
        self
    }
}
