//! Stores a call whose handler deals with a decline, in `on refused`.
//!
//! The handler no longer sees the answer, so the relay takes over all that depends on it: the `on refused` block and, if that ends the
//! pass, the work behind the call. Each commits together with the mark of the row, and its requests become rows in turn.

use super::items::SentField;
use super::rows::Rows;
use super::{mark, outboxes_in, table_name, with_table_and_relay};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::handler::Handler;
use crate::change::edits::reading::requests::{argument_type, calls_service, parameters};
use crate::change::edits::reading::words::{
    catches_refusal, does, exits, is_inline, lines_of, located, variable, whole_action,
};
use crate::change::edits::writing::one_transaction::enclosed;
use crate::language::outline::{Block, Body, Outline, Splice, Statement, Word, WordKind, Words, statements};
use crate::model::program::Request;
use crate::model::program::design::{BlockFacts, StepFacts};

/// A call, and the statements that depend on its answer. Borders, acknowledgements and exits are not among them.
struct DeclinedCall<'d> {
    editable: &'d Editable<'d>,
    body: &'d Body<'d>,
    call: &'d Statement<'d>,
    after_decline: Vec<Statement<'d>>,
    after_success: Vec<Statement<'d>>,
}

/// Returns the text in which the relay makes the last such call of these requests. `None` if the handler must see the answer itself.
pub(in crate::change::edits) fn with_decline_stored<'d>(
    editable: &'d Editable<'d>,
    trigger: &'d Block<'d>,
    requests: &[&'d Block<'d>],
) -> Option<String> {
    let bodies = editable.bodies();
    let mut calls = requests.iter().rev().filter_map(|request| located(&bodies, request));
    let (body, call) = calls.find(|(_, statement)| expects_decline(editable, statement))?;
    let text = DeclinedCall::of(editable, body, call)?.stored()?;
    let handler = Handler::at(editable, trigger)?;
    editable.then(&text, |now| enclosed(now, handler.find(now)?, &[]))
}

/// Without `on refused`, a decline ends an input, and nothing repeats that. So the relay must not repeat the call either.
fn expects_decline(editable: &Editable<'_>, call: &Statement<'_>) -> bool {
    let declines = |step: &StepFacts<'_>| match *step.request {
        Request::CallOutside { outside, .. } => editable.scenario.program.outsides[usize::from(outside)]
            .refusal
            .is_some(),
        _ => false,
    };
    match call.handlers {
        [] => editable.is_run_by(call.block, BlockFacts::is_input) && editable.steps_at(call.block).any(declines),
        handlers => handlers.iter().any(catches_refusal),
    }
}

impl<'d> DeclinedCall<'d> {
    fn of(editable: &'d Editable<'d>, body: &'d Body<'d>, call: &'d Statement<'d>) -> Option<DeclinedCall<'d>> {
        let on_refused = match call.handlers {
            [] => None,
            [handler] if handler.words.len() == 2 => Some(handler),
            _ => return None,
        };
        let answer = on_refused.map_or(&[][..], |handler| &handler.children);
        let is_plain_call = call.block.words.begins("call") && !calls_service(editable, call.block);
        // Only in the outermost block does a pass that ends skip nothing but the statements behind the call.
        if !is_plain_call || !body.is_outermost() {
            return None;
        }

        let work =
            |all: &[Statement<'d>]| Vec::from_iter(all.iter().filter(|one| !is_frame(editable, one.block)).cloned());
        let behind = &body.statements[body
            .statements
            .partition_point(|other| other.lines.start <= call.lines.start)..];
        let ends_pass = on_refused.is_none() || answer.last().is_some_and(exits);
        let found = DeclinedCall {
            editable,
            body,
            call,
            after_decline: work(&statements(editable, answer)),
            after_success: if ends_pass { work(behind) } else { Vec::new() },
        };
        // A decline that leaves the transaction open undoes the earlier work, which the relay could not.
        let undoes_work = ends_pass
            && editable.transaction_at(call.block, None).is_some()
            && !answer.iter().any(|line| editable.runs(line, StepFacts::commits));
        let can_move = found.moved_lines().all(|line| can_move(editable, line));
        (can_move && !undoes_work).then_some(found)
    }

    fn moved_lines(&self) -> impl Iterator<Item = &'d Block<'d>> {
        self.after_decline.iter().chain(&self.after_success).flat_map(lines_of)
    }

