//! The *safeguards* of a publish: confirms and persistence.
//!
//! A run has both, but RabbitMQ's clients have neither by default. So the check also tries a text without those that it does not state,
//! and a change that Crashpoint makes states them.

use super::outline::{Block, Outline, Splice, Words};
use crate::model::program::product::Clause;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Party, Program, Request};

pub(crate) const SAFEGUARDS: [Clause; 2] = [Clause::Confirms, Clause::Persistence];

/// The text with this value for each of these safeguards that it leaves to a client which lacks it. `None` if there is none.
pub(crate) fn stated(text: &str, program: &Program, safeguards: &[Clause], value: &str) -> Option<String> {
    if program.brokers.iter().all(|broker| broker.product.is_none()) {
        return None;
    }
    let outline = Outline::new(text);
    let mut splices = Vec::new();
    for (service, block) in (0..).zip(outline.declared("service")) {
        for (broker, schema) in (0..).zip(&program.brokers) {
            let open = safeguards
                .iter()
                .filter(|clause| is_open(program, service, broker, **clause));
            let words = String::from_iter(open.map(|clause| format!(" {} {value}", clause.text())));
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
        let stated = SAFEGUARDS.map(|clause| line.words.locate(&format!("{} on", clause.text())));
        let stated = Vec::from_iter(stated.into_iter().flatten());
        match line.words.len() == 2 + 2 * stated.len() {
            true => splices.push((outline.lines(line), String::new())),
            false => splices.extend(stated.into_iter().map(|words| outline.removed(&line.words[words]))),
        }
    }
    splices
}

fn is_open(program: &Program, service: u16, broker: u16, safeguard: Clause) -> bool {
    let Some(product) = program.brokers[usize::from(broker)].product else {
        return false;
    };
    let client = program.settings.client(service, broker);
    let mut blocks = TriggerBlock::all(program).filter(|block| block.service == service);
    blocks.any(|block| {
        let all = block.steps(program).map(|(.., request)| request);
        let requests = Vec::from_iter(all.filter(|request| program.party_of(request) == Some(Party::Broker(broker))));
        let has = |is_it: fn(&Request) -> bool| requests.iter().copied().any(is_it);
        if safeguard == Clause::Persistence {
            return product.client().transient
                && client.persistence.is_none()
                && has(|request| matches!(request, Request::Publish { .. }));
        }
        // `async` says by itself whether it is confirmed, and a transaction has its commit.
        product.client().unconfirmed
            && client.confirms.is_none()
            && has(|request| {
                matches!(
                    request,
                    Request::Publish {
                        asynchronous: false,
                        ..
                    }
                )
            })
            && !has(|request| matches!(request, Request::Transaction { .. }))
    })
}

fn client_lines<'b, 't>(service: &'b Block<'t>, broker: &str) -> impl Iterator<Item = &'b Block<'t>> {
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
