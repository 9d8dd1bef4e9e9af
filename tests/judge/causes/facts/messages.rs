//! Facts about messages and calls: deliveries, acknowledgements, ends and order.

use super::FactTest;
use super::stated::{Message, Stated, first_event, has_failed, is_end, spans, took_effect};
use crashpoint::base::value::Value;
use crashpoint::engine::simulation::trace::{
    DisconnectReason, EventKind as Kind, RecordChange, StepOutcome as Outcome,
};
use crashpoint::engine::simulation::{Pass, PassOutcome};
use crashpoint::model::program::{Destination, Instruction, QueueSchema, Relation, Request, TriggerKind};

pub const FACTS: &[(&str, FactTest)] = &[
    ("delivered it again", is_redelivered),
    ("delivers it again", is_redelivered),
    ("delivered the message again", is_redelivered),
    ("delivered the unacknowledged message again", is_redelivered),
    ("delivered this one again", is_redelivered),
    ("was delivered again", is_redelivered),
    ("so it came again", is_redelivered),
    ("later delivery was taken for a duplicate", |s| {
        is_redelivered(s) || has_twins(s)
    }),
    ("message a second time", |s| {
        !s.in_queue(|e| matches!(e, Kind::Copied { .. })).is_empty()
    }),
    ("the queue does not deliver it again", |s| {
        acks(s)
            .iter()
            .any(|(id, own)| s.deliveries(*own).iter().all(|delivery| delivery < id))
    }),
    ("which was delivered NUMBER times", |s| {
        s.passes()
            .filter_map(|pass| pass.message)
            .any(|own| Some(s.deliveries(own).len()) == s.number)
    }),
    ("WHO acknowledged the message", |s| !acks(s).is_empty()),
    ("was acknowledged all the same", |s| {
        acks(s).iter().any(|(id, _)| {
            s.pass_of(*id).is_some_and(|pass| {
                let gave_up = |own: &u32| matches!(s.trace.events[*own as usize].kind, Kind::GaveUp { .. });
                s.steps_of(pass)
                    .any(|(own, _, outcome)| own < *id && has_failed(outcome))
                    || pass.steps.iter().any(|own| own < id && gave_up(own))
            })
        })
    }),
    ("WHO acknowledged the message before its work", |s| {
        acks(s).iter().any(|(id, _)| {
            s.pass_of(*id)
                .is_some_and(|pass| spans(pass, *id) || is_cut_before_work(s, pass, *id))
        })
    }),
    ("WHO acknowledged a later message", |s| {
        acks(s).iter().any(|(_, own)| own.1 > 1)
    }),
    ("WHO acknowledged an earlier message after this one", |s| {
        acks(s)
            .iter()
            .any(|one| acks(s).iter().any(|other| one.0 < other.0 && one.1 > other.1))
    }),
    (
        "WHO acknowledged … while OTHER was still working",
        acknowledges_beside_other,
    ),
    (
        "WHO took the message for a duplicate and acknowledged it while OTHER",
        acknowledges_beside_other,
    ),
    ("WHO finished without acknowledging", |s| {
        s.passes()
            .any(|pass| pass.end == PassOutcome::Done && is_unacknowledged(s, pass))
    }),
    ("WHO does not acknowledge the message", |s| {
        s.passes().any(|pass| is_unacknowledged(s, pass))
    }),
    ("WHO finds the row … and does not acknowledge", |s| {
        s.passes()
            .any(|pass| is_unacknowledged(s, pass) && !s.rows(pass).is_empty())
    }),
    ("WHO stopped before it had acknowledged", |s| {
        s.passes()
            .any(|pass| is_unacknowledged(s, pass) && s.find(is_end).last() > pass.began_by.as_ref())
    }),
    ("acknowledgement of WHO was lost", |s| {
        s.steps()
            .any(|(_, request, own)| matches!(request, Request::Ack(_)) && has_failed(own))
            || s.has(|e| matches!(e, Kind::GaveUp { .. }))
    }),
    ("refused the late acknowledgement of WHO", is_ack_refused),
    ("queue refuses its acknowledgement", is_ack_refused),
    ("WHO returned the message", returns),
    ("WHO answered a message with", returns),
    ("the message was returned to the queue", returns),
    ("WHO rejected the message with", rejects),
    ("WHO rejected the message in PLACE for good", rejects),
    ("WHO moved the message from the dead-letter queue", |s| {
        s.steps()
            .any(|(_, request, own)| matches!(request, Request::Redrive { .. }) && took_effect(own))
    }),
    ("message ended while WHO was still working", lease_ends_at_work),
    ("message ended before WHO had finished it", lease_ends_at_work),
    ("message ends before WHO has finished it", lease_ends_at_work),
    ("WHO was paused when the", lease_ends_at_work),
    ("WHO had already fetched the message, and its", lease_ends_at_work),
    (
        "WHO had fetched the message … before the work began",
        lease_ends_at_work,
    ),
    ("of a message ended before its acknowledgement", |s| {
        !lease_ends(s).is_empty()
    }),
    ("had run for the NUMBER messages of the batch", has_batch),
    ("whole batch of NUMBER", has_batch),
    ("WHO could not renew", |s| {
        s.find(|event| matches!(&event.kind, Kind::Step { outcome, .. } if has_failed(outcome)))
            .iter()
            .any(|id| s.step(*id).is_none())
    }),
    ("WHO still waits … and renews", |s| {
        s.find(|event| matches!(event.kind, Kind::Step { .. }))
            .iter()
            .any(|id| s.step(*id).is_none())
    }),
    ("WHO had fetched the message in advance", |s| {
        s.pairs(|one, other| one.instance == other.instance && one.steps.is_empty() && spans(other, first_event(one)))
    }),
    ("ended the connection", |s| {
        !s.in_queue(|e| matches!(e, Kind::Returned { .. } | Kind::Rebalanced { .. }))
            .is_empty()
    }),
    ("broker closed the connection of WHO", is_disconnected),
    ("WHO was paused for so long that the broker closed", is_disconnected),
    ("broker gave its partition", is_rebalanced),
    ("were assigned anew", is_rebalanced),
    ("is in another consumer group", |s| {
        has_queue(s, |queue| queue.groups.len() > 1)
    }),
    ("had no committed offset", |s| {
        !s.in_queue(|e| {
            matches!(
                e,
                Kind::Record {
                    change: RecordChange::Skipped { .. },
                    ..
                }
            )
        })
        .is_empty()
    }),
    ("was committed automatically although", is_auto_committed),
    ("its client committed the offset behind", is_auto_committed),
    ("in PLACE was aborted", |s| {
        !s.in_queue(|e| {
            matches!(
                e,
                Kind::Record {
                    change: RecordChange::Aborted,
                    ..
                }
            )
        })
        .is_empty()
    }),
    ("commit of WHO failed because the queue", |s| {
        s.has(|e| {
            matches!(
                e,
                Kind::Disconnected {
                    reason: DisconnectReason::PartialCommit,
                    ..
                }
            )
        })
    }),
    ("ignored the whole transaction of WHO", |s| {
        s.steps()
            .any(|(_, request, own)| matches!(request, Request::Transaction { .. }) && has_failed(own))
    }),
    ("PLACE gave the message up", is_exhausted),
    ("last delivery attempt in PLACE was used up", is_exhausted),
    ("no dead-letter queue took", |s| {
        !s.in_queue(|e| matches!(e, Kind::Exhausted { dead: None, .. }))
            .is_empty()
    }),
    ("in PLACE for longer than the queue keeps", |s| {
        !s.in_queue(|e| matches!(e, Kind::Expired { .. })).is_empty()
    }),
    ("No receiver took the message from PLACE", |s| {
        s.in_queue(|e| matches!(e, Kind::Expired { .. }))
            .iter()
            .any(|id| s.message_of(*id).is_some_and(|own| s.deliveries(own).is_empty()))
    }),
    ("PLACE was full and removed", |s| {
        !s.in_queue(|e| matches!(e, Kind::Overflowed { .. })).is_empty()
    }),
    ("Nobody was listening to PLACE", |s| {
        !s.in_queue(|e| matches!(e, Kind::Dropped { delivered: false, .. }))
            .is_empty()
    }),
    ("PLACE does not store messages", |s| {
        has_queue(s, |queue| queue.rules.at_most_once)
    }),
    ("PLACE keeps its messages only in memory", |s| {
        has_queue(s, |queue| queue.rules.volatile) && s.has(|e| matches!(e, Kind::Down { .. }))
    }),
    ("PLACE kept the messages until", |s| {
        !s.in_queue(|e| matches!(e, Kind::Delivery { .. })).is_empty()
    }),
    ("PLACE gives each message to only one receiver, and WHO", |s| {
        s.passes()
            .any(|pass| pass.message.map(|own| Relation::Queue(own.0)) == s.place)
    }),
    ("still counts the message as being processed", |s| {
        s.passes()
            .any(|pass| is_unacknowledged(s, pass) && matches!(pass.end, PassOutcome::ProcessEnded(_)))
    }),
    ("No process receives messages from PLACE", |s| receivers(s).is_empty()),
    ("No other process receives from PLACE", |s| {
        receivers(s).iter().all(|who| !s.trace.last.instance(*who).up)
    }),
    ("PLACE discarded the message", discards),
    ("PLACE already knew the id and discarded", discards),
    ("No queue takes the message", |s| {
        s.has(|e| matches!(e, Kind::Discarded { copy_of: None, .. }))
    }),
    ("PLACE remembers the id of a message only for a time", |s| {
        has_queue(s, |queue| queue.rules.dedupe.is_some()) && has_twins(s)
    }),
    ("Both messages have the id", has_twins),
    ("WHO had sent that one", |s| s.written().next().is_some()),
    ("message of WHO went to PLACE and to", |s| {
        s.written().any(|one| {
            Stated { place: None, ..*s }
                .written()
                .filter(|other| other.stamp == one.stamp)
                .count()
                > 1
        })
    }),
    ("PLACE took the call of WHO for a repetition", drops_call),
    ("PLACE recognised the key of the repeated call", drops_call),
    ("WHO did not recognise the duplicate", handles),
    ("Nothing recognised the duplicate", handles),
    ("WHO read the change again", |s| {
        s.pairs(|one, other| followed(s, one).is_some() && followed(s, one) == followed(s, other))
    }),
    ("WHO follows every change of", |s| {
        s.passes().filter(|pass| followed(s, pass).is_some()).count() > 1
    }),
    ("WHO began to follow", |s| {
        triggers(s).any(|kind| matches!(kind, TriggerKind::Follow { .. }))
    }),
    ("PLACE held a message back", holds_back),
    ("PLACE promises no order", holds_back),
    ("WHO was still working on the earlier item while OTHER", overlaps),
    ("WHO was paused with the earlier item while OTHER", overlaps),
    ("WHO had fetched the earlier item in advance … while OTHER", overlaps),
    ("WHO handles several messages side by side", |s| {
        overlaps(&Stated { other: s.who, ..*s })
    }),
    ("OTHER had processed the earlier item … when WHO", |s| {
        s.pairs(|one, other| one.message.is_some() && one.message == other.message)
    }),
    ("earlier item was tried again later", |s| {
        s.ends(has_failed)
            || s.passes().any(|pass| pass.end != PassOutcome::Done)
            || s.has(|e| matches!(e, Kind::GaveUp { .. }))
    }),
    ("next items were processed in the meantime", |s| s.steps().count() > 1),
    ("earlier item still waited in", |s| {
        let selects = s.steps().filter(|(_, request, _)| {
            matches!(
                super::stated::sql(request),
                Some(crashpoint::model::sql::Statement::Select(_))
            )
        });
        let rows = Vec::from_iter(selects.flat_map(|(id, ..)| s.rows_of(id)));
        let has_two_tables = rows.iter().any(|(table, _)| *table != rows[0].0);
        has_two_tables || s.passes().filter(|pass| pass.message.is_some()).count() > 1
    }),
    ("WHO ran STEP for the earlier item only after the later item", |s| {
        s.steps().any(|(id, ..)| {
            Stated {
                step: None,
                item: None,
                ..s.anyone()
            }
            .steps()
            .any(|(other, ..)| other < id)
        })
    }),
    ("WHO sent the earlier item with a delay", |s| {
        s.steps()
            .any(|(_, request, _)| matches!(request, Request::Publish { after: Some(_), .. }))
    }),
    ("WHO sent the later item first, in a transaction", |s| {
        s.ends(|own| *own == Outcome::Held)
    }),
];

