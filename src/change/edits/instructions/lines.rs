//! The lines of a handler in a form that two designs can be compared in: without what an inbox or an outbox brings along.

use super::Version;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::Outbox;
use crate::change::edits::reading::words::{action, does, encloses, is_inline, name};
use crate::change::edits::writing::inbox_lines::has_inbox_columns;
use crate::language::outline::{Block, Outline, Word, Words};
use crate::model::program::design::StepFacts;

pub(super) struct Line<'d> {
    pub block: &'d Block<'d>,
    /// Equal for lines that do the same.
    pub text: String,
    pub role: Role,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Inbox {
        consumer: String,
        id: String,
    },
    /// An insert into an outbox, with one request that the relay makes for it.
    Deferred(Request),
    Send(Request),
    /// `begin`, `commit` or `rollback` of a database.
    Border,
    Other,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Request {
    pub target: String,
    pub is_call: bool,
    /// Name and `name = value` of each.
    pub fields: Vec<(String, String)>,
}

impl Request {
    /// Reads `publish placed (id = 1)` or `call Stripe (id = 1)`.
    pub fn of(outline: &Outline<'_>, words: &[Word<'_>]) -> Option<Request> {
        let items = words.inside().unwrap_or_default().items();
        let field = |item: &&[Word<'_>]| Some((item.first()?.text.to_owned(), outline.code(item)));
        let is_call = words.begins("call");
        let target = match is_call {
            true => outline.code(words.get(1..words.locate("(").map_or(words.len(), |open| open.start))?),
            false => name(words.get(1..)?)?.to_owned(),
        };
        Some(Request {
            target,
            is_call,
            fields: items.iter().filter_map(field).collect(),
        })
    }

    fn of_text(text: &str) -> Option<Request> {
        let outline = Outline::new(text);
        Request::of(&outline, &outline.blocks.first()?.words)
    }
}

/// The head of the handler comes first.
pub(super) fn lines_of<'d>(design: &Version<'d>, handler: &'d Block<'d>) -> Vec<Line<'d>> {
    let relayed = design.outbox_of_relay(handler);
    let mut lines: Vec<Line<'d>> = Vec::new();
    let mut skipped: Option<&Block<'_>> = None;
    for block in handler.descendants() {
        let follows_inbox = lines.last().is_some_and(|last| matches!(last.role, Role::Inbox { .. }));
        if follows_inbox && block.words.begins("on duplicate") {
            skipped = Some(block);
        }
        if skipped.is_some_and(|outer| encloses(outer, block)) {
            continue;
        }
        match relayed {
            Some(outbox) => lines.extend(relay_line(design, outbox, block)),
            None => lines.extend(deferred(design, block).unwrap_or_else(|| vec![plain_line(design, block)])),
        }
    }
    lines
}

/// The query, the branches and the requests of a relay follow from the inserts, so only its first request counts.
fn relay_line<'d>(design: &Version<'d>, outbox: &Outbox<'d>, block: &'d Block<'d>) -> Option<Line<'d>> {
    let relay = outbox.relay();
    let is_route = |send: &&Block<'_>| {
        let route = relay.route(design.editable, send);
        route.is_some_and(|route| route.branch.line == block.line)
    };
    match relay.sends.iter().position(|send| send.line == block.line) {
        Some(0) => Some(Line {
            block,
            text: "send".to_owned(),
            role: Role::Other,
        }),
        Some(_) => None,
        None if relay.sends.iter().any(is_route) => None,
        None if block.line == relay.source.line => Some(Line {
            block,
            text: design.editable.code(block.words.behind("from")?),
            role: Role::Other,
        }),
        None => Some(plain_line(design, block)),
    }
}

/// A line for each request of an insert into an outbox. `None` for any other line.
fn deferred<'d>(design: &Version<'d>, block: &'d Block<'d>) -> Option<Vec<Line<'d>>> {
    let is_its = |outbox: &&Outbox<'_>| outbox.inserts.iter().any(|insert| insert.line == block.line);
    let outbox = design.outboxes.iter().find(is_its)?;
    let mut lines = Vec::new();
    for row in outbox.rows(block)? {
        for send in outbox.sends_for(&row)? {
            let request = outbox.relay().request(design.editable, send, &row);
            lines.push(Line {
                block,
                role: Role::Deferred(Request::of_text(&request)?),
                text: format!("{}: {request}", outbox.table.schema.name),
            });
        }
    }
    Some(lines)
}

fn plain_line<'d>(design: &Version<'d>, block: &'d Block<'d>) -> Line<'d> {
    let editable = design.editable;
    let is_border = |step: &StepFacts<'_>| step.is_border() && !step.is_border_of_broker();
    let role = if does(block, &["publish", "call"]) {
        Request::of(editable, action(block)).map(Role::Send)
    } else if !is_inline(block) && editable.steps_at(block).any(is_border) {
        Some(Role::Border)
    } else {
        inbox_role(editable, block)
    };
    Line {
        block,
        text: editable.code(&block.words),
        role: role.unwrap_or(Role::Other),
    }
}

/// `None` for an inbox of another form than the textbook's. Its lines are given as they are.
fn inbox_role(editable: &Editable<'_>, block: &Block<'_>) -> Option<Role> {
    let entry = editable.steps_at(block).find(|step| !step.has_result)?;
    editable.table(entry.inbox?).filter(has_inbox_columns)?;
    let [consumer, id] = block.words.behind("values")?.inside()?.items()[..] else {
        return None;
    };
    Some(Role::Inbox {
        consumer: editable.code(consumer),
        id: editable.code(id).replace("::text", "").replace(':', ""),
    })
}

/// A block with the blocks within it: `if known { ack m; done }`.
pub(crate) fn on_one_line(outline: &Outline<'_>, block: &Block<'_>) -> String {
    let head = outline.code(&block.words);
    let inner = Vec::from_iter(block.children.iter().map(|child| on_one_line(outline, child)));
    match inner.is_empty() {
        true => head,
        false => format!("{head} {{ {} }}", inner.join("; ")),
    }
}
