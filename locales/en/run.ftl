# The texts of the program. `build.rs` turns each message into a Rust function: `event-resume` becomes `texts::event_resume`.
# Other languages have the same messages with the same arguments; the build says what is missing.

language-name = English

## Numbers and time

decimal-sign = .
thousands-separator = ,
unit-day = d
whole-days = { $days ->
    [one] one day
   *[other] { $days } days
}
second-of-run = second { $number }
# A step that is executed again: "commit (2nd time)".
# Arguments: $n, $step
step-again = { $step } ({ NUMBER($n, type: "ordinal") ->
    [one] { $n }st
    [two] { $n }nd
    [few] { $n }rd
   *[other] { $n }th
} time)
# Arguments: $message, $step
event-for-message = { $step }, message { $message }

## Names

# A group of rows by a column and its value: "claim 4711". The nouns for tables and queues are in `src/judge/verdict/nouns.txt`.
# Arguments: $key, $noun
subject = { $noun } { $key }
entry-noun = { $kind ->
    [queue] message
    [outbox] event
    [outside] call
   *[table] entry
}
# Arguments: $key, $kind, $name
entry-without-noun = { $kind ->
    [queue] message { $key } in { $name }
    [outside] call { $key } to { $name }
   *[table] row { $key } of { $name }
}
# Arguments: $kind, $name
the-entry = { $kind ->
    [table] the row in { $name }
    [queue] the message in { $name }
    [outside] the call to { $name }
    [changes] the change of { $name }
   *[noun] the { $name }
}
named-table = { $name ->
    [inbox] the inbox
    [outbox] the outbox
   *[other] the table “{ $name }”
}
named-queue = the queue “{ $name }”
named-dead-letters = the dead-letter queue of “{ $name }”
named-database = the database “{ $name }”
named-broker = the broker “{ $name }”
the-broker = the broker
# Arguments: $noun, $item
entry-of-item = the { $noun } of { $item }
# Arguments: $cause, $effect
effect-for = { $effect } for { $cause }
# Arguments: $items, $last
list-or = { $items } or { $last }
# Arguments: $items, $last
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

## Steps in words

# After a preposition.
# Arguments: $kind, $target
step-noun = { $kind ->
    [publish] the publish
    [publish-to] the publish to { $target }
    [call] the call to { $target }
    [select] the select from { $target }
    [insert] the insert into { $target }
    [update] the update of { $target }
    [delete] the delete from { $target }
    [begin] the start of the transaction
    [commit] the commit
    [rollback] the rollback
    [ack] the acknowledgement
    [mark] marking the row
   *[label] step “{ $target }”
}
# After a verb.
# Arguments: $kind, $target
step-object = { $kind ->
    [publish] the publish
    [publish-to] the publish to { $target }
    [call] the call to { $target }
    [select] the select from { $target }
    [insert] the insert into { $target }
    [update] the update of { $target }
    [delete] the delete from { $target }
    [begin] the start of the transaction
    [commit] the commit
    [rollback] the rollback
    [ack] the acknowledgement
    [mark] the marking of the row
   *[label] step “{ $target }”
}
before-noun = before { $noun }
during-noun = during { $noun }
after-noun = after { $noun }

## Places of a fault

# `name`: in a trace, a fault has its step as its line names it. `words`: it has the step in words.
fault-step-style = name
place-before = before { $step }
place-during = during { $step }
place-after = after { $step }
# Arguments: $place, $who
crash-at = { $who } crashes { $place }
# Arguments: $duration, $place, $who
stop-at = { $who } is asked to stop { $place }, with { $duration } to finish

## Events of a run

