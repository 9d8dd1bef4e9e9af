//! The switch between sending directly and sending through an outbox.

use super::SwitchKind;
use super::new_relay::with_relay;
use super::relay::{Relay, relays};
use super::removal::Removal;
use super::site::{OFF, ON, Site};
use crate::change::edits::reading::editable::{Editable, tables};
use crate::change::edits::reading::facts::{BlockFacts, is_promised};
use crate::change::edits::reading::requests::{calls_service, is_one_way_call, request_groups, target};
use crate::change::edits::reading::words::{
    action, does, head_of, is_about, is_inline, located, mentions, name, table,
};
use crate::change::edits::writing::waiting::{of_own_row, with_waiting};
use crate::language;
use crate::language::outline::{Block, Body, Splice, Statement, StatementKind, Word, Words};

/// An insert into the outbox, and the block that it stands in.
type Producer<'d> = (&'d Body<'d>, &'d Statement<'d>);

pub fn sites<'d>(editable: &'d Editable<'d>, bodies: &'d [Body<'d>]) -> Vec<Site<'d>> {
    let relays = relays(editable);
    let standing = relays.iter().filter(|relay| relay.is_standing());
    let mut sites: Vec<Site<'d>> = standing.filter_map(|relay| relayed(editable, bodies, relay)).collect();
    let marking = super::mark::sites(editable, bodies);
    for body in bodies {
        let is_relay = editable.is_run_by(body.trigger, BlockFacts::fetches_rows)
            || editable
                .pass_of(body.trigger)
                .iter()
                .any(|line| marking.iter().any(|site| site.line == line.line));
        if is_relay || body.owner.is("on") {
            continue;
        }
        let mut groups = request_groups(editable, body);
        groups.retain(|(_, sends)| !is_stored(editable, &relays, sends[0].block));
        sites.extend(groups.into_iter().filter_map(|group| direct(editable, body, group)));
        sites.extend(
            body.statements
                .iter()
                .filter_map(|branch| in_line_of_branch(editable, body, branch)),
        );
    }
    sites
}

/// True if the request is stored already: it sends a row that is then marked, or a relay sends it too if this attempt fails.
fn is_stored<'d>(editable: &Editable<'d>, relays: &[Relay<'d>], send: &'d Block<'d>) -> bool {
    let lines = editable.pass_of(send);
    relays.iter().any(|relay| {
        let writes_table = |line: &&Block<'_>| editable.writes(line) && is_about(action(line), relay.table);
        if editable
            .lines_run_by(relay.trigger)
            .iter()
            .any(|line| line.line == send.line)
        {
            return lines.iter().skip_while(|line| line.line != send.line).any(writes_table);
        }
        lines.iter().any(writes_table)
            && relay
                .sends
                .iter()
                .any(|relayed| target(editable, relayed) == target(editable, send))
    })
}

/// The site is named after the first of its requests that calls no service, if there is one.
fn site<'d>(
    editable: &'d Editable<'d>,
    (body, statement): Producer<'d>,
    sends: &[&'d Block<'d>],
    current: &str,
    change: impl Fn(&str) -> Option<String> + 'd,
) -> Option<Site<'d>> {
    let send = *sends.iter().min_by_key(|send| calls_service(editable, send))?;
    let at = (body.service.name(), statement.block.line);
    let site = Site::new(SwitchKind::Outbox, at, (current, &[OFF, ON]), change);
    Some(Site {
        only_calls_services: calls_service(editable, send),
        ..site.about(target(editable, send)).minor_if(does(send, &["call"]))
    })
}

fn direct<'d>(
    editable: &'d Editable<'d>,
    body: &'d Body<'d>,
    (at, group): (usize, &'d [Statement<'d>]),
) -> Option<Site<'d>> {
    editable.first_write(body.trigger)?;
    let database = editable.database_of_work(body)?;
    let sends = Vec::from_iter(group.iter().map(|send| send.block));
    site(editable, (body, group.first()?), &sends, OFF, move |_| {
        let splices = begun_late(
            with_relay(editable, body, database, (at, group))?,
            &body.statements[..at],
        );
        let outbox = format!("{}.{}", database.name(), editable.free_table(body, database, "outbox"));
        let targets = Vec::from_iter(group.iter().map(|send| target(editable, send.block)));
        let waiting = waiting(editable, &targets, &outbox);
        // A condition may use a field that this request lacks.
        let complete = editable.spliced([splices.clone(), waiting].concat());
        Some(if language::is_valid(&complete) {
            complete
        } else {
            editable.spliced(splices)
        })
    })
}

