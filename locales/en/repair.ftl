## Repairs, partial fixes and choices

# The names of the edits.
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
    [renew-lease] renewal
    [unlimited-attempts] unlimited retries
    [delete-processed] delete processed rows
    [unique-index] unique index
    [more-attempts] more attempts
    [no-deduplication] no deduplication
    [acknowledge-first] acknowledge first
    [mark-before-sending] mark before sending
    [start-at-beginning] start at the beginning
    [read-committed] read committed
    [idempotent-producer] idempotent producer
    [commit-after-work] commit after the work
    [stop-batch] stop the batch
    [one-handler] one handler
    [resend-failed] send failed entries again
    [check-claim] check the claim
    [add-ack] add the acknowledgement
    [recheck] check the row again
    [keep-state] check the state at the end
    [reclaim] take back stale claims
    [acknowledge-each] acknowledge each message
    [park-row] park a failing row
    [group-by-key] group by key
    [own-id] an id for each message
    [number] another value
    [perhaps-twice] perhaps twice
    [perhaps-never] perhaps never
    [raise-error] pass the error on
    [fetch-one] fetch one message
    [dead-letter] dead-letter queue
    [release-periodically] release claims periodically
    [forward-status] only move the status forward
    [reject-poison] reject a bad message
    [keep-dead-letters] keep dead letters
    [state-prefetch] limit the prefetch
    [refuse-when-full] refuse when full
    [safe-publish] confirms and persistence
    [message-group] a key for each message
    [no-retries] no retries of the client
   *[other] outbox
}

