//! Open questions of a diagram: each rule finds one question about a pass, and changes the outline for an answer.

use super::outline::{Outline, QueueKind};
use super::parties::PartyRole;
use super::pass::{Act, OutlineStep, PassStart};
use std::ops::Range;

/// The rules, in the order in which they change an outline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum QuestionKind {
    /// Does a call change something at its receiver?
    Changes,
    /// Who continues work that only a process knew?
    Resumed,
    /// Is a request repeated until it is answered?
    Repeated,
    /// Does a service begin its own work again after a crash?
    Restarted,
    /// Do several writes share a transaction?
    Together,
    /// What happens with a message that was seen before?
    Seen,
    /// When is a message acknowledged?
    Acknowledged,
    /// When is a row of an outbox marked as sent?
    Marked,
    /// Does a system outside recognise a repeated request?
    Recognised,
    /// When is a message sent? A log of a database does not show it.
    Sent,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AnswerKind {
    ChangesNothing,
    HasEffect,
    Nobody,
    AfterRestart,
    SentOnce,
    SentUntilAnswered,
    EachByItself,
    OneTransaction,
    WorksAgain,
    /// The id of the message is stored in the transaction of the work.
    KnownWithWork,
    KnownFirst,
    KnownLast,
    AckAfterWork,
    AckOnReceipt,
    MarkedAfter,
    MarkedBefore,
    MarkedNever,
    NotRecognised,
    RecognisedByKey,
    NotSent,
    SentAfterCommit,
    SentBeforeCommit,
}

use AnswerKind::*;

pub(super) const RULES: [QuestionKind; 9] = [
    QuestionKind::Changes,
    QuestionKind::Resumed,
    QuestionKind::Repeated,
    QuestionKind::Restarted,
    QuestionKind::Together,
    QuestionKind::Seen,
    QuestionKind::Acknowledged,
    QuestionKind::Marked,
    QuestionKind::Recognised,
];

