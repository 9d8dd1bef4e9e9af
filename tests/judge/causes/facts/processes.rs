//! Facts about processes, their steps and their memory.

use super::FactTest;
use super::stated::{Stated, has_failed, is_end, sql, took_effect};
use crashpoint::engine::simulation::trace::{ClientChange, EventKind as Kind, StepOutcome as Outcome};
use crashpoint::engine::simulation::{Pass, PassOutcome};
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::{Fault, Instruction, Request};

pub const FACTS: &[(&str, FactTest)] = &[
    ("WHO crashed", crashes),
    ("WHO was killed", crashes),
    ("came while WHO was down", |s| {
        s.has(|e| matches!(e, Kind::RequestRefused { .. }))
    }),
    ("WHO went down", |s| {
        crashes(s) || s.anyone().has(|e| matches!(e, Kind::Down { .. }))
    }),
    ("WHO stopped", |s| has_ended(s) || gives_up(s)),
    ("WHO shut down", |s| s.has(|e| matches!(e, Kind::Exit { .. }))),
    ("WHO was paused", |s| s.has(|e| matches!(e, Kind::Pause { .. }))),
    ("WHO was asked to stop", |s| {
        s.has(|e| matches!(e, Kind::StopRequested { .. }))
    }),
    ("WHO gave up with", |s| s.has(|e| matches!(e, Kind::PassFailed { .. }))),
    ("WHO failed in line NUMBER", |s| {
        s.has(|e| matches!(e, Kind::PassFailed { line, .. } if Some(*line as usize) == s.number))
    }),
    ("WHO failed at", |s| s.ends(|own| matches!(own, Outcome::Failed(_)))),
    ("WHO failed at STEP", |s| {
        s.ends(|own| matches!(own, Outcome::Failed(_)))
    }),
    ("WHO was lost at STEP", |s| {
        s.ends(|own| matches!(own, Outcome::ReplyLost { .. } | Outcome::RequestLost { .. }))
    }),
    ("WHO stopped waiting for the answer to STEP", gives_up),
    // A poll without work has no event of its step.
    ("WHO ran STEP", |s| {
        !executions(s).is_empty() || s.has(|e| matches!(e, Kind::Idle { .. }))
    }),
    ("WHO crashed after STEP", crashes_after),
    ("repeated STEP", |s| executions(s).len() > 1),
    ("repeats STEP", |s| executions(s).len() > 1),
    ("WHO tried STEP again", |s| executions(s).len() > 1),
    ("WHO ran STEP more than once", |s| executions(s).len() > 1),
    ("WHO stopped waiting", gives_up),
    ("reply to WHO was lost", |s| {
        s.ends(|own| matches!(own, Outcome::ReplyLost { .. }))
    }),
    ("request of WHO was lost", |s| {
        s.ends(|own| matches!(own, Outcome::RequestLost { .. }))
    }),
    ("request of WHO was delayed", is_delayed),
    ("request of WHO arrived … late", is_delayed),
    ("was down for", |s| s.has(|e| matches!(e, Kind::Down { .. }))),
    ("could not reach each other", |s| {
        s.has(|e| matches!(e, Kind::Cut { .. }))
    }),
    ("does not restart", stays_down),
    ("did not restart", stays_down),
    ("Nothing failed in this run", |s| !s.ends(has_failed)),
    (") NUMBER times.", fails_so_often),
    (" NUMBER times, and", fails_so_often),
    ("It found none NUMBER times", |s| {
        Some(s.steps().filter(|step| *step.2 == Outcome::Rows(0)).count()) >= s.number
    }),
    (", again and again.", |s| {
        s.steps().filter(|(.., own)| has_failed(own)).count() > 1 || s.has(|e| matches!(e, Kind::PassFailed { .. }))
    }),
    ("nothing tried again", is_last_attempt),
    ("rolled back, and nothing did it again", is_not_done_again),
    ("nothing does the rest of the work", is_never_resumed),
    ("and nothing makes up for it", is_never_resumed),
    ("its memory knew what was still to do", |s| {
        s.passes().any(|pass| matches!(pass.end, PassOutcome::ProcessEnded(_))) || s.uses_memory() && has_ended(s)
    }),
    ("WHO still waits", is_running),
    ("WHO runs … again and again", |s| {
        is_running(s) && s.code().any(|own| matches!(own, Instruction::Jump(_)))
    }),
    ("WHO repeated", repeats_a_step),
    ("so it repeated", repeats_a_step),
    ("WHO repeats", repeats_a_step),
    ("WHO did it again", repeats_a_step),
    ("WHO ran … more than once", repeats_a_step),
    ("WHO tried … again", |s| s.passes().any(|pass| repeats_in(s, pass))),
    ("more than once in one pass", |s| {
        s.passes().any(|pass| repeats_in(s, pass))
    }),
    ("WHO ran both … in one pass", |s| {
        s.passes().any(|pass| s.commits(pass).len() > 1)
    }),
    ("WHO and OTHER both ran", |s| {
        s.steps()
            .any(|(_, one, _)| s.rival().steps().any(|(_, other, _)| one == other))
    }),
    ("WHO ran … and OTHER ran …. Each of the two led", |s| {
        s.pairs(|one, other| !one.steps.is_empty() && !other.steps.is_empty())
    }),
    ("The first request took effect, too", takes_effect_unanswered),
    ("WHO went on as if", takes_effect_unanswered),
    ("WHO caught the error and went on", goes_on_after_failure),
    (
        "WHO went on with the next message of the same batch",
        goes_on_after_failure,
    ),
    ("request succeeded only in part", |s| {
        s.passes().any(|pass| {
            s.steps_of(pass).any(|(_, one, own)| {
                has_failed(own) && s.steps_of(pass).any(|(_, other, own)| one == other && took_effect(own))
            })
        })
    }),
    ("WHO left out", leaves_out),
    ("WHO leaves out", leaves_out),
    ("so it left out", leaves_out),
    ("ended the loop before its turn", |s| {
        s.passes()
            .flat_map(|pass| &pass.steps)
            .any(|id| s.rows_of(*id).len() > 1)
    }),
    ("WHO set … in its memory", |s| s.uses_memory()),
    ("WHO added … in its memory", |s| s.uses_memory()),
    ("WHO changed … in its memory", |s| s.uses_memory()),
    ("WHO wrote a value … in its memory", |s| {
        s.uses_memory() && s.written().next().is_some()
    }),
    ("memory of WHO knew of the first attempt", |s| s.uses_memory()),
    ("WHO began the second attempt before it had noted", |s| {
        s.uses_memory() && s.passes().nth(1).is_some()
    }),
    ("its memory knows what else", |s| s.uses_memory()),
    ("WHO kept the rest of the work in its memory", |s| {
        s.uses_memory() && has_ended(s)
    }),
    ("WHO kept the pending retry in memory", |s| {
        s.ends(has_failed) && has_ended(s)
    }),
    ("memory of WHO knew how far it had got", has_ended),
    ("WHO had already finished its work", has_ended),
    ("WHO finished the work that it had begun", |s| {
        !s.passes().any(|pass| is_cut_short(pass) && is_shown_stop(s, pass))
    }),
    ("interrupted no work that had begun", |s| {
        s.trace.faults().len() > 1 || !s.passes().any(|pass| is_cut_short(pass) && !pass.steps.is_empty())
    }),
    ("client of WHO had repeated the request", repeats_by_itself),
    ("client of WHO sent the message again by itself", repeats_by_itself),
    ("recognised its retry", |s| {
        repeats_by_itself(s) && s.has(|e| matches!(e, Kind::Discarded { .. }))
    }),
    ("still in the send buffer", |s| {
        s.has(|e| {
            matches!(
                e,
                Kind::Client {
                    change: ClientChange::BufferLost,
                    ..
                }
            )
        })
    }),
    ("aborted the transaction of WHO", |s| {
        s.has(|e| {
            matches!(
                e,
                Kind::Client {
                    change: ClientChange::TransactionTimedOut,
                    ..
                }
            )
        })
    }),
    ("before the broker had confirmed", |s| {
        s.has(|e| matches!(e, Kind::Buffered { .. }))
    }),
    ("and that aborted the transaction", |s| {
        fails_with(s, &[ErrorClass::Aborted])
    }),
    ("outdated transaction of WHO was refused", |s| {
        fails_with(s, &[ErrorClass::Serialization, ErrorClass::Refused])
    }),
    ("WHO waited for the lock of OTHER", |s| {
        s.steps()
            .any(|(id, request, _)| sql(request).is_some() && s.event(id).at > s.event(id).sent_at + 1)
    }),
];