# What an edit changes. Clauses are joined by semicolons; the first gets a capital.
# Arguments: $who, $edit
edit-clause = { $edit ->
    [inbox] { $who } stores the message id in the transaction of its work and skips a known id
    [inbox-key] each consumer has its own entries in the inbox
    [one-transaction] the statements commit together
    [acknowledge-last] { $who } acknowledges after its work
    [mark-after-sending] the row is marked after sending
    [send-after-commit] the request is sent after the commit
    [await-confirmation] { $who } waits for the broker's confirmation
    [durable-queue] the queue stores its messages durably
    [lock-rows] the rows that are read stay locked until the commit
    [renew-lease] { $who } asks the queue for more time while it works
    [unlimited-attempts] the queue redelivers without a limit
    [delete-processed] a processed row is deleted instead of marked
    [stable-key] a retry has the same key as the first attempt
    [idempotency-key] the call to { $who } carries an idempotency key, so that a repeat can be dropped
    [deduplication] the queue drops a message with a known id
    [unique-index] a unique index refuses the second row
    [more-attempts] the queue gives a message up only after 10 deliveries
    [no-deduplication] the queue no longer drops a message with a known id
    [acknowledge-first] { $who } acknowledges before its request
    [mark-before-sending] the row is written before sending
    [start-at-beginning] a group without an offset starts at the beginning
    [read-committed] { $who } reads committed messages only
    [idempotent-producer] the broker recognises the client's own retries
    [commit-after-work] { $who } commits its offset after the work, and no timer does
    [stop-batch] a failure ends the batch, so no later message overtakes
    [one-handler] { $who } finishes a message before it begins the next one
    [resend-failed] the failed entries of the request are sent again until none is left
    [check-claim] the update takes the row only if it is still open, and the work follows only if it did
    [add-ack] { $who } acknowledges the message after its work
    [recheck] the write repeats the condition of the select, so it skips a row that no longer meets it
    [keep-state] the last update changes the row only if it still has the state of the claim
    [reclaim] a claim stores its time, and a sweeper releases a claim that is too old
    [acknowledge-each] each message of the batch is acknowledged after its own work
    [park-row] { $who } goes on after a row that fails, and no longer takes it after 5 failures
    [group-by-key] messages with the same key are processed one after the other
    [own-id] each message gets an id of its own
    [raise-error] a refusal, an outage, a timeout or a clash with another transaction ends the pass, so the message or row is tried again
    [fetch-one] { $who } fetches one message at a time
    [dead-letter] after 5 deliveries a message moves to a dead-letter queue, and no longer holds up the others
    [release-periodically] old claims are released every minute, not only at a start
    [forward-status] an update names the statuses that it may leave, so a late message no longer sets an earlier one
    [reject-poison] { $who } moves a message that it cannot process to a dead-letter queue, where it no longer holds up the others
    [keep-dead-letters] a message that has used up its attempts moves to a dead-letter queue
    [state-prefetch] { $who } fetches one message at a time, and not all that wait
    [refuse-when-full] a full queue refuses a new message, and no longer drops its oldest one
    [safe-publish] each sender waits for publisher confirms, and sends persistent messages
    [message-group] each message gets the `key` that its broker asks for
    [no-retries] the client library no longer repeats a request that got no answer
   *[other] { $who } saves its request in an outbox, in one transaction with its data, and a relay sends it
}
edit-party = { $edit ->
    [await-confirmation] the sender
    [idempotency-key] the outside party
    [park-row] the poller
    [outbox] the service
   *[other] the consumer
}
edit-cost = { $edit ->
    [resend-failed] An entry that is refused for good holds up all later work; give the loop a limit if that can happen.
    [more-attempts] A failure that lasts longer still uses up all attempts.
    [unlimited-attempts] A message that always fails comes back for ever.
    [idempotency-key] Another call with the same key is dropped, too, even if it has other values or is new work.
    [number] The new value also applies when nothing fails. Whatever waits for it, or is skipped because of it, changes with it.
    [perhaps-never] A call that fails can be lost without a crash, too.
    [inbox] Another message with the same id is skipped, too.
    [acknowledge-last] After a crash or a failure the message comes again, and unguarded work is done twice. A message that always fails comes back until its attempts are used up, and can hold up the later ones.
    [one-transaction] A failure or a crash before the commit undoes the earlier statements, too, and only a retry brings them back. If one statement always fails, the others never commit. Other processes see none of the rows before the commit, so they can act on old ones or miss work. A process that hangs keeps the rows locked.
    [deduplication] Another message with the same id is dropped, too.
    [no-deduplication] A message that is sent again now arrives twice.
    [check-claim] If the worker that took the row crashes, no other one does its work until the claim is released.
    [recheck] A row that has changed since the select is skipped without an error.
    [keep-state] If another process has changed the state, the work is done all the same, and the row does not show its result.
    [reclaim] Unless a heartbeat renews the claim, the sweeper cannot tell slow or queued work from that of a dead worker, so such work can be done several times. A row that always fails is taken again without a limit.
    [unique-index] Every statement that inserts such a row can now fail as a duplicate.
    [stable-key] Work that gets the same key counts as a retry and is dropped, even if it is new or has other values.
    [mark-after-sending] After a crash or a failure, all requests before the mark are sent again. A row that always fails can hold up the later ones, and a mark without a condition overwrites what changed during the request. Until the mark, other passes see the old row and can repeat or skip work for that reason.
    [acknowledge-first] A failure loses all work that is acknowledged and not done, also the rest of a batch. What it rolls back stays undone, even the record of a call that was made.
    [mark-before-sending] The work then counts as done, although its request may fail or never be sent.
    [park-row] Later rows overtake a row that fails, even if it fails only once. A parked row waits until somebody resets its count. A party that answers with refusals during its own outage gets sound rows parked, too.
    [acknowledge-each] A message that fails comes again, and its unguarded work is done twice. One that always fails comes back until its attempts are used up, and can hold up the later ones.
    [stop-batch] A message that always fails holds up the later ones and uses up their attempts, so they can be given up with it.
    [group-by-key] A message that always fails holds up the later ones of its key.
    [commit-after-work] After a crash or a failure, unguarded work is done twice. A message that always fails can hold up its partition.
    [renew-lease] A consumer that hangs keeps its message for ever.
    [delete-processed] The table no longer shows what was processed.
    [start-at-beginning] A new group processes all old messages of the topic.
    [raise-error] Work before the error is done again. An item that always fails comes back until its attempts are used up, and can hold up the later ones.
    [dead-letter] A sound message is given up, too, if an outage outlasts its deliveries. Somebody must watch the dead-letter queue, and a message that returns from it comes out of order.
    [release-periodically] Work that takes longer than a claim may last is taken by another worker, and done twice. A row that always fails is taken again without a limit.
    [forward-status] A row with a status that the update does not name stays as it is, without an error. Add each new status to the list.
    [reject-poison] A sound message is given up, too, if a bug of the consumer makes it fail. Somebody must watch the dead-letter queue, and a message that returns from it comes out of order.
    [keep-dead-letters] Somebody must watch the dead-letter queue, and a message that returns from it comes out of order.
    [state-prefetch] The consumer makes more requests, and its throughput falls.
    [refuse-when-full] A sender now gets an error, and must keep its message until there is room.
    [no-retries] A message whose request is lost is never sent, unless the program sends it again.
    [fetch-one] The consumer makes more requests, and its throughput falls.
    [one-handler] Throughput falls, and a slow message holds up the later ones. With a backlog, the lease or the time for a poll can run out, and work is then done twice.
    [lock-rows] A failure or a crash before the commit undoes all changes since the lock. Other transactions wait for these rows, so a cancellation can come too late. An item that always fails can hold up the later ones. A transaction that locks rows in the opposite order can deadlock with this one, and one of them is then aborted. A called service that changes these rows blocks its caller.
    [send-after-commit] If the request fails, or a crash comes before it, the changes stay committed and do not show that it is missing.
    [await-confirmation] The sender is slower, and a publish that keeps failing can hold up its later work.
    [outbox] The work fails if its row cannot be stored. The relay sends later, so other messages can come first, and it can send a row again. A row that always fails is tried for ever, and others can wait behind it.
   *[other] { "" }
}