fn is_redelivered(s: &Stated<'_>) -> bool {
    let deliveries = s.in_queue(|e| matches!(e, Kind::Delivery { .. }));
    deliveries
        .iter()
        .filter_map(|id| s.message_of(*id))
        .any(|own| s.deliveries(own).len() > 1)
}

fn acks(s: &Stated<'_>) -> Vec<(u32, Message)> {
    let own = s
        .steps()
        .filter(|(_, request, outcome)| matches!(request, Request::Ack(_)) && took_effect(outcome));
    own.filter_map(|(id, ..)| Some((id, s.message_of(id)?))).collect()
}

fn is_unacknowledged(s: &Stated<'_>, pass: &Pass) -> bool {
    let is_own = |(id, own): &(u32, Message)| {
        pass.steps.contains(id) && Some(*own) == pass.message && s.step(*id).is_some_and(|step| *step.2 == Outcome::Ok)
    };
    pass.message.is_some() && (!acks(s).iter().any(is_own) || has_batch(&Stated { number: None, ..*s }))
}

fn acknowledges_beside_other(s: &Stated<'_>) -> bool {
    acks(s).iter().any(|(id, _)| {
        s.rival()
            .passes()
            .any(|pass| !pass.steps.contains(id) && first_event(pass) < *id)
    })
}

