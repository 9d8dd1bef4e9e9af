# The texts of the program. `build.rs` turns each message into a Rust function: `event-resume` becomes `texts::event_resume`.
# Other languages have the same messages with the same arguments; the build says what is missing.

language-name = English

## Numbers and time

decimal-sign = .
thousands-separator = ,
unit-day = d
# A step that is executed again: "commit (2nd try)".
step-again = { $step } ({ NUMBER($n, type: "ordinal") ->
    [one] { $n }st
    [two] { $n }nd
    [few] { $n }rd
   *[other] { $n }th
} try)

## Names

# A row by the singular of its table's name: "order 1001". Languages may translate common names.
subject = { $noun } { $key }
list-or = { $items } or { $last }
list-and = { $items } and { $last }

## Verdicts

verdict-healthy = Healthy
verdict-phantom = Phantom
verdict-lost = Lost
verdict-duplicate = Duplicate
verdict-wrong-value = Wrong value
verdict-out-of-order = Out of order
verdict-stuck = Stuck
verdict-blocked = Blocked
verdict-dead-lettered = Dead-lettered
verdict-growth = Growth
verdict-not-hit = Not hit
verdict-nothing-promised = Nothing promised
verdict-unknown = Unknown

## Places of a fault

place-before = before { $step }
place-during = during { $step }
place-after = after { $step }
crash-at = { $who } crashes { $place }
stop-at = { $who } is asked to stop { $place }, with { $duration } to finish

## Events of a run

event-rows = { $step }, { $rows ->
    [one] 1 row
   *[other] { $rows } rows
}
event-held = { $step }, held until the transaction ends
event-request-lost = { $step }: the request is lost, nothing happens
event-reply-lost = { $step }: done, but the reply is lost
event-buffered = { $step }: in the client's buffer, the broker has not answered yet
event-gave-up = { $step }: no answer in time, stops waiting
event-orphan = { $event } (its sender no longer waited for the answer)
event-delivery = { $who } receives message { $message } of { $queue }
event-redelivery = { $who } receives message { $message } of { $queue } again ({ NUMBER($deliveries, type: "ordinal") ->
    [one] { $deliveries }st
    [two] { $deliveries }nd
    [few] { $deliveries }rd
   *[other] { $deliveries }th
} delivery)
event-change-read = { $who } reads change { $position } of { $table }
event-call-refused = { $who } does not answer: the request of line { $line } is refused
event-crash = { $who } crashes { $place }, restarts { $delay } later
event-crash-forever = { $who } crashes { $place } and never restarts
event-goes-down = { $who } goes down, restarts { $delay } later
event-goes-down-forever = { $who } goes down and never restarts
event-restart = { $who } restarts with empty memory
event-start = { $who } starts
event-stop-requested = { $who } is asked to stop, with { $duration } to finish
event-killed = { $who } has not finished in time and is killed, restarts { $delay } later
event-killed-forever = { $who } has not finished in time and is killed, never restarts
event-pause = { $who } pauses { $place } for { $duration }
event-resume = { $who } resumes, unaware of the pause
event-exit = { $who } shuts down cleanly, restarts { $delay } later
event-exit-forever = { $who } shuts down cleanly and never restarts
event-disconnected-silence = { $broker } closes the connection of { $who }: no heartbeat for too long
event-disconnected-no-ack = { $broker } closes the connection of { $who }: a delivery was not acknowledged in time
event-disconnected-stale = { $broker } closes the connection of { $who }: it acknowledged a delivery that had ended
event-aborted = { $who } aborts this run of the handler at line { $line }: { $failure }
event-idle = { $who } has nothing to do
event-idle-long = { $who } has nothing to do, { $polls } polls until { $until }
event-lease-expired = The lease of message { $message } of { $queue } expires: the message is ready again
event-returned = Message { $message } of { $queue } returns to the queue, it was not acknowledged
event-exhausted = Message { $message } of { $queue } has no delivery attempt left
event-exhausted-dead = Message { $message } of { $queue } has no delivery attempt left and moves to { $dead }
event-expired = Message { $message } of { $queue } has expired and is dropped
event-expired-dead = Message { $message } of { $queue } has expired and moves to { $dead }
event-deduplicated = Confirmed and dropped: a duplicate of message { $message } of { $queue }
event-dead-letter-lost = { $queue } is full: the dead letter is lost
event-unroutable = Confirmed and dropped: topic { $topic } has no queue
event-nobody-listens = Message { $message } of { $queue } is dropped: nobody listens
event-dropped-by-receiver = Message { $message } of { $queue } is lost: its receiver did not finish it, and the queue stores nothing
event-rebalance = Group { $group } rebalances the partitions of { $queue }: generation { $generation }, members: { $members }
event-acknowledged = Message { $message } of { $queue } is deleted: its acknowledgement was committed with the transaction
event-due = Message { $message } of { $queue } is due and ready
event-down = { $party } is down until { $until }
event-up = { $party } is back
event-cut = { $first } and { $second } cannot reach each other until { $until }
event-healed = The connection is back

## Errors of a request

error-duplicate = refused as a duplicate
error-serialization = serialization failure
error-deadlock = deadlock
error-aborted = the transaction is already aborted
error-refused = refused
error-unreachable = unreachable, not executed
error-timeout = no answer, outcome unknown
error-other = error

## Findings: what broke a promise
## A scenario's own sentence goes first. `$about` is a row such as "order 1001".

healthy = All promises hold.
no-finding = No promise is broken.
cause-committed = { $about } is committed in { $place }.
cause-accepted = { $about } was accepted by { $place }.
cause-happened = { $place } was called for { $key }.
lost-message = There is no message for it in { $place }, and none will come.
lost-row = There is no row for it in { $place }, and none will come.
lost-change = There is no change for it in { $place }, and none will come.
lost-call = { $place } was not called for it, and will not be.
held-dead = It was given up and is in { $place }.
held-blocked = It still waits in { $place } and makes no progress.
held-stuck = It still waits in { $place }, and nothing will process it there.
left-dead = { $about } was given up and is in { $place }.
left-blocked = { $about } is still in { $place } and makes no progress.
left-stuck = { $about } is still in { $place }, and nothing will process it.
phantom-call = { $place } was called for { $key }, but nothing in { $origin } caused it.
phantom-call-early = { $place } was called before { $cause } was committed in { $origin }.
phantom-early = { $about } was in { $place } before { $cause } was committed in { $origin }.
phantom-without-cause = { $about } is in { $place }, but nothing in { $origin } caused it.
duplicate-messages = { $about } has { $count } messages in { $place } instead of 1.
duplicate-rows = { $about } has { $count } rows in { $place } instead of 1.
duplicate-changes = { $about } has { $count } changes in { $place } instead of 1.
duplicate-calls = { $about } has { $count } effects at { $place } instead of 1.
out-of-order = { $about } arrived in { $place } after a later one. The sequence there is { $sequence }.
wrong-value = At the end, { $place } has { $found } instead of { $promised }.
growth = At the end, { $place } has { $found } entries; at most { $allowed } were promised.

## Numbers behind a verdict: "1 order → 1 event"

count-nothing-owed = Nothing was accepted, so nothing is owed.
count-rows = { $count ->
    [one] 1 row in { $place }
   *[other] { $count } rows in { $place }
}
count-messages = { $count ->
    [one] 1 message in { $place }
   *[other] { $count } messages in { $place }
}
count-calls = { $count ->
    [one] 1 call to { $place }
   *[other] { $count } calls to { $place }
}
count-changes = { $count ->
    [one] 1 change of { $place }
   *[other] { $count } changes of { $place }
}
count-dead-letters = { $count ->
    [one] 1 dead letter of { $place }
   *[other] { $count } dead letters of { $place }
}
count-in-order = { $items } in order
count-left = { $count } left in { $place }

## Notes on a run

note-no-promise = Nothing is promised: the program has no `promise`.
note-stopped = The run was stopped at the limit of events.
note-in-progress = When `until` ended the run, { $about } was still in progress. A later `until` shows the result.
note-not-hit = `{ $fault }` did not happen. { $reason }
note-never-there = The run never gets there.
note-nothing-left-to-hit = `{ $fault }` had nothing left to hit: another fault struck first.
note-unmentioned = Nothing is promised about `{ $place }`.
note-repeated = `{ $party }` was called { $calls } times, without the faults { $usual ->
    [one] once
    [2] twice
   *[other] { $usual } times
}. No promise limits that.
note-nothing-to-check = The promise about `{ $place }` checks nothing: it finds no entry there, not even without faults.
note-ambiguous-matching = The `matching` in line { $line } cannot tell the rows of `{ $place }` apart, so one effect counts for several of them. Match by a unique key; if they may share an effect, promise `at least one`.
missing-service = There is no service `{ $name }`.
missing-service-near = There is no service `{ $name }`, did you mean `{ $near }`?
missing-process = There is no `{ $name }`: `{ $service }` runs { $count ->
    [one] once
   *[other] { $count } times
}.
missing-step = `{ $service }` has no step `{ $name }`. Its steps are { $steps }.
missing-step-near = `{ $service }` has no step `{ $name }`, did you mean `{ $near }`?
missing-party = There is no `{ $name }`.
missing-party-near = There is no `{ $name }`, did you mean `{ $near }`?
expectation-unmet = Expected { $wanted }, came out { $found }.

