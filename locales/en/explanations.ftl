## Why a promise was broken
## `$cause` is a main clause of the next group, without its full stop. A step is said in words (`step-noun`, `step-object`).

# Arguments: $after, $before
place-between = after { $after } and before { $before }
# Arguments: $place, $who
why-crashed = { $who } crashed { $place }
# Arguments: $after, $before, $who
why-crashed-between = { $who } crashed after { $after } and before { $before }
# Arguments: $count, $place, $who
why-crashed-first = { $who } crashed { $count ->
    [2] twice
   *[other] { $count } times
}, first { $place }
# Arguments: $place, $who
why-crashed-again = { $who } crashed again { $place }
# The word by which the result card finds the two sentences above.
verb-crashed = crashed
# Arguments: $place, $who
why-went-down = { $who } went down { $place }
# Arguments: $place, $who
why-stopped = { $who } stopped { $place }
# Arguments: $place, $who
why-killed = { $who } was killed at the end of its grace period, { $place }
# Arguments: $place, $who
why-gave-up = { $who } gave up with `fail` { $place }
# Arguments: $error, $line, $who
why-failed-in-line = { $who } failed in line { $line } ({ $error })
# Arguments: $error, $step, $who
why-step-failed = { $who } failed at { $step } ({ $error })
# Arguments: $step, $who
why-request-lost = The request of { $who } was lost at { $step }
# Arguments: $step, $who
why-reply-lost = The reply to { $who } was lost at { $step }
# Arguments: $step, $who
why-no-answer = { $who } stopped waiting for the answer to { $step }
# Arguments: $party, $time
why-outage = { $party } was down for { $time }
# Arguments: $one, $other, $time
why-cut = { $one } and { $other } could not reach each other for { $time }
# Arguments: $time, $who
why-paused = { $who } was paused for { $time }
why-asked-to-stop = { $who } was asked to stop
why-other-pass = another pass of { $who }
# Arguments: $item, $words
why-for-other = { $words } for { $item }
# The deciding read. `$write` is one of the next nine main clauses.
# Arguments: $place, $who
why-wrote-row = { $who } wrote the row in { $place }
# Arguments: $column, $place, $value, $who
why-set-cell = { $who } set { $column } = { $value } in { $place }
# Arguments: $column, $place, $who
why-marked-row = { $who } marked the row in { $place } as “{ $column }”
# Arguments: $column, $place, $who
why-set-time = { $who } set { $column } in { $place }
# Arguments: $column, $place, $who
why-left-null = { $who } wrote the row in { $place } without a value for { $column }
# Arguments: $place, $who
why-deleted-row = { $who } deleted the row in { $place }
# Arguments: $line, $name, $value, $who
why-set-variable = { $who } set { $name } = { $value } in its memory (line { $line })
# Arguments: $line, $name, $value, $who
why-appended = { $who } added { $value } to { $name } in its memory (line { $line })
# Arguments: $line, $name, $who
why-changed-variable = { $who } changed { $name } in its memory (line { $line })
why-written-earlier = Earlier, { $write }.
why-written-then = Then { $write }.
why-written-later = { $write } only after that.
# Arguments: $step, $who, $write
why-never-reset = { $write }, and nothing undid that. So { $who } leaves out { $step } from then on.
# Arguments: $column, $value
why-missed = The condition misses the row, which has { $column } = { $value }.
why-missed-since = Earlier, { $write }, and then the condition missed the row.
# Arguments: $place, $step, $who
why-mark-missed = { $who } changed 0 rows in { $step }, so the row in { $place } stayed open.
# Arguments: $step, $who
why-went-on-unchanged = { $who } went on although { $step } had changed no row.
# Arguments: $step, $who, $write
why-did-again = { $write }, so { $who } repeated { $step }.
# Arguments: $step, $who, $write
why-did-too = { $write }, so { $who } ran { $step }, too.
why-still-at-work = A pass of { $who } was still in progress at that change.
# Arguments: $item, $who, $write
why-no-longer-found = { $write }, and { $who } does not find { $item } after that.
# Arguments: $item, $who
why-behind-position = { $who } reads from a position that has moved past { $item }.
# Arguments: $step, $who, $write
why-written-too-late = { $write }, but { $who } had run { $step } for the last time before that.
# Arguments: $who, $word
why-left-loop = { $who } found the row, but `{ $word }` ended the loop before its turn.
# Which faults a finding needs.
why-incident = { $cause }.
why-for-good = { $cause }, and did not restart.
# Arguments: $time, $who
why-delayed = The request of { $who } was delayed by { $time }.
why-not-without = Without that, this does not happen.
why-other-value-without-faults = Without that, the value is different, but wrong too.
why-also-without-faults = The promise also breaks without any fault.
why-without-faults = Another run, without any fault, breaks the promise too: { $reason }
why-with-fewer-faults = Another run, with fewer faults, breaks the promise too: { $reason }
why-others-play-no-part = { $count ->
    [one] The promise also breaks without the other fault.
   *[other] The promise also breaks without the other faults.
}
why-also-enough = This alone is enough, too: { $faults }
why-too-long-to-compare = The runs to compare are too long to find out which faults this needs.
why-harmful-write = { $write }. Without that statement, no promise breaks.
why-after-deadline = A timer would do the work after the end of the run, as “until { $until }” shows.
# No reason fits.
why-unknown = No known cause fits this run.
why-journey-cut = The run is too long to follow it to the end.
# The message was delivered again.
why-redelivered = { $cause }, so the queue delivered the unacknowledged message again.
why-ack-lost = The acknowledgement of { $who } was lost, so the queue delivered the message again.
why-stopped-before-ack = { $who } stopped before it had acknowledged the message, so the queue delivered it again.
why-returned = { $who } returned the message to the queue, which delivered it again.
why-returned-after-failure = { $cause }, so the message was returned to the queue. The queue delivered it again.
# Arguments: $party, $who
why-broker-down = { $party } went down while { $who } was still working on the message. That ended the connection, so the message was delivered again.
# Arguments: $cause
why-connection-ended = { $cause }. That ended the connection to the broker, so the message was delivered again.
# Arguments: $lease, $who
why-lease-expired-in-pause = { $who } was paused when the { $lease } of its message ended, so the queue delivered the message again.
# Arguments: $place, $who
why-partition-lost-in-pause = { $who } was paused for so long that the broker gave its partition of { $place } to another receiver.
# Arguments: $lease, $who
why-lease-expired-at-work = The { $lease } of the message ended while { $who } was still working on it, so the queue delivered it again.
# Arguments: $lease, $who
why-lease-expired-prefetched = { $who } had already fetched the message, and its { $lease } ended before its turn came. So the queue delivered it again.
# Arguments: $lease, $time, $who
why-lease-expired-after-waiting = { $who } had fetched the message { $time } before the work began, and its { $lease } ended during the work. So the queue delivered it again.
# Arguments: $place, $who
why-rebalanced = The partitions of { $place } were assigned anew, and the committed offset of { $who } was not past the message. So it was delivered again.
why-not-acknowledged = { $who } finished without acknowledging the message, so the queue delivered it again.
why-disconnected = The broker closed the connection of { $who }, which was still working, and delivered the message again.
why-redriven = { $who } moved the message from the dead-letter queue back to its queue.
# Arguments: $step, $who
why-gave-up-waiting = { $who } stopped waiting for the answer to { $step } and sent it again. The first request took effect, too.
# Something was done again.
# Arguments: $cause, $step, $who
why-repeated = { $cause }, so { $who } repeated { $step }.
# Arguments: $cause, $step
why-repeated-itself = { $cause }, so it repeated { $step }.
# Arguments: $cause, $mark, $step, $who
why-mark-rolled-back = { $cause }, so { $mark } was rolled back. Before that, { $step } had taken effect, and { $who } did it again.
# Arguments: $cause, $place, $step, $who
why-position-not-stored = { $cause }, before the latest position was stored in { $place }. So { $who } repeated { $step }.
# Arguments: $step, $who
why-executed-twice = { $who } ran { $step } more than once.
# Arguments: $step, $who
why-twice-in-pass = { $who } ran { $step } more than once in one pass.
# Arguments: $again, $step, $who
why-both-in-pass = { $who } ran both { $step } and { $again } in one pass.
# Arguments: $other, $step, $who
why-done-by-each = { $who } and { $other } both ran { $step }.
# Arguments: $again, $other, $step, $who
why-done-by-both = { $who } ran { $step }, and { $other } ran { $again }. Each of the two led to the effect.
# Arguments: $other, $place, $who
why-taken-over = { $who } took over the row in { $place } while { $other } was still at work.
# Arguments: $other, $place, $who
why-found-before-mark = { $who } read the row in { $place } before { $other } had marked it.
# Arguments: $other, $place, $who
why-found-at-work = { $who } read the row in { $place } while { $other } was still working on it.
# Arguments: $place, $step, $who
why-never-marked = Nothing marks the row in { $place } as done, so { $who } repeats { $step }.
# Arguments: $place, $step, $who
why-stayed-open = The row in { $place } stayed open, so { $who } repeated { $step }.
# Arguments: $place, $step, $who
why-found-despite-mark = The row in { $place } meets the condition of { $who } again despite the update, so { $who } repeats { $step }.
# Arguments: $cause, $step, $who
why-position-forgotten = Only the memory of { $who } knew how far it had got, so it repeated { $step } after a restart. { $cause }.
# Arguments: $other, $place, $step, $who
why-each-change = { $who } follows every change of { $place }, not only inserts. So it repeated { $step } when { $other } changed the row.
# Arguments: $other, $place, $who
why-two-queues = The message of { $who } went to { $place } and to { $other }, and each copy led to the effect.
# The second attempt was not recognised as one.
# Arguments: $key, $place
why-new-key = The second entry in { $place } has a new { $key }, so no check of that key catches it.
why-id-forgotten = { $place } remembers the id of a message only for a time, and that was over when the copy came.
# Arguments: $other, $place, $who
why-other-group = { $who } is in another consumer group than { $other }, and each group reads all of { $place } from the start.
# Arguments: $lease, $who
why-renewal-failed = { $who } could not renew the { $lease } of the message while it was working on it, so the queue delivered it again.
# Arguments: $other, $place, $who
why-lock-not-held = { $who } locked the row in { $place } outside a transaction, so the lock ended at once and { $other } read the same row.
# Arguments: $place, $who
why-closed-unread = { $who } also closed a row in { $place } that was committed after its read. The statement is not limited to the rows that were read.
why-closed-after-change = { $write }, although another pass had changed the row in the meantime.
# Arguments: $cause, $write
why-closed-after-failure = { $cause }; then { $write }.
# Arguments: $place, $who
why-checked-too-early = { $who } checked { $place } before the first attempt had committed its change there.
why-checked-once = Both came after one check of { $place }.
# Arguments: $other, $place, $who
why-race = { $who } and { $other } both looked in { $place } before either had committed its change.
# Arguments: $place, $who
why-record-missing = { $who } had not recorded in { $place } that the work was done, so the next attempt could not see that there.
# Arguments: $place, $who
why-record-missed = { $who } did not find the row of the first attempt in { $place }.
# Arguments: $place, $who
why-effect-not-rolled-back = The row in { $place } was rolled back, but the effect of { $who } outside the database was not.
why-no-record = { $who } did not recognise the duplicate before it took effect.
why-no-record-anywhere = Nothing recognised the duplicate before it took effect.
why-memory-lost = Only the memory of { $who } knew of the first attempt, and a restart clears the memory.
# Arguments: $other, $who
why-memory-of-other = Only the memory of { $other } knew of the first attempt, and { $who } has its own.
why-memory-too-late = { $who } began the second attempt before it had noted the first one in its memory.
# Something was never done.
# Arguments: $cause, $count
why-not-retried = { $count ->
    [one] { $cause }, and nothing tried again after that.
   *[other] { $cause } { $count } times, and then nothing tried again.
}
# Arguments: $cause, $who
why-retry-forgotten = { $who } kept the pending retry in memory, and a crash or stop clears the memory. { $cause }.
why-nobody-listened = Nobody was listening to { $place } when the message was sent, and { $place } does not store messages.
# Arguments: $cause, $place
why-only-copy-lost = { $place } does not store messages, so the receiver had the only copy. { $cause }.
# Arguments: $cause, $done, $step, $who
why-not-awaited = { $who } ran { $done } before the broker had confirmed { $step }. { $cause }.
# Arguments: $cause, $step
why-rolled-back = { $cause }, so { $step } was rolled back, and nothing did it again.
why-failed-and-rolled-back = { $cause }, so the transaction was rolled back, and nothing did it again.
# Arguments: $cause, $place, $step
why-rolled-back-after-commit = { $cause }, so { $step } was rolled back. The row in { $place } was already committed, and nothing made up for the rollback.
# Arguments: $step, $who
why-rolled-back-by = { $who } rolled back { $step }, and nothing did it again.
# Arguments: $place, $who
why-same-content = { $place } discarded the message of { $who } as a duplicate: it has no id, and an earlier message had the same fields.
# Arguments: $key, $place, $who
why-deduplicated = { $place } discarded the message of { $who } as a duplicate: an earlier message had the same id ({ $key }).
why-id-used-by = { $who } had sent that one.
# Arguments: $cause, $step, $who
why-taken-for-failed = { $who } went on as if { $step } had failed, but it took effect. { $cause }.
why-unroutable = No queue takes the message of { $who }, and the broker confirmed it all the same.
# Arguments: $place, $who
why-key-used = { $place } took the call of { $who } for a repetition: an earlier call had the same key.
why-forgotten = { $cause }. Only its memory knew what was still to do.
why-unfinished = { $cause }, and nothing does the rest of the work.
why-acked-into-memory = { $who } acknowledged the message and kept its work in memory. The process ended before that work was done.
# Arguments: $step, $who
why-never-committed = { $who } ran { $step } in a transaction and ended without a commit, so it was rolled back.
# Arguments: $place, $step, $who
why-read-too-early = { $who } ran { $step } before the row in { $place } was committed. That statement found nothing, and never ran for this row again.
why-left-in-memory = { $who } kept the rest of the work in its memory, and a crash or stop clears the memory.
why-only-in-memory = Only its memory knows what else is to do.
# Arguments: $cause, $write
why-closed-before = { $write } before the work was done. { $cause }, and nothing makes up for it.
why-closed-without-effect = { $write } without having done the work.
# Arguments: $place, $who
why-deleted-unsent = { $who } deleted the row in { $place } before it was processed.
# Arguments: $cause, $who
why-acked-before = { $who } acknowledged the message before its work was done. { $cause }, and the queue does not deliver it again.
# Arguments: $cause, $count
why-acked-after-failure = { $count ->
    [one] { $cause }, and the message was acknowledged all the same.
   *[other] { $cause } in { $count } attempts, and after the last one the message was acknowledged all the same.
}
# Arguments: $lease, $other, $who
why-stale-ack = { $who } acknowledged the message after its { $lease } had ended, and the queue accepted that. So the message was deleted while { $other } was still working on it.
# Arguments: $other, $who
why-ack-of-duplicate = { $who } took the message for a duplicate and acknowledged it while { $other } was still working on it.
# Arguments: $cause, $place, $who
why-recorded-alone = { $who } committed the row in { $place } before the work was done. { $cause }, so a later delivery was taken for a duplicate.
# Arguments: $other, $place, $who
why-key-taken = { $other } had stored the same key in { $place }, so { $who } took its message for a duplicate.
# Arguments: $place, $who
why-key-of-other-message = { $who } had stored the same key in { $place } for an earlier message, so it took a later one for a duplicate.
why-same-id = Both messages have the id { $key }.
# Arguments: $place, $who
why-other-receiver = { $place } gives each message to only one receiver, and { $who } got this one.
why-offset-passed = { $who } acknowledged a later message, and in a partition that acknowledges all earlier ones too.
why-poll-closed = { $who } shut down, and its client committed the offset behind its whole last poll. The work on this message had not begun.
why-volatile-queue = { $place } keeps its messages only in memory, and the broker went down.
why-transient-message = The message in { $place } was not persistent, and the broker went down.
# Arguments: $place, $who
why-committed-late = The row was committed after later rows of { $place }, when the position of { $who } was already past it.
# Arguments: $place, $service
why-uncalled-maker = Only a handler of { $service } writes to { $place }, and nothing calls it.
why-no-maker = No service writes to { $place }.
# Arguments: $effect, $place, $who
why-no-route = { $who } wrote it to { $place }, and no service takes anything from there towards { $effect }.
# Arguments: $place, $step, $who
why-key-exists = { $who } ran { $step }, but { $place } already had a row with the same key, so nothing was written.
# Arguments: $place, $step, $who
why-wrote-no-row = { $who } ran { $step }, but it changed 0 rows in { $place }.
# Arguments: $line, $step, $who
why-left-out = { $who } left out { $step } because of the condition in line { $line }.
# Arguments: $place, $step, $who
why-left-out-without-row = { $who } found no matching row in { $place }, so it left out { $step }.
# Arguments: $place, $step, $who
why-left-out-for-row = { $who } found a row in { $place }, so it left out { $step }.
# Arguments: $column, $place, $step, $value, $who
why-left-out-for-cell = { $who } left out { $step }, because the row in { $place } had { $column } = { $value }.
# Arguments: $look, $step, $who
why-left-out-unchanged = { $who } left out { $step }, because { $look } changed 0 rows.
why-written-at-restart = The `start` block of { $who } did that when it ran again after the restart.
# Arguments: $name, $other, $place, $value, $who
why-other-instance-waited = { $other } was waiting for the message, with { $value } in its variable { $name }, but the instances share { $place }, which gave it to { $who }.
# Arguments: $name, $step, $value, $who
why-left-out-for-value = { $who } left out { $step }, because its memory had { $name } = { $value }.
# Arguments: $name, $step, $value, $who
why-left-out-for-member = { $who } left out { $step }, because { $name } in its memory already had { $value }.
# Arguments: $place, $who
why-began-behind = { $who } began to follow { $place } at a position past this row, so it never read it.
# Arguments: $place, $step, $who
why-read-before = { $who } ran { $step } for the last time before the row in { $place } was committed, and never ran that statement again.
# Arguments: $column, $place, $value, $who
why-condition-misses = The condition of { $who } misses the row in { $place }, which has { $column } = { $value }.
why-exhausted = The last delivery attempt in { $place } was used up, so the message was given up.
# Arguments: $place, $who
why-rejected = { $who } rejected the message in { $place } for good, and no dead-letter queue took it.
# Arguments: $place, $reason
why-given-up = { $reason } Then { $place } gave the message up.
# After a delivery, or for a dead letter.
why-expired = The message was in { $place } for longer than the queue keeps messages.
why-expired-unread = No receiver took the message from { $place } before it expired.
# Too early, without a cause, or out of order.
# Arguments: $place, $step, $who
why-effect-before-change = { $who } ran { $step } while the row in { $place } still had its earlier state.
# Arguments: $place, $step, $who
why-effect-before-commit = { $who } ran { $step } before the row in { $place } was committed.
# Arguments: $cause, $place, $step, $who
why-effect-before-rollback = { $who } ran { $step } before the commit, and that cannot be rolled back. { $cause }, so the row in { $place } was rolled back.
# Arguments: $place, $step, $who
why-effect-of-rolled-back = { $who } ran { $step } before the row in { $place } was rolled back, and that cannot be undone.
# Arguments: $place, $step, $who
why-effect-after-rollback = The row in { $place } was rolled back, but { $who } ran { $step } all the same.
# Arguments: $cause, $place, $step, $who
why-cause-missing = { $who } ran { $step } before the row in { $place } was written. { $cause }, so that row was never written.
# Arguments: $cause, $place, $step, $who
why-effect-after-failure = { $who } ran { $step } although { $place } has no entry for it. { $cause }.
# Arguments: $place, $step, $who
why-effect-without-row = { $who } ran { $step } although its statement changed 0 rows in { $place }.
# Arguments: $place, $step, $who
why-cause-outside-promise = { $who } ran { $step } although its entry in { $place } never met the condition of the promise.
# Arguments: $place, $step, $who
why-no-cause = { $who } ran { $step } without a matching entry in { $place }.
# Arguments: $other, $who
why-overtaken = { $who } was still working on the earlier item while { $other } processed the later one.
# Arguments: $other, $who
why-overtaken-in-pause = { $who } was paused with the earlier item while { $other } processed the later one.
# Arguments: $other, $place, $who
why-skipped-locked = { $who } skipped the rows in { $place } that { $other } had locked, and processed later ones first.
why-retried-later = The earlier item was tried again later, and the next items were processed in the meantime. { $cause }.
# Arguments: $duration, $who
why-arrived-later = The request of { $who } arrived { $duration } late, so the later item came first.
# Arguments: $step, $who
why-sent-later = { $who } ran { $step } for the earlier item only after the later item.
why-next-meanwhile = The next items were processed in the meantime.
# Arguments: $duration, $who
why-sent-with-delay = { $who } sent the earlier item with a delay of { $duration }, so the later one came first.
# Arguments: $place, $who
why-read-in-other-order = The statement of { $who } returns the rows of { $place } in another order: the later item first.
# Arguments: $place, $who
why-read-later-first = The statement of { $who } took the later item from { $place } while the earlier one was still there.
# Arguments: $other, $who
why-fetched-in-advance = { $who } had fetched the earlier item in advance and not yet begun it while { $other } processed the later one.
# Arguments: $place, $who
why-other-partition = The earlier item still waited in its partition of { $place } while { $who } processed the later one from another partition.
# Arguments: $place, $who
why-placed-by-send = { $who } sent the later item first, in a transaction. The send decides its place in { $place }, not the commit.
# Arguments: $other, $place, $who
why-other-queue = The earlier item still waited in { $place } while { $who } processed the later one from { $other }.
# Arguments: $other, $place, $who
why-old-value = { $who } had read { $place } before { $other } committed a change there, and acted on that old read.
# Arguments: $other, $place, $step, $who
why-outdated-read = { $who } read { $place } before { $other } had committed a change there, and went on with { $step }.
# Arguments: $place, $step, $who
why-changed-too-early = { $who } ran { $step } before the row in { $place } was committed, so it changed nothing.
# Arguments: $other, $place, $step, $who
why-changed-before-state = { $who } ran { $step } before { $other } had prepared the row in { $place } for it, so it changed nothing.
# Left over.
# Arguments: $cause, $count
why-fails-often = { $cause }, { $count } times for the same item.
why-keeps-failing = { $cause }, again and again.
# Arguments: $error, $step, $who
why-poll-fails = Each poll of { $who } fails at { $step } ({ $error }).
# Arguments: $cause, $step
why-fails-after-error = { $cause }, and that aborted the transaction. After that, { $step } failed too.
# Arguments: $count, $step, $who
why-finds-nothing = { $who } finds no row with { $step }, and the attempt fails. It found none { $count ->
    [one] once
   *[other] { $count } times
}.
# Arguments: $count, $who
why-skipped-without-ack = { $who } does not acknowledge the message, which was delivered { $count ->
    [one] once
   *[other] { $count } times
}.
# Arguments: $cause, $who
why-fetched-behind = { $who } had fetched the message in advance, and was still busy with another one. { $cause }, and the return counted as a delivery.
# Arguments: $head, $reason
why-behind-other = The item waits behind { $head }. { $reason }
why-blocks-others = { $reason } The rows behind it wait.
# Arguments: $place, $who
why-row-in-the-way = A row in { $place } is in the way of { $who }, and nothing deletes it.
# Arguments: $cause, $place, $who
why-found-own-attempt = { $who } runs into the row in { $place } that an earlier attempt wrote, and does not acknowledge the message. { $cause }.
# Arguments: $column, $place, $value
why-nobody-asks = The row in { $place } has { $column } = { $value }, and no service looks for such rows.
why-nobody-asks-since = { $write }, and no service looks for such rows.
# Arguments: $place, $who
why-not-due = The time in this row of { $place } does not meet the condition of { $who } when the run ends.
# Arguments: $cause, $column, $place, $value, $who
why-retried-in-vain = The row in { $place } still has { $column } = { $value }, so { $who } gives up each new attempt. { $cause }.
# Arguments: $cause, $place
why-no-recovery = { $cause }, and no service searches { $place } for rows that are left behind.
# Arguments: $cause, $line, $place
why-recovery-missed = { $cause }, and the search of { $place } in line { $line } did not take the row after that.
# Arguments: $cause, $name, $step, $who
why-reset-by-restart = { $cause }, and the restart reset { $name } in its memory. So { $who } leaves out { $step } from then on.
# Arguments: $age, $place, $who
why-too-young-at-start = { $who } looks for such rows in { $place } only at its start, and only if they are older than { $age }. At its last start, the row was not that old.
# Arguments: $place, $who
why-not-due-at-start = { $who } looks for such rows in { $place } only at its start. At its last start, the time in the row had not come yet.
why-not-restarted = { $cause }, and does not restart. No other process does its work.
why-no-service = No service looks for the row in { $place }.
# Arguments: $place, $who
why-needs-row = { $who } takes the row only if a row of { $place } meets its condition, and none does.
# Arguments: $place, $step, $who
why-old-snapshot = { $who } reads from the snapshot of { $step }, taken before the row in { $place } was committed. So it never sees that row.
# Arguments: $number, $who
why-behind-gap = Number { $number } is missing before it, because the transaction of { $who } was rolled back.
# Arguments: $place, $who
why-leaves-it = { $who } reads the row in { $place } and leaves it as it is.
# Arguments: $place, $who
why-leaves-head = { $who } reads that row of { $place } first, and leaves it as it is.
# Arguments: $place, $who
why-renewed-row-in-the-way = { $who } renews a row in { $place } again and again, so that row stays in the way.
# Arguments: $place, $who
why-offset-skips = The row in { $place } meets the condition of { $who }, but the offset of that statement skips it.
# Arguments: $step, $who
why-waits = { $who } still waits for { $step } when the run ends.
# Arguments: $step, $who
why-loops = { $who } runs { $step } again and again, and does not leave that loop.
# Arguments: $lease, $step, $who
why-waits-and-renews = { $who } still waits for { $step } and renews its { $lease }, so no other receiver gets the message.
why-held-by-dead = The queue still counts the message as being processed, so no other receiver gets it. { $cause }.
why-no-receiver = No process receives messages from { $place }.
# Arguments: $cause, $place
why-receiver-ended = { $cause }, and does not restart. No other process receives from { $place }.
# Arguments: $lease, $who
why-last-lease-expired = The { $lease } of the message ended before { $who } had finished it, and no delivery attempt was left.
# Arguments: $lease, $who
why-lease-too-short = The { $lease } of the message ends before { $who } has finished it. So the queue refuses its acknowledgement and delivers it again.
# Arguments: $place, $who
why-lock-held = The transaction of { $who } on { $place } is still open, and others wait for its lock.
why-in-doubt = A prepared transaction keeps its locks, because nothing commits it or rolls it back. { $cause }.
why-moved-to-dead = { $who } rejected the message with `nack … dead`, so the queue gave it up.
why-never-deleted = Nothing deletes rows from { $place }.
# Arguments: $column, $place, $value, $who
why-not-yet-deleted = { $who } does not delete rows of { $place } with { $column } = { $value }.
# Arguments: $other, $place, $who
why-changed-at-work = { $who } changed the row in { $place } while { $other } was still working with it.
# Arguments: $found, $other, $place, $promised, $who
why-overwritten = { $who } had written { $promised } to { $place }, and then { $other } changed it to { $found }.