offer-repair = Repair
offer-not-counted = not counted
offer-step = Partial fix
offer-unchecked = Not checked completely
offer-choice = Choice
offer-sibling = Other design
offer-sibling-holds = This design for the same problem holds at every crash point.
offer-general-cost = In general: { $cost }
# Arguments: $holding, $points
offer-count = { $holding } of { $points }
offer-in-copy = { $counts } in a small copy
offer-only-in-copy = This design is too large to try each of its crash points. The change was checked completely only in a copy with fewer items and instances.
# Arguments: $after, $before
offer-fewer-promises = promises that can break: { $before } → { $after }
# Arguments: $after, $before
offer-better-worst = worst outcome: { $before } → { $after }

offer-mends = Mends { $service }.
offer-mends-all-else = Everything else is mended.
offer-whole-design = For the whole design: { $edits }
offer-mends-in-part = Mends { $service } in part.
# Arguments: $name, $place, $service
offer-left-twice = { $service } can still { $place ->
    [queue] send a message to { $name }
    [mail] send a mail
    [party] call { $name }
   *[table] write a row of { $name }
} twice.
# Arguments: $service, $verdict
offer-left-after-crash = A crash of { $service } can still end as “{ $verdict }”.
offer-left-without-crash = The run without a crash still ends as “{ $verdict }”.
offer-left-others = Also left: { $failures }.
# Arguments: $name, $place
offer-name-twice = a second { $place ->
    [queue] message in { $name }
    [mail] mail
    [party] call to { $name }
   *[table] row in { $name }
}
# Arguments: $service, $verdict
offer-name-after-crash = “{ $verdict }” after a crash of { $service }
offer-name-without-crash = “{ $verdict }” without a crash

# Arguments: $names, $place
offer-accept-twice = accept that { $place ->
    [mail] a mail can go out twice
    [queue] { $names } can get a message twice
   *[party] { $names } can be called twice
}
# Arguments: $names, $place
offer-accept-never = accept that { $place ->
    [mail] a mail can be lost
   *[party] a call to { $names } can be lost
}

