//! Harm that no promise sees: an edit changes the outcome of a run that was right, or the conditions under which a statement runs.

use super::hazards;
use super::reading::{
    action, all_borders, counts_attempts, does, ends_pass, has_count, is_of_broker, main_path, sends, table,
    transaction_at, writes,
};
use crate::base::fact::{Change, Fact};
use crate::base::sorting::SharedSort;
use crate::base::value::{Name, Row, Value};
use crate::engine::simulation::trace::{Ended, EventKind, StepOutcome};
use crate::engine::simulation::{Trace, World};
use crate::language::outline::{Block, Outline, Words};
use crate::model::expression::Expr;
use crate::model::program::value_flow::{Holder, ValueFlow};
use crate::model::program::{Outside, Program, Relation, Request, Service};
use std::collections::BTreeMap;

/// True if the run of an edited text ends with the calls, messages and rows of the original. Bookkeeping may differ, columns and tables
/// may be added, and so may entries where the edit has added a statement that makes them.
pub(super) fn keeps_outcome(original: (&Program, &World), edited: &Trace) -> bool {
    compare_ends(original, edited, |before, after, may_grow| {
        before == after || may_grow && before.iter().all(|entry| after.contains(entry))
    })
}

/// True if the run of an edited text ends with more copies of a call, message or row than the original.
pub(super) fn adds_copies(original: (&Program, &World), edited: &Trace) -> bool {
    let copies = |entries: &[Vec<Value>]| {
        entries
            .windows(2)
            .filter(|two| two[0] == two[1] && !two[0].is_empty())
            .count()
    };
    !compare_ends(original, edited, |before, after, _| copies(after) <= copies(before))
}

/// True if a test holds for the sorted entries of each relation at the end of both runs, without bookkeeping. Its last argument is true if
/// the edit has added a statement that makes such entries.
fn compare_ends(
    (program, end): (&Program, &World),
    edited: &Trace,
    holds: impl Fn(&[Vec<Value>], &[Vec<Value>], bool) -> bool,
) -> bool {
    let hidden = [program, &edited.program].map(|own| ValueFlow::of(own).bookkeeping(own));
    program.relations().all(|relation| {
        let name = program.relation_name(relation);
        let mut relations = edited.program.relations();
        let Some(same) = relations.find(|own| edited.program.relation_name(*own) == name) else {
            return false;
        };
        let (before, after) = (entries(end, relation), entries(&edited.last, same));
        let is_hidden = |side: usize, relation, rows: &[Row], name: &Name| {
            let index = rows
                .first()
                .and_then(|row| row.names().iter().position(|own| own == name));
            index.is_some_and(|index| hidden[side].contains(&Holder::in_row(relation, index, name)))
        };
        let mut columns = before.first().map_or_else(Vec::new, |row| row.names().to_vec());
        // The key of a message only decides its order.
        let is_key = |name: &Name| matches!(relation, Relation::Queue(_)) && &**name == "key";
        columns.retain(|name| {
            !is_key(name) && !is_hidden(0, relation, &before, name) && !is_hidden(1, same, &after, name)
        });
        let (before, after) = (projected(&before, &columns), projected(&after, &columns));
        let may_grow = writers(&edited.program, same) > writers(program, relation);
        holds(&before, &after, may_grow) || never_rests(edited, same)
    })
}

/// True if two outside parties get their first calls in another order. The later call may need the earlier one to have succeeded.
pub(super) fn swaps_calls((program, end): (&Program, &World), edited: &Trace) -> bool {
    let order = |program: &Program, world: &World| {
        let first = |(outside, schema): (u16, &Outside)| {
            Some((
                world.facts(Relation::Outside(outside)).get(0)?.stamp.event,
                schema.record.name.clone(),
            ))
        };
        let mut calls = Vec::from_iter((0..).zip(&program.outsides).filter_map(first));
        calls.sort_shared();
        Vec::from_iter(calls.into_iter().map(|(_, name)| name))
    };
    let (before, after) = (order(program, end), order(&edited.program, &edited.last));
    before
        .iter()
        .filter(|name| after.contains(name))
        .ne(after.iter().filter(|name| before.contains(name)))
}

