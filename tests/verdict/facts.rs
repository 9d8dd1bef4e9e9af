//! The facts that a cause states, each with its test on the events and rows of the run. No test here uses the code that explains.

use crashpoint::base::fact::{Change, Fact, INITIAL};
use crashpoint::base::value::Value;
use crashpoint::engine::simulation::trace::{Event, EventKind, StepOutcome};
use crashpoint::engine::simulation::{Pass, PassOutcome, Trace};
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::{Relation, Request};
use crashpoint::model::sql::Statement;

/// A run, and what the gaps of a phrase stand for in its sentence.
struct Stated<'a> {
    trace: &'a Trace,
    /// The events that the cause shows.
    shown: &'a [u32],
    who: Option<u16>,
    place: Option<Relation>,
    /// The words behind the phrase.
    rest: &'a str,
}

type FactTest = fn(&Stated<'_>) -> bool;

/// `WHO` is a process, `PLACE` a table, queue or outside party.
const FACTS: &[(&str, FactTest)] = &[
    ("WHO crashed", |s| s.has(|e| matches!(e.kind, EventKind::Crash { .. }))),
    ("WHO was killed", |s| {
        s.has(|e| matches!(e.kind, EventKind::Crash { .. }))
    }),
    ("WHO was paused", |s| {
        s.has(|e| matches!(e.kind, EventKind::Pause { .. }))
    }),
    ("WHO was asked to stop", |s| {
        s.has(|e| matches!(e.kind, EventKind::StopRequested { .. }))
    }),
    ("WHO gave up with", |s| {
        s.has(|e| matches!(e.kind, EventKind::PassFailed { .. }))
    }),
    ("WHO failed at", |s| {
        s.ends(|outcome| matches!(outcome, StepOutcome::Failed(_)))
    }),
    ("WHO shut down", |s| s.has(|e| matches!(e.kind, EventKind::Exit { .. }))),
    ("WHO stopped waiting", |s| {
        s.has(|e| matches!(e.kind, EventKind::GaveUp { .. }))
    }),
    ("reply to WHO was lost", |s| {
        s.ends(|outcome| matches!(outcome, StepOutcome::ReplyLost { .. }))
    }),
    ("request of WHO was lost", |s| {
        s.ends(|outcome| matches!(outcome, StepOutcome::RequestLost { .. }))
    }),
    ("WHO acknowledged", |s| {
        s.steps().any(|(_, request, _)| matches!(request, Request::Ack(_)))
    }),
    ("WHO returned the message", |s| {
        s.steps().any(|(_, request, _)| matches!(request, Request::Nack { .. }))
    }),
    ("WHO finished without acknowledging", |s| {
        s.passes()
            .any(|pass| pass.message.is_some() && pass.end == PassOutcome::Done)
    }),
    ("WHO does not acknowledge the message", |s| {
        let is_ack = |id: &u32| {
            s.steps().any(|(own, request, outcome)| {
                own == *id && matches!(request, Request::Ack(_)) && *outcome == StepOutcome::Ok
            })
        };
        s.passes()
            .any(|pass| pass.message.is_some() && !pass.steps.iter().any(is_ack))
    }),
    ("WHO still waits", |s| {
        s.passes().any(|pass| matches!(pass.end, PassOutcome::Running(_)))
    }),
    ("WHO repeated", repeats_a_step),
    ("does not restart", stays_down),
    ("did not restart", stays_down),
    ("was down for", |s| s.has(|e| matches!(e.kind, EventKind::Down { .. }))),
    ("could not reach each other", |s| {
        s.has(|e| matches!(e.kind, EventKind::Cut { .. }))
    }),
    ("delivered it again", is_redelivered),
    ("delivered the message again", is_redelivered),
    ("delivered the unacknowledged message again", is_redelivered),
    ("was delivered again", is_redelivered),
    ("so it came again", is_redelivered),
    ("of the message ended", |s| {
        s.has(|e| matches!(e.kind, EventKind::LeaseEnded { .. }))
    }),
    ("gave the message up", |s| {
        s.has(|e| matches!(e.kind, EventKind::Exhausted { .. }))
    }),
    ("PLACE discarded the message", |s| {
        s.has(|e| matches!(e.kind, EventKind::Discarded { .. }))
    }),
    ("discarded the copy", |s| {
        s.has(|e| matches!(e.kind, EventKind::Discarded { .. }))
    }),
    ("0 rows", |s| {
        s.steps().any(|(.., outcome)| *outcome == StepOutcome::Rows(0))
    }),
    ("PLACE already had the row", is_refused_by_row),
    ("PLACE already had a row with the same key", is_refused_by_row),
    ("key of the copy was already in PLACE", is_refused_by_row),
    ("had stored the same key in PLACE", |s| s.facts().next().is_some()),
    ("WHO deleted the row in PLACE", |s| {
        s.written().any(|fact| fact.change == Change::Delete)
    }),
    ("WHO marked the row in PLACE", |s| s.written().next().is_some()),
    ("WHO wrote the row in PLACE", |s| s.written().next().is_some()),
    ("row in PLACE had ", |s| s.facts().any(|fact| s.is_cell_of(fact))),
    ("row in PLACE has ", |s| s.facts().any(|fact| s.is_cell_of(fact))),
    ("row in PLACE still has ", |s| s.facts().any(|fact| s.is_cell_of(fact))),
    ("Nothing deletes rows from PLACE", |s| {
        s.facts().all(|fact| fact.change != Change::Delete)
    }),
    ("No service writes to PLACE", |s| {
        s.facts().all(|fact| fact.stamp == INITIAL)
    }),
    ("Nothing changed PLACE", |s| s.facts().all(|fact| fact.stamp == INITIAL)),
    ("got as far as PLACE", |s| s.facts().next().is_some()),
    ("still safe in PLACE", is_found_later),
    ("position in PLACE had not moved", reads_a_row_twice),
    ("and then nothing tried again", is_last_attempt),
    ("the message was returned to the queue", |s| {
        s.steps().any(|(_, request, outcome)| {
            matches!(request, Request::Nack { .. }) && !matches!(outcome, StepOutcome::Failed(_))
        })
    }),
    ("stayed open, so", reads_a_row_twice),
    ("nothing ever tried again", is_last_attempt),
    ("rolled back, and nothing did it again", is_not_done_again),
    ("Nothing failed in this run", |s| {
        !s.ends(|outcome| matches!(outcome, StepOutcome::Failed(_)))
    }),
];

impl Stated<'_> {
    fn is_own(&self, event: &Event) -> bool {
        self.who.is_none() || event.instance == self.who
    }

    fn has(&self, is_it: impl Fn(&Event) -> bool) -> bool {
        self.trace.events.iter().any(|event| self.is_own(event) && is_it(event))
    }

    fn ends(&self, is_it: impl Fn(&StepOutcome) -> bool) -> bool {
        self.has(|event| matches!(&event.kind, EventKind::Step { outcome, .. } if is_it(outcome)))
    }

    fn steps(&self) -> impl Iterator<Item = (u32, &Request, &StepOutcome)> {
        let own = (0..).zip(&self.trace.events).filter(|(_, event)| self.is_own(event));
        own.filter_map(|(id, event)| {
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
        })
    }

    fn passes(&self) -> impl Iterator<Item = &Pass> {
        self.trace
            .history()
            .passes
            .iter()
            .filter(|pass| self.who.is_none_or(|who| who == pass.instance))
    }

    fn facts(&self) -> impl Iterator<Item = &Fact> {
        self.place
            .into_iter()
            .flat_map(|place| self.trace.last.facts(place).iter())
    }

    /// The facts of the place that the process has committed.
    fn written(&self) -> impl Iterator<Item = &Fact> {
        self.facts()
            .filter(|fact| fact.stamp != INITIAL && self.is_own(&self.trace.events[fact.stamp.event as usize]))
    }

    /// True if the words behind the phrase name no value, or one of this fact. Times have a wording of their own.
    fn is_cell_of(&self, fact: &Fact) -> bool {
        let words = Vec::from_iter(self.rest.split(' ').take(3));
        let [column, "=", value] = words[..] else { return true };
        let stated = value.trim_end_matches(['.', ',', ';']).trim_matches('\'');
        fact.row
            .get(column)
            .is_some_and(|own| matches!(own, Value::Time(_)) || own.to_string().contains(stated))
    }

    /// The rows that a step found or changed.
    fn rows_of(&self, id: u32) -> Vec<(Relation, u64)> {
        // The history does not say which row a select got after it had waited for a lock, so any row of the place counts.
        let event = &self.trace.events[id as usize];
        let has_rows = matches!(
            event.kind,
            EventKind::Step {
                outcome: StepOutcome::Rows(1..),
                ..
            }
        );
        if let Some(place) = self.place.filter(|_| has_rows && event.at > event.sent_at + 1) {
            let own = self.facts().map(|fact| (place, fact.identity));
            return own.chain(self.recorded_rows(id)).collect();
        }
        self.recorded_rows(id)
    }

    fn recorded_rows(&self, id: u32) -> Vec<(Relation, u64)> {
        let step = self.trace.history().step(id).into_iter();
        step.flat_map(|step| {
            step.found
                .iter()
                .copied()
                .chain(step.changed.iter().map(|row| (row.relation, row.identity)))
        })
        .collect()
    }

    /// The passes of the failed steps that the cause shows.
    fn failed_passes(&self) -> impl Iterator<Item = &Pass> {
        let has_failed = |id: &u32| match &self.trace.events[*id as usize].kind {
            EventKind::Step { outcome, .. } => {
                !matches!(outcome, StepOutcome::Ok | StepOutcome::Rows(_) | StepOutcome::Held)
            }
            kind => matches!(kind, EventKind::GaveUp { .. }),
        };
        self.passes().filter(move |pass| {
            self.shown
                .first()
                .is_some_and(|id| has_failed(id) && pass.steps.contains(id))
        })
    }
}

