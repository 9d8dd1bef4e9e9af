//! Passes an id to a receiver or handler that gets no value which identifies its work.

use crate::change::edits::reading::editable::{Editable, free};
use crate::change::edits::reading::message_ids::{gets_work_id, is_for_each_entry};
use crate::change::edits::reading::requests::{calls_of_handler, publishes};
use crate::change::edits::reading::words::{action, name, with_last_item};
use crate::change::edits::reading::work_id::work_id_at;
use crate::language::outline::{Block, Splice, Word, Words};
use crate::model::program::design::BlockFacts;

/// The text in which a receiver or handler gets such a value. `None` if it has none, and a sender has none to give.
pub fn with_id_known(editable: &Editable<'_>, trigger: &Block<'_>) -> Option<String> {
    match gets_work_id(editable, trigger) {
        true => Some(editable.text.to_owned()),
        false => with_id_passed(editable, trigger),
    }
}

/// The same, but `None` if it has such a value already.
pub fn with_id_passed(editable: &Editable<'_>, trigger: &Block<'_>) -> Option<String> {
    let can_come_again = trigger.is("receive") || editable.is_called_again(trigger);
    if !can_come_again || gets_work_id(editable, trigger) {
        return None;
    }
    let splices = match trigger.is("receive") {
        true => in_messages(editable, name(&trigger.words[1..])?)?,
        false => in_calls(editable, trigger)?,
    };
    Some(splices)
        .filter(|splices| !splices.is_empty())
        .map(|splices| editable.spliced(splices))
}

/// The id for the request in a line. The work of its sender has one, unless that makes several such requests.
pub fn id_of_request(editable: &Editable<'_>, line: &Block<'_>, is_only_one: bool) -> Option<String> {
    work_id_at(editable, line).filter(|_| is_only_one && !is_for_each_entry(editable, line))
}

/// True if no other of these lines is in the pass of this one.
pub fn is_alone(editable: &Editable<'_>, line: &Block<'_>, lines: &[&Block<'_>]) -> bool {
    let pass = editable.pass_of(line);
    lines
        .iter()
        .filter(|other| pass.iter().any(|own| own.line == other.line))
        .count()
        == 1
}

fn in_messages(editable: &Editable<'_>, queue: &str) -> Option<Vec<Splice>> {
    let sent = publishes(editable, queue);
    let lines = Vec::from_iter(sent.iter().map(|(line, _)| *line));
    let with_id = |(line, fields): &(&Block<'_>, &[Word<'_>])| {
        let id = id_of_request(editable, line, is_alone(editable, line, &lines));
        let start = fields.first()?.at;
        Some((
            start..start,
            format!("id = {}, ", id.as_deref().unwrap_or("fresh('message')")),
        ))
    };
    let lacks_id = |(_, fields): &&(&Block<'_>, &[Word<'_>])| !fields.items().iter().any(|item| item.begins("id"));
    sent.iter().filter(lacks_id).map(with_id).collect()
}

fn in_calls(editable: &Editable<'_>, handler: &Block<'_>) -> Option<Vec<Splice>> {
    let calls = calls_of_handler(editable, handler);
    let lines = handler.descendants();
    let parameter = free("message_id", |name| lines.iter().any(|line| line.words.has(name)));

    let mut splices = vec![with_last_item(&handler.words, &parameter)?];
    for call in &calls {
        let id = match editable.is_run_by(call, BlockFacts::is_input) {
            true => made_once(editable, call, &mut splices),
            false => id_of_request(editable, call, is_alone(editable, call, &calls))?,
        };
        splices.push(with_last_item(action(call), &id)?);
    }
    Some(splices)
}

/// An input generates the id, before the loop in which it retries the call.
fn made_once(editable: &Editable<'_>, call: &Block<'_>, splices: &mut Vec<Splice>) -> String {
    const GENERATED: &str = "fresh('request')";
    let Some(retry) = editable
        .path_to(call.line)
        .into_iter()
        .rfind(|owner| owner.is("repeat"))
    else {
        return GENERATED.to_owned();
    };
    let (lines, start) = (editable.pass_of(call), editable.lines(retry).start);
    let variable = free("request_id", |name| lines.iter().any(|line| line.words.has(name)));
    splices.push(editable.new_lines(start, start, &format!("{variable} = {GENERATED}")));
    variable
}