# Arguments: $rows, $step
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
# Arguments: $message, $queue, $who
event-delivery = { $who } receives message { $message } of { $queue }
# Arguments: $deliveries, $message, $queue, $who
event-redelivery = { $who } receives message { $message } of { $queue } again ({ NUMBER($deliveries, type: "ordinal") ->
    [one] { $deliveries }st
    [two] { $deliveries }nd
    [few] { $deliveries }rd
   *[other] { $deliveries }th
} delivery)
# Arguments: $position, $table, $who
event-change-read = { $who } reads change { $position } of { $table }
# Arguments: $line, $who
event-call-refused = { $who } does not answer: the request of line { $line } is refused
# Arguments: $delay, $place, $who
event-crash = { $who } crashes { $place }, restarts { $delay } later
# Arguments: $place, $who
event-crash-forever = { $who } crashes { $place } and never restarts
# Arguments: $delay, $who
event-goes-down = { $who } goes down, restarts { $delay } later
event-goes-down-forever = { $who } goes down and never restarts
event-restart = { $who } restarts with empty memory
event-start = { $who } starts
# Arguments: $duration, $who
event-stop-requested = { $who } is asked to stop, with { $duration } to finish
# Arguments: $delay, $who
event-killed = { $who } has not finished in time and is killed, restarts { $delay } later
event-killed-forever = { $who } has not finished in time and is killed, never restarts
# Arguments: $duration, $place, $who
event-pause = { $who } pauses { $place } for { $duration }
event-resume = { $who } resumes, unaware of the pause
# Arguments: $delay, $who
event-exit = { $who } shuts down cleanly, restarts { $delay } later
event-exit-forever = { $who } shuts down cleanly and never restarts
# Arguments: $broker, $who
event-disconnected-silence = { $broker } closes the connection of { $who }: no heartbeat for too long
# Arguments: $broker, $who
event-disconnected-no-ack = { $broker } closes the connection of { $who }: a delivery was not acknowledged in time
# Arguments: $broker, $who
event-disconnected-stale = { $broker } closes the connection of { $who }: it acknowledged a delivery that had ended
# Arguments: $failure, $line, $who
event-aborted = { $who } aborts this run of the handler at line { $line }: { $failure }
# Arguments: $failure, $line, $who
event-round-aborted = { $who } aborts this round of `keep` at line { $line }: { $failure }
event-idle = { $who } polls and gets no work
# Arguments: $polls, $until, $who
event-idle-long = { $who } gets no work from { $polls } polls until { $until }
# Arguments: $failure, $idle, $line
event-idle-failing = { $idle }; at the end it fails in line { $line }: { $failure }
# Arguments: $message, $queue
event-lease-expired = Message { $message } of { $queue } is not acknowledged in time: it is ready again
# Arguments: $message, $queue
event-returned = Message { $message } of { $queue } returns to the queue, it was not acknowledged
# Arguments: $message, $queue
event-exhausted = Message { $message } of { $queue } is given up
# Arguments: $dead, $message, $queue
event-exhausted-dead = Message { $message } of { $queue } is given up and moves to { $dead }
# Arguments: $message, $queue
event-expired = Message { $message } of { $queue } has expired and is dropped
# Arguments: $dead, $message, $queue
event-expired-dead = Message { $message } of { $queue } has expired and moves to { $dead }
# Arguments: $message, $queue
event-deduplicated = Confirmed and dropped: a duplicate of message { $message } of { $queue }
event-dead-letter-lost = { $queue } is full: the dead letter is lost
event-unroutable = Confirmed and dropped: topic { $topic } has no queue
# Arguments: $message, $queue
event-nobody-listens = Message { $message } of { $queue } is dropped: nobody listens
# Arguments: $message, $queue
event-dropped-by-receiver = Message { $message } of { $queue } is lost: its receiver did not finish it, and the queue stores nothing
# Arguments: $generation, $group, $members, $queue
event-rebalance = Group { $group } rebalances the partitions of { $queue }: generation { $generation }, members: { $members }
# Arguments: $message, $queue
event-acknowledged = Message { $message } of { $queue } is deleted: its acknowledgement was committed with the transaction
# Arguments: $message, $queue
event-due = Message { $message } of { $queue } is due and ready
# Arguments: $party, $until
event-down = { $party } is down until { $until }
event-up = { $party } is back
# Arguments: $first, $second, $until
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
failure-unreachable = no connection