    fn stored(&self) -> Option<String> {
        let (editable, place) = (self.editable, (self.body, self.editable.database_of_work(self.body)?));
        let present = outboxes_in(editable, place.1);
        let outbox = present.first();
        if self.body.database().is_none() || outbox.is_some_and(|outbox| !outbox.has_own_form()) {
            return None;
        }
        let sends = self.moved_lines().filter(|line| editable.sends(line));
        let requests = Vec::from_iter([self.call.block].into_iter().chain(sends));
        let mut rows = Rows::of(editable, (&table_name(editable, place, outbox), outbox), &requests)?;
        rows.has_answer = true;

        let columns = Vec::from_iter(self.variables().iter().map(|field| (field.value, rows.carried(field))));
        let in_relay = |work: &[Statement<'_>]| {
            let moved = from_row(&self.with_inserts(work, &rows)?, &columns);
            Some(format!("\nbegin\n{moved}{}\ncommit\ncontinue", mark(&rows.table)))
        };
        let mut answers = format!("\non refused{}", in_relay(&self.after_decline)?.replace('\n', "\n  "));
        if !self.after_success.is_empty() {
            answers += &in_relay(&self.after_success)?;
        }
        let insert = rows.insert(self.call.block)?;
        let route = &mut rows.routes[rows.rows[0].route];
        if !route.is_new {
            return None;
        }
        route.request += &answers;

        let start = self.call.lines.start;
        let mut splices = vec![editable.new_lines(start, start, &insert)];
        let moved = [self.call].into_iter().chain(&self.after_success);
        splices.extend(moved.map(|statement| (statement.lines.clone(), String::new())));
        with_table_and_relay(editable, place, outbox, &rows, splices)
    }

    /// The values that the moved lines take from their handler, which the row of the call must carry.
    fn variables(&self) -> Vec<SentField<'d>> {
        let (editable, trigger) = (self.editable, self.body.trigger);
        let (queue, message) = self.body.message().unwrap_or_default();
        let earlier = trigger
            .descendants()
            .into_iter()
            .filter(|line| line.line < self.call.block.line);
        let arguments = if trigger.is("handle") {
            parameters(trigger)
        } else {
            Vec::new()
        };
        let known = Vec::from_iter(earlier.filter_map(variable).chain([message]).chain(arguments.clone()));

        let mut values = Vec::from_iter(self.moved_lines().flat_map(|line| values_in(line)));
        values.retain(|value| known.contains(&value[0].text));
        let field = |value: &'d [Word<'d>]| {
            let name = value[value.len() - 1].text;
            let kind = match value {
                [_] if arguments.contains(&name) => argument_type(editable, trigger, name),
                _ => editable.field_type(queue, name),
            };
            SentField { name, kind, value }
        };
        values.into_iter().map(field).collect()
    }

    /// The lines of these statements, with an insert in place of each request.
    fn with_inserts(&self, work: &[Statement<'_>], rows: &Rows<'_>) -> Option<String> {
        let (editable, mut text) = (self.editable, String::new());
        for line in work.iter().flat_map(lines_of) {
            let depth = " ".repeat(editable.indentation(line) - editable.indentation(work[0].block));
            let code = match editable.sends(line) {
                true => rows.insert(line)?,
                false => editable.code(&line.words),
            };
            text.extend(code.lines().map(|code| format!("{depth}{code}\n")));
        }
        Some(text)
    }
}

/// True for what stays in the handler, or ends with it.
fn is_frame(editable: &Editable<'_>, line: &Block<'_>) -> bool {
    let is_plain_exit = exits(line) && line.words.len() == 1;
    let frames = |step: &StepFacts<'_>| step.begins() || step.commits() || step.acknowledges();
    is_plain_exit || !is_inline(line) && editable.steps_at(line).any(frames)
}

/// True for SQL, an assignment, a branch, and a request whose answer nothing reads.
fn can_move(editable: &Editable<'_>, line: &Block<'_>) -> bool {
    if editable.sends(line) {
        return line.words.begins("publish") || line.words.begins("call");
    }
    let is_branch = (line.is("if") || line.is("else")) && whole_action(line).is_empty();
    let is_sql = does(line, &["select", "insert", "update", "delete"]);
    let is_assignment = variable(line).is_some() && editable.steps_run_by(line).is_empty();
    editable.method_of(line).is_none() && (is_branch || is_sql || is_assignment)
}

/// The variables that a line reads, each with its fields: `id`, `m.order_id`. In SQL they have a colon.
fn values_in<'w>(line: &'w Block<'w>) -> Vec<&'w [Word<'w>]> {
    let words = &line.words[..];
    let sql = match does(line, &["select", "insert", "update", "delete"]) {
        true => words.len() - whole_action(line).len(),
        false => words.len(),
    };
    let mut values = Vec::new();
    for (at, [before, word]) in (1..).zip(words.array_windows()) {
        let names_field = (before.is("(") || before.is(",")) && words[at + 1..].begins("=") && !line.is("if");
        let is_variable = before.is(":") || at < sql && !before.is(".") && !names_field;
        if word.kind == WordKind::Name && is_variable {
            let fields = words[at + 1..].chunks(2).take_while(|pair| pair[0].is(".")).count();
            values.extend(words.get(at..=at + 2 * fields));
        }
    }
    values
}

/// Lets these lines take the values of their handler from the columns of the relay's row.
fn from_row(lines: &str, columns: &[(&[Word<'_>], String)]) -> String {
    let outline = Outline::new(lines);
    let column_for = |value: &[Word<'_>]| -> Option<Splice> {
        let spelling = || value.iter().map(|word| word.text);
        let (_, column) = columns
            .iter()
            .find(|(known, _)| known.iter().map(|word| word.text).eq(spelling()))?;
        Some((value.span(), format!("row.{column}")))
    };
    let values = outline.blocks.iter().flat_map(Block::descendants).flat_map(values_in);
    outline.spliced(values.filter_map(column_for).collect())
}