/// The outside parties that have carried out a call.
pub(super) fn called_parties(trace: &Trace) -> Vec<u16> {
    let parties = 0..trace.program.outsides.len() as u16;
    Vec::from_iter(parties.filter(|party| trace.last.facts(Relation::Outside(*party)).get(0).is_some()))
}

/// True if a party gets a key although two of its calls have different words in one field, such as 'refund' and 'release'. The key would
/// drop the second action.
pub(super) fn merges_actions(original: &Program, edited: &Program) -> bool {
    let requests = original.services.iter().flat_map(Service::requests);
    let gets_key = |party: u16| {
        let keys = |program: &Program| {
            program
                .outsides
                .get(usize::from(party))
                .map(|own| own.record.uniques.len())
        };
        keys(edited) > keys(original)
    };
    let calls = Vec::from_iter(requests.filter_map(|(.., request)| match request {
        Request::CallOutside { outside, fields } if gets_key(*outside) => Some((*outside, fields)),
        _ => None,
    }));
    let is_word = |field: &Expr| matches!(field, Expr::Literal(Value::Text(_)));
    let differ = |(one, other): (&Expr, &Expr)| is_word(one) && is_word(other) && one != other;
    let mut pairs = calls.iter().flat_map(|one| calls.iter().map(move |other| (one, other)));
    pairs.any(|(one, other)| one.0 == other.0 && one.1.iter().zip(other.1).any(differ))
}

/// True if a state that a row had in the original, such as 'running', is never committed now. Nobody could see it.
pub(super) fn hides_state((program, end): (&Program, &World), edited: &Trace) -> bool {
    let states = |program: &Program, world: &World| {
        let tables = program.relations().filter(|own| matches!(own, Relation::Table { .. }));
        let facts = Vec::from_iter(tables.flat_map(|table| world.facts(table).iter().map(move |fact| (table, fact))));
        // Of several changes of a row in one commit, only the last is seen.
        let place = |(table, fact): &(Relation, &Fact)| (*table, fact.identity, fact.stamp.event);
        let seen = BTreeMap::from_iter(facts.iter().map(|own| (place(own), own.1)));
        let updates = seen.into_values().filter(|fact| fact.change == Change::Update);
        let cells = updates.flat_map(|fact| fact.row.fields().filter(|(_, value)| matches!(value, Value::Text(_))));
        Vec::from_iter(cells.map(|(name, value)| (name.clone(), value.clone())))
    };
    let now = states(&edited.program, &edited.last);
    states(program, end).iter().any(|state| !now.contains(state))
}

/// The writes of a run by service and step, and whether they ever changed a row.
pub(super) type Writes = BTreeMap<(Name, Name), bool>;

pub(super) fn writes_of(trace: &Trace) -> Writes {
    let mut found = Writes::new();
    for event in &trace.events {
        if let EventKind::Step {
            step, line, outcome, ..
        } = &event.kind
            && let Some(service) = event.instance.and_then(|own| trace.program.service_of(own))
            && service
                .request(*step, *line)
                .and_then(Request::sql)
                .is_some_and(|(_, own)| own.writes())
        {
            let name = (service.name.clone(), service.steps[usize::from(*step)].clone());
            *found.entry(name).or_default() |= matches!(outcome, StepOutcome::Rows(1..));
        }
    }
    found
}

/// True if a write that changed rows still runs, and never changes one. The edit has then switched a part of the design off.
pub(super) fn disables_write(before: &Writes, after: &Writes) -> bool {
    after
        .iter()
        .any(|(step, changes)| !changes && before.get(step) == Some(&true))
}

fn entries(world: &World, relation: Relation) -> Vec<Row> {
    match relation {
        Relation::Table { database, table } => world.rows(database, table).into_iter().map(|(_, row)| row).collect(),
        _ => world.facts(relation).iter().map(|fact| fact.row.clone()).collect(),
    }
}

fn projected(rows: &[Row], columns: &[Name]) -> Vec<Vec<Value>> {
    let values = |row: &Row| Vec::from_iter(columns.iter().map(|name| row.get(name).cloned().unwrap_or(Value::Null)));
    let mut all = Vec::from_iter(rows.iter().map(values));
    all.sort_shared();
    all
}