impl QuestionKind {
    /// Returns the possible answers about a pass, the usual one first. None: the diagram says it, or it does not matter.
    pub(super) fn answers(self, outline: &Outline, pass: usize) -> &'static [AnswerKind] {
        let own = &outline.passes[pass];
        let steps = own.steps_that_happen();
        let has = |wanted: fn(&Act) -> bool| steps.iter().any(|(_, step)| wanted(&step.act));
        let queue = match own.start {
            PassStart::Receive(queue) => Some(outline.queues[queue].kind),
            _ => None,
        };
        let is_stored = queue.is_some_and(|kind| kind != QueueKind::Memory);
        let works = has(|act| {
            matches!(
                act,
                Act::Insert(..) | Act::Publish(_) | Act::CallOutside(_) | Act::Call(_)
            )
        });
        match self {
            QuestionKind::Changes if own.doubtful_call.is_some() && outline.stores_something() => {
                &[ChangesNothing, HasEffect]
            }
            QuestionKind::Resumed if queue == Some(QueueKind::Memory) => match own.is_resumed {
                true => &[AfterRestart, Nobody],
                false => &[Nobody, AfterRestart],
            },
            QuestionKind::Repeated
                if works && !own.is_resumed && outline.parties[own.caller].role == PartyRole::Origin =>
            {
                match own.start {
                    PassStart::Request(_) => &[SentOnce, SentUntilAnswered],
                    _ => &[],
                }
            }
            QuestionKind::Restarted if works => match own.start {
                // The next run of a job continues what is left.
                PassStart::Every if !finds_its_work_again(outline, pass) => &[SentOnce, SentUntilAnswered],
                PassStart::Every => &[SentUntilAnswered, SentOnce],
                PassStart::Request(_) if own.is_resumed => &[SentUntilAnswered, SentOnce],
                // A job without a timer: it begins by itself with the rows to work on.
                PassStart::Request(_) if own.caller == own.party && matches!(own.steps[0].act, Act::Read(_)) => {
                    &[SentOnce, SentUntilAnswered]
                }
                _ => &[],
            },
            QuestionKind::Together if !has(|act| matches!(act, Act::Begin(_))) => match writes(outline, pass) {
                None => &[],
                Some((_, true)) => &[OneTransaction, EachByItself],
                Some(_) if outline.parties[own.party].is_atomic => &[OneTransaction, EachByItself],
                Some((_, false)) => &[EachByItself, OneTransaction],
            },
            QuestionKind::Seen if works && is_stored => {
                let looked_up = steps.iter().find_map(|(_, step)| match step.act {
                    Act::LookUp(table) => Some(table),
                    _ => None,
                });
                let stores = |table: usize| {
                    steps
                        .iter()
                        .any(|(_, step)| matches!(step.act, Act::Insert(own, _) if own == table))
                };
                let remembered = steps.iter().find(|(_, step)| matches!(step.act, Act::Remember(_)));
                let is_last = |number: usize| {
                    own.steps[number + 1..]
                        .iter()
                        .all(|step| matches!(step.act, Act::Ack | Act::End))
                };
                match (looked_up, remembered.map(|(number, _)| *number)) {
                    (Some(_), Some(_)) => &[],
                    (Some(table), None) if stores(table) || own.status_given(table).is_some() => &[],
                    (None, Some(number)) if own.state_before(number).in_transaction => &[KnownWithWork, WorksAgain],
                    (None, Some(number)) if is_last(number) => &[KnownLast, WorksAgain],
                    (None, Some(_)) => &[KnownFirst, WorksAgain],
                    (Some(_), None) => &[KnownWithWork, KnownFirst, KnownLast],
                    (None, None) if own.is_idempotent => &[KnownWithWork, WorksAgain],
                    // No transaction covers a call: the choice is between losing and repeating it.
                    (None, None) if outline.unprotected(pass).is_some() => &[WorksAgain, KnownWithWork, KnownFirst],
                    (None, None) => &[WorksAgain, KnownWithWork],
                }
            }
            QuestionKind::Acknowledged if is_stored && !has(|act| *act == Act::Ack) => {
                let parties = [own.party, outline.queue_owner(pass)].map(|party| &outline.parties[party]);
                match queue == Some(QueueKind::Stored) && parties.iter().any(|party| party.acks_on_receipt) {
                    true => &[AckOnReceipt, AckAfterWork],
                    // The queue of a job that begins again is not in the diagram, so there is nothing to ask.
                    false if queue == Some(QueueKind::Requests) && (parties[1].is_timer || own.caller == own.party) => {
                        &[AckAfterWork]
                    }
                    false => &[AckAfterWork, AckOnReceipt],
                }
            }
            QuestionKind::Marked if works && own.polled().is_some_and(|table| !own.marks(table)) => {
                &[MarkedAfter, MarkedBefore, MarkedNever]
            }
            QuestionKind::Recognised if is_stored || own.polled().is_some() => match outline.unprotected(pass) {
                Some(_) => &[NotRecognised, RecognisedByKey],
                None => &[],
            },
            _ => &[],
        }
    }
}