fn repeats_a_step(stated: &Stated<'_>) -> bool {
    let all = Stated { who: None, ..*stated };
    stated
        .steps()
        .any(|(id, request, _)| all.steps().any(|(other, same, _)| other != id && same == request))
}

fn stays_down(stated: &Stated<'_>) -> bool {
    stated.trace.last.instances().any(|instance| !instance.up)
}

fn is_redelivered(stated: &Stated<'_>) -> bool {
    let deliveries = stated.trace.events.iter().filter_map(|event| match event.kind {
        EventKind::Delivery { queue, message, .. } => Some((queue, message)),
        _ => None,
    });
    deliveries.clone().count() > std::collections::BTreeSet::from_iter(deliveries).len()
}

/// An insert added nothing, when the table had a row.
fn is_refused_by_row(stated: &Stated<'_>) -> bool {
    stated.steps().any(|(id, request, outcome)| {
        let Request::Sql { database, statement, .. } = request else { return false };
        let is_into = |step: &Statement| matches!(step, Statement::Insert(insert) if stated.place == Some(Relation::Table { database: *database, table: insert.table }));
        let is_refused = *outcome == StepOutcome::Rows(0) || matches!(outcome, StepOutcome::Failed(failure) if failure.class == ErrorClass::Duplicate);
        let has_row = stated.facts().any(|fact| fact.stamp == INITIAL || fact.stamp.event < id) || !stated.rows_of(id).is_empty();
        statement.steps().into_iter().any(is_into) && is_refused && has_row
    })
}