fn writers(program: &Program, relation: Relation) -> usize {
    let requests = program.services.iter().flat_map(Service::requests);
    requests
        .filter(|(.., request)| program.written_by(request).contains(&relation))
        .count()
}

/// True for a heartbeat or a source without an end: its state depends on the moment at which `until` ends the run.
fn never_rests(trace: &Trace, relation: Relation) -> bool {
    let last = trace.last.facts(relation).iter().last();
    trace.ended == Ended::Until && last.is_some_and(|fact| fact.stamp.at > trace.ended_at / 4 * 3)
}

/// True if an edit has added a hazard, or has moved a statement across a branch that can end the pass or out of its transaction.
pub(super) fn misplaces_statement(original: &str, edited: &str) -> bool {
    let outlines = [original, edited].map(Outline::new);
    let [before, after] = outlines.each_ref().map(triggers);
    hazards::is_less_safe(&outlines)
        || before.iter().any(|(name, lines)| {
            let same = after.iter().find(|(other, _)| other == name);
            same.is_some_and(|(_, others)| {
                crosses_exit(lines, others)
                    || passes_request(lines, others)
                    || passes_own_update(lines, others)
                    || calls_before_count(lines, others)
                    || acknowledges_before_exit(lines, others)
                    || relays_recorded_call(lines, others)
                    || leaves_transaction(lines, others)
                    || undoes_attempt(lines, others)
            })
        })
}

/// A line that an edit may move or pass.
struct Line {
    code: String,
    role: LineRole,
    is_send: bool,
    is_call: bool,
    is_update: bool,
    /// An update that counts a column up or down.
    counts: bool,
    /// The table that it writes.
    table: Option<String>,
    /// A write with a sub-select.
    reads: bool,
    is_in_transaction: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum LineRole {
    Effect,
    /// An update that counts a column which its block compares with a limit.
    Attempt,
    Acknowledgement,
    /// A line that can end the pass, or that takes or releases an advisory lock.
    Exit,
}

/// The lines of each trigger, by the name of its service and its position.
fn triggers<'o>(outline: &'o Outline<'_>) -> Vec<((&'o str, usize), Vec<Line>)> {
    let of_service = |service: &'o Block<'o>| {
        let triggers = service.children.iter().filter(|block| !block.is("client")).enumerate();
        triggers.map(|(index, trigger)| ((service.name(), index), lines(outline, trigger)))
    };
    outline.declared("service").flat_map(of_service).collect()
}

fn lines(outline: &Outline<'_>, trigger: &Block<'_>) -> Vec<Line> {
    let (of_brokers, of_databases): (Vec<_>, Vec<_>) = all_borders(trigger)
        .into_iter()
        .partition(|border| is_of_broker(outline, border));
    // A count that ends the work advances a position, such as the next day of a schedule.
    let last_work = main_path(trigger)
        .into_iter()
        .rfind(|own| writes(own) || sends(own) || does(own, &["sleep"]))
        .map(|own| own.line);
    let line = |block: &Block<'_>| {
        let role = match () {
            () if ends_pass(block) || block.words.iter().any(|word| word.text.contains("advisory_")) => LineRole::Exit,
            () if writes(block)
                && trigger.is("every")
                && Some(block.line) != last_work
                && counts_attempts(trigger, block) =>
            {
                LineRole::Attempt
            }
            () if writes(block) || sends(block) => LineRole::Effect,
            () if does(block, &["ack"]) => LineRole::Acknowledgement,
            () => return None,
        };
        let borders = if writes(block) { &of_databases } else { &of_brokers };
        Some(Line {
            code: outline.code(&block.words),
            role,
            is_send: sends(block),
            is_call: does(block, &["call"]),
            is_update: does(block, &["update"]),
            counts: has_count(block),
            table: table(action(block)).filter(|_| writes(block)).map(str::to_owned),
            reads: writes(block) && block.words.has("select"),
            is_in_transaction: transaction_at(borders, block.line).is_some() && !does(block, &["call"]),
        })
    };
    trigger.descendants().into_iter().filter_map(line).collect()
}