# Arguments: $key, $party
assumes-key = Holds only if { $party } drops repeats by key ({ $key }).
# Arguments: $broker, $queue
assumes-deduplication = Holds only if { $broker } drops a message whose id the queue { $queue } has seen.
# Arguments: $case, $verdict
assumes-phases = Holds only by luck of timing. It ends as “{ $verdict }” in this case: { $case }.
assumes-unshifted = The timers of { $services } were not shifted against each other.
assumes-client = { $rule ->
    [dead-letters] Holds only if somebody brings dead letters back: an outage can use up the attempts of a sound message, which then rests where the design puts it on giving up.
    [known-ids] Assumes that JetStream still knows the ids of acknowledged messages after a restart; a work-queue or interest stream forgets them.
    [redelivery-delay] Assumes that Artemis has no `redelivery-delay`; with one, later messages pass a failed one, also within a group.
    [seek] Assumes that the consumer seeks back to a failed message; a plain loop of polls goes on behind it, and Spring’s default error handler skips it after ten attempts.
    [single-ack] Assumes that an `ack` covers one message; with `CLIENT_ACKNOWLEDGE` of JMS it covers all earlier ones of the session too.
    [postgresql] Assumes that the database behaves as PostgreSQL; the rules of other products are not simulated.
    [mysql] Assumes that the database behaves as PostgreSQL, whose default is read committed; of MySQL, only the rules for a duplicate key and for repeatable read are tried.
    [mysql-duplicate-key] Assumes that a duplicate key aborts the transaction; on MySQL it undoes only its statement, and a commit keeps the others.
    [mysql-repeatable-read] Assumes that repeatable read refuses to update a row that has changed meanwhile; on MySQL the second writer overwrites the first without an error.
    [mysql-gap-lock] Assumes that a missing row cannot be locked; on MySQL its gap is locked, so two such transactions deadlock at their inserts.
    [mysql-row-count] Assumes that an upsert counts 1 if it writes and 0 if not; MySQL’s `on duplicate key update` counts 2 for a changed row, and 0 or 1 for an unchanged one, depending on the client.
    [mysql-case] Assumes that ids which differ in case are different; MySQL’s default collation takes them for the same.
    [uuid-placeholder] Assumes that each id in a `uuid` column stands for a real uuid; PostgreSQL refuses any other text there, such as `'e1'`, at every attempt.
   *[left-out] Assumes that the checks, columns and triggers that are left out of the schema refuse no row; the notes have their lines.
}
assumes-without-fault = Counted without `{ $fault }`, which does not happen in this design.

