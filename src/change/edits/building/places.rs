//! Finds where a service can take a further step for its item, and what that block calls the item.
//!
//! The new step goes into the block of an *anchor*: a line that writes the item's own row, message or call.

use super::item::{Item, ItemKey};
use super::refusal::Refusal;
use crate::base::sorting::SharedSort;
use crate::change::edits::reading::editable::{Editable, free};
use crate::change::edits::reading::words::{action, id_generator, variable, whole_action};
use crate::language::outline::{Block, Splice, Word, Words};
use crate::model::program::design::StepFacts;
use crate::model::program::{Relation, TriggerKind};

/// Places that are proposed for one item. Each costs a run.
const PLACES_MAX: usize = 3;

pub(super) struct Place<'d> {
    pub key: ItemKey,
    /// Several if each line has another item, as in a list of inputs.
    pub anchors: Vec<Anchor<'d>>,
}

#[derive(Clone)]
pub(super) struct Anchor<'d> {
    /// A statement, or a `receive` whose block has none for the item.
    pub line: &'d Block<'d>,
    /// The key of the item, as an expression of the program.
    pub value: String,
    /// An assignment before the line, for a key that the line would make up.
    pub assignment: Option<String>,
    /// Changes in the line that make its key known.
    pub changes: Vec<Splice>,
}

/// A line that writes to a relation.
type Write<'d> = (&'d Block<'d>, Relation);

/// Returns the places in the passes of these triggers, the best first.
pub(super) fn places<'d>(editable: &'d Editable<'d>, triggers: &[&'d Block<'d>]) -> Vec<Place<'d>> {
    let writes = ranked_writes(editable, triggers);
    let receiver = triggers.first().and_then(|trigger| receiver(editable, trigger));
    let own = receiver.or(writes.first().copied());
    let mut items = Item::all(editable);
    let own_item = own.and_then(|(_, relation)| Item::each_of(editable, relation));
    items.extend(own_item.filter(|item| !items.contains(item)));
    let block = triggers.first().and_then(|trigger| editable.facts_of(trigger));
    if let Some(refused) = block.and_then(|facts| Refusal::of(editable)?.item_at(editable, facts.block)) {
        items = vec![refused];
    }

    let of_item = |item: &Item| {
        let mut places = with_own_keys(editable, item, &writes);
        // The best anchor may compute its key in a way that no run shows, and its message still have it.
        let of_message = receiver.map_or_else(Vec::new, |receiver| with_message_key(editable, item, receiver, &writes));
        places.truncate(PLACES_MAX - of_message.len().min(1));
        places.extend(of_message);
        places.sort_shared_by_key(|place| rank_of(place, &writes));
        places
    };
    items.iter().flat_map(of_item).collect()
}

fn rank_of(place: &Place<'_>, writes: &[Write<'_>]) -> usize {
    let is_anchor = |line: &Block<'_>| place.anchors.iter().any(|anchor| anchor.line.line == line.line);
    writes
        .iter()
        .position(|(line, _)| is_anchor(line))
        .unwrap_or(writes.len())
}

/// Those in a transaction come first, then those that a promise counts, then the later ones. A relay's mark is no work.
fn ranked_writes<'d>(editable: &'d Editable<'d>, triggers: &[&'d Block<'d>]) -> Vec<Write<'d>> {
    let mut ranked = Vec::new();
    for line in triggers.iter().flat_map(|trigger| editable.lines_run_by(trigger)) {
        let Some(step) = editable.steps_at(line).find(|step| step.is_usual) else {
            continue;
        };
        let Some(relation) = step.targets().first().copied() else {
            continue;
        };
        let is_counted = editable.design.is_counted(relation);
        let rank = (
            is_mark(editable, line),
            step.open_databases().next().is_none(),
            !is_counted,
        );
        ranked.push((rank, u32::MAX - line.line, (line, relation)));
    }
    ranked.sort_shared_by_key(|(rank, later, _)| (*rank, *later));
    ranked.dedup_by_key(|(_, later, _)| *later);
    ranked.into_iter().map(|(.., write)| write).collect()
}

/// True for the step by which a relay says that it is done with a row.
pub(super) fn is_mark(editable: &Editable<'_>, line: &Block<'_>) -> bool {
    editable.is_run_by(line, |pass| pass.fetches_rows()) && editable.runs(line, StepFacts::marks)
}

/// A `receive`, with its queue.
fn receiver<'d>(editable: &Editable<'_>, trigger: &'d Block<'d>) -> Option<Write<'d>> {
    match editable.facts_of(trigger)?.kind {
        TriggerKind::Receive { queue, .. } => Some((trigger, Relation::Queue(*queue))),
        _ => None,
    }
}

