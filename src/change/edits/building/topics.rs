//! Puts a topic before a queue, so that a further service gets every message.

use super::named::Named;
use super::promises::promises;
use super::{names, spelling, uses};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::mentions;
use crate::change::edits::switches::with_set_aside_changed;
use crate::change::edits::writing::fault_places::after_steps_renamed;
use crate::language::outline::{Block, Outline, Splice, Words};
use crate::language::parse_if_valid;
use crate::model::program::part::Part;
use crate::model::program::{Program, Topic};

/// Ends the name of a topic whose first queue has kept its own name.
const TOPIC_ENDING: &str = "_topic";

pub(super) fn topic_of(program: &Program, queue: u16) -> Option<&Topic> {
    program.topics_of(queue).next()
}

pub(super) fn declaration<'d>(editable: &'d Editable<'d>, topic: &Topic) -> Option<&'d Block<'d>> {
    let mut topics = editable.scenario.program.topics.iter();
    let number = topics.position(|other| (other.broker, &other.name) == (topic.broker, &topic.name))?;
    Named::Topic(number).declaration(editable)
}

/// The text in which the senders of a queue publish to a new topic. The topic takes the name of the queue, which is then named after its
/// receiver. But a queue that a promise names keeps its name.
pub(super) fn with_topic(editable: &Editable<'_>, queue: u16, receiver: &str) -> Option<String> {
    let part = Part::Queue(queue);
    let name = part.name(&editable.scenario.program);
    let mut lines = promises(editable).flat_map(|(promise, _)| promise.descendants());
    let (text, topic, queue) = if lines.any(|line| mentions(&line.words, name)) {
        let topic = names::unused(editable, &[&format!("{name}{TOPIC_ENDING}")]);
        (editable.text.to_owned(), topic, name.to_owned())
    } else {
        let queue = queue_name(editable, name, receiver);
        let text = uses::with_name(editable.text, editable.scenario, Named::Part(part), &queue)?;
        (text, name.to_owned(), queue)
    };

    let scenario = parse_if_valid(&text)?;
    let editable = Editable::new(&text, &scenario);
    let lines = editable.lines(editable.declaration(part)?);
    let line = editable.new_lines(lines.end, lines.start, &format!("topic {topic} to {queue}"));
    redirected(&editable, vec![line], &queue, &topic)
}

fn queue_name(editable: &Editable<'_>, topic: &str, receiver: &str) -> String {
    let subject = topic.strip_suffix(TOPIC_ENDING).unwrap_or(topic);
    names::unused(editable, &[&format!("{subject}_{}", spelling::lowercase(receiver))])
}

/// Adds a queue for a new service to the topic of this queue. Returns its name.
pub(super) fn with_further_queue(editable: &Editable<'_>, queue: u16, service: &str) -> Option<(String, Vec<Splice>)> {
    let topic = topic_of(&editable.scenario.program, queue)?;
    let (line, name) = (
        declaration(editable, topic)?,
        queue_name(editable, &topic.name, service),
    );
    let end_of_list = line
        .words
        .locate("unroutable")
        .map_or(line.words.len(), |clause| clause.start);
    let last = editable.lines(editable.declaration(Part::Queue(*topic.queues.iter().max()?))?);
    let splices = vec![
        editable.new_lines(last.end, last.start, &format!("queue {name}")),
        editable.appended(&line.words[..end_of_list], &format!(", {name}")),
    ];
    Some((name, splices))
}

/// Makes these changes, and lets each `publish` to `old` go to `new`. The faults follow their steps.
fn redirected(editable: &Editable<'_>, changes: Vec<Splice>, old: &str, new: &str) -> Option<String> {
    let redirect = |text: &str| {
        let outline = Outline::new(text);
        let lines = outline.declared("service").flat_map(Block::descendants);
        let destinations = lines.filter_map(|line| {
            let request = line.words.behind("publish")?;
            request[..request.locate("(")?.start]
                .last()
                .filter(|word| word.text == old)
        });
        Some(outline.spliced(destinations.map(|word| (word.span(), new.to_owned())).collect()))
    };
    let text = redirect(&with_set_aside_changed(&editable.spliced(changes), &redirect))?;
    let scenario = parse_if_valid(&text)?;
    Some(after_steps_renamed(
        &editable.scenario.program,
        &text,
        &scenario.program,
    ))
}