## Signatures: what an operator sees afterwards, as short notes

sign-has = { $place } has { $key }
sign-has-with = { $place } has { $key } with { $columns }
sign-gone = { $key } is gone from { $place }
sign-missing = { $place } has nothing for it
sign-missing-with = { $place } has nothing with { $column } = { $value }
sign-missing-then = { $place } had nothing for it at that time
sign-missing-with-then = { $place } had nothing with { $column } = { $value } at that time
sign-none-waits = nothing waits in { $places }
sign-duplicate = { $place } has { $key } { $count ->
    [2] twice
   *[other] { $count } times
}
sign-duplicates = { $place } has { $count } entries ({ $keys }) for { $key } of { $origin }
sign-waits-since = { $key } in { $place } since { $since }
sign-accepted-at = { $key } in { $place }, accepted at { $since }
sign-deliveries = delivered { $count ->
    [one] once
    [2] twice
   *[other] { $count } times
}
sign-given-up = given up
sign-no-progress = no progress
sign-not-processed = nothing processes it
sign-sequence = sequence { $sequence } in { $place }
sign-value = { $place } has { $found } instead of { $promised }
sign-size = { $place } has { $found } entries, at most { $allowed } allowed
sign-redelivered = { $key } was delivered { $count ->
    [2] twice
   *[other] { $count } times
} although its receiver was running
sign-copies = { $first } and { $second } in { $place } differ only in their ids
sign-deleted = { $key } was deleted from { $place } at { $at }, { $before } before the second effect
sign-acknowledged = { $key } was acknowledged at { $at }, before any effect
sign-owner-stopped = { $who }, which changed it last, stopped at { $at }
sign-behind-head = { $key } is in front of it, delivered { $count } times
sign-blocks = { $count ->
    [one] 1 more message waits
   *[other] { $count } more messages wait
} behind it
sign-blocks-key = { $count ->
    [one] 1 more message with key { $key } waits
   *[other] { $count } more messages with key { $key } wait
} behind it

## Why a promise was broken
## `$cause` is a main clause of the next group, without its full stop. Steps are named as in the program.