fn has_shared_row(stated: &Stated<'_>, is_it: impl Fn(Relation) -> bool) -> bool {
    let rows = |pass: &Pass| {
        Vec::from_iter(
            pass.steps
                .iter()
                .flat_map(|id| stated.rows_of(*id))
                .filter(|row| is_it(row.0)),
        )
    };
    let all = Vec::from_iter(stated.passes().map(rows));
    (1..all.len()).any(|later| all[..later].iter().flatten().any(|row| all[later].contains(row)))
}

fn is_found_later(stated: &Stated<'_>) -> bool {
    has_shared_row(stated, |table| Some(table) == stated.place)
}

fn reads_a_row_twice(stated: &Stated<'_>) -> bool {
    has_shared_row(stated, |table| Some(table) != stated.place)
}

/// The service did not get the message of the failed pass again.
fn is_last_attempt(stated: &Stated<'_>) -> bool {
    let service = |pass: &Pass| stated.trace.program.process(pass.instance).map(|(service, ..)| service);
    stated
        .failed_passes()
        .filter(|pass| pass.message.is_some())
        .all(|pass| {
            !stated.passes().any(|later| {
                later.began_by > pass.began_by && later.message == pass.message && service(later) == service(pass)
            })
        })
}

/// No later delivery of the message of the failed pass has committed anything.
fn is_not_done_again(stated: &Stated<'_>) -> bool {
    let commits = |id: &u32| {
        stated.trace.program.relations().any(|own| {
            stated
                .trace
                .last
                .facts(own)
                .iter()
                .any(|fact| fact.stamp != INITIAL && fact.stamp.event == *id)
        })
    };
    stated
        .failed_passes()
        .filter(|pass| pass.message.is_some())
        .all(|pass| {
            let mut later = stated
                .passes()
                .filter(|later| later.began_by > pass.began_by && later.message == pass.message);
            !later.any(|later| later.steps.iter().any(commits))
        })
}