offer-weaker-promise = The failure can still happen: the weaker promise accepts it.
offer-holds-without-crash = The run without a crash breaks no promise now.
# Arguments: $points, $verdict
offer-points-fail = { $points ->
    [one] 1 crash point { $verdict ->
        [phantom] has an effect without a cause
        [lost] loses the item
        [sent-twice] sends twice
        [duplicate] does the work twice
        [wrong-value] ends with a wrong value
        [out-of-order] changes the order
        [stuck] ends as “Stuck”
        [blocked] leaves the item blocked
        [dead-lettered] ends in a dead letter
        [growth] leaves too many entries
        [nothing-promised] breaks no promise, but the promises leave something unchecked
       *[other] has no known result
    }
   *[other] { $points } crash points { $verdict ->
        [phantom] have an effect without a cause
        [lost] lose the item
        [sent-twice] send twice
        [duplicate] do the work twice
        [wrong-value] end with a wrong value
        [out-of-order] change the order
        [stuck] end as “Stuck”
        [blocked] leave the item blocked
        [dead-lettered] end in a dead letter
        [growth] leave too many entries
        [nothing-promised] break no promise, but the promises leave something unchecked
       *[other] have no known result
    }
}
# Arguments: $failure, $gone
offer-cured-but = { $gone ->
    [phantom] No effect lacks its cause now
    [lost] Nothing is lost now
    [duplicate] Nothing happens twice now
    [wrong-value] The value is right now
    [out-of-order] The order is kept now
    [stuck] Nothing is stuck now
    [blocked] Nothing is blocked now
    [dead-lettered] Nothing is dead-lettered now
   *[other] Nothing piles up now
}, but { $failure }.
offer-own-run-fails = With the faults and promises of the original text it ends as “{ $verdict }”.
# Arguments: $harm, $situation
offer-worse = Worse than the original { $situation }: { $harm }.
worse-in-own-run = in the run of this text
# Arguments: $lines, $sentence
worse-with-faults = { $sentence } To see it, use { $lines } and no other fault.
# Arguments: $often, $party
if-call-refused = if { $party } refuses { $often ->
    [always] every
   *[once] the
} call
# Arguments: $often, $step, $who
if-request-refused = if { $who } { $often ->
    [always] always gets
   *[once] gets
} a refusal for { $step }
# Arguments: $often, $step, $who
if-reply-lost = if { $who } { $often ->
    [always] always loses
   *[once] loses
} the reply to { $step }
# Arguments: $often, $step, $who
if-request-lost = if { $who } { $often ->
    [always] always loses
   *[once] loses
} the request for { $step }
if-other-fault = with this fault ({ $fault })
worse-with-instance = with two instances of { $service } and no fault
worse-breach = { $kind ->
    [phantom] an effect has no cause
    [lost] an item is lost
    [duplicate] work is done twice
    [wrong-value] a value is wrong
    [out-of-order] the order changes
    [stuck] an item is left over
    [blocked] an item is blocked
    [dead-lettered] an item ends as a dead letter
   *[other] there are too many entries
}
worse-but-allowed = { $breach }, which the promise allows
worse-more-calls = { $party } carries out more calls
worse-fewer-calls = { $party } carries out fewer calls
offer-other-timing = With other timing it can end as “{ $verdict }”.
offer-second-item = With a second item it can end as “{ $verdict }”.
offer-no-second-item = Checked only with the items of this text; add another one to see whether they get in each other’s way.
offer-no-exact-border = The slider, or `crashpoint bound`, finds the exact border of this value.
offer-longer-faults = Other timing, or a longer pause or outage, may bring the failure back.
offer-call-in-transaction = The transaction stays open while { $party } works. That long it keeps its connection and any locks that it has taken, and no other process sees its changes. A failure of that call rolls them back, unless a handler catches it. A rollback does not undo the call, so a retry can repeat it.
offer-shared-transaction = In general: A failure at one row also rolls back the rows before it, so a retry repeats their work. One row that always fails blocks all rows of its pass.
offer-difference = { $doubt } Both results are from the changed design.
offer-allowed-repeats = In general: A message or call can be repeated after a crash, a shutdown or a failure, which “at least one” allows.
# Arguments: $holder, $time
offer-slow-lock = { $holder } now holds its row locks for up to { $time }, and longer if it is paused or slow. Other transactions that change these rows must wait, and none sees its changes before the commit. Until then, `now()` gives the time of `begin`.
offer-borrowed-id = The inbox takes { $field } for the id. A later message or call with the same { $field } is skipped, so each needs a value of its own there.
# Arguments: $count, $party
offer-relayed-call = { $count ->
    [one] The work is committed before { $party } is called, and stays if { $party } refuses.
   *[other] The work is committed before { $party } are called, and stays if one of them refuses.
}
# Arguments: $label, $value
offer-setting = “{ $label }” is set to { $value }.
# Arguments: $faults, $kind
offer-other-faults = It can end as “{ $kind }” under other faults: { $faults }.
offer-new-dead-letters = These faults can leave a dead letter: { $faults }.
offer-dead-letter-without-fault = A message ends as a dead letter even without a fault.

offer-nothing = The search found no change that passes all its checks. Another repair may still exist.
offer-tried = Tried: { $tried }.
offer-nothing-fits = No known change fits this design, so none was tried.
offer-no-repair = The search found no change that repairs this design completely.
offer-incomplete = The search for a repair reached its limit: the run is too long, or has too many possible changes. A line such as `until 2min`, or an earlier `until`, can help.
offer-too-large = The search for a repair reached its limit: the design is too large, or has too many possible changes.
offer-never-once = Most services that send messages to people cannot drop a repeat. If { $party } takes no idempotency key, the message goes out twice after a failure, or never: there is no third way.
offer-if-it-takes-key = if { $party } takes a key
offer-once-needs-key = Nothing can give exactly once unless { $party } drops repeats by key. Without that, a failure repeats the call or loses it.
# Arguments: $name, $rule
offer-heading = { $rule ->
    [outbox] add an outbox
    [inbox] add an inbox
    [dead-letter] add a dead-letter queue
    [keep-dead-letters] add a dead-letter queue
    [idempotency-key] add an idempotency key
    [unique-index] add a unique index
    [renew-lease] renew the lease
    [safe-publish] turn on confirms and persistence
   *[other] { $name }
}
# Arguments: $heading, $service, $rule
offer-heading-in = { $rule ->
    [outbox] { $heading } to { $service }
    [inbox] { $heading } to { $service }
    [idempotency-key] give the call to { $service } an idempotency key
   *[other] { $heading } in { $service }
}