place-between = after { $after } and before { $before }
why-crashed = { $who } crashed { $place }
why-stopped = { $who } stopped { $place }
why-killed = { $who } was killed at the end of its grace period, { $place }
why-gave-up = { $who } gave up with `fail` { $place }
why-step-failed = { $who } failed at { $step } ({ $error })
why-request-lost = The request { $step } of { $who } was lost
why-reply-lost = The reply to { $step } of { $who } was lost
why-no-answer = { $who } stopped waiting for the answer to { $step }
# The message was delivered again.
why-redelivered = { $cause }, so the queue delivered the unacknowledged message again.
why-ack-lost = The acknowledgement of { $who } was lost, so the queue delivered the message again.
why-stopped-before-ack = { $who } stopped before it had acknowledged the message, so the queue delivered it again.
why-returned = { $who } returned the message to the queue, which delivered it again.
why-returned-after-failure = { $cause } and returned the message to the queue, which delivered it again.
why-broker-down = { $party } went down while { $who } was still working on the message. That ended the connection, so the message was delivered again.
why-lease-expired-in-pause = { $who } was paused when the lease of its message ended, so the queue delivered the message again.
why-partition-lost-in-pause = { $who } was paused for so long that the broker gave its partition of { $place } to another receiver.
why-lease-expired-at-work = The lease of the message ended while { $who } was still working on it, so the queue delivered it again.
why-lease-expired-prefetched = { $who } had fetched the message in advance. Its lease ended before its turn came, so the queue delivered it again.
why-not-acknowledged = { $who } finished without acknowledging the message, so the queue delivered it again.
why-disconnected = The broker closed the connection of { $who }, which was still working, and delivered the message again.
why-redriven = { $who } moved the message from the dead-letter queue back to its queue.
why-gave-up-waiting = { $who } stopped waiting for the answer to { $step } and sent it again. The first request took effect, too.
# Something was done again.
why-repeated = { $cause }, so { $who } executed { $step } again.
why-repeated-itself = { $cause }, so it executed { $step } again.
why-mark-rolled-back = { $cause }, so { $mark } was rolled back. { $who } had already executed { $step } before, and did it again.
why-position-not-stored = { $cause }, and the position in { $place } was still the old one. So { $who } executed { $step } again.
why-position-too-old = { $who } crashed before it had stored its latest position in { $place }, so it executed { $step } again.
why-executed-twice = { $who } executed { $step } twice.
why-done-by-each = { $who } and { $other } both execute { $step }, and nothing keeps one of them from it.
why-done-by-both = { $who } executed { $step }, and { $other } executed { $again } for the same cause.
why-released-at-work = { $who } released the row in { $place } while { $other } was still working on it, so another process took it.
why-taken-over = { $who } took over the row in { $place } while { $other } was still at work.
why-taken-over-in-pause = { $other } was paused, so { $who } took over the row in { $place }. After the pause { $other } went on with its work.
why-found-in-pause = { $other } was paused while it worked on the row in { $place }, so { $who } took the same row.
why-found-before-mark = { $who } read the row in { $place } before { $other } had marked it ({ $step }).
why-found-before-own-mark = { $who } read the row in { $place } again while it was still working on it, before { $step } had marked it.
why-found-at-work = { $who } read the row in { $place } while { $other } was still working on it.
why-never-marked = Nothing marks the row in { $place } as done, so { $who } repeats { $step }.
# The second attempt was not recognised as one.
why-new-key = Each attempt had a new { $key }, so nothing recognised the repetition.
why-id-forgotten = { $place } remembers the id of a message only for a time, and that was over.
why-other-group = { $who } is in another consumer group than { $other }, and each group reads all of { $place } from the start.
why-renewal-failed = { $who } could not renew the lease of the message while it was working on it, so the queue delivered it again.
why-lock-not-held = { $who } locked the row in { $place } outside a transaction ({ $step }), so the lock ended at once and { $other } read the same row.
why-closed-unread = { $who } also closed a row in { $place } that was committed after its read: { $step } is not limited to the rows that were read.
why-closed-after-failure = { $cause }, and { $step } closed the row in { $place } anyway.
why-outage = { $party } was down for { $time }.
why-record-deleted = { $who } deleted the row in { $place } by which the duplicate could have been recognised.
why-checked-too-early = { $who } checked { $place } before the first attempt had written to it.
why-race = { $who } and { $other } both looked in { $place } before either had written to it.
why-record-missing = { $who } had not yet written to { $place }, so the second attempt found nothing there.
why-effect-not-rolled-back = The row in { $place } was rolled back, but the effect of { $who } outside the database was not.
why-no-record = { $who } keeps no record by which it could recognise a duplicate.
why-memory-lost = Only the memory of { $who } knew of the first attempt, and a restart clears the memory.
why-memory-too-late = { $who } began the second attempt before it had noted the first one in its memory.
# Something was never done.
why-not-retried = { $cause }, and nothing tried it again.
why-retry-forgotten = { $cause }. Only the memory of { $who } knew that it had to try again, and a crash clears the memory.
why-nobody-listened = Nobody was listening to { $place } when the message was sent, and { $place } does not store messages.
why-only-copy-lost = { $cause }. { $place } does not store messages, so this was the only copy.
why-not-awaited = { $who } executed { $done } before the broker had confirmed { $step }. { $cause }.
why-not-awaited-ack = { $who } acknowledged its message before the broker had confirmed { $step }. { $cause }.
why-rolled-back = { $cause }, so { $step } was rolled back, and nothing did it again.
why-failed-and-rolled-back = { $cause }, so the transaction was rolled back, and nothing did it again.
why-rolled-back-after-commit = { $cause }, so { $step } was rolled back. The row in { $place } was already committed, so nothing does it again.
why-rolled-back-by = { $who } rolled back { $step } ({ $rollback }), and nothing did it again.
why-deduplicated = { $place } discarded the message of { $who } ({ $step }) as a duplicate: an earlier message had the same id ({ $key }).
why-taken-for-failed = { $cause }. { $who } went on as if the request had failed, but it had taken effect.
why-unroutable = No queue takes the message of { $who } ({ $step }), and the broker confirmed it all the same.
why-key-used = { $place } took { $step } of { $who } for a repetition: an earlier call had the same key.
why-forgotten = { $cause }. Only its memory knew what was still to do.
why-unfinished = { $cause }, and nothing does the rest of the work.
why-acked-into-memory = { $who } acknowledged the message and kept its work only in memory. The process ended before that work was done.
why-never-committed = { $who } executed { $step } in a transaction and ended without a commit, so it was rolled back.
why-read-too-early = { $who } executed { $step } before the row in { $place } was committed. It found nothing, and never looked again.
why-left-in-memory = { $who } kept the rest of the work only in its memory, and a crash clears the memory.
why-still-waits = { $who } still waits in { $step }. Only its memory knows what else is to do.
why-still-waits-after = { $cause }, and { $who } still waits in { $step }. Only its memory knows what else is to do.
why-marked-before = { $cause }. The row in { $place } was already marked ({ $step }), so nothing does it again.
why-deleted-before = { $cause }. The row in { $place } was already deleted, so nothing does it again.
why-closed-for-other = { $who } marked the row in { $place } as done while { $other } was still working on it.
why-closed-without-effect = { $who } marked the row in { $place } as done without doing the work.
why-deleted-at-work = { $who } deleted the row in { $place } ({ $step }) while { $other } was still working on it.
why-deleted-unsent = { $who } deleted the row in { $place } before it was processed.
why-acked-before = { $cause }. It had already acknowledged the message, so the queue does not deliver it again.
why-acked-after-failure = { $cause } and acknowledged the message all the same.
why-stale-ack = { $who } acknowledged the message after its lease had ended, and the queue accepted that. So the message was deleted while { $other } was still working on it.
why-ack-of-duplicate = { $who } took the message for a duplicate and acknowledged it while { $other } was still working on it.
why-noted-before-work = { $cause }. Its memory already knew the message, so the next delivery was taken for a duplicate.
why-recorded-alone = { $cause }. The row in { $place } was already committed, so the next delivery was taken for a duplicate.
why-found-record = { $who } found a row in { $place } and took the message for a duplicate.
why-key-taken = { $other } had stored the same key in { $place }, so { $who } took its first delivery for a duplicate.
why-other-receiver = { $place } gives each message to only one receiver, and { $who } got this one.
why-offset-passed = { $who } acknowledged a later message, and in a partition that acknowledges all earlier ones too.
why-volatile-queue = { $place } keeps its messages only in memory, and the broker went down.
why-committed-late = The row was committed after later rows of { $place }, when the position of { $who } was already past it.
why-no-maker = No service writes to { $place }.
why-finished-without = { $who } finished its work ({ $step }) without an entry in { $place }.
why-acked-without = { $who } acknowledged the message without an entry in { $place }.
why-exhausted = The last delivery attempt was used up, and { $place } has no dead-letter queue.
why-given-up = { $reason } Then { $place } gave the message up.
why-expired = The message was in { $place } for longer than the queue keeps messages.
why-expired-unread = No receiver took the message from { $place } before it expired.
# Too early, without a cause, or out of order.
why-effect-before-commit = { $who } executed { $step } before the row in { $place } was committed.
why-effect-before-rollback = { $cause }, so the row in { $place } was rolled back. { $who } had already executed { $step } before, which cannot be rolled back.
why-effect-of-rolled-back = The row in { $place } was rolled back. { $who } had already executed { $step } before, which cannot be rolled back.
why-effect-after-rollback = The row in { $place } was rolled back, but { $who } executed { $step } all the same.
why-cause-missing = { $cause }, so the row in { $place } was never written. Its effect had already happened before.
why-no-cause = { $who } executed { $step } without a matching entry in { $place }.
why-overtaken = { $who } was still working on the earlier item ({ $step }) while { $other } processed the later one.
why-overtaken-in-pause = { $who } was paused with the earlier item while { $other } processed the later one.
why-skipped-locked = { $who } skipped the rows in { $place } that { $other } had locked, and processed later ones first.
why-retried-later = { $cause }. It was tried again later, and the next items were processed in the meantime.
why-arrived-later = { $step } of { $who } arrived { $duration } late, so the later item came first.
why-sent-later = { $who } sent the earlier item after the later one ({ $step }).
why-old-value = { $who } had read { $place } before { $other } changed it ({ $change }), and wrote the old value afterwards ({ $step }).
why-changed-too-early = { $who } executed { $step } before the row in { $place } was committed, so it changed nothing.
# Left over.
why-fails = { $cause }.
why-fails-often = { $cause } { $count } times.
why-fails-after-error = { $cause }, and that aborted the transaction. After that, { $step } fails each time.
why-finds-nothing = { $who } finds no row with { $step } and gives up. It failed { $count ->
    [one] once
   *[other] { $count } times
}.
why-skipped-without-ack = { $who } does not acknowledge the message, which was delivered { $count ->
    [one] once
   *[other] { $count } times
}.
why-behind-other = { $reason } This one waits behind { $key }.
why-blocks-others = { $reason } The rows behind it wait.
why-row-in-the-way = A row in { $place } is in the way of { $who } ({ $step }), and nothing deletes it.
why-row-in-the-way-of = A row in { $place } is in the way of { $who } ({ $step }). { $other } wrote it ({ $written }), and nothing deletes it.
why-left-in-the-way = { $cause }. Its row in { $place } is still in the way of { $who } ({ $step }), and nothing deletes it.
why-found-own-attempt = { $cause }. Since then { $who } finds the row in { $place } that its first attempt wrote ({ $step }), and does not acknowledge the message.
why-own-row-in-the-way = The reply to { $step } of { $who } was lost. Now { $who } finds its own row in { $place } and takes it for that of another process.
why-renewed-row-in-the-way = { $who } renews a row in { $place } again and again ({ $step }), so that row stays in the way.
why-nobody-asks = The row in { $place } has { $column } = { $value }, and no service looks for such rows.
why-nobody-asks-since = { $who } set { $column } = { $value } in { $place } ({ $step }), and no service looks for such rows.
why-owner-stopped = { $cause }. The row in { $place } has { $column } = { $value }, and no service looks for such rows.
why-retried-in-vain = { $cause }. The row in { $place } still has { $column } = { $value }, so { $who } gives up each new attempt ({ $step }).
why-no-recovery = { $cause }, and no service looks for such rows in { $place }.
why-not-restarted = { $cause }. It does not restart, and no other process does its work.
why-no-service = No service looks for the row in { $place }.
why-needs-row = { $who } takes the row only if { $place } has a matching one ({ $step }), and it has none.
why-needs-row-since = { $who } takes the row only if { $place } has a matching one ({ $step }), and it has none since { $other } changed it ({ $written }).
why-old-snapshot = { $who } reads from the snapshot of { $step }, taken before the row in { $place } was committed. So it never sees that row.
why-waits-for-gap = { $who } waits for number { $number } in { $place }, but the transaction of { $other } with that number was rolled back.
why-leaves-it = { $who } reads the row in { $place } ({ $step }) and leaves it as it is.
why-waits = { $who } still waits for { $step } and does not finish.
why-waits-and-renews = { $who } still waits for { $step } and renews its lease, so no other receiver gets the message.
why-held-by-dead = { $cause }. The queue still counts the message as being processed, so no other receiver gets it.
why-no-receiver = No process receives messages from { $place }.
why-lock-held = The transaction of { $who } on { $place } is still open, and others wait for its lock.
why-in-doubt = { $cause }. The prepared transaction keeps its locks until somebody commits it or rolls it back.
why-moved-to-dead = { $who } sent the message to the dead-letter queue.
why-retried-in-outage = { $party } was down during all { $count } attempts, and none is left.
why-never-deleted = Nothing deletes rows from { $place }.
why-not-yet-deleted = { $who } does not delete rows of { $place } with { $column } = { $value } ({ $step }).
why-changed-at-work = { $who } changed the row in { $place } while { $other } was still working with it.
why-changed-at-work-by = { $who } changed the row in { $place } while { $other } was still working with it. It judged by { $table }, which { $other } had not updated since { $step }.
why-changed-by-both = { $who } changed { $place } ({ $step }), and then { $other } changed it, too ({ $again }).
why-last-change = { $who } changed { $place } last ({ $step }).
why-never-changed = Nothing changed { $place } in this run.

## Why a fault broke no promise

survived-nothing-failed = Nothing failed in this run.
survived-paused = { $who } was paused and then went on.
survived-delayed = { $step } of { $who } was delayed.
survived-delivered-again = The queue delivered the message again.
survived-row-still-open = The row in { $place } was still open, so { $who } processed it later ({ $step }).
survived-read-again = { $who } read the change again.
survived-tried-again = { $who } tried { $step } again.
survived-not-needed = No request went to { $party } during the outage, so it changed nothing.
survived-idle-when-down = The outage of { $party } interrupted none of its work.
survived-waited = { $place } kept the messages until a receiver was back.
survived-waited-for-lock = { $who } waited for the lock of { $other } on { $place }.
survived-rolled-back = The whole transaction was rolled back, so nothing was left half done.
survived-finished = { $who } had already finished its work.
survived-finished-before-stop = { $who } finished its work before it stopped.
survived-copy-refused = { $place } already had the row, so it refused the copy ({ $step }).
survived-copy-found = { $who } found the row in { $place } ({ $step }) and did not do the work again.
survived-call-recognised = { $place } recognised the key of the repeated call and did nothing again.
survived-copy-discarded = { $place } already knew the id and discarded the copy.
survived-claim-outdated = The row in { $place } no longer belonged to { $who }, so it changed nothing ({ $step }).
survived-late-ack-refused = The queue refused the late acknowledgement of { $who }.

## Errors in the text of a program