fn crashes(s: &Stated<'_>) -> bool {
    s.has(|e| matches!(e, Kind::Crash { .. }))
}

fn executions(s: &Stated<'_>) -> Vec<u32> {
    s.find(|event| s.step_name(event).is_some())
}

fn crashes_after(s: &Stated<'_>) -> bool {
    let (steps, ends) = (executions(&Stated { item: None, ..*s }), s.find(is_end));
    steps.first().zip(ends.last()).is_some_and(|(step, end)| step < end)
}

fn gives_up(s: &Stated<'_>) -> bool {
    s.has(|e| matches!(e, Kind::GaveUp { .. }))
}

fn has_ended(s: &Stated<'_>) -> bool {
    !s.find(is_end).is_empty()
}

fn stays_down(s: &Stated<'_>) -> bool {
    s.trace.last.instances().any(|instance| !instance.up)
}

fn is_delayed(s: &Stated<'_>) -> bool {
    let mut faults = s.trace.faults().iter().zip(&s.trace.struck);
    faults.any(|(fault, struck)| struck.is_some() && matches!(fault, Fault::Delay(visits, _) if s.trace.program.step_id(&visits.first).map(|step| step.instance) == s.who))
}

fn is_running(s: &Stated<'_>) -> bool {
    s.passes().any(|pass| matches!(pass.end, PassOutcome::Running(_)))
}

