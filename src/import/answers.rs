//! Finds the arrows that answer an earlier one: back to somebody who still waits, whether dotted or not.

use super::branch_states::BranchStates;
use super::diagram::{Diagram, DiagramItem, DiagramItemKind, DrawnMessage};
use super::fragments::Fragments;
use super::names;
use super::parties::PartyRole;
use super::words::{Dictionary, Meaning};
use std::collections::BTreeMap;

/// Calls without an answer.
#[derive(Clone, Default)]
struct OpenCalls {
    /// Number of them, by caller and callee.
    counts: BTreeMap<(usize, usize), u32>,
    /// In their order, for PlantUML's `return`.
    order: Vec<(usize, usize)>,
}

impl OpenCalls {
    fn add(&mut self, call: (usize, usize)) {
        *self.counts.entry(call).or_default() += 1;
        self.order.push(call);
    }

    /// Returns false if there is no such call.
    fn close(&mut self, call: (usize, usize)) -> bool {
        let Some(count) = self.counts.get_mut(&call).filter(|count| **count > 0) else {
            return false;
        };
        *count -= 1;
        let last = self.order.iter().rposition(|open| *open == call);
        last.into_iter().for_each(|last| _ = self.order.remove(last));
        true
    }
}

/// Returns for each item whether it is an arrow that answers an earlier one.
pub(super) fn answers(
    dictionary: &Dictionary,
    diagram: &Diagram,
    fragments: &Fragments,
    named: &[Option<PartyRole>],
) -> Vec<bool> {
    let mut open = OpenCalls::default();
    let mut branches = BranchStates::default();
    let mut last: Option<(usize, usize)> = None;
    let is_cache = |party: usize| dictionary.all(&diagram.participants[party].label).has(Meaning::Cache);
    let mut is_answer = |(index, item): (usize, &DiagramItemKind)| {
        branches.track(fragments, index, item, &mut open);
        let message = match item {
            DiagramItemKind::Message(message) if message.from != message.to => message,
            DiagramItemKind::Return(_) => {
                if let Some(call) = open.order.last() {
                    open.close(*call);
                }
                return false;
            }
            _ => return false,
        };
        let DrawnMessage { from, to, .. } = *message;
        let before = last.replace((from, to));
        if opens_with_answer(dictionary, message, named) {
            open.close((to, from));
            return true;
        }
        let said = dictionary.all(&message.text);
        // A broker answers at once or not at all: later arrows from it are deliveries.
        let is_possible = match named[from] {
            Some(PartyRole::Broker) => before == Some((to, from)) && (message.dotted || !said.has(Meaning::Receive)),
            // A consumer that looks something up, or sends something on, does not answer the broker.
            _ if is_cache(to) && said.has(Meaning::Read) && !message.dotted => false,
            // Nor does a worker that the database has woken.
            _ if named[to] == Some(PartyRole::Database) && said.has(Meaning::Read) && !message.dotted => {
                open.close((to, from));
                false
            }
            _ if named[to] == Some(PartyRole::Broker) => !is_publish(dictionary, message, &diagram.items[index..]),
            // A web hook is a request of its own, however it is drawn.
            Some(PartyRole::Outside) => !said.has(Meaning::Hook) || message.dotted && before == Some((to, from)),
            // The sender of a web hook waits for a status, not for `send the mail` or `refund`.
            _ if named[to] == Some(PartyRole::Outside) && !message.dotted && said.has(Meaning::Effect) => {
                !said.has_any(&[Meaning::Publish, Meaning::Amount, Meaning::Hook])
            }
            // A user who was told something long ago makes a new request.
            Some(PartyRole::Origin) if !message.dotted => before == Some((to, from)) && !said.has(Meaning::Effect),
            _ => message.dotted || !said.has(Meaning::Hook),
        };
        // A stream has many answers to one call.
        let only_answers = |own: &DrawnMessage| own.from != from || own.dotted && own.to == to;
        let is_called = |call: &DrawnMessage| (call.from, call.to) == (to, from);
        let is_streamed = || {
            matches!(named[from], None | Some(PartyRole::Service))
                && !said.has(Meaning::Hook)
                && diagram.messages().all(only_answers)
                && diagram.items[..index]
                    .iter()
                    .filter_map(DiagramItem::message)
                    .any(is_called)
                && named[to] != Some(PartyRole::Broker)
        };
        if is_possible && (open.close((to, from)) || is_streamed()) {
            return true;
        }
        open.add((from, to));
        false
    };
    let items = diagram.items.iter().map(|item| &item.kind).enumerate();
    items.map(&mut is_answer).collect()
}

/// An arrow to a broker sends a message if it says so, if it names an event, or if the broker delivers the same words later.
fn is_publish(dictionary: &Dictionary, message: &DrawnMessage, later: &[DiagramItem]) -> bool {
    let said = names::said_beside_event(dictionary, &message.text);
    let delivers = |other: &DrawnMessage| other.from == message.to && other.text == message.text;
    let is_topic = message.text.contains('/') && !message.text.contains(' ');
    let is_event = names::compound_name(dictionary, &message.text).is_some()
        || is_topic
        || later.iter().filter_map(DiagramItem::message).any(delivers);
    said.has(Meaning::Publish)
        || is_event && !said.has_any(&[Meaning::Ack, Meaning::Nack, Meaning::Commit, Meaning::Delete])
}

/// `Return the user` and `204` answer, even if the call is not drawn.
fn opens_with_answer(dictionary: &Dictionary, message: &DrawnMessage, named: &[Option<PartyRole>]) -> bool {
    let is_broker = |party: usize| named[party] == Some(PartyRole::Broker);
    let words = dictionary.words(&message.text);
    let first = words.iter().find(|word| !word.is(Meaning::Stop));
    let is_code = |text: &str| text.len() == 3 && text.parse::<u32>().is_ok_and(|code| (200..600).contains(&code));
    if is_broker(message.from)
        && let [only] = &words[..]
    {
        return only.meanings.has_any(&[Meaning::Ack, Meaning::Nack]);
    }
    first.is_some_and(|word| word.is(Meaning::Answer) || is_code(word.text))
        && (!is_broker(message.from) || message.text.starts_with('2'))
        && !is_broker(message.to)
        && named[message.to] != Some(PartyRole::Database)
}