/// The site of `if paid call Billing.request(id)`. The call first gets a line of its own.
fn in_line_of_branch<'d>(
    editable: &'d Editable<'d>,
    body: &'d Body<'d>,
    branch: &'d Statement<'d>,
) -> Option<Site<'d>> {
    let (line, call) = (branch.block, action(branch.block));
    if !line.is("if") || call.is_empty() || !branch.handlers.is_empty() || !is_one_way_call(editable, line) {
        return None;
    }
    editable.first_write(body.trigger)?;
    site(editable, (body, branch), &[line], OFF, move |choice| {
        let head = &line.words[..line.words.len() - call.len()];
        let block = format!("{}\n  {}", editable.code(head), editable.code(call));
        let (_, block) = editable.new_lines(branch.lines.start, branch.lines.start, &block);
        let text = editable.spliced(vec![(branch.lines.clone(), block)]);
        let scenario = language::parse_if_valid(&text)?;
        let split = Editable::new(&text, &scenario);
        let bodies = split.bodies();
        let sites = sites(&split, &bodies);
        sites.iter().find(|site| site.line == line.line + 1)?.changed(choice)
    })
}

/// Moves the new `begin` after an earlier request that precedes a write, to keep that request out of the transaction.
fn begun_late(mut splices: Vec<Splice>, before: &[Statement<'_>]) -> Vec<Splice> {
    let write = before
        .iter()
        .rposition(|statement| statement.kind == StatementKind::Write);
    let earlier = before[..write.unwrap_or(0)]
        .iter()
        .rfind(|statement| statement.kind == StatementKind::Send);
    let start = earlier.map_or(0, |request| request.lines.end);
    for (place, text) in &mut splices {
        if text.trim_start().starts_with("begin") && place.start < start {
            *place = start..start;
        }
    }
    splices
}

/// Adds `waiting in` lines to the promises, so that a cause with an unsent outbox row does not count as lost.
fn waiting(editable: &Editable<'_>, targets: &[&str], outbox: &str) -> Vec<Splice> {
    let topics = editable
        .members("broker", "topic")
        .filter(|topic| targets.contains(&topic.name()));
    let subscribed: Vec<&Block<'_>> = topics.collect();
    let is_target = |set: &[Word<'_>]| {
        name(set).is_some_and(|relation| {
            targets.contains(&relation) || subscribed.iter().any(|topic| mentions(&topic.words, relation))
        })
    };
    let line = |promise: &Block<'_>| {
        let (effect, rest) = head_of(promise);
        let (set, matching) = (effect.behind("one")?, rest.behind("matching")?);
        let parts = if is_target(set) {
            vec![
                set.behind("where").map(|condition| editable.code(condition)),
                Some(of_own_row(editable, matching)),
            ]
        } else {
            let mut sets = promise
                .children
                .iter()
                .filter_map(|child| child.words.behind("waiting in"));
            let queue = sets.find(|set| is_target(set) && !rest.get(2..).is_some_and(is_target))?;
            vec![queue.behind("where").map(|condition| editable.code(condition))]
        };
        let parts = parts
            .into_iter()
            .flatten()
            .map(|part| match part.to_lowercase().contains(" or ") {
                true => format!("({part}) and "),
                false => format!("{part} and "),
            });
        let waiting = format!("waiting in {outbox} where {}not sent", parts.collect::<String>());
        with_waiting(editable, promise, &waiting)
    };
    editable.declared("promise").filter_map(line).collect()
}

/// The site of an existing outbox. `None` if a promise names its table or a table that the relay writes: that is business data.
fn relayed<'d>(editable: &'d Editable<'d>, bodies: &'d [Body<'d>], relay: &Relay<'d>) -> Option<Site<'d>> {
    let outbox = relay.table;
    let written = editable
        .lines_run_by(relay.trigger)
        .into_iter()
        .filter(|block| editable.writes(block));
    let mut used = written.filter_map(|block| table(action(block))).chain([outbox]);
    let database = database_of(editable, relay).filter(|_| !used.any(|table| is_promised(editable.scenario, table)))?;
    let mut producers: Vec<Producer<'d>> = Vec::new();
    for insert in editable
        .service_blocks()
        .filter(|block| does(block, &["insert"]) && is_about(action(block), outbox))
    {
        let producer = located(bodies, insert).filter(|_| !is_inline(insert))?;
        producers.extend(editable.is_on(insert, database).then_some(producer));
    }
    site(editable, *producers.first()?, &relay.sends, ON, move |_| {
        sent_directly(editable, bodies, (database, outbox), &producers)
    })
}