problem-too-large = The text is larger than { $limit } KiB.
problem-tab = Indent with spaces, not with tabs.
problem-indentation = The indentation of this line matches no line above it.
problem-too-deep = Blocks are nested deeper than { $limit } levels.
problem-unknown-character = `{ $character }` has no meaning here.
problem-open-text = The text that starts with { $quote } does not end on this line.
problem-number-too-large = This number is too large.
problem-unknown-unit = `{ $unit }` is not a unit of time. The units are `ms`, `s`, `min`, `h` and `d`.
problem-expected = Expected { $expected }, found { $found }.
problem-expected-near = Found { $found }. Did you mean `{ $near }`?
problem-stray-on = This `on` belongs to no statement. Write it below the statement whose errors it catches, in the same column.
problem-stray-else = This `else` belongs to no `if`. Write it below the block of its `if`, in the same column as the `if`.
problem-expression-too-deep = The expression is nested deeper than { $limit } levels.
problem-bad-interval = '{ $text }' is not an interval. Write whole units, such as '30s' or '1 day 2 hours'.
problem-unknown = There is no { $kind } `{ $name }`, only { $known }.
problem-unknown-near = There is no { $kind } `{ $name }`. Did you mean `{ $near }`?
problem-unknown-none = There is no { $kind } `{ $name }`.
problem-twice = The { $kind } `{ $name }` appears twice.
problem-ambiguous = `{ $name }` can mean more than one { $kind }. Write { $choices }.
problem-service-not-on = Service `{ $service }` does not use database `{ $database }`. Add it after `on`.
problem-table-not-on = Table `{ $table }` is in database `{ $database }`, which service `{ $service }` does not use. Add it after `on`.
problem-on-no-database = Service `{ $service }` uses no database. Write `service { $service } on DATABASE`.
problem-databases-only = Only databases have `{ $words }`, and `{ $broker }` is a broker.
problem-no-partitions = Only a queue with partitions has consumer groups. Write `queue { $queue } partitions 3`, or leave out the group.
problem-not-stored = `{ $words }` does not work with queue `{ $queue }`. It delivers at most once and stores no messages.
problem-partitioned = `{ $words }` does not work with queue `{ $queue }`. It has partitions, which keep their messages and are read in order.
problem-reserved = `{ $name }` is a keyword here and cannot be a name.
problem-cast = A value of type { $left } cannot be cast to { $right }.
problem-operator = `{ $operator }` does not work for { $left } and { $right }.
problem-operator-one = `{ $operator }` does not work for { $operand }.
problem-column-type = Column `{ $column }` is of type { $wanted }, but the value is of type { $found }.
problem-bad-literal = '{ $text }' is no { $wanted }.
problem-no-fields = `{ $name }` is of type { $found } and has no fields.
problem-no-condition = A condition is true or false, and this is a number. Compare it, as in `n > 0`.
problem-wrong-type = Expected a value of type { $wanted }, found { $found }.
problem-value-count = { $values ->
    [one] There is 1 value
   *[other] There are { $values } values
} for { $columns ->
    [one] 1 column
   *[other] { $columns } columns
}.
problem-argument-count = `{ $name }` takes { $wanted ->
    [one] 1 argument
   *[other] { $wanted } arguments
}, found { $found }.
problem-out-of-range = Expected a number from { $min } to { $max }.
problem-zero-time = This time must be longer than zero.
problem-no-unique = The table has no unique constraint on exactly these columns.
problem-aggregate-here = `count`, `sum`, `min` and `max` can only be items of a select. The length of a list is `length(list)`.
problem-ungrouped = Column `{ $column }` is next to an aggregate, which has one result for all rows. Leave out one of them.
problem-locked-aggregate = `for update` cannot lock the rows of an aggregate.
problem-one-column = This select must return one column, but it returns { $columns }.
problem-no-returning = The rows that exist from the start cannot return values. Leave out `returning`.
problem-fresh-in-sql = `fresh` does not exist in SQL. Set a variable first, as in `new_id = fresh('pay')`, then write `:new_id`.
problem-placeholder = `{ $text }` has no value here. Write a variable with a colon, such as `:id`.
problem-not-in-sql = Crashpoint's SQL has no `{ $text }`.
problem-select-in-program = A select needs a statement of its own. Write `rows = select …` first, then use `rows`.
problem-select-here = A select is not possible here.
problem-colon = Outside SQL a variable has no colon. Write `{ $name }`.
problem-no-colon = In SQL a variable has a colon. Write `:{ $name }`.
problem-no-variable-here = There are no variables here, so `{ $name }` has no value.
problem-no-row = `{ $name }` needs a row in front: `effect.{ $name }` or `cause.{ $name }`.
problem-not-a-step = Only a step can have a name: a request to a database, a broker or another party.
problem-no-value = This request returns no value.
problem-break-outside-loop = `break` ends a `for` or `repeat`, but this line is in neither. `done` ends the whole pass.
problem-return-outside-handler = `return` ends a `handle` block, but this line is in none. `done` ends the whole pass.
problem-recursion = `{ $name }` calls itself, which is not possible within a service.
problem-handler-in-expression = The call of `{ $name }` needs a statement of its own. Write `result = { $name }(…)` first, then use `result`.
problem-no-reply = This step waits for no answer. For an `async` publish, write `within` behind `confirm`.
problem-excused-at-most-one = `at most one` allows a cause without an effect, so there is nothing to excuse. Leave out `unless`.
problem-excused-value = A promised value has no rows to excuse. Write the condition in its `select`.
problem-needs-until = This repeats for ever and compares with `now()`, so the run never ends. Write `until 10min` below `scenario`.
problem-before-start = This never runs: `{ $service }` starts later, at { $from }.
problem-code-too-large = The service is larger than { $limit } instructions, copies of its handlers included.
problem-too-many-instances = All services together have more than { $limit } instances.
problem-too-many-names = There are more than { $limit } names of one kind.

## Mistakes in the text of a program, mostly habits of other languages

mistake-instead = Write `{ $wanted }` instead of `{ $found }`.
mistake-leave-out = Leave out `{ $found }`.
mistake-missing-before = `{ $missing }` is missing before `{ $before }`.
mistake-missing-at-end = `{ $missing }` is missing at the end of the line.
mistake-order = `{ $first }` belongs before `{ $second }`.
mistake-too-deep = This line is deeper than `{ $above }` above it and continues it. Begin it in column { $column }.
mistake-no-block = The block of `{ $line }` is missing. Indent the lines that belong to it.
mistake-on-column = `on` begins in the same column as the statement whose errors it catches.
mistake-column = `{ $word }` begins in column { $column }.
mistake-belongs-below = `{ $word }` belongs below `{ $parent }`, indented.
mistake-no-trigger = `{ $word }` needs a trigger above it, such as `start` or `at 0s`.
mistake-field = A field cannot be changed. Give the value a variable of its own.
mistake-single-quotes = A text has single quotes here: { $wanted }.
mistake-double-quotes = This text needs double quotes: { $wanted }.
mistake-quoted-name = A name has no quotes: `{ $name }`.
mistake-unit = A time needs a unit, such as `{ $wanted }`.
mistake-whole-number = Only whole numbers are possible here. Count cents instead of euros, for example.
mistake-division = There is no `{ $operator }` outside SQL.
mistake-comment = A comment begins with `--`.
mistake-continue = There is no `continue`. Put the rest of the block under an `if`.
mistake-while = There is no `while`. Write `repeat`, and leave it with `break`.
mistake-braces = A block has no braces. Its lines are indented.
mistake-print = Nothing is printed. The log shows every step.
mistake-switch = There is no `{ $word }`. Write `if … else if …`.
mistake-finally = There is no `finally`. Write these statements after the `try`; they run after an `on` block too.
mistake-empty = There is no empty statement. `done` ends the pass.
mistake-one-statement = Write one statement per line.
mistake-named-fields = A request names its fields, as in `{ $example }`.
mistake-list = A new list is empty: `[]`. `append` adds items.
mistake-conditional = There is no conditional expression. Write `if` and `else`.
mistake-join = Texts are joined with `||`, as in `'order ' || id`.
mistake-index = A list has no index. `{ $name }.id` reads the first row, `for` reads all of them.
mistake-needs-step = A crash happens at a step, as in `{ $step }`. At a time, write `{ $time }`.
mistake-no-sql-for = Crashpoint's SQL has no `{ $construct }`. Write `{ $wanted }`.
mistake-no-sql-clause = Crashpoint's SQL has no `{ $construct }`. Leave it out.
mistake-no-json = Crashpoint's SQL has no `{ $construct }`: JSON is stored as a text. Give the field a column of its own.
mistake-form = This line is written as `{ $form }`.
mistake-other-notation = This is a diagram in another notation. A program begins with `scenario` and an id.

## Edits that remove an error

fix-write = Write `{ $text }`
fix-insert = Insert `{ $text }`
fix-remove = Remove `{ $text }`
fix-declare = Declare `{ $text }`
fix-indent = Indent
fix-column = Begin in column { $column }
fix-spaces = Replace tabs with spaces
fix-move = Move `{ $text }`
fix-line = Begin a new line

## What was expected in the text of a program