fn crosses_exit(before: &[Line], after: &[Line]) -> bool {
    let order = |lines: &[Line], others: &[Line]| {
        let count = |lines: &[Line], line: &Line| lines.iter().filter(|own| own.code == line.code).count();
        let is_kept =
            |line: &&Line| line.role != LineRole::Acknowledgement && count(lines, line) == count(others, line);
        let (mut exits, mut effects) = (0, Vec::new());
        for line in lines.iter().filter(is_kept) {
            match line.role {
                LineRole::Exit => exits += 1,
                _ => effects.push((line.code.clone(), exits)),
            }
        }
        effects.sort_shared();
        effects
    };
    order(before, after) != order(after, before)
}

/// True if a request has passed another one, or a write that reads the database. That write would now see other rows.
fn passes_request(before: &[Line], after: &[Line]) -> bool {
    changes_order(before, after, |line| line.is_send || line.reads)
}

/// True if a request has moved before an update that counts, such as a debit. That update could then no longer prevent it by failing.
fn calls_before_count(before: &[Line], after: &[Line]) -> bool {
    let counts = |lines: &[Line]| {
        lines
            .iter()
            .take_while(|line| !line.is_send)
            .filter(|line| line.counts)
            .count()
    };
    counts(after) < counts(before)
}

/// True if two writes of one table have changed places, such as an insert and the update of its row.
fn passes_own_update(before: &[Line], after: &[Line]) -> bool {
    let mut writes = before.iter().filter(|line| line.table.is_some());
    writes.any(|write| changes_order(before, after, |line| line.table == write.table))
}

/// True if the lines of a kind that both texts have are in another order.
fn changes_order(before: &[Line], after: &[Line], is_it: impl Fn(&Line) -> bool) -> bool {
    let order = |lines: &[Line], others: &[Line]| {
        let is_kept = |line: &&Line| is_it(line) && others.iter().any(|own| own.code == line.code);
        Vec::from_iter(lines.iter().filter(is_kept).map(|line| line.code.clone()))
    };
    order(before, after) != order(after, before)
}

/// True if a branch that ended the pass before any work, and left the message in its queue, now comes after the acknowledgement.
/// It would drop the message without any fault.
fn acknowledges_before_exit(before: &[Line], after: &[Line]) -> bool {
    let exits = |lines: &[Line]| {
        let earlier = lines
            .iter()
            .take_while(|line| !line.is_send && line.role != LineRole::Acknowledgement);
        earlier.filter(|line| line.role == LineRole::Exit).count()
    };
    let count = |lines: &[Line], role| lines.iter().filter(|line| line.role == role).count();
    let is_moved = [LineRole::Acknowledgement, LineRole::Exit].map(|role| count(after, role) == count(before, role));
    is_moved == [true; 2] && exits(after) < exits(before)
}

/// True if a call has left its block, and an update came behind it. That update would report a call that is not made yet.
fn relays_recorded_call(before: &[Line], after: &[Line]) -> bool {
    let calls = |lines: &[Line]| lines.iter().filter(|line| line.is_call).count();
    let mut later = before.iter().skip_while(|line| !line.is_call);
    calls(after) < calls(before) && later.any(|line| line.is_update)
}

/// True if a count of attempts has got into a transaction. Each failure would roll it back, and its limit would never be reached.
fn undoes_attempt(before: &[Line], after: &[Line]) -> bool {
    let inside = |lines: &[Line]| {
        lines
            .iter()
            .filter(|line| line.role == LineRole::Attempt && line.is_in_transaction)
            .count()
    };
    inside(after) > inside(before)
}

fn leaves_transaction(before: &[Line], after: &[Line]) -> bool {
    let mut inside = before
        .iter()
        .filter(|line| line.is_in_transaction && line.role != LineRole::Exit);
    inside.any(|line| {
        let outside = |lines: &[Line]| {
            lines
                .iter()
                .filter(|own| own.code == line.code && !own.is_in_transaction)
                .count()
        };
        outside(after) > outside(before)
    })
}
