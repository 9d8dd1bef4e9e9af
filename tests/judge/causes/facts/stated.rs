//! A phrase of a cause with what its gaps stand for, and the questions that its test can put to the run.

use super::item::ItemScope;
use crashpoint::base::fact::{Change, Fact, INITIAL};
use crashpoint::base::value::{Row, Value};
use crashpoint::engine::simulation::trace::{Event, EventKind, StepOutcome};
use crashpoint::engine::simulation::{Pass, PassOutcome, Trace};
use crashpoint::judge::journey::Entry;
use crashpoint::model::program::{AssignTarget, Instruction, Relation, Request};
use crashpoint::model::sql::Statement;

/// A queue, and the number of a message in it.
pub type Message = (u16, u64);

#[derive(Clone, Copy)]
pub struct Stated<'a> {
    pub trace: &'a Trace,
    /// The events that the cause shows.
    pub shown: &'a [u32],
    /// If given, the questions leave out the events, passes and rows of other items.
    pub item: Option<&'a ItemScope<'a>>,
    pub who: Option<u16>,
    pub other: Option<u16>,
    pub place: Option<Relation>,
    /// The name of a step. If given, the questions leave out the other steps.
    pub step: Option<&'a str>,
    pub number: Option<usize>,
    /// The words behind the phrase.
    pub rest: &'a str,
}

pub type Step<'a> = (u32, &'a Request, &'a StepOutcome);

pub fn has_failed(outcome: &StepOutcome) -> bool {
    !matches!(outcome, StepOutcome::Ok | StepOutcome::Rows(_) | StepOutcome::Held)
}

/// A step whose reply was lost has taken effect, too.
pub fn took_effect(outcome: &StepOutcome) -> bool {
    !matches!(outcome, StepOutcome::Failed(_) | StepOutcome::RequestLost { .. })
}

pub fn is_end(event: &Event) -> bool {
    matches!(event.kind, EventKind::Crash { .. } | EventKind::Exit { .. })
}

/// Such an event strikes all items, whichever one the process has at that moment.
fn is_of_process(event: &Event) -> bool {
    is_end(event)
        || matches!(
            event.kind,
            EventKind::Pause { .. } | EventKind::StopRequested { .. } | EventKind::PassFailed { .. }
        )
}

pub fn sql(request: &Request) -> Option<&Statement> {
    match request {
        Request::Sql { statement, .. } => Some(statement),
        _ => None,
    }
}

pub fn first_event(pass: &Pass) -> u32 {
    pass.message.and(pass.began_by).unwrap_or(pass.began_at())
}

/// True if a pass has begun before an event, and goes on after it.
pub fn spans(pass: &Pass, event: u32) -> bool {
    let goes_on = match pass.end {
        PassOutcome::Done => pass.steps.last().is_some_and(|last| *last > event),
        PassOutcome::Failed(end) | PassOutcome::ProcessEnded(end) => end >= event,
        PassOutcome::Running(_) => true,
    };
    first_event(pass) < event && goes_on
}