end-of-line = the end of the line
token-name = a name
token-column = the name of a column
token-expression = a value
token-time = a time such as `30s`
token-int = a whole number
token-text = a text in quotes ('…')
token-quoted = a text in double quotes ("…")
token-step = the name of a step such as `publish-events`
token-statement = a statement such as `publish`, `update` or `x = 1`
token-literal = a number or a text in quotes
token-deeper-line = a statement here or on deeper lines below
token-id = an id such as `O5`
token-language = a language such as `en`
token-operator = an operator
token-declaration = a declaration such as `service`, a fault or a promise
token-trigger = a trigger such as `start`, `every 10s` or `receive`
token-rule = a rule such as `lease 30s` or `attempts 5`
token-type = a type such as `int`, `text` or `timestamptz`
token-error-class = an error such as `duplicate`, `timeout` or `error`
token-finding = a verdict such as `lost` or `duplicate`
token-header = `title`, `until` or another line about the scenario
token-other = another word

## Kinds of names in the text of a program

name-database = database
name-broker = broker
name-table = table
name-column = column
name-queue = queue
name-destination = queue or topic
name-outside = outside party
name-service = service
name-handler = handler
name-variable = variable
name-field = field
name-function = function
name-relation = table, queue or outside party
name-clause = clause
name-product = product
name-party = name

## Errors of a link

link-empty = The link is empty: there is nothing after the `#`.
link-not-ours = This is not a Crashpoint link: expected `#1/` and a scenario or `#2/` and a comparison.
link-future-format = The link was made by a newer version: it has format { $format }, this version reads formats 1 and 2. Reload the page.
link-unknown-scenario = There is no scenario { $id }.
link-unknown-scenario-near = There is no scenario { $id }. The nearest one is { $near }.
link-scenario-changed = This link was made with an earlier version of { $id }. It opens the current version.
link-truncated = The link is incomplete: its end is missing. Ask for a new link.
link-altered = The link was changed on its way: its checksum does not match. Ask for a new link.
link-bad-character = The link was changed on its way: character { $position } after the `#` is { $found }, expected a letter, a digit or one of - _ . ~ , = /
link-too-long = The link is too long: { $characters } characters after the `#`, at most { $limit } are read. Send the text as a file instead.
link-too-large = The program is too large for a link: more than { $limit } KiB.
link-not-compressed = The data of the link cannot be unpacked: expected a deflated text.
link-not-text = The link contains no text: byte { $byte } of its data is not UTF-8.
link-bad-play-head = The play head `{ $part }` of the link cannot be read: expected `event,` and one number.
link-bad-line = The place `{ $part }` of the link cannot be read: expected `line,` and a line of the scenario, in ascending order.
link-unknown-part = This version does not know the part `{ $part }` of the link. A newer version may read it: reload the page.
link-bad-count = The comparison of the link cannot be read: it says `{ $count }`, expected 2 to 6 and as many designs.
link-bad-open = The open design `{ $part }` of the link cannot be read: expected `open,` and the number of one of its designs, once.
link-bad-design = The design `{ $part }` of the link cannot be read: expected a scenario and four digits, or a text; only the open design has fault lines of its own.
link-bad-time = The play head `{ $part }` of the link cannot be read: expected `at,` and a number of milliseconds, or `start`, once.

## Page: header and dialogs

undo = Undo
redo = Redo
share = Share
share-title = Link, comment, picture or snippet of this state
link-copied = Link copied
link-length = { $characters ->
    [one] 1 character
   *[other] { $characters } characters
}
help = Help
close = Close
language = Language
theme = Theme
theme-system = System
theme-light = Light
theme-dark = Dark
choose-scenario = Choose a scenario
more-settings = Language, colours, help
search-scenarios = Search: charged twice, SIGTERM, outbox, Kafka …
best-matches = Best matches
all-patterns = All patterns
all-systems = All systems
filter-by-pattern = Pattern
filter-by-system = System
filter-by-verdict = Show only scenarios with this verdict
no-scenario-found = No scenario matches these words.
new-scenario = New
your-scenarios = Your scenarios
no-own-scenarios = Your edits are saved here automatically.
untitled = Untitled
rename = Rename
scenario-name = Name
duplicate-scenario = Duplicate
copy-of = { $title } (copy)
delete-scenario = Delete
scenario-deleted = “{ $title }” was deleted.
open-file = Open file
save-file = Save file
save-all = Save all
stays-in-browser = Nothing leaves your browser.
# The templates of a new scenario; `$name` is one of them.
template-title = { $name ->
    [outbox] Outbox
    [inbox] Inbox
    [workers] Queue with two workers
    [payment] Pay and publish
    [log] Log-based relay
   *[other] Empty
}
template-about = { $name ->
    [outbox] An order and its event in one transaction. A relay publishes the event.
    [inbox] A consumer that detects duplicates by their message id.
    [workers] Two workers take payments from a queue and pay at a bank.
    [payment] A service calls a payment provider and publishes an event afterwards.
    [log] A relay that reads the outbox from the commit log (change data capture).
   *[other] One service, one table, one insert.
}
# A folder of scenarios; `$folder` is its name in the file system.
folder = { $folder ->
    [channel] Point-to-point channel
    [inbox] Inbox
    [outbox] Outbox
    [reported] Reported bugs
    [software] Libraries and frameworks
   *[other] { $folder }
}
edited = edited
original-report = Original report
checked = Same result on real { $systems } ({ $agreeing } of { $runs } runs).
checked-title = Each run is the scenario as written, or with a crash at one crash point, executed by real processes that are killed.
keys-in-program = Keys in the program
keys-on-marker = Keys on a fault marker
keys-everywhere = Keys outside of texts
keys-complete = show suggestions; arrows choose, Enter or Tab inserts
keys-indent = indent the line or the selection, or take it back
keys-leave = then Tab: leave the program
keys-next-error = go to the next error
keys-move-lines = move the line up or down
keys-duplicate = duplicate the line
keys-comment = make the line a comment, or a statement again
keys-find = search the page with the browser's own search
keys-step = move the marker by one point
keys-service = move the marker to the next service
keys-add = add one more fault here
keys-page = move the marker by five points
keys-ends = move the marker to the first or last point
keys-menu = change the fault, its place and the restart
keys-remove = remove the marker
keys-cancel = cancel the drag
keys-new-line = begin a line with the same indentation
keys-in-matrix = Keys in the table of compared designs
keys-in-pairs = Keys in the map of pairs
keys-next-cell = go to the next cell in this direction
keys-row-ends = go to the first or last cell of the row
keys-column-ends = go to the first or last cell of the column
keys-put-pair = put both faults on the timeline
keys-on-cell = Keys on a result below a step
keys-cell = go to the previous or next result
keys-put = move the fault here
next-part = Next part of the page
previous-part = Previous part of the page
add-crash = Add a crash
keys-zoom = With the mouse wheel: zoom the timeline
search-help = Search the help
open-example = Open this example
# Signs of the page, explained in the help.
signs = Signs
sign-step = step
sign-holds = holds: every promise is kept
sign-breaks = a promise is broken; the word beside it says how
sign-bolt = a crash; drag it to another step
sign-dashed = prevented: the fault kept this step from happening
sign-pale = rolled back: the step happened and left nothing
sign-refused = refused, or answered with an error
sign-double = the same steps repeated, folded into one
sign-grey = no verdict: nothing is promised, or the fault did not happen
sign-band = the steps on one band are one transaction
sign-hatched = the process is down
sign-restart = the process restarts with empty memory
sign-head = the play head: the data shown are those of this moment
sign-wrong = an error in the program

## Page: import

from-diagram = From a diagram
from-diagram-about = Paste a sequence diagram (Mermaid or PlantUML), a whole Markdown document, a PostgreSQL log or a `create table` script. You can also drop a file on the page.
from-template = From a template
import-start = Try crashes on it
import-example = Open an example
import-keep-values = Keep the values of a log (otherwise harmless ones replace them)
import-nothing-found = There is no sequence diagram, PostgreSQL log or `create table` in this text. A diagram has arrows such as `Shop->>Postgres: save order`.
import-choose = This text has several diagrams. Choose one:
import-too-large = This text has more than 8 MB. Paste only the part with the diagram.
diagram = Diagram
import-log = PostgreSQL log
import-tables = `create table` script
import-all-read = { $notation }, { $lines ->
    [one] 1 line understood
   *[other] all { $lines } lines understood
}
import-some-read = { $notation }, { $read } of { $lines } lines understood
import-more-lines = … { $count } more lines
import-edit = Edit
import-close = Close the diagram; the scenario stays
import-questions = { $count ->
    [0] No question is open
    [one] 1 question the diagram leaves open
   *[other] { $count } questions the diagram leaves open
}
import-question = question { $number }
import-compare = Compare
import-edited = You have edited the program. An answer replaces your edits; undo brings them back.
import-answer-holds = holds at { $points ->
    [one] the only crash point
   *[other] all { $points } crash points
}
import-answer-fails = { $verdict }: { $failing } of { $points } crash points fail
import-not-tried = large diagram: choose it to see the result
import-guesses = Decided without asking

