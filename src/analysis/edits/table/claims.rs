//! The edit that takes back the claim of a worker which does not finish its row.

use super::editable::Editable;
use crate::analysis::edits::reading::{
    action, assignments, does, inlined, is_about, mentions, name, resolved, sends, writes,
};
use crate::base::value::Millis;
use crate::language::outline::{Block, Body, Splice, Word, WordKind, Words};

const MINUTE: Millis = 60_000;

/// A claim is stale after this many times the longest wait in the text.
const MARGIN: Millis = 3;

/// Stores the time of each claim, and adds a service that releases old ones.
pub fn reclaim(editable: &Editable<'_>) -> Vec<String> {
    let mut changes = Vec::new();
    let bodies = editable.bodies();
    // Nothing would take a released row again without a poller. A receiver needs one that sends the row to its queue.
    let is_polled = |body: &&Body<'_>| {
        let polls = bodies.iter().filter(|own| own.trigger.is("every"));
        let publish = format!("publish {}", body.trigger.name());
        body.trigger.is("every")
            || body.trigger.is("receive")
                && polls
                    .flat_map(|own| own.trigger.descendants())
                    .any(|line| line.words.has(&publish))
    };
    for body in bodies.iter().filter(|body| body.is_outermost()).filter(is_polled) {
        let lines = body.trigger.descendants();
        // An update in an error handler records a failure. It neither claims the row nor finishes it.
        let handlers = lines.iter().filter(|line| line.is("on"));
        let handled = Vec::from_iter(handlers.map(|handler| handler.line..=handler.last_line));
        let is_handling = |line: &Block<'_>| handled.iter().any(|own| own.contains(&line.line));
        let is_followed = |claim: &Block<'_>| {
            // Without a later change of its table, the update is the final state of the row.
            let own = action(claim).behind("update").and_then(name).unwrap_or_default();
            let ends = |later: &Block<'_>| does(later, &["update", "delete"]) && is_about(action(later), own);
            // Without work between them, they are two outcomes of one decision.
            let works = |line: &Block<'_>| {
                !ends(line)
                    && (writes(line) || sends(line) || does(line, &["sleep"]) || inlined(body.service, line).is_some())
            };
            let later = lines.iter().filter(|later| later.line > claim.line);
            later
                .skip_while(|line| !works(line))
                .any(|line| ends(line) && !is_handling(line))
        };
        // An update behind the work is its result.
        let mut claims = lines
            .iter()
            .take_while(|line| !sends(line) && !does(line, &["sleep"]))
            .filter(|line| does(line, &["update"]) && is_followed(line) && !is_handling(line));
        let database = body.database();
        changes.extend(claims.find_map(|claim| with_sweeper(editable, (body.service, database?), &lines, claim)));
    }
    editable.texts(changes)
}