fn is_ack_refused(s: &Stated<'_>) -> bool {
    s.steps()
        .any(|(_, request, own)| matches!(request, Request::Ack(_)) && has_failed(own))
}

fn returns(s: &Stated<'_>) -> bool {
    s.steps()
        .any(|(_, request, own)| matches!(request, Request::Nack { .. }) && !matches!(own, Outcome::Failed(_)))
}

fn rejects(s: &Stated<'_>) -> bool {
    s.steps()
        .any(|(_, request, _)| matches!(request, Request::Nack { dead: true, .. }))
}

fn lease_ends(s: &Stated<'_>) -> Vec<u32> {
    s.in_queue(|e| matches!(e, Kind::LeaseEnded { .. }))
}

fn lease_ends_at_work(s: &Stated<'_>) -> bool {
    lease_ends(s).into_iter().any(|end| {
        let deliveries = s.message_of(end).map(|own| s.deliveries(own)).unwrap_or_default();
        let mut passes = deliveries
            .into_iter()
            .filter(|id| *id < end)
            .filter_map(|id| s.pass_of(id));
        // A batch can still be filling when the lease of its first message ends.
        passes.any(|pass| spans(pass, end) || first_event(pass) > end)
    })
}

/// True if one pass received a batch of the stated size. Without a stated size, any batch of two or more counts.
fn has_batch(s: &Stated<'_>) -> bool {
    let deliveries = s.find(|event| matches!(event.kind, Kind::Delivery { .. }));
    s.passes().any(|pass| {
        let count = deliveries
            .iter()
            .filter(|id| s.pass_of(**id).is_some_and(|own| std::ptr::eq(own, pass)))
            .count();
        s.number.map_or(count > 1, |number| number == count)
    })
}

