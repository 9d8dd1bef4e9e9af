//! Takes requests out of an outbox. A route, a column, the table and the relay each go with their last request.

use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::{Outbox, TARGET, is_on_way_of};
use crate::change::edits::reading::relay::Route;
use crate::change::edits::reading::requests::target;
use crate::change::edits::reading::words::{action, catches_refusal, does, located, mentions};
use crate::change::edits::writing::removal::Removal;
use crate::language::outline::{Block, Body, Splice, Word, Words};

/// Returns the text in which the requests of these inserts are made directly, after the commit of their block.
pub(in crate::change::edits) fn sent_directly<'d>(
    editable: &'d Editable<'d>,
    outbox: &Outbox<'d>,
    inserts: &[&'d Block<'d>],
) -> Option<String> {
    let bodies = editable.bodies();
    let (mut removal, mut splices) = (Removal::new(editable), Vec::new());
    for insert in inserts {
        let (body, statement) = located(&bodies, insert)?;
        let at = end_of_commit(editable, outbox, body, insert).unwrap_or(statement.lines.start);
        splices.push(editable.new_lines(at, statement.lines.start, &requests(editable, outbox, insert)?));
        removal.cut(statement.lines.clone());
    }

    let remaining = Vec::from_iter(outbox.inserts.iter().copied().filter(|insert| !removal.is_cut(insert)));
    if remaining.is_empty() {
        cut_relays(editable, outbox, &mut removal);
        removal.cut_table(outbox.table);
    } else if let Some(routes) = outbox.routes() {
        splices.extend(without_unused(editable, outbox, (&routes, &remaining), &mut removal)?);
    }
    Some(removal.text(splices))
}

/// `None` if the block makes such a request already, and has stored it only for a second attempt; or if the relay deals with a decline.
fn requests<'d>(editable: &'d Editable<'d>, outbox: &Outbox<'d>, insert: &'d Block<'d>) -> Option<String> {
    let mut direct = editable.path_to(insert.line).get(1)?.descendants();
    direct.retain(|line| editable.sends(line) && is_on_way_of(editable, line, insert));
    let (bodies, mut lines) = (editable.bodies(), Vec::new());
    for row in outbox.rows(insert)? {
        for send in outbox.sends_for(&row)? {
            let (_, statement) = located(&bodies, send)?;
            let has_answer = statement.handlers.iter().any(catches_refusal);
            if has_answer
                || direct
                    .iter()
                    .any(|line| target(editable, line) == target(editable, send))
            {
                return None;
            }
            lines.push(outbox.relay().request(editable, send, &row));
        }
    }
    Some(lines.join("\n"))
}

fn end_of_commit(editable: &Editable<'_>, outbox: &Outbox<'_>, body: &Body<'_>, insert: &Block<'_>) -> Option<usize> {
    let borders = editable.borders(body.trigger, outbox.table.database);
    let next = borders.into_iter().find(|border| border.line > insert.line)?;
    let commit = body
        .statements
        .iter()
        .find(|statement| statement.block.line == next.line)?;
    does(next, &["commit"]).then_some(commit.lines.end)
}

fn cut_relays(editable: &Editable<'_>, outbox: &Outbox<'_>, removal: &mut Removal<'_>) {
    let is_gone = |member: &Block<'_>| {
        let is_relay = outbox.relays.iter().any(|relay| relay.trigger.line == member.line);
        is_relay || member.is("memory") || member.is("client") || editable.is_method(member)
    };
    for relay in &outbox.relays {
        match relay.service.children.iter().all(is_gone) {
            true => removal.cut_declaration(relay.service),
            false => removal.cut(editable.lines(relay.trigger)),
        }
    }
}

/// Cuts the routes that no remaining insert takes. An outbox that an edit has written also loses the columns that it no longer needs.
fn without_unused<'d>(
    editable: &'d Editable<'d>,
    outbox: &Outbox<'d>,
    (routes, remaining): (&[Route<'d>], &[&'d Block<'d>]),
    removal: &mut Removal<'d>,
) -> Option<Vec<Splice>> {
    let has_value = |line: &&Block<'_>, route: &Route<'_>| line.words.iter().any(|word| word.text == route.value);
    let is_taken = |route: &&Route<'_>| remaining.iter().any(|insert| has_value(insert, route));
    let (mut kept, unused): (Vec<&Route<'_>>, Vec<_>) = routes.iter().partition(is_taken);
    for route in unused {
        let waiting = outbox.waiting_lines().into_iter().filter(|line| has_value(line, route));
        waiting
            .chain([route.branch])
            .for_each(|line| removal.cut(editable.lines(line)));
    }
    if !outbox.has_own_form() {
        return Some(Vec::new());
    }

    kept.dedup_by_key(|route| route.value);
    let lists = remaining.iter().map(|insert| action(insert).inside().map(Words::items));
    let lists: Vec<Vec<&[Word<'_>]>> = lists.collect::<Option<_>>()?;
    let only_route = match kept[..] {
        [route] if route.branch.children.iter().any(|line| line.is("on")) => None,
        [route] if route.column == TARGET && lists.iter().all(|list| list.len() > 1 && list[0].begins(TARGET)) => {
            Some(route)
        }
        _ => None,
    };
    let mut splices = match only_route {
        Some(route) => without_target(outbox, route, remaining, removal)?,
        None => Vec::new(),
    };

    let is_unused = |name: &str| {
        let fills = |insert: &&Block<'_>| action(insert).inside().is_some_and(|list| mentions(list, name));
        let is_sent = kept
            .iter()
            .flat_map(|route| &route.branch.children)
            .any(|line| mentions(&line.words, name));
        let has_lost_inserts = outbox.inserts.iter().any(fills) && !remaining.iter().any(fills);
        has_lost_inserts && !is_sent || only_route.is_some() && name == TARGET
    };
    let source = &outbox.relay().source.words;
    let selected = source.get(source.locate("select")?.end..source.locate("from")?.start)?;
    for list in [outbox.table.items(), selected.items()] {
        let unused = list.windows(2).filter(|pair| is_unused(pair[1][0].text));
        splices.extend(unused.map(|pair| (pair[0].span().end..pair[1].span().end, String::new())));
    }
    Some(splices)
}

/// With one route left, no row needs to name it.
fn without_target<'d>(
    outbox: &Outbox<'d>,
    route: &Route<'d>,
    inserts: &[&'d Block<'d>],
    removal: &mut Removal<'d>,
) -> Option<Vec<Splice>> {
    removal.unwrap(route.branch)?;
    // The target and its comma are the first two words of a list.
    let mut splices = Vec::new();
    for insert in inserts {
        for list in [action(insert).inside()?, action(insert).behind("values")?.inside()?] {
            splices.push((list[0].at..list.get(2)?.at, String::new()));
        }
    }
    for line in outbox.waiting_lines().into_iter().filter(|line| !removal.is_cut(line)) {
        let condition = line.words.behind("where").unwrap_or_default();
        if let [column, _, _, and, rest, ..] = condition
            && column.is(TARGET)
            && and.is("and")
        {
            splices.push((column.at..rest.at, String::new()));
        }
    }
    Some(splices)
}