impl AnswerKind {
    /// Changes the outline as the answer says.
    pub(super) fn apply(self, outline: &mut Outline, pass: usize) {
        let start = outline.passes[pass].start.clone();
        let count = outline.passes[pass].steps.len();
        match self {
            HasEffect => {
                let own = &mut outline.passes[pass];
                if let Some(call) = own.doubtful_call.take() {
                    let is_later = |step: &OutlineStep| step.line > call.line && step.act != Act::End;
                    own.steps
                        .insert(own.steps.iter().position(is_later).unwrap_or(count), call);
                }
            }
            ChangesNothing | Nobody | SentOnce | EachByItself | MarkedNever | NotRecognised | NotSent
            | SentAfterCommit | SentBeforeCommit => {}
            AfterRestart => {
                if let PassStart::Receive(queue) = start {
                    outline.queues[queue].kind = QueueKind::Stored;
                }
            }
            SentUntilAnswered => {
                let caller = outline.passes[pass].caller;
                let queue = outline.queue(caller, "requests", QueueKind::Requests, false);
                outline.passes[pass].start = PassStart::Receive(queue);
            }
            OneTransaction => {
                if let Some((range, _)) = writes(outline, pass) {
                    transaction(outline, pass, range);
                }
            }
            WorksAgain => outline.passes[pass]
                .steps
                .retain(|step| !matches!(step.act, Act::Remember(_))),
            KnownWithWork | KnownFirst | KnownLast => self.remember(outline, pass),
            AckAfterWork => {
                // A branch that has its own ends there.
                let acked = (0..count)
                    .rev()
                    .filter(|step| outline.passes[pass].steps[*step].act == Act::Ack);
                let acked: Vec<usize> = acked.collect();
                acked.iter().for_each(|step| insert(outline, pass, step + 1, Act::Done));
                insert(outline, pass, count + acked.len(), Act::Ack);
            }
            AckOnReceipt => insert(outline, pass, 0, Act::Ack),
            MarkedAfter | MarkedBefore => {
                if let PassStart::Poll(table) = start {
                    insert(
                        outline,
                        pass,
                        if self == MarkedAfter { count } else { 0 },
                        Act::Update(table, None),
                    );
                }
            }
            RecognisedByKey => {
                if let Some(party) = outline.unprotected(pass) {
                    outline.parties[party].knows_repeats = true;
                }
            }
        }
    }

    /// Stores the id of the message first, last, or in the transaction of the work.
    fn remember(self, outline: &mut Outline, pass: usize) {
        let steps = &outline.passes[pass].steps;
        if steps.iter().any(|step| matches!(step.act, Act::Remember(_))) {
            return;
        }
        let looked_up = steps.iter().position(|step| matches!(step.act, Act::LookUp(_)));
        let inbox = match looked_up.map(|index| &steps[index].act) {
            Some(Act::LookUp(table)) => *table,
            _ => outline.inbox(pass),
        };
        let mut first = 0;
        if let Some(looked_up) = looked_up {
            first = looked_up + 1;
            let is_used = outline.passes[pass]
                .steps
                .iter()
                .any(|step| matches!(step.act, Act::IfKnown(_)));
            if !is_used {
                for act in [Act::End, Act::Done, Act::IfKnown(true)] {
                    insert(outline, pass, first, act);
                }
                first += 3;
            }
        }
        let steps = &outline.passes[pass].steps;
        let begun = steps.iter().position(|step| matches!(step.act, Act::Begin(_)));
        let last = steps
            .iter()
            .rposition(|step| step.act != Act::Ack)
            .map_or(0, |last| last + 1);
        match (self, begun) {
            (KnownFirst, _) => insert(outline, pass, first, Act::Remember(inbox)),
            (KnownLast, _) => insert(outline, pass, last, Act::Remember(inbox)),
            (_, Some(begun)) => insert(outline, pass, begun + 1, Act::Remember(inbox)),
            (_, None) => {
                let database = outline.tables[inbox].owner;
                let last = last.max(first);
                commit(outline, pass, first..last, database);
                insert(outline, pass, first, Act::Remember(inbox));
                insert(outline, pass, first, Act::Begin(database));
            }
        }
    }
}

/// A job does nothing that counts each time, or it marks its work as done only afterwards.
fn finds_its_work_again(outline: &Outline, pass: usize) -> bool {
    let is_new = |act: &Act| match act {
        Act::Insert(table, _) => !outline.tables[*table].is_keyed,
        Act::CallOutside(_) | Act::Publish(_) | Act::Call(_) => true,
        _ => false,
    };
    let steps = &outline.passes[pass].steps;
    let mark = steps
        .iter()
        .position(|step| matches!(step.act, Act::Update(..) | Act::Delete(_)));
    steps
        .iter()
        .position(|step| is_new(&step.act))
        .is_none_or(|effect| Some(effect) < mark)
}