/// Returns the first phrase of an English cause that the run contradicts.
pub fn false_fact(said: &str, shown: &[u32], trace: &Trace) -> Option<&'static str> {
    // Such a cause tells another run.
    if said.contains("This is how it happens") {
        return None;
    }
    let (program, said) = (&trace.program, format!(" {}", said.replace("The ", "the ")));
    let processes = Vec::from_iter(
        (0..program.instance_count()).map(|who| (Some(who), format!(" {}", program.instance_name(who)))),
    );
    let spellings = |place: Relation| {
        let name = program.short_relation_name(place);
        [
            format!("the table “{name}”"),
            format!("the queue “{name}”"),
            format!("the {name}"),
        ]
        .map(|words| (Some(place), words))
    };
    let places = Vec::from_iter(program.relations().flat_map(spellings));
    let (nobody, nowhere) = ([(None, String::new())], [(None, String::new())]);
    let is_false = |(phrase, holds): &&(&str, FactTest)| {
        let processes = if phrase.contains("WHO") {
            &processes[..]
        } else {
            &nobody
        };
        let places = if phrase.contains("PLACE") {
            &places[..]
        } else {
            &nowhere
        };
        let fixed = phrase
            .split("WHO")
            .flat_map(|part| part.split("PLACE"))
            .all(|part| said.contains(part));
        fixed
            && processes.iter().any(|(who, name)| {
                // Two databases can have tables of one name.
                let results = places.iter().filter_map(|(place, words)| {
                    let (_, rest) = said.split_once(
                        &phrase
                            .replace(" WHO", "WHO")
                            .replace("WHO", name)
                            .replace("PLACE", words),
                    )?;
                    Some(holds(&Stated {
                        trace,
                        shown,
                        who: *who,
                        place: *place,
                        rest,
                    }))
                });
                results.max() == Some(false)
            })
    };
    FACTS.iter().find(is_false).map(|(phrase, _)| *phrase)
}

#[test]
fn a_false_fact_is_found() {
    let (_, trace, _) = super::judged(include_str!("../fixtures/offers/refused-publish-after-delete.crash"));
    let failed = trace.events.iter().position(|event| {
        matches!(
            &event.kind,
            EventKind::Step {
                outcome: StepOutcome::Failed(_),
                ..
            }
        )
    });
    let shown = [failed.expect("the refusal") as u32];
    for (said, phrase) in [
        (
            "Orders failed at the publish (refused), and nothing ever tried again.",
            Some("nothing ever tried again"),
        ),
        (
            "Billing deleted the row in the table “orders”.",
            Some("WHO deleted the row in PLACE"),
        ),
        (
            "The table “orders” already had the row.",
            Some("PLACE already had the row"),
        ),
        (
            "Orders deleted the row in the table “orders”, and the message was delivered again.",
            None,
        ),
    ] {
        assert_eq!(false_fact(said, &shown, &trace), phrase, "{said}");
    }
}