fn is_disconnected(s: &Stated<'_>) -> bool {
    s.has(|e| matches!(e, Kind::Disconnected { .. }))
}

fn is_rebalanced(s: &Stated<'_>) -> bool {
    s.has(|e| matches!(e, Kind::Rebalanced { .. }))
}

fn is_auto_committed(s: &Stated<'_>) -> bool {
    s.has(|e| {
        matches!(
            e,
            Kind::Record {
                change: RecordChange::AutoCommitted { .. },
                ..
            }
        )
    })
}

fn is_exhausted(s: &Stated<'_>) -> bool {
    !s.in_queue(|e| matches!(e, Kind::Exhausted { .. })).is_empty()
}

fn holds_back(s: &Stated<'_>) -> bool {
    !s.in_queue(|e| matches!(e, Kind::HeldBack { .. })).is_empty()
}

fn has_queue(s: &Stated<'_>, is_it: fn(&QueueSchema) -> bool) -> bool {
    let mut queues = (0..).zip(&s.trace.program.queues);
    queues.any(|(index, queue)| s.place.is_none_or(|place| place == Relation::Queue(index)) && is_it(queue))
}

fn triggers<'a>(s: &Stated<'a>) -> impl Iterator<Item = &'a TriggerKind> + use<'a> {
    let service = s.who.and_then(|who| s.trace.program.service_of(who));
    service
        .into_iter()
        .flat_map(|service| &service.triggers)
        .map(|trigger| &trigger.kind)
}