## Page: the menu Share

copy-link = Copy link
copy-link-hint = opens exactly this
copy-comment = Copy for a comment
copy-comment-hint = GitHub, GitLab
share-picture = Picture
share-picture-hint = PNG or SVG, for slides
share-embed = Embed
share-embed-hint = result and timeline, live
share-elsewhere = Send
share-elsewhere-hint = with another app
link = Link
preview = Preview
copy = Copy
copied = Copied
copy-by-hand = The browser does not let the page copy. Select the text and copy it.
save-as = Save { $format }
sequence-diagram = Sequence diagram of the run
trying-crash-points = Trying a crash after every step …
embed-note = Paste this into a page. Readers can drag the crash there.
open-in-crashpoint = Open in Crashpoint
new-version = A new version of Crashpoint is ready. It starts when you reload the page.
share-matrix = One crash at a time: which design holds?
share-matrix-row = { $holding } of { $tried }
share-matrix-note = The service crashes right after the step and restarts 5 s later.

## Page: notices

dismiss = Dismiss
link-not-opened = The link could not be opened, so you still see the previous scenario. { $reason }
unknown-scenario = There is no scenario { $id }, so you still see the previous one.
open-first-scenario = Open the first scenario
replace-question = Replace your program with “{ $title }”? Undo brings it back.
replace = Replace
keep-mine = Keep mine
shared-program = the shared program
correct-errors-first = The program has errors, so its faults cannot be moved. Correct it or undo the last edit.
rows-refused = The database { $database } refuses its initial rows: { $detail }.
copy-failed = The browser does not let the page copy. The link is in the address bar.
not-kept = Your browser does not store any more scenarios: its storage is full or forbidden. Save your program as a file, or copy its link.
kept-as-copy = This scenario was changed elsewhere, perhaps in another tab. Your version is kept as a copy.
no-scenario-in-file = This text contains no scenario, and nothing to make one of: a sequence diagram (Mermaid or PlantUML), a Markdown document with one, a PostgreSQL log or a `create table` script of at most 8 MB.

## Page: result

verdict = Verdict
why = Why
findings = Findings
in-production = What you see in production
program-has-errors = The program has errors. You see the result of the last valid version.
program-has-not-run = The program has errors, so it cannot run.
same-crash = Same crash, other design
other-designs = Other designs of the same problem
heading-survives = Why it survives
find-what-breaks = Find what breaks it
repair-holds = The smallest known change that holds at every crash point:
try-repair = Fix: { $rules }
changed-line = changed
# The names of the changes that the search for a repair knows.
repair-rule = { $rule ->
    [acknowledge-last] acknowledge last
    [mark-after-sending] mark after sending
    [send-after-commit] send after commit
    [one-transaction] one transaction
    [await-confirmation] await confirmation
    [durable-queue] durable queue
    [stable-key] stable key
    [idempotency-key] idempotency key
    [lock-rows] lock rows
    [inbox] inbox
    [inbox-key] inbox per consumer
    [deduplication] deduplication
    [renew-lease] renew lease
    [unlimited-attempts] unlimited retries
    [delete-processed] delete processed rows
   *[other] outbox
}
no-weak-place = { $count ->
    [one] The crash point of this design holds.
   *[other] All { $count } crash points of this design hold.
}
own-weak-place = This design has a weak place of its own: { $crash } ({ $verdict }).
hit-weak-place = Move the crash there
broken-without-fault = The run breaks the promise in line { $line } without any fault.
correct-promise = Correct the promise
add-promise = Add a promise about { $about }
still-running = Still running: { $events } events so far.
stopped-until = Stopped after { $time } (until { $until }).
stopped-at-limit = Stopped at the limit of a run: { $events } events, { $time }.

## Page: timeline

timeline = Timeline
play-head = Position
play = Play
pause = Pause
next-event = Next event
previous-event = Previous event
to-start = To the start
to-end = To the end
start-of-run = Start of run
end-of-run = End of run ({ $time })
at-event = at { $time }: { $event }
more = … and { $count } more
more-events = … and { $count ->
    [one] 1 more event
   *[other] { $count } more events
}
prevented = { $step } did not happen here
drop-on-step = Drop on a step:
fault-tool = Drag it onto the timeline. A click shows what it does at each step.
other-faults = More faults
point-holds = holds
block-restarts = restarts
block-fails = fails
rounds-the-same = { $rounds } × the same
zoom = Zoom
zoom-out = Zoom out
zoom-fit = Fit
zoom-in = Zoom in
lane-steps = { $steps ->
    [one] 1 step
   *[other] { $steps } steps
}
lane-service = { $name }, service
lane-queue = { $name }, queue of { $broker }
lane-outside = { $name }, outside party
lane-database = { $name }, database
lane-table = { $name }, table of { $database }
idle-polls = { $polls ->
    [one] 1 idle poll
   *[other] { $polls } idle polls
}
down-for = down for { $duration }
down-forever = never restarts
starts-at = starts at { $time }
paused-for = paused for { $duration }
cut-off-for = cut off for { $duration }
message-accepted = { $message }, accepted at { $time }
message-acknowledged = acknowledged
message-delivered = delivered
message-present = still in the queue
message-copy = { NUMBER($n, type: "ordinal") ->
    [one] { $n }st
    [two] { $n }nd
    [few] { $n }rd
   *[other] { $n }th
} copy
# Promised effects in the row of their table or queue.
effects-none = { $expected } expected, none came
effects-some = { $expected } expected, { $found } came

## Page: faults and their markers

faults = Faults
fault = Fault
fault-crash = crash
fault-stop = stop
fault-pause = pause
fault-lose-request = lose request
fault-lose-reply = lose reply
fault-refuse = refuse request
fault-delay = delay request
fault-down = other party down
fault-cut = connection cut
fault-party-down = { $party } down
fault-party-cut = connection to { $party } cut
fault-in-flight = { $fault } during a request
fault-crash-for-good = crash without restart
marker-crash = crash of { $who }
marker-stop = stop of { $who }
marker-pause = pause of { $who }
marker-lose-request = lost request of { $who }
marker-lose-reply = lost reply to { $who }
marker-refuse = refused request of { $who }
marker-delay = delayed request of { $who }
marker-down = outage of { $who }
marker-cut = cut connection of { $who }
# What a fault does. `$step` is the name of a request such as `publish-events`.
request-lost = { $who } loses the request { $step }
reply-lost = { $who } loses the reply to { $step }
request-refused = { $who }’s request { $step } is refused
request-delayed = { $who } waits { $duration } longer for { $step }
every-later-time = { $fault }, this and every later time
party-down = { $party } is down for { $duration }, starting { $place }
parties-cut = { $first } and { $second } cannot reach each other for { $duration }, starting { $place }
place-at = at { $time }
place-of = { $place } of { $who }
did-not-happen = Did not happen: { $fault }
introduction = Crash a service and see what still arrives.
drag-crash-elsewhere = Drag the crash to another step.
all-faults = All faults
drag-crash = Drag the crash
no-fault = Nothing fails in this run. Drop a crash on the timeline.
breaks-without-fault = Breaks without any fault.
earlier = Earlier
later = Later
change-fault = Change this fault
menu-place = Where
side-before = before
side-during = during
side-after = after
menu-restart = Restart after
restart-never = never
menu-duration = Duration
menu-grace = Time to finish
menu-repetition = How often
only-this-time = this time only
this-and-every-later-time = this time and every later one
remove = Remove
crash-after-line = Crash after this line
crash-after-line-unreached = Crash after this line (not reached in this run)
crash-after-line-again = Crash after this line (it runs { $count } times; click again for the next time)

## Page: result of a fault at each point

results-by-point = Result of a fault at each point
crash-points-hold = { $holding } of { $points ->
    [one] 1 crash point
   *[other] { $points } crash points
} { $holding ->
    [one] holds
   *[other] hold
}
fault-points-hold = { $holding } of { $points ->
    [one] 1 point
   *[other] { $points } points
} { $holding ->
    [one] holds
   *[other] hold
}
# The points that break a promise follow: "4 of 5 crash points hold, 1 loses order 1001."
points-phantom = { $count ->
    [one] 1 invents { $what }
   *[other] { $count } invent { $what }
}
points-lost = { $count ->
    [one] 1 loses { $what }
   *[other] { $count } lose { $what }
}
points-duplicate = { $count ->
    [one] 1 duplicates { $what }
   *[other] { $count } duplicate { $what }
}
points-wrong-value = { $count ->
    [one] 1 leaves a wrong value
   *[other] { $count } leave a wrong value
}
points-out-of-order = { $count ->
    [one] 1 breaks the sequence
   *[other] { $count } break the sequence
}
points-stuck = { $count ->
    [one] 1 leaves { $what } stuck
   *[other] { $count } leave { $what } stuck
}
points-blocked = { $count ->
    [one] 1 leaves { $what } blocked
   *[other] { $count } leave { $what } blocked
}
points-dead-lettered = { $count ->
    [one] 1 ends in the dead-letter queue
   *[other] { $count } end in the dead-letter queue
}
points-growth = { $count ->
    [one] 1 leaves a growing table or queue
   *[other] { $count } leave a growing table or queue
}
points-without-result = { $count } without a result ({ $verdict })
points-together-with = Together with: { $faults }.
points-as-long = Each fault lasts as long as the selected one.
something = something
points-not-reached = { $count ->
    [one] 1 is not reached.
   *[other] { $count } are not reached.
}
points-pending = { $count ->
    [one] 1 is still being computed.
   *[other] { $count } are still being computed.
}
points-not-computed = { $count ->
    [one] 1 was not computed: it would take too long.
   *[other] { $count } were not computed: they would take too long.
}
no-points = This fault cannot happen in this run.
other-fault-first = not reached, another fault happens first
not-computed-yet = not computed yet
not-computed = not computed

