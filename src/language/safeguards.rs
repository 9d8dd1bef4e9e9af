//! The *safeguards* of a publish: confirms and persistence.
//!
//! A run has both, but RabbitMQ's clients have neither by default. So the check also tries a text without those that it does not state,
//! and a change that Crashpoint makes states them.

use super::outline::{Block, Outline, Splice, Words};
use crate::model::program::product::Clause;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Party, Program, Request};
use std::ops::Range;

pub(crate) const SAFEGUARDS: [Clause; 2] = [Clause::Confirms, Clause::Persistence];

/// Adds each missing safeguard to the `client` lines, with `value` (`on` or `off`). Returns `None` if no safeguard is missing.
pub(crate) fn stated(text: &str, program: &Program, safeguards: &[Clause], value: &str) -> Option<String> {
    if program.brokers.iter().all(|broker| broker.product.is_none()) {
        return None;
    }
    let outline = Outline::new(text);
    let mut splices = Vec::new();
    for (service, block) in (0..).zip(outline.declared("service")) {
        for (broker, schema) in (0..).zip(&program.brokers) {
            let missing = safeguards
                .iter()
                .filter(|clause| is_missing(program, service, broker, **clause));
            let words = String::from_iter(missing.map(|clause| format!(" {} {value}", clause.text())));
            if !words.is_empty() {
                splices.extend(added_to_client(&outline, block, &schema.name, &words));
            }
        }
    }
    (!splices.is_empty()).then(|| outline.spliced(splices))
}

/// Removes the safeguards that are on from the `client` lines about a broker.
pub(super) fn removed(outline: &Outline<'_>, broker: &str) -> Vec<Splice> {
    let mut splices = Vec::new();
    for line in outline
        .declared("service")
        .flat_map(|service| client_lines(service, broker))
    {
        let stated = Vec::from_iter(set_to(line, "on"));
        match line.words.len() == 2 + 2 * stated.len() {
            true => splices.push((outline.lines(line), String::new())),
            false => splices.extend(stated.into_iter().map(|words| outline.removed(&line.words[words]))),
        }
    }
    splices
}

/// Turns on the safeguards that `client` lines turn off.
pub(crate) fn turned_on(outline: &Outline<'_>) -> Vec<Splice> {
    let mut splices = Vec::new();
    for line in outline.members("service", "client") {
        for words in set_to(line, "off") {
            splices.push((line.words[words.end - 1].span(), "on".to_owned()));
        }
    }
    splices
}

/// The words of each safeguard that a `client` line sets to `value`.
fn set_to(line: &Block<'_>, value: &str) -> impl Iterator<Item = Range<usize>> {
    let found = SAFEGUARDS.map(|clause| line.words.locate(&format!("{} {value}", clause.text())));
    found.into_iter().flatten()
}

/// True if the service publishes to the broker, its client lacks the safeguard by default, and the text does not set it.
fn is_missing(program: &Program, service: u16, broker: u16, safeguard: Clause) -> bool {
    let Some(product) = program.brokers[usize::from(broker)].product else {
        return false;
    };
    let client = program.settings.client(service, broker);
    let mut blocks = TriggerBlock::all(program).filter(|block| block.service == service);
    if safeguard == Clause::Persistence {
        return product.client().transient
            && client.persistence.is_none()
            && blocks.any(|block| publishes(&requests_to(program, block, broker)));
    }
    product.client().unconfirmed
        && client.confirms.is_none()
        && blocks.any(|block| needs_confirms(&requests_to(program, block, broker)))
}

fn requests_to(program: &Program, block: TriggerBlock, broker: u16) -> Vec<&Request> {
    let all = block.steps(program).map(|(.., request)| request);
    Vec::from_iter(all.filter(|request| program.party_of(request) == Some(Party::Broker(broker))))
}

fn publishes(requests: &[&Request]) -> bool {
    requests
        .iter()
        .any(|request| matches!(request, Request::Publish { .. }))
}

/// `async` says by itself whether it is confirmed, and a transaction has its commit.
fn needs_confirms(requests: &[&Request]) -> bool {
    let mut has_synchronous_publish = false;
    for request in requests {
        match request {
            Request::Transaction { .. } => return false,
            Request::Publish { asynchronous, .. } => has_synchronous_publish |= !asynchronous,
            _ => {}
        }
    }
    has_synchronous_publish
}

/// The `client` lines of a service about a broker.
pub(crate) fn client_lines<'b, 't>(service: &'b Block<'t>, broker: &str) -> impl Iterator<Item = &'b Block<'t>> {
    let lines = service.children.iter();
    lines.filter(move |line| line.is("client") && line.name() == broker)
}

fn added_to_client(outline: &Outline<'_>, service: &Block<'_>, broker: &str, words: &str) -> Option<Splice> {
    if let Some(line) = client_lines(service, broker).next() {
        return Some(outline.appended(&line.words, words));
    }
    let below_head = outline.line_start(service.words.last()?.line + 1);
    let first = outline.lines(service.children.first()?).start;
    Some(outline.new_lines(below_head, first, &format!("client {broker}{words}")))
}
