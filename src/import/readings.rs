//! Says how each line of a diagram was read, so that a reader can find a wrong guess without reading the program.

use super::diagram::{Diagram, DiagramItem, DiagramItemKind, FragmentKind};
use super::outline::{Outline, QueueKind};
use super::pass::{Act, Pass, PassStart};
use crate::sorting::Sorting;
use crate::texts::{self, Language};
use std::fmt::Display;

/// The meaning that a line of the diagram has in the scenario. A line can have several.
#[derive(Clone, Debug)]
pub struct LineReading {
    pub line: u32,
    sentence: ReadingText,
    /// The table, message or participant that the sentence names.
    name: String,
}

type ReadingText = fn(Language, &dyn Display) -> String;

impl LineReading {
    fn new(line: u32, (sentence, name): (ReadingText, &str)) -> LineReading {
        LineReading {
            line,
            sentence,
            name: name.to_owned(),
        }
    }

    pub fn text(&self, language: Language) -> String {
        (self.sentence)(language, &self.name)
    }
}

/// Returns the readings in the order of their lines. Every arrow and note has one.
///
/// `answers` are the lines of arrows that answer, `hints` those of notes that were used.
pub(super) fn readings(diagram: &Diagram, outline: &Outline, answers: &[u32], hints: &[u32]) -> Vec<LineReading> {
    let mut all = Vec::new();
    for pass in &outline.passes {
        all.extend(of_start(outline, pass).map(|reading| LineReading::new(pass.line, reading)));
        for step in &pass.steps {
            all.extend(of_step(outline, pass, &step.act).map(|reading| LineReading::new(step.line, reading)));
        }
    }
    let mut blocks = Vec::new();
    for DiagramItem { line, kind } in &diagram.items {
        match kind {
            DiagramItemKind::Open(block, _) => blocks.push(*block),
            DiagramItemKind::Close => _ = blocks.pop(),
            _ => {}
        }
        let label = |party: usize| &*outline.parties[party].label;
        let reading: (ReadingText, &str) = match kind {
            _ if all.iter().any(|reading| reading.line == *line) => continue,
            DiagramItemKind::Message(arrow) if answers.contains(line) => (texts::reading_answer, label(arrow.to)),
            DiagramItemKind::Message(arrow) => (texts::reading_no_step, label(arrow.from)),
            DiagramItemKind::Note { .. } if hints.contains(line) => {
                (|language, _| texts::reading_hint(language).into(), "")
            }
            DiagramItemKind::Note { .. } => (|language, _| texts::reading_note(language).into(), ""),
            DiagramItemKind::Open(FragmentKind::Loop, _) => (|language, _| texts::reading_loop(language).into(), ""),
            DiagramItemKind::Branch(_) if blocks.last() == Some(&FragmentKind::Group) => {
                (|language, _| texts::reading_parallel(language).into(), "")
            }
            _ => continue,
        };
        all.push(LineReading::new(*line, reading));
    }
    all.arrange_by_key(|reading| reading.line);
    all
}

/// None where the step of the sender says it.
fn of_start<'o>(outline: &'o Outline, pass: &Pass) -> Option<(ReadingText, &'o str)> {
    Some(match pass.start {
        PassStart::Every => (texts::reading_job, &outline.parties[pass.party].label),
        PassStart::Request(_) => (texts::reading_request, &outline.parties[pass.party].label),
        PassStart::Poll(table) => (texts::reading_poll, &outline.tables[table].name),
        PassStart::Follow(table) => (texts::reading_follow, &outline.tables[table].name),
        PassStart::Receive(queue) if outline.queues[queue].kind == QueueKind::Memory => return None,
        PassStart::Receive(queue) => (texts::reading_receive, &outline.queues[queue].name),
        PassStart::Handle(_) => return None,
    })
}

/// None for the beginnings and ends of blocks.
fn of_step<'o>(outline: &'o Outline, pass: &Pass, act: &Act) -> Option<(ReadingText, &'o str)> {
    let party = |party: usize| &*outline.parties[party].label;
    let name = |table: usize| &*outline.tables[table].name;
    Some(match *act {
        Act::Begin(store) => (texts::reading_begin, party(store)),
        Act::Commit(store) => (texts::reading_commit, party(store)),
        Act::Rollback(store) => (texts::reading_rollback, party(store)),
        Act::Prepare(store) => (texts::reading_prepare, party(store)),
        Act::Read(table) => (texts::reading_read, name(table)),
        Act::Insert(table, _) if outline.tables[table].is_keyed => (texts::reading_keyed_insert, name(table)),
        Act::Insert(table, _) => (texts::reading_insert, name(table)),
        Act::Update(table, _) | Act::Delete(table) if pass.polled() == Some(table) => {
            (texts::reading_mark, name(table))
        }
        Act::Update(table, _) => (texts::reading_update, name(table)),
        Act::Delete(table) => (texts::reading_delete, name(table)),
        Act::LookUp(table) => (texts::reading_look_up, name(table)),
        Act::Remember(table) => (texts::reading_remember, name(table)),
        Act::Require(table) => (texts::reading_require, name(table)),
        Act::Publish(queue) => match &outline.queues[queue] {
            queue if queue.kind == QueueKind::Memory => (texts::reading_hand_over, party(queue.owner)),
            queue => (texts::reading_publish, &queue.name),
        },
        Act::Ack => (texts::reading_ack, party(pass.party)),
        Act::Nack => (texts::reading_nack, party(pass.party)),
        Act::Call(callee) => (texts::reading_call, party(outline.passes[callee].party)),
        Act::CallOutside(outside) => (texts::reading_outside, party(outside)),
        Act::If { .. } | Act::Else(_) | Act::IfKnown(_) | Act::Repeat | Act::End | Act::Done => return None,
    })
}