## Page: program, state and brokers

panels = Panels
skip-to-timeline = Skip to the timeline
program = Program
program-text = Program text
title-and-texts = Title and texts
program-hint = Tab indents the line. To leave the program, press Escape, then Tab. Ctrl+Space shows suggestions.
suggestions = Suggestions
suggestion-count = { $count ->
    [one] 1 suggestion
   *[other] { $count } suggestions
}
show-error = Show the error in the program
line = line { $line }
state = Data
events = Log
empty = empty
does-not-answer = does not answer
dead-letter-queue = dead-letter queue
uncommitted = uncommitted
change = change
row-inserted = new
row-updated = changed
row-deleted = deleted
message-id = id
message-body = body
message-place = where
message-deliveries = deliveries
rows-shown = { $count ->
    [one] 1 row
   *[other] { $count } rows
}
messages-shown = { $count ->
    [one] 1 message
   *[other] { $count } messages
}
message-ready = ready
message-held-back = waits for its group
message-in-flight = in flight at { $who }
message-in-flight-until = in flight at { $who } until { $until }
message-delayed = delayed until { $until }
message-in-transaction = held by the transaction of { $who }
message-in-doubt = in doubt, prepared as { $transaction }
group-positions = { $group }: { $positions }; generation { $generation }, { $members }
group-position = { $position } of { $end }
group-empty = no members
processes = Processes
process-up = up
process-stopping = stopping, is killed at { $time }
process-down = down
process-down-until = down until { $until }
process-paused = paused until { $until }
brokers = Brokers
broker-rules = Broker rules of { $broker }
broker-rules-are = Broker rules: { $products }
generic-broker = generic
rules-of = { $rules ->
    [one] 1 rule of { $product }
   *[other] { $rules } rules of { $product }
}
without-effect = Without effect
clause-without-effect = `{ $clause }` has no effect on { $broker } ({ $product }): { $reason }

## Page: designs side by side

designs = Compare
design = Design
designs-hint = All designs run with the same faults. Click a name to open the design.
designs-full = At most { $count } designs: remove one below to add another.
add-design = Add a design
add-design-title = Add a design to compare
examples = Examples
variants-of = Alternatives to this design
open-design = Open this design
open-now = open
remove-design = Remove from the comparison
move-left = Move to the left
move-right = Move to the right
side-by-side = Step by step
outcome = Outcome
cost-writes = Writes per item
cost-messages = Messages
cost-redeliveries = Redeliveries
# Shown as "3 (5)": at the end, and the most there ever were.
cost-rows = Rows (peak)
cost-latency = Latency
cost-last-effect = Last effect
effects-over-time = Effects over time
end-of-all-runs = End of all runs
more-instants = { $count ->
    [one] 1 later point in time is not shown.
   *[other] { $count } later points in time are not shown.
}
design-lacks = This design has no { $name }.
point-not-reached = The run of this design does not reach this point.
not-reached = not reached
not-in-design = not in this design
run-stopped-early = The run was stopped early. The result is valid up to that point.
restart = restart
matrix = One crash at a time: what still arrives?
matrix-hint = Each cell shows one crash instead of your own crashes. Your other faults stay. Click a cell to open the design with this crash.
matrix-copy = Copy as Markdown table
crash-point-start = start
matrix-copied = Table copied
legend = Legend
more-crash-points = { $count ->
    [one] 1 more crash point is not shown.
   *[other] { $count } more crash points are not shown.
}
matrix-row = { $holding } of { $points } hold
matrix-row-partial = { $holding } of { $points } hold, { $open } not computed

## Page: search for the smallest failure

search-tab = Search
search-about = Finds the smallest combination of faults that breaks a promise. The crashes and pauses of the program are left out, its other faults happen in every run.
search-kinds = Faults to try
search-up-to = Number of simultaneous faults
search-interleavings = Try all interleavings
search-begin = Search
search-map = Map of all pairs
search-resume = Resume
search-cancel = Cancel
search-progress = Progress of the search
search-outdated = Result of an earlier version of the program
search-starting = The search is starting.
search-running = Searching.
search-paused = Paused.
search-done = Done.
search-cancelled = Cancelled.
search-edited = The search was stopped because the program has changed.
search-failed = The search is not possible here: { $reason }
search-runs = { $faults ->
    [0] No fault
    [1] Single faults
    [2] Pairs of faults
   *[other] Sets of { $faults } faults
}: { $runs ->
    [one] 1 run
   *[other] { $runs } runs
}.
search-parts = { $faults ->
    [2] Pairs of faults
   *[other] Sets of { $faults } faults
}: { $done } of { $parts } parts, { $runs ->
    [one] 1 run
   *[other] { $runs } runs
}.
search-known-states = { $runs ->
    [one] 1 more run was cut short: its state had been checked before.
   *[other] { $runs } more runs were cut short: their states had been checked before.
}
search-broken = { $count ->
    [0] It takes no fault.
    [1] One fault is enough: { $faults }.
    [2] It takes both: { $faults }.
   *[other] It takes all { $count }: { $faults }.
}
search-order = Simultaneous events must also happen in another order, for example through these delays: { $delays }.
search-none = { $count ->
    [one] None of these faults breaks a promise on its own
   *[other] No combination of up to { $count } of these faults breaks a promise
} ({ $runs ->
    [one] 1 run
   *[other] { $runs } runs
}).
search-none-interleavings = { $count ->
    [one] None of these faults breaks a promise on its own
   *[other] No combination of up to { $count } of these faults breaks a promise
}, in any interleaving ({ $runs ->
    [one] 1 run
   *[other] { $runs } runs
}).
search-tried = All combinations of up to 2 faults were tried: { $broken } of { $combinations } break a promise.
search-out-of-work = The search took too long and was stopped. { $combinations } combinations were tried, { $broken } of them break a promise. The result of the others is unknown.
search-out-of-memory = The search reached its memory limit ({ $limit } states and combinations) and was stopped. { $combinations } combinations were tried, { $broken } of them break a promise. The result of the others is unknown.
search-unknown = { $count ->
    [one] The result of 1 combination is unknown: its run has too many events.
   *[other] The result of { $count } combinations is unknown: their runs have too many events.
}
pairs = Map of pairs
pairs-keys = Arrow keys select a pair, Enter puts both faults on the timeline.
pairs-cut = The map shows the first { $shown } of { $points } points.
pair-impossible = impossible combination
pair-unknown = unknown, the run has too many events

## Page: exercises

exercises = Exercises: make it survive
# `$fault` is `crash`, or `delay` and other faults of requests.
exercise-terms = must survive { $count ->
    [one] any single { $fault ->
        [crash] crash
       *[other] fault ({ $kinds })
    }
   *[other] any { $count } { $fault ->
        [crash] crashes
       *[other] faults ({ $kinds })
    }
}
exercise-restart = Start over
exercise-leave = Leave
show-on-timeline = Show on the timeline
restore-task = Restore the task
exercise-changes = Changes
changes = { $count ->
    [one] 1 change
   *[other] { $count } changes
}
changes-rule = A change from the list counts as 1. Each other line that was added, removed, replaced or moved also counts as 1. Faults, comments, blank lines and titles do not count.
your-best = your best: { $count ->
    [one] 1 change
   *[other] { $count } changes
}
solved-with-help = solved: it takes help from another system
statement = Statement
choose-line = choose a line
move-up = Move up
move-down = Move down
exercise-trying = Testing: { $holding } of { $points } { $fault ->
    [crash] crash points
   *[other] points
} hold so far, { $runs ->
    [one] 1 run
   *[other] { $runs } runs
}.
exercise-survives = Survives all { $points } { $fault ->
    [crash] crash points
   *[other] points
}.
exercise-survives-combinations = Survives every combination of up to { $count } { $fault ->
    [crash] crashes
   *[other] faults
} ({ $runs } runs).
exercise-solved = Solved with { $count ->
    [one] 1 change
   *[other] { $count } changes
}.
exercise-breaks = { $count ->
    [0] Breaks without any fault.
    [1] Survives { $holding } of { $points } { $fault ->
        [crash] crash points
       *[other] points
    }.
   *[other] Survives every single { $fault ->
        [crash] crash, but not { $count } crashes
       *[other] fault, but not { $count } faults
    } together.
}
exercise-still-breaks = Still breaks: { $faults }.
run-does-not-end = The run does not end.
too-many-combinations = { $runs } runs found no failure, but there are more combinations than the page can try.
exercise-unreadable = The program has errors. It is judged as soon as they are corrected.
task-until = The length of a run belongs to the task and must not change.
task-rows = The initial rows belong to the task and must not change.
task-outside = The outside party belongs to the task and must not change.
task-work = The incoming work belongs to the task and must not change.
task-promises = The promises belong to the task and must not change.
task-line-added = Remove line { $line }.
task-line-changed = Change line { $line } back to `{ $original }`.
task-line-removed = Add the line `{ $original }` again.
task-work-missing = The program must do all of its work: the number of promised effects without a fault is { $found } instead of { $wanted }.
change-blocked = cannot be applied: the line `{ $line }` is missing or in another place
change-of-party = { $change } (changed by { $party })
claim = Impossible without help from another system
claim-party = Which system must help?
claim-trying = Testing your own changes: { $tried } of { $count } combinations.
claim-wrong = It is possible with your own changes.
claim-wrong-party = Your own changes are not enough, but { $party } cannot help either.
claim-right = Correct: no combination of your own changes survives, but a change by { $party } helps. It is now in the list.