## Why a fault broke no promise

survived-nothing-failed = Nothing failed in this run.
survived-refused-message = { $who } answered a message with `nack`, and that broke no promise.
survived-paused = { $who } was paused and then went on.
survived-delivered-again = The message was not acknowledged, so it came again.
survived-given-up = { $place } gave the message up, which the promises allow.
# Arguments: $place, $who
survived-row-still-open = The row was still safe in { $place }, and { $who } processed it later.
survived-read-again = { $who } read the change again.
# Arguments: $step, $who
survived-tried-again = { $who } tried { $step } again.
survived-handled = { $who } caught the error and went on.
survived-not-needed = The outage of { $party } interrupted no work that had begun there.
survived-waited = { $place } kept the messages until a receiver was back.
# Arguments: $other, $place, $who
survived-waited-for-lock = { $who } waited for the lock of { $other } on { $place }.
survived-rolled-back = The whole transaction was rolled back, so nothing was left half done.
survived-finished = { $who } had already finished its work, so nothing was left half done.
survived-finished-before-stop = { $who } finished the work that it had begun before it stopped.
survived-no-request-lost = That interrupted no work that had begun.
# Arguments: $count, $who
survived-requests-missed = { $count ->
    [one] 1 later request came while { $who } was down.
   *[other] { $count } later requests came while { $who } was down.
}
survived-lease-ended = The { $lease } of a message ended before its acknowledgement, and no promise broke by that.
# Arguments: $who, $write
survived-row-released = { $write }, so { $who } processed the row after all.
# Arguments: $place, $who
survived-condition-not-met = The row in { $place } no longer met the condition of { $who }, so it changed nothing.
# Arguments: $place, $step, $who
survived-row-not-added = { $place } already had the row, so { $step } added no second one, and { $who } went on with its work.
survived-copy-refused = The duplicate was skipped, because its row was already in { $place }.
# Arguments: $place, $who
survived-copy-found = { $who } found the row in { $place } and did not do the work again.
survived-call-recognised = { $place } recognised the key of the repeated call and did not carry it out.
survived-copy-discarded = { $place } already knew the id and discarded the copy.
# Arguments: $place, $who
survived-claim-outdated = The row in { $place } no longer belonged to { $who }, so it changed nothing.
# Arguments: $step, $who
survived-commit-refused = The outdated transaction of { $who } was refused at { $step }, so it had no effect.
survived-late-ack-refused = The queue refused the late acknowledgement of { $who }.
# Arguments: $other, $who
why-earlier-once-more = { $other } had processed the earlier item and then the later one, when { $who } processed the earlier one once more.
