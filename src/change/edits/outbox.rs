//! Puts requests into the outbox of their database, and takes them out again. Offers, the switch and *Remove* all do it here.
//!
//! A database has one outbox and one relay. A request becomes a row, which is inserted in the transaction of the work. With several
//! targets, the row names its own, and the relay has a *route* for each. The outbox goes with its last request.
//!
//! | module | job |
//! |---|---|
//! | `rows` | the columns, inserts and routes for some requests |
//! | `items` | the item that a request is about, whose later rows wait if it fails |
//! | `declines` | a call that can be declined, which takes the rest of its handler along |
//! | `placing` | the place of each insert in its handler |
//! | `new`, `joining` | the table and the relay: new ones, or those that are there |
//! | `waiting` | the `waiting in` lines of the promises |
//! | `leaving` | the way back |

mod declines;
mod items;
mod joining;
mod leaving;
mod new;
mod placing;
mod rows;
mod waiting;

pub(super) use declines::with_decline_stored;
pub(super) use leaving::sent_directly;
pub(super) use new::{lines_for_items, mark, poll};

use super::reading::editable::Editable;
use super::reading::handler::Handler;
use super::reading::outbox::{Outbox, is_on_way_of, outboxes};
use super::reading::relay::{Relay, relays};
use super::reading::requests::{calls_service, is_one_way_call, target};
use super::reading::words::does;
use super::writing::one_transaction::enclosed;
use crate::base::sorting::SharedSort;
use crate::language::outline::{Block, Body, Splice};
use crate::language::{is_valid, parse_if_valid};
use crate::model::program::design::{BlockFacts, StepFacts};
use rows::Rows;

/// The lines of a pass that send, each once.
fn sends_of<'d>(editable: &'d Editable<'d>, trigger: &'d Block<'d>) -> Vec<&'d Block<'d>> {
    let mut lines = editable.lines_run_by(trigger);
    lines.retain(|line| editable.steps_at(line).any(StepFacts::sends));
    lines.sort_shared_by_key(|line| line.line);
    lines.dedup_by_key(|line| line.line);
    lines
}

/// The requests of a handler with a write that a relay could make. A poller mostly has none: it sends what is stored.
pub(super) fn direct_requests<'d>(
    editable: &'d Editable<'d>,
    relays: &[Relay<'d>],
    trigger: &'d Block<'d>,
) -> Vec<&'d Block<'d>> {
    let writes = |line: &&Block<'_>| editable.steps_at(line).any(|step| step.is_usual && step.writes());
    let is_job = editable
        .facts_of(trigger)
        .is_some_and(|block| block.is_divided_job(&editable.design.blocks));
    let is_poller = editable.is_run_by(trigger, BlockFacts::fetches_rows) && !is_job;
    if is_poller || !editable.pass_of(trigger).iter().any(writes) {
        return Vec::new();
    }
    let mut requests = sends_of(editable, trigger);
    requests.retain(|line| {
        let is_one_way = !calls_service(editable, line) || is_one_way_call(editable, line);
        let handles_error = editable.path_to(line.line).iter().any(|owner| owner.is("on"));
        is_one_way
            && !handles_error
            && does(line, &["publish", "call"])
            && (is_job || !is_stored(editable, relays, line))
    });
    requests
}

/// True if the request is stored already: it sends a row that is then marked, or a relay sends it too if this attempt fails.
fn is_stored<'d>(editable: &Editable<'d>, relays: &[Relay<'d>], send: &'d Block<'d>) -> bool {
    let lines = editable.pass_of(send);
    relays.iter().any(|relay| {
        let writes_table = |line: &&Block<'_>| {
            let mut targets = editable.steps_at(line).flat_map(StepFacts::targets);
            targets.any(|target| target == relay.table.relation) && is_on_way_of(editable, send, line)
        };
        let of_relay = editable.lines_run_by(relay.trigger);
        if of_relay.iter().any(|line| line.line == send.line) {
            return lines.iter().skip_while(|line| line.line != send.line).any(writes_table);
        }
        let has_target = |relayed: &&Block<'d>| target(editable, relayed) == target(editable, send);
        lines.iter().any(writes_table) && relay.sends.iter().any(has_target)
    })
}

/// Returns the text in which these requests of a trigger go through the outbox. They get a transaction if they are beside none.
pub(super) fn stored<'d>(
    editable: &'d Editable<'d>,
    trigger: &'d Block<'d>,
    requests: &[&'d Block<'d>],
) -> Option<String> {
    stored_in_transaction(editable, requests).or_else(|| stored_with_all_work(editable, trigger, requests))
}