/// The places at lines that write the key of the item.
fn with_own_keys<'d>(editable: &'d Editable<'d>, item: &Item, writes: &[Write<'d>]) -> Vec<Place<'d>> {
    let (mut places, mut seen) = (Vec::new(), Vec::new());
    for (_, relation) in writes {
        if seen.contains(relation) {
            continue;
        }
        seen.push(*relation);
        for key in item.keys_in(editable, *relation) {
            let lines = writes.iter().filter(|(_, written)| written == relation);
            let anchors = Vec::from_iter(lines.filter_map(|(line, _)| Anchor::at_write(editable, line, &key)));
            if anchors.is_empty() {
                continue;
            }
            let alone = anchors
                .iter()
                .filter(|_| anchors.len() > 1)
                .map(|anchor| vec![anchor.clone()]);
            let groups = std::iter::once(anchors.clone()).chain(alone);
            places.extend(groups.map(|anchors| Place {
                key: key.clone(),
                anchors,
            }));
            break;
        }
    }
    places
}

/// The places that take the key from the received message: at the best write, and in the block of the trigger.
fn with_message_key<'d>(
    editable: &Editable<'_>,
    item: &Item,
    (trigger, queue): Write<'d>,
    writes: &[Write<'d>],
) -> Vec<Place<'d>> {
    let message = trigger.words.behind("as").and_then(<[Word<'_>]>::first);
    let Some((message, key)) = message.zip(item.keys_in(editable, queue).into_iter().next()) else {
        return Vec::new();
    };
    let lines = writes.first().map(|(line, _)| *line).into_iter().chain([trigger]);
    let place = |line| Place {
        anchors: vec![Anchor::new(line, key.value_in(message.text))],
        key: key.clone(),
    };
    lines.map(place).collect()
}

impl<'d> Anchor<'d> {
    pub fn new(line: &'d Block<'d>, value: String) -> Anchor<'d> {
        Anchor {
            line,
            value,
            assignment: None,
            changes: Vec::new(),
        }
    }

    fn at_write(editable: &Editable<'_>, line: &'d Block<'d>, key: &ItemKey) -> Option<Anchor<'d>> {
        let Some(value) = written_value(action(line), key.pairing.column()) else {
            return Anchor::at_generated_key(editable, line, key);
        };
        let code = in_program(value);
        if key.pairing.type_in_json().is_some() {
            // Nobody would build the JSON a second time to read the key from it.
            return (!value.has("(")).then(|| Anchor::new(line, key.pairing.code(&code)));
        }
        if id_generator(value).is_none() {
            return Some(Anchor::new(line, code));
        }
        let name = unused_variable(editable, line, &key.new_column);
        let colon = if editable.writes(line) { ":" } else { "" };
        Some(Anchor {
            assignment: Some(format!("{name} = {code}")),
            changes: vec![(value.span(), format!("{colon}{name}"))],
            ..Anchor::new(line, name)
        })
    }

    /// An insert that leaves the key to the database must return it.
    fn at_generated_key(editable: &Editable<'_>, line: &'d Block<'d>, key: &ItemKey) -> Option<Anchor<'d>> {
        let (words, column) = (whole_action(line), key.pairing.column());
        if !words.begins("insert") {
            return None;
        }
        let mut changes = Vec::new();
        let row = match variable(line) {
            Some(row) => row.to_owned(),
            None => {
                let row = unused_variable(editable, line, &format!("new_{}", key.item.noun(editable)));
                changes.push((words[0].at..words[0].at, format!("{row} = ")));
                row
            }
        };
        match words.behind("returning") {
            Some(returned) if returned.has(column) || returned.has("*") => {}
            Some(_) => changes.push(editable.appended(words, &format!(", {column}"))),
            None => changes.push(editable.appended(words, &format!(" returning {column}"))),
        }
        Some(Anchor {
            changes,
            ..Anchor::new(line, key.value_in(&row))
        })
    }
}

/// The value that an insert, a publish or a call gives a column, or that an update asks for.
fn written_value<'w>(words: &'w [Word<'w>], column: &str) -> Option<&'w [Word<'w>]> {
    if words.begins("insert") {
        let index = words.inside()?.items().iter().position(|name| name.begins(column))?;
        return words.behind("values")?.inside()?.items().get(index).copied();
    }
    let fields = match words.behind("where") {
        Some(condition) => {
            Vec::from_iter(condition.split(|word| word.is("and") || word.is("returning") || word.is(";")))
        }
        None => words.inside()?.items(),
    };
    let assignment = format!("{column} =");
    let field = fields.into_iter().find(|field| field.begins(&assignment))?;
    Some(&field[2..])
}

/// An expression without the colons that its variables have in SQL.
fn in_program(value: &[Word<'_>]) -> String {
    let mut code = String::new();
    for (index, word) in value.iter().enumerate() {
        if index > 0 && value[index - 1].span().end < word.at {
            code.push(' ');
        }
        if !word.is(":") {
            code.push_str(word.text);
        }
    }
    code
}

fn unused_variable(editable: &Editable<'_>, line: &Block<'_>, name: &str) -> String {
    let lines = editable.pass_of(line);
    free(name, |name| lines.iter().any(|line| line.words.has(name)))
}