impl<'a> Stated<'a> {
    pub fn anyone(&self) -> Stated<'a> {
        Stated { who: None, ..*self }
    }

    pub fn rival(&self) -> Stated<'a> {
        Stated {
            who: self.other,
            item: None,
            ..*self
        }
    }

    pub fn event(&self, id: u32) -> &'a Event {
        &self.trace.events[id as usize]
    }

    fn is_own(&self, event: &Event) -> bool {
        (self.who.is_none() || event.instance == self.who)
            && self
                .step
                .zip(self.step_name(event))
                .is_none_or(|(stated, own)| stated == own)
    }

    pub fn step_name(&self, event: &Event) -> Option<&'a str> {
        let (EventKind::Step { step, .. } | EventKind::GaveUp { step, .. } | EventKind::Buffered { step, .. }) =
            event.kind
        else {
            return None;
        };
        Some(
            self.trace
                .program
                .service_of(event.instance?)?
                .steps
                .get(usize::from(step))?,
        )
    }

    /// True for the delivery of a message whose pass worked on the item.
    fn delivers(&self, item: &ItemScope<'_>, id: u32) -> bool {
        self.pass_of(id)
            .is_some_and(|pass| pass.began_by == Some(id) && item.has_pass(pass))
    }

    /// The events of the process that are like this.
    pub fn find(&self, is_it: impl Fn(&Event) -> bool) -> Vec<u32> {
        let own = (0..).zip(&self.trace.events).filter(|(id, event)| {
            self.is_own(event)
                && is_it(event)
                && (is_of_process(event)
                    || self
                        .item
                        .is_none_or(|item| item.has_event(*id) || self.delivers(item, *id)))
        });
        own.map(|(id, _)| id).collect()
    }

    pub fn has(&self, is_it: impl Fn(&EventKind) -> bool) -> bool {
        !self.find(|event| is_it(&event.kind)).is_empty()
    }

    pub fn ends(&self, is_it: impl Fn(&StepOutcome) -> bool) -> bool {
        self.has(|kind| matches!(kind, EventKind::Step { outcome, .. } if is_it(outcome)))
    }

    pub fn step(&self, id: u32) -> Option<Step<'a>> {
        let event = self.event(id);
        let EventKind::Step {
            step, line, outcome, ..
        } = &event.kind
        else {
            return None;
        };
        Some((
            id,
            self.trace.program.service_of(event.instance?)?.request(*step, *line)?,
            outcome,
        ))
    }

    pub fn steps(&self) -> impl Iterator<Item = Step<'a>> {
        self.find(|_| true).into_iter().filter_map(|id| self.step(id))
    }

    pub fn steps_of(&self, pass: &Pass) -> impl DoubleEndedIterator<Item = Step<'a>> {
        pass.steps.iter().filter_map(|id| self.step(*id))
    }

    pub fn passes(&self) -> impl Iterator<Item = &'a Pass> + Clone {
        let passes = self.trace.history().passes.iter();
        passes.filter(|pass| {
            self.who.is_none_or(|who| who == pass.instance) && self.item.is_none_or(|item| item.has_pass(pass))
        })
    }

    pub fn pass_of(&self, id: u32) -> Option<&'a Pass> {
        self.trace.history().passes.get(self.trace.history().pass_of(id)?)
    }

    /// True if this holds for a pass of the process and another pass, of the other process if one is named.
    pub fn pairs(&self, is_it: impl Fn(&Pass, &Pass) -> bool) -> bool {
        let rival = self.rival();
        self.passes().any(|one| {
            rival
                .passes()
                .any(|other| !std::ptr::eq(one, other) && is_it(one, other))
        })
    }

    pub fn message_of(&self, id: u32) -> Option<Message> {
        let (queue, number) = self.event(id).kind.message()?;
        Some((queue, u64::from(number)))
    }

    /// Events of any process about a message of the named queue.
    pub fn in_queue(&self, is_it: impl Fn(&EventKind) -> bool) -> Vec<u32> {
        let is_there = |(queue, _)| self.place.is_none_or(|place| place == Relation::Queue(queue));
        self.anyone()
            .find(|event| is_it(&event.kind) && event.kind.message().is_some_and(is_there))
    }

    pub fn deliveries(&self, message: Message) -> Vec<u32> {
        let mut all = self.find(|event| matches!(event.kind, EventKind::Delivery { .. }));
        all.retain(|id| self.message_of(*id) == Some(message));
        all
    }

    pub fn facts_in(&self, place: Relation) -> impl Iterator<Item = &'a Fact> + use<'a> {
        let own = *self;
        self.trace.last.facts(place).iter().filter(move |fact| {
            own.is_of_item(place, fact.identity)
                || fact.stamp != INITIAL && own.item.is_some_and(|item| item.has_event(fact.stamp.event))
        })
    }

    pub fn is_of_item(&self, relation: Relation, identity: u64) -> bool {
        self.item
            .is_none_or(|item| item.has_entry(Entry { relation, identity }))
    }

    /// The facts of the named place, or else of all.
    pub fn facts(&self) -> impl Iterator<Item = &'a Fact> {
        let places = self.trace.program.relations();
        let own = places.filter(|place| self.place.is_none_or(|own| own == *place));
        own.flat_map(|place| self.facts_in(place))
    }

    /// The facts that the process has committed.
    pub fn written(&self) -> impl Iterator<Item = &'a Fact> {
        self.facts()
            .filter(|fact| fact.stamp != INITIAL && self.is_own(self.event(fact.stamp.event)))
    }

    pub fn has_written(&self, change: Change) -> bool {
        self.written().any(|fact| fact.change == change)
    }

    /// The events at which a pass committed something to the place.
    pub fn commits(&self, pass: &Pass) -> Vec<u32> {
        let events = self
            .facts()
            .filter(|fact| fact.stamp != INITIAL)
            .map(|fact| fact.stamp.event);
        events.filter(|id| pass.steps.contains(id)).collect()
    }

    /// The statements of a pass that search the place or insert into it.
    pub fn looks(&self, pass: &Pass) -> Vec<u32> {
        let is_on = |request: &Request| {
            let Request::Sql {
                database, statement, ..
            } = request
            else {
                return false;
            };
            let changed = statement.steps().into_iter().filter_map(|own| match own {
                Statement::Insert(insert) => Some(insert.table),
                Statement::Update(update) => Some(update.table),
                Statement::Delete(delete) => Some(delete.table),
                _ => None,
            });
            let mut tables = changed.chain(statement.tables_read());
            tables.any(|table| {
                self.place.is_none_or(|place| {
                    place
                        == Relation::Table {
                            database: *database,
                            table,
                        }
                })
            })
        };
        self.steps_of(pass)
            .filter(|(_, request, _)| is_on(request))
            .map(|(id, ..)| id)
            .collect()
    }

    /// True if a pass looked at the place before another one committed something to it.
    pub fn looks_before(&self, reader: &Pass, writer: &Pass) -> bool {
        let (looks, commits) = (self.looks(reader), self.commits(writer));
        looks
            .first()
            .zip(commits.last())
            .is_some_and(|(look, commit)| look < commit)
    }

    /// The rows of the place that a step found or changed.
    pub fn rows_of(&self, id: u32) -> Vec<(Relation, u64)> {
        let mut rows = Vec::new();
        if let Some(step) = self.trace.history().step(id) {
            rows.extend(&step.found);
            rows.extend(step.changed.iter().map(|row| (row.relation, row.identity)));
        }
        // The history does not say which row a select got after it had waited for a lock, so any row of the place counts.
        let has_rows = matches!(self.step(id), Some((.., StepOutcome::Rows(1..))));
        if let Some(place) = self
            .place
            .filter(|_| has_rows && self.event(id).at > self.event(id).sent_at + 1)
        {
            rows.extend(self.facts().map(|fact| (place, fact.identity)));
        }
        rows.retain(|(table, _)| self.place.is_none_or(|place| place == *table));
        rows
    }

    pub fn rows(&self, pass: &Pass) -> Vec<(Relation, u64)> {
        pass.steps.iter().flat_map(|id| self.rows_of(*id)).collect()
    }

    pub fn share_row(&self, one: &Pass, other: &Pass) -> bool {
        let rows = self.rows(one);
        self.rows(other).iter().any(|row| rows.contains(row))
    }

    /// True if a change of this step was never committed.
    pub fn is_undone(&self, id: u32) -> bool {
        let mut changed = self.trace.history().step(id).into_iter().flat_map(|step| &step.changed);
        let pass = self.pass_of(id);
        let is_commit = |fact: &Fact| {
            fact.stamp != INITIAL
                && fact.stamp.event >= id
                && pass.is_some_and(|pass| pass.steps.contains(&fact.stamp.event))
        };
        changed.any(|row| {
            self.place.is_none_or(|place| place == row.relation)
                && !self
                    .facts_in(row.relation)
                    .any(|fact| fact.identity == row.identity && is_commit(fact))
        })
    }

    /// The column and value that the words behind the phrase name.
    pub fn cell(&self) -> Option<(&'a str, &'a str)> {
        let words = Vec::from_iter(self.rest.split(' ').take(3));
        let [column, "=", value] = words[..] else { return None };
        Some((column, value.trim_end_matches(['.', ',', ';']).trim_matches('\'')))
    }

    /// True if those words name no value, or one of this row. Times have a wording of their own.
    pub fn is_cell_of(&self, row: &Row) -> bool {
        self.cell().is_none_or(|(column, stated)| {
            row.get(column)
                .is_some_and(|own| matches!(own, Value::Time(_)) || own.to_string().contains(stated))
        })
    }

    pub fn code(&self) -> impl Iterator<Item = &'a Instruction> {
        let program = &self.trace.program;
        let own = (0..program.instance_count()).filter(|who| self.who.is_none_or(|own| own == *who));
        own.filter_map(|who| program.service_of(who))
            .flat_map(|service| &service.code)
    }

    /// True if the code of the process, or of any, writes a variable that outlives a pass.
    pub fn uses_memory(&self) -> bool {
        self.code().any(|instruction| {
            matches!(
                instruction,
                Instruction::Set {
                    place: AssignTarget::Memory(_),
                    ..
                } | Instruction::Append {
                    place: AssignTarget::Memory(_),
                    ..
                }
            )
        })
    }

    /// True if the code of the process, or of any, has a branch.
    pub fn has_branch(&self) -> bool {
        self.code()
            .any(|instruction| matches!(instruction, Instruction::Unless { .. }))
    }
}