/// Stores the requests that are new since `earlier` in a generated outbox. Returns `None` if no such outbox can take them.
/// A typed outbox stays as it is, since *Remove* could not restore it.
pub(super) fn with_new_requests_stored(earlier: &str, text: &str) -> Option<String> {
    let scenario = parse_if_valid(text)?;
    let editable = Editable::new(text, &scenario);
    let relays = relays(&editable);
    let stored_of = |trigger| {
        let mut requests = direct_requests(&editable, &relays, trigger);
        requests.retain(|request| !earlier.contains(&editable.code(&request.words)));
        let database = editable.database_at(editable.first_write(trigger)?)?;
        if requests.is_empty() || !outboxes_in(&editable, database).iter().any(Outbox::has_own_form) {
            return None;
        }
        stored(&editable, trigger, &requests)
    };
    let joined = editable.triggers().find_map(stored_of)?;
    // A relay that cannot take a further route would get a second outbox beside it.
    let has_same_services = parse_if_valid(&joined)?.program.services.len() == scenario.program.services.len();
    has_same_services.then_some(joined)
}

/// As [`stored`], after all the work of the trigger has got one transaction.
pub(super) fn stored_with_all_work<'d>(
    editable: &'d Editable<'d>,
    trigger: &'d Block<'d>,
    requests: &[&'d Block<'d>],
) -> Option<String> {
    let is_chosen = |send: &Block<'_>| requests.iter().any(|request| request.line == send.line);
    let choice = Vec::from_iter(sends_of(editable, trigger).into_iter().map(is_chosen));
    let handler = Handler::at(editable, trigger)?;
    editable.then(&enclosed(editable, trigger, requests)?, |enclosed| {
        let sends = sends_of(enclosed, handler.find(enclosed)?).into_iter().zip(choice);
        let requests = sends.filter_map(|(send, is_chosen)| is_chosen.then_some(send));
        stored_in_transaction(enclosed, &Vec::from_iter(requests))
    })
}

fn stored_in_transaction<'d>(editable: &'d Editable<'d>, requests: &[&'d Block<'d>]) -> Option<String> {
    let bodies = editable.bodies();
    let owner = editable.path_to(requests.first()?.line).into_iter().nth_back(1)?;
    let body = bodies.iter().find(|body| body.owner.line == owner.line)?;
    let database = editable.database_of_work(body)?;
    let places = placing::places(editable, &bodies, database, requests)?;
    let text_with = |outbox: Option<&Outbox<'d>>| {
        let rows = Rows::of(
            editable,
            (&table_name(editable, (body, database), outbox), outbox),
            requests,
        )?;
        let inserts = placing::with_inserts(editable, &places, &rows)?;
        with_table_and_relay(editable, (body, database), outbox, &rows, inserts)
    };
    outboxes_in(editable, database)
        .iter()
        .map(Some)
        .chain([None])
        .find_map(text_with)
}

fn outboxes_in<'d>(editable: &'d Editable<'d>, database: &Block<'_>) -> Vec<Outbox<'d>> {
    let mut present = outboxes(editable);
    present.retain(|outbox| outbox.table.database.line == database.line);
    present
}

fn table_name(
    editable: &Editable<'_>,
    (body, database): (&Body<'_>, &Block<'_>),
    outbox: Option<&Outbox<'_>>,
) -> String {
    outbox.map_or_else(
        || editable.free_table(body, database, "outbox"),
        |outbox| outbox.table.name(),
    )
}

/// Completes the changes of a handler with those of the outbox that is there, or with a new one.
fn with_table_and_relay<'d>(
    editable: &'d Editable<'d>,
    (body, database): (&Body<'_>, &Block<'_>),
    outbox: Option<&Outbox<'d>>,
    rows: &Rows<'d>,
    mut splices: Vec<Splice>,
) -> Option<String> {
    splices.extend(match outbox {
        Some(outbox) => joining::extended(editable, &editable.bodies(), outbox, rows)?,
        None => new::outbox_and_relay(editable, (body.service, database), rows),
    });
    // The condition of a promise may use a field that these requests lack.
    let waiting = waiting::new_lines(editable, database, rows);
    let versions = [[splices.clone(), waiting].concat(), splices];
    let mut texts = versions.into_iter().map(|splices| editable.spliced(splices));
    texts.find(|text| is_valid(text))
}
