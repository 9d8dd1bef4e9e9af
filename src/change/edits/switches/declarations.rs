//! Switches that change a few words: idempotency key, instances, renewal of the lease, broker product.

use super::SwitchKind;
use super::site::{OFF, ON, Site};
use crate::change::edits::reading::consumer::consumers;
use crate::change::edits::reading::editable::{Editable, name_before_columns};
use crate::change::edits::reading::words::{action, does};
use crate::change::edits::writing::keys::with_key;
use crate::language::outline::{Block, Body, Splice, Word, WordKind, Words};
use crate::language::product_choice::switch_product;
use crate::model::program::product::{self, Clause};

const GENERIC: &str = "generic";

pub fn keys<'d>(editable: &'d Editable<'d>) -> Vec<Site<'d>> {
    let parties = editable.declared("outside").zip(&editable.scenario.program.outsides);
    let mut sites = Vec::new();
    for (index, (party, outside)) in (0..).zip(parties) {
        let current = if outside.record.uniques.is_empty() { OFF } else { ON };
        let change = move |choice: &str| match choice {
            ON => Some(editable.spliced(vec![with_key(editable, index, party)?])),
            _ => Some(editable.spliced(without_keys(editable, party.words.inside()?))),
        };
        sites.push(Site::new(
            SwitchKind::Key,
            (party.name(), party.line),
            (current, &[OFF, ON]),
            change,
        ));
    }
    sites
}