fn is_cut_short(pass: &Pass) -> bool {
    matches!(pass.end, PassOutcome::ProcessEnded(_))
}

/// True if the pass ended at the first end of its process after the request to stop that the cause shows.
fn is_shown_stop(s: &Stated<'_>, pass: &Pass) -> bool {
    let end = s
        .find(is_end)
        .into_iter()
        .find(|end| s.shown.iter().all(|asked| asked < end));
    s.trace.faults().len() == 1
        && !pass.steps.is_empty()
        && end.is_some_and(|end| pass.end == PassOutcome::ProcessEnded(end))
}

fn is_interrupted(s: &Stated<'_>) -> bool {
    s.ends(has_failed)
        || s.passes()
            .any(|pass| matches!(pass.end, PassOutcome::ProcessEnded(_) | PassOutcome::Failed(_)))
}

/// True if the pass that ended at the decisive event has no successor for its message or rows that gets further and comes to its end.
fn is_never_resumed(s: &Stated<'_>) -> bool {
    let is_hit = |pass: &&Pass| {
        let decisive = s.shown.first().copied();
        decisive.is_some_and(|id| pass.end == PassOutcome::ProcessEnded(id) || pass.steps.contains(&id))
    };
    let places = |pass: &Pass| {
        let done = s.steps_of(pass).filter(|(.., own)| !has_failed(own));
        Vec::from_iter(done.filter_map(|(id, ..)| Some(s.trace.history().step(id)?.pc)))
    };
    let resumes = |pass: &Pass, later: &Pass| {
        // A poll that takes only the rest of a list does not resume the row that was marked last.
        let marked = |id: &u32| {
            let step = s.trace.history().step(*id)?;
            step.found.first().filter(|_| !step.changed.is_empty())
        };
        let has_marked = pass
            .steps
            .iter()
            .rev()
            .find_map(marked)
            .is_none_or(|row| s.rows(later).contains(row));
        let is_same_work =
            pass.message == later.message && (pass.message.is_some() || s.share_row(pass, later) && has_marked);
        let (done, again) = (places(pass), places(later));
        let gets_further = again.len() > done.len() && again.starts_with(&done) && !s.commits(later).is_empty();
        later.began_at() > pass.began_at() && later.end == PassOutcome::Done && is_same_work && gets_further
    };
    let all = s.trace.history().passes.iter();
    is_interrupted(s)
        && !all
            .filter(is_hit)
            .any(|pass| s.passes().any(|later| resumes(pass, later)))
}