fn receivers(s: &Stated<'_>) -> Vec<u16> {
    let receives = |who: &u16| {
        triggers(&Stated { who: Some(*who), ..*s })
            .any(|kind| matches!(kind, TriggerKind::Receive { queue, .. } if Some(Relation::Queue(*queue)) == s.place))
    };
    (0..s.trace.program.instance_count()).filter(receives).collect()
}

fn discards(s: &Stated<'_>) -> bool {
    s.has(|e| matches!(e, Kind::Discarded { destination: Destination::Queue(queue), copy_of: Some(_) } if Some(Relation::Queue(*queue)) == s.place))
}

/// True if a queue has accepted two messages with one id.
fn has_twins(s: &Stated<'_>) -> bool {
    let queues = (0..)
        .zip(&s.trace.program.queues)
        .map(|(index, _)| Relation::Queue(index));
    queues
        .filter(|queue| s.place.is_none_or(|place| place == *queue))
        .any(|queue| {
            let ids = Vec::from_iter(
                s.facts_in(queue)
                    .filter_map(|fact| fact.row.get("id"))
                    .filter(|id| **id != Value::Null),
            );
            (1..ids.len()).any(|later| ids[..later].contains(&ids[later]))
        })
}

/// True if the party has answered a call that it did not carry out.
fn drops_call(s: &Stated<'_>) -> bool {
    s.steps().any(|(id, request, own)| {
        matches!(request, Request::CallOutside { outside, .. } if Some(Relation::Outside(*outside)) == s.place)
            && took_effect(own)
            && s.facts().all(|fact| fact.stamp.event != id)
    })
}

fn followed<'a>(s: &Stated<'a>, pass: &Pass) -> Option<&'a Kind> {
    Some(&s.event(pass.began_by?).kind).filter(|kind| matches!(kind, Kind::Followed { .. }))
}

fn overlaps(s: &Stated<'_>) -> bool {
    s.pairs(|slow, fast| {
        fast.steps
            .iter()
            .any(|id| spans(slow, *id) || slow.began_at() > *id && s.event(slow.began_at()).sent_at <= s.event(*id).at)
    })
}

/// True for an acknowledgement that was on its way at a crash, and has a further step behind it in the code.
fn is_cut_before_work(s: &Stated<'_>, pass: &Pass, ack: u32) -> bool {
    let place = s.trace.history().step(ack).map_or(usize::MAX, |step| step.pc as usize);
    let mut later = s.code().skip(place.saturating_add(1));
    matches!(pass.end, PassOutcome::ProcessEnded(_)) && later.any(|own| matches!(own, Instruction::Step { .. }))
}

fn handles(s: &Stated<'_>) -> bool {
    s.passes()
        .any(|pass| (pass.message.is_some() || pass.caller.is_some()) && !pass.steps.is_empty())
}