fn without_keys(editable: &Editable<'_>, columns: &[Word<'_>]) -> Vec<Splice> {
    let items = columns.items();
    let without = |(index, item): (usize, &&[Word<'_>])| {
        let key = item.locate("unique").or(item.locate("primary key"))?;
        Some(match key.start == 0 || item.begins("constraint") {
            true => (
                items.get(index.checked_sub(1)?)?.span().end..item.span().end,
                String::new(),
            ),
            false => editable.removed(&item[key]),
        })
    };
    items.iter().enumerate().filter_map(without).collect()
}

/// Finds the services that receive, poll, follow or can be called again. A second instance of a pure producer would double the inputs.
pub fn instances<'d>(editable: &'d Editable<'d>) -> Vec<Site<'d>> {
    let site = |block: &'d Block<'d>| {
        let has = |word: &str| block.children.iter().any(|trigger| trigger.is(word));
        let is_called = |trigger: &Block<'_>| trigger.is("handle") && editable.is_called_again(trigger);
        let is_worker = has("receive") || has("every") || has("follow");
        let count = editable
            .service(block)
            .filter(|_| is_worker || block.children.iter().any(is_called))?
            .instances;
        let change = move |choice: &str| Some(editable.spliced(with_instances(editable, block, count, choice)?));
        let at = (block.name(), block.line);
        let site = Site::new(
            SwitchKind::Instances,
            at,
            (&count.to_string(), &["1", "2", "3"]),
            change,
        );
        Some(site.minor_if(!is_worker))
    };
    editable.declared("service").filter_map(site).collect()
}

fn with_instances(editable: &Editable<'_>, service: &Block<'_>, current: u16, choice: &str) -> Option<Vec<Splice>> {
    let rest = service.words.get(2..)?;
    let count = rest
        .iter()
        .take_while(|word| !word.is("on") && !word.is("from"))
        .count();
    let words = if choice == "1" {
        String::new()
    } else {
        format!(" x{choice}")
    };
    let mut splices = vec![(service.words[1].span().end..service.words[1 + count].span().end, words)];
    // Each instance would fire each `at`, and so place the same order again.
    let first = format!("'{}#1'", service.name());
    for trigger in service.children.iter().filter(|child| current == 1 && child.is("at")) {
        splices.push(match trigger.children.first().map(|line| editable.lines(line).start) {
            Some(start) => editable.new_lines(start, start, &format!("if self <> {first} done")),
            None => {
                let head = if trigger.words.get(2)?.is("times") { 6 } else { 2 };
                let start = trigger.words.get(head)?.at;
                (start..start, format!("if self = {first} "))
            }
        });
    }
    Some(splices)
}

pub fn renewals<'d>(editable: &'d Editable<'d>, bodies: &'d [Body<'d>]) -> Vec<Site<'d>> {
    let mut sites = Vec::new();
    for consumer in consumers(editable, bodies) {
        let Some((queue, place)) = consumer.queue(editable).zip(consumer.places.first()) else {
            continue;
        };
        let product = editable.scenario.program.brokers[usize::from(queue.broker)].product;
        let can_extend = product.is_none_or(|product| product.unsupported(Clause::Extend).is_none());
        let Some(lease) = queue.rules.lease.filter(|_| can_extend) else {
            continue;
        };
        let is_renewal = |block: &&Block<'_>| does(block, &["keep"]) && !action(block).begins("keep every");
        let keeps: Vec<&Block<'_>> = consumer.lines().filter(is_renewal).collect();
        let current = if keeps.is_empty() { OFF } else { ON };
        let body = place.body();
        let change = move |choice: &str| match choice {
            ON => {
                // Insert before any comments: they may be lines that another switch has commented out.
                let top = editable.line_start(body.trigger.line + 1);
                Some(editable.spliced(vec![(top..top, renewal(editable, body)?.1)]))
            }
            _ => Some(editable.spliced(keeps.iter().map(|keep| (editable.lines(keep), String::new())).collect())),
        };
        let at = (consumer.service.name(), consumer.trigger.line);
        let is_quick = consumer
            .lines()
            .flat_map(|line| editable.steps_at(line))
            .all(|step| step.duration() < lease / 2);
        let site = Site::new(SwitchKind::Renew, at, (current, &[OFF, ON]), change);
        sites.push(site.about(consumer.source).minor_if(is_quick));
    }
    sites
}

pub fn brokers<'d>(editable: &'d Editable<'d>) -> Vec<Site<'d>> {
    let products = product::all().iter().map(|product| product.name);
    let choices: Vec<&str> = std::iter::once(GENERIC).chain(products).collect();
    let mut sites = Vec::new();
    for (block, broker) in editable.declared("broker").zip(&editable.scenario.program.brokers) {
        let current = broker.product.map_or(GENERIC, |product| product.name);
        let change = move |choice: &str| {
            let needs_key =
                product::find(choice).is_some_and(|product| product.unsupported(Clause::PublishWithoutKey).is_some());
            let text = editable.spliced(if needs_key {
                missing_keys(editable, block)
            } else {
                Vec::new()
            });
            switch_product(&text, block.name(), Some(choice).filter(|name| *name != GENERIC))
        };
        let site = Site::new(
            SwitchKind::Broker,
            (block.name(), block.line),
            (current, &choices),
            change,
        );
        sites.push(site.minor_if(true));
    }
    sites
}

/// Adds one constant `key` to each `publish` to this broker that lacks a key, so that the messages keep their order.
fn missing_keys(editable: &Editable<'_>, broker: &Block<'_>) -> Vec<Splice> {
    let keyed = |block: &Block<'_>| {
        let request = block.words.behind("publish")?;
        let (target, fields) = (name_before_columns(request)?, request.inside()?);
        let is_own = broker.children.iter().any(|child| child.name() == target);
        let has_key = fields.items().iter().any(|field| field.begins("key ="));
        (is_own && !has_key && !fields.is_empty()).then(|| editable.appended(fields, ", key = 'all'"))
    };
    editable.service_blocks().filter_map(keyed).collect()
}

/// Adds `keep` to the block of a `receive`, or removes its limit.
pub fn renewal(editable: &Editable<'_>, body: &Body<'_>) -> Option<Splice> {
    let (queue, message) = body.message().filter(|_| body.is_outermost())?;
    let mut queues = editable.queues();
    let lease = queues.find(|(block, _)| block.name() == queue)?.1.rules.lease?;
    let mut requests = editable
        .lines_run_by(body.trigger)
        .into_iter()
        .map(|line| line.words.request());
    if let Some(keep) = requests.find(|request| request.begins("keep") && !request.begins("keep every")) {
        let limit = keep.locate("times")?;
        let is_number = |word: &&Word<'_>| matches!(word.kind, WordKind::Int(_));
        return keep
            .get(limit.end)
            .filter(is_number)
            .map(|_| editable.removed(&keep[limit.start..=limit.end]));
    }
    let every = match lease / 3 {
        time @ ..1_000 => format!("{}ms", time.max(1)),
        time => format!("{}s", time / 1_000),
    };
    let at = body.lines().start;
    Some(editable.new_lines(at, at, &format!("keep {message} every {every}")))
}
