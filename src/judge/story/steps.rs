//! Sentences for the steps of a program.

use super::Story;
use crate::base::fact::{Change, EventId};
use crate::base::texts;
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::judge::describe::{self, StepWords};
use crate::judge::journey::{Entry, HopKind};
use crate::model::expression::ErrorClass;
use crate::model::program::{Destination, Party, Relation, Request, TransactionAction};
use crate::model::sql::Statement;

impl Story<'_> {
    pub(super) fn step(&self, id: EventId) -> Option<String> {
        let (language, event, who) = (self.language, &self.trace.events[id as usize], &self.who(id));
        let about = &self.about(id);
        let (step, outcome) = match &event.kind {
            EventKind::Step { step, outcome, .. } => (*step, outcome),
            EventKind::Buffered { .. } => return Some(texts::story_buffered(language, about, who)),
            EventKind::GaveUp { .. } => return Some(texts::story_gave_up(language, about, who)),
            EventKind::PassFailed { .. } if self.follows_late_answer(id) => {
                return Some(texts::story_ack_too_late(language, about, who));
            }
            EventKind::PassFailed { failure, .. } => {
                return Some(texts::story_pass_failed(
                    language,
                    about,
                    &describe::failure(failure, language),
                    who,
                ));
            }
            _ => return None,
        };
        let program = &self.trace.program;
        let name = &StepWords::in_service(program, program.service_of(event.instance?)?, step)?.noun(language);
        let refused = self.touched(id, HopKind::Refused);
        let done = || {
            let done = self.request(id, &refused);
            done.unwrap_or_else(|| texts::story_step(language, about, name, who))
        };
        Some(match outcome {
            StepOutcome::RequestLost { .. } => texts::story_request_lost(language, about, name, who),
            StepOutcome::ReplyLost { .. } => texts::story_reply_lost(language, &done()),
            StepOutcome::Held => texts::story_held(language, about, name, who),
            StepOutcome::Failed(_) if self.is_too_late(id) => texts::story_too_late(language, &self.answered(id), who),
            StepOutcome::Failed(failure) if refused.is_empty() => {
                texts::story_step_failed(language, about, &describe::failure(failure, language), name, who)
            }
            StepOutcome::Failed(_) | StepOutcome::Ok | StepOutcome::Rows(_) => done(),
        })
    }

    pub(super) fn step_refusal(&self, id: EventId) -> Option<String> {
        let language = self.language;
        let words = match &self.trace.events.get(id as usize)?.kind {
            _ if !self.touched(id, HopKind::Refused).is_empty() => texts::refusal_already_there(language),
            EventKind::GaveUp { .. } => texts::refusal_no_answer(language),
            EventKind::Step { outcome, .. } => match outcome {
                StepOutcome::RequestLost { .. } => texts::refusal_request_lost(language),
                StepOutcome::ReplyLost { .. } => texts::refusal_reply_lost(language),
                StepOutcome::Failed(_) if self.is_too_late(id) => texts::refusal_too_late(language),
                StepOutcome::Failed(failure) => match failure.class {
                    ErrorClass::Duplicate => texts::refusal_already_there(language),
                    ErrorClass::Timeout => texts::refusal_no_answer(language),
                    ErrorClass::Unreachable => texts::refusal_unreachable(language),
                    ErrorClass::Serialization => texts::refusal_conflict(language),
                    ErrorClass::Aborted => texts::refusal_aborted(language),
                    class => describe::error(class, language),
                },
                StepOutcome::Ok | StepOutcome::Rows(_) | StepOutcome::Held => return None,
            },
            _ => return None,
        };
        Some(words.to_owned())
    }

    /// True for a refused ack, nack or extension of a message whose delivery to this pass had ended.
    fn is_too_late(&self, id: EventId) -> bool {
        let kind = &self.trace.events[id as usize].kind;
        let is_refused = matches!(kind, EventKind::Step { outcome: StepOutcome::Failed(failure), .. } if failure.class == ErrorClass::Refused);
        let has_ended = |other: &crate::engine::simulation::trace::Event| {
            matches!(other.kind, EventKind::LeaseEnded { .. } | EventKind::Returned { .. })
                && other.kind.message() == kind.message()
        };
        is_refused
            && !self.touched(id, HopKind::Answer).is_empty()
            && self.trace.events[..id as usize].iter().any(has_ended)
    }

    /// True if the last step of this process was an acknowledgement that came too late.
    fn follows_late_answer(&self, id: EventId) -> bool {
        // The cause is the last step of the same handler, also beside parallel ones.
        let last = self.trace.events[id as usize].cause;
        last.is_some_and(|step| matches!(self.trace.request(step), Some(Request::Ack(_))) && self.is_too_late(step))
    }

    /// " for order 1003"; empty for a step without an item.
    fn about(&self, id: EventId) -> String {
        match self.items(id) {
            items if items.is_empty() => items,
            items => format!(" {}", texts::story_for(self.language, &items)),
        }
    }

    fn touched(&self, id: EventId, kind: HopKind) -> Vec<Entry> {
        let hops = self.journeys.hops_of(id).iter().filter(|hop| hop.kind == kind);
        hops.map(|hop| hop.entry).collect()
    }

    fn answered(&self, id: EventId) -> String {
        self.entries(&self.touched(id, HopKind::Answer), id)
    }

    /// The sentence of a request that has reached its party; none if the name of the step says all that is known.
    fn request(&self, id: EventId, refused: &[Entry]) -> Option<String> {
        let (language, program, who, about) = (self.language, &self.trace.program, &self.who(id), &self.about(id));
        let written = self.touched(id, HopKind::Write);
        let answered = Some(self.answered(id)).filter(|names| !names.is_empty());
        let is_again = written
            .first()
            .is_some_and(|entry| self.journeys.copy_number(*entry) > 1);
        let Some(request) = self.trace.request(id) else {
            return Some(texts::story_extend(
                language,
                &self.journeys.lease_word(language),
                &answered?,
                who,
            ));
        };
        Some(match request {
            Request::Sql { .. } if !refused.is_empty() => self.refused_insert(id, refused),
            Request::Sql {
                database, statement, ..
            } => self.statement(id, *database, statement, &written)?,
            Request::Publish { destination, .. } => {
                let place = match *destination {
                    Destination::Queue(queue) => self.place(Relation::Queue(queue)),
                    Destination::Topic(topic) => texts::story_topic(language, &program.topics[usize::from(topic)].name),
                };
                match written.get(..1).map(|first| self.entries(first, id)) {
                    Some(what) if is_again => texts::story_publish_again(language, &place, &what, who),
                    Some(what) => texts::story_publish(language, &place, &what, who),
                    None => texts::story_publish_unstored(language, about, &place, who),
                }
            }
            Request::Ack(_) => texts::story_ack(language, &answered?, who),
            Request::Nack { .. } => texts::story_nack(language, &answered?, who),
            Request::Extend { .. } => {
                texts::story_extend(language, &self.journeys.lease_word(language), &answered?, who)
            }
            Request::CallOutside { outside, .. } => {
                let party = program.party_name(Party::Outside(*outside));
                let mail = self.journeys.mailers.form(Relation::Outside(*outside));
                match (refused.is_empty(), is_again) {
                    (false, _) => texts::story_call_known(language, about, party, who),
                    (true, true) if let Some(form) = mail => texts::story_mail_again(language, about, form, party, who),
                    (true, false) if let Some(form) = mail => texts::story_mail(language, about, form, party, who),
                    (true, true) => texts::story_call_again(language, about, party, who),
                    (true, false) => texts::story_call(language, about, party, who),
                }
            }
            Request::CallService { service, .. } => {
                texts::story_call_service(language, about, program.party_name(Party::Service(*service)), who)
            }
            Request::Sleep(_) => {
                let event = &self.trace.events[id as usize];
                texts::story_sleep(
                    language,
                    about,
                    &texts::duration(event.at - event.sent_at, language),
                    who,
                )
            }
            Request::Transaction { action, .. } => {
                let party = &texts::story_broker(language);
                match action {
                    TransactionAction::Begin => texts::story_begin(language, about, party, who),
                    TransactionAction::Commit => texts::story_commit(language, about, party, who),
                    TransactionAction::Rollback => texts::story_rollback(language, about, party, who),
                    _ => return None,
                }
            }
            Request::Confirm(_) | Request::Redrive { .. } => return None,
        })
    }

    fn refused_insert(&self, id: EventId, refused: &[Entry]) -> String {
        let (language, who) = (self.language, &self.who(id));
        let (place, what) = (&self.place(refused[0].relation), &self.entries(refused, id));
        let history = self.trace.history();
        let steps = history.pass_of(id).map(|pass| history.passes[pass].steps.as_slice());
        let next = steps.unwrap_or_default().iter().find(|step| **step > id);
        match next.and_then(|step| self.trace.request(*step)) {
            Some(Request::Sql {
                statement: Statement::Rollback,
                ..
            }) => texts::story_known_rollback(language, place, what, who),
            _ => texts::story_known(language, place, what, who),
        }
    }

    fn statement(&self, id: EventId, database: u16, statement: &Statement, written: &[Entry]) -> Option<String> {
        let (language, who, about) = (self.language, &self.who(id), &self.about(id));
        let party = &describe::party(&self.trace.program, Party::Database(database), language);
        let place = |tables: Vec<u16>| {
            Some(self.place(Relation::Table {
                database,
                table: *tables.first()?,
            }))
        };
        if let Some(first) = written.first() {
            return Some(self.change(id, *first, written));
        }
        let has_rows = matches!(
            self.trace.events[id as usize].kind,
            EventKind::Step {
                outcome: StepOutcome::Rows(1..),
                ..
            }
        );
        let is_empty = matches!(
            self.trace.events[id as usize].kind,
            EventKind::Step {
                outcome: StepOutcome::Rows(0),
                ..
            }
        );
        let read = self.touched(id, HopKind::Read);
        Some(match statement.main() {
            Statement::Begin(_) => texts::story_begin(language, about, party, who),
            Statement::Commit => texts::story_commit(language, about, party, who),
            Statement::Rollback => texts::story_rollback(language, about, party, who),
            Statement::Select(_) if has_rows && !read.is_empty() => {
                let entries: Vec<Entry> = read
                    .iter()
                    .copied()
                    .filter(|entry| entry.relation == read[0].relation)
                    .collect();
                texts::story_read(
                    language,
                    &self.place(entries[0].relation),
                    &self.entries(&entries, id),
                    who,
                )
            }
            Statement::Select(_) if is_empty => {
                texts::story_read_nothing(language, about, &place(statement.tables_read())?, who)
            }
            Statement::Select(_) => texts::story_query(language, about, &place(statement.tables_read())?, who),
            _ if is_empty => texts::story_change_nothing(language, about, &place(statement.tables_written())?, who),
            _ => return None,
        })
    }

    fn change(&self, id: EventId, first: Entry, written: &[Entry]) -> String {
        let (language, who) = (self.language, &self.who(id));
        let entries: Vec<Entry> = written
            .iter()
            .copied()
            .filter(|entry| entry.relation == first.relation)
            .collect();
        let (place, what) = (&self.place(first.relation), &self.entries(&entries, id));
        let detail = |event| {
            self.journeys
                .row(first, event)
                .map(|row| self.journeys.detail(first, row, language))
        };
        let state =
            detail(Some(id)).filter(|state| !state.is_empty() && Some(state) != detail(id.checked_sub(1)).as_ref());
        let sentence = match (self.journeys.change(first, id), state) {
            (Change::Insert, _) => texts::story_insert(language, place, what, who),
            (Change::Delete, _) => texts::story_delete(language, place, what, who),
            (Change::Update, Some(state)) => texts::story_update_to(language, place, &state, what, who),
            (Change::Update, None) => texts::story_update(language, place, what, who),
        };
        match self
            .trace
            .last
            .facts(first.relation)
            .iter()
            .any(|fact| fact.stamp.event == id)
        {
            true => format!("{sentence}."),
            false => texts::story_uncommitted(language, &sentence),
        }
    }
}