## Plain pages: one for each question and scenario

pages-title = Questions about crashes
pages-about = What is lost, sent twice or stuck when a service crashes between its database and its message broker? Each answer comes from a simulation of the design, with a crash at every step.
pages-all = All questions
pages-questions = Questions
# Another preset that the question asks about.
pages-instead = The alternative, “{ $design }”: { $result }
pages-holds = This design holds at { $points ->
    [one] its only crash point
   *[other] all { $points } crash points
}.
pages-better = Better: “{ $design }”. { $result }
pages-nothing-better = None of the designs compared here does better.
pages-crash-points = Result by crash point
pages-crash = Crash
pages-result = Result
pages-consequence = Consequence
# Consecutive crash points with the same result.
pages-same-result = { $first }, up to: { $last } ({ $points } crash points)
pages-more-points = { $points } further crash points
pages-design-that-holds = The design that holds
pages-better-design = A better design
pages-open-design = Open this design
pages-same-design = More about this design
pages-other-designs = Other designs for the same problem
pages-try = Move the crash yourself
pages-related = Related questions
pages-computed = Crashpoint simulated every result on this page when the page was built.
pages-moved = This page has a new address:
pages-link = Questions and answers on plain pages

## Error page, shown if the program does not load or panics (`page/boot.js`): one line each, no arguments

boot-load = Crashpoint could not start
boot-load-about = The program did not load, or this browser cannot run it. Your link is unchanged.
boot-panic = Crashpoint has stopped
boot-panic-about = An internal error occurred. The address bar still contains your scenario.
boot-reload = Reload
boot-leave = Start without the link
boot-details = Details

## Sharing: a comment and a picture

share-crash-tried = Simulated one crash after each step of { $services }: { $result }
share-design-holds = A design that holds: “{ $design }”, at { $points ->
    [one] its only crash point
   *[other] all { $points } crash points
}.
share-repair-holds = A repair that holds at every crash point: { $rules }.
share-faults-kept = In each of these runs: { $faults }.
share-open = Move the crash yourself in Crashpoint, a simulator
share-command = Run it yourself: { $command }
picture-crash-here = crash here:
picture-missing = { $count } missing
## Import of a sequence diagram

import-outcome = { $verdict }: { $holding } of { $points } crash points hold
import-stores-nothing = Nothing is stored in this diagram: a crash loses nothing.
import-only-calls = Nothing is stored in this diagram. A crash can still leave one of its calls undone, or repeat it.
import-line = line { $line }: { $text }

ask-changes = Does the call to { $who } have an effect there?
answer-changes-nothing = no: a lost or repeated call does no harm
answer-has-effect = yes: it must happen exactly once
ask-resumed = Who continues the work of { $who } after a crash?
ask-repeated = Is the request to { $who } repeated until it is answered?
ask-restarted = Does { $who } begin its work again after a crash?
ask-together = Do the writes of { $who } share a transaction?
ask-seen = What does { $who } do if the same message comes again?
ask-acknowledged = When does { $who } acknowledge a message?
ask-marked = When does { $who } mark a row as sent?
ask-recognised = Does { $who } recognise a repeated request by a key?
ask-sent = When does { $who } send a message?

answer-yes = yes
answer-no = no
answer-nobody = nobody: only the process knew it
answer-after-restart = it goes on after the restart
answer-each-by-itself = no, each is committed by itself
answer-works-again = its work again
answer-known-with-work = nothing: the id is stored in the transaction of the work
answer-known-first = nothing: the id is stored before the work
answer-known-last = nothing: the id is stored after the work
answer-after-work = after its work
answer-on-receipt = on receipt
answer-marked-after = after sending
answer-marked-before = before sending
answer-marked-never = never, as drawn
answer-not-sent = never
answer-sent-after-commit = after the commit
answer-sent-before-commit = before the commit

guess-user = { $party } is taken for a user: it sends requests and does not crash
guess-database = { $party } is taken for a database
guess-broker = { $party } is taken for a broker
guess-outside = { $party } is taken for an outside party: a call to it cannot be rolled back
guess-layer = { $party } is taken for a part of the service that calls it
guess-broken-without-crash = the flow from { $party } fails even without a crash, so an arrow was probably misread; please check the program
guess-table = { $party } is taken for a table in the database of the service that writes it
guess-cache = { $party } is taken for a cache: a missing or stale entry does not count as a loss
guess-arrow-left-out = this arrow to { $party } is taken to change nothing, so it is left out
guess-note-left-out = this note is not a step of { $party }; draw an arrow if it should be one
guess-branch-left-out = the branch “{ $party }” does not run
guess-runs-in-any-branch = { $party } begins a flow of its own here; this flow runs, unlike the rest of the branch
guess-knows-repeats = { $party } is taken to recognise a repeated request by its key
guess-hook-repeated = { $party } repeats its web hook until it is answered
guess-awaits-hook = this call is taken to have no effect at { $party } until its web hook comes, so it is left out
guess-told-again = told before, so { $party } does it once
guess-only-reads = only asks { $party } for something, so it is left out
guess-not-stored = { $party } stores nothing here
guess-taken-as-write = taken for a write of { $party }
guess-undrawn-outside = taken for a call of { $party } to an outside party
guess-outbox-unread = no arrow reads the outbox of { $party }; draw the relay if there is one
guess-assumed = not asked: { $question } Assumed: { $answer }
guess-answered-first = { $party } is told “accepted” before anything is stored, so the work is owed from here on
guess-same-transaction = { $party } is taken to work in the process and the transaction of its caller
guess-stays-prepared = after a crash here the prepared transaction keeps its locks in { $party } until somebody decides it; no promise checks that
guess-paid-by-user = the user pays at { $party }, so the work of the next request is owed
guess-unconnected = no arrow leads to { $party }, so a loss between the flow above and this one is not checked; draw what starts it
guess-half-message = { $party } is taken to check back after a crash, so the half message works like an outbox row
reading-request = starts { $name }, once; a crash before the flow stores or sends anything is no loss
reading-job = starts one run of the job { $name }
reading-poll = takes the unsent rows of { $name }, again and again
reading-follow = reads every committed change of { $name }
reading-receive = receives a message from { $name }
reading-call = calls { $name } and waits; a failed call ends the work
reading-begin = begins a transaction on { $name }
reading-commit = commits on { $name }
reading-rollback = rolls back on { $name }
reading-prepare = prepares a two-phase commit on { $name }
reading-read = reads { $name }; the result decides nothing
reading-insert = adds a row to { $name }; a repeat adds another one
reading-keyed-insert = adds a row to { $name } unless it is there
reading-update = sets a value in { $name }; a repeat is harmless
reading-mark = marks the row of { $name }, so it is not taken again
reading-delete = deletes a row of { $name }
reading-publish = sends a message to { $name }, where it survives a crash
reading-hand-over = hands work to { $name } without waiting
reading-ack = acknowledges: { $name } does not get the message again
reading-nack = rejects: { $name } gets the message again
reading-outside = has an effect at { $name } that cannot be rolled back
reading-look-up = checks in { $name } whether the work was done before
reading-remember = stores the id in { $name }; a known id ends the work
reading-require = needs the earlier row of { $name }
reading-answer = an answer to { $name }; it changes nothing
reading-no-step = no step of { $name }
reading-loop = the loop runs once for each row, message or request
reading-parallel = runs after the part above, not at the same time
reading-hint = this note sets the default answer or the meaning of an arrow
reading-note = this note is not used
import-readings = How the lines were read:

unread-unknown = this is no arrow, note, block or participant
unread-no-block = no block is open here
unread-no-end = this block has no `end`
unread-misspelled = no participant has this name; the nearest one is taken
unread-too-large = the diagram is too large; the rest is left out

## Sequence diagram of a run

mermaid-prevented = { $step } (never done)
mermaid-repeated = { $times ->
    [one] the same once more
   *[other] the same { $times } more times
}
mermaid-left-out = … { $arrows } more steps …
mermaid-message = message { $message }
mermaid-message-again = message { $message } again