fn database_of<'d>(editable: &'d Editable<'d>, relay: &Relay<'_>) -> Option<&'d Block<'d>> {
    let has_table = |database: &&Block<'_>| {
        mentions(&relay.service.words[2..], database.name())
            && tables(database).any(|(name, _)| name.eq_ignore_ascii_case(relay.table))
    };
    let declared = || editable.declared("database").find(has_table);
    editable.database_at(relay.source).filter(has_table).or_else(declared)
}

/// Removes the relay and the table. Each producer sends its request directly after its commit.
fn sent_directly<'d>(
    editable: &'d Editable<'d>,
    bodies: &'d [Body<'d>],
    (database, outbox): (&Block<'_>, &str),
    producers: &[Producer<'d>],
) -> Option<String> {
    let mut relays = relays(editable);
    let is_there = |relay: &Relay<'_>| database_of(editable, relay).is_some_and(|other| other.line == database.line);
    relays.retain(|relay| relay.is_standing() && relay.table.eq_ignore_ascii_case(outbox) && is_there(relay));
    let relay = relays.first().filter(|relay| sends_each_row_alike(bodies, relay))?;
    let (mut removal, mut splices) = (Removal::new(editable), Vec::new());
    for (body, insert) in producers {
        let mut sending = body
            .trigger
            .descendants()
            .into_iter()
            .filter(|block| editable.sends(block));
        let sends_already = sending.any(|block| target(editable, block) == target(editable, relay.sends[0]));
        let rows = Some(inserted_rows(database, outbox, insert.main_part())?).filter(|_| !sends_already)?;
        let requests = rows
            .iter()
            .flat_map(|row| relay.sends.iter().map(move |send| relay.request(editable, send, row)));
        let commit = editable
            .borders(body.trigger, database)
            .into_iter()
            .find(|border| border.line > insert.block.line);
        let commit = commit.and_then(|commit| located(std::slice::from_ref(*body), commit));
        let commit = commit.filter(|(_, commit)| does(commit.block, &["commit"]));
        let at = commit.map_or(insert.lines.start, |(_, commit)| commit.lines.end);
        splices.push(editable.new_lines(at, insert.lines.start, &requests.collect::<Vec<_>>().join("\n")));
        removal.cut(insert.lines.clone());
    }
    for relay in &relays {
        let is_gone = |child: &Block<'_>| {
            child.is("memory")
                || child.is("client")
                || relays.iter().any(|other| other.trigger.line == child.line)
                || editable.is_method(child)
        };
        match relay.service.children.iter().all(is_gone) {
            true => removal.cut_declaration(relay.service),
            false => removal.cut(editable.lines(relay.trigger)),
        }
    }
    removal.cut_table(database, outbox);
    Some(removal.text(splices))
}

/// False if the relay's requests are in different branches, so that the row decides which is sent.
fn sends_each_row_alike(bodies: &[Body<'_>], relay: &Relay<'_>) -> bool {
    let owner = |send: &Block<'_>| {
        located(bodies, send)
            .filter(|_| !is_inline(send))
            .map(|(body, _)| body.owner.line)
    };
    let mut pairs = relay.sends.windows(2);
    pairs.all(|pair| owner(pair[0]).is_some() && owner(pair[0]) == owner(pair[1]))
}

/// Columns and values of each row of an `insert … values`.
type InsertedRow<'d> = Vec<(&'d str, &'d [Word<'d>])>;

fn inserted_rows<'d>(database: &'d Block<'d>, outbox: &str, insert: &'d [Word<'d>]) -> Option<Vec<InsertedRow<'d>>> {
    let (head, rest) = insert.split_at(insert.locate("values")?.end);
    let declared = || {
        tables(database)
            .find(|(name, _)| name.eq_ignore_ascii_case(outbox))?
            .1
            .words
            .inside()
    };
    let columns = head.inside().or_else(declared)?.items();
    let rows = rest.items().into_iter().take_while(|row| row.begins("("));
    let row = |row: &'d [Word<'d>]| {
        let names = columns.iter().map(|column| column[0].text.trim_matches('"'));
        Some(names.zip(row.inside()?.items()).collect())
    };
    rows.map(row).collect()
}
