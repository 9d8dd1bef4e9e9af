//! Edits that change a setting in the `client` line of a service.

use super::declarations::missing_acks;
use crate::change::edits::reading::editable::Editable;
use crate::language::outline::{Block, Splice, Words};
use crate::language::safeguards::{self, SAFEGUARDS};
use crate::model::program::settings::ClientSettings;
use crate::model::program::{Request, Service, TriggerKind};

/// A group without an offset reads the messages that are already there.
pub fn start_at_beginning(editable: &Editable<'_>) -> Vec<String> {
    let skips = |client: &Client<'_>| client.settings.starts_at_end && client.receives;
    with_setting(editable, "starts at", "beginning", skips)
}

/// Messages of open and aborted transactions are not delivered.
pub fn read_committed(editable: &Editable<'_>) -> Vec<String> {
    let mut requests = editable.scenario.program.services.iter().flat_map(Service::requests);
    let has_transactions = requests.any(|(.., request)| matches!(request, Request::Transaction { .. }));
    let is_dirty = |client: &Client<'_>| client.settings.reads_uncommitted && client.receives && has_transactions;
    with_setting(editable, "reads", "committed", is_dirty)
}

/// The broker recognises the client's own retries.
pub fn idempotent_producer(editable: &Editable<'_>) -> Vec<String> {
    let can = |client: &Client<'_>| {
        client
            .block
            .children
            .iter()
            .any(|line| line.is("client") && line.words.has("idempotence off"))
    };
    with_setting(editable, "idempotence", "on", can)
}

/// A client whose repeated publish the broker would store twice does not repeat it.
pub fn no_retries(editable: &Editable<'_>) -> Vec<String> {
    let repeats = |client: &Client<'_>| {
        let publishes = client.block.descendants().iter().any(|line| line.words.has("publish"));
        client.settings.retries.is_some() && !client.settings.idempotent && publishes
    };
    with_setting(editable, "retries", "off", repeats)
}

/// Each service that publishes waits for confirms, and sends persistent messages.
pub fn safe_publish(editable: &Editable<'_>) -> Vec<String> {
    let text = editable.spliced(safeguards::turned_on(editable));
    let stated = editable.then(&text, |now| {
        safeguards::stated(now.text, &now.scenario.program, &SAFEGUARDS, "on")
    });
    Vec::from_iter(stated.or(Some(text)).filter(|text| text != editable.text))
}

/// The consumer commits its offset after the work, instead of a timer.
pub fn commit_after_work(editable: &Editable<'_>) -> Vec<String> {
    let timed = clients(editable).filter(|client| client.settings.auto_commit.is_some() && client.receives);
    editable.texts(timed.filter_map(|client| {
        let acks = missing_acks(editable, |body| body.service.line == client.block.line)?;
        Some([vec![client.set(editable, "auto commit", "off")?], acks].concat())
    }))
}

/// A service as a client of one broker.
struct Client<'d> {
    block: &'d Block<'d>,
    broker: &'d str,
    settings: ClientSettings,
    receives: bool,
}

fn clients<'d>(editable: &'d Editable<'d>) -> impl Iterator<Item = Client<'d>> {
    let program = &*editable.scenario.program;
    let services = (0u16..).zip(&program.services).zip(editable.declared("service"));
    services.flat_map(move |((number, service), block)| {
        (0u16..).zip(&program.brokers).map(move |(broker, schema)| Client {
            block,
            broker: &schema.name,
            settings: program.settings.client(number, broker),
            receives: service.triggers.iter().any(|trigger| {
                matches!(trigger.kind, TriggerKind::Receive { queue, .. } if program.queues[usize::from(queue)].broker == broker)
            }),
        })
    })
}

fn with_setting(editable: &Editable<'_>, words: &str, value: &str, fits: impl Fn(&Client<'_>) -> bool) -> Vec<String> {
    let fitting = clients(editable).filter(fits);
    editable.each(fitting.filter_map(|client| client.set(editable, words, value)))
}

impl Client<'_> {
    /// Replaces the value of a setting, or adds a line with it.
    fn set(&self, editable: &Editable<'_>, words: &str, value: &str) -> Option<Splice> {
        let lines = self.block.children.iter();
        let mut clients = lines.filter(|line| line.is("client") && line.name() == self.broker);
        if let Some(stated) = clients.find_map(|line| line.words.behind(words)?.first()) {
            return Some((stated.span(), value.to_owned()));
        }
        let first = editable.lines(self.block.children.first()?).start;
        Some(editable.new_lines(first, first, &format!("client {} {words} {value}", self.broker)))
    }
}