/// Inserts a step. It has the line of its neighbour.
fn insert(outline: &mut Outline, pass: usize, at: usize, act: Act) {
    let steps = &mut outline.passes[pass].steps;
    let line = steps.get(at.saturating_sub(1)).map_or(0, |step| step.line);
    steps.insert(at, OutlineStep::unnamed(line, act));
}

/// Ends a transaction around these steps. A branch among them that ends with the acknowledgement commits before it.
fn commit(outline: &mut Outline, pass: usize, steps: Range<usize>, database: usize) {
    let last = outline.passes[pass].steps_that_happen().pop();
    let ack = last
        .filter(|(number, step)| step.act == Act::Ack && steps.contains(number))
        .map(|(number, _)| number);
    insert(outline, pass, steps.end, Act::Commit(database));
    if let Some(ack) = ack {
        insert(outline, pass, ack + 1, Act::Done);
        insert(outline, pass, ack, Act::Commit(database));
    }
}

fn transaction(outline: &mut Outline, pass: usize, range: Range<usize>) {
    let database = range
        .clone()
        .find_map(|step| outline.database(&outline.passes[pass].steps[step].act));
    if let Some(database) = database {
        commit(outline, pass, range.clone(), database);
        insert(outline, pass, range.start, Act::Begin(database));
    }
}

/// The steps from the first to the last write, if there are several, and whether one of them writes to an outbox. Blocks are not cut.
fn writes(outline: &Outline, pass: usize) -> Option<(Range<usize>, bool)> {
    let steps = &outline.passes[pass].steps;
    let written = |step: &OutlineStep| match step.act {
        Act::Insert(table, _) | Act::Update(table, _) | Act::Delete(table) => Some(table),
        Act::Remember(table) if outline.parties[outline.tables[table].owner].role != PartyRole::Cache => Some(table),
        _ => None,
    };
    // Writes in branches that exclude each other are not together.
    let happens = outline.passes[pass].steps_that_happen();
    let mut numbers = happens
        .iter()
        .filter(|(_, step)| written(step).is_some())
        .map(|(number, _)| *number);
    let first = numbers.next()?;
    let last = numbers.next_back()?;
    let is_one = |step: &OutlineStep| {
        written(step).is_none_or(|table| Some(outline.tables[table].owner) == outline.database(&steps[first].act))
    };
    let range = whole_blocks(steps, first..last + 1);
    let has_outbox = steps[range.clone()]
        .iter()
        .any(|step| written(step).is_some_and(|table| outline.tables[table].is_outbox));
    (first < last && steps[range.clone()].iter().all(is_one)).then_some((range, has_outbox))
}

/// Widens a range until each block in it is whole.
fn whole_blocks(steps: &[OutlineStep], range: Range<usize>) -> Range<usize> {
    let opens = |step: &OutlineStep| matches!(step.act, Act::If { .. } | Act::IfKnown(_) | Act::Repeat);
    let closes = |step: &OutlineStep| step.act == Act::End;
    let (mut depth, mut missing) = (0_usize, 0_usize);
    for step in &steps[range.clone()] {
        match step.act {
            _ if opens(step) => depth += 1,
            Act::End if depth == 0 => missing += 1,
            Act::End => depth -= 1,
            Act::Else(_) if depth == 0 => missing += 1,
            _ => {}
        }
    }
    let (mut start, mut end) = (range.start, range.end);
    let mut closed = 0;
    while missing > 0 && start > 0 {
        start -= 1;
        match () {
            _ if closes(&steps[start]) => closed += 1,
            _ if opens(&steps[start]) && closed > 0 => closed -= 1,
            _ if opens(&steps[start]) => missing -= 1,
            _ => {}
        }
    }
    let mut open = steps[start..end].iter().fold(0_isize, |open, step| {
        open + isize::from(opens(step)) - isize::from(closes(step))
    });
    while open > 0 && end < steps.len() {
        open += isize::from(opens(&steps[end])) - isize::from(closes(&steps[end]));
        end += 1;
    }
    start..end
}