/// True if the process has a branch or meets a duplicate, and a pass or a round of its loop lacks some step of its code.
fn leaves_out(s: &Stated<'_>) -> bool {
    let is_step = |own: &&Instruction| matches!(own, Instruction::Step { .. });
    let count = s.code().filter(is_step).count();
    let steps = |pass: &Pass| {
        std::collections::BTreeSet::from_iter(pass.steps.iter().filter_map(|id| Some(s.trace.history().step(*id)?.pc)))
    };
    // One round of each branch can add up to all steps.
    let is_batch = |pass: &Pass| {
        let messages = pass
            .steps
            .iter()
            .filter_map(|id| s.trace.events[*id as usize].kind.message());
        std::collections::BTreeSet::from_iter(messages).len() > 1
    };
    let is_short = |pass: &Pass| steps(pass).len() < count || pass.steps.len() > count || is_batch(pass);
    (s.has_branch() || fails_with(s, &[ErrorClass::Duplicate]))
        && (s.passes().any(is_short) || s.has(|e| matches!(e, Kind::Idle { .. })))
}

fn fails_with(s: &Stated<'_>, classes: &[ErrorClass]) -> bool {
    s.ends(|own| matches!(own, Outcome::Failed(failure) if classes.contains(&failure.class)))
}

fn repeats_by_itself(s: &Stated<'_>) -> bool {
    s.has(|e| {
        matches!(
            e,
            Kind::Client {
                change: ClientChange::WillRepeat,
                ..
            }
        )
    })
}

/// A count is about one item, so the step can have failed more often.
fn fails_so_often(s: &Stated<'_>) -> bool {
    let failed = Vec::from_iter(
        s.steps()
            .filter(|(.., own)| has_failed(own))
            .map(|(_, request, _)| request),
    );
    let count = |request: &&Request| failed.iter().filter(|own| *own == request).count();
    let ended = s.find(|event| matches!(event.kind, Kind::PassFailed { .. })).len();
    failed.iter().map(count).max().max(Some(ended)) >= s.number
}

fn repeats_a_step(s: &Stated<'_>) -> bool {
    let (all, name) = (executions(&s.anyone()), |id: &u32| s.step_name(s.event(*id)));
    executions(s)
        .iter()
        .any(|id| all.iter().any(|other| other != id && name(other) == name(id)))
}

/// True if a pass sent one request twice.
fn repeats_in(s: &Stated<'_>, pass: &Pass) -> bool {
    let sent = |id: &u32| match s.event(*id).kind {
        Kind::Step { step, visit, .. } | Kind::GaveUp { step, visit, .. } => Some((step, visit, s.event(*id).sent_at)),
        _ => None,
    };
    let all = Vec::from_iter(pass.steps.iter().filter_map(sent));
    all.iter()
        .any(|one| all.iter().any(|other| one.0 == other.0 && one.1 != other.1))
        || repeats_by_itself(s)
}

fn takes_effect_unanswered(s: &Stated<'_>) -> bool {
    let is_executed = |id: u32| {
        let Kind::GaveUp { step, visit, .. } = s.event(id).kind else {
            return false;
        };
        s.has(|e| matches!(e, Kind::Step { step: own, visit: nth, outcome, .. } if (*own, *nth) == (step, visit) && took_effect(outcome)))
    };
    s.find(|_| true).into_iter().any(is_executed) || s.ends(|own| matches!(own, Outcome::ReplyLost { .. }))
}

fn is_failure(s: &Stated<'_>, id: u32) -> bool {
    matches!(s.event(id).kind, Kind::GaveUp { .. }) || s.step(id).is_some_and(|(.., own)| has_failed(own))
}

fn goes_on_after_failure(s: &Stated<'_>) -> bool {
    s.passes()
        .any(|pass| pass.steps.iter().rev().skip(1).any(|id| is_failure(s, *id)))
}

/// The later passes of the same service that got the message of the failed step which the cause shows first.
fn later_attempts<'a>(s: &Stated<'a>) -> Vec<&'a Pass> {
    let failed = s
        .shown
        .first()
        .filter(|id| is_failure(s, **id))
        .and_then(|id| s.pass_of(*id));
    let service = |pass: &Pass| s.trace.program.process(pass.instance).map(|(service, ..)| service);
    let is_later = |later: &&Pass| {
        failed.is_some_and(|pass| {
            pass.message.is_some()
                && later.began_by > pass.began_by
                && later.message == pass.message
                && service(later) == service(pass)
        })
    };
    s.passes().filter(is_later).collect()
}

fn is_last_attempt(s: &Stated<'_>) -> bool {
    later_attempts(s).is_empty()
}

fn is_not_done_again(s: &Stated<'_>) -> bool {
    later_attempts(s).iter().all(|pass| s.commits(pass).is_empty())
}