fn with_sweeper(
    editable: &Editable<'_>,
    (service, database): (&Block<'_>, &str),
    lines: &[&Block<'_>],
    claim: &Block<'_>,
) -> Option<Vec<Splice>> {
    let words = action(claim);
    let set = words.locate("set")?;
    let table = name(words[..set.start].rsplit(|word| word.is("update")).next()?)?;
    let changes = assignments(&words[set.end..]);
    let earlier = lines.iter().filter(|line| line.line <= claim.line);
    let asking = Vec::from_iter(earlier.filter_map(|line| line.words.behind("where")));
    let (column, value, open) = changes.items().into_iter().find_map(|item| {
        let (column, value) = (item[0].text, resolved(item.get(2..)?, lines));
        let open = asking
            .iter()
            .find_map(|condition| open_value(condition, column, value))?;
        Some((column, value, open))
    })?;
    let claimed = match open {
        "null" => format!("{column} is not null"),
        _ => format!("{column} = {}", editable.code(value)),
    };
    // A second sweeper would get ahead of the author's, which may give a row up instead.
    let sweeps = |own: &[Word<'_>]| {
        own.has(&format!("update {table}"))
            && own
                .behind("where")
                .is_some_and(|own| own.has(&claimed) && own.has("now"))
    };
    // For another block the claimed state may be final.
    let ends_there = |trigger: &Block<'_>| {
        let mut steps = trigger.descendants().into_iter().filter(|own| writes(own)).map(action);
        let last = steps.rfind(|own| is_about(own, table)).unwrap_or_default();
        last.behind("set").is_some_and(|own| assignments(own).has(&claimed))
    };
    let mut triggers = editable.declared("service").flat_map(|own| &own.children);
    // The sweeper restores the first of several open states, so the work must not depend on the state.
    let reads_state = |own: &&Block<'_>| own.line > claim.line && own.words.has(&format!(". {column}"));
    let loses_state = asking.iter().any(|own| own.has(&format!("{column} in"))) && lines.iter().any(reads_state);
    // Each new claim would repeat a count that is committed before the end of the work, such as a debit.
    let counts_again = lines.iter().any(|line| {
        let is_early = editable
            .transaction_at(line, None)
            .is_none_or(|begin| begin.line < claim.line);
        is_early && !is_about(action(line), table) && editable.steps_at(line).any(|step| step.counts())
    });
    if loses_state || counts_again || triggers.any(ends_there) || editable.service_blocks().map(action).any(sweeps) {
        return None;
    }
    let unfinished = unfinished(editable, lines, claim, (table, column), &asking)?;
    let mut splices = Vec::new();
    let stamped = changes
        .items()
        .into_iter()
        .find(|item| item.len() == 5 && item[2..].begins("now ( )"));
    let time = match stamped {
        Some(item) => item[0].text.to_owned(),
        None => {
            let (time, added) = editable.with_column(table, "claimed_at", "timestamptz")?;
            // Another service may claim the rows in the same way.
            let updates = editable
                .service_blocks()
                .map(action)
                .filter(|own| own.has(&format!("update {table}")));
            let sets = updates.filter_map(|own| Some(assignments(own.behind("set")?)));
            let others = sets.filter(|own| own.span() != changes.span() && own.has(&claimed));
            let stamp = |own| editable.appended(own, &format!(", {time} = now()"));
            splices.extend(others.chain([changes]).map(stamp).chain([added]));
            time
        }
    };
    let minutes = (MARGIN * longest_wait(editable) / MINUTE + 1).max(2);
    let sweeper = format!(
        "\nservice {} on {database}\n  every 1min\n    update {table} set {column} = {open} where {claimed}{unfinished} and {time} < now() - interval '{minutes} minutes'",
        editable.unused("Sweeper")
    );
    let place = editable.lines(service);
    splices.push(editable.new_lines(place.end, place.start, &sweeper));
    if let Some((line, until)) = editable
        .members("scenario", "until")
        .next()
        .zip(editable.scenario.program.until)
    {
        splices.push((
            line.words[1..].span(),
            format!("{}min", until / MINUTE + 2 * minutes + 2),
        ));
    }
    Some(splices)
}

/// The further condition of a sweeper, if a finished row keeps its claim: the poller's test of a column that the last update sets.
fn unfinished(
    editable: &Editable<'_>,
    lines: &[&Block<'_>],
    claim: &Block<'_>,
    (table, column): (&str, &str),
    asking: &[&[Word<'_>]],
) -> Option<String> {
    let is_end = |line: &&&Block<'_>| line.line > claim.line && writes(line) && is_about(action(line), table);
    let ends = lines.iter().filter(is_end).map(|line| action(line).behind("set"));
    let Some(ends) = ends.collect::<Option<Vec<_>>>() else {
        return Some(String::new());
    };
    let items = ends.iter().flat_map(|own| assignments(own).items());
    let set = Vec::from_iter(items.filter_map(|item| Some(item.first()?.text)));
    if set.contains(&column) {
        return Some(String::new());
    }
    let ends_part = |word: &Word<'_>| {
        ["and", "where", "order", "limit", "for", "returning", "(", ")"]
            .iter()
            .any(|end| word.is(end))
    };
    let mut parts = asking.iter().flat_map(|own| own.split(ends_part));
    let is_plain = |part: &[Word<'_>]| ["or", ":", ".", "in", "select"].iter().all(|word| !part.has(word));
    let part = parts.find(|part| is_plain(part) && set.iter().any(|name| mentions(part, name)))?;
    Some(format!(" and {}", editable.code(part)))
}

/// The value of a column that a poller looks for, if its claim sets another one.
fn open_value<'w>(condition: &[Word<'w>], column: &str, claimed: &[Word<'_>]) -> Option<&'w str> {
    if condition.has(&format!("{column} is null")) {
        return Some("null");
    }
    let compared = condition
        .behind(&format!("{column} ="))
        .or(condition.behind(&format!("{column} in (")));
    let is_constant = |word: &&Word<'_>| {
        matches!(word.kind, WordKind::Text | WordKind::Int(_)) || word.is("true") || word.is("false")
    };
    let open = compared
        .and_then(<[Word<'_>]>::first)
        .filter(is_constant)
        .map(|word| word.text);
    let open = open.or(condition.has(&format!("not {column}")).then_some("false"));
    open.filter(|open| matches!(claimed, [value] if is_constant(&value) && !value.is(open)))
}

/// The longest `sleep` or `takes`.
fn longest_wait(editable: &Editable<'_>) -> Millis {
    let lines = editable.service_blocks().chain(editable.declared("outside"));
    let waits =
        lines.filter_map(
            |line| match line.words.behind("sleep").or(line.words.behind("takes"))?.first()?.kind {
                WordKind::Time(time) => Some(time),
                _ => None,
            },
        );
    waits.max().unwrap_or(0)
}
