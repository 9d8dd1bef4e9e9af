//! Reads a diagram into its table and its outline. A comment decides the meaning of a line; without one it is proposed.
//!
//! A confirmed diagram has an error at an arrow without a comment, at SQL that contradicts its comment, at a relay whose SQL selects a status
//! that its rows never have, and at a step of a retold flow that the first telling lacks.
//!
//! A relay selects the rows that it has not marked yet:
//! - If it sets a flag, it selects the rows without that flag.
//! - If it sets a status, it skips the rows with that status, or with a status that the diagram sets further down.
//! - If an earlier relay also sets a status, it selects only the rows with the last status of that relay.
//!
//! A second relay with the same mark and steps is another instance of the first.
//! A relay that sets the same status as a flow above retries that flow.
//!
//! Two flows whose arrows to one table alternate, or stand in one `par`, are a race. That cannot be modelled, nor can a party whose name says
//! *in-memory*, or a called service whose work is drawn after its caller's `ack`.

mod answers;
mod arrows;
mod asking;
pub(super) mod judging;
mod literal;
mod parties;
mod promises;
mod propose;
mod readings;

use super::outline::FlowOutline;
use super::read::diagram::Diagram;
use super::table::Table;
use super::table::comments::{Comments, TableComment};
use super::table::slips::Slip;
use super::write::Writer;
use super::{AnswerKind, ImportAnswers, QuestionId};
use crate::base::sorting::SharedSort;
use crate::model::draft::Draft;

#[derive(Default)]
pub(super) struct Reading {
    pub table: Table,
    pub comments: Comments,
    /// As drawn, before any answer.
    pub outline: FlowOutline,
    /// Those of the caller, then those of comments.
    answers: ImportAnswers,
    open: Vec<OpenQuestion>,
    /// Makes the scenario promise nothing.
    is_unjudged: bool,
    /// Parties whose comment differs from the proposal.
    corrected: Vec<usize>,
    title: String,
    /// Lines that were not read and are no errors of the table.
    unread: usize,
}

struct OpenQuestion {
    id: QuestionId,
    possible: &'static [AnswerKind],
    chosen: usize,
}

impl Reading {
    pub fn of(diagram: &Diagram, answers: &ImportAnswers) -> Reading {
        let mut reading = Reading {
            comments: Comments::of(diagram),
            answers: answers.clone(),
            title: diagram.title.clone(),
            ..Reading::default()
        };
        let (parties, wholes) = reading.read_parties(diagram);
        reading.read_arrows(diagram, parties, wholes);
        let answered = reading.read_answers();
        reading.read_promises(&answered);
        let unread = diagram
            .unread
            .iter()
            .map(|unread| Slip::Unread(unread.reason).at(unread.line));
        match reading.comments.are_complete() {
            true => reading.table.errors.extend(unread),
            false => reading.unread = unread.len(),
        }
        reading.table.errors.extend_from_slice(&reading.comments.errors);
        reading.table.errors.sort_shared_by_key(|error| error.line);
        reading.table.errors.dedup();
        reading
    }

    /// Reports a comment that is wrong. A guess that no longer fits is only proposed anew, unless nobody can have proposed it.
    fn refuse<T>(&mut self, comment: &TableComment<T>, slip: Slip) {
        if !comment.is_guess
            || !matches!(
                slip,
                Slip::Misfit(_) | Slip::Contradicts { .. } | Slip::NotAsked | Slip::NoEffect(_)
            )
        {
            self.table.errors.push(slip.at(comment.line));
        }
    }

    /// Reports a line without a comment, if the diagram is confirmed.
    fn require_comment(&mut self, line: u32) {
        self.table
            .errors
            .extend(self.comments.are_complete().then(|| Slip::Missing.at(line)));
    }

    /// Returns the scenario for these answers, without a fault, and the diagram's line for each of its lines.
    fn scenario(&self, answers: &ImportAnswers) -> (String, Vec<u32>) {
        let (outline, _) = self.answered(|id, _| given(answers, id));
        let (effects, promises) = self.promises(&outline);
        let promises = promises.into_iter().filter(|_| !self.is_unjudged);
        let promises: Vec<_> = promises.map(|(_, promise, _)| promise).collect();
        let draft = Draft {
            guesses: self.table.guesses().max(self.table.errors.len() + self.unread),
            unmodelled: self.table.unmodelled.clone(),
        };
        Writer::new(&outline).scenario(&self.title, &draft.mark(), &effects, &promises)
    }
}

fn given(answers: &ImportAnswers, question: QuestionId) -> Option<AnswerKind> {
    answers
        .iter()
        .find(|(own, _)| *own == question)
        .map(|(_, answer)| *answer)
}

/// Returns the program of a diagram. Runs nothing.
pub(crate) fn program(diagram: &Diagram) -> String {
    if let Some(exact) = super::read::exact_form::ExactForm::of(diagram) {
        return exact.text;
    }
    let reading = Reading::of(diagram, &ImportAnswers::new());
    let read = super::outcome::readable(reading.scenario(&reading.answers).0);
    read.map_or_else(|unreadable| unreadable.text, |(text, _)| text)
}
